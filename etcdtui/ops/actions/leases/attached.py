"""Reads the keys of a lease: their current values, and the writes to them in etcd's history."""

from bisect import bisect_right
from collections.abc import Iterator
from contextlib import closing

from etcdtui.errors import CannotPlan, DeadlineExceeded, EtcdError, NotPermitted
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.errors import is_response_too_large
from etcdtui.etcd.values import KeyValue, Lease, prefix_range
from etcdtui.ops.engine.executors import CALL_TIMEOUT
from etcdtui.tasks import on_timeout

_MAX_PAGE_KEYS = 32
"""A page with this many values of etcd's default maximum size still fits into a response."""
HISTORY_TIMEOUT = 30.0


def read_lease(api: EtcdReader, lease_id: int) -> Lease | None:
    """Return a lease with its keys; None if it does not exist. Raises CannotPlan or EtcdError."""
    try:
        return api.lease(lease_id, CALL_TIMEOUT, keys=True)
    except EtcdError as error:
        if not is_response_too_large(error):
            raise
        raise CannotPlan(
            f"lease {lease_id:016x} has too many keys to list them", "purge them first"
        ) from None


def current_revision(api: EtcdReader) -> int:
    """Return the cluster's revision with a linearizable read. Raises EtcdError."""
    try:
        return api.read_range(b"/", b"", CALL_TIMEOUT, count_only=True).revision
    except NotPermitted:
        return api.status(CALL_TIMEOUT).revision


def read_values(api: EtcdReader, lease: Lease) -> Iterator[KeyValue]:
    """Yield the keys that are still attached. Adjacent keys are read in pages, scattered ones singly."""
    keys = lease.keys
    at = 0
    size = 1
    max_size = _MAX_PAGE_KEYS
    while at < len(keys):
        size = max(1, min(size, max_size, len(keys) - at - 1))
        try:
            page = api.read_range(keys[at], keys[at + size] if size > 1 else b"", CALL_TIMEOUT, limit=size)
        except EtcdError as error:
            if size == 1 or not (isinstance(error, NotPermitted) or is_response_too_large(error)):
                raise
            max_size = 1
            continue
        yield from (kv for kv in page.keys if kv.lease == lease.id)
        at, size = (bisect_right(keys, page.keys[-1].key), 1) if page.more else (at + size, 2 * size)


def later_writes(api: EtcdReader, lease_id: int, after: int, until: int) -> dict[bytes, KeyValue]:
    """Return the last version of each key that was written with a lease between two revisions.

    Raises EtcdError if that history is compacted or cannot be read.
    """
    writes: dict[bytes, KeyValue] = {}
    watch = api.watch(*prefix_range(b""), CALL_TIMEOUT, revision=after + 1)
    with closing(watch), on_timeout(HISTORY_TIMEOUT, watch.close):
        for response in watch:
            for _, kv, _ in response.events:
                if kv.lease == lease_id and kv.mod_revision <= until:
                    writes[kv.key] = kv
            # Every revision has an event, because all keys are watched.
            if response.events and response.events[-1].key.mod_revision >= until and not response.more:
                return writes
    raise DeadlineExceeded(f"the history was not read within {HISTORY_TIMEOUT:g} s")
