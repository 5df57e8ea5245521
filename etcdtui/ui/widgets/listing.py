"""Wrapped text, or a list of entries with a cursor; both can be filtered."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from rich.segment import Segment
from textual.events import Click
from textual.geometry import Region, Size
from textual.message import Message
from textual.scroll_view import ScrollView
from textual.strip import Strip
from textual.widget import Widget

from etcdtui.model.text import has_words, plural
from etcdtui.ui.rendering.spans import Line, Span, fitted, folded, tone_style, variables_of
from etcdtui.ui.widgets.tables import strip_of


class Entry(NamedTuple):
    """A group of lines. If the entry has a key, its lines are truncated unless it is selected."""

    lines: tuple[Line, ...]
    key: str = ""
    """Identifies an entry that can be selected; empty for plain text."""
    words: str = ""
    """Additional text for the filter."""
    more: tuple[Line, ...] = ()
    """Extra lines that are shown while the entry is selected."""
    whole: bool = False
    """Whether to wrap the lines even if the entry is not selected."""


def text_of(line: Line) -> str:
    return "".join(span.text for span in line)


def matching(entries: Sequence[Entry], words: str) -> tuple[Entry, ...]:
    """Return the entries that contain all words, with their headings and the entries indented below them."""
    if not words.split():
        return tuple(entries)
    texts = ["\n".join((*map(text_of, entry.lines + entry.more), entry.words)) for entry in entries]
    depths = [len(text) - len(text.lstrip(" ")) if text.strip() else 0 for text in texts]
    kept: set[int] = set()
    for index, text in enumerate(texts):
        if not has_words(text, words):
            continue
        kept.add(index)
        depth = depths[index]
        for above in range(index - 1, -1, -1):
            if depths[above] < depth and texts[above].strip():
                kept.add(above)
                depth = depths[above]
        for below in range(index + 1, len(texts)):
            if depths[below] <= depths[index]:
                break
            kept.add(below)
    return tuple(entry for index, entry in enumerate(entries) if index in kept)


class Listing(ScrollView, can_focus=False):
    """Shows entries and repaints only the lines that changed.

    Args:
        free: the number of screen lines to leave free above the panel; 0 for a fifth of the screen.
    """

    class Selected(Message):
        """The selected entry was clicked."""

    class Moved(Message):
        """A key, a click or the filter may have changed the selection."""

    def __init__(self, id: str, free: int = 0) -> None:
        super().__init__(id=id)
        self._free = free
        self._all: tuple[Entry, ...] = ()
        self._words = ""
        self._entries: tuple[Entry, ...] = ()
        """The entries that match the filter."""
        self._lines: list[tuple[int, bool, Line]] = []
        """The wrapped lines, each with its entry's index and whether the entry is selected."""
        self._cursor = 0

    @property
    def selected(self) -> str:
        """Return the key of the entry under the cursor; empty if there is none."""
        return self._entries[self._cursor].key if self._entries else ""

    @property
    def text(self) -> str:
        return "\n".join(
            text_of(line).rstrip() for entry in self._entries for line in entry.lines + entry.more
        )

    def show(self, entries: Sequence[Entry]) -> None:
        """Replace the entries, keeping the selection by key."""
        self._all = tuple(entries)
        self._match(self.selected)

    def filter(self, words: str) -> None:
        """Show only entries that contain all of these words."""
        self._words = words
        self._match(self.selected)
        self.post_message(self.Moved())

    def _match(self, key: str) -> None:
        self._entries = matching(self._all, self._words)
        keys = [entry.key for entry in self._entries]
        if key and key in keys:
            self._cursor = keys.index(key)
        else:
            # Take the nearest entry.
            self._cursor = min(self._selectable(), key=lambda index: abs(index - self._cursor), default=0)
        self._wrap()

    def _selectable(self) -> list[int]:
        return [index for index, entry in enumerate(self._entries) if entry.key]

    def _wrap(self) -> None:
        old = self._lines
        self._lines = list(self._wrapped())
        size = Size(self._room, len(self._lines))
        self._show_position()
        if size != self.virtual_size:
            self.virtual_size = size
            self.refresh(layout=True)
            return
        for row, (before, now) in enumerate(zip(old, self._lines, strict=False), -self.scroll_offset.y):
            if before != now:
                self.refresh(Region(0, row, self.size.width, 1).intersection(self.size.region))

    def watch_scroll_y(self, old_value: float, new_value: float) -> None:
        super().watch_scroll_y(old_value, new_value)
        self._show_position()

    def _show_position(self) -> None:
        """Say in the panel's border that there is more text. The thin scroll bar is easy to miss."""
        height = self.size.height
        below = len(self._lines) - self.scroll_offset.y - height
        text = f"↓ {plural(below, 'more line')}" if height and below > 0 else None
        if isinstance(self.parent, Widget) and self.parent.border_title != text:
            self.parent.border_title = text

    @property
    def _room(self) -> int:
        # Panels span the full screen width. Leave room for a scroll bar.
        return max(20, self.app.size.width - 3)

    def _wrapped(self) -> Iterator[tuple[int, bool, Line]]:
        for index, entry in enumerate(self._entries):
            here = bool(entry.key) and index == self._cursor
            whole = entry.whole or not entry.key
            for number, line in enumerate(entry.lines + (entry.more if here else ())):
                mark = (Span("▸ " if here and not number else "  ", "warn"),) if entry.key else ()
                room = self._room - 2 * len(mark)
                for piece in folded(line, room) if here or whole else [fitted(line, room)]:
                    yield index, here, (*mark, *piece)
                    mark = (Span("  "),) if mark else ()

    def get_content_height(self, container: Size, viewport: Size, width: int) -> int:
        """Return the number of lines, limited to the space available on the screen."""
        del container, width
        beside = 1 + sum(widget.display for widget in self.siblings)
        most = viewport.height - (self._free or viewport.height // 5) - beside
        return min(len(self._lines), max(1, most))

    def on_resize(self) -> None:
        self._wrap()

    # -- moving ----------------------------------------------------------------------------

    def go(self, by: int) -> None:
        """Move the cursor. Beyond the first or last entry that can be selected, scroll the text."""
        if selectable := self._selectable():
            old = selectable.index(self._cursor)
            new = max(0, min(old + by, len(selectable) - 1))
            if new != old:
                self._move(selectable[new])
            by -= new - old

        if by:
            self.scroll_relative(y=by, animate=False, immediate=True)

    def select(self, key: str) -> None:
        for index in self._selectable():
            if self._entries[index].key == key:
                self._move(index)

    def _move(self, index: int) -> None:
        self._cursor = index
        self._wrap()
        self.post_message(self.Moved())

        rows = [row for row, (entry, _, _) in enumerate(self._lines) if entry == index]
        top = self.scroll_offset.y
        height = max(1, self.size.height)
        if rows[0] < top:
            self.scroll_to(y=rows[0], animate=False, force=True, immediate=True)
        elif rows[-1] >= top + height:
            self.scroll_to(y=min(rows[0], rows[-1] - height + 1), animate=False, force=True, immediate=True)

    def on_click(self, event: Click) -> None:
        """Select the clicked entry. Send `Selected` if it was already selected."""
        row = event.y + self.scroll_offset.y
        if self.selected and row < len(self._lines):
            index = self._lines[row][0]
            if index == self._cursor:
                self.post_message(self.Selected())
            elif self._entries[index].key:
                self._move(index)

    def render_line(self, y: int) -> Strip:
        row = y + self.scroll_offset.y
        if row >= len(self._lines):
            return strip_of(self, (), self.size.width)
        _, here, line = self._lines[row]
        strip = strip_of(self, line, self.size.width)
        if not here:
            return strip
        cursor = tone_style("cursor", variables_of(self.app))
        if cursor.reverse:
            # In reverse video, colored text would appear as blocks of color, so drop the colors.
            return Strip([Segment(text, cursor) for text, _, _ in strip])
        return Strip([Segment(text, (style or cursor) + cursor) for text, style, _ in strip])
