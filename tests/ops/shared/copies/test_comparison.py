"""The order of the arguments, and the stored answers, on stand-ins that read no file."""

import contextlib
from dataclasses import replace
from types import SimpleNamespace

import pytest
from msgspec import structs

from etcdtui import paths
from etcdtui.errors import NodeError, StepCancelled
from etcdtui.etcd.storage.access import AccessRules
from etcdtui.model.copies import (
    NOT_COMPARED,
    Comparison,
    Conflict,
    CopyOutcome,
    OwnWrites,
    Proof,
    describe_fetching,
)
from etcdtui.model.leftovers import ARCHIVE, Leftover
from etcdtui.model.unknown import Unknown
from etcdtui.ops.shared.copies import comparison
from etcdtui.ops.shared.copies.comparison import Effort, compare, own_writes, writes_since_restore
from etcdtui.ops.shared.copies.given_up import PastRecovery, is_given_up, record_accepted, record_recovery
from etcdtui.ops.shared.copies.mark import ClusterMark
from etcdtui.ops.shared.copies.notes import ArchiveNote, current_note, stored_note
from etcdtui.ops.shared.copies.stores import Directory
from etcdtui.ops.shared.copies.successors import record_successor
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.offline.raft_log import Effect, LogEntry, LogStart
from etcdtui.providers.offline.recent_writes import DataCopy, Sample, StoredWrite
from tests.ops.worlds import CLUSTER, simple

LARGE = 1 << 30
NO_LOG, NO_KEYS = Unknown("no log"), Unknown("no keys")
DATA = StoredData("/data", CLUSTER, 2, 5, 1, 10, committed=1, start=LogStart(500))
COPY = DataCopy(DATA, (LogEntry(1, 5, 77),), Sample((StoredWrite(10, b"key", 0),), size=4096))


class Files(Directory):
    def __init__(self, copy=COPY, *, has_v2=False):
        super().__init__(
            "n2", copy, lambda: contextlib.nullcontext(SimpleNamespace(may_have_v2=lambda: has_v2))
        )

    def database(self):
        return contextlib.nullcontext()


def with_data(**fields):
    return replace(COPY, data=replace(DATA, **fields))


@pytest.fixture
def answers(monkeypatch):
    """Set the answers of the logs and of the keys. An exception is raised."""

    def answer(name):
        def give(*_arguments):
            if isinstance(result := getattr(given, name), Exception):
                raise result
            return result

        return give

    given = SimpleNamespace(log=NO_LOG, keys=NO_KEYS)
    monkeypatch.setattr(comparison, "compare_logs", answer("log"))
    monkeypatch.setattr(comparison, "compare_records", answer("keys"))
    return given


@pytest.mark.parametrize(
    ("log", "is_sample_lost", "keys", "expected"),
    [
        (Proof.SAME_ENTRY, False, OwnWrites(9), Proof.SAME_ENTRY),
        (Proof.SAME_ENTRY, True, NO_KEYS, OwnWrites()),
        (OwnWrites(3), False, Proof.ALL_KEYS, OwnWrites(3)),
        (OwnWrites(), False, OwnWrites(9, "revision"), OwnWrites(9, "revision")),
        (OwnWrites(), False, NO_KEYS, OwnWrites()),
        (NO_LOG, True, NO_KEYS, OwnWrites()),
        (NO_LOG, False, Proof.ALL_KEYS, Proof.ALL_KEYS),
        pytest.param(NO_LOG, False, NO_KEYS, Unknown("no log, and no keys"), id="a sample proves nothing"),
        (
            NodeError("I/O error"),
            False,
            ValueError("crc"),
            Unknown("I/O error, and a database is damaged: crc"),
        ),
    ],
)
def test_only_an_argument_proves_that_nothing_is_lost(answers, log, is_sample_lost, keys, expected):
    answers.log, answers.keys = log, keys
    assert own_writes(Files(), Files(with_data(revision=10 - is_sample_lost)), ()) == expected


