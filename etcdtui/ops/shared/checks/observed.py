"""The preconditions that the polled cluster is complete, and is the one for which the plan was made."""

from dataclasses import replace

from etcdtui.model.cluster import ClusterState
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.cluster import (
    Settled,
)
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.plan import Plan, with_guard
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.engine.safety.identity import identity_answers


def check_identity(facts: Facts) -> Answers:
    """Refuse another cluster, or a membership that has changed since planning."""
    yield from identity_answers(facts.plan, facts.state, facts.index)


def check_settled(facts: Facts) -> Answers:
    """Refuse a plan that may be based on a part of the cluster."""
    if recorded := _recorded_timeout(facts.plan):
        yield Refusal(f"the plan may be incomplete: {sanitize(recorded.timeout)}", Lift.WAIVER)
    elif _lacks_results(facts.plan, facts.state):
        yield Refusal(facts.state.timeout_sentence(), Lift.WAIVER)


def record_timeout(plan: Plan, state: ClusterState) -> Plan:
    """Record that a plan was made from an incomplete state. Results that arrive later do not correct it."""
    if not _lacks_results(plan, state) or _recorded_timeout(plan):
        return plan
    return replace(plan, steps=with_guard(plan.steps, Settled(state.timeout_sentence())))


def _lacks_results(plan: Plan, state: ClusterState) -> bool:
    return bool(state.timed_out) and not all(step.has(Trait.SAVES_SNAPSHOT) for step in plan.steps)


def _recorded_timeout(plan: Plan) -> Settled | None:
    for step in plan.steps:
        for check in step.guards:
            if isinstance(check, Settled) and check.timeout:
                return check
    return None
