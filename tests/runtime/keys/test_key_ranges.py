"""Key traversal over arbitrary key sets: no key is missed, and etcd has to count few keys per request."""

import os
import random
from bisect import bisect_left
from collections import Counter, deque
from collections.abc import Callable, Iterable
from dataclasses import replace
from functools import cache
from itertools import islice
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from unittest.mock import patch

import pytest
from hypothesis import given
from hypothesis import strategies as st

from etcdtui.errors import Refused
from etcdtui.etcd.values import KeyPage, KeyValue, prefix_end
from etcdtui.model.views.key_tree import child_of
from etcdtui.runtime.keys import browser as runtime_keys
from etcdtui.runtime.keys import cursor as key_cursor
from etcdtui.runtime.keys.browser import KeyReader
from tests.support.keys import objects


class Memory(KeyReader):
    """An in-memory KV.Range that responds like etcd."""

    others_write = True

    def __init__(self, keys: list[bytes]) -> None:
        super().__init__(SimpleNamespace(state=self._state))  # type: ignore[arg-type]
        self.used = 0
        """Database size in bytes."""
        self.stored = sorted(set(keys))
        self.revision = 1
        self.answers: list[int] = []
        """Number of keys that each request had to count."""

    def _state(self) -> Any:
        status = SimpleNamespace(db_size_in_use=self.used, db_size=self.used)
        return SimpleNamespace(answers=(status,) * bool(self.used))

    def read(self, start: bytes, end: bytes = b"", *, limit: int = 1, **options: Any) -> KeyPage:
        assert end and (end == b"\0" or start < end), "no range"
        last = len(self.stored) if end == b"\0" else bisect_left(self.stored, end)
        entries = self.stored[bisect_left(self.stored, start) : last]
        self.answers.append(len(entries))
        some = () if options.get("count_only") else entries[:limit]
        return KeyPage(
            tuple(KeyValue(k, b"v", 1, 1, 1, 0) for k in some), len(entries), len(entries) > limit, 1
        )


PARTS = st.sampled_from([b"a", b"b", b"ab", b"\xff", b"0", b"-", b""])
NAMES = st.lists(PARTS, min_size=1, max_size=4).map(b"/".join)
PREFIXES = st.sampled_from([b"", b"a/", b"/", b"a", b"\xff/", b"b/ab/"])


@given(st.lists(NAMES.filter(bool), max_size=60), PREFIXES, st.integers(1, 5))
def test_every_key_is_counted_under_its_prefix(keys: list[bytes], prefix: bytes, few: int) -> None:
    wanted: Counter[bytes] = Counter()
    for key in {key for key in keys if key.startswith(prefix)}:
        wanted[child_of(key, prefix) or key] += 1
    small: dict[str, Any] = {
        "_MIN_PAGE_KEYS": few,
        "_MAX_PAGE_KEYS": few,
        "_SAMPLE": few,
        "SHORT_RANGE_KEYS": 2 * few,
    }
    cursor: dict[str, Any] = {"_PREFETCH_KEYS": few, "_SAMPLED_KEYS": few, "SHORT_RANGE_KEYS": 2 * few}
    with patch.multiple(runtime_keys, **small), patch.multiple(key_cursor, **cursor):
        reader = Memory(keys)
        for _ in range(2):
            # The second pass uses the cached range boundaries.
            entries = list(reader.entries(prefix))
            assert [(entry.key, entry.keys) for entry in entries] == sorted(wanted.items())
            pages = [kv.key for page in reader.pages(prefix) for kv in page.keys]
            assert pages == sorted({key for key in keys if key.startswith(prefix)})
        beneath = [key for entry in entries if entry.is_prefix for key in _leaves(reader, entry.key)]
        assert beneath == [key for key in pages if child_of(key, prefix)]
        if entries:
            first = next(iter(reader.entries(prefix)))
            assert (
                list(reader.entries(prefix, prefix_end(first.key) if first.is_prefix else first.key + b"\0"))
                == entries[1:]
            )
        assert dict(reader.sizes(entries)).keys() == wanted.keys()


def _leaves(reader: KeyReader, prefix: bytes) -> list[bytes]:
    """Return all keys below a prefix by descending recursively."""
    entries = reader.entries(prefix)
    return [
        key for entry in entries for key in (_leaves(reader, entry.key) if entry.is_prefix else [entry.key])
    ]


WORDS = ["api", "cart", "cron", "db", "default", "frontend", "ingress", "jobs", "kube-system", "web"]


def words(count: int) -> list[bytes]:
    """Return realistic Kubernetes keys. A few namespaces have many keys, and most have few."""
    chance = random.Random(7)
    places = [f"/registry/{kind}/{name}-{stage}/" for kind in ("configmaps", "events", "pods", "secrets")
              for name in WORDS for stage in ("dev", "prod", "stage")]  # fmt: skip
    weights = [chance.paretovariate(0.8) for _ in places]
    chosen = chance.choices(places, weights, k=count)
    return [f"{item}{chance.choice(WORDS)}-{chance.getrandbits(40):010x}".encode() for item in chosen]


