"""Plans of the membership actions: step order, review text and refusals."""

import json
import re
from dataclasses import replace
from typing import Any, cast

import pytest

from etcdtui.errors import GuardRefused, ManagedElsewhere, NodeError, UsageError
from etcdtui.model.cluster import ClusterState, Member, RunState
from etcdtui.model.state.membership import initial_cluster, joining_flags
from etcdtui.ops.actions.members import steps
from etcdtui.ops.engine import resume
from etcdtui.ops.engine.action import Request, prompts
from etcdtui.ops.engine.executors import EXECUTORS
from etcdtui.ops.engine.plan import Plan, Step, bind_member
from etcdtui.ops.engine.records.store import StepState, StepStatus, StoredPlan
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.ops.engine.verifications import VERIFICATIONS, run_check
from etcdtui.providers import process_identity
from etcdtui.providers.base import Provider
from etcdtui.providers.parts.hosts import HostAccess
from etcdtui.providers.parts.nodes import NewNode
from tests.ops.actions.members.planning import BY_ID, JOIN, make, said, verbs, world
from tests.ops.actions.nodes.planning import Bare
from tests.ops.random_worlds import GrowingProvider, Seat, World, client, peer
from tests.ops.reviews import evaluate, live_names, review
from tests.ops.stored_args import check_args, step_args
from tests.ops.worlds import shown, simple, stubs
from tests.support.notes import note_lines

KEYS = {
    "add-member": "a", "promote": "P", "remove-member": "D", "replace-member": "R",
    "update-peer-urls": "E", "scale": "S", "change-address": "",
}  # fmt: skip


COMPARE = "hash.compare"


def test_keys_are_as_documented() -> None:
    assert {a.id: a.key for a in BY_ID.values()} == KEYS


@pytest.mark.parametrize(
    "plan",
    [
        make("add-member", world(3)),
        make("add-member", world(3), voter=True),
        make("add-member", world(3), peer_urls="http://h9:2380,http://h10:2380"),
        make("promote", world(3, learner=9), "n9"),
        make("remove-member", world(3), "n1"),
        make("replace-member", world(3, 3), "n3"),
        make("update-peer-urls", world(3), "n2", peer_urls="https://h2:2380"),
        make("scale", world(1), voters=5),
        make("scale", world(5, 2), voters=3),
    ],
    ids=lambda plan: plan.title,
)
def test_plans_are_serializable_and_use_registered_names(plan: Plan) -> None:
    assert Plan.from_json(json.loads(json.dumps(plan.to_json()))) == plan
    for step in (s for planned in plan.steps for s in (planned, planned.undo) if s is not None):
        assert step.verb in EXECUTORS
        assert {g.name for g in step.guards} <= live_names()
        assert step.verify is None or step.verify.name in VERIFICATIONS
        assert step.call
    assert note_lines(plan)


# -- joining -------------------------------------------------------------------------------


def test_member_joins_as_a_learner_with_its_node() -> None:
    plan = make("add-member", world(3))
    assert verbs(plan) == [*JOIN, COMPARE]
    urls = ["http://10.0.0.51:2380"]
    assert plan.steps[1].args.stored() == {"member": None, "peer_urls": urls, "learner": True, "node": "n51"}
    assert not plan.dangerous
    # At every stage, undo removes the member before it retires the node.
    undo = [s.undo.verb if s.undo else "" for s in plan.steps]
    assert undo == ["", "member.remove", "node.retire", "member.remove", "", "member.remove", "", ""]


class Hosts(GrowingProvider, stubs(HostAccess)):
    """A provider with a fixed list of available hosts."""

    def available_nodes(self) -> tuple[NewNode, ...]:
        return self.propose_nodes(2)

    def take_hosts(self, texts, peer_urls=()):
        return [text.rpartition("@")[2] for text in texts]

    def plan_drop_host(self, node):
        return shown(f"drop {node}")

    def has_profile(self):
        return True


