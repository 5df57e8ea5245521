"""etcd as a process that was started manually, or by a supervisor such as runit."""

import posixpath
import shlex
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from itertools import takewhile
from typing import Any

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, OptionNeeded, ProviderError
from etcdtui.model.cluster import RunState
from etcdtui.model.settings.effective import ReadFile
from etcdtui.model.settings.environment import of_environment
from etcdtui.model.settings.secret_values import masked_line, public_command
from etcdtui.model.settings.setting import Changes
from etcdtui.model.text import sanitize
from etcdtui.providers.preludes import EXISTS
from etcdtui.providers.script import NAMED_INPUTS, Script, named, script, script_file
from etcdtui.providers.settings.node_files import FileEdit
from etcdtui.providers.ssh.connection.commands.shell import SAFELY, HostCommand
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.detect.probe import ProbeResult
from etcdtui.providers.ssh.host.detect.shell_command import switched_account, unwrap_command
from etcdtui.providers.ssh.host.detect.supervision import HostAction
from etcdtui.providers.ssh.host.files import Files
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.service.journal import JOURNAL_BEGINS, journal_lines
from etcdtui.providers.ssh.host.service.manager import (
    EXIT_WINDOW,
    SUPERVISOR_TIMEOUT,
    Control,
    Definition,
    ExitLog,
    Manager,
    NextStart,
    ServiceState,
)
from etcdtui.providers.ssh.host.service.process_log import log_command, spare_log
from etcdtui.providers.ssh.host.settings.source import COMMAND_LINE, SettingsSource, command_of
from etcdtui.suggestions import Option

_ACCOUNT = Script(
    SAFELY, script_file(__name__, "process_account.sh"), needs="env grep id tr", optional="getent su"
)
_SPAWN = Script(
    EXISTS, _ACCOUNT, NAMED_INPUTS, script_file(__name__, "process_spawn.sh"), needs="dirname readlink tee"
)
_LAUNCH = Script(script_file(__name__, "process_launch.sh"), needs="cat dirname mkdir nohup tr")
# etcd logs to stderr, which docker and podman output separately from stdout.
_WITH_STDERR = Script('exec "$@" 2>&1')


