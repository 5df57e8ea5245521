"""The console survives and reports late results, errors in threads, and missing updates."""

import threading
from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial
from typing import Any
from unittest.mock import Mock

import pytest

from etcdtui.errors import UsageError
from etcdtui.model.state.events import Event, Severity
from etcdtui.model.views.column_choice import ColumnChoice
from etcdtui.ops.engine.action import Kind, Prompt
from etcdtui.ops.engine.plan import Outcome, Plan, Result
from etcdtui.ui import threads
from etcdtui.ui.app import EtcdtuiApp
from etcdtui.ui.rendering.spans import Span
from etcdtui.ui.screens import (
    action,
    adopt,
    charts,
    columns,
    commands,
    details,
    health,
    help,
    key_editor,
    main,
    prompts,
    quit,
)
from etcdtui.ui.screens.lists import audit
from etcdtui.ui.screens.lists.undelete import SecretDiff
from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.screens.plan_panel import PlanPanel
from etcdtui.ui.screens.values import ValuesScreen
from etcdtui.ui.widgets.timeline import Timeline
from tests.support.timeouts import scaled_timeout
from tests.ui.pilot import console, shows, until
from tests.ui.scripted import NOW, ScriptedSession, healthy, interrupted, verdict

PLAN = Plan("p1", "stop-node", "Stop n1", "demo", 1, ())
FOUND = (interrupted("p1", "Restart n2", "its console ended"),)


def nothing() -> None:
    """A callback that does nothing, in place of background work."""


Late = Callable[[Any], object]
LATE: dict[type[Panel[Any]], tuple[Callable[[], Panel[Any]], Late]] = {
    prompts.SecretPanel: (lambda: prompts.SecretPanel("Password"), lambda _: None),
    prompts.HostKeyPanel: (lambda: prompts.HostKeyPanel("n1", "SHA256:x"), lambda _: None),
    prompts.ChoicePanel: (lambda: prompts.ChoicePanel("Which", [("a", "b")]), lambda _: None),
    help.HelpScreen: (lambda: help.HelpScreen([]), lambda _: None),
    audit.ChangeScreen: (
        lambda: audit.ChangeScreen(audit.AuditedChange("p", [{"time": "1"}])),
        lambda _: None,
    ),
    commands.CommandScreen: (lambda: commands.CommandScreen([], {}), lambda _: None),
    columns.ColumnsScreen: (
        lambda: columns.ColumnsScreen((), (), ColumnChoice(), lambda _: None),
        lambda _: None,
    ),
    ValuesScreen: (lambda: ValuesScreen("n1", [("ID", "1")]), lambda p: p.show_pairs([])),
    details.DetailsScreen: (
        lambda: details.DetailsScreen(healthy(), healthy().rows[0]),
        lambda p: p.update_state(healthy(5)),
    ),
    health.HealthScreen: (
        lambda: health.HealthScreen(healthy()),
        lambda p: (
            p.show_endpoint(health.WAITING),
            p.show_early_findings(()),
            p.show_report(ScriptedSession(healthy()).check_health()),
            p.show_error(OSError("late")),
        ),
    ),
    adopt.AdoptPanel: (
        lambda: adopt.AdoptPanel(Mock(), ScriptedSession(healthy()), "prod", lambda _: None),
        lambda p: p._ask_again(UsageError("late")),
    ),
    action.Form: (
        lambda: action.Form("Scale", (Prompt("voters", "Voters", Kind.INT, "", True, "5"),)),
        lambda _: None,
    ),
    action.Review: (
        lambda: action.Review(PLAN, ()),
        lambda p: p.show_verdicts((verdict(False, "quorum", True),)),
    ),
    action.QuitPanel: (lambda: action.QuitPanel(PLAN), lambda _: None),
    action.ProgressPanel: (
        lambda: action.ProgressPanel(PLAN, threading.Event()),
        lambda p: (p.advance(1, "late"), p.finish(Result(PLAN, Outcome.DONE, "so it ended"))),
    ),
    action.DismissPanel: (lambda: action.DismissPanel(FOUND[0]), lambda _: None),
    action.InterruptedScreen: (lambda: action.InterruptedScreen(FOUND), lambda _: None),
    key_editor.ConflictPanel: (
        lambda: key_editor.ConflictPanel(None, None, [], can_merge=True),
        lambda _: None,
    ),
    key_editor.DiscardPanel: (key_editor.DiscardPanel, lambda _: None),
    SecretDiff: (lambda: SecretDiff("key", []), lambda _: None),
    quit.LeavePanel: (lambda: quit.LeavePanel([]), lambda _: None),
}
"""For each panel class: a factory, and a function that delivers a late result to the panel."""


def test_late_result_table_covers_every_panel_class() -> None:
    # ChartsScreen is excluded because it needs a history, which the scripted session does not have.
    panels = {*Panel.__subclasses__(), *PlanPanel.__subclasses__()} - {PlanPanel}
    assert panels - {charts.ChartsScreen} == set(LATE) - {details.DetailsScreen}


