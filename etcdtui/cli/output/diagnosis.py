"""Ranks the findings of `diagnose`, and prints them for scripts: as lines or as JSON."""

from collections.abc import Sequence
from itertools import accumulate
from typing import NamedTuple

from etcdtui import exit_codes
from etcdtui.cli.output.evidence import clue_object
from etcdtui.cli.output.results import print_json
from etcdtui.model.clues.clue import Clue, brief_lines
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.causes.links import matrix_summary
from etcdtui.model.findings.evidence import evidence_summary, has_incident
from etcdtui.model.findings.notes import details_of, note_of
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
from etcdtui.model.health import Finding, HealthReport
from etcdtui.model.observed.network import Link, legend, matrix
from etcdtui.model.state.availability import is_unreachable
from etcdtui.model.state.events import Severity
from etcdtui.model.text import duration, plural, sanitize
from etcdtui.model.verdict import judge
from etcdtui.model.views.diagnosis import as_shown, overview_of
from etcdtui.ops.command_lines import remedy_line

_FIRST_SCREEN = 24


class Diagnosis(NamedTuple):
    """The result for one cluster."""

    findings: tuple[Finding, ...]
    """Problems by urgency, then requested checks that passed, advice, and checks that could not run."""
    exit_code: int
    summary: str
    """The line to print if there is no problem; otherwise empty."""
    state: ClusterState
    links: tuple[Link, ...]
    """The matrix, with ``--network``."""
    scope: tuple[str, ...] = ()
    """The lines below `summary`: the checks that ran, their period, and the gaps."""
    clues: tuple[Clue, ...] = ()
    read_at: float = 0.0
    """The Unix time from which the ages of the clues count."""


def summarize(
    report: HealthReport,
    more: Sequence[Finding],
    state: ClusterState,
    *,
    network: bool,
    has_logs: bool = True,
) -> Diagnosis:
    """Rank the findings of a report and of the requested checks, and choose the exit code."""
    findings = [*report.findings, *more]
    links = report.links if network else ()
    if network and not links:
        findings.append(matrix_summary(links))
    problems = ranked(findings)
    skipped = unchecked(findings)
    exit_code = exit_codes.WARNINGS if problems else 0
    if any(finding.severity is Severity.CRITICAL for finding in problems):
        exit_code = exit_codes.NO_QUORUM if judge(state).service.is_outage else exit_codes.FAILED
    passed = [f for f in findings if f.severity is Severity.OK and f.check in ("data", "writes", "clients")]
    checked = plural(sum(endpoint.health is not None for endpoint in report.endpoints), "endpoint")
    summary = f"no known problem{' in the checks that ran' if skipped else ''}: {checked} checked"
    listed = (*problems, *passed, *advice(findings), *skipped)
    return Diagnosis(
        listed,
        exit_code,
        "" if problems or passed else summary,
        state,
        links,
        _scope(report, has_logs),
        report.clues,
        report.wall_time,
    )


def _scope(report: HealthReport, has_logs: bool) -> tuple[str, ...]:
    passed = dict.fromkeys(finding.check for finding in report.findings if finding.severity is Severity.OK)
    logs = "; the last hour of the logs" if has_logs else ""
    lines = [f"checked: {sanitize(', '.join(passed))}{logs}"]
    unseen = ["requests that do not reach etcd or use a disabled v2 API", "hashes of the data (--data)"]
    if periods := [measures.traffic for measures in report.measures if len(measures.traffic) > 1]:
        watched, longest, uptime = (min(traffic[n].seconds for traffic in periods) for n in (0, -2, -1))
        earlier = f", compared with {duration(longest)} ago" if longest > watched + 1 else ""
        lines.append(
            f"requests: watched for {duration(max(1.0, watched))}{earlier}, "
            f"and counted since the last start of a member, {duration(uptime)} ago"
        )
    else:
        unseen[0] = "requests"
    if not has_logs:
        unseen.append("logs and disks (--ssh, --this-host or --context)")
    return (*lines, f"not covered: {', '.join(unseen)}")


def print_diagnosis(result: Diagnosis, target: list[str], *, as_json: bool, verbose: bool = False) -> None:
    if as_json:
        print_json(objects_of(result, target))
        return
    if result.summary:
        print(result.summary, *result.scope, sep="\n  ")
    shown, folded = (result, "") if verbose else _folded(result)
    for line in _with_evidence(shown, target):
        print(line)
    if folded:
        print(f"--verbose adds {folded}")
    if result.links:
        print("", *matrix_lines(result.links), sep="\n")


