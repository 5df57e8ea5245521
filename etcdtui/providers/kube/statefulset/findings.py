"""Drift findings: mismatches between replicas, pods, PVCs and members, each with a safe remedy."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from types import MappingProxyType

from etcdtui.model.cluster import ClusterState, Member, RunState
from etcdtui.model.events import Severity
from etcdtui.model.findings.base import critical, warning
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.quorum import is_healthy_voter, quorum_of
from etcdtui.model.text import duration, sanitize
from etcdtui.providers.kube.statefulset.budgets import count_other_pods, is_ours, min_pods_kept_by
from etcdtui.providers.kube.statefulset.state import StatefulSetState, pod_state, timestamp_of, waiting_reason

CHECK = "drift"
CRASH_LOOP_RESTARTS = 3
"""Restart count from which a failed container is treated as crash looping."""
KUBELET_WAIT = 60.0
"""Extra seconds after a pod's grace period for a busy kubelet to report that the pod has terminated."""
DATA_LOST_MESSAGES = (
    "has already been bootstrapped",
    "Was the raft log corrupted, truncated, or lost?",
    "could not retrieve cluster information from the given URLs",
)
"""Fatal etcd log messages that indicate a lost data directory. The second appears if the member had joined an
existing cluster.
"""
MEMBER_REMOVED_MESSAGE = "permanently removed from the cluster"
"""Fatal etcd log message when the data directory belongs to a removed member."""
DISK_FULL_MESSAGE = "no space left on device"
NEW_PVC_MAX_AGE = 3600.0
"""Maximum age in seconds at which a recreated PVC is reported as the cause of its member's failure."""
INITIAL_PVC_WINDOW = 60.0
"""The initial PVCs of a cluster are assumed to be created within this many seconds of each other."""
IMAGE_ERRORS = frozenset({"ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull"})
CONFIG_ERRORS = frozenset({"CreateContainerConfigError", "CreateContainerError", "RunContainerError"})
"""Container waiting reasons that indicate a problem with the image or the container configuration."""


def drift(
    workload: StatefulSetState,
    state: ClusterState,
    reasons: Mapping[str, str] = MappingProxyType({}),
    *,
    now: float = 0.0,
    alone: bool = True,
) -> tuple[Finding, ...]:
    """Return the mismatches, most dangerous first, or one OK finding if there are none.

    Args:
        reasons: failure reason per pod, from etcd's log or from Kubernetes if the pod cannot be created.
        now: current Unix time.
        alone: whether all members run in this StatefulSet.
    """
    if workload.ending:
        text = f"{workload.ending}, with all pods, PVCs and data: save a snapshot while etcd runs"
        return (Finding(CHECK, Severity.CRITICAL, text, "snapshot-save"),)
    findings = (
        *_members_without_pod(workload, state),
        *_pods_without_member(workload, state),
        *_crash_loops(workload, reasons),
        *_stuck_pods(workload, now),
        *_pvc_problems(workload),
        *_new_pvcs(workload, state, now),
        *_missing_pods(workload, reasons),
        *_ephemeral_storage(workload),
        *_stale_pvcs(workload, state),
        *_stopped_pods(workload, state),
        *_autoscaler(workload),
        *_outdated_pods(workload),
        *(_budgets(workload) if alone else ()),
    )
    return findings or (Finding(CHECK, Severity.OK, "replicas, pods, PVCs and members agree"),)


def _warning(message: str, remedy: str = "", pod: str = "", *, voters: int | None = None) -> Finding:
    """Return a warning. `pod` is the target of the remedy; `voters` is the argument of ``scale``."""
    options = () if voters is None else (("voters", str(voters)),)
    return warning(CHECK, message, *([Remedy(remedy, pod, options)] if remedy else []))


