"""The things that can be compared: a node's files, a snapshot, and the cluster that serves."""

import contextlib
import zlib
from abc import ABC, abstractmethod
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import replace
from functools import cached_property, partial
from typing import IO

from etcdtui.errors import EtcdError, NodeError, NotReadable, Refused
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.storage.database import BLOCK, CHUNK, File, UncachedFile, read_database, read_root
from etcdtui.model.cluster import EndpointStatus
from etcdtui.model.unknown import ABSENT, PRESENT, Presence, Unknown
from etcdtui.providers.offline.data_dir import DATABASE, DataFiles, StoredData
from etcdtui.providers.offline.download import downloaded, snapshot_of
from etcdtui.providers.offline.raft_log import LogEntry
from etcdtui.providers.offline.recent_writes import (
    DataCopy,
    StoredWrite,
    read_committed,
    read_sample,
)

READ_TIMEOUT = 8.0
_PART_BYTES = 4 << 20
_HAS_V2_KEYS = "it may have v2 keys, which are in no database"


class Store(ABC):
    """One side of a comparison. The methods raise EtcdtuiError, or one of `DAMAGED`."""

    @property
    @abstractmethod
    def copy(self) -> DataCopy | Unknown:
        """The end of its raft log and of its database."""

    @property
    @abstractmethod
    def size(self) -> int:
        """The bytes of its database."""

    @property
    @abstractmethod
    def max_revision(self) -> int:
        """The highest revision that it can have."""

    @abstractmethod
    def database(self) -> AbstractContextManager[File]:
        """Give access to the whole database on this machine."""

    def last_writes(self) -> Sequence[StoredWrite]:
        return self.copy.sample.writes if isinstance(self.copy, DataCopy) else ()

    def lacks(self, writes: Sequence[StoredWrite]) -> bool:
        """Return whether it provably has never had one of these changes."""
        return any(write.revision > self.max_revision for write in writes)

    def kept_log(self) -> StoredData | Unknown:
        """Describe the raft log. Its `committed` is the index of the last entry that is kept."""
        if isinstance(self.copy, Unknown):
            return self.copy
        return replace(self.copy.data, committed=self.copy.data.recovered_index)

    def read_log(self, index: int, committed: int) -> Mapping[int, LogEntry]:
        """See `read_committed`."""
        del index, committed
        return {}

    def outside_database(self) -> str:
        """Describe the writes that it may have besides its database; empty if there are none."""
        return ""


