"""Tests that past releases' interfaces keep working. `python -m tests.released CHECKOUT` records them."""

import json
import shutil
import sqlite3
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import fields as dataclass_fields
from dataclasses import replace
from itertools import product
from pathlib import Path

import pytest

from etcdtui.cli import main
from etcdtui.cli.output.results import print_outcome
from etcdtui.cli.parsing.arguments import Parser
from etcdtui.cli.parsing.parser import build_parser
from etcdtui.cli.target import default_keys
from etcdtui.config.load import load
from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import Member, RunState, State
from etcdtui.model.location import Location
from etcdtui.model.notes import task
from etcdtui.model.state.events import Severity
from etcdtui.model.views.tables import member_objects, printed_columns, status_objects
from etcdtui.ops.actions.members.steps import add_steps
from etcdtui.ops.engine import plan as plans
from etcdtui.ops.engine.answers import Pass, answer_json
from etcdtui.ops.engine.plan import Check, Expected, Outcome, Plan, Step, Summary, read_file
from etcdtui.ops.engine.records import store
from etcdtui.ops.engine.records.audit import AuditLog, Phase, Record, members_of
from etcdtui.ops.engine.records.store import PlanStore, StepState, StoredPlan
from etcdtui.ops.engine.resume import InterruptedPlan, finish_plan, undo_plan
from etcdtui.ops.shared.backups.snapshots import Origin
from etcdtui.providers.local.cluster_file import SpecFile
from etcdtui.runtime.monitoring.history import History
from etcdtui.suggestions import Command
from etcdtui.ui.keymap import keymap_problems
from etcdtui.ui.themes import load as load_theme
from tests.released.__main__ import fields
from tests.released.records import RELEASES, read
from tests.ui.scripted import ScriptedSession, healthy, newer

VALUES = ("3", "5s", "a:1", "x", "bash", "change-lock")
"""Every argument accepts at least one of these values."""
LINES = {"ctl": "ctl endpoint status"}
"""The full command line for commands that require a subcommand."""


@pytest.fixture(params=RELEASES, ids=lambda path: path.name)
def release(request: pytest.FixtureRequest) -> Path:
    """Return the folder with a release's recordings."""
    folder: Path = request.param
    return folder


@pytest.fixture(scope="module")
def parser() -> Parser:
    """Return the current parser for the whole command line."""
    return build_parser()


def valid(parser: Parser, command: str, places: int, flag: str = "", rest: Sequence[str] = ()) -> list[str]:
    """Return a valid command line with that flag; empty if there is none."""
    name, equals, choices = flag.partition("=")
    if (command, name) == (LINES["ctl"], "--allow-stale"):
        command = "ctl snapshot save file.db"
    values = (
        [f"{name}={value}" for value in (choices.split("|") if choices else VALUES)] if equals else [name]
    )
    for words, value in product(product(VALUES, repeat=places), values):
        argv = [*command.split(), *words, *filter(None, [value]), *rest]
        with suppress(EtcdtuiError):
            parser.parse_args(argv)
            return argv
    return []


@pytest.mark.slow
def test_released_commands_and_flags_are_still_accepted(release: Path, parser: Parser) -> None:
    commands = read(release / "commands.json")
    target = [valid(parser, "status", 0, flag)[-1] for flag in commands.pop("*").split()]
    lost = []
    for command, line in commands.items():
        words, command = line.split(), LINES.get(command, command)
        places = sum(word[0] not in "-*" and word[-1] != "?" for word in words)
        lost += [f"{command} {w}" for w in words if w[0] == "-" and not valid(parser, command, places, w)]
        if not valid(parser, command, places, rest=target if "*" in words else ()):
            lost.append(command)
    assert lost == []


def test_released_exit_codes_are_unchanged(capsys: pytest.CaptureFixture[str]) -> None:
    """If releases disagree, the latest one applies."""
    codes = {
        line: code for recording in RELEASES for line, code in read(recording / "exit_codes.json").items()
    }
    assert {line: main(line.split()) for line in codes} == codes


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


