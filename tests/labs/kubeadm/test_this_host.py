"""etcdtui on the node itself, without sshd, and through the API server with --static-pods."""

import re
import subprocess
import sys

import pytest
import yaml

from etcdtui.exit_codes import FAILED, REFUSED
from tests.labs.kubeadm.build import ETCD
from tests.labs.kubeadm.cluster import ADMIN
from tests.labs.kubeadm.commands import sizes
from tests.labs.kubeadm.on_node import install, run
from tests.support.waiting import wait_until


@pytest.fixture
def node(cluster):
    """Return the first control plane, with etcdtui and without sshd."""
    install(cluster["n1"])
    cluster["n1"].run("systemctl", "stop", "ssh")
    return cluster["n1"]


def fix_in(diagnosis):
    return re.search(r"fix: (sudo etcdtui .*--this-host.*)", diagnosis)[1]


@sizes(1)
def test_etcd_is_found_by_everyone_who_can_become_root(node):
    for user, sudo in (("root", ""), ("op", "sudo "), ("op", "")):
        assert "1 of 1 voter" in run(node, f"{sudo}etcdtui status --this-host", user=user)
    (line,) = run(node, "etcdtui status --this-host", user="nosudo", code=FAILED).splitlines()
    assert "nosudo needs root" in line and "with sudo" in line
    assert "--this-host" in run(node, "etcdtui status", code=2)
    assert "ok: n1" in run(node, "etcdtui doctor --this-host")
    assert "op ALL=" in run(node, "sudo etcdtui rights --this-host")
    assert "/default" in run(node, "sudo etcdtui --this-host get /registry/namespaces --prefix --keys-only")
    assert "peer.crt" in run(node, "sudo etcdtui certs --this-host")
    assert "critical" not in run(node, "sudo etcdtui diagnose --this-host", code=None).lower()


@sizes(1)
def test_restart_and_restore_work_without_sshd(cluster, node):
    before = node.run("pgrep", "-x", "etcd")
    run(node, "etcdtui restart n1 --this-host --yes --override n1")
    assert node.run("pgrep", "-x", "etcd") != before
    cluster.assert_works()

    cluster.kubectl(node, "create", "configmap", "saved")
    run(node, "sudo etcdtui snapshot save /root/saved.db --this-host")
    cluster.kubectl(node, "create", "configmap", "later")
    run(node, "sudo etcdtui stop n1 --this-host --yes --override n1")
    assert " start" in fix_in(run(node, "sudo etcdtui diagnose --this-host", code=None))
    run(node, "sudo etcdtui restore /root/saved.db --this-host --yes --override n1")
    cluster.assert_works()
    names = cluster.kubectl(node, "get", "configmaps")
    assert "saved" in names and "later" not in names


@sizes(1)
def test_restore_of_one_node_behind_a_load_balancer_is_refused(cluster, node):
    run(node, "sudo etcdtui snapshot save /root/balanced.db --this-host")
    node.run("sed", "-i", f"s/{node.address}:/{cluster.lab.jump.address}:/", ADMIN)
    restore = "sudo etcdtui restore /root/balanced.db --this-host --yes --override n1"
    assert "would split the cluster: add --ssh" in run(node, restore, code=REFUSED)


@sizes(1)
def test_expired_certificates_are_renewed_on_the_node(cluster, node):
    node.write("/root/short.yaml", yaml.safe_dump(cluster.configuration(certificateValidityPeriod="1s")))
    node.run("kubeadm", "certs", "renew", "all", "--config", "/root/short.yaml", timeout=120)
    fix = fix_in(run(node, "sudo etcdtui diagnose --this-host", code=None))
    assert "renew-kubeadm" in fix
    run(node, f"{fix} --yes")
    cluster.assert_works()


@sizes(1)
def test_systemd_unit_is_managed(cluster):
    host = cluster.lab.jump
    install(host)
    defaults = host.run("cat", "/etc/default/etcd")
    host.run("systemctl", "start", "etcd")
    try:
        run(host, "sudo etcdtui put key saved --this-host")
        run(host, "sudo etcdtui snapshot save /var/lib/etcd/saved.db --this-host")
        run(host, "sudo etcdtui put key later --this-host")
        before = host.run("pgrep", "-x", "etcd")
        restart = "etcdtui restart jump --this-host --yes --override jump"
        (line,) = run(host, restart, user="nosudo", code=FAILED).splitlines()
        assert "nosudo needs root" in line
        run(host, restart)
        assert host.run("pgrep", "-x", "etcd") != before
        host.run("systemctl", "stop", "etcd")
        run(host, fix_in(run(host, "sudo etcdtui diagnose --this-host", code=None)) + " --yes")
        run(host, "sudo etcdtui restore /var/lib/etcd/saved.db --this-host --yes --override jump")
        assert host.run("etcdctl", "get", "key", "--print-value-only") == "saved\n"
    finally:
        host.write("/etc/default/etcd", defaults)
        states = "/etc/default/etcd.before-* /root/.local/*/etcdtui /home/*/.local/*/etcdtui"
        host.run("sh", "-c", f"systemctl stop etcd; rm -rf /var/lib/etcd/* {states}")


