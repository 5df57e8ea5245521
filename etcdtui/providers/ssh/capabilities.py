"""The per-node capabilities of `SshProvider`, which delegate to the node's host."""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import TYPE_CHECKING, Concatenate, ParamSpec, TypeVar

from etcdtui import paths
from etcdtui.errors import NodeError, ProviderError
from etcdtui.model.events import Severity
from etcdtui.model.settings.setting import Changes, Setting
from etcdtui.model.versions import version_key
from etcdtui.providers.capabilities import Installation, Release
from etcdtui.providers.node_files import FileEdit
from etcdtui.providers.operation import Operation
from etcdtui.providers.ssh.connection.hop import Status

if TYPE_CHECKING:
    from etcdtui.etcd.salvage.scratch import ScratchEtcd
    from etcdtui.model.client_access import ApiClient
    from etcdtui.model.dependents import Dependent
    from etcdtui.model.mounts import NodeStorage
    from etcdtui.providers.inspection import NodeAccess
    from etcdtui.providers.node_config import NodeConfig
    from etcdtui.providers.sole_member import SoleMember
    from etcdtui.providers.ssh.host.control_plane import ControlPlane
    from etcdtui.providers.ssh.host.etcd_host import EtcdHost
    from etcdtui.providers.ssh.host.releases import Releases

P = ParamSpec("P")
T = TypeVar("T")


def _delegate(
    select: Callable[[EtcdHost], Callable[P, T]], *, configures: bool = False
) -> Callable[Concatenate[NodeCapabilities, str, P], T]:
    """Return a method that passes its arguments, except for the node's name, to a part of that host."""

    def call(self: NodeCapabilities, node: str, /, *args: P.args, **kwargs: P.kwargs) -> T:
        return select(self._configurable_host(node) if configures else self._host(node))(*args, **kwargs)

    return call


