"""Reports the problems of certificates, from `ClusterFacts.certificates`."""

import posixpath
from collections.abc import Iterator, Sequence

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.findings.base import not_checked, observing, ok, problem
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.observed.facts import DAY, CertificateFact, Defect, Role, SharedProblem, shared_problems
from etcdtui.model.state.events import Severity
from etcdtui.model.text import duration, name_list, plural, sanitize

CHECK = "certificates"
_GATEWAY_FIX = "replace it, set client-cert-file to a trusted one, or set enable-grpc-gateway to false"
_KUBEADM_ETCD = ("/etcd/server.crt", "/etcd/peer.crt", "/etcd/healthcheck-client.crt")
_KUBERNETES_NOTE = (
    "kubeadm's certificates last one year. Once they have expired, kubectl and the control plane fail."
)
_MAX_NAMED = 4


@observing
def certificates(state: ClusterState) -> Iterator[Finding]:
    """Judge the validity periods at the time of the poll, so that an expiry needs no new handshake."""
    facts = state.facts
    if facts is None:
        return
    problems = sorted(shared_problems(facts.certificates, state.wall_time), key=lambda p: not p.is_fatal)
    expiring = [shared for shared in problems if _is_renewed_by_kubeadm(shared)]
    if any(shared.facts[0].role.is_kubernetes for shared in expiring):
        yield _kubeadm_finding(expiring, state.wall_time)
    else:
        expiring = []
    yield from (_finding(state, shared) for shared in problems if shared not in expiring)
    yield from (not_checked(CHECK, text) for check, text in facts.unchecked_lines() if check == CHECK)
    if facts.certificate_count and not problems:
        yield ok(CHECK, f"{plural(facts.certificate_count, 'certificate')} valid")


def invalid_on(state: ClusterState, row: EndpointRow) -> list[CertificateFact]:
    """Return the certificates on a member's node that have a fatal problem."""
    if not state.facts:
        return []
    facts = (fact for fact in state.facts.certificates if fact.member == row.name)
    return [fact for fact in facts if any(flaw.is_fatal for flaw in fact.problems_at(state.wall_time))]


def reaches(state: ClusterState, cause: Finding, finding: Finding) -> bool:
    """Return whether kubeadm's expired certificates have silenced the members of a problem."""
    if cause.code is not Code.KUBEADM_CERTIFICATES_EXPIRY:
        return False
    silent = [row for row in state.rows if not row.reading.answered]
    needed = (Role.SERVER, Role.PEER, Role.KUBELET)
    rows = {row.key for row in silent if any(fact.role in needed for fact in invalid_on(state, row))}
    if not finding.row or finding.check == "quorum":
        return bool(rows) and len(rows) == len(silent)
    return finding.row in rows and finding.follows in ("", "members")


def _is_renewed_by_kubeadm(shared: SharedProblem) -> bool:
    fact = shared.facts[0]
    is_leaf = fact.certificate is not None and not fact.certificate.is_ca
    is_expiry = shared.problem.kind in (Defect.EXPIRING, Defect.EXPIRED)
    return is_leaf and is_expiry and (fact.role.is_kubernetes or fact.file.endswith(_KUBEADM_ETCD))


def _kubeadm_finding(problems: Sequence[SharedProblem], now: float) -> Finding:
    """Report kubeadm's certificates together: it issues them on the same day, and one command renews them."""
    facts = [fact for shared in problems for fact in shared.facts]
    remedies = [Remedy("certs-renew-kubeadm")]
    if not all(fact.role in (Role.KUBERNETES, Role.KUBELET) for fact in facts):
        remedies.append(Remedy("certs-renew"))
    urgent = [fact for shared in problems if shared.is_fatal for fact in shared.facts] or facts
    left = min(fact.certificate.not_after for fact in urgent if fact.certificate) - now
    members = sorted({fact.member for fact in urgent} - {""} or {fact.member for fact in facts} - {""})
    files = sorted({posixpath.basename(fact.file) for fact in urgent})
    more = f" and {len(files) - _MAX_NAMED} more" if files[_MAX_NAMED:] else ""
    when = f"expire in {duration(left)}" if left > 0 else f"expired {duration(-left)} ago"
    text = f"kubeadm's certificates on {name_list(members)} {when}: {', '.join(files[:_MAX_NAMED])}{more}"
    return problem(
        Severity.CRITICAL if left < DAY else Severity.WARNING,
        Code.KUBEADM_CERTIFICATES_EXPIRY,
        sanitize(text, 400),
        *remedies,
        about=members,
        defects=(shared.problem for shared in problems),
        note=_KUBERNETES_NOTE,
        manual="on each control plane, run `kubeadm certs renew all` or get new certificates from your "
        "external CA; then restart kube-apiserver, kube-controller-manager and kube-scheduler",
        details=(shared.message for shared in problems),
    )


