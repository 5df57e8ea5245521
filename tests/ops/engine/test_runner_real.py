"""The plan runner with real etcd processes: normal operations, refusals and failures."""

import socket
import threading
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path

import pytest

from etcdtui.errors import AuditError, NotOffered, PlanStale
from etcdtui.etcd.access import Target
from etcdtui.model.cluster import RunState
from etcdtui.model.state.quorum import quorum_status
from etcdtui.ops.arguments.base import UnknownStep
from etcdtui.ops.engine import idle
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import EXECUTORS, Context
from etcdtui.ops.engine.plan import Outcome, Plan, Result, Step, wait_step
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ops.engine.running.progress import Progress, StepPhase
from etcdtui.ops.registry import ACTIONS
from tests.ops.reviews import run
from tests.ops.stored_args import check_args, step_args
from tests.support.etcd import EtcdCluster, Proc, make_cluster, running
from tests.support.provider import DirectContext, EndpointProvider, ProcProvider
from tests.support.tools import CURRENT, OLD_TOO
from tests.support.waiting import wait_until

BY_ID = {a.id: a for a in ACTIONS}


@dataclass
class Lab:
    """A running cluster and a context, with helpers that plan and run actions."""

    cluster: EtcdCluster
    context: DirectContext

    def plan(self, action: str, name: str = "") -> Plan:
        state = self.context.fresh(5)
        row = state.row_of_node(name) if name else None
        return BY_ID[action].plan(Request(state, self.context.provider, row, {}, f"{action}-{name}"))

    def do(self, action: str, name: str = "", override: str | None = None) -> Result:
        return run(self.plan(action, name), self.context, override=override)

    def proc(self, name: str) -> Proc:
        return next(p for p in self.cluster.procs if p.name == name)

    def followers(self) -> list[str]:
        leader = self.cluster.leader()
        return [p.name for p in self.cluster.procs if p is not leader]

    def lines(self) -> list[tuple[str, int, str | None]]:
        return [(r["phase"], r["step"], r["outcome"]) for r in self.context.audit.read()]


