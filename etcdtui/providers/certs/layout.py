"""The locations of the TLS files of a node, so that they can be renewed."""

import posixpath
from collections.abc import Mapping
from dataclasses import dataclass
from typing import NamedTuple

from etcdtui.errors import CannotPlan
from etcdtui.providers.certs.neighbors import Neighbor
from etcdtui.providers.settings.node_config import NodeConfig, tls_paths

OWN_DIRECTORY = "etcdtui-certs"
"""Has a directory for each member, with the files that `certs enable` installs on a host."""


class PublicFile(NamedTuple):
    """The public content of a file, in PEM format."""

    certificates: bytes = b""
    public_key: bytes = b""
    """The public part of the private key in the file, if it has one."""


@dataclass(frozen=True, slots=True)
class TlsLayout:
    """The TLS files of one node. All paths are those of `HasNodeFiles`."""

    config: NodeConfig
    paths: Mapping[str, str]
    """The `own_paths` by the name of the setting, such as ``peer-cert-file``."""
    files: Mapping[str, PublicFile]
    """By path: the files that are in use, and their neighbors, among which the CA key may be."""
    clients: tuple[tuple[str, str], ...] = ()
    """The certificate and key of each client that belongs to the installation, such as etcdctl on a host."""
    client_cas: tuple[str, ...] = ()
    """The CA files of these clients."""
    is_shared: bool = False
    """Whether a path means the same file on all nodes, as a key of a Secret does."""
    kubeadm: Mapping[str, str] | None = None
    """kubeadm's name for each certificate by its path, if kubeadm is installed and created them."""
    refusal: CannotPlan | None = None
    """Set if another tool must renew the files."""
    neighbors: tuple[Neighbor, ...] = ()
    """The members of other clusters that use some of these files."""
    replicated: tuple[tuple[str, str], ...] = ()
    """The certificates, each with its key, that kubespray keeps at the same path on all nodes."""


def own_paths(config: NodeConfig) -> dict[str, str]:
    """Return the files that etcdtui may replace: all except CRLs and those for a discovery cluster."""
    paths = tls_paths(config.settings)
    return {name: path for name, path in paths.items() if "crl" not in name and "discovery" not in name}


def own_directory_of(file: str) -> str:
    """Return the directory of a file if `certs enable` has created it, or else an empty string."""
    directory = posixpath.dirname(file)
    return directory if posixpath.basename(posixpath.dirname(directory)) == OWN_DIRECTORY else ""
