"""Reads and writes a ``member/snap/*.snap`` file: etcd's v2 store at one raft index.

The store is a tree in JSON. ``/0`` holds the members, ``/1`` the keys of the v2 API, and ``/2`` its users.
"""

from __future__ import annotations

import contextlib
import json
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from etcdtui.etcd.storage.wal import crc32c
from etcdtui.model.wire import decode, encode, fields

V2Store = dict[str, Any]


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
        return encode((1, crc32c()(0, snapshot)), (2, snapshot))

    def with_keys_of(self, other: V2Store) -> RaftSnapshot:
        """Return the members of this snapshot with the keys, users and v2 index of another store."""
        children = {**other["Root"]["Children"], "0": self.store["Root"]["Children"]["0"]}
        return self._replace(store={**other, "Root": {**other["Root"], "Children": children}})


def parse_snapshot(content: bytes) -> RaftSnapshot:
    """Parse a file. Raises ValueError if it is damaged."""
    try:
        outer = decode(content)
        if crc32c()(0, outer[2]) != outer.get(1, 0):
            raise ValueError("its checksum is wrong")
        snapshot = decode(outer[2])
        metadata = decode(snapshot[2])
        return RaftSnapshot(json.loads(snapshot[1]), metadata[1], metadata[2], metadata[3])
    except (KeyError, TypeError, RecursionError):
        raise ValueError("it is not a raft snapshot") from None


def newest_snapshot(files: Sequence[Path]) -> RaftSnapshot | None:
    """Return the newest readable file."""
    for file in sorted(files, reverse=True):
        with contextlib.suppress(ValueError, OSError):
            return parse_snapshot(file.read_bytes())
    return None


def nodes_below(store: V2Store, directory: str) -> Iterator[dict[str, Any]]:
    """Yield the keys and directories below ``/0``, ``/1`` or ``/2``. The ``Children`` of a key are None."""
    stack = [store["Root"]["Children"].get(directory) or {}]
    while stack:
        children = list((stack.pop().get("Children") or {}).values())
        stack += children
        yield from children
