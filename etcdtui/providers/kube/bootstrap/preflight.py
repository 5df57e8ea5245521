"""Preflight checks for a bootstrap: namespace, storage, nodes, certificates and leftover PVCs."""

import base64
from collections.abc import Iterator, Sequence
from typing import Any

from etcdtui.etcd.access import ClientTls
from etcdtui.model.bootstrap.plan import KubeBootstrap, PodAntiAffinity, Tls
from etcdtui.model.observed.facts import Problem, Role
from etcdtui.model.text import plural, sanitize
from etcdtui.providers.certs.issue import utc_now
from etcdtui.providers.certs.provided import problems_of
from etcdtui.providers.kube.bootstrap.manifests import Manifests
from etcdtui.providers.kube.connection.api import Api, ApiForbidden
from etcdtui.providers.setup.bootstrap import PreflightResult

_FILES = ("ca.crt", "tls.crt", "tls.key")
_DEFAULT_CLASS_ANNOTATION = "storageclass.kubernetes.io/is-default-class"


def preflight_cluster(api: Api, manifests: Manifests) -> PreflightResult:
    """Run all preflight checks. Raises ProviderError if the API server is unreachable."""
    problems = [
        *_check_namespace(api, manifests),
        *_leftover_pvcs(api, manifests),
        *_check_storage_class(api, manifests.plan),
    ]
    node_problems, advice = _check_node_count(api, manifests.plan)
    for problem in dict.fromkeys(_check_secrets(api, manifests)):
        (problems if problem.is_fatal else advice).append(problem.text)
    summary = f"namespace {manifests.namespace} exists and has no PVC of an earlier cluster"
    return PreflightResult("", (*problems, *node_problems), tuple(advice), "" if problems else summary)


def _check_namespace(api: Api, manifests: Manifests) -> Iterator[str]:
    try:
        exists = api.find(f"/api/v1/namespaces/{manifests.namespace}") is not None
    except ApiForbidden:
        # Our permissions may be limited to the namespace. If the namespace is missing, later requests fail
        # anyway.
        return
    if not exists:
        create = api.access.kubectl.line("create", "namespace", manifests.namespace)
        yield f"there is no namespace {manifests.namespace}: {create}"


def _leftover_pvcs(api: Api, manifests: Manifests) -> Iterator[str]:
    items = api.get(f"/api/v1/namespaces/{manifests.namespace}/persistentvolumeclaims")["items"]
    pvcs = {pvc["metadata"]["name"] for pvc in items}
    leftover = [f"data-{pod}" for pod in manifests.pods if f"data-{pod}" in pvcs]
    if leftover:
        delete = api.access.kubectl.line("delete", "pvc", *leftover, namespace=manifests.namespace)
        yield (
            f"{plural(len(leftover), 'PVC')} of an earlier cluster exist, and data is never "
            f"overwritten; to delete them with that cluster's data: {delete}"
        )


def _check_storage_class(api: Api, plan: KubeBootstrap) -> Iterator[str]:
    if not plan.storage:
        return
    try:
        classes = api.get("/apis/storage.k8s.io/v1/storageclasses")["items"]
    except ApiForbidden:
        return
    names = [c["metadata"]["name"] for c in classes]
    requested = plan.storage_class
    if requested and requested not in names:
        yield f"there is no StorageClass {requested}; available: {', '.join(map(sanitize, names)) or 'none'}"
    defaults = [(c["metadata"].get("annotations") or {}).get(_DEFAULT_CLASS_ANNOTATION) for c in classes]
    if not requested and "true" not in defaults:
        yield "there is no default StorageClass: set `storage_class` in the profile"


def _check_secrets(api: Api, manifests: Manifests) -> Iterator[Problem]:
    """Yield the problems of the Secrets that hold user-provided certificates."""
    if manifests.plan.tls is not Tls.PROVIDED:
        return
    hosts = [f"{pod}.{manifests.domain}" for pod in manifests.pods]
    for name, role in zip(manifests.secrets, (Role.SERVER, Role.PEER), strict=True):
        label = f"Secret {manifests.namespace}/{name}"
        secret = api.find(f"/api/v1/namespaces/{manifests.namespace}/secrets/{name}")
        if secret is None:
            yield Problem(f"there is no {label}: create it with your certificates")
        else:
            yield from secret_problems(label, secret, hosts, role)


def secret_problems(label: str, secret: dict[str, Any], hosts: Sequence[str], role: Role) -> list[Problem]:
    """Return the problems of the certificates in a Secret, for pods with these DNS names."""
    try:
        data = secret.get("data") or {}
        ca, cert, key = (base64.b64decode(data[file], validate=True) for file in _FILES)
    except KeyError, ValueError:
        return [Problem(f"{label}: expected {', '.join(_FILES)}")]
    files = ClientTls(ca, cert, key, ca_file=f"{label}: ca.crt", cert_file=f"{label}: tls.crt")
    return problems_of(files, "tls.key", role, hosts, utc_now())


def _check_node_count(api: Api, plan: KubeBootstrap) -> tuple[list[str], list[str]]:
    """Return errors and warnings if there are too few Kubernetes nodes.

    Skipped if listing nodes is forbidden.
    """
    if plan.pod_anti_affinity is PodAntiAffinity.NONE:
        return [], []
    try:
        nodes = api.get("/api/v1/nodes")["items"]
    except ApiForbidden:
        return [], []
    schedulable = [node for node in nodes if not (node.get("spec") or {}).get("unschedulable")]
    if len(schedulable) >= plan.members:
        return [], []
    shortage = f"{plural(len(schedulable), 'node')} for {plural(plan.members, 'pod')}"
    if plan.pod_anti_affinity is PodAntiAffinity.REQUIRED:
        return [f"{shortage}, but `pod_anti_affinity: required` needs one node per pod"], []
    return [], [f"{shortage}: pods on the same node fail together"]
