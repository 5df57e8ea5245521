"""Certificate renewal and CA rotation on clusters that etcdtui did not create, with a writer running."""

import os
import shutil
import time

import pytest

from tests.labs.hosts.scenes import cluster_of
from tests.labs.hosts.tls_cluster import KUBEADM, KUBESPRAY, Application
from tests.ops.actions.certs.support import DAY, Authority
from tests.support.waiting import wait_until

pytestmark = pytest.mark.timeout(480)


def state_of(lab):
    """Return the PIDs of etcd, and the owners and modes of the TLS files."""
    script = f"pgrep -x etcd; stat -c '%n %U:%G %a' {KUBESPRAY}/*.pem {KUBEADM}/*.crt {KUBEADM}/*.key; true"
    return [machine.run("sh", "-c", script) for machine in lab.nodes]


def client_of_new_ca(lab):
    """Issue a client certificate on the first host, with the openssl commands that kubespray uses."""
    script = f"""cd $(mktemp -d); openssl req -new -newkey rsa:2048 -nodes -keyout key -subj /CN=app -out csr
        openssl x509 -req -in csr -CA {KUBESPRAY}/ca.pem -CAkey {KUBESPRAY}/ca-key.pem -set_serial 7
        echo %; cat key"""
    return lab["n1"].run("sh", "-ec", script).split("%")


@pytest.mark.long
def test_kubespray_renewal_fails_no_write_and_refuses_early(hosts, tmp_path):
    with cluster_of(hosts, tmp_path, ["kubespray"] * 3, "3.5") as (cluster, certs):
        before = state_of(hosts)
        assert f"n2:{KUBESPRAY}/admin-n2.pem" in certs(code=1)
        with Application(cluster) as app:
            print(certs("renew", "--yes"), certs())
        assert state_of(hosts) == before and not app.errors
        full = f"d={KUBESPRAY}; cp -a $d /tmp/ssl; mount -t tmpfs -o size=64k none $d; cp -a /tmp/ssl/* $d"
        hosts["n3"].run("sh", "-ec", full)
        try:
            assert f"{KUBESPRAY}/member-n3.pem: the disk is full" in certs("renew", "--yes", code=1)
        finally:
            hosts["n3"].run("sh", "-c", f"umount {KUBESPRAY}; rm -r /tmp/ssl")
        hosts["n2"].run("sh", "-c", "systemctl stop ssh.socket ssh; true")
        try:
            assert "n2" in certs("renew", "--yes", code=1)
        finally:
            hosts["n2"].run("sh", "-c", "systemctl start ssh")
        assert len(hosts["n1"].run("sh", "-c", f"ls {KUBESPRAY}/member-n1.pem.before-*").split()) == 1


@pytest.mark.long
def test_other_layouts_are_renewed_after_expiry(hosts, tmp_path):
    with cluster_of(hosts, tmp_path, ["unit", "file", "process"], "3.6") as (cluster, certs):
        with Application(cluster) as app:
            certs("renew", "--yes")
        assert not app.errors
        for machine in hosts.nodes:
            cluster.write_certificates(machine, -DAY)
        # These two cannot rejoin, so the quorum is lost.
        for name in ("n1", "n2"):
            hosts[name].run("systemctl", "restart", "--no-block", "kvstore")
        print(certs(code=1), certs("renew", "--yes"))
        cluster.wait_healthy()
        certs()
        assert app.etcdctl("get", app.acknowledged[-1])


@pytest.mark.long
def test_kubeadm_renews_where_it_has_the_ca_key(hosts, tmp_path):
    """Needs a real kubeadm, on PATH or in the variable KUBEADM."""
    if not (kubeadm := os.environ.get("KUBEADM") or shutil.which("kubeadm")):
        pytest.skip("kubeadm is not installed")
    with cluster_of(hosts, tmp_path, ["static"] * 3, "3.7") as (cluster, certs), Application(cluster) as app:
        for machine in hosts.nodes:
            shutil.copy(kubeadm, machine.root / "usr/local/bin/kubeadm")
            for suffix, text in zip(
                ("crt", "key"), cluster.ca.issue("apiserver", usages=["client"]), strict=True
            ):
                machine.write(f"/etc/kubernetes/pki/apiserver-etcd-client.{suffix}", text, 0o600)
        hosts["n2"].write(f"{KUBEADM}/ca.key", cluster.ca.key, 0o600)
        before, review = state_of(hosts), certs("renew", "--dry-run")
        assert review.count("`kubeadm certs renew` for etcd-server, etcd-peer") == 2
        print(review, certs("renew", "--yes"), certs())
        assert state_of(hosts) == before and not app.errors
        for machine in hosts.nodes:
            client = "/etc/kubernetes/pki/apiserver-etcd-client.crt"
            machine.run("openssl", "x509", "-checkend", str(300 * DAY), "-in", client)


@pytest.mark.long
def test_kubespray_ca_is_rotated_without_losing_a_write(hosts, tmp_path):
    with (
        cluster_of(hosts, tmp_path, ["kubespray"] * 3, "3.4") as (cluster, certs),
        Application(cluster) as app,
    ):
        bundle = tmp_path / "data/etcdtui/pki/p/bundle.pem"
        print(certs("rotate-ca", "--dry-run"), certs("rotate-ca", "--yes"))
        app.install(bundle.read_text(), *app.pair)
        failed = len(app.errors)
        print(certs("rotate-ca", "--yes", "--clients-have-bundle"))
        assert len(app.errors) == failed
        app.install(bundle.read_text(), *client_of_new_ca(hosts))
        print(certs("rotate-ca", "--yes", "--clients-have-certs"))
        assert "CN=etcd-ca" not in certs()
        assert not hosts["n2"].run("find", KUBESPRAY, "-name", "ca-key*")


@pytest.mark.long
def test_expired_ca_is_replaced(hosts, tmp_path):
    expiry = time.time() + 45
    with cluster_of(hosts, tmp_path, ["kubespray", "static", "systemd"], "3.6", Authority(seconds=45)) as (
        cluster,
        certs,
    ):
        app = Application(cluster)
        app.etcdctl("put", "kept", "yes")
        wait_until(lambda: time.time() > expiry + 1, "the CA expires", 60)
        assert "certs rotate-ca" in certs("renew", "--yes", code=3)
        print(certs("rotate-ca", "--yes"))
        app.install((tmp_path / "data/etcdtui/pki/p/bundle.pem").read_text(), *client_of_new_ca(hosts))
        print(certs("rotate-ca", "--yes", "--clients-have-bundle"), certs())
        assert all("yes" in app.etcdctl("get", "kept", number=number) for number in range(3))