class NodeCapabilities:
    """Capability methods that delegate to one `EtcdHost`. Each node is named after its host."""

    name: str

    plan_start = _delegate(lambda host: host.service.plan_start)
    plan_stop = _delegate(lambda host: host.service.plan_stop)
    plan_restart = _delegate(lambda host: host.service.plan_restart)
    plan_kill = _delegate(lambda host: host.service.plan_kill)
    start_node = _delegate(lambda host: host.service.start)
    stop_node = _delegate(lambda host: host.service.stop)
    restart_node = _delegate(lambda host: host.service.restart)  # transitional
    log_tail = _delegate(lambda host: host.log.tail)
    log_from = _delegate(lambda host: host.log.since)
    log_follow = _delegate(lambda host: host.log.follow)

    inspect_data = _delegate(lambda host: host.data_dir.inspect)
    require_data = _delegate(lambda host: host.data_dir.require)
    data_files = _delegate(lambda host: host.data_dir.data_files)
    write_data_file = _delegate(lambda host: host.data_dir.write_file, configures=True)
    restore_disks = _delegate(lambda host: host.data_dir.restore_disks, configures=True)
    archive = _delegate(lambda host: host.data_dir.archive, configures=True)
    archive_old_data = _delegate(lambda host: host.data_dir.archive_old_data, configures=True)
    describe_unarchive = _delegate(lambda host: host.data_dir.describe_unarchive, configures=True)
    unstage_restore = _delegate(lambda host: host.data_dir.unstage, configures=True)
    unarchive = _delegate(lambda host: host.data_dir.unarchive, configures=True)

    read_file = _delegate(lambda host: host.files.read)
    check_files = _delegate(lambda host: host.files.check)
    replace_files = _delegate(lambda host: host.files.replace)
    restore_files = _delegate(lambda host: host.files.restore)
    preview_settings = _delegate(lambda host: host.reconfiguration.preview)
    apply_settings = _delegate(lambda host: host.reconfiguration.apply)
    revert_settings = _delegate(lambda host: host.reconfiguration.revert)
    running_settings = _delegate(lambda host: host.reconfiguration.running)
    resolve_on = _delegate(lambda host: host.reconfiguration.resolve)

    plan_switch = _delegate(lambda host: host.releases.plan_switch)
    plan_v2_check = _delegate(lambda host: host.releases.plan_v2_check)

    def hosts(self) -> dict[str, EtcdHost]:
        raise NotImplementedError

    def add_event(self, severity: Severity, text: str) -> None:
        raise NotImplementedError

    def _host(self, node: str) -> EtcdHost:
        hosts = self.hosts()
        node = next((host.name for host in hosts.values() if host.given_name == node), node)
        if node not in hosts:
            raise NodeError(f"{node}: unknown host", f"known hosts: {', '.join(hosts)}")
        return hosts[node]

    def _configurable_host(self, node: str) -> EtcdHost:
        """Return a node's host.

        Raises GuardRefused if etcdtui may not change etcd's settings or data there.
        """
        from etcdtui.providers.ssh.host.supervision import Action

        host = self._host(node)
        host.require(Action.CONFIGURE)
        return host

    # -- StartStop, Killable ---------------------------------------------------------------------------

    def describe_start(self, node: str) -> str:
        return self.plan_start(node).summary

    def describe_stop(self, node: str) -> str:
        return self.plan_stop(node).summary

    def require_kubelet(self, node: str) -> None:
        from etcdtui.providers.ssh.host.kubelet import require_working

        if (host := self._host(node)).service.is_static_pod:
            require_working(host)

    # -- dependents ------------------------------------------------------------------------------------

    def _control_plane(self, node: str) -> ControlPlane:
        from etcdtui.providers.ssh.host.control_plane import ControlPlane

        urls = (url for host in self.hosts().values() for url in host.etcd.client_urls)
        return ControlPlane(self._host(node), urls)

    def dependents(self, node: str) -> tuple[Dependent, ...]:
        return self._control_plane(node).dependents()

    def api_client(self, node: str) -> ApiClient | None:
        return self._control_plane(node).api_client()

    def start_dependents(self, node: str) -> str:
        return self._control_plane(node).start()

    def plan_restart_dependents(self, node: str) -> Operation:
        return self._control_plane(node).plan_restart()

    def plan_reset_dependents(self, node: str) -> Operation:
        return self._control_plane(node).plan_reset()

    def tasks_after_rebuild(self, node: str, lost: Sequence[str]) -> tuple[str, ...]:
        return tuple(self._control_plane(node).tasks_after_rebuild(lost))

    def tasks_after_removal(self, node: str, removed: Sequence[str]) -> tuple[str, ...]:
        return tuple(self._control_plane(node).tasks_after_removal(removed))

    def tasks_after_move(self, node: str, addresses: Mapping[str, str]) -> tuple[str, ...]:
        from etcdtui.providers.ssh.host.old_address import tasks_after_move

        return tuple(tasks_after_move(self._host(node), addresses))

    # -- data ------------------------------------------------------------------------------------------

    def scratch_etcd(self, node: str) -> ScratchEtcd:
        from etcdtui.providers.ssh.host.scratch_etcd import on_host

        return on_host(self._host(node))

    def describe_archive(self, node: str, archive_id: str) -> str:
        move = self._configurable_host(node).data_dir.describe_archive(f"shelf-{archive_id}")
        return f"{move}; set initial-cluster to {node} alone and initial-cluster-state to existing"

    def describe_restore(
        self, node: str, snapshot: str, initial_cluster: Mapping[str, str], token: str
    ) -> str:
        members = self._by_member(initial_cluster)
        return self._configurable_host(node).data_dir.describe_restore(snapshot, members, token)

    def _by_member(self, nodes: Mapping[str, str]) -> dict[str, str]:
        """Convert a mapping keyed by hostname to one keyed by member name."""
        return {self._host(name).member_name: value for name, value in nodes.items()}

    def restore_node(
        self, node: str, snapshot: str, initial_cluster: Mapping[str, str], token: str, *, bump: int = 0
    ) -> str:
        """Upload a snapshot and restore it into the empty data directory of a stopped node."""
        data, members = self._configurable_host(node).data_dir, self._by_member(initial_cluster)
        return data.restore(snapshot, members, token, bump, partial(self.add_event, Severity.OK))

    def stage_restore(
        self, node: str, snapshot: str, initial_cluster: Mapping[str, str], token: str, *, bump: int = 0
    ) -> str:
        data, members = self._configurable_host(node).data_dir, self._by_member(initial_cluster)
        return data.stage(snapshot, members, token, bump, partial(self.add_event, Severity.OK))

    def check_force_new(self, node: str, archive_id: str) -> SoleMember:
        from etcdtui.providers.ssh.host import recovery

        return recovery.check(self._configurable_host(node), archive_id)

    def describe_copy(self, node: str, archive_id: str, sole: SoleMember) -> str:
        from etcdtui.providers.ssh.host import recovery

        return recovery.describe_copy(self._configurable_host(node), archive_id, sole)

    def copy_archived(self, node: str, archive_id: str, *, keep: bool = True, bump: int = 0) -> str:
        from etcdtui.providers.ssh.host import recovery

        return recovery.copy_archived(self._configurable_host(node), archive_id, keep=keep, bump=bump)

    # -- settings and addresses ------------------------------------------------------------------------

    def settings_remarks(self, node: str, edits: Sequence[FileEdit]) -> tuple[str, ...]:
        from etcdtui.providers.ssh.host import reconfigure

        del node
        return reconfigure.remarks(edits)

    def node_addresses(self, node: str) -> tuple[str, ...]:
        from etcdtui.providers.ssh.host.node_config import host_addresses

        return host_addresses(self._host(node))

    # -- versions --------------------------------------------------------------------------------------

    def releases(self) -> tuple[Release, ...]:
        from etcdtui.providers.ssh.host.releases import find_everywhere

        per_host = [installed.releases for installed in find_everywhere(self._installed()).values()]
        if not per_host:
            raise ProviderError(f"{self.name}: no host is connected")
        common = set.intersection(*map(set, per_host))
        order = sorted(common, key=version_key)
        return tuple(Release(version, per_host[0][version]) for version in order)

    def _connected_hosts(self) -> list[EtcdHost]:
        hosts = self.hosts().values()
        return [host for host in hosts if host.connection.status is Status.UP and not host.available]

    def _installed(self) -> list[Releases]:
        return [host.releases for host in self._connected_hosts()]

    def plan_install(self, version: str, source: str, sha256: str) -> Operation:
        from etcdtui.providers.ssh.host.releases import plan_install, release_at

        return plan_install(
            self._installed(), release_at(version, source, sha256), paths.data_dir() / "releases"
        )

    def installation(self, node: str) -> Installation:
        from etcdtui.providers.ssh.host.installation import HostInstallation

        host = self._host(node)
        address = host.connection.hop.host
        members = [
            other.latest.pid for other in self.hosts().values() if other.connection.hop.host == address
        ]
        return HostInstallation(host.releases, members)

    def node_release(self, node: str) -> str:
        try:
            return self._host(node).releases.find().current
        except ProviderError:
            return ""

    def node_config(self, node: str) -> NodeConfig:
        from etcdtui.providers.ssh.host.node_config import read_config

        return read_config(self._host(node))

    def node_access(self, node: str) -> NodeAccess:
        from etcdtui.providers.ssh.host.access import host_access

        return host_access(self._host(node))

    def node_storage(self, node: str) -> NodeStorage:
        from etcdtui.providers.ssh.host.mounts import host_storage

        return host_storage(self._host(node))

    def node_settings(self, node: str) -> tuple[Setting, ...]:
        from etcdtui.providers.ssh.host.node_config import read_launch

        host = self._host(node)
        with contextlib.suppress(NodeError):
            return read_launch(host, host.probe(full=True), {}).declared()
        # The files may be readable only after the prompt for the sudo password.
        host.shell.unlock()
        return read_launch(host, host.probe(full=True), {}).declared()

    def try_settings(self, node: str, changes: Changes) -> str:
        from etcdtui.providers.ssh.host.trial_start import try_settings

        return try_settings(self._host(node), changes)

    # transitional: all of the following methods

    def describe_start_with(self, node: str, version: str) -> str:
        return self.plan_start(node, version).summary

    def describe_restart(self, node: str) -> str:
        return restart.summary if (restart := self.plan_restart(node)) else ""

    def describe_install(self, version: str, source: str, sha256: str) -> str:
        return self.plan_install(version, source, sha256).summary

    def install_release(self, version: str, source: str, sha256: str, report: object) -> str:
        del report
        return self.plan_install(version, source, sha256).run().text

    def describe_kill(self, node: str) -> str:
        return self.plan_kill(node).summary

    def kill_node(self, node: str) -> str:
        return self.plan_kill(node).run().text

    def describe_switch(self, node: str, version: str) -> str:
        return self.plan_switch(node, version).summary

    def switch_release(self, node: str, version: str) -> str:
        return self.plan_switch(node, version).run().text

    def describe_v2_check(self, node: str) -> str:
        return self.plan_v2_check(node).summary

    def check_v2_store(self, node: str) -> str:
        return self.plan_v2_check(node).run().text

    def describe_restart_dependents(self, node: str) -> str:
        return self.plan_restart_dependents(node).summary

    def restart_dependents(self, node: str) -> str:
        return self.plan_restart_dependents(node).run().text

    def describe_reset_dependents(self, node: str) -> str:
        return self.plan_reset_dependents(node).summary

    def reset_dependents(self, node: str) -> str:
        return self.plan_reset_dependents(node).run().text
