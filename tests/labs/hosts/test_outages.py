"""Outages on real hosts. Each must be reported accurately within two polls and recover automatically."""

import contextlib
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from etcdtui.errors import ProviderError
from etcdtui.model.cluster import ClusterState, EndpointRow, RunState, State
from etcdtui.model.state.events import Severity
from etcdtui.ops.engine.plan import Outcome
from tests.cli.command import Cli
from tests.labs.hosts.clusters import LabCluster
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.opened import Answers, Seen, opened
from tests.model.build import hint_of
from tests.support.timeouts import scaled_timeout
from tests.support.tmux import Console
from tests.support.waiting import wait_until

pytestmark = pytest.mark.timeout(150)
DETECTION_TIMEOUT = 5.0
"""Timeout in seconds for detecting an outage. Like all timeouts, it grows with the machine's load.

Two polls, including a 1.5 s deadline, take 3.2 s, and the rest is margin. A silent connection alone would
only be detected after 9 s.
"""


FULL = """
cd /var/lib/etcd && mv default kept && mkdir default
mount -t tmpfs -o size=300m,nr_inodes=$(find kept | wc -l) tmpfs default
cp -a kept/. default/
"""
"""Script that moves the member's data to a file system with no free inodes."""
EMPTY = "systemctl stop etcd; cd /var/lib/etcd && umount default && rmdir default && mv kept default"


def row_of(state: ClusterState, name: str) -> EndpointRow:
    row = state.find(name)
    assert row is not None
    return row


def test_lost_jump_host_makes_all_members_unknown_until_it_returns(
    lab: Lab, cluster: LabCluster, tmp_path: Path
) -> None:
    way = ["--ssh", "n1,n2,n3", "--config", "/dev/null"]
    home = lab.home(tmp_path / "home")
    console = Console(tmp_path, "jump", ["launch", *way], home)
    with contextlib.closing(console), opened(lab, tmp_path) as seen:
        seen.settled()
        console.wait_for("3 of 3 voters healthy")
        lab.jump.power(False)
        seen.until(lambda s: all(r.state is State.UNKNOWN for r in s.rows), DETECTION_TIMEOUT)
        assert all("ops@jump" in r.reading.reason for r in seen.session.state().rows), seen.told()
        seen.until(lambda s: all(n.run_state is RunState.UNKNOWN for n in s.nodes), DETECTION_TIMEOUT)
        console.wait_for("Quorum unknown")
        # A console quits promptly, and so does a session that never managed to connect.
        assert console.quit() < scaled_timeout(5)
        assert console.exit_code() == 0
        with opened(lab, tmp_path / "late", connect=0):
            pass
        lab.jump.power(True)
        seen.settled(timeout=40)
    lab.wait_ssh()


LINGER = "[Service]\nKillSignal=SIGWINCH\n"
"""Drop-in that makes etcd ignore a stop request. It is in /run, so a reboot removes it."""


def test_power_loss_of_one_host_does_not_affect_the_others(
    lab: Lab, cluster: LabCluster, tmp_path: Path
) -> None:
    lab["n2"].write("/run/systemd/system/etcd.service.d/linger.conf", LINGER)
    lab["n2"].run("systemctl", "daemon-reload")
    with ThreadPoolExecutor(1) as pool, opened(lab, tmp_path) as seen:
        seen.settled()
        # Cut the power in the middle of a command.
        stop = pool.submit(seen.act, "stop-node", "n2")
        seen.until(lambda s: "deactivating" in (node.detail if (node := row_of(s, "n2").node) else ""))
        lab["n2"].power(False)
        seen.until(lambda s: row_of(s, "n2").state in (State.UNKNOWN, State.DOWN), DETECTION_TIMEOUT)
        seen.until(
            lambda s: row_of(s, "n2").state is State.UNKNOWN and "n2" in row_of(s, "n2").reading.reason, 3
        )
        seen.until(lambda s: sum(r.reading.answered for r in s.rows) == 2 and s.leader_id)
        seen.until(
            lambda s: any(n.name == "n2" and n.run_state is RunState.UNKNOWN for n in s.nodes),
            DETECTION_TIMEOUT,
        )
        result = stop.result(40)
        assert result.outcome is Outcome.UNKNOWN, result.message
        assert "was sent, then the connection to the host was lost" in result.message
        # Its data cannot be read, so a start is not even planned.
        with pytest.raises(ProviderError, match="n2"):
            seen.session.prepare("start-node", seen.row("n2"))
        lab["n2"].power(True)
        # The unit is enabled, so the member comes back with its host.
        seen.settled(timeout=60)


