"""An operator's own CA, and a command that fails if it leaks a private key."""

import base64
import datetime
import ipaddress
import re

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.x509.oid import ExtendedKeyUsageOID

from tests.support.pki import KEY_TYPES

USAGES = {"server": ExtendedKeyUsageOID.SERVER_AUTH, "client": ExtendedKeyUsageOID.CLIENT_AUTH}
PEM = serialization.Encoding.PEM
DAY = 86_400


def key_pem(key):
    return key.private_bytes(PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()).decode()


def _builder(subject, issuer, key, seconds):
    now = datetime.datetime.now(datetime.UTC)
    start, end = now - datetime.timedelta(days=30), now + datetime.timedelta(seconds=seconds)
    name = x509.Name.from_rfc4514_string
    builder = x509.CertificateBuilder(
        name(issuer), name(subject), key.public_key(), x509.random_serial_number()
    )
    return builder.not_valid_before(start).not_valid_after(end)


class Authority:
    """A CA whose certificates became valid a month ago. `cert` and `key` are PEM text.

    With a `parent` it is an intermediate CA, which is appended to the certificates that it issues.
    """

    def __init__(self, name="etcd-ca", kind="p256", seconds=3650 * DAY, parent=None):
        self._subject, self._key = f"CN={name}", KEY_TYPES[kind]()
        self._hash = None if kind == "ed25519" else hashes.SHA256()
        signer = parent or self
        builder = _builder(self._subject, signer._subject, self._key, seconds)
        builder = builder.add_extension(x509.BasicConstraints(ca=True, path_length=None), critical=True)
        self.cert = builder.sign(signer._key, signer._hash).public_bytes(PEM).decode()
        self.key, self.root = key_pem(self._key), signer.cert
        self._chain = self.cert if parent else ""

    def issue(self, common, names=(), seconds=10 * DAY, usages=("server", "client"), kind="p256"):
        """Return a certificate and its key. By default it is inside the warning period."""
        key = KEY_TYPES[kind]()
        builder = _builder(f"CN={common},O=shop", self._subject, key, seconds)
        builder = builder.add_extension(
            x509.ExtendedKeyUsage([USAGES[name] for name in usages]), critical=False
        )
        if names:
            entries = [
                x509.IPAddress(ipaddress.ip_address(n)) if n[0].isdigit() else x509.DNSName(n) for n in names
            ]
            builder = builder.add_extension(x509.SubjectAlternativeName(entries), critical=False)
        return builder.sign(self._key, self._hash).public_bytes(PEM).decode() + self._chain, key_pem(key)


def has_private_key(text):
    """Return whether a text has a PKCS #8 key, with or without its PEM header, or encoded once more."""
    encoded = base64.b64encode(b"-----BEGIN PRIVATE KEY").decode()[:28]
    return bool(re.search(rf"PRIVATE KEY-|{encoded}|MIGHAgEAMBMGByqGSM49|IBADANBgkqhkiG9w0BAQEFAAS", text))


def run(cli, *args, code=0):
    """Run a command and return its output. No private key may be in it, in a plan or in the audit log."""
    result = cli(*args)
    output = result.stdout + result.stderr
    assert result.returncode == code, output
    stored = [file.read_text(errors="replace") for file in (cli.root / "state").rglob("*") if file.is_file()]
    assert not any(map(has_private_key, [output, *stored]))
    return output
