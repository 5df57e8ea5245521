"""Tests each guard's boundary cases: when it refuses, and whether the refusal can be overridden."""

from dataclasses import replace
from typing import Any

import pytest

from etcdtui.model.cluster import ClusterState, Member, Node, Reading, RunState, State
from etcdtui.model.location import Location
from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.answers import Pass, Refusal
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.preconditions import Precondition, current_answers
from etcdtui.ops.engine.safety.identity import identity_answers
from etcdtui.ops.engine.safety.transition import is_down, is_in_transition
from tests.ops.reviews import asked_before, evaluate, facts_of, review
from tests.ops.stored_args import check_args, step_args
from tests.ops.worlds import CLUSTER, NOW, answer, member, node, picture, silent, simple, url
from tests.support.fake import FakeProvider

NOBODY = ClusterState("lab", nodes=(node(1),))
DENIED = silent(State.NOT_PERMITTED, "permission denied")


def changed(state: ClusterState, **fields: Any) -> ClusterState:
    return replace(state, **fields)


def seen(readings: dict[int, Reading], states: dict[int, RunState] | None = None) -> ClusterState:
    """Return voters with these statuses. Their nodes are running unless `states` overrides that."""
    result = states or {}
    return picture(
        tuple(member(n) for n in readings),
        tuple(node(n, result.get(n, RunState.RUNNING)) for n in readings),
        {url(n): reading for n, reading in readings.items()},
    )


def planned(*verbs: str, members: tuple[int, ...] | None = (1, 2, 3)) -> Plan:
    steps = tuple(Step(step_args(verb, member=3, node="n3"), verb, verb) for verb in verbs)
    return Plan("p1", "test", "test", "lab", CLUSTER, steps, member_ids=(2, 3), members=members)


def test_cluster_checks_depend_on_steps_and_progress() -> None:
    def names(plan: Plan, done: int = 0) -> list[str]:
        return [answer.check for answer in identity_answers(plan, NOBODY, done)]

    always = ["same-cluster", "member-present"]
    assert names(planned("wait", "member.remove")) == [*always, "same-members"]
    # Once the plan has started, its own steps change the membership.
    assert names(planned("wait", "member.remove"), 1) == always
    assert names(planned("wait", "node.stop")) == always
    assert names(planned("member.remove", members=None)) == always
    plan = planned("node.stop", "member.remove", "wait")
    missing = [identity_answers(plan, simple(1), done)[1].reason for done in (1, 2)]
    assert missing == [
        "member 2, 3 is no longer in the member list",
        "member 2 is no longer in the member list",
    ]


def test_refusal_of_a_later_step_is_reported_before_the_first() -> None:
    """A dry run then shows the refusal, and a real run does not start at all."""
    older, running = (
        check_args("data-is-older", node="n3", reason="old"),
        check_args("node-running", node="n3"),
    )
    plan = planned("node.start", "node.start")
    plan = replace(plan, steps=(plan.steps[0], replace(plan.steps[1], guards=(running, older))))
    assert running.name not in [verdict.check for verdict in review(plan, simple(3))]
    assert [verdict.reason for verdict in review(plan, simple(3)) if not verdict.ok] == ["old"]
    assert [answer.check for answer in asked_before(plan, 1, simple(3))][-2:] == [running.name, older.name]


def test_review_lists_refusals_then_warnings_then_passes() -> None:
    verdicts = {
        "fine": Pass("fine", check="fine"),
        "warned": Pass("warned", warning=True, check="warned"),
        "refused": Refusal("refused", check="refused"),
        "silent": Pass("", check="silent"),
    }
    table = [Precondition("test", (), lambda _: verdicts.values(), is_live=True)]
    answers = current_answers(table, facts_of(planned(), Request(NOBODY, FakeProvider())))
    assert [answer.reason for answer in answers] == ["refused", "warned", "fine"]


def cluster_of(cluster_id: int | None, founds: int | None = None, place: str = "") -> CheckArgs:
    return check_args("same-cluster", cluster_id=cluster_id, founds=founds, place=place)


def of(name: str, members: list[int]) -> CheckArgs:
    return check_args(name, members=members)


