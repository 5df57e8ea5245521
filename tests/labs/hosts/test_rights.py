"""An account that has only the sudo permissions printed by `etcdtui rights` can operate a cluster."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.cli.command import Cli
from tests.labs.hosts.clusters import LabCluster
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.opened import opened

pytestmark = pytest.mark.timeout(240)
HOSTS = tuple(f"clerk@{name}" for name in ("n1", "n2", "n3", "n4"))
FILE = "/etc/sudoers.d/etcdtui"


@pytest.fixture
def clerk(lab: Lab) -> Iterator[None]:
    """Create an unprivileged account on every host."""
    make = "useradd -m -s /bin/sh clerk && cp -r /home/op/.ssh /home/clerk/ && chown -R clerk: /home/clerk"
    machines = [lab[name.partition("@")[2]] for name in HOSTS]
    for machine in machines:
        machine.run("sh", "-ec", make)
    yield
    for machine in machines:
        machine.run("sh", "-c", f"rm -f {FILE}; pkill -9 -u clerk; userdel -rf clerk")


@pytest.mark.long
@pytest.mark.usefixtures("clerk")
def test_account_with_the_printed_sudoers_lines_operates_a_cluster(
    lab: Lab, mixed: LabCluster, tmp_path: Path
) -> None:
    """Covers etcd run by a systemd unit, as a static pod, and as a process of another user."""
    cli = Cli(tmp_path)
    watching = cli("rights", "--read-only", "--ssh", ",".join(HOSTS)).stdout
    assert all(line.startswith("#") for line in watching.splitlines())
    with opened(lab, tmp_path, hosts=HOSTS) as seen:
        seen.settled()
    printed = cli("rights", "--ssh", ",".join(HOSTS)).stdout
    for host in HOSTS:
        machine = lab[host.partition("@")[2]]
        machine.write(FILE, printed, 0o440)
        machine.run("visudo", "-c", "-s", "-f", FILE)
    with opened(lab, tmp_path, hosts=HOSTS) as seen:
        seen.settled()
        seen.done("add-member", node="n4")
        seen.done("remove-member", "n4")
        for name in ("n1", "n2", "n3"):
            seen.done("stop-node", name)
            seen.done("start-node", name)
            seen.settled()
        seen.done("restart-node", "n2")
