"""The restore review's information about the snapshot and about free disk space on the nodes."""

import shutil
import time
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import cast

import pytest

from etcdtui.errors import NodeError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.location import Location
from etcdtui.model.notes import NoteKind
from etcdtui.model.unknown import Unknown
from etcdtui.model.waivers import Risk
from etcdtui.ops.arguments.recovery import StageRestore
from etcdtui.ops.engine.action import Request, make_plan
from etcdtui.ops.engine.executors import EXECUTORS, Context
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.engine.preconditions import RunningChecks
from etcdtui.ops.preconditions import PRECONDITIONS
from etcdtui.ops.shared.backups import snapshots
from etcdtui.ops.shared.backups.lineage import Lineage, _behind, foreign_checks, lineage
from etcdtui.ops.shared.backups.snapshots import Origin, snapshot_status
from etcdtui.ops.shared.backups.store import SnapshotStore
from etcdtui.ops.shared.recovery.alarms import alarm_notes
from etcdtui.ops.shared.recovery.disk_space import missing_space
from etcdtui.ops.shared.recovery.restore_source import RestoreSource, restore_source
from etcdtui.providers.offline.data_dir import Disk, StoredData, measure
from tests.ops.actions.rolling.planning import says
from tests.ops.reviews import evaluate, facts_of, reviewed
from tests.ops.worlds import CLUSTER, ManagingProvider, PlanningProvider, simple

NODES = ("n1", "n2", "n3")


class Disks(ManagingProvider):
    """A provider with `free` megabytes on each node, or in total if the nodes share a disk."""

    def __init__(self, free: int, *, shared: bool = False) -> None:
        self.free, self.shared = free, shared

    def restore_disks(self, node: str) -> tuple[Disk, ...]:
        if self.free < 0:
            raise NodeError(f"{node}: not reached")
        return (Disk("one" if self.shared else node, "/data", self.free * 10**6),)


@pytest.fixture(autouse=True)
def no_tool(monkeypatch: pytest.MonkeyPatch) -> None:
    """Hide etcdutl, so that etcdtui reads the snapshot itself."""
    monkeypatch.setattr(snapshots, "find", lambda: None)


def at(path: Path, state: ClusterState) -> ClusterState:
    """Return a cluster with the peer URLs of the snapshot's members but different member IDs."""
    database = snapshot_status(path).database
    assert database is not None
    ((_, urls),) = database.peers
    first = replace(state.members[0], peer_urls=urls)
    return replace(state, members=(first, *state.members[1:]))


def planned(path: Path, state: ClusterState, provider: PlanningProvider) -> RestoreSource:
    return restore_source(
        Request(state, provider, plan_id="p"), path, snapshot_status(path, copies=True), NODES, {}
    )


def test_snapshot_of_another_cluster_requires_an_override(saved: Path) -> None:
    source = planned(saved, simple(3), Disks(10_000))
    assert source.notes[0].kind is NoteKind.WARNING
    assert source.notes[0].text.startswith("the snapshot is of another cluster, whose members were")
    (guard,) = source.check.guards
    verdict = evaluate(guard, simple(3))
    assert (verdict.ok, verdict.overridable) == (False, True)
    assert "of another cluster" in verdict.reason


def test_snapshot_lineage_is_determined_from_ids_and_peer_urls(saved: Path, tmp_path: Path) -> None:
    status = snapshot_status(saved)
    assert status.database is not None
    ((member, urls),) = status.database.peers
    here = simple(3)
    moved = replace(here, members=(replace(here.members[0], id=member), *here.members[1:]))
    ours = Origin("lab", f"{CLUSTER:x}", "n1", "", 0, 0, "")
    theirs = replace(ours, cluster_id="77")
    stopped = {"n1": StoredData("/data", 0x77, 5, peers=((5, ("http://10.0.0.9:2380",)),))}
    nothing = replace(here, members=(), nodes=(), rows=())
    for origin, state, held, related in (
        (None, here, {}, Lineage.OTHER),
        (theirs, here, {}, Lineage.OTHER),
        # A member was replaced and has a different address.
        (None, moved, {}, Lineage.SAME),
        (ours, here, {}, Lineage.SAME),
        (theirs, here, stopped, Lineage.SAME),
        # After a restore, all IDs are new.
        (None, at(saved, here), {}, Lineage.REBUILT),
        (theirs, at(saved, here), {}, Lineage.REBUILT),
        (None, nothing, {}, Lineage.UNKNOWN),
        (None, nothing, {"n1": StoredData("/data", 1, 5, peers=((5, urls),))}, Lineage.REBUILT),
        (None, nothing, {"n1": StoredData("/data")}, Lineage.UNKNOWN),
        # Only the snapshot has a known cluster ID, so there is nothing to compare it with.
        (theirs, nothing, {}, Lineage.UNKNOWN),
    ):
        assert lineage(status, origin, state, held) is related, (origin, held, related)
    # The members in the snapshot cannot be read.
    unread = replace(status, database=None)
    for origin, related in (
        (None, Lineage.UNKNOWN),
        (replace(ours, cluster_id=""), Lineage.UNKNOWN),
        (ours, Lineage.SAME),
        (theirs, Lineage.OTHER),
    ):
        assert lineage(unread, origin, here, {}) is related, origin


