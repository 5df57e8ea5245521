"""Archives the data directories of local nodes and restores them from snapshots."""

from __future__ import annotations

import os
import shlex
import shutil
import subprocess
import tempfile
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from etcdtui.config.etcdctl_environment import tool_environment
from etcdtui.errors import NodeError, ProviderError, file_errors, os_errors
from etcdtui.etcd.salvage.scratch import ScratchEtcd
from etcdtui.model.formats import require_known_format
from etcdtui.model.membership import initial_cluster_flag, restore_flags
from etcdtui.model.text import sanitize
from etcdtui.model.versions import minor_version
from etcdtui.paths import replace_file
from etcdtui.providers.data_dir import Disk, LocalFiles, StoredData, inspect, restore_timeout
from etcdtui.providers.local.binaries import Binary
from etcdtui.providers.local.cluster import DIRECTORY_LOCK_TIMEOUT, LocalCluster
from etcdtui.providers.local.cluster_file import JsonFile, locked, write_json
from etcdtui.providers.local.node import LocalNode
from etcdtui.providers.scratch_etcd import on_this_machine
from etcdtui.providers.sole_member import PART

ASIDE = "aside"
"""Subdirectory of the cluster directory that holds archived data."""
NOTE = "node.json"
"""File next to archived data that records the node's start settings."""
_START_SETTINGS = ("initial_cluster", "initial_state", "token", "etcd_version")
"""The `NodeSpec` fields that are stored in the `NOTE` file."""


class LocalArchive:
    """`LocalProvider` mixin that moves data directories into and out of the archive."""

    directory: Path
    _cluster: LocalCluster

    def inspect_data(self, node: str) -> StoredData:
        local = self._cluster.node(node)
        held = inspect(node, LocalFiles(local.data_dir))
        # `archive` clears the node's initial cluster, and it stays empty until the node has data again.
        archived = held.empty and not local.spec.initial_cluster
        return replace(held, archived=self._last_archive(node)) if archived else held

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

    def _last_archive(self, node: str) -> str:
        """Return the path of a node's newest archive, or an empty string."""
        archives = [note.parent for note in (self.directory / ASIDE).glob(f"{node}-*/{NOTE}")]
        with_data = [path for path in archives if self.archived(node, path.name[len(node) + 1 :]).exists()]
        return str(max(with_data, key=lambda archive: archive.stat().st_mtime, default=""))

    def restore_disks(self, node: str) -> tuple[Disk, ...]:
        place = self._cluster.node(node).data_dir.resolve().parent
        with os_errors(ProviderError, place):
            device, free = place.stat().st_dev, shutil.disk_usage(place).free
        return (Disk(str(device), str(place), free),)

    def archive_dir(self, node: str, archive_id: str) -> Path:
        """Return the archive directory, which holds the data and the `NOTE` file."""
        return self.directory / ASIDE / f"{node}-{archive_id}"

    def archived(self, node: str, archive_id: str) -> Path:
        """Return the path that the node's data directory has in an archive."""
        return self.archive_dir(node, archive_id) / self._cluster.node(node).data_dir.name

    def describe_archive(self, node: str, archive_id: str) -> str:
        data_dir = self._cluster.node(node).data_dir
        return shlex.join(["mv", str(data_dir), f"{self.archive_dir(node, archive_id)}/"])

    def archive(self, node: str, archive_id: str) -> str:
        """Archive a stopped node's data directory under `archive_id` and return a result message.

        Raises:
            NodeError: if the node is running, or both the node and the archive hold data.
            ProviderError: if the directory cannot be moved.
        """
        archive = self.archive_dir(node, archive_id)
        with locked(self.directory, DIRECTORY_LOCK_TIMEOUT):
            spec = self._cluster.refresh()
            local = self._cluster.node(node)
            local.check_stopped()
            archived = self.archived(node, archive_id)
            with file_errors(ProviderError, f"cannot be moved to {archive}"):
                if holds_member(local.data_dir) and archived.exists():
                    raise NodeError(f"{node}: {archived} exists, and {local.data_dir} holds other data")
                archive.mkdir(mode=0o700, parents=True, exist_ok=True)
                if not (archive / NOTE).exists():
                    note = {key: getattr(local.spec, key) for key in _START_SETTINGS}
                    write_json(archive / NOTE, note, durable=True)
                # Do this before moving the data, so that the empty node cannot bootstrap a new cluster.
                emptied = replace(spec.emptied(local.spec), initial_state="existing", initial_cluster="")
                self._cluster.save(spec.changed(emptied))
                if local.data_dir.exists() and not archived.exists():
                    move_away(local.data_dir, archived)
        return f"{node}: its data is in {archive}" if archived.exists() else f"{node}: has no data directory"

    def describe_unarchive(self, node: str, archive_id: str) -> str:
        data_dir = self._cluster.node(node).data_dir
        return shlex.join(["mv", str(self.archived(node, archive_id)), str(data_dir)])

    def unarchive(self, node: str, archive_id: str) -> str:
        """Move archived data back, restore the node's start settings, and return a result message.

        Raises:
            NodeError: if the node is running or holds other data.
            ProviderError: if the directory cannot be moved, or the archive's `NOTE` file is damaged.
        """
        archive = self.archive_dir(node, archive_id)
        with locked(self.directory, DIRECTORY_LOCK_TIMEOUT):
            spec = self._cluster.refresh()
            note = JsonFile(archive / NOTE).read()
            if note is None:
                return f"{node}: there is no archive {archive}"
            local = self._cluster.node(node)
            local.check_stopped()
            archived, settings = self.archived(node, archive_id), start_settings(note, archive)
            with file_errors(ProviderError, "cannot be moved back"):
                if archived.exists():
                    check_no_member(node, local.data_dir)
                    _move_back(archived, local.data_dir)
                self._cluster.save(spec.changed(replace(local.spec, **settings)))
                (archive / NOTE).unlink()
                archive.rmdir()
        return f"{node}: its data is back in {local.data_dir}"


