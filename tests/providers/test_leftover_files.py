"""The search for leftovers and the fence, with a real shell on files of this machine."""

import contextlib
import ctypes
import fcntl
import mmap
import os
import shutil
import subprocess
from dataclasses import replace
from random import Random
from unittest.mock import Mock

import pytest

from etcdtui.errors import NodeError
from etcdtui.model.leftovers import BACKUP_PERIOD, BOOKKEEPING, Area, everything
from etcdtui.providers.leftovers.directory_search import (
    UsedPath,
    around_data,
    find_files,
    remove_files,
    write_note_file,
)
from etcdtui.providers.leftovers.named_paths import paths_in_settings, paths_in_text
from etcdtui.providers.offline.fence import FENCE, IS_FENCE
from etcdtui.providers.preludes import MADE
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.host.writer import RESTORE, WRITER
from tests.support.etcd import free_ports
from tests.support.tools import BOTH, etcd

PLAN = "3f9c0a1b2c4d"


def run(argv):
    result = subprocess.run(argv, capture_output=True, text=True, check=False)
    if result.returncode:
        raise NodeError(result.stderr)
    return result.stdout


def create(root, *names):
    for name in names:
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text("x")


def search(root, *more):
    places = [*around_data(f"{root}/data"), UsedPath(Area.CONFIGURATION, f"{root}/etcd.conf", "."), *more]
    found = find_files("n1", places, run)
    assert not found.unread
    return [leftover for leftover in found.leftovers if leftover.kind is not BOOKKEEPING]


def mark(path):
    run(script(Script(MADE, 'mark_made "$1" "$1"'), str(path)))


def files_in(root):
    return {str(path.relative_to(root)) for path in root.rglob("*") if path.is_file()}


def test_only_our_names_are_found_and_removed(tmp_path):
    ours = {
        f"data.shelf-{PLAN}/member/snap/db": "archive",
        f"data/shelf-{PLAN}-restored/member/snap/db": "archive",
        "data.aside-20270101T010203Z-2/member/snap/db": "archive",
        "data/member.no-wal-1/snap/db": "archive",
        "data.etcdtui-part/member/snap/db": "staged",
        f"etcd.conf.before-{PLAN}": "backup",
        "etcd.conf.retired-20270101T010203Z": "retired",
    }
    theirs = {
        "data/member/snap/db", "data.bak/member/snap/db", f"data.shelf-{PLAN}-keep/member/snap/db",
        f"data-events.shelf-{PLAN}/member/snap/db", "etcd.conf", "etcd.conf.before-upgrade",
        "etcd.conf.before-202701011200", f"other.conf.before-{PLAN}",
    }  # fmt: skip
    create(tmp_path, *ours, *theirs)
    (tmp_path / f"data.aside-{PLAN}").symlink_to("data.bak")

    found = search(tmp_path)
    assert sorted(leftover.kind.name for leftover in found) == sorted(ours.values())
    assert all(leftover.data_dir for leftover in found if leftover.kind.name == "archive")
    remove_files(found, run)
    assert files_in(tmp_path) == theirs


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(10))
def test_any_directory_name_stays_text(tmp_path, seed):
    root = tmp_path / f"a{''.join(Random(seed).choices(' *?[]$`;|&#ä-' + chr(10) + chr(39), k=8))}z"
    create(root, "data/member/snap/db", f"data.shelf-{PLAN}/member/snap/db")
    (archive,) = search(root)
    assert (archive.path, archive.plan) == (f"{root}/data.shelf-{PLAN}", PLAN)
    remove_files([archive], run)
    assert files_in(root) == {"data/member/snap/db"}


def test_leftover_that_was_linked_back_is_needed(tmp_path):
    create(tmp_path, f"data.shelf-{PLAN}/member/snap/db", "data/other", f"etcd.conf.before-{PLAN}")
    assert [leftover.needed for leftover in search(tmp_path)] == ["", ""]
    (tmp_path / "data/member").symlink_to(f"../data.shelf-{PLAN}/member")
    (tmp_path / "etcd.conf").symlink_to(f"etcd.conf.before-{PLAN}")
    assert [leftover.needed for leftover in search(tmp_path)] == ["etcd uses it"] * 2


@pytest.mark.parametrize("spelling", ["link/data", "real//data", "real/./data", "other/../real/data"])
def test_leftover_has_its_real_path_however_the_place_is_spelled(tmp_path, spelling):
    create(tmp_path, f"real/data.shelf-{PLAN}/member/snap/db", "real/data/member/snap/db", "other/file")
    (tmp_path / "link").symlink_to("real")
    found = find_files("n1", around_data(f"{tmp_path}/{spelling}"), run).leftovers
    assert [leftover.path for leftover in found] == [f"{tmp_path}/real/data.shelf-{PLAN}"]


