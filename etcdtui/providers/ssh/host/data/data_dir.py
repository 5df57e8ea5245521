"""Archives a host's etcd data directory and restores it from a snapshot."""

import contextlib
import hashlib
import json
import os
import posixpath
import re
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cached_property
from pathlib import Path
from typing import Any

from etcdtui.debug_log import suppress
from etcdtui.errors import GuardRefused, NodeError, NotOffered, ProviderError
from etcdtui.model.formats import newer
from etcdtui.model.notes import StepResult, task
from etcdtui.model.settings.arguments import FORCE_NEW_CLUSTER
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.setting import Changes
from etcdtui.model.state.membership import cluster_id, hardening_changes, member_id
from etcdtui.model.text import sanitize
from etcdtui.model.untrusted import read_json
from etcdtui.providers.base import UNATTENDED
from etcdtui.providers.offline.archive import (
    NOTHING,
    Archive,
    CommandOutput,
    Restore,
    RestoreTool,
    archiving,
    moving_in,
    unarchiving,
)
from etcdtui.providers.offline.data_dir import (
    Disk,
    FilePart,
    HintedFiles,
    ShellFiles,
    StoredData,
    inspect,
    measure,
    stored_cluster_id,
)
from etcdtui.providers.offline.fence import FENCE, IS_FENCE, UNFENCE
from etcdtui.providers.offline.sole_member import RecoverableData, RecoveryTools
from etcdtui.providers.offline.wal_dir import HAS_WAL, is_separate, layout_problem
from etcdtui.providers.operation import Operation
from etcdtui.providers.preludes import EXISTS, LIKE
from etcdtui.providers.script import Script, script, script_file
from etcdtui.providers.settings.node_config import settings_or_unknown
from etcdtui.providers.ssh.connection.commands.shell import checked
from etcdtui.providers.ssh.host.data.wal_dir import require_movable
from etcdtui.providers.ssh.host.detect.containers import Container
from etcdtui.providers.ssh.host.detect.mounts import require_mounted
from etcdtui.providers.ssh.host.detect.probe import ProbeResult, host_path
from etcdtui.providers.ssh.host.detect.tools import FIND_TOOL, find_tools, tool_arguments
from etcdtui.providers.ssh.host.files import Files
from etcdtui.providers.ssh.host.host import RECORDS
from etcdtui.providers.ssh.host.service.managers import manager_type
from etcdtui.providers.ssh.host.service.process import unknown_command
from etcdtui.providers.ssh.host.settings.changes import change_settings
from etcdtui.providers.ssh.host.settings.node_config import read_config
from etcdtui.providers.ssh.host.settings.source import SettingsSource
from etcdtui.providers.ssh.host.settings.sources import owner, read
from etcdtui.providers.ssh.host.writer import WRITER
from etcdtui.suggestions import Command

