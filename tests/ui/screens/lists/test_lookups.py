"""The lists of leases, users and roles on a real cluster."""

import threading
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, closing

import pytest
from textual.pilot import Pilot

from etcdtui.etcd.access import Credentials
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.rpc import dial
from etcdtui.providers.endpoints import EndpointsProvider, target
from etcdtui.runtime.lookups import leases
from etcdtui.runtime.session import Session
from etcdtui.ui.app import EtcdtuiApp
from etcdtui.ui.screens.lists.access import KeyAccessScreen
from tests.support.etcd import running
from tests.ui.pilot import screen_text, shows, until

HOLDER, WAITER, LAST = 0x2, 0x1, 0x10000 + 99


@pytest.fixture(scope="module")
def api(tmp_path_factory: pytest.TempPathFactory) -> Iterator[EtcdWriter]:
    with (
        running(tmp_path_factory.mktemp("lookups"), 1) as cluster,
        closing(dial(target(cluster.urls[0]))) as api,
    ):
        for lease in (HOLDER, WAITER, *range(0x10000, LAST + 1)):
            api.change("LeaseGrant", 20, ID=lease, TTL=3000 + lease % 0x100)
        for lease in (HOLDER, WAITER):
            api.put(b"/lock/%x" % lease, b"", 20, lease=lease)
        api.put(b"/far/\x1b[2J", b"needle", 20, lease=LAST)
        api.put(b"/services/10000", b"10.0.0.1:80", 20, lease=0x10000)
        yield api


@asynccontextmanager
async def opened(
    api: EtcdWriter, name: str, *, read_only: bool = False
) -> AsyncIterator[tuple[EtcdtuiApp, Pilot[int]]]:
    with closing(
        Session(EndpointsProvider("c", [api.target.url]), profile="c", read_only=read_only)
    ) as session:
        app = EtcdtuiApp(session)
        async with app.run_test(size=(80, 24), notifications=True) as pilot:
            await shows(app, pilot, "1 of 1 voters healthy")
            app.action_list(name)
            yield app, pilot


def row(app: EtcdtuiApp, start: str) -> list[str]:
    return next(line.split() for line in screen_text(app).splitlines() if line.strip().startswith(start))


@pytest.mark.slow
async def test_only_visible_leases_are_read_until_a_filter_needs_all(api: EtcdWriter) -> None:
    async with opened(api, "leases", read_only=True) as (app, pilot):
        await shows(app, pilot, "Leases  102", "lock waiter 1, held by 0000000000000002", "/services/10000")
        assert row(app, f"{HOLDER:016x}")[2:] == ["50m02s", "1", "lock", "holder", "/lock/2"]
        assert "lock" not in row(app, f"{0x10000:016x}")
        assert len(app.screen.reader.known) <= 24
        await pilot.press(*["pagedown"] * 5)
        await shows(app, pilot, " 50m25s     0")
        assert LAST not in app.screen.reader.known
        await pilot.press("D")
        await shows(app, pilot, "not available in read-only mode")
        await pilot.press("slash", "slash", "f", "a", "r", "enter")
        await shows(app, pilot, "1 of 102", "/far/\\x1b[2J")
        await until(pilot, lambda: not app.screen.reader.unread)
        await pilot.press("enter")
        await shows(app, pilot, f"Keys of lease {LAST:016x}", "granted 51m39s", "Enter: value")
        await pilot.press("enter")
        await shows(app, pilot, "needle")
    for thread in threading.enumerate():
        if thread.name == "etcdtui-leases":
            thread.join(20)
            assert not thread.is_alive()


@pytest.mark.slow
async def test_escape_stops_reading_all_leases(api: EtcdWriter, monkeypatch: pytest.MonkeyPatch) -> None:
    async with opened(api, "leases") as (app, pilot):
        await shows(app, pilot, "lock holder")
        monkeypatch.setattr(leases, "SCAN_RATE", 1)
        await pilot.press("o", "o", "o", "O")
        await shows(app, pilot, "granted▼", "Reading all leases")
        await pilot.press("escape")
        await shows(app, pilot, "Stopped: the order and the filter cover only")
        assert LAST not in app.screen.reader.known and app.screen.shown[0] in app.screen.reader.known
        monkeypatch.setattr(leases, "SCAN_RATE", 1000)
        await pilot.press("ctrl+r")
        await until(pilot, lambda: app.screen.selected == LAST)


@pytest.mark.slow
async def test_revoke_is_reviewed(api: EtcdWriter) -> None:
    api.change("LeaseGrant", 20, ID=-5, TTL=600)
    api.put(b"/doomed", b"", 20, lease=-5)
    async with opened(api, "leases") as (app, pilot):
        await shows(app, pilot, "Leases  103", "/doomed")
        await pilot.press("D")
        await shows(app, pilot, "deletes 1 key", "/doomed", "y: run")
        await pilot.press("y")
        await shows(app, pilot, "Revoked lease", "undelete")
        await until(pilot, lambda: len(app.screen_stack[1].items) == 102)
    assert api.get(b"/doomed", 20) is None


@pytest.mark.slow
async def test_from_a_role_to_its_users_and_their_permissions(api: EtcdWriter) -> None:
    api.role_add("app", 20)
    api.role_allow("app", "read", b"/app/", 20)
    for user in ("[b]ann", "bob"):
        api.user_add(Credentials(user, ""), 20)
    api.user_grant("bob", "app", 20)
    async with opened(api, "roles", read_only=True) as (app, pilot):
        await shows(app, pilot, "Authentication is disabled", "prefix /app/")
        await pilot.press("enter")
        assert "ann" not in await shows(app, pilot, "Users with the role app", "Enter: permissions")
        await pilot.press("enter")
        await shows(app, pilot, "Permissions of bob", "grant-permission --prefix app read /app/")
        app.push_screen(screen := KeyAccessScreen(app.session, b"/app/x"))
        await shows(app, pilot, "Access to /app/x", "[b]ann")
        assert row(app, "[b]ann") == ["[b]ann", "yes", "yes", "-"]
        screen.accounts = screen.accounts._replace(is_enabled=True)
        screen.redraw()
        await until(pilot, lambda: row(app, "[b]ann") == ["[b]ann", "no", "no", "-"])
        assert row(app, "bob") == ["bob", "yes", "no", "app:", "prefix", "/app/"]
