"""Reads the policies of Argo CD's Applications and ApplicationSets."""

import shlex
from fnmatch import fnmatchcase

from etcdtui.errors import ProviderError
from etcdtui.model.redaction import without_secrets
from etcdtui.providers.kube.connection.api import Api, ApiForbidden, api_errors
from etcdtui.providers.kube.statefulset.observe.resources import Json
from etcdtui.providers.kube.statefulset.ownership.helm_release import applied_manifest
from etcdtui.providers.kube.statefulset.ownership.owners import ARGO, StatefulSetOwner
from etcdtui.providers.kube.statefulset.ownership.policy import OwnedField, Policy, not_found, value_at
from etcdtui.providers.parts.orchestration import Manager

_GROUP = "argoproj.io"
_API = f"/apis/{_GROUP}/v1alpha1"
_NAMESPACES = ("argocd", "argo-cd", "openshift-gitops")
_FLAGS = {"selfHeal": "--self-heal", "prune": "--auto-prune", "allowEmpty": "--allow-empty"}
_AUTOMATED = ("spec", "syncPolicy", "automated")
_SKIP = ("metadata", "annotations", f"{ARGO}/skip-reconcile")


def describe_application(owner: StatefulSetOwner) -> Manager:
    resume = f"{_set_policy(owner, 'automated')}, with --self-heal and --auto-prune if it had them"
    return Manager(owner.name, pause=(_set_policy(owner, "none"),), resume=(resume,))


def read_application(api: Api, owner: StatefulSetOwner, field: OwnedField) -> Policy:
    """Return the policy of an Application. Raises ProviderError."""
    app = _find_application(api, owner, field.metadata["namespace"])
    manager = describe_application(owner)._replace(source=_source(app["spec"]))
    resets_field = _sync_resets(app, field)
    switch = _switch(app)

    if switch.path == _SKIP:
        manager = manager._replace(
            policy="it is paused", pause=(), resume=("remove its annotation skip-reconcile",)
        )
        return Policy(manager, is_active=False, resets_field=resets_field, switch=switch)

    is_active = True
    if _is_automated(app):
        automated = value_at(app, *_AUTOMATED)
        flags = [flag for key, flag in _FLAGS.items() if automated.get(key)]
        # Without selfHeal, Argo CD skips a sync only for the revision that it has synced last.
        reason = "selfHeal is on" if automated.get("selfHeal") else "it syncs after any commit"
        manager = manager._replace(policy=reason, resume=(_set_policy(owner, "automated", *flags),))
    elif app.get("operation"):
        manager = manager._replace(policy="a sync is running", pause=("wait until its sync has finished",))
    else:
        manager = manager._replace(policy="automated sync is off", pause=())
        is_active = False
    return Policy(manager, is_active, resets_field, switch)


def describe_set(owner: StatefulSetOwner) -> Manager:
    return Manager(
        owner.name,
        pause=(f"add /spec/syncPolicy to ignoreApplicationDifferences of {owner.name}",),
        resume=(f"restore ignoreApplicationDifferences of {owner.name}",),
    )


def read_set(api: Api, owner: StatefulSetOwner, field: OwnedField) -> Policy:
    """Return the policy of an ApplicationSet, which replaces whole Applications. Raises ProviderError."""
    resource = api.find(f"{_API}/namespaces/{owner.namespace}/applicationsets/{owner.object_name}")
    if resource is None:
        raise not_found()

    spec = resource["spec"]
    updates = value_at(spec, "syncPolicy", "applicationsSync") not in ("create-only", "create-delete")
    may_automate = _is_automated(spec.get("template")) or bool(spec.get("templatePatch"))
    is_preserved = field.path[-1] in (value_at(spec, "preservedFields", "annotations") or ())
    is_ignored = any(_ignores(rule, field) for rule in spec.get("ignoreApplicationDifferences") or ())

    resets_field = updates and may_automate and not is_preserved and not is_ignored
    return Policy(describe_set(owner), is_active=True, resets_field=resets_field)


