"""Recovers a database that is larger than etcd's default quota. A sparse file stands in for the keys."""

import pytest

from etcdtui.errors import ProviderError
from etcdtui.etcd.storage.database import fnv
from etcdtui.providers.local import data_dir
from tests.ops.actions.recovery.stores import value
from tests.providers.local.support import etcdctl, wait_healthy
from tests.support.consoles import cluster

PAGE = 4096


def add_free_pages(database, size):
    """Raise the number of pages in both meta pages. etcd treats the pages that nothing refers to as free."""
    with database.open("r+b") as file:
        for offset in (16, PAGE + 16):
            file.seek(offset)
            meta = bytearray(file.read(56))
            meta[40:48] = (size // PAGE).to_bytes(8, "little")
            file.seek(offset)
            file.write(meta + fnv(bytes(meta)).to_bytes(8, "little"))
        file.truncate(size)


def no_tool(_binary):
    raise ProviderError("a restore would write the whole sparse file")


@pytest.mark.usefixtures("patched_etcd")
@pytest.mark.slow
@pytest.mark.timeout(400)
def test_replay_raises_no_alarm_below_the_quota_of_the_node(tmp_path, monkeypatch):
    monkeypatch.setattr(data_dir, "restore_tool", no_tool)
    with cluster(tmp_path, 1, options=(f"--quota-backend-bytes={8 << 30}",)) as provider:
        database = tmp_path / "n1/member/snap/db"
        provider.lifecycle.plan_stop("n1", 30).run()
        before = database.read_bytes()
        provider.lifecycle.plan_start("n1").run()
        wait_healthy(provider)
        assert value(provider, "n1") == ""
        etcdctl(provider, "put", "color", "blue")
        provider.lifecycle.plan_stop("n1", 30).run()
        # Now only the WAL has the write.
        database.write_bytes(before)
        add_free_pages(database, (2 << 30) + (8 << 20))

        provider.data.plan_archive("n1", "a").run()
        provider.data.tools.plan_copy("n1", "a").run()
        provider.lifecycle.plan_start("n1").run()
        # etcd maps the whole file into memory before it serves. Until then, a request can fail at once.
        wait_healthy(provider, timeout=120)
        assert value(provider, "n1") == "blue"
        assert etcdctl(provider, "--command-timeout=60s", "alarm", "list") == ""
        etcdctl(provider, "--command-timeout=60s", "put", "color", "red")
