"""The manual's examples on hosts, typed in a terminal. Most run on etcd 3.4 under systemd."""

import contextlib
import json
import shlex
import shutil

import pytest

from etcdtui.exit_codes import FAILED, REFUSED, WARNINGS
from tests.examples.judge import Judge
from tests.examples.shell import HEALTHY, shell
from tests.labs.hosts.bare import VERSION, bare, tarball
from tests.labs.hosts.clusters import OLDER, LabCluster
from tests.labs.hosts.distributions import K3S, running
from tests.labs.hosts.lab import here
from tests.labs.hosts.scenes import RUN_LINKED_ETCD, cluster_of, second_network
from tests.labs.hosts.tls_cluster import Application
from tests.labs.kubeadm import on_node
from tests.ops.actions.certs.support import DAY
from tests.support.releases import BUILT, DEBIAN

__all__ = ["shell"]
pytestmark = [pytest.mark.long, pytest.mark.timeout(1500)]
NOT_CRITICAL = (0, WARNINGS)
PROFILE = {"kind": "ssh", "hosts": ["n1", "n2", "n3"]}
NAMES = {
    "etcd-a": "n1", "etcd-b": "n2", "etcd-c": "n3", "etcd-e": "n4", "server-1": "n1",
    "bastion.example.net": "jump", "bastion": "jump",
}  # fmt: skip
PACKAGE_MANAGER = """#!/bin/sh
# Stands in for rpm and dnf, and proves nothing about them. test_installations.py runs the real apt.
case $1 in -U|install) ;; *) exit 1 ;; esac
cp --remove-destination "/opt/etcd-v$(echo "$*" | grep -o '3\\.[0-9]*\\.[0-9]*')/etcd" /usr/bin/etcd
"""


@pytest.fixture(autouse=True)
def operator(shell, hosts):
    environ = hosts.home(shell.home)
    shell.cli.env |= {name: environ[name] for name in ("PYTHONPATH", "PATH", "SSH_AUTH_SOCK")}
    shell.cli.apart = True
    shell.replacements |= NAMES
    shell.configure(prod=PROFILE)


def judge_of(cluster):
    judge = Judge(cluster.etcdctl_from_jump, lambda: list(map(cluster.client_url, cluster.lab.nodes)))
    judge.etcdctl("put", "/kept", "yes")
    return judge


def started(lab, link=OLDER):
    cluster = LabCluster(lab)
    cluster.up(f"{link}\n{RUN_LINKED_ETCD}")
    return judge_of(cluster)


@pytest.fixture
def prod(hosts):
    return started(hosts)


def test_connecting(shell, prod):
    for line in (
        "etcdtui launch --ssh etcd-a -J bastion",
        "etcdtui launch --ssh etcd-a -J ops@bastion",
        "etcdtui launch --ssh etcd-a -J ops@bastion --read-only",
        "etcdtui launch --ssh etcd-a,etcd-b,etcd-c -J ops@bastion",
        "etcdtui launch --ssh etcd-a,etcd-b,etcd-c -J ops@bastion.example.net",
    ):
        shell.console(line)
    assert prod.ids()["n3"] in shell.table("etcdtui status --ssh etcd-a -J ops@bastion")
    for line in ("etcdtui diagnose --ssh etcd-a -J ops@bastion", "etcdtui diagnose prod --network"):
        assert "serves clients with 3 of 3" in shell.table(line, NOT_CRITICAL)
    assert "ok: " in shell.table("etcdtui doctor prod")
    assert "op ALL=(root)" in shell.run("etcdtui rights prod")

    for line in (
        "etcdtui adopt prod --ssh etcd-a",
        "etcdtui adopt prod --ssh etcd-a -J ops@bastion",
        "etcdtui adopt prod --ssh etcd-a -J ops@bastion.example.net",
    ):
        shell.configure()
        shell.run(line)
        assert {
            row["name"]: row["id"] for row in shell.cli.json("status", "prod", "-o", "json")
        } == prod.ids()


def test_this_host(shell, hosts, prod):
    node = hosts["n1"]
    on_node.install(node)
    shutil.copy(hosts.key, node.root / "root/id")
    node.write("/root/.ssh/config", "User op\nIdentityFile /root/id\nStrictHostKeyChecking accept-new\n")
    shell.enter = lambda line: shlex.join(on_node.login(node, "op", line))

    try:
        for line in (
            "sudo etcdtui --this-host",
            "sudo etcdtui launch --this-host",
            "sudo etcdtui launch --this-host --ssh etcd-b,etcd-c",
        ):
            shell.console(line)
        assert prod.ids()["n3"] in shell.table("etcdtui status --this-host")
        assert "serves clients" in shell.table("sudo etcdtui diagnose --this-host", NOT_CRITICAL)
    finally:
        node.run("rm", "-r", "/root/id", "/root/.ssh/config", "/usr/local/bin/etcdtui", f"/{on_node.PREFIX}")


