"""Base class of the panels that show a plan."""

from collections.abc import Sequence
from typing import cast

from etcdtui.model.views.member_names import SAME_NAMES
from etcdtui.ui.console import Console
from etcdtui.ui.rendering.spans import Line, Span
from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.widgets.listing import Entry


class PlanPanel[T](Panel[T]):
    """A panel that shows nodes under their members' names, as the table above it does."""

    _names = SAME_NAMES

    def named(self, text: str) -> str:
        """Return a text with the names of all members that were seen since the panel opened."""
        self._names = self._names.updated(cast("Console", self.app).member_names)
        return self._names.shown(text)

    def title_line(self) -> Line:
        return self._named_line(super().title_line())

    def heading(self, line: Line) -> None:
        super().heading(self._named_line(line))

    def offer(self, entries: Sequence[Entry]) -> None:
        if self.is_attached:
            super().offer([self._named_entry(entry) for entry in entries])

    def _named_entry(self, entry: Entry) -> Entry:
        lines = tuple(map(self._named_line, entry.lines))
        return entry._replace(lines=lines, more=tuple(map(self._named_line, entry.more)))

    def _named_line(self, line: Line) -> Line:
        return tuple(map(self._named_span, line))

    def _named_span(self, span: Span) -> Span:
        return span if span.is_verbatim else span._replace(text=self.named(span.text))
