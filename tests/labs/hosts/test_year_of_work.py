"""The planned work of a year in one sitting, behind the jump host, while an application keeps a ledger."""

import json

import pytest

from tests.cli.command import Cli
from tests.labs.hosts.application import Application, turn_on_tls
from tests.labs.hosts.by_hand import LASTING_FOLDER
from tests.labs.hosts.clusters import LabCluster, link_release
from tests.labs.hosts.scenes import RUN_LINKED_ETCD
from tests.ops.actions.certs.support import run
from tests.support.tools import release

pytestmark = [pytest.mark.long, pytest.mark.timeout(1200)]

BOOT_ID = "/proc/sys/kernel/random/boot_id"


def operator(lab, root, **settings):
    cli = Cli(root, timeout=400)
    cli.config(json.dumps({"profiles": {"p": lab.profile(lab.nodes, **settings)}}))
    return cli


def done(cli, *words):
    print(output := run(cli, *words))
    return " ".join(output.split())


def patch_and_reboot(lab, cli):
    before = [machine.run("cat", BOOT_ID) for machine in lab.nodes]
    done(cli, "reboot", "p", "--run", f"cat {BOOT_ID} > /var/lib/patched-in", "--yes")
    for machine, boot in zip(lab.nodes, before, strict=True):
        assert machine.run("cat", "/var/lib/patched-in") == boot != machine.run("cat", BOOT_ID)


def move_n3(lab, cli):
    """Return the hosts of the members."""
    done(cli, "replace-member", "n3", "p", "--node", "n4", "--yes")
    assert "3 of 3 voters healthy" in done(cli, "status", "p")

    lab.reboot(["n3"])
    lab["n3"].run("systemctl", "is-system-running", "--wait", check=False)
    assert not lab["n3"].etcd_pid()
    return lab["n1"], lab["n2"], lab.spare


def test_five_jobs_on_members_that_were_started_by_hand(by_hand, tmp_path):
    lab = by_hand.lab
    by_hand.up(folder=LASTING_FOLDER)
    cli, colleague = operator(lab, tmp_path / "first"), operator(lab, tmp_path / "second", user="root")

    with Application(lab) as application:
        turn_on_tls(lab, cli, application)
        patch_and_reboot(lab, cli)
        hosts = move_n3(lab, cli)

        history = [record["action"] for record in colleague.json("audit", "p", "-o", "json")]
        assert history == [*["certs-enable"] * 3, "reboot", "replace-member"]

        done(cli, "snapshot", "save", "p", "--file", str(tmp_path / "backup.db"))
        assert "hash" in done(cli, "snapshot", "verify", str(tmp_path / "backup.db"), "--boot")
    application.assert_kept(hosts)


@pytest.mark.parametrize(("version", "kind", "port"), [("3.4", "systemd", 2389), ("3.6", "unit", 2379)])
def test_units_get_tls_a_reboot_another_host_and_new_certificates(hosts, tmp_path, version, kind, port):
    cluster, cli = LabCluster(hosts, (kind,) * 3), operator(hosts, tmp_path)
    link = f"{link_release(release(version))}\n{RUN_LINKED_ETCD}"
    try:
        cluster.up(link)
        hosts.spare.run("sh", "-ec", link)
        with Application(hosts) as application:
            turn_on_tls(hosts, cli, application, port)
            patch_and_reboot(hosts, cli)
            members = move_n3(hosts, cli)
            done(cli, "certs", "renew", "p", "--yes")
            assert "replace-member" in done(operator(hosts, tmp_path / "second"), "audit", "p")
        application.assert_kept(members)
    finally:
        for machine in hosts.hosts:
            cluster.clear(machine)
