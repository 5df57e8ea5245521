"""A lost host whose member is unknown is not counted twice."""

from dataclasses import replace
from typing import cast

from etcdtui.model.cluster import Node, RunState
from etcdtui.ops.engine.action import Request
from etcdtui.ops.shared.recovery.steps import absent_notes
from etcdtui.providers.base import Provider
from tests.ops.worlds import PlanningProvider, simple


def notes(*lost: int) -> str:
    state = simple(3, down=lost)
    names = {f"n{number}" for number in lost}
    rows = tuple(replace(row, node=None) if row.name in names else row for row in state.rows)
    hosts = (Node(f"etcd{number}", RunState.UNKNOWN, unreachable=True) for number in lost)
    nodes = (*(node for node in state.nodes if node.name not in names), *hosts)

    request = Request(replace(state, rows=rows, nodes=nodes), cast(Provider, PlanningProvider()))
    return " / ".join(note.text for note in absent_notes(request, "n1"))


def test_members_and_hosts_are_not_one_list() -> None:
    assert "keep their old data: n2, n3 (unreachable hosts: etcd2, etcd3)" in notes(2, 3)
    assert "serve the old data as a second cluster" in notes(2, 3)


def test_one_lost_host_is_no_quorum() -> None:
    assert "alone cannot elect a leader" in notes(3)
