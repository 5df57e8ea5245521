"""Resuming and undoing interrupted plans after the cluster has changed.

Uses real etcd and several consoles.
"""

import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace

import pytest

from etcdtui.errors import GuardRefused, PlanStale
from etcdtui.model.cluster import RunState
from etcdtui.ops.arguments.recovery import ForceNewCluster
from etcdtui.ops.engine.node_data import foreign_data
from etcdtui.ops.engine.plan import Outcome, Step
from etcdtui.runtime.session import Session
from tests.ops.actions.maintenance.filling import fill
from tests.ops.stored_args import step_args
from tests.providers.local.support import node
from tests.support.consoles import cluster, console, cut_off, do, done, members, prepare, ready
from tests.support.etcd import etcdctl
from tests.support.notes import note_lines
from tests.support.waiting import wait_until


@contextmanager
def lab(root: Path, nodes: int, *options: str) -> Iterator[Session]:
    """Yield a session on a healthy local cluster."""
    with cluster(root / "c", nodes, options=options) as provider, console(provider, root) as session:
        ready(session, nodes)
        yield session


def serves(session: Session, names: list[str]) -> None:
    """Assert that exactly these members are healthy voters with running nodes."""
    shot = ready(session, len(names))
    assert members(session) == names
    assert {node.name: node.run_state for node in shot.nodes} == dict.fromkeys(names, RunState.RUNNING)


@pytest.mark.timeout(90)
@pytest.mark.slow
def test_stale_add_member_plan_does_not_touch_a_newer_member(tmp_path: Path) -> None:
    """The new n2 has the same name as the first one, and possibly the same peer URL."""
    with lab(tmp_path, 1) as session:
        cut_off(session, prepare(session, "add-member"), 4)
        (left,) = session.interrupted()
        session.provider.host_access = SimpleNamespace(
            missing_tools=lambda _node, _work: ("tar",),
            require_channels=lambda _node: None,
            separate_wal_dir=lambda _node: "",  # only asked while n2 does not answer yet
        )
        for proceed in (session.resume, session.undo):
            with pytest.raises(GuardRefused, match="n2 lacks tar"):
                proceed(left)
        del session.provider.host_access
        undo = session.undo(left)
        done(do(session, "remove-member", "n2"))
        done(do(session, "add-member"))
        serves(session, ["n1", "n2"])
        assert [step.title for step in session.resume(left).steps] == ["close the plan"]
        # This undo was planned before the change and was still waiting for confirmation.
        with pytest.raises(PlanStale, match="the membership has changed since"):
            session.execute(undo)
        done(session.execute(session.undo(left)))
        assert session.interrupted() == ()
        with pytest.raises(PlanStale, match="another console has already resumed, undone or dismissed it"):
            session.execute(replace(undo, members=None))
        # Even if the staleness checks are bypassed, the executors compare the member ID.
        result = session.execute(replace(undo, members=None, origin=""))
        assert result.outcome is Outcome.FAILED
        assert "n2 belongs to member n2" in result.message
        serves(session, ["n1", "n2"])


@pytest.mark.timeout(120)
@pytest.mark.slow
def test_resumed_scale_does_not_remove_a_newer_member_with_the_same_name(tmp_path: Path) -> None:
    with lab(tmp_path, 3) as session:
        plan = prepare(session, "scale", options={"voters": 1})
        removals = [n for n, step in enumerate(plan.steps) if step.verb == "node.retire"]
        cut_off(session, plan, removals[0] + 1)
        assert len(members(session)) == 2
        done(do(session, "add-member"))
        with pytest.raises(
            GuardRefused, match=r"has joined as member .* it would remove n\d .* not reviewed"
        ):
            session.resume(*session.interrupted())
        assert len(members(session)) == 3


@pytest.mark.timeout(120)
@pytest.mark.slow
def test_resumed_scale_is_planned_again_for_the_reviewed_members(tmp_path: Path) -> None:
    """A new plan would keep the leader."""
    with lab(tmp_path, 3) as session:
        plan = prepare(session, "scale", options={"voters": 1})
        first, second = (step.node for step in plan.steps if step.verb == "node.retire")
        (kept,) = set(members(session)) - {first, second}
        cut_off(session, plan, 1)
        done(do(session, "remove-member", first, override="demo"))
        done(do(session, "move-leader", second))

        plan = session.resume(*session.interrupted())
        assert "was removed" in plan.changed_since[0]
        done(session.execute(plan, override="demo"))
        assert (members(session), session.interrupted()) == ([kept], ())


@pytest.mark.slow
@pytest.mark.timeout(60)
def test_plans_of_another_cluster_with_the_same_name_are_not_offered(tmp_path: Path) -> None:
    """While the members are down, only the provider's `place` distinguishes the two clusters."""
    with lab(tmp_path, 1) as session:
        cut_off(session, prepare(session, "restart-node", "n1"), 1, override="demo")
        (left,) = session.interrupted()
        undo = session.undo(left)
        with (
            cluster(tmp_path / "other", 1) as provider,
            console(provider, tmp_path) as other,
        ):
            ready(other, 1)
            done(do(other, "stop-node", "n1", override="demo"))
            with console(provider, tmp_path) as later:
                assert later.interrupted() == ()
                with pytest.raises(PlanStale, match="the plan is for another cluster named demo"):
                    later.execute(undo)
        assert [stored.id for stored in session.interrupted()] == [left.id]


