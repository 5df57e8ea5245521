"""Shuts the console down gracefully on SIGTERM and SIGHUP.

The CLI installs the handlers (`handle_signals`). The console registers a shutdown callback (`on_request`),
because only its event loop can restore the terminal. Without a callback, the signal raises `Quit` in the main
thread, and ``finally`` blocks clean up. If the main thread hangs, another thread terminates the process
(`on_forced_exit`).

The process outlives its screen while a plan runs. After SIGHUP the plan runs to its end. SIGTERM cancels it
at the next step that leaves no node down, and a second SIGTERM abandons it.
"""

import _thread
import contextlib
import os
import signal
import time
from collections.abc import Callable, Iterator

from etcdtui.debug_log import suppress
from etcdtui.exit_codes import after_signal
from etcdtui.runtime import lost_terminal

SIGNALS = (signal.SIGTERM, signal.SIGHUP)
ORDERLY_END_WAIT = 1.8
"""Seconds that the main thread has to exit gracefully after a signal, and after a running plan."""
_PLAN_CHECK_INTERVAL = 0.05


class Quit(SystemExit):
    """Raised by the signal handler. The exit code is 128 plus the signal number."""


class _Request:
    """State shared by the signal handlers."""

    received: int = 0
    terminations: int = 0
    closing: bool = False
    callback: Callable[[], None] | None = None
    last: tuple[Callable[[], object], ...] = ()


def on_forced_exit(callback: Callable[[], object]) -> None:
    """Register a callback for a forced exit.

    Callbacks run in another thread, most recently registered first.
    """
    _Request.last = (callback, *_Request.last)


def _wait_for_plans() -> None:
    while lost_terminal.has_running_plan() and _Request.terminations < 2:
        if _Request.terminations:
            lost_terminal.cancel_plans()
        time.sleep(_PLAN_CHECK_INTERVAL)
    lost_terminal.store_unseen()


def _force_exit(code: int) -> None:
    _wait_for_plans()
    time.sleep(ORDERLY_END_WAIT)
    for callback in _Request.last:
        with suppress(Exception):
            callback()
    os._exit(code)


def on_request(callback: Callable[[], None]) -> Callable[[], None]:
    """Register the callback that shuts the console down, and return a function that unregisters it.

    The callback runs in a signal handler in the main thread, so it must only schedule the shutdown, for
    example with ``loop.call_soon_threadsafe(app.exit)``.
    """
    _Request.callback = callback

    def forget() -> None:
        if _Request.callback is callback:
            _Request.callback = None

    if _Request.received and not _Request.closing:
        callback()
    return forget


def received() -> int:
    """Return the number of the received signal, or 0 if there was none."""
    return _Request.received


def closing() -> None:
    """After a signal, wait for running plans. Then ignore signals while resources are being released."""
    if _Request.received:
        _wait_for_plans()
    _Request.closing = True
    for number in (*SIGNALS, signal.SIGINT):
        # Use a no-op handler instead of SIG_IGN, which child processes would inherit.
        signal.signal(number, lambda *_: None)


def _handle(number: int, _frame: object) -> None:
    if number == signal.SIGHUP:
        lost_terminal.hang_up()
    else:
        _Request.terminations += 1
    if _Request.received or _Request.closing:
        return
    _Request.received = number
    # Avoid threading.Thread: starting it takes locks that the interrupted main thread may hold.
    _thread.start_new_thread(_force_exit, (after_signal(number),))  # noqa: TID251
    if _Request.callback is None:
        raise Quit(after_signal(number))
    # If the event loop is already closed, the console is exiting anyway.
    with suppress(RuntimeError):
        _Request.callback()


@contextlib.contextmanager
def handle_signals() -> Iterator[None]:
    """Handle SIGTERM and SIGHUP in this context. Must be called from the main thread."""
    _Request.received = 0
    _Request.closing = False
    _Request.callback = None
    _Request.last = ()
    _Request.terminations = 0
    numbers = (*SIGNALS, signal.SIGINT)
    before = {number: signal.getsignal(number) for number in numbers}
    # Leave ignored signals alone, such as SIGHUP under nohup.
    for number in SIGNALS:
        if before[number] is not signal.SIG_IGN:
            signal.signal(number, _handle)
    try:
        yield
    finally:
        for number, handler in before.items():
            signal.signal(number, handler)
