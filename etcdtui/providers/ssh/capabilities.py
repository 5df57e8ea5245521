"""The parts of `SshProvider`. Each passes a call to the host of its node."""

from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import replace
from pathlib import Path
from typing import Concatenate, Protocol

from etcdtui import paths
from etcdtui.config.remote import HostTls, SshProfile
from etcdtui.debug_log import suppress
from etcdtui.errors import CannotPlan, NodeError, NodesLocked, ProviderError
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.leftovers import Leftover, Survey, Wanted
from etcdtui.model.notes import Note
from etcdtui.model.observed.mounts import NodeStorage
from etcdtui.model.releases.versions import version_key
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.setting import Changes, Setting
from etcdtui.model.state.client_access import ApiClient
from etcdtui.model.state.dependents import Dependent
from etcdtui.model.state.unfinished import OperationRecord
from etcdtui.providers.operation import Operation
from etcdtui.providers.parts.hosts import Installation, LastUse, Proposal
from etcdtui.providers.parts.nodes import NewNode, Release
from etcdtui.providers.settings.node_files import FileEdit
from etcdtui.providers.ssh.connection.hop import Status
from etcdtui.providers.ssh.inventory import HostInventory
from etcdtui.tasks import parallel
lazy from etcdtui.etcd.salvage.scratch import ScratchEtcd
lazy from etcdtui.model.observed.connections import ClientConnection
lazy from etcdtui.providers.certs.kubeadm import Kubeadm
lazy from etcdtui.providers.inspection import NodeAccess
lazy from etcdtui.providers.leftovers.directory_search import write_note_file
lazy from etcdtui.providers.offline.archive import Restore
lazy from etcdtui.providers.offline.data_dir import DataFiles, ShellFiles
lazy from etcdtui.providers.offline.sole_member import SoleMember
lazy from etcdtui.providers.offline.wal_dir import is_separate
lazy from etcdtui.providers.settings.node_config import NodeConfig
lazy from etcdtui.providers.setup.host_setup import HostSetup
lazy from etcdtui.providers.ssh.connection.commands.batch import Send
lazy from etcdtui.providers.ssh.connection.commands.sessions import NoSession
lazy from etcdtui.providers.ssh.connection.commands.sudo import Root
lazy from etcdtui.providers.ssh.host.data.scratch_etcd import on_host
lazy from etcdtui.providers.ssh.host.detect.access import host_access
lazy from etcdtui.providers.ssh.host.detect.mounts import host_storage
lazy from etcdtui.providers.ssh.host.detect.supervision import HostAction
lazy from etcdtui.providers.ssh.host.etcd_host import EtcdHost
lazy from etcdtui.providers.ssh.host.join.provisioning import Provisioning, plan_decommission
lazy from etcdtui.providers.ssh.host.kubeadm.certs import KubeadmCerts
lazy from etcdtui.providers.ssh.host.kubeadm.control_plane import ControlPlane
lazy from etcdtui.providers.ssh.host.kubeadm.old_address import tasks_after_move
lazy from etcdtui.providers.ssh.host.node_lock import SshNodeLock, lock_hosts, who_locked
lazy from etcdtui.providers.ssh.host.releases.installation import HostInstallation
lazy from etcdtui.providers.ssh.host.releases.versions import (
    Releases,
    checked_tarball,
    find_everywhere,
    plan_install,
    release_at,
)
lazy from etcdtui.providers.ssh.host.required_tools import missing_tools
lazy from etcdtui.providers.ssh.host.service.kubelet import require_working
lazy from etcdtui.providers.ssh.host.service.later_runs import changed_urls
lazy from etcdtui.providers.ssh.host.settings import reconfigure
lazy from etcdtui.providers.ssh.host.settings.addresses import host_addresses
lazy from etcdtui.providers.ssh.host.settings.node_config import read_config, read_launch, read_next_settings
lazy from etcdtui.providers.ssh.host.settings.recreate import recreate_steps
lazy from etcdtui.providers.ssh.host.settings.trial_start import try_settings
lazy from etcdtui.providers.ssh.host.tls import connections, own_directory
lazy from etcdtui.providers.ssh.host.tls.certificates import sign
lazy from etcdtui.providers.ssh.host_list import plan_add_host, plan_drop_host, take_hosts
lazy from etcdtui.providers.ssh.host_setup import Setup
lazy from etcdtui.providers.ssh.leftovers import find_on_hosts, remove_on_host, run_on
lazy from etcdtui.providers.ssh.peers import require_hosts, shared_api_endpoint
lazy from etcdtui.providers.ssh.reboot.machine import HostMachine
lazy from etcdtui.providers.ssh.stopped.given import locate
lazy from etcdtui.providers.ssh.stopped.last_use import read_last_use
lazy from etcdtui.providers.ssh.stopped.replacing import locate_replaced
lazy from etcdtui.providers.ssh.stopped.saving import plan_save_command, proposal_of
lazy from etcdtui.providers.ssh.survey import survey
lazy from etcdtui.providers.ssh.this_host import require_root
lazy from etcdtui.providers.survey import NodeSurvey, Section
lazy from etcdtui.providers.tools import Work


