"""Undoing a restore on real etcd. Discarding writes requires accepting their loss."""

from pathlib import Path

import pytest

from etcdtui.model.state.quorum import quorum_status
from etcdtui.ops.engine.plan import Outcome
from etcdtui.providers.local.provider import LocalProvider
from tests.ops.actions.recovery.stores import NAME, saved, value
from tests.support.consoles import cluster, console, cut_off, done, prepare, ready
from tests.support.tools import OLD_TOO
from tests.support.waiting import wait_until


def put(provider: LocalProvider, name: str, count: int) -> None:
    """Write `count` keys through one member."""
    api = provider.dial(next(n for n in provider.nodes() if n.name == name).client_urls[0])
    try:
        for number in range(count):
            api.put(b"late/%d" % number, b"x", 20)
    finally:
        api.close()


@pytest.mark.timeout(120)
@pytest.mark.parametrize("version", OLD_TOO)
def test_discarding_writes_to_a_restored_cluster_requires_acceptance(tmp_path: Path, version: str) -> None:
    """Two of three members are serving when the restore is interrupted, and are down when it is undone."""
    with cluster(tmp_path / "c", 3, version) as provider:
        with console(provider, tmp_path) as session:
            old = ready(session).cluster_id
            plan = prepare(session, "restore", options={"snapshot": saved(session, tmp_path / "saved")})
            starts = [number for number, step in enumerate(plan.steps) if step.verb == "node.start"]
            cut_off(session, plan, starts[2], NAME)
        serving = [plan.steps[number].args.node for number in starts[:2]]
        with console(provider, tmp_path) as later:
            wait_until(lambda: later.fresh(3).leader_id is not None, "two of three serve")
            put(provider, serving[0], 100)
            (interrupted,) = later.changes.interrupted()
            refused = later.execute(later.changes.undo(interrupted), override=NAME)
            assert (refused.outcome, refused.loses_data) == (Outcome.REFUSED, True)
            assert " 100 writes that the old data lacks, which would be lost" in refused.message
            for name in serving:
                provider.lifecycle.plan_stop(name, 20).run()
            wait_until(lambda: not later.fresh(3).answers, "all are down")
            refused = later.execute(later.changes.undo(interrupted), override=NAME)
            assert " 100 writes that the old data lacks" in refused.message
            done(later.execute(later.changes.undo(interrupted), accept_data_loss=True))
            assert ready(later).cluster_id == old
            assert value(provider, "n1") == "red"


@pytest.mark.timeout(120)
@pytest.mark.slow
def test_undo_stops_externally_started_nodes_and_requires_acceptance(tmp_path: Path) -> None:
    """The restore is interrupted before any start. Two of three nodes are then started externally."""
    with cluster(tmp_path / "c") as provider:
        with console(provider, tmp_path) as session:
            old = ready(session).cluster_id
            plan = prepare(session, "restore", options={"snapshot": saved(session, tmp_path / "saved")})
            starts = [number for number, step in enumerate(plan.steps) if step.verb == "node.start"]
            cut_off(session, plan, starts[0], NAME)
        serving = [plan.steps[number].args.node for number in starts[:2]]
        with console(provider, tmp_path) as later:

            def serve() -> None:
                for name in serving:
                    provider.lifecycle.plan_start(name).run()
                wait_until(lambda: later.fresh(3).leader_id is not None, "two of three serve")

            serve()
            put(provider, serving[0], 100)
            (interrupted,) = later.changes.interrupted()
            for name in serving:
                provider.lifecycle.plan_stop(name, 20).run()
            wait_until(lambda: not later.fresh(3).answers, "all are down")
            refused = later.execute(later.changes.undo(interrupted), override=NAME)
            assert " 100 writes that the old data lacks" in refused.message
            serve()
            back = later.changes.undo(interrupted)
            first = {step.args.node for step in back.steps[:2] if step.verb == "node.stop"}
            assert first == set(serving)
            done(later.execute(back, accept_data_loss=True))
            assert ready(later).cluster_id == old
            assert value(provider, "n1") == "red"


