"""The manual's examples for control planes and for lost Kubernetes nodes, typed in a terminal."""

import shlex

import pytest

from etcdtui.exit_codes import WARNINGS
from tests.examples.shell import shell
from tests.labs.kubeadm.commands import sizes
from tests.labs.kubeadm.statefulset import OURS

__all__ = ["shell"]
pytestmark = pytest.mark.long
ADMIN = "/etc/kubernetes/admin.conf"


@sizes(1)
def test_control_plane(shell, cluster, cli):
    node = cluster["n1"]
    shell.cli.env |= {name: cli.env[name] for name in ("PYTHONPATH", "PATH", "SSH_AUTH_SOCK")}
    shell.replacements["control-plane-1"] = node.name
    assert "serves clients" in shell.table("etcdtui diagnose --ssh control-plane-1", (0, WARNINGS))

    shell.run("etcdtui allow-api-servers prod")
    assert "kube-apiserver-etcd-client" in cluster.etcdctl(node, "user", "list")
    before = node.run("cat", ADMIN)
    shell.run("etcdtui certs renew-kubeadm prod")
    assert node.run("cat", ADMIN) != before
    cluster.assert_works()

    shell.cli.env["KUBECONFIG"] = f"{node.root}{ADMIN}"
    shell.replacements["--context prod"] = "--context kubernetes-admin@kubernetes"
    shell.enter = lambda line: shlex.join(node.from_here("sh", "-c", line))
    shell.console("etcdtui launch --context prod --static-pods", "1 of 1 voters? healthy")


@pytest.fixture
def k8s(shell, etcd):
    etcd.install(OURS)
    shell.replacements["k8s"] = "prod"
    return etcd


def test_replacement_of_a_lost_pod(shell, k8s, workers):
    with workers.powered_off("n2"):
        k8s.wait_until_lost("etcd-1")
        shell.run("etcdtui replace-member etcd-1 k8s")
        k8s.assert_intact()


def test_restore_without_a_lost_pod(shell, k8s, workers):
    shell.run("etcdtui snapshot save k8s --file snapshot.db")
    with workers.powered_off("n2"):
        k8s.wait_until_lost("etcd-1")
        shell.run("etcdtui restore snapshot.db k8s --lost etcd-1 --waive quorum-after-loss")
        k8s.assert_intact()


def test_recovery_without_two_lost_pods(shell, k8s, workers):
    with workers.powered_off("n2", "n3"):
        k8s.wait_until_lost("etcd-1", "etcd-2")
        shell.run("etcdtui recover-quorum k8s --lost etcd-1,etcd-2 --waive quorum-gone --accept-data-loss")
    k8s.assert_intact()
