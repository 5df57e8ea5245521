"""Parses a member's `/metrics` and computes performance figures from two scrapes.

Only about 100 of the 1,700 lines are needed, and a general parser takes 60 times as long for each scrape, so
this module has its own. etcd sorts the families by name, so one pass finds them all.
"""

import math
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache

from etcdtui.model.monitoring.measures import (
    HEARTBEAT_WINDOW,
    RATE_WINDOW,
    SLOW_COMMIT_THRESHOLD,
    SLOW_FSYNC_THRESHOLD,
    SLOW_ROUND_TRIP_THRESHOLD,
    TREND_WINDOW,
    Measures,
)
from etcdtui.model.monitoring.traffic import DATA_METHODS, SERVER_FAILURES, STREAMS, Calls, Held, Traffic

Series = Mapping[tuple[str, ...], float]
"""The values of one metric family. The key is the suffix of the sample name, followed by the label values."""

FSYNC = "etcd_disk_wal_fsync_duration_seconds"
COMMIT = "etcd_disk_backend_commit_duration_seconds"
ROUND_TRIP = "etcd_network_peer_round_trip_time_seconds"
ACTIVE_PEERS = "etcd_network_active_peers"
LOST_PEERS = "etcd_network_disconnected_peers_total"
PEER_BYTES = "etcd_network_peer_received_bytes_total"
SEND_FAILURES = "etcd_network_peer_sent_failures_total"
LEADER_CHANGES = "etcd_server_leader_changes_seen_total"
HANDLED = "grpc_server_handled_total"
STARTED = "process_start_time_seconds"
SERVER_ID = "etcd_server_id"
BEGUN = "grpc_server_started_total"
APPLIED = "etcd_server_proposals_applied_total"
OWN_CALLS = "own calls"
"""Not from etcd: the calls of this etcdtui process, by method and code."""
_LATENCIES = {
    "etcd_server_apply_duration_seconds": (1, True),
    "etcd_server_range_duration_seconds": (0, True),
    "etcd_server_request_duration_seconds": (2, False),
    "grpc_server_handling_seconds": (1, False),
}
"""The metrics of etcd 3.5, 3.6, 3.7 and ``--metrics=extensive``, the best last. Each has the position of the
method in the key of a series, or 0 for Range, and `Calls.is_apply_time`."""

_WANTED = tuple(
    sorted(
        (
            *(FSYNC, COMMIT, ROUND_TRIP, ACTIVE_PEERS, SEND_FAILURES, LEADER_CHANGES, HANDLED, STARTED),
            *(SERVER_ID, BEGUN, APPLIED, PEER_BYTES, LOST_PEERS, *_LATENCIES),
            "etcd_debugging_auth_revision",
            "etcd_debugging_lease_granted_total",
            "etcd_debugging_lease_revoked_total",
            "etcd_mvcc_delete_total",
            "etcd_debugging_mvcc_events_total",
            "etcd_debugging_mvcc_pending_events_total",
            "etcd_network_client_grpc_sent_bytes_total",
            "etcd_server_has_leader",
            "etcd_server_proposals_pending",
            "process_cpu_seconds_total",
            "etcd_debugging_mvcc_compact_revision",
            "etcd_debugging_mvcc_keys_total",
            "etcd_debugging_mvcc_slow_watcher_total",
            "etcd_debugging_mvcc_watcher_total",
            "etcd_mvcc_db_total_size_in_bytes",
            "etcd_mvcc_db_total_size_in_use_in_bytes",
            "etcd_network_client_grpc_received_bytes_total",
            "etcd_server_proposals_committed_total",
            "etcd_server_quota_backend_bytes",
            "go_memstats_heap_released_bytes",
            "go_memstats_sys_bytes",
            "process_max_fds",
            "process_open_fds",
            "process_resident_memory_bytes",
        )
    )
)
MIN_WAITING_EVENTS = 100
"""With fewer, a slow watcher is only catching up."""
MAX_SAMPLES = 5000
"""Limit of non-zero series per member. A real member has a few hundred in the wanted families."""
_LABEL = re.compile(rb'\w+="((?:[^"\\]|\\.)*)"')


@dataclass(frozen=True, slots=True)
class Scrape:
    """One scrape of `/metrics`. Series with the value 0 are omitted."""

    at: float
    """Time of the scrape, in monotonic seconds."""
    families: Mapping[str, Series]

    def value(self, family: str) -> float | None:
        """Return the sum of a family's values, or None if the member does not publish it."""
        series = self.families.get(family)
        return None if series is None else math.fsum(series.values())


