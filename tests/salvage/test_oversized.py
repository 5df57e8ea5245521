"""Oversized files and archives are read or refused in bounded memory and time."""

import bz2
import gzip
import io
import os
import struct
import subprocess
import tarfile

import pytest

from etcdtui.errors import NodeError, UsageError
from etcdtui.etcd.salvage.pages import write_database
from etcdtui.etcd.salvage.rescue import rescue
from etcdtui.etcd.salvage.store import revision_key
from etcdtui.etcd.storage import archive
from etcdtui.etcd.storage.database import MAX_DATABASE_BYTES, read_file
from etcdtui.etcd.storage.raft_snapshot import MAX_SNAPSHOT_BYTES
from etcdtui.model.wire import encode
from etcdtui.ops.shared.recovery import member_files
from etcdtui.ops.shared.recovery.member_files import find_files, unpacked
from tests.salvage.damage import PAGE, used_pages
from tests.salvage.fuzz import no_etcd
from tests.salvage.trial import read_values

NAME = f"{2:016x}-{5:016x}"


@pytest.fixture
def database(tmp_path):
    path = tmp_path / "lib" / ("long" * 30) / "member/snap/db"
    path.parent.mkdir(parents=True)
    (path.parent.parent / "wal").mkdir()
    record = encode((1, b"/k"), (2, 2), (3, 2), (4, 1), (5, b"v"))
    with path.open("wb") as stream:
        write_database(stream, {b"key": [(revision_key(2), record)], b"meta": ()})
    return path


def header(name, size=0, kind=tarfile.REGTYPE, **pax):
    info = tarfile.TarInfo(name)
    info.size, info.type, info.pax_headers = size, kind, {key.replace("_", "."): pax[key] for key in pax}
    return info.tobuf(tarfile.PAX_FORMAT if pax else tarfile.GNU_FORMAT)


def unpack(tmp_path, content):
    (tmp_path / "input").write_bytes(content)
    (tmp_path / "out").mkdir()
    return unpacked(tmp_path / "input", tmp_path / "out")


def grow(path, size):
    path.touch()
    os.truncate(path, size)


def test_huge_raft_snapshot_is_skipped_and_named(database, tmp_path):
    grow(database.with_name(f"{NAME}.snap"), MAX_SNAPSHOT_BYTES + 1)
    rescued = rescue(find_files(database), tmp_path / "out.db", no_etcd)
    assert rescued.keys == 1
    assert rescued.losses[-1] == f"v2 keys may be lost: {NAME}.snap is larger than 512 MiB"


def test_holes_of_a_huge_wal_and_database_are_not_read(database, tmp_path):
    grow(database.parent.parent / f"wal/{NAME}.wal", 1 << 40)
    database.write_bytes(bytes(2 * PAGE) + database.read_bytes()[2 * PAGE :])
    grow(database, MAX_DATABASE_BYTES)
    assert rescue(find_files(database), tmp_path / "out.db", no_etcd).keys == 1
    grow(database, MAX_DATABASE_BYTES + 1)
    with pytest.raises(UsageError, match="is larger than 256 GiB"):
        rescue(find_files(database), tmp_path / "out.db", no_etcd)


