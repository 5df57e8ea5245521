"""Finds the PVCs that a teardown keeps or deletes, and detaches them from their StatefulSet."""

from __future__ import annotations

import time
from typing import Any

from etcdtui.errors import ProviderError
from etcdtui.providers.kube.bootstrap.manifests import Manifests
from etcdtui.providers.kube.connection.api import Api
from etcdtui.providers.kube.statefulset.provider_base import OBJECT_POLL_INTERVAL
from etcdtui.providers.kube.statefulset.resources import MANAGED_BY, MANAGER

Json = dict[str, Any]
PVC_RELEASE_TIMEOUT = 30.0
"""Timeout in seconds for the controller to release the PVCs before their StatefulSet is deleted."""


def pvcs_of(api: Api, manifests: Manifests) -> list[Json]:
    """Return the metadata of all PVCs that are named after a pod of the StatefulSet, with any ordinal."""
    path, prefix = (
        f"/api/v1/namespaces/{manifests.namespace}/persistentvolumeclaims",
        f"data-{manifests.name}-",
    )
    claims = [claim["metadata"] for claim in api.get(path)["items"]]
    return [m for m in claims if m["name"].startswith(prefix) and m["name"].removeprefix(prefix).isdecimal()]


def own_pvcs(api: Api, manifests: Manifests, since: str) -> dict[str, str]:
    """Return a name-to-UID map of the PVCs that etcdtui's StatefulSet created.

    Args:
        since: creation time of the StatefulSet. If empty (no StatefulSet), PVCs are matched by label only.
    """
    return {
        meta["name"]: meta["uid"]
        for meta in pvcs_of(api, manifests)
        if (meta.get("labels") or {}).get(MANAGED_BY) == MANAGER
        or (since and meta["creationTimestamp"] >= since)
    }


def release_pvcs(api: Api, manifests: Manifests, stateful_set: Json, path: str) -> None:
    """Prevent Kubernetes from deleting the PVCs together with the StatefulSet. A separate step deletes them.

    Args:
        path: API path of the StatefulSet.

    Raises ProviderError if the controller does not release the PVCs in time. Nothing is deleted in that case.
    """
    policy, uid = "persistentVolumeClaimRetentionPolicy", stateful_set["metadata"]["uid"]
    if (stateful_set["spec"].get(policy) or {}).get("whenDeleted") != "Delete":
        return
    api.patch(path, {"spec": {policy: {"whenDeleted": "Retain"}}})
    deadline = time.monotonic() + PVC_RELEASE_TIMEOUT
    while bound := [m["name"] for m in pvcs_of(api, manifests) if uid in _owners(m)]:
        if time.monotonic() > deadline:
            text = f"PVC {', '.join(bound)} would still be deleted with the StatefulSet"
            raise ProviderError(text, "try again once its pods are ready")
        time.sleep(OBJECT_POLL_INTERVAL)


def _owners(meta: Json) -> list[str]:
    """Return the UIDs in an object's ownerReferences."""
    return [owner["uid"] for owner in meta.get("ownerReferences") or ()]
