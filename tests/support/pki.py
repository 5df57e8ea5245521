"""A throwaway CA with server and client certificates for tests."""

import datetime
import ipaddress
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, rsa
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from tests.support.etcd import TlsFiles

KEY_TYPES = {
    "p256": lambda: ec.generate_private_key(ec.SECP256R1()),
    "p384": lambda: ec.generate_private_key(ec.SECP384R1()),
    "p521": lambda: ec.generate_private_key(ec.SECP521R1()),
    "ed25519": ed25519.Ed25519PrivateKey.generate,
    "rsa": lambda: rsa.generate_private_key(65537, 2048),
}


def _hash_for(key):
    return None if isinstance(key, ed25519.Ed25519PrivateKey) else hashes.SHA256()


def _write_key(path: Path, key) -> None:
    path.write_bytes(
        key.private_bytes(
            serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
        )
    )


def make_pki(
    root: Path,
    dns: tuple[str, ...] = ("localhost",),
    ips: tuple[str, ...] = ("127.0.0.1",),
    *,
    issued: bool = False,
    days: float = 400,
    key_types: dict[str, str] | None = None,
    ca_key_file: Path | None = None,
) -> TlsFiles:
    """Create a CA, a server pair valid for `dns` and `ips`, and a client pair (common name ``root``).

    Like many real CAs, this one lacks some RFC 5280 extensions, which Go's TLS does not require.

    Args:
        issued: make the CA an intermediate, signed by a root whose certificate is not written.
        days: the validity of all certificates.
        key_types: a name in `KEY_TYPES` for ``ca``, ``server`` or ``client``. The default is P-256.
    """
    key_types = {"ca": "p256", "server": "p256", "client": "p256", **(key_types or {})}
    root.mkdir(parents=True, exist_ok=True)
    now = datetime.datetime.now(datetime.UTC)

    def name(common: str) -> x509.Name:
        return x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, common)])

    ca_key = KEY_TYPES[key_types["ca"]]()
    issuer_key = ec.generate_private_key(ec.SECP256R1()) if issued else ca_key
    ca = (
        x509.CertificateBuilder()
        .subject_name(name("test-ca"))
        .issuer_name(name("elsewhere" if issued else "test-ca"))
        .public_key(ca_key.public_key())
        .serial_number(x509.random_serial_number())
        .not_valid_before(now - datetime.timedelta(hours=1))
        .not_valid_after(now + datetime.timedelta(days=days))
        .add_extension(x509.BasicConstraints(ca=True, path_length=None), critical=True)
        .sign(issuer_key, _hash_for(issuer_key))
    )
    if ca_key_file is not None:
        _write_key(ca_key_file, ca_key)
    (root / "ca.pem").write_bytes(ca.public_bytes(serialization.Encoding.PEM))
    for role, common in (("server", "etcd"), ("client", "root")):
        key = KEY_TYPES[key_types[role]]()
        names: list[x509.GeneralName] = [x509.DNSName(d) for d in dns]
        names += [x509.IPAddress(ipaddress.ip_address(i)) for i in ips]
        cert = (
            x509.CertificateBuilder()
            .subject_name(name(common))
            .issuer_name(ca.subject)
            .public_key(key.public_key())
            .serial_number(x509.random_serial_number())
            .not_valid_before(now - datetime.timedelta(hours=1))
            .not_valid_after(now + datetime.timedelta(days=days))
            .add_extension(x509.SubjectAlternativeName(names), critical=False)
            .add_extension(
                x509.ExtendedKeyUsage([ExtendedKeyUsageOID.SERVER_AUTH, ExtendedKeyUsageOID.CLIENT_AUTH]),
                critical=False,
            )
            .sign(ca_key, _hash_for(ca_key))
        )
        (root / f"{role}.pem").write_bytes(cert.public_bytes(serialization.Encoding.PEM))
        _write_key(root / f"{role}-key.pem", key)
    return TlsFiles(
        root / "ca.pem",
        root / "server.pem",
        root / "server-key.pem",
        root / "client.pem",
        root / "client-key.pem",
    )
