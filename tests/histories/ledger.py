"""The acknowledged requests of one lineage, and its difference from another lineage. No etcd file is read."""

from dataclasses import dataclass, field

from tests.support.requests import Change, Delete, KeyModel, Put, Txn

OWN_PREFIX = b"/etcdtui/"
"""etcdtui's keys are not client data."""


@dataclass(frozen=True, eq=False)
class Entry:
    """Two lineages have received the same request only if they share this object."""

    request: object
    """For an expiry, the `Revoke` that etcd has proposed."""
    revision: int
    """The revision after the request."""
    changes: tuple[Change, ...]
    is_client_request: bool
    """False for an expiry and for etcdtui's lock."""

    @property
    def is_client_write(self):
        return self.is_client_request and isinstance(self.request, Put | Delete | Txn)


@dataclass
class Ledger:
    entries: list[Entry] = field(default_factory=list)
    keys: KeyModel = field(default_factory=KeyModel)
    revision: int = 1
    compacted: int = 0
    keeps_last_tombstone: bool = True
    """Whether a deletion at exactly the compacted revision stays in the database. etcd 3.4 drops it."""

    def fork(self):
        keys = KeyModel(dict(self.keys.items))
        return Ledger(list(self.entries), keys, self.revision, self.compacted, self.keeps_last_tombstone)

    def next_revision(self, request):
        return self.revision + bool(self.keys.predict(request))

    def record(self, request, *, is_client_request=True):
        self.revision = self.next_revision(request)
        changes = tuple(self.keys.predict(request))

        self.keys.apply(changes, self.revision)
        self.entries.append(Entry(request, self.revision, changes, is_client_request))

    def effects(self):
        """Return (revision, key, value) for each change, oldest first. A deletion has the value None."""
        return [(entry.revision, key, value) for entry in self.entries for key, value, _ in entry.changes]

    def stored_effects(self):
        """Return the effects that no compaction has removed from the database."""
        effects = self.effects()
        last_compacted = {key: revision for revision, key, _ in effects if revision <= self.compacted}

        def is_stored(revision, key, value):
            if revision > self.compacted:
                return True
            if value is None:
                return revision == self.compacted and self.keeps_last_tombstone
            return revision == last_compacted[key]

        return [effect for effect in effects if is_stored(*effect)]


@dataclass(frozen=True)
class Truth:
    """The writes of one side that the other side's lineage lacks."""

    requests: tuple[Entry, ...]
    """The clients' puts, deletions and transactions, even if they have changed no key.

    A lease's revocation counts only in `revisions`, because no file distinguishes it from an expiry.
    """
    revisions: tuple[int, ...]
    """The revisions with a change of a client key that the other side has not made at that revision."""
    lost_revisions: tuple[int, ...]
    """The entries of `revisions` that are still in the database, or that show in the current keys."""

    @property
    def own_requests(self):
        return len(self.requests)

    @property
    def own_revisions(self):
        return len(self.revisions)

    @property
    def loses_data(self):
        """Whether discarding this side loses anything."""
        return bool(self.lost_revisions)

    @property
    def is_harmless(self):
        return not self.requests and not self.revisions

    def __str__(self):
        lost = len(self.lost_revisions)
        return f"{self.own_requests} own requests, {self.own_revisions} own revisions, {lost} would be lost"


def truth_of(side: Ledger, other: Ledger) -> Truth:
    received = set(other.entries)
    requests = [entry for entry in side.entries if entry.is_client_write and entry not in received]

    client_effects = {effect for effect in side.effects() if not effect[1].startswith(OWN_PREFIX)}
    own = client_effects - set(other.effects())
    lost = own & {*side.stored_effects(), *_visible_deletions(side, other)}
    return Truth(tuple(requests), _revisions(own), _revisions(lost))


def _visible_deletions(side, other):
    """Yield the last deletion of each absent key that both sides had, and that the other has not deleted."""
    effects = side.effects()
    known = set(effects)

    surviving = set()
    for effect in other.effects():
        _, key, value = effect
        if value is None:
            surviving.discard(key)
        elif effect in known:
            surviving.add(key)

    last_changes = {key: (revision, key, value) for revision, key, value in effects}
    for key in surviving - side.keys.items.keys():
        yield last_changes[key]


def _revisions(effects):
    return tuple(sorted({revision for revision, _, _ in effects}))
