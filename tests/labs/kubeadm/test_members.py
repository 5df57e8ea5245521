"""Changes members and their addresses. kubeadm must still be able to manage the control planes."""

import contextlib
import ctypes
import json
import os
import re
import shutil
import struct
from dataclasses import replace

import pytest

from tests.labs.hosts.opened import opened
from tests.labs.kubeadm.build import COMPONENTS, VERSION
from tests.labs.kubeadm.cluster import ADMIN, IGNORED, MANIFEST
from tests.labs.kubeadm.commands import sizes
from tests.labs.kubeadm.working import YES, assert_controllers_work, assert_serves
from tests.support.waiting import wait_until

IN_MOVED_TO, IN_CREATE = 0x80, 0x100


@contextlib.contextmanager
def no_stray_manifests(node):
    """Assert that etcd's manifest is written, and that the kubelet never sees a file with another name."""
    libc, names = ctypes.CDLL(None), set()
    with os.fdopen(libc.inotify_init1(os.O_NONBLOCK), "rb") as events:
        directory = bytes(node.root / "etc/kubernetes/manifests")
        libc.inotify_add_watch(events.fileno(), directory, IN_MOVED_TO | IN_CREATE)
        yield
        while header := events.read(16):
            names.add(events.read(struct.unpack("4I", header)[3]).rstrip(b"\0").decode())
    others = {f"{component}.yaml" for component in COMPONENTS}
    assert {name for name in names - others if not name.startswith(".")} == {"etcd.yaml"}


def as_root(node, command):
    print(f"{node.name}# {command}", flush=True)
    return node.run("env", f"KUBECONFIG={ADMIN}", "sh", "-c", command, stdin="y\n", timeout=400)


def tasks(output):
    return output.partition("\nsummary: ")[2]


def assert_pod_is_ready(cluster, node, name, containing):
    """Wait until the kubelet's probes succeed for the pod whose specification contains a text."""

    def is_ready():
        with contextlib.suppress(RuntimeError, KeyError):
            pod = json.loads(
                cluster.kubectl(node, "get", "pod", "-nkube-system", f"{name}-{node.name}", "-ojson")
            )
            return containing in str(pod["spec"]) and pod["status"]["containerStatuses"][0]["ready"]

    wait_until(is_ready, timeout=150, pause=2)


def damage_database(root):
    with (root / "var/lib/etcd/member/snap/db").open("r+b") as database:
        database.write(bytes(8192))


def voters(cluster):
    members = [line.split(", ") for line in cluster.etcdctl(cluster["n1"], "member", "list").splitlines()]
    return sorted(member[2] for member in members if member[-1] == "false")


@sizes(1)
def test_probes_follow_and_kubeadm_upgrades_after_settings_harden_and_restore(cluster, cli, tmp_path):
    node, file = cluster["n1"], str(tmp_path / "saved.db")
    refused = cli("settings", "unset", "listen-metrics-urls", *YES)
    assert refused.returncode == 3 and "its probes use http://127.0.0.1:2381" in refused.stderr
    cluster.kubectl(node, "create", "configmap", "kept")
    with no_stray_manifests(node):
        cli.done("settings", "set", f"listen-metrics-urls=http://{node.address}:2391", *YES)
        assert_pod_is_ready(cluster, node, "etcd", "2391")
        cli.done("harden", "--restart", *YES)
        cluster.etcdctl(node, "snapshot", "save", file)
        cli.done("restore", file, *YES)
    # The lab has no pod network and no CoreDNS.
    ignored = f"{IGNORED},CreateJob,CoreDNSUnsupportedPlugins,CoreDNSMigration"
    as_root(node, f"kubeadm upgrade apply v{VERSION} --yes --certificate-renewal=false {ignored}")
    assert "2391" not in node.run("cat", MANIFEST)
    cluster.wait_ready()
    assert_serves(cluster, {"kept"})
    as_root(node, "kubeadm reset")
    assert node.run("find", "/etc/kubernetes/manifests", "/var/lib/etcd", "-mindepth", "1") == ""


@sizes(1)
def test_only_member_cannot_be_replaced(cluster, cli):
    cluster.reboot(cluster["n1"], damage_database)
    refused = cli("replace-member", "n1", *YES)
    assert refused.returncode == 3 and "etcdtui salvage" in refused.stderr, refused.stderr


