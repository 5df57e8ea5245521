"""The health check: a list of findings, each with a page of details and a fix."""

import shlex
import time
from collections.abc import Sequence
from dataclasses import replace
from itertools import cycle
from typing import cast

from textual.binding import Binding
from textual.events import Key
from textual.timer import Timer

from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings import findings as polled_findings
from etcdtui.model.health import EndpointHealth, Finding, HealthReport, sentence_of
from etcdtui.model.state.events import Severity
from etcdtui.model.text import sanitize
from etcdtui.model.verdict import judge
from etcdtui.model.views.client_impact import client_impact
from etcdtui.model.views.diagnosis import FindingGroup, commands_of, overview_of
from etcdtui.ui.console import Console
from etcdtui.ui.rendering.cluster import DOT, SIGN
from etcdtui.ui.rendering.health_report import (
    ReportItem,
    endpoint_lines,
    endpoints_item,
    link_lines,
    report_items,
)
from etcdtui.ui.rendering.spans import Line, Span, joined, prose
from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.screens.values import ValuesScreen
from etcdtui.ui.threads import load, post
from etcdtui.ui.widgets.listing import Entry

WAITING = EndpointHealth("", "", None, note="waiting for its answer", is_waiting=True)
"""Placeholder result for an endpoint that has not responded yet."""
MIN_HEIGHT_FOR_TABLES = 30
"""A lower screen has the tables of the endpoints and the links on a page of their own."""
_CHECKING = "waiting for the members and their nodes to answer the checks"
_COMPARING = "waiting for the members to hash their data"


def preliminary_report(state: ClusterState, *, checked: bool) -> HealthReport:
    """Build a health report from a polled state, for display while the check is running.

    Args:
        checked: whether the endpoints are about to be checked.
    """
    rows = [row for row in state.rows if row.endpoint] if checked else []
    waiting = tuple(replace(WAITING, endpoint=row.endpoint, name=row.name) for row in rows)
    return HealthReport(waiting, polled_findings(state), state.wall_time)


