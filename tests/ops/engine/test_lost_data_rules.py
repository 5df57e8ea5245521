"""Plans that are refused or dropped to protect data. The states are built, and prove nothing about etcd."""

from dataclasses import replace

import pytest

from etcdtui.errors import Unreachable
from etcdtui.model.cluster import DataLoss
from etcdtui.model.location import Location
from etcdtui.ops.arguments.cluster import OnlyCopy, Settled
from etcdtui.ops.arguments.recovery import NewClusterHealthy, QuorumLost
from etcdtui.ops.engine.answers import Pass, Refusal
from etcdtui.ops.engine.consent import Consent
from etcdtui.ops.engine.plan import Mode, Outcome, Plan, Step
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.ops.engine.resume import can_undo, finish_plan, interrupted_plans
from etcdtui.ops.shared.checks import only_copy
from etcdtui.ops.shared.checks.observed import record_timeout
from tests.ops.actions.rolling.planning import says
from tests.ops.engine.interrupted import DOWN, START, STOP, UP, left
from tests.ops.engine.timing import planned
from tests.ops.reviews import evaluate, review, run
from tests.ops.scripted import clock, cluster
from tests.ops.stored_args import step_args
from tests.ops.worlds import CLUSTER

__all__ = ["clock", "cluster"]

NO_COPY, NO_LEADER = DataLoss(CLUSTER, 90, 1, 0.0), DataLoss(CLUSTER, 90, None, 0.0)
ON_N1 = NO_COPY._replace(keeper="n1")


def step(verb, **args):
    return Step(step_args(verb, **args), verb, verb)


SAVE, COPY_N1, COPY_N2 = step("backup.save"), step("data.copy", node="n1"), step("data.copy", node="n2")


def only_copy_answers(plan, state):
    return [answer for answer in review(plan, state) if answer.check == OnlyCopy.name]


@pytest.mark.parametrize(
    ("loss", "action", "steps", "is_refused"),
    [
        (None, "snapshot-save", (SAVE,), False),
        (NO_COPY, "snapshot-save", (SAVE,), True),
        (NO_COPY, "start-node", (START,), False),
        (NO_LEADER, "start-node", (START,), True),
        (NO_LEADER, "restore", (SAVE, START), False),
        (ON_N1, "start-node", (START,), True),
        (ON_N1, "recover-quorum", (COPY_N1, START), False),
        (ON_N1, "recover-quorum", (COPY_N2, START), True),
        (ON_N1, "recover-quorum", (COPY_N1, COPY_N2, START), True),
    ],
)
def test_only_harmful_plans_are_refused_after_a_loss(loss, action, steps, is_refused):
    state = replace(UP, data_loss=loss)
    found = only_copy_answers(Plan("p", action, action, "lab", CLUSTER, steps), state)
    assert [answer.ok for answer in found] == [False] * is_refused


def test_loss_that_appears_during_a_plan_stops_it_before_a_step_that_may_restart_etcd(cluster, monkeypatch):
    monkeypatch.setattr(only_copy, "has_member_scripts", lambda _provider: True)
    losses = iter([None])

    def check_data(state):
        return replace(state, data_loss=next(losses, ON_N1))

    first, second = planned(cluster), planned(cluster, "kill-node", "n3")
    result = run(replace(first, steps=(*first.steps, *second.steps)), cluster, check_data=check_data)
    assert (result.outcome, result.steps_done) == (Outcome.FAILED, 2)
    assert not cluster.fresh().node("n3").run_state.has_ended


@pytest.mark.parametrize("own_guards", [(), (Settled(),)])
def test_plan_checks_once_that_no_result_is_overdue(own_guards):
    plan = Plan("p", "stop-node", "stop", "lab", CLUSTER, (replace(STOP, guards=own_guards), START))
    answers = review(plan, replace(UP, timed_out=("the member list",)))
    assert sum(answer.check == Settled.name for answer in answers) == 1


def test_step_is_not_done_while_the_cluster_cannot_be_read(cluster):
    cluster.on("node.stop done", lambda: cluster.fail("fresh", Unreachable("lost"), times=1000))
    assert run(planned(cluster, "stop-node"), cluster).outcome is Outcome.FAILED


def test_plan_can_be_undone_only_after_a_step():
    assert can_undo(left("d-", STOP, START), DOWN)
    assert not can_undo(left("--", STOP, START), UP)


FOUNDED = replace(START, verify=NewClusterHealthy(7, 3))


@pytest.mark.parametrize(
    ("marks", "place", "later", "is_kept"),
    [
        ("ddd", "a", {}, False),
        ("ddf", "a", {}, False),
        ("df-", "a", {}, True),
        ("ddd", "a", {"location": Location(uid="b")}, True),
        ("ddd", "a", {"location": Location()}, False),
        ("ddd", "", {}, False),
        ("ddd", "a", {"founds": None}, True),
        ("ddd", "a", {"founds": CLUSTER}, True),
        ("ddd", "a", {"action": "scale"}, True),
    ],
)
def test_interrupted_plan_is_dropped_once_its_cluster_has_been_rebuilt(
    tmp_path, marks, place, later, is_kept
):
    store, old = PlanStore(tmp_path), left("d-", STOP, START, location=Location(uid=place)).entry
    store.write(replace(old, saved="2026-01-01T00:00:00Z"))
    entry = left(marks, STOP, FOUNDED, START).entry
    plan = replace(
        entry.plan, **{"id": "p2", "action": "restore", "founds": 7, "location": Location(uid="a")} | later
    )
    store.write(replace(entry, plan=plan, saved="2026-01-02T00:00:00Z"))
    store.retire("p2")
    assert len(interrupted_plans(store, replace(UP, name="lab"))) == is_kept


