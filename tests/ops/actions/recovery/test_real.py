"""Tests snapshot restore and quorum recovery on real etcd, and verifies the data afterwards."""

import contextlib
import os
import re
import shutil
import signal
from dataclasses import replace
from pathlib import Path
from unittest.mock import Mock, patch

import pytest

from etcdtui.errors import EtcdError, NodeError, OutcomeUnknown, UsageError
from etcdtui.etcd.storage.wal import ENTRY, frame_of
from etcdtui.model.cluster import RunState
from etcdtui.model.releases.versions import Version, force_new_cluster_is_safe, parse_version
from etcdtui.model.state.membership import cluster_id, member_id
from etcdtui.model.wire import encode
from etcdtui.ops.arguments.recovery import REVISION_BUMP, ForceNewCluster, RestoreNode
from etcdtui.ops.engine.executors import EXECUTORS
from etcdtui.ops.engine.plan import Outcome, Plan, all_args
from etcdtui.providers.local.provider import LocalProvider
from etcdtui.providers.offline import sole_member
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.runtime.session import Session
from etcdtui.suggestions import Command
from tests.ops.actions.recovery.stores import NAME, saved, value
from tests.providers.local.support import etcdctl, node
from tests.support.consoles import cluster, console, cut_off, do, done, prepare, ready
from tests.support.notes import note_lines
from tests.support.tools import OLD_TOO, release
from tests.support.waiting import wait_until


def refusing(session: Session, plan: Plan) -> set[str]:
    return {verdict.check for verdict in session.verdicts(plan) if not verdict.ok}


@pytest.mark.timeout(120)
@pytest.mark.parametrize("version", OLD_TOO)
def test_snapshot_becomes_a_new_cluster_on_the_same_nodes(tmp_path: Path, version: str) -> None:
    with cluster(tmp_path / "c", 3, version) as provider, console(provider, tmp_path) as session:
        old = ready(session)
        file = saved(session, tmp_path / "saved")
        plan = prepare(session, "restore", options={"snapshot": file})
        assert Plan.from_json(plan.to_json()) == plan
        assert note_lines(plan)[0].startswith("writes after revision")
        assert ": 1 revision, the cluster is at" in note_lines(plan)[0]
        verdict = session.verdicts(plan)[0]
        assert not verdict.ok
        assert "restoring n1, n2 and n3 would leave 0 of 3 voters healthy" in verdict.reason
        assert session.execute(plan).outcome is Outcome.REFUSED
        result = session.execute(plan, override=NAME)
        assert result.outcome is Outcome.DONE, result.message
        assert "hold 1 key, the same as the snapshot" in result.message
        new = session.fresh(3)
        assert new.cluster_id == plan.founds != old.cluster_id
        assert {m.id for m in new.members}.isdisjoint(m.id for m in old.members)
        assert [value(provider, name) for name in ("n1", "n2", "n3")] == ["blue"] * 3
        assert min(status.revision for status in new.answers) > REVISION_BUMP
        assert len(list((tmp_path / "c" / "aside").iterdir())) == 3
        # The session continues with the new cluster, and no interrupted plan is left.
        assert session.changes.interrupted() == ()
        ready(session)
        assert do(session, "compact", keep=0).outcome is Outcome.DONE

        # The same bump would repeat the revisions since the first restore.
        again = prepare(session, "restore", options={"snapshot": file})
        assert {restore.bump for restore in all_args(again.steps, RestoreNode)} == {2 * REVISION_BUMP}
        assert refusing(session, again) == {"quorum-after-loss"}

        etcdctl(provider, "user", "add", "root:secret")
        etcdctl(provider, "auth", "enable")
        opening = prepare(session, "restore", options={"snapshot": file})
        assert "access-kept" in refusing(session, opening)
        # A profile of this kind has no login, so `auth-enable` is not offered.
        advice = [note for note in opening.notes if "no authentication" in note.text]
        assert len(advice) == 2 and all("`etcdctl auth enable`" in note.text for note in advice)
        assert Command("auth-enable") not in [note.command for note in opening.notes]


