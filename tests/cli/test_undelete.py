"""Deleted keys of a real cluster come back, from its history and from a snapshot; others stay as they are."""

from __future__ import annotations

import argparse
import json
import time
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

import pytest

from etcdtui.cli import main, undelete
from etcdtui.cli.arguments import Parser
from etcdtui.errors import AlreadyDone, Unreachable, UsageError
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.rpc import client, dial
from etcdtui.etcd.values import KeyValue
from etcdtui.ops.undelete.chosen import ChosenKey
from etcdtui.ops.undelete.writer import Writer
from etcdtui.paths import state_dir
from etcdtui.providers.endpoints import target
from etcdtui.runtime.history import History, history_file
from etcdtui.runtime.moments import NothingAnswers, parse_time
from tests.support.etcd import EtcdCluster, free_ports, running


def parsed(*words: str) -> argparse.Namespace:
    parser = Parser(prog="etcdtui")
    undelete.add_commands(parser.add_subparsers(dest="command"))
    args: argparse.Namespace = parser.parse_args(words)
    return args


def run(*words: str) -> int:
    args = parsed(*words)
    code: int = getattr(undelete, args.command)(args)
    return code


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


@pytest.mark.parametrize("source", ["history", "snapshot"])
def test_only_what_is_gone_comes_back(store: Store, source: str, capsys: pytest.CaptureFixture[str]) -> None:
    moment = ("--at", str(store.revision)) if source == "history" else ("--from", str(store.snapshot))
    store.api.put(b"/app/7", b"newer", 20)
    before = store.all()
    assert store.run("undelete", "/", *moment, "--dry-run") == 0
    shown = capsys.readouterr().out
    assert "bring back 300 keys as of" in shown
    assert "\n  /app/0\n" in shown
    assert "\n  and 250 more\n" in shown
    assert "1 key lived by a lease" in shown
    assert "2 keys changed since and not reset" in shown
    assert store.all() == before
    assert store.run("undelete", "/", *moment, "--yes", "--except", "/app/9") == 0
    assert "299 keys written back" in capsys.readouterr().out
    after = store.all()
    assert {key: kv for key, kv in after.items() if key in before} == before
    assert after[b"/app/\x80\xff"].value == b"\0binary"
    assert after[b"/app/0"].lease == 0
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

    monkeypatch.setattr("etcdtui.cli.actions.confirm", confirm)
    assert store.run("undelete", "/app/", "--at", str(store.revision)) == 0
    text = capsys.readouterr().out
    assert "300 keys written back; 1 key written by somebody else since, and left alone: /app/3" in text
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
        found = json.loads(capsys.readouterr().out)
        assert len(found) == 302
        assert found[-1] == {"change": "changed", "key": "/other", "size_before": 1, "size": 1}
    assert store.run("diff", "/o", "--at", str(store.revision)) == 0
    assert "0 deleted, 1 changed, 0 created" in capsys.readouterr().out


def test_differences_counted_by_what_they_are_in(store: Store, capsys: pytest.CaptureFixture[str]) -> None:
    for key in b"pods/shop/a", b"secrets/shop/b", b"secrets/shop/c", b"namespaces/shop":
        store.api.put(b"/registry/" + key, b"1", 20)
    expected = {
        "kind": {"/": 0, "/app/": 0, "namespaces": 1, "pods": 1, "secrets": 2},
        "namespace": {"": 1, "/": 0, "/app/": 0, "shop": 3},
    }
    for by, counts in expected.items():
        # The file alone, in place of a prefix, means all of it.
        assert store.run("diff", str(store.snapshot), "--short-lived", "--by", by, "-o", "json") == 0
        found = json.loads(capsys.readouterr().out)
        assert {each[by]: each["created"] for each in found} == counts
        assert {each[by]: each["deleted"] for each in found}["/app/"] == 301


def test_moments_that_are_not_there(store: Store) -> None:
    with pytest.raises(UsageError, match="revision 99999999 does not exist"):
        store.run("undelete", "/", "--at", "99999999")
    with pytest.raises(UsageError, match="no record of the revision at"):
        store.run("undelete", "/", "--at", "10m")
    with pytest.raises(UsageError, match="'noon' is no moment"):
        store.run("undelete", "/", "--at", "noon")
    with pytest.raises(UsageError, match="is not in it"):
        store.run("undelete", "/", "--from", str(store.snapshot), "--at", "99999999")
    store.api.compact(store.revision + 1, 20)
    with pytest.raises(UsageError, match="compacted its history"):
        store.run("undelete", "/", "--at", str(store.revision))


