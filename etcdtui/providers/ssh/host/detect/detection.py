"""Detects what runs etcd on a host, with which settings, and which actions are possible there."""

from __future__ import annotations

import posixpath
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from enum import StrEnum
from typing import TYPE_CHECKING

from etcdtui.config.remote import SshHost, SshProfile
from etcdtui.model.cluster import Member
from etcdtui.model.distributions import Distribution, Server
from etcdtui.model.settings.arguments import parse_flags, without_force_new
from etcdtui.model.settings.effective import ReadFile, read_settings
from etcdtui.model.settings.environment import parse_variables
from etcdtui.model.settings.urls import valid_urls
from etcdtui.providers.ssh.host.detect.containers import REMOVED, UNLISTED, Container, ContainerCluster, group
from etcdtui.providers.ssh.host.detect.manifest import (
    MANIFEST,
    USUAL_PORT,
    client_urls,
    command_in,
    find_manifest,
    has_annotation,
    mounts_in,
    pod_in,
    read_candidate,
    read_pod,
)
from etcdtui.providers.ssh.host.detect.other_etcd import DEFAULT_CLIENT_URL, is_local_only, is_standalone
from etcdtui.providers.ssh.host.detect.pod_name import PodName
from etcdtui.providers.ssh.host.detect.probe import (
    OtherEtcd,
    ProbedProcess,
    ProbeResult,
    host_path,
    with_host_paths,
)
from etcdtui.providers.ssh.host.detect.servers import (
    RKE2_ANNOTATION,
    etcd_settings,
    find_server,
    server_of_etcd,
)
from etcdtui.providers.ssh.host.detect.shell_command import is_server, runs_member, unwrap_command
from etcdtui.providers.ssh.host.detect.supervision import (
    HostAction,
    Supervisor,
    others_in,
    supervisor_of,
    supervisor_of_manifest,
    supervisor_of_server,
    supervisor_of_tool,
    supervisor_of_unit,
)
from etcdtui.providers.ssh.host.detect.unit import start_of, working_directory

if TYPE_CHECKING:
    from etcdtui.providers.offline.members import StoredCluster


class ServiceManager(StrEnum):
    """The mechanism that runs etcd on a node."""

    UNKNOWN = "unknown"
    SYSTEMD = "systemd unit"
    STATIC_POD = "static pod"
    PROCESS = "process"
    SUPERVISED = "supervised process"
    """Run by a process supervisor or container runtime that has its own start and stop commands."""


ServiceSettings = SshHost | SshProfile
"""Profile settings that describe the etcd service: `unit`, `manifest`, `pid_file`, `command`, `log_file`."""


def is_configured(configured: ServiceSettings) -> bool:
    """Return whether the profile specifies how etcd is run on the host."""
    return bool(configured.unit or configured.manifest or configured.pid_file or configured.command)


_IN_IMAGE = (HostAction.UPGRADE, HostAction.CONFIGURE)
_DEFAULTS = {
    "name": "default",
    "advertise-client-urls": DEFAULT_CLIENT_URL,
    "initial-advertise-peer-urls": "http://localhost:2380",
}
"""etcd's own defaults. Containers that run a single member often rely on them."""
_BITNAMI = {"ETCD_DATA_DIR": "/bitnami/etcd/data"}
"""The variables that the entrypoint of Bitnami's image adds."""


@dataclass(frozen=True, slots=True)
class Found:
    """A stopped member that is known only from its data. Its command is a proposal, or the operator's."""

    member: Member
    cluster_id: int
    directories: tuple[str, ...]
    """All data directories of this member on the host, the last written first."""
    stored: StoredCluster
    """The content of the chosen directory, or else of the last written one."""
    source: str = ""
    """The origin of the proposed command; empty if the operator has given the command, or there is none."""
    warnings: tuple[str, ...] = ()
    missing: str = ""
    """The reason why no command can be proposed. Untrusted text."""
    has_log: bool = False
    """Whether its log was found. Otherwise `log_file` is only where the next start will write."""
    is_chosen: bool = False
    """Whether the operator has named the data or the command, so that no record overrules it."""
    place: str = ""
    """The directory at the other members' path, or else named in a file. Empty if all may be copies."""


