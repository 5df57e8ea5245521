"""Restore, salvage and recover-quorum on real control planes."""

import json
import re
import signal
import subprocess
import sys

from tests.labs.kubeadm.availability import READ, watched
from tests.labs.kubeadm.cluster import ADMIN, IGNORED
from tests.labs.kubeadm.commands import sizes
from tests.labs.kubeadm.working import YES, assert_controllers_work, assert_serves

COMPONENTS = "kube-apiserver|kube-controller|kube-scheduler|kubelet"


def assert_archived(cluster, output, names):
    archives = dict(re.findall(r"^  the old data of (\S+) is archived in (\S+)$", output, re.MULTILINE))
    assert sorted(archives) == names
    for name, path in archives.items():
        cluster[name].run("test", "-s", f"{path}/member/snap/db")


def processes(cluster):
    return {(node.name, pid) for node in cluster.nodes for pid in node.run("pgrep", "-x", COMPONENTS).split()}


@sizes(1, 3, in_ci=True)
def test_api_servers_serve_the_restored_state(cluster, cli, tmp_path):
    first, file = cluster["n1"], str(tmp_path / "saved.db")
    cluster.kubectl(first, "create", "configmap", "before")
    cluster.etcdctl(first, "snapshot", "save", file)
    cluster.kubectl(first, "delete", "configmap", "before")
    cluster.kubectl(first, "create", "configmap", "after")
    old = processes(cluster)
    with watched(cluster, READ, timeout=1) as api:
        output = cli.done("restore", file, *YES)
    print(f"API outage: {api.outage:.1f} s")
    assert_serves(cluster, {"before"})
    assert not old & processes(cluster)
    assert_archived(cluster, output, [node.name for node in cluster.nodes])
    assert_controllers_work(cluster, first)


@sizes(1)
def test_undo_of_a_cancelled_restore_with_anonymous_auth_disabled(cluster, cli, tmp_path):
    """The revision goes back, which an API server's cache cannot follow."""
    node, file = cluster["n1"], str(tmp_path / "saved.db")
    cluster.etcdctl(node, "snapshot", "save", file)
    cluster.kubectl(node, "create", "configmap", "after")

    def disable_anonymous_auth(root):
        manifest, command = root / "etc/kubernetes/manifests/kube-apiserver.yaml", "    - kube-apiserver\n"
        manifest.write_text(manifest.read_text().replace(command, f"{command}    - --anonymous-auth=false\n"))

    cluster.reboot(node, disable_anonymous_auth)
    cluster.wait_ready()
    assert "--anonymous-auth=false" in node.run("pgrep", "-ax", "kube-apiserver")
    steps = json.loads(cli("restore", file, *YES, "--dry-run", "-o", "json").stdout)["plan"]["steps"]
    start = [step["verb"] for step in steps].index("node.start") + 1
    with subprocess.Popen(
        [sys.executable, "-m", "etcdtui", "restore", file, *YES], env=cli.environ(), text=True,
        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
    ) as restore:  # fmt: skip
        plan_id = next(match[1] for line in restore.stdout if (match := re.search(r"shelf-(\w+)", line)))
        # An earlier signal would make the restore go back by itself.
        assert any(f"[{start}/" in line and "run:" in line for line in restore.stdout)
        restore.send_signal(signal.SIGINT)
        assert "cancelled: too late to go back" in restore.stdout.read()
    cluster.wait_ready()
    assert_serves(cluster, set())
    assert "kube-apiserver on n1 is ready" in cli.done("undo", plan_id, *YES, "--accept-data-loss")
    assert_serves(cluster, {"after"})


@sizes(1, 3)
def test_salvage_after_a_power_cut(cluster, cli):
    def destroy_meta_pages(root):
        with (root / "var/lib/etcd/member/snap/db").open("r+b") as database:
            database.write(bytes(8192))

    cluster.kubectl(cluster["n1"], "create", "configmap", "acknowledged")
    cluster.on_all(lambda node: cluster.reboot(node, destroy_meta_pages))
    output = cli.done("salvage", "n1", *YES, "--accept-data-loss")
    assert_serves(cluster, {"acknowledged"})
    assert_archived(cluster, output, [node.name for node in cluster.nodes])

    cli.done("cleanup", *YES, "--remove=archive,unneeded", "--accept-data-loss")
    for node in cluster.nodes:
        assert not node.run("find", "/var/lib", "-maxdepth", "2", "-name", "*shelf-*")
    assert_controllers_work(cluster, cluster["n1"])


@sizes(3)
def test_printed_commands_lead_from_a_recovered_quorum_to_three_control_planes(cluster, cli):
    """n2 has lost its data, and n3 is powered off."""
    survivor, wiped, off = cluster.nodes
    cluster.kubectl(survivor, "create", "configmap", "acknowledged")
    off.power(False)
    wiped.run("sh", "-c", "rm -r /var/lib/etcd/member; pkill -KILL -x etcd")
    output = cli.done("recover-quorum", *YES)
    assert_serves(cluster, {"acknowledged"}, survivor)

    scale, delete, print_join, reset, _ = re.findall(r"`(.*?)`", output.partition("\nsummary: ")[2])
    cli.done(*scale.split()[1:], "--yes")
    assert_serves(cluster, {"acknowledged"}, survivor, wiped)
    survivor.run("env", f"KUBECONFIG={ADMIN}", "sh", "-c", delete)
    join = survivor.run("sh", "-c", print_join, timeout=120)
    off.power(True)
    cluster.lab.wait_ssh(off.name)
    off.run(*reset.split(), stdin="y\n", timeout=400)
    off.run(*join.split(), IGNORED, timeout=400)
    cluster.wait_ready()
    assert_serves(cluster, {"acknowledged"})
    assert cluster.etcdctl(survivor, "member", "list").count(", started, ") == 3
