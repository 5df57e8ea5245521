"""Patches for Textual's driver.

Textual writes output in a thread fed by a short queue. After a hangup, a write error kills that thread, the
queue fills up and the event loop blocks forever, even on SIGHUP. The loop also blocks while the terminal
accepts no output, for example in a stopped tmux.
"""

import errno
import os
import re
import signal
import sys
import termios
from collections.abc import Callable
from functools import lru_cache
from queue import Empty
from typing import IO, Any

from rich.cells import cell_len
from textual.driver import Driver
from textual.drivers import linux_driver
from textual.drivers._writer_thread import WriterThread
from textual.drivers.linux_driver import LinuxDriver

from etcdtui.debug_log import suppress
from etcdtui.paths import discard_unwritable
from etcdtui.runtime.console_signals import on_forced_exit
from etcdtui.ui.textual_patches.keyboard import ASK_BACKGROUND, KeyParser

_TOKENS = re.compile(
    r"\x1b\[(?P<row>\d+);(?P<column>\d+)H|\x1b\[(?P<style>[\d;]*)m|(?P<line>\r?\n)|(?P<text>[^\x00-\x1f\x7f]+)"
    r"|(?P<harmless>\x1b\][^\x07\x1b]*(?:\x07|\x1b\\)|\x1b\[\?(?:25|2026)[hl])"
    r"|(?P<other>\x1b\[[0-?]*[ -/]*[@-~]|\x1b\][^\x07\x1b]*|\x1b[ -/]*[0-~]|[\x00-\x1f\x7f])"
)
"""Cursor moves, styles and text are tracked. After any other sequence the screen contents are unknown."""
_COLOR = re.compile(r"(?<!\d)(?:([34])8;(?:2;\d+;\d+;\d+|5;\d+)(?:;|$)|(3|4|9|10)[0-7](?:;|$))")

Place = tuple[int, int]
"""Row and column, starting at 1."""

# The driver creates its own parser, so the class has to be replaced in its module.
linux_driver.XTermParser = KeyParser  # type: ignore[attr-defined]

HANGUP_ERRNOS = frozenset({errno.EIO, errno.ENXIO, errno.EPIPE, errno.EBADF})
"""The errors that a write raises after the terminal has hung up."""
_MAX_QUEUED = 20
"""Queue length at which the terminal counts as lagging. Textual's queue holds 30; startup needs fewer."""
_FINAL_FLUSH_TIMEOUT = 0.5
"""Timeout in seconds for the terminal to accept the remaining output at exit."""
_RESTORE = b"".join(b"\x1b[" + mode for mode in (
    b"?2004l", b"?7h", b"?1000l", b"?1003l", b"?1015l", b"?1006l", b"<u", b"?1049l", b"?25h", b"?1004l"
))  # fmt: skip
"""Escape sequences that restore the terminal's modes, as Textual does at exit."""


