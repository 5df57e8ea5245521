"""The nodes of a local cluster, and the etcd versions that each node can start with."""

import http.client
import subprocess
import time
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, ProviderError
from etcdtui.model.releases.versions import minor_version, version_key
from etcdtui.model.state.quorum import quorum_of
from etcdtui.model.untrusted import MAX_JSON_LENGTH, read_json
from etcdtui.paths import cache_dir
from etcdtui.polling import attempts
from etcdtui.providers.local import logs
from etcdtui.providers.local.binaries import Binary, find_etcd, find_releases
from etcdtui.providers.local.cluster_file import (
    CLUSTER_FILE,
    ClusterSpec,
    NodeSpec,
    SpecFile,
    locked,
    save_spec,
)
from etcdtui.providers.local.node import LocalNode, describe_exit, search_process
from etcdtui.providers.local.ports import port_of
from etcdtui.providers.offline.conflicts import KEEP_ONE, rival_clusters
from etcdtui.providers.offline.data_dir import (
    DataDamaged,
    LocalFiles,
    StoredData,
    find_gap,
    inspect,
    is_outvoted,
)
from etcdtui.suggestions import Command

_VERSION_TIMEOUT = 1.0
"""Timeout in seconds for ``GET /version``."""


def check_data(spec: ClusterSpec, node: NodeSpec, version: str, directory: Path) -> None:
    """Check that an etcd version can start on a node's data.

    etcd panics if the cluster version in the data is newer than its own minor version
    (``server/etcdserver/version/downgrade.go``, MustDetectDowngrade). The cluster version is the lowest
    version of all members, and an enabled downgrade lowers it. etcd 3.6 panics on 3.4 data ("removed all
    voters"), because it does not read the members from the place where 3.4 stored them.

    Raises NodeError if the version cannot start on the data or would skip a minor version.
    """
    written = written_by(spec, node, directory)
    if not written:
        return
    major, minor = minor_version(written) or (0, 0)
    target = minor_version(version)
    if target > (major, minor + 1):
        raise NodeError(
            f"{node.name}: its data was written by etcd {written}, and {version} skips a minor version",
            f"upgrade to etcd {major}.{minor + 1} first",
        )
    if target < (major, minor) and not _allows_downgrade(spec, node, version):
        raise NodeError(
            f"{node.name}: its data was written by etcd {written}, and the cluster now runs that version: "
            f"{version} cannot start on this data",
            "restore a snapshot into a new cluster of that version",
        )


def _allows_downgrade(spec: ClusterSpec, node: NodeSpec, version: str) -> bool:
    """Return whether the cluster version allows an older etcd."""
    others = [other for other in spec.nodes if other.name != node.name]
    if any(n.etcd_version and minor_version(n.etcd_version) <= minor_version(version) for n in others):
        return True
    current = next((reported for other in others if (reported := cluster_version(other.client_url))), "")
    if current:
        return minor_version(current) <= minor_version(version)
    # No member responds. Since 3.6, the data records whether a downgrade is enabled. If none is, etcd exits
    # without changing the data, so it is safe to try.
    written, (major, minor) = minor_version(node.etcd_version or spec.etcd_version), minor_version(version)
    return written >= (3, 6) and written == (major, minor + 1)


def written_by(spec: ClusterSpec, node: NodeSpec, directory: Path) -> str:
    """Return the etcd version that last wrote a node's data; empty if there is no data."""
    if node.etcd_version:
        return node.etcd_version
    return spec.etcd_version if (directory / node.data_dir).exists() else ""


def cluster_version(client_url: str, timeout: float = _VERSION_TIMEOUT) -> str:
    """Return the cluster version that a member reports; empty if it does not respond."""
    # Importing requests would slow down every command on a local cluster.
    connection = http.client.HTTPConnection("127.0.0.1", port_of(client_url), timeout=timeout)
    try:
        connection.request("GET", "/version")
        answer = read_json(connection.getresponse().read(MAX_JSON_LENGTH))
        return str(answer.get("etcdcluster", "")) if isinstance(answer, dict) else ""
    except OSError, ValueError, http.client.HTTPException:
        return ""
    finally:
        connection.close()


def _early_exit_code(child: subprocess.Popen[bytes], client_url: str, deadline: float) -> int | None:
    """Return None if etcd still runs when it responds, which it does only after it has joined its cluster."""
    while child.poll() is None and (left := deadline - time.monotonic()) > 0:
        if cluster_version(client_url, left):
            break
        time.sleep(0.01)
    return child.poll()


DIRECTORY_LOCK_TIMEOUT = 10.0
"""Seconds to wait for another console that is starting or stopping nodes of the same cluster."""


