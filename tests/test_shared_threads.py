"""The thread pool that all clusters share."""

import queue
import threading
import time

from etcdtui.shared_threads import MAX_ACTIVE_THREADS, SharedThreads
from tests.support.timeouts import scaled_timeout


def test_blocked_tasks_do_not_delay_other_tasks() -> None:
    shared, release, done = SharedThreads(), threading.Event(), threading.Event()
    for _ in range(3 * MAX_ACTIVE_THREADS):
        shared.run(release.wait)
    shared.run(done.set)
    assert done.wait(scaled_timeout(20)), "it waits for those that wait"
    release.set()


def test_short_tasks_stay_within_the_thread_limit(monkeypatch) -> None:
    # On a busy machine, a thread that waits for the CPU would count as blocked.
    monkeypatch.setattr("etcdtui.shared_threads.BLOCKED_THRESHOLD", 5.0)
    shared, threads, left = SharedThreads(), set[int](), threading.Semaphore(0)

    def work() -> None:
        threads.add(threading.get_ident())
        left.release()

    for _ in range(500):
        shared.run(work)
    for _ in range(500):
        assert left.acquire(timeout=scaled_timeout(20))
    assert len(threads) <= MAX_ACTIVE_THREADS


def test_scheduled_tasks_run_in_order_and_never_early() -> None:
    shared, ran, done = SharedThreads(), list[float](), threading.Event()
    began = time.monotonic()

    def last() -> None:
        ran.append(time.monotonic() - began)
        done.set()

    shared.run_at(began + 0.3, last)
    shared.run_at(began + 0.1, lambda: ran.append(time.monotonic() - began))
    assert done.wait(scaled_timeout(20))
    assert ran[0] >= 0.1 and ran[1] >= 0.3


def test_failing_tasks_do_not_exhaust_the_pool() -> None:
    shared, done, failed = SharedThreads(), threading.Event(), threading.Semaphore(0)
    hook, threading.excepthook = threading.excepthook, lambda _: failed.release()
    try:
        for _ in range(MAX_ACTIVE_THREADS + 1):
            shared.run(lambda: 1 // 0)
        shared.run(done.set)
        assert done.wait(scaled_timeout(20))
        for _ in range(MAX_ACTIVE_THREADS + 1):
            assert failed.acquire(timeout=scaled_timeout(20))
    finally:
        threading.excepthook = hook


def test_all_threads_exit_when_only_canceled_timers_are_left() -> None:
    shared = SharedThreads()
    for _ in range(2):
        threads, cancel = queue.Queue(), shared.run_at(time.monotonic() + 600, bool)
        shared.run_at(0, lambda threads=threads: threads.put(threading.current_thread()))
        thread = threads.get(timeout=scaled_timeout(20))
        cancel()
        thread.join(scaled_timeout(5))
        assert not thread.is_alive() and not shared._clock_runs
