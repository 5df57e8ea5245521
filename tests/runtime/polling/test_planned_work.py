"""Outages that a running plan causes are shown as planned, and never hide a real failure."""

import itertools
import time
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace

import pytest

from etcdtui.model.cluster import ClusterState, RunState
from etcdtui.model.findings import findings
from etcdtui.model.findings.resolution import missing_voters
from etcdtui.model.state.events import Event, Severity, between
from etcdtui.model.views.fleet import FleetCondition, summarize
from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.arguments.nodes import MemberHealthy
from etcdtui.ops.engine.plan import Outcome, Plan, Step
from etcdtui.ops.engine.records.store import PlanStore, StepStatus
from etcdtui.ops.engine.running.progress import StepPhase
from etcdtui.providers.kube.statefulset.observe.events import KubernetesEvents
from etcdtui.providers.local.demo import open_demo
from etcdtui.runtime.polling.planned_work import PlannedWork
from etcdtui.runtime.session import Session
from etcdtui.ui.rendering.cluster import header_lines
from tests.model import build
from tests.ops.stored_args import step_args
from tests.support.timeouts import scaled_timeout
from tests.support.tools import etcd
from tests.support.waiting import wait_until

RUN_STATES = {
    "u": RunState.RUNNING, "l": RunState.RUNNING, "r": RunState.RUNNING, "s": RunState.STOPPED,
    "f": RunState.FAILED, "z": RunState.FROZEN,
}  # fmt: skip
"""A node in one letter: up, leaderless, running without an answer, stopped, failed, frozen."""


class Watched:
    """A stored plan, and polls of its cluster one second apart."""

    def __init__(
        self,
        directory: Path,
        *steps: str,
        cluster: int = build.CLUSTER,
        action: str = "x",
        verify: CheckArgs | None = None,
        **args: str,
    ) -> None:
        parts = (step.partition(" ") for step in steps)
        plan = Plan(
            "p1",
            action,
            "x",
            "demo",
            cluster,
            tuple(Step(step_args(verb, node=n, **args), "", "", verify=verify) for verb, _, n in parts),
        )
        self.file = PlanStore(directory).begin(plan, "demo", "local")
        self.work = PlannedWork(directory)
        self._clock = itertools.count(100)

    def begin(self, index: int) -> None:
        for earlier in range(index):
            self.file.mark(earlier, StepStatus.DONE)
        self.file.mark(index, StepStatus.RUNNING)

    def poll(self, nodes: str) -> ClusterState:
        now, numbered = next(self._clock), list(enumerate(nodes, 1))
        readings = [
            build.up(n, int(letter == "u"), now) if letter in "ul" else build.down(n, at=now)
            for n, letter in numbered
        ]
        polled = build.snapshot(readings, nodes=[build.node(n, RUN_STATES[letter]) for n, letter in numbered])
        return self.work.mark(replace(polled, taken_at=now))


def problems(state: ClusterState) -> str:
    return "; ".join(
        finding.message
        for finding in findings(state)
        if finding.is_problem and finding.check != "known issues"
    )


def header(state: ClusterState) -> str:
    return "".join(span.text for span in header_lines(state, False, 120, tour=())[1])


def test_bootstrap_is_no_outage_unless_a_node_fails(tmp_path: Path) -> None:
    watched = Watched(tmp_path, "wait", action="bootstrap")
    watched.begin(0)
    for nodes in ("sss", "rrs", "uur", "uuu"):
        state = watched.poll(nodes)
        assert not problems(state) and "down" not in header(state)
    assert "n3 is down" in problems(watched.poll("uuf"))


def test_bootstrap_expects_pods_before_they_have_rows(tmp_path: Path) -> None:
    watched = Watched(tmp_path, "wait", action="bootstrap")
    watched.begin(0)
    state = watched.work.mark(ClusterState("demo", taken_at=100, wall_time=1000))
    assert "waiting for the first member" in header(state)

    unbound = Event(1000, "node", Severity.WARNING, "unbound PVC", routine_for="etcd-0")
    assert watched.work.lower_severity(unbound).severity is Severity.OK
    assert watched.work.lower_severity(replace(unbound, routine_for="")).severity is Severity.WARNING


def test_restart_is_shown_as_stopping_and_starting(tmp_path: Path) -> None:
    watched = Watched(tmp_path, "node.stop n3", "node.start n3")
    polls = [watched.poll("uuu")]
    watched.begin(0)
    polls += [watched.poll("uur"), watched.poll("uuf")]
    watched.begin(1)
    polls += [watched.poll("uuf"), watched.poll("uur"), watched.poll("uuu")]
    states = [poll.rows[2].state_text[2:] for poll in polls]
    assert states == ["follower", "stopping", "stopped", "starting", "starting", "follower"]
    assert {event.severity for pair in itertools.pairwise(polls) for event in between(*pair)} == {Severity.OK}
    assert not any(map(problems, polls))
    assert "n3 is starting · 2 of 3 voters healthy" in header(polls[3])
    assert summarize("demo", polls[3]).condition is FleetCondition.CHANGING


