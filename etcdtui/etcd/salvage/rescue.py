"""Combines the readable parts of a database and its WAL, and reports what may be lost.

The ``consistent_index`` of the database says where the WAL continues it. Entries up to that index are only
used for a database that is damaged.
"""

import contextlib
import fcntl
import itertools
import sqlite3
import tempfile
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from pathlib import Path
from typing import NamedTuple

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, NodeError, UsageError
from etcdtui.etcd.salvage.auth import ROLES, ROOT, USERS, Auth
from etcdtui.etcd.salvage.compare import Match, compare
from etcdtui.etcd.salvage.cross_check import altered_keys, has_wrong_end
from etcdtui.etcd.salvage.lenient import LOST_LEASE_TTL, Lenient
from etcdtui.etcd.salvage.pages import DamagedFile
from etcdtui.etcd.salvage.position import LogPosition
from etcdtui.etcd.salvage.read_database import END, DatabaseDamage, load_changes, load_database
from etcdtui.etcd.salvage.read_wal import Wal
from etcdtui.etcd.salvage.replay import INVALID_READ, Replay, may_depend_on_version
from etcdtui.etcd.salvage.requests import INVALID, parse_request
from etcdtui.etcd.salvage.scratch import FindEtcd, ScratchEtcd, apply_entries, database_in
from etcdtui.etcd.salvage.store import BUCKETS, SalvageStore
from etcdtui.etcd.salvage.v2 import V2Data, recover_v2
from etcdtui.etcd.storage.database import MAX_DATABASE_BYTES, parse_peer
from etcdtui.etcd.storage.raft_snapshot import RaftSnapshot, search_snapshots
from etcdtui.model.kubernetes.keys import parse_key
from etcdtui.model.text import plural, sanitize
from etcdtui.model.wire import encode

_MAX_GROUPS = 1000
_LOGIN_SEARCH = 1000
"""The number of entries at the end of the WAL that are searched for a user."""
_USER_NAME, _AUTH_REVISION = 2, 3
"""Fields of a request's header."""
_STATE_BUCKETS = {b"lease": "leases", b"auth": "authentication settings", USERS: "users", ROLES: "roles"}
_WHOLE_WAL = "the WAL from its first entry"
_EFFECT = "keys may be missing, values may be old, and deleted keys may be back"


class MemberFiles(NamedTuple):
    """The files of one member on this machine. The database may be missing."""

    database: Path
    wal: Sequence[Path]
    raft_snapshots: Sequence[Path]


class Completeness(StrEnum):
    """The completeness of the saved data."""

    COMPLETE = "complete"
    """Every write since the cluster was created is in the WAL, with a valid checksum."""
    NO_LOSS_FOUND = "no loss found"
    """Every check has passed. That is no proof, because the database has no checksums."""
    INCOMPLETE = "may be incomplete"


@dataclass(frozen=True, slots=True)
class Rescued:
    """The content of a rescued database."""

    verdict: Completeness
    source: str
    damage: tuple[str, ...]
    """The damage that was found, whether or not it caused a loss."""
    losses: tuple[str, ...]
    """The reasons why the result may be incomplete."""
    holes: tuple[str, ...]
    """The `losses` that concern writes before `revision`, and not only later ones."""
    revision: int
    keys: int
    groups: dict[str, int]
    """The number of keys by Kubernetes resource or prefix, largest first."""
    leases: int
    users: int
    roles: int
    authentication: bool
    cluster_id: int
    """0 if unknown."""
    position: LogPosition
    v2_keys: tuple[str, ...]
    """The keys of the v2 API, which the database cannot hold."""
    open_ends: tuple[str, ...] = ()
    """The `losses` that only say that there may have been later writes."""
    lost_authentication: bool = False
    """Whether damage has turned authentication off."""

    @property
    def known_losses(self) -> tuple[str, ...]:
        """The `losses` for which the files have evidence."""
        return tuple(loss for loss in self.losses if loss not in self.open_ends)

    def with_loss(self, loss: str) -> Rescued:
        """Return the result with another loss, which is reported first."""
        return replace(self, verdict=Completeness.INCOMPLETE, losses=(loss, *self.losses))


