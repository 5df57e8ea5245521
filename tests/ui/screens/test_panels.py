"""Review, progress, health check, help, palette, details and the audit log."""

import threading
from dataclasses import replace
from typing import Any
from unittest.mock import Mock

import pytest

from etcdtui.config.profiles import UiSettings
from etcdtui.errors import EtcdtuiError, GuardRefused
from etcdtui.model.cluster import Alarm
from etcdtui.model.health import EndpointHealth, Finding, HealthReport
from etcdtui.model.notes import Topic, effect, task
from etcdtui.model.state.events import Severity
from etcdtui.ops.arguments.cluster import Wait
from etcdtui.ops.engine.answers import Lift
from etcdtui.ops.engine.cancelling import End
from etcdtui.ops.engine.drafts import report_draft
from etcdtui.ops.engine.plan import Outcome, Plan, Step, Summary
from etcdtui.ops.engine.running.progress import Progress, StepPhase
from etcdtui.providers.progress import report_progress
from etcdtui.suggestions import Command
from etcdtui.ui.screens.action import ProgressPanel, QuitPanel, Review
from etcdtui.ui.screens.details import details
from etcdtui.ui.screens.health import HealthScreen
from etcdtui.ui.screens.main import MainScreen
from tests.support.timeouts import scaled_timeout
from tests.ui.pilot import console, feed, focused, screen_text, shows, until
from tests.ui.scripted import (
    ACTIONS,
    IDS,
    NOW,
    ScriptedSession,
    healthy,
    leader_killed,
    verdict,
)

NO = verdict(False, "stopping n1 would leave 1 of 3 voters healthy, quorum is 2", True)


def on_main(app: Any) -> bool:
    return isinstance(app.screen, MainScreen)


@pytest.mark.slow
async def test_action_is_reviewed_run_and_reported() -> None:
    session = ScriptedSession(healthy())
    async with console(session, (80, 30)) as (app, pilot):
        await pilot.press("j", "x")
        text = await shows(app, pilot, "Stop n2?", "Cancel", "Run")
        assert session.prepared == [("stop-node", IDS[1])]
        assert "an election follows" in text and "safety check" not in text
        await focused(app, pilot, "cancel")
        await pilot.press("d")
        await shows(app, pilot, "kill -TERM 4711", "✔ 1 safety check passed")
        assert session.executed == []
        await pilot.press("y")
        await shows(app, pilot, "Done", "so it ended")
        assert session.executed == [("stop-node", None)]
        await pilot.press("escape")
        await until(pilot, lambda: on_main(app))
        await shows(app, pilot, "Stop n2: done")


@pytest.mark.slow
async def test_result_message_does_not_capture_keys() -> None:
    session = ScriptedSession(healthy())
    async with console(session, (80, 30)) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "y: run")
        await pilot.press("y")
        await shows(app, pilot, "Stop n1: Done", "so it ended")
        assert on_main(app)
        await pilot.press("j", "x")
        # Esc must close the review, not the result message. Otherwise the next key could run the plan.
        text = await shows(app, pilot, "Stop n2?", "y: run", "Esc: cancel")
        assert "so it ended" not in text and "quorum holds:" not in text
        await pilot.press("d")
        await shows(app, pilot, "✔ 1 safety check passed", "quorum holds: 2 of 3 voters remain")
        await pilot.press("escape")
        await until(pilot, lambda: on_main(app))


@pytest.mark.slow
@pytest.mark.parametrize(("count", "is_toast"), [(3, True), (4, False)])
async def test_summary_stays_in_the_panel_if_it_is_too_long_for_a_toast(monkeypatch, count, is_toast) -> None:
    session, sizes = ScriptedSession(healthy()), tuple(f"[b]n{n}: 24 MB -> 10 MB" for n in range(count))
    execute, summary = (
        session.execute,
        Summary("Changed.", "1 voter.", sizes, (), (task("grow", Command("scale", ("3",))),)),
    )
    monkeypatch.setattr(session, "execute", lambda *a, **k: replace(execute(*a, **k), summary=summary))
    async with console(session) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "y: run")
        await pilot.press("y")
        step = "`:scale 3`" if is_toast else "press 1 (later: `:scale 3`)"
        text = await shows(app, pilot, "Done", "Changed. 1 voter.", f"Next: grow: {step}", *sizes)
        assert "so it ended" not in text and on_main(app) == is_toast


