"""Stop, start, restart and settings under a real kubelet. kubectl must work when a command returns."""

import shutil

from tests.labs.kubeadm.availability import watched
from tests.labs.kubeadm.cluster import MANIFEST
from tests.labs.kubeadm.commands import sizes
from tests.support.waiting import wait_until

YES = ("prod", "--yes")
OVERRIDE = (*YES, "--override", "prod")


def pid(node, program):
    return node.run("pidof", program, check=False).strip()


def has_quota(cluster, node, quota):
    return f'"dbSizeQuota":{quota}' in cluster.etcdctl(node, "endpoint", "status", "-w", "json")


@sizes(1, in_ci=True)
def test_restart_and_settings(cluster, cli):
    n1 = cluster["n1"]
    assert n1.run("stat", "-c", "%a", "/etc/kubernetes/manifests").strip() == "700"
    manifest = n1.run("cat", MANIFEST)
    assert "systemctl restart kubelet" in cli("restart", "n1", "prod", "--dry-run").stdout
    # The kubelet backs off at the second restart.
    for _ in range(2):
        before = pid(n1, "etcd")
        cli.done("restart", "n1", *OVERRIDE)
        cluster.assert_works()
        assert pid(n1, "etcd") != before
    assert n1.run("cat", MANIFEST) == manifest

    cli.done("settings", "set", "quota-backend-bytes=3GiB", *OVERRIDE)
    cluster.assert_works()
    assert has_quota(cluster, n1, 3 << 30)


@sizes(1, 3)
def test_stop_all_and_start_all(cluster, cli):
    cli.done("stop-all", *OVERRIDE)
    assert not any(pid(node, "etcd") for node in cluster.nodes)
    cli.done("start-all", *YES)
    cluster.assert_works()


@sizes(3)
def test_rolling_plans_keep_two_api_servers_ready(cluster, cli):
    for command in (("rolling-restart",), ("settings", "set", "quota-backend-bytes=3GiB")):
        before = [pid(node, "etcd") for node in cluster.nodes]
        with watched(cluster) as api:
            cli.done(*command, *YES)
            cluster.assert_works()
        assert api.fewest_ready >= 2
        assert all(pid(node, "etcd") != old for node, old in zip(cluster.nodes, before, strict=True))
    assert all(has_quota(cluster, node, 3 << 30) for node in cluster.nodes)


@sizes(3)
def test_stop_and_start_after_a_reboot_without_quorum(cluster, cli):
    """This kubelet has never reached its API server, so it ignores a removed manifest."""
    n1, n2, n3 = cluster.nodes
    for node in (n2, n3):
        node.power(False)
    cluster.reboot(n1)
    wait_until(lambda: pid(n1, "etcd"), timeout=120, pause=0.5)
    assert "restarted the kubelet" in cli.done("stop", "n1", *OVERRIDE)
    assert not pid(n1, "etcd")
    for node in (n2, n3):
        node.power(True)
    cluster.wait_ready(n2, n3)
    assert not pid(n1, "etcd")
    cli.done("start", "n1", *YES)
    cluster.assert_works()


@sizes(1)
def test_start_reports_a_crash_and_ends_the_back_off(cluster, cli):
    n1 = cluster["n1"]
    key = n1.root / "etc/kubernetes/pki/etcd/peer.key"
    cluster.reboot(n1, lambda _: key.rename(key.with_suffix(".lost")))
    wait_until(
        lambda: "20s restarting failed container=etcd" in n1.run("journalctl", "-b", "-u", "kubelet"),
        timeout=120,
        pause=1,
    )
    failed = cli("start", "n1", *YES)
    assert (
        failed.returncode and "exited right after starting" in failed.stderr and "peer.key" in failed.stderr
    )

    key.with_suffix(".lost").rename(key)
    cli.done("start", "n1", *YES)
    cluster.assert_works()


@sizes(1)
def test_etcd_is_left_running_if_the_kubelet_could_not_start_it(cluster, cli):
    n1 = cluster["n1"]
    before = pid(n1, "etcd")
    n1.run("sh", "-c", "echo 'maxPods: many' >> /var/lib/kubelet/config.yaml; systemctl restart kubelet")
    for command in (("restart", "n1"), ("settings", "set", "quota-backend-bytes=3GiB")):
        refused = cli(*command, *OVERRIDE)
        assert refused.returncode and "the kubelet is not running" in refused.stderr, refused.stderr
    assert pid(n1, "etcd") == before
    cluster.assert_works()


@sizes(3)
def test_failed_kubelet_does_not_keep_the_other_members_from_starting(cluster, cli):
    broken = "echo 'maxPods: many' >> /var/lib/kubelet/config.yaml; systemctl restart kubelet"
    cluster["n3"].run("sh", "-c", broken)
    cli.done("stop-all", *OVERRIDE)
    started = cli("start-all", *YES)
    assert started.returncode == 0, started.stderr
    assert "n3: the kubelet is not running" in started.stdout + started.stderr
    assert pid(cluster["n1"], "etcd") and pid(cluster["n2"], "etcd")


@sizes(1)
def test_pod_is_not_started_without_its_data(cluster, cli):
    """With kubeadm's flags, etcd would found an empty cluster."""
    n1 = cluster["n1"]
    cli.done("status", "prod")
    n1.run("mv", "/var/lib/etcd/member", "/root")
    assert "has no member data" in cli("restart", "n1", *OVERRIDE).stderr
    n1.run("sh", "-c", "systemctl stop kubelet; pkill -KILL -x etcd")
    for command in ("start", "restart"):
        refused = cli(command, "n1", *OVERRIDE)
        assert refused.returncode and "data" in refused.stderr.splitlines()[-1], refused.stderr
    assert not pid(n1, "etcd") and not n1.run("ls", "/var/lib/etcd")

    n1.run("mv", "/root/member", "/var/lib/etcd")
    cli.done("start-all", *YES)
    cluster.assert_works()


@sizes(1)
def test_restore_follows_a_volume_that_was_moved_by_hand(cluster, cli, tmp_path):
    """Kubernetes' manual restore changes the volume's host path, and leaves --data-dir as it is."""
    n1, snapshot = cluster["n1"], str(tmp_path / "backup.db")

    def move(root):
        shutil.copytree(root / "var/lib/etcd", root / "var/lib/from-backup")
        manifest = root / MANIFEST.lstrip("/")
        manifest.write_text(
            manifest.read_text().replace(" path: /var/lib/etcd", " path: /var/lib/from-backup")
        )

    cluster.reboot(n1, move)
    cluster.wait_ready()
    unused = n1.run("sha256sum", "/var/lib/etcd/member/snap/db")
    cluster.etcdctl(n1, "snapshot", "save", snapshot)
    cluster.kubectl(n1, "create", "namespace", "later")
    assert "/var/lib/from-backup.shelf-" in cli.done("restore", snapshot, *OVERRIDE)
    assert "later" not in cluster.kubectl(n1, "get", "namespaces")
    assert n1.run("sha256sum", "/var/lib/etcd/member/snap/db") == unused
