"""Deleted keys of a real cluster come back, from its history and from a snapshot; others stay as they are."""

import json
import re
import time
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from pathlib import Path

import pytest

from etcdtui.cli import main
from etcdtui.cli.commands import undelete
from etcdtui.errors import AlreadyDone, Unreachable, UsageError
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.rpc import client, dial
from etcdtui.etcd.values import KeyEvent, KeyValue
from etcdtui.ops.actions.undelete.chosen import MAX_KEYS, ChosenKey
from etcdtui.ops.actions.undelete.writer import Writer
from etcdtui.paths import state_dir
from etcdtui.providers.endpoints import target
from etcdtui.runtime.keys import revisions as moments
from etcdtui.runtime.keys.revisions import ClusterHistory, NothingAnswers, parse_time
from etcdtui.runtime.monitoring.history import History, history_file
from tests.cli.commands.runs import parsed, run
from tests.ops.actions.rolling.planning import says
from tests.ops.worlds import simple
from tests.support.etcd import EtcdCluster, free_ports, running


@dataclass
class Store:
    cluster: EtcdCluster
    api: EtcdWriter
    snapshot: Path
    revision: int
    """Before the deletion."""

    def all(self) -> dict[bytes, KeyValue]:
        return {kv.key: kv for kv in self.api.read_range(b"\0", b"\0", 20).keys}

    def run(self, command: str, *words: str) -> int:
        return run(command, *words, "--endpoints", self.cluster.urls[0])


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[EtcdCluster]:
    with running(tmp_path_factory.mktemp("cluster"), 1) as cluster:
        yield cluster


@pytest.fixture
def store(cluster: EtcdCluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Store]:
    """Three hundred keys were deleted and one was changed, by mistake."""
    monkeypatch.setenv("XDG_CONFIG_HOME", str(tmp_path))
    api = dial(target(cluster.urls[0]))
    api.delete(b"\0", 5, end=b"\0")
    lease = api.lease_grant(600, 20)
    for number in range(300):
        api.put(b"/app/%d" % number, b"value %d" % number, 5, lease=0 if number else lease)
    api.put(b"/app/\x80\xff", b"\0binary", 20)
    api.put(b"/other", b"1", 20)
    snapshot = tmp_path / "backup.db"
    snapshot.write_bytes(b"".join(api.snapshot(30)))
    revision = api.status(20).revision
    api.delete(b"/app/", 5, end=b"/app0")
    api.put(b"/other", b"2", 20)
    yield Store(cluster, api, snapshot, revision)
    api.close()


@pytest.mark.slow
@pytest.mark.parametrize("source", ["history", "snapshot"])
def test_only_missing_keys_are_restored(
    store: Store, source: str, capsys: pytest.CaptureFixture[str]
) -> None:
    moment = ("--at", str(store.revision)) if source == "history" else ("--from", str(store.snapshot))
    store.api.put(b"/app/7", b"newer", 20)
    before = store.all()
    assert store.run("undelete", "/", *moment, "--dry-run") == 0
    shown = capsys.readouterr().out
    assert "bring back 300 keys as of" in shown
    assert "\n  /app/0\n" in shown
    assert "\n  and 250 more\n" in shown
    assert "(--changed replaces them): /app/7" in shown
    assert "1 key changed since and not reset" in shown
    assert f"revision {store.revision + 1}: 300 keys" in shown
    assert store.all() == before
    assert store.run("undelete", "/", *moment, "--yes", "--except", "/app/9") == 0
    assert "299 keys written back" in capsys.readouterr().out
    after = store.all()
    assert {key: kv for key, kv in after.items() if key in before} == before
    assert after[b"/app/\x80\xff"].value == b"\0binary"
    assert store.api.lease_ttl(after[b"/app/0"].lease, 20) > 0
    assert {kv.value for kv in after.values() if kv.key not in before} == {
        b"\0binary", *(b"value %d" % n for n in range(300) if n not in (7, 9)),
    }  # fmt: skip
    assert not list((state_dir() / "undelete").iterdir())
    with pytest.raises(AlreadyDone, match="nothing to bring back below /app/1"):
        store.run("undelete", "/app/1", *moment, "--yes")
    assert store.run("undelete", "/other", *moment, "--yes", "--changed") == 0
    assert store.all()[b"/other"].value == b"1"


