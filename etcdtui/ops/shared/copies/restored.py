"""Proves that the serving cluster has been restored from a snapshot."""

import contextlib
from collections.abc import Collection, Iterable, Iterator
from itertools import zip_longest
from pathlib import Path

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, Refused
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.storage.snapshot_file import SnapshotFile
from etcdtui.etcd.values import KeyValue, prefix_range
from etcdtui.model.copies import OwnWrites, Proof
from etcdtui.model.state.space import time_for
from etcdtui.model.unknown import Unknown
from etcdtui.ops.shared.copies.comparison import Effort, writes_since_restore
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.ops.shared.copies.stores import READ_TIMEOUT, Snapshot

_PAGE_BYTES = 8 << 20
_FIRST_PAGE, _MAX_PAGE = 10, 10_000


def was_restored_from(snapshot: Path, reader: CopyReader) -> bool:
    """Return True only if that is proven."""
    with suppress(OSError, EtcdtuiError), snapshot.open("rb") as stream, reader.serving() as cluster:
        if isinstance(cluster, Unknown) or isinstance(cluster.copy, Unknown):
            return False
        if not cluster.copy.data.start.is_restored:
            return False

        # A newer snapshot has this one's keys in its history. So the new log must explain all later changes.
        later = reader.own_writes(cluster, Snapshot(stream, reader.own_keys), Effort.THOROUGH)
        logged = writes_since_restore(cluster.copy)
        if isinstance(later, OwnWrites) and isinstance(logged, OwnWrites):
            is_explained = later.count == logged.count
        else:
            is_explained = isinstance(later, Proof)
        return is_explained and _has_keys_of(snapshot, cluster.api, reader.own_keys)
    return False


def _has_keys_of(snapshot: Path, api: EtcdReader, own_keys: Collection[bytes]) -> bool:
    """Compare all keys, with their revisions. Raises EtcdtuiError.

    The cluster is read at the snapshot's revision, or else at its oldest one. After a revision bump, that is
    the restored state. The snapshot's history is not compared, because a bump discards it.
    """

    def of_clients(keys: Iterable[KeyValue]) -> Iterator[KeyValue]:
        return (kv for kv in keys if kv.key not in own_keys)

    status = api.status(READ_TIMEOUT)
    timeout = READ_TIMEOUT + time_for(status.db_size)
    with contextlib.closing(SnapshotFile(snapshot)) as saved:
        revision = min(saved.revision, status.revision)
        try:
            api.read_range(b"\0", b"", timeout, revision=revision, count_only=True)
        except Refused:
            revision = api.hash_kv(timeout).compact_revision

        pairs = zip_longest(of_clients(saved.keys(b"")), of_clients(_all_keys(api, revision, timeout)))
        return all(then == now for then, now in pairs)


def _all_keys(api: EtcdReader, revision: int, timeout: float) -> Iterator[KeyValue]:
    start, end = prefix_range(b"")
    limit = _FIRST_PAGE
    while True:
        page = api.read_range(start, end, timeout, limit=limit, revision=revision)
        yield from page.keys
        if not page.more:
            return

        start = page.keys[-1].key + b"\0"
        largest = max(len(kv.key) + len(kv.value) for kv in page.keys)
        limit = max(1, min(2 * limit, _MAX_PAGE, _PAGE_BYTES // largest))
