"""Tests the host lock, which a command behind a real sshd holds until the connection closes."""

import os
from collections.abc import Iterator
from contextlib import closing, contextmanager
from hashlib import sha256
from pathlib import Path

import pytest

from etcdtui.config.remote import SshProfile
from etcdtui.errors import NodesLocked
from etcdtui.providers.ssh.host import node_lock
from etcdtui.providers.ssh.host.detect.detection import DetectedService
from etcdtui.providers.ssh.provider import SshProvider
from tests.providers.ssh.stage import Stage
from tests.support.sshd import Sshd, keygen, sshds
from tests.support.waiting import wait_until


@contextmanager
def console(root: Path, servers: list[Sshd], key: Path) -> Iterator[SshProvider]:
    """Yield a provider that knows the members' data directory."""
    profile = SshProfile(
        name="lab", hosts=tuple(s.spot for s in servers), identity_file=key, known_hosts=root / "known_hosts"
    )
    provider = SshProvider(profile)
    try:
        for host in provider.hosts().values():
            host.forget(DetectedService(settings={"data-dir": str(root / "etcd")}))
        yield provider
    finally:
        provider.close()


@pytest.mark.slow
@pytest.mark.timeout(60)
def test_host_lock_is_released_with_its_console_and_taken_over_only_from_a_silent_one(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    key = keygen(tmp_path / "key")
    with sshds(tmp_path, 2, home=tmp_path) as servers:
        for server in servers:
            server.authorize(key)
        (tmp_path / "known_hosts").write_text("".join(s.known_hosts_line for s in servers))
        with console(tmp_path, servers, key) as first, console(tmp_path, servers[:1], key) as second:
            assert second.locking.nodes_locked() is None
            # Both hosts are the same machine, and the plan must not lock itself out.
            lock = first.locking.lock_nodes("the first")
            (file,) = (
                path
                for folder in (Path("/run/etcdtui"), tmp_path)
                for path in folder.rglob(f"plan-{sha256(bytes(tmp_path / 'etcd')).hexdigest()[:16]}.lock")
            )
            os.utime(file, (0, 0))
            wait_until(lambda: file.stat().st_mtime, "a renewal")
            with pytest.raises(NodesLocked) as refusal:
                second.locking.lock_nodes("the second", force=True)
            assert not refusal.value.forcible
            monkeypatch.setattr(node_lock, "SILENCE_LIMIT", 0)
            taken = second.locking.nodes_locked()
            assert taken is not None and (taken.holder, taken.forcible) == ("the first", True)
            with pytest.raises(NodesLocked):
                second.locking.lock_nodes("the second")
            assert not lock.lost()
            other = second.locking.lock_nodes("the second", force=True)
            wait_until(lock.lost, "the first has lost it")
            assert not other.lost()
            second.close()
            wait_until(lambda: first.locking.nodes_locked() is None, "it is gone with its console")
            first.locking.lock_nodes("the first").release()


@pytest.mark.slow
@pytest.mark.timeout(60)
def test_hosts_can_be_locked_before_the_bootstrap(stage: Stage) -> None:
    """Two consoles that bootstrap the same cluster also exclude each other."""
    with closing(stage.session(stage.boot)) as first, closing(stage.session(stage.boot)) as second:
        assert first.provider.locking is not None and second.provider.locking is not None
        lock = first.provider.locking.lock_nodes("the first")
        taken = second.provider.locking.nodes_locked()
        assert taken is not None and taken.holder == "the first"
        lock.release()


@pytest.mark.slow
@pytest.mark.timeout(60)
def test_lock_that_has_ended_with_its_connection_is_taken_again_until_it_is_released(tmp_path: Path) -> None:
    key = keygen(tmp_path / "key")
    with sshds(tmp_path, 2, home=tmp_path) as servers:
        for server in servers:
            server.authorize(key)
        (tmp_path / "known_hosts").write_text("".join(s.known_hosts_line for s in servers))
        with console(tmp_path, servers[:1], key) as first, console(tmp_path, servers[1:], key) as second:
            lock = first.locking.lock_nodes("the first")
            servers[0].stop()
            wait_until(lambda: lock.lost() and second.locking.nodes_locked() is None, "the lock is gone")

            servers[0].start()
            wait_until(lambda: not lock.lost(), "it is taken again")
            assert second.locking.nodes_locked().holder == "the first"

            lock.release()
            wait_until(lambda: second.locking.nodes_locked() is None, "it is released")
