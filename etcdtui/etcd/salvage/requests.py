"""Decodes the requests in raft entries (api/etcdserverpb/raft_internal.proto)."""

from collections.abc import Iterator
from typing import Any

from etcdtui.etcd.salvage.store import repeated
from etcdtui.model.wire import decode

Message = dict[int, Any]
# Field numbers of InternalRaftRequest. In a transaction, RANGE to TXN are lower by 2.
V2, RANGE, PUT, DELETE, TXN, COMPACT, GRANT, REVOKE, ALARM, CHECKPOINT = range(2, 12)
HEADER = 100
FIRST_AUTH = 1000
CLUSTER_VERSION = 1300
MEMBER_ATTRIBUTES = 1301
_V2_METHODS = (b"PUT", b"POST", b"DELETE", b"QGET", b"SYNC")
_READS = (RANGE, 1012, 1013, 1102, 1106, 1107, 1202)
"""A range, a login, and the requests that read users and roles."""
INVALID = (ValueError, TypeError, IndexError, AttributeError, OverflowError, RecursionError)
"""Errors that a malformed request raises."""


def parse_request(entry: bytes) -> tuple[int, bytes, Message]:
    """Return the type, body and header of the request in an entry. The type is 0 if there is none."""
    fields = decode(entry)
    if fields.get(V2) in _V2_METHODS:
        # Most v2 requests are not wrapped in an InternalRaftRequest.
        return V2, entry, {}
    kind = next((number for number in fields if number >= V2 and number != HEADER), 0)
    return kind, fields.get(kind, b""), decode(fields.get(HEADER, b""))


def changes_database(kind: int, body: bytes) -> bool:
    """Return whether a request can change v3 keys, leases, alarms, users or roles."""
    if kind == ALARM:
        return bool(decode(body).get(1))
    return V2 < kind < CLUSTER_VERSION and kind not in _READS


def branch(txn: bytes, succeeded: bool) -> list[tuple[int, bytes]]:
    """Return the type and body of each operation in one branch of a transaction."""
    operations = repeated(txn, 2 if succeeded else 3)
    return [(kind + 2, body) for operation in operations for kind, body in decode(operation).items()]


def all_operations(kind: int, body: bytes) -> Iterator[tuple[int, Message]]:
    """Yield the operations in both branches of a request. A comparison counts as a read."""
    if kind != TXN:
        yield kind, decode(body)
        return
    for compare in map(decode, repeated(body, 1)):
        yield RANGE, {1: compare.get(3, b""), 2: compare.get(64, b"")}
    for operation in (*branch(body, succeeded=True), *branch(body, succeeded=False)):
        yield from all_operations(*operation)
