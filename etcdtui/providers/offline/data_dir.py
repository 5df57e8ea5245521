"""Inspects the data directory of a stopped member, and the free space for it. Shared by all providers.

It reads only a few pages of the database and the end of the WAL, regardless of their size. It needs no etcd
tools and writes nothing.
"""

import io
import math
import subprocess
import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from fnmatch import fnmatch
from functools import partial
from itertools import groupby
from pathlib import Path
from typing import NamedTuple, Protocol

from etcdtui.debug_log import suppress
from etcdtui.errors import NodeError, file_errors, os_errors
from etcdtui.etcd.storage.admin_data import corrupt_members, has_authentication
from etcdtui.etcd.storage.database import (
    BLOCK,
    DAMAGED,
    Database,
    File,
    Parts,
    bucket_items,
    parse_peer,
    read_database,
    read_root,
)
from etcdtui.etcd.storage.wal import (
    CommitRecord,
    added_members,
    commit_record,
    find_damage,
    read_ids,
    read_wal,
)
from etcdtui.model.state.space import time_for
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.model.untrusted import gunzip
from etcdtui.providers.compressible import ZSTD_MAGIC, unzstd
from etcdtui.providers.offline.raft_log import FIRST_WAL, LogStart, count_writes, read_start
from etcdtui.providers.offline.wal_dir import FIND_WAL
from etcdtui.providers.preludes import LISTABLE
from etcdtui.providers.script import Script, script, script_file
from etcdtui.suggestions import Command

DATABASE = "snap/db"
_RESTORE_TIMEOUT = 600.0
_DOWNLOAD_BLOCKS = (4 << 20) // BLOCK
_MIN_COMPRESSED_READ = 256 << 10
_DAMAGED_READ_RETRIES = 5
"""The number of times to reread files that look damaged."""
MAX_HINTS = 100
"""The most parts of files that are read ahead. Half of them are single blocks, and the others have 32 KiB."""
MAX_UNIX_TIME = 253402300799
"""Unix seconds at the end of the year 9999."""


class DataDamaged(NodeError):
    """The files in a data directory cannot be parsed."""

    def __init__(self, message: str, hint: str, *, is_database: bool) -> None:
        super().__init__(message, hint)
        self.is_database = is_database


def _damaged(node: str, path: str, reason: str, *, is_database: bool) -> DataDamaged:
    hint = f"keep that directory, and run {Command('diagnose')}: the fix depends on the other members"
    return DataDamaged(f"{node}: {sanitize(path)}/member is damaged: {reason}", hint, is_database=is_database)