def parse(text: bytes, at: float) -> Scrape:
    """Parse the wanted families. Raises ValueError for an invalid number or too many series."""
    families: dict[str, Series] = {}
    position = 0
    for name in _WANTED:
        start = text.find(b"\n# TYPE %s " % name.encode(), position)
        if start < 0:
            continue
        end = text.find(b"\n# HELP ", start)
        position = end if end >= 0 else len(text)
        lines = text[start:position].split(b"\n")[2:]
        if name in _LATENCIES:
            lines = [line for line in lines if b"_bucket{" not in line]
        families[name] = dict(_series(name, lines))
        if sum(map(len, families.values())) > MAX_SAMPLES:
            raise ValueError("too many series")
    return Scrape(at, families)


def _series(family: str, lines: Iterable[bytes]) -> Iterator[tuple[tuple[str, ...], float]]:
    for line in lines:
        if line and not line.endswith(b" 0"):
            key, _, value = line.rpartition(b" ")
            yield _key(family, key), _number(value)


@lru_cache(maxsize=2 * MAX_SAMPLES)
def _key(family: str, text: bytes) -> tuple[str, ...]:
    """Return the key of a series. It is cached so that the many retained scrapes share one object."""
    sample, _, labels = text.partition(b"{")
    suffix = sample[len(family) :].decode(errors="replace")
    return (suffix, *(value.decode(errors="replace") for value in _LABEL.findall(labels)))


def _number(text: bytes) -> float:
    number = float(text)
    # Summing larger values could overflow.
    return number if abs(number) < 1e100 else 0.0


def _bound(text: str) -> float:
    """Return the upper bound of a bucket, or infinity if the text is not a number."""
    try:
        return float(text)
    except ValueError:
        return math.inf


@dataclass(frozen=True, slots=True)
class Period:
    """The period between two scrapes of the same etcd process."""

    before: Scrape
    after: Scrape

    @property
    def seconds(self) -> float:
        return self.after.at - self.before.at

    def increase(self, family: str, *labels: str) -> float:
        """Return a counter's increase. If labels are given, only the matching series are included."""
        return math.fsum(
            value - self._old(family, key)
            for key, value in self.after.families.get(family, {}).items()
            if key[0] in ("", "_total") and key[1 : 1 + len(labels)] == labels
        )

    def rate(self, family: str) -> float | None:
        """Return a counter's increase per second, or None if the member does not publish it."""
        return self.increase(family) / self.seconds if family in self.after.families else None

    def _old(self, family: str, key: tuple[str, ...]) -> float:
        return self.before.families.get(family, {}).get(key, 0.0)

    def buckets(self, family: str, *labels: str) -> Sequence[tuple[float, float]]:
        """Return a histogram's ascending upper bounds, each with its cumulative count for the period."""
        counts = [
            (_bound(key[-1]), value - self._old(family, key))
            for key, value in self.after.families.get(family, {}).items()
            if key[0] == "_bucket" and key[1 : 1 + len(labels)] == labels
        ]
        return sorted(counts)

    def quantile(self, share: float, family: str) -> float | None:
        """Return the upper bound of the bucket that contains a quantile, or None without observations.

        For the +Inf bucket, return the highest finite bound.
        """
        buckets = self.buckets(family)
        if not buckets or buckets[-1][1] <= 0:
            return None
        wanted = share * buckets[-1][1]
        bounds = [bound for bound, count in buckets if count >= wanted]
        finite = [bound for bound, _ in buckets if math.isfinite(bound)]
        return bounds[0] if math.isfinite(bounds[0]) else max(finite, default=None)

    def slower(self, family: str, bound: float, *labels: str) -> tuple[int, int]:
        """Return the number of observations above a bound, and the total number."""
        buckets = self.buckets(family, *labels)
        if not buckets:
            return 0, 0
        total = buckets[-1][1]
        within = max((count for upper, count in buckets if upper <= bound), default=0.0)
        return round(total - within), round(total)

    def means(self, family: str) -> Mapping[str, float]:
        """Return the mean of a histogram for each value of its first label, such as a peer's ID."""
        out = {}
        for key, value in self.after.families.get(family, {}).items():
            count = value - self._old(family, key)
            if key[0] == "_count" and count > 0:
                total = ("_sum", *key[1:])
                spent = self.after.families[family].get(total, 0.0) - self._old(family, total)
                out[key[1] if len(key) > 1 else ""] = spent / count
        return out