def pod_of(workload: StatefulSetState, member: Member, state: ClusterState) -> str:
    """Return the name of a member's pod, matched by URL, responding endpoint or name.

    Empty if none matches.
    """
    hosts = [
        url.partition("://")[2].rpartition(":")[0].strip("[]")
        for url in (*member.peer_urls, *member.client_urls)
    ]
    if pod_name := next(filter(None, map(workload.etcd.pod_at, hosts)), ""):
        return pod_name
    addresses = {(pod.get("status") or {}).get("podIP"): name for name, pod in workload.pods.items()}
    if pod_name := next((addresses[host] for host in hosts if host in addresses), ""):
        return pod_name
    for row in state.rows:
        if row.member is not None and row.member.id == member.id and row.node is not None:
            return row.node.name if workload.etcd.ordinal(row.node.name) is not None else ""
    # A pod of another StatefulSet or namespace may have the same name.
    elsewhere = any("svc" in host.split(".") for host in hosts)
    return member.name if not elsewhere and workload.etcd.ordinal(member.name) is not None else ""


def _members_without_pod(workload: StatefulSetState, state: ClusterState) -> Iterator[Finding]:
    """Report members that the StatefulSet has no replica for, and members that never started."""
    if not state.members_known:
        return
    for member in state.members:
        pod = pod_of(workload, member, state)
        label = f"member {sanitize(member.label)} ({member.hex_id})"
        remaining = sum(not other.is_learner and other is not member for other in state.members)
        if pod and pod not in (*workload.etcd.wanted, *workload.etcd.stopped, *workload.pods):
            yield _warning(
                f"{label} has no pod and no StatefulSet replica: remove the member", "scale", voters=remaining
            )
        elif not member.started and pod and pod in workload.pods:
            yield _warning(f"{label} was added and has not started in {pod}: check its log")
        elif not member.started and not pod:
            yield _warning(
                f"{label} was added and belongs to no pod: remove the member", "scale", voters=remaining
            )


def _pods_without_member(workload: StatefulSetState, state: ClusterState) -> Iterator[Finding]:
    """Report running pods that are not cluster members."""
    if not state.members_known:
        return
    taken = {pod_of(workload, member, state) for member in state.members}
    for name, pod in workload.pods.items():
        if name in taken or pod["metadata"].get("deletionTimestamp"):
            continue
        if pod_state(pod, workload.etcd.container).run_state is RunState.RUNNING:
            yield _warning(f"pod {name} is running but is not a member: scale down to remove it", "scale")


def _crash_loops(workload: StatefulSetState, reasons: Mapping[str, str]) -> Iterator[Finding]:
    for name, pod in workload.pods.items():
        status = pod_state(pod, workload.etcd.container)
        lost = any(phrase in reasons.get(name, "") for phrase in DATA_LOST_MESSAGES)
        if status.run_state is RunState.FAILED and (lost or status.restarts >= CRASH_LOOP_RESTARTS):
            ordinal, size = workload.etcd.ordinal(name), workload.etcd.initial_size
            why = reasons.get(name) or sanitize(status.summary, 80)
            text = f"{name} keeps failing ({status.restarts} restarts, {why})"
            if workload.etcd.scripted and size is not None and ordinal is not None and ordinal >= size:
                left = workload.etcd.count_with(name) - 1
                yield _warning(
                    f"{text}: scale to {left}, which cleans up after its scripts", "scale", voters=left
                )
            else:
                yield _failed_pod(workload, name, text, why)


def _failed_pod(workload: StatefulSetState, name: str, text: str, why: str) -> Finding:
    """Return a finding whose remedy depends on etcd's last log message."""
    if any(phrase in why for phrase in DATA_LOST_MESSAGES):
        return _warning(f"{text}: replace the member", "replace-member", name)
    if MEMBER_REMOVED_MESSAGE in why and workload.etcd.wanted[-1:] == (name,):
        left = workload.etcd.replicas - 1
        return _warning(
            f"{text}: scale to {left} and up again, which gives it a new volume", "scale", voters=left
        )
    if DISK_FULL_MESSAGE in why:
        return _warning(f"{text}: expand its PVC")
    return _warning(f"{text}: check its log")


