"""The provider for local clusters: lists, starts and stops nodes, reads logs and switches etcd versions."""

from __future__ import annotations

import contextlib
import shlex
import signal
import subprocess
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from functools import partial
from pathlib import Path

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, NodesLocked, ProviderError, os_errors
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.cluster import ClusterState, Node
from etcdtui.model.health import Finding
from etcdtui.model.releases.versions import minor_version, version_key
from etcdtui.polling import wait_until
from etcdtui.providers.base import STOP_TIMEOUT
from etcdtui.providers.capabilities import Release
from etcdtui.providers.endpoints import target
from etcdtui.providers.inspection import NodeAccess
from etcdtui.providers.local import logs
from etcdtui.providers.local.binaries import Binary, find_releases, how_to_get_newer, version_of
from etcdtui.providers.local.cluster import (
    DIRECTORY_LOCK_TIMEOUT,
    JOIN_TIMEOUT,
    LocalCluster,
    Started,
    check_data,
    join_error,
    may_join_later,
)
from etcdtui.providers.local.cluster_file import CLUSTER_FILE, locked
from etcdtui.providers.local.data_dir import LocalArchive
from etcdtui.providers.local.node import LocalNode, send, wait_for_exit
from etcdtui.providers.local.node_config import read_config
from etcdtui.providers.local.node_lock import NodeLock, who_locked
from etcdtui.providers.local.ports import accepts, port_of
from etcdtui.providers.local.provisioning import LocalProvisioning
from etcdtui.providers.local.reconfigure import LocalSettings
from etcdtui.providers.offline import v2store
from etcdtui.providers.operation import Operation
from etcdtui.providers.script import script
from etcdtui.providers.settings.node_config import NodeConfig

STARTUP_FAILURE_WINDOW = 0.3
"""Seconds within which etcd usually exits if it cannot start, e.g. with a bad flag or damaged data."""
KILL_WAIT = 5.0
"""Timeout in seconds for a process to exit after SIGKILL."""
_RESTART_DELAY = 0.3
SIGTERM_WAIT = 1.0
"""Delay in seconds between SIGTERM and SIGKILL when the whole cluster is stopped.

Followers exit in about 10 ms. The leader would spend 7 s trying to transfer leadership to members that have
already exited (TransferLeadership in ``server/etcdserver/server.go``). Killing it earlier loses nothing,
because all acknowledged writes are in its WAL.
"""


_PORT_RELEASE_TIMEOUT = 2.0
"""Time in seconds during which the kernel may still accept connections for a killed etcd."""


def _port_used_by_other_process(node: LocalNode) -> bool:
    """Return whether another process is listening on the client port of a stopped node."""
    port = port_of(node.spec.client_url)
    return not wait_until(lambda: node.process() or not accepts(port), _PORT_RELEASE_TIMEOUT, 0.05)


