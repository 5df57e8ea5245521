"""Runs the operator's install command on a host, and finds out what else a new etcd binary affects."""

from collections.abc import Callable, Collection
from functools import partial

from etcdtui.errors import NodeError, OutcomeUnknown, ProviderError
from etcdtui.model.text import sanitize
from etcdtui.polling import attempts
from etcdtui.providers.operation import Operation
from etcdtui.providers.progress import report_progress
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.shell import SAFELY, HostCommand, checked
from etcdtui.providers.ssh.host.detect.detection import running_process
from etcdtui.providers.ssh.host.detect.unit import environment_files
from etcdtui.providers.ssh.host.host import KUBESPRAY_ENVIRONMENT
from etcdtui.providers.ssh.host.releases.versions import FIND_TIMEOUT, Releases

JOB_DIR = "/run/etcdtui-install"
COMMAND_TIMEOUT = 1800.0
"""Seconds to wait for the command. It is never killed, because that would leave a package half installed."""
POLL_INTERVAL = 1.0
_RUNNING = "running"
_NO_STATUS = "none"

# The command has its own session, so it survives a lost connection and has no terminal to prompt on.
# dd limits the log: /run is in memory, and a prompt may repeat forever at the end of its input.
# The script returns when the job closes its output. Until then the job may look dead: during an exec,
# a process has no command line.
_START = Script(
    r"""
set -e
mkdir -p -m 700 "$1"
rm -f "$1/status" "$1/log"
export DEBIAN_FRONTEND=noninteractive NEEDRESTART_MODE=l PATH="$PATH:/usr/sbin:/sbin"
# shellcheck disable=SC2046
pid=$(nohup $(command -v setsid) sh -c 'echo $$; exec >/dev/null
    { sh -c "$2"; code=$?; sleep 1; echo $code > "$1/status"; } 2>&1 |
    dd bs=1 count=4000000 of="$1/log"' sh "$1" "$2" </dev/null 2>/dev/null &)
echo "$pid" > "$1/pid"
""",
    needs="dd mkdir nohup rm sleep",
    optional="setsid",
)
_STATUS = Script(
    rf"""
state={_NO_STATUS}
! grep -qsF -- "$1" "/proc/$(cat "$1/pid")/cmdline" || state={_RUNNING}
[ ! -s "$1/status" ] || state=$(cat "$1/status")
echo "$state"
tail -c 2000 "$1/log" || :
""",
    needs="cat grep tail",
)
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
        start = HostCommand(self._host.shell, script(_START, JOB_DIR, command))
        summary = f"run `{command}` as root, with its output in {JOB_DIR}/log"
        return self._host.shell.operation(summary, partial(self._run, start, version, waiting), start)

    def _run(self, start: HostCommand, version: str, waiting: Callable[[str], None]) -> str:
        name = self._host.name
        status, _ = self._status()
        if status == _RUNNING:
            # An interrupted plan has left its command running.
            status, _ = self._wait(waiting)
        if status == "0" and self._releases.find().current == version:
            return f"{name}: etcd {version} is already installed"
        start.run()
        status, lines = self._wait(waiting)
        hint = f"its output is in {JOB_DIR}/log on {name}"
        if status != "0":
            ending = "was killed" if status == _NO_STATUS else f"exited with {sanitize(status, 10)}"
            output = " | ".join(lines[-5:]) or "no output"
            raise NodeError(f"{name}: the command {ending}: {output}", f"it must not prompt; {hint}")
        if (folder := self._releases.find()).current != version:
            raise NodeError(
                f"{name}: after the command, {sanitize(folder.program)} is etcd "
                f"{folder.current or 'of an unknown version'}, not {version}",
                f"name the exact version in the command; {hint}",
            )
        return f"{name}: installed etcd {version}"

    def _status(self) -> tuple[str, list[str]]:
        """Return the state or exit code of the last command, and its last lines."""
        result = checked(self._host.shell.sudo(script(_STATUS, JOB_DIR)), self._host.name)
        status, _, output = result.text.partition("\n")
        return status, [sanitize(line.strip(), 160) for line in output.splitlines() if line.strip()]

    def _wait(self, waiting: Callable[[str], None]) -> tuple[str, list[str]]:
        name = self._host.name
        for _ in attempts(COMMAND_TIMEOUT, POLL_INTERVAL):
            try:
                status, lines = self._status()
            except (ProviderError, OutcomeUnknown) as error:
                # The command may restart sshd or the network.
                status, lines = _RUNNING, [sanitize(error.message)]
            if status != _RUNNING:
                return status, lines
            waiting(f"{name}: {lines[-1] if lines else 'the command is running'}")
        raise OutcomeUnknown(
            f"{name}: the command has not finished after {COMMAND_TIMEOUT / 60:g} minutes",
            f"see {JOB_DIR}/log there; resuming the plan waits for it again",
        )