MEMBERSHIP_SETTINGS = ("initial-cluster", "initial-cluster-state", "initial-cluster-token")
DEFAULT_TOKEN = "etcd-cluster"  # noqa: S105  # etcd's default --initial-cluster-token
_LOCATION_TTL = 3.0
"""Seconds for which the location of the data is cached. A plan asks for it several times."""
# Prints the real path, whether it is a mount point, and the archives that older versions put next to a link.
_LOCATE = Script(EXISTS, script_file(__name__, "data_dir_locate.sh"), needs="readlink stat")
_ROOM = Script(
    HAS_WAL,
    IS_FENCE,
    script_file(__name__, "data_dir_room.sh"),
    needs="chown dirname mkdir",
    optional="restorecon",
)
# Symlinks are resolved, because the path of etcd is the real one only while it runs.
_TOOL = Script(
    FIND_TOOL,
    """
if [ -z "$tool" ]; then
    echo "${why:-there is no etcdutl to restore with, beside $program or in the PATH}" >&2
    exit 1
fi
real=$(readlink -f -- "$tool") && [ "${real##*/}" = "${tool##*/}" ] && tool=$real
echo "$tool"
""",
)
_MOVE_IN = moving_in(
    Script(
        LIKE,
        f"""\
[ -d "$data" ] && [ -O "$other" ] || exit {NOTHING}
own_like "$data" "$other/member"; label_like "$data" "$other/member\"""",
    )
)
# Bitnami's entrypoint exits if these files describe another member, so they move with the data.
_SCRIPT_FILES = """
move_files() {
    for file in member_id new_member_envs; do [ ! -f "$1/$file" ] || mv -fT -- "$1/$file" "$2/$file"; done
}
"""
# The fence has the owner of the old data, who may not be the owner of the data directory.
_FENCE_IF_EMPTY = """\
fence_if_empty() {
    [ -d "$data" ] && ! exists "$data/member" || return 0
    fence "$data" "$other" "$1" || return
    if holds "$other"; then own_like "$other/member" "$data/member"; else own_like "$data" "$data/member"; fi
    synced -- "$data"
}
"""
# A broken disk may take no fence. The host's settings then still keep it from bootstrapping.
_ARCHIVE_AND_FENCE = archiving(Script(LIKE, FENCE, _FENCE_IF_EMPTY, 'fence_if_empty "$3" || :'))
_UNARCHIVE = unarchiving('unfence "$data"')
_BLOCK_START = archiving(
    Script(
        LIKE,
        FENCE,
        _FENCE_IF_EMPTY,
        'fence_if_empty "$3"',
        _SCRIPT_FILES,
        '! holds "$other" || move_files "$data" "$other"',
    )
)
_ALLOW_START = unarchiving(_SCRIPT_FILES + 'move_files "$other" "$data"; unfence "$data"')
_MOVE_INTO_CONTAINER = moving_in(
    Script(
        LIKE,
        f"""\
[ -d "$data" ] && [ -O "$other" ] || exit {NOTHING}
model=$data; [ ! -f "$data/member" ] || model=$data/member
own_like "$model" "$other/member"; label_like "$data" "$other/member"
[ -z "$4" ] || [ "$(stat -c %u -- "$other/member")" != 0 ] ||
    chown -hR -- "${{4:?}}" "${{other:?}}/member"
rm -f -- "$data/member_id\"""",
    )
)
_WRITE_FILE = Script(
    WRITER,
    """set -e; [ ! -L "$1" ] || fail "$1 is a symlink"
stage "$1" "$2" 600; commit "$1.etcdtui-part" "$1"; flush "${1%/*}\"""",
)
_HOLDS_MEMBER = Script(
    HAS_WAL,
    IS_FENCE,
    """
! exists "$1/member" || is_fenced "$1" || echo yes
[ -z "$2" ] || ! has_wal "$2" || echo yes
""",
)
_UNFENCE = Script(UNFENCE, 'unfence "$1"')
_HOME = Script("cd && pwd")