class Hosts(Protocol):
    """The provider, as its parts use it."""

    name: str
    profile: SshProfile

    @property
    def local_host(self) -> EtcdHost | None: ...
    @property
    def inventory(self) -> HostInventory: ...
    @property
    def joining(self) -> Provisioning: ...
    def hosts(self) -> dict[str, EtcdHost]: ...
    def host(self, node: str) -> EtcdHost: ...
    def host_tls(self, host: EtcdHost) -> HostTls | None: ...
    def data_dirs(self) -> dict[EtcdHost, str]: ...
    def dial_as(self, url: str, cert: bytes, key: bytes) -> EtcdWriter: ...
    def reserve_sessions(self, host: EtcdHost) -> None: ...


class _Part:
    def __init__(self, provider: Hosts) -> None:
        self._provider = provider

    def hosts(self) -> dict[str, EtcdHost]:
        return self._provider.hosts()

    def _host(self, node: str) -> EtcdHost:
        return self._provider.host(node)

    def _configurable_host(self, node: str) -> EtcdHost:
        """Return a node's host.

        Raises CannotPlan if etcdtui may not change etcd's settings there.
        """
        host = self._host(node)
        host.require(HostAction.CONFIGURE)
        return host

    def _data_host(self, node: str) -> EtcdHost:
        """Return a node's host. Raises CannotPlan if etcdtui may not replace etcd's data there."""
        host = self._host(node)
        host.require(HostAction.REPLACE_DATA)
        return host

    def _control_plane(self, node: str) -> ControlPlane:
        return ControlPlane(self._host(node), self._client_urls())

    def _client_urls(self) -> list[str]:
        return [url for host in self.hosts().values() for url in host.etcd.client_urls]

    def _restore(self, snapshot: str, nodes: Mapping[str, str], token: str, bump: int) -> Restore:
        return Restore(
            snapshot, {self._host(name).member_name: urls for name, urls in nodes.items()}, token, bump
        )

    def _installed(self) -> list[Releases]:
        hosts = self.hosts().values()
        return [host.releases for host in hosts if host.connection.status is Status.UP and not host.available]


def _delegate[**P, T](
    select: Callable[[EtcdHost], Callable[P, T]], *, host_of: Callable[[_Part, str], EtcdHost] = _Part._host
) -> Callable[Concatenate[_Part, str, P], T]:
    """Return a method that passes its arguments, except for the node's name, to a part of that host."""

    def call(self: _Part, node: str, /, *args: P.args, **kwargs: P.kwargs) -> T:
        return select(host_of(self, node))(*args, **kwargs)

    return call


