"""Presses every key on every screen, then seeded random keys, and fails on any exception.

Screens are found by pressing keys and by running every command of the palette, so new actions and panels are
covered without a change here. Plans are made and reviewed on a real cluster, but their steps are not run.
"""

import asyncio
import importlib
import os
import pkgutil
import random
import threading
import time
from collections import deque
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager
from functools import partial
from unittest import mock

import pytest
from textual.events import Key
from textual.keys import key_to_character
from textual.screen import Screen
from textual.widgets import Input, TextArea

import etcdtui.ui
from etcdtui import paths
from etcdtui.config.profiles import LocalProfile, UiSettings
from etcdtui.errors import EtcdtuiError
from etcdtui.etcd.access import Credentials
from etcdtui.ops.engine.plan import Outcome, Result
from etcdtui.providers.local.demo import open_demo
from etcdtui.providers.local.provider import LocalProvider
from etcdtui.runtime.fleet import Fleet
from etcdtui.runtime.session import Session
from etcdtui.ui.app import EtcdtuiApp
from etcdtui.ui.screens.action import DismissPanel, InterruptedScreen, QuitPanel
from etcdtui.ui.screens.key_editor import ConflictPanel
from etcdtui.ui.screens.lists.base import ListScreen
from etcdtui.ui.screens.lists.undelete import SecretDiff
from etcdtui.ui.screens.prompts import ChoicePanel, HostKeyPanel, SecretPanel
from etcdtui.ui.screens.quit import LeavePanel
from tests.model.views.samples import POD
from tests.support.timeouts import scaled_timeout
from tests.support.tools import etcd
from tests.ui.pilot import screen_text, until
from tests.ui.scripted import interrupted

STORES = {
    "empty": {},
    "filled": {
        b"/a": b'{"text": "' + b"x" * 500 + b'"}', b"/app/[b]\x1b[2J\xff": b"\x00\xff", b"/app/empty": b"",
        b"/app/" + b"long" * 500: "日本語\t".encode() * 99, b"/registry/namespaces/default": b"",
        b"/registry/pods/default/web": POD,
    },
}  # fmt: skip
UNBOUND_KEYS = ("enter", "escape", "space", "tab", "slash", "x", "left_square_bracket")
"""Pressed on every screen besides its bindings, because some screens handle keys themselves."""
RANDOM_KEYS = 12
"""Length of the random sequence that starts on each screen. ETCDTUI_TEST_SEED selects other sequences."""
TYPED = ("slash", "a", "left_square_bracket", "1")
PLAN = interrupted("p1", "restart n1", "its console exited")
PANELS: list[Callable[[], Screen]] = [
    lambda: SecretPanel("password of root"),
    lambda: HostKeyPanel("n1", "SHA256:abc"),
    lambda: ChoicePanel("Clusters", [("a", "first"), ("b", "second")]),
    lambda: QuitPanel(PLAN.entry.plan),
    lambda: DismissPanel(PLAN),
    lambda: InterruptedScreen([PLAN]),
    lambda: LeavePanel([]),
    lambda: SecretDiff("key", []),
    lambda: ConflictPanel(None, None, [], can_merge=True),
]
"""Panels that no key opens on a healthy local cluster."""
NEED_DATA = {"ValueScreen", "ChangeScreen", "KeyAccessScreen", "LeaseKeysScreen", "PermissionsScreen"}
"""Screens that need a key, a change or a user."""
_WORKERS = ("etcdtui-work", "etcdtui-prepare", "etcdtui-run", "etcdtui-feed")
_ENDLESS = ("WatchScreen", "WritersScreen")
"""Screens that keep reading."""

Route = tuple[str | Callable[[], object], ...]
"""Keys and functions that lead from the main screen to another one."""


