"""The safety passes on modeled clusters. They prove nothing about etcd or real nodes."""

import json
from dataclasses import replace
from types import SimpleNamespace

import pytest

from etcdtui.errors import NodeError
from etcdtui.model.cluster import DataLoss
from etcdtui.model.notes import Topic
from etcdtui.model.settings.arguments import of_argv
from etcdtui.model.settings.effective import resolve
from etcdtui.ops.arguments.cluster import Wait
from etcdtui.ops.arguments.members import DecommissionNode, PromoteMember
from etcdtui.ops.arguments.rolling import SwitchVersion
from etcdtui.ops.arguments.settings import Reconfigure, Restart
from etcdtui.ops.engine import resume
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.impact import promises_no_loss
from etcdtui.ops.engine.plan import Mode, Plan, Step
from etcdtui.ops.engine.safety.expectations import expect_members, with_expectations
from etcdtui.ops.pipeline import Situation, make_safe
from etcdtui.ops.registry import ACTIONS
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.ops.shared.interrupted.stored_steps import adapt_stored
from etcdtui.ops.shared.nodes.remaining_steps import check_expectations
from tests.ops.actions.rolling.planning import says
from tests.ops.engine.interrupted import START, STOP, left
from tests.ops.random_worlds import GrowingProvider
from tests.ops.reviews import review, reviewed
from tests.ops.shared.nodes.disks import Disks, full
from tests.ops.worlds import CLUSTER, simple

UP = simple(3)
DATA = SimpleNamespace(check_data=lambda state, *_: state, unread_data=dict)
LOSS = DataLoss(CLUSTER, 50, 1, 0.0, "n1", is_verified=True)


def draft(action, state=UP):
    planner = next(candidate.plan for candidate in ACTIONS if candidate.id == action)
    return planner(Request(state, GrowingProvider(), state.row_of_node("n2"), {}, "p1"))


def safe(plan, state=UP, provider=None, **facts):
    request = Request(state, provider or GrowingProvider())
    copies = CopyReader(request.provider, state)
    if plan.mode.continues:
        plan = adapt_stored(replace(plan, origin="p0"), left("-", START), copies)
    return make_safe(plan, Situation(request, DATA, copies, **facts))


def refusals(plan, state=UP):
    return {verdict.check: verdict for verdict in review(plan, state) if not verdict.ok}


def plan_of(*steps, **fields):
    return Plan("p1", "test", "test", "lab", CLUSTER, steps, **fields)


@pytest.mark.parametrize("action", ["restart-node", "rolling-restart", "kill-node", "remove-member"])
@pytest.mark.parametrize(
    ("state", "facts", "refusal"),
    [
        (replace(UP, data_loss=LOSS), {}, "only-copy"),
        (replace(UP, timed_out=("the member list",)), {}, "settled"),
        (simple(3, down=(3,)), {"unreadable_records": ("damaged",)}, "records-readable"),
    ],
)
def test_no_mode_has_fewer_guards_than_a_fresh_plan(action, state, facts, refusal):
    def checks_of(plan):
        stored = {repr((step.title, check)) for step in plan.steps for check in step.guards}
        return stored | set(refusals(plan, state))

    # The name of the action must not lift a guard either.
    for name in (action, "restore", "recover-quorum"):
        plan = replace(draft(action), action=name)
        fresh = checks_of(safe(plan, state, **facts))
        assert refusal in fresh
        for mode in Mode:
            other = safe(replace(plan, mode=mode, origin="p0"), state, **facts)
            assert checks_of(other) >= fresh, mode
            assert safe(other, state, **facts) == other, "a pass is not idempotent"


def test_rest_of_a_plan_gets_the_quorum_guard_of_its_first_step():
    rest = resume.finish_plan(left("d--", *draft("stop-all").steps), UP, "p2")
    assert refusals(safe(rest)).keys() == refusals(safe(draft("stop-all"))).keys() == {"quorum-after-loss"}


@pytest.mark.parametrize(("index", "is_refused"), [(100, False), (20, True)])
def test_stored_starts_must_not_elect_a_leader_that_lacks_writes(index, is_refused):
    down = simple(3, down=(1, 2, 3))
    disks = Disks(n1=replace(full(1), committed=100), n2=full(2, index), n3=full(3, index))
    plan = safe(plan_of(START, mode=Mode.RESUMED), down, disks)
    assert [verdict.loses_data for verdict in refusals(plan, down).values()] == [True] * is_refused


@pytest.mark.parametrize(("members", "is_replaced"), [((1, 2, 3), False), ((1, 2, 9), True), ((7, 8), False)])
def test_stored_step_leaves_a_replaced_member_alone(members, is_replaced):
    other = replace(STOP, undo=Step(Wait(), "other", ""))
    steps = expect_members((other, START, STOP), members)
    rest = safe(resume.finish_plan(left("dd-", *steps), UP, "p2"))
    assert [verdict.overridable for verdict in refusals(rest).values()] == [False] * is_replaced
    undo = resume.undo_plan(left("dd-", *steps), UP, "p2")
    assert [step.title for step in undo.steps] == ["stop n3", "other"][is_replaced:]


