"""Types for replacing a node's files and changing its settings, with a backup for the undo."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple, Protocol

from etcdtui.errors import NodeError

MIN_FREE_BYTES = 1 << 20
"""Space that a file system needs for the new files and their backups."""


class HasNodeFiles(Protocol):
    """Replaces files of nodes, or of this machine. All methods raise ProviderError.

    In Kubernetes a path is ``secret/NAME/KEY`` or ``configmap/NAME/KEY``.
    """

    def read_file(self, node: str, path: str) -> bytes | None:
        """Return the content of a file, or None if it does not exist."""

    def read_backup(self, node: str, path: str, backup_id: str) -> bytes | None:
        """Return the content that `restore_files` would put back, or None."""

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


def require_reviewed(node: str, edits: Sequence[FileEdit], paths: Sequence[str]) -> None:
    """Raise NodeError if an edit concerns a file that was not in the review."""
    for edit in edits:
        if edit.path not in paths:
            raise NodeError(
                f"{node}: {edit.path} has changed since the plan was made", "make a new plan", final=True
            )


def mode_of_new_file(content: bytes) -> int:
    """Return the permissions for a file that replaces none."""
    return 0o600 if b"PRIVATE KEY" in content else 0o644
