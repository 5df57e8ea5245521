"""TLS against real members that require client certificates: working setups and the error
for each failure.
"""

import dataclasses
import datetime
import os
import threading
from collections.abc import Iterator
from pathlib import Path
from socket import AF_UNIX, SHUT_WR, create_connection, socket

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from etcdtui.errors import CertificateRefused, Unreachable
from etcdtui.etcd.access import ClientTls, Target
from etcdtui.etcd.rpc import dial
from tests.etcd.conftest import Connect, target_of
from tests.support.etcd import EtcdCluster, TlsFiles, running
from tests.support.pki import make_pki
from tests.support.waiting import wait_until


@pytest.fixture(scope="module")
def files(tmp_path_factory: pytest.TempPathFactory) -> TlsFiles:
    # As with etcdctl, trusting the intermediate CA is enough. The root CA is not needed.
    return make_pki(tmp_path_factory.mktemp("pki"), issued=True)


@pytest.fixture(scope="module")
def secure(tmp_path_factory: pytest.TempPathFactory, version: str, files: TlsFiles) -> Iterator[EtcdCluster]:
    with running(tmp_path_factory.mktemp("secure"), 1, version, tls=files) as started:
        yield started


@pytest.fixture
def good(files: TlsFiles) -> ClientTls:
    return ClientTls(files.ca.read_bytes(), files.client_cert.read_bytes(), files.client_key.read_bytes())


def test_client_certificate(secure: EtcdCluster, good: ClientTls, connect: Connect) -> None:
    assert connect(secure.procs[0], good).status(20).is_leader


def test_server_name_override(secure: EtcdCluster, good: ClientTls, connect: Connect) -> None:
    named = dataclasses.replace(good, server_name="localhost")
    assert connect(secure.procs[0], named).status(20).is_leader
    wrong = dataclasses.replace(good, server_name="wrong.example")
    with pytest.raises(Unreachable, match=r"is for another name .*--server-name"):
        connect(secure.procs[0], wrong).status(20)


def test_unknown_ca(secure: EtcdCluster, good: ClientTls, connect: Connect, tmp_path: Path) -> None:
    other = dataclasses.replace(good, ca=make_pki(tmp_path / "other").ca.read_bytes())
    for tls in (other, dataclasses.replace(good, ca=b"")):
        with pytest.raises(Unreachable, match=r"signed by an unknown CA \(give the CA"):
            connect(secure.procs[0], tls).status(20)


def test_skipping_verification_works_and_leaks_no_threads(secure: EtcdCluster, good: ClientTls) -> None:
    """Requests succeed, and errors are as specific as with verification."""
    threads = threading.active_count()
    target = target_of(secure.procs[0], dataclasses.replace(good, ca=b"", verify=False))
    etcd, anonymous = dial(target), dial(target_of(secure.procs[0], ClientTls(verify=False)))
    for number in range(8):
        etcd.put(b"large%d" % number, os.urandom(1 << 20), 5)
    assert sum(map(len, etcd.snapshot(20))) > 8 << 20
    with pytest.raises(Unreachable, match=r"TLS failed.*\(give a client certificate and its key: --cert"):
        anonymous.status(20)
    etcd.close()
    anonymous.close()
    wait_until(lambda: threading.active_count() <= threads, "their threads end")


@pytest.mark.slow
@pytest.mark.parametrize(
    "key_types",
    [
        {"server": "p521"},
        {"server": "ed25519"},
        {"client": "p521"},
        {"client": "ed25519"},
        {"ca": "ed25519"},
        {"ca": "p521", "server": "p384", "client": "rsa"},
    ],
    ids=str,
)
def test_key_types_that_etcdctl_accepts_work_and_are_verified(tmp_path, connect, key_types):
    files = make_pki(tmp_path / "pki", issued=True, key_types=key_types)
    tls = ClientTls(files.ca.read_bytes(), files.client_cert.read_bytes(), files.client_key.read_bytes())
    with running(tmp_path / "etcd", 1, tls=files) as cluster:
        (member,) = cluster.procs
        # Each kind of request is the first one on a new connection.
        connect(member, tls).put(b"key", b"value", 20)
        assert cluster.etcdctl("get", "key").split() == ["key", "value"]
        assert connect(member, tls).get(b"key", 20).version == 1
        assert sum(map(len, connect(member, tls).snapshot(20))) > 10_000
        assert b"etcd_server_has_leader 1" in connect(member, tls).metrics(20).metrics
        other_ca = make_pki(tmp_path / "other").ca.read_bytes()
        with pytest.raises(Unreachable, match="signed by an unknown CA"):
            connect(member, dataclasses.replace(tls, ca=other_ca)).status(20)
        with pytest.raises(Unreachable, match="is for another name"):
            connect(member, dataclasses.replace(tls, server_name="wrong.example")).status(20)


