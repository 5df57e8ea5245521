"""Incidents on real members: the first finding names the cause, and a healthy cluster has none."""

from __future__ import annotations

import json
import os
import shutil
import signal
import subprocess
from pathlib import Path
from typing import Any

import pytest

from etcdtui.exit_codes import WARNINGS
from tests.cli.command import Cli
from tests.providers.local.support import wait_until
from tests.support.etcd import EtcdCluster, change_members, etcdctl, freeze, make_cluster, running
from tests.support.pki import make_pki
from tests.support.tools import missing
from tests.support.writer import Writer

pytestmark = pytest.mark.usefixtures("patched_etcd")


def diagnosed(cli: Cli, *target: str) -> tuple[int, list[dict[str, Any]]]:
    done = cli("diagnose", "--watch", "0.6s", *target, "-o", "json")
    # 5: nobody leads for a moment, as on a busy machine.
    assert done.returncode in (0, 1, 5, WARNINGS), done
    return done.returncode, json.loads(done.stdout) if done.returncode else []


def urls(cluster: EtcdCluster) -> tuple[str, str]:
    return "--endpoints", ",".join(cluster.urls)


@pytest.mark.slow
def test_a_healthy_cluster_under_load_has_no_findings(cli: Cli, tmp_path: Path) -> None:
    with running(tmp_path / "c") as cluster:
        cluster.wait_healthy()
        with Writer(cluster.urls, pause=0):
            done = cli.process("diagnose", *urls(cluster))
    assert (done.returncode, done.stdout) == (0, "nothing is wrong: 3 endpoints checked\n")


@pytest.mark.long
def test_a_slow_disk(cli: Cli, tmp_path: Path) -> None:
    """The kernel reports each write to the disk later than it was done."""
    strace = shutil.which("strace") or missing("strace", "apt-get install strace")
    with running(tmp_path / "c") as cluster:
        cluster.wait_healthy()
        leader = cluster.leader()  # its own disk would hold up the writer
        follower = next(proc for proc in cluster.procs if proc is not leader)
        delay = "inject=fdatasync:delay_exit=700000"
        argv = [strace, "-f", "-q", "-o", os.devnull, "-p", str(follower.pid), "-e", delay]
        with Writer(cluster.urls) as writer, subprocess.Popen(argv) as slow:
            writer.wait_for(100)
            code, found = diagnosed(cli, *urls(cluster), "--watch", "4s")
            slow.terminate()
    assert code == 1
    assert found[0]["check"] == "disk latency"
    assert f"{follower.name} has a slow disk" in found[0]["message"]


def test_a_frozen_member(demo: Cli) -> None:
    pid = next(row["pid"] for row in demo.json("status", "demo", "-o", "json") if row["name"] == "n2")
    freeze(pid)
    try:
        code, found = diagnosed(demo, "demo")
    finally:
        os.kill(pid, signal.SIGCONT)
    assert code == WARNINGS
    assert found[0]["check"] == "members"
    assert f"n2 is frozen: pid {pid} is stopped by a signal" in found[0]["message"]


def test_a_full_database(cli: Cli, tmp_path: Path) -> None:
    with running(tmp_path / "c", 1, extra=["--quota-backend-bytes=1000000"]) as cluster:
        cluster.wait_healthy()
        for number in range(30):
            try:
                cluster.etcdctl("put", f"key-{number}", "x" * 100_000)
            except subprocess.CalledProcessError as error:
                assert "space exceeded" in error.stderr
                break
        code, found = diagnosed(cli, *urls(cluster))
        assert code == 1
        assert (found[0]["check"], found[0]["remedy"]) == ("alarms", "free-space")
        for number in range(30):
            cluster.etcdctl("del", f"key-{number}")
        # The only member does not answer while its file is rewritten.
        name = cluster.urls[0].removeprefix("http://")
        assert cli("free-space", *urls(cluster), "--yes", "--override", name).returncode == 0
        assert diagnosed(cli, *urls(cluster)) == (0, [])


def test_a_member_that_was_removed(demo: Cli) -> None:
    rows = demo.json("status", "demo", "-o", "json")
    lost = next(row for row in rows if not row["is_leader"])
    others = [row["endpoint"] for row in rows if row is not lost]
    change_members(lambda *args: etcdctl(others, *args), "remove", lost["id"])
    found: list[dict[str, Any]] = []

    def told() -> bool:
        found[:] = diagnosed(demo, "demo")[1]
        return bool(found[0]["check"] == "removed member")

    wait_until(told, "the reason of its end is told", 60)
    assert found[0]["remedy"] == "replace-member"


