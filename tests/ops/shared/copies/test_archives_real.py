"""Archives get their answer from the plan that makes them, on real etcd."""

import contextlib
import os
import shutil
from pathlib import Path

import pytest

from etcdtui import paths
from etcdtui.errors import ProviderError
from etcdtui.model.copies import Proof
from etcdtui.model.findings.codes import Code
from etcdtui.model.leftovers import ARCHIVE, NOTE_FILE
from etcdtui.ops.engine.plan import Outcome
from etcdtui.ops.shared.cleanup.survey import survey
from etcdtui.ops.shared.copies.notes import read_note, stored_note
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.ops.shared.copies.restored import was_restored_from
from etcdtui.ops.shared.interrupted.intent import CLOSE
from tests.ops.actions.recovery.stores import NAME, value
from tests.ops.shared.copies.by_hand import command_of, loses, losses, put, restore_by_hand, run_by_hand
from tests.providers.local.support import etcdctl, node
from tests.support.consoles import cluster, console, cut_off, do, done, prepare, ready
from tests.support.tools import CURRENT, OLD
from tests.support.waiting import wait_until

pytestmark = pytest.mark.timeout(240)
VERSIONS = [CURRENT, pytest.param(OLD, marks=pytest.mark.long, id="old")]


def archives(session):
    found = survey(session.provider, session.settled(fresh=True))
    return [leftover for leftover in found.leftovers if leftover.kind is ARCHIVE]


def phrases(session):
    return {archive.node: archive.writes for archive in archives(session) if archive.stamp}


def snapshot_of(session, folder):
    done(do(session, "snapshot-save", directory=str(folder)))
    return str(next(folder.glob("*.db")))


def compact(session):
    done(do(session, "compact", override=NAME, revision=session.fresh(20).answers[0].revision))


def purge_wal(provider, name, key):
    """Make etcd begin a second WAL file, and delete the first as etcd would after 30 seconds."""
    wal = provider.directory / name / "member/wal"
    with contextlib.closing(provider.dial(node(provider, name).client_urls[0])) as api:
        while len(list(wal.glob("*.wal"))) < 2:
            api.put_if(key, b"x" * 1_400_000, 1, 20)
    min(wal.glob("*.wal")).unlink()


@pytest.mark.parametrize("version", VERSIONS)
@pytest.mark.slow
def test_harmless_archive_goes_after_the_evidence_is_gone(tmp_path, version):
    with cluster(tmp_path / "c", 2, version) as provider, console(provider, tmp_path) as session:
        ready(session, 2)
        put(provider, "n1", "heartbeat", 2, b"1")
        done(do(session, "remove-member", "n2"))
        assert phrases(session) == {"n2": "no writes of its own"}

        put(provider, "n1", "heartbeat", 2, b"2")
        compact(session)
        purge_wal(provider, "n1", b"never")
        (archive,) = archives(session)

        # The answer counts only for the files that were compared.
        database = Path(archive.data_dir, "member/snap/db")
        before = database.stat()
        database.touch()
        loses(do(session, "cleanup", remove="archive"), "may have writes that the cluster lacks")
        os.utime(database, ns=(before.st_atime_ns, before.st_mtime_ns))

        done(do(session, "cleanup", remove="archive"))
        assert not archives(session)


@pytest.mark.parametrize("version", VERSIONS)
def test_archive_keeps_the_only_copy_of_deleted_keys(tmp_path, version):
    with cluster(tmp_path / "c", 1, version) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        put(provider, "n1", "orders", 3)
        snapshot = snapshot_of(session, tmp_path / "saved")
        put(provider, "n1", "users", 20)
        etcdctl(provider, "del", "--prefix", "users/")
        done(do(session, "restore", override=NAME, snapshot=snapshot))
        loses(do(session, "cleanup", remove="archive"), "has 21 revisions that the restore of")

        # As an earlier release has left it.
        (archive,) = archives(session)
        Path(archive.data_dir, NOTE_FILE).unlink()
        loses(do(session, "cleanup", remove="archive"), "that the cluster lacks")


