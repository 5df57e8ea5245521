"""etcd in a server of k3s, RKE2 or k0s, whose service starts and stops it.

Only that service keeps etcd stopped: RKE2 writes a removed manifest again, and k0s respawns the process.
"""

import shlex
from collections.abc import Callable, Iterable, Mapping

from etcdtui.errors import NodeError
from etcdtui.etcd.log_formats import OTHER_COMPONENTS, k0s_lines, k3s_lines
from etcdtui.model.distributions import Distribution, Server
from etcdtui.model.text import sanitize
from etcdtui.polling import attempts, wait_until
from etcdtui.providers.operation import Operation
from etcdtui.providers.progress import report_progress
from etcdtui.providers.ssh.connection.commands.shell import HostCommand
from etcdtui.providers.ssh.host.detect.detection import ServiceManager
from etcdtui.providers.ssh.host.detect.status import is_service_down
from etcdtui.providers.ssh.host.detect.supervision import HostAction
from etcdtui.providers.ssh.host.host import FULL_PROBE_TIMEOUT, Host
from etcdtui.providers.ssh.host.service import kubelet
from etcdtui.providers.ssh.host.service.change import unknown_if_disconnected
from etcdtui.providers.ssh.host.service.manager import (
    Control,
    ExitLog,
    Manager,
    ServiceState,
)
from etcdtui.providers.ssh.host.service.process import PlainProcess, Supervised
from etcdtui.providers.ssh.host.service.static_pod import FAILURE_WINDOW, StaticPod
from etcdtui.providers.ssh.host.service.systemd import Systemd

POLL = 0.2
STOP_TIMEOUT = 200.0
"""Seconds for the service to stop. systemd allows 90 s, and as much again after SIGKILL."""
KUBELET_EXIT_TIMEOUT = 20.0
LOG_INTERVAL = 4.0
"""Seconds between two searches for the error of an etcd that exits too fast to be seen."""


class _Server(Manager):
    """Starts and stops etcd. The manager that it is combined with reads the log and the settings."""

    restarts_in_place = False
    kills_by_pid = True
    _after_stop = ""
    """The summary of `_end_survivors`."""

    def __init__(self, host: Host, server: Server) -> None:
        super().__init__(host)
        self._server = server

    def _command(self, action: HostAction, pid: int | None) -> Control:
        if action is HostAction.KILL:
            # `systemctl kill` would also hit the containerd shims in the unit, and with them all pods.
            return self._signal(action, pid)
        return Control(HostCommand(self.host.shell, self._server.control(action.value), timeout=STOP_TIMEOUT))

    def plan_start(self, perform: Callable[..., str], pid: int | None) -> Operation:
        return self.operation(self.command(HostAction.START), perform)

    def plan_stop(self, perform: Callable[[], str], pid: int | None) -> Operation:
        stop = self.command(HostAction.STOP).command
        return self.host.shell.operation(stop.line + self._after_stop, perform, stop)

    def is_started(self, status: ServiceState) -> bool:
        return status.pid is not None

    def require_data(self) -> None:
        """The server itself decides what a start without data does."""

    def start(self, log: ExitLog, control: Control) -> str:
        with unknown_if_disconnected(self.host, "the start"):
            return self._start_server(control.command, log)

    def stop(self, status: ServiceState, timeout: float) -> str:
        with unknown_if_disconnected(self.host, "the stop"):
            return self._stop_server(self.command(HostAction.STOP).command, status.pid, timeout)

    def _start_server(self, start: HostCommand, log: ExitLog) -> str:
        host = self.host
        service = self._server.service
        failed_run = host.unit_property("ExecMainPID")
        old_log = log.last_run()
        start.run()
        for _ in attempts(kubelet.START_TIMEOUT, 0):
            report_progress(f"waiting for {service} to start etcd on {host.name}")
            if wait_until(self._pid, LOG_INTERVAL, POLL) and self._stays_up():
                host.probe(full=True)
                return f"{host.name}: started {service} (etcd has pid {self._pid()})"
            has_failed = self._is_down() and host.unit_property("ExecMainPID") != failed_run
            if reason := log.fatal_error(unless_in=old_log) or (
                has_failed and (self._service_error(log) or self.status().detail)
            ):
                raise NodeError(
                    f"{host.name}: {service} cannot start etcd: {reason}",
                    f"it keeps trying until you run `{self._server.line('stop')}` there",
                )
        problem = f"{host.name}: {service} has not started etcd within {kubelet.START_TIMEOUT:g} s"
        raise NodeError(problem, sanitize(self._log_hint()))

    def _stop_server(self, stop: HostCommand, pid: int | None, timeout: float) -> str:
        host = self.host
        service = self._server.service
        report_progress(f"stopping {service} on {host.name}")
        stop.run()
        self._end_survivors(timeout)
        host.probe(full=True)
        state, detail, _ = self.status()
        if not state.has_ended:
            raise NodeError(f"{host.name}: etcd is {state} after {shlex.join(stop.argv)}: {detail}")
        return f"{host.name}: stopped {service}" + (f" (etcd had pid {pid})" if pid else "")

    def _end_survivors(self, timeout: float) -> None:
        """With KillMode=process, etcd outlives a k0s that had to be killed."""
        if (left := self._pid()) is not None:
            for name in ("TERM", "CONT"):
                kubelet.send_signal(self.host, name, [left])
            wait_until(lambda: self._pid() is None, timeout, POLL)

    def _needs_record(self) -> bool:
        return False

    def _service_error(self, log: ExitLog) -> str:
        return log.last_error()

    def _log_hint(self) -> str:
        return "see its log"

    def _stays_up(self) -> bool:
        pid = self._pid()
        has_exited = wait_until(lambda: self._pid() != pid, FAILURE_WINDOW, POLL)
        return pid is not None and not has_exited and not self._is_down()

    def _is_down(self) -> bool:
        return is_service_down(self.host.probe(FULL_PROBE_TIMEOUT))

    def _pid(self) -> int | None:
        return self.status().pid

    def log_noise(self) -> str:
        return OTHER_COMPONENTS.get(self._server.distribution, "")

    def plain_lines(self, lines: Iterable[str]) -> Iterable[str]:
        return k0s_lines(lines) if self._server.distribution is Distribution.K0S else k3s_lines(lines)


