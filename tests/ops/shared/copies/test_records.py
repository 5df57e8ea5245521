"""The comparison of all records, on databases that a model of etcd's store has filled."""

import random

import pytest

from etcdtui.etcd.storage.access import AccessRules
from etcdtui.etcd.storage.database import Database
from etcdtui.model import wire
from etcdtui.model.copies import OWN_ACCESS, OwnWrites, Proof
from etcdtui.model.unknown import Unknown
from etcdtui.ops.shared.copies import records

UNKNOWN = "unknown"
BUMP = 1000


class Store:
    """Has etcd's records, but no pages: it proves nothing about reading a file.

    In a history, ``a1`` puts a key, ``a-`` deletes it, ``|`` compacts, and ``+`` bumps the revision.
    """

    def __init__(self, history):
        self.records, self.effects, self.versions = [], set(), {}
        self.revision, self.compacted = 1, 0
        for word in history.split():
            self.apply(word)

    def apply(self, word):
        if word == "+":
            self.revision += BUMP
            self.add(b"", b"")
        elif word != "|" and (word[1] != "-" or word[0] in self.versions):
            self.change(word[0], word[1])
        if word in "+|":
            self.compact()

    def change(self, key, value):
        self.revision += 1
        self.effects.add((self.revision, key, value))
        if value == "-":
            del self.versions[key]
            self.add(b"t", wire.encode((1, key.encode())))
        else:
            self.versions[key] = self.versions.get(key, 0) + 1
            self.add(b"", wire.encode((1, key.encode()), (4, self.versions[key]), (5, value.encode())))

    def add(self, mark, record):
        self.records.append((self.revision.to_bytes(8) + b"_" + bytes(8) + mark, record))

    def compact(self):
        self.compacted = self.revision
        latest = {wire.decode(record).get(1): (place, record) for place, record in self.records}
        self.records = sorted(record for record in latest.values() if not record[0].endswith(b"t"))


@pytest.fixture(autouse=True)
def _read_models(monkeypatch):
    monkeypatch.setattr(records, "read_access", lambda _store: AccessRules())
    monkeypatch.setattr(records, "_records", lambda store: iter(store.records))
    monkeypatch.setattr(
        records, "read_database", lambda store: Database(store.revision, 0, 1, (), (), 0, store.compacted)
    )


def compared(copy, kept, unapplied=0):
    result = records.compare_records(copy, kept, kept.revision + unapplied, {b"L"})
    return UNKNOWN if isinstance(result, Unknown) else result


def revisions(count):
    return OwnWrites(count, "revision")


@pytest.mark.parametrize(
    ("copy", "kept", "expected"),
    [
        ("", "a1", Proof.ALL_KEYS),
        ("a1 b1", "a1 b1 a2", Proof.ALL_KEYS),
        ("a1 L1 L-", "a1 b1", Proof.ALL_KEYS),
        ("a1 a2 b1 b- |", "a1 a2 b1 b- c1", Proof.ALL_KEYS),
        ("a1 a2 +", "a1 a2", Proof.ALL_KEYS),
        ("a1 b1", "a1 b1 +", Proof.ALL_KEYS),
        pytest.param("a1 b1 h1", "a1 c1 h1", revisions(1), id="an equal last write"),
        pytest.param("a1 b1 b-", "a1", revisions(2), id="keys that were deleted again"),
        pytest.param("a1 b1 a-", "a1 b1 c1", revisions(1), id="a deletion"),
        pytest.param("a1 + b1 c1", "a1 d1", revisions(2), id="a bump is not counted"),
        pytest.param("a1 | b1", "a1", revisions(1), id="compacted before they parted"),
        pytest.param("a1 b1 b2 | c1", "a1", revisions(None), id="compacted after they parted"),
        pytest.param("a1 b1 b- | c1", "a1", revisions(None), id="compacted beyond the kept data"),
        pytest.param("a1 a- | c1", "a1 L1 L-", revisions(None), id="a compacted deletion, and more"),
        pytest.param("a1 b1 c1 e1", "a1 d1 d2 |", revisions(None), id="partly before the kept history"),
        pytest.param("a1 b1", "a1 c1 d1 |", revisions(1), id="another key in its place, before a compaction"),
        pytest.param("a1 b1 a- |", "a1 b1 c1", UNKNOWN, id="a compacted deletion"),
        pytest.param("a1 b1 a- |", "a1 b1", UNKNOWN, id="the same, with a lagging side"),
        pytest.param("a1 a- | a2", "a1 L1 a2", UNKNOWN, id="a compacted deletion of a key that came back"),
        pytest.param("a1 a2", "a1 a3", revisions(1), id="another value"),
        pytest.param("a1 b1", "a1 L1 b1", revisions(1), id="the same value at another revision"),
        pytest.param("a1 b1 | c1", "a1 L1 L-", revisions(None), id="an own revision at the compaction"),
        pytest.param("a1 b1 b-", "a1 +", UNKNOWN, id="equal keys, but a history of its own"),
        pytest.param("a1 a2", "a1 a2 |", UNKNOWN, id="the kept history is compacted"),
        pytest.param("L1 a1 a1 |", "L1 L- a1", UNKNOWN, id="the same value in another version"),
    ],
)
def test_every_record_is_accounted_for(copy, kept, expected):
    assert compared(Store(copy), Store(kept)) == expected


def rules(revision, names):
    return AccessRules(revision, frozenset(name.encode() for name in names))


@pytest.mark.parametrize(
    ("copy", "kept", "expected"),
    [
        (rules(1, ""), rules(0, ""), None),
        (rules(3, "ab"), rules(3, "ab"), None),
        (rules(2, "a"), rules(3, "ab"), None),
        pytest.param(rules(3, "ab"), rules(2, "a"), OWN_ACCESS, id="a new user"),
        pytest.param(rules(4, "a"), rules(3, "ab"), OWN_ACCESS, id="a deleted user"),
        pytest.param(rules(4, "ab"), rules(3, "ab"), OWN_ACCESS, id="a new password"),
        pytest.param(rules(3, "ab"), rules(9, "ac"), Unknown("its users or roles differ"), id="both"),
    ],
)
def test_users_and_roles_are_compared_too(copy, kept, expected):
    assert records.compare_access(copy, kept) == expected


def test_writes_may_be_in_the_kept_wal():
    assert compared(Store("a1 b1"), Store("a1"), unapplied=1) == UNKNOWN
    assert compared(Store("a1 b1 c1"), Store("a1"), unapplied=1) == revisions(None)


def test_too_many_suspects_are_not_forgotten(monkeypatch):
    monkeypatch.setattr(records, "_MAX_SUSPECTS", 1)
    assert compared(Store("a1 a2 |"), Store("a1 a2")) == Proof.ALL_KEYS
    assert compared(Store("a1 b1 a- b- |"), Store("a1 b1 a-")) == UNKNOWN


def test_proof_means_that_the_kept_history_has_all_that_the_copy_stores():
    generator = random.Random(110)
    words = [key + value for key in "abc" for value in "12-"] + ["|"]
    proven = 0
    for _ in range(3000):
        common, own, other = (" ".join(generator.choices(words, k=generator.randrange(5))) for _ in range(3))
        copy, kept = Store(f"{common} {own}"), Store(f"{common} {other}")
        result = compared(copy, kept)

        lacking = {revision for revision, _, _ in copy.effects - kept.effects}
        if isinstance(result, Proof):
            proven += 1
            assert lacking.isdisjoint(int.from_bytes(place[:8]) for place, _ in copy.records), (own, other)
        elif isinstance(result, OwnWrites):
            assert lacking, (common, own, other)
    assert proven > 300
