"""Optional provider capabilities for new nodes, data directories, settings and etcd versions.

They are kept out of `etcdtui.providers.base`, because startup does not need them. Unless stated otherwise,
methods may block and raise ProviderError.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Protocol, runtime_checkable

from etcdtui.errors import NotOffered
from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Note
from etcdtui.model.settings.setting import Changes, Setting
from etcdtui.providers.base import HasNodes, Provider, StartStop
from etcdtui.providers.operation import Operation
from etcdtui.providers.settings.node_files import FileEdit, HasNodeFiles

if TYPE_CHECKING:
    from etcdtui.etcd.api import EtcdWriter
    from etcdtui.etcd.salvage.scratch import ScratchEtcd
    from etcdtui.model.state.client_access import ApiClient
    from etcdtui.model.state.dependents import Dependent
    from etcdtui.providers.offline.data_dir import DataFiles, Disk, StoredData
    from etcdtui.providers.offline.sole_member import SoleMember


@dataclass(frozen=True, slots=True)
class NewNode:
    """A node that a provider proposes for a new member."""

    name: str
    peer_url: str
    client_url: str
    member: str = ""
    """The member's ``--name``; empty if the provider chooses it."""
    member_id: int = field(default=0, kw_only=True)
    """0 until the member has been added."""


@runtime_checkable
class DataInspectable(Protocol):
    """A provider that can inspect the data directory of a stopped node, possibly in read-only mode too."""

    def inspect_data(self, node: str) -> StoredData:
        """Return the cluster and member IDs, raft index, revision, size and date. Read-only.

        Raises ProviderError if the data cannot be read, or NodeError if it is damaged.
        """


@dataclass(frozen=True, slots=True)
class Release:
    """A version of etcd that a provider can run."""

    version: str
    """The etcd version, for example ``3.5.1``."""
    where: str
    """The path, directory or image."""


@runtime_checkable
class ManagesNodes(HasNodes, StartStop, HasNodeFiles, Protocol):
    """A provider that controls the data, settings and etcd version of its nodes. Data is never deleted."""

    # -- new and removed members -----------------------------------------------------------

    def propose_nodes(self, count: int) -> tuple[NewNode, ...]:
        """Return names and URLs for `count` new nodes, without changing anything. Raises ProviderError."""

    def plan_prepare(self, node: NewNode, initial_cluster: Mapping[str, str]) -> Operation:
        """Write the settings that etcd needs to join: name, URLs, ``--initial-cluster-state existing``.

        Idempotent. The node may have belonged to another member before. Raises NodeError if its data
        directory contains member data.

        Args:
            initial_cluster: comma-separated peer URLs by member name, including the new member.
        """

    def plan_decommission(self, node: str) -> Operation:
        """Archive the data of a stopped node and remove it from the node list. Idempotent."""

    def plan_archive_old_data(self, node: str, stamp: str = "") -> Operation:
        """Archive a stopped node's data, if it has any, under a time stamp; by default the current time."""

    def plan_require_data(self, node: str) -> Operation | None:
        """Reduce a joined member's ``--initial-cluster`` to itself, from its next start on. Idempotent.

        A new member lists the other members in order to join. While it does, it can also start with an empty
        disk. It then votes under its old identity, without the writes that it acknowledged.
        Returns None if the node has no settings of its own.
        """

    # -- data ------------------------------------------------------------------------------

    def plan_archive(self, node: str, archive_id: str) -> Operation:
        """Archive the data next to its directory, together with the node's start settings.

        The empty node then has the cluster state ``existing`` until it is restored, prepared or unarchived,
        so that it cannot bootstrap a new cluster. Idempotent. Raises NodeError if the node is running, or if
        the archive already exists and the node has different data.
        """

    def plan_unarchive(self, node: str, archive_id: str) -> Operation:
        """Move the data back and restore the start settings. Idempotent; does nothing without an archive.

        Raises NodeError if the node is running or has different data.
        """

    def plan_restore(
        self, node: str, snapshot: str, initial_cluster: Mapping[str, str], token: str, *, bump: int = 0,
        staged: bool = False,
    ) -> Operation:  # fmt: skip
        """Restore into the node's empty data directory with ``etcdutl`` (3.5 and newer) or ``etcdctl``.

        Args:
            snapshot: path of the local snapshot file.
            initial_cluster: comma-separated peer URLs by node, for the whole restored cluster.
            token: the new ``--initial-cluster-token``, which the node uses from then on.
            bump: the value for ``--bump-revision`` (with ``--mark-compacted``), if the tool supports it; 0
                for no bump.
            staged: whether `HasHosts.plan_stage_restore` has run.
        """

    def restore_disks(self, node: str) -> tuple[Disk, ...]:
        """Return the file systems that a restore writes to: first for the data, then for each snapshot copy.

        Empty if they are unknown. Raises ProviderError.
        """

    def data_files(self, node: str) -> DataFiles:
        """Return read-only access to the database and WAL files, even if damaged. A pod must be stopped."""

    def scratch_etcd(self, node: str) -> ScratchEtcd:
        """Return the node's etcd binary, to run it on other files. Raises ProviderError."""

    def write_data_file(self, node: str, name: str, content: bytes) -> None:
        """Replace one of the `data_files` of a stopped node atomically. Raises ProviderError."""

    # -- settings --------------------------------------------------------------------------

    def preview_settings(self, node: str, changes: Changes) -> tuple[FileEdit, ...]:
        """Return the edits that `apply_settings` would make, after checking that they are possible."""

    def apply_settings(self, node: str, changes: Changes, paths: Sequence[str], backup_id: str) -> str:
        """Change the settings for the next start. Refuses to edit anything but the reviewed `paths`."""

    def revert_settings(self, node: str, paths: Sequence[str], backup_id: str) -> str:
        """Restore the settings from the backup, if there is one."""

    def running_settings(self, node: str) -> Mapping[str, str] | None:
        """Return the settings that the running process was started with, or None if none is running."""

    def settings_remarks(self, node: str, edits: Sequence[FileEdit]) -> tuple[Note, ...]:
        """Return notes for the review, such as the tools that may overwrite the edits."""

    # -- versions --------------------------------------------------------------------------

    def releases(self) -> tuple[Release, ...]:
        """Return the installed versions, oldest first."""

    def node_release(self, node: str) -> str:
        """Return the version for the node's next start; empty if unknown."""

    def node_settings(self, node: str) -> tuple[Setting, ...]:
        """Return the settings of the node's etcd, and where each is defined. May block for some seconds."""

    def plan_switch(self, node: str, version: str) -> Operation:
        """Make the node start with this version from now on. Idempotent."""


