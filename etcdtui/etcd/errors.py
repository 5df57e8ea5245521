"""Translates etcd errors, gRPC errors and etcd log messages into explanations with hints.

This module does not import gRPC. Status codes are passed by name and details as text, so that etcdctl's
output can be explained too. The etcd strings come from ``api/v3rpc/rpctypes/error.go`` and etcd's log.
"""

import re
from dataclasses import dataclass
from urllib.parse import urlsplit

from etcdtui.errors import (
    CertificateRefused,
    ConnectionRefused,
    DeadlineExceeded,
    EtcdError,
    LoginRefused,
    NoToken,
    NotPermitted,
    ProviderError,
    Refused,
    TlsFailed,
    Unreachable,
)
from etcdtui.etcd.access import Target
from etcdtui.model import tls_errors
from etcdtui.model.text import sanitize
from etcdtui.model.tls_errors import Hint


@dataclass(frozen=True, slots=True)
class Explanation:
    text: str
    """The substring that identifies the error."""
    meaning: str
    hint: str = ""
    error: type[EtcdError] = Refused


_MOUNT_OR_REPLACE = (
    "check that its data disk is mounted; if its data is gone and the others have a quorum, replace it"
)
_EXPLANATIONS: tuple[Explanation, ...] = (
    # Authentication and authorization.
    Explanation(
        "permission denied",
        "the user lacks the permission for this request",
        "use root or a user whose role allows it",
        NotPermitted,
    ),
    Explanation(
        "user name is empty",
        "authentication is enabled and no user was given",
        "specify a user and password with --user",
        NotPermitted,
    ),
    Explanation(
        "user name not found",
        "the user does not exist; without a password, it is the common name of the client certificate",
        "use root or a user whose role allows it",
        NotPermitted,
    ),
    Explanation(
        "invalid auth token",
        "the token has expired or the member that issued it was restarted",
        "try again; a new token is fetched",
        NotPermitted,
    ),
    Explanation(
        "revision of auth store is old",
        "users or roles were changed after the token was issued",
        "try again; a new token is fetched",
        NotPermitted,
    ),
    Explanation(
        "auth: revision in header is old",
        "users or roles were changed after the token was issued",
        "try again; a new token is fetched",
        NotPermitted,
    ),
    Explanation(
        "authentication failed, invalid user ID or password",
        "wrong user name or password",
        "check the user and the password",
        LoginRefused,
    ),
    Explanation(
        "authentication is not enabled",
        "a user was given, but this cluster has no authentication enabled",
        "omit the user and password, or enable authentication",
    ),
    # Quorum and leadership.
    Explanation(
        "no leader",
        "this member has no leader: an election is in progress, or there is no quorum",
        "wait for the election, or restart voters until there is a quorum",
    ),
    Explanation(
        "leader changed",
        "the leader changed during the request",
        "check the cluster status, then try again",
    ),
    Explanation(
        "not leader",
        "this member is not the leader, and only the leader can handle this request",
        "send it to the leader",
    ),
    Explanation(
        "possibly due to previous leader failure",
        "not committed in time: the leader failed during the request",
        "wait for the election; a change may or may not have happened",
    ),
    Explanation(
        "possibly due to connection lost",
        "not committed in time: the member lost the connection to its peers",
        "check the network between the members; a change may or may not have happened",
    ),
    Explanation(
        "waiting for the applied index took too long",
        "the member is too slow to apply committed entries",
        "check its disk and its load",
    ),
    Explanation(
        "request timed out",
        "not committed in time: too few voters, a slow disk or a slow network",
        "check the quorum and the disks; a change may or may not have happened",
    ),
    Explanation(
        "too many requests",
        "the member has more than 5000 committed entries that are not applied yet",
        "lower the load, and check its disk",
    ),
    Explanation(
        "server stopped", "the member is shutting down", "wait until it is back, or use another member"
    ),
    # The store.
    Explanation(
        "database space exceeded",
        "the database reached its quota (alarm NOSPACE): writes are refused",
        "compact, defragment every member, then disarm the alarm",
    ),
    Explanation(
        "corrupt cluster",
        "members disagree about the data (alarm CORRUPT): etcd has stopped serving requests",
        "find the member whose hash differs, replace it, then disarm the alarm",
    ),
    Explanation(
        "required revision has been compacted", "that revision has been compacted", "use a newer revision"
    ),
    Explanation(
        "required revision is a future revision",
        "that revision does not exist yet",
        "use the current revision or an older one",
    ),
    Explanation("requested lease not found", "the lease has expired or was revoked", "grant a new one"),
    Explanation(
        "request is too large", "the request is larger than --max-request-bytes", "send a smaller request"
    ),
    # Members.
    Explanation(
        "not enough started members",
        "the new cluster could not keep a quorum of started members",
        "start the unstarted members, or remove them",
    ),
    Explanation(
        "unhealthy cluster",
        "the leader has not been connected to enough members for the last 5 s",
        "remove a dead member first; after a restart wait 5 s",
    ),
    Explanation(
        "which is in sync with leader",
        "the learner has not caught up with the leader yet",
        "wait until its index is close to the leader's, then promote again",
    ),
    Explanation(
        "can only promote a learner member",
        "that member is a voter already",
        "read the member list again",
    ),
    Explanation(
        "too many learner members",
        "the cluster has as many learners as it allows (one by default)",
        "promote or remove the existing learner",
    ),
    Explanation(
        "member not found", "no member has that ID, it may have been removed", "read the member list again"
    ),
    Explanation(
        "Peer URLs already exists", "a member with one of these peer URLs exists", "use another peer URL"
    ),
    Explanation("given member URLs are invalid", "a peer URL is not valid", "write it as http://host:2380"),
    Explanation(
        "bad leader transferee",
        "leadership can only be transferred to a connected voter",
        "choose a healthy voter",
    ),
    Explanation(
        "rpc not supported for learner",
        "this member is a learner: it serves neither linearizable reads nor writes",
        "send the request to a voter",
    ),
    Explanation(
        "not capable",
        "the cluster's version is too old for this request while some members run an older version",
        "finish the upgrade of all members",
    ),
    # Log messages of a member that cannot start or join.
    Explanation(
        "cluster ID mismatch",
        "the member belongs to another cluster: its initial members or token differ",
        "compare --initial-cluster and --initial-cluster-token; both sides log this, so keep all data",
    ),
    Explanation(
        "has already been bootstrapped",
        "the member lost its data and the cluster still lists its old ID",
        _MOUNT_OR_REPLACE,
    ),
    Explanation(
        "permanently removed from the cluster",
        "this member was removed, and its data directory cannot be used again",
        "if the others have a quorum, move the data directory away and add it as a new member",
    ),
    Explanation(
        "could not retrieve cluster information from the given URLs",
        "it has no data and no other member to join: its data was lost",
        _MOUNT_OR_REPLACE,
    ),
    Explanation(
        "member count is unequal",
        "--initial-cluster does not list the members the cluster has",
        "set --initial-cluster to exactly the members in the member list",
    ),
    Explanation(
        "unmatched member while checking PeerURLs",
        "--initial-cluster has a peer URL that no member has",
        "give the peer URLs exactly as in the member list",
    ),
)


