"""Finds the steps of a restore that run on all hosts or pods at once, because the cluster is down anyway.

Each node keeps its own step, so that its checks, its audit lines, its status and its undo stay separate.
"""

from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.quorum import quorum_of
from etcdtui.ops.arguments.nodes import StartNode, StopNode
from etcdtui.ops.arguments.recovery import ArchiveData, RestoreNode
from etcdtui.ops.engine.plan import Plan


def companions(plan: Plan, index: int, state: ClusterState) -> list[int]:
    """Return the indexes of the steps that follow a step, and do the same on other nodes."""
    first = plan.steps[index]
    is_restore = any(isinstance(step.args, RestoreNode) for step in plan.steps)
    if not is_restore or not isinstance(first.args, (StopNode, ArchiveData, RestoreNode, StartNode)):
        return []
    nodes = [first.node]
    for step in plan.steps[index + 1 :]:
        if step.verb != first.verb or step.node in nodes:
            break
        nodes.append(step.node)
    if (
        isinstance(first.args, StopNode)
        and (leader := state.leader_row) is not None
        and leader.node is not None
    ):
        if len(nodes) > quorum_of(len(state.voters)):
            # The cluster still serves after this stop.
            return []
        if leader.node.name in nodes:
            # A leader would wait 7 s for a stopping member to take over.
            del nodes[nodes.index(leader.node.name) :]
    return list(range(index + 1, index + len(nodes)))
