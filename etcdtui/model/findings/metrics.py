"""Checks of the members' metrics: disk, network, elections, requests, open files and growth.

The thresholds come from etcd's own alerts (``contrib/mixin``).
"""

import math
from collections.abc import Iterator, Sequence

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.findings.base import critical, names, not_checked, observing, ok, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.requests import judge_requests, merge_members
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.monitoring.measures import (
    SLOW_COMMIT_THRESHOLD,
    SLOW_FSYNC_THRESHOLD,
    SLOW_ROUND_TRIP_THRESHOLD,
    TREND_WINDOW,
    Measures,
)
from etcdtui.model.text import count_are, duration, plural, sanitize, si_bytes

MAX_AGE = 30.0
"""Seconds after which measurements are ignored."""
MIN_SLOW_WRITES = 3
"""The minimum number of slow writes for a finding, so that a single outlier is ignored."""
CRITICAL_LATENCY = 1.0
"""The p99 latency in seconds above which the finding is critical."""
MIN_SLOW_ROUND_TRIPS = 3
"""A member sends two probes to each peer every 30 seconds, so one stall can delay two."""
MAX_LOST_MESSAGES = 1.0
"""Messages per second that fail to reach a peer."""
MAX_ELECTIONS = 4
FILES_SHARE = 0.8
SLOW_WATCHERS = 100
MEMORY_SHARE = 0.9
MAX_CLOCK_DRIFT = 1.0
"""The clock difference in seconds at which etcd logs a warning."""
PEER_CONNECT_GRACE = 5.0
"""Seconds that two members must have been running before a missing connection between them is reported."""
PEER_TIMEOUT = 7.0
"""Seconds until a member has noticed that a peer is gone: etcd's read timeout of 5 s, and a margin."""
QUOTA_HORIZON = 4 * 3600.0
"""Warn if the quota will be reached within this many seconds."""
Clock = tuple[float, float]
"""The least and the most that a member's clock can be ahead of ours."""


def _of_members(state: ClusterState, measured: Sequence[tuple[EndpointRow, Measures]]) -> Iterator[Finding]:
    checks = (*_CHECKS, judge_requests)
    return merge_members(
        finding for row, stats in measured for check in checks for finding in check(state, row, stats)
    )


@observing
def performance(state: ClusterState) -> Iterator[Finding]:
    """Check the metrics of all members. Yields nothing if metrics were not requested."""
    measured = tuple(_measured(state))
    results = [*_of_members(state, measured), *_clocks(measured)] if measured else []
    # Several members may report the same problem with a peer.
    yield from dict.fromkeys(results)
    if measured and not results:
        text = f"disk, network and requests of {plural(len(measured), 'member')} are within etcd's limits"
        yield ok("performance", text)
    unmeasured: dict[str, list[EndpointRow]] = {}
    for row, _ in state.answering:
        measures = state.measures.get(row.endpoint)
        if error := state.metrics_errors.get(row.endpoint):
            unmeasured.setdefault(error, []).append(row)
        elif measures is not None and not _is_own(row, measures):
            reason = "the proxy returns the metrics of a different member each time"
            unmeasured.setdefault(reason, []).append(row)
    for reason, rows in unmeasured.items():
        yield not_checked("performance", f"no metrics from {names(rows)}: {reason}")


def _is_own(row: EndpointRow, measures: Measures) -> bool:
    return measures.member in ("", row.key)


def current_measures(state: ClusterState, row: EndpointRow) -> Measures | None:
    stats = state.measures.get(row.endpoint)
    is_current = stats is not None and state.taken_at - stats.at < MAX_AGE and _is_own(row, stats)
    return stats if is_current else None


def _measured(state: ClusterState) -> Iterator[tuple[EndpointRow, Measures]]:
    for row in state.rows:
        if (stats := current_measures(state, row)) is None:
            continue
        # An overloaded member may fail all requests, and still return metrics and commit entries.
        is_overloaded = row.reading.timed_out and stats.proposals and stats.failed_calls
        if row.reading.answered or row.reading.is_slow or is_overloaded:
            yield row, stats


