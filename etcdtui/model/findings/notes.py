"""The remarks on findings that are no cause: a risk, an effect, or a repair that would do harm."""

from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding
from etcdtui.model.state.events import Severity

NOTES = {
    "lost data": "A member that has lost acknowledged writes must not vote again.",
    "data": "Clients can get different answers.",
    "membership": "Each part with a quorum accepts writes.",
    "damaged data": "A restart does not repair damaged files.",
    "removed member": "A removed member cannot rejoin with its old data.",
    "client access": "Kubernetes cannot use its store. Restarting the API server does not help.",
    "disk space": "etcd exits when it cannot write, and its files can be damaged.",
    "restored data": "Watchers from before keep stale data, for example the Kubernetes API servers.",
    "advertised addresses": "Clients that follow the member list connect to their own machine.",
    "HTTP API": "etcdctl works, but clients such as Patroni and APISIX fail.",
    "file permissions": "Those accounts can take over etcd and its account at the next start.",
    "database size": "At the quota etcd rejects writes.",
    "alerts": "Critical findings are not reaching this target.",
    "open files": "At the limit etcd accepts no more connections, and may exit.",
    "clocks": "Certificate checks, log timestamps and the TTLs of v2 keys depend on the clock.",
    "learners": "A learner does not vote, and by default etcd allows only one at a time.",
    "initial state": "That can lose committed writes. A hardened member refuses to start without its data.",
    "number of voters": "A quorum is a majority, so etcd recommends an odd number of voters.",
}
"""By check, the note of a finding that has neither a cause nor a note of its own."""

REASON_IS_CAUSE = frozenset(
    {
        Code.COPIED_WAL,
        Code.DNS_FAILS,
        Code.FILE_ACCESS_DENIED,
        Code.HTTP_API_HANGS,
        Code.MEMBER_FROZEN,
        Code.OTHER_CLUSTER,
        Code.PEER_URL_MISMATCH,
        Code.PEERS_UNREACHABLE,
        Code.PODS_WAIT_IN_ORDER,
        Code.TCP_FAILS,
        Code.TLS_FAILS,
    }
)
"""The root causes whose `Cause.reason` names a deeper cause. Any other reason is a note on the message."""


def note_of(finding: Finding) -> str:
    """Return the note of a problem; empty for a consequence of another finding."""
    if finding.severity in (Severity.OK, Severity.NOT_CHECKED) or finding.follows:
        return ""
    return finding.note or ("" if finding.cause else NOTES.get(finding.check, ""))


def details_of(finding: Finding) -> tuple[str, ...]:
    """Return the `details` of a finding in JSON."""
    return (*finding.errors, *finding.details, *finding.refusals, *filter(None, [note_of(finding)]))
