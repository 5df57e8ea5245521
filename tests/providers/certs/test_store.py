"""The generated CA: file permissions, and when certificates are reused or reissued."""

import datetime
import stat
import threading
from pathlib import Path

import pytest
from cryptography import x509

from etcdtui.errors import ProviderError
from etcdtui.providers.certs.issue import Names, utc_now
from etcdtui.providers.certs.store import PkiStore
from tests.support.timeouts import scaled_timeout

SERVER = Names("m1", ("10.0.0.1", "m1.example.net", "::1"), server=True)


def test_pki_files_are_readable_only_by_their_owner(tmp_path: Path) -> None:
    store = PkiStore(tmp_path / "pki", "prod")
    store.pair("m1", SERVER)
    store.client()
    assert stat.S_IMODE((tmp_path / "pki").stat().st_mode) == 0o700
    files = sorted(path.name for path in (tmp_path / "pki").iterdir())
    assert files == ["ca-key.pem", "ca.pem", "client-key.pem", "client.pem", "m1-key.pem", "m1.pem"]
    assert {stat.S_IMODE(path.stat().st_mode) for path in (tmp_path / "pki").iterdir()} == {0o600}


def test_valid_certificates_are_reused(tmp_path: Path) -> None:
    first = PkiStore(tmp_path, "prod").pair("m1", SERVER)
    assert PkiStore(tmp_path, "prod").pair("m1", SERVER) == first
    # The same CA issues a new certificate if the names change or the old one expires soon.
    other = PkiStore(tmp_path, "prod").pair("m1", Names("m1", ("10.0.0.2",), server=True))
    assert other != first
    late = PkiStore(tmp_path, "prod", lambda: utc_now() + datetime.timedelta(days=1800))
    assert late.pair("m1", Names("m1", ("10.0.0.2",), server=True)) != other
    ca = x509.load_pem_x509_certificate((tmp_path / "ca.pem").read_bytes())
    x509.load_pem_x509_certificate(other.cert).verify_directly_issued_by(ca)
    assert "key" not in repr(first)


def test_missing_ca_key_is_an_error(tmp_path: Path) -> None:
    PkiStore(tmp_path, "prod").ca()
    (tmp_path / "ca-key.pem").unlink()
    with pytest.raises(ProviderError, match="the key of the cluster's CA is missing"):
        PkiStore(tmp_path, "prod").ca()


def test_interrupted_ca_creation_starts_over(tmp_path: Path) -> None:
    (tmp_path / "ca-key.pem").write_text("half")
    assert PkiStore(tmp_path, "prod").ca().cert.startswith(b"-----BEGIN CERTIFICATE")


def test_concurrent_requests_share_one_ca(tmp_path: Path) -> None:
    store = PkiStore(tmp_path, "prod")
    threads = [threading.Thread(target=store.pair, args=(f"m{n}", SERVER)) for n in range(4)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(scaled_timeout(20))
    ca = x509.load_pem_x509_certificate((tmp_path / "ca.pem").read_bytes())
    for number in range(4):
        cert = x509.load_pem_x509_certificate((tmp_path / f"m{number}.pem").read_bytes())
        cert.verify_directly_issued_by(ca)


def test_certificate_for_a_later_member_does_not_outlive_the_ca(tmp_path: Path) -> None:
    ca = PkiStore(tmp_path, "prod").ca()
    pair = PkiStore(tmp_path, "prod", lambda: utc_now() + datetime.timedelta(days=3000)).pair("m4", SERVER)
    issuer, leaf = x509.load_pem_x509_certificates(ca.cert + pair.cert)
    assert leaf.not_valid_after_utc == issuer.not_valid_after_utc
