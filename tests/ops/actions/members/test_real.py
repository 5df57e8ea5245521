"""Tests membership changes on real etcd while a client writes. Every acknowledged write is read back."""

import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path

import pytest

from etcdtui.errors import NodeError, UsageError
from etcdtui.model.cluster import RunState, State
from etcdtui.model.state.quorum import quorum_status
from etcdtui.ops.engine.plan import Outcome
from etcdtui.providers.local.demo import open_demo
from etcdtui.providers.local.provider import LocalProvider
from etcdtui.runtime.session import Session
from tests.providers.local.support import demo, healthy, wait_healthy
from tests.support.consoles import console, cut_off, do, done, leads, members, prepare, ready
from tests.support.timeouts import scaled_timeout
from tests.support.tools import BOTH, CURRENT, etcd
from tests.support.waiting import wait_until
from tests.support.writer import ELECTIONS, Tally, Writer

OLD_LATER = [pytest.param(item, marks=pytest.mark.long if item == "3.4" else ()) for item in BOTH]
"""The 3.4 cases are marked `long`, because the endpoint tests already cover its differences."""


def urls(provider: LocalProvider) -> tuple[str, ...]:
    """Return the current client URLs, which another console may have changed."""
    provider.nodes()
    return provider.seeds()


@contextmanager
def lab(root: Path, count: int, version: str = CURRENT) -> Iterator[tuple[LocalProvider, Session, Writer]]:
    """Yield a local cluster, a session on it, and a writer that follows its membership."""
    with demo(root / "c", count, version=version) as provider:
        wait_healthy(provider)
        with (
            console(provider, root) as session,
            Writer(provider.seeds(), current=lambda: urls(provider)) as writer,
        ):
            ready(session, count)
            yield provider, session, writer


def nothing_lost(tally: Tally) -> None:
    assert tally.lost == ()
    assert tally.acknowledged > 100 / scaled_timeout(1)
    assert tally.longest_gap < scaled_timeout(ELECTIONS)


@pytest.mark.timeout(120)
@pytest.mark.parametrize(
    ("version", "sizes"),
    [(CURRENT, (3, 1)), *(pytest.param(item, (3, 5, 3, 1), marks=pytest.mark.long) for item in BOTH)],
)
@pytest.mark.slow
def test_cluster_grows_and_shrinks_to_one(tmp_path: Path, version: str, sizes: tuple[int, ...]) -> None:
    with lab(tmp_path, 1, version) as (provider, session, writer):
        term = session.state().raft_term
        for voters in sizes:
            plan = prepare(session, "scale", options={"voters": voters})
            assert all(v.ok for v in session.verdicts(plan)), session.verdicts(plan)
            done(session.execute(plan))
            assert members(session) == [f"n{n}" for n in range(1, voters + 1)]
            assert [n.name for n in provider.nodes()] == members(session)
        tally = writer.verify()
        nothing_lost(tally)
        # Scaling must not block writes by waiting for a quorum or an election. A busy machine may still cause
        # one election and an occasional failed put.
        now = session.fresh(5).raft_term
        assert term is not None and now is not None and now <= term + 1
        assert now > term or tally.longest_gap < scaled_timeout(3)
        assert len(list((tmp_path / "c" / "aside").iterdir())) == max(sizes) - 1
        with pytest.raises(UsageError, match="demo has 1 voter already"):
            session.prepare("scale", None, {"voters": 1})


@pytest.mark.slow
@pytest.mark.timeout(90)
@pytest.mark.parametrize("version", OLD_LATER)
def test_killed_member_with_lost_disk_is_replaced(tmp_path: Path, version: str) -> None:
    with lab(tmp_path, 3, version) as (provider, session, writer):
        victim = next(r for r in session.fresh(5).rows if r.state is State.FOLLOWER)
        name, old = victim.name, victim.member_id
        provider.lifecycle.plan_kill(name).run()
        shutil.rmtree(tmp_path / "c" / name)

        def missed() -> bool:
            shot = session.fresh(5)
            row = shot.find(name)
            return row is not None and row.state is State.DOWN and quorum_status(shot).healthy == 2

        wait_until(missed, "it is missed")
        plan = prepare(session, "replace-member", name)
        done(session.execute(plan))
        assert members(session) == ["n1", "n2", "n3"]
        row = ready(session, 3).find(name)
        assert row is not None
        assert row.member_id not in (None, old)
        nothing_lost(writer.verify())