@pytest.mark.slow
@pytest.mark.parametrize("keys", [["escape"], ["enter"]])
async def test_review_defaults_to_cancel(keys: list[str]) -> None:
    session = ScriptedSession(healthy())
    async with console(session) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "Stop n1?")
        await focused(app, pilot, "cancel")
        await pilot.press(*keys)
        await until(pilot, lambda: on_main(app))
        assert session.executed == []
        if keys == ["enter"]:
            await shows(app, pilot, "Cancelled: the plan was not started")
        await pilot.press("x")
        await shows(app, pilot, "Stop n1?")


@pytest.mark.slow
async def test_override_requires_typing_the_cluster_name() -> None:
    session = ScriptedSession(healthy(), verdict=(NO,))
    async with console(session) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "✖ refused", "quorum is 2", "type the cluster name (demo)")
        await focused(app, pilot, "override")
        await pilot.press("y", "enter")
        await pilot.press("backspace", *"dem", "enter")
        assert isinstance(app.screen, Review) and session.executed == []
        await pilot.press("o", "enter")
        await shows(app, pilot, "Enter: override and run")
        assert session.executed == []
        await pilot.press("enter")
        await until(pilot, lambda: session.executed)
        assert session.executed == [("stop-node", NO.check)]


@pytest.mark.slow
async def test_typed_name_does_not_cover_a_refusal_that_appears_later() -> None:
    async with console(ScriptedSession(healthy(), verdict=(NO,))) as (app, pilot):
        await pilot.press("x")
        await focused(app, pilot, "override")
        await until(pilot, lambda: app.screen.ready)
        await pilot.press(*"demo", "enter")
        await shows(app, pilot, "Enter: override and run")

        app.screen.show_verdicts((replace(NO, check="owner-paused"),))
        assert not app.screen.allowed


@pytest.mark.slow
async def test_data_loss_has_its_own_question() -> None:
    refusal = replace(verdict(False, "n1 has the only copy"), lift=Lift.DATA_LOSS)
    session = ScriptedSession(healthy(), verdict=(refusal, NO))
    async with console(session) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "Give up the only copy", 'type "lose data of demo"')
        await focused(app, pilot, "override")
        await pilot.press(*"demo", "enter", "enter")
        assert isinstance(app.screen, Review) and session.executed == []
        await pilot.press(*["backspace"] * 4, *"lose data of demo", "enter")
        await shows(app, pilot, "Enter: lose data and run")
        await pilot.press("enter")
        await until(pilot, lambda: session.executed)
        assert session.executed == [("stop-node", "data loss")]


async def test_review_without_override_can_only_be_closed() -> None:
    session = ScriptedSession(healthy(), verdict=(verdict(False, "another change is in flight"),))
    async with console(session) as (app, pilot):
        await pilot.press("x")
        text = await shows(app, pilot, "another change is in flight", "cannot be overridden")
        assert "Run" not in text
        await pilot.press("y")
        assert isinstance(app.screen, Review)
        await pilot.press("escape")
        await until(pilot, lambda: on_main(app))
        assert session.executed == []


@pytest.mark.slow
async def test_open_review_updates_when_the_cluster_changes() -> None:
    session = ScriptedSession(healthy())
    async with console(session) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "y: run")
        session.verdict = (NO,)
        await feed(pilot, session, leader_killed())
        await shows(app, pilot, "✖ refused")
        await pilot.press("y")
        assert session.executed == []


