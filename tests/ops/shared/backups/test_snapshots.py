"""Verification of snapshot files, their records, and retention in a directory."""

import bz2
import errno
import fcntl
import gzip
import json
import os
import shutil
import threading
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.ops.shared.backups import snapshots
from etcdtui.ops.shared.backups.snapshots import Origin, SnapshotError, origin_of, snapshot_status
from etcdtui.ops.shared.backups.store import SnapshotStore
from tests.support.timeouts import scaled_timeout

DAY = 86_400.0
NOW = 1_790_000_000.0


def test_snapshot_is_read_regardless_of_its_name(saved: Path, tmp_path: Path) -> None:
    renamed = Path(shutil.copy(saved, tmp_path / "backup of monday"))
    result = snapshot_status(renamed)
    assert (result.revision, result.complete) == (41, True)
    assert result.database is not None
    assert result.database.members == 1


def test_revision_is_read_without_etcdutl(saved: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(snapshots, "find", lambda: None)
    assert snapshot_status(saved).sentence().endswith("SHA-256 verified, revision 41")


def test_database_copy_is_not_reported_as_damaged(saved: Path) -> None:
    with pytest.raises(SnapshotError, match=r"copy\.db: without a checksum, as a copy"):
        snapshot_status(saved.with_name("copy.db"))
    result = snapshot_status(saved.with_name("copy.db"), copies=True)
    assert not result.complete
    assert "without a checksum" in result.sentence()


@pytest.mark.slow
def test_etcdutl_is_stopped_if_a_damaged_page_makes_it_loop(saved, tmp_path, monkeypatch):
    """The stand-in does not prove which damage makes etcdutl loop. The fuzzer runs the real tool."""
    tool = tmp_path / "etcdutl"
    tool.write_text("#!/bin/sh\nwhile :; do :; done\n")
    tool.chmod(0o755)
    monkeypatch.setattr(snapshots, "find", lambda: (tool, "3.5"))
    monkeypatch.setattr(snapshots, "_ETCDUTL_CPU_SECONDS", 1)
    with pytest.raises(
        SnapshotError, match=r"ran out of CPU time or memory, so the file is probably damaged"
    ):
        snapshot_status(saved)


def test_invalid_files_are_refused_by_name(saved: Path, tmp_path: Path) -> None:
    whole = saved.read_bytes()
    damaged = bytearray(whole)
    damaged[5000] ^= 1
    for name, content, expected in (
        ("empty.db", b"", "the file is empty"),
        ("half.db", whole[: len(whole) // 2], "incomplete: "),
        ("sectors.db", whole[:8192], "incomplete: "),
        ("page.db", whole[:4096], "incomplete: "),
        ("begun.db", whole[:600], "incomplete: "),
        ("last.db", whole[:-1], "damaged: wrong checksum"),
        ("damaged.db", bytes(damaged), "damaged: wrong checksum"),
        ("gzip.db", gzip.compress(whole, 1), "compressed.*gunzip -k gzip.db"),
        ("bzip.db", bz2.compress(whole[:9000]), "compressed.*bunzip2"),
        ("text.db", b"not a database at all", "not an etcd snapshot"),
    ):
        file = tmp_path / name
        file.write_bytes(content)
        with pytest.raises(SnapshotError, match=f"^{file}: .*{expected}"):
            snapshot_status(file)
    with pytest.raises(SnapshotError, match=f"^{tmp_path}: not a file"):
        snapshot_status(tmp_path)
    os.mkfifo(tmp_path / "pipe")
    with pytest.raises(SnapshotError, match="pipe: not a file"):
        snapshot_status(tmp_path / "pipe")


def test_growing_file_is_reported_as_still_being_written(
    saved: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    file = tmp_path / "growing.db"
    file.write_bytes(saved.read_bytes()[:8192])
    usual = snapshots.check_head

    def grow(path: Path, head: bytes) -> None:
        usual(path, head)
        with path.open("ab") as stream:
            stream.write(b"more")

    monkeypatch.setattr(snapshots, "check_head", grow)
    with pytest.raises(SnapshotError, match=r"growing\.db: it is still being written"):
        snapshot_status(file)


# -- the record beside a snapshot -------------------------------------------------------------


def record(path: Path, **fields: object) -> Origin:
    """Save an existing file again through the store, so that it gets a record with these fields."""

    def describe(status):
        return replace(status.origin("lab", "c1", "n1", "3.6.17"), **{"time": NOW, **fields})

    content = path.read_bytes()
    path.unlink()
    return SnapshotStore.at(path.parent).save(path.name, [content], 0, describe, print).origin


def prune(written: Path, keep: int, days: float, now: float) -> tuple[str, ...]:
    return SnapshotStore.at(written.parent).prune(written.name, keep, days, now).deleted


def write(path: Path, chunks) -> None:
    with snapshots.atomic_writer(path, 0) as put:
        for chunk in chunks:
            put(chunk)


@pytest.mark.parametrize("failing", [0, 1], ids=["first", "last"])
def test_failed_write_of_a_block_keeps_the_old_file(saved, tmp_path, monkeypatch, failing) -> None:
    blocks = saved.read_bytes()[:100], saved.read_bytes()[100:]

    def put(block: bytes) -> None:
        if block == blocks[failing]:
            raise OSError(errno.EIO, "Input/output error")

    monkeypatch.setattr("etcdtui.ops.shared.backups.store._BLOCK_BYTES", 1)
    monkeypatch.setattr(snapshots, "_writer", lambda *_: put)
    (tmp_path / "a.db").write_text("old")
    with pytest.raises(SnapshotError, match="Input/output error: no snapshot was saved"):
        SnapshotStore.at(tmp_path).save("a.db", blocks, 0, print, print)
    assert (tmp_path / "a.db").read_text() == "old"


def test_record_of_a_different_file_is_ignored(saved: Path, tmp_path: Path) -> None:
    file = Path(shutil.copy(saved, tmp_path / "one.db"))
    assert record(file).keys is None
    record(file, keys=7)
    other = Path(shutil.copy(saved.with_name("copy.db"), tmp_path / "two.db"))
    shutil.copy(snapshots.origin_file(file), snapshots.origin_file(other))
    assert origin_of(other) is None
    file.write_bytes(file.read_bytes()[:-32])
    assert origin_of(file) is None
    assert snapshots.list_snapshots(tmp_path) == ()


# -- retention --------------------------------------------------------------------------------


def save_several(saved: Path, where: Path, *records: tuple[float, int]) -> list[Path]:
    """Save snapshots in this order, each with the given time and revision."""
    where.mkdir(exist_ok=True)
    files = [Path(shutil.copy(saved, where / f"{number}.db")) for number in range(len(records))]
    for file, (time, revision) in zip(files, records, strict=True):
        record(file, time=time, revision=revision)
    return files


def remaining(where: Path) -> list[str]:
    return sorted(file.stem for file in where.glob("*.db"))


@pytest.mark.parametrize(
    ("records", "keep", "days", "kept"),
    [
        # Some snapshots were saved while the clock was ahead.
        ([(NOW, 1), (NOW + 400 * DAY, 2), (NOW + DAY, 3), (NOW + 2 * DAY, 4)], 2, 0, "23"),
        ([(NOW + 9 * DAY, 1), (NOW + 9 * DAY, 1), (NOW + 9 * DAY, 1), (NOW, 1)], 3, 0, "123"),
        ([(NOW + 9 * DAY, 1), (NOW, 1)], 1, 0, "1"),
        # The newest snapshots and the highest revision are kept: snapshots saved without quorum can lack
        # data.
        ([(NOW, 81), (NOW, 70), (NOW, 70), (NOW, 70)], 2, 0, "023"),
        # By age: a snapshot never counts as older than its predecessor.
        ([(NOW - 9 * DAY, 1), (NOW - DAY, 2), (0, 3), (NOW, 4)], 0, 7, "123"),
        ([(NOW - 9 * DAY, 1), (NOW - 8 * DAY, 2), (NOW - DAY, 3), (NOW, 4)], 3, 7, "123"),
        ([(NOW - 9 * DAY, 1), (NOW, 4)], 0, 0, "01"),
    ],
)
def test_retention_keeps_the_newest_snapshots(
    saved: Path, tmp_path: Path, records: list[tuple[float, int]], keep: int, days: float, kept: str
) -> None:
    files = save_several(saved, tmp_path / "s", *records)
    gone = prune(files[-1], keep, days, NOW)
    assert remaining(tmp_path / "s") == list(kept)
    assert len(gone) == len(records) - len(kept)


def test_retention_keeps_the_snapshot_of_a_concurrent_job(saved: Path, tmp_path: Path) -> None:
    first, mine, theirs = save_several(saved, tmp_path / "s", (NOW, 1), (NOW, 2), (NOW, 2))
    prune(mine, 1, 0, NOW)
    assert remaining(tmp_path / "s") == [mine.stem, theirs.stem]
    prune(theirs, 1, 0, NOW)
    assert remaining(tmp_path / "s") == [theirs.stem]
    assert not first.exists()


def test_new_file_without_db_suffix_counts_towards_keep(saved: Path, tmp_path: Path) -> None:
    """Listings find snapshots by their suffix, but the operator may choose a file name without it."""
    save_several(saved, tmp_path / "s", (NOW, 1), (NOW, 2), (NOW, 3))
    named = Path(shutil.copy(saved, tmp_path / "s" / "daily"))
    record(named, revision=4)
    prune(named, 2, 0, NOW)
    assert remaining(tmp_path / "s") == ["2"]
    assert named.exists()


def test_snapshots_of_an_emptied_store_never_displace_earlier_ones(saved: Path, tmp_path: Path) -> None:
    save_several(saved, tmp_path / "s", (NOW, 40), (NOW, 50))
    for number, revision in enumerate((0, 20, 60, 70, 80), 2):
        new = Path(shutil.copy(saved, tmp_path / "s" / f"{number}.db"))
        record(new, revision=revision)
        prune(new, 2, 0, NOW)
    assert remaining(tmp_path / "s") == ["0", "1", "2", "5", "6"]


def test_records_of_earlier_versions_are_ordered_by_revision(saved: Path, tmp_path: Path) -> None:
    files = save_several(saved, tmp_path / "s", (NOW + 90 * DAY, 5), (NOW, 9), (NOW + DAY, 7))
    for file in files:
        old = json.loads(snapshots.origin_file(file).read_text())
        del old["number"]
        snapshots.origin_file(file).write_text(json.dumps(old))
    result = snapshots.list_snapshots(tmp_path / "s")
    assert [item.path.stem for item in result] == ["0", "2", "1"]
    new = Path(shutil.copy(saved, tmp_path / "s" / "3.db"))
    assert record(new, time=0, revision=6).number == 1
    assert snapshots.list_snapshots(tmp_path / "s")[-1].path == new
    prune(new, 2, 0, NOW)
    assert remaining(tmp_path / "s") == ["1", "3"]


def test_file_that_another_tool_overwrote_is_not_deleted(saved: Path, tmp_path: Path) -> None:
    first, last = save_several(saved, tmp_path / "s", (NOW, 1), (NOW, 2))
    first.write_bytes(first.read_bytes()[:-32] + bytes(32))
    assert not prune(last, 1, 0, NOW)


def test_record_of_another_user_fails_a_listing_but_not_a_save(saved, tmp_path, monkeypatch) -> None:
    """This happens in shared directories like /tmp. The error is injected, because root can read any file."""
    (theirs,) = save_several(saved, tmp_path / "s", (NOW, 1))
    real_open = Path.open

    def guarded_open(path, *args, **options):
        if path == snapshots.origin_file(theirs):
            raise PermissionError(13, "Permission denied")
        return real_open(path, *args, **options)

    monkeypatch.setattr(Path, "open", guarded_open)
    ours = Path(shutil.copy(saved, tmp_path / "s" / "ours.db"))
    record(ours)
    assert not prune(ours, 1, 0, NOW)
    with pytest.raises(SnapshotError, match=r"0\.db\.json: Permission denied"):
        SnapshotStore.at(tmp_path / "s").listing()


def test_snapshot_that_cannot_be_deleted_is_named(
    saved: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    first, last = save_several(saved, tmp_path / "s", (NOW, 1), (NOW, 2))

    def unlink(_path: Path, missing_ok: bool = False) -> None:
        raise PermissionError(1, f"not permitted, {missing_ok}")

    monkeypatch.setattr(Path, "unlink", unlink)
    with pytest.raises(SnapshotError, match=f"{first}: cannot be deleted: not permitted"):
        prune(last, 1, 0, NOW)


# -- writing ----------------------------------------------------------------------------------


def test_concurrent_writers_leave_one_complete_file(saved: Path, tmp_path: Path) -> None:
    """Simulates two jobs that run at the same time."""
    whole, file = saved.read_bytes(), tmp_path / "daily.db"
    both = threading.Barrier(2)

    def chunks() -> Iterator[bytes]:
        yield whole[:5000]
        both.wait(scaled_timeout(20))
        yield whole[5000:]

    writers = [threading.Thread(target=write, args=(file, chunks())) for _ in range(2)]
    for writer in writers:
        writer.start()
    for writer in writers:
        writer.join(scaled_timeout(30))
    assert file.read_bytes() == whole
    assert [item.name for item in tmp_path.iterdir()] == ["daily.db"]


def test_partial_file_of_a_killed_job_is_deleted(saved: Path, tmp_path: Path) -> None:
    left_over, in_use = (tmp_path / f".etcdtui-snapshot-{name}.part" for name in "ab")
    left_over.write_bytes(b"x")
    in_use.write_bytes(b"x")
    with in_use.open() as stream:
        fcntl.flock(stream, fcntl.LOCK_EX)
        whole = saved.read_bytes()
        write(tmp_path / "new.db", [whole])
    assert sorted(item.name for item in tmp_path.iterdir()) == [in_use.name, "new.db"]
