"""Finds a prefix that dominates a large or fast-growing store. Runs only as part of a diagnosis."""

from __future__ import annotations

import shlex
from collections import Counter
from collections.abc import Iterator
from itertools import islice
from typing import TYPE_CHECKING, NamedTuple

from etcdtui.errors import NotPermitted
from etcdtui.etcd.values import prefix_range
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings import findings
from etcdtui.model.findings.base import warning
from etcdtui.model.health import Finding
from etcdtui.model.kubernetes.keys import ROOTS, parse_key
from etcdtui.model.kubernetes.objects import read_metadata
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.runtime.keys.browser import KeyReader

if TYPE_CHECKING:
    from etcdtui.runtime.open_cluster import OpenCluster

MIN_SHARE = 0.7
MIN_OBJECTS = 20_000
"""The number of Kubernetes objects of one kind that is a flood even if the store has room."""
_MIN_KEYS = 1000
_MIN_DATABASE_BYTES = 5_000_000
"""`MIN_OBJECTS` objects do not fit into less, so the keys of a smaller database are not read."""
_MAX_CHILDREN, _MAX_DEPTH, _SAMPLE = 300, 6, 50


class _Prefix(NamedTuple):
    key: bytes
    keys: int
    size: int
    share: float


def find_flood(session: OpenCluster, snapshot: ClusterState) -> Iterator[Finding]:
    """Report a dominating prefix. Sizes are estimated from samples.

    One application's store normally has one prefix, and pods normally dominate a large Kubernetes cluster.
    Both are reported only if the database is close to its quota, or will be soon.
    """
    in_use = max((status.db_size_in_use or status.db_size for status in snapshot.answers), default=0)
    is_filling = any(alarm.kind == "NOSPACE" for alarm in snapshot.alarms or ()) or any(
        finding.check == "database size" and finding.is_problem for finding in findings(snapshot)
    )
    reader = KeyReader(session)
    if not is_filling and (in_use < _MIN_DATABASE_BYTES or not _has_kubernetes(reader)):
        return
    prefix = _dominating(reader)
    # If old revisions take most of the space, compaction helps and deletion does not.
    if (
        prefix is None
        or prefix.key in ROOTS
        or prefix.keys < _MIN_KEYS
        or (is_filling and prefix.size * 4 < in_use)
    ):
        return
    sample = list(islice(reader.scan(*prefix_range(prefix.key)), _SAMPLE))
    parts = parse_key(sample[0].key) if sample else None
    if not is_filling and (parts is None or parts.resource == "pods" or prefix.keys < MIN_OBJECTS):
        return
    objects = filter(None, (read_metadata(kv.value) for kv in sample))
    managers = Counter(manager for metadata in objects for manager in set(metadata.managers))
    writer = next(
        (sanitize(name, 60) for name, count in managers.most_common(1) if count * 2 > len(sample)), ""
    )
    name = sanitize(prefix.key.decode(errors="replace"), 200)
    yield warning(
        "flood",
        f"{name} has {prefix.keys:,} keys and about {prefix.share:.0%} of the data ({si_bytes(prefix.size)})"
        + (f", written by {writer}" if writer else ""),
        manual=f"if these keys are not wanted, stop {writer or 'their writer'} first. "
        f"Then review their deletion with purge {shlex.quote(name)} --dry-run",
    )


def _has_kubernetes(reader: KeyReader) -> bool:
    try:
        return reader.has_kubernetes()
    except NotPermitted:
        # Monitoring users often cannot read keys, and nothing suggests a problem.
        return False


def _dominating(reader: KeyReader) -> _Prefix | None:
    """Return the longest prefix that has `MIN_SHARE` of the size of all current keys."""
    best: _Prefix | None = None
    for _ in range(_MAX_DEPTH):
        entries = list(islice(reader.entries(best.key if best else b""), _MAX_CHILDREN + 1))
        if len(entries) > _MAX_CHILDREN or not any(entry.is_prefix for entry in entries):
            break
        sizes = {key: size.bytes for key, size in reader.sizes(entries)}
        largest = max((entry for entry in entries if entry.is_prefix), key=lambda entry: sizes[entry.key])
        total = max(1, sum(sizes.values()))
        share = (best.share if best else 1) * sizes[largest.key] / total
        if share < MIN_SHARE:
            break
        best = _Prefix(largest.key, largest.keys, sizes[largest.key], share)
    return best
