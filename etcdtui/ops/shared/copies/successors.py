"""Records which cluster a restore or recovery has replaced with which.

A host that was unreachable at that time comes back with a member of the old cluster. Unlike a member of an
unrelated cluster, it may be stopped and replaced.
"""

import json
from collections.abc import Iterable
from pathlib import Path

from etcdtui import paths
from etcdtui.model.formats import require_known_format


def record_successor(old_ids: Iterable[int], new_id: int) -> None:
    """Record that a new cluster replaces the old ones. Disk errors are ignored."""
    for old_id in set(old_ids) - {new_id}:
        paths.save_record(_file(old_id), json.dumps({"format": 1, "successor": f"{new_id:x}"}), durable=True)


def was_replaced_by(old_id: int, current_id: int | None) -> bool:
    """Return whether one or more restores or recoveries led from the old cluster to the current one."""
    visited = set()
    while old_id != current_id and old_id not in visited:
        visited.add(old_id)
        try:
            text = _file(old_id).read_text()
            # A file without a format number holds only the ID.
            record = json.loads(text) if text.startswith("{") else {"successor": text}
            require_known_format(record, _file(old_id))
            old_id = int(record["successor"], 16)
        except OSError, ValueError, KeyError, TypeError:
            return False
    return old_id == current_id


def _file(cluster_id: int) -> Path:
    return paths.state_dir() / "successors" / f"{cluster_id:x}"
