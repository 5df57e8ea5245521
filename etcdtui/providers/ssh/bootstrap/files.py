"""The configuration, unit, certificates and account that a bootstrap creates on a member's host."""

from __future__ import annotations

import shlex
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path, PurePosixPath
from typing import Any

from etcdtui.config.remote import SshHost
from etcdtui.errors import NodeError
from etcdtui.model.bootstrap import Discovery, HostsBootstrap, MemberPlan, Runner, Source, Tls
from etcdtui.model.membership import initial_cluster_flag
from etcdtui.model.settings import etcd_config
from etcdtui.model.settings.config_file import load_or_empty
from etcdtui.model.text import sanitize
from etcdtui.providers import bootstrap
from etcdtui.providers.base import STOP_TIMEOUT
from etcdtui.providers.certs import provided
from etcdtui.providers.certs.issue import Names
from etcdtui.providers.certs.parse import describe, load, trust_anchor
from etcdtui.providers.certs.store import PkiStore
from etcdtui.providers.ssh.connection.shell import checked
from etcdtui.providers.ssh.host.detect import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.files import InstallRecord, Run
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.new_host_files import UNIT
from etcdtui.providers.ssh.host.releases import link_of, target_of
from etcdtui.providers.ssh.host.settings import ADMIN_UNIT_DIR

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
    if plan.release.source is Source.INSTALLED:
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


def paths_of(plan: HostsBootstrap, member: MemberPlan) -> list[str]:
    return [file.path for file in files_of(plan, member, "", bootstrapped=False)]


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
    own = _writable_dir(etcd_config.data_dir(plan, member))
    home = "false" if own.startswith(("/home/", "/root/", "/run/user/")) else "true"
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
        f"ReadWritePaths={own}",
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


_DIRECTORIES = r"""
set -e
account=$1 data=$2 config=$3 own=$4
if [ "$own" = yes ] && ! id -u "$account" >/dev/null 2>&1; then
    useradd --system --user-group --no-create-home --home-dir "$data" --shell /usr/sbin/nologin "$account"
    echo "made account $account"
fi
# Create the data directory here, because the etcd account may not write to its parent.
if [ ! -d "$data" ]; then
    folders "$(dirname "$data")"
    note data "$data"
    mkdir -p "$data"
    echo "made $data"
elif ! noted data "$data" && [ -z "$(ls -A "$data" | head -n 1)" ]; then
    note held "$data"
fi
chmod 700 "$data"
[ "$own" = no ] || chown "$account:" "$data"
if [ ! -d "$config" ]; then folders "$config"; echo "made $config"; fi
"""
_MOVE_DATA = r"""
[ -e "$1" ] || { echo "no data there"; exit 0; }
to=$1.destroyed.$(date -u +%Y%m%dT%H%M%SZ)
mv -T -- "$1" "$to" && echo "data moved to $to"
"""
_DELETE_DATA = r"""
[ -e "$1" ] || { echo "no data there"; exit 0; }
rm -rf -- "$1" && echo "deleted $1"
"""
# Removes only files that contain the "written by etcdtui" header.
_REMOVE_FILES = r"""
unit=$1 config=$2 tls=$3 record=$4 pid=$5
for file in "$unit" "$config"; do
    if [ -n "$file" ] && grep -q 'ritten by etcdtui' "$file" 2>/dev/null; then
        rm -f -- "$file" && echo "removed $file"
        [ "$file" = "$config" ] && [ -d "$tls" ] && rm -rf -- "$tls" && echo "removed $tls"
        rmdir -- "$(dirname "$tls")" 2>/dev/null
    fi
    # Also delete the backup copies that later changes made.
    for was in "$file".before-*; do
        grep -q 'ritten by etcdtui' "$was" 2>/dev/null && rm -f -- "$was" && echo "removed $was"
    done
done
rm -f -- "$record"
[ -z "$pid" ] || rm -f -- "$pid"
[ -z "$unit" ] || systemctl daemon-reload
:
"""
# systemd 219 (CentOS 7) does not support `disable --now`.
_DISABLE = """
systemctl cat "$1" >/dev/null 2>&1 || exit 0
systemctl disable --quiet "$1" && systemctl stop "$1"
"""
_COMMAND_EXISTS = 'command -v -- "$1" >/dev/null'
UNIT_STOP_TIMEOUT = 120.0
DELETE_TIMEOUT = 300.0
"""Long enough to delete an 8 GiB database and its WAL on a slow disk."""


