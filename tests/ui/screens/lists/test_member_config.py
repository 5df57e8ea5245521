"""The lists of settings and certificates. The scripted session reads no node and runs no plan."""

import pytest

from etcdtui.model.findings.base import warning
from etcdtui.model.health import HealthReport, Remedy
from etcdtui.model.observed.facts import Certificate, CertificateFact, ClusterFacts, Role
from etcdtui.ops.actions.addresses import CHANGE_ADDRESS
from etcdtui.ops.actions.certs.actions import RENEW
from etcdtui.ops.actions.settings.set_unset import SET, UNSET
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.runtime.member_config import TUNED, SettingsReport
from etcdtui.ui.screens.lists import certificates, settings
from tests.ui import scripted
from tests.ui.pilot import console, focused, shows, until


@pytest.fixture
def session(monkeypatch):
    monkeypatch.setattr(scripted, "ACTIONS", (*scripted.ACTIONS, SET, UNSET, RENEW, CHANGE_ADDRESS))
    session = scripted.ScriptedSession(scripted.healthy())
    session.provider = EndpointsProvider("demo", ["http://127.0.0.1:2379"])
    return session


@pytest.mark.slow
@pytest.mark.parametrize(("key", "prefilled"), [("enter", "max-wals=6"), ("d", "max-wals")])
async def test_differences_come_first_and_fill_the_form(session, monkeypatch, key, prefilled):
    shared = {"election-timeout": {"value": "1000", "source": "unit"}}
    members = {"n1": shared | {"max-wals": {"value": "6", "source": "/etc/[b]\x1b[2J"}}, "n2": shared}
    monkeypatch.setattr(settings, "settings_report", lambda *_: SettingsReport(members, {}, True))
    async with console(session) as (app, pilot):
        app.action_list("settings")
        text = await shows(app, pilot, "* max-wals", "(default)", "/etc/[b]", "election-timeout")
        assert "\x1b" not in text
        assert app.screen.selected.name == "max-wals"
        await pilot.press(key)
        await focused(app, pilot, "field-0")
        assert app.focused.value == prefilled


@pytest.mark.slow
async def test_url_is_found_by_its_member_and_starts_an_address_change(session, monkeypatch):
    members = {
        f"n{n}": {"listen-peer-urls": {"value": f"http://h{n}:2380", "source": "unit"}} for n in (1, 2)
    }
    monkeypatch.setattr(settings, "settings_report", lambda *_: SettingsReport(members, {}, True))
    async with console(session) as (app, pilot):
        await pilot.press("j")
        app.action_list("settings")
        await shows(app, pilot, "listen-peer-urls")
        await pilot.press("slash", *"n2", "enter")
        await shows(app, pilot, "1 of 1", "Enter: change address")
        await pilot.press("enter")
        await focused(app, pilot, "field-0")
        assert app.focused.value == "n2="


@pytest.mark.slow
async def test_certificate_shows_its_problem_and_starts_a_renewal(session, monkeypatch):
    expired = Certificate("CN=n1", "CN=shop", ("10.0.0.1",), (), 0, 86_400, False, "")
    facts = ClusterFacts((CertificateFact(Role.PEER, "n1", expired, "/etc/peer.pem"),))
    monkeypatch.setattr(certificates, "certificate_facts", lambda *_: facts)
    async with console(session) as (app, pilot):
        app.action_list("certificates")
        text = await shows(app, pilot, "1970-01-02", "expired", "CN=shop", "10.0.0.1", "r: renew")
        assert "rotate" not in text
        # The issuer is only in the details.
        await pilot.press("slash", *"shop", "enter")
        await shows(app, pilot, "1 of 1")
        await pilot.press("r")
        await until(pilot, lambda: session.prepared == [("certs-renew", None)])


async def test_health_check_starts_a_remedy_that_has_no_key_of_its_own(session):
    remedy = Remedy("settings-set", options=(("settings", "max-wals=6"),))
    session.report = HealthReport((), (warning("settings", "they differ", remedy),), scripted.NOW)
    async with console(session) as (app, pilot):
        await pilot.press("c")
        await shows(app, pilot, "Change settings (:settings-set)")
        await pilot.press("f")
        await focused(app, pilot, "field-0")
        assert app.focused.value == "max-wals=6"


async def test_result_is_visible_after_earlier_notifications_were_cleared(session):
    async with console(session) as (app, pilot):
        for number in range(1, 6):
            app.tell(f"round {number}: Done", f"next comes round {number + 1}")
            await shows(app, pilot, f"round {number}: Done", f"next comes round {number + 1}")
            await pilot.press("escape")
            await until(pilot, lambda: not app.screen.query("Toast"))


async def test_tuned_settings_come_first_with_defaults_and_one_row_each(session, monkeypatch):
    members = {name: {"data-dir": {"value": f"/{name}", "source": "unit"}} for name in ("n1", "n2")}
    report = SettingsReport(members, {}, True, dict.fromkeys(members, TUNED))
    monkeypatch.setattr(settings, "settings_report", lambda *_: report)
    async with console(session) as (app, pilot):
        app.action_list("settings")
        text = await shows(app, pilot, "quota-backend-bytes", "0 (off)", "1000ms", "1.5MiB", "/n1 | /n2")
        assert text.count("data-dir") == 1
        await pilot.press("enter")
        await focused(app, pilot, "field-0")
        assert app.focused.value == "quota-backend-bytes=2GiB"
