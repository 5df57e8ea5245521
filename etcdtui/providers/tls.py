"""Reads and checks the certificates that the operator provides."""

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
    """Return the PEM blocks of a file, as every TLS library reads them; the file itself if it has none.

    Editors and web pages leave marks, comments in any encoding, indentation and no-break spaces, for which
    the libraries miss a block, or refuse the file.
    """
    text = decode_text(data).replace("\N{NO-BREAK SPACE}", " ")
    blocks = [block.group().splitlines() for block in _BLOCK.finditer(text)]
    lines = (line.strip() for block in blocks for line in block)
    return "".join(f"{line}\n" for line in lines).encode("ascii", "replace") or data


def load_tls(ca: str = "", cert: str = "", key: str = "", server_name: str = "") -> ClientTls:
    """Read the files and check that they match. An empty path means that there is no such file.

    Everything is checked here, because gRPC only reports that the handshake failed.

    Args:
        ca: file of trusted CA certificates; empty for the system's.
        cert: file of the client certificate; needs `key`.
        key: file of its private key, not encrypted.
        server_name: name to check in the server's certificate instead of the one dialed.

    Raises UsageError: a file is missing, unreadable or of another kind.
    """
    if bool(cert) != bool(key):
        given, absent = (cert, "key") if cert else (key, "certificate")
        raise UsageError(
            f"{given}: the client {absent} that belongs to it is missing", "give both --cert and --key"
        )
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
    """Return a context for HTTPS that trusts the same servers as kubectl, curl and gRPC.

    Python's default rejects CAs that lack extensions of RFC 5280 (since 3.13) or are signed by another CA
    (before 3.13).

    Args:
        ca: file of trusted CA certificates.
        data: such certificates as PEM; without either the system's are trusted.
        verify: whether the server's certificate is checked at all.

    Raises OSError: the file cannot be read, or holds no certificates.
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
        read.show_in(ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))
    except ssl.SSLError as error:
        if error.reason == "KEY_VALUES_MISMATCH":
            raise UsageError(f"{key}: this key does not belong to the certificate {cert}") from None
        raise UsageError(f"{cert}, {key}: damaged certificate or key: {_reason(error)}") from None
    except OSError as error:
        raise UsageError(f"{cert}, {key}: {error.strerror}") from None


def _reason(error: ssl.SSLError) -> str:
    return (error.reason or "not readable").lower().replace("_", " ")


SOON = datetime.timedelta(days=30)
"""Certificates that expire within that time are reported."""
Fault = tuple[bool, str]
"""A problem: whether it prevents the bootstrap, and its description."""


@dataclass(frozen=True, slots=True)
class ProvidedCertificates:
    """A CA, a certificate and its key, PEM, with their names for messages, such as paths."""

    ca: bytes
    cert: bytes
    key: bytes = field(repr=False)
    ca_name: str
    cert_name: str
    key_name: str


def faults(
    it: ProvidedCertificates, hosts: Sequence[str], now: datetime.datetime, *, peer: bool
) -> Iterator[Fault]:
    """Yield why members and clients would reject the certificate.

    Args:
        hosts: names and addresses by which the member is dialed.
        now: the current time, with its time zone.
        peer: whether it is a peer certificate, which is also used as a client.
    """
    from cryptography import x509

    from etcdtui.providers.certificates import alternative_names, covers, trust_anchor

    ca, cert = it.ca_name, it.cert_name
    try:
        leaf, *between = x509.load_pem_x509_certificates(it.cert)
        trusted = x509.load_pem_x509_certificates(it.ca)
        fits = _public(it.key) == leaf.public_key()
    except (ValueError, TypeError) as error:
        yield True, f"{cert}, {it.key_name}, {ca}: cannot be read: {sanitize(str(error), 120)}"
        return
    if not fits:
        yield True, f"{it.key_name}: this key does not belong to the certificate {cert}"
    yield from _dates(cert, leaf, now)
    if (ends := max(each.not_valid_after_utc for each in trusted)) <= now:
        yield True, f"{ca}: the CA expired on {ends:%Y-%m-%d %H:%M} UTC"
    if trust_anchor([leaf, *between], trusted) is None:
        yield True, f"{cert}: the CA in {ca} has not issued it"
    names = alternative_names(leaf)
    for host in hosts:
        if not any(covers(name, host) for name in names):
            found = ", ".join(map(sanitize, names)) or "no names"
            yield True, f"{cert}: it is not valid for {host}: its subjectAltName has {found}"
    yield from _uses(cert, leaf, peer=peer)


def _public(key: bytes) -> object:
    from cryptography.hazmat.primitives import serialization

    return serialization.load_pem_private_key(key, None).public_key()


def _dates(cert: str, leaf: x509.Certificate, now: datetime.datetime) -> Iterator[tuple[bool, str]]:
    begins, ends = leaf.not_valid_before_utc, leaf.not_valid_after_utc
    if ends <= now:
        yield True, f"{cert}: it expired on {ends:%Y-%m-%d %H:%M} UTC"
    elif begins > now:
        yield True, f"{cert}: it is not valid before {begins:%Y-%m-%d %H:%M} UTC"
    elif ends - now < SOON:
        yield False, f"{cert}: it expires on {ends:%Y-%m-%d}"


def _uses(cert: str, leaf: x509.Certificate, *, peer: bool) -> Iterator[tuple[bool, str]]:
    """Yield problems of the certificate's usages: peers and etcd's JSON gateway use it as clients, too."""
    from cryptography import x509
    from cryptography.x509.oid import ExtendedKeyUsageOID as Oid

    try:
        uses = set(leaf.extensions.get_extension_for_class(x509.ExtendedKeyUsage).value)
    except x509.ExtensionNotFound:
        return
    if Oid.ANY_EXTENDED_KEY_USAGE in uses:
        return
    if Oid.SERVER_AUTH not in uses:
        yield True, f"{cert}: it is not for servers (extendedKeyUsage serverAuth)"
    if Oid.CLIENT_AUTH not in uses:
        harm = "peers are also clients" if peer else "etcd's JSON gateway will not work"
        yield peer, f"{cert}: it is not for clients (extendedKeyUsage clientAuth): {harm}"


def files_of(given: ProvidedTls, member: MemberPlan) -> dict[str, Path]:
    """Return the paths of a member's certificate files on this machine, by their names on the host."""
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
    """Return the content of these files, by their names on the host. Raises ProviderError."""
    out = {}
    for name, path in files_of(given, member).items():
        try:
            out[name] = clean_pem(read_user_file(path)).decode("ascii")
        except (OSError, UnicodeDecodeError) as error:
            why = error.strerror if isinstance(error, OSError) else "expected PEM text"
            raise ProviderError(f"{path}: {why}: the certificates of {member.name}") from None
    return out