def test_distribution(shell, hosts):
    with running(hosts, K3S):
        assert "serves clients with 3 of 3" in shell.table("etcdtui diagnose --ssh server-1", NOT_CRITICAL)


def test_nodes_with_a_sudo_password(shell, hosts, prod):
    shell.configure(prod={**PROFILE, "user": "pat"})
    shell.answers |= {r"sudo password of .*:": "pat-secret"}
    shell.cli.env["host"] = "n2"
    url, member = prod.url("n2"), prod.ids()["n2"]

    shell.run('etcdtui stop "$host" prod --yes')
    assert prod.is_down(url)
    assert "etcdtui start n2 prod" in shell.table("etcdtui health prod", FAILED)
    assert member in shell.table("etcdtui status prod", FAILED)
    shell.run('etcdtui start "$host" prod --yes')
    shell.run("etcdtui wait prod --deadline 10m")

    before = hosts["n2"].run("pidof", "etcd")
    shell.run("etcdtui restart n2 prod")
    assert hosts["n2"].run("pidof", "etcd") != before
    shell.run("etcdtui stop n2 prod")
    shell.run("etcdtui replace-member n2 prod")
    assert prod.ids()["n2"] != member
    prod.assert_serves()

    shell.run("etcdtui snapshot save prod --file snapshot.db")
    prod.etcdctl("put", "/kept", "later")
    shell.run("etcdtui restore snapshot.db prod")
    prod.assert_serves()

    archives = hosts["n2"].run("ls", "/var/lib/etcd")
    assert "--accept-data-loss" in shell.run("etcdtui cleanup prod --remove archive --dry-run", REFUSED)
    assert hosts["n2"].run("ls", "/var/lib/etcd") == archives
    assert "1 revision that the restore of" in shell.run("etcdtui cleanup prod")


def test_recovery_from_a_member_that_joined_later(shell, hosts, prod):
    """On etcd 3.4, its ID cannot be kept, so its configuration gets a new token."""
    shell.run("etcdtui stop n1 prod")
    shell.run("etcdtui replace-member n1 prod")
    for name in ("n2", "n3"):
        hosts[name].run("sh", "-c", "systemctl stop etcd; rm -r /var/lib/etcd/default")

    shell.run("etcdtui recover-quorum prod")
    assert 'ETCD_INITIAL_CLUSTER_TOKEN="lab"' not in hosts["n1"].run("cat", "/etc/default/etcd")
    hosts["n1"].run("systemctl", "restart", "etcd")
    prod.assert_serves(1)
    shell.run("etcdtui scale 3 prod")
    prod.assert_serves()


def test_new_member(shell, hosts):
    for line in (
        "etcdtui add-member prod --node etcd-e --name m5",
        "etcdtui add-member hosts --node etcd-e --name m5",
    ):
        cluster = LabCluster(hosts, ["unit"] * 3)
        cluster.up()
        prod = judge_of(cluster)
        shell.cli.env["XDG_STATE_HOME"] = str(shell.home / line.split()[2])
        shell.configure(prod=PROFILE, hosts=PROFILE)
        shell.run(line)
        assert hosts.spare.address in prod.url("m5")
        prod.assert_serves(4)


def test_growing_and_moving_onto_hosts_that_the_profile_lacks(shell, hosts):
    cluster = LabCluster(hosts, ["unit"] * 3)
    cluster.up()
    prod = judge_of(cluster)
    shell.run("etcdtui remove-member n2 prod")
    shell.run("etcdtui remove-member n3 prod")

    shell.configure(prod={**PROFILE, "hosts": ["n1"]})
    shell.run("etcdtui scale 3 prod --node n2,n3")
    prod.assert_serves()
    shell.run("etcdtui replace-member n3 prod --node n4")
    assert sorted(prod.members()) == ["n1", "n2", "n4"]


