"""Formats a stored value for display as a Kubernetes object, JSON, text or a hex dump."""

from __future__ import annotations

import contextlib
import difflib
import json
from typing import NamedTuple

from etcdtui.model.kubernetes.objects import ENVELOPE, KubernetesObject, decode, encryption, yaml_lines
from etcdtui.model.untrusted import read_json
from etcdtui.model.wire import readable

MAX_HEXDUMP_BYTES = 64 << 10
MAX_FORMATTED_JSON_BYTES = 2 << 20
"""Larger JSON values are shown unformatted."""
MAX_DIFF_LINES = 20_000
"""The limit applies to each side of a diff."""
_ONE_LINE_LENGTH, _ONE_LINE_BYTES = 120, 16


class StoredValue(NamedTuple):
    form: str
    """The name of the detected format, for example ``JSON``."""
    lines: list[str]
    """Untrusted text."""
    object: KubernetesObject | None = None
    is_dump: bool = False


def describe(value: bytes) -> StoredValue:
    """Return a value as text, pretty-printed if its format is recognized."""
    if not value:
        return StoredValue("empty", [])
    decoded = decode(value)
    if decoded is not None:
        form = "YAML, decoded from protobuf" if value.startswith(ENVELOPE) else "YAML, stored as JSON"
        return StoredValue(form, yaml_lines(decoded.body), decoded)
    if cipher := encryption(value):
        return StoredValue(f"encrypted by Kubernetes' API server ({cipher})", _dump(value), is_dump=True)
    text = readable(value)
    if text is None:
        return StoredValue("binary", _dump(value), is_dump=True)
    if text.lstrip()[:1] in ("{", "[") and len(value) <= MAX_FORMATTED_JSON_BYTES:
        with contextlib.suppress(ValueError, RecursionError):
            formatted = json.dumps(read_json(text), indent=2, ensure_ascii=False)
            return StoredValue("JSON", formatted.split("\n"))
    return StoredValue("text", text.removesuffix("\n").split("\n"))


def is_secret(key: bytes, value: bytes) -> bool:
    """Return whether a value is hidden until the operator asks for it."""
    decoded = decode(value) if b"Secret" in value else None
    return b"/secrets/" in key or (decoded is not None and decoded.is_secret)


def one_line(key: bytes, value: bytes) -> str:
    """Return the start of a value as untrusted text. A Kubernetes object is named, with its last writer."""
    if (decoded := decode(value)) is not None:
        return decoded.kind + (f" by {decoded.writes[0].manager}" if decoded.writes else "")
    if is_secret(key, value):
        return "(hidden)"
    # The cut can split a character, which has up to 4 bytes.
    start = value[: 4 * _ONE_LINE_LENGTH + 4].decode(errors="surrogateescape")[:_ONE_LINE_LENGTH]
    text = " ".join(start.split())
    is_text = text.isprintable()
    is_cut = len(value) > (len(start.encode()) if is_text else _ONE_LINE_BYTES)
    return (text if is_text else value[:_ONE_LINE_BYTES].hex(" ")) + "…" * is_cut


def _dump(data: bytes) -> list[str]:
    """Format bytes like `hexdump -C`."""
    lines = []
    for at in range(0, min(len(data), MAX_HEXDUMP_BYTES), 16):
        part = data[at : at + 16]
        text = "".join(chr(byte) if 32 <= byte < 127 else "." for byte in part)
        lines.append(f"{at:08x}  {part[:8].hex(' '):<23}  {part[8:].hex(' '):<23}  |{text}|")
    if len(data) > MAX_HEXDUMP_BYTES:
        lines.append(f"... {len(data) - MAX_HEXDUMP_BYTES} more bytes")
    return lines


def compare(old: bytes, new: bytes) -> list[str]:
    """Return a unified diff of two values, without the file name headers."""
    before, after = (describe(value).lines[:MAX_DIFF_LINES] for value in (old, new))
    return list(difflib.unified_diff(before, after, lineterm=""))[2:]
