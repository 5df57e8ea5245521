"""Finds the snapshots in several directories and buckets, also those that other tools have saved."""

from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from etcdtui.debug_log import suppress
from etcdtui.ops.shared.backups import encryption, snapshots
from etcdtui.ops.shared.backups.snapshots import Origin, SnapshotStatus
from etcdtui.ops.shared.backups.storage import Directory
from etcdtui.ops.shared.backups.store import SnapshotStore

_SUFFIXES = (".db", ".snap", ".snapshot", f".db{encryption.SUFFIX}")
"""A file without a record is listed if its name has one of these suffixes."""


class Backup(NamedTuple):
    """A snapshot in a store."""

    store: SnapshotStore
    name: str
    size: int
    """The stored size in bytes."""
    time: float | None
    """When it was saved, in Unix seconds; None for an object without a record."""
    origin: Origin | None
    """Its record; None if another tool has saved it, or if it has a `record_problem`."""
    record_problem: str = ""

    @property
    def location(self) -> str:
        """Return its path or address."""
        return f"{self.store.storage}{self.name}"

    @property
    def is_incomplete(self) -> bool:
        return self.origin is not None and self.size != (self.origin.stored or self.origin.size)

    @property
    def is_encrypted(self) -> bool:
        return self.name.endswith(encryption.SUFFIX)

    def verify(self, identity: Path | None) -> SnapshotStatus:
        """Read the whole snapshot and check it. Raises SnapshotError, or UsageError for a wrong key."""
        if self.store.is_local and not self.is_encrypted:
            status = snapshots.snapshot_status(Path(self.location))
            self.store.read_v2(self.name, self.origin)
            return status
        return self.store.verify(self.name, identity)


def backups_in(place: str) -> Iterator[Backup]:
    """Yield the snapshots in a directory or at an address. Raises SnapshotError or UsageError."""
    store = SnapshotStore.at(place)
    sizes = store.storage.sizes()
    records = {saved.path.name: saved.origin for saved in store.listing(skip_denied=True).saved}
    for name, size in sizes.items():
        origin = records.get(name)
        if origin is None and not name.endswith(_SUFFIXES):
            continue
        if origin is None and f"{name}.json" in sizes:
            with suppress(snapshots.SnapshotError):
                origin = store.record(name)
            if origin is not None and size == (origin.stored or origin.size):
                # The listing omits a complete file only if another tool has overwritten it.
                origin = None
        problem = store.record_problem(name) if origin is None and f"{name}.json" in sizes else ""
        yield Backup(store, name, size, origin.time if origin else _modified(store, name), origin, problem)


def _modified(store: SnapshotStore, name: str) -> float | None:
    with suppress(OSError):
        return (store.storage.path / name).stat().st_mtime if isinstance(store.storage, Directory) else None
    return None
