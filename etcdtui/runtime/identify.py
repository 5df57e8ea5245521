"""Tells a cluster from a twin with its name, if their profiles have only endpoints."""

from collections.abc import Callable
from dataclasses import replace

from etcdtui.config.record_names import record_name
from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError
from etcdtui.etcd.api import EtcdReader
from etcdtui.model.cluster import ClusterState
from etcdtui.runtime.monitoring.metrics import MetricsReader


def note_process(state: ClusterState, reader_of: Callable[[str], EtcdReader]) -> None:
    """Store which etcd process is behind the cluster's route. May block for one request."""
    if state.location.sites or not state.location or state.cluster_id is None or not state.answering:
        return

    # Processes can be compared only for one member.
    row, _ = min(state.answering, key=lambda pair: pair[1].member_id)
    if row.endpoint not in state.measures:
        scraper = MetricsReader()
        with suppress(EtcdtuiError):
            scraper.read(row.endpoint, reader_of(row.endpoint), state.timeout)
        state = replace(state, measures=scraper.measures())

    record_name(state.name, state)
    record_name(f"{state.cluster_id:x}", state)