@pytest.mark.parametrize("version", VERSIONS)
@pytest.mark.slow
def test_archive_keeps_the_only_copy_of_a_user(tmp_path, version):
    """The members of etcd 3.4 store different hashes of one password."""
    with cluster(tmp_path / "c", 2, version) as provider, console(provider, tmp_path) as session:
        ready(session, 2)
        etcdctl(provider, "user", "add", "shop:secret")
        etcdctl(provider, "role", "add", "orders")
        snapshot = snapshot_of(session, tmp_path / "saved")
        done(do(session, "restore", override=NAME, snapshot=snapshot))
        done(do(session, "cleanup", remove="archive"))

        etcdctl(provider, "user", "add", "billing:secret")
        done(do(session, "restore", override=NAME, snapshot=snapshot))
        loses(do(session, "cleanup", remove="archive"), "has changes of users or roles that the restore of")

        for archive in archives(session):
            Path(archive.data_dir, NOTE_FILE).unlink()
        loses(
            do(session, "cleanup", remove="archive"), "has changes of users or roles that the cluster lacks"
        )

        # Whoever fetches only the key would lose the user.
        done(
            session.execute(prepare(session, "cleanup", options={"remove": "archive"}), accept_data_loss=True)
        )
        etcdctl(provider, "user", "add", "billing:secret")
        etcdctl(provider, "put", "later", "v")
        done(do(session, "restore", override=NAME, snapshot=snapshot))
        loses(do(session, "cleanup", remove="archive"), "has 1 revision and changes of users or roles that")


@pytest.mark.slow
def test_answer_is_stored_if_the_archive_cannot_be_closed(tmp_path, monkeypatch):
    """In Kubernetes, closing it deletes a helper pod."""
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        put(provider, "n1", "orders", 3)
        snapshot = snapshot_of(session, tmp_path / "saved")
        open_archive = type(provider.leftovers).open_archive
        failures = []

        @contextlib.contextmanager
        def fail_to_close(part, name, data_dir):
            with open_archive(part, name, data_dir) as files:
                yield files
            failures.append(name)
            raise ProviderError("the helper pod cannot be deleted")

        with monkeypatch.context() as patch:
            patch.setattr(type(provider.leftovers), "open_archive", fail_to_close)
            done(do(session, "restore", override=NAME, snapshot=snapshot))

        (archive,) = archives(session)
        assert failures == ["n1"]
        assert read_note(archive).proof is Proof.ALL_KEYS


@pytest.mark.parametrize("version", VERSIONS)
@pytest.mark.slow
def test_restore_is_done_only_with_the_reviewed_snapshot(tmp_path, version):
    with cluster(tmp_path / "c", 1, version) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        put(provider, "n1", "orders", 3)
        older = snapshot_of(session, tmp_path / "older")
        etcdctl(provider, "del", "orders/0")
        newer = snapshot_of(session, tmp_path / "newer")

        def sources():
            reader = CopyReader(provider, ready(session, 1))
            return [snapshot for snapshot in (older, newer) if was_restored_from(Path(snapshot), reader)]

        assert sources() == []
        for snapshot in (older, newer):
            done(do(session, "restore", override=NAME, snapshot=snapshot))
            put(provider, "n1", "later", 2)
            assert sources() == [snapshot]


@pytest.mark.parametrize("is_restored", [True, pytest.param(False, marks=pytest.mark.long)])
@pytest.mark.slow
def test_recovery_is_done_only_if_the_cluster_has_the_old_data(tmp_path, is_restored):
    with cluster(tmp_path / "c", 2) as provider, console(provider, tmp_path) as session:
        ready(session, 2)
        commands = {name: command_of(provider, name) for name in provider.node_names()}
        snapshot = snapshot_of(session, tmp_path / "saved")
        put(provider, "n1", "orders", 3)
        provider.lifecycle.plan_stop("n2", 20).run()
        wait_until(lambda: session.fresh(3).leader_id is None, "the quorum is lost")
        plan = prepare(session, "recover-quorum", options={"node": "n1"})
        cut_off(session, plan, [step.verb for step in plan.steps].index("data.shelve"), NAME)

        for name, command in commands.items():
            if is_restored:
                restore_by_hand(command, snapshot, CURRENT)
            provider._cluster.node(name).start(command, node(provider, name).etcd_version)
        ready(session, 2)
        put(provider, "n1", "later", 9)
        ready(session, 2)
        assert (session.resume(*session.interrupted()).action == CLOSE) is not is_restored


