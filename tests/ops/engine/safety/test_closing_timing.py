"""The closing check with a fake cluster, clock and API servers. It proves nothing about real ones."""

from dataclasses import replace

import pytest

from etcdtui.errors import DeadlineExceeded, NodeError, NotPermitted, Refused
from etcdtui.model.cluster import Alarm
from etcdtui.model.notes import warning
from etcdtui.model.state.dependents import Dependent, Readiness
from etcdtui.ops.arguments.members import DropHost
from etcdtui.ops.engine.plan import Outcome, Plan, Step
from etcdtui.ops.engine.review import warnings_of
from etcdtui.ops.engine.safety import closing
from etcdtui.ops.shared.clients.dependent_plans import with_dependents
from tests.ops.engine.timing import planned
from tests.ops.reviews import run
from tests.ops.scripted import Signal, clock, cluster
from tests.ops.stored_args import step_args

__all__ = ["clock", "cluster"]

CHANGE = Plan("p1", "note", "change something", "lab", None, (Step(step_args("change"), "change", "call"),))
NOSPACE = Refused("full", details="etcdserver: mvcc: database space exceeded")


def changing(cluster, effect=lambda: None, plan=CHANGE, **more):
    return run(plan, cluster, executors={"change": lambda *_: (effect(), "changed")[1]}, **more)


def with_servers(cluster, broken):
    """Give each node an API server, which fails without its etcd or if `broken` says so."""

    def dependents(node):
        is_ready = cluster.seat(int(node[1:])).up and not broken(node)
        return (Dependent("api", node, Readiness.READY if is_ready else Readiness.NOT_READY, run="1"),)

    cluster.dependents = dependents


def problems(conditions):
    return [condition.problem for condition in conditions]


def test_healthy_cluster_costs_no_time(cluster, clock):
    began, result = clock.now, changing(cluster)
    assert (result.exit_code, result.remaining, clock.now) == (0, (), began)


def test_lost_quorum_fails_the_plan(cluster):
    result = changing(cluster, lambda: cluster.crash(2).crash(3))
    assert (result.outcome, result.steps_done) == (Outcome.FAILED, 1)
    assert result.message.startswith("the cluster has no quorum")
    assert "start-all" in result.broken[0].fix.sentence()


def test_election_after_the_last_step_is_waited_for(cluster, clock):
    clock.at(clock.now + 20, lambda: cluster.recover(2))
    assert changing(cluster, lambda: cluster.crash(2).crash(3)).exit_code == 0


def test_announced_loss_of_quorum_does_not_fail_the_plan(cluster):
    cluster.crash(3).fresh()
    result = run(planned(cluster, "stop-node"), cluster, override="lab")
    assert (result.exit_code, result.remaining) == (0, ())


def test_stop_fails_if_another_member_crashes_and_the_quorum_is_lost(cluster):
    cluster.on("node.stop done", lambda: cluster.crash(3))
    result = run(planned(cluster, "stop-node"), cluster)
    assert result.outcome is Outcome.FAILED and result.message.startswith("the cluster has no quorum")


def test_new_alarm_fails_the_plan_at_once(cluster, clock):
    began, result = clock.now, changing(cluster, lambda: cluster.fail("put_if", NOSPACE, times=1000))
    assert (result.message, clock.now) == ("the cluster rejects writes: the alarm NOSPACE is active", began)


def test_old_alarm_is_named_with_its_fix(cluster):
    result = changing(cluster.fail("put_if", NOSPACE, times=1000))
    assert result.exit_code == 0 and "free-space" in result.remaining[0].fix.sentence()


def test_rebuild_must_end_with_writes_even_if_they_failed_before(cluster):
    result = changing(cluster.fail("put_if", NOSPACE, times=1000), plan=replace(CHANGE, founds=7))
    assert result.outcome is Outcome.FAILED


def test_writes_that_keep_timing_out_fail_the_plan(cluster):
    result = changing(cluster, lambda: cluster.fail("put_if", DeadlineExceeded("slow"), times=10_000))
    assert (result.outcome, result.message) == (Outcome.FAILED, "a test write failed: slow")


@pytest.mark.parametrize(("alarms", "code"), [((), 0), ((Alarm(1, "CORRUPT"),), 1)])
def test_user_who_may_not_write_is_judged_by_the_alarms(cluster, alarms, code):
    cluster.fail("put_if", NotPermitted("denied"), times=1000)
    assert changing(cluster, lambda: cluster.fields.update(alarms=alarms)).exit_code == code


def test_client_that_fails_after_a_cached_answer_fails_the_plan(cluster, clock):
    later = clock.now + 2
    with_servers(cluster, lambda node: node == "n3" and clock.now > later)
    result = changing(cluster)
    assert (result.outcome, problems(result.broken)) == (Outcome.FAILED, ["api on n3 is not ready"])


def test_client_whose_probe_fails_is_unknown_and_not_gone(cluster, clock):
    began = clock.now

    def probe(node):
        if node == "n3" and clock.now > began:
            raise NodeError("no answer")

    with_servers(cluster, probe)
    result = changing(cluster)
    assert (result.outcome, result.exit_code) == (Outcome.DONE, 6)
    assert "api on n3 could not be checked" in problems(result.remaining)


def test_client_that_reconnects_passes(cluster, clock):
    began = clock.now
    with_servers(cluster, lambda _: began < clock.now < began + 30)
    assert changing(cluster).exit_code == 0


def test_client_that_stays_broken_is_named_and_changes_the_exit_code(cluster):
    with_servers(cluster, lambda node: node == "n3")
    result = changing(cluster)
    assert (result.outcome, result.exit_code) == (Outcome.DONE, 6)
    assert problems(result.remaining) == ["api on n3 is not ready"]


def test_client_of_a_stopped_member_is_announced_and_later_named_with_its_start(cluster):
    with_servers(cluster, lambda _: False)
    plan = with_dependents(planned(cluster, "stop-node"), cluster, cluster.state())
    assert warnings_of(plan) == [warning("api on n2 has no other etcd endpoint and stops working")]
    assert run(plan, cluster).exit_code == 0
    result = changing(cluster)
    assert result.exit_code == 0 and "`etcdtui start n2`" in result.remaining[0].fix.sentence()


def test_cancelling_ends_the_wait_without_claiming_success(cluster, clock):
    began, cancel = clock.now, Signal(clock)
    with_servers(cluster, lambda _: clock.now > began)
    clock.at(began + 5, cancel.set)
    result = changing(cluster, cancel=cancel)
    assert result.exit_code == 6 and clock.now < began + closing.RECOVERY_TIMEOUT


@pytest.mark.parametrize(
    ("gone", "broken"), [({"n3"}, []), ({"n2", "n3"}, ["api on n2 was not found any more"])]
)
def test_only_the_client_on_a_dropped_host_may_disappear(cluster, gone, broken):
    endpoints = tuple(url for member in cluster.state().members for url in member.client_urls)
    hosts = {"n1", "n2", "n3"}

    def dependents(node):
        server = Dependent("api", node, Readiness.READY, run="1", endpoints=endpoints)
        return (server,) if node in hosts else ()

    def drop(*_):
        hosts.difference_update(gone)
        return "dropped"

    cluster.dependents = dependents
    plan = replace(CHANGE, steps=(*CHANGE.steps, Step.of(DropHost("n3"), "drop n3", "call")))
    result = run(plan, cluster, executors={"change": lambda *_: "changed", DropHost.verb: drop})
    assert (problems(result.broken), result.exit_code) == (broken, 1 if broken else 0)
