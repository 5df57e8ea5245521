"""Tests the predicted refusals of etcd. tests/runtime/test_membership.py checks them against a real etcd."""

from collections.abc import Callable
from dataclasses import replace

import pytest

from etcdtui.errors import Unreachable
from etcdtui.model.cluster import ClusterState, Reading, State
from etcdtui.model.monitoring.measures import Measures
from etcdtui.model.state import membership
from etcdtui.model.state.membership import Prediction
from etcdtui.model.state.quorum import transferee, unhealthy_reason
from etcdtui.runtime.polling import readings
from tests.model import build
from tests.model.build import hint_of
from tests.model.state.states import at, seen, since
from tests.ops.random_worlds import peer

NEW = (peer(51),)


def add(state: ClusterState) -> Prediction:
    return membership.predict_add(state, learner=True, peer_urls=NEW)


def add_voter(state: ClusterState) -> Prediction:
    return membership.predict_add(state, learner=False, peer_urls=NEW)


def remove(member: int) -> Callable[[ClusterState], Prediction]:
    return lambda state: membership.predict_remove(state, member)


def promote(state: ClusterState) -> Prediction:
    return membership.predict_promote(state, 9)


def update(state: ClusterState, *urls: str) -> Prediction:
    return membership.predict_update(state, 2, urls or NEW)


FEW = membership.NOT_ENOUGH_STARTED
UNHEALTHY = membership.UNHEALTHY


@pytest.mark.parametrize(
    ("predict", "state", "message", "explanation"),
    [
        (add, seen(3), "", ""),
        (add, seen(1), "", ""),
        (add_voter, seen(1), "", ""),
        (add, seen(3, leader=0), membership.NO_LEADER, "no leader"),
        (add, seen(3, down=(3,)), UNHEALTHY, "2 of 3 voters are connected, etcd requires 3; n3 is down"),
        (add, seen(3, denied=(3,)), "", ""),
        (add, seen(3, learner="answers"), membership.TOO_MANY_LEARNERS, "n9 is a learner; etcd allows 1"),
        (add_voter, seen(3, learner="answers"), "", ""),
        (add_voter, seen(1, unstarted=1), FEW, "only 1 of 3 voters would be started, quorum is 2"),
        (add_voter, seen(2, unstarted=1), FEW, "only 2 of 4 voters would be started, quorum is 3"),
        (add, seen(2, unstarted=1), UNHEALTHY, "2 of 3 voters are connected, etcd requires 3"),
        (lambda s: membership.predict_add(s, learner=True, peer_urls=[f"{peer(2)}/"]), seen(3),
         membership.PEER_URL_EXISTS, "member n2 has that peer URL"),
        (remove(3), seen(3), "", ""),
        (remove(7), seen(3), membership.NOT_FOUND, "no member has the ID 7"),
        (remove(3), seen(3, leader=0), membership.NO_LEADER, "no leader"),
        (remove(9), seen(3, down=(3,), learner="answers"), "", ""),
        (remove(3), seen(3, learner="answers"), "", ""),
        (remove(2), seen(2, learner="answers"), "", ""),
        (remove(1), seen(1, unstarted=1), FEW, "only 0 of 1 voters would be started, quorum is 1"),
        (remove(1), seen(1), FEW, "only 0 of 1 voters would be started, quorum is 1"),
        (remove(2), seen(2, unstarted=1), FEW, "only 1 of 2 voters would be started, quorum is 2"),
        (remove(3), seen(3, down=(3,)), "", ""),
        (remove(3), seen(3, down=(2,)), UNHEALTHY, "2 of 3 voters are connected, etcd requires 3; n2 is dow"),
        (remove(3), seen(3, down=(2,), denied=(3,)), UNHEALTHY, "2 of 3 voters are connected"),
        (remove(5), seen(5, down=(4,)), "", ""),
        (remove(5), seen(5, down=(3, 4)), UNHEALTHY, "3 of 5 voters are connected, etcd requires 4"),
        (promote, seen(3, learner="answers"), "", ""),
        (promote, seen(3), membership.NOT_FOUND, "no member has the ID 9"),
        (promote, seen(3, learner="answers", leader=0), membership.NO_LEADER, "no leader"),
        (promote, seen(3, learner="silent"), membership.NOT_IN_SYNC, "n9 has not answered yet"),
        (promote, seen(3, learner="answers", down=(1,)), membership.NOT_IN_SYNC, "n9 cannot be compared"),
        (promote, seen(1, learner="answers", unstarted=1), "", ""),
        (promote, seen(1, learner="answers", unstarted=2), FEW,
         "only 2 of 4 voters would be started, quorum is 3"),
        (lambda s: membership.predict_promote(s, 2), seen(3), membership.NOT_A_LEARNER,
         "n2 is already a voter"),
        (update, seen(3), "", ""),
        (update, seen(1), membership.NOT_FOUND, "no member has the ID 2"),
        (update, seen(3, leader=0), membership.NO_LEADER, "no leader"),
        (lambda s: update(s, peer(2)), seen(3), "", ""),
        (lambda s: update(s, peer(3)), seen(3), membership.PEER_URL_EXISTS, "member n3 has that peer URL"),
    ],
)  # fmt: skip
def test_refusals_are_predicted(
    predict: Callable[[ClusterState], Prediction],
    state: ClusterState,
    message: str,
    explanation: str,
) -> None:
    found = predict(state)
    assert (found.refused, found.message, found.wait) == (bool(message), message, 0.0)
    assert found.explanation.startswith(explanation) and bool(found.explanation) == bool(explanation)