@pytest.fixture(params=[CURRENT])
def lab(tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[Lab]:
    with running(tmp_path, 3, request.param) as cluster:
        context = DirectContext(ProcProvider(cluster), AuditLog(tmp_path / "state" / "audit.jsonl"))
        yield Lab(cluster, context)
        context.close()


both_versions = pytest.mark.parametrize("lab", OLD_TOO, indirect=True)


@both_versions
def test_one_follower_can_be_stopped_but_not_two(lab: Lab) -> None:
    first, second = lab.followers()
    result = lab.do("stop-node", first)
    assert (result.outcome, result.steps_done) == (Outcome.DONE, 1), result.message
    assert not lab.proc(first).alive()
    assert lab.lines() == [("plan", 0, None), ("begin", 1, None), ("end", 1, "done")]
    end = list(lab.context.audit.read())[-1]
    assert {m["name"]: m["state"] for m in end["members_before"]}[first] == "follower"
    assert {m["name"]: m["state"] for m in end["members_after"]}[first] == "down"
    assert end["call"] == f"kill -TERM the etcd of {first}"
    assert end["duration"] > 0

    result = lab.do("stop-node", second)
    assert (result.outcome, result.overridable) == (Outcome.REFUSED, True)
    assert result.message == f"stopping {second} would leave 1 of 3 voters healthy, quorum is 2"
    assert lab.proc(second).alive()
    assert lab.lines()[-1][0] == "refused"

    result = lab.do("start-node", first)
    assert result.outcome is Outcome.DONE, result.message
    wait_until(lambda: quorum_status(lab.context.fresh(5)).healthy == 3, "all are healthy")


@pytest.mark.slow
def test_override_requires_the_exact_cluster_name_and_is_audited(lab: Lab) -> None:
    first, second = lab.followers()
    lab.do("stop-node", first)
    for wrong in ("", "Lab", "lab ", "yes"):
        result = lab.do("stop-node", second, override=wrong)
        assert (result.outcome, result.overridable) == (Outcome.REFUSED, True)
        assert lab.proc(second).alive()
    result = lab.do("stop-node", second, override="lab")
    assert result.outcome is Outcome.DONE, result.message
    assert not lab.proc(second).alive()
    line = next(r for r in lab.context.audit.read() if r["phase"] == "override")
    assert "'lab' was typed to override: stopping" in line["result"]
    assert "quorum is 2" in line["result"]


def test_restarting_the_leader_transfers_leadership(lab: Lab) -> None:
    leader = lab.cluster.leader()
    pid, seen = leader.pid, list[Progress]()
    result = run(lab.plan("restart-node", leader.name), lab.context, progress=seen.append)
    assert (result.outcome, result.steps_done) == (Outcome.DONE, 2), result.message
    assert leader.alive() and leader.pid != pid
    assert lab.cluster.leader() is not leader
    order = list(dict.fromkeys((p.step_index, p.phase) for p in seen))
    assert order == [
        (i, p) for i in (0, 1) for p in (StepPhase.GUARD, StepPhase.RUN, StepPhase.VERIFY, StepPhase.DONE)
    ]


@pytest.mark.slow
@both_versions
def test_killing_the_leader_elects_a_new_one(lab: Lab) -> None:
    leader = lab.cluster.leader()
    result = lab.do("kill-node", leader.name)
    assert result.outcome is Outcome.DONE, result.message
    assert leader.process is not None and leader.process.returncode == -9
    lab.cluster.wait_healthy(2)
    assert lab.cluster.leader() is not leader
    result = lab.do("start-node", leader.name)
    assert result.outcome is Outcome.DONE, result.message


@pytest.mark.slow
@both_versions
def test_stop_all_and_start_all(lab: Lab) -> None:
    refused = lab.do("stop-all")
    assert (refused.outcome, refused.overridable) == (Outcome.REFUSED, True)
    assert all(p.alive() for p in lab.cluster.procs)
    plan = lab.plan("stop-all")
    leader = lab.context.state().leader_row
    assert leader is not None and plan.steps[-1].args.node == leader.name
    assert run(plan, lab.context, override="lab").outcome is Outcome.DONE
    assert not any(p.alive() for p in lab.cluster.procs)
    result = lab.do("start-all")
    assert (result.outcome, result.steps_done) == (Outcome.DONE, 4), result.message
    assert "3 of 3 voters healthy" in result.message, "what was reached"
    assert "sent" not in result.message
    wait_until(lambda: quorum_status(lab.context.fresh(5)).healthy == 3, "all are healthy")


@pytest.mark.slow
def test_first_node_starts_without_waiting_for_its_peers(lab: Lab) -> None:
    lab.do("stop-all", override="lab")
    result = lab.do("start-node", "n1")
    assert result.outcome is Outcome.DONE, result.message
    assert "waits for its peers: 1 running, quorum is 2" in result.message
    result = lab.do("start-node", "n2")
    assert result.outcome is Outcome.DONE, result.message
    assert "answers and agrees on the leader" in result.message


@pytest.mark.slow
def test_start_all_works_without_a_known_cluster_id(lab: Lab) -> None:
    lab.do("stop-all", override="lab")
    lab.context = DirectContext(lab.context.provider, lab.context.audit)
    plan = lab.plan("start-all")
    assert plan.cluster_id is None
    assert run(plan, lab.context).outcome is Outcome.DONE
    lab.context.close()


@pytest.mark.slow
def test_guards_catch_a_failure_between_review_and_run(lab: Lab) -> None:
    first, second = lab.followers()
    plan = lab.plan("stop-node", first)
    lab.proc(second).kill()
    result = run(plan, lab.context)
    assert (result.outcome, result.steps_done) == (Outcome.REFUSED, 0)
    assert lab.proc(first).alive()


def test_guards_are_evaluated_again_before_each_step(lab: Lab) -> None:
    """Each stop is allowed at planning time, but the second is refused after the first has run."""
    first, second = lab.followers()
    one, two = lab.plan("stop-node", first), lab.plan("stop-node", second)
    result = run(replace(one, steps=one.steps + two.steps), lab.context)
    assert (result.outcome, result.steps_done) == (Outcome.FAILED, 1)
    assert f"stopped before step 2 of 2 (stop {second})" in result.message
    assert f"done before: stop {first}; to undo: start {first}" in result.message
    assert lab.proc(second).alive()


def test_another_cluster_is_not_touched(lab: Lab, tmp_path: Path) -> None:
    plan = replace(lab.plan("stop-node", "n1"), cluster_id=0xF0)
    with pytest.raises(PlanStale, match="cluster ID mismatch: the plan is for f0"):
        run(plan, lab.context, override="lab")
    assert lab.proc("n1").alive()
    assert lab.lines() == [("plan", 0, None), ("refused", 1, None)]


def test_removed_member_makes_the_plan_stale(lab: Lab) -> None:
    name = lab.followers()[0]
    plan = lab.plan("stop-node", name)
    gone = plan.member_ids[0]
    lab.proc(name).kill()
    lab.cluster.change("remove", f"{gone:x}")
    wait_until(
        lambda: gone not in {m.id for m in lab.context.fresh(5).members}, "it is no longer in the node list"
    )
    with pytest.raises(PlanStale, match="no longer in the member list"):
        run(plan, lab.context)


def test_cancel_before_and_between_steps(lab: Lab) -> None:
    cancel = threading.Event()
    cancel.set()
    result = run(lab.plan("restart-node", "n1"), lab.context, cancel=cancel)
    assert (result.outcome, result.steps_done) == (Outcome.CANCELLED, 0)
    assert lab.proc("n1").alive()

    cancel = threading.Event()

    def stop_after_the_first(progress: Progress) -> None:
        if progress.phase is StepPhase.DONE and not progress.step_index:
            cancel.set()

    plan = lab.plan("restart-node", "n1")
    twice = replace(plan, steps=(*plan.steps, *plan.steps))
    result = run(twice, lab.context, cancel=cancel, progress=stop_after_the_first)
    assert (result.outcome, result.steps_done) == (Outcome.CANCELLED, 2)
    assert lab.proc("n1").alive()
    assert lab.lines()[-1] == ("cancelled", 3, None)


def test_wait_step_can_be_cancelled_immediately(lab: Lab) -> None:
    cancel = threading.Event()
    plan = lab.plan("stop-node", "n1")
    never = check_args("node-run-state", node="n1", member=None, states=["frozen"])
    plan = replace(plan, steps=(wait_step("wait", never, 600), *plan.steps))

    def stop(progress: Progress) -> None:
        if progress.phase is StepPhase.VERIFY:
            cancel.set()

    result = run(plan, lab.context, cancel=cancel, progress=stop)
    assert (result.outcome, result.steps_done) == (Outcome.CANCELLED, 0)
    assert lab.proc("n1").alive()
    assert lab.lines()[-1] == ("end", 1, "cancelled")


def test_verification_timeout_fails_the_plan(lab: Lab) -> None:
    plan = lab.plan("stop-node", "n1")
    never = check_args("node-run-state", node="n1", member=None, states=["running"])
    plan = replace(plan, steps=(replace(plan.steps[0], verify=never, verify_timeout=0.3),))
    result = run(plan, lab.context)
    assert result.outcome is Outcome.FAILED
    assert "0.3 s later: n1 is stopped" in result.message


def test_failed_start_reports_the_state_of_the_node(lab: Lab) -> None:
    lab.proc("n1").argv[0] = "/no/such/etcd"
    result = lab.do("restart-node", "n1")
    assert (result.outcome, result.steps_done) == (Outcome.FAILED, 1)
    assert "n1 is stopped now" in result.message
    assert "No such file" in result.message


@pytest.mark.slow
def test_start_fails_early_if_the_process_exits_immediately(lab: Lab) -> None:
    lab.do("stop-node", "n1")
    lab.proc("n1").argv.append("--no-such-flag")
    result = lab.do("start-node", "n1")
    assert result.outcome is Outcome.FAILED
    assert "n1 has failed" in result.message


@pytest.mark.slow
def test_process_without_quorum_must_stay_up_to_count_as_started(lab: Lab) -> None:
    lab.do("stop-all", override="lab")
    lab.proc("n1").argv.append("--no-such-flag")
    result = lab.do("start-node", "n1")
    assert result.outcome is Outcome.FAILED, result.message


def test_override_has_no_effect_on_a_hard_guard(lab: Lab) -> None:
    plan = lab.plan("stop-node", "n1")
    lab.proc("n1").kill()
    result = run(plan, lab.context, override="lab")
    assert (result.outcome, result.overridable) == (Outcome.REFUSED, False)
    assert "n1 is not running" in result.message
    assert "override" not in [phase for phase, _, _ in lab.lines()]


def test_provider_without_the_capability_fails_before_anything_happens(lab: Lab) -> None:
    plan = lab.plan("stop-node", "n1")
    bare = DirectContext(EndpointProvider(lab.cluster), lab.context.audit)
    bare.fresh(5)
    plan = replace(plan, steps=(replace(plan.steps[0], guards=()),))
    result = run(plan, bare)
    bare.close()
    assert result.outcome is Outcome.FAILED
    assert "cannot start or stop nodes" in result.message
    assert lab.proc("n1").alive()
    assert NotOffered.exit_code == 2


def test_unwritable_audit_log_prevents_any_change(lab: Lab, tmp_path: Path) -> None:
    (tmp_path / "file").write_text("")
    plan = lab.plan("stop-node", "n1")
    lab.context.audit = AuditLog(tmp_path / "file" / "audit.jsonl")
    with pytest.raises(AuditError, match="audit log"):
        run(plan, lab.context)
    assert lab.proc("n1").alive()


def test_second_concurrent_plan_is_refused(lab: Lab) -> None:
    plan = lab.plan("stop-node", lab.followers()[0])
    inner: list[Result] = []

    def second(progress: Progress) -> None:
        if progress.phase is StepPhase.RUN:
            inner.append(run(plan, lab.context))

    assert run(plan, lab.context, progress=second).outcome is Outcome.DONE
    assert inner[0].outcome is Outcome.REFUSED
    assert "another operation is in progress" in inner[0].message
    assert not inner[0].overridable


def test_write_without_a_response_is_unknown_and_not_retried(lab: Lab) -> None:
    """The server accepts the connection but never responds."""
    with socket.create_server(("127.0.0.1", 0)) as silent:
        address = f"127.0.0.1:{silent.getsockname()[1]}"
        from etcdtui.etcd.rpc import dial

        api = dial(Target(f"http://{address}", address))
        sent: list[str] = []

        def put(args: UnknownStep, context: Context) -> str:
            sent.append(args.values["key"])
            return str(api.put(args.values["key"].encode(), b"x", 0.5))

        step = Step(step_args("kv.put", key="k"), "put k", "KV.Put k")
        plan = replace(lab.plan("stop-node", "n1"), steps=(step, step))
        result = run(plan, lab.context, executors={**EXECUTORS, "kv.put": put})
        api.close()
    assert (result.outcome, result.steps_done, sent) == (Outcome.UNKNOWN, 0, ["k"])
    assert "check the cluster before trying again" in result.message
    assert lab.lines()[-1] == ("end", 1, "unknown")


def test_unknown_verb_is_refused_before_anything_happens(lab: Lab) -> None:
    plan = lab.plan("stop-node", "n1")
    result = run(
        replace(plan, steps=(*plan.steps, replace(plan.steps[0], args=UnknownStep("x.y")))), lab.context
    )
    assert result.outcome is Outcome.REFUSED
    assert lab.proc("n1").alive()


@pytest.mark.slow
def test_frozen_member_is_restarted(lab: Lab) -> None:
    name = lab.followers()[0]
    lab.proc(name).freeze()
    lab.context.read_timeout = 0.7
    row = lab.context.fresh(5).row_of_node(name)
    assert row is not None and row.node is not None and row.node.run_state is RunState.FROZEN
    result = lab.do("restart-node", name)
    assert result.outcome is Outcome.DONE, result.message


@pytest.mark.slow
def test_wait_for_a_silent_member_adds_a_raft_entry_to_an_idle_cluster(lab: Lab, monkeypatch) -> None:
    """A frozen member stands in for a member that is stuck after a snapshot, which takes a race."""
    monkeypatch.setattr(idle, "IDLE_LIMIT", 0.0)
    name, cancel, seen = lab.followers()[0], threading.Event(), []
    never = check_args("node-run-state", node=name, member=None, states=["stopped"])
    plan = lab.plan("stop-node", name)
    plan = replace(plan, steps=(wait_step("wait", never, 60), *plan.steps))
    leader = lab.context.reader(lab.context.fresh(5).leader_row.endpoint)
    lab.proc(name).freeze()
    lab.context.read_timeout = 0.7

    def watch(progress: Progress) -> None:
        if progress.phase is StepPhase.VERIFY:
            seen.append(leader.status(5))
            if seen[-1].raft_index > seen[0].raft_index:
                cancel.set()

    assert run(plan, lab.context, cancel=cancel, progress=watch).outcome is Outcome.CANCELLED
    assert seen[-1].revision == seen[0].revision


def test_stopping_the_only_member_requires_an_override(tmp_path: Path) -> None:
    with running(tmp_path, 1) as cluster:
        lab = Lab(cluster, DirectContext(ProcProvider(cluster), AuditLog(tmp_path / "audit.jsonl")))
        assert lab.do("stop-node", "n1").outcome is Outcome.REFUSED
        assert lab.do("restart-node", "n1").outcome is Outcome.REFUSED
        assert lab.do("restart-node", "n1", override="lab").outcome is Outcome.DONE
        lab.context.close()


def test_start_all_starts_a_cluster_that_has_never_run(tmp_path: Path) -> None:
    cluster = make_cluster(tmp_path, 3)
    lab = Lab(cluster, DirectContext(ProcProvider(cluster), AuditLog(tmp_path / "audit.jsonl")))
    try:
        result = lab.do("start-all")
        assert result.outcome is Outcome.DONE, result.message
    finally:
        lab.context.close()
        cluster.close()
