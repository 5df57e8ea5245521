"""Guards any plan against Helm, Argo CD, Flux or an operator, which may revert its changes."""

from collections.abc import Iterator
from dataclasses import replace
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState, RunState
from etcdtui.model.notes import Note, NoteKind, Topic, effect, task, warning
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.members import PromoteMember
from etcdtui.ops.arguments.nodes import StartAll, StartNode, StopAll, StopNode
from etcdtui.ops.arguments.rolling import RestartWithVersion, SwitchVersion, VersionChange
from etcdtui.ops.arguments.settings import Reconfigure
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.executors import only_reads
from etcdtui.ops.engine.plan import Plan, all_args
from etcdtui.ops.engine.preconditions import Answers, Facts, Moment
from etcdtui.ops.shared.clients.dependent_plans import retires_node, started_nodes
from etcdtui.providers.base import Provider
from etcdtui.providers.parts.orchestration import Drift, Manager, ObjectOwner, Pods
from etcdtui.suggestions import Command


class _Change(NamedTuple):
    drift: Drift
    harm: str = ""
    """A revert's risk to the quorum or the data; empty if it only takes the change back."""
    is_stop: bool = False
    """Whether its harm is the owner's `Manager.stop_harm`."""


def with_owner_warnings(plan: Plan, provider: Provider, state: ClusterState) -> Plan:
    """Name the owners in the review."""
    if provider.orchestration is None or only_reads(plan.steps) or plan.may_lack_nodes:
        return plan
    owner = provider.orchestration.owner
    changes = list(_changes(plan, state, provider.orchestration.pods))
    lasting = _lasting_notes(plan, owner, state)
    first = [note for note in lasting if note.kind is NoteKind.WARNING]
    last = [note for note in lasting if note not in first]
    for manager in owner.managers(with_policy=bool(changes)):
        if not changes:
            last.append(effect(f"{manager.name} manages this StatefulSet", topic=Topic.OWNER))
        elif manager.advice:
            text = f"{manager.name} manages this StatefulSet and may revert the change: {manager.advice}"
            last[:0] = [] if first and manager.is_manual else [warning(text, topic=Topic.OWNER)]
        else:
            text, is_dangerous = _risk(manager, changes)
            if is_dangerous and not plan.undoes:
                # The refusal of `check_owner_paused` has the details.
                verb = "may be" if isinstance(manager.reverts, Unknown) else "is"
                text = f"{manager.name} {verb} active, and should be paused"
            first.insert(0, warning(text, topic=Topic.OWNER))
            last.append(_afterwards(manager, plan, is_lasting=bool(lasting) and not plan.undoes))
    others = (note for note in plan.notes if note.topic is not Topic.OWNER)
    return replace(plan, notes=(*first, *others, *last))


def _changes(plan: Plan, state: ClusterState, lifecycle: Pods) -> Iterator[_Change]:
    """Yield the plan's departures from the owner's source, the most harmful first."""
    steps = plan.steps
    pods = {node.name for node in state.nodes if node.run_state is not RunState.STOPPED}
    if plan.rebuilds or plan.has(Trait.REPLACES_DATA):
        yield _Change(Drift.REPLICAS, "start the pods before their data is in place")
    if plan.has(Trait.JOINS) or (plan.mode.continues and all_args(steps, PromoteMember)):
        if set(started_nodes(steps)) - pods:
            yield _Change(Drift.REPLICAS, "stop new voters, which can break the quorum")
        if not any(map(retires_node, steps)):
            yield _Change(
                Drift.SETTINGS, "reset the settings with which a pod joins, and may restart the others"
            )
    if any(retires_node(step) and step.node in pods for step in steps):
        yield _Change(Drift.REPLICAS, "start removed pods, which can form a second cluster")
    if any(isinstance(step.args, (RestartWithVersion, SwitchVersion)) for step in steps):
        yield _Change(Drift.SETTINGS, "bring back the old version, which may not start on the data")
    for edit in all_args(steps, Reconfigure):
        is_rollout = any(path.startswith("statefulset/") for path in edit.settings_paths)
        yield _Change(
            Drift.SETTINGS, "restart a pod while the plan has stopped another" if is_rollout else ""
        )

    # No owner resets the image of a pod that is stopped in place.
    scaling = [
        step
        for step in steps
        if isinstance(step.args, (StopNode, StartNode)) and not lifecycle.in_place_notes(step.node)
    ]
    is_stop = bool(all_args(steps, StopAll) or all_args(scaling, StopNode))
    if is_stop or scaling or any(isinstance(step.args, StartAll) or retires_node(step) for step in steps):
        yield _Change(Drift.REPLICAS, is_stop=is_stop)


