"""Finds the Secrets, ConfigMaps and PVCs that a new pod needs. A running pod outlives their deletion."""

import re
import time
from collections.abc import Iterator
from functools import partial
from typing import NamedTuple

from etcdtui.model.findings.pod_reasons import Source, find_reason
from etcdtui.model.state.comeback import Lack, Obstacle
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.providers.kube.connection.api import Json
from etcdtui.providers.kube.statefulset.observe.pod_evidence import events_of
from etcdtui.providers.kube.statefulset.observe.state import started_at
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.tasks import parallel

EVENT_MAX_AGE = 600.0
"""Seconds for which a failed mount counts. The kubelet may report it only every five minutes."""
_PVC = "PVC"
_KINDS = {"secret": "Secret", "configMap": "ConfigMap"}
"""By the prefix of their fields in a pod's spec."""


class Need(NamedTuple):
    kind: str
    name: str
    key: str = ""
    """Empty if the object only has to exist."""


def needs_of(statefulset: Json) -> list[Need]:
    """Return the objects that the pod template refers to without marking it as optional."""
    spec = statefulset["spec"]
    pod = spec["template"]["spec"]
    # A PVC template overrides a volume with the same name.
    claimed = {claim["metadata"]["name"] for claim in spec.get("volumeClaimTemplates") or ()}
    volumes = [volume for volume in pod.get("volumes") or () if volume["name"] not in claimed]
    containers = (*(pod.get("initContainers") or ()), *(pod.get("containers") or ()))

    sources = [source for v in volumes for source in (v.get("projected") or {}).get("sources") or [v]]
    for container in containers:
        sources += container.get("envFrom") or ()
        sources += (variable.get("valueFrom") or {} for variable in container.get("env") or ())
    return list(dict.fromkeys(need for source in sources for need in _needs_in(source)))


def _needs_in(source: Json) -> Iterator[Need]:
    if claim := source.get("persistentVolumeClaim"):
        yield Need(_PVC, claim["claimName"])

    for prefix, kind in _KINDS.items():
        reference = source.get(prefix) or source.get(f"{prefix}Ref") or source.get(f"{prefix}KeyRef")
        if reference and not reference.get("optional"):
            name = reference.get("secretName") or reference.get("name", "")
            for item in reference.get("items") or [reference]:
                yield Need(kind, name, item.get("key", ""))


def find_missing(client: KubeProviderBase, statefulset: Json) -> tuple[Obstacle | Unknown, ...]:
    """Return an obstacle for each needed object or key that is gone."""
    needs = needs_of(statefulset)
    objects = list(dict.fromkeys(Need(need.kind, need.name) for need in needs))
    answers = parallel("objects", lambda need: attempt(partial(_fetch, client, need)), objects)
    found = dict(zip(objects, answers, strict=True))
    problems = [_problem(need, found[Need(need.kind, need.name)]) for need in needs]
    if unread := {need.name for need, answer in found.items() if isinstance(answer, Unknown)}:
        reported = attempt(lambda: list(_reported_missing(client, unread)))
        problems += [reported] if isinstance(reported, Unknown) else reported
    return tuple(dict.fromkeys(filter(None, problems)))


def _reported_missing(client: KubeProviderBase, names: set[str]) -> Iterator[Obstacle]:
    """Yield the recent complaints of kubelets about these objects, which they keep mounting again."""
    reader = client.reader()
    state = client.state()
    events = reader.api.get(f"{reader.core}/events", {"fieldSelector": "type=Warning"}).get("items") or ()
    for pod in state.pods.values():
        # The object existed when the container started.
        since = max(started_at(pod, state.etcd.container), time.time() - EVENT_MAX_AGE)
        for event in events_of(events, pod):
            reason = find_reason(Source.SETUP, event.reason, event.message)
            match = reason and re.search(reason.having, event.message)  # text of Kubernetes
            if match and event.at > since and match.groupdict().get("name") in names:
                yield Obstacle(Lack.START, f"the kubelet reports: {match[0]}", "create it", is_certain=False)


def _fetch(client: KubeProviderBase, need: Need) -> Json | None:
    reader = client.reader()
    if need.kind != _PVC:
        return reader.api.find(f"{reader.core}/{need.kind.lower()}s/{need.name}")

    # The documented Role may list PVCs, but not get them.
    query = {"fieldSelector": f"metadata.name={need.name}"}
    return next(iter(reader.api.get(f"{reader.core}/persistentvolumeclaims", query).get("items") or ()), None)


def _problem(need: Need, found: Json | Unknown | None) -> Obstacle | Unknown | None:
    what = f"{need.kind} {need.name}"
    if isinstance(found, Unknown):
        return found.about(f"whether {what} exists")
    if found is None:
        return Obstacle(Lack.START, f"{what} does not exist", "create it")
    if need.kind == _PVC and "deletionTimestamp" in found["metadata"]:
        return Obstacle(Lack.START, f"{what} is being deleted", "replace it")
    if need.key and need.key not in (*(found.get("data") or ()), *(found.get("binaryData") or ())):
        return Obstacle(Lack.START, f"{what} has no key {need.key}", "add it")
    return None
