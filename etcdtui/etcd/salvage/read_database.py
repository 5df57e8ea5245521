"""Loads the readable records of a database into a `SalvageStore`, and notes which revisions are missing."""

import heapq
from bisect import bisect_left
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple

from etcdtui.debug_log import suppress
from etcdtui.etcd.salvage.pages import DamagedFile, Item, Walk
from etcdtui.etcd.salvage.store import BUCKETS, COMPACTION_KEYS, TOMBSTONE, SalvageStore, revision_key
from etcdtui.etcd.storage.database import BUCKET, key_value_fields, may_have_key
from etcdtui.model.wire import decode, encode

END = 1 << 62
"""Higher than any revision."""
_NAMES = (*BUCKETS, b"key", *COMPACTION_KEYS, b"consistent_index", b"authEnabled", b"authRevision")
"""The fixed names of buckets and of their items. etcd treats a missing one as empty."""
_Buckets = dict[bytes, Item]


class _Record(NamedTuple):
    """A change of a key."""

    main: int
    sub: int
    key: bytes
    deleted: bool
    fields: dict[int, Any]
    data: bytes

    def add_to(self, store: SalvageStore) -> None:
        store.add_record(self.main, self.sub, self.key, self.deleted, self.fields.get(6, 0), self.data)


@dataclass(slots=True)
class DatabaseDamage:
    """The parts of a database that could not be read."""

    holes: list[tuple[int, int]] = field(default_factory=list)
    """The readable revisions before and after each unreadable part of the key bucket."""
    buckets: set[bytes] = field(default_factory=set)
    """The other buckets that are incomplete."""
    flaws: int = 0
    """The number of pages and records that are readable, but that etcd cannot have written like this."""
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

    @property
    def severity(self) -> tuple[int, ...]:
        """A sort key. It is all zeros for an intact database."""
        return not self.has_end, self.parts, self.flaws


def load_database(
    file: DamagedFile, new_store: Callable[[], SalvageStore], can_replay: Callable[[int, int], bool]
) -> tuple[SalvageStore, DatabaseDamage]:
    """Load the last transaction, or the previous one if that is less damaged. Other leaf pages fill holes.

    Args:
        can_replay: whether the WAL has all entries after one raft index, up to another.
    """
    roots = [(_buckets(walk.below(root)), walk) for root in file.roots for walk in [Walk(file)]]
    is_earlier = len(roots) < 2 or not roots[0][0]
    roots = [root for root in roots if root[0]]
    if no_meta_page := not roots:
        # Free pages hold earlier versions of the root page.
        candidates = filter(None, map(_buckets, file.leaves(file.may_have_buckets)))
        newest = heapq.nlargest(2, candidates, key=lambda buckets: _meta(file, buckets, b"consistent_index"))
        roots = [(buckets, Walk(file)) for buckets in newest or [{}]]
    damage = _load_tree(*roots[0], store := new_store())
    # An intact tree has put all of its records into the store.
    unread = file.leaves() if any(damage.severity) else file.leaves(roots[0][1].is_new)
    if len(roots) > 1:
        earlier = roots[1][0]
        if not any(damage.severity) and not no_meta_page:
            # Only the pages that differ are read, because the walk has seen the others.
            damage.flaws += _count_dropped(
                roots[0][1].bucket(earlier[b"key"].value), store, _meta(file, earlier, b"finishedCompactRev"),
                has_later_writes=can_replay(store.applied, store.applied + 1),
            )  # fmt: skip
        if any(damage.severity) and can_replay(_meta(file, earlier, b"consistent_index"), store.applied):
            other_damage = _load_tree(*roots[1], other := new_store())
            if other_damage.severity < damage.severity:
                store, other, damage, is_earlier = other, store, other_damage, True
            other.close()
    if no_meta_page and damage.has_end and not can_replay(store.applied, store.applied + 1):
        # Without a WAL that continues this root page, only other leaf pages can have later writes.
        revision = store.revision
        _fill_holes(unread, store, [(revision, END)])
        if store.revision > revision:
            damage.holes.append((revision, END))
    if damage.holes:
        _fill_holes(file.leaves(), store, damage.holes)
    return store, replace(damage, is_earlier=is_earlier, no_meta_page=no_meta_page)


