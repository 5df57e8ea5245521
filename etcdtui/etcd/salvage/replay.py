"""Applies requests to a `SalvageStore` as etcd does (server/etcdserver/apply), for when no etcd can be run.

It also finds the requests whose outcome differs between etcd versions.
"""

import operator
from collections.abc import Iterable, Iterator
from typing import Any

from etcdtui.etcd.salvage.auth import READ, WRITE, Auth, range_end
from etcdtui.etcd.salvage.requests import (
    ALARM,
    COMPACT,
    DELETE,
    FIRST_AUTH,
    GRANT,
    INVALID,
    PUT,
    RANGE,
    REVOKE,
    TXN,
    Message,
    all_operations,
    branch,
    parse_request,
)
from etcdtui.etcd.salvage.store import SalvageStore, repeated, revision_key
from etcdtui.etcd.storage.database import key_value_fields
from etcdtui.model.wire import decode, encode, signed

# Field numbers of KeyValue.
_KEY, _CREATED, _MODIFIED, _VERSION, _VALUE, _LEASE = range(1, 7)
_NOSPACE = 1
_CORRUPT = 2
INVALID_READ = "a transaction that reads a compacted or future revision"
"""Its client gets an error. But in a replay, etcd before 3.7 skips the read and applies the writes."""
_MAX_LEASE_TTL = 9_000_000_000
_COMPARISONS = (operator.eq, operator.gt, operator.lt, operator.ne)
_COMPARED_FIELDS = (_VERSION, _CREATED, _MODIFIED, _VALUE, _LEASE)


def may_depend_on_version(store: SalvageStore, entries: Iterable[bytes]) -> bool:
    """Return whether a `Replay` can have doubts. This is much faster than the replay."""
    if Auth(store).enabled or store.count(b"alarm"):
        return True
    try:
        operations = (item for entry in entries for item in all_operations(*parse_request(entry)[:2]))
        return any(
            kind == ALARM or kind >= FIRST_AUTH or (kind == RANGE and body.get(4))
            for kind, body in operations
        )
    except INVALID:
        return True