def test_page_that_claims_a_gigabyte_is_not_read(database, tmp_path):
    data = bytearray(database.read_bytes())
    struct.pack_into("<I", data, used_pages(data)[0][0] + 12, (1 << 30) // PAGE)
    database.write_bytes(data)
    grow(database, 2 << 30)
    with pytest.raises(ValueError, match="larger than 256 MiB"):
        read_file(database)
    with pytest.raises(NodeError, match="larger than 256 MiB"):
        read_values(database)
    assert rescue(find_files(database), tmp_path / "out.db", no_etcd).keys == 1


def old_sparse_header():
    block = bytearray(header("db", 0, tarfile.GNUTYPE_SPARSE))
    block[482], block[148:156] = 1, b" " * 8
    block[148:155] = b"%06o\0" % sum(block)
    return bytes(block)


SPARSE = {"GNU_sparse_major": "1", "GNU_sparse_minor": "0"}
LONG_NAME = tarfile.GNUTYPE_LONGNAME
OVERSIZED = {
    "chain of long names": (lambda: (header("l", 512, LONG_NAME) + b"a" * 512) * 500, "more than 8 headers"),
    "long name": (lambda: header("l", 3 << 30, LONG_NAME), "4 MiB of headers"),
    "pax records": (lambda: header("x", 3 << 30, tarfile.XHDTYPE), "4 MiB of headers"),
    "global pax records": (lambda: header("g", 3 << 30, tarfile.XGLTYPE), "4 MiB of headers"),
    "old sparse map": (lambda: old_sparse_header() + b"\1" * (5 << 20), "4 MiB of headers"),
    "sparse map": (
        lambda: header("db", 5 << 20, **SPARSE) + (b"9" * 15 + b"\n") * (5 << 16),
        "4 MiB of headers",
    ),
    "sparse file": (
        lambda: header("db", GNU_sparse_map="0,0", GNU_sparse_realsize=str(1 << 60)),
        "larger than 256 GiB",
    ),
    "other file": (lambda: header("other", 1 << 40), "unpacks to more than 16 GiB"),
    "pax size": (lambda: header("db", 1 << 40, comment="x"), "unpacks to more than 16 GiB"),
}


@pytest.mark.parametrize("kind", OVERSIZED)
def test_archive_with_an_oversized_entry_is_refused(tmp_path, kind):
    content, message = OVERSIZED[kind]
    with pytest.raises(UsageError, match=f"the archive is too large: .*{message}"):
        unpack(tmp_path, gzip.compress(content(), 1))


@pytest.mark.parametrize(
    ("module", "limit", "block", "message"),
    [
        (archive, "MAX_ENTRIES", header("f"), "more than 100 entries"),
        (archive, "MAX_DENSE_ENTRIES", header("f"), "entries without content"),
        (archive, "_MAX_EXTRA_HEADER_BYTES", header("f" * 3000), "of long headers"),
        (archive, "MAX_ZEROS", bytes(512), "consecutive zeros"),
        (member_files, "_MAX_FILES", header(f"{NAME}.wal"), "more than 100 databases"),
    ],
    ids=range(5),
)
def test_endless_repetition_is_refused(tmp_path, monkeypatch, module, limit, block, message):
    monkeypatch.setattr(module, limit, 100)
    with pytest.raises(UsageError, match=message):
        unpack(tmp_path, gzip.compress(block * 5000))


@pytest.mark.parametrize("form", [tarfile.USTAR_FORMAT, tarfile.GNU_FORMAT, tarfile.PAX_FORMAT])
def test_member_is_found_among_the_files_of_other_software(database, tmp_path, form):
    for name in ("other/db", "other/_1.wal", "more/_2.wal", "snapd/core.snap", "state.db"):
        (tmp_path / "lib" / name).parent.mkdir(exist_ok=True)
        (tmp_path / "lib" / name).write_bytes(b"other")
    (tmp_path / "lib/link").symlink_to("other")
    database.parent.parent.parent.rename(tmp_path / "lib" / ("e" * 90))
    with tarfile.open(fileobj=(content := io.BytesIO()), mode="w", format=form) as tar:
        tar.add(tmp_path / "lib", "var/lib")
    member = unpack(tmp_path, bz2.compress(content.getvalue()))
    assert [path.name for path in member.glob("*/*")] == ["db"]
    assert read_values(member / "snap/db") == {b"/k": b"v"}


@pytest.mark.parametrize(
    "flags", ["--format=gnu", *(f"--format=pax --sparse-version={v}" for v in ("0.0", "0.1", "1.0"))]
)
def test_sparse_database_of_nine_gigabytes_is_unpacked(database, tmp_path, flags):
    if b"GNU" not in subprocess.check_output(["tar", "--version"]):
        pytest.skip("needs GNU tar")
    with database.open("r+b") as stream:
        for gigabytes in range(1, 10):
            os.pwrite(stream.fileno(), b"end", gigabytes << 30)
    (tmp_path / "lib/later").write_bytes(b"other")
    argv = ["tar", "-C", tmp_path, "--sparse", "--sort=name", *flags.split(), "-cz", "lib"]
    copy = unpack(tmp_path, subprocess.check_output(argv)) / "snap/db"
    with copy.open("rb") as stream:
        assert os.pread(stream.fileno(), 9, 9 << 30) == b"end"
    assert read_values(copy) == {b"/k": b"v"}


def test_wrong_checksum_of_a_compressed_archive_is_reported(database, tmp_path):
    content = database.read_bytes()
    packed = gzip.compress(header("db", len(content)) + content + bytes(10240), 0)
    with pytest.raises(UsageError, match="the archive is damaged: CRC"):
        unpack(tmp_path, packed.replace(b"\x2a\x01v", b"\x2a\x01w"))


def test_header_with_a_wrong_checksum_is_reported(tmp_path):
    with pytest.raises(UsageError, match="the archive is damaged: invalid header"):
        unpack(tmp_path, header("first") + header("a/db").replace(b"a/", b"b/"))
