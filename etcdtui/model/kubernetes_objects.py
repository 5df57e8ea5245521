"""Decodes the objects that the API server of Kubernetes stores in etcd, and writes them as YAML.

An object of a built-in kind is a protobuf message in an envelope that begins with ``k8s`` and a zero byte;
one of a custom resource is JSON. ``kubernetes_schema.txt`` has the names of the fields of every built-in kind
(`tests/support/kubernetes_schema.py` writes it). A field that it lacks appears by its number.
"""

from __future__ import annotations

import base64
import json
import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import cache
from pkgutil import get_data
from typing import Any, NamedTuple

from etcdtui.model import wire
from etcdtui.model.untrusted import read_json

ENVELOPE = b"k8s\0"
ENCRYPTED = b"k8s:enc:"
LARGEST = 4 << 20
"""Bytes of an object that is decoded; etcd takes 1.5 MB unless it is told otherwise."""


class Write(NamedTuple):
    """Who wrote a part of an object, and when."""

    manager: str
    time: str
    """RFC 3339; empty when it is not said."""


@dataclass(frozen=True, slots=True)
class KubernetesObject:
    """One object; every text in it is as it was stored."""

    api_version: str
    kind: str
    name: str
    namespace: str
    owners: tuple[str, ...]
    """As ``ReplicaSet web-1``."""
    writes: tuple[Write, ...]
    """The latest first."""
    body: Mapping[str, Any]
    """All of it, as `kubectl get -o yaml` has it, without ``managedFields``."""

    @property
    def is_secret(self) -> bool:
        """Return whether its values are to be hidden until somebody asks for them."""
        return self.kind == "Secret"


class Owner(NamedTuple):
    """Whom an object belongs to: Kubernetes deletes it once its owners are gone."""

    api_version: str
    kind: str
    name: str
    uid: str


class Identity(NamedTuple):
    """What decides whether a stored object lasts."""

    uid: str
    owners: tuple[Owner, ...]
    is_deleted: bool
    """Whether its deletion has begun (``deletionTimestamp``)."""


def identity(value: bytes) -> Identity | None:
    """Return the identity of the object in a value, which is read no further than that; None if unknown."""
    try:
        if value.startswith(ENVELOPE):
            raw = next(data for number, _, data in wire.fields(value[len(ENVELOPE) :]) if number == 2)
            number, _, metadata = next(wire.fields(raw))
            return _identity(metadata) if number == 1 else None
        if value.lstrip()[:1] != b"{" or b'"apiVersion"' not in value:
            return None
        metadata = read_json(value)["metadata"]
        owners = tuple(
            Owner(*(str(each.get(name, "")) for name in ("apiVersion", "kind", "name", "uid")))
            for each in metadata.get("ownerReferences") or ()
        )
        return Identity(str(metadata.get("uid", "")), owners, bool(metadata.get("deletionTimestamp")))
    except (ValueError, TypeError, AttributeError, KeyError, StopIteration):
        return None


def _identity(metadata: bytes) -> Identity:
    """Read ``ObjectMeta``. Raises ValueError."""
    uid, owners, is_deleted = "", [], False
    for number, _, data in wire.fields(metadata):
        if number == 5:
            uid = data.decode()
        elif number == 9:
            is_deleted = True
        elif number == 13:
            parts = {part: text for part, kind, text in wire.fields(data) if kind == wire.BYTES}
            owners.append(Owner(*(parts.get(part, b"").decode() for part in (5, 1, 3, 4))))
    return Identity(uid, tuple(owners), is_deleted)


_COUNTED = ("selfLink", "resourceVersion", "generation", "managedFields")
"""What the API server keeps in ``metadata`` about an object's changes."""
_REVISION = "deployment.kubernetes.io/revision"
"""An annotation that a controller sets."""


def differ_in_status_alone(one: bytes, other: bytes) -> bool:
    """Return whether two values are the same object but for its status, which moves on by itself."""
    try:
        wanted = _without_status(one)
        return wanted is not None and wanted == _without_status(other)
    except (ValueError, TypeError, AttributeError, KeyError):
        return False


def _without_status(value: bytes) -> Any:
    """Return what an object was told to be, read no further than needed; None if there is none."""
    if value.startswith(ENVELOPE):
        kind, raw = _envelope(value)
        names, metadata = _fields_of(_schema_of(*kind)), _fields_of("meta.ObjectMeta")
        kept = [(number, data) for number, _, data in wire.fields(raw) if _name(names, number) != "status"]
        if not kept or _name(names, kept[0][0]) != "metadata":
            return None
        first = [
            (number, data)
            for number, _, data in wire.fields(kept[0][1])
            if _name(metadata, number) not in _COUNTED and not (number == 12 and _REVISION.encode() in data)
        ]
        return kind, first, kept[1:]
    if value.lstrip()[:1] != b"{" or b'"apiVersion"' not in value:
        return None
    body = read_json(value)
    told = {name: each for name, each in body["metadata"].items() if name not in _COUNTED}
    return {**body, "metadata": told, "status": None}


