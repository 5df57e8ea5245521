"""Tells a voter that is down from a cluster that is in a passing state, such as an election."""

from etcdtui.model.cluster import ClusterState, EndpointRow, RunState, State
from etcdtui.model.state.quorum import is_responding, quorum_status


def _has_ended(state: ClusterState, row: EndpointRow) -> bool:
    """Return whether the provider currently reports that the process has exited or is frozen."""
    return not state.provider_error and row.node is not None and row.node.run_state.cannot_answer


def is_down(state: ClusterState, row: EndpointRow) -> bool:
    """Return whether a voter certainly cannot vote now, so that stopping it loses no vote.

    Looking unhealthy is not enough. Members can still form a quorum during an election, or when only this
    console cannot reach them or lacks a permission. A voter is down if it does not respond and either:

    - its process has exited or is frozen, or
    - too few processes are left for a quorum anyway.

    That the other members have no leader proves nothing: they may be about to elect one with its vote.
    """
    if is_responding(row) or row.state is State.NOT_PERMITTED:
        return False
    if _has_ended(state, row):
        return True
    if row.state is not State.DOWN:
        return False
    may_vote = sum(v.reading.answered or not _has_ended(state, v) for v in state.voters)
    return may_vote < quorum_status(state).quorum


def is_in_transition(state: ClusterState) -> bool:
    """Return whether the cause of a refusal may clear within seconds, so that a recheck is worthwhile.

    This is true if a node is running but not responding, the nodes or members could not be listed, or an
    election is in progress. Members are polled one after another, so they can then report different leaders.
    """
    if state.provider_error or (state.answers and state.members_error and not state.members_denied):
        return True
    silent = any(
        row.node is not None and row.node.run_state is RunState.RUNNING and not row.reading.answered
        for row in state.rows
        if row.state is not State.NOT_PERMITTED
    )
    if silent or state.leader_id is not None:
        return silent or any(_follows_another(state, row) for row in state.rows)
    # With too few voters no leader can be elected, so waiting would not help.
    may_vote = sum(v.reading.answered or _may_run(state, v) for v in state.voters)
    return bool(state.answers) and may_vote >= quorum_status(state).quorum


def _follows_another(state: ClusterState, row: EndpointRow) -> bool:
    """Return whether a member reports no leader, or a different leader or term than the cluster state."""
    status = row.reading.status
    if row.member is None or status is None or not is_responding(row):
        return False
    claimed = (status.raft_term, status.leader)
    return state.is_ours(status) and claimed != state.leadership


def _may_run(state: ClusterState, row: EndpointRow) -> bool:
    """Return whether an unresponsive voter may be running: it has started and is not known to be stopped."""
    started = row.member is None or row.member.started
    return started and not _has_ended(state, row)
