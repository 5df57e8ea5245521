"""When several nodes start together, a member that has all acknowledged writes must become the leader."""

from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.errors import GuardRefused, NodeError, NotOffered
from etcdtui.model.cluster import ClusterState, RunState
from etcdtui.model.notes import Topic
from etcdtui.ops.actions.nodes.start_all import check_start_all
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.plan import Mode, Plan
from etcdtui.ops.shared.nodes.data_checks import StartCheck, check_votes
from etcdtui.providers.offline.data_dir import StoredData, find_gap
from tests.ops.actions.nodes.planning import Together, disk, disks, order, planned
from tests.ops.reviews import review, reviewed
from tests.ops.shared.nodes.disks import Disks, unlisted
from tests.ops.worlds import (
    answer,
    member,
    node,
    picture,
    silent,
    simple,
    url,
)
from tests.support.notes import note_lines

ALL_DOWN = simple(3, down=(1, 2, 3))


@pytest.fixture(autouse=True)
def home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))


def refusals(plan: Plan, state: ClusterState) -> list[str]:
    return [verdict.reason for verdict in review(plan, state) if not verdict.ok and verdict.loses_data]


def test_gap_is_found_if_a_quorum_lacks_committed_entries() -> None:
    gap = find_gap(disks(100, 90, 700), 2)
    assert gap is not None and (gap.keeper, dict(gap.lacks), gap.can_lead) == (
        "n3",
        {"n1": 599, "n2": 609},
        True,
    )
    assert list(gap.lacks) == ["n1", "n2"]
    assert gap.sentence().endswith("n3 has and were committed, n1 lacks 599, n2 lacks 609")
    # One lagging member, or one possibly uncommitted entry, is normal and not a gap.
    assert find_gap(disks(100, 700, 700), 2) is None
    assert find_gap(disks(699, 699, 700), 2) is None
    assert find_gap({}, 1) is None
    # The others have elected a leader in a later term, so n3 can no longer win an election.
    gap = find_gap(disks(100, 90, 700, term=4), 2)
    assert gap is not None and not gap.can_lead
    foreign = {**disks(100, 90, 700), "n1": replace(disk(1, 100), cluster_id=7)}
    assert find_gap(foreign, 2) is None


def test_whole_log_is_preferred_to_a_damaged_one_with_the_same_commits() -> None:
    held = disks(700, 700, 690)
    held["n1"] = replace(held["n1"], raft_index=10)
    gap = find_gap(held, 2)
    assert gap is not None and (gap.keeper, list(gap.lacks), gap.can_lead) == ("n2", ["n3", "n1"], True)


@pytest.mark.parametrize(
    ("state", "held", "steps", "says"),
    [
        (ALL_DOWN, disks(700, 650, 700), ["n1", "n3", "n2", None], "all nodes are started without waiting"),
        (ALL_DOWN, disks(100, 90, 700), ["n3", "n1", None, "n2", None], "n3 has the newest data and runs"),
        (unlisted(ALL_DOWN), disks(100, 90, 700), ["n3", "n1", None, "n2", None], "n1 lacks 600, n2 lacks"),
        # n3 is already running. If both others started at once, they could elect a leader without it.
        (simple(3, down=(1, 2)), disks(100, 90, 700), ["n1", None, "n2", None], "n3 has the newest data"),
        (simple(5, down=(1, 2, 3, 4, 5)), disks(9, 9, 9, 9, 99),
         ["n5", "n1", "n2", None, "n3", "n4", None], "n5 has"),
        # A leader exists, so the starting node can only become a follower.
        (simple(3, down=(1,)), disks(100, 90, 700), ["n1", None], "without waiting"),
    ],
)  # fmt: skip
def test_node_with_the_newest_data_is_started_first(
    state: ClusterState, held: dict[str, StoredData], steps: list[str | None], says: str
) -> None:
    site = Disks(**held)
    plan = planned(state, site)
    assert order(plan) == steps
    # Each node is inspected only once, because that is slow over SSH.
    assert len(site.asked) == len(set(site.asked))
    assert not any(step.guards for step in plan.steps)
    assert any(says in sentence for sentence in note_lines(plan)), note_lines(plan)
    assert not refusals(plan, state)


