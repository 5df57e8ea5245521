"""Finds the reason why Kubernetes does not create, schedule or start a pod."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.causes.incident import Cause, Incident, is_running
from etcdtui.model.findings.causes.pods.common import SETTLING_TIME, of_pod, pods_of
from etcdtui.model.findings.causes.search import Search
from etcdtui.model.findings.codes import Code
from etcdtui.model.kubernetes.pods import Container, Pod
from etcdtui.model.kubernetes.statefulset import HALTED_SUFFIX, IMAGE_PULL_ERRORS
from etcdtui.model.monitoring.measures import TREND_WINDOW
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import duration, name_list

_REPORTED = "Kubernetes reports this"
_NOT_ETCD = "etcd does not run, so restarting or replacing the member does not help."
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
_MISSING_OBJECT = re.compile(r'(?i)(secret|configmap)s? "([\w.-]+)" not found')
_MISSING_KEY = re.compile(r"couldn't find key ([\w.-]+) in (Secret|ConfigMap) [\w-]+/([\w.-]+)")
_CONTAINER_ERRORS = ("CreateContainerConfigError", "CreateContainerError", "RunContainerError")
_VOLUME_EVENTS = ("FailedMount", "FailedAttachVolume", "FailedMapVolume")


def _cause(code: Code, topic: str, row: EndpointRow, message: str, *steps: str, edits: bool = True) -> Cause:
    """`edits` says whether the steps change the template, so that the pod has to be replaced."""
    return Cause(code, topic, (row,), message, _NOT_ETCD, steps, needs_restart=edits, proof=_REPORTED)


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
    text = f"Kubernetes cannot create pod {pod.name}: {error[:500]}"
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
        proof="the StatefulSet's policy and the readiness of its pods were read",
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
        f"PVC {claim.name} is not bound: {(pod.not_scheduled if is_vague else claim.last_event)[:400]}",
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
    text = f"pod {pod.name} cannot be scheduled: {message[:500]}"
    return _cause(Code.POD_UNSCHEDULABLE, steps[0], row, text, *steps, edits=bool(edits))


@of_pod
def not_started(incident: Incident, row: EndpointRow, pod: Pod) -> Cause | None:
    """Report the first obstacle between a scheduled pod and etcd's process."""
    container = pod.blocker
    if container is None or pod.not_scheduled or row.reading.answered or is_running(row):
        return None
    if pod.etcd is not None and pod.etcd.image.endswith(HALTED_SUFFIX):
        return None
    return next(_obstacles(incident, row, pod, container), None)


def _obstacles(incident: Incident, row: EndpointRow, pod: Pod, container: Container) -> Iterator[Cause]:
    manifest = pod.manifest
    message = container.error
    name = f"{'init container' if container.is_init else 'container'} {container.name}"
    if container.waiting_reason in IMAGE_PULL_ERRORS:
        event = pod.last_event("Failed", "InspectFailed", having=f'"{container.image}"')
        error = event.message if event else message
        edit = f"set the `image` of {name} to an image that its node can pull, or add `imagePullSecrets`"
        value = "volumePermissions.image" if container.name == "volume-permissions" else "image"
        text = f"pod {pod.name} cannot pull the image {container.image}: {error[:400]}"
        yield _cause(Code.POD_IMAGE_UNAVAILABLE, container.image, row, text, manifest.change(edit, value))
    if container.waiting_reason in _CONTAINER_ERRORS or container.exit_reason == "StartError":
        text = f"{name} of pod {pod.name} cannot start: {message[:400]}"
        edit = f"correct the field of {name} that the message names"
        value = ""
        if "runAsNonRoot" in message:  # text of Kubernetes
            edit = "set `securityContext.runAsUser` and `fsGroup` to a number other than 0"
            value = "containerSecurityContext.runAsUser"
        elif re.search(r"exec: |no command specified", message):
            edit = f"set the `command` of {name} to a binary that {container.image} has"
            value = "command"
            if re.search(r'sh"', message):
                edit += ", or use an image with a shell"
        create = _create_missing(pod, message)
        step = create or manifest.change(edit, value)
        yield _cause(Code.POD_CONTAINER_INVALID, step, row, text, step, edits=not create)
    has_run = container.started_at is not None or container.exit_code is not None
    age = incident.state.wall_time - (container.started_at or pod.created_at or 0)
    if not has_run and (event := pod.last_event(*_VOLUME_EVENTS)):
        # The last event is often only the timeout that an earlier error has caused.
        event = pod.last_event(*_VOLUME_EVENTS, having="not found") or event
        create = _create_missing(pod, event.message)
        step = create or manifest.change("correct that entry of `volumes`, unless its storage is at fault")
        if "Multi-Attach" in event.message:  # text of Kubernetes
            attachments = manifest.kubectl("get", "volumeattachments", namespace="")
            step = f"stop the pod that uses the volume on the other node ({attachments})"
        if create or age > SETTLING_TIME:
            text = f"pod {pod.name} cannot mount a volume: {event.message[:400]}"
            yield _cause(Code.POD_MOUNT_FAILS, step, row, text, step, edits=False)
    if not pod.address and (event := pod.last_event("FailedCreatePodSandBox", "NetworkNotReady")):
        all_pods = manifest.kubectl("get", "pods", "-A", "-o", "wide", namespace="")
        step = f"repair the network plugin or the container runtime of its node ({all_pods})"
        text = f"the kubelet cannot set up pod {pod.name}: {event.message[:400]}"
        yield _cause(Code.POD_SANDBOX_FAILS, "sandbox", row, text, step, edits=False)
    if container.is_init and (container.exit_code or (container.started_at and age > SETTLING_TIME)):
        yield _container_fault(row, pod, container, age)


