"""The live preview on a real cluster, the order of a lock's clients, and the limits of the change log."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

import pytest

from etcdtui.etcd.rpc import dial
from etcdtui.etcd.values import KeyEvent, KeyEvents, KeyValue
from etcdtui.model.views.stored_values import one_line
from etcdtui.providers.endpoints import EndpointsProvider, target
from etcdtui.runtime.keys import change_log
from etcdtui.runtime.keys.browser import KeyReader
from etcdtui.runtime.keys.locks import find_locks
from etcdtui.runtime.keys.preview import KeyPreview, Previewer
from etcdtui.runtime.session import Session
from tests.model.views.samples import POD
from tests.support.etcd import running
from tests.support.waiting import wait_until


@pytest.mark.slow
def test_preview_skips_to_the_latest_value_and_survives_compaction_and_member_failures(
    tmp_path: Path,
) -> None:
    with (
        running(tmp_path, 3) as cluster,
        closing(Session(EndpointsProvider("keys", cluster.urls), profile="keys", refresh=0.2)) as session,
        ThreadPoolExecutor(1) as pool,
    ):
        session.start()
        wait_until(lambda: len(session.state().answers) == 3 and session.state().leader_row, "a leader")
        previewer = Previewer(KeyReader(session))
        previews = previewer.key(b"hot")

        def values_until(wanted: bytes) -> list[bytes]:
            def read() -> Iterator[bytes]:
                for preview in previews:
                    if isinstance(preview, KeyPreview) and preview.kv:
                        yield preview.kv.value
                        if preview.kv.value == wanted:
                            return

            values = pool.submit(list, read())
            wait_until(lambda: previewer.check_member() or values.done(), f"the value {wanted!r}")
            return values.result()

        def serving() -> int:
            return cluster.urls.index(previewer.reader._last)

        leader = dial(target(session.state().leader_row.endpoint))
        try:
            assert next(previews).kv is None
            for number in range(20):
                revision = leader.put(b"hot", b"%d" % number, 20)
            leader.compact(revision, 20, physical=True)
            assert len(values_until(b"19")) < 5
            (frozen := cluster.procs[serving()]).freeze()
            try:
                leader.put(b"hot", b"after a freeze", 20)
                values_until(b"after a freeze")
            finally:
                frozen.thaw()
            cluster.procs[serving()].kill()
            leader.put(b"hot", b"after a crash", 20)
            values_until(b"after a crash")
        finally:
            previewer.stop()
            leader.close()


def client(prefix: bytes, lease: int, created: int) -> KeyValue:
    return KeyValue(b"%s/%x" % (prefix, lease), b"", created, 100 - created, 1, lease)


def test_oldest_key_holds_a_lock_unless_it_is_unrelated_or_keys_are_unread() -> None:
    keys = [
        client(b"/a", 1, 9), client(b"/a", 2, 5),
        client(b"/b", 3, 7), KeyValue(b"/b/config", b"", 2, 2, 1, 0),
        KeyValue(b"/c/4", b"", 3, 3, 1, 5), KeyValue(b"/d/0", b"", 3, 3, 1, 0),
        client(b"/e", 6, 8),
    ]  # fmt: skip
    holders = {lock.prefix: lock.holder for lock in find_locks(keys, is_complete=False)}
    assert holders == {b"/a/": keys[1], b"/b/": None, b"/e/": None}
    assert find_locks(keys, is_complete=True)[-1].holder == keys[-1]


@pytest.mark.parametrize(("size", "kept"), [(1, change_log.MAX_CHANGES), (1 << 20, 15)])
def test_change_log_drops_the_oldest_changes(size: int, kept: int) -> None:
    kv, log = KeyValue(b"k", b"v" * size, 1, 1, 1, 0), change_log.ChangeLog()
    list(log.record([KeyEvents(1, (KeyEvent(False, kv, kv),) * (kept + 5))]))
    assert [change.number for change in log.latest()] == list(range(6, kept + 6))


@pytest.mark.parametrize(
    ("key", "value", "line"),
    [
        (b"k", b"a\n  b", "a b"),
        (b"k", "é".encode() * 999, "é" * 120 + "…"),
        (b"k", b"\x1b[2J\xff", "1b 5b 32 4a ff"),
        (b"k", POD, "Pod by kubelet"),
        (b"/secrets/k", b"hunter2", "(hidden)"),
    ],
)
def test_value_in_one_line(key: bytes, value: bytes, line: str) -> None:
    assert one_line(key, value) == line
