"""Unit tests of the steps, guards and verifications of restores and recoveries."""

from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast
from unittest.mock import patch

import pytest

from etcdtui.errors import NotOffered, UsageError
from etcdtui.model.cluster import ClusterState, Node, RunState, State
from etcdtui.model.findings import findings
from etcdtui.model.findings.rules import manual_of
from etcdtui.model.notes import NoteKind, StepResult, Topic
from etcdtui.model.waivers import Risk
from etcdtui.ops.actions.recovery import actions
from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.arguments.recovery import REVISION_BUMP
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.executors import EXECUTORS, Context
from etcdtui.ops.engine.records import last_seen
from etcdtui.ops.engine.verifications import run_check
from etcdtui.ops.shared.planners.choice import planner_for
from etcdtui.ops.shared.recovery import steps
from etcdtui.ops.shared.recovery.authentication import authentication_notes
from etcdtui.ops.shared.recovery.v2_keys import V2Transfer
from etcdtui.providers.base import is_managed
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.offline.sole_member import SoleMember
from etcdtui.providers.operation import Operation
from etcdtui.providers.parts.nodes import OfflineTools
from etcdtui.suggestions import Command
from tests.model.state.states import seen
from tests.ops.actions.members.planning import with_node, world
from tests.ops.actions.recovery.together import TogetherProvider
from tests.ops.actions.rolling.planning import says
from tests.ops.random_worlds import peer
from tests.ops.reviews import evaluate
from tests.ops.shared.nodes.disks import EMPTY, Disks, Hosts, full
from tests.ops.stored_args import check_args, step_args
from tests.ops.worlds import CLUSTER, ManagingProvider, OrchestratedProvider, PlanningProvider, stubs

STOPPED, FAILED, UNKNOWN = RunState.STOPPED, RunState.FAILED, RunState.UNKNOWN
DOWN = seen(3, down=(1, 2, 3))
ALONE = seen(1)
GONE = check_args("quorum-gone")


def hidden(state: ClusterState, *numbers: int) -> ClusterState:
    """Mark the hosts of these nodes as unreachable."""
    for number in numbers:
        state = with_node(state, number, run_state=UNKNOWN, unreachable=True)
    return state


def new(members: int, cluster_id: int = CLUSTER) -> CheckArgs:
    return check_args("cluster-founded", cluster_id=cluster_id, members=members)


def running(*names: str) -> CheckArgs:
    return check_args("nodes-run", nodes=list(names))


@pytest.mark.parametrize(
    ("check", "state", "found", "text"),
    [
        (check_args("nodes-stopped"), DOWN, (True, False, 0), "3 nodes are stopped"),
        (check_args("nodes-stopped"), with_node(DOWN, 2, run_state=FAILED),
         (False, False, 0), "n2 has failed"),
        (check_args("nodes-stopped"), with_node(seen(3, down=(1, 2)), 3, run_state=STOPPED),
         (False, False, 0), "n3 still answers"),
        (running("n1", "n2"), seen(3), (True, False, 1), "2 nodes run"),
        (running("n1", "n2"), seen(3, down=(2,)), (False, False, 0), "n2 is stopped"),
        (running("n1", "n7"), seen(3), (False, False, 0), "n7 is unknown"),
        (new(3), seen(3), (True, False, 0), "the new cluster c1: 3 of 3 voters healthy"),
        (new(2), seen(3), (False, False, 0), "the new cluster c1"),
        (new(3), seen(3, down=(3,)), (False, False, 0), "the new cluster c1: 2 of 3"),
        (new(2), seen(3, down=(3,)), (False, False, 0), "the new cluster c1"),
        (new(3, 7), seen(3), (False, False, 0), "cluster 7 does not answer yet"),
        (new(3), DOWN, (False, False, 0), "cluster c1 does not answer yet"),
        (check_args("alone", node="n1"), ALONE, (True, False, 0), "n1 is the only member and serves clients"),
        (check_args("alone", node="n1"), seen(1, leader=0), (False, False, 0), "n1 is the only member"),
        (check_args("alone", node="n1"), seen(3), (False, False, 0), "the member list still has 3 members"),
        (check_args("alone", node="n1"), seen(1, denied=(1,)), (False, False, 0), "n1 does not answer yet:"),
        (check_args("alone", node="n1"), with_node(DOWN, 1, run_state=FAILED, detail="exited with 2"),
         (False, True, 3), "n1 has failed: exited with 2"),
        # The node was started externally, and the provider has not noticed yet.
        (check_args("alone", node="n1"), with_node(ALONE, 1, run_state=STOPPED), (True, False, 0), "n1 is"),
        (check_args("alone", node="n7"), ALONE, (False, False, 0), "n7 does not answer yet"),
    ],
)  # fmt: skip
def test_recovery_verification_results(
    check: CheckArgs, state: ClusterState, found: tuple[bool, bool, float], text: str
) -> None:
    result = run_check(check, state)
    assert (result.done, result.lost, result.stable_for) == found, result.text
    assert result.text.startswith(text), result.text


