"""The screen that all lists share, and the list of alarms. The scripted session runs no plan."""

from dataclasses import replace

import pytest

from etcdtui.errors import EtcdtuiError
from etcdtui.ops.actions.maintenance.actions import DISARM_ALARM, FREE_SPACE
from etcdtui.ui.screens.lists.base import ListAction, ListColumn, ListScreen
from tests.ui import scripted
from tests.ui.pilot import click, console, screen_text, shows, until
from tests.ui.scripted import ScriptedSession, healthy, nospace


class Numbers(ListScreen):
    TITLE_TEXT = "Numbers"

    def __init__(self, session, numbers):
        super().__init__(session)
        self.numbers, self.deleted, self.formatted = numbers, [], set()

    def columns(self):
        return (
            ListColumn("name", "name", 8, lambda number: f"n{number}"),
            ListColumn("rest", "rest", 4, self.rest, order=lambda number: number % 3),
        )

    def rest(self, number):
        self.formatted.add(number)
        return f"[b]\x1b[2J{number % 3}"

    def read(self):
        if isinstance(self.numbers, Exception):
            raise self.numbers
        return self.numbers

    def key_of(self, item):
        return str(item)

    def actions(self):
        return (ListAction("d", "delete", self.deleted.append, applies=lambda n: n != 9, changes=True),)


async def test_sort_filter_and_copy():
    session = ScriptedSession(healthy())
    async with console(session) as (app, pilot):
        app.push_screen(screen := Numbers(session, [10, 2, 9]))
        text = await shows(app, pilot, "Numbers  3", "n10", "[b]", "d: delete")
        assert "\x1b" not in text
        await pilot.press("o")
        assert (screen.shown, screen.selected) == ([2, 9, 10], 2)
        await pilot.press("o", "O")
        await shows(app, pilot, "rest▼")
        assert screen.shown == [2, 10, 9]
        await pilot.press("slash", "n", "1", "enter", "Y")
        await shows(app, pilot, "1 of 3")
        assert app.clipboard.splitlines() == ["name\trest", "n10\t[b]\ufffd[2J1"]
        await pilot.press("y", "y")
        await until(pilot, lambda: app.clipboard == "n10")


@pytest.mark.slow
async def test_clicks_sort_and_open_the_details():
    session = ScriptedSession(healthy())
    async with console(session) as (app, pilot):
        app.push_screen(screen := Numbers(session, [10, 20, 9]))
        await shows(app, pilot, "Numbers  3")
        await click(app, pilot, "name")
        await click(app, pilot, "name▲")
        await shows(app, pilot, "name▼")
        assert screen.shown == [20, 10, 9]
        await click(app, pilot, "n20")
        await shows(app, pilot, "▸ name  n20", "y: copy this value")


async def test_filter_field_does_not_crop_the_last_column():
    session = ScriptedSession(healthy())
    screen = Numbers(session, [1, 2])
    screen.rest = lambda _: "x" * 100
    async with console(session) as (app, pilot):
        app.push_screen(screen)
        row = next(line for line in (await shows(app, pilot, "n2")).splitlines() if line.startswith(" n2"))
        await pilot.press("slash", "2")
        await shows(app, pilot, "1 of 2")
        assert row.endswith("…") and row in screen_text(app)


@pytest.mark.slow
@pytest.mark.parametrize("read_only", [False, True])
async def test_an_action_runs_only_where_it_applies(read_only):
    session = ScriptedSession(healthy(), read_only=read_only)
    async with console(session) as (app, pilot):
        app.push_screen(screen := Numbers(session, [9, 2]))
        assert "d: delete" not in await shows(app, pilot, "n9")
        await pilot.press("d", "j", "d")
        await shows(app, pilot, "not available in read-only mode" if read_only else "d: delete")
        assert screen.deleted == ([] if read_only else [2])


async def test_cursor_stays_on_its_item_and_a_failed_reload_keeps_the_rows():
    session = ScriptedSession(healthy())
    async with console(session) as (app, pilot):
        app.push_screen(screen := Numbers(session, [1, 2]))
        await shows(app, pilot, "n2")
        await pilot.press("j")
        screen.numbers = [7, 8, 2]
        app.plan_ended()
        await shows(app, pilot, "n7")
        assert screen.selected == 2
        screen.numbers = EtcdtuiError("n1 does not answer")
        await pilot.press("ctrl+r")
        await shows(app, pilot, "n1 does not answer", "n7")


async def test_a_long_list_formats_only_a_few_rows():
    session = ScriptedSession(healthy())
    async with console(session) as (app, pilot):
        app.push_screen(screen := Numbers(session, range(100_000)))
        await shows(app, pilot, "100,000")
        await pilot.press("G")
        await shows(app, pilot, "n99998", "n99999")
        assert len(screen.formatted) < 1000


@pytest.mark.slow
async def test_selected_row_is_visible_after_a_filter_is_cleared():
    session = ScriptedSession(healthy())
    async with console(session) as (app, pilot):
        app.push_screen(screen := Numbers(session, range(900)))
        await shows(app, pilot, "Numbers  900")
        await pilot.press("slash", *"n777", "enter", "escape")
        await until(pilot, lambda: len(screen.shown) == 900 and screen.selected in screen.on_screen)
        assert screen.selected == 777


@pytest.mark.slow
async def test_alarms_follow_the_cluster_and_start_their_remedies(monkeypatch):
    monkeypatch.setattr(scripted, "ACTIONS", (*scripted.ACTIONS, DISARM_ALARM, FREE_SPACE))
    session = ScriptedSession(nospace())
    async with console(session) as (app, pilot):
        await pilot.press("colon", *"alarms", "enter")
        await shows(app, pilot, "refuses writes", "N: free space", "M: disarm")
        session.feed(replace(nospace(), alarms=()))
        await shows(app, pilot, "No alarms")
        assert "disarm" not in screen_text(app)
        session.feed(nospace())
        await shows(app, pilot, "M: disarm")
        await pilot.press("M")
        await until(pilot, lambda: session.prepared == [("disarm-alarm", None)])