@pytest.mark.parametrize(
    ("name", "host", "revision", "is_refused"),
    [
        pytest.param("", "here", 10, False, id="own"),
        pytest.param("alias", "here", 10, False, id="another profile of this cluster"),
        pytest.param("staging", "", 1, True, id="doubt under another name"),
        pytest.param("", "lost", 1, False, id="new hosts of a lost cluster"),
        pytest.param("", "twin", 10, True, id="other hosts with data"),
    ],
)
def test_doubtful_owner_needs_a_waiver(saved, name, host, revision, is_refused):
    def on(host):
        return Location((("peer", host),), (("host", host),)) if host else Location()

    state = replace(says(simple(3), revision=revision), location=on("here"))
    members = tuple(replace(member, peer_urls=("http://localhost:2380",)) for member in state.members)
    state = replace(state, members=members)
    origin = Origin(name or state.name, f"{CLUSTER:x}", "n1", "", 0, 0, "", location=on(host))
    assert bool(foreign_checks(snapshot_status(saved), origin, state, {})) is is_refused


def test_lost_writes_are_computed_from_the_data_of_stopped_nodes() -> None:
    away, held = (
        says(simple(3, down=(1, 2, 3)), revision=0),
        {"n1": StoredData("/data", CLUSTER, 1, revision=60)},
    )
    assert "8 revisions, the cluster is at 60" in _behind(52, away, {**held, "n2": StoredData("/data")}).text
    assert "the current revision is unknown" in _behind(52, away, {}).text
    # An empty cluster is at revision 1, but its snapshot is at revision 0.
    assert "0 revisions, the cluster is at 1" in _behind(0, says(simple(3), revision=1), {}).text


def test_writes_in_the_wal_of_a_killed_node_are_not_reported_as_lost_data() -> None:
    away = says(simple(3, down=(1, 2, 3)), revision=0)
    held = {"n1": StoredData("/data", CLUSTER, 1, revision=60, replayed=5)}
    assert _behind(62, away, held).text.endswith("lost: up to 3 revisions, the cluster is at 60 or later")
    assert "it has lost data" in _behind(66, away, held).text


def test_review_shows_how_many_writes_a_restore_loses(saved: Path) -> None:
    source = planned(saved, at(saved, simple(3)), Disks(10_000))
    assert source.check.guards == ()
    assert "restored or rebuilt since" in source.notes[0].text
    database = snapshot_status(saved).database
    assert database is not None
    here = simple(3)
    ours = replace(here, members=(replace(here.members[0], id=database.peers[0][0]), *here.members[1:]))
    # All members are at revision 10.
    assert "is at revision 41, and the cluster only at 10" in planned(saved, ours, Disks(1000)).notes[0].text
    lost = planned(saved, says(ours, revision=50), Disks(1000)).notes[0].text
    assert lost == "writes after revision 41 will be lost: 9 revisions, the cluster is at 50"
    one_ahead = says(says(ours, revision=41), 2, revision=45)
    assert "lost: 4 revisions, the cluster is at 45" in planned(saved, one_ahead, Disks(1000)).notes[0].text
    same = planned(saved, says(ours, revision=41), Disks(1000)).notes[0].text
    assert same == (
        "writes after revision 41 will be lost: 0 revisions, the cluster is at 41; "
        "users and roles go back to the snapshot's"
    )


def space_review(saved, provider):
    request = Request(at(saved, simple(3)), provider)
    stage = Step.of(StageRestore("", str(saved), dict.fromkeys(NODES, ""), "token", 0), "", "")
    steps = (planned(saved, request.state, provider).check, stage)
    return reviewed(make_plan(request, "restore", "", steps, (), ()), request)