@pytest.mark.parametrize(
    ("state", "ok", "overridable", "reason"),
    [
        (seen(3), False, False, "the cluster has its quorum"),
        (replace(DOWN, members_known=False), False, True, "the member list is unknown"),
        (seen(3, leader=0), False, True, "3 of 3 voters answer: wait for their election"),
        (says(seen(3, down=(3,)), leader=0), False, True, "2 of 3 voters answer: wait for their election"),
        (seen(3, down=(2, 3)), False, True, "starting n2, n3 may restore the quorum"),
        (hidden(seen(3, down=(2, 3)), 3), False, True, "starting n2 may restore the quorum"),
        (hidden(seen(3, down=(2, 3)), 2, 3), False, True, "the data of n2, n3 could not be checked"),
        (hidden(seen(5, down=(2, 3, 4, 5)), 3, 4, 5), False, True, "the data of n3, n4, n5 could not"),
    ],
)
def test_quorum_gone_guard_passes_only_for_a_permanent_loss(
    state: ClusterState, ok: bool, overridable: bool, reason: str
) -> None:
    verdict = evaluate(GONE, state)
    assert (verdict.ok, verdict.overridable) == (ok, overridable), verdict.reason
    assert verdict.reason.startswith(reason), verdict.reason


def test_quorum_gone_guard_reports_why_the_member_list_is_unknown() -> None:
    state = replace(DOWN, members_known=False, members_error="request timed out")
    assert evaluate(GONE, state).reason.endswith("(request timed out): first try to start the members")


def test_quorum_gone_guard_ignores_nodes_with_rolled_back_data() -> None:
    """Starting those nodes would elect a leader that lacks acknowledged writes."""
    one = seen(3, down=(2, 3))
    assert evaluate(check_args("quorum-gone", old=["n2"]), one).reason.startswith("starting n3 may restore")
    assert evaluate(check_args("quorum-gone", old=["n2", "n3"]), one).ok
    five = hidden(seen(5, down=(2, 3, 4, 5)), 5)
    assert evaluate(check_args("quorum-gone", old=["n2", "n3", "n4"]), five).ok
    assert not evaluate(check_args("quorum-gone", old=["n2", "n3"]), five).ok


def test_recovery_is_not_advised_for_hosts_that_are_only_unreachable() -> None:
    (lost,) = (own for own in findings(hidden(seen(3, down=(2, 3)), 2, 3)) if own.check == "quorum")
    assert not lost.remedies
    assert manual_of(lost).startswith(
        "bring n2 or n3 back, and nothing is lost; if n2, n3 are gone for good, run `etcdtui recover-quorum"
    )


def asked(state: ClusterState) -> Request:
    return Request(state, PlanningProvider(), plan_id="p1")


