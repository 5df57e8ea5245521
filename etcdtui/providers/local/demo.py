"""Creates the local demo cluster or opens the existing one."""

import os
import shlex
from collections.abc import Sequence
from pathlib import Path

from etcdtui import paths
from etcdtui.config.profiles import MAX_NODES
from etcdtui.errors import ProviderError, UsageError, os_errors
from etcdtui.model.text import plural
from etcdtui.providers.local.cluster_file import ClusterSpec, SpecFile, bootstrap_spec, locked, save_spec
from etcdtui.providers.local.ports import free_ports
from etcdtui.providers.local.provider import STARTUP_FAILURE_WINDOW, LocalProvider

DEFAULT_NODES = 3


def open_demo(
    directory: Path | None = None,
    *,
    nodes: int | None = None,
    name: str = "demo",
    launch: bool = True,
    binary: Path | None = None,
    options: Sequence[str] = (),
    settle: float = STARTUP_FAILURE_WINDOW,
) -> LocalProvider:
    """Open the demo cluster, creating it if it does not exist.

    Args:
        directory: the cluster directory. Defaults to `etcdtui.paths.demo_dir`.
        nodes: number of nodes. Defaults to the size of the existing cluster, or three.
        name: name of a new cluster.
        launch: whether to start the nodes that are not running.
        binary: the etcd binary to run. Defaults to the newest one found.
        options: extra flags for every node of a new cluster, e.g. ``--heartbeat-interval=50``.
        settle: see `LocalProvider.launch`. Use 0 if the caller monitors the nodes.

    Raises:
        UsageError: if `nodes` is out of range or differs from the existing cluster; see also `port_range`.
        ProviderError: if the directory or its files are unusable; see also `LocalProvider.launch`.
    """
    if nodes is not None and not 1 <= nodes <= MAX_NODES:
        raise UsageError(f"--nodes {nodes}: a demo has 1 to {MAX_NODES} nodes")
    where = directory or paths.demo_dir()
    with os_errors(ProviderError, f"{where}: cannot be created"):
        where.mkdir(mode=0o700, parents=True, exist_ok=True)
    where = where.resolve()
    with locked(where, 10.0):
        spec = SpecFile(where).read()
        if spec is None:
            spec = _create(where, nodes or DEFAULT_NODES, name, options)
    if nodes is not None and nodes != len(spec.nodes):
        raise UsageError(
            f"--nodes {nodes}: the demo in {where} has {plural(len(spec.nodes), 'node')}",
            f"omit --nodes, or move {where} aside to create a new demo",
        )
    provider = LocalProvider(where, binary=binary)
    if (count := len(spec.nodes)) % 2 == 0:
        note = f"{count} voters tolerate no more failures than {count - 1}: an odd number is better"
        provider.notes = (note,)
    if launch:
        provider.launch(settle)
    return provider


def attach_demo(directory: Path | None = None, binary: Path | None = None) -> LocalProvider:
    """Open an existing demo cluster without starting any node. See `open_demo` for the arguments.

    Raises ProviderError if there is no demo cluster or its files are damaged.
    """
    where = directory or paths.demo_dir()
    if SpecFile(where).read() is None:
        flag = "" if where == paths.demo_dir() else f" --dir {shlex.quote(str(where))}"
        raise ProviderError(f"no demo cluster here: {where}", f"run etcdtui demo{flag}")
    return LocalProvider(where, binary=binary)


def _create(where: Path, count: int, name: str, options: Sequence[str]) -> ClusterSpec:
    # Data without a cluster.json could belong to any cluster, so neither reuse nor delete it.
    for name_of_node in (f"n{number}" for number in range(1, MAX_NODES + 1)):
        if (where / name_of_node).exists():
            raise ProviderError(
                f"{where}: holds the data of {name_of_node} and no cluster.json", f"move {where} aside"
            )
    ports = free_ports(2 * count)
    if len(ports) < 2 * count:
        raise ProviderError(f"{name}: cannot find {2 * count} free ports for {count} nodes")
    spec = bootstrap_spec(name, f"{name}-{os.urandom(4).hex()}", ports, tuple(options))
    save_spec(where, spec)
    return spec
