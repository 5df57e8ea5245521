"""Optional provider capabilities for new nodes, data directories and etcd versions.

They are kept out of `etcdtui.providers.base`, because startup does not need them.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Protocol, runtime_checkable

if TYPE_CHECKING:
    from etcdtui.etcd.salvage.scratch import ScratchEtcd
    from etcdtui.model.settings.setting import Setting
    from etcdtui.providers.data_dir import DataFiles, StoredData
    from etcdtui.providers.sole_member import SoleMember


@dataclass(frozen=True, slots=True)
class NewNode:
    """A node that a provider proposes for a new member."""

    name: str
    peer_url: str
    client_url: str
    member: str = ""
    """The member's ``--name``; empty if the provider chooses it."""


@runtime_checkable
class Growable(Protocol):
    """A provider that can prepare nodes for new members and decommission nodes. Data is never deleted."""

    def propose_nodes(self, count: int) -> tuple[NewNode, ...]:
        """Return names and URLs for `count` new nodes, without changing anything. Raises ProviderError."""

    def describe_prepare(self, node: NewNode) -> str:
        """Describe `prepare_node`."""

    def prepare_node(self, node: NewNode, initial_cluster: Mapping[str, str]) -> str:
        """Write the settings that etcd needs to join: name, URLs, ``--initial-cluster-state existing``.

        Idempotent. The node may have belonged to another member before. Raises NodeError if its data
        directory contains member data.

        Args:
            initial_cluster: comma-separated peer URLs by member name, including the new member.
        """

    def describe_decommission(self, node: str) -> str:
        """Describe `decommission_node`."""

    def decommission_node(self, node: str) -> str:
        """Archive the data of a stopped node and remove it from the node list. Idempotent."""

    def describe_archive_old_data(self, node: str) -> str:
        """Describe `archive_old_data`."""

    def archive_old_data(self, node: str) -> str:
        """Archive a stopped node's data under a timestamped name and return its location.

        Idempotent: does nothing if there is no data.
        """


@runtime_checkable
class HasAvailableNodes(Protocol):
    """A provider with a fixed set of hosts, one of which can be chosen for a new member."""

    def available_nodes(self) -> tuple[NewNode, ...]:
        """Return the hosts without a member, in the order of `propose_nodes`. Raises ProviderError."""


@runtime_checkable
class Restorable(Protocol):
    """A provider that can restore a snapshot file into the data directory of a stopped node."""

    def describe_restore(
        self, node: str, snapshot: str, initial_cluster: Mapping[str, str], token: str
    ) -> str:
        """Return the command that is equivalent to `restore_node` with the same arguments."""

    def restore_node(
        self, node: str, snapshot: str, initial_cluster: Mapping[str, str], token: str, *, bump: int = 0
    ) -> str:
        """Restore into the node's empty data directory with ``etcdutl`` (3.5 and newer) or ``etcdctl``.

        Args:
            snapshot: path of the local snapshot file.
            initial_cluster: comma-separated peer URLs by node, for the whole restored cluster.
            token: the new ``--initial-cluster-token``, which the node uses from then on.
            bump: the value for ``--bump-revision`` (with ``--mark-compacted``), if the tool supports it; 0
                for no bump.
        """


@runtime_checkable
class CanForceNewCluster(Protocol):
    """A provider that can turn a stopped node's data into a single-member cluster."""

    def check_force_new(self, node: str, archive_id: str) -> SoleMember:
        """Return the method that `copy_archived` will use, without changing anything.

        Raises NodeError if the data or a required binary is missing, or if writes could be lost.
        """

    def describe_copy(self, node: str, archive_id: str, sole: SoleMember) -> str:
        """Describe `copy_archived`, given the result of `check_force_new`."""

    def copy_archived(self, node: str, archive_id: str, *, keep: bool = True, bump: int = 0) -> str:
        """Copy archived data into the node's empty data directory as a single-member cluster. Idempotent.

        Args:
            keep: whether to leave the archive unchanged, which needs more disk space.
            bump: the number of revisions to skip ahead, if the node's tool supports it.
        """