class SshReading(_Part):
    log_tail = _delegate(lambda host: host.log.tail)
    log_from = _delegate(lambda host: host.log.since)
    log_follow = _delegate(lambda host: host.log.follow)
    inspect_data = _delegate(lambda host: host.data_dir.inspect)
    start_obstacle = _delegate(lambda host: host.service.start_obstacle)
    running_settings = _delegate(lambda host: host.reconfiguration.running)

    def node_config(self, node: str) -> NodeConfig:
        with (host := self._host(node)).shell.series():
            return read_config(host)

    def unlocked_nodes(self) -> frozenset[str]:
        shells = {name: host.shell for name, host in self.hosts().items()}
        return frozenset(
            name
            for name, shell in shells.items()
            if shell.root is Root.PASSWORD and shell.has_passwordless_root()
        )

    def next_settings(self, node: str) -> MemberSettings:
        with (host := self._host(node)).shell.series():
            return read_next_settings(host)

    def node_access(self, node: str) -> NodeAccess:
        return host_access(self._host(node))

    def node_storage(self, node: str) -> NodeStorage:
        return host_storage(self._host(node))

    def try_settings(self, node: str, changes: Changes) -> str:
        return try_settings(self._host(node), changes)

    def dependents(self, node: str) -> tuple[Dependent, ...]:
        return self._control_plane(node).dependents()

    def survey(
        self, node: str, sections: Section, *, send: Send | None = None, expects_exit: bool = False
    ) -> NodeSurvey | None:
        return survey(self._host(node), sections, self._client_urls(), send=send, expects_exit=expects_exit)

    def api_client(self, node: str) -> ApiClient | None:
        return self._control_plane(node).api_client()


class SshLifecycle(_Part):
    can_kill = True
    plan_start = _delegate(lambda host: host.service.plan_start)
    plan_stop = _delegate(lambda host: host.service.plan_stop)
    plan_restart = _delegate(lambda host: host.service.plan_restart)
    plan_kill = _delegate(lambda host: host.service.plan_kill)
    plan_switch = _delegate(lambda host: host.releases.plan_switch)

    def releases(self) -> tuple[Release, ...]:
        per_host = [installed.releases for installed in find_everywhere(self._installed()).values()]
        if not per_host:
            raise ProviderError(f"{self._provider.name}: no host is connected")
        common = set.intersection(*map(set, per_host))
        order = sorted(common, key=version_key)
        return tuple(Release(version, per_host[0][version]) for version in order)

    def node_release(self, node: str) -> str:
        try:
            return self._host(node).releases.find().current
        except ProviderError:
            return ""


class SshLocking(_Part):
    def nodes_locked(self) -> NodesLocked | None:
        return who_locked(self._provider.data_dirs())

    def lock_nodes(self, holder: str, *, force: bool = False) -> SshNodeLock:
        """Lock all reachable hosts. Raises NodesLocked or ProviderError."""
        return lock_hosts(self._provider.data_dirs(), holder, force=force)


class SshProvisioning(_Part):
    plan_require_data = _delegate(lambda host: host.data_dir.plan_require_data)
    plan_archive_old_data = _delegate(
        lambda host: host.data_dir.locate().plan_archive_old_data, host_of=_Part._configurable_host
    )

    def propose_nodes(self, count: int) -> tuple[NewNode, ...]:
        return self._provider.joining.propose(count)

    def check_prepare(self, node: NewNode) -> None:
        """Raise NodeError if the host cannot run a member. Only for planning: it fails once etcd runs."""
        host = self._configurable_host(node.name)
        self._provider.joining.check(host, _advertising(host, node))

    def plan_prepare(self, node: NewNode, initial_cluster: Mapping[str, str]) -> Operation:
        """Write the files that etcd needs on the host to join the cluster."""
        host = self._host(node.name)

        def prepare() -> str:
            if not host.probed or host.available:
                host.refresh()
            return self._provider.joining.prepare(host, _advertising(host, node), initial_cluster)

        summary = self._provider.joining.summarize(host, _advertising(host, node))
        return replace(host.shell.operation(summary, prepare), check=lambda: self.check_prepare(node))

    def plan_decommission(self, node: str) -> Operation:
        return plan_decommission(self._configurable_host(node))


