"""Changes each of etcd's settings in the source that defines it."""

from __future__ import annotations

from dataclasses import replace

from etcdtui.errors import NodeError
from etcdtui.model.settings.arguments import FORCE_NEW_CLUSTER, changed_flags, parse_flags
from etcdtui.model.settings.config_file import changed_file
from etcdtui.model.settings.environment import parse_environment_file, parse_variables
from etcdtui.model.settings.setting import Changes, variable_of
from etcdtui.providers.ssh.host.detect.detection import ServiceManager
from etcdtui.providers.ssh.host.detect.probe import stopped_manifest
from etcdtui.providers.ssh.host.detect.supervision import Action
from etcdtui.providers.ssh.host.files import Files
from etcdtui.providers.ssh.host.settings.file_edits import (
    changed_environment,
    changed_exec_start,
    changed_manifest,
    drop_in,
)
from etcdtui.providers.ssh.host.settings.sources import Source


def changed(source: Source, changes: Changes) -> dict[str, str]:
    """Return the new file contents, by path, that apply the changes. Empty for a plain process.

    Raises NodeError if a config file or manifest is invalid.
    """
    try:
        if source.config_file:
            return {source.config_file: changed_file(source.config_text, changes)}
        if source.manager is ServiceManager.STATIC_POD:
            return {stopped_manifest(source.manifest): changed_manifest(source.manifest_text, changes)}
    except ValueError as error:
        raise NodeError(
            f"{source.config_file or source.manifest}: {error}", "fix the file on the host"
        ) from None
    return _changed_unit(source, changes) if source.manager is ServiceManager.SYSTEMD else {}


def _changed_unit(source: Source, changes: Changes) -> dict[str, str]:
    """Change each setting where it is defined: etcd rejects a setting that is both flag and variable."""
    given = source.given or parse_flags(source.argv)
    flags = {name: value for name, value in changes.items() if name in given}
    if source.wrapped:
        _require_variables(source, flags)
        flags, given = {}, {}
    rest = {name: value for name, value in changes.items() if name not in given}
    out: dict[str, str] = {}
    if rest and source.files:
        holding = [path for path, text in source.files.items() if parse_environment_file(text)]
        path = (holding or list(source.files))[-1]
        for other in holding:
            held = parse_variables(parse_environment_file(source.files[other]))
            mine = rest if other == path else {k: v for k, v in rest.items() if k in held}
            out[other] = changed_environment(source.files[other], mine)
        out.setdefault(path, changed_environment(source.files[path], rest))
    elif rest and not source.environment and not source.wrapped:
        flags |= rest
    environment = dict(source.environment) if "\nEnvironment=" in source.own_drop_in else {}
    if rest and not source.files and (source.environment or source.wrapped):
        lines = "".join(f"{key}={value}\n" for key, value in source.environment.items())
        environment = parse_environment_file(changed_environment(lines, rest))
    if flags and (text := changed_exec_start(source.unit_text, flags)):
        # Prefer editing the unit file: a drop-in would override the administrator's later edits to it.
        out[source.unit_file], flags = text, {}
    argv = changed_flags(source.argv, flags) if flags or "\nExecStart=" in source.own_drop_in else None
    if argv is not None or environment:
        out[source.drop_in_path] = drop_in(argv, environment)
    return out


def _require_variables(source: Source, flags: Changes) -> None:
    """Raise NodeError if a flag that must change is hard-coded in a shell wrapper instead of a variable."""
    held = parse_variables(source.environment)
    for text in source.files.values():
        held |= parse_variables(parse_environment_file(text))
    for name, value in flags.items():
        if value != source.given[name] and held.get(name) != source.given[name]:
            raise NodeError(
                f"{source.unit}: --{name} is in the command line of {source.argv[0]}, "
                "which etcdtui does not edit",
                f"set {variable_of(name)} there instead, or change the flag manually",
            )


def command_of(source: Source, changes: Changes) -> list[str]:
    """Return a process's command line with the changes applied. Environment variables become flags."""
    given = parse_flags(source.argv)
    if source.config_file:
        return list(source.argv)
    from_variables = {k: v for k, v in source.settings.items() if k not in given and k not in changes}
    return changed_flags(source.argv, {**from_variables, **changes})


def change_settings(files: Files, before: Source, changes: Changes) -> None:
    """Change the settings of a stopped node for its next start. Raises NodeError or GuardRefused."""
    host = files.host
    host.require(Action.CONFIGURE)
    merged: dict[str, str | None] = {**host.etcd.settings, **changes}
    settings = {name: value for name, value in merged.items() if value is not None}
    if before.manager is ServiceManager.PROCESS and not before.config_file:
        if host.configured.command:
            raise NodeError(f"{host.name}: its command line is set in the profile", "change it there")
        argv = command_of(before, changes)
        # The ETCD_* variables are now flags, and etcd refuses to start if both are set.
        env = {key: value for key, value in host.etcd.env.items() if not key.startswith("ETCD_")}
        host.keep_command(argv, host.etcd.log_file, host.etcd.uid, env=env)
        host.forget(replace(host.etcd, argv=tuple(argv), settings=settings, env=env))
    else:
        if FORCE_NEW_CLUSTER in before.manifest_text:
            # A leftover of a manual recovery. The node gets new data, which the flag would split off.
            changes = {**changes, FORCE_NEW_CLUSTER: None}
        for path, text in changed(before, changes).items():
            files.write(path, text)
        if before.manager is ServiceManager.SYSTEMD:
            files.run(["systemctl", "daemon-reload"])
        # A restore changes these during an outage. They do not affect the detection of a static pod.
        if before.manifest_text and all(name.startswith("initial-cluster") for name in changes):
            host.note_settings(settings)
        else:
            host.refresh(host.etcd)
