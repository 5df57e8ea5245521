"""Extends the watch of a diagnosis with the counters of the history and of earlier diagnoses."""

import contextlib
import time
from collections.abc import Iterator
from dataclasses import replace
from typing import NamedTuple

from etcdtui import paths
from etcdtui.config.record_names import record_name
from etcdtui.config.state_file import IfUnreadable, StateFile
from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.etcd.own_errors import with_own_errors
from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.requests import SLOW_RETRY, needs_longer_watch
from etcdtui.model.monitoring.measures import RATE_WINDOW, TREND_WINDOW, Measures
from etcdtui.model.monitoring.traffic import Traffic
from etcdtui.runtime.monitoring.history import History, history_file
from etcdtui.runtime.open_cluster import OpenCluster


class _Sample(NamedTuple):
    """The counters of one etcd process at a Unix time."""

    member: str
    started: float | None
    wall_time: float
    total: Traffic


def samples_file(name: str) -> StateFile[list[_Sample]]:
    return StateFile(paths.of_profile("requests", name, ".json"), list[_Sample], IfUnreadable.IGNORED)


def watch_refusals(session: OpenCluster) -> None:
    """Wait until the counters show whether earlier refusals go on. An outage is diagnosed at once."""
    deadline = time.monotonic() + 2 * SLOW_RETRY
    while time.monotonic() < deadline:
        state = session.state()
        if not all(row.reading.answered for row in state.rows) or not needs_longer_watch(state):
            return
        state = with_earlier_traffic(state, session.profile, stores=False)
        if not needs_longer_watch(state) or session.tasks.closed.wait(0.5):
            return


def with_earlier_traffic(state: ClusterState, profile: str, *, stores: bool = True) -> ClusterState:
    """Add a period to `Measures.traffic` for each earlier sample, and store the current counters.

    Without a readable sample, the periods of a finding are only the watch and the time since the start.
    """
    if not (current := list(_samples(state))):
        return state
    name = record_name(profile, state)
    earlier = samples_file(name).load() or []
    samples = [*_recorded(name, state.wall_time), *earlier]
    if stores:
        retained = [sample for latest in current for sample in _retained(earlier, latest)]
        samples_file(name).save(retained)

    def extend(url: str, measures: Measures) -> Measures:
        now = state.wall_time - (state.taken_at - measures.at)
        if len(measures.traffic) > 1:
            *periods, total = measures.traffic
            periods += (
                total.since(sample.total, now - sample.wall_time)
                for sample in samples
                if (sample.member, sample.started) == (measures.member, measures.started)
                if periods[0].seconds < now - sample.wall_time < total.seconds
            )
            measures = replace(measures, traffic=(*sorted(periods, key=lambda period: period.seconds), total))
        return with_own_errors(measures, url, now)

    return replace(state, measures={url: extend(url, measures) for url, measures in state.measures.items()})


def _retained(earlier: list[_Sample], latest: _Sample) -> list[_Sample]:
    """Keep the samples on both sides of 15 minutes ago, so that a later diagnosis can tell what is recent."""
    run = [sample for sample in earlier if (sample.member, sample.started) == (latest.member, latest.started)]
    old = [sample for sample in run if latest.wall_time - sample.wall_time >= TREND_WINDOW]
    return [*old[-1:], *run[len(old) :][:1], latest]


def _samples(state: ClusterState) -> Iterator[_Sample]:
    for measures in state.measures.values():
        if measures.traffic:
            yield _Sample(
                measures.member,
                measures.started,
                state.wall_time - (state.taken_at - measures.at),
                measures.traffic[-1],
            )


def _recorded(profile: str, now: float) -> list[_Sample]:
    """Return the samples of a minute and of 15 minutes ago, or the last ones before."""
    with suppress(OSError, ProviderError):
        if (file := history_file(profile)).exists():
            with contextlib.closing(History(file, lambda _: None)) as history:
                states = [history.moment(now - age) for age in (RATE_WINDOW, TREND_WINDOW)]
            return [sample for state in states if state for sample in _samples(state)]
    return []
