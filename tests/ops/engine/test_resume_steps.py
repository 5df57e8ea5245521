"""The steps that resume and undo derive from an interrupted plan."""

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from etcdtui.errors import StoreError, UsageError
from etcdtui.model.cluster import ClusterState, Member, Node, RunState
from etcdtui.model.location import Location
from etcdtui.model.notes import archived, task
from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.arguments.cluster import Wait
from etcdtui.ops.arguments.nodes import StartNode
from etcdtui.ops.arguments.recovery import ArchiveData
from etcdtui.ops.engine import resume
from etcdtui.ops.engine.plan import Mode, Outcome, Step
from etcdtui.ops.engine.records.store import PlanStore, StepStatus
from etcdtui.ops.engine.resume import InterruptedPlan, interrupted_plans
from etcdtui.ops.engine.verifications import run_check
from etcdtui.ops.registry import ACTIONS
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.ops.shared.interrupted.staleness import changes_since
from tests.model.state.states import seen
from tests.ops.actions.members.planning import with_node
from tests.ops.engine.interrupted import DOWN, START, STOP, UP, left, node
from tests.ops.random_worlds import peer
from tests.ops.stored_args import check_args, step_args
from tests.ops.worlds import CLUSTER, PlanningProvider
from tests.support.notes import note_lines

assert ACTIONS, "they bring the verifications that steps name"


def member(verb: str, number: int, known: bool = True, **more: Any) -> Step:
    args = {"member": number if known else None, "peer_urls": [peer(number)], "node": f"n{number}"}
    return Step(step_args(f"member.{verb}", **args), f"{verb} n{number}", f"{verb} n{number}", **more)


def rest(found: InterruptedPlan, state: ClusterState) -> list[str]:
    return [step.title for step in resume.finish_plan(found, state, "p2").steps]


def undone(found: InterruptedPlan, state: ClusterState) -> list[str]:
    return [step.title for step in resume.undo_plan(found, state, "p2").steps]


IS_DOWN = check_args("member-down", node="n3", member=3)
ASIDE, PREPARE = node("set-aside"), node("prepare", member=3, peer_urls=[peer(3)])


@pytest.mark.parametrize(
    ("found", "state", "titles"),
    [
        (left("--", STOP, START), UP, ["stop n3", "start n3"]),
        (left("r-", STOP, START), UP, ["stop n3", "start n3"]),
        # A step that took effect is only verified again, unless it is marked to be repeated.
        (left("r-", replace(STOP, verify=IS_DOWN), START), DOWN, ["check: stop n3", "start n3"]),
        (left("r-", replace(STOP, verify=IS_DOWN), START), UP, ["stop n3", "start n3"]),
        (left("f-", replace(STOP, verify=IS_DOWN, again=True), START), DOWN, ["stop n3", "start n3"]),
        (left("d-", STOP, START), DOWN, ["start n3"]),
        # A started node has exited since, or a stopped node is running again, as after a reboot.
        (left("d-", node("start", 2), START), seen(3, down=(2, 3)), ["start n2", "start n3"]),
        (left("dd-", node("start", 2), node("stop", 2), START), seen(3, down=(2, 3)), ["start n3"]),
        (left("d-", node("start", 2), START), DOWN, ["start n3"]),
        (left("d-", STOP, ASIDE), UP, ["stop n3", "set-aside n3"]),
        (left("d-", STOP, ASIDE), DOWN, ["set-aside n3"]),
        (left("d-", STOP, node("kill")), UP, ["kill n3"]),
        (left("dd-", STOP, ASIDE, PREPARE), DOWN, ["stop n3", "set-aside n3", "prepare n3"]),
        (left("ddr", STOP, ASIDE, PREPARE), DOWN, ["stop n3", "set-aside n3", "prepare n3"]),
        (left("d-", node("stop", 2), PREPARE), DOWN, ["prepare n3"]),
        (left("d-", STOP, PREPARE), DOWN, ["prepare n3"]),
        # The node n3 now belongs to another member.
        (left("--", node("stop", member=9), node("start", 2, member=2)), UP, ["start n2"]),
    ],
)  # fmt: skip
def test_resume_runs_the_remaining_steps(
    found: InterruptedPlan, state: ClusterState, titles: list[str]
) -> None:
    assert rest(found, state) == titles