@pytest.fixture(scope="module", params=STORES)
def provider(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[LocalProvider]:
    opened = open_demo(tmp_path_factory.mktemp("keys") / request.param, nodes=1, binary=etcd())
    api = opened.dial(opened.seeds()[0])
    try:
        deadline = time.monotonic() + scaled_timeout(30)
        while not _has_leader(api):
            assert time.monotonic() < deadline
            time.sleep(0.05)
        for key, value in STORES[request.param].items():
            for name in (key, key + b"-deleted"):
                api.put(name, b"earlier", 20)
                api.put(name, value, 20, lease=api.lease_grant(3600, 20))
            api.delete(key + b"-deleted", 20)
        if request.param == "filled":
            api.user_add(Credentials("ann", "secret"), 20)
            api.role_add("app", 20)
            api.role_allow("app", "read", b"/app/", 20)
            api.user_grant("ann", "app", 20)
        yield opened
    finally:
        api.close()
        opened.shutdown(everything=True)


def _has_leader(api) -> bool:
    try:
        return bool(api.status(5).leader)
    except EtcdtuiError:
        return False


class Operator:
    """Presses keys without the pilot, which waits for an idle CPU after each one."""

    def __init__(self, app: EtcdtuiApp) -> None:
        self.app = app
        self.pressed: deque[str] = deque(maxlen=40)

    @property
    def screen(self) -> str:
        return type(self.app.screen).__name__

    def keys(self) -> list[str]:
        """Return the keys of the current screen: one for each of its actions, and the unbound ones."""
        screen = self.app.screen
        bound = {active.binding.action: key for key, active in screen.active_bindings.items()}
        own = [action.key for action in screen.actions()] if isinstance(screen, ListScreen) else []
        return list(dict.fromkeys([*UNBOUND_KEYS, *bound.values(), *own]))

    async def press(self, *keys: str, wait: bool = True) -> None:
        for key in keys:
            self.pressed.append(f"{self.screen}:{key}")
            self.app.post_message(Key(key, "/" if key == "slash" else key_to_character(key)))
            await self.settle(threads=wait)

    async def settle(self, *, threads: bool = True) -> None:
        """Wait until the console has handled its input and drawn the results of its background work."""
        app, deadline, calm = self.app, time.monotonic() + scaled_timeout(20), 0
        while calm < 2:
            assert app._exception is None and app.is_running, list(self.pressed)
            assert time.monotonic() < deadline, f"{list(self.pressed)}\n{screen_text(app)}"
            await asyncio.sleep(0.001)
            waiting = threads and not any(type(s).__name__ in _ENDLESS for s in app.screen_stack)
            busy = waiting and any(thread.name in _WORKERS for thread in threading.enumerate())
            queued = app._handling or app.message_queue_size or app.screen.message_queue_size
            unready = not app.screen.is_mounted or not getattr(app.screen, "ready", True)
            calm = 0 if busy or queued or unready else calm + 1

    async def follow(self, route: Route) -> None:
        """Return to the main screen, and take a route from there."""
        for _ in range(30):
            if self.app.screen is self.app.main:
                break
            await self.press("escape")
        assert self.app.screen is self.app.main, f"Esc does not close {self.screen}: {list(self.pressed)}"
        await self.press("escape")
        assert not self.app.busy, list(self.pressed)
        self.app.session.paused = False
        for move in route:
            if isinstance(move, str):
                await self.press(move)
            else:
                self.pressed.append(str(getattr(move, "args", move)))
                self.app.call_later(move)
                await self.settle()

    def _open(self, make: Callable[[], Screen]) -> None:
        self.app.push_screen(make())

    async def explore(self) -> dict[str, Route]:
        """Press every key on every screen, and return the route to each screen."""
        app, routes, pending = self.app, {"MainScreen": ()}, deque(["MainScreen"])

        def arrived(route: Route) -> None:
            if self.screen not in routes:
                routes[self.screen] = route
                pending.append(self.screen)

        openers: list[Callable[[], object]] = [
            command.run for command in app.commands() if not command.title.startswith("Theme:")
        ]
        for opener in [*openers, *(partial(self._open, make) for make in PANELS)]:
            await self.follow((opener,))
            arrived((opener,))
            if self.screen == "Form":
                await self.press("enter")
                arrived((opener, "enter"))
            elif self.screen == "Review" and app.screen.allowed:
                await self.press("y")
                arrived((opener, "y"))
            elif self.screen == "KeysScreen":
                await self.press("n", *TYPED, "enter")
                arrived((opener, "n", *TYPED, "enter"))
        while pending:
            name = pending.popleft()
            await self.follow(routes[name])
            for key in self.keys():
                if self.screen != name:
                    await self.follow(routes[name])
                screen, focused = app.screen, app.focused
                await self.press(key)
                arrived((*routes[name], key))
                if app.screen is screen and app.focused is not focused and isinstance(app.focused, Input):
                    await self.press(*TYPED, "enter")
                    arrived((*routes[name], key, *TYPED, "enter"))
                    await self.follow(routes[name])
                elif screen in app.screen_stack[:-1] and not isinstance(app.focused, TextArea):
                    await self.press("escape")
        return routes


@asynccontextmanager
async def operating(provider: LocalProvider, size: tuple[int, int]) -> AsyncIterator[Operator]:
    session = Session(provider, profile=provider.name)
    fleet = Fleet([LocalProfile(name=provider.name, directory=provider.directory)], lambda _: UiSettings())
    fleet.adopt(session)
    app = EtcdtuiApp(session, fleet=lambda: fleet)
    try:
        async with app.run_test(size=size, notifications=True) as pilot:
            await until(pilot, lambda: app.main.state.leader_id and app.main.state.members)
            if provider.directory.name == "filled":
                # One real change, for the audit log.
                plan = session.prepare("snapshot-save", None, {"directory": str(paths.state_dir() / "saved")})
                assert (await asyncio.to_thread(session.execute, plan)).outcome is Outcome.DONE
            with (
                mock.patch.object(
                    session, "execute", lambda plan, **_: Result(plan, Outcome.FAILED, "not run")
                ),
                mock.patch.object(app, "exit"),
            ):
                yield Operator(app)
    finally:
        session.close()
    # Exceptions in threads are saved there.
    assert [path.read_text() for path in paths.state_dir().glob("crash-*")] == []


def all_screens() -> set[str]:
    """Return the names of the console's screens, without their base classes."""
    for module in pkgutil.walk_packages(etcdtui.ui.__path__, "etcdtui.ui."):
        importlib.import_module(module.name)
    classes = [Screen]
    for base in classes:
        classes += base.__subclasses__()
    own = (c for c in classes if c.__module__.startswith("etcdtui.ui.") and ".wizard" not in c.__module__)
    return {c.__name__ for c in own if not c.__subclasses__()}


@pytest.mark.long
@pytest.mark.timeout(600)
async def test_every_key_on_every_screen_then_random_keys(provider: LocalProvider) -> None:
    filled = provider.directory.name == "filled"
    seed = int(os.environ.get("ETCDTUI_TEST_SEED", "1"))
    choose = random.Random(f"{seed} {filled}")
    async with operating(provider, (120, 36) if filled else (80, 24)) as operator:
        routes = await operator.explore()
        assert all_screens() - routes.keys() == (set() if filled else NEED_DATA)
        for route in routes.values():
            await operator.follow(route)
            for _ in range(RANDOM_KEYS):
                # Half of the keys arrive while background work is still running.
                await operator.press(choose.choice(operator.keys()), wait=choose.random() < 0.5)