class MemberInstall:
    """Installs a planned member on its host, and removes it again.

    All methods are idempotent. They raise a ProviderError that names the host.
    """

    def __init__(
        self, host: EtcdHost, boot: HostsBootstrap, member: MemberPlan, cluster: str, token: str = ""
    ) -> None:
        self.host, self.boot, self.member, self.cluster = host, boot, member, cluster
        self._token = token
        self.data = etcd_config.data_dir(boot, member)
        self.config = etcd_config.config_file(boot, member)
        self.unit = unit_name(boot, member) if boot.runner is Runner.SYSTEMD else ""
        self.run = command_runner_for(host, boot)
        path = f"{boot.config_dir.rstrip('/')}/{member.name}.unfinished"
        self.record = InstallRecord(host, path, self.run)
        self._unrecorded = InstallRecord(host, "", self.run)

    # -- create --------------------------------------------------------------------------------------

    def install_release(self, tarball: tuple[Path, str] | None, report: Callable[[str], None]) -> str:
        boot = self.boot
        places = target_of(boot), link_of(boot)
        return self.host.releases.install(boot.release, *places, tarball, self.record, report)

    def create_directories(self) -> str:
        args = [self.boot.run_as_user, self.data, self.boot.config_dir, "yes" if self.unit else "no"]
        changes = self.record.script(_DIRECTORIES, *args).splitlines()
        return f"{self.host.name}: {', '.join(changes) or 'up to date'}"

    def install_certificates(self, store: PkiStore) -> str:
        files = certificates(self.boot, self.member, store)
        is_renewed = self.is_finalized() and self._has_newer_certificates(files)
        count = 0 if is_renewed else sum([self._write(file, self.record) for file in files])
        folder = etcd_config.tls_dir(self.boot, self.member)
        result = f"wrote {count} files into {folder}" if count else "up to date"
        return f"{self.host.name}: {result}"

    def _has_newer_certificates(self, planned: Sequence[HostFile]) -> bool:
        """Return whether the host's certificates must stay, because `certs` may have replaced them."""
        texts = {file.path: file.text.encode() for file in planned}
        if self.run(["ls", "--", *texts]).code:
            return False
        for path in (path for path in texts if not path.endswith(("-key.pem", "-ca.pem"))):
            own, new = load(self.run(["cat", "--", path]).out), load(texts[path])
            if not own or not new:
                return False
            if self.boot.tls is Tls.GENERATED:
                is_trusted = trust_anchor(own, load(texts[path.removesuffix(".pem") + "-ca.pem"]))
                if not is_trusted or describe(own[0]).needs_renewal(time.time()):
                    return False
            elif own[0].not_valid_after_utc <= new[0].not_valid_after_utc:
                return False
        return True

    def install_files(self) -> str:
        """Write the configuration file and the unit. A cluster state of `existing` is preserved."""
        current = self._settings()
        exists = bootstrap.is_bootstrapped(current)
        token = self._token or token_in(current)
        config, *units = files_of(self.boot, self.member, self.cluster, bootstrapped=exists, token=token)
        wrote = []
        if not bootstrap.is_same(current, self._planned(token)) and self._write(
            config, self._unrecorded if exists else self.record
        ):
            wrote.append(f"{config.path}{' for the next start of its member' if exists else ''}")
        wrote += [unit.path for unit in units if self._write(unit, self.record)]
        self._enable()
        # Probe again: the settings detected before the configuration existed are outdated.
        self.host.probe(BOOTSTRAP_PROBE_TIMEOUT, full=True)
        return f"{self.host.name}: " + (f"wrote {', '.join(wrote)}" if wrote else "up to date")

    def is_finalized(self) -> bool:
        """Return whether the configuration file sets the cluster state to `existing`."""
        return bootstrap.is_bootstrapped(self._settings())

    def finalize(self) -> str:
        """Set the cluster state to `existing` in the configuration.

        The bootstrap cannot be undone after this.
        """
        current = self._settings()
        token = token_in(current)
        config = files_of(self.boot, self.member, self.cluster, bootstrapped=True, token=token)[0]
        written = not bootstrap.is_same(current, self._planned(token)) and self._write(
            config, self._unrecorded
        )
        self.record.close()
        return f"{self.host.name}: {config.path} " + (
            "has the cluster state `existing`" if written else "is up to date"
        )

    def join(
        self, initial_cluster: Mapping[str, str], store: PkiStore, tarball: tuple[Path, str] | None
    ) -> str:
        """Install everything that a new member needs on its host to join the cluster.

        Args:
            initial_cluster: comma-separated peer URLs by member name, including the new member.
            tarball: see `install_release`.
        """
        host, boot = self.host, self.boot
        if boot.release.source is Source.INSTALLED:
            etcd = etcd_binary_path(boot)
            if self.run(["sh", "-c", _COMMAND_EXISTS, "sh", etcd]).code:
                raise NodeError(f"{host.name}: {etcd} was not found", "install it as on the other hosts")
        else:
            places = target_of(boot), link_of(boot)
            host.releases.install(boot.release, *places, tarball, self._unrecorded, lambda _: None)
        self.create_directories()
        if boot.tls in (Tls.GENERATED, Tls.PROVIDED):
            self.install_certificates(store)
        settings = {**self._planned(self._token), "initial-cluster": initial_cluster_flag(initial_cluster)}
        config, *units = files_of(boot, self.member, self.cluster, bootstrapped=True)
        config = replace(config, text=with_header(self.member, self.cluster, settings))
        for file in (config, *units):
            self._write(file, self._unrecorded)
        if self.unit:
            self._enable()
            host.forget(DetectedService(manager=ServiceManager.SYSTEMD, unit=self.unit))
        else:
            service = host_profile(boot, self.member)
            host.keep_command(service.command, service.log_file, host.shell.uid)
            host.forget()
        # No install record is needed: decommissioning the host undoes a join.
        self.record.close()
        host.probe(full=True)
        return f"{host.name}: set up like the other members, to join as {self.member.name}"

    def _write(self, file: HostFile, record: InstallRecord) -> bool:
        owner = f"root:{file.group}" if self.unit else ""
        return record.write(file.path, file.text, file.mode, owner)

    def _enable(self) -> None:
        if self.unit:
            checked(self.run(["systemctl", "daemon-reload"], timeout=60), self.host.name)
            checked(self.run(["systemctl", "enable", "--quiet", self.unit], timeout=60), self.host.name)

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

    def undo_release(self) -> str:
        """Point the `current` symlink back to the previous version."""
        return self.record.undo_link(link_of(self.boot), target_of(self.boot))

    def undo_directories(self) -> str:
        """Archive the data, or delete an empty directory."""
        if any(self.record.has(f"{kind} {self.data}") for kind in ("data", "held")):
            # Stop the member first, so that its data is never moved while it runs, in any undo order.
            self.undo_start()
        return self.record.undo_data(self.data)

    def undo_certificates(self) -> str:
        return self.record.undo_files("", certificate_paths(self.boot, self.member))

    def undo_files(self) -> str:
        """Delete the configuration file and the unit."""
        unit = f"{ADMIN_UNIT_DIR}/{self.unit}" if self.unit else ""
        return self.record.undo_files(unit, paths_of(self.boot, self.member))

    def undo_start(self) -> str:
        """Stop the member, but only if this bootstrap created its configuration file."""
        if not self.record.has(f"file {self.config}"):
            return f"{self.host.name}: this bootstrap started no member on this host"
        return self.stop()

    # -- teardown --------------------------------------------------------------------------------------

    def require_own(self, token: str, *, data: bool = False) -> str:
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
            )
        if data and not text and not self.run(["test", "-e", f"{self.data}/member"]).code:
            raise NodeError(
                f"{self.host.name}: {self.data} contains member data, but {self.config} is missing, "
                "so its cluster is unknown",
                "remove the directory manually if it is no longer needed",
            )
        return self.host.name

    def stop(self) -> str:
        """Stop the member and disable its start at boot."""
        if not self.unit:
            return self.host.service.stop(STOP_TIMEOUT)
        checked(self.run(["sh", "-c", _DISABLE, "sh", self.unit], timeout=UNIT_STOP_TIMEOUT), self.host.name)
        return f"{self.host.name}: {self.unit} stopped and disabled"

    def remove_data(self, *, delete: bool) -> str:
        """Archive the data directory, or delete it."""
        return remove_data(self.host, self.data, self.run, delete=delete)

    def remove_files(self) -> str:
        """Delete the unit, configuration and certificates that etcdtui wrote."""
        args = [
            f"{ADMIN_UNIT_DIR}/{self.unit}" if self.unit else "",
            self.config,
            etcd_config.tls_dir(self.boot, self.member),
            self.record.path,
            "" if self.unit else f"{self.data}.pid",
        ]
        result = checked(self.run(["sh", "-c", _REMOVE_FILES, "sh", *args], timeout=60), self.host.name)
        return f"{self.host.name}: {', '.join(result.text.splitlines()) or 'no files written by etcdtui'}"


