"""The runner's behavior when an event occurs at an exact point in a plan. Uses a fake cluster and clock."""

import re
import time
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from etcdtui.errors import (
    AuditError,
    DeadlineExceeded,
    FactsChanged,
    NodeError,
    OutcomeUnknown,
    PlanStale,
    StoreError,
)
from etcdtui.model.cluster import RunState
from etcdtui.model.location import Location
from etcdtui.model.notes import StepResult, Topic, effect, task
from etcdtui.ops.arguments.access import DisableAuth, EnableAuth
from etcdtui.ops.arguments.base import UnknownStep
from etcdtui.ops.arguments.cluster import RepeatClosingCheck
from etcdtui.ops.arguments.nodes import NodeRunState, StopAll, StopNode
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.answers import Refusal
from etcdtui.ops.engine.plan import Outcome, Plan, Result, Step
from etcdtui.ops.engine.preconditions import Facts, Precondition, Repeat, RunningChecks
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ops.engine.records.store import PlanStore, StepStatus
from etcdtui.ops.engine.runner import Runner, one_plan_per_cluster
from etcdtui.ops.engine.running import execution, verification
from etcdtui.ops.engine.running.progress import Progress, StepPhase
from etcdtui.ops.engine.safety import runner_checks
from etcdtui.ops.engine.verifications import VERIFICATIONS, CheckResult
from etcdtui.ops.preconditions import PRECONDITIONS
from etcdtui.providers.operation import Operation
from tests.ops.engine.timing import START, STOP, WAIT, Cancel, Owned, planned
from tests.ops.reviews import facts_of, run
from tests.ops.scripted import Clock, Cluster, clock, cluster
from tests.ops.stored_args import check_args, step_args

__all__ = ["clock", "cluster"]

DONE, FAILED, UNKNOWN = Outcome.DONE, Outcome.FAILED, Outcome.UNKNOWN
REFUSED, CANCELLED = Outcome.REFUSED, Outcome.CANCELLED


Script = Callable[[Cluster, Cancel], object]

# A restart polls the cluster four times: before and after the stop, and before and after the start.
MOMENTS: dict[str, tuple[Script, Outcome, str, list[str], str]] = {
    "nothing": (lambda c, stop: None, DONE, "", [STOP, START], "agrees on the leader"),
    "cancelled at once": (lambda c, stop: stop.set(), CANCELLED, "", [], "before step 1 of 2: stop n2"),
    "cancelled while the guards run": (
        lambda c, stop: c.on("fresh", stop.set), CANCELLED, "", [], "before step 1 of 2",
    ),
    "cancelled while a guard refuses": (
        lambda c, stop: c.crash(3, RunState.RUNNING).on("fresh", stop.set, 3),
        CANCELLED, "", [], "before step 1 of 2",
    ),
    "cancelled while the node stops": (
        lambda c, stop: c.on("node.stop", stop.set), DONE, "", [STOP, START], "agrees on the leader",
    ),
    "cancelled before the start": (
        lambda c, stop: c.on("fresh", stop.set, 3), DONE, "", [STOP, START], "agrees on the leader",
    ),
    "cancelled while the node does not stop": (
        lambda c, stop: c.on("node.stop done", lambda: c.recover(2)).on("node.stop done", stop.set),
        FAILED, "failed pending", [STOP], "15 s later: n2 is still running",
    ),
    "another voter fails before the plan": (
        lambda c, stop: c.on("fresh", lambda: c.crash(3)), REFUSED, "", [], "would leave 1 of 3 voters",
    ),
    "the member list becomes stale": (
        lambda c, stop: c.fields.update(members_error="no leader"),
        REFUSED, "", [], "the member list is outdated",
    ),
    "the statuses are stale": (
        lambda c, stop: c.fields.update(rows=c.wait(1).state().rows),
        REFUSED, "", [], "would leave 0 of 3 voters",
    ),
    "polls fail before the plan": (
        lambda c, stop: c.fail("fresh", NodeError("no route")),
        REFUSED, "", [], "could not be read: no route",
    ),
    "polls fail between steps": (
        lambda c, stop: c.fail("fresh", NodeError("no route"), 3),
        FAILED, "done pending", [STOP],
        "stopped before step 2 of 2 (start n2): the cluster could not be read",
    ),
    "polls fail briefly after a step": (
        lambda c, stop: c.fail("fresh", NodeError("no route"), 2), DONE, "", [STOP, START], "",
    ),
    "another cluster responds between steps": (
        lambda c, stop: c.on("fresh", lambda: other_cluster(c), 3),
        FAILED, "done pending", [STOP], "cluster ID mismatch",
    ),
    "the member is removed between steps": (
        lambda c, stop: c.on("fresh", lambda: c.world.seats.remove(c.seat(2)), 3),
        FAILED, "done pending", [STOP], "member 2 is no longer in the member list",
    ),
    "the request is lost": (
        lambda c, stop: c.fail("node.stop", NodeError("n2: no sudo")),
        FAILED, "failed pending", [], "stop n2: n2: no sudo; n2 is running now",
    ),
    "the response is lost": (
        lambda c, stop: c.fail("node.stop done", OutcomeUnknown("the connection ended")),
        UNKNOWN, "begun pending", [STOP], "check the cluster before trying again",
    ),
    "the response is late": (
        lambda c, stop: c.fail("node.start done", DeadlineExceeded("no answer in 5 s")),
        UNKNOWN, "done begun", [STOP, START], "done before: stop n2; to undo: start n2",
    ),
    "the node fails again at once": (
        lambda c, stop: c.on("node.start done", lambda: c.crash(2)),
        FAILED, "done failed", [STOP, START], "n2 has failed",
    ),
    "the node never responds": (
        lambda c, stop: c.on("node.start done", lambda: c.crash(2, RunState.RUNNING)),
        FAILED, "done failed", [STOP, START], "60 s later: n2 does not answer yet",
    ),
}  # fmt: skip
"""Scenarios: script, outcome, stored step states, calls sent, part of the expected message."""