def test_key_that_is_written_during_the_review_is_left_alone(
    store: Store, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    def confirm(*_asked: str) -> None:
        store.api.put(b"/app/3", b"somebody else's", 20)
        store.api.put(b"/app/4", b"value 4", 20)

    monkeypatch.setattr("etcdtui.cli.commands.actions.confirm", confirm)
    assert store.run("undelete", "/app/", "--at", str(store.revision)) == 0
    text = capsys.readouterr().out
    assert "300 keys written back; 1 key written by another client meanwhile, and left alone: /app/3" in text
    assert store.all()[b"/app/3"].value == b"somebody else's"


def test_files_and_differences_need_no_cluster(
    store: Store, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    where = tmp_path / "files"
    assert (
        run("undelete", "/app/", "--from", str(store.snapshot), "--to-files", str(where), "--only", "1?") == 0
    )
    assert "10 keys as of backup.db (revision" in capsys.readouterr().out
    assert {file.name for file in where.rglob("*.value")} == {f"{n}.value" for n in range(10, 20)}
    assert next(where.rglob("12.value")).read_bytes() == b"value 12"
    with pytest.raises(UsageError, match="not empty"):
        run("undelete", "/app/", "--from", str(store.snapshot), "--to-files", str(where))
    later = tmp_path / "later.db"
    later.write_bytes(b"".join(store.api.snapshot(30)))
    for words in (("--to", str(later)), ("--endpoints", store.cluster.urls[0])):
        assert run("diff", "/", "--from", str(store.snapshot), *words, "-o", "json") == 0
        result = json.loads(capsys.readouterr().out)
        assert len(result) == 302
        assert result[-1] == {"change": "changed", "key": "/other", "size_before": 1, "size": 1}
    assert store.run("diff", "/o", "--at", str(store.revision)) == 0
    assert "0 deleted, 1 changed, 0 created" in capsys.readouterr().out


def test_diff_counts_by_kind_and_namespace(store: Store, capsys: pytest.CaptureFixture[str]) -> None:
    for key in b"pods/shop/a", b"secrets/shop/b", b"secrets/shop/c", b"namespaces/shop":
        store.api.put(b"/registry/" + key, b"1", 20)
    expected = {
        "kind": {"/": 0, "/app/": 0, "namespaces": 1, "pods": 1, "secrets": 2},
        "namespace": {"": 1, "/": 0, "/app/": 0, "shop": 3},
    }
    for by, counts in expected.items():
        # A file in place of the prefix selects all of its keys.
        assert store.run("diff", str(store.snapshot), "--short-lived", "--by", by, "-o", "json") == 0
        result = json.loads(capsys.readouterr().out)
        assert {row[by]: row["created"] for row in result} == counts
        assert {row[by]: row["deleted"] for row in result}["/app/"] == 301


def test_unavailable_points_in_time_are_usage_errors(store: Store) -> None:
    with pytest.raises(UsageError, match="revision 99999999 does not exist"):
        store.run("undelete", "/", "--at", "99999999")
    with pytest.raises(UsageError, match="no record of the revision at"):
        store.run("undelete", "/", "--at", "10m")
    with pytest.raises(UsageError, match="'noon' is not a revision or a time"):
        store.run("undelete", "/", "--at", "noon")
    with pytest.raises(UsageError, match="is not in it"):
        store.run("undelete", "/", "--from", str(store.snapshot), "--at", "99999999")
    store.api.compact(store.revision + 1, 20)
    with pytest.raises(UsageError, match="compacted its history"):
        store.run("undelete", "/", "--at", str(store.revision))


def test_interrupted_plan_resumes_with_the_remaining_keys(
    store: Store, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    write, calls = Writer.write, list[int]()

    def once(writer: Writer, batch: list[ChosenKey]) -> None:
        calls.append(len(batch))
        if len(calls) == 2:
            raise Unreachable("no route")
        write(writer, batch)

    monkeypatch.setattr(Writer, "write", once)
    assert store.run("undelete", "/app/", "--at", str(store.revision), "--yes") == 1
    # By the time of the resume, etcd may have compacted the values, and restored keys may have changed.
    store.api.compact(store.api.status(20).revision, 5)
    store.api.put(b"/app/0", b"newer", 20)
    (file,) = (state_dir() / "plans").glob("*.json")
    assert main(["resume", file.stem, "--endpoints", store.cluster.urls[0], "--yes"]) == 0
    assert f"{301 - MAX_KEYS} keys written back" in capsys.readouterr().out
    after = store.all()
    assert after[b"/app/0"].value == b"newer"
    assert len(after) == 302
    assert not list((state_dir() / "undelete").iterdir())


def test_large_values_after_many_small_ones(
    store: Store, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """A page of large values, sized for the small ones, would exceed gRPC's message limit."""
    options = tuple((name, 2 << 20 if "max_receive" in name else value) for name, value in client._OPTIONS)
    monkeypatch.setattr(client, "_OPTIONS", options)
    for number in range(12):
        store.api.put(b"/z/%d" % number, bytes(300_000), 5)
    revision = store.api.status(20).revision
    store.api.delete(b"/z/3", 20)
    assert store.run("undelete", "/", "--at", str(revision), "--yes") == 0
    assert "1 key written back" in capsys.readouterr().out
    assert store.api.get(b"/z/3", 20) is not None


def test_default_source_is_the_history_since_the_last_compaction(
    store: Store, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    store.api.compact(store.revision - 5, 5, physical=True)
    store.api.put(b"/app/3", b"new", 20)
    store.api.put(b"/late", b"1", 20)
    store.api.put(b"/late", b"2", 20)
    store.api.delete(b"/late", 20)
    file = tmp_path / "saved-after-it.db"
    file.write_bytes(b"".join(store.api.snapshot(30)))
    assert run("undelete", "/", "--from", str(file), "--at", "last", "--to-files", str(tmp_path / "all")) == 0
    assert "303 keys as of saved-after-it.db, the moment before their deletion" in capsys.readouterr().out
    assert store.run("diff", "/") == 0
    assert "301 deleted, 0 changed, 0 created, 1 recreated" in capsys.readouterr().out
    assert store.run("undelete", "/", "--since", str(store.revision), "--yes") == 0
    assert "301 keys written back" in capsys.readouterr().out
    after = store.all()
    assert (after[b"/late"].value, after[b"/app/3"].value, after[b"/app/4"].value) == (
        b"2",
        b"new",
        b"value 4",
    )
    store.api.delete(b"/late", 20)
    store.api.compact(store.api.status(20).revision, 5)
    with pytest.raises(AlreadyDone, match="history begins at revision"):
        store.run("undelete", "/")


def test_many_keys_that_one_call_deleted(store: Store, capsys: pytest.CaptureFixture[str]) -> None:
    """etcd splits the watch response into fragments."""
    for number in range(8):
        store.api.put(b"/big/%d" % number, bytes(600_000), 5)
    store.api.delete(b"/big/", 5, end=b"/big0")
    assert store.run("undelete", "/big/", "--yes") == 0
    assert "8 keys written back" in capsys.readouterr().out


def test_deletions_are_chosen_by_revision(store: Store, capsys: pytest.CaptureFixture[str]) -> None:
    store.api.compact(store.revision, 20, physical=True)
    store.api.delete(b"/other", 20)
    first, second = store.revision + 1, store.revision + 3
    later = store.snapshot.with_name("later.db")
    later.write_bytes(b"".join(store.api.snapshot(30)))
    for source in ((), ("--from", str(store.snapshot)), ("--from", str(later), "--at", "last")):
        assert store.run("undelete", "/", *source, "--since", str(second), "--dry-run", "-o", "json") == 0
        selection = json.loads(capsys.readouterr().out)["selection"]
        assert Counter((row["restore"], row["deleted_revision"]) for row in selection) == {
            (False, first): 301,
            (True, second): 1,
        }
    assert store.run("diff", "/other") == 0
    assert re.search(rf"/other .* {second} ", capsys.readouterr().out)

    for source in ((), ("--from", str(store.snapshot)), ("--until", str(second))):
        assert store.run("undelete", "/", *source, "--yes") == 3
        assert f"--since; the latest began at revision {second}" in capsys.readouterr().err
    assert not store.all()
    assert store.run("undelete", "/", "--since", str(first), "--yes") == 0
    assert "2 separate deletions" in capsys.readouterr().out


def test_keys_that_del_saved_are_restored_after_a_compaction(
    store: Store, capsys: pytest.CaptureFixture[str]
) -> None:
    for name in b"abc":
        store.api.put(b"/saved/%c" % name, b"old", 20)
    assert main(["del", "--prefix", "/saved/", "--endpoints", store.cluster.urls[0]]) == 0
    (file,) = re.findall(r"--from (\S+\.keys)", capsys.readouterr().err)
    store.api.compact(store.api.put(b"/saved/c", b"new", 20), 20)
    assert store.run("diff", file) == 0
    assert "2 deleted, 0 changed, 0 created, 1 recreated" in capsys.readouterr().out
    assert store.run("undelete", "/saved/", "--from", file, "--yes") == 0
    assert [kv.value for key, kv in store.all().items() if b"saved" in key] == [b"old", b"old", b"new"]


@pytest.mark.parametrize("revisions", [2, 1002])
def test_history_of_other_prefixes_is_not_read(
    store: Store, revisions: int, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """etcd sends history in batches of 1000 revisions, and the deletion is in the last batch."""
    store.api.compact(store.revision, 20)
    with ThreadPoolExecutor(16) as pool:
        list(pool.map(lambda _: store.api.put(b"/mine/a", b"1", 20), range(revisions - 1)))
    store.api.delete(b"/mine/a", 20)
    store.api.delete(b"/other", 20)
    record, seen = ClusterHistory._record, set()

    def spy(history: ClusterHistory, event: KeyEvent) -> None:
        seen.add(event.key.key)
        record(history, event)

    monkeypatch.setattr(ClusterHistory, "_record", spy)
    monkeypatch.setattr(moments, "_FIRST_EVENT_TIMEOUT", 60)
    assert store.run("diff", "/mine/") == 0
    assert "1 deleted" in capsys.readouterr().out
    assert seen == {b"/mine/a"}


def test_slow_watch_does_not_hide_deletions(
    store: Store, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    store.api.compact(store.revision, 20)
    store.api.put(b"/brief/a", b"1", 20)
    store.api.delete(b"/brief/a", 20)
    monkeypatch.setattr(moments, "_FIRST_EVENT_TIMEOUT", 0)
    assert store.run("diff", "/brief/") == 0
    assert "1 deleted" in capsys.readouterr().out


def test_slow_watch_is_not_restarted_if_the_number_of_keys_has_changed(
    store: Store, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    store.api.compact(store.revision, 20)
    monkeypatch.setattr(moments, "_FIRST_EVENT_TIMEOUT", 0)
    watches = _spy_on_watches(monkeypatch)
    assert store.run("diff", "/app/") == 0
    assert "301 deleted" in capsys.readouterr().out
    assert [prefix for prefix, _ in watches] == [b"/app/"]


def test_history_that_is_too_large_for_one_response_and_for_memory_is_restored(
    store: Store, monkeypatch: pytest.MonkeyPatch
) -> None:
    store.api.compact(store.revision, 20)
    values = {b"/large/%d" % number: bytes([number]) * 900_000 for number in range(3)}
    store.api.put(b"/large/2", b"earlier", 20)
    store.api.delete(b"/large/2", 20)
    for key, value in values.items():
        store.api.put(key, value, 20)
    store.api.delete(b"/large/", 20, end=b"/large0")
    options = dict(client._OPTIONS) | {"grpc.max_receive_message_length": 3_000_000}
    monkeypatch.setattr(client, "_OPTIONS", tuple(options.items()))
    monkeypatch.setattr(moments, "_MAX_CACHED_BYTES", 1_000_000)
    monkeypatch.setattr(moments, "_FIRST_EVENT_TIMEOUT", 60)
    watches = _spy_on_watches(monkeypatch)
    assert store.run("undelete", "/large/", "--yes") == 0
    assert watches == [(b"/large/", False), (b"/large/", True)]
    assert {key: kv.value for key, kv in store.all().items() if key in values} == values


def _spy_on_watches(monkeypatch: pytest.MonkeyPatch) -> list[tuple[bytes, bool]]:
    """Return a list that receives the prefix of each watch, and whether it asks for fragments."""
    watch, watches = moments.ClusterMoment.watch, []

    def spy(cluster, prefix, revision, *, fragment):
        watches.append((prefix, fragment))
        return watch(cluster, prefix, revision, fragment=fragment)

    monkeypatch.setattr(moments.ClusterMoment, "watch", spy)
    return watches


def test_wrong_checksum_is_reported_although_every_page_is_readable(
    store: Store, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    store.snapshot.write_bytes(store.snapshot.read_bytes().replace(b"value 299", b"value 29X"))
    assert run("undelete", "/other", "--from", str(store.snapshot), "--to-files", str(tmp_path / "out")) == 0
    assert "damaged: wrong checksum" in capsys.readouterr().err

    line = ("undelete", "/app/", "--from", str(store.snapshot), "--yes")
    assert store.run(*line) == 3 and list(store.all()) == [b"/other"]
    assert store.run(*line, "--waive", "snapshot-is-intact") == 0


def test_long_key_does_not_pad_the_other_rows(store: Store, capsys: pytest.CaptureFixture[str]) -> None:
    long = "/wide/" + "k" * 5000
    before = store.api.put(b"/other", b"", 5)
    for key in (f"{long}/a", f"{long}/b", "/wide/short/a", "/wide/short/b"):
        store.api.put(key.encode(), b"value", 5)
    assert store.run("diff", "/wide/", "--at", str(before)) == 0
    assert main(["space", "/wide/", "--endpoints", store.cluster.urls[0]]) == 0
    tables, _explanation = capsys.readouterr().out.split("the database of ")
    lines = tables.splitlines()
    assert sum(long in line for line in lines) == 3
    assert all(len(line) < 120 for line in lines if long not in line)


def test_space_lists_the_largest_prefixes(store: Store, capsys: pytest.CaptureFixture[str]) -> None:
    for number in range(5):
        store.api.put(b"/big/%d" % number, bytes(1000), 5)
    store.api.compact(store.api.status(20).revision, 20, physical=True)
    assert main(["space", "/", "--endpoints", store.cluster.urls[0], "-o", "json"]) == 0
    result = json.loads(capsys.readouterr().out)
    assert result.pop("database")["live"] > result["bytes"]
    assert result == {
        "prefix": "/", "keys": 6, "bytes": 5 * 1006 + 7,
        "prefixes": [{"prefix": "/big/", "keys": 5, "bytes": 5 * 1006, "history": 0}],
    }  # fmt: skip
    assert main(["space", "/big", "--endpoints", store.cluster.urls[0]]) == 0
    assert "5.0 kB in 5 keys" in capsys.readouterr().out


@pytest.mark.parametrize("words", [("undelete", "/"), ("undelete", "/", "--at", "5"), ("diff", "/")])
def test_unreachable_cluster_exits_with_5(words: tuple[str, ...]) -> None:
    (port,) = free_ports(1)
    with pytest.raises(NothingAnswers, match="no endpoint answers") as result:
        run(*words, "--endpoints", f"127.0.0.1:{port}", "--timeout", "200ms")
    assert result.value.exit_code == 5


def test_time_is_found_in_the_recorded_history(store: Store, capsys: pytest.CaptureFixture[str]) -> None:
    with ExitStack() as stack:
        session = undelete._cluster(parsed("diff", "/", "--endpoints", store.cluster.urls[0]), stack)
        history = History(history_file(session.profile), print)
        stack.callback(history.close)
        history.record(session.state())
        while history.moment(time.time()) is None:
            time.sleep(0.01)
    before = datetime.now().astimezone().isoformat()
    store.api.delete(b"/other", 20)
    assert store.run("undelete", "/", "--at", before, "--yes") == 0
    assert "1 key written back" in capsys.readouterr().out
    assert store.all()[b"/other"].value == b"2"


def test_time_of_a_revision_is_that_of_the_first_record_that_has_it() -> None:
    start = int(time.time()) - 1000
    with closing(History(history_file("clock"), print)) as history:
        for seconds, revision in ((0, 10), (10, 10), (20, 15), (500, 30)):
            history.record(replace(says(simple(3), revision=revision), wall_time=start + seconds))
        while history.moment(start + 500) is None or history.moment(start + 500).wall_time < start + 500:
            time.sleep(0.01)
    clock = moments.RevisionClock("clock")
    # Nothing was recording at the revisions 5, 20 and 40.
    assert [clock(revision) for revision in (5, 11, 15, 20, 40)] == [None, start + 20, start + 20, None, None]


def test_time_formats() -> None:
    now = datetime(2026, 12, 24, 5, 30).astimezone()
    for word, expected in {
        "10m": datetime(2026, 12, 24, 5, 20),
        "2d": datetime(2026, 12, 22, 5, 30),
        "5:07": datetime(2026, 12, 24, 5, 7),
        "23:59:01": datetime(2026, 12, 23, 23, 59, 1),
        "2026-12-20 14:05": datetime(2026, 12, 20, 14, 5),
        "2026-12-20T14:05Z": datetime(2026, 12, 20, 14, 5, tzinfo=UTC),
    }.items():
        assert parse_time(word, now.timestamp()) == expected.timestamp(), word