@pytest.mark.parametrize("is_cancelled", [False, True])
async def test_draft_is_shown_at_once_but_cannot_be_approved(monkeypatch, is_cancelled) -> None:
    session = ScriptedSession(healthy())
    checked = threading.Event()
    prepare = session.prepare

    def prepare_slowly(*args):
        plan = prepare(*args)
        report_draft(replace(plan, notes=(*plan.notes, effect("nothing is lost", topic=Topic.LOSS))))
        report_progress("reading the data of [red]n2")
        checked.wait(scaled_timeout(60))
        return plan

    monkeypatch.setattr(session, "prepare", prepare_slowly)
    async with console(session) as (app, pilot):
        await pilot.press("x")
        text = await shows(app, pilot, "Preparing: Stop n1", "2 of 3 voters remain", "the data of [red]n2")
        assert "nothing is lost" not in text

        await pilot.press("escape" if is_cancelled else "y")
        checked.set()
        await until(pilot, lambda: is_cancelled or isinstance(app.screen, Review))
        await until(pilot, lambda: not app.main.query("Preview"))
        assert on_main(app) == is_cancelled
        assert session.executed == []


async def test_planning_error_is_shown_as_a_notice() -> None:
    session = ScriptedSession(healthy(), refuse=GuardRefused("n1 [red]runs[/] already"))
    async with console(session) as (app, pilot):
        await pilot.press("s")
        await shows(app, pilot, "n1 [red]runs[/] already")
        assert on_main(app)
        session.refuse = None
        await pilot.press("s")
        await until(pilot, lambda: isinstance(app.screen, Review))


async def test_manual_procedure_stays_in_a_panel() -> None:
    refusal = GuardRefused("k3s manages this etcd")
    refusal.steps = ("1. On [red]n1[/]: stop the server.", "     systemctl stop k3s")
    async with console(ScriptedSession(healthy(), refuse=refusal)) as (app, pilot):
        await pilot.press("s")
        await shows(app, pilot, "1. On [red]n1[/]: stop the server.")
        assert not on_main(app)


async def test_running_plan_shows_its_step_and_can_be_cancelled() -> None:
    session = ScriptedSession(healthy())
    session.run_gate.clear()
    async with console(session) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "Stop n1?")
        await pilot.press("y")
        await shows(app, pilot, "▶ stop etcd on n1", "running")
        await pilot.press("escape")
        assert isinstance(app.screen, ProgressPanel)
        await feed(pilot, session, leader_killed())
        await shows(app, pilot, "Failure tolerance: 0")
        await pilot.press("c")
        await shows(app, pilot, "Cancelling after this step")
        session.run_gate.set()
        await shows(app, pilot, "Cancelled")


async def test_cancel_shows_the_remaining_steps_and_the_reason() -> None:
    async with console(ScriptedSession(healthy())) as (app, pilot):
        steps = tuple(Step(Wait(), f"step {number}", "") for number in range(3))
        panel = ProgressPanel(Plan("p", "restart", "Restart n2", "demo", 1, steps), threading.Event())
        app.push_screen(panel)
        await shows(app, pilot, "c: cancel after this step")
        panel.advance(0, "stopping", End(2, "n2"))
        await pilot.press("c")
        await shows(app, pilot, "Cancelling after step 2 of 3, as n2 would stay stopped")
        app.push_screen(QuitPanel(panel.plan, panel.end))
        await shows(app, pilot, "If you quit now, n2 stays stopped", "runs again after step 2 of 3")


async def test_cancelled_rebuild_shows_its_way_back() -> None:
    async with console(ScriptedSession(healthy())) as (app, pilot):
        plan = Plan("p", "restore", "Restore", "demo", 1, (Step(Wait(), "stop n2", ""),))
        panel = ProgressPanel(plan, threading.Event())
        app.push_screen(panel)
        await shows(app, pilot, "stop n2")
        panel.advance(0, "", End(1, "n2", goes_back=True))
        await shows(app, pilot, "c: cancel and go back")
        await pilot.press("c")
        await shows(app, pilot, "Going back after this step; the old data is kept")

        undo = replace(plan, id="u", title="undo: Restore", steps=(Step(Wait(), "start n2", ""),))
        panel.follow(Progress(0, 1, StepPhase.RUN, "connection lost", is_notice=True, plan=undo))
        await shows(app, pilot, "undo: Restore: running", "▶ start n2", "connection lost")


