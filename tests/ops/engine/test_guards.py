"""Tests the guards' messages, and that no guard allows a loss of quorum."""

import json
from dataclasses import replace

import pytest
from hypothesis import assume, given, settings
from hypothesis import strategies as st

from etcdtui.errors import UsageError
from etcdtui.model.cluster import ClusterState, Member, Node, RunState, State
from etcdtui.ops.engine.action import Action, Request, Scope
from etcdtui.ops.engine.answers import Answer
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.engine.safety.transition import is_in_transition
from etcdtui.ops.registry import ACTIONS
from tests.model import build
from tests.ops.reviews import evaluate, review
from tests.ops.stored_args import check_args
from tests.ops.worlds import (
    NOW,
    PlanningProvider,
    World,
    answer,
    member,
    node,
    picture,
    silent,
    simple,
    url,
    worlds,
)

BY_ID = {a.id: a for a in ACTIONS}


def stopping(state: ClusterState, *numbers: int) -> Answer:
    args = {"members": list(numbers), "nodes": [f"n{n}" for n in numbers], "doing": "stopping"}
    return evaluate(check_args("quorum-after-loss", args), state)


def make(action: str, state: ClusterState, node_name: str = "") -> Plan:
    row = state.row_of_node(node_name) if node_name else None
    return BY_ID[action].plan(Request(state, PlanningProvider(), row, {}, "p1"))


# -- properties ----------------------------------------------------------------------------


@settings(max_examples=200, deadline=None)
@given(
    worlds(),
    st.sampled_from([a for a in ACTIONS if a.group == "node" and not a.id.startswith("start")]),
    st.data(),
)
def test_no_accepted_plan_breaks_quorum(world: World, action: Action, data: st.DataObject) -> None:
    """For any observed state, a plan that passes without an override keeps a working cluster working."""
    row = data.draw(st.sampled_from(world.state.rows)) if action.scope is Scope.NODE else None
    try:
        plan = action.plan(Request(world.state, PlanningProvider(), row, {}, "p1"))
    except UsageError:
        assume(False)
    assert Plan.from_json(json.loads(json.dumps(plan.to_json()))) == plan
    accepted = all(answer.ok for answer in review(plan, world.state))
    lost = {int(step.args.node[1:]) for step in plan.steps if step.verb in ("node.stop", "node.kill")}
    if accepted and len(world.voting) >= world.quorum:
        assert len(world.voting - lost) >= world.quorum


@settings(max_examples=200, deadline=None)
@given(st.integers(1, 7), st.data())
def test_quorum_guard_is_exact_when_all_states_are_known(count: int, data: st.DataObject) -> None:
    """It refuses exactly if quorum would be lost, or a live member is stopped after quorum is lost."""
    numbers = list(range(1, count + 1))
    down = data.draw(st.sets(st.sampled_from(numbers)))
    lost = data.draw(st.sets(st.sampled_from(numbers), min_size=1))
    verdict = stopping(simple(count, tuple(down)), *sorted(lost))
    alive = set(numbers) - down
    quorum = count // 2 + 1
    healthy = alive if len(alive) >= quorum else set()
    assert verdict.ok == (len(healthy - lost) >= quorum or not (lost & alive))
    assert verdict.ok or verdict.overridable
    if not verdict.ok:
        figures = f"would leave {len(healthy - lost)} of {count} voters healthy, quorum is {quorum}"
        assert figures in verdict.reason


# -- quorum messages -----------------------------------------------------------------------


def test_refusal_includes_the_voter_counts() -> None:
    verdict = stopping(simple(3, down=(3,)), 2)
    assert not verdict.ok
    assert verdict.overridable
    assert verdict.reason == "stopping n2 would leave 1 of 3 voters healthy, quorum is 2"


def test_safe_stop_reports_the_remaining_voters() -> None:
    verdict = stopping(simple(3), 2)
    assert (verdict.ok, verdict.reason) == (
        True,
        "without n2, 2 of 3 voters are healthy, failure tolerance 0",
    )


def test_live_member_is_not_stopped_after_quorum_is_lost() -> None:
    verdict = stopping(simple(3, down=(2, 3)), 1)
    assert not verdict.ok
    assert "already lost: 0 of 3" in verdict.reason


