"""Compares a database with the result of replaying its whole WAL."""

from enum import Enum, auto
from itertools import zip_longest

from etcdtui.etcd.salvage.auth import ROLES, USERS, Auth
from etcdtui.etcd.salvage.read_wal import Wal
from etcdtui.etcd.salvage.store import SalvageStore, repeated
from etcdtui.model.wire import decode

_MAX_SEARCHES = 100
"""The number of differing records to search for in the WAL. Each search reads all entries."""
_RECORD = "SELECT data FROM records WHERE main = ? AND sub = ?"
_LIVE = "SELECT main, sub FROM live JOIN records ON records.rowid = record ORDER BY live.key"


class Match(Enum):
    EQUAL = auto()
    DIFFERS = auto()
    """No record contradicts the replay, but the current keys, the users or the roles differ."""
    REPAIRS = auto()
    """The database has a key or value that no client has ever sent, so it is damaged."""
    CONTRADICTS = auto()
    """The database shows that the member applied other writes than the replay did."""


def compare(stored: SalvageStore, replayed: SalvageStore, wal: Wal, *, has_end: bool) -> Match:
    """Compare the records of two stores by revision.

    Args:
        has_end: whether `stored` has its last revision, and the replay ended at its ``consistent_index``.
    """
    if replayed.revision < stored.revision or (has_end and replayed.revision != stored.revision):
        return Match.CONTRADICTS
    compacted = replayed.compacted
    damaged = 0
    for main, sub, key, data in stored.sql("SELECT main, sub, key, data FROM records"):
        other = replayed.value(_RECORD, main, sub)
        if other == data or (other is None and main <= compacted):
            continue
        damaged += 1
        if damaged <= _MAX_SEARCHES and wal.find_write(key, decode(data).get(5, b"")):
            return Match.CONTRADICTS
    if damaged:
        return Match.REPAIRS
    stored.load_live()
    replayed.load_live()
    same_keys = all(one == other for one, other in zip_longest(stored.sql(_LIVE), replayed.sql(_LIVE)))
    return Match.EQUAL if same_keys and _access(stored) == _access(replayed) else Match.DIFFERS


def _access(store: SalvageStore) -> object:
    """Return the users and roles without passwords, which etcd 3.4 hashes with a new salt in a replay."""
    users = {name: repeated(user, 3) for name, user in store.items(USERS)}
    roles = {name: sorted(repeated(role, 2)) for name, role in store.items(ROLES)}
    return Auth(store).enabled, users, roles
