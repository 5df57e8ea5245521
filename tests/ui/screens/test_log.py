"""The log viewer: following, filtering, searching, and staying responsive with a fast-growing log."""

import asyncio
import threading
import time
from collections.abc import Callable, Iterator
from dataclasses import replace
from unittest.mock import Mock

import pytest
from textual.events import Key, MouseScrollDown, MouseScrollUp

from etcdtui.errors import UsageError
from etcdtui.model.monitoring.log_line import read_line, stamp_of
from etcdtui.tasks import Tasks
from etcdtui.ui.app import EtcdtuiApp
from etcdtui.ui.screens import log
from etcdtui.ui.screens.log import LogScreen, LogView, parse_time
from etcdtui.ui.widgets.logfeed import GAP, MAX_LOG_LINES, TAIL_LINES, LogFeed
from tests.support.timeouts import scaled_timeout
from tests.ui.pilot import console, screen_text, shows, until
from tests.ui.scripted import ScriptedSession, healthy

JSON = '{"level":"warn","ts":"2026-01-01T10:00:00.123Z","caller":"x.go:1","msg":"slow","took":"1s"}'


class Source:
    """A fake log source with initial lines. Lines appended to `more` are yielded while following."""

    def __init__(self, lines: tuple[str, ...] = ()) -> None:
        self.lines = lines
        self.more: list[str] = []
        self.stopped = threading.Event()

    def log_tail(self, node: str, lines: int) -> tuple[str, ...]:
        return self.lines[-lines:]

    def log_from(self, node: str, moment: str, lines: int) -> tuple[str, ...]:
        return tuple(line for line in self.lines if stamp_of(line) >= moment)[:lines]

    def log_follow(self, node: str, stop: Callable[[], bool], lines: int = 0) -> Iterator[str]:
        yield from self.lines[-lines:]
        while not stop():
            while self.more:
                yield self.more.pop(0)
            time.sleep(0.01)
        self.stopped.set()


def session(source: Source | None) -> ScriptedSession:
    out = ScriptedSession(healthy())
    out.logs = source
    return out


@pytest.mark.slow
async def test_log_is_followed_filtered_and_searched() -> None:
    source = Source((JSON, "plain [red]text[/] \x1b[2J", "2024-01-01 00:00:00.000000 E | etcdmain: bad"))
    async with console(session(source), (100, 30)) as (app, pilot):
        await pilot.press("v")
        text = await shows(
            app,
            pilot,
            "3 lines",
            "10:00:00.123 ▲ slow  took=1s",
            "[red]text[/]",
            "✖ etcdmain: bad",
            "following",
        )
        assert "\x1b" not in text
        source.more.append("a new one")
        await shows(app, pilot, "a new one", "4 lines")
        await pilot.press("f", *"etcdmain", "enter")
        text = await shows(app, pilot, "1 of 4 lines")
        assert "a new one" not in text
        await pilot.press("f", "ctrl+u", "enter")
        await pilot.press("slash", *"slow", "enter")
        await shows(app, pilot, "not following", "4 lines")
        await pilot.press("escape")
        await until(pilot, source.stopped.is_set)
        assert not isinstance(app.screen, LogScreen)


@pytest.mark.slow
async def test_merged_log_can_show_only_important_lines() -> None:
    texts = "a1 became leader at term 3", "added member", "starting an etcd server", "compact tree index"
    lines = (JSON, JSON, *(JSON.replace("warn", "info").replace("slow", text) for text in texts))
    async with console(session(Source(lines)), (80, 24)) as (app, pilot):
        await pilot.press("v")
        await shows(app, pilot, "Log of n1")
        await pilot.press("a")
        await shows(app, pilot, "18 lines", "!: important")
        await pilot.press("exclamation_mark")
        assert texts[3] not in await shows(app, pilot, "12 of 18 lines", "slow", *texts[:3])
        await pilot.press("exclamation_mark")
        await shows(app, pilot, texts[3])
        await pilot.press("t", *"-1m", "enter", "p")
        await shows(app, pilot, "all members  18 lines · from 2026-01-01 09:59:00 · not following")
        await pilot.press("space")
        await shows(app, pilot, "09:59:00 · following")


