"""Starts, stops and kills one local etcd, and switches its version."""

import shlex
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import partial

from etcdtui.errors import NodeError, ProviderError
from etcdtui.model.settings.secret_values import masked_line
from etcdtui.providers.base import STOP_TIMEOUT
from etcdtui.providers.local.binaries import Binary
from etcdtui.providers.local.cluster import (
    DIRECTORY_LOCK_TIMEOUT,
    JOIN_TIMEOUT,
    LocalCluster,
    check_data,
    join_error,
    may_join_later,
)
from etcdtui.providers.local.cluster_file import CLUSTER_FILE, locked
from etcdtui.providers.local.node import wait_for_exit
from etcdtui.providers.operation import Operation, StartMethod, announce_start
from etcdtui.providers.parts.nodes import Release
from etcdtui.providers.start_method import with_command

KILL_WAIT = 5.0
"""Timeout in seconds for a process to exit after SIGKILL."""
_RESTART_DELAY = 0.3


def _start_method(argv: Sequence[str]) -> StartMethod:
    return with_command(StartMethod(masked_line(argv, {}), "process"), argv, {})


class LocalLifecycle:
    """`start` starts a node's process, and returns the errors by node."""

    can_kill = True

    def __init__(self, cluster: LocalCluster, start: Callable[[str], Mapping[str, NodeError]]) -> None:
        self._cluster = cluster
        self.directory = cluster.directory
        self._start = start

    def plan_start(self, node: str, version: str = "") -> Operation:
        """Start etcd without waiting for it to become healthy.

        Only the summary has the command line, because earlier steps of a plan can change it.
        """
        self._cluster.refresh()
        binary = self._cluster.installed().get(version) if version else None
        argv = self._cluster.command(node, binary.path if binary else "")

        def require_binary() -> None:
            """A running etcd outlives its binary, but must then not be stopped for a restart."""
            if version:
                return
            local = self._cluster.nodes.get(node)
            if local is not None and local.process() is not None:
                self._cluster.binary_for(node)

        perform = partial(self._start_node, node)
        start = _start_method(argv)
        return Operation(shlex.join(argv), perform, check=require_binary, start=start, outline="start etcd")

    def _start_node(self, node: str) -> str:
        """Raises NodeError if etcd cannot be started or exits immediately, or ProviderError without etcd."""
        local = self._cluster.node(node)
        process = local.process()
        is_running = process is not None
        if process is not None and local.ending():
            # When a stop is undone, the process may still be stopping. Start it again if it exits.
            survivors = wait_for_exit([process], STOP_TIMEOUT)
            is_running = bool(survivors)

        if not is_running:
            self._cluster.refresh()
            announce_start(_start_method(self._cluster.command(node)))
            self._start_with_retries(node)

        run = local.run()
        detail = f"etcd {run.version}, pid {run.pid}" if run else "etcd"
        if is_running:
            return f"{node}: already running ({detail})"
        return f"{node}: started ({detail})"

    def _start_with_retries(self, node: str) -> None:
        """Start one node. Like systemd, restart it as long as it fails to fetch the cluster version."""
        deadline = time.monotonic() + JOIN_TIMEOUT
        while True:
            error = self._start(node).get(node)
            if error is None:
                error = join_error(self._cluster.node(node))
            if error is None:
                return

            if not may_join_later(error) or time.monotonic() >= deadline:
                raise error
            time.sleep(_RESTART_DELAY)

    def plan_stop(self, node: str, timeout: float = STOP_TIMEOUT) -> Operation:
        perform = partial(self._end, node, "stopped", timeout)
        return Operation(self._describe("TERM", node), perform, outline="send SIGTERM to etcd")

    def plan_restart(self, node: str) -> None:
        """No service manager starts a local etcd again."""

    def plan_kill(self, node: str) -> Operation:
        """Send SIGKILL and wait for etcd to exit. That can fail, for example if its disk hangs."""
        return Operation(self._describe("KILL", node), partial(self._end, node, "killed", KILL_WAIT))

    def _describe(self, signal_name: str, node: str) -> str:
        process = self._cluster.node(node).process()
        if process is None:
            return f"nothing: {node} is not running"
        return f"send SIG{signal_name} to etcd (pid {process.pid})"

    def _end(self, node: str, how: str, timeout: float) -> str:
        local = self._cluster.node(node)
        with locked(self.directory, DIRECTORY_LOCK_TIMEOUT):
            process = local.process()
            if process is None:
                return f"{node}: is not running"
            local.signal(process, how)

        survivors = wait_for_exit([process], timeout)
        if not survivors:
            return f"{node}: {how} (pid {process.pid})"

        still_running = f"{node}: pid {process.pid} is still running {timeout:g} s after"
        if how == "stopped":
            raise NodeError(f"{still_running} SIGTERM", "wait, or kill it")
        raise NodeError(f"{still_running} SIGKILL", "check its disk")

    def releases(self) -> tuple[Release, ...]:
        """Return all installed etcd versions, oldest first. Raises ProviderError for damaged files."""
        return tuple(Release(binary.version, binary.path) for binary in self._cluster.installed().values())

    def node_release(self, node: str) -> str:
        self._cluster.refresh()
        return self._cluster.next_version(node) or self._cluster.binary_for(node).version

    def plan_switch(self, node: str, version: str) -> Operation:
        """Set the etcd version for the node's future starts."""
        self._cluster.node(node)
        binaries = self._cluster.installed()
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
