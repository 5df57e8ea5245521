"""The panels of a plan show a node under its member's name."""

import threading

from etcdtui.errors import UsageError
from etcdtui.model.notes import effect
from etcdtui.ops.engine.plan import Outcome, Plan, Result, Step, Summary
from etcdtui.ui.screens.action import InterruptedScreen, ProgressPanel, Review
from tests.ops.stored_args import step_args
from tests.ui.pilot import console, feed, shows
from tests.ui.scripted import ScriptedSession, healthy, interrupted, on_other_hosts

STEP = Step(step_args("node.stop", node="n3"), "stop n3", "docker stop n3", commands=("docker wait n3",))
PLAN = Plan("p", "test", "remove n3", "demo", None, (STEP,), notes=(effect("edit", lines=("+ name: n3",)),))


async def test_review_quotes_commands_and_files_as_they_are():
    async with console(ScriptedSession(on_other_hosts())) as (app, pilot):
        app.push_screen(Review(PLAN, []))
        await shows(app, pilot, "remove etcd3?", "docker stop n3", "y: run")
        await pilot.press("d")
        await shows(app, pilot, "+ name: n3", "1. stop etcd3", "docker stop n3", "docker wait n3")


async def test_result_still_names_a_removed_member():
    session = ScriptedSession(on_other_hosts())
    async with console(session) as (app, pilot):
        await app.push_screen(panel := ProgressPanel(PLAN, threading.Event()))
        await shows(app, pilot, "remove etcd3: running", "▶ stop etcd3")

        await feed(pilot, session, healthy(2))
        panel.finish(Result(PLAN, Outcome.DONE, "", 1, summary=Summary("Removed n3.")))
        await shows(app, pilot, "remove etcd3: Done", "Removed etcd3.")


async def test_refusal_and_interrupted_plan_name_the_member():
    session = ScriptedSession(on_other_hosts(), refuse=UsageError("n1 has no data"))
    async with console(session) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "etcd1 has no data")

        app.push_screen(InterruptedScreen([interrupted("p", "restart n2", "its console ended")]))
        await shows(app, pilot, "restart etcd2", "start etcd2", "stop etcd2")
