"""When a PVC may be deleted. The scripted evidence proves nothing about etcd or Kubernetes."""

import contextlib
from dataclasses import dataclass, replace
from types import SimpleNamespace

import pytest

from etcdtui.errors import NodeError, NotReadable
from etcdtui.model.cluster import RunState
from etcdtui.model.copies import Comparison, OwnWrites, Proof
from etcdtui.model.leftovers import ARCHIVE, VOLUME, Leftover, Survey
from etcdtui.model.unknown import ABSENT, PRESENT, Unknown
from etcdtui.ops.arguments.cleanup import RemoveLeftovers, Selected
from etcdtui.ops.arguments.members import DecommissionNode, DiscardData, ReplaceVolume
from etcdtui.ops.engine.answers import Answer
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.engine.preconditions import Facts
from etcdtui.ops.shared.cleanup.deletion import check_deletions
from etcdtui.ops.shared.cleanup.survey import reason_to_keep
from etcdtui.ops.shared.copies import recall
from etcdtui.ops.shared.copies.given_up import record_accepted
from etcdtui.ops.shared.copies.mark import ClusterMark
from etcdtui.ops.shared.copies.notes import ArchiveNote
from etcdtui.ops.shared.copies.reading import CopyReader, Damaged
from etcdtui.ops.shared.copies.stores import Directory
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.offline.raft_log import LogEntry
from etcdtui.providers.offline.recent_writes import DataCopy
from etcdtui.providers.parts.orchestration import VolumeStatus
from tests.ops.actions.members.planning import with_node
from tests.ops.engine.interrupted import left
from tests.ops.worlds import CLUSTER, simple

CLAIM = Leftover(VOLUME, "n4", "pvc/data-n4")
CLEANUP = RemoveLeftovers("n4", (Selected(VOLUME.name, CLAIM.path, ""),))
DELETIONS = [CLEANUP, DiscardData("n4"), ReplaceVolume("n4", {}, ()), DecommissionNode("n4")]

SERVING = simple(3)
N4_FAILS = with_node(simple(4, down=(4,)), 4, run_state=RunState.FAILED)
N4_IS_NO_MEMBER = replace(N4_FAILS, rows=(*N4_FAILS.rows[:3], replace(N4_FAILS.rows[3], member=None)))
LEADER = SERVING.leader_row.reading.answer
NOTE = ArchiveNote.of("", ClusterMark.at(LEADER), Proof.RAFT).encode()

DATA = DataCopy(StoredData("/data", CLUSTER, 4, 1, 9, committed=9), (LogEntry(9, 1, 77),))
NO_SHELL, COMPACTED = Unknown("no shell"), Unknown("compacted")
NOTHING, AS_REMOVED = Survey(), VolumeStatus(LEADER.revision, has_wal=True)
OF_OTHER_CLUSTER = '{"msg":"restarting local member","cluster-id":"bad","local-member-id":"4"}'
OF_THIS_CLUSTER = OF_OTHER_CLUSTER.replace("bad", f"{CLUSTER:x}")
UNUSED = '{"msg":"newRaft 4 [peers: [], term: 1, commit: 3, applied: 0, lastindex: 3, lastterm: 1]"}'


@pytest.fixture(autouse=True)
def _no_earlier_reviews(monkeypatch):
    monkeypatch.setattr(recall, "_REVIEWED", {})


def given(value):
    if isinstance(value, Exception):
        raise value
    return value


@dataclass
class Evidence:
    """Stands in for the provider and the reader of copies."""

    state: object = SERVING
    copy: object = DATA
    writes: object = COMPACTED
    found: Survey = NOTHING
    elsewhere: Survey = NOTHING
    log: object = ()
    etcdutl: object = AS_REMOVED
    note: str = ""
    is_retained: bool = False
    mark: object = ABSENT

    def refusal(self, args):
        parts = SimpleNamespace(
            deletes_volumes=lambda _node: not self.is_retained,
            read_note=lambda _node: self.note,
            archive_mark=lambda _node: given(self.mark),
            ask_etcdutl=lambda _node: given(self.etcdutl),
        )
        provider = SimpleNamespace(
            name="p",
            observer=SimpleNamespace(is_remote=True),
            leftovers=SimpleNamespace(find=lambda node, **_: self.found if node == "n4" else self.elsewhere),
            inspector=SimpleNamespace(logs=SimpleNamespace(log_from=lambda *_: given(self.log))),
            orchestration=SimpleNamespace(replicas=parts, volumes=parts),
        )
        plan = left("-", Step.of(args, "", "")).entry.plan
        request = SimpleNamespace(state=self.state, provider=provider, reader=NotImplemented)
        answers = check_deletions(Facts(plan, plan.steps, request, readers={CopyReader: self}))

        refusals = [answer for answer in answers if isinstance(answer, Answer)]
        assert all(answer.loses_data and not answer.ok for answer in refusals)
        return "; ".join(answer.reason for answer in refusals)

    def directory(self, node):
        return Directory(node, self.copy, None)

    def archive(self, leftover):
        return Directory(leftover.node, DATA, None)

    def holding(self, _leftovers):
        return contextlib.nullcontext()

    def serving(self):
        return contextlib.nullcontext(SimpleNamespace(copy=DATA, status=lambda: LEADER))

    def own_writes(self, _copy, kept, _effort=None):
        return Proof.SAME_ENTRY if isinstance(kept, Directory) else self.writes

    def compare_with_cluster(self, _copy, _effort):
        return Comparison(self.writes)


