"""Reads and validates user-provided certificates."""

from __future__ import annotations

import datetime
import re
import ssl
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import TYPE_CHECKING

from etcdtui.errors import ProviderError, UsageError
from etcdtui.etcd.access import ClientTls
from etcdtui.model.text import sanitize
from etcdtui.user_files import decode_text, read_user_file

if TYPE_CHECKING:
    from cryptography import x509

    from etcdtui.model.bootstrap import HostsBootstrap, MemberPlan, ProvidedTls


_CERTIFICATE = re.compile(rb"-----BEGIN (?:TRUSTED |X509 )?CERTIFICATE-----")
_KEY = re.compile(rb"-----BEGIN (?:[A-Z]+ )?PRIVATE KEY-----")
_ENCRYPTED = re.compile(rb"-----BEGIN ENCRYPTED PRIVATE KEY-----|^Proc-Type: 4,ENCRYPTED", re.MULTILINE)
_BLOCK = re.compile(r"-----BEGIN ([A-Z0-9 ]+)-----.*?-----END \1-----", re.DOTALL)


def clean_pem(data: bytes) -> bytes:
    """Extract and normalize the PEM blocks of a file. Return the data unchanged if it has none.

    Editors and web pages add byte order marks, comments in any encoding, indentation and no-break spaces.
    These make TLS libraries skip a block or reject the file.
    """
    text = decode_text(data).replace("\N{NO-BREAK SPACE}", " ")
    blocks = [block.group().splitlines() for block in _BLOCK.finditer(text)]
    lines = (line.strip() for block in blocks for line in block)
    return "".join(f"{line}\n" for line in lines).encode("ascii", "replace") or data


def load_tls(ca: str = "", cert: str = "", key: str = "", server_name: str = "") -> ClientTls:
    """Read the TLS files and check that they match. An empty path means that the file is not used.

    We validate everything here, because gRPC reports only that the handshake failed.

    Args:
        ca: file with trusted CA certificates. Empty to use the system's CAs.
        cert: client certificate file. Requires `key`.
        key: unencrypted private key file.
        server_name: name to verify in the server's certificate, instead of the hostname that is dialed.

    Raises UsageError if a file is missing, unreadable or has the wrong content.
    """
    if bool(cert) != bool(key):
        given, absent = (cert, "key") if cert else (key, "certificate")
        raise UsageError(f"{given}: the matching client {absent} is missing", "give both --cert and --key")
    client_tls = ClientTls(
        ca=_read(ca, "CA certificates", _CERTIFICATE) if ca else b"",
        cert=_read(cert, "a client certificate", _CERTIFICATE) if cert else b"",
        key=_read(key, "a private key", _KEY) if key else b"",
        server_name=server_name,
        ca_file=ca,
        cert_file=cert,
    )
    if ca:
        _check_ca(ca, client_tls.ca)
    if cert:
        _check_pair(cert, key, client_tls)
    return client_tls


def client_context(ca: str | None = None, data: str | None = None, *, verify: bool = True) -> ssl.SSLContext:
    """Return an HTTPS context that trusts the same servers as kubectl, curl and gRPC.

    Python's default context rejects CAs that lack RFC 5280 extensions (since 3.13) and intermediate CAs used
    as trust anchors (before 3.13).

    Args:
        ca: file with trusted CA certificates.
        data: trusted CA certificates as PEM text. Without `ca` or `data`, the system's CAs are trusted.
        verify: whether to verify the server's certificate.

    Raises OSError if the file cannot be read or contains no certificates.
    """
    context = ssl.create_default_context(cafile=ca or None, cadata=data or None)
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    if not verify:
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
    return context


def _read(path: str, what: str, expected: re.Pattern[bytes]) -> bytes:
    try:
        data = clean_pem(read_user_file(Path(path).expanduser()))
    except OSError as error:
        raise UsageError(f"{path}: cannot read {what}: {error.strerror}") from None
    if _ENCRYPTED.search(data):
        hint = "decrypt it with `openssl pkey -in FILE -out NEWFILE` and chmod 600 the result"
        raise UsageError(f"{path}: the private key is encrypted, which gRPC cannot use", hint)
    if not expected.search(data):
        raise UsageError(f"{path}: expected {what} in PEM format")
    return data