def rescue(files: MemberFiles, output: Path, find_etcd: FindEtcd) -> Rescued:
    """Write a new database with everything that can be saved. The input files are only read.

    Args:
        output: a file in a private directory, which is also used for temporary files.

    Raises UsageError if etcd is using the files, or NodeError if nothing can be saved.
    """
    with _workspace(output.parent) as (stack, work, wal):
        database = None
        if files.database.is_file():
            if files.database.stat().st_size > MAX_DATABASE_BYTES:
                raise UsageError(f"{files.database}: is larger than {MAX_DATABASE_BYTES >> 30} GiB")
            stream = stack.enter_context(files.database.open("rb"))
            try:
                # The lock also makes an etcd in a restart loop wait.
                fcntl.flock(stream, fcntl.LOCK_SH | fcntl.LOCK_NB)
            except BlockingIOError:
                raise UsageError(f"{files.database}: a running etcd uses it", "stop etcd first") from None
            database = DamagedFile(stream)
        wal.load(files.wal)
        job = _Rescue(stack, work, database, wal, find_etcd)
        search = search_snapshots(files.raft_snapshots)
        rescued = job.run(recover_v2(search, wal, find_etcd, work), search.snapshot)
        job.store.write(output)
        return rescued


def rescue_v2(files: MemberFiles, find_etcd: FindEtcd, directory: Path) -> V2Data | None:
    """Return only the v2 store; see `recover_v2`. `directory` is for temporary files. Raises NodeError."""
    with _workspace(directory) as (_, work, wal):
        wal.load(files.wal)
        return recover_v2(search_snapshots(files.raft_snapshots), wal, find_etcd, work)


@contextlib.contextmanager
def _workspace(parent: Path) -> Iterator[tuple[contextlib.ExitStack, Path, Wal]]:
    try:
        with contextlib.ExitStack() as stack:
            work = Path(stack.enter_context(tempfile.TemporaryDirectory(dir=parent))).absolute()
            yield stack, work, stack.enter_context(contextlib.closing(Wal(work / "wal.sqlite")))
    except OSError as error:
        raise NodeError(f"{error.filename or parent}: {error.strerror}") from None
    except sqlite3.Error as error:
        raise NodeError(f"{parent}: {error}", "free five times the size of the data") from None


