"""Reads and writes ``cluster.json``, which lists a local cluster's nodes, and locks its directory."""

import contextlib
import json
import os
from collections.abc import Iterator, Mapping
from dataclasses import asdict, dataclass, replace
from pathlib import Path
from typing import Any

from etcdtui.errors import ProviderError, os_errors
from etcdtui.model.state.membership import initial_cluster_flag
from etcdtui.model.untrusted import read_json
from etcdtui.paths import read_private, replace_file
from etcdtui.polling import open_locked

LOCK_FILE = ".lock"
"""Held while nodes are started or stopped, or ``cluster.json`` is written."""


def write_json(path: Path, value: Mapping[str, Any], *, durable: bool = False) -> None:
    """Replace `path` atomically: a reader sees either the old or the new file, even after a crash.

    Args:
        durable: whether to fsync, so that the file also survives a power loss.

    Raises ProviderError if the file cannot be written.
    """
    with os_errors(ProviderError, f"{path}: cannot be written"):
        replace_file(path, json.dumps(value, indent=2) + "\n", durable=durable)


class JsonFile:
    """A JSON object in a file that other processes may replace. It is reparsed only after a change."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self._seen: tuple[tuple[int, int, int] | None, dict[str, Any] | None] = (None, None)

    def read(self) -> dict[str, Any] | None:
        """Read the file, or return None if it does not exist.

        Raises ProviderError if it cannot be read or is not a JSON object.
        """
        signature, value = self._seen
        try:
            info = self.path.stat()
            now = (info.st_mtime_ns, info.st_ino, info.st_size)
            if now != signature:
                value = read_json(read_private(self.path))
                if not isinstance(value, dict):
                    raise ProviderError(f"{self.path}: a JSON object is expected", "rename the file")
                self._seen = (now, value)
        except FileNotFoundError:
            return None
        except ValueError as error:
            raise ProviderError(f"{self.path}: not valid JSON: {error}", "rename the file") from None
        except OSError as error:
            raise ProviderError(f"{self.path}: cannot be read: {error.strerror}") from None
        return value


@contextlib.contextmanager
def locked(directory: Path, timeout: float) -> Iterator[int]:
    """Hold the directory lock, which excludes other processes and threads. Yields its file descriptor.

    The kernel releases the lock when the process exits, so a killed console leaves no stale lock.

    Raises ProviderError if the lock is not acquired within `timeout` seconds or the directory is not
    writable.
    """
    with os_errors(ProviderError, f"{directory}: cannot be written"):
        try:
            descriptor = open_locked(directory / LOCK_FILE, timeout, os.O_RDWR | os.O_CREAT)
        except BlockingIOError:
            text = f"{directory}: another etcdtui is starting or stopping this cluster"
            raise ProviderError(text, "try again in a moment") from None
    try:
        yield descriptor
    finally:
        # This releases the lock.
        os.close(descriptor)


CLUSTER_FILE = "cluster.json"
FORMAT = 1


@dataclass(frozen=True, slots=True)
class NodeSpec:
    """A node's settings. Paths are relative to the cluster directory, so that it can be moved."""

    name: str
    client_url: str
    peer_url: str
    data_dir: str
    log_file: str
    initial_cluster: str = ""
    """The node's ``--initial-cluster`` at the time it was added.

    Empty if its data was archived, so that it can rejoin as a new member.
    """
    initial_state: str = "new"
    """``new`` for the first nodes of the cluster, ``existing`` for those that joined later."""
    token: str = ""
    """The ``--initial-cluster-token`` if it differs from the cluster's, for example after a restore."""
    etcd_path: str = ""
    """The node's etcd binary; empty to use the cluster's."""
    etcd_version: str = ""
    """The etcd version that last ran on the node's data; empty if there is no data or it was not recorded."""
    next_version: str = ""
    """The version chosen for the next start; empty to keep the version that ran last."""