def test_resumed_plan_records_its_origin_and_adjusts_guards() -> None:
    guards = (check_args("node-running"), check_args("quorum-after-loss"), check_args("node-stopped"))
    interrupted = left("dr-", member("remove", 3), replace(STOP, guards=guards), START, undone_before=3)
    plan = resume.finish_plan(interrupted, DOWN, "p2")
    assert (plan.id, plan.origin, plan.title, plan.undoes) == ("p2", "p1", "finish: test", False)
    assert (plan.member_ids, plan.members, plan.undone_before) == ((1,), (1, 2, 3), 2)
    assert note_lines(plan)[0] == "1 step was done before; why"
    # A step that may already have taken effect loses the guards that would fail because of that.
    assert [guard.name for guard in plan.steps[0].guards] == ["quorum-after-loss"]
    fresh = resume.finish_plan(left("--", replace(STOP, guards=guards), START), UP, "p2")
    assert fresh.steps[0].guards == guards
    assert resume.finish_plan(left("dr-", STOP, START, STOP, undone_before=1), DOWN, "p2").undone_before == 0
    more = left("ddr", STOP, START, STOP)
    assert note_lines(resume.finish_plan(more, UP, "p2"))[0].startswith("2 steps were done before")
    with pytest.raises(UsageError, match="no steps remain of 'test'"):
        resume.finish_plan(left("r", node("stop", member=9)), UP, "p2")
    # The removal was applied, but its response was lost.
    gone = replace(member("remove", 7), verify=check_args("member-gone", member=7))
    assert resume.finish_plan(left("r-", gone, START), UP, "p2").steps[0].verb == "wait"


@pytest.mark.parametrize(
    ("found", "state", "changes"),
    [
        (left("d--", member("add", 7), node("start", 7, member=7), START), UP, ("member 7 was removed",)),
        (left("d-", member("add", 4), START), seen(4), ()),
        (left("--", member("add", 4, known=False), START), seen(4), ("n4 has joined as member 4",)),
        (left("--", member("add", 4, known=False), START), replace(seen(4), members_known=False), ()),
        (left("--", member("add", 4, known=False), START), replace(seen(4), members_error="no answer"), ()),
        (left("--", member("add", 7, known=False), START), UP, ()),
        (left("r-", member("remove", 3), START), UP, ()),
        (left("r-", member("remove", 3), START), seen(2), ()),
        (left("--", member("remove", 3), START), seen(2), ("member 3 was removed",)),
    ],
)
def test_plan_is_stale_if_others_have_changed_the_members(found, state, changes):
    assert changes_since(found, CopyReader(PlanningProvider(), state)) == changes


@pytest.mark.parametrize(
    ("mark", "unstarted", "known"), [("r", 1, 20), ("f", 1, 20), ("-", 1, None), ("r", 0, None)]
)
def test_added_member_with_unknown_id_is_found_by_its_peer_url(
    mark: str, unstarted: int, known: int | None
) -> None:
    start = node("start", 20, member=None, peer_urls=[peer(20)])
    interrupted = left(f"{mark}-", member("add", 20, known=False), start)
    steps = resume.with_member_id(interrupted, seen(3, unstarted=unstarted)).entry.plan.steps
    assert [step.args.member for step in steps] == [known, known]
    # A member that has already started must have been added by another client.
    interrupted = left(f"{mark}-", member("add", 3, known=False), START)
    assert resume.with_member_id(interrupted, UP).entry.plan.steps[0].args.member is None


UNHEARD = member("add", 7, known=False, undo=member("remove", 7, known=False))
ADD = member("add", 3, undo=member("remove", 3))


