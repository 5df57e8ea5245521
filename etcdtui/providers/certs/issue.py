"""Creates CAs and certificates. The key of the CA may be on another machine."""

import datetime
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from functools import partial

from cryptography import x509
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, padding, rsa
from cryptography.hazmat.primitives.asymmetric.types import CertificatePublicKeyTypes
from cryptography.x509.oid import NameOID

from etcdtui.errors import ProviderError
from etcdtui.model.state.advertised import parse_ip
from etcdtui.providers.certs.parse import USAGES, extension, load, pem
from etcdtui.suggestions import Command

PrivateKey = rsa.RSAPrivateKey | ec.EllipticCurvePrivateKey | ed25519.Ed25519PrivateKey
Signer = Callable[[bytes], bytes]
"""Signs data with a CA key, like ``openssl dgst -sha256 -sign``."""

YEAR = datetime.timedelta(days=365)
CA_LIFETIME = 10 * YEAR
LEAF_LIFETIME = 5 * YEAR
BACKDATE_PERIOD = datetime.timedelta(minutes=5)
"""Certificates are backdated by this much to allow for clock skew."""
_NOT_COPIED = (
    x509.SubjectKeyIdentifier, x509.AuthorityKeyIdentifier, x509.SubjectAlternativeName,
    x509.PrecertificateSignedCertificateTimestamps,
)  # fmt: skip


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


def utc_now() -> datetime.datetime:
    return datetime.datetime.now(datetime.UTC)


def make_ca(common: str, now: datetime.datetime, at_least_until: datetime.datetime | None = None) -> Pair:
    """Create a self-signed CA."""
    key = ec.generate_private_key(ec.SECP256R1())
    name = common_name(common)
    until = max(now + CA_LIFETIME, at_least_until or now)

    builder = _builder(name, key.public_key(), now, until)
    builder = _with_purpose(builder, is_ca=True).issuer_name(name)
    return _pair(builder.sign(key, hashes.SHA256()), key)


def issue(ca: Pair, names: Names, now: datetime.datetime) -> Pair:
    """Issue a certificate that does not outlive its CA. Raises ProviderError if the CA cannot be used."""
    issuer = next(iter(load(ca.cert)), None)
    key = ec.generate_private_key(ec.SECP256R1())
    if issuer is None or issuer.not_valid_after_utc <= now:
        raise ProviderError(
            "the cluster's CA is damaged or has expired", "replace it", command=Command("certs rotate-ca")
        )

    until = min(now + LEAF_LIFETIME, issuer.not_valid_after_utc)
    builder = _builder(common_name(names.common), key.public_key(), now, until, general_names(names.hosts))
    usages = x509.ExtendedKeyUsage(USAGES.values() if names.server else [USAGES["clientAuth"]])
    builder = _with_purpose(builder, is_ca=False).add_extension(usages, critical=False)
    return _pair(_signed(builder, issuer, partial(sign_with, ca.key)), key)


def renewed_until(old: x509.Certificate, days: int) -> datetime.datetime:
    """Return when a reissued certificate expires. 0 days keeps the old lifetime, but at least a year."""
    if days:
        lifetime = datetime.timedelta(days=days)
    else:
        old_days = (old.not_valid_after_utc - old.not_valid_before_utc).days
        lifetime = max(datetime.timedelta(days=old_days), YEAR)

    # 9999-12-31 is the usual way to say "never expires", and cannot be extended.
    return utc_now() + min(lifetime, 100 * YEAR)


def reissue(
    old: x509.Certificate,
    ca: x509.Certificate,
    sign: Signer,
    *,
    days: int = 0,
    names: Sequence[str] = (),
    usages: Sequence[str] = (),
    keep_key: bool = False,
    subject: x509.Name | None = None,
) -> Pair:
    """Return a certificate like `old`, with a new key of the same type. Raises ProviderError.

    Args:
        names: host names and addresses to add.
        usages: extended key usages to add, such as ``clientAuth``.
        keep_key: certify the old key again. The result then has no key.
        subject: issue it to another holder, who gets none of the old names.
    """
    key = None if keep_key else _key_like(old)
    old_names = extension(old, x509.SubjectAlternativeName) if subject is None else None
    all_names = [*(old_names or ()), *general_names(names)]
    builder = _builder(
        subject or old.subject, (key or old).public_key(), utc_now(), renewed_until(old, days), all_names
    )

    for copied in old.extensions:
        value = copied.value
        if isinstance(value, x509.ExtendedKeyUsage):
            added = [USAGES[usage] for usage in usages]
            value = x509.ExtendedKeyUsage(dict.fromkeys([*value, *added]))
        if not isinstance(value, _NOT_COPIED):
            builder = builder.add_extension(value, copied.critical)

    return _pair(_signed(builder, ca, sign), key)