@pytest.mark.timeout(120)
@pytest.mark.slow
def test_data_created_during_an_interrupted_replacement_is_archived_too(tmp_path: Path) -> None:
    """The replacement is interrupted, then the node's machine boots and its etcd creates new data."""
    with lab(tmp_path, 3, "3.5") as (provider, session, writer):
        victim = next(r for r in session.fresh(5).rows if r.state is State.FOLLOWER)
        name = victim.name
        provider.lifecycle.plan_kill(name).run()
        wait_until(lambda: quorum_status(session.fresh(5)).healthy == 2, "it is missed")
        plan = prepare(session, "replace-member", name)
        cut_off(session, plan, [s.verb for s in plan.steps].index("node.set-aside") + 1)
        # etcd creates a data directory and may exit soon, because its peers do not know this member.
        with suppress(NodeError):
            provider.lifecycle.plan_start(name).run()
        wait_until((tmp_path / "c" / name / "member").exists, "data of its own")
        with console(provider, tmp_path) as second:
            leads(second)
            (left,) = second.changes.interrupted()
            rest = second.changes.resume(left)
            verbs = [s.verb for s in rest.steps]
            assert verbs.index("node.stop") < verbs.index("node.set-aside") < verbs.index("node.prepare")
            done(second.execute(rest))
            assert members(second) == ["n1", "n2", "n3"]
        nothing_lost(writer.verify())


@pytest.mark.slow
@pytest.mark.timeout(90)
@pytest.mark.parametrize("version", OLD_LATER)
def test_leadership_is_transferred_before_the_leader_is_removed(tmp_path: Path, version: str) -> None:
    with lab(tmp_path, 3, version) as (provider, session, writer):
        leader = session.fresh(5).leader_row
        assert leader is not None
        plan = prepare(session, "remove-member", leader.name)
        assert [s.verb for s in plan.steps] == [
            "leader.move", "wait", "member.remove", "node.stop", "node.retire",
        ]  # fmt: skip
        done(session.execute(plan))
        # The member was no longer the leader when it was removed.
        (removal,) = (x for x in session.audit.read() if (x["phase"], x["step"]) == ("begin", 3))
        assert {m["name"]: m["state"] for m in removal["members_before"]}[leader.name] != "leader"
        shot = ready(session, 2)
        assert leader.name not in {m.name for m in shot.members}
        assert leader.name not in {n.name for n in provider.nodes()}
        nothing_lost(writer.verify())


@pytest.mark.slow
@pytest.mark.timeout(90)
def test_killed_leader_is_removed_after_the_election(tmp_path: Path) -> None:
    """Until the election the others still report it as leader, but it cannot transfer leadership."""
    slow = ("--heartbeat-interval=100", "--election-timeout=2000")
    provider = open_demo(tmp_path / "c", nodes=3, binary=etcd(), options=slow)
    try:
        wait_healthy(provider)
        with console(provider, tmp_path) as session:
            leader = ready(session, 3).leader_row
            assert leader is not None
            first = leader.name
            provider.lifecycle.plan_kill(first).run()
            # No election has happened yet, so the plan is created with the dead leader still in place.
            row = session.fresh(5).leader_row
            assert row is not None and (row.name, row.state) == (first, State.DOWN)
            plan = prepare(session, "remove-member", first)
            assert [s.verb for s in plan.steps if s.verb == "leader.move"] == []
            done(session.execute(plan))
            assert first not in members(session)
    finally:
        provider.shutdown(everything=True)


@pytest.mark.timeout(120)
@pytest.mark.parametrize(
    ("version", "undone", "resumed"),
    [
        (CURRENT, (3, 6), (4,)),
        *(pytest.param(item, (2, 3, 4, 6), (2, 4), marks=pytest.mark.long) for item in BOTH),
    ],
)
@pytest.mark.slow
def test_interrupted_join_can_be_undone_or_resumed(
    tmp_path: Path, version: str, undone: tuple[int, ...], resumed: tuple[int, ...]
) -> None:
    """The cluster is healthy between any two steps, and a new console can continue from there."""
    with lab(tmp_path, 1, version) as (provider, session, writer):
        plan = prepare(session, "add-member")
        assert [s.verb for s in plan.steps] == [
            "wait", "member.add", "node.prepare", "node.start", "wait", "member.promote", "wait",
            "node.require-data", "hash.compare",
        ]  # fmt: skip
        for steps in undone:
            cut_off(session, prepare(session, "add-member"), steps)
            writer.wait_for(3)
            with console(provider, tmp_path) as second:
                leads(second)
                (left,) = second.changes.interrupted()
                assert f"step {steps + 1} of 9" in left.why
                done(second.execute(second.changes.undo(left)))
                assert second.changes.interrupted() == ()
                assert members(second) == ["n1"]
                assert [n.name for n in provider.nodes()] == ["n1"]
        for count, steps in enumerate(resumed, 2):
            plan = prepare(session, "add-member")
            cut_off(session, plan, steps)
            if steps == 4:
                # A node that has stopped in the meantime is started again. Stop it gracefully: etcd 3.5.0 to
                # 3.5.2 can lose a write if killed while applying it (etcd issue 13766). Wait until it serves,
                # because before that any signal kills it.
                started = next(n for n in provider.nodes() if n.name == plan.steps[3].args.node)
                wait_until(partial(healthy, started.client_urls[0]), "it serves")
                provider.lifecycle.plan_stop(started.name, 10).run()
            with console(provider, tmp_path) as second:
                leads(second)
                (left,) = second.changes.interrupted()
                done(second.execute(second.changes.resume(left)))
                assert second.changes.interrupted() == ()
                ready(second, count)
        assert members(session) == [f"n{n}" for n in range(1, count + 1)]
        nothing_lost(writer.verify())


