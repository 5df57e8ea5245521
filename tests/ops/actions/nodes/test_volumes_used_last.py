"""What a start of pods without a leader promises. The volumes are fakes, and the records are real."""

from dataclasses import replace

import pytest

from etcdtui.model.unknown import Unknown
from etcdtui.ops.actions.nodes.start_stop import plan_start_node
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.records.last_seen import remember
from etcdtui.ops.shared.statefulset.last_used import check_volumes_used_last
from etcdtui.providers.offline.data_dir import StoredData
from tests.ops.actions.nodes.planning import Together, disk, disks, planned
from tests.ops.reviews import reviewed, with_reader
from tests.ops.worlds import answer, picture, simple, url

SEEN_INDEX = 99


@pytest.fixture(autouse=True)
def home(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))


def with_volumes(state, uids):
    nodes = tuple(replace(node, volume_uid=uid) for node, uid in zip(state.nodes, uids, strict=True))
    return picture(state.members, nodes, {row.endpoint: row.reading for row in state.rows})


def stopped(uids="abc"):
    return with_volumes(simple(3, down=(1, 2, 3)), uids)


def start_all(state, held):
    provider = Together(**held)
    return reviewed(planned(state, provider), with_reader(Request(state, provider)), check_volumes_used_last)


def doubts(plan):
    assert plan.assurances
    return {given.node: given.basis.reason for given in plan.assurances if isinstance(given.basis, Unknown)}


def test_same_volumes_with_all_data_are_assured():
    remember(with_volumes(simple(3), "abc"))
    plan = start_all(stopped(), disks(SEEN_INDEX, 100, 100))
    assert [given.node for given in plan.assurances] == ["n1", "n2", "n3"]
    assert not doubts(plan) and not plan.refusals


@pytest.mark.parametrize(
    ("uids", "data", "why"),
    [
        ("aXc", disk(2, 100), "has been replaced"),
        (("a", "", "c"), disk(2, 100), "no record"),
        ("abc", disk(2, SEEN_INDEX - 1), "is older"),
        ("abc", None, "could not be read"),
        ("abc", StoredData("/data"), "no data"),
    ],
)
def test_doubt_about_one_volume_is_named_and_needs_no_consent(uids, data, why):
    remember(with_volumes(simple(3), "abc"))
    plan = start_all(stopped(uids), {**disks(100, 100, 100), "n2": data})
    assert list(doubts(plan)) == ["n2"] and why in doubts(plan)["n2"]
    assert not plan.refusals


def test_account_that_never_saw_the_cluster_gets_no_promise_and_no_refusal():
    plan = start_all(stopped(), disks(100, 100, 100))
    assert len(doubts(plan)) == 3 and not plan.refusals


def test_old_status_of_a_silent_member_does_not_vouch_for_its_new_volume():
    remember(with_volumes(simple(3), "abc"))
    down = stopped("aXc")
    readings = {row.endpoint: row.reading for row in down.rows}
    readings[url(2)] = replace(readings[url(2)], status=answer(2).status)
    state = picture(down.members, down.nodes, readings)
    assert list(doubts(start_all(state, disks(100, 100, 100)))) == ["n2"]


def test_volumes_that_have_all_gone_back_need_consent():
    remember(with_volumes(simple(3), "abc"))
    (refusal,) = start_all(stopped("XYZ"), disks(50, 50, 50)).refusals
    assert refusal.loses_data and "has raft index 50, but had 99" in refusal.reason


@pytest.mark.parametrize(("hours_later", "is_refused"), [(1, False), (-1, True)])
def test_cluster_that_was_created_again_with_the_same_ids_needs_no_consent(hours_later, is_refused):
    seen_at = 1_800_000_000
    serving = with_volumes(simple(3), "abc")
    remember(replace(serving, wall_time=seen_at))
    founded = (seen_at + hours_later * 3600) * 1000
    held = {
        name: replace(data, start=replace(data.start, founded=founded), clock_offset=0.0)
        for name, data in disks(50, 50, 50).items()
    }
    plan = start_all(stopped("XYZ"), held)
    assert len(doubts(plan)) == 3 and bool(plan.refusals) == is_refused


@pytest.mark.parametrize(("uids", "doubted"), [("abc", []), ("Xbc", ["n1"])])
def test_single_pod_is_judged_by_its_own_volume(uids, doubted):
    remember(with_volumes(simple(3), "abc"))
    state = stopped(uids)
    request = with_reader(Request(state, Together(n1=disk(1, 100)), state.row_of_node("n1")))
    assert list(doubts(reviewed(plan_start_node(request), request, check_volumes_used_last))) == doubted
