"""Reads the units, config files and manifests from which a host's etcd gets its settings."""

import posixpath
from dataclasses import replace

from etcdtui.model.settings.arguments import parse_flags
from etcdtui.model.settings.environment import parse_environment_file
from etcdtui.providers.ssh.host.detect.probe import ProbeResult
from etcdtui.providers.ssh.host.files import Files
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.service.managers import manager_of, manager_type
from etcdtui.providers.ssh.host.settings.source import SettingsSource


def read(host: Host, probe: ProbeResult | None = None) -> SettingsSource:
    """Read the sources of etcd's settings on a host. `probe` is a full probe that was just made.

    Raises ProviderError, or NodeError if none are detected.
    """
    probe = probe or host.probe(full=True)
    detected = host.etcd
    source = manager_of(host).read_source(probe)
    binary = source.program or (detected.program if detected.is_plain else "".join(detected.argv[:1]))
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


def owner(files: Files, source: SettingsSource) -> str:
    """See `Manager.data_owner`. The source may belong to another host."""
    return manager_type(source.manager)(files.host).data_owner(source)