class UnlistedHosts(Hosts):
    """The profile lists none of the available hosts."""

    def unlisted_entry(self, node):
        return f"root@{node}"

    def plan_add_host(self, text):
        return shown(f"add {text}")


def test_free_host_and_the_name_of_its_member_can_be_chosen() -> None:
    add = BY_ID["add-member"].plan
    plan = add(Request(world(3), Hosts(), None, {"node": "n52", "name": "etcd-d"}))
    prepared = next(step for step in plan.steps if step.verb == "node.prepare")
    assert prepared.args.stored() == {
        "member": None, "peer_urls": [peer(52)], "node": "n52",
        "peer_url": peer(52), "client_url": client(52), "member_name": "etcd-d",
    }  # fmt: skip
    form = prompts(BY_ID["add-member"], Request(world(3), Hosts()))
    assert next(field.choices for field in form if field.name == "node") == ("n51", "n52")
    for given, text in (
        ({"node": "n1"}, "n1 already runs the member n1"),
        ({"node": "n51,n52"}, "--node names 2 hosts, but the plan needs 1"),
        ({"name": "n1"}, "a member n1 already exists"),
        ({"name": "a=b"}, "is not allowed in --initial-cluster"),
        ({"node": "n51", "peer_urls": peer(51)}, "--node cannot be used with --peer-urls"),
    ):
        with pytest.raises((UsageError, NodeError), match=re.escape(text)):
            add(Request(world(3), Hosts(), None, given))
    with pytest.raises(UsageError, match="nodes and members are named automatically"):
        make("add-member", world(3), node="n51")


def added(plan: Plan, member: int) -> Plan:
    """Return the plan after etcd has assigned the new member's ID."""
    return replace(plan, steps=bind_member(plan.steps, plan.steps[1].args.stored()["peer_urls"], member))


def test_undo_runs_a_shared_undo_step_only_once() -> None:
    plan = added(make("add-member", world(3)), 4)
    states = (*[StepState(StepStatus.DONE)] * 6, StepState(StepStatus.RUNNING), StepState())
    left = InterruptedPlan(StoredPlan(plan, states, "lab", "paper", process_identity.current(), {}, ""), "")
    back = resume.undo_plan(left, world(4), "p2")
    assert verbs(back) == ["member.remove n51", "node.retire n51"]


def test_impossible_undo_suggests_the_next_command() -> None:
    plan = make("add-member", world(3))
    assert [step.verb for step in plan.steps[:2]] == ["wait", "member.add"]
    for begun in (StepStatus.PENDING, StepStatus.RUNNING):
        states = (StepState(begun), *[StepState()] * (len(plan.steps) - 1))
        left = InterruptedPlan(
            StoredPlan(plan, states, "lab", "paper", process_identity.current(), {}, ""), ""
        )
        with pytest.raises(UsageError, match="nothing was changed yet") as caught:
            resume.undo_plan(left, world(3), "p2")
        assert caught.value.advice == "finish it with `etcdtui resume p1`, or dismiss it: `etcdtui forget p1`"
    gone = make("remove-member", world(3), "n3")
    states = (
        StepState(StepStatus.DONE),
        StepState(StepStatus.RUNNING),
        *[StepState()] * (len(gone.steps) - 2),
    )
    left = InterruptedPlan(StoredPlan(gone, states, "lab", "paper", process_identity.current(), {}, ""), "")
    with pytest.raises(UsageError, match=r"nothing of 'remove n3' can be undone") as caught:
        resume.undo_plan(left, world(3), "p2")
    assert caught.value.advice == "finish it with `etcdtui resume p1`, or dismiss it: `etcdtui forget p1`"


def test_repeated_steps_are_undone_in_reverse_order_of_their_first_run() -> None:
    """A restarted bootstrap repeats its first steps, but undo must still stop etcd before it archives the
    data.
    """
    one, two, three = (
        Step(step_args("found.do", piece=n), n, n, undo=Step(step_args("found.do", piece=f"undo {n}"), n, n))
        for n in ("places", "files", "start")
    )
    plan = replace(make("add-member", world(3)), steps=(one, two, three))
    states = (StepState(StepStatus.DONE), StepState(StepStatus.FAILED), StepState())
    entry = StoredPlan(
        plan, states, "lab", "paper", process_identity.current(), {}, "", before=(one, two, three)
    )
    back = resume.undo_plan(InterruptedPlan(entry, ""), world(3), "p2")
    assert [s.args.piece for s in back.steps] == ["undo start", "undo files", "undo places"]


