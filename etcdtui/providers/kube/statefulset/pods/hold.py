"""Keeps the pods of a stopped StatefulSet from running, even if Argo CD or Flux raises its replicas.

The hold is a scheduling gate in the pod template. A sync leaves a list entry alone that is not in its source,
so the pods that it brings back stay Pending. They count as absent, and the StatefulSet as scaled to 0.
"""

from collections.abc import Mapping
from datetime import UTC, datetime

from etcdtui.errors import ProviderError
from etcdtui.polling import attempts, wait_until
from etcdtui.providers.kube.connection.api import api_errors
from etcdtui.providers.kube.statefulset.observe.resources import Json
from etcdtui.providers.kube.statefulset.observe.spec import HOLD, EtcdSet, is_held, read_set
from etcdtui.providers.kube.statefulset.pods.update_strategy import with_on_delete
from etcdtui.providers.kube.statefulset.provider_base import OBJECT_POLL_INTERVAL, KubeProviderBase
from etcdtui.providers.offline.fence import operator

RELEASE_TIMEOUT = 60.0


def should_hold(etcd: EtcdSet) -> bool:
    """Below a partition, Kubernetes would go on creating pods from the template that had the gate."""
    return any(owner.is_gitops for owner in etcd.owners) and not etcd.partition


def gates_patch(etcd: EtcdSet, *, hold: bool) -> Json:
    """Return the merge patch for the StatefulSet's spec that sets or lifts the hold."""
    gates = [{"name": name} for name in etcd.gates if name != HOLD]
    explanation = None
    if hold:
        gates.append({"name": HOLD})
        explanation = _explanation(etcd)
    return {
        "template": {
            "metadata": {"annotations": {HOLD: explanation}},
            "spec": {"schedulingGates": gates or None},
        }
    }


def _explanation(etcd: EtcdSet) -> str:
    """Return the text that `kubectl describe` shows for the StatefulSet and its pods. It cuts long lines."""
    archives = etcd.operations[-1].archives if etcd.operations else ()
    return "\n".join((
        f"{operator()} stopped the pods with etcdtui at {datetime.now(UTC):%Y-%m-%d %H:%M} UTC,",
        f"for a restore or recovery. No pod starts while it has the scheduling gate {HOLD}.",
        "Nothing was deleted. The old data is still in place, or in this archive on the same volume:",
        *(f"  {archive}" for archive in archives or ["DATA-DIR.shelf-ID"]),
        "To finish or revert the operation, run: etcdtui take-over",
        "To go back by hand, mount each volume in a pod with a shell. If ARCHIVE/member exists,",
        "move DATA-DIR/member away, and ARCHIVE/member in its place. Then remove the gate and this",
        f"annotation from the StatefulSet, scale it to {etcd.size}, and delete the waiting pods.",
    ))  # fmt: skip


def has_hold(statefulset: Json, pods: Mapping[str, Json]) -> bool:
    """Return whether any part of the hold is left."""
    template = statefulset["spec"]["template"]
    is_explained = HOLD in ((template.get("metadata") or {}).get("annotations") or {})
    return is_explained or is_held(template) or any(map(is_held, pods.values()))


def lift_hold(client: KubeProviderBase) -> None:
    """Remove the hold while pods run, without a rollout. `hand_over` must follow. Raises ProviderError."""
    reader = client.reader()

    def without_hold(data: Json) -> Json:
        return with_on_delete(data, {"spec": gates_patch(read_set(data), hold=False)})

    client.update_object(reader.set_path, without_hold)
    # Until the controller has seen the change, it recreates a deleted pod with the gate.
    if not wait_until(lambda: reader.read_set().revision, RELEASE_TIMEOUT, OBJECT_POLL_INTERVAL):
        raise ProviderError("the StatefulSet controller does not react", "check kube-controller-manager")

    for name, pod in reader.pods().items():
        if is_held(pod) and client.state().etcd.owns(pod):
            client.delete_object(name, client.pod_path(name), pod["metadata"]["uid"])


def delete_held_pods(client: KubeProviderBase) -> str:
    """Return a resourceVersion at which the StatefulSet has no held pods, and creates none.

    This comes before the hold is lifted, because a pod keeps its gate. Raises ProviderError.
    """
    reader = client.reader()
    for _ in attempts(RELEASE_TIMEOUT, OBJECT_POLL_INTERVAL):
        data = client.statefulset()
        etcd = read_set(data)
        if not etcd.is_held:
            raise ProviderError(f"another client has removed the scheduling gate {HOLD}", "try again")
        if data["spec"].get("replicas"):
            patch = {"metadata": {"resourceVersion": etcd.version}, "spec": {"replicas": 0}}
            with api_errors(ignore=[409]):
                reader.api.patch(reader.set_path, patch)
            continue
        held = {name: pod for name, pod in reader.pods().items() if etcd.owns(pod) and is_held(pod)}
        for name, pod in held.items():
            client.delete_object(name, client.pod_path(name), pod["metadata"]["uid"])
        if etcd.revision and not held:
            return etcd.version
    raise ProviderError(
        f"{reader.name}: pods with the scheduling gate {HOLD} keep coming back",
        "pause its owner, and try again",
    )