def sign_with(private_key: bytes, data: bytes) -> bytes:
    """Sign data with the content of a key file. Raises ProviderError."""
    try:
        key = serialization.load_pem_private_key(private_key, None)
    except ValueError, TypeError, UnsupportedAlgorithm:
        raise ProviderError("the CA key is damaged or encrypted") from None

    if isinstance(key, rsa.RSAPrivateKey):
        return key.sign(data, padding.PKCS1v15(), hashes.SHA256())
    if isinstance(key, ec.EllipticCurvePrivateKey):
        return key.sign(data, ec.ECDSA(hashes.SHA256()))
    if isinstance(key, ed25519.Ed25519PrivateKey):
        return key.sign(data)
    raise ProviderError("the CA key is not an RSA, ECDSA or Ed25519 key")


def common_name(common: str) -> x509.Name:
    return x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, common[:64])])


def general_names(hosts: Iterable[str]) -> list[x509.GeneralName]:
    return [
        x509.IPAddress(ip) if (ip := parse_ip(host.strip("[]"))) else x509.DNSName(host) for host in hosts
    ]


def _builder(
    subject: x509.Name,
    public: CertificatePublicKeyTypes,
    now: datetime.datetime,
    until: datetime.datetime,
    names: Sequence[x509.GeneralName] = (),
) -> x509.CertificateBuilder:
    builder = x509.CertificateBuilder(None, subject, public, x509.random_serial_number())
    builder = builder.not_valid_before(now - BACKDATE_PERIOD).not_valid_after(until)
    if names:
        builder = builder.add_extension(x509.SubjectAlternativeName(dict.fromkeys(names)), not subject)
    return builder.add_extension(x509.SubjectKeyIdentifier.from_public_key(public), critical=False)


def _with_purpose(builder: x509.CertificateBuilder, *, is_ca: bool) -> x509.CertificateBuilder:
    usage = x509.KeyUsage(
        digital_signature=True, key_cert_sign=is_ca, crl_sign=is_ca, key_encipherment=False,
        content_commitment=False, data_encipherment=False, key_agreement=False,
        encipher_only=False, decipher_only=False,
    )  # fmt: skip
    constraints = x509.BasicConstraints(ca=is_ca, path_length=0 if is_ca else None)
    return builder.add_extension(constraints, critical=True).add_extension(usage, critical=True)


def _pair(certificate: x509.Certificate, key: PrivateKey | None) -> Pair:
    encoding = serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    return Pair(pem(certificate), key.private_bytes(*encoding) if key else b"")


def _key_like(certificate: x509.Certificate) -> PrivateKey:
    public = certificate.public_key()
    if isinstance(public, rsa.RSAPublicKey):
        return rsa.generate_private_key(65537, max(2048, public.key_size))
    if isinstance(public, ec.EllipticCurvePublicKey):
        return ec.generate_private_key(public.curve)
    return ed25519.Ed25519PrivateKey.generate()


def _signed(builder: x509.CertificateBuilder, ca: x509.Certificate, sign: Signer) -> x509.Certificate:
    """Sign with a throwaway key of the CA's type, then replace that signature with the CA's."""
    if key_id := extension(ca, x509.SubjectKeyIdentifier):
        authority = x509.AuthorityKeyIdentifier.from_issuer_subject_key_identifier(key_id)
        builder = builder.add_extension(authority, critical=False)

    is_rsa = isinstance(ca.public_key(), rsa.RSAPublicKey)
    throwaway = rsa.generate_private_key(65537, 2048) if is_rsa else _key_like(ca)
    digest = None if isinstance(throwaway, ed25519.Ed25519PrivateKey) else hashes.SHA256()
    draft = builder.issuer_name(ca.subject).sign(throwaway, digest)

    # RFC 5280: a certificate is a SEQUENCE of the body, the algorithm and a BIT STRING with the signature.
    der = draft.public_bytes(serialization.Encoding.DER)
    body = draft.tbs_certificate_bytes
    draft_signature = _der(0x03, b"\0" + draft.signature)
    algorithm = der[der.index(body) + len(body) : -len(draft_signature)]
    signature = _der(0x03, b"\0" + sign(body))
    signed = x509.load_der_x509_certificate(_der(0x30, body + algorithm + signature))

    try:
        signed.verify_directly_issued_by(ca)
    except ValueError, TypeError, InvalidSignature:
        raise ProviderError("the CA key does not belong to the CA certificate") from None
    return signed


def _der(tag: int, content: bytes) -> bytes:
    size = len(content).to_bytes((len(content).bit_length() + 7) // 8)
    if len(content) < 0x80:
        return bytes([tag]) + size + content
    return bytes([tag, 0x80 | len(size)]) + size + content