def test_only_wanted_archives_are_measured(tmp_path):
    wanted, other, staged = f"data.shelf-{PLAN}", "data.aside-20270101T010203Z", "data.etcdtui-part"
    create(tmp_path, *(f"{name}/member/snap/db" for name in (wanted, other, staged)))
    recorded = Mock(wraps=run)
    places = around_data(f"{tmp_path}/data")
    found = find_files("n1", places, recorded, only_archives=lambda archive: not archive.path.endswith(other))
    assert [leftover.data_dir for leftover in found.leftovers] == [f"{tmp_path}/{wanted}"]
    assert other not in str(recorded.call_args_list)


def test_archive_whose_use_was_not_checked_is_needed_and_has_the_same_stamp(tmp_path):
    create(tmp_path, f"data.shelf-{PLAN}/member/snap/db")
    write_note_file(f"{tmp_path}/data.shelf-{PLAN}", "note", run)
    (checked,) = search(tmp_path)
    (quick,) = find_files("n1", around_data(f"{tmp_path}/data"), run, only_archives=everything).leftovers
    assert (checked.status, quick.status) == ("optional", "needed")
    assert checked.stamp
    assert (quick.id, quick.stamp, quick.note) == (checked.id, checked.stamp, "note")


def test_archive_that_a_process_uses_is_not_removed(tmp_path):
    database = f"data.shelf-{PLAN}/member/snap/db"
    create(tmp_path, database)
    with (
        (tmp_path / database).open(),
        pytest.raises(NodeError, match=rf"is needed now: process {os.getpid()} "),
    ):
        remove_files(search(tmp_path), run)
    assert files_in(tmp_path) == {database}


def test_unreadable_directory_is_reported(tmp_path):
    (tmp_path / "data").symlink_to("data")
    (reason,) = find_files("n1", [UsedPath(Area.DATA, f"{tmp_path}/data", "/")], run).unread
    assert reason.startswith("n1: ") and "symbolic links" in reason


def test_backup_is_unneeded_only_after_a_day(tmp_path):
    create(tmp_path, f"etcd.conf.before-{PLAN}")
    subprocess.run(["touch", "-d", "2020-01-01", *tmp_path.iterdir()], check=True)
    mark(tmp_path / f"etcd.conf.before-{PLAN}")
    (backup,) = search(tmp_path)
    assert not backup.is_unneeded and not replace(backup, age=None).is_unneeded
    assert replace(backup, age=BACKUP_PERIOD + 1).is_unneeded


@pytest.fixture(params=["system", "busybox"])
def tools(request, tmp_path_factory, monkeypatch):
    if request.param == "busybox":
        busybox = shutil.which("busybox") or pytest.skip("needs busybox")
        folder = tmp_path_factory.mktemp("busybox")
        subprocess.run([busybox, "--install", "-s", folder], check=True)
        monkeypatch.setenv("PATH", str(folder))


@pytest.mark.slow
def test_note_changes_neither_the_age_nor_the_stamp(tmp_path, tools):
    archive = tmp_path / f"data.shelf-{PLAN}"
    create(archive, "member/snap/db", "member/wal/0.wal")
    os.utime(archive, (1000, 1000))
    made = int(archive.stat().st_ctime)
    (before,) = search(tmp_path)
    assert before.stamp and not before.note

    write_note_file(before.data_dir, "first", run)
    assert (archive / "comparison.json").stat().st_mtime == made
    os.utime(archive / "comparison.json", (made - 5000, made - 5000))
    write_note_file(before.data_dir, '{"a": "%s $ä"}\n', run)
    (after,) = search(tmp_path)
    assert (after.note, after.stamp) == ('{"a": "%s $ä"}\n', before.stamp)
    assert after.age >= 5000 and archive.stat().st_mtime == 1000

    os.utime(archive / "member/wal/0.wal", (1000, 1000))
    assert search(tmp_path)[0].stamp not in ("", before.stamp)
    remove_files([after], run)
    assert not files_in(tmp_path)


@pytest.mark.slow
def test_note_is_limited_and_follows_no_symlink(tmp_path, tools):
    archive = tmp_path / f"data.shelf-{PLAN}"
    create(tmp_path, f"{archive.name}/member/snap/db", "other")
    for name in ("comparison.json", "comparison.json.etcdtui-part"):
        (archive / name).symlink_to("../other")
    assert not search(tmp_path)[0].note
    write_note_file(str(archive), "note", run)
    assert (search(tmp_path)[0].note, (tmp_path / "other").read_text()) == ("note", "x")

    (archive / "comparison.json").write_text("\0" + "y" * 5000)
    assert search(tmp_path)[0].note == "y" * 4095