def test_resume_continues_after_a_completed_removal() -> None:
    plan = make("remove-member", world(3), "n3")
    states = (StepState(StepStatus.DONE), StepState(StepStatus.RUNNING), *[StepState()] * 2)
    left = InterruptedPlan(StoredPlan(plan, states, "lab", "paper", process_identity.current(), {}, ""), "")
    rest = resume.finish_plan(left, world(2), "p2")
    assert [s.verb for s in rest.steps] == ["wait", "node.stop", "node.retire"]
    assert rest.member_ids == ()
    again = resume.finish_plan(left, world(3), "p2")
    assert [s.verb for s in again.steps] == ["member.remove", "node.stop", "node.retire"]
    assert again.member_ids == (3,)


def test_resume_restarts_a_node_that_has_exited() -> None:
    plan = added(make("add-member", world(3)), 9)
    states = (*[StepState(StepStatus.DONE)] * 4, StepState(StepStatus.FAILED), *[StepState()] * 3)
    left = InterruptedPlan(StoredPlan(plan, states, "lab", "paper", process_identity.current(), {}, ""), "")
    seats = [*(Seat(n, n) for n in (1, 2, 3)), Seat(9, 51, True, True, False, "silent", RunState.FAILED)]
    rest = resume.finish_plan(left, World(seats, "3.5.1", 1).state(), "p2")
    assert [s.verb for s in rest.steps] == ["node.start", "wait", "member.promote", "wait", COMPARE]


def test_adding_a_voter_directly_is_dangerous_and_warns() -> None:
    plan = make("add-member", world(1), voter=True)
    assert verbs(plan) == [*JOIN[:4], "wait", COMPARE]
    assert plan.dangerous
    assert "warning: the cluster rejects writes until the second voter has started" in said(plan)
    refused = [v for v in review(plan, world(1)) if not v.ok]
    assert [v.overridable for v in refused] == [True]
    assert "adding n51 as a voter would leave 1 of 2 voters healthy" in refused[0].reason
    with pytest.raises(UsageError, match=r"learners require etcd 3.4 or newer \(add a voter: --voter\)"):
        make("add-member", world(3, version="3.3.27"))
    assert all(v.ok for v in review(make("add-member", world(3, version="3.3.27"), voter=True), world(3)))


def test_plan_waits_for_a_recently_connected_member() -> None:
    """A member that has been connected for only 2 s causes no refusal. The step before the addition waits."""
    shot = world(3)
    rows = tuple(
        replace(r, reading=replace(r.reading, answering_since=shot.taken_at - 2)) if r.name == "n2" else r
        for r in shot.rows
    )
    young = replace(shot, rows=rows)
    plan = make("add-member", young)
    verdicts = review(plan, young)
    assert all(v.ok for v in verdicts)
    assert any("3.0 s to go: the plan will wait" in v.reason for v in verdicts)
    check = plan.steps[0].verify
    assert check is not None
    assert (run_check(check, young).done, run_check(check, young).lost) == (False, False)
    assert run_check(check, shot).done
    assert run_check(check, world(3, 3)).lost


@pytest.mark.parametrize(
    ("given", "text"),
    [
        (
            "10.0.0.9:2380",
            "--peer-urls: '10.0.0.9:2380' is not a peer URL (http://HOST:PORT or https://HOST:PORT)",
        ),
        ("http://h:2380/x", "is not a peer URL"),
        (",", "no peer URL was given"),
    ],
)
def test_invalid_peer_urls_are_rejected(given: str, text: str) -> None:
    with pytest.raises(UsageError) as caught:
        make("add-member", world(3), peer_urls=given)
    assert text in str(caught.value)


