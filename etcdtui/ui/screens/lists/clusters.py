"""The cluster list screen. Clusters with problems are listed first."""

from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import Any

from textual.binding import Binding

from etcdtui.config.profiles import DEMO
from etcdtui.model.text import sanitize
from etcdtui.model.views.fleet import COLUMNS, GLYPHS, ClusterSummary, FleetCondition, cells
from etcdtui.model.views.tables import Cell, ColumnLayout
from etcdtui.runtime.fleet import Fleet
from etcdtui.runtime.session import Session
from etcdtui.ui.rendering.spans import Line, Span, cut, joined
from etcdtui.ui.screens.lists.base import ListAction, ListColumn, ListScreen
from etcdtui.ui.widgets.filter import FilterField
from etcdtui.ui.widgets.waits import Wait, WaitLine

CHANGE_POLL_INTERVAL = 0.25
"""Interval in seconds for checking the clusters for changes."""
FIRST_STEPS = (
    ("⏎ on demo", "a demo cluster on this machine"),
    ("sudo etcdtui launch --this-host", "on a host that runs etcd"),
    ("etcdtui launch --endpoints URL", "a cluster by its client URL"),
    ("etcdtui launch --ssh HOST", "via a host in /etc/hosts or ~/.ssh/config"),
    ("etcdtui launch --context CTX", "in Kubernetes"),
    ("etcdtui adopt NAME ...", "save one as a profile; when open, :adopt"),
)
"""Ways to open a cluster, each with a description. Shown if no cluster is configured."""


_ORDERS: dict[str, Callable[[ClusterSummary], Any]] = {
    "health": lambda summary: summary.rank,
    "db_size": lambda summary: summary.db_size or 0,
}