async def test_remaining_tasks_stay_on_the_screen(monkeypatch) -> None:
    session = ScriptedSession(healthy())
    execute, tasks = session.execute, ("run `kubectl delete node [b]n3`",)
    notes = tuple(map(task, tasks))
    monkeypatch.setattr(
        session,
        "execute",
        lambda *a, **k: replace(execute(*a, **k), notes=notes, summary=Summary("Done.", tasks=notes)),
    )
    async with console(session) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "y: run")
        await pilot.press("y")
        await shows(app, pilot, f"Next: {tasks[0]}", "Esc: close")


@pytest.mark.slow
async def test_quit_after_step_shows_the_failure_if_the_step_fails() -> None:
    session = ScriptedSession(healthy(), outcome=Outcome.FAILED)
    session.run_gate.clear()
    async with console(session) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "y: run")
        await pilot.press("y")
        await shows(app, pilot, "c: cancel after this step")
        await pilot.press("ctrl+q")
        await shows(app, pilot, "y: quit after this step")
        session.ignores_cancel = True
        await pilot.press("y")
        session.run_gate.set()
        await shows(app, pilot, "Stop n1: Failed")


@pytest.mark.slow
@pytest.mark.parametrize("outcome", [Outcome.FAILED, Outcome.UNKNOWN, Outcome.REFUSED])
async def test_every_outcome_is_displayed_by_name(outcome: Outcome) -> None:
    session = ScriptedSession(healthy(), outcome=outcome)
    async with console(session) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "Stop n1?")
        await pilot.press("y")
        await shows(app, pilot, outcome.value.capitalize())


async def test_error_outside_a_step_fails_the_plan_and_enter_closes_it(monkeypatch) -> None:
    session = ScriptedSession(healthy())
    session.run_gate.clear()

    def execute(*_, **__):
        session.run_gate.wait(scaled_timeout(60))
        raise EtcdtuiError("the plan cannot be stored")

    monkeypatch.setattr(session, "execute", execute)
    async with console(session) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "y: run")
        await pilot.press("y")
        await shows(app, pilot, "c: cancel")
        await pilot.press("enter")
        await shows(app, pilot, "Still running")

        session.run_gate.set()
        await shows(app, pilot, "Stop n1: Failed", "the plan cannot be stored", "Esc: close")
        await pilot.press("enter")
        await until(pilot, lambda: on_main(app) and not app.busy)


async def test_health_check_keeps_the_old_result_while_it_runs_again() -> None:
    session = ScriptedSession(healthy())
    session.health_gate.clear()
    async with console(session, (80, 30)) as (app, pilot):
        await pilot.press("c")
        await shows(app, pilot, "Health check", "running")
        await pilot.press("c", "r")
        await feed(pilot, session, leader_killed())
        await shows(app, pilot, "Failure tolerance: 0")
        bad = EndpointHealth("http://127.0.0.1:1", "n1", False, 5.0, "context deadline exceeded")
        learner = EndpointHealth("http://127.0.0.1:2", "n4", None, None, "", "learner", is_learner=True)
        finding = Finding("alarms", Severity.CRITICAL, "NOSPACE on n1")
        session.report = HealthReport((bad, learner), (finding,), NOW)
        session.health_gate.set()
        await shows(app, pilot, "Unhealthy", "✖ unhealthy", "context deadline exceeded", "5.0 s")
        await shows(app, pilot, "◐ learner", "✖ critical", "NOSPACE on n1")
        session.health_gate.clear()
        session.report = None
        await pilot.press("r")
        text = await shows(app, pilot, "running")
        assert "context deadline exceeded" in text
        session.health_gate.set()
        await shows(app, pilot, "Degraded", "▲ warning", "index lag")
        assert session.health_runs == 2
        await pilot.press("escape")
        await until(pilot, lambda: on_main(app))


