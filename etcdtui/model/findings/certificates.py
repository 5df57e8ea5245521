"""Reports the problems of certificates, from `ClusterFacts.certificates`."""

from __future__ import annotations

from collections.abc import Iterator

from etcdtui.model.cluster import ClusterState
from etcdtui.model.events import Severity
from etcdtui.model.facts import DAY, CertificateFact, Role, SharedProblem, shared_problems
from etcdtui.model.findings.base import not_checked, ok, problem
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.text import plural, sanitize

CHECK = "certificates"
_GATEWAY_FIX = "replace it, set client-cert-file to a trusted one, or set enable-grpc-gateway to false"


def certificates(state: ClusterState) -> Iterator[Finding]:
    """Judge the validity periods at the time of the poll, so that an expiry needs no new handshake."""
    facts = state.facts
    if facts is None:
        return
    problems = sorted(shared_problems(facts.certificates, state.wall_time), key=lambda p: not p.is_fatal)
    yield from (_finding(state, shared) for shared in problems)
    yield from (not_checked(CHECK, text) for check, text in facts.unchecked_lines() if check == CHECK)
    if facts.certificate_count and not problems:
        yield ok(CHECK, f"{plural(facts.certificate_count, 'certificate')} valid")


def _finding(state: ClusterState, shared: SharedProblem) -> Finding:
    first = shared.facts[0]
    certificate, members = first.certificate, {fact.member for fact in shared.facts}
    is_imminent, remedies = False, []
    if certificate is not None and not certificate.is_auto_tls and not first.role.is_discovery:
        is_imminent = certificate.not_after - state.wall_time < DAY
        if shared.is_renewable:
            remedies.append(Remedy("certs-rotate-ca" if certificate.is_ca else "certs-renew"))
    rows = [row.key for row in state.rows if shared.is_fatal and members == {row.name}]
    return problem(
        Severity.CRITICAL if shared.is_fatal or is_imminent else Severity.WARNING,
        CHECK,
        shared.message,
        *remedies,
        row=rows[0] if rows else "",
        manual=_GATEWAY_FIX if "JSON gateway" in shared.message else _instruction(first),
        details=dict.fromkeys(_details(fact) for fact in shared.facts if fact.certificate is not None),
    )


def _instruction(fact: CertificateFact) -> str:
    if fact.certificate is not None and fact.certificate.is_auto_tls:
        return "delete the directory fixtures in the member's data directory, then restart the member"
    if fact.role.is_discovery:
        return "replace the file, or remove the discovery settings: etcd uses them only at its first start"
    if fact.role in (Role.CRL, Role.PEER_CRL):
        return "replace the file with a CRL in DER format (`openssl crl -outform DER`); no restart is needed"
    if fact.role in (Role.CLIENT, Role.CLIENT_CA):
        return f"replace {sanitize(fact.file, 200) or 'the file'} with a valid {fact.role}"
    if fact.role in (Role.SERVER_CA, Role.PEER_CA):
        return "replace the CA file, then restart the members one at a time: etcd reads it only at startup"
    return "replace the certificate and its key; a running etcd uses them without a restart"


def _details(fact: CertificateFact) -> str:
    certificate = fact.certificate
    if certificate is None:
        return ""
    names = f", names {', '.join(certificate.names)}" if certificate.names else ""
    member = f"{fact.member}: " if fact.member else ""
    return sanitize(f"{member}subject {certificate.subject}, issuer {certificate.issuer}{names}", 300)
