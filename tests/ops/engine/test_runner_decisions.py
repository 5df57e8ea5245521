"""The runner's decisions, log and reports for scripted guards and results. Proves nothing about etcd."""

from dataclasses import replace

import pytest

from etcdtui.errors import GuardRefused, NodeError
from etcdtui.model.cluster import RunState
from etcdtui.model.notes import StepResult, effect, task
from etcdtui.ops.arguments.access import DisableAuth
from etcdtui.ops.arguments.base import UnknownCheck, UnknownStep
from etcdtui.ops.engine import runner
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.consent import Consent
from etcdtui.ops.engine.plan import Outcome, Plan, Step
from etcdtui.ops.engine.preconditions import Precondition, Repeat
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.ops.engine.running.gate import GUARD_WAIT
from etcdtui.ops.engine.running.progress import StepPhase
from etcdtui.ops.engine.verifications import VERIFICATIONS, CheckResult
from etcdtui.ops.preconditions import PRECONDITIONS
from tests.ops import reviews
from tests.ops.engine.timing import START, STOP, WAIT, Cancel, Owned, planned
from tests.ops.reviews import review, run
from tests.ops.scripted import clock, cluster
from tests.ops.stored_args import check_args

__all__ = ["clock", "cluster"]

ANSWERS = {
    "quorum": Refusal("quorum", Lift.WAIVER),
    "outage": Refusal("outage", Lift.CONFIRMATION),
    "space": Refusal("disk full", Lift.WAIVER),
    "writes": Refusal("writes", Lift.DATA_LOSS),
    "data": Refusal("data", Lift.DATA_LOSS),
    "never": Refusal("never"),
    "final": Refusal("final", Lift.NEW_PLAN),
}


def scripted(name, answer):
    def check(facts):
        yield from (answer for step in facts.steps for guard in step.guards if guard.name == name)

    return Precondition(name, (), check, Repeat.ONLY_BEFORE_STEP, is_live=True)


@pytest.fixture
def guarded(cluster, monkeypatch):
    """Return a function that makes a plan whose last step has the guards of `ANSWERS` with these names."""
    table = (*PRECONDITIONS, *(scripted(name, answer) for name, answer in ANSWERS.items()))
    monkeypatch.setattr(reviews, "PRECONDITIONS", table)
    plan = planned(cluster)

    def make(names, before=()):
        return replace(plan, steps=(*before, replace(WAIT, guards=tuple(map(UnknownCheck, names.split())))))

    return make


def logged(cluster, phase):
    return [record for record in cluster.audit.read() if record["phase"] == phase]


@pytest.mark.parametrize(
    ("names", "decisions", "offer"),
    [
        ("quorum", {}, "override"),
        ("quorum", {"accept_data_loss": True}, "override"),
        ("data", {}, "accept"),
        ("data", {"override": "lab"}, "accept"),
        ("quorum data", {}, "accept"),
        ("quorum data", {"accept_data_loss": True}, "override"),
        ("quorum never", {}, ""),
        ("data never", {}, ""),
        ("data never", {"override": "lab", "accept_data_loss": True}, ""),
    ],
)
def test_refusal_offers_only_a_decision_that_helps(cluster, guarded, names, decisions, offer):
    result = run(guarded(names), cluster, **decisions)
    assert result.outcome is Outcome.REFUSED
    assert (result.overridable, result.loses_data) == (offer == "override", offer == "accept")
    assert not logged(cluster, "begin")


@pytest.mark.parametrize(("names", "text"), [("quorum", "'lab' was typed"), ("quorum data", "data loss was")])
def test_audit_log_names_the_gravest_decision(cluster, guarded, names, text):
    assert run(guarded(names), cluster, override="lab", accept_data_loss=True).outcome is Outcome.DONE
    (record,) = logged(cluster, "override")
    assert record["result"].startswith(text)


@pytest.mark.parametrize(
    ("names", "waived", "left"),
    [("quorum space", "quorum", ("space",)), ("data", "data", ()), ("never", "never", ())],
)
def test_waiver_passes_no_other_risk(cluster, guarded, names, waived, left):
    result = run(guarded(names), cluster, consent=Consent(waived=frozenset({waived})))
    assert (result.outcome, result.waivable, result.waived) == (Outcome.REFUSED, left, ())


@pytest.mark.parametrize("consent", [Consent("lab"), Consent(waived=frozenset({"quorum", "space"}))])
def test_each_waived_refusal_is_reported_and_logged(cluster, guarded, consent):
    seen = []
    result = run(guarded("quorum space"), cluster, consent=consent, progress=seen.append)

    assert result.outcome is Outcome.DONE
    assert [waiver.check for waiver in result.waived] == ["quorum", "space"]
    assert [p.text for p in seen if p.is_notice] == ["waived quorum: quorum", "waived space: disk full"]
    assert [record["waived"] for record in logged(cluster, "override")] == [["quorum", "space"]]