def other_cluster(cluster: Cluster) -> None:
    rows = []
    for row in cluster.world.state().rows:
        status = row.reading.status
        assert status is not None or not row.reading.answered
        changed = replace(status, cluster_id=0xF0) if status else None
        now = cluster.clock.now
        rows.append(replace(row, reading=replace(row.reading, status=changed, read_at=now)))
    cluster.fields["rows"] = tuple(rows)


@pytest.mark.parametrize("what", MOMENTS)
def test_restart_scenario(cluster: Cluster, clock: Clock, tmp_path: Path, what: str) -> None:
    script, outcome, stored, sent, message = MOMENTS[what]
    plan, store, stop = planned(cluster), PlanStore(tmp_path / "plans"), Cancel(clock)
    script(cluster, stop)
    result = run(plan, cluster, cancel=stop, store=store)
    assert (result.outcome, cluster.sent) == (outcome, sent), result.message
    assert message in result.message
    entry = store.get("p1")
    assert " ".join(state.mark for state in entry.states) == stored if entry else not stored
    assert result.steps_done == (2 if outcome is DONE else stored.count("done"))
    lines = list(cluster.audit.read())
    ends = [record["outcome"] for record in lines if record["phase"] == "end"]
    assert ends[: result.steps_done] == ["done"] * result.steps_done
    # The result message includes the reason that was written to the audit log.
    assert lines[-1]["result"] in result.message
    assert (lines[0]["phase"], lines[0]["call"]) == ("plan", "restart n2")
    if what == "cancelled before the first step":
        assert cluster.count("fresh") == 0


@pytest.mark.parametrize(
    ("is_remote", "has_verification", "counts_voters", "polls"),
    [(True, True, False, 0), (True, True, True, 1), (True, False, False, 1), (False, True, False, 1)],
    ids=["shared", "a voter is taken away", "no verification", "local cluster"],
)
def test_guards_take_over_only_the_poll_of_a_verification(
    cluster, monkeypatch, is_remote, has_verification, counts_voters, polls
):
    monkeypatch.setattr(type(cluster.observer), "is_remote", is_remote, raising=False)
    running = NodeRunState("n2", states=("running",)) if has_verification else None
    check = Step.of(RepeatClosingCheck(()), "check", "", verify=running)
    plan = planned(cluster)
    stop, start = plan.steps
    plan = replace(plan, steps=(check, stop if counts_voters else replace(stop, guards=()), start))
    counts = {}

    def watch(report: Progress) -> None:
        counts.setdefault((report.step_index, report.phase), cluster.count("fresh"))

    assert run(plan, cluster, progress=watch).outcome is DONE
    assert counts[1, StepPhase.RUN] - counts[0, StepPhase.DONE] == polls


@pytest.mark.parametrize(("is_remote", "polls"), [(True, 1), (False, 2)], ids=["shared", "local cluster"])
def test_wait_begins_with_the_poll_of_its_guards(cluster, monkeypatch, is_remote, polls):
    monkeypatch.setattr(type(cluster.observer), "is_remote", is_remote, raising=False)
    wait = replace(WAIT, verify=NodeRunState("n2", states=("running",)))

    assert run(replace(planned(cluster), steps=(wait,)), cluster).outcome is DONE
    assert cluster.count("fresh") == polls


