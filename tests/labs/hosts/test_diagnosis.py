"""Tests findings that need information from the member's host."""

import pytest

from tests.cli.command import Cli
from tests.cli.incidents import resolve_incident, run_in_terminal
from tests.labs.hosts.clusters import LabCluster
from tests.labs.hosts.lab import Lab
from tests.support.firewall import assert_found_and_repaired, diagnosed
from tests.support.waiting import wait_until

pytestmark = pytest.mark.timeout(240)


@pytest.mark.long
def test_member_at_its_memory_limit_is_reported(lab: Lab, cluster: LabCluster, cli: Cli) -> None:
    """If the limit is enforced, the member is killed immediately and its journal shows that."""
    node = lab.nodes[1]

    def limit(size: str) -> None:
        node.run("systemctl", "set-property", "--runtime", "etcd.service", f"MemoryMax={size}")

    limit("12M")
    try:
        resolve_incident(
            "A member reaches its memory limit.", cli, "lab",
            manual=lambda _: (limit("infinity"), node.run("systemctl", "start", "etcd.service")),
            remaining=("memory", "restarts", "known issues"),
        )  # fmt: skip
    finally:
        limit("infinity")
        node.run("systemctl", "start", "etcd.service")
    wait_until(cluster.is_well, "the cluster is well again", 60)


@pytest.fixture
def cli(lab, tmp_path):
    cli = Cli(tmp_path)
    cli.config(f"profiles: {{lab: {{kind: ssh, hosts: [n1, n2, n3], ssh_config: {lab.ssh_config}}}}}\n")
    return cli


@pytest.mark.parametrize(("hook", "verdict"), [("input", "drop"), ("output", "reject")])
@pytest.mark.long
def test_blocked_peer_port(lab, cluster, cli, hook, verdict):
    addresses = {node.name: node.address for node in lab.nodes}
    assert_found_and_repaired(cli, ["lab"], "n3", lab["n3"].init(), addresses, hook, verdict)
    cluster.wait_healthy()


@pytest.mark.long
def test_debian_package_is_quiet_until_a_setting_breaks_it(hosts, cli):
    cluster, node, file = LabCluster(hosts, ("systemd",) * 3), hosts["n2"], "/etc/default/etcd"
    cluster.up()
    problems, links = diagnosed(cli, "lab")
    assert (problems, set(links.values())) == ([], {"ok"})
    node.run("sh", "-c", f"echo ETCD_AUTH_TOKEN=simpel >> {file}; systemctl restart etcd", check=False)
    ((first,), _) = diagnosed(cli, "lab")
    assert first["changes"][0].startswith(f"n2: {file} at ")
    assert first["manual"] == f"on n2, remove `auth-token` from {file}; then run `etcdtui start n2 lab`"
    node.run("sed", "-i", "/AUTH_TOKEN/d", file)
    run_in_terminal(cli, "etcdtui start n2 lab")
    cluster.wait_healthy()
