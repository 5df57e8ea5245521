"""Requests that change a cluster, against real members."""

import json
import time
import urllib.request
from collections.abc import Callable
from contextlib import nullcontext
from pathlib import Path

import pytest

from etcdtui.errors import DeadlineExceeded, EtcdError, Refused
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.values import prefix_end
from etcdtui.model.cluster import Alarm
from tests.etcd.conftest import Connect
from tests.support.etcd import EtcdCluster, joining, running
from tests.support.timeouts import scaled_timeout
from tests.support.tools import OLD_TOO
from tests.support.waiting import wait_until


def test_put_delete_and_put_if(cluster: EtcdCluster, connect: Connect) -> None:
    etcd = connect(cluster.procs[1])
    assert etcd.put_if(b"lock", b"a", 0, 5)
    assert not etcd.put_if(b"lock", b"b", 0, 5)
    held = etcd.get(b"lock", 20)
    assert held is not None
    assert held.value == b"a"
    assert etcd.put_if(b"lock", b"b", held.mod_revision, 5)
    assert not etcd.delete_if(b"lock", held.mod_revision, 5)
    assert etcd.delete(b"lock", 20) == 1
    assert etcd.delete(b"lock", 20) == 0
    assert etcd.delete_if(b"lock2", etcd.put(b"lock2", b"a", 20), 5)
    assert [etcd.put(key, b"", 20) > 0 for key in (b"many/1", b"many/2", b"many0")] == [True] * 3
    assert etcd.delete(b"many/", 5, end=prefix_end(b"many/")) == 2


def test_leases(cluster: EtcdCluster, connect: Connect) -> None:
    etcd = connect(cluster.procs[1])
    lease = etcd.lease_grant(60, 20)
    etcd.put(b"leased", b"1", 5, lease=lease)
    entry = etcd.get(b"leased", 20)
    assert entry is not None
    assert entry.lease == lease
    assert etcd.put_if(b"leased too", b"1", 0, 5, lease=lease)
    assert etcd.lease_keep_alive(lease, 5) == 60
    etcd.lease_revoke(lease, 5)
    assert etcd.get(b"leased", 20) is None
    assert etcd.get(b"leased too", 20) is None
    assert etcd.lease_keep_alive(lease, 5) == 0
    with pytest.raises(Refused, match="lease has expired or was revoked"):
        etcd.lease_revoke(lease, 5)


def test_compact_and_defragment(cluster: EtcdCluster, connect: Connect) -> None:
    etcd = connect(cluster.procs[0])
    for i in range(20):
        revision = etcd.put(b"big", bytes([i]) * 20_000, 5)
    etcd.compact(revision, 5, physical=True)
    with pytest.raises(Refused, match="compacted"):
        etcd.compact(revision - 1, 20)
    before = etcd.status(20).db_size
    etcd.defragment(10)
    assert etcd.status(20).db_size < before


def test_move_leader(cluster: EtcdCluster, connect: Connect) -> None:
    leader = cluster.leader()
    followers = [p for p in cluster.procs if p is not leader]
    target = connect(followers[0]).status(5).member_id
    with pytest.raises(Refused, match="is not the leader"):
        connect(followers[1]).move_leader(target, 10)
    with pytest.raises(Refused, match="to a connected voter"):
        connect(leader).move_leader(12345, 10)
    # Retry, because etcd aborts the transfer if a busy target does not respond within the election timeout.
    _unless_timed_out(lambda: connect(cluster.leader()).move_leader(target, 10))
    assert connect(followers[0]).status(5).is_leader


def test_member_update(cluster: EtcdCluster, connect: Connect) -> None:
    etcd = connect(cluster.procs[0])
    member = next(m for m in etcd.member_list(20) if m.name == "n2")
    etcd.member_update(member.id, [*member.peer_urls, "http://127.0.0.1:1"], 10)
    updated = next(m for m in etcd.member_list(5, linearizable=True) if m.id == member.id)
    assert set(updated.peer_urls) == {*member.peer_urls, "http://127.0.0.1:1"}
    etcd.member_update(member.id, member.peer_urls, 10)


def test_downgrade(cluster: EtcdCluster, version: str, connect: Connect) -> None:
    etcd = connect(cluster.procs[0])
    if version == "3.4":
        with pytest.raises(Refused, match="does not support this request"):
            etcd.downgrade("validate", "3.3.0", 10)
        return
    before = f"3.{int(version[2:]) - 1}.0"
    # If the leader cannot reach all members at startup, the cluster version starts at the minimum for a few
    # seconds.
    wait_until(
        lambda: _cluster_version(cluster) == f"{version}.0", "the members have agreed on their version"
    )
    assert etcd.downgrade("validate", before, 10).startswith(version)
    with pytest.raises(Refused, match="invalid downgrade target version"):
        etcd.downgrade("validate", "3.1.0", 10)
    with pytest.raises(Refused, match="no inflight downgrade") if version == "3.5" else nullcontext():
        etcd.downgrade("cancel", "", 10)


def _cluster_version(cluster: EtcdCluster) -> str:
    with urllib.request.urlopen(f"{cluster.urls[0]}/version", timeout=30) as answer:
        return str(json.load(answer)["etcdcluster"])


