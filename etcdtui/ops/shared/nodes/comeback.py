"""Keeps a plan from stopping a node that would not come back, with its data, into this cluster."""

from collections.abc import Mapping, Sequence

from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.comeback import Lack, Obstacle, Origin
from etcdtui.model.state.quorum import after_losing
from etcdtui.model.text import name_list, sanitize
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.members import ReplaceVolume
from etcdtui.ops.engine.answers import KEEPS_DATA, Lift, Refusal
from etcdtui.ops.engine.assurances import Assurance, Stake
from etcdtui.ops.engine.plan import all_args
from etcdtui.ops.engine.preconditions import Answers, Facts, optional
from etcdtui.ops.engine.stakes import nodes_at_stake
from etcdtui.ops.shared.nodes.pod_repairs import is_avoided
from etcdtui.ops.shared.nodes.repairs import is_repaired


def check_comeback(facts: Facts) -> Answers:
    """Ask about each node that the steps stop, or create again with an empty volume."""
    inspector = facts.provider.inspector
    ask = inspector.polled_comebacks if facts.is_diagnosis else inspector.comebacks
    stopped = nodes_at_stake(facts.steps, Stake.STOP, facts.state)
    replaced = (step.node for step in all_args(facts.steps, ReplaceVolume))
    names = list(dict.fromkeys((*stopped, *replaced)))
    if ask is None or not names or facts.plan.removes_cluster:
        return

    hindered: dict[Obstacle, list[str]] = {}
    comebacks = ask(names, facts.state)
    for name, comeback in comebacks.items():
        yield Assurance(Stake.STOP, name, comeback.keeps_data)
        for obstacle in comeback.obstacles:
            is_gone = obstacle.origin is Origin.NODE and is_repaired(obstacle, name, facts)
            if not (is_gone or is_avoided(obstacle, name, facts)):
                hindered.setdefault(obstacle, []).append(name)

    yield from map(optional, dict.fromkeys(fact for found in comebacks.values() for fact in found.unread))
    losses = {obstacle: nodes for obstacle, nodes in hindered.items() if obstacle.lack is Lack.DATA}
    yield from _refuse_losses(losses, facts.state)
    for obstacle, nodes in hindered.items():
        if obstacle not in losses:
            yield _refuse_stop(obstacle, nodes, facts)


def _refuse_losses(losses: Mapping[Obstacle, Sequence[str]], state: ClusterState) -> Answers:
    """A waiver is enough if the other voters keep a quorum, because they then have all writes."""
    rows = [row for nodes in losses.values() for row in map(state.row_of_node, nodes) if row is not None]
    is_covered = state.members_known and after_losing(state, rows).has_quorum

    # Each pod has its own PVC, so one mistake gives several reasons.
    groups: dict[Obstacle, list[Obstacle]] = {}
    for obstacle in losses:
        kind = obstacle if obstacle.origin is Origin.NODE else obstacle._replace(reason="")
        groups.setdefault(kind, []).append(obstacle)

    for obstacle, *others in groups.values():
        nodes = list(dict.fromkeys(name for each in (obstacle, *others) for name in losses[each]))
        reason = obstacle.reason + ("; likewise for the others" if others else "")
        lift = Lift.WAIVER
        if not is_covered:
            # Without any volume, not even a restore brings the cluster back.
            lift = Lift.REPAIR if obstacle.origin is Origin.EPHEMERAL else Lift.DATA_LOSS
        verb = "would" if obstacle.is_certain else "may"
        text = f"the data of {name_list(nodes)} {verb} be lost: {reason}; {obstacle.remedy}"
        yield Refusal(sanitize(text, 700), lift, check=KEEPS_DATA, subjects=tuple(nodes))


def _refuse_stop(obstacle: Obstacle, nodes: Sequence[str], facts: Facts) -> Refusal:
    verb = "would" if obstacle.is_certain else "may"
    text = sanitize(f"{name_list(nodes)} {verb} not come back: {obstacle.reason}", 700)
    remedy = sanitize(obstacle.remedy, 400)
    # The operator may want a node stopped although it cannot start.
    if obstacle.is_certain and facts.plan.has(Trait.STARTS | Trait.RESTARTS):
        return Refusal(text, hint=f"nothing was stopped; first {remedy}")
    return Refusal(f"{text}; first {remedy}", Lift.WAIVER, subjects=tuple(nodes))
