"""The provider for local clusters: launches, watches and shuts down the nodes, and reads their logs."""

import contextlib
import shlex
import signal
import subprocess
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, ProviderError, os_errors
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.sockets import IoTasks
from etcdtui.model.cluster import ClusterState, Node
from etcdtui.model.findings.versions import binary_defect, outdated_binary
from etcdtui.model.health import Finding
from etcdtui.model.location import Location
from etcdtui.model.releases.versions import version_key
from etcdtui.providers.base import Provider
from etcdtui.providers.child_process import run_program
from etcdtui.providers.inspection import NodeAccess
from etcdtui.providers.local import logs
from etcdtui.providers.local.binaries import Binary, how_to_get_newer, version_of
from etcdtui.providers.local.cluster import (
    LocalCluster,
    Started,
)
from etcdtui.providers.local.cluster_file import CLUSTER_FILE, locked
from etcdtui.providers.local.data_dir import LocalArchive
from etcdtui.providers.local.endpoint import dial_node
from etcdtui.providers.local.history import LocalHistory
from etcdtui.providers.local.leftovers import LocalLeftovers
from etcdtui.providers.local.lifecycle import LocalLifecycle
from etcdtui.providers.local.node import send, wait_for_exit
from etcdtui.providers.local.node_config import read_config, read_data_use
from etcdtui.providers.local.node_lock import LocalLocking
from etcdtui.providers.local.provisioning import LocalProvisioning
from etcdtui.providers.local.reconfigure import LocalSettings
from etcdtui.providers.machine import this_machine
from etcdtui.providers.parts.reading import Inspector, Observer
from etcdtui.providers.settings.comebacks import read_comebacks
from etcdtui.providers.settings.node_config import NodeConfig
from etcdtui.tasks import Tasks

STARTUP_FAILURE_WINDOW = 0.3
"""Seconds within which etcd usually exits if it cannot start, e.g. with a bad flag or damaged data."""
SIGTERM_WAIT = 1.0
"""Delay in seconds between SIGTERM and SIGKILL when the whole cluster is stopped.

Followers exit in about 10 ms. The leader would spend 7 s trying to transfer leadership to members that have
already exited (TransferLeadership in ``server/etcdserver/server.go``). Killing it earlier loses nothing,
because all acknowledged writes are in its WAL.
"""


