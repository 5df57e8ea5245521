"""Plans with fake dependents and a fake clock. They prove nothing about a real API server or kubelet."""

import threading
from dataclasses import replace
from types import SimpleNamespace

import pytest

from etcdtui.errors import NodeError, ProviderError, StepCancelled
from etcdtui.model.state.dependents import Dependent, Readiness
from etcdtui.ops.arguments.cluster import ResetDependents, WaitForDependents
from etcdtui.ops.engine.executors import cancellable_by, execute
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.review import warnings_of
from etcdtui.ops.shared.clients import dependents
from etcdtui.ops.shared.clients.dependent_plans import with_dependents
from etcdtui.providers.operation import Operation
from etcdtui.providers.parts.hosts import ControlPlanes
from tests.ops.scripted import Clock
from tests.ops.stored_args import check_args, step_args
from tests.ops.worlds import simple, stubs
from tests.support.notes import note_lines

READY = Dependent("api", "n1", Readiness.READY, run="1", can_restart=True)
STARTING = replace(READY, readiness=Readiness.NOT_READY, detail="starting")
CRASHED = replace(STARTING, run="", detail="crashed")
DISCONNECTED = replace(STARTING, is_disconnected=True)
POD = Dependent("pod", "n1", Readiness.READY, run="1", probe_time=300)
UNREADY_POD = replace(POD, readiness=Readiness.NOT_READY)


class Provider(stubs(ControlPlanes)):
    def __init__(self, check=lambda node: READY):
        self.check, self.calls = check, []

    def dependents(self, node):
        return (replace(self.check(node), node=node),)

    def start_dependents(self, node):
        self.calls.append("start")

    def plan_restart_dependents(self, node):
        return Operation("restart", lambda: self.calls.append("restart") or "")

    def plan_reset_dependents(self, node):
        def fail():
            raise ProviderError("no kubelet")

        return Operation("reset", fail)

    def task_after_rebuild(self, node):
        return "restart the kubelets"


def steps_of(text):
    steps = []
    for verb, *words in map(str.split, text.split(", ")):
        steps.append(Step(step_args(verb, zip(("node", "restart"), words, strict=False)), "", ""))
    return tuple(steps)


def plan_of(text, **fields):
    return Plan("id", "action", "title", "lab", None, steps_of(text), **fields)


def outline(plan):
    def describe(step):
        if isinstance(step.args, WaitForDependents):
            return " ".join(("WAIT", *(entry.node for entry in step.args.dependents)))
        return (
            "RESET"
            if isinstance(step.args, ResetDependents)
            else f"{step.verb} {step.node} {getattr(step.args, 'restart', '')}".strip()
        )

    return ", ".join(map(describe, plan.steps))


@pytest.mark.parametrize(
    "expected",
    [
        "node.stop n1",
        "node.restart n2, WAIT n2 n3, node.restart n1, WAIT n1",
        "node.stop n2, release.switch n2, node.start n2, WAIT n2 n3, node.stop n1, node.start n1, WAIT n1",
        "node.reconfigure n2 rolling, member.update, WAIT n2 n3, node.reconfigure n1 rolling, WAIT n1",
        "node.reconfigure n1 offline, node.reconfigure n2 offline, WAIT n1 n2",
        "node.reconfigure n1 none",
        "member.remove n2, node.stop n2, node.start n2, member.promote n2, WAIT n2",
        "node.stop n1, node.restore n1, node.restore n2, RESET, node.start n1, node.start n2, WAIT n1 n2",
        "node.stop n1, data.unshelve n1, RESET, node.start n1, WAIT n1",
    ],
)
def test_steps_are_added_once_and_in_the_right_places(expected):
    plan = plan_of(", ".join(step for step in expected.split(", ") if step[0].islower()))
    plan = with_dependents(plan, Provider(), simple())
    assert outline(plan) == expected
    assert with_dependents(plan, Provider(), simple()) == plan


def test_new_member_waits_for_the_api_server_that_its_host_already_has():
    plan = with_dependents(plan_of("node.start n4"), Provider(), simple())
    assert outline(plan) == "node.start n4, WAIT n4"


def test_start_that_restores_the_quorum_waits_for_all_running_nodes():
    plan = with_dependents(plan_of("node.start n2"), Provider(), simple(down=(2, 3)))
    assert outline(plan) == "node.start n2, WAIT n1 n2"


@pytest.mark.parametrize(
    ("done", "rest", "expected"),
    [
        ("node.stop n2, node.start n2", "node.restart n1", "WAIT n2 n3, node.restart n1, WAIT n1"),
        ("node.restore n1, node.start n1", "node.start n2", "RESET, node.start n2, WAIT n1 n2"),
        ("node.restore n1, dependents.reset n1", "node.start n1", "RESET, node.start n1, WAIT n1"),
    ],
)
def test_resumed_plan_gets_the_missing_steps(done, rest, expected):
    guards = (check_args("quorum-after-loss"),)
    plan = replace(plan_of(rest), steps=(replace(steps_of(rest)[0], guards=guards),))
    plan = with_dependents(plan, Provider(), simple(), steps_of(done))
    assert (outline(plan), plan.steps[0].guards) == (expected, guards)


