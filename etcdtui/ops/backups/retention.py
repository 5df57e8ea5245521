"""Deletes older snapshots of a cluster."""

from __future__ import annotations

import math
from itertools import accumulate
from pathlib import Path

from etcdtui.model.text import sanitize
from etcdtui.ops.backups.snapshots import Saved, SnapshotError, list_snapshots, origin_file

_DAY = 86400.0


def expired(saved: tuple[Saved, ...], written: Path, keep: int, days: float, now: float) -> tuple[Saved, ...]:
    """Return which snapshots of a cluster to delete, oldest first.

    Neither the one that has just been written is among them, nor the one with the highest revision: without a
    quorum, or after a recovery, later ones may hold less.

    Args:
        saved: all of them, oldest first.
        keep: how many to keep in any case; 0 to delete by age only.
        days: delete only older ones than this; 0 for any age.
        now: Unix seconds.
    """
    if not keep and not days:
        return ()
    best = max(reversed(saved), key=lambda each: each.origin.revision or 0, default=None)
    # Where a clock was behind, one is at most as old as the one before it.
    times = accumulate((each.origin.time for each in saved), max)
    old = {each.path for each, time in zip(saved, times, strict=True) if now - time > days * _DAY}
    # Others may save and prune at the same time: what they have written since is theirs.
    own = next((each.origin.number for each in saved if each.path == written), math.inf)
    last = max(keep, 1) - (own == math.inf)
    return tuple(
        each
        for each in saved[: max(0, len(saved) - last)]
        if each.origin.number < own and each is not best and (not days or each.path in old)
    )


def prune(written: Path, cluster_id: str, keep: int, days: float, now: float) -> tuple[str, ...]:
    """Delete the `expired` snapshots of a cluster beside one that was just written; return their names.

    Raises SnapshotError: a file cannot be deleted; the message names it.
    """
    ours = tuple(s for s in list_snapshots(written.parent) if s.origin.cluster_id == cluster_id)
    gone = []
    for saved in expired(ours, written, keep, days, now):
        try:
            # The record last: a snapshot without one would never be deleted.
            saved.path.unlink(missing_ok=True)
            origin_file(saved.path).unlink(missing_ok=True)
        except OSError as error:
            raise SnapshotError(f"{saved.path}: cannot be deleted: {error.strerror}") from None
        gone.append(sanitize(saved.path.name))
    return tuple(gone)
