"""The comparison of raft logs, on invented entries. tests/histories judges it on real etcd."""

from dataclasses import replace

import pytest

from etcdtui.model.copies import OwnWrites, Proof
from etcdtui.model.unknown import Unknown
from etcdtui.ops.shared.copies.logs import began_empty, compare_logs, has_same_log
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.offline.raft_log import Effect, LogEntry, LogStart
from etcdtui.providers.offline.recent_writes import DataCopy, Sample, StoredWrite

UNKNOWN = "unknown"
PUT, DELETION = StoredWrite(7, b"key", 1), StoredWrite(7, b"key", None)
EFFECTS = {"^": Effect.ELECTION, "-": Effect.NONE, "!": Effect.REVOKE, ".": Effect.NONE}


def entries(text):
    """A letter is a write, ``!`` a revocation, ``.`` our lock, ``-`` a removal and ``^`` an election."""
    term = 2
    for index, mark in enumerate(text, 1):
        term += mark == "^"
        yield LogEntry(index, term, 0 if mark in "^-" else ord(mark), EFFECTS.get(mark, Effect.WRITE))


def compared(own, other, *, first=1, window=100, sample=Sample((PUT,)), kept=None, **fields):  # noqa: B008
    base = StoredData("/data", 1, 1, 2, len(own), members=3, committed=len(own), start=LogStart(500))
    log = tuple(entries(own))[first - 1 :][::-1]
    kept_data = replace(base, **{"member_id": 2, "committed": len(other), **(kept or {})})

    def read(index):
        return {
            entry.raft_index: entry for entry in entries(other) if abs(entry.raft_index - index) <= window
        }

    result = compare_logs(DataCopy(replace(base, **fields), log, sample), kept_data, read)
    return UNKNOWN if isinstance(result, Unknown) else result


@pytest.mark.parametrize(
    ("own", "other", "expected"),
    [
        ("abc", "abc", Proof.SAME_ENTRY),
        ("abc", "abcde", Proof.SAME_ENTRY),
        ("abc.^", "abc-de", Proof.SAME_ENTRY),
        ("abcd", "abc", OwnWrites(1)),
        ("abc.de", "ab-xyzw", OwnWrites(3)),
        pytest.param("axc", "abc", UNKNOWN, id="a member has followed a leader with another past"),
        pytest.param("abc", "xyz", OwnWrites(), id="parted before the end that is read"),
        pytest.param("..", "xy", UNKNOWN, id="no write at the end"),
    ],
)
def test_last_common_request_decides(own, other, expected):
    assert compared(own, other) == expected


def test_equal_index_and_term_prove_nothing():
    assert compared("ab^", "ax^") == OwnWrites(1)


def test_entry_that_the_kept_log_has_not_committed_is_lost():
    assert compared("abc", "abc", kept={"committed": 2}) == OwnWrites(1)


def test_kept_log_is_read_again_for_an_earlier_entry():
    assert compared("abcdef", "abxyzw", window=1) == OwnWrites(4)
    assert compared("abcdefgh", "axyzwvut", window=0) == OwnWrites()


@pytest.mark.parametrize(
    ("other", "fields", "expected"),
    [
        pytest.param("ab^x", {}, Proof.SAME_ENTRY, id="a quorum has elected another leader"),
        pytest.param("ab-^", {}, OwnWrites(1), id="force-new-cluster"),
        pytest.param("ab^x", {"members": 2}, Proof.SAME_ENTRY, id="the same with two members"),
        pytest.param("ab", {}, OwnWrites(1), id="a lagging member"),
        pytest.param("ab^x", {"members": 1}, OwnWrites(1), id="the only member"),
        pytest.param("ab^x", {"member_id": 2}, OwnWrites(1), id="the same member, rolled back"),
        pytest.param("ab^x", {"committed": 3}, OwnWrites(1), id="the quorum was rolled back"),
    ],
)
def test_uncommitted_write_counts_unless_an_election_has_dropped_it(other, fields, expected):
    assert compared("abc", other, **{"committed": 2, **fields}) == expected


def test_election_does_not_drop_the_writes_of_a_later_term():
    assert compared("ab.^^c", "ab^xyz", committed=2) == OwnWrites(1)
    assert compared("ab.^c", "ab^xy", committed=2) == OwnWrites(1)


