"""Reads the copies of the data on the nodes: their data directories and their archives."""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import AbstractContextManager, ExitStack, closing, contextmanager, nullcontext
from dataclasses import dataclass, replace
from functools import partial

from etcdtui.config.profiles import ChangeLock
from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, NodeError, NotOffered
from etcdtui.model.cluster import ClusterState, RunState
from etcdtui.model.copies import Comparison, Proof, Side
from etcdtui.model.leftovers import Leftover, by_node
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.arguments.maintenance import PROBE
from etcdtui.ops.shared.copies.comparison import Effort, compare, own_writes
from etcdtui.ops.shared.copies.stores import Directory, Serving, Store
from etcdtui.providers.base import Provider
from etcdtui.providers.capabilities import data_of
from etcdtui.providers.offline.data_dir import DataDamaged, DataFiles, ShellFiles, StoredData
from etcdtui.providers.offline.raft_log import short_id
from etcdtui.providers.offline.recent_writes import DataCopy, read_copy
from etcdtui.tasks import parallel

NO_DATA = DataCopy(StoredData(""))
_READS = 3
"""A running etcd changes its files, which can make a read fail."""


@dataclass(frozen=True, slots=True)
class Damaged(Unknown):
    """A copy whose files cannot be parsed, so that no member can start with it."""