def test_member_that_is_already_down_may_be_stopped() -> None:
    assert stopping(simple(3, down=(2, 3)), 2).ok


def test_refusal_is_temporary_if_the_next_poll_may_differ() -> None:
    members, nodes = tuple(member(n) for n in (1, 2, 3)), tuple(node(n) for n in (1, 2, 3))
    well = {url(n): answer(n) for n in (1, 2, 3)}
    assert not is_in_transition(picture(members, nodes, well))
    # n1 and n2 were polled before the election, and n3 after it or just before it learned the leader.
    for late in (answer(3, 3, 6), answer(3, 0)):
        assert is_in_transition(picture(members, nodes, {**well, url(3): late}))
    unread = picture(members, nodes, well, known=False)
    assert is_in_transition(replace(unread, members_error="no endpoint answers"))
    assert not is_in_transition(replace(unread, members_error="root alone may", members_denied=True))
    # An endpoint of another cluster and a stopped node are not temporary conditions.
    assert not is_in_transition(picture(members, nodes, {**well, url(3): answer(3, 3, 9, cluster=7)}))
    ended = (*nodes[:2], node(3, RunState.STOPPED))
    assert not is_in_transition(picture(members, ended, {**well, url(3): silent()}))


def test_no_member_is_stopped_during_an_election() -> None:
    """All three members briefly look unhealthy, and each running member is needed."""
    state = picture(
        tuple(member(n) for n in (1, 2, 3)),
        (node(1, RunState.STOPPED), node(2), node(3)),
        {url(1): silent(), url(2): answer(2, 0, 6), url(3): answer(3, 0, 6)},
    )
    assert not stopping(state, 2).ok


def test_no_member_is_stopped_if_the_console_is_cut_off() -> None:
    state = picture(
        tuple(member(n) for n in (1, 2, 3)),
        tuple(node(n) for n in (1, 2, 3)),
        {url(n): silent() for n in (1, 2, 3)},
    )
    verdict = stopping(state, 2)
    assert not verdict.ok
    assert "n2 is down but may still vote" in verdict.reason


def test_unresponsive_running_member_may_still_vote() -> None:
    state = picture(
        tuple(member(n) for n in (1, 2, 3)),
        (node(1), node(2), node(3, RunState.STOPPED)),
        {url(1): answer(1, 0), url(2): silent(), url(3): silent()},
    )
    verdict = stopping(state, 2)
    assert (verdict.ok, verdict.overridable) == (False, True)
    assert "n2 is down but may still vote" in verdict.reason


def test_first_member_waiting_for_its_peers_may_be_stopped() -> None:
    state = picture(
        tuple(member(n) for n in (1, 2, 3)),
        (node(1), node(2, RunState.STOPPED), node(3, RunState.STOPPED)),
        {url(n): silent() for n in (1, 2, 3)},
    )
    assert stopping(state, 1).ok


def test_frozen_member_counts_as_down() -> None:
    state = picture(
        tuple(member(n) for n in (1, 2, 3)),
        (node(1), node(2, RunState.FROZEN), node(3, RunState.STOPPED)),
        {url(1): answer(1, 1), url(2): silent(), url(3): silent()},
    )
    assert stopping(state, 2).ok
    assert not stopping(state, 1).ok


def test_members_that_deny_access_are_not_counted_as_down() -> None:
    state = picture(
        tuple(member(n) for n in (1, 2, 3)),
        tuple(node(n) for n in (1, 2, 3)),
        {url(n): silent(State.NOT_PERMITTED) for n in (1, 2, 3)},
    )
    assert not stopping(state, 1).ok


def test_stopping_the_only_member_needs_override() -> None:
    verdict = stopping(simple(1), 1)
    assert (verdict.ok, verdict.overridable) == (False, True)
    assert verdict.reason == "stopping n1 would leave 0 of 1 voters healthy, quorum is 1"


def test_stopping_a_learner_does_not_affect_quorum() -> None:
    listed = (member(1), member(2, learner=True))
    state = picture(listed, (node(1), node(2)), {url(1): answer(1), url(2): answer(2, learner=True)})
    assert stopping(state, 2).ok


