"""Expands the environment variables of the etcd container as Kubernetes or a shell would."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from etcdtui.providers.kube.statefulset.resources import POD, container_of, environment

Json = Mapping[str, Any]
_REFERENCE = re.compile(r"(?<!\$)\$(?:\((?P<inserted>[\w.-]+)\)|\{(?P<braced>\w+)\}|(?P<plain>\w+))")
_HOSTNAME = re.compile(r"\$\(hostname( -s| --short)?\)|`hostname( -s| --short)?`")
_LABELED = re.compile(r"metadata\.(annotations|labels)\['(.+)'\]")


def resolve_container(data: Json) -> Json:
    """Return the etcd container of a StatefulSet template with its variables expanded.

    The pod name becomes the placeholder ``{pod}``. Values that are only known at run time, such as the pod
    IP, stay unexpanded.
    """
    container = container_of(data)
    variables: list[Json] = []
    for entry in container.get("env") or ():
        value = _value_of(entry, data)
        expanded = (
            {**entry, "value": expand_variables(value, {"env": variables})} if value is not None else entry
        )
        variables.append(expanded)
    out = {**container, "env": variables}
    for key in ("command", "args"):
        out[key] = [expand_variables(str(word), out) for word in container.get(key) or ()]
    return out


def expand_variables(text: str, container: Json) -> str:
    """Expand the variable references in a text. `container` must be a result of `resolve_container`."""
    values = {"HOSTNAME": POD, **environment(container)}
    text = _HOSTNAME.sub(POD, text)
    return _REFERENCE.sub(lambda match: values.get(match[match.lastgroup or 0], match[0]), text)


def _value_of(entry: Json, data: Json) -> str | None:
    """Return the value of a variable, or None if it is only known inside the pod."""
    if entry.get("value") is not None:
        return str(entry["value"])
    path = ((entry.get("valueFrom") or {}).get("fieldRef") or {}).get("fieldPath", "")
    if path in ("metadata.name", "metadata.namespace"):
        return POD if path == "metadata.name" else str(data["metadata"]["namespace"])
    if (match := _LABELED.fullmatch(path)) is None:
        return None
    meta = data["spec"]["template"].get("metadata") or {}
    return str((meta.get(match[1]) or {}).get(match[2], ""))
