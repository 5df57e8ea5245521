"""The read-only commands `status`, `members`, `health` and `doctor`."""

import argparse
import contextlib
import dataclasses
import sys
from functools import partial

from etcdtui.cli.command_signals import deferred_signals
from etcdtui.cli.output.printing import print_error
from etcdtui.cli.output.results import print_json
from etcdtui.cli.output.table import Heading, Row, is_for_terminal, print_table, print_text
from etcdtui.cli.output.verdict import exit_code, interrupted_plans, next_step, problems
from etcdtui.cli.session import opened
from etcdtui.cli.target import (
    ask_password,
    choose,
    choose_several,
    read_config,
    settings_for,
    target_arguments,
    terminal_prompter,
)
from etcdtui.errors import NotOffered
from etcdtui.imports import resolve_lazy_imports
from etcdtui.model.cluster import ClusterState
from etcdtui.model.health import Finding, HealthReport
from etcdtui.model.state.events import Severity
from etcdtui.model.text import sanitize
from etcdtui.model.verdict import judge
from etcdtui.model.views.sheets import MEMBER_COLUMNS, member_sheet, status_sheet
from etcdtui.model.views.tables import (
    member_cells,
    member_objects,
    printed_columns,
    status_objects,
)
from etcdtui.providers.factory import open_provider
from etcdtui.runtime.session import Session
from etcdtui.suggestions import Command
lazy from etcdtui.cli.fleet import Reply, run_on_each, status_of
lazy from etcdtui.cli.output.health import print_health_page, print_lines
lazy from etcdtui.model.findings import combine
lazy from etcdtui.model.findings.notes import details_of
lazy from etcdtui.model.findings.rules import manual_of, unchecked
lazy from etcdtui.runtime.diagnosis.storage import with_storage


def _verdict(messages: list[str], state: ClusterState) -> int:
    """Print the cluster's problems and return the exit code."""
    if messages:
        is_ours = state.timed_out and messages == [sanitize(state.timeout_sentence())]
        print_error(f"{'incomplete' if is_ours else 'unhealthy'}: {'; '.join(messages)}")
    return exit_code(messages, state)


def status(args: argparse.Namespace) -> int:
    config = read_config(args)
    if profiles := choose_several(args, config):
        return status_of(profiles, args)
    with opened(args, config, judging=True, quick=True) as session:
        state = session.check_data(session.settled())
    interrupted = interrupted_plans(state, target_arguments(args))
    if args.output == "json":
        print_json(status_objects(state))
        for line in interrupted:
            print_error(f"warning: {line}")
    else:
        _print_status(args, state)
        for line in (judge(state).seen, *interrupted):
            print_text(args, line)
        if judge(state).service.is_outage and (step := next_step(state, target_arguments(args))):
            print_text(args, f"next: {step}")
    return _verdict(problems(state), state)


def _print_status(args: argparse.Namespace, state: ClusterState) -> None:
    if is_for_terminal(args):
        layouts, sheet = status_sheet(state)
        print_table(args, [*map(Heading.of, layouts)], (cells for _, cells in sheet.rows))
        return

    columns = printed_columns(state)
    rows = [[column.text(state, row) for column in columns] for row in state.rows]
    print_table(args, [*map(Heading.of, columns)], rows)


def members(args: argparse.Namespace) -> int:
    with opened(args, quick=True) as session:
        state = session.settled()
    if args.output == "json":
        print_json(member_objects(state))
    elif state.members_known:
        rows: list[Row] = [member_cells(state, member) for member in state.members]
        if is_for_terminal(args):
            rows = [cells for _, cells in member_sheet(state).rows]
        print_table(args, [*map(Heading.of, MEMBER_COLUMNS)], rows)
        print_text(args, judge(state).seen)
    return 0 if state.members_known else _verdict(problems(state) or [state.members_error], state)


def health(args: argparse.Namespace) -> int:
    with deferred_signals():
        resolve_lazy_imports(__name__)
    config = read_config(args)
    if profiles := choose_several(args, config):
        return run_on_each(profiles, args, partial(_health_reply, args), judging=True)
    with opened(args, config, judging=True) as session:
        state = session.settled()
        report = _check_health(session, state, args.timeout)
    if args.output == "json":
        print_json(report.objects())
    elif args.output == "report":
        print_json(_report(report, target_arguments(args)))
    elif is_for_terminal(args):
        print_health_page(args, report, state, target_arguments(args))
        if sys.stderr.isatty():
            # The page has shown the problems, and ends with the next step.
            return exit_code(report.problems, state)
    else:
        print_lines(args, report, state, target_arguments(args))

    warnings = [f.message for f in report.findings if f.severity is Severity.WARNING]
    if args.output == "json" and warnings:
        print_error("warning: " + "; ".join(warnings))
    if args.output == "json" and (skipped := unchecked(report.findings)):
        print_error("not checked: " + "; ".join(f"{f.check}: {f.message}" for f in skipped))
    return _verdict(report.problems, state)


def _check_health(session: Session, state: ClusterState, timeout: float | None) -> HealthReport:
    state = with_storage(session.provider, session.check_data(state))
    report = session.diagnosis.check_health(state, timeout)
    findings = session.diagnosis.plan_remedies(combine(state, report.findings), state)
    return dataclasses.replace(report, findings=findings)


def _health_reply(args: argparse.Namespace, session: Session) -> Reply:
    state = session.settled()
    report = _check_health(session, state, args.timeout)
    messages = report.problems
    text = f"unhealthy: {'; '.join(messages)}" if messages else "healthy"
    return Reply(exit_code(messages, state), text, _report(report, target_arguments(args, session.profile)))


def _report(report: HealthReport, target: list[str]) -> dict[str, object]:
    return {
        "healthy": report.healthy,
        "wall_time": report.wall_time,
        "endpoints": report.objects(),
        "findings": [
            {
                **{
                    name: getattr(finding, name)
                    for name in ("check", "code", "severity", "remedy", "row", "cause", "follows")
                },
                "message": sanitize(finding.message),
                "manual": manual_of(finding, target),
                "details": [sanitize(line) for line in details_of(finding)],
            }
            for finding in report.findings
        ],
    }


def doctor(args: argparse.Namespace) -> int:
    """Run `etcdtui doctor`; return 1 if required permissions are missing."""
    config = read_config(args)
    profile = choose(args, config)
    with contextlib.closing(
        open_provider(profile, ask=ask_password(), prompter=terminal_prompter())
    ) as provider:
        if provider.observer.check_permissions is None:
            raise NotOffered(
                f"{profile.name}: permission checks are not available for kind {provider.kind}",
                f"use {Command('health')} to check etcd",
            )
        findings = provider.observer.check_permissions(settings_for(args, config, profile).read_only)
    if args.output == "json":
        print_json([_permission_object(finding) for finding in findings])
    else:
        for finding in findings:
            print_text(
                args, f"{finding.severity.value}: {sanitize(finding.check)}: {sanitize(finding.message)}"
            )
    return 1 if any(finding.severity is Severity.CRITICAL for finding in findings) else 0


def _permission_object(finding: Finding) -> dict[str, object]:
    """Return the JSON object of a finding of `doctor`. The manual lists its empty fields too."""
    return {
        "check": finding.check, "severity": finding.severity, "code": finding.code,
        "message": finding.message, "remedy": finding.remedy, "row": finding.row, "cause": finding.cause,
        "follows": finding.follows, "candidates": finding.candidates, "manual": manual_of(finding),
        "details": finding.details, "refusals": finding.refusals, "root": "", "changes": finding.changes,
    }  # fmt: skip
