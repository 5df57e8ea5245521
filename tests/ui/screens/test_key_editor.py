"""Editing keys on a real cluster. `$EDITOR` runs without a terminal, so the handover is not proved."""

import stat
import subprocess
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any
from unittest.mock import patch

import pytest
from textual.events import Paste
from textual.pilot import Pilot

from etcdtui.errors import EtcdtuiError, UsageError
from etcdtui.etcd.access import Target
from etcdtui.etcd.rpc import dial
from etcdtui.ops.actions.keys import parse_ttl, plan_delete, plan_put
from etcdtui.ops.arguments.keys import PutKey
from etcdtui.ops.engine.plan import Outcome, Plan
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.runtime.keys.browser import KeyReader
from etcdtui.runtime.session import Session
from etcdtui.ui.app import EtcdtuiApp
from etcdtui.ui.screens.key_value import ValueScreen, edit_key, new_key
from tests.support.etcd import EtcdCluster, running
from tests.ui.pilot import screen_text, shows, until


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[EtcdCluster]:
    with running(tmp_path_factory.mktemp("editor"), 1) as started:
        yield started


@pytest.fixture
def api(cluster: EtcdCluster) -> Iterator[Any]:
    connection = dial(Target(cluster.urls[0], cluster.urls[0].split("://")[1]))
    connection.delete(b"\0", 20, end=b"\0")
    yield connection
    connection.close()


@pytest.fixture
def session(cluster: EtcdCluster, tmp_path: Path) -> Iterator[Session]:
    audit, store = AuditLog(tmp_path / "audit" / "audit.jsonl"), PlanStore(tmp_path / "plans")
    opened = Session(EndpointsProvider("keys", cluster.urls), profile="keys", audit=audit, store=store)
    yield opened
    opened.close()


@asynccontextmanager
async def console(session: Session) -> AsyncIterator[tuple[EtcdtuiApp, Pilot[int]]]:
    app = EtcdtuiApp(session)
    async with app.run_test(size=(80, 24), notifications=True) as pilot:
        await shows(app, pilot, "1 of 1 voters healthy")
        yield app, pilot


async def answer(app: EtcdtuiApp, pilot: Pilot[int], key: str, *words: str) -> None:
    """Press a key once the screen shows the words."""
    await shows(app, pilot, *words)
    await pilot.press(key)


def lease_ids(api: Any) -> set[int]:
    return {lease.ID for lease in api.ask("LeaseLeases", 20).leases}


@pytest.mark.slow
async def test_conflict_keeps_the_text_and_merges(session: Session, api: Any, tmp_path: Path) -> None:
    lease, written = api.lease_grant(600, 20), list[bytes]()
    api.put(b"/k", b'{"port":80, "word":"hunter2","n":1}\r\n', 20, lease=lease)
    async with console(session) as (app, pilot):
        edit_key(app, session, b"/k", written.append)
        await answer(app, pilot, "ctrl+s", "stored as one line", '"word":"hunter2"')
        await answer(app, pilot, "ctrl+f", "nothing to write")
        await pilot.press("8", "0", "enter", "x", "ctrl+s")
        await answer(app, pilot, "escape", "no longer valid JSON: line 2, column 10", "y: run")
        await pilot.press("backspace", "9", "escape")
        await answer(app, pilot, "enter", "Esc again")
        await pilot.press("ctrl+s")
        await shows(app, pilot, '-   "port":80', '+   "port":9', "y: run")
        api.put(b"/k", b'{"port":80, "word":"hunter2","n":2}\r\n', 20, lease=lease)
        await pilot.press("y")
        await answer(app, pilot, "escape", "Refused", "Esc: close")
        await answer(app, pilot, "m", "Another client changed", '+   "n":2', "m: merge")
        await answer(app, pilot, "y", '+   "port":9', "y: run")
        await until(pilot, lambda: written == [b"/k"] and app.screen is app.main)
    stored = api.get(b"/k", 20)
    assert (stored.value, stored.lease) == (b'{"port":9, "word":"hunter2","n":2}\r\n', lease)
    assert not any(b"hunter2" in file.read_bytes() for file in tmp_path.rglob("*") if file.is_file())