class Frame:
    """Tracks the terminal's contents, so that only changes are written to it.

    Textual draws an opening panel three times and repeats the full style for every piece of text. That is
    22 kB for 80x24 cells, or two seconds on a serial line.
    """

    def __init__(self) -> None:
        self._rows: dict[int, dict[int, tuple[str, str]]] = {}
        """Text and style by row and column."""

    def forget(self) -> None:
        """Discard all tracked cells, because the screen contents may have changed."""
        self._rows = {}

    def difference(self, output: str) -> str:
        """Return equivalent output that omits the text already on the screen.

        Like all of Textual's output, the result starts and ends with the default style.
        """
        out: list[str] = []
        position: Place | None = None
        cursor: Place | None = None
        style = ""
        active_style = ""
        moved = False
        for token in _TOKENS.finditer(output):
            kind = token.lastgroup
            text = token[0]
            if kind == "style":
                codes = token["style"]
                style = "" if codes in ("", "0") else f"{style};{codes}" if style else codes
                continue
            moved = kind == "column"
            if kind == "column":
                position = int(token["row"]), int(token["column"])
            elif kind == "line" and position is not None:
                position = position[0] + 1, 1
            elif kind == "text" and position is not None and self._shows(position, text, style):
                position = position[0], position[1] + cell_len(text)
            else:
                needed = style if kind == "text" else ""
                if position is not None and position != cursor:
                    out.append(f"\x1b[{position[0]};{position[1]}H")
                out += (_style_transition(active_style, needed), text)
                active_style = needed
                if kind == "text" and position is not None:
                    position = position[0], position[1] + cell_len(text)
                elif kind != "harmless":
                    self.forget()
                    position = None
                cursor = position
        out.append(_style_transition(active_style, ""))
        if moved and position is not None and position != cursor:
            out.append(f"\x1b[{position[0]};{position[1]}H")
        return "".join(out)

    def _shows(self, place: Place, text: str, style: str) -> bool:
        """Return whether the text is already on the screen at this position, and record it there."""
        row = self._rows.setdefault(place[0], {})
        column = place[1]
        same = True
        for character in text:
            width = 1 if character < "\u0300" else cell_len(character)
            cell = (character, style)
            if width != 1:
                # Terminals disagree about the width of wide and zero-width characters, so always redraw them.
                same = False
                for neighbor in range(column - 1, column + 2):
                    row.pop(neighbor, None)
            elif row.get(column) != cell:
                same = False
                row[column] = cell
            column += width
        return same


@lru_cache(maxsize=4096)
def _style_transition(now: str, wanted: str) -> str:
    """Return the shortest escape sequence that switches from one style to another."""
    if now == wanted:
        return ""
    if not wanted:
        return "\x1b[0m"
    (attributes, front, back), (new_attributes, new_front, new_back) = _parse_style(now), _parse_style(wanted)
    if not attributes <= new_attributes:
        return f"\x1b[0;{wanted}m"
    codes = sorted(new_attributes - attributes)
    codes += [new_front or "39"] if new_front != front else []
    codes += [new_back or "49"] if new_back != back else []
    return f"\x1b[{';'.join(codes)}m" if codes else ""


@lru_cache(maxsize=4096)
def _parse_style(style: str) -> tuple[frozenset[str], str, str]:
    """Split a style into attributes, foreground and background. Default colors are empty."""
    colors = {"3": "", "4": ""}

    def take(match: re.Match[str]) -> str:
        kind = match[1] or {"9": "3", "10": "4"}.get(match[2], match[2])
        colors[kind] = match[0].rstrip(";")
        return ""

    rest = _COLOR.sub(take, style)
    return frozenset(filter(None, rest.split(";"))), colors["3"], colors["4"]


class TerminalOutput:
    """Wraps Textual's output file and discards output once the terminal has hung up.

    Args:
        caught_up: called when a lagging terminal has accepted all output.
    """

    def __init__(self, file: IO[str], caught_up: Callable[[], object]) -> None:
        self._file = file
        self._caught_up = caught_up
        self.gone = False
        """Whether the terminal has hung up."""
        self.behind = False
        """Whether the terminal is lagging. New output is dropped until it catches up."""

    def write(self, text: str) -> None:
        """Write to the terminal. Raises OSError unless the terminal is gone."""
        if not self.gone:
            try:
                self._file.write(text)
            except OSError as error:
                self._on_write_error(error)

    def flush(self) -> None:
        """Flush the output. Raises OSError unless the terminal is gone."""
        if not self.gone:
            try:
                self._file.flush()
            except OSError as error:
                self._on_write_error(error)
            if self.behind:
                self.behind = False
                self._caught_up()

    def _on_write_error(self, error: OSError) -> None:
        if error.errno not in HANGUP_ERRNOS:
            raise error
        self.gone = True
        # The interpreter flushes the file at exit, and exits with 120 if that fails.
        discard_unwritable(self._file)
        for number in (signal.SIGHUP, signal.SIGTERM):
            if callable(signal.getsignal(number)):
                os.kill(os.getpid(), number)
                return