@pytest.mark.timeout(240)
@pytest.mark.parametrize(
    ("version", "cuts"), [("3.4", (7, 13)), pytest.param("3.5", (4, 10), marks=pytest.mark.long)]
)
def test_interrupted_restore_can_be_undone_or_resumed(
    tmp_path: Path, version: str, cuts: tuple[int, ...]
) -> None:
    """Steps: check, prepare, 3 x stop, 3 x archive, 3 x restore, 3 x start, wait, alarms, compare, count."""
    with cluster(tmp_path / "c", 3, version) as provider:
        with console(provider, tmp_path) as session:
            old = ready(session).cluster_id
            file = saved(session, tmp_path / "saved")
        for steps in cuts:
            with console(provider, tmp_path) as session:
                ready(session)
                cut_off(session, prepare(session, "restore", options={"snapshot": file}), steps, NAME)
            with console(provider, tmp_path) as later:
                wait_until(lambda s=later: bool(s.changes.interrupted()), "it is recognized")  # type: ignore[misc]
                result = later.execute(later.changes.undo(later.changes.interrupted()[0]))
                assert result.outcome is Outcome.DONE, f"after {steps}: {result.message}"
                assert ready(later).cluster_id == old
                assert value(provider, "n1") == "red"
        with console(provider, tmp_path) as session:
            ready(session)
            plan = prepare(session, "restore", options={"snapshot": file})
            cut_off(session, plan, 9, NAME)
        with console(provider, tmp_path) as later:
            wait_until(lambda: bool(later.changes.interrupted()), "it is recognized")
            result = later.execute(later.changes.resume(later.changes.interrupted()[0]))
            assert result.outcome is Outcome.DONE, result.message
            assert later.fresh(3).cluster_id == plan.founds
            assert [value(provider, name) for name in ("n1", "n2", "n3")] == ["blue"] * 3


@pytest.mark.timeout(90)
def test_node_that_restarted_during_an_interrupted_restore_is_stopped_again(tmp_path: Path) -> None:
    """The restore is interrupted after all nodes are stopped, and then one node's machine boots."""
    with cluster(tmp_path / "c", 3) as provider:
        with console(provider, tmp_path) as session:
            ready(session)
            file = saved(session, tmp_path / "saved")
            plan = prepare(session, "restore", options={"snapshot": file})
            cut_off(session, plan, 6, NAME)
        assert plan.steps[5].verb == "data.shelve"
        late = plan.steps[6].args.node
        provider.lifecycle.plan_start(late).run()
        with console(provider, tmp_path) as later:
            wait_until(lambda: bool(later.changes.interrupted()), "it is recognized")
            rest = later.changes.resume(later.changes.interrupted()[0])
            assert (rest.steps[0].verb, rest.steps[0].args.node) == ("node.stop", late)
            result = later.execute(rest)
            assert result.outcome is Outcome.DONE, result.message
            assert later.fresh(3).cluster_id == plan.founds
            assert [value(provider, name) for name in ("n1", "n2", "n3")] == ["blue"] * 3


@pytest.mark.timeout(90)
def test_cluster_with_no_responding_member_is_restored(tmp_path: Path) -> None:
    with cluster(tmp_path / "c", 3) as provider:
        with console(provider, tmp_path) as session:
            ready(session)
            file = saved(session, tmp_path / "saved")
        for name in provider.node_names():
            provider.lifecycle.plan_kill(name).run()
        shutil.rmtree(tmp_path / "c" / "n2")
        with console(provider, tmp_path) as session:
            plan = prepare(session, "restore", options={"snapshot": file, "revision_bump": 0})
            assert "the cluster is at" in note_lines(plan)[0]
            held = {line.partition(": ")[0]: line for line in note_lines(plan)[1:4]}
            assert held["n2"].endswith("holds no data") and held["n1"].startswith("n1: revision"), held
            assert "the member list could not be read" in session.execute(plan).message
            result = session.execute(plan, override=NAME)
            assert result.outcome is Outcome.DONE, result.message
            assert value(provider, "n2") == "blue"


