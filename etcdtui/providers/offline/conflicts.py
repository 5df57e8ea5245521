"""Finds stored data that must not run beside a serving cluster, or beside the data of other nodes."""

from collections.abc import Mapping
from functools import partial

from etcdtui.model.cluster import ClusterState
from etcdtui.model.releases.versions import parse_version
from etcdtui.model.state.quorum import quorum_of
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.providers.base import Provider
from etcdtui.providers.offline.data_dir import StoredData

KEEP_ONE = "start the nodes of the cluster to keep one by one, then replace the others"


def conflict_with_serving(provider: Provider, node: str, data: StoredData, state: ClusterState) -> str:
    """Return the conflict of a node's data with the serving cluster; empty without either."""
    leader = next((status for status in state.answers if status.is_leader and status.cluster_id), None)
    if leader is None or data.empty:
        return ""

    name = sanitize(node)
    serving = {
        status.member_id: row.name for row, status in state.answering if status.leader == leader.member_id
    }
    if data.cluster_id != leader.cluster_id:
        other = f"cluster {leader.cluster_id:x} serves on {name_list(serving.values())}"
        return f"{name} has the data of cluster {data.cluster_id:x}, but {other}"

    # etcd exits as soon as any peer answers that it has been removed.
    marked = [member for member in serving if member in data.removed]
    evicted = name_list([serving[member] for member in marked])
    if any(member not in dict(data.peers) for member in marked):
        return f"{name} has been recovered as a cluster of its own, and would evict {evicted}"
    # etcd 3.5.36 also marks current members, if it replays their joins on a database of 3.4.
    if marked and not _ignores_marks(provider, node):
        return f"the database of {name} wrongly marks {evicted} as removed, which etcd 3.6 enforces"

    listed = {member.id for member in state.members}
    if state.members_known and not state.members_error and data.member_id not in listed:
        return f"{name} has the data of member {data.member_id:x}, which the cluster has removed"
    return ""


def _ignores_marks(provider: Provider, node: str) -> bool:
    """Return whether a node is known to start an etcd that reads the membership from its v2 store."""
    if provider.lifecycle is None:
        return False

    release = attempt(partial(provider.lifecycle.node_release, node))
    version = None if isinstance(release, Unknown) else parse_version(release)
    return version is not None and version < (3, 6, 0)


def rival_clusters(held: Mapping[str, StoredData]) -> str:
    """Describe two groups of nodes that could each elect a leader of their own; empty if there are none."""
    groups = {name: group for name in held if (group := _electorate(held[name], held))}
    for name, group in groups.items():
        for other, rivals in groups.items():
            if set(group).isdisjoint(rivals) and reject_each_other(held[name], held[other]):
                first = f"{name_list(group)} ({held[name].sentence()})"
                second = f"{name_list(rivals)} ({held[other].sentence()})"
                return f"two clusters would start: one on {first}, and one on {second}"
    return ""


def _electorate(data: StoredData, held: Mapping[str, StoredData]) -> list[str]:
    """Return the nodes that may vote for a member, if they are a quorum of its stored membership."""
    peers = dict(data.peers)
    names = [
        name
        for name, other in held.items()
        if other.member_id in peers and not reject_each_other(data, other)
    ]
    return names if len(names) >= quorum_of(data.members) else []


def reject_each_other(one: StoredData, other: StoredData) -> bool:
    is_removed = one.member_id in other.removed or other.member_id in one.removed
    return is_removed or one.cluster_id != other.cluster_id
