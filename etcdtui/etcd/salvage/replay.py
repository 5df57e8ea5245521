"""Applies the requests in WAL entries to a `Store` as etcd does (server/etcdserver/apply).

etcd itself cannot do this here: it rejects a WAL with a gap, and a database with a missing page.
"""

from __future__ import annotations

import operator
from collections.abc import Iterator
from typing import Any

from etcdtui.etcd.salvage.auth import CHANGES, READ, WRITE, Auth, range_end
from etcdtui.etcd.salvage.store import Store, repeated, revision_key
from etcdtui.model.wire import decode, encode, signed

Message = dict[int, Any]
# Field numbers of InternalRaftRequest. In a transaction, the first four are lower by 2.
_RANGE, _PUT, _DELETE, _TXN, _COMPACT, _GRANT, _REVOKE, _ALARM = range(3, 11)
_V2_METHOD, _HEADER, _FIRST_AUTH = 2, 100, 1000
# Field numbers of KeyValue.
_KEY, _CREATED, _MODIFIED, _VERSION, _VALUE, _LEASE = range(1, 7)
_NOSPACE, _CORRUPT = 1, 2
_MAX_LEASE_TTL = 9_000_000_000
_COMPARISONS = (operator.eq, operator.gt, operator.lt, operator.ne)
_COMPARED_FIELDS = (_VERSION, _CREATED, _MODIFIED, _VALUE, _LEASE)


class Diverged(Exception):
    """The replay contradicts the records in the database."""


def _request(entry: bytes) -> tuple[int, bytes, Message]:
    """Return the type, body and header of the request in an entry. The type is 0 if there is none."""
    fields = decode(entry)
    kinds = [] if _V2_METHOD in fields else [kind for kind in fields if kind >= _RANGE and kind != _HEADER]
    return (kinds[0], fields[kinds[0]], decode(fields.get(_HEADER, b""))) if kinds else (0, b"", {})


def _branch(txn: bytes, succeeded: bool) -> list[tuple[int, bytes]]:
    operations = repeated(txn, 2 if succeeded else 3)
    return [(kind + 2, body) for operation in operations for kind, body in decode(operation).items()]


def _all_operations(kind: int, body: bytes) -> Iterator[tuple[int, Message]]:
    """Yield the operations in both branches of a request. A comparison counts as a read."""
    if kind != _TXN:
        yield kind, decode(body)
        return
    for compare in map(decode, repeated(body, 1)):
        yield _RANGE, {1: compare.get(3, b""), 2: compare.get(64, b"")}
    for operation in (*_branch(body, True), *_branch(body, False)):
        yield from _all_operations(*operation)


def puts_in(entry: bytes) -> list[tuple[bytes, bytes]]:
    """Return the keys and values that an entry may have written."""
    operations = _all_operations(*_request(entry)[:2])
    return [(put.get(1, b""), put.get(2, b"")) for kind, put in operations if kind == _PUT]


