"""Finds a cluster's other hosts from the files of its nodes, while no endpoint lists the members."""

import contextlib
import time
from collections.abc import Callable, Collection, Sequence
from functools import partial
from urllib.parse import urlsplit

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, OutcomeUnknown, ProviderError
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.cluster import DEFAULT_TIMEOUT, Member
from etcdtui.model.text import sanitize
from etcdtui.providers.ssh.connection.hop import CONNECT_TIMEOUT, HostId
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.inventory import HostInventory
from etcdtui.providers.ssh.naming import addresses_of
from etcdtui.providers.ssh.stopped.hints import MemberHint, read_hint
from etcdtui.tasks import parallel


class OtherHosts:
    def __init__(
        self, inventory: HostInventory, dial: Callable[[str], EtcdWriter], warn: Callable[[str], None]
    ) -> None:
        self._inventory = inventory
        self._dial = dial
        self._warn = warn
        self._hints: dict[HostId, MemberHint] = {}
        self._followed: tuple[Member, ...] = ()
        """The hinted members whose hosts have been added."""

    @property
    def newest(self) -> MemberHint:
        """The newest member list on any host."""
        hints = list(self._hints.values())
        return max(hints, key=lambda hint: (hint.progress, len(hint.members)), default=MemberHint())

    def has_read(self, host: EtcdHost) -> bool:
        return host.id in self._hints

    def forget_failures(self) -> None:
        self._hints = {host: hint for host, hint in list(self._hints.items()) if hint.members}

    def unseen_members(self) -> tuple[str, ...] | None:
        """Return `Node.unseen_members`, while there is no member list."""
        hosts = self._inventory.confirmed()
        if members := self.newest.members:
            nodes = [host for host in hosts if not host.available]
            placed = {url for host in nodes for url in host.etcd.peer_urls}
            # After a rebuild, the database of etcd 3.4 also lists the former members at the same URLs.
            voters = {member.peer_urls: member for member in members if not member.is_learner}
            unseen = [member for urls, member in voters.items() if placed.isdisjoint(urls)]
            # A node whose settings are unknown probably has one of them.
            if len(unseen) <= sum(not host.etcd.peer_urls for host in nodes):
                return ()
            return tuple(addresses_of(member)[0] for member in unseen)

        # An operator who lists hosts has listed all of them, unless a node's files show otherwise.
        return () if self._hints and len(hosts) > 1 else None

    def next_jobs(self, hosts: Sequence[EtcdHost]) -> list[Callable[[], None]]:
        """Return the remaining work: read these hosts' files, and follow the members that they list."""
        unread = [
            host for host in hosts if host.etcd.settings and not (host.available or self.has_read(host))
        ]
        if unread:
            return [partial(self._read, host) for host in unread]

        hint = self.newest
        return [partial(self._follow, hint)] if hint.members != self._followed else []

    def _read(self, host: EtcdHost) -> None:
        self._hints[host.id] = _hint_of(host, may_ask=len(self._inventory.confirmed()) == 1)

    def _follow(self, hint: MemberHint) -> None:
        """Add the hosts of hinted members. They stay hidden until they have shown no other cluster."""
        self._followed = hint.members
        known = {url for host in self._inventory.confirmed() for url in host.etcd.peer_urls}

        def admit(host: EtcdHost, member: Member) -> None:
            is_foreign = self._runs_other_cluster(host, member, hint.cluster_id, known)
            if is_foreign:
                self._warn(f"{sanitize(host.name)} was a member, but has another cluster now")
            self._inventory.settle_hinted(host, is_ours=not is_foreign)

        parallel("hinted", lambda added: admit(*added), self._inventory.add_hinted(hint.members))

    def _runs_other_cluster(
        self, host: EtcdHost, member: Member, cluster_id: int, known: Collection[str]
    ) -> bool:
        """A restored cluster has another ID, but it still has a member at a peer URL that we know."""
        _wait_for_probe(host)
        if host.is_unconfirmed and not host.etcd.client_urls:
            # A package's etcd on localhost says nothing about a stopped member beside it.
            return False

        ports = {urlsplit(url).port for url in host.etcd.peer_urls}
        if ports and ports.isdisjoint(urlsplit(url).port for url in member.peer_urls):
            return True

        theirs = self._ask(host, member) if host.latest.pid or not host.probed else MemberHint()
        if not theirs.cluster_id and host.etcd.settings:
            theirs = _hint_of(host, may_ask=False)

        if theirs.cluster_id in (0, cluster_id):
            return False
        if not theirs.members:
            return bool(cluster_id)
        return not any(url in known for other in theirs.members for url in other.peer_urls)

    def _ask(self, host: EtcdHost, member: Member) -> MemberHint:
        timeout = DEFAULT_TIMEOUT * host.connection.time_factor
        hint = MemberHint()
        for url in [*host.own_urls(), *member.client_urls][:1]:
            with suppress(EtcdtuiError), contextlib.closing(self._dial(url)) as api:
                hint = MemberHint(cluster_id=api.status(timeout).cluster_id)
                hint = hint._replace(members=tuple(api.member_list(timeout)))
        return hint


def _hint_of(host: EtcdHost, *, may_ask: bool) -> MemberHint:
    with suppress(ProviderError, OutcomeUnknown):
        return read_hint(host, may_ask=may_ask)
    return MemberHint()


def _wait_for_probe(host: EtcdHost) -> None:
    timeout = CONNECT_TIMEOUT * host.connection.time_factor
    with suppress(ProviderError):
        host.connection.wait(timeout)
    host.wait(timeout, time.monotonic())

    with suppress(ProviderError, OutcomeUnknown):
        if host.probed and host.reveal_address():
            host.wait(timeout, time.monotonic())
