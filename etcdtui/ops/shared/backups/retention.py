"""Decides which older snapshots of a cluster are deleted, and why the others stay."""

import re
from collections.abc import Sequence
from dataclasses import replace
from enum import StrEnum
from itertools import accumulate
from pathlib import Path
from typing import NamedTuple

from etcdtui.ops.shared.backups import encryption
from etcdtui.ops.shared.backups.ownership import find_break
from etcdtui.ops.shared.backups.series import Series, find_endings, group, were_saved_at_once
from etcdtui.ops.shared.backups.snapshots import Break, Saved

SUFFIXES = (".db", f".db{encryption.SUFFIX}")
"""The suffixes of generated names. Retention ignores a file that the operator gave another suffix."""
_GENERATED = re.compile(r"(?:[0-9a-f]+|unknown)-\d{8}T\d{6}Z-.+-[0-9a-f]{6}\.db(?:\.age)?")
"""The names of `save_snapshot.file_for`."""
_DAY = 86400.0


class Kept(StrEnum):
    """The reason why a snapshot stays beyond ``--keep``."""

    LOSS = "from before a data loss"
    RESTORE = "from before a restore"
    OTHER_DATA = "other data at the same revision"
    TWIN = "may be of another cluster with this ID"
    OTHER_ID = "another cluster ID, as before a restore"
    DOUBT = "the newest whose owner is in doubt"
    TRUSTED = "the last from a member that was not suspected"
    V2_KEYS = "the last with all v2 keys"
    MARKS_LOSS = "the first after a data loss"
    HIGHEST = "the highest revision"
    YOUNG = "younger than the minimum age"
    NAMED = "its name does not end in .db"
    GIVEN_NAME = "it was given a name"


_KEPT_FOR = {
    Break.LOSS: Kept.LOSS,
    Break.RESTORE: Kept.RESTORE,
    Break.OTHER_DATA: Kept.OTHER_DATA,
    Break.TWIN: Kept.TWIN,
}


class Decision(NamedTuple):
    expired: tuple[Path, ...] = ()
    """Oldest first."""
    doubtful: tuple[Path, ...] = ()
    """The snapshots that stay because they may belong to another cluster with the same ID."""
    linked: tuple[Saved, ...] = ()
    """The records to rewrite first, with a derived link. An expired one may be the only sign of a twin."""


def decide(saved: Sequence[Saved], written: Path, keep: int, days: float, now: float) -> Decision:
    """Apply retention after a save. It needs no state outside the store, which a CronJob would not have.

    Args:
        saved: all snapshots in the store. Nothing expires unless `written` is among them.
        keep: how many to keep in any case; 0 to delete by age only.
        days: the minimum age for deletion; 0 for any age.
        now: Unix seconds.
    """
    new = next((item for item in saved if item.path == written), None)
    if new is None or not (keep or days):
        return Decision()

    everything = group([item for item in saved if item.origin.cluster_id == new.origin.cluster_id])
    ours = next(series for series in everything if written.name in series.links)
    spares_named = ours.links[written.name].spares_named

    expired = []
    doubtful = []
    for item, reason in _beyond_keep(ours, keep, days, now, spares_named=spares_named):
        # Another job may have saved a snapshot after this one. That job prunes for itself.
        if reason is None and item.origin.number < new.origin.number:
            expired.append(item.path)
        elif reason in (Kept.DOUBT, Kept.TWIN, Kept.OTHER_DATA):
            doubtful.append(item.path)

    endings = find_endings(everything)
    for series in everything:
        if series is ours or endings.get(series) in (Break.LOSS, Break.RESTORE):
            continue
        if were_saved_at_once(series.last, new.origin):
            continue
        if not new.origin.identity.has_unrelated_site(series.last.identity):
            doubtful += [item.path for item in series.saved]

    linked = _with_added_links(ours) if expired and len(everything) > 1 else ()
    return Decision(tuple(expired), tuple(doubtful), linked)


def _with_added_links(series: Series) -> tuple[Saved, ...]:
    linked = []
    for item in series.saved:
        if item.origin.link is None:
            link = replace(series.links[item.path.name], is_added=True)
            linked.append(Saved(item.path, replace(item.origin, link=link)))
    # Newest first: after an interruption, the others still get the same links.
    return tuple(reversed(linked))


