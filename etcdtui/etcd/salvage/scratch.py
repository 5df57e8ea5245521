"""Lets a real etcd apply raft entries, in a scratch data directory.

The directory gets a new WAL with only these entries, all of them committed. Its member is never the only
voter, so it never leads: no lease or v2 key expires, and nothing else is written. The last entry removes the
member, so etcd flushes its files and exits without a signal.
"""

import io
import json
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from itertools import chain
from pathlib import Path
from typing import BinaryIO, NamedTuple

import google_crc32c

from etcdtui.errors import NodeError
from etcdtui.etcd.exit_reason import exit_reason
from etcdtui.etcd.storage import wal
from etcdtui.etcd.storage.database import DAMAGED, read_file
from etcdtui.etcd.storage.raft_snapshot import RaftSnapshot
from etcdtui.model.cluster import Member
from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.temporary import UNKNOWN_SETTINGS, Place, temporary_flags
from etcdtui.model.text import sanitize
from etcdtui.model.wire import encode

_CLUSTER_ID = 0x5A17A6E0
_MEMBER_ID = 0x5A17A6E1
_ABSENT_ID = 0x5A17A6E2
_INDEX_ZERO = b"\x08\x00\x10\x00"
"""The snapshot record with which a WAL begins. Its zeros must be explicit."""
_RESTORED_WAL_BYTES = 4096
"""More than the records of a restore with one member. That many zeros erase them in its preallocated file."""
Entry = tuple[int, bytes]
"""The type and the data of a raft entry."""


class ScratchEtcd(NamedTuple):
    """An etcd binary, on this machine or on a node."""

    version: str
    run: Callable[[Path, Sequence[str]], str]
    """Runs etcd with these flags on a local data directory until it exits, and returns the end of its log.
    The directory then has the new content of ``member/snap``. Raises an EtcdtuiError."""
    place: Place = Place(".")
    """The location at which `run` provides that directory."""
    settings: MemberSettings = UNKNOWN_SETTINGS
    """The settings of the node that the entries come from."""


FindEtcd = Callable[[str], ScratchEtcd]
"""Returns an etcd for a cluster version, which is empty if unknown. Raises an EtcdtuiError."""


def database_in(directory: Path) -> Path:
    """Create a scratch data directory, and return the path of its database."""
    directory.mkdir(mode=0o700, exist_ok=True)
    for name in ("member/snap", "member/wal"):
        (directory / name).mkdir(parents=True, exist_ok=True)
    return directory / "member/snap/db"


def absent_url(name: str) -> str:
    """Return a peer URL at which nothing listens, and which is not on any network."""
    return f"unix://absent-{name}:1"


def apply_entries(
    etcd: ScratchEtcd, directory: Path, entries: Iterable[Entry], start: RaftSnapshot | None = None
) -> None:
    """Apply entries to the database in a directory. etcd also writes its v2 store to a new ``.snap`` file.

    Args:
        start: the v2 store before the first entry. The entries are numbered from its index on, or from 1.

    Raises an EtcdtuiError unless etcd has applied all entries.
    """
    if start is not None:
        database_in(directory).with_name(start.file_name).write_bytes(start.to_bytes())
    removal = wal.CONF_CHANGE, encode((2, wal.REMOVE_MEMBER), (3, _MEMBER_ID))
    ending = (_addition(_ABSENT_ID), _addition(_MEMBER_ID), removal)
    with (directory / f"member/wal/{0:016x}-{0:016x}.wal").open("wb") as stream:
        count = _write_wal(stream, (_CLUSTER_ID, _MEMBER_ID), chain(entries, ending), start)
    # The WAL has the alarms that the member's own quota raised, so the quota counts as unknown.
    flags = temporary_flags("scratch", etcd.place, replace(etcd.settings, is_complete=False), etcd.version)
    log = etcd.run(directory, [*flags, f"--snapshot-count={count - 1}"])
    try:
        has_finished = _MEMBER_ID in read_file(database_in(directory)).removed
    except DAMAGED:
        has_finished = False
    if not has_finished:
        reason = sanitize(exit_reason(log.splitlines()) or "it exited early", 200)
        raise NodeError(f"etcd {sanitize(etcd.version, 40)} could not replay the WAL: {reason}")


def adopting_wal(founder: int, cluster: int, own: Member, others: Iterable[int]) -> bytes:
    """Return a WAL that gives the data of a restore with one member the IDs of an earlier cluster.

    It adds the members of that cluster. ``--force-new-cluster`` then removes the founder and the `others`, so
    that they are rejected if they return.
    """
    restored = RaftSnapshot({}, encode((1, founder)), raft_index=1, raft_term=1)
    entries = (_addition(own.id, own.peer_urls, own.name), *map(_addition, others))
    stream = io.BytesIO()
    _write_wal(stream, (cluster, own.id), entries, restored)
    return stream.getvalue() + bytes(_RESTORED_WAL_BYTES)


def _addition(member: int, peer_urls: Sequence[str] = (), name: str = "") -> Entry:
    context = json.dumps({"id": member, "peerURLs": peer_urls or [absent_url(f"{member:x}")], "name": name})
    return wal.CONF_CHANGE, encode((2, wal.ADD_VOTER), (3, member), (4, context.encode()))


def _write_wal(
    stream: BinaryIO, ids: tuple[int, int], entries: Iterable[Entry], start: RaftSnapshot | None
) -> int:
    """Write a WAL file with a cluster ID and a member ID, and return the number of its entries."""
    cluster, member = ids
    first, term = (start.raft_index, start.raft_term) if start else (0, 1)
    checksum, index = 0, first

    def write(kind: int, data: bytes) -> None:
        nonlocal checksum
        checksum = google_crc32c.extend(checksum, data)
        stream.write(wal.frame_of(kind, data, checksum))

    write(wal.CRC, b"")
    write(wal.METADATA, encode((1, member), (2, cluster)))
    write(wal.SNAPSHOT, _INDEX_ZERO)
    if start is not None:
        write(wal.SNAPSHOT, encode((1, first), (2, term), (3, start.conf_state)))
    for kind, data in entries:
        index += 1
        write(wal.ENTRY, encode((1, kind), (2, term), (3, index), (4, data)))
    write(wal.STATE, encode((1, term), (3, index)))
    return index - first
