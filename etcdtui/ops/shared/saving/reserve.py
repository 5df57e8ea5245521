"""Keeps snapshots from filling a disk that etcd or an unattended machine needs."""

import shutil
from pathlib import Path

from etcdtui.debug_log import suppress
from etcdtui.model.cluster import ClusterState
from etcdtui.model.text import si_bytes
from etcdtui.ops.shared.backups.snapshots import SnapshotError

_RESERVE_BYTES = 512_000_000
"""For WAL files and logs. A defragmentation also needs the size of the database."""
_MAX_SHARE = 0.1
"""Of a small disk, only this part is reserved."""
_USUAL_DATA_DIR = "/var/lib/etcd"


def require_reserve(directory: Path, size: int, state: ClusterState, *, is_scheduled: bool) -> None:
    """Raise SnapshotError if a snapshot of this size would use up the reserve of its disk."""
    # If the directory is unusable, the save reports it.
    with suppress(OSError):
        existing = next(path for path in (directory, *directory.parents) if path.exists())
        if not is_scheduled and not _has_etcd_data(existing, state):
            return

        usage = shutil.disk_usage(existing)
        reserve = min(_RESERVE_BYTES + size, int(usage.total * _MAX_SHARE))
        if usage.free < size + reserve:
            figures = f"the snapshot needs {si_bytes(size)}, and {si_bytes(usage.free)} are free"
            raise SnapshotError(
                f"{directory}: {figures}, of which {si_bytes(reserve)} are kept in reserve",
                "delete older snapshots and set snapshots.keep, or save to another disk",
            )


def _has_etcd_data(directory: Path, state: ClusterState) -> bool:
    """Return whether a data directory exists on the same file system of this machine."""
    device = directory.stat().st_dev
    for data_dir in filter(None, (_USUAL_DATA_DIR, *(node.data_dir for node in state.nodes))):
        with suppress(OSError, ValueError):
            if Path(data_dir).stat().st_dev == device:
                return True
    return False
