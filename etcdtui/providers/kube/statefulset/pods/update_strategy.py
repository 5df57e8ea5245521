"""Suspends a StatefulSet's rolling updates while a plan changes its pod template.

A Kubernetes rolling update ignores etcd's health, so only the plan may replace pods.
"""

import json

from etcdtui.model.formats import with_format
from etcdtui.model.settings.scripts import changed_script
from etcdtui.model.settings.setting import variable_of
from etcdtui.model.untrusted import read_json
from etcdtui.providers.kube.statefulset.observe.resources import (
    DISASTER_RECOVERY,
    MANAGER,
    Json,
    command_of,
    container_of,
)
from etcdtui.providers.kube.statefulset.observe.spec import HOLD, SAVED_STRATEGY
from etcdtui.providers.kube.statefulset.ownership.field_owners import is_bootstrapped, managers_of

ON_DELETE = {"type": "OnDelete", "rollingUpdate": None}
JOIN_SETTINGS = ("initial-cluster", "initial-cluster-state", "initial-cluster-token")
"""The settings that etcd reads only when it starts without data."""
LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"


def with_on_delete(data: Json, patch: Json) -> Json:
    """Extend a patch of the StatefulSet `data`, so that it sets ``OnDelete`` and records the old strategy."""
    meta = dict(patch.get("metadata", {}))
    strategy = data["spec"].get("updateStrategy") or {"type": "RollingUpdate"}
    if strategy.get("type") != "OnDelete":
        meta["annotations"] = with_format(
            {**meta.get("annotations", {}), SAVED_STRATEGY: json.dumps(strategy)}
        )
    return {"metadata": meta, "spec": {**patch["spec"], "updateStrategy": ON_DELETE}}


def suspended_strategy(data: Json) -> Json | None:
    """Return the strategy that etcdtui has replaced. None if the current one is another client's choice."""
    managers = managers_of(data, "spec", "updateStrategy", "type")
    annotations = data["metadata"].get("annotations") or {}
    # Earlier versions wrote no annotation, and remained the manager of the field.
    is_ours = managers <= {MANAGER} and (managers or SAVED_STRATEGY in annotations)
    if (
        (data["spec"].get("updateStrategy") or {}).get("type") != "OnDelete"
        or not is_ours
        or is_bootstrapped(data)
    ):
        return None
    try:
        if SAVED_STRATEGY in annotations:
            return dict(read_json(annotations[SAVED_STRATEGY]))
        return {"type": "RollingUpdate", **read_json(annotations[LAST_APPLIED])["spec"]["updateStrategy"]}
    except ValueError, KeyError, TypeError:
        return {"type": "RollingUpdate"}


def without_join_settings(template: Json) -> Json:
    """Return a pod template in a form that is equal for templates that differ only in `JOIN_SETTINGS`."""
    etcd = container_of({"spec": {"template": template}})
    command = " ".join(command_of(etcd))
    for name in JOIN_SETTINGS:
        command = changed_script(command, name, None)
    # Bitnami's disaster recovery acts only at startup too. Plans suspend it while they start pods.
    ignored = (*map(variable_of, JOIN_SETTINGS), DISASTER_RECOVERY)
    env = [entry for entry in etcd.get("env") or () if entry["name"] not in ignored]
    reduced = {**etcd, "command": command, "args": None, "env": env}
    containers = [reduced if entry == etcd else entry for entry in template["spec"]["containers"]]

    # The hold makes no difference to a pod that runs.
    meta = template.get("metadata") or {}
    annotations = {key: value for key, value in (meta.get("annotations") or {}).items() if key != HOLD}
    return {
        "metadata": {**meta, "annotations": annotations},
        "spec": {**template["spec"], "containers": containers, "schedulingGates": None},
    }
