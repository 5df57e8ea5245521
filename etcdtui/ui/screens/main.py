"""The main screen: header, endpoint table, details, member list and timeline."""

import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, ClassVar

from textual.app import ComposeResult
from textual.binding import Binding, BindingType
from textual.events import Resize
from textual.geometry import Size
from textual.screen import Screen
from textual.widget import Widget

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.state.events import Event
from etcdtui.model.state.topology import moved
from etcdtui.model.views.column_choice import ColumnChoice, chosen, sort_rows
from etcdtui.model.views.member_names import MemberNames
from etcdtui.model.views.sheets import MEMBER_COLUMNS, member_sheet, status_sheet
from etcdtui.model.views.tables import Column, ColumnLayout, Sheet
from etcdtui.ui.keymap import KEYS, format_key
from etcdtui.ui.rendering import cluster as render
from etcdtui.ui.rendering.columns import Slot, all_column_slots, fit
from etcdtui.ui.rendering.headline import Headline, headline, tour
from etcdtui.ui.rendering.spans import Line, Span, fitted, folded, rule, width_of
from etcdtui.ui.widgets.filter import FilterField
from etcdtui.ui.widgets.tables import Grid, Lines
from etcdtui.ui.widgets.timeline import Timeline
from etcdtui.ui.widgets.waits import Wait

if TYPE_CHECKING:
    from etcdtui.providers.setup.vacancy import Vacancy

PANES = ("endpoints", "members", "timeline")
HEADER_LINES = 2
FOOTER_LINES = 1
TITLE_LINES = 1
MIN_PANE_LINES = 3
TALL_SCREEN = 36
"""From this height on, the selected member's details get a fifth line."""
TABLE_MARGIN = 1
"""Cells to the left of the tables, as in console.tcss."""
CHART_LINES = 4
TIMELINE_WITH_CHARTS = 8
"""Minimum timeline height in lines if charts are shown above it."""
TIMELINE_WITH_FINDINGS = 7
"""Minimum timeline height in lines if findings are shown above it."""
FINDING_LINES = range(5, 16)
"""Allowed heights of the findings pane in lines, including its title."""
TIMELINE_WITH_MEMBERS = 4
"""Minimum timeline height in lines below the member list. With less space, only one of the two is shown."""
STALE_GRACE = 5.0
"""Values are marked as stale if no state arrives for two refresh intervals plus this many seconds."""


