"""Starts leave the administrator's files alone, and `harden` changes them after a review."""

import json
from pathlib import Path

import pytest

from tests.cli.command import Cli
from tests.labs.hosts.clusters import ASIDE, DATA, MANIFEST_FILE, LabCluster
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.opened import Answers, opened

pytestmark = pytest.mark.timeout(300)
KINDS = ("systemd", "unit", "static")
FILES = ("/etc/default/etcd", "/etc/systemd/system/kvstore.service", MANIFEST_FILE)


def command(lab: Lab, root: Path):
    """Return a function that runs etcdtui on the lab, checks its exit code and returns its output."""
    cli = Cli(root)
    cli.config(f"profiles: {{lab: {{kind: ssh, hosts: [n1, n2, n3], ssh_config: {lab.ssh_config}}}}}\n")

    def run(line: str, code: int = 0) -> str:
        done = cli(*line.split())
        print("$", line, done.returncode, done.stdout, done.stderr)
        assert done.returncode == code
        return done.stdout if "json" in line else done.stdout + done.stderr

    return run


def files(lab: Lab) -> list[str]:
    return [node.run("cat", path) for node, path in zip(lab.nodes, FILES, strict=True)]


def on_all(lab: Lab, script: str) -> list[str]:
    return [node.run("sh", "-c", script) for node in lab.nodes]


@pytest.mark.long
def test_starts_and_restarts_change_no_files(hosts: Lab, tmp_path: Path) -> None:
    LabCluster(hosts, KINDS).up()
    checksums = "find /etc -type f -exec sha256sum {} + | sort"
    before = on_all(hosts, checksums)
    with opened(hosts, tmp_path) as seen:
        seen.settled()
        seen.done("rolling-restart")
        seen.done("stop-all", override="lab")
        seen.done("start-all")
    assert on_all(hosts, checksums) == before


@pytest.mark.long
def test_harden_resolves_the_advice_and_can_be_undone(hosts: Lab, tmp_path: Path) -> None:
    LabCluster(hosts, KINDS).up()
    run, before, pids = command(hosts, tmp_path), files(hosts), on_all(hosts, "pgrep -x etcd")

    def fixes() -> list[str]:
        findings = json.loads(run("diagnose lab -o json"))
        of_lab = ("data-in-memory", "open-to-network")
        return [f["fix"] for f in findings if f["severity"] == "advice" and f["code"] not in of_lab]

    assert fixes() == ["etcdtui harden lab"]
    review = run("harden lab --yes", 6)
    assert "Ansible, kubeadm" in review and "skipped: n3" in review
    assert ["existing" in text for text in files(hosts)] == [True, True, False]
    assert on_all(hosts, "pgrep -x etcd") == pids
    (fix,) = fixes()
    run(f"{fix.removeprefix('etcdtui ')} --yes")
    assert on_all(hosts, "pgrep -x etcd")[:2] == pids[:2]
    assert fixes() == []
    assert "already hardened" in run("harden lab --yes")
    run("restart n1 lab --yes")
    run("harden lab --undo --restart --yes")
    assert files(hosts) == before


@pytest.mark.long
def test_hardened_members_do_not_start_empty(hosts: Lab, tmp_path: Path) -> None:
    LabCluster(hosts).up()
    prompter = Answers(pat="pat-secret")
    with opened(hosts, tmp_path, hosts=("pat@n1", "n2", "n3"), prompter=prompter) as seen:
        seen.settled()
        assert any(finding.code == "not-hardened" for finding in seen.session.diagnosis.run().findings)
        assert not [prompt for prompt in prompter.prompts if "sudo" in prompt]
        seen.done("harden")
    on_all(hosts, f"systemctl stop etcd; rm -r {DATA['systemd']}/member")
    assert all("exited" in text for text in on_all(hosts, "systemctl start etcd || echo exited"))


@pytest.mark.long
def test_start_refuses_a_manifest_that_forces_a_new_cluster(hosts: Lab, tmp_path: Path) -> None:
    LabCluster(hosts, KINDS).up()
    run, node = command(hosts, tmp_path), hosts["n3"]
    run("stop n3 lab --yes")
    node.run("sed", "-i", r"s/^    - etcd$/&\n    - --force-new-cluster/", ASIDE)
    manifest = node.run("cat", ASIDE)
    for start in ("start n3", "start-all"):
        assert "would split" in run(f"{start} lab --yes --override lab", 3)
    assert node.run("cat", ASIDE) == manifest
    run("replace-member n3 lab --yes")
    assert "force" not in node.run("cat", MANIFEST_FILE)


@pytest.mark.long
def test_emptied_majority_is_not_started_without_hardening(hosts: Lab, tmp_path: Path) -> None:
    """systemd has already started one empty member. A second one would complete an empty cluster."""
    cluster = LabCluster(hosts, ("unit",) * 3)
    cluster.up()
    cluster.etcdctl(hosts["n1"], "put", "kept", "yes")
    on_all(hosts, "systemctl stop kvstore")
    for node in hosts.nodes[1:]:
        node.run("rm", "-r", f"{DATA['unit']}/member")
    hosts["n2"].run("systemctl", "start", "--no-block", "kvstore")
    run = command(hosts, tmp_path)
    assert "n1" in run("start n3 lab --yes --override lab", 3)
    run("start-all lab --yes")
    assert not hosts["n3"].run("ls", DATA["unit"]).strip()
    assert "yes" in cluster.etcdctl(hosts["n2"], "get", "kept")


@pytest.mark.long
def test_lagging_member_is_not_started_next_to_an_emptied_one(hosts: Lab, tmp_path: Path) -> None:
    """Only n3 still has the write. n1 would be elected with the vote of n2, which systemd started empty."""
    cluster = LabCluster(hosts, ("unit",) * 3)
    cluster.up()
    hosts["n1"].run("systemctl", "stop", "kvstore")
    for key in ("kept", "later"):
        cluster.etcdctl(hosts["n3"], "put", key, "yes")
    on_all(hosts, "systemctl stop kvstore")
    hosts["n2"].run("sh", "-c", f"rm -r {DATA['unit']}/member; systemctl start --no-block kvstore")
    run = command(hosts, tmp_path)
    assert "lacks acknowledged writes" in run("start n1 lab --yes", 3)
    run("start-all lab --yes")
    assert "yes" in cluster.etcdctl(hosts["n1"], "get", "kept")
