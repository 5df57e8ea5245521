"""Replaces files and changes the settings of a local cluster, with backups."""

import contextlib
import os
import shutil
import stat
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path

import psutil

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, os_errors
from etcdtui.model.settings.arguments import changed_flags, of_argv, parse_flags
from etcdtui.model.settings.effective import Launch
from etcdtui.model.settings.setting import Changes, Setting
from etcdtui.providers.child_process import run_program
from etcdtui.providers.local.cluster import DIRECTORY_LOCK_TIMEOUT, LocalCluster
from etcdtui.providers.local.cluster_file import CLUSTER_FILE, JsonFile, locked, write_json
from etcdtui.providers.preludes import MADE
from etcdtui.providers.script import Script, script
from etcdtui.providers.settings.node_files import MIN_FREE_BYTES, FileEdit, mode_of_new_file
from etcdtui.providers.settings.trial_start import SHELL, run_trial

_MARK = Script(MADE, 'mark_made "$1" "$2"')
_PRUNE = Script(MADE, 'prune_made "$1"')


class LocalFiles:
    """Implements `HasNodeFiles`."""

    directory: Path

    def read_file(self, node: str, path: str) -> bytes | None:
        with self._file(node, path) as file:
            return file.read_bytes() if file.exists() else None

    def read_backup(self, node: str, path: str, backup_id: str) -> bytes | None:
        with self._file(node, path) as file:
            backup, _ = _backups(file, backup_id)
            return backup.read_bytes() if backup.exists() else None

    def check_files(self, node: str, paths: Sequence[str]) -> None:
        for path in paths:
            with self._file(node, path) as file:
                if not os.access(file.parent, os.W_OK):
                    raise NodeError(f"{node}: {file}: its directory is not writable")
                if shutil.disk_usage(file.parent).free < MIN_FREE_BYTES:
                    raise NodeError(f"{node}: {file}: the disk is full")

    def replace_files(self, node: str, files: Mapping[str, bytes], backup_id: str) -> str:
        staged: dict[Path, Path] = {}
        try:
            for path, content in files.items():
                with self._file(node, path) as file:
                    backup, absent = _backups(file, backup_id)
                    staged[file] = part = Path(f"{file}.etcdtui-part")
                    if not backup.exists() and not absent.exists():
                        _write_like(file, part, file.read_bytes() if file.exists() else b"")
                        copy = backup if file.exists() else absent
                        _mark_made(part, copy)
                        part.replace(copy)
                    _write_like(file, part, content)
            for file, part in staged.items():
                with self._file(node, str(file)):
                    part.replace(file)
        finally:
            for part in staged.values():
                part.unlink(missing_ok=True)
        return f"wrote {', '.join(files)} (backup: *.before-{backup_id})"

    def restore_files(self, node: str, paths: Sequence[str], backup_id: str) -> str:
        restored = []
        for path in paths:
            with self._file(node, path) as file:
                backup, absent = _backups(file, backup_id)
                if not backup.exists() and not absent.exists():
                    continue
                with suppress(OSError):
                    undone = Path(f"{file}.undone-{backup_id}")
                    undone.hardlink_to(file)
                    _mark_made(undone, undone)
                if backup.exists():
                    backup.replace(file)
                else:
                    file.unlink(missing_ok=True)
                    absent.unlink()
                restored.append(path)
        return f"restored {', '.join(restored)}" if restored else "no file had to be restored"

    @contextlib.contextmanager
    def _file(self, node: str, path: str) -> Iterator[Path]:
        """Yield the real path of a file, converting OSError to NodeError."""
        with os_errors(NodeError, f"{node}: {path}"):
            yield (self.directory / path).resolve()


