"""Waits for a condition by checking it at an interval, and for the lock on a file."""

import errno
import fcntl
import os
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from etcdtui.debug_log import suppress


def attempts(timeout: float, interval: float) -> Iterator[None]:
    """Yield at once, then after each pause of `interval` seconds, until `timeout` seconds have passed."""
    deadline = time.monotonic() + timeout
    yield
    while time.monotonic() < deadline:
        time.sleep(interval)
        yield


def wait_until(condition: Callable[[], object], timeout: float, interval: float) -> bool:
    """Return whether a condition became true within `timeout` seconds."""
    return any(condition() for _ in attempts(timeout, interval))


def open_locked(path: Path, timeout: float, flags: int = os.O_RDONLY) -> int:
    """Open a file or a directory, and lock it until all copies of the returned descriptor are closed.

    Raises BlockingIOError if others still hold the lock after `timeout` seconds, or any other OSError.
    """
    # Use filelock where it fits. It cannot lock a directory or a symlinked audit log, it unlocks at exit
    # while a child still works under the lock, and importing it adds 20 ms to `status` and `get`.
    descriptor = os.open(path, flags, 0o600)
    try:
        for _ in attempts(timeout, 0.01):
            with suppress(BlockingIOError):
                fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
                return descriptor
        raise BlockingIOError(errno.EAGAIN, "locked by another process")
    except BaseException:
        os.close(descriptor)
        raise
