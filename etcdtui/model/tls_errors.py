"""The errors of a TLS connection: their meaning, the side that is at fault, and the repair.

Sources: ``crypto/tls/alert.go`` and ``crypto/x509/verify.go`` of Go 1.26, and ``client/pkg/transport`` of
etcd 3.5 to 3.7. The rows also have the words of OpenSSL 3, BoringSSL and curl for the same errors.

One side of a failed connection is the *rejecter*, and the other is *rejected*. An alert is reported by the
rejected side, and any other error by the rejecter. The texts are templates with these fields:

- ``rejecter`` and ``rejected``: the two sides
- ``cert``: the certificate of the rejected side
- ``ca``: the CA file of the side that is repaired
- ``name``: the name or address that the certificate lacks
"""

import re
from enum import Enum, auto
from functools import lru_cache
from typing import NamedTuple


class Side(Enum):
    """The side that is at fault."""

    REPORTER = auto()
    """The side that logs or returns the error."""
    REMOTE = auto()
    EITHER = auto()
    """The two sides disagree, and the error does not show which one is right."""


class Hint(NamedTuple):
    """The advice for a client of etcd."""

    text: str = ""
    flags: str = ""
    """The flags with which etcdtui takes that advice."""


class Change(NamedTuple):
    """The step for a member whose peer connections fail."""

    step: str
    needs_restart: bool = False
    """etcd loads its certificate for each handshake, but its CA files and settings only at its start."""
    is_setting: bool = False


class Repair(NamedTuple):
    """A kind of remedy. A field is empty if there is none in that situation."""

    of_rejected: Change | None = None
    of_rejecter: Change | None = None
    client_is_rejected: Hint = Hint()
    server_is_rejected: Hint = Hint()
    is_about_certificate: bool = True


class TlsError(NamedTuple):
    pattern: str
    meaning: str
    fault: Side
    repair: Repair
    is_alert: bool = False


def _setting(step: str) -> Change:
    return Change(step, needs_restart=True, is_setting=True)


_CERT = "--cert, --key"
_SEE_LOG = "etcd logs the reason as `rejected connection`"
_PROTOCOLS = "tls-min-version, tls-max-version and cipher-suites"
_SAME_PROTOCOL = Hint(f"use a TLS version and a cipher suite that etcd's {_PROTOCOLS} allow")
_AS_OTHERS = _setting(f"make {_PROTOCOLS} agree with the other members")
_SAME_SCHEME = _setting("give listen-peer-urls the scheme of the peer URL in the member list")

NO_REPAIR = Repair(is_about_certificate=False)
TRUST = Repair(
    Change(
        "replace {cert} and its private key with a pair from the CA that {rejecter} trusts, "
        "and have that CA in {ca}",
        needs_restart=True,
    ),
    Change("add the CA that issued the certificate of {rejected} to {ca}", needs_restart=True),
    Hint("give a client certificate from a CA in etcd's trusted-ca-file", _CERT),
    Hint("give the CA of the cluster", "--cacert"),
)
RENEW = Repair(
    Change("renew {cert} or its CA; if their dates are valid, correct the clock of {rejecter}"),
    client_is_rejected=Hint("renew the client certificate; if its dates are valid, correct etcd's clock"),
    server_is_rejected=Hint("renew the expired certificate; if its dates are valid, correct the clock"),
)
ADD_NAME = Repair(
    Change("reissue {cert} with its current names and {name}"),
    server_is_rejected=Hint("set a name that is in the certificate", "--server-name"),
)
ADD_USAGE = Repair(
    Change("reissue {cert} with the usages serverAuth and clientAuth, from a CA that allows both"),
    client_is_rejected=Hint("give a client certificate with the usage clientAuth", _CERT),
    server_is_rejected=Hint("reissue etcd's certificate with the usage serverAuth"),
)
REISSUE = Repair(
    Change("reissue {cert}, or the CA certificate above it, without that defect"),
    client_is_rejected=Hint("give a client certificate without that defect", _CERT),
    server_is_rejected=Hint("reissue etcd's certificate, or the CA certificate above it"),
)
REPLACE_REVOKED = Repair(
    Change("replace {cert} and its private key with a new pair"),
    client_is_rejected=Hint("give a client certificate that client-crl-file does not revoke", _CERT),
    server_is_rejected=Hint("replace etcd's certificate and its key with a new pair"),
)
ALLOW = Repair(
    Change("reissue {cert} with a name in the peer-cert-allowed-cn or -hostname of {rejecter}"),
    _setting("make peer-cert-allowed-cn or peer-cert-allowed-hostname match the certificate of {rejected}"),
    Hint("give a client certificate with a name in etcd's client-cert-allowed-hostname", _CERT),
)
PRESENT = Repair(
    _setting("set peer-cert-file and peer-key-file to a pair from the CA that {rejecter} trusts"),
    client_is_rejected=Hint("give a client certificate and its key", _CERT),
)
MATCH_PROTOCOL = Repair(
    _AS_OTHERS,
    _AS_OTHERS,
    _SAME_PROTOCOL,
    _SAME_PROTOCOL,
    is_about_certificate=False,
)
MATCH_SCHEME = Repair(
    of_rejected=_SAME_SCHEME,
    of_rejecter=_SAME_SCHEME,
    client_is_rejected=Hint("use https:// for etcd"),
    server_is_rejected=Hint("use http:// for it"),
    is_about_certificate=False,
)
CHECK_CERTIFICATE = Repair(
    client_is_rejected=Hint(f"check the client certificate; {_SEE_LOG}"),
    server_is_rejected=Hint("check the CA and the server name"),
)
CHECK_HANDSHAKE = Repair(
    client_is_rejected=Hint(f"check the client certificate and the TLS version; {_SEE_LOG}"),
    server_is_rejected=Hint("check the TLS version, and the key type of etcd's certificate"),
    is_about_certificate=False,
)
CHECK_KEY_PAIR = Repair(
    client_is_rejected=Hint(f"check etcd's certificate and key files; {_SEE_LOG}"), is_about_certificate=False
)


