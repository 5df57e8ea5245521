"""The thread pool that all clusters share."""

from __future__ import annotations

import threading
import time

from etcdtui.shared_threads import AT_ONCE, SharedThreads
from tests.support.patience import patience


def test_work_that_waits_holds_up_no_other() -> None:
    shared, release, done = SharedThreads(), threading.Event(), threading.Event()
    for _ in range(3 * AT_ONCE):
        shared.run(release.wait)
    shared.run(done.set)
    assert done.wait(patience(20)), "it waits for those that wait"
    release.set()


def test_quick_work_shares_few_threads() -> None:
    shared, threads, left = SharedThreads(), set[int](), threading.Semaphore(0)

    def work() -> None:
        threads.add(threading.get_ident())
        left.release()

    for _ in range(500):
        shared.run(work)
    for _ in range(500):
        assert left.acquire(timeout=patience(20))
    assert len(threads) <= AT_ONCE


def test_what_is_due_first_runs_first_and_never_early() -> None:
    shared, ran, done = SharedThreads(), list[float](), threading.Event()
    began = time.monotonic()

    def last() -> None:
        ran.append(time.monotonic() - began)
        done.set()

    shared.run_at(began + 0.3, last)
    shared.run_at(began + 0.1, lambda: ran.append(time.monotonic() - began))
    assert done.wait(patience(20))
    assert ran[0] >= 0.1 and ran[1] >= 0.3


def test_work_that_fails_costs_no_thread() -> None:
    shared, done, failed = SharedThreads(), threading.Event(), threading.Semaphore(0)
    hook, threading.excepthook = threading.excepthook, lambda _: failed.release()
    try:
        for _ in range(AT_ONCE + 1):
            shared.run(lambda: 1 // 0)
        shared.run(done.set)
        assert done.wait(patience(20))
        for _ in range(AT_ONCE + 1):
            assert failed.acquire(timeout=patience(20))
    finally:
        threading.excepthook = hook
