"""Tests a real etcd behind a real sshd: through a tunnel, with TLS, and with the etcdctl fallback."""

import os
import stat
import subprocess
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, suppress
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from etcdtui.config.profiles import TlsPaths
from etcdtui.config.remote import HostTls, SshHost
from etcdtui.errors import (
    CertificateRefused,
    DeadlineExceeded,
    EtcdtuiError,
    NodeError,
    ProviderError,
    Refused,
    Unreachable,
)
from etcdtui.etcd.access import ClientTls, Target
from etcdtui.etcd.api import EtcdWriter, Verbatim
from etcdtui.etcd.etcdctl import CtlEndpoint, EtcdctlResult
from etcdtui.etcd.rpc import dial
from etcdtui.etcd.values import prefix_range
from etcdtui.model.cluster import Alarm, ClusterState, RunState
from etcdtui.model.findings import findings
from etcdtui.model.monitoring.metrics import parse
from etcdtui.model.observed.facts import ClusterFacts
from etcdtui.providers.ssh.connection.commands.result import CommandResult
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from tests.providers.ssh.providers import provider
from tests.support.etcd import EtcdCluster, free_ports, make_cluster, raise_alarm, running
from tests.support.pki import make_pki
from tests.support.sshd import Sshd, sshds
from tests.support.timeouts import scaled_timeout
from tests.support.tools import OLD_TOO, release
from tests.support.tools import etcd as etcd_binary
from tests.support.waiting import wait_until

WAIT = 5.0


def failure(api: EtcdWriter) -> Exception:
    """Return the error of a Status request."""
    with pytest.raises((Unreachable, ProviderError)) as caught:
        api.status(WAIT)
    return caught.value


def refused(api: EtcdWriter, words: str) -> None:
    """Retry Status until it fails with this message. At first, a slow host may be reported as lost."""

    def message() -> str:
        with pytest.raises(Unreachable) as caught:
            api.status(WAIT)
        return caught.value.message

    wait_until(lambda: words in message(), message, 20, 0.05)


@pytest.fixture
def server(tmp_path: Path) -> Iterator[Sshd]:
    with sshds(tmp_path) as (started,):
        yield started


def test_tunnel_carries_all_requests_and_reports_failures_behind_it(server: Sshd, tmp_path: Path) -> None:
    with running(tmp_path, 1) as cluster, provider(server, tmp_path) as ssh:
        api = ssh.dial(cluster.urls[0])
        assert api.status(WAIT).version == release()
        api.put(b"k", b"v", WAIT)
        entry = api.get(b"k", WAIT)
        assert entry is not None
        assert entry.value == b"v"
        assert isinstance(api, Verbatim)
        assert api.change("DeleteRange", WAIT, key=b"k").deleted == 1
        assert api.ask("Range", WAIT, key=b"k").count == 0
        assert b"".join(api.snapshot(WAIT))
        directory = ssh.socket_path().parent
        assert stat.S_IMODE(directory.stat().st_mode) == 0o700
        sockets = [p for p in directory.iterdir() if stat.S_ISSOCK(p.stat().st_mode)]
        assert [stat.S_IMODE(p.stat().st_mode) for p in sockets] == [0o600]
        lost: list[float] = []
        api.on_disconnect(lambda: lost.append(time.monotonic()))
        api.status(WAIT)
        cluster.procs[0].kill()
        deadline = time.monotonic() + scaled_timeout(5)
        while not lost and time.monotonic() < deadline:
            time.sleep(0.01)
        assert lost
        # The first request may still fail because the old connection closed.
        refused(api, "connection refused: nothing listens on")
        # Now the tunnel is down, not etcd. That is a different error, and the row becomes unknown.
        server.stop()
        deadline = time.monotonic() + scaled_timeout(10)
        while not isinstance(error := failure(api), ProviderError):
            assert time.monotonic() < deadline, str(error)
            time.sleep(0.05)
    assert not directory.exists()