def host_faults(boot: HostsBootstrap, member: MemberPlan, now: datetime.datetime) -> tuple[Fault, ...]:
    """Return the problems of a member's certificates, each once.

    Args:
        now: as in `faults`.
    """
    from etcdtui.model.bootstrap import Discovery

    files = files_of(boot.provided, member)
    # Members that discover each other by SRV records require the domain in the peer certificates.
    domain = boot.discovery.domain.rstrip(".") if boot.discovery.by is Discovery.SRV else ""
    found: list[Fault] = []
    for kind, more in (("server", ""), ("peer", domain)):
        ca, cert, key = (str(files[f"{kind}{end}.pem"]) for end in ("-ca", "", "-key"))
        try:
            read = load_tls(ca, cert, key)
        except UsageError as error:
            found.append((True, error.message))
            continue
        it = ProvidedCertificates(read.ca, read.cert, read.key, ca, cert, key)
        hosts = [member.dialed.strip("[]"), *([more] if more else [])]
        found += faults(it, hosts, now, peer=kind == "peer")
    return tuple(dict.fromkeys(found))


def host_client_faults(boot: HostsBootstrap, client: bytes, now: datetime.datetime) -> tuple[str, ...]:
    """Return why members would reject the console's own certificate.

    Args:
        client: PEM; empty for none.
        now: as in `faults`.
    """
    from etcdtui.model.bootstrap import Tls

    ca = Path(boot.provided.ca).expanduser()
    if boot.tls is not Tls.PROVIDED or not client or not ca.is_file():
        return ()
    from cryptography import x509

    from etcdtui.providers.certificates import trust_anchor

    try:
        leaf, *between = x509.load_pem_x509_certificates(client)
        trusted = x509.load_pem_x509_certificates(clean_pem(read_user_file(ca)))
    except (OSError, ValueError):
        # `host_faults` reports a damaged CA file.
        return ()
    what = "tls: your own certificate"
    found = [text for forbids, text in _dates(what, leaf, now) if forbids]
    if trust_anchor([leaf, *between], trusted) is None:
        found.append(f"{what}: the CA in {ca}, which the members trust, has not issued it")
    return tuple(found)