class ClustersScreen(ListScreen[ClusterSummary, None]):
    """The list of clusters. It fills the screen.

    Args:
        session: the cluster on the main screen; its profile is empty if there is none.
        last: name of the previously shown cluster, or empty.
        opened: called with the name of the cluster to open.
    """

    DEFAULT_CSS = "ClustersScreen #sheet { margin: 0; border-top: none; }"
    BINDINGS = [  # noqa: RUF012
        Binding("tab", "last", show=False),
        *(Binding(str(number), f"number({number})", show=False) for number in range(1, 10)),
    ]
    TITLE_TEXT = "Clusters"

    def __init__(self, fleet: Fleet, session: Session, last: str, opened: Callable[[str], None]) -> None:
        super().__init__(session)
        self._fleet = fleet
        self._last = last
        self._opened = opened
        self.opening = ""
        self._wait = Wait()
        """Name of the cluster that is being opened, or empty."""
        self._drawn: object = None
        self._suggested: str | None = ""
        """The cluster that the list has selected. None once the operator has moved the cursor."""
        self._numbers: dict[str, int] = {}
        """The number key of each cluster. It does not change with the order."""

    def on_mount(self) -> None:
        """Connect to all clusters and start redrawing the list when they change."""
        self._fleet.start()
        self.set_interval(CHANGE_POLL_INTERVAL, self._show_changes)

    def action_reload(self) -> None:
        """Show the clusters. From then on, reconnect to the disconnected ones now."""
        if self._drawn is not None:
            self._fleet.connect_now()
        self._show_changes()

    def _show_changes(self) -> None:
        if self._fleet.changes == self._drawn:
            return
        self._drawn = self._fleet.changes
        everything = self._fleet.summaries()
        if self._suggested and (self.selected is None or self.selected.name != self._suggested):
            self._suggested = None

        self._numbers = {summary.name: place for place, summary in enumerate(everything, 1)}
        self.notes = self._first_steps()
        self.show_items(sorted(everything, key=lambda summary: summary.rank))
        if self._suggested is not None and self.shown and not self.opening:
            # The order changes while the clusters connect. Without profiles, the first offer is the best.
            names = [summary.name for summary in (self.shown if self._fleet.configured else everything)]
            first = next((name for name in names if name != DEMO), DEMO)
            self._suggested = self.session.profile or first
            self.select(self._suggested)

    def columns(self) -> Sequence[ListColumn[ClusterSummary]]:
        def column(at: int, layout: ColumnLayout) -> ListColumn[ClusterSummary]:
            def cell(summary: ClusterSummary) -> Cell:
                shown = replace(summary, name=self._fleet.short_name(summary.name))
                return cells(shown, self._numbers.get(summary.name, 0))[at]

            return ListColumn(
                layout.key, layout.title, layout.width, lambda s: cell(s).text, tone=lambda s: cell(s).tone,
                order=_ORDERS.get(layout.key), rank=layout.rank, right=layout.right,
            )  # fmt: skip

        return [column(at, layout) for at, layout in enumerate(COLUMNS)]

    def key_of(self, item: ClusterSummary) -> str:
        return item.name

    def details(self, item: ClusterSummary) -> Sequence[tuple[str, str]]:
        # Without profiles, the tips need the room.
        pairs = dict(super().details(item)) if self._fleet.configured else {}
        return [("finding", pairs.pop("finding", "")), *pairs.items()]

    def searched_text(self, item: ClusterSummary) -> str:
        return " ".join((item.name, item.condition, item.leader, item.version, item.finding))

    def _first_steps(self) -> list[Line]:
        """If no cluster is configured, return the places that discovery searched and tips for opening one."""
        if self._fleet.configured:
            return []
        width = self.app.size.width - 5
        lines: list[Line] = [(Span("Searched", "title"),)] if self._fleet.notes else []
        lines += [(Span(f"  {cut(note, width)}", "dim"),) for note in self._fleet.notes[:6]]
        lines += [(Span("First steps", "title"),)]
        lines += [(Span(f"  {command:<33}", "key"), Span(text)) for command, text in FIRST_STEPS]
        return [*lines, ()]

    def counts(self) -> Line:
        conditions = Counter(summary.condition for summary in self.items)
        parts = [[Span(f"{conditions[c]} {c.value}", GLYPHS[c][1])] for c in FleetCondition if conditions[c]]
        return joined([super().counts(), *parts], Span(" · ", "dim"))

    def last_keys(self) -> Sequence[tuple[str, str]]:
        leave = ("q", "quit") if self.console.from_list else ("Esc", "back")
        return ("1-9", "open by number"), ("Tab", "previous cluster"), ("^r", "connect again"), leave

    def failed(self, text: str) -> None:
        """Show the error that prevented opening a cluster."""
        self._set_opening("")
        self.notify(sanitize(text), severity="error", markup=False)

    def _set_opening(self, name: str) -> None:
        self.opening = name
        name = self._fleet.short_name(name)
        for line in self.query(WaitLine):
            line.end(self._wait)
            if name:
                self._wait = Wait(f"connecting to {name}")
                line.begin(self._wait)
        self.status = f"opening {name}" if name else ""
        self.redraw()

    # -- keys ------------------------------------------------------------------------------

    def actions(self) -> Sequence[ListAction[ClusterSummary]]:
        return (ListAction("enter", "open", lambda summary: self.open(summary.name)),)

    def open(self, name: str) -> None:
        if name and not self.opening:
            self._set_opening(name)
            self._opened(name)

    def action_number(self, number: int) -> None:
        self.open(next((name for name, assigned in self._numbers.items() if assigned == number), ""))

    def action_last(self) -> None:
        self.open(self._last)

    def action_close(self) -> None:
        """Quit if the console was started on this list. Otherwise return to the current cluster."""
        if self.console.from_list:
            self.app.call_later(self.app.run_action, "quit")
        else:
            self.dismiss(None)

    def action_back(self) -> None:
        """Clear the filter, cancel opening a cluster, or go to the main screen, whichever applies first."""
        if self.query(FilterField):
            super().action_back()
        elif self.opening:
            self._set_opening("")
        elif self.session.profile:
            self.dismiss(None)