def test_recovery_includes_only_reachable_member_nodes() -> None:
    def names(state: ClusterState) -> list[str]:
        return [node.name for _, node in steps.pairs_of(asked(state))]

    assert names(seen(3)) == ["n1", "n2", "n3"]
    assert names(hidden(DOWN, 2)) == ["n1", "n3"]
    spare = replace(seen(3).nodes[0], name="spare", member_name="", peer_urls=(), client_urls=())
    assert names(replace(DOWN, nodes=(*DOWN.nodes, spare))) == ["n1", "n2", "n3"]
    assert names(replace(DOWN, nodes=(*DOWN.nodes, spare), members_known=False))[-1] == "spare"
    with pytest.raises(UsageError, match="no nodes are known"):
        steps.pairs_of(asked(replace(DOWN, nodes=())))
    with pytest.raises(UsageError, match="no host of a member can be reached"):
        steps.pairs_of(asked(hidden(DOWN, 1, 2, 3)))


def test_bootstrap_is_suggested_only_if_the_nodes_could_be_listed() -> None:
    with pytest.raises(UsageError) as bare:
        steps.pairs_of(asked(replace(DOWN, nodes=())))
    assert "`etcdtui bootstrap`" in bare.value.hint

    with pytest.raises(UsageError) as unlisted:
        steps.pairs_of(asked(replace(DOWN, nodes=(), provider_error="permission denied")))
    assert unlisted.value.hint == "permission denied"


def test_review_warns_about_unreachable_members() -> None:
    def said(state: ClusterState, survivor: str = "") -> str:
        return " / ".join(note.text for note in steps.absent_notes(asked(state), survivor))

    assert said(seen(3)) == ""
    assert "n3 alone cannot elect a leader" in said(hidden(seen(3, down=(3,)), 3))
    two = hidden(seen(3, down=(2, 3)), 2, 3)
    assert "as a second cluster, unless they reach n1 first" in said(two, "n1")
    assert "once they are back, run `etcdtui replace-member`" in said(two, "n1")
    assert "n2, n3 can elect a leader and serve the old data" in said(two)
    # Without a member list, the cluster size comes from the nodes, not from the responding members.
    assert "n3 alone cannot" in said(replace(hidden(seen(3, down=(2, 3)), 3), members_known=False))
    rows = tuple(replace(row, node=None) if row.name == "n3" else row for row in seen(3).rows)
    shot = replace(seen(3), rows=rows, nodes=seen(3).nodes[:2])
    assert steps.unmanaged_members(asked(shot)) == {"n3": True}
    assert "keep their old data: n3" in said(shot)


def test_only_a_quorum_of_absent_members_refuses_a_rebuild() -> None:
    def risks(state: ClusterState, listed: int = 0) -> set[Risk | None]:
        return {note.risk for note in steps.absent_notes(asked(state), listed=listed)} - {None}

    two = hidden(seen(3, down=(2, 3)), 2, 3)
    assert risks(two) == {Risk.SECOND_CLUSTER}
    assert not risks(hidden(seen(3, down=(3,)), 3))

    # Spare hosts have no vote, whether they can be reached or not.
    spares = [Node(f"spare{number}", RunState.STOPPED) for number in (1, 2)]
    assert risks(replace(two, nodes=(*two.nodes, *spares))) == {Risk.SECOND_CLUSTER}
    assert not risks(replace(seen(1), nodes=(*seen(1).nodes, replace(spares[0], unreachable=True))))

    # The profile has one host, and only the stored data knows of the others.
    alone = replace(seen(1, down=(1,)), members_known=False)
    assert risks(alone, listed=3) == {Risk.SECOND_CLUSTER}
    assert not risks(alone, listed=1)


@pytest.mark.parametrize(("current", "bumps"), [(900, 1), (REVISION_BUMP + 50, 2), (3 * REVISION_BUMP, 4)])
def test_bump_passes_the_revisions_of_earlier_bumps(current: int, bumps: int) -> None:
    held = {"n1": StoredData("/data", member_id=1, revision=current)}
    assert steps.bump_beyond(100, DOWN, held) == bumps * REVISION_BUMP


