"""Tests how fast members that die, freeze or come back are detected, and the resulting errors."""

import contextlib
import signal
import socket
import statistics
import threading
import time
from itertools import pairwise
from pathlib import Path

import pytest

from etcdtui.errors import DeadlineExceeded, EtcdError, Refused, Unreachable
from etcdtui.etcd.access import ClientTls, Target
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.rpc import dial
from etcdtui.etcd.rpc.disconnects import WATCHER
from etcdtui.providers.local.ports import port_of
from tests.etcd.conftest import Connect
from tests.support.etcd import EtcdCluster, free_ports, joining, make_cluster, running
from tests.support.gate import Gate
from tests.support.pki import make_pki
from tests.support.releases import BUILT
from tests.support.timeouts import scaled_timeout
from tests.support.tools import CURRENT, OLD, OLD_TOO
from tests.support.waiting import wait_until

STOPS = [
    pytest.param(version, security, marks=pytest.mark.long if tls and version != CURRENT else ())
    for version in (*BUILT, OLD)
    for tls, security in enumerate(("plain", "tls", "unverified"))
]


class Bell:
    """A callback that records when and how often it was called."""

    def __init__(self) -> None:
        self.rung = threading.Event()
        self.at = 0.0
        self.count = 0

    def __call__(self) -> None:
        self.at = time.monotonic()
        self.count += 1
        self.rung.set()


def _status_again(etcd: EtcdWriter, within: float) -> None:
    """Retry Status until the endpoint responds, for at most `within` seconds."""
    wait_until(lambda: etcd.status(1), "etcd answers", within, ignore=EtcdError)


@pytest.mark.parametrize("version", OLD_TOO)
def test_kill_and_restart_are_detected(tmp_path: Path, version: str, connect: Connect) -> None:
    with running(tmp_path, 3, version) as cluster:
        proc = cluster.procs[0]
        etcd, bell = connect(proc), Bell()
        etcd.on_disconnect(bell)
        etcd.status(20)
        for turn in (1, 2):
            bell.rung.clear()
            proc.kill()
            # No request is running and a keepalive would take 13 s, so only the socket can reveal the loss.
            assert bell.rung.wait(scaled_timeout(10)), "the lost connection was never reported"
            _refused(etcd)
            proc.start()
            _status_again(etcd, 30)
            assert bell.count == turn


def _refused(etcd: EtcdWriter) -> None:
    """Wait until the error is "connection refused". Right after a kill it may be a reset instead."""

    def refused() -> bool:
        with pytest.raises(Unreachable) as caught:
            etcd.status(20)
        return "connection refused: nothing listens on 127.0.0.1:" in str(caught.value)

    wait_until(refused, "the connection is refused")


@pytest.mark.slow
def test_reconnect_backoff_stays_below_one_second() -> None:
    """A member is detected within one refresh of coming back, however long it was down."""
    with socket.create_server(("127.0.0.1", 0)) as server:
        server.settimeout(0.05)
        address = f"127.0.0.1:{server.getsockname()[1]}"
        etcd = dial(Target(f"http://{address}", address))
        began, attempts = time.monotonic(), [0.0]
        # Collect five attempts after 3 s, when an exponential backoff would already exceed one second.
        while sum(at > 3 for at in attempts) < 5:
            with pytest.raises((Unreachable, DeadlineExceeded)):
                etcd.status(0.05)
            with contextlib.suppress(TimeoutError):
                server.accept()[0].close()
                attempts.append(time.monotonic() - began)
        etcd.close()
    late = [at for at in attempts if at > 3]
    assert statistics.median(after - before for before, after in pairwise(late)) < 1, attempts


@pytest.mark.long
@pytest.mark.timeout(90)
def test_silently_dropped_connection_is_abandoned(cluster: EtcdCluster) -> None:
    """Otherwise a connection dropped by a firewall would keep the endpoint down for minutes and hide the next
    disconnect.
    """
    gate = Gate(("127.0.0.1", port_of(cluster.urls[0])))
    address = f"127.0.0.1:{gate.port}"
    etcd, bell = dial(Target(f"http://{address}", address)), Bell()
    try:
        etcd.on_disconnect(bell)
        _answers_steadily(etcd, bell)
        gate.forget()
        _status_again(etcd, 30)
        assert bell.rung.wait(scaled_timeout(10))
        _answers_steadily(etcd, bell)
        gate.cut()
        wait_until(lambda: bell.count > 1, "the end of the next connection is noticed")
    finally:
        etcd.close()
        gate.close()


def _answers_steadily(etcd: EtcdWriter, bell: Bell) -> None:
    """Poll long enough for the idle connection to be set up, which must not count as a disconnect."""
    before = bell.count
    for _ in range(30):
        etcd.status(20)
        time.sleep(0.02)
    assert bell.count == before


@pytest.mark.slow
@pytest.mark.parametrize(("version", "security"), STOPS)
def test_graceful_stop_is_detected_and_not_delayed(
    tmp_path: Path, version: str, security: str, connect: Connect
) -> None:
    files = make_pki(tmp_path / "pki") if security != "plain" else None
    tls = files and ClientTls(
        files.ca.read_bytes(),
        files.client_cert.read_bytes(),
        files.client_key.read_bytes(),
        verify=security == "tls",
    )
    # With an open client stream, etcd would delay its shutdown by 5 s plus two election timeouts.
    with running(tmp_path, 1, version, tls=files, election_ms=2000) as cluster:
        proc = cluster.procs[0]
        etcd, bell = connect(proc, tls), Bell()
        etcd.on_disconnect(bell)
        _answers_steadily(etcd, bell)
        proc.signal(signal.SIGTERM)
        assert proc.process is not None
        proc.process.wait(scaled_timeout(8))
        assert bell.rung.wait(scaled_timeout(10))