def _finding(state: ClusterState, shared: SharedProblem) -> Finding:
    first = shared.facts[0]
    defect = shared.problem
    certificate = first.certificate
    members = {fact.member for fact in shared.facts}
    is_imminent = False
    remedies = []
    if certificate is not None and not certificate.is_auto_tls and not first.role.is_discovery:
        is_imminent = certificate.not_after - state.wall_time < DAY
        if defect.is_renewable and first.role is not Role.KUBERNETES_CA:
            remedies.append(Remedy("certs-rotate-ca" if certificate.is_ca else "certs-renew"))
    nodes = sanitize(name_list(members), 200)
    stops_etcd = shared.is_fatal and not first.role.is_kubernetes
    rows = [row.key for row in state.rows if stops_etcd and members == {row.name}]
    code = Code(defect.kind)
    manual = _instruction(first)
    repair = ""
    terms = [first.file or first.url, *defect.terms]
    if defect.breaks_gateway:
        code = Code.CERTIFICATE_BREAKS_GATEWAY
        manual = _GATEWAY_FIX
        terms += "client-cert-file", "enable-grpc-gateway"
    elif not manual:
        file = sanitize(first.file, 200) or f"the {first.role}"
        manual = repair = f"on {nodes}, replace {file} and its key with a valid pair from the cluster's CA"
    return problem(
        Severity.CRITICAL if shared.is_fatal or is_imminent else Severity.WARNING,
        code,
        shared.message,
        *remedies,
        row=rows[0] if rows else "",
        about=(*sorted(members), *defect.verifiers),
        manual=manual,
        repair=repair,
        terms=terms,
        defects=[defect],
        details=dict.fromkeys(_details(fact) for fact in shared.facts if fact.certificate is not None),
    )


def _instruction(fact: CertificateFact) -> str:
    """Return the manual fix; empty for a certificate that a member presents."""
    if fact.certificate is not None and fact.certificate.is_auto_tls:
        return "delete the directory fixtures in the member's data directory, then restart the member"
    if fact.role is Role.KUBERNETES_CA:
        return 'kubeadm does not renew a CA: see "Manual Rotation of CA Certificates" on kubernetes.io'
    if fact.role.is_kubernetes:
        return (
            "replace the file, for example with `kubeadm init phase`, and restart the component that uses it"
        )
    if fact.role.is_discovery:
        return "replace the file, or remove the discovery settings: etcd uses them only at its first start"
    if fact.role in (Role.CRL, Role.PEER_CRL):
        return "replace the file with a CRL in DER format (`openssl crl -outform DER`); no restart is needed"
    if fact.role in (Role.CLIENT, Role.CLIENT_CA):
        return f"replace {sanitize(fact.file, 200) or 'the file'} with a valid {fact.role}"
    if fact.role in (Role.SERVER_CA, Role.PEER_CA):
        return "replace the CA file, then restart the members one at a time: etcd reads it only at startup"
    return ""


def _details(fact: CertificateFact) -> str:
    certificate = fact.certificate
    if certificate is None:
        return ""
    names = f", names {', '.join(certificate.names)}" if certificate.names else ""
    member = f"{fact.member}: " if fact.member else ""
    return sanitize(f"{member}subject {certificate.subject}, issuer {certificate.issuer}{names}", 300)