@pytest.mark.parametrize(
    ("action", "origin", "steps", "depends"),
    [
        ("start-node", "", (START,), True),
        ("start-node", "p0", (START,), True),
        ("restore", "", (START,), True),
        ("restore", "p0", (START,), True),
        ("bootstrap", "", (START,), False),
        ("update-peer-urls", "", (step("member.update"),), True),
        ("defrag", "", (step("wait"),), False),
    ],
)
def test_only_plans_that_can_touch_data_are_refused_for_the_sake_of_its_keeper(
    action, origin, steps, depends
):
    plan = Plan("p", action, action, "lab", CLUSTER, steps, origin=origin)
    state = replace(UP, data_loss=ON_N1)
    verdicts = only_copy_answers(plan, state)
    assert [(verdict.ok, verdict.loses_data) for verdict in verdicts] == [(False, True)] * depends
    assert not only_copy_answers(plan, UP)


@pytest.mark.parametrize(("marks", "is_checked"), [("d--", True), ("dr-", False), ("dd-", False)])
def test_resumed_rebuild_is_checked_for_the_only_copy_until_it_moves_data(marks, is_checked):
    interrupted = left(marks, STOP, step("data.shelve"), START, clusters=(CLUSTER,))
    rest = finish_plan(interrupted, UP, "p2")
    assert bool(only_copy_answers(rest, replace(UP, data_loss=ON_N1))) is is_checked


def test_cluster_without_a_leader_or_data_may_still_lose_a_member():
    plan = Plan("p", "remove-member", "remove", "lab", CLUSTER, (step("member.remove"),))
    assert not only_copy_answers(plan, replace(UP, data_loss=NO_LEADER))


@pytest.mark.parametrize(("action", "is_checked"), [("rolling-restart", True), ("restore", False)])
def test_rebuild_is_not_checked_for_the_loss_that_it_repairs(action, is_checked):
    plan = Plan("p", action, action, "lab", CLUSTER, (step("node.restart"),))
    assert plan.restarts_with_data(plan.steps[0]) is is_checked


def test_accepting_a_loss_of_data_overrides_no_other_guard():
    refusal = Refusal("no", check="any")
    assert not Consent("lab", accept_data_loss=True).allows(refusal)
    assert Consent().allows(Pass())


@pytest.mark.parametrize(("loss", "overridable"), [(ON_N1, True), (NO_COPY, False)])
def test_cluster_with_a_quorum_is_recovered_only_from_a_keeper_of_lost_data(loss, overridable):
    verdict = evaluate(QuorumLost(), replace(UP, data_loss=loss))
    assert (verdict.ok, verdict.overridable) == (False, overridable)


LATE = replace(UP, timed_out=("the member list",))


@pytest.mark.parametrize(
    ("state", "steps", "is_guarded"),
    [(LATE, (STOP,), True), (LATE, (SAVE, STOP), True), (LATE, (SAVE,), False), (UP, (STOP,), False)],
)
def test_plan_from_an_incomplete_state_needs_an_override_even_later(state, steps, is_guarded):
    plan = record_timeout(Plan("p", "any", "any", "lab", CLUSTER, steps), state)
    verdicts = [evaluate(check, UP) for check in plan.steps[0].guards]
    assert [(verdict.ok, verdict.overridable) for verdict in verdicts] == [(False, True)] * is_guarded


def test_overdue_result_needs_an_override_until_it_arrives():
    verdict = evaluate(Settled(), LATE)
    assert (verdict.ok, verdict.overridable) == (False, True)
    assert all(answer.ok for answer in review(Plan("p", "stop-node", "stop", "lab", CLUSTER, (STOP,)), UP))


def kept_plans(tmp_path, *later, action="test", state=UP):
    """Store an interrupted plan and finished restores. Return whether it is listed, and still on disk."""
    store, old = PlanStore(tmp_path), left("d-", STOP, START).entry
    store.write(replace(old, plan=replace(old.plan, action=action), saved="2026-01-02T00:00:00Z"))
    for number, fields in enumerate(later, 2):
        fields = {"id": f"p{number}", "action": "restore", "founds": 7, "day": 3} | fields
        entry, saved = left("dd", STOP, START).entry, f"2026-01-0{fields.pop('day')}T00:00:00Z"
        store.write(replace(entry, plan=replace(entry.plan, **fields), saved=saved))
        store.retire(fields["id"])
    return bool(interrupted_plans(store, state)), any(entry.id == "p1" for entry in store.entries())


@pytest.mark.parametrize(
    ("later", "action", "is_kept"),
    [
        ([{}], "test", False),
        ([{"cluster_name": "other"}], "test", True),
        ([{"day": 1}], "test", True),
        ([{"day": 2}], "test", True),
        ([{"mode": Mode.UNDO}], "test", True),
        ([{}, {"origin": "p2", "mode": Mode.UNDO}], "test", True),
        ([{"founds": None}], "recover-quorum", False),
    ],
)
def test_only_a_later_rebuild_that_still_holds_supersedes_a_plan(tmp_path, later, action, is_kept):
    assert kept_plans(tmp_path, *later, action=action, state=replace(UP, name="lab")) == (is_kept, is_kept)


@pytest.mark.parametrize(
    ("state", "later", "listed", "on_disk"),
    [
        (replace(UP, name="renamed"), [], True, True),
        (says(replace(UP, name="lab"), cluster_id=7), [{}], False, False),
        (says(replace(UP, name="other"), cluster_id=7), [{}], False, True),
    ],
)
def test_plans_are_found_by_cluster_id_and_dropped_by_name(tmp_path, state, later, listed, on_disk):
    assert kept_plans(tmp_path, *later, state=state) == (listed, on_disk)
