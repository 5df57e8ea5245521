"""Tests filters, the command palette, zoom, screenshots and the column chooser."""

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from etcdtui.config.profiles import UiSettings
from etcdtui.model.state.events import Severity
from etcdtui.model.views.sheets import member_sheet, status_sheet
from etcdtui.ops.registry import ACTIONS
from etcdtui.ui.keymap import KEYS, effective_keys
from etcdtui.ui.rendering.cluster import detail_lines
from etcdtui.ui.rendering.spans import Span, folded
from etcdtui.ui.screens.commands import commands, search, split_target
from etcdtui.ui.screens.help import help_lines
from etcdtui.ui.widgets.listing import Entry, matching, text_of
from tests.ui.pilot import click, console, screen_text, shows, until
from tests.ui.scripted import IDS, ScriptedSession, healthy, newer


@pytest.mark.parametrize(
    ("typed", "title"),
    [
        ("auth", "Enable authentication"),
        ("backup", "Save a snapshot"),
        ("kill", "Kill -9"),
        ("failover", "Move leader here"),
        ("ns", "All clusters"),
        ("logs", "Node log"),
        ("upg", "Upgrade"),
        ("q", "Quit"),
        ("upd", "Upgrade"),
        ("lea", "Leases and locks"),
        ("locks", "Leases and locks"),
        ("user", "Users"),
        ("alarm", "Alarms"),
        ("leader", "Move leader here"),
        ("snapshot", "Save a snapshot"),
    ],
)
def test_palette_finds_commands_by_synonym(typed: str, title: str) -> None:
    bound = {action.id: action.key for action in ACTIONS}
    entries = list(commands(ACTIONS, bound, {key.id: key.keys for key in KEYS}, lambda _: None))
    assert search(entries, typed)[0].title == title


def test_palette_input_is_split_into_command_and_member() -> None:
    rows = {"n1": "a", "n2": "b"}
    assert split_target("kill n2", rows) == ("kill", "b")
    assert split_target("n2", rows) == ("n2", "")


def test_filter_keeps_headings_and_indented_children() -> None:
    lines = ["Nodes", "  stop n1", "  start n2", "    is running", "Views", "  log"]
    entries = [Entry(((Span(line),),)) for line in lines]
    titles = [text_of(entry.lines[0]) for entry in matching(entries, "START")]
    assert titles == ["Nodes", "  start n2", "    is running"]
    assert len(matching(entries, "views")) == 2 and len(matching(entries, " ")) == 6


def test_long_words_are_wrapped_not_truncated() -> None:
    lines = folded((Span("  "), Span("curl http://" + "x" * 40)), 20)
    assert "".join(text_of(line)[2:] for line in lines) == "curl http://" + "x" * 40
    assert all(len(text_of(line)) <= 20 for line in lines)


@pytest.mark.slow
async def test_palette_command_runs_on_the_named_member() -> None:
    session = ScriptedSession(healthy())
    async with console(session) as (app, pilot):
        await pilot.press("colon", *"kill n3", "enter")
        await shows(app, pilot, "Stop n3?")
        assert session.prepared == [("kill-node", IDS[2])]
        await pilot.press("escape", "colon", *"theme light", "enter")
        await until(pilot, lambda: app.theme == "light")


async def test_every_pane_is_filtered_and_zoomed() -> None:
    session = ScriptedSession(healthy())
    session.note(Severity.OK, "n2 leads")
    session.note(Severity.OK, "n1 follows")
    async with console(session) as (app, pilot):
        await pilot.press("slash", *"n2")
        await until(pilot, lambda: "follower n3" not in screen_text(app))
        await pilot.press("enter", "3", "slash", *"leads", "enter")
        await until(pilot, lambda: "n1 follows" not in screen_text(app))
        text = await shows(app, pilot, "endpoints: n2", "timeline: leads", "n2 leads")
        assert text.count("follower") == 2  # the row and its details
        await pilot.press("z")
        await until(pilot, lambda: "follower" not in screen_text(app))
        await pilot.press("escape", "z")
        await shows(app, pilot, "n1 follows", "follower n3", "c health")


async def test_event_is_copied_from_the_timeline() -> None:
    session = ScriptedSession(healthy())
    session.note(Severity.OK, "n2 leads")
    session.note(Severity.OK, "n1 follows")
    async with console(session) as (app, pilot):
        await pilot.press("3", "y")
        await shows(app, pilot, "y: copy this value", "2023-11-1")
        await pilot.press("y")
        await until(pilot, lambda: app.clipboard == "n1 follows")
        await pilot.press("enter")
        await until(pilot, lambda: app.screen is app.main)


