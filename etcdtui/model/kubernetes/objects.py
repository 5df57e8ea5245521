"""Decodes the objects that the Kubernetes API server stores in etcd, and shows them as YAML.

A built-in object is a protobuf message in an envelope that begins with ``k8s`` and a zero byte. A custom
resource is JSON or CBOR. ``schema.txt`` has the field names of every built-in kind
(`tests/support/kubernetes_schema.py` generates it). A field that is not in the schema appears by its number.
"""

import base64
import json
import re
import struct
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import cache, lru_cache
from pkgutil import get_data
from typing import Any, NamedTuple

from etcdtui.model import wire
from etcdtui.model.untrusted import read_json

ENVELOPE = b"k8s\0"
ENCRYPTED = b"k8s:enc:"
CBOR = b"\xd9\xd9\xf7"
"""The tag "self-described CBOR"."""
LARGEST = 4 << 20
"""Larger values are not decoded. By default etcd accepts 1.5 MB."""


class Write(NamedTuple):
    """An entry of ``managedFields``: a client and the time of its write."""

    manager: str
    time: str
    """RFC 3339; empty if it is not recorded."""


@dataclass(frozen=True, slots=True)
class KubernetesObject:
    """A decoded object. Its strings are untrusted and not sanitized."""

    api_version: str
    kind: str
    name: str
    namespace: str
    owners: tuple[str, ...]
    """The owners as kind and name, for example ``ReplicaSet web-1``."""
    writes: tuple[Write, ...]
    """The recorded writes, latest first."""
    body: Mapping[str, Any]
    """The whole object as `kubectl get -o yaml` shows it, without ``managedFields``."""

    @property
    def is_secret(self) -> bool:
        """Return whether its values are hidden until the user reveals them."""
        return self.kind == "Secret"


class OwnerReference(NamedTuple):
    """An owner reference. Kubernetes deletes an object once all of its owners are gone."""

    api_version: str
    kind: str
    name: str
    uid: str


class ObjectIdentity(NamedTuple):
    """The metadata that decides whether Kubernetes keeps an object."""

    uid: str
    owners: tuple[OwnerReference, ...]
    is_deleted: bool
    """Whether its deletion has begun (``deletionTimestamp``)."""


class Metadata(NamedTuple):
    """The metadata by which a purge selects and checks objects."""

    uid: str
    created: float
    """The creation time in Unix seconds; 0 if it is missing."""
    labels: Mapping[str, str]
    managers: tuple[str, ...]
    owner_uids: tuple[str, ...]
    has_finalizers: bool


def is_binary_object(value: bytes) -> bool:
    """Return whether a value has a header that only the API server writes."""
    return value.startswith((ENVELOPE, ENCRYPTED))


def looks_like_object(value: bytes) -> bool:
    """Return whether a value may be a Kubernetes object, without decoding it."""
    return is_binary_object(value) or _is_document(value)


def is_known_kind(api_version: str, kind: str) -> bool:
    """Return whether the schema has a kind of a built-in API group."""
    return _schema_of(api_version, kind) != "meta.PartialObject"


def _is_document(value: bytes) -> bool:
    return value.startswith(CBOR) or (value.lstrip()[:1] == b"{" and b'"apiVersion"' in value)


def _document(value: bytes) -> Any:
    """Return the content of a JSON or CBOR value. Raises ValueError."""
    return _cbor(value, len(CBOR), 0)[0] if value.startswith(CBOR) else read_json(value)


# Each check of an undelete asks about the same value again.
@lru_cache(maxsize=1)
def identity(value: bytes) -> ObjectIdentity | None:
    """Return the identity of the object in a value without decoding the rest; None if it cannot be read."""
    try:
        if value.startswith(ENVELOPE):
            raw = next(data for number, _, data in wire.fields(value[len(ENVELOPE) :]) if number == 2)
            number, _, metadata = next(wire.fields(raw))
            return _identity(metadata) if number == 1 else None
        if not _is_document(value):
            return None
        metadata = _document(value)["metadata"]
        owners = tuple(
            OwnerReference(*(str(owner.get(name, "")) for name in ("apiVersion", "kind", "name", "uid")))
            for owner in metadata.get("ownerReferences") or ()
        )
        return ObjectIdentity(str(metadata.get("uid", "")), owners, bool(metadata.get("deletionTimestamp")))
    except ValueError, TypeError, AttributeError, KeyError, StopIteration:
        return None


