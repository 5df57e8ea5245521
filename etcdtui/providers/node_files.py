"""The capabilities to replace a node's files and to change its settings, with a backup for the undo."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple, Protocol, runtime_checkable

from etcdtui.errors import NodeError, NotOffered
from etcdtui.providers.base import Provider

MIN_FREE_BYTES = 1 << 20
"""Space that a file system needs for the new files and their backups."""

Changes = Mapping[str, str | None]
"""New values by etcd flag name. None removes the setting."""


@runtime_checkable
class HasNodeFiles(Protocol):
    """A provider that can replace files of its nodes. All methods raise ProviderError.

    In Kubernetes a path is ``secret/NAME/KEY`` or ``configmap/NAME/KEY``.
    """

    def read_file(self, node: str, path: str) -> bytes | None:
        """Return the content of a file, or None if it does not exist."""

    def check_files(self, node: str, paths: Sequence[str]) -> None:
        """Raise an error that names the node and the file if `replace_files` would fail. Changes nothing."""

    def replace_files(self, node: str, files: Mapping[str, bytes], backup_id: str) -> str:
        """Replace files together, with the same owner and mode, and return a result message.

        The first call with a `backup_id` keeps the old files. Later calls do not overwrite that backup.
        """

    def restore_files(self, node: str, paths: Sequence[str], backup_id: str) -> str:
        """Move the backups back, and return a result message. Skips files that have no backup."""


class FileEdit(NamedTuple):
    """The text of a file, a command line or a Kubernetes object before and after a change."""

    path: str
    before: str
    after: str
    needs_stop: bool = False
    """Whether the edit can only be written while the node is stopped."""


@runtime_checkable
class CanChangeSettings(Protocol):
    """A provider that can change etcd's settings in the source that counts. Methods raise ProviderError."""

    def preview_settings(self, node: str, changes: Changes) -> tuple[FileEdit, ...]:
        """Return the edits that `apply_settings` would make, after checking that they are possible."""

    def apply_settings(self, node: str, changes: Changes, paths: Sequence[str], backup_id: str) -> str:
        """Change the settings for the next start. Refuses to edit anything but the reviewed `paths`."""

    def revert_settings(self, node: str, paths: Sequence[str], backup_id: str) -> str:
        """Restore the settings from the backup, if there is one."""

    def running_settings(self, node: str) -> Mapping[str, str] | None:
        """Return the settings that the running process was started with, or None if none is running."""

    def settings_remarks(self, node: str, edits: Sequence[FileEdit]) -> tuple[str, ...]:
        """Return notes for the review, such as the tools that may overwrite the edits."""


@runtime_checkable
class HasAddresses(Protocol):
    """A provider whose nodes have IP addresses that can change. Methods raise ProviderError."""

    def node_addresses(self, node: str) -> tuple[str, ...]:
        """Return the IP addresses that the node has now."""

    def resolve_on(self, node: str, name: str) -> tuple[str, ...]:
        """Return the IP addresses of a DNS name, as the node resolves it."""


def require_reviewed(node: str, edits: Sequence[FileEdit], paths: Sequence[str]) -> None:
    """Raise NodeError if an edit concerns a file that was not in the review."""
    for edit in edits:
        if edit.path not in paths:
            raise NodeError(f"{node}: {edit.path} has changed since the plan was made", "make a new plan")


def node_files(provider: Provider) -> HasNodeFiles:
    """Return the provider if it has this capability. Raises NotOffered."""
    if not isinstance(provider, HasNodeFiles):
        raise NotOffered(f"{provider.name}: {provider.kind} providers cannot change the files of nodes")
    return provider


def configurable(provider: Provider) -> CanChangeSettings:
    """Return the provider if it has this capability. Raises NotOffered."""
    if not isinstance(provider, CanChangeSettings):
        raise NotOffered(f"{provider.name}: {provider.kind} providers cannot change etcd's settings")
    return provider


def mode_of_new_file(content: bytes) -> int:
    """Return the permissions for a file that replaces none."""
    return 0o600 if b"PRIVATE KEY" in content else 0o644