class PlainProcess(Manager):
    keeps_command = True

    def _command(self, action: HostAction, pid: int | None) -> Control:
        if action is HostAction.START:
            return _start_process(self.host)
        return self._signal(action, pid, root=_runs_as_other_user(self.host))

    def start_obstacle(self) -> str:
        check = _start_check(self.host)
        if check.root and not self.host.shell.has_passwordless_root():
            # Either a review has not asked for the sudo password yet, or the stop is impossible too.
            missing = self._first_missing((self.host.etcd.cwd, posixpath.dirname(self.host.etcd.pid_file)))
            return missing and f"its start needs the missing directory {missing}"

        result = check.call()
        return (result.last_error or f"its check exits with {result.code}") if result.code else ""

    def start(self, log: ExitLog, control: Control) -> str:
        before = self.host.etcd
        self.host.answered.clear()
        try:
            result = self._launch(control, log, self._await_start)
        except NodeError as error:
            if before.found is None:
                raise
            # A command that has never worked must not become the remembered one.
            self.host.last_process.forget()
            self.host.forget(before)
            hint = f"correct it with {Option('command', command='start')}"
            raise NodeError(error.message, hint, final=True) from None

        self._keep_secrets()
        return result

    def _keep_secrets(self) -> None:
        """Save secrets that came from memory or from an old record, so that they outlast the next crash."""
        detected = self.host.etcd
        if public_command(detected.argv, detected.env).left_out and not self.host.configured.command:
            # Without the record, a later start asks for consent.
            with suppress(ProviderError):
                self.host.record()

    def _await_start(self) -> ServiceState:
        """Nothing reports the exit of a plain process, so watch it until it has answered a poll."""
        now = super()._await_start()
        if now.state is not RunState.RUNNING or self.host.answered.wait(EXIT_WINDOW):
            return now
        return self.status()

    def _needs_record(self) -> bool:
        return True

    def log_tail(self, lines: int, *, follow: bool = False) -> list[str]:
        return log_command(self.host, lines, follow=follow)

    def log_since(self, moment: str) -> list[str] | None:
        return log_command(self.host, since=moment)

    def plain_lines(self, lines: Iterable[str]) -> Iterable[str]:
        remaining = iter(lines)
        yield from takewhile(lambda line: line != JOURNAL_BEGINS, remaining)
        yield from journal_lines(remaining)

    def require_log_access(self) -> None:
        host = self.host
        if host.etcd.log_file:
            return
        if not host.etcd.binary:
            raise NodeError(f"{host.name}: the path of its log is unknown", "set `log_file` in the profile")
        raise NodeError(
            f"{host.name}: etcd's output goes to no file, but to a terminal, a pipe or /dev/null",
            "read it there, or set `log_file` in the profile; a start by etcdtui logs to a file",
        )

    def log_advice(self) -> str:
        found = self.host.etcd.found
        return super().log_advice() if found is None or found.has_log else ""

    def definition(self, probe: ProbeResult) -> Definition:
        """Only root's name is known without a process. The owner of the data names any other account."""
        definition, detected = super().definition(probe), self.host.etcd
        is_root = detected.uid == 0 and not switched_account(detected.argv)
        return definition._replace(account="root") if is_root else definition

    def next_start(self, probe: ProbeResult, read: ReadFile) -> NextStart:
        start = super().next_start(probe, read)
        argv, added, _ = unwrap_command(start.argv, {}, lambda _: "")
        variables = start.variables + of_environment(added, "start command")
        return NextStart(argv, start.where, variables, is_exact=bool(argv) and not self.host.etcd.contained)

    def read_source(self, probe: ProbeResult) -> SettingsSource:
        return SettingsSource(ServiceManager.PROCESS, self.host.etcd.argv)

    def edits(self, source: SettingsSource, changes: Changes) -> list[FileEdit]:
        if source.config_file or self.host.configured.command:
            return super().edits(source, changes)
        before = "\n".join(command_of(source, {}))
        return [FileEdit(COMMAND_LINE, before, "\n".join(command_of(source, changes)), needs_stop=True)]

    def data_owner(self, source: SettingsSource) -> str:
        if Files(self.host).need_root:
            return str(self.host.etcd.uid)
        # Without a process, only the command shows that etcd will not run as the login account.
        return switched_account(source.argv)

    def plan_retire(self) -> tuple[str, Sequence[HostCommand]]:
        return "forget its command line", ()

    def retire(self, files: Sequence[str], stamp: str) -> None:
        super().retire(files, stamp)
        self.host.drop_command(stamp)

    def reinstate(self, record: Mapping[str, Any], detected: DetectedService) -> None:
        env, cwd = record.get("env", {}), record.get("cwd", "")
        self.host.keep_command(record["argv"], record["log"], detected.uid, env=env, cwd=cwd)
        self.host.refresh()


class Supervised(Manager):
    """Controlled with the commands of its `Supervisor`."""

    def _command(self, action: HostAction, pid: int | None) -> Control:
        return self._supervisor_command(action, self.host.etcd.service)

    def _supervisor_command(self, action: HostAction, service: str, *, root: bool = True) -> Control:
        host = self.host
        if (supervisor := host.etcd.supervisor) is None:
            raise NodeError(
                f"{host.name}: cannot determine what started etcd", "set `unit` or `pid_file` in the profile"
            )
        # These commands block until etcd has exited, which can take the whole stop timeout.
        return Control(HostCommand(host.shell, supervisor.argv(action, service), root, SUPERVISOR_TIMEOUT))

    def _needs_record(self) -> bool:
        return True

    def _log_tool(self) -> list[str]:
        """Return the supervisor's log command without options; empty if it has none."""
        detected = self.host.etcd
        return detected.supervisor.log.split() if detected.supervisor is not None and detected.service else []

    def _log(self, *options: str) -> list[str] | None:
        tool = self._log_tool()
        return script(_WITH_STDERR, *tool, *options, self.host.etcd.service) if tool else None

    def log_tail(self, lines: int, *, follow: bool = False) -> list[str]:
        argv = self._log(*(["--follow"] if follow else []), "--tail", str(lines))
        return argv or super().log_tail(lines, follow=follow)

    def log_since(self, moment: str) -> list[str] | None:
        return self._log("--since", moment.replace(" ", "T"))

    def log_advice(self) -> str:
        if tool := self._log_tool():
            return shlex.join([*tool, "--tail", "100", self.host.etcd.label or self.host.etcd.service])
        return super().log_advice()

    def read_source(self, probe: ProbeResult) -> SettingsSource:
        return SettingsSource(ServiceManager.SUPERVISED, self.host.etcd.argv)


