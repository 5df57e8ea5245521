"""Reads WALs that real etcd has written, also after random damage."""

import contextlib
import random

import pytest

from etcdtui.errors import NodeError
from etcdtui.providers.offline.data_dir import LocalFiles, inspect
from etcdtui.providers.offline.raft_log import FIRST_WAL
from tests.support.consoles import cluster
from tests.support.etcd import etcdctl
from tests.support.tools import OLD_TOO


@pytest.mark.slow
@pytest.mark.parametrize("version", OLD_TOO)
def test_only_client_writes_are_counted_and_damage_gives_a_message(tmp_path, version):
    with cluster(tmp_path / "c", 1, version, ("--backend-batch-interval=1h",)) as provider:
        (node,) = provider.nodes()
        etcdctl(node.client_urls, "--dial-timeout=30s", "--command-timeout=30s", "alarm", "list")
        assert not provider.inspector.inspect_data("n1").has_writes
        for words in (("put", "a", "1"), ("lease", "grant", "900"), ("put", "b", "x" * 300)):
            etcdctl(node.client_urls, *words)
        provider.lifecycle.plan_kill("n1").run()
    files = LocalFiles(directory := tmp_path / node.data_dir)
    data = inspect("n1", files)
    assert (data.revision, data.unapplied_writes, data.start.is_restored) == (1, 2, False)
    assert abs(data.start.founded - data.modified * 1000 % (1 << 40)) < 3_600_000

    generator = random.Random(1)
    with (directory / "member" / FIRST_WAL).open("r+b", buffering=0) as wal:
        intact = wal.read(1 << 16).rstrip(b"\0")
        for _ in range(300):
            damaged = bytearray(intact)
            damaged[generator.randrange(len(damaged))] = generator.randrange(256)
            wal.seek(0)
            wal.write(damaged)
            with contextlib.suppress(NodeError):
                data = inspect("n1", files)
                assert 0 <= data.unapplied_writes <= data.replayed
