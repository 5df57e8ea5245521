"""For every kind of step: when a resume repeats it, and what an undo reverts. The states are made up."""

from dataclasses import replace

import pytest

from etcdtui.model.cluster import RunState
from etcdtui.ops.arguments.base import VERBS, Trait
from etcdtui.ops.arguments.cluster import ClusterHealthy, HasQuorum, Wait
from etcdtui.ops.arguments.members import (
    AddMember,
    HasPeerUrls,
    MemberGone,
    MemberListed,
    NodeDecommissioned,
    PromoteMember,
    RemoveMember,
    ReplaceVolume,
    SetSize,
    UpdatePeerUrls,
)
from etcdtui.ops.arguments.nodes import KillNode, MemberDown, NodeRunState, RestartNode, StartNode, StopNode
from etcdtui.ops.arguments.rolling import LeaderMoved, MoveLeader, Restarted, RestartWithVersion
from etcdtui.ops.engine import resume
from etcdtui.ops.engine.effects import has_taken_effect
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.engine.verifications import run_check
from etcdtui.ops.registry import ACTIONS
from tests.model.state.states import seen
from tests.ops.actions.members.planning import with_node, world
from tests.ops.engine.interrupted import DOWN, UP, left, node
from tests.ops.random_worlds import peer
from tests.ops.stored_args import step_args

assert ACTIONS, "they bring the verbs and the verifications"

RUNS = NodeRunState("n3", states=("running",))
N4 = {"member": None, "peer_urls": (peer(4),), "node": "n4"}
OLD_RUN, NEW_RUN = (with_node(UP, 3, run=run) for run in "ab")
MOVED = replace(UP, members=tuple(replace(m, peer_urls=("http://new",)) for m in UP.members))
EFFECTS = [
    (AddMember(**N4, learner=True), MemberListed(**N4, voter=False), UP, world(3, learner=4)),
    (PromoteMember(**N4), MemberListed(**N4, voter=True), world(3, learner=4), world(4)),
    (RemoveMember(4), MemberGone(4), world(4), UP),
    (UpdatePeerUrls(3, ("http://new",)), HasPeerUrls(3, ("http://new",)), UP, MOVED),
    (MoveLeader(1, 2), LeaderMoved(1, 2), UP, seen(3, leader=2)),
    (StartNode("n3"), RUNS, DOWN, UP),
    (StopNode("n3", 1), MemberDown("n3"), with_node(DOWN, 3, run_state=RunState.FAILED), DOWN),
    (StopNode("n3", 1), MemberDown("n3"), with_node(DOWN, 3, run_state=RunState.UNKNOWN), DOWN),
    (KillNode("n3"), MemberDown("n3", run="a"), OLD_RUN, NEW_RUN),
    (RestartNode("n3", "a"), Restarted("n3", 3, "a"), OLD_RUN, NEW_RUN),
    (RestartWithVersion("n3", "3.5.1"), Restarted("n3", 3, "a"), OLD_RUN, NEW_RUN),
    (SetSize(3, "n3"), RUNS, with_node(UP, 3, is_stopping=True), UP),
    (SetSize(3, "n4"), NodeDecommissioned("n4"), world(4), UP),
    (ReplaceVolume("n3", {}, (peer(4),)), RUNS, UP, world(4)),
    (Wait(), RUNS, DOWN, UP),
]
"""A step, its verification, a state without its effect, and one with it."""
STATES_OF_ETCD = {"alarm.disarm", "downgrade.enable", "downgrade.cancel"}
"""Their only effect is the alarm or the downgrade that their verification reads."""
WITH_EFFECT = {args.verb for args, *_ in EFFECTS} | STATES_OF_ETCD


def any_step(verb, **fields):
    return Step(step_args(verb, restart="none"), verb, verb, **fields)


@pytest.mark.parametrize(("args", "verify", "before", "after"), EFFECTS, ids=lambda v: getattr(v, "verb", ""))
def test_step_counts_as_done_only_with_its_effect(args, verify, before, after):
    step = Step.of(args, "", "", verify=verify)
    assert (has_taken_effect(step, before), has_taken_effect(step, after)) == (False, True)


@pytest.mark.parametrize("verb", sorted(VERBS.keys() - WITH_EFFECT))
def test_any_other_step_is_repeated_although_its_verification_passes(verb):
    step = any_step(verb, verify=HasQuorum())
    assert run_check(step.verify, UP).done
    assert not VERBS[verb].traits & Trait.SHOWS_EFFECT, "add the verb to EFFECTS"
    assert not has_taken_effect(step, UP)


def test_removal_is_repeated_until_its_pod_is_halted():
    step = Step.of(RemoveMember(3, node="n3", halt=True), "remove n3", "", verify=MemberGone(3))
    plan = resume.finish_plan(left("r", step), world(2), "p2")
    assert ([step.title for step in plan.steps], plan.member_ids) == (["remove n3"], (1,))


@pytest.mark.parametrize("verb", sorted(VERBS.keys() - {Wait.verb}))
@pytest.mark.parametrize("marks", ["r--", "d--", "dr-", "dd-"])
def test_undo_of_a_wait_belongs_to_the_step_before_it(verb, marks):
    steps = (
        any_step(verb, undo=node("stop", 1)),
        any_step(Wait.verb, undo=node("stop", 2)),
        node("start", 3, undo=node("stop", 3)),
    )
    plan = resume.undo_plan(left(marks, *steps), UP, "p2")
    assert [step.title for step in plan.steps] == ["stop n2", "stop n1"]


def test_wait_after_a_pending_step_is_not_undone():
    steps = (node("start", 1, undo=node("stop", 1)), node("kill"), any_step(Wait.verb, undo=node("stop", 2)))
    assert [step.title for step in resume.undo_plan(left("d--", *steps), UP, "p2").steps] == ["stop n1"]


@pytest.mark.parametrize("kind", [ClusterHealthy, HasQuorum])
def test_start_is_no_success_while_a_started_node_runs_outside_of_the_cluster(kind):
    def alone(run_state):
        state = with_node(seen(2), 2, run_state=run_state)
        rows = (state.rows[0], replace(state.rows[1], member=None))
        return replace(state, members=state.members[:1], rows=rows)

    check = kind(started=("n1", "n2"))
    assert not run_check(check, alone(RunState.RUNNING)).done
    # The etcd of a removed member exits.
    assert run_check(check, alone(RunState.FAILED)).done
