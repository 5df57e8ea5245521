"""Detects other tools that manage a StatefulSet and may revert etcdtui's changes."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from etcdtui.model.text import sanitize
from etcdtui.providers.kube.statefulset.resources import MANAGER

Json = Mapping[str, Any]
_ARGO, _FLUX = "argocd.argoproj.io", "toolkit.fluxcd.io"


@dataclass(frozen=True, slots=True)
class Owner:
    """An operator, GitOps tool or Helm release that may revert changes to a StatefulSet."""

    name: str
    way: str
    """Advice on making the change permanent."""

    def sentence(self) -> str:
        """Return a warning for the review."""
        return f"warning: {self.name} manages this StatefulSet and may set the change back: {self.way}"


@dataclass(frozen=True, slots=True)
class Autoscaler:
    """A HorizontalPodAutoscaler."""

    name: str
    least: int
    most: int
    way: str
    """The kubectl command that deletes the autoscaler."""

    def takes_back(self, replicas: int) -> bool:
        """Return whether the autoscaler would revert this replica count. It ignores a count of 0."""
        return replicas > 0 and not self.least <= replicas <= self.most

    def sentence(self) -> str:
        """Describe the autoscaler's replica range."""
        return f"HorizontalPodAutoscaler {self.name} keeps {self.least} to {self.most} replicas"


def owners_of(meta: Json) -> tuple[Owner, ...]:
    """Return the owners that a StatefulSet's metadata identifies."""
    labels, notes = meta.get("labels") or {}, meta.get("annotations") or {}
    namespace, found = sanitize(meta.get("namespace", "")), []
    for owner in meta.get("ownerReferences") or ():
        kind, name = sanitize(owner["kind"]), sanitize(owner["name"])
        edit = f"kubectl -n {namespace} edit {kind.lower()} {name}"
        found.append(Owner(f"{kind} {name}", f"change it there: {edit}"))
    app = notes.get(f"{_ARGO}/tracking-id", "").partition(":")[0] or labels.get(f"{_ARGO}/instance", "")
    if app or _manages(meta, "argocd"):
        app = sanitize(app or labels.get("app.kubernetes.io/instance", "APPLICATION"))
        way = f"change its source, or pause it: argocd app set {app} --sync-policy none"
        found.append(Owner(f"Argo CD application {app}", way))
    for kind, prefix in (("Kustomization", "kustomize"), ("HelmRelease", "helm")):
        if name := sanitize(labels.get(f"{prefix}.{_FLUX}/name", "")):
            where = sanitize(labels.get(f"{prefix}.{_FLUX}/namespace", namespace))
            way = f"change its source, or pause it: flux -n {where} suspend {kind.lower()} {name}"
            found.append(Owner(f"Flux {kind} {name}", way))
    release = sanitize(notes.get("meta.helm.sh/release-name", ""))
    if release and not found:
        way = "change its values too, or the next `helm upgrade` does so"
        found.append(Owner(f"Helm release {release}", way))
    return tuple(found)


def _manages(meta: Json, prefix: str) -> bool:
    return any(str(each.get("manager", "")).startswith(prefix) for each in meta.get("managedFields") or ())


def last_scaled_by(meta: Json) -> str:
    """Return the field manager that last set the replicas; empty if it is unknown or etcdtui."""
    found = [
        (str(each.get("time", "")), str(each.get("manager", "")))
        for each in meta.get("managedFields") or ()
        if "f:replicas" in ((each.get("fieldsV1") or {}).get("f:spec") or {})
    ]
    who = max(found, default=("", ""))[1]
    return "" if who == MANAGER else sanitize(who, 60)


def autoscaler_of(found: Iterable[Json], name: str) -> Autoscaler | None:
    """Return the HorizontalPodAutoscaler that targets the named StatefulSet, if any."""
    for each in found:
        spec, meta = each["spec"], each["metadata"]
        target = spec.get("scaleTargetRef") or {}
        if (target.get("kind"), target.get("name")) == ("StatefulSet", name):
            own, where = sanitize(meta["name"]), sanitize(meta["namespace"])
            way = f"kubectl -n {where} delete hpa {own}"
            return Autoscaler(own, spec.get("minReplicas") or 1, spec["maxReplicas"], way)
    return None