def test_restore_refuses_a_damaged_or_changed_file(tmp_path: Path) -> None:
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        file = Path(saved(session, tmp_path / "saved"))
        torn = tmp_path / "torn.db"
        torn.write_bytes(file.read_bytes()[:-512])
        with pytest.raises(Exception, match=r"torn\.db: (damaged|incomplete)"):
            prepare(session, "restore", options={"snapshot": str(torn)})
        plan = prepare(session, "restore", options={"snapshot": str(file)})
        other = replace(plan, steps=(plan.steps[0].with_fields(sha256="0"),))
        assert "the file has changed since the plan was made" in session.execute(other, override=NAME).message


def test_restore_proposes_no_snapshot_of_another_cluster_with_the_same_name(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "data"))

    def proposed(session: Session) -> str:
        return session.prompts("restore", None)[0].proposal

    with cluster(tmp_path / "ours", 1) as ours, console(ours, tmp_path) as session:
        ready(session, 1)
        assert do(session, "snapshot-save").outcome is Outcome.DONE
        (file,) = (tmp_path / "data").rglob("*.db")
        assert proposed(session) == str(file)
        with cluster(tmp_path / "theirs", 1) as theirs, console(theirs, tmp_path) as other:
            assert ready(other, 1).name == session.state().name
            assert proposed(other) == ""


@pytest.mark.parametrize("version", OLD_TOO)
def test_computed_ids_match_those_of_etcd(tmp_path: Path, version: str) -> None:
    with cluster(tmp_path / "c", 3, version) as provider, console(provider, tmp_path) as session:
        shot = ready(session)
        token = provider._cluster.spec.token
        ids = {member_id(m.peer_urls, token) for m in shot.members}
        assert ids == {m.id for m in shot.members}
        assert cluster_id(ids) == shot.cluster_id


def lose_two(provider: LocalProvider, root: Path, *, data: bool) -> None:
    for name in ("n2", "n3"):
        provider.lifecycle.plan_kill(name).run()
        if data:
            shutil.rmtree(root / name)


@pytest.mark.timeout(120)
@pytest.mark.parametrize("version", OLD_TOO)
def test_cluster_is_recovered_from_its_survivor(tmp_path: Path, version: str) -> None:
    with cluster(tmp_path / "c", 3, version) as provider, console(provider, tmp_path) as session:
        old = ready(session)
        etcdctl(provider, "put", "color", "blue")
        for number in range(3):
            etcdctl(provider, "put", "later", str(number))
        assert value(provider, "n1") == "blue"
        whole = prepare(session, "recover-quorum", options={"node": "n1"})
        assert "the cluster has its quorum" in session.execute(whole, override=NAME).message
        lose_two(provider, tmp_path / "c", data=True)
        wait_until(lambda: len(session.fresh(3).answers) == 1, "two are gone")
        with pytest.raises(NodeError, match=r"n2: .*/n2 holds no data \(choose another node\)"):
            prepare(session, "recover-quorum", options={"node": "n2"})
        plan = prepare(session, "recover-quorum")
        # The other nodes' data is archived before the survivor's is rewritten.
        assert [(step.verb, step.args.stored().get("node")) for step in plan.steps] == [
            ("node.stop", "n1"), ("data.shelve", "n2"), ("data.shelve", "n3"),
            ("data.shelve", "n1"), ("data.copy", "n1"), ("node.start", "n1"),
            ("wait", None), ("alarm.clear", None), ("write.prove", None),
        ]  # fmt: skip
        # The others are empty, so there is no advice to start them that would need an override.
        result = session.execute(plan)
        assert result.outcome is Outcome.DONE, result.message
        new = session.fresh(3)
        assert [m.name for m in new.members] == ["n1"]
        assert new.cluster_id == old.cluster_id
        assert value(provider, "n1") == "blue"
        # An emptied node has no cluster to join, and must not bootstrap its own.
        with pytest.raises(NodeError):
            provider.lifecycle.plan_start("n2").run()
            wait_until(lambda: node(provider, "n2").run_state is not RunState.RUNNING, "it ends")
            raise NodeError(node(provider, "n2").detail)
        provider.provisioning.plan_archive_old_data("n2").run()
        grow(provider, "n2")
        assert value(provider, "n2") == "blue"