def explanation(text: str) -> Explanation | None:
    """Return the explanation of an etcd error or log line, or None if it is not recognized."""
    return next((known for known in _EXPLANATIONS if known.text in text), None)


NO_ANSWER = "no answer within {timeout:g} s: frozen, overloaded or cut off"
NOT_LOGGED_IN = "no token for the user within {timeout:g} s: there is no quorum, or it is overloaded"


CLOSED_AFTER_HANDSHAKE = "Unwrap failed|failed to connect.*Delayed close due to in-progress write"
"""TLS 1.3 rejects a client after the handshake. gRPC then reads the alert, or first fails to write."""
_CLOSED_AT_ONCE = r"failed to connect.*([Ss]ocket closed|[Cc]onnection reset|reset by peer)"
_GRPC_TLS: tuple[tuple[str, str, str], ...] = (
    # gRPC's own failures, which name no TLS error. Each entry is (pattern in the details, message, hint).
    (r"Handshake read failed", "{host} closed the connection during the handshake",
     "if it does not speak TLS, use http:// for it"),
    (r"[Ss][Ss][Ll] handshake|SSL_ERROR|TLS handshake|[Hh]andshak", "handshake with {host}",
     "check CA, client certificate and server name"),
)  # fmt: skip
_REFUSED = r"[Cc]onnection refused|ECONNREFUSED"
_CONNECTING: tuple[tuple[str, str, str], ...] = (
    (_REFUSED, "connection refused: nothing listens on {host}", ""),
    (r"No such file or directory", "the tunnel to {host} does not exist", ""),
    (r"parse port|parsing port", "{host} is not host:port", "check the endpoint"),
    (r"errors resolving|DNS resolution|Name or service not known|Domain name not found|[Nn]ame resolution",
     "the host name of {host} cannot be resolved", "check the name and the DNS"),
    (r"No route to host|Network is unreachable|Host is down", "no route to {host}", "check the network"),
    (r"http1\.x|parsing HTTP/2", "{host} speaks HTTP/1, not etcd's gRPC", "check the port"),
    (r"SETTINGS frame", "{host} accepts connections but does not answer", ""),
    (r"[Kk]eepalive|ping timeout", "the connection to {host} timed out", ""),
    (r"[Cc]onnection timed out|timed out|[Tt]imeout|FD [Ss]hutdown|deadline",
     "timed out connecting to {host}", "check address, firewall and network"),
    (r"[Cc]hannel closed", "the connection to {host} was closed by etcdtui", ""),
    (_CLOSED_AT_ONCE, "{host} closes every connection at once", "if it speaks TLS, use https:// for it"),
    (r"[Cc]onnection reset|ECONNRESET|reset by peer|[Bb]roken pipe|EPIPE", "connection reset by {host}", ""),
    (r"[Ss]ocket closed|GOAWAY|EOF|End of file|closed|[Cc]onnection dropped|Peer closed",
     "connection closed by {host}", ""),
)  # fmt: skip


