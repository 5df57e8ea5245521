"""Archives a host's etcd data directory and restores it from a snapshot."""

from __future__ import annotations

import json
import posixpath
import shlex
from collections.abc import Callable, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

from etcdtui.errors import NodeError, NotOffered
from etcdtui.model.formats import newer
from etcdtui.model.membership import hardening_changes, initial_cluster_flag, restore_flags
from etcdtui.model.settings.arguments import FORCE_NEW_CLUSTER
from etcdtui.model.untrusted import read_json
from etcdtui.providers.data_dir import Disk, ShellFiles, StoredData, inspect, measure, restore_timeout
from etcdtui.providers.ssh.connection.shell import TAKE, checked
from etcdtui.providers.ssh.host.detect import ServiceManager
from etcdtui.providers.ssh.host.files import MOVE_TIMEOUT, Files, sha256, stamp
from etcdtui.providers.ssh.host.host import RECORDS
from etcdtui.providers.ssh.host.mounts import require_mounted
from etcdtui.providers.ssh.host.settings import change_settings, owner, read
from etcdtui.providers.ssh.host.tools import FIND_TOOL, tool_arguments
from etcdtui.providers.ssh.host.writer import WRITER

NOTE = "node.json"
"""File stored next to archived data. It records the node's initial-cluster settings."""
MEMBERSHIP_SETTINGS = ("initial-cluster", "initial-cluster-state", "initial-cluster-token")
# Only `member` is moved. The data directory and its owner stay, because it may be a mount point or a symlink
# to another disk.
_PLACE = """
set -e; data=$(readlink -m -- "$1"); up=$(dirname "$data") place=$data.$2
if [ -d "$data" ] && [ "$(stat -c %d -- "$data")" != "$(stat -c %d -- "$up")" ]; then place=$data/$2; fi
[ ! -e "$1.$2/member" ] || place=$1.$2 # earlier versions put it next to the symlink
"""
_ASIDE = (
    _PLACE
    + """
if [ -e "$data/member" ]; then
    if [ -e "$place/member" ]; then
        echo "$place/member is there already, and $data holds other data" >&2; exit 1
    fi
    mkdir -p -m 700 -- "$place"; mv -nT -- "$data/member" "$place/member"
fi
if [ -e "$place/member" ]; then echo "$place"; fi
"""
)
_BACK = (
    _PLACE
    + """
[ -e "$place/member" ] || exit 0
if [ -e "$data/member" ]; then echo "$data holds a member's data: move it elsewhere first" >&2; exit 1; fi
mkdir -p -m 700 -- "$data"; mv -nT -- "$place/member" "$data/member"; echo "$data"
"""
)
_ROOM = """
set -e
if [ -e "$1/member" ]; then echo "$1 holds a member's data: move it elsewhere first" >&2; exit 1; fi
[ ! -d "$1" ] || exit 0
mkdir -p -m 755 -- "$(dirname "$1")"; mkdir -m 700 -- "$1"
[ -z "$2" ] || chown "$2" -- "$1"
"""
_NOTE = (
    _PLACE
    + """
if [ -e "$data/member" ] && [ -e "$place/member" ]; then
    echo "$place/member is there already, and $data holds other data" >&2; exit 1
fi
mkdir -p -m 700 -- "$place"
[ ! -e "$place/$3" ] || exit 0
take "$place/$3.part" "$4"; sync -- "$place/$3.part"; mv -- "$place/$3.part" "$place/$3"
"""
)
_TOOL = (
    FIND_TOOL
    + """
if [ -z "$tool" ]; then echo "${why:-there is no etcdutl to restore with}" >&2; exit 1; fi
"""
)
_PART = r"""
data=$(readlink -m -- "$1"); up=$(dirname "$data") part=$data.etcdtui-part
if [ "$(stat -c %d -- "$data")" != "$(stat -c %d -- "$up")" ]; then part=$data/etcdtui-part; fi
"""
# The script first deletes the output of any interrupted restore. A file named after the token marks success.
_STAGE = r"""
rm -rf -- "$part"; token=$2 file=$3 bump=$4; shift 4
if [ "$bump" != 0 ] && "$tool" snapshot restore --help 2>&1 | grep -q -- --bump-revision; then
    set -- "$@" --bump-revision "$bump" --mark-compacted
fi
"$tool" snapshot restore "$file" --data-dir "$part" "$@" >&2 || { rm -rf -- "$part"; exit 1; }
echo "$tool" > "$part/$token" && echo "$part"
"""
_USE_STAGED = r"""
set -e
[ -d "$data" ] && [ -s "$part/$2" ] && [ -d "$part/member" ] && [ -O "$part" ] && [ ! -L "$part" ] || exit 0
chown -R --reference="$data" -- "$part/member"; mv -nT -- "$part/member" "$data/member"
cat -- "$part/$2"; rm -rf -- "$part"
"""


