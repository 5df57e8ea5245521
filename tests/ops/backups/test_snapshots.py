"""Files that an operator may take for a snapshot, and which of them a new one replaces."""

from __future__ import annotations

import bz2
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

from etcdtui.ops.backups import snapshots
from etcdtui.ops.backups.retention import prune
from etcdtui.ops.backups.snapshots import Origin, SnapshotError, origin_of, snapshot_status
from tests.support.patience import patience

DAY = 86_400.0
NOW = 1_790_000_000.0


def test_a_snapshot_is_read_whatever_its_name(saved: Path, tmp_path: Path) -> None:
    renamed = Path(shutil.copy(saved, tmp_path / "backup of monday"))
    found = snapshot_status(renamed)
    assert (found.revision, found.complete) == (41, True)
    assert found.database is not None
    assert found.database.members == 1


def test_a_snapshot_tells_its_revision_without_a_tool(saved: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(snapshots, "find", lambda: None)
    assert snapshot_status(saved).sentence().endswith("SHA-256 verified, revision 41")


def test_a_copy_of_a_database_is_no_damaged_snapshot(saved: Path) -> None:
    with pytest.raises(SnapshotError, match=r"copy\.db: without a checksum, as a copy"):
        snapshot_status(saved.with_name("copy.db"))
    found = snapshot_status(saved.with_name("copy.db"), copies=True)
    assert not found.complete
    assert "without a checksum" in found.sentence()


def test_a_file_that_is_no_complete_snapshot_is_refused_by_name(saved: Path, tmp_path: Path) -> None:
    whole = saved.read_bytes()
    damaged = bytearray(whole)
    damaged[5000] ^= 1
    for name, content, says in (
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
        with pytest.raises(SnapshotError, match=f"^{file}: .*{says}"):
            snapshot_status(file)
    with pytest.raises(SnapshotError, match=f"^{tmp_path}: not a file"):
        snapshot_status(tmp_path)
    os.mkfifo(tmp_path / "pipe")
    with pytest.raises(SnapshotError, match="pipe: not a file"):
        snapshot_status(tmp_path / "pipe")


def test_a_file_that_grows_is_still_being_written(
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
    """Write the record that belongs to a file."""
    size, sha256 = snapshots.check(path)
    origin = Origin("lab", "c1", "n1", "3.6.17", NOW, size, sha256, revision=41)
    snapshots.write_origin(path, replace(origin, **fields))  # type: ignore[arg-type]
    found = origin_of(path)
    assert found is not None
    return found


def test_the_record_of_another_file_counts_for_nothing(saved: Path, tmp_path: Path) -> None:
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


def several(saved: Path, where: Path, *told: tuple[float, int]) -> list[Path]:
    """Snapshots in the order in which they were written, each with a time and a revision."""
    where.mkdir(exist_ok=True)
    files = [Path(shutil.copy(saved, where / f"{number}.db")) for number in range(len(told))]
    for file, (time, revision) in zip(files, told, strict=True):
        record(file, time=time, revision=revision)
    return files


def left(where: Path) -> list[str]:
    return sorted(file.stem for file in where.glob("*.db"))


@pytest.mark.parametrize(
    ("told", "keep", "days", "kept"),
    [
        # One, or all but the last, were saved while the clock was ahead.
        ([(NOW, 1), (NOW + 400 * DAY, 2), (NOW + DAY, 3), (NOW + 2 * DAY, 4)], 2, 0, "23"),
        ([(NOW + 9 * DAY, 1), (NOW + 9 * DAY, 1), (NOW + 9 * DAY, 1), (NOW, 1)], 3, 0, "123"),
        ([(NOW + 9 * DAY, 1), (NOW, 1)], 1, 0, "1"),
        # The last that were written, and the one with the most data: without a quorum, later ones lack some.
        ([(NOW, 81), (NOW, 70), (NOW, 70), (NOW, 70)], 2, 0, "023"),
        # By age: one whose clock was behind is no older than the one before it.
        ([(NOW - 9 * DAY, 1), (NOW - DAY, 2), (0, 3), (NOW, 4)], 0, 7, "123"),
        ([(NOW - 9 * DAY, 1), (NOW - 8 * DAY, 2), (NOW - DAY, 3), (NOW, 4)], 3, 7, "123"),
        ([(NOW - 9 * DAY, 1), (NOW, 4)], 0, 0, "01"),
    ],
)
def test_what_was_written_last_stays(
    saved: Path, tmp_path: Path, told: list[tuple[float, int]], keep: int, days: float, kept: str
) -> None:
    files = several(saved, tmp_path / "s", *told)
    gone = prune(files[-1], "c1", keep, days, NOW)
    assert left(tmp_path / "s") == list(kept)
    assert len(gone) == len(told) - len(kept)


def test_what_another_job_writes_at_the_same_time_stays(saved: Path, tmp_path: Path) -> None:
    first, mine, theirs = several(saved, tmp_path / "s", (NOW, 1), (NOW, 2), (NOW, 2))
    prune(mine, "c1", 1, 0, NOW)
    assert left(tmp_path / "s") == [mine.stem, theirs.stem]
    prune(theirs, "c1", 1, 0, NOW)
    assert left(tmp_path / "s") == [theirs.stem]
    assert not first.exists()


def test_a_file_of_any_name_counts_for_the_last(saved: Path, tmp_path: Path) -> None:
    """Snapshots are listed by their ending, which a file that the operator names need not have."""
    several(saved, tmp_path / "s", (NOW, 1), (NOW, 2), (NOW, 3))
    named = Path(shutil.copy(saved, tmp_path / "s" / "daily"))
    record(named, revision=4)
    prune(named, "c1", 2, 0, NOW)
    assert left(tmp_path / "s") == ["2"]
    assert named.exists()


def test_records_of_earlier_versions_are_ordered_by_revision(saved: Path, tmp_path: Path) -> None:
    files = several(saved, tmp_path / "s", (NOW + 90 * DAY, 5), (NOW, 9), (NOW + DAY, 7))
    for file in files:
        old = json.loads(snapshots.origin_file(file).read_text())
        del old["number"]
        snapshots.origin_file(file).write_text(json.dumps(old))
    found = snapshots.list_snapshots(tmp_path / "s")
    assert [each.path.stem for each in found] == ["0", "2", "1"]
    new = Path(shutil.copy(saved, tmp_path / "s" / "3.db"))
    assert record(new, time=0, revision=2).number == 1
    assert snapshots.list_snapshots(tmp_path / "s")[-1].path == new
    prune(new, "c1", 2, 0, NOW)
    assert left(tmp_path / "s") == ["1", "3"]


def test_a_snapshot_that_cannot_be_deleted_is_named(
    saved: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    first, last = several(saved, tmp_path / "s", (NOW, 1), (NOW, 2))

    def unlink(_path: Path, missing_ok: bool = False) -> None:
        raise PermissionError(1, f"not permitted, {missing_ok}")

    monkeypatch.setattr(Path, "unlink", unlink)
    with pytest.raises(SnapshotError, match=f"{first}: cannot be deleted: not permitted"):
        prune(last, "c1", 1, 0, NOW)


# -- writing ----------------------------------------------------------------------------------


def test_several_may_write_the_same_file(saved: Path, tmp_path: Path) -> None:
    """As two jobs that run at the same time."""
    whole, file = saved.read_bytes(), tmp_path / "daily.db"
    both = threading.Barrier(2)

    def chunks() -> Iterator[bytes]:
        yield whole[:5000]
        both.wait(patience(20))
        yield whole[5000:]

    writers = [
        threading.Thread(target=snapshots.write, args=(file, chunks(), len(whole), lambda _size: None))
        for _ in range(2)
    ]
    for writer in writers:
        writer.start()
    for writer in writers:
        writer.join(patience(30))
    assert file.read_bytes() == whole
    assert [each.name for each in tmp_path.iterdir()] == ["daily.db"]


def test_what_a_killed_job_has_left_is_deleted(saved: Path, tmp_path: Path) -> None:
    left_over, in_use = (tmp_path / f".etcdtui-snapshot-{name}.part" for name in "ab")
    left_over.write_bytes(b"x")
    in_use.write_bytes(b"x")
    with in_use.open() as stream:
        fcntl.flock(stream, fcntl.LOCK_EX)
        whole = saved.read_bytes()
        snapshots.write(tmp_path / "new.db", [whole], len(whole), lambda _size: None)
    assert sorted(each.name for each in tmp_path.iterdir()) == [in_use.name, "new.db"]
