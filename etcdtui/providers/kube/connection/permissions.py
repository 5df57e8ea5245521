"""The Kubernetes permissions that etcdtui uses, and whether the API server grants them.

`etcdtui doctor` reports them, plans check them beforehand, and `etcdtui rights` prints them as a Role.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from etcdtui.errors import ProviderError
from etcdtui.model.findings import environment
from etcdtui.model.findings.base import failed_check
from etcdtui.model.health import Finding
from etcdtui.model.text import sanitize
from etcdtui.providers.kube.connection.api import ACCESS_REVIEWS, TIMEOUT, Api, ApiError
from etcdtui.tasks import parallel

PARALLEL = 6
"""Maximum number of concurrent access reviews."""


@dataclass(frozen=True, slots=True)
class RbacPermission:
    """An RBAC verb on a resource, and the feature that needs it."""

    verb: str
    group: str
    resource: str
    """The resource with an optional subresource, e.g. ``pods`` or ``pods/log``."""
    purpose: str
    needed: bool = False
    """Whether etcdtui cannot show the cluster without this permission."""
    name: str = ""
    """Restricts the permission to the object with this name. Empty for all objects."""

    def describe(self, namespace: str) -> str:
        """Return a description, such as ``list pods in namespace etcd``."""
        what = f"{self.resource} {sanitize(self.name)}" if self.name else self.resource
        return f"{self.verb} {what} in namespace {sanitize(namespace)}"


FORWARDING = (
    RbacPermission("get", "", "pods/portforward", "reach etcd (websocket)", needed=True),
    RbacPermission("create", "", "pods/portforward", "reach etcd", needed=True),
)
EXECUTING = (
    RbacPermission("get", "", "pods/exec", "run etcdctl in the pods instead"),
    RbacPermission("create", "", "pods/exec", "run etcdctl in the pods instead"),
)
"""Only needed if port forwarding is not permitted."""
READING = (
    RbacPermission("get", "apps", "statefulsets", "see the StatefulSet", needed=True),
    RbacPermission("list", "", "pods", "see the pods", needed=True),
    RbacPermission("watch", "", "pods", "detect failed pods at once"),
    *FORWARDING,
    RbacPermission("get", "", "pods/log", "read the log"),
    RbacPermission("list", "apps", "statefulsets", "find the StatefulSet when none is named"),
    RbacPermission("list", "", "persistentvolumeclaims", "see the PVCs"),
    RbacPermission("list", "policy", "poddisruptionbudgets", "see how many disruptions are allowed"),
    RbacPermission("list", "", "events", "show Kubernetes events in the timeline"),
    RbacPermission(
        "list", "autoscaling", "horizontalpodautoscalers", "see whether scaling would be reverted"
    ),
    RbacPermission("list", "", "services", "diagnose a wrong Service"),
)
STATIC = (
    RbacPermission("list", "", "pods", "see the pods", needed=True),
    RbacPermission("watch", "", "pods", "detect failed pods at once"),
    *FORWARDING,
    RbacPermission("get", "", "pods/log", "read the log"),
    RbacPermission("list", "", "events", "show Kubernetes events in the timeline"),
)
"""Replaces `READING` for static pods."""
DELETE_POD = RbacPermission("delete", "", "pods", "restart and kill nodes")
PATCH_SET = RbacPermission("patch", "apps", "statefulsets", "stop, start and scale")
PATCH_FILES = RbacPermission(
    "patch", "", "configmaps", "scale a StatefulSet with per-pod configuration files"
)
DELETE_PVC = RbacPermission("delete", "", "persistentvolumeclaims", "delete the PVC of a removed node")
PATCH_BUDGET = RbacPermission(
    "patch", "policy", "poddisruptionbudgets", "keep the disruption budget at the quorum"
)
PATCH_POD = RbacPermission(
    "patch", "", "pods", "halt a pod, and restore the update strategy without a rollout"
)
RELABELING = (
    RbacPermission("get", "apps", "controllerrevisions", "restore the update strategy without a rollout"),
    PATCH_POD,
)
_LOCK = "lock out other consoles while etcd is down"
ACTING = (
    RbacPermission("get", "coordination.k8s.io", "leases", _LOCK),
    RbacPermission("create", "coordination.k8s.io", "leases", _LOCK),
    RbacPermission("patch", "coordination.k8s.io", "leases", _LOCK),
    DELETE_POD,
    PATCH_SET,
    RbacPermission("get", "", "configmaps", "scale a StatefulSet with per-pod configuration files"),
    PATCH_FILES,
    DELETE_PVC,
    PATCH_BUDGET,
    *RELABELING,
    RbacPermission("get", "", "secrets", "renew certificates"),
    RbacPermission("patch", "", "secrets", "renew certificates"),
)
CREATE_POD = RbacPermission("create", "", "pods", "restore snapshots and recover a quorum")
RESTORING = (
    CREATE_POD,
    RbacPermission("get", "", "pods/exec", "restore snapshots and recover a quorum"),
    RbacPermission("create", "", "pods/exec", "restore snapshots and recover a quorum"),
    RbacPermission("create", "", "persistentvolumeclaims", "recreate a deleted PVC for a restore"),
)
"""Needed for restores, in addition to `ACTING`."""


def for_certificate(secret: str) -> tuple[RbacPermission, ...]:
    """Return the permission to read the Secret with the client certificate, if a Secret is named."""
    permission = RbacPermission(
        "get", "", "secrets", "read the etcd client certificate", needed=True, name=secret
    )
    return (permission,) if secret else ()


def for_password(reference: str) -> tuple[RbacPermission, ...]:
    """Return the permission to read the password in ``NAME/KEY``, if a Secret is named."""
    name = reference.partition("/")[0]
    return (
        (RbacPermission("get", "", "secrets", "read the etcd password", needed=True, name=name),)
        if name
        else ()
    )


_CREATED = (
    ("policy", "poddisruptionbudgets"),
    ("", "services"),
    ("", "configmaps"),
    ("apps", "statefulsets"),
)
"""API group and resource of the objects that a bootstrap creates."""
_APPLY = ("get", "create", "patch")
"""Verbs of server-side apply; ``create`` is for objects that do not exist yet."""


def for_bootstrap(*, secrets: bool) -> tuple[RbacPermission, ...]:
    """Return the permissions for a bootstrap and a teardown; with `secrets`, for certificates too."""
    created = (*_CREATED, *((("", "secrets"),) if secrets else ()))
    return (
        *(
            RbacPermission(verb, group, name, "bootstrap the cluster")
            for group, name in created
            for verb in _APPLY
        ),
        *(RbacPermission("delete", group, name, "tear the cluster down") for group, name in created),
    )


def is_granted(api: Api, permission: RbacPermission, namespace: str, timeout: float = TIMEOUT) -> bool:
    """Return whether the API server grants a permission. Raises ApiError."""
    resource, _, subresource = permission.resource.partition("/")
    attributes = {
        "namespace": namespace,
        "verb": permission.verb,
        "group": permission.group,
        "resource": resource,
        **({"subresource": subresource} if subresource else {}),
        **({"name": permission.name} if permission.name else {}),
    }
    body = {
        "apiVersion": "authorization.k8s.io/v1",
        "kind": "SelfSubjectAccessReview",
        "spec": {"resourceAttributes": attributes},
    }
    return bool((api.post(ACCESS_REVIEWS, body, timeout).get("status") or {}).get("allowed"))


def _review(
    api: Api, permissions: Sequence[RbacPermission], namespace: str, timeout: float = TIMEOUT
) -> dict[RbacPermission, bool]:
    """Check the permissions in parallel and return whether each is granted. Raises ApiError."""
    answers = parallel(
        "access review", lambda wanted: is_granted(api, wanted, namespace, timeout), permissions, PARALLEL
    )
    return dict(zip(permissions, answers, strict=True))


def check_permissions(
    api: Api,
    namespace: str,
    read_only: bool,
    reading: Sequence[RbacPermission] = READING,
    additional: Sequence[RbacPermission] = (),
) -> tuple[Finding, ...]:
    """Return a finding for each permission. With `read_only`, skip those to write and `additional`."""
    acting = (*ACTING, *RESTORING)
    listed = {(entry.verb, entry.group, entry.resource) for entry in (*reading, *acting)}
    extra = [entry for entry in additional if (entry.verb, entry.group, entry.resource) not in listed]
    permissions = (*reading, *EXECUTING, *(() if read_only else (*acting, *extra)))
    try:
        answers = _review(api, permissions, namespace)
    except ApiError as error:
        return (failed_check("rights", error.message),)
    forwards, executes = (all(answers[entry] for entry in way) for way in (FORWARDING, EXECUTING))
    findings = []
    for permission, granted in answers.items():
        if permission in EXECUTING and forwards:
            continue
        text = permission.describe(namespace)
        is_essential = permission.needed and not (permission in FORWARDING and executes)
        findings.append(environment.permission(text, permission.purpose, granted, is_essential))
    return tuple(findings)


def missing_permissions(
    api: Api, namespace: str, wanted: Sequence[RbacPermission], timeout: float = TIMEOUT
) -> tuple[str, ...]:
    """Describe the permissions that are not granted. Returns nothing if they cannot be checked."""
    try:
        answers = _review(api, wanted, namespace, timeout)
    except ProviderError:
        return ()
    return tuple(
        f"{permission.describe(namespace)}: needed to {permission.purpose}"
        for permission, granted in answers.items()
        if not granted
    )