def loss(*nodes: str, members: tuple[int, ...] = ()) -> CheckArgs:
    return check_args("quorum-after-loss", nodes=list(nodes), members=list(members), doing="stopping")


def aged(seconds: float, refresh: float = 1.0) -> ClusterState:
    return changed(simple(3), taken_at=NOW + seconds, refresh=refresh)


STRANGER = picture(
    (member(1), Member(2, "b", ("http://b:2380",)), member(3)),
    (node(1), node(3), Node("x", RunState.RUNNING)),
    {url(1): answer(1), url(3): answer(3)},
)
"""A cluster in which it is unknown whether node x runs the second member."""


@pytest.mark.parametrize(
    ("check", "state", "ok", "overridable", "reason"),
    [
        (cluster_of(CLUSTER), simple(3), True, False, "cluster ID matches the plan: c1"),
        (cluster_of(7), simple(3), False, False, "cluster ID mismatch: the plan is for 7, the endpoints bel"),
        (cluster_of(7, CLUSTER), simple(3), True, False, "cluster c1 is the one that the plan creates"),
        (cluster_of(None), simple(3), True, False, ""),
        (cluster_of(7), NOBODY, True, False, "cluster ID unknown: no endpoint is responding"),
        (cluster_of(CLUSTER, place="a"), changed(simple(3), location=Location(uid="b")),
         False, False, "the plan is for another cluster named lab"),
        (cluster_of(CLUSTER, place="a"), changed(simple(3), location=Location(uid="a")),
         True, False, "cluster ID matches"),
        (cluster_of(CLUSTER, place="a"), simple(3), True, False, "cluster ID matches"),
        (cluster_of(CLUSTER), changed(simple(3), location=Location(uid="b")),
         True, False, "cluster ID matches"),
        (of("member-present", []), simple(3), True, False, ""),
        (of("member-present", [2]), NOBODY, True, False, "the member list is not known"),
        (of("member-present", [2, 3]), simple(3), True, False, "all affected members are in the member list"),
        (of("member-present", [2, 9]), simple(3), False, False, "member 9 is no longer in the member list"),
        (of("same-members", [1, 2, 3]), simple(3), True, False, ""),
        (of("same-members", [1, 2]), NOBODY, True, False, ""),
        (of("same-members", [1, 2]), changed(simple(3), members_error="no answer"), True, False, ""),
        (of("same-members", [1, 2, 9]), simple(3), False, False,
         "the membership has changed since the plan was made: n3 is new, 9 is gone"),
        (check_args("node-running", node="n9"), changed(simple(3), provider_error="no route"),
         False, False, "the nodes could not be listed: no route"),
        (loss("n3"), simple(3), True, False, "without n3, 2 of 3 voters are healthy, failure tolerance 0"),
        (loss("n2", "n3"), simple(3, down=(3,)), False, True,
         "stopping n2 and n3 would leave 1 of 3 voters healthy, quorum is 2"),
        (loss("n2"), seen({1: answer(1), 2: answer(2), 3: silent()}), False, True,
         "stopping n2 would leave 1 of 3 voters healthy, quorum is 2"),
        (loss("n3", "n2"), seen({1: answer(1), 2: answer(2), 3: silent()}), False, True,
         "stopping n2 and n3 would leave 1 of 3 voters healthy, quorum is 2; n3 is down but may still vote"),
        (loss("n2"), aged(5.0), True, False, "without n2"),
        (loss("n2"), aged(5.1), False, False, "quorum unknown: the last status is 5 s old, no endpoint was"),
        (loss("n2"), aged(20.0, 10.0), True, False, "without n2"),
        (loss("n2"), aged(21.0, 10.0), False, False, "quorum unknown: the last status is 21 s old"),
        (loss("n2"), changed(simple(3), members_known=False), False, True,
         "quorum unknown: the member list could not be read: no endpoint returned it"),
        (loss("n2"), changed(simple(3), members_known=False, members_error="refused"), False, True,
         "quorum unknown: the member list could not be read: refused"),
        (loss("x"), STRANGER, False, True, "x runs, but its member is unknown: it may be a voter"),
        (loss("x"), changed(STRANGER, rows=tuple(
            replace(r, node=Node("x", RunState.STOPPED)) if r.node and r.node.name == "x" else r
            for r in STRANGER.rows)), True, False, "no voter is affected"),
    ],
)  # fmt: skip
def test_guard_boundary_cases(
    check: CheckArgs, state: ClusterState, ok: bool, overridable: bool, reason: str
) -> None:
    verdict = evaluate(check, state)
    assert (verdict.ok, verdict.overridable) == (ok, overridable), verdict.reason
    assert verdict.reason.startswith(reason) and bool(verdict.reason) == bool(reason), verdict.reason
    if "may still vote" not in reason:
        assert "may still vote" not in verdict.reason


