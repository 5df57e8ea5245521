"""Loads the readable records of a database into a `Store`, and notes which revisions are missing."""

from __future__ import annotations

import contextlib
import heapq
from bisect import bisect_left
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field, replace

from etcdtui.etcd.salvage.pages import DamagedFile, Item
from etcdtui.etcd.salvage.store import BUCKETS, COMPACTION_KEYS, TOMBSTONE, Store
from etcdtui.etcd.storage.database import BUCKET, key_value_fields
from etcdtui.model.wire import decode

END = 1 << 62
"""Higher than any revision."""


@dataclass(slots=True)
class DatabaseDamage:
    """The parts of a database that could not be read."""

    holes: list[tuple[int, int]] = field(default_factory=list)
    """The readable revisions before and after each unreadable part of the key bucket."""
    buckets: set[bytes] = field(default_factory=set)
    """The other buckets that are incomplete."""
    is_earlier: bool = False
    """Whether a meta page or the last transaction is damaged, so that an earlier one may be loaded."""
    no_meta_page: bool = False
    """Whether neither meta page leads to the buckets, so that all pages were searched for them."""

    @property
    def parts(self) -> int:
        """The number of unreadable parts."""
        return len(self.holes) + len(self.buckets)

    @property
    def has_end(self) -> bool:
        """Whether the last revision of the database is known."""
        return not self.holes or self.holes[-1][1] != END


def load_database(
    file: DamagedFile, new_store: Callable[[], Store], can_replay: Callable[[int, int], bool]
) -> tuple[Store, DatabaseDamage]:
    """Load the last transaction, or the previous one if that is less damaged. Other leaf pages fill holes.

    Args:
        can_replay: whether the WAL has all entries after one raft index, up to another.
    """
    roots = [_bucket_headers(file.walk(root)) for root in file.roots]
    is_earlier, no_meta_page = len(roots) < 2 or not roots[0], not any(roots)
    roots = [headers for headers in roots if headers]
    if no_meta_page:
        # Free pages hold earlier versions of the root page.
        candidates = filter(None, map(_bucket_headers, file.leaves()))
        roots = heapq.nlargest(2, candidates, key=lambda headers: _applied(file, headers)) or [{}]
    damage = _load_tree(file, roots[0], store := new_store())
    if damage.parts and len(roots) > 1 and can_replay(_applied(file, roots[1]), store.applied):
        other_damage = _load_tree(file, roots[1], other := new_store())
        if (not other_damage.has_end, other_damage.parts) < (not damage.has_end, damage.parts):
            store, other, damage, is_earlier = other, store, other_damage, True
        other.close()
    if no_meta_page and damage.has_end and not can_replay(store.applied, store.applied + 1):
        # Without a WAL that continues this root page, only other leaf pages can have later writes.
        revision = store.revision
        _fill_holes(file, store, [(revision, END)])
        damage.holes += [(revision, END)] * (store.revision > revision)
    if damage.holes:
        _fill_holes(file, store, damage.holes)
    return store, replace(damage, is_earlier=is_earlier, no_meta_page=no_meta_page)


def _load_tree(file: DamagedFile, headers: dict[bytes, bytes], store: Store) -> DatabaseDamage:
    if not headers:
        return DatabaseDamage([(0, END)], set(BUCKETS))
    damage = DatabaseDamage()
    for name in BUCKETS:
        for item in file.bucket(headers[name]) if name in headers else ():
            if item is not None and _belongs_to(name, item):
                store.put(name, item.key, item.value)
            else:
                damage.buckets.add(name)
    _load_keys(file.bucket(headers[b"key"]), store, damage)
    return damage


def _bucket_headers(items: Iterable[Item | None]) -> dict[bytes, bytes]:
    """Return the buckets in a root page by name; empty if it is damaged or another kind of page."""
    headers = {}
    for item in items:
        if item is None or item.flags != BUCKET:
            return {}
        headers[item.key] = item.value
    return headers if {b"key", b"meta"} <= headers.keys() else {}


def _applied(file: DamagedFile, headers: dict[bytes, bytes]) -> int:
    values = (
        item.value for item in file.bucket(headers[b"meta"]) if item and item.key == b"consistent_index"
    )
    return int.from_bytes(next(values, b"")[:8]) % END


def _belongs_to(bucket: bytes, item: Item) -> bool:
    """Return whether an item is valid in a bucket. etcd panics on an invalid lease, user or role."""
    if bucket == b"meta" and item.key in COMPACTION_KEYS:
        return len(item.value) >= 17 and item.value[8:9] == b"_" and int.from_bytes(item.value[:8]) < END
    try:
        if bucket == b"lease":
            return len(item.key) == 8 and decode(item.value).get(1) == int.from_bytes(item.key)
        return bucket not in (b"authUsers", b"authRoles") or decode(item.value).get(1) == item.key
    except ValueError:
        return False


def _record(item: Item | None) -> tuple[int, int, bytes, bool, int, bytes] | None:
    """Return the arguments of `Store.add_record`; None unless the item is a valid change of a key."""
    if item is None or item.key[8:9] != b"_" or len(item.key) < 17 or item.key[17:] not in (b"", TOMBSTONE):
        return None
    main, sub, deleted = int.from_bytes(item.key[:8]), int.from_bytes(item.key[9:17]), len(item.key) > 17
    with contextlib.suppress(ValueError):
        fields = key_value_fields(item.value)
        if max(main, sub) < END and (deleted or not fields or fields.get(3) == main):
            return main, sub, fields.get(1, b""), deleted, fields.get(6, 0), item.value
    return None


def _load_keys(items: Iterable[Item | None], store: Store, damage: DatabaseDamage) -> None:
    compacted, last, broken = store.compacted, (1, 0), False
    for item in items:
        record = _record(item)
        if item is None or record is None or record[:2] <= last:
            broken = True
            continue
        main, sub = record[:2]
        # After the compacted revision, no revision is skipped.
        follows = main <= compacted or (main, sub) in ((main, last[1] + 1), (max(last[0], compacted) + 1, 0))
        if broken or not follows:
            damage.holes.append((last[0], main))
        store.add_record(*record)
        last, broken = (last, True) if item.suspect else ((main, sub), False)
    if broken:
        damage.holes.append((last[0], END))


def _fill_holes(file: DamagedFile, store: Store, holes: list[tuple[int, int]]) -> None:
    """Look for the missing revisions in all leaf pages. A record never changes, so any copy of it is right.

    But a free page can hold a record that was compacted, and then a deleted key can come back.
    """
    ends = [end for _, end in holes]
    for items in file.leaves():
        for item in items:
            index = bisect_left(ends, main := int.from_bytes(item.key[:8]))
            if index == len(holes) or main < holes[index][0] or not (record := _record(item)):
                continue
            known = store.value("SELECT 1 FROM records WHERE main = ? AND sub = ?", *record[:2])
            if not known and not item.suspect:
                store.add_record(*record)