class LocalSettings(LocalFiles):
    """Changes etcd's settings. All nodes share the cluster's flags."""

    def __init__(self, cluster: LocalCluster) -> None:
        self._cluster = cluster
        self.directory = cluster.directory

    def preview_settings(self, node: str, changes: Changes) -> tuple[FileEdit, ...]:
        self.check_files(node, [CLUSTER_FILE])
        before = self._cluster.refresh().options
        after = self._options_with(changes)
        edit = FileEdit(str(self.directory / CLUSTER_FILE), "\n".join(before), "\n".join(after))
        return (edit,) if before != after else ()

    def _options_with(self, changes: Changes) -> tuple[str, ...]:
        return tuple(changed_flags(["etcd", *self._cluster.spec.options], changes)[1:])

    def apply_settings(self, node: str, changes: Changes, paths: Sequence[str], backup_id: str) -> str:
        del node, paths
        file = self.directory / CLUSTER_FILE
        with locked(self.directory, DIRECTORY_LOCK_TIMEOUT):
            spec = self._cluster.refresh()
            backup = _backups(file, backup_id)[0]
            if spec.options == self._options_with(changes):
                return f"{file} has the settings already"
            if not backup.exists():
                write_json(backup, JsonFile(file).read() or {}, durable=True)
            _mark_made(backup, backup)
            self._cluster.save(replace(spec, options=self._options_with(changes)))
        return f"wrote {file} (backup: *.before-{backup_id})"

    def revert_settings(self, node: str, paths: Sequence[str], backup_id: str) -> str:
        del paths
        with locked(self.directory, DIRECTORY_LOCK_TIMEOUT), self._file(node, CLUSTER_FILE) as file:
            backup = _backups(file, backup_id)[0]
            if (old := JsonFile(backup).read()) is None:
                return "no file had to be restored"
            # The rest of the file records versions and nodes, which may have changed since.
            self._cluster.save(replace(self._cluster.refresh(), options=tuple(old["options"])))
            backup.unlink()
            with suppress(OSError):
                run_program(script(_PRUNE, str(backup)), None)
        return f"restored the flags in {file}"

    def node_settings(self, node: str) -> tuple[Setting, ...]:
        return of_argv(self._cluster.command(node), str(self.directory / CLUSTER_FILE))

    def try_settings(self, node: str, changes: Changes) -> str:
        launch = Launch(self.node_settings(node))
        if not changes and (
            not self._cluster.spec.options or launch.has_values(self.running_settings(node) or {})
        ):
            return ""

        def run(script: bytes) -> str:
            result = run_program(["/bin/sh", "-c", SHELL], None, script, cwd=self.directory)
            return result.stdout or result.stderr

        return run_trial(self._cluster.command(node)[0], launch, changes, run)

    def running_settings(self, node: str) -> Mapping[str, str] | None:
        with suppress(psutil.Error):
            if process := self._cluster.node(node).process():
                return parse_flags(process.cmdline())
        return None

    def settings_remarks(self, node: str, edits: Sequence[FileEdit]) -> tuple[()]:
        del node, edits
        return ()

    def sign_with(self, node: str, key_path: str, data: bytes) -> bytes:
        del data
        raise NodeError(f"{node}: {key_path}: a local cluster has no certificates")


def _backups(file: Path, backup_id: str) -> tuple[Path, Path]:
    """Return the backup of a file, and the marker that replaces the backup if the file did not exist."""
    return Path(f"{file}.before-{backup_id}"), Path(f"{file}.before-{backup_id}.absent")


def _mark_made(file: Path, path: Path) -> None:
    """See `MADE`."""
    with suppress(OSError):
        run_program(script(_MARK, str(file), str(path)), None)


def _write_like(original: Path, path: Path, content: bytes) -> None:
    """Write a new file with the owner and mode of `original`, if that exists."""
    path.unlink(missing_ok=True)
    with os.fdopen(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as stream:
        stream.write(content)
        stream.flush()
        mode = mode_of_new_file(content)
        if original.exists():
            info = original.stat()
            os.fchown(stream.fileno(), info.st_uid, info.st_gid)
            mode = stat.S_IMODE(info.st_mode)
        os.fchmod(stream.fileno(), mode)
        os.fsync(stream.fileno())