def test_join_flags_are_shown_for_an_externally_started_member() -> None:
    members = [
        Member(1, "a", ("http://a:2380", "http://a2:2380")),
        Member(2, "a", ("http://b:2380",)),
        Member(3, "", ("http://c:2380",)),
        Member(0xABC, "x=y", ("http://d:2380",)),
        Member(5, "", ("http://new:2380",), is_learner=True),
    ]
    assert initial_cluster(members, "n9", ["http://new:2380"]) == {
        "n9": "http://new:2380", "a": "http://a:2380,http://a2:2380", "2": "http://b:2380",
        "3": "http://c:2380", "abc": "http://d:2380",
    }  # fmt: skip
    assert joining_flags(members[:1], "n9", ["http://new:2380"]) == (
        "--name n9 --initial-advertise-peer-urls http://new:2380 --initial-cluster "
        "a=http://a:2380,a=http://a2:2380,n9=http://new:2380 --initial-cluster-state existing"
    )
    provider = cast(Provider, Bare())
    plan = make("add-member", world(3), provider=provider, peer_urls="http://h9:2380")
    assert verbs(plan) == ["wait", "member.add"]
    assert "etcd on the new host with: --name n4 --initial-advertise-peer-urls http://h9:2380" in said(plan)


def test_learner_sync_check_passes_when_caught_up_and_fails_if_its_node_exits() -> None:
    seat = {"member": 9, "peer_urls": ["http://10.0.0.9:2380"], "node": "n9"}
    check = check_args("learner-in-sync", seat)
    assert (
        run_check(check, world(3, learner=9)).text
        == "n9 is in sync with the leader (raft index 1000 of 1000)"
    )
    seats = [Seat(1, 1), Seat(9, 9, learner=True, up=False)]
    behind = run_check(check, World(seats, "3.5.1", 1).state())
    assert (behind.done, behind.lost, behind.text) == (False, False, "n9 is at raft index 500 of 1000 (50 %)")
    for run in (RunState.FAILED, RunState.FROZEN):
        seats[1].run, seats[1].seen = run, "silent"
        ended = run_check(check, World(seats, "3.5.1", 1).state())
        assert (ended.done, ended.lost, ended.stable_for) == (False, True, 3.0)


def test_promote_requires_a_responding_learner() -> None:
    plan = make("promote", world(3, learner=9), "n9")
    assert verbs(plan) == ["wait", "member.promote n9", "wait"]
    assert all(v.ok for v in review(plan, world(3, learner=9)))
    seats = [Seat(1, 1), Seat(9, 9, True, up=False, seen="silent", run=RunState.STOPPED)]
    down = World(seats, "3.5.1", 1).state()
    refused = [v.reason for v in review(make("promote", down, "n9"), down) if not v.ok]
    assert any("can only promote a learner member which is in sync with leader" in r for r in refused)
    with pytest.raises(UsageError, match="n2 is already a voter"):
        make("promote", world(3), "n2")


# -- leaving -------------------------------------------------------------------------------


def test_leadership_is_moved_before_the_leader_is_removed() -> None:
    plan = make("remove-member", world(3), "n1")
    assert verbs(plan) == ["leader.move", "wait", "member.remove n1", "node.stop n1", "node.retire n1"]
    assert "n1 is the leader: leadership is transferred to n2 first" in said(plan)
    assert plan.dangerous
    assert verbs(make("remove-member", world(3, 3), "n3")) == [
        "member.remove n3", "node.stop n3", "node.retire n3",
    ]  # fmt: skip


def test_unhealthy_cluster_allows_removing_only_dead_members() -> None:
    shot = world(5, 4, 5)
    assert all(v.ok for v in review(make("remove-member", shot, "n5"), shot))
    one = world(5, 5)
    refused = [v for v in review(make("remove-member", one, "n4"), one) if not v.ok]
    assert [(v.reason, v.overridable) for v in refused] == [("not all members are healthy: n5 is down", True)]


