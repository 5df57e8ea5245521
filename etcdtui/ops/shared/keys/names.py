"""The names of keys: as text in a plan, in patterns, and in messages."""

from collections.abc import Sequence
from fnmatch import fnmatchcase

OWN_PREFIX = b"/etcdtui/"
"""The prefix of etcdtui's own keys: the change lock and the write probe."""


def matches(key: str, pattern: str) -> bool:
    """Return whether a pattern with ``*`` and ``?`` matches a key, or whole segments of it."""
    return fnmatchcase(key, pattern) or fnmatchcase(f"/{key}/", f"*/{pattern.strip('/')}/*")


def to_text(key: bytes) -> str:
    """Encode a key as text for a stored plan. `to_bytes` is the inverse."""
    return key.decode("utf-8", "surrogateescape")


def to_bytes(text: str) -> bytes:
    """Decode a key that was encoded by `to_text`."""
    return text.encode("utf-8", "surrogateescape")


def count_keys(count: int) -> str:
    return f"{count:,} key{'' if count == 1 else 's'}"


MAX_NAMES = 50
"""The maximum number of keys in a list."""


def join_names(names: Sequence[str], limit: int = MAX_NAMES, total: int = 0) -> str:
    """Return names separated by commas, with a count for those beyond the limit.

    Args:
        total: the number of all names, if `names` has only the first ones.
    """
    more = (total or len(names)) - limit
    return ", ".join(names[:limit]) + (f" and {more} more" if more > 0 else "")