def reasons(saved: Sequence[Saved]) -> dict[Path, Kept]:
    """Return the snapshots that stay beyond the retention of the last saves."""
    kept = {}
    newest = {item.origin.cluster: item.origin for item in sorted(saved, key=lambda item: item.origin.time)}
    by_id: dict[str, list[Saved]] = {}
    for item in saved:
        by_id.setdefault(item.origin.cluster_id, []).append(item)

    for cluster_id, of_cluster in by_id.items():
        everything = group(of_cluster)
        endings = find_endings(everything)
        for series in everything:
            paths = [item.path for item in series.saved]
            if ending := endings.get(series):
                kept.update(dict.fromkeys(paths, _KEPT_FOR[ending]))
            elif newest[series.last.cluster].cluster_id != cluster_id:
                kept.update(dict.fromkeys(paths, Kept.OTHER_ID))
            elif series is not everything[-1]:
                kept.update(dict.fromkeys(paths, Kept.TWIN))
            elif links := [link for link in series.links.values() if link.keep or link.days]:
                last = links[-1]
                beyond = _beyond_keep(
                    series, last.keep, last.days, series.last.time, spares_named=last.spares_named
                )
                kept.update({item.path: reason for item, reason in beyond if reason})
    return kept


def _beyond_keep(
    series: Series, keep: int, days: float, now: float, *, spares_named: bool
) -> list[tuple[Saved, Kept | None]]:
    """Return the snapshots of a series beyond the last `keep`, each with its reason to stay, if any."""
    counted = []
    named: list[tuple[Saved, Kept | None]] = []
    for item in series.saved[:-1]:
        if not item.path.name.endswith(SUFFIXES):
            named.append((item, Kept.NAMED))
        elif spares_named and not _GENERATED.fullmatch(item.path.name):
            named.append((item, Kept.GIVEN_NAME))
        else:
            counted.append(item)
    counted.append(series.saved[-1])

    # A later snapshot can contain less data if it was saved without quorum.
    highest = max(reversed(counted), key=lambda item: item.origin.store_revision or 0)
    # A clock may have been behind, so a snapshot never counts as older than its predecessor.
    times = accumulate((item.origin.time for item in counted), max)

    beyond = []
    for item, time in zip(counted[: -max(keep, 1)], times, strict=False):
        reason = _protection(item, series)
        if reason is None and item is highest:
            reason = Kept.HIGHEST
        if reason is None and days and now - time <= days * _DAY:
            reason = Kept.YOUNG
        beyond.append((item, reason))

    irreplaceable = _irreplaceable(series)
    return [(item, reason or irreplaceable.get(item.path)) for item, reason in beyond] + named


def _irreplaceable(series: Series) -> dict[Path, Kept]:
    """Return the snapshots that no later one is known to replace."""
    kept = dict.fromkeys(_doubtful(series), Kept.DOUBT)

    trusted = [item for item in series.saved if not item.origin.suspicion]
    if trusted:
        kept.setdefault(trusted[-1].path, Kept.TRUSTED)

    with_v2 = [item for item in series.saved if item.origin.v2 and item.origin.v2.is_complete]
    with_v2 = [item for item in with_v2 if item.origin.has_v2_file]
    if with_v2:
        kept.setdefault(with_v2[-1].path, Kept.V2_KEYS)
    return kept


def _doubtful(series: Series) -> list[Path]:
    """Return the last snapshot before each doubt. It may be the last backup of another cluster."""
    last_of_stretch = {series.links[item.path.name].proven_from: item for item in series.saved}
    last_of_process = {_process_of(item): item for item in series.saved}

    doubtful = []
    for item in last_of_stretch.values():
        later = last_of_process[_process_of(item)]
        is_continued = later is not item and later.origin.identity.shares_process(item.origin.identity)
        if not is_continued and item.origin.number < series.link.proven_from:
            doubtful.append(item.path)
    return doubtful


def _process_of(item: Saved) -> tuple[str, float | None]:
    return item.origin.witness.member, item.origin.witness.started


def _protection(item: Saved, series: Series) -> Kept | None:
    """Look for evidence that has turned up since a snapshot was continued."""
    link = series.links[item.path.name]
    if link.marks_loss:
        return Kept.MARKS_LOSS

    for ending in series.link.endings:
        if ending.series in link.series and item.origin.number <= ending.number:
            return _KEPT_FOR[ending.kind]

    if series.last.identity.ran_beside(item.origin.identity):
        return Kept.TWIN
    if found := find_break(item.origin, series.last):
        return _KEPT_FOR[found]
    return None
