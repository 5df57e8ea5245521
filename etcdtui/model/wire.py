"""Decodes and encodes the protobuf wire format without a schema. The input to decode is untrusted."""

import struct
from collections.abc import Iterator
from typing import Any

MAX_PROTOBUF_FIELDS = 20_000
"""Maximum number of fields in a message, nested ones included. Large real objects have a few thousand."""
MAX_PROTOBUF_DEPTH = 24
"""Maximum nesting depth of messages."""
VARINT, FIXED64, BYTES, FIXED32 = 0, 1, 2, 5
"""Protobuf wire types."""


class FieldBudget:
    """Counts decoded fields to bound the work. Raises ValueError when `MAX_PROTOBUF_FIELDS` is exceeded."""

    def __init__(self) -> None:
        self.left = MAX_PROTOBUF_FIELDS

    def spend(self) -> None:
        self.left -= 1
        if self.left < 0:
            raise ValueError(f"more than {MAX_PROTOBUF_FIELDS} fields")


def fields(data: bytes) -> Iterator[tuple[int, int, Any]]:
    """Yield the number, wire type and value (int or bytes) of each field.

    Raises ValueError for invalid data.
    """
    at = 0
    end = len(data)
    while at < end:
        tag = data[at]
        at += 1
        # Nearly all tags have one byte, and a salvage decodes millions of them.
        if tag >= 0x80:
            tag, at = _varint(data, at - 1)
        number = tag >> 3
        kind = tag & 7
        if not 0 < number < 1 << 29:
            raise ValueError("invalid field number")
        if kind == VARINT:
            value, at = _varint(data, at)
            yield number, kind, value
            continue
        if kind == BYTES:
            size, at = _varint(data, at)
        elif kind in (FIXED64, FIXED32):
            size = 8 if kind == FIXED64 else 4
        else:
            raise ValueError("unknown wire type")
        if at + size > end:
            raise ValueError("truncated field")
        yield number, kind, data[at : at + size]
        at += size


def decode(data: bytes) -> dict[int, Any]:
    """Return the fields of a protobuf message by number. Raises ValueError."""
    return {number: value for number, _, value in fields(data)}


def _varint(data: bytes, at: int) -> tuple[int, int]:
    value = shift = 0
    for byte in data[at : at + 10]:
        at += 1
        if byte < 0x80:
            return (value | byte << shift) & (1 << 64) - 1 if shift else byte, at
        value |= (byte & 0x7F) << shift
        shift += 7
    raise ValueError("unterminated varint")


def signed(value: int) -> int:
    """Interpret an unsigned varint as an int64."""
    return value - (1 << 64) if value >> 63 else value


def guess(data: bytes, budget: FieldBudget, depth: int = 0) -> Any:
    """Guess the type of some bytes. Return text, a dict keyed by field number, or the bytes unchanged."""
    text = readable(data)
    # A message that starts with field 1 begins with a newline byte (0x0A), whereas text rarely does.
    if text is not None and not text.startswith("\n"):
        return text
    if depth >= MAX_PROTOBUF_DEPTH:
        return data
    try:
        decoded = list(fields(data))
    except ValueError:
        return data if text is None else text
    message: dict[Any, Any] = {}
    for number, kind, value in decoded:
        budget.spend()
        add(message, str(number), scalar(kind, value) if kind != BYTES else guess(value, budget, depth + 1))
    return message


def scalar(kind: int, value: Any) -> Any:
    """Decode a varint or fixed-width field as a number."""
    if kind == VARINT:
        return signed(value)
    return struct.unpack("<d" if kind == FIXED64 else "<i", value)[0]


def add(message: dict[Any, Any], name: Any, value: Any) -> None:
    """Add a field to a message. A field that occurs more than once becomes a list."""
    if name not in message:
        message[name] = value
    elif type(message[name]) is Repeated:
        message[name].append(value)
    else:
        message[name] = Repeated((message[name], value))


class Repeated(list[Any]):
    """The values of a field that occurred more than once."""


def readable(data: bytes) -> str | None:
    """Decode bytes as UTF-8 text. Return None if they are invalid or contain unprintable characters."""
    try:
        text = data.decode()
    except UnicodeDecodeError:
        return None
    return text if text.isprintable() or all(c.isprintable() or c in "\n\r\t" for c in text) else None


def encode(*fields: tuple[int, int | bytes]) -> bytes:
    """Return a protobuf message. Like etcd, it omits empty fields."""
    return b"".join(
        _encode_varint(number << 3) + _encode_varint(value)
        if isinstance(value, int)
        else _encode_varint(number << 3 | BYTES) + _encode_varint(len(value)) + value
        for number, value in fields
        if value
    )


def _encode_varint(value: int) -> bytes:
    value &= (1 << 64) - 1
    encoded = bytearray()
    while value > 127:
        encoded.append(value & 127 | 128)
        value >>= 7
    return bytes((*encoded, value))
