"""Finds a prefix that dominates a large or fast-growing store. Runs only as part of a diagnosis.

It counts the keys about four times, and each count delays writes by about 0.2 s per million keys. To stay
within that cost, it may find only the kind and not the namespace.
"""

import time
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import islice, pairwise
from operator import attrgetter
from string import ascii_lowercase
from typing import NamedTuple

from etcdtui.errors import NotPermitted
from etcdtui.etcd.values import KeyValue, prefix_end, prefix_range
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings import findings
from etcdtui.model.findings.floods import MIN_KEYS, MIN_SHARE, DominantPrefix, flood
from etcdtui.model.health import Finding
from etcdtui.model.kubernetes.keys import ROOTS, parse_key
from etcdtui.model.kubernetes.objects import read_metadata
from etcdtui.model.state.space import measured_quota
from etcdtui.model.text import sanitize
from etcdtui.model.views.key_tree import child_of
from etcdtui.runtime.keys.browser import KeyReader
from etcdtui.runtime.monitoring.metrics import MetricsReader
from etcdtui.runtime.open_cluster import OpenCluster

_GROWTH_INTERVAL = 1.0
_METRICS_TIMEOUT = 3.0
_MIN_DATABASE_BYTES = 5_000_000
"""`MIN_OBJECTS` objects do not fit into less, so the keys of a smaller database are not read."""
_MAX_CHILDREN = 300
_MAX_DEPTH = 6
_CHEAP_COUNT = 10_000
"""etcd counts this many keys in a few milliseconds."""
_SAMPLE_KEYS = 5
_WRITER_SAMPLE_KEYS = 200
_WRITER_SAMPLE_BYTES = 1_000_000


class _Prefix(NamedTuple):
    key: bytes
    keys: int
    sample: Sequence[KeyValue]
    """Its first keys."""
    size: int = 0
    largest: _Prefix | None = None
    """The largest prefix directly below this one, if it is known."""
    is_partly_read: bool = False
    """Whether most of its keys are in prefixes that the search has not reached."""


def find_flood(session: OpenCluster, state: ClusterState) -> Iterator[Finding]:
    """Measure the size and growth of the prefix that dominates the store, if there is one."""
    in_use = max((status.db_size_in_use or status.db_size for status in state.answers), default=0)
    is_filling = state.has_nospace_alarm or any(
        finding.check == "database size" and finding.is_problem for finding in findings(state)
    )
    if not is_filling and in_use < _MIN_DATABASE_BYTES:
        return
    reader = KeyReader(session, paced=False)
    began = time.monotonic()
    try:
        page = reader.read(*prefix_range(b""), limit=_SAMPLE_KEYS)
    except NotPermitted:
        # Monitoring users often cannot read keys. That matters only if something suggests a problem.
        if is_filling:
            raise
        return
    prefix = store = _measure(reader, _Prefix(b"", page.count, page.keys))
    while prefix.largest is not None and prefix.largest.size >= MIN_SHARE * store.size:
        prefix = prefix.largest
    if prefix.key in (b"", b"/", *ROOTS):
        return
    parts = parse_key(prefix.sample[0].key)
    name = prefix.key.decode(errors="replace")
    resource = parts.resource if parts else ""
    share = prefix.size / store.size
    quota = _read_quota(session, state)
    facts = DominantPrefix(
        name, prefix.keys, prefix.size, share, resource, in_use, is_filling, quota, prefix.is_partly_read
    )
    if facts.is_large or prefix.keys >= MIN_KEYS:
        intervals = _growth(reader, prefix, began)
        rate, sample = next(intervals)
        if not facts.is_large and facts.grows_fast(rate):
            # One burst is no flood.
            rate = min(rate, next(intervals)[0])
        yield from flood(facts, rate, _main_writer(sample))


def _read_quota(session: OpenCluster, state: ClusterState) -> int | None:
    """Return the smallest known quota. Before etcd 3.6 only the metrics have it, so scrape them if needed."""
    quotas = [status.db_size_quota or measured_quota(state, row) for row, status in state.answering]
    if not any(quotas) and not state.metrics_errors and (leader := state.leader_row) is not None:
        metrics = MetricsReader()
        metrics.read(leader.endpoint, session.reader(leader.endpoint), state.scaled(_METRICS_TIMEOUT))
        return measured_quota(replace(state, measures=metrics.measures()), leader)
    return min(filter(None, quotas), default=None)