OFF, RUNS = RunState.STOPPED, RunState.RUNNING


@pytest.mark.parametrize(
    ("state", "down"),
    [
        (simple(3), False),
        (simple(3, down=(3,)), True),
        (seen({1: answer(1), 2: answer(2), 3: silent()}), False),
        (seen({1: answer(1), 2: answer(2), 3: DENIED}, {3: OFF}), False),
        (seen({1: silent(), 2: answer(2, 0), 3: silent()}, {1: OFF}), False),
        (seen({1: silent(), 2: silent(), 3: silent()}, {1: OFF, 2: OFF}), True),
        (seen({1: silent(), 2: answer(2, 0), 3: silent()}, {1: OFF, 2: OFF}), False),
        (seen({1: silent(), 2: silent(), 3: silent(State.UNKNOWN)}, {1: OFF, 2: OFF}), False),
    ],
)
def test_voter_is_down_only_if_it_certainly_cannot_vote(state: ClusterState, down: bool) -> None:
    row = state.row_of_member(3)
    assert row is not None
    assert is_down(state, row) is down


WITH_LEARNER = picture(
    (member(1), member(2), member(3), replace(member(4), is_learner=True)),
    (node(1), node(2, OFF), node(3, OFF), node(4)),
    {url(1): answer(1, 0), url(2): silent(), url(3): silent(), url(4): silent()},
)
UNSTARTED = Member(3, "", ("http://10.0.0.3:2380",))


@pytest.mark.parametrize(
    ("state", "temporary"),
    [
        (simple(3), False),
        (simple(3, down=(3,)), False),
        (changed(simple(3), members_error="no answer"), True),
        (changed(simple(3), members_known=False, members_error="no answer"), True),
        (changed(simple(3), members_known=False, members_denied=True), False),
        (changed(simple(3, down=(1, 2, 3)), members_error="no answer"), False),
        (seen({1: answer(1), 2: answer(2), 3: silent()}), True),
        (seen({1: answer(1), 2: answer(2), 3: silent()}, {3: RunState.STARTING}), False),
        # An election with no leader: first all members respond, then one is stopped, then two.
        (seen({1: answer(1, 0), 2: answer(2, 0), 3: answer(3, 0)}), True),
        (seen({1: answer(1, 0), 2: answer(2, 0), 3: silent()}, {3: OFF}), True),
        (seen({1: answer(1, 0), 2: silent(), 3: silent()}, {2: OFF, 3: OFF}), False),
        # A member is starting; a member never started; all node states are unknown.
        (seen({1: answer(1, 0), 2: silent(), 3: silent()}, {2: RunState.STARTING, 3: OFF}), True),
        (picture((member(1), UNSTARTED), (node(1),), {url(1): answer(1, 0)}), False),
        (seen({1: silent(), 2: silent(), 3: silent()}, dict.fromkeys((1, 2, 3), RunState.UNKNOWN)), False),
        # Two voters are stopped, and a learner is about to respond.
        (WITH_LEARNER, True),
        # Some members have already elected n2; a different member responds at the third URL.
        (seen({1: answer(1, 2, 6), 2: answer(2, 2, 6), 3: answer(3, 1, 5)}), True),
        (seen({1: answer(1), 2: answer(2), 3: answer(7, 1, 4)}), False),
    ],
)
def test_temporary_refusals_are_recognized(state: ClusterState, temporary: bool) -> None:
    assert is_in_transition(state) is temporary