def _name(fields: Mapping[int, tuple[str, str, str]], number: int) -> str:
    return fields[number][0] if number in fields else ""


def encryption(value: bytes) -> str:
    """Return the provider that encrypted a value, such as ``aescbc``; empty if it is not encrypted."""
    parts = value[:200].split(b":")
    return parts[2].decode("ascii", "replace") if value.startswith(ENCRYPTED) and len(parts) > 3 else ""


def decode(value: bytes) -> KubernetesObject | None:
    """Return the object in a value; None if there is none, or it is damaged."""
    if len(value) > LARGEST:
        return None
    try:
        if value.startswith(ENVELOPE):
            return _object(_unwrapped(value))
        if value.lstrip()[:1] == b"{" and b'"apiVersion"' in value and b'"kind"' in value:
            return _object(read_json(value))
    except (ValueError, TypeError, AttributeError, RecursionError):
        pass
    return None


def last_write(value: bytes) -> Write | None:
    """Return who wrote the object in a value last; None if that is not known."""
    found = decode(value)
    return found.writes[0] if found is not None and found.writes else None


def _object(body: dict[str, Any]) -> KubernetesObject:
    metadata = body.get("metadata") or {}
    writes = [
        Write(str(each.get("manager", "")), str(each.get("time") or ""))
        for each in metadata.get("managedFields") or ()
    ]
    owners = tuple(
        f"{owner.get('kind', '')} {owner.get('name', '')}" for owner in metadata.get("ownerReferences") or ()
    )
    # In protobuf a name that is not there is an empty one.
    shown = {key: value for key, value in metadata.items() if value and key != "managedFields"}
    return KubernetesObject(
        api_version=str(body.get("apiVersion", "")),
        kind=str(body.get("kind", "")),
        name=str(metadata.get("name", "")),
        namespace=str(metadata.get("namespace", "")),
        owners=owners,
        writes=tuple(sorted(writes, key=lambda write: write.time, reverse=True)),
        body={**body, "metadata": shown} if metadata else body,
    )


# -- protobuf ------------------------------------------------------------------------------------

_INLINE = frozenset({
    "deviceConfiguration", "ephemeralContainerCommon", "handler", "ingressRuleValue", "localObjectReference",
    "persistentVolumeSource", "rule", "ruleWithOperations", "volumeSource",
})  # fmt: skip
"""Messages whose fields belong to the one around them in JSON (``json:",inline"`` in k8s.io/api)."""
_SPELLED = {"aPIGroup": "apiGroup", "Expression": "expression", "Name": "name"}
"""The names in JSON of the only fields whose names in protobuf are others."""
_LIST, _MAP = "*", "%"
"""Marks of repeated fields and of maps in the schema."""


def _unwrapped(value: bytes) -> dict[str, Any]:
    """Return the object in an envelope (``runtime.Unknown``). Raises ValueError."""
    (api_version, kind_name), raw = _envelope(value)
    message = _message(raw, _schema_of(api_version, kind_name), wire.Budget(), 0)
    return {"apiVersion": api_version, "kind": kind_name, **message}


def _envelope(value: bytes) -> tuple[tuple[str, str], bytes]:
    """Return API version and kind of the object in an envelope, and its message. Raises ValueError."""
    parts = {number: data for number, _, data in wire.fields(value[len(ENVELOPE) :])}
    names = {number: data.decode() for number, _, data in wire.fields(parts.get(1, b""))}
    return (names.get(1, ""), names.get(2, "")), parts.get(2, b"")


def _schema_of(api_version: str, kind: str) -> str:
    """Return the name of an object's message in the schema."""
    group = api_version.split("/")[0].split(".")[0] if "/" in api_version else "core"
    name = f"{'apiserverinternal' if group == 'internal' else group}.{kind}"
    return name if name in _schema() else "meta.PartialObject"


def _message(data: bytes, name: str, budget: wire.Budget, depth: int) -> dict[str, Any]:
    if depth > wire.DEEPEST:
        raise ValueError("nested too deeply")
    known, message = _fields_of(name), dict[str, Any]()
    for number, kind, value in wire.fields(data):
        budget.spend()
        if number not in known:
            found = wire.guess(value, budget, depth + 1) if kind == wire.BYTES else wire.scalar(kind, value)
            wire.add(message, str(number), found)
            continue
        field, mark, type_name = known[number]
        if mark == _MAP:
            entry = {n: (k, v) for n, k, v in wire.fields(value)}
            key = entry.get(1, (wire.BYTES, b""))[1].decode("utf-8", "replace")
            part = entry.get(2, (wire.BYTES, b""))
            message.setdefault(field, {})[key] = _value(*part, type_name, budget, depth)
        elif mark == _LIST:
            message.setdefault(field, []).append(_value(kind, value, type_name, budget, depth))
        elif isinstance(found := _value(kind, value, type_name, budget, depth), dict) and field in _INLINE:
            message.update(found)
        else:
            message[field] = found
    return message