class HostData(RecoverableData):
    """The data of a host. Its note has the initial-cluster settings."""

    fencing_script = _ARCHIVE_AND_FENCE
    unarchive_script = _UNARCHIVE
    move_in_script = _MOVE_IN

    def __init__(self, directory: DataDir, configured: str, location: Sequence[str]) -> None:
        self._directory = directory
        self._configured = configured
        self._host = directory.host
        self._files = directory.files
        self.node, self.member_name = self._host.name, self._host.member_name
        self.prefix = f"{self._host.connection.hop.label}: "
        self.data_dir, mount, *self._old_archives = location
        self.is_mount = bool(mount)
        self._configured_wal = directory.wal_path()
        self.wal_dir = directory.real_wal_path(self.data_dir)
        self._probe: ProbeResult | None = None
        self._may_run = False

    def call(self, argv: Sequence[str], timeout: float, stdin: bytes = b"") -> CommandOutput:
        result = self._files.call(argv, stdin=stdin, timeout=timeout)
        return CommandOutput(result.code, result.text, result.err)

    def line(self, argv: Sequence[str]) -> str:
        return self._files.command(argv).line

    @contextlib.contextmanager
    def stopped(self, what: str) -> Iterator[None]:
        self._probe = self._host.probe(full=True) if self._may_run else self._host.require_stopped(what)
        if (path := self._directory.path()) != self._configured:
            raise NodeError(f"{self.node}: its data directory has changed to {sanitize(path)}")
        if (wal := self._directory.wal_path()) != self._configured_wal:
            raise NodeError(f"{self.node}: its wal-dir has changed to {sanitize(wal) or 'the default'}")
        if self.wal_dir:
            self._require_mounted()
        yield

    def _require_mounted(self) -> None:
        """Without its disk the WAL would seem to be gone, and would later reappear beside other data."""
        try:
            require_mounted(self._host, self._configured, self._configured_wal)
        except GuardRefused as error:
            raise NodeError(error.message, error.hint) from None

    def check_archive(self) -> None:
        if self.wal_dir:
            require_movable(self._files, self.data_dir, self.wal_dir)

    def plan_archive(self, archive_id: str) -> Operation:
        """Only a rebuild sets a fence: the host of a removed member must be free for any new one."""
        self.archive_script = self.fencing_script
        return super().plan_archive(archive_id)

    def plan_revert_start_settings(self, archive_id: str) -> Operation:
        """Unarchiving never replaces a member's data, so here it only reverts the settings."""
        self._may_run = True
        return self.plan_unarchive(archive_id)

    def archive_of(self, kind: str, archive_id: str) -> Archive:
        old = f"{self._configured}.{kind}-{archive_id}"
        return Archive(old, old) if old in self._old_archives else super().archive_of(kind, archive_id)

    # -- restores ------------------------------------------------------------------------------------

    def named_dirs(self) -> list[str]:
        detected = self._host.etcd
        upcoming = (detected.next_settings.get(name, "") for name in ("data-dir", "wal-dir"))
        return [path for path in (detected.wal_dir, *upcoming) if path]

    def find_tool(self) -> RestoreTool:
        tool = self.run(script(_TOOL, *tool_arguments(self._host))).out.strip()
        return RestoreTool(tool, tool)

    def tool_command(self, tool: str, *args: str) -> list[str]:
        return ["env", "ETCDCTL_API=3", *super().tool_command(tool, *args)]

    def snapshot_path(self, snapshot: str) -> str:
        return posixpath.join(self._directory.home, self._upload_name(snapshot))

    def _upload_name(self, snapshot: str) -> str:
        """Return the path of a snapshot's copy below the login's home, which several hosts may share."""
        digest = hashlib.sha256(os.fsencode(f"{self.member_name} {snapshot}")).hexdigest()
        return f"{RECORDS}/snapshot-{digest[:16]}.db"

    @contextlib.contextmanager
    def uploaded(self, snapshot: str) -> Iterator[None]:
        # The restore tool verifies the SHA-256 at the end of the snapshot.
        self._files.send(Path(snapshot), upload := self._files.in_home(self._upload_name(snapshot)))
        try:
            yield
        finally:
            with suppress(ProviderError):
                self._host.shell.run(["rm", "-f", "--", upload])

    def run_staging(self, snapshot: str, restore: Callable[[], None]) -> None:
        del snapshot
        directory = self._directory
        if not directory.holds_member():
            directory.create(self._configured, owner(self._files, read(self._host)))
        restore()
        staged = self.files_in(self.part)
        directory.staged = staged.list(), inspect(self.node, staged)

    # -- start settings ------------------------------------------------------------------------------

    @cached_property
    def _source(self) -> SettingsSource:
        """The settings before the operation."""
        return read(self._host, self._probe)

    def make_note(self) -> bytes:
        return json.dumps({key: self._source.settings.get(key) for key in MEMBERSHIP_SETTINGS}).encode()

    def parse_note(self, note: str, path: str) -> Mapping[str, Any]:
        try:
            values = dict(read_json(note))
            if why := newer(values):
                raise NodeError(f"{self.node}: {path}: {why}", "upgrade etcdtui")
            return {key: values[key] for key in MEMBERSHIP_SETTINGS}
        except ValueError, KeyError, TypeError:
            raise NodeError(f"{self.node}: {path}: damaged", "move the data back manually") from None

    def _change_settings(self, changes: Changes, *, is_restore: bool = False) -> None:
        change_settings(self._files, self._source, changes, is_restore=is_restore)

    def block_bootstrap(self) -> None:
        changes = hardening_changes(self._source.settings)
        if changes or FORCE_NEW_CLUSTER in self._source.manifest_text:
            self._change_settings(changes)

    def bootstraps_alone(self) -> bool:
        settings = self._host.etcd.settings
        founders = {entry.partition("=")[0] for entry in settings.get("initial-cluster", "").split(",")}
        is_new = settings.get("initial-cluster-state", "new") == "new"
        return is_new and len(founders) == 1

    def revert_settings(self, settings: Mapping[str, Any], *, has_data: bool) -> None:
        del has_data
        if all(self._source.settings.get(key) == value for key, value in settings.items()):
            return
        if self._may_run and self._source.manifest_text:
            raise NodeError(f"{self.node}: the kubelet would restart etcd if its manifest changed")
        self._change_settings(settings)

    def configure_restored(self, initial_cluster: str, token: str) -> None:
        values = initial_cluster, "existing", token
        self._change_settings(dict(zip(MEMBERSHIP_SETTINGS, values, strict=True)), is_restore=True)

    def stored_token(self) -> str:
        return self._source.settings.get("initial-cluster-token") or DEFAULT_TOKEN

    # -- recovery ------------------------------------------------------------------------------------

    def files_in(self, path: str) -> ShellFiles:
        return ShellFiles(path, lambda argv: self._files.run(argv).out, self._wal_of(path))

    def _wal_of(self, path: str) -> str:
        """Archives and restored data have their WAL at the default place."""
        return self.wal_dir if path in (self.data_dir, self._configured) else ""

    def recovery_tools(self, path: str) -> RecoveryTools:
        return find_tools(self._files, path, self._wal_of(path))

    def member_settings(self) -> MemberSettings:
        return settings_or_unknown(lambda: read_config(self._host))

    def set_token(self, token: str) -> None:
        self._change_settings({"initial-cluster-token": token})


