"""The provider of a local cluster: lists, starts and stops nodes, reads logs, switches releases."""

from __future__ import annotations

import contextlib
import shlex
import signal
import subprocess
import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

from etcdtui.errors import NodeError, NodesLocked, ProviderError, UsageError
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.cluster import ClusterSnapshot, Node
from etcdtui.model.events import Severity
from etcdtui.model.health import Finding
from etcdtui.model.versions import OLDEST_PATCHED, known_defect, minor_version, parse_version, version_key
from etcdtui.providers.base import STOP_TIMEOUT
from etcdtui.providers.capabilities import Release
from etcdtui.providers.endpoints import target
from etcdtui.providers.local import logs
from etcdtui.providers.local.binaries import Binary, find_releases, how_to_get_newer, version_of
from etcdtui.providers.local.cluster import (
    JOIN_TIMEOUT,
    LOCK_WAIT,
    LocalCluster,
    Started,
    check_data,
    join_error,
    may_join_later,
)
from etcdtui.providers.local.cluster_file import CLUSTER_FILE, locked
from etcdtui.providers.local.data_dir import LocalRestores
from etcdtui.providers.local.node import LocalNode, send, wait_gone
from etcdtui.providers.local.node_lock import NodeLock, who_locked
from etcdtui.providers.local.ports import accepts, port_of
from etcdtui.providers.local.provisioning import LocalProvisioning
from etcdtui.providers.local.recovery import LocalRecovery

if TYPE_CHECKING:
    from etcdtui.model.upgrade_settings import Setting


class LocalLogs:
    """The part of `LocalProvider` that is `Logged`."""

    _cluster: LocalCluster

    def log_tail(self, node: str, lines: int) -> tuple[str, ...]:
        """See `Logged`. Raises NodeError: the log cannot be read."""
        with self._log(node) as log:
            return logs.tail(log, lines)

    def log_from(self, node: str, moment: str, lines: int) -> tuple[str, ...]:
        """See `Logged`. Raises NodeError: the log cannot be read."""
        with self._log(node) as log:
            return logs.since(log, moment, lines)

    def log_follow(self, node: str, stop: Callable[[], bool], lines: int = 0) -> Iterator[str]:
        """See `Logged`. Raises NodeError: the log cannot be read."""
        with self._log(node) as log:
            yield from logs.follow(log, stop, lines)

    @contextlib.contextmanager
    def _log(self, node: str) -> Iterator[Path]:
        """Yield the path of a node's log; an OSError becomes a NodeError."""
        log = self._cluster.node(node).log
        try:
            yield log
        except OSError as error:
            raise NodeError(f"{node}: {log}: {error.strerror}") from None