@pytest.mark.slow
def test_harmless_archive_is_compared_again_after_a_restore(tmp_path):
    with cluster(tmp_path / "c", 2) as provider, console(provider, tmp_path) as session:
        ready(session, 2)
        put(provider, "n1", "orders", 1, b"old")
        snapshot = snapshot_of(session, tmp_path / "saved")
        put(provider, "n1", "orders", 1, b"new")
        assert value(provider, "n2", b"orders/0") == "new"
        done(do(session, "remove-member", "n2"))
        (archive,) = archives(session)
        assert stored_note(archive).proof is Proof.SAME_ENTRY

        done(do(session, "restore", override=NAME, snapshot=snapshot))
        # A revision bump hides the number of lost revisions.
        writes = "writes" if provider.data.can_bump("n1") else "1 revision"
        loses(do(session, "cleanup", remove=archive.id), f"has {writes} that the cluster lacks")


@pytest.mark.slow
def test_archive_of_a_damaged_member_is_covered_by_raft(tmp_path):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        put(provider, "n1", "orders", 2)
        provider.lifecycle.plan_stop("n3", 20).run()
        (tmp_path / "c/n3/member/snap/db").write_bytes(b"damaged")
        ready(session, answering=2)

        plan = prepare(session, "replace-member", "n3")
        cut_off(session, plan, len(plan.steps) - 1)
        done(session.execute(session.resume(*session.interrupted())))
        assert [stored_note(archive).proof for archive in archives(session)] == [Proof.RAFT]
        done(do(session, "cleanup", remove="archive"))


@pytest.mark.parametrize("version", VERSIONS)
def test_old_members_rejoin_after_our_recovery_and_going_back_needs_consent(tmp_path, version):
    with cluster(tmp_path / "c", 3, version) as provider, console(provider, tmp_path) as session:
        ready(session)
        put(provider, "n1", "early", 2)
        provider.lifecycle.plan_stop("n1", 20).run()
        ready(session, answering=2)
        put(provider, "n2", "late", 1)
        assert value(provider, "n3", b"late/0") == "x"
        for name in ("n2", "n3"):
            provider.lifecycle.plan_stop(name, 20).run()
            shutil.move(tmp_path / "c" / name, tmp_path / name)

        done(do(session, "recover-quorum", override=NAME, node="n1"))
        assert phrases(session)["n1"] == "no writes of its own"
        put(provider, "n1", "orders", 60)
        for name in ("n2", "n3"):
            shutil.rmtree(tmp_path / "c" / name, ignore_errors=True)
            shutil.move(tmp_path / name, tmp_path / "c" / name)

        ready(session, 1)
        findings = session.diagnosis.run().findings
        assert Code.NEWER_DATA_ELSEWHERE not in {finding.code for finding in findings}
        assert {f.remedy for f in findings if f.code is Code.NODE_WITHOUT_MEMBER} == {"replace-member"}
        done(do(session, "stop-all", override=NAME))
        with console(provider, tmp_path / "later") as later:
            going_back = prepare(later, "recover-quorum", options={"node": "n2"})
            loses(later.execute(going_back, override=NAME), "n1 has 60 revisions that n2 lacks")

        done(do(session, "start-node", "n1"))
        ready(session, 1)
        plan = prepare(session, "replace-member", "n2")
        assert losses(plan) == [
            "n2 has 1 write that the cluster lacks, and the cluster has 60 revisions that n2 lacks"
        ]
        done(session.execute(plan))
        assert value(provider, "n2", b"orders/59") == "x"
        assert phrases(session)["n2"].startswith("1 write that the cluster lacked on")
        assert do(session, "cleanup", remove="archive").outcome is Outcome.REFUSED


@pytest.mark.slow
def test_repeated_value_hides_no_loss_and_consent_is_asked_once(tmp_path):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        command = command_of(provider, "n1")
        put(provider, "n1", "health", 1, b"ok")
        provider.lifecycle.plan_stop("n1", 20).run()
        ready(session, answering=2)
        put(provider, "n2", "orders", 20)
        put(provider, "n2", "health", 1, b"ok")
        assert value(provider, "n3", b"orders/19") == "x"
        for name in ("n2", "n3"):
            provider.lifecycle.plan_stop(name, 20).run()

        with run_by_hand(provider, "n1", [*command, "--force-new-cluster"]):
            for _ in range(30):
                put(provider, "n1", "health", 1, b"ok")
            ready(session, 1)
            plan = prepare(session, "replace-member", "n2")
            both = "n2 has 21 writes that the cluster lacks, and the cluster has 30 writes that n2 lacks"
            assert losses(plan) == [both]
            loses(session.execute(plan), "`etcdtui undelete PREFIX --from /")
            (finding,) = (f for f in session.diagnosis.run().findings if f.code is Code.NEWER_DATA_ELSEWHERE)
            assert finding.manual[0].startswith("keep the serving cluster")

            cut_off(session, prepare(session, "replace-member", "n2"), 0, accept_data_loss=True)
            assert not prepare(session, "replace-member", "n2").refusals
            assert not prepare(session, "replace-member", "n3").refusals


