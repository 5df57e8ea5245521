"""SshProvider: holds the connections to a profile's hosts, and maps endpoints to hosts."""

import contextlib
import math
import threading
import time
import weakref
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cached_property, partial
from pathlib import Path
from typing import cast
from urllib.parse import urlsplit

from etcdtui.config.profiles import TlsPaths
from etcdtui.config.remote import HostTls, SshHost, SshProfile, this_host_name
from etcdtui.debug_log import suppress
from etcdtui.errors import (
    EtcdtuiError,
    NodeError,
    NoHostAnswers,
    NotYet,
    ProviderError,
    Unreachable,
    UsageError,
)
from etcdtui.etcd.access import ClientTls, Credentials, Login
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.sockets import delete_directory, make_directory, new_path
from etcdtui.model.cluster import DEFAULT_TIMEOUT, ClusterState, Member, Node, RunState
from etcdtui.model.health import Finding
from etcdtui.model.location import Location
from etcdtui.model.settings.urls import bracketed, has_tls_only_host, preferring_tls
from etcdtui.model.state.advertised import CLIENT_PORT, is_loopback
from etcdtui.model.state.events import Event, Severity
from etcdtui.model.state.membership import member_by_urls
from etcdtui.model.text import plural, sanitize
from etcdtui.providers.base import LoggedIn, NoPrompter, Prompter, Provider
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.providers.parts.reading import Inspector, NodeSearch, Polled
from etcdtui.providers.ssh import capabilities as parts
from etcdtui.providers.ssh.connection.hints import HintFile
from etcdtui.providers.ssh.connection.hop import CONNECT_TIMEOUT, Hop, HostId, Status, parse_host
from etcdtui.providers.ssh.connection.secrets import Secrets
from etcdtui.providers.ssh.inventory import HostInventory
from etcdtui.providers.ssh.location import location_of
from etcdtui.providers.ssh.stopped.background import StoppedMembers
from etcdtui.tasks import Tasks
lazy from etcdtui.model.findings.hosts import drift
lazy from etcdtui.providers.certs.layout import TlsLayout, own_directory_of
lazy from etcdtui.providers.offline.boot import BootSite
lazy from etcdtui.providers.settings.comebacks import read_comebacks
lazy from etcdtui.providers.ssh import peers, this_host
lazy from etcdtui.providers.ssh.connection.connection import Connection
lazy from etcdtui.providers.ssh.connection.local import LocalConnection
lazy from etcdtui.providers.ssh.doctor import check_connection
lazy from etcdtui.providers.ssh.endpoint import TunneledEndpoint, tls_files, with_member_certificate
lazy from etcdtui.providers.ssh.host.data.boot import boot_site
lazy from etcdtui.providers.ssh.host.data.history import HostHistory
lazy from etcdtui.providers.ssh.host.detect.detection import ServiceSettings
lazy from etcdtui.providers.ssh.host.detect.drift import check_host, host_facts
lazy from etcdtui.providers.ssh.host.etcd_host import EtcdHost
lazy from etcdtui.providers.ssh.host.join.provisioning import Provisioning
lazy from etcdtui.providers.ssh.host.tls.certificates import read_layout
lazy from etcdtui.providers.ssh.host.tls.neighbors import find_neighbors, neighbor_host
lazy from etcdtui.providers.ssh.stopped.finder import Finder
lazy from etcdtui.providers.ssh.stopped.other_hosts import OtherHosts

CLOSE_TIMEOUT = 0.5
"""Maximum seconds that `close` waits for ``ssh -G`` to be killed."""
PROBE_WAIT = 1.3
"""Maximum seconds that `nodes` waits for the slowest host's probe."""


