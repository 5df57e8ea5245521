"""The steps and review text of node actions, and which providers offer them."""

import json
from dataclasses import replace
from typing import cast

import pytest

from etcdtui.errors import GuardRefused, NotOffered, UsageError
from etcdtui.model.cluster import ClusterState, EndpointRow, Reading, RunState
from etcdtui.model.notes import Topic
from etcdtui.ops.engine.action import Request, Scope
from etcdtui.ops.engine.executors import EXECUTORS
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.verifications import VERIFICATIONS
from etcdtui.ops.registry import ACTIONS, actions_for
from etcdtui.providers.base import Provider
from tests.ops.actions.nodes.planning import Bare
from tests.ops.reviews import live_names, review
from tests.ops.worlds import PlanningProvider, answer, member, node, picture, silent, simple, url
from tests.support.notes import note_lines

BY_ID = {a.id: a for a in ACTIONS}
NODE_ACTIONS = tuple(a for a in ACTIONS if a.group == "node")
"""Node actions need no options. The other actions have their own tests."""
RESERVED = {"j", "k", "h", "l", "g", "G", "u", "c", "p", "q", "?", ":", "/"}


def make(action: str, state: ClusterState, name: str = "") -> Plan:
    row = state.row_of_node(name) if name else None
    return BY_ID[action].plan(Request(state, PlanningProvider(), row, {}, "p1"))


def test_keys_and_ids_are_unique_and_avoid_reserved_keys() -> None:
    bound = [a.key for a in ACTIONS if a.key]
    assert len({a.id for a in ACTIONS}) == len(ACTIONS)
    assert len(set(bound)) == len(bound)
    assert not set(bound) & RESERVED
    keys = {a.id: a.key for a in ACTIONS}
    assert (
        keys.items()
        >= {
            "start-node": "s",
            "stop-node": "x",
            "restart-node": "r",
            "kill-node": "K",
            "start-all": "A",
            "stop-all": "X",
            "rolling-restart": "O",
            "upgrade": "U",
            "downgrade": "V",
        }.items()
    )


def test_read_only_mode_offers_no_mutating_actions() -> None:
    offered = actions_for(PlanningProvider(), read_only=False)
    assert offered == tuple(a for a in ACTIONS if a.offered(PlanningProvider()))
    assert {a.id for a in NODE_ACTIONS} <= {a.id for a in offered}
    assert not [a for a in actions_for(PlanningProvider(), read_only=True) if a.mutating]
    assert all(a.mutating for a in NODE_ACTIONS)


def test_provider_without_the_capability_is_not_offered_the_action() -> None:
    offered = {a.id for a in actions_for(cast(Provider, Bare()), read_only=False)}
    assert not offered & {a.id for a in NODE_ACTIONS}
    assert not offered & {"rolling-restart", "upgrade", "downgrade"}
    with pytest.raises(NotOffered):
        row = simple(3).row_of_node("n1")
        BY_ID["kill-node"].plan(Request(simple(3), cast(Provider, Bare()), row))


def _all_steps(plan: Plan) -> list[Step]:
    return [s for step in plan.steps for s in (step, step.undo) if s is not None]


@pytest.mark.parametrize("action", sorted(a.id for a in NODE_ACTIONS))
def test_plans_are_serializable_and_use_registered_names(action: str) -> None:
    down = (2,) if action.startswith("start") else ()
    plan = make(action, simple(3, down=down), "n2" if BY_ID[action].scope is Scope.NODE else "")
    assert Plan.from_json(json.loads(json.dumps(plan.to_json()))) == plan
    for step in _all_steps(plan):
        assert step.verb in EXECUTORS
        assert {g.name for g in step.guards} <= live_names()
        assert step.verify is not None and step.verify.name in VERIFICATIONS
        assert step.call
    assert (plan.id, plan.action, plan.cluster_name, plan.cluster_id) == ("p1", action, "lab", 0xC1)
    assert note_lines(plan)


@pytest.mark.parametrize(
    ("action", "down", "text"),
    [
        ("start-node", (), "n2 is already running (pid 4702)"),
        ("stop-node", (2,), "n2 is not running"),
        ("kill-node", (2,), "n2 is not running"),
        ("restart-node", (2,), "n2 is not running (start it)"),
        ("start-all", (), "lab: all nodes are already running"),
        ("stop-all", (1, 2, 3), "lab: no node runs"),
    ],
)
def test_action_on_a_node_in_the_wrong_state_is_a_usage_error(
    action: str, down: tuple[int, ...], text: str
) -> None:
    with pytest.raises(UsageError) as caught:
        make(action, simple(3, down), "n2" if BY_ID[action].scope is Scope.NODE else "")
    assert str(caught.value) == text


@pytest.mark.parametrize("action", ["start-all", "stop-all"])
def test_start_all_and_stop_all_require_nodes(action: str) -> None:
    with pytest.raises(UsageError, match="no nodes are known"):
        make(action, ClusterState("lab"))


@pytest.mark.parametrize("action", [a.id for a in ACTIONS if a.scope is Scope.NODE and a.group == "node"])
def test_node_action_requires_a_row_with_a_node(action: str) -> None:
    row = EndpointRow("http://10.0.0.1:2379", Reading(), member(1))
    verb = action.split("-")[0]
    with pytest.raises(UsageError, match=f"cannot {verb} n1: no node is known to run it"):
        BY_ID[action].plan(Request(simple(3), PlanningProvider(), row))
    with pytest.raises(UsageError, match="needs a node"):
        BY_ID[action].plan(Request(simple(3), PlanningProvider()))


