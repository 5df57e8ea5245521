"""A key, the palette, an unchanged form and the command give the planner the same options.

The cluster is built, so this does not prove that each action can be planned.
"""

from __future__ import annotations

from dataclasses import replace
from types import SimpleNamespace

import pytest

from etcdtui.cli.parsing import action_arguments
from etcdtui.cli.parsing.action_arguments import Parser
from etcdtui.config.profiles import Snapshots
from etcdtui.ops.engine.action import Kind, Options, Request, Scope, prompts, values
from etcdtui.ops.registry import ACTIONS
from tests.model.build import snapshot, up
from tests.ui.pilot import console, until
from tests.ui.scripted import ScriptedSession, healthy

STATE = snapshot([up(1, revision=40)])
REQUEST = Request(
    STATE, SimpleNamespace(kind="endpoints"), STATE.rows[0], {}, "p1", Snapshots("/backups", keep=14)
)


@pytest.mark.parametrize("action", ACTIONS, ids=lambda action: action.id)
def test_omitted_options_mean_the_same_everywhere(action, monkeypatch):
    fields = [field for field in action.fields if not field.required and field.kind is not Kind.SECRET]
    action = replace(action, fields=tuple(replace(field, offered=None, choices=()) for field in fields))
    typed = type("Typed", (Options,), {field.name: field for field in fields})

    def resolved(given):
        return vars(typed.of(replace(REQUEST, options=values(action, given))))

    monkeypatch.setattr(action_arguments, "ACTIONS", [action])
    monkeypatch.setattr(action_arguments, "WORD_LISTS", {})
    parser = action_arguments.add_action(Parser().add_subparsers(), action, "stop")
    command = action_arguments.options(parser.parse_args(["n1"] if action.scope is Scope.NODE else []))
    form = {prompt.name: prompt.proposal for prompt in prompts(action, REQUEST)}
    assert resolved({}) == resolved(form) == resolved(command)


def test_snapshot_before_a_compaction_deletes_none():
    compact = next(action for action in ACTIONS if action.id == "compact")
    save, _ = compact.plan(replace(REQUEST, options={"snapshot": True, "keep": 1})).steps
    assert save.args["path"].startswith("/backups/") and not save.args["keep"]


@pytest.mark.long
async def test_key_and_palette_start_each_action_alike(monkeypatch):
    session = ScriptedSession(healthy())
    monkeypatch.setattr(session, "actions", lambda: ACTIONS)
    async with console(session) as (app, pilot):
        begun = []
        monkeypatch.setattr(
            app.flow, "begin", lambda action, row, given: begun.append((action.id, row.key, given or {}))
        )
        for action in (action for action in ACTIONS if action.key):
            begun.clear()
            await pilot.press(action.key)
            await until(pilot, lambda: begun)
            await pilot.press("colon", *action.id.removesuffix("-node"), "enter")
            await until(pilot, lambda: len(begun) == 2)
            assert begun == [(action.id, app.main.selected.key, {})] * 2