def has_metrics(state: ClusterState, row: EndpointRow) -> bool:
    """Return whether a member's figures are current. Rates and latencies take two scrapes."""
    stats = current_measures(state, row)
    return stats is not None and stats.seconds > 0 and row.endpoint not in state.metrics_errors


def peers_see(state: ClusterState, row: EndpointRow) -> bool | None:
    """Return whether other members are connected to a member that does not respond; None if unknown."""
    # Peers need a few seconds to notice that a connection is dead.
    since = max(state.taken_at - MAX_AGE, (row.reading.answered_at or -math.inf) + PEER_TIMEOUT)
    views = [
        (measures, {measures.member, *measures.active_peers})
        for measures in state.measures.values()
        if measures.active_peers is not None and measures.at > since
    ]
    if any(row.key in connected for _, connected in views):
        return True
    settled = any(
        state.wall_time - (measures.started or math.inf) > PEER_CONNECT_GRACE for measures, _ in views
    )
    return False if settled else None


def _disk(_: ClusterState, row: EndpointRow, stats: Measures) -> Iterator[Finding]:
    for (slow, total), within, what, limit in (
        (stats.slow_fsyncs, stats.fsync, "WAL fsyncs", SLOW_FSYNC_THRESHOLD),
        (stats.slow_commits, stats.commit, "backend commits", SLOW_COMMIT_THRESHOLD),
    ):
        if within is not None and slow >= MIN_SLOW_WRITES and slow * 100 >= total:
            report = critical if within > CRITICAL_LATENCY else warning
            text = f"{_name(row)} has a slow disk: {slow} of {total} {what} took over {limit:g} s"
            yield report(Code.SLOW_DISK, text, about=[row])


def _up_for(state: ClusterState, row: EndpointRow) -> float:
    """Return a member's uptime. Messages that were sent while it was down are lost."""
    since = row.reading.answering_since
    return 0.0 if since is None or not row.reading.answered else state.taken_at - since


def _gap(clock: Clock, other: Clock) -> float:
    """Return the smallest difference that two measurements prove."""
    return max(0.0, clock[0] - other[1], other[0] - clock[1])


def odd_clocks(
    clocks: Sequence[tuple[EndpointRow, Clock]], limit: float
) -> Iterator[tuple[EndpointRow, str]]:
    """Yield and describe the members whose clock is far from the majority. This machine has a vote too."""
    voters = [(0.0, 0.0), *(clock for _, clock in clocks)]
    majority = [
        (row, clock)
        for row, clock in clocks
        if 2 * sum(_gap(clock, other) <= limit for other in voters) > len(voters)
    ]
    for row, clock in clocks:
        if (gap := min((_gap(clock, other) for _, other in majority), default=0.0)) > limit:
            direction = "ahead of" if clock > majority[0][1] else "behind"
            others = names(other for other, _ in majority)
            yield row, f"the clock of {_name(row)} is {duration(gap)} {direction} the time on {others}"


def _clocks(measured: Sequence[tuple[EndpointRow, Measures]]) -> Iterator[Finding]:
    """Report the members whose clock is wrong. Without a majority, report the two that differ most."""
    clocks = [(row, stats.clock) for row, stats in measured if stats.clock is not None]
    odd = [warning(Code.CLOCK_SKEW, text, about=[row]) for row, text in odd_clocks(clocks, MAX_CLOCK_DRIFT)]
    yield from odd
    if odd or not clocks:
        return

    fast, ahead = max(clocks, key=lambda entry: entry[1][0])
    slow, behind = min(clocks, key=lambda entry: entry[1][1])
    if (gap := _gap(ahead, behind)) > MAX_CLOCK_DRIFT:
        text = f"the clock of {_name(fast)} is {duration(gap)} ahead of the clock of {_name(slow)}"
        yield warning(Code.CLOCK_SKEW, text, about=[row for row, _ in clocks])