def written(provider: LocalProvider, name: str) -> int:
    """Return the revision on a running member's disk; 0 if a concurrent write makes it look damaged."""
    with contextlib.suppress(NodeError):
        return provider.inspector.inspect_data(name).revision
    return 0


@pytest.mark.timeout(120)
@pytest.mark.parametrize("version", OLD_TOO)
def test_members_that_join_after_a_recovery_have_every_key(tmp_path: Path, version: str) -> None:
    """Older etcd versions truncate the survivor's log behind its database, and new members replay
    that log.
    """
    with cluster(tmp_path / "c", 3, version) as provider, console(provider, tmp_path) as session:
        ready(session)
        for number in range(3):
            etcdctl(provider, "put", f"key{number}", "x")
        # The database has all writes on disk, but the log does not yet mark the last one as committed.
        wait_until(lambda: written(provider, "n3") == 4, "n3 has written them")
        for name in provider.node_names():
            provider.lifecycle.plan_kill(name).run()
        for name in ("n1", "n2"):
            shutil.rmtree(tmp_path / "c" / name)
        old = provider.inspector.inspect_data("n3").cluster_id
        done(do(session, "recover-quorum", "n3", override=NAME))
        assert ready(session, 1).cluster_id == old
        # The revision is bumped, so watchers that saw a later revision still receive new events.
        assert session.state().answers[0].revision > REVISION_BUMP
        result = do(session, "scale", voters=3)
        assert "3 members hold the same data" in done(result).message
        for name in provider.node_names():
            assert [value(provider, name, f"key{number}".encode()) for number in range(3)] == ["x"] * 3


@pytest.mark.timeout(120)
def test_recovery_from_an_older_node_needs_consent_to_the_loss(tmp_path: Path) -> None:
    with cluster(tmp_path / "c", 3) as provider, console(provider, tmp_path) as session:
        ready(session)
        done(do(session, "stop-node", "n3"))
        etcdctl(provider, "put", "color", "blue")
        assert value(provider, "n1") == "blue"
        for name in ("n1", "n2"):
            provider.lifecycle.plan_kill(name).run()
        shutil.rmtree(tmp_path / "c/n2")

        def losses(name: str) -> list[str]:
            plan = prepare(session, "recover-quorum", options={"node": name})
            return [verdict.reason for verdict in session.verdicts(plan) if verdict.loses_data]

        assert losses("n3") == [
            "n1 has 1 write that n3 lacks, which would be lost: to keep them, recover from n1"
        ]
        assert not losses("n1")


def append_torn_entry(node_dir, data):
    """Append an entry to the WAL as a power failure leaves it: one of its sectors was never written."""
    entry = encode((2, data.raft_term), (3, data.raft_index + 1), (4, b"x" * 3000))
    frame = bytearray(frame_of(ENTRY, entry, checksum=1))
    sector = 1024 - data.commit.offset % 512
    frame[sector : sector + 512] = bytes(512)
    with next(node_dir.glob(f"**/member/{data.commit.file}")).open("r+b") as wal:
        wal.seek(data.commit.offset)
        wal.write(frame)