class ContainerData(HostData):
    """The data of a container, on a mount of the host. The container's settings cannot be changed.

    So only the fence keeps it from bootstrapping, and only its data shows a restore.
    """

    archive_script = fencing_script = _BLOCK_START
    unarchive_script = _ALLOW_START
    move_in_script = _MOVE_INTO_CONTAINER

    def __init__(
        self, directory: DataDir, configured: str, location: Sequence[str], container: Container
    ) -> None:
        super().__init__(directory, configured, location)
        # Archives stay on the volume, and out of the directory of the Compose file.
        self.is_mount |= configured in container.mounts.values()
        self._user = container.user if re.fullmatch(r"\d+(:\d+)?", container.user, re.ASCII) else ""

    def move_in_arguments(self, restore: Restore) -> tuple[str, ...]:
        return restore.token, self._user

    def is_restored(self, restore: Restore) -> bool:
        ids = (member_id(urls.split(","), restore.token) for urls in restore.members.values())
        return stored_cluster_id(self.files_in(self.data_dir)) == cluster_id(ids)

    def _change_settings(self, changes: Changes, *, is_restore: bool = False) -> None:
        """etcd ignores the initial cluster once it has data."""


class DataDir:
    """The etcd data directory on one host. etcd must be stopped for every change.

    Methods raise NodeError if etcd is running or existing data would be overwritten.
    """

    def __init__(self, files: Files) -> None:
        self.host = files.host
        self.files = files
        self.staged: tuple[Mapping[str, tuple[int, int]], StoredData] | None = None
        """The files and the description of the staged data, read before the outage."""
        self._locations: dict[str, tuple[float, list[str]]] = {}
        self.hints: tuple[FilePart, ...] = ()
        """The parts of the files that the last inspection has needed."""

    def locate(self) -> HostData:
        """Return the operations on the data, with its real path. Raises ProviderError if that is unknown."""
        if not self.host.probed:
            self.host.probe()
        path = self.path()
        location = self._resolve(path, "data directory")
        container = self.host.etcd.container
        return ContainerData(self, path, location, container) if container else HostData(self, path, location)

    def real_wal_path(self, real_data_dir: str) -> str:
        """Return `wal_path` without symlinks. Raises NodeError if the WAL cannot be moved with the data."""
        if not (path := self.wal_path()):
            return ""

        real = path
        # A broken disk is reported by `HostData.check_archive`, and by the command that needs it.
        with suppress(NodeError):
            real = self._resolve(path, "wal-dir")[0]
        if not is_separate(real_data_dir, real):
            return ""
        if problem := layout_problem(real_data_dir, real):
            hint = "stop etcd, move the WAL files to a directory of their own, and set wal-dir to it"
            raise NodeError(f"{self.host.name}: {sanitize(problem, 400)}", hint)
        return real

    def _resolve(self, path: str, what: str) -> list[str]:
        """Return the output of `_LOCATE`."""
        expires, location = self._locations.get(path, (0.0, []))
        if time.monotonic() > expires:
            location = self.files.run(script(_LOCATE, path)).text.split("\0")[:-1]
            # Work directories are named after this path, and deleted.
            if len(location) < 2 or not location[0].startswith("/") or not location[0].strip("/."):
                raise NodeError(f"{self.host.name}: cannot resolve its {what} {sanitize(path)}")
            location[0] = posixpath.normpath(location[0])
            self._locations[path] = time.monotonic() + _LOCATION_TTL, location
        return location

    @cached_property
    def home(self) -> str:
        """The home directory of the login account, to which snapshots are uploaded."""
        return checked(self.host.shell.run(script(_HOME)), self.host.name).text.strip()

    def inspect(self, *, since: float | None = None) -> StoredData:
        """Describe the contents of a stopped etcd's data directory. See `ShellFiles` for `since`."""
        files = self.data_files()
        files.since = since
        if (staged := self.staged) is not None and files.list() == staged[0]:
            self.staged = None
            return replace(staged[1], path=files.path)

        hinted = HintedFiles(files, self.hints)
        try:
            with self.host.shell.series():
                data = hinted.describe(self.host.name)
        finally:
            # Also after an error: a hint may lead to a bad sector that no inspection needs any more.
            self.hints = hinted.next_hints()

        if data.empty and (unread := self.host.unread_settings()):
            raise NodeError(unread.reason, "it may name another data directory")
        return data

    def data_files(self) -> ShellFiles:
        """Return read-only access to the database and the WAL."""
        host = self.host
        if not host.probed:
            host.probe()
        if host.etcd.contained and not host.etcd.data_dir and host.etcd.clusters is None:
            raise NotOffered(f"{host.name}: its data is in a container")
        lacks_root = host.etcd.container is not None and not host.shell.has_passwordless_root()
        if lacks_root and (UNATTENDED.get() or not host.shell.unlock()):
            raise NotOffered(f"{host.name}: reading the data of its container needs root")
        path = self.path()
        return ShellFiles(path, lambda argv: self.files.run(argv).out, host.etcd.wal_dir)

    def plan_require_data(self) -> Operation:
        """Reduce an added member's initial-cluster to itself, so that it cannot start without its data."""
        summary = f"set initial-cluster of {self.host.name} to list only itself, unless that needs a restart"
        return Operation(summary, self._require_data)

    def _require_data(self) -> StepResult:
        host = self.host
        source = read(self.host)
        if changes := hardening_changes(source.settings):
            if not (source.config_file or manager_type(source.manager).edits_without_restart):
                # The kubelet restarts etcd if its manifest changes, and a process keeps its command line.
                harden = Command("harden").with_option("restart")
                left = task(f"prevent {host.name} from starting without its data", harden)
                return StepResult(f"{host.name}: not changed, because that needs a restart", (left,))
            change_settings(self.files, source, changes)
        return StepResult(f"{host.name}: does not start without its data")

    def restore_disks(self) -> tuple[Disk, ...]:
        """Return the file systems of the data directory and of the home directory, used for the upload."""
        # The containers of a machine share its disks.
        machine = self.host.connection.hop.name if self.host.container else self.host.name
        return measure(machine, lambda argv: self.files.run(argv).out, self.path(), self.home)

    def write_file(self, name: str, content: bytes) -> None:
        """Replace a file in the ``member`` directory."""
        self.host.require_stopped("restored")
        self._run(
            _WRITE_FILE,
            f"{self.path()}/member/{name}",
            str(len(content)),
            stdin=content,
        )

    # -- helpers -------------------------------------------------------------------------------------

    def path(self) -> str:
        """Return the absolute path of the data directory. Raises NodeError if it is unknown."""
        name = self.host.name
        path = self.host.etcd.data_dir
        if not path and self.host.etcd.found is not None:
            raise unknown_command(self.host)
        if not path.startswith("/"):
            raise NodeError(f"{name}: the full path of its data directory is unknown ({path or 'none'})")
        return posixpath.normpath(path)

    def wal_path(self) -> str:
        """Return the absolute path of a separate WAL, or an empty string. Raises NodeError if unknown."""
        name, detected = self.host.name, self.host.etcd
        path = detected.wal_dir
        if not is_separate(detected.data_dir, path):
            return ""

        if not path.startswith("/"):
            raise NodeError(f"{name}: the full path of its wal-dir is unknown ({sanitize(path)})")
        if (
            detected.is_pod
            and detected.mounts
            and not host_path(detected.settings["wal-dir"], detected.mounts)
        ):
            raise NodeError(f"{name}: its wal-dir {sanitize(path)} is on no hostPath volume of its pod")
        return posixpath.normpath(path)

    def create(self, path: str, owner: str, wal_dir: str = "") -> None:
        """Create the data directory, and the parent of a WAL directory. Raises NodeError if there is data."""
        wal_dir = posixpath.normpath(wal_dir) if is_separate(path, wal_dir) else ""
        # A plan that is resumed after a reboot has not been planned again.
        require_mounted(self.host, path, wal_dir)
        self._run(_ROOM, posixpath.normpath(path), owner, wal_dir)

    def unfence(self, path: str) -> None:
        self._run(_UNFENCE, path)

    def holds_member(self) -> bool:
        return bool(self._run(_HOLDS_MEMBER, self.path(), self.wal_path()))

    def _run(self, text: Script, *args: str, **options: Any) -> str:
        return self.files.run(script(text, *args), **options).text.strip()
