"""Panel for choosing, ordering and sorting by the columns of the endpoint table."""

from collections.abc import Callable, Sequence

from textual.binding import Binding

from etcdtui.model.views.column_choice import ColumnChoice
from etcdtui.model.views.tables import Column
from etcdtui.ui.rendering.spans import Span
from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.widgets.listing import Entry


class ColumnsScreen(Panel[None]):
    """Lists all columns. Changes take effect immediately.

    Args:
        usual: keys of the default columns.
        choice: the current selection.
        changed: called with the new selection after every change.
    """

    BINDINGS = [  # noqa: RUF012
        Binding("space", "take", show=False),
        Binding("s", "sort", show=False),
        Binding("J", "shift(1)", show=False),
        Binding("K", "shift(-1)", show=False),
        Binding("d", "usual", show=False),
        Binding("o", "close", show=False),
    ]

    def __init__(
        self,
        columns: Sequence[Column],
        usual: Sequence[str],
        choice: ColumnChoice,
        changed: Callable[[ColumnChoice], object],
    ) -> None:
        super().__init__("Columns", "Space: show · s: sort · J K: move · d: default · /: filter · Esc: close")
        self._columns = {column.key: column for column in columns}
        self._usual = tuple(usual)
        self._choice = choice
        self._changed = changed

    def on_mount(self) -> None:
        self._draw()

    def _draw(self) -> None:
        shown = [key for key in self._choice.keys or self._usual if key in self._columns]
        rest = [key for key in self._columns if key not in shown]
        sorted_by = self._choice.sort
        order = "▲ smallest first"
        if sorted_by.startswith("-"):
            sorted_by = sorted_by[1:]
            order = "▼ largest first"
        entries = []
        for key in (*shown, *rest):
            line = (
                Span("✔ " if key in shown else "  ", "ok"),
                Span(f"{self._columns[key].title:<26}", "strong" if key in shown else "dim"),
                Span(f"{key:<26}", "dim"),
                Span(order if key == sorted_by else "", "key"),
            )
            entries.append(Entry((line,), key))
        self.offer(entries)

    def _choose(self, choice: ColumnChoice) -> None:
        self._choice = choice
        self._draw()
        self._changed(choice)

    def action_take(self) -> None:
        """Show or hide the selected column."""
        if self.selected:
            self._choose(self._choice.toggled(self.selected, self._usual))

    def action_sort(self) -> None:
        """Cycle the sort order of the selected column: descending, ascending, unsorted."""
        if self.selected:
            self._choose(self._choice.sorted_by(self.selected))

    def action_shift(self, by: int) -> None:
        if self.selected:
            self._choose(self._choice.moved(self.selected, by, self._usual))

    def action_usual(self) -> None:
        """Return to the default columns and order."""
        self._choose(ColumnChoice())