@dataclass(frozen=True, slots=True)
class StoredData:
    """A summary of a stopped member's data directory. All numbers are 0 if it has no member data."""

    path: str
    """The data directory."""
    cluster_id: int = 0
    member_id: int = 0
    raft_term: int = 0
    """The term of the last raft log entry. The member with the highest term, then index, wins an election."""
    raft_index: int = 0
    """The index of the last raft log entry, whether committed or not."""
    revision: int = 0
    """The last revision in the database."""
    replayed: int = 0
    """The number of unapplied log entries, for example after a SIGKILL. They may hold newer revisions."""
    size: int = 0
    """The database size in bytes."""
    modified: int = 0
    """The time of the last write, as Unix time by the node's clock."""
    members: int = 0
    """The number of members in the database. `inspect_survivor` also counts members added in the WAL."""
    peers: tuple[tuple[int, tuple[str, ...]], ...] = ()
    """The ID and peer URLs of each member that could be read."""
    removed: tuple[int, ...] = ()
    """The IDs of the removed members, whose messages this member would reject."""
    ahead: bool = False
    """Whether the database has applied entries that the raft log lost in a crash."""
    committed: int = 0
    """The highest raft index that the files prove to be committed."""
    archived: str = ""
    """The location to which a restore or recovery moved the missing data; empty if unknown."""
    archive: StoredData | None = None
    """The data in `archived`, if it could be read."""
    commit: CommitRecord | None = None
    """The record that a recovery appends to the WAL to keep the entries after `committed`."""
    unapplied_writes: int = 0
    """The number of the `replayed` entries that may be client writes."""
    start: LogStart = field(default_factory=LogStart)
    absent: tuple[int, ...] = ()
    """The IDs of the members that have never published their client URLs."""
    clock_offset: float | None = field(default=0.0, compare=False)
    """See `DataFiles.clock_offset`."""
    is_wal_damaged: bool = False
    """Whether damage hides the entries after `raft_index`. Only the end of the WAL is examined."""
    has_authentication: bool = False
    corrupt: tuple[int, ...] = ()
    """The IDs of the members that a CORRUPT alarm in the database names."""

    @property
    def latest_revision(self) -> int:
        """The highest revision that the data can have once the WAL is applied."""
        return self.revision + self.unapplied_writes

    @property
    def has_writes(self) -> bool:
        """Whether clients have ever written. Writes to the v2 store do not change the revision."""
        return self.latest_revision > 1 or bool(self.start.writes) or self.start.is_purged

    @property
    def is_unused(self) -> bool:
        """Whether it is certain that no client has written since the raft log began."""
        return bool(self.start.checksums) and not (self.start.writes or self.unapplied_writes)

    @property
    def empty(self) -> bool:
        """Whether there is no member data, so that etcd would start with an empty database."""
        return not self.member_id

    @property
    def progress(self) -> tuple[int, int]:
        """The raft term and index, in the order in which an election compares them."""
        return self.raft_term, self.raft_index

    @property
    def recovered_index(self) -> int:
        """The raft index of the last entry that a recovery from this data keeps."""
        return self.commit.last_index if self.commit is not None else self.committed

    def require_whole_wal(self, node: str) -> None:
        """Raise DataDamaged if etcd cannot read the WAL to its end. A recovery can still use the rest."""
        if self.is_wal_damaged:
            reason = f"its WAL cannot be read after raft index {self.raft_index}"
            raise _damaged(node, self.path, reason, is_database=False)

    def sentence(self) -> str:
        if self.empty:
            text = f"{sanitize(self.path)} holds no data"
            if self.archived:
                text += f"; an operation has archived its data in {sanitize(self.archived)}"
            return text

        # Clamp the time, because a file's owner can set it to any value.
        written = min(max(0, self.modified), MAX_UNIX_TIME)
        when = datetime.fromtimestamp(written, UTC).strftime("%Y-%m-%d %H:%M:%S UTC")
        later = " or later" if self.replayed else ""
        text = f"revision {self.revision}{later}, raft index {self.raft_index} in term {self.raft_term}"
        return f"{text}, {si_bytes(self.size)}, written {when}"


@dataclass(frozen=True, slots=True)
class Gap:
    """Committed entries that a quorum of nodes lacks, for example after their disks were rolled back.

    Those nodes could elect a leader without the entries.
    """

    keeper: str
    """The node whose files prove that the entries were committed."""
    lacks: Mapping[str, int]
    """The number of committed entries that each lagging node lacks, starting with the newest data."""
    can_lead: bool
    """Whether the node with those entries would win an election in which all nodes take part."""

    def sentence(self) -> str:
        lacks = ", ".join(f"{sanitize(name)} lacks {count}" for name, count in self.lacks.items())
        return f"of the raft log entries that {sanitize(self.keeper)} has and were committed, {lacks}"


def find_gap(held: Mapping[str, StoredData], quorum: int) -> Gap | None:
    """Return the gap if a quorum of nodes lacks entries that are known to be committed, otherwise None."""
    # The database of a node with a damaged WAL proves the same commits as a whole log.
    keeper = max(held, key=lambda name: (held[name].committed, held[name].progress), default="")
    if not keeper:
        return None

    kept = held[keeper]
    behind = {
        name: data
        for name, data in held.items()
        if data.cluster_id == kept.cluster_id and data.raft_index < kept.committed
    }
    if len(behind) < quorum:
        return None

    order = sorted(behind, key=lambda name: behind[name].progress, reverse=True)
    lacks = {name: kept.committed - behind[name].raft_index for name in order}
    return Gap(keeper, lacks, can_lead=kept.progress > behind[order[0]].progress)