@dataclass(frozen=True, slots=True)
class DetectedService:
    """The detected etcd service of a host.

    This value alone determines the status shown for the host, the available actions and how they are run.
    """

    manager: ServiceManager = ServiceManager.UNKNOWN
    unit: str = ""
    manifest: str = ""
    pid_file: str = ""
    argv: tuple[str, ...] = ()
    """The last seen command line of etcd. If a shell wraps etcd, this is the inner command."""
    log_file: str = ""
    binary: str = ""
    settings: Mapping[str, str] = field(default_factory=dict)
    """etcd's settings, keyed by flag name."""
    next_settings: Mapping[str, str] = field(default_factory=dict)
    """The flags and variables of a unit, which may have changed since etcd started. Empty if unknown."""
    uid: int = -1
    """The user ID of the process, or -1 if unknown."""
    groups: tuple[int, ...] = ()
    """The group IDs of a manually started process, the primary one first. Empty if unknown."""
    why: str = ""
    """The reason why detection failed, if it did."""
    cwd: str = ""
    """The working directory of the process, or of a stopped unit."""
    env: Mapping[str, str] = field(default_factory=dict)
    """The environment variables of the process that etcd and the Go runtime read."""
    left_out: tuple[str, ...] = ()
    """The names of the flags and variables that a remembered command lacks, because they may be secret."""
    supervisor: Supervisor | None = None
    """The supervisor that runs etcd. None for a dedicated unit, a kubeadm static pod or a manual start."""
    service: str = ""
    """The service name or container ID that the supervisor's commands take."""
    label: str = ""
    """Display name, such as the container name."""
    others: tuple[str, ...] = ()
    """Other processes that would also stop if the service is stopped."""
    tied: str = ""
    """The reason why stopping or starting the service would have side effects, if any."""
    contained: bool = False
    """Whether etcd runs in a container, so that its paths are not valid on the host."""
    mounts: Mapping[str, str] = field(default_factory=dict)
    """The host directory of each mount point of a static pod. A manual restore often changes only this."""
    pod: PodName = field(default_factory=PodName)
    server: Server | None = None
    """The server of k3s, RKE2 or k0s that runs etcd. Its service starts and stops etcd."""
    respawns: bool = False
    """Whether OpenRC has started that service, so that a missing etcd comes back."""
    container: Container | None = None
    """The container that runs etcd, unless a unit or an orchestrator runs it, or it cannot be inspected."""
    clusters: tuple[ContainerCluster, ...] | None = None
    """The containers to choose from, if the member is not simply the only one. Empty if none matches."""
    inner_dirs: tuple[str, ...] = ()
    """The data directory and a separate WAL directory, as paths inside of `container`. Empty if unknown."""
    hides_address: bool = False
    """Whether etcd runs in a container with its own network, which could not be inspected."""
    recorded_at: float | None = None
    """If a record is the source of this value: its Unix time, or 0 if it has none."""
    found: Found | None = None
    """Set if a search is the source of this value. It ends when etcd is seen running."""
    reached_at: tuple[str, ...] | None = None
    """The client URLs to use instead of the advertised ones. Empty while they may lead to another etcd."""

    def refusal(self, action: HostAction) -> tuple[str, str]:
        """Return the reason why an action is unavailable and an alternative. Both are empty if available."""
        row = self.supervisor
        instead = row.instead.get(action, "") if row is not None else ""
        if action is HostAction.REPLACE_DATA:
            return self._data_refusal()
        if self.others and action is not HostAction.UPGRADE:
            stops = f"`systemctl stop {self.unit}` on the host stops all of them"
            return f"{self.unit} also runs {', '.join(self.others[:6])}", instead or stops
        if instead and row is not None:
            return f"its etcd is run by {row.name}", instead
        if self.tied:
            return self.tied, "stop and start it with the tool that manages it"
        if row is not None and row.commands and not self.service:
            return f"its etcd runs in a {row.name} that only root can identify", "log in with sudo"
        if self.manager is ServiceManager.STATIC_POD and not self.manifest:
            return "the manifest of its static pod was not found", "set `manifest` in the profile"
        if self.contained and self.manager is ServiceManager.PROCESS:
            return "its etcd runs in a container of an unknown runtime", "use that runtime's own commands"
        if self.contained and self.manager is not ServiceManager.STATIC_POD and action in _IN_IMAGE:
            return f"its etcd runs in a container of {self.unit or 'the host'}", "change its definition there"
        return "", ""

    def _data_refusal(self) -> tuple[str, str]:
        if self.container is None or self.container.tool == "nerdctl":
            return self.refusal(HostAction.CONFIGURE)
        if not self.data_dir:
            why = f"the data of the container {self.label} is not on a bind mount or a plain local volume"
            return why, "save a snapshot, and recreate the container with a volume for its data directory"
        return self.refusal(HostAction.STOP)

    @property
    def is_known(self) -> bool:
        return self.manager is not ServiceManager.UNKNOWN

    @property
    def is_pod(self) -> bool:
        return self.manager is ServiceManager.STATIC_POD

    @property
    def has_image(self) -> bool:
        """Whether etcd's binary and paths belong to a container or a pod."""
        return self.contained or self.is_pod

    @property
    def is_plain(self) -> bool:
        """Whether etcd is a binary on the host, in a unit of its own or started manually."""
        is_direct = self.manager in (ServiceManager.SYSTEMD, ServiceManager.PROCESS)
        return is_direct and not self.contained and self.server is None

    @property
    def program(self) -> str:
        """The first word of the command. A bare ``etcd`` gets the path of the binary that has run."""
        first = "".join(self.argv[:1])
        is_bare = "/" not in first and is_server(first)
        return self.binary.removesuffix(" (deleted)") if is_bare and self.binary else first

    @property
    def member_name(self) -> str:
        return self.settings.get("name", "")

    @property
    def config_file(self) -> str:
        """The path of etcd's configuration file; empty if it has none."""
        path = (parse_variables(self.env) | parse_flags(self.argv)).get("config-file", "")
        return path and posixpath.join(self.cwd, path)

    @property
    def data_dir(self) -> str:
        """The data directory on the host."""
        return self._on_host("data-dir")

    @property
    def wal_dir(self) -> str:
        return self._on_host("wal-dir")

    def _on_host(self, setting: str) -> str:
        path = self.settings.get(setting, "")
        return host_path(path, self.mounts) or path

    def file_on_host(self, path: str) -> str:
        """Return the path at which root can read a file that etcd's settings name."""
        if self.container is None or not path:
            return path
        path = posixpath.join(self.container.cwd, path)
        return host_path(path, self.container.mounts) or f"/proc/{self.container.pid}/root{path}"

    @property
    def client_urls(self) -> tuple[str, ...]:
        if self.reached_at is not None:
            return self.reached_at
        return valid_urls(self.settings.get("advertise-client-urls", ""))

    @property
    def peer_urls(self) -> tuple[str, ...]:
        return valid_urls(self.settings.get("initial-advertise-peer-urls", ""))