class Replay:
    """Applies entries after the last revision of a store.

    Attributes:
        doubts: the kinds of requests that it rejected, although some etcd versions accept them.
    """

    def __init__(self, store: SalvageStore) -> None:
        store.load_live()
        self.revision = store.revision
        self.doubts = set[str]()
        self._store = store
        self._auth = Auth(store)
        self._sub = 0

    def apply(self, entry: bytes) -> None:
        try:
            self._apply(*parse_request(entry))
        except INVALID:
            self.doubts.add("a request that etcdtui cannot decode")

    def _apply(self, kind: int, body: bytes, header: Message) -> None:
        store = self._store
        request = decode(body)
        if kind >= FIRST_AUTH:
            self._auth.apply(kind, request, header.get(2, b""))
            self.doubts |= self._auth.doubts
        elif kind == ALARM:
            if request.get(1) and request.get(3):
                alarm = encode((1, request.get(2, 0)), (2, request[3]))
                store.put(b"alarm", alarm, b"" if request[1] == 1 else None)
        elif self._is_blocked(kind, body):
            return
        elif kind == COMPACT:
            if store.compacted < request.get(1, 0) <= self.revision:
                store.put(b"meta", b"scheduledCompactRev", revision_key(request[1]))
        elif kind == GRANT:
            ttl = signed(request.get(1, 0))
            lease = request.get(2, 0).to_bytes(8)
            if ttl <= _MAX_LEASE_TTL and not store.get(b"lease", lease):
                store.put(b"lease", lease, encode((1, request.get(2, 0)), (2, max(ttl, 1))))
        elif kind in (PUT, DELETE, TXN, REVOKE) and self._is_permitted(kind, body, header):
            self._write(kind, body)

    def _is_blocked(self, kind: int, body: bytes) -> bool:
        alarms = {decode(alarm).get(2) for alarm, _ in self._store.items(b"alarm")}
        if _CORRUPT in alarms:
            self.doubts.add("a write during a CORRUPT alarm")
            return True
        is_blocked = _NOSPACE in alarms and any(op in (PUT, GRANT) for op, _ in all_operations(kind, body))
        if is_blocked and kind == TXN and not any(op == PUT for op, _ in _top_level(kind, body)):
            self.doubts.add("a nested transaction during a NOSPACE alarm")
        return is_blocked

    def _is_permitted(self, kind: int, body: bytes, header: Message) -> bool:
        """Decide as the newest etcd does. It checks more than older versions."""
        auth = self._auth
        user = header.get(2, b"")
        if not auth.enabled or (kind == REVOKE and auth.is_root(user)):
            return True

        def permits(operations: Iterable[tuple[int, Message]], *, is_strict: bool) -> bool:
            needed = (need for item in operations for need in self._permissions(*item, is_strict=is_strict))
            return auth.is_root(user) or all(auth.permits(user, *need) for need in needed)

        if not permits(all_operations(kind, body), is_strict=True):
            if permits(_top_level(kind, body), is_strict=kind == PUT):
                self.doubts.add("a lease or transaction for which the user lacked a permission")
            return False
        if kind != REVOKE and header.get(3, 0) < auth.revision:
            self.doubts.add("a write with a token from before a change of permissions")
            return False
        return True

    def _permissions(
        self, kind: int, request: Message, *, is_strict: bool
    ) -> Iterator[tuple[int, bytes, bytes]]:
        key = request.get(1, b"")
        end = b"" if kind == PUT else request.get(2, b"")
        if kind in (PUT, DELETE):
            yield WRITE, key, end
        has_prev_kv = request.get(3) if kind == DELETE else kind == PUT and is_strict and request.get(4)
        if kind == RANGE or has_prev_kv:
            yield READ, key, end
        if is_strict and kind in (PUT, REVOKE):
            yield from (
                (WRITE, other, b"") for other in self._keys_of(request.get(3 if kind == PUT else 1, 0))
            )

    def _write(self, kind: int, body: bytes) -> None:
        """Apply a request as one revision."""
        operations = list(self._chosen_operations(kind, body))
        if invalid := {
            operation for operation, request in operations if not self._is_valid(operation, request)
        }:
            if invalid == {RANGE} and any(operation != RANGE for operation, _ in operations):
                self.doubts.add(INVALID_READ)
            return
        self._sub = 0
        for operation, request in operations:
            if operation == PUT:
                self._put(request)
            elif operation == DELETE:
                for stored in self._range(request.get(1, b""), request.get(2, b""), "key"):
                    self._record(stored, {})
            elif operation == REVOKE:
                for key in self._keys_of(lease := request.get(1, 0)):
                    self._record(key, {})
                self._store.put(b"lease", lease.to_bytes(8), None)
        self.revision += bool(self._sub)

    def _chosen_operations(self, kind: int, body: bytes) -> Iterator[tuple[int, Message]]:
        if kind != TXN:
            yield kind, decode(body)
            return
        for operation in branch(body, all(self._holds(decode(compare)) for compare in repeated(body, 1))):
            yield from self._chosen_operations(*operation)

    def _holds(self, compare: Message) -> bool:
        target = compare.get(2, 0)
        comparison = _COMPARISONS[compare.get(1, 0)]
        field = _COMPARED_FIELDS[target]
        exists = False

        def value(message: Message, number: int) -> Any:
            return message.get(number, b"") if field == _VALUE else signed(message.get(number, 0))

        wanted = value(compare, 4 + target)
        for data in self._range(compare.get(3, b""), compare.get(64, b""), "data"):
            exists = True
            if not comparison(value(decode(data), field), wanted):
                return False
        return exists or (field != _VALUE and comparison(0, wanted))

    def _is_valid(self, kind: int, request: Message) -> bool:
        if kind == RANGE:
            revision = signed(request.get(4, 0))
            return revision <= 0 or self._store.compacted <= revision <= self.revision
        if kind != PUT:
            return True
        if (request.get(5) or request.get(6)) and not self._get(request.get(1, b"")):
            return False
        lease = request.get(3, 0).to_bytes(8)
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
        store = self._store
        revision = (self.revision + 1, self._sub)
        lease = fields.get(_LEASE, 0)
        data = encode((_KEY, key), *fields.items())
        key_value_fields(data)  # Raises ValueError for a malformed request.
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


def _top_level(kind: int, body: bytes) -> Iterator[tuple[int, Message]]:
    """Yield the operations of a request, skipping nested transactions."""
    operations = (
        (*branch(body, succeeded=True), *branch(body, succeeded=False)) if kind == TXN else ((kind, body),)
    )
    return ((operation, decode(request)) for operation, request in operations if operation != TXN)