def _set_policy(owner: StatefulSetOwner, *policy: str) -> str:
    name = "/".join(filter(None, (owner.namespace, owner.object_name)))
    return f"`{shlex.join(('argocd', 'app', 'set', name, '--sync-policy', *policy))}`"


def _find_application(api: Api, owner: StatefulSetOwner, destination: str) -> Json:
    """The tracking ID has a namespace only for an Application outside Argo CD's own. Raises ProviderError."""
    apps: list[Json] = []
    try:
        with api_errors(ignore=[404]):
            query = {"fieldSelector": f"metadata.name={owner.object_name}"}
            apps = api.get(f"{_API}/applications", query)["items"]
    except ApiForbidden:
        for namespace in [owner.namespace] if owner.namespace else [*_NAMESPACES, destination]:
            with api_errors(ignore=[403, 404]):
                return api.get(f"{_API}/namespaces/{namespace}/applications/{owner.object_name}")
        raise
    apps = [app for app in apps if owner.namespace in ("", app["metadata"]["namespace"])]
    if len(apps) > 1:
        apps = [app for app in apps if app["spec"]["destination"].get("namespace") == destination] or apps
    if len(apps) != 1:
        raise ProviderError("several Applications have its name") if apps else not_found()
    return apps[0]


def _source(spec: Json) -> str:
    source = spec.get("source") or (spec.get("sources") or [{}])[0]
    if source.get("chart"):
        return "its Helm values"
    return without_secrets(" ".join(filter(None, (source.get("repoURL"), source.get("path")))))


def _is_automated(app: Json) -> bool:
    automated = value_at(app, *_AUTOMATED)
    return automated is not None and automated.get("enabled") is not False


def _switch(app: Json) -> OwnedField:
    """Return the field that pauses an Application now, or else the one that ``argocd app set`` removes."""
    if value_at(app, *_SKIP) == "true":
        return OwnedField(app, _GROUP, "Application", _SKIP, paused_value="true", is_usually_declared=False)
    if value_at(app, *_AUTOMATED, "enabled") is False:
        return OwnedField(app, _GROUP, "Application", (*_AUTOMATED, "enabled"), paused_value=False)
    return OwnedField(app, _GROUP, "Application", _AUTOMATED)


def _sync_resets(app: Json, field: OwnedField) -> bool:
    options = value_at(app, "spec", "syncPolicy", "syncOptions") or ()
    rules = app["spec"].get("ignoreDifferences") or ()
    is_ignored = any(_has_kind(rule, field) and _ignores(rule, field) for rule in rules)
    # Without this option, an ignored field starts no sync, but every sync resets it.
    if is_ignored and "RespectIgnoreDifferences=true" in options:
        return False
    if "Replace=true" in options:
        return True

    manifest = applied_manifest(field.resource)
    if manifest is not None and "ServerSideApply=true" not in options:
        return field.is_reset_by(manifest)
    if not is_ignored and _is_synced(app, field):
        # The manifest agrees with the live object, such as an Application that is always synced manually.
        return field.is_reset_by(field.resource)
    return field.is_usually_declared


def _has_kind(rule: Json, field: OwnedField) -> bool:
    return fnmatchcase(field.group, rule.get("group", "")) and fnmatchcase(field.kind, rule.get("kind", ""))


def _ignores(rule: Json, field: OwnedField) -> bool:
    for key in ("name", "namespace"):
        if rule.get(key) and rule[key] != field.metadata[key]:
            return False

    pointers = list(rule.get("jsonPointers") or ())
    # Only a plain path such as .spec.replicas can match.
    pointers += [path.replace(".", "/") for path in rule.get("jqPathExpressions") or ()]
    return any(map(field.is_covered_by, pointers))


def _is_synced(app: Json, field: OwnedField) -> bool:
    identity = (field.kind, field.metadata["namespace"], field.metadata["name"])
    for entry in value_at(app, "status", "resources") or ():
        if (entry.get("kind"), entry.get("namespace"), entry.get("name")) == identity:
            return bool(entry.get("status") == "Synced")
    return False