def load_changes(file: DamagedFile, store: SalvageStore) -> bool:
    """Update a store from the file that it has written and that etcd has continued.

    Returns False, and changes nothing, if a compaction may have removed one of the new deletions.
    """
    last = store.value("SELECT max(main) FROM records") or 0
    buckets = _buckets(Walk(file).below(file.roots[0])) if file.roots else {}
    if not buckets or any(_meta(file, buckets, key) > last for key in COMPACTION_KEYS):
        return False
    for name in BUCKETS:
        store.clear(name)
    _load_items(buckets, Walk(file), store)
    for record in map(_record, Walk(file, revision_key(last)).bucket(buckets[b"key"].value)):
        if record and record.main > last:
            record.add_to(store)
    return True


def differ_in_one_byte(one: bytes, other: bytes) -> bool:
    """Return whether two strings have the same length, and differ in exactly one byte."""
    return len(one) == len(other) and sum(a != b for a, b in zip(one, other, strict=True)) == 1


def _corrected(name: bytes) -> bytes:
    return next((known for known in _NAMES if differ_in_one_byte(name, known)), name)


def _load_tree(buckets: _Buckets, walk: Walk, store: SalvageStore) -> DatabaseDamage:
    if not buckets:
        return DatabaseDamage([(0, END)], set(BUCKETS))
    damage = _load_items(buckets, walk, store)
    last = _load_keys(walk.bucket(buckets[b"key"].value), store, damage)
    # Only a finished compaction can have removed the last revision.
    compactions = {store.number(b"meta", key) for key in COMPACTION_KEYS}
    damage.flaws += walk.flaws + (len(compactions) > 1 and max(compactions) > last)
    return damage


def _load_items(buckets: _Buckets, walk: Walk, store: SalvageStore) -> DatabaseDamage:
    """Load all buckets except the keys."""
    damage = DatabaseDamage(flaws=sum(name != item.key for name, item in buckets.items()))
    for name in BUCKETS:
        if name not in buckets:
            continue

        for item in walk.bucket(buckets[name].value):
            if item is not None and name in (b"meta", b"auth") and _corrected(item.key) != item.key:
                item = item._replace(key=_corrected(item.key))
                damage.flaws += 1
            if item is not None and _belongs_to(name, item):
                store.put(name, item.key, item.value)
            else:
                damage.buckets.add(name)
    return damage


def _buckets(items: Iterable[Item | None]) -> _Buckets:
    """Return the buckets in a root page by name; empty if it is damaged or another kind of page."""
    buckets = {}
    for item in items:
        if item is None or item.flags != BUCKET:
            return {}
        buckets[_corrected(item.key)] = item
    return buckets if {b"key", b"meta"} <= buckets.keys() else {}


def _meta(file: DamagedFile, buckets: _Buckets, key: bytes) -> int:
    values = (item.value for item in Walk(file).bucket(buckets[b"meta"].value) if item and item.key == key)
    return int.from_bytes(next(values, b"")[:8]) % END


def _count_dropped(
    earlier: Iterable[Item | None], store: SalvageStore, compacted: int, *, has_later_writes: bool
) -> int:
    """Count the records of the previous transaction that the last one lacks without a reason.

    That happens if a page refers to a valid but wrong page, or if the disk has lost a write.

    Args:
        compacted: the last finished compaction of the previous transaction.
        has_later_writes: whether a transaction that was cut short may have reused the earlier pages.
    """
    first = store.compacted + 1 if store.compacted != compacted else 0
    last = store.revision if has_later_writes else END
    records = filter(None, map(_record, earlier))
    return sum(first <= record.main <= last and not store.has_record(*record[:2]) for record in records)


