"""A pod that is starting, terminating or stopped has not failed, and is not offered for replacement."""

from dataclasses import replace

import pytest

from etcdtui.model.cluster import RunState
from etcdtui.model.findings import findings
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.statefulset import drift
from etcdtui.model.kubernetes.statefulset import Claim, PodState, StatefulSet
from tests.model.build import down, node, snapshot, up

NOW = 1e9
READY = PodState(RunState.RUNNING, "", "", True, 0, "", "", "", None, created_at=1.0, started_at=2.0)
CREATING = READY._replace(run_state=RunState.STARTING, ready=False, created_at=NOW - 4, started_at=0.0)
JUST_RUNS = CREATING._replace(run_state=RunState.RUNNING, started_at=NOW - 2)


def remedies(pod, *, is_member=True):
    """n3 does not respond, and its PVC is ten minutes old."""
    pods = {"n1": READY, "n2": READY} | ({"n3": pod} if pod else {})
    state = replace(snapshot([up(1), up(2), down()]), wall_time=NOW)
    members = {member.id: member.name if is_member or member.name != "n3" else "" for member in state.members}
    claims = [Claim("data-n1", "n1", "Bound", 1.0), Claim("data-n3", "n3", "Bound", NOW - 600)]
    workload = StatefulSet(
        name="n", namespace="shop", wanted=list(pods), stopped=[] if pod else ["n3"], scaled_away={},
        unread=(), pods=pods, member_pods=members, failures={}, self_joining=(), retrying=(),
        foreign_claims=(), outdated=(), partition=0, claims=claims, budgets=None, autoscaler=None,
        comebacks={}, deletion_reason="",
    )  # fmt: skip
    return {finding.remedy for finding in drift([workload], state, NOW)}


@pytest.mark.parametrize(
    "pod",
    [
        CREATING,
        JUST_RUNS,
        READY._replace(deleted_at=NOW + 5),
        READY._replace(run_state=RunState.STOPPED),
        None,
    ],
)
def test_new_pvc_is_not_blamed_between_two_runs(pod):
    assert "replace-member" not in remedies(pod)


@pytest.mark.parametrize(
    "pod",
    [
        CREATING._replace(run_state=RunState.FAILED),
        JUST_RUNS._replace(restarts=1),
        JUST_RUNS._replace(started_at=NOW - 30),
    ],
)
def test_new_pvc_is_blamed_once_etcd_fails_or_stays_silent(pod):
    assert "replace-member" in remedies(pod)


def test_pod_gets_time_to_add_its_member():
    assert "replace-member" not in remedies(JUST_RUNS, is_member=False)
    assert "replace-member" in remedies(READY, is_member=False)


def test_pod_is_new_only_for_a_while_and_without_a_fault():
    assert CREATING.is_new(NOW) and JUST_RUNS.is_new(NOW)
    assert not CREATING.is_new(NOW + 60) and not JUST_RUNS.is_new(NOW + 10)
    assert not CREATING._replace(waiting_reason="Unschedulable").is_new(NOW)


def test_member_of_a_new_pod_is_starting_and_still_missing():
    nodes = [node(1), node(2), replace(node(3, RunState.STARTING), is_new=True)]
    state = snapshot([up(1), up(2), down()], nodes=nodes)
    (missing,) = (finding for finding in findings(state) if finding.code is Code.MEMBER_DOWN)
    assert (state.rows[2].state_text, missing.message, missing.remedy) == ("◌ starting", "n3 is starting", "")