Archivable = ManagesNodes
"""The name in the documentation of released versions."""


@runtime_checkable
class HasOfflineTools(Protocol):
    """A provider that can run etcd and etcdutl directly on a node's data directory."""

    def check_force_new(self, node: str, archive_id: str) -> SoleMember:
        """Return the method that `plan_copy` will use, without changing anything.

        Raises NodeError if the data or a required binary is missing, or if writes could be lost.
        """

    def plan_copy(
        self, node: str, archive_id: str, *, keep: bool = True, bump: int = 0, sole: SoleMember | None = None
    ) -> Operation:
        """Copy archived data into the node's empty data directory as a single-member cluster. Idempotent.

        Args:
            keep: whether to leave the archive unchanged, which needs more disk space.
            bump: the number of revisions to skip ahead, if the node's tool supports it.
            sole: the result of `check_force_new`, for the summary.
        """

    def plan_v2_check(self, node: str) -> Operation:
        """Look for v2 keys and return a summary. Read-only. Raises NodeError if etcd 3.6 would panic."""


@runtime_checkable
class HasHosts(Protocol):
    """A provider whose nodes are a fixed set of hosts, with their own addresses and installed software."""

    def available_nodes(self) -> tuple[NewNode, ...]:
        """Return the hosts without a member, in the order of `propose_nodes`. Raises ProviderError."""

    def node_addresses(self, node: str) -> tuple[str, ...]:
        """Return the IP addresses that the node has now."""

    def resolve_on(self, node: str, name: str) -> tuple[str, ...]:
        """Return the IP addresses of a DNS name, as the node resolves it."""

    def plan_install(self, version: str, source: str, sha256: str) -> Operation:
        """Install a version on all nodes that have a member, without restarting them. Idempotent.

        Args:
            source: path or URL of the tarball; empty to only check that the version is installed.

        Raises ProviderError if the version is missing on a node, or a node cannot switch versions.
        """

    def plan_stage_restore(
        self, node: str, snapshot: str, initial_cluster: Mapping[str, str], token: str, *, bump: int = 0
    ) -> Operation:
        """Do the slow part of `ManagesNodes.plan_restore` in a temporary directory. etcd may be running."""

    def plan_unstage_restore(self, node: str) -> Operation:
        """Delete the temporary directory of `plan_stage_restore`. Idempotent."""


class Installation(Protocol):
    """The etcd binary of a host."""

    def other_users(self) -> Mapping[str, str]:
        """Return the other clusters' services that use the binary, with their running versions if known."""

    def task_after_change(self, version: str) -> str:
        """Return how to keep the tool that installed etcd from reverting the version. May be empty."""

    def runs_installed_binary(self) -> bool:
        """Return whether the member is running, and its binary has not been replaced since it started."""

    def plan_command(self, command: str, version: str, waiting: Callable[[str], None] = ...) -> Operation:
        """Run a shell command as root, unless it has already installed the version.

        Args:
            waiting: receives the progress. If it raises, the command keeps running.

        Raises NodeError if the command fails, or if the binary has another version afterwards.
        """