def _stuck_pods(workload: StatefulSetState, now: float) -> Iterator[Finding]:
    """Report pods that Kubernetes cannot start or terminate."""
    for name, pod in workload.pods.items():
        status = pod_state(pod, workload.etcd.container)
        reason, summary = waiting_reason(pod, workload.etcd.container), sanitize(status.summary, 160)
        if (deadline := timestamp_of(pod["metadata"].get("deletionTimestamp"))) is not None:
            if now - deadline > KUBELET_WAIT:
                machine = sanitize(pod["spec"].get("nodeName") or "its machine", 80)
                text = f"{name} should have terminated {duration(now - deadline)} ago on {machine}"
                yield _warning(
                    f"{text}: kill the pod once you are sure that machine is off", "kill-node", name
                )
        elif reason == "Unschedulable":
            yield _warning(f"{name} is {summary}: free up or add the resources it requests")
        elif reason in IMAGE_ERRORS:
            yield _warning(f"{name} does not start, {summary}: use an image that its machine can pull")
        elif reason in CONFIG_ERRORS:
            yield _warning(f"{name} does not start, {summary}: correct that in the StatefulSet's template")


def _ephemeral_storage(workload: StatefulSetState) -> Iterator[Finding]:
    """Report a data directory that would be lost when its pod is deleted."""
    for name in workload.etcd.wanted[:1]:
        if why := workload.loss_with_pod(name):
            yield _warning(f"{name}: {why}; a node drain or an update would delete it")


def _missing_pods(workload: StatefulSetState, reasons: Mapping[str, str]) -> Iterator[Finding]:
    """Report replicas that have no pod."""
    for name in workload.etcd.wanted:
        if name not in workload.pods:
            why = f" ({reasons[name]})" if reasons.get(name) else ""
            yield _warning(f"{name} has no pod{why}: Kubernetes creates it once the cause is fixed")


def _pvc_problems(workload: StatefulSetState) -> Iterator[Finding]:
    """Report pods whose PVC is missing, terminating, pending or lost."""
    if workload.pvcs is None:
        return
    for pod in workload.pods:
        for pvc in workload.etcd.pvc_names(pod):
            claim = workload.pvcs.get(pvc)
            phase = ((claim or {}).get("status") or {}).get("phase", "")
            if claim is None:
                yield _warning(f"{pod} runs without PVC {pvc}: replace the member", "replace-member", pod)
            elif claim.get("metadata", {}).get("deletionTimestamp"):
                text = f"PVC {pvc} is being deleted, and its data will be lost when pod {pod} terminates"
                yield _warning(
                    f"{text}: replace the member while the others are healthy", "replace-member", pod
                )
            elif phase == "Lost":
                yield _warning(f"PVC {pvc} has lost its volume: replace the member", "replace-member", pod)
            elif phase == "Pending":
                yield _warning(f"PVC {pvc} is not bound: check its events and StorageClass")


def _new_pvcs(workload: StatefulSetState, state: ClusterState, now: float) -> Iterator[Finding]:
    """Report unhealthy voters whose PVC was recreated. They have lost their data but may still vote."""
    created = {
        name: when
        for name, pvc in (workload.pvcs or {}).items()
        if (when := timestamp_of(pvc.get("metadata", {}).get("creationTimestamp"))) is not None
    }
    first = min(created.values(), default=0.0)
    for row in state.voters:
        pod = pod_of(workload, row.member, state) if row.member is not None and row.member.started else ""
        if not pod or is_healthy_voter(state, row):
            continue
        for pvc in workload.etcd.pvc_names(pod):
            when = created.get(pvc, first)
            if when - first > INITIAL_PVC_WINDOW and now - when < NEW_PVC_MAX_AGE:
                text = f"PVC {pvc} was created {duration(max(0.0, now - when))} ago, and {pod} is not healthy"
                advice = "if it ran before that, its data is lost: replace the member before others fail"
                yield critical(CHECK, f"{text}; {advice}", Remedy("replace-member", row.key))


def _autoscaler(workload: StatefulSetState) -> Iterator[Finding]:
    if (scaler := workload.autoscaler) is not None:
        text = f"{scaler.sentence()}, but ignores etcd membership: it stops voters and adds idle pods"
        yield _warning(f"{text}: {scaler.way}")


