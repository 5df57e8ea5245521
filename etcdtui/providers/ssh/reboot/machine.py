"""Runs the operator's command on a host, reboots the host, and waits for its return."""

from collections.abc import Callable
from functools import partial
from pathlib import Path

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, NoHostAnswers
from etcdtui.model.text import duration, sanitize
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.polling import attempts
from etcdtui.providers.operation import Operation
from etcdtui.providers.parts.machines import MachineIdentity, RebootLoss
from etcdtui.providers.preludes import EXISTS
from etcdtui.providers.progress import report_progress
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.shell import CommandLost, HostCommand, checked
from etcdtui.providers.ssh.host.detect.supervision import HostAction
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.releases.job import Job
from etcdtui.providers.ssh.host.settings.addresses import host_addresses
from etcdtui.providers.ssh.reboot.losses import read_losses
from etcdtui.providers.ssh.this_host import resolve

JOBS = "/run/etcdtui-reboot"
BOOT_ID = "/proc/sys/kernel/random/boot_id"
POLL_INTERVAL = 1.0
STARTUP_TIMEOUT = 90.0
"""Seconds to wait for the other services of a new boot. One that hangs must not keep etcd stopped."""
_KILLED = 128
"""A shell's exit codes above this stand for signals, which a shutdown sends."""
_IDENTITY = Script(f'read -r boot < {BOOT_ID} && echo "$boot ${{SSH_CONNECTION%% *}}"')
_BOOT = Script(EXISTS, script_file(__name__, "boot.sh"))
_HAS_REBOOTED = Script(_BOOT, "! has_rebooted || echo yes")
_REBOOT = Script(_BOOT, script_file(__name__, "reboot.sh"), needs="cat grep", optional="reboot systemctl")


def _own_boot() -> str:
    with suppress(OSError):
        return Path(BOOT_ID).read_text(encoding="ascii").strip()
    return ""


class HostMachine:
    """See `etcdtui.providers.parts.machines.Machine`."""

    def __init__(self, host: EtcdHost) -> None:
        self._host = host
        self._shell = host.shell

    def identity(self) -> MachineIdentity:
        connection = self._host.connection
        boot, client = self._login()
        # The client's address reveals the last jump host also behind NAT or a ProxyCommand.
        route = {client}
        for jump in connection.chain()[:-1]:
            route |= {jump.hop.host, f"{jump.hop.host}:{jump.hop.port}"}
            route |= resolve(jump.hop.host) if jump.via is None else set()

        addresses = {*host_addresses(self._host), f"{connection.hop.host}:{connection.hop.port}"}
        return MachineIdentity(boot, self._is_own(boot), frozenset(addresses), frozenset(route))

    def _login(self) -> tuple[str, str]:
        """Return the boot ID, and the address from which the host sees this login."""
        output = checked(self._shell.run(script(_IDENTITY)), f"{self._host.name}: its boot ID").text
        boot, _, client = output.strip().partition(" ")
        return sanitize(boot, 80), client

    def _is_own(self, boot: str) -> bool:
        return self._host.connection.is_local or boot == _own_boot()

    def losses(self) -> tuple[RebootLoss, ...]:
        return read_losses(self._host)

    def installed_version(self) -> str:
        is_foreign, _ = self._host.etcd.refusal(HostAction.UPGRADE)
        return "" if is_foreign or not self._host.etcd.is_plain else self._host.releases.find().current

    def has_rebooted(self, boot: str, job: str) -> bool:
        return bool(checked(self._shell.run(script(_HAS_REBOOTED, JOBS, boot, job)), self._host.name).out)

    def plan_command(
        self, command: str, job: str, waiting: Callable[[str], None] = report_progress
    ) -> Operation:
        def run() -> str:
            # With the boot ID, a job ends with its boot even if /run does not.
            started = Job(self._shell, f"{JOBS}/{self._login()[0]}-{job}", waiting)
            if not started.has_succeeded():
                started.run(command)
            return f"{self._host.name}: the command has succeeded"

        return self._shell.operation(f"run `{command}` as root, with its output below {JOBS}", run)

    def plan_reboot(self, boot: str, job: str, timeout: float) -> Operation:
        request = HostCommand(self._shell, script(_REBOOT, JOBS, boot, job), timeout=30.0)

        def reboot() -> str:
            self._request(request)
            self._await_return(partial(self.has_rebooted, boot, job), timeout)
            self._await_startup()
            return f"{self._host.name}: has rebooted"

        summary = f"reboot as root, and wait up to {duration(timeout)} for a new boot ID"
        return self._shell.operation(summary, reboot, request)

    def _request(self, request: HostCommand) -> None:
        name = self._host.name
        # A plan may be resumed on the very host that it has yet to reboot.
        if self._is_own(self._login()[0]):
            raise NodeError(f"{name}: etcdtui runs on this host", "run it on another machine")

        with suppress(CommandLost):
            if (result := request.call()).code <= _KILLED:
                checked(result, f"{name}: cannot reboot")

    def _await_return(self, has_rebooted: Callable[[], bool], timeout: float) -> None:
        name = self._host.name
        answer: bool | Unknown = False
        for _ in attempts(timeout, POLL_INTERVAL):
            if (answer := attempt(has_rebooted)) is True:
                return
            report_progress(f"{name}: waiting for the host to {'return' if answer else 'shut down'}")

        if isinstance(answer, Unknown):
            raise NoHostAnswers(f"{name} is not back after {duration(timeout)}: {answer.reason}")
        raise NodeError(f"{name} has not rebooted within {duration(timeout)}", "see `systemctl list-jobs`")

    def _await_startup(self) -> None:
        """sshd may be up before the disks and the container engine, and before a unit starts etcd."""
        for _ in attempts(STARTUP_TIMEOUT, POLL_INTERVAL):
            state = self._shell.run(["systemctl", "is-system-running"]).text.strip()
            if state not in ("initializing", "starting"):  # text of systemctl
                break
            report_progress(f"{self._host.name}: waiting for its services to start")
        self._host.probe(full=True)
