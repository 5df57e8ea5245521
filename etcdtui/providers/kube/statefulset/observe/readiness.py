"""A pod's readiness as a dependent of its member: a Service sends clients only to ready pods."""

from __future__ import annotations

import time

from etcdtui.model.cluster import RunState
from etcdtui.model.state.dependents import POD, Dependent, Readiness
from etcdtui.providers.kube.statefulset.observe.resources import Json
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState, pod_state, run_of, started_at

STATUS_DELAY = 5.0
"""Seconds that the kubelet gets to report the result of a probe."""


def pod_readiness(state: StatefulSetState, node: str) -> tuple[Dependent, ...]:
    """Return the readiness of a pod, which may not exist yet. Empty if no probe delays its readiness."""
    pod, container = state.pods.get(node), state.etcd.container
    delay = max(map(_probe_time, (state.etcd.template, *(pod["spec"]["containers"] if pod else ()))))
    if not delay or state.etcd.ordinal(node) is None:
        return ()
    delay, check = delay + STATUS_DELAY, "watch the pod's Ready condition"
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
