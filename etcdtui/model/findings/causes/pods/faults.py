"""Looks up the state of a pod or a container in the table of reasons, and turns the row into a cause."""

import re
from collections.abc import Callable
from typing import NamedTuple

from etcdtui.model.cluster import EndpointRow
from etcdtui.model.findings.causes.incident import PROBATION_PERIOD, Cause, Incident
from etcdtui.model.findings.causes.pods.common import NOT_ETCD, evidence_of, pods_of
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.pod_reasons import (
    PLAIN_EXITS,
    REASONS,
    UNKNOWN,
    Ending,
    Fix,
    Reason,
    Source,
    find_reason,
)
from etcdtui.model.kubernetes.pods import Container, Pod, PodEvent
from etcdtui.model.kubernetes.statefulset import HALTED_SUFFIX, SETTLING_TIME
from etcdtui.model.text import plural

_DESCRIBE = Fix("read {command}", command="describe pod {pod}")
_PROGRESS = ("Pulling", "Pulled", "Created", "Started")
"""The events that follow once the volumes and the sandbox are set up."""


class Fault(NamedTuple):
    row: Reason
    name: str
    """Kubernetes' reason, with the exit code if there is one."""
    message: str
    container: Container | None = None
    """None if it is about the whole pod."""

    @property
    def fields(self) -> dict[str, str]:
        match = re.search(self.row.having, self.message)  # text of Kubernetes
        return match.groupdict() if match else {}

    @property
    def topic(self) -> str:
        """Equal for the pods that share the fault. Their messages differ in names and IDs."""
        subject = (self.container.name, self.container.image) if self.container else ()
        name = self.name if self.name[-1:].isdigit() or not self.row.meaning else ""
        return " ".join((*subject, name, self.row.meaning, *self.fields.values()))


def event_fault(source: Source, event: PodEvent) -> Fault | None:
    row = find_reason(source, event.reason, event.message)
    return Fault(row, event.reason, event.message) if row and row.code else None


def status_fault(pod: Pod) -> Fault | None:
    """Return the reason why this pod has ended, before the controller replaces it."""
    if pod.ended is None:
        return None
    return event_fault(Source.POD, pod.ended) or Fault(UNKNOWN[Source.POD], *pod.ended[:2])


def setup_fault(pod: Pod, now: float) -> Fault | None:
    """Return the reason why the kubelet does not get as far as the containers."""
    progress = pod.last_event(*_PROGRESS)
    events = (event for event in reversed(pod.events) if progress is None or event.at > progress.at)
    faults = list(filter(None, (event_fault(Source.SETUP, event) for event in events)))
    # The last event is often only the timeout that an earlier error has caused.
    alike = (fault for fault in faults if fault.row.code is faults[0].row.code)
    fault = min(alike, key=lambda fault: REASONS[Source.SETUP].index(fault.row), default=None)
    is_new = now - (pod.created_at or 0) < SETTLING_TIME
    return None if fault and fault.row.may_pass and is_new else fault


def container_fault(incident: Incident, pod: Pod, container: Container) -> Fault | None:
    """Return the reason why a container waits, or else the reason of its last exit."""
    if container.image.endswith(HALTED_SUFFIX):
        return None
    if name := container.waiting_reason:
        # A back-off may not repeat the error of the pull.
        pull = pod.last_event("Failed", "InspectFailed", having=f'"{container.image}"')
        row = find_reason(Source.WAITING, name, container.error) or UNKNOWN[Source.WAITING]
        if pull and row.code is Code.POD_IMAGE_UNAVAILABLE:
            return Fault(
                find_reason(Source.WAITING, name, pull.message) or row, name, pull.message, container
            )
        if row.code:
            return Fault(row, name, container.error, container)

    now = incident.state.wall_time
    if container.exit_code is None or now - (container.started_at or now) > SETTLING_TIME:
        return None
    node = evidence_of(incident, pod)
    # Once etcd has started, its last line is about its own work.
    lines = node.log[-1:] if container is pod.etcd and not node.starts else [container.last_line]
    message = "; ".join(dict.fromkeys(filter(None, (container.error, *lines))))
    name = container.exit_reason
    row = find_reason(Source.TERMINATED, name, message, container.exit_code) or UNKNOWN[Source.TERMINATED]
    is_recovering = container.started_at or now - container.exited_at < SETTLING_TIME
    if not row.code or (row.may_pass and is_recovering):
        return None
    # The kubelet drops most events of a long restart loop.
    kill = container.last_kill if name in PLAIN_EXITS and row.ending is not Ending.NEVER_RAN else None
    if (
        kill
        and container.exited_at - kill.at < PROBATION_PERIOD
        and (fault := event_fault(Source.KILL, kill))
    ):
        return fault._replace(container=container)
    return Fault(row, f"{name}, exit code {container.exit_code}".lstrip(", "), message, container)


def cause_of(
    incident: Incident, row: EndpointRow, pod: Pod, find: Callable[[Incident, Pod], Fault | None]
) -> Cause | None:
    """Return the cause of the fault that `find` gives for a pod. Pods that share it get the same steps."""
    fault = find(incident, pod)
    if fault is None or fault.row.code is None:
        return None
    faults = ((other, find(incident, other)) for other in pods_of(incident))
    first = next((other for other, its in faults if its and its.topic == fault.topic), pod)
    container = fault.container
    subject = f"{pod.title_of(container)} of pod {pod.name}" if container else f"pod {pod.name}"
    restarts = plural(container.restarts, "restart") if container and container.restarts else ""
    remarks = "; ".join(filter(None, (fault.row.meaning, restarts)))
    fix = fault.row.fix
    steps = [_step(first, fault, fix or _DESCRIBE)]
    if container and container is not pod.etcd and fault.row.code is Code.POD_CONTAINER_FAILS:
        steps.insert(0, f"read {pod.manifest.kubectl('logs', first.name, '-c', container.name)}")
    return Cause(
        fault.row.code,
        fault.topic,
        (row,),
        f"{subject}: {fault.name}{remarks and f' ({remarks})'}{fault.message and f': {fault.message}'}",
        NOT_ETCD if fix else "",
        tuple(steps),
        # The controller replaces a pod that has ended.
        needs_restart=fix is not None and fix.value is not None and fault.row not in REASONS[Source.POD],
    )


def _step(pod: Pod, fault: Fault, fix: Fix) -> str:
    manifest = pod.manifest
    fields = {"pod": pod.name, "namespace": manifest.namespace, **fault.fields}
    value = fix.value
    if container := fault.container:
        fields |= {"container": pod.title_of(container), "image": container.image}
        if container.name == "volume-permissions":
            value = "volumePermissions.image" if value == "image" else "volumePermissions"
        elif container is not pod.etcd:
            value = "initContainers" if container.is_init else "sidecars"
    command = manifest.kubectl(*(word.format_map(fields) for word in fix.command.split()))
    text = fix.text.format(command=command, **fields)
    return text if fix.value is None else manifest.change(text, value or "")
