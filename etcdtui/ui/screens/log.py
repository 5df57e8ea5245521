"""Log viewer."""

import re
from bisect import bisect_right
from collections.abc import Sequence
from datetime import datetime, timedelta
from functools import lru_cache
from itertools import accumulate

from textual.app import ComposeResult
from textual.binding import Binding
from textual.containers import Vertical
from textual.content import Content
from textual.events import MouseScrollDown, MouseScrollUp
from textual.geometry import Size
from textual.screen import ModalScreen
from textual.scroll_view import ScrollView
from textual.strip import Strip
from textual.widgets import Input, Static

from etcdtui.errors import UsageError
from etcdtui.model.durations import parse_duration
from etcdtui.model.monitoring.log_line import is_event, is_warning, read_line, stamp_of
from etcdtui.model.text import has_words, sanitize
from etcdtui.ui.console import AboutMember
from etcdtui.ui.rendering.spans import Line, Span, prose
from etcdtui.ui.screens.text import chopped, shifted
from etcdtui.ui.widgets.logfeed import MAX_LOG_LINES, LogFeed, MergedFeed, NodeLine
from etcdtui.ui.widgets.tables import strip_of
from etcdtui.ui.widgets.waits import Wait

EXAMPLES = "14:05, 2026-11-25 14:05 or -30m"
_TYPED = re.compile(r"(?:(\d{4}-\d\d-\d\d)[ T]?)?(?:(\d\d?):(\d\d)(?::(\d\d))?)?")
_FORMAT = "%Y-%m-%d %H:%M:%S"


def parse_time(text: str, newest: str) -> str:
    """Return the entered time as ``YYYY-MM-DD HH:MM:SS``. Raises UsageError if it is invalid.

    A time without a date means its latest occurrence up to the newest log line.

    Args:
        newest: timestamp of the newest line in the same format; if empty, the local clock is used.
    """
    typed = text.strip()
    last = datetime.strptime(newest, _FORMAT) if newest else datetime.now()
    ago = parse_duration(typed[1:]) if typed.startswith("-") and typed[-1].isalpha() else None
    match = _TYPED.fullmatch(typed)
    try:
        if ago is not None:
            return (last - timedelta(seconds=ago)).strftime(_FORMAT)
        if match is None or not typed:
            raise ValueError
        day, hour, minute, second = match.groups()
        clock = f"{int(hour or 0):02}:{minute or '00'}:{second or '00'}"
        moment = datetime.strptime(f"{day or last.date()} {clock}", _FORMAT)
    except ValueError, OverflowError:
        raise UsageError(f"invalid time {sanitize(text, 30)!r}", f"use {EXAMPLES}") from None
    if not day and moment > last:
        moment -= timedelta(days=1)
    return moment.strftime(_FORMAT)


_PREFIX_WIDTH = 15
"""Width in cells of the timestamp and level marker that precede a line's text."""
_TRIM_BATCH = 2_000
"""Old lines are removed only when the buffer is this many lines over its limit."""
_STYLES = {"warn": "warn", "error": "bad", "fatal": "bad", "panic": "bad", "dpanic": "bad", "debug": "dim"}
_MARKS = {"warn": "▲", "error": "✖", "fatal": "✖", "panic": "✖", "dpanic": "✖"}