def _tls_error(details: str, target: Target) -> TlsFailed | None:
    host = _host(target)
    has_certificate = target.tls is not None and bool(target.tls.cert)
    is_tls = target.tls is not None or target.url.startswith("https:")

    def failure(kind: type[TlsFailed], reason: str, hint: Hint) -> TlsFailed:
        return kind(f"TLS failed: {reason}", ": ".join(filter(None, hint)), details)

    if error := tls_errors.recognize(details):
        if error.is_alert and error.repair.is_about_certificate and not has_certificate:
            error = tls_errors.NO_CERTIFICATE
        kind = CertificateRefused if error.repair.is_about_certificate else TlsFailed
        hint = tls_errors.client_hint(error, is_reported_by_client=True)
        return failure(kind, tls_errors.describe(error, "etcdtui", host), hint)
    if "create security handshaker" in details:
        reason = f"the CA, certificate or key given for {host} cannot be used"
        hint = Hint("check that all files are PEM and that the key matches the certificate")
        return failure(CertificateRefused, reason, hint)
    for pattern, reason, text in _GRPC_TLS:
        if re.search(pattern, details) and not re.search(CLOSED_AFTER_HANDSHAKE, details):
            return failure(TlsFailed, reason.format(host=host), Hint(text))
    # etcd checks its CRL after the handshake, and then sends no alert.
    is_closed = target.tls is not None and re.search(_CLOSED_AT_ONCE, details)
    if not (is_closed or (is_tls and re.search(CLOSED_AFTER_HANDSHAKE, details))):
        return None
    guess, repair = "require a trusted client certificate", tls_errors.PRESENT
    if has_certificate:
        guess, repair = "reject the client certificate, for example as revoked", tls_errors.CHECK_CERTIFICATE
    reason = f"{host} closed the connection after the handshake: it may {guess}"
    return failure(CertificateRefused, reason, repair.client_is_rejected)


