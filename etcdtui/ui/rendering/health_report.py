"""Formats a health report: the items of its list, the page behind each item, and its tables."""

from collections.abc import Sequence
from typing import NamedTuple

from etcdtui.model.findings.notes import note_of
from etcdtui.model.findings.rules import cause_of, rule_of
from etcdtui.model.health import EndpointHealth, HealthReport
from etcdtui.model.observed.network import Link, legend, matrix
from etcdtui.model.text import plural, sanitize
from etcdtui.model.views.diagnosis import FindingGroup, overview_of
from etcdtui.model.views.tables import short_address
from etcdtui.ui.rendering.finding_lines import (
    FixLabel,
    background_lines,
    certainty_lines,
    fact_lines,
    fix_lines,
    heading_line,
    listed_groups,
    passed_line,
    summary_lines,
    unchecked_line,
)
from etcdtui.ui.rendering.spans import Line, Span


class ReportItem(NamedTuple):
    """An item that the operator can select."""

    key: str
    """Stays the same when the check runs again."""
    summary: Sequence[Line]
    """Only the selected item shows more than its first line."""
    page: Sequence[Line]
    """The lines that Enter opens."""
    group: FindingGroup | None = None


def report_items(
    report: HealthReport, fix_label: FixLabel, target: Sequence[str] = (), *, is_final: bool = True
) -> list[ReportItem]:
    """Return the findings by urgency, then the evidence, the checks that did not run, and those that passed.

    Args:
        is_final: False while the check is running. Passed checks are left out, because they may still fail.
    """
    overview = overview_of(report.findings)
    evidence = _evidence_lines(report)
    items: list[ReportItem] = []

    for group in listed_groups(overview):
        key = f"{group.first.code} {group.first.row}"
        while any(item.key == key for item in items):
            key += "+"

        page = _page(group, fix_label, target)
        if evidence and group in overview.causes:
            page += [(), *evidence]
        items.append(ReportItem(key, summary_lines(group, fix_label, target), page, group))

    useful = overview.useful_clues(report.clues)
    news = [clue for clue in useful if clue.is_news]
    for number, clue in enumerate(news):
        items.append(ReportItem(f"news {number}", [_evidence_line(clue.line(report.wall_time))], evidence))

    if count := len(evidence) - len(news):
        text = plural(count, "observation")
        if others := [clue for clue in useful if not clue.is_news]:
            text += f": {others[0].line(report.wall_time)}"
        items.append(ReportItem("evidence", [_evidence_line(text)], evidence))

    if background := background_lines(overview):
        groups = (*overview.risks, *overview.advice)
        page = [line for group in groups for line in _page(group, fix_label, target)]
        items.append(ReportItem("background", background, page))

    if overview.unchecked:
        page = [heading_line(finding, finding.message) for finding in overview.unchecked]
        items.append(ReportItem("unchecked", [unchecked_line(overview)], page))

    if overview.passed and is_final:
        page = [heading_line(finding, finding.message) for finding in overview.passed]
        # Without a finding, the result comes before the evidence, which would unfold as the selected item.
        place = len(items) if listed_groups(overview) or news else 0
        items.insert(place, ReportItem("passed", [passed_line(overview)], page))

    return items


def endpoints_item(report: HealthReport) -> ReportItem:
    """Return an item whose page has the tables of the endpoints and the links."""
    healthy = sum(endpoint.health is True for endpoint in report.endpoints)
    text = f"{healthy} of {plural(len(report.endpoints), 'endpoint')} healthy"
    if waiting := sum(endpoint.is_waiting for endpoint in report.endpoints):
        text += f", {waiting} pending"
    line = Span(f"✔ {text}", "ok") if healthy == len(report.endpoints) else Span(f"· {text}", "dim")
    page = [*endpoint_lines(report.endpoints), (), *link_lines(report.links)]
    return ReportItem("endpoints", [(line,)], page)


def _page(group: FindingGroup, fix_label: FixLabel, target: Sequence[str]) -> list[Line]:
    """Return all that is known about a group. The fix follows its first finding."""
    lines: list[Line] = []
    for finding in group.findings:
        is_first = finding is group.first
        lines.append(heading_line(finding, finding.message))
        lines += fact_lines("error", finding.errors)
        if is_first or cause_of(finding) != cause_of(group.first):
            lines += fact_lines("cause", [cause_of(finding)])
        if is_first or note_of(finding) != note_of(group.first):
            lines += fact_lines("note", [note_of(finding)])

        lines += certainty_lines(finding, target)
        lines += fact_lines("changed", finding.changes)
        if is_first:
            lines += fix_lines(group, fix_label, target)
        lines += fact_lines("details", [f"- {detail}" for detail in (*finding.details, *finding.refusals)])
        lines.append(())

    lines += fact_lines("therefore", [f"- {finding.message}" for finding in group.consequences])
    if rule := rule_of(group.first):
        lines += fact_lines("see", [rule.link])
    return lines


def _evidence_lines(report: HealthReport) -> list[Line]:
    return [_evidence_line(clue.line(report.wall_time, whole=True)) for clue in report.clues]


def _evidence_line(text: str) -> Line:
    return Span("· evidence  ", "dim"), Span(text, hangs=True)


def endpoint_lines(endpoints: Sequence[EndpointHealth]) -> list[Line]:
    """Return the table of ``etcdctl endpoint health``. Empty without endpoints."""
    if not endpoints:
        return []

    names = [sanitize(item.name, 16) for item in endpoints]
    addresses = [sanitize(short_address(item.endpoint), 40) for item in endpoints]
    name_width = max(len("name"), *map(len, names))
    address_width = max(len("endpoint"), *map(len, addresses))

    heading = f"{'name':<{name_width}}  {'endpoint':<{address_width}}  {'health':<11}  {'took':>7}"
    if any(item.error for item in endpoints):
        heading += "  error"

    lines: list[Line] = [(Span(heading, "dim"),)]
    for item, name, address in zip(endpoints, names, addresses, strict=True):
        health = _health(item)
        lines.append(
            (
                Span(f"{name:<{name_width}}  ", "strong"),
                Span(f"{address:<{address_width}}  "),
                health._replace(text=f"{health.text:<11}  "),
                Span(f"{_took(item.took):>7}  "),
                Span(sanitize(item.error), hangs=True),
                Span(sanitize(item.note), "dim"),
            )
        )
    return lines


def _health(item: EndpointHealth) -> Span:
    if item.is_waiting:
        return Span("·", "dim")
    if item.health is None:
        return Span("◐ learner", "learner") if item.is_learner else Span("? unknown", "dim")
    return Span("✔ healthy", "ok") if item.health else Span("✖ unhealthy", "bad")


def _took(seconds: float | None) -> str:
    if seconds is None:
        return "-"
    if seconds >= 0.9995:
        return f"{seconds:.1f} s"
    decimals = 1 if seconds < 0.01 else 0
    return f"{seconds * 1000:.{decimals}f} ms"


def link_lines(links: Sequence[Link]) -> list[Line]:
    """Return the matrix of the members. Empty for a single member."""
    if len(links) <= 1:
        return []

    rows = [tuple(Span(text, _tone(link)) for text, link in row) for row in matrix(links)]
    notes = [(Span(note, "dim"),) for note in legend(links)]
    return [(Span("Connections between the members", "strong"),), *rows, *notes]


def _tone(link: Link | None) -> str:
    if link is None or not link.is_checked:
        return "dim"
    return "bad" if link.failed else "ok"
