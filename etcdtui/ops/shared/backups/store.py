"""Saves, lists, verifies and deletes the snapshots in one directory or bucket folder.

An unencrypted snapshot is stored as etcd sent it. Its record, ``<name>.json``, is written last. So a snapshot
without a record is incomplete or was not saved by etcdtui, and it is never listed or deleted. Its v2 keys,
``<name>.v2``, are encrypted, verified and deleted with it.
"""

import hashlib
import json
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager, nullcontext
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path
from queue import SimpleQueue
from typing import NamedTuple

from etcdtui.etcd.storage.stream_hash import DatabaseHash
from etcdtui.model.text import plural, sanitize, si_bytes
from etcdtui.model.unknown import Unknown
from etcdtui.ops.shared.backups import encryption, replacing, retention, snapshots, v2_file
from etcdtui.ops.shared.backups.ownership import HashAt, no_hash
from etcdtui.ops.shared.backups.snapshots import (
    Checksum,
    Origin,
    Saved,
    SeriesLink,
    SnapshotError,
    SnapshotStatus,
    V2Record,
)
from etcdtui.ops.shared.backups.storage import (
    Directory,
    NotFound,
    Storage,
    StorageDenied,
    Write,
    open_storage,
)
from etcdtui.tasks import Tasks, parallel

_RECORD_SUFFIX = ".json"
_MAX_RECORD_BYTES = 1 << 16
_PARALLEL_READS = 16
_MAX_NAMES = 3
_BLOCK_BYTES = 1 << 20


def _blocks(chunks: Iterable[bytes], progress: Callable[[int], None]) -> Iterator[bytes]:
    """Join etcd's chunks of 32 KiB, which are too small to be worth passing to another thread."""
    parts = list[bytes]()
    received = 0
    joined = 0
    for chunk in chunks:
        parts.append(chunk)
        progress(received := received + len(chunk))
        if received - joined >= _BLOCK_BYTES:
            yield b"".join(parts)
            parts = []
            joined = received
    if parts:
        yield b"".join(parts)


@contextmanager
def _in_background(consume: Write) -> Iterator[Write]:
    """Pass one block at a time to a thread. Its error is raised by the next call, or on exit."""
    blocks = SimpleQueue[bytes | None]()
    is_ready = SimpleQueue[bool]()

    def drain() -> None:
        is_ready.put(item=True)
        while (block := blocks.get()) is not None:
            consume(block)
            is_ready.put(item=True)

    def submit(block: bytes) -> None:
        if task.done() or not is_ready.get():
            task.result()
        blocks.put(block)

    with Tasks("") as tasks:
        try:
            task = tasks.submit("snapshot", drain)
            task.add_done_callback(lambda _: is_ready.put(item=False))
            yield submit
        finally:
            blocks.put(None)
    task.result()


class Listing(NamedTuple):
    """The snapshots in a store."""

    saved: tuple[Saved, ...]
    """The complete snapshots, oldest first. Their paths are relative to the store."""
    damaged: tuple[str, ...]
    """One message for each incomplete snapshot and each unreadable record."""


class Stored(NamedTuple):
    """The result of a save."""

    status: SnapshotStatus
    origin: Origin
    set_aside: str = ""
    """Says where the earlier file of that name is now, and why; empty if there was none to keep."""


class Pruned(NamedTuple):
    """The result of retention."""

    deleted: tuple[str, ...] = ()
    doubtful: tuple[str, ...] = ()
    """The snapshots that stay because they may belong to another cluster with the same ID."""

    def deletions(self, keep: int, days: float = 0) -> str:
        """Describe `deleted`, which this retention has caused. Empty if there are none."""
        if not self.deleted:
            return ""
        rule = f"beyond the last {keep}" if keep else f"older than {plural(int(days), 'day')}"
        return f"deleted, {rule}: {', '.join(self.deleted)}"

    def doubt(self) -> str:
        """Describe `doubtful`. Empty if there are none."""
        if not self.doubtful:
            return ""
        count = plural(len(self.doubtful), "snapshot")
        names = ", ".join(self.doubtful[:_MAX_NAMES]) + (", ..." if self.doubtful[_MAX_NAMES:] else "")
        return f"retention keeps {count} that may belong to another cluster with the same ID: {names}"


