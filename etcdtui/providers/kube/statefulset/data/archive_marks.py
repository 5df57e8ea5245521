"""Marks the PVCs that may hold archives. An image without a shell, or a lost machine, cannot be searched."""

from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.model.formats import read_annotations, with_format
from etcdtui.model.unknown import ABSENT, PRESENT, Presence, Unknown
from etcdtui.providers.kube.statefulset.data.volume_notes import pvcs_of
from etcdtui.providers.kube.statefulset.observe.resources import Json
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase

REBUILT = "etcdtui/rebuilt-volumes"
"""On the StatefulSet, the UIDs of all marked PVCs. A PVC has its own, which outlives the StatefulSet."""
_NONE = "none"


def read_mark(client: KubeProviderBase, pod: str) -> Presence:
    """See `Volumes.archive_mark`. Raises ProviderError."""
    pvcs = pvcs_of(client, pod)
    listed = _listed_in(client.statefulset())
    if any(_listed_in(pvc) or _uid(pvc) in (listed or ()) for pvc in pvcs):
        return PRESENT
    # Without a list, there has been no rebuild, or an earlier release has made it.
    return Unknown("no rebuild is on record") if pvcs and listed is None else ABSENT


def mark_all(client: KubeProviderBase) -> None:
    """Mark the PVCs of all pods, also former ones, because a rebuild archives all. Raises ProviderError."""
    reader = client.reader()
    etcd = client.state().etcd
    uids = {
        name: uid
        for name, uid in client.pvc_uids().items()
        for template in etcd.pvcs
        if name.startswith(f"{template}-") and etcd.ordinal(name.removeprefix(f"{template}-")) is not None
    }
    if set(uids.values()) <= (_listed_in(client.statefulset()) or set()):
        return

    for name, uid in uids.items():
        _patch_pvc(client, name, uid)
    reader.api.patch(reader.set_path, _patch(",".join(sorted(uids.values()))))
    reader.invalidate()


def unmark(client: KubeProviderBase, pod: str) -> None:
    """Record that a pod's PVCs have no archive left. Raises ProviderError."""
    pvcs = pvcs_of(client, pod)
    for pvc in filter(_listed_in, pvcs):
        _patch_pvc(client, pvc["metadata"]["name"], None)

    def without_pod(statefulset: Json) -> Json:
        if not (listed := _listed_in(statefulset)):
            return {}
        return _patch(",".join(sorted(listed - set(map(_uid, pvcs)))) or _NONE)

    client.update_object(client.reader().set_path, without_pod)


def _patch_pvc(client: KubeProviderBase, name: str, value: str | None) -> None:
    reader = client.reader()
    # The account may lack the permission, and the StatefulSet's list is enough.
    with suppress(ProviderError):
        patch = {"metadata": {"annotations": {REBUILT: value}}}
        reader.api.patch(f"{reader.core}/persistentvolumeclaims/{name}", patch)


def _uid(pvc: Json) -> str:
    return str(pvc["metadata"]["uid"])


def _listed_in(resource: Json) -> set[str] | None:
    text = read_annotations(resource).get(REBUILT)
    return None if text is None else set(text.split(",")) - {_NONE}


def _patch(uids: str) -> dict[str, object]:
    return {"metadata": {"annotations": with_format({REBUILT: uids})}}