def move_away(data_dir: Path, archived: Path) -> None:
    """Move a data directory into the archive.

    If it is a symlink, the target is renamed on its own disk and the archive gets a symlink to it.
    """
    if not data_dir.is_symlink():
        data_dir.rename(archived)
        return
    real = data_dir.resolve()
    kept = real.with_name(f"{real.name}.{archived.parent.name}")
    real.rename(kept)
    real.mkdir(mode=0o700)
    archived.symlink_to(kept)


def _move_back(archived: Path, data_dir: Path) -> None:
    """Undo `move_away`. `data_dir` must not contain member data."""
    place = data_dir.resolve()
    if place.exists():
        for left in place.glob(f"{PART}.*"):
            shutil.rmtree(left, ignore_errors=True)
        place.rmdir()
    if archived.is_symlink():
        archived.resolve().rename(place)
        archived.unlink()
    else:
        archived.rename(place)


def start_settings(note: dict[str, Any], archive: Path) -> dict[str, str]:
    """Return the start settings from a `NOTE` file. Raises ProviderError if it is damaged or too new."""
    require_known_format(note, archive / NOTE)
    if any(not isinstance(note.get(key), str) for key in _START_SETTINGS):
        raise ProviderError(f"{archive / NOTE}: damaged", "move the data back manually")
    return {key: note[key] for key in _START_SETTINGS}


def holds_member(data_dir: Path) -> bool:
    """Return whether a data directory holds a member's data, which is in ``member/``."""
    inside = data_dir / "member"
    with os_errors(ProviderError, f"{inside}: cannot be read"):
        return inside.is_dir() and any(inside.iterdir())


def check_no_member(node: str, data_dir: Path) -> None:
    if holds_member(data_dir):
        raise NodeError(f"{node}: {data_dir} holds the data of a member", "move it elsewhere first")


