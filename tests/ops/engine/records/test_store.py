"""The plan store when several consoles share it."""

import os
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.ops.engine.plan import Mode, Plan
from etcdtui.ops.engine.plan_migration import interrupted_plan
from etcdtui.ops.engine.records import store
from etcdtui.ops.engine.records.store import MAX_FINISHED, PlanStore


def test_plans_can_be_retired_concurrently(tmp_path: Path) -> None:
    finished = tmp_path / "finished"
    finished.mkdir()
    for number in range(8 * MAX_FINISHED):
        (finished / f"old{number}.json").write_text("{}")
    with ThreadPoolExecutor(4) as consoles:
        list(consoles.map(lambda number: PlanStore(tmp_path).retire(f"plan{number}"), range(40)))
    assert len(list(finished.glob("*.json"))) == MAX_FINISHED


def test_just_finished_plan_is_kept_despite_clock_skew(tmp_path: Path) -> None:
    finished, later = tmp_path / "finished", time.time() + 86400
    finished.mkdir()
    for number in range(MAX_FINISHED):
        (finished / f"old{number}.json").write_text("{}")
        os.utime(finished / f"old{number}.json", (later, later))
    (tmp_path / "plan.json").write_text("{}")
    assert PlanStore(tmp_path).retire("plan")
    assert (finished / "plan.json").exists()


def test_undo_plan_in_the_old_format_is_recognized() -> None:
    plan = Plan("p2", "stop-node", "undo: stop n1", "demo", 1, (), origin="p1", mode=Mode.UNDO)
    stored = plan.to_json()
    del stored["mode"], stored["undoes"], stored["subject"]

    def read(title: str) -> Plan:
        old = {"format": 1, "plan": {**stored, "title": title}, "before": [], "states": [], "message": ""}
        return Plan.from_json(interrupted_plan(old)["plan"])

    assert read("undo: stop n1") == replace(plan, subject="stop n1")
    assert (read("finish: stop n1").undoes, read("finish: stop n1").subject) == (False, "stop n1")


@pytest.mark.parametrize(
    ("number", "title", "origin", "mode"),
    [
        (3, "restore x", "", Mode.FRESH),
        (3, "restore x", "p2", Mode.REPEATED),
        (3, "finish: restore x", "p2", Mode.RESUMED),
        (3, "undo: restore x", "p2", Mode.UNDO),
        (3, "finish: undo: restore x", "p2", Mode.RESUMED_UNDO),
        (4, "finish: undo: restore x", "p2", Mode.FRESH),
    ],
)
def test_only_older_formats_take_the_mode_from_the_title(number, title, origin, mode) -> None:
    stored = Plan("p3", "restore", title, "demo", 1, (), origin=origin).to_json()
    plan = Plan.from_json(interrupted_plan({"format": number, "plan": stored, "before": []})["plan"])
    assert (plan.mode, plan.undoes) == (mode, mode in (Mode.UNDO, Mode.RESUMED_UNDO))


@pytest.mark.skipif(os.geteuid() != 0, reason="needs root to mount /proc")
@pytest.mark.parametrize("hidepid", [1, 2])
def test_process_hidden_by_hidepid_is_not_considered_dead(hidepid: int) -> None:
    """Hardened jump hosts use hidepid. Another account's lock must not be taken over there."""
    root = store.current().to_json()
    gone = {**root, "pid": 2**22 - 1}
    script = f"""
import os
from etcdtui.ops.engine.records.store import current
from etcdtui.providers.process_identity import ProcessIdentity
root, gone = ProcessIdentity(**{root}), ProcessIdentity(**{gone})
os.setgroups([]); os.setgid(65534); os.setuid(65534)
print(root.alive, gone.alive, current().alive)
"""
    mounted = f'mount -t proc -o hidepid={hidepid} proc /proc && exec "$0" -c "$1"'
    argv = ["unshare", "--mount", "sh", "-c", mounted, sys.executable, script]
    done = subprocess.run(argv, capture_output=True, text=True, timeout=60, check=False)
    assert done.stdout.split() == ["True", "False", "True"], done.stderr