@pytest.mark.long
def test_frozen_host_is_reported_as_unknown(lab: Lab, cluster: LabCluster, tmp_path: Path) -> None:
    with opened(lab, tmp_path) as seen:
        seen.settled()
        # Freeze the processes. The kernel still accepts TCP connections.
        signal = "for n in 1 2; do kill -%s $(pgrep -x sshd) $(pgrep -x etcd) 2>/dev/null; done; :"
        lab["n3"].run("sh", "-c", signal % "STOP")
        try:
            seen.until(lambda s: row_of(s, "n3").state is State.UNKNOWN, DETECTION_TIMEOUT + 1)
            assert "n3" in seen.row("n3").reading.reason
            began = time.monotonic()
            with (
                pytest.raises(ProviderError, match="no SSH greeting"),
                opened(lab, tmp_path, hosts=("n3",), connect=20, connect_timeout=2),
            ):
                pass
            assert time.monotonic() - began < scaled_timeout(15)
        finally:
            lab["n3"].run("sh", "-c", signal % "CONT")
        seen.settled(timeout=40)


@pytest.mark.long
def test_member_partitioned_from_its_peers_is_reported(lab: Lab, cluster: LabCluster, tmp_path: Path) -> None:
    """The member still responds to the console, which uses a different route."""
    peers = [f"{lab[name].address}/32" for name in ("n1", "n2")]
    with opened(lab, tmp_path) as seen:
        seen.settled()
        try:
            for peer in peers:
                lab["n3"].run("ip", "route", "add", "blackhole", peer)
            # If n3 was the leader, the others briefly keep reporting it.
            seen.until(
                lambda s: s.label(s.leader_id) in ("n1", "n2") and row_of(s, "n3").state is State.NO_LEADER
            )
            leader = seen.session.state().label(seen.session.state().leader_id)
            view = f"n1, n2 follow {leader}; n3 knows no leader"
            wait_until(lambda: f"n3 cut off from the leader: {view}" in timeline(seen), "it is told")
            message = hint_of(seen.session.state(), seen.row("n3"))
            assert message == f"n3 is cut off from its peers: {view}"
            assert "quorum lost" not in timeline(seen)
        finally:
            for peer in peers:
                lab["n3"].run("ip", "route", "del", "blackhole", peer, check=False)
        seen.settled()
        wait_until(lambda: "n3 follows the leader again" in timeline(seen), "it is told")


def timeline(seen: Seen) -> str:
    return "\n".join(event.text for event in seen.session.events())


@pytest.mark.long
def test_polling_tolerates_network_latency_and_stalls(lab: Lab, cluster: LabCluster, tmp_path: Path) -> None:
    slow = Path(__file__).with_name("slow.py")
    config = tmp_path / "config"
    command = f"    ProxyCommand {sys.executable} {slow} %h %p 0.05 0.01\n"
    config.write_text(lab.ssh_config.read_text().replace("Host jump\n", f"Host jump\n{command}"))
    with opened(lab, tmp_path, ssh_config=config) as seen:
        seen.settled()
        readings = [row.reading for _ in range(8) for row in seen.session.fresh(3).rows]
        rtt = [reading.rtt for reading in readings if reading.answered]
        assert len(readings) - len(rtt) <= 2, seen.told()
        assert all(sample is not None and sample > 0.1 for sample in rtt)


