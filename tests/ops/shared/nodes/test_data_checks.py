"""Tests the checks that decide whether a stopped node may start with its current data."""

import json
import time
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from msgspec import UNSET

from etcdtui.errors import GuardRefused, NodeError, OutcomeUnknown
from etcdtui.model.cluster import ClusterState, RunState
from etcdtui.ops.engine.node_data import foreign_data
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.records import last_seen
from etcdtui.ops.shared.nodes.data_checks import REPLACE, START_OTHERS, StartCheck, check_start
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.offline.raft_log import TIME_RANGE, LogStart
from tests.ops.actions.rolling.planning import says
from tests.ops.reviews import evaluate
from tests.ops.shared.nodes.disks import (
    ALL_DOWN,
    EMPTY,
    ONE_DOWN,
    Disks,
    bootstrapped,
    full,
    never_started,
    unlisted,
)
from tests.ops.stored_args import step_args
from tests.ops.worlds import CLUSTER, PlanningProvider, simple


@pytest.fixture(autouse=True)
def home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))


LOST, NONE = "n3 has lost its data: /data holds no data, and ", "n3 holds no data, and "


@pytest.mark.parametrize(
    ("state", "site", "problem", "asked"),
    [
        (ONE_DOWN, Disks(n3=full(3)), "", ["n3"]),
        (ONE_DOWN, Disks(n3=EMPTY), f"{LOST}member 3 has run", ["n3"]),
        (never_started(ONE_DOWN), Disks(n3=EMPTY), "", ["n3"]),
        (simple(3), Disks(), "", []),
        (ALL_DOWN, Disks(n1=full(1), n2=full(2), n3=full(3)), "", ["n3"]),
        # Too few members respond to know whether a member without a published name has ever run.
        (never_started(simple(3, down=(2, 3))), Disks(n3=EMPTY), f"{NONE}too few members are running",
         ["n3"]),
        (never_started(simple(5, down=(3, 4))), Disks(n3=EMPTY), "", ["n3"]),
        (never_started(ALL_DOWN), Disks(n1=full(1), n2=full(2), n3=EMPTY), f"{NONE}n1 has some", None),
        # No member responds, so the other nodes' data decides.
        (unlisted(ALL_DOWN), Disks(n1=full(1), n2=full(2), n3=EMPTY), f"{NONE}n1 has some: revision 10, raft",
         ["n3", "n1", "n2"]),
        (unlisted(ALL_DOWN), Disks(n1=full(1), n2=full(2, 120), n3=EMPTY), f"{NONE}n2 has some", None),
        (unlisted(ALL_DOWN), Disks(n1=None, n2=full(2), n3=EMPTY), f"{NONE}n2 has some", None),
        (unlisted(ALL_DOWN), Disks(n1=EMPTY, n2=EMPTY, n3=EMPTY), "", None),
        (unlisted(ALL_DOWN), Disks(n1=bootstrapped(1), n2=EMPTY, n3=EMPTY), "", None),
        # A restored snapshot.
        (unlisted(ALL_DOWN), Disks(n1=replace(bootstrapped(1), revision=2), n2=EMPTY, n3=EMPTY),
         f"{NONE}n1 has some", None),
        # A new cluster that is started node by node: nothing was written yet.
        (unlisted(ALL_DOWN), Disks(n1=replace(bootstrapped(1), raft_term=2), n2=EMPTY, n3=EMPTY), "", None),
        (says(never_started(simple(3, down=(2, 3))), revision=1),
         Disks(n1=bootstrapped(1), n2=EMPTY, n3=EMPTY), "", ["n3", "n1", "n2"]),
        # The cluster only looks new: n1 was started empty, and the stopped n2 still has the data.
        (says(never_started(simple(3, down=(2, 3))), revision=1),
         Disks(n1=bootstrapped(1), n2=full(2), n3=EMPTY), f"{NONE}n2 has some", None),
        (unlisted(ALL_DOWN), Disks(n1=full(1, members=2), n2=EMPTY, n3=EMPTY), "", None),
        (ALL_DOWN, Disks(n1=EMPTY, n2=None, n3=EMPTY), f"{LOST}member 3 has run", None),
    ],
)  # fmt: skip
def test_voter_that_lost_its_data_does_not_start(
    state: ClusterState, site: Disks, problem: str, asked: list[str] | None
) -> None:
    check = check_start(site, state, "n3")
    assert check.problem.startswith(problem) and bool(check.problem) == bool(problem), check.problem
    assert asked is None or site.asked == asked
    if problem:
        with pytest.raises(GuardRefused, match=r"\((replace it once the others|start the others first)"):
            check.guards()
    else:
        assert check.guards() == ()


