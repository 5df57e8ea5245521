"""Tests error translation without a server, using messages observed from etcd and gRPC."""

import pytest

from etcdtui.errors import (
    CertificateRefused,
    DeadlineExceeded,
    EtcdError,
    NotPermitted,
    Refused,
    TlsFailed,
    Unreachable,
)
from etcdtui.etcd.access import ClientTls, Target
from etcdtui.etcd.errors import explain, explanation, is_permission_denied, is_stale_token, may_have_happened
from etcdtui.etcd.exit_reason import exit_reason

TARGET = Target("https://db-1.example:2379", "unix:/run/tunnel")


@pytest.mark.parametrize(
    ("code", "details", "kind", "words"),
    [
        ("UNAVAILABLE", "etcdserver: no leader", Refused, "no leader: this member has no leader"),
        ("UNAVAILABLE", "etcdserver: leader changed", Refused, "the leader changed during the request"),
        ("UNAVAILABLE", "etcdserver: request timed out", Refused, "not committed in time: too few"),
        (
            "UNAVAILABLE",
            "etcdserver: request timed out, possibly due to previous leader failure",
            Refused,
            "the leader failed during the request",
        ),
        (
            "UNAVAILABLE",
            "etcdserver: request timed out, possibly due to connection lost",
            Refused,
            "the member lost the connection to its peers",
        ),
        ("RESOURCE_EXHAUSTED", "etcdserver: too many requests", Refused, "5000 committed entries"),
        ("RESOURCE_EXHAUSTED", "etcdserver: mvcc: database space exceeded", Refused, "reached its quota"),
        ("DATA_LOSS", "etcdserver: corrupt cluster", Refused, "members disagree"),
        ("PERMISSION_DENIED", "etcdserver: permission denied", NotPermitted, "lacks the permission"),
        ("UNAUTHENTICATED", "etcdserver: invalid auth token", NotPermitted, "expired"),
        ("INVALID_ARGUMENT", "etcdserver: user name is empty", NotPermitted, "no user was given"),
        ("UNKNOWN", "auth: revision in header is old", NotPermitted, "users or roles were changed"),
        ("PERMISSION_DENIED", "a proxy says no", NotPermitted, "a proxy says no"),
        ("UNAVAILABLE", "etcdserver: unhealthy cluster", Refused, "for the last 5 s"),
        ("FAILED_PRECONDITION", "etcdserver: not leader", Refused, "is not the leader"),
        ("UNAVAILABLE", "etcdserver: rpc not supported for learner", Refused, "is a learner"),
        ("FAILED_PRECONDITION", "etcdserver: rpc not supported for learner", Refused, "is a learner"),
        ("UNIMPLEMENTED", "unknown method Downgrade", Refused, "does not support this request"),
        ("INTERNAL", "something else", Refused, "something else"),
        ("UNKNOWN", "", Refused, "etcd answered UNKNOWN"),
        ("UNAVAILABLE", "etcdserver: a text of the future", Refused, "a text of the future"),
        ("DEADLINE_EXCEEDED", "Deadline Exceeded", DeadlineExceeded, "no answer within 1.5 s: frozen"),
        ("DEADLINE_EXCEEDED", "etcdserver: context deadline exceeded", DeadlineExceeded, "no answer"),
        (
            "UNAVAILABLE",
            "Stream removed (RST_STREAM (Received RST_STREAM with error code 8))",
            DeadlineExceeded,
            "no answer",
        ),
        ("UNAVAILABLE", "Socket closed", Unreachable, "connection closed by db-1.example:2379"),
        ("UNAVAILABLE", "recvmsg:Connection reset by peer", Unreachable, "connection reset by db-1"),
        ("UNAVAILABLE", "connect: No route to host (113)", Unreachable, "no route to db-1.example:2379"),
        ("UNAVAILABLE", "connect: Network is unreachable (101)", Unreachable, "no route to"),
        ("UNAVAILABLE", "keepalive watchdog timeout", Unreachable, "the connection to .* timed out"),
        ("UNAVAILABLE", "failed to connect: Timeout occurred", Unreachable, "timed out connecting"),
        ("CANCELLED", "Channel closed!", Unreachable, "closed by etcdtui"),
        ("UNAVAILABLE", "words never seen before", Unreachable, "not reachable: words never seen before"),
    ],
)
def test_each_grpc_error_maps_to_its_class_and_message(
    code: str, details: str, kind: type[EtcdError], words: str
) -> None:
    error = explain(code, details, TARGET, 1.5)
    assert type(error) is kind
    assert error.details == details
    with pytest.raises(kind, match=words):
        raise error


@pytest.mark.parametrize(
    "line",
    [
        "cluster ID mismatch: local: 1, remote: 2",
        "member 8211f1d0f64f3269 has already been bootstrapped",
        "the member has been permanently removed from the cluster",
        "error validating peerURLs {...}: member count is unequal",
        "error validating peerURLs {...}: unmatched member while checking PeerURLs",
    ],
)
def test_lines_of_the_log_are_explained(line: str) -> None:
    explained = explanation(line)
    assert explained is not None
    assert explained.meaning
    assert explained.hint


