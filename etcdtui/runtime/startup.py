"""Prepares a cluster for the console by connecting to it or, for a local cluster, starting its nodes."""

from etcdtui import paths
from etcdtui.model.cluster import ClusterState
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.ops.engine.resume import interrupted_plans
from etcdtui.providers.base import Provider
from etcdtui.providers.factory import OpenedProvider
from etcdtui.runtime.polling.unfinished import was_seen_repaired


def prepare(opened: OpenedProvider) -> str:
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
    state = ClusterState(
        provider.name, location=provider.observer.location(), former_names=provider.former_names
    )
    for plan in interrupted_plans(PlanStore(paths.plans_dir()), state):
        if was_seen_repaired(paths.plans_dir(), plan.id):
            continue
        # Some nodes may have the old cluster's data, and others the new cluster's.
        if any(step.has(Trait.FOUNDS | Trait.NEEDS_CLUSTER_DATA) for step in plan.executed):
            return plan.title
    return ""
