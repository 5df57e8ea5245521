"""The configuration, unit, certificates and account that a bootstrap creates on a member's host."""

import shlex
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path, PurePosixPath
from typing import Any

from etcdtui.config.remote import SshHost
from etcdtui.errors import NodeError
from etcdtui.model.bootstrap.plan import BinarySource, Discovery, HostsBootstrap, MemberPlan, Runner, Tls
from etcdtui.model.leftovers import LATCH_NAME
from etcdtui.model.notes import StepResult
from etcdtui.model.settings import etcd_config
from etcdtui.model.settings.config_file import load_or_empty
from etcdtui.model.state.membership import initial_cluster_flag
from etcdtui.model.text import sanitize
from etcdtui.model.timeline.team import HISTORY_NAME
from etcdtui.providers.base import STOP_TIMEOUT
from etcdtui.providers.certs import provided
from etcdtui.providers.certs.issue import Names
from etcdtui.providers.certs.parse import describe, load, trust_anchor
from etcdtui.providers.certs.store import PkiStore
from etcdtui.providers.offline.wal_dir import HAS_WAL, Direction, is_separate, with_wal
from etcdtui.providers.operation import Operation
from etcdtui.providers.preludes import EXISTS, MADE
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.setup import bootstrap
from etcdtui.providers.ssh.connection.commands.shell import HostCommand, checked
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.files import UNDO_DATA, UNDO_FILES, UNDO_LINK, InstallRecord, Run
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.join import installer
from etcdtui.providers.ssh.host.join.installer import Installer, Item
from etcdtui.providers.ssh.host.join.new_host_files import UNIT
from etcdtui.providers.ssh.host.releases import versions as releases
from etcdtui.providers.ssh.host.settings.source import ADMIN_UNIT_DIR

BOOTSTRAP_PROBE_TIMEOUT = 20.0
"""Timeout in seconds for a probe during a bootstrap, when the previous step may still load the host."""
_SHARED_DIRS = ("/", "/var", "/var/lib", "/srv", "/opt", "/mnt", "/data", "/home")
"""Shared directories that must not be made writable for the unit."""


@dataclass(frozen=True, slots=True)
class HostFile:
    path: str
    text: str
    mode: int
    group: str = "root"
    """The file is owned by root and this group. Without root access, the account that runs etcd owns it."""


def etcd_binary_path(plan: HostsBootstrap) -> str:
    if plan.release.source is BinarySource.INSTALLED:
        return plan.release.where or "etcd"
    return f"{plan.install_dir.rstrip('/')}/current/etcd"


def unit_name(plan: HostsBootstrap, member: MemberPlan) -> str:
    return plan.unit.replace("{name}", member.name)


def files_of(
    plan: HostsBootstrap, member: MemberPlan, cluster: str, *, bootstrapped: bool, token: str = ""
) -> tuple[HostFile, ...]:
    """Return a member's configuration file and unit, but not its certificates and keys.

    Args:
        bootstrapped, token: see `etcdtui.model.settings.etcd_config.host_settings`.
    """
    settings = etcd_config.host_settings(plan, member, cluster, bootstrapped=bootstrapped, token=token)
    config = with_header(member, cluster, settings)
    out = [HostFile(etcd_config.config_file(plan, member), config, 0o640, plan.run_as_user)]
    if plan.runner is Runner.SYSTEMD:
        unit = f"{ADMIN_UNIT_DIR}/{unit_name(plan, member)}"
        out.append(HostFile(unit, unit_text(plan, member, cluster), 0o644))
    return tuple(out)


def token_in(settings: Mapping[str, Any]) -> str:
    """Return the cluster token from a member's settings, or an empty string if it is not set."""
    return str(settings.get("initial-cluster-token") or "")


def with_header(member: MemberPlan, cluster: str, settings: Mapping[str, Any]) -> str:
    return f"{_header(member, cluster)}\n{etcd_config.as_yaml(settings)}"


def _header(member: MemberPlan, cluster: str) -> str:
    return f"# Member {member.name} of {cluster}, written by etcdtui."


def command_line(plan: HostsBootstrap, member: MemberPlan) -> tuple[str, ...]:
    return (etcd_binary_path(plan), f"--config-file={etcd_config.config_file(plan, member)}")


