"""The cluster list screen. Clusters with problems are listed first."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from typing import TYPE_CHECKING, cast

from textual.app import ComposeResult
from textual.binding import Binding
from textual.screen import ModalScreen

from etcdtui.model.text import plural, sanitize
from etcdtui.model.views.fleet import COLUMNS, GLYPHS, Condition, Summary, sheet
from etcdtui.ui.rendering.columns import fit
from etcdtui.ui.rendering.spans import Line, Span, cut, joined, spread
from etcdtui.ui.widgets.filter import FilterField
from etcdtui.ui.widgets.tables import Grid, Lines

if TYPE_CHECKING:
    from etcdtui.runtime.fleet import Fleet
    from etcdtui.ui.console import Console

CHANGE_POLL_INTERVAL = 0.25
"""Interval in seconds for checking the clusters for changes."""
KEYS = (("⏎", "open", "open"), ("/", "filter", "filter"), ("1-9", "open by number", ""),
        ("^r", "connect again", "again"), ("esc", "back", "back"), ("q", "quit", "close"))  # fmt: skip
"""Footer entries: key, label, and the action to run on a click."""
FIRST_STEPS = (
    ("⏎ on demo", "a demo cluster on this machine"),
    ("sudo etcdtui launch --this-host", "on a host that runs etcd"),
    ("etcdtui launch --endpoints URL", "a cluster by its client URL"),
    ("etcdtui launch --ssh HOST", "via a host in /etc/hosts or ~/.ssh/config"),
    ("etcdtui launch --context CTX", "in Kubernetes"),
    ("etcdtui adopt NAME ...", "save one of these as a profile"),
)
"""Ways to open a cluster, each with a description. Shown if no cluster is configured."""


class ClustersScreen(ModalScreen[None]):
    """The list of clusters.

    Args:
        current: name of the cluster on the main screen, or empty.
        last: name of the previously shown cluster, or empty.
        opened: called with the name of the cluster to open.
    """

    DEFAULT_CSS = """
    ClustersScreen { background: $background; color: $foreground; }
    ClustersScreen #clusters-title, ClustersScreen #clusters-keys { height: 1; background: $bar; }
    ClustersScreen #clusters-start { height: auto; }
    ClustersScreen FilterField, ClustersScreen FilterField:focus { display: none; background: $bar; }
    ClustersScreen FilterField.-open, ClustersScreen FilterField.-open:focus { display: block; }
    """
    AUTO_FOCUS = "#clusters"
    BINDINGS = [  # noqa: RUF012
        Binding("enter", "open", show=False),
        Binding("escape", "back", show=False),
        Binding("slash", "filter", show=False),
        Binding("ctrl+r", "again", show=False),
        Binding("q", "close", show=False),
        Binding("j", "go('down')", show=False),
        Binding("k", "go('up')", show=False),
        Binding("g", "go('top')", show=False),
        Binding("G", "go('bottom')", show=False),
        Binding("tab", "last", show=False),
        *(Binding(str(number), f"number({number})", show=False) for number in range(1, 10)),
    ]

    def __init__(self, fleet: Fleet, current: str, last: str, opened: Callable[[str], None]) -> None:
        super().__init__()
        self._fleet = fleet
        self._current = current
        self._last = last
        self._opened = opened
        self._words = ""
        self.opening = ""
        """Name of the cluster that is being opened, or empty."""
        self._drawn: object = None
        self._title = Lines(id="clusters-title")
        self._grid = Grid(id="clusters")
        self._start = Lines(id="clusters-start")
        self._keys = Lines(id="clusters-keys")

    def compose(self) -> ComposeResult:
        yield self._title
        yield self._grid
        yield self._start
        yield FilterField(self._filter, self._filtered)
        yield self._keys

    def on_mount(self) -> None:
        """Connect to all clusters and start redrawing the list when they change."""
        self._fleet.start()
        self.set_interval(CHANGE_POLL_INTERVAL, self._draw_changes)

    def on_resize(self) -> None:
        self._draw()

    def _draw_changes(self) -> None:
        if self._fleet.changes != self._drawn:
            self._draw()

    def _draw(self) -> None:
        self._drawn = self._fleet.changes
        everything = self._fleet.summaries()
        numbers = {summary.name: place for place, summary in enumerate(everything, 1)}
        shown = [summary for summary in everything if summary.matches(self._words)]
        full = sheet(shown, numbers)
        slots = fit(COLUMNS, full.texts(), self.size.width - 1, 1)
        # Without profiles, Enter opens the first offer, wherever its condition has sorted it.
        offered = "" if self._fleet.configured else next(iter(numbers), "")
        follow = (self._current or offered) if self._grid.selected_key is None else None
        self._grid.show(slots, full.only([slot.key for slot in slots]), follow)
        self._title.show([spread(self._heading(everything), [self._state(len(shown))], self.size.width)])
        self._start.show(start := self._first_steps())
        self._start.styles.height = len(start)
        keys = KEYS if self._is_start_screen else KEYS[:-1]
        self._keys.show([tuple(span for key in keys for span in _key(*key))])

    def _first_steps(self) -> list[Line]:
        """If no cluster is configured, return the places that discovery searched and tips for opening one."""
        if self._fleet.configured:
            return []
        width = self.size.width - 3
        lines: list[Line] = [(Span(" Searched", "title"),)]
        lines += [(Span(f"   {cut(note, width)}", "dim"),) for note in self._fleet.notes[:6]]
        lines += [(), (Span(" First steps", "title"),)]
        lines += [(Span(f"   {command:<33}", "key"), Span(text)) for command, text in FIRST_STEPS]
        return [*lines, ()]

    def _heading(self, everything: tuple[Summary, ...]) -> Line:
        counts = Counter(summary.condition for summary in everything)
        parts = [[Span(f"{counts[c]} {c.value}", GLYPHS[c][1])] for c in Condition if counts[c]]
        return (Span(f" {plural(len(everything), 'cluster')} ", "badge"), Span(" "),
                *joined(parts, Span(" · ", "dim")))  # fmt: skip

    def _state(self, shown: int) -> Span:
        if self.opening:
            return Span(f"opening {sanitize(self.opening, 40)} ", "warn")
        return Span(f"{shown} with '{sanitize(self._words, 30)}' " if self._words else "", "warn")

    def failed(self, text: str) -> None:
        """Show the error that prevented opening a cluster."""
        self.opening = ""
        self._draw()
        self.notify(sanitize(text), severity="error", markup=False)

    # -- keys ------------------------------------------------------------------------------

    def open(self, name: str | None) -> None:
        if name is not None and not self.opening:
            self.opening = name
            self._draw()
            self._opened(name)

    def action_open(self) -> None:
        self.open(self._grid.selected_key)

    def on_grid_selected(self, event: Grid.Selected) -> None:
        event.stop()
        self.action_open()

    def action_number(self, number: int) -> None:
        names = [summary.name for summary in self._fleet.summaries()]
        self.open(names[number - 1] if number <= len(names) else None)

    def action_last(self) -> None:
        self.open(self._last or None)

    def action_again(self) -> None:
        """Reconnect to the disconnected clusters now."""
        self._fleet.connect_now()

    def action_go(self, where: str) -> None:
        self._grid.action_go(where)

    def action_filter(self) -> None:
        field = self.query_one(FilterField)
        field.add_class("-open")
        field.focus()

    def _filter(self, words: str) -> None:
        self._words = words
        self._draw()

    def _filtered(self) -> None:
        self.query_one(FilterField).set_class(bool(self._words), "-open")
        self._grid.focus()

    async def action_close(self) -> None:
        """Quit if the console was started on this list. Otherwise return to the current cluster."""
        if self._is_start_screen:
            await self.run_action("app.quit")
        else:
            self.dismiss(None)

    @property
    def _is_start_screen(self) -> bool:
        """Whether the console was started on this list."""
        return cast("Console", self.app).from_list

    def action_back(self) -> None:
        """Clear the filter, cancel opening a cluster, or go to the main screen, whichever applies first."""
        field = self.query_one(FilterField)
        if field.has_focus or self._words:
            field.value = ""
            field.remove_class("-open")
            self._grid.focus()
        elif self.opening:
            self.opening = ""
            self._draw()
        elif self._current:
            self.dismiss(None)


def _key(key: str, text: str, action: str) -> Line:
    click = f"screen.{action}" if action else ""
    return (Span(f" {key}", "key", click), Span(f" {text} ", "", click))
