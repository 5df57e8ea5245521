"""Compares a saved plan with the plan that is made from it today."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState
from etcdtui.model.unknown import split
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.maintenance import Defragment
from etcdtui.ops.arguments.nodes import RestartNode, StartNode, StopNode
from etcdtui.ops.arguments.purposes import Purpose
from etcdtui.ops.arguments.recovery import CopyData, ForceNewCluster, SaveV2Keys
from etcdtui.ops.engine.action import Action
from etcdtui.ops.engine.executors import only_reads
from etcdtui.ops.engine.node_data import read_data
from etcdtui.ops.engine.plan import Plan
from etcdtui.providers.base import Provider

_DISRUPTS = Trait.STOPS | Trait.RESTARTS | Trait.CHANGES_MEMBERS


class _Change(NamedTuple):
    verb: str
    node: str
    member: int | None


def has_same_steps(action: Action, saved: Plan, new: Plan, state: ClusterState, provider: Provider) -> bool:
    """Return whether two plans make the same changes. Members of equal rank may have swapped their turns.

    The order of such members depends on the release, and on the order of the hosts in the profile.
    """
    before = _outline(saved, saved)
    now = _outline(new, saved)
    if before == now:
        return True
    if _by_node(before, state) != _by_node(now, state):
        return False
    logs: dict[str, object] = {}
    if action.starts_by_log:
        held, unread = split(read_data(provider, [change.node for change in now if change.node]))
        logs = {name: data.progress for name, data in held.items()} | {name: name for name in unread}
    disruptive = {StopNode.verb, Defragment.verb, *(step.verb for step in new.steps if step.has(_DISRUPTS))}
    return _turns(before, disruptive, logs, state) == _turns(now, disruptive, logs, state)


def _place(change: _Change, state: ClusterState) -> str | int | None:
    """Return the node of a change, or else its member. None if it applies to the cluster."""
    row = state.row_of_member(change.member) if change.member else None
    return change.node or (row.node.name if row and row.node else change.member)


def _by_node(changes: Sequence[_Change], state: ClusterState) -> dict[object, list[_Change]]:
    """Return the changes that each node goes through, including the cluster-wide changes."""
    places = [_place(change, state) for change in changes]
    pairs = list(zip(places, changes, strict=True))
    return {node: [change for place, change in pairs if place in (node, None)] for node in places}


def _turns(
    changes: Sequence[_Change], disruptive: set[str], logs: Mapping[str, object], state: ClusterState
) -> list[object]:
    """Return the changes whose order matters, with the rank of each member instead of its name."""
    turns: list[object] = []
    for verb, node, member in changes:
        row = state.row_of_node(node) if node else state.row_of_member(member or 0)
        if verb == StartNode.verb:
            turns.append((verb, logs.get(node)))
        elif verb in disruptive:
            turns.append(
                (verb, (row.member_id == state.leader_id, row.reading.answered) if row else (node, member))
            )
    return turns


def _outline(plan: Plan, saved: Plan) -> list[_Change]:
    """Return the changes that a plan makes, for a comparison with the saved plan.

    Titles and checks are omitted: they differ between releases.
    """
    # A plan may now keep v2 keys that it used to drop, but not the reverse.
    may_save_v2 = not any(isinstance(step.args, SaveV2Keys) for step in saved.steps)
    optional = (
        step
        for step in plan.steps
        if step.has(Trait.AUXILIARY) or (may_save_v2 and isinstance(step.args, SaveV2Keys))
    )
    ignored = {step.verb for step in optional}
    changing = [step for step in plan.steps if step.verb not in ignored and not only_reads([step])]
    # A saved step that names no member matches a step of any member.
    unbound = {step.verb for step in saved.steps if step.member is None}
    changes = [
        _Change(verb, step.node, None if verb in unbound else step.member)
        for step in changing
        # Released versions restart a static pod in two steps.
        for verb in ((StopNode.verb, StartNode.verb) if isinstance(step.args, RestartNode) else (step.verb,))
    ]
    survivor = next(
        (step.node for step in changing if isinstance(step.args, (CopyData, ForceNewCluster))), None
    )
    if Purpose.FROM_SURVIVOR not in plan.purpose or survivor is None:
        return changes
    # Releases rebuild the survivor in different ways, and archive the other nodes before or after that.
    return [_Change("recover", survivor, None), *sorted((c for c in changes if c.node != survivor), key=repr)]