@pytest.mark.parametrize(
    ("found", "state", "titles"),
    [
        (left("dd", STOP, node("start", 2, undo=node("stop", 2))), UP, ["stop n2", "start n3"]),
        (left("dr-", STOP, START, START), UP, ["stop n3", "start n3"]),
        (left("d-", STOP, node("start", 2, undo=node("stop", 2))), UP, ["start n3"]),
        (left("d", STOP, before=(node("start", 2, undo=node("stop", 2)),)), UP, ["start n3", "stop n2"]),
        (left("dd", STOP, STOP), UP, ["start n3"]),
        # The node now belongs to another member, or the member was removed.
        (left("dd", node("stop", undo=node("start", member=9)), STOP), UP, ["start n3"]),
        (left("dd", STOP, member("add", 7, undo=member("remove", 7))), UP, ["start n3"]),
        (left("dd", STOP, ADD), UP, ["remove n3", "start n3"]),
        (left("d", member("add", 7, undo=member("remove", 7))), UP, ["check: remove n7"]),
        # We never learned which member the step added, if any, so undo removes none.
        (left("dr", STOP, UNHEARD), UP, ["start n3"]),
        (left("d", member("add", 7, undo=member("remove", 7))), replace(UP, members_error="x"),
         ["remove n7"]),
        (left("d", member("add", 7, undo=member("remove", 7))), replace(UP, members_known=False),
         ["remove n7"]),
        (left("d", node("stop", 9, undo=node("start", 9, member=7))), UP, ["start n9"]),
        (left("d", node("start", member=None, peer_urls=[peer(3)], undo=member("remove", 3))), UP,
         ["remove n3"]),
    ],
)  # fmt: skip
def test_undo_reverts_the_completed_steps(
    found: InterruptedPlan, state: ClusterState, titles: list[str]
) -> None:
    assert undone(found, state) == titles


def test_undo_verifies_an_already_removed_member_by_its_id() -> None:
    added = left("d", member("add", 7, undo=member("remove", 7)))
    (step,) = resume.undo_plan(added, UP, "p2").steps
    assert step.verify is not None and step.verify.member == 7


def test_undo_of_an_add_that_never_took_effect_is_already_complete() -> None:
    (step,) = resume.undo_plan(left("r", UNHEARD), UP, "p2").steps
    assert step.verify is not None and run_check(step.verify, UP).done


def test_undo_reports_the_steps_it_cannot_revert() -> None:
    interrupted = left("dddr", STOP, ASIDE, Step(Wait(), "wait", "wait"), START, undone_before=4)
    plan = resume.undo_plan(interrupted, UP, "p2")
    assert plan.undone_before == 0
    assert (plan.title, plan.origin, plan.undoes, plan.member_ids) == ("undo: test", "p1", True, ())
    assert note_lines(plan)[1:] == ("undoes: stop n3, start n3", "cannot be undone: set-aside n3")
    assert len(note_lines(resume.undo_plan(left("d", STOP), UP, "p2"))) == 2
    with pytest.raises(UsageError, match="cannot undo: 'stop n3' is irreversible"):
        resume.undo_plan(left("dd", START, replace(STOP, final=True)), UP, "p2")
    assert undone(left("d-", START, replace(STOP, final=True)), UP) == ["stop n3"]
    with pytest.raises(UsageError, match="nothing was changed yet"):
        resume.undo_plan(left("d-", Step(Wait(), "wait", "wait"), STOP), UP, "p2")
    with pytest.raises(UsageError, match="nothing of 'test' can be undone"):
        resume.undo_plan(left("dd", Step(Wait(), "wait", "wait"), ASIDE), UP, "p2")
    unknown = replace(left("d", STOP).entry.plan, cluster_id=None)
    entry = replace(left("d", STOP).entry, plan=unknown)
    assert resume.undo_plan(InterruptedPlan(entry, ""), UP, "p2").cluster_id == CLUSTER


# -- listing interrupted plans ---------------------------------------------------------------


