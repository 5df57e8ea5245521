"""The SSH and Kubernetes profiles. They are in their own module so that plain endpoints start faster."""

from __future__ import annotations

import os
import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import TYPE_CHECKING, ClassVar

from etcdtui.config.profiles import ClientProfile, Profile, TlsPaths

if TYPE_CHECKING:
    from etcdtui.model.bootstrap.plan import HostsBootstrap, KubeBootstrap


@dataclass(frozen=True, slots=True)
class HostTls:
    ca: str = ""
    cert: str = ""
    key: str = ""
    server_name: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class SshHost:
    """The SSH login and service manager of one host. Unset values are detected."""

    address: str = ""
    """Address to connect to instead of the host's name."""
    like: str = ""
    """Another host whose route, user, port and keys are the defaults for this one."""
    user: str = ""
    port: int | None = None
    identity_file: Path | None = None
    certificate_file: Path | None = None
    jump: tuple[str, ...] | None = None
    """Jump hosts, outermost first. Empty means a direct connection, overriding the ssh configuration."""
    proxy_command: str = ""
    unit: str = ""
    """The systemd unit that runs etcd."""
    manifest: str = ""
    """The manifest of the static pod that runs etcd."""
    pid_file: str = ""
    """The PID file of a manually started etcd."""
    container: tuple[str, ...] = ()
    """The names of containers or Compose projects. Each selects its whole cluster on the host."""
    command: tuple[str, ...] = ()
    """The command line of a manually started etcd."""
    command_uid: int | None = None
    """The account that runs `command`; None for the account that last ran it, or else the login account."""
    log_file: str = ""
    host_tls: HostTls | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class SshProfile(Profile):
    """A cluster on hosts that are reached over SSH."""

    kind: ClassVar[str] = "ssh"
    hosts: tuple[str, ...] = ()
    """Each is ``[user@]host[:port]`` or a host alias from the ssh configuration."""
    this_host: bool = False
    """Whether the machine that runs etcdtui is a host too. It is reached without SSH."""
    jump: tuple[str, ...] = ()
    """Jump hosts, outermost first: ``[user@]host[:port]``."""
    user: str = ""
    port: int | None = None
    identity_file: Path | None = None
    certificate_file: Path | None = None
    identities_only: bool = False
    known_hosts: Path | None = None
    strict_host_keys: bool | None = None
    """Whether to refuse an unknown host key without asking; None to follow the ssh configuration."""
    ssh_config: Path | None = None
    """None for ``~/.ssh/config``."""
    ssh_transport: str = "auto"
    """One of `profiles.SSH_TRANSPORTS`."""
    proxy_command: str = ""
    connect_timeout: float | None = None
    alive_interval: float | None = None
    host_settings: Mapping[str, SshHost] = field(default_factory=dict)
    """Settings for individual hosts and jump hosts, by name."""
    discover: bool = False
    """Whether to add hosts from the member list. This is always done if `hosts` has only one entry."""
    sudo: bool = True
    """Whether sudo may be used on the hosts."""
    etcdctl: bool = False
    """Whether to use the hosts' etcdctl instead of tunnels."""
    unit: str = ""
    """The systemd unit that runs etcd; empty to detect it."""
    manifest: str = ""
    pid_file: str = ""
    container: tuple[str, ...] = ()
    command: tuple[str, ...] = ()
    command_uid: int | None = None
    log_file: str = ""
    tls: TlsPaths | None = None
    host_tls: HostTls | None = None
    etcd_user: str = ""
    etcd_password_file: Path | None = None
    etcd_password_command: tuple[str, ...] = ()
    bootstrap: HostsBootstrap | None = None

    def with_container(self, *names: str) -> SshProfile:
        """Return the profile of one cluster. Its own name keeps its snapshots and history apart."""
        return replace(self, name=f"{self.name}/{','.join(names)}", container=names) if names else self


def this_host_name() -> str:
    """Return the node name of this machine, which also names its cluster if there is no profile."""
    return re.sub(r"[^\w.-]", "", os.uname().nodename, flags=re.ASCII) or "localhost"


@dataclass(frozen=True, slots=True, kw_only=True)
class KubeProfile(ClientProfile):
    """A StatefulSet in Kubernetes."""

    kind: ClassVar[str] = "kube"
    # The first poll also sets up TLS to the API server, the port-forward and the connection to etcd.
    least_timeout: ClassVar[float] = 3.0
    context: str = ""
    """kubeconfig context; empty for the current one."""
    namespace: str = ""
    """Empty for the namespace of the context."""
    statefulset: str = ""
    """Empty to detect the StatefulSet that runs etcd."""
    static_pods: bool = False
    """Whether to use the static pods of a kubeadm control plane instead of a StatefulSet."""
    selector: str = ""
    """A label selector for etcd pods that no StatefulSet owns. etcdtui does not start or stop them."""
    kubeconfig: Path | None = None
    """None for ``KUBECONFIG``, ``~/.kube/config``, or the service account of etcdtui's own pod."""
    tls_secret: str = ""
    """The name of a Secret with the CA, a client certificate and its key. An alternative to `tls`."""
    password_secret: str = ""
    """``NAME`` or ``NAME/KEY`` of a Secret with the password of `user`."""
    helper_image: str = ""
    """An image with a shell, for working on the volumes of stopped pods; empty to use etcd's image."""
    bootstrap: KubeBootstrap | None = None
