"""Reduces the Kubernetes objects of a cluster to facts: for the drift check, and on the readiness of pods."""

import time
from collections.abc import Iterator, Mapping, Sequence

from etcdtui.model.cluster import ClusterState, Member, RunState
from etcdtui.model.kubernetes.statefulset import Budget, Claim, StatefulSet
from etcdtui.model.state.comeback import Comeback
from etcdtui.model.state.dependents import POD, Dependent, Readiness
from etcdtui.model.unknown import ABSENT, PRESENT, Presence, Unknown, attempt
from etcdtui.providers.kube.statefulset.observe.resources import Json
from etcdtui.providers.kube.statefulset.observe.state import (
    StatefulSetState,
    pod_state,
    run_of,
    started_at,
    timestamp_of,
)
from etcdtui.providers.kube.statefulset.pods.budgets import count_other_pods, is_ours, min_pods_kept_by

STATUS_DELAY = 5.0
"""Seconds that the kubelet gets to report the result of a probe."""


def collect_facts(
    workloads: Sequence[StatefulSetState],
    state: ClusterState,
    failures: Mapping[str, str],
    comebacks: Mapping[str, Comeback],
) -> Iterator[StatefulSet]:
    """Yield the facts of each StatefulSet of one cluster."""
    for workload in workloads:
        etcd = workload.etcd
        scaler = workload.autoscaler
        first = etcd.initial_size if etcd.scripted else None
        joining = [pod for pod in workload.pods if first is not None and (etcd.ordinal(pod) or 0) >= first]
        claims = () if isinstance(workload.pvcs, Unknown) else tuple(_claims(workload, workload.pvcs))
        yield StatefulSet(
            name=etcd.name,
            namespace=etcd.namespace,
            kubectl=etcd.kubectl,
            wanted=etcd.wanted,
            stopped=etcd.stopped,
            scaled_away={pod: _data_of(workload, pod) for pod in etcd.scaled_away},
            unread=workload.notes,
            pods={name: pod_state(pod, etcd.container) for name, pod in workload.pods.items()},
            member_pods={member.id: _pod_of(workload, member, state) for member in state.members},
            failures=failures,
            self_joining=joining,
            retrying=list(filter(workload.is_retrying, workload.pods)),
            foreign_claims=[claim.name for claim in claims if claim.name in workload.foreign_pvcs(claim.pod)],
            outdated=workload.outdated,
            partition=etcd.partition,
            claims=claims,
            budgets=None if workload.budgets is None else tuple(_budgets(workload, workloads)),
            autoscaler=(scaler.sentence(), scaler.way) if scaler else None,
            comebacks={pod: comebacks[pod] for pod in workload.pods if pod in comebacks},
            deletion_reason=workload.ending,
            has_gate=etcd.is_held,
            is_rollout_suspended=etcd.on_delete and etcd.has_saved_strategy,
        )


def _data_of(workload: StatefulSetState, pod: str) -> Presence:
    """Return whether a stopped pod still has its volume."""
    lost = attempt(lambda: workload.lost_data(pod))
    if isinstance(lost, Unknown):
        return lost
    return workload.unread_files or (ABSENT if lost else PRESENT)


def _claims(workload: StatefulSetState, pvcs: Mapping[str, Json]) -> Iterator[Claim]:
    etcd = workload.etcd
    for pod in dict.fromkeys((*workload.pods, *workload.pods_with_pvcs())):
        for name in etcd.pvc_names(pod):
            if name in pvcs:
                meta = pvcs[name].get("metadata", {})
                status = pvcs[name].get("status") or {}
                phase = "Terminating" if meta.get("deletionTimestamp") else status.get("phase", "")
                yield Claim(name, pod, phase, timestamp_of(meta.get("creationTimestamp")))
            elif pod in workload.pods:
                yield Claim(name, pod, "Missing", None)


def _budgets(workload: StatefulSetState, workloads: Sequence[StatefulSetState]) -> Iterator[Budget]:
    for budget in workload.budgets or ():
        name = budget["metadata"]["name"]
        covered = [other.etcd for other in workloads if other.owns("PodDisruptionBudget", name)]
        size = sum(etcd.size for etcd in covered)
        replicas = sum(etcd.replicas for etcd in covered)
        kept = min_pods_kept_by(budget, size, replicas)
        yield Budget(name, kept, bool(count_other_pods(budget, replicas)), is_ours(budget))


def _pod_of(workload: StatefulSetState, member: Member, state: ClusterState) -> str:
    """Return a member's pod, matched by URL, responding endpoint or name; empty if none matches."""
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


def pod_readiness(state: StatefulSetState, node: str) -> tuple[Dependent, ...]:
    """Return the readiness of a pod, which may not exist yet. Empty if no probe delays its readiness.

    It is a dependent of its member, because a Service sends clients only to ready pods.
    """
    pod = state.pods.get(node)
    container = state.etcd.container
    delay = max(map(_probe_time, (state.etcd.template, *(pod["spec"]["containers"] if pod else ()))))
    if not delay or state.etcd.ordinal(node) is None:
        return ()
    delay = delay + STATUS_DELAY
    check = "watch the pod's Ready condition"
    status = pod_state(pod, container) if pod else None
    if pod is None or status is None or status.deleted_at or status.run_state is not RunState.RUNNING:
        detail = status.summary if status else "it does not exist"
        return (Dependent(POD, node, Readiness.NOT_READY, detail, check, probe_time=delay),)
    run = run_of(pod, container)
    if status.ready:
        return (Dependent(POD, node, Readiness.READY, "", check, run, probe_time=delay),)
    is_new = time.time() - started_at(pod, container) < delay
    detail = "its readiness probe has not passed"
    return (Dependent(POD, node, Readiness.NOT_READY, detail, check, run, probe_time=delay, is_new=is_new),)


def _probe_time(container: Json) -> float:
    """Return the seconds that a healthy container may need to pass its probes, with one failure of each."""
    probes = filter(None, (container.get("startupProbe"), container.get("readinessProbe")))
    return sum(
        float(probe.get("initialDelaySeconds", 0))
        + int(probe.get("periodSeconds", 10) * (probe.get("successThreshold", 1) + 1))
        + int(probe.get("timeoutSeconds", 1))
        for probe in probes
    )
