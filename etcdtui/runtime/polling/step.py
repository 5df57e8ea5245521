"""Decides what to read and when to publish. Pure: no I/O, no clock and no threads.

Every tick reads the status of all endpoints. The member list can only change through a raft entry, so it is
read again only after a member has applied an entry, or after `MEMBER_LIST_INTERVAL`. Alarms come from the
status responses, because listing them is a raft proposal and monitoring must not cause writes. Listing the
nodes can run a script on every host, so some ticks skip it. A caller's `not_before` overrides the intervals.
"""

import math
from collections.abc import Iterable

from etcdtui.errors import DeadlineExceeded, EtcdtuiError, NotPermitted, NotYet
from etcdtui.model.cluster import EndpointStatus, Reading, RunState, State
from etcdtui.model.state.topology import members_in_order
from etcdtui.runtime.polling import cross_checks
from etcdtui.runtime.polling.readings import (
    PROXY_HIDES_MEMBERS,
    SLOW_HINT,
    NobodyToAsk,
    answered,
    applied_last,
    before_3_4,
    is_proxy_list,
    lost,
    outnumbered_clusters,
    unsettled,
    wanted_urls,
)
from etcdtui.runtime.polling.state import (
    NEVER,
    AlarmList,
    Asked,
    Configured,
    CrossCheckResults,
    Event,
    MemberList,
    Metrics,
    MetricsOf,
    NodeList,
    Observation,
    Observed,
    PollerState,
    PollTopic,
    PublishFailed,
    Reads,
    SeedsChanged,
    SettingChanges,
    Signal,
    Source,
    Started,
)

ELECTION_POLL_INTERVAL = 0.05
"""Seconds between polls while an election seems to be in progress."""
ELECTION_POLL_WINDOW = 10.0
"""Seconds of fast polling after which the normal interval applies again."""
MEMBER_LIST_INTERVAL = 10.0
"""Seconds after which the member list is read again even if no raft entry was applied."""
NODES_INTERVAL_RATIO = 250
MAX_NODES_INTERVAL = 2.5
"""Ticks list the nodes again after this many times as long as it took, up to a limit in seconds."""
GRACE = 0.3
"""Seconds that a tick waits for slow endpoints, such as SSH tunnels, unless something has changed."""
MAX_START_DELAY_RATIO = 0.25
"""Fraction of the timeout by which a poll may start late before this process is considered CPU-starved."""
MAX_CPU_WAIT_RATIO = 0.5
"""Fraction of the timeout that a poll may spend waiting for a CPU, summed over all waits."""
TOO_BUSY = "the poll timed out because this machine is overloaded"


def step(state: PollerState, event: Event, now: float) -> PollerState:
    """Return the state after an event. The caller starts the `new_reads`, and sets a timer for `timer_at`."""
    if state.quiet_until > NEVER and not _stays_quiet(state, event, now):
        state = state._replace(quiet_until=NEVER)

    match event:
        case Configured():
            state = _configure(state, event.changes, now)
        case Started() if not state.reads:
            state = _start(state, event, now)
        case _ if state.reads:
            state = _apply(state, event, now)

    return _start_requested_reads(state, now)


def new_reads(old: PollerState, new: PollerState) -> dict[Source, float]:
    """Return the reads that a step has started, each with the `started_at` of its observation."""
    started = {}
    for source, reads in new.reads.items():
        if reads.running_since is None:
            continue
        if source not in old.reads or old.reads[source].running_since != reads.running_since:
            started[source] = reads.running_since
    return started


def older_than(state: PollerState, not_before: float) -> set[Source]:
    """Return the statuses and lists whose last finished read started too early."""
    outdated = set()
    for source, reads in state.reads.items():
        is_status_or_list = isinstance(source, str) or source in (PollTopic.MEMBERS, PollTopic.NODES)
        if is_status_or_list and reads.started_at < not_before:
            outdated.add(source)
    return outdated


def is_answered(state: PollerState, asked: Asked) -> bool:
    """Return whether a caller has nothing left to wait for."""
    if older_than(state, asked.not_before):
        return False

    if asked.with_metrics and _is_scraping(state, asked.not_before):
        return False

    return not _needs_cross_checks(state, asked)


def _is_scraping(state: PollerState, not_before: float) -> bool:
    for source, reads in state.reads.items():
        if not isinstance(source, MetricsOf) or state.known.readings[source.url].timed_out:
            continue
        if reads.is_busy and reads.started_at < not_before:
            return True
    return False