@runtime_checkable
class Archivable(Protocol):
    """A provider that can archive the data of a stopped node under an ID, and unarchive it."""

    def describe_archive(self, node: str, archive_id: str) -> str:
        """Describe `archive`."""

    def archive(self, node: str, archive_id: str) -> str:
        """Archive the data next to its directory, together with the node's start settings.

        The empty node then has the cluster state ``existing`` until it is restored, prepared or unarchived,
        so that it cannot bootstrap a new cluster. Idempotent. Raises NodeError if the node is running, or if
        the archive already exists and the node has different data.
        """

    def describe_unarchive(self, node: str, archive_id: str) -> str:
        """Describe `unarchive`."""

    def unarchive(self, node: str, archive_id: str) -> str:
        """Move the data back and restore the start settings. Idempotent; does nothing without an archive.

        Raises NodeError if the node is running or has different data.
        """


@runtime_checkable
class CanRequireData(Protocol):
    """A provider that can prevent a node from starting without its data.

    A new member lists the other members in ``--initial-cluster`` in order to join. While it does, it can also
    start with an empty disk. It then votes under its old identity, without the writes that it acknowledged.
    """

    def describe_require_data(self, node: str) -> str:
        """Describe `require_data`; empty if the node has no settings of its own."""

    def require_data(self, node: str) -> str:
        """Reduce a joined member's ``--initial-cluster`` to itself, from its next start on. Idempotent."""


@runtime_checkable
class DataInspectable(Protocol):
    """A provider that can inspect the data directory of a stopped node."""

    def inspect_data(self, node: str) -> StoredData:
        """Return the cluster and member IDs, raft index, revision, size and date. Read-only.

        Raises ProviderError if the data cannot be read, or NodeError if it is damaged.
        """


@runtime_checkable
class HasDataFiles(Protocol):
    """A provider that can read and replay a node's database and WAL files, even if they are damaged."""

    def data_files(self, node: str) -> DataFiles:
        """Return read-only access to the files. Raises ProviderError; a pod must be stopped first."""

    def scratch_etcd(self, node: str) -> ScratchEtcd:
        """Return the node's etcd binary, to run it on other files. Raises ProviderError."""

    def write_data_file(self, node: str, name: str, content: bytes) -> None:
        """Replace one of the `data_files` of a stopped node atomically. Raises ProviderError."""


@dataclass(frozen=True, slots=True)
class Release:
    """A version of etcd that a provider can run."""

    version: str
    """The etcd version, for example ``3.5.1``."""
    where: str
    """The path, directory or image."""


@runtime_checkable
class CanCheckV2Store(Protocol):
    """A provider that can check a node's data for keys that were written through etcd's v2 API."""

    def describe_v2_check(self, node: str) -> str:
        """Describe `check_v2_store`."""

    def check_v2_store(self, node: str) -> str:
        """Return a summary of the check. Read-only. Raises NodeError if etcd 3.6 would panic on the data."""


@runtime_checkable
class Upgradable(Protocol):
    """A provider that can run a node with another version of etcd."""

    def releases(self) -> tuple[Release, ...]:
        """Return the installed versions, oldest first."""

    def node_release(self, node: str) -> str:
        """Return the version for the node's next start; empty if unknown."""

    def node_settings(self, node: str) -> tuple[Setting, ...]:
        """Return the settings of the node's etcd, and where each is defined. May block for some seconds."""

    def describe_switch(self, node: str, version: str) -> str:
        """Describe `switch_release`."""

    def describe_start_with(self, node: str, version: str) -> str:
        """Describe starting the node with this version."""

    def switch_release(self, node: str, version: str) -> str:
        """Make the node start with this version from now on. Idempotent."""


@runtime_checkable
class ReleaseInstaller(Protocol):
    def describe_install(self, version: str, source: str, sha256: str) -> str:
        """Describe `install_release`. Raises ProviderError for a URL without a checksum."""

    def install_release(self, version: str, source: str, sha256: str, report: Callable[[str], None]) -> str:
        """Install a version on all nodes that have a member, without restarting them. Idempotent.

        Args:
            source: path or URL of the tarball; empty to only check that the version is installed.

        Raises ProviderError if the version is missing on a node, or a node cannot switch versions.
        """
