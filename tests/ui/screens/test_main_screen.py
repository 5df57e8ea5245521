"""The main screen at three terminal sizes, with healthy and failing clusters."""

from dataclasses import replace

import pytest

from etcdtui.config.profiles import UiSettings
from etcdtui.model.cluster import ClusterState, State
from etcdtui.model.health import Finding, HealthReport
from etcdtui.model.state.events import Severity
from etcdtui.ui.rendering.cluster import detail_lines
from etcdtui.ui.widgets.tables import Grid
from tests.ui.pilot import SIZES, console, feed, screen_text, shows, until
from tests.ui.scripted import (
    IDS,
    REFUSED,
    SCENES,
    Ep,
    ScriptedSession,
    before_first,
    healthy,
    leader_killed,
    newer,
    not_permitted,
    quorum_lost,
    snapshot,
)


@pytest.mark.parametrize("size", SIZES)
@pytest.mark.parametrize("count", [3, 5])
async def test_key_cluster_information_is_visible_at_every_size(size: tuple[int, int], count: int) -> None:
    session = ScriptedSession(healthy(count))
    async with console(session, size) as (app, pilot):
        session.note(Severity.OK, "watching demo")
        text = await shows(app, pilot, "watching demo")
        assert "demo  cdf818194e3a8c32 · etcd 3.5.36 · ★ leader n1, term 4" in text
        assert f"{count} of {count} voters healthy · quorum {count // 2 + 1}" in text
        assert f"failure tolerance: {(count - 1) // 2}" in text
        for i in range(count):
            assert f"{IDS[i]:x}" in text
        for title in ("state", "name", "ID", "version", "db size", "term", "index"):
            assert title in text
        assert "a new leader is elected and quorum holds" in text
        assert "? help" in text and "q quit" in text and "c health" in text
        assert all(len(line) <= size[0] for line in text.splitlines())


@pytest.mark.slow
@pytest.mark.parametrize("scene", sorted(SCENES))
@pytest.mark.parametrize("size", SIZES)
async def test_every_scene_renders_at_every_size(scene: str, size: tuple[int, int]) -> None:
    async with console(ScriptedSession(SCENES[scene]()), size) as (app, _):
        assert "demo" in screen_text(app)


async def test_all_columns_are_shown_at_width_200() -> None:
    async with console(ScriptedSession(newer()), (200, 50)) as (app, _):
        keys = [s.key for s in app.main.query_one("#endpoints", Grid).slots]
        assert len(keys) == 19 and {"age", "errors"}.isdisjoint(keys)
        text = screen_text(app)
        assert "downgrade" in text and "%unused" in text


async def test_large_screen_shows_the_findings() -> None:
    session = ScriptedSession(leader_killed())
    async with console(session, (200, 50)) as (app, pilot):
        await feed(pilot, session, leader_killed())
        await shows(
            app,
            pilot,
            "[c] Findings",
            "▲ warning   members: n1 is down",
            "Start n1 (s)",
            " age",
            "[3] Timeline",
        )
        await pilot.resize_terminal(120, 24)
        await until(pilot, lambda: "[c] Findings" not in screen_text(app))


async def test_findings_pane_does_not_contradict_the_health_check() -> None:
    warning = Finding("disk", Severity.WARNING, "the disk of n1 is slow")
    session = ScriptedSession(healthy(), report=HealthReport((), (warning,), 0))
    async with console(session, (200, 50)) as (app, pilot):
        await feed(pilot, session, healthy())
        await shows(app, pilot, "live checks passed · c also checks")

        await pilot.press("c")
        await shows(app, pilot, warning.message, "last run")
        await pilot.press("escape")
        await feed(pilot, session, healthy())
        assert "checks passed" not in await shows(app, pilot, "the health check has found more: disk")


def test_member_whose_loss_keeps_the_quorum_is_not_amber() -> None:
    def tone(state: ClusterState, index: int) -> str:
        return detail_lines(state, state.rows[index], (), 200, 4)[0][1].tone

    assert tone(healthy(), 1) == "ok"
    assert tone(leader_killed(), 0) == "warn"
    assert tone(leader_killed(), 1) == "bad"