async def test_health_check_shows_known_findings_immediately() -> None:
    session = ScriptedSession(leader_killed())
    session.health_gate.clear()
    async with console(session, (120, 36)) as (app, pilot):
        await pilot.press("c")
        text = await shows(app, pilot, "running", "4.2 ms", "n1 is down", "waiting for its answer")
        assert text.count("waiting for its answer") == 2
        assert "passed" not in text and "still running" in text
        await pilot.press("s")
        await shows(app, pilot, "Stop n1?")
        session.health_gate.set()
        await pilot.press("escape")


@pytest.mark.parametrize("theme", ["dark", "plain"])
async def test_unhealthy_verdict_is_highlighted(theme: str) -> None:
    session = ScriptedSession(healthy())
    session.report = HealthReport((), (Finding("data", Severity.CRITICAL, "differ"),), NOW)
    async with console(session, settings=UiSettings(theme=theme)) as (app, pilot):
        await pilot.press("c")
        await shows(app, pilot, " Unhealthy ")
        parts = [part for strip in app.screen._compositor.render_strips(app.size) for part in strip]
        style = next(part.style for part in parts if "Unhealthy" in part.text)
        assert style is not None and style.bold
        if theme == "plain":
            assert style.reverse
        else:
            assert style.bgcolor is not None and style.bgcolor.name == app.theme_variables["error"].lower()


async def test_data_mismatch_marks_the_health_check_unhealthy() -> None:
    session = ScriptedSession(healthy())
    session.report = HealthReport((EndpointHealth("http://127.0.0.1:1", "n1", True, 0.01),), (), NOW)
    async with console(session) as (app, pilot):
        await pilot.press("c")
        await shows(app, pilot, " Healthy ")
        assert isinstance(app.screen, HealthScreen)
        session.diagnosis.compare_data = lambda: Finding("data", Severity.OK, "3 voters hold the same data")
        await pilot.press("h")
        await shows(app, pilot, " Healthy ", "3 voters hold the same data")

        session.diagnosis.compare_data = lambda: Finding("data", Severity.CRITICAL, "the data of n1 differs")
        # A check that is still running must not replace the result of the comparison.
        session.health_gate.clear()
        await pilot.press("c", "h")
        await shows(app, pilot, "still running")
        session.health_gate.set()
        assert "same data" not in await shows(app, pilot, " Unhealthy ", "the data of n1 differs")


async def test_remedy_key_targets_the_member_of_the_finding() -> None:
    session = ScriptedSession(healthy())
    finding = Finding("members", Severity.WARNING, "n3 is down", "start-node", healthy().rows[2].key)
    session.report = HealthReport((), (finding,), NOW)
    async with console(session) as (app, pilot):
        await pilot.press("c")
        await shows(app, pilot, "n3 is down", "fix       Start n3 (s)")
        await pilot.press("x", "s")
        await shows(app, pilot, " n3?")
        assert session.prepared == [("start-node", IDS[2])]


def test_details_show_space_usage_and_alarms() -> None:
    shot = healthy()
    row = shot.rows[0]
    pairs = dict(details(replace(shot, alarms=(Alarm(row.member_id or 0, "NOSPACE"),)), row))
    assert "in use" in pairs["database"] and "% free" in pairs["database"]
    assert pairs["alarms"] == "NOSPACE"


@pytest.mark.slow
async def test_help_shows_remapped_keys() -> None:
    session = ScriptedSession(healthy())
    settings = UiSettings(keymap={"health": "f5", "action.stop-node": "f9"})
    async with console(session, (80, 70), settings=settings) as (app, pilot):
        text = screen_text(app)
        assert "f5 health" in text and "f9 stop" in text
        await pilot.press("question_mark")
        text = await shows(app, pilot, "Keys", "first row")
        for action in ACTIONS:
            assert action.title in text
        assert "f9" in text and "f5" in text
        assert "gracefully" not in text
        await pilot.press("slash", "f", "9")
        await until(pilot, lambda: "first row" not in screen_text(app))
        assert "Stop: stop etcd on the node gracefully" in screen_text(app)
        await pilot.press("escape", "escape", "f9")
        await shows(app, pilot, "Stop n1?")


