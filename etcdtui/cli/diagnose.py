"""The command `diagnose`, which says what is wrong with a cluster, the most urgent first, and what to do."""

from __future__ import annotations

import argparse
import time
from functools import partial
from typing import TYPE_CHECKING, NamedTuple

from etcdtui import exit_codes
from etcdtui.cli.action_arguments import remedy_line
from etcdtui.cli.results import print_json
from etcdtui.cli.session import opened, wait_for_snapshot
from etcdtui.cli.target import choose_several, read_config
from etcdtui.cli.verdict import is_out_of_service
from etcdtui.model.cluster import ClusterSnapshot
from etcdtui.model.events import Severity
from etcdtui.model.findings.rules import Rule, cause_of, ranked, rule_of
from etcdtui.model.health import Finding, HealthReport
from etcdtui.model.text import plural, sanitize

if TYPE_CHECKING:
    from etcdtui.cli.fleet import Reply
    from etcdtui.runtime.session import Session

EVERY = 0.5
"""Seconds between two readings of the metrics; their difference shows what a disk does."""


def diagnose(args: argparse.Namespace) -> int:
    """Run `etcdtui diagnose`."""
    config = read_config(args)
    if profiles := choose_several(args, config):
        from etcdtui.cli.fleet import run_on_each

        return run_on_each(profiles, args, partial(_reply, args))
    with opened(args, config) as (session, timeout):
        found = _diagnose(args, session, timeout)
    if args.output == "json":
        print_json([_object(finding) for finding in found.shown])
    elif found.shown:
        for finding in found.shown:
            print("\n".join(_lines(finding, remedy_line(finding, found.snapshot, args.profile))))
    else:
        print(found.well)
    return found.code


class _Found(NamedTuple):
    """What is wrong with a cluster."""

    shown: tuple[Finding, ...]
    """The most urgent first; requested checks are among them even if nothing is wrong."""
    code: int
    well: str
    """What to say if nothing is wrong."""
    snapshot: ClusterSnapshot


def _diagnose(args: argparse.Namespace, session: Session, timeout: float) -> _Found:
    session.read_metrics(EVERY)
    wait_for_snapshot(session, timeout)
    time.sleep(args.watch)
    report = session.diagnose()
    asked = [session.compare_data()] if args.data else []
    if args.writes:
        from etcdtui.runtime.writes import find_most_written

        asked.append(find_most_written(session, args.writes))
    found = ranked((*_unanswered(report), *report.findings, *asked))
    code = exit_codes.WARNINGS if found else 0
    if any(finding.severity is Severity.CRITICAL for finding in found):
        code = exit_codes.NO_QUORUM if is_out_of_service(session.snapshot()) else exit_codes.FAILED
    well = f"nothing is wrong: {plural(len(report.endpoints), 'endpoint')} checked"
    shown = (*found, *(each for each in asked if each.severity is Severity.OK))
    return _Found(shown, code, well, session.snapshot())


def _reply(args: argparse.Namespace, session: Session, timeout: float) -> Reply:
    """Return what is wrong with one of several clusters."""
    from etcdtui.cli.fleet import Reply

    found = _diagnose(args, session, timeout)
    first = next((f"{f.severity.value}: {f.check}: {f.message}" for f in found.shown), found.well)
    more = f" (and {len(found.shown) - 1} more)" if len(found.shown) > 1 else ""
    return Reply(found.code, f"{first}{more}", {"findings": [_object(finding) for finding in found.shown]})


def _unanswered(report: HealthReport) -> list[Finding]:
    """Return a finding for each endpoint that serves no linearizable read and is in no other finding."""
    known = " ".join(finding.message for finding in ranked(report.findings))
    unhealthy = ((sanitize(e.name or e.endpoint, 60), e.error) for e in report.endpoints if e.health is False)
    return [
        Finding("members", Severity.CRITICAL, f"{name}: {sanitize(error)}")
        for name, error in unhealthy
        if name not in known
    ]


def _rule(finding: Finding) -> Rule | None:
    """Return the rule of a finding, with its usual cause; None if it is OK."""
    return None if finding.severity is Severity.OK else rule_of(finding)


def _lines(finding: Finding, fix: str) -> list[str]:
    if finding.follows:
        return [f"  therefore {sanitize(finding.check)}: {sanitize(finding.message)}"]
    out = [f"{finding.severity.value}: {sanitize(finding.check)}: {sanitize(finding.message)}"]
    if rule := _rule(finding):
        out.append(f"  {sanitize(cause_of(finding))} {rule.link}")
    if fix:
        out.append(f"  fix: {fix}")
    return out


def _object(finding: Finding) -> dict[str, str | None]:
    rule = _rule(finding)
    return {
        "severity": finding.severity.value,
        "check": finding.check,
        "message": sanitize(finding.message),
        "cause": sanitize(cause_of(finding)) or None,
        "follows": finding.follows or None,
        "link": rule.link if rule else None,
        "remedy": finding.remedy or None,
    }
