"""The command with which a step's script compares a host with its survey."""

import posixpath

from etcdtui.model.settings.tls import FILE_KINDS
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.ssh.connection.commands.batch import Command
from etcdtui.providers.ssh.host.detect.mounts import FSTAB
from etcdtui.providers.ssh.host.host import RECORDS, Host
from etcdtui.providers.ssh.host.service.managers import manager_of

_STAMP = Script(script_file(__name__, "stamp.sh"), needs="stat", optional="cksum od systemctl")


def stamp_command(host: Host, *, expects_exit: bool = False) -> Command | None:
    """Return None if more than a unit, a command and files decide how etcd starts."""
    known = host.detection
    etcd = known.etcd
    if known.probe is None or not etcd.is_plain or not etcd.data_dir.startswith("/"):
        return None

    tls_files = (etcd.settings.get(name, "") for name in FILE_KINDS)
    definition = manager_of(host).definition_files(known.probe)
    named = (FSTAB, etcd.program, etcd.pid_file, *definition, *known.files, *known.read_errors, *tls_files)
    files = sorted({posixpath.join(etcd.cwd or "/", path) for path in named if path})

    pid = None if expects_exit else known.pid(host.configured)
    wal_dir = etcd.wal_dir or f"{etcd.data_dir}/member/wal"
    saved = f"{RECORDS}/{host.record_name}.json"
    return Command(tuple(script(_STAMP, str(pid or ""), etcd.unit, etcd.data_dir, wal_dir, saved, *files)))
