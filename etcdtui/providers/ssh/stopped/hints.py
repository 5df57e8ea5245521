"""Reads the other members from a node's data or settings, for when no member list can be requested."""

from typing import NamedTuple

from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.model.cluster import Member
from etcdtui.model.settings.urls import cluster_entries
from etcdtui.providers.offline.members import StoredCluster, read_cluster
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.settings.addresses import with_host
from etcdtui.providers.ssh.naming import addresses_of
from etcdtui.providers.ssh.peers import MAX_PEERS, is_peer_url
from etcdtui.providers.ssh.stopped.copies import files_at


class MemberHint(NamedTuple):
    """A member list that may be outdated."""

    members: tuple[Member, ...] = ()
    """Empty if it is unknown. Members from the settings have no ID."""
    cluster_id: int = 0
    progress: tuple[int, int] = (0, 0)
    """The last raft term and index of the data."""


def read_hint(host: EtcdHost, *, may_ask: bool) -> MemberHint:
    """Return the members in a host's data, or else in its settings.

    Args:
        may_ask: whether to ask for the sudo password if nothing is known without it.
    """
    hint = _from_data(host) or _from_settings(host)
    shell = host.shell
    if not hint.members and may_ask and not shell.has_passwordless_root() and shell.unlock():
        with suppress(ProviderError):
            host.probe(full=True)
            return read_hint(host, may_ask=False)

    valid = (
        member for member in hint.members if member.peer_urls and all(map(is_peer_url, member.peer_urls))
    )
    return hint._replace(members=tuple(valid)[:MAX_PEERS])


def _from_data(host: EtcdHost) -> MemberHint | None:
    etcd = host.etcd
    if etcd.found is not None and etcd.found.stored.members:
        # The operator may still have to choose among its directories.
        return _of(etcd.found.stored)
    if not etcd.data_dir.startswith("/"):
        return None

    with suppress(ProviderError):
        stored = read_cluster(host.name, files_at(host, etcd.data_dir, etcd.wal_dir))
        if stored.members:
            return _of(stored)
    return None


def _of(stored: StoredCluster) -> MemberHint:
    return MemberHint(stored.members, stored.data.cluster_id, stored.data.progress)


def _from_settings(host: EtcdHost) -> MemberHint:
    etcd = host.etcd
    urls: dict[str, tuple[str, ...]] = {}
    for name, url in cluster_entries(etcd.settings.get("initial-cluster", "")):
        urls[name] = (*urls.get(name, ()), url)

    if len(urls) > 1:
        return MemberHint(tuple(_guessed(host, name, peer_urls) for name, peer_urls in urls.items()))

    # kubeadm's first control plane and a hardened member list only themselves, whatever their cluster's size.
    has_joined = etcd.settings.get("initial-cluster-state") == "existing"
    uses_discovery = any(name.startswith("discovery") and value for name, value in etcd.settings.items())
    if not etcd.peer_urls or has_joined or uses_discovery or etcd.is_pod or etcd.server:
        return MemberHint()
    return MemberHint((Member(0, etcd.member_name, etcd.peer_urls),))


def _guessed(host: EtcdHost, name: str, peer_urls: tuple[str, ...]) -> Member:
    """The other members probably have this one's client port."""
    member = Member(0, name, peer_urls)
    with suppress(ValueError):
        urls = (
            with_host(url, address) for url in host.etcd.client_urls[:1] for address in addresses_of(member)
        )
        return Member(0, name, peer_urls, tuple(urls)[:1])
    return Member(0, name)
