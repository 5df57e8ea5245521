"""Findings in the console: details behind Enter, checks that did not run, and the options of a remedy."""

from dataclasses import replace

import pytest

from etcdtui.model.clues.clue import Clue, ClueKind
from etcdtui.model.findings import findings as polled_findings
from etcdtui.model.findings.base import critical, not_checked, run, warning
from etcdtui.model.health import EndpointHealth, HealthReport, Remedy
from etcdtui.suggestions import Command
from tests.ui.pilot import console, screen_text, shows, until
from tests.ui.scripted import IDS, NOW, ScriptedSession, healthy, quorum_lost


async def test_health_check_shows_details_and_passes_the_options_of_a_remedy():
    session = ScriptedSession(healthy())
    remedy = Remedy("restart-node", f"{IDS[2]:x}", (("pause", "5s"),))
    findings = (
        warning("known issues", "etcd 3.5.1 has 2 known issues", details=["first issue", "second issue"]),
        warning("members", "n3 needs a restart", remedy),
        not_checked("performance", "no metrics from n1"),
    )
    session.report = HealthReport((), findings, NOW)
    async with console(session) as (app, pilot):
        await pilot.press("c")
        await shows(app, pilot, "2 known issues", "? not checked  performance: no metrics from n1")
        assert "first issue" not in screen_text(app)
        await pilot.press("j", "enter")
        await shows(app, pilot, "- first issue", "- second issue")
        await pilot.press("r")
        await until(pilot, lambda: bool(session.prepared))
    assert (session.prepared, session.options) == ([("restart-node", IDS[2])], [{"pause": "5s"}])


def reporting(*findings, **fields) -> ScriptedSession:
    session = ScriptedSession(healthy())
    session.report = replace(HealthReport((), findings, NOW), **fields)
    return session


def stopped(check: str, number: int):
    return warning(check, f"n{number} is down", Remedy("start-node", f"{IDS[number - 1]:x}"))


@pytest.mark.slow
@pytest.mark.parametrize("key", ["f", "s"])
async def test_keys_copy_and_review_the_fix_of_the_selected_finding(key):
    session = reporting(stopped("first", 2), stopped("second", 3))
    async with console(session) as (app, pilot):
        await pilot.press("c")
        await shows(app, pilot, "▸ ▲ warning   first", "Start n2 (s)", "f: fix · y: copy")

        await pilot.press("j", "y")
        await shows(app, pilot, "Start n3 (s)", "Copied")
        assert app.clipboard == f"etcdtui start n3 {session.target}".strip()

        await pilot.press(key)
        await until(pilot, lambda: session.prepared)
    assert session.prepared == [("start-node", IDS[2])]


async def test_unavailable_fix_is_not_offered():
    session = reporting(critical("alarms", "NOSPACE on n1", Remedy("free-space")))
    async with console(session) as (app, pilot):
        await pilot.press("c")
        text = await shows(app, pilot, "NOSPACE on n1")
        assert "Free space" not in text and "f: fix" not in text


async def test_manual_fix_starts_nothing_and_its_commands_can_be_copied():
    steps = ("run `mount /data`", run("then run", Command.action("start", "n3")))
    session = reporting(critical("mounts", "n3 has no disk", manual=steps))
    async with console(session) as (app, pilot):
        await pilot.press("c")
        await shows(app, pilot, "manual    run `mount /data`")
        await pilot.press("f")
        await shows(app, pilot, "No action can fix this")

        await pilot.press("y")
        await shows(app, pilot, "1  mount /data", "2  etcdtui start n3")
        await pilot.press("y")
        await until(pilot, lambda: app.clipboard == "mount /data")
    assert not session.prepared


