"""`cleanup` on real etcd processes."""

import contextlib
import subprocess
from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.errors import AlreadyDone, GuardRefused, UsageError
from etcdtui.ops.arguments.cluster import HasQuorum
from etcdtui.ops.arguments.settings import Reconfigure
from etcdtui.ops.engine.plan import Outcome, wait_step
from etcdtui.ops.shared.cleanup.survey import describe_remaining, survey
from tests.ops.actions.recovery.stores import NAME, saved, value
from tests.providers.local.support import node
from tests.support.consoles import cluster, console, cut_off, do, done, prepare, ready
from tests.support.etcd import free_ports
from tests.support.tools import CURRENT, etcd
from tests.support.waiting import wait_until

pytestmark = pytest.mark.timeout(240)


@pytest.fixture
def session(tmp_path):
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        yield session


def listed(session, kind):
    found = survey(session.provider, session.check_data(session.settled(fresh=True)))
    assert not found.unread
    return [leftover for leftover in found.leftovers if leftover.kind.name == kind]


def put(session, key):
    with contextlib.closing(session.provider.dial(node(session.provider, "n1").client_urls[0])) as api:
        api.put(key, b"x", 20)


def interrupt_restore(session, snapshot, before):
    plan = prepare(session, "restore", options={"snapshot": snapshot})
    cut_off(session, plan, [step.verb for step in plan.steps].index(before), NAME)
    return plan


def assert_needs_consent(result, text):
    assert (result.outcome, result.loses_data) == (Outcome.REFUSED, True), result.message
    assert text in result.message


def test_search_for_one_node_has_its_archives_also_after_its_removal(session, tmp_path):
    for name in ("n1", "n2"):
        (tmp_path / f"c/aside/{name}-3f9c0a1b2c4d/data/member/snap").mkdir(parents=True)

    def holders(name):
        return sorted(leftover.node for leftover in session.provider.leftovers.find(name).leftovers)

    assert (holders(None), holders("n1"), holders("n2")) == (["n1", "n2"], ["n1"], ["n2"])


@pytest.mark.slow
def test_archive_goes_only_if_selected_and_compared(session, tmp_path):
    put(session, b"early")
    snapshot = saved(session, tmp_path / "saved")
    # Only the first restore gives up a write.
    newer = done(do(session, "restore", override=NAME, snapshot=snapshot)).plan.id
    same = done(do(session, "restore", override=NAME, snapshot=snapshot)).plan.id
    archives = {archive.plan: archive for archive in listed(session, "archive")}
    assert archives.keys() == {newer, same}
    assert all(a.node == "n1" and a.size and a.age is not None for a in archives.values())

    with pytest.raises(AlreadyDone):
        session.prepare("cleanup")
    with pytest.raises(UsageError, match="no leftover matches '/etc'"):
        session.prepare("cleanup", None, {"remove": "/etc"})
    # Without a revision bump, a new comparison can count the loss, and says more than the note.
    loss = "that the restore of" if session.provider.data.can_bump("n1") else "has 1 revision that"
    assert_needs_consent(do(session, "cleanup", override=NAME, remove="archive"), loss)
    assert len(listed(session, "archive")) == 2

    done(do(session, "cleanup", remove=archives[same].id))
    assert [archive.plan for archive in listed(session, "archive")] == [newer]
    done(session.execute(prepare(session, "cleanup", options={"remove": newer}), accept_data_loss=True))
    assert not any((tmp_path / "c/aside").iterdir())
    assert value(session.provider, "n1", b"early") == "x"


@pytest.mark.slow
def test_archive_is_kept_while_it_may_be_the_only_copy(session, tmp_path):
    snapshot = saved(session, tmp_path / "saved")
    done(do(session, "restore", override=NAME, snapshot=snapshot))
    done(session.execute(prepare(session, "cleanup", options={"remove": "archive"}), accept_data_loss=True))
    older = done(do(session, "restore", override=NAME, snapshot=snapshot)).plan.id
    reviewed = prepare(session, "cleanup", options={"remove": older})
    plan = interrupt_restore(session, snapshot, "node.restore")

    assert_needs_consent(session.execute(reviewed), "the cluster has no leader")
    with console(session.provider, tmp_path / "colleague") as colleague:
        for word in (plan.id, "staged", "record"):
            with pytest.raises(GuardRefused, match="is needed: restore has not finished"):
                colleague.prepare("cleanup", None, {"remove": word})
        # A full disk may keep the restore from finishing.
        done(colleague.execute(colleague.prepare("cleanup", None, {"remove": older}), accept_data_loss=True))

    done(session.execute(session.resume(*session.interrupted()), override=NAME))
    assert [archive.plan for archive in listed(session, "archive")] == [plan.id]


@pytest.mark.slow
def test_archive_without_a_wal_needs_consent(session, tmp_path):
    done(do(session, "restore", override=NAME, snapshot=saved(session, tmp_path / "saved")))
    (archive,) = listed(session, "archive")
    subprocess.run(["rm", "-r", f"{archive.data_dir}/member/wal"], check=True)
    assert_needs_consent(do(session, "cleanup", remove="archive"), "it has no WAL")


