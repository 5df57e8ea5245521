"""Groups the snapshots of one cluster ID into series, in which each snapshot continues the one before.

Retention works within a series. A twin has its own, and a data loss or a restore starts a new one.

A save chooses its series with `link_to`, while the cluster can still be asked, and stores that `SeriesLink`
in its record. `group` rebuilds the series from the stored links. If a record has no link, as for the data
of a stopped member, `group` derives one with the same rules.
"""

import hashlib
import re
from collections.abc import Container, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import islice

from etcdtui.model.identity import Identity, Relation, share_address, share_site
from etcdtui.ops.shared.backups.ownership import (
    HashAt,
    find_break,
    has_same_history,
    is_same_installation,
    no_hash,
)
from etcdtui.ops.shared.backups.snapshots import Break, Origin, Saved, SeriesEnding, SeriesLink, oldest_first

_LOCAL_PORT = r"(localhost|127[\d.]+|\[::1\]):\d+"
_LOCAL_PORTS = re.compile(f"{_LOCAL_PORT}(,{_LOCAL_PORT})*")
"""The name of a cluster that was given as ``--endpoints 127.0.0.1:31001``."""
_RECENT = 20
"""The names and routes of this many snapshots identify a series."""
_MAX_DERIVED_CANDIDATES = 20
"""A record without a link is compared with this many series, which keeps the time linear."""
_MAX_HASHES = 20
_MAX_ENDINGS = 100
"""Limits the size of a record. Older endings are still in the records of the ended series."""


@dataclass(eq=False)
class Series:
    saved: list[Saved] = field(default_factory=list)
    """Oldest first."""
    links: dict[str, SeriesLink] = field(default_factory=dict)
    """By file name. A record without a link gets the one that follows from the earlier records."""
    ids: set[str] = field(default_factory=set)
    """Every ID by which a link or an ending may refer to it."""
    ids_in_use: set[str] = field(default_factory=set)
    """The part of `ids` that belongs to a snapshot that still exists."""

    @property
    def id(self) -> str:
        return self.link.series[0]

    @property
    def last(self) -> Origin:
        return self.saved[-1].origin

    @property
    def link(self) -> SeriesLink:
        """The link of the last snapshot."""
        return self.links[self.saved[-1].path.name]

    def append(self, item: Saved, link: SeriesLink) -> None:
        self.saved.append(item)
        self.links[item.path.name] = link
        self.ids.update(link.series)
        # The series is still found under the ID of any snapshot, if the others have been deleted.
        own_id = _id_of(item.origin)
        self.ids.add(own_id)
        self.ids_in_use.update((link.series[0], own_id))

    def absorb(self, other: Series) -> None:
        self.saved = list(oldest_first(self.saved + other.saved))
        self.links.update(other.links)
        self.ids.update(other.ids)
        self.ids_in_use.update(other.ids_in_use)


# -- reading the links ---------------------------------------------------------------------


def group(saved: Sequence[Saved]) -> list[Series]:
    """Return the series of some snapshots with one cluster ID. The one that was continued last comes last."""
    grouping = _Grouping(saved)
    for item in oldest_first(saved):
        grouping.add(item)
    return list(grouping.everything)


def find_endings(everything: Sequence[Series]) -> dict[Series, Break]:
    """Return the reason for the end of each series. The series that are still open are missing."""
    by_id: dict[str, list[SeriesEnding]] = {}
    for series in everything:
        for ending in series.link.endings:
            by_id.setdefault(ending.series, []).append(ending)

    reasons: dict[Series, Break] = {}
    for series in everything:
        # The intersection iterates over the smaller side.
        for series_id in sorted(by_id.keys() & series.ids):
            for ending in by_id[series_id]:
                if ending.number >= series.last.number:
                    reasons.setdefault(series, ending.kind)
    return reasons