@pytest.mark.timeout(60)
@pytest.mark.slow
def test_resumed_free_space_starts_over_if_the_database_is_full_again(tmp_path: Path) -> None:
    with lab(tmp_path, 1, "--quota-backend-bytes=16000000") as session:
        fill(session.provider, 100, until_full=True)
        wait_until(lambda: bool(session.fresh(5).alarms), "the alarm")
        plan = prepare(session, "free-space")
        disarm = [step.verb for step in plan.steps].index("alarm.disarm")
        cut_off(session, plan, disarm + 1, override="demo")
        fill(session.provider, 100, until_full=True)
        wait_until(lambda: bool(session.fresh(5).alarms), "the alarm")
        (left,) = session.interrupted()
        done(session.execute(session.resume(left), override="demo"))
        assert session.interrupted() == ()
        assert session.fresh(5).alarms == ()


@pytest.mark.timeout(120)
@pytest.mark.slow
def test_undo_of_a_stale_restore_does_not_touch_a_later_restore(tmp_path: Path) -> None:
    """While all nodes are down, only their data shows that they now belong to another cluster."""
    with cluster(tmp_path / "c", 1) as provider:
        with console(provider, tmp_path) as session:
            ready(session, 1)
            saved = tmp_path / "snapshot.db"
            etcdctl([node(provider, "n1").client_urls[0]], "snapshot", "save", str(saved))
            plan = prepare(session, "restore", options={"snapshot": str(saved)})
            restored = [step.verb for step in plan.steps].index("node.restore") + 1
            cut_off(session, plan, restored, override="demo")
        with console(provider, tmp_path / "other") as other:
            done(do(other, "restore", override="demo", snapshot=str(saved)))
            etcdctl([node(provider, "n1").client_urls[0]], "put", "later", "x")
            done(do(other, "stop-node", "n1", override="demo"))
        with console(provider, tmp_path) as session:
            (left,) = session.interrupted()
            refused = session.execute(session.undo(left), override="demo")
            assert refused.outcome is Outcome.REFUSED
            assert "n1 now holds the data of another cluster" in refused.message
            # An old plan must not decommission the node either, because it holds another member's data.
            step = Step(step_args("node.retire", node="n1", member=1), "decommission n1", "")
            assert "n1 now holds the data of member" in foreign_data(provider, plan, step, session.state())
            done(do(session, "start-node", "n1"))
            assert etcdctl([node(provider, "n1").client_urls[0]], "get", "later").split() == ["later", "x"]


@pytest.mark.timeout(90)
def test_resumed_restore_is_replanned_if_the_old_cluster_is_serving(tmp_path: Path) -> None:
    with lab(tmp_path, 1) as session:
        url = session.state().nodes[0].client_urls[0]
        etcdctl([url], "snapshot", "save", str(tmp_path / "snapshot.db"))
        plan = prepare(session, "restore", options={"snapshot": str(tmp_path / "snapshot.db")})
        cut_off(session, plan, 3, override="demo")
        done(do(session, "start-node", "n1"))
        etcdctl([url], "put", "later", "x")
        ready(session, 1)
        (left,) = session.interrupted()
        # The review shows the data loss as of now.
        now = max(status.revision for status in session.state().answers)
        assert any(f"the cluster is at {now}" in text for text in note_lines(session.resume(left)))
        assert not any(f"the cluster is at {now}" in text for text in note_lines(plan))


@pytest.mark.timeout(120)
@pytest.mark.slow
def test_stale_recovery_does_not_roll_back_a_serving_cluster(tmp_path: Path) -> None:
    """Covers both the old cluster after it was restarted and the recovered cluster."""
    with lab(tmp_path, 3) as session:
        for name in ("n2", "n3"):
            done(do(session, "stop-node", name, override="demo"))
        plan = prepare(session, "recover-quorum", options={"node": "n1"})
        verbs = [step.verb for step in plan.steps]
        # Earlier etcdtui versions left the others alone, and forced the new cluster in the start.
        stop, archive, copy, start = (step for step in plan.steps if step.node == "n1")
        plan = replace(plan, steps=(stop, archive, copy, replace(start, args=ForceNewCluster(start.node))))
        cut_off(session, plan, 3, override="demo")
        (left,) = session.interrupted()
        # They copied the data back unchanged.
        shutil.rmtree(tmp_path / "c/n1")
        shutil.copytree(tmp_path / f"c/aside/n1-{plan.id}/n1", tmp_path / "c/n1")
        done(do(session, "start-all"))
        ready(session)
        assert [step.title for step in session.undo(left).steps] == ["start n1"]
        assert "the cluster has its quorum" in done(session.execute(session.resume(left))).summary.changed
        assert (members(session), session.interrupted()) == (["n1", "n2", "n3"], ())

        for name in ("n2", "n3"):
            done(do(session, "stop-node", name, override="demo"))
        plan = prepare(session, "recover-quorum", options={"node": "n1"})
        cut_off(session, plan, verbs.index("wait"), override="demo")
        (left,) = session.interrupted()
        wait_until(
            lambda: len(session.fresh(5).members) == 1 and bool(session.state().leader_id), "it serves"
        )
        etcdctl([session.state().rows[0].endpoint], "put", "later", "x")
        refused = session.execute(session.undo(left), override="demo")
        assert (refused.outcome, refused.loses_data) == (Outcome.REFUSED, True)
        assert "n1 has 1 write that the old data lacks" in refused.message
        done(session.execute(session.resume(left), override="demo"))
