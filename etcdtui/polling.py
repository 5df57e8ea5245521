"""Waits for a condition by checking it at an interval."""

import fcntl
import time
from collections.abc import Callable, Iterator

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


def acquire_flock(descriptor: int, timeout: float) -> bool:
    """Lock a file exclusively. Return False if it is still locked by others after `timeout` seconds."""
    for _ in attempts(timeout, 0.01):
        with suppress(BlockingIOError):
            fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
            return True
    return False