def test_without_a_member_list_nothing_is_allowed() -> None:
    state = picture((), (node(1),), {url(1): answer(1)}, known=False)
    verdict = stopping(replace(state, members_error="permission denied"), 1)
    assert (verdict.ok, verdict.overridable) == (False, True)
    assert "quorum unknown: the member list could not be read" in verdict.reason
    assert "permission denied" in verdict.reason


@pytest.mark.parametrize("paused", [True, False])
def test_stale_statuses_are_refused(paused: bool) -> None:
    verdict = stopping(replace(simple(3), taken_at=NOW + 30, paused=paused), 2)
    assert (verdict.ok, verdict.overridable) == (False, False)
    assert "30 s old" in verdict.reason
    assert ("paused" in verdict.reason) == paused


def test_running_node_with_unknown_member_may_be_a_voter() -> None:
    stranger = replace(node(9), peer_urls=(), client_urls=(), member_name="?")
    listed = tuple(member(n) for n in (1, 2, 3))
    state = picture(listed, (node(1), node(2), stranger), {url(n): answer(n) for n in (1, 2, 3)})
    assert not evaluate(check_args("quorum-after-loss", members=[], nodes=["n9"]), state).ok
    complete = picture(listed, (node(1), node(2), node(3), stranger), {url(n): answer(n) for n in (1, 2, 3)})
    assert evaluate(check_args("quorum-after-loss", members=[], nodes=["n9"]), complete).ok


def test_quorum_guard_finds_a_node_that_was_renamed_after_planning() -> None:
    nodes = (replace(node(1), alias="seed"), node(2))
    state = picture((member(1), member(2)), nodes, {url(n): answer(n) for n in (1, 2)})
    assert not evaluate(check_args("quorum-after-loss", nodes=["seed"]), state).ok


# -- other guards --------------------------------------------------------------------------


def test_plan_is_bound_to_its_cluster_and_members() -> None:
    plan = make("stop-node", simple(3), "n2")
    assert all(v.ok for v in review(plan, simple(3)))
    foreign = picture((member(2),), (), {url(2): answer(2, 2, cluster=0xF0)})
    other = next(v for v in review(plan, foreign) if v.check == "same-cluster")
    assert (other.ok, other.overridable) == (False, False)
    assert "c1" in other.reason and "f0" in other.reason
    gone = picture((member(1), member(3)), (node(2),), {url(n): answer(n) for n in (1, 3)})
    verdict = next(v for v in review(plan, gone) if v.check == "member-present")
    assert (verdict.ok, verdict.overridable) == (False, False)


@pytest.mark.parametrize(
    ("name", "state", "ok"),
    [
        ("node-running", RunState.RUNNING, True),
        ("node-running", RunState.FROZEN, True),
        ("node-running", RunState.STOPPED, False),
        ("node-running", RunState.FAILED, False),
        ("node-stopped", RunState.STOPPED, True),
        ("node-stopped", RunState.FAILED, True),
        ("node-stopped", RunState.STARTING, False),
        ("node-running", RunState.UNKNOWN, True),
    ],
)
def test_node_guards(name: str, state: RunState, ok: bool) -> None:
    snapshot = picture((member(1),), (node(1, state),), {})
    assert evaluate(check_args(name, node="n1"), snapshot).ok is ok
    assert not evaluate(check_args(name, node="n7"), snapshot).ok


def test_node_listing_error_is_quoted_and_sanitized() -> None:
    state = ClusterState("lab", provider_error="no route\x1b[0m to host")
    verdict = evaluate(check_args("node-running", node="n1"), state)
    assert "no route" in verdict.reason
    assert "\x1b" not in verdict.reason


def test_unknown_guard_refuses() -> None:
    assert not evaluate(check_args("no-such-guard"), simple(3)).ok


def test_member_name_is_sanitized_in_the_reason() -> None:
    listed = (Member(1, "\x1b[31mred", (), (url(1),)),)
    verdict = stopping(picture(listed, (), {url(1): answer(1)}), 1)
    assert not verdict.ok
    assert "\x1b" not in verdict.reason


