"""The comparison of copies on invented data. It proves nothing about etcd's files; see test_real.py."""

from dataclasses import replace

import pytest

from etcdtui.model.copies import Comparison, OwnWrites, Proof
from etcdtui.model.notes import Note
from etcdtui.model.state.quorum import TRANSFER_LAG
from etcdtui.model.state.unfinished import OperationRecord
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.members import ArchiveOldData, RemoveMember
from etcdtui.ops.arguments.recovery import ArchiveData, CopyData, EndOperation
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.answers import Answer
from etcdtui.ops.engine.data_seen import DataSeen
from etcdtui.ops.engine.plan import Mode, Step
from etcdtui.ops.engine.preconditions import Facts
from etcdtui.ops.engine.records import last_seen
from etcdtui.ops.shared.copies.given_up import record_accepted
from etcdtui.ops.shared.copies.reading import NO_DATA, CopyReader, Damaged
from etcdtui.ops.shared.copies.retirement import check_writes_kept
from etcdtui.ops.shared.copies.reviewed import ReviewedData
from etcdtui.ops.shared.copies.stores import Directory
from etcdtui.providers.offline.raft_log import LogEntry, LogStart
from etcdtui.providers.offline.recent_writes import DataCopy, Sample, StoredWrite
from tests.ops.engine.interrupted import left, node
from tests.ops.shared.nodes.disks import ALL_DOWN, EMPTY, ONE_DOWN, Disks, full
from tests.ops.worlds import CLUSTER, PlanningProvider, simple

BEFORE, AFTER = 500_000, 2_000_000
"""Start times of etcd in milliseconds. The plan last saw the cluster between them."""
SEEN = DataSeen(1000, logs=(BEFORE,), revision=100, raft_term=5, raft_index=100, has_quorum=True)
STEPS = (
    *(node("stop", n) for n in (1, 2, 3)),
    *(Step.of(ArchiveData(f"n{n}", "p1"), "", "") for n in (1, 2, 3)),
)


UNCOUNTED = OwnWrites()


def copy(last, *, term=5, founded=BEFORE, sender=BEFORE, committed=None, clock=0.0):
    """Return a copy whose last three entries are writes. Its revision equals its raft index."""
    data = replace(full(1, last, term), revision=last, committed=committed or last, start=LogStart(founded))
    log = tuple(LogEntry(index, term, (sender << 8) + index) for index in range(last, last - 3, -1))
    return DataCopy(replace(data, clock_offset=clock), log, Sample((StoredWrite(last, b"key", 0),)))


def interrupted(marks, **seen):
    return left(marks, *STEPS, clusters=(CLUSTER,), data_seen=replace(SEEN, **seen))


@pytest.mark.parametrize(
    ("plan", "data", "later"),
    [
        pytest.param(interrupted("d-----"), copy(100), None, id="unchanged"),
        pytest.param(interrupted("d-----", rate=9), copy(102), OwnWrites(2), id="a quorum went on"),
        pytest.param(interrupted("r-----", rate=9), copy(102), OwnWrites(2), id="killed in the first stop"),
        pytest.param(
            interrupted("dr----", rate=9), copy(150), None, id="killed in the last stop of a busy cluster"
        ),
        pytest.param(interrupted("dr----"), copy(102), OwnWrites(2), id="the same in an idle cluster"),
        pytest.param(interrupted("dr----", rate=9), copy(5000), UNCOUNTED, id="that stop was never sent"),
        pytest.param(
            interrupted("dd----", has_quorum=False), copy(102, committed=100), None, id="never committed"
        ),
        pytest.param(
            interrupted("dd----", has_quorum=False), copy(102), OwnWrites(2), id="the follower came back"
        ),
        pytest.param(interrupted("ddd---", is_stopped=True), copy(150, term=6), None, id="pods hand over"),
        pytest.param(
            interrupted("ddd---", is_stopped=True), copy(150, term=6, sender=AFTER), UNCOUNTED, id="ran again"
        ),
        pytest.param(
            interrupted("ddd---"),
            copy(20, term=2, founded=BEFORE + 1),
            UNCOUNTED,
            id="restored, with a slow clock",
        ),
        pytest.param(
            interrupted("ddd---", logs=()),
            copy(20, term=2, founded=BEFORE + 1, sender=BEFORE + 1, clock=-1500),
            UNCOUNTED,
            id="restored pods, with a slow clock",
        ),
        pytest.param(
            interrupted("ddd---", logs=()),
            copy(100, founded=AFTER, sender=AFTER, clock=1500),
            None,
            id="unchanged pods, with a fast clock",
        ),
        pytest.param(interrupted("ddd---", logs=()), copy(100, clock=None), UNCOUNTED, id="no clock"),
        pytest.param(
            interrupted("ddd---", logs=()), copy(20, term=2, founded=AFTER), UNCOUNTED, id="restored pods"
        ),
        pytest.param(
            interrupted("ddd---", logs=(0,)),
            copy(20, founded=0, sender=AFTER),
            UNCOUNTED,
            id="restored long ago",
        ),
    ],
)
def test_review_covers_the_writes_until_the_plan_stops_the_cluster(plan, data, later):
    assert ReviewedData.of(plan).later_writes(data) == later