def _folded(result: Diagnosis) -> tuple[Diagnosis, str]:
    """While a member is dead, count the minor findings and observations instead of listing them."""
    overview = overview_of(result.findings)
    if not overview.folds_background:
        return result, ""

    risks = {finding.identity for group in overview.risks for finding in group.findings}
    problems = [finding for finding in as_shown(result.findings) if finding.identity not in risks]
    # A host that does not respond fails every check, for the reason that its finding has.
    is_cut_off = any(map(is_unreachable, result.state.rows))
    skipped = [] if is_cut_off else overview.unchecked
    clues = tuple(clue for clue in result.clues if not clue.is_minor)

    counts = [overview.background()]
    if hidden := len(result.clues) - len(clues):
        counts.append(plural(hidden, "observation"))
    if is_cut_off and overview.unchecked:
        checks = ", ".join(dict.fromkeys(sanitize(finding.check) for finding in overview.unchecked))
        counts.append(f"{plural(len(overview.unchecked), 'skipped check')} ({checks})")
    shown = result._replace(findings=(*problems, *overview.passed, *skipped), clues=clues)
    return shown, ", ".join(filter(None, counts))


def matrix_lines(links: Sequence[Link]) -> list[str]:
    rows = ["".join(text for text, _ in row).rstrip() for row in matrix(links)]
    return [*rows, *legend(links)]


def _with_evidence(result: Diagnosis, target: list[str]) -> list[str]:
    """Put the evidence after the problems that leave room for it on the first screen, at least after one."""
    blocks: list[list[str]] = []
    problems = 0
    for finding in condensed(result.findings):
        if not (finding.follows and blocks):
            blocks.append([])
            problems += finding.is_problem or finding.severity is Severity.OK
        blocks[-1] += _lines(finding, result.state, target)
    has_problems = has_incident(result.findings)
    evidence = brief_lines(result.clues, result.read_at, has_problems=has_problems, opener="-o json")
    ends = accumulate(map(len, blocks[:problems]))
    fitting = sum(end + len(evidence) <= _FIRST_SCREEN for end in ends)
    blocks.insert(fitting or min(1, problems), [f"evidence: {line}" for line in evidence])
    return [line for block in blocks for line in block]


def one_line(result: Diagnosis) -> str:
    """Return the line of a cluster among several."""
    skipped = unchecked(result.findings)
    shown = [finding for finding in result.findings if finding.is_problem or finding.severity is Severity.OK]
    text = _headline(shown[0]) if shown else result.summary
    if len(shown) > 1:
        text += f" (and {len(shown) - 1} more)"
    if skipped:
        text += f"; not checked: {', '.join(dict.fromkeys(finding.check for finding in skipped))}"
    return text


def _rule(finding: Finding) -> Rule | None:
    return rule_of(finding) if finding.is_problem or finding.severity is Severity.ADVICE else None


def _headline(finding: Finding) -> str:
    return f"{finding.severity.value}: {sanitize(finding.check)}: {sanitize(finding.message)}"


def _lines(finding: Finding, state: ClusterState, target: list[str]) -> list[str]:
    if finding.follows:
        return [f"  therefore {sanitize(finding.check)}: {sanitize(finding.message)}"]
    lines = [_headline(finding), *(f"  error: {error}" for error in finding.errors)]
    if finding.check == "clients":
        lines += [f"  {sanitize(line)}" for line in finding.details]
    note = note_of(finding)
    texts = [sanitize(text) for text in (cause_of(finding), note and f"note: {note}") if text]
    if rule := _rule(finding):
        texts[:1] = [f"{texts[0] if texts else 'see:'} {rule.link}"]
    lines += [f"  {text}" for text in texts]
    if certainty := certainty_of(finding, target):
        purpose = "to check, " if finding.verify else ""
        lines.append(f"  {finding.certainty}: {purpose}{certainty}")
    lines += [f"  changed: {sanitize(line)}" for line in finding.changes]
    lines += [f"  {sanitize(line)}" for line in finding.details[: finding.shown_details]]
    if fix := remedy_line(finding, state, target):
        lines.append(f"  fix: {fix}")
    elif manual := manual_of(finding, target):
        lines.append(f"  manual: {manual}")
    return lines


def objects_of(result: Diagnosis, target: list[str]) -> list[dict[str, object]]:
    objects = [_object(finding, result.state, target) for finding in result.findings]
    if result.clues:
        heading = evidence_summary(len(result.clues))
        evidence = [clue_object(clue) for clue in result.clues]
        objects.append(_object(heading, result.state, target) | {"evidence": evidence})
    if result.links:
        keys = "from", "to", "url", "result", "detail"
        cells = ((link.source, link.target, link.url, link.result, link.detail) for link in result.links)
        network = [dict(zip(keys, map(sanitize, cell), strict=True)) for cell in cells]
        objects.append(_object(matrix_summary(result.links), result.state, target) | {"network": network})
    return objects


def _object(finding: Finding, state: ClusterState, target: list[str]) -> dict[str, object]:
    rule = _rule(finding)
    fix = remedy_line(finding, state, target)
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
        "details": [sanitize(line) for line in details_of(finding)],
        "changes": [sanitize(line) for line in finding.changes],
        "certainty": finding.certainty or None,
        "confirmed_by": (basis or sanitize(finding.message)) if finding.certainty == "confirmed" else None,
        "verify": (basis or None) if finding.certainty == "likely" else None,
    }
