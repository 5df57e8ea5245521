"""Derives the values with which Bitnami's chart renders a StatefulSet as it is now. Sends no requests."""

import json
import re
from dataclasses import dataclass, field

from etcdtui.model.redaction import may_be_secret
from etcdtui.model.settings.scripts import script_values
from etcdtui.model.settings.setting import variable_of
from etcdtui.providers.kube.statefulset.observe.resources import Json, command_of, environment
from etcdtui.providers.kube.statefulset.ownership.helm_release import HelmRelease
from etcdtui.providers.kube.statefulset.pods.update_strategy import JOIN_SETTINGS

HIDDEN = "REPLACE_ME"
_VALUE_OF_VARIABLE = {
    "ETCD_AUTO_COMPACTION_MODE": "autoCompactionMode",
    "ETCD_AUTO_COMPACTION_RETENTION": "autoCompactionRetention",
    "ETCD_LOG_LEVEL": "logLevel",
}
_LAST_FIXED_VARIABLE = "ETCD_CLUSTER_DOMAIN"
_OPTIONAL_VARIABLE = re.compile(
    r"ETCD_((PEER_)?(AUTO_TLS|CERT_FILE|KEY_FILE|CLIENT_CERT_AUTH|TRUSTED_CA_FILE)|INIT_SNAPSHOT\w+)"
)
"""The chart's own variables between `_LAST_FIXED_VARIABLE` and ``extraEnvVars``."""
_JOIN_VARIABLES = frozenset(map(variable_of, JOIN_SETTINGS))


@dataclass(slots=True)
class Values:
    flags: list[str] = field(default_factory=list)
    """Arguments for ``helm upgrade``."""
    others: list[str] = field(default_factory=list)
    """Descriptions of the changes for which no value is known."""


def is_bitnami(container: Json) -> bool:
    return bool({"ETCD_ON_K8S", "BITNAMI_DEBUG"} & environment(container).keys())


def values_to_keep(
    container: Json, replicas: int, release: HelmRelease | None, *, is_chart: bool = True
) -> Values:
    """Return the values that differ from the release. Without a release, return all that plans can change."""
    values = Values()
    prefix = release.prefix if release else ""
    is_known = is_chart and is_bitnami(container)

    def keep(description: str, key: str = "", value: object = "", flag: str = "--set-string") -> None:
        if is_known and key:
            values.flags += [flag, f"{prefix}{key}={value}"]
        elif description not in values.others:
            values.others.append(description)

    if release is None or release.replicas not in (None, replicas):
        keep(f"replicas: {replicas}", "replicaCount", replicas, "--set")
    image = container.get("image", "")
    parts = _image_values(image)
    old = _image_values(str(release.container.get("image"))) if release else {**parts, "tag": ""}
    for key in (key for key in parts if parts[key] != old[key] and "@" not in image):
        keep(f"image: {image}", f"image.{key}", parts[key])
    for key in ("command", "args"):
        if release and (container.get(key) or []) != (release.container.get(key) or []):
            keep(f"the container's {key}")
    if release is None and not is_bitnami(container) and (members := _initial_cluster(container, replicas)):
        keep(f"initial-cluster: {members}")
    current = environment(container)
    declared = environment(release.container) if release else {}
    extra = _extra_variables(container, release) if is_known else set()
    changed = {name for name in {*current, *declared} if current.get(name, "") != declared.get(name, "")}
    for name in sorted(changed - extra - _JOIN_VARIABLES):
        key = _VALUE_OF_VARIABLE.get(name, "")
        if release and key == "logLevel" and key not in release.values:
            # Older charts have no such value.
            key = ""
        if release or (is_known and key):
            shown = _hide({"name": name, "value": current.get(name, "")})["value"]
            keep(f"{name}={shown}" if shown else f"no {name}", key, shown)
    if changed & extra:
        # Helm replaces a list as a whole, so the unchanged entries are repeated.
        entries = {entry["name"]: _hide(entry) for entry in container["env"] if entry["name"] in extra}
        keep("", "extraEnvVars", json.dumps(list(entries.values()), separators=(",", ":")), "--set-json")
    return values


def _initial_cluster(container: Json, replicas: int) -> str:
    """Return the setting if it lists this number of members. A sync that resets it restarts every pod."""
    flags = script_values(" ".join(command_of(container)), "initial-cluster")
    members = next(iter(flags), environment(container).get("ETCD_INITIAL_CLUSTER", ""))
    names = {pair.partition("=")[0] for pair in members.split(",") if "=" in pair}
    return members if len(names) == replicas else ""


def _image_values(image: str) -> dict[str, str]:
    """Split an image reference into the chart's values."""
    registry, slash, rest = image.partition("/")
    if not slash or not re.search(r"[.:]|^localhost$", registry):
        registry = "docker.io"
        rest = image
    repository, _, tag = rest.partition(":")
    return {"registry": registry, "repository": repository, "tag": tag or "latest"}


def _extra_variables(container: Json, release: HelmRelease | None) -> set[str]:
    """Return the names of the variables that are in ``extraEnvVars``, or have to be added to it."""
    names = [entry["name"] for entry in (release.container if release else container).get("env") or ()]
    derived = _JOIN_VARIABLES | _VALUE_OF_VARIABLE.keys()
    added = environment(container).keys() - {*names, *derived}
    given = release.values.get("extraEnvVars") if release else None
    if isinstance(given, list):
        return added | {str(entry.get("name")) for entry in given if isinstance(entry, dict)}
    last = names[names.index(_LAST_FIXED_VARIABLE) + 1 :] if _LAST_FIXED_VARIABLE in names else []
    return added | {name for name in last if not _OPTIONAL_VARIABLE.fullmatch(name)} - _JOIN_VARIABLES


def _hide(entry: Json) -> Json:
    """Replace the value of a variable that looks like a credential."""
    is_secret = entry.get("value") and may_be_secret(entry["name"], entry["value"])
    return {**entry, "value": HIDDEN} if is_secret else entry