@pytest.mark.slow
def test_down_member_does_not_flood_the_sshd_log(server: Sshd, tmp_path: Path) -> None:
    """sshd logs every attempt. The member is polled every second, and gRPC retries even more often."""
    (port,) = free_ports(1)
    with provider(server, tmp_path) as ssh:
        api, first = ssh.dial(f"http://127.0.0.1:{port}"), time.monotonic()
        for _ in range(20):
            refused(api, "connection refused: nothing listens on")
            time.sleep(0.2)
        attempts = server.log.count(f"connect_to 127.0.0.1 port {port}: failed")
        # The backoff is 0.5 s after the second attempt, by which time the host is probed, and then doubles.
        assert attempts >= 1
        assert (2 ** max(0, attempts - 2) - 1) / 2 <= time.monotonic() - first


def test_truncated_upload_does_not_replace_the_file(
    server: Sshd, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """This happens if the console dies while it is sending the contents."""
    file = tmp_path / "etcd.yaml"
    file.write_text("name: a\n")
    with provider(server, tmp_path, pid_file=str(tmp_path / "pid")) as ssh:
        (host,) = ssh.hosts().values()
        # Files of a process that etcdtui started need no root access.
        host.forget(DetectedService(manager=ServiceManager.PROCESS))
        whole = host.shell.run

        def run(argv: Sequence[str], *, stdin: bytes = b"", timeout: float = WAIT) -> CommandResult:
            return whole(argv, stdin=stdin[:-1], timeout=timeout)

        host.keep("this", {"format": 2, "whole": True})
        assert host.kept("this") == {}
        host.keep("this", {"whole": True})
        monkeypatch.setattr(host.shell, "run", run)
        for write in (
            lambda: host.files.write(str(file), "name: b\n"),
            lambda: host.keep("this", {"whole": False}),
        ):
            with pytest.raises(NodeError, match="only a part of it arrived"):
                write()
        assert file.read_text() == "name: a\n"
        assert host.kept("this") == {"whole": True}
        assert not list(tmp_path.glob("*part"))


@pytest.mark.slow
def test_tls_inside_the_tunnel_checks_the_members_own_name(server: Sshd, tmp_path: Path) -> None:
    pki = make_pki(tmp_path / "pki")
    other = make_pki(tmp_path / "other", dns=("elsewhere",), ips=("10.9.9.9",))
    with running(tmp_path, 1, tls=pki) as cluster:
        files = TlsPaths(pki.ca, pki.client_cert, pki.client_key)
        with provider(server, tmp_path, tls=files) as ssh:
            assert ssh.dial(cluster.urls[0]).status(WAIT).leader
        files = TlsPaths(other.ca, pki.client_cert, pki.client_key)
        with provider(server, tmp_path, tls=files) as ssh:
            refused(ssh.dial(cluster.urls[0]), "unknown CA")
        files = TlsPaths(pki.ca, pki.client_cert, pki.client_key, "elsewhere")
        with provider(server, tmp_path, tls=files) as ssh:
            refused(ssh.dial(cluster.urls[0]), "another name")


def test_endpoint_dialed_before_the_host_was_probed_is_redialed(server: Sshd, tmp_path: Path) -> None:
    """The CA is detected from etcd's settings, but the member list can lead to a host before it is probed."""
    pki = make_pki(tmp_path / "pki")
    cluster = make_cluster(tmp_path, 1)
    (proc,) = cluster.procs
    url = proc.client_url.replace("http:", "https:")
    proc.argv += ["--listen-client-urls", url, "--advertise-client-urls", url, "--cert-file"]
    proc.argv += [str(pki.server_cert), "--key-file", str(pki.server_key), "--trusted-ca-file", str(pki.ca)]
    try:
        cluster.start()
        # No trailing newline, as written by `echo -n`.
        (tmp_path / "pid").write_text(f"{proc.pid}")
        with provider(server, tmp_path, connect=False, pid_file=str(tmp_path / "pid")) as ssh:
            api = ssh.dial(url)
            refused(api, "unknown CA")
            wait_until(lambda: ssh.nodes()[0].run_state is RunState.RUNNING, "it is seen to run")
            # The CA is known now, but etcd also requires a client certificate, and none is configured.
            refused(api, "client certificate")
    finally:
        cluster.close()


@pytest.mark.parametrize(
    "settings",
    [{"tls": TlsPaths(server_name="own.example")}, {"host_tls": HostTls(server_name="own.example")}],
)
def test_server_name_alone_keeps_the_detected_ca(server, tmp_path, settings):
    pki = make_pki(tmp_path / "pki")
    with provider(server, tmp_path, **settings) as ssh:
        (host,) = ssh.hosts().values()
        detected = DetectedService(
            settings={"advertise-client-urls": "https://127.0.0.1:1", "trusted-ca-file": str(pki.ca)}
        )
        stand_in = SimpleNamespace(
            id=host.id, etcd=detected, etcdctl_variables=dict, client_tls=host.client_tls
        )
        assert ssh.client_tls(stand_in) == ClientTls(pki.ca.read_bytes(), server_name="own.example")


@pytest.mark.parametrize(
    ("advertised", "listening", "name"),
    [
        ("127.0.0.1", "127.0.0.1", "127.0.0.1"),
        ("localhost", "127.0.0.1", "localhost"),
        ("localhost", "0.0.0.0", ""),
        ("192.0.2.7", "192.0.2.7", ""),
    ],
)
def test_only_a_member_on_loopback_is_verified_under_its_advertised_name(advertised, listening, name):
    connection = SimpleNamespace(hop=SimpleNamespace(host="192.0.2.7"))
    host = EtcdHost("n1", connection, None, SshHost())
    urls = {"listen-client-urls": listening, "advertise-client-urls": advertised}
    host.forget(DetectedService(settings={flag: f"https://{name}:2379" for flag, name in urls.items()}))
    assert host.loopback_name("https://192.0.2.7:2379") == name
    assert not host.loopback_name("https://192.0.2.8:2379")


def test_refusal_is_pending_while_the_host_is_being_probed(server, tmp_path):
    """Until then the URL is a guess, so a slow host must not make its member look down."""
    pki = make_pki(tmp_path / "pki")
    files = TlsPaths(pki.ca, pki.client_cert, pki.client_key)
    with provider(server, tmp_path, connect=False, tls=files) as ssh:
        api = ssh.dial(f"https://127.0.0.1:{free_ports(1)[0]}")
        refused(api, "detecting how etcd is run")
        assert isinstance(failure(api), ProviderError)
        ssh.connect(10)
        refused(api, "connection refused: nothing listens on")


def _answers(api: EtcdWriter) -> bool:
    with suppress(DeadlineExceeded, Unreachable):
        return bool(api.status(WAIT).version)
    return False


@pytest.mark.slow
@pytest.mark.parametrize("version", OLD_TOO)
def test_auto_tls_certificate_works_through_the_tunnel(server: Sshd, tmp_path: Path, version: str) -> None:
    """gRPC rejects the certificate for its curve or issuer, but through the tunnel all gRPC requests work."""
    cluster = make_cluster(tmp_path, 1, version)
    (proc,) = cluster.procs
    url = proc.client_url.replace("http:", "https:")
    proc.argv += ["--auto-tls", "--listen-client-urls", url, "--advertise-client-urls", url]
    try:
        cluster.start()
        (tmp_path / "pid").write_text(f"{proc.pid}\n")
        direct = dial(Target(url, url.split("://")[1], ClientTls()))
        with provider(server, tmp_path, pid_file=str(tmp_path / "pid")) as ssh:
            wait_until(lambda: ssh.nodes()[0].run_state is RunState.RUNNING, "it is seen to run")
            api = ssh.dial(url)
            wait_until(lambda: _answers(api), "it answers")
            assert api.status(WAIT).version.startswith(version)
            assert api.put(b"k", bytes(range(256)) * 4000, WAIT) > 0
            entry = api.get(b"k", WAIT)
            assert entry is not None and entry.value == bytes(range(256)) * 4000
            assert len(b"".join(api.snapshot(20))) > 1_000_000
            assert b"etcd_server_has_leader" in api.metrics(WAIT).metrics
            assert api.certificate(WAIT)
            assert ssh.notes == ()
            # The route to another host could be intercepted, so the certificate is rejected and no password
            # sent.
            refused(ssh.dial(url.replace("127.0.0.1", "localhost")), "TLS failed")
        refused(direct, "TLS failed")
        direct.close()
    finally:
        cluster.close()


def test_etcdctl_fallback_gives_the_same_results_when_tunnels_are_forbidden(
    server: Sshd, tmp_path: Path
) -> None:
    server.stop()
    there = tmp_path / "there"
    there.mkdir()
    server.more = "AllowTcpForwarding no"
    server.env |= {"PATH": f"{etcd_binary(tool='etcdctl').parent}:/usr/bin:/bin", "TMPDIR": str(there)}
    server.start()
    with ExitStack() as stack:
        cluster = stack.enter_context(running(tmp_path, 1))
        # Other tests also run etcds here. The PID file selects ours, and so the etcdctl next to it.
        (tmp_path / "pid").write_text(f"{cluster.procs[0].pid}\n")
        ssh = stack.enter_context(provider(server, tmp_path, pid_file=str(tmp_path / "pid")))
        direct = dial(Target(cluster.urls[0], cluster.urls[0].split("://")[1]))
        api = ssh.dial(cluster.urls[0])
        # Retry, because etcd's state can change between the two requests.
        wait_until(lambda: api.status(WAIT) == direct.status(WAIT), "the same status")
        assert api.member_list(WAIT) == direct.member_list(WAIT)
        published = (parse(connection.metrics(WAIT).metrics, 0) for connection in (api, direct))
        assert [connection.value("etcd_server_quota_backend_bytes") for connection in published] == [
            2 << 30
        ] * 2
        assert "does not allow forwarding" in ssh.notes[0]
        with pytest.raises(Refused, match="permit port forwarding"):
            api.ask("Range", WAIT, key=b"k")  # type: ignore[attr-defined]
        # The snapshot equals gRPC's, and its temporary file is removed. From 3.6 on, each snapshot is a
        # transaction, which changes the first two pages and the trailing checksum, so those are not compared.
        modified = there.stat().st_mtime_ns
        wait_until(lambda: _pages(api) == _pages(direct), "the same bytes")
        assert there.stat().st_mtime_ns > modified and not list(there.iterdir())
        direct.close()


@pytest.mark.slow
def test_etcdctl_fallback_needs_certificates_on_the_host(server: Sshd, tmp_path: Path) -> None:
    server.stop()
    server.more = "AllowTcpForwarding no"
    server.env["PATH"] = f"{etcd_binary(tool='etcdctl').parent}:/usr/bin:/bin"
    server.start()
    pki = make_pki(tmp_path)
    here = TlsPaths(ca=pki.ca, cert=pki.client_cert, key=pki.client_key)
    there = HostTls(ca=str(pki.ca), cert=str(pki.client_cert), key=str(pki.client_key))
    with running(tmp_path, 1, tls=pki) as cluster:
        pid = tmp_path / "pid"
        pid.write_text(f"{cluster.procs[0].pid}\n")
        with (
            provider(server, tmp_path, pid_file=str(pid), tls=here) as ssh,
            pytest.raises(CertificateRefused, match="host_tls"),
        ):
            ssh.dial(cluster.urls[0]).status(WAIT)
        with provider(server, tmp_path, pid_file=str(pid), tls=here, host_tls=there) as ssh:
            assert ssh.dial(cluster.urls[0]).status(WAIT).version


def _pages(api: EtcdWriter) -> bytes:
    return b"".join(api.snapshot(20))[2 * 4096 : -32]


@pytest.mark.slow
@pytest.mark.parametrize("version", OLD_TOO)
def test_etcdctl_fallback_authenticates_as_the_etcd_user(server: Sshd, tmp_path: Path, version: str) -> None:
    server.stop()
    server.more = "AllowTcpForwarding no"
    server.env["PATH"] = f"{etcd_binary(version, 'etcdctl').parent}:/usr/bin:/bin"
    server.start()
    with running(tmp_path, 1, version) as cluster:
        for words in ("user add root:a:sec_ret", "user grant-role root root", "auth enable"):
            cluster.etcdctl(*words.split())
        secret = tmp_path / "secret"
        secret.write_text("a:sec_ret\n")
        secret.chmod(0o600)
        # Pin the member. If another test's TLS etcd were detected, no password would be sent to this one.
        pid = tmp_path / "pid"
        pid.write_text(f"{cluster.procs[0].pid}\n")
        more: dict[str, Any] = {"etcd_user": "root", "etcd_password_file": secret, "pid_file": str(pid)}
        with provider(server, tmp_path, **more) as ssh:
            api = ssh.dial(cluster.urls[0])
            assert api.put(b"k", b"-v '\"", WAIT) > 0
            held = api.get(b"k", WAIT)
            assert held is not None and held.value == b"-v '\""
            assert api.put_if(b"k", b"w", held.mod_revision, WAIT)
            assert len(b"".join(api.snapshot(20))) > 10_000
        secret.write_text("wrong\n")
        with (
            provider(server, tmp_path, **more) as ssh,
            pytest.raises(EtcdtuiError, match="invalid user ID or password"),
        ):
            ssh.dial(cluster.urls[0]).member_list(WAIT)


@pytest.mark.slow
@pytest.mark.parametrize("version", OLD_TOO)
def test_etcdctl_and_grpc_agree_on_real_members(tmp_path: Path, version: str) -> None:
    binary = etcd_binary(version, "etcdctl")

    def run(argv: Sequence[str], stdin: str, timeout: float) -> EtcdctlResult:
        env = {**{k: v for k, v in os.environ.items() if not k.startswith("ETCD")}, "ETCDCTL_API": "3"}
        done = subprocess.run(
            [str(binary), *argv],
            input=stdin,
            capture_output=True,
            text=True,
            timeout=timeout,
            env=env,
            check=False,
        )
        return EtcdctlResult(done.returncode, done.stdout, done.stderr)

    with running(tmp_path, 2, version) as cluster:
        url = cluster.urls[0]
        ctl = CtlEndpoint(Target(url, url), run)
        grpc = dial(Target(url, url.split("://")[1]))
        _writes(ctl)
        _ranges(ctl, grpc)
        assert ctl.get(b"none", WAIT) is None
        assert ctl.hash_kv(WAIT).hash == grpc.hash_kv(WAIT).hash
        # Retry, because etcd's state can change between the two requests.
        wait_until(lambda: ctl.status(WAIT) == grpc.status(WAIT), "the same status")
        wait_until(lambda: ctl.member_list(WAIT) == grpc.member_list(WAIT), "the same members")
        assert ctl.alarms(WAIT) == ()
        _alarms(ctl, url)
        _membership(ctl, cluster)
        grpc.close()
        for proc in cluster.procs:
            proc.kill()
        with pytest.raises(EtcdtuiError):
            ctl.status(1)


def _ranges(ctl: CtlEndpoint, grpc: EtcdWriter) -> None:
    """Check that paging and counting give the same results with etcdctl and gRPC."""
    for start, end in (
        prefix_range(b""),
        prefix_range(b"a"),
        (b"a/1\0", b"b"),
        (b"a/1\0", b"\0"),
        (b"a/1", b""),
    ):
        for options in (
            {},
            {"limit": 1},
            {"count_only": True},
            {"keys_only": True, "serializable": True},
        ):
            assert ctl.read_range(start, end, WAIT, **options) == grpc.read_range(start, end, WAIT, **options)
    with pytest.raises(Refused, match="watched"):
        ctl.watch(b"a", b"", WAIT)


def _writes(ctl: CtlEndpoint) -> None:
    assert ctl.put(b"a/1", b"-x 'y'\n", WAIT) > 0
    assert ctl.put_if(b"a/2", b'"q" \\ \n', 0, WAIT)
    assert not ctl.put_if(b"a/2", b"other", 0, WAIT)
    dashed = ctl.put(b"--prefix", b"", WAIT)
    assert ctl.delete_if(b"--prefix", dashed, WAIT) and ctl.get(b"--prefix", WAIT) is None
    lease = ctl.lease_grant(60, WAIT)
    assert ctl.put_if(b"a/3", b"held", 0, WAIT, lease=lease)
    assert ctl.lease_keep_alive(lease, WAIT) == 60
    assert 0 < ctl.lease_ttl(lease, WAIT) <= 60
    held = ctl.lease(lease, WAIT, keys=True)
    assert held is not None and (held.granted_ttl, held.keys) == (60, [b"a/3"]) and 0 < held.ttl <= 60
    assert ctl.lease_ids(WAIT) == (lease,)
    ctl.lease_revoke(lease, WAIT)
    assert ctl.lease(lease, WAIT) is None and ctl.lease_ids(WAIT) == ()
    with pytest.raises(Refused, match="users and roles cannot be read"):
        ctl.role_permissions("root", WAIT)
    assert ctl.lease_ttl(lease, WAIT) == -1
    assert ctl.get(b"a/3", WAIT) is None
    assert ctl.delete(b"a/none", WAIT) == 0
    ctl.defragment(WAIT)
    ctl.alarm_disarm(Alarm(0, "NONE"), WAIT)


def _alarms(ctl: CtlEndpoint, url: str) -> None:
    """etcdctl disarms all alarms at once, so disarming NOSPACE must not also disarm CORRUPT."""
    member = ctl.status(WAIT).member_id
    both = Alarm(member, "NOSPACE"), Alarm(member, "CORRUPT")
    for alarm in both:
        raise_alarm(url, member, alarm.kind)
    with pytest.raises(Refused, match="would disarm CORRUPT together with NOSPACE"):
        ctl.alarm_disarm(both[0], WAIT)
    assert set(ctl.alarms(WAIT)) == set(both)
    ctl.alarm_disarm(both[1], WAIT)
    assert ctl.alarms(WAIT) == ()


def _membership(ctl: CtlEndpoint, cluster: EtcdCluster) -> None:
    del cluster
    with pytest.raises(Refused):
        ctl.member_remove(1, WAIT)
    with pytest.raises(Refused, match="required revision"):
        ctl.compact(10_000, WAIT)


def test_writable_configuration_key_and_directory_are_reported(server, tmp_path):
    (directory := tmp_path / "etc").mkdir(0o755)
    real, link, key = directory / "site.yaml", directory / "etcd.yaml", directory / "server.key"
    real.write_text(f"name: a\nclient-transport-security:\n  key-file: {key}\n")
    real.chmod(0o644)
    link.symlink_to(real)
    key.touch(0o600)
    command = (str(etcd_binary()), "--config-file", str(link))
    with provider(server, tmp_path, command=command, pid_file=str(tmp_path / "pid")) as ssh:
        (node,) = ssh.hosts()

        def messages():
            facts = ClusterFacts(settings={"a": ssh.inspector.node_config(node).settings}).condensed(0)
            return {f.message for f in findings(ClusterState("lab", facts=facts)) if "permissions" in f.check}

        assert not messages()
        for path in (real, key, directory):
            path.chmod(0o777)
        paths = (real, key, f"{directory}/")
        assert messages() == {f"other accounts on a can write {path} (mode 0777)" for path in paths}
