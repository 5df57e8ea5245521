"""Describes the command of a found member, and saves it in the profile."""

from etcdtui.config import writer
from etcdtui.config.remote import SshProfile
from etcdtui.errors import UsageError
from etcdtui.providers.operation import Operation
from etcdtui.providers.parts.hosts import Proposal
from etcdtui.providers.ssh.connection.hop import parse_host
from etcdtui.providers.ssh.host.host import Host
from etcdtui.suggestions import Command


def proposal_of(host: Host, profile: SshProfile) -> Proposal | None:
    """See `HostAccess.proposal`."""
    etcd = host.etcd
    if (found := etcd.found) is None or not etcd.argv:
        return None
    entry = {_entry_name(host, profile): _keys(host)}
    account = {host.shell.uid: "", 0: "root"}.get(etcd.uid, f"UID {etcd.uid}")
    return Proposal(etcd.argv, found.source, found.warnings, account, entry)


def plan_save_command(host: Host, profile: SshProfile) -> Operation:
    """Raises UsageError or ConfigError."""
    if (file := profile.config_file) is None:
        raise UsageError(
            "this cluster has no profile", "start it, then save one", command=Command("adopt", ("NAME",))
        )
    writer.check_writable(file)

    def edit() -> writer.Written:
        entry = ("host_settings", _entry_name(host, profile))
        return writer.with_values(
            file, profile.name, {(*entry, key): value for key, value in _keys(host).items()}
        )[0]

    def save() -> str:
        writer.save(edit())
        return f"saved the command of {host.name} in {file}"

    edit()
    return Operation(f"{file}: set `command` in host_settings.{_entry_name(host, profile)}", save)


def _entry_name(host: Host, profile: SshProfile) -> str:
    """Return the host's key in `host_settings`: its existing key, or else its name."""
    listed = (text for text in profile.hosts if parse_host(text).host == host.given_name)
    names = (*listed, host.given_name, host.address)
    return next((name for name in names if name in profile.host_settings), host.given_name)


def _keys(host: Host) -> dict[str, object]:
    """A host's entry replaces all of the profile's keys for the service, so it repeats the PID file."""
    etcd = host.etcd
    keys: dict[str, object] = {"command": list(etcd.argv), "command_uid": etcd.uid}
    files = {"log_file": etcd.log_file, "pid_file": etcd.pid_file}
    return keys | {key: path for key, path in files.items() if path}
