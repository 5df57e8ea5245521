"""Messages and callbacks from other threads to the console."""

from __future__ import annotations

import contextvars
import threading
from collections.abc import Callable
from typing import Any, TypeVar

from textual.app import App
from textual.message import Message

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import ClusterState
from etcdtui.paths import save_crash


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


T = TypeVar("T")


def post(app: App[Any], callback: Callable[[], object]) -> None:
    """Run `callback` in the UI thread. Does nothing if the console is closing."""
    # The event loop may already be closed.
    with suppress(RuntimeError):
        app.post_message(FromThread(callback))


def run(
    app: App[Any],
    work: Callable[[], T],
    done: Callable[[T], object],
    failed: Callable[[EtcdtuiError], object],
    name: str = "etcdtui-work",
) -> threading.Thread:
    """Run `work` in a daemon thread, then `done` or `failed` in the UI thread.

    Textual's thread workers are not used, because they share asyncio's executor and delay the exit. An
    exception other than `EtcdtuiError` is a bug. Its traceback is saved and `failed` is still called, so that
    the console never waits for a dead thread.
    """

    def target() -> None:
        try:
            result = work()
        except EtcdtuiError as error:
            caught = error
            post(app, lambda: failed(caught))
        except Exception as error:  # noqa: BLE001  # top of the thread; see the docstring
            fault = EtcdtuiError(save_crash(error))
            post(app, lambda: failed(fault))
        else:
            post(app, lambda: done(result))

    thread = threading.Thread(target=contextvars.copy_context().run, args=(target,), name=name, daemon=True)
    thread.start()
    return thread


def report_crashes(note: Callable[[str], None]) -> Callable[[], None]:
    """Call `note` when a thread crashes. Return a function that uninstalls the hook.

    Each exception type is reported once per thread name, because a restarted thread may crash repeatedly.
    """
    before, reported = threading.excepthook, set[tuple[str, str]]()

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