def command_runner_for(host: Host, boot: HostsBootstrap) -> Run:
    return host.shell.sudo if boot.runner is Runner.SYSTEMD else host.shell.run


def remove_data(host: Host, path: str, run: Run, *, delete: bool) -> str:
    """Archive a data directory by renaming it, or delete it. Raises NodeError."""
    script = _DELETE_DATA if delete else _MOVE_DATA
    result = checked(run(["sh", "-c", script, "sh", path], timeout=DELETE_TIMEOUT), host.name)
    return f"{host.name}: {result.text.strip()}"


# -- certificates ------------------------------------------------------------------------------


def certificates(plan: HostsBootstrap, member: MemberPlan, store: PkiStore) -> tuple[HostFile, ...]:
    """Return a member's certificates and keys, either generated or provided by the operator.

    Raises ProviderError if a provided file cannot be read or the CA cannot be used.
    """
    contents = (
        _generate(plan, member, store)
        if plan.tls is Tls.GENERATED
        else provided.texts_of(plan.provided, member)
    )
    folder, key = etcd_config.tls_dir(plan, member), key_mode(plan)
    return tuple(
        HostFile(f"{folder}/{name}", text, key if name.endswith("-key.pem") else 0o644, plan.run_as_user)
        for name, text in contents.items()
    )


def key_mode(plan: HostsBootstrap) -> int:
    """Return the file mode of private keys: readable only by root and the account that runs etcd."""
    return 0o640 if plan.runner is Runner.SYSTEMD else 0o600


def certificate_paths(plan: HostsBootstrap, member: MemberPlan) -> tuple[str, ...]:
    names = [f"{kind}{end}.pem" for kind in ("server", "peer") for end in ("", "-key", "-ca")]
    return tuple(f"{etcd_config.tls_dir(plan, member)}/{name}" for name in names)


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
