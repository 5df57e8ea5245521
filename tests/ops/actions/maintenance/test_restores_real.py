"""Restores from foreign, mislabeled and copied files on a real etcd."""

import json
import shutil
from pathlib import Path

import pytest

from etcdtui.ops.engine.plan import Outcome
from etcdtui.ops.shared.backups import snapshots
from etcdtui.providers.local.data_dir import LocalArchive
from etcdtui.providers.offline.data_dir import Disk
from tests.providers.local.support import etcdctl
from tests.support.consoles import cluster, console, do, done, prepare, ready
from tests.support.notes import note_lines

pytestmark = pytest.mark.timeout(150)


@pytest.mark.slow
def test_snapshot_of_another_cluster_is_restored_only_with_an_override(saved: Path, tmp_path: Path) -> None:
    """This also applies while the cluster is down, when no other guard requires an override."""
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        done(do(session, "stop-node", "n1", override="demo"))
        plan = prepare(session, "restore", options={"snapshot": str(saved)})
        assert "of another cluster" in note_lines(plan)[0]
        refused = session.execute(plan)
        assert (refused.outcome, refused.overridable) == (Outcome.REFUSED, True)
        assert "the snapshot is of another cluster" in refused.message
        done(session.execute(plan, override="demo"))
        assert etcdctl(provider, "get", "key1", "--print-value-only").startswith("xxx")


@pytest.mark.slow
def test_stale_origin_file_does_not_fail_the_restore(tmp_path: Path) -> None:
    """This happens if a snapshot is overwritten by a newer one but its origin file is not updated."""
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        etcdctl(provider, "put", "one", "1")
        done(do(session, "snapshot-save", directory=str(tmp_path / "s")))
        (file,) = (tmp_path / "s").glob("*.db")
        assert json.loads(snapshots.origin_file(file).read_text())["keys"] == 1
        etcdctl(provider, "put", "two", "2")
        etcdctl(provider, "snapshot", "save", str(file))
        result = done(do(session, "restore", override="demo", snapshot=str(file)))
        assert "holds 2 keys" in result.message


@pytest.mark.slow
def test_copy_of_a_stopped_members_database_is_restored(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "data"))
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        ready(session, 1)
        etcdctl(provider, "put", "color", "blue")
        done(do(session, "stop-node", "n1", override="demo"))
        copy = shutil.copy(provider.nodes()[0].data_dir + "/member/snap/db", tmp_path / "db")
        done(do(session, "restore", override="demo", snapshot=str(copy)))
        assert etcdctl(provider, "get", "color", "--print-value-only").strip() == "blue"


@pytest.mark.slow
def test_full_disk_is_found_before_a_node_stops(
    saved: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with cluster(tmp_path / "c", 1) as provider, console(provider, tmp_path) as session:
        before = ready(session, 1)
        monkeypatch.setattr(LocalArchive, "restore_disks", lambda *_: (Disk("d", "/data", 10**6),))
        plan = prepare(session, "restore", options={"snapshot": str(saved)})
        assert any("n1: /data has" in verdict.reason for verdict in session.verdicts(plan))
        assert session.execute(plan).outcome is Outcome.REFUSED
        monkeypatch.setattr(LocalArchive, "restore_disks", lambda *_: ())
        plan = prepare(session, "restore", options={"snapshot": str(saved)})
        assert any("not checked: the free disk space" in note.text for note in plan.notes)
        monkeypatch.setattr(LocalArchive, "restore_disks", lambda *_: (Disk("d", "/data", 10**6),))
        failed = session.execute(plan, override="demo")
        assert "n1: /data has" in failed.message
        assert [node.pid for node in session.fresh(3).nodes] == [node.pid for node in before.nodes]
