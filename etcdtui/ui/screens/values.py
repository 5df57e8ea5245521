"""The panel that lists named values and copies them."""

from collections import Counter
from collections.abc import Sequence

from textual.binding import Binding

from etcdtui.ui.rendering.spans import Span
from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.widgets.listing import Entry


class ValuesScreen(Panel[None]):
    """A list of named values. `y` copies the selected value to the clipboard (OSC 52).

    Args:
        pairs: sanitized (name, value) pairs.
    """

    BINDINGS = [Binding("y", "copy", "copy", show=False)]  # noqa: RUF012

    def __init__(self, title: str, pairs: Sequence[tuple[str, str]]) -> None:
        super().__init__(title, "y: copy this value · Y: all · /: filter · Esc: close")
        self._first = tuple(pairs)
        self._values: dict[str, tuple[str, str]] = {}

    def on_mount(self) -> None:
        self.show_pairs(self._first)

    def show_pairs(self, pairs: Sequence[tuple[str, str]]) -> None:
        """Replace the values, keeping the selection on the entry with the same name."""
        width = max((len(title) for title, _ in pairs), default=0)
        seen = Counter[str]()
        self._values = {}
        entries = []
        for title, value in pairs:
            seen[title] += 1
            self._values[key := f"{title} {seen[title]}"] = (title, value)
            entries.append(
                Entry(((Span(f"{title:<{width}}  ", "dim"), Span(value, hangs=True)),), key, whole=True)
            )
        self.offer(entries)

    def action_copy(self) -> None:
        if self.selected:
            title, value = self._values[self.selected]
            self.copy(value, title)

    def action_take(self) -> None:
        self.action_close()
