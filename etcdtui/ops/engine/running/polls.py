"""The polls that a running plan decides on. The order of its phases selects them, and no clock does."""

import time
from dataclasses import replace

from etcdtui.model.cluster import ClusterState, EndpointRow, RunState, State
from etcdtui.ops.engine.executors import Context


def poll(context: Context, *, settled: bool = False, not_before: float | None = None) -> ClusterState:
    """Return a fresh state. Members without a poll since this call, or `not_before`, are unknown."""
    since = time.monotonic() if not_before is None else not_before
    state = context.settled(fresh=True) if settled else context.fresh(not_before=since)
    rows = tuple(_unknown_if_older(row, since) for row in state.rows)
    return _without_old_stops(replace(state, rows=rows))


def can_share(context: Context, state: ClusterState) -> bool:
    """Return whether a remote poll can serve the next phase too: each voter responds or is stopped."""
    if not context.provider.observer.is_remote or state.pending or state.timed_out or state.provider_error:
        return False
    if not state.members_known or (state.members_error and state.answers):
        return False

    silent = [row.node for row in state.voters if not row.reading.answered]
    return all(node is not None and node.run_state is RunState.STOPPED for node in silent)


def checked_state(context: Context) -> ClusterState:
    """Return the state at the start of an executor, which directly follows the poll of its gate."""
    state = context.state()
    return state if can_share(context, state) else context.fresh()


def outline(state: ClusterState) -> object:
    """Return all that the checks of a start or a stop rely on, without the figures that a write changes."""
    answers = [
        (row.key, status.cluster_id, status.raft_term, status.version) for row, status in state.answering
    ]
    rows = [(row.key, row.state) for row in state.rows]
    nodes = [(node.name, node.run_state, node.pid, node.run, node.data_dir) for node in state.nodes]
    errors = state.members_error, state.provider_error, state.pending, state.timed_out
    return answers, rows, nodes, errors, state.members, state.alarms, state.unfinished, state.location


def _unknown_if_older(row: EndpointRow, not_before: float) -> EndpointRow:
    reading = row.reading
    if not reading.answered or reading.read_at is None or reading.read_at >= not_before:
        return row

    unknown = replace(reading, outcome=State.UNKNOWN, reason="timed out waiting for a fresh status")
    return replace(row, reading=unknown)


def _without_old_stops(state: ClusterState) -> ClusterState:
    """If the nodes were not listed, the state has their last list. A stopped one may be running by now."""
    if not state.provider_error:
        return state
    unknown = {
        node.name: replace(node, run_state=RunState.UNKNOWN, detail=state.provider_error)
        for node in state.nodes
        if node.run_state.has_ended
    }
    rows = (
        replace(row, node=unknown.get(row.node.name, row.node)) if row.node else row for row in state.rows
    )
    return replace(state, nodes=tuple(unknown.get(node.name, node) for node in state.nodes), rows=tuple(rows))