class CopyReader:
    """Reads each copy once, so a reader serves only one review or one step."""

    def __init__(self, provider: Provider, state: ClusterState) -> None:
        self.provider = provider
        self.state = state
        self._copies: dict[tuple[str, str], DataCopy | Unknown] = {}
        self._held_files: dict[str, DataFiles] = {}
        self._held_copies: dict[str, DataCopy | Unknown] = {}
        self._clocks: dict[int, float] = {}
        self.empty_volumes: dict[str, StoredData | Unknown] = {}
        """The empty volumes of the failing pods that were read, each with its last archive."""

    @property
    def own_keys(self) -> frozenset[bytes]:
        """The keys that etcdtui writes. Their changes are not the clients'."""
        return frozenset(key.encode() for key in (self.provider.lock_key, ChangeLock().key, PROBE) if key)

    def read(self, nodes: Iterable[str], archive_id: str = "") -> dict[str, DataCopy | Unknown]:
        """Return the data directories of these nodes, or their archives with an ID."""
        names = list(dict.fromkeys(nodes))
        missing = [name for name in names if (name, archive_id) not in self._copies]

        def read_one(name: str) -> DataCopy | Unknown:
            return attempt(lambda: self._read(name, archive_id))

        results = parallel("data", read_one, missing)
        for name, result in zip(missing, results, strict=True):
            self._copies[name, archive_id] = self._with_clocks(result)
        return {name: self._copies[name, archive_id] for name in names}

    def directory(self, node: str, archive_id: str = "") -> Directory:
        """Return a node's data directory, or its archive with an ID, as one side of a comparison."""
        return Directory(node, self.read([node], archive_id)[node], partial(self._open, node, archive_id))

    def archive(self, leftover: Leftover, *, is_v2_kept: bool = False) -> Directory:
        """Like `directory`, for any archive that the search for leftovers has found."""
        copy = self._held_copies.get(leftover.id)
        if copy is None:
            copy = attempt(partial(self._read_archive, leftover))
        return Directory(leftover.node, copy, partial(self._open_archive, leftover), is_v2_kept=is_v2_kept)

    @contextmanager
    def holding(self, leftovers: Sequence[Leftover]) -> Iterator[None]:
        """Read archives of different nodes at once, and keep them open: each access may need a helper pod."""
        with ExitStack() as stack:
            stack.callback(self._held_files.clear)
            stack.callback(self._held_copies.clear)

            def hold(leftover: Leftover) -> DataCopy | Unknown:
                self._held_files[leftover.id] = stack.enter_context(self._open_archive(leftover))
                return self._read_archive(leftover)

            def hold_each(archives: Sequence[Leftover]) -> dict[str, DataCopy | Unknown]:
                return {archive.id: attempt(partial(hold, archive)) for archive in archives}

            for copies in parallel("archives", hold_each, by_node(leftovers).values()):
                self._held_copies.update(copies)
            yield

    def _read_archive(self, leftover: Leftover) -> DataCopy | Unknown:
        with self._open_archive(leftover) as files:
            copy = self._read_files(leftover.node, files, may_change=False)

        # Unlike a node, an archive without a WAL may still have a database.
        if isinstance(copy, DataCopy) and copy.data.empty:
            return Unknown("it has no WAL")
        return copy

    def _open_archive(self, leftover: Leftover) -> AbstractContextManager[DataFiles]:
        if leftover.id in self._held_files:
            return nullcontext(self._held_files[leftover.id])
        if self.provider.leftovers is None:
            raise NotOffered(f"{self.provider.name}: this profile has no access to the nodes' files")
        return self.provider.leftovers.open_archive(leftover.node, leftover.data_dir)

    @contextmanager
    def serving(self) -> Iterator[Serving | Unknown]:
        """Connect to the cluster that serves, as one side of comparisons."""
        leader = self.state.leader_row
        if leader is None or not leader.reading.answered:
            yield Unknown("the cluster has no leader")
            return

        def read_leader() -> Directory:
            if leader.node is None:
                return Directory(leader.name, Unknown("its node is not in the profile"), nullcontext)
            return self.directory(leader.node.name)

        with ExitStack() as stack:
            cluster: Serving | Unknown
            try:
                api = stack.enter_context(closing(self.provider.dial(leader.endpoint)))
                cluster = Serving(api, read_leader)
            except EtcdtuiError as error:
                cluster = Unknown.of(error)
            yield cluster

    def own_writes(self, copy: Store, kept: Store | Unknown, effort: Effort = Effort.NORMAL) -> Side:
        return own_writes(copy, kept, self.own_keys, effort)

    def compare_with_cluster(self, copy: Directory, effort: Effort = Effort.NORMAL) -> Comparison:
        if isinstance(copy.copy, Unknown):
            return Comparison(copy.copy)
        if copy.copy.is_blank:
            return Comparison(Proof.NO_WRITES)
        with self.serving() as cluster:
            return compare(copy, cluster, self.own_keys, effort)

    def _with_clocks(self, copy: DataCopy | Unknown) -> DataCopy | Unknown:
        """A request has the time of the member that sent it, so each copy needs the clocks of all nodes."""
        if isinstance(copy, Unknown) or copy.data.empty:
            return copy
        if copy.data.clock_offset is not None:
            self._clocks[short_id(copy.data.member_id)] = copy.data.clock_offset
        return replace(copy, clocks=self._clocks)

    def _read(self, name: str, archive_id: str) -> DataCopy | Unknown:
        node = self.state.node(name)
        if node is not None and node.unreachable:
            return Unknown("it is unreachable")

        may_change = node is not None and node.run_state.has_process and not archive_id
        with self._open(name, archive_id) as files:
            if files is None:
                return NO_DATA
            copy = self._read_files(name, files, may_change=may_change)

            # `Inspector.inspect_data` cannot read a volume that its pod holds.
            is_in_use = node is not None and node.run_state is not RunState.STOPPED
            is_empty = isinstance(copy, DataCopy) and copy.data.empty and not archive_id
            if self.provider.orchestration and is_in_use and is_empty and isinstance(files, ShellFiles):
                self.empty_volumes[name] = attempt(partial(files.describe, name))
            return copy

    def _read_files(self, name: str, files: DataFiles, *, may_change: bool) -> DataCopy | Damaged:
        if may_change:
            for _ in range(_READS - 1):
                with suppress(NodeError):
                    return read_copy(name, files, self.own_keys)
            return read_copy(name, files, self.own_keys)

        try:
            return read_copy(name, files, self.own_keys)
        except DataDamaged as error:
            return Damaged(error.message)

    def _open(self, name: str, archive_id: str) -> AbstractContextManager[DataFiles | None]:
        if self.provider.orchestration is not None:
            return self.provider.orchestration.volumes.open_files(name, archive_id)

        data = data_of(self.provider)
        files = data.archive_files(name, archive_id) if archive_id else data.data_files(name)
        return nullcontext(files)