@pytest.mark.parametrize(("later", "outcome"), [("", "done"), ("space", "refused"), ("writes", "refused")])
def test_consent_to_a_review_covers_only_its_refusals(cluster, guarded, later, outcome):
    consent = Consent.to_review(review(guarded("quorum data"), cluster.state()))
    assert run(guarded(f"quorum data {later}"), cluster, consent=consent).outcome == outcome


def about(*subjects, **kind):
    return Refusal("risk", check="risk", subjects=subjects, **kind)


@pytest.mark.parametrize("kind", [{"lift": Lift.WAIVER}, {"lift": Lift.DATA_LOSS}])
@pytest.mark.parametrize(
    ("shown", "later", "is_allowed"),
    [
        ([("n1",)], ("n1",), True),
        ([("n1", "n2")], ("n2",), True),
        ([("n1",), ("n2",)], ("n1", "n2"), True),
        ([()], (), True),
        ([("n1",)], ("n2",), False),
        ([("n1",)], ("n1", "n2"), False),
        ([("n1",)], (), False),
        ([()], ("n1",), False),
    ],
)
def test_consent_to_a_review_covers_only_the_nodes_that_it_showed(kind, shown, later, is_allowed):
    consent = Consent.to_review(about(*subjects, **kind) for subjects in shown)
    assert consent.allows(about(*later, **kind)) is is_allowed


def test_confirmation_at_a_prompt_does_not_limit_the_flags():
    flags = Consent(accept_data_loss=True, waived=frozenset({"risk"}))
    consent = flags.with_shown([about("n1", lift=Lift.WAIVER), replace(ANSWERS["quorum"], check="q")])
    assert consent.allows(about("n2", lift=Lift.WAIVER)) and consent.allows(about("n2", lift=Lift.DATA_LOSS))


@pytest.mark.parametrize("consent", [Consent("lab"), Consent(waived=frozenset({"quorum"}))])
def test_waiver_ends_with_a_change_of_the_members(cluster, guarded, consent):
    plan = guarded("quorum")
    assert run(plan, cluster, consent=consent).outcome is Outcome.DONE
    result = run(plan, cluster.remove(3), consent=consent)
    assert (result.outcome, result.overridable) == (Outcome.REFUSED, False)
    assert "is gone, and your consent was for the earlier members" in result.message


def test_plan_that_needs_no_waiver_runs_after_a_change_of_the_members(cluster, guarded):
    plan = guarded("")
    assert run(plan, cluster.remove(3), override="lab").outcome is Outcome.DONE


@pytest.mark.parametrize(("name", "outcome"), [("outage", "failed"), ("space", "done")])
def test_change_of_the_members_stops_a_running_plan_only_before_an_outage(cluster, guarded, name, outcome):
    plan = guarded(name, before=[replace(WAIT, args=UnknownStep("colleague"))])
    executors = {"colleague": lambda *_: cluster.remove(3).name, "wait": lambda *_: ""}
    assert run(plan, cluster, override="lab", executors=executors).outcome == outcome


@pytest.mark.parametrize(("names", "final"), [("never", False), ("never final", True)])
def test_plan_is_not_resumable_if_any_guard_would_refuse_again(cluster, guarded, names, final):
    result = run(guarded(names, before=[WAIT]), cluster)
    assert (result.outcome, result.final) == (Outcome.FAILED, final)


@pytest.mark.parametrize(
    ("names", "override", "run_state", "seconds"),
    [
        ("quorum", None, RunState.RUNNING, GUARD_WAIT),
        ("quorum data", None, RunState.RUNNING, GUARD_WAIT),
        ("data", None, RunState.RUNNING, 0),
        ("never", "lab", RunState.RUNNING, 0),
        ("quorum", None, RunState.FAILED, 0),
    ],
)
def test_guards_are_retried_only_if_waiting_can_help(
    cluster, clock, guarded, names, override, run_state, seconds
):
    began, seen = clock.now, []
    run(guarded(names), cluster.crash(3, run_state), override=override, progress=seen.append)
    assert clock.now - began == pytest.approx(seconds, abs=0.15)
    assert {p.text for p in seen if not p.is_routine} == ({"checking again: quorum"} if seconds else set())


def test_guards_wait_for_a_settled_state(cluster, guarded, monkeypatch):
    def unsettled(**_):
        raise NodeError("still pending")

    monkeypatch.setattr(cluster, "settled", unsettled)
    assert "still pending" in run(guarded(""), cluster).message


