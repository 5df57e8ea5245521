"""Starts and stops etcd through the service of k3s, RKE2 or k0s.

Only that service keeps etcd stopped: RKE2 writes a removed manifest again, and k0s respawns the process.
"""

from __future__ import annotations

import shlex
from collections.abc import Callable

from etcdtui.errors import NodeError
from etcdtui.model.cluster import RunState
from etcdtui.model.distributions import Distribution, Server
from etcdtui.model.text import sanitize
from etcdtui.polling import attempts, wait_until
from etcdtui.providers.operation import Operation
from etcdtui.providers.progress import report_progress
from etcdtui.providers.ssh.connection.shell import HostCommand
from etcdtui.providers.ssh.host.detect.status import describe, is_service_down
from etcdtui.providers.ssh.host.detect.supervision import Action
from etcdtui.providers.ssh.host.host import FULL_PROBE_TIMEOUT, Host
from etcdtui.providers.ssh.host.service import kubelet
from etcdtui.providers.ssh.host.service.log import Log
from etcdtui.providers.ssh.host.service.static_pod import FAILURE_WINDOW, StaticPod

POLL = 0.2
STOP_TIMEOUT = 200.0
"""Seconds for the service to stop. systemd allows 90 s, and as much again after SIGKILL."""
KUBELET_EXIT_TIMEOUT = 20.0
LOG_INTERVAL = 4.0
"""Seconds between two searches for the error of an etcd that exits too fast to be seen."""


class ServerControl:
    """Controls the server on one host. Methods raise ProviderError."""

    def __init__(self, host: Host, server: Server, log: Log) -> None:
        host.require(Action.STOP)
        self._host, self._server, self._log = host, server, log
        self._has_pods = server.distribution is Distribution.RKE2
        self._start = HostCommand(host.shell, server.control("start"), timeout=STOP_TIMEOUT)
        self._stop = HostCommand(host.shell, server.control("stop"), timeout=STOP_TIMEOUT)

    def plan_start(self, perform: Callable[[], str]) -> Operation:
        return self._host.shell.operation(self._start.line, perform, self._start)

    def plan_stop(self, perform: Callable[[], str]) -> Operation:
        rest = "; then send SIGTERM to kube-apiserver and etcd, which outlive it" if self._has_pods else ""
        return self._host.shell.operation(self._stop.line + rest, perform, self._stop)

    def start(self) -> str:
        host, service = self._host, self._server.service
        _, detail, before = self._state()
        if before is not None and not (self._has_pods and self._is_down()):
            return f"{host.name}: already running ({detail})"
        failed_run, old_log = host.unit_property("ExecMainPID"), self._log.last_run()
        self._start.run()
        for _ in attempts(kubelet.START_TIMEOUT, 0):
            report_progress(f"waiting for {service} to start etcd on {host.name}")
            if wait_until(self._pid, LOG_INTERVAL, POLL) and self._stays_up():
                host.probe(full=True)
                return f"{host.name}: started {service} (etcd has pid {self._pid()})"
            has_failed = self._is_down() and host.unit_property("ExecMainPID") != failed_run
            if reason := self._log.fatal_error(unless_in=old_log) or (has_failed and self._service_error()):
                raise NodeError(
                    f"{host.name}: {service} cannot start etcd: {reason}",
                    f"it keeps trying until you run `{self._server.line('stop')}` there",
                )
        log = f"see {self._server.root}/agent/logs/kubelet.log" if self._has_pods else "see its log"
        problem = f"{host.name}: {service} has not started etcd within {kubelet.START_TIMEOUT:g} s"
        raise NodeError(problem, sanitize(log))

    def stop(self, timeout: float) -> str:
        host, service = self._host, self._server.service
        pid = self._pid()
        report_progress(f"stopping {service} on {host.name}")
        self._stop.run()
        if self._has_pods:
            self._require_no_kubelet()
            StaticPod(host, self._log).end_processes(timeout)
        elif (left := self._pid()) is not None:
            # With KillMode=process, etcd outlives a k0s that had to be killed.
            for name in ("TERM", "CONT"):
                kubelet.send_signal(host, name, [left])
            wait_until(lambda: self._pid() is None, timeout, POLL)
        host.probe(full=True)
        state, detail, _ = self._state()
        if not state.has_ended:
            raise NodeError(f"{host.name}: etcd is {state} after {shlex.join(self._stop.argv)}: {detail}")
        return f"{host.name}: stopped {service}" + (f" (etcd had pid {pid})" if pid else "")

    def _require_no_kubelet(self) -> None:
        """Raise NodeError if RKE2's kubelet has outlived its unit, because it would start etcd again."""
        host, root = self._host, f"{self._server.root}/"

        def survivors() -> list[int]:
            kubelets = kubelet.list_processes(host, "kubelet")
            return [own.pid for own in kubelets if own.uid == 0 and any(root in word for word in own.argv)]

        if not wait_until(lambda: not survivors(), KUBELET_EXIT_TIMEOUT, POLL):
            raise NodeError(
                f"{host.name}: {self._server.service} is stopped, but its kubelet still runs and would start "
                "etcd again. etcd was left running",
                f"stop that kubelet, or run `{self._server.line('start')}` there",
            )

    def _service_error(self) -> str:
        return (self._log.service_error() if self._has_pods else self._log.last_error()) or self._state()[1]

    def _stays_up(self) -> bool:
        pid = self._pid()
        has_exited = wait_until(lambda: self._pid() != pid, FAILURE_WINDOW, POLL)
        return pid is not None and not has_exited and not self._is_down()

    def _is_down(self) -> bool:
        return is_service_down(self._host.probe(FULL_PROBE_TIMEOUT))

    def _pid(self) -> int | None:
        return self._state()[2]

    def _state(self) -> tuple[RunState, str, int | None]:
        host = self._host
        return describe(host.probe(FULL_PROBE_TIMEOUT), host.etcd, host.configured, "")
