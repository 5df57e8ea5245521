"""Workers that are woken from many threads at once."""

import queue
import sys
import threading
from collections.abc import Iterator

import pytest

from etcdtui.runtime.worker import Worker
from etcdtui.tasks import Tasks
from tests.support.timeouts import scaled_timeout


@pytest.fixture(autouse=True)
def hasty() -> Iterator[None]:
    """Switch threads as often as possible to provoke races."""
    before = sys.getswitchinterval()
    sys.setswitchinterval(1e-6)
    yield
    sys.setswitchinterval(before)


def test_no_wake_is_lost() -> None:
    """A poller that missed a wake-up would never poll again."""
    done = threading.Semaphore(0)
    # Each wake races with the worker's thread finding that it has no more work.
    worker = Worker(Tasks("test"), "release", done.release, pytest.fail)
    for number in range(5000):
        worker.wake(again=True)
        assert done.acquire(timeout=scaled_timeout(20)), f"wake {number} was lost"


def test_exception_is_reported_and_its_traceback_is_logged(caplog) -> None:
    caplog.set_level("DEBUG", "etcdtui")
    errors = queue.Queue()
    worker = Worker(Tasks("test"), "divide", lambda: 1 // 0, errors.put)
    for _ in range(2):
        worker.wake(again=True)
        assert errors.get(timeout=scaled_timeout(20)).startswith("internal error: ZeroDivisionError")
    assert "divide: ZeroDivisionError at runtime.worker:" in caplog.text
