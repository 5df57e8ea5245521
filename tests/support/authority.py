"""A test CA that issues certificates with chosen defects."""

import datetime
import ipaddress
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

SERVER, CLIENT = ExtendedKeyUsageOID.SERVER_AUTH, ExtendedKeyUsageOID.CLIENT_AUTH


def _name(common):
    return x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, common)])


def _general_name(name):
    try:
        return x509.IPAddress(ipaddress.ip_address(name))
    except ValueError:
        return x509.DNSName(name)


class Authority:
    def __init__(self, name="test-ca", days=3650, parent=None, extensions=()):
        self.name, self.key = name, ec.generate_private_key(ec.SECP256R1())
        extensions = extensions or [x509.BasicConstraints(True, None)]
        self.pem = (parent or self)._sign(name, self.key, days, extensions)

    def _sign(self, common, key, days, extensions, starts=-30):
        now, day = datetime.datetime.now(datetime.UTC), datetime.timedelta(days=1)
        builder = x509.CertificateBuilder(
            _name(self.name), _name(common), key.public_key(), x509.random_serial_number()
        )
        builder = builder.not_valid_before(now + starts * day).not_valid_after(now + days * day)
        for extension in extensions:
            builder = builder.add_extension(extension, critical=False)
        return builder.sign(self.key, hashes.SHA256()).public_bytes(serialization.Encoding.PEM)

    def issue(self, names=("127.0.0.1",), usages=(SERVER, CLIENT), days=400, starts=-30, common="etcd"):
        """Return a certificate and its key as PEM. `starts` and `days` are days from now."""
        key = ec.generate_private_key(ec.SECP256R1())
        extensions = [x509.SubjectAlternativeName(map(_general_name, names))] if names else []
        extensions.append(x509.ExtendedKeyUsage(usages))
        form = serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
        return self._sign(common, key, days, extensions, starts), key.private_bytes(*form)

    def write(self, directory: Path, stem: str, **options):
        """Write STEM.pem, STEM-key.pem and ca.pem."""
        directory.mkdir(parents=True, exist_ok=True)
        certificate, key = self.issue(**options)
        (directory / f"{stem}.pem").write_bytes(certificate)
        (directory / f"{stem}-key.pem").write_bytes(key)
        (directory / "ca.pem").write_bytes(self.pem)
