"""Combines a host with its service, log, files, data directory and releases, and reports it as a node."""

import math
import time
from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import cached_property
from urllib.parse import urlsplit

from etcdtui.config.remote import HostTls
from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, NotYet, OutcomeUnknown, ProviderError, Unreachable
from etcdtui.etcd.access import ClientTls
from etcdtui.model.cluster import Member, Node, RunState
from etcdtui.model.settings.urls import bracketed, split_urls
from etcdtui.model.state.advertised import is_loopback, parse_ip
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.model.unknown import Unknown
from etcdtui.providers.shared_calls import SharedCalls
from etcdtui.providers.ssh.connection.commands.shell import Shell
from etcdtui.providers.ssh.connection.connection import Connection
from etcdtui.providers.ssh.connection.hints import Hints
from etcdtui.providers.ssh.host.data.records import HostRecords
from etcdtui.providers.ssh.host.detect.detection import ServiceManager, ServiceSettings, is_configured
from etcdtui.providers.ssh.host.detect.probe import ProbeResult
from etcdtui.providers.ssh.host.detect.status import (
    describe,
    is_restarting,
    is_service_down,
    is_stopping,
    mismatches,
    restarted_by,
)
from etcdtui.providers.ssh.host.host import PROBE_TIMEOUT, Detection, Host
lazy from etcdtui.providers.ssh.host.data.data_dir import DataDir
lazy from etcdtui.providers.ssh.host.files import Files
lazy from etcdtui.providers.ssh.host.releases.versions import Releases
lazy from etcdtui.providers.ssh.host.service.control import ServiceControl
lazy from etcdtui.providers.ssh.host.service.log import HostLog
lazy from etcdtui.providers.ssh.host.settings.reconfigure import Reconfiguration

UNRESPONSIVE_GRACE = 5.0
"""Seconds that a running etcd may be unresponsive before this is reported. It may still be starting."""


def host_tls_hint(name: str) -> str:
    return f"name the CA, client certificate and key on the host in host_tls or host_settings.{name}.host_tls"


def with_address(url: str, name: str, port: int) -> str:
    return urlsplit(url)._replace(netloc=f"{bracketed(name)}:{port}").geturl()


def _is_wildcard(url: str) -> bool:
    return bool((address := parse_ip(urlsplit(url).hostname or "")) and address.is_unspecified)


@dataclass(frozen=True, slots=True)
class NodeReport:
    """A host's node according to one probe, or the failure of that probe."""

    node: Node
    started_at: float = -math.inf
    """The monotonic time before which none of this was read."""
    has_failed: bool = False
    """A login that is still in progress is not a failure."""
    mismatches: tuple[str, ...] = ()
    """Mismatches between the unit, the process and the data."""
    silence: str = ""
    """`EtcdHost.trouble`, if etcd was running."""


