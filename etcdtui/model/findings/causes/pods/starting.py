"""Finds the reason why Kubernetes does not create, schedule or start a pod."""

import re
from collections.abc import Iterator
from dataclasses import replace

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.causes.incident import Cause, Incident, is_running
from etcdtui.model.findings.causes.pods.common import (
    NOT_ETCD,
    cost_of_unready,
    evidence_of,
    of_pod,
    pods_of,
)
from etcdtui.model.findings.causes.pods.faults import (
    Fault,
    cause_of,
    container_fault,
    event_fault,
    setup_fault,
    status_fault,
)
from etcdtui.model.findings.causes.search import Search
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.pod_reasons import Ending, Fix, Reason, Source
from etcdtui.model.kubernetes.pods import Container, Pod
from etcdtui.model.kubernetes.statefulset import HALTED_SUFFIX, SETTLING_TIME
from etcdtui.model.monitoring.measures import TREND_WINDOW
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import duration, name_list

_REJECTIONS = (
    (r"must specify|(minimum|maximum) \S+ usage", "set the `resources` that it demands", "resources"),
    (r"violates PodSecurity|security context constraint",
     "set the `securityContext` fields that the message names", "containerSecurityContext"),
    (r"serviceaccount .* not found", "correct `serviceAccountName`, or create that ServiceAccount",
     "serviceAccount.create=true"),
    (r"no PriorityClass", "correct `priorityClassName`, or create that PriorityClass", "priorityClassName"),
    (r"no more than 63", "shorten the StatefulSet's name to 52 characters", "fullnameOverride"),
    (r"failed calling webhook", "change nothing: repair the admission webhook that the message names", ""),
    ("", "correct the field that the message names", ""),
)  # fmt: skip
"""The API server's reasons for rejecting a pod, each with the edit and the chart's value."""
_SCHEDULING = (
    (r"anti-affinity", "make `affinity.podAntiAffinity` preferred instead of required, unless you add a node",
     "podAntiAffinityPreset=soft"),
    (r"topology spread", "set `topologySpreadConstraints[].whenUnsatisfiable: ScheduleAnyway`",
     "topologySpreadConstraints"),
    (r"free ports", "remove `hostPort` and `hostNetwork`, unless you add a node", ""),
    (r"node affinity/selector|pod affinity", "correct `nodeSelector` or `affinity`, unless you label a node",
     "nodeSelector"),
    (r"untolerated taint", "add `tolerations` for the taint, unless you remove the taint", "tolerations"),
    (r"scheduling gates", "remove `schedulingGates`", ""),
)  # fmt: skip
_WAITS_FOR_VOLUME = re.compile(r"unbound|persistent volumes to bind|binding volumes|^$")


def _cause(code: Code, topic: str, row: EndpointRow, message: str, *steps: str, edits: bool = True) -> Cause:
    """`edits` says whether the steps change the template, so that the pod has to be replaced."""
    return Cause(code, topic, (row,), message, NOT_ETCD, steps, needs_restart=edits)


@of_pod
def not_created(incident: Incident, row: EndpointRow, pod: Pod) -> Cause | None:
    """Report a pod that the API server rejects."""
    if pod.created_at is not None or not pod.not_created or pod.waits_for:
        return None
    error = pod.not_created
    manifest = pod.manifest
    if quota := re.search(r"exceeded quota: ([\w.-]+)", error):
        raise_it = f"raise ResourceQuota {quota[1]} ({manifest.kubectl('edit', 'quota', quota[1])})"
        step = f"{raise_it}, or lower the pods' `resources`{manifest.chart_value('resources')}"
    else:
        step = next(manifest.change(*advice) for pattern, *advice in _REJECTIONS if re.search(pattern, error))
    text = f"Kubernetes cannot create pod {pod.name}: {error}"
    cause = _cause(Code.POD_REJECTED, "rejected", row, text, step, edits=False)
    # The controller gives up at the first pod that it cannot create.
    absent = (
        other_row
        for other_row in incident.rows
        if (other := incident.node(other_row).pod) and other.created_at is None
    )
    return replace(cause, rows=tuple(absent))


def _held_back(incident: Incident) -> list[EndpointRow]:
    return [row for row in incident.rows if (pod := incident.node(row).pod) and pod.waits_for]


@of_pod
def deadlock(incident: Incident, row: EndpointRow, pod: Pod) -> Cause | None:
    """Report a member that needs the peers which ``OrderedReady`` holds back until it is ready."""
    rows = _held_back(incident)
    needs_peers = is_running(row) or incident.lacked_peers(row) or incident.killing_probe(row)
    if not rows or pods_of(incident, rows)[0].waits_for[0] != pod.name or not needs_peers:
        return None
    if incident.serves(row) or quorum_status(incident.state).has_quorum:
        return None
    cause = _in_order(incident, rows)
    return replace(cause, rows=(row,), message=f"{cause.message}, but {row.name} needs its peers")


