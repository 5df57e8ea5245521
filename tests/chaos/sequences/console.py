"""Runs an etcdtui command in its own process, which kills itself at an exact point of its plan.

The processes are forked from one that has imported etcdtui, because the imports cost more than most commands.
"""

import json
import multiprocessing
import os
import signal
import sys
import threading
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from etcdtui.cli import main
from etcdtui.ops.engine.executors import only_reads
from etcdtui.ops.engine.plan_log import PlanLog
from etcdtui.ops.engine.records.audit import Phase

TIMEOUT = 400.0
MOMENTS = ("after", "at the end of", "in")
"""A step is recorded as done, has taken effect but is not recorded, or has run for `Kill.delay`."""

_FORKS = multiprocessing.get_context("forkserver")
_FORKS.set_forkserver_preload(
    [__name__, "etcdtui.cli.entrypoint", "etcdtui.cli.commands.actions", "etcdtui.runtime.actions"]
)


@dataclass(frozen=True)
class Kill:
    index: int
    """The index of the step, modulo the number of steps."""
    moment: str = "after"
    delay: float = 0.0
    verb: str = ""
    """If it is set, `index` counts only the steps with this verb, if there are any."""
    number: int = signal.SIGKILL
    """SIGINT cancels the plan."""
    skips_reads: bool = False
    """Whether `index` counts only the steps that change something."""


@dataclass(frozen=True)
class Exit:
    code: int
    stdout: str
    stderr: str

    @property
    def json(self) -> Any:
        return json.loads(self.stdout or "{}")


def run(words: list[str], environ: dict[str, str], directory: Path, kill: Kill | None = None) -> Exit:
    """Run a command. Raises TimeoutError if it hangs."""
    process = _FORKS.Process(target=_command, args=(words, environ, directory, kill))
    process.start()
    process.join(TIMEOUT)
    if process.exitcode is None:
        process.kill()
        process.join()
        raise TimeoutError(f"{words[0]} hangs")
    return Exit(process.exitcode, (directory / "stdout").read_text(), (directory / "stderr").read_text())


def _command(words: list[str], environ: dict[str, str], directory: Path, kill: Kill | None) -> None:
    os.environ.clear()
    os.environ.update(environ)
    for number, name in enumerate(("stdout", "stderr"), 1):
        with (directory / name).open("w") as file:
            os.dup2(file.fileno(), number)
    if kill is not None:
        _arm(kill)
    sys.argv = ["etcdtui", *words]
    os._exit(main())


def _arm(kill: Kill) -> None:
    write = PlanLog.write

    def write_or_die(log: PlanLog, phase: Phase, index: int | None = None, **details: Any) -> None:
        steps = log._plan.steps
        counted = [number for number, step in enumerate(steps) if kill.verb in ("", step.verb)]
        if kill.skips_reads:
            counted = [number for number in counted if not only_reads([steps[number]])]
        counted = counted or list(range(len(steps)))
        if index is None or index != counted[kill.index % len(counted)]:
            write(log, phase, index, **details)
            return

        def die() -> None:
            os.write(2, f"killed {kill.moment} step {index + 1}/{len(steps)}, {steps[index].title}".encode())
            PlanLog.write = write
            os.kill(os.getpid(), kill.number)

        if phase is not Phase.END or kill.moment == "after":
            write(log, phase, index, **details)
        if phase is Phase.END:
            die()
        if phase is Phase.BEGIN and kill.moment == "in":
            threading.Timer(kill.delay, die).start()

    PlanLog.write = write_or_die