class Directory(Store):
    """A data directory or an archive.

    Args:
        is_v2_kept: whether a plan has carried its v2 keys over, so that they need no comparison.
    """

    def __init__(
        self,
        node: str,
        copy: DataCopy | Unknown,
        open_files: Callable[[], AbstractContextManager[DataFiles | None]],
        *,
        is_v2_kept: bool = False,
    ) -> None:
        self._is_v2_kept = is_v2_kept
        self.node = node
        self._copy = copy
        self._open_files = open_files

    @property
    def copy(self) -> DataCopy | Unknown:
        return self._copy

    @property
    def size(self) -> int:
        return self._known().sample.size

    @property
    def max_revision(self) -> int:
        copy = self._known()
        unread = max(0, copy.data.replayed - len(copy.log))
        return copy.data.revision + len(copy.unapplied) + unread

    def read_log(self, index: int, committed: int) -> Mapping[int, LogEntry]:
        with self._files() as files:
            return read_committed(self.node, files, index, committed)

    def outside_database(self) -> str:
        if self.max_revision > self._known().data.revision or self._known().has_unapplied_access:
            return "its last writes are only in its WAL"
        return _HAS_V2_KEYS if self.has_v2_keys() else ""

    def has_v2_keys(self) -> bool:
        """Return whether it may have v2 keys that nothing has carried over."""
        if self._is_v2_kept:
            return False
        with self._files() as files:
            return files.may_have_v2()

    @contextlib.contextmanager
    def database(self) -> Iterator[File]:
        with self._files() as files, downloaded(self._read_database(files), self.size) as file:
            yield file

    def _read_database(self, files: DataFiles) -> Iterator[bytes]:
        length = files.list().get(DATABASE, (0, 0))[0]
        file = File(partial(files.read, DATABASE), DATABASE, length)
        head = file.read(0, min(length, CHUNK))
        _, size = read_root(file)

        for start in range(0, size, _PART_BYTES):
            blocks = min(_PART_BYTES, size - start) // BLOCK
            yield from files.read(DATABASE, [(start // BLOCK, blocks)])

        # Each transaction rewrites a meta page, and lets the next one reuse the pages that were read.
        if files.read(DATABASE, [(0, CHUNK // BLOCK)])[0] != head:
            raise NodeError(f"{self.node}: its database has changed while it was read")

    def _known(self) -> DataCopy:
        if isinstance(self._copy, Unknown):
            error = NodeError if self._copy.has_failed else NotReadable
            raise error(f"the data of {self.node} could not be read: {self._copy.reason}")
        return self._copy

    @contextlib.contextmanager
    def _files(self) -> Iterator[DataFiles]:
        with self._open_files() as files:
            if files is None:
                raise NodeError(f"{self.node} has no volume")
            yield files


class Snapshot(Store):
    """A snapshot on this machine."""

    def __init__(self, stream: IO[bytes], own_keys: Collection[bytes]) -> None:
        self._file = UncachedFile(stream)
        self._own_keys = own_keys

    @property
    def copy(self) -> Unknown:
        return Unknown("a snapshot has no raft log")

    @property
    def size(self) -> int:
        return self._file.size

    @property
    def max_revision(self) -> int:
        return read_database(self._file).revision

    def last_writes(self) -> Sequence[StoredWrite]:
        return read_sample(self._file, self._own_keys).writes

    def database(self) -> AbstractContextManager[File]:
        return contextlib.nullcontext(self._file)


class Serving(Store):
    """The cluster that serves, as its leader has it.

    Args:
        api: the leader's.
        read_leader: returns the leader's data directory, which only some comparisons need.
    """

    def __init__(self, api: EtcdReader, read_leader: Callable[[], Directory]) -> None:
        self.api = api
        self._read_leader = read_leader

    @cached_property
    def _leader(self) -> Directory:
        return self._read_leader()

    @property
    def copy(self) -> DataCopy | Unknown:
        return self._leader.copy

    @property
    def size(self) -> int:
        return self.status().db_size

    @property
    def max_revision(self) -> int:
        return self.status().revision

    def status(self) -> EndpointStatus:
        return self.api.status(READ_TIMEOUT)

    def lacks(self, writes: Sequence[StoredWrite]) -> bool:
        is_compacted = False
        for write in writes:
            presence = self._presence(write, is_compacted=is_compacted)
            if presence is ABSENT:
                return True
            is_compacted |= isinstance(presence, Unknown)
        return False

    def _presence(self, write: StoredWrite, *, is_compacted: bool) -> Presence:
        """It avoids the requests that etcd would refuse, because the diagnosis reports many as a fault."""
        page = self.api.read_range(write.key, b"", READ_TIMEOUT)
        if write.revision > page.revision:
            return ABSENT

        item = next(iter(page.keys), None)
        is_deletion = write.checksum is None
        may_be_deleted_since = item is None and not is_deletion
        is_changed_since = item is not None and item.mod_revision > write.revision
        if may_be_deleted_since or is_changed_since:
            no_history = Unknown(f"the cluster has no history at revision {write.revision}")
            if is_compacted:
                return no_history
            try:
                page = self.api.read_range(write.key, b"", READ_TIMEOUT, revision=write.revision)
            except Refused:
                return no_history
            item = next(iter(page.keys), None)

        if item is None:
            return PRESENT if is_deletion else ABSENT
        is_same = item.mod_revision == write.revision and zlib.crc32(item.value) == write.checksum
        return PRESENT if is_same else ABSENT

    def kept_log(self) -> StoredData | Unknown:
        if isinstance(self.copy, Unknown):
            return Unknown(f"the WAL of the leader cannot be read: {self.copy.reason}", self.copy.has_failed)

        status = self.status()
        data = self.copy.data
        if (data.cluster_id, data.member_id) != (status.cluster_id, status.member_id):
            return Unknown("the leader runs on other files than its settings name")
        return replace(data, committed=status.raft_index)

    def read_log(self, index: int, committed: int) -> Mapping[int, LogEntry]:
        return self._leader.read_log(index, committed)

    def outside_database(self) -> str:
        try:
            return _HAS_V2_KEYS if self.api.v2_keys(READ_TIMEOUT) else ""
        except EtcdError:
            return _HAS_V2_KEYS

    def database(self) -> AbstractContextManager[File]:
        return snapshot_of(self.api, self.size)