async def test_expired_key_is_only_created_again_on_request(session: Session, api: Any) -> None:
    lease = api.lease_grant(600, 20)
    api.put(b"/k", b"a\rb\x1b[2J\n", 20, lease=lease)
    async with console(session) as (app, pilot):
        edit_key(app, session, b"/k", lambda _: None)
        await shows(app, pilot, "a␍b␛[2J")
        app.post_message(Paste("1\r2\u2028"))
        await shows(app, pilot, "2�a␍b")
        api.lease_revoke(lease, 20)
        await pilot.press("ctrl+s")
        await answer(app, pilot, "o", "its lease has expired", "o: create it again")
        await shows(app, pilot, "is created again without", "y: run")
        assert api.get(b"/k", 20) is None
        await pilot.press("y")
        await until(pilot, lambda: app.screen is app.main)
    assert api.get(b"/k", 20).value == "1\n2\u2028a\rb\x1b[2J\n".encode()


async def test_text_survives_a_failed_read_and_is_not_written_twice(session: Session, api: Any) -> None:
    api.put(b"/k", b"\x1b", 20)
    async with console(session) as (app, pilot):
        edit_key(app, session, b"/k", lambda _: None)
        await answer(app, pilot, "a", "␛", "Ctrl+S")
        await pilot.press("shift+right", "ctrl+c")
        assert app.clipboard == "\x1b"

        with patch.object(KeyReader, "get", side_effect=EtcdtuiError("no member answers")):
            await pilot.press("ctrl+s")
            await shows(app, pilot, "the key cannot be read: no member answers", "a␛")

        revision = api.put(b"/k", b"ab", 20)
        await pilot.press("b", "ctrl+s")
        await shows(app, pilot, "The key already has this value")
        await until(pilot, lambda: app.screen is app.main)
    assert api.get(b"/k", 20).mod_revision == revision


@pytest.mark.slow
async def test_new_key_with_a_ttl(session: Session, api: Any) -> None:
    api.put(b"/a/b", b"", 20)
    async with console(session) as (app, pilot):
        new_key(app, session, b"/a/", lambda _: None)
        await answer(app, pilot, "b", "Enter: edit the value")
        await pilot.press("enter")
        await answer(app, pilot, "c", "already exists", "Enter: edit the value")
        await pilot.press("tab", "x", "enter")
        await answer(app, pilot, "tab", "not a duration", "Enter: edit the value")
        await pilot.press("1", "h", "enter")
        await answer(app, pilot, "v", "Create /a/bc")
        await pilot.press("ctrl+s")
        await answer(app, pilot, "y", "expires 1 hour after", "+ v", "y: run")
        await until(pilot, lambda: app.screen is app.main)
    assert 3000 < api.lease_ttl(api.get(b"/a/bc", 20).lease, 20) <= 3600


