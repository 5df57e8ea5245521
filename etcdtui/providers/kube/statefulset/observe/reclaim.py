"""States whether the files of a PVC are deleted with it. The reclaim policy of its volume decides that."""

from collections.abc import Iterable
from functools import partial

from etcdtui.model.notes import Note, effect, warning
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.providers.kube.connection.api import Api
from etcdtui.providers.kube.statefulset.observe.resources import Json

_ERASING_POLICIES = ("Delete", "Recycle")
"""With ``Retain``, these are the values of ``PersistentVolumeReclaimPolicy`` in the API group core/v1."""


def reclaim_notes(api: Api, claims: Iterable[Json]) -> tuple[Note, ...]:
    """Return a note for each PVC that is to be deleted. A PVC without a volume has no files, and no note."""
    return tuple(
        _describe(sanitize(claim), sanitize(volume), attempt(partial(_read_policy, api, volume)))
        for claim, volume in _volumes_of(claims).items()
    )


def are_retained(api: Api, claims: Iterable[Json]) -> bool:
    """Return whether no file is deleted with these PVCs. Raises ProviderError."""
    return all(_read_policy(api, volume) == "Retain" for volume in _volumes_of(claims).values())


def _volumes_of(claims: Iterable[Json]) -> dict[str, str]:
    volumes = {claim["metadata"]["name"]: (claim.get("spec") or {}).get("volumeName") for claim in claims}
    return {claim: volume for claim, volume in volumes.items() if volume}


def _read_policy(api: Api, volume: str) -> str:
    """The volume counts, and not its StorageClass: the policy can be changed after provisioning."""
    spec = api.get(f"/api/v1/persistentvolumes/{volume}").get("spec") or {}
    return str(spec.get("persistentVolumeReclaimPolicy") or "")


def _describe(claim: str, volume: str, policy: str | Unknown) -> Note:
    if policy in _ERASING_POLICIES:
        return effect(f"Kubernetes deletes all files of PVC {claim} (reclaim policy {policy})")
    if policy == "Retain":
        return warning(
            f"the files of PVC {claim} stay on PersistentVolume {volume} (reclaim policy Retain): "
            "to free the space, delete that volume and its disk afterwards"
        )

    reason = policy.reason if isinstance(policy, Unknown) else f"it is {policy or 'not set'}"
    return warning(
        f"the files of PVC {claim} are deleted unless PersistentVolume {volume} retains them; "
        f"its reclaim policy is unknown ({sanitize(reason, 200)})"
    )
