"""Measures the history that a compaction would discard: deleted keys that are still restorable, and bytes."""

import contextlib
import time
from collections.abc import Mapping
from dataclasses import dataclass, field

from etcdtui.errors import EtcdError, ProviderError
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.errors import is_compacted
from etcdtui.etcd.values import prefix_range
from etcdtui.model.cluster import EndpointStatus
from etcdtui.model.notes import Note, effect, warning
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.engine.executors import CALL_TIMEOUT
from etcdtui.ops.shared.keys.deleted_keys import count_by_kind
from etcdtui.ops.shared.keys.names import OWN_PREFIX
from etcdtui.tasks import on_timeout

SCAN_TIMEOUT = 5.0
"""Seconds that a review spends on reading the history."""
MAX_SCANNED_BYTES = 256 << 20
"""The history of a larger database is only sampled. To serve a watch from an old revision, etcd loads all
later revisions into memory, which a member with a full database may not survive."""
_SAMPLES = 16
_REVISION_OVERHEAD_BYTES = 50
"""Approximate size of a stored revision without its key and value."""


@dataclass(frozen=True, slots=True)
class DiscardedHistory:
    """The part of the history that a compaction discards."""

    compacted_revision: int = 0
    """The oldest revision that can be read now; 0 if unknown."""
    deleted_keys: int = 0
    """Keys that do not exist now and that `undelete` can restore only until the compaction."""
    kinds: Mapping[str, int] = field(default_factory=dict)
    size: int | None = None
    """Approximate bytes; None if the history was only sampled, in which case `deleted_keys` is a minimum."""
    problem: str = ""
    """The error, if the history could not be read."""

    @property
    def may_lose_keys(self) -> bool:
        return self.size is None or self.deleted_keys > 0

    def describe_loss(self) -> Note:
        """Return the effect on `undelete`, for the review."""
        loss = "can no longer be restored from history with undelete"
        if self.size is None and not self.deleted_keys:
            reason = self.problem or "the history is too large"
            return warning(f"deleted keys {loss} (not counted: {reason})")
        if not self.deleted_keys:
            return effect("this history has no deleted keys that undelete could restore")
        count = f"{'at least ' if self.size is None else ''}{plural(self.deleted_keys, 'deleted key')}"
        kinds = ", ".join(f"{name} {number}" for name, number in self.kinds.items())
        return warning(f"{count} {loss}" + (f": {kinds}" if kinds else ""))


def measure(api: EtcdReader, status: EndpointStatus, revision: int) -> DiscardedHistory:
    """Measure the history before `revision` on the member with this status. Does not raise."""
    first = 0
    try:
        first = _oldest_revision(api, status.revision)
        if revision <= first:
            return DiscardedHistory(first, size=0)
        is_small = (status.db_size_in_use or status.db_size) <= MAX_SCANNED_BYTES
        if is_small and (scanned := _scan(api, first, revision, status.revision)):
            return scanned
        return DiscardedHistory(first, _sample(api, first, min(revision, status.revision)))
    except (EtcdError, ProviderError) as error:
        return DiscardedHistory(first, problem=sanitize(error.message))


def _oldest_revision(api: EtcdReader, latest: int) -> int:
    """Find the revision of the last compaction by bisection; 1 if there was none."""
    low = 1
    high = latest
    while low < high:
        middle = (low + high) // 2
        try:
            api.read_range(b"\0", b"", CALL_TIMEOUT, revision=middle, serializable=True, count_only=True)
            high = middle
        except EtcdError as error:
            if not is_compacted(error):
                raise
            low = middle + 1
    return low


def _scan(api: EtcdReader, first: int, revision: int, latest: int) -> DiscardedHistory | None:
    """Replay the history up to `latest`, so that recreated keys are seen. None after a timeout."""
    deleted: set[bytes] = set()
    size = 0
    watch = api.watch(*prefix_range(b""), SCAN_TIMEOUT, revision=first + 1, previous=True)
    with contextlib.closing(watch), on_timeout(SCAN_TIMEOUT, watch.close):
        for batch in watch:
            for event in batch.events:
                key = event.key.key
                is_discarded = event.key.mod_revision <= revision
                if is_discarded and event.previous is not None:
                    size += len(key) + len(event.previous.value) + _REVISION_OVERHEAD_BYTES
                if not event.deleted:
                    deleted.discard(key)
                elif is_discarded and not key.startswith(OWN_PREFIX):
                    deleted.add(key)
            if batch.events and batch.events[-1].key.mod_revision >= latest and not batch.more:
                return DiscardedHistory(first, len(deleted), count_by_kind(sorted(deleted), 4), size)
    return None


def _sample(api: EtcdReader, first: int, revision: int) -> int:
    """Return a minimum for the deleted keys: the most keys at a few revisions, less the keys at `revision`.

    Counting reads only etcd's in-memory index.
    """

    def count(at: int) -> int:
        start, end = prefix_range(b"")
        return api.read_range(start, end, CALL_TIMEOUT, revision=at, serializable=True, count_only=True).count

    deadline = time.monotonic() + SCAN_TIMEOUT
    most = remaining = max(count(revision), count(0))
    for at in sorted({first + (revision - 1 - first) * n // _SAMPLES for n in range(_SAMPLES + 1)}):
        if time.monotonic() > deadline:
            break
        most = max(most, count(at))
    return most - remaining
