"""The per-node capabilities of `SshProvider`, which delegate to the node's host."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from typing import TYPE_CHECKING, Concatenate, ParamSpec, TypeVar

from etcdtui import paths
from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, ProviderError
from etcdtui.model.releases.versions import version_key
from etcdtui.model.settings.setting import Changes, Setting
from etcdtui.providers.capabilities import Installation, Release
from etcdtui.providers.operation import Operation
from etcdtui.providers.settings.node_files import FileEdit
from etcdtui.providers.ssh.connection.hop import Status

if TYPE_CHECKING:
    from etcdtui.etcd.salvage.scratch import ScratchEtcd
    from etcdtui.model.notes import Note
    from etcdtui.model.observed.mounts import NodeStorage
    from etcdtui.model.state.client_access import ApiClient
    from etcdtui.model.state.dependents import Dependent
    from etcdtui.providers.inspection import NodeAccess
    from etcdtui.providers.offline.archive import Restore
    from etcdtui.providers.offline.sole_member import SoleMember
    from etcdtui.providers.settings.node_config import NodeConfig
    from etcdtui.providers.ssh.host.etcd_host import EtcdHost
    from etcdtui.providers.ssh.host.kubeadm.control_plane import ControlPlane
    from etcdtui.providers.ssh.host.releases.versions import Releases
    from etcdtui.providers.tools import Work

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
    log_tail = _delegate(lambda host: host.log.tail)
    log_from = _delegate(lambda host: host.log.since)
    log_follow = _delegate(lambda host: host.log.follow)

    inspect_data = _delegate(lambda host: host.data_dir.inspect)
    plan_require_data = _delegate(lambda host: host.data_dir.plan_require_data)
    data_files = _delegate(lambda host: host.data_dir.data_files)
    write_data_file = _delegate(lambda host: host.data_dir.write_file, configures=True)
    restore_disks = _delegate(lambda host: host.data_dir.restore_disks, configures=True)
    plan_archive = _delegate(lambda host: host.data_dir.locate().plan_archive, configures=True)
    plan_archive_old_data = _delegate(
        lambda host: host.data_dir.locate().plan_archive_old_data, configures=True
    )
    plan_unarchive = _delegate(lambda host: host.data_dir.locate().plan_unarchive, configures=True)
    plan_unstage_restore = _delegate(
        lambda host: host.data_dir.locate().plan_unstage_restore, configures=True
    )
    plan_copy = _delegate(lambda host: host.data_dir.locate().plan_copy, configures=True)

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
        from etcdtui.providers.ssh.host.detect.supervision import Action

        host = self._host(node)
        host.require(Action.CONFIGURE)
        return host

    def missing_tools(self, node: str, work: Collection[Work]) -> tuple[str, ...]:
        from etcdtui.providers.ssh.host.required_tools import missing_tools

        return missing_tools(self._host(node).files, work)

    # -- StartStop, Killable ---------------------------------------------------------------------------

    def describe_start(self, node: str) -> str:
        return self.plan_start(node).summary

    def describe_stop(self, node: str) -> str:
        return self.plan_stop(node).summary

    def require_kubelet(self, node: str) -> None:
        from etcdtui.providers.ssh.host.service.kubelet import require_working

        if (host := self._host(node)).service.is_static_pod:
            require_working(host)

    # -- dependents ------------------------------------------------------------------------------------

    def _control_plane(self, node: str) -> ControlPlane:
        from etcdtui.providers.ssh.host.kubeadm.control_plane import ControlPlane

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

    def task_after_rebuild(self, node: str) -> str:
        return self._control_plane(node).task_after_rebuild()

    def tasks_after_removal(self, node: str, removed: Sequence[str]) -> tuple[str, ...]:
        return tuple(self._control_plane(node).tasks_after_removal(removed))

    def tasks_after_move(self, node: str, addresses: Mapping[str, str]) -> tuple[str, ...]:
        from etcdtui.providers.ssh.host.kubeadm.old_address import tasks_after_move

        return tuple(tasks_after_move(self._host(node), addresses))

    # -- data ------------------------------------------------------------------------------------------

    def scratch_etcd(self, node: str) -> ScratchEtcd:
        from etcdtui.providers.ssh.host.data.scratch_etcd import on_host

        return on_host(self._host(node))

    def plan_restore(
        self, node: str, snapshot: str, initial_cluster: Mapping[str, str], token: str, *, bump: int = 0,
        staged: bool = False,
    ) -> Operation:  # fmt: skip
        restore = self._restore(snapshot, initial_cluster, token, bump)
        return self._configurable_host(node).data_dir.locate().plan_restore(restore, staged=staged)

    def plan_stage_restore(
        self, node: str, snapshot: str, initial_cluster: Mapping[str, str], token: str, *, bump: int = 0
    ) -> Operation:
        restore = self._restore(snapshot, initial_cluster, token, bump)
        return self._configurable_host(node).data_dir.locate().plan_stage_restore(restore)

    def _restore(self, snapshot: str, nodes: Mapping[str, str], token: str, bump: int) -> Restore:
        from etcdtui.providers.offline.archive import Restore

        return Restore(
            snapshot, {self._host(name).member_name: urls for name, urls in nodes.items()}, token, bump
        )

    def check_force_new(self, node: str, archive_id: str) -> SoleMember:
        host = self._configurable_host(node)
        host.probe(full=True)
        host.service.command("stop")  # raises NodeError if the service manager is unknown
        return host.data_dir.locate().choose_method(host.data_dir.path(), archive_id)[0]

    # -- settings and addresses ------------------------------------------------------------------------

    def settings_remarks(self, node: str, edits: Sequence[FileEdit]) -> tuple[Note, ...]:
        from etcdtui.providers.ssh.host.settings import reconfigure

        del node
        return reconfigure.remarks(edits)

    def node_addresses(self, node: str) -> tuple[str, ...]:
        from etcdtui.providers.ssh.host.settings.sources import host_addresses

        return host_addresses(self._host(node))

    # -- versions --------------------------------------------------------------------------------------

    def releases(self) -> tuple[Release, ...]:
        from etcdtui.providers.ssh.host.releases.versions import find_everywhere

        per_host = [installed.releases for installed in find_everywhere(self._installed()).values()]
        if not per_host:
            raise ProviderError(f"{self.name}: no host is connected")
        common = set.intersection(*map(set, per_host))
        order = sorted(common, key=version_key)
        return tuple(Release(version, per_host[0][version]) for version in order)

    def _installed(self) -> list[Releases]:
        hosts = self.hosts().values()
        return [host.releases for host in hosts if host.connection.status is Status.UP and not host.available]

    def plan_install(self, version: str, source: str, sha256: str) -> Operation:
        from etcdtui.providers.ssh.host.releases.versions import plan_install, release_at

        return plan_install(
            self._installed(), release_at(version, source, sha256), paths.data_dir() / "releases"
        )

    def installation(self, node: str) -> Installation:
        from etcdtui.providers.ssh.host.releases.installation import HostInstallation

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
        from etcdtui.providers.ssh.host.settings.node_config import read_config

        with (host := self._host(node)).shell.series():
            return read_config(host)

    def node_access(self, node: str) -> NodeAccess:
        from etcdtui.providers.ssh.host.detect.access import host_access

        return host_access(self._host(node))

    def node_storage(self, node: str) -> NodeStorage:
        from etcdtui.providers.ssh.host.detect.mounts import host_storage

        return host_storage(self._host(node))

    def node_settings(self, node: str) -> tuple[Setting, ...]:
        from etcdtui.providers.ssh.host.settings.node_config import read_launch

        host = self._host(node)
        with suppress(NodeError):
            return read_launch(host, host.probe(full=True), {}).declared()
        # The files may be readable only after the prompt for the sudo password.
        host.shell.unlock()
        return read_launch(host, host.probe(full=True), {}).declared()

    def try_settings(self, node: str, changes: Changes) -> str:
        from etcdtui.providers.ssh.host.settings.trial_start import try_settings

        return try_settings(self._host(node), changes)
