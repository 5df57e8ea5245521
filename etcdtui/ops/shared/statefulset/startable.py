"""Keeps a plan from starting pods that must wait."""

from etcdtui.ops.arguments.recovery import EndOperation
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.shared.checks.archived_data import unfinished_rebuild


def check_hold_can_end(facts: Facts) -> Answers:
    """A start lifts the scheduling gate of all pods, which an unfinished restore may still need."""
    plan = facts.plan
    parts = facts.provider.orchestration
    ends_operation = (
        bool(plan.origin) or plan.rebuilds or any(isinstance(step.args, EndOperation) for step in plan.steps)
    )
    is_held = parts and facts.state.unfinished and not ends_operation and parts.pods.is_held()
    if is_held and (veto := unfinished_rebuild(facts.request)):
        yield veto
