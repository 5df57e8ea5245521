"""Tests authentication on real members: tokens, their expiry, and permissions."""

import contextlib
import re
import shutil
import threading
from collections.abc import Iterator
from pathlib import Path

import pytest

from etcdtui.errors import EtcdError, NotPermitted
from etcdtui.etcd.access import Credentials, Login, Target
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.errors import is_permission_denied
from etcdtui.etcd.rpc import dial
from tests.etcd.conftest import Connect
from tests.support.etcd import EtcdCluster, Proc, joining, running
from tests.support.timeouts import scaled_timeout
from tests.support.tools import CURRENT, OLD
from tests.support.waiting import wait_until

ROOT = Credentials("root", "secret-of-root")
PLAIN = Credentials("plain", "secret-of-plain")


def lock(cluster: EtcdCluster, version: str) -> None:
    """Create the root user and enable authentication."""
    cluster.etcdctl("user", "add", "root:secret-of-root", version=version)
    cluster.etcdctl("user", "grant-role", "root", "root", version=version)
    cluster.etcdctl("auth", "enable", version=version)


@pytest.fixture(scope="module")
def locked(tmp_path_factory: pytest.TempPathFactory, version: str) -> Iterator[EtcdCluster]:
    """Yield one member with authentication enabled, a root user, and a user without roles.

    It takes frequent raft snapshots, because a restart replays all logins since the last one, including their
    tokens.
    """
    extra = ["--snapshot-count", "5"]
    with running(tmp_path_factory.mktemp("locked"), 1, version, extra=extra) as started:
        started.etcdctl("user", "add", "plain:secret-of-plain", version=version)
        lock(started, version)
        yield started


def test_log_has_methods_and_codes_but_no_password_key_or_value(locked, connect, caplog):
    caplog.set_level("DEBUG", "etcdtui")
    etcd = connect(locked.procs[0], user=ROOT)
    etcd.put(b"secret-key", b"secret-value", 20)
    next(iter(etcd.watch(b"secret-key", b"", 20)))
    etcd.delete(b"secret-key", 20)
    list(etcd.snapshot(20))
    etcd.v2_values("/secret-directory", 20)
    with pytest.raises(NotPermitted):
        connect(locked.procs[0], user=PLAIN).get(b"secret-key", 20)
    for line in (
        "Put: .* OK",
        "Snapshot: .* OK",
        "Watch: .* closed",
        "keys: .* HTTP 404",
        "PERMISSION_DENIED",
    ):
        assert re.search(line, caplog.text)
    assert "secret" not in caplog.text
    assert Target("https://user:se/c@ret@host:1/path?secret", "").log_name == "host:1"


def test_root_may_do_everything(locked: EtcdCluster, connect: Connect) -> None:
    etcd = connect(locked.procs[0], user=ROOT)
    assert etcd.put(b"a", b"1", 10) > 0
    assert etcd.status(20).is_leader
    assert len(etcd.member_list(20)) == 1
    assert etcd.hash_kv(20).hash
    assert b"".join(etcd.snapshot(20))
    etcd.defragment(20)


def test_first_authenticated_request_can_be_a_stream(locked: EtcdCluster, connect: Connect) -> None:
    assert b"".join(connect(locked.procs[0], user=ROOT).snapshot(20))


def test_user_without_permissions_gets_not_permitted(locked: EtcdCluster, connect: Connect) -> None:
    etcd = connect(locked.procs[0], user=PLAIN)
    with pytest.raises(NotPermitted, match="lacks the permission") as caught:
        etcd.get(b"health", 10)
    assert is_permission_denied(caught.value)
    with pytest.raises(NotPermitted):
        etcd.hash_kv(20)
    with pytest.raises(NotPermitted):
        next(etcd.snapshot(20))
    # This version responds to Status without checking permissions.
    assert etcd.status(20).is_leader


def test_request_without_a_user_is_not_permitted(locked: EtcdCluster, connect: Connect) -> None:
    with pytest.raises(NotPermitted, match=r"no user was given \(specify a user") as caught:
        connect(locked.procs[0]).get(b"health", 10)
    assert not is_permission_denied(caught.value)


def test_wrong_password_is_refused_and_not_shown(locked: EtcdCluster, connect: Connect) -> None:
    wrong = Credentials("root", "guess-of-mine")
    with pytest.raises(NotPermitted, match="wrong user name or password") as caught:
        connect(locked.procs[0], user=wrong).get(b"health", 10)
    assert "guess-of-mine" not in f"{caught.value!r} {caught.value} {wrong!r}"


