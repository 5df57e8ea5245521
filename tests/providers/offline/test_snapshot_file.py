"""Snapshot files that are read without etcd contain the same keys as the real etcd at every revision."""

import random
from contextlib import closing
from itertools import islice
from pathlib import Path

import pytest

from etcdtui.errors import NodeError, UsageError
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.rpc import dial
from etcdtui.etcd.storage.snapshot_file import SnapshotFile
from etcdtui.etcd.values import prefix_range
from etcdtui.providers.endpoints import target
from tests.providers.offline.writes import write_some
from tests.support.etcd import running
from tests.support.timeouts import scaled_timeout

PREFIXES = (b"", b"/a/", b"/a/1", b"\xff", b"/none/")


def check_other_prefixes(path: Path, wanted: bytes, api: EtcdWriter, chance: random.Random) -> None:
    """Open a file for one prefix, and read other keys in a random order, also during an iteration."""
    expected = list(api.read_range(b"\0", b"\0", 20).keys)
    with closing(SnapshotFile(path, wanted)) as file:
        own = file.keys(wanted)
        first = list(islice(own, 1))
        prefixes = [b"/%c/%d" % (name, number) for name in b"ab" for number in range(12)]
        for prefix in chance.sample(prefixes, chance.choice((3, len(prefixes)))):
            assert list(file.keys(prefix)) == [kv for kv in expected if kv.key.startswith(prefix)]
        assert [*first, *own] == [kv for kv in expected if kv.key.startswith(wanted)]
        assert all(file.get(kv.key) == kv for kv in expected)
        assert list(file.page(b"\0", b"\0", -1).keys) == expected


@pytest.mark.slow
def test_keys_match_etcd_at_every_revision(tmp_path: Path) -> None:
    chance = random.Random(7)
    with running(tmp_path / "cluster", 1) as cluster:
        api = dial(target(cluster.urls[0]))
        for part, (writes, compacted) in enumerate(((3, 0), (400, 150))):
            write_some(api, chance, writes)
            last = api.status(20).revision
            if compacted:
                api.compact(compacted, 5, physical=True)
            file = tmp_path / f"{part}.db"
            file.write_bytes(b"".join(api.snapshot(30)))
            snapshot_file = SnapshotFile(file)
            assert snapshot_file.revision == last
            assert snapshot_file.compacted == compacted
            for revision in {last, *chance.sample(range(max(1, compacted), last + 1), min(last, 20))}:
                snapshot_file.at = revision
                for prefix in PREFIXES:
                    start, end = prefix_range(prefix)
                    keys = api.read_range(start, end, 5, revision=revision).keys
                    assert list(snapshot_file.keys(prefix)) == list(keys), (revision, prefix)
                    assert all(snapshot_file.get(kv.key) == kv for kv in keys)
            snapshot_file.close()
            for wanted in PREFIXES:
                check_other_prefixes(file, wanted, api, chance)
        directory = cluster.procs[0].data_dir
        with pytest.raises(UsageError, match="a running etcd uses it"):
            SnapshotFile(directory)
        expected = api.read_range(b"\0", b"\0", 20).keys
        api.close()
        cluster.procs[0].signal(15)
        assert cluster.procs[0].process is not None
        cluster.procs[0].process.wait(scaled_timeout(30))
        stopped = SnapshotFile(directory)
        assert list(stopped.keys(b"")) == list(expected)
        stopped.close()
    damaged = tmp_path / "damaged.db"
    damaged.write_bytes(file.read_bytes()[:60_000])
    for prefix in (b"", b"/none/"):
        with pytest.raises(NodeError, match="damaged"):
            SnapshotFile(damaged, prefix)
    with pytest.raises(UsageError, match="cannot be read: No such file"):
        SnapshotFile(tmp_path / "none.db")
