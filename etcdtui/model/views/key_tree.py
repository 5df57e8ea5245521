"""The key space as a tree of prefixes, with their children, sizes and writers."""

from collections import Counter
from collections.abc import Iterable, Mapping
from typing import NamedTuple

SEPARATOR = b"/"


class Entry(NamedTuple):
    """One row of the tree: a single key, or a prefix that ends with a separator."""

    key: bytes
    keys: int
    """The number of keys under the prefix; 1 for a key."""
    is_prefix: bool = False
    mod_revision: int = 0
    """The mod revision of a key. A prefix has none."""
    lease: int = 0


class Size(NamedTuple):
    bytes: int
    exact: bool = True
    """False if the size is estimated from a sample of the keys."""
    lease: int = 0
    """The lease of a single key. etcd 3.7 returns it only together with the value."""


class Usage(NamedTuple):
    """The number and total size of the keys under a prefix."""

    keys: int
    bytes: int


def child_of(key: bytes, prefix: bytes) -> bytes:
    """Return the child of `prefix` that contains a key; empty if the key is directly under `prefix`.

    A leading separator is part of the name, so the top prefix of ``/registry/pods/a`` is ``/registry/``.
    """
    at = key.find(SEPARATOR, len(prefix) + 1)
    return key[: at + 1] if at >= 0 else b""


def parent_of(prefix: bytes) -> bytes:
    """Return the parent of a prefix. The root prefix is empty."""
    at = prefix.rfind(SEPARATOR, 1, len(prefix) - 1)
    return prefix[: at + 1] if at > 0 else b""


MAX_PREFIXES = 50_000
"""Beyond this many prefixes, keys under new prefixes count only toward their known ancestors."""


class UsageTree:
    """Sums up key counts and sizes for all prefixes of each key."""

    def __init__(self, prefix: bytes = b"") -> None:
        self._root = prefix
        self._keys: Counter[bytes] = Counter()
        self._bytes: Counter[bytes] = Counter()
        self.total = Usage(0, 0)

    def add(self, key: bytes, size: int) -> None:
        """Count a key. `size` includes its value."""
        self.total = Usage(self.total.keys + 1, self.total.bytes + size)
        prefix = child_of(key, self._root)
        while prefix:
            if prefix not in self._keys and len(self._keys) >= MAX_PREFIXES:
                return
            self._keys[prefix] += 1
            self._bytes[prefix] += size
            prefix = child_of(key, prefix)

    def of(self, prefix: bytes) -> Usage:
        return Usage(self._keys[prefix], self._bytes[prefix])

    def biggest(self, count: int, *, by_keys: bool = False) -> list[tuple[bytes, Usage]]:
        """Return the largest prefixes, skipping a prefix if one child accounts for nearly all of it."""
        amounts = self._keys if by_keys else self._bytes
        largest_child: dict[bytes, int] = {}
        for prefix, amount in amounts.items():
            parent = parent_of(prefix)
            largest_child[parent] = max(largest_child.get(parent, 0), amount)
        significant = Counter(
            {prefix: n for prefix, n in amounts.items() if largest_child.get(prefix, 0) < 0.9 * n}
        )
        return [(prefix, self.of(prefix)) for prefix, _ in significant.most_common(count)]


class Writes(NamedTuple):
    prefix: bytes
    puts: int
    deletes: int
    bytes: int
    managers: tuple[str, ...]
    """The most frequent writers, from the field managers of Kubernetes objects."""


class WriteCount:
    """Counts writes by each key's immediate prefix."""

    def __init__(self) -> None:
        self._puts: Counter[bytes] = Counter()
        self._deletes: Counter[bytes] = Counter()
        self._bytes: Counter[bytes] = Counter()
        self._managers: dict[bytes, Counter[str]] = {}

    @property
    def total(self) -> int:
        return self._puts.total() + self._deletes.total()

    def add(self, key: bytes, size: int, deleted: bool, manager: str = "") -> None:
        prefix = key[: key.rfind(SEPARATOR) + 1]
        (self._deletes if deleted else self._puts)[prefix] += 1
        self._bytes[prefix] += size
        if manager:
            self._managers.setdefault(prefix, Counter())[manager] += 1

    def most(self, count: int) -> list[Writes]:
        """Return the prefixes with the most writes."""
        return [
            Writes(
                prefix,
                self._puts[prefix],
                self._deletes[prefix],
                self._bytes[prefix],
                tuple(name for name, _ in self._managers.get(prefix, Counter()).most_common(2)),
            )
            for prefix, _ in (self._puts + self._deletes).most_common(count)
        ]


def ordered(entries: Iterable[Entry], order: str, sizes: Mapping[bytes, Size]) -> list[Entry]:
    """Sort entries by ``name``, or in descending order by ``keys`` or ``size``."""
    if order == "keys":
        return sorted(entries, key=lambda entry: (-entry.keys, entry.key))
    if order == "size":
        return sorted(entries, key=lambda entry: (-sizes.get(entry.key, Size(0)).bytes, entry.key))
    return sorted(entries, key=lambda entry: entry.key)
