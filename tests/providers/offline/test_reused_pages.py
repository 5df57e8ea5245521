"""A running etcd reuses the pages of its database while they are read."""

import json
import os
from functools import partial
from unittest import mock

import pytest

from etcdtui.errors import NodeError
from etcdtui.etcd.storage.database import BLOCK, File, bucket_items, local_file, read_file, read_root
from etcdtui.providers.offline.data_dir import DATABASE, LocalFiles
from etcdtui.providers.offline.recent_writes import read_copy
from tests.support.etcd import running
from tests.support.keys import QUICK, fill
from tests.support.tools import OLD_TOO

KEYS = 20_000


@pytest.fixture(scope="module")
def data_dir(tmp_path_factory):
    with running(tmp_path_factory.mktemp("pages") / "c", 1, extra=QUICK) as cluster:
        fill(cluster, ((b"key-%d" % number, os.urandom(100)) for number in range(KEYS)))
        cluster.procs[0].process.terminate()
        cluster.procs[0].process.wait()
        return cluster.procs[0].data_dir


class ReusedPage(LocalFiles):
    """Shows one page of the database with the content of another."""

    def __init__(self, data_dir, page, other, page_size):
        super().__init__(data_dir)
        self.database = bytearray((data_dir / "member" / DATABASE).read_bytes())
        content = self.database[other * page_size : (other + 1) * page_size]
        self.database[page * page_size : (page + 1) * page_size] = content
        self.read_bytes = 0

    def read(self, name, parts):
        if name != DATABASE:
            return super().read(name, parts)
        self.read_bytes += sum(count * BLOCK for _, count in parts)
        return [bytes(self.database[first * BLOCK : (first + count) * BLOCK]) for first, count in parts]


@pytest.mark.parametrize(("reused", "content"), [("root", "key"), ("key", "root")])
def test_page_of_another_bucket_fails_the_read_at_once(data_dir, reused, content):
    with local_file(data_dir / "member" / DATABASE) as file:
        top, size = read_root(file)
        pages = {"root": top.root, "key": top.bucket(b"key").root}
    files = ReusedPage(data_dir, pages[reused], pages[content], top.page_size)

    with pytest.raises(NodeError, match="belongs to another bucket"):
        read_copy("n1", files, ())
    assert files.read_bytes < size / 4


@pytest.mark.parametrize("name", [b"meta", b"members", b"members_removed"])
def test_small_bucket_does_not_yield_the_keys_of_clients(data_dir, monkeypatch, name):
    with local_file(data_dir / "member" / DATABASE) as file:
        top, _ = read_root(file)
        keys = top.bucket(b"key")
        monkeypatch.setattr(type(top), "bucket", lambda *_: keys)
        with pytest.raises(ValueError, match="belongs to another bucket"):
            next(bucket_items(top, name))


def test_unchanged_database_is_read(data_dir):
    copy = read_copy("n1", LocalFiles(data_dir), ())
    assert (copy.data.members, copy.sample.writes[0].key) == (1, b"key-%d" % (KEYS - 1))
    assert copy.data.revision == copy.sample.writes[0].revision > 1


def test_meta_pages_take_one_round_trip(data_dir):
    files = LocalFiles(data_dir)
    read = mock.Mock(wraps=partial(files.read, DATABASE))
    read_root(File(read, DATABASE, files.list()[DATABASE][0]))
    assert read.call_count == 1


def test_sample_behind_large_transactions_takes_few_round_trips(tmp_path):
    with running(tmp_path / "c", 1, extra=QUICK) as cluster:
        for first in range(0, 1200, 300):
            fill(cluster, ((b"key-%d" % number, os.urandom(4000)) for number in range(first, first + 300)))
        cluster.procs[0].process.terminate()
        cluster.procs[0].process.wait()
    files = LocalFiles(cluster.procs[0].data_dir)

    with mock.patch.object(files, "read", wraps=files.read) as read:
        assert read_copy("n1", files, ()).sample.writes[0].key == b"key-1199"
    parts = [call.args[1] for call in read.call_args_list if call.args[0] == DATABASE]
    assert sum(map(len, parts)) > 100
    assert len(parts) < 40


@pytest.mark.parametrize("version", OLD_TOO)
def test_database_with_deletions_compactions_and_a_former_member_is_read(tmp_path, version):
    with running(tmp_path / "c", 1, version, extra=QUICK) as cluster:
        fill(cluster, ((b"key-%d" % number, os.urandom(100)) for number in range(2000)))
        added = cluster.etcdctl(
            "member", "add", "n2", "--learner", "--peer-urls=http://127.0.0.1:1", "-w=json"
        )
        former = json.loads(added)["member"]["ID"]
        cluster.etcdctl("member", "remove", f"{former:x}")
        compacted = json.loads(cluster.etcdctl("del", "key-1", "--prefix", "-w=json"))["header"]["revision"]
        cluster.etcdctl("compact", "--physical", str(compacted))
        cluster.etcdctl("del", "key-2")
        cluster.procs[0].process.terminate()
        cluster.procs[0].process.wait()

    data_dir = cluster.procs[0].data_dir
    database = read_file(data_dir / "member" / DATABASE)
    assert (database.revision, database.compacted, database.removed) == (compacted + 1, compacted, (former,))
    last = read_copy("n1", LocalFiles(data_dir), ()).sample.writes[0]
    assert (last.key, last.checksum) == (b"key-2", None)