async def test_enter_opens_proof_and_evidence_and_escape_returns_to_the_finding():
    proven = replace(stopped("second", 3), proof="the unit is masked")
    clue = Clue(ClueKind.LOG, ("n3",), "[b]last words", is_minor=True)
    async with console(reporting(stopped("first", 2), proven, clues=(clue,))) as (app, pilot):
        await pilot.press("c")
        assert "last words" not in await shows(app, pilot, "1 observation")

        await pilot.press("j", "enter")
        await shows(app, pilot, "confirmed the unit is masked", "[b]last words", "Esc: back")
        await pilot.press("escape")
        await shows(app, pilot, "▸ ▲ warning   second")


async def test_outage_comes_before_the_endpoints_and_its_consequences_are_behind_enter():
    session = ScriptedSession(quorum_lost())
    endpoint = EndpointHealth("http://127.0.0.1:1", "n1", False)
    session.report = HealthReport((endpoint,), polled_findings(quorum_lost()), NOW)
    async with console(session, (80, 30)) as (app, pilot):
        await pilot.press("c")
        text = await shows(app, pilot, "last run", "Writes and consistent reads fail", "Missing: n1, n2")
        assert text.index("▸ ✖ critical  quorum") < text.index("✖ unhealthy")
        assert "n3 reports" not in text

        await pilot.press("enter")
        await shows(app, pilot, "therefore - no leader", "- n3 reports: etcdserver: no leader")


async def test_small_screen_has_the_endpoints_behind_enter_and_no_alarm_with_a_quorum():
    endpoints = (EndpointHealth("host1:2379", "n1", True), EndpointHealth("host2:2379", "n2", False))
    async with console(reporting(stopped("first", 2), endpoints=endpoints)) as (app, pilot):
        await pilot.press("c")
        assert "host2:2379" not in await shows(app, pilot, " Degraded ", "1 of 2 endpoints healthy")
        await pilot.press("j", "enter")
        await shows(app, pilot, "host2:2379", "✖ unhealthy")


async def test_endpoints_below_the_last_finding_can_be_scrolled_into_view():
    endpoints = tuple(EndpointHealth(f"host{n}:2379", f"n{n}", True) for n in range(30))
    async with console(reporting(stopped("first", 2), endpoints=endpoints), (80, 30)) as (app, pilot):
        await pilot.press("c")
        await shows(app, pilot, "last run", "more lines")
        await pilot.press("G")
        await shows(app, pilot, "host29:2379")
        await pilot.press("g")
        await shows(app, pilot, "The cluster serves", "▸ ▲ warning")


async def test_colon_opens_the_prompt_even_if_the_fix_has_no_key():
    session = reporting(stopped("members", 2))
    async with console(session) as (app, pilot):
        del app.bound["start-node"]
        await pilot.press("c")
        await shows(app, pilot, "Start n2 (:start-node)")

        await pilot.press("colon")
        await shows(app, pilot, "Enter: run", "Next: start-node")
        assert not session.prepared

        await pilot.press("enter")
        await until(pilot, lambda: session.prepared)
    assert session.prepared == [("start-node", IDS[1])]


async def test_cursor_stays_on_the_most_urgent_finding_while_results_arrive():
    session = reporting(stopped("first", 2), critical("mounts", "n2 has no disk"))
    session.health_gate.clear()
    async with console(session) as (app, pilot):
        await pilot.press("c")
        await shows(app, pilot, "still running")
        app.screen.show_early_findings((stopped("first", 2),))
        await shows(app, pilot, "▸ ▲ warning   first")

        session.health_gate.set()
        await shows(app, pilot, "▸ ✖ critical  mounts")


async def test_filter_takes_the_keys_of_fixes_as_text():
    session = reporting(stopped("other", 2), stopped("fsync", 3))
    async with console(session) as (app, pilot):
        await pilot.press("c")
        await shows(app, pilot, "last run")

        await pilot.press("slash", *"fsync")
        assert "n2 is down" not in await shows(app, pilot, "▸ ▲ warning   fsync")
        await pilot.press("z", "enter", "j", "enter")
        await shows(app, pilot, "n2 is down", "n3 is down")
    assert not session.prepared
