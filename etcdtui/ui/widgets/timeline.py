"""The timeline pane, in which the routine events of a plan are folded into one entry."""

import time
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import lru_cache
from textwrap import wrap

from textual.events import Click
from textual.geometry import Size
from textual.scroll_view import ScrollView
from textual.strip import Strip

from etcdtui.model.state.events import Event, Severity, fold_plans
from etcdtui.model.text import has_words, plural, sanitize
from etcdtui.model.views.member_names import SAME_NAMES, MemberNames
from etcdtui.ui.rendering.spans import Line, Span, width_of
from etcdtui.ui.widgets.tables import strip_of

GLYPH = {
    Severity.OK: Span("● ", "ok"),
    Severity.WARNING: Span("▲ ", "warn"),
    Severity.CRITICAL: Span("✖ ", "bad"),
}
MAX_EVENTS = 1000
MAX_EVENT_DELAY = 30
"""Seconds by which an event (from Kubernetes, for example) may arrive late. More means a clock change."""
_INDENT = len(" 00:00:00 ● ")


@lru_cache(maxsize=2 * MAX_EVENTS)
def event_lines(event: Event, width: int, marker: str = "", *, is_nested: bool = False) -> tuple[Line, ...]:
    """Return an event as wrapped lines: local time, severity, text, and the marker of a plan's entry."""
    clock = time.strftime("%H:%M:%S", time.localtime(event.wall_time))
    pieces = wrap(sanitize(event.text), max(20, width - _INDENT), break_on_hyphens=False) or [""]
    tone = "strong" if event.severity is Severity.CRITICAL else ""
    glyph = Span("│ ", "dim") if is_nested else GLYPH[event.severity]
    indent = Span(" " * _INDENT)
    lines: list[Line] = [(Span(f" {clock} ", "dim"), glyph, Span(pieces[0], tone))]
    lines += [(indent, Span(piece, tone)) for piece in pieces[1:]]
    if marker:
        start = (*lines.pop(), Span("  ")) if width_of(lines[-1]) + 2 + len(marker) <= width else (indent,)
        lines.append((*start, Span(marker, "dim")))
    return tuple(lines)


def index_of(event: Event, events: Sequence[Event]) -> int:
    """Return the position at which to insert an event, which may be older than the latest events."""
    index = len(events)
    while index and 0 < int(events[index - 1].wall_time) - int(event.wall_time) <= MAX_EVENT_DELAY:
        index -= 1
    return index


class Timeline(ScrollView, can_focus=True):
    """A list of events, newest first."""

    def __init__(self, id: str) -> None:
        super().__init__(id=id)
        self._events: list[Event] = []
        self._lines: list[tuple[Event, Line]] = []
        """The wrapped lines, each with the event that heads its entry."""
        self._words = ""
        self._names = SAME_NAMES
        self._plans: set[Event] = set()
        """The events that head an entry that can be opened."""
        self._open: set[str] = set()
        """IDs of the plans whose entries are open."""

    @property
    def has_plans(self) -> bool:
        return bool(self._plans)

    def filter(self, words: str) -> None:
        """Show only events that contain all of these words, including folded ones."""
        self._words = words
        self.scroll_to(y=0, animate=False, immediate=True)
        self._draw()

    def add_names(self, names: MemberNames) -> None:
        """Show nodes under their members' names. Old events keep the names of members that have left."""
        if (known := self._names.updated(names)) != self._names:
            self._names = known
            self._draw()

    def clear(self) -> None:
        self._names = SAME_NAMES
        self.replace(())

    def _named(self, event: Event) -> Event:
        text = self._names.shown(event.text)
        return event if text == event.text else replace(event, text=text)

    def texts(self) -> list[tuple[str, str]]:
        """Return the time and text of the events that match the filter, newest first."""
        events = map(self._named, reversed(self._matching()))
        return [(time.strftime("%F %T", time.localtime(e.wall_time)), sanitize(e.text)) for e in events]

    def _matching(self) -> list[Event]:
        return [event for event in self._events if has_words(self._names.shown(event.text), self._words)]

    def add(self, events: Iterable[Event]) -> None:
        """Add the events that it lacks. A redraw may have added one whose message was still queued."""
        known = set(map(id, self._events))
        for event in events:
            if id(event) not in known:
                self._events.insert(index_of(event, self._events), event)
        del self._events[:-MAX_EVENTS]
        self._draw()

    def replace(self, events: Iterable[Event]) -> None:
        self._events = []
        self.add(events)

    def toggle_plans(self) -> None:
        """Open the entries of all plans, or close them if all are open."""
        plans = {event.plan for event in self._plans}
        self._open = set() if plans <= self._open else plans
        self._draw()

    def on_click(self, event: Click) -> None:
        """Open or close the clicked entry."""
        index = event.y + self.scroll_offset.y
        if index < len(self._lines) and (head := self._lines[index][0]) in self._plans:
            self._open ^= {head.plan}
            self._draw()

    def action_go(self, where: str) -> None:
        """Scroll by a line or half a page, or to the top or bottom."""
        half = max(1, self.size.height // 2)
        steps = {"down": 1, "up": -1, "page_down": half, "page_up": -half}
        if where in steps:
            self.scroll_relative(y=steps[where], animate=False)
        elif where in ("top", "bottom"):
            self.scroll_to(y=0 if where == "top" else self.max_scroll_y, animate=False)

    def on_resize(self) -> None:
        self._draw()

    def _draw(self) -> None:
        """Lay out all entries. A scrolled view stays on its entry."""
        width = self.scrollable_content_region.width or 80
        top = self.scroll_offset.y
        old = self._lines
        entries = [(e, []) for e in self._matching()] if self._words.strip() else fold_plans(self._events)
        self._plans = {head for head, folded in entries if folded}
        self._lines = [
            (head, line) for head, folded in reversed(entries) for line in self._entry(head, folded, width)
        ]
        self.virtual_size = Size(width, len(self._lines))
        if 0 < top < len(old):
            rows = [y for y, (head, _) in enumerate(self._lines) if head is old[top][0]] or [top]
            row = next((y for y in rows if self._lines[y : y + 1] == [old[top]]), rows[0])
            self.scroll_to(y=row, animate=False, force=True, immediate=True)
        if self._lines != old or not old:
            self.refresh()

    def _entry(self, head: Event, folded: Sequence[Event], width: int) -> Iterator[Line]:
        is_open = head.plan in self._open
        marker = f"{'▾' if is_open else '▸'} {plural(len(folded), 'event')}" if folded else ""
        yield from event_lines(self._named(head), width, marker)
        if is_open:
            for event in reversed(folded):
                yield from event_lines(self._named(event), width, is_nested=True)

    def render_line(self, y: int) -> Strip:
        index = y + self.scroll_offset.y
        if index < len(self._lines):
            return strip_of(self, self._lines[index][1], self.size.width)
        if y == 0 and not self._lines:
            text = " No matching events" if self._events else " No events yet"
            return strip_of(self, (Span(text, "dim"),), self.size.width)
        return strip_of(self, (), self.size.width)
