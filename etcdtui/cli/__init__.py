"""The command line: turns arguments into a configuration and runs a command."""

import atexit
import gc
import os
import sys
from collections.abc import Sequence

lazy from etcdtui.cli import entrypoint
lazy from etcdtui.cli.completion import complete_line, complete_words
lazy from etcdtui.paths import discard_unwritable


def run() -> None:
    """Run the command and end the process, without tearing down the interpreter.

    Our daemon threads, gRPC and paramiko start new threads at any time, which fails during the teardown.
    """
    code: int | None = None

    # Exit handlers run in reverse order, after the non-daemon threads have ended. So this one comes last.
    @atexit.register
    def end_process() -> None:
        if code is not None:
            for stream in (sys.stdout, sys.stderr):
                discard_unwritable(stream)
            os._exit(code)

    # Collections would take a tenth of the start. `resume_collecting` ends this.
    gc.disable()
    code = main()
    sys.exit(code)  # keeps the exit code if the handler is interrupted


def main(argv: Sequence[str] | None = None) -> int:
    args = sys.argv[1:] if argv is None else argv
    # Skip the slow imports, because the shell waits for completion on every Tab.
    if "_ARGCOMPLETE" in os.environ:
        complete_line()
    if args[:1] == ["--complete"]:
        # The scripts that users have saved from `etcdtui completion` of earlier releases call this.
        return complete_words(args[1:])
    return entrypoint.main(args)
