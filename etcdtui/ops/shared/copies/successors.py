"""Records which cluster a restore or recovery has replaced with which.

A host that was unreachable at that time comes back with a member of the old cluster. Unlike a member of an
unrelated cluster, it may be stopped and replaced.
"""

from collections.abc import Iterable
from typing import Annotated

from msgspec import Meta, Struct

from etcdtui import paths
from etcdtui.config.state_file import IfUnreadable, StateFile
from etcdtui.ops.shared.copies.successors_migration import migrate


class _Record(Struct, frozen=True):
    successor: Annotated[str, Meta(pattern="^[0-9a-f]+$")]


def record_successor(old_ids: Iterable[int], new_id: int) -> None:
    """Record that a new cluster replaces the old ones. Disk errors are ignored."""
    for old_id in set(old_ids) - {new_id}:
        _file(old_id).save(_Record(f"{new_id:x}"))


def was_replaced_by(old_id: int, current_id: int | None) -> bool:
    """Return whether one or more restores or recoveries led from the old cluster to the current one."""
    visited = set()
    while old_id != current_id and old_id not in visited:
        visited.add(old_id)
        record = _file(old_id).load()
        if record is None:
            return False
        old_id = int(record.successor, 16)
    return old_id == current_id


def _file(cluster_id: int) -> StateFile[_Record]:
    path = paths.state_dir() / "successors" / f"{cluster_id:x}"
    return StateFile(path, _Record, IfUnreadable.REFUSED, migrate=migrate, is_durable=True)
