"""The plan store when several consoles share it."""

import json
import os
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.model.location import Location
from etcdtui.model.notes import warning
from etcdtui.ops.arguments.cluster import Settled
from etcdtui.ops.arguments.members import ArchiveOldData
from etcdtui.ops.arguments.nodes import StopNode
from etcdtui.ops.arguments.rolling import HealthyAgain
from etcdtui.ops.engine.plan import Mode, Plan, Step, bind_member
from etcdtui.ops.engine.plan_migration import interrupted_plan
from etcdtui.ops.engine.records.store import MAX_FINISHED, PlanStore, read_file
from etcdtui.ops.registry import find_action
from etcdtui.providers import process_identity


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
    root = process_identity.current().to_json()
    gone = {**root, "pid": 2**22 - 1}
    script = f"""
import json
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


def read_format_5(tmp_path, action="stop-node", steps=(), **fields):
    stored = {
        "id": "p",
        "action": action,
        "title": "",
        "cluster_name": "demo",
        "cluster_id": 1,
        "steps": steps,
    }
    file = tmp_path / "plan.json"
    file.write_text(json.dumps({"format": 5, "plan": {**stored, "options": {}, **fields}}))
    return read_file(file)


def test_place_and_consequences_of_an_old_plan_become_its_location_and_notes(tmp_path):
    plan = read_format_5(tmp_path, place="kube:7f1a", consequences=["warning: n2 leads", "  a line"])

    assert plan.location == Location(uid="kube:7f1a")
    assert plan.notes == (replace(warning("n2 leads"), lines=("a line",)),)


def test_old_step_keeps_its_checks_but_not_their_stored_answers(tmp_path):
    guards = [{"name": "pod-returns", "args": {"reason": "no"}}, {"name": "settled", "args": {}}]
    verify = {"name": "settled", "args": {"node": "n1", "member": 1, "apart": [], "hold": 5}}
    undo = {"verb": "wait", "args": {}, "title": "", "call": "", "guards": guards, "verify": verify}
    (step,) = read_format_5(tmp_path, steps=[{**undo, "undo": undo}]).steps

    assert step.guards == step.undo.guards == (Settled(),)
    assert step.verify == HealthyAgain("n1", 1, (), 5)


@pytest.mark.parametrize(
    ("action", "old", "new"),
    [
        ("scale", "discard", "delete_data"),
        ("defrag", "share", "min_free_percent"),
        ("defrag", "free", "min_free_bytes"),
        ("restore", "bump", "revision_bump"),
    ],
)
def test_old_name_of_an_option_is_converted(tmp_path, action, old, new):
    assert read_format_5(tmp_path, action, options={old: 1}).options == {new: 1}
    assert new in {field.name for field in find_action(action).fields}


def test_repeated_step_keeps_its_new_member_when_it_is_stored():
    for args in (StopNode("n1", 1.0), ArchiveOldData("n1")):
        step = Step(args, "", "").with_fields(member=None, peer_urls=("http://n1:2380",))
        (bound,) = bind_member([Step.from_json(step.to_json())], ["http://n1:2380"], 7)
        assert Step.from_json(bound.to_json()).member == 7
