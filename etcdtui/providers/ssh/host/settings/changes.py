"""Changes each of etcd's settings in the source that defines it."""

from dataclasses import replace

from etcdtui.errors import NodeError
from etcdtui.model.settings.arguments import FORCE_NEW_CLUSTER
from etcdtui.model.settings.config_file import changed_file
from etcdtui.model.settings.secret_values import is_secret
from etcdtui.model.settings.setting import Changes, flag_name
from etcdtui.providers.ssh.host.detect.supervision import HostAction
from etcdtui.providers.ssh.host.files import Files
from etcdtui.providers.ssh.host.service.managers import manager_type
from etcdtui.providers.ssh.host.settings.source import SettingsSource, command_of


def changed(source: SettingsSource, changes: Changes) -> dict[str, str]:
    """Return the new file contents, by path, that apply the changes. Empty for a plain process.

    Raises NodeError if a config file or manifest is invalid.
    """
    if not source.config_file:
        return manager_type(source.manager).changed_files(source, changes)
    try:
        return {source.config_file: changed_file(source.config_text, changes)}
    except ValueError as error:
        raise NodeError(f"{source.config_file}: {error}", "fix the file on the host") from None


def change_settings(
    files: Files, before: SettingsSource, changes: Changes, *, is_restore: bool = False
) -> None:
    """Change the settings of a stopped node for its next start. Raises NodeError or CannotPlan."""
    host = files.host
    host.require(HostAction.CONFIGURE)
    merged: dict[str, str | None] = {**host.etcd.settings, **changes}
    settings = {name: value for name, value in merged.items() if value is not None}
    manager = manager_type(before.manager)(host)
    if manager.keeps_command and not before.config_file:
        if host.configured.command:
            raise NodeError(f"{host.name}: its command line is set in the profile", "change it there")
        argv = command_of(before, changes)
        # The other ETCD_* variables are now flags, and etcd refuses to start if both are set.
        env = {
            key: value
            for key, value in host.etcd.env.items()
            if not key.startswith("ETCD_") or (is_secret(key, value) and flag_name(key) not in changes)
        }
        host.keep_command(argv, host.etcd.log_file, host.etcd.uid, env=env)
        host.forget(replace(host.etcd, argv=tuple(argv), settings=settings, env=env))
    else:
        if FORCE_NEW_CLUSTER in before.manifest_text:
            # A leftover of a manual recovery. The node gets new data, which the flag would split off.
            changes = {**changes, FORCE_NEW_CLUSTER: None}
        for path, text in changed(before, changes).items():
            files.write(path, text)
        manager.reload()
        # A restore changes these during an outage. They do not affect the detection of a static pod,
        # and the start that follows a restore detects any service again.
        if (is_restore or before.manifest_text) and all(
            name.startswith("initial-cluster") for name in changes
        ):
            host.note_settings(settings)
        else:
            host.refresh(host.etcd)
