"""Measures what takes the space in a database. The history is counted in a copy of one member's file.

A watch from an old revision would tell the same, but etcd loads all of it into memory for that, which a
member with a full database may not survive.
"""

from collections import Counter
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from etcdtui.errors import EtcdtuiError
from etcdtui.etcd.storage.database import DAMAGED, File
from etcdtui.etcd.storage.snapshot_file import stored_changes
from etcdtui.model.notes import Note, unchecked
from etcdtui.model.state.space import defrag_order, space_of
from etcdtui.model.unknown import Unknown
from etcdtui.model.views.database_space import Contents, DatabaseSpace
from etcdtui.model.views.key_tree import SEPARATOR, Usage, UsageTree
from etcdtui.ops.shared.maintenance.auto_compaction import TURN_ON, nodes_without_compaction
from etcdtui.providers.offline.download import snapshot_of
from etcdtui.runtime.keys.browser import MAX_REPORTED_PREFIXES, TIMEOUT, KeyReader
from etcdtui.runtime.open_cluster import OpenCluster


class PrefixSpace(NamedTuple):
    prefix: bytes
    live: Usage
    history: int | None = None
    """In bytes. None until it has been read, or if it cannot be."""

    @property
    def bytes(self) -> int:
        return self.live.bytes + (self.history or 0)


class SpaceReport(NamedTuple):
    """The space below a prefix, as far as it has been read."""

    read: Usage
    total: int
    """The number of live keys, including unread ones."""
    by_bytes: list[PrefixSpace]
    by_keys: list[PrefixSpace]
    database: DatabaseSpace | None = None
    """None until the end, or if no member has reported its size."""
    notes: tuple[Note, ...] = ()

    def share(self, row: PrefixSpace) -> float:
        """Return the row's part of the database in use, or else of the keys that were read."""
        return row.bytes / max(1, self.database.file.max_in_use if self.database else self.read.bytes)


def measure_space(reader: KeyReader, prefix: bytes) -> Iterator[SpaceReport]:
    """Yield the live keys while they are read, and at last the history too. Raises EtcdError."""
    live = UsageTree(prefix)
    total = 0
    for total in reader.sum_up(prefix, live):
        yield _report(live, total, None)

    folders = Counter[bytes]()
    session = reader.session
    database = _measure_database(session, prefix, folders)
    if database is None:
        gap = unchecked("the history, which the shares leave out", "no voter has reported its size")
        yield _report(live, total, None)._replace(notes=(gap,))
        return

    history = None if isinstance(database.contents, Unknown) else _history_tree(prefix, folders)
    turn_on = TURN_ON if session.whole_provider.settings is not None else None
    notes = tuple(database.notes(session.state(), turn_on))
    yield _report(live, total, history)._replace(database=database, notes=notes)


def _history_tree(prefix: bytes, folders: Mapping[bytes, int]) -> UsageTree:
    tree = UsageTree(prefix)
    for folder, size in folders.items():
        tree.add(folder, size)
    return tree


def _report(live: UsageTree, total: int, history: UsageTree | None) -> SpaceReport:
    def row(prefix: bytes) -> PrefixSpace:
        return PrefixSpace(prefix, live.of(prefix), history.of(prefix).bytes if history else None)

    trees = (live, history) if history else (live,)
    largest = dict.fromkeys(prefix for tree in trees for prefix, _ in tree.biggest(MAX_REPORTED_PREFIXES))
    by_bytes = sorted(map(row, largest), key=lambda space: -space.bytes)[:MAX_REPORTED_PREFIXES]
    by_keys = [row(prefix) for prefix, _ in live.biggest(MAX_REPORTED_PREFIXES, by_keys=True)]
    return SpaceReport(live.total, total, by_bytes, by_keys)


def _measure_database(session: OpenCluster, prefix: bytes, folders: Counter[bytes]) -> DatabaseSpace | None:
    """Measure the largest database, and count the history below the prefix into `folders`."""
    state = session.state()
    statuses = [(row, status) for row in defrag_order(state) if (status := row.reading.answer)]
    if not statuses:
        return None

    row, status = max(statuses, key=lambda pair: pair[1].db_size)
    api = session.reader(row.endpoint)
    contents: Contents | Unknown
    try:
        # An endpoint without streams is reached through etcdctl, which would write the copy to etcd's host.
        api.watch(b"\0", b"", TIMEOUT).close()
        with snapshot_of(api, status.db_size) as file:
            # The download has made etcd commit its pending writes, so the sizes are newer than the poll's.
            status = api.status(TIMEOUT)
            contents = _count(file, prefix, folders)
    except EtcdtuiError as error:
        contents = Unknown(error.message)
    except DAMAGED as error:
        contents = Unknown(f"the database is damaged: {error}")

    off = nodes_without_compaction(session.whole_provider, state, lambda: api)
    return DatabaseSpace(row.name, space_of(status), contents, off)


def _count(file: File, prefix: bytes, folders: Counter[bytes]) -> Contents:
    compacted, changes = stored_changes(file)
    # By the key's hash, because the names of a million keys would take much more memory.
    live: dict[int, int] = {}
    history = Counter[bytes]()
    for key, size, is_deletion in changes:
        old = live.pop(hash(key), 0)
        if is_deletion:
            old += size
        else:
            live[hash(key)] = size
        if old:
            folder = key[: key.rfind(SEPARATOR, 1) + 1] or key
            history[folder] += old
            if key.startswith(prefix):
                folders[folder] += old
    return Contents(sum(live.values()), history.total(), history, compacted)
