"""Compaction, defragmentation, alarms, NOSPACE and snapshots on a real etcd with a concurrent writer."""

import json
import os
import re
import signal
import threading
from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.cli.commands.undelete import opened_file
from etcdtui.errors import AlreadyDone, ProviderError, UsageError
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.cluster import EndpointStatus, State
from etcdtui.model.state.space import space_of
from etcdtui.ops.actions.maintenance import history
from etcdtui.ops.engine.plan import Outcome, Plan
from etcdtui.ops.engine.running.progress import Progress, StepPhase
from etcdtui.ops.shared.maintenance import executors
from etcdtui.runtime.session import Session
from tests.ops.actions.maintenance.filling import fill
from tests.providers.local.support import etcdctl
from tests.support.consoles import cluster, console, cut_off, do, prepare, ready
from tests.support.etcd import FLUSH_EVERY_WRITE, freeze, raise_alarm
from tests.support.notes import note_lines
from tests.support.releases import DEBIAN
from tests.support.timeouts import scaled_timeout
from tests.support.tools import OLD_TOO
from tests.support.waiting import wait_until
from tests.support.writer import Writer

QUOTA = ("--quota-backend-bytes=16000000", FLUSH_EVERY_WRITE)


def free_bytes(session: Session) -> list[int]:
    return [space_of(status).free or 0 for status in session.fresh(3).answers]


@pytest.mark.timeout(120)
@pytest.mark.parametrize("version", OLD_TOO)
@pytest.mark.slow
def test_compact_and_defragment_under_a_writer(tmp_path: Path, version: str) -> None:
    with cluster(tmp_path / "c", version=version) as provider, console(provider, tmp_path) as session:
        ready(session)
        fill(provider, 16)
        messages: list[str] = []
        with Writer(provider.seeds()) as writer:
            compacted = do(session, "compact", keep=5, physical=True)
            assert compacted.outcome is Outcome.DONE, compacted.message
            assert "compacted: the history before revision" in compacted.message
            wait_until(lambda: min(free_bytes(session)) > 8_000_000, "the space is free")
            plan = prepare(
                session, "defrag", options={"min_free_percent": 40, "min_free_bytes": 1_000_000, "pause": 1.0}
            )
            verbs = [step.verb for step in plan.steps]
            assert verbs == ["member.defrag"] * 2 + ["leader.move", "member.defrag", "wait"]
            target = plan.steps[2].args.target
            assert target in [step.args.member for step in plan.steps[:2]]
            leader = plan.steps[3].args.member
            assert leader == session.state().leader_id
            result = session.execute(plan, progress=lambda report: messages.append(report.text))
            assert result.outcome is Outcome.DONE, result.message
            assert result.message.count("MB reclaimed") >= 4, result.message
            assert any("reclaimed in " in text for text in messages)
            tally = writer.verify()
        assert max(s.db_size for s in session.fresh(3).answers) < 8_000_000
        lines = {(line["phase"], line["step"]): line for line in session.audit.read()}
        # An election may have moved leadership before the step ran.
        called, moved = session.state().label, lines["end", 3]["result"]
        words = f"leadership moved from {called(leader)} to {called(target)};"
        assert moved.startswith(words) or "leads already" in moved, moved
        assert {m["id"]: m["state"] for m in lines["begin", 4]["members_before"]}[f"{leader:x}"] != "leader"
        assert tally.lost == ()
        assert tally.acknowledged > 50 / scaled_timeout(1)
        with pytest.raises(UsageError, match="no member needs defragmenting"):
            prepare(session, "defrag")
        assert session.changes.interrupted() == ()


