"""Prepares a cluster for the console by connecting to it or, for a local cluster, starting its nodes."""

from __future__ import annotations

from etcdtui import paths
from etcdtui.model.cluster import ClusterState
from etcdtui.ops.engine.resume import interrupted_plans
from etcdtui.ops.engine.store import PlanStore
from etcdtui.providers.base import HasClusterIdentity, Provider
from etcdtui.providers.factory import OpenCluster

_MOVED = frozenset({"data.shelve", "data.copy", "node.restore"})
"""Verbs that can leave some nodes with the old cluster's data and others with the new cluster's."""


def prepare(opened: OpenCluster) -> str:
    """Connect or start the nodes, and return a result message. Raises ProviderError.

    Nodes are not started during an unfinished restore, because clients would write data that an undo
    discards.
    """
    if opened.prepare is None:
        return ""
    if opened.starts and (title := _half_replaced(opened.provider)):
        return f"no node was started, because this operation was interrupted: {title}"
    return opened.prepare()


def _half_replaced(provider: Provider) -> str:
    """Return the title of the cluster's interrupted restore or recovery, or an empty string."""
    place = provider.place() if isinstance(provider, HasClusterIdentity) else ""
    for plan in interrupted_plans(PlanStore(paths.plans_dir()), ClusterState(provider.name, place=place)):
        if any(step.verb in _MOVED for step in plan.executed):
            return plan.title
    return ""