def _alert(go: str, openssl: str, meaning: str, fault: Side, repair: Repair = NO_REPAIR) -> TlsError:
    """Match Go's text, and OpenSSL's name as in ``TLSV1_ALERT_UNKNOWN_CA`` or ``tlsv1 alert unknown ca``."""
    name = openssl.replace("_", "[ _]")
    pattern = rf"(?i)(?:remote error: tls: {go}|(?:alert|tlsv1)[ _]{name})(?![ _](?:authority|status|hash))"
    return TlsError(pattern, meaning, fault, repair, is_alert=True)


_REPORTER, _REMOTE, _EITHER = Side
_DAMAGED = "{rejecter} has received a damaged or unexpected TLS message"
_UNUSED = "{rejecter} wants a TLS feature that etcd does not use"
_NO_PROTOCOL = "{rejecter} and {rejected} share no TLS version or cipher suite"

EXPIRED = TlsError("certificate has expired or is not yet valid", "{cert} has expired or is not yet valid",
                   _REMOTE, RENEW)  # fmt: skip
UNKNOWN_CA = TlsError("unknown authority", "{rejecter} does not trust the CA of {cert}", _EITHER, TRUST)
NO_CERTIFICATE = _alert("certificate required", "(?:CERTIFICATE_REQUIRED|NO_CERTIFICATE)",
                        "{rejecter} requires a trusted client certificate", _REPORTER, PRESENT)  # fmt: skip
