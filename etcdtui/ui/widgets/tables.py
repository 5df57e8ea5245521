"""The widgets for tables and static lines.

Textual's DataTable is not used for three reasons. `update_cell` repaints the whole widget (2.6 kB per
refresh). Its cursor is a coordinate, so it lands on another member when rows are added or removed. Two
DataTables also account for a tenth of the time to the first frame.
"""

from bisect import bisect
from collections.abc import Callable, Sequence
from itertools import accumulate, zip_longest
from typing import ClassVar

from rich.cells import cell_len
from rich.segment import Segment
from rich.style import Style
from textual.binding import Binding, BindingType
from textual.events import Click
from textual.geometry import Region, Size
from textual.message import Message
from textual.scroll_view import ScrollView
from textual.strip import Strip
from textual.widget import Widget

from etcdtui.model.views.tables import Cell, Sheet, changed_cells
from etcdtui.ui.rendering.columns import Slot, title_lines
from etcdtui.ui.rendering.spans import Line, Variables, cut, tone_style, variables_of


def aligned(text: str, slot: Slot) -> str:
    """Truncate and pad text to the width of a column plus its gap."""
    text = cut(text, slot.width)
    room = " " * (slot.width - cell_len(text))
    return (room + text if slot.right else text + room) + " " * slot.gap


