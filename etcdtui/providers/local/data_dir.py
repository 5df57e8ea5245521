"""The data directories of local nodes: their archives, their start settings and their restore tool."""

import contextlib
import json
import os
import shlex
import shutil
import subprocess
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from etcdtui.config.etcdctl_environment import tool_environment
from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, ProviderError, file_errors, os_errors
from etcdtui.etcd.salvage.scratch import ScratchEtcd
from etcdtui.model.formats import require_known_format
from etcdtui.model.notes import StepResult
from etcdtui.model.releases.versions import minor_version
from etcdtui.model.settings.arguments import of_argv, parse_flags
from etcdtui.model.settings.effective import resolve
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.state.record_parser import parse_records
from etcdtui.model.state.unfinished import (
    MAX_RECORD_BYTES,
    RECORD_NAME,
    UNREADABLE,
    OperationRecord,
)
from etcdtui.paths import replace_file
from etcdtui.providers.child_process import run_program
from etcdtui.providers.local.binaries import Binary
from etcdtui.providers.local.cluster import DIRECTORY_LOCK_TIMEOUT, LocalCluster
from etcdtui.providers.local.cluster_file import JsonFile, locked
from etcdtui.providers.offline import v2store
from etcdtui.providers.offline.archive import (
    PART,
    UNDOABLE_ARCHIVE,
    Archive,
    CommandOutput,
    NodeData,
    Restore,
    RestoreTool,
    beside,
)
from etcdtui.providers.offline.data_dir import (
    DataFiles,
    Disk,
    LocalFiles,
    StoredData,
    inspect,
    restore_timeout,
    with_archive,
)
from etcdtui.providers.offline.scratch_etcd import on_this_machine
from etcdtui.providers.offline.sole_member import RecoverableData, RecoveryTools, SoleMember
from etcdtui.providers.operation import Operation
from etcdtui.providers.script import script

ARCHIVES = "aside"
"""Subdirectory of the cluster directory that holds archived data."""
_START_SETTINGS = ("initial_cluster", "initial_state", "token", "etcd_version")
"""The `NodeSpec` fields that are stored in an archive."""


