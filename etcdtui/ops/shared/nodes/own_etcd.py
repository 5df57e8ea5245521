"""Checks that the etcd which runs on a node is its member, before a start counts as done."""

from etcdtui.errors import CannotPlan
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.ops.engine.node_data import stored_data
from etcdtui.ops.engine.node_text import node_detail
from etcdtui.providers.base import Provider
from etcdtui.suggestions import Command


def require_own_etcd(provider: Provider, state: ClusterState, row: EndpointRow) -> None:
    """Raise CannotPlan if a running node has other IDs than its member, or shows no sign of being it."""
    member, node = row.member, row.node
    if member is None or node is None or provider.host_access is None:
        return

    ids = row.reading.answer or stored_data(provider, node.name)
    name = sanitize(node.name)
    down = f"member {sanitize(member.label)} is down"
    hint = f"see {Command('diagnose')}"
    if isinstance(ids, Unknown) or not ids.member_id:
        if not node.peer_urls and row.reading.status is None:
            raise CannotPlan(f"{down}, and the etcd on {name} has no peer URL{node_detail(node)}", hint)
    elif ids.member_id != member.id or ids.cluster_id not in (0, state.cluster_id):
        other = f"member {ids.member_id:x} of cluster {ids.cluster_id:x}"
        raise CannotPlan(f"{down}, and {name} runs another etcd: {other}{node_detail(node)}", hint)