@pytest.mark.slow
def test_compaction_without_a_response_has_an_unknown_outcome(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Without a quorum the request times out, but etcd applies the proposal once the quorum returns."""
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        shot = ready(session)
        for value in range(5):
            etcdctl(provider, "put", "a", str(value))
        leader = shot.leader_id or 0
        others = [row.node.pid for row in shot.rows if row.node and row.member_id != leader]
        api = session.writer(leader)
        compact = api.compact

        def cut(revision: int, timeout: float, *, physical: bool = False) -> None:
            for pid in others:
                freeze(pid or 0)
            compact(revision, timeout, physical=physical)

        monkeypatch.setattr(api, "compact", cut)
        try:
            result = do(session, "compact", keep=1)
        finally:
            for pid in others:
                os.kill(pid or 0, signal.SIGCONT)
        assert result.outcome is Outcome.UNKNOWN, result.message
        assert "request timed out" in result.message


@pytest.mark.parametrize("version", OLD_TOO)
@pytest.mark.slow
def test_physical_compaction_waits_for_every_member(tmp_path: Path, version: str) -> None:
    """Defragmenting a lagging member that still has the history would reclaim nothing."""
    with cluster(tmp_path / "c", version=version) as provider, console(provider, tmp_path) as session:
        ready(session)
        fill(provider, 16)
        plan = prepare(session, "compact", options={"keep": 1, "physical": True})
        late = next(row.node for row in session.state().rows if row.state is State.FOLLOWER)
        assert late is not None and late.pid is not None

        lags, resumable = threading.Event(), threading.Event()

        def go_on() -> None:
            resumable.set()
            os.kill(late.pid or 0, signal.SIGCONT)

        def lag(report: Progress) -> None:
            if report.phase is StepPhase.RUN and not lags.is_set():
                lags.set()
                freeze(late.pid or 0)
                threading.Timer(0.5, go_on).start()

        assert session.execute(plan, progress=lag).outcome is Outcome.DONE
        assert resumable.is_set()
        api = provider.dial(late.client_urls[0])
        api.defragment(10)
        assert api.status(5).db_size < 4_000_000
        api.close()


def test_compaction_succeeds_if_followers_are_unreachable(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        fill(provider, 4)
        plan = prepare(session, "compact", options={"keep": 1, "physical": True})
        usual, leader = session.writer, session.state().leader_id

        def writer(member: int) -> EtcdWriter:
            if member != leader:
                raise ProviderError("the connection to the host is lost")
            return usual(member)

        monkeypatch.setattr(session, "writer", writer)
        result = session.execute(plan)
        assert result.outcome is Outcome.DONE, result.message
        assert result.message.count("may finish compacting later: the connection to the host is lost") == 2


@pytest.mark.slow
def test_compact_validates_revision_keep_and_time_options(tmp_path: Path) -> None:
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        for number in range(10):
            etcdctl(provider, "put", "k", str(number))
        plan = prepare(session, "compact", options={"revision": 99})
        refused = session.execute(plan)
        assert refused.outcome is Outcome.REFUSED
        assert "revision 99 does not exist yet" in refused.message
        assert "mvcc: required revision is a future revision" in refused.message
        with pytest.raises(UsageError, match=r"has \d+ revisions, so there is nothing to compact"):
            prepare(session, "compact", options={"keep": 5000})
        with pytest.raises(
            UsageError, match=r"revision of 1h00m ago is unknown: etcd does not store times.*periodic"
        ):
            prepare(session, "compact", options={"last": 3600.0})
        recent = prepare(session, "compact", options={"last": 0.0})
        assert recent.steps[0].args.revision in [revision for _, revision in session.state().history]
        assert "writes of the last 0s are kept" in note_lines(recent)[0]
        stale = [prepare(session, "compact", options={"revision": revision}) for revision in (3, 5)]
        assert do(session, "compact", revision=5).outcome is Outcome.DONE
        assert [session.execute(plan).outcome for plan in stale] == [Outcome.DONE] * 2
        for revision in (3, 5):
            with pytest.raises(AlreadyDone, match="is already compacted to revision 5"):
                prepare(session, "compact", options={"revision": revision})


@pytest.mark.slow
@pytest.mark.parametrize("version", OLD_TOO)
def test_compaction_review_counts_deleted_keys_and_space(tmp_path, monkeypatch, version):
    with cluster(tmp_path / "c", 1, version=version) as provider, console(provider, tmp_path) as session:
        url = ready(session, 1).rows[0].endpoint
        api = session.writer(session.state().leader_id)
        fill(provider, 6)
        for key in (
            b"/registry/secrets/a/1",
            b"/registry/secrets/a/2",
            b"/app/back",
            b"/etcdtui/x",
            b"/late",
        ):
            api.put(key, b"v", 10)
        api.delete(b"/registry/", 10, end=b"/registry0")
        api.delete(b"/app/back", 10)
        api.delete(b"/etcdtui/x", 10)
        api.delete(b"/late", 10)
        api.put(b"/app/back", b"again", 10)
        wait_until(lambda: (api.status(10).db_size_in_use or 0) > 6_000_000, "the writes are flushed")

        def review(action, **options):
            session.fresh(5)
            return "\n".join(note_lines(prepare(session, action, options=options)))

        text = review("compact", keep=2)
        assert "2 deleted keys can no longer be restored from history with undelete: secrets 2\n" in text
        assert "add --snapshot" in text
        assert "reclaim the space (about 5.6 MB)" in text
        assert "--snapshot" not in review("compact", revision=4)
        with monkeypatch.context() as patch:
            patch.setattr(history, "MAX_SCANNED_BYTES", 0)
            assert re.search("at least [34] deleted keys", review("compact", keep=0))

        raise_alarm(url, session.state().leader_id, "NOSPACE")
        wait_until(lambda: session.fresh(5).alarms, "the alarm")
        text = review("free-space")
        assert "3 deleted keys" in text
        # The estimate is the history plus the free pages, whose number depends on when etcd committed.
        estimate = float(re.search(r"space to reclaim: n1 about ([\d.]+) MB", text)[1])
        assert 5.6 <= estimate <= session.state().answers[0].db_size / 1e6 + 0.1
        plan = prepare(session, "free-space", options={"snapshot": True, "pause": 0})
        assert session.execute(plan).outcome is Outcome.REFUSED
        assert session.execute(plan, override=plan.cluster_name).outcome is Outcome.DONE
        with opened_file(plan.steps[0].args.path) as file:
            assert file.get(b"/late", plan.steps[1].args.revision - 2).value == b"v"


def test_single_member_defrag_requires_an_override(tmp_path: Path) -> None:
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        refused = do(session, "defrag", min_free_percent=0, min_free_bytes=0, pause=0.0)
        assert refused.outcome is Outcome.REFUSED
        assert refused.overridable
        assert "n1 is the only voter: no reads or writes" in refused.message
        done = do(session, "defrag-member", "n1", override=session.state().name, pause=0.0)
        assert done.outcome is Outcome.DONE, done.message


@pytest.mark.slow
def test_member_that_became_leader_transfers_leadership_before_defrag(tmp_path: Path) -> None:
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        plan = prepare(session, "defrag", options={"min_free_percent": 0, "min_free_bytes": 0, "pause": 0.0})
        first = session.state().label(plan.steps[0].args.member)
        assert do(session, "move-leader", first).outcome is Outcome.DONE
        messages: list[str] = []
        done = session.execute(plan, progress=lambda report: messages.append(report.text))
        assert done.outcome is Outcome.DONE, done.message
        assert any(f"{first} is now the leader: moving leadership to n" in text for text in messages)


@pytest.mark.slow
@pytest.mark.timeout(150)
@pytest.mark.parametrize(("version", "nodes"), [("3.4", 3), ("3.5", 1)])
def test_free_space_recovers_a_cluster_from_nospace(tmp_path: Path, version: str, nodes: int) -> None:
    with cluster(tmp_path / "c", nodes, version, QUOTA) as provider, console(provider, tmp_path) as session:
        ready(session, nodes)
        etcdctl(provider, "put", "color", "blue")
        with pytest.raises(UsageError, match="no NOSPACE alarm is raised"):
            prepare(session, "free-space")
        fill(provider, 40, until_full=True)
        wait_until(lambda: bool(session.fresh(3).alarms), "the alarm")
        # With the quota given, the guard can tell that disarming alone would not help.
        hasty = do(session, "disarm-alarm", quota=16_000_000)
        assert hasty.outcome is Outcome.REFUSED
        assert "etcd raises the alarm again" in hasty.message
        plan = prepare(session, "free-space", options={"pause": 0.5})
        name = session.state().name
        assert Plan.from_json(json.loads(json.dumps(plan.to_json()))) == plan
        if nodes == 1:
            assert session.execute(plan).overridable
        messages: list[str] = []
        override = name if nodes == 1 else None
        result = session.execute(
            plan, override=override, progress=lambda report: messages.append(report.text)
        )
        assert result.outcome is Outcome.DONE, result.message
        assert any("a write was acknowledged at revision" in text for text in messages)
        assert session.fresh(3).alarms == ()
        assert etcdctl(provider, "get", "color", "--print-value-only").strip() == "blue"
        assert etcdctl(provider, "get", "--prefix", "/etcdtui/probe") == ""
        assert max(s.db_size for s in session.fresh(3).answers) < 8_000_000
        lock = [line["result"] for line in session.audit.read() if line["phase"] == "lock"]
        assert any("the nodes are locked until the plan ends" in text for text in lock)


@pytest.mark.slow
def test_free_space_disarms_an_alarm_that_was_raised_after_planning(tmp_path: Path) -> None:
    with cluster(tmp_path / "c", 1, "3.5", QUOTA) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        fill(provider, 5)
        session.fresh(3)
        plan = prepare(session, "free-space", options={"before_alarm": True, "pause": 0.0})
        wait_until(lambda: fill(provider, 1, until_full=True) or session.fresh(3).alarms, "the alarm", 40)
        result = session.execute(plan, override=session.state().name)
        assert result.outcome is Outcome.DONE, result.message
        assert session.fresh(3).alarms == ()


@pytest.mark.timeout(120)
@pytest.mark.slow
def test_free_space_with_a_member_down_is_refused_before_it_compacts(tmp_path: Path) -> None:
    with cluster(tmp_path / "c", 3) as provider, console(provider, tmp_path) as session:
        ready(session)
        for value in ("old", "new"):
            etcdctl(provider, "put", "color", value)
        provider.lifecycle.plan_stop("n3", 30).run()
        wait_until(lambda: (state := session.fresh(3)).leader_row and len(state.answers) == 2, "a leader")
        result = session.execute(prepare(session, "free-space", options={"before_alarm": True}))
        assert result.outcome is Outcome.REFUSED and "n3" in result.message
        assert "old" in etcdctl(provider, "get", "color", "--rev=2")


@pytest.mark.timeout(120)
@pytest.mark.slow
def test_interrupted_free_space_can_be_resumed(tmp_path: Path) -> None:
    with cluster(tmp_path / "c", 3, "3.5", QUOTA) as provider, console(provider, tmp_path) as session:
        ready(session)
        fill(provider, 40, until_full=True)
        wait_until(lambda: bool(session.fresh(3).alarms), "the alarm")
        plan = prepare(session, "free-space", options={"pause": 0.5})
        cut_off(session, plan, 2)
        with console(provider, tmp_path) as later:
            ready(later)
            (left,) = later.changes.interrupted()
            result = later.execute(later.changes.resume(left))
            assert result.outcome is Outcome.DONE, result.message
            assert later.changes.interrupted() == ()
            assert later.fresh(3).alarms == ()


@pytest.mark.slow
@pytest.mark.parametrize("version", OLD_TOO)
def test_corrupt_alarm_is_disarmed_after_comparing_the_data(tmp_path: Path, version: str) -> None:
    with cluster(tmp_path / "c", 3, version) as provider, console(provider, tmp_path) as session:
        shot = ready(session)
        etcdctl(provider, "put", "color", "blue")
        # After its restart, n3 has forgotten the hash that the others keep from the compaction.
        etcdctl(provider, "compaction", "--physical", str(max(s.revision for s in session.fresh(3).answers)))
        provider.lifecycle.plan_stop("n3", 30).run()
        provider.lifecycle.plan_start("n3").run()
        ready(session)
        raise_alarm(provider.seeds()[0], shot.members[0].id, "CORRUPT")
        wait_until(lambda: bool(session.fresh(3).alarms), "the alarm")
        plan = prepare(session, "disarm-alarm")
        assert "CORRUPT" in note_lines(plan)[0]
        messages: list[str] = []
        result = session.execute(plan, progress=lambda report: messages.append(report.text))
        assert result.outcome is Outcome.DONE, result.message
        assert any("3 members hold the same data up to revision" in text for text in messages)
        assert session.fresh(3).alarms == ()


@pytest.mark.slow
def test_lagging_member_is_not_defragmented(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The lag is simulated. This does not prove that this etcd version corrupts a snapshot during defrag."""
    with cluster(tmp_path / "c", 3, DEBIAN) as provider, console(provider, tmp_path) as session:
        shot = ready(session)
        last = next(row for row in shot.voters if row.member_id != shot.leader_id)
        behind, dial = 500, session.writer

        def late(member: int) -> EtcdWriter:
            api = dial(member)
            if member != last.member_id:
                return api
            status = api.status

            def told(timeout: float) -> EndpointStatus:
                nonlocal behind
                found = status(timeout)
                behind = max(0, behind - 100)
                return replace(found, raft_applied_index=(found.raft_applied_index or 0) - behind)

            monkeypatch.setattr(api, "status", told)
            return api

        monkeypatch.setattr(session, "writer", late)
        monkeypatch.setattr(executors, "CATCH_UP_TIMEOUT", 0.0)
        plan = prepare(session, "defrag-member", last.name)
        assert any("can damage a member of etcd 3.4.23 that lags" in s for s in note_lines(plan))
        result = session.execute(plan)
        assert result.outcome is Outcome.FAILED
        assert f"{last.name} is catching up" in result.message
        monkeypatch.setattr(executors, "CATCH_UP_TIMEOUT", 30.0)
        result = session.execute(prepare(session, "defrag-member", last.name))
        assert result.outcome is Outcome.DONE, result.message
        assert behind == 0
        assert any("3 members hold the same data" in step.text for step in result.step_results)


@pytest.mark.slow
@pytest.mark.parametrize("version", OLD_TOO)
def test_snapshot_is_saved_with_progress_under_a_writer(tmp_path: Path, version: str) -> None:
    where = tmp_path / "saved"
    with cluster(tmp_path / "c", 3, version) as provider, console(provider, tmp_path) as session:
        ready(session)
        fill(provider, 4)
        with Writer(provider.seeds()) as writer:
            messages: list[str] = []
            result = do(session, "snapshot-save", told=messages, directory=str(where), keep=1)
            assert result.outcome is Outcome.DONE, result.message
            assert any(" of about " in text for text in messages), messages
            again = do(session, "snapshot-save", directory=str(where), keep=1)
            assert "deleted, beyond the last 1" in again.message
            tally = writer.verify()
        assert tally.lost == ()
        (file,) = where.glob("*.db")
        origin = json.loads(Path(f"{file}.json").read_text())
        assert origin["keys"] > 1
        assert origin["revision"] > 10
        # No lock was taken, so the snapshot contains no lock key that could block a restored cluster.
        assert not [line for line in session.audit.read() if line["phase"] == "lock"]


def test_read_only_console_can_only_save_snapshots(tmp_path: Path) -> None:
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path, read_only=True) as session:
        ready(session, 1)
        assert [action.id for action in session.actions()] == ["snapshot-save"]
        result = do(session, "snapshot-save", directory=str(tmp_path / "saved"))
        assert result.outcome is Outcome.DONE, result.message
        cancelled = threading.Event()
        cancelled.set()
        plan = prepare(session, "snapshot-save", options={"directory": str(tmp_path / "saved")})
        assert session.execute(plan, cancel=cancelled).outcome is Outcome.CANCELLED
