"""Node operations on real hosts: every service manager, logs, drift, TLS and upgrades."""

import shlex
import threading
import time
from contextlib import closing
from functools import partial
from pathlib import Path

import pytest

from etcdtui.config.remote import SshProfile
from etcdtui.errors import GuardRefused
from etcdtui.model.cluster import ClusterState, Node, RunState
from etcdtui.model.monitoring.log_line import stamp_of
from etcdtui.ops.engine.plan import Outcome
from etcdtui.providers.base import is_managed
from etcdtui.providers.ssh.connection.commands.shell import Shell
from etcdtui.providers.ssh.connection.hints import Subjects
from etcdtui.providers.ssh.host.host import _Detector
from etcdtui.providers.ssh.provider import SshProvider
from etcdtui.tasks import Tasks
from etcdtui.ui.widgets.logfeed import LogFeed
from tests.labs.hosts.clusters import ASIDE, LOG_FILE, MANIFEST_FILE, MIXED, OLDER, LabCluster
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.machines import Machine
from tests.labs.hosts.opened import Answers, Seen, opened
from tests.support.chains import commands_in
from tests.support.pki import make_pki
from tests.support.releases import BUILT, DEBIAN
from tests.support.timeouts import scaled_timeout
from tests.support.upgrade_path import assert_no_writes_lost, follow_upgrade_path
from tests.support.waiting import wait_until
from tests.support.writer import Writer

pytestmark = pytest.mark.timeout(150)


def node_of(state: ClusterState, name: str) -> Node:
    row = state.find(name)
    assert row is not None
    assert row.node is not None
    return row.node


def runs_none(machine: Machine) -> bool:
    return machine.run("pgrep", "-x", "etcd", check=False) == ""


def stopped(name: str, state: ClusterState) -> bool:
    return node_of(state, name).run_state is RunState.STOPPED


def detail_of(state: ClusterState, name: str) -> str:
    return node_of(state, name).detail


def drift_of(seen: Seen) -> str:
    return " / ".join(f.message for f in seen.session.diagnosis.check_health().findings if f.check == "drift")


def collect(
    provider: SshProvider, node: str, stop: threading.Event, lines: list[str], came: threading.Event
) -> None:
    for line in provider.inspector.logs.log_follow(node, stop.is_set):
        lines.append(line)
        came.set()


@pytest.mark.long
def test_hint_saves_the_second_survey_of_a_unit_and_a_wrong_one_changes_nothing(hosts, monkeypatch):
    LabCluster(hosts, MIXED).up()
    surveys = []
    survey = _Detector._run_survey
    monkeypatch.setattr(_Detector, "_run_survey", lambda *args: surveys.append(args) or survey(*args))

    def detect(name, hint=None):
        surveys.clear()
        with closing(
            SshProvider(SshProfile(name=name, hosts=(name,), ssh_config=hosts.ssh_config))
        ) as provider:
            host = provider.host(name)
            host.hints.subjects = hint or host.hints.subjects
            host.connection.wait(scaled_timeout(15))
            probe = host.probe()
            return host.etcd, probe.unit.get("Id"), len(surveys)

    for name, unhinted in (("n1", 2), ("n2", 1), ("n3", 1)):
        service, unit, count = detect(name)
        assert count == unhinted
        assert detect(name) == (service, unit, 1)
        assert detect(name, Subjects("ssh.service", "/tmp")) == (service, unit, unhinted)