def _check_ca(path: str, data: bytes) -> None:
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).load_verify_locations(cadata=data.decode("ascii", "replace"))
    except ssl.SSLError as error:
        raise UsageError(f"{path}: its CA certificates are damaged: {_reason(error)}") from None


def _check_pair(cert: str, key: str, read: ClientTls) -> None:
    try:
        read.load_into(ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))
    except ssl.SSLError as error:
        if error.reason == "KEY_VALUES_MISMATCH":
            raise UsageError(f"{key}: this key does not belong to the certificate {cert}") from None
        raise UsageError(f"{cert}, {key}: damaged certificate or key: {_reason(error)}") from None
    except OSError as error:
        raise UsageError(f"{cert}, {key}: {error.strerror}") from None


def _reason(error: ssl.SSLError) -> str:
    return (error.reason or "not readable").lower().replace("_", " ")


EXPIRY_WARNING_WINDOW = datetime.timedelta(days=30)
"""Warn about certificates that expire within this time."""
Fault = tuple[bool, str]
"""A certificate problem: whether it prevents the bootstrap, and its description."""


@dataclass(frozen=True, slots=True)
class ProvidedCertificates:
    """A CA, certificate and key in PEM format, each with a name (such as its path) for messages."""

    ca: bytes
    cert: bytes
    key: bytes = field(repr=False)
    ca_name: str
    cert_name: str
    key_name: str


def faults(
    it: ProvidedCertificates, hosts: Sequence[str], now: datetime.datetime, *, peer: bool
) -> Iterator[Fault]:
    """Yield the reasons why members or clients would reject the certificate.

    Args:
        hosts: the hostnames and addresses that are used to connect to the member.
        now: the current time, timezone-aware.
        peer: whether it is a peer certificate, which is also used as a client certificate.
    """
    from cryptography import x509

    from etcdtui.providers.certs.parse import alternative_names, covers, trust_anchor

    ca, cert = it.ca_name, it.cert_name
    try:
        leaf, *intermediates = x509.load_pem_x509_certificates(it.cert)
        trusted = x509.load_pem_x509_certificates(it.ca)
        key_matches = _public_key(it.key) == leaf.public_key()
    except (ValueError, TypeError) as error:
        yield True, f"{cert}, {it.key_name}, {ca}: cannot be read: {sanitize(str(error), 120)}"
        return
    if not key_matches:
        yield True, f"{it.key_name}: this key does not belong to the certificate {cert}"
    yield from _validity_faults(cert, leaf, now)
    if (expiry := max(root.not_valid_after_utc for root in trusted)) <= now:
        yield True, f"{ca}: the CA expired on {expiry:%Y-%m-%d %H:%M} UTC"
    if trust_anchor([leaf, *intermediates], trusted) is None:
        yield True, f"{cert}: it was not issued by the CA in {ca}"
    names = alternative_names(leaf)
    for host in hosts:
        if not any(covers(name, host) for name in names):
            listed = ", ".join(map(sanitize, names)) or "no names"
            yield True, f"{cert}: it is not valid for {host}: its subjectAltName has {listed}"
    yield from _key_usage_faults(cert, leaf, peer=peer)


def _public_key(key: bytes) -> object:
    from cryptography.hazmat.primitives import serialization

    return serialization.load_pem_private_key(key, None).public_key()


def _validity_faults(cert: str, leaf: x509.Certificate, now: datetime.datetime) -> Iterator[tuple[bool, str]]:
    begins, ends = leaf.not_valid_before_utc, leaf.not_valid_after_utc
    if ends <= now:
        yield True, f"{cert}: it expired on {ends:%Y-%m-%d %H:%M} UTC"
    elif begins > now:
        yield True, f"{cert}: it is not valid before {begins:%Y-%m-%d %H:%M} UTC"
    elif ends - now < EXPIRY_WARNING_WINDOW:
        yield False, f"{cert}: it expires on {ends:%Y-%m-%d}"