@pytest.mark.parametrize(
    ("is_remote", "woken_after", "age"),
    [(True, 0.05, 0.05), (True, 0.5, 0), (False, 0.05, 0)],
    ids=["change", "no change", "local cluster"],
)
def test_verification_judges_the_poll_that_ends_its_pause(cluster, monkeypatch, is_remote, woken_after, age):
    monkeypatch.setattr(type(cluster.observer), "is_remote", is_remote, raising=False)
    wait = replace(WAIT, verify=NodeRunState("n2", states=("stopped",)))
    ages, poll = [], cluster.fresh

    def slow_poll(*, not_before=None):
        ages.append(cluster.clock.now - (not_before or cluster.clock.now))
        cluster.wait(0.6)
        return poll()

    monkeypatch.setattr(cluster, "fresh", slow_poll)
    monkeypatch.setattr(
        cluster, "wait_for_change", lambda _: cluster.wait(woken_after).crash(2, RunState.STOPPED)
    )

    assert run(replace(planned(cluster), steps=(wait,)), cluster).outcome is DONE
    assert ages[-1] == pytest.approx(age)


def polls_until_run(cluster: Cluster, index: int) -> int:
    """Restart a member, and return the number of polls before one of its steps ran."""
    counts = []

    def watch(report: Progress) -> None:
        if report.phase is StepPhase.RUN and report.step_index == index:
            counts.append(cluster.count("fresh"))

    assert run(planned(cluster), cluster, progress=watch).outcome is DONE
    return counts[0]


def run_with_check(
    cluster: Cluster, plan: Plan, check: Callable[[Facts], Any], review_age: float = 0, **setup: Any
) -> Result:
    """Run a plan with the live preconditions, and one that reads the node of a stop."""
    table = [entry for entry in PRECONDITIONS if entry.is_live]
    table.append(Precondition("test", (StopNode,), check, Repeat.BEFORE_STEP, **setup))
    reviewed_at = time.monotonic() - review_age
    checks = RunningChecks(table, lambda now, state: facts_of(now, Request(state, cluster)), reviewed_at)
    return Runner(cluster, checks).run(plan)


def test_stop_needs_one_poll(cluster):
    assert polls_until_run(cluster, 0) == 1


@pytest.mark.parametrize("before", [(), (WAIT,)], ids=["first step", "later step"])
def test_voter_that_fails_while_the_nodes_are_read_prevents_a_stop(cluster, monkeypatch, before):
    monkeypatch.setattr(type(cluster.observer), "is_remote", True, raising=False)
    plan = planned(cluster, "stop-node")

    def check(facts):
        if facts.index == len(before):
            cluster.crash(3)
        return []

    result = run_with_check(cluster, replace(plan, steps=(*before, *plan.steps)), check)
    assert "would leave 1 of 3 voters" in result.message and cluster.sent == []


@pytest.mark.parametrize("is_slow", [False, True])
def test_nodes_are_checked_again_if_the_poll_under_the_lock_differs(cluster, is_slow):
    plan = planned(cluster, "stop-node")
    cluster.world.leader = 2

    def check(facts):
        return [Refusal("it leads")] if facts.state.leader_id == 2 else []

    result = run_with_check(cluster, plan, check, review_age=60, is_slow=lambda _: is_slow)
    assert (result.message, cluster.sent) == ("it leads", [])


@pytest.mark.parametrize(
    ("changes", "is_harmful", "outcome", "asked"),
    [(0, False, DONE, 0), (1, False, DONE, 1), (1, True, REFUSED, 1), (4, False, REFUSED, 3)],
    ids=["no change", "harmless change", "harmful change", "endless changes"],
)
def test_step_that_finds_its_node_changed_is_checked_again(cluster, changes, is_harmful, outcome, asked):
    plan = planned(cluster, "stop-node")
    cluster.fail("node.stop", FactsChanged("n2 has changed"), times=changes)
    calls = []

    def check(facts):
        calls.append(facts)
        return [Refusal("its data is gone")] if is_harmful else []

    result = run_with_check(cluster, plan, check, is_slow=lambda _: True)
    assert (result.outcome, len(calls), cluster.sent) == (outcome, asked, [STOP] if outcome is DONE else [])


