"""Holds back each alert until its problem has lasted for the duration of its rule."""

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings import findings
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.resolution import critical_roots, key_of, missing_voters
from etcdtui.model.findings.rules import Trait, has_trait, rule_for
from etcdtui.model.health import Finding
from etcdtui.model.verdict import judge

_MAX_GAP = 30.0
"""The most seconds that count between two polls. Nothing is known about a pause."""
_MAX_SNAPSHOT_GRACE = 300.0
"""The most seconds after an outage in which an overdue snapshot can be saved without an alert."""


class Problems(NamedTuple):
    """Both are by the key of the alert."""

    present: dict[str, Finding]
    due: dict[str, Finding]


class _Candidate(NamedTuple):
    finding: Finding
    duration: float
    is_covered: bool = False
    """Whether another alert reports it for now. Its timer stands still meanwhile."""


class AlertTimers:
    """The timers of one cluster.

    Args:
        durations: seconds by check, instead of `Rule.alert_after`.
    """

    def __init__(self, durations: Mapping[str, float]) -> None:
        self._durations = durations
        self._polled_at = 0.0
        self._snapshot_grace = 0.0
        self._lasted: dict[tuple[str, frozenset[str]], float] = {}

    def advance(self, state: ClusterState) -> Problems:
        elapsed = min(state.taken_at - self._polled_at, max(_MAX_GAP, 2 * state.refresh))
        self._polled_at = state.taken_at
        self._advance_snapshot_grace(state, elapsed)

        before = self._lasted
        self._lasted = {}

        problems = Problems({}, {})
        for finding, duration, is_covered in self._candidates(state):
            key = key_of(finding)
            # A rollout disturbs one member after the other. Those times must not add up.
            timer = (key, frozenset(() if finding.row or finding.check == "quorum" else finding.members))
            lasted = before.get(timer, 0.0)
            if timer in before and not is_covered:
                lasted += elapsed
            self._lasted[timer] = lasted

            problems.present[key] = finding
            if lasted >= duration and not is_covered:
                problems.due[key] = finding
        return problems

    def _advance_snapshot_grace(self, state: ClusterState, elapsed: float) -> None:
        """No snapshot can be saved in an outage. The grace grows with it, so that elections hide nothing."""
        verdict = judge(state)
        if verdict.service.is_critical or (state.as_planned and not verdict.serves):
            self._snapshot_grace = min(self._snapshot_grace + elapsed, _MAX_SNAPSHOT_GRACE)
        else:
            self._snapshot_grace = max(self._snapshot_grace - elapsed, 0.0)

    def _candidates(self, state: ClusterState) -> Iterator[_Candidate]:
        verdict = judge(state)
        roots = critical_roots(state)

        for finding in missing_voters(state):
            is_covered = verdict.service.is_critical or any(root.check == finding.follows for root in roots)
            yield _Candidate(finding, self._duration_of(finding), is_covered)

        causes = {finding.follows for finding in findings(state) if has_trait(finding, Trait.OUTAGE)}
        for finding in roots:
            duration = self._duration_of(finding)
            if not verdict.serves and (has_trait(finding, Trait.OUTAGE) or finding.check in causes):
                duration = min(duration, self._duration_of(Code.QUORUM_LOST))
            is_covered = finding.check == Code.SNAPSHOT_OVERDUE.check and self._snapshot_grace > 0
            yield _Candidate(finding, duration, is_covered)

    def _duration_of(self, subject: Finding | Code) -> float:
        return self._durations.get(subject.check, rule_for(subject).alert_after)
