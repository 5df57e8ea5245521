"""Reads the policies of Flux's Kustomizations and HelmReleases."""

from etcdtui.providers.kube.connection.api import Api, api_errors
from etcdtui.providers.kube.statefulset.observe.resources import Json
from etcdtui.providers.kube.statefulset.ownership.field_owners import managers_of
from etcdtui.providers.kube.statefulset.ownership.owners import FLUX, StatefulSetOwner, Tool
from etcdtui.providers.kube.statefulset.ownership.policy import OwnedField, Policy, not_found, value_at
from etcdtui.providers.parts.orchestration import Manager

_GROUPS = {Tool.KUSTOMIZATION: f"kustomize.{FLUX}", Tool.HELM_RELEASE: f"helm.{FLUX}"}
_OPT_OUTS = {
    Tool.KUSTOMIZATION: (("reconcile", "disabled"), ("ssa", "ignore"), ("ssa", "ifnotpresent")),
    Tool.HELM_RELEASE: (("driftDetection", "disabled"),),
}
_SOURCE_KINDS = {"GitRepository": "git", "OCIRepository": "oci", "Bucket": "bucket"}
"""The names of the sources in `flux reconcile source`."""


def describe(owner: StatefulSetOwner) -> Policy:
    manager = Manager(owner.name, pause=(_command(owner, "suspend"),), resume=(_command(owner, "resume"),))
    fetch = f"fetch the source of {owner.name} with `flux reconcile source`"
    sync = (fetch, _command(owner, "reconcile"))
    return Policy(manager, is_active=True, sync=sync, sync_and_resume=(fetch, *manager.resume))


def read(api: Api, owner: StatefulSetOwner, field: OwnedField) -> Policy:
    """Return the policy of a Kustomization or HelmRelease. Raises ProviderError."""
    resource = _find(api, owner)
    spec = resource["spec"]
    if owner.tool is Tool.KUSTOMIZATION:
        policy = _of_kustomization(owner, spec, field)
    else:
        policy = _of_release(owner, resource, field)._replace(has_inline_values=True)

    fetch = _fetch_steps(owner, spec)
    manager = policy.manager._replace(resume=(*fetch, *policy.manager.resume))
    switch = OwnedField(
        resource,
        _GROUPS[owner.tool],
        owner.kind,
        ("spec", "suspend"),
        paused_value=True,
        is_usually_declared=False,
    )
    policy = policy._replace(switch=switch, needs_pause=policy.is_active is True, fetch=fetch)
    if spec.get("suspend"):
        manager = manager._replace(policy="it is suspended", pause=())
        # `flux reconcile` refuses a suspended object.
        return policy._replace(manager=manager, is_active=False, sync=manager.resume)
    return policy._replace(manager=manager, sync=(*fetch, _command(owner, "reconcile")))


def _command(owner: StatefulSetOwner, verb: str) -> str:
    words = (verb, owner.tool.value, owner.object_name)
    return f"`{owner.kubectl.line(*words, namespace=owner.namespace, program='flux')}`"


def _find(api: Api, owner: StatefulSetOwner) -> Json:
    root = f"/apis/{_GROUPS[owner.tool]}"
    with api_errors(ignore=[404]):
        version = api.get(root)["preferredVersion"]["version"]
        return api.get(
            f"{root}/{version}/namespaces/{owner.namespace}/{owner.tool.value}s/{owner.object_name}"
        )
    raise not_found()


def _of_kustomization(owner: StatefulSetOwner, spec: Json, field: OwnedField) -> Policy:
    reference = spec.get("sourceRef") or {}
    source = " ".join(filter(None, (reference.get("kind"), reference.get("name"), spec.get("path"))))
    manager = describe(owner).manager._replace(source=source)
    if reason := _opt_out(owner, field):
        return Policy(manager._replace(policy=reason), is_active=False, resets_field=False)

    # The controller removes the fields that kubectl has added, but not those of `flux suspend`.
    is_from_kubectl = any(name.startswith("kubectl") for name in managers_of(field.resource, *field.path))
    policy = f"it reconciles every {spec.get('interval', 'interval')}"
    manager = manager._replace(policy=policy, stop_harm="start the stopped pods again")
    return Policy(manager, is_active=True, resets_field=is_from_kubectl or _is_declared(field))


def _fetch_steps(owner: StatefulSetOwner, spec: Json) -> tuple[str, ...]:
    """`flux resume` applies the revision that was fetched last, which may lack the latest commit."""
    of_chart = spec.get("chartRef") or value_at(spec, "chart", "spec", "sourceRef")
    reference = spec.get("sourceRef") or of_chart or {}
    kind = _SOURCE_KINDS.get(reference.get("kind", ""))
    if kind is None:
        return ()
    words = ("reconcile", "source", kind, reference["name"])
    namespace = reference.get("namespace") or owner.namespace
    return (f"`{owner.kubectl.line(*words, namespace=namespace, program='flux')}`",)


def _of_release(owner: StatefulSetOwner, release: Json, field: OwnedField) -> Policy:
    manager = describe(owner).manager._replace(source="its spec.values")
    if reason := _upgrade_reason(release):
        return Policy(manager._replace(policy=reason), is_active=True, resets_field=_is_declared(field))

    detection = release["spec"].get("driftDetection") or {}
    reason = _opt_out(owner, field)
    if reason or detection.get("mode") != "enabled":
        manager = manager._replace(policy=reason or "it applies each new chart or value")
        return Policy(manager, is_active=False, resets_field=False)

    is_ignored = any(_ignores(rule, field) for rule in detection.get("ignore") or ())
    manager = manager._replace(policy="driftDetection is enabled")
    return Policy(manager, is_active=True, resets_field=_is_declared(field) and not is_ignored)


def _upgrade_reason(release: Json) -> str:
    """Return why a Helm upgrade is to be expected. The exceptions to drift detection do not apply to it."""
    if value_at(release, "spec", "chart", "spec", "reconcileStrategy") == "Revision":
        return "it upgrades after any commit"
    for condition in value_at(release, "status", "conditions") or ():
        if condition["type"] == "Reconciling" and condition["status"] == "True":
            return "it is reconciling"
    return ""


def _is_declared(field: OwnedField) -> bool:
    """Flux stores no manifest on an object. A live ``suspend: false`` suggests that the manifest has it."""
    return field.is_usually_declared or field.is_reset_by(field.resource)


def _opt_out(owner: StatefulSetOwner, field: OwnedField) -> str:
    marks = {**(field.metadata.get("labels") or {}), **(field.metadata.get("annotations") or {})}
    for key, value in _OPT_OUTS[owner.tool]:
        if marks.get(f"{_GROUPS[owner.tool]}/{key}", "").lower() == value:
            return f"the {field.kind} is marked {key}: {value}"
    return ""


def _ignores(rule: Json, field: OwnedField) -> bool:
    """A target with a pattern or a selector is not evaluated, so it counts as another object."""
    version = field.resource.get("apiVersion", "v1").rpartition("/")[2]
    identity = {"group": field.group, "version": version, "kind": field.kind, **field.metadata}
    is_target = all(identity.get(key) == value for key, value in (rule.get("target") or {}).items())
    return is_target and any(map(field.is_covered_by, rule["paths"]))