def is_outvoted(data: StoredData, others: Iterable[StoredData], quorum: int) -> bool:
    """Return whether a quorum of nodes has founded an empty cluster that lacks the writes in `data`."""
    urls = {url for _, peer_urls in data.peers for url in peer_urls}

    def lacks(other: StoredData) -> bool:
        if other.cluster_id != data.cluster_id:
            return not urls.isdisjoint(dict(other.peers).get(other.member_id, ()))

        # The disks are not read at the same moment, so a slightly shorter log proves nothing.
        is_shorter = other.raft_index < data.committed // 2
        is_stranger = data.member_id in other.absent and data.member_id not in data.absent
        return is_shorter or is_stranger or data.start.conflicts_with(other.start)

    if not data.has_writes:
        return False
    founders = [other for other in others if data.start.predates(other.start) and lacks(other)]
    return len(founders) >= quorum


class DataFiles(Protocol):
    """The files in the ``member`` directory of a stopped node."""

    path: str
    """The data directory."""

    @property
    def clock_offset(self) -> float | None:
        """The seconds that the node's clock was ahead of ours during `list`; None if it was not measured."""

    def list(self) -> Mapping[str, tuple[int, int]]:
        """Return the size and mtime of `DATABASE`, ``snap/*.snap`` and ``wal/*.wal``.

        Empty if the directory does not exist. Raises ProviderError if it cannot be read.
        """

    def read(self, name: str, parts: Parts) -> Sequence[bytes]:
        """Return parts of a file. A part that extends past the end of the file is truncated."""

    def has_only_zeros(self, name: str, offset: int) -> bool:
        """Return whether a file is known to have only zeros from an offset on, without transferring them."""

    def may_have_v2(self, *, hidden: bool = False) -> bool:
        """Return False if no file mentions a key of the v2 API. The files are searched where they are.

        Args:
            hidden: search only for what the API does not list: users, and names that start with ``_``.
        """


def download(files: DataFiles, member: Path, *patterns: str) -> int:
    """Copy the files whose names match a pattern to a local ``member`` directory, and return their number."""
    sizes = {
        name: size for name, (size, _) in files.list().items() if any(fnmatch(name, p) for p in patterns)
    }

    with os_errors(NodeError, member, "free some space"):
        for name, size in sizes.items():
            # The names come from another host.
            target = member / ("wal" if name.startswith("wal/") else "snap") / Path(name).name
            target.parent.mkdir(parents=True, exist_ok=True)
            _download_file(files, name, size, target)
    return len(sizes)


