"""Runs the checkout of a release."""

import contextlib
import json
import os
import pty
import signal
import sqlite3
import subprocess
import sys
import threading
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from etcdtui.paths import cache_dir


class Release:
    """Runs a checkout with its own home directory."""

    def __init__(self, checkout: Path, home: Path) -> None:
        self.home = home
        self.data = home / "cluster"
        self._environment = {
            "PATH": os.environ["PATH"],
            "HOME": str(home),
            "TERM": "xterm",
            "PYTHONPATH": str(checkout),
            "XDG_CACHE_HOME": str(cache_dir().parent),
        }

    def start(self, *words: str, **kwargs: Any) -> subprocess.Popen[str]:
        """Start a command of the release."""
        argv = [sys.executable, *words] if words[0] == "-c" else [sys.executable, "-m", "etcdtui", *words]
        return subprocess.Popen(argv, env=self._environment, cwd=self.home, text=True, **kwargs)

    def run(self, *words: str) -> tuple[int, str]:
        """Run a command and return its exit code and output."""
        with self.start(*words, stdin=-3, stdout=-1, stderr=-2 if words[0] != "-c" else None) as process:
            text, _ = process.communicate(timeout=300)
        return process.returncode, text

    def ask(self, program: str) -> str:
        """Run a script that imports the release and return its output."""
        code, text = self.run("-c", program)
        if code:
            raise SystemExit(f"the release does not answer:\n{program}")
        return text

    def cluster(self, *words: str) -> tuple[int, str]:
        """Run a command on the demo cluster."""
        return self.run(*words, "--local", "--dir", str(self.data))

    def start_cluster(self) -> None:
        """Start a cluster that outlives its console."""
        master, slave = pty.openpty()
        with self.start(
            "demo", "--keep-running", "--dir", str(self.data), stdin=slave, stdout=slave, stderr=slave
        ) as console:
            threading.Thread(target=lambda: list(_chunks(master)), daemon=True).start()
            while self.cluster("status")[0] or self._has_empty_history():
                time.sleep(1)
            console.send_signal(signal.SIGTERM)
        os.close(slave)

    def _has_empty_history(self) -> bool:
        for file in self.state("history/*.sqlite"):
            with contextlib.closing(sqlite3.connect(file)) as database:
                if not database.execute("SELECT 1 FROM snapshots").fetchone():
                    return True
        return False

    def interrupt(self, step: int, *words: str) -> Any:
        """Run an action, kill it once this step or a later one has begun, and take its stored plan."""
        with self.start(*words, "--yes", stdout=subprocess.DEVNULL) as console:
            while console.poll() is None:
                plans = [json.loads(file.read_text()) for file in self.state("plans/*.json")]
                if any(state["mark"] == "begun" for plan in plans for state in plan["states"][step:]):
                    console.kill()
                time.sleep(0.01)
        (file,) = self.state("plans/*.json")
        return json.loads(file.replace(self.home / "interrupted.json").read_text())

    def state(self, pattern: str) -> list[Path]:
        """Return files that the release has stored."""
        return sorted((self.home / ".local").glob(f"*/etcdtui/{pattern}"))


def _chunks(master: int) -> Iterator[bytes]:
    while True:
        try:
            yield os.read(master, 65536)
        except OSError:
            return
