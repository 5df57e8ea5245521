"""Builds a `ClusterState` from the poller's state. Pure, like `step`."""

from collections.abc import Container
from dataclasses import replace

from etcdtui.errors import NotYet, ProviderError
from etcdtui.model.cluster import NODES_TIMEOUT, ClusterState, Reading, Route, State, with_revision
from etcdtui.model.monitoring.measures import Measures
from etcdtui.model.state.topology import join_rows, mark_unreachable
from etcdtui.runtime.polling.cross_checks import quorum_in_doubt
from etcdtui.runtime.polling.pending import mark_pending
from etcdtui.runtime.polling.readings import SLOW_HINT, alarms_in, current_revision, lost
from etcdtui.runtime.polling.state import NEVER, Observed, PollerState, PollTopic, Source
from etcdtui.runtime.polling.step import older_than

MAX_METRICS_AGE = 12.0
"""Seconds for which a scrape shows that a member is only slow. A console scrapes every 5 seconds."""


def view(
    state: PollerState, base: ClusterState, not_before: float = NEVER, waited: float | None = None
) -> tuple[PollerState, ClusterState]:
    """Return the next poller state and the cluster state. A source that is too old, or hangs, is unknown.

    Args:
        base: has the current time, the nodes and the provider's description of the cluster.
        waited: the caller's timeout, for the message.
    """
    known = state.known
    settings = state.settings
    now = base.taken_at
    late = older_than(state, not_before) | {
        source
        for source, reads in state.reads.items()
        if reads.running_since is not None and now - reads.running_since > settings.poll_timeout
    }
    readings = _readings(known, late, settings.poll_timeout if waited is None else waited, now)
    rows = join_rows(known.members, base.nodes, readings)
    is_read_recent = known.cross.quorum_read_at >= not_before and PollTopic.CROSS_CHECKS not in late
    confirmed = known.cross.quorum_confirmed and is_read_recent and quorum_in_doubt(known)
    alarms = alarms_in(readings.values())
    if known.alarms and alarms is not None:
        alarms = tuple(dict.fromkeys([*alarms, *known.alarms]))
    if alarms:
        places = {row.member_id: place for place, row in enumerate(rows)}
        alarms = tuple(sorted(alarms, key=lambda alarm: places.get(alarm.member_id, len(rows))))
    current = current_revision(readings.values())
    cluster = replace(
        base,
        rows=mark_unreachable(rows, known.seeds) if confirmed else rows,
        members=known.members_by_name,
        members_known=known.members_known and PollTopic.MEMBERS not in late,
        members_error=known.members_error,
        members_denied=known.members_denied,
        alarms=alarms,
        alarms_error=known.alarms_error,
        provider_error=known.provider_error or (NODES_TIMEOUT if PollTopic.NODES in late else ""),
        seq=state.seq + 1,
        history=with_revision(state.revisions, *current) if current else state.revisions,
        measures={
            url: scrape.measures for url, scrape in known.metrics.items() if scrape.measures is not None
        },
        metrics_errors={url: scrape.error for url, scrape in known.metrics.items() if scrape.error},
        quorum_confirmed=confirmed,
        revision_gaps=known.cross.gaps,
        refresh=settings.refresh,
        timeout=settings.timeout,
        paused=settings.paused,
        facts=settings.facts,
        backups=settings.backups,
        data_loss=settings.data_loss,
        emptied_nodes=settings.emptied_nodes,
        refused_remedies=settings.refused_remedies,
        start_obstacles=settings.start_obstacles,
        damaged_data=settings.damaged_data,
    )
    pending, cluster = mark_pending(state, cluster, not_before)
    if cluster.pending or late:
        state = state._replace(quiet_until=NEVER)
    return state._replace(seq=cluster.seq, revisions=cluster.history, pending=pending), cluster


def _serves(measures: Measures | None, reading: Reading, now: float) -> bool:
    """Return whether a member has recently served other clients, after it last responded to a poll."""
    if measures is None or measures.served_since is None:
        return False
    return measures.served_since > (reading.answered_at or NEVER) and now - measures.at < MAX_METRICS_AGE


def _readings(known: Observed, late: Container[Source], waited: float, now: float) -> dict[str, Reading]:
    readings = dict(known.readings)
    for url, reading in known.readings.items():
        if url in late:
            has_failed = reading.read_at and not (reading.answered or reading.pending)
            error = (ProviderError if has_failed else NotYet)(f"no new status within {waited:g} s", SLOW_HINT)
            readings[url] = lost(reading, error, now)
        elif (
            reading.timed_out and url in known.metrics and _serves(known.metrics[url].measures, reading, now)
        ):
            readings[url] = replace(reading, outcome=State.UNKNOWN, is_slow=True)
    for urls, route in ((known.proxies, Route.PROXY), (known.cross.clones, Route.CLONE)):
        readings |= {url: replace(readings[url], route=route) for url in urls & readings.keys()}
    return readings