def test_removal_that_costs_quorum_is_refused() -> None:
    shot = world(3, 3)
    refused = [v.reason for v in review(make("remove-member", shot, "n2"), shot) if not v.ok]
    assert any("removing n2 would leave 1 of 2 voters healthy, quorum is 2" in r for r in refused)
    with pytest.raises(GuardRefused, match="n1 is the last voter and cannot be removed"):
        make("remove-member", world(1), "n1")
    with pytest.raises(GuardRefused, match="the membership cannot change without a quorum"):
        make("remove-member", world(3, 2, 3, leader=0), "n3")


def test_unreachable_node_is_not_stopped_on_removal() -> None:
    seats = [Seat(1, 1), Seat(2, 2), Seat(3, 3, up=False, seen="silent", run=RunState.UNKNOWN)]
    shot = World(seats, "3.5.1", 1).state()
    plan = make("remove-member", shot, "n3")
    assert verbs(plan) == ["member.remove n3"]
    assert "the state of n3 is unknown: its etcd is not stopped" in said(plan)
    with pytest.raises(UsageError, match="n3: the state of n3 is unknown"):
        make("replace-member", shot, "n3")


def test_node_without_a_member_is_only_decommissioned() -> None:
    shot = World([Seat(1, 1)], "3.5.1", 1, idle={4: RunState.STOPPED}).state()
    row = shot.row_of_node("n4")
    plan = BY_ID["remove-member"].plan(Request(shot, GrowingProvider(), row, {}, "p1"))
    assert (verbs(plan), plan.title) == (["node.retire n4"], "decommission n4")
    assert all(v.ok for v in review(plan, shot))
    # If the node has joined in the meantime, it is a voter and the guard refuses.
    joined = World([Seat(1, 1), Seat(4, 4)], "3.5.1", 1).state()
    assert not evaluate(plan.steps[0].guards[0], joined).ok


def test_failed_member_is_removed_before_another_joins_in_its_place() -> None:
    plan = make("replace-member", world(3, 3), "n3")
    assert verbs(plan) == [
        "member.remove n3", "node.stop n3", "node.set-aside n3", "wait", "member.add n3", "node.prepare n3",
        "node.start n3", "wait", "member.promote n3", "wait", COMPARE,
    ]  # fmt: skip
    assert plan.steps[4].args.stored()["peer_urls"] == ["http://10.0.0.3:2380"]
    # The others report the dead member as leader until the next election, so no leadership transfer is
    # possible.
    assert verbs(make("replace-member", world(3, 3, leader=3), "n3")) == verbs(plan)
    with pytest.raises(GuardRefused, match="n2 is healthy and does not need to be replaced"):
        make("replace-member", world(3, 3), "n2")


def changes(plan: Plan) -> list[str]:
    return [verb for verb in verbs(plan) if verb != "wait"]


JOIN_N51 = [verb for verb in JOIN if verb != "wait"]
LEAVE_N1 = ["node.stop n1", "node.retire n1", "profile.drop-host n1"]


def test_healthy_member_leaves_only_after_its_successor_votes() -> None:
    plan = make("replace-member", world(3), "n1", UnlistedHosts(), node="root@n51")
    assert changes(plan) == [
        "profile.add-host n51", *JOIN_N51, COMPARE, "leader.move", "member.remove n1", *LEAVE_N1,
    ]  # fmt: skip
    assert [step.title for step in plan.steps if step.final] == ["remove n1"]
    assert f"replace {client(1)} with {client(51)} in the endpoints of your clients" in said(plan)
    # A membership change that would be refused leaves the profile alone.
    assert not all(evaluate(guard, world(3, 2)).ok for guard in plan.steps[0].guards)

    alone = make("replace-member", world(1), "n1", Hosts(), node="n51")
    assert changes(alone) == [*JOIN_N51, COMPARE, "member.remove n1", *LEAVE_N1]