async def test_demo_shows_the_tour_hints() -> None:
    """The known issues of its old etcd version stay out of the header, and are only named in the pane."""
    members = [Ep("n1", version="3.5.1"), Ep("n2", State.LEADER, version="3.5.1"), Ep("n3", version="3.5.1")]
    session = ScriptedSession(snapshot(members))
    async with console(session, (200, 50), demo=True) as (app, pilot):
        await feed(pilot, session, snapshot(members))
        text = await shows(app, pilot, "the health check has found more: known issues (c)")
        assert "checks passed" not in text and "upgrade to" not in text
        await shows(app, pilot, "3 of 3 voters healthy · K kills the leader, s starts it again")
        assert app.main.selected is not None and app.main.selected.name == "n2"
        await pilot.press("j")
        await shows(app, pilot, "select the leader: K kills it")
        await feed(pilot, session, leader_killed())
        await shows(app, pilot, "n1 is down · s: start · 2 of 3")


async def test_read_only_demo_shows_no_tour_hints() -> None:
    async with console(ScriptedSession(healthy(), read_only=True), demo=True) as (app, pilot):
        assert "kills" not in await shows(app, pilot, "failure tolerance: 1")


async def test_w_shows_all_columns_in_a_narrow_terminal() -> None:
    async with console(ScriptedSession(healthy())) as (app, pilot):
        grid = app.main.query_one("#endpoints", Grid)
        few = len(grid.slots)
        await pilot.press("w")
        assert len(grid.slots) == 14 > few
        assert grid.max_scroll_x > 0
        await pilot.press("l")
        await pilot.pause()
        assert grid.scroll_x > 0
        assert "★ leader" in screen_text(app)
        await pilot.press("w")
        assert len(grid.slots) == few


async def test_dead_leader_is_shown_as_down_without_stale_values() -> None:
    session = ScriptedSession(healthy())
    async with console(session) as (app, pilot):
        await feed(pilot, session, SCENES["leader_killed"]())
        text = screen_text(app)
        row = next(line for line in text.splitlines() if "✖ down" in line and "n1" in line)
        assert "3.5.36" not in row and "1842" not in row
        assert REFUSED in text
        assert "Failure tolerance: 0" in text
        assert "★ leader n2, term 5" in text


async def test_quorum_loss_is_explained_in_text() -> None:
    async with console(ScriptedSession(quorum_lost())) as (app, _):
        text = screen_text(app)
        assert "No quorum" in text and "No leader" in text and "writes are rejected" in text
        assert "✖ ✖ ○" in text


async def test_alarm_is_shown_in_the_header() -> None:
    async with console(ScriptedSession(SCENES["nospace"]())) as (app, _):
        assert "Alarm NOSPACE n1" in screen_text(app).splitlines()[1]


async def test_permission_error_is_not_shown_as_down() -> None:
    async with console(ScriptedSession(not_permitted())) as (app, _):
        text = screen_text(app)
        assert "⊘ not permitted" in text and "down" not in text
        assert "Voters unknown" in text


async def test_screen_shows_connecting_until_the_first_response() -> None:
    session = ScriptedSession(before_first())
    async with console(session) as (app, pilot):
        text = screen_text(app)
        assert "Connecting" in text and "? pending" in text
        await feed(pilot, session, healthy())
        assert "3 of 3 voters healthy" in screen_text(app)


async def test_header_shows_badges_for_read_only_pause_and_refresh_interval() -> None:
    session = ScriptedSession(healthy(paused=True, refresh=5.0), read_only=True)
    async with console(session) as (app, pilot):
        first = screen_text(app).splitlines()[0]
        assert "Read-only" in first and "Paused" in first
        await feed(pilot, session, healthy(refresh=5.0))
        first = screen_text(app).splitlines()[0]
        assert "Read-only" in first and "Paused" not in first and "5s" in first
        await pilot.press("x")
        await shows(app, pilot, "is not available")
        assert session.prepared == []


@pytest.mark.slow
async def test_markup_and_escapes_in_names_are_harmless() -> None:
    evil = "[red]x[/]\x1b[31m"
    session = ScriptedSession(healthy())
    async with console(session, (120, 36)) as (app, pilot):
        first = Ep(evil, State.LEADER, errors=("[/bold]\x1b]0;owned\x07",))
        await feed(pilot, session, snapshot([first, Ep("n2"), Ep("n3")]))
        session.note(Severity.CRITICAL, f"{evil} down")
        text = await shows(app, pilot, "[red]x[/]�[31m down")
        assert "★ leader [red]x[/]�[31m" in text
        assert "\x1b" not in text
        await pilot.press("enter")
        await shows(app, pilot, "cluster ID", "[red]x[/]�[31m")


