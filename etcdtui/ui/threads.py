"""Messages and callbacks from other threads to the console."""

import asyncio
import threading
from collections.abc import Callable
from concurrent.futures import Future
from functools import partial
from typing import Any

from textual.app import App
from textual.message import Message
from textual.screen import Screen
from textual.worker import Worker

from etcdtui.debug_log import log_error, suppress
from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import ClusterState
from etcdtui.paths import save_crash
from etcdtui.providers.progress import LISTENER
from etcdtui.tasks import Tasks
from etcdtui.ui.widgets.waits import Wait, waiting


class StateReady(Message, bubble=False):
    """A new cluster state. It replaces an earlier state that has not been drawn yet.

    Args:
        source: the session that sent it. The console may have switched to another session since.
    """

    def __init__(self, source: object, state: ClusterState) -> None:
        super().__init__()
        self.source = source
        self.state = state

    def can_replace(self, message: Message) -> bool:
        return isinstance(message, StateReady) and message.source is self.source


class FromThread(Message, bubble=False):
    """A callback to run in the UI thread."""

    def __init__(self, callback: Callable[[], object]) -> None:
        super().__init__()
        self.callback = callback


def post(app: App[Any], callback: Callable[[], object]) -> None:
    """Run `callback` in the UI thread. Does nothing if the console is closing."""
    # The event loop may already be closed.
    with suppress(RuntimeError):
        app.post_message(FromThread(callback))


def _start[T](
    tasks: Tasks,
    name: str,
    work: Callable[[], T],
    done: Callable[[T], object],
    failed: Callable[[EtcdtuiError], object],
) -> Future[Callable[[], object]]:
    """Start a task whose result is the call of `done` or `failed`. It has a result even after a bug."""

    def outcome() -> Callable[[], object]:
        try:
            return partial(done, work())
        except Exception as error:  # noqa: BLE001  # passed to `failed`
            log_error(name, error)
            return partial(
                failed, error if isinstance(error, EtcdtuiError) else EtcdtuiError(save_crash(error))
            )

    task = tasks.submit(name, outcome)
    if task.cancelled():
        task = Future()
        task.set_result(partial(failed, EtcdtuiError("the connection is closed", "open the cluster again")))
    return task


def run[T](
    app: App[Any],
    tasks: Tasks,
    work: Callable[[], T],
    done: Callable[[T], object],
    failed: Callable[[EtcdtuiError], object],
    name: str = "work",
) -> None:
    """Run `work` in a task, then `done` or `failed` in the UI thread, after all that the task has posted.

    The result arrives whichever screens have closed. Use it for plans, and for results that need a cleanup.
    """
    _start(tasks, name, work, done, failed).add_done_callback(lambda task: post(app, task.result()))


def load[T](
    screen: Screen[Any],
    tasks: Tasks,
    work: Callable[[], T],
    done: Callable[[T], object],
    failed: Callable[[EtcdtuiError], object],
    group: str = "",
    *,
    subject: str = "waiting for an answer",
) -> None:
    """Like `run`, but the result is dropped if the screen closes, or starts another load of this group.

    The worker only awaits the task. Textual's thread workers would delay the exit while a read hangs.

    Args:
        subject: the text to show if the work takes long, until the work reports its own progress.
    """
    wait = Wait(subject)

    def reporting_work() -> T:
        # The task has its own context.
        LISTENER.set(lambda text, _fraction: setattr(wait, "text", text))
        return work()

    task = _start(tasks, "work", reporting_work, done, failed)

    async def deliver() -> None:
        with waiting(screen, wait):
            callback = await asyncio.wrap_future(task)
        if screen.app.is_running:
            callback()

    _worker: Worker[None] = screen.run_worker(deliver, group=group, exclusive=bool(group))


def report_crashes(note: Callable[[str], None]) -> Callable[[], None]:
    """Call `note` when a thread crashes. Return a function that uninstalls the hook.

    Each exception type is reported once per thread name, because a restarted thread may crash repeatedly.
    """
    before = threading.excepthook
    reported = set[tuple[str, str]]()

    def died(args: threading.ExceptHookArgs) -> None:
        name = args.thread.name if args.thread is not None else "?"
        kind = (name, args.exc_type.__name__)
        if args.exc_value is not None and args.exc_type is not SystemExit and kind not in reported:
            reported.add(kind)
            note(f"thread {name}: {save_crash(args.exc_value)}")

    def restore() -> None:
        threading.excepthook = before

    threading.excepthook = died
    return restore