@sizes(1)
def test_static_pods_name_the_flags_that_reach_the_node(cluster, node, cli):
    target = ("--context", "kubernetes-admin@kubernetes", "--static-pods")

    def through_api(*args):
        argv = node.from_here(sys.executable, "-m", "etcdtui", *args, *target)
        environ = cli.environ(KUBECONFIG=f"{node.root}{ADMIN}")
        done = subprocess.run(argv, env=environ, capture_output=True, text=True, timeout=300, check=False)
        print(args, done.returncode, done.stdout, done.stderr)
        assert "Traceback" not in done.stderr
        return done

    wait_until(lambda: through_api("status").returncode == 0, timeout=60, pause=1)
    for command in (("restart", "etcd-n1"), ("restore", "a.db"), ("certs", "renew"), ("snapshot", "save")):
        refusal = through_api(*command).stderr
        assert "--ssh" in refusal and "--this-host" in refusal
    # Without containerd, every exec hangs while etcd is healthy.
    node.run("systemctl", "kill", "--kill-whom=main", "--signal=STOP", "containerd")
    try:
        done = through_api("health")
    finally:
        node.run("systemctl", "kill", "--kill-whom=main", "--signal=CONT", "containerd")
    assert "unknown" in done.stdout + done.stderr and "lost" not in (done.stdout + done.stderr).lower()
    cluster.assert_works()


@sizes(3)
def test_other_members_are_watched_and_a_broken_member_is_replaced(cluster, node):
    def logins():
        return cluster["n2"].run("journalctl", "-b", "-u", "ssh").count(node.address)

    assert "3 of 3 voters healthy" in run(node, "sudo etcdtui status --this-host")
    run(node, "sudo etcdtui snapshot save /root/saved.db --this-host")
    restore = "sudo etcdtui restore /root/saved.db --this-host --yes --override n1"
    assert "--ssh" in run(node, "sudo etcdtui restart n2 --this-host --yes", code=REFUSED)
    run(node, "sudo etcdtui stop n1 --this-host --yes")
    # The manifest of the first control plane does not list the other members.
    node.run("truncate", "-s", "100", "/var/lib/etcd/member/snap/db")
    assert "--ssh" in run(node, restore, code=REFUSED)
    fix = fix_in(run(node, "sudo etcdtui diagnose --this-host", code=None))
    assert "replace-member" in fix
    run(node, f"{fix} --yes")
    cluster.assert_works()
    assert logins() == 0


@sizes(3)
def test_ssh_adds_the_other_hosts_with_the_keys_of_the_sudo_caller(cluster, node):
    hosts = "".join(f"Host {other.name}\n  HostName {other.address}\n" for other in cluster.nodes)
    lab = cluster.lab
    files = {"config": hosts, "id_ed25519": lab.key.read_text(), "known_hosts": lab.known_hosts.read_text()}
    for name, text in files.items():
        node.write(f"/home/op/.ssh/{name}", text, 0o600)
    node.run("chown", "-R", "op", "/home/op/.ssh")
    for given in ("n2", f"{node.address},n2,n3"):
        review = run(node, f"sudo etcdtui rolling-restart --this-host --ssh {given} --dry-run")
        assert set(re.findall(r"\w+@[\w.]+(?=:)", review)) == {"root@n1", "op@n2", "op@n3"}
    run(node, "sudo etcdtui snapshot save /root/saved.db --this-host")
    cluster.kubectl(node, "create", "configmap", "later")
    restore = "sudo etcdtui restore /root/saved.db --this-host --ssh n1,n2,n3 --yes --override n1"
    cluster["n3"].run("systemctl", "stop", "ssh")
    assert run(node, "sudo etcdtui status --this-host --ssh n2,n3", code=None).count(ETCD) == 3
    assert "needs the host of n3" in run(node, restore, code=REFUSED)
    cluster["n3"].run("systemctl", "start", "ssh")
    run(node, restore)
    cluster.assert_works()
    assert not any("later" in cluster.kubectl(other, "get", "configmaps") for other in cluster.nodes)