def told_by(state: ClusterState, name: str) -> tuple[int, int]:
    """Return the cluster ID and leader that a member reports, or zeros if it has not responded."""
    status = row_of(state, name).reading.status
    return (status.cluster_id, status.leader) if status else (0, 0)


@pytest.mark.long
def test_forbidden_forwarding_falls_back_to_the_hosts_etcdctl(
    lab: Lab, cluster: LabCluster, tmp_path: Path
) -> None:
    lab["n1"].write("/etc/ssh/sshd_config.d/no.conf", "AllowTcpForwarding no\n")
    lab["n1"].run("systemctl", "reload", "ssh")
    try:
        with opened(lab, tmp_path) as seen:
            seen.settled()
            seen.until(lambda _: "does not allow forwarding" in " ".join(seen.provider.notes))
            seen.until(lambda s: told_by(s, "n1") == told_by(s, "n2") != (0, 0))
            seen.done("stop-node", "n1")
            seen.done("start-node", "n1")
            seen.settled()
            leader = seen.session.state().leader_row
            assert leader is not None
            if leader.name != "n1":
                seen.done("move-leader", "n1")
            other_name = next(r.name for r in seen.session.state().rows if r.name != "n1")
            seen.done("move-leader", other_name)
    finally:
        lab["n1"].run("rm", "/etc/ssh/sshd_config.d/no.conf")
        lab["n1"].run("systemctl", "reload", "ssh")


def test_changed_host_key_is_refused_with_its_known_hosts_line(
    lab: Lab, cluster: LabCluster, tmp_path: Path
) -> None:
    known = tmp_path / "known_hosts"
    lines = lab.known_hosts.read_text().splitlines()
    n2, n3 = (next(i for i, x in enumerate(lines) if x.startswith(m.address)) for m in lab.nodes[1:])
    lines[n2] = f"{lab['n2'].address} " + lines[n3].split(" ", 1)[1]
    known.write_text("\n".join(lines) + "\n")
    with opened(lab, tmp_path, known_hosts=known) as seen:
        seen.until(lambda s: sum(r.reading.answered for r in s.rows) >= 2)
        seen.until(lambda s: any("has changed" in row.reading.reason for row in s.rows))
        seen.until(lambda s: any("has changed" in node.detail for node in s.nodes))
        (node,) = (n for n in seen.session.state().nodes if "has changed" in n.detail)
        assert node.name == "n2"
        assert f"{known}:{n2 + 1}" in node.detail


def test_sudo_failures_are_reported_clearly(lab: Lab, cluster: LabCluster, tmp_path: Path) -> None:
    prompter = Answers(sudo="nosudo-secret")
    lab["n2"].write("/etc/sudoers.d/tty", "Defaults:op requiretty\n", 0o440)
    with (
        lab["n2"].without("/etc/sudoers.d/tty"),
        opened(lab, tmp_path, prompter=prompter, hosts=("nosudo@n1", "n2", "n3")) as seen,
    ):
        seen.settled()
        result = seen.act("stop-node", "n2")
        assert result.outcome is Outcome.FAILED
        assert "sudo requires a terminal (requiretty)" in result.message
        result = seen.act("stop-node", "n1")
        assert result.outcome is Outcome.FAILED
        assert "nosudo may not use sudo there" in result.message
        assert lab["n1"].run("systemctl", "is-active", "etcd").strip() == "active"


@pytest.mark.long
def test_wrong_account_prompts_once_and_reports_the_login_methods(
    lab: Lab, cluster: LabCluster, tmp_path: Path
) -> None:
    prompter = Answers()
    with (
        pytest.raises(ProviderError, match=r"ghost@n1: login refused: .*the server accepts"),
        opened(lab, tmp_path, prompter=prompter, hosts=("ghost@n1",)),
    ):
        pass
    assert len([p for p in prompter.prompts if "ghost@n1" in p]) == 1


