"""The certificates that kubeadm keeps on a control plane, and their renewal."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple, Protocol

from etcdtui.model.observed.facts import Role
from etcdtui.providers.operation import Operation

ETCD_CA = "etcd/ca"
KUBELET = "kubelet"
LEAVES = {
    "apiserver": "ca",
    "apiserver-kubelet-client": "ca",
    "front-proxy-client": "front-proxy-ca",
    "apiserver-etcd-client": ETCD_CA,
    "etcd/server": ETCD_CA,
    "etcd/peer": ETCD_CA,
    "etcd/healthcheck-client": ETCD_CA,
}
"""The CA of each certificate. Both are paths in the certificate directory, without ``.crt``."""
KUBECONFIGS = ("admin.conf", "super-admin.conf", "controller-manager.conf", "scheduler.conf")


class KubeadmFile(NamedTuple):
    """A certificate file, or a kubeconfig with a client certificate."""

    name: str
    """One of `LEAVES`, their CAs, `KUBECONFIGS` or `KUBELET`."""
    path: str
    pem: bytes

    @property
    def role(self) -> Role | None:
        """None for etcd's own files, whose roles follow from its settings."""
        if self.name.startswith("etcd/"):
            return None
        if self.name in LEAVES.values():
            return Role.KUBERNETES_CA
        if self.name == KUBELET:
            return Role.KUBELET
        if self.name == "apiserver-etcd-client":
            return Role.API_CLIENT
        return Role.KUBERNETES

    @property
    def paths(self) -> tuple[str, ...]:
        """The files that a renewal replaces."""
        if self.name in LEAVES:
            return self.path, self.path.removesuffix("crt") + "key"
        return (self.path,)


@dataclass(frozen=True, slots=True)
class KubeadmPki:
    """The public content of kubeadm's files on one host."""

    directory: str
    files: Mapping[str, KubeadmFile]
    """By name."""
    ca_keys: Mapping[str, bytes]
    """The public key by the CA's name, if the host has the private key. Empty without openssl."""
    admin_copies: tuple[str, ...] = ()
    """The ``~/.kube/config`` of root and of the login account, if it has the certificate of admin.conf."""
    unreadable: tuple[str, ...] = ()
    has_kubeadm: bool = True
    pods: tuple[str, ...] = ()
    """The components of the control plane that have a manifest."""

    @property
    def leaves(self) -> dict[str, KubeadmFile]:
        return {name: file for name, file in self.files.items() if name not in LEAVES.values()}


class Kubeadm(Protocol):
    """kubeadm and its control plane on one host. All methods raise ProviderError."""

    def read(self) -> KubeadmPki | None:
        """Read the files, if the host has any. May prompt for the sudo password."""

    def renew(self, names: Sequence[str], paths: Sequence[str], backup_id: str) -> None:
        """Back up `paths`, and renew certificates. After a failure, the files are restored.

        Args:
            names: arguments of ``kubeadm certs renew``, or `KUBELET`.
            paths: the files that change, including the `KubeadmPki.admin_copies` to update.
        """

    def restart_kubelet(self) -> str: ...

    def start_etcd(self) -> str:
        """Make the kubelet start etcd's static pod now, unless it runs or an operator stopped it."""

    def plan_restart(self, pods: Sequence[str]) -> Operation:
        """Restart the containers of these static pods."""

    def check_kubectl(self) -> str:
        """Wait until a request with kubectl and admin.conf succeeds."""
