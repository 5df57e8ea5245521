"""Runs the operator's install command on a host, and finds out what else a new etcd binary affects."""

from collections.abc import Callable, Collection
from functools import partial

from etcdtui.errors import NodeError
from etcdtui.model.text import sanitize
from etcdtui.providers.operation import Operation
from etcdtui.providers.progress import report_progress
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.shell import SAFELY, checked
from etcdtui.providers.ssh.host.detect.detection import running_process
from etcdtui.providers.ssh.host.detect.unit import environment_files
from etcdtui.providers.ssh.host.host import KUBESPRAY_ENVIRONMENT
from etcdtui.providers.ssh.host.releases.job import Job
from etcdtui.providers.ssh.host.releases.versions import FIND_TIMEOUT, Releases

JOB_DIR = "/run/etcdtui-install"
# Arguments: the binary, its version, then units. Prints the pid, version and unit of each user of the binary.
_USERS = Script(SAFELY, script_file(__name__, "installation_users.sh"), needs="grep tr", optional="systemctl")


class HostInstallation:
    """See `etcdtui.providers.parts.hosts.Installation`.

    Args:
        members: the pids of this cluster's members on the same machine.
    """

    def __init__(self, releases: Releases, members: Collection[int | None] = ()) -> None:
        self._releases = releases
        self._host = releases.host
        self._members = members

    def other_users(self) -> dict[str, str]:
        host = self._host
        folder = self._releases.last_found()
        units = [unit for unit, is_enabled in host.probe(full=True).candidates.items() if is_enabled]
        argv = script(_USERS, folder.program, folder.current, *units)
        output = checked(host.shell.run_privileged(argv, timeout=FIND_TIMEOUT), host.name).text
        users = [words for line in output.splitlines() if len(words := line.split(" ")) == 3]
        member_services = {
            host.etcd.unit,
            *(unit or pid for pid, _, unit in users if pid in map(str, self._members)),
        }
        # A running unit is listed twice, first with its version.
        return {
            sanitize(unit or f"pid {pid}", 80): version
            for pid, version, unit in reversed(users)
            if (unit or pid) not in member_services
        }

    def task_after_change(self, version: str) -> str:
        files = environment_files(self._host.probe(full=True).unit)
        if {KUBESPRAY_ENVIRONMENT, "/etc/etcd-events.env"}.intersection(files):
            return (
                f"set `etcd_version: {version}` in Kubespray's inventory (v{version} before Kubespray 2.28), "
                "or its next run installs its own version; also set etcd_binary_checksum if Kubespray does "
                "not know this version"
            )
        if self._releases.last_found().link:
            return ""
        return f"if Ansible or a similar tool installs etcd, set its version to {version} there too"

    def runs_installed_binary(self) -> bool:
        host = self._host
        program = self._releases.last_found().program
        process = running_process(host.probe(full=True), host.configured, host.etcd)
        if process is None:
            return False
        return not host.shell.sudo(["test", f"/proc/{process.pid}/exe", "-ef", program]).code

    def plan_command(
        self, command: str, version: str, waiting: Callable[[str], None] = report_progress
    ) -> Operation:
        shell = self._host.shell
        job = Job(shell, JOB_DIR, waiting)
        summary = f"run `{command}` as root, with its output in {JOB_DIR}/log"
        return shell.operation(summary, partial(self._run, job, command, version), job.starter(command))

    def _run(self, job: Job, command: str, version: str) -> str:
        name = self._host.name
        if job.has_succeeded() and self._releases.find().current == version:
            return f"{name}: etcd {version} is already installed"
        job.run(command)
        if (folder := self._releases.find()).current != version:
            raise NodeError(
                f"{name}: after the command, {sanitize(folder.program)} is etcd "
                f"{folder.current or 'of an unknown version'}, not {version}",
                f"name the exact version in the command; {job.hint}",
            )
        return f"{name}: installed etcd {version}"
