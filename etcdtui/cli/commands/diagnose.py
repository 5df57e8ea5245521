"""The command `diagnose`: lists the problems of a cluster, the most urgent first, and how to fix them."""

from __future__ import annotations

import argparse
import time
from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, NamedTuple

from etcdtui import exit_codes
from etcdtui.cli.output.printing import progress_line
from etcdtui.cli.output.results import print_json
from etcdtui.cli.output.verdict import is_out_of_service
from etcdtui.cli.session import opened
from etcdtui.cli.target import choose_several, read_config, target_arguments
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.causes.links import matrix_summary
from etcdtui.model.findings.rules import (
    Rule,
    advice,
    cause_of,
    certainty_of,
    condensed,
    manual_of,
    ranked,
    rule_of,
    unchecked,
)
from etcdtui.model.health import Finding
from etcdtui.model.observed.network import Link, legend, matrix
from etcdtui.model.state.events import Severity
from etcdtui.model.text import plural, sanitize
from etcdtui.runtime.session import Session

if TYPE_CHECKING:
    from etcdtui.cli.fleet import Reply

METRICS_INTERVAL = 0.5
"""Seconds between two scrapes of the metrics. Disk latency is computed from their difference."""


class _Diagnosis(NamedTuple):
    """The result for one cluster."""

    findings: tuple[Finding, ...]
    """Problems by urgency, then requested checks that passed, advice, and checks that could not run."""
    exit_code: int
    summary: str
    """The line to print if there is no problem; otherwise empty."""
    state: ClusterState
    links: tuple[Link, ...]
    """The matrix, with ``--network``."""


def diagnose(args: argparse.Namespace) -> int:
    config = read_config(args)
    if profiles := choose_several(args, config):
        from etcdtui.cli.fleet import run_on_each

        return run_on_each(profiles, args, partial(_reply, args))
    with opened(args, config) as session, progress_line() as show:
        result = _diagnose(args, session, show)
    target = target_arguments(args)
    if args.output == "json":
        print_json(_objects(result, target))
        return result.exit_code
    if result.summary:
        print(result.summary)
    for finding in condensed(result.findings):
        print(*_lines(finding, result.state, target), sep="\n")
    if result.links:
        rows = ("".join(text for text, _ in row).rstrip() for row in matrix(result.links))
        print("", *rows, *legend(result.links), sep="\n")
    return result.exit_code


def _diagnose(args: argparse.Namespace, session: Session, show: Callable[[str], object] = bool) -> _Diagnosis:
    show("polling the members")
    session.read_metrics(METRICS_INTERVAL)
    session.settled()
    until = time.monotonic() + args.watch
    show(f"watching the members for {args.watch:g} s, and checking the nodes")
    # These imports run during the watch.
    from etcdtui.runtime.diagnosis.sources import find_slow_clients
    from etcdtui.runtime.diagnosis.writers import find_most_written

    report = session.diagnose(
        lambda _: show("checking health and logs"), compare_data=args.data, watch_until=until
    )
    findings, state = list(report.findings), session.state()
    if args.writes:
        show("counting writes")
        findings.append(find_most_written(session, args.writes))
    if args.clients:
        show("reading slow requests")
        findings += find_slow_clients(session)
    links = report.links if args.network else ()
    if args.network and not links:
        findings.append(matrix_summary(links))
    problems, skipped = ranked(findings), unchecked(findings)
    exit_code = exit_codes.WARNINGS if problems else 0
    if any(finding.severity is Severity.CRITICAL for finding in problems):
        exit_code = exit_codes.NO_QUORUM if is_out_of_service(state) else exit_codes.FAILED
    passed = [f for f in findings if f.severity is Severity.OK and f.check in ("data", "writes", "clients")]
    checked = plural(sum(endpoint.health is not None for endpoint in report.endpoints), "endpoint")
    summary = f"nothing is wrong{' in the checks that ran' if skipped else ''}: {checked} checked"
    listed = (*problems, *passed, *advice(findings), *skipped)
    return _Diagnosis(listed, exit_code, "" if problems or passed else summary, state, links)


def _reply(args: argparse.Namespace, session: Session) -> Reply:
    from etcdtui.cli.fleet import Reply

    result = _diagnose(args, session)
    skipped = unchecked(result.findings)
    shown = [finding for finding in result.findings if finding.is_problem or finding.severity is Severity.OK]
    text = _headline(shown[0]) if shown else result.summary
    if len(shown) > 1:
        text += f" (and {len(shown) - 1} more)"
    if skipped:
        text += f"; not checked: {', '.join(dict.fromkeys(finding.check for finding in skipped))}"
    target = target_arguments(args, session.profile)
    return Reply(result.exit_code, text, {"findings": _objects(result, target)})


def _rule(finding: Finding) -> Rule | None:
    return rule_of(finding) if finding.is_problem or finding.severity is Severity.ADVICE else None


def _headline(finding: Finding) -> str:
    return f"{finding.severity.value}: {sanitize(finding.check)}: {sanitize(finding.message)}"


def _lines(finding: Finding, state: ClusterState, target: list[str]) -> list[str]:
    from etcdtui.cli.parsing.action_arguments import remedy_line

    if finding.follows:
        return [f"  therefore {sanitize(finding.check)}: {sanitize(finding.message)}"]
    lines = [_headline(finding)]
    if finding.check == "clients":
        lines += [f"  {sanitize(line)}" for line in finding.details]
    if rule := _rule(finding):
        lines.append(f"  {sanitize(cause_of(finding))} {rule.link}")
    if certainty := certainty_of(finding, target):
        lines.append(f"  {finding.certainty}: {'to check, ' * bool(finding.verify)}{certainty}")
    lines += [f"  changed: {sanitize(line)}" for line in finding.changes]
    if fix := remedy_line(finding, state, target):
        lines.append(f"  fix: {fix}")
    elif manual := manual_of(finding, target):
        lines.append(f"  manual: {manual}")
    return lines


def _objects(result: _Diagnosis, target: list[str]) -> list[dict[str, object]]:
    objects = [_object(finding, result.state, target) for finding in result.findings]
    if result.links:
        keys = "from", "to", "url", "result", "detail"
        cells = ((link.source, link.target, link.url, link.result, link.detail) for link in result.links)
        network = [dict(zip(keys, map(sanitize, cell), strict=True)) for cell in cells]
        objects.append(_object(matrix_summary(result.links), result.state, target) | {"network": network})
    return objects


def _object(finding: Finding, state: ClusterState, target: list[str]) -> dict[str, object]:
    from etcdtui.cli.parsing.action_arguments import remedy_line

    rule, fix = _rule(finding), remedy_line(finding, state, target)
    basis = certainty_of(finding, target)
    return {
        "severity": finding.severity.value,
        "check": finding.check,
        "code": finding.code,
        "message": sanitize(finding.message),
        "cause": sanitize(cause_of(finding)) or None,
        "follows": finding.follows or None,
        "link": rule.link if rule else None,
        "remedy": finding.remedy or None,
        "fix": fix or None,
        "manual": None if fix else manual_of(finding, target) or None,
        "details": [sanitize(line) for line in (*finding.details, *finding.refusals)],
        "changes": [sanitize(line) for line in finding.changes],
        "certainty": finding.certainty or None,
        "confirmed_by": (basis or sanitize(finding.message)) if finding.certainty == "confirmed" else None,
        "verify": basis if finding.certainty == "likely" else None,
    }
