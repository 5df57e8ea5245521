"""Prints the result of `health`: like a diagnosis in a terminal, and as a line for each check otherwise."""

import argparse
from collections.abc import Sequence
from functools import partial

from etcdtui.cli.output.diagnosis import summarize
from etcdtui.cli.output.diagnosis_page import print_page
from etcdtui.cli.output.table import Heading, Row, add_table, print_table
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.rules import manual_of
from etcdtui.model.health import EndpointHealth, HealthReport
from etcdtui.model.state.events import Severity
from etcdtui.model.text import sanitize
from etcdtui.model.views.tables import Cell
from etcdtui.ops.command_lines import remedy_line
from etcdtui.suggestions import Command

_HEADINGS = (
    Heading("endpoint", 1),
    Heading("name"),
    Heading("health"),
    Heading("took", right=True),
    Heading("error", 2, is_needed=True),
)
_HEALTH = {True: Cell("true", "ok"), False: Cell("false", "bad"), None: Cell("-", "dim")}


def print_lines(
    args: argparse.Namespace, report: HealthReport, state: ClusterState, target: Sequence[str]
) -> None:
    print_table(args, _HEADINGS, map(_row, report.endpoints))
    for finding in report.findings:
        fix = remedy_line(finding, state, target) or manual_of(finding, target)
        text = f"{finding.severity.value}: {sanitize(finding.check)}: {sanitize(finding.message)}"
        print(f"{text} ({fix})" if fix else text)


def print_health_page(
    args: argparse.Namespace, report: HealthReport, state: ClusterState, target: Sequence[str]
) -> None:
    result = summarize(report, (), state, network=False)
    passed = [finding for finding in report.findings if finding.severity is Severity.OK]
    checks = ", ".join(dict.fromkeys(finding.check for finding in passed))
    more = f"{Command('diagnose').shown(target)} also checks logs, disks and requests"
    result = result._replace(scope=(f"checked: {checks}", more))

    if args.verbose:
        result = result._replace(findings=(*result.findings, *passed))
    if result.summary and not report.healthy:
        # An endpoint can fail without a finding.
        result = result._replace(summary=f"unhealthy: {'; '.join(report.problems)}")

    table = partial(add_table, headings=_HEADINGS, rows=[*map(_row, report.endpoints)], wide=args.wide)
    print_page(result, target, verbose=args.verbose, add_table=table)


def _row(endpoint: EndpointHealth) -> Row:
    return (
        Cell(sanitize(endpoint.endpoint), "dim"),
        Cell(sanitize(endpoint.name), "strong"),
        _HEALTH[endpoint.health],
        "-" if endpoint.took is None else f"{endpoint.took * 1000:.2f}ms",
        Cell(sanitize(endpoint.error or endpoint.note), "bad" if endpoint.error else ""),
    )
