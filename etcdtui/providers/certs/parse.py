"""Parses certificates and keys, and finds the CAs that issued a certificate."""

from collections.abc import Sequence

from cryptography import x509
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.x509.oid import ExtendedKeyUsageOID, SignatureAlgorithmOID

from etcdtui.model.observed.facts import Certificate
from etcdtui.model.state.advertised import parse_ip
from etcdtui.providers.settings.node_config import TlsFile

Chain = Sequence[x509.Certificate]
USAGES = {"serverAuth": ExtendedKeyUsageOID.SERVER_AUTH, "clientAuth": ExtendedKeyUsageOID.CLIENT_AUTH}
SHA1 = (SignatureAlgorithmOID.RSA_WITH_SHA1, SignatureAlgorithmOID.ECDSA_WITH_SHA1)
_USAGE_NAMES = {oid: name for name, oid in USAGES.items()}


def load(data: bytes) -> list[x509.Certificate]:
    """Return the certificates in PEM or DER data. Empty if there are none, or one is damaged."""
    try:
        is_pem = b"-----BEGIN" in data
        chain = x509.load_pem_x509_certificates(data) if is_pem else [x509.load_der_x509_certificate(data)]
        for certificate in chain:
            # The library parses names lazily.
            _ = certificate.subject, certificate.issuer
    except ValueError, TypeError, x509.InvalidVersion:
        return []
    return chain


def describe(certificate: x509.Certificate) -> Certificate:
    usages = list(extension(certificate, x509.ExtendedKeyUsage) or ())
    if ExtendedKeyUsageOID.ANY_EXTENDED_KEY_USAGE in usages:
        usages = []
    constraints = extension(certificate, x509.BasicConstraints)

    return Certificate(
        subject=certificate.subject.rfc4514_string(),
        issuer=certificate.issuer.rfc4514_string(),
        names=tuple(alternative_names(certificate)),
        usages=tuple(_USAGE_NAMES.get(usage, usage.dotted_string) for usage in usages),
        not_before=certificate.not_valid_before_utc.timestamp(),
        not_after=certificate.not_valid_after_utc.timestamp(),
        is_ca=constraints is not None and constraints.ca,
        fingerprint=certificate.fingerprint(hashes.SHA256()).hex(),
    )


def extension[Extension: x509.ExtensionType](
    certificate: x509.Certificate, kind: type[Extension]
) -> Extension | None:
    try:
        return certificate.extensions.get_extension_for_class(kind).value
    except x509.ExtensionNotFound, x509.DuplicateExtension, x509.UnsupportedGeneralNameType, ValueError:
        return None


def common_name_of(certificate: x509.Certificate) -> str:
    """Return the common name that Go reads, which is the last one."""
    names = certificate.subject.get_attributes_for_oid(x509.NameOID.COMMON_NAME)
    return str(names[-1].value) if names else ""


def alternative_names(certificate: x509.Certificate) -> list[str]:
    """Return the names that a certificate is valid for. etcd ignores the common name."""
    names = extension(certificate, x509.SubjectAlternativeName)
    if names is None:
        return []
    return [*names.get_values_for_type(x509.DNSName), *map(str, names.get_values_for_type(x509.IPAddress))]


def is_named(certificate: x509.Certificate, host: str) -> bool:
    """Return whether a certificate is valid for a host. An IP address does not match a DNS name."""
    names = extension(certificate, x509.SubjectAlternativeName)
    if names is None:
        return False
    if address := parse_ip(host):
        return address in names.get_values_for_type(x509.IPAddress)

    host = host.lower().rstrip(".")
    matches = (host, f"*.{host.partition('.')[2]}")
    return any(name.lower().rstrip(".") in matches for name in names.get_values_for_type(x509.DNSName))


def trust_path(chain: Chain, trusted: Chain) -> Chain:
    """Return a leaf and its issuers up to a trusted CA, or nothing. Prefers the CAs that expire last."""
    path = list(chain[:1])
    while path and path[-1] not in trusted:
        issuers = [ca for ca in (*trusted, *chain) if ca not in path and _is_issuer(ca, path[-1])]
        if not issuers:
            return []
        path.append(max(issuers, key=lambda ca: (ca in trusted, ca.not_valid_after_utc)))
    return path


def trust_anchor(chain: Chain, trusted: Chain) -> x509.Certificate | None:
    return path[-1] if (path := trust_path(chain, trusted)) else None


def _is_issuer(ca: x509.Certificate, certificate: x509.Certificate) -> bool:
    try:
        certificate.verify_directly_issued_by(ca)
    except UnsupportedAlgorithm:
        return certificate.issuer == ca.subject
    except ValueError, TypeError, InvalidSignature:
        # cryptography cannot verify SHA-1 signatures.
        return certificate.signature_algorithm_oid in SHA1 and certificate.issuer == ca.subject
    return True


def public_key_of(private_key: bytes) -> TlsFile:
    """Return the public key for the content of a private key file."""
    try:
        key = serialization.load_pem_private_key(private_key, None, unsafe_skip_rsa_key_validation=True)
    except ValueError, TypeError, UnsupportedAlgorithm:
        return TlsFile(error="is damaged, encrypted, or not a private key")
    spki = serialization.PublicFormat.SubjectPublicKeyInfo
    return TlsFile(key.public_key().public_bytes(serialization.Encoding.PEM, spki))


def pem(*certificates: x509.Certificate) -> bytes:
    return b"".join(certificate.public_bytes(serialization.Encoding.PEM) for certificate in certificates)


def public_pem(certificate: x509.Certificate) -> bytes:
    """Return a certificate's public key in the form that ``openssl pkey -pubout`` prints."""
    spki = serialization.PublicFormat.SubjectPublicKeyInfo
    return certificate.public_key().public_bytes(serialization.Encoding.PEM, spki)