@dataclass
class Started:
    ran_before: frozenset[str] = frozenset()
    """The nodes that were already running."""
    adopted: set[str] = field(default_factory=set)
    """The nodes that were running without a run file."""
    children: dict[str, subprocess.Popen[bytes]] = field(default_factory=dict)
    errors: dict[str, NodeError] = field(default_factory=dict)
    lost_data: tuple[NodeError, ...] = ()
    """Errors for the nodes that were skipped because their data is lost or outdated."""


class LocalCluster:
    """The nodes in a cluster directory. Reloads ``cluster.json``, because other processes may add nodes.

    Args:
        directory: an absolute path without symbolic links, because it is used to find the processes.
        binary: the etcd for a new cluster; None for the newest etcd found at the first start.
        offered: paths of additional etcd binaries that a node may be switched to.

    Raises ProviderError if the directory contains no cluster or its files are damaged.
    """

    def __init__(self, directory: Path, binary: Binary | None, offered: Sequence[str] = ()) -> None:
        self.directory = directory
        self.offered = (*offered, *((binary.path,) if binary else ()))
        self.nodes: dict[str, LocalNode] = {}
        """The nodes by name, in order. The dictionary is replaced, never modified."""
        self._binary = binary
        self._spec_file = SpecFile(directory)
        self.spec = ClusterSpec("", "", ())
        self.refresh()

    def refresh(self) -> ClusterSpec:
        """Reload ``cluster.json`` if it has changed, and return the current spec.

        Raises ProviderError if the file is missing or damaged.
        """
        spec = self._spec_file.read()
        if spec is None:
            raise ProviderError(f"{self.directory}: there is no {CLUSTER_FILE}", "run etcdtui demo")
        if spec is not self.spec:
            kept = {name: node for name, node in self.nodes.items() if node.spec in spec.nodes}
            self.nodes = {n.name: kept.get(n.name) or LocalNode(self.directory, n) for n in spec.nodes}
            self.spec = spec
        return spec

    def save(self, spec: ClusterSpec) -> None:
        """Write and reload ``cluster.json``. The caller must hold the directory lock.

        Raises ProviderError if the file cannot be written.
        """
        save_spec(self.directory, spec)
        self.refresh()

    def node(self, name: str) -> LocalNode:
        """Return the node with this name. Raises NodeError if it does not exist."""
        node = self.nodes.get(name)
        if node is None:
            raise NodeError(f"{name}: there is no such node", f"the nodes are {', '.join(self.nodes)}")
        return node

    def running(self) -> frozenset[str]:
        """Return the names of the running nodes, including frozen nodes."""
        return frozenset(name for name, node in self.nodes.items() if node.process())

    def command(self, name: str, path: str = "") -> list[str]:
        """Return the command line for the node's next start, with the etcd at `path` if that is given."""
        node_spec = self.node(name).spec
        if not path:
            path = node_spec.etcd_path or self.spec.etcd_path or "etcd"
            with suppress(ProviderError):
                path = self.binary_for(name).path
        return self.spec.argv(node_spec, self.directory, path)

    def start(
        self,
        node: str | None,
        closing: Callable[[], bool],
        note: Callable[[Started], None],
    ) -> Started:
        """Start one node, or all nodes that can start. One node's failure does not block the others.

        Args:
            node: the node to start; None for all.
            closing: called before each start; once it returns true, no more nodes are started.
            note: receives the partial result after each start, while the directory is locked.

        Raises ProviderError if no etcd is found or the directory cannot be used.
        """
        with locked(self.directory, DIRECTORY_LOCK_TIMEOUT):
            self.refresh()
            names = self._launchable() if node is None else (node,)
            result = Started(ran_before=self.running())

            lost = self._lost_data(names, alone=node is not None)
            if node is None and len(result.ran_before) < len(self.nodes):
                lost |= self._unusable_data(lost, result.ran_before)
            # An etcd without a run file is adopted, not started. Its files changed while they were read.
            lost = {name: why for name, why in lost.items() if not search_process(self.node(name).data_dir)}

            names = tuple(name for name in names if name not in lost)
            if node is None:
                result.lost_data = tuple(lost.values())
            else:
                result.errors |= lost
            note(result)

            absent = [name for name in names if name not in result.ran_before]
            allowed = self._usable_binaries(absent, result)
            if allowed:
                self._record_versions(allowed)

            for name, binary in allowed.items():
                if closing():
                    raise ProviderError(f"{self.spec.name} is being closed: no more nodes are started")
                self._start_one(name, binary, result)
                note(result)
        return result

    def _launchable(self) -> tuple[str, ...]:
        """Return all nodes except those waiting to join, which cannot start until their member is added."""
        return tuple(
            name
            for name, node in self.nodes.items()
            if node.spec.initial_state == "new" or (node.data_dir / "member").is_dir()
        )

    def _lost_data(self, names: Sequence[str], *, alone: bool) -> dict[str, NodeError]:
        """Return an error for each node that has lost its data while another node still has data.

        If these nodes started, they could elect a leader among themselves and the cluster would be empty.

        Args:
            alone: whether a single node is started. It can only become leader if it is the sole initial
                member.
        """
        empty = []
        for name in names:
            node = self.node(name)
            needs_peers = alone and "," in node.spec.initial_cluster
            if node.spec.initial_state == "new" and not needs_peers and not _has_wal(node.data_dir):
                empty.append(name)
        if not empty:
            return {}

        others = {name: node for name, node in self.nodes.items() if name not in empty}
        for name, node in others.items():
            try:
                data = inspect(name, LocalFiles(node.data_dir))
                # A new cluster that is started node by node has no keys to lose.
                evidence = f"revision {data.latest_revision}" if data.has_writes else ""
            except ProviderError as error:
                evidence = "" if node.process() else error.message

            if evidence:
                text = f"holds no data, and {name} has some: {evidence}"
                hint = "if it has run before, replace it, or recover the quorum from a node that has data"
                return {empty_node: NodeError(f"{empty_node} {text}", hint) for empty_node in empty}
        return {}

    def _unusable_data(self, lost: Collection[str], run: Collection[str]) -> dict[str, NodeError]:
        """Return an error for each stopped node whose data is damaged, or too old to vote."""
        data_by_node = {}
        damaged: dict[str, NodeError] = {}
        for name in self.nodes.keys() - lost:
            with suppress(ProviderError):
                try:
                    data_by_node[name] = inspect(name, LocalFiles(self.node(name).data_dir))
                    data_by_node[name].require_whole_wal(name)
                except DataDamaged as error:
                    if name not in run:
                        damaged[name] = error
        return self._old_data(data_by_node, run) | damaged

    def _old_data(self, data_by_node: Mapping[str, StoredData], run: Collection[str]) -> dict[str, NodeError]:
        """Return an error for each node that could help elect a leader that lacks acknowledged writes.

        This happens if the disks of a quorum were rolled back. A quorum that includes the node with all
        writes may start.
        """
        quorum = quorum_of(len(self.nodes))
        for keeper, data in data_by_node.items():
            if is_outvoted(data, data_by_node.values(), quorum):
                text = f"stays stopped: only {keeper} has the data"
                hint = f"recover the quorum from {keeper}"
                return {name: NodeError(f"{name} {text}", hint) for name in data_by_node if name not in run}

        if rivals := rival_clusters(dict(sorted(data_by_node.items()))):
            stopped = data_by_node.keys() - run
            return {name: NodeError(f"{name} stays stopped: {rivals}", KEEP_ONE) for name in sorted(stopped)}

        gap = find_gap(data_by_node, quorum)
        if gap is None:
            return {}

        if gap.can_lead:
            up_to_date = len(self.nodes) - len(gap.lacks)
            needed_for_quorum = max(0, quorum - up_to_date)
            hint = "start it once there is a leader"
        else:
            needed_for_quorum = 0
            hint = f"recover the quorum from {gap.keeper}"

        text = f"could elect a leader that lacks acknowledged writes: {gap.sentence()}"
        running_first = sorted(gap.lacks, key=lambda name: name not in run)
        must_wait = running_first[needed_for_quorum:]
        return {name: NodeError(f"{name} {text}", hint) for name in must_wait if name not in run}

    def _start_one(self, name: str, binary: Binary, result: Started) -> None:
        node = self.node(name)
        argv = self.spec.argv(node.spec, self.directory, binary.path)
        try:
            child = node.start(argv, binary.version)
        except NodeError as error:
            result.errors[name] = error
            return

        if child is None:
            result.adopted.add(name)
        else:
            result.children[name] = child

    def ended_early(self, started: Started, within: float) -> dict[str, NodeError]:
        """Wait until the nodes serve, at most `within` seconds. Return an error for each that has exited."""
        deadline = time.monotonic() + within
        errors = {}
        for name, child in started.children.items():
            node = self.node(name)
            if (code := _early_exit_code(child, node.spec.client_url, deadline)) is None:
                continue
            run = node.run()
            reason = logs.reason_for_exit(node.log, run.log_offset if run else 0)
            errors[name] = NodeError(f"{name}: etcd {describe_exit(code, reason)}", f"its log is {node.log}")
        return errors

    def next_version(self, name: str) -> str:
        """Return the etcd version for the node's next start; empty in a new cluster."""
        return self.spec.next_version(self.node(name).spec)

    def binary_for(self, name: str) -> Binary:
        """Return the etcd binary for the node's next start, normally the version that ran last.

        If that version was uninstalled, for example by a package update, the next higher patch version is
        used. A new cluster uses the binary passed to the constructor, or else the newest one found.

        Raises ProviderError if no suitable binary is found.
        """
        version = self.next_version(name)
        if not version:
            self._binary = self._binary or find_etcd(self.directory)
            return self._binary
        paths = filter(None, (self.node(name).spec.etcd_path, *self.known_paths()))
        minor = minor_version(version)
        min_version = version_key(version)
        candidates = [
            binary
            for binary in find_releases(self.directory, tuple(paths))
            if minor_version(binary.version) == minor and version_key(binary.version) >= min_version
        ]
        if candidates:
            return min(candidates, key=lambda binary: version_key(binary.version))
        raise ProviderError(
            f"etcd {version}, which ran last, is no longer installed",
            f"put it on PATH or into {cache_dir() / 'etcd' / version}, or choose another version",
            command=Command.action("upgrade", version="VERSION"),
        )

    def known_paths(self) -> tuple[str, ...]:
        """Return the paths of the etcd binaries that this cluster has used or was offered."""
        used = (self.spec.etcd_path, *(node.etcd_path for node in self.spec.nodes))
        return (*self.offered, *filter(None, used))

    def installed(self) -> dict[str, Binary]:
        """Return one etcd binary per version, oldest first."""
        self.refresh()
        binaries: dict[str, Binary] = {}
        for binary in find_releases(self.directory, self.known_paths()):
            binaries.setdefault(binary.version, binary)
        return dict(sorted(binaries.items(), key=lambda item: version_key(item[0])))

    def _usable_binaries(self, names: Sequence[str], result: Started) -> dict[str, Binary]:
        """Return the etcd binary for each node. Nodes without a usable binary get an error in `result`.

        Raises ProviderError if there is no etcd on this machine.
        """
        allowed: dict[str, Binary] = {}
        for name in names:
            try:
                binary = self.binary_for(name)
                check_data(self.spec, self.node(name).spec, binary.version, self.directory)
                allowed[name] = binary
            except NodeError as error:
                result.errors[name] = error
            except ProviderError as error:
                if not self.next_version(name):
                    raise
                result.errors[name] = NodeError(f"{name}: {error.message}", error.hint, command=error.command)
        return allowed

    def _record_versions(self, allowed: Mapping[str, Binary]) -> None:
        """Record the etcd versions that are about to run on the nodes' data."""
        spec = self.spec
        nodes = tuple(
            replace(node, etcd_version=allowed[node.name].version, next_version="")
            if node.name in allowed
            else replace(node, etcd_version=written_by(spec, node, self.directory))
            for node in spec.nodes
        )
        versions = [spec.etcd_version or "0", *(binary.version for binary in allowed.values())]
        shared = [b.path for name, b in allowed.items() if not self.node(name).spec.etcd_path]
        new = replace(
            spec,
            nodes=nodes,
            etcd_path=shared[0] if shared else spec.etcd_path,
            etcd_version=max(versions, key=version_key),
        )
        if new != spec:
            self.save(new)


JOIN_TIMEOUT = 10.0
"""Timeout in seconds for a new member to get the cluster information from its peers."""
_NO_CLUSTER_VERSION = "incompatible with current running cluster"
"""The message that a new member logs when it exits because no peer reported the cluster version.

Either the peers were busy, or the leader has not set the version yet. That takes up to 5 s after an election.
"""


def join_error(local: LocalNode) -> NodeError | None:
    """Wait until a started node has joined, and return an error if it exits instead.

    Returns None if it has joined or is still waiting for its peers after `JOIN_TIMEOUT`.
    """
    for _ in attempts(JOIN_TIMEOUT, 0.02):
        if local.spec.initial_state != "existing" or _has_wal(local.data_dir):
            break
        state = local.observe("")
        if state.pid is None:
            return NodeError(f"{local.name}: etcd {state.detail}", f"its log is {local.log}")
    return None


def may_join_later(error: NodeError) -> bool:
    """Return whether etcd exited because the cluster version was unknown, so a retry may succeed."""
    return _NO_CLUSTER_VERSION in error.message  # text of etcd


def _has_wal(data_dir: Path) -> bool:
    """Return whether there is a write-ahead log, which etcd creates once it can join."""
    return (data_dir / "member" / "wal").is_dir()