def _apply(state: PollerState, event: Event, now: float) -> PollerState:
    match event:
        case Observation():
            state = _observe(state, event, now)
        case Asked():
            state = _ask(state, event, now)
        case SeedsChanged():
            state = _match_endpoints(state._replace(known=state.known._replace(seeds=event.seeds)), now)
        case PublishFailed():
            state = state._replace(known=state.known._replace(provider_error=event.text))
        case Signal.TIMER:
            state = _on_timer(state, now)
        case Signal.CHANGE | Signal.TERMINATING if not state.settings.paused:
            if event is Signal.TERMINATING:
                state = _publish_by(state, now)
            state = _ask(state, Asked(now), now)
        case Signal.SETTLING:
            state = _read_if_idle(state, state.pending.sources, now, ELECTION_POLL_INTERVAL)
    return state


# -- scheduling ----------------------------------------------------------------------------


def _read(state: PollerState, sources: Iterable[Source], not_before: float) -> PollerState:
    """Request reads that start at `not_before` or later. A running read finishes first."""
    reads = dict(state.reads)
    for source in sources:
        if source in reads and reads[source].not_before < not_before:
            reads[source] = reads[source]._replace(not_before=not_before)
    return state._replace(reads=reads)


def _read_if_idle(
    state: PollerState, sources: Iterable[Source], now: float, interval: float = 0.0
) -> PollerState:
    """Read the sources that are idle, and whose last read started at least `interval` seconds ago."""
    due = []
    for source in sources:
        reads = state.reads.get(source)
        if reads is not None and not reads.is_busy and now - reads.started_at >= interval:
            due.append(source)
    return _read(state, due, now)


def _start_requested_reads(state: PollerState, now: float) -> PollerState:
    started = {}
    for source, reads in state.reads.items():
        if reads.running_since is None and reads.is_busy:
            started[source] = reads._replace(running_since=now)

    if not started:
        return state
    return state._replace(reads={**state.reads, **started})


def _publish_by(state: PollerState, when: float) -> PollerState:
    if state.quiet_until > NEVER:
        return state
    return state._replace(publish_at=min(state.publish_at, when))


def _quiet_until(state: PollerState, now: float) -> float:
    """Return until when a publication may stand. Errors and doubts are published by every tick."""
    if state.settings.quiet_interval <= 0 or state.settings.metrics_interval is not None:
        return NEVER

    known = state.known
    is_electing = state.unsettled_since < math.inf
    if known.members_error or known.provider_error or is_electing:
        return NEVER

    all_answer = all(reading.answered for reading in known.readings.values())
    if not all_answer or _needs_cross_checks(state, Asked(math.inf)):
        return NEVER

    return now + state.settings.quiet_interval


def _stays_quiet(state: PollerState, event: Event, now: float) -> bool:
    known = state.known
    match event:
        case Observation(str(url), status) if url in known.readings:
            return status == known.readings[url].status
        case Observation(_, MemberList(members)):
            return members == known.members
        case Observation(PollTopic.NODES, listed):
            is_same = listed == NodeList(known.nodes, known.members, known.search)
            return is_same and known.listed_for == known.members
        case Signal.TIMER:
            return now < state.quiet_until and not any(reads.is_busy for reads in state.reads.values())
    return False


def _start(state: PollerState, event: Started, now: float) -> PollerState:
    topics = (topic for topic in PollTopic if topic is not PollTopic.NODES or state.settings.has_nodes)
    state = state._replace(
        reads=dict.fromkeys(topics, Reads()), known=state.known._replace(seeds=event.seeds)
    )
    state = _tick(_match_endpoints(state, now), now)

    if state.settings.has_nodes and state.settings.is_remote and event.connected_since < now:
        shared = Reads(running_since=max(event.connected_since, now - MAX_NODES_INTERVAL))
        state = state._replace(reads={**state.reads, PollTopic.NODES: shared})

    return state._replace(next_tick=now + event.jitter * state.settings.refresh)


def _configure(state: PollerState, changes: SettingChanges, now: float) -> PollerState:
    old = state.settings
    state = state._replace(settings=state.settings._replace(**changes))
    if not state.reads:
        # Polling has not started yet.
        return state

    if "refresh" in changes or "paused" in changes:
        state = state._replace(next_tick=now)
    if state.settings != old:
        state = _publish_by(state, now)
    return state


