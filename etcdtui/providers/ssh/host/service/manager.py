"""The interface of everything that runs etcd on a host, with the behavior that most of them share.

Each kind has a module, and `etcdtui.providers.ssh.host.service.managers` chooses among them.
"""

import shlex
import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, NamedTuple, Protocol

from etcdtui.errors import NodeError
from etcdtui.model.cluster import RunState
from etcdtui.model.settings.effective import ReadFile
from etcdtui.model.settings.environment import of_environment
from etcdtui.model.settings.setting import Changes, Setting
from etcdtui.polling import attempts
from etcdtui.providers.operation import Operation
from etcdtui.providers.preludes import EXISTS
from etcdtui.providers.script import Script, script
from etcdtui.providers.settings.node_files import FileEdit
from etcdtui.providers.ssh.connection.commands.chain import Link
from etcdtui.providers.ssh.connection.commands.shell import HostCommand
from etcdtui.providers.ssh.host.detect.detection import DetectedService, is_configured
from etcdtui.providers.ssh.host.detect.probe import ProbeResult
from etcdtui.providers.ssh.host.detect.status import describe
from etcdtui.providers.ssh.host.detect.supervision import HostAction
from etcdtui.providers.ssh.host.files import Files
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.service.change import (
    PROBE_WAIT,
    end_etcd,
    start_etcd,
    unknown_if_disconnected,
)
from etcdtui.providers.ssh.host.settings.source import SettingsSource
from etcdtui.providers.transaction import current_transaction

POLL = 0.1
STARTUP_FAILURE_WINDOW = 1.5
"""Seconds to watch a newly started etcd for an immediate failure."""
EXIT_WINDOW = 0.4
"""Seconds to watch a new process. If etcd cannot use its data directory, it exits almost immediately."""
SUPERVISOR_TIMEOUT = 75.0
"""Timeout in seconds for commands of docker and other supervisors. A stop may take up to 60 seconds."""


_MISSING = Script(EXISTS, 'for wanted; do ! is_absent "$wanted" || { echo "$wanted"; break; }; done')


class Control(NamedTuple):
    """The command that starts, stops or kills etcd."""

    command: HostCommand
    prose: str = ""
    """Stands in for a command that earlier steps of a plan can change, for example because it has a PID."""
    outline: str = ""
    """See `Operation.outline`."""

    @property
    def summary(self) -> str:
        return self.prose or self.command.line


class ServiceState(NamedTuple):
    state: RunState
    detail: str
    pid: int | None


class NextStart(NamedTuple):
    """The configuration with which etcd would start now."""

    argv: tuple[str, ...]
    where: str
    """The source of `argv`, for messages."""
    variables: tuple[Setting, ...]
    is_exact: bool = False
    """Whether etcd itself is started with these values, and not a script or a container."""
    problems: tuple[str, ...] = ()


class Definition(NamedTuple):
    """The definition of a service, for the diagnosis."""

    command: tuple[str, ...]
    """The command line as it is written."""
    last_pid: str
    account: str = ""
    unit: str = ""
    files: tuple[str, ...] = ()


class ExitLog(Protocol):
    """The part of `Log` that explains a failed start."""

    def last_error(self) -> str: ...
    def last_run(self) -> list[str]: ...
    def fatal_error(self, *, unless_in: list[str]) -> str: ...
    def service_error(self) -> str: ...