@pytest.mark.parametrize(
    ("changes", "is_harmful", "outcome"),
    [(1, False, DONE), (1, True, FAILED), (4, False, FAILED)],
    ids=["harmless change", "harmful change", "endless changes"],
)
def test_half_done_first_step_is_never_refused(cluster, tmp_path, changes, is_harmful, outcome):
    store = PlanStore(tmp_path / "plans")
    plan = replace(planned(cluster), steps=(Step.of(StopAll(), "stop all", "stop all"),))
    cluster.fail("node.stop", FactsChanged("n3 has changed"), times=changes)

    def stop_all(_args, _context):
        cluster.crash(2, RunState.STOPPED)
        return cluster.stop_node("n3", 1)

    def check(_facts):
        return [Refusal("its data is gone")] if is_harmful and cluster.count("node.stop") else []

    table = [Precondition("test", (StopAll,), check, Repeat.BEFORE_STEP)]
    checks = RunningChecks(table, lambda now, state: facts_of(now, Request(state, cluster)), None)
    result = Runner(cluster, checks, store=store, executors={StopAll.verb: stop_all}).run(plan)

    assert result.outcome is outcome
    is_kept = store.get(plan.id) is not None
    assert is_kept == ("may have done a part of the step" in result.message) == (outcome is FAILED)


@pytest.mark.parametrize(
    ("error", "times", "outcome"),
    [(FactsChanged, 1, DONE), (FactsChanged, 4, REFUSED), (PlanStale, 1, REFUSED)],
)
def test_resumed_plan_is_kept_if_its_first_step_is_refused(cluster, tmp_path, error, times, outcome):
    store, plan = PlanStore(tmp_path / "plans"), planned(cluster)
    cluster.fail("node.start", NodeError("no route"))
    assert run(plan, cluster, store=store).outcome is FAILED

    rest = replace(plan, id="p2", origin="p1", steps=plan.steps[1:])
    cluster.fail("node.start", error("n2 has changed"), times=times)
    assert run(rest, cluster, store=store).outcome is outcome
    assert [entry.id for entry in store.entries()] == (["p2"] if outcome is REFUSED else [])


@pytest.mark.parametrize(("others", "outcome"), [([], REFUSED), ([1], FAILED)], ids=["alone", "together"])
def test_first_stop_is_refused_only_if_no_other_ran_beside_it(
    cluster, tmp_path, monkeypatch, others, outcome
):
    monkeypatch.setattr(execution, "companions", lambda *_: others)
    monkeypatch.setattr(execution, "has_hosts", lambda _: True)
    store = PlanStore(tmp_path / "plans")
    stops = tuple(Step.of(StopNode(name, 1), f"stop {name}", "") for name in ("n2", "n3"))
    plan = replace(planned(cluster), steps=stops)

    def stop(args, _context):
        if args.node == "n2":
            raise FactsChanged("n2 has changed")
        return cluster.stop_node(args.node, 1)

    checks = RunningChecks([], lambda now, state: facts_of(now, Request(state, cluster)), None)
    result = Runner(cluster, checks, store=store, executors={StopNode.verb: stop}).run(plan)

    assert (result.outcome, cluster.sent) == (outcome, ["stop n3"] if others else [])
    assert (store.get(plan.id) is not None) == bool(others)


@pytest.mark.parametrize(("run_state", "polls"), [(RunState.STOPPED, 2), (RunState.FAILED, 3)])
def test_poll_with_a_silent_voter_is_shared_only_if_its_node_is_stopped(
    cluster, monkeypatch, run_state, polls
):
    monkeypatch.setattr(type(cluster.observer), "is_remote", True, raising=False)
    cluster.on("node.stop done", lambda: cluster.crash(2, run_state))

    assert polls_until_run(cluster, 1) == polls


def test_audit_log_records_each_step_with_its_duration(cluster: Cluster) -> None:
    cluster.on("node.stop", lambda: cluster.wait(2)).on("node.start", lambda: cluster.wait(3))
    plan = replace(planned(cluster), cluster_id=None, location=Location())
    assert run(plan, cluster).outcome is DONE
    assert [(r["phase"], r["step"], r["call"], r["duration"]) for r in cluster.audit.read()] == [
        ("plan", 0, "restart n2", None), ("begin", 1, STOP, None), ("end", 1, STOP, 2.0),
        ("begin", 2, START, None), ("end", 2, START, 3.0),
    ]  # fmt: skip
    assert {r["cluster_id"] for r in cluster.audit.read()} == {f"{cluster.state().cluster_id:x}"}


def test_successful_resume_retires_the_interrupted_plan(cluster: Cluster, tmp_path: Path) -> None:
    store, plan = PlanStore(tmp_path / "plans"), planned(cluster)
    cluster.fail("node.start", NodeError("no route"))
    assert run(plan, cluster, store=store).outcome is FAILED
    rest = replace(plan, id="p2", origin="p1", steps=plan.steps[1:])
    cluster.fail("node.start", NodeError("no route"))
    assert run(rest, cluster, store=store).outcome is FAILED
    left = store.get("p2")
    assert left is not None and [step.title for step in left.before] == [STOP]
    looks = replace(rest, id="p3", origin="p2", steps=())
    assert run(looks, cluster, store=store).outcome is DONE
    assert store.get("p2") is None