def test_settings_and_cleanup(shell, hosts, prod):
    node = hosts["n1"]
    shell.run("etcdtui settings set enable-v2=true prod")
    assert "healthy" in node.run("env", "ETCDCTL_API=2", "/opt/etcd/etcdctl", "cluster-health")
    shell.run("etcdtui settings set quota-backend-bytes=8GiB prod")
    assert str(8 << 30) in node.run("sh", "-c", "cat /proc/$(pidof etcd)/environ")
    assert prod.members()["n3"]["peerURLs"][0] in shell.table("etcdtui settings prod")

    shell.run("etcdtui harden prod --dry-run")
    assert "existing" not in node.run("cat", "/etc/default/etcd")
    shell.run("etcdtui harden prod")
    assert "existing" in node.run("cat", "/etc/default/etcd")

    assert "/etc/default/etcd.before-" in shell.table("etcdtui cleanup prod")
    shell.run("etcdtui cleanup prod --remove unneeded")
    shell.run("etcdtui cleanup prod --remove backup")
    assert ".before-" not in node.run("ls", "/etc/default")
    prod.assert_serves()


def test_new_addresses(shell, hosts):
    shell.replacements["10.0.1."] = "10.214.1."
    for line, moved in (
        ("etcdtui change-address n2=10.0.1.12 prod", [1]),
        ("etcdtui change-address n1=10.0.1.11 n2=10.0.1.12 n3=10.0.1.13 prod", [0, 1, 2]),
    ):
        shell.cli.env["XDG_STATE_HOME"] = str(shell.home / f"state-{len(moved)}")
        with second_network(hosts) as (lab, move):
            prod = started(lab)
            move(*moved)

            shell.run(line)
            assert prod.members()["n2"]["peerURLs"] == ["http://10.214.1.12:2380"]
            prod.assert_serves()


def test_upgrade_from_tarballs(shell, hosts):
    shell.replacements |= {"3.6.17": BUILT["3.6"], "3.7.4": BUILT["3.7"]}
    prod = started(hosts, f"ln -sfn etcd-v{BUILT['3.5']} /opt/etcd")

    for line, version in (
        ("etcdtui upgrade 3.6.17 prod --release etcd-v3.6.17-linux-amd64.tar.gz", BUILT["3.6"]),
        ("etcdtui upgrade 3.7.4 prod --release etcd-v3.7.4-linux-amd64.tar.gz", BUILT["3.7"]),
    ):
        tarball(shell.home, version, "etcdutl")
        shell.run(line)
        assert prod.versions() == {version}
    prod.assert_serves()


def test_reboot(shell, hosts, prod):
    def boots():
        return [node.run("cat", "/proc/sys/kernel/random/boot_id") for node in hosts.nodes]

    with contextlib.ExitStack() as stack:
        for node in hosts.nodes:
            node.write("/usr/bin/dnf", "#!/bin/sh\n", 0o755)
            stack.enter_context(node.without("/usr/bin/dnf"))

        for line, rebooted in (
            ("etcdtui reboot prod --run 'dnf -y upgrade' --dry-run", [False, False, False]),
            ("etcdtui reboot n2 prod", [False, True, False]),
            ("etcdtui reboot prod --run 'dnf -y upgrade'", [True, True, True]),
        ):
            before = boots()
            shell.run(line)
            assert [old != new for old, new in zip(before, boots(), strict=True)] == rebooted
    prod.assert_serves()


def test_upgrade_with_a_package_manager(shell, hosts):
    shell.replacements |= {"3.5.32": DEBIAN, "3.5.36": BUILT["3.5"], "3.6.17": BUILT["3.6"]}
    with contextlib.ExitStack() as stack:
        for node in hosts.nodes:
            for path in ("/usr/bin/rpm", "/usr/bin/dnf"):
                node.write(path, PACKAGE_MANAGER, 0o755)
                stack.callback(node.run, "rm", path)
            stack.callback(node.run, "rpm", "-U", VERSION)
        cluster = LabCluster(hosts)
        cluster.up(f"rpm -U {DEBIAN}")
        prod = judge_of(cluster)

        shell.run(
            "etcdtui upgrade 3.5.36 prod --install-command 'rpm -U /srv/etcd-3.5.36.rpm' "
            "--undo-command 'rpm -U --oldpackage /srv/etcd-3.5.32.rpm'"
        )
        assert prod.versions() == {BUILT["3.5"]}
        shell.run("etcdtui upgrade 3.6.17 prod --install-command 'dnf install -y etcd-3.6.17'")
        assert prod.versions() == {BUILT["3.6"]}
        prod.assert_serves()


