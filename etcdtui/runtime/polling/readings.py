"""Pure functions that derive readings, alarms, revisions and the endpoints to poll."""

import re
from collections import Counter
from collections.abc import Collection, Container, Iterable, Mapping
from dataclasses import replace

from etcdtui.errors import (
    CertificateRefused,
    ConnectionRefused,
    DeadlineExceeded,
    EtcdError,
    EtcdtuiError,
    ExecTimedOut,
    NoToken,
    NotPermitted,
    NotYet,
    ProviderError,
    TlsFailed,
    Unreachable,
)
from etcdtui.model.cluster import Alarm, EndpointStatus, Member, Reading, State
from etcdtui.model.text import rtt_step
from etcdtui.providers.parts.reading import Polled
from etcdtui.runtime.polling.state import Observed

PROXY_HIDES_MEMBERS = "the endpoint is an etcd gRPC proxy, which hides the members"
SLOW_HINT = "this says nothing about the member; try again, or raise --timeout"


class NobodyToAsk(Unreachable):
    """No endpoint has responded, so no request was sent."""


def is_proxy_list(members: Collection[Member]) -> bool:
    """Return whether a member list comes from a gRPC proxy, which lists proxies without IDs instead."""
    return bool(members) and not any(member.id for member in members)


def answered(previous: Reading, status: EndpointStatus, began: float, ended: float) -> Reading:
    rtt = ended - began
    has_failed = previous.has_failed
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
        was_refused=isinstance(error, ConnectionRefused | CertificateRefused),
        timed_out=isinstance(error, DeadlineExceeded) and not isinstance(error, ExecTimedOut),
        has_failed=previous.has_failed or not isinstance(error, NotYet),
    )


def wanted_urls(
    seeds: Iterable[str],
    members: Iterable[Member],
    readings: Mapping[str, Reading],
    aliases: Container[frozenset[str]] = (),
) -> tuple[str, ...]:
    """Return the endpoints to poll, one per member where possible.

    A member that responds at one URL is polled only there. Other members are tried at every client URL they
    advertise. Seeds are always kept, unless they lead to a member that is already polled.

    Args:
        aliases: the pairs of URLs that lead to one process. A dropped seed has no reading that shows this.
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
        if url not in readings and any(frozenset((url, other)) in aliases for other in covered.values()):
            continue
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
    """Return the cluster IDs that fewer endpoints report than another ID. An empty cluster loses a tie."""
    answers = _answers(readings)
    counts = Counter(status.cluster_id for status in answers)
    written = {status.cluster_id for status in answers if status.revision > 1}
    ranks = {cluster: (count, cluster in written) for cluster, count in counts.items()}
    return {cluster for cluster, rank in ranks.items() if rank < max(ranks.values())}


def polled(known: Observed) -> Polled:
    """Summarize the polls for the provider's search."""
    readings = known.readings.values()
    others = outnumbered_clusters(readings)
    answers = [status for status in _answers(readings) if status.cluster_id not in others]
    statuses = answers or [reading.status for reading in readings if reading.status is not None]
    return Polled(
        members=known.members,
        cluster_id=max((status.cluster_id for status in statuses), default=0),
        answering=frozenset(status.member_id for status in answers),
        lacks_member_list=lacks_member_list(known),
    )


def lacks_member_list(known: Observed) -> bool:
    """See `Polled.lacks_member_list`."""
    readings = known.readings.values()
    if known.members_known or any(reading.pending or reading.read_at is None for reading in readings):
        return False

    answers = _answers(readings)
    has_failed = bool(known.members_error) and not (known.members_unasked or known.members_pending)
    is_denied = any(reading.state is State.NOT_PERMITTED for reading in readings)
    return not is_denied and (not answers or (has_failed and not any(status.leader for status in answers)))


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


def best_endpoints(known: Observed) -> list[str]:
    """Return the endpoints to ask for the member list, the most up-to-date one first.

    Endpoints that denied the status request come last: some etcd versions deny it to a user who may read the
    member list.
    """
    readings = {url: reading for url, reading in known.readings.items() if url not in known.cross.clones}
    readings = {url: reading for url, reading in readings.items() if url not in known.proxies} or readings
    live = [(url, reading.answer) for url, reading in readings.items() if reading.answer is not None]
    live.sort(key=lambda x: (x[1].raft_applied_index or x[1].raft_index, x[1].is_leader), reverse=True)
    # Indexes of different clusters cannot be compared, and `ClusterState.cluster_id` is the majority's.
    others = outnumbered_clusters(readings.values())
    live.sort(key=lambda x: x[1].cluster_id in others)
    refusing = (url for url, reading in readings.items() if reading.state is State.NOT_PERMITTED)
    return [*(url for url, _ in live), *refusing]
