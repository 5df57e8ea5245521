"""Provides any snapshot as a plain local file: downloads and decrypts it into the cache if necessary.

A cached copy contains all secrets of its cluster. It exists only while a process uses it or an unfinished
plan needs it. A process shows its use by a shared lock on the cache directory.
"""

import atexit
import contextlib
import fcntl
import json
import os
import threading
from collections.abc import Iterator
from dataclasses import asdict, replace
from pathlib import Path

from etcdtui import paths
from etcdtui.debug_log import suppress
from etcdtui.errors import UsageError, os_errors
from etcdtui.etcd.storage.snapshot_file import SnapshotFile
from etcdtui.ops.arguments.backups import DeleteCachedSnapshot
from etcdtui.ops.arguments.recovery import CopyData, RestoreNode, SaveV2Keys
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.plan import Plan, Step, all_args
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.ops.shared.backups import encryption, snapshots, v2_file
from etcdtui.ops.shared.backups.address import is_address, split
from etcdtui.ops.shared.backups.snapshots import Origin, SnapshotError
from etcdtui.ops.shared.backups.storage import Directory
from etcdtui.ops.shared.backups.store import SnapshotStore
from etcdtui.tasks import Tasks
from etcdtui.user_files import user_path

_locks: dict[Path, int] = {}
"""For each copy that this process uses, the locked descriptor of the cache directory."""


def locate(location: str) -> tuple[SnapshotStore, str]:
    """Return the store of a snapshot and its name in that store. Raises UsageError."""
    if is_address(location):
        folder, name = split(location)
        return SnapshotStore.at(folder), name
    path = user_path(location).absolute()
    return SnapshotStore.at(path.parent), path.name


def local_file(location: str, identity: Path | None = None) -> Path:
    """Return the path of a plain local snapshot, or else of a verified copy in the cache.

    Args:
        location: an address such as ``s3://bucket/prod/NAME.db``, or a path.
        identity: the file with the secret key of an encrypted snapshot.

    Raises:
        SnapshotError: the snapshot is missing or damaged.
        UsageError: the secret key or the storage credentials are missing.
    """
    if not is_address(location) and not _is_encrypted(path := user_path(location).absolute()):
        return path
    store, name = locate(location)
    copy = paths.snapshot_cache_dir() / name.removesuffix(encryption.SUFFIX)
    origin = store.record(name)
    _lock(copy)
    cached = snapshots.origin_of(copy)
    if cached is None or origin is None or cached.sha256 != origin.sha256:
        _download(location, copy, origin, identity)

    # Without its v2 keys the snapshot is still of use. A restore notices that they are missing.
    with suppress(SnapshotError, UsageError):
        if content := store.read_v2(name, origin, identity):
            Directory(copy.parent).replace(v2_file.name_for(copy.name), content)
    return copy


def _download(location: str, copy: Path, origin: Origin | None, identity: Path | None) -> None:
    store, name = locate(location)
    sizes = store.storage.sizes()
    if name not in sizes:
        raise SnapshotError(
            f"{location}: there is no such snapshot", f"etcdtui snapshot list {store.storage}"
        )
    with snapshots.atomic_writer(copy, sizes[name]) as write:
        store.download(name, write, identity)
    if origin is not None:
        record = json.dumps(asdict(replace(origin, stored=0)), indent=2)
        with suppress(OSError):
            paths.replace_file(snapshots.origin_file(copy), record)


@contextlib.contextmanager
def readable(location: str, identity: Path | None = None) -> Iterator[Path]:
    """Yield the result of `local_file`, and delete a cached copy afterwards."""
    path = local_file(location, identity)
    try:
        yield path
    finally:
        _release(path, paths.plans_dir())


def verified_keys(path: Path, prefix: bytes) -> SnapshotFile:
    """Open a snapshot to read a prefix, and meanwhile verify its checksum. Raises the EtcdtuiError family."""
    with contextlib.closing(Tasks("")) as tasks, contextlib.ExitStack() as stack:
        verified = tasks.submit("checksum", lambda: snapshots.check(path))
        keys = stack.enter_context(contextlib.closing(SnapshotFile(path, prefix)))
        verified.result()
        stack.pop_all()
    return keys


def _is_encrypted(path: Path) -> bool:
    try:
        with path.open("rb") as stream:
            return stream.read(len(encryption.MAGIC)) == encryption.MAGIC
    except OSError:
        # The caller reports the error when it reads the file.
        return False


# -- lifetime of cached copies ------------------------------------------------------------------


def _lock(copy: Path) -> None:
    """Protect a copy from `delete_unused_copies` until it is released, at the latest at exit."""
    if copy in _locks:
        return
    # If the directory is unusable, writing the copy reports it. Some file systems have no locks.
    with suppress(OSError):
        copy.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        _locks[copy] = os.open(copy.parent, os.O_RDONLY)
        atexit.register(_release, copy, paths.plans_dir())
        fcntl.flock(_locks[copy], fcntl.LOCK_SH)


