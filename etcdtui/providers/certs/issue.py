"""Reissues a certificate with the same subject, names and usages. The CA key may be on another machine."""

from __future__ import annotations

import datetime
from collections.abc import Callable, Sequence

from cryptography import x509
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, padding, rsa

from etcdtui.errors import ProviderError
from etcdtui.providers.certs import store as pki

PrivateKey = rsa.RSAPrivateKey | ec.EllipticCurvePrivateKey | ed25519.Ed25519PrivateKey
Signer = Callable[[bytes], bytes]
"""Signs data with a CA key, like ``openssl dgst -sha256 -sign``."""

MIN_LIFETIME = datetime.timedelta(days=365)
_NOT_COPIED = (
    x509.SubjectKeyIdentifier, x509.AuthorityKeyIdentifier, x509.SubjectAlternativeName,
    x509.PrecertificateSignedCertificateTimestamps,
)  # fmt: skip


def pem(*certificates: x509.Certificate) -> bytes:
    """Return the content of a certificate file."""
    return b"".join(certificate.public_bytes(serialization.Encoding.PEM) for certificate in certificates)


def public_pem(certificate: x509.Certificate) -> bytes:
    """Return a certificate's public key in the form that ``openssl pkey -pubout`` prints."""
    spki = serialization.PublicFormat.SubjectPublicKeyInfo
    return certificate.public_key().public_bytes(serialization.Encoding.PEM, spki)


def sign_with(private_key: bytes, data: bytes) -> bytes:
    """Sign data with the content of a key file. Raises ProviderError."""
    try:
        key = serialization.load_pem_private_key(private_key, None)
    except (ValueError, TypeError, UnsupportedAlgorithm):
        raise ProviderError("the CA key is damaged or encrypted") from None
    if isinstance(key, rsa.RSAPrivateKey):
        return key.sign(data, padding.PKCS1v15(), hashes.SHA256())
    if isinstance(key, ec.EllipticCurvePrivateKey):
        return key.sign(data, ec.ECDSA(hashes.SHA256()))
    if isinstance(key, ed25519.Ed25519PrivateKey):
        return key.sign(data)
    raise ProviderError("the CA key is not an RSA, ECDSA or Ed25519 key")


def reissue(
    old: x509.Certificate,
    ca: x509.Certificate,
    sign: Signer,
    *,
    days: int = 0,
    names: Sequence[str] = (),
    keep_key: bool = False,
) -> pki.Pair:
    """Return a new certificate, with a new key of the same type. Raises ProviderError.

    Args:
        days: the validity. 0 keeps the lifetime of the old certificate, but at least a year.
        names: host names and addresses to add.
        keep_key: certify the old key again. The result then has no key.
    """
    key = None if keep_key else _key_like(old)
    public, now = key.public_key() if key else old.public_key(), pki.utc_now()
    lifetime = datetime.timedelta(days=days or (old.not_valid_after_utc - old.not_valid_before_utc).days)
    # 9999-12-31 is the usual way to say "never expires", and cannot be extended.
    lifetime = min(lifetime if days else max(lifetime, MIN_LIFETIME), 100 * MIN_LIFETIME)
    builder = x509.CertificateBuilder(
        ca.subject, old.subject, public, x509.random_serial_number()
    ).not_valid_before(now - pki.BACKDATE_PERIOD).not_valid_after(now + lifetime)  # fmt: skip
    alternative = list(pki.subject_alt_names(names)) if names else []
    for extension in old.extensions:
        if isinstance(extension.value, x509.SubjectAlternativeName):
            alternative[:0] = extension.value
        elif not isinstance(extension.value, _NOT_COPIED):
            builder = builder.add_extension(extension.value, extension.critical)
    if alternative:
        names_extension = x509.SubjectAlternativeName(dict.fromkeys(alternative))
        builder = builder.add_extension(names_extension, critical=not old.subject)
    builder = builder.add_extension(x509.SubjectKeyIdentifier.from_public_key(public), critical=False)
    for extension in ca.extensions:
        if isinstance(extension.value, x509.SubjectKeyIdentifier):
            authority = x509.AuthorityKeyIdentifier.from_issuer_subject_key_identifier(extension.value)
            builder = builder.add_extension(authority, critical=False)
    encoding = serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    return pki.Pair(pem(_signed(builder, ca, sign)), key.private_bytes(*encoding) if key else b"")


def _key_like(certificate: x509.Certificate) -> PrivateKey:
    public = certificate.public_key()
    if isinstance(public, rsa.RSAPublicKey):
        return rsa.generate_private_key(65537, max(2048, public.key_size))
    if isinstance(public, ec.EllipticCurvePublicKey):
        return ec.generate_private_key(public.curve)
    return ed25519.Ed25519PrivateKey.generate()


def _signed(builder: x509.CertificateBuilder, ca: x509.Certificate, sign: Signer) -> x509.Certificate:
    """Sign with a throwaway key of the CA's type, then replace that signature with the CA's."""
    is_rsa = isinstance(ca.public_key(), rsa.RSAPublicKey)
    throwaway = rsa.generate_private_key(65537, 2048) if is_rsa else _key_like(ca)
    draft = builder.sign(
        throwaway, None if isinstance(throwaway, ed25519.Ed25519PrivateKey) else hashes.SHA256()
    )
    der, body = draft.public_bytes(serialization.Encoding.DER), draft.tbs_certificate_bytes
    # RFC 5280: a certificate is a SEQUENCE of the body, the algorithm and a BIT STRING with the signature.
    algorithm = der[der.index(body) + len(body) : -len(_der(0x03, b"\0" + draft.signature))]
    signed = x509.load_der_x509_certificate(_der(0x30, body + algorithm + _der(0x03, b"\0" + sign(body))))
    try:
        signed.verify_directly_issued_by(ca)
    except (ValueError, TypeError, InvalidSignature):
        raise ProviderError("the CA key does not belong to the CA certificate") from None
    return signed


def _der(tag: int, content: bytes) -> bytes:
    size = len(content).to_bytes((len(content).bit_length() + 7) // 8)
    return bytes([tag]) + (size if len(content) < 0x80 else bytes([0x80 | len(size)]) + size) + content
