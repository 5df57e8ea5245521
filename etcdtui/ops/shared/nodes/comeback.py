"""Keeps a plan from stopping a node that would not come back, with its data, into this cluster."""

from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.comeback import Lack, Obstacle
from etcdtui.model.state.quorum import after_losing
from etcdtui.model.text import name_list, sanitize
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.nodes import KeepsData
from etcdtui.ops.engine.answers import Check, Lift, Refusal
from etcdtui.ops.engine.assurances import Assurance, Stake
from etcdtui.ops.engine.preconditions import Answers, Facts, optional
from etcdtui.ops.engine.stakes import nodes_at_stake


def check_comeback(facts: Facts) -> Answers:
    """Ask about each node that the steps stop."""
    ask = facts.provider.inspector.comebacks
    names = nodes_at_stake(facts.steps, Stake.STOP, facts.state)
    if ask is None or not names or facts.is_diagnosis:
        return

    hindered: dict[Obstacle, list[str]] = {}
    for name, comeback in ask(names, facts.state).items():
        yield Assurance(Stake.STOP, name, comeback.keeps_data)
        yield from map(optional, comeback.unread)
        for obstacle in comeback.obstacles:
            hindered.setdefault(obstacle, []).append(name)

    wiped = [name for obstacle, nodes in hindered.items() if obstacle.lack is Lack.DATA for name in nodes]
    for obstacle, nodes in hindered.items():
        if obstacle.lack is Lack.DATA:
            yield _refuse_loss(obstacle, nodes, wiped, facts.state)
            continue

        text = sanitize(f"{name_list(nodes)} would not come back: {obstacle.reason}", 700)
        # The operator may want a node stopped although it cannot start.
        if obstacle.is_certain and facts.plan.has(Trait.STARTS | Trait.RESTARTS):
            yield Refusal(text, hint=f"nothing was stopped; {obstacle.remedy} first")
        else:
            yield Refusal(f"{text}; {obstacle.remedy} first", Lift.WAIVER, subjects=tuple(nodes))


def _refuse_loss(obstacle: Obstacle, nodes: list[str], wiped: list[str], state: ClusterState) -> Refusal:
    """A waiver is enough if the other voters keep a quorum, because they then have all writes."""
    rows = [row for row in map(state.row_of_node, wiped) if row is not None]
    lift = Lift.WAIVER if state.members_known and after_losing(state, rows).has_quorum else Lift.DATA_LOSS
    text = f"the data of {name_list(nodes)} would be lost: {obstacle.reason}; {obstacle.remedy}"
    return Refusal(sanitize(text, 700), lift, check=Check(KeepsData.check), subjects=tuple(nodes))