@pytest.mark.timeout(120)
@pytest.mark.parametrize("torn", [False, True], ids=["whole", "torn"])
@pytest.mark.parametrize("version", OLD_TOO)
def test_recovery_keeps_entries_that_the_survivor_has_not_committed(tmp_path, version, torn) -> None:
    """A leader without followers stores a write but cannot commit it, as if it had died just before."""
    with cluster(tmp_path / "c", 3, version) as provider, console(provider, tmp_path) as session:
        leader = ready(session).leader_row.name
        others = [name for name in provider.node_names() if name != leader]
        api = provider.dial(node(provider, leader).client_urls[0])
        api.put(b"color", b"blue", 20)
        for pid in [node(provider, name).pid for name in others]:
            os.kill(pid, signal.SIGKILL)
        with contextlib.closing(api), pytest.raises(EtcdError):
            api.put(b"color", b"green", 1)
        provider.lifecycle.plan_kill(leader).run()
        for name in others:
            shutil.rmtree(tmp_path / "c" / name)
        data = provider.inspector.inspect_data(leader)
        if data.raft_index == data.committed:
            pytest.skip("the leader stepped down before the write reached it")
        if torn:
            append_torn_entry(tmp_path / "c" / leader, data)
        done(do(session, "recover-quorum", leader, override=NAME))
        assert value(provider, leader) == "green"


@pytest.mark.timeout(120)
@pytest.mark.parametrize("version", OLD_TOO)
def test_survivor_with_a_truncated_wal_is_recovered(tmp_path: Path, version: str) -> None:
    """A leader can apply writes that its peers have stored before its own log is on disk."""
    with cluster(tmp_path / "c", 3, version) as provider, console(provider, tmp_path) as session:
        ready(session)
        log = tmp_path / "c/n3/member/wal"
        shutil.copytree(log, tmp_path / "earlier")
        for number in range(9):
            etcdctl(provider, "put", f"key{number}", "x")
        wait_until(lambda: written(provider, "n3") == 10, "n3 has written them")
        for name in provider.node_names():
            provider.lifecycle.plan_kill(name).run()
        for path in (log, tmp_path / "c/n1", tmp_path / "c/n2"):
            shutil.rmtree(path)
        shutil.copytree(tmp_path / "earlier", log)
        assert provider.inspector.inspect_data("n3").ahead
        done(do(session, "recover-quorum", "n3", override=NAME))
        assert [value(provider, "n3", f"key{number}".encode()) for number in range(9)] == ["x"] * 9


@pytest.mark.timeout(120)
@pytest.mark.parametrize("version", OLD_TOO)
def test_cluster_whose_members_have_changed_is_recovered(tmp_path: Path, version: str) -> None:
    """The old cluster ID is only kept if the added member is rejected as removed."""
    same = force_new_cluster_is_safe(parse_version(release(version)) or Version())
    with cluster(tmp_path / "c", 1, version) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        done(do(session, "scale", voters=2))
        old = ready(session, 2).cluster_id
        etcdctl(provider, "put", "color", "blue")
        etcdctl(provider, "put", "later", "1")
        assert value(provider, "n1") == "blue"
        provider.lifecycle.plan_kill("n2").run()
        wait_until(lambda: len(session.fresh(3).answers) == 1, "one is gone")
        before = provider.inspector.inspect_data("n1")
        plan = prepare(session, "recover-quorum", options={"node": "n1"})
        assert (
            any(text.startswith("afterwards the cluster has the same ID") for text in note_lines(plan))
            == same
        )
        done(session.execute(plan, override=NAME))
        new = ready(session, 1).cluster_id
        assert (new == old) == same and plan.founds == (None if same else new)
        assert value(provider, "n1") == "blue"
        assert session.fresh(3).answers[0].revision > REVISION_BUMP
        if same:
            assert [member.id for member in session.state().members] == [before.member_id]
            assert {member for member, _ in before.peers} <= {
                before.member_id,
                *provider.inspector.inspect_data("n1").removed,
            }
        provider.lifecycle.plan_stop("n1", 10).run()
        wait_until(lambda: not session.fresh(3).answers, "it is down")
        done(do(session, "start-node", "n1"))
        assert ready(session, 1).cluster_id == new
        assert "2 members hold the same data" in done(do(session, "scale", voters=2)).message


