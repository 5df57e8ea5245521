"""Decides whose a helper pod is, so that a plan does not end another console's read of a volume."""

import json
from collections.abc import Collection

from etcdtui.errors import NodeError
from etcdtui.model.text import name_list
from etcdtui.polling import attempts
from etcdtui.providers.kube.statefulset.data.helper_pod import CREATOR_ANNOTATION, NODE_LABEL, name_of
from etcdtui.providers.kube.statefulset.observe.resources import Json, mounts_any
from etcdtui.providers.kube.statefulset.provider_base import OBJECT_POLL_INTERVAL, KubeProviderBase
from etcdtui.providers.process_identity import ProcessIdentity, current

READ_TIMEOUT = 60.0
"""Seconds to wait until another console has finished reading a volume."""


def is_ours_or_abandoned(pod: Json) -> bool:
    """Return whether the plan that holds the Lease may delete a helper pod.

    All consoles share the one helper pod of a stopped node, so it belongs to that plan.
    """
    meta = pod["metadata"]
    is_shared = meta["name"] == name_of(meta["labels"].get(NODE_LABEL, ""))
    has_exited = (pod.get("status") or {}).get("phase") in ("Failed", "Succeeded")
    if is_shared or has_exited or "deletionTimestamp" in meta:
        return True

    creator = _creator_of(pod)
    if creator is None or not creator.is_here:
        # It is unknown whether a process on another machine still runs.
        return False
    return creator == current() or not creator.alive


def _creator_of(pod: Json) -> ProcessIdentity | None:
    try:
        return ProcessIdentity.from_json(json.loads(pod["metadata"]["annotations"][CREATOR_ANNOTATION]))
    except KeyError, TypeError, ValueError:
        return None


def release_pvcs(client: KubeProviderBase, node: str, pvcs: Collection[str]) -> None:
    """Return once no helper pod mounts these PVCs, which would keep them from being deleted.

    Raises NodeError if another console's helper pod stays, or ProviderError.
    """
    mounting: list[str] = []
    for _ in attempts(READ_TIMEOUT, OBJECT_POLL_INTERVAL):
        client.delete_helpers_if(lambda pod: mounts_any(pod, pvcs) and is_ours_or_abandoned(pod))
        mounting = [name for name, pod in client.helpers().items() if mounts_any(pod, pvcs)]
        if not mounting:
            return

    command = client.state().etcd.command("delete", "pod", *mounting)
    raise NodeError(
        f"{node}: another console may be reading its volume in the helper pod {name_list(mounting)}",
        f"wait until it has finished, or if it has exited, run `{command}`",
    )


def clear_for_start(client: KubeProviderBase, pvcs: Collection[str]) -> None:
    """Delete the helper pods that are not needed any more, and all that mount the PVCs of starting pods.

    A pod could not mount a volume that is in use on another machine, and a start outranks a read.
    """
    client.delete_helpers_if(lambda pod: mounts_any(pod, pvcs) or is_ours_or_abandoned(pod))