def full_command(plan: HostsBootstrap, member: MemberPlan, cluster: str) -> str:
    """Return the etcd command line with all settings as flags, for running it manually."""
    flags = etcd_config.as_flags(etcd_config.host_settings(plan, member, cluster, bootstrapped=False))
    return " \\\n  ".join([etcd_binary_path(plan), *(shlex.quote(flag) for flag in flags)])


def host_profile(plan: HostsBootstrap, member: MemberPlan) -> SshHost:
    """Return the profile settings that describe how the member's etcd is started."""
    if plan.runner is Runner.SYSTEMD:
        return SshHost(unit=unit_name(plan, member))
    data_dir = etcd_config.data_dir(plan, member)
    return SshHost(pid_file=f"{data_dir}.pid", command=command_line(plan, member), log_file=f"{data_dir}.log")


def unit_text(plan: HostsBootstrap, member: MemberPlan, cluster: str) -> str:
    """Return a hardened systemd unit with a dedicated account and readiness notification."""
    writable = _writable_dir(etcd_config.data_dir(plan, member))
    home = "false" if writable.startswith(("/home/", "/root/", "/run/user/")) else "true"
    low = min(member.client_port, member.peer_port) < 1024
    capability = "CAP_NET_BIND_SERVICE" if low else ""
    limits = [
        "OOMScoreAdjust=-500",
        "IOSchedulingClass=best-effort",
        "IOSchedulingPriority=0",
        "UMask=0077",
        "NoNewPrivileges=true",
        f"CapabilityBoundingSet={capability}",
        *([f"AmbientCapabilities={capability}"] if low else []),
        "ProtectSystem=strict",
        f"ReadWritePaths={writable}",
        f"ProtectHome={home}",
        "PrivateTmp=true",
        "PrivateDevices=true",
        "ProtectKernelTunables=true",
        "ProtectKernelModules=true",
        "ProtectControlGroups=true",
        "RestrictAddressFamilies=AF_INET AF_INET6 AF_UNIX",
        "RestrictNamespaces=true",
        "RestrictRealtime=true",
        "LockPersonality=true",
        "SystemCallArchitectures=native",
    ]
    return UNIT.format(
        description=f"etcd, member {member.name} of {cluster}",
        user=f"User={plan.run_as_user}\n",
        start=f"ExecStart={' '.join(command_line(plan, member))}",
        limits="".join(f"{line}\n" for line in limits),
    )


def _writable_dir(data_dir: str) -> str:
    """Return the directory that etcd may write to.

    This is the parent of the data directory, which can be archived, unless that parent is a shared directory.
    """
    parent = str(PurePosixPath(data_dir).parent)
    return data_dir if parent in _SHARED_DIRS else parent


_MOVE_DATA = Script(
    EXISTS,
    rf"""
rm -f -- "${{1%/}}.{HISTORY_NAME}"
exists "$1" || {{ echo "no data there"; exit 0; }}
to=$1.destroyed.$(date -u +%Y%m%dT%H%M%SZ) || exit
mv -T -- "$1" "$to" && rm -rf -- "${{to:?}}/{LATCH_NAME}" && echo "data moved to $to"
""",
    needs="date mv rm",
)
_FIND_WAL = Script(HAS_WAL, '! has_wal "$1" || echo yes')
_DELETE_DATA = Script(
    EXISTS,
    rf"""
rm -f -- "${{1%/}}.{HISTORY_NAME}"
exists "$1" || {{ echo "no data there"; exit 0; }}
rm -rf -- "$1" && echo "deleted $1"
""",
    needs="rm",
)
# Removes only files that contain the "written by etcdtui" header.
_REMOVE_FILES = Script(
    MADE, script_file(__name__, "remove_files.sh"), needs="dirname grep rm rmdir", optional="systemctl"
)
# systemd 219 (CentOS 7) does not support `disable --now`.
_DISABLE = Script(
    """
systemctl cat "$1" >/dev/null 2>&1 || exit 0
systemctl disable --quiet "$1" && systemctl stop "$1"
""",
    optional="systemctl",
)
_COMMAND_EXISTS = Script('command -v -- "$1" >/dev/null')
REMOVAL_TIMEOUT = 300.0
"""Long enough to stop a unit, or to delete an 8 GiB database and its WAL on a slow disk."""

Tarball = Callable[[], tuple[Path, str] | None]
"""Returns the local tarball of the release and its SHA-256; None if the hosts download it."""


