"""Starts, stops and kills etcd on one host."""

from __future__ import annotations

import contextlib
import re
import shlex
from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, OutcomeUnknown, ProviderError
from etcdtui.model.cluster import RunState
from etcdtui.model.text import sanitize
from etcdtui.polling import attempts
from etcdtui.providers.base import STOP_TIMEOUT
from etcdtui.providers.operation import Operation
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.hop import Status
from etcdtui.providers.ssh.connection.shell import HostCommand
from etcdtui.providers.ssh.host.detect.containers import REMOVED
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager, is_configured
from etcdtui.providers.ssh.host.detect.probe import Process
from etcdtui.providers.ssh.host.detect.shell_command import is_server
from etcdtui.providers.ssh.host.detect.status import describe
from etcdtui.providers.ssh.host.detect.supervision import Action, supervisor_of
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.service.log import Log
from etcdtui.providers.ssh.host.service.server import ServerControl
from etcdtui.providers.ssh.host.service.static_pod import StaticPod
from etcdtui.providers.ssh.host.settings.recreate import compose_up

PROBE_WAIT = 15.0
"""Timeout in seconds for a probe during a change. It is long so that a busy host does not abort it."""
POLL = 0.2
STARTUP_FAILURE_WINDOW = 1.5
"""Seconds to watch a newly started etcd for an immediate failure."""
KILL_WAIT = 5.0
RESTART_WAIT = 60.0
"""Maximum seconds to wait for systemd to restart a unit after its ``RestartSec``."""
UNIT_START_TIMEOUT = 3600
"""Seconds that systemd waits for an etcd that etcdtui has started to become ready."""
SUPERVISOR_TIMEOUT = 75.0
"""Timeout in seconds for commands of docker and other supervisors. A stop may take up to 60 seconds."""

_SPAWN = Script(script_file(__name__, "control_spawn.sh"), needs="cat nohup tr")

_STOP_UNIT_AND = Script('unit=$1; shift; systemctl stop --no-block "$unit" && "$@"', optional="systemctl")


class Control(NamedTuple):
    """The command that starts, stops or kills etcd."""

    command: HostCommand
    prose: str = ""
    """Stands in for a command that earlier steps of a plan can change, for example because it has a PID."""

    @property
    def summary(self) -> str:
        return self.prose or self.command.line


def _start_process(host: Host) -> Control:
    detected = host.etcd
    if not detected.argv:
        raise NodeError(
            f"{host.name}: the command that starts etcd is unknown", "set `command` in the profile"
        )
    etcd_argv = _full_argv(detected)
    variables = [f"{key}={value}" for key, value in detected.env.items()]
    argv = script(_SPAWN, detected.log_file, detected.pid_file, detected.cwd, *variables, "--", *etcd_argv)
    prose = f"start `{shlex.join([*variables, *etcd_argv])}`"
    if detected.cwd and not (detected.data_dir.startswith("/") and etcd_argv[0].startswith("/")):
        prose += f" in {detected.cwd}"
    if root := _runs_as_other_user(host):
        argv = ["sudo", "-u", f"#{detected.uid}", "--", *argv]
        prose += f" as UID {detected.uid}"
    prose += f", with its output in {detected.log_file or '/dev/null'}"
    return Control(HostCommand(host.shell, argv, root), prose)


def _signal(host: Host, verb: str, pid: int | None, *, root: bool = True) -> Control:
    name = "KILL" if verb == "kill" else "TERM"
    command = HostCommand(host.shell, ["kill", f"-{name}", str(pid)], root)
    return Control(command, f"send SIG{name} to etcd" + (f" (pid {pid})" if pid else ""))


def _systemctl(host: Host, *words: str) -> HostCommand:
    return HostCommand(host.shell, ["systemctl", *words, host.etcd.unit])