class _Grouping:
    """Takes snapshots oldest first. The work for each one does not grow with their number."""

    def __init__(self, saved: Sequence[Saved]) -> None:
        self.everything: dict[Series, int] = {}
        """Each series with the position of its last snapshot, in that order."""
        self._by_id: dict[str, set[Series]] = {}
        self._count = 0

        self._last_linked: dict[str, int] = {}
        """For each ID, the highest number of a record whose stored link names it."""
        for item in sorted(saved, key=lambda item: item.origin.number):
            if link := item.origin.link:
                self._last_linked.update(dict.fromkeys(link.series, item.origin.number))

    def add(self, item: Saved) -> None:
        link = item.origin.link or self._repeat_link(item) or self._derive_link(item)

        named = {series for series_id in link.series for series in self._by_id.get(series_id, ())}
        continued = self._merge(sorted(named, key=self.everything.__getitem__))
        continued.append(item, link)

        self._count += 1
        self.everything[continued] = self._count
        for series_id in (*link.series, _id_of(item.origin)):
            self._by_id.setdefault(series_id, set()).add(continued)

    def _merge(self, parts: list[Series]) -> Series:
        if not parts:
            return Series()
        for part in parts:
            del self.everything[part]

        merged = parts[0]
        for part in parts[1:]:
            merged.absorb(part)
            for series_id in part.ids:
                self._by_id[series_id].discard(part)
                self._by_id[series_id].add(merged)
        return merged

    def _repeat_link(self, item: Saved) -> SeriesLink | None:
        """Return the link of the previous record if nothing has changed since, as in most folders."""
        series = next(reversed(self.everything), None)
        if series is None or series.last.link is not None:
            return None

        last = series.last
        new = item.origin
        has_same_route = (last.cluster, last.location) == (new.cluster, new.location)
        if not has_same_route or not new.identity.shares_process(last.identity) or find_break(last, new):
            return None
        return replace(series.link, marks_loss=False) if series.link.marks_loss else series.link

    def _derive_link(self, item: Saved) -> SeriesLink:
        """Return a link for a record that has none, from the records alone."""
        recent = list(islice(reversed(self.everything), _MAX_DERIVED_CANDIDATES))[::-1]
        possible = [series for series in recent if not self._was_left_out(item, series)]
        return _Linker(item.origin, recent, self._by_id, read_hash=None).choose(possible)

    def _was_left_out(self, item: Saved, series: Series) -> bool:
        """Return whether retention has already decided that a record without a link is not of a series.

        Retention adds links to all old records of a series. If that was after this save, it skipped this one.
        """
        if not series.link.is_added:
            return False
        ids = self._last_linked.keys() & series.ids
        return any(self._last_linked[series_id] > item.origin.number for series_id in ids)


# -- choosing a link -----------------------------------------------------------------------


def link_to(earlier: Sequence[Saved], new: Origin, read_hash: HashAt) -> SeriesLink:
    """Return the link of a new snapshot to the earlier ones with its cluster ID."""
    everything = group(earlier)
    known_ids = {series_id for series in everything for series_id in series.ids}
    return _Linker(new, everything, known_ids, read_hash).choose(everything)