TLS_ERRORS = (
    # The first match wins. Go quotes the defects of a chain inside "signed by unknown authority".
    TlsError("x509: cannot verify signature: (insecure algorithm|algorithm unimplemented)|digest algorithm "
             "too weak", "{cert} is signed with an algorithm that {rejecter} refuses", _REMOTE, REISSUE),
    TlsError("not authorized to sign other certificates|parent certificate cannot sign|invalid CA cert",
             "{cert} is signed by a certificate that is not a CA", _REMOTE, REISSUE),
    TlsError("not authorized to sign for this name|issuer has name constraints|subtree violation",
             "{cert} violates the name constraints of its CA", _REMOTE, REISSUE),
    TlsError("too many intermediates for path length|path length constraint exceeded|signature check "
             "attempts limit", "the chain of {cert} is too long", _REMOTE, REISSUE),
    TlsError("issuer name does not match subject|x509: no valid chains built|empty chain when appending",
             "{cert} has no valid chain to its CA", _REMOTE, REISSUE),
    TlsError("unhandled critical extension", "{cert} has an unknown critical extension", _REMOTE, REISSUE),
    TlsError(r"tls: failed to parse (client )?certificate|x509: missing ASN\.1 contents",
             "{rejecter} cannot parse {cert}", _REMOTE, REISSUE),
    TlsError("certificate containing RSA key larger than", "the key of {cert} is too large for {rejecter}",
             _REMOTE, REISSUE),
    TlsError("incompatible key usage|not authorized for an extended key usage|(unsupported|unsuitable) "
             "certificate purpose", "{cert} or its CA lacks a key usage", _REMOTE, ADD_USAGE),
    EXPIRED,
    TlsError("certificate has expired", "{cert} has expired", _REMOTE, RENEW),
    TlsError("certificate is not yet valid", "the validity of {cert} has not begun", _REMOTE, RENEW),
    UNKNOWN_CA,
    TlsError("unable to get local issuer|self.signed certificate|certificate signature failure",
             "{cert} is signed by an unknown CA", _EITHER, TRUST),
    TlsError("failed to load system roots", "{rejecter} has no CA at all", _REPORTER, TRUST),
    TlsError("relies on legacy Common Name", "{cert} has no subject alternative names", _REMOTE, ADD_NAME),
    TlsError(r"certificate is valid for .*(?:, not|but none matched) (?P<a>[\w.:-]+)"
             r"|(?:cannot validate certificate for|but wanted to match) (?P<b>[\w.:-]+)"
             r'|"(?P<c>[\w.:%-]+)\\?" does not match any of DNSNames'
             r"|not in peer certificate|subject name.* match(es)? target"
             r"|[Hh]ostname ([Vv]erification|mismatch)|IP address mismatch",
             "{cert} is for another name", _REMOTE, ADD_NAME),
    TlsError("x509: unknown error|CERTIFICATE_VERIFY_FAILED|certificate verify failed",
             "{cert} cannot be verified", _EITHER, CHECK_CERTIFICATE),

    # etcd's own checks, and those of Go's handshake.
    TlsError(r"certificate serial \w+ revoked", "{cert} is revoked by the CRL of {rejecter}",
             _REMOTE, REPLACE_REVOKED),
    TlsError("client certificate authentication failed", "{rejecter} does not allow the name in {cert}",
             _EITHER, ALLOW),
    TlsError("client didn't provide a certificate", "{rejected} presents no certificate", _REMOTE, PRESENT),
    TlsError("first record does not look like a TLS handshake|HTTP response to HTTPS client"
             "|WRONG_VERSION_NUMBER|wrong version number|PACKET_LENGTH_TOO_LONG|HTTP_REQUEST",
             "{rejected} does not speak TLS", _EITHER, MATCH_SCHEME),
    TlsError("offered only unsupported versions|selected unsupported protocol version|unsupported SSLv2"
             "|no (cipher suite|key exchanges|ECDHE curve) supported by both|chose an unconfigured cipher",
             _NO_PROTOCOL, _EITHER, MATCH_PROTOCOL),
    TlsError("peer doesn't support any of the certificate's signature algorithms",
             "{rejected} does not support the key type of {rejecter}", _EITHER, NO_REPAIR),
    # With TLS 1.3, OpenSSL does not encrypt its alert about the server's certificate, so Go cannot read it.
    TlsError("local error: tls: bad record MAC", "{rejecter} breaks off, probably because it rejects {cert}",
             _EITHER, CHECK_CERTIFICATE, is_alert=True),

    # The alerts, by number.
    _alert("close notify", "CLOSE_NOTIFY", "{rejecter} has closed the connection", _EITHER),
    _alert("unexpected message", "UNEXPECTED_MESSAGE", _DAMAGED, _EITHER),
    _alert("bad record MAC", "BAD_RECORD_MAC", _DAMAGED, _EITHER),
    _alert("decryption failed", "DECRYPTION_FAILED", _DAMAGED, _EITHER),
    _alert("record overflow", "RECORD_OVERFLOW", _DAMAGED, _EITHER),
    _alert("decompression failure", "DECOMPRESSION_FAILURE", _DAMAGED, _EITHER),
    _alert("handshake failure", "HANDSHAKE_FAILURE", "{rejecter} refuses the handshake",
           _EITHER, CHECK_HANDSHAKE),
    # A Go client sends this alert for any defect, and so does a server that was built before Go 1.21.
    _alert("bad certificate", "BAD_CERTIFICATE", "{rejecter} rejects {cert}", _EITHER, CHECK_CERTIFICATE),
    _alert("unsupported certificate", "UNSUPPORTED_CERTIFICATE",
           "{rejecter} rejects the key type or the usage of {cert}", _REPORTER, CHECK_CERTIFICATE),
    _alert("revoked certificate", "CERTIFICATE_REVOKED", "{cert} is revoked", _REPORTER, REPLACE_REVOKED),
    _alert("expired certificate", "CERTIFICATE_EXPIRED", "{rejecter} rejects the dates of {cert}",
           _REPORTER, RENEW),
    _alert("unknown certificate", "CERTIFICATE_UNKNOWN", "{rejecter} rejects {cert}",
           _EITHER, CHECK_CERTIFICATE),
    _alert("illegal parameter", "ILLEGAL_PARAMETER", _DAMAGED, _EITHER),
    _alert("unknown certificate authority", "UNKNOWN_CA", "{rejecter} does not trust the CA of {cert}",
           _EITHER, TRUST),
    _alert("access denied", "ACCESS_DENIED", "{rejecter} denies access to {rejected}", _EITHER),
    _alert("error decoding message", "DECODE_ERROR", _DAMAGED, _EITHER),
    _alert("error decrypting message", "DECRYPT_ERROR", "{rejecter} cannot verify a signature of {rejected}",
           _EITHER, CHECK_CERTIFICATE),
    _alert("export restriction", "EXPORT_RESTRICTION", _UNUSED, _REMOTE),
    _alert("protocol version not supported", "PROTOCOL_VERSION", _NO_PROTOCOL, _EITHER, MATCH_PROTOCOL),
    _alert("insufficient security level", "INSUFFICIENT_SECURITY", _NO_PROTOCOL, _EITHER, MATCH_PROTOCOL),
    _alert("internal error", "INTERNAL_ERROR", "{rejecter} has an internal TLS error",
           _REMOTE, CHECK_KEY_PAIR),
    _alert("inappropriate fallback", "INAPPROPRIATE_FALLBACK",
           "{rejected} has retried with an older TLS version", _REPORTER),
    _alert("user canceled", "USER_CANCELLED", "{rejecter} has canceled the handshake", _REMOTE),
    _alert("no renegotiation", "NO_RENEGOTIATION", "{rejecter} refuses to renegotiate", _REPORTER),
    _alert("missing extension", "MISSING_EXTENSION", "{rejecter} needs another TLS extension", _EITHER),
    _alert("unsupported extension", "UNSUPPORTED_EXTENSION", "{rejecter} refuses a TLS extension", _EITHER),
    _alert("certificate unobtainable", "CERTIFICATE_UNOBTAINABLE", _UNUSED, _REMOTE),
    _alert("unrecognized name", "UNRECOGNIZED_NAME", "{rejecter} has no certificate for that name", _EITHER),
    _alert("bad certificate status response", "BAD_CERTIFICATE_STATUS_RESPONSE", _UNUSED, _REMOTE),
    _alert("bad certificate hash value", "BAD_CERTIFICATE_HASH_VALUE", _UNUSED, _REMOTE),
    _alert("unknown PSK identity", "UNKNOWN_PSK_IDENTITY", _UNUSED, _REMOTE),
    NO_CERTIFICATE,
    _alert("no application protocol", "NO_APPLICATION_PROTOCOL",
           "{rejecter} and {rejected} share no application protocol (ALPN)", _EITHER),
    _alert("encrypted client hello required", "ECH_REQUIRED", _UNUSED, _REMOTE),
)  # fmt: skip