class LogView(ScrollView, can_focus=True, inherit_bindings=False):
    """A filterable list of log lines. It follows new lines until the user scrolls up."""

    def __init__(self, id: str) -> None:
        super().__init__(id=id)
        self._all: list[str] = []
        self._shown: list[str] = []
        self._words = ""
        self._warned: set[int] = set()
        self.only_important = False
        """Takes effect with the next call of `filter`."""
        self._marked: int | None = None
        """Index of the current search match."""
        self._shift = 0
        """Horizontal scroll offset in cells."""
        self.wraps = False
        """Whether long lines are wrapped instead of truncated."""
        self._ends: list[int] = []
        """When wrapping: the cumulative number of screen rows at the end of each log line."""
        self._room = 0
        """When wrapping: the width in cells available for a line's text."""
        self.following = True

    @property
    def counts(self) -> tuple[int, int]:
        """Return the numbers of visible and stored lines."""
        return len(self._shown), len(self._all)

    def add(self, lines: Sequence[str]) -> None:
        """Append lines. If the user has scrolled up, the scroll position is kept."""
        if not lines:
            return
        self._all += lines
        self._shown += filter(self._matches, lines)
        if isinstance(lines[0], NodeLine):
            self._sort()
        rows = self._ends
        dropped = _trim(self._shown)
        _trim(self._all)
        if self._marked is not None:
            self._marked = self._marked - dropped if self._marked >= dropped else None
        self._resize()
        if self.following:
            self.scroll_to(y=self.max_scroll_y, animate=False, force=True)
        elif dropped:
            gone = rows[min(dropped, len(rows)) - 1] if rows else dropped
            self.scroll_to(y=max(0, self.scroll_y - gone), animate=False, force=True)
        self.refresh()

    def _matches(self, line: str) -> bool:
        return has_words(_node_of(line) + line, self._words) and (
            not self.only_important or self._is_important(line)
        )

    def _is_important(self, line: str) -> bool:
        """A warning passes once a minute, because etcd repeats some every few seconds."""
        entry = read_line(line)
        if not is_warning(entry):
            return is_event(entry)
        key = hash((_node_of(line), stamp_of(line)[:-3], re.sub(r"\b\d+", "", entry.text)))
        is_first = key not in self._warned
        self._warned.add(key)
        return is_first

    def _sort(self) -> None:
        """Order the lines of several nodes by time. They arrive with different delays."""
        marked = None if self._marked is None else self._shown[self._marked]
        for lines in (self._all, self._shown):
            lines.sort(key=lambda line: line.at if isinstance(line, NodeLine) else 0.0)
        self._marked = next((n for n, line in enumerate(self._shown) if line is marked), None)

    def clear(self, *, following: bool) -> None:
        self._all = []
        self._shown = []
        self._marked = None
        self._warned.clear()
        self.following = following
        self._resize()
        self.scroll_to(y=0, animate=False, force=True)
        self.refresh()

    @property
    def newest(self) -> str:
        """Return the most recent timestamp in the log."""
        return next((stamp for line in reversed(self._all) if (stamp := stamp_of(line))), "")

    def filter(self, words: str) -> None:
        """Show only lines that contain all of these words."""
        self._words = words
        self._warned.clear()
        self._shown = list(filter(self._matches, self._all))
        self._marked = None
        self._resize()
        if self.following:
            self.scroll_to(y=self.max_scroll_y, animate=False, force=True)
        self.refresh()

    def find(self, text: str, backwards: bool = True) -> bool:
        """Highlight the next line that contains the text, and return whether one was found."""
        needle = text.lower()
        start = self._marked
        if start is None:
            start = len(self._shown) if backwards else -1
        order = range(start - 1, -1, -1) if backwards else range(start + 1, len(self._shown))
        for index in order:
            if needle in self._shown[index].lower():
                self.following = False
                self._marked = index
                middle = self._row_of(index) - self.size.height // 2
                self.scroll_to(y=max(0, middle), animate=False, force=True)
                self.refresh()
                return True
        return False

    def follow(self, on: bool) -> None:
        self.following = on
        if on:
            self.scroll_to(y=self.max_scroll_y, animate=False, force=True)

    def go(self, lines: int) -> None:
        """Scroll by a number of lines, and resume following at the end of the log."""
        target = min(max(0, self.scroll_offset.y + lines), self.max_scroll_y)
        self.following = target >= self.max_scroll_y
        self.scroll_to(y=target, animate=False, force=True)

    def on_mouse_scroll_up(self, event: MouseScrollUp) -> None:
        """Scroll up and stop following."""
        event.prevent_default().stop()
        self.go(-int(self.app.scroll_sensitivity_y))

    def on_mouse_scroll_down(self, event: MouseScrollDown) -> None:
        """Scroll down, and resume following at the end of the log."""
        event.prevent_default().stop()
        self.go(int(self.app.scroll_sensitivity_y))

    def sideways(self, cells: int) -> None:
        """Scroll horizontally, but not beyond the longest line on the screen."""
        top = self.scroll_offset.y
        lengths = (len(read_line(line).text) for line in self._shown[top : top + self.size.height])
        self._shift = shifted(self._shift, cells, max(lengths, default=0))
        self.refresh()

    def _resize(self) -> None:
        rows = len(self._shown)
        if self.wraps:
            # Always reserve space for the scroll bar, which appears only when there are enough lines.
            self._room = max(
                20, self.outer_size.width - 3 - _PREFIX_WIDTH - len(_node_of((self._all or [""])[0]))
            )
            self._ends = list(accumulate(len(_wrap_line(line, self._room)) for line in self._shown))
            rows = self._ends[-1] if self._ends else 0
        else:
            self._ends = []
        self.virtual_size = Size(self.scrollable_content_region.width or 80, rows)

    def _row_of(self, index: int) -> int:
        """Return the first screen row of a log line."""
        return self._ends[index - 1] if self.wraps and index else index

    def _at(self, row: int) -> tuple[int, int]:
        """Return the index of the log line at a screen row, and the index of its wrapped piece."""
        index = bisect_right(self._ends, row) if self.wraps else row
        return index, row - self._row_of(index)

    def wrap(self) -> None:
        """Toggle line wrapping, keeping the same line at the top."""
        first, _ = self._at(self.scroll_offset.y)
        self.wraps = not self.wraps
        self._shift = 0
        self._resize()
        top = self.max_scroll_y if self.following else self._row_of(min(first, len(self._shown) - 1))
        self.scroll_to(y=top, animate=False, force=True)
        self.refresh()

    def on_resize(self) -> None:
        """Rewrap the lines, and stay at the end of the log if following."""
        self._resize()
        if self.following:
            self.scroll_to(y=self.max_scroll_y, animate=False, force=True)

    def render_line(self, y: int) -> Strip:
        index, piece = self._at(y + self.scroll_offset.y)
        line = self._line(index, piece) if index < len(self._shown) else ()
        return strip_of(self, line, self.size.width)

    def _line(self, index: int, piece: int) -> Line:
        entry = read_line(self._shown[index])
        style = "badge" if index == self._marked else _STYLES.get(entry.level, "")
        node = _node_of(self._shown[index])
        if piece:
            return (
                Span(" " * (_PREFIX_WIDTH + len(node))),
                Span(_wrap_line(self._shown[index], self._room)[piece], style),
            )
        clock = f"{sanitize(entry.time, 12):<12} " if entry.time else ""
        text = sanitize(entry.text[self._shift : self._shift + 4 * self.size.width])
        text = _wrap_line(self._shown[index], self._room)[0] if self.wraps else text
        mark = Span(f"{_MARKS.get(entry.level, ' ')} ", style)
        spans = (Span(clock, "dim"), mark, Span(text, style))
        return (Span(node, "strong"), *spans) if node else spans