@runtime_checkable
class HasInstallations(Protocol):
    """A provider whose etcd binaries may be managed by a package or another tool."""

    def installation(self, node: str) -> Installation:
        """Return the installation on a node, without contacting it."""


@runtime_checkable
class HasDependents(Protocol):
    """A provider that knows clients of its members and can check them, in read-only mode too."""

    def dependents(self, node: str) -> tuple[Dependent, ...]:
        """Find the dependents of a node and check their readiness now."""


@runtime_checkable
class HasApiClients(Protocol):
    """A provider that can read how the Kubernetes API server on a node connects to etcd."""

    def api_client(self, node: str) -> ApiClient | None:
        """Return None if the node has no API server of this cluster. Reads no private key."""


@runtime_checkable
class DialsWithCertificate(Protocol):
    def dial_as(self, url: str, cert: bytes, key: bytes) -> EtcdWriter:
        """Return a client for an endpoint that presents another certificate, and sends no password."""


@runtime_checkable
class ControlsDependents(HasDependents, Protocol):
    """A provider that can restart the dependents that have `Dependent.can_restart`."""

    def start_dependents(self, node: str) -> str:
        """Start the crashed dependents now, without the back-off of their service manager."""

    def plan_restart_dependents(self, node: str) -> Operation:
        """Restart the dependents. They may not be ready yet on return."""

    def plan_reset_dependents(self, node: str) -> Operation:
        """Restart the dependents and their own clients on the node, while etcd is stopped.

        Returns once the old processes are gone.
        """

    def task_after_rebuild(self, node: str) -> str:
        """Return the instruction for the operator after a restore or recovery. `node` has dependents."""


@runtime_checkable
class MayNeedKubelet(Protocol):
    """A provider whose nodes may be static pods."""

    def require_kubelet(self, node: str) -> None:
        """Raise NodeError if the node is a static pod, and its kubelet fails to start."""


@runtime_checkable
class MayLackHosts(Protocol):
    """A provider that may know only some of the members' hosts."""

    def hosts(self) -> Mapping[str, object]:
        """Return the known hosts by name."""

    def require_root(self) -> None:
        """Raise ProviderError if this account cannot change the node that etcdtui runs on. May prompt."""

    def shared_api_endpoint(self) -> str:
        """Return the address in this host's admin.conf if it is another host, such as a load balancer."""

    def require_hosts(
        self,
        state: ClusterState,
        action: str,
        *,
        unless_lost: bool = False,
        former: Sequence[Sequence[str]] = (),
    ) -> None:
        """Raise GuardRefused if a member's host is missing. May block for a few seconds.

        Args:
            unless_lost: whether hosts that are off the network may be missing.
            former: the peer URLs of each member in a snapshot.
        """


@runtime_checkable
class HasControlPlane(Protocol):
    """Knows the operator's tasks in Kubernetes after a member of a control plane has changed."""

    def tasks_after_removal(self, node: str, removed: Sequence[str]) -> tuple[str, ...]:
        """Return instructions for replacing removed members. `node` remains and has dependents."""

    def tasks_after_move(self, node: str, addresses: Mapping[str, str]) -> tuple[str, ...]:
        """Return instructions for updating a node's files. `addresses` has the new by the old IP address."""


def is_managed(provider: Provider) -> bool:
    return isinstance(provider, ManagesNodes)


def has_hosts(provider: Provider) -> bool:
    return isinstance(provider, HasHosts)


def managed(provider: Provider) -> ManagesNodes:
    """Return the provider if it has this capability. Raises NotOffered."""
    if not isinstance(provider, ManagesNodes):
        raise NotOffered(f"{provider.name}: {provider.kind} providers cannot manage nodes")
    return provider


def offline_tools(provider: Provider) -> HasOfflineTools:
    """Return the provider if it has this capability. Raises NotOffered."""
    if not isinstance(provider, HasOfflineTools):
        raise NotOffered(f"{provider.name}: {provider.kind} providers cannot run etcd's tools on a node")
    return provider


def installations(provider: Provider) -> HasInstallations:
    """Return the provider if it has this capability. Raises NotOffered."""
    if not isinstance(provider, HasInstallations):
        raise NotOffered(f"{provider.name}: {provider.kind} providers cannot run an install command")
    return provider


def on_hosts(provider: Provider) -> HasHosts:
    """Return the provider if it has this capability. Raises NotOffered."""
    if not isinstance(provider, HasHosts):
        raise NotOffered(f"{provider.name}: only available for hosts that are reached over SSH")
    return provider