def _ask(state: PollerState, asked: Asked, now: float) -> PollerState:
    if asked.not_before > now:
        return state
    if asked.not_before > state.tick_began:
        state = _begin_tick(state, now)

    outdated = older_than(state, asked.not_before)
    if outdated:
        return _read(state, outdated, asked.not_before)

    # The cross-checks come last, because they depend on the statuses.
    if asked.compare_all:
        state = state._replace(compare_all_after=max(state.compare_all_after, asked.not_before))
    state = _prune_cross_checks(state)
    if _needs_cross_checks(state, asked):
        state = _read_if_idle(state, [PollTopic.CROSS_CHECKS], now)
    return state


def _on_timer(state: PollerState, now: float) -> PollerState:
    if now - state.timer_at > MAX_START_DELAY_RATIO * state.settings.timeout:
        state = state._replace(starved_at=now)

    if now >= state.next_tick:
        state = _tick(state, now)
    if now < state.publish_at:
        return state

    state = _prune_cross_checks(state)
    if not state.settings.paused and _needs_cross_checks(state, Asked(state.tick_began)):
        state = _read_if_idle(state, [PollTopic.CROSS_CHECKS], now)
        # Without their result, a cluster behind a load balancer would look down for a moment.
        until = min(state.held_until, now + GRACE)
        if now < until:
            return state._replace(publish_at=until, held_until=until)

    return state._replace(
        publish_at=math.inf,
        held_until=math.inf,
        quiet_until=_quiet_until(state, now),
        publications=state.publications + 1,
    )


def _begin_tick(state: PollerState, now: float) -> PollerState:
    state = state._replace(tick_began=now, next_tick=now + state.settings.refresh)
    return _follow_election(state, now)


def _follow_election(state: PollerState, now: float) -> PollerState:
    """Advance the next tick during an election, so that a new leader is shown as soon as it is elected."""
    is_calm = state.quiet_until > NEVER or state.known.cross.quorum_confirmed
    if is_calm or not unsettled(state.known.readings.values()):
        return state._replace(unsettled_since=math.inf)

    since = min(state.unsettled_since, now)
    next_tick = state.next_tick
    if now - since < ELECTION_POLL_WINDOW:
        next_tick = min(next_tick, now + ELECTION_POLL_INTERVAL)
    return state._replace(unsettled_since=since, next_tick=next_tick)


def _tick(state: PollerState, now: float) -> PollerState:
    state = _begin_tick(state, now)
    if state.settings.paused:
        return _publish_by(state, now)

    state = _read_if_idle(state, state.known.readings, now)
    state = _read_if_idle(state, [PollTopic.MEMBERS], now, MEMBER_LIST_INTERVAL)
    if state.settings.has_nodes:
        state = _read_if_idle(state, [PollTopic.NODES], now, _nodes_interval(state))

    return _publish_by(state, now + GRACE)


def _nodes_interval(state: PollerState) -> float:
    known = state.known
    reads = state.reads[PollTopic.NODES]
    if reads.started_at < state.answers_changed_at:
        return 0.0

    interval = min(NODES_INTERVAL_RATIO * reads.duration, MAX_NODES_INTERVAL)
    all_run = not known.provider_error and all(node.run_state is RunState.RUNNING for node in known.nodes)
    if all_run and known.nodes and all(reading.answered for reading in known.readings.values()):
        return interval

    # A silent node may be crashing, which only the list shows. So only quick ticks skip it.
    return min(interval, 0.8 * state.settings.refresh)


def _prune_cross_checks(state: PollerState) -> PollerState:
    return state._replace(known=state.known._replace(cross=cross_checks.without_outdated(state.known)))


def _needs_cross_checks(state: PollerState, asked: Asked) -> bool:
    known = state.known
    since = asked.not_before

    if asked.compare_all and known.cross.all_compared_at < since:
        return True
    if known.cross.quorum_read_at < since and cross_checks.quorum_in_doubt(known):
        return True
    return cross_checks.needs_comparison(known) and state.reads[PollTopic.CROSS_CHECKS].started_at < since


