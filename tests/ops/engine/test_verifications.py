"""Step verifications, evaluated on hand-built snapshots."""

from dataclasses import replace
from typing import Any

import pytest

from etcdtui.model.cluster import ClusterState, Node, RunState, State
from etcdtui.ops.actions.bootstrap import NODE_FAILURE_GRACE
from etcdtui.ops.engine.verifications import CheckResult, run_check
from tests.ops.stored_args import check_args
from tests.ops.worlds import answer, member, node, picture, silent, simple, url


def see(name: str, state: ClusterState, **args: Any) -> CheckResult:
    return run_check(check_args(name, args), state)


def three(states: tuple[RunState, RunState, RunState], answers: dict[int, int]) -> ClusterState:
    """Build three nodes in these states. `answers` maps each responding member to the leader it reports."""
    numbers = (1, 2, 3)
    return picture(
        tuple(member(n) for n in numbers),
        tuple(node(n, s) for n, s in zip(numbers, states, strict=True)),
        {url(n): answer(n, answers[n]) if n in answers else silent() for n in numbers},
    )


UP, OFF, BAD = RunState.RUNNING, RunState.STOPPED, RunState.FAILED


def test_member_healthy_passes_for_a_healthy_member() -> None:
    progress = see("member-healthy", simple(3), node="n2", member=2)
    assert progress.done
    assert progress.stable_for == 0


def test_first_started_node_only_has_to_stay_running() -> None:
    progress = see("member-healthy", three((UP, OFF, OFF), {}), node="n1", member=1)
    assert progress.done
    assert progress.stable_for > 0
    assert "n1 is running and waits for its peers: 1 running, quorum is 2" in progress.text


def test_first_started_node_is_judged_by_node_states_without_a_member_list() -> None:
    state = picture((), (node(1), node(2, OFF), node(3, OFF)), {url(1): silent()}, known=False)
    assert see("member-healthy", state, node="n1", member=None).done
    both = picture((), (node(1), node(2), node(3, OFF)), {url(1): silent(), url(2): silent()}, known=False)
    assert not see("member-healthy", both, node="n1", member=None).done


def test_node_that_completes_the_quorum_must_become_healthy() -> None:
    assert not see("member-healthy", three((UP, UP, OFF), {}), node="n2", member=2).done
    progress = see("member-healthy", three((UP, UP, OFF), {1: 0, 2: 0}), node="n2", member=2)
    assert not progress.done
    assert "does not follow the current leader yet" in progress.text
    assert see("member-healthy", three((UP, UP, OFF), {1: 1, 2: 1}), node="n2", member=2).done


@pytest.mark.parametrize("state", [OFF, BAD])
def test_verification_gives_up_if_the_process_has_exited(state: RunState) -> None:
    progress = see("member-healthy", three((UP, state, UP), {1: 1, 3: 1}), node="n2", member=2)
    assert (progress.done, progress.lost) == (False, True)
    assert progress.stable_for > 0


def test_learner_is_healthy_when_it_knows_the_leader() -> None:
    listed = (member(1), member(2, learner=True))
    readings = {url(1): answer(1), url(2): answer(2, 1, learner=True)}
    state = picture(listed, (node(1), node(2)), readings)
    assert see("member-healthy", state, node="n2", member=2).done


def test_member_down_requires_a_stopped_and_unresponsive_member() -> None:
    assert see("member-down", simple(3, down=(2,)), node="n2", member=2, pid=4702).done
    still = see("member-down", simple(3), node="n2", member=2, pid=4702)
    assert not still.done
    assert "n2 is still running (pid 4702)" in still.text
    lingering = three((UP, OFF, UP), {1: 1, 2: 1, 3: 1})
    assert "still answers" in see("member-down", lingering, node="n2", member=2, pid=4702).text
    frozen = three((UP, RunState.FROZEN, UP), {1: 1, 3: 1})
    assert not see("member-down", frozen, node="n2", member=2, pid=4702).done


