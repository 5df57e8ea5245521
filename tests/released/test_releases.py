"""Tests that the configurations, plans and records of all releases open."""

import json
import shutil
import sqlite3
from dataclasses import fields as dataclass_fields
from dataclasses import replace
from pathlib import Path

import pytest

from etcdtui.cli.target import default_keys
from etcdtui.config.load import load
from etcdtui.model.cluster import Member
from etcdtui.ops.actions.members.steps import add_steps
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.records import store
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ops.engine.records.store import PlanStore, StepState, StoredPlan, read_file
from etcdtui.ops.engine.resume import InterruptedPlan, finish_plan, undo_plan
from etcdtui.ops.shared.backups.snapshots import Origin
from etcdtui.providers.local.cluster_file import SpecFile
from etcdtui.runtime.monitoring.history import History
from etcdtui.ui.keymap import keymap_problems
from etcdtui.ui.themes import load as load_theme
from tests.released.records import RELEASES, read
from tests.ui.scripted import healthy


@pytest.fixture(params=RELEASES, ids=lambda path: path.name)
def release(request: pytest.FixtureRequest) -> Path:
    """Return the folder with a release's recordings."""
    folder: Path = request.param
    return folder


def test_released_keys_are_valid_as_user_bindings(release: Path, tmp_path: Path) -> None:
    """A keymap that lists all keys of a release stays valid, regardless of keys added since."""
    keymap = {name: keys.split(",") for name, keys in read(release / "keymap.json").items() if keys}
    file = tmp_path / "config.yaml"
    file.write_text(json.dumps({"ui": {"keymap": keymap}}))
    own = load(file, actions=default_keys).ui.keymap
    assert {name: own[name].split(",") for name in keymap} == keymap
    assert keymap_problems(own) == []


@pytest.mark.parametrize("name", ["config.example.yaml", "wizard.yaml"])
def test_released_configurations_still_load(release: Path, name: str) -> None:
    config = load(release / name, actions=default_keys)
    assert config.errors == {}
    assert config.profiles


def test_released_theme_files_still_load(release: Path) -> None:
    """Users copy a release's theme and modify it."""
    theme = load_theme(release / "theme.yaml")
    assert theme.name == "dark"
    assert theme.to_textual().variables["tone-leader"] == theme.variables["tone-leader"]


def test_released_plan_files_are_readable(release: Path) -> None:
    by_name = {file.stem: read_file(file) for file in release.glob("plan-*.json")}
    assert by_name["plan-stop"].action == "stop-node"
    assert by_name["plan-stop"].target
    assert by_name["plan-scale"].options == {"voters": 5}
    assert by_name["plan-compact"].options.keys() <= {"keep", "revision", "physical"}
    assert all(len(plan.members or ()) == 3 for plan in by_name.values())


def test_added_member_is_verified_with_the_released_arguments(release: Path) -> None:
    old = next(step for step in read_file(release / "plan-scale.json").steps if step.verb == "member.add")
    new = add_steps(old.node, old.peer_urls, learner=True)[-1]
    assert new.verify == old.verify


def test_released_interrupted_plans_can_be_resumed_and_undone(release: Path, tmp_path: Path) -> None:
    """The recorded plan was adding a member."""
    data = read(release / "interrupted.json")
    (tmp_path / f"{data['plan']['id']}.json").write_text(json.dumps(data))
    kept = PlanStore(tmp_path)
    (entry,) = kept.entries()
    assert kept.problems == []
    added = next(step.args for step in entry.plan.steps if step.verb == "member.add")
    joining = Member(added.member, "", added.peer_urls, (), is_learner=True)
    snapshot = replace(healthy(), members=(*healthy().members, joining))
    plan = finish_plan(InterruptedPlan(entry, ""), snapshot, "again")
    # The recording ends while the node is prepared, or just after that.
    is_prepared = data["states"][2]["mark"] == "done"
    expected = ["node.start", "wait"] if is_prepared else ["node.prepare", "node.start"]
    assert [step.verb for step in plan.steps][:2] == expected
    undo = undo_plan(InterruptedPlan(entry, ""), snapshot, "back")
    assert ("member.remove", joining.id) in [(step.verb, step.member) for step in undo.steps]


def test_other_released_files_are_readable(release: Path, tmp_path: Path) -> None:
    shutil.copy(release / "cluster.json", tmp_path)
    spec = SpecFile(tmp_path).read()
    assert spec is not None and [node.name for node in spec.nodes][:3] == ["n1", "n2", "n3"]
    assert Origin(**read(release / "snapshot.json")).cluster_id
    records = list(AuditLog(release / "audit.jsonl").read())
    assert all(record["time"] and record["cluster"] and record["action"] for record in records)


def test_released_history_is_readable_and_writable(release: Path, tmp_path: Path) -> None:
    if not (release / "history.sql").exists():
        return
    file = tmp_path / "history.sqlite"
    with sqlite3.connect(file) as database:
        database.executescript((release / "history.sql").read_text())
        ((last,),) = database.execute("SELECT max(at) FROM snapshots")
    history = History(file, pytest.fail)
    assert history.moment(last) is not None
    history.record(replace(healthy(), wall_time=last + 100))
    history.close()
    assert history.trouble == ""


def test_changing_plan_fields_requires_a_new_format_number() -> None:
    """Change both together, so that an older etcdtui reports a file as newer instead of damaged."""
    unstored = {"is_ad_hoc", "assurances"}
    assert unstored.isdisjoint(Plan("1", "stop", "stop n1", "prod", None, ()).to_json())
    names = {
        kind: " ".join(field.name for field in dataclass_fields(kind) if field.name not in unstored)
        for kind in (StoredPlan, StepState, Plan, Step)
    }
    assert store.FORMAT == 6
    assert names == {
        StoredPlan: "plan states profile provider owner who saved before outcome message began_at final "
        "responding",
        StepState: "mark result time notes",
        Plan: "id action title cluster_name cluster_id steps member_ids dangerous founds origin "
        "undoes undone_before members clusters target options notes closing subject mode "
        "is_mid_rebuild location data_seen refusals changed_since starts_over",
        Step: "args title call guards verify verify_timeout undo final again commands expects",
    }
