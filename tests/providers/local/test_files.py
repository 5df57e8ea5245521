"""A local cluster's files, directory lock and logs, and the search for etcd binaries and ports."""

import json
import os
import threading
from pathlib import Path

import pytest

from etcdtui.errors import ProviderError, UsageError
from etcdtui.model.releases.versions import version_key
from etcdtui.providers.local import logs
from etcdtui.providers.local.binaries import find_etcd
from etcdtui.providers.local.cluster_file import JsonFile, locked, write_json
from etcdtui.providers.local.ports import free_ports, port_range
from tests.support.timeouts import scaled_timeout
from tests.support.tools import binaries, etcd


def test_json_file_is_parsed_only_when_it_changed(tmp_path: Path) -> None:
    file = JsonFile(tmp_path / "a.json")
    assert file.read() is None
    write_json(file.path, {"a": 1})
    first = file.read()
    assert first == {"a": 1}
    assert file.read() is first
    write_json(file.path, {"a": 2}, durable=True)
    assert file.read() == {"a": 2}
    assert [p.name for p in tmp_path.iterdir()] == ["a.json"]
    with pytest.raises(ProviderError, match=r"nowhere/a\.json: cannot be written: No such file"):
        write_json(tmp_path / "nowhere" / "a.json", {})


def test_directory_lock_excludes_other_threads(tmp_path: Path) -> None:
    inside = threading.Event()
    leave = threading.Event()

    def hold() -> None:
        with locked(tmp_path, 0):
            inside.set()
            leave.wait(scaled_timeout(60))

    holder = threading.Thread(target=hold)
    holder.start()
    assert inside.wait(scaled_timeout(10))
    with (
        pytest.raises(ProviderError, match="another etcdtui is starting or stopping"),
        locked(tmp_path, 0.05),
    ):
        raise AssertionError("not excluded")
    leave.set()
    with locked(tmp_path, 10):
        holder.join(scaled_timeout(10))


def test_ports_are_different_and_outside_the_ephemeral_range() -> None:
    ports = free_ports(18)
    assert len(set(ports)) == 18
    assert all(20000 <= port < 32000 for port in ports)
    assert set(ports) <= set(port_range(os.environ))


def test_ports_of_a_stopped_cluster_are_chosen_last() -> None:
    count = len(port_range(os.environ)) // 4
    stopped = free_ports(count)
    assert len(stopped) == count
    assert not set(stopped) & set(free_ports(count))


def test_port_range_can_be_set_in_the_environment() -> None:
    assert port_range({}) == range(20000, 32000)
    assert port_range({"ETCDTUI_PORTS": "21500-22999"}) == range(21500, 23000)
    for given in ("21500", "2-1", "0-9", "1-65536", "a-b", "1-2-3"):
        with pytest.raises(UsageError, match=rf"^ETCDTUI_PORTS='{given}': expected FIRST-LAST, such as"):
            port_range({"ETCDTUI_PORTS": given})


def test_newest_binary_is_chosen_and_launcher_scripts_are_ignored(tmp_path: Path) -> None:
    old = etcd("3.4")
    launcher = tmp_path / "bin" / "etcd"
    launcher.parent.mkdir()
    launcher.write_text("#!/bin/sh\necho etcd Version: 99.1.2\n")
    launcher.chmod(0o755)
    binary = find_etcd(tmp_path, os.pathsep.join([str(launcher.parent), str(old.parent), str(old.parent)]))
    newest = max(binaries("etcd"), key=version_key)
    assert binary.version.startswith(newest)
    cached = json.loads((tmp_path / "etcd-versions.json").read_text())
    assert str(old) in cached
    assert str(launcher) not in cached


def test_version_cache_is_invalidated_by_mtime(tmp_path: Path) -> None:
    path = str(etcd("3.4"))
    find_etcd(tmp_path, str(Path(path).parent))
    cache = tmp_path / "etcd-versions.json"
    known = json.loads(cache.read_text())
    known[path][2] = "99.1.2"
    cache.write_text(json.dumps(known))
    assert find_etcd(tmp_path, str(Path(path).parent)).version == "99.1.2"
    known[path][0] += 1
    cache.write_text(json.dumps(known))
    assert find_etcd(tmp_path, str(Path(path).parent)).version != "99.1.2"


def test_tail_and_rotation(tmp_path: Path) -> None:
    log = tmp_path / "n1.log"
    assert logs.tail(log, 5) == ()
    log.write_text("".join(f"line {i} {'x' * 100}\n" for i in range(3000)))
    assert [line.split()[1] for line in logs.tail(log, 2)] == ["2998", "2999"]
    assert len(logs.tail(log, 2000)) == 2000
    logs.rotate(log)
    assert log.exists()
    with log.open("ab") as stream:
        stream.truncate(logs.ROTATE_ABOVE + 1)
    logs.rotate(log)
    assert sorted(p.name for p in tmp_path.iterdir()) == ["n1.log.1"]


def test_follow_survives_a_rotation(tmp_path: Path) -> None:
    log = tmp_path / "n1.log"
    log.write_text("old\n")
    later = iter(["one\ntw"])

    def stop() -> bool:
        # `follow` seeks to the end of the file before its first `stop` call, so this text counts as new.
        with log.open("a") as stream:
            stream.write(next(later, ""))
        return False

    lines = logs.follow(log, stop)
    assert next(lines) == "one"
    log.rename(tmp_path / "n1.log.1")
    log.write_text("three\n")
    assert next(lines) == "three"
    lines.close()


FATAL_35 = '{"level":"info","msg":"x"}\n{"level":"fatal","msg":"discovery failed","error":"in use"}'
FATAL_34 = "2026-11-24 04:21:36.539615 C | etcdmain: error listing data dir: /x\npanic: late"
REASONS = [
    (FATAL_35, "discovery failed: in use"),
    (FATAL_34, "etcdmain: error listing data dir: /x"),
    ("flag provided but not defined: -x\nUsage:\n\n  etcd", "flag provided but not defined: -x"),
    ('{"level":"panic","msg":"\\u001b[31mred"}', "�[31mred"),
    ("", ""),
]


@pytest.mark.parametrize(("text", "reason"), REASONS)
def test_exit_reason_is_extracted_from_the_log(tmp_path: Path, text: str, reason: str) -> None:
    log = tmp_path / "n1.log"
    log.write_text('{"level":"fatal","msg":"of an earlier run"}\n' + text)
    assert logs.reason_for_exit(log, 44) == reason


def test_exit_reason_ignores_warnings_with_fatal_only(tmp_path: Path) -> None:
    log = tmp_path / "n1.log"
    log.write_text('{"level":"warn","msg":"lost the peer","error":"EOF"}\n')
    assert logs.reason_for_exit(log, 0) == "lost the peer: EOF"
    assert logs.reason_for_exit(log, 0, fatal_only=True) == ""
    assert logs.reason_for_exit(tmp_path / "none", 0) == ""