def _supervisor_command(host: Host, verb: str) -> Control:
    """Return the supervisor's or container runtime's command for an action."""
    detected = host.etcd
    if detected.supervisor is None:
        raise NodeError(
            f"{host.name}: cannot determine what started etcd", "set `unit` or `pid_file` in the profile"
        )
    if verb == "start" and detected.container is not None and detected.container.status == REMOVED:
        problem = f"{host.name}: its container {sanitize(detected.label)} has been removed"
        raise NodeError(problem, compose_up(detected.container) or "create it again")
    argv = detected.supervisor.argv(Action(verb), detected.label if detected.container else detected.service)
    # These commands block until etcd has exited, which can take the whole stop timeout.
    return Control(HostCommand(host.shell, argv, timeout=SUPERVISOR_TIMEOUT))


def _end_stray(host: Host, process: Process, verb: str) -> Control:
    """Return the command that stops or kills an etcd outside its unit, which systemctl does not reach."""
    signal = _signal(host, verb, process.pid)
    if verb == "kill":
        return signal
    argv = signal.command.argv
    runtime, container = supervisor_of(replace(process, runner=""))
    if runtime is not None and runtime.container:
        # After a signal, the runtime would restart the container.
        argv = runtime.argv(Action.STOP, container)
    # Stop the unit too, because systemd may be about to restart it.
    command = HostCommand(
        host.shell, script(_STOP_UNIT_AND, host.etcd.unit, *argv), timeout=SUPERVISOR_TIMEOUT
    )
    return Control(command, f"stop {host.etcd.unit}, and the etcd outside of it with `{shlex.join(argv)}`")


def _runs_as_other_user(host: Host) -> bool:
    return host.etcd.uid not in (-1, host.shell.uid)


def _full_argv(detected: DetectedService) -> list[str]:
    """Return etcd's command line with the full path of the binary. A wrapper, such as nice, stays."""
    first = detected.argv[0]
    binary = detected.binary if detected.binary and "/" not in first and is_server(first) else first
    return [binary.removesuffix(" (deleted)"), *detected.argv[1:]]


_UNITS = {"us": 1e-6, "ms": 1e-3, "s": 1.0, "min": 60.0, "h": 3600.0, "d": 86400.0}


def seconds_of(text: str) -> float:
    """Convert a systemd time span, such as ``1min 500ms``, to seconds.

    Return 0 if the text is not a time span.
    """
    spans = re.findall(r"([\d.]+)(us|ms|s|min|h|d)\b", text)
    return sum(float(number) * _UNITS[unit] for number, unit in spans)


