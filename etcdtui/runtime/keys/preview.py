"""Keeps the preview of one key or prefix current, with bounded load on the cluster.

A watch only signals that something has changed, and is closed at its first event. The data is then read again
after a pause. So a key that changes constantly costs one read per pause, and an idle key costs nothing.
"""

import heapq
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import closing, contextmanager
from itertools import islice
from typing import NamedTuple

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdError, EtcdtuiError, NotPermitted, ProviderError
from etcdtui.etcd.values import KeyValue, Lease, Watch
from etcdtui.model.views.key_tree import Entry
from etcdtui.model.views.stored_values import StoredValue, describe
from etcdtui.runtime.keys.browser import KeyReader, reports, size_of, was_compacted
from etcdtui.runtime.keys.locks import KeyLock, find_locks

MIN_PAUSE = 0.5
"""Minimum seconds between two reads."""
_PAUSE_FACTOR = 10
"""The pause is at least this many times as long as the read took."""
_MAX_PAUSE = 5.0
MAX_KEYS, _MAX_BYTES = 1000, 1 << 20
"""The preview of a prefix stops reading keys, and counting writes, at either limit."""
WRITE_WINDOW = 3.0
"""Seconds for which the writes below a prefix are counted."""
_MAX_BUSIEST = 10
_MAX_TTLS = 8
_TTL_TIMEOUT = 2.0
"""Short, because only the leader knows a TTL, and the value should appear without a leader too."""


class Ttls(NamedTuple):
    leases: dict[int, Lease | None]
    """By ID. None for a lease that no longer exists; missing if it was not read."""
    read_at: float
    """Unix seconds."""


class KeyPreview(NamedTuple):
    key: bytes
    kv: KeyValue | None
    """None if the key does not exist."""
    value: StoredValue
    ttls: Ttls


class BusyKey(NamedTuple):
    rate: float
    """Writes per second while they were counted."""
    version: int
    """Number of writes since the key was created; 0 if it was deleted."""
    key: bytes


class PrefixPreview(NamedTuple):
    keys: int
    """Number of keys that were read."""
    size: int
    is_complete: bool
    """Whether all keys of the prefix were read."""
    locks: list[KeyLock]
    ttls: Ttls
    busiest: list[BusyKey]
    counted_for: float = 0.0
    """Seconds for which writes were counted; 0 if they were not."""


Preview = KeyPreview | PrefixPreview


class Previewer:
    """Reads the previews of one entry. Its iterators yield an error when they will retry after it.

    Args:
        is_live: False for a file, which is read once.
    """

    def __init__(self, reader: KeyReader, *, is_live: bool = True) -> None:
        self.reader = reader
        """The reader of the latest preview."""
        self._is_live = is_live
        self._stopped = threading.Event()
        self._watch: Watch | None = None

    def stop(self) -> None:
        """End the iteration. Can be called from any thread."""
        self._stopped.set()
        self._close_watch()

    def check_member(self) -> None:
        """Leave a member that has failed. A watch on a frozen or isolated member just stays silent."""
        if not self.reader.uses_best_member:
            self._close_watch()

    def _close_watch(self) -> None:
        if (watch := self._watch) is not None:
            watch.close()

    def key(self, key: bytes) -> Iterator[KeyPreview | EtcdtuiError]:
        """Yield a key, and yield it again after changes."""

        def read() -> KeyPreview:
            kv = next(iter(self.reader.read(key).keys), None)
            return KeyPreview(key, kv, describe(kv.value if kv else b""), self._ttls([kv] if kv else []))

        return self._follow(read, key, is_key=True)

    def prefix(self, entry: Entry) -> Iterator[PrefixPreview | EtcdtuiError]:
        """Yield a summary of a prefix. It follows the changes only if the prefix is small and has locks."""
        listing = self.reader
        has_had_locks = False
        keys = list[KeyValue]()

        def read() -> PrefixPreview:
            keys[:], is_complete = self.reader.first_keys(entry.key, MAX_KEYS, _MAX_BYTES, listing)
            locks = find_locks(keys, is_complete=is_complete)
            # The holders come first, because the number of TTLs is limited.
            leased = [*(lock.queue[0] for lock in locks), *(kv for lock in locks for kv in lock.queue)]
            size = sum(map(size_of, keys))
            ttls = self._ttls(leased)
            return PrefixPreview(len(keys), size, is_complete, locks, ttls, _busiest(keys, [], 1))

        for preview in self._follow(read, entry.key, is_key=False):
            yield preview
            if isinstance(preview, PrefixPreview):
                has_had_locks = has_had_locks or bool(preview.locks)
                if self._is_live and not (has_had_locks and preview.is_complete):
                    written, seconds = self._sample_writes(entry.key)
                    yield preview._replace(busiest=_busiest(keys, written, seconds), counted_for=seconds)
                    return

    def _follow[P: (KeyPreview, PrefixPreview)](
        self, read: Callable[[], P], key: bytes, *, is_key: bool
    ) -> Iterator[P | EtcdtuiError]:
        failures = 0
        while not self._stopped.is_set():
            self.reader, began = self.reader.renew(), time.monotonic()
            try:
                preview = read()
                pause = _PAUSE_FACTOR * (time.monotonic() - began)
                yield preview
                if not self._is_live:
                    return
                with self._watching(key, is_key=is_key, revision=self.reader.revision + 1) as watch:
                    any(response.events for response in watch)
                failures = 0
            except NotPermitted:
                raise
            except (EtcdError, ProviderError) as error:
                if not was_compacted(error):
                    yield error
                began = time.monotonic()
                failures = failures + 1
                pause = failures * MIN_PAUSE
            self._stopped.wait(began + min(max(MIN_PAUSE, pause), _MAX_PAUSE) - time.monotonic())

    @contextmanager
    def _watching(self, key: bytes, *, is_key: bool, revision: int = 0) -> Iterator[Watch]:
        with closing(self.reader.watch(key, key=is_key, revision=revision)) as watch:
            self._watch = watch
            if self._stopped.is_set():
                watch.close()
            yield watch

    def _sample_writes(self, prefix: bytes) -> tuple[list[KeyValue], float]:
        """Return the next writes below a prefix, and the seconds that they took."""
        written = list[KeyValue]()
        size = 0
        with self._watching(prefix, is_key=False) as watch, closing(reports(watch, WRITE_WINDOW)) as batches:
            began = time.monotonic()
            for batch in batches:
                written += (event.key for event in batch.events)
                size += sum(size_of(event.key) for event in batch.events)
                if len(written) >= MAX_KEYS or size >= _MAX_BYTES:
                    break
            # One large transaction would otherwise look like an enormous rate.
            return written, max(0.1, time.monotonic() - began)

    def _ttls(self, keys: Iterable[KeyValue]) -> Ttls:
        leases = {}
        with suppress(EtcdError, ProviderError):
            for lease in islice(dict.fromkeys(kv.lease for kv in keys if kv.lease), _MAX_TTLS):
                leases[lease] = self.reader.lease(lease, _TTL_TIMEOUT)
        return Ttls(leases, time.time())


def _busiest(keys: Sequence[KeyValue], written: Sequence[KeyValue], seconds: float) -> list[BusyKey]:
    """Return the keys with the most recent writes, followed by those with the highest versions."""
    writes = Counter(kv.key for kv in written)
    versions = {kv.key: kv.version for kv in (*keys, *written)}
    busy = (BusyKey(writes[key] / seconds, n, key) for key, n in versions.items() if n > 1 or key in writes)
    return heapq.nsmallest(_MAX_BUSIEST, busy, key=lambda item: (-item.rate, -item.version, item.key))
