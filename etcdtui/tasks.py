"""Background work. Every task belongs to a `Tasks` object, whose owner closes it.

Python cannot interrupt a thread. So a task waits on `Tasks.closed` instead of sleeping, and its owner closes
whatever else it may block on. All threads are daemons: a call that hangs does not delay the exit.
"""

import contextlib
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import Future, wait
from contextvars import Context, copy_context
from functools import partial
from typing import Any

from etcdtui.debug_log import logger, timed
from etcdtui.shared_threads import SHARED

_LOG = logger("tasks")


class Tasks:
    """The background work of one owner. A ``with`` block closes it and waits for the running tasks.

    After `close`, no task starts, and the methods return canceled futures. Names appear in the debug log.
    """

    def __init__(self, owner: str) -> None:
        self.closed = threading.Event()
        self._owner = owner
        self._lock = threading.RLock()
        self._running: dict[Future[Any], threading.Thread] = {}
        self._scheduled: dict[Future[Any], Callable[[], object]] = {}

    def submit[T](self, name: str, work: Callable[[], T]) -> Future[T]:
        """Start a call whose result or exception the caller will take. It sees the caller's context."""
        return self._start(name, partial(copy_context().run, work))

    def spawn[T](self, name: str, work: Callable[[], T]) -> Future[T]:
        """Start work that handles its own errors. An exception goes to `threading.excepthook`."""
        return self._start(name, partial(_reporting, work))

    def schedule[T](self, name: str, work: Callable[[], T], after: float = 0.0) -> Future[T]:
        """Like `spawn`, but on the shared pool and after some seconds, unless the future is canceled.

        Use it for polls and timers. They may have to queue when the CPU is busy.
        """
        future = Future[T]()
        with self._lock:
            if self.closed.is_set():
                return _canceled()
            self._scheduled[future] = partial(Context().run, _reporting, work)
        future.add_done_callback(self._unschedule)
        due = partial(self._run_scheduled, name, future)
        if after > 0:
            cancel = SHARED.run_at(time.monotonic() + after, due)
            future.add_done_callback(lambda done: done.cancelled() and cancel())
        else:
            SHARED.run(due)
        return future

    def close(self, timeout: float | None = 0.0) -> None:
        """Cancel scheduled tasks, and wait this many seconds for running tasks. A task may call it."""
        with self._lock:
            self.closed.set()
            scheduled = list(self._scheduled)
            others = [
                task for task, thread in self._running.items() if thread is not threading.current_thread()
            ]
        for future in scheduled:
            future.cancel()
        if timeout != 0 and (left := wait(others, timeout).not_done):
            _LOG.debug("%s: closed with %d tasks still running", self._owner, len(left))

    def __enter__(self) -> Tasks:
        return self

    def __exit__(self, *_: object) -> None:
        self.close(None)

    def _start[T](self, name: str, work: Callable[[], T]) -> Future[T]:
        future = Future[T]()
        future.set_running_or_notify_cancel()
        thread = threading.Thread(
            target=self._run, args=(name, future, work), name=f"etcdtui-{name}", daemon=True
        )
        with self._lock:
            if self.closed.is_set():
                return _canceled()
            thread.start()
            self._running[future] = thread
        return future

    def _unschedule(self, future: Future[Any]) -> None:
        with self._lock:
            if self._scheduled.pop(future, None) is not None:
                future.set_running_or_notify_cancel()

    def _run_scheduled(self, name: str, future: Future[Any]) -> None:
        with self._lock:
            work = None if self.closed.is_set() else self._scheduled.pop(future, None)
            if work is None or not future.set_running_or_notify_cancel():
                return
            self._running[future] = threading.current_thread()
        self._run(name, future, work)

    def _run[T](self, name: str, future: Future[T], work: Callable[[], T]) -> None:
        try:
            with timed(_LOG, f"{self._owner} {name}".strip()):
                result = work()
        except BaseException as error:  # noqa: BLE001  # raised again by `Future.result`
            future.set_exception(error)
        else:
            future.set_result(result)
        finally:
            with self._lock:
                self._running.pop(future, None)


def _canceled() -> Future[Any]:
    future = Future[Any]()
    future.cancel()
    future.set_running_or_notify_cancel()
    return future


def _reporting[T](work: Callable[[], T]) -> T:
    try:
        return work()
    except Exception as error:
        crash = (type(error), error, error.__traceback__, threading.current_thread())
        threading.excepthook(threading.ExceptHookArgs(crash))
        raise


def parallel[T, R](name: str, work: Callable[[T], R], items: Iterable[T], limit: int = 32) -> list[R]:
    """Call a function for each item, at most `limit` at a time, and return the results in order.

    It raises the error of the first item that failed, but only when no call is running any more.
    """
    slots = threading.Semaphore(limit)
    futures = list[Future[R]]()
    with Tasks("") as tasks:
        for item in items:
            slots.acquire()
            futures.append(tasks.submit(name, partial(work, item)))
            futures[-1].add_done_callback(lambda _: slots.release())
        return [future.result() for future in futures]


def run_all(functions: Iterable[Callable[[], object]], name: str, seconds: float) -> None:
    """Spawn reads and wait at most `seconds` for them. One that is late ends with its connection."""
    tasks = Tasks("")
    for function in functions:
        tasks.spawn(name, partial(copy_context().run, function))
    tasks.close(max(0.0, seconds))


@contextlib.contextmanager
def on_timeout(seconds: float, work: Callable[[], object]) -> Iterator[None]:
    """Call a function if the block is still running after some seconds, for example to close a watch."""
    with contextlib.closing(Tasks("")) as tasks:
        tasks.schedule("timeout", partial(copy_context().run, work), seconds)
        yield


def close_when_done(opened: Future[Any]) -> None:
    """Close a socket or channel that is no longer needed, as soon as it is open."""
    opened.add_done_callback(lambda done: done.cancelled() or done.exception() or done.result().close())
