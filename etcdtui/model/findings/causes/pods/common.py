"""The form of a check of a pod, and the steps that bring a changed template to the pods."""

from collections.abc import Callable, Sequence
from functools import wraps

from etcdtui.model.cluster import EndpointRow, RunState
from etcdtui.model.findings.base import run
from etcdtui.model.findings.causes.incident import Cause, Incident, is_running
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Step
from etcdtui.model.kubernetes.pods import Pod
from etcdtui.model.observed.evidence import NodeEvidence
from etcdtui.model.text import name_list
from etcdtui.model.unknown import Unknown
from etcdtui.suggestions import Command

NOT_ETCD = "etcd does not run, so replacing the member does not help."
_OWN_REMEDY = (Code.PVC_LOST, Code.PVC_FOREIGN, Code.POD_NOT_TERMINATING, Code.POD_NODE_LOST)
"""The findings of the drift check that say more than the state of the pod does."""


def cost_of_unready(pod: Pod) -> str:
    """Name the Services that leave out a pod while it is not ready."""
    services = () if isinstance(pod.workload.services, Unknown) else pod.workload.services
    if waiting := [item.name for item in services if item.selects_pods and not item.publishes_unready]:
        return f"etcd runs, but gets no clients from Service {name_list(waiting)} until the pod is ready."
    return "etcd runs, but Kubernetes counts the pod as unavailable."


def of_pod(
    check: Callable[[Incident, EndpointRow, Pod], Cause | None],
) -> Callable[[Incident, EndpointRow], Cause | None]:
    """Apply a check only to the rows that have a pod whose status can be trusted."""

    @wraps(check)
    def apply(incident: Incident, row: EndpointRow) -> Cause | None:
        pod = incident.node(row).pod
        if pod is None or row.node is None or row.node.run_state is RunState.UNKNOWN:
            return None
        if any(pod.name in finding.members for finding in incident.with_code(*_OWN_REMEDY)):
            return None
        return check(incident, row, pod)

    return apply


def pods_of(incident: Incident, rows: Sequence[EndpointRow] | None = None) -> list[Pod]:
    return list(filter(None, (incident.node(row).pod for row in (incident.rows if rows is None else rows))))


def evidence_of(incident: Incident, pod: Pod) -> NodeEvidence:
    return next((node for node in incident.evidence.values() if node.pod is pod), NodeEvidence())


def replace_pods(incident: Incident, rows: Sequence[EndpointRow]) -> list[Step] | None:
    """Return the step after a change of the template. None if the rows need etcdtui's guarded restart.

    A rolling update waits for each pod to be ready, so it never replaces a second broken pod.
    """
    pods = pods_of(incident, rows)
    if len(pods) < len(rows) or len({pod.manifest for pod in pods}) != 1:
        return None
    broken = [row for row in rows if not incident.serves(row)]
    is_rolling = pods[0].workload.rolls_out and all(pod.is_ready for pod in pods_of(incident))
    if not broken and is_rolling:
        return ["Kubernetes then replaces the pods one at a time"]
    if not broken and len(rows) > 1:
        return [
            run(
                "then run", Command.action("rolling-restart"), otherwise="then restart the pods one at a time"
            )
        ]
    for row, pod in zip(rows, pods, strict=True):
        has_run = pod.etcd is not None and (pod.etcd.started_at or pod.etcd.exit_code is not None)
        if (has_run and not pod.keeps_data) or (pod.has_hooks and is_running(row)):
            return None
    names = [pod.name for pod in pods_of(incident, broken) if pod.created_at is not None]
    if not names:
        return [] if broken else None
    delete = pods[0].manifest.kubectl("delete", "pod", *names)
    return [f"then run {delete}, because Kubernetes may not replace pods that are not ready"]