class DataDir:
    """The etcd data directory on one host. etcd must be stopped for every change.

    Methods raise NodeError if etcd is running or existing data would be overwritten.
    """

    def __init__(self, files: Files) -> None:
        self.host, self.files = files.host, files
        self._staged: tuple[Mapping[str, tuple[int, int]], StoredData] | None = None
        """The files and the description of the staged data, read before the outage."""

    def inspect(self) -> StoredData:
        """Describe the contents of a stopped etcd's data directory. Read-only."""
        files = self.data_files()
        if (staged := self._staged) is not None and files.list() == staged[0]:
            self._staged = None
            return replace(staged[1], path=files.path)
        return inspect(self.host.name, files)

    def data_files(self) -> ShellFiles:
        """Return read-only access to the database and the WAL."""
        host = self.host
        if not host.probed:
            host.probe()
        if host.etcd.contained and not host.etcd.data_dir:
            raise NotOffered(f"{host.name}: its data is in a container")
        path = self._full_path()
        return ShellFiles(path, lambda argv: self.files.run(argv).out, host.etcd.wal_dir)

    def require(self) -> str:
        """Reduce an added member's initial-cluster to itself, so that it cannot start without its data."""
        host, source = self.host, read(self.host)
        if changes := hardening_changes(source.settings):
            if source.manager is not ServiceManager.SYSTEMD and not source.config_file:
                # The kubelet restarts etcd if its manifest changes, and a process keeps its command line.
                return (
                    f"{host.name}: not changed, because that needs a restart: run `etcdtui harden --restart`"
                )
            change_settings(self.files, source, changes)
        return f"{host.name}: does not start without its data"

    def restore_disks(self) -> tuple[Disk, ...]:
        """Return the file systems of the data directory and of the home directory, used for the upload."""
        host = self.host
        home = checked(host.shell.run(["sh", "-c", "cd && pwd"]), host.name).text.strip()
        return measure(host.name, lambda argv: self.files.run(argv).out, self._full_path(), home)

    @property
    def _shown(self) -> str:
        return self.host.etcd.data_dir or "its data directory"

    # -- archive -----------------------------------------------------------------------------------

    def describe_archive(self, name: str) -> str:
        return self.host.shell.describe(f"mv {self._shown}/member {self._shown}.{name}/")

    def archive(self, archive_id: str) -> str:
        """Move the data to ``DATA_DIR.shelf-ID``, and record the node's initial-cluster settings there."""
        host, name = self.host, f"shelf-{archive_id}"
        before = read(host, host.require_stopped("archived"))
        changes = hardening_changes(before.settings)
        note = json.dumps({key: before.settings.get(key) for key in MEMBERSHIP_SETTINGS}).encode()
        self._run(TAKE + _NOTE, self.path(), name, NOTE, str(len(note)), stdin=note)
        if changes or FORCE_NEW_CLUSTER in before.manifest_text:
            # Do this before moving the data, so that the empty node can neither bootstrap nor join a cluster.
            change_settings(self.files, before, changes)
        return self._move(name)

    def archive_old_data(self) -> str:
        """Move the data to ``DATA_DIR.aside-TIME``."""
        self.host.require_stopped("archived")
        return self._move(f"aside-{stamp()}")

    def _move(self, name: str) -> str:
        archive = self.archive_as(name)
        return (
            f"{self.host.name}: its data is in {archive}" if archive else f"{self.host.name}: holds no data"
        )

    def describe_unarchive(self, archive_id: str) -> str:
        return self.host.shell.describe(f"mv {self._shown}.shelf-{archive_id}/member {self._shown}/")

    def unarchive(self, archive_id: str) -> str:
        """Move archived data back, and restore the node's recorded initial-cluster settings."""
        host, name = self.host, f"shelf-{archive_id}"
        if not host.probed:
            host.probe()
        shelf = self.archive_path(name)
        if not (text := host.text(f"{shelf}/{NOTE}")):
            return f"{host.name}: no archived data in {shelf}"
        host.require_stopped("unarchived")
        try:
            note = dict(read_json(text))
            if why := newer(note):
                raise NodeError(f"{host.name}: {shelf}/{NOTE}: {why}", "upgrade etcdtui")
            changes = {key: note[key] for key in MEMBERSHIP_SETTINGS}
        except (ValueError, KeyError, TypeError):
            raise NodeError(f"{host.name}: {shelf}/{NOTE}: damaged", "move the data back manually") from None
        self._run(_BACK, self.path(), name)
        before = read(host)
        if any(before.settings.get(key) != value for key, value in changes.items()):
            change_settings(self.files, before, changes)
        self._run('rm -f -- "$1/$2"; rmdir --ignore-fail-on-non-empty -- "$1"', shelf, NOTE)
        return f"{host.name}: its data is back in {self.path()}"

    def archive_path(self, name: str) -> str:
        """Return the path of an archive directory, which may not exist yet."""
        return self._run(f'{_PLACE}echo "$place"', self.path(), name)

    # -- restore -----------------------------------------------------------------------------------

    def describe_restore(self, snapshot: str, members: Mapping[str, str], token: str) -> str:
        """Return the shell commands that are equivalent to `restore`, assuming that the data is archived."""
        host, data = self.host, self.path()
        find = ["sh", "-c", f'{_TOOL}echo "$tool"', "sh", *tool_arguments(host)]
        tool = checked(host.shell.run_privileged(find, timeout=MOVE_TIMEOUT), host.name)
        flags = [*restore_flags(host.member_name, members, token), "--data-dir", data]
        argv = [tool.text.strip(), "snapshot", "restore", Path(snapshot).name, *flags]
        owned = f"chown -R --reference={shlex.quote(data)} {shlex.quote(f'{data}/member')}"
        copy = "copy" if self.host.connection.is_local else "sftp put"
        return self.host.shell.describe(
            f"{copy} {shlex.quote(snapshot)}; {shlex.join(argv)}; {owned}; set initial-cluster-token"
        )

    def restore(
        self,
        snapshot: str,
        members: Mapping[str, str],
        token: str,
        bump: int,
        report: Callable[[str], None],
    ) -> str:
        """Move the result of `stage` into place. Stage the snapshot first if that has not been done.

        `members` maps member names to peer URLs. If the node already has data and is configured with `token`,
        an earlier attempt completed the restore, and the data is kept.
        """
        host = self.host
        before, data = read(host, host.require_stopped("restored")), self.path()
        if self.holds_member():
            if before.settings.get("initial-cluster-token") == token:
                return f"{host.name}: was already restored"
            raise NodeError(f"{host.name}: {data} holds the data of a member", "archive it first")
        changes = {
            # List only this member, so that it cannot start without its data.
            "initial-cluster": initial_cluster_flag({host.member_name: members[host.member_name]}),
            "initial-cluster-state": "existing",
            "initial-cluster-token": token,
        }
        # Write the token first. Data together with this token later proves that the restore completed.
        change_settings(self.files, before, changes)
        if not (tool := self._run(_PART + _USE_STAGED, data, token)):
            self.stage(snapshot, members, token, bump, report)
            tool = self._run(_PART + _USE_STAGED, data, token)
        if not tool:
            raise NodeError(f"{host.name}: the restored data is missing, or belongs to another account")
        return f"{host.name}: restored from {snapshot} with {tool}"

    def stage(
        self, snapshot: str, members: Mapping[str, str], token: str, bump: int, report: Callable[[str], None]
    ) -> str:
        """Upload a snapshot and restore it to a temporary directory. etcd may be running."""
        host, data, digest = self.host, self.path(), sha256(Path(snapshot))
        if not self.holds_member():
            self.create(data, owner(self.files, read(host)))
        path = self.files.upload(Path(snapshot), f"{RECORDS}/snapshot-{digest[:16]}.db", digest, report)
        flags = restore_flags(host.member_name, members, token)
        given = (*tool_arguments(host), data, token, path, str(bump), *flags)
        part = self._run(f"{_TOOL}shift 2{_PART}{_STAGE}", *given, timeout=restore_timeout(snapshot))
        host.shell.run(["rm", "-f", "--", path])
        staged = ShellFiles(part, lambda argv: self.files.run(argv).out)
        self._staged = staged.list(), inspect(host.name, staged)
        return f"{host.name}: the restored data is ready"

    def unstage(self) -> str:
        """Delete the result of `stage`, if it is still there."""
        self._run(_PART + 'rm -rf -- "$part"', self.path())
        return f"{self.host.name}: the temporary directory is deleted"

    def write_file(self, name: str, content: bytes) -> None:
        """Replace a file in the ``member`` directory."""
        self.host.require_stopped("restored")
        script = 'set -e; stage "$1" "$2" 600; commit "$1.etcdtui-part" "$1"; flush "${1%/*}"'
        self._run(
            WRITER + '[ ! -L "$1" ] || fail "$1 is a symlink"; ' + script,
            f"{self.path()}/member/{name}",
            str(len(content)),
            stdin=content,
        )

    # -- helpers -------------------------------------------------------------------------------------

    def path(self) -> str:
        """Return the absolute path of the data directory.

        Raises NodeError if it is unknown or --wal-dir is set.
        """
        path = self._full_path()
        if self.host.etcd.settings.get("wal-dir"):
            raise NodeError(
                f"{self.host.name}: its WAL is outside of its data directory (--wal-dir)",
                "move both manually",
            )
        return path

    def _full_path(self) -> str:
        name, path = self.host.name, self.host.etcd.data_dir
        if not path.startswith("/"):
            raise NodeError(f"{name}: the full path of its data directory is unknown ({path or 'none'})")
        return posixpath.normpath(path)

    def create(self, path: str, owner: str) -> None:
        """Create the data directory if it does not exist. Raises NodeError if it contains member data."""
        # A plan that is resumed after a reboot has not been planned again.
        require_mounted(self.host, path)
        self._run(_ROOM, posixpath.normpath(path), owner)

    def holds_member(self) -> bool:
        return bool(self._run('[ ! -e "$1/member" ] || echo yes', self._full_path()))

    def archive_as(self, name: str) -> str:
        """Move the data into a named archive directory.

        Return its path, or an empty string if there was no data.
        """
        return self._run(_ASIDE, self.path(), name)

    def _run(self, script: str, *args: str, **options: Any) -> str:
        return self.files.run(["sh", "-c", script, "sh", *args], **options).text.strip()
