"""Finds the Patroni clusters in a member's keys, without quorum and with a limited number of requests."""

import heapq
import time
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from etcdtui.errors import DeadlineExceeded, EtcdtuiError, NotPermitted
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.values import prefix_range
from etcdtui.model.untrusted import read_json

DEFAULT_NAMESPACE = "/service/"
DEFAULT_RETRY_TIMEOUT = 10
PAGE_SIZE = 500
MAX_PAGES = 40
MARKER = "/initialize"
"""Holds PostgreSQL's system identifier. Unlike the leader and member keys, it does not expire."""


class PatroniCluster(NamedTuple):
    """A PostgreSQL cluster and its dynamic configuration. The text is untrusted."""

    scope: str
    group: str
    """The Citus group, or empty."""
    is_v2: bool
    is_paused: bool
    has_failsafe: bool
    retry_timeout: int
    prefix: str = ""


class PatroniSearch(NamedTuple):
    """The result of a search. After an error or at its limit, there may be further clusters."""

    clusters: list[PatroniCluster]
    errors: list[EtcdtuiError]


class _TooManyKeys(EtcdtuiError):
    """The search has ended at `MAX_PAGES`."""


def search_clusters(reader: EtcdReader, timeout: float, *, with_v2: bool) -> PatroniSearch:
    """Search for about `timeout` seconds in each API."""
    values: dict[str, str] = {}
    errors: list[EtcdtuiError] = []
    deadline = time.monotonic() + timeout
    try:
        for marker in _markers(reader, deadline, errors):
            for key in (marker, marker.removesuffix(MARKER.encode()) + b"/config"):
                if time.monotonic() < deadline and (stored := reader.get(key, timeout, serializable=True)):
                    values[key.decode(errors="replace")] = stored.value.decode(errors="replace")
    except EtcdtuiError as error:
        errors.append(error)

    clusters = list(_parse(values, is_v2=False))
    if not clusters and time.monotonic() >= deadline:
        errors.append(DeadlineExceeded(f"the search for Patroni's keys did not finish within {timeout:g} s"))

    if with_v2:
        # The whole v2 store may be too large to list, or not permitted.
        for directory in ("/", DEFAULT_NAMESPACE):
            try:
                clusters += _parse(reader.v2_values(directory, timeout), is_v2=True)
                break
            except EtcdtuiError as error:
                errors.append(error)
    return PatroniSearch(clusters, errors)


def find_clusters(reader: EtcdReader, timeout: float) -> list[PatroniCluster]:
    """Return the clusters in the v3 API. Raises EtcdError if a request fails, or if time runs out."""
    search = search_clusters(reader, timeout, with_v2=False)
    for error in search.errors:
        if not isinstance(error, _TooManyKeys):
            raise error
    return search.clusters


def read_leader(reader: EtcdReader, cluster: PatroniCluster, timeout: float) -> str:
    """Return the name of a cluster's primary in the v3 API; empty if it has none. Raises EtcdError."""
    stored = reader.get(f"{cluster.prefix}leader".encode(), timeout, serializable=True)
    return stored.value.decode(errors="replace") if stored else ""


def _markers(reader: EtcdReader, deadline: float, errors: list[EtcdtuiError]) -> Iterator[bytes]:
    """Search the default namespace, then all others. Large directories are left until last.

    Adds the reason for each range that is left out to `errors`.
    """
    default = prefix_range(DEFAULT_NAMESPACE.encode())
    kubernetes = prefix_range(b"/registry/")
    others = ((b"/", kubernetes[0]), (kubernetes[1], default[0]), (default[1], b"0"))
    # Each entry has its depth, the length of its keys' common prefix, its start and its end.
    ranges = [(0, len(DEFAULT_NAMESPACE), *default), *((1, 1, *bounds) for bounds in others)]
    for _ in range(MAX_PAGES):
        if not ranges or (timeout := deadline - time.monotonic()) <= 0:
            return
        depth, shared, start, end = heapq.heappop(ranges)
        try:
            page = reader.read_range(start, end, timeout, limit=PAGE_SIZE, serializable=True, keys_only=True)
        except NotPermitted as error:
            errors.append(error)
            continue
        yield from (item.key for item in page.keys if item.key.endswith(MARKER.encode()))
        if page.more:
            last = page.keys[-1].key
            # Postpone the last key's directory if it fills half of the page, or else its first letter.
            crowded = last[: last.find(b"/", shared) + 1]
            if not crowded or not page.keys[len(page.keys) // 2].key.startswith(crowded):
                crowded = last[: shared + 1]
            behind = min(end, prefix_range(crowded)[1])
            heapq.heappush(ranges, (max(depth, 1) + 1, len(crowded), last + b"\0", behind))
            if behind < end:
                heapq.heappush(ranges, (max(depth, 1), shared, behind, end))
    if ranges:
        errors.append(_TooManyKeys("the store has too many keys to search them all"))


def _parse(values: Mapping[str, str], *, is_v2: bool) -> Iterator[PatroniCluster]:
    for key, system_id in sorted(values.items()):
        path = key.removesuffix(MARKER)
        if path == key or not system_id.isdecimal():
            continue
        try:
            config = read_json(values.get(f"{path}/config", ""))
        except ValueError:
            continue
        if isinstance(config, dict):
            names = path.split("/")
            group = names.pop() if len(names) > 3 and names[-1].isdecimal() else ""
            is_paused, has_failsafe = (_is_on(config.get(name)) for name in ("pause", "failsafe_mode"))
            retry = config.get("retry_timeout")
            retry = retry if isinstance(retry, int) else DEFAULT_RETRY_TIMEOUT
            yield PatroniCluster(names[-1], group, is_v2, is_paused, has_failsafe, retry, f"{path}/")


def _is_on(value: object) -> bool:
    return str(value).lower() in ("true", "on", "yes", "1")