@sizes(1)
def test_trial_start_of_a_stopped_pod_uses_its_image(cluster, cli, tmp_path):
    cli.done("stop", "n1", *YES)
    with opened(cluster.lab, tmp_path, hosts=("n1",)) as seen:
        assert seen.provider.inspector.try_settings("n1", {"max-wals": "6"}) == ""
        assert "unexpected TLS cipher" in seen.provider.inspector.try_settings(
            "n1", {"cipher-suites": "TLS_NOPE"}
        )


@sizes(3)
def test_kubeadm_manages_a_member_that_was_replaced_after_a_power_cut(cluster, cli):
    node = cluster["n2"]

    def manifest():
        return [line for line in node.run("cat", MANIFEST).splitlines() if "--initial-cluster" not in line]

    before = manifest()
    cluster.kubectl(node, "create", "configmap", "kept")
    cluster.reboot(node, damage_database)
    with no_stray_manifests(node):
        cli.done("replace-member", "n2", "prod", "--yes")
    assert_serves(cluster, {"kept"})
    assert manifest() == before and voters(cluster) == ["n1", "n2", "n3"]
    as_root(node, f"kubeadm upgrade node --certificate-renewal=false {IGNORED}")
    cluster.wait_ready()
    as_root(node, "kubeadm reset")
    assert voters(cluster) == ["n1", "n3"]
    cluster.kubectl(cluster["n1"], "delete", "node", "n2")
    cluster.join(node, cluster["n1"])
    cluster.wait_ready()
    assert_serves(cluster, {"kept"})


@sizes(3)
def test_printed_commands_replace_a_lost_node_of_a_restored_cluster(cluster, cli, tmp_path):
    first, second, lost = cluster.nodes
    cluster.kubectl(first, "create", "configmap", "kept")
    cluster.etcdctl(first, "snapshot", "save", file := str(tmp_path / "saved.db"))
    cli.done("restore", file, *YES)
    lost.power(False)
    output = tasks(cli.done("remove-member", "n3", "prod", "--yes"))
    cluster.assert_works(first, second)
    delete, print_join, reset, _ = re.findall(r"`(.*?)`", output)
    as_root(first, delete)
    join = as_root(cluster[re.search(r"as root on (\w+)", output)[1]], print_join)
    for directory in ("etc/kubernetes", "var/lib/etcd", "var/lib/kubelet"):
        shutil.rmtree(lost.root / directory)
    lost.power(True)
    cluster.lab.wait_ssh(lost.name)
    as_root(lost, reset)
    as_root(lost, f"{join.strip()} {IGNORED}")
    cluster.wait_ready()
    assert_serves(cluster, {"kept"})
    assert voters(cluster) == ["n1", "n2", "n3"]
    cli.done("status", "prod")


@sizes(1, 3)
@pytest.mark.parametrize("old_address", ["lost", "kept"])
def test_printed_commands_move_the_control_plane(cluster, cli, old_address):
    *others, node = cluster.nodes
    old, new = node.address, "10.213.1.111"
    moved = replace(node, nics=(replace(node.nics[0], address=f"{new}/24"),))
    cluster.kubectl(node, "create", "configmap", "kept")
    network = node.root / "etc/systemd/network/10-host0.network"
    if old_address == "lost":
        node.power(False)
        network.write_text(network.read_text().replace(old, new))
        node.power(True)
        config = cli.root / "home/.ssh/config"
        config.write_text(f"Host {node.name}\n HostName {new}\n HostKeyAlias {old}\n{config.read_text()}")
        wait_until(lambda: node.run("pgrep", "-x", "sshd", check=False), timeout=60, pause=1)
    else:
        network.write_text(f"{network.read_text()}Address={new}/24\n")
        node.run("systemctl", "restart", "systemd-networkd")
    with no_stray_manifests(node):
        # Without its old address, the API server is unusable until the printed commands have run.
        code = 6 if old_address == "lost" else 0
        output = tasks(cli.done("change-address", f"{node.name}={new}", *YES, code=code))
    for name, command in re.findall(r"as root on (\w+), .*`(.*)`", output):
        as_root(cluster[name], command)
    assert_serves(cluster, {"kept"}, moved, *others)
    assert old + ":" not in as_root(
        node, "cd /etc/kubernetes; cat *.conf manifests/*; kubectl get cm -A -o yaml"
    )
    assert_pod_is_ready(cluster, moved, "kube-apiserver", new)
    assert_controllers_work(cluster, moved)
