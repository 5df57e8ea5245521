"""The hosts of a profile, those that its member list reveals, and the containers on them."""

import threading
import time
from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from typing import Protocol

from etcdtui import paths
from etcdtui.config.remote import HostTls, SshHost, SshProfile, this_host_name
from etcdtui.errors import EtcdtuiError, ProviderError
from etcdtui.model.cluster import Member, Node
from etcdtui.model.settings.urls import bracketed
from etcdtui.model.state.advertised import is_loopback
from etcdtui.model.text import sanitize
from etcdtui.providers.ssh.connection.hop import Hop, HostId, parse_host
from etcdtui.providers.ssh.connection.secrets import Secrets
from etcdtui.providers.ssh.naming import addresses_of, name_after_members, node_name, other_names
from etcdtui.tasks import Tasks
lazy from etcdtui.providers.ssh.connection.commands.shell import Shell
lazy from etcdtui.providers.ssh.connection.connection import Connection
lazy from etcdtui.providers.ssh.connection.route import HopResolver, host_settings
lazy from etcdtui.providers.ssh.host.detect.containers import SeveralClusters, initial_peers
lazy from etcdtui.providers.ssh.host.detect.detection import ServiceSettings
lazy from etcdtui.providers.ssh.host.etcd_host import EtcdHost
lazy from etcdtui.providers.ssh.host.last_process import LastProcess
lazy from etcdtui.providers.ssh.this_host import leads_here, runs_same_etcd


class Logins(Protocol):
    """The provider, as the inventory uses it."""

    profile: SshProfile

    def require_open(self) -> None: ...
    def etcd_started(self) -> None: ...
    def ask_cluster_id(self) -> int: ...
    def connection(self, hops: tuple[Hop, ...]) -> Connection: ...
    def close_connection(self, connection: Connection) -> None: ...
    def service_settings(self, name: str, host_entry: SshHost) -> ServiceSettings: ...
    def add_note(self, note: str, *, is_warning: bool = False) -> None: ...