def test_dead_member_is_removed_before_its_successor_joins() -> None:
    plan = make("replace-member", world(3, 1, leader=2), "n1", Hosts(), node="n51")
    assert changes(plan) == ["member.remove n1", *JOIN_N51, COMPARE, *LEAVE_N1]

    in_place = make("replace-member", world(3, 1, leader=2), "n1", Hosts(), node="n1")
    assert in_place.title == "replace n1"


@pytest.mark.parametrize("state", [world(3), world(3, 3)], ids=["healthy", "stopped"])
def test_member_in_a_container_is_refused_before_the_new_host_is_asked(state: ClusterState) -> None:
    class Containers(Hosts):
        def plan_decommission(self, node):
            raise ManagedElsewhere(f"{node}: its etcd is run by docker container", "", {}, False)

        def take_hosts(self, texts, peer_urls=()):
            raise NodeError("n51 has no etcd")

    with pytest.raises(ManagedElsewhere, match="n3: its etcd is run by"):
        make("replace-member", state, "n3", Containers(), node="n51")


def test_move_that_is_planned_again_adds_no_second_member() -> None:
    first = make("replace-member", world(3), "n2", Hosts(), node="n51")
    reviewed = bind_member(first.steps, [peer(51)], 51)
    grown = World([Seat(n, n) for n in (1, 2, 3, 51)], "3.5.1", 1).state()
    request = Request(grown, Hosts(), grown.find("n2"), {"node": "n51"}, reviewed=reviewed)
    assert changes(BY_ID["replace-member"].plan(request))[:2] == [COMPARE, "member.remove n2"]


def test_scale_takes_the_named_hosts_before_the_free_ones() -> None:
    assert make("scale", world(3), "", Hosts(), voters=5, node="n52").title.endswith("add n52, n51")
    for options, text in (
        ({"voters": 5, "node": "n51,root@n51"}, "names one host twice"),
        ({"voters": 1, "node": "n51"}, "only for the new members"),
    ):
        with pytest.raises(UsageError, match=text):
            make("scale", world(3), "", Hosts(), **options)


# -- scaling -------------------------------------------------------------------------------


def test_scale_up_adds_members_one_at_a_time() -> None:
    plan = make("scale", world(1), voters=3)
    assert verbs(plan) == [*JOIN, *(step.replace("51", "52") for step in JOIN), COMPARE]
    assert plan.title == "grow to 3 voters: add n51, n52"
    assert note_lines(plan)[0] == "3 voters: quorum 2, failure tolerance 1"
    even = make("scale", world(1), voters=2)
    assert note_lines(even)[0] == (
        "warning: 2 voters: quorum 2, failure tolerance 0: 2 voters tolerate no more failures than 1"
    )


def test_scale_down_removes_unhealthy_then_newest_members() -> None:
    """The leader is never removed while another member can be removed instead."""
    shot = world(5, 2, leader=5)
    assert [row.name for row, _ in steps.select_for_removal(shot, 4)] == ["n2", "n4", "n3", "n1"]
    plan = make("scale", shot, voters=3)
    assert [v for v in verbs(plan) if v.startswith("member")] == ["member.remove n2", "member.remove n4"]
    assert "removed: n2 (down), n4 (newest)" in said(plan)
    seats = [Seat(n, n, run=None) for n in (1, 9, 10)]
    named_only = World(seats, "3.5.1", 9).state()
    assert [row.name for row, _ in steps.select_for_removal(named_only, 2)] == ["n10", "n1"]


@pytest.mark.parametrize(
    ("state", "voters", "text"),
    [
        (world(3), 3, "lab has 3 voters already"),
        (world(3), 0, "--voters: expected a number from 1 to 9"),
        (world(3), "x", "--voters: expected a number from 1 to 9"),
        (world(3, 3), 5, "not all members are healthy: n3 is down (start, replace or remove them first"),
        (world(5, 4, 5), 4, "not all members are healthy: n4 is down"),
        (world(3, 2, 3, leader=0), 1, "the membership cannot change without a quorum"),
    ],
)
def test_invalid_scale_request_is_refused_with_a_reason(state: ClusterState, voters: Any, text: str) -> None:
    with pytest.raises((UsageError, GuardRefused)) as caught:
        make("scale", state, voters=voters)
    assert text in str(caught.value)


