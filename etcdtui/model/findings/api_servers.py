"""Reports the readiness of the Kubernetes API servers on the members' hosts."""

from collections.abc import Sequence
from dataclasses import replace

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.findings import certificates
from etcdtui.model.findings.base import critical, not_checked, observing, ok, run
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.notes import Note, task
from etcdtui.model.observed.facts import Role
from etcdtui.model.state.client_access import ApiClient, Obstacle
from etcdtui.model.state.dependents import Dependent, Readiness
from etcdtui.model.state.events import Severity
from etcdtui.model.text import sanitize
from etcdtui.suggestions import Command

CHECK = "API server"
ACCESS = "client access"
_LOG = "its log (with kubeadm: /var/log/pods/kube-system_kube-apiserver-*)"
_ALLOW = Remedy("allow-api-servers", override=True)
_CLUSTER_CAUSES = ("data loss", "alarms", "quorum")


@observing
def readiness(row: EndpointRow, server: Dependent) -> Finding:
    if server.is_ready:
        return ok(CHECK, server.sentence())
    if server.readiness is Readiness.UNKNOWN:
        return not_checked(CHECK, server.sentence(), row.key)
    is_disconnected = server.is_disconnected and server.run and not server.repair
    code = Code.API_SERVER_DISCONNECTED if is_disconnected else Code.API_SERVER_NOT_READY
    fix = fix_of(server)
    manual = run(f"{fix.text}:", fix.command) if fix.command else fix.text
    cause = f"It is starting, or {server.server.distribution} is stopped or failing." if server.server else ""
    return critical(code, server.sentence(), row=row, manual=manual, cause=cause)


def fix_of(server: Dependent) -> Note:
    """Return the manual fix for an API server that is not ready although its etcd runs."""
    text = f"on {sanitize(server.node)}, {sanitize(server.repair, 400) or _instruction(server)}"
    return task(text, server.command)


def _instruction(server: Dependent) -> str:
    if (owner := server.server) is not None:
        # These hosts have no unit for a kubelet, and a k0s controller may have no kubelet at all.
        # No start is advised: with the data of a former member, it can form a second cluster.
        return sanitize(f"read `{owner.log_command()}`: {owner.distribution} starts and restarts it", 400)
    if not server.run:
        return (
            f"read {_LOG} and `journalctl -u kubelet`, and fix the error in its manifest or its files. "
            "`systemctl restart kubelet` then starts it without a back-off"
        )
    restart = f"restart it (pid {server.run})"
    if server.is_disconnected:
        return f"correct its --etcd-* flags, then {restart}: it reads etcd's CA file only at startup"
    return f"read {_LOG}. Unless it is still starting, {restart}"


@observing
def rejected_by_settings(row: EndpointRow, client: ApiClient, obstacle: Obstacle) -> Finding:
    """Report a setting of a member that keeps its API server from connecting."""
    edits = (f"set {name}={value}" if value else f"remove {name}" for name, value in obstacle.changes.items())
    manual = f"{', '.join(edits)}, and restart etcd" if obstacle.changes else "correct its --etcd-* flags"
    return critical(
        Code.REJECTED_BY_SETTINGS, f"etcd rejects {client.label}: {obstacle.reason}",
        *([_ALLOW] if obstacle.changes else []), row=row, manual=sanitize(f"on {client.node}, {manual}", 600),
    )  # fmt: skip


@observing
def rejected_by_auth(row: str, client: ApiClient, obstacle: Obstacle, *, can_log_in: bool) -> Finding:
    """Report authentication that rejects an API server. With `can_log_in`, it only lacks a user."""
    verb = "rejects" if obstacle.is_certain else "likely rejects"
    message = f"authentication is enabled, and {verb} {client.label}: {obstacle.reason}"
    if can_log_in:
        remedy = _ALLOW
        text = "with root's password in FILE, run"
        command = Command("allow-api-servers", ("--password-file", "FILE"), options=(("password", ""),))
    else:
        remedy = Remedy("auth-disable")
        text = "log in as root with `user` in the profile, then run"
        command = Command("auth-disable")
    manual = run(text, command)
    return critical(Code.REJECTED_BY_AUTH, message, remedy, row=row, about=[client.node], manual=manual)


def with_cause(state: ClusterState, finding: Finding, others: Sequence[Finding]) -> Finding:
    """Return the finding as a consequence if a problem of etcd or of a certificate explains it."""
    row = state.row_by_key(finding.row)
    if row is None or not finding.is_problem:
        return finding
    if cause := next((other for other in others if other.check == ACCESS and other.row == row.key), None):
        return replace(finding.caused_by(ACCESS), root=cause.identity)
    if any(
        fact.role in (Role.API_CLIENT, Role.SERVER) or fact.file.endswith("/apiserver.crt")
        for fact in certificates.invalid_on(state, row)
    ):
        return finding.caused_by(certificates.CHECK)
    status = row.reading.answer
    checks = (*_CLUSTER_CAUSES, *(["leader agreement"] if status and not status.leader else []))
    causes = [other for other in others if other.severity is Severity.CRITICAL and other.check in checks]
    if status is None:
        causes[:0] = (
            other
            for other in others
            if other.is_problem and other.row == row.key and other.check == "members"
        )
    return finding.caused_by(causes[0].follows or causes[0].check) if causes else finding
