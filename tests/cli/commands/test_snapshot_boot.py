"""`snapshot verify --boot` with real etcd, on this machine and on a host."""

import hashlib
import json
import os
import shutil
import signal
import subprocess
import sys
from pathlib import Path
from unittest.mock import patch

import pyrage
import pytest

from etcdtui.ops.shared.backups import boot
from tests.cli.command import Cli, one_line
from tests.released.hosts import ADDRESSES, NAMESPACES, isolated
from tests.support.etcd import etcdctl, raise_alarm, running
from tests.support.sshd import programs
from tests.support.tools import CURRENT, OLD, etcd
from tests.support.waiting import wait_until

LEASE_TTL = b"\x10\xd1\xdf\x04"
"""The field of a lease of 77777 seconds."""


def with_own_cache(root, version=CURRENT):
    """Return a command whose cache has only this version of etcd."""
    (root / "cache/etcdtui/etcd").mkdir(parents=True)
    (root / "cache/etcdtui/etcd/release").symlink_to(etcd(version).parent)
    return Cli(root, {"XDG_CACHE_HOME": str(root / "cache")}, apart=False)


def work_directories(root):
    return list(root.glob("**/etcdtui-replay-*"))


def save(cli, *target):
    return Path(cli.json("snapshot", "save", *target, f"--directory={cli.root}/saved", "-o", "json")["file"])


def altered(file, name, old, new):
    """Return a copy with a valid checksum and record, as from a member whose disk has changed a page."""
    database = file.read_bytes()[:-32]
    assert old in database
    database = database.replace(old, new)
    digest = hashlib.sha256(database)
    copy = file.with_name(name)
    copy.write_bytes(database + digest.digest())
    record = json.loads(Path(f"{file}.json").read_text()) | {"sha256": digest.hexdigest()}
    Path(f"{copy}.json").write_text(json.dumps(record))
    return copy


@pytest.fixture(scope="module")
def saved(tmp_path_factory):
    root = tmp_path_factory.mktemp("boot")
    cli = with_own_cache(root)
    with running(root / "cluster", 1) as cluster:
        urls = cluster.urls
        etcdctl(urls, "lease", "grant", "77777")
        for name in "abc":
            etcdctl(urls, "put", name, f"value-of-{name}")
        return cli, save(cli, "--endpoints", urls[0])


def test_snapshot_boots_and_matches_its_record(saved):
    cli, file = saved
    done = cli("snapshot", "verify", str(file), "--boot", "-o", "json", ETCD_NAME="x", ETCDCTL_USER="x:y")
    assert done.returncode == 0, done.stderr
    proof = json.loads(done.stdout)["boot"]
    assert (proof["where"], proof["keys"], proof["compared"]) == ("this machine", 3, ["keys", "hash"])
    assert not work_directories(cli.root)


@pytest.mark.parametrize(
    ("old", "new", "reason"),
    [
        (b"value-of-b", b"value-of-X", "serves keys with the hash"),
        (LEASE_TTL, b"\x17\xd1\xdf\x04", "etcd exits"),
    ],
    ids=["value", "lease"],
)
def test_damage_that_the_checksum_covers_fails_only_the_boot(saved, old, new, reason):
    cli, file = saved
    copy = str(altered(file, f"{len(old)}.db", old, new))
    assert cli("snapshot", "verify", copy).returncode == 0
    done = cli("snapshot", "verify", copy, "--boot")
    assert done.returncode == 1
    assert reason in one_line(done)
    assert not work_directories(cli.root)


def test_missing_etcd_or_space_is_not_blamed_on_the_snapshot(saved):
    cli, file = saved
    with patch.object(boot, "find_releases", lambda _: ()):
        done = cli("snapshot", "verify", str(file), "--boot")
    assert done.returncode == 2
    assert f"has no etcd {CURRENT}" in one_line(done)

    with patch("etcdtui.providers.offline.boot.WAL_SEGMENT_BYTES", 1 << 50):
        done = cli("snapshot", "verify", str(file), "--boot")
    assert done.returncode == 2
    assert "MB free" in one_line(done)


