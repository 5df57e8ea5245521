"""Generates and stores a CA and certificates for new clusters."""

from __future__ import annotations

import contextlib
import datetime
import fcntl
import ipaddress
import os
import stat
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING

from etcdtui.errors import ProviderError
from etcdtui.etcd.access import ClientTls

if TYPE_CHECKING:
    from cryptography import x509
    from cryptography.hazmat.primitives.asymmetric import ec


CA_DAYS, DAYS = 3650, 1825
"""The validity in days of a CA and of the certificates that it issues."""
BACKDATE_PERIOD = datetime.timedelta(minutes=5)
"""Certificates are backdated by this much to allow for clock skew."""
MIN_VALID_DAYS = 30
"""A certificate is reissued if it expires in fewer days than this."""


@dataclass(frozen=True, slots=True)
class Pair:
    """A certificate and its key in PEM format."""

    cert: bytes
    key: bytes = field(repr=False)


@dataclass(frozen=True, slots=True)
class Names:
    common: str
    hosts: tuple[str, ...] = ()
    """The DNS names and IP addresses that the certificate is valid for."""
    server: bool = False
    """Whether this is a server certificate. It also allows client auth, which etcd's JSON gateway needs."""


def make_ca(common: str, now: datetime.datetime) -> Pair:
    """Create a self-signed CA.

    Args:
        now: the current time, with its time zone.
    """
    from cryptography import x509
    from cryptography.hazmat.primitives import hashes
    from cryptography.hazmat.primitives.asymmetric import ec

    key = ec.generate_private_key(ec.SECP256R1())
    name = _name(common)
    builder = _builder(name, name, key.public_key(), now, CA_DAYS)
    builder = builder.add_extension(x509.BasicConstraints(ca=True, path_length=0), critical=True)
    builder = builder.add_extension(_usage(ca=True), critical=True)
    return _pem(builder.sign(key, hashes.SHA256()), key)


def issue(ca: Pair, names: Names, now: datetime.datetime) -> Pair:
    """Issue a certificate and its key. Raises ProviderError if the CA cannot be used."""
    from cryptography import x509
    from cryptography.hazmat.primitives import hashes
    from cryptography.hazmat.primitives.asymmetric import ec
    from cryptography.x509.oid import ExtendedKeyUsageOID

    parent, parent_key = _load_pair(ca)
    key = ec.generate_private_key(ec.SECP256R1())
    builder = _builder(_name(names.common), parent.subject, key.public_key(), now, DAYS)
    builder = builder.add_extension(x509.BasicConstraints(ca=False, path_length=None), critical=True)
    builder = builder.add_extension(_usage(ca=False), critical=True)
    usages = [ExtendedKeyUsageOID.CLIENT_AUTH]
    if names.server:
        usages.insert(0, ExtendedKeyUsageOID.SERVER_AUTH)
    builder = builder.add_extension(x509.ExtendedKeyUsage(usages), critical=False)
    if names.hosts:
        builder = builder.add_extension(subject_alt_names(names.hosts), critical=False)
    return _pem(builder.sign(parent_key, hashes.SHA256()), key)


def is_reusable(pair: Pair, ca: Pair, names: Names, now: datetime.datetime) -> bool:
    """Return whether a certificate was issued by this CA, has the same names and does not expire soon."""
    from cryptography import x509

    from etcdtui.providers.certs.parse import load, trust_anchor

    try:
        cert, key = _load_pair(pair)
    except ProviderError:
        return False
    # During a rotation, the CA file also has the old CA.
    if trust_anchor([cert], load(ca.cert)) is None:
        return False
    if cert.public_key() != key.public_key() or cert.subject != _name(names.common):
        return False
    if cert.not_valid_after_utc - now < datetime.timedelta(days=MIN_VALID_DAYS):
        return False
    try:
        alt_names = cert.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    except x509.ExtensionNotFound:
        return not names.hosts
    return set(alt_names) == set(subject_alt_names(names.hosts))


def _load_pair(pair: Pair) -> tuple[x509.Certificate, ec.EllipticCurvePrivateKey]:
    from cryptography import x509
    from cryptography.hazmat.primitives import serialization
    from cryptography.hazmat.primitives.asymmetric import ec

    try:
        cert = x509.load_pem_x509_certificate(pair.cert)
        key = serialization.load_pem_private_key(pair.key, None)
    except (ValueError, TypeError) as error:
        raise ProviderError(f"not a certificate with its key: {error}") from None
    if not isinstance(key, ec.EllipticCurvePrivateKey):
        raise ProviderError("expected an elliptic curve key, the type that etcdtui generates")
    return cert, key


def _name(common: str) -> x509.Name:
    from cryptography import x509
    from cryptography.x509.oid import NameOID

    return x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, common[:64])])


def _builder(
    subject: x509.Name,
    issuer: x509.Name,
    public: ec.EllipticCurvePublicKey,
    now: datetime.datetime,
    days: int,
) -> x509.CertificateBuilder:
    from cryptography import x509

    return (
        x509.CertificateBuilder()
        .subject_name(subject)
        .issuer_name(issuer)
        .public_key(public)
        .serial_number(x509.random_serial_number())
        .not_valid_before(now - BACKDATE_PERIOD)
        .not_valid_after(now + datetime.timedelta(days=days))
        .add_extension(x509.SubjectKeyIdentifier.from_public_key(public), critical=False)
    )