def test_invalid_downgrade_action_and_alarm_type_are_refused_locally(
    cluster: EtcdCluster, connect: Connect
) -> None:
    etcd = connect(cluster.procs[0])
    with pytest.raises(Refused, match="one of validate, enable, cancel"):
        etcd.downgrade("undo", "3.4.0", 10)
    with pytest.raises(Refused, match="unknown alarm 'FIRE'"):
        etcd.alarm_disarm(Alarm(1, "FIRE"), 10)


def test_write_to_a_frozen_member_raises_deadline_exceeded(cluster: EtcdCluster, connect: Connect) -> None:
    etcd = connect(cluster.procs[2])
    etcd.status(5)
    cluster.procs[2].freeze()
    try:
        with pytest.raises(DeadlineExceeded, match=r"no answer within 0\.3 s"):
            etcd.put(b"frozen", b"1", 0.3)
        with pytest.raises(DeadlineExceeded, match=r"no answer within 0\.3 s"):
            list(etcd.snapshot(0.3))
    finally:
        cluster.procs[2].thaw()
    cluster.wait_healthy()


def _until_promoted(etcd: EtcdWriter, member_id: int) -> None:
    def promote() -> bool:
        try:
            etcd.member_promote(member_id, 10)
        except (DeadlineExceeded, Refused) as exc:
            # An earlier promotion that timed out may have been applied.
            return "can only promote a learner member" in exc.details and "in sync" not in exc.details
        return True

    wait_until(promote, "the learner is promoted")


@pytest.mark.slow
@pytest.mark.parametrize("version", OLD_TOO)
def test_learner_joins_waits_and_is_promoted(tmp_path: Path, version: str, connect: Connect) -> None:
    with running(tmp_path, 1, version) as cluster:
        etcd = connect(cluster.procs[0])
        proc = joining(cluster, "n2")
        added = etcd.member_add([proc.peer_url], 3, learner=True)
        assert added.is_learner
        assert added.peer_urls == (proc.peer_url,)
        assert not added.started
        with pytest.raises(Refused, match="has not caught up"):
            etcd.member_promote(added.id, 10)
        with pytest.raises(Refused, match="as many learners as it allows"):
            etcd.member_add(["http://127.0.0.1:1"], 3, learner=True)
        proc.start()
        learner = connect(proc)
        wait_until(lambda: learner.status(1), "etcd answers", ignore=EtcdError)
        status = learner.status(20)
        assert (status.is_learner, status.member_id) == (True, added.id)
        with pytest.raises(Refused, match="this member is a learner"):
            learner.get(b"health", 20)
        _until_promoted(etcd, added.id)
        assert [m.is_learner for m in etcd.member_list(20)] == [False, False]
        with pytest.raises(Refused, match="a voter already"):
            _unless_timed_out(lambda: etcd.member_promote(added.id, 10))
        _until_removed(etcd, added.id)
        assert len(etcd.member_list(20)) == 1


def _unless_timed_out(call: Callable[[], None]) -> None:
    """Retry a call on timeouts and leader changes, which can happen briefly on a busy machine."""
    deadline = time.monotonic() + scaled_timeout(20)
    while True:
        try:
            return call()
        except (DeadlineExceeded, Refused) as exc:
            busy = isinstance(exc, DeadlineExceeded) or "timed out" in exc.details or "leader" in exc.details
            if not busy or time.monotonic() > deadline:
                raise


def _until_removed(etcd: EtcdWriter, member_id: int) -> None:
    """Retry the removal, because strict-reconfig-check requires peers to have been connected for 5 s."""

    def remove() -> bool:
        try:
            etcd.member_remove(member_id, 10)
        except (DeadlineExceeded, Refused) as exc:
            if "member not found" in exc.details:
                return True
            busy = isinstance(exc, DeadlineExceeded) or "timed out" in exc.details or "leader" in exc.details
            assert busy or "unhealthy cluster" in exc.details
            return False
        return True

    wait_until(remove, "the member is removed", pause=0.2)


@pytest.mark.parametrize("version", OLD_TOO)
def test_nospace_is_raised_and_cleared_by_compact_defrag_and_disarm(
    tmp_path: Path, version: str, connect: Connect
) -> None:
    with running(tmp_path, 1, version, extra=["--quota-backend-bytes", "200000"]) as cluster:
        etcd = connect(cluster.procs[0])
        revision = 0
        with pytest.raises(Refused, match="reached its quota") as caught:
            # The quota applies to the committed size, updated every 100 ms, so a fast machine needs many
            # writes.
            for _ in range(5000):
                revision = etcd.put(b"fill", b"x" * 20_000, 10)
        assert "compact, defragment" in caught.value.hint
        # etcd raises the alarm after it has responded to the write that exceeded the quota.
        wait_until(lambda: bool(etcd.alarms(20)), "the alarm is raised")
        status = etcd.status(20)
        assert etcd.alarms(20) == (Alarm(status.member_id, "NOSPACE"),)
        assert any("NOSPACE" in error for error in status.errors)
        etcd.compact(revision, 5, physical=True)
        etcd.defragment(20)
        etcd.alarm_disarm(Alarm(status.member_id, "NOSPACE"), 10)
        assert etcd.alarms(20) == ()
        assert etcd.put(b"fill", b"works again", 10) > revision