@pytest.mark.slow
@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGKILL])
def test_nothing_is_left_after_a_signal(saved, tmp_path, number):
    """This etcdctl never answers, so the signal comes while etcd serves."""
    _, file = saved
    release = tmp_path / "cache/etcdtui/etcd/release"
    release.mkdir(parents=True)
    shutil.copy(etcd(), release)
    (release / "etcdutl").symlink_to(etcd(tool="etcdutl"))
    (release / "etcdctl").write_text("#!/bin/sh\necho $$ >asked\nexec sleep 600\n")
    (release / "etcdctl").chmod(0o755)
    environ = Cli(tmp_path).environ(XDG_CACHE_HOME=str(tmp_path / "cache"), PATH=os.defpath)

    def users_of(directory):
        links = (path / "cwd" for path in Path("/proc").glob("[0-9]*"))
        return [link for link in links if os.path.realpath(link, strict=False).startswith(str(directory))]

    argv = [sys.executable, "-m", "etcdtui", "snapshot", "verify", str(file), "--boot"]
    with subprocess.Popen(argv, env=environ, start_new_session=True, stderr=subprocess.DEVNULL) as process:
        wait_until(lambda: list(tmp_path.glob("**/asked")), "etcd serves", 120)
        (work,) = work_directories(tmp_path)
        assert work.stat().st_mode & 0o777 == 0o700
        sockets = subprocess.run(["ss", "-Hanptu"], capture_output=True, text=True, check=True).stdout
        pids = [link.parent.name for link in users_of(work)]
        assert pids and not any(f"pid={pid}," in sockets for pid in pids)
        os.killpg(process.pid, number)
    wait_until(lambda: not work.exists() and not users_of(work), "the temporary etcd is gone")


@pytest.mark.parametrize(
    "version",
    [
        pytest.param(version, marks=pytest.mark.slow if version == CURRENT else pytest.mark.long)
        for version in ("3.4", "3.5", "3.6", "3.7")
    ],
)
def test_encrypted_snapshot_with_users_an_alarm_and_a_compaction(tmp_path, version):
    cli = with_own_cache(tmp_path, version)
    identity = pyrage.x25519.Identity.generate()
    (tmp_path / "key").write_text(str(identity))
    with running(tmp_path / "cluster", 1, version) as cluster:
        urls = cluster.urls

        def ctl(*args):
            return etcdctl(urls, *args, version=version)

        for name in "abc":
            ctl("put", name, "value")
        ctl("compact", "3")
        ctl("put", "short", "lived", f"--lease={ctl('lease', 'grant', '600').split()[1]}")
        member = json.loads(ctl("member", "list", "-w", "json"))["members"][0]["ID"]
        ctl("user", "add", "root:secret")
        ctl("user", "grant-role", "root", "root")
        raise_alarm(urls[0], member, "NOSPACE")
        ctl("auth", "enable")
        file = save(cli, "--endpoints", urls[0], "--user=root:secret", f"--recipient={identity.to_public()}")

    done = cli("snapshot", "verify", str(file), "--boot", f"--identity={tmp_path}/key")
    assert done.returncode == 0, done.stderr
    assert f"into a temporary etcd {version}." in done.stdout
    assert "4 keys at revision 5; their number and hash match" in done.stdout
    assert not list((tmp_path / "cache").glob("**/*.db"))


@pytest.mark.slow
def test_host_of_the_snapshots_cluster_boots_it_if_this_machine_cannot():
    programs()
    etcd(OLD)
    if subprocess.call([*NAMESPACES, "true"]):
        pytest.skip("this account cannot create namespaces")
    isolated(boot_on_a_host)


def boot_on_a_host(hosts):
    hosts.start()
    etcdctl([f"http://{ADDRESSES[0]}:2379"], "put", "a", "value-of-a", version=OLD)
    cli = Cli(hosts.root, {"ETCDTUI_CONFIG": f"{hosts.root}/addresses.yaml"}, apart=False)
    file = save(cli, "prod")
    before = set(Path("/var/tmp").glob("etcdtui-replay-*"))

    with patch.object(boot, "find_releases", lambda _: ()):
        done = cli("snapshot", "verify", str(file), "--boot", "-o", "json")
        damaged = cli("snapshot", "verify", str(altered(file, "x.db", b"-of-a", b"-of-X")), "prod", "--boot")
    assert done.returncode == 0, done.stderr
    proof = json.loads(done.stdout)["boot"]
    assert proof["where"] in (*ADDRESSES[:2], "n1", "n2"), "the leader is spared"
    assert proof["compared"] == ["keys", "hash"]
    assert damaged.returncode == 1, damaged.stderr
    assert set(Path("/var/tmp").glob("etcdtui-replay-*")) <= before