class LocalProvider(Provider, Observer):
    """A cluster of local etcd processes in one directory, shared with other consoles on this machine.

    Args:
        directory: contains ``cluster.json``, which `etcdtui.providers.local.demo` creates.
        binary: the etcd binary for a new cluster. Defaults to the newest one found.
        offered: paths of additional etcd binaries that nodes can be switched to.

    Raises ProviderError if the directory has no cluster, its files are damaged, or `binary` is not etcd.
    """

    kind = "local"

    def __init__(self, directory: Path, *, binary: Path | None = None, offered: Sequence[str] = ()) -> None:
        self.directory = directory.resolve()
        self.notes: tuple[str, ...] = ()
        """One-line messages for the operator about the launch."""
        self.keep_running = True
        """Whether the nodes started by this provider keep running after the console exits."""
        given = Binary(str(binary), version_of(binary)) if binary else None
        self._cluster = LocalCluster(self.directory, given, offered)
        self._adopted = self._cluster.running()
        self._started: frozenset[str] = frozenset()
        self._launched = False
        self.name = self._cluster.spec.name
        self.observer = self
        self.lifecycle: LocalLifecycle = LocalLifecycle(
            self._cluster, partial(self._start, settle=STARTUP_FAILURE_WINDOW)
        )
        self.locking = LocalLocking(self.directory)
        self.data: LocalArchive = LocalArchive(self._cluster)
        self.provisioning = LocalProvisioning(self._cluster, self._forget)
        self.settings = settings = LocalSettings(self._cluster)
        self.leftovers = leftovers = LocalLeftovers(self._cluster)
        self.inspector = Inspector(
            find_leftovers=lambda **_: leftovers.find(),
            logs=self,
            node_access=self.node_access,
            node_config=self.node_config,
            running_settings=settings.running_settings,
            try_settings=settings.try_settings,
            inspect_data=self.data.inspect_data,
            start_obstacle=self._start_obstacle,
            comebacks=lambda names, state: read_comebacks(self, names, state),
        )
        self._tasks = IoTasks(self.name)
        self._site = f"{this_machine()} {self.directory.resolve()}"

    def location(self) -> Location:
        """A copy of the directory has the same token."""
        token = self._cluster.spec.token
        return Location((("directory", self._site),), (("local", token),), f"local:{token}")

    def history_files(self) -> Sequence[LocalHistory]:
        return [LocalHistory(self.directory)]

    def node_names(self) -> tuple[str, ...]:
        return tuple(self._cluster.nodes)

    def seeds(self) -> tuple[str, ...]:
        return tuple(node.spec.client_url for node in self._cluster.nodes.values())

    def dial(self, url: str) -> EtcdWriter:
        return dial_node(self._cluster, url)

    def node_access(self, node: str) -> NodeAccess:
        def run(argv: Sequence[str], timeout: float) -> str:
            try:
                result = run_program(argv, timeout, tasks=self._tasks, start_new_session=True)
            except subprocess.TimeoutExpired:
                raise NodeError(f"{node}: its probes timed out") from None
            return result.stdout + result.stderr

        pid = next((candidate.pid for candidate in self.nodes() if candidate.name == node), None)
        log = shlex.join(["tail", "-n", "100", str(self._cluster.nodes[node].log)])
        last = self._cluster.nodes[node].run()
        access = NodeAccess(run, partial(self.log_tail, node), pid, str(self.directory), log_command=log)
        return replace(access, launched_at=last.created if last else 0.0)

    def nodes(self) -> tuple[Node, ...]:
        """Return the current state of the nodes. Only changed files are reread.

        Raises ProviderError if the cluster's files are damaged.
        """
        self._cluster.refresh()
        records = self.data.known_records()
        return tuple(
            replace(node.observe(self._cluster.next_version(name)), operations=records)
            for name, node in self._cluster.nodes.items()
        )

    # -- start -----------------------------------------------------------------------------

    def launch(self, settle: float = STARTUP_FAILURE_WINDOW) -> None:
        """Start every node that is not running.

        If no node was running, this provider owns the whole cluster and stops it again if a node fails to
        start. Otherwise it starts as many nodes as it can and adds the errors to `notes`.

        Args:
            settle: total time in seconds to wait for each node to serve, or to exit immediately.

        Raises ProviderError if no etcd is installed, or if a node of a fully stopped cluster cannot start.
        """
        try:
            errors = self._start(None, settle)
        except BaseException:
            # BaseException also covers an interruption by a signal.
            self._stop(self.started_here)
            raise
        # A node that joined later may fail because its member was removed. That must not stop the other
        # nodes.
        bootstrapped = {n.name for n in self._cluster.spec.nodes if n.initial_state == "new"}
        fatal = [error for name, error in errors.items() if name in bootstrapped]
        if fatal and self._launched:
            self._stop(self.started_here)
            raise fatal[0]
        self.notes += tuple(map(str, errors.values()))

    def _start(self, node: str | None, settle: float) -> dict[str, NodeError]:
        """Start one node, or all if `node` is None. Return the errors of the nodes that failed to start."""
        launched = self._launched

        def note(started: Started) -> None:
            if node is None:
                self._adopted |= started.ran_before
                self._launched = launched or not (started.ran_before or started.adopted)
            self._adopted |= started.adopted
            self._started |= started.children.keys() - self._adopted

        # Start the nodes in another thread. In the main thread, a signal could raise an exception between
        # starting a process and recording its pid. Leaving the block waits for the thread.
        with Tasks(self.name) as tasks:
            started = tasks.submit(
                "start", partial(self._cluster.start, node, self._tasks.closed.is_set, note)
            ).result()
        self.notes += tuple(map(str, started.lost_data))
        return started.errors | self._cluster.ended_early(started, settle)

    def _forget(self, node: str) -> None:
        """A later node of this name is new, even if this node was running before the launch."""
        self._adopted -= {node}

    # -- shutdown --------------------------------------------------------------------------

    @property
    def started_here(self) -> tuple[str, ...]:
        """The running nodes that `shutdown` will stop.

        If this provider launched the cluster, that means all nodes, including any that other consoles have
        restarted. Otherwise it means the nodes that this provider started and that were not running before.
        """
        nodes = self._cluster.nodes
        mine = nodes.keys() if self._launched else self._started
        return tuple(name for name, node in nodes.items() if name in mine and node.known_process())

    def close(self, stop: bool = False) -> None:
        """Prevent further node starts and, if `stop` is set, shut down. Safe to call repeatedly."""
        self._tasks.close()
        if stop:
            self.shutdown()

    def shutdown(self, *, everything: bool = False) -> tuple[str, ...]:
        """Send SIGTERM to the nodes started by this provider, then SIGKILL after `SIGTERM_WAIT` seconds.

        Safe to call repeatedly and from any thread, even while another thread is starting a node or the
        directory is damaged.

        Args:
            everything: stop all nodes, including nodes started elsewhere.

        Returns the stopped nodes. Raises ProviderError if a process is still running after SIGKILL.
        """
        self._tasks.close()
        with contextlib.ExitStack() as stack:
            # Taking the lock waits for a start in another thread, so that its process is stopped too. If the
            # directory is gone or stays locked, the processes are stopped anyway.
            with suppress(ProviderError):
                stack.enter_context(locked(self.directory, 2.0))
            with suppress(ProviderError):
                self._cluster.refresh()
            names = self.node_names() if everything else self.started_here
        return self._stop(names)

    def _stop(self, names: tuple[str, ...]) -> tuple[str, ...]:
        nodes = self._cluster.nodes
        running = {name: etcd for name in names if (etcd := nodes[name].known_process())}
        for name, etcd in running.items():
            nodes[name].signal(etcd, "stopped")
        left = wait_for_exit(list(running.values()), SIGTERM_WAIT)
        for etcd in left:
            send(etcd, signal.SIGKILL)
        if still := wait_for_exit(left, 2.0):
            pids = ", ".join(str(process.pid) for process in still)
            raise ProviderError(f"{self.name}: still running after SIGKILL: pid {pids}")
        return tuple(running)

    # -- logs ------------------------------------------------------------------------------

    def log_tail(self, node: str, lines: int) -> tuple[str, ...]:
        with self._log(node) as log:
            return logs.tail(log, lines)

    def log_from(self, node: str, moment: str, lines: int) -> tuple[str, ...]:
        with self._log(node) as log:
            return logs.since(log, moment, lines)

    def log_follow(self, node: str, stop: Callable[[], bool], lines: int = 0) -> Iterator[str]:
        with self._log(node) as log:
            yield from logs.follow(log, stop, lines)

    @contextlib.contextmanager
    def _log(self, node: str) -> Iterator[Path]:
        """Yield the path of a node's log, converting OSError to NodeError."""
        log = self._cluster.node(node).log
        with os_errors(NodeError, f"{node}: {log}"):
            yield log

    # -- versions --------------------------------------------------------------------------

    def findings(self, state: ClusterState) -> tuple[Finding, ...]:
        """Return a warning if the oldest etcd version in use is unsupported or has a known defect."""
        del state
        running = min(map(self._cluster.next_version, self._cluster.nodes), key=version_key)
        if not binary_defect(running):
            return ()
        newer = [
            version for version in self._cluster.installed() if version_key(version) > version_key(running)
        ]
        return (outdated_binary(running, newer, how_to_get_newer()),)

    def require_etcd(self) -> None:
        """Raise ProviderError if no etcd binary is available for the first node."""
        self._cluster.binary_for(next(iter(self._cluster.nodes)))

    def node_config(self, node: str) -> NodeConfig:
        has_options = bool(self._cluster.spec.options)
        config = read_config(
            self._cluster.command(node), self.directory / CLUSTER_FILE, check_flags=has_options
        )
        use = read_data_use(self._cluster.node(node).process(), config.settings, self.directory)
        return replace(config, data_use=use)

    def _start_obstacle(self, node: str) -> str:
        try:
            self._cluster.binary_for(node)
        except ProviderError as error:
            return error.message
        return ""
