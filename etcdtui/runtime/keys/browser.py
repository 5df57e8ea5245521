"""Reads the keys of an open cluster for the key browser.

A database may have a million keys and is in use by other clients. So every request has a limit or only
counts, goes to one responding member (preferably a follower), and is a serializable read at a fixed revision.
Long operations are iterators, so the caller can stop early.
"""

import time
from bisect import bisect_left
from collections.abc import Generator, Iterator, Sequence
from contextlib import closing
from functools import partial
from itertools import groupby
from typing import TYPE_CHECKING, NamedTuple

from etcdtui.errors import EtcdError, EtcdtuiError, ProviderError, Refused, Unreachable
from etcdtui.etcd.errors import is_compacted, is_future_revision, is_response_too_large
from etcdtui.etcd.values import KeyEvents, KeyPage, KeyValue, Lease, Watch, prefix_end, prefix_range
from etcdtui.model.cluster import ClusterState, EndpointRow, State
from etcdtui.model.kubernetes.objects import last_write
from etcdtui.model.state.quorum import TRANSFER_LAG, raft_lag
from etcdtui.model.text import sanitize
from etcdtui.model.views.key_tree import Entry, Size, UsageTree, WriteCount, Writes, child_of
from etcdtui.runtime.keys.cursor import SHORT_RANGE_KEYS, UNKNOWN, Cursor, Sizes, is_before
from etcdtui.tasks import Tasks, on_timeout

if TYPE_CHECKING:
    from etcdtui.runtime.open_cluster import OpenCluster

TIMEOUT = 10.0
ROWS = 1000
"""Maximum number of entries of a prefix to read at once."""
_MIN_PAGE_KEYS, _MAX_PAGE_KEYS = 32, 4000
"""Minimum and maximum number of keys per response."""
_MAX_KEYS_ONLY = 8000
"""Maximum number of keys per keys-only response."""
_MAX_SCAN_BYTES = 1 << 25
"""Maximum bytes of values that a keys-only request should make etcd read. etcd loads values before dropping
them.
"""
_BUSY_DIVISOR = 64
"""Divisor for the page size while other clients are writing."""
_BUSY_SCAN_KEYS, _BUSY_SCAN_PAUSE = 200, 0.008
"""The page size of a scan, and the seconds between its pages, while other clients are writing."""
_WRITE_ACTIVITY_WINDOW = 2.0
"""Other clients are assumed to be writing for this many seconds after the revision changes."""
_PAUSE_FACTOR, _LEADER_PAUSE_FACTOR = 1.0, 10.0
"""Pause after a request, as a multiple of its duration. It is longer on the leader, which handles writes."""
_MAX_PAUSE = 5.0
"""Maximum pause in seconds after a slow request."""
_SAMPLE = 16
"""Number of values to sample when estimating the size of a prefix."""
_FULL_SAMPLING_KEYS = 8 * SHORT_RANGE_KEYS
"""Prefixes with more keys than this are sampled throughout, instead of in only two places."""
_MAX_RESPONSE_BYTES = 1 << 20
"""Target maximum for the bytes of values in one response."""
_MAX_DECODED = 2000
"""While counting writes, decode at most this many values to identify their writer."""
MAX_REPORTED_PREFIXES = 40
_PROGRESS_INTERVAL = 0.5
"""Interval in seconds between progress updates."""
_NAMESPACES = (b"/registry/namespaces/default", b"/kubernetes.io/namespaces/default")


def was_compacted(error: EtcdtuiError) -> bool:
    """Return whether the read revision was compacted, so that reading must restart at a newer revision."""
    return isinstance(error, EtcdError) and is_compacted(error)


class Found(NamedTuple):
    """Progress of a search."""

    entries: tuple[Entry, ...]
    """Matches found since the last update."""
    searched: int
    """Number of keys searched so far."""
    total: int