def _traffic(scrape: Scrape) -> Traffic:
    """Return the counters since the start of the process. The length of that period is left at 0."""

    def value(family: str) -> float:
        return scrape.value(family) or 0.0

    codes: dict[str, dict[str, int]] = {}
    for key, count in scrape.families.get(HANDLED, {}).items():
        if len(key) > 3 and not key[3].startswith("grpc."):
            codes.setdefault(key[2], {})[key[1]] = round(count)
    ours: dict[str, dict[str, int]] = {}
    for (method, code), count in scrape.families.get(OWN_CALLS, {}).items():
        ours.setdefault(method, {})[code] = round(count)
    methods = {method: Calls(counts, ours=ours.get(method, {})) for method, counts in codes.items()}
    for key, count in scrape.families.get(BEGUN, {}).items():
        if len(key) > 2 and not key[2].startswith("grpc."):
            calls = methods.get(key[1], Calls())
            methods[key[1]] = replace(calls, open=max(0, round(count) - calls.count))
    for family, (position, is_apply_time) in _LATENCIES.items():
        sums: dict[str, dict[str, float]] = {}
        for key, amount in scrape.families.get(family, {}).items():
            method_sums = sums.setdefault("".join(key[position : position + 1]) if position else "Range", {})
            method_sums[key[0]] = method_sums.get(key[0], 0.0) + amount
        for method in sums.keys() & methods.keys() - STREAMS:
            timed = round(sums[method].get("_count", 0))
            spent = sums[method].get("_sum", 0.0)
            methods[method] = replace(methods[method], timed=timed, spent=spent, is_apply_time=is_apply_time)
    held = {
        Held.WATCHERS: value("etcd_debugging_mvcc_watcher_total"),
        Held.STREAMS: sum(calls.open for method, calls in methods.items() if method in STREAMS),
        Held.LEASES: value("etcd_debugging_lease_granted_total")
        - value("etcd_debugging_lease_revoked_total"),
        Held.CONNECTIONS: value("process_open_fds"),
    }
    return Traffic(
        methods=methods,
        held={kind: round(count) for kind, count in held.items()},
        received=value("etcd_network_client_grpc_received_bytes_total"),
        sent=value("etcd_network_client_grpc_sent_bytes_total"),
        events=value("etcd_debugging_mvcc_events_total"),
        cpu=value("process_cpu_seconds_total"),
        deleted=value("etcd_mvcc_delete_total"),
    )


def _has_served(period: Period) -> bool:
    """Return whether requests of applications have succeeded, while the raft log was not blocked."""
    succeeded = any(period.increase(HANDLED, "OK", method) > 0 for method in DATA_METHODS)
    is_blocked = period.after.value("etcd_server_proposals_pending") and period.increase(APPLIED) <= 0
    return succeeded and bool(period.after.value("etcd_server_has_leader")) and not is_blocked


def _lagging_watchers(scrapes: Sequence[Scrape]) -> float:
    are_waiting = all(
        (scrape.value("etcd_debugging_mvcc_pending_events_total") or 0) >= MIN_WAITING_EVENTS
        for scrape in scrapes
    )
    slow = (scrape.value("etcd_debugging_mvcc_slow_watcher_total") or 0.0 for scrape in scrapes)
    return min(slow) if are_waiting and len(scrapes) > 2 else 0.0