class LocalReleases:
    """The part of `LocalProvider` that is `Upgradable` and `OldStoreChecked`."""

    directory: Path
    _cluster: LocalCluster

    def releases(self) -> tuple[Release, ...]:
        """Return every etcd found, oldest first. Raises ProviderError: the cluster's files are damaged."""
        return tuple(Release(found.version, found.path) for found in self._installed().values())

    def _installed(self) -> dict[str, Binary]:
        """Return one etcd for each version, oldest first."""
        self._cluster.refresh()
        found: dict[str, Binary] = {}
        for binary in find_releases(self.directory, self._cluster.known_paths()):
            found.setdefault(binary.version, binary)
        return dict(sorted(found.items(), key=lambda item: version_key(item[0])))

    def note(self) -> str:
        """See `Inspected`: there is nothing to summarize."""
        return ""

    def findings(self, snapshot: ClusterSnapshot) -> tuple[Finding, ...]:
        """Return why the oldest release in use should be replaced, and how; empty if it need not be."""
        del snapshot
        running = min(map(self._cluster.next_version, self._cluster.nodes), key=version_key)
        version = parse_version(running)
        if version is None:
            return ()
        fault = "gets no more patches" if version < OLDEST_PATCHED else known_defect(version)
        if not fault:
            return ()
        newer = [found for found in self._installed() if version_key(found) > version_key(running)]
        remedy = f"{', '.join(newer)} can be installed with `upgrade` (U)" if newer else how_to_get_newer()
        text = f"etcd {running} {fault}: {remedy}"
        return (Finding("known issues", Severity.WARNING, text, "upgrade" if newer else ""),)

    def node_release(self, node: str) -> str:
        """Return the version of the node's next start."""
        self._cluster.refresh()
        return self._cluster.next_version(node) or self._cluster.binary_for(node).version

    def require_etcd(self) -> None:
        """Raise ProviderError if there is no etcd to start the first node with."""
        self._cluster.binary_for(next(iter(self._cluster.nodes)))

    def node_settings(self, node: str) -> tuple[Setting, ...]:
        """Return the additional flags of the cluster, which all nodes have."""
        from etcdtui.model.upgrade_settings import of_command

        self._cluster.node(node)
        return of_command(self._cluster.spec.options, str(self.directory / CLUSTER_FILE))

    def describe_v2_check(self, node: str) -> str:
        from etcdtui.providers import v2store

        return v2store.describe(str(self._cluster.node(node).data_dir))

    def check_v2_store(self, node: str) -> str:
        from etcdtui.providers import v2store

        data = self._cluster.node(node).data_dir
        # Only the etcdutl of 3.5 has this command, whatever release the node runs.
        found = [each.path for each in self._installed().values() if minor_version(each.version) == (3, 5)]
        tool = str(Path(found[-1]).with_name("etcdutl")) if found else ""
        argv = ["sh", "-c", v2store.SCRIPT, "sh", tool, str(data), str(data / "member" / "wal")]
        done = subprocess.run(
            argv, capture_output=True, text=True, errors="replace", check=False, timeout=v2store.TIMEOUT
        )
        return v2store.judge(node, done.returncode, done.stdout)

    def describe_switch(self, node: str, version: str) -> str:
        self._cluster.node(node)
        where = self._installed().get(version)
        return f"set etcd_path of {node} in {self.directory / CLUSTER_FILE} to {where.path if where else '?'}"

    def describe_start_with(self, node: str, version: str) -> str:
        """Return the command line of a start after `switch_release`."""
        where = self._installed().get(version)
        return shlex.join(self._cluster.command(node, where.path if where else ""))

    def switch_release(self, node: str, version: str) -> str:
        """Have the node start with that release from now on; return the result in words.

        Raises:
            NodeError: it does not start on the node's data.
            ProviderError: it is not installed on this machine.
        """
        found = self._installed()
        if version not in found:
            installed = ", ".join(found) or "none"
            raise ProviderError(f"no etcd {version} on this machine", f"put it on PATH; found: {installed}")
        binary = found[version]
        with locked(self.directory, LOCK_WAIT):
            spec = self._cluster.refresh()
            local = self._cluster.node(node)
            if spec.next_version(local.spec) == version:
                return f"{node}: already starts with etcd {version}"
            check_data(spec, local.spec, version, self.directory)
            self._cluster.save(spec.changed(replace(local.spec, etcd_path=binary.path, next_version=version)))
        return f"{node}: starts with etcd {version} ({binary.path}) from now on"


SETTLE = 0.3
"""Seconds in which an etcd that cannot run, as with a bad flag or damaged data, usually exits."""
KILL_WAIT = 5.0
"""Seconds that a process may take to end after SIGKILL."""
_RESTART_PAUSE = 0.3
SIGTERM_WAIT = 1.0
"""Seconds from SIGTERM to SIGKILL when the whole cluster is stopped.

Followers end in about 10 ms. The leader would spend 7 s on a transfer of its leadership to members that
have ended (``server/etcdserver/server.go``, TransferLeadership). All writes that it acknowledged are in its
WAL, so nothing is lost if it is killed earlier.
"""


_DYING = 2.0
"""Seconds for which the system may take connections for an etcd that was killed."""


def _answers_without(node: LocalNode) -> bool:
    """Return whether another program answers where a node does when it runs."""
    deadline = time.monotonic() + _DYING
    while node.process() is None and accepts(port_of(node.spec.client_url)):
        if time.monotonic() > deadline:
            return True
        time.sleep(0.05)
    return False