@pytest.mark.parametrize(("node", "warnings"), [("n1", 1), ("n2", 0)])
def test_interrupting_the_last_ready_dependent_is_a_leading_warning(node, warnings):
    provider = Provider(lambda name: READY if name == "n1" else CRASHED)
    assert len(warnings_of(with_dependents(plan_of(f"node.stop {node}"), provider, simple()))) == warnings


def test_restart_that_etcdtui_cannot_do_is_left_to_the_operator():
    provider = Provider(lambda _: replace(READY, can_restart=False))
    plan = with_dependents(plan_of("node.restore n1, node.start n1"), provider, simple(1))
    assert "RESET" not in outline(plan)
    assert note_lines(plan)[0].startswith("next: restart api on n1")


def run(step, provider, state=None):
    """Return the step's result and its notes as lines."""
    context = SimpleNamespace(
        provider=provider, state=lambda: state or simple(), wait_for_change=dependents.time.sleep
    )
    result = execute(step, context)
    return "\n".join((result.text, *(note.labelled() for note in result.notes)))


def test_failed_reset_does_not_leave_etcd_stopped():
    result = run(dependents.reset_step(Provider(), [READY]), Provider())
    assert "next: restart etcd's clients on n1, which may have cached the old data: no kubelet" in result


@pytest.fixture
def clock(monkeypatch):
    clock = Clock()
    clock.now = 0
    monkeypatch.setattr(dependents, "time", clock)
    return clock


def test_stale_ready_answer_does_not_end_the_wait(clock):
    provider = Provider(lambda _: DISCONNECTED if 1 < clock.now < 10 else READY)
    assert run(dependents.wait_step([READY]), provider) == "api on n1 is ready"
    assert clock.now > 10
    assert not provider.calls


def test_check_that_is_denied_during_startup_is_retried(clock):
    unknown, step = replace(READY, readiness=Readiness.UNKNOWN), dependents.wait_step([CRASHED])
    assert run(step, Provider(lambda _: unknown if clock.now < 8 else READY)) == "api on n1 is ready"
    assert "\nwarning: api on n1 could not be checked\n" in run(step, Provider(lambda _: unknown))
    began, result = clock.now, run(dependents.wait_step([unknown]), Provider(lambda _: unknown))
    assert (clock.now, result.splitlines()[-1]) == (began, "next: check that api on n1 works")


def test_wait_continues_while_there_is_progress(clock):
    stages = [*(replace(STARTING, detail=detail) for detail in "abcd"), READY]
    provider = Provider(lambda _: stages[int(clock.now / (dependents.IDLE_TIMEOUT - 1))])
    assert run(dependents.wait_step([READY]), provider) == "api on n1 is ready"


@pytest.mark.parametrize(("broken", "call"), [(CRASHED, "start"), (DISCONNECTED, "restart")])
def test_repair_ends_the_back_off(clock, broken, call):
    provider = Provider(lambda _: READY if provider.calls else broken)
    assert run(dependents.wait_step([broken]), provider) == "api on n1 is ready"
    assert provider.calls == [call]


def test_crash_loop_fails_the_plan_only_if_the_dependent_was_ready(clock):
    provider = Provider(lambda _: replace(STARTING, run=str(clock.now)) if clock.now % 10 < 5 else CRASHED)
    with pytest.raises(NodeError, match="api on n1 is not ready"):
        run(dependents.wait_step([READY]), provider)
    assert len(provider.calls) == dependents.MAX_STARTS
    result = run(dependents.wait_step([CRASHED]), provider)
    assert "\nwarning: api on n1 is not ready" in result
    assert result.endswith("`etcdtui diagnose`")


def test_nothing_is_awaited_without_a_quorum(clock):
    result = run(dependents.wait_step([CRASHED]), Provider(lambda _: CRASHED), simple(down=(2, 3)))
    assert "no quorum" in result
    assert clock.now == 0


def test_wait_can_be_cancelled(clock):
    cancel = threading.Event()
    clock.at(5, cancel.set)
    with cancellable_by(cancel), pytest.raises(StepCancelled):
        run(dependents.wait_step([READY]), Provider(lambda _: STARTING))


@pytest.mark.parametrize("before", [POD, UNREADY_POD])
def test_pod_gets_the_time_that_its_probe_needs(clock, before):
    provider = Provider(lambda _: POD if clock.now >= 290 else UNREADY_POD)
    assert (run(dependents.wait_step([before]), provider), clock.now) == ("pod n1 is ready", 290)


def test_unready_pod_fails_the_plan_only_if_it_could_be_ready(clock):
    provider, no_quorum = Provider(lambda _: UNREADY_POD), simple(down=(2, 3))
    assert "did not wait" in run(dependents.wait_step([UNREADY_POD]), provider, no_quorum)
    assert "warning" in run(dependents.wait_step([POD]), provider, no_quorum)
    with pytest.raises(NodeError, match="pod n1 is not ready"):
        run(dependents.wait_step([POD]), provider)


@pytest.mark.parametrize(("is_new", "first"), [(True, "WAIT n2 n3, "), (False, "")])
def test_last_ready_pod_waits_for_pods_that_have_just_started(is_new, first):
    provider = Provider(lambda node: POD if node == "n1" else replace(UNREADY_POD, is_new=is_new))
    plan = with_dependents(plan_of("node.restart n1"), provider, simple())
    assert outline(plan) == f"{first}node.restart n1, WAIT n1"
