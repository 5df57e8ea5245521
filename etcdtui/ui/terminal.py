"""Patches of Textual's driver and compositor.

Textual writes in a thread that is fed by a short queue. After a hang-up, the error ends that thread, the
queue fills up and the event loop blocks forever, even when SIGHUP arrives. It also blocks while the terminal
takes no output, as in a stopped tmux.

Textual 8.2's `ChopsUpdate.render_segments` crops a changed part of a line at its right end only: a changed
cell at the end of a row rewrites the row (540 bytes at 80 columns instead of 60). The patch depends on
Textual's private compositor; `tests/ui/test_terminal_output.py` fails if that changes.
"""

from __future__ import annotations

import contextlib
import errno
import os
import signal
import sys
import termios
from collections.abc import Callable
from queue import Empty
from typing import IO, Any

from rich.console import Console
from rich.control import Control
from textual._compositor import ChopsUpdate, Compositor
from textual.driver import Driver
from textual.drivers import linux_driver
from textual.drivers._writer_thread import WriterThread
from textual.drivers.linux_driver import LinuxDriver

from etcdtui.paths import discard_unwritable
from etcdtui.runtime.console_signals import at_last
from etcdtui.ui.frame import Frame
from etcdtui.ui.keyboard import ASK_BACKGROUND, KeyParser

# The driver creates its parser itself.
linux_driver.XTermParser = KeyParser  # type: ignore[attr-defined]

GONE = frozenset({errno.EIO, errno.ENXIO, errno.EPIPE, errno.EBADF})
"""Errors of a write after the terminal has hung up."""
_MAX_QUEUED = 20
"""Queued writes from which on the terminal is behind. Textual's queue holds 30; the start takes fewer."""
_LAST_OUTPUT_WAIT = 0.5
"""Seconds to wait until the terminal has taken the last output."""
_RESTORE = b"".join(b"\x1b[" + mode for mode in (
    b"?2004l", b"?7h", b"?1000l", b"?1003l", b"?1015l", b"?1006l", b"<u", b"?1049l", b"?25h", b"?1004l"
))  # fmt: skip
"""Restores the terminal's modes, as Textual does."""


class TerminalOutput:
    """A file for Textual's output that discards it once the terminal is gone.

    Args:
        caught_up: called when the terminal has taken all output after it was behind.
    """

    def __init__(self, file: IO[str], caught_up: Callable[[], object]) -> None:
        self._file = file
        self._caught_up = caught_up
        self.gone = False
        """Whether the terminal has hung up."""
        self.behind = False
        """Whether the terminal takes less output than there is; it gets no more until it has caught up."""

    def fileno(self) -> int:
        """Return the file descriptor."""
        return self._file.fileno()

    def write(self, text: str) -> None:
        """Write to the terminal. Raises OSError unless the terminal is gone."""
        if not self.gone:
            try:
                self._file.write(text)
            except OSError as error:
                self._lost(error)

    def flush(self) -> None:
        """Flush the output. Raises OSError unless the terminal is gone."""
        if not self.gone:
            try:
                self._file.flush()
            except OSError as error:
                self._lost(error)
            if self.behind:
                self.behind = False
                self._caught_up()

    def _lost(self, error: OSError) -> None:
        if error.errno not in GONE:
            raise error
        self.gone = True
        # The interpreter flushes the file at exit, and exits with 120 if that fails.
        discard_unwritable(self._file)
        for number in (signal.SIGHUP, signal.SIGTERM):
            if callable(signal.getsignal(number)):
                os.kill(os.getpid(), number)
                return


