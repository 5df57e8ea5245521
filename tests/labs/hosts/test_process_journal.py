"""Two real etcd 3.4 of one name and account log to a host's journal, because their parent is PID 1."""

import subprocess
from collections.abc import Iterator
from itertools import takewhile
from unittest import mock

import pytest

from etcdtui.etcd.exit_reason import exit_reason
from etcdtui.etcd.starts import READY, read_starts
from etcdtui.model.settings.effective import read_settings
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.service.process import PlainProcess
from tests.labs.hosts.bare import OLDER
from tests.labs.hosts.clusters import LabCluster
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.machines import Machine
from tests.support.waiting import wait_until

# The subshell waits until its parent has exited.
_ORPHAN = 'log=$1; shift; (while [ -d /proc/$$ ]; do sleep 0.05; done; exec "$@") >>"$log" 2>&1 & echo $!'
_CHILD = 'log=$1; shift; ("$@" >>"$log" & echo $!; exec >/dev/null; wait) 2>>"$log" &'


class Member:
    def __init__(self, machine: Machine, folder: str, port: int) -> None:
        self.machine, self.log, self.pid = machine, f"{folder}.log", None
        client, peer = f"http://127.0.0.1:{port}", f"http://127.0.0.1:{port + 1}"
        self.argv = (
            OLDER, "--name=kv", f"--data-dir={folder}", f"--listen-client-urls={client}",
            f"--advertise-client-urls={client}", f"--listen-peer-urls={peer}",
        )  # fmt: skip

    def start(self, how: str, *flags: str) -> None:
        self.pid = int(self.machine.run("sh", "-c", how, "sh", self.log, *self.argv, *flags))

    def serve(self, how: str, *flags: str) -> None:
        served = sum(READY in line for line in self.lines())
        self.start(how, *flags)
        wait_until(lambda: sum(READY in line for line in self.lines()) > served, "its log shows a start")

    def stop(self) -> None:
        self.machine.run("kill", str(self.pid))
        wait_until(lambda: not self.machine.run("ps", "-o", "pid=", str(self.pid), check=False), "it exits")
        self.pid = None

    @property
    def manager(self) -> PlainProcess:
        settings = read_settings(self.argv, {}, lambda _: "")
        detected = DetectedService(
            ServiceManager.PROCESS, argv=self.argv, settings=settings, uid=0, log_file=self.log
        )
        host = mock.Mock(etcd=detected)
        host.detection.pid.return_value = self.pid
        return PlainProcess(host)

    def lines(self, path: str = "/usr/bin") -> list[str]:
        return self.machine.run("env", f"PATH={path}", *self.manager.log_tail(1000), check=False).splitlines()


@pytest.fixture
def members(hosts: Lab) -> Iterator[tuple[Member, Member]]:
    machine = hosts.spare
    LabCluster.clear(machine)
    yield Member(machine, "/srv/kv", 2379), Member(machine, "/srv/kv-events", 2381)
    LabCluster.clear(machine)


@pytest.mark.long
def test_log_has_the_members_own_runs_from_the_journal_and_the_file_in_order(members):
    member, other = members
    for how, count in ((_ORPHAN, 1001), (_CHILD, 1002), (_ORPHAN, 1003)):
        member.serve(how, f"--snapshot-count={count}")
        member.stop()
    other.serve(_ORPHAN)
    assert member.machine.run("grep", "-c", READY, member.log) == "1\n"

    # The first directory has a journalctl that takes only the options of systemd 219.
    for lines in (member.lines(), member.lines("/usr/local/bin:/usr/bin")):
        assert [start.logged["snapshot-count"] for start in read_starts(lines)] == ["1001", "1002", "1003"]
        assert not any("kv-events" in line for line in lines)
    assert [start.settings["data-dir"] for start in read_starts(other.lines())] == ["/srv/kv-events"]

    member.machine.run("rm", "-r", "/srv/kv")
    member.start(_ORPHAN, "--initial-cluster=another=http://localhost:2380")
    member.pid = None
    wait_until(
        lambda: "couldn't find local name" in exit_reason(member.lines(), fatal_only=True),
        lambda: "\n".join([*member.lines()[-30:], "its log shows why it has exited"]),
    )
    assert not exit_reason(other.lines(), fatal_only=True)


def test_journal_of_a_running_member_is_followed(members):
    member, other = members
    member.serve(_ORPHAN)
    other.serve(_ORPHAN)
    manager = member.manager
    assert READY in member.machine.run(*manager.log_since("2000-01-01 00:00:00"))
    assert not member.machine.run(*manager.log_since("2090-01-01 00:00:00"))

    # `timeout` ends the whole process group, when the test ends it.
    argv = [
        "nsenter",
        "-t",
        str(member.machine.init()),
        "-a",
        "sh",
        "-c",
        'echo $$; exec timeout 300 "$@"',
        "sh",
    ]
    with subprocess.Popen([*argv, *manager.log_tail(1000, follow=True)], stdout=subprocess.PIPE) as follower:
        pid = follower.stdout.readline().decode().strip()
        try:
            lines = manager.plain_lines(line.decode().rstrip("\n") for line in follower.stdout)
            assert any(READY in line for line in lines)
            follows = ("pgrep", "-g", pid, "-x", "journalctl")
            wait_until(lambda: "inotify" in _open_files(member.machine, follows), "journalctl follows")

            other.stop()
            member.stop()
            later = list(takewhile(lambda line: "skipped leadership transfer" not in line, lines))
        finally:
            member.machine.run("kill", pid)

    assert sum("N | pkg/osutil: received terminated signal" in line for line in later) == 1


def _open_files(machine: Machine, find: tuple[str, ...]) -> str:
    pids = machine.run(*find, check=False).split()
    return "".join(machine.run("ls", "-l", f"/proc/{pid}/fd", check=False) for pid in pids)