def _identity(metadata: bytes) -> ObjectIdentity:
    """Read ``ObjectMeta``. Raises ValueError."""
    uid = ""
    owners = []
    is_deleted = False
    for number, _, data in wire.fields(metadata):
        if number == 5:
            uid = data.decode()
        elif number == 9:
            is_deleted = True
        elif number == 13:
            parts = {part: text for part, kind, text in wire.fields(data) if kind == wire.BYTES}
            owners.append(OwnerReference(*(parts.get(part, b"").decode() for part in (5, 1, 3, 4))))
    return ObjectIdentity(uid, tuple(owners), is_deleted)


def read_metadata(value: bytes) -> Metadata | None:
    """Return the metadata of the object in a value without decoding the rest; None if it cannot be read."""
    try:
        if value.startswith(ENVELOPE):
            number, _, message = next(wire.fields(wire.decode(value[len(ENVELOPE) :])[2]))
            return _metadata(message) if number == 1 else None
        if not _is_document(value):
            return None
        metadata = _document(value)["metadata"]
        created = metadata.get("creationTimestamp")
        return Metadata(
            str(metadata.get("uid", "")),
            datetime.fromisoformat(created).timestamp() if created else 0,
            dict(metadata.get("labels") or {}),
            tuple(str(entry.get("manager", "")) for entry in metadata.get("managedFields") or ()),
            tuple(str(owner.get("uid", "")) for owner in metadata.get("ownerReferences") or ()),
            bool(metadata.get("finalizers")),
        )
    except ValueError, TypeError, AttributeError, KeyError, StopIteration:
        return None


def _metadata(message: bytes) -> Metadata:
    """Read ``ObjectMeta``. Raises the errors that `read_metadata` catches."""
    uid = ""
    created = 0
    labels = {}
    managers = []
    owners = []
    has_finalizers = False
    for number, _, data in wire.fields(message):
        if number == 5:
            uid = data.decode()
        elif number == 8:
            created = wire.signed(wire.decode(data).get(1, 0))
        elif number == 11:
            label = wire.decode(data)
            labels[label[1].decode()] = label.get(2, b"").decode()
        elif number == 13:
            owners.append(wire.decode(data).get(4, b"").decode())
        elif number == 14:
            has_finalizers = True
        elif number == 17:
            managers.append(next((text for part, _, text in wire.fields(data) if part == 1), b"").decode())
    return Metadata(uid, created, labels, tuple(managers), tuple(owners), has_finalizers)


_BOOKKEEPING = ("selfLink", "resourceVersion", "generation", "managedFields")
"""Fields of ``metadata`` that the API server updates with every change."""
_REVISION = "deployment.kubernetes.io/revision"
"""The Deployment controller sets this annotation."""


def differ_in_status_alone(one: bytes, other: bytes) -> bool:
    """Return whether two values are the same object, apart from the status that controllers update."""
    try:
        declared = _without_status(one)
        return declared is not None and declared == _without_status(other)
    except ValueError, TypeError, AttributeError, KeyError:
        return False


