"""More incidents on real members: the first finding names the cause, and its remedy mends it."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from etcdtui.exit_codes import FAILED
from etcdtui.model.findings import metrics as metric_findings
from tests.cli.command import Cli
from tests.cli.test_diagnose import diagnosed, urls
from tests.providers.local.support import wait_until
from tests.support.etcd import Proc, etcdctl, free_ports, make_cluster, running
from tests.support.links import Links, linked
from tests.support.pki import make_pki
from tests.support.tools import etcd, missing
from tests.support.writer import Writer

pytestmark = pytest.mark.usefixtures("patched_etcd")


@pytest.fixture(autouse=True)
def impatient(monkeypatch: pytest.MonkeyPatch) -> None:
    """Do not wait for members that have just started to be connected: here they are."""
    monkeypatch.setattr(metric_findings, "SETTLED", 0.0)


def cut_until_first(cli: Cli, links: Links, message: str, *, leading: bool) -> str:
    """Keep two members from reaching each other until diagnose says so first; return the finding's check.

    Args:
        message: how the finding begins; END stands for the name of either member.
        leading: whether one of them is the leader. When another is elected, two others are chosen.
    """
    cluster, ends, checks = links.cluster, list[Proc](), set[str]()

    def first() -> bool:
        leader = cluster.leader()
        if not ends or (leader in ends) is not leading:
            links.mend()
            one, other = (proc for proc in cluster.procs if proc is not leader)
            ends[:] = leader if leading else one, other
            links.cut(*ends)
        code, found = diagnosed(cli, *urls(cluster))
        pattern = message.replace("END", f"({'|'.join(proc.name for proc in ends)})")
        if code != FAILED or not re.match(pattern, found[0]["message"]):
            return False
        checks.add(found[0]["check"])
        return True

    wait_until(first, f"{message!r} is the first finding", 30)
    return checks.pop()


def test_two_followers_that_do_not_reach_each_other(cli: Cli, tmp_path: Path) -> None:
    """The cluster works, and has lost its tolerance for the end of the leader."""
    with linked(tmp_path / "c") as links:
        said = "END is not connected to END, though both respond"
        assert cut_until_first(cli, links, said, leading=False) == "network"
        links.mend()
        wait_until(lambda: not diagnosed(cli, *urls(links.cluster))[0], "nothing is wrong any more", 30)


def test_a_follower_that_does_not_reach_the_leader(cli: Cli, tmp_path: Path) -> None:
    with linked(tmp_path / "c") as links:
        cut_until_first(cli, links, "END cut off from the leader", leading=True)


def test_a_restore_that_turned_time_back(cli: Cli, tmp_path: Path) -> None:
    """With a revision as high as that of before nobody who watches the cluster misses anything."""
    saved = tmp_path / "saved.db"
    with running(tmp_path / "c", 1) as cluster:
        (member,) = cluster.procs
        cluster.etcdctl("put", "key", "value")
        cluster.etcdctl("snapshot", "save", str(saved))
        for number in range(20):
            cluster.etcdctl("put", "key", f"{number}")
        assert diagnosed(cli, *urls(cluster)) == (0, [])

        def restore(*more: str) -> None:
            member.kill()
            member.data_dir.rename(member.data_dir.with_name(f"old{len(more)}"))
            flags = (
                "--name",
                "--initial-cluster",
                "--initial-cluster-token",
                "--initial-advertise-peer-urls",
            )
            given = [word for flag in flags for word in (flag, member.argv[member.argv.index(flag) + 1])]
            command = [str(etcd(tool="etcdutl")), "snapshot", "restore", str(saved), *given, *more]
            subprocess.run([*command, "--data-dir", str(member.data_dir)], check=True, capture_output=True)
            member.start()
            cluster.wait_healthy()

        restore()
        code, found = diagnosed(cli, *urls(cluster))
        assert (code, found[0]["check"]) == (6, "restored data")
        assert "the revision is 2, and was 22" in found[0]["message"]
        restore("--bump-revision", "1000", "--mark-compacted")
        assert diagnosed(cli, *urls(cluster)) == (0, [])


def test_a_flood_of_keys_below_one_prefix(cli: Cli, tmp_path: Path) -> None:
    """Whether it is a finding depends on how fast the machine writes."""
    with running(tmp_path / "c", 1) as cluster, Writer(cluster.urls, pause=0):
        done = cli("diagnose", *urls(cluster), "--watch", "0.6s", "--writes", "1s", "-o", "json")
    found = json.loads(done.stdout)
    assert [each["check"] for each in found] == ["writes"]
    assert "100 % are below writer/, " in found[0]["message"]


def test_a_certificate_that_has_expired(cli: Cli, tmp_path: Path) -> None:
    pki = make_pki(tmp_path / "pki", days=-0.02)
    cluster = make_cluster(tmp_path / "c", 1, tls=pki)
    files = ("--cacert", str(pki.ca), "--cert", str(pki.client_cert), "--key", str(pki.client_key))
    try:
        cluster.start()
        wait_until(lambda: b"ready to serve" in cluster.procs[0].log.read_bytes(), "it serves")
        done = cli("diagnose", *urls(cluster), *files, "-o", "json")
    finally:
        cluster.close()
    found = json.loads(done.stdout)
    assert (found[0]["severity"], found[0]["check"]) == ("critical", "certificates")


def test_most_members_are_gone(cli: Cli, tmp_path: Path) -> None:
    with running(tmp_path / "c") as cluster:
        for proc in cluster.procs[1:]:
            proc.kill()
        done = cli("diagnose", *urls(cluster), "-o", "json")
        found = json.loads(done.stdout)
        assert done.returncode == 5
        assert (found[0]["severity"], found[0]["check"]) == ("critical", "quorum")
        for proc in cluster.procs[1:]:
            proc.start()
        cluster.wait_healthy()
        wait_until(lambda: diagnosed(cli, *urls(cluster)) == (0, []), "nothing is wrong any more", 30)


def test_a_disk_without_space(demo: Cli) -> None:
    """The kernel cannot write what a follower has put into its log."""
    strace = shutil.which("strace") or missing("strace", "apt-get install strace")
    rows = demo.json("status", "demo", "-o", "json")
    follower = next(row for row in rows if not row["is_leader"])
    refuse = "inject=fdatasync:error=ENOSPC"
    argv = [strace, "-f", "-q", "-o", os.devnull, "-p", str(follower["pid"]), "-e", refuse]
    with subprocess.Popen(argv) as full:
        leader = next(row for row in rows if row["is_leader"])

        def ended() -> bool:
            # strace may not be there yet at the first write.
            etcdctl([leader["endpoint"]], "put", "key", "value")
            return full.poll() is not None

        wait_until(ended, "the follower ends", 30)
    code, found = diagnosed(demo, "demo")
    assert (code, found[0]["check"]) == (1, "disk space")
    assert follower["name"] in found[0]["message"]
    assert demo("start", follower["name"], "demo", "--yes").returncode == 0
    wait_until(lambda: diagnosed(demo, "demo") == (0, []), "nothing is wrong any more", 30)


@pytest.mark.slow
def test_a_member_whose_address_has_changed(demo: Cli) -> None:
    """Its peers still look for it where the member list says, as after a new lease of a machine's address."""
    assert demo("stop", "n2", "demo", "--yes").returncode == 0
    file = demo.demo / "cluster.json"
    known = json.loads(file.read_text())
    old, new = known["nodes"][1]["peer_url"], f"http://127.0.0.1:{free_ports(1)[0]}"
    known["nodes"][1]["peer_url"] = new
    file.write_text(json.dumps(known))
    demo("start", "n2", "demo", "--yes")
    code, found = diagnosed(demo, "demo")
    assert (code, found[0]["check"], found[0]["remedy"]) == (1, "peer URLs", "update-peer-urls"), found
    assert found[0]["message"] == f"n2 has moved to {new}, and the member list has {old}"
    done = demo("update-peer-urls", "n2", new, "demo", "--yes")
    assert done.returncode == 0, done
    wait_until(lambda: diagnosed(demo, "demo") == (0, []), "nothing is wrong any more", 30)
