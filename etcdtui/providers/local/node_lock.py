"""The node lock of a local cluster, implemented with flock on a file in the cluster directory."""

import fcntl
import os
from pathlib import Path
from typing import NamedTuple

from etcdtui.errors import NodesLocked, ProviderError, os_errors
from etcdtui.polling import acquire_flock

LOCK_FILE = ".plan-lock"
"""Name of the file that is locked while a plan runs."""
_LOCK_TIMEOUT = 0.1


class LocalNodeLock:
    """The node lock, held by this process. The kernel releases it when the process exits.

    Args:
        holder: one-line description of the holder, written to the file for other consoles to show.

    Raises NodesLocked if another process holds the lock, or ProviderError if the file cannot be opened.
    """

    def __init__(self, directory: Path, holder: str) -> None:
        self._descriptor: int | None = _open(directory)
        # Wait, because `who_locked` also takes the lock briefly.
        if not acquire_flock(self._descriptor, _LOCK_TIMEOUT):
            current_holder = os.pread(self._descriptor, 4096, 0).decode(errors="replace")
            self.release()
            raise NodesLocked(current_holder, forcible=False)
        os.ftruncate(self._descriptor, 0)
        os.pwrite(self._descriptor, holder.encode(), 0)

    def lost(self) -> bool:
        return self._descriptor is None

    def release(self) -> None:
        descriptor = self._descriptor
        self._descriptor = None
        if descriptor is not None:
            os.close(descriptor)


def who_locked(directory: Path) -> NodesLocked | None:
    """Return the holder of the node lock, or None if it is not locked. Raises ProviderError."""
    if not (directory / LOCK_FILE).exists():
        return None
    descriptor = _open(directory)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_SH | fcntl.LOCK_NB)
    except BlockingIOError:
        return NodesLocked(os.pread(descriptor, 4096, 0).decode(errors="replace"), forcible=False)
    finally:
        os.close(descriptor)
    return None


def _open(directory: Path) -> int:
    with os_errors(ProviderError, f"{directory}: cannot be locked"):
        return os.open(directory / LOCK_FILE, os.O_RDWR | os.O_CREAT | os.O_CLOEXEC, 0o600)


class LocalLocking(NamedTuple):
    directory: Path

    def nodes_locked(self) -> NodesLocked | None:
        return who_locked(self.directory)

    def lock_nodes(self, holder: str, *, force: bool = False) -> LocalNodeLock:
        """Take the node lock. `force` is ignored, because the lock is released when its holder exits."""
        del force
        return LocalNodeLock(self.directory, holder)