@pytest.mark.slow
@pytest.mark.timeout(90)
def test_interrupted_removal_is_resumed(tmp_path: Path) -> None:
    with lab(tmp_path, 3) as (provider, session, writer):
        plan = prepare(session, "remove-member", "n2")
        cut_off(session, plan, [s.verb for s in plan.steps].index("member.remove") + 1)
        with console(provider, tmp_path) as second:
            ready(second, 2)
            (left,) = second.changes.interrupted()
            with pytest.raises(UsageError, match=r"nothing of 'remove n2' can be undone"):
                second.changes.undo(left)
            done(second.execute(second.changes.resume(left)))
        assert members(session) == ["n1", "n3"]
        assert [n.name for n in provider.nodes()] == ["n1", "n3"]
        nothing_lost(writer.verify())


def killed_in(root: Path, verb: str, action: str, name: str = "") -> None:
    """Run an action in a separate console that is killed with SIGKILL during the step with this verb."""
    words = [str(root / "c"), str(root), verb, action, name]
    process = subprocess.run(
        [sys.executable, "-m", "tests.ops.child", *words], capture_output=True, text=True, timeout=60
    )
    assert process.returncode == -signal.SIGKILL, process.stdout + process.stderr


@pytest.mark.timeout(120)
@pytest.mark.parametrize(
    ("verb", "action", "undo", "left"),
    [
        ("member.add", "add-member", True, 3),
        pytest.param("member.promote", "add-member", False, 4, marks=pytest.mark.long),
        ("member.remove", "remove-member", False, 2),
    ],
)
@pytest.mark.slow
def test_plan_of_a_console_killed_mid_step_can_be_resumed_or_undone(
    tmp_path: Path, verb: str, action: str, undo: bool, left: int
) -> None:
    with lab(tmp_path, 3) as (provider, _, writer):
        killed_in(tmp_path, verb, action, "n3" if action == "remove-member" else "")
        writer.wait_for(3)
        with console(provider, tmp_path) as second:
            leads(second)
            (plan,) = second.changes.interrupted()
            way = second.changes.undo if undo else second.changes.resume
            done(second.execute(way(plan)))
            assert second.changes.interrupted() == ()
            ready(second, left)
            assert members(second) == [n.name for n in provider.nodes()]
        nothing_lost(writer.verify())


@pytest.mark.slow
@pytest.mark.timeout(90)
def test_adding_a_second_voter_directly_needs_override(tmp_path: Path) -> None:
    with lab(tmp_path, 1, "3.4") as (_, session, writer):
        plan = prepare(session, "add-member", options={"voter": True})
        refused = session.execute(plan)
        assert refused.outcome is Outcome.REFUSED
        assert refused.overridable
        assert (
            "would leave 1 of 2 voters healthy, quorum is 2: the cluster rejects writes until n2 has started"
            in (refused.message)
        )
        cut_off(session, plan, 2, override="demo")
        (left,) = session.changes.interrupted()
        # The second voter counts for quorum but is not running, so undo is impossible and only resume works.
        wait_until(lambda: session.fresh(5).leader_id is None, "nobody leads")
        back = session.execute(session.changes.undo(left))
        assert back.outcome is Outcome.REFUSED
        assert "no leader" in back.message
        done(session.execute(session.changes.resume(left)))
        assert session.changes.interrupted() == ()
        assert members(session) == ["n1", "n2"]
        nothing_lost(writer.verify())


@pytest.mark.timeout(90)
@pytest.mark.slow
def test_peer_url_can_be_changed_and_reverted(tmp_path: Path) -> None:
    with lab(tmp_path, 3) as (provider, session, writer):
        (old,) = (m.peer_urls[0] for m in session.state().members if m.name == "n2")
        new = old.replace("127.0.0.1", "localhost")
        plan = prepare(session, "update-peer-urls", "n2", {"peer_urls": new})
        cut_off(session, plan, 1)
        (left,) = session.changes.interrupted()
        done(session.execute(session.changes.undo(left)))
        assert [m.peer_urls for m in session.fresh(5).members if m.name == "n2"] == [(old,)]
        done(do(session, "update-peer-urls", "n2", peer_urls=new))
        assert [m.peer_urls for m in session.fresh(5).members if m.name == "n2"] == [(new,)]
        provider.lifecycle.plan_stop("n2", 10).run()
        provider.lifecycle.plan_start("n2").run()
        shot = ready(session, 3)
        assert [n.run_state for n in shot.nodes] == [RunState.RUNNING] * 3
        nothing_lost(writer.verify())