@pytest.mark.timeout(120)
def test_recovery_started_by_an_older_version_is_resumed(tmp_path: Path) -> None:
    """That version copied the data unchanged, and would next start etcd with ``--force-new-cluster``."""
    with cluster(tmp_path / "c", 3) as provider, console(provider, tmp_path) as session:
        ready(session)
        etcdctl(provider, "put", "color", "blue")
        lose_two(provider, tmp_path / "c", data=False)
        wait_until(lambda: len(session.fresh(3).answers) == 1, "two are gone")
        plan = prepare(session, "recover-quorum", options={"node": "n1"})
        start = next(step for step in plan.steps if step.verb == "node.start")
        force = replace(start, args=ForceNewCluster(start.node), undo=start.undo)
        plan = replace(plan, steps=tuple(force if step is start else step for step in plan.steps))
        cut_off(session, plan, plan.steps.index(force), NAME)
        data, archived = tmp_path / "c/n1", tmp_path / f"c/aside/n1-{plan.id}/n1"
        shutil.rmtree(data)
        shutil.copytree(archived, data)
        assert provider.inspector.inspect_data("n1").members == 3
        (left,) = session.changes.interrupted()
        done(session.execute(session.changes.resume(left), override=NAME))
        assert [member.name for member in session.fresh(3).members] == ["n1"]
        assert value(provider, "n1") == "blue"


def serves(provider: LocalProvider, name: str) -> bool:
    """Return whether the member serves linearizable reads. It learns of its promotion after the leader."""
    try:
        value(provider, name)
    except EtcdError:
        return False
    return True


def grow(provider: LocalProvider, name: str) -> None:
    """Add a member on a node whose data was archived, as scaling up would."""
    place = node(provider, name)
    api = provider.dial(node(provider, "n1").client_urls[0])
    try:
        added = api.member_add(place.peer_urls, 5, learner=True)
        members = {"n1": node(provider, "n1").peer_urls[0], name: place.peer_urls[0]}
        provider.provisioning.plan_prepare(
            NewNode(name, place.peer_urls[0], place.client_urls[0]), members
        ).run()
        provider.lifecycle.plan_start(name).run()

        def promoted() -> bool:
            try:
                api.member_promote(added.id, 5)
            except EtcdError:
                return False
            return True

        wait_until(promoted, "it is promoted", 30)
        wait_until(lambda: serves(provider, name), "it knows of it itself")
    finally:
        api.close()


@pytest.mark.timeout(120)
def test_recovery_can_be_undone_only_until_clients_may_write(tmp_path: Path) -> None:
    with cluster(tmp_path / "c", 3) as provider:
        with console(provider, tmp_path) as session:
            ready(session)
            etcdctl(provider, "put", "color", "blue")
            etcdctl(provider, "put", "later", "1")
            assert value(provider, "n1") == "blue"
            lose_two(provider, tmp_path / "c", data=False)
            wait_until(lambda: len(session.fresh(3).answers) == 1, "two are gone")
            cut_off(session, prepare(session, "recover-quorum", options={"node": "n1"}), 6, NAME)
        with console(provider, tmp_path) as later:
            wait_until(lambda: bool(later.changes.interrupted()), "it is recognized")
            # The survivor already runs alone at this point, but still gets its old data back.
            result = later.execute(later.changes.undo(later.changes.interrupted()[0]), override=NAME)
            assert result.outcome is Outcome.DONE, result.message
            for name in ("n2", "n3"):
                provider.lifecycle.plan_start(name).run()
            ready(later)
            assert value(provider, "n3") == "blue"
            lose_two(provider, tmp_path / "c", data=False)
            wait_until(lambda: len(later.fresh(3).answers) == 1, "two are gone")
            with patch.dict(EXECUTORS, {"write.prove": Mock(side_effect=OutcomeUnknown("no answer"))}):
                plan = prepare(later, "recover-quorum", options={"node": "n1"})
                assert later.execute(plan, override=NAME).outcome is Outcome.UNKNOWN
        with console(provider, tmp_path) as last:
            wait_until(lambda: bool(last.changes.interrupted()), "it is recognized")
            (left,) = last.changes.interrupted()
            with pytest.raises(UsageError, match="cannot undo: 'verify that writes succeed' is irreversible"):
                last.changes.undo(left)
            result = last.execute(last.changes.resume(left))
            assert result.outcome is Outcome.DONE, result.message
            assert [m.name for m in last.fresh(3).members] == ["n1"]
            assert value(provider, "n1") == "blue"


