"""Finds the nodes that a saved or interrupted plan refers to.

A host's node name depends on the release, on the profile, and on whether etcd lists its members. So a plan
may use the host's name in the profile, its address, or the name of its member.
"""

from dataclasses import replace
from typing import Any

from etcdtui.errors import PlanStale
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import split
from etcdtui.ops.engine.node_data import read_data
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.providers.base import Provider

_NOT_NODES = (
    "member_name",
    "members",
    "initial_cluster",
    "cluster",
    "names",
    "settings",
    "changes",
    "values",
)
"""Step arguments that contain no node names, although their values can equal one."""
_NODE_OPTIONS = ("node", "only")


def with_current_node_names(plan: Plan, state: ClusterState) -> Plan:
    """Return a plan whose steps, options and target use the names that its nodes have now."""
    current = {word: node.name for node in state.nodes for word in (node.host, *node.other_names)}
    options = {
        key: current.get(value, value) if key in _NODE_OPTIONS else value
        for key, value in plan.options.items()
    }
    # A member name can be any word, so it is replaced only if the plan uses it for a node.
    words = {*_nodes(plan), *(node.host for node in state.nodes)}
    names = {word: name for word, name in current.items() if word in words}

    def rename(value: Any) -> Any:
        if isinstance(value, dict):
            return {
                names.get(key, key): item if key in _NOT_NODES else rename(item)
                for key, item in value.items()
            }
        if isinstance(value, list | tuple):
            return [rename(item) for item in value]
        return names.get(value, value) if isinstance(value, str) else value

    steps = tuple(Step.from_json(rename(step.to_json())) for step in plan.steps)
    row = state.row_by_key(plan.target) or state.find(plan.target.removeprefix("node:"))
    target = row.key if row and plan.target else plan.target
    return replace(plan, steps=steps, options=options, target=target)


def find_target(plan: Plan, state: ClusterState, provider: Provider) -> EndpointRow:
    """Return the row that a saved plan with current node names applies to. Raises PlanStale."""
    if row := state.row_by_key(plan.target):
        return row
    target = sanitize(plan.target, 40)
    if state.members_known or plan.members is None:
        raise PlanStale(f"{target} no longer exists", "make a new plan")
    # Without a member list, only its data shows which member a node runs.
    held, _ = split(read_data(provider, list(filter(state.node, _nodes(plan)))))
    for name, data in held.items():
        if f"{data.member_id:x}" == plan.target and (row := state.row_of_node(name)):
            return row
    raise PlanStale(f"no reachable node of the plan has the data of member {target}", "make a new plan")


def _nodes(plan: Plan) -> set[str]:
    return {step.node for step in plan.steps if step.node}
