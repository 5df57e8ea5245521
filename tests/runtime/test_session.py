"""The session on the local provider with real processes: timeline, actions and read-only mode."""

import contextlib
import json
import subprocess
import time
import urllib.request
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from etcdtui.errors import GuardRefused, PlanStale, UsageError
from etcdtui.model.cluster import ClusterState, State
from etcdtui.model.state.events import Event
from etcdtui.model.state.quorum import quorum_status
from etcdtui.ops.engine.plan import Outcome
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.providers.local.demo import open_demo
from etcdtui.providers.local.provider import LocalProvider
from etcdtui.runtime.session import Session
from tests.providers.local.support import QUICK
from tests.runtime.watch import Watch, settled
from tests.support.timeouts import scaled_timeout
from tests.support.tools import etcd
from tests.support.waiting import wait_until


@contextlib.contextmanager
def opened(provider: object, root: Path, **options: object) -> Iterator[tuple[Session, Watch]]:
    # Use a private plan store, because the default one is shared with all other tests.
    audit, store = AuditLog(root / "audit" / "audit.jsonl"), PlanStore(root / "plans")
    session = Session(
        provider,  # type: ignore[arg-type]
        profile="test",
        refresh=0.3,
        timeout=1.0,
        audit=audit,
        store=store,
        **options,  # type: ignore[arg-type]
    )
    watch = Watch()
    session.subscribe(watch)
    session.start()
    try:
        yield session, watch
    finally:
        session.close()


def ready(count: int) -> Callable[[ClusterState], bool]:
    """Return a condition that is true once all members respond and all nodes are listed."""
    return lambda shot: settled(count)(shot) and len(shot.nodes) == count


def until_healthy(session: Session, voters: int) -> None:
    """Wait until `voters` are healthy. A single poll could hit an election or a busy machine."""
    wait_until(lambda: quorum_status(session.fresh(5)).healthy == voters, f"{voters} voters are healthy")


@pytest.fixture
def local(tmp_path: Path) -> Iterator[LocalProvider]:
    provider = open_demo(tmp_path / "demo", nodes=3, binary=etcd(), options=QUICK)
    try:
        yield provider
    finally:
        provider.shutdown(everything=True)


def row_named(shot: ClusterState, name: str) -> Any:
    row = shot.find(name)
    assert row is not None
    return row


def test_wait_ends_when_a_member_stops(local: LocalProvider, tmp_path: Path, monkeypatch) -> None:
    with opened(local, tmp_path) as (session, watch):
        watch.until(ready(3))
        subscribe = session.subscribe

        def subscribe_and_stop(callback):
            unsubscribe = subscribe(callback)
            local.lifecycle.plan_stop("n3", 30).run()
            return unsubscribe

        monkeypatch.setattr(session, "subscribe", subscribe_and_stop)
        before = session.state()
        # Without the event, the test's own timeout comes first.
        session.wait_for_change(86_400)
        assert session.state().seq > before.seq


def test_leader_can_be_stopped_but_a_second_stop_is_refused(local: LocalProvider, tmp_path: Path) -> None:
    with opened(local, tmp_path) as (session, watch):
        events: list[Event] = []
        session.subscribe_events(events.append)
        _, shot = watch.until(ready(3))
        assert [r.node.run_state.value for r in shot.rows if r.node] == ["running"] * 3
        leader = shot.leader_row
        assert leader is not None
        plan = session.prepare("stop-node", leader)
        wait_until(lambda: all(v.ok for v in session.verdicts(plan)), "nothing stands against it")
        stopped = time.monotonic()
        result = session.execute(plan)
        assert (result.outcome, result.steps_done) == (Outcome.DONE, 1), result.message
        _, after = watch.until(
            lambda s: s.leader_id not in (None, leader.member_id) and quorum_status(s).healthy == 2,
            since=stopped,
        )
        # The stopped member's last response may still be in the snapshot.
        answered = [r for r in after.rows if r.reading.answered and r.key != leader.key]
        second = session.prepare("stop-node", answered[0])
        refusal = session.execute(second)
        assert refusal.outcome is Outcome.REFUSED
        assert refusal.overridable
        assert "quorum is 2" in refusal.message
        until_healthy(session, 2)
        started = session.execute(session.prepare("start-node", row_named(session.fresh(5), leader.name)))
        assert started.outcome is Outcome.DONE, started.message
        until_healthy(session, 3)
        # Events are published shortly after a fresh poll.
        wait_until(
            lambda: {"down", "up", "leader", "action"} <= {e.kind for e in events}, "all events are reported"
        )
        lines = [json.loads(line) for line in session.audit.path.read_text().splitlines()]
        assert {line["phase"] for line in lines} >= {"plan", "begin", "end", "refused"}
        assert all(line["profile"] == "test" for line in lines)