def exclude_unrelated_processes(
    probe: ProbeResult, configured: ServiceSettings, known: DetectedService, login: int
) -> ProbeResult:
    """Drop processes that are unlikely to be the host's member. Any user can run a binary named etcd.

    A process is kept if root, a system unit or a static pod started it, or if it belongs to the owner of the
    data or to our login account. A process of another account is kept only if nothing else is known to run
    etcd and no other account has such a process.

    Args:
        login: user ID of the login account, or -1 if unknown.
    """
    accounts = {0, login, probe.owner} - {-1}
    units = {known.unit, *probe.candidates}
    members = [p for p in probe.processes if runs_member(p.argv) and p.comm == "etcd"]
    members += _embedding(probe, known.server)
    ours = [
        p for p in members
        if p.in_pod or p.pid == probe.pidfile or {p.unit, p.runner} & units - {""}
        # Being root inside a pod does not make a process root on the host.
        or (p.uid in accounts and "kubepods" not in p.cgroup)
    ]  # fmt: skip
    strangers = [p for p in members if p not in ours]
    expected = (
        ours or configured.unit or known.manager in (ServiceManager.SYSTEMD, ServiceManager.STATIC_POD)
        or any(probe.candidates.values()) or probe.manifest in ("present", "aside")
    )  # fmt: skip
    if known.manager in (ServiceManager.PROCESS, ServiceManager.SUPERVISED) and known.uid >= 0:
        expected = expected or known.uid not in {p.uid for p in strangers}
        ours += [p for p in strangers if not expected and p.uid == known.uid]
    elif not expected:
        # Prefer a unit's main process or its child, since a unit may use a wrapper script. Other processes in
        # a unit prove nothing, because any service can run a binary named etcd.
        likely = [p for p in strangers if p.unit and p.main in (p.pid, p.ppid)] or strangers
        ours = likely if len({p.uid for p in likely}) == 1 else []
    probe.processes = ours
    probe.strangers = [p for p in strangers if p not in ours]
    return probe


def _embedding(probe: ProbeResult, server: Server | None) -> list[ProbedProcess]:
    """Return the process of a k3s server, which has etcd inside."""
    if server is None or server.distribution is not Distribution.K3S:
        return []
    return [process for process in probe.embedded if server.unit in ("", process.unit)]