def measure(scrapes: Sequence[Scrape]) -> Measures:
    """Compute a member's performance figures from its scrapes of the last 15 minutes, oldest first."""
    last = scrapes[-1]
    run = [s for s in scrapes if s.value(STARTED) == last.value(STARTED) and _member(s) == _member(last)]
    minute = Period(_since(run, last.at - RATE_WINDOW), last)
    quarter = Period(run[0], last)
    lifetime = Period(Scrape(last.at, {}), last)
    total = _traffic(last)
    levels = Measures(
        last.at,
        traffic=(total,),
        has_users=(last.value("etcd_debugging_auth_revision") or 0) > 1,
        member=_member(last),
        started=last.value(STARTED),
        size=last.value("etcd_mvcc_db_total_size_in_bytes"),
        in_use=last.value("etcd_mvcc_db_total_size_in_use_in_bytes"),
        quota=last.value("etcd_server_quota_backend_bytes"),
        memory=last.value("process_resident_memory_bytes"),
        own_memory=_own_memory(last),
        active_peers=_active_peers(last),
        lost_peers=frozenset(key[-1] for key in last.families.get(LOST_PEERS, {})),
        leaders_seen=last.value(LEADER_CHANGES) or 0.0,
        files=last.value("process_open_fds"),
        max_files=last.value("process_max_fds"),
        keys=last.value("etcd_debugging_mvcc_keys_total"),
        compact_revision=last.value("etcd_debugging_mvcc_compact_revision"),
        watchers=last.value("etcd_debugging_mvcc_watcher_total"),
        slow_watchers=last.value("etcd_debugging_mvcc_slow_watcher_total"),
    )
    if minute.seconds <= 0:
        return levels
    periods = (minute, quarter) if quarter.seconds > 2 * minute.seconds else (minute,)
    handled = {code: minute.increase(HANDLED, code) for code in _first_labels(last, HANDLED)}
    return replace(
        levels,
        seconds=minute.seconds,
        fsync=minute.quantile(0.99, FSYNC),
        slow_fsyncs=minute.slower(FSYNC, SLOW_FSYNC_THRESHOLD),
        commit=minute.quantile(0.99, COMMIT),
        slow_commits=minute.slower(COMMIT, SLOW_COMMIT_THRESHOLD),
        round_trips=minute.means(ROUND_TRIP),
        slow_round_trips={
            peer: lifetime.slower(ROUND_TRIP, SLOW_ROUND_TRIP_THRESHOLD, peer)[0]
            for peer in _first_labels(last, ROUND_TRIP)
        },
        lost_messages={
            peer: lost / minute.seconds
            for peer in _first_labels(last, SEND_FAILURES)
            if (lost := minute.increase(SEND_FAILURES, peer)) > 0
        },
        link_heartbeats=_link_heartbeats(run),
        proposals=minute.rate("etcd_server_proposals_committed_total"),
        calls=sum(handled.values()),
        failed_calls=sum(count for code, count in handled.items() if code in SERVER_FAILURES),
        traffic=(*(total.since(_traffic(period.before), period.seconds) for period in periods), total),
        lagging_watchers=_lagging_watchers([scrape for scrape in run if scrape.at >= minute.before.at]),
        served_since=run[-2].at if _has_served(Period(run[-2], last)) else None,
        leader_changes=quarter.increase(LEADER_CHANGES),
        growth=_growth(quarter),
        received=minute.rate("etcd_network_client_grpc_received_bytes_total"),
    )


def keep(scrapes: Sequence[Scrape], new: Scrape) -> tuple[Scrape, ...]:
    """Return the scrapes to retain for `measure`: all of the last minute, and one per minute before that."""
    recent = [s for s in scrapes if new.at - s.at <= RATE_WINDOW + 10]
    old = [s for s in scrapes if RATE_WINDOW + 10 < new.at - s.at <= TREND_WINDOW]
    thinned: list[Scrape] = []
    for scrape in old:
        if not thinned or scrape.at - thinned[-1].at >= RATE_WINDOW - 1:
            thinned.append(scrape)
    return (*thinned, *recent, new)


def _since(run: Sequence[Scrape], moment: float) -> Scrape:
    """Return the last scrape at or before `moment`, or the first scrape if there is none."""
    return next((s for s in reversed(run) if s.at <= moment), run[0])


def _growth(period: Period) -> float | None:
    if period.seconds < TREND_WINDOW / 2:
        return None
    before, after = (
        s.value("etcd_mvcc_db_total_size_in_use_in_bytes") for s in (period.before, period.after)
    )
    return None if before is None or after is None else (after - before) / period.seconds


def _own_memory(scrape: Scrape) -> float | None:
    taken = scrape.value("go_memstats_sys_bytes")
    return None if taken is None else taken - (scrape.value("go_memstats_heap_released_bytes") or 0.0)


def _member(scrape: Scrape) -> str:
    return next((key[-1] for key in scrape.families.get(SERVER_ID, {})), "")


def _active_peers(scrape: Scrape) -> frozenset[str] | None:
    series = scrape.families.get(ACTIVE_PEERS)
    # The labels are the IDs of the member and of the peer.
    return None if series is None else frozenset(key[2] for key in series if len(key) > 2)


def _link_heartbeats(run: Sequence[Scrape]) -> float | None:
    period = Period(_since(run, run[-1].at - HEARTBEAT_WINDOW), run[-1])
    if period.seconds < HEARTBEAT_WINDOW or _active_peers(period.before) != _active_peers(period.after):
        return None
    # These heartbeats name no sender, so etcd counts them under the ID 0.
    return period.increase(PEER_BYTES, "0") / period.seconds


def _first_labels(scrape: Scrape, family: str) -> frozenset[str]:
    return frozenset(key[1] for key in scrape.families.get(family, {}) if len(key) > 1)