@pytest.mark.parametrize(("restarts", "expected"), [(False, [[]]), (True, [[], [STOP]])])
def test_data_is_checked_before_the_first_step_and_before_each_restart(
    cluster, monkeypatch, restarts, expected
):
    monkeypatch.setattr(
        Plan, "restarts_with_data", lambda _plan, step: restarts and step.verb == "node.start"
    )
    seen = []
    result = run(planned(cluster), cluster, check_data=lambda state: seen.append(cluster.sent[:]) or state)
    assert (result.outcome, seen) == (Outcome.DONE, expected)


def test_incomplete_state_refuses_the_first_step(cluster, guarded):
    result = run(guarded(""), cluster, check_data=lambda state: replace(state, timed_out=("the members",)))
    assert (result.outcome, result.waivable) == (Outcome.REFUSED, ("settled",))


def test_plan_that_is_cancelled_beforehand_polls_nothing_and_is_logged(cluster, clock):
    plan, cancel = planned(cluster), Cancel(clock)
    cancel.set()
    run(plan, cluster, cancel=cancel)
    assert (cluster.count("fresh"), len(logged(cluster, "cancelled"))) == (0, 1)


def test_refusal_by_the_lock_is_logged(cluster, monkeypatch):
    def taken(*_, **__):
        raise GuardRefused("ann has the lock")

    monkeypatch.setattr(runner, "held", taken)
    run(planned(cluster), cluster)
    assert [record["result"] for record in logged(cluster, "refused")] == ["ann has the lock"]


def test_only_a_plan_that_has_changed_something_needs_a_cleanup(cluster, guarded):
    restart = planned(cluster)
    cluster.__class__ = Owned
    assert run(guarded(""), cluster).outcome is Outcome.DONE
    assert run(restart, cluster.crash(3)).outcome is Outcome.REFUSED
    assert cluster.count("end_plan") == 0
    assert run(restart, cluster.recover(3)).outcome is Outcome.DONE
    assert cluster.count("end_plan") == 1


@pytest.mark.parametrize(("done", "to_undo"), [(1, f"to undo: {START}"), (2, "")])
def test_failure_does_not_suggest_an_undo_that_has_already_run(cluster, guarded, done, to_undo):
    result = run(guarded("never", before=planned(cluster).steps[:done]), cluster)
    assert (result.outcome, result.to_undo) == (Outcome.FAILED, to_undo)


def test_result_has_the_last_text_and_all_notes(cluster, monkeypatch):
    monkeypatch.setitem(VERIFICATIONS, "scripted", lambda *_: CheckResult(True, "verified"))
    results = iter([StepResult("first"), StepResult("second", notes=(task("do this"), effect("did that")))])
    plan = replace(planned(cluster), steps=(WAIT, replace(WAIT, verify=check_args("scripted"))))
    result = run(plan, cluster, executors={"wait": lambda *_: next(results)})
    assert result.cause == "second; verified"
    assert [note.text for note in result.notes] == ["do this", "did that"]


def test_interrupted_plan_keeps_the_tasks_of_its_finished_steps(cluster, guarded, tmp_path):
    store, result = PlanStore(tmp_path / "plans"), StepResult("", notes=(task("do this"), effect("did that")))
    run(guarded("never", before=[WAIT]), cluster, executors={"wait": lambda *_: result}, store=store)
    (entry,) = store.entries()
    assert [note.text for note in entry.states[0].notes] == ["do this"]


def test_arguments_that_a_step_returns_replace_only_its_own(cluster):
    plan = replace(planned(cluster), steps=tuple(Step(DisableAuth(own=False), title, "") for title in "abc"))
    results = iter([StepResult(""), StepResult("", args={"own": True}), StepResult("")])
    steps = run(plan, cluster, executors={DisableAuth.verb: lambda *_: next(results)}).plan.steps
    assert [(step.title, step.args.own) for step in steps] == [("a", False), ("b", True), ("c", False)]


def test_failure_shows_the_state_after_the_step(cluster):
    plan = planned(cluster)
    cluster.fail("node.stop done", NodeError("broken"))
    assert "n2 is stopped now" in run(plan, cluster).cause


def test_progress_says_where_a_cancelled_plan_would_end(cluster):
    seen = []
    run(planned(cluster), cluster, progress=seen.append)
    # Before the stop, the plan can be cancelled at once. From then on, it first finishes the start.
    assert [p.end.steps for p in seen] == [0, *[2] * 7]
    assert {p.phase for p in seen if p.is_routine} == {StepPhase.GUARD, StepPhase.RUN}


def test_outages_that_are_no_crashes_do_not_end_a_wait(cluster, monkeypatch):
    results = iter([*[CheckResult(False, "", True, 3), CheckResult(False, "")] * 9, CheckResult(True, "")])
    monkeypatch.setitem(VERIFICATIONS, "scripted", lambda *_: next(results))
    plan = replace(planned(cluster), steps=(replace(WAIT, verify=check_args("scripted")),))
    assert run(plan, cluster).outcome is Outcome.DONE