def test_missing_client_certificate(secure: EtcdCluster, good: ClientTls, connect: Connect) -> None:
    with pytest.raises(Unreachable, match=r"TLS failed.*\(give a client certificate and its key: --cert"):
        connect(secure.procs[0], dataclasses.replace(good, cert=b"", key=b"")).status(20)


@pytest.mark.slow
def test_revoked_client_certificate(files, good, connect, tmp_path):
    now = datetime.datetime.now(datetime.UTC)
    certificate = x509.load_pem_x509_certificate(good.cert)
    crl = tmp_path / "client.crl"

    def revoke(serial):
        # etcd does not check the signature of a CRL.
        entry = x509.RevokedCertificateBuilder(serial, now).build()
        builder = x509.CertificateRevocationListBuilder(certificate.issuer, now, now, [], [entry])
        signed = builder.sign(ec.generate_private_key(ec.SECP256R1()), hashes.SHA256())
        crl.write_bytes(signed.public_bytes(serialization.Encoding.DER))

    revoke(1)
    with running(tmp_path / "etcd", 1, tls=files, extra=["--client-crl-file", str(crl)]) as cluster:
        assert connect(cluster.procs[0], good).status(20).is_leader
        revoke(certificate.serial_number)
        with pytest.raises(CertificateRefused, match=r"revoked \(check the client certificate"):
            connect(cluster.procs[0], good).status(20)


def test_plain_text_to_a_tls_server(secure: EtcdCluster, connect: Connect) -> None:
    with pytest.raises(Unreachable, match=r"closes every connection at once \(if it speaks TLS"):
        connect(secure.procs[0]).status(20)


def test_tls_to_a_plain_text_server(cluster: EtcdCluster, good: ClientTls, connect: Connect) -> None:
    with pytest.raises(Unreachable, match=r"during the handshake \(if it does not speak TLS, use http://"):
        connect(cluster.procs[0], good).status(20)


def test_incomplete_key_pair_raises_instead_of_aborting(
    secure: EtcdCluster, good: ClientTls, connect: Connect
) -> None:
    for tls, words in (
        (dataclasses.replace(good, key=b""), "certificate for .* has no key"),
        (dataclasses.replace(good, cert=b""), "key for .* has no certificate"),
    ):
        etcd = connect(secure.procs[0], tls)
        with pytest.raises(Unreachable, match=words):
            etcd.status(20)
        with pytest.raises(Unreachable, match=words):
            next(etcd.snapshot(20))


def test_invalid_pem_data_is_reported(secure: EtcdCluster, connect: Connect) -> None:
    with pytest.raises(Unreachable, match=r"cannot be used \(check that all files are PEM"):
        connect(secure.procs[0], ClientTls(b"junk", b"junk", b"junk")).status(20)


def test_target_repr_hides_the_private_key(good: ClientTls) -> None:
    assert "PRIVATE" not in repr(Target("https://a:1", "a:1", good))


def test_tls_through_a_unix_socket_checks_the_endpoints_name(
    secure: EtcdCluster, good: ClientTls, tmp_path: Path
) -> None:
    """A tunnel connects through a unix socket, but the certificate must match the endpoint's hostname."""
    proc = secure.procs[0]
    path = tmp_path / "tunnel"
    with _tunnel(path, int(proc.client_url.rsplit(":", 1)[1])):
        etcd = dial(Target(proc.client_url, f"unix:{path}", good))
        assert etcd.status(20).is_leader
        etcd.close()
        elsewhere = dial(Target("https://elsewhere.example:2379", f"unix:{path}", good))
        with pytest.raises(Unreachable, match=r"of elsewhere\.example:2379 is for another name"):
            elsewhere.status(20)
        elsewhere.close()
    gone = dial(Target("http://far:2379", f"unix:{tmp_path}/absent"))
    with pytest.raises(Unreachable, match="the tunnel to far:2379 does not exist"):
        gone.status(20)
    gone.close()


class _tunnel:
    """Forwards a unix socket to a loopback port until it is closed."""

    def __init__(self, path: Path, port: int) -> None:
        self._server = socket(AF_UNIX)
        self._server.bind(os.fspath(path))
        self._server.listen()
        self._port = port
        threading.Thread(target=self._accept, daemon=True).start()

    def __enter__(self) -> None:
        return None

    def __exit__(self, *_: object) -> None:
        self._server.close()

    def _accept(self) -> None:
        while True:
            try:
                near, _ = self._server.accept()
            except OSError:
                return
            try:
                far = create_connection(("127.0.0.1", self._port))
            except OSError:
                near.close()
                continue
            for a, b in ((near, far), (far, near)):
                threading.Thread(target=_pump, args=(a, b), daemon=True).start()


def _pump(source: socket, sink: socket) -> None:
    try:
        while data := source.recv(65536):
            sink.sendall(data)
        sink.shutdown(SHUT_WR)
    except OSError:
        pass


def test_target_of_keeps_host_and_port(secure: EtcdCluster) -> None:
    assert target_of(secure.procs[0]).address.startswith("127.0.0.1:")
