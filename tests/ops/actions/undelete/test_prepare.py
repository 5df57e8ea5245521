"""The values of a plan stay on disk until they are written or the plan is discarded."""

import os
import time

import pytest

from etcdtui import paths
from etcdtui.errors import AlreadyDone, GuardRefused
from etcdtui.model.waivers import Risk
from etcdtui.ops.actions.undelete.chosen import ChosenKeys
from etcdtui.ops.actions.undelete.plan import discard, prepare
from etcdtui.ops.actions.undelete.scope import UndeleteFilter
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.ops.shared.keys.compare import OldValueSource
from tests.ops.actions.undelete.objects import JOB, SHOP, WEB
from tests.ops.actions.undelete.store import Store, stored
from tests.ops.worlds import PlanningProvider, simple
from tests.support.notes import note_lines

THEN = Store({"/app/a": b"1", "/app/b": b""})


def value_files():
    return sorted(file.stem for file in (paths.state_dir() / "undelete").glob("*.sqlite"))


def planned(plans, now, then=THEN, prefix=b"/app/", name="p2"):
    request = Request(simple(3), PlanningProvider(), plan_id=name)
    return prepare(request, plans, OldValueSource(then, "revision 7"), now, UndeleteFilter(prefix))[0]


def test_values_are_kept_while_the_plan_can_be_resumed(tmp_path):
    plans = PlanStore(tmp_path / "plans")
    plan = planned(plans, Store())
    assert plan.title == "bring back 2 keys as of revision 7"
    reopened = ChosenKeys("p2")
    assert [chosen[:3] for chosen in reopened.next_batch()] == [(b"/app/a", b"1", 0), (b"/app/b", b"", 0)]
    reopened.close()
    assert plan.steps[0].guards[0].stored() == {"grows": True}
    plans.begin(plan, "lab", "paper")
    discard("p2", plans)
    assert value_files() == ["p2"]
    plans.retire("p2")
    discard("p2", plans)
    assert value_files() == []


def test_risks_are_at_the_top_of_the_review(tmp_path):
    plan = planned(PlanStore(tmp_path), Store(), Store({SHOP: stored(), JOB: stored("Job")}), b"/")
    assert note_lines(plan)[0] == "RISK: Jobs that will run again: jobs shop/migrate"


def risks_of(tmp_path, store, source=None, **options):
    request = Request(simple(3), PlanningProvider(), plan_id="p3")
    selected = UndeleteFilter(b"/", **options)
    plan = prepare(request, PlanStore(tmp_path), source or store.history(), store, selected)[0]
    discard("p3", PlanStore(tmp_path))
    return [note.risk for note in plan.notes if note.risk]


def test_namespace_selects_one_deletion_only_if_it_was_deleted(tmp_path):
    old = "/registry/configmaps/shop/old"
    store = Store({SHOP: stored("Namespace"), old: stored(), WEB: stored()})
    store.delete(old)
    store.delete(WEB)
    assert risks_of(tmp_path, store, namespaces=("shop",)) == [Risk.UNINTENDED_KEYS]
    assert risks_of(tmp_path, store, only=("old",)) == risks_of(tmp_path, store, is_chosen=True) == []

    store.put(WEB, stored())
    store.put(SHOP, stored("Namespace", terminating=True))
    store.delete(WEB)
    store.delete(SHOP)
    assert risks_of(tmp_path, store, namespaces=("shop",)) == []


def test_bootstrap_key_of_k3s_is_restored_only_if_there_is_no_other(tmp_path):
    store = Store({"/bootstrap/old": b"1"})
    store.delete("/bootstrap/old")
    assert risks_of(tmp_path, store) == []
    store.put("/bootstrap/new", b"2")
    assert risks_of(tmp_path, store) == [Risk.LATER_CHANGE]


@pytest.mark.parametrize(
    ("now", "then", "prefix", "error", "reason"),
    [
        (THEN, THEN, b"/app/", AlreadyDone, "nothing to bring back below /app/ as of revision 7"),
        (
            Store({SHOP: stored(terminating=True)}), Store({SHOP: stored(), WEB: stored()}), WEB.encode(),
            GuardRefused, "is still being deleted",
        ),
    ],
)  # fmt: skip
def test_no_file_is_left_without_a_plan(tmp_path, now, then, prefix, error, reason):
    with pytest.raises(error, match=reason):
        planned(PlanStore(tmp_path), now, then, prefix)
    assert value_files() == []


def test_file_of_a_killed_process_is_deleted_after_a_day(tmp_path):
    plans = PlanStore(tmp_path / "plans")
    plans.begin(planned(plans, Store(), name="interrupted"), "lab", "paper")
    for name in ("killed", "new"):
        planned(plans, Store(), name=name)
    for name in ("interrupted", "killed"):
        os.utime(paths.state_dir() / "undelete" / f"{name}.sqlite", times=(0, time.time() - 90_000))
    planned(plans, Store())
    assert value_files() == ["interrupted", "new", "p2"]