def needs_other_tls_files(error: EtcdError) -> bool:
    """Return whether another CA or client certificate may solve an error."""
    known = tls_errors.recognize(error.details)
    if known is None:
        return isinstance(error, CertificateRefused) and bool(
            re.search(CLOSED_AFTER_HANDSHAKE, error.details)
        )
    return isinstance(error, CertificateRefused) and (known.is_alert or known.repair is tls_errors.TRUST)


def _connection_error(details: str, target: Target) -> EtcdError | None:
    if error := _tls_error(details, target):
        return error
    host = _host(target)
    for pattern, reason, hint in _CONNECTING:
        if re.search(pattern, details):
            kind = ConnectionRefused if pattern is _REFUSED else Unreachable
            return kind(reason.format(host=host), hint, details)
    return None


def _host(target: Target) -> str:
    """Return the ``host:port`` that the operator knows the endpoint by, never the tunnel's socket."""
    return sanitize(urlsplit(target.url).netloc if "//" in target.url else target.url) or target.address


_ETCD_PREFIXES = ("etcdserver:", "auth:", "mvcc:", "raft:")
_RESPONSE_TOO_LARGE = "message larger than max"
_CANCELLED = "RST_STREAM with error code 8"
"""gRPC reports this if the deadline expires on the server slightly before it does on the client."""


def explain(code: str, details: str, target: Target, timeout: float) -> EtcdError:
    """Convert a failed gRPC request to an EtcdError.

    gRPC returns UNAVAILABLE both for a dead connection and for some etcd errors, such as ``no leader``. etcd
    errors are recognized by their prefix and do not mean that the endpoint is down.

    Args:
        code: name of the gRPC status code, such as ``UNAVAILABLE``.
        details: the status message, verbatim.
        timeout: the request timeout in seconds.
    """
    known = explanation(details)
    from_etcd = details.startswith(_ETCD_PREFIXES)
    if code == "DEADLINE_EXCEEDED" or _CANCELLED in details:
        return DeadlineExceeded(NO_ANSWER.format(timeout=timeout), details=details)
    if code in ("UNAVAILABLE", "CANCELLED") and not from_etcd:
        error = _connection_error(details, target)
        return error or Unreachable(
            f"{_host(target)} is not reachable: {sanitize(details, 160)}", details=details
        )
    if known is not None and (from_etcd or issubclass(known.error, NotPermitted)):
        message = sanitize(details.removeprefix("etcdserver: ").removeprefix("mvcc: "), 160)
        if target.login and target.login.hint and known.text == "user name is empty":
            # Tables and findings show only the message.
            return known.error(f"{message}: {target.login.hint}", details=details)
        return known.error(f"{message}: {known.meaning}", known.hint, details)
    if _RESPONSE_TOO_LARGE in details:
        return Refused(
            f"{_host(target)} sent a message that is too large for etcd", "check that it is etcd", details
        )
    if code in ("PERMISSION_DENIED", "UNAUTHENTICATED"):
        return NotPermitted(sanitize(details, 160) or "the call is not permitted", details=details)
    if code == "UNIMPLEMENTED":
        return Refused(
            f"{_host(target)} does not support this request",
            "its etcd is too old, or it is not etcd",
            details,
        )
    return Refused(sanitize(details, 240) or f"etcd answered {code}", details=details)


_STALE_TOKEN_ERRORS = (
    "invalid auth token",
    "revision of auth store is old",
    "auth: revision in header is old",
    "user name is empty",
)


def is_stale_token(error: EtcdError) -> bool:
    """Return whether a new auth token may help. etcd's own client refreshes it after the same errors."""
    return isinstance(error, NotPermitted) and any(text in error.details for text in _STALE_TOKEN_ERRORS)


