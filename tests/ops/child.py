"""Runs one action in a separate console process: ``python -m tests.ops.child DIR STATE VERB ACTION NAME``.

The process kills itself with SIGKILL in the middle of the step with that verb.
"""

import os
import signal
import sys
import threading
from pathlib import Path

from etcdtui.ops.engine.running.progress import Progress, StepPhase
from etcdtui.providers.local.demo import attach_demo
from tests.support.consoles import console, prepare, ready

KILL_DELAY = 0.003
"""Seconds from the start of the step to the kill. The request may be in flight or answered by then."""


def main(directory: str, state: str, verb: str, action: str, name: str) -> None:
    with console(attach_demo(Path(directory)), Path(state)) as session:
        ready(session)
        plan = prepare(session, action, name)

        def watch(report: Progress) -> None:
            if report.phase is StepPhase.RUN and plan.steps[report.step_index].verb == verb:
                threading.Timer(KILL_DELAY, os.kill, (os.getpid(), signal.SIGKILL)).start()

        print(session.execute(plan, progress=watch))


if __name__ == "__main__":
    main(*sys.argv[1:])
