"""The scripts that start an etcd by hand. They run on this machine, with `sleep` in the place of etcd."""

import contextlib
import grp
import os
import pwd
import shutil
import subprocess
import tempfile
from pathlib import Path
from unittest import mock

import psutil
import pytest

from etcdtui.config.remote import SshHost
from etcdtui.providers.ssh.connection.commands.result import CommandResult
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.detect.supervision import HostAction
from etcdtui.providers.ssh.host.service.process import PlainProcess
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until

needs_root = pytest.mark.skipif(os.geteuid() != 0, reason="needs root")
UNLISTED = 54321
"""A UID without an entry in /etc/passwd."""
SLEEP = ("/bin/sleep", "600")
TOOLS = "cat dirname env getent grep id mkdir nohup readlink sh stat tee test tr"


class Machine:
    """A host whose PATH has no sudo."""

    def __init__(self, root: Path) -> None:
        self.root, self.data, self.bin = root, root / "data", root / "bin"
        self.started = []
        for folder in (self.data, self.bin):
            folder.mkdir()
            folder.chmod(0o755)
        self.install(*TOOLS.split(), "setpriv")

    def install(self, *tools):
        for tool in tools:
            (self.bin / tool).symlink_to(shutil.which(tool))

    def run(self, argv, *, stdin=b"", timeout):
        environ = {"PATH": str(self.bin), "ETCD_OF_THE_LOGIN": "1"}
        done = subprocess.run(
            argv, input=stdin, env=environ, capture_output=True, timeout=scaled_timeout(timeout), check=False
        )
        return CommandResult(done.returncode, done.stdout, done.stderr.decode())

    def service(self, profile=None, **facts) -> PlainProcess:
        defaults = {"argv": SLEEP, "cwd": str(self.root), "settings": {"data-dir": str(self.data)}}
        detected = DetectedService(ServiceManager.PROCESS, **defaults | facts)
        if detected.uid > 0:
            os.chown(self.data, detected.uid, -1)
        host = mock.Mock(etcd=detected, configured=profile or SshHost())
        host.shell = mock.Mock(uid=os.geteuid(), run=self.run, sudo=self.run)
        host.shell.name = "n1"
        return PlainProcess(host)

    def start(self, service) -> psutil.Process:
        process = psutil.Process(int(service.command(HostAction.START).command.run()))
        self.started.append(process)
        wait_until(lambda: tuple(process.cmdline()) == SLEEP, "the process has started")
        return process


@pytest.fixture
def machine():
    # Other accounts cannot enter the directories of pytest.
    with tempfile.TemporaryDirectory(dir="/tmp") as folder:
        Path(folder).chmod(0o755)
        machine = Machine(Path(folder))
        yield machine
        for process in machine.started:
            with contextlib.suppress(psutil.NoSuchProcess):
                process.kill()


def output_of(process):
    stdout, stderr = (Path(f"/proc/{process.pid}/fd/{number}").readlink() for number in (1, 2))
    assert stdout == stderr
    return stderr


def groups_of(process):
    lines = Path(f"/proc/{process.pid}/status").read_text().splitlines()
    return {int(word) for line in lines if line.startswith("Groups:") for word in line.split()[1:]}


def summary(service):
    return service.command(HostAction.START).summary


def test_starting_a_running_process_again_keeps_its_pid(machine):
    file = machine.root / "pid"
    service = machine.service(pid_file=str(file), env={"A": "1 2"})

    first = machine.start(service)
    assert (first.cwd(), first.environ()["A"]) == (str(machine.root), "1 2")
    assert machine.start(service) == first
    assert file.read_text() == f"{first.pid}\n"

    first.kill()
    psutil.wait_procs([first], timeout=scaled_timeout(10))
    second = machine.start(service)
    assert second != first
    assert file.read_text() == f"{second.pid}\n"


def test_parent_is_not_pid_1_and_exits_with_the_process(machine):
    process = machine.start(machine.service())
    parent = process.parent()
    assert parent.pid != 1 and parent.name() == "sh"

    process.kill()
    wait_until(
        lambda: not parent.is_running() or parent.status() == psutil.STATUS_ZOMBIE,
        "the parent exits",
        ignore=psutil.NoSuchProcess,
    )


def test_process_without_a_log_file_logs_to_its_data_directory(machine):
    machine.data.rmdir()
    service = machine.service()
    assert summary(service).endswith(f"with its output in {machine.data}/etcd.log")
    assert service.start_obstacle() == "" and not machine.data.exists()

    assert output_of(machine.start(service)) == machine.data / "etcd.log"
    assert machine.data.stat().st_mode & 0o777 == 0o700


def test_log_is_continued_also_after_its_directory_was_deleted(machine):
    log = machine.root / "logs" / "etcd.log"
    service = machine.service(log_file=str(log))
    assert summary(service).endswith(f"with its output in {log}")
    assert output_of(machine.start(service)) == log

    log.write_text("earlier\n")
    machine.start(service)
    assert log.read_text() == "earlier\n"