def test_stop_verification_gives_up_if_another_controller_reverts_it() -> None:
    up = simple(3)
    nodes = tuple(replace(n, set_back="set to 3 by Argo" if n.name == "n2" else "") for n in up.nodes)
    for state in (replace(up, nodes=nodes), replace(simple(3, down=(2,)), nodes=nodes)):
        for name, args in (("member-down", {"node": "n2", "member": 2, "pid": None}), ("nodes-down", {})):
            progress = see(name, state, **args)
            assert (progress.done, progress.lost) == (False, True) and "n2: set to 3 by Argo" in progress.text
    # After a kill, a restart by the controller is expected.
    killed = see("member-down", replace(up, nodes=nodes), node="n2", member=2, pid=None, run="a")
    assert not killed.lost


def test_kill_is_verified_if_the_service_manager_restarted_the_process() -> None:
    state = simple(3)
    again = replace(state, nodes=tuple(replace(n, pid=9999) for n in state.nodes))
    progress = see("member-down", again, node="n2", member=2, pid=4702)
    assert progress.done
    assert "service manager has restarted it" in progress.text


def test_kill_is_verified_while_the_kubelet_backs_off_but_a_stop_is_not() -> None:
    down = simple(3, down=(2,))
    nodes = [replace(n, run_state=RunState.STARTING, pid=None) if n.name == "n2" else n for n in down.nodes]
    pending = replace(down, nodes=tuple(nodes))
    assert see("member-down", pending, node="n2", member=2, pid=4702, run="").done
    assert not see("member-down", pending, node="n2", member=2, pid=4702).done


def test_member_that_denies_access_is_not_down() -> None:
    readings = {url(1): answer(1), url(2): silent(State.NOT_PERMITTED)}
    state = picture((member(1), member(2)), (node(1), replace(node(2), run_state=RunState.UNKNOWN)), readings)
    assert not see("member-down", state, node="n2", member=2, pid=None).done


def test_node_run_state_matches_the_expected_states() -> None:
    assert see("node-run-state", simple(3), node="n2", member=2, states=["running"]).done
    assert not see("node-run-state", simple(3, down=(2,)), node="n2", member=2, states=["running"]).done
    assert not see("node-run-state", simple(3), node="n9", member=None, states=["running"]).done


def test_quorum_and_cluster_healthy_verifications() -> None:
    assert see("quorum", simple(3, down=(2,))).done
    assert not see("quorum", simple(3, down=(2, 3))).done
    assert see("cluster-healthy", simple(3)).done
    progress = see("cluster-healthy", simple(3, down=(2,)))
    assert not progress.done
    assert "n2 is down" in progress.text
    assert not see("cluster-healthy", ClusterState("lab", members_error="refused")).done


def test_bootstrap_verification_ignores_spare_hosts_and_groups_equal_reasons() -> None:
    names = [f"n{number}" for number in range(3)]
    check = check_args("founded", members=names)
    why = "no pod: exceeded quota"
    nodes = [Node(name, RunState.STOPPED, why, member_name=name) for name in names[:2]]
    seen = run_check(check, ClusterState("t", nodes=(*nodes, Node("spare", RunState.STOPPED, "no unit"))))
    assert (seen.text, seen.lost, seen.stable_for) == (f"n0, n1: {why}", True, NODE_FAILURE_GRACE)
    spare = run_check(check, ClusterState("t", nodes=(Node("spare", RunState.STOPPED, "no unit"),)))
    assert not spare.lost and "no unit" not in spare.text


def test_bootstrap_verification_says_whose_details_stand_for_similar_pods() -> None:
    pods = tuple(Node(f"n{n}", RunState.FAILED, f"exited · PVC data-{n}", brief="exited") for n in range(2))
    seen = run_check(check_args("founded", members=["n0", "n1"]), ClusterState("t", nodes=pods))
    assert seen.text == "n0, n1: exited · PVC data-0 (shown for n0)"


def test_unknown_verification_fails_immediately() -> None:
    assert see("no-such-thing", simple(3)).lost