@pytest.mark.parametrize(
    ("marks", "data", "later"),
    [
        ("d-----", copy(100), None),
        ("d-----", copy(102), UNCOUNTED),
        ("ddd---", copy(150), None),
        ("ddd---", copy(150, term=6, sender=AFTER), UNCOUNTED),
        ("d-----", copy(20, term=2, founded=AFTER), UNCOUNTED),
    ],
)
def test_plan_of_an_earlier_release_is_judged_by_its_start(marks, data, later):
    plan = left(marks, *STEPS, clusters=(CLUSTER,))
    entry = replace(plan.entry, began_at=(5, 100), saved="1970-01-01T00:16:40+00:00")
    assert ReviewedData.of(replace(plan, entry=entry)).later_writes(data) == later


def test_request_is_dated_by_the_clock_of_its_sender():
    data = replace(copy(100, founded=0, sender=AFTER), clocks={0: 1500.0})
    assert ReviewedData.of(interrupted("ddd---", logs=(0,))).later_writes(data) is None


class Copies(CopyReader):
    """Has invented copies by node, and archives by ``NODE_ID``. The cluster has all their writes."""

    def __init__(self, provider, state, default=NO_DATA, **copies):
        super().__init__(provider, state)
        self.default, self.copies = default, copies

    def _read(self, name, archive_id):
        return self.copies.get(f"{name}_{archive_id}" if archive_id else name, self.default)

    def archive(self, leftover):
        archive = self.provider.held[leftover.node].archive
        return Directory(leftover.node, copy(archive.raft_index), None)

    def compare_with_cluster(self, directory, _effort=None):
        return Comparison(directory.copy if isinstance(directory.copy, Unknown) else Proof.SAME_ENTRY)

    def own_writes(self, directory, kept, _effort=None):
        if directory.copy.is_blank:
            return Proof.NO_WRITES
        if isinstance(kept.copy, Unknown):
            return kept.copy
        later = directory.copy.data.raft_index - kept.copy.data.raft_index
        return OwnWrites(later) if later > 0 else Proof.SAME_ENTRY


def refusals(plan, state, data, **fields):
    reader = Copies(PlanningProvider(), state, data)
    facts = Facts(plan, plan.steps, Request(state, reader.provider), readers={CopyReader: reader}, **fields)
    return [answer for answer in check_writes_kept(facts) if isinstance(answer, Answer)]


@pytest.mark.parametrize(("data", "is_refused"), [(Unknown("I/O error"), True), (Damaged("crc"), False)])
def test_unreadable_data_may_have_new_writes(data, is_refused):
    forward = interrupted("ddd---")
    undo = left("-", Step.of(ArchiveData("n1", "p1-new", makes_way_for="p1"), "", ""), mode=Mode.UNDO)
    for plan in (forward, undo):
        refused = refusals(plan.entry.plan, ALL_DOWN, data, interrupted=forward)
        assert [answer.loses_data for answer in refused] == [True] * is_refused


def test_data_that_the_first_review_could_not_read_needs_no_new_consent():
    forward = interrupted("ddd---", unread=("n1", "n2", "n3"))
    assert not refusals(forward.entry.plan, ALL_DOWN, Unknown("I/O error"), interrupted=forward)


