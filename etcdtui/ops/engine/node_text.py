"""Describes the state of a node in the results of checks."""

from etcdtui.model.cluster import Node
from etcdtui.model.text import sanitize


def node_detail(node: Node) -> str:
    """Return the service manager's details for a node in parentheses; empty if there are none."""
    return f" ({sanitize(node.detail)})" if node.detail else ""


def describe_node(node: Node) -> str:
    """Describe a node's state, for example ``n1 has failed (exited with 1)``."""
    return f"{sanitize(node.name)} {node.run_state.phrase}{node_detail(node)}"