class HealthScreen(Panel[Finding]):
    """Runs the health check, and shows its results as they arrive. Returns the finding to fix.

    Args:
        is_live: False for a state of the history, which cannot be checked again.
        compare_data: whether to compare the members' data when the check has finished.
    """

    DEFAULT_CSS = "HealthScreen.-tall #panel { height: 1fr; min-height: 0; margin-top: 2; }"
    BINDINGS = [  # noqa: RUF012
        Binding("f", "fix", "review the fix", show=False),
        Binding("y", "copy_command", "copy the command", show=False),
        Binding("c,r", "again", "run again", show=False),
        Binding("h", "compare", "compare the data", show=False),
    ]

    def __init__(self, state: ClusterState, *, is_live: bool = True, compare_data: bool = False) -> None:
        super().__init__("Health check")
        self.add_class("-tall")
        self._is_live = is_live
        self._compare_data = compare_data

        self._report = preliminary_report(state, checked=is_live)
        self._impact = client_impact(state, self._report.findings)
        self._items: dict[str, ReportItem] = {}
        self._opened = ""
        """The key of the item whose page is shown. Empty for the list."""

        self._spinner: Timer | None = None
        """Timer that animates the title while the check is running."""
        self._last_run = ""

    @property
    def _console_app(self) -> Console:
        return cast(Console, self.app)

    @property
    def _target(self) -> list[str]:
        return shlex.split(self._console_app.session.target)

    @property
    def findings(self) -> tuple[Finding, ...]:
        return self._report.findings

    # -- running the check -----------------------------------------------------------------

    def on_mount(self) -> None:
        self.action_again()

    def action_again(self) -> None:
        """Start the check unless it is already running."""
        if self._spinner is not None:
            return
        if not self._is_live:
            self.show_report(self._report)
            return

        self._start_spinner()
        self._draw()
        console = self._console_app
        session = console.session

        def check() -> HealthReport:
            return session.diagnosis.run(
                lambda health: post(console, lambda: self.show_endpoint(health)),
                on_findings=lambda findings: post(console, lambda: self.show_early_findings(findings)),
            )

        load(self, session.tasks, check, self.show_report, self.show_error, subject=_CHECKING)

    def action_compare(self) -> None:
        self.hint("Comparing the members' data · Esc: close")
        if self._spinner is not None:
            # The report of the running check would replace the result.
            self._compare_data = True
            return

        session = self._console_app.session
        compare = session.diagnosis.compare_data
        load(self, session.tasks, compare, self.show_finding, self.show_error, subject=_COMPARING)

    def _start_spinner(self) -> None:
        began = time.monotonic()
        frames = cycle("◐◓◑◒")

        def spin() -> None:
            text = f"{next(frames)} running"
            if seconds := int(time.monotonic() - began):
                text += f", {seconds}s"
            self._show_status(Span(text, "leader"))

        spin()
        self._spinner = self.set_interval(0.5, spin)

    def _stop_spinner(self) -> None:
        if self._spinner is not None:
            self._spinner.stop()
            self._spinner = None

    # -- results ---------------------------------------------------------------------------

    def show_endpoint(self, health: EndpointHealth) -> None:
        """Show the result for one endpoint while the others are still pending."""
        if self._spinner is not None:
            rows = [health if row.endpoint == health.endpoint else row for row in self._report.endpoints]
            self._show(replace(self._report, endpoints=tuple(rows)))

    def show_early_findings(self, findings: tuple[Finding, ...]) -> None:
        """Show the findings so far, unless an earlier run has left its complete result."""
        if self._spinner is None or self._last_run:
            return

        # Early findings have no fix yet. A polled problem keeps its fix, unless another cause explains it.
        shown = {(known.code, known.row, known.message, known.follows): known for known in self.findings}
        merged = [shown.get((new.code, new.row, new.message, new.follows), new) for new in findings]
        self._show(replace(self._report, findings=tuple(merged)))

    def show_report(self, report: HealthReport) -> None:
        self._stop_spinner()
        self._last_run = time.strftime("  last run %H:%M:%S", time.localtime(report.wall_time))
        self._show(report)

        if self._compare_data:
            self._compare_data = False
            self.action_compare()

    def show_finding(self, finding: Finding) -> None:
        """Add the result of the data comparison to the report."""
        others = [known for known in self._report.findings if known.check != finding.check]
        self._show(replace(self._report, findings=(finding, *others)))

    def show_error(self, error: Exception) -> None:
        self._stop_spinner()
        self._show(self._report)
        self._show_status(Span(sanitize(str(error)), "bad"))

    # -- drawing ---------------------------------------------------------------------------

    def _show_status(self, status: Span) -> None:
        self.heading((Span("Health check  ", "title"), status, Span(self._last_run, "dim")))

    def _show(self, report: HealthReport) -> None:
        if not self.is_attached:
            return

        self._report = report
        if self._is_live:
            self._console_app.checked = report.findings
        self._impact = client_impact(self._console_app.main.state, report.findings)
        if self._spinner is None:
            self._show_status(self._badge())
        self._draw()

    def _badge(self) -> Span:
        if self._report.healthy:
            return Span(" Healthy ", "badge")
        is_critical = any(finding.severity is Severity.CRITICAL for finding in self.findings)
        if is_critical or not judge(self._report.state or self._console_app.main.state).serves:
            return Span(" Unhealthy ", "alert")
        return Span(" Degraded ", "caution")

    @property
    def _has_room_for_tables(self) -> bool:
        return self.app.size.height >= MIN_HEIGHT_FOR_TABLES

    def on_resize(self) -> None:
        self._draw()

    def _draw(self) -> None:
        was_on_top = self.selected == next(iter(self._items), None)
        is_final = self._spinner is None and not any(row.is_waiting for row in self._report.endpoints)
        items = report_items(self._report, self._console_app.fix_label, self._target, is_final=is_final)
        if self._report.endpoints and not self._has_room_for_tables:
            items.append(endpoints_item(self._report))
        self._items = {item.key: item for item in items}

        if self._opened in self._items:
            self.show([(), *self._items[self._opened].page])
        else:
            self._opened = ""
            self.offer(self._entries())

        # A new result may have a more urgent cause.
        if was_on_top and items and self.selected != items[0].key:
            self._listing.select(items[0].key)
        self._show_keys()

    def _entries(self) -> list[Entry]:
        findings = []
        for item in self._items.values():
            heading, *more = item.summary
            findings.append(Entry((heading,), item.key, more=tuple(more)))
        if self._spinner is not None:
            findings += _text([(Span("  · The other checks are still running", "dim"),)])

        endpoints = _text(endpoint_lines(self._report.endpoints))
        links = _text(link_lines(self._report.links))
        if not self._has_room_for_tables:
            sections = [findings]
        elif overview_of(self.findings).is_incident:
            sections = [findings, endpoints, links]
        else:
            sections = [endpoints, findings, links]

        _, tone = SIGN[self._impact.severity]
        entries = _text([(Span(self._impact.text, tone),)])
        for section in filter(None, sections):
            entries += [*_text([()]), *section]
        return entries

    def _show_keys(self) -> None:
        keys = {}
        if self.selected:
            keys["Enter"] = "details"
        if self._fixes():
            keys["f"] = "fix"
        if self._has_command():
            keys["y"] = "copy"
        keys |= {"c": "rerun", "h": "compare data", "Esc": "back" if self._opened else "close"}

        hints = [(Span(key, "key"), Span(f": {text}")) for key, text in keys.items()]
        self._update("panel-hint", prose([joined(hints, DOT)]))

    # -- the selected finding --------------------------------------------------------------

    @property
    def _group(self) -> FindingGroup | None:
        item = self._items.get(self._opened or self.selected)
        return item.group if item else None

    def _fixes(self) -> list[Finding]:
        """Return the selected findings whose remedy this console can run."""
        if self._group is None:
            return []
        return [finding for finding in self._group.fixes() if self._console_app.fix_label(finding)]

    def _has_command(self) -> bool:
        group = self._group
        return group is not None and bool(group.fixes() or self._manual_commands(group))

    def _manual_commands(self, group: FindingGroup) -> list[str]:
        """Return the quoted commands. Without any, return the steps, which may be bare commands."""
        commands = commands_of((group.first.verify, *group.steps()), self._target)
        return commands or [sentence_of((step,)) for step in group.steps()]

    def on_listing_moved(self) -> None:
        self._show_keys()

    def action_take(self) -> None:
        """Open the page of the selected item, or return to the list."""
        key = self._opened or self.selected
        self._opened = "" if self._opened else key

        self.clear_filter()
        self._draw()
        self._listing.scroll_home(animate=False, immediate=True)
        self._listing.select(key)

    def action_leave(self) -> None:
        if self._opened and self._filter is None:
            self.action_take()
        else:
            super().action_leave()

    def action_fix(self) -> None:
        """Close the panel, to review the fix. The console explains why an action is not available."""
        if self._group is not None and (fixes := self._group.fixes()):
            self.dismiss(fixes[0])
        elif self._spinner is not None:
            self.hint("No fix is known yet: the check is still running · Esc: close")
        else:
            self.hint("No action can fix this · Enter: details · Esc: close")

    def on_key(self, event: Key) -> None:
        """Let an action's own key start it for the selected finding, or else for the most urgent one."""
        groups = [self._group, *(item.group for item in self._items.values())]
        for group in filter(None, groups):
            for finding in group.findings:
                if event.key in self._console_app.bound.get(finding.remedy, "").split(","):
                    event.stop().prevent_default()
                    self.dismiss(finding)
                    return

    def action_copy_command(self) -> None:
        """Copy the command of the fix. If there are several, let the operator choose one."""
        commands = []
        if (group := self._group) is not None:
            commands = [self._console_app.fix_command(finding) for finding in group.fixes()]
            commands = commands or self._manual_commands(group)

        if len(commands) > 1:
            numbered = [(str(number), command) for number, command in enumerate(commands, 1)]
            self.app.push_screen(ValuesScreen("Commands", numbered))
        elif commands:
            self.copy(commands[0], f"`{sanitize(commands[0], 38)}`")
        else:
            self.hint("There is no command to copy · Y: copy the text · Esc: close")


def _text(lines: Sequence[Line]) -> list[Entry]:
    return [Entry((line,)) for line in lines]