def _match_endpoints(state: PollerState, now: float) -> PollerState:
    """Start reading new endpoints, and forget the endpoints that are no longer needed."""
    known = state.known
    # An endpoint is dropped as a duplicate only once it is known to be the same process.
    keep = {*known.proxies, *known.cross.clones, *(url for _, url in cross_checks.unresolved_twins(known))}
    direct = {url: reading for url, reading in known.readings.items() if url not in keep}
    wanted = wanted_urls(known.seeds, known.members, direct, known.cross.aliases)

    readings = dict(known.readings)
    reads = dict(state.reads)
    for url in direct.keys() - wanted:
        del readings[url], reads[url], reads[MetricsOf(url)]
    for url in wanted:
        if url not in readings:
            readings[url] = Reading()
            reads[url] = Reads(not_before=now)
            reads[MetricsOf(url)] = Reads()

    return state._replace(known=known._replace(readings=readings), reads=reads)


# -- observations --------------------------------------------------------------------------


def _observe(state: PollerState, seen: Observation, now: float) -> PollerState:
    reads = state.reads.get(seen.source)
    if reads is None or reads.running_since != seen.started_at:
        # Its endpoint was dropped during the read, and may have a newer result by now.
        return state

    finished = Reads(seen.started_at, seen.duration, None, reads.not_before)
    state = state._replace(reads={**state.reads, seen.source: finished})
    if seen.cpu_wait > MAX_CPU_WAIT_RATIO * state.settings.timeout:
        state = state._replace(starved_at=now)

    state = _store(state, seen, now)
    if state.quiet_until > NEVER:
        return state

    others_are_busy = any(reads.is_busy for source, reads in state.reads.items() if source != seen.source)
    if not others_are_busy:
        return _publish_by(state, now)

    is_scheduled = state.publish_at < math.inf
    if is_scheduled:
        return state
    return _publish_by(state, max(now, state.tick_began + GRACE))


def _store(state: PollerState, seen: Observation, now: float) -> PollerState:
    known = state.known
    match seen.source, seen.value:
        case str(url), EndpointStatus() as status:
            reading = answered(known.readings[url], status, now - seen.duration, now)
            state = _store_status(state, url, reading, now)
        case str(url), EtcdtuiError() as error:
            state, error = _excuse(state, seen, error, now)
            state = _store_status(state, url, lost(known.readings[url], error, now), now)
        case _, MemberList() as listed:
            state = _store_members(state, listed, now)
        case PollTopic.MEMBERS, EtcdtuiError() as error:
            state, error = _excuse(state, seen, error, now)
            state = _with_members_error(state, error)
        case _, NodeList() as nodes:
            state = _store_nodes(state, nodes, now)
        case _, CrossCheckResults() as results:
            state = state._replace(
                known=known._replace(cross=results, proxies=known.proxies | results.proxies)
            )
            if results.clones != known.cross.clones:
                state = _read(state, [PollTopic.MEMBERS], now)
            state = _match_endpoints(state, now)
        case _:
            state = state._replace(known=_with_extras(known, seen))
    return state


def _with_extras(known: Observed, seen: Observation) -> Observed:
    """Store a result that causes no further read."""
    match seen.source, seen.value:
        case _, AlarmList(alarms):
            known = known._replace(alarms=alarms, alarms_error="")
        case PollTopic.ALARMS, EtcdtuiError() as error:
            known = known._replace(alarms=None, alarms_error=error.message)
        case MetricsOf(url), Metrics() as metrics:
            known = known._replace(metrics={**known.metrics, url: metrics})
        case MetricsOf(url), EtcdtuiError() as error:
            known = known._replace(metrics={**known.metrics, url: Metrics(None, error.message)})
        case PollTopic.CROSS_CHECKS, EtcdtuiError() as error:
            # With these times, the requests are not repeated before the next poll.
            began = seen.started_at
            cross = known.cross._replace(quorum_confirmed=False, quorum_read_at=began, all_compared_at=began)
            known = known._replace(cross=cross, provider_error=error.message)
    return known


def _excuse(
    state: PollerState, seen: Observation, error: EtcdtuiError, now: float
) -> tuple[PollerState, EtcdtuiError]:
    """Turn a timeout into NotYet if the request also had to open a tunnel, or if this machine is too busy."""
    timeout = state.settings.timeout
    is_timeout = isinstance(error, DeadlineExceeded)

    is_first = state.settings.is_remote and seen.source not in state.tried and not isinstance(error, NotYet)
    if is_first and (is_timeout or seen.duration >= timeout):
        state = state._replace(tried=state.tried | {seen.source})
        return state, NotYet("the first request timed out; retrying")

    was_starved = now - state.starved_at < 2 * timeout
    if is_timeout and was_starved:
        return state, NotYet(TOO_BUSY, SLOW_HINT)

    return state, error