class LocalRestores:
    """`LocalProvider` mixin that restores snapshots."""

    directory: Path
    _cluster: LocalCluster

    def describe_restore(
        self, node: str, snapshot: str, initial_cluster: Mapping[str, str], token: str
    ) -> str:
        local = self._cluster.node(node)
        argv = [*restore_tool(self._cluster.binary_for(node)), "snapshot", "restore", snapshot]
        argv += restore_flags(node, initial_cluster, token)
        return shlex.join([*argv, "--data-dir", str(local.data_dir)])

    def restore_node(
        self, node: str, snapshot: str, initial_cluster: Mapping[str, str], token: str, *, bump: int = 0
    ) -> str:
        """Restore a snapshot into a temporary directory, rename it into place, and return a result message.

        The node's start settings get the new token. Data that was already restored with the same token is
        left unchanged.

        Raises:
            NodeError: if the node is running or holds other data, or if the restore tool fails.
            ProviderError: if the tool is not installed or the files cannot be written.
        """
        with locked(self.directory, DIRECTORY_LOCK_TIMEOUT):
            spec = self._cluster.refresh()
            local = self._cluster.node(node)
            local.check_stopped()
            if (local.spec.token or spec.token) == token and holds_member(local.data_dir):
                return f"{node}: was restored before"
            check_no_member(node, local.data_dir)
            binary = self._cluster.binary_for(node)
            new = replace(
                local.spec,
                token=token,
                # List only this member, so that the node cannot start if it loses its data.
                initial_cluster=initial_cluster_flag({node: initial_cluster[node]}),
                initial_state="existing",
                etcd_version=binary.version,
                next_version="",
            )
            # Save the token first. If data exists together with this token, the restore is known to be
            # complete.
            self._cluster.save(spec.changed(new))
            flags = restore_flags(node, initial_cluster, token)
            tool = self._restore(local, [snapshot, *flags], binary, bump)
        return f"{node}: restored from {snapshot} with {tool}"

    def _restore(self, node: LocalNode, args: Sequence[str], binary: Binary, bump: int) -> str:
        command = restore_tool(binary)
        # The data directory may be a symlink to another disk.
        place = node.data_dir.resolve()
        for stale in place.parent.glob(f".restore-{node.name}-*"):
            # Left over from a killed restore. We hold the lock, so no other restore is running.
            shutil.rmtree(stale, ignore_errors=True)
        try:
            with tempfile.TemporaryDirectory(prefix=f".restore-{node.name}-", dir=place.parent) as work:
                data_dir = Path(work) / "data"
                argv = [*command, "snapshot", "restore", *args, "--data-dir", str(data_dir)]
                if bump and restore_supports_flag(command, "--bump-revision"):
                    argv += ["--bump-revision", str(bump), "--mark-compacted"]
                _run(node.name, argv, restore_timeout(args[0]))
                if place.is_dir():
                    place.rmdir()
                data_dir.rename(place)
        except OSError as error:
            raise ProviderError(f"{node.name}: {error.filename}: {error.strerror}") from None
        return f"{Path(command[0]).name} {binary.version}"


def restore_tool(binary: Binary) -> list[str]:
    """Return the restore tool that matches an etcd binary: ``etcdutl`` since 3.5, else ``etcdctl``.

    Raises ProviderError if the tool is not in the same directory as etcd.
    """
    name = "etcdutl" if minor_version(binary.version) >= (3, 5) else "etcdctl"
    tool = Path(binary.path).with_name(name)
    if not (tool.is_file() and os.access(tool, os.X_OK)):
        raise ProviderError(f"{tool}: there is no {name} beside etcd {binary.version}")
    return [str(tool)]


def restore_supports_flag(command: list[str], flag: str) -> bool:
    """Return whether the tool's ``snapshot restore`` command supports a flag."""
    argv = [*command, "snapshot", "restore", "--help"]
    result = subprocess.run(
        argv,
        capture_output=True,
        text=True,
        errors="replace",
        check=False,
        timeout=10,
        env=tool_environment(),
    )
    return flag in result.stdout


def _run(node: str, argv: list[str], timeout: float) -> None:
    try:
        result = subprocess.run(
            argv, capture_output=True, text=True, errors="replace", check=False, timeout=timeout,
            env=tool_environment(), stdin=subprocess.DEVNULL,
        )  # fmt: skip
    except subprocess.TimeoutExpired:
        raise NodeError(f"{node}: {argv[0]} did not finish the restore within {timeout:g} s") from None
    if result.returncode:
        output = (result.stderr or result.stdout).strip().splitlines()
        # The error is on the last line, after the log output.
        raise NodeError(
            f"{node}: {Path(argv[0]).name}: {sanitize(output[-1] if output else 'no reason given', 200)}"
        )
