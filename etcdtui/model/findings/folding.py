"""Folds problems under the problems that explain them, so that each cause has one fix."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.fates import can_explain, outcome_of
from etcdtui.model.findings.rules import Effects, Trait, has_trait, priority, rule_for
from etcdtui.model.health import Finding
from etcdtui.model.state.events import Severity


def _is_down_from(state: ClusterState, cause: Finding, finding: Finding) -> bool:
    rows = (row for row in state.rows if row.key == cause.row)
    return finding.row == cause.row and all(can_explain(cause, outcome_of(row)) for row in rows)


_MEMBER_IS_DOWN = Effects({"members"}, _is_down_from)
"""A member with a critical problem or without data is down because of that, so a start would fail."""


class Claim(NamedTuple):
    """A problem, and the problems that it explains."""

    root: Finding
    effects: Effects


def claims_of(findings: Iterable[Finding]) -> list[Claim]:
    """Return the claims that the rules declare, the most urgent first."""
    problems = [finding for finding in findings if finding.is_problem]
    by_priority = sorted(problems, key=priority)
    declared = [Claim(root, effects) for root in by_priority if (effects := rule_for(root).explains)]
    return declared + [
        Claim(root, _MEMBER_IS_DOWN)
        for root in problems
        if root.row and not root.follows and not has_trait(root, Trait.OUTAGE)
        if root.severity is Severity.CRITICAL or has_trait(root, Trait.DATA_GONE)
    ]


def fold(state: ClusterState, findings: Iterable[Finding], claims: Sequence[Claim]) -> tuple[Finding, ...]:
    """Mark the consequences of each claim, which lose their own advice. The first claim on a problem wins."""
    for root, effects in reversed(claims):
        findings = tuple(_apply(state, root, effects, findings))
    return tuple(findings)


def _apply(
    state: ClusterState, root: Finding, effects: Effects, findings: Iterable[Finding]
) -> Iterator[Finding]:
    for finding in findings:
        kinds = {finding.check, finding.code}
        if not finding.is_problem or not effects.reaches(state, root, finding):
            yield finding
        elif kinds & effects.suspends:
            yield finding.offering()
        elif kinds & effects.replaces:
            continue
        elif effects.kinds is None or kinds & effects.kinds:
            effect = finding.caused_by(root.check)
            yield replace(effect, root=root.identity) if effects.is_final else effect
        else:
            yield finding
