"""Reads the units, config files and manifests from which a host's etcd gets its settings."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace

from etcdtui.errors import NodeError
from etcdtui.model.settings.arguments import parse_flags
from etcdtui.model.settings.environment import parse_environment_file
from etcdtui.providers.ssh.host.detect.detection import ServiceManager
from etcdtui.providers.ssh.host.detect.probe import ProbeResult, stopped_manifest
from etcdtui.providers.ssh.host.detect.unit import environment_files, start_of, unit_variables
from etcdtui.providers.ssh.host.files import Files
from etcdtui.providers.ssh.host.host import Host

_HAS_EXEC_START = re.compile(r"^[ \t]*ExecStart[ \t]*=", re.MULTILINE)
ADMIN_UNIT_DIR = "/etc/systemd/system"
"""Directory of the administrator's systemd units, which override packaged units."""


@dataclass(frozen=True, slots=True)
class Source:
    """The files and command line from which a host's etcd gets its settings."""

    manager: ServiceManager
    argv: tuple[str, ...] = ()
    """The command line of the unit, process or container, exactly as written."""
    program: str = ""
    """The etcd binary that the command line starts."""
    given: Mapping[str, str] = field(default_factory=dict)
    """The flags that etcd receives, after variables and shell wrappers are resolved."""
    wrapped: bool = False
    """Whether a shell or another wrapper starts etcd. We never edit the flags inside a wrapper."""
    settings: Mapping[str, str] = field(default_factory=dict)
    unit: str = ""
    unit_file: str = ""
    """Path of the administrator's unit file if it defines the command line, otherwise empty."""
    unit_text: str = ""
    own_drop_in: str = ""
    """Contents of etcdtui's own drop-in file."""
    environment: Mapping[str, str] = field(default_factory=dict)
    """The ``ETCD_*`` variables in the unit's ``Environment``."""
    files: Mapping[str, str] = field(default_factory=dict)
    """Contents of the unit's environment files by path, in load order. A missing file is empty."""
    config_file: str = ""
    """Path from ``--config-file``. If it is set, etcd ignores all flags and variables."""
    config_text: str = ""
    manifest: str = ""
    manifest_text: str = ""
    user: str = ""
    enabled: bool = False

    @property
    def drop_in_path(self) -> str:
        return f"{ADMIN_UNIT_DIR}/{self.unit}.d/etcdtui.conf"


def read(host: Host, probe: ProbeResult | None = None) -> Source:
    """Read the sources of etcd's settings on a host. `probe` is a full probe that was just made.

    Raises ProviderError, or NodeError if none are detected.
    """
    probe, detected = probe or host.probe(full=True), host.etcd
    if detected.manager is ServiceManager.SYSTEMD:
        source = _of_unit(host, probe)
    elif detected.manager is ServiceManager.STATIC_POD:
        aside = stopped_manifest(detected.manifest)
        text = host.text(detected.manifest if probe.manifest == "present" else aside)
        source = Source(detected.manager, detected.argv, manifest=detected.manifest, manifest_text=text)
    elif detected.manager is ServiceManager.PROCESS or detected.manager is ServiceManager.SUPERVISED:
        source = Source(detected.manager, detected.argv)
    else:
        raise NodeError(f"{host.name}: cannot determine how etcd is started: {detected.why}")
    binary = source.program or (detected.argv[0] if detected.argv else "")
    given = source.given or parse_flags(detected.argv)
    source = replace(source, settings=dict(detected.settings), program=binary, given=given)
    env: dict[str, str] = dict(source.environment) or dict(detected.env)
    for text in source.files.values():
        env |= parse_environment_file(text)
    path = given.get("config-file") or env.get("ETCD_CONFIG_FILE", "")
    if not path:
        return source
    path = detected.file_on_host(posixpath.join(detected.cwd or "/", path))
    return replace(source, config_file=path, config_text=host.text(path))


def _of_unit(host: Host, probe: ProbeResult) -> Source:
    unit, start = probe.unit, start_of(probe.unit, host.text)
    variables = {key: value for key, value in unit_variables(unit).items() if key.startswith("ETCD_")}
    source = Source(
        ServiceManager.SYSTEMD,
        start.written,
        program=start.program,
        given=parse_flags(start.argv),
        wrapped=start.wrapped,
        unit=host.etcd.unit,
        environment=variables,
        files={path: host.text(path) for path in environment_files(unit)},
        user=unit.get("User", ""),
        enabled=unit.get("UnitFileState") == "enabled",
    )
    paths = {source.drop_in_path, *unit.get("DropInPaths", "").split()}
    drop_ins = {path: host.text(path) for path in paths}
    file = f"{ADMIN_UNIT_DIR}/{source.unit}"
    # Edit the unit file only if it is not a shared template and no drop-in overrides its ExecStart.
    if unit.get("FragmentPath") == file and not any(map(_HAS_EXEC_START.search, drop_ins.values())):
        source = replace(source, unit_file=file, unit_text=host.text(file))
    return replace(source, own_drop_in=drop_ins[source.drop_in_path])


def owner(files: Files, source: Source) -> str:
    """Return the data directory's owner as a chown argument. Empty to keep the user who creates it."""
    if source.manager is ServiceManager.SYSTEMD and source.user:
        return source.user
    return str(files.host.etcd.uid) if files.need_root and source.manager is ServiceManager.PROCESS else ""