class UnitServer(_Server, Systemd):
    """k3s or k0s under systemd."""


class SupervisedServer(_Server, Supervised):
    """k3s or k0s under OpenRC."""


class ManualServer(_Server, PlainProcess):
    """k3s or k0s without a service."""


class PodServer(_Server, StaticPod):
    """RKE2, whose own kubelet runs etcd."""

    _after_stop = "; then send SIGTERM to kube-apiserver and etcd, which outlive it"

    def is_started(self, status: ServiceState) -> bool:
        return status.pid is not None and not self._is_down()

    def plain_lines(self, lines: Iterable[str]) -> Iterable[str]:
        return StaticPod.plain_lines(self, lines)

    def _service_error(self, log: ExitLog) -> str:
        return log.service_error()

    def _log_hint(self) -> str:
        return f"see {self._server.root}/agent/logs/kubelet.log"

    def _end_survivors(self, timeout: float) -> None:
        self._require_no_kubelet()
        self._end_processes(timeout)

    def _require_no_kubelet(self) -> None:
        """Raise NodeError if RKE2's kubelet has outlived its unit, because it would start etcd again."""
        host = self.host
        root = f"{self._server.root}/"

        def survivors() -> list[int]:
            kubelets = kubelet.list_processes(host, "kubelet")
            return [
                process.pid
                for process in kubelets
                if process.uid == 0 and any(root in word for word in process.argv)
            ]

        if not wait_until(lambda: not survivors(), KUBELET_EXIT_TIMEOUT, POLL):
            raise NodeError(
                f"{host.name}: {self._server.service} is stopped, but its kubelet still runs and would start "
                "etcd again. etcd was left running",
                f"stop that kubelet, or run `{self._server.line('start')}` there",
            )


SERVERS: Mapping[ServiceManager, type[_Server]] = {
    ServiceManager.SYSTEMD: UnitServer,
    ServiceManager.SUPERVISED: SupervisedServer,
    ServiceManager.PROCESS: ManualServer,
    ServiceManager.STATIC_POD: PodServer,
}