def test_unknown_log_line_has_no_explanation() -> None:
    assert explanation("serving client traffic") is None


def test_untrusted_text_is_sanitized_in_the_message_and_kept_in_details() -> None:
    evil = "\x1b[2Jgone\u202e"
    error = explain("UNKNOWN", evil, TARGET, 1)
    assert "\x1b" not in str(error)
    assert "\u202e" not in str(error)
    assert error.details == evil


def test_stale_token_is_distinguished_from_permission_denied() -> None:
    assert is_stale_token(explain("UNAUTHENTICATED", "etcdserver: invalid auth token", TARGET, 1))
    assert not is_stale_token(explain("PERMISSION_DENIED", "etcdserver: permission denied", TARGET, 1))
    assert is_permission_denied(explain("PERMISSION_DENIED", "etcdserver: permission denied", TARGET, 1))
    assert not is_permission_denied(explain("UNAUTHENTICATED", "etcdserver: invalid auth token", TARGET, 1))


@pytest.mark.parametrize(
    ("code", "details", "may"),
    [
        ("DEADLINE_EXCEEDED", "Deadline Exceeded", True),
        ("UNAVAILABLE", "etcdserver: request timed out, possibly due to connection lost", True),
        ("UNAVAILABLE", "etcdserver: server stopped", True),
        ("UNAVAILABLE", "Socket closed", True),
        ("UNAVAILABLE", "recvmsg:Connection reset by peer", True),
        ("CANCELLED", "Channel closed!", True),
        ("UNAVAILABLE", "etcdserver: no leader", False),
        ("RESOURCE_EXHAUSTED", "etcdserver: mvcc: database space exceeded", False),
        ("UNAVAILABLE", "failed to connect to all addresses; last error: Connection refused (111)", False),
        ("UNAVAILABLE", "connect: No route to host (113)", False),
    ],
)
def test_write_with_a_lost_response_may_have_been_applied(code: str, details: str, may: bool) -> None:
    assert may_have_happened(explain(code, details, TARGET, 1.5)) is may


def test_removal_is_reported_as_the_exit_reason_despite_a_later_panic() -> None:
    """etcd 3.6.17 panics like this if it gets a Status request while shutting down."""
    lines = (
        '{"level":"warn","msg":"server error","error":"the member has been permanently removed"}',
        '{"level":"panic","msg":"failed to find local ID in cluster members"}',
        "panic: failed to find local ID in cluster members",
    )
    assert exit_reason(lines) == "server error: the member has been permanently removed"
    assert exit_reason(lines[1:]) == "failed to find local ID in cluster members"
    message = "etcdserver: the member has been permanently removed from the cluster"
    assert exit_reason([f"2026-12-23 07:31:00.532878 E | {message}"], fatal_only=True) == message


@pytest.mark.parametrize(("scheme", "kind"), [("https", CertificateRefused), ("http", Unreachable)])
def test_write_that_fails_before_the_tls_alert_is_read_is_a_refusal_too(scheme: str, kind: type) -> None:
    """gRPC reported this for 17 of 2,123 connections without a client certificate, through SSH."""
    details = (
        "failed to connect to all addresses; last error: UNAVAILABLE: unix:/run/tunnel: "
        "Delayed close due to in-progress write (sendmsg: Broken pipe (32))"
    )
    assert type(explain("UNAVAILABLE", details, Target(f"{scheme}://db:2379", "unix:/run/tunnel"), 1)) is kind


@pytest.mark.parametrize(
    ("details", "tls", "kind", "words"),
    [
        ("Socket closed", None, Unreachable, "use https://"),
        (
            "Socket closed",
            ClientTls(cert=b"pem"),
            CertificateRefused,
            "revoked.*rejected connection",
        ),
        ("Socket closed", ClientTls(), CertificateRefused, "give a client certificate and its key"),
        ("SSLV3_ALERT_BAD_CERTIFICATE", ClientTls(), CertificateRefused, "give a client certificate and its"),
        ("SSLV3_ALERT_BAD_CERTIFICATE", ClientTls(cert=b"pem"), CertificateRefused, "check the client cert"),
        ("TLSV1_ALERT_UNKNOWN_CA", ClientTls(cert=b"pem"), CertificateRefused, "from a CA in etcd's trusted"),
        ("SSLV3_ALERT_CERTIFICATE_EXPIRED", ClientTls(cert=b"pem"), CertificateRefused, "renew the client"),
        ("TLSV1_ALERT_PROTOCOL_VERSION", ClientTls(), TlsFailed, "tls-min-version"),
        ("Handshake read failed (Socket closed)", ClientTls(cert=b"pem"), TlsFailed, "use http://"),
    ],
)
def test_hint_of_a_failed_connection_fits_the_tls_files_that_were_given(details, tls, kind, words) -> None:
    target = Target(f"{'https' if tls else 'http'}://db:2379", "db:2379", tls)
    error = explain("UNAVAILABLE", f"failed to connect to all addresses; last error: {details}", target, 1)

    assert type(error) is kind
    with pytest.raises(kind, match=words):
        raise error
