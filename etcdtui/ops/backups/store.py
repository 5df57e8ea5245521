"""The snapshots in object storage or a directory: save, list, verify, delete.

A snapshot is an object that etcd could be restored from as it is, unless it is encrypted. Its record, an
object with ``.json`` behind its name, is written last: what has none was not completed, or etcdtui did not
save it.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path
from typing import NamedTuple

from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.storage.stream_hash import Contents, DatabaseHash
from etcdtui.model.cluster import ClusterSnapshot, EndpointRow
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.ops.backups import encryption, save_snapshot, snapshots
from etcdtui.ops.backups.encryption import ENDING
from etcdtui.ops.backups.retention import expired
from etcdtui.ops.backups.snapshots import Checksum, Origin, Saved, SnapshotError, SnapshotStatus
from etcdtui.ops.backups.storage import Storage, Write, storage

RECORD = ".json"
_AT_ONCE = 16
"""Records that are read at the same time."""


class Listed(NamedTuple):
    """What is at an address."""

    saved: tuple[Saved, ...]
    """The snapshots that are whole, in the order in which they were written. Their paths are names."""
    damaged: tuple[str, ...]
    """One line for each that is not."""


@dataclass(frozen=True, slots=True)
class SnapshotStore:
    """The snapshots at one place.

    All functions raise SnapshotError.
    """

    place: Storage
    _known: dict[str, Origin] = field(default_factory=dict)
    """Records that were read before: they never change."""

    @classmethod
    def at(cls, text: str) -> SnapshotStore:
        """Return the snapshots at an address or in a directory. Raises UsageError."""
        return cls(storage(text))

    def listed(self) -> Listed:
        """Return what etcdtui has saved there."""
        sizes = self.place.sizes()
        names = [name for name in sorted(sizes) if f"{name}{RECORD}" in sizes]
        with ThreadPoolExecutor(_AT_ONCE) as pool:
            records = list(pool.map(lambda name: self._known.get(name) or self.record(name), names))
        self._known.clear()
        found, damaged = [], []
        for name, origin in zip(names, records, strict=True):
            if origin is None:
                continue
            self._known[name] = origin
            if sizes[name] == (whole := origin.stored or origin.size):
                found.append(Saved(Path(name), origin))
            else:
                what = f"{si_bytes(sizes[name])} of {si_bytes(whole)} are there"
                damaged.append(f"{self.place}{sanitize(name)}: incomplete: {what}")
        return Listed(snapshots.in_order(found), tuple(damaged))

    def record(self, name: str) -> Origin | None:
        """Return where a snapshot comes from; None if that is not known."""
        try:
            return snapshots.read_origin(self.place.read(f"{name}{RECORD}", 0, 1 << 16))
        except SnapshotError:
            # Deleted by another, or not permitted: then the snapshot is not ours either.
            return None

    # -- saving ----------------------------------------------------------------------------

    def save(
        self,
        api: EtcdReader,
        snapshot: ClusterSnapshot,
        row: EndpointRow,
        progress: Callable[[int], None],
        *,
        cluster: str,
        count: bool = True,
        recipient: str = "",
    ) -> tuple[str, SnapshotStatus, Origin]:
        """Save a member's database there, while it is received; return its name, what it is, and its record.

        Args:
            progress: called with the bytes received so far.
            cluster: its name for the record.
            count: whether to count the keys, which needs a quorum.
            recipient: a public key to encrypt it for; empty for none.

        Raises:
            SnapshotError: it cannot be written, or has arrived damaged.
            EtcdError: the connection broke.
        """
        key = encryption.recipient(recipient) if recipient else None
        # First: it tells whether the place can be reached before etcd is asked for everything.
        others = self.listed().saved
        status, checksum, passed, stored = save_snapshot.status_of(row), Checksum(), DatabaseHash(), 0
        name = save_snapshot.path_for(snapshot, row, "/").name + (ENDING if key else "")

        def received() -> Iterator[bytes]:
            for chunk in api.snapshot(save_snapshot.DEADLINE):
                checksum.add(chunk)
                passed.add(chunk)
                progress(checksum.size)
                yield chunk

        with self.place.upload(name, status.db_size) as write:

            def put(data: bytes) -> None:
                nonlocal stored
                stored += len(data)
                write(data)

            if key is not None:
                encryption.encrypt(received(), put, key)
            else:
                for chunk in received():
                    put(chunk)
            # What raises in here leaves nothing there.
            digest = snapshots.require(name, checksum)
            contents = self._contents(name, passed)
        own_hash, revision, entries = contents or (None, None, None)
        found = SnapshotStatus(checksum.size, digest, own_hash, revision, entries)
        ours = f"{status.cluster_id:x}"
        keys = save_snapshot.count_keys(api, found.revision) if count else None
        origin = save_snapshot.origin_for(found, cluster, ours, row.name, status.version, keys)
        last = max((each.origin.number for each in others if each.origin.cluster_id == ours), default=0)
        origin = replace(origin, number=last + 1, stored=stored if key else 0)
        self.place.replace(f"{name}{RECORD}", json.dumps(asdict(origin), indent=2).encode())
        return name, found, origin

    def _contents(self, name: str, passed: DatabaseHash) -> Contents | None:
        """Return what was in a snapshot that has passed. Raises SnapshotError: not all of it is there."""
        try:
            return passed.end()
        except ValueError as error:
            # Its checksum may be right: then the member's own file is damaged.
            text = f"{self.place}{sanitize(name)}: the database is damaged: {error}"
            raise SnapshotError(text, "use another snapshot, or save it from another member") from None

    # -- using -----------------------------------------------------------------------------

    def verify(self, name: str, identity: Path | None = None) -> SnapshotStatus:
        """Read a snapshot completely, without keeping it, and compare its checksums.

        Args:
            identity: file with the secret key of an encrypted one.
        """
        return self.receive(name, lambda _data: None, identity)

    def receive(self, name: str, write: Write, identity: Path | None = None) -> SnapshotStatus:
        """Write a snapshot somewhere, decrypted; raise an error at its end if a checksum is wrong."""
        where, checksum, passed = f"{self.place}{sanitize(name)}", Checksum(), DatabaseHash()

        def put(data: bytes) -> None:
            if not checksum.size:
                snapshots.check_head(where, data)
            checksum.add(data)
            passed.add(data)
            write(data)

        is_encrypted = self.place.read(name, 0, 64).startswith(encryption.MAGIC)
        if is_encrypted:
            keys = encryption.identities(identity, where)
            encryption.decrypt(where, self.place.blocks(name), put, keys)
        else:
            for block in self.place.blocks(name):
                put(block)
        digest, origin = checksum.end(), self.record(name)
        if not digest or (origin is not None and digest != origin.sha256):
            hint = "use another one; etcdtui snapshot list shows them"
            raise SnapshotError(f"{where}: damaged or incomplete: wrong checksum", hint)
        own_hash, revision, entries = self._contents(name, passed) or (None, None, None)
        return SnapshotStatus(checksum.size, digest, own_hash, revision, entries)

    def delete(self, name: str) -> None:
        """Delete a snapshot, then its record: one without would never be deleted by `prune`."""
        self.place.delete(name)
        self.place.delete(f"{name}{RECORD}")

    def prune(self, written: str, cluster_id: str, keep: int, days: float, now: float) -> tuple[str, ...]:
        """Delete the `expired` snapshots of a cluster after one was written; return their names."""
        if not keep and not days:
            return ()
        ours = tuple(each for each in self.listed().saved if each.origin.cluster_id == cluster_id)
        gone = [each.path.name for each in expired(ours, Path(written), keep, days, now)]
        for name in gone:
            self.delete(name)
        return tuple(map(sanitize, gone))