def test_election_proves_nothing_if_it_has_dropped_a_committed_entry():
    assert compared("ab.c", "ab^x", committed=3) == OwnWrites(1)


@pytest.mark.parametrize(
    ("sample", "replayed", "expected"),
    [
        (Sample((PUT,)), 0, Proof.SAME_ENTRY),
        (Sample((PUT,), compacted=7), 0, Proof.SAME_ENTRY),
        (Sample(is_blank=True), 1, Proof.SAME_ENTRY),
        (Sample((DELETION,)), 0, UNKNOWN),
        (Sample((PUT,), compacted=8), 0, UNKNOWN),
        (Sample((PUT,)), 1, UNKNOWN),
        (Sample(), 0, UNKNOWN),
    ],
)
def test_end_of_a_lease_is_harmless_only_if_it_has_deleted_no_key(sample, replayed, expected):
    assert compared("ab!", "abx", sample=sample, replayed=replayed) == expected


@pytest.mark.parametrize(
    ("own", "kept", "fields", "expected"),
    [
        ("abc", LogStart(900), {}, OwnWrites(3)),
        ("abc", LogStart(900), {"first": 2}, OwnWrites()),
        ("abc", LogStart(900), {"start": LogStart(500, is_restored=True)}, OwnWrites()),
        ("..", LogStart(900), {}, UNKNOWN),
        ("abc", LogStart(900, is_restored=True), {}, UNKNOWN),
    ],
)
def test_log_with_another_start_has_no_common_entry(own, kept, fields, expected):
    assert compared(own, own, kept={"start": kept}, **fields) == expected


def test_other_entries_prove_no_loss_if_the_kept_log_may_have_begun_with_a_snapshot():
    assert compared("abc", "xyz", kept={"start": LogStart(is_purged=True)}) == UNKNOWN
    assert compared("abc", "xyz", kept={"start": LogStart()}, start=LogStart()) == UNKNOWN


def test_uncommitted_writes_alone_prove_no_loss_without_a_common_entry():
    assert compared("abc", "ab", first=3, committed=2) == UNKNOWN
    assert compared("abc", "ab", first=3) == OwnWrites()


def test_log_does_not_describe_a_database_that_is_ahead_of_it():
    assert compared("abc", "abc", ahead=True) == UNKNOWN


def test_ids_and_starts_tell_logs_apart():
    one = StoredData("/data", 1, 1, start=LogStart(500))
    assert has_same_log(one, replace(one, member_id=2))
    assert has_same_log(one, replace(one, start=LogStart(is_purged=True)))
    assert not has_same_log(one, replace(one, start=LogStart(900)))
    assert not has_same_log(one, replace(one, cluster_id=2))
    assert not has_same_log(one, replace(one, member_id=2, removed=(1,)))


def test_log_without_a_known_start_may_be_the_same():
    assert compared("abc", "abc", start=LogStart(is_purged=True)) == Proof.SAME_ENTRY
    assert compared("abc", "xyz", start=LogStart(is_purged=True)) == UNKNOWN


def test_empty_data_lacks_all_writes():
    assert compared("abc", "", kept={"member_id": 0, "start": LogStart()}) == OwnWrites(3)


def test_purged_entries_are_not_absent():
    assert compared("abc", "abc", window=-1) == UNKNOWN


def test_deletion_matters_only_after_the_end_of_a_lease():
    assert compared("ab.", "abx", sample=Sample((DELETION,))) == Proof.SAME_ENTRY


OLD = StoredData("/archive", 1, 1, revision=9, start=LogStart(500))


@pytest.mark.parametrize(
    ("data", "archive", "expected"),
    [
        (replace(OLD, revision=1), OLD, True),
        (replace(OLD, start=LogStart(900)), OLD, True),
        (OLD, OLD, False),
        (replace(OLD, start=LogStart()), OLD, False),
        (replace(OLD, start=LogStart(900, is_restored=True)), OLD, False),
        (replace(OLD, start=LogStart(900)), replace(OLD, revision=1), False),
        (StoredData("/data"), OLD, False),
    ],
)
def test_new_bootstrap_is_told_from_a_restore_and_from_the_old_data(data, archive, expected):
    assert began_empty(data, archive) == expected
