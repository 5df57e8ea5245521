"""Finds the first failing layer on the path from each node to each member."""

from collections.abc import Iterable, Sequence
from functools import partial
from http import HTTPStatus

from etcdtui.model.cluster import ClusterState, EndpointRow, State
from etcdtui.model.findings import metrics
from etcdtui.model.findings.base import not_checked, ok
from etcdtui.model.findings.causes.incident import Incident, client_urls, is_running, peer_urls
from etcdtui.model.health import Finding
from etcdtui.model.observed.evidence import Address, Probe, parse_address
from etcdtui.model.observed.network import NO_ANSWER, TIMED_OUT, Layer, Link
from etcdtui.model.state.advertised import is_loopback, parse_ip
from etcdtui.model.text import plural

_RESTART_TIME = 60.0
"""Seconds from a kill until the next etcd listens. The kubelet's default grace period is 30 s."""


def peer_links(incident: Incident) -> tuple[Link, ...]:
    """Return the matrix of all members, row by row."""
    rows = list(filter(incident.is_member, incident.rows))
    return tuple(
        own_link(incident, source) if source is target else _peer_link(incident, source, target)
        for source in rows
        for target in rows
    )


def matrix_summary(links: Sequence[Link]) -> Finding:
    """Count the checked paths. Failing paths have their own findings."""
    check = "network matrix"
    checked = sum(link.is_checked for link in links)
    if not links:
        return not_checked(check, "the members are unknown")
    return ok(check, f"{checked} of {plural(len(links), 'path')} checked")


def client_links(incident: Incident) -> tuple[Link, ...]:
    """Return the probed paths to the members' client URLs, including each member's own."""
    rows = list(filter(incident.is_member, incident.rows))
    return tuple(
        _probed(incident, source, target, url)
        for target in filter(is_running, rows)
        for url in client_urls(target)[:1]
        for source in rows
        if url in incident.node(source).probes
    )


def own_link(incident: Incident, row: EndpointRow) -> Link:
    """Return the first layer at which a member itself fails."""
    link = partial(Link, row.name, row.name, row.endpoint)
    node = incident.node(row)
    if absent := _absence(row):
        return link(*absent)
    if row.reading.answered:
        if not incident.serves(row):
            return link(Layer.RAFT, "no leader")
        if node.http_api and node.http_api[0] in (HTTPStatus.BAD_GATEWAY, HTTPStatus.SERVICE_UNAVAILABLE):
            return link(Layer.HTTP_API, node.http_api[1])
        return link()
    for urls in (peer_urls(row, incident.members), client_urls(row)):
        if urls and all(listens(incident, row, url) is False for url in urls):
            return link(Layer.SOCKET, f"nothing listens at {urls[0]}")
    if node.starts and node.starts[-1].ready_at is None and is_running(row):
        return link(Layer.RAFT, "it has not joined a quorum since its start")
    if row.state is State.UNKNOWN:
        return link(None, row.reading.reason, is_checked=False)
    return link(Layer.GRPC, row.reading.reason)


def listens(incident: Incident, row: EndpointRow, url: str) -> bool | None:
    """Return whether a node has a listening socket for a URL; None if that is unknown."""
    node = incident.node(row)
    address = parse_address(url)
    if address is None or node.sockets is None:
        return None
    return any(covers(socket, address, node.addresses) for socket in node.sockets)


def covers(listener: Address, address: Address, node_addresses: Iterable[str]) -> bool:
    """Return whether a listener may get the connections to an address. It may be a name, or behind NAT."""
    bound = parse_ip(listener.host)
    if listener.port != address.port:
        return False
    if listener.host == address.host or (bound is not None and bound.is_unspecified):
        return True
    is_local = bound is None or bound.is_loopback
    return is_local == is_loopback(address.url) and address.host not in node_addresses


def are_connected(incident: Incident, source: EndpointRow, target: EndpointRow) -> bool | None:
    """Return whether etcd's metrics show the link as connected; None if unknown."""
    state = incident.state
    ends = (source, target)
    source_measures, other = (
        state.measures.get(row.endpoint) if row.reading.answered else None for row in ends
    )
    if source_measures is None or source_measures.active_peers is None:
        return None
    started = max(measures.started or state.wall_time for measures in (source_measures, other) if measures)
    is_settled = state.wall_time - started > metrics.PEER_CONNECT_GRACE
    return target.key in source_measures.active_peers or (False if is_settled else None)


def identity_of(incident: Incident, row: EndpointRow) -> Probe:
    """Return an answer of a member's peer port, or an empty probe."""
    for node in (incident.node(row), *incident.evidence.values()):
        for probe in filter(None, map(node.probes.get, peer_urls(row, incident.members))):
            if probe.cluster_id:
                return probe
    return Probe()