def test_move_leader_requires_a_voter_that_is_not_the_leader() -> None:
    shot = simple(3)
    leads, other = shot.leader_row, next(r for r in shot.rows if r.member_id != shot.leader_id)
    action = BY_ID["move-leader"]
    plan = action.plan(Request(shot, PlanningProvider(), other, {}, "p1"))
    assert plan.steps[0].args.stored() == {"from": None, "target": other.member_id}
    assert all(verdict.ok for verdict in review(plan, shot))
    with pytest.raises(UsageError, match="leads already"):
        action.plan(Request(shot, PlanningProvider(), leads))
    with pytest.raises(UsageError, match="needs a member"):
        action.plan(Request(shot, PlanningProvider()))
    with pytest.raises(UsageError, match="no leader to transfer"):
        action.plan(Request(ClusterState("lab"), PlanningProvider(), other))


def test_review_warns_when_the_target_is_the_leader() -> None:
    text = " / ".join(note_lines(make("stop-node", simple(3), "n1")))
    assert "n1 is the leader: on SIGTERM it transfers leadership" in text
    assert "then 2 of 3 voters healthy, failure tolerance 0" in text
    text = " / ".join(note_lines(make("kill-node", simple(3), "n1")))
    assert "writes stop for about a second until a new one is elected" in text
    assert "no election is needed" in " / ".join(note_lines(make("kill-node", simple(3), "n2")))


def test_quorum_loss_is_the_first_consequence() -> None:
    assert note_lines(make("stop-node", simple(3, down=(3,)), "n2"))[0] == (
        "warning: then the cluster rejects writes"
    )


def test_restart_is_an_undoable_stop_followed_by_a_start() -> None:
    plan = make("restart-node", simple(3), "n2")
    assert [s.verb for s in plan.steps] == ["node.stop", "node.start"]
    assert plan.steps[0].undo is not None and plan.steps[0].undo.verb == "node.start"
    assert plan.member_ids == (2,)


def test_stop_all_stops_learners_first_and_the_leader_last() -> None:
    listed = (*(member(n) for n in (1, 2, 3)), member(4, learner=True))
    readings = {url(n): answer(n, 2, learner=n == 4) for n in (1, 2, 3, 4)}
    plan = make("stop-all", picture(listed, tuple(node(n) for n in (1, 2, 3, 4)), readings))
    assert [s.args.node for s in plan.steps] == ["n4", "n1", "n3", "n2"]
    assert plan.dangerous


def test_start_all_starts_stopped_nodes_and_waits() -> None:
    plan = make("start-all", simple(3, down=(1, 3)))
    assert [(s.verb, s.args.stored().get("node")) for s in plan.steps] == [
        ("node.start", "n1"),
        ("node.start", "n3"),
        ("wait", None),
    ]


def test_start_all_leaves_the_node_of_a_removed_member_alone() -> None:
    nodes = (node(1), node(2, RunState.STOPPED), node(9, RunState.STOPPED))
    plan = make("start-all", picture((member(1), member(2)), nodes, {url(1): answer(1), url(2): silent()}))
    assert [s.args.stored().get("node") for s in plan.steps] == ["n2", None]


def test_control_characters_in_names_are_sanitized() -> None:
    snapshot = simple(3)
    row = snapshot.row_of_node("n2")
    assert row is not None and row.node is not None and row.member is not None
    evil = replace(row, member=replace(row.member, name="\x1b[31mx"), node=replace(row.node, detail="\x07"))
    plan = BY_ID["stop-node"].plan(Request(snapshot, PlanningProvider(), evil, {}, "p1"))
    assert not any(ord(c) < 32 for text in (plan.title, *note_lines(plan)) for c in text)


FREE_HOST = node(9, RunState.STOPPED)
ALIASED = replace(node(1), name="etcd-a", other_names=("n1",))


@pytest.mark.parametrize(
    ("nodes", "advice"),
    [
        ((node(1), node(2), node(3), FREE_HOST), "start it again: `etcdtui start n1`"),
        ((ALIASED, node(2), node(3)), "start it again: `etcdtui start n1`"),
        ((replace(ALIASED, other_names=()), node(2), node(3)), "start it again: `etcdtui start etcd-a`"),
        (simple(down=(3,)).nodes, "start it and the other stopped members: `etcdtui start-all`"),
    ],
)
def test_advice_after_the_stop_of_one_node(nodes, advice):
    state = picture(simple().members, nodes, {url(n): answer(n) for n in (1, 2, 3)})
    notes = make("stop-node", state, nodes[0].name).notes
    assert [note.sentence() for note in notes if note.topic is Topic.START_AGAIN] == [advice]


def test_restart_of_an_unhealthy_member_is_refused_if_its_service_would_not_start(monkeypatch):
    def refuse():
        raise GuardRefused("the unit is masked")

    provider = PlanningProvider()
    start = provider.lifecycle.plan_start("n3")
    state = picture(
        simple().members, simple().nodes, {url(1): answer(1), url(2): answer(2), url(3): silent()}
    )
    request = Request(state, provider, state.row_of_node("n3"), {}, "p1")
    assert len(BY_ID["restart-node"].plan(request).steps) == 2

    monkeypatch.setattr(provider.lifecycle, "plan_start", lambda _node: replace(start, check=refuse))
    with pytest.raises(GuardRefused, match="masked"):
        BY_ID["restart-node"].plan(request)
