"""Compares all records of two databases in one pass. Memory does not grow with their size."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass, field, replace

from etcdtui.etcd.storage.access import AccessRules, read_access
from etcdtui.etcd.storage.database import Database, File, key_value_fields, read_database, read_root
from etcdtui.model.copies import OWN_ACCESS, OwnWrites, Proof, Side
from etcdtui.model.unknown import Unknown
from etcdtui.providers.offline.recent_writes import REVISION_BYTES

_MAX_SUSPECTS = 100_000
_Record = tuple[bytes, bytes]
"""A key of the key bucket, which begins with the revision, and its value."""
_END: _Record = (b"\xff" * 9, b"")


def compare_records(copy: File, kept: File, kept_revision: int, own_keys: Collection[bytes]) -> Side:
    """Return the writes that a copy's database has beyond the kept one. Raises one of `DAMAGED`.

    Args:
        kept_revision: the highest revision that the kept data can have once its WAL is applied.
    """
    tally = _Tally(read_database(copy), read_database(kept), kept_revision, own_keys)
    kept_records = _records(kept)
    other = next(kept_records, _END)

    for record in _records(copy):
        while other[0] < record[0]:
            tally.only_kept(other)
            other = next(kept_records, _END)

        if other == record:
            tally.common(record)
            other = next(kept_records, _END)
        elif other[0] == record[0] and _key_and_value(other) == _key_and_value(record):
            tally.same_value(record)
            other = next(kept_records, _END)
        else:
            has_same_revision = other[0][:REVISION_BYTES] == record[0][:REVISION_BYTES]
            tally.only_in_copy(record, is_replaced=has_same_revision)

    while other is not _END and _revision(other) <= tally.copy.compacted:
        tally.only_kept(other)
        other = next(kept_records, _END)

    keys = tally.result()
    access = compare_access(read_access(copy), read_access(kept))
    if isinstance(keys, OwnWrites):
        return replace(keys, with_access=access == OWN_ACCESS)
    return access or keys


def compare_access(copy: AccessRules, kept: AccessRules) -> OwnWrites | Unknown | None:
    """Return None if the kept data has all users and roles of a copy, and no fewer changes of them."""
    if not copy.is_untouched and copy.revision > kept.revision:
        return OWN_ACCESS
    if copy.digests <= kept.digests:
        return None
    return Unknown("its users or roles differ")


def _records(file: File) -> Iterator[_Record]:
    bucket = read_root(file)[0].bucket(b"key")
    if bucket is None:
        raise ValueError("the database has no key bucket")
    return ((place, value) for place, value, _ in bucket.items())


def _revision(record: _Record) -> int:
    return int.from_bytes(record[0][:8])


def _key_and_value(record: _Record) -> tuple[bytes, bytes]:
    fields = key_value_fields(record[1])
    return fields.get(1, b""), fields.get(5, b"")


@dataclass
class _Tally:
    """The differences between two databases, which it gets in the order of their revisions."""

    copy: Database
    kept: Database
    kept_revision: int
    own_keys: Collection[bytes]

    revisions: int = 0
    """The number of the copy's revisions that the kept data has never had."""
    first: int = 0
    last: int = 0
    doubt: str = ""
    """The reason why some record of the copy could not be checked."""
    has_other_metadata: bool = False
    is_bumped: bool = False
    """Whether the copy's compaction is only the mark of a revision bump."""
    suspects: set[bytes] = field(default_factory=set)
    """The kept keys that the copy lacks at its compacted revision. It may have deleted them."""
    has_more_suspects: bool = False

    def _client_key(self, record: _Record) -> bytes:
        """Return the key; empty for etcdtui's keys and for the empty record of a revision bump."""
        key: bytes = key_value_fields(record[1]).get(1, b"")
        if not key and _revision(record) == self.copy.compacted:
            self.is_bumped = True
        return b"" if key in self.own_keys else key

    def common(self, record: _Record) -> None:
        if self.suspects and _revision(record) <= self.copy.compacted:
            self.suspects.discard(self._client_key(record))

    def same_value(self, record: _Record) -> None:
        """Both sides have made this change, but with another lease or after other changes of the key."""
        self.common(record)
        self.has_other_metadata |= bool(self._client_key(record))

    def only_kept(self, record: _Record) -> None:
        """The copy has either compacted the record, or never had it. Later records do not matter."""
        if _revision(record) > self.copy.compacted:
            return
        key = self._client_key(record)
        if not key:
            return

        is_deletion = len(record[0]) > REVISION_BYTES
        if is_deletion:
            self.suspects.discard(key)
        elif len(self.suspects) < _MAX_SUSPECTS:
            self.suspects.add(key)
        else:
            self.has_more_suspects = True

    def only_in_copy(self, record: _Record, *, is_replaced: bool) -> None:
        """A compaction can explain that a record is missing, but not that another one has its place."""
        if not self._client_key(record):
            return

        revision = _revision(record)
        if revision <= self.kept.compacted and not is_replaced:
            self.doubt = f"the other side has no history before revision {self.kept.compacted}"
        elif self.kept.revision < revision <= self.kept_revision:
            self.doubt = "the other side has writes that are only in its WAL"
        elif revision != self.last:
            self.revisions += 1
            self.first = self.first or revision
            self.last = revision

    def result(self) -> Side:
        has_suspects = bool(self.suspects) or self.has_more_suspects
        if self.revisions:
            # A compaction after the histories have parted has removed some of the copy's own revisions.
            has_parted_earlier = has_suspects or self.copy.compacted > self.kept.revision
            is_cut = self.first <= self.copy.compacted or (has_parted_earlier and not self.is_bumped)
            count = None if self.doubt or is_cut else self.revisions
            return OwnWrites(count, "revision")

        if self.doubt:
            return Unknown(self.doubt)
        if self.has_other_metadata:
            return Unknown("some keys have the same values, but other leases or versions")
        if has_suspects:
            return Unknown(f"it may have deleted keys before its compaction at {self.copy.compacted}")
        return Proof.ALL_KEYS
