"""Shows the name of a key, which may have any bytes, so that different keys look different."""

import shlex


def key_name(key: bytes) -> str:
    """Return a key as printable text. A backslash is doubled, and unprintable bytes become ``\\xNN``."""
    text = key.replace(b"\\", b"\\\\").decode(errors="backslashreplace")
    if text.isprintable():
        return text
    return "".join(ch if ch.isprintable() else "".join(f"\\x{b:02x}" for b in ch.encode()) for ch in text)


def shell_word(key: bytes) -> str:
    """Return a key as an argument for bash."""
    name = key_name(key)
    return shlex.quote(name) if name.encode() == key else "$'" + name.replace("'", "\\'") + "'"
