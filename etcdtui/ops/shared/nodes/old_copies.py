"""Recognizes found data that is older than what its member has acknowledged to the leader."""

from contextlib import closing

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, OptionNeeded
from etcdtui.model.cluster import ClusterState
from etcdtui.model.text import sanitize
from etcdtui.providers.base import Provider
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.suggestions import Option


def refuse_old_copy(provider: Provider, state: ClusterState, node: str, data: StoredData) -> None:
    """Raise OptionNeeded if the leader proves that found data is only an old copy.

    etcd exits at the leader's first heartbeat then. A leader knows only the acknowledgements of its term.
    """
    leader = state.leader_row
    hosts = provider.host_access
    if leader is None or hosts is None or hosts.proposal(node) is None:
        return

    acknowledged = 0
    with suppress(EtcdtuiError), closing(provider.dial(leader.endpoint)) as api:
        acknowledged = api.acknowledged_indexes(state.timeout).get(data.member_id, 0)

    last = max(data.raft_index, data.committed)
    if acknowledged > last:
        copy = f"{sanitize(data.path)} is an old copy: it ends at raft index {last}"
        option = Option("data_dir", placeholder="DIR", command="start")
        raise OptionNeeded(
            f"{copy}, but {sanitize(node)} has acknowledged {acknowledged}",
            f"name its newer data with {option}; if that is lost, replace the member",
        ).with_option(option)
