"""Starts commands as processes, and waits for their end."""

import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager

from tests.cli.command import Cli


@contextmanager
def started(cli: Cli, *args: str) -> Iterator[subprocess.Popen[str]]:
    process = subprocess.Popen(
        [sys.executable, "-m", "etcdtui", *args],
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
        env=cli.environ(),
    )
    try:
        yield process
    finally:
        process.kill()
        process.communicate()


def ended(process: subprocess.Popen[str]) -> tuple[int, str, str]:
    out, err = process.communicate(timeout=100)
    assert "Traceback" not in out + err
    return process.returncode, out, err
