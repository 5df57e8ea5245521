"""The cache keeps a copy of a snapshot exactly as long as a process or a plan needs it."""

import fcntl
import threading
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace

import pytest

from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.ops.shared.backups import local_copies
from tests.support.timeouts import scaled_timeout


@pytest.fixture
def copy(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    path = tmp_path / "cache/etcdtui/snapshots/prod.db"
    path.parent.mkdir(parents=True)
    path.write_text("secrets")
    return path


@pytest.fixture
def plans(tmp_path):
    return PlanStore(tmp_path / "plans")


@pytest.fixture
def restore(copy, plans):
    """An unfinished plan that needs the copy."""
    plan = Plan(
        id="first", action="restore", title="restore", cluster_name="prod", cluster_id=1,
        steps=local_copies.forget_steps(copy),
    )  # fmt: skip
    plans.begin(plan, "prod", "local")
    return plan


def test_cleanup_waits_for_a_cleanup_that_read_the_plans_earlier(copy, plans, restore, monkeypatch):
    """A session cleans up in the background, for example while `forget` dismisses the plan."""
    has_read, second_began = threading.Event(), threading.Event()
    entries, flock = PlanStore.entries, fcntl.flock

    def slow_entries(store):
        found = entries(store)
        has_read.set()
        assert second_began.wait(scaled_timeout(10))
        return found

    def observed_flock(descriptor, operation):
        is_second = has_read.is_set()
        if is_second and not operation & fcntl.LOCK_NB:
            second_began.set()
        try:
            flock(descriptor, operation)
        finally:
            if is_second:
                second_began.set()

    monkeypatch.setattr(PlanStore, "entries", slow_entries)
    monkeypatch.setattr(fcntl, "flock", observed_flock)
    with ThreadPoolExecutor(1) as pool:
        first = pool.submit(local_copies.delete_unused_copies, plans)
        assert has_read.wait(scaled_timeout(10))
        plans.retire(restore.id)
        local_copies.delete_unused_copies(plans)
        first.result()
    assert not copy.exists()


def test_cleanup_keeps_the_copy_of_a_plan_that_is_resumed_meanwhile(copy, plans, restore, monkeypatch):
    list_files = PlanStore._files

    def list_and_resume(store):
        listed = list_files(store)
        if plans.get(restore.id) is not None:
            plans.begin(replace(restore, id="second", origin=restore.id), "prod", "local")
        return listed

    monkeypatch.setattr(PlanStore, "_files", list_and_resume)
    local_copies.delete_unused_copies(plans)
    assert plans.get("second") is not None and copy.exists()
