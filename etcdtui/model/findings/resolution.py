"""Decides which findings are alerts, and whether a problem is seen to be gone or only out of sight."""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState, State
from etcdtui.model.findings import findings
from etcdtui.model.findings.base import names, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.metrics import has_metrics, performance
from etcdtui.model.findings.rules import RULES, Trait, has_trait, ranked, unchecked
from etcdtui.model.health import Finding
from etcdtui.model.state.availability import Absence
from etcdtui.model.state.events import Severity
from etcdtui.model.verdict import judge

_SHARED = ("quorum", "alarms")
"""The checks that any quorum settles for all members."""


def key_of(finding: Finding) -> str:
    """Return the ID that alerts send and store. An outage omits its row, which changes with the fix."""
    return finding.check if has_trait(finding, Trait.OF_CLUSTER) else f"{finding.check} {finding.row}".strip()


def critical_roots(state: ClusterState) -> list[Finding]:
    """Return the critical findings that are not the effect of another."""
    critical = [finding for finding in ranked(findings(state)) if finding.severity is Severity.CRITICAL]
    roots = [finding for finding in critical if not finding.follows]
    outage = next((f for f in critical if (f.check, f.follows) == ("quorum", "members")), None)
    if outage is not None and (silent := [root for root in roots if root.check == "members"]):
        # A process that starts during an outage has no member list, but must send the same one alert.
        roots = [root for root in roots if root not in silent]
        roots.append(replace(outage, message=f"{outage.message}; {silent[0].message}"))
    return roots


def missing_voters(state: ClusterState) -> list[Finding]:
    """Return a finding for each voter that is not seen to serve, unless a running plan explains that.

    The metrics of its peers are no excuse: they can keep a member that has gone silent as active.
    """
    reported = {f.row: f for f in findings(state) if f.check == "members" and f.is_problem}
    verdict = judge(state)

    missing = []
    for row in state.voters:
        absence = verdict.absence(row)
        if absence is None and row.key not in reported:
            continue
        if row.activity or row.state is State.NOT_PERMITTED:
            continue

        follows = Code.CUT_OFF_FROM_LEADER.check if absence is Absence.LEADERLESS else ""
        plain = warning(Code.MEMBER_DOWN, f"{names([row])} does not serve", row=row, follows=follows)
        finding = reported.get(row.key, plain)
        missing.append(replace(finding, message=f"a voter is missing: {finding.message}"))
    return missing


class Sighting(NamedTuple):
    """The last observation of a problem."""

    check: str
    row: str
    members: tuple[str, ...] | None = None
    """The members that it was about. None if they are unknown, so that it may be about any."""
    is_from_metrics: bool = False
    unread: int | None = None
    """The number of parts of its check that could not run. None if another process saw it."""

    @classmethod
    def of(cls, state: ClusterState, finding: Finding) -> Sighting:
        measured = {(result.check, result.code) for result in performance(state) if result.is_problem}
        is_from_metrics = (finding.check, finding.code) in measured
        unread = _count_unread(state, finding.check)
        return cls(finding.check, finding.row, finding.members, is_from_metrics, unread)

    @classmethod
    def of_key(cls, key: str) -> Sighting:
        """Migrate an alert of a release that stored only its key."""
        check, _, row = key.rpartition(" ")
        return cls(key, "") if not check or any(rule.name == key for rule in RULES) else cls(check, row)


def _count_unread(state: ClusterState, check: str) -> int:
    return sum(finding.check == check for finding in unchecked(findings(state)))


def is_gone(state: ClusterState, last: Sighting) -> bool:
    """Return whether the cluster and the problem's members serve, and its check has run without it."""
    verdict = judge(state)
    results = [finding for finding in findings(state) if finding.check == last.check]
    if not verdict.serves or any(f.severity is Severity.CRITICAL and f.row == last.row for f in results):
        return False
    away = [entry.row for entry in verdict.missing]
    away += [
        row for row in state.rows if row.activity or (last.is_from_metrics and not has_metrics(state, row))
    ]
    for row in () if last.check in _SHARED else away:
        is_named = not last.row if last.members is None else row.name in last.members
        if row.member is not None and (is_named or row.key == last.row):
            return False
    has_run = any(finding.severity is not Severity.NOT_CHECKED for finding in results)
    if last.unread is not None:
        return _count_unread(state, last.check) <= last.unread or (has_run and last.check in _SHARED)
    # Some checks yield nothing if they pass, and also before the first background reads have finished.
    return has_run or (not results and state.facts is not None and state.emptied_nodes is not None)