def test_learner_is_ignored_when_comparing_data() -> None:
    members = (*(member(n) for n in (1, 2, 3)), member(4, learner=True))
    nodes = tuple(node(n, RunState.STOPPED) for n in (1, 2, 3, 4))
    shot = picture(members, nodes, {url(n): silent() for n in (1, 2, 3, 4)})
    assert "without waiting" in " ".join(note_lines(planned(shot, Disks(**disks(700, 650, 700, 90)))))
    # Without a member list, we do not know which members are voters.
    assert order(planned(unlisted(ALL_DOWN), Disks(**disks(100, 90, 700))))[0] == "n3"
    assert planned(ALL_DOWN, Disks(**disks(9, 9, 9))).member_ids == (1, 2, 3)


def test_start_needs_acceptance_if_the_newest_data_can_no_longer_win() -> None:
    """Two nodes with old data were started externally and have elected a leader since."""
    plan = planned(ALL_DOWN, Disks(**disks(100, 90, 700, term=4)))
    (reason,) = refusals(plan, ALL_DOWN)
    assert reason.startswith(
        "a leader that lacks acknowledged writes could be elected: of the raft log entries"
    )
    assert reason.endswith("n1 lacks 599, n2 lacks 609; recover the quorum from n3")


def test_start_all_skips_nodes_that_lost_their_data() -> None:
    empty = StoredData("/data")
    site = Disks(n1=empty, n2=empty, n3=disk(3, 100))
    plan = planned(ALL_DOWN, site)
    assert order(plan) == ["n3"]
    assert all(text.startswith("warning: ") for text in note_lines(plan)[:2])
    assert [text.removeprefix("warning: ").partition(":")[0] for text in note_lines(plan)[:3]] == [
        "n1 has lost its data", "n2 has lost its data", "too few members have data to form a quorum",
    ]  # fmt: skip
    plan = planned(ALL_DOWN, Disks(n1=empty, n2=disk(2, 100), n3=disk(3, 100)))
    assert [step.title for step in plan.steps][2:] == ["wait until the others have a quorum"]
    with pytest.raises(
        GuardRefused, match=r"n1 has lost its data.*; n2 has lost.*; n3 has lost.* \(replace it"
    ):
        planned(ALL_DOWN, Disks(n1=empty, n2=empty, n3=empty))


def test_data_of_a_removed_member_is_ignored() -> None:
    nodes = (node(1, RunState.STOPPED), node(2, RunState.STOPPED), node(9, RunState.STOPPED))
    shot = picture((member(1), member(2)), nodes, {url(1): silent(), url(2): silent()})
    plan = planned(shot, Disks(n1=StoredData("/data"), n2=disk(2, 100), n9=disk(9, 900)))
    assert order(plan) == ["n2"]
    assert any(text.startswith("too few members have data") for text in note_lines(plan))


@pytest.mark.parametrize(
    ("state", "held", "name", "problem"),
    [
        # n1 is running without a leader, so starting n2 would form a quorum.
        (simple(3, down=(2, 3)), disks(100, 90, 700), "n2", "start n3 first, or recover the quorum from n3"),
        (simple(3, down=(2, 3)), disks(100, 90, 700, term=4), "n2", "recover the quorum from n3"),
        (simple(3, down=(2, 3)), disks(100, 90, 700), "n3", ""),
        (simple(3, down=(2, 3)), disks(100, 700, 700), "n2", ""),
        (ALL_DOWN, disks(100, 90, 700), "n1", ""),
        (simple(3, down=(2,)), disks(100, 90, 700), "n2", ""),
    ],
)
def test_starting_one_node_cannot_elect_a_leader_with_stale_data(
    state: ClusterState, held: dict[str, StoredData], name: str, problem: str
) -> None:
    check = check_votes(Disks(**held), state, StartCheck(name, held[name]))
    assert bool(check.problem) == bool(problem)
    if problem:
        assert check.problem.startswith(
            "n2 could elect a leader that lacks acknowledged writes: of the raft log"
        )
        assert (check.hint, check.overridable) == (problem, True)


def together(state: ClusterState, provider: Together, mode: Mode = Mode.FRESH) -> Plan:
    """Return the reviewed plan that starts all pods."""
    plan = replace(planned(state, provider), mode=mode)  # type: ignore[arg-type]
    return reviewed(plan, Request(state, provider), check_start_all)