@pytest.mark.long
def test_start_reports_a_missing_binary_and_a_full_disk(
    lab: Lab, cluster: LabCluster, tmp_path: Path
) -> None:
    with opened(lab, tmp_path) as seen:
        seen.settled()
        seen.done("stop-node", "n1")
        lab["n1"].run("mv", "/usr/bin/etcd", "/usr/bin/gone")
        try:
            result = seen.act("start-node", "n1")
            assert "its binary cannot be executed" in result.message, result.message
        finally:
            lab["n1"].run("mv", "/usr/bin/gone", "/usr/bin/etcd")
        seen.done("start-node", "n1")
        seen.settled()
        seen.done("stop-node", "n2")
        lab["n2"].run("sh", "-c", FULL)
        try:
            result = seen.act("start-node", "n2")
            assert "no space left on device" in result.message.lower(), result.message
            seen.until(lambda s: "no space left" in (node.detail if (node := row_of(s, "n2").node) else ""))
        finally:
            lab["n2"].run("sh", "-c", EMPTY)
        seen.done("start-node", "n2")


@pytest.mark.long
@pytest.mark.timeout(600)
def test_member_that_hangs_at_startup_is_identified_and_removed(hosts: Lab, tmp_path: Path) -> None:
    """The member cannot reach its peers, so its client port accepts connections but never responds."""
    cluster = LabCluster(hosts)
    cluster.up()
    home = hosts.home(tmp_path / "home")
    cli = Cli(tmp_path, {name: home[name] for name in ("HOME", "PATH", "PYTHONPATH", "SSH_AUTH_SOCK")})
    cli.config(f"profiles:\n  prod: {{kind: ssh, hosts: [n1, n2, n3], ssh_config: {hosts.ssh_config}}}\n")
    n3 = hosts["n3"]
    routes = [machine.address for machine in hosts.nodes if machine is not n3]
    n3.run(
        "sh", "-c", "systemctl kill -s KILL etcd; " + "".join(f"ip route add blackhole {a}; " for a in routes)
    )
    try:
        n3.run("systemctl", "restart", "--no-block", "etcd")
        for _ in range(3):
            states = {row["name"]: row["state"] for row in cli.json("status", "prod", "-o", "json")}
            assert {states["n1"], states["n2"]} == {"leader", "follower"}, states
            assert states["n3"] not in ("leader", "follower")
        done = cli("remove-member", "n3", "prod", "--yes")
        assert done.returncode == 0, done.stderr
    finally:
        n3.run("sh", "-c", "".join(f"ip route del blackhole {a}; " for a in routes))
    assert {row["name"] for row in cli.json("status", "prod", "-o", "json")} == {"n1", "n2"}


SMALL = """
systemctl stop etcd; cd /var/lib && cp -a etcd kept && mount -t tmpfs -o size=400m tmpfs etcd
cp -a kept/. etcd/ && rm -rf kept && systemctl start etcd
"""
LARGE = """
systemctl stop etcd; cd /var/lib && rm -f etcd/default/other && cp -a etcd kept && umount etcd
rm -rf etcd && mv kept etcd && systemctl reset-failed etcd; systemctl start --no-block etcd
"""
FILL = "cat /dev/zero > /var/lib/etcd/default/other; :"


@pytest.mark.long
def test_full_disk_is_reported_before_etcd_crashes(lab: Lab, cluster: LabCluster, tmp_path: Path) -> None:
    lab["n2"].run("sh", "-c", SMALL)
    try:
        with opened(lab, tmp_path) as seen:
            seen.settled()
            assert not full_disks(seen)
            lab["n2"].run("sh", "-c", FILL)
            wait_until(lambda: bool(full_disks(seen)), "it is told", timeout=60)
            assert full_disks(seen)[0].startswith("n2: disk full: 0 B free of 419 MB")
    finally:
        lab["n2"].run("sh", "-c", LARGE)


def full_disks(seen: Seen) -> list[str]:
    """Return the critical disk space findings, and assert that they make the cluster unhealthy."""
    report = seen.session.diagnosis.check_health()
    items = [
        f.message for f in report.findings if f.check == "disk space" and f.severity is Severity.CRITICAL
    ]
    assert not (items and report.healthy)
    return items