def test_empty_node_needs_acceptance_while_other_data_is_unknown() -> None:
    """Other nodes are unreachable or damaged and no node has known data, so the cluster may be new
    or lost.
    """
    away = tuple(replace(n, run_state=RunState.UNKNOWN) if n.name == "n1" else n for n in ALL_DOWN.nodes)
    shot = replace(unlisted(ALL_DOWN), nodes=away)
    assert "n2 has some" in check_start(Disks(n2=full(2), n3=EMPTY), shot, "n3").problem
    check = check_start(Disks(n2=None, n3=EMPTY), shot, "n3")
    assert check.problem == "n3 holds no data, and the data on n1, n2 is unknown"
    (guard,) = check.guards()
    verdict = evaluate(guard, ONE_DOWN)
    assert (verdict.ok, verdict.loses_data) == (False, True)
    assert verdict.reason == f"{check.problem}; {START_OTHERS}"
    assert check.accepted() == 0


def test_data_older_than_last_seen_needs_override() -> None:
    assert check_start(Disks(n3=full(3, 5)), ONE_DOWN, "n3") == StartCheck("n3", full(3, 5))
    # The console has seen n3 at index 99.
    last_seen.remember(simple(3))
    assert check_start(Disks(n3=full(3, 99)), ONE_DOWN, "n3").problem == ""
    check = check_start(Disks(n3=full(3, 98)), ONE_DOWN, "n3")
    assert check.problem.startswith("n3 holds older data than before: revision 10, raft index 98 in term 5")
    assert "it was at revision 10, raft index 99" in check.problem
    (guard,) = check.guards()
    verdict = evaluate(guard, ONE_DOWN)
    assert (verdict.ok, verdict.overridable) == (False, True)
    assert verdict.reason == f"{check.problem}; {REPLACE}"
    assert check.accepted() == 98
    assert check.notes()[0].startswith("n3: revision 10")
    well = check_start(Disks(n3=full(3)), ONE_DOWN, "n3")
    assert (well.accepted(), StartCheck("n3").accepted(), StartCheck("n3").notes()) == (UNSET, UNSET, ())


def test_node_with_unknown_state_is_checked_too() -> None:
    """For example a slow host, on which etcd may or may not be running."""
    late = tuple(replace(n, run_state=RunState.UNKNOWN) if n.name == "n3" else n for n in ONE_DOWN.nodes)
    shot = replace(ONE_DOWN, nodes=late)
    assert "n3 has lost its data" in check_start(Disks(n3=EMPTY), shot, "n3").problem
    changing = check_start(Disks(n3=None), shot, "n3")
    assert (changing.problem, changing.warnings[0].text) == ("", "not checked: the data of n3 (n3: damaged)")

    class Hangs(Disks):
        def inspect_data(self, node: str) -> StoredData:
            raise OutcomeUnknown(f"{node}: `sh` has not ended after 60 s")

    with pytest.raises(NodeError, match="has not ended"):
        check_start(Hangs(), shot, "n3")


def read(wall_time: float, index: int, term: int = 5, taken_at: float = 0.0) -> ClusterState:
    """Return a state with all members at this raft index."""
    shot = simple(3)
    answers = [
        replace(
            row.reading,
            status=replace(row.reading.status, raft_index=index, raft_term=term),
            answered_at=None,
        )
        for row in shot.rows
        if row.reading.status
    ]
    rows = tuple(replace(row, reading=answer) for row, answer in zip(shot.rows, answers, strict=True))
    return replace(shot, wall_time=wall_time, taken_at=taken_at or shot.taken_at, rows=rows)


def test_newer_of_two_statuses_in_the_same_second_is_kept() -> None:
    """A member may start, take some writes and stop within a second."""
    for wall_time, index in ((100.1, 99), (100.2, 120), (100.1, 110)):
        last_seen.remember(read(wall_time, index))
    seen = last_seen.last_seen(CLUSTER)[3]
    assert (seen.raft_index, seen.when) == (120, "1970-01-01 00:01:40.200 UTC")


@pytest.mark.parametrize("ahead", [86_400.0 * 365, -86_400.0 * 365])
def test_wrong_clock_does_not_hide_older_data(ahead: float) -> None:
    now = 1_790_000_000.0
    for clock, index, term in ((now + ahead, 99, 5), (now, 200, 5), (now + ahead, 300, 6), (now, 20, 7)):
        last_seen.remember(read(clock, index, term))
        assert last_seen.last_seen(CLUSTER)[3].raft_index == index
        assert check_start(Disks(n3=full(3, index - 1)), ALL_DOWN, "n3").overridable