@pytest.mark.slow
async def test_cursor_stays_on_its_member_when_rows_are_reordered() -> None:
    session = ScriptedSession(healthy())
    async with console(session) as (app, pilot):
        await pilot.press("j")
        assert app.main.selected is not None and app.main.selected.member_id == IDS[1]
        first, second, third = healthy().rows
        for rows in ((third, second, first), (first, third, second), (second, third), (third, first, second)):
            await feed(pilot, session, replace(healthy(), rows=rows))
            assert app.main.selected.member_id == IDS[1]
            assert "If n2 fails" in screen_text(app)
        five = healthy(5)
        await feed(pilot, session, replace(five, rows=five.rows[::-1]))
        assert app.main.selected.member_id == IDS[1]
        await feed(pilot, session, replace(healthy(), rows=(first, third)))
        assert app.main.selected is not None


async def test_cursor_follows_a_row_that_gets_an_id() -> None:
    session = ScriptedSession(before_first())
    async with console(session) as (app, pilot):
        await pilot.press("j", "j")
        ready = healthy()
        await feed(pilot, session, replace(ready, rows=(ready.rows[2], ready.rows[0], ready.rows[1])))
        assert app.main.selected is not None and app.main.selected.member_id == IDS[2]


async def test_small_terminal_shows_either_members_or_timeline() -> None:
    async with console(ScriptedSession(healthy(5))) as (app, pilot):
        assert "peer addrs" not in screen_text(app)
        await pilot.press("2")
        assert "peer addrs" in await shows(app, pilot, "peer addrs")
        await pilot.press("j")
        assert app.main.selected is not None and app.main.selected.member_id == IDS[1]
        await pilot.press("3")
        await shows(app, pilot, "No events yet")
        await pilot.press("tab")
        await until(pilot, lambda: app.main.pane == "endpoints")


async def test_resizing_adjusts_the_visible_columns() -> None:
    async with console(ScriptedSession(healthy())) as (app, pilot):
        assert "applied" not in screen_text(app).splitlines()[3]
        await pilot.resize_terminal(200, 50)
        await shows(app, pilot, "applied", "errors", "RTT", "node")
        assert screen_text(app).splitlines()[2].strip("─") == " [1] Endpoints "
        await pilot.resize_terminal(60, 16)
        await pilot.pause()
        assert "3 of 3 voters healthy" in screen_text(app)


async def test_scrolled_timeline_keeps_its_position_on_new_events() -> None:
    session = ScriptedSession(healthy(5))
    async with console(session) as (app, pilot):
        for n in range(40):
            session.note(Severity.OK, f"event number {n}")
        await shows(app, pilot, "event number 39")

        def events() -> list[str]:
            return [line[:40].rstrip() for line in screen_text(app).splitlines() if "event number" in line]

        await pilot.press("3", "ctrl+d", "ctrl+d")
        await until(pilot, lambda: len(events()) == 9 and "event number 39" not in " ".join(events()))
        before = events()
        session.note(Severity.OK, "event number 40")
        await pilot.pause(0.05)
        assert events() == before
        await pilot.press("g")
        await shows(app, pilot, "event number 40")


@pytest.mark.slow
async def test_mouse_selects_rows_and_clicks_footer_keys() -> None:
    async with console(ScriptedSession(healthy())) as (app, pilot):
        await pilot.click("#endpoints", offset=(5, 2))
        assert app.main.selected is not None and app.main.selected.member_id == IDS[1]
        await pilot.click("#footer", offset=(3, 0))
        await shows(app, pilot, "Health check", "Healthy")
        await pilot.press("escape")
        await until(pilot, lambda: app.screen is app.main)
        await pilot.click("#endpoints", offset=(5, 2))
        await shows(app, pilot, "raft applied index", "y: copy")


@pytest.mark.parametrize(("name", "value"), [("NO_COLOR", "1"), ("TERM", "vt100")])
async def test_no_color_mode_uses_symbols_words_and_reverse_video(
    monkeypatch: pytest.MonkeyPatch, name: str, value: str
) -> None:
    monkeypatch.setenv(name, value)
    async with console(ScriptedSession(quorum_lost()), settings=UiSettings(theme="light")) as (app, _):
        text = screen_text(app)
        assert "✖ down" in text and "No quorum" in text
        segments = [s for line in app.screen._compositor.render_strips(app.size) for s in line if s.style]
        styles = [s.style for s in segments if s.style is not None]
        assert all(s.color is None or s.color.is_default for s in styles)
        assert all(s.bgcolor is None or s.bgcolor.is_default for s in styles)
        assert any("No quorum" in s.text and s.style and s.style.reverse for s in segments)