def detect(
    probe: ProbeResult,
    configured: ServiceSettings,
    known: DetectedService,
    read: ReadFile,
    container: str = "",
) -> DetectedService:
    """Detect the etcd service of a host from a full probe.

    Args:
        known: the previous detection result.
        container: the name of the node's container, on a host that has several.
    """
    read = _once(probe, read)
    if name := container or (known.container.name if known.container else ""):
        return _named_container(name, probe, known, read)
    if configured.container:
        return _one_container(configured.container, probe, read)
    server, has_files = find_server(probe, read, configured.unit)
    if server is None and known.server is not None and known.server.service in probe.services:
        server = known.server
    if server is not None and _is_chosen(server, configured, known, probe, has_files):
        probe.processes += [
            process for process in _embedding(probe, server) if process not in probe.processes
        ]
        return _served(server, configured, known, probe, read)
    detected = _detect(probe, configured, known, read)
    if detected.manifest and has_annotation(read_pod(detected.manifest, read), RKE2_ANNOTATION):
        distribution = Distribution.RKE2
    elif detected.supervisor is not None and detected.supervisor.above == Distribution.K0S.program:
        distribution = Distribution.K0S
    else:
        return detected
    return _with_server(detected, server_of_etcd(distribution, detected.data_dir, server))


def _once(probe: ProbeResult, read: ReadFile) -> ReadFile:
    """Read each file once for a probe, because each read is a round trip."""
    return lambda path: probe.texts[path] if path in probe.texts else probe.texts.setdefault(path, read(path))


def _is_chosen(
    server: Server, configured: ServiceSettings, known: DetectedService, probe: ProbeResult, has_files: bool
) -> bool:
    """Return whether the server runs the member. Its host may also have an etcd of another cluster."""
    if is_configured(configured):
        is_named = configured.unit and server.service in (configured.unit, _unit(configured.unit).unit)
        return bool(is_named) or configured.manifest == server.manifest
    if known.manager is not ServiceManager.UNKNOWN:
        return known.server is not None or (bool(known.unit) and known.unit == server.unit)
    if _embedding(probe, server) or _own_process(probe, server):
        return True
    has_other = probe.processes or probe.manifest in ("present", "aside") or any(probe.candidates.values())
    return not has_other and (has_files or not probe.candidates)


def _own_process(probe: ProbeResult, server: Server) -> ProbedProcess | None:
    """Return the server's etcd, whose data directory may differ from a configuration that was edited."""

    def is_own(process: ProbedProcess) -> bool:
        if server.distribution is Distribution.RKE2:
            config = parse_flags(process.argv).get("config-file", "")
            return process.in_pod and config.endswith(f"{server.distribution.etcd_subdirectory}/config")
        if server.distribution is Distribution.K3S:
            return process in probe.embedded
        return process.data_dir == server.etcd_dir or (bool(server.unit) and process.unit == server.unit)

    return next(filter(is_own, probe.processes), None)


def _served(
    server: Server, configured: ServiceSettings, known: DetectedService, probe: ProbeResult, read: ReadFile
) -> DetectedService:
    """Return the service of a distribution's server."""
    process = _own_process(probe, server)
    name = server.distribution
    if process is not None and name is not Distribution.K3S:
        settings = read_settings(process.argv, process.env, read)
        server = server_of_etcd(name, settings.get("data-dir", ""), server)
    else:
        # k0s passes its settings only as flags, so the flags of its last run are the most complete.
        earlier = known.settings if known.data_dir == server.etcd_dir else {}
        settings = {**earlier, **etcd_settings(server, probe.host, read)}
    if name is Distribution.RKE2:
        detected = _static(configured, process, known, probe, read, server.manifest)
        probe.unit = probe.unit or probe.services.get(server.unit, {})
    else:
        manager = ServiceManager.SUPERVISED if server.service else ServiceManager.PROCESS
        detected = DetectedService(
            manager=ServiceManager.SYSTEMD if server.unit else manager,
            respawns=server.is_openrc and server.service in probe.active,
            label=server.service,
            argv=process.argv if process else (), binary=process.exe if process else known.binary,
            uid=process.uid if process else known.uid, log_file=configured.log_file or server.log_file,
        )  # fmt: skip
    return _with_server(replace(detected, settings=settings), server)


def _with_server(detected: DetectedService, server: Server) -> DetectedService:
    return replace(detected, server=server, unit=server.unit, supervisor=supervisor_of_server(server))