def test_interrupted_in_the_middle_it_is_resumed_from_there(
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
    # Its values are needed although etcd may have compacted them, and what came back may have changed.
    store.api.compact(store.api.status(20).revision, 5)
    store.api.put(b"/app/0", b"newer", 20)
    (file,) = (state_dir() / "plans").glob("*.json")
    assert main(["resume", file.stem, "--endpoints", store.cluster.urls[0], "--yes"]) == 0
    assert "201 keys written back" in capsys.readouterr().out
    after = store.all()
    assert after[b"/app/0"].value == b"newer"
    assert len(after) == 302
    assert not list((state_dir() / "undelete").iterdir())


def test_large_values_after_many_small_ones(
    store: Store, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """An answer with as many of them as of the small ones would be too large for gRPC."""
    options = tuple((name, 2 << 20 if "max_receive" in name else value) for name, value in client._OPTIONS)
    monkeypatch.setattr(client, "_OPTIONS", options)
    for number in range(12):
        store.api.put(b"/z/%d" % number, bytes(300_000), 5)
    revision = store.api.status(20).revision
    store.api.delete(b"/z/3", 20)
    assert store.run("undelete", "/", "--at", str(revision), "--yes") == 0
    assert "1 key written back" in capsys.readouterr().out
    assert store.api.get(b"/z/3", 20) is not None


def test_without_a_moment_everything_that_was_deleted_lately(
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
    assert "301 deleted, 0 changed, 0 created" in capsys.readouterr().out
    assert store.run("undelete", "/", "--yes") == 0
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
    """etcd reports them in several parts."""
    for number in range(8):
        store.api.put(b"/big/%d" % number, bytes(600_000), 5)
    store.api.delete(b"/big/", 5, end=b"/big0")
    assert store.run("undelete", "/big/", "--yes") == 0
    assert "8 keys written back" in capsys.readouterr().out


def test_what_takes_the_space(store: Store, capsys: pytest.CaptureFixture[str]) -> None:
    for number in range(5):
        store.api.put(b"/big/%d" % number, bytes(1000), 5)
    assert main(["space", "/", "--endpoints", store.cluster.urls[0], "-o", "json"]) == 0
    found = json.loads(capsys.readouterr().out)
    assert found == {
        "prefix": "/", "keys": 6, "bytes": 5 * 1006 + 7,
        "prefixes": [{"prefix": "/big/", "keys": 5, "bytes": 5 * 1006}],
    }  # fmt: skip
    assert main(["space", "/big", "--endpoints", store.cluster.urls[0]]) == 0
    assert "5.0 kB in 5 keys" in capsys.readouterr().out


@pytest.mark.parametrize("words", [("undelete", "/"), ("undelete", "/", "--at", "5"), ("diff", "/")])
def test_nothing_is_said_of_a_cluster_that_does_not_answer(words: tuple[str, ...]) -> None:
    (port,) = free_ports(1)
    with pytest.raises(NothingAnswers, match="no endpoint answers") as found:
        run(*words, "--endpoints", f"127.0.0.1:{port}", "--timeout", "200ms")
    assert found.value.exit_code == 5


def test_time_is_found_in_the_recorded_history(store: Store, capsys: pytest.CaptureFixture[str]) -> None:
    with ExitStack() as stack:
        session = undelete._cluster(parsed("diff", "/", "--endpoints", store.cluster.urls[0]), stack)
        history = History(history_file(session.profile), print)
        stack.callback(history.close)
        history.record(session.snapshot())
        while history.moment(time.time()) is None:
            time.sleep(0.01)
    before = datetime.now().astimezone().isoformat()
    store.api.delete(b"/other", 20)
    assert store.run("undelete", "/", "--at", before, "--yes") == 0
    assert "1 key written back" in capsys.readouterr().out
    assert store.all()[b"/other"].value == b"2"


def test_times_as_people_write_them() -> None:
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
