"""Checks a database against the entries that it has applied, if the WAL does not begin at index 1.

Such a WAL cannot be replayed, and it also has requests that etcd rejected. So the checks only report
contradictions. They never change the database.
"""

import zlib
from collections.abc import Iterator

from etcdtui.debug_log import suppress
from etcdtui.etcd.salvage.read_database import differ_in_one_byte
from etcdtui.etcd.salvage.read_wal import Wal
from etcdtui.etcd.salvage.replay import Replay
from etcdtui.etcd.salvage.requests import (
    DELETE,
    INVALID,
    PUT,
    TXN,
    Message,
    all_operations,
    parse_request,
)
from etcdtui.etcd.salvage.store import SalvageStore
from etcdtui.model.wire import decode

_LARGE_VALUE_BYTES = 1024
"""From this size on, a value can have a whole damaged sector, so any difference counts."""
_RECENT = """
SELECT data FROM records WHERE rowid IN (
    SELECT record FROM live WHERE record >= (SELECT min(record) FROM live WHERE key IN (SELECT key FROM puts))
) ORDER BY rowid
"""
"""The current records in the order of their revisions, from the first key that is in the WAL."""


class _DryRun(Replay):
    """Raises its `revision` for a write, but leaves the keys unchanged."""

    def _record(self, key: bytes, fields: Message) -> None:  # noqa: ARG002
        self._sub += 1


def has_wrong_end(store: SalvageStore, wal: Wal) -> bool:
    """Return whether the last record is not from the last successful write up to ``consistent_index``.

    Then that index is wrong, or the last records are lost or damaged.
    """
    query = "SELECT key, deleted, data FROM records WHERE main = ? LIMIT 1"
    # If a compaction has set the revision and left no record, the WAL must have no later write.
    key, deleted, data = store.sql(query, (store.revision,)).fetchone() or (b"", False, b"")
    value = decode(data).get(5)
    if value and not wal.damaged and wal.find_write(key, value) > store.applied:
        return True
    dry_run = _DryRun(store)
    with suppress(*INVALID):
        for _, entry in wal.writes_back_from(store.applied):
            kind, body, _ = parse_request(entry)
            # Before a change of leases, alarms or permissions, etcd may have rejected other requests.
            if kind not in (PUT, DELETE, TXN):
                return False
            for operation, request in all_operations(kind, body):
                is_same = request.get(1) == key and (request.get(5) or request.get(2) == value)
                if operation == DELETE if deleted else operation == PUT and is_same:
                    return False
            dry_run.apply(entry)
            if dry_run.revision > store.revision:
                return True
    return False


def altered_keys(store: SalvageStore, wal: Wal) -> Iterator[bytes]:
    """Yield the current keys whose name or value differs from the request that must have written them.

    If the WAL has a put, it has all later puts. But a rejected request can repeat an old put, so a key also
    needs a similar request to count.
    """
    store.load_live()
    store.sql("CREATE TABLE puts (key BLOB, checksum INTEGER, size INTEGER, entry INTEGER)")
    for index, entry in wal.writes_back_from(store.applied):
        for key, value in _puts(entry):
            store.sql("INSERT INTO puts VALUES (?, ?, ?, ?)", (key, zlib.crc32(value), len(value), index))
    store.sql("CREATE INDEX by_name ON puts (key, checksum, entry)")
    store.sql("CREATE INDEX by_value ON puts (checksum, entry)")
    # The earliest entry that can have written the previous key; None if there is none.
    since = None
    for (data,) in store.sql(_RECENT):
        fields = decode(data)
        key = fields[1]
        value = fields.get(5, b"")
        checksum = zlib.crc32(value)
        written = store.value("SELECT min(entry) FROM puts WHERE key = ? AND checksum = ?", key, checksum)
        if written is None and since is not None:
            query = "SELECT entry FROM puts WHERE entry >= ? AND size = ? AND (key = ? OR checksum = ?)"
            indexes = store.sql(f"{query} ORDER BY entry LIMIT 100", (since, len(value), key, checksum))
            entries = (entry for (index,) in indexes for _, entry in wal.writes(index - 1, index))
            if any(_is_similar(key, value, *put) for entry in entries for put in _puts(entry)):
                yield key
        since = written


def _puts(entry: bytes) -> Iterator[tuple[bytes, bytes]]:
    with suppress(*INVALID):
        for kind, request in all_operations(*parse_request(entry)[:2]):
            key, value = request.get(1, b""), request.get(2, b"")
            if kind == PUT and isinstance(key, bytes) and isinstance(value, bytes):
                yield key, value


def _is_similar(key: bytes, value: bytes, sent_key: bytes, sent_value: bytes) -> bool:
    is_large = key == sent_key and len(value) == len(sent_value) and len(value) >= _LARGE_VALUE_BYTES
    return is_large or differ_in_one_byte(key + value, sent_key + sent_value)