def _risk(manager: Manager, changes: list[_Change]) -> tuple[str, bool]:
    """Describe the risk from an owner, and return whether a harmful revert must be expected."""
    changes = [change._replace(harm=manager.stop_harm) if change.is_stop else change for change in changes]
    if isinstance(manager.reverts, Unknown):
        reverted = changes
        text = f"may revert the change, and could not be read ({manager.reverts.reason})"
    else:
        reverted = [change for change in changes if change.drift & manager.reverts]
        verb = "will" if reverted and reverted[0].harm else "may"
        text = f"{verb} revert the change" if manager.pause else "must not sync during the plan"
        text += f" ({manager.policy})"
    if harm := (reverted or changes)[0].harm:
        text += f". A sync would {harm}"
    if manager.pause:
        text += f". Pause it first: {', then '.join(manager.pause)}"
        text += f". To resume it afterwards: {', then '.join(manager.resume)}"
    return f"{manager.name} {text}", bool(reverted and harm)


def _afterwards(manager: Manager, plan: Plan, *, is_lasting: bool) -> Note:
    text = f"if you have paused {manager.name}, resume it"
    if is_lasting:
        text += f" only when the change is in {manager.source or 'its source'}"
    elif _leaves_pods_stopped(plan):
        text += " only when all pods run again"
    return task(f"{text}: {', then '.join(manager.resume)}", topic=Topic.OWNER)


def _leaves_pods_stopped(plan: Plan) -> bool:
    switches = [
        step for step in plan.steps if isinstance(step.args, (StopAll, StopNode, StartAll, StartNode))
    ]
    return bool(switches) and isinstance(switches[-1].args, (StopAll, StopNode))


def _lasting_notes(plan: Plan, owner: ObjectOwner, state: ClusterState) -> tuple[Note, ...]:
    """Return the owner's `revert_warnings` if the plan changes the node count, version or files."""
    added = [name for name in started_nodes(plan.steps) if state.node(name) is None]
    removed = [step.node for step in plan.steps if retires_node(step)]
    versions = [change.version for change in all_args(plan.steps, VersionChange)]
    if not (added or removed or versions or any(isinstance(step.args, Reconfigure) for step in plan.steps)):
        return ()
    return owner.revert_warnings(added, removed, versions[-1] if versions else "")


def check_not_reverted(facts: Facts) -> Answers:
    """End a running plan whose earlier steps an owner has reverted.

    A rebuild must stay resumable. Its steps fail if a pod uses the data, and `resume` stops the pods again.
    """
    plan = facts.plan
    parts = facts.provider.orchestration
    is_exempt = plan.undoes or plan.rebuilds or plan.is_mid_rebuild or plan.may_lack_nodes
    if parts is None or is_exempt or facts.moment is Moment.REVIEW:
        return
    if reason := parts.owner.reverted_reason():
        yield Refusal(f"{reason}: pause it, follow {Command('diagnose')}, and make a new plan", Lift.NEW_PLAN)


def check_owner_paused(facts: Facts) -> Answers:
    """Refuse while Argo CD, Flux or an operator would make a harmful revert, or cannot be read."""
    plan = facts.plan
    parts = facts.provider.orchestration
    # An undo returns to the owner's version, and the automatic one cannot ask for consent.
    if parts is None or plan.undoes or plan.may_lack_nodes or facts.is_diagnosis:
        return
    if not (changes := list(_changes(plan, facts.state, parts.pods))):
        return
    for manager in parts.owner.managers(with_policy=True):
        text, is_dangerous = _risk(manager, changes)
        if is_dangerous and not manager.advice:
            yield Refusal(text, Lift.WAIVER)
