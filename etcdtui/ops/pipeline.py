"""Prepares every plan for its review, whatever its `Mode`, in four stages.

1. The `PASSES` add steps or notes. One raises an error only if it cannot plan its steps.
2. The plan records the facts of the review, for the preconditions that compare with it later.
3. The preconditions that read the nodes are asked.
4. The steps record how their nodes are started, as those reads have found it.

All of this must be idempotent, because the steps of a resumed plan have been through it before.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from typing import Literal, Protocol

from etcdtui.model.cluster import ClusterState
from etcdtui.model.unknown import Unknown
from etcdtui.ops.actions.nodes.start_stop import stopped_first
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.assurances import Assurance, Stake
from etcdtui.ops.engine.executors import only_reads
from etcdtui.ops.engine.node_data import unread_warning
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.preconditions import Facts, review
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.ops.engine.safety.expectations import with_expectations
from etcdtui.ops.engine.safety.starts import with_current_starts
from etcdtui.ops.preconditions import PRECONDITIONS
from etcdtui.ops.reach import adapt_to_nodes
from etcdtui.ops.shared.checks.observed import record_timeout
from etcdtui.ops.shared.checks.only_copy import depends_on_data
from etcdtui.ops.shared.cleanup.removal import with_hand_back
from etcdtui.ops.shared.clients.dependent_plans import with_dependents
from etcdtui.ops.shared.clients.patroni import with_patroni
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.ops.shared.copies.reviewed import with_data_seen
from etcdtui.ops.shared.saving.first_snapshot import with_first_snapshot
from etcdtui.ops.shared.statefulset.owner_plans import with_owner_warnings
from etcdtui.providers.base import Provider
from etcdtui.providers.survey import Surveys


class DataChecks(Protocol):
    """The part of the session that protects the only copy of the data."""

    def check_data(
        self, state: ClusterState, depth: Literal["quiet", "planning"], surveys: Surveys
    ) -> ClusterState:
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
    is_reviewed: bool = True
    """False for an automatic undo, which may run only steps that the undone plan's review has covered."""

    @property
    def state(self) -> ClusterState:
        return self.request.state

    @property
    def provider(self) -> Provider:
        return self.request.provider

    def facts(self, plan: Plan) -> Facts:
        return Facts(
            plan,
            plan.steps,
            self.request,
            interrupted=self.interrupted,
            executed=self.executed,
            unreadable_records=self.unreadable_records,
            readers={CopyReader: self.copies},
        )


def _with_patroni(plan: Plan, now: Situation) -> Plan:
    reader = now.request.reader
    return plan if reader is None else with_patroni(plan, now.state, reader)


def _check_data(plan: Plan, now: Situation) -> Plan:
    """Update `ClusterState.data_loss` for the preconditions, and warn about data that could not be read."""
    if not depends_on_data(plan):
        return plan
    if not now.is_data_checked:
        now.data.check_data(now.state, "quiet" if only_reads(plan.steps) else "planning", now.request.surveys)
    if only_reads(plan.steps):
        return plan

    unread = now.data.unread_data().items()
    warnings = (unread_warning(node, why) for node, why in unread)
    question = "whether it has newer data than the leader"
    doubts = (Assurance(Stake.START, node, why.about(question)) for node, why in unread)
    return replace(plan, notes=(*plan.notes, *warnings), assurances=(*plan.assurances, *doubts))


def _record_review(plan: Plan, now: Situation) -> Plan:
    stale = (*now.interrupted.done, *now.interrupted.entry.plan.steps) if now.interrupted else ()
    plan = with_data_seen(plan, now.copies)
    plan = with_expectations(plan, now.state, now.provider, stale)
    return record_timeout(plan, now.state)


PASSES: tuple[Callable[[Plan, Situation], Plan], ...] = (
    # These can add steps.
    lambda plan, now: stopped_first(plan, now.state, now.provider),
    lambda plan, now: adapt_to_nodes(plan, now.request),
    lambda plan, now: with_owner_warnings(plan, now.provider, now.state),
    lambda plan, now: with_dependents(plan, now.provider, now.state, now.executed),
    lambda plan, now: with_hand_back(plan, now.interrupted, now.provider),
    lambda plan, now: with_first_snapshot(plan, now.request, now.interrupted),
    # These describe the final steps.
    _with_patroni,
    _check_data,
)


def make_safe(plan: Plan, situation: Situation) -> Plan:
    """Return the plan for the review. Raises UsageError, GuardRefused or ProviderError."""
    for safety_pass in PASSES:
        plan = safety_pass(plan, situation)

    plan = _record_review(plan, situation)
    plan = review(PRECONDITIONS, situation.facts(plan))
    if not situation.is_reviewed:
        # The operator cannot be asked, and a refusal would leave the change half done.
        return replace(plan, notes=tuple(replace(note, risk=None) for note in plan.notes))

    earlier = situation.interrupted.forward.all_steps if situation.interrupted else ()
    return with_current_starts(plan, situation.provider, earlier)