def _download_file(files: DataFiles, name: str, size: int, target: Path) -> None:
    blocks = -(-size // BLOCK)  # Rounded up.
    with target.open("wb") as stream:
        for first in range(0, blocks, _DOWNLOAD_BLOCKS):
            (chunk,) = files.read(name, [(first, _DOWNLOAD_BLOCKS)])
            stream.write(chunk)

            # Most of the last WAL file is preallocated.
            if chunk.endswith(bytes(BLOCK)) and files.has_only_zeros(name, stream.tell()):
                stream.truncate(size)
                break


def newest(held: Iterable[StoredData]) -> StoredData | None:
    """Return the data of the member that would win an election; None if all are empty."""
    non_empty = [data for data in held if not data.empty]
    return max(non_empty, key=lambda data: data.progress, default=None)


def restore_timeout(snapshot: str) -> float:
    """Return the timeout in seconds for restoring a local file. The tool reads, writes and hashes it."""
    try:
        return _RESTORE_TIMEOUT + time_for(3 * Path(snapshot).stat().st_size)
    except OSError:
        return _RESTORE_TIMEOUT  # The restore itself reports a file that cannot be read.


def largest(held: Iterable[StoredData | None]) -> int:
    """Return the size of the largest known database in bytes."""
    return max((data.size for data in held if data is not None), default=0)


def inspect(node: str, files: DataFiles, *, wal_members: bool = False) -> StoredData:
    """Inspect the data directory of a stopped node.

    Args:
        wal_members: whether to include members that are only in the WAL. This reads all unapplied entries.

    Raises ProviderError if it cannot be read, or DataDamaged.
    """
    listing = files.list()
    logs = sorted(name for name in listing if name.startswith("wal/") and name.endswith(".wal"))
    if not logs:
        return StoredData(files.path)

    last_wal = logs[-1]
    wal_size, wal_modified = listing[last_wal]
    is_database = False
    try:
        wal = _open(files, last_wal, wal_size)
        (cluster_id, member_id, raft_term, raft_index), committed = read_wal(wal, last_wal)
        is_wal_damaged = find_damage(wal) is not None

        if DATABASE not in listing:
            raise ValueError(f"there is no {DATABASE}")
        size, modified = listing[DATABASE]
        is_database = True
        stored = _open(files, DATABASE, size)
        database = read_database(stored)
        absent = _absent_members(stored)
        root, _ = read_root(stored)
        needs_login = has_authentication(root)
        corrupt = corrupt_members(root)
        is_database = False

        if wal_members and raft_index > database.applied:
            database = _with_added_members(database, wal)
        committed = max(committed, database.applied)
        commit = commit_record(wal, last_wal, committed) if raft_index > committed else None
    except DAMAGED as error:
        raise _damaged(node, files.path, str(error), is_database=is_database) from None

    replayed = max(0, raft_index - database.applied)
    writes = replayed
    start = LogStart(is_purged=FIRST_WAL not in listing)
    # Damage in an entry must not hide the rest of the summary.
    with suppress(TypeError, *DAMAGED):
        if replayed:
            writes = count_writes(wal, database.applied, raft_index)
        if not start.is_purged:
            is_only_file = len(logs) == 1
            first = wal if is_only_file else _open(files, FIRST_WAL, listing[FIRST_WAL][0])
            start = read_start(first, is_only_file=is_only_file)

    return StoredData(
        path=files.path,
        cluster_id=cluster_id,
        member_id=member_id,
        raft_term=raft_term,
        raft_index=raft_index,
        revision=database.revision,
        replayed=replayed,
        size=size,
        modified=max(modified, wal_modified),
        members=database.members,
        peers=database.peers,
        removed=database.removed,
        ahead=database.applied > raft_index,
        committed=committed,
        commit=commit,
        unapplied_writes=writes,
        start=start,
        absent=absent,
        clock_offset=files.clock_offset,
        is_wal_damaged=is_wal_damaged,
        has_authentication=needs_login,
        corrupt=corrupt,
    )


def with_archive(node: str, empty: StoredData, path: str, files: DataFiles) -> StoredData:
    """Add an archive to the description of a node that has no data."""
    with suppress(DataDamaged):
        return replace(empty, archived=path, archive=inspect(node, files))
    return replace(empty, archived=path)


def stored_ids(files: DataFiles) -> tuple[int, int]:
    """Return only the cluster and member IDs, in two round trips; 0 if the WAL is missing or damaged."""
    listing = files.list()
    with suppress(*DAMAGED):
        last = max(name for name in listing if name.endswith(".wal"))
        return read_ids(_open(files, last, listing[last][0]))
    return 0, 0


def ids_at_start(head: bytes) -> tuple[int, int]:
    """Like `stored_ids`, from the first bytes of a WAL file."""
    block = head.ljust(BLOCK, b"\0")
    with suppress(TypeError, *DAMAGED):
        return read_ids(File(lambda parts: [block for _ in parts], "the WAL", BLOCK))
    return 0, 0


def is_blank(files: DataFiles) -> bool:
    """Return whether there is nothing to salvage: at most the keyless database of a failed start."""
    sizes = {name: size for name, (size, _) in files.list().items() if size}
    if sizes.keys() != {DATABASE}:
        return not sizes

    try:
        root, _ = read_root(File(partial(files.read, DATABASE), DATABASE, sizes[DATABASE]))
        keys = root.bucket(b"key")
        return keys is None or not any(keys.items())
    except DAMAGED:
        return False


def stored_cluster_id(files: DataFiles) -> int:
    return stored_ids(files)[0]


def _absent_members(database: File) -> tuple[int, ...]:
    root, _ = read_root(database)
    absent = []
    for _, value in bucket_items(root, b"members"):
        if b'"clientURLs"' not in value and (peer := parse_peer(value)):
            member, _ = peer
            absent.append(member)
    return tuple(absent)


def _with_added_members(database: Database, wal: File) -> Database:
    """Add the members that etcd had not yet written to the database when it was killed."""
    known = {*dict(database.peers), *database.removed}
    added: dict[int, tuple[str, ...]] = {}
    for member, urls in filter(None, map(parse_peer, added_members(wal, database.applied))):
        if member not in known:
            added.setdefault(member, urls)
    return replace(database, members=database.members + len(added), peers=(*database.peers, *added.items()))


def _open(files: DataFiles, name: str, size: int) -> File:
    return File(partial(files.read, name), name, size)


def inspect_survivor(node: str, files: DataFiles) -> StoredData:
    """Inspect the node that a recovery starts from, including members that are only in its WAL.

    The node may be running without quorum and still writing, which briefly makes the files look damaged.
    """
    for _ in range(_DAMAGED_READ_RETRIES):
        with suppress(NodeError):
            return inspect(node, files, wal_members=True)
        time.sleep(0.2)
    return inspect(node, files, wal_members=True)


class LocalFiles:
    clock_offset = 0.0

    def __init__(self, data_dir: Path) -> None:
        self.path = str(data_dir)
        self._member = data_dir / "member"

    def list(self) -> Mapping[str, tuple[int, int]]:
        # `Path.glob` and `Path.exists` would hide other errors too.
        if_present = suppress(FileNotFoundError, NotADirectoryError)
        names = [DATABASE]
        listing = {}
        with file_errors(NodeError, "cannot be read"):
            for kind in ("snap", "wal"):
                with if_present:
                    files = (self._member / kind).iterdir()
                    names += (f"{kind}/{file.name}" for file in files if file.suffix == f".{kind}")

            for name in names:
                with if_present:
                    status = (self._member / name).stat()
                    listing[name] = status.st_size, int(status.st_mtime)
        return listing

    def read(self, name: str, parts: Parts) -> Sequence[bytes]:
        path = self._member / name
        with os_errors(NodeError, f"{path}: cannot be read"), path.open("rb") as stream:
            contents = []
            for first, count in parts:
                stream.seek(first * BLOCK)
                contents.append(stream.read(count * BLOCK))
            return contents

    def has_only_zeros(self, name: str, offset: int) -> bool:
        del name, offset
        return False

    def may_have_v2(self, *, hidden: bool = False) -> bool:
        return ShellFiles(
            self.path, lambda argv: subprocess.run(argv, capture_output=True, check=False).stdout
        ).may_have_v2(hidden=hidden)


# A request has its method, the tag and the length of its path, and the path. The length can be a line break.
# Without -a, grep takes zeros for line ends, and so needs little time and memory for a preallocated file.
# BusyBox's grep tries each of those empty lines, so they are squeezed. A failure of tr counts as a match.
_FIND_V2 = Script(
    LISTABLE,
    FIND_WAL,
    script_file(__name__, "data_dir_find_v2.sh"),
    needs="grep",
    optional="tr",
)
# Prints the node's time, and then a line for each file.
_LIST = Script(
    LISTABLE,
    FIND_WAL,
    """
date +%s 2>/dev/null || echo
find_wal "$1" "$2"; listable "$1/member/snap"; listable "$wal"
for file in "$1/member/snap/db" "$1"/member/snap/*.snap "$wal"/*.wal; do
    ! exists "$file" || stat -c "%s %Y %n" -- "$file" || exit 1
done
""",
    needs="stat",
    optional="date",
)
# An archive with a further dash in its name has the new data of an operation that was undone.
_LAST_ARCHIVE = Script(
    """
data=$(readlink -f -- "$1") || data=$1
last=''
for archive in "$data".shelf-* "$data"/shelf-*; do
    case ${archive##*shelf-} in *-*) continue;; esac
    [ -d "$archive/member" ] || continue
    # shellcheck disable=SC3013
    if [ -z "$last" ] || [ "$archive" -nt "$last" ]; then last=$archive; fi
done
printf %s "$last"
""",
    needs="readlink",
)
_HAS_ONLY_ZEROS = Script('! cmp -s -n "$3" "$1" /dev/zero "$2" 0 2>/dev/null || echo yes', optional="cmp")
_READ = Script(
    """
file=$1; shift
# shellcheck disable=SC2086
for operands; do
    { error=$(LC_ALL=C dd if="$file" $operands 2>&1 >&3); } 3>&1 && continue
    printf '%s\\n' "${error%%[[:cntrl:]]*}" >&2; exit 1
done
""",
    needs="dd",
)
# An error shortens the output, and is left to `_READ`.
_READ_COMPRESSED = Script(
    "{",
    _READ,
    "} 2>/dev/null | if command -v zstd >/dev/null; then zstd -1; else gzip -1; fi 2>/dev/null || :",
    optional="gzip zstd",
)
# Prints the listing, a NUL and the parts. An error is left to the read that needs the part.
_LIST_AND_READ = Script(
    _LIST,
    r"""
shift 2; printf '\0'
# shellcheck disable=SC2086
for operands; do
    case $operands in
    if=*) input=$operands;;
    *) dd "$input" $operands 2>/dev/null || exit 0;;
    esac
done
""",
    needs="dd",
)


def _dd_operands(first: int, count: int) -> str:
    """Return the operands that read a part in the largest possible blocks. Small ones are slow."""
    blocks = math.gcd(first, count) or 1
    return f"bs={blocks * BLOCK} skip={first // blocks} count={count // blocks}"


def _clock_offset(node_seconds: int, asked_at: float, answered_at: float) -> float:
    """Return the smallest offset that explains a node's time, which was read during a round trip."""
    if node_seconds > answered_at:
        return node_seconds - answered_at
    return min(0.0, node_seconds + 1 - asked_at)


class ShellFiles:
    """The files of a remote data directory, read with ``stat`` and ``dd``.

    Args:
        run: runs a remote command and returns its output; raises ProviderError.
        wal_dir: the WAL directory, if it is not etcd's default.
    """

    def __init__(self, data_dir: str, run: Callable[[Sequence[str]], bytes], wal_dir: str = "") -> None:
        self.path = data_dir
        self._run = run
        self._wal = wal_dir or f"{data_dir}/member/wal"
        self._found_wal = self._wal
        """The directory in which `list` has found the WAL. It differs after an interrupted move."""
        self._sizes: dict[str, int] = {}
        self._should_compress = True
        """False once a compressed read has failed, or gzip has spent its CPU time on encrypted values."""
        self.clock_offset: float | None = None
        self.since: float | None = None
        """If `run` returns the results of an earlier script: a Unix time before that was sent."""

    def list(self) -> Mapping[str, tuple[int, int]]:
        asked_at = self.since or time.time()
        return self._parse_listing(self._run(script(_LIST, self.path, self._wal)), asked_at)

    def _parse_listing(self, output: bytes, asked_at: float) -> Mapping[str, tuple[int, int]]:
        now, _, lines = output.decode().partition("\n")
        self.clock_offset = _clock_offset(int(now), asked_at, time.time()) if now.isdecimal() else None

        listing: dict[str, tuple[int, int]] = {}
        for line in lines.splitlines():
            size, modified, path = line.split(" ", 2)
            directory, _, name = path.rpartition("/")
            if name.endswith(".wal"):
                self._found_wal = directory
                listing[f"wal/{name}"] = int(size), int(modified)
            else:
                listing[f"snap/{name}"] = int(size), int(modified)

        self._sizes = {name: size for name, (size, _) in listing.items()}
        return listing

    def describe(self, node: str) -> StoredData:
        """Like `inspect`. If there is no data, it includes the last archive of a restore or recovery."""
        data = inspect(node, self)
        path = self._run(script(_LAST_ARCHIVE, self.path)).decode(errors="replace") if data.empty else ""
        return with_archive(node, data, path, ShellFiles(path, self._run)) if path else data

    def _path(self, name: str) -> str:
        if name.startswith("wal/"):
            return f"{self._found_wal}/{name[4:]}"
        return f"{self.path}/member/{name}"

    def has_only_zeros(self, name: str, offset: int) -> bool:
        length = self._sizes[name] - offset
        return self._run(script(_HAS_ONLY_ZEROS, self._path(name), str(offset), str(length))) == b"yes\n"

    def read(self, name: str, parts: Parts) -> Sequence[bytes]:
        lengths = [max(0, min(count * BLOCK, self._sizes[name] - first * BLOCK)) for first, count in parts]
        arguments = self._path(name), *(_dd_operands(*part) for part in parts)

        output = None
        if self._should_compress and sum(lengths) > _MIN_COMPRESSED_READ:
            output = self._read_compressed(arguments, sum(lengths))
        if output is None:
            output = self._run(script(_READ, *arguments))

        stream = io.BytesIO(output)
        return [stream.read(length) for length in lengths]

    def _read_compressed(self, arguments: Sequence[str], size: int) -> bytes | None:
        """Return None unless exactly `size` bytes have arrived, for example if the node has no gzip."""
        packed = self._run(script(_READ_COMPRESSED, *arguments))
        is_zstd = packed.startswith(ZSTD_MAGIC)
        with suppress(ValueError):
            output = unzstd(packed, size) if is_zstd else gunzip(packed, size)
            if len(output) == size:
                self._should_compress = is_zstd or 2 * len(packed) < size
                return output
        self._should_compress = False
        return None

    def may_have_v2(self, *, hidden: bool = False) -> bool:
        search = script(_FIND_V2, self.path, self._wal, "hidden" if hidden else "all")
        return self._run(search).strip() != b"none"


class FilePart(NamedTuple):
    name: str
    first: int
    blocks: int


class HintedFiles(ShellFiles):
    """Serves one inspection, and reads the parts that the last one needed together with the listing.

    An inspection follows pointers through the files, which takes a round trip each. Most of them lead to the
    same places as last time. Only the places are hinted: all content is read again.
    """

    def __init__(self, files: ShellFiles, hints: Sequence[FilePart]) -> None:
        super().__init__(files.path, files._run, files._wal)
        self.since = files.since
        self._hints = hints
        self._contents: dict[FilePart, bytes] = {}
        self._needed: list[FilePart] = []

    def next_hints(self) -> tuple[FilePart, ...]:
        return tuple(dict.fromkeys(self._needed))[:MAX_HINTS]

    def list(self) -> Mapping[str, tuple[int, int]]:
        if not self._hints:
            return super().list()

        operands = []
        for name, parts in groupby(self._hints, key=lambda part: part.name):
            operands.append(f"if={self._path(name)}")
            operands += [_dd_operands(part.first, part.blocks) for part in parts]
        asked_at = self.since or time.time()
        output = self._run(script(_LIST_AND_READ, self.path, self._wal, *operands))
        listing, _, contents = output.partition(b"\0")

        # If a file has gone or shrunk, the output does not show where each part begins.
        if len(contents) == sum(part.blocks for part in self._hints) * BLOCK:
            stream = io.BytesIO(contents)
            self._contents = {part: stream.read(part.blocks * BLOCK) for part in self._hints}
        return self._parse_listing(listing, asked_at)

    def read(self, name: str, parts: Parts) -> Sequence[bytes]:
        end = math.ceil(self._sizes[name] / BLOCK)
        wanted = [FilePart(name, first, min(count, end - first)) for first, count in parts]
        self._needed += wanted

        if all(part in self._contents for part in wanted):
            return [self._contents[part] for part in wanted]

        # A running etcd reuses its pages, so no part may be older than one that was returned before it.
        self._contents = {}
        return super().read(name, parts)


@dataclass(frozen=True, slots=True)
class Disk:
    """A file system that a restore writes to."""

    name: str
    """An identifier that is unique across all file systems of all nodes."""
    path: str
    """The path that the restore writes to."""
    free: int
    """The free space in bytes."""


_MEASURE = Script(
    """
for place; do
    path=$place
    while [ ! -e "$path" ] && [ "$path" != / ]; do path=$(dirname -- "$path") || exit; done
    echo "$(stat -c %d -- "$path") $(stat -f -c '%a %S' -- "$path") $place"
done
""",
    needs="dirname stat",
)


def measure(node: str, run: Callable[[Sequence[str]], bytes], *paths: str) -> tuple[Disk, ...]:
    """Return the file systems of these remote paths. The paths need not exist yet.

    Args:
        run: runs a remote command and returns its output; raises ProviderError.
    """
    disks = []
    for line in run(script(_MEASURE, *paths)).decode(errors="replace").splitlines():
        words = line.split(" ", 3)
        # The numbers are missing if this account may not access the path.
        if len(words) == 4 and all(word.isdecimal() for word in words[:3]):
            device, free_blocks, block_size, path = words
            disks.append(Disk(f"{node} {device}", path, int(free_blocks) * int(block_size)))

    if not disks:
        raise NodeError(f"{node}: its file systems cannot be measured")
    return tuple(disks)