class LocalProvider(LocalSettings, LocalProvisioning, LocalArchive):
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
        self._closing = False

    # -- identity, lock and state ----------------------------------------------------------

    @property
    def name(self) -> str:
        return self._cluster.spec.name

    def place(self) -> str:
        """Identify the cluster by its random token."""
        return f"local:{self._cluster.spec.token}"

    def nodes_locked(self) -> NodesLocked | None:
        return who_locked(self.directory)

    def lock_nodes(self, holder: str, *, force: bool = False) -> NodeLock:
        """Take the node lock. `force` is ignored, because the lock is released when its holder exits."""
        del force
        return NodeLock(self.directory, holder)

    def node_names(self) -> tuple[str, ...]:
        return tuple(self._cluster.nodes)

    def seeds(self) -> tuple[str, ...]:
        return tuple(node.spec.client_url for node in self._cluster.nodes.values())

    def dial(self, url: str) -> EtcdWriter:
        """Return the API client for a client URL.

        Raises ProviderError if the URL is invalid or is served by a different etcd, which happens when the
        cluster directory is a copy.
        """
        from etcdtui.etcd.rpc import dial

        own = next((node for node in self._cluster.nodes.values() if node.spec.client_url == url), None)
        if own is not None and _port_used_by_other_process(own):
            text = f"{url}: the process listening there does not use the data in {own.data_dir}"
            raise ProviderError(text, "open the directory from which this one was copied")
        return dial(target(url))

    def node_access(self, node: str) -> NodeAccess:
        def run(argv: Sequence[str], timeout: float) -> str:
            try:
                result = subprocess.run(argv, input=b"", capture_output=True, check=False, timeout=timeout)
            except subprocess.TimeoutExpired:
                raise NodeError(f"{node}: its probes timed out") from None
            return (result.stdout + result.stderr).decode(errors="replace")

        pid = next((own.pid for own in self.nodes() if own.name == node), None)
        log = shlex.join(["tail", "-n", "100", str(self._cluster.nodes[node].log)])
        return NodeAccess(run, partial(self.log_tail, node), pid, str(self.directory), log_command=log)

    def nodes(self) -> tuple[Node, ...]:
        """Return the current state of the nodes. Only changed files are reread.

        Raises ProviderError if the cluster's files are damaged.
        """
        self._cluster.refresh()
        return tuple(
            node.observe(self._cluster.next_version(name)) for name, node in self._cluster.nodes.items()
        )

    # -- start -----------------------------------------------------------------------------

    def launch(self, settle: float = STARTUP_FAILURE_WINDOW) -> None:
        """Start every node that is not running.

        If no node was running, this provider owns the whole cluster and stops it again if a node fails to
        start. Otherwise it starts as many nodes as it can and adds the errors to `notes`.

        Args:
            settle: total time in seconds to wait for nodes that exit immediately.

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

    def plan_start(self, node: str, version: str = "") -> Operation:
        """Start etcd without waiting for it to become healthy.

        Only the summary has the command line, because earlier steps of a plan can change it.
        """
        self._cluster.refresh()
        binary = self._installed().get(version) if version else None
        argv = self._cluster.command(node, binary.path if binary else "")
        return Operation(shlex.join(argv), partial(self.start_node, node))

    def describe_start(self, node: str) -> str:
        return self.plan_start(node).summary

    def start_node(self, node: str) -> str:
        """Raises NodeError if etcd cannot be started or exits immediately, or ProviderError without etcd."""
        local = self._cluster.node(node)
        before = local.process()
        if before is not None and local.ending() and not wait_for_exit([before], STOP_TIMEOUT):
            # The process was still stopping and has now exited, so start it again. This happens when a stop
            # is undone.
            before = None
        if before is None:
            self._start_with_retries(node)
        run = local.run()
        detail = f"etcd {run.version}, pid {run.pid}" if run else "etcd"
        return f"{node}: already running ({detail})" if before else f"{node}: started ({detail})"

    def _start_with_retries(self, node: str) -> None:
        """Start one node. Like systemd, restart it as long as it fails to fetch the cluster version."""
        deadline = time.monotonic() + JOIN_TIMEOUT
        while error := self._start(node, STARTUP_FAILURE_WINDOW).get(node) or join_error(
            self._cluster.node(node)
        ):
            if not may_join_later(error) or time.monotonic() >= deadline:
                raise error
            time.sleep(_RESTART_DELAY)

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
        with ThreadPoolExecutor(max_workers=1) as pool:
            started = pool.submit(self._cluster.start, node, lambda: self._closing, note).result()
        self.notes += tuple(map(str, started.lost_data))
        return started.errors | self._cluster.ended_early(started, settle)

    # -- stop and kill ---------------------------------------------------------------------

    def plan_stop(self, node: str, timeout: float = STOP_TIMEOUT) -> Operation:
        return Operation(self._describe("TERM", node), partial(self.stop_node, node, timeout))

    def describe_stop(self, node: str) -> str:
        return self.plan_stop(node).summary

    def stop_node(self, node: str, timeout: float) -> str:
        """Send SIGTERM and wait for etcd to exit. Raises NodeError if it runs after `timeout` seconds."""
        return self._end(node, "stopped", timeout)

    def plan_kill(self, node: str) -> Operation:
        """Send SIGKILL and wait for etcd to exit. That can fail, for example if its disk hangs."""
        return Operation(self._describe("KILL", node), partial(self._end, node, "killed", KILL_WAIT))

    def _describe(self, name: str, node: str) -> str:
        process = self._cluster.node(node).process()
        return f"send SIG{name} to etcd (pid {process.pid})" if process else f"nothing: {node} is not running"

    def _end(self, node: str, how: str, timeout: float) -> str:
        local = self._cluster.node(node)
        with locked(self.directory, DIRECTORY_LOCK_TIMEOUT):
            process = local.process()
            if process is None:
                return f"{node}: is not running"
            local.signal(process, how)
        if wait_for_exit([process], timeout):
            stopped = how == "stopped"
            text = f"is still running {timeout:g} s after {'SIGTERM' if stopped else 'SIGKILL'}"
            hint = "wait, or kill it" if stopped else "check its disk"
            raise NodeError(f"{node}: pid {process.pid} {text}", hint)
        return f"{node}: {how} (pid {process.pid})"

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
        self._closing = True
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
        self._closing = True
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

    def releases(self) -> tuple[Release, ...]:
        """Return all installed etcd versions, oldest first. Raises ProviderError for damaged files."""
        return tuple(Release(binary.version, binary.path) for binary in self._installed().values())

    def _installed(self) -> dict[str, Binary]:
        """Return one etcd binary per version, oldest first."""
        self._cluster.refresh()
        binaries: dict[str, Binary] = {}
        for binary in find_releases(self.directory, self._cluster.known_paths()):
            binaries.setdefault(binary.version, binary)
        return dict(sorted(binaries.items(), key=lambda item: version_key(item[0])))

    def note(self) -> str:
        """Return an empty string, because a local cluster has no provider summary; see `HasFindings`."""
        return ""

    def findings(self, state: ClusterState) -> tuple[Finding, ...]:
        """Return a warning if the oldest etcd version in use is unsupported or has a known defect."""
        # Imported here, so that the first frame does not wait for the checks.
        from etcdtui.model.findings.versions import binary_defect, outdated_binary

        del state
        running = min(map(self._cluster.next_version, self._cluster.nodes), key=version_key)
        if not binary_defect(running):
            return ()
        newer = [version for version in self._installed() if version_key(version) > version_key(running)]
        return (outdated_binary(running, newer, how_to_get_newer()),)

    def node_release(self, node: str) -> str:
        self._cluster.refresh()
        return self._cluster.next_version(node) or self._cluster.binary_for(node).version

    def require_etcd(self) -> None:
        """Raise ProviderError if no etcd binary is available for the first node."""
        self._cluster.binary_for(next(iter(self._cluster.nodes)))

    def node_config(self, node: str) -> NodeConfig:
        has_options = bool(self._cluster.spec.options)
        return read_config(
            self._cluster.command(node), self.directory / CLUSTER_FILE, check_flags=has_options
        )

    def plan_v2_check(self, node: str) -> Operation:
        data = self._cluster.node(node).data_dir
        # Only etcdutl 3.5 has this command, so use it regardless of the node's version.
        binaries_3_5 = [
            binary.path for binary in self._installed().values() if minor_version(binary.version) == (3, 5)
        ]
        tool = str(Path(binaries_3_5[-1]).with_name("etcdutl")) if binaries_3_5 else ""
        argv = script(v2store.SCRIPT, tool, str(data), str(data / "member" / "wal"))

        def perform() -> str:
            result = subprocess.run(
                argv, capture_output=True, text=True, errors="replace", check=False, timeout=v2store.TIMEOUT
            )
            return v2store.judge(node, result.returncode, result.stdout)

        return Operation(f"run `etcdutl check v2store` on a copy of {data}", perform, (shlex.join(argv),))

    def plan_switch(self, node: str, version: str) -> Operation:
        """Set the etcd version for the node's future starts."""
        self._cluster.node(node)
        binaries = self._installed()
        path = binaries[version].path if version in binaries else f"etcd {version}"
        summary = f"set etcd_path of {node} in {self.directory / CLUSTER_FILE} to {path}"
        return Operation(summary, partial(self._switch, node, version, binaries))

    def _switch(self, node: str, version: str, binaries: Mapping[str, Binary]) -> str:
        if version not in binaries:
            installed = ", ".join(binaries) or "none"
            raise ProviderError(f"no etcd {version} on this machine", f"put it on PATH; found: {installed}")
        binary = binaries[version]
        with locked(self.directory, DIRECTORY_LOCK_TIMEOUT):
            spec = self._cluster.refresh()
            local = self._cluster.node(node)
            if spec.next_version(local.spec) == version:
                return f"{node}: already starts with etcd {version}"
            check_data(spec, local.spec, version, self.directory)
            self._cluster.save(spec.changed(replace(local.spec, etcd_path=binary.path, next_version=version)))
        return f"{node}: starts with etcd {version} ({binary.path}) from now on"
