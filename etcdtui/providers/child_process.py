"""Runs a command on this machine, and logs its name, duration and exit code."""

import os
import signal
import subprocess
from collections.abc import Sequence
from typing import Any

from etcdtui.debug_log import logger, timed
from etcdtui.etcd.sockets import IoTasks
from etcdtui.providers.script import Script

LOG = logger("local")


def program_name(argv: Sequence[str]) -> str:
    """Name a command and its script for the log. The other arguments can be secret."""
    return " ".join((argv[0], *(word.name for word in argv if isinstance(word, Script))))


def run_program(
    argv: Sequence[str],
    timeout: float | None,
    stdin: bytes = b"",
    tasks: IoTasks | None = None,
    **options: Any,
) -> subprocess.CompletedProcess[str]:
    """Run a command and capture its output. Raises OSError or subprocess.TimeoutExpired.

    Args:
        tasks: closing them stops the command.
        options: for `subprocess.Popen`. With ``start_new_session``, the command's children stop with it.
    """

    def stop(child: subprocess.Popen[bytes]) -> None:
        if not options.get("start_new_session"):
            child.kill()
        elif child.poll() is None:
            os.killpg(child.pid, signal.SIGTERM)

    options = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.PIPE) | options
    with timed(LOG, program_name(argv)) as call, subprocess.Popen(argv, **options) as child:
        try:
            if tasks is not None:
                tasks.own(child, stop)
            out, err = ((data or b"").decode(errors="replace") for data in child.communicate(stdin, timeout))
        finally:
            stop(child)
        call.outcome = f"exit {child.returncode}"
    return subprocess.CompletedProcess(argv, child.returncode, out, err)