@pytest.mark.timeout(90)
def test_failed_recovery_restarts_the_survivor_and_leaves_the_others_untouched(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with cluster(tmp_path / "c", 3) as provider, console(provider, tmp_path) as session:
        ready(session)
        etcdctl(provider, "put", "color", "blue")
        lose_two(provider, tmp_path / "c", data=False)
        wait_until(lambda: len(session.fresh(3).answers) == 1, "two are gone")
        other = sole_member.SCRIPT.replace("--force-new-cluster", "--no-such-flag")
        monkeypatch.setattr(sole_member, "SCRIPT", other)
        result = session.execute(prepare(session, "recover-quorum", options={"node": "n1"}), override=NAME)
        assert result.outcome is Outcome.FAILED
        assert "no-such-flag" in result.message
        assert result.message.endswith("; everything was undone")
        assert session.changes.interrupted() == ()
        assert node(provider, "n1").run_state is RunState.RUNNING
        for name in ("n2", "n3"):
            provider.lifecycle.plan_start(name).run()
        ready(session)
        assert {value(provider, name) for name in ("n1", "n2", "n3")} == {"blue"}


@pytest.mark.timeout(90)
@pytest.mark.parametrize("seen", [True, False])
def test_damaged_survivor_database_leaves_the_others_intact(tmp_path: Path, seen: bool) -> None:
    """A damaged header is detected during planning. A damaged data page is detected when etcd reads it."""
    with cluster(tmp_path / "c", 3) as provider, console(provider, tmp_path) as session:
        ready(session)
        with contextlib.closing(provider.dial(node(provider, "n1").client_urls[0])) as api:
            for number in range(300):
                api.put(f"key{number}".encode(), b"x" * 1000, 5)
        for name in provider.node_names():
            provider.lifecycle.plan_stop(name, 10).run()
        wait_until(lambda: not session.fresh(3).answers, "all are down")
        file = tmp_path / "c/n1/member/snap/db"
        pages = [0] if seen else [at.start() // 4096 for at in re.finditer(b"key5", file.read_bytes())]
        with file.open("r+b") as stream:
            for page in pages:
                stream.seek(page * 4096)
                stream.write(b"\x55" * (200 * 4096 if seen else 16))
        if seen:
            with pytest.raises(NodeError, match=r"n1: .* is damaged"):
                prepare(session, "recover-quorum", options={"node": "n1"})
        else:
            plan = prepare(session, "recover-quorum", options={"node": "n1"})
            result = session.execute(plan, override=NAME)
            assert result.outcome is Outcome.FAILED, result.message
            assert result.message.endswith("everything was undone"), result.message
        for name in ("n2", "n3"):
            provider.lifecycle.plan_start(name).run()
        wait_until(lambda: len(session.fresh(3).answers) >= 2, "the others serve")
        assert value(provider, "n2", b"key299") == "x" * 1000