class LocalProvider(LocalLogs, LocalProvisioning, LocalRecovery, LocalRestores, LocalReleases):
    """A cluster of child processes in a directory, shared with other consoles of this machine.

    Args:
        directory: holds ``cluster.json``; `etcdtui.providers.local.demo` creates it.
        binary: the etcd of a new cluster; None for the newest one found.
        offered: paths of additional etcd programs that nodes may be switched to.

    Raises ProviderError: there is no cluster in the directory, its files are damaged, or `binary` is no etcd.
    """

    kind = "local"

    def __init__(self, directory: Path, *, binary: Path | None = None, offered: Sequence[str] = ()) -> None:
        self.directory = directory.resolve()
        self.notes: tuple[str, ...] = ()
        """Notes for the operator about the launch, one line each."""
        self.keep_running = True
        """Whether the nodes that were started here go on running when the console ends."""
        given = Binary(str(binary), version_of(binary)) if binary else None
        self._cluster = LocalCluster(self.directory, given, offered)
        self._adopted = self._cluster.running()
        self._started: frozenset[str] = frozenset()
        self._launched = False
        self._closing = False

    # -- identity, lock and state ----------------------------------------------------------

    @property
    def name(self) -> str:
        """The cluster's name."""
        return self._cluster.spec.name

    def place(self) -> str:
        """Return the cluster's token, which is random."""
        return f"local:{self._cluster.spec.token}"

    def nodes_locked(self) -> NodesLocked | None:
        return who_locked(self.directory)

    def lock_nodes(self, holder: str, *, force: bool = False) -> NodeLock:
        """See `Lockable`. It cannot be forced: the lock ends with the process that holds it."""
        del force
        return NodeLock(self.directory, holder)

    def node_names(self) -> tuple[str, ...]:
        """Return the names of the nodes in order."""
        return tuple(self._cluster.nodes)

    def seeds(self) -> tuple[str, ...]:
        """Return the nodes' client URLs."""
        return tuple(node.spec.client_url for node in self._cluster.nodes.values())

    def dial(self, url: str) -> EtcdWriter:
        """Return the API of the endpoint with that client URL.

        Raises ProviderError: it is not a URL, or the etcd there is not ours, as in a copied directory.
        """
        from etcdtui.etcd.rpc import dial

        own = next((node for node in self._cluster.nodes.values() if node.spec.client_url == url), None)
        if own is not None and _answers_without(own):
            text = f"{url}: what answers there does not have its data in {own.data_dir}"
            raise ProviderError(text, "open the directory from which this one was copied")
        try:
            return dial(target(url))
        except UsageError as error:
            raise ProviderError(error.message) from None

    def nodes(self) -> tuple[Node, ...]:
        """Return the current nodes; reads only files that have changed.

        Raises ProviderError: the cluster's files are damaged.
        """
        self._cluster.refresh()
        return tuple(
            node.observe(self._cluster.next_version(name)) for name, node in self._cluster.nodes.items()
        )

    # -- start -----------------------------------------------------------------------------

    def launch(self, settle: float = SETTLE) -> None:
        """Start every node that is not running.

        If none was running before, the whole cluster counts as started here, and is stopped again if a node
        cannot start. Otherwise those start that can, and `notes` has the errors of the others.

        Args:
            settle: seconds to wait, in all, for nodes that exit at once.

        Raises ProviderError: there is no etcd, or a node of a cluster that was not running cannot start.
        """
        try:
            errors = self._start(None, settle)
        except BaseException:
            # Also if a signal has interrupted it.
            self._stop(self.started_here, SIGTERM_WAIT)
            raise
        # The member of a node that joined later may have been removed: the others keep running.
        bootstrapped = {n.name for n in self._cluster.spec.nodes if n.initial_state == "new"}
        fatal = [error for name, error in errors.items() if name in bootstrapped]
        if fatal and self._launched:
            self._stop(self.started_here, SIGTERM_WAIT)
            raise fatal[0]
        self.notes += tuple(map(str, errors.values()))

    def describe_start(self, node: str) -> str:
        return shlex.join(self._cluster.command(node))

    def start_node(self, node: str) -> str:
        """Start etcd without waiting until it is healthy; return the result in words.

        Raises:
            NodeError: it cannot be started, or has exited at once; the message says why.
            ProviderError: there is no etcd.
        """
        local = self._cluster.node(node)
        before = local.process()
        if before is not None and local.ending() and not wait_gone([before], STOP_TIMEOUT):
            # It was still stopping: a plan that undoes the stop must start it again.
            before = None
        if before is None:
            self._start_patiently(node)
        run = local.run()
        what = f"etcd {run.version}, pid {run.pid}" if run else "etcd"
        return f"{node}: already running ({what})" if before else f"{node}: started ({what})"

    def _start_patiently(self, node: str) -> None:
        """Start one node; start it again, as systemd would, while it cannot learn the cluster version."""
        deadline = time.monotonic() + JOIN_TIMEOUT
        while error := self._start(node, SETTLE).get(node) or join_error(self._cluster.node(node)):
            if not may_join_later(error) or time.monotonic() >= deadline:
                raise error
            time.sleep(_RESTART_PAUSE)

    def _start(self, node: str | None, settle: float) -> dict[str, NodeError]:
        """Start one node, or all (None); return the errors of those that cannot start or exit at once."""
        launched = self._launched

        def note(started: Started) -> None:
            if node is None:
                self._adopted |= started.ran_before
                self._launched = launched or not (started.ran_before or started.adopted)
            self._adopted |= started.adopted
            self._started |= started.children.keys() - self._adopted

        # In another thread: an exception that a signal raises in the main thread must not come between the
        # start of a process and the note of its pid. Leaving the block waits for the thread.
        with ThreadPoolExecutor(max_workers=1) as pool:
            started = pool.submit(self._cluster.start, node, lambda: self._closing, note).result()
        self.notes += tuple(map(str, started.lost_data))
        return started.errors | self._cluster.ended_early(started, settle)

    # -- stop and kill ---------------------------------------------------------------------

    def describe_stop(self, node: str) -> str:
        return self._describe("TERM", node)

    def stop_node(self, node: str, timeout: float) -> str:
        """Stop etcd with SIGTERM and wait until it has exited; return the result in words.

        Raises NodeError: it is still running after `timeout` seconds.
        """
        return self._end(node, "stopped", timeout)

    def describe_kill(self, node: str) -> str:
        return self._describe("KILL", node)

    def kill_node(self, node: str) -> str:
        """Kill etcd with SIGKILL and wait until it has ended; return the result in words.

        Raises NodeError: the kernel does not end it, for example because its disk hangs.
        """
        return self._end(node, "killed", KILL_WAIT)

    def _describe(self, name: str, node: str) -> str:
        found = self._cluster.node(node).process()
        return f"kill -{name} {found.pid}  (etcd {node})" if found else f"nothing: {node} is not running"

    def _end(self, node: str, how: str, timeout: float) -> str:
        local = self._cluster.node(node)
        with locked(self.directory, LOCK_WAIT):
            found = local.process()
            if found is None:
                return f"{node}: is not running"
            local.signal(found, how)
        if wait_gone([found], timeout):
            stopped = how == "stopped"
            text = f"is still running {timeout:g} s after {'SIGTERM' if stopped else 'SIGKILL'}"
            hint = "wait, or kill it" if stopped else "check its disk"
            raise NodeError(f"{node}: pid {found.pid} {text}", hint)
        return f"{node}: {how} (pid {found.pid})"

    # -- shutdown --------------------------------------------------------------------------

    @property
    def started_here(self) -> tuple[str, ...]:
        """Return the running nodes that `shutdown` stops.

        If this provider launched the cluster, these are all, also those that others have restarted. Otherwise
        they are the nodes that it started and that were not running before.
        """
        nodes = self._cluster.nodes
        mine = nodes.keys() if self._launched else self._started
        return tuple(name for name, node in nodes.items() if name in mine and node.known_process())

    def close(self, stop: bool = False) -> None:
        """Start no more nodes, and with `stop` shut down. May be called again."""
        self._closing = True
        if stop:
            self.shutdown()

    def shutdown(self, *, everything: bool = False, patience: float = SIGTERM_WAIT) -> tuple[str, ...]:
        """Stop the nodes that were started here: SIGTERM to all at once, after `patience` seconds SIGKILL.

        May be called again, from any thread, also while another thread is starting a node, and whatever the
        state of the directory is.

        Args:
            everything: whether to stop all nodes.

        Returns:
            The nodes that were stopped.

        Raises ProviderError: a process is still running after SIGKILL.
        """
        self._closing = True
        with contextlib.ExitStack() as stack:
            # This waits for a start in another thread, whose process must be stopped too. If the directory is
            # gone or locked by others, the processes are stopped all the same.
            with contextlib.suppress(ProviderError):
                stack.enter_context(locked(self.directory, 2.0))
            with contextlib.suppress(ProviderError):
                self._cluster.refresh()
            names = self.node_names() if everything else self.started_here
        return self._stop(names, patience)

    def _stop(self, names: tuple[str, ...], patience: float) -> tuple[str, ...]:
        nodes = self._cluster.nodes
        running = {name: found for name in names if (found := nodes[name].known_process())}
        for name, found in running.items():
            nodes[name].signal(found, "stopped")
        left = wait_gone(list(running.values()), patience)
        for found in left:
            send(found, signal.SIGKILL)
        if still := wait_gone(left, 2.0):
            pids = ", ".join(str(process.pid) for process in still)
            raise ProviderError(f"{self.name}: still running after SIGKILL: pid {pids}")
        return tuple(running)
