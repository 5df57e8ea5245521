"""Loads the TLS files with which etcdtui connects to servers."""

import re
import ssl

from etcdtui.errors import CredentialsUnavailable, UsageError, os_errors
from etcdtui.etcd.access import ClientTls
from etcdtui.user_files import decode_text, read_user_file, user_path

CERTIFICATE = re.compile(rb"-----BEGIN (?:TRUSTED |X509 )?CERTIFICATE-----")
PRIVATE_KEY = re.compile(rb"-----BEGIN (?:[A-Z]+ )?PRIVATE KEY-----")
_ENCRYPTED = re.compile(rb"-----BEGIN ENCRYPTED PRIVATE KEY-----|^Proc-Type: 4,ENCRYPTED", re.MULTILINE)
_BLOCK = re.compile(r"-----BEGIN ([A-Z0-9 ]+)-----.*?-----END \1-----", re.DOTALL)


def clean_pem(data: bytes) -> bytes:
    """Extract and normalize the PEM blocks of a file. Return the data unchanged if it has none.

    Editors and web pages add byte order marks, comments in any encoding, indentation and no-break spaces.
    These make TLS libraries skip a block or reject the file.
    """
    text = decode_text(data).replace("\N{NO-BREAK SPACE}", " ")

    cleaned = ""
    for block in _BLOCK.finditer(text):
        cleaned += "".join(f"{line.strip()}\n" for line in block.group().splitlines())
    return cleaned.encode("ascii", "replace") or data


def load_tls(ca: str = "", cert: str = "", key: str = "", server_name: str = "") -> ClientTls:
    """Read the TLS files and check that they match. An empty path means that the file is not used.

    We validate everything here, because gRPC reports only that the handshake failed.

    Args:
        ca: file with trusted CA certificates. Empty to use the system's CAs.
        cert: client certificate file. Requires an unencrypted `key`.
        server_name: name to verify in the server's certificate, instead of the hostname that is dialed.

    Raises UsageError if a file is missing, unreadable or has the wrong content.
    """
    if bool(cert) != bool(key):
        given, absent = (cert, "key") if cert else (key, "certificate")
        raise UsageError(f"{given}: the matching client {absent} is missing", "give both --cert and --key")

    client_tls = ClientTls(
        ca=_read(ca, "CA certificates", CERTIFICATE) if ca else b"",
        cert=_read(cert, "a client certificate", CERTIFICATE) if cert else b"",
        key=_read(key, "a private key", PRIVATE_KEY) if key else b"",
        server_name=server_name,
        ca_file=ca,
        cert_file=cert,
    )

    if ca and (reason := ca_error(client_tls.ca.decode("ascii", "replace"))):
        raise CredentialsUnavailable(f"{ca}: its CA certificates are damaged: {reason}")
    if cert:
        _check_pair(cert, key, client_tls)
    return client_tls


def client_context(ca: str | None = None, data: str | None = None, *, verify: bool = True) -> ssl.SSLContext:
    """Return an HTTPS context that trusts the same servers as kubectl, curl and gRPC.

    Python's default context rejects CAs that lack RFC 5280 extensions.

    Args:
        ca: file with trusted CA certificates.
        data: trusted CA certificates as PEM text. Without `ca` or `data`, the system's CAs are trusted.

    Raises OSError if the file cannot be read or contains no certificates.
    """
    context = ssl.create_default_context(cafile=ca or None, cadata=data or None)
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    if not verify:
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
    return context


def _read(path: str, what: str, expected: re.Pattern[bytes]) -> bytes:
    with os_errors(CredentialsUnavailable, f"{path}: cannot read {what}"):
        data = clean_pem(read_user_file(user_path(path)))

    if _ENCRYPTED.search(data):
        hint = "decrypt it with `openssl pkey -in FILE -out NEWFILE` and chmod 600 the result"
        raise CredentialsUnavailable(f"{path}: the private key is encrypted, which gRPC cannot use", hint)
    if not expected.search(data):
        raise CredentialsUnavailable(f"{path}: expected {what} in PEM format")
    return data


def ca_error(certificates: str) -> str:
    """Return OpenSSL's error for CA certificates in PEM format. Empty if they are usable."""
    try:
        client_context(data=certificates)
    except ssl.SSLError as error:
        return _reason(error)
    return ""


def _check_pair(cert: str, key: str, read: ClientTls) -> None:
    try:
        read.load_into(ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))
    except ssl.SSLError as error:
        if error.reason == "KEY_VALUES_MISMATCH":  # text of OpenSSL
            raise CredentialsUnavailable(
                f"{key}: this key does not belong to the certificate {cert}"
            ) from None
        raise CredentialsUnavailable(f"{cert}, {key}: damaged certificate or key: {_reason(error)}") from None
    except OSError as error:
        raise CredentialsUnavailable(f"{cert}, {key}: {error.strerror}") from None


def _reason(error: ssl.SSLError) -> str:
    return (error.reason or "not readable").lower().replace("_", " ")  # text of OpenSSL
