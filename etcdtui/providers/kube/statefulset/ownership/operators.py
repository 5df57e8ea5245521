"""Reads whether the operator behind a controller reference is paused. There is no standard for that."""

import json
import re

from etcdtui.errors import ProviderError
from etcdtui.providers.kube.connection.api import Api
from etcdtui.providers.kube.statefulset.observe.resources import Json
from etcdtui.providers.kube.statefulset.ownership.owners import StatefulSetOwner
from etcdtui.providers.kube.statefulset.ownership.policy import OwnedField, Policy, replicas_of, value_at
from etcdtui.providers.parts.orchestration import Manager
from etcdtui.suggestions import Option

_API_VERSION = re.compile(r"[a-z0-9][a-z0-9.-]*/[a-z0-9]+")
_ETCD_OPERATOR_LABEL = "app.kubernetes.io/name=etcd-operator"
_DRUID = "druid.gardener.cloud"
_DRUID_PAUSE = f"{_DRUID}/suspend-etcd-spec-reconcile"
_PAUSE_FIELDS = ("paused", "suspend")


def describe(owner: StatefulSetOwner) -> Policy:
    return Policy(_manager_of(owner), is_active=True)


def _manager_of(owner: StatefulSetOwner) -> Manager:
    kubectl = owner.kubectl.line(namespace=owner.namespace)
    resource = f"{owner.kind.lower()} {owner.object_name}"
    manager = Manager(
        owner.name,
        policy="an operator controls the StatefulSet",
        source=f"its spec (`{kubectl} edit {resource}`)",
        pause=("stop its operator", f"use {Option('waive', 'owner-paused')}"),
        resume=("start its operator",),
    )
    if owner.is_etcd_operator:
        harm = "start a stopped pod again at once, and answer 0 replicas with one pod that has no quorum"
        return manager._replace(source="its spec", stop_harm=harm)
    if owner.group == _DRUID:
        annotate = f"{kubectl} annotate {resource} {_DRUID_PAUSE}"
        return manager._replace(pause=(f"`{annotate}=`",), resume=(f"`{annotate}-`",))
    return manager


def patch_command(owner: StatefulSetOwner, **spec: object) -> str:
    """Return the command that sets fields in the spec of the operator's resource."""
    patch = json.dumps({"spec": spec}, separators=(",", ":"))
    words = ("patch", owner.kind.lower(), owner.object_name, "--type=merge", "-p", patch)
    return f"`{owner.kubectl.line(*words, namespace=owner.namespace)}`"


def read(api: Api, owner: StatefulSetOwner, field: OwnedField) -> Policy:
    """An operator is active unless it is seen to be paused. Raises ProviderError."""
    policy = describe(owner)._replace(resets_field=field.is_usually_declared)
    if owner.is_etcd_operator:
        return _of_deployment(api, owner, policy)

    resource = _find(api, owner)
    paused = policy.manager._replace(policy="it is paused", pause=())
    annotation = ("metadata", "annotations", _DRUID_PAUSE)
    switches: dict[tuple[str, ...], tuple[str, ...]] = {annotation: paused.resume}
    for name in _PAUSE_FIELDS:
        switches["spec", name] = (f"remove its spec.{name}",)

    for path, resume in switches.items():
        value = value_at(resource, *path)
        if value not in (None, False):
            switch = OwnedField(resource, owner.group, owner.kind, path, value, is_usually_declared=False)
            return policy._replace(manager=paused._replace(resume=resume), is_active=False, switch=switch)
    return policy


def _find(api: Api, owner: StatefulSetOwner) -> Json:
    """Return the custom resource; empty if it does not exist."""
    if not _API_VERSION.fullmatch(owner.api_version):
        raise ProviderError("it is not a custom resource")

    root = f"/apis/{owner.api_version}"
    for entry in (api.find(root) or {}).get("resources") or ():
        if entry["kind"] == owner.kind and "/" not in entry["name"]:
            scope = f"{root}/namespaces/{owner.namespace}" if entry["namespaced"] else root
            return api.find(f"{scope}/{entry['name']}/{owner.object_name}") or {}
    return {}


def _of_deployment(api: Api, owner: StatefulSetOwner, policy: Policy) -> Policy:
    """etcd-operator 0.2 has no field for a pause. It also removes a scheduling gate, so it must stop."""
    deployments = api.get("/apis/apps/v1/deployments", {"labelSelector": _ETCD_OPERATOR_LABEL})["items"]
    if len(deployments) != 1:
        return policy

    (deployment,) = deployments
    meta = deployment["metadata"]
    replicas = deployment["spec"]["replicas"]
    scale = owner.kubectl.line("scale", "deployment", meta["name"], "--replicas", namespace=meta["namespace"])
    manager = policy.manager._replace(pause=(f"`{scale}=0`",), resume=(f"`{scale}={replicas or 1}`",))

    is_active = bool(replicas or value_at(deployment, "status", "replicas"))
    if not is_active:
        manager = manager._replace(policy="its operator is stopped", pause=())
    switch = replicas_of(deployment, "Deployment")._replace(paused_value=0)
    return Policy(manager, is_active, policy.resets_field, switch)