class HostInventory:
    """Finds the hosts and starts connecting to them. `lock` also guards the provider's connections."""

    def __init__(self, logins: Logins, secrets: Secrets, tasks: Tasks, lock: threading.RLock) -> None:
        self._logins = logins
        self._secrets = secrets
        self._tasks = tasks
        self._lock = lock
        self.by_id: Mapping[HostId, EtcdHost] = {}
        """Replaced whole, so that it can be read without the lock."""
        self.local: EtcdHost | None = None
        """With `this_host`, the host that is reached without SSH."""
        self.members: Sequence[Member] = ()
        self.peer_seeds: tuple[str, ...] = ()
        """The other members' likely client URLs, while this host's etcd cannot list the members."""
        self._discovered_from: Sequence[Member] = ()
        self._discovered_hosts: dict[str, SshHost] = {}
        """The settings of hosts from the member list, by ``[user@]name[:port]``."""
        self.member_urls: dict[HostId, tuple[str, ...]] = {}
        """The client URLs of discovered hosts according to the member list."""
        self.discovered_at: dict[HostId, str] = {}
        """The addresses of discovered hosts according to the member list."""
        self._hinted: set[HostId] = set()
        """The hosts that come from a node's files, and not from a member list."""
        self._hidden: frozenset[HostId] = frozenset()
        """The hinted hosts that may still turn out to run another cluster."""
        self.own_tls: dict[HostId, HostTls] = {}
        """The `host_tls` of hosts that have their own."""
        self.unlisted: Mapping[HostId, str] = {}
        """The hosts that the operator has named for a plan that has not run yet, as they were typed."""

    @property
    def profile(self) -> SshProfile:
        return self._logins.profile

    @profile.setter
    def profile(self, profile: SshProfile) -> None:
        self._logins.profile = profile

    def hosts(self) -> dict[str, EtcdHost]:
        """Return the hosts by name. The first call imports paramiko and starts connecting.

        Raises ProviderError if the profile or ssh_config is invalid, or if the provider is closed.
        """
        self._logins.require_open()
        if not self.by_id:
            try:
                self._open({text: self._settings(text) for text in self.profile.hosts})
            except ProviderError:
                raise
            except EtcdtuiError as error:
                raise ProviderError(error.message, error.hint) from None
        return {host.name: host for host in self.by_id.values()}

    def confirmed(self) -> list[EtcdHost]:
        """Return the hosts that may be polled."""
        hosts = self.by_id.values()
        return [host for host in hosts if host.id not in self._hidden]

    def profile_keys(self) -> Mapping[str, object]:
        """Return the hosts as profile keys, including hosts discovered from the member list."""
        discovered = dict(self._discovered_hosts)
        keys: dict[str, object] = {"hosts": [*self.profile.hosts, *discovered]}
        keys |= {"this_host": True} if self.profile.this_host else {}
        keys |= {"container": list(self.profile.container)} if self.profile.container else {}
        inherited = {text: {"address": s.address, "like": s.like} for text, s in discovered.items() if s.like}
        return keys | ({"host_settings": inherited} if inherited else {})

    def _open(self, settings: Mapping[str, SshHost], *, is_discovered: bool = False) -> None:
        """Add hosts, by ``[user@]name[:port]``, and start connecting. Threads may do so at the same time."""
        route = self.route
        self._logins.require_open()
        routes = {text: route.hops(text, host) for text, host in settings.items()}
        if self.profile.this_host:
            routes = self._with_this_host(routes)
        with self._lock:
            self._logins.require_open()
            connections = {text: self._logins.connection(hops) for text, hops in routes.items()}
            for note in filter(None, (route.config.note, *sorted(route.warnings))):
                self._logins.add_note(note, is_warning=True)
            if is_discovered:
                self._discovered_hosts |= settings
        for connection in connections.values():
            connection.open()
        added = [self._new_host(text, connection) for text, connection in connections.items()]
        with self._lock:
            if is_discovered or not self.by_id:
                hosts = dict(self.by_id)
                for host in added:
                    hosts.setdefault(host.id, host)
                self.local = next((host for host in hosts.values() if host.connection.is_local), None)
                self.by_id = hosts

    def connect(self, text: str) -> EtcdHost:
        """Start the login to a host that the operator has named, without adding it. Raises UsageError."""
        hops = self.route.hops(text)
        with self._lock:
            self._logins.require_open()
            connection = self._logins.connection(hops)
        # An earlier attempt may have ended with a cancelled prompt or a wrong password.
        self._secrets.ask_again()
        connection.hurry()
        connection.open()
        return self._new_host(text, connection)

    def disconnect(self, connection: Connection) -> None:
        """Close a connection and its jump hosts, except for those that a host uses."""
        used = [link for host in self.by_id.values() for link in host.connection.chain()]
        for link in reversed(connection.chain()):
            if link not in used:
                self._logins.close_connection(link)

    def add_unlisted(self, host: EtcdHost, text: str) -> None:
        with self._lock:
            self.unlisted = {**self.unlisted, host.id: text}
            self.by_id = {**self.by_id, host.id: host}

    def _new_host(self, text: str, connection: Connection) -> EtcdHost:
        name = parse_host(text).host
        settings = self._settings(text)
        shell = Shell(name, connection, self._secrets, may_sudo=self.profile.sudo)
        address = settings.address if settings.like or text in self._discovered_hosts else ""
        host = EtcdHost(
            name, connection, shell, self._logins.service_settings(name, settings), address, connection.hints
        )
        host.on_start = self._logins.etcd_started
        host.ask_cluster_id = self._logins.ask_cluster_id
        host.last_process = LastProcess(
            paths.of_profile("processes", self.profile.name, f".{host.record_name}.json")
        )
        if own_tls := settings.host_tls:
            shared = self.profile.host_tls or HostTls()
            server_name = own_tls.server_name or shared.server_name
            self.own_tls[host.id] = replace(own_tls, ca=own_tls.ca or shared.ca, server_name=server_name)
        return host

    def _with_this_host(self, routes: Mapping[str, tuple[Hop, ...]]) -> dict[str, tuple[Hop, ...]]:
        """Put this host first, with an empty route, and drop the routes that lead to it over SSH."""
        name = this_host_name()
        others = {t: hops for t, hops in routes.items() if hops[-1].name != name and not leads_here(hops)}
        return others if self.local else {name: (), **others}

    def _settings(self, text: str) -> SshHost:
        return self._discovered_hosts.get(text) or host_settings(self.profile, text)

    @cached_property
    def route(self) -> HopResolver:
        return HopResolver(self.profile, self._tasks)

    def add_containers(self) -> bool:
        """Replace each host that has several containers with the nodes of our cluster. Return if any was."""
        before = self.by_id
        for machine in (host for host in before.values() if host.etcd.clusters):
            known = {url for member in self.members for url in member.peer_urls}
            known.update(*(initial_peers(host.etcd.settings) for host in before.values()))
            found = machine.etcd.clusters or ()
            ours = [cluster for cluster in found if len(found) == 1 or cluster.has_peer(known)]
            if len(ours) == 1:
                self._split(machine, ours[0].names)
        return self.by_id is not before

    def require_cluster(self, timeout: float, began: float) -> None:
        """Raise ProviderError if the profile matches no cluster of containers, or several."""
        self.add_containers()
        for host in self.by_id.values():
            if host.container:
                host.wait(timeout, began)
        if all(host.etcd.clusters is not None for host in self.by_id.values()):
            first = next(iter(self.by_id.values()))
            raise SeveralClusters(sanitize(f"{first.name}: {first.etcd.why}", 600), first.etcd.clusters or ())

    def _split(self, machine: EtcdHost, containers: Sequence[str]) -> None:
        has_others = len(self.profile.hosts) + self.profile.this_host > 1 or bool(machine.address)
        added: list[EtcdHost] = []
        with self._lock:
            if self.by_id.get(machine.id) is not machine:
                return
            self._logins.require_open()
            for container in containers:
                name = f"{machine.given_name}-{container}" if has_others else container
                name = name if len(containers) > 1 else machine.given_name
                connection = machine.connection
                if added and not connection.is_local:
                    # Each node needs several sessions, and sshd allows ten for a connection.
                    *jumps, last = (link.hop for link in connection.chain())
                    connection = self._logins.connection((*jumps, replace(last, node=name)))
                shell = Shell(name, connection, self._secrets, may_sudo=self.profile.sudo)
                added.append(
                    EtcdHost(name, connection, shell, machine.configured, machine.address, None, container)
                )
                added[-1].on_start = machine.on_start
                if machine.id in self.own_tls:
                    self.own_tls[added[-1].id] = self.own_tls[machine.id]
            hosts = (new for old in self.by_id.values() for new in (added if old is machine else [old]))
            self.by_id = {host.id: host for host in hosts}
            self.local = added[0] if self.local is machine else self.local
        machine.stop_probing()
        for host in added:
            host.connection.open()
            host.start_probe(time.monotonic())

    def learn(self, members: Sequence[Member]) -> None:
        """Keep a member list for `discover`, unless the profile lists all hosts."""
        if members:
            self.peer_seeds = ()
        if self._may_discover:
            self.members = members

    @property
    def _may_discover(self) -> bool:
        return bool(self.profile.discover and self.profile.hosts) or len(self.profile.hosts) == 1

    def discover(self) -> bool:
        """Connect to the hosts of members that are not in the profile. Return whether there are new hosts."""
        members = self.members
        hosts = self.hosts().values()
        # Only its probe shows which member a host runs. Without it, the host could be added a second time.
        probed = [host.probed for host in hosts if not host.probe_failed]
        if members == self._discovered_from or not (probed and all(probed)):
            return False
        self._discovered_from = members
        return bool(self._add_hosts_of(members))

    def add_hinted(self, members: Sequence[Member]) -> list[tuple[EtcdHost, Member]]:
        """Connect to the hosts of members from a node's files. Each needs a call of `settle_hinted`."""
        return self._add_hosts_of(members, is_hint=True) if self._may_discover else []

    def settle_hinted(self, host: EtcdHost, *, is_ours: bool) -> None:
        with self._lock:
            if not is_ours:
                self.remove(host)
            self._hidden -= {host.id}

    def remove(self, host: EtcdHost) -> None:
        with self._lock:
            self.by_id = {other.id: other for other in self.by_id.values() if other is not host}
            hosts = self._discovered_hosts.items()
            self._discovered_hosts = {
                text: entry for text, entry in hosts if parse_host(text).host != host.id
            }
            self._hinted.discard(host.id)
            self.unlisted = {key: text for key, text in self.unlisted.items() if key != host.id}
            self.member_urls = {key: urls for key, urls in self.member_urls.items() if key != host.id}
        host.stop_probing()

    def _drop_former_members(self, members: Sequence[Member]) -> None:
        """A stopped node does not learn that a member was removed."""
        addresses = {address for member in members for address in addresses_of(member)}
        for host in self.confirmed():
            if host.id in self._hinted and self.discovered_at[host.id] not in addresses:
                self.remove(host)

    def _add_hosts_of(
        self, members: Sequence[Member], *, is_hint: bool = False
    ) -> list[tuple[EtcdHost, Member]]:
        """Return the new hosts, each with its member."""
        if members:
            self._drop_former_members(members)
        if members and not is_hint:
            self._hinted.clear()

        hosts = self.by_id.values()
        if any(
            container.is_private(url)
            for h in hosts
            if (container := h.etcd.container)
            for url in h.etcd.peer_urls
        ):
            # The members' names belong to a network of containers. A host with such a name is a stranger.
            return []

        added = []
        for member in members:
            address = next(iter(addresses_of(member)), "")
            if not address or is_loopback(f"//{address}") or self._has_host(member, address):
                continue
            if not (is_hint or member.started) and any(host.available for host in hosts):
                # A plan may be setting it up on a free host that SSH reaches at another address.
                continue
            name = HostId(node_name(member, members, self.by_id.values()) or address)
            if is_hint:
                self._hinted.add(name)
                self._hidden |= {name}
            try:
                self.member_urls[name] = tuple(url for url in member.client_urls if not is_loopback(url))
                self.discovered_at[name] = address
                self._add_discovered(name, address)
            except EtcdtuiError as error:
                self._logins.add_note(f"{address}: {error.message}")
            if name in self.by_id:
                added.append((self.by_id[name], member))
        return added

    def _has_host(self, member: Member, address: str) -> bool:
        """Return whether a member's host is already connected, possibly under another of its addresses."""
        return any(
            address in (host.given_name, host.address, host.connection.hop.host)
            or set(member.peer_urls) & set(host.etcd.peer_urls)
            for host in self.by_id.values()
        )

    def _add_discovered(self, name: str, address: str) -> None:
        """Connect to a host the way the first host is reached, unless ssh_config has an entry for it."""
        seed = parse_host(self.profile.hosts[0])
        by_name = self.profile.host_settings
        settings = by_name.get(name) or by_name.get(address) or SshHost()
        text = bracketed(name)
        if name != address and self.route.is_alias(name, address):
            text = f"{f'{seed.user}@' if seed.user else ''}{text}{f':{seed.port}' if seed.port else ''}"
        else:
            settings = replace(settings, like=settings.like or self.profile.hosts[0])
        settings = replace(settings, address=settings.address or address)
        self._open({text: settings}, is_discovered=True)

    def reconcile(self) -> None:
        """After a probe, drop an SSH host that has turned out to be this machine, and name the nodes."""
        if self.local is not None:
            with self._lock:
                self.by_id = {h.id: h for h in self.by_id.values() if not runs_same_etcd(self.local, h)}
        if not self.profile.bootstrap:
            name_after_members(self.by_id.values(), self.member_urls)

    def with_names(self, node: Node, host: EtcdHost) -> Node:
        """Return a host's node with all the names that select it."""
        return replace(
            node,
            name=host.name,
            alias=host.given_name if host.given_name != host.name else "",
            discovered_at=self.discovered_at.get(host.id, ""),
            other_names=other_names(host, self.by_id.values()),
        )