@lru_cache(maxsize=256)
def recognize(text: str) -> TlsError | None:
    """Return the row for the error of etcd, gRPC, OpenSSL or curl."""
    return next((error for error in TLS_ERRORS if re.search(error.pattern, text)), None)


def missing_name(error: TlsError, text: str) -> str:
    """Return the name or address that a certificate lacks, if the error has it."""
    match = re.search(error.pattern, text)
    return "".join(match.groupdict("").values()) if match else ""


def client_hint(error: TlsError, *, is_reported_by_client: bool) -> Hint:
    """Return the advice for a connection between etcd and a client."""
    is_client_rejected = error.is_alert == is_reported_by_client
    return error.repair.client_is_rejected if is_client_rejected else error.repair.server_is_rejected


def describe(error: TlsError, reporter: str, remote: str) -> str:
    """Return the meaning of an error, with the names of both sides."""
    rejecter, rejected = (remote, reporter) if error.is_alert else (reporter, remote)
    return error.meaning.format(rejecter=rejecter, rejected=rejected, cert=f"the certificate of {rejected}")


def sentence(error: TlsError, reporter: str, remote: str) -> str:
    """Like `describe`, as a sentence. The name of a member keeps its case."""
    return re.sub("^th(e|at) ", r"Th\1 ", describe(error, reporter, remote)) + "."