class Manager:
    """The service manager of etcd. This class stands for an unknown manager, and refuses every change.

    An instance serves one call, because any probe may detect another kind. Methods raise ProviderError.
    """

    restarts_in_place = False
    resumes_frozen = False
    """Whether its stop command also ends a process that is suspended by SIGSTOP."""
    kills_by_pid = False
    """Whether there is nothing to kill while etcd has no process."""
    keeps_command = False
    """Whether only etcdtui's record on the host defines the service."""
    has_manifest = False
    """Whether a manifest defines etcd and its image, so that a host needs no unit and no binary."""
    vouches_for_binary = False
    """Whether root has defined which binary runs as etcd's account."""
    edits_without_restart = False
    """Whether flags can be changed for the next start while etcd keeps running."""

    def __init__(self, host: Host) -> None:
        self.host = host
        self._launched_at = 0.0

    def status(self) -> ServiceState:
        """Probe the host."""
        return self._describe(self.host.probe(PROBE_WAIT))

    def last_status(self) -> ServiceState:
        """Return the state in the last probe. Does not contact the host."""
        return self._describe(self.host.detection.probe or ProbeResult())

    def _describe(self, probe: ProbeResult) -> ServiceState:
        return ServiceState(*describe(probe, self.host.etcd, self.host.configured, ""))

    # -- commands ------------------------------------------------------------------------------------

    def command(self, action: HostAction, pid: int | None = None) -> Control:
        """Return the command that starts, stops or kills etcd. Raises CannotPlan if unsupported."""
        self.host.require(action)
        return self._command(action, pid)

    def _command(self, action: HostAction, pid: int | None) -> Control:
        if not self.host.etcd.why:
            raise NodeError(f"{self.host.name}: not connected yet", "check the login to this host")
        raise NodeError(
            f"{self.host.name}: cannot tell how etcd is started: {self.host.etcd.why}",
            "set `unit`, `manifest` or `pid_file` in the profile",
        )

    def _signal(self, action: HostAction, pid: int | None, *, root: bool = True) -> Control:
        name = "KILL" if action is HostAction.KILL else "TERM"
        command = HostCommand(self.host.shell, ["kill", f"-{name}", str(pid)], root)
        outline = f"send SIG{name} to etcd"
        return Control(command, f"{outline} (pid {pid})" if pid else outline, outline)

    def operation(self, control: Control, perform: Callable[[], str]) -> Operation:
        known = () if control.prose else (control.command,)
        return self.host.shell.operation(control.summary, perform, *known, outline=control.outline)

    def plan_start(self, perform: Callable[[], str], pid: int | None) -> Operation:
        control = self.command(HostAction.START, pid)
        if self.host.available and not self.host.detection.is_confirmed:
            # Preparing the host may give it another unit than the one that its package has installed.
            return self.host.shell.operation("start etcd with the prepared settings", perform)
        return self.operation(control, perform)

    def plan_stop(self, perform: Callable[[], str], pid: int | None) -> Operation:
        return self.operation(self.command(HostAction.STOP, pid), perform)

    def plan_restart(self, perform: Callable[[], str]) -> Operation:
        """Only if it `restarts_in_place`, like `restart`."""
        raise NotImplementedError

    # -- starting ------------------------------------------------------------------------------------

    def start_obstacle(self) -> str:
        """Return an obstacle to starting a running etcd again, apart from its settings and data, or ""."""
        return ""

    def plan_start_dependencies(self) -> Operation | None:
        """Start the failed services that etcd needs; None if there are none."""
        return None

    def _first_missing(self, paths: Iterable[str]) -> str:
        """Return an absolute path that is known not to exist, or an empty string."""
        absolute = [path for path in paths if path.startswith("/")]
        return self.host.shell.run_privileged(script(_MISSING, *absolute)).text.strip() if absolute else ""

    def is_started(self, status: ServiceState) -> bool:
        return status.state.has_process

    def require_data(self) -> None:
        host = self.host
        if host.configured.unit or host.configured.command:
            # The profile says how to start etcd, also without data, so a probe would decide nothing.
            return
        if host.available and not host.unsearched:
            # The unit has failed before its first data, and a complete search has found no other.
            return

        if current_transaction().stamp is None:
            host.probe(full=True)
        probe = host.detection.probe
        if probe is not None and probe.data == "absent" and not is_configured(host.configured):
            raise NodeError(
                f"{host.name}: {host.etcd.data_dir} is missing: the member would start without its data",
                "if that is intended, set `unit`, `manifest` or `pid_file` in the profile",
            )

    def start(self, log: ExitLog, control: Control) -> str:
        """Run the start command. If etcd exits immediately, the error includes its last log message."""
        return self._launch(control, log, self._await_start)

    def restart(self, log: ExitLog, timeout: float) -> str:
        raise NotImplementedError

    def _launch(self, control: Control, log: ExitLog, wait: Callable[[], ServiceState]) -> str:
        host = self.host
        self._launched_at = time.monotonic()
        start_etcd(host, control.command, STARTUP_FAILURE_WINDOW)
        with unknown_if_disconnected(host, "the start"):
            state, detail, pid = wait()
            if state.has_ended:
                raise self._start_error(log, detail)

        return f"{host.name}: started" + (f" (pid {pid})" if pid else "")

    def _start_error(self, log: ExitLog, detail: str) -> NodeError:
        problem = f"{self.host.name}: etcd exited right after starting: {detail}"
        if reason := log.last_error():
            problem += f": {reason}"
        return NodeError(problem)

    def _await_start(self) -> ServiceState:
        """The host's script has ended its wait early if another etcd has started there."""
        return self._await(self._is_settled, self._launched_at + STARTUP_FAILURE_WINDOW - time.monotonic())

    @staticmethod
    def _is_settled(now: ServiceState) -> bool:
        return now.state is RunState.FAILED or (now.state is RunState.RUNNING and now.pid is not None)

    def _await(self, done: Callable[[ServiceState], bool], timeout: float) -> ServiceState:
        """Wait for a state that the host's script cannot recognize. Usually its survey shows it already."""
        now = self.last_status()
        if done(now):
            return now
        for _ in attempts(timeout, POLL):
            if done(now := self.status()):
                break
        self.host.probe(PROBE_WAIT, full=True)
        return now

    # -- stopping ------------------------------------------------------------------------------------

    def stop(self, status: ServiceState, timeout: float) -> str:
        return self.end(HostAction.STOP, status, timeout)

    def end(self, action: HostAction, status: ServiceState, timeout: float) -> str:
        """Stop or kill etcd with `command`, and wait until the process has exited."""
        host = self.host
        pid = status.pid
        is_stop = action is HostAction.STOP
        control = self.command(action, pid)
        if not self._has_something_to_end(action, status):
            return f"{host.name}: not running"

        saving = [host.plan_record()] if self._needs_record() and not host.configured.command else []
        try:
            end_etcd(host, [*saving, *self._ending(action, control, status)], pid, timeout)
        except NodeError:
            # `systemctl kill` fails if some of the unit's processes exit while it is killing them.
            if is_stop or self.status().pid == pid:
                raise
        if saving:
            host.last_process.forget()

        with unknown_if_disconnected(host, "the signal"):
            if is_stop:
                self._keep_stopped(control, timeout)
            after = self._await(lambda now: now.pid is None or now.pid != pid, POLL)
        if after.pid is not None and after.pid == pid:
            hint = "wait, or kill it" if is_stop else "check its disk"
            raise NodeError(f"{host.name}: pid {pid} is still running after {timeout:g} s", hint)

        text = f"{host.name}: {'stopped' if is_stop else 'killed'}"
        if pid:
            text += f" (pid {pid})"
        if after.pid is not None:
            return f"{text}; started again: {after.detail}"
        return text + self._respawn_remark()

    def _has_something_to_end(self, action: HostAction, status: ServiceState) -> bool:
        if status.pid is not None:
            return True
        if action is HostAction.KILL and (status.state.has_ended or self.kills_by_pid):
            return False
        if action is HostAction.STOP and status.state is RunState.RUNNING:
            # A unit that runs a wrapper or a container is active before etcd has a process.
            return True
        return status.state is RunState.STARTING or self._may_respawn()

    def _ending(self, action: HostAction, control: Control, status: ServiceState) -> list[Link]:
        links = [Link(control.command)]
        if action is HostAction.STOP and status.state is RunState.FROZEN and not self.resumes_frozen:
            # A frozen process handles SIGTERM only after SIGCONT.
            resume = HostCommand(self.host.shell, ["kill", "-CONT", str(status.pid)], control.command.root)
            links.append(Link(resume))
        return links

    def _may_respawn(self) -> bool:
        return False

    def _respawn_remark(self) -> str:
        return ""

    def _needs_record(self) -> bool:
        """Return whether a stopped etcd can be found again only through its saved command line."""
        return False

    def _keep_stopped(self, stop: Control, timeout: float) -> None:
        """Follow up on a stop command that may not have lasted."""

    # -- the log -------------------------------------------------------------------------------------

    def reads_log_as_root(self) -> bool:
        """Return whether root is used if it needs no prompt."""
        return True

    def log_noise(self) -> str:
        """Return the pattern of other components' lines, if etcd shares its log with them."""
        return ""

    def log_file(self) -> str:
        if not self.host.etcd.log_file:
            raise NodeError(
                f"{self.host.name}: the path of its log is unknown", "set `log_file` in the profile"
            )
        return self.host.etcd.log_file

    def log_tail(self, lines: int, *, follow: bool = False) -> list[str]:
        """Return the command that prints the last lines."""
        return ["tail", "-n", str(lines), *(["-F"] if follow else []), "--", self.log_file()]

    def log_history(self, lines: int) -> list[str]:
        """Like `log_tail`, with timestamps and earlier runs. `dated_lines` parses the output."""
        return self.log_tail(lines)

    def log_search(self, lines: int) -> list[str]:
        """Like `log_history`, in a format that grep can search for etcd's messages."""
        return self.log_history(lines)

    def log_since(self, moment: str) -> list[str] | None:
        """Return the command that prints the log from a time on; None if `log_file` must be searched."""
        return None

    def plain_lines(self, lines: Iterable[str]) -> Iterable[str]:
        """Return the lines as etcd has written them."""
        return lines

    def dated_lines(self, lines: Iterable[str]) -> Iterable[str]:
        return self.plain_lines(lines)

    def require_log_access(self) -> None:
        """Raise NodeError if an empty log may be due to missing permissions."""

    def log_advice(self) -> str:
        """Return the command with which the operator reads the log; empty if there is none."""
        file = self.host.etcd.log_file
        return file and f"tail -n 100 {shlex.quote(file)}"

    # -- settings ------------------------------------------------------------------------------------

    def working_directory(self, probe: ProbeResult) -> str:
        return self.host.etcd.cwd

    def definition_files(self, probe: ProbeResult) -> list[str]:
        """Return the files that define the service and that `next_start` does not read."""
        return []

    def definition(self, probe: ProbeResult) -> Definition:
        return Definition(self.host.etcd.argv, str(probe.pidfile))

    def next_start(self, probe: ProbeResult, read: ReadFile) -> NextStart:
        detected = self.host.etcd
        return NextStart(detected.argv, "command line", of_environment(detected.env, "process environment"))

    def next_argv(self) -> tuple[str, ...]:
        """Return the command line whose binary determines the version of the next start."""
        return self.host.etcd.argv

    def read_source(self, probe: ProbeResult) -> SettingsSource:
        """Return the part of the source that depends on the manager."""
        raise NodeError(f"{self.host.name}: cannot determine how etcd is started: {self.host.etcd.why}")

    @staticmethod
    def changed_files(source: SettingsSource, changes: Changes) -> dict[str, str]:
        """Return the new file contents, by path, for a source without a config file."""
        return {}

    def edits(self, source: SettingsSource, changes: Changes) -> list[FileEdit]:
        """Return the edits for a change of settings, apart from that of a config file."""
        if source.config_file:
            return []
        where = "the profile" if self.host.configured.command else "its supervisor"
        raise NodeError(f"{self.host.name}: its command line is set in {where}", "change it there")

    def reload(self, *, enable: str = "") -> None:
        """Make changed files count for the next start. `enable` names a service to start at boot."""

    def data_owner(self, source: SettingsSource) -> str:
        """Return the data directory's owner as a chown argument. Empty to keep the user who creates it."""
        return ""

    # -- leaving and rejoining the cluster -----------------------------------------------------------

    def plan_retire(self) -> tuple[str, Sequence[HostCommand]]:
        """Return the summary and the commands of `retire`."""
        return "mark the files that start etcd as retired", ()

    def own_files(self, source: SettingsSource, probe: ProbeResult) -> list[str]:
        """Return the files that configure this etcd, except files that belong to a package."""
        return [source.config_file] if source.config_file else []

    def retire(self, files: Sequence[str], stamp: str) -> None:
        """Keep etcd from starting again."""
        Files(self.host).rename(files, f"retired-{stamp}")

    def reinstate(self, record: Mapping[str, Any], detected: DetectedService) -> None:
        """Revert `retire`, after the files have their names again."""
        self.reload(enable=detected.unit if record["enabled"] else "")
        self.host.refresh(detected)
