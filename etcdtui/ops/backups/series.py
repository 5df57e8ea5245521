"""Groups the snapshots of one cluster ID into series, in which each snapshot continues the one before.

Retention works within a series. A twin has its own, and a data loss or a restore starts a new one.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Sequence
from dataclasses import dataclass, field

from etcdtui.model.identity import Identity, Relation, share_address, share_site
from etcdtui.ops.backups.ownership import HashAt, find_break, has_same_history, is_same_installation, no_hash
from etcdtui.ops.backups.snapshots import Break, Ending, Link, Origin, Saved, oldest_first

_LOCAL_PORT = r"(localhost|127[\d.]+|\[::1\]):\d+"
_LOCAL_PORTS = re.compile(f"{_LOCAL_PORT}(,{_LOCAL_PORT})*")
"""The name of a cluster that was given as ``--endpoints 127.0.0.1:31001``."""
_RECENT = 20
"""The names and routes of this many snapshots identify a series."""
_MAX_HASHES = 20
_MAX_ENDINGS = 100
"""Limits the size of a record. Older endings are still in the records of the ended series."""


@dataclass(eq=False)
class Series:
    saved: list[Saved] = field(default_factory=list)
    """Oldest first."""
    links: dict[str, Link] = field(default_factory=dict)
    """By file name. A record without a link gets the one that follows from the earlier records."""
    ids: set[str] = field(default_factory=set)

    @property
    def last(self) -> Origin:
        return self.saved[-1].origin

    @property
    def link(self) -> Link:
        return self.links[self.saved[-1].path.name]

    def ending(self, everything: Sequence[Series]) -> Break | None:
        """Return why a later snapshot has not continued this series; None if it is still open."""
        for other in everything:
            for ending in other.link.endings:
                if ending.series in self.ids and ending.number >= self.last.number:
                    return ending.kind
        return None


def group(saved: Sequence[Saved]) -> list[Series]:
    """Return the series of some snapshots with one cluster ID. The one that was continued last comes last."""
    everything: list[Series] = []
    for item in oldest_first(saved):
        link = item.origin.link
        if link is None:
            possible = [one for one in everything if not _was_linked_without(one, item, saved)]
            link = _link(everything, possible, item.origin, no_hash)

        series, *joined = [one for one in everything if one.ids.intersection(link.series)] or [Series()]
        for other in joined:
            series.saved = list(oldest_first(series.saved + other.saved))
            series.links.update(other.links)
            series.ids.update(other.ids)

        series.saved.append(item)
        series.links[item.path.name] = link
        # The series is still found under the ID of any snapshot, if the others have been deleted.
        series.ids.update((*link.series, _id_of(item.origin)))
        everything = [one for one in everything if one is not series and one not in joined]
        everything.append(series)
    return everything


def _was_linked_without(series: Series, item: Saved, saved: Sequence[Saved]) -> bool:
    """Return whether links were added to a series after a snapshot was saved, but not to the snapshot."""
    if not series.link.is_added:
        return False
    later = (other.origin.link for other in saved if other.origin.number > item.origin.number)
    return any(link and series.ids.intersection(link.series) for link in later)


def link_to(earlier: Sequence[Saved], new: Origin, read_hash: HashAt) -> Link:
    """Return the link of a new snapshot to the earlier ones with its cluster ID."""
    everything = group(earlier)
    return _link(everything, everything, new, read_hash)


def _link(everything: list[Series], possible: list[Series], new: Origin, read_hash: HashAt) -> Link:
    """Continue one of the `possible` series, or start a new one. Any series may have ended another."""
    related = [series for series in possible if _is_related(series, new)]
    if certain := [series for series in related if _is_certain(series, everything, new, read_hash)]:
        return _continue(certain, everything, new, read_hash, is_proven=True)

    candidates = [one for one in related if not one.ending(everything) and _is_candidate(one, new)]
    # Between known twins, the route is the best guess.
    for share in (share_site, share_address):
        candidates = [one for one in candidates if share(one.last.location, new.location)] or candidates

    if len(candidates) == 1 and not find_break(candidates[0].last, new, read_hash):
        is_proven = is_same_installation(candidates[0].last, new)
        return _continue(candidates, everything, new, read_hash, is_proven=is_proven)

    endings = []
    for series in candidates:
        reason = find_break(series.last, new, read_hash) or Break.TWIN
        ids = sorted({series.link.series[0], _id_of(series.last)})
        endings += [Ending(name, series.last.number, reason) for name in ids]
    marks_loss = any(ending.kind is Break.LOSS for ending in endings)
    endings += _inherited_endings(candidates, everything)
    return Link((_id_of(new),), endings=tuple(endings[:_MAX_ENDINGS]), marks_loss=marks_loss)


def _continue(
    chosen: list[Series], everything: list[Series], new: Origin, read_hash: HashAt, *, is_proven: bool
) -> Link:
    ids = []
    endings = []
    for series in chosen:
        ids.append(series.link.series[0])
        if series.last.link is None and read_hash is not no_hash:
            ids.append(_id_of(series.last))
            endings += _other_data_of_earlier_versions(series, new, read_hash)

    endings += _inherited_endings(chosen, everything)
    proven_from = max(series.link.proven_from for series in chosen) if is_proven else new.number
    return Link(tuple(dict.fromkeys(ids + _adopted_ids(chosen))), proven_from, tuple(endings[:_MAX_ENDINGS]))


def _adopted_ids(chosen: list[Series]) -> list[str]:
    """Return the IDs of the merged series that still have snapshots, so that these stay connected."""
    ids = []
    for series in chosen:
        for name in series.link.series[1:]:
            for item in series.saved:
                if name in (series.links[item.path.name].series[0], _id_of(item.origin)):
                    ids.append(name)
                    break
    return ids


def _inherited_endings(chosen: list[Series], everything: list[Series]) -> list[Ending]:
    """Return the endings that still concern a snapshot. The record that first had them will be deleted."""
    endings = dict.fromkeys(ending for series in chosen for ending in series.link.endings)
    return [ending for ending in endings if any(ending.series in series.ids for series in everything)]


def _other_data_of_earlier_versions(series: Series, new: Origin, read_hash: HashAt) -> list[Ending]:
    """Records without a link were grouped without their cluster, so ask it once about each process."""
    last_of_process = {item.origin.witness.started: item.origin for item in series.saved}
    for origin in sorted(last_of_process.values(), key=lambda origin: -origin.number)[:_MAX_HASHES]:
        if has_same_history(origin, new, read_hash) is False:
            return [Ending(series.link.series[0], origin.number, Break.OTHER_DATA)]
    return []


def _is_related(series: Series, new: Origin) -> bool:
    cluster = _identity(new)
    if cluster.relation(_identity(series.last)) is Relation.OTHER:
        return False
    return any(cluster.owns(_identity(item.origin)) for item in series.saved[-_RECENT:])


def _is_certain(series: Series, everything: list[Series], new: Origin, read_hash: HashAt) -> bool:
    last = series.last
    if new.identity.shares_process(last.identity):
        return not find_break(last, new)
    # A restored cluster has the history of its snapshot, and a clone has the history of its original.
    if series.ending(everything) is Break.RESTORE or last.witness.saver != new.witness.saver:
        return False
    if not _is_candidate(series, new) or find_break(last, new):
        return False
    return bool(has_same_history(last, new, read_hash))


def _is_candidate(series: Series, new: Origin) -> bool:
    """Return whether a series may be continued without proof. Another name needs some."""
    name = _identity(new).name
    has_name = any(_identity(item.origin).name == name for item in series.saved[-_RECENT:])
    return has_name or is_same_installation(series.last, new)


def _identity(origin: Origin) -> Identity:
    """The port of a tunnel is no name."""
    if _LOCAL_PORTS.fullmatch(origin.cluster):
        return origin.identity._replace(name="localhost:")
    return origin.identity


def _id_of(origin: Origin) -> str:
    return hashlib.sha256(ascii((origin.sha256, origin.time, origin.number)).encode()).hexdigest()[:12]
