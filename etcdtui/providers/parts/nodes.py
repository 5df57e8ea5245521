"""The parts that change nodes, wherever they run."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Protocol

from etcdtui.errors import NodesLocked
from etcdtui.model.notes import Note
from etcdtui.model.settings.setting import Changes, Setting
from etcdtui.model.state.unfinished import OperationRecord
from etcdtui.providers.operation import Operation
from etcdtui.providers.settings.node_files import FileEdit, HasNodeFiles

if TYPE_CHECKING:
    from etcdtui.etcd.salvage.scratch import ScratchEtcd
    from etcdtui.providers.offline.data_dir import DataFiles, Disk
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


@dataclass(frozen=True, slots=True)
class Release:
    """A version of etcd that a provider can run."""

    version: str
    """The etcd version, for example ``3.5.1``."""
    where: str
    """The path, directory or image."""


class Lifecycle(Protocol):
    """Starts and stops etcd, and selects its version."""

    can_kill: bool

    def plan_start(self, node: str, version: str = "") -> Operation:
        """Start etcd. For a review, `version` is the version that an earlier step will set."""

    def plan_stop(self, node: str, timeout: float = ...) -> Operation:
        """Stop etcd gracefully, and wait for it to exit."""

    def plan_restart(self, node: str) -> Operation | None:
        """Stop etcd gracefully, and let its service manager start it. None without such a manager."""

    def plan_kill(self, node: str) -> Operation:
        """Kill etcd with SIGKILL."""

    def releases(self) -> tuple[Release, ...]:
        """Return the installed versions, oldest first."""

    def node_release(self, node: str) -> str:
        """Return the version for the node's next start; empty if unknown."""

    def plan_switch(self, node: str, version: str) -> Operation:
        """Make the node start with this version from now on. Idempotent."""


class NodeLock(Protocol):
    """A held lock on the nodes of a cluster."""

    def lost(self) -> bool:
        """Return whether the lock has been lost. Must not block."""

    def release(self) -> None:
        """Release the lock. Raises ProviderError."""


class Locking(Protocol):
    """A lock that is stored with the nodes, so that it works while etcd is down.

    The lock is released when the console that holds it exits, or shortly after.
    """

    def nodes_locked(self) -> NodesLocked | None:
        """Return the lock's holder, or None if it is free. Changes nothing. Raises ProviderError."""

    def lock_nodes(self, holder: str, *, force: bool = False) -> NodeLock:
        """Lock the nodes.

        Args:
            holder: one-line description of the holder, shown to other consoles.
            force: take the lock from another console if possible.

        Raises:
            NodesLocked: if another console holds the lock.
            ProviderError: if locking fails, for example because of missing permissions.
        """


class Provisioning(Protocol):
    """Prepares nodes for new members, and decommissions them after a removal."""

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


class OfflineTools(Protocol):
    """Runs etcd and etcdutl directly on a node's data directory."""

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


class Data(Protocol):
    """Archives and restores data directories. Data is never deleted."""

    @property
    def tools(self) -> OfflineTools | None: ...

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

    def plan_revert_start_settings(self, node: str, archive_id: str) -> Operation:
        """Like `plan_unarchive`, for a running node whose data is back already.

        Raises ProviderError if that would restart etcd, or if the archive has data.
        """

    def plan_stage_restore(
        self, node: str, snapshot: str, initial_cluster: Mapping[str, str], token: str, *, bump: int = 0
    ) -> Operation:
        """Do the slow part of `plan_restore` beside the old data. etcd may be running, except in a pod."""

    def plan_unstage_restore(self, node: str) -> Operation:
        """Delete the temporary directory of `plan_stage_restore`. Idempotent."""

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
            staged: whether `plan_stage_restore` has run.
        """

    def archive_path(self, node: str, archive_id: str) -> str:
        """Return the directory to which `plan_archive` moves the data. Raises ProviderError."""

    def archive_files(self, node: str, archive_id: str) -> DataFiles:
        """Like `data_files`, for an archive. It lists no files if there is no such archive."""

    def known_records(self) -> tuple[OperationRecord, ...]:
        """Return the records of operations on all nodes, as of the last poll or `save_records`."""

    def save_records(self, text: str) -> None:
        """Replace the records on all reachable nodes; an empty text deletes them. Raises ProviderError."""

    def can_bump(self, node: str) -> bool:
        """Return whether the node's restore tool has ``--bump-revision``. Raises ProviderError if unknown."""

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


class Settings(HasNodeFiles, Protocol):
    """Changes etcd's settings, and the files that they name."""

    def node_settings(self, node: str) -> tuple[Setting, ...]:
        """Return the settings of the node's etcd, and where each is defined. May block for some seconds."""

    def preview_settings(self, node: str, changes: Changes) -> tuple[FileEdit, ...]:
        """Return the edits that `apply_settings` would make, after checking that they are possible."""

    def apply_settings(self, node: str, changes: Changes, paths: Sequence[str], backup_id: str) -> str:
        """Change the settings for the next start. Refuses to edit anything but the reviewed `paths`."""

    def revert_settings(self, node: str, paths: Sequence[str], backup_id: str) -> str:
        """Restore the settings from the backup, if there is one."""

    def settings_remarks(self, node: str, edits: Sequence[FileEdit]) -> tuple[Note, ...]:
        """Return notes for the review, such as the tools that may overwrite the edits."""

    def sign_with(self, node: str, key_path: str, data: bytes) -> bytes:
        """Sign data with a key of a node. A key on a host does not leave it."""
