"""The PVCs of the StatefulSet that a profile describes: those that a teardown keeps or deletes."""

from __future__ import annotations

import time
from typing import Any

from etcdtui.errors import ProviderError
from etcdtui.providers.kube.bootstrap.manifests import Manifests
from etcdtui.providers.kube.connection.api import Api
from etcdtui.providers.kube.statefulset.provider_base import POLL
from etcdtui.providers.kube.statefulset.resources import MANAGED_BY, MANAGER

Json = dict[str, Any]
RELEASED = 30.0
"""Seconds until the controller must have released the PVCs of a StatefulSet that is to be deleted."""


def pvcs_of(api: Api, made: Manifests) -> list[Json]:
    """Return the metadata of all PVCs whose names are those of the StatefulSet's pods, of any ordinal."""
    path, start = f"/api/v1/namespaces/{made.namespace}/persistentvolumeclaims", f"data-{made.name}-"
    found = [each["metadata"] for each in api.get(path)["items"]]
    return [m for m in found if m["name"].startswith(start) and m["name"].removeprefix(start).isdecimal()]


def own_pvcs(api: Api, made: Manifests, since: str) -> dict[str, str]:
    """Return the UIDs of the PVCs that etcdtui's StatefulSet has created, by name.

    Args:
        since: when the StatefulSet was created; empty if it does not exist, so that only the label counts.
    """
    return {
        meta["name"]: meta["uid"]
        for meta in pvcs_of(api, made)
        if (meta.get("labels") or {}).get(MANAGED_BY) == MANAGER
        or (since and meta["creationTimestamp"] >= since)
    }


def release_pvcs(api: Api, made: Manifests, stateful_set: Json, path: str) -> None:
    """Keep Kubernetes from deleting the PVCs with their StatefulSet; they have a step of their own.

    Args:
        path: API path of the StatefulSet.

    Raises ProviderError: it does not release them in time, and nothing is deleted.
    """
    policy, uid = "persistentVolumeClaimRetentionPolicy", stateful_set["metadata"]["uid"]
    if (stateful_set["spec"].get(policy) or {}).get("whenDeleted") != "Delete":
        return
    api.patch(path, {"spec": {policy: {"whenDeleted": "Retain"}}})
    deadline = time.monotonic() + RELEASED
    while bound := [m["name"] for m in pvcs_of(api, made) if uid in _owners(m)]:
        if time.monotonic() > deadline:
            text = f"PVC {', '.join(bound)} would still be deleted with the StatefulSet"
            raise ProviderError(text, "try again once its pods are ready")
        time.sleep(POLL)


def _owners(meta: Json) -> list[str]:
    """Return the UIDs of the objects with which Kubernetes deletes this one."""
    return [owner["uid"] for owner in meta.get("ownerReferences") or ()]