@pytest.mark.parametrize("verb", ["node.start", "node.restart"])
@pytest.mark.parametrize("failure", "fz")
def test_node_that_fails_while_the_plan_waits_is_a_failure(tmp_path: Path, verb: str, failure: str) -> None:
    watched = Watched(tmp_path, f"{verb} n3")
    watched.begin(0)
    starting, failed = watched.poll("uur"), watched.poll(f"uu{failure}")
    assert starting.as_planned and not failed.as_planned
    assert "n3 is" in problems(failed) and "✖" in header(failed)
    assert any(e.severity is Severity.CRITICAL and "n3 down" in e.text for e in between(starting, failed))
    # A crash loop is not a planned start.
    assert watched.poll("uur").rows[2].activity is None


@pytest.mark.parametrize(("restart", "is_planned"), [("rolling", True), ("none", False)])
def test_settings_change_explains_only_its_own_restart(
    tmp_path: Path, restart: str, is_planned: bool
) -> None:
    watched = Watched(tmp_path, "node.reconfigure n3", restart=restart)
    watched.begin(0)
    watched.poll("uuu")
    assert [watched.poll(nodes).as_planned for nodes in ("uus", "uur")] == [is_planned] * 2


def test_member_is_not_starting_during_a_command_until_that_restarts_it(tmp_path: Path) -> None:
    watched = Watched(tmp_path, "host.run n3", verify=MemberHealthy("n3", 3))
    watched.begin(0)
    polls = [watched.poll(nodes) for nodes in ("uuu", "uuu", "uus", "uur", "uuu")]
    states = [poll.rows[2].state_text[2:] for poll in polls]
    assert states == ["follower", "follower", "starting", "starting", "follower"]
    assert "starting" not in header(polls[1])
    assert not any(map(problems, polls))


def test_command_does_not_explain_a_member_that_was_down_before(tmp_path: Path) -> None:
    watched = Watched(tmp_path, "host.run n3")
    watched.begin(0)
    assert "n3 is down" in problems(watched.poll("uus"))


def test_start_that_fails_between_two_polls_is_a_failure(tmp_path: Path) -> None:
    watched = Watched(tmp_path, "node.stop n3", "node.start n3")
    watched.begin(0)
    watched.poll("uuf")
    watched.begin(1)
    assert [watched.poll("uuf").as_planned for _ in range(4)] == [True, True, True, False]


def test_other_member_that_dies_meanwhile_loses_the_quorum(tmp_path: Path) -> None:
    watched = Watched(tmp_path, "node.stop n3")
    watched.begin(0)
    lost = watched.poll("lfs")
    assert "quorum lost" in problems(lost) and "n2 is down" in problems(lost)
    assert "No quorum" in header(lost) and "n2 is down" in header(lost)
    assert summarize("demo", lost).condition is FleetCondition.NO_QUORUM


def test_member_that_dies_after_its_restart_is_a_failure(tmp_path: Path) -> None:
    watched = Watched(tmp_path, "node.start n2", "node.stop n3")
    watched.begin(0)
    watched.poll("uru")
    watched.poll("uuu")
    watched.begin(1)
    assert "n2 is down" in problems(watched.poll("lrs"))


def test_election_that_does_not_end_is_a_failure(tmp_path: Path) -> None:
    watched = Watched(tmp_path, "node.stop n3")
    watched.begin(0)
    polls = [watched.poll("lls") for _ in range(7)]
    assert not problems(polls[0]) and "no leader" in problems(polls[-1])


def test_kills_other_clusters_and_ended_plans_explain_nothing(tmp_path: Path) -> None:
    killed, other = (
        Watched(tmp_path / "a", "node.kill n3"),
        Watched(tmp_path / "b", "node.stop n3", cluster=7),
    )
    ended = Watched(tmp_path / "c", "node.stop n3", "node.start n3")
    for watched in (killed, other, ended):
        watched.begin(0)
    assert ended.poll("uus").as_planned
    ended.file.end(Outcome.FAILED, "")
    assert all("n3 is down" in problems(watched.poll("uus")) for watched in (killed, other, ended))


def finished(directory: Path, step: str) -> Watched:
    watched = Watched(directory, step)
    watched.file.mark(0, StepStatus.DONE)
    watched.file.end(Outcome.DONE, "")
    return watched


def test_member_stays_stopped_after_its_plan_and_is_still_a_warning(tmp_path: Path) -> None:
    state = finished(tmp_path, "node.stop n3").poll("uus")
    assert state.rows[2].state_text == "◌ stopped" and "n3 is stopped" in header(state)
    assert "n3 is stopped" in problems(state) and not state.as_planned
    assert missing_voters(state)


def test_finished_stop_explains_no_failure(tmp_path: Path) -> None:
    assert "n3 is down" in header(finished(tmp_path / "a", "node.kill n3").poll("uus"))
    watched = finished(tmp_path / "b", "node.stop n3")
    assert "n3 is down" in header(watched.poll("uuf"))
    assert "n2 is down" in header(watched.poll("usu"))


