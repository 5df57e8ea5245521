"""Decides whether an outage belongs to an action, or is a risk to avoid.

To the runner and to scripts, both are refusals. A review states an intended outage, and asks the operator to
confirm it. If it looked like an error, routine work would teach operators to override errors.
"""

from collections.abc import Sequence

from etcdtui.model.cluster import ClusterState
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.purposes import Purpose
from etcdtui.ops.engine.answers import Answer, Lift, Refusal, refusals_in
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.engine.safety.closing import gives_up_quorum


def intended_outages(plan: Plan, verdicts: Sequence[Answer], state: ClusterState | None) -> list[Refusal]:
    """Return the refusals for an outage that the action cannot avoid, and that the plan itself ends."""
    if plan.pursues(Purpose.FROM_SNAPSHOT) or restarts_only_voter(plan, state):
        return [verdict for verdict in refusals_in(verdicts) if verdict.lift is Lift.CONFIRMATION]
    return []


def restarts_only_voter(plan: Plan, state: ClusterState | None) -> bool:
    if state is None or not state.members_known or len(state.voters) != 1:
        return False
    return plan.has(Trait.STARTS | Trait.RESTARTS) and not gives_up_quorum(plan, state)