@pytest.mark.slow
async def test_wrapping_shows_long_lines_in_full() -> None:
    long = f"{'word ' * 40}the end of it"
    source = Source((*(f"line {n}" for n in range(30)), long, "für 世界 " * 20 + "fin"))
    async with console(session(source), (80, 24)) as (app, pilot):
        await pilot.press("v")
        text = await shows(app, pilot, "32 lines", "w: wrap")
        assert "the end of it" not in text
        assert not app.screen.query_one(LogView).show_horizontal_scrollbar
        # Scrolling stops before the longest line has left the screen.
        await pilot.press(*"l" * 12)
        assert "line 29" not in await shows(app, pilot, "the end of it")
        await pilot.press("w")
        await shows(app, pilot, "the end of it", "fin", "following")
        await pilot.press("g")
        await shows(app, pilot, "line 0")
        await pilot.press("slash", *"the end", "enter")
        await shows(app, pilot, "the end of it", "not following")
        source.more.append("one more")
        await shows(app, pilot, "33 lines", "the end of it")
        await pilot.press("enter", "G")
        await until(pilot, lambda: "the end of it" not in screen_text(app))
        assert "one more" in screen_text(app)


@pytest.mark.slow
async def test_log_can_start_at_a_given_time() -> None:
    lines = tuple(JSON.replace("10:00", f"{h:02}:{m:02}") for h in (9, 10) for m in range(60))
    source = Source(lines)
    async with console(session(source), (80, 24)) as (app, pilot):
        await pilot.press("v")
        await shows(app, pilot, "120 lines")
        await pilot.press("t", *"9:58", "enter")
        text = await shows(app, pilot, "62 lines · from 2026-01-01 09:58:00 · not following")
        assert "09:58:00.123 ▲ slow" in text
        assert "10:59:00" not in text
        source.more.append("a new one")
        await shows(app, pilot, "63 lines")
        await pilot.press("t", "ctrl+u", *"-1m", "enter")
        await shows(app, pilot, "2 lines · from 2026-01-01 10:58:00")
        await pilot.press("t", "ctrl+u", *"25:00", "enter")
        await shows(app, pilot, "invalid time '25:00'", "2 lines")
        await pilot.press("t", "ctrl+u", "enter")
        await shows(app, pilot, "120 lines · following")
        await pilot.press("up")
        await shows(app, pilot, "120 lines · not following")
        view = app.screen.query_one(LogView)
        for turn, event in ((MouseScrollDown, "following"), (MouseScrollUp, "not following")):
            view.post_message(turn(view, 1, 1, 0, 1, 0, shift=False, meta=False, ctrl=False))
            await shows(app, pilot, f"120 lines · {event}")
        # Consecutive pages overlap by one line, so no line is skipped.
        top, page = view.scroll_offset.y, view.size.height
        await pilot.press("pageup")
        await until(pilot, lambda: view.scroll_offset.y == top - page + 1)


def test_typed_time_is_resolved_relative_to_the_newest_line() -> None:
    newest = "2026-03-01 00:10:00"
    assert parse_time("00:05", newest) == "2026-03-01 00:05:00"
    assert parse_time("23:50:10", newest) == "2026-02-28 23:50:10"
    assert parse_time("2026-02-27", newest) == "2026-02-27 00:00:00"
    assert parse_time("2026-02-27T7:30", newest) == "2026-02-27 07:30:00"
    assert parse_time("-2h", newest) == "2026-02-28 22:10:00"
    for wrong in ("", "later", "12:61", "2026-02-30", "-2x", "-2", "-9999999d"):
        with pytest.raises(UsageError, match="invalid time"):
            parse_time(wrong, newest)


async def handled(app: EtcdtuiApp, view: LogView, key: str) -> None:
    """Press a key and wait until the view has handled it."""
    done = asyncio.Event()
    app.post_message(Key(key, key))
    app.call_later(view.call_later, done.set)
    await done.wait()