@dataclass(frozen=True, slots=True)
class ClusterSpec:
    """The contents of ``cluster.json``."""

    name: str
    token: str
    nodes: tuple[NodeSpec, ...]
    etcd_path: str = ""
    """The etcd binary that was used last."""
    etcd_version: str = ""
    """The highest version that ever ran on these data directories."""
    options: tuple[str, ...] = ()
    """Additional flags for every node, for example ``--heartbeat-interval=50``."""

    def node(self, name: str) -> NodeSpec | None:
        return next((node for node in self.nodes if node.name == name), None)

    def next_version(self, node: NodeSpec) -> str:
        """Return the version for the node's next start: its own, or else the most common one."""
        versions = [other.next_version or other.etcd_version for other in (node, *self.nodes)]
        return versions[0] or max(filter(None, versions), key=versions.count, default=self.etcd_version)

    def emptied(self, node: NodeSpec) -> NodeSpec:
        """Return `node` without data, set to start with the same etcd version."""
        return replace(node, etcd_version="", next_version=self.next_version(node))

    def changed(self, node: NodeSpec) -> ClusterSpec:
        """Return a copy of the spec with this node replaced or added."""
        if self.node(node.name) is None:
            return replace(self, nodes=(*self.nodes, node))
        return replace(self, nodes=tuple(node if old.name == node.name else old for old in self.nodes))

    def argv(self, node: NodeSpec, directory: Path, binary: str) -> list[str]:
        return [
            binary, "--name", node.name, "--data-dir", str(directory / node.data_dir),
            "--listen-client-urls", node.client_url, "--advertise-client-urls", node.client_url,
            "--listen-peer-urls", node.peer_url, "--initial-advertise-peer-urls", node.peer_url,
            "--initial-cluster", node.initial_cluster, "--initial-cluster-token", node.token or self.token,
            "--initial-cluster-state", node.initial_state, *self.options,
        ]  # fmt: skip


def bootstrap_spec(name: str, token: str, ports: list[int], options: tuple[str, ...] = ()) -> ClusterSpec:
    """Return a new cluster with nodes n1, n2, ... and two loopback ports each."""
    urls = [f"http://127.0.0.1:{port}" for port in ports]
    peers = {f"n{number}": url for number, url in enumerate(urls[1::2], 1)}
    nodes = (
        NodeSpec(
            name,
            client,
            peer,
            data_dir=name,
            log_file=f"{name}.log",
            initial_cluster=initial_cluster_flag(peers),
        )
        for (name, peer), client in zip(peers.items(), urls[::2], strict=True)
    )
    return ClusterSpec(name, token, tuple(nodes), options=options)


def save_spec(directory: Path, spec: ClusterSpec) -> None:
    """Write ``cluster.json``. The caller must hold the directory lock.

    Raises ProviderError if the file cannot be written.
    """
    write_json(directory / CLUSTER_FILE, {"format": FORMAT, **asdict(spec)}, durable=True)


class SpecFile:
    """Reads ``cluster.json``, and reparses it only if it was replaced."""

    def __init__(self, directory: Path) -> None:
        self._file = JsonFile(directory / CLUSTER_FILE)
        self._parsed: tuple[dict[str, Any] | None, ClusterSpec | None] = (None, None)

    def read(self) -> ClusterSpec | None:
        """Read the file, or return None if it does not exist.

        Raises ProviderError if the file is damaged or was written by a newer etcdtui.
        """
        raw = self._file.read()
        seen, spec = self._parsed
        if raw is None:
            return None
        if raw is seen:
            return spec
        spec = _parse(raw, self._file.path)
        self._parsed = (raw, spec)
        return spec


def _parse(raw: Mapping[str, Any], path: Path) -> ClusterSpec:
    if raw.get("format") != FORMAT:
        raise ProviderError(
            f"{path}: format {raw.get('format')!r} is not supported; this etcdtui reads format {FORMAT}",
            f"upgrade etcdtui, or move {path.parent} aside",
        )
    try:
        fields = {key: value for key, value in raw.items() if key != "format"}
        fields["nodes"] = tuple(NodeSpec(**node) for node in raw["nodes"])
        fields["options"] = tuple(raw["options"])
        return ClusterSpec(**fields)
    except (KeyError, TypeError) as error:
        raise ProviderError(f"{path}: damaged: {error}", f"move {path.parent} aside") from None