@pytest.mark.parametrize(
    ("stored", "has_login", "is_refused"),
    [(True, False, True), (False, True, False), (None, True, True), (None, False, False)],
)
def test_snapshot_without_authentication_is_refused_on_any_sign_of_a_login(
    stored: bool | None, has_login: bool, is_refused: bool
) -> None:
    """The cluster is down. Without readable data, only the profile shows that it had authentication."""
    held = {} if stored is None else {"n1": StoredData("/data", member_id=1, has_authentication=stored)}
    request = asked(seen(3, down=(1, 2, 3), leader=0))
    with patch.object(type(request.provider.observer), "etcd_user", return_value=has_login or None):
        risks = [note.risk for note in authentication_notes(request, held, is_kept=False)]
        assert not any(note.risk for note in authentication_notes(request, held, is_kept=True))
    # The second note is the task to turn authentication on again.
    assert risks == ([Risk.OPEN_ACCESS, None] if is_refused else [])


def test_scaling_back_is_suggested_only_if_enough_nodes_are_reachable() -> None:
    (whole,) = actions.scale_back_tasks(seen(3, down=(2, 3)))
    (short,) = actions.scale_back_tasks(hidden(seen(3, down=(2, 3)), 2, 3))
    assert (whole.command, short.command) == (Command("scale", ("3",)), None)
    assert "add 2 hosts" in short.text
    assert {(note.kind, note.topic) for note in (whole, short)} == {(NoteKind.TASK, Topic.SCALE_BACK)}
    assert not list(actions.scale_back_tasks(ALONE))


@pytest.mark.parametrize(("version", "waiver"), [("3.3.15", " --waive quorum-after-change"), ("3.6.17", "")])
def test_scaling_back_without_learners_has_its_waiver(version: str, waiver: str) -> None:
    (note,) = actions.scale_back_tasks(world(3, 2, 3, leader=0, version=version))
    assert note.command is not None and note.command.line(["prod"]) == f"etcdtui scale 3 prod{waiver}"
    assert note.command.options == (("voters", "3"),), "the console asks for the waiver in its review"
    assert ("writes fail" in note.text) == bool(waiver)


def test_data_is_inspected_only_for_unresponsive_members() -> None:
    shot = seen(3, down=(2, 3))
    site = Disks(n2=full(2), n3=None)
    assert steps.held_data(site, steps.pairs_of(asked(shot))) == {"n2": full(2)}
    assert sorted(site.asked) == ["n2", "n3"]
    assert steps.held_data(PlanningProvider(), steps.pairs_of(asked(shot))) == {}
    assert steps.held_data(Disks(), steps.pairs_of(asked(seen(3)))) == {}
    # The last cluster ID reported by an unresponsive member is ignored.
    away = says(says(seen(3), cluster_id=9), 1, cluster_id=7)
    rows = [
        r if r.name == "n1" else replace(r, reading=replace(r.reading, outcome=State.DOWN)) for r in away.rows
    ]
    pairs = steps.pairs_of(asked(replace(away, rows=tuple(rows))))
    assert steps.held_clusters(pairs, {"n2": full(2), "n3": EMPTY}) == (7, CLUSTER)
    assert steps.held_clusters([(None, shot.nodes[0])], {"n3": EMPTY}) == ()


def test_initial_cluster_gives_the_peer_url_only_if_nothing_else_does() -> None:
    row, node = steps.pairs_of(asked(seen(3)))[0]
    node = replace(node, peer_urls=(), member_name="a")
    provider = Hosts().having(flags=["--initial-cluster=a=http://localhost:2380,b=http://b:2380"])
    assert steps.peer_urls(provider, None, node) == ("http://localhost:2380",)
    assert steps.peer_urls(provider, row, node) == ("http://10.0.0.1:2380",)


def test_peer_urls_come_from_the_member_or_else_from_its_node() -> None:
    row, node = steps.pairs_of(asked(seen(3)))[0]
    assert steps.peer_urls(asked(seen(3)).provider, row, replace(node, peer_urls=())) == (
        "http://10.0.0.1:2380",
    )
    assert steps.peer_urls(asked(seen(3)).provider, None, node) == ("http://10.0.0.1:2380",)
    with pytest.raises(UsageError, match="its peer URL is not known"):
        steps.peer_urls(asked(seen(3)).provider, None, replace(node, peer_urls=()))