@pytest.mark.slow
def test_staged_restore_is_named_by_forget_and_removed_by_default(session, tmp_path):
    snapshot = saved(session, tmp_path / "saved")
    interrupt_restore(session, snapshot, "node.stop")
    (interrupted,) = session.interrupted()
    session.dismiss(interrupted)
    (staged,) = listed(session, "staged")
    assert f"stays: staged n1:{staged.path}" in describe_remaining(session.provider, interrupted)

    reviewed = prepare(session, "cleanup")
    interrupt_restore(session, snapshot, "node.restore")
    result = session.execute(reviewed, override=NAME, accept_data_loss=True)
    assert result.outcome is Outcome.REFUSED and "is needed" in result.message
    done(session.execute(session.undo(*session.interrupted()), override=NAME))
    assert not Path(staged.path).exists()

    interrupt_restore(session, snapshot, "node.stop")
    session.dismiss(*session.interrupted())
    done(do(session, "cleanup"))
    assert not Path(staged.path).exists()


@pytest.mark.slow
def test_take_over_removes_the_staged_restore(session, tmp_path):
    interrupt_restore(session, saved(session, tmp_path / "saved"), "data.shelve")
    session.provider.lifecycle.plan_start("n1").run()
    with console(session.provider, tmp_path / "colleague") as colleague:
        ready(colleague, 1)
        assert listed(colleague, "staged") and listed(colleague, "record")
        done(do(colleague, "take-over"))
        assert not listed(colleague, "staged") and not listed(colleague, "record")


@pytest.mark.slow
def test_backup_stays_for_the_undo_of_its_plan(session):
    plan = prepare(session, "settings-set", options={"settings": "max-wals=6"})
    plan = replace(plan, steps=(*plan.steps, wait_step("wait", HasQuorum(), 30)))
    cut_off(session, plan, 1 + [isinstance(step.args, Reconfigure) for step in plan.steps].index(True), NAME)
    session.settled(fresh=True)
    with pytest.raises(GuardRefused, match="is needed"):
        session.prepare("cleanup", None, {"remove": "backup"})

    done(session.execute(session.resume(*session.interrupted()), override=NAME))
    (backup,) = listed(session, "backup")
    assert backup.status == "optional"
    done(do(session, "cleanup", remove="backups"))
    assert not Path(backup.path).exists()


@pytest.mark.slow
def test_staged_restore_of_a_stopped_cluster_goes_only_with_consent(session, tmp_path):
    interrupt_restore(session, saved(session, tmp_path / "saved"), "data.shelve")
    session.dismiss(*session.interrupted())
    (staged,) = listed(session, "staged")

    assert_needs_consent(do(session, "cleanup", override=NAME), "may have data that no member has")
    assert Path(staged.path).exists()
    done(session.execute(prepare(session, "cleanup"), accept_data_loss=True))
    assert not Path(staged.path).exists()


@contextlib.contextmanager
def etcd_on(data_dir, tmp_path):
    """Run a colleague's etcd. Its command line does not name the directory."""
    client, peer = (f"http://127.0.0.1:{port}" for port in free_ports(2))
    config, log = tmp_path / "colleague.yaml", tmp_path / "colleague.log"
    config.write_text(
        f"data-dir: {data_dir}\nlisten-peer-urls: {peer}\n"
        f"listen-client-urls: {client}\nadvertise-client-urls: {client}\n"
    )
    with (
        log.open("w") as out,
        subprocess.Popen([etcd(CURRENT), f"--config-file={config}"], stderr=out) as process,
    ):
        try:
            wait_until(lambda: "ready to serve" in log.read_text(), "the colleague's etcd serves")
            yield
        finally:
            process.kill()


def test_staged_data_stays_while_an_etcd_runs_on_it(session, tmp_path):
    snapshot = saved(session, tmp_path / "saved")
    interrupt_restore(session, snapshot, "node.stop")
    (staged,) = listed(session, "staged")
    database = Path(staged.path, "member/snap/db")

    with etcd_on(staged.path, tmp_path):
        inode = database.stat().st_ino
        # Both the step of the undo and the sweep after it would delete the directory.
        done(session.execute(session.undo(*session.interrupted()), override=NAME))
        assert "(etcd) uses it" in listed(session, "staged")[0].needed
        with pytest.raises(GuardRefused, match="is needed"):
            session.prepare("cleanup", None, {"remove": staged.id})

        result = do(session, "restore", override=NAME, snapshot=snapshot)
        assert result.outcome is Outcome.FAILED and "is kept: process" in result.message
        assert database.stat().st_ino == inode

    for interrupted in session.interrupted():
        session.dismiss(interrupted)
    done(do(session, "restore", override=NAME, snapshot=snapshot))
    assert not Path(staged.path).exists()


@pytest.mark.slow
def test_backup_goes_by_its_kind_only_if_it_is_ours_and_no_setting_names_it(session, tmp_path):
    plan = done(do(session, "settings-set", override=NAME, settings="max-wals=6")).plan
    (ours,) = listed(session, "backup")
    theirs = tmp_path / "c/cluster.json.before-0123456789ab"
    theirs.write_text("a person's copy")
    reviewed = prepare(session, "cleanup", options={"remove": "backup"})

    (tmp_path / "ca.crt").symlink_to(ours.path)
    settings = session.provider.settings
    settings.apply_settings("n1", {"peer-trusted-ca-file": str(tmp_path / "ca.crt")}, (), "by-hand")
    result = session.execute(reviewed)
    assert result.outcome is Outcome.FAILED and "is needed now" in result.message
    settings.revert_settings("n1", (), "by-hand")
    for interrupted in session.interrupted():
        session.dismiss(interrupted)

    done(do(session, "cleanup", remove=f"backup,{plan.id}"))
    (left,) = listed(session, "backup")
    assert left.path == str(theirs)
    for word in ("backup", "0123456789ab"):
        with pytest.raises(AlreadyDone, match=f"only by ID.*{left.id}"):
            session.prepare("cleanup", None, {"remove": word})
    done(do(session, "cleanup", remove=left.id))
    assert not theirs.exists()
