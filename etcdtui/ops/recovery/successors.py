"""Records which cluster a restore or recovery has replaced with which.

A host that was unreachable at that time comes back with a member of the old cluster. Unlike a member of an
unrelated cluster, it may be stopped and replaced.
"""

from __future__ import annotations

import contextlib
from collections.abc import Iterable
from pathlib import Path

from etcdtui import paths


def record_successor(old_ids: Iterable[int], new_id: int) -> None:
    """Record that a new cluster replaces the old ones. Disk errors are ignored."""
    for old_id in set(old_ids) - {new_id}:
        with contextlib.suppress(OSError):
            _file(old_id).parent.mkdir(parents=True, exist_ok=True, mode=0o700)
            paths.replace_file(_file(old_id), f"{new_id:x}\n")


def was_replaced_by(old_id: int, current_id: int | None) -> bool:
    """Return whether one or more restores or recoveries led from the old cluster to the current one."""
    visited = set()
    while old_id != current_id and old_id not in visited:
        visited.add(old_id)
        try:
            old_id = int(_file(old_id).read_text(), 16)
        except (OSError, ValueError):
            return False
    return old_id == current_id


def _file(cluster_id: int) -> Path:
    return paths.state_dir() / "successors" / f"{cluster_id:x}"
