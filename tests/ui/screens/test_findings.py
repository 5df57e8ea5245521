"""Findings in the console: details behind Enter, checks that did not run, and the options of a remedy."""

from __future__ import annotations

from etcdtui.model.findings.base import not_checked, warning
from etcdtui.model.health import HealthReport, Remedy
from tests.ui.pilot import console, screen_text, shows, until
from tests.ui.scripted import IDS, NOW, ScriptedSession, healthy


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
        await pilot.press("enter")
        await shows(app, pilot, "- first issue", "- second issue")
        await pilot.press("r")
        await until(pilot, lambda: bool(session.prepared))
    assert (session.prepared, session.options) == ([("restart-node", IDS[2])], [{"pause": "5s"}])
