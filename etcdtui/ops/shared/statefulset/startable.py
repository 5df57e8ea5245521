"""Keeps a plan from deleting a pod that would not come back, and from starting pods that must wait."""

from collections.abc import Iterator, Sequence

from etcdtui.model.cluster import ClusterState
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.nodes import KillNode, RestartNode, StopAll, StopNode
from etcdtui.ops.arguments.recovery import EndOperation
from etcdtui.ops.arguments.rolling import RestartWithVersion
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.plan import Step, all_args
from etcdtui.ops.engine.preconditions import Answers, Facts, optional
from etcdtui.ops.shared.checks.archived_data import unfinished_rebuild
from etcdtui.ops.shared.clients.dependent_plans import retires_node
from etcdtui.providers.parts.orchestration import Orchestration


def check_pods_return(facts: Facts) -> Answers:
    """Check that Kubernetes would create and start the pods again that the steps stop."""
    plan = facts.plan
    provider = facts.provider
    state = facts.state
    if not (parts := provider.orchestration):
        return

    names = list(dict.fromkeys(_deleted_pods(facts.steps, parts, state)))
    stopped = [step.node for step in facts.steps if step.is_a(StopNode) and _keeps_pod(parts, step.node)]
    # The other plans change the template or the data, which may be the repair.
    restarts_only = (
        not plan.clusters
        and not plan.rebuilds
        and all(step.is_a(RestartNode) for step in plan.steps if step.has(Trait.RESTARTS))
    )
    reasons = list(filter(None, map(parts.pods.template_problem, names if restarts_only else ())))[:1]
    image = next((change.image for change in all_args(plan.steps, RestartWithVersion)), "")
    if not facts.is_diagnosis:
        pods = name_list([*names, *stopped])
        refusals = parts.pods.creation_problems(names, image) if names else ()
        missing = parts.pods.missing_objects([*names, *stopped]) if pods else ()
        for verb, problem in (*(("create", r) for r in refusals), *(("start", m) for m in missing)):
            if isinstance(problem, Unknown):
                yield optional(problem.about(f"whether Kubernetes would {verb} {pods} again"))
                continue
            text = sanitize(f"Kubernetes would not {verb} {pods} again: {problem.reason}", 700)
            # The operator may want pods stopped although they cannot start.
            if problem.is_certain and plan.has(Trait.STARTS | Trait.RESTARTS):
                yield Refusal(text, hint=f"nothing was stopped; {problem.remedy} first")
            reasons.append(text)
    for reason in reasons:
        yield Refusal(reason, Lift.WAIVER)


def check_hold_can_end(facts: Facts) -> Answers:
    """A start lifts the scheduling gate of all pods, which an unfinished restore may still need."""
    plan = facts.plan
    parts = facts.provider.orchestration
    ends_operation = bool(plan.origin) or plan.rebuilds or any(step.is_a(EndOperation) for step in plan.steps)
    is_held = parts and facts.state.unfinished and not ends_operation and parts.pods.is_held()
    if is_held and (veto := unfinished_rebuild(facts.request)):
        yield veto


def _deleted_pods(steps: Sequence[Step], parts: Orchestration, state: ClusterState) -> Iterator[str]:
    """Yield the pods that have to be created again, during the plan or for a later start."""
    retired = {step.node for step in steps if retires_node(step)}
    for step in steps:
        if step.is_a(StopAll):
            yield from (node.name for node in state.nodes)
        elif step.node and (step.has(Trait.RESTARTS) or step.is_a(KillNode)):
            yield step.node
        elif step.is_a(StopNode) and step.node not in retired:
            yield from () if _keeps_pod(parts, step.node) else [step.node]


def _keeps_pod(parts: Orchestration, node: str) -> bool:
    return bool(parts.pods.in_place_notes(node)) and not parts.replicas.manages_members()