def hangs(incident: Incident, row: EndpointRow) -> bool:
    """Return whether a pod's etcd does not even answer from inside the pod, where no NetworkPolicy applies.

    In an image without a shell, the probes of its peers cannot tell that from dropped packets.
    """
    node = incident.node(row)
    probes = [
        node.probes.get(url, Probe())
        for url in peer_urls(row, incident.members)
        if not is_stray(incident, row, url)
    ]
    is_silent = node.is_pod and is_running(row) and row.state is State.DOWN
    # A login also times out on a member that is cut off from its peers.
    if not is_silent or _serves_metrics(incident.state, row):
        return False
    return bool(probes) and all(probe.error in (TIMED_OUT, NO_ANSWER) for probe in probes)


def _serves_metrics(state: ClusterState, row: EndpointRow) -> bool:
    return row.endpoint not in state.metrics_errors and metrics.current_measures(state, row) is not None


def is_stray(incident: Incident, row: EndpointRow, url: str) -> bool:
    """Return whether a member's URL has an IP address that its node lacks, and that no node can reach."""
    node = incident.node(row)
    address = parse_address(url)
    if address is None or not (ip := parse_ip(address.host)) or ip.is_loopback or not node.addresses:
        return False
    # An address that works on any port is NAT or a Service.
    return ip not in map(parse_ip, (*node.addresses, *node.loopbacks)) and not any(
        address.host in probe.addresses and probe.passed not in (None, Layer.DNS)
        for evidence in incident.evidence.values()
        for probe in evidence.probes.values()
    )


def _absence(row: EndpointRow) -> tuple[Layer, str] | None:
    if row.node is None or row.reading.answered:
        return None
    if row.node.unreachable:
        return Layer.HOST, row.node.detail
    has_no_process = not is_running(row) and (row.node.run_state.has_process or row.node.run_state.has_ended)
    return (Layer.PROCESS, f"etcd {row.node.run_state.phrase}") if has_no_process else None


def _peer_link(incident: Incident, source: EndpointRow, target: EndpointRow) -> Link:
    links = [_probed(incident, source, target, url) for url in peer_urls(target, incident.members) or [""]]
    # etcd needs only one of a member's peer URLs.
    link = min(links, key=lambda link: link.failed is not None)
    probe = incident.node(source).probes.get(link.url, Probe())
    if (absent := _absence(target)) and not probe.cluster_id:
        return Link(*link[:3], *absent)
    is_connected = are_connected(incident, source, target)
    own_id = identity_of(incident, source).cluster_id
    if is_connected and incident.serves(target) and link.failed in (None, Layer.TLS, Layer.IDENTITY):
        # OpenSSL rejects some certificates that etcd accepts. The check "certificates" has etcd's rules.
        return Link(*link[:3])
    if link.failed:
        return link
    if own_id and probe.cluster_id not in ("", own_id):
        return Link(*link[:3], Layer.IDENTITY, f"cluster ID {probe.cluster_id} instead of {own_id}")
    if is_connected is False:
        return Link(*link[:3], Layer.RAFT, "etcd is not connected to this peer")
    return link._replace(is_checked=bool(probe.cluster_id or is_connected))


def _probed(incident: Incident, source: EndpointRow, target: EndpointRow, url: str) -> Link:
    link = partial(Link, source.name, target.name, url)
    node = incident.node(source)
    probe = node.probes.get(url)
    address = parse_address(url)
    if probe is None or address is None:
        return link(None, node.unchecked or "the URL was not probed", is_checked=False)
    if not parse_ip(address.host) and not is_loopback(url) and _is_misdirected(incident, target, url, probe):
        return link(Layer.DNS, f"it resolves to {', '.join(probe.addresses)}")
    if probe.failed is Layer.TCP and listens(incident, target, url) is False:
        return link(Layer.SOCKET, f"nothing listens at {address}")
    if probe.failed is Layer.TCP and probe.error != TIMED_OUT and _has_just_ended(incident, target):
        return link(Layer.PROCESS, "its container has just ended or been killed")
    if probe.failed is Layer.TCP and hangs(incident, target):
        return link(Layer.IDENTITY, "the port does not answer, not even in its own pod")
    return link(probe.failed, probe.error, bool(probe.passed or probe.failed))


def _has_just_ended(incident: Incident, row: EndpointRow) -> bool:
    """Return whether a pod's etcd may have ended between the poll and the probes."""
    pod = incident.node(row).pod
    if pod is None or pod.etcd is None:
        return False
    ended_at = max(pod.etcd.exited_at, pod.etcd.last_kill.at if pod.etcd.last_kill else 0)
    return pod.etcd.started_at is None or incident.state.wall_time - ended_at < _RESTART_TIME


def _is_misdirected(incident: Incident, target: EndpointRow, url: str, probe: Probe) -> bool:
    """Return whether a name leads away from its member. An address that works may be NAT or a Service."""
    target_addresses = set(incident.node(target).addresses)
    resolved = set(probe.addresses)
    if not target_addresses or not resolved or resolved & target_addresses:
        return False
    nodes = incident.evidence.values()
    others = [other for node in nodes if (other := node.probes.get(url)) and not other.failed]
    works_elsewhere = any(resolved & set(other.addresses) for other in others)
    is_of_another_node = any(resolved & set(node.addresses) for node in nodes)
    return is_of_another_node or (probe.failed is not None and not works_elsewhere)
