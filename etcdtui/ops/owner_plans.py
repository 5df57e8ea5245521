"""Adds warnings to any plan whose changes Helm or another owner would revert."""

from __future__ import annotations

from dataclasses import replace

from etcdtui.model.cluster import ClusterState
from etcdtui.ops import reconfigure
from etcdtui.ops.dependent_plans import retires_node, started_nodes
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.engine.plan_migration import notes_of
from etcdtui.providers.base import Provider
from etcdtui.providers.owned import ADVICE_FOLLOWS, HELM_ADVICE, HasOwner


def with_owner_warnings(plan: Plan, provider: Provider, state: ClusterState) -> Plan:
    """Return the plan with the warnings, if it changes the number of nodes, their version or their files."""
    if not isinstance(provider, HasOwner):
        return plan
    added = [name for name in started_nodes(plan.steps) if state.node(name) is None]
    removed = [step.args["node"] for step in plan.steps if retires_node(step)]
    versions = [step.args["version"] for step in plan.steps if step.verb in ("node.renew", "release.switch")]
    if not (added or removed or versions or any(step.verb == reconfigure.VERB for step in plan.steps)):
        return plan
    lines = provider.revert_warnings(added, removed, versions[-1] if versions else "")
    warnings = [line for line in lines if line != ADVICE_FOLLOWS]
    others = [line for line in plan.consequences if not (warnings and line.endswith(HELM_ADVICE))]
    return replace(plan, notes=notes_of((*warnings, *others, *([ADVICE_FOLLOWS] if lines else ()))))