def _in_order(incident: Incident, rows: list[EndpointRow]) -> Cause:
    pod = pods_of(incident, rows)[0]
    return Cause(
        Code.PODS_WAIT_IN_ORDER,
        "order",
        tuple(rows),
        f"Kubernetes creates {name_list(row.name for row in rows)} only after {pod.waits_for[0]} is ready",
        "The StatefulSet has podManagementPolicy OrderedReady.",
        (pod.manifest.recreate("set `podManagementPolicy: Parallel`", "podManagementPolicy=Parallel"),),
        is_warning=quorum_status(incident.state).has_quorum,
    )


def add_held_back(search: Search) -> Iterator[Cause]:
    """Add the pods that ``OrderedReady`` holds back to the cause of the pod that they wait for."""
    rows = [row for row in _held_back(search.incident) if row.name not in search.explained]
    if not rows:
        return
    first = pods_of(search.incident, rows)[0].waits_for[0]
    for at, cause in enumerate(search.causes):
        # A member can be replaced only after the others are back.
        if any(row.name == first for row in cause.rows) and not cause.remedies:
            search.causes[at] = replace(cause, held_back=tuple(rows))
            return
    if first in search.explained:
        yield _in_order(search.incident, rows)


@of_pod
def unbound_claim(incident: Incident, row: EndpointRow, pod: Pod) -> Cause | None:
    """Report a PVC without a volume, unless it only waits for its pod to be scheduled."""
    if not pod.pending_claims or not _WAITS_FOR_VOLUME.search(pod.not_scheduled):
        return None
    claim = pod.pending_claims[0]
    manifest = pod.manifest
    classes = pod.workload.storage_classes
    is_absent = claim.storage_class not in classes if classes else "not found" in claim.last_event
    has_class = bool(claim.storage_class) and not is_absent
    is_new = incident.state.wall_time - (pod.created_at or 0) < SETTLING_TIME
    if (
        has_class
        and is_new
        and not re.search("(?i)fail|error|no persistent|didn't find", claim.last_event + pod.not_scheduled)
    ):
        return None
    others = [name for name in classes if name != claim.storage_class]
    choice = " or ".join(others) or f"a class that {manifest.kubectl('get', 'sc', namespace='')} lists"
    edit = f"set `volumeClaimTemplates[].spec.storageClassName` to {choice}"
    stuck = [other for other in pods_of(incident) if other.pending_claims]
    claims = manifest.kubectl(
        "delete", "pvc", *(x.name for stuck_pod in stuck for x in stuck_pod.pending_claims), "--wait=false"
    )
    pods = manifest.kubectl("delete", "pod", *(stuck_pod.name for stuck_pod in stuck))
    provide = "create a PersistentVolume for each PVC, or a default StorageClass"
    if has_class:
        provide = (
            f"repair the provisioner of StorageClass {claim.storage_class}, or create PersistentVolumes of it"
        )
    elif claim.storage_class:
        provide = f"create StorageClass {claim.storage_class}"
    is_vague = not claim.last_event or "waiting for first consumer" in claim.last_event  # text of Kubernetes
    cause = _cause(
        Code.POD_VOLUME_UNBOUND,
        claim.storage_class,
        row,
        f"PVC {claim.name} is not bound: {pod.not_scheduled if is_vague else claim.last_event}",
        provide,
        f"or, {manifest.recreate(edit, 'persistence.storageClass')}",
        f"then delete the unbound PVCs, which hold no data, with {claims} and {pods}",
        edits=False,
    )
    return replace(cause, explains=tuple(incident.with_code(Code.PVC_UNBOUND)))


