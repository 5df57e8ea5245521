"""Boots a snapshot with a host's etcd; see `etcdtui.providers.offline.boot`."""

from collections.abc import Iterable, Sequence
from contextlib import closing
from functools import partial

from etcdtui.errors import NodeError
from etcdtui.providers.offline.boot import BootSite
from etcdtui.providers.offline.sole_member import AS_OWNER
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.connection.commands.shell import SAFELY, TIMEOUT
from etcdtui.providers.ssh.host.detect.tools import find_tools
from etcdtui.providers.ssh.host.etcd_host import EtcdHost

# Root runs it as the owner of the member's data.
_AS_MEMBER = Script(
    SAFELY,
    AS_OWNER,
    """
data=${1:?} ctl=${2:?} as=''; shift 2
[ ! -e "$ctl" ] || trusted "$ctl" || { echo "unable other accounts can replace $ctl"; exit 1; }
[ "$me" != 0 ] || as_owner "$data/member" || exit
cd / && exec $as env -i "PATH=$PATH" "$@" 2>/dev/null
""",
    needs="env",
)


def boot_site(host: EtcdHost) -> BootSite:
    """Raises ProviderError if the host has no etcd and restore tool that can be run safely."""
    data_dir = host.data_dir.data_files().path
    tools = find_tools(host.files, data_dir)
    if not tools.tool:
        raise NodeError(f"{host.name}: {tools.why or 'it has no etcdutl or etcdctl that restores snapshots'}")
    site = BootSite(host.name, tools.version, tools.etcd, tools.tool, "/var/tmp", lambda *_: [])  # noqa: S108
    return site._replace(run=partial(_run, host, script(_AS_MEMBER, data_dir, site.etcdctl)))


def _run(
    host: EtcdHost, prefix: Sequence[str], argv: Sequence[str], stdin: Iterable[bytes], timeout: float
) -> list[str]:
    with closing(host.shell.start([*prefix, *argv])) as command:
        lines = command.lines("ready", 3 * TIMEOUT)
        if "ready" not in lines:
            return lines
        for block in stdin:
            if not command.send(block):
                raise NodeError(
                    f"{host.name}: the snapshot could not be sent", "check its disk and connection"
                )
        # The output ends when the script has removed its directory.
        return command.lines("\0", timeout)