def is_permission_denied(error: EtcdError) -> bool:
    """Return whether the error is exactly ErrPermissionDenied, which `endpoint health` treats as healthy."""
    return isinstance(error, NotPermitted) and error.details == "etcdserver: permission denied"


_TRANSIENT_ERRORS = (
    "etcdserver: no leader",
    "etcdserver: leader changed",
    "etcdserver: not leader",
    "etcdserver: server stopped",
    "etcdserver: request timed out",
)


def blocking_alarm(error: EtcdError) -> str:
    """Return the type of the alarm because of which etcd has rejected a request; empty for other errors."""
    messages = {"NOSPACE": "mvcc: database space exceeded", "CORRUPT": "etcdserver: corrupt cluster"}
    return next((alarm for alarm, message in messages.items() if message in error.details), "")


def is_transient(error: EtcdError) -> bool:
    """Return whether etcd's own client would retry a read after this error (etcd's UNAVAILABLE errors).

    Source: isSafeRetryImmutableRPC in ``client/v3/retry.go``.
    """
    return isinstance(error, Refused) and error.details.startswith(_TRANSIENT_ERRORS)


_ABANDONED_PROPOSAL = ("etcdserver: request timed out", "etcdserver: server stopped")
_NEVER_SENT = re.compile(r"ailed to connect|connect: |resol|SETTINGS frame")


def may_have_happened(error: EtcdError) -> bool:
    """Return whether a write that failed with this error may still have been applied.

    A proposal can still be committed after etcd times it out, and a connection can break after the request
    was sent.
    """
    if isinstance(error, ProviderError | NoToken | TlsFailed):
        return False
    if isinstance(error, Unreachable):
        return bool(error.details) and not _NEVER_SENT.search(error.details)
    return isinstance(error, DeadlineExceeded) or error.details.startswith(_ABANDONED_PROPOSAL)


def is_from_learner(error: EtcdError) -> bool:
    """Return whether a learner rejected a request that only voters serve."""
    return "rpc not supported for learner" in error.details


def is_auth_not_enabled(error: EtcdError) -> bool:
    """Return whether a login failed because the cluster has authentication disabled. Clients ignore this."""
    return "authentication is not enabled" in error.details


def is_from_etcd(error: EtcdError) -> bool:
    """Return whether etcd itself returned the error, and not gRPC or the connection."""
    return error.details.startswith(_ETCD_PREFIXES)


def verbatim_message(error: EtcdError) -> str:
    """Return the message that etcdctl prints for an error from etcd or its proxy; empty for other errors."""
    return error.details if is_from_etcd(error) or error.details.startswith("rpc error") else ""


def is_compacted(error: EtcdError) -> bool:
    return "has been compacted" in error.details


def is_future_revision(error: EtcdError) -> bool:
    return "future revision" in error.details


def is_overloaded(error: EtcdError) -> bool:
    return "too many requests" in error.details


def is_request_too_large(error: EtcdError) -> bool:
    """Return whether a request exceeds ``--max-txn-ops`` or ``--max-request-bytes``."""
    return "too many operations" in error.details or "too large" in error.details


def is_response_too_large(error: EtcdError) -> bool:
    return _RESPONSE_TOO_LARGE in error.details


def is_lease_missing(error: EtcdError) -> bool:
    return "lease not found" in error.details


def is_user_or_role_missing(error: EtcdError) -> bool:
    return "user name not found" in error.details or "role name not found" in error.details


def is_member_missing(error: EtcdError) -> bool:
    return "etcdserver: member not found" in error.details


def is_unhealthy_cluster(error: EtcdError) -> bool:
    """Return whether etcd rejected a membership change because too few members are connected."""
    return "etcdserver: unhealthy cluster" in error.details


def lacks_root_role(error: EtcdError) -> bool:
    return "root user does not have root role" in error.details
