"""Reads the nodes while a diagnosis watches the members, so that the two waits overlap."""

import time
from collections.abc import Callable
from concurrent.futures import wait
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState, EndpointRow, State
from etcdtui.model.findings.metrics import MAX_AGE
from etcdtui.model.findings.settings import uncompacted_history
from etcdtui.model.observed.evidence import Evidence
from etcdtui.model.observed.facts import ClusterFacts
from etcdtui.runtime.diagnosis.evidence import collect
from etcdtui.runtime.open_cluster import OpenCluster

MAX_LEAD = 5.0
"""Seconds before the end of a long watch at which the probes start, so that their results are recent."""
PATIENCE = 6
"""The factor by which a diagnosis raises the timeout for members that are only slow."""
SECOND_SCRAPE_TIMEOUT = 6.0


class EarlyResults(NamedTuple):
    """They are valid only for a state with the same `outline`."""

    outline: object
    facts: ClusterFacts
    evidence: Evidence


def outline(state: ClusterState) -> object:
    """Return a value that changes when a member restarts, fails, joins or leaves, or another one leads.

    It also changes when the metrics show an uncompacted store. Only then do the facts say whether
    kube-apiserver compacts it.
    """
    rows = [(row.key, row.state, row.node and (row.node.run_state, row.node.pid)) for row in state.rows]
    store = state.alarms, state.revision_gaps, state.data_loss, uncompacted_history(state) is None
    return rows, state.members, state.leadership, store


def read_while_watching(
    session: OpenCluster,
    read_facts: Callable[[ClusterState], ClusterFacts],
    until: float,
) -> EarlyResults | None:
    """Wait until a monotonic time, and read the nodes meanwhile.

    Returns None if that time has passed, or if a member does not respond. The logs and ports of a failing
    member change too quickly to be read early.
    """
    if time.monotonic() >= until:
        return None
    _sleep_until(session, until - MAX_LEAD)
    state = session.state()
    results = None
    if not state.pending and all(row.reading.answered for row in state.rows):
        # If this finds a loss, the outline changes.
        checking = session.tasks.spawn("data", partial(session.check_data, state, "thorough"))
        facts = read_facts(state)
        evidence = collect(session, replace(state, facts=facts.condensed(time.time())), facts)
        wait([checking])
        results = EarlyResults(outline(state), facts, evidence)
    _sleep_until(session, until)
    return results


def slow_members(session: OpenCluster) -> list[EndpointRow]:
    """Return the members that time out although they serve clients. It takes two scrapes to see that."""
    deadline = time.monotonic() + session.state().scaled(SECOND_SCRAPE_TIMEOUT)
    while True:
        state = session.settled()
        scraped = (state.measures.get(row.endpoint) for row in state.rows if row.reading.timed_out)
        is_known = all(measures is None or measures.seconds for measures in scraped)
        if is_known or time.monotonic() > deadline or session.tasks.closed.wait(0.1):
            return [row for row in state.rows if row.reading.is_slow or _waits_for_token(state, row)]


def _waits_for_token(state: ClusterState, row: EndpointRow) -> bool:
    """Return whether only the login has timed out. It needs much more CPU time than the metrics."""
    measures = state.measures.get(row.endpoint)
    is_scraped = measures is not None and state.taken_at - measures.at < MAX_AGE
    return is_scraped and row.reading.timed_out and row.state is State.UNKNOWN


def _sleep_until(session: OpenCluster, when: float) -> None:
    session.tasks.closed.wait(max(0.0, when - time.monotonic()))