@contextlib.contextmanager
def working_in(folder):
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE, cwd=folder):
        yield


@contextlib.contextmanager
def running(folder):
    binary = shutil.copy("/bin/cat", folder / "cat")
    with subprocess.Popen([binary], stdin=subprocess.PIPE):
        yield


@contextlib.contextmanager
def mapping(folder):
    """Python's own mmap keeps the file open."""
    libc = ctypes.CDLL(None)
    libc.mmap.restype = ctypes.c_void_p
    size = ctypes.c_size_t(1)
    with (folder / "db").open() as file:
        address = libc.mmap(None, size, mmap.PROT_READ, mmap.MAP_SHARED, file.fileno(), ctypes.c_long(0))
    try:
        yield
    finally:
        libc.munmap(ctypes.c_void_p(address), size)


def reading(folder):
    return (folder / "db").open()


@pytest.mark.slow
@pytest.mark.parametrize("use", [reading, mapping, running, working_in])
def test_leftover_is_needed_while_a_process_uses_it(tmp_path, tools, use):
    create(tmp_path, "data.etcdtui-part/member/snap/db", f"data.shelf-{PLAN}/member/snap/db")
    unused = search(tmp_path)
    with use(tmp_path / "data.etcdtui-part/member/snap"):
        assert [leftover.status for leftover in search(tmp_path)] == ["needed", "optional"]
        with pytest.raises(NodeError, match="is needed now: process"):
            remove_files(unused, run)
    remove_files(unused, run)
    assert not files_in(tmp_path)


def test_etcd_in_another_pod_is_found_by_its_lock_or_is_unknown(tmp_path):
    create(tmp_path, "data.etcdtui-part/member/snap/db")

    def needed(prefix):
        def run_in_helper(argv):
            return run([*argv[:2], prefix + argv[2].replace("handles 2>", ": 2>"), *argv[3:]])

        places = around_data(f"{tmp_path}/data")
        return find_files("n1", places, run_in_helper, is_etcd_hidden=True).leftovers[0].needed

    assert not needed("")
    without_flock = "command() { false; }\n"
    assert "may be in use" in needed(without_flock)
    create(tmp_path, "data/member/snap/db")
    os.utime(tmp_path / "data/member/snap/db", (0, 0))
    assert "may be in use" in needed(without_flock)
    os.utime(tmp_path / "data/member/snap/db", (0, 2**32))
    assert not needed(without_flock)
    with (tmp_path / "data.etcdtui-part/member/snap/db").open() as database:
        fcntl.flock(database, fcntl.LOCK_EX)
        assert "locked its database" in needed("")


def test_symlink_on_the_way_to_a_certificate_is_needed(tmp_path):
    create(tmp_path, f"data.shelf-{PLAN}/member/snap/db", "real.crt")
    (tmp_path / f"data.shelf-{PLAN}/link").symlink_to("../real.crt")
    (tmp_path / "server.crt").symlink_to(f"data.shelf-{PLAN}/link")
    assert search(tmp_path, UsedPath(Area.CONFIGURATION, f"{tmp_path}/server.crt"))[0].needed


@pytest.mark.parametrize(
    ("line", "is_needed"),
    [
        (f'exec etcd --config-file "$ROOT/etcd.conf.before-{PLAN}"', True),
        ('exec etcd --config-file "$ROOT/etcd.conf.before-$ID"', True),
        ("exec etcd --config-file $(ls /etc/*.before-*)", True),
        ('. "$(dirname "$0")/settings"', True),
        (f"# etcd.conf.before-{PLAN}", False),
        ('exec etcd --config-file "$ROOT/etcd.conf" >>"$ROOT/etcd.log"', False),
        ("exec /bin/sh -c etcd.conf.before-000000000000", False),
    ],
)
def test_backup_that_a_wrapper_names_is_needed(tmp_path, tools, line, is_needed):
    create(tmp_path, "etcd.conf", f"etcd.conf.before-{PLAN}")
    for name in ("settings", "etcd.log"):
        (tmp_path / name).write_text(f"FILE=etcd.conf.before-{PLAN}")
    (tmp_path / "start").write_text(f"#!/bin/sh\n  {line}\n")
    (tmp_path / "etcd.service").write_text(f"ExecStart=-{tmp_path}/start --now\n")

    (backup,) = search(tmp_path, UsedPath(Area.CONFIGURATION, f"{tmp_path}/etcd.service"))
    assert backup.needed.endswith("names it") if is_needed else not backup.needed


