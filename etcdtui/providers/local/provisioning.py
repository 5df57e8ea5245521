"""Prepares local nodes for new members, and decommissions nodes."""

from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial

from etcdtui.errors import NodeError, ProviderError, file_errors
from etcdtui.model.notes import StepResult
from etcdtui.model.state.membership import initial_cluster_flag
from etcdtui.providers.local.cluster import DIRECTORY_LOCK_TIMEOUT, LocalCluster
from etcdtui.providers.local.cluster_file import CLUSTER_FILE, ClusterSpec, NodeSpec, locked
from etcdtui.providers.local.data_dir import ARCHIVES, LocalData, check_no_member
from etcdtui.providers.local.ports import free_ports, port_of
from etcdtui.providers.offline.archive import FORMER_MEMBER_ARCHIVE
from etcdtui.providers.operation import Operation
from etcdtui.providers.parts.nodes import NewNode


class LocalProvisioning:
    """Prepares and decommissions nodes. `removed` gets the name of each decommissioned one."""

    def __init__(self, cluster: LocalCluster, removed: Callable[[str], None]) -> None:
        self._cluster = cluster
        self.directory = cluster.directory
        self._removed = removed
        self._proposed_ports = frozenset[int]()

    def propose_nodes(self, count: int) -> tuple[NewNode, ...]:
        """Return names and URLs for `count` new nodes without writing anything.

        Nodes whose data was archived, e.g. by a recovery, come first. A port is never proposed twice, even if
        the earlier proposal was not used.

        Raises:
            ProviderError: if the cluster's files are damaged, a node has data, or too few ports are free.
            UsageError: if ``ETCDTUI_PORTS`` is not a valid port range.
        """
        spec = self._cluster.refresh()
        proposed = []
        for node in spec.nodes:
            is_archived = not node.initial_cluster
            if is_archived and not self._cluster.node(node.name).process():
                proposed.append(NewNode(node.name, node.peer_url, node.client_url))
        proposed = proposed[:count]
        for new_node in proposed:
            # Its old data may have been put back.
            check_no_member(new_node.name, self._cluster.node(new_node.name).data_dir)

        missing = count - len(proposed)
        ports = self._reserve_ports(spec, missing)
        for name in self._free_names(spec, missing):
            client_url = f"http://127.0.0.1:{ports.pop(0)}"
            peer_url = f"http://127.0.0.1:{ports.pop(0)}"
            proposed.append(NewNode(name, peer_url, client_url))
        return tuple(proposed)

    def _reserve_ports(self, spec: ClusterSpec, node_count: int) -> list[int]:
        """Return two ports for each new node. Raises ProviderError if too few are free."""
        taken = set(self._proposed_ports)
        for node in spec.nodes:
            taken.add(port_of(node.client_url))
            taken.add(port_of(node.peer_url))

        needed = 2 * node_count
        candidates = free_ports(needed + len(taken))
        ports = [port for port in candidates if port not in taken][:needed]
        if len(ports) < needed:
            raise ProviderError(f"{spec.name}: cannot find {needed} free ports for {node_count} nodes")

        self._proposed_ports |= frozenset(ports)
        return ports

    def _free_names(self, spec: ClusterSpec, count: int) -> list[str]:
        names: list[str] = []
        number = 1
        while len(names) < count:
            name = f"n{number}"
            if self._is_free_name(spec, name):
                names.append(name)
            number += 1
        return names

    def _is_free_name(self, spec: ClusterSpec, name: str) -> bool:
        if spec.node(name) is not None:
            return False
        # Skip names with leftover files. That data may still be needed, so it is neither reused nor moved.
        return not any((self.directory / f"{name}{ending}").exists() for ending in ("", ".log"))

    def plan_prepare(self, node: NewNode, initial_cluster: Mapping[str, str]) -> Operation:
        """Add the node to ``cluster.json``, with the settings to join the cluster."""
        summary = (
            f"add {node.name} to {self.directory / CLUSTER_FILE}: client {node.client_url}, "
            f"peer {node.peer_url}, --initial-cluster-state existing"
        )
        return Operation(summary, partial(self._prepare, node, initial_cluster))

    def _prepare(self, node: NewNode, initial_cluster: Mapping[str, str]) -> str:
        with locked(self.directory, DIRECTORY_LOCK_TIMEOUT):
            spec = self._cluster.refresh()
            old = spec.node(node.name)
            new = _joining(node, initial_cluster, old)

            if old is not None:
                local = self._cluster.node(node.name)
                is_prepared = replace(new, etcd_version=old.etcd_version) == old
                if is_prepared and local.process():
                    return f"{node.name}: was prepared before and is running"
                local.check_stopped()

            check_no_member(node.name, self.directory / new.data_dir)
            self._cluster.save(spec.changed(new))
            self._removed(node.name)
        return f"{node.name}: prepared to join as {node.peer_url}"

    def plan_require_data(self, node: str) -> Operation:
        summary = f"set --initial-cluster of {node} in {self.directory / CLUSTER_FILE} to itself alone"
        return Operation(summary, partial(self._require_data, node))

    def plan_archive_old_data(self, node: str, stamp: str = "") -> Operation:
        self._cluster.refresh()
        return LocalData(self._cluster, self._cluster.node(node).name).plan_archive_old_data(stamp)

    def _require_data(self, node: str) -> str:
        with locked(self.directory, DIRECTORY_LOCK_TIMEOUT):
            spec = self._cluster.refresh()
            node_spec = self._cluster.node(node).spec
            only_itself = initial_cluster_flag({node_spec.name: node_spec.peer_url})
            self._cluster.save(spec.changed(replace(node_spec, initial_cluster=only_itself)))
        return f"{node}: does not start without its data"

    def plan_decommission(self, node: str, stamp: str = "") -> Operation:
        """Archive the data and log of a stopped node, and remove the node from ``cluster.json``."""
        data = LocalData(self._cluster, node)
        archive = data.archive_of(FORMER_MEMBER_ARCHIVE, stamp)
        if stamp:
            target = archive.path
            commands = [data.move_out_command(archive)]
        else:
            target = f"a new directory in {self.directory / ARCHIVES}"
            commands = []

        summary = f"move {data.data_dir} and its log to {target}; remove {node} from {CLUSTER_FILE}"
        return data.operation(summary, partial(self._decommission, data, stamp), *commands)

    def _decommission(self, data: LocalData, stamp: str) -> StepResult | str:
        node = data.node
        with locked(self.directory, DIRECTORY_LOCK_TIMEOUT):
            spec = self._cluster.refresh()
            if spec.node(node) is None:
                return f"{node}: is no longer in {CLUSTER_FILE}"
            if len(spec.nodes) == 1:
                raise NodeError(f"{node}: is the last node of {spec.name}", f"move {self.directory} aside")

            local = self._cluster.node(node)
            local.check_stopped()
            with file_errors(ProviderError, "cannot be archived"):
                archive = data.move_to_archive(stamp, local.log, local.run_file).archive

            remaining = tuple(other for other in spec.nodes if other.name != node)
            self._cluster.save(replace(spec, nodes=remaining))

        where = f"its data and log are in {archive}" if archive else "it had no data"
        return StepResult(f"{node}: decommissioned; {where}", archive=archive)


def _joining(node: NewNode, initial_cluster: Mapping[str, str], old: NodeSpec | None) -> NodeSpec:
    return NodeSpec(
        name=node.name,
        client_url=node.client_url,
        peer_url=node.peer_url,
        data_dir=old.data_dir if old else node.name,
        log_file=old.log_file if old else f"{node.name}.log",
        initial_cluster=initial_cluster_flag(initial_cluster),
        initial_state="existing",
        etcd_path=old.etcd_path if old else "",
        next_version=old.next_version if old else "",
    )