class Terminal(LinuxDriver):
    """Textual's terminal driver, extended to survive a hangup and a terminal that accepts no output."""

    def __init__(self, *args: Any, **more: Any) -> None:
        super().__init__(*args, **more)
        app = self._app
        # Textual draws on stderr. If that is redirected, keys would work behind a blank screen, so use
        # stdout.
        screen: Any = self._file if self._file.isatty() else sys.__stdout__
        # Redraw everything after catching up, because any update may have been dropped.
        self._output = TerminalOutput(screen, lambda: app.call_later(self.draw_again))
        self._file: Any = self._output
        self._frame = Frame()
        # Without a handler, the signal would not interrupt a write.
        signal.signal(signal.SIGURG, lambda *_: None)
        on_forced_exit(self._restore)

    def draw_again(self) -> None:
        """Redraw the whole screen, including unchanged cells."""
        self.forget()
        self._app.refresh()

    def start_application_mode(self) -> None:
        """Start, or resume after Ctrl+Z, unless the terminal has hung up."""
        if self._writer_thread is None or os.isatty(self.fileno):
            super().start_application_mode()  # type: ignore[no-untyped-call]
            if os.environ.get("TERM") != "linux":
                # The Linux console would print the query as text. Its background is always dark.
                self._send(ASK_BACKGROUND)

    def ask_cursor(self, row: int, column: int) -> None:
        """Query the cursor position at (row, column).

        The terminal replies after drawing all earlier output.
        """
        self._send(f"\x1b7\x1b[{row};{column}H\x1b[6n\x1b8")

    def forget(self) -> None:
        """Make the next update draw every cell, even unchanged ones."""
        self._frame.forget()

    def write(self, data: str) -> None:
        """Write only the parts that differ from the current screen."""
        self._send(self._frame.difference(data))

    def _send(self, data: str) -> None:
        """Pass output to the writer thread. Drop it if the thread has exited or the terminal is lagging."""
        writer = self._writer_thread
        if writer is None or not writer.is_alive():
            return
        if not self._output.behind and writer._queue.qsize() >= _MAX_QUEUED:
            self._output.behind = True
            # Queue an empty write: its flush signals that the terminal has caught up.
            data = ""
        elif self._output.behind:
            return
        super().write(data)

    def disable_input(self) -> None:
        """Stop reading keys, and drop queued output if the terminal is lagging."""
        if self._output.behind:
            self._drop_output()
            self._output.behind = False
        super().disable_input()

    def close(self) -> None:
        """Stop writing, and drop output that the terminal does not accept in time."""
        if self._writer_thread is not None:
            self._writer_thread._queue.put(None)
            self._writer_thread.join(_FINAL_FLUSH_TIMEOUT)
            self._stop_writer(self._writer_thread)
            self.attrs_before = None

    def _drop_output(self) -> None:
        with suppress(Empty):
            while self._writer_thread is not None:
                self._writer_thread._queue.get_nowait()

    def _stop_writer(self, writer: WriterThread) -> None:
        """Stop the writer thread. If it is blocked, discard its output and restore the terminal."""
        if not writer.is_alive():
            return
        for _ in range(50):
            if not writer.is_alive() or writer.ident is None:
                break
            with suppress(termios.error, ProcessLookupError):
                termios.tcflush(self.fileno, termios.TCOFLUSH)
                # The blocked write must be interrupted to notice that the buffer has room again.
                signal.pthread_kill(writer.ident, signal.SIGURG)
            writer.join(0.01)
        with suppress(OSError):
            os.write(os.open("/dev/tty", os.O_WRONLY | os.O_NONBLOCK | os.O_NOCTTY), _RESTORE)

    def _restore(self) -> None:
        """Restore the terminal if the main thread hangs."""
        if self.attrs_before is not None and self._writer_thread is not None:
            termios.tcsetattr(self.fileno, termios.TCSANOW, self.attrs_before)
            self._drop_output()
            self._writer_thread._queue.put_nowait(None)
            self._stop_writer(self._writer_thread)


def robust_driver(usual: type[Driver]) -> type[Driver]:
    """Return the driver to use instead of Textual's default."""
    return Terminal if usual is LinuxDriver else usual
