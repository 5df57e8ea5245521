"""The risks that the review names: effects of restored objects that may surprise the operator."""

from collections.abc import Iterator
from itertools import islice
from typing import Any

from etcdtui.etcd.values import KeyValue
from etcdtui.model.kubernetes.keys import NAMESPACES, KubernetesKey, parse_key
from etcdtui.model.text import sanitize
from etcdtui.ops.shared.keys import undelete_flags as flags
from etcdtui.ops.shared.keys.compare import LiveCluster
from etcdtui.ops.shared.keys.objects import body_of, describe, field, items, read_volume, true_conditions

JOBS = "Jobs that will run again"
CRON_JOBS = "CronJobs that will start Jobs again"
PODS = "Pods without an owner that will start again"
BINDINGS = "RBAC bindings that grant their permissions again"
WEBHOOKS = "admission webhooks that will intercept requests again"
NO_VOLUME = "claims whose volume is gone, so their data does not come back"
ADDRESS_TAKEN = "Services left out because another Service has their address"
RECREATED = "recreated since and left as they are (--changed replaces them)"
REPLACED = "recreated since and replaced by the old version (Kubernetes deletes their new dependents)"
NO_OWNER = "objects whose owner was not found, so Kubernetes may delete them again"
NO_LEASE = "keys restored without their expired lease, so they never expire"
UNDECODED = (
    "not checked for owners, a pending deletion or other risks, because they cannot be decoded (encrypted?);"
    " if one comes back terminating, use `undelete --at` with an earlier revision"
)
UNKNOWN_LAYOUT = (
    "not checked at all: they look like Kubernetes objects, but the --etcd-prefix was not detected"
)
BOOTSTRAP = "keys with the CAs of k3s or RKE2; with two of them, or an outdated one, servers may not start"
UNDATED = "namespaces whose deletion is not in the history, so objects deleted earlier come back too"
ORDER = (
    BOOTSTRAP,
    NO_VOLUME, JOBS, BINDINGS, ADDRESS_TAKEN, REPLACED, RECREATED, NO_LEASE, NO_OWNER, UNKNOWN_LAYOUT,
    UNDECODED, UNDATED, WEBHOOKS, CRON_JOBS, PODS,
)  # fmt: skip
ALWAYS_LISTED = (NO_VOLUME, JOBS, BINDINGS, ADDRESS_TAKEN)
"""The review names every object with these risks, however many there are."""
_MAX_BLOCKERS = 10


def side_effects(kv: KeyValue, parts: KubernetesKey) -> Iterator[tuple[str, str]]:
    """Yield the risks of restoring an object, each with a detail."""
    if parts.resource in ("rolebindings", "clusterrolebindings"):
        yield BINDINGS, _grant(body_of(kv.value))
    elif parts.resource in ("mutatingwebhookconfigurations", "validatingwebhookconfigurations"):
        yield WEBHOOKS, ""
    elif parts.resource in ("jobs", "cronjobs"):
        body = body_of(kv.value)
        has_finished = any(field(held, "type") in ("Complete", "Failed") for held in true_conditions(body))
        if not has_finished and not field(body, "spec", "suspend"):
            yield JOBS if parts.resource == "jobs" else CRON_JOBS, ""
    elif parts.resource == "pods":
        body = body_of(kv.value)
        has_finished = field(body, "status", "phase") in ("Succeeded", "Failed")
        if not has_finished and not field(body, "metadata", "ownerReferences"):
            # The kubelet does not find the old containers, and restarts them only if the policy allows it.
            will_fail = field(body, "spec", "restartPolicy") == "Never" and field(body, "spec", "nodeName")
            yield (
                PODS,
                f"fails instead, because of restartPolicy Never: use {flags.TO_FILES}" if will_fail else "",
            )


def _grant(binding: Any) -> str:
    role = field(binding, "roleRef", "name")
    subjects = [f"{field(who, 'kind')} {field(who, 'name')}" for who in items(binding, "subjects")]
    return sanitize(f"role {role} for {' and '.join(subjects) or 'nobody'}", 200) if role else ""


def volume_problem(volume: KeyValue | None, claim_uid: str) -> str:
    """Return the reason that a restored claim cannot bind to its current volume; empty if it can."""
    if volume is None:
        return "is missing"
    if (binding := read_volume(volume.value)) is None:
        return ""
    if binding.is_being_erased:
        return "is being erased"
    return "" if binding.claim_uid in ("", claim_uid) else "belongs to another claim"


def explain_terminating(kv: KeyValue, parts: KubernetesKey | None, now: LiveCluster) -> str:
    """Return a message about a terminating object that names what keeps it from being removed."""
    body = body_of(kv.value)
    blockers = [f"finalizer {name}" for name in items(body, "metadata", "finalizers")]
    if parts is not None and parts.resource == NAMESPACES:
        blockers += islice(_remaining_objects(parts, now), _MAX_BLOCKERS)
        blockers += [
            f"finalizer {name}" for name in items(body, "spec", "finalizers") if name != "kubernetes"
        ]
        blockers += [str(field(held, "message") or field(held, "type")) for held in true_conditions(body)]
    text = f"{describe(kv.key, parts)} is still being deleted: wait until it is gone"
    return f"{text}; it is blocked by: {sanitize(', '.join(blockers), 2000)}" if blockers else text


def _remaining_objects(namespace: KubernetesKey, now: LiveCluster) -> Iterator[str]:
    """Yield the objects that are still in a namespace, with their finalizers."""
    for key in now.search(namespace.root, f"/{namespace.name}/".encode(errors="replace")):
        parts = parse_key(key, (namespace.root,))
        if (
            parts
            and parts.namespace == namespace.name
            and parts.resource != "events"
            and (kv := now.get(key))
        ):
            finalizers = " and ".join(map(str, items(body_of(kv.value), "metadata", "finalizers")))
            yield describe(key, parts) + (f" (finalizer {finalizers})" if finalizers else "")
