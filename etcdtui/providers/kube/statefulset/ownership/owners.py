"""Detects other tools that manage a StatefulSet and may revert etcdtui's changes."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from etcdtui.model.notes import Note, Topic, warning
from etcdtui.model.text import sanitize
from etcdtui.providers.kube.statefulset.observe.resources import MANAGER, Json

_ARGO, _FLUX = "argocd.argoproj.io", "toolkit.fluxcd.io"


@dataclass(frozen=True, slots=True)
class Owner:
    """An operator, GitOps tool or Helm release that may revert changes to a StatefulSet."""

    name: str
    way: str
    """Advice on making the change permanent."""
    is_helm: bool = False
    """Whether it is a Helm release that no other tool manages."""

    def note(self) -> Note:
        text = f"{self.name} manages this StatefulSet and may revert the change: {self.way}"
        return warning(text, topic=Topic.OWNER if self.is_helm else Topic.NONE)


@dataclass(frozen=True, slots=True)
class Autoscaler:
    name: str
    least: int
    most: int
    way: str
    """The kubectl command that deletes the autoscaler."""

    def would_revert(self, replicas: int) -> bool:
        """Return whether the autoscaler would revert this replica count. It ignores a count of 0."""
        return replicas > 0 and not self.least <= replicas <= self.most

    def sentence(self) -> str:
        return f"HorizontalPodAutoscaler {self.name} keeps {self.least} to {self.most} replicas"


def owners_of(meta: Json) -> tuple[Owner, ...]:
    """Return the owners that a StatefulSet's metadata identifies."""
    labels, annotations = meta.get("labels") or {}, meta.get("annotations") or {}
    namespace, owners = sanitize(meta.get("namespace", "")), []
    for owner in meta.get("ownerReferences") or ():
        kind, name = sanitize(owner["kind"]), sanitize(owner["name"])
        edit = f"kubectl -n {namespace} edit {kind.lower()} {name}"
        owners.append(Owner(f"{kind} {name}", f"change it there: {edit}"))
    app = annotations.get(f"{_ARGO}/tracking-id", "").partition(":")[0] or labels.get(f"{_ARGO}/instance", "")
    if app or _manages(meta, "argocd"):
        app = sanitize(app or labels.get("app.kubernetes.io/instance", "APPLICATION"))
        advice = f"change its source, or pause it: argocd app set {app} --sync-policy none"
        owners.append(Owner(f"Argo CD application {app}", advice))
    for kind, prefix in (("Kustomization", "kustomize"), ("HelmRelease", "helm")):
        if name := sanitize(labels.get(f"{prefix}.{_FLUX}/name", "")):
            flux_namespace = sanitize(labels.get(f"{prefix}.{_FLUX}/namespace", namespace))
            advice = f"change its source, or pause it: flux -n {flux_namespace} suspend {kind.lower()} {name}"
            owners.append(Owner(f"Flux {kind} {name}", advice))
    release = sanitize(annotations.get("meta.helm.sh/release-name", ""))
    if release and not owners:
        advice = "change its values too, or the next `helm upgrade` reverts the change"
        owners.append(Owner(f"Helm release {release}", advice, is_helm=True))
    return tuple(owners)


def _manages(meta: Json, prefix: str) -> bool:
    return any(str(entry.get("manager", "")).startswith(prefix) for entry in meta.get("managedFields") or ())


def last_scaled_by(meta: Json) -> str:
    """Return the field manager that last set the replicas; empty if it is unknown or etcdtui."""
    updates = [
        (str(entry.get("time", "")), str(entry.get("manager", "")))
        for entry in meta.get("managedFields") or ()
        if "f:replicas" in ((entry.get("fieldsV1") or {}).get("f:spec") or {})
    ]
    manager = max(updates, default=("", ""))[1]
    return "" if manager == MANAGER else sanitize(manager, 60)


def autoscaler_of(autoscalers: Iterable[Json], name: str) -> Autoscaler | None:
    """Return the HorizontalPodAutoscaler that targets the named StatefulSet, if any."""
    for autoscaler in autoscalers:
        spec, meta = autoscaler["spec"], autoscaler["metadata"]
        target = spec.get("scaleTargetRef") or {}
        if (target.get("kind"), target.get("name")) == ("StatefulSet", name):
            hpa_name, namespace = sanitize(meta["name"]), sanitize(meta["namespace"])
            command = f"kubectl -n {namespace} delete hpa {hpa_name}"
            return Autoscaler(hpa_name, spec.get("minReplicas") or 1, spec["maxReplicas"], command)
    return None