class _Rescue:
    """Repairs the database, and applies the rest of the WAL to it."""

    def __init__(
        self, stack: contextlib.ExitStack, work: Path, database: DamagedFile | None, wal: Wal, find: FindEtcd
    ) -> None:
        self._stack = stack
        self._work = work
        self._numbers = itertools.count()
        self.wal = wal
        if database is None:
            self.store = self._new_store()
            self.damage = DatabaseDamage([(0, END)], set(BUCKETS), no_meta_page=True)
        else:
            self.store, self.damage = load_database(
                database, self._new_store, lambda after, last: not wal.count_missing(after, last)
            )
        self.applied = self.store.applied
        self.findings, self.sources = list(self._describe_damage()), list(self._describe_database())
        self.holes: list[str] = []
        self.suspicions: list[str] = []
        """Like `holes`, but no revision is known to be missing, so the WAL is replayed unchanged."""
        self.losses: list[str] = []
        self.open_ends: list[str] = []
        self.lost_authentication = False
        self.doubts: set[str] = set()
        self.is_proven = False
        """Whether the keys are the result of a WAL that begins at index 1."""
        self._stopped_at_gap = False
        self.replayer = ""
        self.etcd: ScratchEtcd | None = None
        self._why_no_etcd = ""
        version = (self.store.get(b"cluster", b"clusterVersion") or b"").decode(errors="replace")
        try:
            self.etcd = find(wal.version or version) if wal.last else None
        except EtcdtuiError as error:
            self._why_no_etcd = error.message

    def _new_store(self) -> SalvageStore:
        return self._stack.enter_context(
            contextlib.closing(SalvageStore(self._work / f"{next(self._numbers)}.sqlite"))
        )

    def run(self, v2: V2Data | None, raft_snapshot: RaftSnapshot | None) -> Rescued:
        """Leave the result in `store`, and describe it."""
        identity = self.store.identity()
        self._check_members(raft_snapshot)
        has_database = self.damage.has_end and self.store.revision > 1
        self._rebuild()
        if not (self.is_proven or any(self.damage.severity) or self.wal.forced):
            self._cross_check()
        if has_database and not self.damage.holes:
            self._stop_at_gap()
        self._continue()
        self.store.set_identity(identity)
        return self._summary(v2)

    def _check_members(self, raft_snapshot: RaftSnapshot | None) -> None:
        """Report other voters, and drop a WAL that does not belong to the database."""
        wal = self.wal
        store = self.store
        members = {peer[0]: text for _, text in store.items(b"members") if (peer := parse_peer(text))}
        are_all_parsed = bool(members) and len(members) == store.count(b"members")
        is_known = are_all_parsed and b"members" not in self.damage.buckets
        voters = {member for member, text in members.items() if b'"isLearner":true' not in text}
        voters = wal.voters(voters, self.applied if is_known else 0)
        if raft_snapshot and wal.reach(raft_snapshot.raft_index) == wal.last and wal.last >= self.applied:
            # After a restore with etcd 3.4, the database still lists the members of the old cluster.
            current = wal.voters(raft_snapshot.voters, raft_snapshot.raft_index)
            # It gets the new member only with the first transaction, which may be the damaged one.
            is_as_restored = self.damage.is_earlier and self.applied == raft_snapshot.raft_index
            voters = current if wal.member_id in (current if is_as_restored else current & voters) else voters
        member_key = f"{wal.member_id:x}".encode()
        is_listed = store.get(b"members", member_key) or store.get(b"members_removed", member_key)
        if is_known and wal.member_id and not is_listed and wal.member_id not in voters:
            self.losses.append(
                f"the WAL was not used: the database does not know its member, {wal.member_id:x}"
            )
            self.wal = self._stack.enter_context(contextlib.closing(Wal(self._work / "empty.sqlite")))
        elif len(voters | {wal.member_id} - {0}) > 1:
            text = "the cluster had several members: another one may have had newer writes"
            if pending := sum(1 for _ in wal.writes(max(wal.committed, self.applied), wal.last)):
                text += f", and may never have committed the last {plural(pending, 'write')} of this one"
            self.open_ends.append(text)
        elif not is_known and not wal.reach(0):
            self.open_ends.append("the members are unknown: another one may have had newer writes")

    def _rebuild(self) -> None:
        """If the WAL begins at index 1, use it to verify the database, or to replace a damaged one."""
        wal = self.wal
        damage = self.damage
        reach = self.wal.reach(0)
        has_end = damage.has_end and self.applied > 0
        last = self.applied if has_end else reach
        if not reach or reach < self.applied:
            return
        rebuilt, doubts = self._replay(self._new_store(), lambda: (data for _, data in wal.writes(0, last)))
        match = compare(self.store, rebuilt, wal, has_end=has_end)
        is_damaged = any(damage.severity) or damage.no_meta_page
        is_intact = has_end and not is_damaged and match is not Match.REPAIRS
        if is_intact or match is Match.CONTRADICTS:
            self.is_proven = match is Match.EQUAL
            if has_end and not (self.is_proven or doubts or wal.forced):
                self.losses.append("a replay of the WAL differs from the database, which was kept")
            rebuilt.close()
            return
        if match is Match.REPAIRS and not any(damage.severity):
            self.findings.append("the database has damaged records")
        # Otherwise the last revision of the database confirms the replay.
        if not has_end:
            self.doubts |= doubts
            if wal.forced:
                self.losses.append("--force-new-cluster dropped writes that the database may have had")
        self.store.close()
        self.store, self.damage, self.applied, self.is_proven = rebuilt, DatabaseDamage(), last, True
        self.sources = [_WHOLE_WAL]

    def _cross_check(self) -> None:
        """Report where a database that looks intact contradicts the WAL."""
        if keys := list(itertools.islice(altered_keys(self.store, self.wal), 5)):
            names = ", ".join(sanitize(key.decode(errors="backslashreplace"), 80) for key in keys)
            self.suspicions.append(f"keys or values differ from their writes in the WAL: {names}")
        elif has_wrong_end(self.store, self.wal):
            self.suspicions.append(f"the last write of the database does not match the WAL: {_EFFECT}")
        else:
            return
        self.findings.append("the database contradicts the WAL")

    def _stop_at_gap(self) -> None:
        """Keep a state that etcd has served. After a gap, it is unknown which requests etcd rejected."""
        wal = self.wal
        reach = self.wal.reach(self.applied)
        if reach < wal.last:
            text = f"the WAL has a gap after raft index {reach}, so all later writes are lost"
            if unused := sum(1 for _ in wal.writes(reach, wal.last)):
                text += f"; to get the {unused} readable ones, salvage a copy without member/snap/db"
            self.losses.insert(0, text)
            self._stopped_at_gap = True
            wal.cut(reach)

    def _continue(self) -> None:
        """Apply the entries that the database lacks."""
        wal = self.wal
        damage = self.damage
        store = self.store
        applied = self.applied
        missing = wal.count_missing(applied, wal.last)
        self.holes += self._describe_holes(missing)
        self._repair_leases_and_users()
        # If the last records are lost, any entry may be one of them.
        after = applied if damage.has_end else 0
        if not applied and store.revision > 1 and damage.has_end:
            self.losses.append("the WAL was not used: the database does not say which entries it includes")
            return
        if not damage.has_end:
            store.clear(b"alarm")

        def entries() -> Iterator[bytes]:
            if not self.holes and b"lease" not in damage.buckets:
                return (data for _, data in wal.writes(after, wal.last))
            lacks_leases = bool(missing) or b"lease" in damage.buckets
            return Lenient(store, damage.holes, applied, lacks_leases=lacks_leases).adapt(
                wal.writes(after, wal.last)
            )

        if any(wal.writes(after, wal.last)):
            if _WHOLE_WAL not in self.sources:
                self.sources.append("the readable part of the WAL")
            self.store, doubts = self._replay(store, entries)
            self.doubts |= doubts

    def _replay(
        self, store: SalvageStore, entries: Callable[[], Iterator[bytes]]
    ) -> tuple[SalvageStore, set[str]]:
        """Return the result of applying entries to a store, which is used up, and `Replay.doubts`."""
        result = None
        doubts = set[str]()
        # The files do not say which patch version applied an entry, so the doubts also hold for real etcd.
        may_have_doubts = self.etcd is None or may_depend_on_version(store, entries())
        if self.etcd is not None:
            try:
                result = self._replay_with(self.etcd, store, entries(), may_update=not may_have_doubts)
                self.replayer = f"etcd {sanitize(self.etcd.version, 40)}"
            except EtcdtuiError as error:
                self.etcd, self._why_no_etcd = None, error.message
        if result is None or may_have_doubts:
            replay = Replay(store)
            for entry in entries():
                replay.apply(entry)
            doubts = replay.doubts
        if result is None or INVALID_READ in doubts:
            reason = self._why_no_etcd or "etcd may apply a transaction that it had rejected"
            self.replayer = f"etcdtui ({sanitize(reason, 300)})"
            return store, doubts
        if result is not store:
            store.close()
        return result, doubts

    def _replay_with(
        self, etcd: ScratchEtcd, store: SalvageStore, entries: Iterator[bytes], *, may_update: bool
    ) -> SalvageStore:
        """Return etcd's result: in a new store or, with `may_update`, possibly in the given one."""
        with tempfile.TemporaryDirectory(dir=self._work) as name:
            database = database_in(Path(name))
            store.set_identity(())
            store.write(database)
            apply_entries(etcd, Path(name), ((0, entry) for entry in entries))
            with database.open("rb") as stream:
                file = DamagedFile(stream)
                if may_update and load_changes(file, store):
                    return store
                return load_database(file, self._new_store, lambda _after, _last: False)[0]

    def _repair_leases_and_users(self) -> None:
        """Make sure that keys with a lease expire and that root can log in."""
        store = self.store
        auth = Auth(self.store)
        recreated = 0
        if lost := [name for bucket, name in _STATE_BUCKETS.items() if bucket in self.damage.buckets]:
            self.losses.append(f"these may be missing or outdated: {', '.join(lost)}")
        store.load_live()
        for (lease,) in store.sql("SELECT DISTINCT lease FROM live WHERE lease != 0"):
            if not store.get(b"lease", key := lease.to_bytes(8, signed=True)):
                store.put(b"lease", key, encode((1, lease), (2, LOST_LEASE_TTL)))
                recreated += 1
        if recreated:
            self.losses.append(f"{plural(recreated, 'lost lease')} recreated with a TTL of one hour")
        if auth.enabled and not auth.is_root(ROOT):
            auth.set_enabled(False)
            self.losses.append("the user root is lost, so authentication is turned off")
            self.lost_authentication = True
        elif not auth.enabled and b"auth" in self.damage.buckets and self._has_trace_of_login():
            self.losses.append("the authentication settings are lost, so authentication is turned off")
            self.lost_authentication = True

    def _has_trace_of_login(self) -> bool:
        """Return whether a user is stored, or has sent one of the last requests."""
        if self.store.count(USERS):
            return True
        for _, entry in self.wal.writes(max(0, self.wal.last - _LOGIN_SEARCH), self.wal.last):
            with suppress(*INVALID):
                _, _, header = parse_request(entry)
                # A client certificate gives a request a name, but no revision, without authentication too.
                if header.get(_USER_NAME) and header.get(_AUTH_REVISION, 0) > 1:
                    return True
        return False

    # -- the report ------------------------------------------------------------------------

    def _summary(self, v2: V2Data | None) -> Rescued:
        store = self.store
        wal = self.wal
        store.load_live()
        groups = self._groups()
        doubts = (
            f"etcd versions differ in whether they apply {doubt}: {_EFFECT}" for doubt in sorted(self.doubts)
        )
        holes = (*self.holes, *self.suspicions)
        if self.damage.no_meta_page and not self.holes and not self.is_proven:
            self.losses.append("without a meta page, parts of the database may be from different times")
        if self.damage.flaws and not self.damage.holes:
            holes += (f"the database has inconsistent pages or records, and no checksums: {_EFFECT}",)
        open_ends = (*self._describe_end(), *self.open_ends)
        losses = (*holes, *doubts, *open_ends, *self.losses)
        if v2 and v2.problem and not v2.keys:
            losses += (f"v2 keys may be lost: {v2.problem}",)
        if losses and not groups and not (v2 and (v2.keys or v2.store)):
            raise NodeError("no key is readable in the database or the WAL", "restore a backup")
        proven = Completeness.COMPLETE if self.is_proven else Completeness.NO_LOSS_FOUND
        # An alarm would block writes in the restored cluster.
        store.clear(b"alarm")
        source = " and ".join(self.sources) or "the database"
        source += f"; the WAL was replayed by {self.replayer}" if self.replayer else ""
        removed = (member.decode(errors="replace") for member, _ in store.items(b"members_removed"))
        position = wal.position(store.number(b"meta", b"term"), store.applied, removed)
        is_on = Auth(store).enabled
        is_opened = self.lost_authentication and not is_on
        return Rescued(
            Completeness.INCOMPLETE if losses else proven, source, tuple(self.findings), losses,
            holes, store.revision, groups.total(), dict(groups.most_common()),
            store.count(b"lease"), store.count(USERS), store.count(ROLES), is_on,
            wal.cluster_id, position, v2.keys if v2 else (), open_ends, is_opened,
        )  # fmt: skip

    def _groups(self) -> Counter[str]:
        groups: Counter[str] = Counter()
        for (key,) in self.store.sql("SELECT key FROM live"):
            parts = parse_key(key)
            prefix = key[: key.find(b"/", 1) + 1].decode(errors="backslashreplace")
            name = parts.resource if parts else prefix
            groups[name if name and (name in groups or len(groups) < _MAX_GROUPS) else "(other)"] += 1
        return groups

    def _describe_database(self) -> Iterator[str]:
        if self.store.revision > 1:
            yield "the readable pages of the database" if self.damage.holes else "the database"

    def _describe_damage(self) -> Iterator[str]:
        damage = self.damage
        if damage.no_meta_page:
            yield "the database is missing or has no usable meta page"
        elif damage.is_earlier:
            yield "a meta page or the last transaction of the database is damaged"
        if not damage.no_meta_page and damage.parts:
            yield f"the database has {plural(damage.parts, 'unreadable part')}"
        elif damage.flaws:
            yield "the database has inconsistent pages or records"
        if self.wal.damaged:
            yield "the WAL has unreadable records"

    def _describe_holes(self, missing: int) -> Iterator[str]:
        if holes := self.damage.holes:
            spans = [f"{max(begin, 1)} to {'the end' if end == END else end}" for begin, end in holes[:3]]
            more = f" and {len(holes) - 3} more ranges" if len(holes) > 3 else ""
            yield f"the database is damaged at revisions {', '.join(spans)}{more}: {_EFFECT}"
        if missing:
            yield f"the WAL lacks {missing} of the entries after the database's last one: {_EFFECT}"

    def _describe_end(self) -> Iterator[str]:
        effect = f"writes after revision {self.store.revision} are lost, if there were any"
        if self._stopped_at_gap:
            return
        if not self.wal.last:
            yield f"there is no readable WAL: {effect}"
        elif not self.wal.has_end or self.wal.last < self.applied:
            yield f"the end of the WAL is damaged or may be missing: {effect}"