def test_damaged_data(demo: Cli) -> None:
    assert demo("stop", "n2", "demo", "--yes").returncode == 0
    log = next((demo.demo / "n2" / "member" / "wal").glob("*.wal"))
    data = bytearray(log.read_bytes())
    data[200:260] = bytes(60)
    log.write_bytes(data)
    # The console knows that older data came back; whoever starts it all the same sees why it ended.
    assert demo("start", "n2", "demo", "--yes").returncode == 3
    demo("start", "n2", "demo", "--yes", "--override", "demo")
    _, found = diagnosed(demo, "demo")
    assert found[0]["check"] == "damaged data", found
    assert "n2" in found[0]["message"]


def test_a_member_whose_disk_was_emptied(demo: Cli) -> None:
    assert demo("stop", "n2", "demo", "--yes").returncode == 0
    shutil.rmtree(demo.root / "data" / "etcdtui" / "demo" / "n2")
    _, found = diagnosed(demo, "demo")
    assert (found[0]["check"], found[0]["remedy"]) == ("lost data", "replace-member")
    assert not [each for each in found if each["remedy"] == "start-node"]


def test_a_member_with_other_data(cli: Cli, tmp_path: Path) -> None:
    """As a disk that changes a byte: etcd's database has no checksums for values."""
    with running(tmp_path / "c") as cluster:
        cluster.wait_healthy()
        cluster.etcdctl("put", "key", "a value that every member has")
        assert cli("diagnose", *urls(cluster), "--data").returncode == 0
        cluster.etcdctl("put", "other", "to have the first one written to the database")
        cluster.etcdctl("snapshot", "save", str(tmp_path / "s.db"), endpoints=[cluster.urls[1]])
        odd = cluster.procs[1]
        odd.kill()
        database = odd.data_dir / "member" / "snap" / "db"
        data = database.read_bytes()
        assert b"a value that every" in data
        database.write_bytes(data.replace(b"a value that every", b"a value that never"))
        odd.start()
        cluster.wait_healthy()
        _, found = diagnosed(cli, *urls(cluster), "--data")
    assert (found[0]["check"], found[0]["remedy"]) == ("data", "replace-member")
    assert found[0]["message"].startswith("n2 holds other data than the others")


def test_certificates_that_expire_soon(cli: Cli, tmp_path: Path) -> None:
    pki = make_pki(tmp_path / "pki", days=3)
    with running(tmp_path / "c", tls=pki) as cluster:
        cluster.wait_healthy()
        files = ("--cacert", str(pki.ca), "--cert", str(pki.client_cert), "--key", str(pki.client_key))
        code, found = diagnosed(cli, *urls(cluster), *files)
    assert code == WARNINGS
    assert {each["check"] for each in found} == {"certificates"}
    told = [each["message"] for each in found]
    assert "the client certificate of this console expires in 2d23h" in told
    assert "the certificate of n1 expires in 2d23h" in told
    assert len(told) == 4


def test_the_certificates_of_peer_ports(cli: Cli, tmp_path: Path) -> None:
    pki = make_pki(tmp_path / "pki", days=3)
    tls = [f"--peer-cert-file={pki.server_cert}", f"--peer-key-file={pki.server_key}",
           f"--peer-trusted-ca-file={pki.ca}", "--peer-client-cert-auth"]  # fmt: skip
    cluster = make_cluster(tmp_path / "c", 1, extra=tls)
    (member,) = cluster.procs
    member.argv = [
        word.replace(member.peer_url, member.peer_url.replace("http", "https")) for word in member.argv
    ]
    try:
        cluster.start()
        cluster.wait_healthy()
        _, found = diagnosed(cli, *urls(cluster))
    finally:
        cluster.close()
    assert [each["message"] for each in found] == ["the peer certificate of n1 expires in 2d23h"]


def test_a_learner_that_blocks(cli: Cli, tmp_path: Path) -> None:
    with running(tmp_path / "c") as cluster:
        cluster.wait_healthy()
        cluster.change("add", "n4", "--learner", "--peer-urls=http://127.0.0.1:1")
        _, found = diagnosed(cli, *urls(cluster))
    assert {each["check"] for each in found} <= {"members", "learners"}
    assert "never started" in found[0]["message"]


@pytest.mark.parametrize("text", ["-1s", "soon"])
def test_a_wrong_duration_is_named(cli: Cli, text: str) -> None:
    done = cli("diagnose", "--endpoints", "http://127.0.0.1:1", f"--watch={text}")
    assert (done.returncode, "expected a duration" in done.stderr) == (2, True)