# -- peer URLs -----------------------------------------------------------------------------


def test_peer_urls_are_changed_and_can_be_changed_back() -> None:
    plan = make("update-peer-urls", world(3), "n2", peer_urls="http://h2:2380")
    update = plan.steps[0]
    assert update.args.stored() == {"member": 2, "peer_urls": ["http://h2:2380"]}
    assert update.undo is not None
    assert update.undo.args.stored() == {"member": 2, "peer_urls": ["http://10.0.0.2:2380"]}
    assert "peer URLs in the configuration of n2: http://10.0.0.2:2380" in said(plan)
    refused = [v.reason for v in review(plan, world(3, 3)) if not v.ok]
    assert refused == [
        "if its peers cannot reach n2 at these URLs: 1 of 3 voters healthy, 2 needed: quorum lost"
    ]
    taken = make("update-peer-urls", world(3), "n2", peer_urls="http://10.0.0.3:2380")
    refused = [v.reason for v in review(taken, world(3)) if not v.ok]
    assert refused == [
        'etcd says "etcdserver: Peer URLs already exists": member n3 has that peer URL (use another peer URL)'
    ]
    with pytest.raises(UsageError, match=r"n2 already has http://10\.0\.0\.2:2380"):
        make("update-peer-urls", world(3), "n2", peer_urls="http://10.0.0.2:2380/")


def test_control_characters_in_member_names_are_sanitized() -> None:
    shot = simple(3)
    row = shot.row_of_node("n2")
    assert row is not None and row.member is not None
    evil = replace(row, member=replace(row.member, name="\x1b[31mx", peer_urls=("http://\x07:1",)))
    plan = BY_ID["remove-member"].plan(Request(shot, GrowingProvider(), evil, {}, "p1"))
    texts = (plan.title, *note_lines(plan), *(t for s in plan.steps for t in (s.title, s.call)))
    assert not any(ord(c) < 32 for text in texts for c in text)


@pytest.mark.parametrize(
    ("voters", "wanted", "holds"),
    [(1, 3, [5, 5]), (3, 4, [5]), (3, 5, [0, 5]), (3, 7, [0, 5, 0, 5]), (5, 9, [0, 0, 0, 5])],
)
def test_next_member_joins_at_once_only_if_the_proven_voters_are_a_quorum(voters, wanted, holds):
    plan = make("scale", world(voters, version="3.6.17"), voters=wanted)
    checks = [step.verify for step in plan.steps if step.verify and step.verify.name == "joined"]
    assert [check.hold for check in checks] == holds


def test_replacing_the_only_member_names_salvage_and_restore() -> None:
    for state in (world(1), world(1, 1, leader=0)):
        with pytest.raises(GuardRefused, match=r"n1 is the only .*etcdtui salvage.*etcdtui restore"):
            make("replace-member", state, "n1")


@pytest.mark.parametrize("has_failed", [True, False])
def test_failed_dependency_is_started_before_the_member_is_removed(has_failed: bool) -> None:
    class WithDependency(Hosts):
        def plan_start_dependencies(self, node):
            return shown("systemctl start prepare.service") if has_failed else None

    state = world(3, 3)
    plan = BY_ID["replace-member"].plan(Request(state, WithDependency(), state.row_of_node("n3")))

    expected = ["node.start-dependencies", "member.remove"] if has_failed else ["member.remove"]
    assert [step.verb for step in plan.steps[: len(expected)]] == expected
    assert plan.steps[0].guards
    assert "not checked" not in said(plan)


def test_unknown_dependencies_are_a_warning_of_the_replacement() -> None:
    class WithoutSystemctl(Hosts):
        def plan_start_dependencies(self, node):
            raise NodeError("no bus")

    plan = make("replace-member", world(3, 3), "n3", WithoutSystemctl())
    assert "not checked: whether a unit that etcd requires has failed (no bus)" in said(plan)
    assert plan.steps[0].verb == "member.remove"
