"""The node lock of a local cluster, implemented with flock on a file in the cluster directory."""

import fcntl
import os
from pathlib import Path
from typing import NamedTuple

from filelock import FileLock, Timeout

from etcdtui.errors import NodesLocked, ProviderError, os_errors
from etcdtui.imports import resolve_lazy_imports

LOCK_FILE = ".plan-lock"
"""Name of the file that is locked while a plan runs."""
_LOCK_TIMEOUT = 0.1
"""`who_locked` also takes the lock briefly."""

resolve_lazy_imports("filelock")


class LocalNodeLock:
    """The node lock, held by this object. The kernel releases it when the process exits.

    Args:
        holder: one-line description of the holder, written to the file for other consoles to show.

    Raises NodesLocked if another process holds the lock, or ProviderError if the file cannot be opened.
    """

    def __init__(self, directory: Path, holder: str) -> None:
        def write_holder(descriptor: int) -> None:
            os.ftruncate(descriptor, 0)
            os.pwrite(descriptor, holder.encode(), 0)

        file = directory / LOCK_FILE
        self._lock = FileLock(file, _LOCK_TIMEOUT, 0o600, thread_local=False, on_acquired=write_holder)
        with os_errors(ProviderError, f"{directory}: cannot be locked"):
            # filelock would create a directory that was deleted.
            directory.stat()
            try:
                self._lock.acquire()
            except Timeout:
                raise _holder_of(file) from None

    def lost(self) -> bool:
        return not self._lock.is_locked

    def release(self) -> None:
        self._lock.release()


def who_locked(directory: Path) -> NodesLocked | None:
    """Return the holder of the node lock, or None if it is not locked. Raises ProviderError."""
    file = directory / LOCK_FILE
    if not file.exists():
        return None
    with os_errors(ProviderError, f"{directory}: cannot be locked"), file.open("rb") as stream:
        try:
            fcntl.flock(stream, fcntl.LOCK_SH | fcntl.LOCK_NB)
        except BlockingIOError:
            return _holder_of(file)
    return None


def _holder_of(file: Path) -> NodesLocked:
    with file.open("rb") as stream:
        return NodesLocked(stream.read(4096).decode(errors="replace"), forcible=False)


class LocalLocking(NamedTuple):
    directory: Path

    def nodes_locked(self) -> NodesLocked | None:
        return who_locked(self.directory)

    def lock_nodes(self, holder: str, *, force: bool = False) -> LocalNodeLock:
        """Take the node lock. `force` is ignored, because the lock is released when its holder exits."""
        del force
        return LocalNodeLock(self.directory, holder)
