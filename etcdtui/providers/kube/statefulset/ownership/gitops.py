"""Reads from the objects of Argo CD and Flux whether they revert changes, and how to pause them."""

from __future__ import annotations

import re
import shlex
from fnmatch import fnmatchcase

from etcdtui.errors import ProviderError
from etcdtui.model.redaction import without_secrets
from etcdtui.model.unknown import Unknown
from etcdtui.providers.kube.connection.api import Api, ApiForbidden, api_errors
from etcdtui.providers.kube.statefulset.observe.resources import Json
from etcdtui.providers.kube.statefulset.ownership.helm_release import last_applied
from etcdtui.providers.kube.statefulset.ownership.owners import ARGO, FLUX, UNNAMED, Owner, Tool, owners_of
from etcdtui.providers.parts.orchestration import Drift, Manager

MAX_PARENTS = 3
_ARGO_API = "/apis/argoproj.io/v1alpha1"
_ARGO_NAMESPACES = ("argocd", "argo-cd", "openshift-gitops")
_ARGO_FLAGS = {"selfHeal": "--self-heal", "prune": "--auto-prune", "allowEmpty": "--allow-empty"}
_FLUX_GROUPS = {Tool.KUSTOMIZATION: f"kustomize.{FLUX}", Tool.HELM_RELEASE: f"helm.{FLUX}"}
_FLUX_OPT_OUTS = {
    Tool.KUSTOMIZATION: (("reconcile", "disabled"), ("ssa", "ignore"), ("ssa", "ifnotpresent")),
    Tool.HELM_RELEASE: (("driftDetection", "disabled"),),
}
_NAME = re.compile(r"[a-z0-9][a-z0-9.-]*")


def describe(owner: Owner) -> Manager:
    """Return the facts that need no request."""
    manager = Manager(owner.name, owner.way, is_manual=owner.is_helm)
    if owner.tool is Tool.APPLICATION:
        resume = f"{_argocd(owner, 'automated')}, with --self-heal and --auto-prune if it had them"
        return manager._replace(pause=(_argocd(owner, "none"),), resume=(resume,))
    if owner.tool in _FLUX_GROUPS:
        return manager._replace(pause=(_flux(owner, "suspend"),), resume=(_flux(owner, "resume"),))
    return manager


def read_manager(api: Api, owner: Owner, data: Json, parents: int = MAX_PARENTS) -> Manager:
    """Return an owner of the object `data` with its sync policy. Never raises."""
    manager = describe(owner)
    if not manager.pause:
        return manager
    try:
        if not all(map(_NAME.fullmatch, (owner.object_name, owner.namespace or "default"))):
            raise ProviderError("the labels and annotations do not name it")
        if owner.tool is not Tool.APPLICATION:
            return _flux_policy(owner, _find_flux(api, owner), data)
        app = _find_application(api, owner, data["metadata"]["namespace"])
        return _with_parents(api, _argo_policy(owner, app, data), app, parents)
    except ApiForbidden:
        return manager._replace(reverts=Unknown(f"this account may not get {owner.tool.value}s"))
    except ProviderError as error:
        return manager._replace(reverts=Unknown(error.message))
    except (LookupError, TypeError, AttributeError):
        return manager._replace(reverts=Unknown("it has an unknown format"))


def _not_found() -> ProviderError:
    return ProviderError("it is not in this Kubernetes cluster")


# -- Argo CD -------------------------------------------------------------------------------


def _argocd(owner: Owner, *policy: str) -> str:
    name = "/".join(filter(None, (owner.namespace, owner.object_name)))
    return f"`{shlex.join(('argocd', 'app', 'set', name, '--sync-policy', *policy))}`"


def _find_application(api: Api, owner: Owner, destination: str) -> Json:
    """The tracking ID has a namespace only for an Application outside Argo CD's own. Raises ProviderError."""
    apps: list[Json] = []
    try:
        with api_errors(ignore=[404]):
            query = {"fieldSelector": f"metadata.name={owner.object_name}"}
            apps = api.get(f"{_ARGO_API}/applications", query)["items"]
    except ApiForbidden:
        for namespace in [owner.namespace] if owner.namespace else [*_ARGO_NAMESPACES, destination]:
            with api_errors(ignore=[403, 404]):
                return api.get(f"{_ARGO_API}/namespaces/{namespace}/applications/{owner.object_name}")
        raise
    apps = [app for app in apps if owner.namespace in ("", app["metadata"]["namespace"])]
    if len(apps) > 1:
        apps = [app for app in apps if app["spec"]["destination"].get("namespace") == destination] or apps
    if len(apps) != 1:
        raise ProviderError("several Applications have its name") if apps else _not_found()
    return apps[0]