def test_responding_member_is_not_down_even_if_its_node_is_listed_as_stopped() -> None:
    listed = tuple(member(n) for n in (1, 2, 3))
    nodes = tuple(node(n, RunState.STOPPED) for n in (1, 2, 3))
    state = picture(listed, nodes, {url(1): answer(1), url(2): answer(2), url(3): silent()})
    assert not stopping(state, 2).ok


def test_node_states_are_not_trusted_after_a_provider_error() -> None:
    state = picture(
        tuple(member(n) for n in (1, 2, 3)),
        tuple(node(n, RunState.STOPPED) for n in (1, 2, 3)),
        {url(n): silent() for n in (1, 2, 3)},
    )
    assert stopping(state, 1).ok
    assert not stopping(replace(state, provider_error="no route to host"), 1).ok


def test_outdated_member_list_is_not_trusted() -> None:
    verdict = stopping(replace(simple(3), members_error="permission denied"), 2)
    assert (verdict.ok, verdict.overridable) == (False, True)
    assert "the member list is outdated" in verdict.reason
    # If no endpoint responds, the list cannot be refreshed, and a stopped member is down regardless.
    assert stopping(replace(simple(3, down=(1, 2, 3)), members_error="no endpoint answers"), 2).ok


def test_teardown_names_the_members_it_would_leave_behind() -> None:
    three = [build.member(number) for number in (1, 2, 3)]
    peers = [item.peer_urls[0] for item in three]
    running = [build.node(1), build.node(2)]

    def said(args: dict[str, list[str]], nodes: list[Node]) -> tuple[bool, bool, str]:
        shot = build.snapshot([build.up(number) for number in (1, 2, 3)], three, nodes)
        verdict = evaluate(check_args("no-other-cluster", args), shot)
        return verdict.ok, verdict.overridable, verdict.reason

    foreign = "another cluster is already running there, with unknown members {}"
    later = f"{foreign.format('n3')}; if they were added later, add them to `members` in the profile"
    left = f"n3 ({peers[2]}) is also a member, and {{}}: it would keep running without a quorum: {{}}"
    unknown, remove = (
        "its node is not managed by this profile",
        "remove it first, or add its host to the profile",
    )
    silent, bring = (
        "may run on n3, whose state is unknown",
        "make that host reachable, or remove the member first",
    )
    none: list[str] = []
    for args, nodes, reason in (
        ({"peers": peers[:2]}, running, later),
        ({"peers": none, "grown": none}, running, foreign.format("n1, n2, n3")),
        ({"peers": peers[:2], "grown": none}, running, left.format(unknown, remove)),
        (
            {"peers": peers[:2], "grown": none},
            [*running, build.node(3, RunState.UNKNOWN)],
            left.format(silent, bring),
        ),
    ):
        assert said(args, nodes) == (False, False, reason)
    assert said({"peers": peers[:2], "grown": peers[2:]}, running)[0]


@pytest.mark.parametrize(
    ("states", "listed", "ok"),
    [
        ((State.DOWN, State.DOWN, State.DOWN), False, True),
        ((State.DOWN, State.DOWN, State.DOWN), True, True),
        ((None, State.DOWN, State.DOWN), True, True),
        ((None, None, State.DOWN), True, False),
        ((None, State.NOT_PERMITTED, State.DOWN), True, False),
        ((State.NOT_PERMITTED,) * 3, False, False),
    ],
)
@pytest.mark.parametrize("leader", [0, 1])
def test_bootstrap_is_not_undone_if_its_cluster_may_be_serving(
    states: tuple[State | None, ...], listed: bool, ok: bool, leader: int
) -> None:
    """A member that responds (None) has joined its cluster, even during an election (no leader)."""
    state = picture(
        tuple(member(n) for n in (1, 2, 3)) if listed else (),
        tuple(node(n) for n in (1, 2, 3)),
        {url(n): silent(s) if s else answer(n, leader) for n, s in enumerate(states, 1)},
        known=listed,
    )
    verdict = evaluate(check_args("serves-nobody"), state)
    assert verdict.ok is ok, verdict.reason
    assert ok or verdict.overridable
