"""Read-only requests against real members, compared with the real etcdctl."""

import hashlib
import json
import signal
import threading
import time
from pathlib import Path
from typing import Any

import pytest

from etcdtui.errors import Refused, Unreachable
from etcdtui.etcd.access import Target
from etcdtui.etcd.api import EtcdReader, EtcdWriter, ReadOnlyEtcd
from etcdtui.etcd.rpc import dial
from etcdtui.etcd.values import KeyEvent, prefix_range
from etcdtui.model.cluster import EndpointStatus
from tests.etcd.conftest import Connect
from tests.support.etcd import EtcdCluster, Proc, running
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until


def _both(
    cluster: EtcdCluster, proc: Proc, version: str, connect: Connect
) -> tuple[EndpointStatus, dict[str, Any]]:
    """Return our status and etcdctl's for one member.

    Retries until it is stable, because etcd commits in batches.
    """
    ask = ("endpoint", "status", "-w", "json")
    for _ in range(20):
        before = cluster.etcdctl(*ask, endpoints=[proc.client_url], version=version)
        status = connect(proc).status(20)
        if cluster.etcdctl(*ask, endpoints=[proc.client_url], version=version) == before:
            return status, json.loads(before)[0]["Status"]
    raise AssertionError("the database does not come to rest")


def test_status_has_every_field_etcdctl_has(cluster: EtcdCluster, version: str, connect: Connect) -> None:
    for proc in cluster.procs:
        status, reference = _both(cluster, proc, version, connect)
        assert status.cluster_id == reference["header"]["cluster_id"]
        assert status.member_id == reference["header"]["member_id"]
        assert status.revision == reference["header"]["revision"]
        assert status.version == reference["version"]
        assert status.version.startswith(version)
        assert status.leader == reference["leader"] != 0
        assert status.raft_term == reference["raftTerm"]
        assert status.raft_index == reference["raftIndex"]
        assert status.raft_applied_index == reference["raftAppliedIndex"]
        assert status.db_size == reference["dbSize"]
        assert status.db_size_in_use == reference["dbSizeInUse"]
        assert status.is_learner is False
        assert status.errors == ()
        # Servers before 3.6 do not send these fields. Newer ones send an empty storage version shortly after
        # their first start, which etcdctl omits.
        unset = "" if "dbSizeQuota" in reference else None
        assert status.storage_version == reference.get("storageVersion", unset)
        assert status.db_size_quota == reference.get("dbSizeQuota")
        downgrade = (False, "") if "downgradeInfo" in reference else (None, None)
        assert (status.downgrade_enabled, status.downgrade_target_version) == downgrade


def test_write_increments_the_revision(cluster: EtcdCluster, connect: Connect) -> None:
    leader = connect(cluster.leader())
    before = leader.status(20)
    leader.put(b"same", b"1", 20)
    assert leader.status(20).revision == before.revision + 1


def test_exactly_one_member_leads(cluster: EtcdCluster, connect: Connect) -> None:
    ends = [connect(proc) for proc in cluster.procs]
    # Retry, because the members are queried one at a time and an election can happen in between.
    wait_until(lambda: sum(end.status(20).is_leader for end in ends) == 1, "one member leads")


@pytest.mark.parametrize("linearizable", [False, True])
def test_member_list(cluster: EtcdCluster, version: str, connect: Connect, linearizable: bool) -> None:
    members = connect(cluster.procs[0]).member_list(5, linearizable=linearizable)
    reference = json.loads(cluster.etcdctl("member", "list", "-w", "json", version=version))["members"]
    assert {(m.id, m.name, m.peer_urls, m.client_urls, m.is_learner) for m in members} == {
        (t["ID"], t["name"], tuple(t["peerURLs"]), tuple(t["clientURLs"]), False) for t in reference
    }


def test_get_and_read_range(cluster: EtcdCluster, connect: Connect) -> None:
    etcd = connect(cluster.procs[0])
    revision = etcd.put(b"dir/a", b"1", 20)
    etcd.put(b"dir/b", b"2", 20)
    etcd.put(b"dir0", b"not in it", 20)
    etcd.put(b"\xff\xff", b"last", 20)
    entry = etcd.get(b"dir/a", 20)
    assert entry is not None
    assert (entry.key, entry.value, entry.mod_revision, entry.lease) == (b"dir/a", b"1", revision, 0)
    assert etcd.get(b"dir/a", 5, serializable=True) == entry
    assert etcd.get(b"absent", 20) is None

    def names(prefix: bytes) -> list[bytes]:
        return [kv.key for kv in etcd.read_range(*prefix_range(prefix), 5).keys]

    assert names(b"dir/") == [b"dir/a", b"dir/b"]
    assert names(b"\xff") == [b"\xff\xff"]
    assert {b"dir/a", b"dir0", b"\xff\xff"} <= set(names(b""))
    page = etcd.read_range(*prefix_range(b"dir/"), 5, limit=1, keys_only=True, revision=revision + 1)
    assert ([kv.key for kv in page.keys], page.count, page.more) == ([b"dir/a"], 2, True)
    assert page.keys[0].value == b"" and page.revision >= revision + 3
    assert etcd.read_range(*prefix_range(b"dir/"), 5, count_only=True, revision=revision).count == 1