@pytest.mark.parametrize("args", DELETIONS, ids=lambda args: args.verb)
@pytest.mark.parametrize(
    ("evidence", "expected"),
    [
        (Evidence(writes=Proof.SAME_ENTRY), ""),
        (Evidence(writes=OwnWrites(3)), "n4 has 3 writes"),
        (Evidence(), "compacted"),
        (Evidence(writes=Proof.SAME_ENTRY, found=Survey(unread=("other data",))), "other data"),
        (Evidence(note=NOTE), ""),
        (Evidence(note=NOTE, copy=Damaged("crc")), ""),
        (Evidence(note=NOTE, writes=OwnWrites(3)), "n4 has 3 writes"),
        (Evidence(note=NOTE, copy=replace(DATA, data=replace(DATA.data, committed=999))), "compacted"),
        (Evidence(note=NOTE, copy=Unknown("timeout", has_failed=True)), "timeout"),
        (Evidence(copy=NO_SHELL), "no shell"),
        (Evidence(copy=NO_SHELL, note=NOTE), ""),
        (Evidence(copy=NO_SHELL, note=NOTE, etcdutl=NotReadable("quota")), ""),
        (Evidence(copy=NO_SHELL, note=NOTE, etcdutl=NodeError("timeout")), "timeout"),
        (Evidence(copy=NO_SHELL, note=NOTE, etcdutl=VolumeStatus(999, True)), "it is at revision 999"),
        (Evidence(copy=NO_SHELL, note=NOTE.replace(f":{CLUSTER},", ":7,")), "no shell"),
        (Evidence(copy=NO_SHELL, etcdutl=VolumeStatus(0, has_wal=False)), ""),
        (Evidence(copy=NO_SHELL, etcdutl=VolumeStatus(0, has_wal=True)), "no shell"),
        (Evidence(N4_IS_NO_MEMBER, NO_SHELL, log=[OF_OTHER_CLUSTER, UNUSED]), ""),
        (Evidence(N4_IS_NO_MEMBER, NO_SHELL, log=[OF_OTHER_CLUSTER], note=NOTE), "names the cluster bad"),
    ],
)
def test_every_deletion_needs_a_proof_or_consent(args, evidence, expected):
    text = evidence.refusal(args)
    assert expected in text if expected else not text


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({}, ""),
        ({"log": [OF_THIS_CLUSTER]}, ""),
        ({"log": NotReadable("forbidden"), "found": Survey(unread=("no shell",))}, ""),
        ({"log": [OF_OTHER_CLUSTER]}, "names the cluster bad"),
        ({"log": NodeError("timeout")}, "timeout"),
        ({"found": Survey(unread=("timeout",), has_failed=True)}, "timeout"),
    ],
)
def test_member_list_is_the_proof_unless_something_contradicts_it(fields, expected):
    text = Evidence(N4_FAILS, NO_SHELL, **fields).refusal(ReplaceVolume("n4", {}, ()))
    assert expected in text if expected else not text


def with_revision(state, revision):
    def changed(row):
        status = row.reading.status and replace(row.reading.status, revision=revision)
        return replace(row, reading=replace(row.reading, status=status))

    return replace(state, rows=tuple(map(changed, state.rows)))


RESTORED = with_revision(N4_FAILS, LEADER.raft_index + 1000)


@pytest.mark.parametrize(
    ("state", "mark", "is_refused"),
    [
        (N4_FAILS, PRESENT, True),
        (N4_FAILS, NodeError("timeout"), True),
        (RESTORED, Unknown("no record"), True),
        (RESTORED, ABSENT, False),
        (N4_FAILS, Unknown("no record"), False),
    ],
)
def test_volume_that_cannot_be_searched_needs_consent_if_it_was_rebuilt(state, mark, is_refused):
    evidence = Evidence(state, NO_SHELL, found=Survey(unread=("no shell",)), mark=mark)
    assert ("may have writes in an archive" in evidence.refusal(ReplaceVolume("n4", {}, ()))) == is_refused
    assert not replace(evidence, found=NOTHING).refusal(ReplaceVolume("n4", {}, ()))


def test_volume_that_outlives_its_pod_needs_no_consent():
    assert not Evidence(is_retained=True).refusal(DecommissionNode("n4"))


def test_loss_that_was_accepted_for_an_archive_needs_consent_again():
    record_accepted([DATA], CLUSTER)
    assert "n4 has 1 write" in Evidence(writes=OwnWrites(1)).refusal(DiscardData("n4"))


SHELF = Leftover(ARCHIVE, "n4", "/archive", data_dir="/archive")


def test_archive_goes_with_a_members_volume_only_if_another_one_has_its_writes():
    evidence = Evidence(N4_FAILS, writes=OwnWrites(3), found=Survey((SHELF,)))
    assert "the archive on n4 has 3 writes" in evidence.refusal(ReplaceVolume("n4", {}, ()))
    evidence.elsewhere = Survey((replace(SHELF, node="n1"),))
    assert not evidence.refusal(ReplaceVolume("n4", {}, ()))


def test_cleanup_deletes_nothing_that_was_not_reviewed():
    assert "was not reviewed" in Evidence(writes=Proof.NO_WRITES, found=Survey((CLAIM, SHELF))).refusal(
        CLEANUP
    )


def test_volume_is_kept_for_a_member_and_during_an_outage():
    assert not reason_to_keep(CLAIM, simple(3))
    assert "still member" in reason_to_keep(CLAIM, simple(4, down=(4,)))
    assert "no leader" in reason_to_keep(CLAIM, simple(3, down=(1, 2, 3)))