def test_released_json_fields_keep_their_types(release: Path, capsys: pytest.CaptureFixture[str]) -> None:
    snapshot = healthy()
    check = Check("quorum")
    step = Step("wait", {}, "", "", (check,), check, expects=Expected(members=(1,)))
    step = replace(step, undo=step)
    plan = Plan("1", "stop-node", "", "c", 1, (step,), ("so",), (1,), members=(1,), clusters=(1,))
    plan = replace(plan, notes=(replace(task("so", Command("start", ("n1",))), lines=("a",)),))
    plan = replace(plan, location=Location((("directory", "a"),), (("local", "b"),)))
    verdicts, summary = (
        [answer_json(Pass("", check=check))],
        Summary("", "", ("a",), (task("b"),), (task("c"),)).to_json(),
    )
    print_outcome("planned", "", plan=plan, verdicts=verdicts, refused=False, file="f", summary=summary)
    outcome = fields(json.loads(capsys.readouterr().out))
    members = members_of(snapshot)
    record = Record(Phase.END, "p", "ssh", "c", 1, "1", "stop-node", 1, outcome="done", duration=0.1,
                    members_before=members, members_after=members)  # fmt: skip
    today = {
        "status": fields(status_objects(snapshot)),
        "members": fields(member_objects(snapshot)),
        "health": fields(ScriptedSession(snapshot).check_health().objects()),
        "audit": fields([record.to_json()]),
    }
    wrong = []
    for name, kinds in outputs(release).items():
        types, last = today.get(name, outcome), outputs(RELEASES[-1])[name]
        for path, kind in kinds.items():
            # If releases disagree, the latest one applies.
            wanted = last.get(path) or kind
            if path not in types or (wanted and types[path] not in ("", wanted)):
                wrong.append(f"{name} {path}: {wanted or 'null'}, now {types.get(path, 'gone')}")
    assert wrong == []


def outputs(release: Path) -> dict[str, dict[str, str]]:
    """Return the types of all values that a release printed as JSON."""
    lines = (release / "audit.jsonl").read_text().splitlines()
    return {**read(release / "json.json"), "audit": fields([json.loads(line) for line in lines])}


def test_status_table_keeps_its_column_order(release: Path) -> None:
    """Scripts select columns by position."""
    today = [f"[].{column.key}" for column in printed_columns(newer())]
    released = [path for path in read(release / "json.json")["status"] if path in today]
    assert len(released) > 15
    # The recorded order is that of the JSON output. The table prints this newer column last.
    released.sort(key=lambda path: path == "[].percentage_of_quota")
    assert today[: len(released)] == released


def test_released_enum_values_still_exist(release: Path) -> None:
    """Scripts compare against these values in JSON output."""
    today = {"State": State, "RunState": RunState, "Severity": Severity, "Outcome": Outcome}
    for name, words in read(release / "words.json").items():
        assert set(words) <= set(today[name]), name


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
    new = add_steps(old.node, old.args["peer_urls"], learner=True)[-1]
    assert new.verify.args.items() >= old.verify.args.items()


def test_released_interrupted_plans_can_be_resumed_and_undone(release: Path, tmp_path: Path) -> None:
    """The recorded plan was adding a member."""
    data = read(release / "interrupted.json")
    (tmp_path / f"{data['plan']['id']}.json").write_text(json.dumps(data))
    kept = PlanStore(tmp_path)
    (entry,) = kept.entries()
    assert kept.problems == []
    added = next(step.args for step in entry.plan.steps if step.verb == "member.add")
    joining = Member(added["member"], "", tuple(added["peer_urls"]), (), is_learner=True)
    snapshot = replace(healthy(), members=(*healthy().members, joining))
    plan = finish_plan(InterruptedPlan(entry, ""), snapshot, "again")
    # The recording ends while the node is prepared, or just after that.
    is_prepared = data["states"][2]["mark"] == "done"
    expected = ["node.start", "wait"] if is_prepared else ["node.prepare", "node.start"]
    assert [step.verb for step in plan.steps][:2] == expected
    undo = undo_plan(InterruptedPlan(entry, ""), snapshot, "back")
    assert ("member.remove", joining.id) in [(step.verb, step.args.get("member")) for step in undo.steps]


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
    assert (plans.FORMAT, store.FORMAT) == (5, 5)
    assert names == {
        StoredPlan: "plan states profile provider owner who saved before outcome message began_at final "
        "responding",
        StepState: "mark result time notes",
        Plan: "id action title cluster_name cluster_id steps consequences member_ids dangerous founds origin "
        "undoes undone_before members place clusters target options notes closing subject mode "
        "is_mid_rebuild stored_at location data_seen refusals changed_since starts_over",
        Step: "verb args title call guards verify verify_timeout undo final again commands expects",
    }