def test_finished_stop_is_outdated_by_a_later_run_and_by_its_age(tmp_path: Path) -> None:
    def mark(work: PlannedWork, nodes: str, later: float) -> ClusterState:
        polled = Watched(tmp_path / "none").poll(nodes)
        return work.mark(replace(polled, wall_time=time.time() + later))

    work = finished(tmp_path, "node.stop n3").work
    assert "n3 is stopped" in header(mark(work, "uus", 1))
    assert "n3 is stopped" in header(mark(work, "uus", 3600))
    mark(work, "uuu", 3601)
    assert "n3 is down" in header(mark(work, "uus", 3602))
    assert "n3 is down" in header(mark(PlannedWork(tmp_path), "uus", 3600))


def test_launch_of_a_local_cluster_is_not_an_outage(tmp_path: Path) -> None:
    watched = Watched(tmp_path)
    launched = watched.work.expect_launch()
    assert "n1, n2, n3 are starting" in header(watched.poll("sss"))
    launched()
    assert not any(problems(watched.poll(nodes)) for nodes in ("rss", "lrr", "uuu"))
    assert "n3 is down" in problems(watched.poll("uus"))


@pytest.mark.parametrize(("has_pod", "severity"), [(False, Severity.OK), (True, Severity.WARNING)])
def test_new_members_pod_has_events_before_it_has_a_row(tmp_path: Path, has_pod, severity) -> None:
    watched = Watched(tmp_path, "member.add", peer_urls=build.snapshot([build.down(1)]).members[0].peer_urls)
    watched.begin(0)
    nodes = [build.node(1, RunState.STARTING)] if has_pod else []
    state = watched.work.mark(build.snapshot([build.down(1), build.up(2), build.up(3)], nodes=nodes))

    unbound = Event(state.wall_time, "node", Severity.WARNING, "unbound PVC", routine_for="etcd-3")
    assert watched.work.lower_severity(unbound).severity is severity


def test_routine_kubernetes_warning_is_information_only_during_planned_work(tmp_path: Path) -> None:
    watched = Watched(tmp_path, "node.restart n3")
    watched.begin(0)
    now = watched.poll("uus").wall_time

    def severity(pod, reason, message, delay=0):
        item = {"metadata": {"uid": "1"}, "involvedObject": {"name": pod}, "type": "Warning"}
        item |= {"reason": reason, "message": message, "lastTimestamp": "2999-01-01T00:00:00Z"}
        event = KubernetesEvents().take_in(item, SimpleNamespace(owns=lambda *_: True))
        return watched.work.lower_severity(replace(event, wall_time=now + delay)).severity

    assert severity("n3", "Unhealthy", "Readiness probe failed") is Severity.OK
    assert severity("n3", "Unhealthy", "Startup probe failed") is Severity.OK
    assert severity("n3", "Unhealthy", "Liveness probe failed") is Severity.WARNING
    assert severity("n3", "Unhealthy", "Readiness probe failed", delay=60) is Severity.WARNING
    assert severity("n2", "Unhealthy", "Readiness probe failed") is Severity.WARNING
    assert severity("n3", "FailedScheduling", "0/1 nodes are available: Insufficient cpu") is Severity.WARNING


@pytest.mark.slow
@pytest.mark.timeout(240)
def test_real_plans_raise_no_warning_in_another_session(tmp_path: Path) -> None:
    """The watching session stands for a recorder: it knows the plans only from their files."""
    provider = open_demo(tmp_path / "demo", nodes=1, binary=etcd())
    actor, watcher = (
        Session(provider, profile="demo", refresh=0.1, timeout=scaled_timeout(5)) for _ in range(2)
    )
    polls: list[ClusterState] = []

    def run(action, options, verb, event):
        """Run an action. Its step `verb` waits for the event, because it could finish between two polls."""
        plan = actor.prepare(action, actor.fresh(10).rows[0] if action == "restart-node" else None, options)

        def hold(progress):
            if progress.phase is StepPhase.RUN and plan.steps[progress.step_index].verb == verb:
                wait_until(lambda: any(seen.text == event for seen in watcher.events()), event)

        result = actor.execute(plan, override="demo", progress=hold)
        assert result.outcome is Outcome.DONE, result.message

    try:
        watcher.watch_plans()
        for session in (actor, watcher):
            session.start()
            wait_until(lambda session=session: session.state().leader_id and session.events(), "a leader", 30)
        watcher.subscribe(lambda state: polls.append(state) if watcher.can_judge(state) else None)
        run("restart-node", {}, "node.start", "n1: starting as planned")
        run("scale", {"voters": 2}, "node.start", "n2: joining as planned")
        run("scale", {"voters": 1}, "member.remove", "n2: stopping as planned")
    finally:
        actor.close()
        watcher.close()
        provider.shutdown(everything=True)
    texts = [event.text for event in watcher.events()]
    assert [event.text for event in watcher.events() if event.severity is not Severity.OK] == [], texts
    assert {"n1: starting as planned", "n2: joining as planned", "n2: stopping as planned"} <= set(texts)
    # These are what alerts are sent for.
    assert not [f for poll in polls for f in findings(poll) if f.severity is Severity.CRITICAL]