def test_named_pipe_as_a_log_is_an_obstacle(machine):
    os.mkfifo(pipe := machine.root / "pipe")
    assert f"cannot write its log {pipe}" in machine.service(log_file=str(pipe)).start_obstacle()


def test_missing_working_directory_is_an_obstacle(machine):
    gone = machine.root / "gone"
    assert machine.service(cwd=str(gone)).start_obstacle() == f"its start needs the missing directory {gone}"


@needs_root
@pytest.mark.parametrize(("groups", "primary"), [((700, 701, 702), 700), ((), 65534)])
def test_root_needs_neither_sudo_nor_an_entry_in_passwd(machine, groups, primary):
    service = machine.service(uid=UNLISTED, groups=groups, env={"ETCD_NAME": "n1"})
    assert service.start_obstacle() == ""

    process = machine.start(service)
    assert (set(process.uids()), set(process.gids())) == ({UNLISTED}, {primary})
    assert groups_of(process) == {primary, *groups}
    assert [name for name in process.environ() if name.startswith("ETCD_")] == ["ETCD_NAME"]
    assert output_of(process).stat().st_uid == UNLISTED


@needs_root
@pytest.mark.parametrize("tool", ["setpriv", "nsenter", "su"])
def test_account_without_known_groups_gets_those_of_its_entry(machine, tool):
    (machine.bin / "setpriv").unlink()
    machine.install(tool)
    account = pwd.getpwnam("daemon")

    process = machine.start(machine.service(uid=account.pw_uid))
    assert (set(process.uids()), set(process.gids())) == ({account.pw_uid}, {account.pw_gid})
    assert groups_of(process) <= {account.pw_gid, *(g.gr_gid for g in grp.getgrall() if "daemon" in g.gr_mem)}
    assert process.environ()["HOME"] == account.pw_dir


@needs_root
def test_busybox_is_enough_unless_a_group_would_be_lost(machine):
    busybox = shutil.which("busybox") or pytest.skip("busybox is not installed")
    for tool in machine.bin.iterdir():
        # Debian's build lacks nohup.
        if tool.name != "nohup":
            tool.unlink()
    subprocess.run([busybox, "--install", "-s", machine.bin], check=True)

    assert set(machine.start(machine.service(uid=UNLISTED, groups=(700,))).gids()) == {700}
    assert "in the groups 700,701" in machine.service(uid=UNLISTED, groups=(700, 701)).start_obstacle()


@needs_root
def test_host_without_a_way_to_the_account_is_an_obstacle_and_starts_nothing_as_root(machine):
    (machine.bin / "setpriv").unlink()
    service = machine.service(uid=UNLISTED)
    assert f"runs a command as UID {UNLISTED}" in service.start_obstacle()

    result = service.command(HostAction.START).command.call()
    assert result.code and not result.out and not any(machine.data.iterdir())


@needs_root
def test_files_that_root_has_opened_for_another_account_do_not_block_its_start(machine):
    private, log, pid_file = (machine.root / name for name in ("private", "log", "pid"))
    private.mkdir(mode=0o700)
    log.touch(mode=0o644)
    service = machine.service(uid=UNLISTED, cwd=str(private), log_file=str(log), pid_file=str(pid_file))
    assert summary(service).endswith(f"in {log} (if that is not writable, in {machine.data}/etcd.log)")
    assert service.start_obstacle() == ""

    process = machine.start(service)
    assert (output_of(process), process.cwd()) == (machine.data / "etcd.log", str(private))
    assert (pid_file.read_text(), pid_file.stat().st_uid) == (f"{process.pid}\n", 0)

    os.chown(log, UNLISTED, -1)
    assert output_of(machine.start(machine.service(uid=UNLISTED, log_file=str(log)))) == log


@needs_root
def test_root_follows_no_link_for_the_account(machine):
    private, link = machine.root / "private", machine.data / "link"
    private.mkdir(mode=0o700)
    link.symlink_to(private)
    assert f"cannot enter {link}" in machine.service(uid=UNLISTED, cwd=str(link)).start_obstacle()

    pid_file = machine.data / "pid"
    pid_file.symlink_to(private / "file")
    (private / "file").touch()
    obstacle = machine.service(uid=UNLISTED, pid_file=str(pid_file)).start_obstacle()
    assert f"cannot write its PID file {pid_file}" in obstacle


@needs_root
def test_account_that_can_write_no_log_is_an_obstacle(machine):
    service = machine.service(uid=UNLISTED, log_file=str(machine.root / "log"))
    machine.data.chmod(0o500)
    assert f"UID {UNLISTED} cannot write its log" in service.start_obstacle()


@needs_root
def test_command_that_switches_the_account_itself_is_run_by_the_login(machine):
    command = ("setpriv", f"--reuid={UNLISTED}", "--regid=700", "--clear-groups", *SLEEP)
    service = machine.service(SshHost(command=command), uid=UNLISTED, argv=command)
    assert set(machine.start(service).uids()) == {UNLISTED}
