"""Runs a host's etcd on a scratch data directory; see `etcdtui.etcd.salvage.scratch`."""

import secrets
from collections.abc import Sequence
from functools import partial
from pathlib import Path

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError
from etcdtui.etcd.salvage.scratch import ScratchEtcd
from etcdtui.providers.offline.data_dir import ShellFiles, download
from etcdtui.providers.offline.sole_member import AS_OWNER, TIMEOUT
from etcdtui.providers.script import Script, script
from etcdtui.providers.ssh.host.detect.tools import find_tools
from etcdtui.providers.ssh.host.etcd_host import EtcdHost
from etcdtui.providers.ssh.host.files import sha256
from etcdtui.providers.ssh.host.host import RECORDS

# etcd runs as the owner of the member's data, who may not have access to the login account's home.
_SCRIPT = Script(
    AS_OWNER,
    """
set -e
uploads=${1:?} work=${2:?} like=${3:?}/member etcd=$4; shift 4
as_owner "$like"
mkdir -m 700 -- "$work"; cd -- "$work"; mkdir -p member/snap member/wal
mv -- "$uploads"/*.wal member/wal/; mv -- "$uploads"/* member/snap/
ln -s -- "$etcd" alone
own_like "$like" "$work"
$as env -i ./alone "$@" 2>&1 </dev/null | tail -n 200 | cut -c 1-2000
""",
    needs="cut env ln mkdir mv tail",
)


def on_host(host: EtcdHost) -> ScratchEtcd:
    """Return the host's own etcd. Raises NodeError if it has none that can be run safely."""
    data_dir = host.data_dir.data_files().path
    tools = find_tools(host.files, data_dir)
    return ScratchEtcd(tools.version, partial(_run, host, data_dir, tools.etcd))


def _run(host: EtcdHost, data_dir: str, etcd: str, directory: Path, flags: Sequence[str]) -> str:
    files = host.files
    name = f"etcdtui-replay-{secrets.token_hex(8)}"
    uploads, work = files.in_home(f"{RECORDS}/{name}"), f"/var/tmp/{name}"  # noqa: S108  # mkdir is exclusive
    try:
        for path in directory.glob("member/*/*"):
            files.upload(path, f"{RECORDS}/{name}/{path.name}", sha256(path))
        log = files.run(script(_SCRIPT, uploads, work, data_dir, etcd, *flags), timeout=TIMEOUT)
        download(ShellFiles(work, lambda argv: files.run(argv).out), directory / "member", "snap/*")
        return log.text
    finally:
        with suppress(EtcdtuiError):
            files.call(["rm", "-rf", "--", uploads, work])