def _detect(
    probe: ProbeResult, configured: ServiceSettings, known: DetectedService, read: ReadFile
) -> DetectedService:
    process = member_process(probe, configured, known, read)
    elsewhere = configured.unit or configured.pid_file
    if configured.manifest or (not elsewhere and _is_pod(probe, process, read)):
        return _static(configured, process, known, probe, read)
    if configured.pid_file or configured.command:
        return _process(configured, process, known, read)
    if configured.unit:
        return _unit(configured.unit)
    if process is not None and not process.unit and _runs_outside(process, known):
        return _unit(known.unit)
    if process is not None and process.unit and _is_other_cluster(process, known, probe, read):
        return _unit(known.unit)
    at_boot = [name for name, enabled in probe.candidates.items() if enabled]
    if process is not None:
        unknown = known.manager is ServiceManager.UNKNOWN
        if unknown and process.unit in at_boot and USUAL_PORT not in (served_by(process, read) or USUAL_PORT):
            # This process does not use the default port, so the member's unit may be another one that is
            # stopped.
            return _one_of(at_boot)
        return _running(process, configured, known, probe, read)
    if known.manager is not ServiceManager.UNKNOWN and not (known.hides_address and probe.containers):
        return known
    if _etcd_containers(probe) and not at_boot:
        return _one_container((), probe, read)
    if units := at_boot or list(probe.candidates):
        return _one_of(units)
    if probe.strangers:
        processes = ", ".join(f"pid {p.pid} of uid {p.uid}" for p in probe.strangers)
        return DetectedService(
            why=f"cannot tell which process is the member: {processes}; set its `pid_file` in the profile"
        )
    if probe.unlisted:
        why = f"no etcd process was found, and {probe.unlisted} has failed: check that it runs"
        return DetectedService(why=why)
    return DetectedService(why="etcd is not running, and no unit or manifest was found")


def _one_of(units: Sequence[str]) -> DetectedService:
    if sorted(units) == ["etcd-events.service", "etcd.service"]:
        # kubespray's second cluster has to be named in the profile.
        return _unit("etcd.service")
    if len(units) == 1:
        return _unit(units[0])
    names = ", ".join(units)
    return DetectedService(why=f"several units run etcd ({names}): name one as `unit` in the profile")


def _process_in(container: Container, probe: ProbeResult) -> ProbedProcess | None:
    return next((p for p in (*probe.processes, *probe.strangers) if p.runs_in(container)), None)


def _etcd_containers(probe: ProbeResult) -> list[Container]:
    return [
        container for container in probe.containers if container.starts_etcd or _process_in(container, probe)
    ]


def _one_container(names: Sequence[str], probe: ProbeResult, read: ReadFile) -> DetectedService:
    """Return the service of the only container, or else the clusters to choose from.

    Args:
        names: the containers and Compose projects whose clusters count. All do without names.
    """
    services = {
        container.id: _in_container(container, probe, DetectedService(), read)
        for container in _etcd_containers(probe)
    }
    found = group(
        [(service.container, service.settings) for service in services.values() if service.container]
    )
    clusters = tuple(cluster for cluster in found if not names or cluster.is_named(names))
    if len(clusters) == 1 and len(clusters[0].members) == 1:
        return services[clusters[0].members[0][0].id]
    listed = "; ".join(f"{', '.join(cluster.names)} ({cluster.summary})" for cluster in clusters or found)
    if len(clusters) == 1:
        why = f"inspecting the containers {listed}"
    elif clusters:
        why = f"several etcd clusters run in containers: {listed}. Choose one with --container NAME"
    elif probe.unlisted:
        why = f"{probe.unlisted} cannot list its containers: check that it runs, and that you have root"
    else:
        why = f"no etcd container or Compose project is named {', '.join(names)}; found: {listed or 'none'}"
    return DetectedService(why=why, clusters=clusters, contained=True)


def _named_container(
    name: str, probe: ProbeResult, known: DetectedService, read: ReadFile
) -> DetectedService:
    """A node keeps its container for good. Otherwise another project's etcd would replace a removed one."""
    if container := next((container for container in probe.containers if container.name == name), None):
        return _in_container(container, probe, known, read)
    if known.container is None:
        return DetectedService(why=f"the container {name} was not found", clusters=(), contained=True)
    status = UNLISTED if probe.unlisted else REMOVED
    return replace(known, container=replace(known.container, status=status))