def _memory(_: ClusterState, row: EndpointRow, stats: Measures) -> Iterator[Finding]:
    limit = row.node.memory_limit if row.node is not None else None
    if limit and stats.own_memory is not None and stats.own_memory > limit * MEMORY_SHARE:
        text = (
            f"{_name(row)} uses {si_bytes(round(stats.own_memory))} of its memory limit of {si_bytes(limit)}"
        )
        yield critical(Code.MEMORY_NEAR_LIMIT, f"{text}: it will be OOM-killed at the limit", about=[row])


def _links(state: ClusterState, row: EndpointRow, stats: Measures) -> Iterator[Finding]:
    """Report members that both respond but are not connected to each other."""
    running = {
        other.key: (other, measures.active_peers)
        for other, measures in _measured(state)
        if other.member is not None and state.wall_time - (measures.started or math.inf) > PEER_CONNECT_GRACE
        if not _has_just_returned(other, stats)
    }
    if stats.active_peers is None or row.key not in running:
        return
    for key, (other, other_peers) in running.items():
        if key == row.key or key in stats.active_peers:
            continue
        if key < row.key and other_peers is not None and row.key not in other_peers:
            # The other member reports the same link.
            continue
        listed = other.member.peer_urls if other.member else ()
        configured = other.node.peer_urls if other.node else ()
        urls = sanitize(", ".join(listed), 120)
        if configured and not set(configured) & set(listed):
            text = (
                f"{_name(other)} has moved to {sanitize(', '.join(configured), 120)}, "
                f"and the member list has {urls}"
            )
            update = Remedy("update-peer-urls", other.key, (("peer_urls", ",".join(configured)),))
            manual = f"etcdctl member update {other.key} --peer-urls={sanitize(','.join(configured), 120)}"
            yield critical(
                Code.PEER_URL_MISMATCH, text, update, row=other, manual=manual, terms=(*configured, urls)
            )
        elif row.key in (other_peers or ()) and _hears_all_peers(state, row, stats):
            text = (
                f"{_name(row)} still marks {_name(other)} as inactive, although their link works: "
                "it can refuse membership changes"
            )
            yield warning(
                Code.PEER_MARKED_INACTIVE, text, Remedy("restart-node", row.key), about=(row, other)
            )
        else:
            text = f"{_name(row)} is not connected to {_name(other)}, though both respond"
            steps = [f"repair the route or the firewall from {_name(row)} to {urls}"]
            if row.key in (other_peers or ()):
                # After a late error of a message, etcd can keep a peer marked as inactive although it works.
                steps.append(f"if the route works, restart {_name(row)}")
            yield critical(
                Code.PEERS_DISCONNECTED, text, about=(row, other), manual=steps, terms=[other.name]
            )


def _has_just_returned(row: EndpointRow, stats: Measures) -> bool:
    """Return whether a scrape is too old to show the links of a member that was down."""
    since = row.reading.answering_since
    return row.reading.has_failed and since is not None and stats.at - since < PEER_CONNECT_GRACE


def _hears_all_peers(state: ClusterState, row: EndpointRow, stats: Measures) -> bool:
    """Return whether a member gets as many link heartbeats as the fully connected members.

    All peers send them at the same rate. Their size depends on the receiver's version.
    """
    peers = sum(other.member is not None for other in state.rows) - 1
    full_rates = [
        measures.link_heartbeats
        for other, measures in _measured(state)
        if measures.link_heartbeats
        and len(measures.active_peers or ()) == peers
        and _version(other) == _version(row)
    ]
    if not full_rates or stats.link_heartbeats is None:
        return False
    return round(peers * stats.link_heartbeats / max(full_rates)) == peers


def _version(row: EndpointRow) -> str:
    return row.reading.status.version if row.reading.status else ""


