"""The figures computed from a snapshot stream match what etcdutl computes from the file."""

import random
import struct
from pathlib import Path

import pytest

from etcdtui.etcd.access import Credentials
from etcdtui.etcd.rpc import dial
from etcdtui.etcd.storage.stream_hash import Contents, DatabaseHash
from etcdtui.ops.shared.backups.snapshots import find, snapshot_status
from etcdtui.providers.endpoints import target
from tests.ops.actions.maintenance.conftest import saved
from tests.providers.offline.writes import write_some
from tests.support.etcd import running

__all__ = ["saved"]


def contents(data: bytes, size: int = 32768) -> Contents | None:
    database = DatabaseHash()
    for at in range(0, len(data), size):
        database.add(data[at : at + size])
    return database.end()


@pytest.mark.slow
def test_stream_figures_match_etcdutl(tmp_path: Path) -> None:
    if find() is None:
        pytest.skip("there is no etcdutl to compare with")
    rng = random.Random(3)
    with running(tmp_path / "cluster", 1) as cluster:
        api = dial(target(cluster.urls[0]))
        for part, (writes, compacted) in enumerate(((0, 0), (600, 0), (300, 700))):
            write_some(api, rng, writes)
            if compacted:
                for number in range(25):
                    api.lease_grant(600, 20)
                    api.role_add(f"a-role-with-a-name-{number}", 20)
                    member = api.member_add([f"http://127.0.0.1:{number + 1}"], 5, learner=True)
                    api.member_remove(member.id, 20)
                for number in range(8):
                    api.user_add(Credentials(f"user-{number}", "password"), 5)
                last = api.status(20).revision
                api.delete(b"\0", 5, end=b"\0")
                # The last revision is a deletion that is compacted.
                api.compact(last + 1, 5, physical=True)
            data = b"".join(api.snapshot(30))
            file = tmp_path / f"{part}.db"
            file.write_bytes(data)
            status = snapshot_status(file)
            assert contents(data) == contents(data, 1000) == (status.hash, status.revision, status.entries)
        api.close()


def test_free_pages_do_not_count(saved: Path) -> None:
    """etcd writes newer revisions into free pages while it sends a snapshot."""
    database = saved.read_bytes()[:-32]
    number, key = len(database) // 4096, struct.pack(">QcQ", 9000, b"_", 0)
    newer = struct.pack("<QHHIIIII", number, 2, 1, 0, 0, 16, len(key), 1) + key + b"v"
    garbage = struct.pack("<QHHI", number + 1, 2, 60_000, 0)
    with_free_pages = contents(database + newer.ljust(4096, b"\0") + garbage.ljust(4096, b"\0"))
    assert with_free_pages == contents(database)
    assert with_free_pages is not None and with_free_pages.revision == 41


def test_missing_page_is_detected(saved: Path) -> None:
    """After a disk fault, a member's snapshots lack pages but still have a valid SHA-256."""
    data = bytearray(saved.read_bytes())
    assert contents(bytes(data)) is not None
    size = 4096
    numbers = range(2, len(data) // size)
    leaves = [n for n in numbers if struct.unpack_from("<QH", data, n * size) == (n, 2)]
    noticed = 0
    for number in leaves:
        broken = bytearray(data)
        broken[number * size : (number + 1) * size] = bytes(size)
        try:
            contents(bytes(broken))
        except ValueError as error:
            assert "missing" in str(error)
            noticed += 1
    assert noticed
