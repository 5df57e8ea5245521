"""One host with all of its parts, and its node as the console shows it."""

from __future__ import annotations

import contextlib
import threading
import time
from functools import cached_property
from typing import TYPE_CHECKING

from etcdtui.config.remote import HostTls
from etcdtui.errors import NodeError, NotYet, OutcomeUnknown, ProviderError
from etcdtui.etcd.access import ClientTls
from etcdtui.model.cluster import Node, RunState
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.providers.ssh.connection.connection import Connection
from etcdtui.providers.ssh.connection.shell import Shell
from etcdtui.providers.ssh.host.detect import ServiceSettings
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.probe import ProbeResult
from etcdtui.providers.ssh.host.status import describe, mismatches

if TYPE_CHECKING:
    from etcdtui.providers.ssh.host.data_dir import DataDir
    from etcdtui.providers.ssh.host.files import Files
    from etcdtui.providers.ssh.host.log import Log
    from etcdtui.providers.ssh.host.releases import Releases
    from etcdtui.providers.ssh.host.service import Service

LASTING = 5.0
"""Seconds that a running etcd may be silent before its node is described so: it may be starting."""


class EtcdHost(Host):
    """A host of the profile, with what starts, stops and changes its etcd; thread-safe."""

    def __init__(self, name: str, connection: Connection, shell: Shell, configured: ServiceSettings) -> None:
        super().__init__(name, connection, shell, configured)
        self._trouble = ("", 0.0)
        self._failure = ("", "")
        self.mismatches: tuple[str, ...] = ()
        """Mismatches between unit, process and data in the last probe."""
        self.space: tuple[tuple[int, int], ...] = ()
        """Free and total bytes of the disks of its data and WAL, as of the last probe."""
        self.latest = Node(name)
        """The node as it was seen last."""
        self._was_connecting = False
        """Whether the last probe that failed came too early."""
        self._thread: threading.Thread | None = None
        self._thread_lock = threading.Lock()
        self._client_tls: dict[HostTls, ClientTls] = {}
        self._client_tls_lock = threading.Lock()

    @cached_property
    def service(self) -> Service:
        """Its etcd: start, stop, kill, log."""
        from etcdtui.providers.ssh.host.service import Service

        return Service(self, self.log, self.data_dir)

    @cached_property
    def log(self) -> Log:
        """Its log."""
        from etcdtui.providers.ssh.host.log import Log

        return Log(self)

    @cached_property
    def files(self) -> Files:
        """The files that its etcd is started with."""
        from etcdtui.providers.ssh.host.files import Files

        return Files(self)

    @cached_property
    def data_dir(self) -> DataDir:
        """The data directory of its etcd."""
        from etcdtui.providers.ssh.host.data_dir import DataDir

        return DataDir(self.files)

    @cached_property
    def releases(self) -> Releases:
        """The etcd releases that are installed there."""
        from etcdtui.providers.ssh.host.releases import Releases

        return Releases(self.files)

    # -- how it responds -----------------------------------------------------------------------------

    def unprobed(self) -> ProviderError | None:
        """Return why it is not known how etcd is run there; None if it is."""
        if self.probed:
            return None
        if self.latest.detail and not self._was_connecting:
            return ProviderError(self.latest.detail)
        return NotYet(f"detecting how etcd is run on {self.name}")

    def set_trouble(self, trouble: str = "") -> None:
        """Note that its etcd responded, or why it did not although the host was reached."""
        before, since = self._trouble
        self._trouble = (trouble, since if before and trouble else time.monotonic())

    @property
    def trouble(self) -> str:
        """Why its etcd does not respond, once that has lasted; empty while it does."""
        text, since = self._trouble
        return text if text and time.monotonic() - since > LASTING else ""

    # -- in the background ---------------------------------------------------------------------------

    def start_probe(self) -> None:
        """Update `latest` in the background, unless that is under way."""
        with self._thread_lock:
            if self._thread is None or not self._thread.is_alive():
                self._thread = threading.Thread(
                    target=self._update, name=f"etcdtui-look-{self.name}", daemon=True
                )
                self._thread.start()

    def _update(self) -> None:
        self.latest = self.node()

    def wait(self, timeout: float) -> bool:
        """Wait until `latest` is updated; return whether it was in time."""
        thread = self._thread
        if thread is not None:
            thread.join(max(0.0, timeout))
        return thread is None or not thread.is_alive()

    # -- its TLS files -------------------------------------------------------------------------------

    def client_tls(self, files: HostTls | None) -> ClientTls | None:
        """Return TLS files of the host, kept in memory only until `forget_client_tls`; None for none.

        Raises NodeError: naming the host and the file.
        """
        if files is None:
            return None

        def read(path: str) -> bytes:
            if not path:
                return b""
            try:
                return self.shell.read(path)
            except NodeError:
                # A key that only root reads: asked for once, where sudo wants a password.
                if self.shell.has_passwordless_root() or not self.shell.unlock():
                    raise
                return self.shell.read(path)

        with self._client_tls_lock:
            if files not in self._client_tls:
                self._client_tls[files] = ClientTls(
                    read(files.ca), read(files.cert), read(files.key), files.server_name,
                    ca_file=f"{self.name}:{files.ca}", cert_file=f"{self.name}:{files.cert}",
                )  # fmt: skip
            return self._client_tls[files]

    def forget_client_tls(self) -> None:
        """Have TLS files read again when they are needed next: they may have been renewed."""
        with self._client_tls_lock:
            self._client_tls.clear()

    # -- its node ------------------------------------------------------------------------------------

    def node(self) -> Node:
        """Return the node as it is now; a host that is not reached has an unknown state."""
        try:
            probe = self.probe()
        except ProviderError as error:
            self._was_connecting = isinstance(error, NotYet)
            self.mismatches, self.space = (), ()
            return self._node(RunState.UNKNOWN, sanitize(error.message), None)
        seen = probe, self.etcd, self.configured, self.trouble
        self.mismatches, self.space = mismatches(*seen), probe.space
        state, detail, pid = describe(*seen)
        if state is RunState.FAILED and (why := self._why_failed(probe)):
            detail = f"{detail}: {why}"
        return self._node(state, detail, pid)

    def _why_failed(self, probe: ProbeResult) -> str:
        """Return the reason for a failure from its log, which is read once for each failure."""
        seen = probe.unit.get("StateChangeTimestamp", "")
        if self._failure[0] != seen:
            with contextlib.suppress(OutcomeUnknown):
                self._failure = (seen, self.log.last_error())
        return self._failure[1]

    def _node(self, state: RunState, detail: str, pid: int | None) -> Node:
        detected = self.etcd
        disks = [f"{si_bytes(free)} free of {si_bytes(size)}" for free, size in dict.fromkeys(self.space)]
        return Node(
            name=self.name, run_state=state, detail=detail, pid=pid, member_name=detected.member_name,
            peer_urls=detected.peer_urls, client_urls=detected.client_urls, data_dir=detected.data_dir,
            details=(("disk", ", ".join(disks)),) if disks else (), disks=self.space,
            memory_limit=int(limit) if (limit := self.unit_property("MemoryMax")).isdecimal() else None,
        )  # fmt: skip
