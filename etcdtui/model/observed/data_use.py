"""The files that a running etcd has open, compared with those of its next start. All text is untrusted."""

import posixpath
from collections.abc import Iterable
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase

_DELETED = " (deleted)"


@dataclass(frozen=True, slots=True)
class OpenFile:
    path: str
    """Its present name, as the process sees it."""
    is_in_place: bool
    """Whether the next start finds this very file, and not a copy."""
    is_deleted: bool = False

    @classmethod
    def of_link(cls, target: str, *, is_in_place: bool) -> OpenFile:
        """Parse the target of a link in /proc/PID/fd."""
        return cls(target.removesuffix(_DELETED), is_in_place, target.endswith(_DELETED))


@dataclass(frozen=True, slots=True)
class Disposal:
    """Something that removes files between a stop and the next start."""

    pattern: str
    """An absolute path or a glob. It includes everything below."""
    cause: str
    """Such as ``ExecStopPost of etcd.service``."""
    is_certain: bool = True
    """False if a script decides."""

    def includes(self, path: str) -> bool:
        names = path.split("/")
        patterns = self.pattern.split("/")
        return len(patterns) <= len(names) and all(map(fnmatchcase, names, patterns, strict=False))


@dataclass(frozen=True, slots=True)
class DataUse:
    """The facts about one running etcd."""

    data_dir: str = ""
    """The directory of the next start."""
    wal_dir: str = ""
    database: OpenFile | None = None
    """None if it has no file of that name open."""
    wal: tuple[OpenFile, ...] = ()
    disposals: tuple[Disposal, ...] = ()
    required_mounts: tuple[str, ...] = ()
    """The paths whose file systems the next start mounts first."""
    write_block: str = ""
    """The reason why the next start could not write its data."""
    unread: str = ""
    """The reason why these facts are incomplete."""

    def with_open(self, databases: Iterable[OpenFile], wal: Iterable[OpenFile]) -> DataUse:
        """After a snapshot from the leader, the former database stays open for a moment."""
        database = max(databases, key=lambda file: file.is_in_place, default=None)
        return replace(self, database=database, wal=tuple(wal))

    @property
    def is_in_place(self) -> bool:
        """Whether the next start finds all open files. etcd opens its database before its WAL."""
        has_database = self.database is not None and self.database.is_in_place
        return not self.wal or (has_database and all(file.is_in_place for file in self.wal))

    @property
    def removals(self) -> list[Disposal]:
        """The disposals that include the database or the WAL, by their real or their configured paths."""
        files = [file.path for file in (self.database, *self.wal) if file is not None]
        files += (posixpath.join(self.wal_dir, posixpath.basename(file.path)) for file in self.wal)
        files.append(f"{self.data_dir}/member/snap/db")
        return [disposal for disposal in self.disposals if any(map(disposal.includes, files))]

    @property
    def is_at_risk(self) -> bool:
        return bool(self.removals) or not self.is_in_place