def _in_container(
    container: Container, probe: ProbeResult, known: DetectedService, read: ReadFile
) -> DetectedService:
    process = _process_in(container, probe)
    argv, env, _ = unwrap_command(container.argv, container.env, lambda _: "")
    cwd = container.cwd
    if process is not None and process.argv:
        # Only root can read the variables of a process.
        argv = without_force_new(process.argv)
        env = process.env or env
        cwd = process.cwd or cwd
    elif not is_server(argv[0]) and known.container and known.container.id == container.id and known.uid >= 0:
        argv = known.argv
        env = dict(known.env)
        cwd = known.cwd
    elif not is_server(argv[0]):
        # An entrypoint script may choose another data directory than etcd's default.
        env = (_BITNAMI if argv[0].startswith("/opt/bitnami/") else {}) | env
        cwd = ""
    active = {unit for unit in probe.candidates if unit in probe.active}
    detected = DetectedService(
        manager=ServiceManager.SUPERVISED, supervisor=supervisor_of_tool(container.tool), container=container,
        service=container.id[:12], label=container.name, argv=argv, env=env, cwd=cwd, contained=True,
        binary=process.exe if process else known.binary, uid=process.uid if process else known.uid,
        tied=_tied(container.is_temporary, active - {p.unit for p in (*probe.processes, *probe.strangers)}),
    )  # fmt: skip
    settings = read_settings(argv, env, lambda path: read(detected.file_on_host(path)), cwd)
    if not settings:
        # A configuration file in the image can be read only while the container runs.
        return replace(detected, settings=known.settings, inner_dirs=known.inner_dirs)
    directories = (settings.get(key, "") for key in ("data-dir", "wal-dir"))
    inner_dirs = tuple(posixpath.normpath(path) for path in directories if path.startswith("/"))
    return replace(
        detected, inner_dirs=inner_dirs, settings=_DEFAULTS | with_host_paths(settings, container.mounts)
    )


def _tied(is_temporary: bool, units: Collection[str]) -> str:
    """Return `DetectedService.tied` for a container, given the active units that may run it."""
    if units:
        # A unit that wraps `docker run` would restart the container after we stop it.
        return f"its container is run by {min(units)}"
    return "it was started with --rm: stopping it deletes its container" if is_temporary else ""


def _running(
    process: ProbedProcess,
    configured: ServiceSettings,
    known: DetectedService,
    probe: ProbeResult,
    read: ReadFile,
) -> DetectedService:
    """Return the service for a running process: supervised, in a systemd unit, or started manually."""
    supervisor, service = supervisor_of(process)
    if not process.runner and any(map(process.runs_in, probe.containers)):
        return _one_container((), probe, read)
    detected = replace(_process(configured, process, known, read), supervisor=supervisor)
    if supervisor is not None and supervisor.commands and service:
        _, _, deleted, name, swarm, *_ = [*process.container.split(" "), "", "", "", "", ""]
        tied = _tied(
            deleted == "true", probe.active & probe.candidates.keys() if supervisor.container else ()
        )
        if swarm:
            tied = f"its container belongs to the Swarm service {swarm}, which would recreate it"
        return replace(
            detected, manager=ServiceManager.SUPERVISED, service=service, label=name.lstrip("/"), tied=tied,
            hides_address=process.isolated and not swarm,
        )  # fmt: skip
    if unit := process.unit or process.runner:
        # The unit may only be the login session that started etcd. `is_etcd_unit` checks for that.
        return _unit(unit)
    return detected


def _runs_outside(process: ProbedProcess, known: DetectedService) -> bool:
    """Return whether the process uses the data of the known unit but runs outside that unit."""
    return known.manager is ServiceManager.SYSTEMD and process.data_dir in ("", known.data_dir)


def _is_other_cluster(
    process: ProbedProcess, known: DetectedService, probe: ProbeResult, read: ReadFile
) -> bool:
    """Return whether the process runs in another unit with different data, so it is a different member."""
    if not known.unit or known.unit == process.unit or probe.unit.get("LoadState") == "not-found":
        return False
    data = read_settings(process.argv, process.env, read).get("data-dir", "")
    return bool(data and known.data_dir) and data != known.settings["data-dir"]


def _unit(name: str) -> DetectedService:
    return DetectedService(manager=ServiceManager.SYSTEMD, unit=name if "." in name else f"{name}.service")


def is_etcd_unit(probe: ProbeResult, detected: DetectedService, configured: ServiceSettings) -> bool:
    """Return whether the unit is an etcd service rather than the login session or job that started etcd."""
    if configured.unit or detected.server or detected.unit in probe.candidates:
        return True
    pid = probe.unit.get("MainPID", "0")
    return any(pid in (str(p.pid), str(p.ppid)) for p in probe.processes if p.unit == detected.unit) or any(
        p.runner == detected.unit for p in probe.processes
    )


def as_process(
    probe: ProbeResult, configured: ServiceSettings, known: DetectedService, read: ReadFile
) -> DetectedService:
    """Treat the running etcd as a manually started process."""
    return _process(configured, member_process(probe, configured), known, read)


