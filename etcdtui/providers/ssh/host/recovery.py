"""Turns a host's etcd data into the data of a new single-member cluster."""

from __future__ import annotations

from dataclasses import replace

from etcdtui.errors import NodeError
from etcdtui.model.text import sanitize
from etcdtui.providers import sole_member
from etcdtui.providers.data_dir import ShellFiles, inspect_survivor
from etcdtui.providers.node_config import settings_or_unknown
from etcdtui.providers.sole_member import RecoveryTools, SoleMember
from etcdtui.providers.ssh.host.detect import ServiceManager
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.node_config import read_config
from etcdtui.providers.ssh.host.settings import change_settings, read
from etcdtui.providers.ssh.host.tools import FIND_TOOL, tool_arguments

DEFAULT_TOKEN = "etcd-cluster"  # noqa: S105  # etcd's default --initial-cluster-token
_FIND_TOOLS_SCRIPT = (
    FIND_TOOL
    + r"""
data=$3 started=$4
# etcd runs as the owner of the data. If that is root, refuse a binary that others can replace, unless systemd
# starts it anyway. For a static pod, the same path on the host is not the binary in the container.
if [ "$started" = 1 ] || [ "$(stat -c %u -- "$data/member")" != 0 ] || trusted "$program"; then
    echo "etcd $program"
fi
echo "version $(version "$program")"
[ -z "$tool" ] || echo "tool $tool"
[ -z "$why" ] || echo "why $why"
need=$(du -sk -- "$data/member" | cut -f1) free=$(df -Pk -- "$data" | awk 'NR == 2 { print $4 }')
echo "copies $(((free - 10240) / (need + need / 10 + 1)))"
"""
)


def check(host: EtcdHost, archive_id: str) -> SoleMember:
    """Return the recovery method that `copy_archived` will use.

    Raises NodeError if there is no data or the recovery could lose writes.
    """
    host.probe(full=True)
    host.service.command("stop")  # raises NodeError if the service manager is unknown
    return _choose(host, host.data_dir.path(), archive_id)[0]


def _choose(host: EtcdHost, path: str, archive_id: str) -> tuple[SoleMember, RecoveryTools]:
    data = inspect_survivor(host.name, ShellFiles(path, lambda argv: host.files.run(argv).out))
    if data.empty:
        raise NodeError(f"{host.name}: {path} holds no data", "choose another node")
    means = find_tools(host, path)
    token = read(host).settings.get("initial-cluster-token") or DEFAULT_TOKEN
    new = f"recovered-{archive_id}"
    return sole_member.choose(host.name, host.member_name, data, token, new, means), means


def find_tools(host: EtcdHost, path: str) -> RecoveryTools:
    """Return the binaries that the owner of a data directory can run. Raises NodeError without etcd."""
    started = str(int(host.etcd.manager is ServiceManager.SYSTEMD))
    output = host.files.run(["sh", "-c", _FIND_TOOLS_SCRIPT, "sh", *tool_arguments(host), path, started]).text
    fields = dict(line.split(" ", 1) for line in output.splitlines() if " " in line)
    tool, reason = fields.get("tool", ""), sanitize(fields.get("why", ""), 300)
    if "etcd" not in fields or not fields["version"]:
        raise NodeError(
            f"{host.name}: no etcd binary is available to replay the WAL{reason and f': {reason}'}",
            "install the member's etcd version on the host, or restore a snapshot instead",
        )
    return RecoveryTools(fields["etcd"], fields["version"], tool, int(fields["copies"]), reason)


def describe_copy(host: EtcdHost, archive_id: str, sole: SoleMember) -> str:
    path = host.data_dir.path()
    return host.shell.describe(sole_member.describe(path, f"{path}.shelf-{archive_id}", sole))


def copy_archived(host: EtcdHost, archive_id: str, *, keep: bool, bump: int) -> str:
    """Copy the archived data back as the data of a single-member cluster; see `HasOfflineTools`."""
    host.require_stopped("copied")
    path = host.data_dir.path()
    if not host.data_dir.holds_member():
        archived = host.data_dir.archive_path(f"shelf-{archive_id}")
        method, means = _choose(host, archived, archive_id)
        means = replace(means, settings=settings_or_unknown(lambda: read_config(host)))
        before = read(host)
        if method.token != (before.settings.get("initial-cluster-token") or DEFAULT_TOKEN):
            change_settings(host.files, before, {"initial-cluster-token": method.token})
        method = replace(method, undoable=keep)
        arguments = sole_member.arguments(path, archived, method, means, host.member_name, bump)
        result = host.files.call(["sh", "-c", sole_member.SCRIPT, "sh", *arguments], timeout=method.timeout)
        if result.code:
            raise sole_member.failure(host.name, result.err.splitlines())
    return f"{host.name}: {path} now holds the data of a single-member cluster"
