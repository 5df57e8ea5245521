"""Reads and writes a ``member/snap/*.snap`` file: etcd's v2 store at one raft index.

The store is a tree in JSON. ``/0`` holds the members, ``/1`` the keys of the v2 API, and ``/2`` its users.
"""

import json
from collections.abc import Sequence
from itertools import islice
from pathlib import Path
from typing import NamedTuple

import google_crc32c

from etcdtui.etcd.v2_store import V2Store
from etcdtui.model.wire import decode, encode, fields

MAX_SNAPSHOT_BYTES = 512 << 20
_MAX_FILES = 10
"""The number of files to try. etcd keeps five by default."""


class RaftSnapshot(NamedTuple):
    store: V2Store
    conf_state: bytes
    """The voters and learners, as a protobuf message."""
    raft_index: int
    raft_term: int

    @property
    def file_name(self) -> str:
        return f"{self.raft_term:016x}-{self.raft_index:016x}.snap"

    @property
    def voters(self) -> set[int]:
        return {member for number, _, member in fields(self.conf_state) if number == 1}

    def to_bytes(self) -> bytes:
        metadata = encode((1, self.conf_state), (2, self.raft_index), (3, self.raft_term))
        snapshot = encode((1, json.dumps(self.store, separators=(",", ":")).encode()), (2, metadata))
        return encode((1, google_crc32c.value(snapshot)), (2, snapshot))

    def with_keys_of(self, other: V2Store) -> RaftSnapshot:
        """Return the members of this snapshot with the keys, users and v2 index of another store."""
        children = {**other["Root"]["Children"], "0": self.store["Root"]["Children"]["0"]}
        return self._replace(store={**other, "Root": {**other["Root"], "Children": children}})


class SnapshotSearch(NamedTuple):
    snapshot: RaftSnapshot | None
    has_keys: bool
    """Whether a file that was tried has a trace of v2 keys, even if it is damaged."""
    too_large: str
    """Says which newer file was skipped for its size; empty if none was."""


def parse_snapshot(content: bytes) -> RaftSnapshot:
    """Parse a file. Raises ValueError if it is damaged."""
    try:
        outer = {number: value for number, _, value in islice(fields(content), 2)}
        if google_crc32c.value(outer[2]) != outer.get(1, 0):
            raise ValueError("its checksum is wrong")
        snapshot = decode(outer[2])
        metadata = decode(snapshot[2])
        return RaftSnapshot(json.loads(snapshot[1]), metadata[1], metadata[2], metadata[3])
    except KeyError, TypeError, RecursionError:
        raise ValueError("it is not a raft snapshot") from None


def search_snapshots(files: Sequence[Path]) -> SnapshotSearch:
    """Try the newest files until one is readable."""
    has_keys = False
    too_large = ""
    for file in sorted(files, reverse=True)[:_MAX_FILES]:
        try:
            if file.stat().st_size > MAX_SNAPSHOT_BYTES:
                too_large = too_large or f"{file.name} is larger than {MAX_SNAPSHOT_BYTES >> 20} MiB"
                continue
            content = file.read_bytes()
            has_keys = has_keys or b'"Path":"/1/' in content
            return SnapshotSearch(parse_snapshot(content), has_keys, too_large)
        except MemoryError:
            too_large = too_large or f"{file.name} does not fit into memory"
        except ValueError, OSError:
            continue
    return SnapshotSearch(None, has_keys, too_large)
