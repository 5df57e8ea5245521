"""Findings about how members do, from their metrics: disk, network, elections, calls, files and growth.

The limits are those of etcd's own alerts (``contrib/mixin``). One slow write among hundreds is no finding.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence

from etcdtui.model.cluster import ClusterSnapshot, EndpointRow
from etcdtui.model.events import Severity
from etcdtui.model.findings.certificates import served
from etcdtui.model.health import Finding
from etcdtui.model.measures import QUARTER, SLOW_COMMIT, SLOW_FSYNC, Measures
from etcdtui.model.text import duration, plural, sanitize, si_bytes

STALE = 30.0
"""Seconds after which measures say nothing about now."""
SEVERAL = 3
"""Slow writes that are needed for a finding."""
VERY_SLOW = 1.0
"""Seconds of 99 % of the log's writes from which it is critical."""
ROUND_TRIP = 0.15
LOST = 1.0
"""Messages a second to a peer that do not arrive."""
ELECTIONS = 4
CALLS, FAILED_SHARE = 100, 0.05
FILES_SHARE = 0.8
SLOW_WATCHERS = 100
MEMORY_SHARE = 0.9
CLOCKS = 1.0
"""Seconds between the clocks of two members at which etcd complains."""
SETTLED = 5.0
"""Seconds that two members must have run before they count as cut off from each other."""
SOON = 4 * 3600.0
"""Seconds until the quota is reached."""


