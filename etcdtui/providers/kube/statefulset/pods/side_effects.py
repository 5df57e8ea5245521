"""Describes what Kubernetes does after a pod is stopped or removed, as far as the objects show it."""

from etcdtui.model.kubernetes.statefulset import INVALID_IMAGE
from etcdtui.model.notes import Note, effect, warning
from etcdtui.model.text import name_list
from etcdtui.model.unknown import Unknown
from etcdtui.providers.kube.statefulset.bitnami.scripts import acting_hook
from etcdtui.providers.kube.statefulset.observe.state import StatefulSetState


def notes_on_stop_in_place(state: StatefulSetState, node: str) -> tuple[Note, ...]:
    """Only with ``OrderedReady`` does the controller wait for a pod that is not ready."""
    etcd = state.etcd
    text = f"meanwhile the pod shows {INVALID_IMAGE}"
    if etcd.in_order:
        text += ", which blocks rollouts, and later pods are not recreated (OrderedReady)"
    elif not etcd.on_delete:
        text += "; start no rollout, which would delete other pods all the same (Parallel)"
    if state.budgets:
        text += "; it counts as unavailable for the PodDisruptionBudget"
    return (effect(f"the stop of {node} ends if its pod is deleted or evicted"), warning(text))


def notes_on_removed_volumes(state: StatefulSetState) -> tuple[Note, ...]:
    """Describe the fate of the volumes of pods that are scaled away."""
    etcd = state.etcd
    if not etcd.pvcs:
        return (effect("they have no PVCs of their own"),)
    if etcd.deletes_pvcs:
        return (warning("Kubernetes deletes their PVCs (persistentVolumeClaimRetentionPolicy)"),)

    notes = [effect("this plan leaves their PVCs; adding nodes with these names deletes them")]
    if _has_pre_stop_hook(state):
        notes.append(warning("the preStop hook of a removed pod may erase the data on its PVC"))
    if leaving := [pvc for pod in state.node_names for pvc in _terminating_pvcs(state, pod)]:
        notes.append(warning(f"PVC {name_list(leaving)} is being deleted, and goes with its pod"))
    return tuple(notes)


def describe_removed_volume(state: StatefulSetState, pod: str) -> str:
    """Return the clause about the PVCs of a pod that is being scaled away, or is gone; empty without any."""
    pvcs = state.etcd.pvc_names(pod) if isinstance(state.pvcs, Unknown) else state.existing_pvcs(pod)
    if not pvcs:
        return ""
    if state.etcd.deletes_pvcs or _terminating_pvcs(state, pod):
        return f"Kubernetes deletes PVC {', '.join(pvcs)}"

    text = f"PVC {', '.join(pvcs)} is left until the StatefulSet grows again"
    return f"{text}, but the preStop hook may erase its data" if _has_pre_stop_hook(state) else text


def _has_pre_stop_hook(state: StatefulSetState) -> bool:
    """A pod has the hooks of the template from which it was created."""
    containers = (container for pod in state.pods.values() for container in pod["spec"]["containers"])
    return any(map(acting_hook, (state.etcd.template, *containers)))


def _terminating_pvcs(state: StatefulSetState, pod: str) -> list[str]:
    if isinstance(state.pvcs, Unknown):
        return []
    return [name for name in state.existing_pvcs(pod) if "deletionTimestamp" in state.pvcs[name]["metadata"]]
