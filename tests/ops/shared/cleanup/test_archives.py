"""When the removal of an archive needs consent. The scripted comparison proves nothing about etcd."""

import contextlib
from dataclasses import replace
from types import SimpleNamespace

import pytest

from etcdtui.model.cluster import DataLoss
from etcdtui.model.copies import Comparison, OwnWrites, Proof
from etcdtui.model.leftovers import ARCHIVE, STAGED, Leftover, Survey
from etcdtui.model.unknown import Unknown
from etcdtui.ops.actions.cleanup import still_needed
from etcdtui.ops.arguments.cleanup import RemoveLeftovers, Selected
from etcdtui.ops.engine.answers import Answer
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.engine.preconditions import Facts, Moment
from etcdtui.ops.shared.cleanup.deletion import check_deletions
from etcdtui.ops.shared.copies import recall
from etcdtui.ops.shared.copies.comparison import Effort
from etcdtui.ops.shared.copies.mark import ClusterMark
from etcdtui.ops.shared.copies.notes import ArchiveNote
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.offline.recent_writes import DataCopy
from tests.ops.engine.interrupted import left
from tests.ops.worlds import CLUSTER, simple

SERVING, DOWN = simple(3), simple(3, down=(1, 2, 3))
SAME, REBUILT = ClusterMark(0, CLUSTER, 0, 0, 0), ClusterMark(0, 7, 0, 0, 0)
LEFTOVER = Leftover(ARCHIVE, "n2", "/archive", data_dir="/archive", stamp="s1")
COMPACTED = Unknown("compacted")


@pytest.fixture(autouse=True)
def _no_earlier_reviews(monkeypatch):
    monkeypatch.setattr(recall, "_REVIEWED", {})


class Reader:
    """Gives the answer `now`, and `thorough` if all keys may be compared."""

    def __init__(self, state, now, thorough):
        self.state, self.now, self.thorough = state, now, thorough or now

    def archive(self, _leftover):
        return SimpleNamespace(copy=COMPACTED)

    def holding(self, _leftovers):
        return contextlib.nullcontext()

    def serving(self):
        leader = SimpleNamespace(copy=DataCopy(StoredData("")), status=lambda: self.state.answers[0])
        return contextlib.nullcontext(leader if self.state.answers else Unknown("no leader"))

    def own_writes(self, _copy, _kept, effort):
        return self.thorough if effort is Effort.THOROUGH else self.now

    def compare_with_cluster(self, copy, effort):
        return Comparison(self.own_writes(copy, None, effort))


def refusal(check, leftover, now=COMPACTED, *, state=SERVING, thorough=None, moment=Moment.REVIEW):
    selected = Selected(leftover.kind.name, leftover.path, leftover.data_dir)
    plan = left("-", Step.of(RemoveLeftovers("n2", (selected,)), "", "")).entry.plan
    provider = SimpleNamespace(
        name="p",
        observer=SimpleNamespace(is_remote=True),
        orchestration=None,
        leftovers=SimpleNamespace(find=lambda _node: Survey((leftover,))),
    )

    request = SimpleNamespace(state=state, provider=provider, reader=object())
    facts = Facts(plan, plan.steps, request, moment, readers={CopyReader: Reader(state, now, thorough)})
    refusals = [answer for answer in check(facts) if isinstance(answer, Answer)]
    assert all(answer.loses_data and not answer.ok for answer in refusals)
    return "; ".join(answer.reason for answer in refusals)


def noted(writes, mark=SAME):
    return replace(LEFTOVER, note=ArchiveNote.of(LEFTOVER.stamp, mark, writes, "restore").encode())


@pytest.mark.parametrize(
    ("archive", "now", "expected"),
    [
        (LEFTOVER, Proof.SAME_ENTRY, ""),
        (LEFTOVER, COMPACTED, "may have writes that the cluster lacks (compacted)"),
        (LEFTOVER, OwnWrites(3), "has 3 writes that the cluster lacks"),
        (noted(Proof.RAFT), COMPACTED, ""),
        pytest.param(noted(Proof.RAFT), OwnWrites(3), "has 3 writes", id="a sample outranks the note"),
        pytest.param(noted(Proof.RAFT), Unknown("timeout", True), "may have writes", id="a read has failed"),
        (noted(Proof.RAFT, REBUILT), COMPACTED, "may have writes"),
        (noted(Proof.RAFT, REBUILT), Proof.ALL_KEYS, ""),
        (replace(noted(Proof.RAFT), stamp="s2"), COMPACTED, "may have writes"),
        (noted(OwnWrites(9)), OwnWrites(3), "has 9 writes that the restore of"),
        (noted(OwnWrites(9), REBUILT), COMPACTED, "has 9 writes that the restore of"),
        (noted(OwnWrites(9), REBUILT), OwnWrites(), "has 9 writes that the restore of"),
        (noted(OwnWrites(9), REBUILT), OwnWrites(12), "has 12 writes that the cluster lacks"),
        pytest.param(noted(OwnWrites(9), REBUILT), Proof.ALL_KEYS, "", id="restored from that archive"),
    ],
)
def test_archive_goes_without_consent_only_with_a_proof_that_still_holds(archive, now, expected):
    text = refusal(check_deletions, archive, now)
    assert expected in text if expected else not text


@pytest.mark.parametrize("state", [DOWN, replace(SERVING, data_loss=DataLoss(CLUSTER, 50, 1, 0))])
def test_stored_proof_does_not_count_while_the_cluster_may_lack_the_data(state):
    assert refusal(check_deletions, noted(Proof.RAFT), state=state)


@pytest.mark.parametrize(("stamp", "is_refused"), [("s1", False), ("s2", True)])
def test_proof_of_the_review_counts_for_the_steps_unless_the_archive_has_changed(stamp, is_refused):
    check, outdated = check_deletions, noted(Proof.RAFT, REBUILT)
    assert not refusal(check, outdated, thorough=Proof.ALL_KEYS)
    later = refusal(check, replace(outdated, stamp=stamp), thorough=Proof.ALL_KEYS, moment=Moment.STEP)
    assert bool(later) == is_refused


def test_staged_data_needs_consent_only_without_a_leader():
    staged = Leftover(STAGED, "n2", "/data.etcdtui-part")
    assert refusal(still_needed.check_staged_data, staged, state=DOWN)
    assert not refusal(still_needed.check_staged_data, staged)
    assert not refusal(still_needed.check_staged_data, LEFTOVER, state=DOWN)
    assert not refusal(check_deletions, staged, state=DOWN)
