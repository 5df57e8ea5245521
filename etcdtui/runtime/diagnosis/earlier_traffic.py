"""Extends the watch of a diagnosis with the counters of the history and of the previous diagnosis."""

from __future__ import annotations

import contextlib
from collections.abc import Iterator
from dataclasses import replace
from typing import NamedTuple

import msgspec

from etcdtui import paths
from etcdtui.config.record_names import record_name
from etcdtui.config.state_file import read_record
from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.monitoring.measures import RATE_WINDOW, TREND_WINDOW, Measures
from etcdtui.model.monitoring.traffic import Traffic
from etcdtui.model.unknown import Unknown
from etcdtui.runtime.monitoring.history import History, history_file


class _Sample(NamedTuple):
    """The counters of one etcd process at a Unix time."""

    member: str
    started: float | None
    wall_time: float
    total: Traffic


def with_earlier_traffic(state: ClusterState, profile: str) -> ClusterState:
    """Add a period to `Measures.traffic` for each earlier sample, and store the current counters.

    Without a readable sample, the periods of a finding are only the watch and the time since the start.
    """
    if not (current := list(_samples(state))):
        return state
    name = record_name(profile, state)
    file = paths.of_profile("requests", name, ".json")
    stored = read_record(file, lambda data: msgspec.convert(data, list[_Sample]), list[_Sample]())
    samples = [*_recorded(name, state.wall_time), *([] if isinstance(stored, Unknown) else stored)]
    paths.save_record(file, msgspec.json.encode(current).decode())

    def extend(measures: Measures) -> Measures:
        if len(measures.traffic) < 2:
            return measures
        *periods, total = measures.traffic
        now = state.wall_time - (state.taken_at - measures.at)
        periods += (
            total.since(sample.total, now - sample.wall_time)
            for sample in samples
            if (sample.member, sample.started) == (measures.member, measures.started)
            if periods[0].seconds < now - sample.wall_time < total.seconds
        )
        return replace(measures, traffic=(*sorted(periods, key=lambda period: period.seconds), total))

    return replace(state, measures={url: extend(measures) for url, measures in state.measures.items()})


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
