"""The files that hold the keys of a range deletion."""

import contextlib
import os
import random
import sqlite3
import time
from types import SimpleNamespace

import pytest

from etcdtui.errors import UsageError
from etcdtui.etcd.values import KeyValue
from etcdtui.ops.shared.keys import deleted_keys
from etcdtui.ops.shared.keys.deleted_keys import (
    DeletedKeysFile,
    DeletionOrigin,
    is_deleted_keys_file,
    save,
)

ORIGIN = DeletionOrigin("cdf818194e3a8c32", 9, 1.5, "del /a --prefix")
KEY = KeyValue(b"/a", b"v", 2, 5, 3, 0)


def read(path, prefix=b""):
    with contextlib.closing(DeletedKeysFile(path)) as file:
        return list(file.keys(prefix))


@pytest.mark.parametrize("seed", range(5))
def test_random_keys_are_read_back_by_prefix(tmp_path, seed):
    rng, path = random.Random(seed), tmp_path / "a ?#%.keys"
    names = {bytes(rng.choices(b"\0/a\xff", k=rng.randint(1, 4))) for _ in range(80)}
    keys = [KeyValue(name, rng.randbytes(rng.randrange(9)), 1, 2, 3, rng.getrandbits(63)) for name in names]
    assert save(path, ORIGIN, keys + keys[:3]) == len(keys)
    for prefix in (b"", b"\xff", b"a\0", *names):
        assert read(path, prefix) == sorted(kv for kv in keys if kv.key.startswith(prefix))


def test_directory_is_synced_once_the_file_has_its_name(tmp_path, monkeypatch):
    path, synced = tmp_path / "deleted" / "a.keys", []
    monkeypatch.setattr(os, "fsync", lambda descriptor: synced.append(os.listdir(descriptor)))  # noqa: PTH208
    save(path, ORIGIN, [KEY])
    assert ["a.keys"] in synced


def test_file_is_private_and_recognized_by_content(tmp_path):
    path, other = tmp_path / "deleted" / "renamed", tmp_path / "other.keys"
    save(path, ORIGIN, [KEY])
    with contextlib.closing(sqlite3.connect(other)) as database:
        database.execute("CREATE TABLE keys (a)")
    assert (path.stat().st_mode & 0o777, path.parent.stat().st_mode & 0o777) == (0o600, 0o700)
    assert is_deleted_keys_file(path)
    assert not any(map(is_deleted_keys_file, (other, tmp_path, tmp_path / "missing")))
    with contextlib.closing(DeletedKeysFile(path)) as file:
        assert file.origin == ORIGIN
        assert [file.get(b"/a"), file.get(b"/a", 5), file.get(b"/a", 4), file.get(b"/")] == [
            KEY,
            KEY,
            None,
            None,
        ]


def test_truncated_or_newer_file_is_refused(tmp_path):
    path = tmp_path / "a.keys"
    save(path, ORIGIN, [KEY._replace(value=bytes(50_000))])
    content = path.read_bytes()
    path.write_bytes(content[:20_000])
    with pytest.raises(UsageError, match="cannot read the deleted keys"):
        read(path)
    path.write_bytes(content[:63] + b"\2" + content[64:])
    with pytest.raises(UsageError, match="format 2"):
        read(path)


def test_save_stops_before_the_disk_is_full_and_keeps_the_previous_file(tmp_path, monkeypatch):
    path = tmp_path / "deleted" / "a.keys"
    save(path, ORIGIN, [KEY])
    monkeypatch.setattr(deleted_keys.shutil, "disk_usage", lambda _: SimpleNamespace(free=1 << 20))
    with pytest.raises(OSError, match="disk space"):
        save(path, ORIGIN, [KEY._replace(value=bytes(8 << 20))])
    assert list(path.parent.iterdir()) == [path]
    assert read(path) == [KEY]


def test_files_are_kept_by_age(tmp_path):
    days = {".killed.tmp": 1, ".running.tmp": 0, "old.keys": 31, "old.keys.age": 31, "notes.txt": 99}
    days |= {f"prod.{number}.keys": 29 for number in range(12)}
    for name, age in days.items():
        (tmp_path / name).touch()
        os.utime(tmp_path / name, (0, time.time() - age * 86_400))
    save(tmp_path / "new.keys", ORIGIN, [KEY])
    assert days.keys() - {path.name for path in tmp_path.iterdir()} == {
        ".killed.tmp",
        "old.keys",
        "old.keys.age",
    }


def test_many_small_files_do_not_fill_the_disk(tmp_path, monkeypatch):
    monkeypatch.setattr(deleted_keys.shutil, "disk_usage", lambda _: SimpleNamespace(free=1 << 20))
    save(tmp_path / "a.keys", ORIGIN, [KEY])
    save(tmp_path / "b.keys", ORIGIN, [KEY._replace(value=bytes(1 << 20))])
    with pytest.raises(OSError, match="disk space"):
        save(tmp_path / "c.keys", ORIGIN, [KEY])
    assert sorted(path.name for path in tmp_path.iterdir()) == ["a.keys", "b.keys"]
