"""Finds etcd in pods that no StatefulSet owns, and groups these pods into clusters."""

from collections.abc import Iterable, Mapping, Sequence

from etcdtui.model.settings.urls import split_urls
from etcdtui.model.state.advertised import is_loopback
from etcdtui.model.text import name_list, sanitize
from etcdtui.providers.kube.statefulset.observe.resources import (
    CLIENT,
    HELPER_POD_LABEL,
    POD,
    Json,
    etcd_container,
    options,
    resolve_container,
    starts_etcd,
)

ALL_PODS = f"!{HELPER_POD_LABEL}"
"""The selector for pods that have no label in common."""
_TEMPLATE_HASH = "pod-template-hash"
_CHANGING_LABELS = (_TEMPLATE_HASH, "controller-revision-hash", "pod-template-generation")
"""A rollout changes these labels, so a selector must not have them."""


def labels_of(pod: Json) -> Mapping[str, str]:
    labels = pod["metadata"].get("labels") or {}
    return {key: value for key, value in labels.items() if key not in _CHANGING_LABELS}


def runs_member(pod: Json) -> bool:
    """Return whether a pod is to run an etcd server. Clients and backup jobs often have etcd's image too."""
    container = etcd_container(pod["spec"].get("containers") or [])
    has_ended = (pod.get("status") or {}).get("phase") in ("Succeeded", "Failed")
    if container is None or HELPER_POD_LABEL in labels_of(pod) or (has_ended and owner_of(pod)):
        return False

    has_client_port = any(port.get("containerPort") == CLIENT for port in container.get("ports") or ())
    has_settings = bool(options(container, "listen-client-urls"))
    return starts_etcd(container) or not container.get("command") or has_client_port or has_settings


def owner_of(pod: Json) -> tuple[str, str] | None:
    """Return the kind and the name of a pod's owner. A ReplicaSet stands for its Deployment."""
    owners = pod["metadata"].get("ownerReferences") or ()
    owner = next((owner for owner in owners if owner.get("controller")), owners[0] if owners else None)
    if owner is None:
        return None

    template_hash = (pod["metadata"].get("labels") or {}).get(_TEMPLATE_HASH)
    if owner["kind"] == "ReplicaSet" and template_hash:
        return "Deployment", owner["name"].removesuffix(f"-{template_hash}")
    return owner["kind"], owner["name"]


def describe_owners(pods: Iterable[Json]) -> str:
    """Return a sanitized text such as ``Deployment db``; empty if no pod has an owner."""
    owners = sorted({" ".join(owner) for pod in pods if (owner := owner_of(pod))})
    return sanitize(name_list(owners), 200)


def setting_of(pod: Json, name: str) -> str:
    """Return a flag or variable of a pod's etcd; empty if it is not set, or only known inside the pod."""
    container = resolve_container({"metadata": pod["metadata"], "spec": {"template": pod}})
    value = next(iter(options(container, name)), "").replace(POD, pod["metadata"]["name"])
    return "" if "$" in value else value


def group_into_clusters(pods: Iterable[Json]) -> list[list[Json]]:
    """Group the pods of a namespace that have the same owner, the same labels or a peer URL in common."""
    groups: list[tuple[set[object], list[Json]]] = []
    for pod in pods:
        marks = _marks_of(pod)
        related = [group for group in groups if group[0] & marks]
        groups = [group for group in groups if not group[0] & marks]

        members = [other for _, others in related for other in others]
        groups.append((marks.union(*(known for known, _ in related)), [*members, pod]))
    return [members for _, members in groups]


def _marks_of(pod: Json) -> set[object]:
    peers = [pair.partition("=")[2] for pair in split_urls(setting_of(pod, "initial-cluster"))]
    peers += split_urls(setting_of(pod, "initial-advertise-peer-urls"))
    marks: set[object] = {url for url in peers if url and not is_loopback(url) and "//0.0.0.0:" not in url}
    if owner := owner_of(pod):
        marks.add(owner)
    if labels := labels_of(pod):
        marks.add(frozenset(labels.items()))
    return marks


def selector_of(cluster: Sequence[Json], others: Sequence[Json]) -> str:
    """Return a label selector for a cluster's pods that matches none of `others`; empty if there is none."""
    first = labels_of(cluster[0])
    common = {
        key: value for key, value in first.items() if all(labels_of(pod).get(key) == value for pod in cluster)
    }

    def excludes_others(labels: Mapping[str, str]) -> bool:
        return not any(labels.items() <= labels_of(pod).items() for pod in others)

    # Labels such as a version change over time, so one label that names the application is the best.
    choices: list[dict[str, str]] = [
        {key: common[key]} for key in ("app.kubernetes.io/instance", "app") if key in common
    ]
    choices.append(common)
    for labels in choices:
        if excludes_others(labels):
            return ",".join(f"{key}={value}" for key, value in sorted(labels.items())) or ALL_PODS

    for key in sorted(first):
        values = {labels_of(pod).get(key, "") for pod in cluster}
        if all(values) and all(labels_of(pod).get(key) not in values for pod in others):
            return f"{key} in ({','.join(sorted(values))})"
    return ""
