"""Reads the values and objects of a deployed Helm release from Helm's Secret."""

import base64
import re
from collections.abc import Mapping
from dataclasses import dataclass

import yaml

from etcdtui.model.untrusted import gunzip, read_json
from etcdtui.providers.kube.connection.api import Api, ApiError
from etcdtui.providers.kube.statefulset.observe.resources import Json, container_of, environment
from etcdtui.providers.kube.statefulset.pods.update_strategy import LAST_APPLIED

MAX_RELEASE_BYTES = 32_000_000
_KINDS = re.compile(r"^kind: \W?(StatefulSet|ConfigMap|Secret)\b", re.MULTILINE)


@dataclass(frozen=True, slots=True, repr=False)
class HelmRelease:
    """The part of a release that concerns one StatefulSet. It may contain passwords."""

    prefix: str
    """The prefix of the values if the StatefulSet is in a subchart, for example ``etcd.``."""
    values: Json
    """The values below `prefix`."""
    replicas: int | None
    container: Json
    """The etcd container as the chart has rendered it."""
    files: Mapping[str, Json]
    """The data of each ``configmaps/NAME`` and ``secrets/NAME``."""


def read_release(api: Api, meta: Json) -> HelmRelease | None:
    """Return the release of a StatefulSet, given its metadata. None if there is none that can be read."""
    annotations = meta.get("annotations") or {}
    name = annotations.get("meta.helm.sh/release-name", "")
    namespace = annotations.get("meta.helm.sh/release-namespace", meta["namespace"])
    if not re.fullmatch(r"[\w-]+/[\w.-]+", f"{namespace}/{name}"):
        return None
    query = {"labelSelector": f"owner=helm,status=deployed,name={name}"}
    try:
        secrets = api.get(f"/api/v1/namespaces/{namespace}/secrets", query)["items"]
    except ApiError:
        return None
    return parse_release(secrets[0], meta["name"]) if len(secrets) == 1 else None


def applied_manifest(data: Json) -> Json | None:
    """Return the manifest of an object's last client-side apply. None if it has no readable record of one."""
    try:
        manifest = read_json(data["metadata"]["annotations"][LAST_APPLIED])
    except ValueError, LookupError, TypeError:
        return None
    return manifest if isinstance(manifest, dict) and "spec" in manifest else None


def last_applied(data: Json) -> HelmRelease | None:
    """Return the manifest of the last ``kubectl apply`` as a release. None if kubectl has not recorded it."""
    applied = applied_manifest(data)
    if applied is None:
        return None

    try:
        replicas, container = applied["spec"].get("replicas"), container_of(applied)
        environment(container)  # fails if it is malformed
        return HelmRelease("", {}, None if replicas is None else int(replicas), container, {})
    except ValueError, LookupError, TypeError, AttributeError:
        return None


def parse_release(secret: Json, statefulset: str) -> HelmRelease | None:
    """Parse Helm's Secret. None if it is damaged, or the release has no StatefulSet of this name."""
    try:
        packed = base64.b64decode(base64.b64decode(secret["data"]["release"]))
        release = read_json(gunzip(packed, MAX_RELEASE_BYTES))
        objects = {}
        sources = {}
        for text in filter(_KINDS.search, release["manifest"].split("---\n# Source: ")):
            source, _, body = text.partition("\n")
            data = yaml.safe_load(body)
            name = f"{data['kind'].lower()}s/{data['metadata']['name']}"
            objects[name], sources[name] = data, source
        set_key = f"statefulsets/{statefulset}"
        # The source is CHART/charts/SUBCHART/templates/FILE, with the subchart's alias if it has one.
        subcharts = sources[set_key].partition("/templates/")[0].split("/")[2::2]
        defaults, given = release["chart"].get("values") or {}, release.get("config") or {}
        for key in subcharts:
            defaults, given = defaults.get(key) or {}, given.get(key) or {}
        replicas = objects[set_key]["spec"].get("replicas")
        container = container_of(objects[set_key])
        env = [
            {"name": str(entry["name"]), "value": entry.get("value")} for entry in container.get("env") or ()
        ]
        return HelmRelease(
            prefix="".join(f"{key}." for key in subcharts),
            values={**defaults, **given},
            replicas=None if replicas is None else int(replicas),
            container={**container, "env": env},
            files={name: dict(data.get("data") or {}) for name, data in objects.items()},
        )
    except ValueError, LookupError, TypeError, AttributeError, RecursionError, yaml.YAMLError:
        return None
