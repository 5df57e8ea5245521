"""New members and CA rotation in the layouts of kubespray and of Debian's package, with a writer running."""

import json

import pytest

from tests.cli.command import Cli
from tests.labs.hosts.kubespray import EVENTS_PORT, KubesprayCluster
from tests.labs.hosts.tls_cluster import KUBESPRAY, Application, TlsCluster
from tests.ops.actions.certs.support import Authority, run

pytestmark = pytest.mark.timeout(600)


@pytest.fixture
def etcdtui(hosts, tmp_path):
    cli = Cli(tmp_path, timeout=300)
    profile = {"kind": "ssh", "hosts": ["n1", "n2", "n3", "n4"], "ssh_config": str(hosts.ssh_config)}
    cli.config(json.dumps({"profiles": {"p": profile}}))
    yield lambda *args, code=0: run(cli, *args, "p", "--yes", code=code)
    for machine in (*hosts.nodes, hosts.spare):
        KubesprayCluster.clear(machine)


@pytest.fixture
def kubespray(hosts, etcdtui):
    cluster = KubesprayCluster(hosts)
    cluster.up()
    return cluster


def members(cluster):
    lines = cluster.etcdctl(cluster.lab["n1"], "member", "list").splitlines()
    return sorted(line.split(", ")[2] for line in lines)


def layout_of(machine):
    files = f"/etc/etcd.env /usr/local/bin/etcd* .. . ca.pem [am]*-{machine.name}*.pem"
    script = f"cd {KUBESPRAY}; stat -c '%n %U:%G %a' {files}; cut -sd= -f1 /etc/etcd.env | sort"
    unit = machine.run(
        "systemctl", "show", "etcd", "-pUser,Restart,LimitNOFILE,EnvironmentFiles,UnitFileState"
    )
    return machine.run("sh", "-ec", script).replace(machine.name, "HOST") + unit


@pytest.mark.long
def test_new_and_reinstalled_hosts_get_the_layout_of_their_siblings(hosts, kubespray, etcdtui):
    with Application(kubespray):
        assert "n4 ansible_host=10.213.1.14 ip=10.213.1.14 etcd_member_name=etcd4" in etcdtui("scale", "4")
        kubespray.clear(hosts["n2"])
        assert f"copy {KUBESPRAY}/ca-key.pem to it" in etcdtui("replace-member", "etcd2")
    assert members(kubespray) == ["etcd1", "etcd2", "etcd3", "etcd4"]
    for name in ("n2", "n4"):
        assert layout_of(hosts[name]) == layout_of(hosts["n1"])
        hosts[name].run("systemctl", "restart", "etcd")
        assert kubespray.etcdctl(hosts[name], "get", "app/0")


@pytest.mark.long
def test_refused_or_failed_addition_leaves_no_learner(hosts, kubespray, etcdtui, tmp_path):
    spare, before, key = hosts.spare, members(kubespray), tmp_path / "ca.key"
    for machine in hosts.nodes:
        machine.run("rm", f"{KUBESPRAY}/ca-key.pem")
    refusal = etcdtui("add-member", code=1)
    assert "member-n4.pem" in refusal and "admin-n4-key.pem" in refusal and "--ca-key" in refusal
    for path, text in zip(kubespray.paths(spare)["peer"], kubespray.ca.issue("n4", ["n4"]), strict=True):
        spare.write(path, text)
    assert f"member-n4.pem is not valid for {spare.address}" in etcdtui("add-member", code=1)
    spare.run("rm", "-r", KUBESPRAY)

    key.write_text(kubespray.ca.key)
    broken = "/etc/systemd/system/etcd.service.d/broken.conf"
    with spare.without(broken):
        spare.write(broken, "[Service]\nInaccessiblePaths=/etc/ssl\n")
        output = etcdtui("add-member", "--ca-key", str(key), code=1)
    assert "the learner was removed" in output and "mv /member" not in output
    assert members(kubespray) == before
    etcdtui("add-member")
    assert members(kubespray) == [*before, "etcd4"]


@pytest.mark.long
def test_rotation_includes_the_events_cluster_and_all_copies(hosts, kubespray, etcdtui):
    hosts["n3"].run("systemctl", "stop", "etcd-events")
    assert "etcd3-events" in etcdtui("certs", "rotate-ca", code=3)
    assert hosts["n1"].run("cat", f"{KUBESPRAY}/ca.pem") == kubespray.ca.cert
    hosts["n3"].run("systemctl", "start", "etcd-events")
    for number, flags in enumerate(([], ["--clients-have-bundle"], ["--clients-have-certs"])):
        etcdtui("certs", "rotate-ca", *flags)
        for machine in hosts.nodes:
            kubespray.etcdctl(machine, "put", f"event/{number}/{machine.name}", "x", port=EVENTS_PORT)
    assert kubespray.etcdctl(hosts["n1"], "get", "--prefix", "event/", port=EVENTS_PORT).count("event/") == 9
    script = f"cd {KUBESPRAY}; openssl verify -CAfile ca.pem *-n?.pem; sha256sum *.pem; cat ca.pem"
    (files,) = {machine.run("sh", "-ec", script) for machine in hosts.nodes}
    assert kubespray.ca.cert not in files


@pytest.mark.long
def test_host_with_debians_package_gets_certificates(hosts, etcdtui):
    cluster, spare = TlsCluster(hosts, ["systemd"] * 3, Authority(), clients=False), hosts.spare
    cluster.up(before="sed -i /^ETCD_NAME=/d /etc/default/etcd")
    spare.run("mv", "/usr/bin/etcd", "/usr/bin/gone")
    try:
        assert "apt-get install etcd-server=" in etcdtui("add-member", code=1)
    finally:
        spare.run("mv", "/usr/bin/gone", "/usr/bin/etcd")
    # The package starts etcd when it is installed.
    spare.run("systemctl", "start", "etcd")
    assert "move member/" in etcdtui("add-member", code=1)
    spare.run("sh", "-ec", "systemctl stop etcd; mv /var/lib/etcd/default/member /var/lib/etcd/unused")
    with Application(cluster):
        etcdtui("add-member")
        etcdtui("restart", "n4")
    assert members(cluster) == ["n1", "n2", "n3", "n4"]
    assert "member-n4.pem" in spare.run("cat", "/etc/default/etcd")
    assert not spare.run("find", "/etc/systemd/system", "-maxdepth", "1", "-name", "etcd.service*")