KINDS: dict[str, Callable[[], Iterable[bytes]]] = {
    "objects": lambda: (key for key, _ in objects(60_000)),
    "words": lambda: words(60_000),
    "hexadecimal": lambda: (b"%016x" % random.Random(number).getrandbits(64) for number in range(60_000)),
    "numbers": lambda: (b"user/%d/profile" % number for number in range(60_000)),
    "files": lambda: islice(map(os.fsencode, Path(os.__file__).parent.rglob("*.*")), 60_000),
    "small directories": lambda: (b"a/%04d/%d" % (number // 10, number % 10) for number in range(60_000)),
}


@cache
def kept(kind: str) -> list[bytes]:
    return sorted(set(KINDS[kind]()))


@pytest.mark.slow
@pytest.mark.parametrize("kind", KINDS)
def test_search_reads_two_ranges_at_a_time(kind: str) -> None:
    """Without concurrent writes, each key is visited once and in order, for any key distribution."""
    with patch.object(Memory, "others_write", False), patch.object(runtime_keys, "_MAX_KEYS_ONLY", 1000):
        reader = Memory(kept(kind))
        keys = [entry.key for page in reader.search(b"", b"") for entry in page.entries]
        assert keys == reader.stored


@pytest.mark.slow
@pytest.mark.parametrize("kind", KINDS)
def test_search_rarely_makes_etcd_count_a_large_range(kind: str) -> None:
    """etcd counts all keys of a range for every response, which blocks writes in the meantime."""
    reader = Memory(kept(kind))
    assert list(reader.search(b"", b"nothing"))[-1].searched == len(reader.stored)
    # Skip the first request, which counts all keys.
    answers = reader.answers[1:]
    assert len(answers) < 3 * 60_000 / 125, len(answers)
    assert sum(count > 4000 for count in answers) < len(answers) / 12, sorted(answers)[-50:]


@pytest.mark.slow
@pytest.mark.parametrize("kind", KINDS)
def test_browsing_needs_few_requests(kind: str) -> None:
    """Requests are expensive, because each is followed by a pause while other clients write."""
    reader, prefix = Memory(kept(kind)), b""
    while beneath := [each for each in reader.entries(prefix) if each.is_prefix][:1000]:
        assert all(
            each.keys == sum(key.startswith(each.key) for key in reader.stored) for each in beneath[:5]
        )
        dict(reader.sizes(beneath))
        prefix = max(beneath, key=lambda each: each.keys).key
    assert len(reader.answers) < 5000, len(reader.answers)


def test_browsing_counts_few_keys_at_once() -> None:
    total, short = 50_000, 500
    reader = Memory([key for key, _ in objects(total)])

    def counted(read: Iterable[object]) -> int:
        """Consume an iterator and return the number of requests that counted a large range."""
        reader.answers.clear()
        deque(read, maxlen=0)
        assert len(reader.answers) < 600 and sum(reader.answers) < 3 * total, reader.answers
        return sum(count > 4 * short for count in reader.answers)

    with patch.object(runtime_keys, "SHORT_RANGE_KEYS", 2 * short):
        # One request covers all keys, followed by one for each large prefix.
        assert counted(reader.entries(b"")) == 1
        assert counted(reader.entries(b"/registry/")) <= 5
        kinds = list(reader.entries(b"/registry/"))
        assert counted(reader.sizes(kinds)) <= 3
        assert counted(reader.entries(b"/registry/events/")) == 0


def test_size_estimate_handles_skewed_values_and_is_capped_by_the_database() -> None:

    class Uneven(Memory):
        def read(self, start: bytes, end: bytes = b"", *, limit: int = 1, **options: Any) -> KeyPage:
            page = super().read(start, end, limit=limit, **options)
            keys = [kv._replace(value=b"x" * (10_000 if kv.key < b"a/00100" else 10)) for kv in page.keys]
            return replace(page, keys=keys)

    reader = Uneven([b"a/%05d" % number for number in range(40_000)])
    real = 100 * 10_000 + 39_900 * 10 + 40_000 * 7
    ((_, size),) = reader.sizes(list(reader.entries(b"")))
    assert not size.exact and real / 2 < size.bytes < real * 2
    reader.used = 1_000_000
    ((_, size),) = reader.sizes(list(reader.entries(b"")))
    assert size.bytes == 1_000_000


def test_page_size_shrinks_when_a_response_is_too_large() -> None:
    """gRPC rejects an oversized response, even if all earlier values were small."""

    class Small(Memory):
        def read(self, start: bytes, end: bytes = b"", *, limit: int = 1, **options: Any) -> KeyPage:
            if start > b"k100" and limit > 3:
                raise Refused("too large", details="Received message larger than max (9 vs. 4)")
            return super().read(start, end, limit=limit, **options)

    keys = [b"k%03d" % number for number in range(400)]
    assert [kv.key for page in Small(keys).pages(b"k") for kv in page.keys] == keys