async def test_screenshot_is_saved_and_its_notification_hides_nothing(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    session = ScriptedSession(healthy())
    for number in range(20):
        session.note(Severity.OK, f"event {number}.")
    async with console(session) as (app, pilot):
        before = screen_text(app).splitlines()
        await pilot.press("ctrl+s")
        text = await shows(app, pilot, "▌ Saved")
        (file,) = tmp_path.rglob("*.txt")
        assert file.read_text().splitlines() == before
        assert "leader" in file.with_suffix(".svg").read_text()
        assert before[-1] in text and "event 19." in text


@pytest.mark.slow
async def test_columns_are_chosen_sorted_and_remembered(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    file = tmp_path / "etcdtui" / "columns.json"
    async with console(ScriptedSession(healthy())) as (app, pilot):
        await pilot.press("o", "j", "space", "slash", *"learner", "enter", "space", "escape", "escape")
        await until(pilot, lambda: app.main.columns[:2] == ("state", "endpoint"))
        assert "is_learner" in app.main.columns and "name" not in app.main.columns
        await click(app, pilot, "ID")
        text = await shows(app, pilot, "ID ▼")
        places = [text.index(f"{IDS[n]:x}") for n in range(3)]
        assert places[2] < places[1] < places[0]
        await until(pilot, lambda: file.is_file() and "-id" in file.read_text())
    async with console(ScriptedSession(healthy())) as (app, pilot):
        assert "ID ▼" in screen_text(app)
    settings = UiSettings(columns=("name", "id"))
    async with console(ScriptedSession(healthy()), settings=settings) as (app, pilot):
        assert app.main.columns == ("name", "id")


@pytest.mark.slow
async def test_column_chooser_changes_only_a_selected_column(tmp_path, monkeypatch) -> None:
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    async with console(ScriptedSession(healthy())) as (app, pilot):
        usual = app.main.columns
        await pilot.press("o")
        await click(app, pilot, "✔ name")
        await shows(app, pilot, "▸ ✔ name")
        await pilot.press("s", "K")
        await shows(app, pilot, "▼ largest first", "\n name ▼")

        choice = app.main.choice
        await pilot.press("slash", "1", "enter", "s", "space", "J", "escape")
        assert app.main.choice == choice

        await click(app, pilot, "▸ ✔ name")
        await until(pilot, lambda: "name" not in app.main.columns)
        await pilot.press("d", "z")
        await until(pilot, lambda: screen_text(app).startswith(" Columns"))
        assert app.main.columns == usual and "▼" not in screen_text(app)


async def test_click_sorts_by_its_column_in_a_scrolled_table(tmp_path, monkeypatch) -> None:
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    async with console(ScriptedSession(healthy())) as (app, pilot):
        await pilot.press("w", "l", "l", "l")
        await until(pilot, lambda: app.main.endpoints.scroll_offset.x)
        await click(app, pilot, "state")
        await shows(app, pilot, "state ▼")
        await click(app, pilot, "db size")
        await until(pilot, lambda: app.main.choice.sort == "-db_size")


async def test_action_keys_work_in_member_details() -> None:
    session = ScriptedSession(healthy())
    async with console(session) as (app, pilot):
        await pilot.press("2", "j", "enter")
        await shows(app, pilot, "raft applied index     1842")
        await pilot.press("x")
        await shows(app, pilot, "Stop n2?")
        assert session.prepared == [("stop-node", IDS[1])]


@pytest.mark.parametrize("typed", ["del", "delete", "delete key"])
def test_delete_does_not_select_a_change_of_the_cluster(typed: str) -> None:
    all_commands = list(commands(ACTIONS, {}, {key.id: key.keys for key in KEYS}, print))
    assert "keys" in search(all_commands, typed)[0].title


@pytest.mark.parametrize("width", range(60, 100, 3))
def test_detail_lines_hold_only_whole_fields(width: int) -> None:
    state = newer()
    columns, _ = status_sheet(state)
    row = state.rows[0]
    lines = detail_lines(state, row, columns, width, 4)
    whole = {f"{column.title} {column.text(state, row)}" for column in columns} | {
        "node n1 running",
        "pid 4711",
        "db 20 kB of 2.1 GB, 20% reclaimable",
    }
    assert len(lines) == 4 and all(len(text_of(line)) <= width for line in lines)
    assert set(text_of(lines[-1]).strip().split(" · ")) <= whole


def test_member_list_has_the_order_of_the_endpoint_table() -> None:
    state = healthy()
    assert member_sheet(replace(state, members=state.members[::-1])).keys == status_sheet(state)[1].keys


def test_detail_lines_mention_a_downgrade_only_while_it_is_enabled() -> None:
    state = newer()

    def text(**values: Any) -> str:
        row = state.rows[0]
        assert row.reading.status is not None
        row = replace(row, reading=replace(row.reading, status=replace(row.reading.status, **values)))
        return text_of(detail_lines(state, row, (), 200, 4)[-1])

    assert text().endswith("pid 4711 · db 20 kB of 2.1 GB, 20% reclaimable")
    assert text(db_size_quota=None, db_size_in_use=20480).endswith("· db 20 kB")
    downgrading = text(downgrade_enabled=True, downgrade_target_version="3.5.0", storage_version="3.5.0")
    assert downgrading.endswith("downgrade to 3.5.0 enabled · storage version 3.5.0")


def test_names_in_the_help_run_their_commands() -> None:
    keys, bound = effective_keys({}), {action.id: action.key for action in ACTIONS}
    palette = list(commands(ACTIONS, bound, keys, str))
    lines = [line for line in help_lines(keys, ACTIONS, bound, False) if len(line) > 1]
    titles = {line[0].text.strip(): line[1].text.lower() for line in lines}
    assert "" not in titles and {":settings", ":recover-quorum"} <= titles.keys()
    for typed, title in titles.items():
        if typed.startswith(":") and " " not in typed:
            assert search(palette, typed[1:])[0].title.lower() == title