@dataclass(frozen=True, slots=True)
class SnapshotStore:
    """The snapshots in one directory or bucket folder. All methods raise SnapshotError."""

    storage: Storage
    _records: dict[str, Origin] = field(default_factory=dict)
    """Cached by snapshot name, because the recorder lists the store repeatedly."""

    @classmethod
    def at(cls, location: str | Path) -> SnapshotStore:
        """Return the store at an address or in a directory. Raises UsageError."""
        return cls(open_storage(str(location)))

    def location(self, name: str) -> str:
        return f"{self.storage}{sanitize(name)}"

    def listing(self, *, skip_denied: bool = False) -> Listing:
        """Return the snapshots that etcdtui has saved. A record that cannot be fetched is an error.

        Args:
            skip_denied: leave out records that this user may not read, as in a shared directory.
        """
        listing, unreadable = self._list(skip_denied=skip_denied)
        return Listing(listing.saved, (*listing.damaged, *unreadable))

    def _list(self, *, skip_denied: bool) -> tuple[Listing, list[str]]:
        """Return the listing of the readable records, and a message for each of the others."""
        try:
            sizes = self.storage.sizes()
        except StorageDenied:
            if not (skip_denied and self.is_local):
                raise
            sizes = {}
        names = [name for name in sorted(sizes) if f"{name}{_RECORD_SUFFIX}" in sizes]
        names = [name for name in names if self.is_local or name.endswith(retention.SUFFIXES)]

        def read(name: str) -> Origin | Unknown | None:
            try:
                return self._records.get(name) or self._read_record(name)
            except StorageDenied:
                if not skip_denied:
                    raise
                return None

        # Starting a thread takes longer than reading a local file.
        origins = (
            list(map(read, names)) if self.is_local else parallel("record", read, names, _PARALLEL_READS)
        )
        records = {
            name: origin for name, origin in zip(names, origins, strict=True) if isinstance(origin, Origin)
        }
        self._records.clear()
        self._records.update(records)
        saved = []
        damaged = []
        for name, origin in records.items():
            if sizes[name] != (expected := origin.stored or origin.size):
                sizes_text = f"{si_bytes(sizes[name])} of {si_bytes(expected)}"
                damaged.append(f"{self.location(name)}: incomplete: {sizes_text}")
            elif not self._was_overwritten(name, origin):
                saved.append(Saved(Path(name), origin))
                if origin.v2 and origin.v2.stored not in (0, sizes.get(v2_file.name_for(name))):
                    damaged.append(f"{self.location(v2_file.name_for(name))}: missing or incomplete")
        pairs = zip(names, origins, strict=True)
        # An empty object is a placeholder of another tool.
        unreadable = [origin.reason for name, origin in pairs if isinstance(origin, Unknown) and sizes[name]]
        return Listing(snapshots.oldest_first(saved), tuple(damaged)), unreadable

    @property
    def is_local(self) -> bool:
        """Whether the store is a directory."""
        return isinstance(self.storage, Directory)

    def _was_overwritten(self, name: str, origin: Origin) -> bool:
        """Return whether another tool has replaced a local file with a snapshot of the same size."""
        if not isinstance(self.storage, Directory) or origin.stored:
            return False
        try:
            return snapshots.stated_checksum(self.storage.path / name) != (origin.size, origin.sha256)
        except OSError:
            return True

    def record(self, name: str) -> Origin | None:
        """Return the record of a snapshot; None if it has none, or has a `record_problem`."""
        origin = self._read_record(name)
        return None if isinstance(origin, Unknown) else origin

    def record_problem(self, name: str) -> str:
        """Return the error from reading a snapshot's record; empty if the record is valid or missing."""
        try:
            origin = self._read_record(name)
        except SnapshotError as error:
            return error.message
        return origin.reason if isinstance(origin, Unknown) else ""

    def _read_record(self, name: str) -> Origin | Unknown | None:
        file = f"{name}{_RECORD_SUFFIX}"
        try:
            origin = snapshots.parse_origin(self.storage.read(file, 0, _MAX_RECORD_BYTES))
        except NotFound:
            return None
        if isinstance(origin, Unknown):
            return Unknown(f"the record {self.location(file)} cannot be read: {origin.reason}")
        return origin

    # -- saving ----------------------------------------------------------------------------

    def save(
        self,
        name: str,
        chunks: Iterable[bytes],
        expected_size: int,
        describe: Callable[[SnapshotStatus], Origin],
        progress: Callable[[int], None],
        recipient: str = "",
        link: Callable[[Origin, list[Saved]], SeriesLink] | None = None,
        *,
        v2: v2_file.V2Keys | None = None,
        read_hash: HashAt = no_hash,
    ) -> Stored:
        """Verify a snapshot while it is written, then write its record. Every save goes through here.

        An existing snapshot of that name is replaced only when the new one is complete. It stays under
        another name if the new one may lack its data.

        Args:
            describe: returns the record for the verified snapshot.
            progress: called with the bytes received so far.
            recipient: the public key to encrypt for; empty for no encryption.
            link: connects the record with the earlier snapshots in the store.
            v2: the keys of the v2 API; None if they were not looked for.
            read_hash: asks the cluster whether it has the history of the existing snapshot.
        """
        key = encryption.parse_recipient(recipient) if recipient else None
        # List first, so that an unreachable storage fails before etcd starts to send.
        earlier = [saved for saved in self.listing(skip_denied=True).saved if saved.path.name != name]

        with ExitStack() as stack:
            # An exception inside this block discards the upload.
            with self.storage.upload(name, expected_size) as write:
                status, stored = self._receive(name, _blocks(chunks, progress), write, key)
                former = None
                if isinstance(self.storage, Directory):
                    former = stack.enter_context(replacing.held(self.storage.path / name))

            if isinstance(self.storage, Directory) and key is None:
                # etcdutl needs a plain file. It also runs bbolt's consistency check.
                figures = snapshots.read_with_etcdutl(self.storage.path / name)
                status = replace(status, **figures._asdict()) if figures is not None else status
            origin = replace(describe(status), stored=stored, v2=self._write_v2(name, status, v2, key))

            reason = former.judge(origin, read_hash) if former else ""
            if former and reason and former.origin:
                earlier.append(Saved(Path(former.path.name), former.origin))
            earlier = [saved for saved in earlier if saved.origin.cluster_id == origin.cluster_id]
            origin = replace(origin, number=max((saved.origin.number for saved in earlier), default=0) + 1)
            if link is not None:
                origin = replace(origin, link=link(origin, earlier))
            self._write_record(name, origin)

        if not former or not reason:
            return Stored(status, origin)
        return Stored(
            status, origin, f"the earlier file is kept as {self.location(former.path.name)}: {reason}"
        )

    def _receive(
        self, name: str, blocks: Iterable[bytes], write: Write, key: object | None
    ) -> tuple[SnapshotStatus, int]:
        """Verify and write a snapshot. Return its status and `Origin.stored`."""
        checksum = Checksum()
        database = DatabaseHash()
        stored = 0

        def received(add_to_checksum: Write) -> Iterator[bytes]:
            for block in blocks:
                add_to_checksum(block)
                yield block
                database.add(block)

        def count_and_write(data: bytes) -> None:
            nonlocal stored
            stored += len(data)
            write(data)

        with _in_background(checksum.add) as add_to_checksum:
            if key is not None:
                encryption.encrypt(received(add_to_checksum), count_and_write, key)
            else:
                # An upload to a bucket has its own thread.
                with _in_background(write) if self.is_local else nullcontext(write) as write_block:
                    for block in received(add_to_checksum):
                        write_block(block)
        return self._status(name, checksum.size, checksum.require(name), database), stored

    def _write_v2(
        self, name: str, status: SnapshotStatus, v2: v2_file.V2Keys | None, key: object | None
    ) -> V2Record | None:
        if v2 is None:
            return None
        if v2.store is None:
            return V2Record(is_complete=not v2.problem)

        content = v2_file.encode(v2.store, status.sha256)
        data = content
        if key is not None:
            parts = list[bytes]()
            encryption.encrypt([content], parts.append, key)
            data = b"".join(parts)
        self.storage.replace(v2_file.name_for(name), data)
        return V2Record(len(v2.keys), len(data), hashlib.sha256(content).hexdigest(), not v2.problem)

    def _write_record(self, name: str, origin: Origin) -> None:
        self._records.pop(name, None)
        self.storage.replace(f"{name}{_RECORD_SUFFIX}", json.dumps(asdict(origin), indent=2).encode())

    def _status(self, name: str, size: int, sha256: str, database: DatabaseHash) -> SnapshotStatus:
        try:
            contents = database.end()
        except ValueError as error:
            # The checksum is valid, so the member's own database file is corrupt.
            text = f"{self.location(name)}: the database is damaged: {error}"
            raise SnapshotError(text, "use another snapshot, or save it from another member") from None
        crc, revision, entries = contents or (None, None, None)
        return SnapshotStatus(size, sha256, crc, revision, entries)

    # -- reading and deleting --------------------------------------------------------------

    def verify(self, name: str, identity: Path | None = None) -> SnapshotStatus:
        """Read and verify a snapshot without storing it. `identity` is the file with its secret key."""
        status = self.download(name, lambda _data: None, identity)
        self.read_v2(name, self.record(name), identity)
        return status

    def read_v2(self, name: str, origin: Origin | None, identity: Path | None = None) -> bytes | None:
        """Return the decrypted and verified file with a snapshot's v2 keys; None if it has none."""
        if origin is not None and not origin.has_v2_file:
            return None

        file = v2_file.name_for(name)
        location = self.location(file)
        if file not in self.storage.sizes():
            if origin is None:
                return None
            raise SnapshotError(f"{location}: the snapshot's v2 keys are missing", "copy this file with it")

        content = b"".join(self.storage.blocks(file))
        if content.startswith(encryption.MAGIC):
            parts = list[bytes]()
            encryption.decrypt(location, [content], parts.append, encryption.identities(identity, location))
            content = b"".join(parts)
        if origin and origin.v2 and hashlib.sha256(content).hexdigest() != origin.v2.sha256:
            raise SnapshotError(f"{location}: damaged or incomplete: wrong checksum", "use another snapshot")
        return content

    def download(self, name: str, write: Write, identity: Path | None = None) -> SnapshotStatus:
        """Pass the decrypted snapshot to `write`. A wrong checksum is raised only after the last chunk."""
        location = self.location(name)
        checksum = Checksum()
        database = DatabaseHash()

        def check_and_write(data: bytes) -> None:
            if not checksum.size:
                snapshots.check_head(location, data)
            checksum.add(data)
            database.add(data)
            write(data)

        if self.storage.read(name, 0, 64).startswith(encryption.MAGIC):
            keys = encryption.identities(identity, location)
            encryption.decrypt(location, self.storage.blocks(name), check_and_write, keys)
        else:
            for block in self.storage.blocks(name):
                check_and_write(block)
        digest = checksum.end()
        origin = self.record(name)
        if not digest or (origin is not None and digest != origin.sha256):
            hint = "use another snapshot; etcdtui snapshot list shows them"
            raise SnapshotError(f"{location}: damaged or incomplete: wrong checksum", hint)
        return self._status(name, checksum.size, digest, database)

    def delete(self, name: str) -> None:
        """Delete a snapshot. The record goes last, because `prune` ignores a snapshot without one."""
        origin = self._records.get(name) or self.record(name)
        self.storage.delete(name)
        if origin is not None and origin.has_v2_file:
            self.storage.delete(v2_file.name_for(name))
        self.storage.delete(f"{name}{_RECORD_SUFFIX}")

    def prune(self, written: str, keep: int, days: float, now: float) -> Pruned:
        """Delete the expired snapshots of the cluster whose snapshot `written` was just saved."""
        if not keep and not days:
            return Pruned()

        listing, unreadable = self._list(skip_denied=self.is_local)
        decision = retention.decide(listing.saved, Path(written), keep, days, now)
        names = [path.name for path in decision.expired]
        doubtful = [path.name for path in decision.doubtful]
        if names and unreadable:
            # That record may be the only sign of a loss of data, after which all earlier snapshots must stay.
            raise SnapshotError(
                unreadable[0], "nothing was deleted; move that record away to resume retention"
            )

        for saved in decision.linked:
            self._write_record(saved.path.name, saved.origin)
        for count, name in enumerate(names):
            try:
                self.delete(name)
            except SnapshotError as error:
                if not count:
                    raise
                done = Pruned(tuple(map(sanitize, names[:count]))).deletions(keep, days)
                raise SnapshotError(f"{error.message}; already {done}", error.hint) from None
        return Pruned(tuple(map(sanitize, names)), tuple(map(sanitize, doubtful)))
