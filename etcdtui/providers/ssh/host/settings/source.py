"""The files and the command line that define a host's etcd, as a value."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from etcdtui.model.settings.arguments import changed_flags, parse_flags
from etcdtui.model.settings.secret_values import is_secret
from etcdtui.model.settings.setting import Changes
from etcdtui.providers.ssh.host.detect.detection import ServiceManager

COMMAND_LINE = "command line"
"""Takes the place of a path for a process that was started manually."""
ADMIN_UNIT_DIR = "/etc/systemd/system"
"""Directory of the administrator's systemd units, which override packaged units."""


@dataclass(frozen=True, slots=True)
class SettingsSource:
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


def command_of(source: SettingsSource, changes: Changes) -> list[str]:
    """Return a process's command line with the changes applied. Variables become flags, unless secret."""
    given = parse_flags(source.argv)
    if source.config_file:
        return list(source.argv)
    from_variables = {
        name: value
        for name, value in source.settings.items()
        if name not in given and name not in changes and not is_secret(name, value)
    }
    return changed_flags(source.argv, {**from_variables, **changes})