async def test_command_palette_lists_every_action() -> None:
    session = ScriptedSession(healthy())
    async with console(session) as (app, _):
        titles = " ".join(f"{c.title} ({c.key})" for c in app.commands())
        for word in ("Stop (x)", "Kill -9 (K)", "Health check (c)", "Audit log (e)", "Quit (q)"):
            assert word in titles


@pytest.mark.slow
async def test_details_update_with_the_snapshot_and_can_be_copied() -> None:
    session = ScriptedSession(healthy())
    async with console(session, (100, 50)) as (app, pilot):
        await pilot.press("enter")
        await shows(app, pilot, "raft applied index", "/var/lib/etcd/n1", "cdf818194e3a8c32")
        await feed(pilot, session, leader_killed())
        await shows(app, pilot, "exited: killed by SIGKILL")
        await pilot.press("slash", *"data dir", "enter", "y")
        await until(pilot, lambda: app.clipboard == "/var/lib/etcd/n1")
        await pilot.press("escape", "Y")
        await until(pilot, lambda: "SIGKILL" in app.clipboard and "\nname " in app.clipboard)


@pytest.mark.slow
async def test_audit_log_shows_one_line_per_change_and_details_on_enter() -> None:
    session = ScriptedSession(healthy())
    one = {"plan": "p1", "action": "stop-node", "cluster": "demo", "step": 1, "total": 1}
    session.records = [
        {**one, "time": "2026-01-01T00:00:00", "phase": "plan", "call": "stop n2", "step": 0},
        {**one, "time": "2026-01-01T00:00:01", "phase": "begin", "call": "kill -TERM 4711"},
        {**one, "time": "2026-01-01T00:00:02", "phase": "end", "outcome": "done", "result": "n2 stopped"},
        {"time": "2026-01-02T00:00:00", "plan": "p2", "action": "kill-node", "phase": "refused"},
    ]
    async with console(session, (120, 36)) as (app, pilot):
        await pilot.press("e")
        text = await shows(app, pilot, "Audit log  2", "▲ refused", "✔ done")
        assert (
            text.index("kill-node") < text.index("stop n2") and "4711" not in text.partition("Audit log")[2]
        )
        await pilot.press("slash", *"4711", "enter")
        await until(pilot, lambda: "kill-node" not in screen_text(app))
        await pilot.press("enter")
        await shows(app, pilot, "kill -TERM 4711", "done: n2 stopped")
        await pilot.press("enter")
        assert "kill -TERM" not in await shows(app, pilot, "Enter: steps")
        await pilot.press("enter")
        await shows(app, pilot, "kill -TERM 4711")
        await pilot.press("escape", "escape")
        await shows(app, pilot, "kill-node")
        await pilot.press("escape")
        await until(pilot, lambda: on_main(app))


@pytest.mark.slow
async def test_pause_and_refresh_keys() -> None:
    session = ScriptedSession(healthy())
    async with console(session) as (_, pilot):
        states = []
        for _n in range(2):
            await pilot.press("p")
            states.append(session.paused)
        assert states == [True, False]
        await pilot.press("plus")
        assert session.refresh == 0.5
        await pilot.press("minus", "minus")
        assert session.refresh == 2.0
        await pilot.press("ctrl+r")
        assert (session.poked, session.reconnected) == (1, 1)
        for _ in range(20):
            await pilot.press("minus")
        assert session.refresh == 60.0


async def test_prepare_result_appears_in_the_timeline() -> None:
    session = ScriptedSession(healthy())
    async with console(session, prepare=lambda: "3 nodes started") as (app, pilot):
        await shows(app, pilot, "3 nodes started")


async def test_prepare_error_appears_in_the_timeline_and_as_a_notice() -> None:
    prepare = Mock(side_effect=EtcdtuiError("n1 did not start"))
    async with console(ScriptedSession(healthy()), prepare=prepare) as (app, pilot):
        await shows(app, pilot, "✖ n1 did not start", "▌ n1 did not start")
