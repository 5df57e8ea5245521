"""Returns a StatefulSet to its owner after a plan: restores the update strategy and gives up our fields."""

import json
from collections.abc import Callable
from functools import partial

from etcdtui.debug_log import suppress
from etcdtui.errors import ProviderError
from etcdtui.model.notes import Note, task
from etcdtui.polling import attempts
from etcdtui.providers.kube.connection import permissions
from etcdtui.providers.kube.connection.api import ApiForbidden, api_errors
from etcdtui.providers.kube.statefulset.observe.resources import Json, referenced_objects
from etcdtui.providers.kube.statefulset.observe.spec import SAVED_STRATEGY, EtcdSet, read_set
from etcdtui.providers.kube.statefulset.ownership.field_owners import is_bootstrapped, release_patch
from etcdtui.providers.kube.statefulset.pods.update_strategy import (
    suspended_strategy,
    without_join_settings,
)
from etcdtui.providers.kube.statefulset.provider_base import OBJECT_POLL_INTERVAL, KubeProviderBase
from etcdtui.suggestions import Command
from etcdtui.tasks import parallel

REVISION_LABEL = "controller-revision-hash"
CONTROLLER_TIMEOUT = 30.0
"""Seconds for the StatefulSet controller to observe the template and the pods' labels."""
_FORGET_STRATEGY = {"metadata": {"annotations": {SAVED_STRATEGY: None}}}


def hand_over(client: KubeProviderBase) -> tuple[Note, ...]:
    """Return the StatefulSet to its owner, and return the operator's tasks. Raises ProviderError."""
    reader = client.reader()
    tasks = []
    data = reader.api.find(reader.set_path)
    if data is None or is_bootstrapped(data):
        return ()
    if strategy := suspended_strategy(data):
        try:
            _restore_strategy(client, strategy)
        except ProviderError as error:
            # Our managed field is about to be released. Then only the annotation shows who set OnDelete.
            reader.api.patch(
                reader.set_path, {"metadata": {"annotations": {SAVED_STRATEGY: json.dumps(strategy)}}}
            )
            text = (
                f"StatefulSet {reader.name} keeps updateStrategy OnDelete: {error.message}. To restore it, "
                "resume or undo an unfinished plan, or restart the pods"
            )
            tasks.append(task(text, Command("rolling-restart")))
    elif SAVED_STRATEGY in (data["metadata"].get("annotations") or {}):
        reader.api.patch(reader.set_path, _FORGET_STRATEGY)

    names = set(referenced_objects(data))
    if secret := client.profile.tls_secret:
        names.add(f"secrets/{secret}")
    releases: list[Callable[[], None]] = [partial(_release_set, client, data)]
    releases += (partial(_release_object, client, name) for name in names)
    releases.append(partial(_release_budgets, client))
    parallel("handover", lambda release: release(), releases)
    reader.invalidate()
    return tuple(tasks)


def _release_set(client: KubeProviderBase, data: Json) -> None:
    """Try `data` first. If the StatefulSet has changed since, the patch conflicts and is made again."""
    client.update_object(client.reader().set_path, release_patch, known=data if release_patch(data) else None)


def _release_object(client: KubeProviderBase, name: str) -> None:
    # This account cannot have changed an object that it may not read or patch.
    with api_errors(ignore=[403, 404]):
        client.update_object(f"{client.reader().core}/{name}", release_patch)


def _release_budgets(client: KubeProviderBase) -> None:
    """Give up our fields of PodDisruptionBudgets. The documented Role may list them, but not get them."""
    reader = client.reader()
    names = {budget["metadata"]["name"] for budget in client.state().budgets or ()}
    if not names:
        return

    for budget in reader.api.get(reader.budgets_path)["items"]:
        if budget["metadata"]["name"] in names and (patch := release_patch(budget)):
            with suppress(ApiForbidden):
                reader.api.patch(f"{reader.budgets_path}/{budget['metadata']['name']}", patch)


def _restore_strategy(client: KubeProviderBase, strategy: Json) -> None:
    """Restore the update strategy. Raises ProviderError if Kubernetes might then replace a pod."""
    reader = client.reader()
    for _ in attempts(CONTROLLER_TIMEOUT, OBJECT_POLL_INTERVAL):
        data = reader.api.get(reader.set_path)
        etcd = read_set(data)
        if suspended_strategy(data) != strategy:
            return
        if not etcd.revision:
            continue
        pods = _live_pods(client, etcd)
        if outdated := [pod for pod in pods if pod["labels"].get(REVISION_LABEL) != etcd.revision]:
            _relabel(client, etcd, outdated)
        # The controller acts on its cache, and only its status shows that the cache has the new labels.
        elif etcd.updated == len(pods):
            if (strategy.get("rollingUpdate") or {}).get("partition") and etcd.ready < etcd.size:
                raise ProviderError(
                    "until all pods are ready, its partition would bring back the old template"
                )
            meta = {**_FORGET_STRATEGY["metadata"], "resourceVersion": etcd.version}
            with api_errors(ignore=[409]):
                reader.api.patch(reader.set_path, {"metadata": meta, "spec": {"updateStrategy": strategy}})
                return
    raise ProviderError(f"its controller has not observed the change after {CONTROLLER_TIMEOUT:g} s")


def _live_pods(client: KubeProviderBase, etcd: EtcdSet) -> list[Json]:
    """Return the metadata of the pods that are not terminating."""
    reader = client.reader()
    listed = reader.api.get(f"{reader.core}/pods", {"labelSelector": etcd.selector})["items"]
    return [
        pod["metadata"] for pod in listed if etcd.owns(pod) and "deletionTimestamp" not in pod["metadata"]
    ]


def pods_to_restart(client: KubeProviderBase) -> list[str]:
    """Return the pods that keep the update strategy from being restored. Raises ProviderError."""
    etcd = read_set(client.statefulset())
    if not etcd.revision:
        raise ProviderError("the StatefulSet controller has not observed the last change")
    outdated = [pod for pod in _live_pods(client, etcd) if pod["labels"].get(REVISION_LABEL) != etcd.revision]
    return _with_other_template(client, etcd, outdated) if outdated else []


def _with_other_template(client: KubeProviderBase, etcd: EtcdSet, pods: list[Json]) -> list[str]:
    """Return the names of the pods whose template differs in a way that matters to a running etcd."""
    api = client.reader().api
    client.require_permissions(*permissions.RELABELING)

    def template_of(revision: str) -> Json | None:
        stored = api.find(f"/apis/apps/v1/namespaces/{etcd.namespace}/controllerrevisions/{revision}") or {}
        return without_join_settings(stored["data"]["spec"]["template"]) if "data" in stored else None

    wanted = template_of(etcd.revision)
    return [
        pod["name"]
        for pod in pods
        if not wanted or template_of(pod["labels"].get(REVISION_LABEL, "-")) != wanted
    ]


def _relabel(client: KubeProviderBase, etcd: EtcdSet, pods: list[Json]) -> None:
    """Mark pods as up to date, given their metadata. Raises ProviderError if any needs a restart for that."""
    if names := _with_other_template(client, etcd, pods):
        raise ProviderError(f"Kubernetes would restart {', '.join(names)} to apply the new pod template")
    for pod in pods:
        client.reader().api.patch(
            client.pod_path(pod["name"]),
            {"metadata": {"uid": pod["uid"], "labels": {REVISION_LABEL: etcd.revision}}},
        )
