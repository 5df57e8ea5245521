"""Undoing a restore or recovery after clients may have written to the new cluster."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from dataclasses import replace
from typing import cast

import pytest

from etcdtui.errors import NodeError, Unreachable
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.values import KeyEvent, KeyEvents, KeyValue
from etcdtui.model.cluster import ClusterState
from etcdtui.ops.arguments.maintenance import CountKeys
from etcdtui.ops.arguments.recovery import REVISION_BUMP, RestoreNode
from etcdtui.ops.engine import guards
from etcdtui.ops.engine.plan import Check, Plan, Step
from etcdtui.ops.recovery import resume_guards
from etcdtui.providers.offline.data_dir import DataDamaged, StoredData
from tests.model.state.states import seen
from tests.ops.engine.interrupted import left
from tests.ops.engine.safety.disks import Disks, full
from tests.ops.rolling.planning import says
from tests.ops.worlds import CLUSTER, PlanningProvider, url
from tests.support.timeouts import scaled_timeout

UP, DOWN = seen(3), seen(3, down=(1, 2, 3))
NOW = max(status.revision for status in UP.answers)
UNUSED = "new-cluster-unused"


@pytest.mark.parametrize(
    ("state", "args", "reason"),
    [
        (UP, {"changes": 5}, "has accepted 5 changes"),
        (UP, {"changes": 0}, ""),
        (UP, {"changes": None}, "clients may have written"),
        # Revisions since planning: first only the undo's own change lock, then one more.
        (UP, {"changes": 0, "revision": NOW - 2}, ""),
        (UP, {"changes": 0, "revision": NOW - 3}, "has accepted 1 change,"),
        (DOWN, {"changes": 0}, ""),
        (DOWN, {"changes": 2, "revision": 0}, "has accepted 2 changes"),
        # The responding cluster is the old one, not the new one.
        (UP, {"changes": 0, "revision": 1, "cluster_id": 7}, ""),
    ],
)
def test_guard_refuses_if_the_new_cluster_has_accepted_writes(
    state: ClusterState, args: dict[str, object], reason: str
) -> None:
    asked = {"cluster_id": CLUSTER, "nodes": ["n1", "n2", "n3"], "revision": NOW, **args}
    verdict = guards.evaluate(Check(UNUSED, asked), state)
    assert (verdict.ok, verdict.loses_data) == (not reason, bool(reason))
    assert reason in verdict.reason


@pytest.mark.parametrize(
    ("data", "count"),
    [
        (StoredData("/d", revision=107, members=3, raft_term=2, raft_index=20), 7),
        # After a SIGKILL, up to ten WAL entries are etcd's own.
        (StoredData("/d", revision=100, members=3, raft_term=2, raft_index=10, replayed=10), 0),
        (StoredData("/d", revision=100, members=3, raft_term=2, raft_index=60, replayed=60), 50),
    ],
)
def test_writes_are_estimated_from_a_stopped_members_data(data: StoredData, count: int) -> None:
    # If the restore tool could not bump the revision, the lower initial revision applies.
    assert resume_guards._stored_changes(data, [100, 1_000_000]) == count
    assert resume_guards._stored_changes(replace(data, replayed=0), [1_000_000]) == data.revision


def test_revision_bump_is_not_counted_as_writes() -> None:
    assert resume_guards._revisions_since_start(100 + 2 * REVISION_BUMP + 7, [100]) == 7
    assert resume_guards._revisions_since_start(100 + REVISION_BUMP, [100]) > 0


BACK = Step("data.unshelve", {"node": "n1"}, "back n1", "")
RESTORE = Step.of(RestoreNode("n1", "saved.db", {}, "token", 0), "restore n1", "")
START = Step("node.start", {"node": "n1"}, "start n1", "")


@pytest.mark.parametrize(
    ("marks", "steps", "state", "guarded"),
    [
        ("dd", (RESTORE, START), DOWN, True),
        ("dd", (RESTORE, START), UP, True),
        ("d-", (RESTORE, START), DOWN, False),
        # The node was started externally.
        ("d-", (RESTORE, START), UP, True),
        ("d", (START,), UP, False),
    ],
)
def test_undo_is_guarded_only_if_the_new_cluster_has_run(
    marks: str, steps: tuple[Step, ...], state: ClusterState, guarded: bool
) -> None:
    interrupted = left(marks, *steps, founds=CLUSTER)
    plan = Plan("p2", "test", "undo: test", "lab", CLUSTER, (BACK,))
    found = resume_guards.guard_undo(plan, interrupted, state, PlanningProvider(), "lock")
    assert [guard.name for guard in found.steps[0].guards] == [UNUSED] * guarded
    other = replace(plan, steps=(replace(BACK, verb="node.stop"),))
    assert resume_guards.guard_undo(other, interrupted, state, PlanningProvider(), "lock") is other


class Served(PlanningProvider):
    """A fake new cluster with client writes. Each watch response contains one event."""

    def __init__(self, *events: KeyEvent, fails: bool = False) -> None:
        self.events, self.fails, self.closed = events, fails, list[str]()

    def dial(self, url: str) -> EtcdWriter:
        self.url = url
        return cast("EtcdWriter", self)

    def watch(self, start: bytes, end: bytes, timeout: float, *, revision: int, previous: bool) -> Served:
        assert (start, end, previous) == (b"\0", b"\0", True)
        self.events = tuple(event for event in self.events if event.key.mod_revision >= revision)
        return self

    def __iter__(self) -> Iterator[KeyEvents]:
        if self.fails:
            raise Unreachable("gone")
        yield KeyEvents(0, ())
        for event in self.events:
            yield KeyEvents(event.key.mod_revision, (event,))
        raise AssertionError("it would wait for the next change for ever")

    def close(self) -> None:
        self.closed.append(self.url)


def change(
    revision: int, name: bytes = b"key", *, expired: bool = False, deleted: bool = False, leased: bool = False
) -> KeyEvent:
    def key(lease: int) -> KeyValue:
        return KeyValue(name, b"", 1, revision, 1, lease)

    return KeyEvent(expired or deleted, key(0), key(7 if expired or leased else 0))


CHANGES = (
    change(6), change(7, b"lock"), change(8), change(9, expired=True), change(10), change(11, b"lock"),
)  # fmt: skip


@pytest.mark.parametrize(
    ("provider", "begins", "state", "revision", "changes"),
    [
        (Served(*CHANGES), 5, UP, 10, 3),
        (Served(*CHANGES), 7, UP, 10, 2),
        (Served(*CHANGES, fails=True), 5, UP, 10, 5),
        (Served(), 10, UP, 10, 0),
        # Ordinary deletes and writes to leased keys are client writes. Only lease expiries are not.
        (Served(change(6, deleted=True), change(7, leased=True), change(10)), 5, UP, 10, 5),
        (Served(change(6), change(10, b"lock")), 5, UP, 10, 4),
        (Served(change(6), change(11, b"lock")), 5, UP, 10, 5),
        # The responding member with the highest revision is used.
        (Served(*CHANGES), 5, says(UP, 1, 3, revision=8), 10, 3),
        # No member responds, so the count comes from their data.
        (Disks(n1=replace(full(1), revision=12), n2=replace(full(2), revision=15)), 5, DOWN, 0, 10),
        (Disks(n1=replace(full(1), revision=12), n2=None), 5, DOWN, 0, None),
    ],
)
def test_client_writes_are_counted(
    provider: PlanningProvider,
    begins: int,
    state: ClusterState,
    revision: int,
    changes: int | None,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(resume_guards, "_COUNT_TIMEOUT", 600.0)
    restored = [
        replace(RESTORE, args={**RESTORE.args, "node": name, "revision": begins}) for name in ("n1", "n2")
    ]
    interrupted = left("ddd", *restored, START, founds=CLUSTER)
    plan = Plan("p2", "test", "undo: test", "lab", CLUSTER, (BACK,))
    (guard,) = resume_guards.guard_undo(plan, interrupted, state, provider, "lock").steps[0].guards
    assert guard.args == {
        "cluster_id": CLUSTER, "nodes": ["n1", "n2"], "changes": changes, "revision": revision,
    }  # fmt: skip
    if isinstance(provider, Served) and begins < revision:
        # Both the watch and the connection are closed.
        assert provider.closed == [url(2)] * 2


def test_counting_times_out_if_the_watch_sends_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    class Silent(Served):
        ended = threading.Event()

        def __iter__(self) -> Iterator[KeyEvents]:
            assert self.ended.wait(scaled_timeout(30))
            return iter(())

        def close(self) -> None:
            self.ended.set()

    monkeypatch.setattr(resume_guards, "_COUNT_TIMEOUT", 0.05)
    assert resume_guards._count_client_changes(Silent(), "url", 6, 10, b"lock") == 5


def test_guard_uses_the_new_cluster_id_or_else_the_old_one() -> None:
    """A recovery can keep the cluster ID, in which case the plan has no new ID."""
    unshelve = Plan("p2", "test", "undo: test", "lab", CLUSTER, (BACK, replace(BACK, verb="node.start")))
    for founds, expected in ((None, CLUSTER), (7, 7)):
        plan = resume_guards.guard_undo(
            unshelve, left("dd", RESTORE, START, founds=founds), UP, PlanningProvider(), "lock"
        )
        assert plan.steps[0].guards[0].args["cluster_id"] == expected


def test_guard_uses_the_highest_revision_of_all_members() -> None:
    ahead = says(UP, 2, revision=NOW + 9)
    asked = {"cluster_id": CLUSTER, "nodes": ["n1", "n2", "n3"], "revision": NOW, "changes": 0}
    assert "has accepted 7 changes" in guards.evaluate(Check(UNUSED, asked), ahead).reason


def test_initial_revision_falls_back_to_the_count_step() -> None:
    """This is the case in Kubernetes, where the data is not inspected after a restore."""
    count = Step.of(CountKeys(CLUSTER, None, (9, 5)), "", "")
    interrupted = left("dd-", RESTORE, START, count, founds=CLUSTER)
    plan = Plan("p2", "test", "undo: test", "lab", CLUSTER, (BACK,))
    (guard,) = resume_guards.guard_undo(plan, interrupted, UP, Served(change(10)), "lock").steps[0].guards
    assert guard.args["changes"] == 1


def test_write_count_is_unknown_without_an_initial_revision() -> None:
    """Plans from older etcdtui versions do not record it."""
    plan = Plan("p2", "test", "undo: test", "lab", CLUSTER, (BACK,))
    for snapshot in (UP, DOWN):
        guarded = resume_guards.guard_undo(
            plan, left("dd", RESTORE, START, founds=CLUSTER), snapshot, Disks(n1=full(1)), "lock"
        )
        assert guarded.steps[0].guards[0].args["changes"] is None


@pytest.mark.parametrize(
    ("n2", "n3", "guarded"),
    [
        ((6, 15), (6, 15), True),
        # Only the last node to be stopped raised its term, in an election without a quorum.
        ((5, 15), (6, 15), False),
        ((6, 10), (6, 10), False),
        ((6, 10), (6, 11), True),
    ],
)
def test_resume_is_guarded_only_if_a_quorum_has_accepted_writes(
    n2: tuple[int, int], n3: tuple[int, int], guarded: bool
) -> None:
    held = {
        name: replace(full(number), raft_term=term, revision=revision)
        for number, (name, (term, revision)) in enumerate({"n2": n2, "n3": n3}.items(), 2)
    }
    archives = [Step("data.shelve", {"node": f"n{number}"}, "", "") for number in (1, 2, 3)]
    interrupted = left("d--", *archives, clusters=(CLUSTER,))
    interrupted = replace(interrupted, entry=replace(interrupted.entry, began_at=(5, 10)))
    plan = Plan("p2", "test", "finish: test", "lab", CLUSTER, tuple(archives[1:]))
    found = resume_guards.guard_resume(plan, interrupted, Disks(**held))
    assert [guard.name for guard in found.steps[0].guards] == ["old-cluster-unused"] * guarded


@pytest.mark.parametrize(
    ("error", "guarded"), [(NodeError("I/O error"), True), (DataDamaged("torn", "", is_database=True), False)]
)
def test_unreadable_data_may_have_new_writes(error: NodeError, guarded: bool) -> None:
    class Failing(Disks):
        def inspect_data(self, node: str) -> StoredData:
            raise error

    plan = Plan("p2", "test", "test", "lab", CLUSTER, (BACK,))
    undo = resume_guards.guard_undo(plan, left("d-", RESTORE, START, founds=CLUSTER), DOWN, Failing(), "lock")
    interrupted = left("-", Step("data.shelve", {"node": "n1"}, "", ""), clusters=(CLUSTER,))
    interrupted = replace(interrupted, entry=replace(interrupted.entry, began_at=(5, 10)))
    for made in (undo, resume_guards.guard_resume(plan, interrupted, Failing())):
        assert [guards.evaluate(check, DOWN).ok for check in made.steps[0].guards] == [False] * guarded