def _belongs_to(bucket: bytes, item: Item) -> bool:
    """Return whether an item is valid in a bucket. etcd panics on an invalid one."""
    if bucket == b"meta" and item.key in COMPACTION_KEYS:
        return len(item.value) >= 17 and item.value[8:9] == b"_" and int.from_bytes(item.value[:8]) < END
    if bucket in (b"members", b"members_removed"):
        return may_have_key(bucket, item.key)
    if bucket == b"auth" and item.key == b"authEnabled":
        return item.value in (b"\0", b"\1")
    try:
        if bucket == b"lease":
            return len(item.key) == 8 and decode(item.value).get(1) == int.from_bytes(item.key)
        return bucket not in (b"authUsers", b"authRoles") or decode(item.value).get(1) == item.key
    except ValueError:
        return False


def _record(item: Item | None) -> _Record | None:
    """Return None unless the item is a valid change of a key."""
    if item is None or not may_have_key(b"key", item.key):
        return None
    main = int.from_bytes(item.key[:8])
    sub = int.from_bytes(item.key[9:17])
    deleted = len(item.key) > 17
    try:
        fields = key_value_fields(item.value)
    except ValueError:
        return None
    is_valid = fields.keys() <= {1} if deleted else not fields or fields.get(3) == main
    if is_valid and max(main, sub) < END:
        return _Record(main, sub, fields.get(1, b""), deleted, fields, item.value)
    return None


def _load_keys(items: Iterable[Item | None], store: SalvageStore, damage: DatabaseDamage) -> int:
    """Load the key bucket, and return the last revision in it."""
    compacted = store.compacted
    finished = store.number(b"meta", b"finishedCompactRev")
    last = (1, 0)
    broken = False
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
        if record.key and not damage.holes:
            damage.flaws += not _continues_history(record, store, compacted, finished)
        record.add_to(store)
        last, broken = (last, True) if item.suspect else ((main, sub), False)
    if broken:
        damage.holes.append((last[0], END))
    return last[0]


def _continues_history(record: _Record, store: SalvageStore, compacted: int, finished: int) -> bool:
    """Return whether a record can follow the previous one of its key, given the compacted revisions."""
    query = "SELECT data FROM records WHERE key = ? ORDER BY main DESC, sub DESC LIMIT 1"
    data = store.value(query, record.key)
    if record.main <= compacted:
        # A finished compaction leaves one record of each key.
        return data is None or record.main >= finished
    previous = decode(data) if data else {}
    fields = record.fields
    if record.deleted:
        return 4 in previous
    # Fields 2 and 4 are the create revision and the version. A tombstone has neither.
    return (fields.get(2), fields.get(4)) == (previous.get(2, record.main), previous.get(4, 0) + 1)


def _fill_holes(leaves: Iterable[list[Item]], store: SalvageStore, holes: list[tuple[int, int]]) -> None:
    """Look for the missing revisions in leaf pages. A record never changes, so any copy of it is right.

    But a free page can hold a record that was compacted, and then a deleted key can come back.
    """
    ends = [end for _, end in holes]

    def is_in_hole(main: int) -> bool:
        index = bisect_left(ends, main)
        return index < len(holes) and holes[index][0] <= main

    for items in leaves:
        for item in items:
            record = None if item.suspect else _record(item) or _mended(item, is_in_hole)
            if record and is_in_hole(record.main) and not store.has_record(*record[:2]):
                record.add_to(store)


def _mended(item: Item, is_missing: Callable[[int], bool]) -> _Record | None:
    """Mend a record with one wrong byte in its revision, which is both its key and a field of a put."""
    with suppress(ValueError):
        fields, main = key_value_fields(item.value), int.from_bytes(item.key[:8])
        stated = fields.get(3, main)
        key = revision_key(stated, int.from_bytes(item.key[9:17]) % END)
        if 3 not in fields:
            key += TOMBSTONE
        if differ_in_one_byte(key, item.key):
            if stated == main or not is_missing(main):
                return _record(item._replace(key=key))
            if not is_missing(stated):
                return _record(item._replace(value=encode(*(fields | {3: main}).items())))
    return None