def test_systemd_static_pod_and_process_are_found_stopped_and_started(hosts: Lab, tmp_path: Path) -> None:
    lab = hosts
    LabCluster(lab, MIXED).up()
    with opened(lab, tmp_path) as seen:
        seen.settled()
        words = {n.name: n.detail for n in seen.session.state().nodes}
        assert "kvstore.service active (running) since " in words["n1"]
        assert f"static pod {MANIFEST_FILE}" in words["n2"]
        assert "started manually" in words["n3"]
        manifest = lab["n2"].run("cat", MANIFEST_FILE)
        seen.done("stop-node", "n1")
        seen.until(partial(stopped, "n1"))
        refused = seen.act("stop-all")
        assert refused.outcome is Outcome.REFUSED
        seen.done("stop-all", override="lab")
        for name in ("n1", "n2", "n3"):
            # An exited process is listed until its parent has reaped it.
            wait_until(partial(runs_none, lab[name]), "no etcd runs")
            seen.until(partial(stopped, name))
        assert lab["n2"].run("cat", ASIDE) == manifest
    # A console that did not see the nodes being stopped can also start them.
    with opened(lab, tmp_path) as seen:
        seen.until(lambda s: len([n for n in s.nodes if n.run_state is RunState.STOPPED]) == 3)
        seen.done("start-all")
        seen.settled(timeout=60)
        assert lab["n2"].run("cat", MANIFEST_FILE) == manifest
        assert not lab["n2"].run("sh", "-c", f"ls {ASIDE} 2>/dev/null || :")
        for name in ("n1", "n2", "n3"):
            before = seen.row(name).node.pid
            message = seen.done("kill-node", name)
            assert f"pid {before}" in message
            if name == "n3":
                seen.done("start-node", name)
            seen.settled()
        seen.until(lambda s: "restarted 1 time by systemd" in detail_of(s, "n1"))


