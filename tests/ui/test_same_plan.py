"""A key, the palette and the command give the same plan.

The plans are compared on a local cluster. For the actions that it lacks, only the options are compared.
"""

import json
import re
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest
from textual.widgets import Input

from etcdtui.cli.parsing import action_arguments
from etcdtui.cli.parsing.action_arguments import Parser
from etcdtui.config.load import load
from etcdtui.config.profiles import Snapshots, UiSettings
from etcdtui.errors import EtcdtuiError
from etcdtui.ops.engine.action import Kind, Options, Request, Scope, prompts, values
from etcdtui.ops.registry import ACTIONS
from etcdtui.ops.shared.backups.snapshots import origin_of
from etcdtui.providers.factory import open_provider
from etcdtui.runtime.session import Session
from etcdtui.ui.app import EtcdtuiApp
from etcdtui.ui.screens.action import Form
from tests.chaos.stage import staged
from tests.cli.command import environment
from tests.model.build import snapshot, up
from tests.ops.actions.nodes.planning import Bare
from tests.support.tools import CURRENT, release
from tests.ui.pilot import escape_until, until

STATE = snapshot([up(1, revision=40)])
REQUEST = Request(STATE, Bare(), STATE.rows[0], {}, "p1", Snapshots("/backups", keep=14))


@pytest.mark.parametrize("action", ACTIONS, ids=lambda action: action.id)
def test_omitted_options_mean_the_same_everywhere(action, monkeypatch):
    fields = [field for field in action.fields if not field.required and field.kind is not Kind.SECRET]
    action = replace(
        action, word_list=None, fields=tuple(replace(field, offered=None, choices=()) for field in fields)
    )
    typed = type("Typed", (Options,), {field.name: field for field in fields})

    def resolved(given):
        return vars(typed.of(replace(REQUEST, options=values(action, given))))

    monkeypatch.setattr(action_arguments, "ACTIONS", [action])
    parser = action_arguments.add_action(Parser().add_subparsers(), action, "stop")
    command = action_arguments.options(parser.parse_args(["n1"] if action.scope is Scope.NODE else []))
    form = {prompt.name: prompt.proposal for prompt in prompts(action, REQUEST)}
    assert resolved({}) == resolved(form) == resolved(command)


def test_snapshot_before_a_compaction_deletes_none():
    compact = next(action for action in ACTIONS if action.id == "compact")
    save, _ = compact.plan(replace(REQUEST, options={"snapshot": True, "keep": 1})).steps
    assert save.args.path.startswith("/backups/") and not save.args.keep


@pytest.fixture
def stage(tmp_path):
    """A cluster whose profile sets defaults, and which has one snapshot."""
    with staged(tmp_path, 3, CURRENT, ("--election-timeout=5000",)) as stage:
        stage.etcdctl("put", "old/key", "1")
        snapshots = {"to": str(tmp_path / "backups"), "keep": 14}
        profile = {"kind": "local", "directory": str(stage.cli.demo), "timeout": 30, "snapshots": snapshots}
        stage.notes["config"] = stage.cli.config(json.dumps({"profiles": {"prod": profile}}))

        assert stage.cli.here("snapshot", "save", "prod").returncode == 0
        (stage.notes["snapshot"],) = (tmp_path / "backups").glob("*.db")
        (tmp_path / "password").write_text("s3cret")
        yield stage


@pytest.fixture
def planned(monkeypatch):
    """Collects each plan that a session prepares, or the reason for its refusal."""
    results = []
    prepare = Session.prepare

    def spy(*args, **options):
        try:
            results.append(prepare(*args, **options))
        except EtcdtuiError as error:
            results.append(error)
            raise
        return results[-1]

    monkeypatch.setattr(Session, "prepare", spy)
    return results


def essence(result):
    """Leave out the parts that differ in any two plans: IDs, new ports, and new file names."""
    if isinstance(result, EtcdtuiError):
        # The console words a suggested command in its own way.
        return type(result), re.sub("`.*?`", "COMMAND", result.message)

    steps = repr(result.steps).replace(result.id, "ID")
    steps = re.sub(r"127\.0\.0\.1:\d+|\d{8}T\d{6}Z[\w-]*", "NEW", steps)
    if result.founds:
        steps = re.sub(r"\b[0-9a-f]{12,20}\b", "ID", steps)
    return result.title, result.target, steps


def required_values(stage):
    return {
        "password": "s3cret",
        "again": "s3cret",
        "peer_urls": "http://127.0.0.1:1",
        "addresses": "n1=localhost",
        "voters": "2",
        "settings": "max-wals=6",
        "names": "heartbeat-interval",
        "version": release("3.7"),
        "prefix": "old/",
        "snapshot": str(stage.notes["snapshot"]),
    }


def command_of(action, node, stage):
    words = action.command.split()
    if action.scope is Scope.NODE:
        words.append(node)

    required = [field for field in action.fields if field.required]
    words += [required_values(stage)[field.name] for field in required if field.kind is not Kind.SECRET]
    words += ["prod", "--dry-run"]
    if any(field.kind is Kind.SECRET for field in required):
        words.append(f"--password-file={stage.cli.root / 'password'}")
    return words


async def plan_in_console(pilot, keys, action, stage, planned):
    """Press the keys, fill in only the required fields, and leave the review."""
    app = pilot.app
    planned.clear()
    await pilot.press(*keys)

    if any(field.required for field in action.fields):
        await until(pilot, lambda: isinstance(app.screen, Form) and app.screen.query(Input))
        asked = app.session.prompts(action.id, app.main.selected, None)
        for prompt, field in zip(asked, app.screen.query(Input), strict=True):
            if prompt.required:
                field.value = required_values(stage)[prompt.name]
        await field.action_submit()

    await until(pilot, lambda: planned and not app.flow.preparing)
    await escape_until(pilot, lambda: app.screen is app.main and not app.flow.busy)
    return planned[0]


@pytest.mark.timeout(600)
@pytest.mark.parametrize(
    "only",
    [
        pytest.param(("snapshot-save", "defrag-member"), id="some", marks=pytest.mark.slow),
        pytest.param((), id="all", marks=pytest.mark.long),
    ],
)
async def test_key_palette_and_command_give_the_same_plan(only, stage, planned):
    profile = load(stage.notes["config"]).profiles["prod"]
    session = Session.of(open_provider(profile), profile, UiSettings(timeout=30))
    app = EtcdtuiApp(session)

    with closing(session), environment(stage.cli.environ()):
        async with app.run_test() as pilot:
            await until(pilot, lambda: len(app.main.state.answers) == 3 and app.main.selected)
            for action in session.actions():
                if only and action.id not in only:
                    continue

                typed = ("colon", *action.id.removesuffix("-node"), "enter")
                plan = await plan_in_console(pilot, typed, action, stage, planned)
                if action.key:
                    by_key = await plan_in_console(pilot, [action.key], action, stage, planned)
                    assert essence(by_key) == essence(plan)

                if action.id == "snapshot-save":
                    assert_saves_like_the_command(plan, stage.notes["snapshot"])
                    continue

                planned.clear()
                done = stage.cli.here(*command_of(action, app.main.selected.name, stage))
                assert planned, done.stderr
                assert essence(planned[0]) == essence(plan)


def assert_saves_like_the_command(plan, file):
    """`snapshot save` has no plan, so compare with the file that it wrote."""
    (step,) = plan.steps
    link = origin_of(file).link
    assert Path(step.args.path).parent == file.parent
    assert (step.args.keep, step.args.days) == (link.keep, link.days) == (14, 0)