def test_kill_is_detected_with_a_separate_http_port(tmp_path: Path, connect: Connect) -> None:
    """The client port then serves only gRPC."""
    flags = ["--listen-client-http-urls", f"http://127.0.0.1:{free_ports(1)[0]}"]
    cluster = make_cluster(tmp_path, 1, "3.6", extra=flags)
    try:
        cluster.start()
        etcd, bell = connect(cluster.procs[0]), Bell()
        _status_again(etcd, 30)
        etcd.on_disconnect(bell)
        _answers_steadily(etcd, bell)
        cluster.procs[0].kill()
        assert bell.rung.wait(scaled_timeout(10))
    finally:
        cluster.close()


def test_disconnect_of_a_learner_is_detected(tmp_path: Path, connect: Connect) -> None:
    """Learners refuse most requests."""
    with running(tmp_path, 1) as cluster:
        proc = joining(cluster, "n2")
        connect(cluster.procs[0]).member_add([proc.peer_url], 3, learner=True)
        proc.start()
        etcd, bell = connect(proc), Bell()
        etcd.on_disconnect(bell)
        _status_again(etcd, 30)
        assert etcd.status(20).is_learner
        _answers_steadily(etcd, bell)
        proc.kill()
        assert bell.rung.wait(scaled_timeout(10))
        proc.start()
        _status_again(etcd, 30)
        assert bell.count == 1


def test_freeze_is_a_deadline_and_not_a_lost_connection(cluster: EtcdCluster, connect: Connect) -> None:
    etcd, bell = connect(cluster.procs[1]), Bell()
    etcd.on_disconnect(bell)
    etcd.status(5)
    cluster.procs[1].freeze()
    try:
        began = time.monotonic()
        with pytest.raises(DeadlineExceeded, match=r"no answer within 0\.5 s: frozen, overloaded or cut off"):
            etcd.status(0.5)
        assert 0.45 < time.monotonic() - began < scaled_timeout(5)
    finally:
        cluster.procs[1].thaw()
    assert etcd.status(5).member_id
    assert bell.count == 0
    cluster.wait_healthy()


def test_closing_is_no_disconnect(cluster: EtcdCluster) -> None:
    url = cluster.procs[0].client_url
    etcd, bell = dial(Target(url, url.split("://")[1])), Bell()
    etcd.on_disconnect(bell)
    _answers_steadily(etcd, bell)
    wait_until(lambda: _watched(url), "its connection is watched")
    began = time.monotonic()
    etcd.close()
    assert time.monotonic() - began < scaled_timeout(3)
    wait_until(lambda: not _watched(url), "the idle connection ends")
    assert not bell.count


def _watched(url: str) -> bool:
    """Return whether an idle connection to the endpoint is open."""
    with WATCHER._lock:
        keys = list(WATCHER._selector.get_map().values()) if WATCHER._selector else []
    for key in keys:
        with contextlib.suppress(OSError):
            if key.data[0].socket.getpeername()[1] == port_of(url):
                return True
    return False


def test_close_does_not_wait_for_a_running_callback(tmp_path: Path) -> None:
    """The caller of `close` may hold a lock that the callback is waiting for."""
    with running(tmp_path, 1) as cluster:
        url = cluster.procs[0].client_url
        etcd, bell, lock = dial(Target(url, url.split("://")[1])), Bell(), threading.Lock()

        def callback() -> None:
            bell()
            with lock:
                pass

        etcd.on_disconnect(callback)
        etcd.status(20)
        with lock:
            cluster.procs[0].kill()
            assert bell.rung.wait(scaled_timeout(10))
            closing = threading.Thread(target=etcd.close, daemon=True)
            closing.start()
            closing.join(scaled_timeout(10))
            assert not closing.is_alive()


@pytest.mark.slow
def test_no_quorum_is_refused_and_not_unreachable(tmp_path: Path, connect: Connect) -> None:
    with running(tmp_path, 3) as cluster:
        etcd = connect(cluster.procs[0])
        etcd.status(20)
        for proc in cluster.procs[1:]:
            proc.kill()
        with pytest.raises(Refused, match="not committed in time") as caught:
            etcd.get(b"health", 15)
        assert caught.value.details.startswith("etcdserver: request timed out")
        status = etcd.status(20)
        assert status.leader == 0
        assert any("no leader" in error for error in status.errors)


def test_dialling_never_blocks_nor_raises() -> None:
    began = time.monotonic()
    ends = [
        dial(Target(f"http://{a}", a)) for a in ("203.0.113.9:2379", "nohost.invalid:1", "[::1]:1", "junk:x")
    ]
    assert time.monotonic() - began < scaled_timeout(3)
    with pytest.raises(Unreachable, match=r"host name of nohost.invalid:1 cannot be resolved \(check"):
        ends[1].status(30)
    with pytest.raises(Unreachable, match="junk:x is not host:port"):
        ends[3].status(5)
    for end in ends:
        end.close()


def test_closed_port_is_reported_as_connection_refused() -> None:
    port = free_ports(1)[0]
    etcd = dial(Target(f"http://localhost:{port}", f"localhost:{port}"))
    with pytest.raises(Unreachable, match=f"connection refused: nothing listens on localhost:{port}$"):
        etcd.status(20)
    etcd.close()
