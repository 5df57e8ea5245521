"""Helpers that run the console under Textual's pilot and read its screen as text."""

import time
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from typing import Any

from textual.pilot import Pilot

from etcdtui.ui.app import EtcdtuiApp
from tests.support.timeouts import scaled_timeout
from tests.ui.scripted import ScriptedSession

SIZES = [(80, 24), (120, 36), (200, 50)]


def screen_text(app: EtcdtuiApp) -> str:
    """Return the visible screen as text, including panels above the main screen."""
    width, height = app.size
    strips = app.screen._compositor.render_strips(app.size)
    lines = ["".join(segment.text for segment in strip).ljust(width) for strip in strips]
    return "\n".join(line.rstrip() for line in lines[:height])


@asynccontextmanager
async def console(
    session: ScriptedSession, size: tuple[int, int] = (80, 24), **kwargs: Any
) -> AsyncIterator[tuple[EtcdtuiApp, Pilot[int]]]:
    """Yield a running console that has drawn its first frame and subscribed to the session."""
    app = EtcdtuiApp(session, **kwargs)
    # On a busy machine, a notification could expire before the test checks it.
    app.NOTIFICATION_TIMEOUT = 3600  # type: ignore[misc]
    async with app.run_test(size=size, notifications=True) as pilot:
        await until(pilot, session.started.is_set)
        yield app, pilot


async def until(pilot: Pilot[int], condition: Callable[[], object], timeout: float = 20) -> None:
    """Run the console until the condition is true."""
    deadline = time.monotonic() + scaled_timeout(timeout)
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError(f"not in {timeout}s:\n{screen_text(pilot.app)}")  # type: ignore[arg-type]
        await pilot.pause(0.01)
    await pilot.pause()


async def escape_until(pilot: Pilot[int], condition: Callable[[], object]) -> None:
    """Press Esc until the condition is true. The number of presses varies, because Esc also stops a read."""
    for _ in range(20):
        if condition():
            return
        await pilot.press("escape")
    await until(pilot, condition)


async def shows(app: EtcdtuiApp, pilot: Pilot[int], *words: str) -> str:
    """Wait until the screen shows all of the words, and return the screen's text."""
    await until(pilot, lambda: all(word in screen_text(app) for word in words))
    return screen_text(app)


async def click(app: EtcdtuiApp, pilot: Pilot[int], text: str) -> None:
    """Wait until the screen shows a text, and click its first occurrence."""
    before, _, _ = (await shows(app, pilot, text)).partition(text)
    *above, left = before.split("\n")
    await pilot.click(offset=(len(left), len(above)))


async def focused(app: EtcdtuiApp, pilot: Pilot[int], id: str) -> None:
    """Wait until the widget with this ID has the focus. A panel is drawn before it gets the focus."""
    await until(pilot, lambda: app.focused is not None and app.focused.id == id)


async def feed(pilot: Pilot[int], session: ScriptedSession, state: Any) -> None:
    """Feed a snapshot and wait until it is drawn."""
    session.feed(state)
    app = pilot.app
    assert isinstance(app, EtcdtuiApp)
    await until(pilot, lambda: app.main.state is state)