@pytest.mark.slow
def test_damaged_data_of_a_member_that_never_started_here_is_unknown(tmp_path):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        commands = {name: command_of(provider, name) for name in ("n1", "n2")}
        snapshot = snapshot_of(session, tmp_path / "saved")
        put(provider, "n3", "orders", 3)
        for name in provider.node_names():
            provider.lifecycle.plan_stop(name, 20).run()
        (tmp_path / "c/n3/member/snap/db").write_bytes(b"damaged")
        for name, command in commands.items():
            restore_by_hand(command, snapshot, CURRENT)
            provider._cluster.node(name).start(command, node(provider, name).etcd_version)
        ready(session, answering=2)

        done(session.execute(prepare(session, "replace-member", "n3"), override=NAME, accept_data_loss=True))
        loses(do(session, "cleanup", remove="archive"), "may have writes that the cluster lacks")


@pytest.mark.slow
def test_recovery_under_the_same_id_judges_older_archives_again(tmp_path):
    with cluster(tmp_path / "c") as provider, console(provider, tmp_path) as session:
        ready(session)
        put(provider, "n1", "early", 1)
        provider.lifecycle.plan_stop("n1", 20).run()
        ready(session, answering=2)
        put(provider, "n2", "orders", 5)
        assert value(provider, "n3", b"orders/4") == "x"
        shutil.copytree(tmp_path / "c/n1", tmp_path / "lagging")
        provider.lifecycle.plan_start("n1").run()
        ready(session)
        done(do(session, "remove-member", "n3"))
        (removed,) = archives(session)
        assert removed.is_harmless

        for name in ("n1", "n2"):
            provider.lifecycle.plan_stop(name, 20).run()
            shutil.rmtree(tmp_path / "c" / name)
        shutil.move(tmp_path / "lagging", tmp_path / "c/n1")
        with console(provider, tmp_path / "later") as later:
            done(later.execute(prepare(later, "recover-quorum", options={"node": "n1"}), override=NAME))
            assert phrases(later)["n3"].startswith("5 writes that the cluster lacked")


@pytest.mark.slow
def test_recovered_member_is_named_if_the_old_members_serve_instead(tmp_path):
    """The old raft log is longer and older than the recovered one, so no position reveals the copy."""
    with cluster(tmp_path / "c") as provider:
        with console(provider, tmp_path) as session:
            ready(session)
            commands = {name: command_of(provider, name) for name in ("n2", "n3")}
            put(provider, "n1", "early", 100)
            for name in commands:
                provider.lifecycle.plan_stop(name, 20).run()
                shutil.move(tmp_path / "c" / name, tmp_path / name)
            wait_until(lambda: session.fresh(3).leader_id is None, "the quorum is lost")
            done(do(session, "recover-quorum", override=NAME, node="n1"))
            put(provider, "n1", "orders", 5)
            assert session.check_data(ready(session, 1)).data_loss is None
            done(do(session, "stop-all", override=NAME))

        for name, command in commands.items():
            shutil.rmtree(tmp_path / "c" / name, ignore_errors=True)
            shutil.move(tmp_path / name, tmp_path / "c" / name)
            provider._cluster.node(name).start(command, node(provider, name).etcd_version)
        with console(provider, tmp_path) as session:
            assert session.check_data(ready(session, answering=2)).data_loss.keeper == "n1"

            # A colleague's account has no record of the earlier data.
            for folder in paths.state_dir().iterdir():
                shutil.rmtree(folder, ignore_errors=True)
        with console(provider, tmp_path / "colleague") as colleague:
            ready(colleague, answering=2)
            loses(do(colleague, "replace-member", "n1", NAME), "n1 has 5 revisions that the cluster lacks")