class MemberInstall:
    """Plans the installation of a member on its host, and its removal.

    The operations are idempotent, and raise a ProviderError that names the host.

    Args:
        name: the name of the host.
        find_host: returns a host by name, and logs in. Only running an operation calls it.
    """

    def __init__(
        self,
        name: str,
        find_host: Callable[[str], EtcdHost],
        boot: HostsBootstrap,
        member: MemberPlan,
        cluster: str,
    ) -> None:
        self.name = name
        self.boot = boot
        self.member = member
        self.cluster = cluster
        self._find_host = find_host
        self.data = etcd_config.data_dir(boot, member)
        self.config = etcd_config.config_file(boot, member)
        self.unit = unit_name(boot, member) if boot.runner is Runner.SYSTEMD else ""
        self._unit_file = f"{ADMIN_UNIT_DIR}/{self.unit}" if self.unit else ""
        self._tls_dir = etcd_config.tls_dir(boot, member)
        self._record = f"{boot.config_dir.rstrip('/')}/{member.name}.unfinished"
        self._release_dir = f"{boot.install_dir.rstrip('/')}/v{boot.release.version}"
        self._link = f"{boot.install_dir.rstrip('/')}/current"
        self._files = files_of(boot, member, cluster, bootstrapped=False)
        self._certificates = certificate_files(boot, member)
        self._has_certificates = boot.tls in (Tls.GENERATED, Tls.PROVIDED)

    @cached_property
    def host(self) -> EtcdHost:
        return self._find_host(self.name)

    @property
    def run(self) -> Run:
        return command_runner_for(self.host, self.boot)

    @property
    def record(self) -> InstallRecord:
        return InstallRecord(self.host, self._record, self.run)

    def _operation(
        self, summary: str, perform: Callable[[], StepResult | str], *commands: Sequence[str]
    ) -> Operation:
        where = f"{self.name}, as root" if self.unit else self.name
        return Operation(f"{where}: {summary}", perform, tuple(map(shlex.join, commands)))

    def _installer(self, *items: Item) -> Installer:
        return Installer(items, root=bool(self.unit), record=self._record)

    # -- create --------------------------------------------------------------------------------------

    def plan_release(self, tarball: Tarball) -> Operation:
        release = self.boot.release
        target = self._release_dir
        link = self._link
        return self._operation(
            f"unpack ~/{releases.TARBALL_DIR}/{releases.tarball_name(release)} into {target}, "
            f"and point {link} to it",
            lambda: self.host.releases.install(release, target, link, tarball(), self.record),
        )

    def plan_directories(self) -> Operation:
        install = self._installer(*self._directory_items())
        account = f"the account {self.boot.run_as_user}, " if self.unit else ""
        summary = f"create {account}{self.data} (0700) and {self.boot.config_dir}"
        return self._operation(summary, lambda: install.run(self.host.shell), install.argv)

    def plan_certificates(self, store: PkiStore) -> Operation:
        install = self._installer(*self._file_items(self._certificates))
        summary = f"write {self._tls_dir}/*.pem (keys {self._permissions(self._certificates[1])})"
        return self._operation(
            summary, lambda: install.run(self.host.shell, self._certificate_texts(store)), install.argv
        )

    def plan_files(self, new_token: Callable[[], str]) -> Operation:
        """Write the configuration file and the unit. A cluster state of `existing` is preserved."""
        install = self._installer(*self._service_items())

        def perform() -> str:
            current = self._settings()
            exists = bootstrap.is_bootstrapped(current)
            texts = self._changed_texts(current, new_token(), bootstrapped=exists)
            result = install.run(self.host.shell, texts, unrecorded=[self.config] if exists else [])
            # Probe again: the settings detected before the configuration existed are outdated.
            self.host.probe(BOOTSTRAP_PROBE_TIMEOUT, full=True)
            return result + (" for the next start of its member" if exists and self.config in texts else "")

        written = ", ".join(f"{file.path} ({self._permissions(file)})" for file in self._files)
        enabled = f", and enable {self.unit}" if self.unit else ""
        return self._operation(f"write {written}{enabled}", perform, install.argv)

    def plan_start(self) -> Operation:
        """The command is built from the service that is detected once the files exist."""
        process = f"{etcd_binary_path(self.boot)} in the background, with {self.config}"
        return self._operation(f"start {self.unit or process}", lambda: self.host.service.start())

    def plan_finalize(self) -> Operation:
        """Set the cluster state to `existing`, and delete the record that an undo needs."""
        install = self._installer(*self._file_items(self._files[:1]), self._close_record())

        def perform() -> str:
            current = self._settings()
            texts = self._changed_texts(current, token_in(current), bootstrapped=True)
            return install.run(self.host.shell, texts, unrecorded=[self.config])

        summary = f"set initial-cluster-state to existing in {self.config}"
        return self._operation(summary, perform, install.argv)

    def plan_join(
        self, initial_cluster: Mapping[str, str], token: str, store: PkiStore, tarball: Tarball
    ) -> Operation:
        """Install everything that a new member needs on its host to join the cluster.

        Args:
            initial_cluster: comma-separated peer URLs by member name, including the new member.
        """
        host = self.host
        boot = self.boot
        member = self.member
        release = None if boot.release.source is BinarySource.INSTALLED else self.plan_release(tarball)
        certificates = self._file_items(self._certificates) if self._has_certificates else []
        items = [*self._directory_items(), *certificates, *self._service_items()]
        # No install record is needed afterwards: decommissioning the host undoes a join.
        install = self._installer(*items, self._close_record())

        def perform() -> str:
            if release is not None:
                release.perform()
            elif self.run(script(_COMMAND_EXISTS, etcd := etcd_binary_path(boot))).code:
                raise NodeError(f"{host.name}: {etcd} was not found", "install it as on the other hosts")
            settings = {**self._planned(token), "initial-cluster": initial_cluster_flag(initial_cluster)}
            texts = {file.path: file.text for file in self._files}
            texts[self.config] = with_header(member, self.cluster, settings)
            install.run(host.shell, texts | self._certificate_texts(store), unrecorded=texts)
            if not self.unit:
                service = host_profile(boot, member)
                host.keep_command(service.command, service.log_file, host.shell.uid)
            host.refresh(
                DetectedService(manager=ServiceManager.SYSTEMD, unit=self.unit) if self.unit else None
            )
            return f"{host.name}: set up like the other members, to join as {member.name}"

        parts = [f"etcd {boot.release.version} in {self._release_dir}"] if release else []
        parts += [f"{self._tls_dir}/*.pem"] if certificates else []
        parts += (file.path for file in self._files)
        urls = f"peer {etcd_config.peer_url(boot, member)}, client {etcd_config.client_url(boot, member)}"
        summary = f"install like the other members: {', '.join(parts)}; named {member.name}, {urls}"
        return self._operation(summary, perform, install.argv)

    def _directory_items(self) -> list[Item]:
        user = self.boot.run_as_user if self.unit else ""
        return [
            *([installer.account(user, "/usr/sbin/nologin", self.data)] if user else []),
            installer.data_directory(self.data, user),
            installer.directory(self.boot.config_dir),
        ]

    def _file_items(self, files: Sequence[HostFile]) -> list[Item]:
        return [installer.file(file.path, file.mode, self._owner(file)) for file in files]

    def _service_items(self) -> list[Item]:
        return [*self._file_items(self._files), *(installer.enable(self.unit) if self.unit else ())]

    def _close_record(self) -> Item:
        return ("rm", "-f", "--", self._record)

    def _owner(self, file: HostFile) -> str:
        return f"root:{file.group}" if self.unit else ""

    def _permissions(self, file: HostFile) -> str:
        return f"{self._owner(file)} {file.mode:04o}".lstrip()

    def _changed_texts(
        self, current: etcd_config.Settings, token: str, *, bootstrapped: bool
    ) -> dict[str, str]:
        """Return the texts by path, without a bootstrapped configuration that matches the plan."""
        files = files_of(self.boot, self.member, self.cluster, bootstrapped=bootstrapped, token=token)
        is_same = bootstrap.is_same(current, self._planned(token))
        return {file.path: file.text for file in files if not (is_same and file.path == self.config)}

    def _certificate_texts(self, store: PkiStore) -> dict[str, str]:
        """Return the certificates and keys to write, by path. Raises ProviderError if they are unusable."""
        if not self._has_certificates:
            return {}
        boot = self.boot
        member = self.member
        is_generated = boot.tls is Tls.GENERATED
        by_name = _generate(boot, member, store) if is_generated else provided.texts_of(boot.provided, member)
        texts = {f"{self._tls_dir}/{name}": text for name, text in by_name.items()}
        return {} if self.is_finalized() and self._has_newer_certificates(texts) else texts

    def _has_newer_certificates(self, planned: Mapping[str, str]) -> bool:
        """Return whether the host's certificates must stay, because `certs` may have replaced them."""
        texts = {path: text.encode() for path, text in planned.items()}
        if self.run(["ls", "--", *texts]).code:
            return False
        for path in (path for path in texts if not path.endswith(("-key.pem", "-ca.pem"))):
            installed = load(self.run(["cat", "--", path]).out)
            new = load(texts[path])
            if not installed or not new:
                return False
            if self.boot.tls is Tls.GENERATED:
                is_trusted = trust_anchor(installed, load(texts[path.removesuffix(".pem") + "-ca.pem"]))
                if not is_trusted or describe(installed[0]).needs_renewal(time.time()):
                    return False
            elif installed[0].not_valid_after_utc <= new[0].not_valid_after_utc:
                return False
        return True

    def is_finalized(self) -> bool:
        """Return whether the configuration file sets the cluster state to `existing`."""
        return bootstrap.is_bootstrapped(self._settings())

    def _planned(self, token: str) -> etcd_config.Settings:
        return etcd_config.host_settings(self.boot, self.member, self.cluster, bootstrapped=True, token=token)

    def token(self) -> str:
        """Return the cluster token from the configuration file; empty if the file does not exist."""
        return token_in(self._settings())

    def _settings(self) -> dict[str, Any]:
        """Return the settings from the configuration file; empty if the file does not exist."""
        return load_or_empty(self._text())

    def _text(self) -> str:
        """Return the contents of the configuration file; empty if the file does not exist."""
        result = self.run(["cat", "--", self.config])
        if result.code and "No such file" not in result.err:
            raise NodeError(
                f"{self.host.name}: {self.config} cannot be read: {sanitize(result.last_error, 120)}"
            )
        return "" if result.code else result.text

    # -- undo, using the install record -----------------------------------------------------------------

    def plan_undo_release(self) -> Operation:
        summary = f"point {self._link} to its previous target, or delete it"
        return self._undo(summary, UNDO_LINK, self._link, self._release_dir)

    def plan_undo_directories(self) -> Operation:
        summary = f"rename {self.data} with the suffix .undone and the time, or delete it if it is empty"
        undo = self._undo(summary, UNDO_DATA, self.data)

        def perform() -> StepResult | str:
            if any(self.record.has(f"{kind} {self.data}") for kind in ("data", "held")):
                # Stop the member first, so that its data is never moved while it runs, in any undo order.
                self.plan_undo_start().perform()
            return undo.perform()

        return replace(undo, perform=perform)

    def plan_undo_certificates(self) -> Operation:
        paths = [file.path for file in self._certificates]
        return self._undo(f"delete {self._tls_dir}/*.pem", UNDO_FILES, "", *paths)

    def plan_undo_files(self) -> Operation:
        paths = [file.path for file in self._files]
        return self._undo(f"delete {' and '.join(paths)}", UNDO_FILES, self._unit_file, *paths)

    def plan_undo_start(self) -> Operation:
        """Stop the member, but only if this bootstrap created its configuration file."""
        stop = self.plan_stop()
        skipped = f"{self.name}: this bootstrap started no member on this host"
        return replace(
            stop, perform=lambda: stop.perform() if self.record.has(f"file {self.config}") else skipped
        )

    def _undo(self, summary: str, text: Script, *args: str) -> Operation:
        return self._removal(summary, script(text, self._record, *args), "nothing was created")

    def _removal(self, summary: str, argv: Sequence[str], otherwise: str = "") -> Operation:
        """Return an operation whose result is the output of a command, or `otherwise` if there is none."""

        def perform() -> str:
            lines = HostCommand(self.host.shell, argv, bool(self.unit), REMOVAL_TIMEOUT).run().splitlines()
            return f"{self.name}: {', '.join(lines) or otherwise}"

        return self._operation(summary, perform, argv)

    # -- teardown --------------------------------------------------------------------------------------

    def require_own(self, token: str, *, data: bool = False) -> None:
        """Raise NodeError unless the configuration file on the host was written for this cluster.

        Args:
            token: the cluster token at planning time; empty if it was unknown.
            data: whether the data will be removed. If so, the configuration file must exist to prove that the
                data belongs to this cluster.
        """
        text = self._text()
        header = text.partition("\n")[0]
        if text and header != _header(self.member, self.cluster):
            raise NodeError(
                f"{self.host.name}: {self.config} was not written for {self.cluster}: {sanitize(header, 99)}",
                "nothing is removed: correct the profile, or remove the member manually",
            )
        if text and token and token_in(load_or_empty(text)) != token:
            raise NodeError(
                f"{self.host.name}: {self.cluster} was bootstrapped or restored since this was planned",
                "create a new plan",
                final=True,
            )
        if data and not text and (directory := self._directory_with_data()):
            raise NodeError(
                f"{self.host.name}: {directory} contains member data, but {self.config} is missing, "
                "so its cluster is unknown",
                "remove the directory manually if it is no longer needed",
            )

    def _directory_with_data(self) -> str:
        """Return the data directory or the WAL directory, if it holds data of a member."""
        if self.host.exists(f"{self.data}/member"):
            return self.data
        wal_dir = separate_wal_dir(self.boot, self.data)
        if wal_dir and checked(self.run(script(_FIND_WAL, wal_dir)), self.host.name).out:
            return wal_dir
        return ""

    def plan_stop(self) -> Operation:
        """Stop the member and disable its start at boot."""
        if self.unit:
            argv = script(_DISABLE, self.unit)
            return self._removal(f"disable and stop {self.unit}", argv, f"{self.unit} stopped and disabled")
        summary = f"send SIGTERM to the etcd process in {self.data}.pid"
        return self._operation(summary, lambda: self.host.service.stop(STOP_TIMEOUT))

    def plan_remove_data(self, *, delete: bool) -> Operation:
        return self._removal(*data_removal(self.data, separate_wal_dir(self.boot, self.data), delete=delete))

    def plan_remove_files(self) -> Operation:
        """Delete the unit, configuration and certificates that etcdtui wrote."""
        pid_file = "" if self.unit else f"{self.data}.pid"
        argv = script(_REMOVE_FILES, self._unit_file, self.config, self._tls_dir, self._record, pid_file)
        paths = ", ".join(file.path for file in self._files)
        summary = f"delete {paths} and {self._tls_dir}, if etcdtui wrote them"
        return self._removal(summary, argv, "no files written by etcdtui")


