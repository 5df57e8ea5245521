"""Members join on a host that no profile lists. The cluster was started by hand in a lasting directory."""

import contextlib
import signal
import subprocess
import sys

import pytest
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from tests.cli.command import Cli, one_line
from tests.labs.hosts.bare import inner
from tests.labs.hosts.by_hand import LASTING_FOLDER as FOLDER
from tests.labs.hosts.lab import here
from tests.support.tmux import Console
from tests.support.writer import Writer

pytestmark = pytest.mark.timeout(340)

PROFILE = """\
profiles:
  prod:  # the shop
    kind: ssh
    timeout: 15
    hosts:
      - n1  # rack 1
      - n2
      - n3
"""


@pytest.fixture
def cli(lab, tmp_path):
    home = lab.home(tmp_path / "home")
    return Cli(tmp_path, {name: home[name] for name in ("HOME", "PATH", "PYTHONPATH", "SSH_AUTH_SOCK")}, 200)


@contextlib.contextmanager
def under_writer(lab, *remaining):
    """Afterwards, the members on the remaining hosts must have every acknowledged write."""
    urls = {machine.name: f"http://{inner(machine)}:2379" for machine in lab.hosts}
    with here(), Writer(list(urls.values()), pause=0.1) as writer:
        yield
        tally = writer.verify([urls[name] for name in remaining])
    print(tally)
    assert tally.acknowledged and not tally.lost


def members(cluster, through="n1"):
    return sorted(line.split(", ")[2] for line in cluster.until_ctl(through, "member", "list").splitlines())


def succeeds(result):
    print(result.stdout, result.stderr)
    assert result.returncode == 0
    return " ".join(result.stdout.split())


def test_leader_moves_to_a_blank_host_that_takes_its_place_in_the_profile(lab, by_hand, cli):
    by_hand.up(folder=FOLDER)
    by_hand.make_leader("n3")
    file = cli.config(PROFILE)

    succeeds(cli("replace-member", "n3", "prod", "--node", "n4", "--dry-run"))
    assert file.read_text() == PROFILE
    with under_writer(lab, "n1", "n2", "n4"):
        report = succeeds(cli("replace-member", "n3", "prod", "--node", "n4", "--yes"))

    assert members(by_hand) == ["n1", "n2", "n4"]
    assert file.read_text() == PROFILE.replace("n3", "n4")
    assert f"with http://{inner(lab.spare)}:2379 in the endpoints of your clients" in report
    assert not by_hand.command("n3")
    owners = by_hand.sh("n4", f"cd {FOLDER}; stat -c %U:%G . etcd etcdctl /proc/$(pidof etcd)")
    assert set(owners.split()) == {"op:op"}


@pytest.mark.long
def test_console_takes_the_name_of_a_host_in_its_forms(lab, by_hand, cli, tmp_path):
    by_hand.up(folder=FOLDER)
    file = cli.config(PROFILE)

    def see(text):
        console.wait_for(text, 60)
        print(console.picture)

    console = Console(tmp_path, "grow", ["launch", "prod"], cli.environ(), (80, 24))
    with contextlib.closing(console), under_writer(lab, "n1", "n2", "n3", "n4"):
        see("3 of 3 voters healthy")
        console.press("a")
        see("Enter: review")
        console.press("n44", "Enter")
        see("(?s)cannot log in.*Enter: review")
        console.press("End", "BSpace", "BSpace", "BSpace", "n4", "Enter")
        see("y: run")
        console.press("Escape")
        see("c health")
        assert file.read_text() == PROFILE

        console.press("S")
        see("Enter: review")
        console.press("4", "Tab", "op@n4", "Enter")
        see("y: run")
        console.press("y")
        see("Done")
    assert file.read_text() == f"{PROFILE}      - op@n4\n"


@pytest.mark.long
def test_unusable_hosts_are_refused_in_one_line(lab, by_hand, cli):
    by_hand.up(folder=FOLDER)
    file = cli.config(PROFILE)
    with (cli.root / "home/.ssh/config").open("a") as config:
        config.write(f"Host twin\n HostName {inner(lab['n2'])}\n User op\n ProxyJump jump\n")

    def refusal(host):
        result = cli("add-member", "prod", f"--node={host}", "--yes")
        print(result.stderr)
        assert result.returncode
        return one_line(result)

    assert "cannot log in" in refusal("n44")
    assert "cannot log in: ghost@n4" in refusal("ghost@n4")
    assert "twin is the host n2, which already runs the member n2" in refusal("twin")

    by_hand.sh("n4", f"install -d -o op {FOLDER}; cp /usr/bin/etcd {FOLDER}")
    by_hand.start("n4", members=("n4",), token="other")
    assert "n4 already has an etcd: member n4" in refusal("n4")
    by_hand.kill("n4")
    assert "holds the data of another etcd" in refusal("n4")

    assert (file.read_text(), members(by_hand)) == (PROFILE, ["n1", "n2", "n3"])


@pytest.mark.long
@pytest.mark.parametrize(("named", "step"), [("n1", "added n4 as a learner"), ("n1,n2,n3", "promoted n4")])
def test_interrupted_move_is_resumed_without_a_profile(lab, by_hand, cli, named, step):
    by_hand.up(folder=FOLDER)
    target = ("--ssh", named, "--timeout", "15")
    argv = [sys.executable, "-m", "etcdtui", "replace-member", "n3", *target, "--node", "op@n4", "--yes"]

    with under_writer(lab, "n1", "n2", "n4"):
        with subprocess.Popen(argv, env=cli.environ(), stdout=subprocess.PIPE, text=True) as process:
            assert any(step in line for line in process.stdout)
            process.send_signal(signal.SIGKILL)
        assert len(members(by_hand)) == 4
        # The lock of a killed console would take 15 s to expire.
        by_hand.until_ctl("n1", "del", "/etcdtui/lock")
        succeeds(cli("resume", *target, "--yes"))
    assert members(by_hand) == ["n1", "n2", "n4"]


@pytest.mark.long
def test_lost_host_of_a_tls_cluster_is_replaced_by_a_saved_plan(lab, by_hand, cli, tmp_path):
    by_hand.up(tls=True, folder=FOLDER)
    key = tmp_path / "ca-key.pem"
    key.write_bytes(by_hand.authority.key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()))
    key.chmod(0o600)
    files = f"{{ca: {FOLDER}/ca.crt, cert: {FOLDER}/member.crt, key: {FOLDER}/member.key}}"
    file = cli.config(f"profiles:\n  prod:\n    kind: ssh\n    hosts: [n1]\n    host_tls: {files}\n")

    with lab.powered_off(["n3"]):
        save = ("--node", "n4", "--ca-key", str(key), "--save", str(tmp_path / "plan.json"))
        succeeds(cli("replace-member", "n3", "prod", *save))
        succeeds(cli("run", str(tmp_path / "plan.json"), "prod", "--yes"))
        assert "3 of 3 voters healthy" in succeeds(cli("status", "prod"))
    assert "discover: true" in file.read_text()
    assert members(by_hand, "n4") == ["n1", "n2", "n4"]