def test_stop_steps_put_the_leader_last_and_can_be_undone() -> None:
    shot = with_node(seen(4, down=(3,)), 2, run_state=RunState.FROZEN)
    stops = planner_for(PlanningProvider()).stop_for_rebuild(steps.pairs_of(asked(shot)))
    assert [step.args.node for step in stops] == ["n2", "n4", "n1"]
    undo = [step.undo for step in stops if step.undo is not None]
    assert [step.args.node for step in undo] == ["n2", "n4", "n1"]
    starts = planner_for(PlanningProvider()).start_rebuilt(steps.pairs_of(asked(shot)), "token")
    assert [(s.args.node, s.undo.verb if s.undo else "") for s in starts] == [
        (f"n{n}", "node.stop") for n in (1, 2, 3, 4)
    ]
    assert {(step.guards, step.verify and step.verify.name) for step in starts} == {((), "node-run-state")}
    unknown = [(None, node) for node in shot.nodes]
    assert [s.args.node for s in planner_for(PlanningProvider()).stop_for_rebuild(unknown)] == [
        "n1",
        "n2",
        "n4",
    ]
    (stop,) = planner_for(TogetherProvider()).stop_for_rebuild(steps.pairs_of(asked(shot)))
    assert stop.undo is not None and stop.undo.verify == running("n1", "n2", "n4")
    (start,) = planner_for(TogetherProvider()).start_rebuilt(steps.pairs_of(asked(shot)), "token")
    assert start.verify == running("n1", "n2", "n3", "n4")
    assert start.undo is not None and (start.undo.verb, start.undo.undo) == ("nodes.stop", None)
    assert planner_for(PlanningProvider()).dry_run() == ()
    assert [step.verb for step in planner_for(TogetherProvider()).dry_run()] == ["restore.rehearse"]


class Archives(Disks, ManagingProvider):
    """A fake provider whose methods return a description of their arguments."""

    def plan_archive(self, node, archive_id):
        return Operation(f"archive {node}", lambda: f"archived {node} as {archive_id}")

    def plan_unarchive(self, node, archive_id):
        return Operation(f"unarchive {node}", lambda: f"unarchived {node} from {archive_id}")

    def plan_restore(self, node, snapshot, initial_cluster, token, *, bump=0, staged=False):
        result = f"restored {node} from {snapshot} with {dict(initial_cluster)}, {token}, {bump}"
        return Operation(f"restore {node}", lambda: result)


