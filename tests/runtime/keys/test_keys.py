"""The key browser's reader on a real cluster: consistent pages, counts, search and write statistics."""

import itertools
import threading
from collections.abc import Iterator
from contextlib import closing
from typing import Any

import pytest

from etcdtui.errors import Refused
from etcdtui.etcd.access import Target
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.rpc import dial
from etcdtui.etcd.values import KeyPage
from etcdtui.model.views.key_tree import Entry
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.runtime.keys import browser, preview
from etcdtui.runtime.keys.browser import KeyReader, count_writes, was_compacted
from etcdtui.runtime.keys.preview import Previewer
from etcdtui.runtime.keys.space import measure_space
from etcdtui.runtime.session import Session
from tests.model.views.samples import POD
from tests.support.etcd import EtcdCluster, running
from tests.support.keys import QUICK, fill, objects
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until

KEYS = 20_000


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[EtcdCluster]:
    """One member with many keys."""
    with running(tmp_path_factory.mktemp("keys"), 1, extra=QUICK) as started:
        fill(started, objects(KEYS))
        yield started


@pytest.fixture
def session(cluster: EtcdCluster) -> Iterator[Session]:
    opened = Session(EndpointsProvider("keys", cluster.urls), profile="keys", refresh=0.2)
    opened.start()
    wait_until(lambda: bool(opened.state().answers), "an answer")
    yield opened
    opened.close()


@pytest.fixture
def api(cluster: EtcdCluster) -> Iterator[EtcdWriter]:
    connection = dial(Target(cluster.urls[0], cluster.urls[0].split("://")[1]))
    yield connection
    connection.close()


class Calls(KeyReader):
    """A KeyReader that records its responses."""

    def __init__(self, session: Session) -> None:
        super().__init__(session)
        self.answers: list[KeyPage] = []

    def read(self, *args: Any, **options: Any) -> KeyPage:
        assert options.get("limit") != 0
        self.answers.append(super().read(*args, **options))
        return self.answers[-1]


def test_prefixes_are_counted_without_reading_their_keys(session: Session) -> None:
    reader = Calls(session)
    assert list(reader.entries(b"")) == [Entry(b"/registry/", KEYS, is_prefix=True)]
    kinds = list(reader.entries(b"/registry/"))
    assert sum(entry.keys for entry in kinds) == KEYS and all(entry.is_prefix for entry in kinds)
    assert {entry.key: entry.keys for entry in kinds}[b"/registry/pods/"] == KEYS * 4 // 10
    assert sum(len(page.keys) for page in reader.answers) < KEYS // 10
    leaves = list(reader.entries(b"/registry/pods/ns-002/"))
    assert len(leaves) == KEYS // 200 and not any(entry.is_prefix for entry in leaves)
    sizes = dict(reader.sizes(leaves))
    assert [sizes[leaf.key] for leaf in leaves] == [(200 + len(leaf.key), True, 0) for leaf in leaves]
    ((_, guessed),) = reader.sizes([Entry(b"/registry/", KEYS, is_prefix=True)])
    assert guessed.bytes == pytest.approx(KEYS * 240, rel=0.1) and not guessed.exact


def test_keys_and_prefixes_are_listed_together_in_order(session: Session, api: EtcdWriter) -> None:
    written = [
        b"mixed/%s" % name for name in (b"a", b"a/1", b"a/2", b"a0", b"b/1", b"c", b"\xff/1", b"\xff\xff")
    ]
    for key in written:
        api.put(key, key, 20)
    entries = list(KeyReader(session).entries(b"mixed/"))
    assert [(entry.key.removeprefix(b"mixed/"), entry.keys) for entry in entries] == [
        (b"a", 1), (b"a/", 2), (b"a0", 1), (b"b/", 1), (b"c", 1), (b"\xff/", 1), (b"\xff\xff", 1),
    ]  # fmt: skip
    sizes = dict(KeyReader(session).sizes(entries))
    assert sizes[b"mixed/a/"] == (4 * len(b"mixed/a/1"), True, 0) and sizes[b"mixed/c"] == (14, True, 0)
    assert [entry.key for entry in KeyReader(session).entries(b"mixed/", b"mixed/b")] == [
        entry.key for entry in entries[3:]
    ]


def test_reader_stays_at_one_revision_until_it_is_compacted(session: Session, api: EtcdWriter) -> None:
    api.put(b"pinned/a", b"1", 20)
    reader = KeyReader(session)
    assert len(list(reader.entries(b"pinned/"))) == 1
    later = api.put(b"pinned/b", b"1", 20)
    assert len(list(reader.entries(b"pinned/"))) == 1
    api.compact(later, 20)
    with pytest.raises(Refused) as caught:
        list(reader.entries(b"pinned/"))
    assert was_compacted(caught.value)
    assert len(list(reader.renew().entries(b"pinned/"))) == 2


