"""Tests when quorum recovery is offered and which survivor is proposed."""

import re
from dataclasses import replace

import pytest

from etcdtui.errors import UsageError
from etcdtui.etcd.storage.wal import CommitRecord
from etcdtui.model.cluster import RunState
from etcdtui.model.notes import Topic
from etcdtui.model.state.unfinished import OperationRecord
from etcdtui.model.waivers import Risk
from etcdtui.ops.actions.recovery import actions
from etcdtui.ops.actions.recovery.take_over import plan_take_over
from etcdtui.ops.engine.action import Request, as_notes
from etcdtui.ops.shared.recovery.steps import pairs_of
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.offline.sole_member import SoleMember
from tests.ops.reviews import evaluate
from tests.ops.stored_args import check_args
from tests.ops.worlds import ManagingProvider, PlanningProvider, simple


def test_recovery_is_allowed_only_if_quorum_is_permanently_lost() -> None:
    gone = check_args("quorum-gone")
    whole = evaluate(gone, simple(3))
    assert (whole.ok, whole.overridable) == (False, False)
    assert "the cluster has its quorum" in whole.reason
    stopped = evaluate(gone, simple(3, down=(2, 3)))
    assert (stopped.ok, stopped.overridable) == (False, True)
    assert "starting n2, n3 may restore the quorum" in stopped.reason
    shot = simple(3, down=(2, 3))
    lost = tuple(replace(n, run_state=RunState.UNKNOWN) if n.pid is None else n for n in shot.nodes)
    away = {n.name: n for n in lost}
    rows = tuple(replace(r, node=away[r.node.name]) if r.node else r for r in shot.rows)
    unseen = evaluate(gone, replace(shot, rows=rows, nodes=lost))
    assert (unseen.ok, unseen.overridable) == (False, True)
    unknown = evaluate(gone, replace(shot, members_known=False))
    assert (unknown.ok, unknown.overridable) == (False, True)


def test_survivor_with_the_highest_raft_index_is_proposed() -> None:
    shot = simple(5, down=(1, 2, 3))

    rows = []
    for row in shot.rows:
        status = row.reading.status
        if status is not None and row.name == "n5":
            row = replace(row, reading=replace(row.reading, status=replace(status, raft_index=120)))
        rows.append(row)
    request = Request(replace(shot, rows=tuple(rows)), PlanningProvider())
    assert actions.best(request) == "n5"
    assert actions.survivors(request)[:2] == ("n5", "n4")
    with pytest.raises(UsageError, match=r"no member answers.*choose the node to recover from: n1, n2"):
        actions.plan_recover_quorum(Request(simple(3, down=(1, 2, 3)), PlanningProvider()))


@pytest.mark.parametrize(("typed", "node"), [("n2", "n2"), ("m2", "n2"), ("m9", "m9")])
def test_survivor_can_be_named_like_its_member(typed, node):
    state = simple(3, down=(1, 2, 3))
    rows = tuple(replace(row, member=replace(row.member, name=f"m{row.name[1]}")) for row in state.rows)
    request = Request(replace(state, rows=rows), PlanningProvider(), options={"node": typed})
    assert actions._wanted_survivor(request, pairs_of(request), {}) == node


def test_undamaged_node_wins_a_tie():
    (row, first), *others = pairs_of(Request(simple(3, down=(1, 2, 3)), PlanningProvider()))
    pairs = ((row, replace(first, detail="panic: page 4 already freed")), *others)
    held = dict.fromkeys(("n1", "n2"), StoredData("/data", 1, 1, raft_term=2, raft_index=9))
    assert actions._best(pairs, held) == "n2"
    assert actions._best(pairs, {**held, "n2": replace(held["n2"], raft_index=8)}) == "n1"


@pytest.mark.parametrize(("commits", "kept"), [(None, 7), (8, 8), (9, None)])
def test_review_names_the_entries_that_the_recovery_drops(commits, kept):
    pairs = pairs_of(Request(simple(3, down=(1, 2, 3)), PlanningProvider()))
    commit = commits and CommitRecord("0.wal", 0, b"", commits)
    held = {"n1": StoredData("/data", 1, 1, raft_term=2, raft_index=9, committed=7, commit=commit)}
    review = " ".join(note.text for note in actions._writes_lost_by_recovery(held, pairs, pairs[0]))
    assert re.findall(r"after raft index (\d+) are lost too", review) == ([str(kept)] if kept else [])


@pytest.mark.parametrize(
    ("down", "dismiss", "is_incomplete"),
    [((1, 2, 3), False, True), ((1, 2, 3), True, False), ((), False, False)],
)
def test_take_over_is_no_plain_success_while_the_cluster_is_down(down, dismiss, is_incomplete):
    record = OperationRecord("p0", "p0", "replace-member", "ann", "")
    state = replace(simple(3, down=down), unfinished=(record,))
    plan = plan_take_over(Request(state, ManagingProvider(), options={"dismiss": dismiss}))
    assert any(note.topic is Topic.INCOMPLETE for note in plan.notes) is is_incomplete


@pytest.mark.parametrize("is_damaged", [True, False])
def test_damage_that_hides_entries_of_the_survivor_needs_consent(is_damaged):
    pairs = pairs_of(Request(simple(3, down=(1, 2, 3)), PlanningProvider()))
    data = StoredData("/data", 1, 1, raft_term=2, raft_index=9, committed=9, is_wal_damaged=is_damaged)
    notes = actions._writes_lost_by_recovery({"n1": data}, pairs, pairs[0])
    assert (Risk.DATA_LOSS in {note.risk for note in notes}) is is_damaged


@pytest.mark.parametrize(("tool", "risks"), [("", {Risk.MISSED_EVENTS}), ("etcdutl", set())])
def test_recovery_that_cannot_raise_the_revision_is_refused(tool, risks):
    request = Request(simple(1, down=(1,)), PlanningProvider())
    notes = as_notes(actions._sole_member_notes(request, request.state.nodes[0], (), SoleMember(tool), None))
    assert {note.risk for note in notes} - {None} == risks