class SshData(_Part):
    data_files = _delegate(lambda host: host.data_dir.data_files)
    write_data_file = _delegate(lambda host: host.data_dir.write_file, host_of=_Part._data_host)
    restore_disks = _delegate(lambda host: host.data_dir.restore_disks, host_of=_Part._data_host)
    archive_path = _delegate(lambda host: host.data_dir.locate().archive_path)
    archive_files = _delegate(lambda host: host.data_dir.locate().archive_files)
    can_bump = _delegate(lambda host: host.data_dir.locate().can_bump)
    plan_archive = _delegate(lambda host: host.data_dir.locate().plan_archive, host_of=_Part._data_host)
    plan_unarchive = _delegate(lambda host: host.data_dir.locate().plan_unarchive, host_of=_Part._data_host)
    plan_revert_start_settings = _delegate(
        lambda host: host.data_dir.locate().plan_revert_start_settings, host_of=_Part._data_host
    )
    plan_unstage_restore = _delegate(
        lambda host: host.data_dir.locate().plan_unstage_restore, host_of=_Part._data_host
    )
    plan_copy = _delegate(lambda host: host.data_dir.locate().plan_copy, host_of=_Part._configurable_host)
    plan_v2_check = _delegate(lambda host: host.releases.plan_v2_check)

    @property
    def tools(self) -> SshData:
        return self

    def known_records(self) -> tuple[OperationRecord, ...]:
        return tuple(record for host in self._reachable() for record in host.records.known)

    def save_records(self, text: str) -> None:
        parallel("records", lambda host: host.records.save(text), self._reachable())

    def _reachable(self) -> list[EtcdHost]:
        return [host for host in self.hosts().values() if host.connection.status is Status.UP]

    def scratch_etcd(self, node: str) -> ScratchEtcd:
        return on_host(self._host(node))

    def plan_stage_restore(
        self, node: str, snapshot: str, initial_cluster: Mapping[str, str], token: str, *, bump: int = 0
    ) -> Operation:
        restore = self._restore(snapshot, initial_cluster, token, bump)
        return self._data_host(node).data_dir.locate().plan_stage_restore(restore)

    def plan_restore(
        self, node: str, snapshot: str, initial_cluster: Mapping[str, str], token: str, *, bump: int = 0,
        staged: bool = False,
    ) -> Operation:  # fmt: skip
        restore = self._restore(snapshot, initial_cluster, token, bump)
        return self._data_host(node).data_dir.locate().plan_restore(restore, staged=staged)

    def check_force_new(self, node: str, archive_id: str) -> SoleMember:
        host = self._configurable_host(node)
        host.probe(full=True)
        host.service.command("stop")  # raises NodeError if the service manager is unknown
        return host.data_dir.locate().choose_method(host.data_dir.path(), archive_id)[0]


class SshLeftovers(_Part):
    def find(
        self, node: str | None = None, *, may_create_pod: bool = True, only_archives: Wanted | None = None
    ) -> Survey:
        del may_create_pod
        return find_on_hosts(self.hosts(), node, self._provider.host_tls, only_archives)

    def remove(self, node: str, leftovers: Sequence[Leftover]) -> None:
        if leftovers:
            remove_on_host(self._host(node), self.hosts().values(), leftovers)

    def write_note(self, node: str, data_dir: str, text: str) -> None:
        host = self._host(node)
        write_note_file(data_dir, text, lambda argv: run_on(host, self.hosts().values(), argv).text)

    def open_archive(self, node: str, data_dir: str) -> AbstractContextManager[DataFiles]:
        host = self._host(node)
        return nullcontext(ShellFiles(data_dir, lambda argv: run_on(host, self.hosts().values(), argv).out))


