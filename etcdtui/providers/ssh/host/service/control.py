"""Starts, stops and kills etcd on one host, through whichever manager runs it at that moment."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial

from etcdtui.errors import GuardRefused, NodeError
from etcdtui.model.text import sanitize
from etcdtui.providers.base import STOP_TIMEOUT
from etcdtui.providers.operation import Operation, announce_start
from etcdtui.providers.ssh.connection.hop import Status
from etcdtui.providers.ssh.host.data.wal_dir import complete_move
from etcdtui.providers.ssh.host.detect.supervision import HostAction
from etcdtui.providers.ssh.host.files import Files
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.service.change import PROBE_WAIT, unknown_if_disconnected
from etcdtui.providers.ssh.host.service.manager import (
    Control,
    ExitLog,
    Manager,
    ServiceState,
)
from etcdtui.providers.ssh.host.service.managers import manager_of
from etcdtui.providers.ssh.host.service.start_method import start_method
from etcdtui.providers.transaction import current_transaction

KILL_WAIT = 5.0


class ServiceControl:
    """Controls the etcd process on one host.

    Methods that contact the host raise ProviderError if it is unreachable.
    """

    def __init__(self, host: Host, log: ExitLog, latest_pid: Callable[[], int | None] = lambda: None) -> None:
        self.host = host
        self._log = log
        self._latest_pid = latest_pid

    @property
    def _manager(self) -> Manager:
        """Never stored, because any probe may detect another one."""
        return manager_of(self.host)

    @property
    def is_static_pod(self) -> bool:
        """Whether etcd is a static pod that is controlled through its manifest."""
        return self._manager.restarts_in_place

    def _detected(self) -> Manager:
        if not self.host.probed and self.host.connection.status is Status.UP:
            self.host.probe(PROBE_WAIT)
        return self._manager

    def command(self, verb: str) -> Control:
        """See `Manager.command`."""
        return self._manager.command(HostAction(verb))

    def plan_start(self, version: str = "") -> Operation:
        del version  # The path of etcd is the same for every version.
        manager = self._detected()
        pid = self._latest_pid()
        operation = manager.plan_start(self.start, pid)
        method = start_method(self.host, manager.command(HostAction.START, pid))
        return replace(operation, check=self._require_startable, start=method)

    def start_obstacle(self) -> str:
        """See `Manager.start_obstacle`."""
        return self._manager.start_obstacle()

    def _require_startable(self) -> None:
        """Refuse a plan that stops a running etcd and could not start it again."""
        if self._latest_pid() is not None and (obstacle := self.start_obstacle()):
            problem = f"{self.host.name} would not start again: {sanitize(obstacle, 300)}"
            raise GuardRefused(problem, "fix that first; nothing was stopped")

    def plan_start_dependencies(self) -> Operation | None:
        return self._detected().plan_start_dependencies() if self._latest_pid() is None else None

    def plan_stop(self, timeout: float = STOP_TIMEOUT) -> Operation:
        return self._detected().plan_stop(partial(self.stop, timeout), self._latest_pid())

    def plan_kill(self) -> Operation:
        """Kill etcd and wait until the process has exited. A service manager may start a new one."""
        manager = self._detected()
        return manager.operation(manager.command(HostAction.KILL, self._latest_pid()), self._kill)

    def plan_restart(self) -> Operation | None:
        """Restart the container of a static pod; None for other services. Does not contact the host."""
        manager = self._manager
        return manager.plan_restart(self.restart) if manager.restarts_in_place else None

    def start(self) -> str:
        """Start etcd. In a plan, raises if the probes find another way to start it than the reviewed one."""
        complete_move(Files(self.host))
        status = self._status(expects_process=False)
        if self._manager.is_started(status):
            return f"{self.host.name}: already running ({status.detail})"

        self._manager.require_data()
        manager = self._manager
        control = manager.command(HostAction.START)
        announce_start(start_method(self.host, control))
        return manager.start(self._log, control)

    def stop(self, timeout: float) -> str:
        status = self._status(expects_process=True)
        return self._manager.stop(status, timeout)

    def _kill(self) -> str:
        status = self._status(expects_process=True)
        return self._manager.end(HostAction.KILL, status, KILL_WAIT)

    def _status(self, *, expects_process: bool) -> ServiceState:
        """Probe the host, unless the last probe calls for a change whose script compares the host first."""
        if current_transaction().stamp is not None:
            status = self._manager.last_status()
            is_due = status.pid is not None if expects_process else status.state.has_ended
            if is_due:
                return status
        return self._manager.status()

    def restart(self) -> str:
        self.host.probe(PROBE_WAIT)
        if not (manager := self._manager).restarts_in_place:
            raise NodeError(
                f"{self.host.name}: etcd is no longer a static pod", "make a new plan", final=True
            )
        self.host.require(HostAction.STOP)
        with unknown_if_disconnected(self.host, "the restart"):
            return manager.restart(self._log, STOP_TIMEOUT)