class MainScreen(Screen[None]):
    """Displays the cluster state and its events."""

    AUTO_FOCUS = "#endpoints"
    BINDINGS: ClassVar[list[BindingType]] = [
        Binding("tab", "next_pane", "next pane", show=False, id="pane.next")
    ]

    def __init__(
        self,
        state: ClusterState,
        read_only: bool,
        footer: Callable[[int], Line],
        key_of: Callable[[str], str],
        keys: Mapping[str, str],
        *,
        demo: bool = False,
    ) -> None:
        super().__init__()
        self.state = state
        self._arrived = time.monotonic()
        self._connecting = Wait()
        self._read_only = read_only
        self._footer = footer
        self._key_of = key_of
        self._shortcuts = {key.id: (format_key(keys[key.id]), key.action) for key in KEYS}

        self._demo = demo
        """Whether the header shows the demo tour."""
        self.interrupted = ""
        """Title of the last interrupted operation, or empty if there is none."""
        self._to_leader = demo
        """Whether to move the cursor to the leader as soon as one is elected."""
        self._vacancy: Line = ()
        """The header's second line while there is no etcd."""
        self._past = ""
        """Label of the point in history that is displayed. Empty in the live view."""

        self.choice: ColumnChoice | None = None
        """The user's column selection for the endpoint table. None for the default columns."""
        self._wide = False
        self._zoomed = False
        self._words: dict[str, str] = {}
        """Filter text of each pane."""
        self._field: FilterField | None = None
        self._pane = "endpoints"
        """The most recently focused pane."""
        self._lower = "timeline"
        """The pane to show if there is no space for both the member list and the timeline."""

        self._hidden: tuple[Column, ...] = ()
        self._fitted: dict[str, tuple[object, tuple[Slot, ...]]] = {}
        """Column layout cache: for each pane, the inputs of the layout and the resulting columns."""
        self._area = Size(0, 0)

        self._header = Lines(id="header")
        self._notice = Lines(id="notice")
        self._paragraphs: Sequence[Line] = ()
        self._endpoints_rule = Lines(id="endpoints-rule", classes="rule")
        self.endpoints = Grid(id="endpoints")
        self._detail = Lines(id="detail")

        self._members_rule = Lines(id="members-rule", classes="rule")
        self._members = Grid(id="members")

        self._charts_rule = Lines(id="charts-rule", classes="rule")
        self._charts = Lines(id="charts")
        self.room_for_charts = False
        self._chart_lines: list[Line] = []

        self._findings = Lines(id="findings")
        self._finding_count = 1
        self.room_for_findings = 0
        """Number of lines available for findings, excluding the title."""

        self._timeline_rule = Lines(id="timeline-rule", classes="rule")
        self.timeline = Timeline(id="timeline")
        self._keys = Lines(id="footer")

    def compose(self) -> ComposeResult:
        """Yield all panes, already populated for the first frame."""
        self._lay_out(self.app.size)

        yield self._header
        yield self._notice
        yield self._endpoints_rule
        yield self.endpoints
        yield self._detail
        yield self._members_rule
        yield self._members
        yield self._charts_rule
        yield self._charts
        yield self._findings
        yield self._timeline_rule
        yield self.timeline
        yield self._keys

    # -- content ---------------------------------------------------------------------------

    @property
    def selected(self) -> EndpointRow | None:
        key = self.endpoints.selected_key
        return self.state.row_by_key(key) if key is not None else None

    @property
    def worst(self) -> Headline | None:
        """Return the most severe problem in the displayed state."""
        return headline(self.state, self._unfinished)

    @property
    def _unfinished(self) -> str:
        return "" if self._past else MemberNames.of(self.state).shown(self.interrupted)

    @property
    def columns(self) -> tuple[str, ...]:
        return tuple(slot.key for slot in self.endpoints.slots)

    def choose(self, choice: ColumnChoice) -> None:
        """Change the columns or the sort order of the endpoint table."""
        self.choice = choice
        self.show(self.state)

    @property
    def pane(self) -> str:
        if self.focused is not None and self.focused.id in PANES:
            self._pane = self.focused.id
        return self._pane

    @property
    def is_on_plans(self) -> bool:
        """Whether Enter opens the timeline's plans instead of the member's details."""
        return self.pane == "timeline" and self.timeline.has_plans

    def show(self, state: ClusterState) -> None:
        new_key = moved(self.selected, state)
        if state is not self.state:
            if not render.is_connecting(self.state):
                self._connecting = Wait()
            self.state = state
            self._arrived = time.monotonic()

        is_laid_out = self._area.width > 0
        if not is_laid_out:
            return

        self.timeline.add_names(MemberNames.of(state))
        self._show_endpoints(new_key)
        self._fill("members", MEMBER_COLUMNS, member_sheet(state), None)
        self.show_header()
        self.show_detail()
        self._arrange()

    def _show_endpoints(self, new_key: str | None) -> None:
        """Fill the endpoint table. `new_key` is the key of the selected row if that has changed."""
        state = self.state
        columns, sheet = status_sheet(state)
        choice = self.choice or ColumnChoice()

        if self._wide:
            visible = chosen(columns, replace(choice, keys=()))
        else:
            visible = chosen(render.compact_columns(columns, sheet, choice.keys), choice)
        self._fill("endpoints", visible, sort_rows(state, sheet, columns, choice.sort), new_key)

        shown = self.columns
        self._hidden = tuple(column for column in columns if column.key not in shown)

        if self._to_leader and state.leader_row is not None:
            self._to_leader = False
            self.endpoints.move_to(state.leader_row.key)

    def turn_to(self, state: ClusterState, read_only: bool) -> None:
        """Switch to another cluster and select its first row."""
        self._read_only = read_only
        self._past = ""
        self.interrupted = ""
        if self._vacancy:
            self.show_vacancy(None, "")
        self.unfilter()

        for grid in (self.endpoints, self._members):
            grid.show((), Sheet())
        self.state = ClusterState(state.name)
        self._connecting = Wait()
        self.timeline.clear()
        self.show_charts("", [])

        self.show(state)
        self.action_pane("endpoints")

    def show_moment(self, state: ClusterState, events: Iterable[Event], past: str = "") -> None:
        """Show a state together with the events that preceded it.

        Args:
            past: header label for a point in history. Empty for the live view.
        """
        self._past = past
        self.show(state)
        self.timeline.replace(events)

    def show_header(self) -> None:
        lines = render.header_lines(
            self.state,
            self._read_only,
            self._area.width,
            outdated=self._outdated,
            key_of=self._key_of,
            past=self._past,
            tour=self._tour(),
            interrupted=self._unfinished,
            waited=self._connecting.clock,
        )
        if self._vacancy and not self._past:
            lines = (lines[0], fitted(self._vacancy, self._area.width))
        self._header.show(lines)
        self.show_keys()

    def show_vacancy(self, vacancy: Vacancy | None, key: str) -> None:
        """Say that there is no etcd, or stop saying so. `key` starts a bootstrap; empty if none does."""
        self._vacancy = ()
        notice: list[Line] = []
        if vacancy is not None:
            action = "app.perform('bootstrap')"
            offer = (render.DOT, Span(key, "key", action), Span(": bootstrap", "", action)) if key else ()
            self._vacancy = (Span(f" No etcd {vacancy.place}", "strong"), *offer)
            notice = [(Span(vacancy.searched),)]

        self.show_notice(notice)
        self.show_header()

    def _tour(self) -> Line | None:
        """Return the demo's next hint. It is empty beside a notice, and None for other clusters."""
        if not self._demo:
            return None
        if self._paragraphs:
            return ()
        return tour(self.state, self.selected, self._key_of)

    @property
    def _outdated(self) -> float:
        """Return the age of the state in seconds if the next one is overdue, otherwise 0."""
        if self._past:
            return 0

        age = time.monotonic() - self._arrived
        is_overdue = age > 2 * self.state.refresh + STALE_GRACE
        return age if is_overdue else 0

    def show_detail(self) -> None:
        width = self._area.width
        height = self._detail_height
        self._detail.show(render.detail_lines(self.state, self.selected, self._hidden, width, height))

    @property
    def _detail_height(self) -> int:
        return 4 if self._area.height < TALL_SCREEN else 5

    def show_keys(self) -> None:
        """Draw the footer, starting with the active filters."""
        filters = [Span(f" {pane}: {words} ", "caution") for pane, words in self._words.items() if words]
        if filters:
            filters += [Span(" esc", "key", "app.now"), Span(" all ", "", "app.now")]

        keys = self._footer(self._area.width - width_of(filters))
        self._keys.show([(*filters, *keys)])

    def _pane_title(self, key_id: str, text: str, *, is_active: bool = False) -> Line:
        """Return a title such as ``[2] Members``."""
        key, action = self._shortcuts[key_id]
        shortcut = f" [{key}] " if key else " "
        tone = "title" if is_active else "dim"
        return Span(shortcut, "key", action), Span(f"{text} ", tone, action)

    def show_charts(self, title: str, lines: list[Line]) -> None:
        """Draw the selected member's charts, or hide them if `lines` is empty."""
        rearrange = bool(lines) != bool(self._chart_lines)
        self._chart_lines = lines
        self._charts_rule.show([rule(self._pane_title("metrics", title), self._area.width)])
        self._charts.show(lines)
        if rearrange:
            self._arrange()

    def show_notice(self, paragraphs: Sequence[Line]) -> None:
        """Show text below the header. The panes give up the lines that it needs."""
        self._paragraphs = paragraphs
        self._arrange()

    def show_findings(self, lines: Sequence[Line]) -> None:
        title = self._pane_title("health", "Findings")
        self._findings.show([rule(title, self._area.width), *lines])
        if len(lines) != self._finding_count:
            self._finding_count = len(lines)
            self._arrange()

    def _fill(self, pane: str, columns: Sequence[ColumnLayout], sheet: Sheet, follow: str | None) -> None:
        sheet = sheet.matching(self._words.get(pane, ""))
        slots = self._slots(pane, columns, sheet)
        grid = self.endpoints if pane == "endpoints" else self._members
        grid.show(slots, sheet.only([slot.key for slot in slots]), follow)

    def _slots(self, pane: str, columns: Sequence[ColumnLayout], sheet: Sheet) -> tuple[Slot, ...]:
        """Return the visible columns.

        To avoid jitter, the layout changes only if the rows or the screen size change, or a value needs more
        width.
        """
        if self._wide:
            title_lines = 2 if pane == "endpoints" else 1
            new = all_column_slots(columns, sheet.texts(), title_lines)
        else:
            new = fit(columns, sheet.texts(), self._area.width - TABLE_MARGIN, lines=1)

        inputs = (sheet.columns, sheet.keys, self._area.width, self._wide)
        old_inputs, old = self._fitted.get(pane, (None, ()))
        if inputs == old_inputs and _fits_into(new, old):
            return old

        self._fitted[pane] = (inputs, new)
        return new

    # -- layout ----------------------------------------------------------------------------

    def _arrange(self) -> None:
        """Set the height of every pane, from top to bottom, and hide the panes that do not fit."""
        free = self._area.height - HEADER_LINES - FOOTER_LINES
        free -= self._arrange_notice()

        shows_endpoints = not self._zoomed or self.pane == "endpoints"
        for widget in (self._endpoints_rule, self.endpoints, self._detail):
            widget.display = shows_endpoints
        self._members_rule.display = not self._zoomed or self.pane != "endpoints"

        if self._zoomed:
            self._arrange_one()
            return

        free -= self._arrange_endpoints(free)
        timeline_lines = free - self._members.line_count - 2 * TITLE_LINES
        has_tabs = timeline_lines < TIMELINE_WITH_MEMBERS

        self._set_height(self._members, "1fr" if has_tabs else self._members.line_count)
        self._members.display = not has_tabs or self._lower == "members"
        self.timeline.display = not has_tabs or self._lower == "timeline"
        self._timeline_rule.display = not has_tabs

        timeline_lines -= self._arrange_charts(timeline_lines)
        self._arrange_findings(timeline_lines)
        self._show_titles(has_tabs=has_tabs)

    def _arrange_notice(self) -> int:
        """Wrap the notice, and return its height."""
        lines: list[Line] = []
        for paragraph in self._paragraphs:
            lines += [(Span(" "), *line) for line in folded(paragraph, self._area.width - 2)]

        self._notice.show(lines)
        self._set_height(self._notice, len(lines))
        return len(lines)

    def _arrange_endpoints(self, free: int) -> int:
        """Return the height of the table with its title and details. One lower pane always keeps a place."""
        around_table = TITLE_LINES + self._detail_height
        lower_pane = TITLE_LINES + MIN_PANE_LINES
        limit = max(MIN_PANE_LINES, free - around_table - lower_pane)

        scroll_bar = 1 if self._wide else 0
        table = min(self.endpoints.line_count + scroll_bar, limit)

        self._set_height(self.endpoints, table)
        self._set_height(self._detail, self._detail_height)
        return table + around_table

    def _arrange_charts(self, timeline_lines: int) -> int:
        """Return the lines that the charts take from the timeline. They are reserved even without data."""
        needed = TITLE_LINES + CHART_LINES
        self.room_for_charts = timeline_lines - needed >= TIMELINE_WITH_CHARTS

        for widget in (self._charts_rule, self._charts):
            widget.display = self.room_for_charts and bool(self._chart_lines)
        return needed if self.room_for_charts else 0

    def _arrange_findings(self, timeline_lines: int) -> None:
        spare = min(timeline_lines - TIMELINE_WITH_FINDINGS, FINDING_LINES[-1])
        has_room = spare in FINDING_LINES

        self.room_for_findings = spare - TITLE_LINES if has_room else 0
        self._findings.display = has_room
        self._set_height(self._findings, TITLE_LINES + min(self._finding_count, self.room_for_findings))

    def _arrange_one(self) -> None:
        """Show only the focused pane."""
        self._set_height(self.endpoints, "1fr")
        self._set_height(self._members, "1fr")
        self._members.display = self.pane == "members"
        self.timeline.display = self.pane == "timeline"

        self.room_for_charts = False
        self.room_for_findings = 0
        for widget in (self._charts_rule, self._charts, self._findings, self._timeline_rule):
            widget.display = False
        self._show_titles(has_tabs=True)

    @staticmethod
    def _set_height(widget: Widget, height: int | str) -> None:
        before = widget.styles.height
        if before is None or str(before) != str(height):
            widget.styles.height = height

    def _show_titles(self, *, has_tabs: bool) -> None:
        """Draw the panes' titles. With tabs, the member list and the timeline share one line."""
        width = self._area.width

        def title(pane: str, active: str) -> Line:
            return self._pane_title(f"pane.{pane}", pane.capitalize(), is_active=pane == active)

        self._endpoints_rule.show([rule(title("endpoints", self.pane), width)])
        if has_tabs:
            tabs = [*title("members", self._lower), Span("│", "dim"), *title("timeline", self._lower)]
            self._members_rule.show([rule(tabs, width)])
        else:
            self._members_rule.show([rule(title("members", self.pane), width)])
            self._timeline_rule.show([rule(title("timeline", self.pane), width)])

    # -- events ----------------------------------------------------------------------------

    def on_mount(self) -> None:
        """Start a timer for the header's clocks, which run while no state arrives."""
        self.set_interval(1.0, self._show_clocks)

    def _show_clocks(self) -> None:
        if self._outdated or (render.is_connecting(self.state) and not self._vacancy):
            self.show_header()

    def on_resize(self, event: Resize) -> None:
        if event.size.width and event.size != self._area:
            self._lay_out(event.size)

    def _lay_out(self, size: Size) -> None:
        self._area = size
        self.show(self.state)

    def on_grid_highlighted(self, event: Grid.Highlighted) -> None:
        """Update the details, and select the same member in both tables."""
        event.stop()
        if event.grid is self._members and (key := self._members.selected_key) is not None:
            self.endpoints.move_to(key)
        self.show_detail()
        self.show_header()

    def on_grid_title_clicked(self, event: Grid.TitleClicked) -> None:
        event.stop()
        if event.grid is self.endpoints:
            self.call_later(self.app.run_action, f"sort_by('{event.key}')")

    def on_grid_selected(self, event: Grid.Selected) -> None:
        event.stop()
        self.call_later(self.app.run_action, "details")

    def on_descendant_focus(self) -> None:
        if self._area.width:
            self._arrange()
            self.show_keys()

    # -- actions ---------------------------------------------------------------------------

    def action_pane(self, pane: str) -> None:
        """Focus a pane, showing it if it is hidden."""
        if pane in ("members", "timeline"):
            self._lower = pane
            self._arrange()
        self.query_one(f"#{pane}").focus()

    def action_next_pane(self) -> None:
        """Focus the next pane, even if it is hidden."""
        self.action_pane(PANES[(PANES.index(self.pane) + 1) % len(PANES)])

    async def action_filter(self) -> None:
        """Open the filter of the focused pane."""
        if self._field is not None:
            return
        pane = self.pane

        def changed(words: str) -> None:
            self._words[pane] = words
            if pane == "timeline":
                self.timeline.filter(words)
            else:
                self.show(self.state)

        self._field = FilterField(changed, self._end_filter, self._words.get(pane, ""))
        self._keys.display = False
        await self.mount(self._field)
        # Focus immediately, not via the message queue, so that the next keystrokes reach the field.
        self.set_focus(self._field)

    def _end_filter(self) -> None:
        if self._field is not None:
            self._field.remove()
            self._field = None
            self._keys.display = True
            self.action_pane(self._pane)
            self.show_keys()

    def unfilter(self) -> bool:
        """Clear all filters, and return whether any was active."""
        filtered = self._field is not None or any(self._words.values())
        self._end_filter()
        if filtered:
            self._words = {}
            self.timeline.filter("")
            self.show(self.state)
            self.show_keys()
        return filtered

    def action_zoom(self) -> None:
        """Toggle between showing only the focused pane and showing all panes."""
        self._zoomed = not self._zoomed
        self._arrange()

    def action_wide(self) -> None:
        """Toggle between all columns and only the columns that fit."""
        self._wide = not self._wide
        grid = self.endpoints
        grid.set_class(self._wide, "-wide")
        grid.fixed = 2 if self._wide else 0
        self.show(self.state)

    def action_go(self, where: str) -> None:
        widget = self.query_one(f"#{self.pane}")
        if isinstance(widget, Grid | Timeline):
            widget.action_go(where)


def _fits_into(new: Sequence[Slot], old: Sequence[Slot]) -> bool:
    """Return whether the old layout has the same columns, each at least as wide."""
    if [(slot.key, slot.title) for slot in new] != [(slot.key, slot.title) for slot in old]:
        return False
    return all(needed.width <= given.width for needed, given in zip(new, old, strict=True))
