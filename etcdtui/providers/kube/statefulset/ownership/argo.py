"""Reads the policies of Argo CD's Applications and ApplicationSets."""

import json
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
_AUTOMATED = ("spec", "syncPolicy", "automated")
_SKIP = ("metadata", "annotations", f"{ARGO}/skip-reconcile")


def describe_application(owner: StatefulSetOwner) -> Policy:
    pause = _command(owner, "set", "--sync-policy", "none")
    # The pause deletes the policy, so only an earlier review can have the command.
    resume = (
        f"restore the spec.syncPolicy.automated that {owner.name} had before the pause "
        "(a review before the pause shows the command)"
    )
    return _application_policy(owner, Manager(owner.name, pause=(pause,), resume=(resume,)))


def _application_policy(owner: StatefulSetOwner, manager: Manager) -> Policy:
    """A manual sync looks up the latest commit. An automated one may use a cached revision."""
    sync = (_command(owner, "sync"),)
    return Policy(manager, is_active=True, sync=sync, sync_and_resume=(*sync, *manager.resume))


def read_application(api: Api, owner: StatefulSetOwner, field: OwnedField) -> Policy:
    """Return the policy of an Application. Raises ProviderError."""
    app = _find_application(api, owner, field.metadata["namespace"])
    switch = _switch(app)
    policy = _of_skipped(owner) if switch.path == _SKIP else _of_reconciled(owner, app)

    source = _sources(app)[0]
    has_inline_values = bool(source.get("chart"))
    location = without_secrets(" ".join(filter(None, (source.get("repoURL"), source.get("path")))))
    return policy._replace(
        manager=policy.manager._replace(source="its Helm values" if has_inline_values else location),
        resets_field=_sync_resets(app, field),
        switch=switch,
        has_inline_values=has_inline_values,
    )


def _of_skipped(owner: StatefulSetOwner) -> Policy:
    """Argo CD neither refreshes nor syncs an Application while it has the annotation."""
    resume = f"remove the annotation skip-reconcile from {owner.name}"
    manager = Manager(owner.name, policy="it is paused", resume=(resume,))
    steps = (resume, _command(owner, "sync"))
    return Policy(manager, is_active=False, sync=steps, sync_and_resume=steps)


def _of_reconciled(owner: StatefulSetOwner, app: Json) -> Policy:
    manager = describe_application(owner).manager
    automated = value_at(app, *_AUTOMATED)
    is_active = True
    if _is_automated(app):
        # Without selfHeal, Argo CD skips a sync only for the revision that it has synced last.
        reason = "selfHeal is on" if automated.get("selfHeal") else "it syncs after any commit"
        manager = manager._replace(policy=reason, resume=(_patch_policy(owner, automated),))
    elif app.get("operation"):
        manager = manager._replace(policy="a sync is running", pause=("wait until its sync has finished",))
    else:
        manager = manager._replace(policy="automated sync is off", pause=())
        is_active = False
    if value_at(automated, "enabled") is False:
        manager = manager._replace(resume=(_patch_policy(owner, {**automated, "enabled": True}),))

    is_from_git = not all(source.get("chart") for source in _sources(app))
    fetch = (_command(owner, "get", "--refresh"),) if is_from_git else ()
    policy = _application_policy(owner, manager)
    manager = manager._replace(resume=(*fetch, *manager.resume))
    return policy._replace(manager=manager, is_active=is_active, fetch=fetch)


def describe_set(owner: StatefulSetOwner) -> Policy:
    """No command makes an ApplicationSet update its Applications and waits for that."""
    wait = f"wait until {owner.name} has passed any new values on to its Application"
    manager = Manager(
        owner.name,
        pause=(f"add /spec/syncPolicy to ignoreApplicationDifferences of {owner.name}",),
        resume=(wait, f"restore ignoreApplicationDifferences of {owner.name}"),
    )
    return Policy(manager, is_active=True, sync=(wait,))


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
    path = ("spec", "ignoreApplicationDifferences")
    switch = OwnedField(resource, _GROUP, "ApplicationSet", path, is_usually_declared=False)
    policy = describe_set(owner)._replace(resets_field=resets_field, switch=switch)
    return policy if updates else policy._replace(sync=(), switch=None)


def _command(owner: StatefulSetOwner, verb: str, *options: str) -> str:
    name = "/".join(filter(None, (owner.namespace, owner.object_name)))
    return f"`{shlex.join(('argocd', 'app', verb, name, *options))}`"


def _patch_policy(owner: StatefulSetOwner, automated: Json) -> str:
    """``argocd app set --sync-policy automated`` would drop each option that is not given as a flag."""
    patch = json.dumps({"spec": {"syncPolicy": {"automated": automated}}}, separators=(",", ":"))
    return _command(owner, "patch", "--type", "merge", "--patch", patch)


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


def _sources(app: Json) -> list[Json]:
    """Argo CD ignores ``source`` if there are ``sources``."""
    return list(app["spec"].get("sources") or [app["spec"].get("source") or {}])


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