def _usage(*, ca: bool) -> x509.KeyUsage:
    from cryptography import x509

    return x509.KeyUsage(
        digital_signature=True, key_cert_sign=ca, crl_sign=ca, key_encipherment=False,
        content_commitment=False, data_encipherment=False, key_agreement=False,
        encipher_only=False, decipher_only=False,
    )  # fmt: skip


def subject_alt_names(hosts: Sequence[str]) -> x509.SubjectAlternativeName:
    """Return the extension for host names and IP addresses."""
    from cryptography import x509

    out: list[x509.GeneralName] = []
    for host in dict.fromkeys(hosts):
        try:
            out.append(x509.IPAddress(ipaddress.ip_address(host.strip("[]"))))
        except ValueError:
            out.append(x509.DNSName(host))
    return x509.SubjectAlternativeName(out)


def _pem(cert: x509.Certificate, key: ec.EllipticCurvePrivateKey) -> Pair:
    from cryptography.hazmat.primitives import serialization

    return Pair(
        cert.public_bytes(serialization.Encoding.PEM),
        key.private_bytes(
            serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
        ),
    )


OPERATOR = Names("etcdtui")
"""The names in the operator's client certificate."""


def utc_now() -> datetime.datetime:
    return datetime.datetime.now(datetime.UTC)


class PkiStore:
    """A directory with mode 0700 that holds ``NAME.pem`` and ``NAME-key.pem`` for the CA and each
    certificate.

    Valid certificates are reused, so that resuming a bootstrap does not change them.

    Args:
        now: returns the current time.
    """

    def __init__(self, directory: Path, cluster: str, now: Callable[[], datetime.datetime] = utc_now) -> None:
        self.directory = directory
        self._cluster = cluster
        self._now = now

    def ca(self) -> Pair:
        """Return the CA, creating it if necessary. Raises ProviderError if its files cannot be used."""
        with self._locked():
            return self._read("ca") or self._write("ca", make_ca(f"{self._cluster} etcd CA", self._now()))

    def pair(self, name: str, names: Names) -> Pair:
        """Return the certificate stored under this name, reissuing it unless it `is_reusable`."""
        ca = self.ca()
        with self._locked():
            stored = self._read(name)
            if stored is not None and is_reusable(stored, ca, names, self._now()):
                return stored
            return self._write(name, issue(ca, names, self._now()))

    def client(self) -> ClientTls:
        """Return the CA and the client certificate of the operator's console."""
        pair = self.pair("client", OPERATOR)
        ca_file, cert_file, _ = map(str, self.bundle)
        return ClientTls(self.ca().cert, pair.cert, pair.key, ca_file=ca_file, cert_file=cert_file)

    @property
    def bundle(self) -> tuple[Path, Path, Path]:
        """Return the paths of the CA, client certificate and key, for etcdctl and the profile."""
        return self._paths("ca")[0], *self._paths("client")

    def describe(self) -> str:
        """Describe the files that are written on this machine, for the review."""
        return f"here {self.directory}/ (0700): ca.pem, client.pem, client-key.pem and the rest, each 0600"

    # -- files -------------------------------------------------------------------------------------

    def _paths(self, name: str) -> tuple[Path, Path]:
        return self.directory / f"{name}.pem", self.directory / f"{name}-key.pem"

    @contextlib.contextmanager
    def _locked(self) -> Iterator[None]:
        """Lock the directory against other threads and consoles, creating it if needed."""
        try:
            self.directory.mkdir(parents=True, exist_ok=True, mode=0o700)
            if stat.S_IMODE(self.directory.stat().st_mode) & 0o077:
                self.directory.chmod(0o700)
            descriptor = os.open(self.directory, os.O_RDONLY)
        except OSError as error:
            raise ProviderError(f"{self.directory}: {error.strerror}") from None
        try:
            fcntl.flock(descriptor, fcntl.LOCK_EX)
            yield
        finally:
            os.close(descriptor)

    def _read(self, name: str) -> Pair | None:
        cert, key = self._paths(name)
        try:
            return Pair(cert.read_bytes(), key.read_bytes())
        except FileNotFoundError as error:
            # A key without a certificate is left over from an interruption and has never signed anything.
            if name == "ca" and cert.exists():
                text = f"{error.filename}: the key of the cluster's CA is missing"
                raise ProviderError(text, f"restore it, or move {self.directory} aside") from None
            return None
        except OSError as error:
            raise ProviderError(f"{error.filename}: {error.strerror}") from None

    def _write(self, name: str, pair: Pair) -> Pair:
        cert, key = self._paths(name)
        try:
            # The key is written first, because `_read` rejects a CA without its key.
            for path, text in ((key, pair.key), (cert, pair.cert)):
                part = path.with_suffix(".part")
                part.unlink(missing_ok=True)
                with os.fdopen(os.open(part, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file:
                    file.write(text)
                    file.flush()
                    os.fsync(file.fileno())
                part.replace(path)
        except OSError as error:
            raise ProviderError(f"{error.filename or cert}: {error.strerror}") from None
        return pair