def test_user_is_ignored_while_authentication_is_off(tmp_path: Path, version: str, connect: Connect) -> None:
    with running(tmp_path, 1, version) as open_to_all:
        etcd = connect(open_to_all.procs[0], user=ROOT)
        assert etcd.put(b"a", b"1", 10) > 0
        assert etcd.get(b"a", 10) is not None
        lock(open_to_all, version)
        # Authentication is now enabled, so the next request logs in.
        entry = etcd.get(b"a", 10)
        assert entry is not None
        assert entry.value == b"1"


def test_learner_is_read_with_a_token_from_a_voter(tmp_path):
    with running(tmp_path, 1, CURRENT) as cluster, contextlib.ExitStack() as stack:
        cluster.etcdctl("put", "a", "1")
        lock(cluster, CURRENT)
        new, login = joining(cluster, "new"), Login(ROOT)
        targets = (Target(p.client_url, p.client_url.split("://")[1], None, login) for p in cluster.procs)
        voter, learner = (stack.enter_context(contextlib.closing(dial(target))) for target in targets)
        voter.member_add([new.peer_url], 20, learner=True)
        new.start()
        wait_until(lambda: _answers(learner), "the learner reports its status")
        assert learner.status(20).is_learner
        assert learner.get(b"a", 20, serializable=True).value == b"1"


def _restart(cluster: EtcdCluster, proc: Proc, etcd: EtcdWriter) -> None:
    proc.kill()
    proc.start()
    cluster.wait_healthy()
    # Status needs no token, so it succeeds as soon as the connection is back.
    wait_until(lambda: _answers(etcd), "the connection is back")


def _answers(etcd: EtcdWriter) -> bool:
    with contextlib.suppress(EtcdError):
        return bool(etcd.status(20).member_id)
    return False


def test_token_invalidated_by_a_restart_is_replaced(
    locked: EtcdCluster, version: str, connect: Connect
) -> None:
    proc = locked.procs[0]
    etcd, stranger = connect(proc, user=ROOT), connect(proc, user=ROOT)
    etcd.put(b"before", b"1", 10)
    for turn in range(2):
        # Write enough for a raft snapshot, so that the restart does not replay the login.
        for n in range(30):
            etcd.put(b"filler", b"%d" % n, 10)
        _restart(locked, proc, etcd)
        if turn == 0:
            assert etcd.put(b"after", b"1", 10) > 0
        else:
            assert b"".join(etcd.snapshot(20))
    assert stranger.get(b"after", 10) is not None


def test_token_of_the_previous_cluster_is_not_sent_to_its_replacement(
    tmp_path: Path, version: str, connect: Connect
) -> None:
    """etcd blocks a request until it has applied the token's raft index, which takes long in a
    new cluster.
    """
    with running(tmp_path, 1, version) as cluster:
        lock(cluster, version)
        (proc,) = cluster.procs
        filler, etcd = connect(proc, user=ROOT), connect(proc, user=ROOT)
        for n in range(50):
            filler.put(b"filler", b"%d" % n, 10)
        assert etcd.hash_kv(20).hash
        disconnected = threading.Event()
        etcd.on_disconnect(disconnected.set)
        proc.kill()
        assert disconnected.wait(scaled_timeout(20))
        shutil.rmtree(proc.data_dir)
        proc.start()
        cluster.wait_healthy()
        lock(cluster, version)
        wait_until(lambda: _answers(etcd), "the connection is back")
        assert etcd.hash_kv(20).hash


def test_token_older_than_the_auth_store_is_replaced(
    locked: EtcdCluster, version: str, connect: Connect
) -> None:
    etcd = connect(locked.procs[0], user=ROOT)
    etcd.put(b"before", b"1", 10)
    locked.etcdctl("role", "add", f"r{version}", user="root:secret-of-root", version=version)
    assert etcd.put(b"after", b"1", 10) > 0


def test_status_works_without_quorum_by_skipping_the_login(
    tmp_path_factory: pytest.TempPathFactory, connect: Connect
) -> None:
    """Later 3.5 releases and all newer versions require a token for Status too."""
    with running(tmp_path_factory.mktemp("three"), 3, OLD) as cluster:
        lock(cluster, OLD)
        for proc in cluster.procs[1:]:
            proc.kill()
        # Requesting a token would block for 6 s while etcd waits for a quorum.
        survivor = connect(cluster.procs[0], user=ROOT)
        assert survivor.status(20).member_id

        wait_until(lambda: not survivor.status(20).leader, "the survivor has lost its leader")
        assert len(survivor.member_list(20)) == 3


def test_password_is_not_sent_in_plain_text_if_the_cluster_uses_tls(locked: EtcdCluster) -> None:
    """Any member can advertise an ``http://`` URL and listen on it."""
    url = locked.procs[0].client_url
    etcd = dial(Target(url, url.split("://")[1], login=Login(ROOT, tls_only=True)))
    try:
        with pytest.raises(NotPermitted, match="has no TLS: the password of root is not sent to it"):
            etcd.get(b"a", 10)
    finally:
        etcd.close()