def _outdated_pods(workload: StatefulSetState) -> Iterator[Finding]:
    """Report pods with an outdated template that Kubernetes will not update automatically."""
    etcd = workload.etcd
    # Pods below the partition are recreated from the old template.
    kept = [name for name in workload.outdated if name in etcd.wanted[: etcd.partition]]
    for names in (kept, [name for name in workload.outdated if name not in kept]):
        if not names:
            continue
        run = "runs" if len(names) == 1 else "run"
        text = f"{', '.join(names)} {run} an older template of StatefulSet {etcd.name}"
        if names is kept:
            # Lowering the partition would make Kubernetes replace the pods without checking etcd's health.
            patch = '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}'
            command = f"kubectl -n {etcd.namespace} patch sts {etcd.name} -p '{patch}'"
            text += f", and its updateStrategy has partition {etcd.partition}: a restart keeps the old one"
            yield _warning(f"{text}; to update them by a rolling restart, first {command}")
        else:
            yield _warning(f"{text}: a rolling restart updates them", "rolling-restart")


def _stale_pvcs(workload: StatefulSetState, state: ClusterState) -> Iterator[Finding]:
    """Report PVCs of removed members. A new pod with the same name would reuse their data."""
    if workload.pvcs is None or not state.members_known:
        return
    taken = {pod_of(workload, member, state) for member in state.members}
    for template in workload.etcd.pvcs:
        for pvc in workload.pvcs:
            pod = pvc.removeprefix(f"{template}-")
            if pod == pvc or workload.etcd.ordinal(pod) is None:
                continue
            if pod not in taken and pod not in workload.pods and pod not in workload.etcd.stopped:
                yield _warning(f"PVC {pvc} holds the data of a removed member: scaling up deletes it first")


def _stopped_pods(workload: StatefulSetState, state: ClusterState) -> Iterator[Finding]:
    taken = {pod_of(workload, member, state) for member in state.members}
    for left, name in enumerate(workload.etcd.stopped, workload.etcd.replicas):
        if state.members_known and name not in taken:
            yield _warning(
                f"{name} is stopped and its member was removed: scale to {left} to decommission it",
                "scale",
                voters=left,
            )
        else:
            yield _warning(f"{name} is stopped: start it", "start-all")


def shared_budgets(workloads: Sequence[StatefulSetState], voters: int) -> Iterator[Finding]:
    """Report if a node drain could break the quorum of a cluster that spans several StatefulSets."""
    if voters < 3 or any(workload.budgets is None for workload in workloads):
        return
    lost, seen = 0, set()
    for workload in workloads:
        name = workload.budgets[0]["metadata"]["name"] if workload.budgets else ""
        if not workload.budgets:
            lost += workload.etcd.size
        elif name not in seen:
            seen.add(name)
            covered = [s.etcd for s in workloads if name in (b["metadata"]["name"] for b in s.budgets or ())]
            size, replicas = sum(etcd.size for etcd in covered), sum(etcd.replicas for etcd in covered)
            lost += max(0, size - min_pods_kept_by(workload.budgets[0], size, replicas))
    if voters - lost < (quorum := quorum_of(voters)):
        text = f"a drain may evict {lost} of {voters} voters in all StatefulSets, and quorum is {quorum}"
        yield _warning(
            f"{text}: cover all of their pods with one PodDisruptionBudget with minAvailable {quorum}"
        )


def _budgets(workload: StatefulSetState) -> Iterator[Finding]:
    """Report PodDisruptionBudgets that allow a node drain to break quorum."""
    size = workload.etcd.size
    if workload.budgets is None or size < 3:
        return
    if not workload.budgets:
        yield _warning("no PodDisruptionBudget covers the pods: a drain may break quorum")
        return
    if len(workload.budgets) > 1:
        names = ", ".join(sanitize(budget["metadata"]["name"]) for budget in workload.budgets)
        yield _warning(f"PodDisruptionBudgets {names} cover the same pods: Kubernetes then evicts none")
    for budget in workload.budgets:
        name, kept = (
            sanitize(budget["metadata"]["name"]),
            min_pods_kept_by(budget, size, workload.etcd.replicas),
        )
        if kept < (quorum := quorum_of(size)):
            text = f"PodDisruptionBudget {name} keeps {kept} of {size} pods, quorum is {quorum}"
            if count_other_pods(budget, workload.etcd.replicas):
                yield _warning(f"{text}: it covers other pods too, so create a separate budget for etcd")
            else:
                yield _warning(f"{text}: set minAvailable to {quorum}", "scale" if is_ours(budget) else "")
