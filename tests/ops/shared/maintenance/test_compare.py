"""The steps that compare the members' data by hash and by key count."""

import time
from collections.abc import Mapping
from contextlib import nullcontext
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast

import pytest

from etcdtui.errors import EtcdError, NotPermitted, Refused, Unreachable
from etcdtui.etcd.values import HashKv
from etcdtui.model.cluster import ClusterState, RevisionGap
from etcdtui.ops.engine.executors import EXECUTORS, Context
from etcdtui.ops.shared.maintenance import compare
from etcdtui.ops.shared.maintenance.compare import DataDiffers, compare_others_step, compare_step, count_step
from tests.ops.actions.rolling.planning import says
from tests.ops.worlds import CLUSTER, member, simple, url

ALL, TWO = simple(3), simple(3, down=(3,))
DENIED = NotPermitted("permission denied")


class Member:
    """A fake member that returns a sequence of hashes and a key count per revision."""

    def __init__(self, *hashes: tuple[int, int], keys: Mapping[int, int | EtcdError] | None = None) -> None:
        self.hashes, self.keys, self.asked = list(hashes), keys or {}, list[int]()

    def hash_kv(self, _timeout: float, *, revision: int = 10) -> HashKv:
        self.asked.append(revision)
        if not self.hashes:
            raise DENIED
        value, compacted = self.hashes.pop(0) if len(self.hashes) > 1 else self.hashes[0]
        return HashKv(value, compacted, revision)

    def read_range(self, _start: bytes, _end: bytes, _timeout: float, **more: Any) -> Any:
        assert more["count_only"]
        entries = self.keys.get(more["revision"], Refused("mvcc: required revision is a future revision"))
        if isinstance(entries, EtcdError):
            raise entries
        return SimpleNamespace(count=entries)


def do(state: ClusterState, step: Any, *members: Member) -> str:
    apis = {url(number): api for number, api in enumerate(members, 1)}
    context = SimpleNamespace(
        fresh=lambda: state, state=lambda: state, reader=lambda endpoint: apis[endpoint]
    )
    return EXECUTORS[step.verb](step.args, cast("Context", context))


@pytest.fixture(autouse=True)
def paused(monkeypatch: pytest.MonkeyPatch) -> list[float]:
    pauses: list[float] = []
    monkeypatch.setattr(time, "sleep", pauses.append)
    return pauses


def test_hashes_are_compared_at_the_lowest_common_revision() -> None:
    members = Member((7, 1)), Member((7, 1)), Member((7, 1))
    # One member has applied fewer revisions than the others.
    result = do(says(ALL, 2, revision=8), compare_step(), *members)
    assert result == "3 members hold the same data up to revision 8"
    assert [api.asked for api in members] == [[8]] * 3
    with pytest.raises(Refused, match="differs at revision 10: n1 7, n2 7, n3 8"):
        do(ALL, compare_step(), Member((7, 1)), Member((7, 1)), Member((8, 1)))


def test_comparison_retries_while_members_are_compacting(paused: list[float]) -> None:
    late = Member((9, 1), (7, 5))
    assert "same data" in do(ALL, compare_step(), Member((7, 5)), Member((7, 5)), late)
    assert len(paused) == 1
    with pytest.raises(Refused, match="are being compacted"):
        do(ALL, compare_step(), Member((7, 5)), Member((7, 5)), Member((7, 4)))
    assert len(paused) == 6


def test_all_members_must_respond_except_after_a_join() -> None:
    same = Member((7, 1))
    with pytest.raises(Unreachable, match="do not answer: n3"):
        do(TWO, compare_step(), same, same)
    # After a join, the comparison tolerates members that are down.
    assert do(TWO, compare_step(joined=True), same, same).startswith("2 members hold")
    with pytest.raises(Unreachable, match="do not answer: n1, n2, n3"):
        do(simple(3, down=(1, 2, 3)), compare_step(joined=True))
    with pytest.raises(NotPermitted):
        do(ALL, compare_step(), Member(), Member(), Member())
    assert "was not compared: permission denied" in do(ALL, compare_step(joined=True), Member(), same, same)


def holds(**keys: int | EtcdError) -> Member:
    return Member(keys={int(revision[1:]): count for revision, count in keys.items()})


def test_key_count_must_match_the_snapshot() -> None:
    step = count_step(CLUSTER, 5, [90, 9])
    # Not every restore tool bumps the revision.
    assert do(ALL, step, holds(r90=5), holds(r9=5), holds(r9=5, r90=5)) == (
        "all 3 members belong to cluster c1 and hold 5 keys, the same as the snapshot"
    )
    with pytest.raises(Refused, match="the numbers of keys differ: n1 5, n2 4, n3 5, expected 5"):
        do(ALL, step, holds(r9=5), holds(r9=4), holds(r9=5))
    with pytest.raises(Refused, match="n1 4, n2 4, n3 4, expected 5"):
        do(ALL, step, holds(r9=4), holds(r9=4), holds(r9=4))
    assert do(ALL, count_step(CLUSTER, None, [9]), *[holds(r9=1)] * 3).endswith("and hold 1 key")
    with pytest.raises(Refused, match=r"n1 1, n2 2, n3 1$"):
        do(ALL, count_step(CLUSTER, None, [9]), holds(r9=1), holds(r9=2), holds(r9=1))


