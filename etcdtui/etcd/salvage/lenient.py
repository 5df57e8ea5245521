"""Adapts the requests of a WAL to a database that lacks some earlier writes.

Unchanged, a compare-and-swap on a lost revision would fail, and so would every later update of that key. The
adapted requests are a guess, so they are only used for results that are reported as incomplete.
"""

from collections.abc import Iterable, Iterator, Sequence

from etcdtui.debug_log import suppress
from etcdtui.etcd.salvage import requests
from etcdtui.etcd.salvage.auth import ROOT
from etcdtui.etcd.salvage.read_database import END
from etcdtui.etcd.salvage.requests import COMPACT, DELETE, FIRST_AUTH, GRANT, HEADER, PUT, REVOKE, TXN
from etcdtui.etcd.salvage.store import SalvageStore, repeated
from etcdtui.model.wire import decode, encode, fields

LOST_LEASE_TTL = 3600
_MOD_REVISION = _LESS = 2
"""The target and the operator of a comparison."""


class Lenient:
    """Adapts the requests of one replay.

    Args:
        holes: the revisions that the database lacks; see `DatabaseDamage`.
        applied: the index of the last entry that the users and roles of the database include.
        lacks_leases: whether the grant of a lease may be lost.
    """

    def __init__(
        self, store: SalvageStore, holes: Sequence[tuple[int, int]], applied: int, *, lacks_leases: bool
    ) -> None:
        self._store = store
        self._applied = applied
        self._lacks_leases = lacks_leases
        self._revision = store.revision
        self._uncertain = [*holes, (self._revision + 1, END)]
        self._is_aligned = bool(applied) and not (holes and holes[-1][1] == END)
        self._leases = {0, *(int.from_bytes(lease) for lease, _ in store.items(b"lease"))}
        self._lowest: dict[bytes, int] = {}
        """The lowest mod revision that each written key can have; `END` if it was deleted."""
        self._seen = self._revision if self._is_aligned else 1
        """The highest revision that is known to precede the current entry."""

    def adapt(self, entries: Iterable[tuple[int, bytes]]) -> Iterator[bytes]:
        """Yield the requests to apply instead of these entries, which are given with their indexes."""
        for index, entry in entries:
            with suppress(*requests.INVALID):
                yield from self._adapt(index, *requests.parse_request(entry))

    def _adapt(self, index: int, kind: int, body: bytes, header: requests.Message) -> Iterator[bytes]:
        # A compaction would refer to other revisions, and the history helps to repair the result manually.
        if kind == COMPACT or (kind >= FIRST_AUTH and index <= self._applied):
            return
        if index <= self._applied:
            # The request may be older than the current permissions, or than authentication itself.
            header |= {2: header.get(2) or ROOT, 3: END}
        if kind in (GRANT, REVOKE):
            self._leases.add(decode(body).get(2 if kind == GRANT else 1, 0))
        if self._lacks_leases:
            for operation, put in requests.all_operations(kind, body):
                if operation == PUT and put.get(3, 0) not in self._leases:
                    self._leases.add(put[3])
                    yield _request(GRANT, encode((1, LOST_LEASE_TTL), (2, put[3])), header)
        if kind == TXN:
            body = self._adapt_transaction(index, body)
        else:
            self._note_write(kind, body)
        yield _request(kind, body, header)

    def _adapt_transaction(self, index: int, txn: bytes) -> bytes:
        """Relax the comparisons with mod revisions that were current for the client, but may differ here."""
        # An entry adds at most one revision.
        highest = self._revision + index - self._applied if self._is_aligned else END
        compares = []
        succeeds = True
        for compare in repeated(txn, 1):
            parts = decode(compare)
            key = parts.get(3, b"")
            expected = parts.get(6, 0)
            if parts.get(1) or parts.get(2) != _MOD_REVISION or parts.get(64):
                succeeds = False
            elif not expected:
                succeeds &= self._lowest_revision(key) in (0, END)
            elif not self._lowest_revision(key) <= expected < highest:
                succeeds = False
            elif not self._is_aligned or any(low <= expected <= high for low, high in self._uncertain):
                self._seen = max(self._seen, expected)
                # In protobuf, the last value of a field counts.
                compare += encode((1, _LESS), (6, expected + 1 if self._is_aligned else END))
            compares.append((1, compare))
        for kind, body in requests.branch(txn, succeeded=True):
            if succeeds or (kind == PUT and self._lowest.get(decode(body).get(1, b"")) == END):
                self._note_write(kind, body)
        return encode(*compares, *((number, value) for number, _, value in fields(txn) if number != 1))

    def _lowest_revision(self, key: bytes) -> int:
        query = "SELECT max(main + deleted) FROM records WHERE key = ? AND main <= ?"
        return self._lowest.get(key) or self._store.value(query, key, self._revision) or 0

    def _note_write(self, kind: int, body: bytes) -> None:
        if kind in (PUT, DELETE):
            self._lowest[decode(body).get(1, b"")] = self._seen + 1 if kind == PUT else END


def _request(kind: int, body: bytes, header: requests.Message) -> bytes:
    # `encode` omits an empty body, such as the body of AuthEnable. etcd ignores the unknown field 15.
    return encode((1, 1), (kind, body or encode((15, 1))), (HEADER, encode(*header.items())))