class LocalData(RecoverableData):
    """The data of a local node. An archive is ``aside/NODE-ID/DIRECTORY/member``."""

    stamp_format = "%Y%m%dT%H%M%S.%fZ"

    def __init__(self, cluster: LocalCluster, node: str) -> None:
        self._cluster = cluster
        self.node = self.member_name = node
        spec = cluster.spec.node(node)
        self._configured = cluster.directory / (spec.data_dir if spec else node)
        self._real = self._configured.resolve()
        self.data_dir, self.is_mount = str(self._real), os.path.ismount(self._real)
        self._is_elsewhere = self.is_mount or self._real != self._configured
        self._lock: tuple[int, ...] = ()
        """The file descriptor of the directory's lock, while it is held."""
        self._may_run = False

    def call(
        self, argv: Sequence[str], timeout: float, stdin: bytes = b"", fds: Sequence[int] = ()
    ) -> CommandOutput:
        # Use a separate process group, so that an etcd started by a script is terminated with it.
        try:
            with os_errors(NodeError, f"{self.node}: {argv[0]}"):
                result = run_program(
                    argv, timeout, stdin, env=tool_environment(), start_new_session=True, pass_fds=fds
                )
        except subprocess.TimeoutExpired:
            raise NodeError(f"{self.node}: {argv[0]} did not finish within {timeout:g} s") from None
        return CommandOutput(result.returncode, result.stdout, result.stderr)

    def call_tool(self, argv: Sequence[str], timeout: float) -> CommandOutput:
        # The tool inherits the lock. If the console is killed, no second restore writes to the same files.
        return self.call(argv, timeout, fds=self._lock)

    @contextlib.contextmanager
    def _locked(self, timeout: float) -> Iterator[None]:
        with locked(self._cluster.directory, timeout) as lock, file_errors(ProviderError):
            self._lock = (lock,)
            try:
                yield
            finally:
                self._lock = ()

    @contextlib.contextmanager
    def stopped(self, what: str) -> Iterator[None]:
        del what
        with self._locked(DIRECTORY_LOCK_TIMEOUT):
            self._cluster.refresh()
            if not self._may_run:
                self._cluster.node(self.node).check_stopped()
            yield

    def run_staging(self, snapshot: str, restore: Callable[[], None]) -> None:
        # The nodes share the lock, so they take turns.
        timeout = restore_timeout(snapshot) * len(self._cluster.spec.nodes)
        with contextlib.nullcontext() if self._lock else self._locked(timeout):
            # This fails if the disk behind a symlink is missing.
            self._real.parent.stat()
            restore()

    def find_tool(self) -> RestoreTool:
        binary = self._cluster.binary_for(self.node)
        tool = restore_tool(binary)
        return RestoreTool(str(tool), f"{tool.name} {binary.version}")

    # -- archives ------------------------------------------------------------------------------------

    def check_archive(self) -> None:
        if "wal-dir" in parse_flags(["etcd", *self._cluster.spec.options]):
            problem = f"{self.node}: the nodes of a local cluster share their flags, and so their wal-dir"
            raise NodeError(problem, "move the WAL to member/wal, and remove that flag from cluster.json")

    def archive_of(self, kind: str, archive_id: str) -> Archive:
        """Data on another disk stays there, and the archive gets a symlink to it."""
        del kind
        path = self._cluster.directory / ARCHIVES / f"{self.node}-{archive_id}"
        inner = path / self._configured.name
        if self._is_elsewhere and not inner.exists():
            return Archive(str(path), beside(self.data_dir, path.name, is_mount=self.is_mount))
        return Archive(str(path), str(inner.resolve() if inner.is_symlink() else inner))

    def move_out(self, archive: Archive) -> StepResult | None:
        result = super().move_out(archive)
        inner = Path(archive.path, self._configured.name)
        if not self._is_elsewhere:
            with suppress(OSError):
                self._real.rmdir()
        elif result is not None and result.archive and not os.path.lexists(inner):
            inner.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
            inner.symlink_to(archive.data)
        return result

    def move_to_archive(self, stamp: str = "", *files: Path) -> StepResult:
        """Also archive `files`, and everything else that would be in a new member's way."""
        stamp = stamp or self.now()
        result = super().move_to_archive(stamp)
        archive = Path(result.archive or self.archive_of(UNDOABLE_ARCHIVE, stamp).path)
        for path in filter(Path.exists, files if self._is_elsewhere else (self._real, *files)):
            archive.mkdir(mode=0o700, parents=True, exist_ok=True)
            target = archive / path.name
            path.rename(f"{target}.{self.now()}" if target.exists() else target)
            result = replace(result, archive=str(archive))
        spec = self._cluster.spec
        node_spec = self._cluster.node(self.node).spec
        if node_spec.etcd_version:
            self._cluster.save(spec.changed(spec.emptied(node_spec)))
        return result

    def plan_unarchive(self, archive_id: str) -> Operation:
        operation = super().plan_unarchive(archive_id)
        archive = self.archive_of(UNDOABLE_ARCHIVE, archive_id)

        def perform() -> StepResult | str:
            result = operation.perform()
            inner = Path(archive.path, self._configured.name)
            with suppress(OSError):
                if inner.is_symlink() and not inner.exists():
                    inner.unlink()
                    inner.parent.rmdir()
            return result

        return replace(operation, perform=perform)

    def plan_revert_start_settings(self, archive_id: str) -> Operation:
        """Unarchiving never replaces a member's data, so here it only reverts the settings."""
        self._may_run = True
        return self.plan_unarchive(archive_id)

    # -- start settings ------------------------------------------------------------------------------

    def _change(self, **settings: Any) -> None:
        self._cluster.save(
            self._cluster.spec.changed(replace(self._cluster.node(self.node).spec, **settings))
        )

    def make_note(self) -> bytes:
        spec = self._cluster.node(self.node).spec
        return json.dumps({key: getattr(spec, key) for key in _START_SETTINGS}).encode()

    def parse_note(self, note: str, path: str) -> Mapping[str, Any]:
        del note
        values = JsonFile(Path(path)).read() or {}
        require_known_format(values, Path(path))
        if any(not isinstance(values.get(key), str) for key in _START_SETTINGS):
            raise ProviderError(f"{path}: damaged", "move the data back manually")
        return {key: values[key] for key in _START_SETTINGS}

    def block_bootstrap(self) -> None:
        spec = self._cluster.spec
        emptied = spec.emptied(self._cluster.node(self.node).spec)
        self._cluster.save(spec.changed(replace(emptied, initial_state="existing", initial_cluster="")))

    def revert_settings(self, settings: Mapping[str, Any], *, has_data: bool) -> None:
        del has_data
        for left in self._real.glob(f"{PART}.*"):  # from a recovery that was killed
            with suppress(ProviderError):
                self.delete_part(str(left))
        self._change(**settings)

    def configure_restored(self, initial_cluster: str, token: str) -> None:
        # This fails if the disk behind a symlink is missing.
        for left in self._real.parent.iterdir():
            if left.name.startswith(f".restore-{self.node}-"):  # from an older version that was killed
                shutil.rmtree(left, ignore_errors=True)
        self._change(
            token=token,
            initial_cluster=initial_cluster,
            initial_state="existing",
            etcd_version=self._cluster.binary_for(self.node).version,
            next_version="",
        )

    def stored_token(self) -> str:
        return self._cluster.node(self.node).spec.token or self._cluster.spec.token

    # -- recovery ------------------------------------------------------------------------------------

    def files_in(self, path: str) -> LocalFiles:
        return LocalFiles(Path(path))

    def recovery_tools(self, path: str) -> RecoveryTools:
        binary = self._cluster.binary_for(self.node)
        tool = ""
        with suppress(ProviderError):
            tool = str(restore_tool(binary))
        size = sum(file.stat().st_size for file in Path(path).rglob("*") if file.is_file())
        copies = int(shutil.disk_usage(path).free / (size * 1.1 + 1))
        return RecoveryTools(binary.path, binary.version, tool, copies)

    def member_settings(self) -> MemberSettings:
        return resolve(of_argv(self._cluster.command(self.node), ""))

    def set_token(self, token: str) -> None:
        self._change(token=token)

    def copy(self, archive: Archive, archive_id: str, *, keep: bool, bump: int) -> None:
        settings = self.parse_note("", self.note_of(archive))
        super().copy(archive, archive_id, keep=keep, bump=bump)
        self._change(**{**settings, "token": self.stored_token()})