class SshSettings(_Part):
    read_file = _delegate(lambda host: host.files.read)
    read_backup = _delegate(lambda host: host.files.read_backup)
    check_files = _delegate(lambda host: host.files.check)
    replace_files = _delegate(lambda host: host.files.replace)
    restore_files = _delegate(lambda host: host.files.restore)
    preview_settings = _delegate(lambda host: host.reconfiguration.preview)
    apply_settings = _delegate(lambda host: host.reconfiguration.apply)
    revert_settings = _delegate(lambda host: host.reconfiguration.revert)

    def node_settings(self, node: str) -> tuple[Setting, ...]:
        host = self._host(node)
        with suppress(NodeError):
            return read_launch(host, host.probe(full=True), {}).declared()
        # The files may be readable only after the prompt for the sudo password.
        host.shell.unlock()
        return read_launch(host, host.probe(full=True), {}).declared()

    def settings_remarks(self, node: str, edits: Sequence[FileEdit]) -> tuple[Note, ...]:
        del node
        return reconfigure.remarks(edits)

    def sign_with(self, node: str, key_path: str, data: bytes) -> bytes:
        return sign(self._host(node), key_path, data)


class SshHostAccess(_Part):
    resolve_on = _delegate(lambda host: host.reconfiguration.resolve)

    def container_exec(self, node: str) -> tuple[str, ...]:
        container = self._host(node).etcd.container
        return (container.tool, "exec", container.name) if container else ()

    def container_steps(
        self, node: str, changes: Changes, version: str, archive_id: str = ""
    ) -> tuple[str, ...]:
        detected = self._host(node).etcd
        container = detected.container
        return tuple(recreate_steps(detected, container, changes, version, archive_id)) if container else ()

    def node_addresses(self, node: str) -> tuple[str, ...]:
        return host_addresses(self._host(node))

    def require_channels(self, node: str) -> None:
        with suppress(ProviderError):
            try:
                self._provider.reserve_sessions(self._host(node))
            except NoSession as error:
                raise CannotPlan(error.message, error.hint) from None

    def missing_tools(self, node: str, work: Collection[Work]) -> tuple[str, ...]:
        return missing_tools(self._host(node).files, work)

    def plan_start_dependencies(self, node: str) -> Operation | None:
        return self._host(node).service.plan_start_dependencies()

    def changed_settings(self, node: str) -> tuple[str, ...]:
        return changed_urls(self._host(node))

    def last_use(self, node: str, *, is_thorough: bool) -> LastUse:
        return read_last_use(self._host(node), is_thorough=is_thorough)

    def missing_secrets(self, node: str) -> tuple[str, ...]:
        return self._host(node).etcd.left_out

    def proposal(self, node: str) -> Proposal | None:
        host = self.hosts().get(node)
        if host is None or host.etcd.found is None:
            return None
        return proposal_of(host, self._provider.profile)

    def found_directories(self, node: str) -> tuple[str, ...]:
        found = self._host(node).etcd.found
        return found.directories if found is not None and len(found.directories) > 1 else ()

    def locate(self, state: ClusterState, row: EndpointRow, data_dir: str, command: str) -> bool:
        if row.node is not None and not (data_dir or command):
            etcd = self._host(row.node.name).etcd
            if etcd.argv and not (etcd.found and etcd.found.is_chosen):
                return False
        return locate(self.hosts(), state, row, data_dir, command)

    def locate_replaced(self, state: ClusterState, row: EndpointRow) -> bool:
        return locate_replaced(self.hosts(), state, row)

    def unused_copies(self, node: str) -> tuple[str, ...]:
        return self._host(node).unused_copies

    def has_profile(self) -> bool:
        return self._provider.profile.config_file is not None

    def plan_save_command(self, node: str) -> Operation:
        return plan_save_command(self._host(node), self._provider.profile)

    def separate_wal_dir(self, node: str) -> str:
        detected = self._host(node).etcd
        return detected.wal_dir if is_separate(detected.data_dir, detected.wal_dir) else ""

    def tls_directory(self, node: str) -> str:
        return own_directory.tls_directory(self._host(node))

    def create_tls_directory(self, node: str, path: str, pid: int | None) -> None:
        own_directory.create_tls_directory(self._host(node), path, pid)

    def client_connections(
        self, node: str, ports: Collection[int], seconds: int
    ) -> tuple[ClientConnection, ...]:
        return connections.client_connections(self._host(node), ports, seconds)

    def tarball_checksum(self, path: str) -> str:
        return checked_tarball(Path(path))

    def plan_install(self, version: str, source: str, sha256: str) -> Operation:
        return plan_install(
            self._installed(), release_at(version, source, sha256), paths.data_dir() / "releases"
        )

    def installation(self, node: str) -> Installation:
        host = self._host(node)
        address = host.connection.hop.host
        members = [
            other.latest.pid for other in self.hosts().values() if other.connection.hop.host == address
        ]
        return HostInstallation(host.releases, members)

    def machine(self, node: str) -> HostMachine:
        return HostMachine(self._host(node))

    def require_hosts(
        self,
        state: ClusterState,
        action: str,
        *,
        unless_lost: bool = False,
        former: Sequence[Sequence[str]] = (),
    ) -> None:
        hosts = self.hosts().values()
        if self._provider.local_host is not None:
            require_hosts(
                self._provider.local_host, hosts, state, action, unless_lost=unless_lost, former=former
            )

    def unlock_records(self, node: str, *, changes_files: bool) -> bool:
        return self._host(node).records.unlock(changes_files=changes_files)

    def shared_api_endpoint(self) -> str:
        return shared_api_endpoint(self._provider.local_host) if self._provider.local_host is not None else ""

    def require_root(self) -> None:
        if self._provider.local_host is not None:
            require_root(self._provider.local_host)

    def available_nodes(self) -> tuple[NewNode, ...]:
        return self._provider.joining.available()

    def take_hosts(self, texts: Sequence[str], peer_urls: Collection[str] = ()) -> list[str]:
        return take_hosts(self._provider.inventory, texts, peer_urls)

    def unlisted_entry(self, node: str) -> str:
        return self._provider.inventory.unlisted.get(self._host(node).id, "")

    def plan_add_host(self, text: str) -> Operation:
        return plan_add_host(self._provider.inventory, text)

    def plan_drop_host(self, node: str) -> Operation | None:
        return plan_drop_host(self._provider.inventory, node)

    def plan_setup(self, node: NewNode, ca_key: str, taken: Collection[str]) -> HostSetup:
        host = self._configurable_host(node.name)
        pki = paths.pki_dir(*self._provider.profile.names)
        keys = [Path(ca_key)] if ca_key else sorted(pki.glob("ca*-key.pem"))
        setup = Setup(
            self._provider.joining, host, _advertising(host, node), taken, self._provider.host_tls, keys
        )
        return setup.describe()

    def blank_node(self, peer_urls: Collection[str]) -> NewNode | None:
        return self._provider.joining.blank(peer_urls)


class SshControlPlanes(_Part):
    def require_kubelet(self, node: str) -> None:
        if (host := self._host(node)).service.is_static_pod:
            require_working(host)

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
        return tuple(tasks_after_move(self._host(node), addresses))

    def kubeadm(self, node: str) -> Kubeadm:
        return KubeadmCerts(self._host(node).files)

    def dial_as(self, url: str, cert: bytes, key: bytes) -> EtcdWriter:
        return self._provider.dial_as(url, cert, key)


def _advertising(host: EtcdHost, node: NewNode) -> NewNode:
    """Return the node with the client URL that its host advertises, instead of our local alias."""
    return replace(node, client_url=host.served_at(node.client_url))
