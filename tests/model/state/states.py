"""Cluster states over time."""

from dataclasses import replace

from etcdtui.model.cluster import ClusterState, RunState
from tests.ops.random_worlds import Seat, World


def seen(
    voters: int,
    *,
    down: tuple[int, ...] = (),
    denied: tuple[int, ...] = (),
    unstarted: int = 0,
    learner: str = "",
    leader: int = 1,
    version: str = "3.5.1",
) -> ClusterState:
    """Return a cluster with voters 1, 2, ..., then unstarted voters, then an optional learner."""
    seats = [Seat(n, n) for n in range(1, voters + 1)]
    for n in down:
        seats[n - 1].up, seats[n - 1].seen, seats[n - 1].run = False, "silent", RunState.STOPPED
    for n in denied:
        seats[n - 1].seen = "denied"
    seats += [Seat(20 + n, 20 + n, started=False, up=False) for n in range(unstarted)]
    if learner:
        seats.append(Seat(9, 9, learner=True, seen=learner))
    return World(seats, version, leader).state()


def since(state: ClusterState, ages: dict[int, float]) -> ClusterState:
    """Return the state in which these members, by ID, have been responding for this many seconds."""
    rows = tuple(
        replace(row, reading=replace(row.reading, answering_since=state.taken_at - ages[row.member_id]))
        if row.member_id in ages
        else row
        for row in state.rows
    )
    return replace(state, rows=rows)


def at(state: ClusterState, indexes: dict[int, int]) -> ClusterState:
    """Return the state with these raft indexes, by member ID."""
    rows = []
    for row in state.rows:
        status = row.reading.status
        if status is not None and row.member_id in indexes:
            status = replace(status, raft_index=indexes[row.member_id])
        rows.append(replace(row, reading=replace(row.reading, status=status)))
    return replace(state, rows=tuple(rows))