def test_executors_pass_their_arguments_to_the_provider(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    site = Archives(n1=full(1, 7), n2=EMPTY)

    def do(verb: str, provider: object = site, **args: Any) -> str:
        return StepResult.of(
            EXECUTORS[verb](
                step_args(verb, args),
                cast(Context, SimpleNamespace(provider=provider, state=lambda: seen(3))),
            )
        ).text

    assert do("data.shelve", node="n1", shelf="p1") == "archived n1 as p1"
    assert last_seen.last_seen(CLUSTER) == {}
    assert do("data.unshelve", node="n1", shelf="p1") == "unarchived n1 from p1"
    # The node may now start with older data, because the newer data was undone.
    assert last_seen.last_seen(CLUSTER)[1].raft_index == 7
    assert do("node.restore", node="n1", snapshot="s", initial_cluster={"n1": "u"}, token="t", bump=5) == (
        "restored n1 from s with {'n1': 'u'}, t, 5"
    )
    for verb in ("data.shelve", "data.unshelve", "node.restore", "node.force-new", "data.copy"):
        with pytest.raises(NotOffered):
            do(
                verb,
                PlanningProvider(),
                node="n1",
                shelf="p1",
                snapshot="",
                initial_cluster={},
                token="",
                bump=0,
            )
    step = steps.archive_step(site, seen(3).nodes[0], "p1")
    assert step.undo is not None and step.undo.verb == "data.unshelve"
    assert steps.make_way_step(site, seen(3).nodes[0], "p1", "forced").undo is None
    assert (is_managed(site), is_managed(PlanningProvider())) == (True, False)
    able = (site, TogetherProvider(), PlanningProvider())
    assert [steps.can_force_new_cluster(capable) for capable in able] == [False, True, False]


class Pods(Archives, OrchestratedProvider):
    """An orchestrated provider, for which inspecting data is slow."""


def test_restore_records_the_initial_revision_except_for_pods() -> None:
    args = {"node": "n1", "snapshot": "s", "initial_cluster": {}, "token": "t", "bump": 5}

    def recorded(provider: Disks) -> Mapping[str, Any]:
        context = cast(Context, SimpleNamespace(provider=provider, state=lambda: seen(3)))
        return StepResult.of(EXECUTORS["node.restore"](step_args("node.restore", args), context)).args

    assert recorded(Archives(n1=full(1))) == {"revision": 10}
    assert not recorded(Archives(n1=None))
    pods = Pods(n1=full(1))
    assert not recorded(pods) and not pods.asked


class Forces(Archives, stubs(OfflineTools)):
    """A fake provider that records its calls."""

    def __init__(self, held: StoredData) -> None:
        super().__init__(n1=held)
        self.did = list[str]()

    def plan_archive(self, node, archive_id):
        return Operation("", lambda: self.did.append(f"archive {archive_id}") or "")

    def check_force_new(self, node: str, archive_id: str) -> SoleMember:
        raise AssertionError("that was done when the plan was made")

    def plan_copy(self, node, archive_id, *, keep=True, bump=0, sole=None):
        return Operation("", lambda: self.did.append(f"copy {archive_id} {keep} {bump}") or "")

    def start_node(self, node: str) -> str:
        self.did.append("start")
        return ""


@pytest.mark.parametrize(
    ("held", "did"),
    [
        (full(1), ["archive copied-1", f"copy copied-1 False {REVISION_BUMP}", "start"]),
        (EMPTY, ["archive copied", f"copy copied False {REVISION_BUMP}", "start"]),
        # The step was interrupted after the copy and is being resumed.
        (full(1, members=1), ["start"]),
    ],
)
def test_force_new_step_from_older_plans_still_runs(
    held: StoredData, did: list[str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    site = Forces(held)
    EXECUTORS["node.force-new"](
        step_args("node.force-new", node="n1"),
        cast(Context, SimpleNamespace(provider=site, state=lambda: seen(3))),
    )
    assert site.did == did
    # The raft log starts over, so the previously seen index must not block the next start.
    assert (1 in last_seen.last_seen(CLUSTER)) == (len(did) > 1 and not held.empty)


def test_cluster_is_rebuilt_from_a_snapshot() -> None:
    request = Request(seen(2), Archives(), plan_id="p1")
    made = steps.rebuild(request, steps.pairs_of(request), Path("saved.db"), "token", 5, V2Transfer())
    assert [step.verb for step in made.staging] == ["restore.stage"]
    assert [step.verb for step in made.steps] == [
        *["data.shelve"] * 2, *["node.restore"] * 2, *["node.start"] * 2, "wait",
        "alarm.clear",
    ]  # fmt: skip
    wait = made.steps[-2].verify
    assert wait is not None and wait.stored() == {"cluster_id": made.new_cluster_id, "members": 2}
    restored = made.steps[2]
    assert restored.args.stored()["initial_cluster"] == {"n1": peer(1), "n2": peer(2)}
    # The undo archives the restored data and has no undo of its own.
    assert restored.undo is not None
    assert (restored.undo.args.stored()["shelf"], restored.undo.undo) == ("p1-restored", None)


def test_scaling_back_does_not_count_spare_nodes() -> None:
    lost = seen(3, down=(2, 3))
    spare = replace(lost.nodes[1], name="n4")
    with_spare = replace(lost, nodes=(*lost.nodes, spare))
    (listed,) = actions.scale_back_tasks(with_spare)
    (stored,) = actions.scale_back_tasks(replace(with_spare, members_known=False), 3)
    assert listed.command == stored.command == Command("scale", ("3",))

    without_hosts = hidden(lost, 2, 3)
    (short,) = actions.scale_back_tasks(replace(without_hosts, nodes=(*without_hosts.nodes, spare)))
    assert "back to 3 voters, add 1 host " in short.text