class LocalArchive:
    """Reads, archives and restores data directories."""

    def __init__(self, cluster: LocalCluster) -> None:
        self._cluster = cluster
        self.directory = cluster.directory
        self.tools = self

    def _data(self, node: str) -> LocalData:
        self._cluster.refresh()
        return LocalData(self._cluster, self._cluster.node(node).name)

    def inspect_data(self, node: str) -> StoredData:
        local = self._cluster.node(node)
        held = inspect(node, LocalFiles(local.data_dir))
        # Archiving clears the node's initial cluster, and it stays empty until the node has data again.
        path = self._last_archive(node) if held.empty and not local.spec.initial_cluster else ""
        return with_archive(node, held, path, LocalFiles(Path(path, local.data_dir.name))) if path else held

    def _last_archive(self, node: str) -> str:
        """Return the path of a node's newest archive, or an empty string."""
        archives = [
            note.parent for note in (self.directory / ARCHIVES).glob(f"{node}-*/{NodeData.note_name}")
        ]
        with_data = [path for path in archives if (path / self._cluster.node(node).data_dir.name).exists()]
        return str(max(with_data, key=lambda archive: archive.stat().st_mtime, default=""))

    def data_files(self, node: str) -> LocalFiles:
        return LocalFiles(self._cluster.node(node).data_dir)

    def scratch_etcd(self, node: str) -> ScratchEtcd:
        binary = self._cluster.binary_for(node)
        return on_this_machine(binary.path, binary.version)

    def write_data_file(self, node: str, name: str, content: bytes) -> None:
        local = self._cluster.node(node)
        local.check_stopped()
        try:
            replace_file(local.data_dir / "member" / name, content)
        except OSError as error:
            raise NodeError(f"{node}: {error.filename}: {error.strerror}") from None

    def archive_path(self, node: str, archive_id: str) -> str:
        return self._data(node).archive_path(archive_id)

    def archive_files(self, node: str, archive_id: str) -> DataFiles:
        return self._data(node).archive_files(archive_id)

    def known_records(self) -> tuple[OperationRecord, ...]:
        try:
            with (self.directory / RECORD_NAME).open("rb") as file:
                return parse_records(file.read(MAX_RECORD_BYTES))
        except FileNotFoundError:
            return ()
        except OSError:
            return (UNREADABLE,)

    def save_records(self, text: str) -> None:
        path = self.directory / RECORD_NAME
        with os_errors(ProviderError, path):
            if text:
                replace_file(path, text)
            else:
                path.unlink(missing_ok=True)

    def can_bump(self, node: str) -> bool:
        return self._data(node).can_bump()

    def restore_disks(self, node: str) -> tuple[Disk, ...]:
        place = Path(self._data(node).part).parent
        with os_errors(ProviderError, place):
            device = place.stat().st_dev
            free = shutil.disk_usage(place).free
        return (Disk(str(device), str(place), free),)

    def plan_archive(self, node: str, archive_id: str) -> Operation:
        return self._data(node).plan_archive(archive_id)

    def plan_unarchive(self, node: str, archive_id: str) -> Operation:
        return self._data(node).plan_unarchive(archive_id)

    def plan_revert_start_settings(self, node: str, archive_id: str) -> Operation:
        return self._data(node).plan_revert_start_settings(archive_id)

    def plan_stage_restore(
        self, node: str, snapshot: str, initial_cluster: Mapping[str, str], token: str, *, bump: int = 0
    ) -> Operation:
        return self._data(node).plan_stage_restore(Restore(snapshot, initial_cluster, token, bump))

    def plan_unstage_restore(self, node: str) -> Operation:
        return self._data(node).plan_unstage_restore()

    def plan_restore(
        self, node: str, snapshot: str, initial_cluster: Mapping[str, str], token: str, *, bump: int = 0,
        staged: bool = False,
    ) -> Operation:  # fmt: skip
        return self._data(node).plan_restore(Restore(snapshot, initial_cluster, token, bump), staged=staged)

    def check_force_new(self, node: str, archive_id: str) -> SoleMember:
        data = self._data(node)
        return data.choose_method(data.data_dir, archive_id)[0]

    def plan_copy(
        self, node: str, archive_id: str, *, keep: bool = True, bump: int = 0, sole: SoleMember | None = None
    ) -> Operation:
        return self._data(node).plan_copy(archive_id, keep=keep, bump=bump, sole=sole)

    def plan_v2_check(self, node: str) -> Operation:
        data = self._cluster.node(node).data_dir
        # Only etcdutl 3.5 has this command, so use it regardless of the node's version.
        binaries_3_5 = [
            binary.path
            for binary in self._cluster.installed().values()
            if minor_version(binary.version) == (3, 5)
        ]
        tool = str(Path(binaries_3_5[-1]).with_name("etcdutl")) if binaries_3_5 else ""
        argv = script(v2store.SCRIPT, tool, str(data), str(data / "member" / "wal"))

        def perform() -> str:
            result = run_program(argv, v2store.TIMEOUT)
            return v2store.judge(node, result.returncode, result.stdout)

        return Operation(f"run `etcdutl check v2store` on a copy of {data}", perform, (shlex.join(argv),))


def check_no_member(node: str, data_dir: Path) -> None:
    inside = data_dir / "member"
    with os_errors(ProviderError, f"{inside}: cannot be read"):
        if inside.is_dir() and any(inside.iterdir()):
            raise NodeError(f"{node}: {data_dir} holds the data of a member", "move it elsewhere first")


def restore_tool(binary: Binary) -> Path:
    """Return the restore tool that matches an etcd binary: ``etcdutl`` since 3.5, else ``etcdctl``.

    Raises ProviderError if the tool is not in the same directory as etcd.
    """
    name = "etcdutl" if minor_version(binary.version) >= (3, 5) else "etcdctl"
    tool = Path(binary.path).with_name(name)
    if not (tool.is_file() and os.access(tool, os.X_OK)):
        raise ProviderError(f"{tool}: there is no {name} beside etcd {binary.version}")
    return tool