@pytest.mark.parametrize(
    ("version", "refused"),
    [("3.5.29", True), ("3.5.30", False), ("3.6.0", True), ("3.6.10", True), ("3.6.11", False),
     ("3.7.4", False), ("", True)],
)  # fmt: skip
def test_newer_releases_add_members_while_one_is_down(version: str, refused: bool) -> None:
    assert add(seen(5, down=(5,), version=version)).refused is refused
    assert add(seen(5, down=(4, 5), version=version)).refused


@pytest.mark.parametrize(
    ("ages", "wait"),
    [({2: 5.0, 3: 60.0}, 0.0), ({2: 4.5, 3: 60.0}, 0.5), ({2: 1.0, 3: 3.0}, 4.0), ({1: 0.0}, 0.0)],
)
def test_etcd_counts_a_member_as_connected_after_five_seconds(ages: dict[int, float], wait: float) -> None:
    """The leader handles the request and always counts as connected to itself."""
    found = add(since(seen(3), ages))
    assert found.refused is (wait > 0) and found.wait == pytest.approx(wait)
    # With five voters, four connected voters are enough for a removal, so the slowest does not matter.
    assert remove(5)(since(seen(5), {2: 0.0})).wait == 0.0


@pytest.mark.parametrize(
    ("uptime", "served_by", "has_failed", "wait"),
    [(60, "2", False, 0), (3, "2", False, 2), (None, "2", False, 4), (60, "3", False, 4), (60, "2", True, 4)],
)
def test_uptime_shortens_the_wait_unless_a_poll_has_failed(uptime, served_by, has_failed, wait):
    state = since(seen(3), {2: 1.0})
    first, second, third = state.rows
    second = replace(second, reading=replace(second.reading, has_failed=has_failed))
    measures = {second.endpoint: Measures(state.taken_at, served_by, uptime=uptime)}
    assert add(replace(state, rows=(first, second, third), measures=measures)).wait == pytest.approx(wait)


def test_failed_poll_is_remembered_after_the_member_responds_again():
    status = seen(1).answers[0]
    reading = readings.answered(Reading(), status, 1, 2)
    assert not reading.has_failed
    reading = readings.lost(reading, Unreachable("refused"), 3)
    assert readings.answered(readings.answered(reading, status, 4, 5), status, 6, 7).has_failed


@pytest.mark.parametrize(("index", "refused"), [(899, True), (900, False), (1000, False)])
def test_learner_needs_90_percent_of_the_leaders_log(index: int, refused: bool) -> None:
    found = promote(at(seen(3, learner="answers"), {1: 1000, 9: index}))
    assert found.refused is refused
    assert found.explanation == (
        "n9 is at index 899 of 1000; etcd requires 90% of the leader's log" * refused
    )


