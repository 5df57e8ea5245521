"""Presents the verdict and the findings as their effect on the cluster's clients."""

from collections.abc import Sequence
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.rules import is_lasting
from etcdtui.model.health import Finding
from etcdtui.model.state.availability import Service
from etcdtui.model.state.events import Severity
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import name_list
from etcdtui.model.verdict import judge, runs_nowhere


class ClientImpact(NamedTuple):
    severity: Severity
    text: str


_WITHOUT_SERVICE = {
    Service.NO_QUORUM: "Writes and consistent reads fail: the cluster has no quorum.",
    Service.NO_LEADER: "Writes from here fail: the voters in reach have no leader.",
    Service.NO_ANSWER: "All requests from here fail: no voter answers.",
    Service.NO_ACCESS: "The impact on clients is unknown: no voter could be polled.",
    Service.UNKNOWN: "The impact on clients is unknown: a quorum could not be confirmed.",
    Service.PENDING: "The impact on clients is unknown: the members have not answered yet.",
}

_DESPITE_QUORUM = {
    "Requests fail: etcd has detected corrupt data.": (Code.ALARM_CORRUPT,),
    "Writes fail: the alarm NOSPACE is active. Reads and deletes work.": (Code.ALARM_NOSPACE,),
    "Clients may read different data from different members.": (
        Code.SPLIT_BRAIN,
        Code.HASH_MISMATCH,
        Code.REVISION_GAP,
        Code.DUPLICATE_MEMBER_ID,
    ),
    "The cluster has a quorum, but clients may be missing data.": (
        Code.ALL_COPIES_LOST,
        Code.ONE_COPY_LEFT,
        Code.NEWER_DATA_ELSEWHERE,
        Code.REVISION_WENT_BACK,
        Code.RUNNING_WITHOUT_MOUNT,
        Code.STARTED_WITHOUT_WAL,
    ),
    "The cluster has a quorum, but some clients cannot connect.": (
        Code.SERVICE_MISSES_PODS,
        Code.HANDSHAKES_REFUSED,
        Code.API_SERVER_DISCONNECTED,
    ),
    "The cluster has a quorum, but some requests fail.": (
        Code.READ_FAILED,
        Code.REQUESTS_TOO_LARGE,
        Code.REQUESTS_REFUSED,
        Code.REQUESTS_FAILING,
    ),
    "The cluster has a quorum, but clients of its HTTP API may fail.": (
        Code.HTTP_API_FAILS,
        Code.HTTP_API_DISABLED,
        Code.CERTIFICATE_BREAKS_GATEWAY,
    ),
    "The cluster has a quorum, but requests may be slow.": (
        Code.SLOW_DISK,
        Code.SLOW_APPLIES,
        Code.SLOW_METHOD,
        Code.MEMBER_SLOW,
    ),
}
"""The effects that the verdict does not show, the worst first, with the problems that have them."""


def _nothing_runs(state: ClusterState, service: Service) -> str:
    if not state.nodes:
        return "No etcd is running."
    stopped = f"etcd is not running on {name_list(node.name for node in state.nodes)}"
    if service is Service.NO_QUORUM:
        return f"All requests fail: {stopped}."
    return f"The quorum is unknown: {stopped}, and no other host is known."


def client_impact(state: ClusterState, findings: Sequence[Finding]) -> ClientImpact:
    """Return the worst effect that is known."""
    verdict = judge(state)
    if not verdict.serves:
        severity = Severity.CRITICAL if verdict.service.is_critical else Severity.WARNING
        is_stopped = verdict.service.is_critical and runs_nowhere(state)
        text = _nothing_runs(state, verdict.service) if is_stopped else _WITHOUT_SERVICE[verdict.service]
        return ClientImpact(severity, text)

    problems = [finding for finding in findings if finding.is_problem]
    for text, codes in _DESPITE_QUORUM.items():
        for finding in problems:
            if finding.code in codes:
                return ClientImpact(finding.severity, text)

    quorum = quorum_status(state)
    voters = f"{quorum.healthy} of {quorum.voters} voters"
    is_critical = any(finding.severity is Severity.CRITICAL for finding in problems)

    # A client port that is closed between all members is only advice, because that can be intended.
    is_closed = any(finding.code is Code.TCP_FAILS and not finding.is_problem for finding in findings)

    if is_closed:
        text = f"The cluster has a quorum with {voters}, but its client port is blocked between the members."
    elif quorum.confirmed:
        text = "The cluster serves clients: a read has confirmed its quorum."
    elif quorum.voters > 1 and not quorum.failure_tolerance:
        text = f"The cluster serves clients with {voters}, but tolerates no failure."
    elif is_critical:
        text = f"The cluster has a quorum with {voters}, but clients may be affected."
    else:
        text = f"The cluster serves clients with {voters}."

    return ClientImpact(Severity.OK if all(map(is_lasting, problems)) else Severity.WARNING, text)
