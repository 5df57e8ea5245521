"""Selects the etcd cluster for a profile from StatefulSets, kubeadm's static pods and other pods."""

import shlex
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from etcdtui.config.remote import KubeProfile
from etcdtui.errors import ProviderError
from etcdtui.model.text import name_list, sanitize
from etcdtui.providers.kube.connection.api import Api, ApiForbidden
from etcdtui.providers.kube.statefulset.observe.resources import command_of, etcd_container, runs_etcd
from etcdtui.providers.kube.statefulset.observe.spec import read_set
from etcdtui.providers.kube.statefulset.observe.state import is_ready
from etcdtui.providers.kube.statefulset.other_pods import (
    describe_owners,
    group_into_clusters,
    runs_member,
    selector_of,
)

SYSTEM = "kube-system"
"""Namespace of the control plane's static pods."""
SELECTOR = "component=etcd"
"""Label of kubeadm's static pods."""
_MIRROR = "kubernetes.io/config.mirror"


@dataclass(frozen=True, slots=True)
class Candidate:
    """An etcd cluster that matches the profile."""

    namespace: str
    statefulset: str
    """Name of the StatefulSet. Empty for any other pods."""
    summary: str
    """Short description, e.g. ``StatefulSet, 3 of 3 ready, etcd:v3.5.9``."""
    selector: str = ""
    """The labels of pods that are neither static nor part of a StatefulSet."""

    @property
    def static(self) -> bool:
        return not self.statefulset and not self.selector

    @property
    def label(self) -> str:
        return f"{sanitize(self.namespace)}/{sanitize(self.statefulset or self.selector) or 'static pods'}"

    @property
    def flags(self) -> str:
        """The command-line flags that select this cluster."""
        how = "--static-pods"
        if self.statefulset:
            how = f"--statefulset {sanitize(self.statefulset)}"
        elif self.selector:
            how = f"-l {shlex.quote(sanitize(self.selector))}"
        return f"-n {sanitize(self.namespace)} {how}"

    def applied_to(self, profile: KubeProfile) -> KubeProfile:
        """Return a profile that selects only this cluster."""
        return replace(
            profile,
            namespace=self.namespace,
            statefulset=self.statefulset,
            static_pods=self.static,
            selector=self.selector,
        )


class AmbiguousTarget(ProviderError):
    """The profile matches several clusters, or only pods that need a different provider."""

    def __init__(
        self, message: str, hint: str, candidates: Sequence[Candidate], instead: KubeProfile | None = None
    ) -> None:
        super().__init__(message, hint)
        self.candidates = tuple(candidates)
        self.instead = instead
        """The profile to open without a question, if there is no doubt about the cluster."""

    @property
    def question(self) -> str:
        return "Select an etcd cluster" if len(self.candidates) > 1 else "Open this cluster?"


def choose(api: Api, profile: KubeProfile, of_context: str) -> tuple[str, str]:
    """Return the namespace and name of the StatefulSet that the profile selects.

    Raises:
        AmbiguousTarget: if there are several clusters, or one without a StatefulSet.
        ProviderError: if no cluster is found.
    """
    namespace = profile.namespace or of_context or "default"
    if profile.statefulset:
        _require_set(api, namespace, profile.statefulset)
        return namespace, profile.statefulset
    clusters = _statefulset_candidates(api, namespace)
    if namespace == SYSTEM:
        clusters += _static_pod_candidates(api)
    if not clusters and not profile.namespace:
        clusters = candidates_in_all_namespaces(api)
    if not clusters:
        clusters = _other_candidates(api, namespace)
    if not clusters:
        text = f"no StatefulSet in namespace {sanitize(namespace)} runs etcd, and no other pod was found"
        raise ProviderError(
            text, "set its namespace with -n, its name with --statefulset, or its labels with -l"
        )

    if len(clusters) == 1:
        (only,) = clusters
        if only.statefulset:
            return only.namespace, only.statefulset
        instead = only.applied_to(profile) if only.selector and only.namespace == namespace else None
        raise AmbiguousTarget(
            f"etcd runs in {only.label}: {only.summary}", f"use {only.flags}", clusters, instead
        )
    several = "; ".join(f"{c.label} ({c.summary})" for c in clusters)
    flags = " or ".join(c.flags for c in clusters[:2])
    raise AmbiguousTarget(
        f"found several etcd clusters: {several}", f"choose one, for example {flags}", clusters
    )


def _require_set(api: Api, namespace: str, name: str) -> None:
    if api.find(f"/apis/apps/v1/namespaces/{namespace}/statefulsets/{name}") is None:
        available = (
            ", ".join(sanitize(c.statefulset) for c in _statefulset_candidates(api, namespace))
            or "none that runs etcd"
        )
        text = f"no StatefulSet {sanitize(name)!r} in namespace {sanitize(namespace)}"
        raise ProviderError(text, f"available: {available}")


def _statefulset_candidates(api: Api, namespace: str) -> list[Candidate]:
    within = f"/namespaces/{namespace}" if namespace else ""
    items = [s for s in api.get(f"/apis/apps/v1{within}/statefulsets")["items"] if runs_etcd(s)]
    out = []
    for etcd in map(read_set, items):
        image = sanitize(etcd.image.rpartition("/")[2], 40)
        summary = f"StatefulSet, {etcd.ready} of {etcd.replicas} ready, {image}"
        out.append(Candidate(etcd.namespace, etcd.name, summary))
    return out


def _static_pod_candidates(api: Api) -> list[Candidate]:
    try:
        items = api.get(f"/api/v1/namespaces/{SYSTEM}/pods", {"labelSelector": SELECTOR})["items"]
    except ApiForbidden:
        return []
    names = sorted(sanitize(pod["metadata"]["name"], 60) for pod in items if is_static(pod))
    return [Candidate(SYSTEM, "", f"static pods, {', '.join(names)}")] if names else []


def _other_candidates(api: Api, namespace: str) -> list[Candidate]:
    """Return the clusters of a namespace whose pods are neither static nor part of a StatefulSet."""
    try:
        items = api.get(f"/api/v1/namespaces/{namespace}/pods")["items"]
    except ApiForbidden:
        return []

    members = [pod for pod in items if runs_member(pod)]
    candidates = []
    for pods in group_into_clusters(pod for pod in members if not is_static(pod)):
        names = sanitize(name_list(pod["metadata"]["name"] for pod in pods), 200)
        selector = selector_of(pods, [pod for pod in members if pod not in pods])
        if not selector:
            text = (
                f"no label distinguishes {names} from the other etcd pods in namespace {sanitize(namespace)}"
            )
            raise ProviderError(text, "label the pods of one cluster, and select them with -l")
        summary = f"{describe_owners(pods) or names}, {sum(map(is_ready, pods))} of {len(pods)} ready"
        candidates.append(Candidate(namespace, "", summary, selector))
    return candidates


def is_static(pod: Mapping[str, Any]) -> bool:
    """Return whether a pod is the mirror pod of a static pod that runs etcd."""
    container = etcd_container(pod["spec"].get("containers") or [])
    mirrored = _MIRROR in (pod["metadata"].get("annotations") or {})
    return mirrored and container is not None and "etcd" in " ".join(command_of(container))


def candidates_in_all_namespaces(api: Api) -> list[Candidate]:
    """Return the etcd clusters in all namespaces, or only static pods if listing all is forbidden."""
    try:
        return _statefulset_candidates(api, "") + _static_pod_candidates(api)
    except ApiForbidden:
        return _static_pod_candidates(api)
