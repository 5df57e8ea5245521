"""Formats and parses strings, numbers and durations the way Go does."""

import re

_ESCAPES = {
    "\a": r"\a", "\b": r"\b", "\f": r"\f", "\n": r"\n", "\r": r"\r", "\t": r"\t", "\v": r"\v",
    '"': r"\"", "\\": r"\\",
}  # fmt: skip


def quoted(data: bytes | str) -> str:
    """Quote a string like Go's ``%q``."""
    text = data.decode(errors="surrogateescape") if isinstance(data, bytes) else data
    return f'"{"".join(_ESCAPES.get(ch) or _escaped(ch) for ch in text)}"'


def _escaped(ch: str) -> str:
    code = ord(ch)
    if 0xDC80 <= code <= 0xDCFF:
        return f"\\x{code - 0xDC00:02x}"
    if ch.isprintable():
        return ch
    if code < 0x80:
        return f"\\x{code:02x}"
    return f"\\u{code:04x}" if code < 0x10000 else f"\\U{code:08x}"


def go_duration_text(seconds: float) -> str:
    """Format a duration like Go, for example ``1.234567ms`` or ``2.5s``."""
    nanoseconds = round(seconds * 1e9)
    for unit, size in (("s", 10**9), ("ms", 10**6), ("µs", 10**3)):
        if nanoseconds >= size:
            return f"{nanoseconds / size:.9f}".rstrip("0").rstrip(".") + unit
    return f"{nanoseconds}ns"


def go_integer(text: str) -> int:
    """Parse an integer like Go's flag package: ``12``, ``0x1f``, or octal ``010``. Raises ValueError."""
    if text != text.strip():
        raise ValueError(text)
    octal = re.fullmatch(r"([+-]?)0([0-7_]+)", text)
    return int(f"{octal[1]}0o{octal[2]}" if octal else text, 0)


def truth(value: bool) -> str:
    """Format a boolean like Go."""
    return "true" if value else "false"
