"""Background work and its owner."""

import threading
import weakref
from concurrent.futures import wait
from contextvars import ContextVar

import pytest

from etcdtui.tasks import Tasks, on_timeout, parallel, run_all
from tests.support.timeouts import scaled_timeout

SOON = scaled_timeout(20)


def test_close_ends_running_work_and_cancels_the_rest():
    tasks, ran = Tasks("test"), []
    running = tasks.spawn("wait", tasks.closed.wait)
    timer = tasks.schedule("later", lambda: ran.append(1), after=3600)
    tasks.close(SOON)
    late = [start("late", lambda: ran.append(1)) for start in (tasks.spawn, tasks.submit, tasks.schedule)]
    assert running.result(0) is True
    assert all(future.cancelled() for future in (timer, *late)) and not ran
    assert not wait([timer, *late], 0).not_done


@pytest.mark.parametrize("start", [Tasks.spawn, Tasks.submit, Tasks.schedule])
def test_task_can_close_its_owner(start):
    tasks = Tasks("test")
    start(tasks, "close", lambda: tasks.close(None)).result(SOON)
    assert tasks.closed.is_set()


def test_canceled_timer_releases_its_work():
    held = threading.Event()
    alive = weakref.ref(held)
    Tasks("test").schedule("later", held.set, after=3600).cancel()
    del held
    assert alive() is None


@pytest.mark.parametrize(("start", "reported"), [(Tasks.spawn, 1), (Tasks.schedule, 1), (Tasks.submit, 0)])
def test_error_is_reported_unless_the_caller_takes_it(start, reported, monkeypatch):
    crashes = []
    monkeypatch.setattr(threading, "excepthook", crashes.append)
    assert isinstance(start(Tasks("test"), "fail", lambda: 1 // 0).exception(SOON), ZeroDivisionError)
    assert len(crashes) == reported


def test_only_calls_see_the_callers_context():
    variable, tasks = ContextVar("variable", default="default"), Tasks("test")
    variable.set("caller")
    tasks.schedule("set", lambda: variable.set("earlier task")).result(SOON)
    seen = [start("get", variable.get).result(SOON) for start in (tasks.submit, tasks.spawn, tasks.schedule)]
    assert seen == ["caller", "default", "default"]


def test_parallel_keeps_the_order_and_the_limit():
    pair, free = threading.Barrier(2), threading.Semaphore(2)

    def double(number):
        assert free.acquire(blocking=False)
        pair.wait(SOON)
        free.release()
        return 2 * number

    assert parallel("double", double, range(20), limit=2) == list(range(0, 40, 2))


def test_parallel_fails_only_when_no_call_is_running(monkeypatch):
    waiting, finished = threading.Event(), []
    monkeypatch.setattr("etcdtui.tasks.wait", lambda *args: waiting.set() or wait(*args))
    with pytest.raises(ZeroDivisionError):
        parallel("divide", lambda number: finished.append(1 // number and waiting.wait(SOON)), [0, 1])
    assert finished == [True]


def test_timeouts_end_the_wait_for_a_call_that_hangs():
    release = threading.Event()
    run_all([release.wait], "hang", 0.01)
    with on_timeout(0.01, release.set):
        assert release.wait(SOON)