def _key_usage_faults(cert: str, leaf: x509.Certificate, *, peer: bool) -> Iterator[tuple[bool, str]]:
    """Yield extendedKeyUsage problems. Peers and etcd's JSON gateway also use the certificate as a client."""
    from cryptography import x509
    from cryptography.x509.oid import ExtendedKeyUsageOID as Oid

    try:
        uses = set(leaf.extensions.get_extension_for_class(x509.ExtendedKeyUsage).value)
    except x509.ExtensionNotFound:
        return
    if Oid.ANY_EXTENDED_KEY_USAGE in uses:
        return
    if Oid.SERVER_AUTH not in uses:
        yield True, f"{cert}: it is not valid for servers (extendedKeyUsage serverAuth)"
    if Oid.CLIENT_AUTH not in uses:
        harm = "peers are also clients" if peer else "etcd's JSON gateway will not work"
        yield peer, f"{cert}: it is not valid for clients (extendedKeyUsage clientAuth): {harm}"


def files_of(given: ProvidedTls, member: MemberPlan) -> dict[str, Path]:
    """Map the names of a member's certificate files on the host to their local paths."""
    paths = {
        "server-ca.pem": given.ca,
        "server.pem": given.cert,
        "server-key.pem": given.key,
        "peer-ca.pem": given.peer_ca or given.ca,
        "peer.pem": given.peer_cert or given.cert,
        "peer-key.pem": given.peer_key or given.key,
    }
    return {name: Path(text.replace("{name}", member.name)).expanduser() for name, text in paths.items()}


def texts_of(given: ProvidedTls, member: MemberPlan) -> dict[str, str]:
    """Map the names of a member's certificate files on the host to their contents. Raises ProviderError."""
    out = {}
    for name, path in files_of(given, member).items():
        try:
            out[name] = clean_pem(read_user_file(path)).decode("ascii")
        except (OSError, UnicodeDecodeError) as error:
            why = error.strerror if isinstance(error, OSError) else "expected PEM text"
            raise ProviderError(f"{path}: {why}: the certificates of {member.name}") from None
    return out


def host_faults(boot: HostsBootstrap, member: MemberPlan, now: datetime.datetime) -> tuple[Fault, ...]:
    """Return the problems of a member's certificates, without duplicates.

    Args:
        now: see `faults`.
    """
    from etcdtui.model.bootstrap import Discovery

    files = files_of(boot.provided, member)
    # With DNS SRV discovery, the peer certificates must also be valid for the domain.
    domain = boot.discovery.domain.rstrip(".") if boot.discovery.by is Discovery.SRV else ""
    problems: list[Fault] = []
    for kind, more in (("server", ""), ("peer", domain)):
        ca, cert, key = (str(files[f"{kind}{end}.pem"]) for end in ("-ca", "", "-key"))
        try:
            read = load_tls(ca, cert, key)
        except UsageError as error:
            problems.append((True, error.message))
            continue
        certs = ProvidedCertificates(read.ca, read.cert, read.key, ca, cert, key)
        hosts = [member.dialed.strip("[]"), *([more] if more else [])]
        problems += faults(certs, hosts, now, peer=kind == "peer")
    return tuple(dict.fromkeys(problems))


def host_client_faults(boot: HostsBootstrap, client: bytes, now: datetime.datetime) -> tuple[str, ...]:
    """Return the reasons why members would reject etcdtui's client certificate.

    Args:
        client: the certificate in PEM format. Empty if there is none.
        now: see `faults`.
    """
    from etcdtui.model.bootstrap import Tls

    ca = Path(boot.provided.ca).expanduser()
    if boot.tls is not Tls.PROVIDED or not client or not ca.is_file():
        return ()
    from cryptography import x509

    from etcdtui.providers.certs.parse import trust_anchor

    try:
        leaf, *intermediates = x509.load_pem_x509_certificates(client)
        trusted = x509.load_pem_x509_certificates(clean_pem(read_user_file(ca)))
    except (OSError, ValueError):
        # `host_faults` reports a damaged CA file.
        return ()
    label = "tls: your own certificate"
    problems = [text for fatal, text in _validity_faults(label, leaf, now) if fatal]
    if trust_anchor([leaf, *intermediates], trusted) is None:
        problems.append(f"{label}: it was not issued by the CA in {ca}, which the members trust")
    return tuple(problems)