def unknown_command(host: Host) -> NodeError:
    """Return the error that names the fact without which a host's etcd cannot be started."""
    found = host.etcd.found
    if found is None:
        return NodeError(
            f"{host.name}: the command that starts etcd is unknown", "set `command` in the profile"
        )

    reason = sanitize(found.missing, 900)
    if not host.etcd.data_dir:
        option = Option("data_dir", placeholder="DIR", command="start")
        return OptionNeeded(
            f"{host.name}: {reason}",
            f"start {host.name} alone, and name its directory with {option}; "
            "if only a copy is left and the others have a leader, replace the member",
        ).with_option(option)
    option = Option("command", placeholder="LINE", command="start")
    problem = f"{host.name}: no command can be proposed: {reason}"
    return OptionNeeded(problem, f"give it with {option}").with_option(option)


def _start_process(host: Host) -> Control:
    detected = host.etcd
    if not detected.argv:
        raise unknown_command(host)

    etcd_argv = [detected.program, *detected.argv[1:]]
    variables = [f"{key}={value}" for key, value in detected.env.items()]
    # Every account can read arguments, and sudo logs them. The braces keep a truncated line from running.
    stdin = f"{{ set -- {shlex.join([*variables, '--', *etcd_argv])}; }}".encode("utf-8", "surrogateescape")
    check = _start_check(host)
    command = replace(check, argv=[*check.argv, *script(_LAUNCH)], stdin=stdin)

    how = ""
    if detected.cwd and not (detected.data_dir.startswith("/") and etcd_argv[0].startswith("/")):
        how += f" in {detected.cwd}"
    if command.root:
        how += f" as UID {detected.uid}"
    log, spare = _next_logs(host)
    how += f", with its output in {log}"
    if spare:
        how += f" (if that is not writable, in {spare})"
    return Control(command, f"start `{masked_line(etcd_argv, detected.env)}`{how}", f"start etcd{how}")


def _start_check(host: Host) -> HostCommand:
    """Return the command that does everything before the start of etcd, and changes nothing."""
    detected = host.etcd
    log, spare = _next_logs(host)
    inputs = named(
        uid=str(detected.uid) if _leaves_root(host) else "",
        gids=",".join(map(str, detected.groups)),
        folder=detected.cwd,
        log=log,
        spare_log=spare,
        is_log_given="1" if host.configured.log_file else "",
        pidfile=detected.pid_file,
    )
    return HostCommand(host.shell, script(_SPAWN, *inputs), _starts_through_root(host))


def _next_logs(host: Host) -> tuple[str, str]:
    """Return the file for the output of the next start, and the one to use instead, if any.

    Root may have opened the log for a process whose own account cannot. etcdtui does not repeat that, because
    the account has chosen the path.
    """
    spare = spare_log(host.etcd)
    log = host.etcd.log_file or spare or "/dev/null"
    return log, spare if _leaves_root(host) and spare != log else ""


def _starts_through_root(host: Host) -> bool:
    """A `command` in the profile may switch the account itself, for example with ``sudo -u``."""
    configured = host.configured
    switches_itself = configured.command_uid is None and bool(switched_account(configured.command))
    return _runs_as_other_user(host) and not switches_itself


def _leaves_root(host: Host) -> bool:
    return _starts_through_root(host) and host.etcd.uid != 0


def _runs_as_other_user(host: Host) -> bool:
    return host.etcd.uid not in (-1, host.shell.uid)
