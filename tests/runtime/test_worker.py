"""Workers that are woken from many threads at once."""

from __future__ import annotations

import sys
import threading
from collections.abc import Iterator

import pytest

from etcdtui.runtime.worker import Worker
from tests.providers.local.support import wait_until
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
    worker = Worker(lambda: None, pytest.fail, done=lambda _: done.release())
    for number in range(5000):
        worker.wake(again=True)
        assert done.acquire(timeout=scaled_timeout(20)), f"wake {number} was lost"
    worker.close()


def test_ended_callback_runs_once_with_concurrent_closes() -> None:
    for _ in range(300):
        ended = list[int]()
        worker = Worker(lambda: None, pytest.fail, ended=lambda: ended.append(1))  # noqa: B023
        threads = [threading.Thread(target=call) for call in (worker.wake, worker.close, worker.close)]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        wait_until(lambda: bool(ended), "it ends", 20)  # noqa: B023
        assert ended == [1]