class _Linker:
    """Chooses the series of one snapshot. Only the snapshots of that series can expire through it.

    Args:
        everything: the series of the earlier snapshots.
        known_ids: the IDs of all series that still have snapshots.
        read_hash: None if the snapshot's cluster cannot be asked.
    """

    def __init__(
        self, new: Origin, everything: list[Series], known_ids: Container[str], read_hash: HashAt | None
    ) -> None:
        self._new = new
        self._endings = find_endings(everything)
        self._known_ids = known_ids
        self._can_ask_cluster = read_hash is not None
        self._read_hash = read_hash or no_hash

    def choose(self, possible: list[Series]) -> SeriesLink:
        related = [series for series in possible if self._is_related(series)]

        # With proof, continue the series. Several proven series become one.
        proven = [series for series in related if self._is_proven(series)]
        if proven:
            return self._continue(proven, is_in_doubt=False)

        # Without proof, continue the only candidate, unless the data speaks against it.
        candidates = self._candidates(related)
        if len(candidates) == 1:
            last = candidates[0].last
            if not find_break(last, self._new, self._read_hash):
                return self._continue(candidates, is_in_doubt=not is_same_installation(last, self._new))

        if len(candidates) > 1 and self._were_started_at_once(candidates):
            return self._continue(candidates, is_in_doubt=False)

        # Otherwise, the snapshots of all candidates stay.
        return self._start_after(candidates)

    def _is_related(self, series: Series) -> bool:
        """Return whether names, places and processes allow that the series is of this cluster."""
        cluster = _identity(self._new)
        if cluster.relation(_identity(series.last)) is Relation.OTHER:
            return False
        return any(cluster.owns(identity) for identity in _recent_identities(series))

    def _is_proven(self, series: Series) -> bool:
        """Return whether the same process or the same history shows that the series goes on."""
        last = series.last
        if find_break(last, self._new):
            return False
        if self._new.identity.shares_process(last.identity):
            return True

        # A restored cluster has the history of its snapshot.
        if self._endings.get(series) is Break.RESTORE:
            return False
        # A clone has the history of its original.
        if last.witness.saver != self._new.witness.saver or not self._shares_name_or_installation(series):
            return False
        return has_same_history(last, self._new, self._read_hash) is True

    def _shares_name_or_installation(self, series: Series) -> bool:
        names = (identity.name for identity in _recent_identities(series))
        return _identity(self._new).name in names or is_same_installation(series.last, self._new)

    def _candidates(self, related: list[Series]) -> list[Series]:
        """Return the series that may be continued without proof."""
        still_open = [series for series in related if series not in self._endings]
        candidates = [series for series in still_open if self._shares_name_or_installation(series)]

        # Between known twins, the site is the best guess, and then the address.
        for share in (share_site, share_address):
            closer = [series for series in candidates if share(series.last.location, self._new.location)]
            if closer:
                candidates = closer
        return candidates

    def _were_started_at_once(self, candidates: list[Series]) -> bool:
        """Return whether only simultaneous saves of this cluster keep the candidates apart."""
        for series in candidates:
            if not were_saved_at_once(candidates[0].last, series.last):
                return False
            if not is_same_installation(series.last, self._new):
                return False
            if find_break(series.last, self._new, self._read_hash):
                return False
        return True

    def _continue(self, chosen: list[Series], *, is_in_doubt: bool) -> SeriesLink:
        ids = []
        endings = []
        for series in chosen:
            ids.append(series.id)
            if series.last.link is None and self._can_ask_cluster:
                # A derived ID changes when the first record is deleted, so also name the last record.
                ids.append(_id_of(series.last))
                if ending := self._find_other_data(series):
                    endings.append(ending)

        for series in chosen:
            ids += _merged_ids_in_use(series)
        unique_ids = tuple(dict.fromkeys(ids))

        proven_from = max(series.link.proven_from for series in chosen)
        if is_in_doubt:
            proven_from = self._new.number
        return SeriesLink(unique_ids, proven_from, self._with_inherited(endings, chosen))

    def _start_after(self, ended: list[Series]) -> SeriesLink:
        """Start a new series, and record why it continues none of these."""
        endings = []
        for series in ended:
            reason = find_break(series.last, self._new, self._read_hash) or Break.TWIN
            ids = sorted({series.id, _id_of(series.last)})
            endings += [SeriesEnding(series_id, series.last.number, reason) for series_id in ids]

        marks_loss = any(ending.kind is Break.LOSS for ending in endings)
        return SeriesLink(
            (_id_of(self._new),), endings=self._with_inherited(endings, ended), marks_loss=marks_loss
        )

    def _with_inherited(
        self, endings: list[SeriesEnding], predecessors: list[Series]
    ) -> tuple[SeriesEnding, ...]:
        """Add the earlier endings that still protect a snapshot, because their records will be deleted."""
        earlier = (ending for predecessor in predecessors for ending in predecessor.link.endings)
        inherited = dict.fromkeys(ending for ending in earlier if ending.series in self._known_ids)
        return (*endings, *inherited)[:_MAX_ENDINGS]

    def _find_other_data(self, series: Series) -> SeriesEnding | None:
        """Return an ending at the newest snapshot whose history the cluster does not have.

        Records without a link were grouped without their cluster, so ask it once about each process.
        """
        last_of_process = {item.origin.witness.started: item.origin for item in series.saved}
        newest_first = sorted(last_of_process.values(), key=lambda origin: origin.number, reverse=True)

        for origin in newest_first[:_MAX_HASHES]:
            if has_same_history(origin, self._new, self._read_hash) is False:
                return SeriesEnding(series.id, origin.number, Break.OTHER_DATA)
        return None


def were_saved_at_once(one: Origin, other: Origin) -> bool:
    """Return whether two saves of one installation overlapped, so that neither could link to the other."""
    if one.link is None or other.link is None or one.number != other.number:
        return False
    return is_same_installation(one, other) and not one.identity.ran_beside(other.identity)


def _merged_ids_in_use(series: Series) -> list[str]:
    """Return the IDs of the merged series that still have snapshots, so that these stay connected."""
    merged_ids = series.link.series[1:]
    return [series_id for series_id in merged_ids if series_id in series.ids_in_use]


def _recent_identities(series: Series) -> Iterator[Identity]:
    return (_identity(item.origin) for item in reversed(series.saved[-_RECENT:]))


def _identity(origin: Origin) -> Identity:
    """The port of a tunnel is no name."""
    if _LOCAL_PORTS.fullmatch(origin.cluster):
        return origin.identity._replace(name="localhost:")
    return origin.identity


def _id_of(origin: Origin) -> str:
    """Return the ID of the series that starts with this snapshot."""
    return hashlib.sha256(ascii((origin.sha256, origin.time, origin.number)).encode()).hexdigest()[:12]
