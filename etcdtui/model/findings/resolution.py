"""Decides which findings are alerts, and whether a problem is seen to be gone or only out of sight."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from etcdtui.model.cluster import ClusterState, EndpointRow, State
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
    if has_trait(finding, Trait.OF_CLUSTER):
        return finding.check
    return f"{finding.check} {finding.row}".strip()


def critical_roots(state: ClusterState) -> list[Finding]:
    """Return the critical findings that are not the effect of another."""
    critical = [finding for finding in ranked(findings(state)) if finding.severity is Severity.CRITICAL]
    roots = [finding for finding in critical if not finding.follows]

    silent = [root for root in roots if root.check == "members"]
    outages = [finding for finding in critical if finding.check == "quorum" and finding.follows == "members"]
    if not silent or not outages:
        return roots

    # A process that starts during an outage has no member list, but must send the same one alert.
    outage = replace(outages[0], message=f"{outages[0].message}; {silent[0].message}")
    others = [root for root in roots if root not in silent]
    return [*others, outage]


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


@dataclass(frozen=True, slots=True)
class Sighting:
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
        """Derive a sighting from an alert's key, for example if the stored sighting was lost."""
        check, _, row = key.rpartition(" ")
        is_only_check = not check or any(rule.name == key for rule in RULES)
        if is_only_check:
            return cls(key, "")
        return cls(check, row)


def _count_unread(state: ClusterState, check: str) -> int:
    return sum(finding.check == check for finding in unchecked(findings(state)))


def is_gone(state: ClusterState, last: Sighting) -> bool:
    """Return whether the cluster and the problem's members serve, and its check has run without it."""
    if not judge(state).serves:
        return False

    results = [finding for finding in findings(state) if finding.check == last.check]
    if any(result.severity is Severity.CRITICAL and result.row == last.row for result in results):
        return False

    if last.check not in _SHARED and any(_is_about(last, row) for row in _unobserved_rows(state, last)):
        return False

    return _was_checked(state, last, results)


def _unobserved_rows(state: ClusterState, last: Sighting) -> list[EndpointRow]:
    """Return the rows on which the problem would not be visible now."""
    rows = [entry.row for entry in judge(state).missing]
    for row in state.rows:
        lacks_metrics = last.is_from_metrics and not has_metrics(state, row)
        if row.activity or lacks_metrics:
            rows.append(row)
    return rows


def _is_about(last: Sighting, row: EndpointRow) -> bool:
    if row.member is None:
        return False
    if row.key == last.row:
        return True
    if last.members is None:
        # Without a row either, the problem may be about any member.
        return not last.row
    return row.name in last.members


def _was_checked(state: ClusterState, last: Sighting, results: Sequence[Finding]) -> bool:
    """Return whether the problem's check has seen at least as much as when it found the problem."""
    has_run = any(result.severity is not Severity.NOT_CHECKED for result in results)
    if has_run and last.check in _SHARED:
        return True
    if last.unread is not None:
        return _count_unread(state, last.check) <= last.unread
    if results:
        return has_run

    # Some checks yield nothing if they pass, and also before the first background reads have finished.
    return state.facts is not None and state.emptied_nodes is not None
