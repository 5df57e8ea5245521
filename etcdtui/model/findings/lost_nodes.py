"""Reports pods whose Kubernetes node is not Ready, and how to do without that node."""

from collections.abc import Iterator

from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.base import critical, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding
from etcdtui.model.kubernetes.statefulset import StatefulSet
from etcdtui.model.next_step import Missing, NextStep, to_regain_member
from etcdtui.model.state.availability import Absence
from etcdtui.model.text import sanitize
from etcdtui.model.verdict import judge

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
    """Yield one finding for an outage, or else one for each pod."""
    verdict = judge(state)
    texts = {
        name: f"{sanitize(pod.node_problem)}, so the state of {name} is unknown"
        for name, pod in workload.pods.items()
        if pod.node_problem
    }
    if texts and verdict.service.is_outage:
        step = verdict.next_step
        text = "; ".join(texts.values())
        yield critical(
            Code.POD_NODE_LOST, text, *step.remedies, about=texts, cause=_CAUSE, manual=step.manual
        )
        return
    for name, text in texts.items():
        row = state.row_of_node(name)
        step = to_regain_member(Missing(row, Absence.UNREACHABLE)) if row else NextStep()
        manual = step.manual if verdict.serves else step.lossless
        report = critical if verdict.service.is_critical else warning
        yield report(Code.POD_NODE_LOST, text, about=[name], cause=_CAUSE, manual=manual)


def reaches(_state: ClusterState, cause: Finding, finding: Finding) -> bool:
    """Return whether a problem follows from a lost node."""
    return finding.code in _OF_CLUSTER or (
        finding.code in _OF_MEMBER and {*finding.members} <= {*cause.members}
    )