def with_unit(detected: DetectedService, probe: ProbeResult, read: ReadFile) -> DetectedService:
    """Return the service with the settings of its systemd unit, based on a full probe of the unit."""
    if detected.server is not None:
        server = find_server(probe, read := _once(probe, read), detected.unit)[0]
        server = server if server is not None and server.unit == detected.unit else detected.server
        return _served(server, SshHost(), detected, probe, read)
    process = unit_process(probe)
    row = supervisor_of_unit(detected.unit)
    start = start_of(probe.unit, read)
    argv = start.argv
    env = dict(start.env)
    cwd = ""
    if process is not None:
        argv = without_force_new(process.argv)
        env = env | process.env
        cwd = process.cwd
    if not cwd and not start.contained and (parse_variables(env) or parse_flags(argv)):
        # Only resolve paths if etcd is configured. A freshly installed package unit has no data directory.
        cwd = working_directory(probe.unit)
    # If the unit starts something other than etcd, its flags are not etcd settings.
    settings = read_settings(argv, env, read, cwd) if process or is_server(start.program) else {}
    contained = start.contained or (process or detected).contained
    if process is not None:
        settings = process.on_host(settings)
    elif contained:
        # The paths in the command line are inside the container and are not valid on the host.
        settings = {**settings, "data-dir": "", "wal-dir": "", **detected.settings}
    # A configuration file need not be read again: `settings` already has its current content.
    next_settings = read_settings(start.argv, start.env, lambda _: "") if is_server(start.program) else {}
    return DetectedService(
        manager=ServiceManager.SYSTEMD, unit=detected.unit, argv=argv, settings=settings, supervisor=row,
        next_settings=next_settings, cwd="" if contained else cwd,
        binary=process.exe if process and process.exe else start.program,
        others=others_in(probe.beside, detected.unit, process), contained=contained,
        tied="it was started by systemd-run: stopping it removes its unit"
        if probe.unit.get("FragmentPath", "").startswith("/run/systemd/transient/") else "",
    )  # fmt: skip


def member_process(
    probe: ProbeResult,
    configured: ServiceSettings,
    known: DetectedService | None = None,
    read: ReadFile = lambda _: "",
) -> ProbedProcess | None:
    """Return the process of the configured unit or pid file, or else the most likely member process.

    A host can run members of several clusters, such as a separate etcd for Kubernetes events.

    Args:
        known: the previous detection result.
    """
    if known is not None and known.server is not None:
        return _own_process(probe, known.server)
    if known is not None and known.container is not None:
        return _process_in(known.container, probe)
    if configured.unit:
        return unit_process(probe) or next(
            (p for p in probe.processes if p.unit.startswith(configured.unit)), None
        )
    if configured.pid_file:
        return next((p for p in probe.processes if p.pid == probe.pidfile), None)
    if len(probe.processes) > 1:
        return max(
            probe.processes, key=lambda process: _member_likelihood(process, known or DetectedService(), read)
        )
    return probe.processes[0] if probe.processes else None


def _member_likelihood(process: ProbedProcess, known: DetectedService, read: ReadFile) -> tuple[bool, ...]:
    """Return a sort key for how likely a process is the host's member, strongest evidence first."""
    settings = read_settings(process.argv, process.env, read, process.cwd)
    return (
        bool(process.argv) and process.argv == known.argv,
        bool(process.data_dir) and process.data_dir == known.settings.get("data-dir"),
        # The same permission protects the link to a process's binary and its variables.
        not (process.exe and is_standalone(settings)),
        bool(process.unit) or process.in_pod,
        USUAL_PORT in client_urls(settings),
    )


def running_beside(
    probe: ProbeResult, configured: ServiceSettings, detected: DetectedService, read: ReadFile
) -> Iterator[OtherEtcd]:
    """Yield the processes with other data than the running member, so that none is taken for it later."""
    member = running_process(probe, configured, detected)
    if member is not None:
        others = _with_other_data(probe, configured, detected, read)
        yield from (other for other, _ in others if other.pid != member.pid)


def started_meanwhile(
    probe: ProbeResult, configured: ServiceSettings, known: DetectedService, read: ReadFile
) -> Iterator[OtherEtcd]:
    """Yield the processes that cannot be a known member's successor, as a package's etcd after a reboot."""
    if known.peer_urls:
        others = _with_other_data(probe, configured, known, read)
        yield from (other for other, settings in others if other.unit and is_local_only(settings))