class SshProvider(Provider, LoggedIn):
    """Provider for etcd on SSH hosts. It connects only when that is needed.

    Args:
        tls: local TLS files. None to use the files on the hosts.
        credentials: the etcd user.
        prompter: asks the user for passwords and host key confirmations.
    """

    kind = "ssh"
    is_remote = True

    def __init__(
        self,
        profile: SshProfile,
        tls: ClientTls | None = None,
        credentials: Credentials | None = None,
        prompter: Prompter | None = None,
    ) -> None:
        try:
            for text in (*profile.hosts, *profile.jump):
                parse_host(text)
        except UsageError as error:
            raise UsageError(f"profile {profile.name}: {error.message}", error.hint) from None
        self.name = profile.name
        self.profile = profile
        self._tls = tls
        self._has_local_files = tls is not None and not tls.is_only_a_name
        self._secrets = Secrets(prompter or NoPrompter(), profile.name)
        self._login = Login(credentials)
        self._is_local_denied = False
        self._connections: dict[tuple[Hop, ...], Connection] = {}
        self._hints = HintFile(profile.name)
        self._lock = threading.RLock()
        self._tasks = Tasks(profile.name)
        self._inventory = HostInventory(self, self._secrets, self._tasks, self._lock)
        # The caller of `dial` closes its endpoint. `close` closes any that remain.
        self._endpoints: weakref.WeakSet[TunneledEndpoint] = weakref.WeakSet()
        self._time_factor = 1.0
        self._shared_from = -math.inf
        """The start of the earliest probes that a poll may share."""
        self._events: list[Event] = []
        self._on_change: Callable[[], None] = lambda: None
        self._directory: Path | None = None
        self._forbidden: set[HostId] = set()
        self._listed_urls: frozenset[str] = frozenset()
        """The client URLs in the cluster's member list."""
        self._listed_members: Sequence[Member] = ()
        self.notes: tuple[str, ...] = ()
        self.stopped = StoppedMembers(
            self._inventory, self._tasks, self._make_finder, lambda: self._on_change()
        )

        self.observer = self
        self.lifecycle, self.locking = parts.SshLifecycle(self), parts.SshLocking(self)
        self.data, self.settings = parts.SshData(self), parts.SshSettings(self)
        self.provisioning = parts.SshProvisioning(self)
        self.host_access, self.control_planes = parts.SshHostAccess(self), parts.SshControlPlanes(self)
        read = parts.SshReading(self)
        self.leftovers = leftovers = parts.SshLeftovers(self)
        self.inspector = Inspector(
            find_leftovers=lambda **_: leftovers.find(),
            logs=read,
            node_access=read.node_access,
            node_config=read.node_config,
            next_settings=read.next_settings,
            running_settings=read.running_settings,
            try_settings=read.try_settings,
            tls_layout=self.tls_layout,
            node_storage=read.node_storage,
            inspect_data=read.inspect_data,
            start_obstacle=read.start_obstacle,
            comebacks=lambda names, state: read_comebacks(self, names, state),
            dependents=read.dependents,
            api_client=read.api_client,
            survey=read.survey,
            unlocked_nodes=read.unlocked_nodes,
        )

    def _make_finder(self) -> Finder:
        others = OtherHosts(self._inventory, self.dial, partial(self.add_note, is_warning=True))
        return Finder(self._inventory, others)

    def hosts(self) -> dict[str, EtcdHost]:
        """See `HostInventory.hosts`."""
        return self._inventory.hosts()

    def profile_keys(self) -> Mapping[str, object]:
        return self._inventory.profile_keys()

    def add_note(self, note: str, *, is_warning: bool = False) -> None:
        """Add a remark to the result of `connect`, once. A warning also goes to the timeline."""
        with self._lock:
            if note not in self.notes:
                self.notes += (note,)
                if is_warning:
                    self.add_event(Severity.WARNING, note)

    def require_open(self) -> None:
        if self._tasks.closed.is_set():
            raise ProviderError(f"{self.name}: closed")

    def host(self, node: str) -> EtcdHost:
        hosts = self.hosts()
        if (host := self._inventory.by_id.get(HostId(node)) or hosts.get(node)) is None:
            raise NodeError(f"{node}: unknown host", f"known hosts: {', '.join(hosts)}")
        return host

    @property
    def inventory(self) -> HostInventory:
        return self._inventory

    @property
    def local_host(self) -> EtcdHost | None:
        return self._inventory.local

    def service_settings(self, name: str, host_entry: SshHost) -> ServiceSettings:
        """Return a host's service settings from its `host_settings`, or else from the profile."""
        del name
        keys = (
            host_entry.unit,
            host_entry.manifest,
            host_entry.pid_file,
            host_entry.command,
            host_entry.log_file,
            host_entry.container,
        )
        return host_entry if any(keys) else self.profile

    def connection(self, hops: tuple[Hop, ...]) -> Connection:
        if hops not in self._connections:
            via = self.connection(hops[:-1]) if len(hops) > 1 else None
            self._connections[hops] = (
                Connection(hops[-1], via, self._secrets, self._connection_changed, self._hints.of(hops[-1]))
                if hops
                else LocalConnection(this_host_name(), self._secrets)
            )
            self._connections[hops].time_factor = self._time_factor
        return self._connections[hops]

    def close_connection(self, connection: Connection) -> None:
        with self._lock:
            self._connections = {
                hops: kept for hops, kept in self._connections.items() if kept is not connection
            }
        connection.close()

    def use_timeout(self, seconds: float) -> None:
        with self._lock:
            self._time_factor = max(1.0, seconds / DEFAULT_TIMEOUT)
            for connection in self._connections.values():
                connection.time_factor = self._time_factor

    def start_connecting(self) -> None:
        with suppress(ProviderError):
            self.hosts()

    def connect(self, timeout: float) -> str:
        """Connect to all hosts, probe each one, and return a one-line summary.

        Blocks for at most `timeout` seconds, not counting time spent in prompts.

        Raises ProviderError, with the first host's error, if no host is reachable.
        """
        hosts = self.hosts()
        deadline = time.monotonic() + timeout
        for host in hosts.values():
            while host.connection.status is Status.CONNECTING and time.monotonic() < deadline:
                with contextlib.suppress(ProviderError):
                    host.connection.wait(0.1)
                if self._secrets.open:
                    deadline = time.monotonic() + timeout
        up = [host for host in hosts.values() if host.connection.status is Status.UP]
        if not up:
            first = next(iter(hosts.values()))
            hops = (hop for host in hosts.values() for hop in host.connection.chain())
            error = ProviderError if any(hop.status is Status.REFUSED for hop in hops) else NoHostAnswers
            raise error(f"{self.name}: no host can be reached: {first.connection.why()}")
        self._probe(began := time.monotonic())
        has_unlocked = False
        for host in self._inventory.by_id.values():
            # The probe of an only host may find several clusters to choose from.
            if host.connection.is_local or len(hosts) == 1:
                host.wait(timeout, began)
            has_unlocked |= host.reveal_address()
        if self._inventory.local is not None:
            self._connect_locally(self._inventory.local)
        is_indirect = any(h.connection.is_local or h.etcd.hides_address or h.etcd.container for h in up)
        if has_unlocked or is_indirect:
            # The first poll shares these probes, and a sudo password may have revealed more since.
            self._probe(time.monotonic())
        self._inventory.require_cluster(timeout, began)
        if self.profile.bootstrap is None and self.stopped.identify_now():
            self._probe(time.monotonic())
        if not all(host.detection.is_complete for host in self._inventory.by_id.values()):
            self._shared_from = time.monotonic()
        down = [f"{h.name}: {h.connection.why()}" for h in hosts.values() if h not in up]
        jumps = dict.fromkeys(jump.hop.label for host in up for jump in host.connection.chain()[:-1])
        through = f" through {', '.join(jumps)}" if jumps else ""
        return "; ".join([f"{plural(len(up), 'host')} connected{through}", *down, *self.notes])

    def _connect_locally(self, host: EtcdHost) -> None:
        """Check the access to this host's etcd. If it does not respond, look for the other members."""
        if host.container:
            return
        if self.profile.bootstrap is None and self.stopped.identify_now():
            host.wait(CONNECT_TIMEOUT, time.monotonic())
        elif self.profile.bootstrap is None and host.is_vacant:
            self.stopped.examine_now(host)
        try:
            this_host.require_etcd(host, self.client_tls, may_be_free=len(self._inventory.by_id) > 1)
        except ProviderError:
            self._is_local_denied = True
            raise
        if host.etcd.clusters is not None:
            return
        with suppress(EtcdtuiError), contextlib.closing(self.dial(self._urls(host)[0])) as api:
            if host.latest.pid and api.member_list(DEFAULT_TIMEOUT * self._time_factor):
                return
        self._inventory.peer_seeds = peers.guess_client_urls(host, has_password=bool(self.profile.etcd_user))
        self._on_change()

    def warnings(self) -> tuple[str, ...]:
        return tuple(sorted(self._inventory.route.warnings))

    def reach_hint(self) -> str:
        return "add its host with --ssh, or use --this-host there" if self.profile.this_host else ""

    def check_permissions(self, read_only: bool) -> tuple[Finding, ...]:
        self.connect(CONNECT_TIMEOUT)
        findings: list[Finding] = []
        for host in self.hosts().values():
            findings += check_host(host, read_only=read_only)
            findings += check_connection(self, host, self._urls(host)[0], read_only=read_only)
        return tuple(findings)

    def reserve_sessions(self, host: EtcdHost) -> None:
        """Make room for a plan's lock, its step, and etcdctl if it is used. Raises ProviderError."""
        if not host.connection.is_local:
            host.connection.sessions.reserve(2 + self.uses_etcdctl(host))

    def lost_link(self, nodes: Collection[str]) -> str:
        for name, host in self.hosts().items():
            connection = host.connection
            if name not in nodes or any(hop.needs_operator for hop in connection.chain()):
                continue
            if connection.answers(connection.hop.alive_interval * self._time_factor):
                continue
            if connection.status is Status.UP:
                return f"no answer from {connection.hop.label}"
            return connection.why()
        return ""

    def link_failures(self) -> int:
        return sum(host.connection.reconnects for host in self.hosts().values())

    def connect_now(self) -> None:
        with self._lock:
            hosts = self._inventory.by_id.values()
            connections = list(self._connections.values())
        if hosts:
            self._secrets.ask_again()
        for host in hosts:
            host.shell.forget_root()
        self.stopped.retry()
        for connection in connections:
            connection.hurry()
        if self._is_local_denied:
            # In the list of clusters, the sudo password is asked for only once the cluster is opened.
            self._is_local_denied = False
            self._tasks.spawn("connect", self._retry_locally)

    def _retry_locally(self) -> None:
        try:
            self.connect(CONNECT_TIMEOUT)
        except ProviderError as error:
            self.add_event(Severity.CRITICAL, str(error))

    def seeds(self) -> tuple[str, ...]:
        """Return the client URLs that etcd advertises on each host, or the host's default URL."""
        hosts = filter(self.is_node, self._inventory.confirmed())
        urls = [url for host in hosts if host.probed or not host.container for url in self._urls(host)]
        return tuple(dict.fromkeys([*urls, *self._inventory.peer_seeds]))

    def dial(self, url: str) -> EtcdWriter:
        """Return a client for an endpoint, tunneled through the host that serves it."""
        return self.dial_as(url, b"", b"")

    def dial_as(self, url: str, cert: bytes, key: bytes) -> EtcdWriter:
        endpoint = TunneledEndpoint(url, self, (cert, key) if cert else None)
        with self._lock:
            self._endpoints.add(endpoint)
        return cast(EtcdWriter, endpoint)

    def close(self) -> None:
        """Close all tunnels and connections. The tasks that use them then end."""
        self._tasks.close()
        with self._lock:
            endpoints = list(self._endpoints)
            connections = list(self._connections.values())
        for endpoint in endpoints:
            endpoint.close()
        for connection in reversed(connections):
            connection.close()
        self._hints.save()
        if self._directory is not None:
            delete_directory(self._directory)
        self._tasks.close(CLOSE_TIMEOUT)

    def new_events(self) -> tuple[Event, ...]:
        """Return events for connections that were lost, re-established or refused since the last call."""
        with self._lock:
            events = self._events
            self._events = []
        return tuple(events)

    def on_change(self, callback: Callable[[], None]) -> None:
        """Register a callback that runs when a connection is established or lost, or etcd has started."""
        self._on_change = callback

    def etcd_started(self) -> None:
        """Cause a poll, which connects to the new process while its start is still being watched."""
        self._on_change()

    def ask_cluster_id(self) -> int:
        """Return the cluster ID of the first host that responds as a listed member; 0 if none does."""
        listed = {member.id for member in self._listed_members}
        for host in self._inventory.confirmed():
            if host.probed_pid is not None and not host.probe_failed:
                with suppress(EtcdtuiError), contextlib.closing(self.dial(self._urls(host)[0])) as api:
                    status = api.status(DEFAULT_TIMEOUT * self._time_factor)
                    if status.member_id in listed or not listed:
                        return status.cluster_id
        return 0

    def add_event(self, severity: Severity, text: str) -> None:
        with self._lock:
            self._events.append(Event(time.time(), "provider", severity, sanitize(text, 600)))

    def _connection_changed(self, connection: Connection, old: Status, new: Status) -> None:
        if new is Status.REFUSED or connection.needs_operator:
            self.add_event(Severity.CRITICAL, connection.reason)
        elif new is Status.LOST and (connection.via is None or connection.via.status is Status.UP):
            # If a jump host is lost, all hosts behind it are lost too. Report only the jump host.
            self.add_event(Severity.WARNING, connection.reason)
        elif new is Status.UP and connection.reconnects:
            self.add_event(Severity.OK, f"reconnected to {connection.hop.label}")
        if Status.UP in (old, new):
            self._on_change()

    def discover(self, members: Sequence[Member]) -> None:
        self._listed_urls = frozenset(url for member in members for url in member.client_urls)
        self._listed_members = members
        self._inventory.learn(members)
        for host in self._inventory.confirmed():
            host.was_listed |= member_by_urls(members, host.etcd.peer_urls) is not None
        self.stopped.begin_listing(has_member_list=bool(members))

    def search(self, polled: Polled) -> NodeSearch:
        # A `bootstrap` section says how each member runs.
        search = self.stopped.search(polled) if self.profile.bootstrap is None else NodeSearch.DONE
        return NodeSearch.ASKING if search is NodeSearch.RUNNING and self._secrets.open else search

    def nodes(self) -> tuple[Node, ...]:
        return self.nodes_since(time.monotonic())

    def nodes_since(self, not_before: float) -> tuple[Node, ...]:
        """Return the nodes from probes that began at that time or later. A late host's state is unknown."""
        not_before = max(not_before, self._shared_from)
        self._inventory.discover()
        nodes = self._probe(not_before)
        return self._probe(not_before) if self._inventory.discover() else nodes

    def _probe(self, not_before: float) -> tuple[Node, ...]:
        hosts = self.hosts().values()
        deadline = time.monotonic() + PROBE_WAIT * self._time_factor
        for host in hosts:
            host.start_probe(not_before)
        for host in hosts:
            host.wait(deadline - time.monotonic(), not_before)
        if self._inventory.add_containers():
            return self._probe(not_before)
        self._inventory.reconcile()
        confirmed = self._inventory.confirmed()
        return tuple(
            self._node(host, not_before) for host in hosts if host in confirmed and self.is_node(host)
        )

    def is_node(self, host: EtcdHost) -> bool:
        """Return whether a host is shown. Without data, only one whose unit has failed to run a member is."""
        if not host.available:
            return True
        if not host.detection.has_failed_unit or self.profile.bootstrap is not None:
            return False
        if self._listed_members:
            return any(member.started and host.is_address_of(member) for member in self._listed_members)
        # Beside a cluster that is down, it is a spare. A restore must not make it a member.
        return all(other.available for other in self._inventory.confirmed())

    def location(self) -> Location:
        return location_of(self._inventory.by_id.values(), self.name)

    def note(self) -> str:
        """Return a note that lists the hosts that are free for a new member."""
        free = [host.name for host in self._inventory.by_id.values() if not self.is_node(host)]
        return f"free: {sanitize(', '.join(free))}" if free else ""

    def findings(self, state: ClusterState) -> tuple[Finding, ...]:
        """Return mismatches between members, units, processes and data."""
        lacks_host = not state.rows or any(not row.node and not row.reading.answered for row in state.rows)
        hosts = self.hosts().values()
        facts = [host_facts(host, has_etcd=self.is_node(host), is_suspect=lacks_host) for host in hosts]
        return tuple(drift(facts, state))

    def _node(self, host: EtcdHost, not_before: float) -> Node:
        # A recovery leaves out unreachable hosts. A jump host's refusal says nothing about the host.
        is_barred = any(hop.status is Status.REFUSED for hop in host.connection.chain())
        report = host.report
        node = replace(report.node, unreachable=host.connection.status is Status.LOST and not is_barred)
        address = (("address", host.address),) if host.address else ()
        node = self._inventory.with_names(node, host)
        node = replace(node, client_urls=self._urls(host), details=(*address, *node.details))
        if self.profile.bootstrap is None:
            node = replace(node, unseen_members=self.stopped.unseen_members())
        hop = host.connection.hop
        node = replace(node, machine=hop.host if hop.port == 22 else f"{hop.host}:{hop.port}")
        if report.started_at >= not_before:
            return node
        why = host.connection.why() or f"no answer from {host.connection.hop.label} yet"
        return replace(node, run_state=RunState.UNKNOWN, detail=why, pid=None, pending=not report.has_failed)

    # -- endpoints -----------------------------------------------------------------------------------

    def _default_url(self, host: EtcdHost) -> str:
        local_urls = self._inventory.local.etcd.client_urls if self._inventory.local else ()
        has_tls = self._tls or self.host_tls(host) or any(url.startswith("https:") for url in local_urls)
        scheme = "https" if has_tls else "http"
        name = host.connection.hop.host
        return f"{scheme}://{bracketed(name)}:{CLIENT_PORT}"

    def _urls(self, host: EtcdHost) -> tuple[str, ...]:
        """Return the client URLs of a host's etcd; see `EtcdHost.own_urls`."""
        host_urls = tuple(host.own_urls())
        if (
            self._tls
            or self.host_tls(host)
            or own_directory_of(host.etcd.settings.get("trusted-ca-file", ""))
        ):
            host_urls = preferring_tls(host_urls)
        # A loopback URL beside another one is the same on every host, so it names none of them.
        distinct = tuple(url for url in host_urls if not is_loopback(url))
        return distinct or host_urls or self._inventory.member_urls.get(host.id) or (self._default_url(host),)

    def host_for(self, url: str, *, may_guess: bool = False) -> EtcdHost:
        """Return the host for a URL: the host named in it, else a host that advertises it, else any host.

        Raises ProviderError if the URL is a guess that its host has not confirmed.

        Args:
            may_guess: the caller only reads, and asks again before it uses the answer.
        """
        hosts = self.hosts()
        named = [host for host in hosts.values() if _is_at(host, url)]
        serving = [host for host in hosts.values() if url in (*host.own_urls(), *host.etcd.client_urls)]
        # Trust the hostname over a host's own claim. Hosts that share an address are distinguished by port.
        for host in [host for host in named if host in serving] or named or serving:
            is_guess = host not in serving and url == self._default_url(host) and not self._is_listed(url)
            # Without local TLS files, a request needs the probe anyway.
            if is_guess and (host.probed or not (may_guess and self._has_local_files)):
                self._confirm_default_url(host)

            is_remote = self._inventory.local is not None and not host.connection.is_local
            if is_remote and (host.probe_failed or url in self._inventory.peer_seeds):
                # etcd may still serve on a host whose sshd is down.
                break
            if not host.probed and url in self._inventory.member_urls.get(host.id, ()):
                # The login to a discovered host may never succeed. Until it does, the seed is the way in.
                return next(iter(hosts.values()))
            return host
        up = [host for host in hosts.values() if host.connection.status is Status.UP]
        return up[0] if up else next(iter(hosts.values()))

    def _is_listed(self, url: str) -> bool:
        """Return whether a URL comes from the cluster's member list, or from a member's settings."""
        inventory = self._inventory
        discovered = (listed for urls in inventory.member_urls.values() for listed in urls)
        return url in (*self._listed_urls, *discovered, *inventory.peer_seeds)

    def _confirm_default_url(self, host: EtcdHost) -> None:
        """Raise unless the host's probe shows that no other etcd can have the default URL.

        Another cluster often shares the hosts and the CA, such as the one for Kubernetes events.
        """
        if not host.probed:
            host.connection.wait(1.0)
            host.wait_for_next(1.0)
        if why := host.unprobed():
            raise why
        if self._default_url(host) not in self._urls(host):
            raise NotYet(f"etcd on {host.name} serves at {', '.join(self._urls(host))}")
        if host.own_urls() or not host.may_run_another_etcd:
            return

        if host.latest.run_state.has_ended:
            raise Unreachable(f"etcd is not running on {host.name}")
        hint = "enter the sudo password in a terminal, or log in with an account that has sudo"
        raise ProviderError(f"{host.name}: etcd's URLs are unknown, and another etcd may run there", hint)

    def client_tls(self, host: EtcdHost) -> ClientTls | None:
        if self._has_local_files:
            return self._tls
        files = tls_files(host, configured := self.host_tls(host))
        if files and self.profile.this_host and not configured:
            files = with_member_certificate(host, files)
        on_host = host.client_tls(files)
        if on_host and self._tls:
            return replace(on_host, server_name=self._tls.server_name)
        return on_host or self._tls

    def host_tls(self, host: EtcdHost) -> HostTls | None:
        return self._inventory.own_tls.get(host.id, self.profile.host_tls)

    def local_tls(self) -> TlsPaths | None:
        return self.profile.tls

    def tls_layout(self, node: str) -> TlsLayout:
        host = self.host(node)
        first = host.probe(full=True)
        # Once the sudo password is entered, another probe sees more.
        probe = first if host.shell.has_passwordless_root() else None
        # Several members of this cluster can share a machine.
        ours = {url for other in self.hosts().values() for url in other.etcd.peer_urls}
        neighbors = (neighbor for neighbor in find_neighbors(host, probe) if neighbor.peer_url not in ours)
        return read_layout(host, tls_files(host, self.host_tls(host)) or HostTls(), neighbors, probe)

    @contextlib.contextmanager
    def open_neighbor(self, node: str, service: str) -> Iterator[SshProvider]:
        host = self.host(node)
        view = neighbor_host(host, service)
        profile = replace(self.profile, host_tls=self.host_tls(host), etcdctl=self.uses_etcdctl(host))
        other = SshProvider(profile, self._tls, self._login.credentials)
        other._inventory.by_id = {view.id: view}
        try:
            yield other
        finally:
            other.close()
            view.stop_probing()

    def renew_credentials(self) -> None:
        """TLS files on the hosts are reread on next use."""
        super().renew_credentials()
        for host in self._inventory.by_id.values():
            host.forget_client_tls()

    def login(self) -> Login:
        urls = [host.etcd.client_urls for host in self._inventory.by_id.values()]
        configured = self._tls is not None or self.profile.host_tls is not None
        self._login.tls_only = configured or any(map(has_tls_only_host, urls))
        return self._login

    def socket_path(self) -> Path:
        with self._lock:
            self.require_open()
            if self._directory is None:
                self._directory = make_directory()
            return new_path(self._directory)

    def uses_etcdctl(self, host: EtcdHost) -> bool:
        """Return whether the profile selects the host's etcdctl, or sshd forbids forwarding."""
        return self.profile.etcdctl or host.id in self._forbidden

    def lacks_host_tls(self, host: EtcdHost) -> bool:
        here = self._tls is not None and bool(self._tls.cert)
        return here and self.host_tls(host) is None and self.uses_etcdctl(host)

    def uses_auto_tls(self, host: EtcdHost, url: str) -> bool:
        """Return whether the host's etcd runs with ``--auto-tls`` and the profile has no TLS files."""
        auto_tls = host.etcd.settings.get("auto-tls")
        configured = self._tls is not None or self.host_tls(host) is not None
        # The certificate is not verified, so allow only this host's own etcd. Traffic to another host could
        # be intercepted.
        is_own_url = _is_at(host, url) or url in host.etcd.client_urls
        return is_own_url and not configured and auto_tls is not None and auto_tls.lower() in ("", "true")

    def forbidden(self, host: EtcdHost, why: str) -> None:
        with self._lock:
            if host.id not in self._forbidden:
                self._forbidden.add(host.id)
                self.notes += (f"{why}: its etcdctl is used instead",)
                self.add_event(Severity.WARNING, self.notes[-1])

    def history_files(self) -> Sequence[HostHistory]:
        return [HostHistory(host) for host in self.hosts().values() if not host.available]

    def boot_site(self, node: str) -> BootSite:
        return boot_site(self.host(node))

    def data_dirs(self) -> dict[EtcdHost, str]:
        """Return each host's data directory, or its service or unit name if that is unknown."""
        hosts = self.hosts().values()
        return {host: host.etcd.data_dir or host.etcd.service or host.etcd.unit for host in hosts}

    # -- new members -----------------------------------------------------------------------------------

    @cached_property
    def joining(self) -> Provisioning:
        return Provisioning(self.name, self.hosts, self.dial, self._planned)

    def _planned(self, host: str) -> NewNode | None:
        """Return the member that the profile defines for a host.

        None here; the bootstrap provider overrides it.
        """
        del host
        return None


def _is_at(host: EtcdHost, url: str) -> bool:
    """Return whether a URL contains the host's name or address."""
    return (urlsplit(url).hostname or "").lower() in (
        host.connection.hop.host.lower(),
        host.given_name.lower(),
    )