@pytest.mark.slow
async def test_external_editor(session: Session, api: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    files: list[Path] = []

    async def without_terminal(_: object, argv: list[str]) -> tuple[int, str]:
        files.append(Path(argv[-1]))
        assert [stat.S_IMODE(path.stat().st_mode) for path in (files[-1], files[-1].parent)] == [0o600, 0o700]
        code = subprocess.call(argv)
        return code, f"exit status {code}"

    monkeypatch.setattr("etcdtui.ui.external_editor.in_terminal", without_terminal)
    api.put(b"/k", b"a: 1\r\nb: 2", 20)
    async with console(session) as (app, pilot):
        edit_key(app, session, b"/k", lambda _: None)
        await answer(app, pilot, "z", "b: 2")
        for editor, message in (
            ("no-such-editor", "was not found"),
            ("rm", "cannot be used"),
            ("""sh -c 'echo lost > "$0"; exit 3'""", "exit status 3"),
        ):
            monkeypatch.setenv("VISUAL", editor)
            await pilot.press("ctrl+o")
            await shows(app, pilot, message, "za: 1")
        monkeypatch.setenv("VISUAL", r"""sh -c 'sed -i s/2/3/ "$0"; printf "\r\n" >> "$0"'""")
        await pilot.press("ctrl+o")
        await answer(app, pilot, "y", "+ b: 3", "y: run")
        await until(pilot, lambda: app.screen is app.main)
    assert api.get(b"/k", 20).value == b"za: 1\r\nb: 3"
    assert len(files) == 3 and not any(file.parent.exists() for file in files)


@pytest.mark.slow
async def test_invisible_characters_are_shown_and_leave_the_console_unchanged(
    session: Session, api: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    value, files = '["a\u200cb",1.10]\n'.encode(), list[bytes]()

    async def editor(_: object, argv: list[str]) -> tuple[int, str]:
        files.append(Path(argv[-1]).read_bytes())
        Path(argv[-1]).write_bytes(files[-1].replace(b",1", b",\n  2"))
        return 0, ""

    monkeypatch.setattr("etcdtui.ui.external_editor.in_terminal", editor)
    monkeypatch.setenv("VISUAL", "true")
    api.put(b"/k", value[:-1], 20)
    api.put(b"/k", value, 20)
    async with console(session) as (app, pilot):
        app.push_screen(screen := ValueScreen(session, KeyReader(session), b"/k", False))
        await answer(app, pilot, "c", "a<U+200C>b", "1.10", "newline")
        await answer(app, pilot, "e", "+ ]↵")
        await answer(app, pilot, "down", "Ctrl+S")
        await pilot.press("ctrl+x", "ctrl+v", "ctrl+o")
        await answer(app, pilot, "y", "y: run")
        await until(pilot, lambda: app.screen is screen)
        assert app.clipboard == '  "a\u200cb",\n'
    assert files == [value] and api.get(b"/k", 20).value == value.replace(b",1", b",2")


@pytest.mark.slow
async def test_value_screen_follows_the_key_and_edits_can_be_discarded(session: Session, api: Any) -> None:
    api.put(b"/k", b"first", 20)
    async with console(session) as (app, pilot):
        app.push_screen(screen := ValueScreen(session, KeyReader(session), b"/k", False))
        await shows(app, pilot, "first", "version 1")
        api.put(b"/k", b"second", 20)
        assert "second" in await shows(app, pilot, "version 2")
        await pilot.press("e")
        await answer(app, pilot, "x", "Ctrl+S")
        await pilot.press("escape")
        await answer(app, pilot, "escape", "Esc again")
        await until(pilot, lambda: app.screen is screen)
        assert "xsecond" not in screen_text(app)
        api.delete(b"/k", 20)
        await shows(app, pilot, "no longer exists")


@pytest.mark.parametrize(
    ("key", "size", "cause"),
    [
        (b"/taken", 1, "already exists"),
        (b"/k", 1_600_000, "max-request-bytes"),
        (b"/k", 3_000_000, "max-request-bytes"),
    ],
)
def test_refused_creation_leaves_no_lease(
    session: Session, api: Any, key: bytes, size: int, cause: str
) -> None:
    session.start()
    api.put(b"/taken", b"x", 20)
    before = lease_ids(api)
    result = session.execute(plan_put(session.changes.request(), key, b"x" * size, None, ttl=600))
    assert result.outcome is Outcome.REFUSED and cause in result.cause
    assert lease_ids(api) <= before and not session.interrupted()


def test_stored_plan_has_no_value_and_any_key(session: Session, api: Any) -> None:
    session.start()
    plan = plan_put(session.changes.request(), b"/\xff", b"hunter2", None, diff=["+ hunter2"])
    assert "hunter2" not in str(plan.to_json())
    assert Plan.from_json(plan.to_json()).steps == plan.steps
    assert session.execute(plan).outcome is Outcome.DONE
    session.execute(plan_delete(session.changes.request(), b"/\xff", api.get(b"/\xff", 20).mod_revision))
    assert api.get(b"/\xff", 20) is None
    assert PutKey.read({"key": "/old", "mod_revision": 1, "kept": "kept-0", "lease": 0}).ttl == 0


@pytest.mark.parametrize("text", ["0", "-5", "1.5", "10ms", "soon", "999999w"])
def test_bad_ttl_is_refused(text: str) -> None:
    with pytest.raises(UsageError):
        parse_ttl(text)
