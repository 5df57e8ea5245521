"""Combines a host with its service, log, files, data directory and releases, and reports it as a node."""

from __future__ import annotations

import threading
import time
from dataclasses import replace
from functools import cached_property, partial
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from etcdtui.config.remote import HostTls
from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, NotYet, OutcomeUnknown, ProviderError
from etcdtui.etcd.access import ClientTls
from etcdtui.model.cluster import Node, RunState
from etcdtui.model.settings.effective import split_urls
from etcdtui.model.state.advertised import is_loopback
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.providers.ssh.connection.connection import Connection
from etcdtui.providers.ssh.connection.shell import Shell
from etcdtui.providers.ssh.host.detect.detection import ServiceManager, ServiceSettings
from etcdtui.providers.ssh.host.detect.probe import ProbeResult
from etcdtui.providers.ssh.host.detect.status import describe, is_service_down, mismatches
from etcdtui.providers.ssh.host.files import Files
from etcdtui.providers.ssh.host.host import PROBE_TIMEOUT, Host
from etcdtui.providers.ssh.host.service.log import Log
from etcdtui.shared_threads import spawn

if TYPE_CHECKING:
    from etcdtui.providers.ssh.host.data.data_dir import DataDir
    from etcdtui.providers.ssh.host.releases.versions import Releases
    from etcdtui.providers.ssh.host.service.control import Service
    from etcdtui.providers.ssh.host.settings.reconfigure import Reconfiguration

UNRESPONSIVE_GRACE = 5.0
"""Seconds that a running etcd may be unresponsive before this is reported. It may still be starting."""


def host_tls_hint(name: str) -> str:
    return f"name the CA, client certificate and key on the host in host_tls or host_settings.{name}.host_tls"


