"""Without a member list, stopped nodes prove a lost quorum only if they are enough of the cluster."""

import pytest

from etcdtui.model.cluster import ClusterState, EndpointRow, Node, Reading, RunState, State
from etcdtui.model.findings import findings
from etcdtui.model.state.availability import Service
from etcdtui.model.verdict import judge
from etcdtui.model.views.client_impact import client_impact


def stopped(count, unseen):
    nodes = tuple(Node(f"n{n}", RunState.STOPPED, unseen_members=unseen) for n in range(count))
    reading = Reading(State.DOWN, reason="connection refused", read_at=1)
    rows = tuple(EndpointRow(f"http://{node.name}:2379", reading, None, node) for node in nodes)
    return ClusterState("prod", rows, nodes=nodes, seq=1)


@pytest.mark.parametrize(
    ("count", "unseen", "is_lost"),
    [(1, (), True), (3, (), True), (2, ("c",), True), (1, ("b", "c"), False), (1, None, False)],
)
def test_quorum_is_lost_only_if_the_unseen_members_cannot_form_one(count, unseen, is_lost):
    verdict = judge(stopped(count, unseen))
    assert (verdict.service is Service.NO_QUORUM, verdict.service.is_outage) == (is_lost, is_lost)
    assert is_lost or not verdict.next_step.last_resort


def test_unknown_quorum_names_the_missing_hosts():
    (quorum,) = (finding for finding in findings(stopped(1, ("b", "c"))) if finding.check == "quorum")
    assert not quorum.follows
    assert "Add their hosts: b, c" in quorum.note


@pytest.mark.parametrize("state", [stopped(3, ()), stopped(1, None), stopped(0, ())])
def test_hosts_without_a_running_etcd_are_not_said_to_serve(state):
    found = findings(state)
    assert "running" in client_impact(state, found).text
    assert not any("may still serve" in finding.cause + finding.note for finding in found)


@pytest.mark.parametrize(("unreachable", "may_serve"), [(1, False), (2, True)])
def test_others_may_serve_only_if_they_are_a_quorum_without_the_waiting_member(unreachable, may_serve):
    lost = (Node(f"n{n}", RunState.UNKNOWN, unreachable=True) for n in range(unreachable))
    nodes = (Node("waiting", RunState.STARTING), *lost)
    reading = Reading(State.DOWN, reason="timeout", read_at=1)
    rows = tuple(EndpointRow(f"http://{node.name}:2379", reading, None, node) for node in nodes)

    results = findings(ClusterState("prod", rows, nodes=nodes, seq=1))
    (quorum,) = (finding for finding in results if finding.check == "quorum")
    assert ("may still serve" in quorum.note, "no quorum without" in quorum.note) == (
        may_serve,
        not may_serve,
    )