def stored(tmp_path: Path, **fields: Any) -> PlanStore:
    """Return a store with one plan that has completed its first step and is running its second."""
    kept = PlanStore(tmp_path / "plans")
    plan = replace(left("--", STOP, START).entry.plan, **fields)
    file = kept.begin(plan, "lab", "paper", ())
    file.mark(0, StepStatus.DONE)
    file.mark(1, StepStatus.RUNNING)
    return kept


@pytest.mark.parametrize(
    ("fields", "state", "offered"),
    [
        ({}, UP, True),
        ({"cluster_id": 7}, UP, False),
        ({"cluster_id": 7, "founds": CLUSTER}, UP, True),
        ({"cluster_id": None}, UP, True),
        ({"cluster_id": None, "cluster_name": "other"}, UP, False),
        ({}, seen(3, down=(1, 2, 3)), True),
        ({"cluster_name": "other"}, seen(3, down=(1, 2, 3)), False),
        ({"location": Location(uid="a")}, replace(UP, location=Location(uid="b")), False),
        ({"location": Location(uid="a")}, replace(UP, location=Location(uid="a")), True),
    ],
)
def test_only_plans_of_this_cluster_are_listed(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    fields: dict[str, Any],
    state: ClusterState,
    offered: bool,
) -> None:
    kept = stored(tmp_path, **fields)
    assert interrupted_plans(kept, state) == ()
    monkeypatch.setattr("etcdtui.providers.process_identity._start_time", lambda pid: None)
    plans = interrupted_plans(kept, state)
    assert [each.why for each in plans] == ["its console exited during step 2 of 2 (start n3)"] * offered


def test_interruption_reason_names_the_step() -> None:
    entry = left("d-", STOP, START).entry
    assert resume._describe_interruption(entry) == "its console exited before step 2 of 2 (start n3)"
    failed = replace(left("df", STOP, START).entry, outcome=Outcome.FAILED, message="no route")
    assert resume._describe_interruption(failed) == "failed at step 2 of 2 (start n3): no route"


