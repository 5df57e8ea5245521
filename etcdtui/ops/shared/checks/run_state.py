"""The preconditions for the process of a step's node."""

from etcdtui.model.cluster import ClusterState, Node
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.nodes import NodeNotBack, NodeRunning, NodeStopped
from etcdtui.ops.engine.answers import Answer, Lift, Pass, Refusal
from etcdtui.ops.engine.node_text import describe_node, node_detail
from etcdtui.ops.engine.preconditions import Answers, Facts


def _node(name: str, state: ClusterState) -> Node | Answer:
    """Return the node that a check refers to, or a refusal if it does not exist or its state is outdated."""
    node = state.node(name)
    if state.provider_error:
        reason = f"the nodes could not be listed: {sanitize(state.provider_error)}"
        return Refusal(reason, Lift.WAIVER if node is not None else Lift.REPAIR)
    return node or Refusal(f"node {sanitize(name)} no longer exists")


def check_node_running(facts: Facts) -> Answers:
    """Refuse if the node's process has exited."""
    node = _node(facts.arguments(NodeRunning).node, facts.state)
    if isinstance(node, Answer):
        yield node
    elif node.run_state.has_ended:
        yield Refusal(f"{sanitize(node.name)} is not running{node_detail(node)}")
    else:
        yield Pass(describe_node(node))


def check_node_stopped(facts: Facts) -> Answers:
    """Refuse if the node has a process, even a frozen one."""
    node = _node(facts.arguments(NodeStopped).node, facts.state)
    if isinstance(node, Answer):
        yield node
    elif node.run_state.has_process:
        yield Refusal(f"{sanitize(node.name)} is already {node.run_state}{node_detail(node)}")
    else:
        yield Pass(describe_node(node))


def check_node_not_back(facts: Facts) -> Answers:
    """Refuse if the node's member responds and has a leader again."""
    name = facts.arguments(NodeNotBack).node
    node = _node(name, facts.state)
    if isinstance(node, Answer):
        yield node
        return

    row = facts.state.row_of_node(node.name)
    status = row.reading.answer if row is not None else None
    if node.run_state.has_process and status is not None and status.leader:
        yield Refusal(f"{sanitize(node.name)} is already running{node_detail(node)}")
    else:
        yield Pass(describe_node(node))
