"""The files beside a snapshot: its v2 keys, its record, and the snapshot that had its name."""

import shutil
from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.etcd.v2_store import from_listing
from etcdtui.ops.shared.backups import snapshots, v2_file
from etcdtui.ops.shared.backups.snapshots import SnapshotError, snapshot_status
from etcdtui.ops.shared.backups.store import SnapshotStore
from etcdtui.ops.shared.backups.v2_file import V2Keys
from tests.ops.shared.backups.conftest import names, save

V2 = V2Keys(from_listing({"dir": True, "nodes": [{"key": "/a", "value": "1", "modifiedIndex": 4}]}))


def test_v2_keys_are_listed_verified_and_deleted_with_their_snapshot(store, member):
    old, _ = save(store, member, v2=V2)
    name, origin = save(store, member, v2=V2)
    assert v2_file.decode(store.read_v2(name, origin), origin.sha256, "") == V2.store
    assert v2_file.decode(store.read_v2(name, None), "of another snapshot", "") is None
    assert store.prune(name, 1, 0, 0).deleted == (old,)
    assert set(store.storage.sizes()) == {name, f"{name}.json", f"{name}.v2"}
    store.verify(name)

    store.storage.replace(f"{name}.v2", b"{}")
    assert "missing or incomplete" in store.listing().damaged[0]
    with pytest.raises(SnapshotError, match="wrong checksum"):
        store.verify(name)
    store.delete(name)
    assert not store.storage.sizes()


def save_as(directory: Path, saved: Path, v2=V2, **changes) -> str:
    def describe(status):
        return replace(status.origin("prod", "c1", "n1", keys=1), **changes)

    return SnapshotStore.at(directory).save("etcd.db", [saved.read_bytes()], 0, describe, id, v2=v2).set_aside


@pytest.fixture(params=["links", "no links"])
def folder(request, tmp_path, monkeypatch):
    def refuse(*_):
        raise PermissionError

    if request.param == "no links":
        monkeypatch.setattr(Path, "hardlink_to", refuse)
    return tmp_path / "backups"


def test_nightly_save_replaces_its_file(folder, saved):
    for revision in (41, 41, 50):
        assert not save_as(folder, saved, revision=revision)
    assert {file.name for file in folder.iterdir()} == {"etcd.db", "etcd.db.json", "etcd.db.v2"}


@pytest.mark.parametrize(
    "later",
    [
        {"revision": 2},
        {"revision": 40, "keys": None},
        {"cluster_id": "c2"},
        {"keys": 2},
        {"suspicion": "corrupt"},
        {"v2": V2Keys()},
    ],
    ids=str,
)
def test_file_stays_if_the_new_snapshot_may_lack_its_data(folder, saved, later):
    save_as(folder, saved)
    assert "the earlier file is kept" in save_as(folder, saved, **later)
    assert (folder / "etcd.db.v2").exists() == ("v2" not in later)
    assert not save_as(folder, saved, **later)

    store = SnapshotStore.at(folder)
    (kept,) = set(names(store)) - {"etcd.db"}
    store.verify(kept)
    assert store.record(kept).revision == 41 and store.record(kept).has_v2_file


@pytest.mark.parametrize(("revision", "files"), [(41, 1), (2, 2)])
def test_file_of_another_tool_is_compared_by_its_revision(folder, saved, revision, files):
    folder.mkdir()
    shutil.copy(saved, folder / "etcd.db")
    save_as(folder, saved, revision=revision)
    assert len(list(folder.glob("*.db"))) == files


def test_file_comes_back_if_etcdutl_rejects_the_new_one(folder, saved, monkeypatch):
    def reject(_path):
        raise SnapshotError("damaged")

    save_as(folder, saved)
    before = {file: file.stat().st_ino for file in folder.iterdir()}
    monkeypatch.setattr(snapshots, "read_with_etcdutl", reject)
    with pytest.raises(SnapshotError):
        save_as(folder, saved)
    assert {file: file.stat().st_ino for file in folder.iterdir()} == before


def test_snapshot_that_has_lost_its_checksum_must_match_its_record(tmp_path, saved):
    save_as(tmp_path, saved)
    file = tmp_path / "etcd.db"
    database = saved.read_bytes()[: -snapshots.TRAILER]
    file.write_bytes(database)
    assert snapshots.origin_of(file, snapshot_status(file, copies=True)) is not None

    file.write_bytes(database[:-1] + b"!")
    with pytest.raises(SnapshotError, match="lacks the checksum of its record"):
        snapshots.check(file)


def test_copy_of_a_database_with_missing_pages_is_rejected(tmp_path, saved, monkeypatch):
    monkeypatch.setattr(snapshots, "find", lambda: None)
    copy = Path(shutil.copy(saved.with_name("copy.db"), tmp_path))
    assert not snapshot_status(copy, copies=True).complete

    content = copy.read_bytes()
    copy.write_bytes(content[:8192].ljust(len(content), b"\0"))
    with pytest.raises(SnapshotError, match="damaged"):
        snapshot_status(copy, copies=True)