class EtcdHost(Host):
    """A host from the profile, with the helpers that start, stop and reconfigure its etcd. Thread-safe."""

    def __init__(
        self,
        name: str,
        connection: Connection,
        shell: Shell,
        configured: ServiceSettings,
        address: str = "",
        hints: Hints | None = None,
        container: str = "",
    ) -> None:
        super().__init__(name, connection, shell, configured, address, hints, container)
        self.records = HostRecords(self, lambda: self.files)
        self.was_listed = False
        """Whether a member list of this session has had its etcd's peer URL."""
        self.unused_copies: tuple[str, ...] = ()
        """The directories with the member's data that its replacement leaves as they are."""
        self.ask_cluster_id: Callable[[], int] = lambda: 0
        """Returns the ID of the profile's cluster, or 0 if no member responds. The inventory sets it."""
        self._trouble = ("", 0.0)
        self._failure = ("", "")
        self._report = NodeReport(Node(name))
        self._wanted = -math.inf
        """The latest `not_before`. A task updates the report for as long as it is older."""
        self._probe_duration = 0.0
        self._ran_at = 0.0
        """The Unix time of the last probe that has found etcd's process."""
        self._client_tls = SharedCalls[ClientTls]()

    @property
    def report(self) -> NodeReport:
        return self._report

    @property
    def latest(self) -> Node:
        """The most recently observed state of the node."""
        return self._report.node

    @property
    def probed_pid(self) -> int | None:
        """etcd's PID in the last probe. A start knows it before a poll has updated `latest`."""
        return self.detection.pid(self.configured)

    @property
    def probe_failed(self) -> bool:
        return self._report.has_failed

    @property
    def is_manual(self) -> bool:
        """Whether only a command that was seen or found says how to start etcd."""
        return self._is_manual(self.detection)

    def _is_manual(self, known: Detection) -> bool:
        detected = known.etcd
        is_process = detected.manager is ServiceManager.PROCESS and not self.configured.command
        return is_process and bool(detected.argv or detected.found) and not detected.contained

    @property
    def is_vacant(self) -> bool:
        """See `Detection.is_vacant`."""
        return not self.probe_failed and self.detection.is_vacant(self.configured)

    @property
    def is_unconfirmed(self) -> bool:
        """Whether its etcd is standalone, and runs or has failed, but may not be the cluster's."""
        known = self.detection
        is_in_use = self.probed_pid is not None or known.has_failed_unit
        return known.is_standalone and is_in_use and not known.is_confirmed

    @property
    def may_be_leftover(self) -> bool:
        """Whether it has only a command without data, and nothing ties that to this cluster.

        In the middle of a replacement no member has its URLs, but the record of the plan is on the host.
        """
        is_tied = self.was_listed or self.records.known or self.records.unread
        return self.detection.has_lost_process and not is_tied

    def is_address_of(self, member: Member) -> bool:
        """Return whether a member has this host's name, or one of its names in a URL."""
        names = {self.name, self.given_name, self.address, self.connection.hop.host.lower()} - {""}
        urls = (*member.peer_urls, *member.client_urls)
        return member.name == self.name or any(urlsplit(url).hostname in names for url in urls)

    @cached_property
    def log(self) -> HostLog:
        return HostLog(self)

    @cached_property
    def files(self) -> Files:
        return Files(self)

    @cached_property
    def service(self) -> ServiceControl:
        return ServiceControl(self, self.log, lambda: self.latest.pid)

    @cached_property
    def data_dir(self) -> DataDir:
        return DataDir(self.files)

    @cached_property
    def reconfiguration(self) -> Reconfiguration:
        return Reconfiguration(self.files)

    @cached_property
    def releases(self) -> Releases:
        return Releases(self.files)

    # -- reachability --------------------------------------------------------------------------------

    def unprobed(self) -> ProviderError | None:
        """Return an error if the host has not been probed successfully yet, else None."""
        if self.probed:
            return None
        if (report := self._report).has_failed and report.node.detail:
            return ProviderError(report.node.detail)
        return NotYet(f"detecting how etcd is run on {self.name}")

    @property
    def may_run_another_etcd(self) -> bool:
        """Whether the profile selects one etcd here, and the last probe has not shown it to be alone."""
        probe = self.detection.probe
        if probe is None or not is_configured(self.configured):
            return False
        others = {process.pid for process in (*probe.processes, *probe.strangers)} - {self.probed_pid}
        return bool(others) or probe.hides_processes

    def reveal_address(self) -> bool:
        """Ask for the sudo password if only root can find out where etcd listens. True if it was entered."""
        is_hidden = self.etcd.hides_address or self.detection.hidden_settings is not None
        if not is_hidden or self.shell.has_passwordless_root() or not self.shell.unlock():
            return False
        self.refresh()
        return True

    def set_trouble(self, trouble: str = "") -> None:
        """Record why etcd did not respond on a reachable host. An empty string clears the error."""
        if not trouble:
            self.answered.set()
        before, since = self._trouble
        self._trouble = (trouble, since if before and trouble else time.monotonic())

    @property
    def trouble(self) -> str:
        """The reason why etcd is unresponsive, once that has lasted longer than the grace period."""
        text, since = self._trouble
        return text if text and time.monotonic() - since > UNRESPONSIVE_GRACE else ""

    # -- in the background ---------------------------------------------------------------------------

    def start_probe(self, not_before: float) -> None:
        """Update `report` in the background until it is no older than `not_before`."""
        with self._cv:
            is_due = self._wanted <= self._report.started_at < not_before
            self._wanted = max(self._wanted, not_before)
        if is_due:
            self._spawn_update()

    def _spawn_update(self) -> None:
        if self.connection.tasks.spawn("probe", self._update).cancelled():
            self._publish(NodeReport(Node(self.name, detail="closed"), math.inf, has_failed=True))

    def _update(self) -> None:
        began = time.monotonic()
        report = NodeReport(Node(self.name, detail="its probe has failed"), began, has_failed=True)
        try:
            report = self._observe(began)
        finally:
            self._publish(report)

    def _publish(self, report: NodeReport) -> None:
        duration = min(time.monotonic() - report.started_at, PROBE_TIMEOUT)
        with self._cv:
            self._report, is_outdated = report, report.started_at < self._wanted
            self._probe_duration = 0.0 if report.node.run_state is RunState.UNKNOWN else duration
            self._cv.notify_all()
        if is_outdated:
            self._spawn_update()

    def wait(self, timeout: float, not_before: float) -> bool:
        """Wait for a `report` that began at `not_before` or later. Returns False on timeout.

        A slow host gets the time for two of its probes in addition, or its state would never be known.
        """
        self.start_probe(not_before)
        deadline = time.monotonic() + timeout
        with self._cv:
            while self._report.started_at < not_before:
                if (left := deadline + 2 * self._probe_duration - time.monotonic()) <= 0:
                    self._probe_duration = 0.0
                    return False
                self._cv.wait(left)
        return True

    def wait_for_next(self, timeout: float) -> None:
        """Wait for the running probe, or for a new one if none is running."""
        self.wait(timeout, math.nextafter(self._report.started_at, math.inf))

    def own_urls(self) -> dict[str, str]:
        """Map the URLs that etcdtui uses for this host's etcd to the URLs that etcd advertises.

        By default, etcd and k0s advertise the same loopback URL everywhere. etcdtui replaces a loopback
        address with the host's address, so that each host has a distinct URL.
        """
        address = self.connection.hop.host
        given = self.etcd.client_urls
        container = self.etcd.container
        # Containers also advertise the address that they listen on.
        is_shared = all(is_loopback(url) or (container and _is_wildcard(url)) for url in given)
        if self.container:
            address = self.given_name
        if is_loopback(f"//{address}") or not is_shared:
            return {url: url for url in given}
        name = bracketed(address)
        return {urlsplit(url)._replace(netloc=f"{name}:{urlsplit(url).port}").geturl(): url for url in given}

    def served_at(self, url: str) -> str:
        """Translate a URL that etcdtui uses back to the URL that works on the host itself."""
        return self.own_urls().get(url, url)

    def loopback_name(self, url: str) -> str:
        """Return the name that etcd advertises for a URL of `own_urls`, if it serves only on loopback.

        No client can reach such a member at the host's address, so its certificate may lack that address.
        """
        served = self.served_at(url)
        listeners = split_urls(self.etcd.settings.get("listen-client-urls", ""))
        is_public = any(not is_loopback(own) for own in listeners if own.startswith("http"))
        if served == url or is_public or not is_loopback(served):
            return ""
        return urlsplit(served).hostname or ""

    def address_of(self, url: str) -> tuple[str, int]:
        """Return the address on the host that leads to an endpoint.

        A container is reached only at its current address: whatever it advertises may be another etcd here.

        Raises Unreachable if the container is not running, or ProviderError if there is no such address.
        """
        detected = self.etcd
        parts = urlsplit(self.served_at(url))
        if detected.clusters is not None:
            error = NotYet if len(detected.clusters) == 1 else ProviderError
            raise error(sanitize(f"{self.name}: {detected.why}", 600))
        is_own = not detected.client_urls or parts.geturl() in detected.client_urls
        if detected.container is None or not is_own:
            return parts.hostname or "", parts.port or 2379
        if not ((probe := self.detection.probe) and probe.processes):
            raise Unreachable(f"etcd is not running in the container {sanitize(detected.container.name)}")
        default = "http://localhost:2379" if detected.settings else ""
        listeners = split_urls(detected.settings.get("listen-client-urls") or default)
        usable = [listener for listener in listeners if urlsplit(listener).scheme == parts.scheme] or [
            parts.geturl()
        ]
        best = min(
            usable, key=lambda listener: (is_loopback(listener), urlsplit(listener).port != parts.port)
        )
        return detected.container.address_of(best)

    def metrics_url(self, url: str) -> str:
        """Return the URL on the host that has the metrics of an endpoint whose port serves only gRPC."""
        settings = self.etcd.settings
        if url not in self.own_urls() or not (http_urls := settings.get("listen-client-http-urls")):
            return ""
        for listener in split_urls(f"{settings.get('listen-metrics-urls', '')},{http_urls}"):
            if listener.startswith("http") and self.etcd.container is not None:
                with suppress(ProviderError):
                    return with_address(listener, *self.etcd.container.address_of(listener))
            elif listener.startswith("http"):
                return listener.replace("//0.0.0.0:", "//127.0.0.1:").replace("//[::]:", "//[::1]:")
        return ""

    # -- TLS files -----------------------------------------------------------------------------------

    def client_tls(self, files: HostTls | None) -> ClientTls | None:
        """Read client TLS files from the host. They are cached, in memory only, until `forget_client_tls`.

        Raises NodeError with the host and the file name if a file cannot be read.
        """
        if files is None:
            return None

        def read(path: str) -> bytes:
            if not path:
                return b""
            try:
                return self.usual_files.read(path)
            except NodeError as error:
                # The key may be readable only by root. If sudo needs a password, prompt for it and retry.
                if self.shell.has_passwordless_root() or not self.shell.unlock():
                    raise NodeError(error.message, host_tls_hint(self.given_name)) from None
                return self.shell.read(path)

        def read_all() -> ClientTls:
            with self.shell.series():
                return ClientTls(
                    read(files.ca), read(files.cert), read(files.key), files.server_name,
                    ca_file=f"{self.name}:{files.ca}", cert_file=f"{self.name}:{files.cert}",
                )  # fmt: skip

        return self._client_tls.get(files, read_all)

    def forget_client_tls(self) -> None:
        """Clear the cached TLS files, because they may have been renewed."""
        self.usual_files.forget()
        self._client_tls = SharedCalls()

    # -- node state ----------------------------------------------------------------------------------

    def _observe(self, began: float) -> NodeReport:
        """Probe the host. An unreachable host has the state UNKNOWN."""
        try:
            probe = self.probe(not_before=began)
        except ProviderError as error:
            node = self._node(self.detection, RunState.UNKNOWN, sanitize(error.message), None)
            is_pending = isinstance(error, NotYet)
            return NodeReport(replace(node, pending=is_pending), began, has_failed=not is_pending)
        # Another probe may have ended meanwhile, and the service must match the probe.
        known = self.detection
        trouble = self.trouble
        probe = known.probe or probe
        seen = probe, known.etcd, self.configured, trouble
        state, detail, pid = describe(*seen)
        if state.has_process:
            self._ran_at = time.time()
        if state is RunState.FAILED and (why := self._why_failed(probe)):
            detail = f"{detail}: {why}"
        disks = [f"{si_bytes(free)} free of {si_bytes(size)}" for free, size in dict.fromkeys(probe.space)]
        node = replace(
            self._node(known, state, detail, pid),
            details=(("disk", ", ".join(disks)),) if disks else (),
            disks=probe.space,
            operations=self.records.poll(),
            unread_operations=self.records.unread or self._unread_data_dir(known),
            is_stopping=state.has_process and is_stopping(probe, known.etcd),
            has_outlived_server=known.etcd.is_pod and pid is not None and is_service_down(probe),
        )
        silence = trouble if state is RunState.RUNNING else ""
        return NodeReport(node, began, mismatches=mismatches(*seen), silence=silence)

    def _unread_data_dir(self, known: Detection) -> Unknown | None:
        """The record of operations is next to the data directory, which unreadable settings may name."""
        if known.etcd.data_dir or not known.read_errors or not self.shell.has_passwordless_root():
            return None
        unread = self.unread_settings(known)
        return unread and replace(unread, has_failed=True)

    def _remembered_at(self, known: Detection, state: RunState) -> float | None:
        """Return `Node.remembered_at`, also in an unknown state: a start would use the same command."""
        if state.has_process or not self._is_manual(known):
            return None
        return max(known.etcd.recorded_at or 0.0, self._ran_at)

    def _why_failed(self, probe: ProbeResult) -> str:
        """Return the failure reason from the log. The log is read only once per failure."""
        container = self.etcd.container
        seen = container.started_at if container else probe.unit.get("StateChangeTimestamp", "")
        if self._failure[0] != seen:
            with suppress(OutcomeUnknown):
                self._failure = (seen, self.log.last_error())
        return self._failure[1]

    def _node(self, known: Detection, state: RunState, detail: str, pid: int | None) -> Node:
        detected = known.etcd
        unit = known.probe.unit if known.probe else {}
        return Node(
            name=self.name, run_state=state, detail=detail, pid=pid, member_name=detected.member_name,
            peer_urls=detected.peer_urls, client_urls=detected.client_urls, data_dir=detected.data_dir,
            is_restarting=state is RunState.FAILED and is_restarting(known.probe or ProbeResult(), detected),
            run=str(pid or "") if detected.is_pod else "",
            memory_limit=int(limit) if (limit := unit.get("MemoryMax", "")).isdecimal() else None,
            respawns=int(count) if (count := unit.get("NRestarts", "")).isdecimal() else 0,
            restarted_by=restarted_by(known.probe or ProbeResult(), detected),
            server=detected.server, container=detected.container.name if detected.container else "",
            was_oom_killed=bool(detected.container and detected.container.was_oom_killed),
            remembered_at=self._remembered_at(known, state),
        )  # fmt: skip
