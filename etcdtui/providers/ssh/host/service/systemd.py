"""etcd as a systemd unit."""

import re
import shlex
from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import partial

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, OutcomeUnknown, ProviderError
from etcdtui.model.cluster import RunState
from etcdtui.model.durations import parse_duration
from etcdtui.model.settings.arguments import changed_flags, parse_flags
from etcdtui.model.settings.effective import ReadFile
from etcdtui.model.settings.environment import of_environment, parse_environment_file, parse_variables
from etcdtui.model.settings.setting import Changes, variable_of
from etcdtui.model.text import sanitize
from etcdtui.providers.operation import Operation
from etcdtui.providers.script import Script, script
from etcdtui.providers.settings.node_files import FileEdit
from etcdtui.providers.ssh.connection.commands.shell import HostCommand
from etcdtui.providers.ssh.host.detect.dependencies import Dependencies, read_dependencies
from etcdtui.providers.ssh.host.detect.detection import ServiceManager
from etcdtui.providers.ssh.host.detect.probe import ProbedProcess, ProbeResult
from etcdtui.providers.ssh.host.detect.shell_command import is_server
from etcdtui.providers.ssh.host.detect.supervision import HostAction, supervisor_of
from etcdtui.providers.ssh.host.detect.unit import (
    environment_files,
    journal,
    shown_commands,
    start_of,
    unit_variables,
    working_directory,
)
from etcdtui.providers.ssh.host.files import Files
from etcdtui.providers.ssh.host.service.change import PROBE_WAIT
from etcdtui.providers.ssh.host.service.journal import journal_command, journal_lines, timed_journal_command
from etcdtui.providers.ssh.host.service.manager import (
    SUPERVISOR_TIMEOUT,
    Control,
    Definition,
    ExitLog,
    Manager,
    NextStart,
    ServiceState,
)
from etcdtui.providers.ssh.host.settings.file_edits import (
    changed_environment,
    changed_exec_start,
    drop_in,
)
from etcdtui.providers.ssh.host.settings.source import ADMIN_UNIT_DIR, SettingsSource

RESTART_WAIT = 60.0
"""Maximum seconds to wait for systemd to restart a unit after its ``RestartSec``."""
DEPENDENCY_TIMEOUT = 120.0
"""Seconds for starting the units that etcd requires. systemd gives each 90 seconds by default."""
UNIT_START_TIMEOUT = 3600
"""Seconds that systemd waits for an etcd that etcdtui has started to become ready."""
_STOP_UNIT_AND = Script('unit=$1; shift; systemctl stop --no-block "$unit" && "$@"', optional="systemctl")
_HAS_EXEC_START = re.compile(r"^[ \t]*ExecStart[ \t]*=", re.MULTILINE)


def seconds_of(text: str) -> float:
    """Convert a systemd time span, such as ``1min 500ms``, to seconds.

    Return 0 if the text is not a time span.
    """
    return parse_duration(text.replace("min", "m")) or 0.0


