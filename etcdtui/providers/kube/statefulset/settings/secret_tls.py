"""Finds the CA, client certificate and key in a Secret, regardless of its key names."""

import base64
import binascii
import re
from collections.abc import Iterable, Mapping

from cryptography import x509

from etcdtui.errors import ProviderError, UsageError
from etcdtui.etcd.access import ClientTls
from etcdtui.model.text import sanitize
from etcdtui.providers.certs.client import CERTIFICATE, PRIVATE_KEY, clean_pem
from etcdtui.providers.certs.parse import load, public_key_of, public_pem

_CERT = ("tls.crt", "client.crt", "client.pem", "cert.pem", "etcd-client.crt")
_KEY = ("tls.key", "client.key", "client-key.pem", "key.pem", "etcd-client.key")
_NON_CLIENT_WORDS = ("kubelet", "front-proxy", "peer")
"""Words in a certificate's name that suggest it is not an etcd client certificate."""


def tls_in_secret(data: Mapping[str, str], what: str) -> ClientTls:
    """Return the CA, certificate and key from the base64 `data` of the Secret that is named `what`.

    Raises ProviderError if they are missing or a value is not base64.
    """
    data = without_backups(data)
    decoded = {key: _decoded(text, f"{what}: {sanitize(key)}") for key, text in data.items()}
    certificates = {key: text for key, text in decoded.items() if CERTIFICATE.search(text)}
    keys = {key: text for key, text in decoded.items() if PRIVATE_KEY.search(text)}

    authorities = [key for key in certificates if _is_authority(key, certificates[key])]
    bundles = []
    for name in authorities:
        bundle = clean_pem(certificates[name])
        if bundle not in bundles:
            bundles.append(bundle)
    ca = b"".join(bundles)

    cert = _first_of(decoded, _CERT)
    key = _first_of(decoded, _KEY)
    if not cert and not key:
        leaves = {name: text for name, text in certificates.items() if name not in authorities}
        cert, key = _best_client_pair(leaves, keys.values())

    if not ca and not cert:
        key_names = ", ".join(sanitize(name) for name in sorted(data)) or "nothing"
        raise ProviderError(f"{what} holds {key_names}", f"expected ca.crt, {_CERT[0]} and {_KEY[0]}")
    if bool(cert) != bool(key):
        raise ProviderError(
            f"{what} holds a client {'certificate but no key' if cert else 'key but no certificate'}"
        )
    return ClientTls(ca, cert, key, ca_file=what, cert_file=what)


def without_backups(data: Mapping[str, str]) -> dict[str, str]:
    """Return a Secret's data without the copies that etcdtui keeps of replaced values."""
    return {key: text for key, text in data.items() if ".before-" not in key}


def _first_of(values: Mapping[str, bytes], names: Iterable[str]) -> bytes:
    return next((values[name] for name in names if name in values), b"")


def _decoded(text: str, what: str) -> bytes:
    try:
        return base64.b64decode(text, validate=True)
    except binascii.Error, ValueError:
        raise UsageError(f"{what} is not base64") from None


def _is_authority(name: str, data: bytes) -> bool:
    """Return whether a certificate is a CA. If that cannot be parsed, guess from its name."""
    if name in _CERT:
        return False
    try:
        first = x509.load_pem_x509_certificates(clean_pem(data))[0]
        return bool(first.extensions.get_extension_for_class(x509.BasicConstraints).value.ca)
    except ValueError, x509.ExtensionNotFound:
        return re.search(r"(^|[^a-z])ca([^a-z]|$)", name) is not None


def _best_client_pair(certificates: Mapping[str, bytes], keys: Iterable[bytes]) -> tuple[bytes, bytes]:
    """Return the most likely etcd client certificate and its key; both empty if no pair matches."""
    by_public_key = {public_key_of(clean_pem(key)).pem: key for key in keys}

    def unlikely(name: str) -> tuple[bool, bool, bool, str]:
        return any(word in name for word in _NON_CLIENT_WORDS), "client" not in name, "etcd" not in name, name

    for name in sorted(certificates, key=unlikely):
        chain = load(clean_pem(certificates[name]))
        if chain and (key := by_public_key.get(public_pem(chain[0]))):
            return certificates[name], key
    return b"", b""