def _network(state: ClusterState, row: EndpointRow, stats: Measures) -> Iterator[Finding]:
    for peer, seconds in stats.round_trips.items():
        slow = stats.slow_round_trips.get(peer)
        is_outlier = slow is not None and slow < MIN_SLOW_ROUND_TRIPS
        if seconds > SLOW_ROUND_TRIP_THRESHOLD and not is_outlier:
            target = _name(other) if (other := state.row_by_key(peer)) else sanitize(peer, 20)
            text = f"{_name(row)}: a round trip to {target} takes {seconds * 1000:.0f} ms"
            yield warning(Code.PEER_LATENCY, text, about=(row, other or peer))
    # The rates are from the last scrape, which can be some seconds old.
    window = stats.seconds + max(0.0, state.taken_at - stats.at)
    for peer, rate in stats.lost_messages.items():
        other = state.row_by_key(peer)
        connected = stats.active_peers is None or peer in stats.active_peers
        if rate > MAX_LOST_MESSAGES and connected and other is not None and _up_for(state, other) > window:
            text = f"{_name(row)} cannot reach {_name(other)}: {rate:.0f} messages per second are lost"
            yield critical(Code.PEER_MESSAGES_LOST, text, about=(row, other))


def _elections(state: ClusterState, row: EndpointRow, stats: Measures) -> Iterator[Finding]:
    if row.member_id == state.leader_id and stats.leader_changes >= MAX_ELECTIONS:
        text = f"the leader changed {stats.leader_changes:.0f} times in the last 15 minutes"
        yield warning(Code.FREQUENT_ELECTIONS, text)


def _files(_: ClusterState, row: EndpointRow, stats: Measures) -> Iterator[Finding]:
    if stats.files and stats.max_files and stats.files > stats.max_files * FILES_SHARE:
        text = f"{_name(row)} has {stats.files:.0f} of {stats.max_files:.0f} files open"
        yield warning(Code.OPEN_FILES_HIGH, text, about=[row])


def _growth(_: ClusterState, row: EndpointRow, stats: Measures) -> Iterator[Finding]:
    if stats.quota and stats.in_use is not None and stats.growth and stats.growth > 0:
        left = (stats.quota - stats.in_use) / stats.growth
        if 0 < left < QUOTA_HORIZON:
            pace = si_bytes(round(stats.growth * 60))
            text = f"{_name(row)} grows by {pace} per minute and reaches its quota in {duration(left)}"
            yield warning(Code.DATABASE_GROWING, text, Remedy("compact"), about=[row])


def _restarts(state: ClusterState, row: EndpointRow, stats: Measures) -> Iterator[Finding]:
    node = row.node
    since = state.wall_time - (stats.started or 0)
    if node is None or not node.restarts or node.is_restart_planned or since > TREND_WINDOW:
        return
    if node.was_oom_killed:
        text = f"{_name(row)} ran out of memory and was killed {duration(since)} ago"
        yield warning(Code.OOM_KILLED, f"{text}, {plural(node.restarts, 'restart')} in total", about=[row])
    else:
        why = f" (last exit: {sanitize(node.last_end, 60)})" if node.last_end else ""
        text = f"{_name(row)} was restarted by its service manager {duration(since)} ago{why}"
        yield warning(Code.MEMBER_RESTARTED, f"{text}, {plural(node.restarts, 'time')} in total", about=[row])


def _watchers(_: ClusterState, row: EndpointRow, stats: Measures) -> Iterator[Finding]:
    count = stats.slow_watchers if (stats.slow_watchers or 0) >= SLOW_WATCHERS else stats.lagging_watchers
    if count:
        text = f"{_name(row)}: {count_are(round(count), 'watcher')} behind: their clients read too slowly"
        yield warning(Code.WATCHERS_BEHIND, text, about=[row])


def _name(row: EndpointRow) -> str:
    return sanitize(row.name, 60)


_CHECKS = (
    _memory,
    _disk,
    _links,
    _network,
    _elections,
    _restarts,
    _files,
    _watchers,
    _growth,
)
