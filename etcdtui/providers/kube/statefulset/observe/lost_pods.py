"""Finds the pods whose Kubernetes node is not Ready. Their status is outdated, and etcd may still run."""

import time
from collections.abc import Mapping
from typing import Any

from etcdtui.model.kubernetes.statefulset import KUBELET_WAIT
from etcdtui.model.unknown import Unknown
from etcdtui.providers.kube.statefulset.observe.resources import Json
from etcdtui.providers.kube.statefulset.observe.state import NODE_LOST, is_ready, timestamp_of


def machine_to_check(pod: Json) -> str:
    """Return a pod's node if it may be lost. Kubernetes marks all pods of such a node as not ready."""
    has_ended = (pod.get("status") or {}).get("phase") in ("Failed", "Succeeded")
    is_fine = is_ready(pod) and "deletionTimestamp" not in pod["metadata"]
    return "" if has_ended or is_fine else pod["spec"].get("nodeName") or ""


def node_problem(name: str, node: Json) -> str:
    """Describe a Node that is not Ready, or is empty because it does not exist. Empty for any other."""
    if not node:
        return f"Kubernetes node {name} no longer exists"
    return "" if is_ready(node) else f"Kubernetes node {name} is not Ready"


def with_node_state(pod: dict[str, Any], nodes: Mapping[str, Json | Unknown]) -> dict[str, Any]:
    """Return the pod, with the reason `NODE_LOST` if its node is lost."""
    if not (name := machine_to_check(pod)):
        return pod
    node = nodes.get(name, Unknown("not read"))
    problem = _infer_problem(name, pod) if isinstance(node, Unknown) else node_problem(name, node)
    status = {**(pod.get("status") or {}), "reason": NODE_LOST, "message": problem}
    return {**pod, "status": status} if problem else pod


def _infer_problem(name: str, pod: Json) -> str:
    """Like `node_problem`, from the pod alone."""
    conditions = {entry.get("type"): entry for entry in (pod.get("status") or {}).get("conditions") or ()}
    ready = conditions.get("Ready", {})
    # A kubelet gives a reason for an unready pod. The node controller changes only the status.
    is_marked = ready.get("status") == "False" and not ready.get("reason")
    if is_marked and conditions.get("ContainersReady", {}).get("status") != "False":
        return f"Kubernetes node {name} is not Ready"
    deleted_at = timestamp_of(pod["metadata"].get("deletionTimestamp"))
    if deleted_at and time.time() - deleted_at > KUBELET_WAIT:
        return f"Kubernetes node {name} has not confirmed the pod's deletion"
    return ""
