"""Decides whether a snapshot, a plan or another record belongs to a cluster.

The same name and cluster ID mean the same cluster, unless evidence shows two: an unrelated site, or one
member with two processes at once. A route is no evidence. See docs/decisions/0019-cluster-identity.md.
"""

from collections.abc import Collection
from dataclasses import replace
from enum import Enum, auto
from typing import NamedTuple
from urllib.parse import urlsplit

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.location import Location
from etcdtui.model.state.advertised import is_loopback, parse_ip

ENDPOINT = "endpoint"
"""The kind of address of a client URL that this machine connects to directly."""
STATEFULSET = "StatefulSet"
"""The subject of a site that has a UID, which no copy of the installation shares."""
_DEFAULT_PEER_PORT = 2380
_START_ERROR = 1.0
"""Linux rounds the boot time down to seconds, so a process seems up to this much older than it is."""


class Relation(Enum):
    """A record's relation to a cluster."""

    SAME = auto()
    UNSURE = auto()
    """The names differ, and nothing shows whether they mean one cluster."""
    OTHER = auto()


class Process(NamedTuple):
    """An etcd process. The times are Unix seconds on its own clock."""

    member: str
    """The member ID in hex."""
    started: float
    """It has two decimals."""
    seen: float

    def is_same(self, other: Process) -> bool:
        return self.member == other.member and self.started == other.started

    def ran_beside(self, other: Process) -> bool:
        """Return whether one member ID had both processes at the same time, which takes two clusters."""
        if self.member != other.member:
            return False
        # Setting the clock shifts the start of a process by whole seconds.
        if round((self.started - other.started) * 100) % 100 == 0:
            return False
        return max(self.started, other.started) + _START_ERROR < min(self.seen, other.seen)


class Identity(NamedTuple):
    """A cluster, or the cluster that a record was written for."""

    name: str
    cluster_id: str = ""
    """In hex; empty if it is unknown, or is not to be compared."""
    location: Location = Location()
    has_distinct_peers: bool = False
    """Whether its peer URLs, and so its ID, are unlikely to be shared with another installation."""
    processes: tuple[Process, ...] = ()
    former_names: tuple[str, ...] = ()
    """A record with one of these names is compared as if it had `name`."""

    @classmethod
    def of(cls, state: ClusterState) -> Identity:
        peers = [url for holder in state.members or state.nodes for url in holder.peer_urls]
        is_distinct = any(map(_is_distinct, peers))
        location = state.location
        if is_distinct and ENDPOINT in dict(location.addresses):
            # Another profile may list other members of the cluster.
            urls = (row.endpoint for row, _ in state.answering if _is_distinct(row.endpoint))
            reached = {(ENDPOINT, urlsplit(url).netloc) for url in urls if not is_loopback(url)}
            location = replace(location, addresses=tuple(sorted({*location.addresses, *reached})))

        cluster_id = f"{state.cluster_id:x}" if state.cluster_id else ""
        return cls(state.name, cluster_id, location, is_distinct, processes_of(state), state.former_names)

    def renamed(self, name: str) -> Identity:
        return self._replace(name=name, location=self.location.renamed(self.name, name))

    def owns(self, record: Identity) -> bool:
        return self.relation(record) is Relation.SAME

    def relation(self, record: Identity) -> Relation:
        """Return a record's relation to this cluster."""
        if record.name in self.former_names:
            record = record.renamed(self.name)

        if self.cluster_id and record.cluster_id and self.cluster_id != record.cluster_id:
            return Relation.OTHER
        if share_uid(self.location, record.location):
            return Relation.SAME
        if self.has_unrelated_site(record) or self.ran_beside(record):
            return Relation.OTHER
        if self.name == record.name or self.shares_process(record):
            return Relation.SAME

        # A common site is not enough, because a clone has the name and the ID of its machine.
        is_same = _agree(self.location.addresses, record.location.addresses)
        if is_same is None:
            # One of the locations is unknown, or the record is from another provider.
            is_same = self.has_distinct_peers or not self.location
        return Relation.SAME if is_same else Relation.UNSURE

    def has_unrelated_site(self, record: Identity) -> bool:
        """New sites behind the same name and address are rebuilt hosts, or a recreated StatefulSet."""
        if self.name == record.name and share_address(self.location, record.location):
            return False
        return sites_differ(self.location, record.location)

    def shares_process(self, record: Identity) -> bool:
        return any(ours.is_same(theirs) for ours in self.processes for theirs in record.processes)

    def ran_beside(self, record: Identity) -> bool:
        if self.shares_process(record) or share_uid(self.location, record.location):
            return False
        return any(ours.ran_beside(theirs) for ours in self.processes for theirs in record.processes)


def processes_of(state: ClusterState) -> tuple[Process, ...]:
    """Return the processes whose metrics were read."""
    return tuple(
        Process(measures.member, measures.started, measures.started + (measures.uptime or 0))
        for measures in state.measures.values()
        if measures.member and measures.started
    )


def was_recreated(uid: str, location: Location) -> bool:
    """Return whether the objects that had this `Location.uid` are not the ones at a location."""
    return bool(uid and location.uid) and uid != location.uid


def share_site(one: Location, other: Location) -> bool:
    return bool(_agree(one.sites, other.sites))


def sites_differ(one: Location, other: Location) -> bool:
    return _agree(one.sites, other.sites) is False


def share_address(one: Location, other: Location) -> bool:
    return bool(_agree(one.addresses, other.addresses))


def share_uid(one: Location, other: Location) -> bool:
    return any(subject == STATEFULSET for subject, _ in set(one.sites) & set(other.sites))


def may_be_forwarded(state: ClusterState, row: EndpointRow) -> bool:
    """Return whether a member's endpoint may be a port-forward, which can lead to a twin the next time."""
    if ENDPOINT not in dict(state.location.addresses) or not is_loopback(row.endpoint):
        return False
    if row.member is None:
        return True
    # On a member's own host, the port is the advertised one. Peers with IP addresses rule out one manifest.
    ports = {url.rpartition(":")[2] for url in row.member.client_urls}
    hosts = (urlsplit(url).hostname or "" for url in row.member.peer_urls if _is_distinct(url))
    return row.endpoint.rpartition(":")[2] not in ports or not any(map(parse_ip, hosts))


def _agree(ours: Collection[tuple[str, str]], theirs: Collection[tuple[str, str]]) -> bool | None:
    """Return whether two sets of pairs share a value; None if they describe different subjects."""
    if {value for _, value in ours} & {value for _, value in theirs}:
        return True
    return False if dict(ours).keys() & dict(theirs).keys() else None


def is_relative(host: str) -> bool:
    """Return whether a host name depends on who resolves it, like a service of Compose or Kubernetes."""
    labels = host.rstrip(".").split(".")
    return parse_ip(host) is None and (len(labels) < 3 or "svc" in labels)


def _is_distinct(url: str) -> bool:
    try:
        parts = urlsplit(url)
        address = parse_ip(parts.hostname or "")
        if is_loopback(url) or (address is not None and address.is_unspecified):
            return parts.port != _DEFAULT_PEER_PORT
    except ValueError:
        return False
    return not is_relative(parts.hostname or "")