def test_missing_disk_space_is_detected_before_any_node_stops(saved: Path) -> None:
    for disks in (Disks(200), Disks(400, shared=True)):
        assert space_review(saved, disks).refusals == ()
    (refusal,) = space_review(saved, Disks(-1)).refusals
    assert refusal.overridable and refusal.reason == "not checked: the free disk space (n1: not reached)"
    (refusal,) = space_review(saved, Disks(100)).refusals
    assert refusal.overridable
    for node in NODES:
        assert f"{node}: /data has 100 MB free, and the restore needs 128 MB" in refusal.reason
    (refusal,) = space_review(saved, Disks(200, shared=True)).refusals
    assert refusal.reason.startswith("n1, n2, n3: /data has 200 MB free, and the restore needs 384 MB")
    assert isinstance(missing_space(PlanningProvider(), NODES, 10**15), Unknown)
    unmeasured = space_review(saved, PlanningProvider())
    assert not unmeasured.refusals and unmeasured.notes[-1].text.startswith("not checked: the free disk")


class TwoDisks(ManagingProvider):
    """A provider with separate disks for the data and for the snapshot copy. Sizes are in megabytes."""

    def __init__(self, data: int, copy: int) -> None:
        self.free = data, copy

    def restore_disks(self, node: str) -> tuple[Disk, ...]:
        return tuple(Disk(f"{node} {n}", f"/{n}", free * 10**6) for n, free in enumerate(self.free))


@pytest.mark.parametrize(
    ("data", "copy", "missing"),
    [(1128, 1000, ""), (1127, 1000, "n1: /0 has 1.1 GB free"), (1128, 999, "n1: /1 has 999 MB free")],
)
def test_restore_needs_space_for_the_snapshot_plus_the_wal(data: int, copy: int, missing: str) -> None:
    result = missing_space(TwoDisks(data, copy), ["n1"], 10**9)
    assert result.startswith(missing) and bool(result) == bool(missing), result


class Provided:
    """A minimal context that has only the provider."""

    def __init__(self, provider: PlanningProvider) -> None:
        self.provider = provider


def test_plan_is_refused_if_a_disk_filled_up_after_the_review(saved: Path) -> None:
    disks = Disks(1000)
    plan = space_review(saved, disks)
    assert not plan.refusals
    disks.free = 20
    running = RunningChecks(
        PRECONDITIONS, lambda plan, state: facts_of(plan, Request(state, disks)), time.monotonic()
    )
    (refusal,) = running.ask_nodes(plan, 0, simple(3)).refusals
    assert "n1: /data has 20 MB free" in refusal.reason


def test_database_copy_without_a_checksum_gets_one_appended(
    saved: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path))
    copy = Path(shutil.copy(saved.with_name("copy.db"), tmp_path / "db"))
    source = planned(copy, at(saved, simple(3)), Disks(1000))
    assert source.path != copy and not source.path.exists()
    assert "db is without a checksum" in source.notes[-1].text
    context = cast("Context", Provided(Disks(1000)))
    for _ in range(2):
        assert "SHA-256 verified" in EXECUTORS["snapshot.check"](source.check.args, context)
    assert source.path.read_bytes()[:-32] == copy.read_bytes()
    assert snapshots.check(source.path)[1] == source.status.sha256


def test_disk_is_measured_for_a_data_directory_that_does_not_exist_yet(tmp_path: Path) -> None:
    import subprocess

    def run(argv: Sequence[str]) -> bytes:
        return subprocess.check_output(argv)

    there, missing = measure("n1", run, str(tmp_path), str(tmp_path / "not yet" / "there"))
    assert there.name == missing.name
    assert missing.path == f"{tmp_path}/not yet/there"
    free = shutil.disk_usage(tmp_path).free
    assert abs(there.free - free) < free / 10


@pytest.mark.parametrize(
    ("changes", "alarms", "is_refused"),
    [
        ({}, (), False),
        ({"suspicion": "n1 differs"}, (), True),
        ({}, ("CORRUPT",), True),
        ({"confirmed_by": ("n2",)}, ("CORRUPT",), False),
    ],
)
def test_data_that_may_be_corrupt_needs_a_waiver(saved, tmp_path, changes, alarms, is_refused):
    def describe(status):
        return replace(status.origin("lab", f"{CLUSTER:x}", "n1"), **changes)

    SnapshotStore.at(tmp_path).save("a.db", [saved.read_bytes()], 0, describe, id)
    source = planned(tmp_path / "a.db", simple(3), Disks(1000))
    risks = {note.risk for note in (*source.notes, *alarm_notes(alarms, source.origin))}
    assert (Risk.UNVERIFIED_SNAPSHOT in risks) is is_refused