class KeyReader:
    """Reads keys at a fixed revision, which is set by the first response.

    Args:
        paced: whether to slow down while other clients write. False is for a few requests with a deadline.
    """

    def __init__(self, session: OpenCluster, *, paced: bool = True) -> None:
        self._session = session
        self._paced = paced
        self._last = ""
        """The endpoint that responded last."""
        self.revision = 0
        """The revision to read at. 0 until the first response."""
        self.created_at = time.time()
        self._resume_at = 0.0
        """Earliest time for the next request."""
        self._latest = 0
        """The highest cluster revision seen in any response."""
        self._written_at = float("-inf")
        """Time at which other clients were last seen writing."""
        self._sizes_by_name: Sizes = {}
        self._first: dict[bytes, tuple[bytes, int]] = {}
        """For each prefix seen: its first key and its number of keys."""
        self._rest: dict[bytes, tuple[bytes, int]] = {}
        """For each prefix: the key at which its listing continues, and the number of keys remaining."""

    @property
    def session(self) -> OpenCluster:
        return self._session

    def renew(self) -> KeyReader:
        """Return a new reader for the latest revision."""
        fresh = KeyReader(self._session, paced=self._paced)
        fresh._last, fresh._latest, fresh._written_at = self._last, self._latest, self._written_at
        return fresh

    def read(
        self,
        start: bytes,
        end: bytes = b"",
        *,
        limit: int = 1,
        keys_only: bool = False,
        count_only: bool = False,
        revision: int = 0,
    ) -> KeyPage:
        """Send KV.Range to the first member that responds. Raises an EtcdError subclass.

        Args:
            revision: read at this revision instead of the reader's revision.
        """
        time.sleep(max(0.0, self._resume_at - time.monotonic()))
        reason: EtcdtuiError = _no_member()
        at = revision or self.revision
        for url in self._endpoints():
            began = time.monotonic()
            try:
                page = self._session.reader(url).read_range(
                    start, end, TIMEOUT,
                    limit=limit, revision=at, serializable=True, keys_only=keys_only, count_only=count_only,
                )  # fmt: skip
            except (Unreachable, ProviderError) as error:
                reason = error
            except Refused as error:
                # A "future revision" error means that this member lags behind the previous one.
                if not is_future_revision(error):
                    raise
                reason = error
            else:
                self._last, self.revision = url, self.revision or page.revision
                self._pause(url, time.monotonic() - began, page.revision)
                return page
        raise reason

    @property
    def can_read(self) -> bool:
        """Return whether any member responds."""
        return bool(self._endpoints())

    @property
    def uses_best_member(self) -> bool:
        """Return whether the next request would go to the member that served the last one."""
        return self._endpoints()[:1] == [self._last]

    def stale_warning(self) -> str:
        """Return the reason that the last response may be stale; empty if it is current."""
        state = self._session.state()
        row = next((row for row in state.rows if self._last and row.endpoint == self._last), None)
        if row is None or not (reason := _stale_reason(row, state)):
            return ""
        return f"The data may be stale: it was read from {sanitize(row.name, 40)}, which {reason}"

    def _pause(self, url: str, taken: float, latest: int) -> None:
        """Delay the next request if other clients are writing, to leave the member time for them."""
        now = time.monotonic()
        if latest > self._latest > 0:
            self._written_at = now
        self._latest = max(latest, self._latest)
        row = next((row for row in self._session.state().rows if row.endpoint == url), None)
        if row is not None and self.others_write:
            worked = max(0.0, taken - (row.reading.rtt or 0.0))
            rest = _LEADER_PAUSE_FACTOR if row.state is State.LEADER else _PAUSE_FACTOR
            self._resume_at = now + min(rest * worked, _MAX_PAUSE)

    @property
    def others_write(self) -> bool:
        """Return whether other clients wrote recently, so that our reads could delay them."""
        return self._paced and time.monotonic() - self._written_at < _WRITE_ACTIVITY_WINDOW

    def _page_size(self, most: int, left: int) -> int:
        """Return the page size for keys-only reads.

        It is smaller while others write or if values may be large.
        """
        spared = most // _BUSY_DIVISOR if self.others_write else most
        used = max((status.db_size for status in self._session.state().answers), default=0)
        return max(_MIN_PAGE_KEYS, min(spared, _MAX_SCAN_BYTES * left // max(1, used)))

    def _endpoints(self) -> list[str]:
        state = self._session.state()

        def rank(row: EndpointRow) -> tuple[bool, bool, bool, float]:
            is_stale = bool(_stale_reason(row, state))
            return is_stale, row.endpoint != self._last, row.state is State.LEADER, row.reading.rtt or 0.0

        # A user who can read keys may lack permission for Status, so include those endpoints.
        rows = [row for row in state.rows if row.reading.answered or row.state is State.NOT_PERMITTED]
        return [row.endpoint for row in sorted(rows, key=rank)]

    # -- the tree --------------------------------------------------------------------------

    def entries(self, prefix: bytes, start: bytes = b"") -> Iterator[Entry]:
        """Yield a prefix's direct children in order, from `start`. Deeper keys are counted but not read."""
        cursor = self._cursor(prefix, start, keys_only=True)
        limit = _MIN_PAGE_KEYS
        while page := cursor.next(limit):
            left = cursor.left
            index = 0
            beneath = b""
            if not start:
                self._first.setdefault(prefix, (page.keys[0].key, left))
            while index < len(page.keys):
                kv = page.keys[index]
                beneath = child_of(kv.key, prefix)
                behind = prefix_end(beneath) if beneath else kv.key + b"\0"
                last = index + 1
                if beneath:
                    last = bisect_left(page.keys, behind, index, key=lambda item: item.key)
                if beneath and last == len(page.keys) and not cursor.has_all_to(behind, page):
                    break
                self._rest[prefix] = behind, left - last
                yield self._prefix(beneath, kv.key, last - index) if beneath else _entry(kv)
                index = last
            if index:
                cursor.pass_keys(page, index)
            if index < len(page.keys):
                behind = prefix_end(beneath)
                count = cursor.skip(behind)
                self._rest[prefix] = behind, cursor.left
                yield self._prefix(beneath, page.keys[index].key, count)
            limit = min(2 * limit, self._page_size(ROWS, left)) if index == len(page.keys) else _MIN_PAGE_KEYS

    def _prefix(self, prefix: bytes, first: bytes, count: int) -> Entry:
        self._first[prefix] = first, count
        return Entry(prefix, count, is_prefix=True)

    def _cursor(self, prefix: bytes, start: bytes = b"", *, keys_only: bool = False) -> Cursor:
        """Return a cursor at the start of a prefix, or at `start` within it."""
        begin, end = prefix_range(prefix)
        at, left = (self._rest if start else self._first).get(prefix, (b"", 0))
        if not left or (start and at != start):
            at = max(begin, start)
            left = UNKNOWN
        return self._cursor_at(at, end, left, keys_only=keys_only)

    def _cursor_at(self, at: bytes, end: bytes, left: int, *, keys_only: bool = False) -> Cursor:
        return Cursor(
            partial(self._fitting, keys_only=keys_only),
            at,
            end,
            left,
            lambda: SHORT_RANGE_KEYS // 4 if self.others_write else 2 * SHORT_RANGE_KEYS,
            self._sizes_by_name,
        )

    def sizes(self, entries: Sequence[Entry]) -> Iterator[tuple[bytes, Size]]:
        """Yield the size of each entry. For a prefix with many keys, the size is estimated from a sample."""
        for is_prefix, group in groupby(entries, key=lambda entry: entry.is_prefix):
            if is_prefix:
                yield from ((entry.key, self._size_of(entry)) for entry in group)
                continue
            # These keys are adjacent, so the range contains only them and any keys created since.
            leaves = [entry.key for entry in group]
            at = 0
            limit = _SAMPLE
            while at < len(leaves):
                page = self._fitting(leaves[at], leaves[-1] + b"\0", limit)
                yield from ((kv.key, Size(size_of(kv), lease=kv.lease)) for kv in page.keys)
                at = at + max(1, len(page.keys))
                limit = _next_limit(page, limit)

    def _size_of(self, entry: Entry) -> Size:
        """Return the size of a prefix. An estimate is capped at the database size."""
        first, _ = self._first.get(entry.key, (entry.key, 0))
        end = prefix_end(entry.key)
        estimate = 0
        if entry.keys > _FULL_SAMPLING_KEYS:
            pieces = self._cursor(entry.key).pieces()
            estimate = sum(page.count * size_of(page.keys[0]) for page in pieces if page.keys)
        elif some := self._some_sizes(first, end, entry.keys):
            if len(some) >= entry.keys:
                return Size(sum(some))
            middle = prefix_end(first[: (len(entry.key) + len(first)) // 2 + 1])
            some += self._some_sizes(middle, end, entry.keys) if is_before(middle, end) else []
            estimate = sum(some) * entry.keys // len(some)
        used = (status.db_size_in_use or status.db_size for status in self._session.state().answers)
        return Size(min(estimate, max(used, default=estimate)), exact=False)

    def _some_sizes(self, start: bytes, end: bytes, most: int) -> list[int]:
        """Return the sizes of the first few keys in a range that has at most `most` keys."""
        cursor = self._cursor_at(start, end, most)
        sizes = list[int]()
        while len(sizes) < _SAMPLE and (page := cursor.next(_SAMPLE)):
            sizes += map(size_of, page.keys)
            cursor.pass_keys(page, len(page.keys))
        return sizes

    def first_keys(
        self, prefix: bytes, most: int, most_bytes: int, listing: KeyReader
    ) -> tuple[list[KeyValue], bool]:
        """Return the first keys of a prefix with their values, and whether the prefix has no others.

        Args:
            listing: the reader that has listed the prefix. Its count saves counting a large prefix again.
        """
        start, end = prefix_range(prefix)
        first, count = listing._first.get(prefix, (start, 0))
        is_large = count > SHORT_RANGE_KEYS
        cursor = self._cursor_at(first, end, count) if is_large else self._cursor_at(start, end, UNKNOWN)
        keys = list[KeyValue]()
        size = 0
        limit = _SAMPLE
        while len(keys) < most and size < most_bytes and (page := cursor.next(min(limit, most - len(keys)))):
            keys += page.keys
            size = size + sum(map(size_of, page.keys))
            limit = _next_limit(page, limit)
            cursor.pass_keys(page, len(page.keys))
        return keys, not is_large and not cursor.left

    def pages(self, prefix: bytes) -> Iterator[KeyPage]:
        """Yield all keys and values of a prefix in small pages."""
        return (page for page, _ in self._pages(prefix, keys_only=False))

    def scan(self, start: bytes, end: bytes) -> Iterator[KeyValue]:
        """Yield the keys of a range. If the revision is compacted meanwhile, continue at the latest one."""
        return (kv for page, _ in self._scan_pages(start, end) for kv in page.keys)

    def _scan_pages(self, start: bytes, end: bytes) -> Iterator[tuple[KeyPage, int]]:
        """Yield each page of a scan, together with the number of keys after it."""
        while True:
            cursor = self._cursor_at(start, end, UNKNOWN)
            limit = _SAMPLE
            try:
                while page := cursor.next(limit):
                    yield page, cursor.left - len(page.keys)
                    start, limit = page.keys[-1].key + b"\0", _next_limit(page, limit)
                    if self.others_write:
                        limit = min(limit, _BUSY_SCAN_KEYS)
                        time.sleep(_BUSY_SCAN_PAUSE)
                    cursor.pass_keys(page, len(page.keys))
                return
            except EtcdError as error:
                if not was_compacted(error):
                    raise
                self.revision = 0

    def _pages(
        self, prefix: bytes, *, keys_only: bool, beside: Tasks | None = None
    ) -> Iterator[tuple[KeyPage, int]]:
        """Yield each page of a prefix, together with the total number of keys."""
        cursor = self._cursor(prefix, keys_only=keys_only)
        limit = _SAMPLE
        total = 0
        cursor.beside = lambda: None if self.others_write else beside
        while page := cursor.next(self._page_size(_MAX_KEYS_ONLY, total) if keys_only else limit):
            total = total or cursor.left
            yield page, total
            cursor.pass_keys(page, len(page.keys))
            limit = _next_limit(page, limit)

    def _fitting(self, start: bytes, end: bytes, limit: int, *, keys_only: bool = False) -> KeyPage:
        """Return the first keys of a range. The limit is reduced if the response would be too large."""
        while True:
            try:
                return self.read(start, end, limit=limit, keys_only=keys_only)
            except EtcdError as error:
                if limit == 1 or not is_response_too_large(error):
                    raise
                limit = max(1, limit // 8)

    def search(self, prefix: bytes, text: bytes) -> Iterator[Found]:
        """Yield the keys under a prefix whose names contain `text`."""
        searched = 0
        # etcd serves a Range request on one CPU, so read two ranges in parallel.
        with Tasks("keys") as beside:
            for page, total in _prefetched(self._pages(prefix, keys_only=True, beside=beside)):
                searched += len(page.keys)
                yield Found(tuple(map(_entry, page.containing(text))), searched, total)

    def search_values(self, prefix: bytes, text: bytes) -> Iterator[Found]:
        """Yield the keys under a prefix whose values contain `text`, ignoring the case of ASCII letters."""
        searched = 0
        text = text.lower()
        for page, left in self._scan_pages(*prefix_range(prefix)):
            searched += len(page.keys)
            matches = tuple(_entry(kv) for kv in page.keys if text in kv.value.lower())
            yield Found(matches, searched, searched + left)

    def sum_up(self, prefix: bytes, tree: UsageTree) -> Iterator[int]:
        """Add all keys of a prefix to a tree. Yields their total number now and then, and at the end."""
        reported = time.monotonic()
        for page, total in _prefetched(self._pages(prefix, keys_only=False)):
            for kv in page.keys:
                tree.add(kv.key, size_of(kv))
            if tree.total.keys >= total or time.monotonic() - reported > _PROGRESS_INTERVAL:
                yield total
                reported = time.monotonic()

    # -- one key ---------------------------------------------------------------------------

    def get(self, key: bytes, revision: int = 0) -> KeyValue | None:
        """Return a key's current version, or its version at `revision`. None if the key did not exist."""
        matches = (self if revision else self.renew()).read(key, revision=revision).keys
        return matches[0] if matches else None

    def before(self, kv: KeyValue) -> KeyValue | None:
        """Return the previous version of a key, or None if there is none."""
        return self.get(kv.key, kv.mod_revision - 1) if kv.version > 1 else None

    def lease_ttl(self, lease: int) -> int:
        return self._session.reader(self._last).lease_ttl(lease, TIMEOUT)

    def lease(self, lease: int, timeout: float) -> Lease | None:
        return self._session.reader(self._last).lease(lease, timeout)

    def has_kubernetes(self) -> bool:
        return any(self.read(key, keys_only=True).keys for key in _NAMESPACES)

    # -- live writes -----------------------------------------------------------------------

    def watch(self, prefix: bytes, *, key: bool = False, previous: bool = False, revision: int = 0) -> Watch:
        """Watch a prefix or a single key, starting now or at a revision. The caller must close the watch."""
        start, end = (prefix, b"") if key else prefix_range(prefix)
        if not (urls := self._endpoints()):
            raise _no_member()
        self._last = urls[0]
        return self._session.reader(urls[0]).watch(start, end, TIMEOUT, revision=revision, previous=previous)


def _no_member() -> Unreachable:
    return Unreachable("no member answers", "wait until one does")


def _stale_reason(row: EndpointRow, state: ClusterState) -> str:
    """Return why a member's data may be stale, or an empty string."""
    if row.state is State.NOT_PERMITTED:
        return ""
    if not row.reading.answered:
        return "no longer responds"
    if row.state is State.NO_LEADER:
        return "has no leader"
    lag = raft_lag(row, state.leader_row)
    return f"is {lag:,} raft entries behind the leader" if lag > TRANSFER_LAG else ""


def reports(watch: Watch, seconds: float) -> Generator[KeyEvents]:
    """Yield a watch's events for `seconds`, then close the watch."""
    with closing(watch), on_timeout(seconds, watch.close):
        yield from watch


def count_writes(watch: Watch, seconds: float) -> Iterator[tuple[int, list[Writes]]]:
    """For `seconds`, periodically yield the write count and the busiest prefixes. Then close the watch."""
    count = WriteCount()
    decoded = 0
    reported = 0.0
    with closing(reports(watch, seconds)) as batches:
        for report in batches:
            for event in report.events:
                write = None
                if not event.deleted and decoded < _MAX_DECODED:
                    write = last_write(event.key.value)
                    decoded = decoded + 1
                count.add(event.key.key, size_of(event.key), event.deleted, write.manager if write else "")
            if time.monotonic() - reported > _PROGRESS_INTERVAL:
                reported = time.monotonic()
                yield count.total, count.most(MAX_REPORTED_PREFIXES)
        yield count.total, count.most(MAX_REPORTED_PREFIXES)


def _entry(kv: KeyValue) -> Entry:
    return Entry(kv.key, 1, mod_revision=kv.mod_revision, lease=kv.lease)


def size_of(kv: KeyValue) -> int:
    return len(kv.key) + len(kv.value)


def _prefetched[T](pages: Iterator[T]) -> Iterator[T]:
    """Yield each page while the next one is read in the background."""
    with Tasks("keys") as tasks:
        coming = tasks.submit("page", lambda: next(pages, None))
        while (page := coming.result()) is not None:
            coming = tasks.submit("page", lambda: next(pages, None))
            yield page


def _next_limit(page: KeyPage, limit: int) -> int:
    """Return the limit for the next request, chosen to keep the response small."""
    some = page.keys[:_SAMPLE]
    mean = sum(map(size_of, some)) // max(1, len(some)) + 1
    return max(1, min(4 * limit, _MAX_RESPONSE_BYTES // mean, _MAX_PAGE_KEYS))
