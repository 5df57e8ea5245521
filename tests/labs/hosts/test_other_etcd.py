"""A node is known by its IDs. Every host has Debian's real package, whose unit starts an empty etcd."""

import json

import pytest

from etcdtui.errors import CannotPlan
from etcdtui.exit_codes import FAILED
from tests.cli.command import Cli
from tests.labs.hosts.by_hand import FOLDER
from tests.labs.hosts.clusters import LabCluster
from tests.labs.hosts.opened import opened
from tests.support.waiting import wait_until

pytestmark = pytest.mark.timeout(300)

NODES = ("n1", "n2", "n3")
PACKAGE_CLUSTER = "cdf818194e3a8c32"
"""The ID that etcd derives from its default settings."""


@pytest.fixture
def cli(lab, tmp_path):
    home = lab.home(tmp_path / "home")
    return Cli(tmp_path, {name: home[name] for name in ("HOME", "PATH", "PYTHONPATH", "SSH_AUTH_SOCK")})


def package_pid(by_hand, name):
    return by_hand.sh(name, "systemctl show --value -p MainPID etcd").strip()


def package_keys(by_hand, name):
    return by_hand.sh(name, "etcdctl get --prefix / --keys-only").split()


@pytest.mark.long
def test_package_with_its_defaults_is_reached_and_restarted(by_hand, cli):
    by_hand.sh("n1", "systemctl start etcd")

    assert cli("ctl", "--ssh", "n1", "put", "/kept", "yes").returncode == 0
    assert package_keys(by_hand, "n1") == ["/kept"]
    assert cli("status", "--ssh", "n1,n4").returncode == 0

    by_hand.sh("n1", "systemctl stop etcd")
    assert cli("start", "n1", "--ssh", "n1", "--yes").returncode == 0
    assert cli("get", "/kept", "--ssh", "n1").stdout.split() == ["/kept", "yes"]


@pytest.mark.long
def test_unit_that_fails_before_its_first_data_is_shown_and_started(lab, by_hand, cli):
    lab["n1"].write("/etc/default/etcd", "ETCD_LISTEN_CLIENT_URLS=http://localhost:4001\n")
    by_hand.sh("n1", "! systemctl start etcd")

    assert "--advertise-client-urls is required" in cli("diagnose", "--ssh", "n1").stdout

    by_hand.sh("n1", "echo ETCD_ADVERTISE_CLIENT_URLS=http://localhost:4001 >> /etc/default/etcd")
    started = cli("start", "n1", "--ssh", "n1", "--yes")
    assert (started.returncode, "systemctl start" in started.stdout + started.stderr) == (0, True)


@pytest.mark.long
def test_members_are_told_from_the_packages_etcd_beside_them(lab, by_hand, cli, tmp_path):
    by_hand.up()
    for name in NODES:
        by_hand.sh(name, "systemctl start etcd")
    pids = [package_pid(by_hand, name) for name in NODES]

    # A spare whose unit has failed stays free.
    lab.spare.write("/etc/default/etcd", "ETCD_QUOTA_BACKEND_BYTES=many\n")
    by_hand.sh("n4", "! systemctl start etcd")

    with opened(lab, tmp_path, hosts=(*NODES, "n4")) as seen:
        assert [node.name for node in seen.session.settled().nodes] == list(NODES)
        seen.done("restart-node", "n2")
        seen.done("stop-node", "n3")

    report = " ".join(cli("diagnose", "--ssh", "n1").stdout.split())
    assert f"another etcd (pid {pids[2]}, etcd.service) serves cluster {PACKAGE_CLUSTER}" in report
    assert cli("start", "n3", "--ssh", "n1,n2,n3", "--yes").returncode == 0
    by_hand.assert_whole()

    # After a power cut, only the package's units run.
    for name in NODES:
        by_hand.sh(name, "pkill -9 -u op -x etcd")
    assert cli("ctl", "--ssh", "n2", "put", "/lost", "1").returncode
    assert package_keys(by_hand, "n2") == []

    with opened(lab, tmp_path, hosts=("n2",)) as seen:
        assert len(seen.session.settled().nodes) == 3
        seen.done("start-all")
    by_hand.assert_whole()
    assert [package_pid(by_hand, name) for name in NODES] == pids


@pytest.mark.long
def test_start_is_not_done_while_the_members_unit_runs_another_etcd(hosts, tmp_path):
    cluster = LabCluster(hosts)
    cluster.up()
    hosts["n3"].run("sh", "-c", "systemctl stop etcd; rm -r /etc/default/etcd /var/lib/etcd/default")
    hosts["n3"].run("systemctl", "start", "etcd")

    with opened(hosts, tmp_path) as seen:
        seen.session.settled()
        for action, node in (("start-node", "n3"), ("start-all", "")):
            with pytest.raises(CannotPlan, match=f"n3 runs another etcd: member .* {PACKAGE_CLUSTER}"):
                seen.act(action, node)


