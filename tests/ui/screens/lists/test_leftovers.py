"""The list of leftovers. The scripted session reads no node and runs no plan."""

from etcdtui.model.leftovers import ARCHIVE, FENCE, Leftover, Survey
from etcdtui.ops.actions.cleanup.action import CLEANUP
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.ui.screens.lists import leftovers
from tests.ui import scripted
from tests.ui.pilot import console, shows


async def test_marked_leftovers_are_selected_for_the_plan(monkeypatch):
    archives = [Leftover(ARCHIVE, node, "/data.shelf-[b]\x1b[2J", 2_000_000, 7200) for node in ("n1", "n2")]
    fence = Leftover(FENCE, "n3", "/data/member", needed="it has no data")
    monkeypatch.setattr(leftovers, "survey", lambda *_: Survey((*archives, fence), ("n4: it is off",)))
    monkeypatch.setattr(scripted, "ACTIONS", (*scripted.ACTIONS, CLEANUP))
    session = scripted.ScriptedSession(scripted.healthy())
    session.provider = EndpointsProvider("demo", ["http://127.0.0.1:2379"])
    session.settled = session.state
    session.check_data = lambda state: state

    async with console(session) as (app, pilot):
        started = []
        monkeypatch.setattr(app, "start", started.append)
        app.action_list("leftovers")
        text = await shows(app, pilot, "4.0 MB", "2h00m", "data.shelf-[b]", "Not searched: n4: it is off")
        assert "\x1b" not in text

        await pilot.press("d", "space", "j", "space", "j", "space", "d")
        first, second = (archive.id for archive in archives)
        assert [dict(remedy.options)["remove"] for remedy in started] == [first, f"{first},{second}"]