class Replay:
    """Applies entries to the keys at a revision, and compares the result with the records that exist.

    Attributes:
        lossy: whether earlier writes are missing, so that the revisions of keys are too low.
        mismatches: the number of existing records that had another key.
        guessed: whether permissions or alarms were different in the past, so that a rejected write may have
            been applied. Only a later record in the database can disprove that.
    """

    def __init__(self, store: Store, revision: int, *, lossy: bool) -> None:
        store.load_live(revision)
        self.revision, self.lossy, self.mismatches = revision, lossy, 0
        self._store, self._auth = store, Auth(store)
        self._has_alarm = store.count(b"alarm") > 0
        self._sub, self._differed, self.guessed = 0, False, False

    def apply(self, entry: bytes, *, past: bool) -> None:
        """Apply an entry. Raises Diverged.

        Args:
            past: whether the leases, users and alarms in the store already include this entry.
        """
        kind, body, header = _request(entry)
        store, request = self._store, decode(body)
        self.guessed |= past and (
            kind in CHANGES or bool(kind == _ALARM and request.get(1)) or self._has_alarm
        )
        if kind >= _FIRST_AUTH:
            if not past:
                self._auth.apply(kind, request, header.get(2, b""))
        elif kind == _ALARM:
            if not past and request.get(1) and request.get(3):
                alarm = encode((1, request.get(2, 0)), (2, request[3]))
                store.put(b"alarm", alarm, b"" if request[1] == 1 else None)
        elif not past and self._is_blocked(kind, body):
            return
        elif kind == _COMPACT:
            if store.compacted < request.get(1, 0) <= self.revision:
                store.put(b"meta", b"scheduledCompactRev", revision_key(request[1]))
        elif kind == _GRANT:
            ttl, lease = signed(request.get(1, 0)), request.get(2, 0).to_bytes(8)
            store.put(b"revoked", lease, None)
            if not past and ttl <= _MAX_LEASE_TTL and not store.get(b"lease", lease):
                store.put(b"lease", lease, encode((1, request.get(2, 0)), (2, max(ttl, 1))))
        elif kind in (_PUT, _DELETE, _TXN, _REVOKE) and self._is_permitted(kind, body, header, past):
            self._write(kind, body, past)

    def _is_blocked(self, kind: int, body: bytes) -> bool:
        alarms = {decode(alarm).get(2) for alarm, _ in self._store.items(b"alarm")}
        if _NOSPACE in alarms and any(op in (_PUT, _GRANT) for op, _ in _all_operations(kind, body)):
            return True
        return _CORRUPT in alarms

    def _is_permitted(self, kind: int, body: bytes, header: Message, past: bool) -> bool:
        auth, user = self._auth, header.get(2, b"")
        if not auth.enabled or (past and not user):
            return True
        needed: list[tuple[int, bytes, bytes]] = []
        is_root = auth.is_root(user)
        for operation, request in _all_operations(kind, body):
            key, end = request.get(1, b""), b"" if operation == _PUT else request.get(2, b"")
            if operation in (_PUT, _DELETE):
                needed.append((WRITE, key, end))
            if operation == _RANGE or request.get(4 if operation == _PUT else 3):  # prev_kv
                needed.append((READ, key, end))
            if not is_root and operation in (_PUT, _REVOKE):
                attached = self._keys_of(request.get(3 if operation == _PUT else 1, 0))
                needed += [(WRITE, other, b"") for other in attached]
        if is_root and kind == _REVOKE:
            return True
        is_current = past or self.lossy or header.get(3, 0) >= auth.revision
        return not needed or (is_current and (is_root or all(auth.permits(user, *need) for need in needed)))

    def _write(self, kind: int, body: bytes, past: bool) -> None:
        """Apply a request as one revision."""
        operations = list(self._chosen_operations(kind, body))
        if not all(self._is_valid(*operation, past) for operation in operations):
            return
        self._sub = 0
        for operation, request in operations:
            if operation == _PUT:
                self._put(request)
            elif operation == _DELETE:
                for stored in self._range(request.get(1, b""), request.get(2, b""), "key"):
                    self._record(stored, {})
            elif operation == _REVOKE:
                lease = request.get(1, 0)
                for key in self._keys_of(lease):
                    self._record(key, {})
                self._store.put(b"revoked", lease.to_bytes(8), b"1")
                if not past:
                    self._store.put(b"lease", lease.to_bytes(8), None)
        self.revision += bool(self._sub)

    def _chosen_operations(self, kind: int, body: bytes) -> Iterator[tuple[int, Message]]:
        if kind != _TXN:
            yield kind, decode(body)
            return
        for operation in _branch(body, all(self._holds(decode(compare)) for compare in repeated(body, 1))):
            yield from self._chosen_operations(*operation)

    def _holds(self, compare: Message) -> bool:
        target, comparison = compare.get(2, 0), _COMPARISONS[compare.get(1, 0)]
        field, exists = _COMPARED_FIELDS[target], False

        def value(message: Message, number: int) -> Any:
            return message.get(number, b"") if field == _VALUE else signed(message.get(number, 0))

        wanted = value(compare, 4 + target)
        if self.lossy and field == _MODIFIED and comparison is operator.eq and wanted:
            # The client may have seen a write that is lost. Otherwise no later update would succeed.
            comparison = operator.le
        for data in self._range(compare.get(3, b""), compare.get(64, b""), "data"):
            exists = True
            if not comparison(value(decode(data), field), wanted):
                return False
        return exists or (field != _VALUE and comparison(0, wanted))

    def _is_valid(self, kind: int, request: Message, past: bool) -> bool:
        if kind == _RANGE:
            revision = signed(request.get(4, 0))
            return revision <= 0 or past or self._store.compacted <= revision <= self.revision
        if kind != _PUT:
            return True
        if (request.get(5) or request.get(6)) and not self._get(request.get(1, b"")):
            return False
        lease = request.get(3, 0).to_bytes(8)
        if past or self.lossy:
            return not self._store.get(b"revoked", lease)
        return not any(lease) or bool(self._store.get(b"lease", lease))

    def _put(self, request: Message) -> None:
        old = self._get(key := request.get(1, b""))
        fields = {
            _CREATED: old.get(_CREATED, self.revision + 1),
            _MODIFIED: self.revision + 1,
            _VERSION: old.get(_VERSION, 0) + 1,
            _VALUE: old.get(_VALUE, b"") if request.get(5) else request.get(2, b""),
            _LEASE: old.get(_LEASE, 0) if request.get(6) else request.get(3, 0),
        }
        self._record(key, fields)

    def _record(self, key: bytes, fields: Message) -> None:
        """Store a change of a key; a deletion has no fields."""
        store, revision, lease = self._store, (self.revision + 1, self._sub), fields.get(_LEASE, 0)
        data = encode((_KEY, key), *fields.items())
        if (
            stored := store.value("SELECT data FROM records WHERE main = ? AND sub = ?", *revision)
        ) is not None:
            old = decode(stored)
            differs = (old.get(_KEY), old.get(_VALUE, b"")) != (key, fields.get(_VALUE, b""))
            # One different record is damage in the database. Two in a row mean that the replay is wrong.
            if differs and self._differed:
                raise Diverged
            self._differed = differs
            self.mismatches += old.get(_KEY) != key
            data = stored if self.lossy and not differs else data
        row = store.add_record(*revision, key, not fields, lease, data)
        if fields:
            store.sql("REPLACE INTO live VALUES (?, ?, ?)", (key, row, signed(lease)))
        else:
            store.sql("DELETE FROM live WHERE key = ?", (key,))
        self._sub += 1

    def _get(self, key: bytes) -> Message:
        return decode(next(self._range(key, b"", "data"), b""))

    def _range(self, key: bytes, end: bytes, column: str) -> Iterator[bytes]:
        """Yield a column of the records of the live keys in a range. The caller may delete each key."""
        query = (
            f"SELECT r.{column} FROM live JOIN records r ON r.rowid = record "  # noqa: S608
            "WHERE live.key >= ? AND live.key < ? ORDER BY live.key"
        )
        return (row[0] for row in self._store.sql(query, (key, range_end(key, end))))

    def _keys_of(self, lease: int) -> list[bytes]:
        query = "SELECT key FROM live WHERE lease = ? AND lease != 0 ORDER BY key"
        return [key for (key,) in self._store.sql(query, (signed(lease),))]