def test_accepted_older_data_is_not_reported_again() -> None:
    """This also holds for another console whose last poll was before the data was accepted."""
    before = read(1.0, 500, taken_at=time.monotonic())
    last_seen.remember(before)
    last_seen.accept("n3", full(3, 40, 1))
    assert last_seen.last_seen(CLUSTER, before)[3].raft_index == 40
    last_seen.remember(read(0.5, 60, 2, time.monotonic()))
    last_seen.remember(before)
    assert last_seen.last_seen(CLUSTER)[3].raft_index == 60
    assert last_seen.last_seen(CLUSTER)[2].raft_index == 500


def test_added_fields_are_tolerated_and_a_damaged_record_is_reported(tmp_path: Path) -> None:
    last_seen.remember(simple(3))
    (file,) = tmp_path.rglob("*.json")
    stored = json.loads(file.read_text())
    file.write_text(json.dumps({key: {**value, "later": 1} for key, value in stored.items()}))
    assert check_start(Disks(n3=full(3, 98)), ALL_DOWN, "n3").overridable
    for damaged in ("{", "[]", '{"3": 1}', '{"3": {"name": "n3", "raft_index": "x"}}', '{"x": {}}'):
        file.write_text(damaged)
        assert check_start(Disks(n3=full(3, 98)), ONE_DOWN, "n3").problem == ""
        last_seen.remember(simple(3))
        assert last_seen.unreadable(CLUSTER) and file.read_text() == damaged


def test_damaged_data_does_not_start() -> None:
    with pytest.raises(NodeError, match="n3: damaged"):
        check_start(Disks(n3=None), ONE_DOWN, "n3")


def test_start_check_is_skipped_if_the_data_cannot_be_inspected() -> None:
    assert check_start(PlanningProvider(), ONE_DOWN, "n3") == StartCheck("n3")
    assert check_start(Disks(), ONE_DOWN, "n9") == StartCheck("n9")


def test_higher_index_of_an_earlier_cluster_is_not_data_loss() -> None:
    """A cluster's commit index never decreases, so a leader with a lower index belongs to a new cluster."""
    far = full(3, 10**6)
    last_seen.accept("n3", far)
    assert check_start(Disks(n3=full(3)), ONE_DOWN, "n3").problem == ""
    assert check_start(Disks(n3=full(3)), ALL_DOWN, "n3").overridable


OTHER = replace(full(1), cluster_id=7)


@pytest.mark.parametrize(
    ("verb", "held", "state", "fields", "problem"),
    [
        ("data.shelve", full(1), ALL_DOWN, {"clusters": (CLUSTER,)}, ""),
        (
            "data.shelve",
            OTHER,
            ALL_DOWN,
            {"clusters": (CLUSTER,)},
            "n1 now holds the data of another cluster",
        ),
        ("data.shelve", OTHER, ALL_DOWN, {"clusters": (CLUSTER,), "founds": 7}, ""),
        ("data.shelve", OTHER, ALL_DOWN, {}, ""),
        ("data.shelve", EMPTY, ALL_DOWN, {"clusters": (CLUSTER,)}, ""),
        ("data.shelve", None, ALL_DOWN, {"clusters": (CLUSTER,)}, ""),
        ("node.stop", OTHER, ALL_DOWN, {"clusters": (CLUSTER,)}, ""),
        ("node.stop", full(2), ALL_DOWN, {}, ""),
        ("node.retire", full(1), ALL_DOWN, {}, ""),
        ("node.retire", full(2), ALL_DOWN, {}, "n1 now holds the data of member 2, not of 1"),
        # If members respond, the member list shows which member the node belongs to.
        ("node.retire", full(2), ONE_DOWN, {}, ""),
    ],
)
def test_data_of_another_cluster_or_member_is_not_moved(
    verb: str, held: StoredData | None, state: ClusterState, fields: dict[str, Any], problem: str
) -> None:
    plan = Plan("p1", "test", "test", "lab", CLUSTER, (), **fields)
    result = foreign_data(Disks(n1=held), plan, Step(step_args(verb, node="n1", member=1), "", ""), state)
    assert result.startswith(problem) and bool(result) == bool(problem), result


@pytest.mark.parametrize(
    ("seconds", "is_restored", "is_refused"), [(60, True, False), (-60, True, True), (60, False, True)]
)
def test_only_a_later_restore_explains_a_shorter_log(seconds, is_restored, is_refused):
    last_seen.accept("n3", full(3, 100))
    start = LogStart(int((time.time() + seconds) * 1000) % TIME_RANGE, is_restored)
    check = check_start(Disks(n3=replace(full(3, 20), start=start)), ALL_DOWN, "n3")
    assert bool(check.problem) is is_refused