def _store_status(state: PollerState, url: str, new: Reading, now: float) -> PollerState:
    old = state.known.readings[url]
    known = state.known._replace(readings={**state.known.readings, url: new})
    tried = state.tried | {url} if new.answered else state.tried
    state = state._replace(known=known, tried=tried)
    if state.quiet_until > NEVER:
        return state

    has_changed = old.state is not new.state
    if old.status is not None and new.status is not None:
        has_changed |= old.status.leader != new.status.leader
        if old.status.member_id != new.status.member_id:
            # A load balancer has switched to another member.
            state = _match_endpoints(state, now)
    if has_changed:
        # Publish the change without waiting for the slower endpoints of this tick.
        state = _follow_election(_publish_by(state, now + 0.002), now)

    if new.answered != old.answered:
        state = state._replace(answers_changed_at=now)
        if known.members_known:
            state = _match_endpoints(state, now)
        if outnumbered_clusters(state.known.readings.values()):
            state = _read(state, [PollTopic.MEMBERS], now)

    interval = state.settings.metrics_interval
    if interval is not None and (new.answered or new.timed_out):
        # A tick may come a little early.
        state = _read_if_idle(state, [MetricsOf(url)], now, 0.9 * interval)

    return _refresh_members(_refresh_alarms(state, new, now), new, now)


def _refresh_alarms(state: PollerState, reading: Reading, now: float) -> PollerState:
    """List the alarms of etcd 3.3. While one is active, a plan may be waiting for it to be disarmed."""
    if not before_3_4([reading]):
        return state

    interval = 0.9 * state.settings.refresh if state.known.alarms else MEMBER_LIST_INTERVAL
    return _read_if_idle(state, [PollTopic.ALARMS], now, interval)


def _refresh_members(state: PollerState, reading: Reading, now: float) -> PollerState:
    """Read the member list if it may have changed. After a denied status, read it only if it is missing."""
    known = state.known
    if reading.answered:
        applied = applied_last(known.readings.values())
        # Compare with !=, because the index goes down when another cluster replaces this one.
        if applied != state.applied:
            return _read(state._replace(applied=applied), [PollTopic.MEMBERS], now)

    is_missing = (known.members_error or not known.members_known) and not known.members_denied
    if is_missing and (reading.answered or reading.state is State.NOT_PERMITTED):
        interval = state.settings.refresh if known.members_known else 0
        return _read_if_idle(state, [PollTopic.MEMBERS], now, interval)

    return state


def _with_members_error(state: PollerState, error: EtcdtuiError | None) -> PollerState:
    known = state.known._replace(
        members_error="" if error is None else error.message,
        members_pending=isinstance(error, NotYet),
        members_unasked=isinstance(error, NobodyToAsk),
        members_denied=isinstance(error, NotPermitted),
    )
    return state._replace(known=known)


def _store_members(state: PollerState, listed: MemberList, now: float) -> PollerState:
    members, url = listed
    if is_proxy_list(members):
        state = _with_members_error(state, NotPermitted(PROXY_HIDES_MEMBERS))
        if url in state.known.proxies:
            return state
        known = state.known._replace(proxies=state.known.proxies | {url}, members_pending=True)
        return _read(state._replace(known=known), [PollTopic.MEMBERS], now)

    if not state.known.members_known:
        state = _publish_by(state, now)

    known = state.known._replace(
        members=members, members_by_name=members_in_order(members), members_known=True
    )
    state = _with_members_error(state._replace(known=known), None)
    state = _match_endpoints(state, now)

    if members != known.listed_for:
        state = _read(state, [PollTopic.NODES], now)
    return state


def _store_nodes(state: PollerState, listed: NodeList, now: float) -> PollerState:
    known = state.known._replace(listed_for=listed.members, search=listed.search)
    if isinstance(listed.nodes, EtcdtuiError):
        known = known._replace(provider_error=listed.nodes.message)
    else:
        probed = {node.name: now for node in listed.nodes if state.settings.is_remote and not node.pending}
        known = known._replace(nodes=listed.nodes, provider_error="", probed_at={**probed, **known.probed_at})
    return _match_endpoints(state._replace(known=known), now)