@pytest.mark.slow
async def test_late_results_for_a_closed_panel_are_ignored() -> None:
    async with console(ScriptedSession(healthy())) as (app, pilot):
        for make, arrive in LATE.values():
            panel = make()
            app.push_screen(panel)
            await until(pilot, partial(is_open, app, panel))
            panel.dismiss(None)
            await until(pilot, partial(is_gone, panel))
            arrive(panel)
            panel.heading((Span("late"),))
            panel.show([(Span("late"),)])
            panel.hint("late")
        await shows(app, pilot, "3 of 3 voters healthy")


def is_open(app: EtcdtuiApp, panel: Panel[Any]) -> bool:
    return app.screen is panel and panel.is_mounted


def is_gone(panel: Panel[Any]) -> bool:
    return not panel.is_attached


@pytest.mark.slow
@pytest.mark.parametrize("key", ["c", "e"])
async def test_closing_a_panel_before_its_result_arrives_does_not_crash(
    key: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    session, gate = ScriptedSession(healthy()), threading.Event()

    def slow(_: object) -> Iterator[dict[str, Any]]:
        gate.wait(scaled_timeout(60))
        return iter([{"time": "1"}])

    monkeypatch.setattr("tests.ui.scripted.ScriptedAudit.read", slow)
    session.health_gate = gate
    async with console(session) as (app, pilot):
        await pilot.press(key)
        await until(pilot, lambda: app.screen is not app.main)
        await pilot.press("escape")
        await until(pilot, lambda: app.screen is app.main)
        gate.set()
        await until(pilot, lambda: not [t for t in threading.enumerate() if t.name == "etcdtui-work"])
        await shows(app, pilot, "3 of 3 voters healthy")


async def test_internal_error_in_an_action_does_not_block_the_next_action(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Any
) -> None:
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    session = ScriptedSession(healthy())
    session.refuse = KeyError("s3cret")  # type: ignore[assignment]
    async with console(session, (120, 36)) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "internal error: KeyError")
        session.refuse = None
        await pilot.press("x")
        await shows(app, pilot, "Stop n1?")
    assert len(list(tmp_path.rglob("crash-*.log"))) == 1


async def test_thread_crash_is_reported_once(monkeypatch: pytest.MonkeyPatch, tmp_path: Any) -> None:
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))

    def die() -> None:
        raise LookupError

    session = ScriptedSession(healthy())
    async with console(session, (120, 36)) as (app, pilot):
        for _ in range(2):
            thread = threading.Thread(target=die, name="etcdtui-doomed")
            thread.start()
            thread.join()
        await shows(app, pilot, "thread etcdtui-doomed: internal error: LookupError")
        assert len([e for e in session.events() if "doomed" in e.text]) == 1


async def test_stale_snapshot_shows_its_age(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(main, "STALE_GRACE", 0.0)
    session = ScriptedSession(healthy(refresh=0.5))
    async with console(session) as (app, pilot):
        first = (await shows(app, pilot, "Not updated for")).splitlines()[0]
        assert "demo" in first and "Not updated" in first
        session.feed(replace(healthy(), refresh=60))
        await until(pilot, lambda: "Not updated" not in app.main._header.lines[0][-1].text)


async def test_timeline_drops_the_lines_of_discarded_events(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("etcdtui.ui.widgets.timeline.MAX_EVENTS", 20)
    async with console(ScriptedSession(healthy())) as (app, _):
        timeline = app.main.query_one(Timeline)
        for at in range(50):
            timeline.add([Event(NOW + at, "action", Severity.OK, f"{at} " + "a long event " * 20)])
        lines = list(timeline._lines)
        timeline.on_resize()
        assert lines == timeline._lines
        assert len(timeline._events) == 20
        monkeypatch.undo()
        timeline.add([Event(NOW + at, "action", Severity.OK, "short") for at in range(50, 1050)])
        assert len(timeline._lines) == 1000


async def test_result_that_arrives_while_the_console_closes_is_dropped() -> None:
    screens = []
    async with console(ScriptedSession(healthy())) as (app, pilot):
        close_screens = app._close_all

        def post_result():
            threads.post(app, lambda: screens.append(app.screen))

        async def close_all():
            await close_screens()
            post_result()

        app._close_all = close_all
        post_result()
        await until(pilot, lambda: screens)
    assert len(screens) == 1


async def test_load_ends_with_its_screen_or_its_successor_but_run_always_delivers() -> None:
    session, gate, results = ScriptedSession(healthy()), threading.Event(), []

    def slow(name: str) -> tuple[Any, ...]:
        return session.tasks, lambda: gate.wait(scaled_timeout(60)) and name, results.append, results.append

    async with console(session) as (app, pilot):
        await app.push_screen(panel := Panel("title"))
        threads.load(panel, *slow("closed"))
        threads.load(app.main, *slow("replaced"), "group")
        threads.load(app.main, *slow("latest"), "group")
        threads.run(app, *slow("plan"))
        panel.dismiss(None)
        await until(pilot, partial(is_gone, panel))
        gate.set()
        await until(pilot, lambda: "plan" in results and not app.workers)
    assert sorted(results) == ["latest", "plan"]


async def test_action_on_a_closed_session_fails_instead_of_waiting() -> None:
    session = ScriptedSession(healthy())
    async with console(session) as (app, pilot):
        session.tasks.close()
        await pilot.press("x")
        await shows(app, pilot, "the connection is closed")
        await until(pilot, lambda: not app.busy)