def test_leader_version_falls_back_to_the_lowest_version() -> None:
    mixed = seen(3)
    rows = []
    for row, version in zip(mixed.rows, ("3.5.1", "3.4.9", "3.10.0"), strict=True):
        assert row.reading.status is not None
        status = replace(row.reading.status, version=version)
        rows.append(replace(row, reading=replace(row.reading, status=status)))
    mixed = replace(mixed, rows=tuple(rows))
    assert membership.leader_version(mixed) == "3.5.1"
    nobody = [
        replace(r, reading=replace(r.reading, status=replace(r.reading.status, leader=0)))
        for r in rows
        if r.reading.status
    ]
    assert membership.leader_version(replace(mixed, rows=tuple(nobody))) == "3.4.9"


# -- effect of a member failure ----------------------------------------------------------------


UP, DOWN = build.up, build.down


@pytest.mark.parametrize(
    ("state", "row", "sentence"),
    [
        (build.snapshot([UP(1), UP(2), UP(3)]), 0,
         "If n1 fails, a new leader is elected and quorum holds with 2 of 3 voters"),
        (build.snapshot([UP(1), UP(2), UP(3)]), 1, "If n2 fails, quorum holds with 2 of 3 voters"),
        (build.snapshot([UP(1), UP(2), DOWN(3)]), 1,
         "If n2 fails, the cluster loses quorum: 1 of 3 voters healthy, 2 required"),
        (build.snapshot([UP(1), UP(2), DOWN(3)]), 2, "n3 is down; 2 of 3 voters maintain quorum"),
        (build.snapshot([UP(1, 0), DOWN(2), DOWN(3)]), 2, "n3 is down; start it to restore quorum"),
        (build.snapshot([UP(1), DOWN(2), DOWN(3)]), 0, "No quorum; if n1 also fails: 0 of 3 voters healthy"),
        (build.snapshot([UP(1), DOWN(2), replace(DOWN(), outcome=State.UNKNOWN)]), 0,
         "Quorum unknown: cannot predict the effect if n1 fails"),
        (replace(build.snapshot([UP(1), UP(2)]), members_known=False), 0,
         "If n1 fails, the effect is unknown: the member list could not be read"),
        (build.snapshot([], nodes=[build.node(4)]), 0, "n4 is not a member: quorum does not depend on it"),
    ],
)  # fmt: skip
def test_effect_of_a_member_failure_is_described(state: ClusterState, row: int, sentence: str) -> None:
    assert hint_of(state, state.rows[row]) == sentence


def test_unhealthy_voter_reasons() -> None:
    readings = [
        UP(1), DOWN(2), UP(3, 0), UP(4, 9, raft_term=1), UP(5, cluster_id=0xF0), UP(77), UP(7),
    ]  # fmt: skip
    shot = build.snapshot(readings)
    assert [unhealthy_reason(shot, row) for row in shot.rows if row.member is not None] == [
        "", "is down", "knows no leader", "follows 9 in term 1, unlike the others", "answers for cluster f0",
        "is not reachable: member 4d responds at its URL", "",
    ]  # fmt: skip


def test_leadership_goes_to_a_healthy_voter_with_little_lag() -> None:
    shot = at(seen(4, down=(2,)), {1: 100, 3: 80, 4: 90})
    assert getattr(transferee(shot), "name", "") == "n4"
    assert getattr(transferee(shot, prefer=(3,)), "name", "") == "n3"
    # A member ahead of the leader's last polled index ranks no higher than a member that is level with it.
    assert getattr(transferee(at(shot, {3: 100, 4: 105})), "name", "") == "n3"
    assert transferee(seen(2, down=(2,), leader=1)) is None


def test_computed_ids_match_a_real_etcd() -> None:
    """The IDs are from the log of a cluster in which n1 had two peer URLs and n2 had one."""
    n1 = membership.member_id(["http://127.0.0.1:2390", "http://127.0.0.1:2380"], "lab")
    n2 = membership.member_id(["http://127.0.0.1:2381"], "lab")
    assert (n1, n2) == (0x454D2D00DDA8999C, 0x8DE7689C441306FB)
    assert membership.cluster_id([n2, n1]) == 0xFE275099DC2A35F1