def test_search_and_space_report_cover_all_keys(session: Session) -> None:
    entries = list(KeyReader(session).search(b"/registry/", b"/object-000123"))
    assert sum(len(part.entries) for part in entries) == 10 and entries[-1].searched == KEYS
    *_, space = measure_space(KeyReader(session), b"/registry/")
    assert space.read.keys == space.total == KEYS
    assert space.by_keys[0][0] == b"/registry/events/" and space.by_bytes[0][1].keys == KEYS // 2


@pytest.mark.slow
def test_search_uses_smaller_pages_while_other_clients_write(
    session: Session, api: EtcdWriter, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(browser, "_WRITE_ACTIVITY_WINDOW", 600.0)
    reader = Calls(session)
    list(reader.search(b"/registry/", b"nothing"))
    alone = max(len(page.keys) for page in reader.answers)
    api.put(b"/other", b"", 20)
    reader.answers.clear()
    for _ in reader.search(b"/registry/", b"nothing"):
        api.put(b"/other", b"", 20)
    assert reader.others_write
    # Skip the first response, which is how the reader detects the write.
    assert max(len(page.keys) for page in reader.answers[1:]) <= alone / 10


def test_previous_revisions_of_a_key_can_be_read(session: Session, api: EtcdWriter) -> None:
    for value in (b"1", b"2"):
        api.put(b"changed", value, 20)
    reader = KeyReader(session)
    latest = reader.get(b"changed")
    assert latest is not None and latest.value == b"2"
    first = reader.before(latest)
    assert first is not None and first.value == b"1" and reader.before(first) is None
    assert reader.get(b"absent") is None
    lease = api.lease_grant(60, 20)
    assert 0 < reader.lease_ttl(lease) <= 60
    assert not reader.has_kubernetes()


def test_writes_are_counted_by_prefix_and_manager(session: Session, api: EtcdWriter) -> None:
    watch = KeyReader(session).watch(b"busy/")
    stop = threading.Event()

    def write() -> None:
        for number in itertools.count():
            if stop.wait(0.01):
                return
            api.put(b"busy/%d" % number, POD, 20)

    writer = threading.Thread(target=write)
    writer.start()
    with closing(count_writes(watch, scaled_timeout(20))) as counts:
        total, most = next(count for count in counts if count[0] > 5)
    stop.set()
    writer.join()
    assert total == most[0].puts
    assert (most[0].prefix, most[0].managers) == (b"busy/", ("kubelet",))


def test_value_search_reads_small_pages_and_survives_a_compaction(session: Session, api: EtcdWriter) -> None:
    api.put(b"/registry/zz", b"\xff a NEEDLE", 20)
    try:
        search = KeyReader(session).search_values(b"/registry/", b"needle")
        first = next(search)
        api.compact(api.put(b"/elsewhere", b"needle", 20), 20)
        progress = [first, *search]
    finally:
        api.delete(b"/registry/zz", 20)
        api.delete(b"/elsewhere", 20)
    assert [entry.key for found in progress for entry in found.entries] == [b"/registry/zz"]
    assert first.total == progress[-1].total == progress[-1].searched > KEYS
    assert max(b.searched - a.searched for a, b in itertools.pairwise(progress)) <= 4000


def test_preview_of_a_large_prefix_is_partial_and_finds_a_busy_key_beyond_it(
    session: Session, api: EtcdWriter, monkeypatch: pytest.MonkeyPatch
) -> None:
    listing = KeyReader(session)
    entry = next(entry for entry in listing.entries(b"") if entry.key == b"/registry/")
    counted, read, watch = list[int](), KeyReader.read, KeyReader.watch

    def counting(*args: Any, **options: Any) -> KeyPage:
        counted.append((page := read(*args, **options)).count)
        return page

    def writing(*args: Any, **options: Any) -> Any:
        options["revision"] = api.put(b"/registry/zz", b"x" * (1 << 20), 20)
        return watch(*args, **options)

    monkeypatch.setattr(KeyReader, "read", counting)
    monkeypatch.setattr(KeyReader, "watch", writing)
    monkeypatch.setattr(preview, "WRITE_WINDOW", scaled_timeout(20))
    first, last = Previewer(listing).prefix(entry)
    api.delete(b"/registry/zz", 20)
    assert (first.keys, first.is_complete) == (preview.MAX_KEYS, False)
    assert max(counted) < KEYS / 2
    assert last.busiest[0].key == b"/registry/zz" and last.busiest[0].rate > 0