@pytest.mark.parametrize(("down", "is_refused"), [((2,), False), ((2, 3), False), ((1, 2), True)])
def test_resumed_membership_change_does_not_wait_for_a_lost_quorum(down, is_refused):
    state = simple(3, down=down)
    promote = Step.of(PromoteMember(4, node="n4"), "promote n4", "")
    refused = refusals(safe(plan_of(START, promote, mode=Mode.RESUMED), state), state)
    assert ["start n1, n2 first" in verdict.reason for verdict in refused.values()] == [True] * is_refused


def test_cleanup_of_a_removal_is_no_plain_success_while_the_cluster_is_down():
    cleanup = plan_of(Step.of(DecommissionNode("n3"), "retire n3", ""), mode=Mode.RESUMED)
    plan = safe(cleanup, simple(3, down=(1, 2, 3)))
    assert [note.topic for note in plan.notes] == [Topic.INCOMPLETE]
    assert not safe(plan).notes and promises_no_loss(safe(plan), (), UP)


def running(version, state=UP, **fields):
    return says(state, version=version, **fields)


def switch(version, undo=None):
    return Step.of(SwitchVersion("n3", version), f"switch to {version}", "", undo=undo)


@pytest.mark.parametrize(("version", "is_refused"), [("3.6.1", False), ("3.6.2", False), ("3.6.5", True)])
def test_stored_switch_expects_the_old_or_the_new_version(version, is_refused):
    plan = safe(plan_of(switch("3.6.2")), running("3.6.1"))
    assert bool(refusals(safe(replace(plan, mode=Mode.RESUMED), running(version)))) is is_refused


@pytest.mark.parametrize(
    ("state", "is_refused"),
    [
        (running("3.7.0"), True),
        (running("3.7.0", simple(3, down=(3,)), storage_version="3.7.0"), True),
        (running("3.7.0", simple(3, down=(3,)), storage_version="3.6.0"), False),
    ],
)
def test_undo_does_not_switch_to_a_version_that_cannot_start(state, is_refused):
    undo = resume.undo_plan(left("dd-", STOP, switch("3.7.0", switch("3.6.1")), START), state, "p2")
    assert list(refusals(safe(undo, state), state)) == ["way-back"] * is_refused


def test_undo_stops_a_node_that_has_rebooted_with_the_new_version():
    undo = resume.undo_plan(left("dd-", STOP, switch("3.6.2", switch("3.6.1")), START), UP, "p2")
    assert [step.title for step in safe(undo).steps] == ["stop n3", "switch to 3.6.1", "start n3"]


def configured(flags):
    def node_config(_node):
        if flags is None:
            raise NodeError("I/O error")
        argv = ["etcd", "--discovery-password=hunter2", "--discovery-token=hunter2", *flags.split()]
        return SimpleNamespace(settings=resolve(of_argv(argv, "unit")))

    return SimpleNamespace(orchestration=None, inspector=SimpleNamespace(node_config=node_config))


@pytest.mark.parametrize(
    ("flags", "on_resume", "on_undo"),
    [
        ("--max-wals=6", "", ""),
        ("--max-wals=6 --snapshot-count=5000 --initial-cluster-state=existing", "", ""),
        ("--max-wals=6 --snapshot-count=7", "snapshot-count=7", "snapshot-count=7"),
        ("--max-wals=6 --quota-backend-bytes=9", "", "quota-backend-bytes=9"),
        ("", "", "max-wals=(default)"),
        (None, "I/O error", "I/O error"),
    ],
)
def test_stored_edit_does_not_overwrite_a_later_setting(flags, on_resume, on_undo):
    where = ("n1", Restart.ROLLING, "p1", (), ("unit",))
    undo = Step.of(Reconfigure(*where, undo=True), "restore", "")
    edit = Step.of(Reconfigure(*where, settings={"snapshot-count": "5000"}), "edit", "", undo=undo)
    stored = json.dumps(with_expectations(plan_of(edit), UP, configured("--max-wals=6")).to_json())
    assert "hunter2" not in stored
    (edit,) = Plan.from_json(json.loads(stored)).steps
    for step, mode, named in ((edit, Mode.RESUMED, on_resume), (edit.undo, Mode.UNDO, on_undo)):
        request = SimpleNamespace(state=UP, provider=configured(flags))
        refused = refusals(reviewed(plan_of(step, mode=mode, origin="p0"), request, check_expectations))
        assert [named in verdict.reason for verdict in refused.values()] == [True] * bool(named)


@pytest.mark.parametrize(("first", "topics"), [(START, [Topic.INCOMPLETE]), (STOP, [])])
def test_last_step_reports_an_outage_only_if_the_plan_was_to_leave_the_cluster_serving(first, topics):
    last = Step(Wait(), "last", "")
    copies = CopyReader(GrowingProvider(), simple(3, down=(1, 2, 3)))
    plan = adapt_stored(plan_of(last, mode=Mode.RESUMED), left("d-", first, last), copies)
    assert [note.topic for note in plan.notes] == topics
