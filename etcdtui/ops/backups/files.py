"""Gives a snapshot as a file of this machine, wherever it is kept."""

from __future__ import annotations

import contextlib
import json
import os
import time
from collections.abc import Iterator
from dataclasses import asdict, replace
from pathlib import Path

from etcdtui import paths
from etcdtui.ops.backups import encryption, snapshots
from etcdtui.ops.backups.address import is_address, split
from etcdtui.ops.backups.storage import Directory
from etcdtui.ops.backups.store import SnapshotStore
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.plan import Args, Step

_KEPT = 86_400.0
"""Seconds after which a copy that was made here is deleted: it holds all secrets of its cluster."""


def located(place: str) -> tuple[SnapshotStore, str]:
    """Return where a snapshot is kept, and its name there. Raises UsageError."""
    if is_address(place):
        folder, name = split(place)
        return SnapshotStore.at(folder), name
    path = Path(place).expanduser().absolute()
    return SnapshotStore(Directory(path.parent)), path.name


def local_file(place: str, identity: Path | None = None) -> Path:
    """Return the path of a snapshot: the file that was named, else a verified copy in the user's cache.

    The copy stays for a day, so that an interrupted restore can go on.

    Args:
        place: an address such as ``s3://bucket/prod/NAME.db``, or a path.
        identity: file with the secret key of an encrypted one.

    Raises:
        SnapshotError: it is not there, or damaged.
        UsageError: it is encrypted for another key, or no credentials were found.
    """
    if not is_address(place) and not _is_encrypted(path := Path(place).expanduser().absolute()):
        return path
    kept, name = located(place)
    directory = paths.cache_dir() / "snapshots"
    copy, origin = directory / name.removesuffix(encryption.ENDING), kept.record(name)
    known = snapshots.origin_of(copy)
    if known is not None and origin is not None and known.sha256 == origin.sha256:
        os.utime(copy)
        return copy
    _delete_old(directory)
    sizes = kept.place.sizes()
    if name not in sizes:
        raise snapshots.SnapshotError(
            f"{place}: there is no such snapshot", f"etcdtui snapshot list {kept.place}"
        )
    with snapshots.replacing(copy, sizes[name]) as write:
        kept.receive(name, write, identity)
    if origin is not None:
        record = json.dumps(asdict(replace(origin, stored=0)), indent=2)
        with contextlib.suppress(OSError):
            paths.replace_file(snapshots.origin_file(copy), record)
    return copy


def forget_steps(path: Path) -> tuple[Step, ...]:
    """Return the step that deletes a copy that `local_file` has made; none for a file of the operator."""
    if path.parent != paths.cache_dir() / "snapshots":
        return ()
    title = f"delete the copy of {path.name} on this machine"
    return (Step(verb="backup.forget", args={"name": path.name}, title=title, call=f"rm {path}"),)


@executor("backup.forget")
def _forget(args: Args, _context: Context) -> str:
    """Delete the copy of a snapshot. Args: ``name`` of its file."""
    path = paths.cache_dir() / "snapshots" / Path(args["name"]).name
    _delete(path)
    return f"{path}: deleted"


@contextlib.contextmanager
def readable(place: str, identity: Path | None = None) -> Iterator[Path]:
    """Yield the path of a snapshot as `local_file` does, and delete the copy afterwards."""
    path = local_file(place, identity)
    try:
        yield path
    finally:
        if path.parent == paths.cache_dir() / "snapshots":
            _delete(path)


def _is_encrypted(path: Path) -> bool:
    try:
        with path.open("rb") as stream:
            return stream.read(len(encryption.MAGIC)) == encryption.MAGIC
    except OSError:
        # Whoever reads it says what is wrong.
        return False


def _delete_old(directory: Path) -> None:
    for path in directory.glob("*"):
        with contextlib.suppress(OSError):
            if path.suffix != ".json" and time.time() - path.stat().st_mtime > _KEPT:
                _delete(path)


def _delete(path: Path) -> None:
    for each in (path, snapshots.origin_file(path)):
        with contextlib.suppress(OSError):
            each.unlink()
