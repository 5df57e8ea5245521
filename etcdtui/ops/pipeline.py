"""The safety passes that every plan goes through before its review, whatever its `Mode`.

A pass adds steps, guards or notes, or raises an error that refuses the plan. It must be idempotent, because
the steps of a resumed plan have been through it before.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from typing import Literal, Protocol

from etcdtui.model.cluster import ClusterState
from etcdtui.model.unknown import Unknown
from etcdtui.ops.actions.nodes.start_stop import stopped_first
from etcdtui.ops.engine import guards
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import only_reads
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.preconditions import Facts, Moment, review
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.ops.engine.safety.expectations import with_expectations
from etcdtui.ops.preconditions import PRECONDITIONS
from etcdtui.ops.reach import adapt_to_nodes
from etcdtui.ops.shared.cleanup.removal import with_hand_back
from etcdtui.ops.shared.clients.dependent_plans import with_dependents
from etcdtui.ops.shared.clients.patroni import with_patroni
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.ops.shared.copies.reviewed import with_data_seen
from etcdtui.ops.shared.nodes.data_checks import unread_warning
from etcdtui.ops.shared.statefulset.owner_plans import with_owner_warnings
from etcdtui.providers.base import Provider


class DataChecks(Protocol):
    """The part of the session that protects the only copy of the data."""

    def check_data(self, state: ClusterState, depth: Literal["quiet", "planning"]) -> ClusterState:
        """Return a state with its `data_loss` up to date. Later states have it too."""

    def unread_data(self) -> Mapping[str, Unknown]:
        """Return the nodes whose data the last check could not compare."""


@dataclass(frozen=True, slots=True)
class Situation:
    """The facts from which the passes decide."""

    request: Request
    data: DataChecks
    copies: CopyReader
    unreadable_records: tuple[str, ...] = ()
    """The errors from reading the records of the cluster's earlier data."""
    interrupted: InterruptedPlan | None = None
    """The plan that is resumed, undone or planned again."""
    executed: tuple[Step, ...] = ()
    """The steps that come before the plan's own, if it resumes another."""
    is_data_checked: bool = False
    """Whether the planner needed `ClusterState.data_loss`, so that it is up to date."""

    @property
    def state(self) -> ClusterState:
        return self.request.state

    @property
    def provider(self) -> Provider:
        return self.request.provider

    def facts(self, plan: Plan) -> Facts:
        return Facts(
            plan, plan.steps, self.request, self.copies, Moment.REVIEW, self.interrupted, self.executed
        )


def _with_patroni(plan: Plan, now: Situation) -> Plan:
    reader = now.request.reader
    return plan if reader is None else with_patroni(plan, now.state, reader)


def _check_data(plan: Plan, now: Situation) -> Plan:
    """Update `ClusterState.data_loss` for the guards, and warn about the data that could not be read."""
    if not guards.depends_on_data(plan):
        return plan
    if not now.is_data_checked:
        now.data.check_data(now.state, "quiet" if only_reads(plan.steps) else "planning")
    if only_reads(plan.steps):
        return plan
    warnings = (unread_warning(*node) for node in now.data.unread_data().items())
    return replace(plan, notes=(*plan.notes, *warnings))


def _with_expectations(plan: Plan, now: Situation) -> Plan:
    stale = (*now.interrupted.done, *now.interrupted.entry.plan.steps) if now.interrupted else ()
    return with_expectations(plan, now.state, now.provider, stale)


PASSES: tuple[Callable[[Plan, Situation], Plan], ...] = (
    # These can add steps.
    lambda plan, now: stopped_first(plan, now.state, now.provider),
    lambda plan, now: adapt_to_nodes(plan, now.request),
    lambda plan, now: with_owner_warnings(plan, now.provider, now.state),
    lambda plan, now: with_dependents(plan, now.provider, now.state, now.executed),
    lambda plan, now: with_hand_back(plan, now.interrupted, now.provider),
    # These judge the final steps.
    _with_patroni,
    _check_data,
    lambda plan, now: with_data_seen(plan, now.copies),
    _with_expectations,
    lambda plan, now: review(PRECONDITIONS, now.facts(plan)),
    lambda plan, now: guards.with_unreadable_records(plan, now.state, now.unreadable_records),
    lambda plan, now: guards.record_timeout(plan, now.state),
)


def make_safe(plan: Plan, situation: Situation) -> Plan:
    """Return the plan for the review. Raises UsageError, GuardRefused or ProviderError."""
    for safety_pass in PASSES:
        plan = safety_pass(plan, situation)
    return replace(plan, notes=tuple(dict.fromkeys(plan.notes)))