def _node_of(line: str) -> str:
    """Return the column with the node's name, which only a merged log has."""
    return f"{line.node} " if isinstance(line, NodeLine) else ""


@lru_cache(maxsize=2 * MAX_LOG_LINES)
def _wrap_line(line: str, room: int) -> list[str]:
    """Split the text of a log line into pieces of at most `room` cells."""
    return chopped(sanitize(read_line(line).text), room) or [""]


def _trim(lines: list[str]) -> int:
    """Remove the oldest lines if the buffer is too large, and return the number removed."""
    surplus = len(lines) - MAX_LOG_LINES
    if surplus < _TRIM_BATCH:
        return 0
    del lines[:surplus]
    return surplus


REDRAW_INTERVAL = 0.2
"""Interval in seconds between screen updates, regardless of how fast the log grows."""
HINT = "!: important · w: wrap · f: filter · /: find · t: time · Space: follow · Esc"
_HINT_OF_ONE = "a: all · w: wrap · f: filter · /: find · t: time · Space: follow · Esc: close"
_PLACEHOLDERS = {
    "filter": "show lines that contain these words",
    "search": "search backwards",
    "time": f"start time, such as {EXAMPLES}; empty: end of the log",
}


class LogScreen(ModalScreen[None], AboutMember):
    """The log viewer.

    Args:
        row: key of the member's row in the endpoint table.
    """

    DEFAULT_CSS = """
    LogScreen { align: center bottom; background: transparent; }
    LogScreen #log-panel { width: 100%; height: 85%; background: $bar; border-top: heavy $accent; }
    LogScreen #log-title { height: 1; padding: 0 1; }
    LogScreen #log { height: 1fr; padding: 0 1; background: $bar; scrollbar-size: 1 1; overflow-x: hidden; }
    LogScreen #log-hint { height: 1; padding: 0 1; color: $tone-dim; }
    LogScreen Input { background: $background; border: none; height: 1; margin: 0 1; padding: 0 1; }
    LogScreen Input:focus { border: none; }
    """
    BINDINGS = [  # noqa: RUF012
        Binding("escape", "leave", "close", show=False),
        Binding("f", "ask('filter')", "filter", show=False),
        Binding("slash", "ask('search')", "search", show=False),
        Binding("t", "ask('time')", "from a time", show=False),
        Binding("p", "other_run", "previous run", show=False),
        Binding("a", "all", "all members", show=False),
        Binding("exclamation_mark", "important", "only important lines", show=False),
        Binding("n", "find(True)", show=False),
        Binding("N", "find(False)", show=False),
        Binding("space", "follow", show=False),
        Binding("w,enter", "wrap", show=False),
        Binding("j,down", "go(1)", show=False),
        Binding("k,up", "go(-1)", show=False),
        Binding("ctrl+d", "go(20)", show=False),
        Binding("ctrl+u", "go(-20)", show=False),
        Binding("pagedown", "page(1)", show=False),
        Binding("pageup", "page(-1)", show=False),
        Binding("g,home", "go(-1000000)", show=False),
        Binding("G,end", "go(1000000)", show=False),
        Binding("l,right", "sideways(20)", show=False),
        Binding("h,left", "sideways(-20)", show=False),
        Binding("q", "close", show=False),
    ]

    def __init__(self, node: str, feed: LogFeed | MergedFeed, row: str = "") -> None:
        super().__init__()
        self.row_key = row
        self._node = sanitize(node, 40)
        self._feed = feed
        self._asking = ""
        """Current purpose of the input field, as a key of `_PLACEHOLDERS`."""
        self._filter = ""
        self._search = ""
        self._wait = Wait()
        """Began when the feed last had nothing to load."""

    def compose(self) -> ComposeResult:
        with Vertical(id="log-panel"):
            yield Static("", id="log-title", markup=False)
            yield LogView("log")
            field = Input(compact=True)
            field.cursor_blink = False
            field.display = False
            yield field
            yield Static(Content(self._keys), id="log-hint")

    @property
    def _keys(self) -> str:
        keys = HINT if isinstance(self._feed, MergedFeed) else _HINT_OF_ONE
        if not self._feed.has_previous:
            return keys
        return f"p: {'current' if self._feed.previous else 'previous'} run · {keys}"

    def on_mount(self) -> None:
        self.query_one(LogView).focus()
        self._title()
        self.set_interval(REDRAW_INTERVAL, self._draw)

    def on_unmount(self) -> None:
        self._feed.close()

    def _draw(self) -> None:
        self.query_one(LogView).add(self._feed.take())
        self._title()

    def _title(self) -> None:
        view = self.query_one(LogView)
        shown, kept = view.counts
        parts = [f"{shown} of {kept} lines" if self._filter or view.only_important else f"{kept} lines"]
        if view.only_important:
            parts.append("only important")
        parts += [f"filter: {sanitize(self._filter, 30)}"] if self._filter else []
        parts += [f"from {self._feed.moment}"] if self._feed.moment else []
        if not self._feed.is_loading:
            self._wait = Wait()
        if clock := self._wait.clock if self._feed.is_loading else "":
            parts += [f"reading the log, {clock}"]
        elif not self._feed.error:
            parts += ["following" if view.following else "not following"]
        name = f"{self._node}, previous run" if self._feed.previous else self._node
        spans = [Span(f"Log of {name}  ", "title"), Span(" · ".join(parts), "dim")]
        if self._feed.error:
            spans.append(Span(f"  {sanitize(self._feed.error)}", "bad"))
        self.query_one("#log-title", Static).update(prose([tuple(spans)]))

    def action_ask(self, what: str) -> None:
        self._asking = what
        field = self.query_one(Input)
        field.placeholder = _PLACEHOLDERS[what]
        field.value = {"filter": self._filter, "search": self._search}.get(what, self._feed.moment)
        field.display = True
        # Focus immediately, not via the message queue, so that the next keystrokes reach the field.
        self.set_focus(field)

    def on_input_changed(self, event: Input.Changed) -> None:
        event.stop()
        if self._asking == "filter":
            self._filter = event.value
            self.query_one(LogView).filter(event.value)
            self._title()

    def on_input_submitted(self, event: Input.Submitted) -> None:
        """Search, or jump to a time."""
        event.stop()
        self._close_field()
        if self._asking == "search":
            self._search = event.value
            self.action_find(backwards=True)
        elif self._asking == "time":
            self._read_from(event.value)

    def _read_from(self, typed: str) -> None:
        """Show the log starting at the typed time, or the end of the log if the input is empty."""
        view = self.query_one(LogView)
        try:
            moment = parse_time(typed, view.newest) if typed.strip() else ""
        except UsageError as error:
            self._hint(str(error))
            return
        self._feed = self._feed.restart(moment)
        view.clear(following=not moment)
        self._hint(self._keys)
        self._title()

    def action_other_run(self) -> None:
        """Switch between the logs of the current and the previous run of etcd."""
        if isinstance(self._feed, LogFeed) and self._feed.has_previous:
            self._feed = self._feed.other_run()
            self.query_one(LogView).clear(following=True)
            self._hint(self._keys)
            self._title()

    async def action_all(self) -> None:
        """Replace this log with the merged logs of all members."""
        if not isinstance(self._feed, MergedFeed):
            app = self.app
            self.dismiss(None)
            await app.run_action("all_logs")

    def _close_field(self) -> None:
        self.set_focus(self.query_one(LogView))
        self.query_one(Input).display = False

    def action_find(self, backwards: bool) -> None:
        if self._search and not self.query_one(LogView).find(self._search, backwards):
            self._hint(f"{sanitize(self._search, 40)!r} not found {'above' if backwards else 'below'}")
        else:
            self._hint(self._keys)
        self._title()

    def _hint(self, text: str) -> None:
        self.query_one("#log-hint", Static).update(Content(text))

    def action_follow(self) -> None:
        view = self.query_one(LogView)
        view.follow(not view.following)
        self._title()

    def action_important(self) -> None:
        """Show only elections, membership changes, starts and warnings, or all lines again."""
        view = self.query_one(LogView)
        view.only_important = not view.only_important
        view.filter(self._filter)
        self._title()

    def action_wrap(self) -> None:
        self.query_one(LogView).wrap()

    def action_go(self, lines: int) -> None:
        self.query_one(LogView).go(lines)
        self._title()

    def action_page(self, pages: int) -> None:
        """Scroll by pages, with one line of overlap."""
        self.action_go(pages * max(1, self.query_one(LogView).size.height - 1))

    def action_sideways(self, cells: int) -> None:
        self.query_one(LogView).sideways(cells)

    def action_leave(self) -> None:
        """Close the input field if it is open, otherwise close the log."""
        if self.query_one(Input).display:
            self._close_field()
        else:
            self.dismiss(None)

    def action_close(self) -> None:
        self.dismiss(None)