@pytest.mark.parametrize("change", [lambda c: other_cluster(c), lambda c: c.world.seats.remove(c.seat(2))])
def test_stale_plan_is_not_started(cluster: Cluster, change: Callable[[Cluster], None]) -> None:
    plan = planned(cluster)
    change(cluster)
    with pytest.raises(PlanStale):
        run(plan, cluster, override="lab")
    assert cluster.sent == []


@pytest.mark.parametrize(("step", "outcome"), [("node.stop", REFUSED), ("node.start", FAILED)])
def test_stale_plan_is_refused_at_the_first_step_and_fails_later(
    cluster: Cluster, step: str, outcome: Outcome
) -> None:
    """Only if the first step detects it has nothing been changed, leaving nothing to resume."""
    cluster.fail(step, PlanStale("the cluster is another one by now"))
    assert run(planned(cluster), cluster).outcome is outcome


@pytest.mark.parametrize("said", [StepResult("switched on", args={"own": True}), "it was on already"])
def test_undo_only_covers_changes_that_the_plan_made_itself(
    cluster: Cluster, tmp_path: Path, said: str
) -> None:
    """Models a setting that someone else may already have enabled, such as authentication."""
    own = isinstance(said, StepResult)
    off = Step(DisableAuth(), "switch it off", "off")
    switch = Step(EnableAuth("", own=False), "switch it on", "on", undo=off)
    plan = planned(cluster)
    plan = replace(plan, steps=(switch, replace(off, title="fail")))
    store, table = (
        PlanStore(tmp_path / "plans"),
        {switch.verb: lambda _args, _context: said, off.verb: _fails},
    )
    result = run(plan, cluster, store=store, executors=table)
    assert ("to undo: switch it off" in result.message) == own
    kept = store.get(plan.id)
    assert kept is not None and kept.plan.steps[0].args.own == own


