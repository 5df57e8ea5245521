"""Selects the etcd cluster for a profile from StatefulSets that run etcd and kubeadm static pods."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from etcdtui.config.remote import KubeProfile
from etcdtui.errors import ProviderError
from etcdtui.model.text import sanitize
from etcdtui.providers.kube.connection.api import Api, ApiForbidden
from etcdtui.providers.kube.statefulset.observe.resources import command_of, etcd_container, runs_etcd
from etcdtui.providers.kube.statefulset.observe.spec import read_set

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
    """Name of the StatefulSet. Empty for static pods."""
    summary: str
    """Short description, e.g. ``StatefulSet, 3 of 3 ready, etcd:v3.5.9``."""

    @property
    def static(self) -> bool:
        return not self.statefulset

    @property
    def label(self) -> str:
        return f"{sanitize(self.namespace)}/{sanitize(self.statefulset) or 'static pods'}"

    @property
    def flags(self) -> str:
        """The command-line flags that select this cluster."""
        how = f"--statefulset {sanitize(self.statefulset)}" if self.statefulset else "--static-pods"
        return f"-n {sanitize(self.namespace)} {how}"


class AmbiguousTarget(ProviderError):
    """The profile matches several clusters, or only static pods, which need a different provider."""

    def __init__(self, message: str, hint: str, candidates: Sequence[Candidate]) -> None:
        super().__init__(message, hint)
        self.candidates = tuple(candidates)

    @property
    def question(self) -> str:
        return "Select an etcd cluster" if len(self.candidates) > 1 else "Open this cluster?"


def choose(api: Api, profile: KubeProfile, of_context: str) -> tuple[str, str]:
    """Return the namespace and name of the StatefulSet that the profile selects.

    Raises:
        AmbiguousTarget: if there are several clusters, or only static pods.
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
        text = f"no StatefulSet in namespace {sanitize(namespace)} runs etcd"
        raise ProviderError(text, "set its namespace with -n, or its name with --statefulset")
    if len(clusters) == 1 and not clusters[0].static:
        return clusters[0].namespace, clusters[0].statefulset
    if len(clusters) == 1:
        text = f"etcd runs in {clusters[0].label}: {clusters[0].summary}"
        raise AmbiguousTarget(text, f"use {clusters[0].flags}", clusters)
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