class Terminal(LinuxDriver):
    """Textual's terminal driver, extended to survive a hang-up and a terminal that takes no output."""

    def __init__(self, *args: Any, **more: Any) -> None:
        super().__init__(*args, **more)
        app = self._app
        # Textual draws on stderr, which may be a file: keys would then work behind an empty screen.
        screen: Any = self._file if self._file.isatty() else sys.__stdout__
        # While it was behind, updates of any part of the screen may have been dropped.
        self._output = TerminalOutput(screen, lambda: app.call_later(self.draw_again))
        self._file: Any = self._output
        self._frame = Frame()
        # Without a handler, the signal would not interrupt a write.
        signal.signal(signal.SIGURG, lambda *_: None)
        at_last(self._restore)

    def draw_again(self) -> None:
        """Draw the whole screen, whatever the terminal shows."""
        self.forget()
        self._app.refresh()

    def start_application_mode(self) -> None:
        """Start, or continue after Ctrl+Z, unless the terminal is gone."""
        if self._writer_thread is None or os.isatty(self.fileno):
            super().start_application_mode()  # type: ignore[no-untyped-call]
            if os.environ.get("TERM") != "linux":
                # The Linux console would show the question. It is dark.
                self._send(ASK_BACKGROUND)

    def ask_cursor(self, row: int, column: int) -> None:
        """Ask where the cursor is after moving it there and back; the answer follows all earlier output."""
        self._send(f"\x1b7\x1b[{row};{column}H\x1b[6n\x1b8")

    def forget(self) -> None:
        """Draw everything with the next output, even what did not change."""
        self._frame.forget()

    def write(self, data: str) -> None:
        """Write only what differs from what the terminal shows."""
        self._send(self._frame.difference(data))

    def _send(self, data: str) -> None:
        """Pass output to the writer thread; drop it if that has ended or the terminal is behind."""
        writer = self._writer_thread
        if writer is None or not writer.is_alive():
            return
        if not self._output.behind and writer._queue.qsize() >= _MAX_QUEUED:
            self._output.behind = True
            # Flushing it shows that the terminal has caught up.
            data = ""
        elif self._output.behind:
            return
        super().write(data)

    def disable_input(self) -> None:
        """Stop reading keys; drop queued output if the terminal is behind."""
        if self._output.behind:
            self._drop_output()
            self._output.behind = False
        super().disable_input()

    def close(self) -> None:
        """Stop writing; drop output that the terminal does not take in time."""
        if self._writer_thread is not None:
            self._writer_thread._queue.put(None)
            self._writer_thread.join(_LAST_OUTPUT_WAIT)
            self._end_writer(self._writer_thread)
            self.attrs_before = None

    def _drop_output(self) -> None:
        with contextlib.suppress(Empty):
            while self._writer_thread is not None:
                self._writer_thread._queue.get_nowait()

    def _end_writer(self, writer: WriterThread) -> None:
        """End the writer thread. If the terminal takes no output, drop that and restore the terminal."""
        if not writer.is_alive():
            return
        for _ in range(50):
            if not writer.is_alive() or writer.ident is None:
                break
            with contextlib.suppress(termios.error, ProcessLookupError):
                termios.tcflush(self.fileno, termios.TCOFLUSH)
                # The blocked write notices only when it is interrupted that there is room again.
                signal.pthread_kill(writer.ident, signal.SIGURG)
            writer.join(0.01)
        with contextlib.suppress(OSError):
            os.write(os.open("/dev/tty", os.O_WRONLY | os.O_NONBLOCK | os.O_NOCTTY), _RESTORE)

    def _restore(self) -> None:
        """Restore the terminal if the main thread hangs."""
        if self.attrs_before is not None and self._writer_thread is not None:
            termios.tcsetattr(self.fileno, termios.TCSANOW, self.attrs_before)
            self._drop_output()
            self._writer_thread._queue.put_nowait(None)
            self._end_writer(self._writer_thread)


def robust_driver(usual: type[Driver]) -> type[Driver]:
    """Return the driver that replaces Textual's choice."""
    return Terminal if usual is LinuxDriver else usual


class PartialUpdate(ChopsUpdate):
    """A screen update cropped on both sides."""

    def render_segments(self, console: Console) -> str:
        """Return the output for the terminal."""
        out: list[str] = []
        for y, x1, x2 in self.spans:
            for end, (x, strip) in zip(self.chop_ends[y], self.chops[y].items(), strict=False):
                # Parts of the line that did not change are None.
                if strip is None or x >= x2 or end <= x1:
                    continue
                start = max(x, x1)
                out.append(Control.move_to(start, y).segment.text)
                out.append(strip.crop(start - x, min(end, x2) - x).render(console))
        return "".join(out)


class PartialCompositor(Compositor):
    """A compositor that creates `PartialUpdate` objects."""

    def render_partial_update(self) -> ChopsUpdate | None:
        """Return the changed parts of the screen; None if nothing changed."""
        update = super().render_partial_update()
        if update is None:
            return None
        return PartialUpdate(update.chops, update.spans, update.chop_ends)