@pytest.mark.parametrize(
    ("state", "index", "revision", "consent"),
    [
        # The leader is at index 99 and revision 10.
        (ONE_DOWN, 99, 10, []),
        (ONE_DOWN, 100, 10, ["override"]),
        (ONE_DOWN, 5000, 50, ["data loss"]),
        # While the member responds, allow for it and the leader being polled at different times.
        (simple(3), 99 + TRANSFER_LAG, 10, []),
        (simple(3), 100 + TRANSFER_LAG, 50, ["override"]),
        (ALL_DOWN, 10**6, 50, []),
    ],
)
def test_unreadable_member_is_judged_by_its_last_status(state, index, revision, consent):
    plan = left("-", Step.of(RemoveMember(3, node="n3"), "", "")).entry.plan
    assert not refusals(plan, state, Unknown("unreachable"))
    last_seen.accept("n3", replace(full(3, index), revision=revision))
    refused = refusals(plan, state, Unknown("unreachable"))
    assert ["override" if answer.overridable else "data loss" for answer in refused] == consent
    assert all(answer.overridable != answer.loses_data for answer in refused)


UNREAD = Unknown("I/O error")


def judged(steps, reader):
    """Return whether the steps need consent to lose data, and the text of their warnings."""
    plan = left("-" * len(steps), *steps).entry.plan
    answers = list(
        check_writes_kept(
            Facts(plan, plan.steps, Request(reader.state, reader.provider), readers={CopyReader: reader})
        )
    )
    needs_consent = any(answer.loses_data for answer in answers if isinstance(answer, Answer))
    return needs_consent, "; ".join(note.text for note in answers if isinstance(note, Note))


def emptied(index, revision):
    return replace(EMPTY, archived="/archive", archive=replace(full(2, index), revision=revision))


RECOVERY = (*STEPS, Step.of(CopyData("n1", "p1"), "", ""))
ONLY_N1 = simple(3, down=(2, 3))
"""n1 reports index 99 and revision 10."""


@pytest.mark.parametrize(
    ("state", "survivor", "n2", "is_refused", "warning"),
    [
        (ALL_DOWN, copy(100), emptied(150, 150), True, "n2 has 50 writes in the archive"),
        (ALL_DOWN, copy(100), emptied(90, 90), False, ""),
        (ONLY_N1, UNREAD, emptied(150, 60), True, "unknown: n2 may have writes in the archive"),
        (ONLY_N1, UNREAD, emptied(90, 5), False, "unknown: n2 may have writes in the archive"),
        (ALL_DOWN, UNREAD, emptied(150, 60), False, "unknown: n2 may have writes in the archive"),
        (ALL_DOWN, copy(100), replace(EMPTY, archived="/archive"), False, "the archive could not be read"),
        (ALL_DOWN, copy(100), None, False, "unknown: n2 may have writes in an archive"),
    ],
)
def test_recovery_compares_the_archive_of_an_emptied_node(state, survivor, n2, is_refused, warning):
    needs_consent, text = judged(RECOVERY, Copies(Disks(n2=n2, n3=EMPTY), state, n1=survivor))
    assert needs_consent == is_refused
    assert warning in text if warning else not text


@pytest.mark.parametrize(("index", "is_newer"), [(150, True), (90, False)])
def test_recovery_from_an_unread_survivor_says_that_the_loss_is_unknown(index, is_newer):
    needs_consent, text = judged(RECOVERY, Copies(Disks(n3=EMPTY), ONLY_N1, n1=UNREAD, n2=copy(index)))
    assert needs_consent == is_newer
    assert text.startswith("unknown: n2 may have writes that n1 lacks")


@pytest.mark.parametrize(
    ("other", "is_refused"),
    [
        pytest.param(copy(150), True, id="newer"),
        pytest.param(copy(100), False, id="as new"),
        pytest.param(copy(90), False, id="older"),
        pytest.param(copy(150, founded=AFTER), True, id="restored since"),
        pytest.param(
            replace(copy(150), data=replace(copy(150).data, removed=(1,))), True, id="recovered since"
        ),
        pytest.param(copy(90, founded=AFTER), False, id="restored, without writes of its own"),
    ],
)
def test_recovery_needs_consent_to_drop_the_writes_of_another_node(other, is_refused):
    needs_consent, _ = judged(RECOVERY, Copies(Disks(n3=EMPTY), ALL_DOWN, n1=copy(100), n2=other))
    assert needs_consent == is_refused


