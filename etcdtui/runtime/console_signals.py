"""Ends the console in an orderly way on SIGTERM and SIGHUP.

The command line installs the handlers (`handle_signals`); the console says how it is asked
(`on_request`), because only its event loop can put the terminal back. Where nothing is registered,
the signal raises `Quit` in the main thread, and ``finally`` does the rest. Where the main thread hangs,
another one ends the process (`at_last`).
"""

from __future__ import annotations

import _thread
import contextlib
import os
import signal
import time
from collections.abc import Callable, Iterator
from types import FrameType

from etcdtui.exit_codes import after_signal

SIGNALS = (signal.SIGTERM, signal.SIGHUP)
ORDERLY_END_WAIT = 1.8
"""Seconds after a signal in which the main thread may end the process in an orderly way."""


class Quit(SystemExit):
    """Raised by a signal; its code is 128 plus the signal number."""


class _Request:
    """State shared by the signal handlers."""

    received: int = 0
    closing: bool = False
    callback: Callable[[], None] | None = None
    last: tuple[Callable[[], object], ...] = ()


def at_last(callback: Callable[[], object]) -> None:
    """Call this in another thread, before what was given earlier, if the main thread does not end in time."""
    _Request.last = (callback, *_Request.last)


def _end(code: int) -> None:
    time.sleep(ORDERLY_END_WAIT)
    for callback in _Request.last:
        with contextlib.suppress(Exception):
            callback()
    os._exit(code)


def on_request(callback: Callable[[], None]) -> Callable[[], None]:
    """Set the function that ends the console; return a function that removes it.

    The callback runs in the main thread, between two bytecodes of whatever runs there: it must do
    no more than hand the request over, as ``loop.call_soon_threadsafe(app.exit)`` does.
    """
    _Request.callback = callback

    def forget() -> None:
        if _Request.callback is callback:
            _Request.callback = None

    if _Request.received and not _Request.closing:
        callback()
    return forget


def received() -> int:
    """Return the signal that was received; 0 if none."""
    return _Request.received


def closing() -> None:
    """Ignore signals from now on, while resources are released."""
    _Request.closing = True
    for number in (*SIGNALS, signal.SIGINT):
        # Ignored by a function, not SIG_IGN: a child process would inherit that.
        signal.signal(number, _ignore)


def _ignore(number: int, frame: FrameType | None) -> None:
    del number, frame


def _handle(number: int, frame: FrameType | None) -> None:
    del frame
    if _Request.received or _Request.closing:
        return
    _Request.received = number
    # A Thread takes locks to start, which the main thread may hold right now.
    _thread.start_new_thread(_end, (after_signal(number),))
    if _Request.callback is None:
        raise Quit(after_signal(number))
    # The loop may be gone already; then the console is on its way out anyhow.
    with contextlib.suppress(RuntimeError):
        _Request.callback()


@contextlib.contextmanager
def handle_signals() -> Iterator[None]:
    """Handle SIGTERM and SIGHUP in this context; only in the main thread."""
    _Request.received, _Request.closing, _Request.callback, _Request.last = 0, False, None, ()
    numbers = (*SIGNALS, signal.SIGINT)
    before = {number: signal.getsignal(number) for number in numbers}
    # nohup has SIGHUP ignored, and that wish is kept.
    for number in SIGNALS:
        if before[number] is not signal.SIG_IGN:
            signal.signal(number, _handle)
    try:
        yield
    finally:
        for number, handler in before.items():
            signal.signal(number, handler)