def test_key_count_errors_fail_or_skip_the_check() -> None:
    step = count_step(CLUSTER, 5, [90, 9])
    with pytest.raises(Refused, match="future revision"):
        do(ALL, step, holds(), holds(r9=5), holds(r9=5))
    with pytest.raises(Refused, match="no common revision for counting keys"):
        do(ALL, count_step(CLUSTER, 5, []), holds(), holds(), holds())
    with pytest.raises(Refused, match="n1 does not belong to cluster 7"):
        do(ALL, count_step(7, 5, [9]), holds(), holds(), holds())
    # If clients have compacted the revision in the meantime, the step still succeeds.
    gone = Refused("compacted", details="etcdserver: mvcc: required revision has been compacted")
    assert "keys not counted" in do(ALL, step, *[holds(r90=gone, r9=gone)] * 3)
    # After a permission error, no other revision is tried.
    assert "keys not counted: permission denied" in do(ALL, step, holds(r90=DENIED, r9=5), holds(), holds())


def test_single_member_is_described_in_the_singular() -> None:
    counted = do(simple(1), count_step(CLUSTER, 5, [9]), holds(r9=5))
    assert counted.startswith("the only member belongs to cluster c1 and holds 5 keys")
    assert do(simple(1), compare_step(), Member((7, 1))).startswith("there is no other member to compare")


@pytest.mark.parametrize(("diverged", "passes"), [(3, True), (2, False), (9, False)])
def test_member_is_replaced_only_if_the_others_agree(diverged: int, passes: bool) -> None:
    step = compare_others_step(replace(ALL.rows[0], member=member(diverged)))
    same = [Member((7, 1)) for _ in range(3)]
    for state, members in (
        (ALL, (*same[:2], Member((8, 1)))),
        (replace(ALL, revision_gaps=(RevisionGap(3, 1, 5, 10),)), same),
    ):
        with nullcontext() if passes else pytest.raises(DataDiffers):
            assert do(state, step, *members).startswith("2 members hold the same data")


def test_others_are_compared_while_the_diverged_member_is_down_or_alone() -> None:
    assert do(TWO, compare_others_step(TWO.rows[2]), Member((7, 1)), Member((7, 1))).startswith("2 members")
    alone = simple(1)
    assert "no other member" in do(alone, compare_others_step(alone.rows[0]), Member((7, 1)))


class Compacted(Member):
    """A member that can hash only its latest revision."""

    def __init__(self, latest: int, error: EtcdError) -> None:
        self.latest, self.error = latest, error

    def hash_kv(self, _timeout: float, *, revision: int = 0) -> HashKv:
        if revision:
            raise self.error
        return HashKv(7, 1, self.latest)


COMPACTED = Refused("compacted", details="etcdserver: mvcc: required revision has been compacted")


def test_compacted_revision_is_hashed_only_if_it_is_the_latest() -> None:
    same = Member((7, 1)), Member((7, 1))
    assert do(ALL, compare_step(), *same, Compacted(10, COMPACTED)).startswith("3 members hold")
    with pytest.raises(Refused, match="are being compacted"):
        do(ALL, compare_step(), *same, Compacted(11, COMPACTED))
    with pytest.raises(Unreachable):
        do(ALL, compare_step(), *same, Compacted(10, Unreachable("gone")))


def test_only_the_last_round_hashes_the_latest_revision() -> None:
    """A member that has restarted reports another compaction for the same revision."""
    members = Member((7, 5)), Member((7, 4))
    with pytest.raises(Refused, match="are being compacted"):
        do(says(simple(2), revision=8), compare_step(), *members)
    *earlier, last = members[0].asked
    assert (set(earlier), last) == ({8}, 10)


@pytest.mark.parametrize(("recorded", "opened"), [(4, [Path("/s.db")]), (5, []), (None, [])])
def test_snapshot_file_decides_if_its_record_has_another_count(monkeypatch, recorded, opened) -> None:
    paths = []
    file = SimpleNamespace(page=lambda *_: SimpleNamespace(count=5), close=list)
    monkeypatch.setattr(compare, "SnapshotFile", lambda path: paths.append(path) or file)
    result = do(simple(1), count_step(CLUSTER, recorded, [10], Path("/s.db")), Member(keys={10: 5}))
    assert "holds 5 keys" in result and paths == opened


def test_keys_are_not_counted_if_any_candidate_revision_is_compacted() -> None:
    assert "not counted" in do(simple(1), count_step(CLUSTER, 5, [10, 11]), Member(keys={10: COMPACTED}))