def test_data_of_another_cluster_aborts_the_plan(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    def foreign(_provider: Any, _plan: Any, step: Step, _state: Any) -> str:
        return "the data is another cluster's" if step.title == START else ""

    monkeypatch.setattr("etcdtui.ops.engine.safety.runner_checks.foreign_data", foreign)
    result = run(planned(cluster), cluster)
    assert (result.outcome, cluster.sent) == (FAILED, [STOP])
    assert "stopped before step 2 of 2 (start n2): the data is another cluster's" in result.message


@pytest.mark.parametrize(("verb", "outcome"), [("hash.compare", FAILED), ("switch", UNKNOWN)])
def test_lost_response_is_unknown_only_for_a_mutating_step(
    cluster: Cluster, verb: str, outcome: Outcome
) -> None:
    def silent(_args: Any, _context: Any) -> str:
        raise DeadlineExceeded("no answer in 5 s")

    plan = replace(planned(cluster), steps=(Step(step_args(verb), verb, verb),))
    assert run(plan, cluster, executors={verb: silent}).outcome is outcome


def _fails(_args: Any, _context: Any) -> str:
    raise NodeError("it fails")


# -- how long a failing guard is retried -------------------------------------------------------


@pytest.mark.parametrize(
    ("before", "override", "patience"), [((), None, 8.0), ((WAIT,), None, 30.0), ((), "lab", 0.0)]
)
def test_guard_waits_for_an_unresponsive_member(
    cluster: Cluster, clock: Clock, before: tuple[Step, ...], override: str | None, patience: float
) -> None:
    """The wait covers one election before the first step, and is longer in the middle of a plan."""
    plan, began = planned(cluster, "stop-node"), clock.now
    cluster.crash(3, RunState.RUNNING)
    result = run(replace(plan, steps=(*before, *plan.steps)), cluster, override=override)
    assert clock.now - began == pytest.approx(patience, abs=0.15)
    assert result.outcome is (DONE if override else FAILED if before else REFUSED), result.message
    assert cluster.sent == ([STOP] if override else [])
    phases = [record["phase"] for record in cluster.audit.read()]
    assert phases.count("override") == bool(override)


def test_step_runs_once_after_a_temporary_refusal(cluster: Cluster, clock: Clock) -> None:
    plan = planned(cluster, "stop-node")
    cluster.crash(3, RunState.RUNNING)
    clock.at(clock.now + 7, lambda: cluster.recover(3))
    assert run(plan, cluster).outcome is DONE
    assert cluster.sent == [STOP]


@pytest.mark.parametrize(
    ("override", "state", "sent", "overridable"),
    [("lab", RunState.FAILED, [STOP], False), ("Lab", RunState.FAILED, [], True),
     ("", RunState.FAILED, [], True), (None, RunState.FAILED, [], True), ("lab", None, [], False)],
)  # fmt: skip
def test_override_needs_the_exact_name_and_an_overridable_guard(
    cluster: Cluster, override: str | None, state: RunState | None, sent: list[str], overridable: bool
) -> None:
    plan = planned(cluster, "stop-node")
    cluster.crash(3 if state else 2)
    result = run(plan, cluster, override=override)
    assert (cluster.sent, result.overridable) == (sent, overridable), result.message
    assert result.outcome is (DONE if sent else REFUSED)


# -- how long a verification waits -------------------------------------------------------------


@pytest.mark.parametrize(
    ("seen", "outcome", "seconds"),
    [
        # (start time in seconds, done, lost, required stable time)
        ([(0, True, False, 0)], DONE, 0),
        ([(0, True, False, 2)], DONE, 2),
        ([(0, True, False, 2), (1, False, False, 0), (1.5, True, False, 2)], DONE, 3.5),
        ([(0, False, True, 3)], FAILED, 3),
        ([(0, False, True, 3), (2, False, False, 0)], FAILED, 10),
        ([(0, False, True, 3), (2, True, False, 2)], DONE, 4),
        ([(0, False, False, 0)], FAILED, 10),
        ([(0, False, False, 0), (8.5, True, False, 3)], DONE, 11.6),
        ([(0, True, False, 15), (11, False, False, 0)], FAILED, 11),
    ],
)
def test_verification_result_must_be_stable(
    cluster: Cluster,
    clock: Clock,
    monkeypatch: pytest.MonkeyPatch,
    seen: list[tuple[float, bool, bool, float]],
    outcome: Outcome,
    seconds: float,
) -> None:
    began = clock.now

    def look(_args: Any, _state: Any) -> CheckResult:
        _, done, lost, hold = [request for request in seen if request[0] <= clock.now - began + 0.001][-1]
        return CheckResult(done, "", lost, hold)

    monkeypatch.setitem(VERIFICATIONS, "scripted", look)
    plan = planned(cluster, "stop-node")
    step = replace(plan.steps[0], verify=check_args("scripted"), verify_timeout=10.0)
    assert run(replace(plan, steps=(step,)), cluster).outcome is outcome
    assert clock.now - began == pytest.approx(seconds, abs=0.15)


@pytest.mark.parametrize(("stable_for", "expected"), [(0, 153), (100, 600)])
def test_long_wait_probes_the_hosts_less_often(cluster, monkeypatch, stable_for, expected):
    """A result that must be stable is checked at the full rate, so that no interruption is missed."""
    looks, result = [], CheckResult(False, "", stable_for=stable_for)
    monkeypatch.setitem(VERIFICATIONS, "scripted", lambda _args, state: looks.append(state) or result)
    plan = planned(cluster, "stop-node")
    step = replace(plan.steps[0], verify=check_args("scripted"), verify_timeout=60.0)
    run(replace(plan, steps=(step,)), cluster)
    assert len(looks) == pytest.approx(expected, abs=3)


@pytest.mark.parametrize(("crashes", "outcome"), [(4, DONE), (5, FAILED)])
def test_start_gives_up_on_a_node_that_is_restarted_after_every_crash(cluster, crashes, outcome):
    cluster.crash(2).fresh()
    plan = planned(cluster, "start-node")

    def loop():
        for number in range(crashes):
            cluster.on("fresh", lambda: cluster.crash(2), 2 * number + 1)
            cluster.on("fresh", lambda: cluster.crash(2, RunState.RUNNING), 2 * number + 2)
        cluster.on("fresh", lambda: cluster.recover(2), 2 * crashes + 1)

    assert run(plan, cluster.on("node.start done", loop)).outcome is outcome


# -- without an audit record, only stopped members are started ---------------------------------


def break_audit_log(cluster: Cluster, tmp_path: Path, moment: str, nth: int = 1) -> None:
    (tmp_path / "full").touch()
    cluster.on(moment, lambda: setattr(cluster, "audit", AuditLog(tmp_path / "full" / "audit.jsonl")), nth)


def test_plan_does_not_begin_without_the_audit_log(cluster: Cluster, tmp_path: Path) -> None:
    break_audit_log(cluster, tmp_path, "fresh")
    with pytest.raises(AuditError):
        run(planned(cluster), cluster)
    assert not cluster.sent


@pytest.mark.parametrize(("moment", "nth"), [("node.stop", 1), ("fresh", 3)])
def test_audit_log_failure_aborts_the_plan_once_the_member_runs_again(cluster, tmp_path, moment, nth) -> None:
    plan = planned(cluster)
    break_audit_log(cluster, tmp_path, moment, nth)
    result = run(replace(plan, steps=plan.steps * 2), cluster)
    assert (result.outcome, cluster.sent) == (FAILED, [STOP, START])
    assert "stopped before step 3 of 4: the audit log" in result.message


def test_unrecorded_steps_need_attention(cluster: Cluster, tmp_path: Path) -> None:
    break_audit_log(cluster, tmp_path, "node.stop")
    result = run(planned(cluster), cluster)
    assert (result.outcome, result.needs_attention, cluster.sent) == (DONE, True, [STOP, START])
    assert "some steps were not recorded: the audit log" in result.notes[-1].text


def test_audit_log_failure_after_a_step_is_reported_with_its_effect(cluster: Cluster, tmp_path: Path) -> None:
    break_audit_log(cluster, tmp_path, "node.stop")
    result = run(planned(cluster, "stop-node"), cluster)
    assert (result.outcome, "; then the audit log" in result.message) == (FAILED, True)
    assert result.message.endswith("; n2 is stopped now")


def test_running_plan_blocks_plans_with_the_same_cluster_name_or_id(cluster: Cluster) -> None:
    plan = planned(cluster, "stop-node")
    others = (replace(plan, cluster_id=7), replace(plan, cluster_name="same"))
    inner: list[Result] = []
    cluster.on("node.stop", lambda: inner.extend(run(other, cluster) for other in others))
    assert run(plan, cluster).outcome is DONE
    assert [result.outcome for result in inner] == [REFUSED, REFUSED]
    assert "another operation is in progress: stop n2" in inner[0].message
    assert cluster.sent == [STOP]
    with one_plan_per_cluster(others[0]), one_plan_per_cluster(others[1]):
        """Both are free again."""


def test_progress_is_reported_for_each_phase(cluster: Cluster) -> None:
    seen: list[Progress] = []
    run(planned(cluster), cluster, progress=seen.append)
    assert [(p.step_index, p.phase) for p in seen] == [
        (index, phase)
        for index in (0, 1)
        for phase in (StepPhase.GUARD, StepPhase.RUN, StepPhase.VERIFY, StepPhase.DONE)
    ]
    assert {p.total for p in seen} == {2}


def test_plan_with_an_unknown_verb_is_refused_before_its_first_step(cluster: Cluster) -> None:
    plan = planned(cluster)
    plan = replace(plan, steps=(plan.steps[0], replace(plan.steps[1], args=UnknownStep("node.teleport"))))
    assert run(plan, cluster).outcome is REFUSED
    assert cluster.sent == []


KEEP = (effect("changes a setting", topic=Topic.KEEP_CHANGE), effect("restarts a node"))


@pytest.mark.parametrize(
    ("notes", "failing", "texts"),
    [
        (KEEP, "", ["reverted", "keep it"]),
        (KEEP[:1], "", ["reverted", "keep it"]),
        (KEEP[1:], "", ["reverted"]),
        ((*KEEP, task("resume it", topic=Topic.OWNER)), "", ["reverted", "keep it", "resume it"]),
        (KEEP, "node.start", ["reverted"]),
        (KEEP, "end_plan", ["the cleanup failed, and the next plan retries it: broken"]),
    ],
)
def test_provider_cleans_up_after_every_plan(cluster, notes, failing, texts):
    plan = replace(planned(cluster), notes=notes)
    cluster.__class__ = Owned
    cluster.fail(failing, NodeError("broken"))
    result = run(plan, cluster)
    assert [note.text for note in result.notes] == texts
    assert result.outcome is (FAILED if failing == "node.start" else DONE)


@pytest.mark.parametrize(("ran", "unreviewed"), [(("a",), []), (("a", "b"), ["b"])])
def test_command_that_the_review_did_not_show_is_reported(cluster, ran, unreviewed):
    plan = replace(planned(cluster), steps=(replace(WAIT, commands=("a",)),))
    result = run(plan, cluster, executors={"wait": lambda *_: Operation("", str, ran).run()})
    (end,) = (record for record in cluster.audit.read() if record["phase"] == "end")
    assert list(end.get("commands", [])) == unreviewed
    assert len(result.notes) == len(unreviewed)


@pytest.mark.parametrize(("executed", "sent"), [(1, [STOP]), (2, [STOP, START])])
@pytest.mark.parametrize("is_verified", [True, False])
def test_plan_ends_for_good_once_a_started_node_has_formed_another_cluster(
    cluster, monkeypatch, executed, sent, is_verified
):
    for module in (verification, runner_checks):
        monkeypatch.setattr(
            module, "stop_foreign_nodes", lambda _p, _plan, done, _s: "split" * (done == executed)
        )
    plan = planned(cluster)
    steps = plan.steps if is_verified else (*(replace(step, verify=None) for step in plan.steps), WAIT)
    result = run(replace(plan, steps=steps), cluster)
    assert (result.outcome, result.final, cluster.sent) == (FAILED, True, sent)
    assert result.steps_done == executed - is_verified


@pytest.mark.parametrize(
    ("has_stopped", "is_cancelled", "outcome"),
    [(False, True, CANCELLED), (False, False, FAILED), (True, True, FAILED)],
)
def test_wait_can_be_cancelled_unless_a_node_was_stopped(
    cluster, monkeypatch, has_stopped, is_cancelled, outcome
):
    cancel = Cancel(cluster.clock)

    def never(_args, _state):
        if is_cancelled:
            cancel.set()
        return CheckResult(False, "")

    monkeypatch.setitem(VERIFICATIONS, "scripted", never)
    plan, wait = planned(cluster), replace(WAIT, verify=check_args("scripted"), verify_timeout=1.0)
    steps = (plan.steps[0], wait, plan.steps[1]) if has_stopped else (wait,)
    assert run(replace(plan, steps=steps), cluster, cancel=cancel).outcome is outcome


def test_wrong_cluster_name_is_logged(cluster):
    assert run(planned(cluster), cluster, override="lap").outcome is REFUSED
    assert [record["phase"] for record in cluster.audit.read()] == ["refused"]


def test_step_is_stored_as_running_before_it_is_sent(cluster, tmp_path):
    store, seen = PlanStore(tmp_path / "plans"), []
    cluster.on("node.stop", lambda: seen.extend(store.entries()))
    run(planned(cluster), cluster, store=store)
    assert [state.mark for state in seen[0].states] == [StepStatus.RUNNING, StepStatus.PENDING]


@pytest.mark.parametrize("methods", [("end",), ("mark", "end")])
def test_full_disk_of_the_plan_store_is_reported_once(cluster, tmp_path, monkeypatch, methods):
    def full(*_, **__):
        raise StoreError("disk full")

    def fill():
        for name in methods:
            monkeypatch.setattr(f"etcdtui.ops.engine.records.store.PlanFile.{name}", full)

    cluster.on("node.stop", fill)
    result = run(planned(cluster), cluster, store=PlanStore(tmp_path / "plans"))
    assert " ".join((result.message, *(note.text for note in result.notes))).count("disk full") == 1


def test_debug_log_has_the_phases_of_a_plan_but_none_of_its_values(cluster: Cluster, caplog) -> None:
    plan = planned(cluster)
    stop, start = (replace(step, title="s3cret", call="s3cret") for step in plan.steps)
    steps = (stop, start.with_fields(peer_urls=("s3cret",)))
    with caplog.at_level("DEBUG", "etcdtui"):
        run(replace(plan, title="s3cret", steps=steps, options={"x": "s3cret"}), cluster)
    for line in (
        "guard same-cluster: ok",
        r"step 1 node.stop on n2, run: \S+ ms, ok",
        r"step 2 node.start on n2, verify \S+ \S+ ms, done",
        r"restart-node: \S+ ms, done",
    ):
        assert re.search(f"p1 {line}", caplog.text)
    assert "s3cret" not in caplog.text


@pytest.mark.parametrize(("error", "outcome"), [("", DONE), ("the API server is down", FAILED)])
def test_old_list_of_nodes_does_not_prove_a_stop(cluster, error, outcome):
    plan = planned(cluster)
    stop = replace(plan.steps[0], verify=NodeRunState("n2", states=("stopped",)))
    cluster.on("node.stop done", lambda: cluster.fields.update(provider_error=error))
    result = run(replace(plan, steps=(stop,)), cluster)
    assert result.outcome is outcome and error in result.message


def test_voter_that_fails_just_after_the_last_poll_keeps_the_next_one_running(cluster, monkeypatch):
    monkeypatch.setattr(type(cluster.observer), "is_remote", True, raising=False)
    check = Step.of(RepeatClosingCheck(()), "check", "", verify=NodeRunState("n2", states=("running",)))
    plan = planned(cluster)

    def watch(report: Progress) -> None:
        if report.phase is StepPhase.DONE:
            cluster.crash(3)

    result = run(replace(plan, steps=(check, *plan.steps)), cluster, progress=watch)
    assert (result.outcome, cluster.sent) == (FAILED, [])
