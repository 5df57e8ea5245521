"""Asks the API server, with a dry run, whether the controller could create pods again."""

import copy
import re
from collections.abc import Sequence
from decimal import Decimal

lazy from kubernetes.utils import parse_quantity

from etcdtui.model.state.comeback import Lack, Obstacle, Origin
from etcdtui.model.unknown import Unknown
from etcdtui.providers.kube.connection.api import ApiError, Json
from etcdtui.providers.kube.statefulset.observe import resources
from etcdtui.providers.kube.statefulset.observe.spec import read_set
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase

_QUOTA = re.compile(r"exceeded quota: \S+, requested: (\S+), used: (\S+), limited: (\S+)")
_NO_VERDICT = re.compile(
    r"cannot create resource|cannot set an ownerRef|does not support dry run|status unknown for quota"
)
_FOR_ANY_ACCOUNT = re.compile(
    r"violates PodSecurity|(exceeded|failed) quota|usage per (Container|Pod)"
    r"|no PriorityClass|looking up service account"
)
"""Other policies may treat the controller differently from the account that makes the dry run."""


def try_creation(
    client: KubeProviderBase, data: Json, nodes: Sequence[str], image: str = ""
) -> Obstacle | Unknown | None:
    """Return None if these existing pods would be admitted again after their deletion."""
    reader = client.reader()
    pods = [pod for name, pod in client.state().pods.items() if name in nodes]
    try:
        reader.api.post(f"{reader.core}/pods?dryRun=All", template_pod(data, nodes[0], image))
    except ApiError as error:
        return judge_refusal(error, pods)
    return None


def template_pod(data: Json, node: str, image: str = "") -> Json:
    """Return the pod that the controller would create for a node."""
    etcd = read_set(data)
    template = copy.deepcopy(data["spec"]["template"])
    spec = template["spec"]
    claims = [
        {"name": name, "persistentVolumeClaim": {"claimName": claim}}
        for name, claim in zip(etcd.pvcs, etcd.pvc_names(node), strict=True)
    ]
    others = [volume for volume in spec.get("volumes") or () if volume["name"] not in etcd.pvcs]
    spec |= {"hostname": node, "subdomain": etcd.service, "volumes": [*claims, *others]}
    for container in spec["containers"]:
        if image and container["name"] == etcd.container:
            container["image"] = image
    owner = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": etcd.name, "uid": etcd.uid}
    meta = {
        "name": node,
        "labels": {**etcd.labels, "statefulset.kubernetes.io/pod-name": node},
        "annotations": (template.get("metadata") or {}).get("annotations") or {},
        "ownerReferences": [{**owner, "controller": True}],
    }
    return {"apiVersion": "v1", "kind": "Pod", "metadata": meta, "spec": spec}


def judge_refusal(error: ApiError, pods: Sequence[resources.Json]) -> Obstacle | Unknown | None:
    """Interpret the response to the dry run for the pods that will be deleted."""
    response = error.response
    # The name is checked after admission.
    if error.status == 409:
        return None
    is_webhook_down = "failed calling webhook" in response  # text of Kubernetes
    if _NO_VERDICT.search(response) or not (error.status in (400, 403, 422) or is_webhook_down):
        return Unknown(error.message, has_failed=not error.is_lasting)
    # Quotas are checked last, and they still count the old pods.
    if quota := _QUOTA.search(response):
        try:
            requested, used, limits = map(_amounts, quota.groups())
            if all(
                used[name] + sum(amount - _usage(pod, name) for pod in pods) <= limits[name]
                for name, amount in requested.items()
            ):
                return None
        except ValueError, LookupError, ArithmeticError:
            return Unknown(error.message)
    return Obstacle(
        Lack.START,
        f"Kubernetes would not create its pod: {response}",
        "change the policy, the quota or the template",
        is_certain=bool(_FOR_ANY_ACCOUNT.search(response)),
        origin=Origin.ADMISSION,
    )


def _amounts(listed: str) -> dict[str, Decimal]:
    return {name: parse_quantity(value) for name, value in (pair.split("=") for pair in listed.split(","))}


def _usage(pod: resources.Json, name: str) -> Decimal:
    """Return the amount of a quota's resource, such as ``limits.cpu``, that a pod's deletion frees."""
    if name != "count/pods" and (pod.get("status") or {}).get("phase") in ("Failed", "Succeeded"):
        return Decimal(0)
    if name in ("pods", "count/pods"):
        return Decimal(1)
    kind = "limits" if name.startswith("limits.") else "requests"
    resource = name.removeprefix(f"{kind}.")
    spec = pod["spec"]

    def amount(holder: Json) -> Decimal:
        amounts = (holder.get("resources") or {}).get(kind) or {}
        return Decimal(parse_quantity(amounts.get(resource, "0")))

    sidecars = peak = Decimal(0)
    for container in spec.get("initContainers") or ():
        peak = max(peak, sidecars + amount(container))
        sidecars += amount(container) if container.get("restartPolicy") == "Always" else 0
    total = amount(spec) or max(peak, sidecars + sum(map(amount, spec["containers"])))
    return total + Decimal(parse_quantity((spec.get("overhead") or {}).get(resource, "0")))