def test_large_databases_are_fetched_only_for_a_proof_that_is_asked_for(answers):
    answers.keys = Proof.ALL_KEYS
    large = Files(replace(COPY, sample=COPY.sample._replace(size=LARGE)))
    assert own_writes(large, Files(), (), Effort.THOROUGH) == Proof.ALL_KEYS
    for copy, kept, effort in ((large, Files(), Effort.NORMAL), (Files(), large, Effort.NORMAL)):
        assert "1.1 GB of keys were not compared" in own_writes(copy, kept, (), effort).reason
    assert isinstance(own_writes(Files(), Files(), (), Effort.QUICK), Unknown)

    answers.log, answers.keys = OwnWrites(), OwnWrites(9)
    assert own_writes(large, Files(), (), Effort.THOROUGH) == OwnWrites()


@pytest.mark.parametrize(
    "copy",
    [Files(has_v2=True), Files(with_data(replayed=1)), Files(replace(with_data(replayed=1), log=()))],
    ids=["v2 keys", "a write in the WAL", "unread entries"],
)
def test_all_keys_prove_nothing_about_writes_outside_the_database(answers, copy):
    answers.keys = Proof.ALL_KEYS
    assert isinstance(own_writes(copy, Files(), ()), Unknown)
    answers.keys = OwnWrites(9)
    assert own_writes(copy, Files(), ()) == OwnWrites()


def test_copy_is_blank_only_if_its_whole_log_and_database_show_no_write():
    lock = (LogEntry(1, 5, 77, Effect.NONE),)
    blank = DataCopy(DATA, lock, Sample(is_blank=True))
    no_leader = Unknown("the cluster has no leader")
    assert own_writes(Files(blank), no_leader, ()) == Proof.NO_WRITES
    for copy in (replace(blank, log=()), replace(blank, log=COPY.log), replace(blank, sample=Sample())):
        assert own_writes(Files(copy), no_leader, ()) == no_leader


def test_cancellation_is_no_answer(answers):
    answers.keys = StepCancelled("")
    with pytest.raises(StepCancelled):
        own_writes(Files(), Files(), ())


def test_other_direction_is_examined_only_for_a_copy_with_writes(answers):
    answers.log = Proof.SAME_ENTRY
    assert compare(Files(), Files(), ()) == Comparison(Proof.SAME_ENTRY, NOT_COMPARED)
    assert compare(Files(), Files(with_data(revision=9)), ()) == Comparison(OwnWrites(), Proof.SAME_ENTRY)


@pytest.mark.parametrize(
    ("copy", "kept", "outcome", "can_go_back"),
    [
        (Proof.RAFT, OwnWrites(), CopyOutcome.NOTHING_LOST, False),
        (OwnWrites(), Proof.ALL_KEYS, CopyOutcome.OWN_WRITES, True),
        (OwnWrites(), NO_KEYS, CopyOutcome.OWN_WRITES, False),
        (OwnWrites(), OwnWrites(), CopyOutcome.BOTH, False),
        (NO_KEYS, Proof.ALL_KEYS, CopyOutcome.UNKNOWN, False),
    ],
)
def test_going_back_needs_a_proof_too(copy, kept, outcome, can_go_back):
    result = Comparison(copy, kept)
    assert (result.outcome, result.can_go_back) == (outcome, can_go_back)


def test_writes_since_a_restore_need_the_whole_log():
    restored = with_data(start=LogStart(500, is_restored=True))
    assert writes_since_restore(restored) == OwnWrites(1)
    assert (
        writes_since_restore(replace(restored, log=(LogEntry(1, 5, 7, Effect.NONE),))) == Proof.ONLY_SNAPSHOT
    )
    assert isinstance(writes_since_restore(replace(restored, log=())), Unknown)
    assert isinstance(writes_since_restore(COPY), Unknown)


# -- stored answers --------------------------------------------------------------------------

STATE = simple(3)
LEADER = STATE.leader_row.reading.answer
JANUARY_2 = 1798900000
MARK = ClusterMark(JANUARY_2, CLUSTER, LEADER.raft_term, LEADER.raft_index, LEADER.revision, 500)