class Grid(ScrollView, can_focus=True):
    """A table with a row cursor, filled by `show`. The cursor follows its row when rows move."""

    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("down", "go('down')", show=False),
        Binding("up", "go('up')", show=False),
        Binding("left", "go('left')", show=False),
        Binding("right", "go('right')", show=False),
        Binding("pagedown", "go('page_down')", show=False),
        Binding("pageup", "go('page_up')", show=False),
        Binding("home", "go('top')", show=False),
        Binding("end", "go('bottom')", show=False),
    ]

    class Highlighted(Message):
        """The cursor moved to another row."""

        def __init__(self, grid: Grid) -> None:
            super().__init__()
            self.grid = grid

    class Selected(Message):
        """The row under the cursor was clicked."""

    class TitleClicked(Message):
        def __init__(self, grid: Grid, key: str) -> None:
            super().__init__()
            self.grid = grid
            self.key = key

    def __init__(self, id: str) -> None:
        super().__init__(id=id)
        self.slots: tuple[Slot, ...] = ()
        """The visible columns."""
        self.selected_key: str | None = None
        """Key of the selected row; None if the table is empty."""
        self.keys: tuple[str, ...] = ()
        """The keys of the rows, in their order."""
        self._sheet = Sheet()
        self._cells: Callable[[str], Sequence[Cell]] | None = None
        """Returns the cells of a row, in place of `_sheet`."""
        self._titles: list[list[str]] = []
        self.fixed = 0
        """Number of columns at the left that do not scroll horizontally."""

    # -- content ---------------------------------------------------------------------------

    @property
    def header_height(self) -> int:
        return max((len(lines) for lines in self._titles), default=1)

    @property
    def line_count(self) -> int:
        return self.header_height + len(self.keys)

    def show(self, slots: Sequence[Slot], sheet: Sheet, follow: str | None = None) -> None:
        """Draw a sheet. If the rows and columns are the same as before, repaint only the changed cells.

        Args:
            sheet: must have exactly the columns in `slots`.
            follow: the new key of the selected row, if it changed.
        """
        slots = tuple(slots)
        changes = changed_cells(self._sheet, sheet) if slots == self.slots else None
        if changes is not None:
            self._sheet = sheet
            for change in changes:
                self._refresh_cell(change.key, change.column)
            return
        before = self.keys
        self.keys = sheet.keys
        self._sheet = sheet
        self._keep_cursor(before, follow)
        self.show_columns(slots)

    def show_rows(
        self, keys: tuple[str, ...], cells: Callable[[str], Sequence[Cell]], *, to_top: bool = False
    ) -> None:
        """Replace the rows of a long table; `cells` is called for visible ones. Call `show_columns` next."""
        before = self.keys
        self.keys = keys
        self._cells = cells
        self._keep_cursor(before, keys[0] if to_top and keys else None)
        self.virtual_size = Size(self.virtual_size.width, self.line_count)
        if keys != before and self.selected_key is not None:
            self._scroll_to_row(keys.index(self.selected_key))

    def show_columns(self, slots: Sequence[Slot]) -> None:
        """Set the columns, and draw all rows again."""
        self.slots = tuple(slots)
        self._titles = [title_lines(s.title, s.width) or [""] for s in slots]
        self.virtual_size = Size(sum(s.width + s.gap for s in slots), self.line_count)
        self.refresh()

    def _keep_cursor(self, before: Sequence[str], follow: str | None) -> None:
        keys = self.keys
        if follow in keys:
            self.selected_key = follow
        elif self.selected_key not in keys:
            # The row was removed: select the one that took its place.
            index = before.index(self.selected_key) if self.selected_key in before else 0
            self.selected_key = keys[min(index, len(keys) - 1)] if keys else None

    def _refresh_cell(self, key: str, column: str) -> None:
        x = 0
        for index, slot in enumerate(self.slots):
            if slot.key == column:
                x -= self.scroll_offset.x if index >= self.fixed else 0
                self.refresh(Region(x, self._line_of(key), slot.width, 1).intersection(self.size.region))
                return
            x += slot.width + slot.gap

    def _line_of(self, key: str) -> int:
        return self.header_height + self.keys.index(key) - self.scroll_offset.y

    # -- moving ----------------------------------------------------------------------------

    def move_to(self, key: str) -> None:
        if key == self.selected_key or key not in self.keys:
            return
        old = self.selected_key
        self.selected_key = key
        self._scroll_to_row(self.keys.index(key))
        for one in (old, key):
            if one in self.keys:
                line = Region(0, self._line_of(one), self.size.width, 1)
                self.refresh(line.intersection(self.size.region))
        self.post_message(self.Highlighted(self))

    def _scroll_to_row(self, index: int) -> None:
        top = self.scroll_offset.y
        page = max(1, self.size.height - self.header_height)
        if not top <= index < top + page:
            self.scroll_to(y=index if index < top else index - page + 1, animate=False, force=True)

    def action_go(self, where: str) -> None:
        """Move the cursor, or scroll horizontally."""
        if where in ("left", "right"):
            self.scroll_relative(x=-8 if where == "left" else 8, animate=False, immediate=True)
        elif self.selected_key is not None:
            half = max(1, (self.size.height - self.header_height) // 2)
            last = len(self.keys) - 1
            at = self.keys.index(self.selected_key)
            to = {"down": at + 1, "up": at - 1, "page_down": at + half, "page_up": at - half}
            index = {"top": 0, "bottom": last}.get(where, to.get(where, at))
            self.move_to(self.keys[max(0, min(index, last))])

    def on_click(self, event: Click) -> None:
        """Select the clicked row. Send `Selected` if it was already selected."""
        if event.y < self.header_height:
            ends = list(accumulate(slot.width + slot.gap for slot in self.slots))
            x = event.x - self.gutter.left
            at = bisect(ends, x)
            if at >= self.fixed:
                at = bisect(ends, x + self.scroll_offset.x)
            if at < len(ends):
                self.post_message(self.TitleClicked(self, self.slots[at].key))
            return
        index = event.y - self.header_height + self.scroll_offset.y
        if index < len(self.keys):
            if self.keys[index] == self.selected_key:
                self.post_message(self.Selected())
            self.move_to(self.keys[index])

    # -- drawing ---------------------------------------------------------------------------

    def render_line(self, y: int) -> Strip:
        """Return one visible line; titles do not scroll."""
        base = self.rich_style
        variables = variables_of(self.app)
        height = self.header_height
        if y < height:
            style = base + tone_style("dim", variables)
            lines = [[""] * (height - len(t)) + t for t in self._titles]
            parts = [Segment(aligned(t[y], s), style) for t, s in zip(lines, self.slots, strict=True)]
            return self._cropped(parts, base)
        index = y - height + self.scroll_offset.y
        if index >= len(self.keys):
            return Strip.blank(self.size.width, base)
        key = self.keys[index]
        cells = self._cells(key) if self._cells else self._sheet.rows[index][1]
        if key == self.selected_key and (self.has_focus or self.id == "endpoints"):
            base += tone_style("cursor" if self.has_focus else "cursor-blurred", variables)
        # In reverse video, a colored cell would appear as a block of color, so drop the colors.
        toned = cells if not base.reverse else [cell._replace(tone="") for cell in cells]
        return self._cropped(self._segments(toned, base, variables), base)

    def _segments(self, cells: Sequence[Cell], base: Style, variables: Variables) -> list[Segment]:
        return [
            Segment(aligned(c.text, s), base + tone_style(c.tone, variables) if c.tone else base)
            for c, s in zip(cells, self.slots, strict=True)
        ]

    def _cropped(self, parts: list[Segment], base: Style) -> Strip:
        """Return the visible part of a line: fixed columns, then the scrolled ones."""
        width = self.size.width
        fixed = Strip(parts[: self.fixed])
        scrolled = Strip(parts[self.fixed :])
        left = self.scroll_offset.x
        strip = Strip.join([fixed, scrolled.crop(left, left + max(0, width - fixed.cell_length))])
        return strip.adjust_cell_length(width, base)


def strip_of(widget: Widget, line: Line, width: int) -> Strip:
    """Return a line in the colors of a widget, padded or cropped to `width` cells."""
    base = widget.rich_style
    variables = variables_of(widget.app)
    segments = []
    for span in line:
        style = base
        if span.tone:
            style += tone_style(span.tone, variables)
        if span.action:
            style += Style(meta={"@click": span.action})
        segments.append(Segment(span.text, style))
    return Strip(segments).adjust_cell_length(width, base)


MIN_SKIPPED_CELLS = 16
"""Changes closer than this many cells are repainted together, because moving the cursor also costs output."""


def differences(old: Line, new: Line) -> list[tuple[int, int]]:
    """Return the ranges of terminal cells in which two lines differ."""
    if old == new:
        return []
    # Treat cells past the end of a line as blank.
    pairs = zip_longest(_cells(old), _cells(new), fillvalue=(" ", "", ""))
    ranges: list[tuple[int, int]] = []
    for x in (x for x, (one, two) in enumerate(pairs) if one != two):
        if ranges and x - ranges[-1][1] < MIN_SKIPPED_CELLS:
            ranges[-1] = (ranges[-1][0], x + 1)
        else:
            ranges.append((x, x + 1))
    return ranges


def _cells(line: Line) -> list[tuple[str, str, str]]:
    """Return one entry per terminal cell; the second cell of a wide character is empty."""
    out: list[tuple[str, str, str]] = []
    for span in line:
        for character in span.text:
            cells = cell_len(character)
            if cells == 0 and out:
                # A combining mark belongs to the cell before it.
                out[-1] = (out[-1][0] + character, *out[-1][1:])
            else:
                out += [(character, span.tone, span.action)] + [("", span.tone, span.action)] * (cells - 1)
    return out


class Lines(Widget):
    """Static lines. Requires a height in the style sheet."""

    def __init__(self, id: str | None = None, classes: str | None = None) -> None:
        super().__init__(id=id, classes=classes)
        self.lines: tuple[Line, ...] = ()

    def show(self, lines: Sequence[Line]) -> None:
        """Draw these lines; repaint only what changed."""
        old = self.lines
        self.lines = tuple(lines)
        for y, (before, now) in enumerate(zip_longest(old, self.lines, fillvalue=())):
            for x1, x2 in differences(before, now):
                self.refresh(Region(x1, y, x2 - x1, 1))

    def render_line(self, y: int) -> Strip:
        line = self.lines[y] if y < len(self.lines) else ()
        return strip_of(self, line, self.size.width)