def test_watch_reports_changes_until_it_is_closed(cluster: EtcdCluster, connect: Connect) -> None:
    etcd = connect(cluster.procs[0])
    watch = etcd.watch(*prefix_range(b"seen/"), 5, previous=True)
    reports = iter(watch)
    assert next(reports).events == ()
    revision = etcd.put(b"seen/a", b"1", 20)
    etcd.put(b"unseen", b"1", 20)
    etcd.put(b"seen/a", b"2", 20)
    etcd.delete(b"seen/a", 20)
    events: list[KeyEvent] = []
    while len(events) < 3:
        events += next(reports).events
    assert [(e.deleted, e.key.value, e.previous and e.previous.value) for e in events] == [
        (False, b"1", None), (False, b"2", b"1"), (True, b"", b"2"),
    ]  # fmt: skip
    assert events[0].key.mod_revision == revision
    threading.Timer(0.2, watch.close).start()
    assert list(reports) == []


def test_watch_from_a_compacted_revision_is_refused(cluster: EtcdCluster, connect: Connect) -> None:
    etcd = connect(cluster.procs[0])
    etcd.compact(etcd.put(b"compacted", b"1", 20), 5)
    with pytest.raises(Refused, match="compacted"):
        list(etcd.watch(b"compacted", b"", 5, revision=1))


def test_open_watch_does_not_delay_member_shutdown(tmp_path: Path, version: str, connect: Connect) -> None:
    with running(tmp_path, 1, version) as one:
        etcd = connect(one.procs[0])
        reports = iter(etcd.watch(b"a", b"", 5))
        next(reports)
        began = time.monotonic()
        one.procs[0].signal(signal.SIGTERM)
        wait_until(lambda: not one.procs[0].alive(), "the member has stopped")
        assert time.monotonic() - began < scaled_timeout(4), "etcd waits 5 s and more for a call"
        with pytest.raises(Unreachable):
            next(reports)


def test_leases(cluster: EtcdCluster, connect: Connect) -> None:
    etcd = connect(cluster.procs[0])
    lease = etcd.lease_grant(60, 20)
    assert etcd.put_if(b"leased", b"1", 0, 5, lease=lease)
    assert 0 < etcd.lease_ttl(lease, 5) <= 60
    etcd.lease_revoke(lease, 5)
    assert etcd.lease_ttl(lease, 5) == -1
    assert etcd.get(b"leased", 20) is None


def test_hash_kv_is_the_same_on_every_member(cluster: EtcdCluster, connect: Connect) -> None:
    revision = connect(cluster.procs[0]).put(b"hashed", b"1", 20)
    # A linearizable read on each member waits until it has applied the write.
    hashes = set()
    for proc in cluster.procs:
        etcd = connect(proc)
        etcd.get(b"hashed", 20)
        hashes.add(etcd.hash_kv(5, revision=revision).hash)
    assert len(hashes) == 1
    now = connect(cluster.procs[0]).hash_kv(20)
    # Servers before 3.6 do not report the revision of the hash.
    assert now.hash_revision in (0, now.revision)


def test_snapshot_ends_with_the_sha256_of_the_rest(cluster: EtcdCluster, connect: Connect) -> None:
    data = b"".join(connect(cluster.procs[0]).snapshot(10))
    assert len(data) > 4096
    assert hashlib.sha256(data[:-32]).digest() == data[-32:]


def test_snapshot_stream_can_be_closed_early(cluster: EtcdCluster, connect: Connect) -> None:
    etcd = connect(cluster.procs[0])
    chunks = etcd.snapshot(10)
    next(chunks)
    chunks.close()  # type: ignore[attr-defined]
    assert etcd.status(20).member_id


def test_no_alarms(cluster: EtcdCluster, connect: Connect) -> None:
    assert connect(cluster.procs[0]).alarms(20) == ()


def test_future_revision_is_refused_with_an_explanation(cluster: EtcdCluster, connect: Connect) -> None:
    with pytest.raises(Refused, match="future revision") as caught:
        connect(cluster.procs[0]).hash_kv(5, revision=10**9)
    assert caught.value.details == "etcdserver: mvcc: required revision is a future revision"
    assert caught.value.hint


def test_client_implements_the_protocols_and_read_only_wrapper_is_no_writer(
    cluster: EtcdCluster, connect: Connect
) -> None:
    etcd = connect(cluster.procs[0])
    assert isinstance(etcd, EtcdWriter)
    limited: object = ReadOnlyEtcd(etcd)
    assert not isinstance(limited, EtcdWriter)
    assert isinstance(limited, EtcdReader)
    assert limited.status(20).member_id


def test_closed_connection_raises_a_clear_error(cluster: EtcdCluster) -> None:
    url = cluster.procs[0].client_url
    etcd = dial(Target(url, url.split("://")[1]))
    etcd.status(20)
    etcd.close()
    etcd.close()
    with pytest.raises(Unreachable, match="closed by etcdtui"):
        etcd.status(20)
    with pytest.raises(Unreachable, match="closed by etcdtui"):
        next(etcd.snapshot(20))