@pytest.mark.timeout(120)
def test_resume_requires_acceptance_if_the_old_cluster_accepted_writes(tmp_path: Path) -> None:
    """The restore is interrupted after archiving one node. The others are started, written to and killed."""
    with cluster(tmp_path / "c", options=("--backend-batch-interval=1h",)) as provider:
        with console(provider, tmp_path) as session:
            ready(session)
            plan = prepare(session, "restore", options={"snapshot": saved(session, tmp_path / "saved")})
            archives = [number for number, step in enumerate(plan.steps) if step.verb == "data.shelve"]
            cut_off(session, plan, archives[1], NAME)
        others = [plan.steps[number].args.node for number in archives[1:]]
        with console(provider, tmp_path) as later:
            wait_until(lambda: bool(later.changes.interrupted()), "it is recognized")
            (interrupted,) = later.changes.interrupted()
            assert not any(not verdict.ok for verdict in later.verdicts(later.changes.resume(interrupted)))
            for name in others:
                provider.lifecycle.plan_start(name).run()
            wait_until(lambda: later.fresh(3).leader_id is not None, "two of three serve")
            put(provider, others[0], 100)
            for name in others:
                provider.lifecycle.plan_kill(name).run()
            wait_until(lambda: not later.fresh(3).answers, "all are down")
            refused = later.execute(later.changes.resume(interrupted), override=NAME)
            assert (refused.outcome, refused.loses_data) == (Outcome.REFUSED, True)
            assert " 100 writes from after the first review" in refused.message


@pytest.mark.timeout(120)
@pytest.mark.slow
def test_undo_that_was_interrupted_twice_does_not_become_a_restore_again(tmp_path: Path) -> None:
    def starts(plan):
        return [number for number, step in enumerate(plan.steps) if step.verb == "node.start"]

    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        old, changes = ready(session).cluster_id, session.changes
        plan = prepare(session, "restore", options={"snapshot": saved(session, tmp_path / "saved")})
        cut_off(session, plan, starts(plan)[0], NAME)
        undo = changes.undo(*changes.interrupted())
        cut_off(session, undo, starts(undo)[0], NAME)
        rest = changes.resume(*changes.interrupted())
        cut_off(session, rest, starts(rest)[2], NAME)
        wait_until(lambda: quorum_status(session.fresh(3)).has_quorum, "two of three serve the old data")

        rest = changes.resume(*changes.interrupted())
        assert rest.title == f"finish: undo: {plan.title}"
        done(session.execute(rest))
        assert ready(session).cluster_id == old
        assert value(provider, "n1") == "red"


@pytest.mark.timeout(120)
def test_override_does_not_let_a_resumed_restore_discard_later_writes(tmp_path: Path) -> None:
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        plan = prepare(session, "restore", options={"snapshot": saved(session, tmp_path / "saved")})
        cut_off(session, plan, 1, NAME)
        (interrupted,) = session.changes.interrupted()
        reviewed = session.changes.resume(interrupted)
        assert not any(verdict.loses_data for verdict in session.verdicts(reviewed))
        put(provider, "n1", 1)
        refused = session.execute(session.changes.resume(interrupted), override=NAME)
        assert (refused.outcome, refused.loses_data) == (Outcome.REFUSED, True)
        assert " 1 write from after the first review" in refused.message
        assert session.execute(reviewed, override=NAME).loses_data


@pytest.mark.timeout(120)
def test_resumed_undo_protects_the_writes_to_the_restored_cluster(tmp_path: Path) -> None:
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        plan = prepare(session, "restore", options={"snapshot": saved(session, tmp_path / "saved")})
        cut_off(session, plan, len(plan.steps) - 1, NAME)
        cut_off(session, session.changes.undo(*session.changes.interrupted()), 1)
        provider.lifecycle.plan_start("n1").run()
        ready(session, 1)
        put(provider, "n1", 1)
        refused = session.execute(session.changes.resume(*session.changes.interrupted()), override=NAME)
        assert (refused.outcome, refused.loses_data) == (Outcome.REFUSED, True)
        assert " 1 write that the old data lacks" in refused.message
