"""Formats a stored value for display as a Kubernetes object, JSON, text or a hex dump."""

import re
from typing import NamedTuple

from etcdtui.model.kubernetes.objects import CBOR, ENVELOPE, KubernetesObject, decode, encryption, yaml_lines
from etcdtui.model.text import visible
from etcdtui.model.views.value_syntax import (
    LimitError,
    check_limits,
    indent_json,
    parses_exactly,
    starts_like_json,
)

MAX_HEXDUMP_BYTES = 64 << 10
MAX_FORMATTED_JSON_BYTES = 2 << 20
"""Larger JSON values are shown unformatted."""
_BINARY = re.compile(r"[\0-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\udc80-\udcff]")
"""Control characters other than tab and line ends, and bytes that are not UTF-8."""
_ONE_LINE_LENGTH = 120
_ONE_LINE_BYTES = 16


class StoredValue(NamedTuple):
    form: str
    """The name of the detected format, for example ``JSON``."""
    lines: list[str]
    """Untrusted text."""
    object: KubernetesObject | None = None
    is_dump: bool = False
    limit: str = ""
    """The limit that has prevented formatting, if any."""


def describe(value: bytes) -> StoredValue:
    """Return a value as text, pretty-printed if its format is recognized."""
    if not value:
        return StoredValue("empty", [])
    if cipher := encryption(value):
        return StoredValue(f"encrypted by Kubernetes' API server ({cipher})", hex_dump(value), is_dump=True)
    decoded = decode(value)
    text = value.decode(errors="surrogateescape")
    limit = ""
    is_binary = _BINARY.search(text) is not None
    try:
        if decoded is not None and (value.startswith((ENVELOPE, CBOR)) or parses_exactly(text)):
            check_limits(decoded.body)
            stored = "stored as CBOR" if value.startswith(CBOR) else "stored as JSON"
            form = f"YAML, {'decoded from protobuf' if value.startswith(ENVELOPE) else stored}"
            return StoredValue(form, yaml_lines(decoded.body), decoded)
        if len(value) > MAX_FORMATTED_JSON_BYTES:
            limit = f"larger than {MAX_FORMATTED_JSON_BYTES >> 20} MiB" if starts_like_json(text) else ""
        elif not is_binary and (indented := indent_json(text)):
            return StoredValue("JSON", indented.split("\n"), decoded)
    except LimitError as error:
        limit = str(error)
    lines = hex_dump(value) if is_binary else text.removesuffix("\n").split("\n")
    return StoredValue("binary" if is_binary else "text", lines, decoded, is_binary, limit)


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
    text = visible(re.sub(r"[ \t\r\n]+", " ", start).strip(" "))
    is_text = not _BINARY.search(start)
    is_cut = len(value) > (len(start.encode()) if is_text else _ONE_LINE_BYTES)
    shown = text if is_text else value[:_ONE_LINE_BYTES].hex(" ")
    return f"{shown}…" if is_cut else shown


def hex_dump(data: bytes, start: int = 0) -> list[str]:
    """Format bytes like `hexdump -C`, from the offset `start`."""
    lines = []
    end = start + MAX_HEXDUMP_BYTES
    for at in range(start, min(len(data), end), 16):
        part = data[at : at + 16]
        text = "".join(chr(byte) if 32 <= byte < 127 else "." for byte in part)
        lines.append(f"{at:08x}  {part[:8].hex(' '):<23}  {part[8:].hex(' '):<23}  |{text}|")
    if len(data) > end:
        lines.append(f"... {len(data) - end} more bytes")
    return lines
