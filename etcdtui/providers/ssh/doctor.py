"""Tries a host's connection in the ways that a plan uses it."""

import contextlib
import tempfile
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Protocol

from etcdtui.debug_log import suppress
from etcdtui.errors import CertificateRefused, ConnectionLost, EtcdError, ProviderError
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.cluster import DEFAULT_TIMEOUT
from etcdtui.model.findings.hosts import failed_trial, working_connection
from etcdtui.model.health import Finding
from etcdtui.model.text import plural
from etcdtui.providers.ssh.connection.connection import Connection
from etcdtui.providers.ssh.connection.hop import Status
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.releases.versions import TARBALL_DIR


class Hosts(Protocol):
    """The provider methods that the trials need."""

    def dial(self, url: str) -> EtcdWriter: ...
    def uses_etcdctl(self, host: EtcdHost) -> bool: ...
    def reserve_sessions(self, host: EtcdHost) -> None: ...


def check_connection(provider: Hosts, host: EtcdHost, url: str, *, read_only: bool) -> Iterator[Finding]:
    """Yield the transport of each hop, and the result of each trial."""
    connection = host.connection
    if connection.is_local or connection.status is not Status.UP:
        return
    yield working_connection(host.name, "; ".join(map(_transport, connection.chain())))
    trials = {"reach etcd": partial(_reach_etcd, provider, host, url)} if host.latest.pid else {}
    if not read_only:
        trials["run a plan"] = partial(_open_sessions, provider, host)
        trials["copy a file"] = partial(_upload, host)
    for purpose, trial in trials.items():
        try:
            yield working_connection(host.name, trial())
        except (ProviderError, CertificateRefused) as error:
            yield failed_trial(host.name, purpose, str(error))


def _transport(connection: Connection) -> str:
    name = f"OpenSSH, because {connection.openssh_reason}" if connection.openssh_reason else "paramiko"
    if connection.fallback_reason:
        name += f", because ssh has failed: {connection.fallback_reason}"
    elif not connection.openssh_reason:
        name += (
            ", the default" if connection.hop.transport == "auto" else ", because ssh_transport is paramiko"
        )
    return f"{connection.hop.label} uses {name}"


def _reach_etcd(provider: Hosts, host: EtcdHost, url: str) -> str:
    answer = ""
    try:
        with contextlib.closing(provider.dial(url)) as api:
            api.status(DEFAULT_TIMEOUT * host.connection.time_factor)
    except ConnectionLost, CertificateRefused:
        raise
    except EtcdError as error:
        # The state of etcd is no fault of the connection.
        answer = f", and one failed: {error.message}"
    way = "the host's etcdctl" if provider.uses_etcdctl(host) else "a tunnel"
    return f"requests to etcd use {way}{answer}"


def _open_sessions(provider: Hosts, host: EtcdHost) -> str:
    provider.reserve_sessions(host)
    return f"a plan needs {plural(host.connection.sessions.connections, 'login')}"


def _upload(host: EtcdHost) -> str:
    path = host.files.in_home(f"{TARBALL_DIR}/trial")
    with tempfile.NamedTemporaryFile() as file:
        host.connection.upload(Path(file.name), path, lambda _done, _size: None)
    with suppress(ProviderError):
        host.shell.run(["rm", "-f", "--", path])
    return "files can be copied"
