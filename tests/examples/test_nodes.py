"""The examples that start, stop, upgrade, add and remove members."""

import json
from pathlib import Path

import pytest

from etcdtui.exit_codes import REFUSED
from tests.examples.judge import Judge
from tests.support.etcd import change_members, etcdctl, free_ports, joining, running
from tests.support.tools import release
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]


def test_stop_and_start(shell, prod):
    url = prod.url("n2")
    prod.etcdctl("move-leader", prod.ids()["n1"])
    shell.run("etcdtui move-leader n2 prod")
    assert prod.leader() == "n2"

    shell.run("etcdtui stop n2 prod --save stop-n2.json")
    assert not prod.is_down(url)
    shell.run("etcdtui run stop-n2.json prod")
    assert prod.is_down(url)
    shell.run("etcdtui start n2 prod")
    prod.assert_serves()

    shell.run("etcdtui kill n2 prod")
    assert prod.is_down(url)
    shell.run("etcdtui stop-all prod --waive quorum-after-loss")
    assert all(map(prod.is_down, prod.urls()))
    shell.run("etcdtui start-all prod")
    prod.assert_serves()
    assert "start-all" in shell.table("etcdtui audit --last 5")
    shell.cli.audit.unlink()
    assert "summary" in shell.table("etcdtui audit prod")


def test_restarts(shell, prod):
    before = prod.pids()
    shell.run("etcdtui restart n2 prod --yes")
    assert [name for name, pid in prod.pids().items() if pid != before[name]] == ["n2"]

    before = prod.pids()
    shell.run("etcdtui rolling-restart prod")
    assert not prod.pids().items() & before.items()
    prod.assert_serves()


@pytest.mark.long
def test_dry_runs_change_nothing(shell, prod):
    before = prod.pids(), prod.members(), prod.revision()
    for line, code in (
        ("etcdtui stop n1 prod --dry-run", 0),
        ("etcdtui stop n2 prod --dry-run", 0),
        ("etcdtui restart n2 prod --dry-run", 0),
        ("etcdtui rolling-restart prod --dry-run", 0),
        ("etcdtui stop-all prod --dry-run", REFUSED),
        ("etcdtui add-member prod --dry-run", 0),
    ):
        assert "\n1. " in shell.run(line, code)
    assert (prod.pids(), prod.members(), prod.revision()) == before

    prod.lose("n2")
    shell.run("etcdtui replace-member n2 prod --dry-run")
    assert prod.members() == before[1]


@pytest.mark.long
def test_variants_of_stop(shell, prod):
    first, second = prod.url("n1"), prod.url("n2")
    shell.run("etcdtui stop n1 prod --save plan.json")
    shell.run("etcdtui run plan.json prod")
    shell.run("etcdtui stop n2 prod --waive quorum-after-loss")
    assert prod.is_down(first) and prod.is_down(second)

    shell.run("etcdtui start n1 prod")
    assert prod.value("/kept", at=first) == "yes"
    shell.run("etcdtui stop-all prod --override prod")
    assert all(map(prod.is_down, prod.urls()))


def test_membership(shell, prod):
    before = prod.ids()
    prod.lose("n3")
    shell.run("etcdtui replace-member n3 prod")
    assert prod.ids()["n3"] != before["n3"]
    prod.assert_serves()

    shell.run("etcdtui add-member prod")
    prod.assert_serves(4)
    shell.run("etcdtui remove-member n3 prod")
    assert sorted(prod.members()) == ["n1", "n2", "n4"]


@pytest.mark.long
def test_scale_to_five(shell, prod):
    shell.run("etcdtui scale 5 prod")
    prod.assert_serves(5)


def test_learner(shell, tmp_path):
    with running(tmp_path / "cluster", 1) as cluster:
        voters = cluster.urls
        prod = Judge(etcdctl, lambda: voters)
        shell.configure(prod={"kind": "endpoints", "endpoints": voters})
        learner = joining(cluster, "m5")
        cluster.change("add", "m5", "--learner", f"--peer-urls={learner.peer_url}")
        learner.start()
        wait_until(lambda: "m5" in prod.members(), "m5 has joined")

        shell.run("etcdtui promote m5 prod")
        prod.assert_serves(2, kept="")


def test_peer_urls(shell, prod):
    (url,) = prod.members()["n3"]["peerURLs"]
    (unused,) = free_ports(1)
    wrong = f"--peer-urls={url},http://127.0.0.1:{unused}"
    change_members(lambda *words: etcdctl(prod.urls(), *words), "update", prod.ids()["n3"], wrong)

    shell.replacements["https://10.0.0.3:2380"] = url
    shell.run("etcdtui update-peer-urls n3 https://10.0.0.3:2380 prod")
    assert prod.members()["n3"]["peerURLs"] == [url]
    prod.assert_serves()


def test_upgrade_and_downgrade(shell, local):
    shell.replacements = {"3.5.32": release("3.5"), "3.6.17": release("3.6")}
    prod = local(version="3.5")

    shell.run("etcdtui upgrade 3.6.17 prod")
    assert prod.versions() == {release("3.6")}
    shell.run("etcdtui downgrade 3.5.32 prod")
    assert prod.versions() == {release("3.5")}
    prod.assert_serves()


@pytest.mark.long
def test_upgrade_with_a_dry_run(shell, local):
    shell.replacements = {"3.6.17": release("3.6"), "3.7.4": release("3.7")}
    prod = local(version="3.5")

    shell.run("etcdtui upgrade 3.6.17 prod --dry-run")
    assert prod.versions() == {release("3.5")}
    shell.run("etcdtui upgrade 3.6.17 prod")
    shell.run("etcdtui upgrade 3.7.4 prod --dry-run")
    assert prod.versions() == {release("3.6")}
    shell.run("etcdtui upgrade 3.7.4 prod")
    assert prod.versions() == {release("3.7")}
    prod.assert_serves()


def test_settings(shell, local):
    prod = local(version="3.6", options=["--snapshot-count=5000"])
    shell.run("etcdtui settings set quota-backend-bytes=8GiB auto-compaction-retention=1h prod")
    assert {prod.status(name)["dbSizeQuota"] for name in prod.members()} == {8 << 30}

    shell.run("etcdtui settings unset snapshot-count prod")
    for pid in prod.pids().values():
        assert "snapshot-count" not in Path(f"/proc/{pid}/cmdline").read_text()
    assert str(8 << 30) in shell.table("etcdtui settings prod")
    shown = json.loads(shell.run("etcdtui settings show prod -o json"))
    assert shown["members"]["n1"]["auto-compaction-retention"]["value"] == "1h"
    prod.assert_serves()
