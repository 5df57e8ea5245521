"""The poller's state, and functions that derive alarms, revisions and the endpoints to poll from it."""

from __future__ import annotations

import os
import re
import time
from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace

from etcdtui.errors import (
    CertificateRefused,
    EtcdError,
    EtcdtuiError,
    ExecTimedOut,
    NoToken,
    NotPermitted,
    NotYet,
    ProviderError,
    TlsFailed,
)
from etcdtui.model.cluster import Alarm, EndpointStatus, Member, Node, Reading, RevisionGap, State
from etcdtui.model.text import rtt_step

PROXY_HIDES_MEMBERS = "the endpoint is an etcd gRPC proxy, which hides the members"


@dataclass(frozen=True)
class CrossCheckResults:
    quorum_confirmed: bool = False
    quorum_read_at: float = float("-inf")
    """Start time of the last linearizable read, in monotonic seconds."""
    gaps: tuple[RevisionGap, ...] = ()
    clones: frozenset[str] = frozenset()
    """URLs of processes that have the member ID of another endpoint."""
    aliases: frozenset[frozenset[str]] = frozenset()
    """Pairs of URLs that lead to the same process."""


@dataclass
class PollerState:
    """Mutable state of the poller, guarded by its lock."""

    readings: dict[str, Reading] = field(default_factory=dict)
    members: tuple[Member, ...] = ()
    members_by_name: tuple[Member, ...] = ()
    """The same members for the state. Providers get etcd's order, from which they order new nodes."""
    members_known: bool = False
    members_error: str = ""
    members_denied: bool = False
    members_pending: bool = False
    """Whether the last request for the member list had no result for a reason of our own."""
    members_unasked: bool = False
    """Whether no endpoint was there to ask for the member list at the last attempt."""
    alarms: tuple[Alarm, ...] | None = None
    alarms_error: str = ""
    nodes: tuple[Node, ...] = ()
    provider_error: str = ""
    listed_for: tuple[Member, ...] | None = None
    """The member list with which the nodes were last listed. None before the first attempt."""
    probed_at: dict[str, float] = field(default_factory=dict)
    """By node, the monotonic time at which its first probe had finished."""
    proxies: frozenset[str] = frozenset()
    """URLs of etcd gRPC proxies."""
    cross: CrossCheckResults = CrossCheckResults()


def is_proxy_list(members: Collection[Member]) -> bool:
    """Return whether a member list comes from a gRPC proxy, which lists proxies without IDs instead."""
    return bool(members) and not any(member.id for member in members)


def answered(previous: Reading, status: EndpointStatus, began: float, ended: float) -> Reading:
    rtt, has_failed = ended - began, previous.has_failed
    if not previous.answered:
        # The first request includes connection setup, so it is excluded from the mean round-trip time.
        return Reading(None, status, "", rtt, ended, ended, answering_since=ended, has_failed=has_failed)
    is_same_member = previous.status is not None and previous.status.member_id == status.member_id
    since = previous.answering_since if is_same_member else ended
    mean = rtt if previous.mean_rtt is None else previous.mean_rtt + (rtt - previous.mean_rtt) / 8
    step = rtt_step(previous.rtt_step, mean)
    return Reading(None, status, "", rtt, ended, ended, mean, step, since, has_failed=has_failed)


def lost(previous: Reading, error: EtcdtuiError, ended: float) -> Reading:
    """Build the `Reading` for an endpoint that did not respond, keeping its last status.

    The state is NOT_PERMITTED if a permission is missing. It is UNKNOWN if there is no route to the node, the
    certificate was rejected or there is no token. Otherwise it is DOWN.
    """
    if isinstance(error, NotPermitted):
        outcome = State.NOT_PERMITTED
    elif isinstance(error, ProviderError | CertificateRefused | NoToken | ExecTimedOut):
        outcome = State.UNKNOWN
    else:
        outcome = State.DOWN
    reason = error.message if isinstance(error, EtcdError | ProviderError) else str(error)
    return replace(
        previous,
        outcome=outcome,
        reason=reason,
        rtt=None,
        read_at=ended,
        answering_since=None,
        hint=error.hint,
        tls_error=error.details if isinstance(error, TlsFailed) else None,
        pending=isinstance(error, NotYet),
        has_failed=previous.has_failed or not isinstance(error, NotYet),
    )


def wanted_urls(
    seeds: Iterable[str], members: Iterable[Member], readings: Mapping[str, Reading]
) -> tuple[str, ...]:
    """Return the endpoints to poll, one per member where possible.

    A member that responds at one URL is polled only there. Other members are tried at every client URL they
    advertise. Seeds are always kept, unless they lead to a member that is already polled.
    """
    seeds = tuple(seeds)
    wanted: dict[str, None] = {}
    covered: dict[int, str] = {}
    order = [*seeds, *(u for u in readings if u not in seeds)]
    for url in order:
        reading = readings.get(url)
        if reading is not None and (status := reading.answer) is not None:
            covered.setdefault(status.member_id, url)
    for member in members:
        urls = (covered[member.id],) if member.id in covered else member.client_urls
        wanted.update(dict.fromkeys(urls))
    chosen = set(wanted)
    for url in seeds:
        status = readings[url].status if url in readings else None
        if status is None or covered.get(status.member_id, url) == url:
            chosen.add(url)
    return tuple(u for u in dict.fromkeys([*seeds, *wanted]) if u in chosen)