def _argo_policy(owner: Owner, app: Json, data: Json) -> Manager:
    spec = app["spec"]
    source = spec.get("source") or (spec.get("sources") or [{}])[0]
    place = " ".join(filter(None, (source.get("repoURL"), source.get("path"))))
    manager = describe(owner)._replace(
        source="its Helm values" if source.get("chart") else without_secrets(place)
    )
    automated = (spec.get("syncPolicy") or {}).get("automated")
    if (app["metadata"].get("annotations") or {}).get(f"{ARGO}/skip-reconcile") == "true":
        return manager._replace(
            policy="it is paused", pause=(), resume=("remove its annotation skip-reconcile",)
        )
    reverts = ~Drift.REPLICAS if _argo_leaves_replicas(spec, data) else ~Drift.NONE
    if automated is None or automated.get("enabled") is False:
        manager = manager._replace(policy="automated sync is off", pause=())
    else:
        flags = (flag for key, flag in _ARGO_FLAGS.items() if automated.get(key))
        manager = manager._replace(
            policy="it syncs each new commit", resume=(_argocd(owner, "automated", *flags),)
        )
        if automated.get("selfHeal"):
            return manager._replace(policy="selfHeal is on", reverts=reverts)
    if app.get("operation"):
        pause = (*manager.pause, "wait until its sync has finished")
        return manager._replace(policy="a sync is running", reverts=reverts, pause=pause)
    return manager


def _argo_leaves_replicas(spec: Json, data: Json) -> bool:
    options = (spec.get("syncPolicy") or {}).get("syncOptions") or ()
    is_client_side = not {"ServerSideApply=true", "Replace=true"} & set(options)
    if is_client_side and (applied := last_applied(data)) and applied.replicas is None:
        return True
    # Without this option, an ignored field starts no sync, but every sync resets it.
    return "RespectIgnoreDifferences=true" in options and any(
        fnmatchcase("apps", rule.get("group", ""))
        and fnmatchcase("StatefulSet", rule.get("kind", ""))
        and all(rule.get(key) in (None, "", data["metadata"][key]) for key in ("name", "namespace"))
        and (
            "/spec/replicas" in rule.get("jsonPointers", ())
            or ".spec.replicas" in rule.get("jqPathExpressions", ())
        )
        for rule in spec.get("ignoreDifferences") or ()
    )


def _with_parents(api: Api, manager: Manager, app: Json, parents: int) -> Manager:
    """Add the steps for the owners of an Application, which would turn its automated sync on again."""
    if not (parents and manager.pause):
        return manager
    for reference in app["metadata"].get("ownerReferences") or ():
        if reference["kind"] == "ApplicationSet":
            step = (
                f"add /spec/syncPolicy to ignoreApplicationDifferences of ApplicationSet {reference['name']}"
            )
            return manager._replace(pause=(step, *manager.pause))
    for owner in owners_of(app["metadata"]):
        # Argo CD is a field manager of every Application, and one may manage itself.
        if owner.object_name == UNNAMED or owner.name == manager.name:
            continue
        if (parent := read_manager(api, owner, app, parents - 1)).reverts is not Drift.NONE:
            return manager._replace(
                pause=(*parent.pause, *manager.pause), resume=(*manager.resume, *parent.resume)
            )
    return manager


# -- Flux ----------------------------------------------------------------------------------


def _flux(owner: Owner, verb: str) -> str:
    return f"`{shlex.join(('flux', '-n', owner.namespace, verb, owner.tool.value, owner.object_name))}`"


def _find_flux(api: Api, owner: Owner) -> Json:
    root = f"/apis/{_FLUX_GROUPS[owner.tool]}"
    with api_errors(ignore=[404]):
        version = api.get(root)["preferredVersion"]["version"]
        return api.get(
            f"{root}/{version}/namespaces/{owner.namespace}/{owner.tool.value}s/{owner.object_name}"
        )
    raise _not_found()


def _flux_policy(owner: Owner, resource: Json, data: Json) -> Manager:
    spec = resource["spec"]
    reference = spec.get("sourceRef") or {}
    place = " ".join(filter(None, (reference.get("kind"), reference.get("name"), spec.get("path"))))
    manager = describe(owner)._replace(source="its spec.values" if owner.tool is Tool.HELM_RELEASE else place)
    if spec.get("suspend"):
        return manager._replace(policy="it is suspended", pause=())
    marks = {**(data["metadata"].get("labels") or {}), **(data["metadata"].get("annotations") or {})}
    for key, value in _FLUX_OPT_OUTS[owner.tool]:
        if marks.get(f"{_FLUX_GROUPS[owner.tool]}/{key}", "").lower() == value:
            return manager._replace(policy=f"the StatefulSet is marked {key}: {value}")
    if owner.tool is Tool.KUSTOMIZATION:
        return manager._replace(
            policy=f"it reconciles every {spec.get('interval', 'interval')}", reverts=~Drift.NONE
        )
    detection = spec.get("driftDetection") or {}
    if detection.get("mode") != "enabled":
        return manager._replace(policy="it applies each new chart or value")
    # A target with a pattern or a selector is not evaluated, so it counts as another object.
    identity = {"group": "apps", "version": "v1", "kind": "StatefulSet", **data["metadata"]}
    leaves_replicas = any(
        "/spec/replicas" in rule["paths"]
        and all(identity.get(key) == value for key, value in (rule.get("target") or {}).items())
        for rule in detection.get("ignore") or ()
    )
    return manager._replace(
        policy="driftDetection is enabled", reverts=~Drift.REPLICAS if leaves_replicas else ~Drift.NONE
    )
