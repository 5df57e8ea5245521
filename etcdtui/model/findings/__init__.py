"""Findings: the checks that judge the polled state of a cluster, and the table of their rules.

A check yields a finding for each problem, an OK finding if it passed, or `base.not_checked` if it had no
data. Checks that need more than the polled state are listed in `etcdtui.runtime.diagnosis.sources`.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import replace
from functools import lru_cache

from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings import (
    access,
    availability,
    certificates,
    consistency,
    data_in_use,
    data_loss,
    leftovers,
    metrics,
    mounts,
    placement,
    settings,
    startup,
    storage,
    unfinished,
    versions,
)
from etcdtui.model.findings.base import ok
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.fates import polled_outcomes, set_aside
from etcdtui.model.findings.folding import claims_of, fold
from etcdtui.model.findings.rules import Trait, checks_with, has_trait
from etcdtui.model.findings.safe_advice import withhold_unsafe
from etcdtui.model.findings.steps import with_step
from etcdtui.model.health import Finding
from etcdtui.model.state.availability import Absence
from etcdtui.model.state.events import Severity
from etcdtui.model.text import sanitize
from etcdtui.model.verdict import Verdict, judge

PLANNED_WORK = "planned work"
"""The name of the finding that describes a running plan."""
_Check = Callable[[ClusterState], Iterator[Finding]]


@lru_cache(maxsize=2)
def findings(state: ClusterState) -> tuple[Finding, ...]:
    """Run all checks in a fixed order. Each remedy is the first candidate not known to be refused."""
    results = combine(state, (finding for check in _CHECKS for finding in check(state)))
    if not state.refused_remedies:
        return results
    return tuple(_skip_refused(finding, state.refused_remedies) for finding in results)


def combine(state: ClusterState, results: Iterable[Finding]) -> tuple[Finding, ...]:
    """Give findings their steps, relate them, and withhold the remedies that could destroy data."""
    distinct = tuple(dict.fromkeys(map(with_step, _without_planned(state, results))))
    linked = fold(state, distinct, claims_of(distinct))
    safe = withhold_unsafe(state, _without_futile_starts(state, linked))
    return set_aside(safe, polled_outcomes(state))


def _without_futile_starts(state: ClusterState, linked: tuple[Finding, ...]) -> tuple[Finding, ...]:
    """Replace the remedies that start a member which is known to fail again."""
    if state.data_loss is not None or not (broken := _broken(state, linked)):
        return linked
    outage = availability.outage(state, _judge(state, broken))

    def avoid_broken(finding: Finding) -> Finding:
        is_outage = finding.check == "quorum" and finding.severity is Severity.CRITICAL
        if is_outage and finding.follows in ("", "members"):
            is_unmounted = not outage.remedies and mounts.CHECK in broken.values()
            return finding.caused_by(mounts.CHECK) if is_unmounted else outage
        if finding.check == "members":
            return finding.offering(*(remedy for remedy in finding.remedies if remedy.action != "start-all"))
        return finding

    return tuple(map(avoid_broken, linked))


def _broken(state: ClusterState, linked: tuple[Finding, ...]) -> dict[str, str]:
    """Return the check that explains why a member cannot start, by row key."""
    silent = {row.key for row in state.rows if not row.reading.answered}
    down = (finding for finding in linked if finding.check == "members" and finding.row in silent)
    emptied = {finding.row for finding in linked if finding.code is Code.JOINS_WITHOUT_DATA}
    return {
        finding.row: Code.MEMBER_DATA_LOST.check if finding.row in emptied else finding.follows
        for finding in down
        if finding.follows not in ("", "members", "quorum")
    }


def _judge(state: ClusterState, broken: Mapping[str, str]) -> Verdict:
    without_data = checks_with(Trait.DATA_GONE)
    causes = (
        (key, Absence.NO_DATA if check in without_data else Absence.BLOCKED) for key, check in broken.items()
    )
    return judge(state, frozenset(causes))


def explained_verdict(state: ClusterState) -> Verdict:
    """Return the verdict with the causes that the checks have found for its missing members."""
    return _judge(state, _broken(state, findings(state)))


def _without_planned(state: ClusterState, results: Iterable[Finding]) -> Iterator[Finding]:
    """Replace the problems that a running plan causes with one line about the plan."""
    rows = {row.key for row in state.rows if row.activity is not None}
    if rows:
        yield ok(PLANNED_WORK, sanitize(state.activities, 200))
    for finding in results:
        of_member = finding.row in rows and has_trait(finding, Trait.PLANNED_MEMBER)
        of_cluster = state.as_planned and (
            has_trait(finding, Trait.PLANNED_CLUSTER)
            or (finding.check == "errors" and finding.follows == "leader agreement")
            or (finding.check == "version skew" and finding.severity is Severity.WARNING)
        )
        if not (finding.is_problem and (of_member or of_cluster)):
            yield finding


def _skip_refused(finding: Finding, refused: frozenset[str]) -> Finding:
    allowed = (remedy for remedy in finding.remedies if remedy.key not in refused)
    offered = replace(finding.offering(*allowed), candidates=finding.remedies)
    if offered.remedy or not finding.remedies:
        return offered
    # The commands of the manual fix have not been planned, and are often the refused remedy itself.
    steps = (step if isinstance(step, str) else step.otherwise or step for step in finding.manual)
    return replace(offered, manual=tuple(steps))


_CHECKS: tuple[_Check, ...] = (
    unfinished.unfinished,
    mounts.mounts,
    data_loss.data_loss,
    data_in_use.data_in_use,
    availability.leader,
    availability.quorum,
    availability.members,
    startup.failures,
    startup.damaged_data,
    certificates.certificates,
    settings.settings,
    settings.permissions,
    settings.compaction,
    access.open_ports,
    consistency.identity,
    consistency.revisions,
    placement.voter_count,
    placement.placement,
    availability.advertised,
    availability.learners,
    availability.nodes,
    leftovers.fences,
    storage.disks,
    storage.alarms,
    availability.errors,
    versions.versions,
    consistency.lag,
    storage.database,
    storage.snapshots,
    metrics.performance,
)
"""The checks of each polled state."""