def _release(copy: Path, plans: Path) -> None:
    if (descriptor := _locks.pop(copy, None)) is not None:
        # Closing is not enough, because a child process that is just starting shares the descriptor.
        with suppress(OSError):
            fcntl.flock(descriptor, fcntl.LOCK_UN)
        os.close(descriptor)
        _delete_unused(copy.parent, PlanStore(plans))


def release_copies(plan: Plan, plans: PlanStore) -> None:
    """Delete the copy of a plan that has ended, unless the plan can still be resumed."""
    for name in _copy_names(plan):
        _release(paths.snapshot_cache_dir() / name, plans.directory)
    _delete_carried_keys(plans.directory)


def delete_unused_copies(plans: PlanStore) -> None:
    """Delete the cached copies that no process uses and no unfinished plan needs."""
    _delete_unused(paths.snapshot_cache_dir(), PlanStore(plans.directory))
    _delete_carried_keys(plans.directory)


def note_carried_keys(file: Path) -> None:
    """Have a plan's file of v2 keys deleted as soon as no unfinished plan needs it."""
    link = _carried_keys_dir() / file.name
    with suppress(OSError):
        link.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        link.unlink(missing_ok=True)
        link.symlink_to(file)


def _carried_keys_dir() -> Path:
    return paths.state_dir() / "carried-keys"


def _delete_carried_keys(directory: Path) -> None:
    with suppress(OSError):
        # A plan is stored before it writes its file, so the links are listed first.
        links = list(_carried_keys_dir().iterdir())
        if not links:
            return

        plans = PlanStore(directory)
        steps = [step for entry in plans.entries() for step in entry.plan.steps]
        needed = {args.path for args in all_args(steps, SaveV2Keys)}
        needed |= {args.v2 for args in all_args(steps, RestoreNode)}
        needed |= {args.v2 for args in all_args(steps, CopyData)}
        for link in links:
            file = link.readlink()
            if str(file) not in needed and not plans.problems:
                file.unlink(missing_ok=True)
                link.unlink(missing_ok=True)


_cleaning = threading.Lock()
"""Keeps a background thread from taking over a command's cleanup, which the exit would then cut short."""


def _delete_unused(cache: Path, plans: PlanStore) -> None:
    with suppress(OSError), contextlib.ExitStack() as stack:
        if not any(cache.iterdir()):
            return
        descriptor = os.open(cache, os.O_RDONLY)
        stack.callback(os.close, descriptor)
        try:
            # Wait for a cleanup in another thread or process. It may have read the plans before one ended.
            with _cleaning:
                fcntl.flock(descriptor, fcntl.LOCK_SH)
                fcntl.flock(descriptor, fcntl.LOCK_UN)
                fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            return
        except OSError:
            # This file system has no locks, so only this process is known.
            if _locks:
                return
        needed = {name for entry in plans.entries() for name in _copy_names(entry.plan)}
        # A plan that cannot be read may need a copy too.
        if not plans.problems:
            files = {file for name in needed for file in v2_file.all_files(cache / name)}
            for path in set(cache.iterdir()) - files:
                _delete(path)


def _delete(copy: Path) -> None:
    """Delete a copy and the files beside it. For a link from `delete_with_plan`, delete its target first."""
    copies = [copy.readlink(), copy] if copy.is_symlink() and copy.readlink().name == copy.name else [copy]
    for each in copies:
        for file in v2_file.all_files(each):
            file.unlink(missing_ok=True)


def _copy_names(plan: Plan) -> list[str]:
    return [Path(args.name).name for args in all_args(plan.steps, DeleteCachedSnapshot)]


def forget_steps(path: Path) -> tuple[Step, ...]:
    """Return the step that deletes a cached copy; no step for the operator's own file."""
    if path.parent != paths.snapshot_cache_dir():
        return ()
    title = f"delete the copy of {path.name} on this machine"
    return (Step.of(DeleteCachedSnapshot(path.name), title, f"delete {path}"),)


def delete_with_plan(path: Path) -> tuple[Step, ...]:
    """Give a plain snapshot in any directory the lifetime of a cached copy, and return its `forget_steps`."""
    link = paths.snapshot_cache_dir() / path.name
    _lock(link)
    if link != path:
        with os_errors(SnapshotError, link):
            if link.is_symlink() and link.readlink() != path:
                _delete(link)
            with suppress(FileExistsError):
                link.symlink_to(path)
    title = f"delete the copy of {path.name} on this machine"
    return (Step.of(DeleteCachedSnapshot(path.name), title, f"delete {path}"),)


@executor(DeleteCachedSnapshot)
def _delete_copy(args: DeleteCachedSnapshot, _context: Context) -> str:
    copy = paths.snapshot_cache_dir() / Path(args.name).name
    with suppress(OSError):
        _delete(copy)
    return f"{copy}: deleted"