@pytest.fixture
def tls(hosts, tmp_path):
    with cluster_of(hosts, tmp_path / "unused", ["kubespray"] * 3, "3.4") as (cluster, _):
        yield cluster


def test_certificates(shell, hosts, tls):
    application = Application(tls)
    path = tls.paths(hosts["n2"])["server"][0]
    seen = [hosts["n2"].run("cat", path)]
    (shell.home / "ca-key.pem").write_text(tls.ca.key)
    for node in hosts.nodes:
        (folder := shell.home / "new-certs" / node.name).mkdir(parents=True)
        pair = tls.ca.issue(
            f"etcd-peer-{node.name}", [node.name, "localhost", node.address, "127.0.0.1"], 900 * DAY
        )
        for file, text in zip(tls.paths(node)["server"], pair, strict=True):
            (folder / file.rpartition("/")[2]).write_text(text)

    assert path in shell.table("etcdtui certs prod", FAILED)
    shell.run("etcdtui certs renew prod --dry-run")
    assert hosts["n2"].run("cat", path) in seen
    for line in (
        "etcdtui certs renew prod",
        "etcdtui certs renew prod --ca-key ca-key.pem",
        "etcdtui certs renew prod --from new-certs/",
    ):
        shell.run(line)
        seen.append(hosts["n2"].run("cat", path))
        application.etcdctl("put", "renewed", "1", number=1)
    assert len(set(seen)) == 4
    assert not any(item["problems"] for item in json.loads(shell.run("etcdtui certs prod -o json")))

    shell.run("etcdtui certs rotate-ca prod")
    application.etcdctl("put", "first round", "1")
    shell.run("etcdtui certs rotate-ca prod --clients-have-bundle")
    with pytest.raises(RuntimeError, match="unknown authority"):
        application.etcdctl("put", "old CA", "1")
    application.install((shell.cli.root / "data/etcdtui/pki/prod/bundle.pem").read_text(), *application.pair)
    application.etcdctl("put", "bundle", "1")


def test_turning_on_tls(shell, prod):
    assert "round 1 of 3" in shell.run("etcdtui certs enable prod")
    assert "round 2 of 3" in shell.run("etcdtui certs enable prod")
    prod.etcdctl("put", "plain", "1")
    shell.run("etcdtui certs enable prod --clients-use-tls")
    with pytest.raises(RuntimeError):
        prod.etcdctl("put", "plain", "2")


def test_endpoints_with_tls(shell, hosts, tls):
    for name, text in zip(
        ("ca.pem", "me.pem", "me-key.pem"), (tls.ca.cert, *tls.ca.issue("me")), strict=True
    ):
        (shell.home / name).write_text(text)
    shell.replacements["10.0.0.1"] = hosts["n1"].address

    with here():
        shell.console(
            "etcdtui launch --endpoints https://10.0.0.1:2379 --cacert ca.pem --cert me.pem --key me-key.pem"
        )
        shell.cli.env |= {"ETCDCTL_CERT": "me.pem", "ETCDCTL_KEY": "me-key.pem"}
        shell.console("etcdtui launch --endpoints https://10.0.0.1:2379 --cacert ca.pem", HEALTHY)


def test_bootstrap_and_destroy(shell, hosts):
    bootstrap = {
        "members": [{"host": node.name, "address": node.address} for node in hosts.nodes],
        "release": {"version": VERSION, "tarball": tarball(shell.home).where},
        "unit": "brought.service", "run_as_user": "kv", "data_dir": "/var/lib/brought/{name}",
        "config_dir": "/etc/brought", "install_dir": "/opt/brought", "tls": "none",
    }  # fmt: skip
    shell.configure(prod={**PROFILE, "bootstrap": bootstrap})

    # tests/ui fills in the wizard.
    with shell.started("etcdtui bootstrap") as terminal:
        terminal.wait_for("Cluster name")
        terminal.press("Escape")
        assert "Cancelled" in shell.finish(terminal)

    with bare(hosts):
        shell.run("etcdtui bootstrap prod --dry-run")
        assert not hosts["n1"].run("pidof", "etcd", check=False)
        shell.run("etcdtui bootstrap prod")
        prod = judge_of(LabCluster(hosts))

        shell.run("etcdtui destroy prod --dry-run", REFUSED)
        assert "--override prod" in shell.run("etcdtui destroy prod", REFUSED)
        prod.assert_serves()
        shell.run("etcdtui destroy prod --override prod")
        assert all(map(prod.is_down, prod.urls()))