def test_old_copy_is_not_started_and_does_not_block_a_replacement(lab, by_hand, cli, tmp_path):
    by_hand.up()
    with opened(lab, tmp_path) as seen:
        seen.settled()
        # Only the leader that has seen the member's last write knows about it.
        name = next(row.name for row in seen.session.state().rows if row.state == "follower")
    by_hand.kill(name)
    by_hand.sh(name, f"mkdir /srv/copy; cp -a {FOLDER}/{name}.etcd {FOLDER}/etcd /srv/copy")
    by_hand.start(name)
    by_hand.until_ctl(name, "put", "/later", "yes")
    by_hand.kill(name)
    by_hand.sh(name, f"rm -r {FOLDER}")
    copy_files = "find /srv/copy -type f -printf '%p %T@\\n'"
    before = by_hand.sh(name, copy_files)

    hosts = ("--ssh", ",".join(NODES))
    refused = cli("start", name, *hosts, "--dry-run")
    assert (refused.returncode, f"/srv/copy/{name}.etcd is an old copy" in refused.stderr) == (FAILED, True)
    assert f"etcdtui replace-member {name}" in cli("diagnose", *hosts).stdout

    replaced = cli("replace-member", name, *hosts, "--yes")
    assert replaced.returncode == 0, replaced.stderr
    assert f"--data-dir={FOLDER}/{name}.etcd" in by_hand.command(name)
    assert by_hand.until_ctl(name, "get", "/later").split() == ["/later", "yes"]
    assert by_hand.sh(name, copy_files) == before


def test_copy_with_writes_of_its_own_needs_consent_for_a_replacement(lab, by_hand, tmp_path):
    by_hand.up()
    by_hand.kill("n3")
    by_hand.sh("n3", f"cp -a {FOLDER}/n3.etcd /srv/copy")
    alone = f"{FOLDER}/etcd --name n3 --data-dir /srv/copy --force-new-cluster"
    by_hand.sh("n3", f"setsid {alone} >/dev/null 2>&1 </dev/null &")
    wait_until(lambda: lab["n3"].run("etcdctl", "put", "/own", "1", check=False), "the copy serves", 60, 0.2)
    by_hand.kill("n3")

    with opened(lab, tmp_path) as seen:
        seen.session.settled()
        plan = seen.session.prepare("replace-member", seen.row("n3"))
        refusals = [answer.reason for answer in seen.session.verdicts(plan) if not answer.ok]
        assert "n3 has 1 write in /srv/copy that the cluster lacks" in " ".join(refusals)

        by_hand.sh("n3", f"rm -r /srv/copy; cp -a {FOLDER}/n3.etcd /srv/copy")
        seen.done("replace-member", "n3")
    by_hand.assert_whole()
    assert by_hand.sh("n3", f"ls -d /srv/copy/member {FOLDER}/n3.etcd.aside-*/member").count("\n") == 2


def test_process_that_lost_its_data_is_replaced_and_a_removed_one_is_added_again(by_hand, cli):
    """Both run ``./etcd``. In the middle of the replacement, no member has the URLs of the saved command."""
    hosts = ("--ssh", ",".join(NODES))
    by_hand.up()
    assert cli("stop", "n3", *hosts, "--yes").returncode == 0
    by_hand.sh("n3", f"mv {FOLDER} /srv/gone")
    diagnosis = cli("diagnose", *hosts, "--verbose").stdout
    assert "fix: etcdtui replace-member n3" in diagnosis
    assert "a reboot loses the data of n1, n2" in diagnosis

    by_hand.sh("n3", f"mv /srv/gone {FOLDER}; rm -r {FOLDER}/n3.etcd")
    for words in (("replace-member", "n3"), ("remove-member", "n2"), ("add-member",)):
        done = cli(*words, *hosts, "--yes")
        assert (done.returncode, "another command" in done.stderr) == (0, False), done.stderr
    by_hand.assert_whole()
    by_hand.sh("n2", f"test -d {FOLDER}/n2.etcd/member")


@pytest.mark.long
def test_open_console_replaces_a_member_whose_folder_is_gone(lab, by_hand, tmp_path):
    by_hand.up()
    with opened(lab, tmp_path) as seen:
        seen.settled()
        seen.done("restart-node", "n3")
        by_hand.kill("n3")
        by_hand.sh("n3", f"rm -r {FOLDER}; systemctl start etcd")
        seen.until(lambda state: "is missing" in state.node("n3").detail)
        seen.done("replace-member", "n3")
    by_hand.assert_whole()


@pytest.mark.long
def test_only_the_cluster_that_has_removed_a_host_uses_its_previous_setup(hosts, cli):
    def preparation():
        return cli("add-member", "--ssh", "n1,n2,n3", "--dry-run", "--verbose").stdout

    cluster = LabCluster(hosts, ("unit",) * 3)
    cluster.up()
    assert cli("remove-member", "n3", "--ssh", "n1,n2,n3", "--yes").returncode == 0
    assert "set up etcd with its previous configuration" in preparation()

    unit = "/etc/systemd/system/kvstore.service"
    for name in ("n1", "n2"):
        hosts[name].run("sed", "-i", "s/token=lab/token=other/; s/,n3=[^ ]*//", unit)
        hosts[name].run("sh", "-c", "systemctl kill -s KILL kvstore; systemctl stop kvstore; rm -r /srv/kv")
    for name in ("n1", "n2"):
        hosts[name].run("sh", "-c", "systemctl daemon-reload; systemctl start --no-block kvstore")
    wait_until(lambda: hosts["n1"].run("etcdctl", "put", "/new", "1", check=False), "it serves", 60, 0.2)
    assert "set up a systemd unit as on n" in preparation()

    def retired():
        listed = json.loads(cli("cleanup", "--ssh", "n1,n2,n3", "-o", "json").stdout)["leftovers"]
        return sorted(item["path"].rpartition("/")[2][:15] for item in listed if item["kind"] == "retired")

    assert retired() == ["kvstore.service", "n3.retired.json"]
    assert cli("cleanup", "--ssh", "n1,n2,n3", "--remove", "retired", "--yes").returncode == 0
    assert retired() == []