def _answers(readings: Iterable[Reading]) -> list[EndpointStatus]:
    return [reading.answer for reading in readings if reading.answer is not None]


_ALARM = re.compile(r"memberID:(\d+)\s+alarm:(\w+)")


def alarms_in(readings: Iterable[Reading]) -> tuple[Alarm, ...] | None:
    """Return the alarms in the statuses; None if no endpoint reports them.

    etcd 3.4 and newer append every active alarm to StatusResponse.errors
    (``server/etcdserver/api/v3rpc/maintenance.go``), with the member in decimal.
    """
    # A status without a cluster ID comes from the metrics, which have no alarms.
    answers = [status for status in _answers(readings) if status.cluster_id]
    if not answers:
        return None
    alarms = {Alarm(int(m[1]), m[2]) for s in answers for e in s.errors for m in _ALARM.finditer(e)}
    return tuple(sorted(alarms, key=lambda a: (a.member_id, a.kind)))


def before_3_4(readings: Iterable[Reading]) -> bool:
    """Return whether a member is too old to report alarms in its status."""
    return any(status.raft_applied_index is None for status in _answers(readings))


def outnumbered_clusters(readings: Iterable[Reading]) -> set[int]:
    """Return the cluster IDs that fewer endpoints report than another ID."""
    counts = Counter(status.cluster_id for status in _answers(readings))
    return {cluster for cluster, count in counts.items() if count < max(counts.values())}


def applied_last(readings: Collection[Reading]) -> tuple[int, int]:
    """Return the highest raft term and applied index of the responding members, or zeros."""
    others = outnumbered_clusters(readings)
    # etcd 3.3 reports only the committed index.
    applied = (
        (s.raft_term, s.raft_index if s.raft_applied_index is None else s.raft_applied_index)
        for s in _answers(readings)
        if s.cluster_id not in others
    )
    return max(applied, default=(0, 0))


def unsettled(readings: Iterable[Reading]) -> bool:
    """Return whether an election seems to be in progress."""
    answers = _answers(readings)
    ids = {s.member_id for s in answers}
    leaders = {s.leader for s in answers if not s.is_learner}
    return bool(answers) and (0 in leaders or len(leaders) > 1 or not leaders <= ids)


def current_revision(readings: Iterable[Reading]) -> tuple[float, int] | None:
    """Return the highest revision and the monotonic time at which it was read.

    Each member reports the revision it has applied, so the highest is the most current. Returns None if the
    responses come from different clusters.
    """
    answers = [(r.answered_at, r.answer) for r in readings]
    known = [(at, s.revision) for at, s in answers if at is not None and s is not None]
    if not known or len({s.cluster_id for _, s in answers if s is not None} - {0}) > 1:
        return None
    return max(known, key=lambda item: item[1])


MAX_START_DELAY_RATIO = 0.25
"""Fraction of the timeout by which a poll may start late before this process is considered CPU-starved."""
MAX_CPU_WAIT_RATIO = 0.5
"""Fraction of the timeout that a poll may spend waiting for a CPU, summed over all waits."""


def cpu_wait_seconds() -> float:
    """Return the total seconds this thread has waited for a CPU, or 0 if the system does not report it."""
    try:
        # This runs for every poll of every member, and a file object would take twice as long.
        descriptor = os.open("/proc/thread-self/schedstat", os.O_RDONLY)
        try:
            return int(os.read(descriptor, 100).split()[1]) / 1e9
        finally:
            os.close(descriptor)
    except OSError:
        return 0.0


class CpuStarvation:
    """Tracks when this process was last CPU-starved, which probably affects all of its threads."""

    def __init__(self) -> None:
        self._late_at = float("-inf")

    def note_turn(self, due: float, timeout: float) -> None:
        """Record that a poll cycle scheduled for `due` is starting now."""
        if time.monotonic() - due > MAX_START_DELAY_RATIO * timeout:
            self._late_at = time.monotonic()

    def note_reading(self, waited: float, timeout: float) -> None:
        """Record how long a poll waited for a CPU. A TLS handshake can be descheduled many times."""
        if waited > MAX_CPU_WAIT_RATIO * timeout:
            self._late_at = time.monotonic()

    def was_recent(self, timeout: float) -> bool:
        """Return whether CPU starvation was so recent that a timed-out poll says nothing about the member."""
        return time.monotonic() - self._late_at < 2 * timeout