def _create_missing(pod: Pod, message: str) -> str:
    """Return the step that creates the Secret, ConfigMap or key that a message misses."""
    rest = "or correct its name in the template; the kubelet retries automatically"
    if key := _MISSING_KEY.search(message):  # text of Kubernetes
        edit = pod.manifest.kubectl("edit", key[2].lower(), key[3])
        return f"add the key {key[1]} to {key[2]} {key[3]} ({edit}), {rest}"
    if missing := _MISSING_OBJECT.search(message):  # text of Kubernetes
        kind = "Secret" if missing[1].lower() == "secret" else "ConfigMap"
        return f"create {kind} {missing[2]} in namespace {pod.manifest.namespace}, {rest}"
    return ""


def _container_fault(row: EndpointRow, pod: Pod, container: Container, age: float) -> Cause:
    kind, field = ("init container", "initContainers") if container.is_init else ("sidecar", "containers")
    state = f"has not finished after {duration(age)}" if container.is_init else "is not ready"
    if container.exit_code is not None:
        state = f"exits with code {container.exit_code} ({container.exit_reason})"
    error = container.last_line or container.error or container.waiting_reason
    logs = pod.manifest.kubectl("logs", pod.name, "-c", container.name)
    edit = f"correct `{container.name}` in `{field}`, unless its log shows another cause"
    value = "initContainers" if container.is_init else "sidecars"
    if container.exit_reason == "OOMKilled":
        edit = f"raise `resources.limits.memory` of `{container.name}` in `{field}`"
    elif re.search(r"(chown|chmod).*not permitted", error):
        edit = f"set `securityContext.runAsUser: 0` for `{container.name}` in `{field}`. If it has that, the "
        edit += "volume forbids the change (as NFS does): remove it, and set the owner on the storage server"
        value = "volumePermissions"
    text = f"{kind} {container.name} of pod {pod.name} {state}{error and f': {error[:300]}'}"
    steps = f"read {logs}", pod.manifest.change(edit, value)
    return _cause(Code.POD_CONTAINER_FAILS, container.name, row, text, *steps)


@of_pod
def failing_sidecar(incident: Incident, row: EndpointRow, pod: Pod) -> Cause | None:
    """Report another container that keeps the pod of a working member out of its Services."""
    age = incident.state.wall_time - (pod.created_at or 0)
    others = [
        container for container in pod.containers if not container.is_ready and container is not pod.etcd
    ]
    if not others or not incident.serves(row) or (age < SETTLING_TIME and not others[0].restarts):
        return None
    reason = "etcd serves, but Services send no clients to a pod that is not ready."
    return replace(_container_fault(row, pod, others[0], age), reason=reason, is_warning=True)


@of_pod
def evicted(incident: Incident, row: EndpointRow, pod: Pod) -> Cause | None:
    """Report a recent eviction by the kubelet. The controller has already replaced that pod."""
    event = pod.last_event("Evicted")
    if event is None or incident.state.wall_time - event.at > TREND_WINDOW:
        return None
    edit = "raise `resources.requests` of the resource that the message names, or free it on the node"
    if "exceed" in event.message and "low on" not in event.message:  # text of Kubernetes
        edit = "raise the volume's `sizeLimit` or `resources.limits.ephemeral-storage`, as the message says"
    text = f"the kubelet evicted pod {pod.name}: {event.message[:400]}"
    cause = _cause(
        Code.POD_EVICTED, "evicted", row, text, pod.manifest.change(edit, "resources"), edits=False
    )
    reason = "An eviction deletes the pod's emptyDir volumes."
    return replace(
        cause, rows=() if pod.etcd and pod.etcd.exit_code else (row,), reason=reason, is_warning=True
    )
