"""Decides which cluster an interrupted plan belongs to, for `diagnose`, `plans`, `resume` and `undo`.

While a plan waits, its profile can be renamed, its StatefulSet recreated, and its cluster get another ID.
"""

from dataclasses import replace
from datetime import datetime

from etcdtui.model.cluster import ClusterState
from etcdtui.model.identity import share_address, share_uid, sites_differ, was_recreated
from etcdtui.model.location import Location
from etcdtui.ops.arguments.purposes import Purpose
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.engine.records.store import StoredPlan


def belongs_to(entry: StoredPlan, state: ClusterState) -> bool:
    plan = entry.plan
    if plan.is_for(state):
        return True

    is_recorded = any(record.plan == plan.id for node in state.nodes for record in node.operations)
    if is_recorded and not sites_differ(plan.location, state.location):
        return True

    if was_recreated(plan.location.uid, state.location) and not has_inherited_volumes(entry, state):
        return False
    if not is_same_place(plan, state.name, state.location):
        return False
    # The archives of a rebuild stay on the nodes, whichever cluster runs there now.
    is_same_cluster = plan.cluster_id is None or state.cluster_id in (
        None,
        plan.cluster_id,
        plan.new_cluster_id,
    )
    return is_same_cluster or Purpose.REBUILDS in plan.purpose


def is_same_place(plan: Plan, name: str, location: Location) -> bool:
    """Return whether a profile leads to the hosts of a plan, or to a StatefulSet of the same name."""
    planned = plan.location
    if not planned or not location:
        return name == plan.cluster_name
    if share_uid(planned, location):
        return True
    if name == plan.cluster_name and not plan.is_elsewhere(ClusterState(name, location=location)):
        return True

    # Without sites, an address can be a forwarded port that leads to another cluster each time.
    if not planned.sites or (sites_differ(planned, location) and not location.uid):
        return False
    return share_address(planned.renamed(plan.cluster_name, name), location)


def has_inherited_volumes(entry: StoredPlan, state: ClusterState) -> bool:
    """Return whether the StatefulSet has been recreated on volumes that the plan has worked on."""
    if entry.plan.may_lack_nodes:
        return False
    try:
        began = datetime.fromisoformat(entry.saved).timestamp()
    except ValueError:
        return False
    return any(node.inherited_volume and node.inherited_volume <= began for node in state.nodes)


def moved_to(plan: Plan, state: ClusterState) -> Plan:
    """Give a plan that `belongs_to` a cluster its present name and location, which the checks compare."""
    plan = replace(plan, is_ad_hoc=state.is_ad_hoc)
    if plan.cluster_name == state.name and not was_recreated(plan.location.uid, state.location):
        return plan
    return replace(plan, cluster_name=state.name, location=state.location)