def test_fully_completed_plan_is_moved_to_finished(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    kept = PlanStore(tmp_path / "plans")
    file = kept.begin(left("--", STOP, START).entry.plan, "lab", "paper", ())
    for index in (0, 1):
        file.mark(index, StepStatus.DONE)
    monkeypatch.setattr("etcdtui.providers.process_identity._start_time", lambda pid: None)
    with monkeypatch.context() as patch:
        patch.setattr(PlanStore, "retire", _full)
        assert interrupted_plans(kept, UP) == ()
    assert kept.problems == ["no space left"]
    assert interrupted_plans(kept, UP) == ()
    assert kept.get("p1") is None


def _full(_store: PlanStore, _plan_id: str) -> None:
    raise StoreError("no space left")


def test_with_node_helper_updates_both_nodes_and_rows() -> None:
    shot = with_node(UP, 3, run_state=RunState.FROZEN)
    row = shot.row_of_node("n3")
    assert row is not None and row.node is shot.nodes[2]


# -- when the cluster is serving again -------------------------------------------------------

FORCE = node("force-new", 1, undo=node("stop", 1))
COPY = Step(
    step_args("data.copy", node="n1"),
    "copy n1",
    "copy n1",
    undo=Step(step_args("data.unshelve", node="n1"), "back n1", ""),
)
FOUNDED = check_args("cluster-founded", cluster_id=CLUSTER, members=3)
ALONE = check_args("alone", node="n1")


@pytest.mark.parametrize(
    ("plan", "state", "serves"),
    [
        ({"clusters": (CLUSTER,)}, UP, True),
        ({"clusters": (CLUSTER,)}, replace(UP, members_known=False), False),
        ({"clusters": (CLUSTER,), "founds": CLUSTER}, UP, False),
        ({"clusters": (7,)}, UP, False),
        ({"clusters": (CLUSTER,)}, seen(3, down=(2, 3)), False),
        ({"clusters": (CLUSTER,)}, seen(3, leader=0), False),
        # A single remaining member is the result of the recovery, not the old cluster.
        ({"clusters": (CLUSTER,)}, seen(1), False),
    ],
)  # fmt: skip
def test_serves_again_detects_the_old_cluster(
    plan: dict[str, Any], state: ClusterState, serves: bool
) -> None:
    interrupted = left("dd", STOP, FORCE, **plan)
    assert resume.serves_again(interrupted, state) == serves
    if len(state.members) == 1:
        assert resume.serves_again(left("d", STOP, **plan), state)
        # After a second interruption, the recovery is among the steps of the first plan.
        again = replace(left("d", STOP, **plan).entry, before=(FORCE,))
        assert not resume.serves_again(replace(interrupted, entry=again), state)


def test_undo_does_not_replace_newer_data_with_its_old_copy() -> None:
    steps = (node("stop", 1, undo=node("start", 1)), COPY)
    assert undone(left("dd", *steps, clusters=(CLUSTER,)), UP) == ["start n1"]
    without_n1 = seen(3, down=(1,), leader=2)
    assert undone(left("dd-", *steps, FORCE, clusters=(CLUSTER,)), without_n1) == ["start n1"]
    # Without that step, the copy has a single member, and would evict the others.
    assert undone(left("dd", *steps, clusters=(CLUSTER,)), without_n1) == ["back n1", "start n1"]
    assert undone(left("dd", *steps, clusters=(7,)), UP) == ["back n1", "start n1"]
    # Data that was moved instead of copied is always restored.
    moved = replace(COPY, args=ArchiveData("n1", ""))
    assert undone(left("dd", steps[0], moved, clusters=(CLUSTER,)), UP) == ["back n1", "start n1"]


def test_undo_of_an_upgrade_skips_members_that_joined_later() -> None:
    def switched(number: int, member: int) -> Step:
        args = {"node": f"n{number}", "member": member}
        back = Step(step_args("release.switch", args), f"back n{number}", "")
        return Step(step_args("release.switch", args), f"up n{number}", "", undo=back)

    assert undone(left("dd", switched(2, 9), switched(3, 3)), UP) == ["back n3"]


def test_resume_does_not_recreate_a_cluster_that_is_already_serving() -> None:
    wait = Step(Wait(), "wait", "wait", verify=FOUNDED)
    interrupted = left("dr--", STOP, START, wait, node("stop", 2))
    assert rest(interrupted, UP) == ["wait", "stop n2"]
    assert rest(interrupted, DOWN) == ["start n3", "wait", "stop n2"]


@pytest.mark.parametrize("check", [ALONE, FOUNDED])
def test_rebuilt_node_that_is_started_again_is_awaited_again(check: CheckArgs) -> None:
    interrupted = left("dd-", START, Step(Wait(), "wait", "wait", verify=check), node("stop", 2))
    assert rest(interrupted, DOWN) == ["start n3", "wait", "stop n2"]
    assert rest(interrupted, UP) == ["stop n2"]


@pytest.mark.parametrize(("state", "done"), [(DOWN, ["node.start", "node.stop"]), (UP, ["node.start"])])
def test_step_that_a_resume_only_verifies_counts_as_done(tmp_path: Path, state, done) -> None:
    kept = stored(tmp_path)
    first = left("dr-", node("start", 2), replace(STOP, verify=IS_DOWN), ASIDE)
    file = kept.begin(replace(first.entry.plan, id="p3"), "lab", "paper", ())
    file.mark(0, StepStatus.DONE)
    file.mark(1, StepStatus.RUNNING)
    plan = resume.finish_plan(InterruptedPlan(file.entry, ""), state, "p4")
    assert [step.verb for step in resume.done_before(kept, plan, state)] == done


def test_member_that_was_added_unnoticed_is_known_to_the_next_resume(tmp_path: Path) -> None:
    kept = stored(tmp_path)
    add = member("add", 4, known=False)
    add = replace(add, verify=check_args("member-listed", {**add.args.stored(), "voter": False}))
    plan = replace(left("-", add, clusters=(CLUSTER,)).entry.plan, id="p3")
    file = kept.begin(plan, "lab", "paper", (step("data.copy", node="n1"),))
    file.mark(0, StepStatus.RUNNING)
    added = Member(4, "", (peer(4),), (), is_learner=True)
    state = replace(UP, members=(*UP.members, added))

    rest = resume.finish_plan(InterruptedPlan(file.entry, ""), state, "p4")
    again = kept.begin(rest, "lab", "paper", resume.done_before(kept, rest, state)).entry

    assert [(each.verb, each.member) for each in again.before] == [("data.copy", None), ("member.add", 4)]
    assert not resume.serves_again(InterruptedPlan(again, ""), state)


def test_done_before_returns_the_completed_steps_of_the_origin_plan(tmp_path: Path) -> None:
    kept = stored(tmp_path)
    file = kept.begin(replace(left("--", STOP, START).entry.plan, id="p3"), "lab", "paper", ())
    file.mark(0, StepStatus.DONE)
    plan = replace(left("-", START).entry.plan, id="p4")
    assert resume.done_before(kept, plan, UP) == ()
    assert resume.done_before(kept, replace(plan, origin="p3"), UP) == (STOP,)
    assert resume.done_before(kept, replace(plan, origin="p3", mode=Mode.UNDO), UP) == ()
    file.update(replace(file.entry.plan, mode=Mode.UNDO))
    assert resume.done_before(kept, replace(plan, origin="p3", mode=Mode.UNDO), UP) == (STOP,)
    assert resume.done_before(kept, replace(plan, origin="p9"), UP) == ()


def test_plan_that_names_a_discovered_host_by_address_is_resumed_by_name(tmp_path, monkeypatch):
    old_start = replace(START, args=StartNode("10.0.0.3"), undo=STOP.with_fields(node="10.0.0.3"))
    entry = left("-", old_start, before=(old_start,)).entry
    nodes = (Node("n3", discovered_at="10.0.0.3"),)
    plans = PlanStore(tmp_path)
    monkeypatch.setattr(PlanStore, "entries", lambda _: (entry,))
    (interrupted,) = interrupted_plans(plans, replace(DOWN, nodes=nodes))
    steps = (*interrupted.entry.plan.steps, *interrupted.entry.before)
    assert [(step.args.node, step.undo.args.node) for step in steps] == [("n3", "n3")] * 2


@pytest.mark.parametrize(
    ("planned", "node"), [("n1", Node("etcd1", alias="n1")), ("etcd1", Node("n1", other_names=("etcd1",)))]
)
def test_plan_is_resumed_under_either_name_of_the_seed(tmp_path, monkeypatch, planned, node):
    entry = left("-", PREPARE.with_fields(node=planned, member_name=planned)).entry
    monkeypatch.setattr(PlanStore, "entries", lambda _: (entry,))
    (interrupted,) = interrupted_plans(PlanStore(tmp_path), replace(DOWN, nodes=(node,)))
    prepare = interrupted.entry.plan.steps[0].args
    assert (prepare.node, prepare.member_name) == (node.name, planned)


def test_restore_keeps_its_member_names_when_its_host_is_renamed(tmp_path, monkeypatch):
    args = {"node": "n1", "initial_cluster": {"n1": "http://10.0.0.1:2380"}}
    entry = left("-", replace(START, args=step_args("node.restore", args))).entry
    entry = replace(entry, plan=replace(entry.plan, options={"node": "n1", "name": "n1"}))
    monkeypatch.setattr(PlanStore, "entries", lambda _: (entry,))
    node = Node("10.0.0.1", member_name="n1", other_names=("n1",))
    (interrupted,) = interrupted_plans(PlanStore(tmp_path), replace(DOWN, nodes=(node,)))
    assert interrupted.entry.plan.steps[0].args == step_args("node.restore", args, node="10.0.0.1")
    assert interrupted.entry.plan.options == {"node": "10.0.0.1", "name": "n1"}


def test_name_of_a_host_is_not_taken_for_the_member_on_another_host(tmp_path, monkeypatch):
    entry = left("-", replace(START, args=StartNode("n1"))).entry
    monkeypatch.setattr(PlanStore, "entries", lambda _: (entry,))
    # The host n1 is free, so it is no node, and the provider leaves its name out of `other_names`.
    node = Node("a", member_name="n1")
    (interrupted,) = interrupted_plans(PlanStore(tmp_path), replace(DOWN, nodes=(node,)))
    assert interrupted.entry.plan.steps[0].args == StartNode("n1")


def step(verb: str, title: str = "", **args: Any) -> Step:
    return Step(step_args(verb, **args), title or verb, verb)


ARCHIVE, SAVE_V2 = step("data.shelve", "archive", node="n3"), step("v2.save", "save v2", nodes=["n3"])


@pytest.mark.parametrize(
    ("found", "titles"),
    [
        # The node still has its old data, so clients may have written v2 keys since.
        (left("d-", SAVE_V2, ARCHIVE), ["save v2", "archive"]),
        (left("dd-", SAVE_V2, SAVE_V2, ARCHIVE), ["save v2", "archive"]),
        (left("dr", SAVE_V2, ARCHIVE), ["archive"]),
        (left("d-", step("v2.save", nodes=["n1"]), ARCHIVE), ["archive"]),
        # Only a stop and the archiving are repeated before a node is prepared.
        (left("ddd-", STOP, ASIDE, member("add", 3), PREPARE), ["stop n3", "set-aside n3", "prepare n3"]),
    ],
)
def test_steps_whose_result_may_be_outdated_are_repeated(found: InterruptedPlan, titles: list[str]) -> None:
    assert rest(found, DOWN) == titles


def test_node_that_the_plan_has_started_is_not_started_again_in_place_of_a_stop() -> None:
    assert rest(left("d-", START, ASIDE), UP) == ["set-aside n3"]


def test_only_the_check_of_a_new_cluster_lets_earlier_steps_be_skipped() -> None:
    found = left("--", node("stop", 2), replace(STOP, verify=IS_DOWN))
    assert rest(found, DOWN) == ["stop n2", "stop n3"]


@pytest.mark.parametrize(("marks", "is_listed"), [("dd-", True), ("d--", False)])
def test_archives_are_listed_once_data_has_been_moved(marks: str, is_listed: bool) -> None:
    archive = archived("n3", "/old")
    found = left(marks, STOP, ARCHIVE, START, notes=(task("tell the team"), archive))
    assert found.archives == (archive,) * is_listed


def test_plan_is_offered_for_resuming_only_if_that_can_succeed() -> None:
    found = left("d-", STOP, START)
    assert resume.can_finish(found, DOWN)
    assert not resume.can_finish(replace(found, entry=replace(found.entry, final=True)), DOWN)
    assert not resume.can_finish(left("dd", STOP, START), DOWN)
    elsewhere = replace(found.entry.plan, cluster_id=7)
    assert not resume.can_finish(replace(found, entry=replace(found.entry, plan=elsewhere)), DOWN)


@pytest.mark.parametrize(("marks", "is_old_cluster"), [("d-", True), ("dd", False), ("dr", False)])
def test_recovered_cluster_that_has_grown_is_not_taken_for_the_old_one(
    marks: str, is_old_cluster: bool
) -> None:
    found = left(marks, step("data.copy", node="n1"), member("add", 3), clusters=(CLUSTER,))
    assert resume.serves_again(found, UP) is is_old_cluster


@pytest.mark.parametrize(
    ("done", "message"),
    [
        (step("snapshot.save"), "nothing of 'test' can be undone"),
        (step("node.require-data"), "nothing was changed yet"),
    ],
)
def test_refused_undo_says_whether_anything_was_changed(done: Step, message: str) -> None:
    with pytest.raises(UsageError, match=message):
        undone(left("d-", done, STOP), UP)
