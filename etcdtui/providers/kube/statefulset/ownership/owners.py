"""Detects other tools that manage a StatefulSet and may revert etcdtui's changes."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from enum import Enum

from etcdtui.model.text import sanitize
from etcdtui.providers.kube.statefulset.observe.resources import MANAGER, Json
from etcdtui.suggestions import CURRENT_CONTEXT, Kubectl

ARGO = "argocd.argoproj.io"
FLUX = "toolkit.fluxcd.io"
UNNAMED = "APPLICATION"
"""Stands for the name of an Application if only a field manager shows Argo CD."""


class Tool(Enum):
    OPERATOR = "operator"
    REFERENCE = "reference"
    """An owner reference that is not marked as the controller. It may only serve the garbage collector."""
    HELM = "helm"
    APPLICATION_SET = "applicationset"
    APPLICATION = "application"
    KUSTOMIZATION = "kustomization"
    HELM_RELEASE = "helmrelease"


@dataclass(frozen=True, slots=True)
class StatefulSetOwner:
    """An operator, GitOps tool or Helm release that may revert changes to a StatefulSet."""

    name: str
    tool: Tool
    way: str = ""
    """Advice on making the change permanent, for an owner that cannot be paused."""
    object_name: str = ""
    namespace: str = ""
    """The namespace of its object; empty if it is unknown."""
    kind: str = ""
    api_version: str = ""
    """Known only from an owner reference."""
    kubectl: Kubectl = CURRENT_CONTEXT

    @property
    def group(self) -> str:
        return self.api_version.rpartition("/")[0]

    @property
    def is_helm(self) -> bool:
        """Whether it is a Helm release that no other tool manages."""
        return self.tool is Tool.HELM

    @property
    def is_etcd_operator(self) -> bool:
        return self.tool is Tool.OPERATOR and self.group == "operator.etcd.io"

    @property
    def is_gitops(self) -> bool:
        return self.tool in (Tool.APPLICATION, Tool.KUSTOMIZATION, Tool.HELM_RELEASE)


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


def owners_of(meta: Json, kubectl: Kubectl) -> tuple[StatefulSetOwner, ...]:
    """Return the owners that an object's metadata identifies."""
    labels = meta.get("labels") or {}
    annotations = meta.get("annotations") or {}
    namespace = sanitize(meta.get("namespace", ""))
    owners = [_referenced(reference, namespace, kubectl) for reference in meta.get("ownerReferences") or ()]
    app = annotations.get(f"{ARGO}/tracking-id", "").partition(":")[0] or labels.get(f"{ARGO}/instance", "")
    if app or _manages(meta, "argocd"):
        app = sanitize(app or labels.get("app.kubernetes.io/instance", UNNAMED))
        app_namespace, _, name = app.replace("/", "_").rpartition("_")
        owners.append(
            StatefulSetOwner(f"Argo CD application {name}", Tool.APPLICATION, "", name, app_namespace)
        )
    for kind, prefix in (("Kustomization", "kustomize"), ("HelmRelease", "helm")):
        if name := sanitize(labels.get(f"{prefix}.{FLUX}/name", "")):
            flux_namespace = sanitize(labels.get(f"{prefix}.{FLUX}/namespace", namespace))
            owners.append(
                StatefulSetOwner(f"Flux {kind} {name}", Tool(kind.lower()), "", name, flux_namespace, kind)
            )
    release = sanitize(annotations.get("meta.helm.sh/release-name", ""))
    if release and not owners:
        advice = "change its values too, or the next `helm upgrade` reverts the change"
        owners.append(StatefulSetOwner(f"Helm release {release}", Tool.HELM, advice))
    return tuple(replace(owner, kubectl=kubectl) for owner in owners)


def _referenced(reference: Json, namespace: str, kubectl: Kubectl) -> StatefulSetOwner:
    kind = sanitize(reference["kind"])
    name = sanitize(reference["name"])
    if kind == "ApplicationSet":
        tool = Tool.APPLICATION_SET
    elif reference.get("controller"):
        tool = Tool.OPERATOR
    else:
        advice = f"change it there: {kubectl.line('edit', kind.lower(), name, namespace=namespace)}"
        return StatefulSetOwner(f"{kind} {name}", Tool.REFERENCE, advice)
    return StatefulSetOwner(
        f"{kind} {name}", tool, "", name, namespace, kind, reference.get("apiVersion", "")
    )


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


def autoscaler_of(autoscalers: Iterable[Json], name: str, kubectl: Kubectl) -> Autoscaler | None:
    """Return the HorizontalPodAutoscaler that targets the named StatefulSet, if any."""
    for autoscaler in autoscalers:
        spec = autoscaler["spec"]
        meta = autoscaler["metadata"]
        target = spec.get("scaleTargetRef") or {}
        if (target.get("kind"), target.get("name")) == ("StatefulSet", name):
            hpa_name = sanitize(meta["name"])
            namespace = sanitize(meta["namespace"])
            command = kubectl.line("delete", "hpa", hpa_name, namespace=namespace)
            return Autoscaler(hpa_name, spec.get("minReplicas") or 1, spec["maxReplicas"], command)
    return None