def serving(copy=COPY, **status):
    return SimpleNamespace(copy=copy, status=lambda: replace(LEADER, **status))


@pytest.mark.parametrize(
    ("cluster", "is_continued"),
    [
        (serving(), True),
        (serving(raft_term=99, raft_index=9999, revision=9999), True),
        (serving(with_data(start=LogStart(is_purged=True))), True),
        (serving(cluster_id=7), False),
        (serving(raft_term=LEADER.raft_term - 1), False),
        (serving(raft_index=LEADER.raft_index - 1), False),
        (serving(revision=LEADER.revision - 1), False),
        (serving(with_data(start=LogStart(900))), False),
        (serving(Unknown("I/O error")), False),
        (Unknown("the cluster has no leader"), False),
    ],
)
def test_answer_holds_only_while_the_cluster_has_simply_gone_on(cluster, is_continued):
    assert MARK.is_continued_by(cluster) == is_continued


@pytest.mark.parametrize(
    ("seconds", "clock", "is_continued"), [(-60, 0, True), (60, 0, False), (-60, -120, False)]
)
def test_log_that_began_after_the_comparison_is_another_one(seconds, clock, is_continued):
    mark = ClusterMark(JANUARY_2, CLUSTER, 0, 0, 0)
    leader = with_data(start=LogStart((JANUARY_2 + seconds) * 1000 % 2**40), clock_offset=clock)
    assert mark.is_continued_by(serving(leader)) == is_continued


USERS = replace(COPY, sample=COPY.sample._replace(access=AccessRules(2, frozenset({b"billing"}))))
CONFLICT = Conflict("the raft logs have no entry in common")


@pytest.mark.parametrize(
    ("note", "now", "copy", "leader", "survives"),
    [
        pytest.param({}, NO_LOG, COPY, COPY, True, id="the evidence is gone"),
        pytest.param({}, CONFLICT, with_data(raft_term=1), COPY, False, id="the logs contradict each other"),
        pytest.param({}, CONFLICT, with_data(committed=10**6), COPY, True, id="a recovery began a new log"),
        pytest.param({"was_removed": True}, NO_LOG, COPY, with_data(removed=(2,)), True, id="still removed"),
        pytest.param({"was_removed": True}, NO_LOG, COPY, COPY, False, id="the removal is forgotten"),
        pytest.param({}, NO_LOG, USERS, COPY, True, id="the cluster has deleted a user since"),
        pytest.param({"covers_access": False}, NO_LOG, USERS, COPY, False, id="users were not compared"),
        pytest.param({"covers_access": False}, NO_LOG, USERS, USERS, True, id="they are the same"),
    ],
)
def test_any_contradiction_voids_a_stored_proof(note, now, copy, leader, survives):
    stored = structs.replace(ArchiveNote.of("s1", MARK, Proof.SAME_ENTRY), **note)
    assert stored.survives(now, Files(copy), Files(leader)) == survives


def test_sample_that_cannot_be_read_leaves_no_proof_from_the_logs(answers, monkeypatch):
    def fail(_self, _writes):
        raise NodeError("timeout")

    answers.log = Proof.SAME_ENTRY
    monkeypatch.setattr(Files, "lacks", fail)
    assert own_writes(Files(), Files(), ()).has_failed


def archive(writes, operation="", mark=MARK):
    leftover = Leftover(ARCHIVE, "n2", "/archive", data_dir="/archive", stamp="s1")
    return replace(leftover, note=ArchiveNote.of(leftover.stamp, mark, writes, operation).encode())


@pytest.mark.parametrize(
    ("writes", "operation", "phrase"),
    [
        (Proof.RAFT, "", "no writes of its own"),
        (
            OwnWrites(444, "revision"),
            "restore",
            "444 revisions that the restore of 2 January 14:26:40 UTC gave up",
        ),
        (OwnWrites(), "recovery", "writes that the recovery of 2 January 14:26:40 UTC gave up"),
        (OwnWrites(1), "", "1 write that the cluster lacked on 2 January 14:26:40 UTC"),
    ],
)
def test_note_keeps_the_answer(writes, operation, phrase):
    assert stored_note(archive(writes, operation)).phrase() == phrase


