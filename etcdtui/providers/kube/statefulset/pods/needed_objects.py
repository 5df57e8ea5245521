"""Finds the Secrets, ConfigMaps and PVCs that a new pod needs. A running pod outlives their deletion."""

from collections.abc import Iterator
from functools import partial
from typing import NamedTuple

from etcdtui.model.unknown import Unknown, attempt
from etcdtui.providers.kube.connection.api import Json
from etcdtui.providers.kube.statefulset.provider_base import KubeProviderBase
from etcdtui.providers.parts.orchestration import Denial
from etcdtui.tasks import parallel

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


def find_missing(client: KubeProviderBase) -> tuple[Denial | Unknown, ...]:
    """Return a denial for each needed object or key that is gone."""
    statefulset = attempt(client.statefulset)
    if isinstance(statefulset, Unknown):
        return (statefulset,)

    needs = needs_of(statefulset)
    objects = list(dict.fromkeys(Need(need.kind, need.name) for need in needs))
    answers = parallel("objects", lambda need: attempt(partial(_fetch, client, need)), objects)
    found = dict(zip(objects, answers, strict=True))
    problems = (_problem(need, found[Need(need.kind, need.name)]) for need in needs)
    return tuple(dict.fromkeys(filter(None, problems)))


def _fetch(client: KubeProviderBase, need: Need) -> Json | None:
    reader = client.reader()
    if need.kind != _PVC:
        return reader.api.find(f"{reader.core}/{need.kind.lower()}s/{need.name}")

    # The documented Role may list PVCs, but not get them.
    query = {"fieldSelector": f"metadata.name={need.name}"}
    return next(iter(reader.api.get(f"{reader.core}/persistentvolumeclaims", query).get("items") or ()), None)


def _problem(need: Need, found: Json | Unknown | None) -> Denial | Unknown | None:
    if isinstance(found, Unknown):
        return found

    what = f"{need.kind} {need.name}"
    if found is None:
        return Denial(f"{what} does not exist", is_certain=True, remedy="create it")
    if need.kind == _PVC and "deletionTimestamp" in found["metadata"]:
        return Denial(f"{what} is being deleted", is_certain=True, remedy="replace it")
    if need.key and need.key not in (*(found.get("data") or ()), *(found.get("binaryData") or ())):
        return Denial(f"{what} has no key {need.key}", is_certain=True, remedy="add it")
    return None