@pytest.mark.slow
def test_election_after_killing_the_leader_appears_in_the_timeline(
    local: LocalProvider, tmp_path: Path
) -> None:
    with opened(local, tmp_path) as (session, watch):
        _, shot = watch.until(ready(3))
        leader = shot.leader_row
        assert leader is not None
        killed = time.monotonic()
        result = session.execute(session.prepare("kill-node", leader))
        assert result.outcome is Outcome.DONE, result.message

        def ended(shot: ClusterState) -> bool:
            row = row_named(shot, leader.name)
            return row.state is State.DOWN and row.node.run_state.value in ("failed", "stopped")

        watch.until(ended, since=killed)
        watch.until(lambda s: s.leader_row is not None and s.leader_row.name != leader.name, since=killed)

        def told() -> bool:
            texts = [event.text for event in session.events()]
            return any(("leads in term" in t and "before" in t) or "no leader" in t for t in texts)

        # The timeline is updated after the snapshot is published.
        wait_until(told, "the new leader is reported")


def test_planning_waits_for_an_election_to_finish(
    local: LocalProvider, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A real election is too short to hit reliably, so the last poll is edited to show no leader."""
    with opened(local, tmp_path) as (session, watch):
        _, shot = watch.until(ready(3))
        rows = tuple(
            replace(row, reading=replace(row.reading, status=replace(row.reading.status, leader=0)))
            for row in shot.rows
        )
        electing = replace(shot, rows=rows)
        assert not quorum_status(electing).has_quorum
        monkeypatch.setattr(session, "state", lambda: electing)
        plan = session.prepare("remove-member", row_named(electing, "n3"))
        assert plan.target == row_named(shot, "n3").key


def test_planning_waits_for_the_member_list(local, tmp_path, monkeypatch):
    with opened(local, tmp_path) as (session, watch):
        _, shot = watch.until(ready(3))
        unread = replace(shot, members=(), members_known=False, members_error="no endpoint answers")
        monkeypatch.setattr(session, "state", lambda: unread)
        assert {"node.stop", "node.start"} <= {step.verb for step in session.prepare("rolling-restart").steps}


@pytest.mark.slow
def test_stop_all_requires_an_override_and_start_all_recovers(local: LocalProvider, tmp_path: Path) -> None:
    with opened(local, tmp_path) as (session, watch):
        watch.until(ready(3))
        plan = session.prepare("stop-all")
        assert session.execute(plan).outcome is Outcome.REFUSED
        assert session.execute(session.prepare("stop-all"), override="demo2").outcome is Outcome.REFUSED
        until_healthy(session, 3)
        result = session.execute(session.prepare("stop-all"), override="demo")
        assert result.outcome is Outcome.DONE, result.message
        assert session.fresh(5).answers == ()
        back = session.execute(session.prepare("start-all"))
        assert back.outcome is Outcome.DONE, back.message
        until_healthy(session, 3)


def test_read_only_session_exposes_no_mutating_calls(local: LocalProvider, tmp_path: Path) -> None:
    with opened(local, tmp_path, read_only=True) as (session, watch):
        _, shot = watch.until(ready(3))
        assert session.provider.lifecycle is None
        assert [a for a in session.actions() if a.mutating] == []
        for action in ("start-node", "stop-node", "restart-node", "kill-node", "stop-all", "start-all"):
            with pytest.raises(UsageError, match="read-only"):
                session.prepare(action, shot.rows[0])
        with pytest.raises(UsageError, match="read-only"):
            session.writer(shot.rows[0].member_id or 0)
        reader = session.reader(shot.rows[0].endpoint)
        for call in (
            "put",
            "delete",
            "member_remove",
            "move_leader",
            "compact",
            "defragment",
            "alarm_disarm",
        ):
            assert not hasattr(reader, call)
        wait_until(lambda: session.diagnosis.check_health().healthy, "the check finds it healthy")


def test_endpoints_provider_offers_no_node_actions(local: LocalProvider, tmp_path: Path) -> None:
    with opened(EndpointsProvider("plain", local.seeds()), tmp_path) as (session, watch):
        watch.until(settled(3))
        # Actions that only use the etcd API work with any provider. Node actions do not.
        offered = {a.id for a in session.actions()}
        assert offered >= {"move-leader", "compact", "defrag", "snapshot-save"}
        assert offered.isdisjoint({"start-node", "kill-node", "rolling-restart", "restore", "recover-quorum"})
        with pytest.raises(UsageError, match="not supported"):
            session.prepare("stop-node", session.state().rows[0])


@pytest.mark.slow
def test_plan_for_another_cluster_does_nothing(local: LocalProvider, tmp_path: Path) -> None:
    other = open_demo(tmp_path / "other", nodes=1, binary=etcd(), options=QUICK)
    try:
        with opened(local, tmp_path) as (session, watch), opened(other, tmp_path) as (elsewhere, there):
            watch.until(ready(3))
            there.until(ready(1))
            plan = session.prepare("stop-node", session.state().rows[0])
            with pytest.raises((PlanStale, GuardRefused)):
                elsewhere.execute(plan)
            until_healthy(elsewhere, 1)
    finally:
        other.shutdown(everything=True)


def test_health_report_marks_a_killed_member_unhealthy(local: LocalProvider, tmp_path: Path) -> None:
    with opened(local, tmp_path) as (session, watch):
        watch.until(ready(3))
        wait_until(lambda: session.diagnosis.check_health().healthy, "the check finds it healthy")
        report = session.diagnosis.check_health()
        assert [e.name for e in report.endpoints] == ["n1", "n2", "n3"]
        local.lifecycle.plan_kill("n2").run()
        after = session.diagnosis.check_health()
        assert not after.healthy
        assert [e.health for e in after.endpoints] == [True, False, True]


def test_fresh_polls_while_the_session_is_paused(local: LocalProvider, tmp_path: Path) -> None:
    with opened(local, tmp_path) as (session, watch):
        watch.until(ready(3))
        session.paused = True
        _, shot = watch.until(lambda s: s.paused)
        local.lifecycle.plan_kill("n3").run()
        fresh = session.fresh(5)
        assert not row_named(fresh, "n3").reading.answered
        assert shot.paused


def test_snapshot_is_never_older_than_the_last_fresh_poll(local: LocalProvider, tmp_path: Path) -> None:
    with opened(local, tmp_path) as (session, _):
        for _ in range(20):
            shot = session.fresh(5)
            assert session.state().seq >= shot.seq


@pytest.mark.slow
def test_stop_delayed_by_a_watch_reports_the_reason(tmp_path: Path) -> None:
    provider = open_demo(tmp_path / "demo", nodes=3, binary=etcd("3.6"), options=QUICK)
    try:
        with opened(provider, tmp_path) as (session, watch):
            _, shot = watch.until(ready(3))
            row = next(r for r in shot.rows if r.state is State.FOLLOWER)
            with watched(row.endpoint):
                messages: list[str] = []
                plan = session.prepare("stop-node", row)
                result = session.execute(plan, progress=lambda p: messages.append(p.text))
            assert result.outcome is Outcome.DONE, result.message
            assert any("etcd waits for clients with open watches" in text for text in messages)
    finally:
        provider.shutdown(everything=True)


@contextlib.contextmanager
def watched(url: str) -> Iterator[None]:
    """Keep a watch open on a member from another client."""
    watcher = subprocess.Popen([etcd("3.6", "etcdctl"), "--endpoints", url, "watch", "key"])

    def stands() -> bool:
        with urllib.request.urlopen(f"{url}/metrics", timeout=30) as answer:
            return b"\netcd_debugging_mvcc_watcher_total 1\n" in answer.read()

    try:
        wait_until(stands, "the watch stands")
        yield
    finally:
        watcher.kill()
        watcher.wait(scaled_timeout(10))


def test_unreadable_plan_store_is_reported_and_polling_continues(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("etcdtui.runtime.session.FIRST_ANSWER_WAIT", 0)
    # Use a file instead of a directory, so that listing it fails even for root.
    (tmp_path / "plans").touch()
    watch = Watch()
    provider = EndpointsProvider("test", ["http://127.0.0.1:1"])
    session = Session(provider, profile="test", refresh=0.05, store=PlanStore(tmp_path / "plans"))
    session.subscribe(watch)
    session.start()
    try:
        wait_until(lambda: any("cannot be read" in e.text for e in session.events()), "it is told")
        watch.until(lambda _: True, since=time.monotonic())
    finally:
        session.close()


def test_exception_while_publishing_does_not_stop_polling(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fault(*_: object) -> object:
        raise LookupError("unforeseen")

    monkeypatch.setattr("etcdtui.runtime.session.initial_event", fault)
    monkeypatch.setattr("etcdtui.runtime.session.FIRST_ANSWER_WAIT", 0)
    watch = Watch()
    provider = EndpointsProvider("test", ["http://127.0.0.1:1"])
    session = Session(provider, profile="test", refresh=0.05, store=PlanStore(tmp_path))
    session.subscribe(watch)
    session.start()
    try:
        watch.until(lambda shot: "LookupError: unforeseen" in shot.provider_error)
        watch.until(lambda _: True, since=time.monotonic())
    finally:
        session.close()