def test_note_counts_only_for_the_files_that_were_compared():
    harmless = archive(Proof.RAFT)
    for stamp in ("s2", ""):
        assert stored_note(replace(harmless, stamp=stamp)) is None
    for text in ("", "[]", "{", "\ud800", harmless.note.replace('"format":1', '"format":2'), "[" * 4000):
        assert stored_note(replace(harmless, note=text)) is None


def test_list_calls_no_archive_harmless_after_a_rebuild():
    other = ClusterMark(JANUARY_2, 7, 0, 0, 0)
    assert current_note(archive(Proof.RAFT), STATE).proof is Proof.RAFT
    assert current_note(archive(Proof.RAFT, mark=other), STATE) is None
    assert current_note(archive(Proof.RAFT), simple(3, down=(1, 2, 3))) is None
    assert current_note(archive(OwnWrites(1), mark=other), STATE).count == 1


def test_accepted_loss_covers_only_the_same_writes_and_cluster():
    assert not is_given_up(COPY, CLUSTER)
    record_accepted([COPY], CLUSTER)
    assert is_given_up(with_data(member_id=3), CLUSTER)
    assert not is_given_up(replace(COPY, log=(LogEntry(2, 5, 78), *COPY.log)), CLUSTER)
    assert not is_given_up(COPY, 7)


def test_recovery_covers_only_the_members_and_the_log_that_it_has_replaced():
    record_recovery(PastRecovery("n1", "p1", ClusterMark(1000, CLUSTER, 2, 9, 9), members=(2,), logs=(500,)))
    assert is_given_up(COPY, CLUSTER)
    assert is_given_up(with_data(start=LogStart(is_purged=True)), CLUSTER)
    assert not is_given_up(with_data(member_id=9), CLUSTER)
    assert not is_given_up(with_data(start=LogStart(900)), CLUSTER)

    assert not is_given_up(with_data(cluster_id=7), CLUSTER)
    record_successor([7], CLUSTER)
    assert is_given_up(with_data(cluster_id=7), CLUSTER)


def test_recovery_does_not_cover_the_writes_of_old_members_that_were_started_later():
    record_recovery(PastRecovery("n1", "p1", MARK, members=(2,)))
    for seconds, is_covered in ((-60, True), (60, False)):
        request = (JANUARY_2 + seconds) * 1000 % 2**40 << 8
        assert is_given_up(replace(COPY, log=(LogEntry(1, 5, request),)), CLUSTER) == is_covered


def test_recovery_outdates_the_proofs_that_it_could_not_reach():
    harmless, lost = archive(Proof.RAFT), archive(OwnWrites(1))
    record_recovery(PastRecovery("n1", "p1", MARK))
    assert stored_note(harmless)

    record_recovery(PastRecovery("n1", "p2", ClusterMark(JANUARY_2 + 1, CLUSTER, 2, 9, 9)))
    assert not stored_note(harmless)
    assert stored_note(lost)


def test_stored_proof_does_not_hold_if_the_record_of_recoveries_is_unreadable():
    harmless = archive(Proof.RAFT)
    assert stored_note(harmless)

    record_recovery(PastRecovery("n1", "p1", MARK))
    (file,) = (paths.state_dir() / "given-up").glob("*.json")
    file.write_text("{")
    assert not stored_note(harmless)

    file.unlink()
    assert stored_note(harmless)


def test_restores_of_one_day_are_described_differently():
    marks = (MARK, structs.replace(MARK, time=MARK.time + 20))
    assert len({stored_note(archive(OwnWrites(1), "restore", mark)).phrase() for mark in marks}) == 2


def test_only_a_remote_archive_has_to_be_copied():
    assert "copy n2:/old to DIR" in describe_fetching("n2", "/old", is_remote=True)
    local = describe_fetching("n2", "/old", is_remote=False)
    assert "--from /old`" in local and "copy" not in local
