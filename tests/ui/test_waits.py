"""A wait names its subject and shows a clock, and a discarded `y` is reported."""

import re
import threading
from collections.abc import Iterator
from dataclasses import replace

import pytest
from textual.events import Key

from etcdtui.providers.progress import report_progress
from etcdtui.ui.screens.panel import EARLY_YES
from etcdtui.ui.widgets import waits
from tests.support.timeouts import scaled_timeout
from tests.ui.pilot import console, screen_text, shows, until
from tests.ui.scripted import ScriptedAudit, ScriptedSession, before_first, healthy


@pytest.fixture
def gate() -> Iterator[threading.Event]:
    event = threading.Event()
    yield event
    event.set()


@pytest.fixture
def long_wait(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(waits, "SILENT_WAIT", 0)


def hold(
    owner: object, name: str, gate: threading.Event, monkeypatch: pytest.MonkeyPatch, text: str = ""
) -> None:
    """Make a method report `text` and wait for the gate."""
    method = getattr(owner, name)

    def held(*args: object, **kwargs: object) -> object:
        if text:
            report_progress(text)
        gate.wait(scaled_timeout(60))
        return method(*args, **kwargs)

    monkeypatch.setattr(owner, name, held)


async def matches(app, pilot, pattern: str) -> None:
    await until(pilot, lambda: re.search(pattern, screen_text(app)))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("key", "owner", "method", "reported", "pattern"),
    [
        ("x", ScriptedSession, "prepare", "", r"▶ \d+s checking the members"),
        ("x", ScriptedSession, "prepare", "starting a helper pod", r"▶ \d+s starting a helper pod"),
        ("S", ScriptedSession, "prompts", "", r"Preparing for \d+s: Scale"),
        ("c", ScriptedSession, "check_health", "reading a volume", r"▶ \d+s reading a volume"),
        ("e", ScriptedAudit, "read", "", r"▶ \d+s reading the list: Audit"),
    ],
)
async def test_long_wait_has_a_subject_and_a_clock(
    key, owner, method, reported, pattern, gate, long_wait, monkeypatch
) -> None:
    hold(owner, method, gate, monkeypatch, reported)
    async with console(ScriptedSession(healthy())) as (app, pilot):
        await pilot.press(key)
        await matches(app, pilot, pattern)

        gate.set()
        await until(pilot, lambda: not re.search(pattern, screen_text(app)))


@pytest.mark.slow
async def test_running_step_has_a_clock(long_wait) -> None:
    session = ScriptedSession(healthy())
    session.run_gate.clear()
    async with console(session) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "y: run")
        await pilot.press("y")
        await matches(app, pilot, r"▶ stop etcd on n1 \(\d+s\)")
        session.run_gate.set()


async def test_connecting_has_a_clock(long_wait) -> None:
    async with console(ScriptedSession(replace(before_first(), pending=("n1",)))) as (app, pilot):
        await matches(app, pilot, r"Connecting for \d+s: waiting for n1")


def test_short_wait_has_no_clock() -> None:
    assert waits.Wait("reading").clock == ""


@pytest.mark.slow
async def test_y_before_the_review_is_reported_and_runs_nothing(gate, monkeypatch) -> None:
    hold(ScriptedSession, "prepare", gate, monkeypatch)
    session = ScriptedSession(healthy())
    async with console(session) as (app, pilot):
        await pilot.press("x")
        await shows(app, pilot, "You can approve it")
        app.post_message(Key("y", "y"))
        await shows(app, pilot, "Your y was ignored: not all checks are in yet")

        gate.set()
        await shows(app, pilot, EARLY_YES, "y: run")
        assert not session.executed

        await pilot.press("escape", "x")
        assert EARLY_YES not in await shows(app, pilot, "y: run")
