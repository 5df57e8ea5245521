"""Reports pods whose Kubernetes node is not Ready, and how to do without that node."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.base import critical, run, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.kubernetes.statefulset import StatefulSet
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import sanitize
from etcdtui.suggestions import Command

_CAUSE = (
    "The machine is off, or its kubelet is stopped or cut off. In the last two cases, etcd may still run."
)
_OF_MEMBER = (Code.MEMBER_DOWN, Code.MEMBER_UNREACHABLE)
_OF_CLUSTER = (
    Code.QUORUM_LOST,
    Code.QUORUM_UNKNOWN,
    Code.NO_FAILURE_TOLERANCE,
    Code.LEADER_UNKNOWN,
    Code.NO_LEADER,
)


def lost_nodes(workload: StatefulSet, state: ClusterState) -> Iterator[Finding]:
    lost = {name: pod for name, pod in workload.pods.items() if pod.node_problem}
    for name, pod in lost.items():
        text, machine = (
            f"{sanitize(pod.node_problem)}, so the state of {name} is unknown",
            sanitize(pod.machine),
        )
        keep_data = (
            f"bring {machine} back: nothing is lost",
            f"if {machine} is off and the volume can be attached elsewhere, move the pod with its data: "
            f"kubectl taint node {machine} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute",
        )
        if quorum_status(state).has_quorum:
            remedy = Remedy("replace-member", name)
            yield warning(Code.POD_NODE_LOST, text, remedy, about=[name], cause=_CAUSE, manual=keep_data)
            continue
        flags = (f"--lost={','.join(lost)}", f"--override={state.name}")
        recover = run(
            "if the machines are off for good, give up their data:",
            Command("recover-quorum", flags=flags, options=()),
        )
        yield critical(Code.POD_NODE_LOST, text, about=[name], cause=_CAUSE, manual=(*keep_data, recover))


def subordinate(findings: Iterable[Finding]) -> tuple[Finding, ...]:
    """Put lost nodes first, and mark the findings that they explain as consequences."""
    findings = tuple(findings)
    causes = [finding for finding in findings if finding.code is Code.POD_NODE_LOST]
    pods = {pod for finding in causes for pod in finding.members}

    def link(finding: Finding) -> Finding:
        is_effect = finding.code in _OF_CLUSTER or (finding.code in _OF_MEMBER and pods >= {*finding.members})
        return finding.caused_by(Code.POD_NODE_LOST.check) if is_effect else finding

    return (*causes, *(link(other) for other in findings if other not in causes)) if causes else findings
