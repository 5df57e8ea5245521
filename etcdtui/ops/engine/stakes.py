"""Lists the nodes whose data a plan puts at stake. Each of them needs an `Assurance`."""

from collections.abc import Iterable, Iterator

from etcdtui.model.cluster import ClusterState
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.members import RemoveMember
from etcdtui.ops.engine.assurances import Stake
from etcdtui.ops.engine.plan import Step


def nodes_at_stake(steps: Iterable[Step], stake: Stake, state: ClusterState) -> list[str]:
    """Return the names in the order of the steps. A member without a node has the name of its row."""
    return list(dict.fromkeys(node for kind, node in _stakes(steps, state) if kind is stake))


def _stakes(steps: Iterable[Step], state: ClusterState) -> Iterator[tuple[Stake, str]]:
    """A start risks nothing more if the node serves now, or if the plan sets it up as a new member."""
    steps = list(steps)
    removed = [node for step in steps if _removes(step) for node in _nodes_of(step, state)]
    yield from ((Stake.REMOVAL, node) for node in removed)

    covered = set(removed)
    for step in steps:
        nodes = [node for node in _nodes_of(step, state) if node not in covered]
        if step.has(Trait.STOPS | Trait.RESTARTS):
            yield from ((Stake.STOP, node) for node in nodes)
            covered.update(node for node in nodes if _serves(node, state))
        if step.has(Trait.STARTS | Trait.RESTARTS):
            yield from ((Stake.START, node) for node in nodes if not _serves(node, state))
        if step.has(Trait.JOINS):
            covered.update(nodes)


def _removes(step: Step) -> bool:
    return isinstance(step.args, RemoveMember) or step.has(Trait.NEEDS_MEMBER_DATA)


def _serves(name: str, state: ClusterState) -> bool:
    row = state.row_of_node(name)
    return row is not None and row.reading.answered


def _nodes_of(step: Step, state: ClusterState) -> list[str]:
    if step.has(Trait.ALL_NODES):
        return [node.name for node in state.nodes]
    if step.node:
        node = state.node(step.node)
        return [node.name if node else step.node]
    row = state.row_of_member(step.member or 0)
    return [] if row is None else [row.node.name if row.node else row.name]
