"""Manages the lab's daemons. Each is identified by PID, start time and boot ID, so only ours are stopped."""

import contextlib
import json
import os
import signal
import subprocess
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any


def _boot() -> str:
    return Path("/proc/sys/kernel/random/boot_id").read_text().strip()


def _started(pid: int) -> str | None:
    """Return a process's start time in clock ticks since boot, or None if it has exited."""
    try:
        fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    except OSError:
        return None
    return None if fields[0] in "ZX" else fields[19]


class Processes:
    """The processes that are recorded in a state directory."""

    def __init__(self, state: Path):
        self.run, self.log = state / "run", state / "log"

    def pid(self, name: str) -> int | None:
        """Return the recorded PID if that same process is still running."""
        try:
            r = json.loads((self.run / f"{name}.json").read_text())
        except OSError, ValueError:
            return None
        return r["pid"] if r["boot"] == _boot() and r["start"] == _started(r["pid"]) else None

    def start(self, name: str, argv: list[Any], env: dict[str, Any] | None = None) -> int:
        if pid := self.pid(name):
            return pid
        self.run.mkdir(parents=True, exist_ok=True)
        self.log.mkdir(parents=True, exist_ok=True)
        with (self.log / f"{name}.log").open("ab") as log:
            p = subprocess.Popen(
                [str(a) for a in argv],
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
                cwd="/",
                env=dict(os.environ, **(env or {})),
            )
        record = {"pid": p.pid, "start": _started(p.pid), "boot": _boot()}
        (self.run / f"{name}.json").write_text(json.dumps(record))
        return p.pid

    def stop(self, name: str, patience: float = 20) -> None:
        # Not every Python has pidfds. `pid` compares the start time, so it ignores a PID that was reused.
        for number in (signal.SIGTERM, signal.SIGKILL):
            if pid := self.pid(name):
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, number)
            end = time.monotonic() + patience
            while self.pid(name) and time.monotonic() < end:
                time.sleep(0.05)
        (self.run / f"{name}.json").unlink(missing_ok=True)

    def wait(self, what: str, ready: Callable[[], object], seconds: float, name: str) -> None:
        """Wait until `ready()` is true. Exit with an error if the process exits or the time runs out."""
        end = time.monotonic() + seconds
        while not ready():
            if not self.pid(name):
                raise SystemExit(f"{name} ended; see {self.log / (name + '.log')}")
            if time.monotonic() > end:
                raise SystemExit(f"no {what} after {seconds:.0f} s; see {self.log / (name + '.log')}")
            time.sleep(0.2)