def command_runner_for(host: Host, boot: HostsBootstrap) -> Run:
    return host.shell.sudo if boot.runner is Runner.SYSTEMD else host.shell.run


def separate_wal_dir(boot: HostsBootstrap, data_dir: str) -> str:
    """Return the planned ``wal-dir``. Empty for a relative one: etcd's directory is not known here."""
    wal_dir = str(boot.settings.get("wal-dir", ""))
    return wal_dir if wal_dir.startswith("/") and is_separate(data_dir, wal_dir) else ""


def data_removal(path: str, wal_dir: str, *, delete: bool) -> tuple[str, list[str]]:
    """Return the summary and the command that archive a data directory by renaming it, or delete it."""
    if delete:
        summary, argv = f"delete {path}", script(_DELETE_DATA, path)
    else:
        summary, argv = f"rename {path} with the suffix .destroyed and the time", script(_MOVE_DATA, path)

    if not wal_dir:
        return summary, argv
    return f"{summary}, together with the WAL in {wal_dir}", with_wal(argv, path, wal_dir, Direction.OUT)


# -- certificates ------------------------------------------------------------------------------


def certificate_files(plan: HostsBootstrap, member: MemberPlan) -> tuple[HostFile, ...]:
    """Return a member's certificates, keys and CA files without their text, which is created later."""
    # Only root and the account that runs etcd may read a private key.
    modes = {"": 0o644, "-key": 0o640 if plan.runner is Runner.SYSTEMD else 0o600, "-ca": 0o644}
    return tuple(
        HostFile(f"{etcd_config.tls_dir(plan, member)}/{kind}{ending}.pem", "", mode, plan.run_as_user)
        for kind in ("server", "peer")
        for ending, mode in modes.items()
    )


def _generate(plan: HostsBootstrap, member: MemberPlan, store: PkiStore) -> dict[str, str]:
    # With SRV discovery, etcd requires the discovery domain in the certificates.
    domain = (plan.discovery.domain.rstrip("."),) if plan.discovery.by is Discovery.SRV else ()
    hosts = (member.dialed.strip("[]"), member.name, *domain, "localhost", "127.0.0.1", "::1")
    out: dict[str, str] = {}
    for kind in ("server", "peer"):
        pair = store.pair(f"{member.name}-{kind}", Names(member.name, hosts, server=True))
        out |= {f"{kind}.pem": pair.cert.decode(), f"{kind}-key.pem": pair.key.decode()}
        out[f"{kind}-ca.pem"] = store.ca().cert.decode()
    return out