new_and_resumed = pytest.mark.parametrize("mode", [Mode.FRESH, Mode.RESUMED])


@new_and_resumed
def test_pod_data_is_compared_before_starting_all_pods(mode: Mode) -> None:
    (reason,) = refusals(together(ALL_DOWN, Together(**disks(100, 90, 700)), mode), ALL_DOWN)
    assert "n1 lacks 599, n2 lacks 609; recover the quorum from n3" in reason
    plan = together(ALL_DOWN, Together(**disks(100, 700, 700)), mode)
    assert not refusals(plan, ALL_DOWN) and len(note_lines(plan)) == 1


@new_and_resumed
def test_empty_pods_must_not_form_a_quorum(mode: Mode) -> None:
    empty = StoredData("/data")
    with pytest.raises(GuardRefused, match="n1, n2 have no data, and could form an empty cluster"):
        together(ALL_DOWN, Together(n1=empty, n2=empty, n3=disk(3, 100)), mode)


def test_pods_without_a_volume_do_not_start() -> None:
    for snapshot, hint in (
        (ALL_DOWN, "recover the quorum"),
        (simple(3, down=(2,)), "scale down to the running nodes"),
    ):
        with pytest.raises(GuardRefused, match=rf"no volume \({hint}"):
            planned(snapshot, Together("no volume"))  # type: ignore[arg-type]


@new_and_resumed
def test_pod_must_fit_the_serving_cluster(mode: Mode) -> None:
    state = simple(3, down=(2,))
    assert len(note_lines(together(state, Together(n2=disk(2, 100)), mode))) == 1
    assert "not checked: the data of n2" in together(state, Together(n2=None), mode).notes[-1].text
    with pytest.raises(GuardRefused, match="which the cluster has removed"):
        together(state, Together(n2=disk(9, 100)), mode)


@new_and_resumed
@pytest.mark.parametrize("data", [disk(9, 100), None])
def test_pod_of_a_removed_member_does_not_start_with_the_others(mode: Mode, data: StoredData | None) -> None:
    nodes = (node(1), node(2), node(3, RunState.STOPPED), node(9, RunState.STOPPED))
    readings = {url(1): answer(1), url(2): answer(2), url(3): silent()}
    state = picture((member(1), member(2), member(3)), nodes, readings)
    with pytest.raises(GuardRefused, match="n9 would start too"):
        together(state, Together(n3=disk(3, 100), n9=data), mode)


def test_reported_status_is_used_if_a_running_members_disk_is_unreadable() -> None:
    readings = {url(1): answer(1, leader=0), url(2): silent(), url(3): silent()}
    nodes = (node(1), node(2, RunState.STOPPED), node(3, RunState.STOPPED))
    shot = picture(tuple(member(n) for n in (1, 2, 3)), nodes, readings)
    plan = planned(shot, Disks(n1=None, n2=disk(2, 90), n3=disk(3, 700)))
    # n1 reports raft index 99.
    assert order(plan) == ["n3", None, "n2", None]
    assert any("n1 lacks 601, n2 lacks 610" in text for text in note_lines(plan))


class Unreadable(Disks):
    """n3's data cannot be read."""

    def __init__(self, error):
        super().__init__(**disks(100, 100))
        self.error = error

    def inspect_data(self, node):
        if node == "n3":
            raise self.error
        return super().inspect_data(node)


def test_node_with_a_failed_disk_stays_stopped_and_the_others_start():
    plan = planned(ALL_DOWN, Unreadable(NodeError("n3: Input/output error")))
    assert order(plan) == ["n1", "n2", None]
    (note,) = (note for note in plan.notes if note.topic is Topic.INCOMPLETE)
    assert note.text.startswith("n3: Input/output error: it stays stopped")


@pytest.mark.parametrize(("state", "needs_override"), [(ALL_DOWN, True), (simple(3, down=(3,)), False)])
def test_data_that_is_out_of_reach_is_never_started_silently(state, needs_override):
    plan = planned(state, Unreadable(NotOffered("in a container")))
    assert "not checked: the data of n3 (in a container)" in [note.text for note in plan.notes]
    assert [verdict.overridable for verdict in review(plan, state) if not verdict.ok] == [
        True
    ] * needs_override