def _growth(reader: KeyReader, prefix: _Prefix, since: float) -> Iterator[tuple[float, Sequence[KeyValue]]]:
    """Yield the new keys per second and the first keys, each second. The prefix was counted at `since`."""
    before = prefix.keys
    limit = min(_WRITER_SAMPLE_KEYS, _WRITER_SAMPLE_BYTES * prefix.keys // prefix.size + _SAMPLE_KEYS)
    while True:
        time.sleep(max(0.0, since + _GROWTH_INTERVAL - time.monotonic()))
        now = time.monotonic()
        page = reader.renew().read(*prefix_range(prefix.key), limit=limit)
        # The first keys of a kind often belong to another application than its largest namespace does.
        yield (page.count - before) / (now - since), prefix.largest.sample if prefix.largest else page.keys
        before = page.count
        since = now


def _main_writer(sample: Sequence[KeyValue]) -> str:
    """Return the manager that most of the objects have in ``managedFields``; empty if there is none."""
    objects = filter(None, (read_metadata(kv.value) for kv in sample))
    managers = Counter(manager for metadata in objects for manager in set(metadata.managers))
    return next(
        (sanitize(name, 60) for name, count in managers.most_common(1) if count * 2 > len(sample)), ""
    )


def _measure(reader: KeyReader, prefix: _Prefix, depth: int = 0) -> _Prefix:
    """Estimate the size of a prefix from its children. Only children with many keys are split further."""
    has_children = any(child_of(kv.key, prefix.key) for kv in prefix.sample)
    is_split = not prefix.key or (has_children and depth < _MAX_DEPTH and prefix.keys > _SAMPLE_KEYS)
    if not is_split:
        return _estimate(prefix)

    children = [
        _measure(reader, child, depth + 1) if child.keys * 4 > prefix.keys else _estimate(child)
        for child in islice(_children(reader, prefix), _MAX_CHILDREN)
    ]
    if not children:
        return _estimate(prefix)
    keys = sum(child.keys for child in children)
    size = sum(child.size for child in children) * prefix.keys // keys
    largest = max(
        (child for child in children if child.key.endswith(b"/")), key=attrgetter("size"), default=None
    )
    return prefix._replace(size=size, largest=largest, is_partly_read=keys * 2 < prefix.keys)


def _estimate(prefix: _Prefix) -> _Prefix:
    size = sum(len(kv.key) + len(kv.value) for kv in prefix.sample)
    return prefix._replace(size=size * prefix.keys // max(1, len(prefix.sample)))


def _children(reader: KeyReader, prefix: _Prefix) -> Iterator[_Prefix]:
    """Yield the prefixes and keys directly below a prefix. Stops early if that gets expensive.

    For every request etcd counts the whole range, and blocks writes meanwhile. So a large prefix is divided
    by first letter, and few requests include the flood.
    """
    start, end = prefix_range(prefix.key)
    # The top level of Kubernetes begins with its only large child.
    is_divided = prefix.keys > _CHEAP_COUNT and bool(prefix.key or not prefix.sample[0].key.startswith(ROOTS))
    letters = [(prefix.key or b"/") + letter.encode() for letter in ascii_lowercase] if is_divided else []
    budget = (5 if prefix.key in (b"", *ROOTS) else 1) * prefix.keys + 100 * _CHEAP_COUNT
    for low, high in pairwise((start, *letters, end)):
        count = prefix.keys
        sample = prefix.sample
        if is_divided:
            page = reader.read(low, high, limit=_SAMPLE_KEYS)
            count = page.count
            sample = page.keys
        while sample:
            below = child_of(sample[0].key, prefix.key)
            rest = reader.read(
                prefix_end(below) if below else sample[0].key + b"\0", high, limit=_SAMPLE_KEYS
            )
            keys = count - rest.count
            yield _Prefix(below or sample[0].key, keys, sample[:keys])
            count = rest.count
            sample = rest.keys
            budget = budget - rest.count
            if budget < 0:
                return