class Systemd(Manager):
    resumes_frozen = True
    vouches_for_binary = True
    edits_without_restart = True

    def _systemctl(self, *words: str) -> HostCommand:
        return HostCommand(self.host.shell, ["systemctl", *words, self.host.etcd.unit])

    def _command(self, action: HostAction, pid: int | None) -> Control:
        host = self.host
        stray = None if action is HostAction.START else self._stray_process(pid)
        if action is HostAction.KILL:
            # A container's processes may not belong to the unit that runs the container.
            is_outside = stray is not None or host.etcd.contained
            return (
                self._signal(action, pid) if is_outside else Control(self._systemctl("kill", "--signal=KILL"))
            )
        if stray is not None:
            return self._stop_stray(stray)
        if action is HostAction.START and not pid and host.unit_property("SubState") == "exited":
            # systemd treats a unit whose script has exited as active, so `start` would do nothing.
            return Control(self._systemctl("restart", "--no-block"), f"restart {host.etcd.unit}")
        return Control(self._systemctl(action.value, "--no-block"))

    def _stray_process(self, pid: int | None) -> ProbedProcess | None:
        """Return the process if it uses the data directory of a unit that is not running.

        Someone has started it manually, or Docker has restarted the unit's container after the unit exited.
        """
        host = self.host
        ended = host.unit_property("ActiveState") in ("inactive", "failed")
        if pid is None or not (ended or host.unit_property("SubState") == "auto-restart"):
            return None
        # Only a full probe reads a container's mounts. Another cluster's container may use the same path.
        for process in host.probe(PROBE_WAIT, full=True).processes:
            data_dir = process.on_host({"data-dir": process.data_dir}).get("data-dir")
            if process.pid == pid and data_dir and data_dir == host.etcd.data_dir:
                return process
        return None

    def _stop_stray(self, process: ProbedProcess) -> Control:
        """Return the command that stops an etcd outside its unit, which systemctl does not reach."""
        host = self.host
        argv = self._signal(HostAction.STOP, process.pid).command.argv
        runtime, container = supervisor_of(replace(process, runner=""))
        if runtime is not None and runtime.container:
            # After a signal, the runtime would restart the container.
            argv = runtime.argv(HostAction.STOP, container)
        # Stop the unit too, because systemd may be about to restart it.
        command = HostCommand(
            host.shell, script(_STOP_UNIT_AND, host.etcd.unit, *argv), timeout=SUPERVISOR_TIMEOUT
        )
        return Control(
            command, f"stop {host.etcd.unit}, and the etcd outside of it with `{shlex.join(argv)}`"
        )

    def start_obstacle(self) -> str:
        host = self.host
        for state in map(host.unit_property, ("LoadState", "UnitFileState")):
            if state in ("masked", "masked-runtime", "not-found", "bad-setting"):
                return f"systemd shows {host.etcd.unit} as {state}"
        return ""

    def _dependencies(self) -> Dependencies:
        shell = self.host.shell
        return read_dependencies(
            self.host.etcd.unit, lambda argv, timeout: shell.run_privileged(argv, timeout=timeout).text
        )

    def _dependency_error(self) -> NodeError | None:
        """Return the error for a start that systemd has given up before it ran etcd."""
        failed = self._dependencies().failed
        if not failed:
            return None

        problem = f"{self.host.name}: {self.host.etcd.unit} requires {failed[0].unit}, which does not start"
        reason = failed[0].last_line or f"systemd shows it as {failed[0].state}"
        return NodeError(sanitize(f"{problem}: {reason}", 500), "repair that first")

    def _start_error(self, log: ExitLog, detail: str) -> NodeError:
        return self._dependency_error() or super()._start_error(log, detail)

    def plan_start_dependencies(self) -> Operation | None:
        """A unit stays failed after its repair, so only a start shows whether it works."""
        host = self.host
        dependencies = self._dependencies()
        units = [dependency.unit for dependency in dependencies.failed]
        if not units and dependencies.unread is not None:
            raise NodeError(f"{host.name}: {sanitize(dependencies.unread.reason)}")
        if not units:
            return None

        command = HostCommand(host.shell, ["systemctl", "start", "--", *units], timeout=DEPENDENCY_TIMEOUT)
        names = sanitize(", ".join(units), 300)

        def start() -> str:
            result = command.call()
            if result.code:
                raise self._dependency_error() or NodeError(
                    f"{host.name}: {sanitize(result.last_error, 300)}"
                )
            return f"{host.name}: started {names}"

        return host.shell.operation(shlex.join(command.argv), start, command)

    def start(self, log: ExitLog, control: Control) -> str:
        wait = self._await_start
        if self._may_respawn():
            wait = partial(self._await_respawn, self.host.unit_property("ExecMainPID"))
        result = self._launch(control, log, wait)
        self._extend_start_timeout()
        return result

    def _await_respawn(self, failed_pid: str) -> ServiceState:
        """Wait for a pending auto-restart, which a start command does not speed up."""
        shown = self.host.unit_property

        def is_settled(now: ServiceState) -> bool:
            if failed_pid and now.state is RunState.FAILED and shown("ExecMainPID") == failed_pid:
                return shown("SubState") == "failed"
            return self._is_settled(now)

        return self._await(is_settled, min(seconds_of(shown("RestartUSec")) + PROBE_WAIT, RESTART_WAIT))

    def _extend_start_timeout(self) -> None:
        """Keep systemd from killing an etcd that is still loading or receiving a large database.

        A ``Type=notify`` unit gets 90 s by default. The extension applies only to this start, and changes no
        file. systemd before version 236 ignores it.
        """
        host = self.host
        pid = self.host.unit_property("MainPID")
        if host.unit_property("ActiveState") == "activating" and pid not in ("", "0"):
            notify = ["systemd-notify", f"--pid={pid}", f"EXTEND_TIMEOUT_USEC={UNIT_START_TIMEOUT * 10**6}"]
            with suppress(ProviderError, OutcomeUnknown):
                host.shell.sudo(["env", "NOTIFY_SOCKET=/run/systemd/notify", *notify], ask=False)

    def _may_respawn(self) -> bool:
        return self.host.unit_property("SubState") == "auto-restart"

    def _respawn_remark(self) -> str:
        shown = self.host.unit_property
        if self._may_respawn():
            return f"; systemd starts it again in {shown('RestartUSec')}"
        # A probe lists the processes before it reads the unit, and the restart can fall between the two.
        is_back = shown("ActiveState") in ("activating", "active") and shown("MainPID") not in ("", "0")
        return "; it is starting again" if is_back else ""

    def log_tail(self, lines: int, *, follow: bool = False) -> list[str]:
        return journal_command(self.host.etcd.unit, "-n", str(lines), *(["-f"] if follow else []))

    def log_history(self, lines: int) -> list[str]:
        return journal_command(self.host.etcd.unit, "-n", str(lines), is_dated=True)

    def log_search(self, lines: int) -> list[str]:
        """The journal's timestamps stay: etcd 3.4 logs none there."""
        unit = self.host.etcd.unit
        return [*journal(unit), "-n", str(lines)] if self.log_noise() else timed_journal_command(unit, lines)

    def log_since(self, moment: str) -> list[str] | None:
        return journal_command(self.host.etcd.unit, "--since", moment)

    def plain_lines(self, lines: Iterable[str]) -> Iterable[str]:
        return journal_lines(lines)

    def dated_lines(self, lines: Iterable[str]) -> Iterable[str]:
        return self.plain_lines(lines) if self.log_noise() else journal_lines(lines, is_dated=True)

    def require_log_access(self) -> None:
        host = self.host
        if not host.shell.has_passwordless_root():
            raise NodeError(
                f"{host.name}: {host.connection.hop.user} may not read the journal of {host.etcd.unit}",
                "add the account to the systemd-journal group, or give it passwordless sudo",
            )

    def log_advice(self) -> str:
        return super().log_advice() or f"journalctl -n 100 -u {shlex.quote(self.host.etcd.unit)}"

    def working_directory(self, probe: ProbeResult) -> str:
        return working_directory(probe.unit)

    def definition_files(self, probe: ProbeResult) -> list[str]:
        return f"{probe.unit.get('FragmentPath', '')} {probe.unit.get('DropInPaths', '')}".split()

    def definition(self, probe: ProbeResult) -> Definition:
        return Definition(
            command=tuple(next(shown_commands(probe.unit.get("ExecStart", "")), self.host.etcd.argv)),
            last_pid=probe.unit.get("ExecMainPID", ""),
            account=probe.unit.get("User") or "root",
            unit=self.host.etcd.unit,
            files=(*environment_files(probe.unit), *self.definition_files(probe)),
        )

    def next_start(self, probe: ProbeResult, read: ReadFile) -> NextStart:
        detected = self.host.etcd
        start = start_of(probe.unit, read)
        variables = of_environment(start.env, detected.unit)
        problems = []
        for path in environment_files(probe.unit):
            variables += of_environment(parse_environment_file(read(path)), path)
            is_required = f"{path} (ignore_errors=no)" in probe.unit.get("EnvironmentFiles", "")
            if is_required and not read(path) and not self.host.exists(path):
                problems.append(
                    f"the environment file {sanitize(path, 200)} of {detected.unit} does not exist"
                )
        argv = start.argv if is_server(start.program) else detected.argv
        is_exact = is_server(start.program) and not start.wrapped and not detected.contained
        return NextStart(argv, detected.unit, variables, is_exact, tuple(problems))

    def next_argv(self) -> tuple[str, ...]:
        """A drop-in may be newer than the running process."""
        host = self.host
        return start_of(host.probe(full=True).unit, host.text).argv or host.etcd.argv

    def read_source(self, probe: ProbeResult) -> SettingsSource:
        host = self.host
        unit = probe.unit
        start = start_of(probe.unit, host.text)
        variables = {key: value for key, value in unit_variables(unit).items() if key.startswith("ETCD_")}
        source = SettingsSource(
            ServiceManager.SYSTEMD,
            start.written,
            program=start.program,
            given=parse_flags(start.argv),
            wrapped=start.wrapped,
            unit=host.etcd.unit,
            environment=variables,
            files={path: host.text(path) for path in environment_files(unit)},
            user=unit.get("User", ""),
            enabled=unit.get("UnitFileState") == "enabled",
        )
        paths = {source.drop_in_path, *unit.get("DropInPaths", "").split()}
        drop_ins = {path: host.text(path) for path in paths}
        file = f"{ADMIN_UNIT_DIR}/{source.unit}"
        # Edit the unit file only if it is not a shared template and no drop-in overrides its ExecStart.
        if unit.get("FragmentPath") == file and not any(map(_HAS_EXEC_START.search, drop_ins.values())):
            source = replace(source, unit_file=file, unit_text=host.text(file))
        return replace(source, own_drop_in=drop_ins[source.drop_in_path])

    @staticmethod
    def changed_files(source: SettingsSource, changes: Changes) -> dict[str, str]:
        """Change each setting where it is defined: etcd rejects a setting that is both flag and variable."""
        given = source.given or parse_flags(source.argv)
        flags = {name: value for name, value in changes.items() if name in given}
        if source.wrapped:
            _require_variables(source, flags)
            flags = {}
            given = {}
        rest = {name: value for name, value in changes.items() if name not in given}
        out: dict[str, str] = {}
        if rest and source.files:
            holding = [path for path, text in source.files.items() if parse_environment_file(text)]
            path = (holding or list(source.files))[-1]
            for other in holding:
                held = parse_variables(parse_environment_file(source.files[other]))
                mine = rest if other == path else {k: v for k, v in rest.items() if k in held}
                out[other] = changed_environment(source.files[other], mine)
            out.setdefault(path, changed_environment(source.files[path], rest))
        elif rest and not source.environment and not source.wrapped:
            flags |= rest
        environment = dict(source.environment) if "\nEnvironment=" in source.own_drop_in else {}
        if rest and not source.files and (source.environment or source.wrapped):
            lines = "".join(f"{key}={value}\n" for key, value in source.environment.items())
            environment = parse_environment_file(changed_environment(lines, rest))
        if flags and (text := changed_exec_start(source.unit_text, flags)):
            # Prefer editing the unit file: a drop-in would override the administrator's later edits to it.
            out[source.unit_file], flags = text, {}
        argv = changed_flags(source.argv, flags) if flags or "\nExecStart=" in source.own_drop_in else None
        if argv is not None or environment:
            out[source.drop_in_path] = drop_in(argv, environment)
        return out

    def edits(self, source: SettingsSource, changes: Changes) -> list[FileEdit]:
        if source.config_file:
            return []
        host = self.host
        # A drop-in cannot remove a variable of the unit, but etcd ignores an empty one.
        in_unit = parse_variables(source.environment)
        changes = {
            name: "" if value is None and name in in_unit else value for name, value in changes.items()
        }
        try:
            texts = self.changed_files(source, changes)
        except NodeError as error:
            raise NodeError(f"{host.name}: {error.message}", error.hint) from None
        return [FileEdit(path, host.text(path), text) for path, text in texts.items()]

    def reload(self, *, enable: str = "") -> None:
        files = Files(self.host)
        files.run(["systemctl", "daemon-reload"])
        if enable:
            files.run(["systemctl", "-q", "enable", enable])

    def data_owner(self, source: SettingsSource) -> str:
        return source.user

    def _disable(self) -> HostCommand:
        return Files(self.host).command(["systemctl", "-q", "disable", self.host.etcd.unit])

    def plan_retire(self) -> tuple[str, Sequence[HostCommand]]:
        summary = f"disable {self.host.etcd.unit}, and mark its unit and environment files as retired"
        return summary, (self._disable(),)

    def own_files(self, source: SettingsSource, probe: ProbeResult) -> list[str]:
        environment = [path for path, text in source.files.items() if parse_environment_file(text)]
        # Skip a template unit file, which other units share.
        fragment = probe.unit.get("FragmentPath", "")
        unit = [fragment] if fragment == f"{ADMIN_UNIT_DIR}/{source.unit}" else []
        return [*environment, source.drop_in_path, *super().own_files(source, probe), *unit]

    def retire(self, files: Sequence[str], stamp: str) -> None:
        self._disable().run()
        super().retire(files, stamp)
        self.reload()


def _require_variables(source: SettingsSource, flags: Changes) -> None:
    """Raise NodeError if a flag that must change is hard-coded in a shell wrapper instead of a variable."""
    held = parse_variables(source.environment)
    for text in source.files.values():
        held |= parse_variables(parse_environment_file(text))
    for name, value in flags.items():
        if value != source.given[name] and held.get(name) != source.given[name]:
            raise NodeError(
                f"{source.unit}: --{name} is in the command line of {source.argv[0]}, "
                "which etcdtui does not edit",
                f"set {variable_of(name)} there instead, or change the flag manually",
            )
