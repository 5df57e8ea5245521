"""etcd in a container of Docker, Podman or nerdctl that the engine has described."""

from etcdtui.errors import NodeError
from etcdtui.model.cluster import RunState
from etcdtui.model.settings.arguments import FORCE_NEW_CLUSTER, of_argv
from etcdtui.model.settings.effective import ReadFile
from etcdtui.model.text import sanitize
from etcdtui.polling import attempts
from etcdtui.providers.progress import report_progress
from etcdtui.providers.ssh.host.detect.containers import REMOVED, Container
from etcdtui.providers.ssh.host.detect.probe import ProbeResult
from etcdtui.providers.ssh.host.detect.shell_command import unwrap_command
from etcdtui.providers.ssh.host.detect.supervision import HostAction
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.service.manager import (
    EXIT_WINDOW,
    Control,
    NextStart,
    ServiceState,
)
from etcdtui.providers.ssh.host.service.process import Supervised
from etcdtui.providers.ssh.host.settings.recreate import compose_up

POLL = 0.2
ENTRYPOINT_WAIT = 20.0
"""Seconds to watch an entrypoint script for its failure. It may also wait for members that start later."""


class InContainer(Supervised):
    resumes_frozen = True

    def __init__(self, host: Host, container: Container) -> None:
        super().__init__(host)
        self._detected = container

    @property
    def _container(self) -> Container:
        """The container as of the last full probe."""
        return self.host.etcd.container or self._detected

    def _command(self, action: HostAction, pid: int | None) -> Control:
        container = self._container
        if action is HostAction.START and container.status == REMOVED:
            problem = f"{self.host.name}: its container {sanitize(container.name)} has been removed"
            raise NodeError(problem, compose_up(container) or "create it again")
        return self._supervisor_command(action, container.name, root=container.needs_root)

    def _await_start(self) -> ServiceState:
        for _ in attempts(ENTRYPOINT_WAIT, POLL):
            if self.last_status().state is not RunState.STARTING:
                break
            report_progress(f"{self.host.name}: waiting for the container's entrypoint to start etcd")
            # Until etcd has a process, only the engine knows whether the container runs.
            self.host.probe(full=True)
        return self._await(lambda now: now.state is not RunState.RUNNING, EXIT_WINDOW)

    def start_obstacle(self) -> str:
        """Docker would mount an empty directory instead of a missing file, and Podman refuses to start."""
        container = self._container
        # A missing data directory is left to the checks of the data, because a restore creates it.
        data = set(map(container.mount_point_of, self.host.etcd.inner_dirs))
        sources = (source for point, source in container.volumes.items() if point not in data)
        return (
            path := self._first_missing(sources)
        ) and f"its container mounts {path}, which no longer exists"

    def next_start(self, probe: ProbeResult, read: ReadFile) -> NextStart:
        """The detected command lacks ``--force-new-cluster``, but the engine passes it at each start."""
        container = self._container
        start = super().next_start(probe, read)
        argv = unwrap_command(container.argv, container.env, lambda _: "").argv
        flags = of_argv(argv, f"the command of the container {container.name}")
        forced = tuple(flag for flag in flags if flag.name == FORCE_NEW_CLUSTER)
        return start._replace(variables=start.variables + forced)

    def reads_log_as_root(self) -> bool:
        return self._container.needs_root

    def _may_respawn(self) -> bool:
        """An engine may restart a container at any moment, unless its stop command has run."""
        return self._container.status != REMOVED

    def _needs_record(self) -> bool:
        return not self._container.starts_etcd

    def _keep_stopped(self, stop: Control, timeout: float) -> None:
        """Stop a crash-looping container until it stays down. Podman 4.3 ignores a stop between restarts."""
        for _ in attempts(timeout, POLL):
            container = self._container
            if not (container.restarts and (container.is_up or container.is_restarting)):
                return
            stop.command.run()
            self.host.probe(full=True)
