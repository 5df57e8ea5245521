"""`--ssh HOST` with one host: the others are reached the same way, and certificates are found on the hosts.

Run these tests in a network namespace without a default route. If discovery regresses, it dials the members'
private addresses directly.
"""

import json
from pathlib import Path

import pytest
import yaml

from tests.cli.command import Cli
from tests.labs.hosts.clusters import LabCluster
from tests.labs.hosts.opened import opened
from tests.support.pki import make_pki

pytestmark = pytest.mark.timeout(200)
SSL = "/etc/ssl/etcd/ssl"


def cli_with_alias(lab, tmp_path, way="ProxyJump jump", more=""):
    """Return the command for a user whose ssh_config knows only the jump host and the alias `seed`."""
    home = lab.home(tmp_path / "home")
    login = f"IdentityFile {lab.key}\n  UserKnownHostsFile {lab.known_hosts}\n  IdentitiesOnly yes"
    config = Path(home["HOME"]) / ".ssh/config"
    config.write_text(
        f"{more}Host jump\n  HostName {lab.jump.address}\n  User ops\n  {login}\n"
        f"Host seed\n  HostName {lab['n1'].address}\n  User op\n  {way}\n  {login}\n"
    )
    return Cli(
        tmp_path, {name: home[name] for name in ("HOME", "PATH", "PYTHONPATH", "SSH_AUTH_SOCK")}
    ), config


@pytest.mark.parametrize("way", ["ProxyJump jump", "ProxyCommand ssh -F {config} -W %h:%p jump"])
def test_discovered_hosts_take_the_route_of_the_seed(lab, cluster, tmp_path, way):
    _, config = cli_with_alias(lab, tmp_path, way.format(config=tmp_path / "home/.ssh/config"))
    with opened(lab, tmp_path, hosts=("seed",), ssh_config=config) as seen:
        seen.settled()
        labels = {host.connection.hop.label for host in seen.provider.hosts().values()}
        assert labels == {"op@seed", "op@n2", "op@n3"}
        assert sorted(node.name for node in seen.session.settled().nodes) == ["n1", "n2", "n3"]


@pytest.mark.long
def test_commands_and_adopted_profile_reach_discovered_hosts(lab, cluster, tmp_path):
    cli, _ = cli_with_alias(lab, tmp_path)
    assert cli("status", "--ssh", "seed").returncode == 0
    for name in ("n2", lab["n2"].address):
        result = cli("restart", name, "--ssh", "seed", "--dry-run")
        assert result.stdout.startswith("restart n2\n"), result.stderr
    assert cli("restart", "seed", "--ssh", "seed", "--dry-run").stdout.startswith("restart n1\n")
    assert " from n1 " in cli("recover-quorum", "--node", "seed", "--ssh", "seed", "--dry-run").stdout
    profile = yaml.safe_load(cli("adopt", "prod", "--ssh", "seed").stdout)["prod"]
    assert sorted(profile["hosts"]) == ["n2", "n3", "seed"]
    assert profile["host_settings"]["n3"] == {"address": lab["n3"].address, "like": "seed"}
    result = cli("restart", "n3", "prod", "--yes")
    assert result.returncode == 0, result.stderr


@pytest.mark.long
def test_member_is_polled_through_the_seed_if_its_host_refuses_the_login(lab, cluster, tmp_path):
    entry = f"Host {lab['n2'].address}\n  User ghost\n  ProxyJump jump\n"
    _, config = cli_with_alias(lab, tmp_path, more=entry)
    with opened(lab, tmp_path, hosts=("seed",), ssh_config=config) as seen:
        seen.until(lambda state: state.node("n2") and "ghost@n2" in state.node("n2").detail)
        assert [row.reading.answered for row in seen.session.fresh(10).rows] == [True] * 3


class Kubespray(LabCluster):
    """Only kubespray's client certificates and restart policy. `KubesprayCluster` has its whole layout."""

    def settings(self, machine):
        tls = {"cert-file": f"{SSL}/member-{machine.name}.pem", "trusted-ca-file": f"{SSL}/ca.pem"}
        return super().settings(machine) | tls | {"key-file": f"{SSL}/member-{machine.name}-key.pem"}

    def _lay(self, machine):
        name = machine.name
        for source, target in (
            ("ca", "ca"), ("server", f"member-{name}"), ("server-key", f"member-{name}-key"),
            ("client", f"admin-{name}"), ("client-key", f"admin-{name}-key"),
        ):  # fmt: skip
            machine.write(f"{SSL}/{target}.pem", (self.tls / f"{source}.pem").read_text(), 0o600)
        lines = [
            f"ETCD_{key.upper().replace('-', '_')}={value}" for key, value in self.settings(machine).items()
        ]
        lines += [
            "ETCDCTL_ENDPOINTS=https://127.0.0.1:2379", f"ETCDCTL_CACERT={SSL}/ca.pem",
            f"ETCDCTL_KEY={SSL}/admin-{name}-key.pem", f"ETCDCTL_CERT={SSL}/admin-{name}.pem",
        ]  # fmt: skip
        machine.write("/etc/etcd.env", "\n".join(lines) + "\n", 0o640)
        unit = "Type=notify\nEnvironmentFile=-/etc/etcd.env\nExecStart=/opt/etcd/etcd\nRestart=always"
        machine.write("/etc/systemd/system/etcd.service", f"[Service]\n{unit}\nRestartSec=10s\n")
        machine.run("systemctl", "daemon-reload")


@pytest.mark.long
def test_kubespray_layout_needs_no_flags(hosts, tmp_path):
    make_pki(tmp_path / "pki", ips=("127.0.0.1", *(machine.address for machine in hosts.nodes)))
    cli, config = cli_with_alias(hosts, tmp_path)
    try:
        Kubespray(hosts, tls=tmp_path / "pki").up()
        result = cli("status", "--ssh", "seed")
        assert result.returncode == 0, result.stdout + result.stderr
        profile = {"kind": "ssh", "hosts": ["seed", "n2", "n3"]}
        profile["host_settings"] = {m.name: {"address": m.address, "like": "seed"} for m in hosts.nodes[1:]}
        for etcdctl in (True, False):
            cli.config(json.dumps({"profiles": {"p": profile | {"etcdctl": etcdctl}}}))
            result = cli("status", "p")
            assert result.returncode == 0, result.stdout + result.stderr

        # systemd restarts etcd between the plan of a start and its guard.
        with opened(hosts, tmp_path, hosts=("seed",), ssh_config=config) as seen:
            seen.settled()
            seen.done("kill-node", "n3")
            start = seen.session.prepare("start-node", seen.row("n3"))
            seen.settled()
            outcome = seen.session.execute(start)
            assert (outcome.outcome, outcome.steps_done) == ("done", 0), outcome.message

        hosts["n2"].run("sed", "-i", "/^ETCDCTL_/d", "/etc/etcd.env")
        result = cli("diagnose", "p")
        assert "host_settings.n2.host_tls" in result.stdout + result.stderr
        files = {"ca": f"{SSL}/ca.pem", "cert": f"{SSL}/admin-n2.pem", "key": f"{SSL}/admin-n2-key.pem"}
        profile["host_settings"]["n2"]["host_tls"] = files
        cli.config(json.dumps({"profiles": {"p": profile}}))
        assert cli("status", "p").returncode == 0
    finally:
        for machine in hosts.nodes:
            LabCluster.clear(machine)
            machine.run("rm", "-rf", "/etc/etcd.env", "/etc/ssl/etcd")
