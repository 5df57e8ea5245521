"""Decides which older snapshots of a cluster are deleted."""

from __future__ import annotations

import math
from itertools import accumulate, pairwise
from pathlib import Path

from etcdtui.ops.backups.snapshots import Saved

_DAY = 86400.0


def _shows_loss(earlier: Saved, later: Saved) -> bool:
    """Return whether the revision went back by more than the lag of a member explains."""
    before, after = earlier.origin.revision, later.origin.revision
    if before is None or after is None:
        return False
    # Keys are only counted with a quorum, and not in a store that was never written to.
    return after < before if later.origin.keys is not None else 2 * after < before


def expired(saved: tuple[Saved, ...], written: Path, keep: int, days: float, now: float) -> tuple[Saved, ...]:
    """Return the snapshots to delete, oldest first.

    The snapshot that was just written always stays. So does the snapshot with the highest revision, because a
    later snapshot can contain less data if it was saved without quorum or after a recovery.

    If the cluster has lost data, all earlier snapshots stay, and so does the first later one, which marks
    the loss. This needs no state outside the store, which a CronJob would not have.

    Args:
        saved: all snapshots of the cluster, oldest first.
        keep: how many to keep in any case; 0 to delete by age only.
        days: the minimum age for deletion; 0 for any age.
        now: Unix seconds.
    """
    if not keep and not days:
        return ()
    best = max(reversed(saved), key=lambda item: item.origin.revision or 0, default=None)
    # A clock may have been behind, so a snapshot never counts as older than its predecessor.
    times = accumulate((item.origin.time for item in saved), max)
    old = {item.path for item, time in zip(saved, times, strict=True) if now - time > days * _DAY}
    # Another job may have saved a snapshot after this one. That job prunes for itself.
    own = next((item.origin.number for item in saved if item.path == written), math.inf)
    last = max(keep, 1) - (own == math.inf)
    losses = (at for at, pair in enumerate(pairwise(saved), 2) if _shows_loss(*pair))
    return tuple(
        item
        for item in saved[max(losses, default=0) : max(0, len(saved) - last)]
        if item.origin.number < own and item is not best and (not days or item.path in old)
    )