class EtcdHost(Host):
    """A host from the profile, with the helpers that start, stop and reconfigure its etcd. Thread-safe."""

    def __init__(self, name: str, connection: Connection, shell: Shell, configured: ServiceSettings) -> None:
        super().__init__(name, connection, shell, configured)
        self.log = Log(self)
        self.files = Files(self)
        self._trouble = ("", 0.0)
        self._failure = ("", "")
        self.mismatches: tuple[str, ...] = ()
        """Mismatches between the unit, the process and the data, found by the last probe."""
        self.silence = ""
        """The `trouble` at the last probe, if etcd was running."""
        self.space: tuple[tuple[int, int], ...] = ()
        """Free and total bytes of the data and WAL disks, as of the last probe."""
        self.latest = Node(name)
        """The most recently observed state of the node."""
        self.probe_failed = False
        """Whether the last probe failed. A login that is still in progress is not a failure."""
        self._updates = threading.Condition()
        self._requested = self._answered = 0
        """The number of calls of `start_probe`: so far, and when the probe of `latest` began."""
        self._probe_duration = 0.0
        self._client_tls: dict[HostTls, ClientTls] = {}
        self._client_tls_lock = threading.Lock()

    @cached_property
    def service(self) -> Service:
        from etcdtui.providers.ssh.host.service.control import Service

        return Service(self, self.log, lambda: self.latest.pid)

    @cached_property
    def data_dir(self) -> DataDir:
        from etcdtui.providers.ssh.host.data.data_dir import DataDir

        return DataDir(self.files)

    @cached_property
    def reconfiguration(self) -> Reconfiguration:
        from etcdtui.providers.ssh.host.settings.reconfigure import Reconfiguration

        return Reconfiguration(self.files)

    @cached_property
    def releases(self) -> Releases:
        from etcdtui.providers.ssh.host.releases.versions import Releases

        return Releases(self.files)

    def _is_available(self, probe: ProbeResult) -> bool:
        """A distribution's server that has lost its data is not free for a plain etcd."""
        return self.etcd.server is None and super()._is_available(probe)

    # -- reachability --------------------------------------------------------------------------------

    def unprobed(self) -> ProviderError | None:
        """Return an error if the host has not been probed successfully yet, else None."""
        if self.probed:
            return None
        if self.latest.detail and self.probe_failed:
            return ProviderError(self.latest.detail)
        return NotYet(f"detecting how etcd is run on {self.name}")

    def set_trouble(self, trouble: str = "") -> None:
        """Record why etcd did not respond on a reachable host. An empty string clears the error."""
        before, since = self._trouble
        self._trouble = (trouble, since if before and trouble else time.monotonic())

    @property
    def trouble(self) -> str:
        """The reason why etcd is unresponsive, once that has lasted longer than the grace period."""
        text, since = self._trouble
        return text if text and time.monotonic() - since > UNRESPONSIVE_GRACE else ""

    # -- in the background ---------------------------------------------------------------------------

    def start_probe(self) -> None:
        """Update `latest` in the background. A running probe may miss a change, so another one follows it."""
        with self._updates:
            is_idle = self._answered == self._requested
            self._requested = request = self._requested + 1
        if is_idle:
            self._spawn_update(request)

    def _spawn_update(self, request: int) -> None:
        spawn(partial(self._update, request), f"look-{self.name}")

    def _update(self, request: int) -> None:
        began, node = time.monotonic(), Node(self.name, detail="its probe has failed")
        try:
            node = self.node()
        finally:
            with self._updates:
                self.latest, self._answered, following = node, request, self._requested
                has_answered = node.run_state is not RunState.UNKNOWN
                self._probe_duration = min(time.monotonic() - began, PROBE_TIMEOUT) if has_answered else 0.0
                self._updates.notify_all()
            if following > request:
                self._spawn_update(following)

    def wait(self, timeout: float) -> bool:
        """Wait for a probe that began after the last `start_probe`. Returns False on timeout.

        A slow host gets the time for two of its probes in addition, or its state would never be known.
        """
        deadline = time.monotonic() + timeout
        with self._updates:
            request = self._requested
            while self._answered < request:
                if (left := deadline + 2 * self._probe_duration - time.monotonic()) <= 0:
                    self._probe_duration = 0.0
                    return False
                self._updates.wait(left)
        return True

    def own_urls(self) -> dict[str, str]:
        """Map the URLs that etcdtui uses for this host's etcd to the URLs that etcd advertises.

        By default, etcd and k0s advertise the same loopback URL everywhere. etcdtui replaces a loopback
        address with the host's address, so that each host has a distinct URL.
        """
        address, given = self.connection.hop.host, self.etcd.client_urls
        if is_loopback(f"//{address}") or not all(map(is_loopback, given)):
            return {url: url for url in given}
        name = f"[{address}]" if ":" in address else address
        return {urlsplit(url)._replace(netloc=f"{name}:{urlsplit(url).port}").geturl(): url for url in given}

    def served_at(self, url: str) -> str:
        """Translate a URL that etcdtui uses back to the URL that works on the host itself."""
        return self.own_urls().get(url, url)

    def metrics_url(self, url: str) -> str:
        """Return the URL on the host that has the metrics of an endpoint whose port serves only gRPC."""
        settings = self.etcd.settings
        if url not in self.own_urls() or not (http_urls := settings.get("listen-client-http-urls")):
            return ""
        for listener in split_urls(f"{settings.get('listen-metrics-urls', '')},{http_urls}"):
            if listener.startswith("http"):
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
                return self._read_bytes(path)
            except NodeError as error:
                # The key may be readable only by root. If sudo needs a password, prompt for it and retry.
                if self.shell.has_passwordless_root() or not self.shell.unlock():
                    raise NodeError(error.message, host_tls_hint(self.given_name)) from None
                return self.shell.read(path)

        with self._client_tls_lock, self.shell.series():
            if files not in self._client_tls:
                self._client_tls[files] = ClientTls(
                    read(files.ca), read(files.cert), read(files.key), files.server_name,
                    ca_file=f"{self.name}:{files.ca}", cert_file=f"{self.name}:{files.cert}",
                )  # fmt: skip
            return self._client_tls[files]

    def forget_client_tls(self) -> None:
        """Clear the cached TLS files, because they may have been renewed."""
        with self._client_tls_lock:
            self._client_tls.clear()
            self._read_ahead = {}

    # -- node state ----------------------------------------------------------------------------------

    def node(self) -> Node:
        """Probe the host and return its node. An unreachable host has the state UNKNOWN."""
        try:
            probe = self.probe()
        except ProviderError as error:
            self.probe_failed = not isinstance(error, NotYet)
            self.mismatches, self.space, self.silence = (), (), ""
            node = self._node(RunState.UNKNOWN, sanitize(error.message), None)
            return replace(node, pending=not self.probe_failed)
        self.probe_failed = False
        seen = probe, self.etcd, self.configured, self.trouble
        self.mismatches, self.space = mismatches(*seen), probe.space
        state, detail, pid = describe(*seen)
        self.silence = self.trouble if state is RunState.RUNNING else ""
        if state is RunState.FAILED and (why := self._why_failed(probe)):
            detail = f"{detail}: {why}"
        is_pod = self.etcd.manager is ServiceManager.STATIC_POD
        has_outlived = is_pod and pid is not None and is_service_down(probe)
        return replace(self._node(state, detail, pid), has_outlived_server=has_outlived)

    def _why_failed(self, probe: ProbeResult) -> str:
        """Return the failure reason from the log. The log is read only once per failure."""
        seen = probe.unit.get("StateChangeTimestamp", "")
        if self._failure[0] != seen:
            with suppress(OutcomeUnknown):
                self._failure = (seen, self.log.last_error())
        return self._failure[1]

    def _node(self, state: RunState, detail: str, pid: int | None) -> Node:
        detected = self.etcd
        disks = [f"{si_bytes(free)} free of {si_bytes(size)}" for free, size in dict.fromkeys(self.space)]
        return Node(
            name=self.name, run_state=state, detail=detail, pid=pid, member_name=detected.member_name,
            peer_urls=detected.peer_urls, client_urls=detected.client_urls, data_dir=detected.data_dir,
            details=(("disk", ", ".join(disks)),) if disks else (), disks=self.space,
            is_restarting=state is RunState.FAILED and self.unit_property("SubState") == "auto-restart",
            run=str(pid or "") if detected.manager is ServiceManager.STATIC_POD else "",
            memory_limit=int(limit) if (limit := self.unit_property("MemoryMax")).isdecimal() else None,
            server=detected.server,
        )  # fmt: skip