def _with_other_data(
    probe: ProbeResult, configured: ServiceSettings, member: DetectedService, read: ReadFile
) -> Iterator[tuple[OtherEtcd, Mapping[str, str]]]:
    if not (member.is_plain and member.data_dir) or is_configured(configured):
        return

    for process in probe.processes:
        if process.in_pod or (member.unit and process.unit == member.unit):
            continue
        settings = read_settings(process.argv, process.env, read, process.cwd)
        data_dir = settings.get("data-dir", "")
        unit = process.unit if process.unit in probe.candidates else ""
        if (data_dir or unit) and data_dir != member.data_dir:
            yield OtherEtcd(unit, process.pid, without_force_new(process.argv), data_dir), settings


def served_by(process: ProbedProcess, read: ReadFile) -> str:
    """Return the client URLs configured for a process, concatenated."""
    return client_urls(read_settings(process.argv, process.env, read, process.cwd))


def running_process(
    probe: ProbeResult, configured: ServiceSettings, known: DetectedService
) -> ProbedProcess | None:
    is_unit = known.manager is ServiceManager.SYSTEMD
    return unit_process(probe) if is_unit else member_process(probe, configured, known)


def unit_process(probe: ProbeResult) -> ProbedProcess | None:
    """Return the main process of the probed unit, or another etcd process that belongs to the unit."""
    pid = probe.unit.get("MainPID", "0")
    name = probe.unit.get("Id", "")
    return next(
        (p for p in probe.processes if str(p.pid) == pid or (name and name in (p.unit, p.runner))),
        None,
    )


def _is_pod(probe: ProbeResult, process: ProbedProcess | None, read: ReadFile) -> bool:
    if process is not None:
        return process.in_pod
    return probe.manifest in ("present", "aside") or bool(find_manifest(probe.pods, (), read))


def _static(
    configured: ServiceSettings,
    process: ProbedProcess | None,
    known: DetectedService,
    probe: ProbeResult,
    read: ReadFile,
    path: str = "",
) -> DetectedService:
    argv: tuple[str, ...] = process.argv if process else ()
    env = dict(process.env) if process else {}
    started, pod = (process.argv, process.pod) if process is not None else (known.argv, "")
    manifest = path or configured.manifest or find_manifest(probe.pods, started, read, pod) or known.manifest
    if not manifest and probe.manifest in ("present", "aside", "hidden"):
        manifest = MANIFEST
    text = read_pod(manifest, read) if manifest else ""
    if not argv:
        argv, env, _ = command_in(text)
    settings = read_settings(argv or known.argv, env, read)
    neighbors = (read_candidate(path, read) for path in probe.pods if path != manifest)
    return DetectedService(
        manager=ServiceManager.STATIC_POD, manifest=manifest, argv=argv or known.argv,
        binary=process.exe if process else known.binary, settings=settings or known.settings,
        uid=process.uid if process else known.uid, supervisor=supervisor_of_manifest(manifest),
        mounts=mounts_in(text) or known.mounts,
        pod=pod_in(text, neighbors) or known.pod,
    )  # fmt: skip


def log_file_of(output: str) -> str:
    """Return the file in which a process's output can continue; empty for a terminal or another device.

    Args:
        output: the target of a link in /proc.
    """
    is_device = output.startswith(("/dev/", "/proc/", "/memfd:")) and not output.startswith("/dev/shm/")  # noqa: S108
    return output.removesuffix(" (deleted)") if output.startswith("/") and not is_device else ""


def _binary_of(process: ProbedProcess) -> str:
    return process.on_path if process.argv[:1] == ("etcd",) and process.on_path else process.exe


def _process(
    configured: ServiceSettings, process: ProbedProcess | None, known: DetectedService, read: ReadFile
) -> DetectedService:
    argv = without_force_new(process.argv if process else configured.command or known.argv)
    env, cwd = (process.env, process.cwd) if process else (known.env, known.cwd)
    settings = read_settings(argv, env, read, cwd) or dict(known.settings)
    if process is not None:
        settings = process.on_host(settings)
    # Without root, the output of another account's process is hidden, like its binary.
    out = log_file_of(process.out) if process and (process.exe or process.out) else known.log_file
    uid = known.uid if configured.command_uid is None else configured.command_uid
    groups = known.groups if uid == known.uid else ()
    return DetectedService(
        manager=ServiceManager.PROCESS, pid_file=configured.pid_file, argv=configured.command or argv,
        log_file=configured.log_file or out,
        binary=_binary_of(process) if process else known.binary,
        settings=settings, uid=process.uid if process else uid, groups=process.groups if process else groups,
        cwd=cwd, env=env, contained=process.contained if process else known.contained,
        found=None if process else known.found, left_out=() if process else known.left_out,
    )  # fmt: skip
