"""The console on hosts without etcd. The search is a stand-in, and proves nothing about the detection."""

from dataclasses import replace

import pytest

from etcdtui.config.remote import SshProfile
from etcdtui.model.bootstrap.plan import HostsBootstrap
from etcdtui.model.cluster import Activity, ClusterState, RunState, State
from etcdtui.model.state.events import Severity
from etcdtui.providers.setup.vacancy import Vacancy
from etcdtui.ui import vacancy
from tests.ui.pilot import console, feed, shows, until
from tests.ui.scripted import REFUSED, Ep, ScriptedSession, healthy, snapshot

PROFILE = SshProfile(name="prod", hosts=("n1", "n2"))
NOTHING = ClusterState("prod")
PLANNED = snapshot([Ep("n1", State.DOWN, reason=REFUSED, run=RunState.STOPPED, seen=False)], known=False)


def on_hosts(
    state: ClusterState, profile: SshProfile | None, monkeypatch: pytest.MonkeyPatch, **more: bool
) -> ScriptedSession:
    session = ScriptedSession(state, **more)
    session.provider.kind = "ssh"
    session.whole_provider = session.provider
    found = profile and Vacancy(profile, "on n1, n2", "Searched the processes.")
    monkeypatch.setattr(vacancy, "find_vacancy", lambda _provider: found)
    return session


async def test_b_leaves_for_the_wizard(monkeypatch: pytest.MonkeyPatch) -> None:
    session = on_hosts(NOTHING, PROFILE, monkeypatch)
    async with console(session) as (app, pilot):
        session.feed(NOTHING)
        await shows(app, pilot, "No etcd on n1, n2 · B: bootstrap", "Searched the processes.", "B bootstrap")

        await pilot.press("B")
        await until(pilot, lambda: app.return_code is not None)
    assert app.wizard_for is PROFILE


async def test_read_only_console_does_not_open_the_wizard(monkeypatch: pytest.MonkeyPatch) -> None:
    session = on_hosts(NOTHING, PROFILE, monkeypatch, read_only=True)
    async with console(session) as (app, pilot):
        session.feed(NOTHING)
        assert "bootstrap" not in await shows(app, pilot, "No etcd on n1, n2")

        await pilot.press("B")
        await shows(app, pilot, "not available in read-only mode")
    assert app.wizard_for is None


async def test_planned_members_are_not_down(monkeypatch: pytest.MonkeyPatch) -> None:
    session = on_hosts(PLANNED, replace(PROFILE, bootstrap=HostsBootstrap()), monkeypatch)
    session.note(Severity.CRITICAL, "no endpoint answers: n1", "provider")
    session.note(Severity.WARNING, "connection to n2 lost", "provider")
    async with console(session) as (app, pilot):
        session.feed(PLANNED)
        text = await shows(app, pilot, "No etcd on n1, n2", "connection to n2 lost")
        assert "✖" not in text and "down" not in text

        await feed(pilot, session, healthy())
        assert "Searched" not in await shows(app, pilot, "3 of 3 voters healthy")


async def test_event_that_overtakes_its_message_is_shown_once(monkeypatch: pytest.MonkeyPatch) -> None:
    session = on_hosts(NOTHING, PROFILE, monkeypatch)
    async with console(session) as (app, pilot):
        session.feed(NOTHING)
        await shows(app, pilot, "No etcd on n1, n2")

        session.note(Severity.OK, "2 hosts connected", "provider")
        app._show_vacancy(session)
        session.note(Severity.OK, "a later event", "provider")
        assert (await shows(app, pilot, "a later event")).count("2 hosts connected") == 1


async def test_bootstrap_shows_members_once_they_have_nodes(monkeypatch: pytest.MonkeyPatch) -> None:
    row = replace(PLANNED.rows[0], activity=Activity.STARTING)
    installing = replace(PLANNED, rows=(replace(row, node=None),), as_planned=True)
    session = on_hosts(NOTHING, None, monkeypatch)
    async with console(session) as (app, pilot):
        session.feed(installing)
        assert "not managed" not in await shows(app, pilot, "waiting for the first member")

        session.feed(replace(installing, rows=(row,), nodes=(row.node,)))
        await shows(app, pilot, "n1 is starting")


async def test_stopped_members_with_data_are_down(monkeypatch: pytest.MonkeyPatch) -> None:
    session = on_hosts(PLANNED, None, monkeypatch)
    async with console(session) as (app, pilot):
        await feed(pilot, session, replace(PLANNED))
        await until(pilot, lambda: not app.vacancy._is_searching)
        assert "No etcd" not in await shows(app, pilot, "✖ down")