@of_pod
def not_scheduled(_: Incident, row: EndpointRow, pod: Pod) -> Cause | None:
    """Report the scheduler's reasons. With several nodes, each may have another one."""
    message = pod.not_scheduled.partition(" preemption: ")[0].rstrip(",")  # text of Kubernetes
    if not message or _WAITS_FOR_VOLUME.search(message):
        return None
    manifest = pod.manifest
    edits = list[str]()
    steps = list[str]()
    if lacking := re.findall(r"Insufficient ([\w./-]*\w)", message):
        fields = (f"`resources.requests.{name}` (now {pod.requests.get(name, 'unset')})" for name in lacking)
        edit = f"lower {' and '.join(fields)}, unless you free or add a node"
        edits.append(manifest.change(edit, f"resources.requests.{lacking[0]}"))
    if "were unschedulable" in message:  # text of Kubernetes
        uncordon = manifest.kubectl("uncordon", namespace="")
        nodes = manifest.kubectl("get", "nodes", namespace="")
        steps.append(f"run {uncordon} for the node that {nodes} shows as SchedulingDisabled")
    if re.search("volume node affinity|PersistentVolume's node affinity|volume zone", message):
        claims = manifest.kubectl("describe", "pvc", *pod.claims)
        steps.append(f"make room for the pod on a node that can reach its volume ({claims})")
    # Control planes are tainted, so a taint is the reason only if there is no other.
    matching = (advice for pattern, *advice in _SCHEDULING if re.search(pattern, message))
    edits += [manifest.change(*advice) for advice in matching][: not (edits or steps)]
    steps = [*steps, *edits] or ["add a node that meets the pod's demands, or free one"]
    text = f"pod {pod.name} cannot be scheduled: {message}"
    return _cause(Code.POD_UNSCHEDULABLE, steps[0], row, text, *steps, edits=bool(edits))


@of_pod
def not_started(incident: Incident, row: EndpointRow, pod: Pod) -> Cause | None:
    """Report the first obstacle between a scheduled pod and etcd's process."""
    if pod.not_scheduled or row.reading.answered or is_running(row):
        return None
    if pod.etcd is not None and pod.etcd.image.endswith(HALTED_SUFFIX):
        return None
    return cause_of(incident, row, pod, _obstacle)


def _obstacle(incident: Incident, pod: Pod) -> Fault | None:
    container = pod.blocker
    if fault := status_fault(pod):
        return fault
    if container is None or not (container.waiting_reason or container.has_run):
        # The controller keeps replacing a pod that the kubelet rejects.
        fault = _earlier_end(incident, pod)
        if fault and fault.row.code is Code.POD_REJECTED:
            return fault
    if container is None:
        return None

    now = incident.state.wall_time
    fault = container_fault(incident, pod, container)
    # A script can miss a command after etcd has failed.
    has_started_etcd = container is pod.etcd and evidence_of(incident, pod).starts
    is_later = fault and fault.row.code is Code.POD_CONTAINER_FAILS and has_started_etcd
    if fault and fault.row.ending is Ending.NEVER_RAN and not is_later:
        return fault
    if not (container.has_run and pod.address) and (setup := setup_fault(pod, now)):
        return setup
    # etcd's own errors and the probes say more about its exits.
    if not container.is_init or (container.exit_code == 0 and not container.is_sidecar):
        fault = None
    if container.is_init and not fault and now - (container.started_at or now) > SETTLING_TIME:
        return _stalled(container, f"it has held up etcd for more than {duration(SETTLING_TIME)}")
    return fault


def _stalled(container: Container, meaning: str) -> Fault:
    state = container.waiting_reason or ("Running" if container.started_at else "not running")
    fix = Fix("correct {container}, unless its log shows another cause", "")
    return Fault(Reason((), meaning, Code.POD_CONTAINER_FAILS, fix), state, container.last_line, container)


@of_pod
def failing_sidecar(incident: Incident, row: EndpointRow, pod: Pod) -> Cause | None:
    """Report another container that keeps the pod of a working member out of its Services."""
    cause = cause_of(incident, row, pod, _sidecar_fault) if incident.serves(row) else None
    return cause and replace(cause, reason=cost_of_unready(pod), is_warning=True)


def _sidecar_fault(incident: Incident, pod: Pod) -> Fault | None:
    now = incident.state.wall_time
    others = [other for other in pod.containers if not other.is_ready and other is not pod.etcd]
    faults = filter(None, (container_fault(incident, pod, other) for other in others))
    overdue = (other for other in others if now - (other.started_at or pod.created_at or 0) > SETTLING_TIME)
    return next(faults, None) or next((_stalled(other, "it is not ready") for other in overdue), None)


@of_pod
def evicted(incident: Incident, row: EndpointRow, pod: Pod) -> Cause | None:
    """Report a recent eviction or preemption. The controller has already replaced that pod."""
    cause = cause_of(incident, row, pod, _earlier_end)
    if cause is None or cause.code is not Code.POD_EVICTED:
        return None
    rows = () if pod.waits_for or (pod.etcd and pod.etcd.exit_code) else (row,)
    emptied = ", and deleted its emptyDir volumes" if "emptyDir" in pod.mounts.values() else ""
    reason = f"This ended an earlier pod of that name{emptied}."
    return replace(cause, rows=rows, reason=reason, is_warning=True)


def _earlier_end(incident: Incident, pod: Pod) -> Fault | None:
    recent = (event for event in reversed(pod.events) if incident.state.wall_time - event.at <= TREND_WINDOW)
    return next(filter(None, (event_fault(Source.POD, event) for event in recent)), None)
