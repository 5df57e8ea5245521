"""`start` of a unit that systemd restarts, on made-up states. `tests/labs/hosts` has a real unit."""

import itertools
from dataclasses import replace
from types import SimpleNamespace

import pytest

from etcdtui.errors import AlreadyDone
from etcdtui.model.cluster import RunState
from etcdtui.ops.actions.nodes.start_all import plan_start_all
from etcdtui.ops.actions.nodes.start_stop import plan_start_node
from etcdtui.ops.arguments.nodes import MemberHealthy
from etcdtui.ops.engine import waiting
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.verifications import run_check
from tests.ops.reviews import evaluate
from tests.ops.worlds import PlanningProvider, answer, member, node, picture, silent, url


def cluster(*, responds, respawns=3, pid=7):
    nodes = (node(1), node(2), replace(node(3), respawns=respawns, pid=pid))
    readings = {url(1): answer(1, 1), url(2): answer(2, 1), url(3): answer(3, 1) if responds else silent()}
    return picture(tuple(map(member, (1, 2, 3))), nodes, readings)


@pytest.mark.parametrize("planner", [plan_start_node, plan_start_all])
def test_silent_unit_that_was_restarted_is_not_already_running(planner):
    def plan(state):
        return planner(Request(state, PlanningProvider(), state.row_of_node("n3"), {}, "p1"))

    assert plan(cluster(responds=False)).steps[0].node == "n3"
    for state in (cluster(responds=True), cluster(responds=False, respawns=0)):
        with pytest.raises(AlreadyDone):
            plan(state)


@pytest.mark.parametrize("is_back", [False, True])
def test_start_of_a_restarting_unit_runs_unless_its_member_is_back(is_back):
    down = cluster(responds=False)
    nodes = (node(1), node(2), replace(node(3), run_state=RunState.FAILED, pid=None, is_restarting=True))
    down = picture(down.members, nodes, {row.endpoint: row.reading for row in down.rows})
    plan = plan_start_node(Request(down, PlanningProvider(), down.row_of_node("n3"), {}, "p1"))

    (check,) = plan.steps[0].guards
    assert evaluate(check, down).ok
    assert evaluate(check, cluster(responds=is_back)).ok is not is_back


@pytest.mark.parametrize(
    ("responds", "exits", "end"), [(True, 100, "LOST"), (False, 100, "LOST"), (True, 2, "DONE")]
)
def test_start_needs_a_process_that_lasts(monkeypatch, responds, exits, end):
    spent = [100.0]
    monkeypatch.setattr(waiting, "time", SimpleNamespace(monotonic=lambda: sum(spent), sleep=spent.append))
    pids = (1 + min(poll // 10, exits) for poll in itertools.count())

    def check():
        return run_check(MemberHealthy("n3", 3), cluster(responds=responds, pid=next(pids)))

    assert waiting.wait_for(check, 60, bool, str)[0].name == end