def performance(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    """Yield what the metrics tell; nothing where there are none."""
    measured = tuple(_measured(snapshot))
    found = [finding for row, its in measured for check in _CHECKS for finding in check(snapshot, row, its)]
    found += _clocks(measured)
    # Several members may say the same of another one.
    yield from dict.fromkeys(found)
    if measured and not found:
        text = f"disk, network and calls of {plural(len(measured), 'member')} are within etcd's limits"
        yield Finding("performance", Severity.OK, text)


def _measured(snapshot: ClusterSnapshot) -> Iterator[tuple[EndpointRow, Measures]]:
    for row in snapshot.rows:
        its = snapshot.measures.get(row.endpoint)
        if its is not None and row.reading.answered and snapshot.taken_at - its.at < STALE:
            yield row, its


def _disk(_: ClusterSnapshot, row: EndpointRow, its: Measures) -> Iterator[Finding]:
    for (slow, total), within, what, limit in (
        (its.slow_fsyncs, its.fsync, "writes to its log", SLOW_FSYNC),
        (its.slow_commits, its.commit, "commits to its database", SLOW_COMMIT),
    ):
        if within is not None and slow >= SEVERAL and slow * 100 >= total:
            severity = Severity.CRITICAL if within > VERY_SLOW else Severity.WARNING
            text = f"{_name(row)} has a slow disk: {slow} of {total} {what} took over {limit:g} s"
            yield Finding("disk latency", severity, text)


def _up_for(snapshot: ClusterSnapshot, row: EndpointRow) -> float:
    """Return how long a member has answered without a break: what is sent to one that is down is lost."""
    since = row.reading.answering_since
    return 0.0 if since is None or not row.reading.answered else snapshot.taken_at - since


def _clocks(measured: Sequence[tuple[EndpointRow, Measures]]) -> Iterator[Finding]:
    """Compare the clocks of all members, as far as it is certain how they go."""
    known = [(*its.clock, row) for row, its in measured if its.clock is not None]
    if not known:
        return
    fast, slow = max(known, key=lambda each: each[0]), min(known, key=lambda each: each[1])
    if (difference := fast[0] - slow[1]) > CLOCKS:
        text = f"the clock of {_name(fast[2])} is {duration(difference)} ahead of that of {_name(slow[2])}"
        yield Finding("clocks", Severity.WARNING, text)


def _memory(_: ClusterSnapshot, row: EndpointRow, its: Measures) -> Iterator[Finding]:
    limit = row.node.memory_limit if row.node is not None else None
    if limit and its.own_memory is not None and its.own_memory > limit * MEMORY_SHARE:
        text = f"{_name(row)} uses {si_bytes(round(its.own_memory))} of its memory limit of {si_bytes(limit)}"
        yield Finding("memory", Severity.CRITICAL, f"{text}: the system kills it at the limit")


def _links(snapshot: ClusterSnapshot, row: EndpointRow, its: Measures) -> Iterator[Finding]:
    """Find members that are cut off from each other though both answer: no single one of them sees it."""
    running = {
        other.key: (other, measures.active_peers)
        for other, measures in _measured(snapshot)
        if other.member is not None and snapshot.wall_time - (measures.started or math.inf) > SETTLED
    }
    if its.active_peers is None or row.key not in running:
        return
    for key, (other, its_peers) in running.items():
        if key == row.key or key in its.active_peers:
            continue
        if key < row.key and its_peers is not None and row.key not in its_peers:
            # That one says the same.
            continue
        listed = other.member.peer_urls if other.member else ()
        own = other.node.peer_urls if other.node else ()
        urls = sanitize(", ".join(listed), 120)
        if own and not set(own) & set(listed):
            text = (
                f"{_name(other)} has moved to {sanitize(', '.join(own), 120)}, and the member list has {urls}"
            )
            yield Finding("peer URLs", Severity.CRITICAL, text, "update-peer-urls", other.key)
        else:
            text = f"{_name(row)} is not connected to {_name(other)}, though both respond"
            yield Finding("network", Severity.CRITICAL, f"{text}: check the way to {urls}")


def _network(snapshot: ClusterSnapshot, row: EndpointRow, its: Measures) -> Iterator[Finding]:
    for peer, seconds in its.round_trips.items():
        if seconds > ROUND_TRIP:
            text = f"{_name(row)}: a round trip to {_peer(snapshot, peer)} takes {seconds * 1000:.0f} ms"
            yield Finding("network", Severity.WARNING, text)
    for peer, rate in its.lost_messages.items():
        other = _peer_row(snapshot, peer)
        connected = its.active_peers is None or peer in its.active_peers
        if rate > LOST and connected and other is not None and _up_for(snapshot, other) > its.seconds:
            text = f"{_name(row)} does not reach {_name(other)}: {rate:.0f} messages a second are lost"
            yield Finding("network", Severity.CRITICAL, text)


def _elections(snapshot: ClusterSnapshot, row: EndpointRow, its: Measures) -> Iterator[Finding]:
    if row.member_id == snapshot.leader_id and its.leader_changes >= ELECTIONS:
        text = f"the leader changed {its.leader_changes:.0f} times in the last 15 minutes"
        yield Finding("elections", Severity.WARNING, text)


def _calls(_: ClusterSnapshot, row: EndpointRow, its: Measures) -> Iterator[Finding]:
    if its.calls >= CALLS and its.failed_calls > its.calls * FAILED_SHARE:
        text = f"{_name(row)}: {its.failed_calls:.0f} of {its.calls:.0f} calls failed in the last minute"
        yield Finding("failed calls", Severity.WARNING, text)


def _files(_: ClusterSnapshot, row: EndpointRow, its: Measures) -> Iterator[Finding]:
    if its.files and its.max_files and its.files > its.max_files * FILES_SHARE:
        text = f"{_name(row)} has {its.files:.0f} of {its.max_files:.0f} files open"
        yield Finding("open files", Severity.WARNING, text)


def _growth(_: ClusterSnapshot, row: EndpointRow, its: Measures) -> Iterator[Finding]:
    if its.quota and its.in_use is not None and its.growth and its.growth > 0:
        left = (its.quota - its.in_use) / its.growth
        if 0 < left < SOON:
            pace = si_bytes(round(its.growth * 60))
            text = f"{_name(row)} grows by {pace} a minute: its quota is full in {duration(left)}"
            yield Finding("database size", Severity.WARNING, text, "compact")


def _restarts(snapshot: ClusterSnapshot, row: EndpointRow, its: Measures) -> Iterator[Finding]:
    node, since = row.node, snapshot.wall_time - (its.started or 0)
    if node is None or not node.restarts or since > QUARTER:
        return
    if "OOMKilled" in node.last_end:
        text = f"{_name(row)} ran out of memory and was killed {duration(since)} ago"
        yield Finding("memory", Severity.WARNING, f"{text}, {plural(node.restarts, 'restart')} in all")
    else:
        why = f" after {sanitize(node.last_end, 60)}" if node.last_end else ""
        text = f"{_name(row)} was restarted by its service manager {duration(since)} ago{why}"
        yield Finding("restarts", Severity.WARNING, f"{text}, {plural(node.restarts, 'time')} in all")


def _watchers(_: ClusterSnapshot, row: EndpointRow, its: Measures) -> Iterator[Finding]:
    if its.slow_watchers and its.slow_watchers >= SLOW_WATCHERS:
        text = f"{_name(row)}: {its.slow_watchers:.0f} watchers are behind: their clients read too slowly"
        yield Finding("slow watchers", Severity.WARNING, text)


def _name(row: EndpointRow) -> str:
    return sanitize(row.name, 60)


def _peer_row(snapshot: ClusterSnapshot, peer: str) -> EndpointRow | None:
    return next((row for row in snapshot.rows if row.member and row.member.hex_id == peer), None)


def _peer(snapshot: ClusterSnapshot, peer: str) -> str:
    row = _peer_row(snapshot, peer)
    return _name(row) if row is not None else sanitize(peer, 20)


_CHECKS = (
    served,
    _memory,
    _disk,
    _links,
    _network,
    _elections,
    _restarts,
    _calls,
    _files,
    _watchers,
    _growth,
)