def _without_status(value: bytes) -> Any:
    """Return a comparable form of an object without its status; None if the value is not an object."""
    if value.startswith(ENVELOPE):
        kind, raw = _envelope(value)
        names = _fields_of(_schema_of(*kind))
        metadata = _fields_of("meta.ObjectMeta")
        kept = [(number, data) for number, _, data in wire.fields(raw) if _name(names, number) != "status"]
        if not kept or _name(names, kept[0][0]) != "metadata":
            return None
        first = [
            (number, data)
            for number, _, data in wire.fields(kept[0][1])
            if _name(metadata, number) not in _BOOKKEEPING
            and not (number == 12 and _REVISION.encode() in data)
        ]
        return kind, first, kept[1:]
    if not _is_document(value):
        return None
    body = _document(value)
    declared = {name: part for name, part in body["metadata"].items() if name not in _BOOKKEEPING}
    return {**body, "metadata": declared, "status": None}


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
        if _is_document(value) and (value.startswith(CBOR) or b'"kind"' in value):
            body = _document(value)
            return _object(body) if "apiVersion" in body and "kind" in body else None
    except ValueError, TypeError, AttributeError, RecursionError:
        pass
    return None


def last_write(value: bytes) -> Write | None:
    """Return the latest write to the object in a value; None if that is not known."""
    decoded = decode(value)
    return decoded.writes[0] if decoded is not None and decoded.writes else None


def _object(body: dict[str, Any]) -> KubernetesObject:
    metadata = body.get("metadata") or {}
    writes = [
        Write(str(entry.get("manager", "")), str(entry.get("time") or ""))
        for entry in metadata.get("managedFields") or ()
    ]
    owners = tuple(
        f"{owner.get('kind', '')} {owner.get('name', '')}" for owner in metadata.get("ownerReferences") or ()
    )
    # Protobuf stores a missing field as an empty one.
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


# -- CBOR ----------------------------------------------------------------------------------------

_CBOR_MAX_DEPTH = 100
_CBOR_CONSTANTS = {20: False, 21: True, 22: None}
_CBOR_FLOATS = {25: ">e", 26: ">f", 27: ">d"}


def _cbor(data: bytes, at: int, depth: int) -> tuple[Any, int]:
    """Return the item at an offset, and the offset after it. Raises ValueError.

    Reads the part of RFC 8949 that the API server writes: definite lengths, and strings of either type.
    """
    if at >= len(data) or depth > _CBOR_MAX_DEPTH or data[at] & 31 > 27:
        raise ValueError("unsupported or truncated CBOR")
    major, info = divmod(data[at], 32)
    end = at + 1 + (0 if info < 24 else 1 << (info - 24))
    number = info if info < 24 else int.from_bytes(data[at + 1 : end])
    if end + (number if 2 <= major <= 5 else 0) > len(data):
        raise ValueError("truncated CBOR")
    if major <= 1:
        return -1 - number if major else number, end
    if major <= 3:
        return data[end : end + number].decode("utf-8", "replace"), end + number
    if major <= 5:
        items = []
        for _ in range(number if major == 4 else 2 * number):
            item, end = _cbor(data, end, depth + 1)
            items.append(item)
        return items if major == 4 else dict(zip(map(str, items[::2]), items[1::2], strict=True)), end
    if major == 7 and info in _CBOR_FLOATS:
        return struct.unpack(_CBOR_FLOATS[info], data[at + 1 : end])[0], end
    if major == 7 and info in _CBOR_CONSTANTS:
        return _CBOR_CONSTANTS[info], end
    raise ValueError("unsupported CBOR")


# -- protobuf ------------------------------------------------------------------------------------

_INLINE = frozenset({
    "deviceConfiguration", "ephemeralContainerCommon", "handler", "ingressRuleValue", "localObjectReference",
    "persistentVolumeSource", "rule", "ruleWithOperations", "volumeSource",
})  # fmt: skip
"""Messages whose fields JSON merges into the enclosing object (``json:",inline"`` in k8s.io/api)."""
_SPELLED = {"aPIGroup": "apiGroup", "Expression": "expression", "Name": "name"}
"""The JSON names of the fields that protobuf spells differently."""
_LIST, _MAP = "*", "%"
"""Marks of repeated fields and of maps in the schema."""