def test_paths_are_found_in_any_setting():
    settings = {"cert-file": "my pki/a.crt", "auth-token": "jwt,priv-key=/k.pem,ttl=5m", "name": "http://a/b"}
    assert paths_in_settings(settings.items(), "/srv") == ["/srv/my pki/a.crt", "/k.pem"]
    assert paths_in_text("# path: /old\n  path: /new\n  - --wal-dir=/wal") == ["/new", "/wal"]


@pytest.mark.slow
def test_name_alone_does_not_make_a_file_ours(tmp_path, tools):
    theirs = {
        "etcd.conf.before-0123456789ab": "",
        "etcd.conf.retired-20270101T010203Z": "",
        "data.shelf-0123456789ab": "/photos/a.jpg",
        "cache/foo.tar.gz": "",
        "pki/.etcdtui-backup": "/ca.key",
        "versions/v3.5.0": "/notes",
    }
    ours = {
        f"data.shelf-{PLAN}": "/member/wal/0.wal",
        f"data.aside-{PLAN}": "/node.json",
        "versions/v3.6.0": "/etcd",
        # It has the content of etcd.conf.
        "etcd.conf.before-ba9876543210": "",
    }
    create(tmp_path, "etcd.conf", *(name + inner for name, inner in (theirs | ours).items()))
    (tmp_path / "etcd.conf.before-0123456789ab").write_text("another configuration")
    backup = tmp_path / f"etcd.conf.before-{PLAN}"
    run(script(Script(WRITER, 'back_up "$@"'), f"{tmp_path}/etcd.conf", str(backup)))

    def names(*, is_ours):
        folders = {"cache": Area.CACHE, "pki": Area.CONFIGURATION, "versions": Area.VERSIONS}
        found = search(
            tmp_path, *(UsedPath(area, f"{tmp_path}/{name}", "/") for name, area in folders.items())
        )
        assert not any(replace(item, age=BACKUP_PERIOD + 1).is_unneeded for item in found if not item.is_ours)
        return {os.path.relpath(item.path, tmp_path) for item in found if item.is_ours is is_ours}

    assert names(is_ours=False) == set(theirs)
    assert names(is_ours=True) == {*ours, backup.name}

    run(script(RESTORE, PLAN, f"{tmp_path}/etcd.conf"))
    assert names(is_ours=True) == {*ours, f"etcd.conf.undone-{PLAN}"}
    (tmp_path / f"etcd.conf.undone-{PLAN}").write_text("edited")
    assert names(is_ours=True) == set(ours)


def test_list_of_our_files_goes_with_the_last_of_them(tmp_path):
    for name in (f"etcd.conf.before-{PLAN}", f"etcd.conf.undone-{PLAN}"):
        create(tmp_path, name)
        mark(tmp_path / name)
    remove_files(search(tmp_path)[:1], run)
    (last,) = search(tmp_path)
    assert last.is_ours
    remove_files([last], run)
    assert not files_in(tmp_path)


def fence(root):
    (root / "data").mkdir(mode=0o700)
    run(
        script(Script(IS_FENCE, FENCE, 'fence "$@"'), f"{root}/data", f"{root}/data.shelf-{PLAN}", "ann@jump")
    )
    return (root / "data/member").read_text()


@pytest.mark.parametrize("version", BOTH)
def test_fence_stops_etcd_and_explains_the_way_back(tmp_path, version):
    tmp_path /= "ann's $HOME"
    create(tmp_path, f"data.shelf-{PLAN}/member/snap/db")
    text = fence(tmp_path)
    assert "ann@jump" in text and f"Its data is in {tmp_path}/data.shelf-{PLAN}/member" in text

    client, peer = (f"http://127.0.0.1:{port}" for port in free_ports(2))
    flags = [
        f"--listen-client-urls={client}",
        f"--advertise-client-urls={client}",
        f"--listen-peer-urls={peer}",
    ]
    with pytest.raises(NodeError, match="not a directory"):
        run([etcd(version), f"--data-dir={tmp_path}/data", *flags])

    run(["sh", "-ec", "\n".join(line for line in text.splitlines() if line.startswith("    "))])
    assert files_in(tmp_path) == {"data/member/snap/db"}


def test_only_a_fence_is_removed_under_the_name_member(tmp_path):
    fence(tmp_path)
    found = search(tmp_path)
    remove_files(found, run)
    assert not files_in(tmp_path)

    for name in ("data/member/snap/db", "data/member"):
        shutil.rmtree(tmp_path / "data")
        create(tmp_path, name)
        remove_files(found, run)
        assert not search(tmp_path) and files_in(tmp_path) == {name}
