"""Adds warnings to any plan whose changes Helm or another owner would revert."""

from __future__ import annotations

from dataclasses import replace

from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import NoteKind, Topic
from etcdtui.ops.arguments.rolling import RestartWithVersion, SwitchVersion
from etcdtui.ops.arguments.settings import Reconfigure
from etcdtui.ops.clients.dependent_plans import retires_node, started_nodes
from etcdtui.ops.engine.plan import Plan
from etcdtui.providers.base import Provider


def with_owner_warnings(plan: Plan, provider: Provider, state: ClusterState) -> Plan:
    """Return the plan with the warnings, if it changes the number of nodes, their version or their files."""
    if provider.orchestration is None:
        return plan
    added = [name for name in started_nodes(plan.steps) if state.node(name) is None]
    removed = [step.node for step in plan.steps if retires_node(step)]
    changes = (step.args_of(RestartWithVersion) or step.args_of(SwitchVersion) for step in plan.steps)
    versions = [change.version for change in changes if change is not None]
    if not (added or removed or versions or any(step.is_a(Reconfigure) for step in plan.steps)):
        return plan
    notes = provider.orchestration.owner.revert_warnings(added, removed, versions[-1] if versions else "")
    warnings = [note for note in notes if note.kind is NoteKind.WARNING]
    others = [note for note in plan.notes if not (warnings and note.topic is Topic.OWNER)]
    return replace(plan, notes=(*warnings, *others, *(note for note in notes if note not in warnings)))