class Service:
    """Controls the etcd process on one host.

    Methods that contact the host raise ProviderError if it is unreachable.
    """

    def __init__(self, host: Host, log: Log, latest_pid: Callable[[], int | None] = lambda: None) -> None:
        self.host, self._log, self._latest_pid = host, log, latest_pid

    @property
    def is_static_pod(self) -> bool:
        """Whether etcd is a static pod that is controlled through its manifest."""
        return self.host.etcd.manager is ServiceManager.STATIC_POD and self.host.etcd.server is None

    def _server(self) -> ServerControl | None:
        server = self.host.etcd.server
        return None if server is None else ServerControl(self.host, server, self._log)

    def _static_pod(self, action: Action) -> StaticPod:
        self.host.require(action)
        return StaticPod(self.host, self._log)

    def plan_start(self, version: str = "") -> Operation:
        del version  # The path of etcd is the same for every version.
        self._detect()
        if server := self._server():
            return server.plan_start(self.start)
        if self.is_static_pod:
            return self._static_pod(Action.START).plan_start(self.start)
        control = self.command("start", self._latest_pid())
        if self.host.available:
            # Preparing the host may give it another unit than the one that its package has installed.
            return self.host.shell.operation("start etcd with the prepared settings", self.start)
        return self._plan(control, partial(self.start, control.summary))

    def plan_stop(self, timeout: float = STOP_TIMEOUT) -> Operation:
        self._detect()
        if server := self._server():
            return server.plan_stop(partial(self.stop, timeout))
        if self.is_static_pod:
            return self._static_pod(Action.STOP).plan_stop(partial(self.stop, timeout))
        return self._plan(self.command("stop", self._latest_pid()), partial(self.stop, timeout))

    def plan_kill(self) -> Operation:
        """Kill etcd and wait until the process has exited. A service manager may start a new one."""
        self._detect()
        return self._plan(self.command("kill", self._latest_pid()), partial(self._end, "kill", KILL_WAIT))

    def plan_restart(self) -> Operation | None:
        """Restart the container of a static pod; None for other services. Does not contact the host."""
        return self._static_pod(Action.STOP).plan_restart(self.restart) if self.is_static_pod else None

    def _detect(self) -> None:
        if not self.host.probed and self.host.connection.status is Status.UP:
            self.host.probe(PROBE_WAIT)

    def _plan(self, control: Control, perform: Callable[[], str]) -> Operation:
        known = () if control.prose else (control.command,)
        return self.host.shell.operation(control.summary, perform, *known)

    def start(self, planned: str = "") -> str:
        """Start etcd. If it exits immediately, the error includes etcd's last log message.

        Args:
            planned: the summary of the operation, if there is one.
        """
        host = self.host
        state, detail, pid = self._state()
        if server := self._server():
            with _unknown_if_disconnected(host, "the start"):
                return server.start()
        # A static pod without a process may be waiting for the kubelet's back-off.
        if state.has_process and (pid is not None or not self.is_static_pod):
            return f"{host.name}: already running ({detail})"
        # A static pod's start command depends on nothing that a full probe reads, and the API is down now.
        is_known = self.is_static_pod and host.probe(PROBE_WAIT).data == "present"
        if not is_known and host.probe(full=True).data == "absent" and not is_configured(host.configured):
            raise NodeError(
                f"{host.name}: {host.etcd.data_dir} is missing: the member would start without its data",
                "if that is intended, set `unit`, `manifest` or `pid_file` in the profile",
            )
        if self.is_static_pod:
            with _unknown_if_disconnected(host, "the start"):
                return self._static_pod(Action.START).start()
        # Build the command now, because the detected service may have changed since the plan was created.
        control = self.command("start")
        waits = self._restart_delay()
        ended = host.unit_property("ExecMainPID") if waits else ""
        # The review lists no command for a plain process, so the runner cannot notice an edited one.
        is_edited = host.etcd.manager is ServiceManager.PROCESS and planned not in ("", control.summary)
        remark = f"; changed since the review: {control.summary}" if is_edited else ""
        control.command.run()
        with _unknown_if_disconnected(host, "the start"):
            return self.started(waits, ended) + remark

    def _restart_delay(self) -> float:
        """Return the seconds to wait for a pending systemd auto-restart, or 0 if none is pending."""
        host = self.host
        if (
            host.etcd.manager is not ServiceManager.SYSTEMD
            or host.unit_property("SubState") != "auto-restart"
        ):
            return 0.0
        return min(seconds_of(host.unit_property("RestartUSec")) + PROBE_WAIT, RESTART_WAIT)

    def started(self, waits: float = 0.0, ended: str = "") -> str:
        """Wait until etcd is running after a start. Raises NodeError with etcd's last error if it exits.

        Args:
            waits: seconds to wait for a pending systemd auto-restart, which a start command does not speed
                up.
            ended: PID of the process that exited before this start.
        """
        host = self.host

        def settled(state: RunState, pid: int | None) -> bool:
            if ended and state is RunState.FAILED and host.unit_property("ExecMainPID") == ended:
                return host.unit_property("SubState") == "failed"
            return state is RunState.FAILED or (state is RunState.RUNNING and pid is not None)

        state = self._await(settled, waits or STARTUP_FAILURE_WINDOW)
        if state is RunState.RUNNING and (host.etcd.manager is ServiceManager.PROCESS or host.etcd.container):
            # If etcd cannot use its data directory, it exits almost immediately.
            state = self._await(lambda s, _: s is not RunState.RUNNING, 0.4)
        host.probe(full=True)
        _, detail, pid = self._state()
        if state.has_ended:
            reason = self._log.last_error()
            raise NodeError(
                f"{host.name}: etcd exited right after starting: {detail}" + (f": {reason}" if reason else "")
            )
        self._extend_start_timeout()
        return f"{host.name}: started" + (f" (pid {pid})" if pid else "")

    def _extend_start_timeout(self) -> None:
        """Keep systemd from killing an etcd that is still loading or receiving a large database.

        A ``Type=notify`` unit gets 90 s by default. The extension applies only to this start, and changes no
        file. systemd before version 236 ignores it.
        """
        host, pid = self.host, self.host.unit_property("MainPID")
        if host.unit_property("ActiveState") == "activating" and pid not in ("", "0"):
            notify = ["systemd-notify", f"--pid={pid}", f"EXTEND_TIMEOUT_USEC={UNIT_START_TIMEOUT * 10**6}"]
            with suppress(ProviderError, OutcomeUnknown):
                host.shell.sudo(["env", "NOTIFY_SOCKET=/run/systemd/notify", *notify], ask=False)

    def stop(self, timeout: float) -> str:
        return self._end("stop", timeout)

    def restart(self) -> str:
        self._state()
        if not self.is_static_pod:
            raise NodeError(
                f"{self.host.name}: etcd is no longer a static pod", "make a new plan", final=True
            )
        with _unknown_if_disconnected(self.host, "the restart"):
            return self._static_pod(Action.STOP).restart(STOP_TIMEOUT)

    def _end(self, verb: str, timeout: float) -> str:
        host = self.host
        state, _, pid = self._state()
        if verb == "stop" and (server := self._server()):
            with _unknown_if_disconnected(host, "the stop"):
                return server.stop(timeout)
        if self.is_static_pod and verb == "stop":
            with _unknown_if_disconnected(host, "the stop"):
                return self._static_pod(Action.STOP).stop(timeout)
        control = self.command(verb, pid)
        if (state.has_ended or self.is_static_pod or host.etcd.server) and pid is None and verb == "kill":
            return f"{host.name}: not running"
        restarts = (
            host.etcd.manager is ServiceManager.SYSTEMD and host.unit_property("SubState") == "auto-restart"
        )
        # A unit that runs a wrapper or a container is active before etcd has a process.
        is_starting = state is RunState.STARTING or (state is RunState.RUNNING and verb == "stop")
        # An engine may restart a container at any moment, unless its stop command has run.
        container = host.etcd.container
        may_restart = container is not None and container.status != REMOVED
        if pid is None and not (restarts or is_starting or may_restart):
            return f"{host.name}: not running"
        needs_record = host.etcd.manager in (ServiceManager.PROCESS, ServiceManager.SUPERVISED)
        if needs_record and not (
            host.configured.command or host.etcd.server or (container and container.starts_etcd)
        ):
            host.record()
        try:
            control.command.run()
        except NodeError:
            # `systemctl kill` fails if some of the unit's processes exit while it is killing them.
            if verb != "kill" or self._state()[2] == pid:
                raise
        is_resumed = host.etcd.manager is ServiceManager.SYSTEMD or container is not None
        if state is RunState.FROZEN and pid is not None and not is_resumed:
            # A frozen process handles SIGTERM only after SIGCONT. systemd sends SIGCONT automatically.
            HostCommand(host.shell, ["kill", "-CONT", str(pid)], control.command.root).run()
        with _unknown_if_disconnected(host, "the signal"):
            if container is not None and verb == "stop":
                self._repeat_stop(control, timeout)
            self._await(lambda _, p: p is None or p != pid, timeout)
            host.probe(full=True)
            _, detail, now = self._state()
        if now is not None and now == pid:
            hint = "wait, or kill it" if verb == "stop" else "check its disk"
            raise NodeError(f"{host.name}: pid {pid} is still running after {timeout:g} s", hint)
        again = f"; started again: {detail}" if now is not None else ""
        if now is None and self._restart_delay():
            again = f"; systemd starts it again in {host.unit_property('RestartUSec')}"
        how = "stopped" if verb == "stop" else "killed"
        return f"{host.name}: {how}" + (f" (pid {pid})" if pid else "") + again

    def _repeat_stop(self, stop: Control, timeout: float) -> None:
        """Stop a crash-looping container until it stays down. Podman 4.3 ignores a stop between restarts."""
        for _ in attempts(timeout, POLL):
            self._state()
            container = self.host.etcd.container
            if not (container and container.restarts and (container.is_up or container.is_restarting)):
                return
            stop.command.run()

    def _await(self, done: Callable[[RunState, int | None], bool], timeout: float) -> RunState:
        for _ in attempts(timeout, POLL):
            state, _detail, pid = self._state()
            if done(state, pid):
                break
        return state

    def _state(self) -> tuple[RunState, str, int | None]:
        host = self.host
        return describe(host.probe(PROBE_WAIT), host.etcd, host.configured, "")

    def command(self, verb: str, pid: int | None = None) -> Control:
        """Return the command for ``start``, ``stop`` (SIGTERM) or ``kill`` (SIGKILL).

        `StaticPod` starts and stops static pods.

        Args:
            pid: etcd's process, if it is running.

        Raises NodeError if the service manager is unknown, or GuardRefused if the action is not supported
        there.
        """
        host, detected = self.host, self.host.etcd
        host.require(Action(verb))
        if detected.server is not None and verb == "kill":
            # `systemctl kill` would also hit the containerd shims in the unit, and with them all pods.
            return _signal(host, verb, pid)
        if detected.server is not None:
            return Control(HostCommand(host.shell, detected.server.control(verb)))
        if verb != "start" and (stray := self._stray_process(pid)) is not None:
            return _end_stray(host, stray, verb)
        match detected.manager, verb:
            case ServiceManager.UNKNOWN, _:
                raise NodeError(
                    f"{host.name}: cannot tell how etcd is started: {detected.why or 'not connected yet'}",
                    "set `unit`, `manifest` or `pid_file` in the profile",
                )
            case ServiceManager.SYSTEMD, "kill" if detected.contained:
                # A container's processes may not belong to the unit that runs the container.
                return _signal(host, verb, pid)
            case ServiceManager.SYSTEMD, "kill":
                return Control(_systemctl(host, "kill", "--signal=KILL"))
            case ServiceManager.SYSTEMD, "start" if not pid and host.unit_property("SubState") == "exited":
                # systemd treats a unit whose script has exited as active, so `start` would do nothing.
                return Control(_systemctl(host, "restart", "--no-block"), f"restart {detected.unit}")
            case ServiceManager.SYSTEMD, _:
                return Control(_systemctl(host, verb, "--no-block"))
            case ServiceManager.SUPERVISED, _:
                return _supervisor_command(host, verb)
            case _, "start":
                return _start_process(host)
        return _signal(host, verb, pid, root=self.is_static_pod or _runs_as_other_user(host))

    def _stray_process(self, pid: int | None) -> Process | None:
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


@contextlib.contextmanager
def _unknown_if_disconnected(host: Host, what: str) -> Iterator[None]:
    """Raise OutcomeUnknown if the connection to the host is lost after a command was sent."""
    try:
        yield
    except NodeError:
        raise
    except ProviderError as error:
        raise OutcomeUnknown(
            f"{host.name}: {what} was sent, then the connection to the host was lost: {error.message}",
            "check the host before trying again",
        ) from None
