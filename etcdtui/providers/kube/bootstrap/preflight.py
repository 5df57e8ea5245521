"""Preflight checks for a bootstrap: namespace, storage, nodes, certificates and leftover PVCs."""

from __future__ import annotations

import base64
from collections.abc import Iterator, Sequence
from typing import Any

from etcdtui.model.bootstrap import KubeBootstrap, PodAntiAffinity, Tls
from etcdtui.model.text import plural, sanitize
from etcdtui.providers.bootstrap import PreflightResult
from etcdtui.providers.certs.client import ProvidedCertificates, faults
from etcdtui.providers.certs.store import utc_now
from etcdtui.providers.kube.bootstrap.manifests import Manifests
from etcdtui.providers.kube.connection.api import Api, ApiError

_FILES = ("ca.crt", "tls.crt", "tls.key")
_DEFAULT_CLASS_ANNOTATION = "storageclass.kubernetes.io/is-default-class"


def preflight_cluster(api: Api, manifests: Manifests) -> PreflightResult:
    """Run all preflight checks. Raises ProviderError if the API server is unreachable."""
    problems = [
        *_check_namespace(api, manifests),
        *_leftover_pvcs(api, manifests),
        *_check_storage_class(api, manifests.plan),
    ]
    problems += _missing_secrets(api, manifests)
    node_problems, advice = _check_node_count(api, manifests.plan)
    summary = f"namespace {manifests.namespace} exists and has no PVC of an earlier cluster"
    return PreflightResult("", (*problems, *node_problems), tuple(advice), "" if problems else summary)


def _check_namespace(api: Api, manifests: Manifests) -> Iterator[str]:
    try:
        exists = api.find(f"/api/v1/namespaces/{manifests.namespace}") is not None
    except ApiError as error:
        if error.status != 403:
            raise
        # Our permissions may be limited to the namespace. If the namespace is missing, later requests fail
        # anyway.
        return
    if not exists:
        yield f"there is no namespace {manifests.namespace}: kubectl create namespace {manifests.namespace}"


def _leftover_pvcs(api: Api, manifests: Manifests) -> Iterator[str]:
    items = api.get(f"/api/v1/namespaces/{manifests.namespace}/persistentvolumeclaims")["items"]
    pvcs = {pvc["metadata"]["name"] for pvc in items}
    leftover = [f"data-{pod}" for pod in manifests.pods if f"data-{pod}" in pvcs]
    if leftover:
        yield (
            f"{plural(len(leftover), 'PVC')} of an earlier cluster exist, and data is never "
            f"overwritten; to delete them: kubectl -n {manifests.namespace} delete pvc {' '.join(leftover)}"
        )


def _check_storage_class(api: Api, plan: KubeBootstrap) -> Iterator[str]:
    if not plan.storage:
        return
    try:
        classes = api.get("/apis/storage.k8s.io/v1/storageclasses")["items"]
    except ApiError as error:
        if error.status != 403:
            raise
        return
    names, requested = [c["metadata"]["name"] for c in classes], plan.storage_class
    if requested and requested not in names:
        yield f"there is no StorageClass {requested}; available: {', '.join(map(sanitize, names)) or 'none'}"
    defaults = [(c["metadata"].get("annotations") or {}).get(_DEFAULT_CLASS_ANNOTATION) for c in classes]
    if not requested and "true" not in defaults:
        yield "there is no default StorageClass: set `storage_class` in the profile"


def _missing_secrets(api: Api, manifests: Manifests) -> Iterator[str]:
    """Yield the problems of the Secrets that hold user-provided certificates."""
    if manifests.plan.tls is not Tls.PROVIDED:
        return
    for name, peer in zip(manifests.secrets, (False, True), strict=True):
        label = f"Secret {manifests.namespace}/{name}"
        secret = api.find(f"/api/v1/namespaces/{manifests.namespace}/secrets/{name}")
        if secret is None:
            yield f"there is no {label}: create it with your certificates"
        else:
            yield from secret_faults(
                label, secret, [f"{pod}.{manifests.domain}" for pod in manifests.pods], peer=peer
            )


def secret_faults(what: str, secret: dict[str, Any], hosts: Sequence[str], *, peer: bool) -> Iterator[str]:
    """Yield the problems that prevent members from using the certificates in a Secret.

    Args:
        what: name of the Secret, used in messages.
        hosts: DNS names of the pods.
        peer: whether the certificates are for peer connections.
    """
    try:
        data = secret.get("data") or {}
        ca, cert, key = (base64.b64decode(data[file], validate=True) for file in _FILES)
    except (KeyError, ValueError):
        yield f"{what}: expected {', '.join(_FILES)}"
        return
    certs = ProvidedCertificates(ca, cert, key, *(f"{what}: {file}" for file in _FILES))
    yield from (text for fatal, text in faults(certs, hosts, utc_now(), peer=peer) if fatal)


def _check_node_count(api: Api, plan: KubeBootstrap) -> tuple[list[str], list[str]]:
    """Return errors and warnings if there are too few Kubernetes nodes.

    Skipped if listing nodes is forbidden.
    """
    if plan.pod_anti_affinity is PodAntiAffinity.NONE:
        return [], []
    try:
        nodes = api.get("/api/v1/nodes")["items"]
    except ApiError as error:
        if error.status != 403:
            raise
        return [], []
    schedulable = [node for node in nodes if not (node.get("spec") or {}).get("unschedulable")]
    if len(schedulable) >= plan.members:
        return [], []
    shortage = f"{plural(len(schedulable), 'node')} for {plural(plan.members, 'pod')}"
    if plan.pod_anti_affinity is PodAntiAffinity.REQUIRED:
        return [f"{shortage}, but `pod_anti_affinity: required` needs one node per pod"], []
    return [], [f"{shortage}: pods on the same node fail together"]
