"""Restore and recovery plans for orchestrated providers, which start and stop all nodes together."""

from dataclasses import replace
from hashlib import sha256
from pathlib import Path

import pytest

from etcdtui.errors import NotOffered
from etcdtui.model.cluster import RunState
from etcdtui.ops.actions.recovery import actions
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.engine.verifications import run_check
from etcdtui.ops.shared.backups import snapshots
from etcdtui.ops.shared.recovery.steps import pairs_of
from tests.ops.actions.recovery.together import TogetherProvider
from tests.ops.stored_args import check_args
from tests.ops.worlds import simple
from tests.support.notes import note_lines


def planned(down: tuple[int, ...], **options: str) -> Plan:
    request = Request(simple(3, down=down), TogetherProvider(), options=options, plan_id="p1")
    made = actions.plan_recover_quorum(request)
    assert Plan.from_json(made.to_json()) == made
    return made


def test_survivor_database_is_saved_and_restored_on_all_nodes(tmp_path: Path) -> None:
    made = planned((2, 3), directory=str(tmp_path))
    verbs = [step.verb for step in made.steps]
    assert verbs == [
        "restore.rehearse", "nodes.stop", "data.salvage", "restore.stage",
        *["data.shelve"] * 3, *["node.restore"] * 3,
        "nodes.start", "wait", "alarm.clear", "hash.compare", "write.prove",
    ]  # fmt: skip
    assert made.steps[0].guards == made.steps[1].guards == (check_args("quorum-gone"),)
    saved = made.steps[2].args.path
    assert {step.args.snapshot for step in made.steps if step.verb == "node.restore"} == {saved}
    # No step is final, so every stop and move can be undone.
    assert not any(step.final for step in made.steps)
    stop = made.steps[1]
    # A failure before the new cluster starts is undone automatically, so no node stays stopped.
    assert verbs[made.undone_before] == "nodes.start"
    assert stop.undo is not None and stop.undo.verify == check_args("nodes-run", nodes=["n1"])
    assert made.founds is not None and made.member_ids == ()


def test_named_node_database_is_read_after_all_nodes_are_stopped(
    tmp_path: Path,
) -> None:
    made = planned((1, 2, 3), node="n2", directory=str(tmp_path))
    verbs = [step.verb for step in made.steps]
    assert verbs[:4] == ["restore.rehearse", "nodes.stop", "data.salvage", "restore.stage"]
    salvage = made.steps[2].args.stored()
    assert salvage["node"] == "n2" and Path(salvage["path"]).parent == tmp_path
    assert {s.args.snapshot for s in made.steps if s.verb == "node.restore"} == {salvage["path"]}
    assert "its raft index is unknown" in note_lines(made)[0]


@pytest.mark.parametrize(("down", "count"), [((), 3), ((3,), 2)])
def test_pod_without_a_member_is_rebuilt_if_it_serves(down: tuple[int, ...], count: int) -> None:
    state = simple(3, down=down)
    state = replace(
        state, rows=(*state.rows[:2], replace(state.rows[2], member=None)), members=state.members[:2]
    )
    assert len(pairs_of(Request(state, TogetherProvider(), plan_id="p1"))) == count


def test_missing_provider_capability_is_reported_at_planning() -> None:
    with pytest.raises(NotOffered, match="no shell"):
        actions.plan_recover_quorum(
            Request(simple(3, down=(2, 3)), TogetherProvider(lacks="no shell"), plan_id="p1")
        )


def test_failed_node_is_not_considered_stopped() -> None:
    stopped = simple(3, down=(1, 2, 3))
    gone = check_args("nodes-stopped")
    assert run_check(gone, stopped).done
    failed = replace(
        stopped, nodes=(replace(stopped.nodes[0], run_state=RunState.FAILED), *stopped.nodes[1:])
    )
    assert not run_check(gone, failed).done
    assert not run_check(gone, simple(3, down=(2, 3))).done
    assert run_check(check_args("nodes-run", nodes=["n1"]), simple(3, down=(2, 3))).done
    assert not run_check(check_args("nodes-run", nodes=["n1", "n2"]), simple(3, down=(2, 3))).done


def test_database_with_an_appended_sha256_is_a_valid_snapshot(tmp_path: Path) -> None:
    page = bytearray(4096)
    page[16:20] = bytes.fromhex("edda0ced")
    file = tmp_path / "one.db"
    file.write_bytes(b"".join(snapshots.with_checksum([bytes(page[:1000]), bytes(page[1000:])])))
    assert snapshots.check(file) == (4096 + snapshots.TRAILER, sha256(page).hexdigest())
