"""States and plans of membership changes."""

from dataclasses import replace
from typing import Any

from etcdtui.model.cluster import ClusterState, RunState
from etcdtui.ops.actions.members.peer_urls import check_stays_learner
from etcdtui.ops.actions.members.readiness import check_healthy_to_scale
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.registry import ACTIONS
from etcdtui.providers.base import Provider
from tests.ops.random_worlds import GrowingProvider, Seat, World
from tests.ops.reviews import reviewed
from tests.support.notes import note_lines


def with_node(state: ClusterState, number: int, **fields: Any) -> ClusterState:
    """Return the snapshot with one member's node fields changed."""
    nodes = tuple(replace(n, **fields) if n.name == f"n{number}" else n for n in state.nodes)
    by_name = {node.name: node for node in nodes}
    rows = tuple(replace(row, node=by_name[row.node.name]) if row.node else row for row in state.rows)
    return replace(state, nodes=nodes, rows=rows)


def follows(state: ClusterState, number: int, leader: int) -> ClusterState:
    rows = []
    for row in state.rows:
        status = row.reading.status
        if status is not None and row.member_id == number:
            row = replace(row, reading=replace(row.reading, status=replace(status, leader=leader)))
        rows.append(row)
    return replace(state, rows=tuple(rows))


BY_ID = {a.id: a for a in ACTIONS if a.group == "members" and a.id != "move-leader"}


def world(count: int, *down: int, leader: int = 1, version: str = "3.5.1", learner: int = 0) -> ClusterState:
    seats = [Seat(n, n) for n in range(1, count + 1)]
    for n in down:
        seats[n - 1].up, seats[n - 1].seen, seats[n - 1].run = False, "silent", RunState.STOPPED
    if learner:
        seats.append(Seat(learner, learner, learner=True))
    return World(seats, version, leader).state()


def make(
    action: str, state: ClusterState, name: str = "", provider: Provider | None = None, **given: Any
) -> Plan:
    row = state.find(name) if name else None
    request = Request(state, provider or GrowingProvider(), row, given, "p1")
    return reviewed(BY_ID[action].plan(request), request, check_healthy_to_scale, check_stays_learner)


def verbs(plan: Plan) -> list[str]:
    return [f"{s.verb} {s.args.stored().get('node') or ''}".strip() for s in plan.steps]


def said(plan: Plan) -> str:
    return " / ".join(note_lines(plan))


JOIN = ("wait", "member.add n51", "node.prepare n51", "node.start n51", "wait", "member.promote n51", "wait")
