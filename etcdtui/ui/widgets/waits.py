"""Shows the subject and the duration of each wait."""

import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from textual.screen import Screen
from textual.timer import Timer
from textual.widgets import Static

from etcdtui.model.text import duration, sanitize
from etcdtui.ui.rendering.spans import Line, Span, prose

SILENT_WAIT = 2.0
"""Seconds after which a wait shows its clock."""
CLOCK_INTERVAL = 0.5
"""Seconds between two updates of a clock."""


class Wait:
    """A wait that has begun. Any thread may replace its text."""

    def __init__(self, text: str = "") -> None:
        self.text = text
        self._began = time.monotonic()

    @property
    def clock(self) -> str:
        """Return the time waited, such as ``5s``. Empty while it is too short to mention."""
        seconds = time.monotonic() - self._began
        return duration(seconds) if seconds >= SILENT_WAIT else ""

    def line(self) -> Line:
        """Return the text after the clock, which a narrow terminal then cannot cut off."""
        clock = self.clock
        return Span("▶ ", "leader"), Span(clock and f"{clock} ", "strong"), Span(sanitize(self.text))


class WaitLine(Static):
    """Shows the oldest wait of a screen. It takes no room while all waits are short."""

    DEFAULT_CSS = """
    WaitLine { display: none; height: 1; padding: 0 1; text-wrap: nowrap; text-overflow: ellipsis; }
    """

    def __init__(self) -> None:
        super().__init__()
        self._waits: list[Wait] = []
        self._timer: Timer | None = None

    def begin(self, wait: Wait) -> None:
        self._waits.append(wait)
        if self._timer is None:
            self._timer = self.set_interval(CLOCK_INTERVAL, self._draw)

    def end(self, wait: Wait) -> None:
        if wait in self._waits:
            self._waits.remove(wait)
            if self.is_attached:
                self._draw()

    def _draw(self) -> None:
        self.display = bool(self._waits and self._waits[0].clock)
        if self.display:
            self.update(prose([self._waits[0].line()]), layout=False)

        if not self._waits and self._timer is not None:
            self._timer.stop()
            self._timer = None


@contextmanager
def waiting(screen: Screen[Any], wait: Wait) -> Iterator[None]:
    """Show a wait in the screen's `WaitLine`. A screen that is closing has none."""
    lines = list(screen.query(WaitLine))
    for line in lines:
        line.begin(wait)
    try:
        yield
    finally:
        for line in lines:
            line.end(wait)