@pytest.mark.parametrize(
    ("voters", "founds", "archives", "is_refused"),
    [
        pytest.param(3, 0, (UNREAD, UNREAD, UNREAD), True, id="no archive is read"),
        pytest.param(1, 0, (UNREAD, NO_DATA, NO_DATA), True, id="the only copy"),
        pytest.param(3, CLUSTER, (UNREAD, UNREAD, UNREAD), False, id="the restore has succeeded"),
        pytest.param(1, 0, (copy(100), UNREAD, UNREAD), False, id="recovered without two hosts"),
        pytest.param(3, 0, (NO_DATA, NO_DATA, UNREAD), False, id="a quorum was never archived"),
        pytest.param(1, 0, (Damaged("crc"), NO_DATA, NO_DATA), False, id="damaged"),
    ],
)
def test_take_over_needs_consent_if_the_old_data_is_unread(voters, founds, archives, is_refused):
    record = OperationRecord("p1", "p1", "restore", "ann", "", voters=voters, founds=founds)
    state = replace(simple(3), unfinished=(record,))
    reader = Copies(PlanningProvider(), state, n1_p1=archives[0], n2_p1=archives[1], n3_p1=archives[2])

    needs_consent, text = judged([Step.of(EndOperation("p1"), "", "")], reader)
    assert needs_consent == is_refused
    assert text.startswith("unknown:")


def compared_as(comparison, state, **copies):
    reader = Copies(Disks(), state, **copies)
    reader.compare_with_cluster = lambda *_arguments: comparison
    return reader


def advice(step, reader):
    plan = left("-", step).entry.plan
    answers = list(
        check_writes_kept(
            Facts(plan, plan.steps, Request(reader.state, reader.provider), readers={CopyReader: reader})
        )
    )
    assert all(answer.loses_data and not answer.ok for answer in answers if isinstance(answer, Answer))
    return "; ".join(answer.reason for answer in answers if isinstance(answer, Answer))


ARCHIVE_N4 = Step.of(ArchiveOldData("n4"), "", "")


@pytest.mark.parametrize(
    ("comparison", "expected"),
    [
        (Comparison(Proof.SAME_ENTRY), ""),
        (Comparison(UNREAD), ""),
        (Comparison(OwnWrites(1), Proof.SAME_ENTRY), "recover-quorum --node=n4"),
        (Comparison(OwnWrites(1), OwnWrites(60)), "undelete PREFIX --from /data"),
        (Comparison(OwnWrites(1), UNREAD), "undelete PREFIX --from /data"),
    ],
)
def test_going_back_to_a_former_member_is_advised_only_if_it_loses_nothing(comparison, expected):
    text = advice(ARCHIVE_N4, compared_as(comparison, simple(3), n4=copy(100)))
    assert expected in text if expected else not text


def test_accepted_loss_needs_no_second_consent_for_an_archive():
    reader = compared_as(Comparison(OwnWrites(1), OwnWrites(60)), simple(3), n4=copy(100))
    record_accepted([copy(100)], CLUSTER)
    assert not advice(ARCHIVE_N4, reader)


@pytest.mark.parametrize(
    ("others", "expected"),
    [
        ((copy(90), copy(100)), ""),
        ((copy(90), UNREAD), "n4 has 10 writes"),
        ((copy(90), copy(95)), "n4 has writes that the cluster lacks (how many is unknown)"),
        ((UNREAD, UNREAD), ""),
    ],
)
def test_without_a_leader_one_other_node_must_have_the_writes(others, expected):
    text = advice(ARCHIVE_N4, Copies(Disks(), ALL_DOWN, UNREAD, n1=others[0], n2=others[1], n4=copy(100)))
    assert expected in text if expected else not text


@pytest.mark.parametrize(("founded", "is_refused"), [(BEFORE, False), (AFTER, True)])
def test_stopped_member_is_compared_only_if_it_has_another_raft_log(founded, is_refused):
    both = Comparison(OwnWrites(5), OwnWrites(9))
    reader = compared_as(both, ONE_DOWN, n1=copy(99), n3=copy(20, founded=founded))
    reader.provider.data = object()
    assert bool(advice(Step.of(RemoveMember(3, node="n3"), "", ""), reader)) == is_refused


@pytest.mark.parametrize(("index", "is_refused"), [(99, False), (5000, True)])
def test_member_of_another_raft_log_is_judged_by_its_last_status_if_the_comparison_fails(index, is_refused):
    reader = compared_as(Comparison(UNREAD), ONE_DOWN, n1=copy(99), n3=copy(20, founded=AFTER))
    reader.provider.data = object()
    last_seen.accept("n3", replace(full(3, index), revision=50))
    assert bool(advice(Step.of(RemoveMember(3, node="n3"), "", ""), reader)) == is_refused
