"""Advice for nodes without a member, and for unexplained failures. The evidence is constructed."""

from dataclasses import replace

import pytest

from etcdtui.model.cluster import RunState
from etcdtui.model.findings import startup
from etcdtui.model.findings.rules import manual_of
from etcdtui.model.health import Remedy
from etcdtui.model.observed.evidence import Start
from tests.incidents.replay import FOLDER, Recording, replay
from tests.model.build import down, snapshot, up
from tests.model.findings.evidence import CONFIG, NOW, file, incident, problems

NO_NAME = 'discovery failed: couldn\'t find local name "n3" in the initial cluster configuration'
FOUNDER = {"initial-cluster": "n3=http://a:2380,n4=http://b:2380", "initial-cluster-state": "new"}


def without_member(case):
    return replace(case, state=snapshot([up(1), up(2)], nodes=case.state.nodes), findings=[])


def codes(case):
    return [finding.code for finding in problems(case)]


def test_host_without_a_member_is_added_instead_of_reconfigured():
    first = problems(without_member(incident(RunState.FAILED, exit_error=NO_NAME)))[0]
    assert (first.code, first.remedy) == ("member-not-added", "replace-member")


def test_former_member_that_has_crashed_is_no_failed_join():
    crashed = incident(RunState.FAILED, exit_error="panic: need non-empty snapshot", has_crashed=True)
    assert "member-not-added" not in codes(without_member(crashed))


def test_member_with_the_same_error_is_not_added_again():
    assert "member-not-added" not in codes(incident(RunState.FAILED, exit_error=NO_NAME))


@pytest.mark.parametrize(
    ("run_state", "cluster_state", "is_reported"),
    [
        (RunState.STARTING, "new", True),
        (RunState.RUNNING, "new", True),
        (RunState.STARTING, "existing", False),
        (RunState.STOPPED, "new", False),
    ],
)
def test_node_that_could_bootstrap_is_reported_before_it_has_failed(run_state, cluster_state, is_reported):
    case = without_member(incident(run_state, FOUNDER | {"initial-cluster-state": cluster_state}))
    assert ("member-not-added" in codes(case)) is is_reported


def advice(**changes):
    case = incident(RunState.FAILED, exit_error="novel", **changes)
    failure = startup.unknown_failure(case.state, case.state.rows[2], "novel")
    return [manual_of(finding) for finding in problems(replace(case, findings=[*case.findings, failure]))]


def test_unexplained_failure_of_one_member_ends_with_its_replacement():
    steps = advice()[0]
    assert steps.endswith("`etcdtui replace-member n3`") and "etcdtui start n3" in steps


@pytest.mark.parametrize(
    "changes",
    [
        {"readings": [up(1), down(), down()]},
        {"settings": {"heartbeat-interval": "7"}},
        {"trial": "novel"},
        {"files": {CONFIG: file(NOW - 60)}, "starts": [Start({}, NOW - 7200), Start()]},
    ],
    ids=["no quorum", "other settings", "fails without its data too", "edited"],
)
def test_replacement_is_not_offered_if_it_cannot_help(changes):
    assert not any("replace-member n3" in steps for steps in advice(**changes))


@pytest.mark.parametrize("is_refused", [False, True])
def test_replacement_is_left_out_if_the_planner_refuses_it(is_refused):
    recording = Recording.read(FOLDER / "pod-has-an-empty-member-id-file.yaml")
    if is_refused:
        recording = replace(recording, plans=[(Remedy("replace-member", "db-1"), ("refused", "no"))])

    steps = " ".join(map(manual_of, replay(recording)))
    assert "member_id" in steps and ("replace-member" in steps) is not is_refused
