"""Chooses the planner of a provider."""

from etcdtui.ops.shared.planners.hosts import HostPlanner
from etcdtui.ops.shared.planners.statefulsets import StatefulSetPlanner
from etcdtui.providers.base import Provider

Planner = HostPlanner | StatefulSetPlanner


def planner_for(provider: Provider) -> Planner:
    parts = provider.orchestration
    return HostPlanner(provider) if parts is None else StatefulSetPlanner(provider, parts)