def _unwrapped(value: bytes) -> dict[str, Any]:
    """Return the object in an envelope (``runtime.Unknown``). Raises ValueError."""
    (api_version, kind_name), raw = _envelope(value)
    message = _message(raw, _schema_of(api_version, kind_name), wire.FieldBudget(), 0)
    return {"apiVersion": api_version, "kind": kind_name, **message}


def _envelope(value: bytes) -> tuple[tuple[str, str], bytes]:
    """Return API version and kind of the object in an envelope, and its message. Raises ValueError."""
    parts = wire.decode(value[len(ENVELOPE) :])
    names = {number: data.decode() for number, _, data in wire.fields(parts.get(1, b""))}
    return (names.get(1, ""), names.get(2, "")), parts.get(2, b"")


def _schema_of(api_version: str, kind: str) -> str:
    group = api_version.split("/")[0].split(".")[0] if "/" in api_version else "core"
    name = f"{'apiserverinternal' if group == 'internal' else group}.{kind}"
    return name if name in _schema() else "meta.PartialObject"


def _message(data: bytes, name: str, budget: wire.FieldBudget, depth: int) -> dict[str, Any]:
    if depth > wire.MAX_PROTOBUF_DEPTH:
        raise ValueError("nested too deeply")
    known = _fields_of(name)
    message = dict[str, Any]()
    for number, kind, value in wire.fields(data):
        budget.spend()
        if number not in known:
            guess = wire.guess(value, budget, depth + 1) if kind == wire.BYTES else wire.scalar(kind, value)
            wire.add(message, str(number), guess)
            continue
        field, mark, type_name = known[number]
        if mark == _MAP:
            entry = {n: (k, v) for n, k, v in wire.fields(value)}
            key = entry.get(1, (wire.BYTES, b""))[1].decode("utf-8", "replace")
            part = entry.get(2, (wire.BYTES, b""))
            message.setdefault(field, {})[key] = _value(*part, type_name, budget, depth)
        elif mark == _LIST:
            message.setdefault(field, []).append(_value(kind, value, type_name, budget, depth))
        elif isinstance(child := _value(kind, value, type_name, budget, depth), dict) and field in _INLINE:
            message.update(child)
        else:
            message[field] = child
    return message


def _value(kind: int, value: Any, type_name: str, budget: wire.FieldBudget, depth: int) -> Any:
    if kind != wire.BYTES:
        return bool(value) if type_name == "b" else wire.scalar(kind, value)
    match type_name:
        case "s":
            return value.decode("utf-8", "replace")
        case "y":
            return value
        case "meta.Time" | "meta.MicroTime":
            parts = wire.decode(value)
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


_SCHEMA_TEXT = (get_data("etcdtui.model.kubernetes", "schema.txt") or b"").decode()


@cache
def _schema() -> Mapping[str, str]:
    """Return the schema line of each message."""
    lines = dict(line.split(": ", 1) for line in _SCHEMA_TEXT.splitlines())
    return {**lines, "meta.PartialObject": "metadata 1 meta.ObjectMeta"}


@cache
def _fields_of(name: str) -> Mapping[int, tuple[str, str, str]]:
    """Return name, mark and type of a message's fields by number; empty for an unknown message."""
    fields = {}
    for field in filter(None, _schema().get(name, "").split(", ")):
        field_name, number, kind = field.split()
        mark = kind[0] if kind[0] in (_LIST, _MAP) else ""
        fields[int(number)] = (_SPELLED.get(field_name, field_name), mark, kind.lstrip(_LIST + _MAP))
    return fields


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
    """Return a value as YAML for the screen. PyYAML takes a hundred times longer for a large object."""
    if isinstance(value, Mapping) and value:
        return [line for key, item in value.items() for line in _entry(f"{_scalar(str(key))}:", item, indent)]
    if isinstance(value, list) and value:
        return [line for item in value for line in _item(item, indent)]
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
    """Return whether a text can be written as a block scalar."""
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


def _escaped(match: re.Match[str]) -> str:
    character = match[0]
    if character in '"\\':
        return f"\\{character}"
    return character if character.isprintable() else f"\\U{ord(character):08x}"