def _value(kind: int, value: Any, type_name: str, budget: wire.Budget, depth: int) -> Any:
    if kind != wire.BYTES:
        return bool(value) if type_name == "b" else wire.scalar(kind, value)
    match type_name:
        case "s":
            return value.decode("utf-8", "replace")
        case "y":
            return value
        case "meta.Time" | "meta.MicroTime":
            parts = {number: part for number, _, part in wire.fields(value)}
            # The API server rejects a MicroTime without exactly six decimals.
            decimals = f".{parts.get(2, 0) // 1000:06}" if type_name == "meta.MicroTime" else ""
            return rfc3339(wire.signed(parts[1])).replace("Z", f"{decimals}Z") if parts.get(1) else None
    message = _message(value, type_name, budget, depth + 1)
    match type_name:
        case "quantity.Quantity":
            return message.get("string", "0")
        case "intstr.IntOrString":
            return message.get("strVal", "") if message.get("type") else message.get("intVal", 0)
        case "meta.FieldsV1" | "runtime.RawExtension" | "apiextensions.JSON":
            return _json(message.get("Raw", message.get("raw", b"")))
    return message


def _json(raw: bytes) -> Any:
    try:
        return read_json(raw) if raw else None
    except ValueError:
        return raw


@cache
def _schema() -> Mapping[str, str]:
    """Return the line of each message."""
    text = (get_data("etcdtui.model", "kubernetes_schema.txt") or b"").decode()
    lines = dict(line.split(": ", 1) for line in text.splitlines())
    return {**lines, "meta.PartialObject": "metadata 1 meta.ObjectMeta"}


@cache
def _fields_of(name: str) -> Mapping[int, tuple[str, str, str]]:
    """Return name, mark and type of a message's fields by their number; none of an unknown message."""
    found = {}
    for field in filter(None, _schema().get(name, "").split(", ")):
        field_name, number, kind = field.split()
        mark = kind[0] if kind[0] in (_LIST, _MAP) else ""
        found[int(number)] = (_SPELLED.get(field_name, field_name), mark, kind.lstrip(_LIST + _MAP))
    return found


_EPOCH = datetime(1970, 1, 1)


def rfc3339(seconds: int) -> str:
    """Return a time since 1970 as ``2026-12-23T05:00:00Z``."""
    try:
        return f"{(_EPOCH + timedelta(seconds=seconds)).isoformat()}Z"
    except OverflowError:
        # Beyond the year 9999.
        return str(seconds)


# -- YAML ----------------------------------------------------------------------------------------

_PLAIN = re.compile(r"[A-Za-z_/.][\w/.@%+=() :,-]*(?<![ :])", re.ASCII)
_SPECIAL = re.compile(r"[^ !#-\[\]-~]")
_AMBIGUOUS = re.compile(r"(?i)y|n|yes|no|on|off|true|false|null|~|[\d.][\d._]*(e\d+)?|\.(inf|nan)")


def yaml_lines(value: Any, indent: str = "") -> list[str]:
    """Return a value as lines of YAML; PyYAML takes a hundred times longer for a large object."""
    if isinstance(value, Mapping) and value:
        return [line for key, each in value.items() for line in _entry(f"{_scalar(str(key))}:", each, indent)]
    if isinstance(value, list) and value:
        return [line for each in value for line in _item(each, indent)]
    return [indent + _scalar(value)]


def _entry(head: str, value: Any, indent: str) -> list[str]:
    if isinstance(value, Mapping | list) and value:
        return [indent + head, *yaml_lines(value, indent if isinstance(value, list) else indent + "  ")]
    if isinstance(value, str) and "\n" in value and _fits_block(value):
        mark = "|" if value.endswith("\n") else "|-"
        return [
            f"{indent}{head} {mark}",
            *(f"{indent}  {line}" for line in value.removesuffix("\n").split("\n")),
        ]
    return [f"{indent}{head} {_scalar(value)}"]


def _item(value: Any, indent: str) -> list[str]:
    first, *others = yaml_lines(value, indent + "  ")
    return [f"{indent}- {first[len(indent) + 2 :]}", *others]


def _fits_block(text: str) -> bool:
    """Return whether a text can be written line by line."""
    return (
        text[0] not in " \n" and not text.endswith("\n\n") and all(c.isprintable() or c == "\n" for c in text)
    )


def _scalar(value: Any) -> str:
    if isinstance(value, bytes):
        return base64.b64encode(value).decode() or '""'
    if not isinstance(value, str):
        return json.dumps(value) if value != {} else "{}"
    plain = _PLAIN.fullmatch(value) and ": " not in value and not _AMBIGUOUS.fullmatch(value)
    return value if plain else f'"{_SPECIAL.sub(_escaped, value)}"'


def _escaped(found: re.Match[str]) -> str:
    character = found[0]
    if character in '"\\':
        return f"\\{character}"
    return character if character.isprintable() else f"\\U{ord(character):08x}"