def test_stop_and_start_send_the_commands_that_were_planned_before_the_stop(
    lab: Lab, mixed: LabCluster, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    sent, run = [], Shell.run

    def record(shell, argv, **options):
        sent.extend(map(shlex.join, commands_in(argv)))
        return run(shell, argv, **options)

    monkeypatch.setattr(Shell, "run", record)
    with opened(lab, tmp_path) as seen:
        # A plain process has no command that is known in advance.
        for name, count in (("n1", 1), ("n2", 1), ("n3", 0)):
            seen.settled()
            assert (seen.provider.lifecycle.plan_restart(name) is not None) == (name == "n2")
            for plan, reviewed in [
                (p, p(name)) for p in (seen.provider.lifecycle.plan_stop, seen.provider.lifecycle.plan_start)
            ]:
                operation = plan(name)
                assert operation.commands == reviewed.commands
                assert len(reviewed.commands) == count
                sent.clear()
                assert operation.start == reviewed.start
                operation.run()
                for command in reviewed.commands:
                    assert any(line.endswith(command.removeprefix("sudo ")) for line in sent)
        seen.settled()


def test_unit_that_has_changed_since_the_review_is_checked_again(
    lab: Lab, mixed: LabCluster, tmp_path: Path
) -> None:
    drop_in = "/run/systemd/system/kvstore.service.d/split.conf"
    with opened(lab, tmp_path) as seen:
        seen.settled()
        plan = seen.session.prepare("restart-node", seen.row("n1"))
        pid = lab["n1"].run("pgrep", "-x", "etcd")
        reports = []
        lab["n1"].write(drop_in, "[Service]\nEnvironment=ETCD_FORCE_NEW_CLUSTER=true\n")
        try:
            lab["n1"].run("systemctl", "daemon-reload")
            result = seen.session.execute(plan, progress=reports.append)
        finally:
            lab["n1"].run("rm", drop_in)
            lab["n1"].run("systemctl", "daemon-reload")

        assert result.outcome is Outcome.REFUSED and "force-new-cluster" in result.message, result.message
        assert lab["n1"].run("pgrep", "-x", "etcd") == pid

        reports.clear()
        plan = seen.session.prepare("restart-node", seen.row("n1"))
        assert seen.session.execute(plan, progress=reports.append).outcome is Outcome.DONE
        assert not [report.text for report in reports if report.is_notice]


LATE = {
    "/run/systemd/system/late.service": "[Service]\nType=oneshot\nExecStart=/bin/sleep 4\n",
    "/run/systemd/system/kvstore.service.d/late.conf": "[Unit]\nWants=late.service\nAfter=late.service\n",
}
"""Unit files that make etcd wait for another unit, like a slow network-online.target."""


@pytest.mark.long
def test_queued_unit_start_is_not_reported_as_a_failure(lab: Lab, mixed: LabCluster, tmp_path: Path) -> None:
    machine = lab["n1"]
    with opened(lab, tmp_path) as seen:
        seen.settled()
        try:
            for file, text in LATE.items():
                machine.write(file, text)
            machine.run("systemctl", "daemon-reload")
            seen.done("stop-node", "n1")
            assert seen.provider.lifecycle.plan_start("n1").run().text == "n1: started"
            seen.until(lambda s: "queued by systemd" in detail_of(s, "n1"))
            seen.settled()
        finally:
            machine.run("rm", "-rf", *LATE)
            machine.run("systemctl", "daemon-reload")


def test_start_succeeds_while_systemd_is_restarting_a_killed_unit(
    lab: Lab, mixed: LabCluster, tmp_path: Path
) -> None:
    with opened(lab, tmp_path) as seen:
        seen.settled()
        for _ in range(3):
            # Reset the start limit, because systemd gives up after five starts in 10 s.
            lab["n1"].run("systemctl", "reset-failed", "kvstore")
            assert "again" in seen.provider.lifecycle.plan_kill("n1").run().text
            assert seen.provider.lifecycle.plan_start("n1").run().text
        seen.settled()


TORRENT = """
exec perl -e '$| = 1; my $x = "x" x 150; for my $r (0 .. 199) {
    print map { $r * 200 + $_ . " of many $x\\n" } 0 .. 199; select(undef, undef, undef, 0.02)
}' >> """
"""Command that appends 40,000 lines in just over four seconds."""


def has_one_connection(machine: Machine) -> bool:
    output = machine.run("ss", "-Htn", "state", "established", "sport", "=", ":22")
    return len(output.splitlines()) == 1


def next_second(machine: Machine) -> str:
    """Wait until the host's clock shows another second, and return that time."""
    now = partial(machine.run, "date", "+%F %T")
    first = now()
    wait_until(lambda: now() != first, "the next second")
    return now().strip()


@pytest.mark.long
def test_logs_of_every_kind_are_read_and_followed(lab: Lab, mixed: LabCluster, tmp_path: Path) -> None:
    with opened(lab, tmp_path) as seen:
        seen.settled()
        for name in ("n1", "n2", "n3"):
            lines = seen.provider.inspector.logs.log_tail(name, 50)
            assert any("raft" in line or "etcd" in line for line in lines)
            # The journal goes by the arrival of a line, so only a time after this read excludes all of them.
            moment = next_second(lab[name])
            stop = threading.Event()
            followed: list[str] = []
            came = threading.Event()
            thread = threading.Thread(target=collect, args=(seen.provider, name, stop, followed, came))
            thread.start()
            # Every member logs leadership changes. Retry, because following may start after the first one.
            for _ in range(4):
                leader = seen.session.state().leader_row
                assert leader is not None
                other = next(r.name for r in seen.session.state().rows if r.name != leader.name)
                seen.done("move-leader", other)
                if came.wait(2):
                    break
            assert came.is_set(), name
            stop.set()
            thread.join(5)
            assert not thread.is_alive()
            assert not any("stderr F" in line for line in followed)
            # Read from a point in time on the host's clock.
            since = seen.provider.inspector.logs.log_from(name, moment, 1000)
            assert (earlier := set(filter(stamp_of, lines))) and earlier.isdisjoint(since)
            assert set(followed) <= set(since)
            assert seen.provider.inspector.logs.log_from(name, moment, 2) == since[:2]
            # All concurrent activity shares one SSH connection per host, including the jump host.
            for machine in (lab.jump, lab[name]):
                wait_until(partial(has_one_connection, machine), "one connection")
            assert seen.provider.inspector.logs.log_from(name, "2999-01-01 00:00:00", 10) == ()


@pytest.mark.long
def test_following_a_fast_log_does_not_slow_down_polling(lab: Lab, mixed: LabCluster, tmp_path: Path) -> None:
    with opened(lab, tmp_path) as seen:
        seen.settled()
        feed = LogFeed(Tasks("test"), seen.provider, "n3")
        deadline = time.monotonic() + scaled_timeout(20)
        followed = 0
        while followed < 2:
            # The first line may come from the initial tail. The second proves that following has started.
            followed += any("follows" in line for line in feed.take())
            lab["n3"].run("sh", "-c", f"echo follows $(date +%N) >> {LOG_FILE}")
            assert time.monotonic() < deadline
        writer = threading.Thread(target=lambda: lab["n3"].run("sh", "-c", TORRENT + LOG_FILE))
        writer.start()
        got: list[str] = []
        good: list[bool] = []
        while writer.is_alive():
            began = time.monotonic()
            answers = seen.session.fresh(3).answers
            good.append(len(answers) == 3 and time.monotonic() - began < 1.5)
            got += feed.take()
        writer.join()
        deadline = time.monotonic() + scaled_timeout(20)
        while sum("of many" in line for line in got) < 40_000 and time.monotonic() < deadline:
            time.sleep(0.1)
            got += feed.take()
        feed.close()
        numbers = [int(line.split()[0]) for line in got if " of many " in line]
        assert numbers == list(range(40_000))
        # Tolerate one slow poll, in case the whole machine stalled.
        assert good.count(False) <= 1 and good.count(True) >= 3, good


def test_drift_between_unit_process_and_data_is_reported(
    lab: Lab, cluster: LabCluster, tmp_path: Path
) -> None:
    with opened(lab, tmp_path) as seen:
        seen.settled()
        seen.done("stop-node", "n1")
        lab["n1"].run("systemctl", "disable", "-q", "etcd")
        lab["n1"].run("sh", "-c", "set -a; . /etc/default/etcd; setsid runuser -u etcd -- /usr/bin/etcd "
                      ">/dev/null 2>&1 </dev/null & sleep 0.5")  # fmt: skip
        seen.provider.hosts()["n1"].probe(full=True)
        seen.until(lambda s: "outside of the unit" in detail_of(s, "n1"))
        assert "n1: an etcd runs on its data outside of the unit" in drift_of(seen)
        seen.done("stop-node", "n1")
        assert lab["n1"].run("pgrep", "-x", "etcd", check=False) == ""
        seen.until(lambda s: "it does not start at boot" in detail_of(s, "n1"))
        lab["n1"].run("mv", "/var/lib/etcd/default", "/var/lib/etcd/kept")
        seen.provider.hosts()["n1"].probe(full=True)
        seen.until(lambda s: "/var/lib/etcd/default is missing" in detail_of(s, "n1"))
        with pytest.raises(GuardRefused, match="n1 has lost its data"):
            seen.act("start-node", "n1")
        # Remove the last configuration that could run the member on this host.
        lab["n1"].run("mv", "/etc/default/etcd", "/etc/default/etcd.away")
        seen.provider.hosts()["n1"].probe(full=True)
        seen.until(lambda s: "data in /var/lib/etcd/kept" in "".join(node.detail for node in s.nodes))
        # The search skips caches.
        lab["n1"].run("mv", "/var/lib/etcd/kept", "/var/lib/etcd/.cache")
        seen.provider.hosts()["n1"].probe(full=True)
        seen.until(lambda s: "n1" not in {node.name for node in s.nodes} and not s.pending)
        assert "is down, and nothing on n1 is set up to run it" in drift_of(seen)
        lab["n1"].run("mv", "/etc/default/etcd.away", "/etc/default/etcd")
        lab["n1"].run("mv", "/var/lib/etcd/.cache", "/var/lib/etcd/default")
        lab["n1"].run("systemctl", "enable", "-q", "etcd")
        seen.provider.hosts()["n1"].probe(full=True)
        seen.until(lambda s: "n1" in {node.name for node in s.nodes})
        seen.done("start-node", "n1")
        seen.settled()
        assert drift_of(seen) == "members, units, processes and data agree"


EVENTS = """\
[Service]
ExecStart=/opt/etcd/etcd --config-file=/etc/events.yaml
"""
EVENTS_FILE = """\
name: events
data-dir: /var/lib/events
listen-client-urls: http://127.0.0.1:22379
advertise-client-urls: http://127.0.0.1:22379
listen-peer-urls: http://127.0.0.1:22380
initial-advertise-peer-urls: http://127.0.0.1:22380
initial-cluster: events=http://127.0.0.1:22380
"""


def test_another_cluster_on_the_same_host_is_left_alone(
    lab: Lab, cluster: LabCluster, tmp_path: Path
) -> None:
    """For example, a separate etcd for Kubernetes events next to the main one."""
    host = lab["n1"]
    host.write("/etc/systemd/system/events.service", EVENTS)
    host.write("/etc/events.yaml", EVENTS_FILE)
    host.run("systemctl", "daemon-reload")
    host.run("systemctl", "start", "events")
    try:
        with opened(lab, tmp_path) as seen:
            seen.settled()
            seen.done("stop-node", "n1")
            seen.provider.hosts()["n1"].probe(full=True)
            seen.until(lambda s: detail_of(s, "n1").startswith("etcd.service inactive"))
            assert drift_of(seen) == "members, units, processes and data agree"
            assert host.run("systemctl", "is-active", "events").strip() == "active"
            seen.done("start-node", "n1")
    finally:
        host.run("sh", "-c", "systemctl stop events; rm -rf /etc/systemd/system/events.service "
                 "/etc/events.yaml /var/lib/events; systemctl daemon-reload")  # fmt: skip


def test_tls_files_in_the_kubeadm_layout_are_read_from_the_hosts(hosts: Lab, tmp_path: Path) -> None:
    """Root-only keys are read with sudo, which needs a password on one of the hosts."""
    addresses = tuple(m.address for m in hosts.nodes)
    make_pki(tmp_path / "pki", dns=("localhost",), ips=("127.0.0.1", *addresses))
    LabCluster(hosts, ("static", "unit", "unit"), tls=tmp_path / "pki").up()
    prompter = Answers(pat="pat-secret")
    with opened(hosts, tmp_path, prompter=prompter, hosts=("n1", "pat@n2", "n3")) as seen:
        seen.settled()
        assert all(row.endpoint.startswith("https://") for row in seen.session.state().rows)
        assert [p.split(" of ")[0] for p in prompter.prompts] == ["sudo password"]
        seen.done("snapshot-save", directory=str(tmp_path / "saved"))
        assert len(prompter.prompts) == 1


@pytest.mark.long
@pytest.mark.timeout(900)
def test_upgrade_from_34_to_37_and_downgrade_to_35_lose_no_writes(hosts: Lab, tmp_path: Path) -> None:
    """The release symlink is switched host by host. An unsupported flag is detected before the upgrade."""
    lab, cluster = hosts, LabCluster(hosts, ("unit", "unit", "process"))
    cluster.up(before=OLDER)
    with opened(lab, tmp_path) as seen:
        seen.settled()
        assert {status.version for status in seen.session.state().answers} == {DEBIAN}
        assert is_managed(seen.provider)
        assert [release.version for release in seen.provider.lifecycle.releases()] == [
            DEBIAN,
            *BUILT.values(),
        ]
        with Writer(seen.provider.seeds(), reach=seen.provider.dial) as writer:
            follow_upgrade_path(seen.session)
            assert_no_writes_lost(writer)
        for machine in lab.nodes:
            assert machine.run("readlink", "/opt/etcd").strip().endswith(f"etcd-v{BUILT['3.5']}")
        for name in ("n1", "n2", "n3"):
            assert "No custom content found" in seen.provider.data.tools.plan_v2_check(name).run().text
        flagged = "/^ExecStart/s/$/ --enable-v2=true/"
        lab["n1"].run("sed", "-i", flagged, "/etc/systemd/system/kvstore.service")
        lab["n1"].run("systemctl", "daemon-reload")
        with pytest.raises(GuardRefused, match=r"settings: n1: --enable-v2 \(kvstore\.service\)"):
            seen.act("upgrade", version=BUILT["3.6"])


@pytest.mark.long
def test_systemd_does_not_kill_a_started_etcd_that_is_not_ready_yet(hosts: Lab, tmp_path: Path) -> None:
    """Without quorum, etcd does not report readiness, just as while it loads a large database."""
    cluster, machine = LabCluster(hosts), hosts.nodes[0]
    cluster.up()
    timeout = f"TimeoutStartSec={scaled_timeout(5):.0f}"
    machine.write("/run/systemd/system/etcd.service.d/timeout.conf", f"[Service]\n{timeout}\n")
    machine.run("systemctl", "daemon-reload")
    with opened(hosts, tmp_path) as seen:
        seen.settled()
        for other in hosts.nodes:
            cluster.stays_dead(other)
        seen.provider.lifecycle.plan_start(machine.name).run()
    show = ("systemctl", "show", "-p", "ActiveState,MainPID", "etcd")
    before = machine.run(*show)
    # This returns when systemd gives up on a later unit with the same timeout.
    with pytest.raises(RuntimeError, match="timeout"):
        machine.run("systemd-run", "-p", "Type=notify", "-p", timeout, "sleep", "infinity", timeout=300)
    assert machine.run(*show) == before
    assert "ActiveState=activating" in before
