"""A table whose pane title takes no line of its own."""

from __future__ import annotations

from textual.geometry import Region
from textual.strip import Strip

from etcdtui.ui.rendering.spans import Line, rule, width_of
from etcdtui.ui.widgets.tables import Grid, strip_of


class TitledGrid(Grid):
    """Draws a title into the first of two header lines, to the left of the column titles that wrap."""

    _title: Line = ()

    @property
    def header_height(self) -> int:
        return max(2, super().header_height)

    def show_title(self, title: Line) -> None:
        # A click on the header sorts the table, so the title has no action.
        title = tuple(span._replace(action="") for span in title)
        if title != self._title:
            self._title = title
            self.refresh(Region(0, 0, self.size.width, 1))

    def render_line(self, y: int) -> Strip:
        strip = super().render_line(y)
        if y or not self._title:
            return strip
        titles = strip.text.lstrip()
        free = len(strip.text) - len(titles) - (2 if titles else 0)
        if free < width_of(self._title) + 2:
            return strip
        return Strip.join([strip_of(self, rule(self._title, free), free), strip.crop(free)])
