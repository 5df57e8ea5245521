"""Finds the other members of this host's cluster, also while its own etcd is down."""

import re
import socket
from collections.abc import Collection, Iterable, Sequence
from enum import Enum, auto
from typing import NamedTuple
from urllib.parse import urlsplit

from etcdtui.debug_log import suppress
from etcdtui.errors import CannotPlan, ProviderError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.text import sanitize
from etcdtui.providers.offline.data_dir import inspect
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.connection.hop import Status
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.kubeadm.pki_survey import KUBECONFIG_FIELD
from etcdtui.providers.ssh.host.settings.addresses import with_host
from etcdtui.providers.ssh.this_host import resolve

CONNECT_TIMEOUT = 2.0
MAX_PEERS = 16
_URL = re.compile(r"https?://(?:\[[0-9a-fA-F:]+\]|\w[\w.-]*):\d{1,5}", re.ASCII)
# The database, the raft snapshots and the WAL all store members as JSON, so some copy usually survives.
_SEARCH = Script(
    r"""
cat -- "$1"/member/snap/* "${2:-$1/member/wal}"/*.wal 2>/dev/null | tr -cs '!-~' '\n' |
    grep -o '"peerURLs":\[[^]]*\]' | sort -u | head -n 100
""",
    needs="cat grep head sort tr",
)
_API_ENDPOINT = Script(KUBECONFIG_FIELD, 'field_of server "$etc/admin.conf"')


class Peer(NamedTuple):
    name: str
    urls: tuple[str, ...]
    """Its peer URLs."""

    @property
    def address(self) -> str:
        return urlsplit(self.urls[0]).hostname or ""


class _Port(Enum):
    OPEN = auto()
    CLOSED = auto()
    SILENT = auto()


def is_peer_url(text: str) -> bool:
    with suppress(ValueError):
        return bool(_URL.fullmatch(text) and urlsplit(text).port)
    return False


def _others(host: EtcdHost, members: Iterable[Sequence[str]]) -> list[Peer]:
    """Return a peer for each list of URLs that is valid and does not belong to the host."""
    peers = []
    for urls in dict.fromkeys(map(tuple, members)):
        with suppress(ValueError):
            if urls and _URL.match(urls[0]) and set(urls).isdisjoint(host.etcd.peer_urls):
                peers.append(Peer(urlsplit(urls[0]).hostname or "", urls))
    return peers[:MAX_PEERS]


def stored_peers(host: EtcdHost) -> tuple[list[Peer], bool]:
    """Return the other members according to the host's files, and whether that list is exact.

    ``initial-cluster`` is only a fallback: on kubeadm's first control plane, it never lists the others.
    """
    settings = host.etcd.settings
    found = ""
    if host.etcd.data_dir:
        with suppress(ProviderError):
            data = inspect(host.name, host.data_dir.data_files(), wal_members=True)
            if data.peers:
                return _others(host, (urls for member, urls in data.peers if member != data.member_id)), True
        with suppress(ProviderError):
            search = script(_SEARCH, host.etcd.data_dir, host.etcd.wal_dir)
            found = host.files.run(search).text
    entries = (*settings.get("initial-cluster", "").split(","), *found.splitlines())
    # Without a configured peer URL, the host's own entry could not be told from the others.
    return _others(host, map(_URL.findall, entries)) if host.etcd.peer_urls else [], False


def shared_api_endpoint(host: EtcdHost) -> str:
    """See `HostAccess`."""
    with suppress(ProviderError, ValueError):
        server = host.files.run(script(_API_ENDPOINT)).text
        if host.service.is_static_pod and (name := urlsplit(server.strip()).hostname):
            local_addresses = {urlsplit(url).hostname for url in host.etcd.peer_urls} | {"127.0.0.1", "::1"}
            return "" if local_addresses & {name, *resolve(name)} else name
    return ""


def guess_client_urls(host: EtcdHost, *, has_password: bool) -> tuple[str, ...]:
    """Return the likely client URLs of the other members: their addresses with this host's port."""
    peers, is_exact = stored_peers(host)
    # In damaged data, a client's value can look like a member. Only TLS keeps the password from it.
    local_urls = [
        url for url in host.etcd.client_urls if is_exact or not has_password or url.startswith("https:")
    ]
    return tuple(with_host(url, peer.address) for peer in peers for url in local_urls[:1])


def require_hosts(
    local: EtcdHost,
    hosts: Collection[EtcdHost],
    state: ClusterState,
    action: str,
    *,
    unless_lost: bool,
    former: Sequence[Sequence[str]],
) -> None:
    """See `HostAccess`."""
    if state.members_known:
        local_row = state.row_of_node(local.name)
        members = [
            member for member in state.members if local_row is None or member.id != local_row.member_id
        ]
        peers = [Peer(m.label, m.peer_urls) for m in members if m.peer_urls]
        is_exact = True
    else:
        peers, is_exact = stored_peers(local)
    if any(set(urls) & set(local.etcd.peer_urls) for urls in former):
        # A member that has lost its data forgets the others, and may even have founded its own cluster.
        known = {url for peer in peers for url in peer.urls}
        forgotten = [peer for peer in _others(local, former) if known.isdisjoint(peer.urls)]
        peers += [peer for peer in forgotten if not is_exact or _try_port(peer) is _Port.OPEN]
    missing = []
    for peer in peers:
        host = _host_of(peer, [other for other in hosts if other is not local])
        if host is None:
            if not (unless_lost and state.members_known and _try_port(peer) is _Port.SILENT):
                missing.append(peer)
        elif (status := host.connection.status) is not Status.UP and (
            status is not Status.LOST or _try_port(peer) is _Port.OPEN
        ):
            problem = f"{action} needs the host of {sanitize(peer.name)}: {host.connection.why()}"
            raise CannotPlan(problem, "check the login that --ssh uses")
    if missing:
        names = sanitize(", ".join(peer.name for peer in missing))
        addresses = sanitize(",".join(dict.fromkeys(peer.address for peer in peers)))
        is_healthy = state.members_known and len(state.answers) >= len(state.members)
        raise CannotPlan(
            f"{action} also needs the {'hosts' if len(missing) > 1 else 'host'} of {names}",
            f"add --ssh {addresses}{'' if is_healthy else '; list lost hosts too'}",
        )


def _host_of(peer: Peer, hosts: Collection[EtcdHost]) -> EtcdHost | None:
    for host in hosts:
        if set(peer.urls) & set(host.etcd.peer_urls) or peer.name == host.member_name:
            return host
    remote = [host for host in hosts if not host.connection.is_local]
    addresses = {peer.address, *resolve(peer.address)} if remote else set()
    for host in remote:
        if addresses & {host.connection.hop.host, *resolve(host.connection.hop.host)}:
            return host
    return None


def _try_port(peer: Peer) -> _Port:
    """Connect to a peer port. Unlike a status request, this needs neither a quorum nor valid certificates."""
    try:
        socket.create_connection((peer.address, urlsplit(peer.urls[0]).port or 0), CONNECT_TIMEOUT).close()
    except ConnectionRefusedError:
        return _Port.CLOSED
    except OSError, ValueError:
        return _Port.SILENT
    return _Port.OPEN
