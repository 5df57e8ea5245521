"""Picks a member's data directories from the traces on a host. Only the IDs in a WAL show whose they are."""

import posixpath
import time
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from typing import NamedTuple

from etcdtui.model.cluster import Member
from etcdtui.providers.offline.data_dir import DataDamaged, ShellFiles, StoredData
from etcdtui.providers.offline.members import StoredCluster, read_cluster
from etcdtui.providers.ssh.connection.commands.batch import read_each
from etcdtui.providers.ssh.connection.commands.shell import Shell, checked
from etcdtui.providers.ssh.host.host import Host
from etcdtui.providers.ssh.host.service.later_runs import is_ours
from etcdtui.providers.ssh.stopped.traces import Traces, Wal

MAX_COPIES = 12
_DEFAULT_WAL = "/member/wal"


class Wanted(NamedTuple):
    """The members to look for. Without any, the data of every cluster counts."""

    members: Sequence[Member] = ()
    cluster_id: int = 0

    def includes(self, wal: Wal) -> bool:
        is_listed = any(member.id == wal.member_id for member in self.members)
        return not self.members or (is_listed and wal.cluster_id == self.cluster_id)


class FoundCopy(NamedTuple):
    """A data directory with a member's WAL."""

    path: str
    wal: Wal
    stored: StoredCluster
    member: Member

    @property
    def wal_dir(self) -> str:
        """The value for ``--wal-dir``; empty for etcd's default."""
        return "" if self.wal.path == self.path + _DEFAULT_WAL else self.wal.path

    def sentence(self) -> str:
        data = self.stored.data
        return f"{self.path} ({'damaged' if data.empty else data.sentence()})"


def find_copies(host: Host, traces: Traces, wanted: Wanted, only: Collection[str] = ()) -> list[FoundCopy]:
    """Return at most `MAX_COPIES` copies of the wanted members, the last written first. Raises ProviderError.

    Args:
        only: the real paths of the data directories to consider. Empty for all.
    """
    pairs = directories_of(traces, filter(wanted.includes, traces.wals.values()), only)[:MAX_COPIES]
    contents = read_directories(host, [(path, wal.path) for path, wal in pairs], _read)

    # A damaged copy has no member list, but must not be overlooked beside an intact backup.
    members = {member.id: member for stored in contents for member in stored.members}
    members |= {member.id: member for member in wanted.members}

    copies = []
    for (path, wal), stored in zip(pairs, contents, strict=True):
        # A database has no ID. With a separate WAL, only its member list shows that they belong together.
        is_pair = wal.path == path + _DEFAULT_WAL or stored.own_member is not None
        if is_pair and wal.member_id in members:
            own = members[wal.member_id] if wanted.members else stored.own_member
            copies.append(FoundCopy(path, wal, stored, own or members[wal.member_id]))
    return sorted(copies, key=lambda copy: copy.stored.data.modified, reverse=True)


def directories_of(traces: Traces, wals: Iterable[Wal], only: Collection[str] = ()) -> list[tuple[str, Wal]]:
    """Pair WALs with data directories. Those that a file or a unit names go first, then the last written."""
    pairs = [
        (path, wal)
        for wal in wals
        for path in _data_directories(wal, traces)
        if (path in only if only else not is_ours(path))
    ]
    named = set(traces.real_paths.values())
    return sorted(pairs, key=lambda pair: (pair[0] in named, pair[1].written), reverse=True)


def count_unread(traces: Traces, wanted: Wanted) -> int:
    """Return the number of directories that `find_copies` leaves out."""
    return max(0, len(directories_of(traces, filter(wanted.includes, traces.wals.values()))) - MAX_COPIES)


def is_ahead(copy: FoundCopy, other: FoundCopy) -> bool:
    """Return whether the other copy is only an earlier state of this one."""
    data, earlier = copy.stored.data, other.stored.data
    is_same_member = (data.cluster_id, data.member_id) == (earlier.cluster_id, earlier.member_id)
    # A purged log no longer shows its start, and force-new-cluster removes the other members.
    is_same_log = data.start.founded in (0, earlier.start.founded) and data.removed == earlier.removed
    is_longer = data.progress > earlier.progress and data.raft_index > earlier.raft_index
    return is_same_member and is_same_log and is_longer


def _data_directories(wal: Wal, traces: Traces) -> list[str]:
    """Return the directories whose database may belong to a WAL."""
    if wal.path.endswith(_DEFAULT_WAL):
        return [wal.path.removesuffix(_DEFAULT_WAL)]
    if is_ours(wal.path) or is_ours(posixpath.dirname(wal.path)):
        return []

    with_own_wal = {other.path.removesuffix(_DEFAULT_WAL) for other in traces.wals.values()} - {wal.path}
    without_wal = [path for path in traces.databases if path not in with_own_wal]
    named = set(_named_with(wal, traces))
    return [path for path in without_wal if path in named] or without_wal


def _named_with(wal: Wal, traces: Traces) -> Iterator[str]:
    for launch in traces.launches:
        settings = traces.settings(launch, posixpath.dirname(launch.path))
        if traces.real(settings.get("wal-dir", "")) == wal.path:
            yield traces.real(settings.get("data-dir", ""))


def _read(node: str, files: ShellFiles) -> StoredCluster:
    try:
        return read_cluster(node, files)
    except DataDamaged:
        # The member is still this host's node, so that the diagnosis can name the damage.
        return StoredCluster(StoredData(files.path))


def read_directories[T](
    host: Host, places: Sequence[tuple[str, str]], read: Callable[[str, ShellFiles], T]
) -> list[T]:
    """Read pairs of a data directory and its WAL directory, all in the same scripts."""
    began = time.time()

    def read_one(shell: Shell, place: tuple[str, str]) -> T:
        files = _files(shell, *place)
        files.since = began
        return read(host.name, files)

    return read_each(host.shell, read_one, places)


def files_at(host: Host, data_dir: str, wal_dir: str) -> ShellFiles:
    """Return the files of any data directory on a host. Reading them never prompts."""
    return _files(host.shell, data_dir, wal_dir)


def _files(shell: Shell, data_dir: str, wal_dir: str) -> ShellFiles:
    return ShellFiles(data_dir, lambda argv: checked(shell.run_privileged(argv), shell.name).out, wal_dir)