@pytest.mark.slow
async def test_only_visible_lines_are_parsed_in_a_fast_growing_log(monkeypatch: pytest.MonkeyPatch) -> None:
    """Parsing only the painted lines keeps the console responsive, so keys are handled while lines arrive."""
    read, paint = Mock(side_effect=read_line), Mock(return_value=None)
    usual = LogView.render_line
    monkeypatch.setattr(log, "read_line", read)
    monkeypatch.setattr(LogView, "render_line", lambda view, y: paint() or usual(view, y))
    source = Source()
    async with console(session(source), (120, 36)) as (app, pilot):
        await pilot.press("v")
        await until(pilot, lambda: app.screen.query(LogView))
        view = app.screen.query_one(LogView)
        for number in range(100):
            source.more += [
                f"line {number}.{each} of many {'x' * 150}" for each in range(MAX_LOG_LINES // 50)
            ]
            await handled(app, view, "j")
        view.follow(True)
        await shows(app, pilot, f"line 99.{MAX_LOG_LINES // 50 - 1} of many")
        assert MAX_LOG_LINES <= view.counts[1] < MAX_LOG_LINES + 2_000
        assert 0 < read.call_count <= paint.call_count
        await pilot.press("q")
        await until(pilot, source.stopped.is_set)


async def test_provider_without_logs_shows_a_notice() -> None:
    async with console(session(None)) as (app, pilot):
        await pilot.press("v")
        await until(pilot, lambda: any("not available" in n.message for n in app._notifications))
        assert screen_text(app)


async def test_row_without_a_node_shows_no_log_notice() -> None:
    source = Source()
    out = session(source)
    rows = tuple(replace(row, node=None) for row in out.first.rows)
    out.first = replace(out.first, rows=rows)
    out._latest = out.first
    async with console(out) as (app, pilot):
        await pilot.press("v")
        await until(pilot, lambda: any("No log" in n.message for n in app._notifications))


class Grown(Source):
    """A log that grows between `log_tail` and `log_follow`."""

    come: tuple[str, ...] = ()

    def log_tail(self, node: str, lines: int) -> tuple[str, ...]:
        end = super().log_tail(node, lines)
        self.lines += self.come
        return end


async def test_secrets_in_the_log_are_masked() -> None:
    source = Source(("unrecognized environment variable ETCD_S3_SK=s3cret",))
    source.more.append("etcd --discovery-password=s3cret")
    got: list[str] = []
    with Tasks("test") as tasks:
        feed = LogFeed(tasks, source, "n1")
        while len(got) < 2 and not feed.error:
            got += feed.take()
            await asyncio.sleep(0.01)
    assert got == ["unrecognized environment variable ETCD_S3_SK=***", "etcd --discovery-password=***"]


def test_lines_written_between_tail_and_follow_appear_once_or_as_a_gap() -> None:
    old = [f"line {n}" for n in range(TAIL_LINES)]

    def fed(more: int) -> list[str]:
        source = Grown(tuple(old))
        source.come = tuple(f"line {n}" for n in range(TAIL_LINES, TAIL_LINES + more))
        feed, got = LogFeed(Tasks("test"), source, "n1"), []
        last = f"line {TAIL_LINES + more - 1}"
        deadline = time.monotonic() + scaled_timeout(20)
        while last not in got:
            got += feed.take()
            assert time.monotonic() < deadline
            time.sleep(0.01)
        feed.close()
        return got

    assert fed(7) == [f"line {n}" for n in range(TAIL_LINES + 7)]
    torn = fed(TAIL_LINES + 7)
    assert torn == [*old, GAP, *(f"line {n}" for n in range(TAIL_LINES + 7, 2 * TAIL_LINES + 7))]


class Container(Source):
    """A log source that also has the log of the previous run."""

    def log_previous(self, node: str, lines: int) -> tuple[str, ...]:
        return ("panic: no space left on device",)


async def test_p_switches_to_the_log_of_the_previous_run() -> None:
    one = session(Container(("this run",)))
    async with console(one) as (app, pilot):
        await pilot.press("v")
        await shows(app, pilot, "this run", "p: previous run")
        await pilot.press("p")
        text = await shows(app, pilot, "previous run", "no space left on device", "end of previous run")
        assert "p: current run" in text
        await pilot.press("p")
        await shows(app, pilot, "following", "p: previous run")
