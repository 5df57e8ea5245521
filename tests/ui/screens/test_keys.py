"""The key browser on a real cluster: navigation, search, and editing with concurrent writers."""

import re
import threading
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from pathlib import Path
from unittest.mock import patch

import pytest
from textual.pilot import Pilot
from textual.widgets import Input

from etcdtui.etcd.access import Target
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.rpc import dial
from etcdtui.etcd.values import prefix_range
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ops.engine.records.store import PlanStore
from etcdtui.ops.shared.keys.names import to_text
from etcdtui.paths import state_dir
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.runtime.keys.browser import KeyReader
from etcdtui.runtime.session import Session
from etcdtui.ui.app import EtcdtuiApp
from etcdtui.ui.screens.key_value import ValueScreen
from etcdtui.ui.screens.keys import KeysScreen
from etcdtui.ui.screens.lists.access import KeyAccessScreen
from etcdtui.ui.screens.lists.leases import LeaseKeysScreen
from etcdtui.ui.widgets.tables import Grid
from tests.etcd.encoded import text
from tests.model.views.samples import POD, metadata, stored
from tests.support.etcd import EtcdCluster, running
from tests.ui.pilot import click, escape_until, screen_text, shows, until

SECRET = stored(b"v1", b"Secret", metadata(b"token") + text(2, text(1, b"password") + text(2, b"hunter2")))


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[EtcdCluster]:
    with running(tmp_path_factory.mktemp("browser"), 1) as started:
        yield started


@pytest.fixture
def api(cluster: EtcdCluster) -> Iterator[EtcdWriter]:
    connection = dial(Target(cluster.urls[0], cluster.urls[0].split("://")[1]))
    connection.delete(b"\0", 5, end=b"\0")
    for key, value in {
        b"/app/config": b"port: 80\n", b"/app/hostile\x1b[2J": b"\x1b]0;owned\x07", b"/app/sub/a": b'{"a":1}',
        b"/registry/namespaces/default": b"", b"/registry/pods/default/web": POD,
        b"/registry/secrets/default/token": SECRET,
    }.items():  # fmt: skip
        connection.put(key, value, 20)
    yield connection
    connection.close()


@asynccontextmanager
async def browser(
    cluster: EtcdCluster,
    tmp_path: Path,
    *,
    read_only: bool = False,
    size: tuple[int, int] = (100, 30),
    keys: int = 6,
) -> AsyncIterator[tuple[EtcdtuiApp, Pilot[int]]]:
    audit, store = AuditLog(tmp_path / "audit" / "audit.jsonl"), PlanStore(tmp_path / "plans")
    provider = EndpointsProvider("keys", cluster.urls)
    session = Session(provider, profile="keys", audit=audit, store=store, read_only=read_only)
    app = EtcdtuiApp(session)
    try:
        async with app.run_test(size=size, notifications=True) as pilot:
            await shows(app, pilot, "1 of 1 voters healthy")
            await pilot.press("b")
            await shows(app, pilot, "/app/", "/registry/", f"{keys} keys")
            yield app, pilot
    finally:
        session.close()


async def type_text(pilot: Pilot[int], typed: str) -> None:
    await pilot.press(
        *({"/": "slash", " ": "space", ":": "colon"}.get(character, character) for character in typed)
    )


async def find(app: EtcdtuiApp, pilot: Pilot[int], typed: str) -> None:
    """Open the search field, type the text and press Enter."""
    await pilot.press("slash")
    await type_text(pilot, typed)
    await pilot.press("enter")


@pytest.mark.slow
async def test_navigate_prefixes_and_search_keys(
    cluster: EtcdCluster, api: EtcdWriter, tmp_path: Path
) -> None:
    async with browser(cluster, tmp_path) as (app, pilot):
        await pilot.press("enter")
        shown = await shows(app, pilot, "config", "sub/", "3 keys")
        assert r"hostile\x1b[2J" in shown
        await pilot.press("n")
        await shows(app, pilot, "New key")
        await escape_until(pilot, lambda: isinstance(app.screen, KeysScreen))
        await shows(app, pilot, "config", "3 keys")
        await pilot.press("G", "enter")
        await shows(app, pilot, "/app/sub/", "1 key")
        await pilot.press("question_mark")
        await shows(app, pilot, "who writes", "latest")
        await pilot.press("escape", "escape")
        await shows(app, pilot, "config", "3 keys")
        await pilot.press("escape")
        await shows(app, pilot, "/registry/", "6 keys")
        await find(app, pilot, "web")
        await shows(app, pilot, "registry/pods/default/web", "6 of 6 searched")
        await pilot.press("enter")
        await shows(
            app, pilot, "Pod default/web-1-x", "owner ReplicaSet web-1", "by kubelet", "image: nginx:1"
        )
        await pilot.press("slash", *"image")
        await until(
            pilot, lambda: "web-1-x" not in screen_text(app).split("Pod default")[1].split("\n", 1)[1]
        )
        await pilot.press("escape")
        await shows(app, pilot, "nodeName: node-1")
        await pilot.press("escape", "escape")
        await find(app, pilot, "/registry/po")
        await shows(app, pilot, "pods/", "1 key")
        await escape_until(pilot, lambda: app.screen is app.main)


@pytest.mark.slow
async def test_secret_value_is_hidden_until_revealed(
    cluster: EtcdCluster, api: EtcdWriter, tmp_path: Path
) -> None:
    async with browser(cluster, tmp_path, read_only=True) as (app, pilot):
        await find(app, pilot, "token")
        assert "D: delete" not in await shows(app, pilot, "secrets/default/token", "a: access")
        await pilot.press("e", "D", "n")
        await shows(app, pilot, "Read-only mode")
        assert isinstance(app.screen, KeysScreen) and not app.busy
        await pilot.press("enter")
        assert "password" not in await shows(app, pilot, "Secret default/token", "hidden")
        await pilot.press("e", "D")
        await pilot.press("x")
        shown = await shows(app, pilot, "password: aHVudGVyMg==")
        assert "edit" not in shown and "Ctrl+S" not in shown


@pytest.mark.slow
async def test_edit_is_refused_after_a_concurrent_write(
    cluster: EtcdCluster, api: EtcdWriter, tmp_path: Path
) -> None:
    async with browser(cluster, tmp_path) as (app, pilot):
        await find(app, pilot, "/app/config")
        await shows(app, pilot, "1 key")
        await pilot.press("enter")
        await shows(app, pilot, "port: 80", "version 1")
        await pilot.press("e")
        await shows(app, pilot, "Ctrl+S")
        await type_text(pilot, "my ")
        # Neither Esc nor a concurrent write may discard the edited text.
        await pilot.press("escape")
        await shows(app, pilot, "Esc again", "my port: 80")
        await pilot.press("enter", "ctrl+s")
        await shows(app, pilot, "y: run", "Kubernetes stores its objects")
        api.put(b"/app/config", b"theirs", 20)
        await pilot.press("y")
        await shows(app, pilot, "Refused", "was changed since it was read")
        await pilot.press("escape")
        await shows(app, pilot, "Conflict", "+ theirs")
        await pilot.press("escape")
        await shows(app, pilot, "my port: 80", "Ctrl+S")
        entry = api.get(b"/app/config", 20)
        assert entry is not None and entry.value == b"theirs"
        assert not app.session.interrupted()
        await pilot.press("escape")
        await shows(app, pilot, "Esc again")
        await pilot.press("escape")
        await shows(app, pilot, "theirs", "version 2")
        await pilot.press("e")
        await shows(app, pilot, "Ctrl+S")
        await type_text(pilot, "not ")
        await pilot.press("ctrl+s")
        await shows(app, pilot, "y: run")
        await pilot.press("y")
        await shows(app, pilot, "Done")
        await shows(app, pilot, "not theirs", "version 3")
        await pilot.press("left_square_bracket")
        await shows(app, pilot, "an earlier revision", "version 2")
        await pilot.press("c")
        await shows(app, pilot, "changes from revision", "- port: 80", "+ theirs")
        assert "theirs" not in (tmp_path / "audit" / "audit.jsonl").read_text()
        await pilot.press("D")
        await shows(app, pilot, "y: run", "is deleted")
        await pilot.press("y")
        await shows(app, pilot, "Done")
        await shows(app, pilot, "0 keys")
        assert api.read_range(*prefix_range(b"/app/config"), 5).count == 0


async def test_value_is_scrolled_and_followed_through_its_revisions(
    cluster: EtcdCluster, api: EtcdWriter, tmp_path: Path
) -> None:
    api.put(b"/a-dump", b"first", 20)
    revision = api.put(b"/a-dump", b"\xff" * 1008 + b"end of the value", 20)
    async with browser(cluster, tmp_path, size=(80, 24), keys=7) as (app, pilot):
        await click(app, pilot, "/a-dump")
        await shows(app, pilot, "earlier, later", "00000000")
        await pilot.press("G")
        await shows(app, pilot, "000003f0")
        # Scrolling stops before the text has left the screen.
        await pilot.press(*"l" * 6)
        assert "000003f0" not in await shows(app, pilot, "|end of the value|")

        await pilot.press("left_square_bracket")
        await shows(app, pilot, "an earlier revision", "first")
        await pilot.press("right_square_bracket")
        assert "an earlier revision" not in await shows(app, pilot, "version 2", "00000000")
        api.compact(revision, 20)
        await pilot.press("left_square_bracket")
        await shows(app, pilot, "earlier revisions have been compacted", "version 2")


@pytest.mark.slow
async def test_new_key_is_selected_and_its_watch_ends_with_the_member(
    cluster: EtcdCluster, api: EtcdWriter, tmp_path: Path
) -> None:
    async with browser(cluster, tmp_path) as (app, pilot):
        await pilot.press("n")
        await shows(app, pilot, "Enter: edit the value")
        await pilot.press("z", "enter")
        await shows(app, pilot, "Ctrl+S")
        await pilot.press("v", "ctrl+s")
        await shows(app, pilot, "y: run")
        await pilot.press("y")
        await shows(app, pilot, "7 keys", "version 1")
        await pilot.press("enter")
        await shows(app, pilot, "earlier, later")
        await pilot.press("w")
        await shows(app, pilot, "Changes  z", "watching")
        api.put(b"z", b"second", 20)
        await shows(app, pilot, "+ second")

        (member,) = cluster.procs
        member.kill()
        try:
            await shows(app, pilot, "The watch has ended", "+ second")
        finally:
            member.start()
            cluster.wait_healthy()


async def test_undelete_reports_a_file_of_an_unknown_user(
    cluster: EtcdCluster, api: EtcdWriter, tmp_path: Path
) -> None:
    async with browser(cluster, tmp_path) as (app, pilot):
        app.action_undelete(["--from", "~no-such-user/keys"])
        await shows(app, pilot, "~no-such-user/keys: not a file of deleted keys")


@pytest.mark.slow
async def test_wide_terminal_shows_values_beside_their_keys(
    cluster: EtcdCluster, api: EtcdWriter, tmp_path: Path
) -> None:
    async with browser(cluster, tmp_path, size=(130, 30)) as (app, pilot):
        await find(app, pilot, "/app/")
        await shows(app, pilot, "3 keys", "port: 80")
        await pilot.press("j")
        await shows(app, pilot, "1b 5d 30 3b")
        await find(app, pilot, "/registry/secrets/default/")
        assert "password" not in await shows(app, pilot, "token", "hidden")


@pytest.mark.slow
async def test_closing_screens_before_their_data_arrives_does_not_crash(
    cluster: EtcdCluster, api: EtcdWriter, tmp_path: Path
) -> None:
    async with browser(cluster, tmp_path) as (app, pilot):
        for keys in (
            "enter enter escape",
            "enter enter c [ m c escape",
            "s o escape",
            "W escape",
            "w escape",
            "r o o",
        ):
            await pilot.press(*({"[": "left_square_bracket"}.get(key, key) for key in keys.split()))
        for _ in range(2):
            await escape_until(pilot, lambda: app.screen is app.main)
            await pilot.press("b")
        await pilot.pause(0.5)
        await shows(app, pilot, "6 keys")
        assert api.read_range(*prefix_range(b""), 5, count_only=True).count == 6


async def test_large_prefix_keeps_its_revision_until_it_is_compacted(
    cluster: EtcdCluster, api: EtcdWriter, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("etcdtui.ui.screens.keys.LARGE_PREFIX_KEYS", 2)
    async with browser(cluster, tmp_path) as (app, pilot):
        api.put(b"/app/new", b"1", 20)
        api.compact(api.put(b"/app/newer", b"1", 20), 5)
        await pilot.press("enter")
        await shows(app, pilot, "has been compacted: showing the latest", "newer", "5 keys")


async def test_keys_load_once_a_member_responds(
    cluster: EtcdCluster, api: EtcdWriter, tmp_path: Path
) -> None:
    (member,) = cluster.procs
    member.kill()
    session = Session(EndpointsProvider("keys", cluster.urls), profile="keys", read_only=True)
    app = EtcdtuiApp(session)
    try:
        async with app.run_test(size=(100, 30)) as pilot:
            await pilot.press("b")
            unread = await shows(app, pilot, "not read yet", "no member answers")
            assert "0 keys" not in unread and "No keys" not in unread
            member.start()
            await shows(app, pilot, "/registry/", "6 keys")
    finally:
        session.close()


@pytest.mark.slow
async def test_undelete_hides_the_diff_of_a_secret(
    cluster: EtcdCluster, api: EtcdWriter, tmp_path: Path
) -> None:
    api.compact(api.put(b"/app/secrets/a/gone", b"hunter2", 20), 20)
    api.delete(b"/app/secrets/a/gone", 20)
    async with browser(cluster, tmp_path) as (app, pilot):
        await pilot.press("u")
        await shows(app, pilot, "gone", "1 deleted")
        await pilot.press("v")
        assert "hunter2" not in await shows(app, pilot, "This Secret is hidden")
        await pilot.press("x")
        await shows(app, pilot, "- hunter2")
        await pilot.press("x")
        assert "hunter2" not in await shows(app, pilot, "This Secret is hidden")


@pytest.mark.slow
async def test_undelete_restores_only_the_marked_keys(
    cluster: EtcdCluster, api: EtcdWriter, tmp_path: Path
) -> None:
    states = [
        stored(b"v1", b"Namespace", metadata(b"a") + text(3, text(1, child))) for child in (b"old", b"new")
    ]
    api.put(b"/app/object", states[0], 20)
    before = api.status(20).revision
    api.compact(before, 20)
    api.delete(b"/app/", 5, end=b"/app0")
    api.put(b"/registry/namespaces/default", b"changed", 20)
    api.put(b"/app/new", b"1", 20)
    api.put(b"/app/object", states[1], 20)
    async with browser(cluster, tmp_path, keys=5) as (app, pilot):
        await pilot.press("u")
        await shows(
            app, pilot, "Deleted keys", "/app/config", "/app/sub/a", "3 deleted", "before their deletion"
        )
        # Leaving the review with Esc changes nothing and leaves no values on disk.
        await pilot.press("slash", *"sub/a", "enter", "a")
        await shows(app, pilot, "1 shown", "1 marked", f" {before + 1} ")
        assert "/app/config" not in screen_text(app)
        await pilot.press("escape", "g", "d")
        await shows(app, pilot, "/app/config", "3 marked")
        await pilot.press("d", "space", "enter")
        await shows(app, pilot, "bring back 1 key", "y: run")
        await pilot.press("escape")
        values = state_dir() / "undelete"
        await until(pilot, lambda: not list(values.iterdir()))
        await pilot.press("j", "space")
        api.put(b"/app/sub/a", b"somebody else's", 20)
        await pilot.press("enter")
        await shows(app, pilot, "bring back", "/app/config", "y: run")
        await pilot.press("y")
        await shows(app, pilot, "Done", "left alone: /app/sub/a")
        await until(
            pilot, lambda: "/app/config" not in screen_text(app) and "Deleted keys" in screen_text(app)
        )
        assert api.read_range(*prefix_range(b"/app/"), 5, count_only=True).count == 4
        theirs = api.get(b"/app/sub/a", 20)
        assert theirs is not None and theirs.value == b"somebody else's"
        await pilot.press("t", *str(before), "enter")
        await shows(app, pilot, f"as of revision {before}", "1 deleted", "1 changed", "/app/hostile")
        await shows(app, pilot, "not listed: 1 changed only in status")
        await pilot.press("escape")
        await shows(app, pilot, "/app/", "/registry/", "7 keys")


async def test_undelete_refuses_all_keys_of_several_deletions(
    cluster: EtcdCluster, api: EtcdWriter, tmp_path: Path
) -> None:
    api.compact(api.status(20).revision, 20)
    for key in (b"/app/config", b"/app/sub/a"):
        api.delete(key, 20)
    async with browser(cluster, tmp_path, keys=4) as (app, pilot):
        await pilot.press("u")
        await shows(app, pilot, "2 deleted")
        await pilot.press("a", "enter")
        await shows(app, pilot, "the keys are from 2 separate deletions")
        await pilot.press("escape")
        await shows(app, pilot, "Deleted keys")
        await pilot.press("space", "enter")
        await shows(app, pilot, "bring back 1 key", "y: run")


@pytest.mark.slow
async def test_space_usage_writer_and_watch_screens_show_data(
    cluster: EtcdCluster, api: EtcdWriter, tmp_path: Path
) -> None:
    async with browser(cluster, tmp_path) as (app, pilot):
        await pilot.press("s")
        await shows(app, pilot, "Space used", "/app/", "bytes▼")
        await pilot.press("o", "slash", *"sub", "enter", "D")
        await shows(app, pilot, "Enter: review")
        assert app.screen.query(Input).first().value == "/app/sub/"
        await pilot.press("escape")
        await shows(app, pilot, "keys▼")
        await pilot.press("escape")
        await pilot.press("escape")
        await pilot.press("W")
        await shows(app, pilot, "Who writes", "s left")
        await until(pilot, lambda: api.put(b"/busy/a", b"1", 20) and "/busy/" in screen_text(app))
        await pilot.press("escape")
        await pilot.press("w")
        await until(pilot, lambda: api.put(b"/app/sub/b", b"1", 20) and "PUT" in screen_text(app))
        await pilot.press("escape", "escape")
        await until(pilot, lambda: app.screen is app.main)


@pytest.mark.slow
async def test_ttl_wrapped_value_and_exact_copy(
    cluster: EtcdCluster, api: EtcdWriter, tmp_path: Path
) -> None:
    value = '{"b":1.10,   "a":"' + "é" * 150 + 'END"}\n'
    api.put(b"/app/a-json", value.encode(), 20, lease=api.lease_grant(7200, 20))
    api.put(b"/app/binary", b"\xff\x00", 20)
    async with browser(cluster, tmp_path, size=(80, 24), keys=8) as (app, pilot):
        await pilot.press("enter")
        await shows(app, pilot, "TTL", "1h5")
        await pilot.press("enter")
        assert (await shows(app, pilot, "END")).count("é") == 150
        await pilot.press("y")
        assert app.clipboard == value
        await pilot.press("Y")
        assert app.clipboard.startswith('{\n  "b"')
        await pilot.press("escape", "j", "enter")
        await shows(app, pilot, "ff 00")
        await pilot.press("y")
        await shows(app, pilot, "as base64")
        assert app.clipboard == "/wA="
        cluster.procs[0].freeze()
        try:
            await shows(app, pilot, "The data may be stale")
        finally:
            cluster.procs[0].thaw()


@pytest.mark.slow
async def test_preview_and_row_follow_the_selected_key(
    cluster: EtcdCluster, api: EtcdWriter, tmp_path: Path
) -> None:
    async with browser(cluster, tmp_path, size=(80, 24)) as (app, pilot):
        api.put(b"/app/later", b"", 20)
        await pilot.press("enter")
        await shows(app, pilot, "later", "port: 80", "f: find value", "e: edit", "a: access")
        revision = api.put(b"/app/config", b"port: 81\n", 20)
        shown = await shows(app, pilot, "port: 81")
        assert f"changed at revision {revision} " in shown and "outdated" not in shown
        assert re.search(rf"config .* {revision}\n", shown)
        await pilot.press("r")
        assert "port: 80" not in await shows(app, pilot, f"revision {revision} at", "port: 8")
        api.delete(b"/app/config", 20)
        assert "port" not in await shows(app, pilot, "has been deleted", "3 keys")
        api.put(b"/app/config", b"back", 20, lease=(lease := api.lease_grant(7200, 20)))
        await shows(app, pilot, "back", "version 1", f"lease {lease:x} · TTL", "L: lease")
        await pilot.press("a")
        await until(pilot, lambda: isinstance(app.screen, KeyAccessScreen))
        api.put(b"/app/config", b"while covered", 20)
        await pilot.press("escape")
        await shows(app, pilot, "while covered")
        await escape_until(pilot, lambda: app.screen is app.main)
        await until(pilot, lambda: all(thread.name != "etcdtui-preview" for thread in threading.enumerate()))


@pytest.mark.slow
async def test_prefix_of_a_lock_names_the_holder_and_follows_a_handover(
    cluster: EtcdCluster, api: EtcdWriter, tmp_path: Path
) -> None:
    # The holder is the older key, although it sorts last.
    waiter, holder = sorted((api.lease_grant(600, 20) for _ in range(2)), key=lambda lease: f"{lease:x}")
    api.put(b"/a-lock/%x" % holder, b"worker-7", 20, lease=holder)
    api.put(b"/a-lock/%x" % waiter, b"worker-9", 20, lease=waiter)
    async with browser(cluster, tmp_path, size=(80, 24), keys=8) as (app, pilot):
        await shows(app, pilot, f"holder   lease {holder:x} · TTL", "worker-7", f"waiter 1 lease {waiter:x}")
        api.lease_revoke(holder, 20)
        assert "worker-7" not in await shows(app, pilot, f"holder   lease {waiter:x}", "0 waiters")
        await pilot.press("L")
        await until(pilot, lambda: isinstance(app.screen, LeaseKeysScreen))
        await shows(app, pilot, f"/a-lock/{waiter:x}")


async def test_rows_that_the_cursor_only_passes_are_not_read(
    cluster: EtcdCluster, api: EtcdWriter, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("etcdtui.ui.screens.key_preview.PREFIX_DELAY", 3600)
    monkeypatch.setattr("etcdtui.runtime.keys.preview.WRITE_WINDOW", 0.1)
    api.put(b"/registry/namespaces/default", b"again", 20)
    with patch.object(KeyReader, "first_keys", autospec=True, side_effect=KeyReader.first_keys) as read:
        async with browser(cluster, tmp_path) as (app, pilot):
            await pilot.press("j", "k")
            monkeypatch.setattr("etcdtui.ui.screens.key_preview.PREFIX_DELAY", 0.01)
            await pilot.press("j")
            await shows(app, pilot, "3 keys · ", "busiest keys", " 2  namespaces/default")
    assert [call.args[1] for call in read.call_args_list] == [b"/registry/"]


@pytest.mark.slow
async def test_search_in_values_opens_the_key(cluster: EtcdCluster, api: EtcdWriter, tmp_path: Path) -> None:
    async with browser(cluster, tmp_path, size=(80, 24)) as (app, pilot):
        api.put(b"/app/sub/long", b"filler\n" * 50 + b"x" * 5000 + b" owner=Alice", 20)
        await pilot.press("f", *"alice", "enter")
        await shows(app, pilot, "1 value with 'alice'", "7 of 7 searched", "/app/sub/long", "owner=Alice")
        await pilot.press("enter")
        await until(pilot, lambda: isinstance(app.screen, ValueScreen))
        await pilot.press("escape", "f", *"hunter", "enter")
        assert "aHVudGVy" not in await shows(app, pilot, "secrets/default/token", "Secret is hidden")


@pytest.mark.slow
async def test_watch_shows_diffs_and_stands_still_off_the_last_row(
    cluster: EtcdCluster, api: EtcdWriter, tmp_path: Path
) -> None:
    async with browser(cluster, tmp_path) as (app, pilot):
        await pilot.press("w")
        await shows(app, pilot, "watching")
        api.put(b"/app/config", b"port: 81\n", 20)
        await shows(app, pilot, "- port: 80", "+ port: 81")
        api.put(b"/app/secrets/a", b"hunter2", 20)
        assert "hunter2" not in await shows(app, pilot, "Secret is hidden")
        api.put(b"/app/binary", b"\xff\x1b[2J", 20)
        await shows(app, pilot, "+ 00000000  ff 1b 5b")
        await pilot.press("g")
        api.delete(b"/app/sub/a", 20)
        assert "DELETE" not in await shows(app, pilot, "1 newer", "+ port: 81")
        await pilot.press("G")
        await shows(app, pilot, "DELETE", '-   "a": 1')
        await pilot.press("enter")
        await shows(app, pilot, "/: filter · Esc: close", '-   "a": 1')


@pytest.mark.slow
@pytest.mark.parametrize(
    "prefix", [b"/a/", b"/a\xff/", b" /", pytest.param(b"/a\n/", marks=pytest.mark.long)]
)
async def test_purge_of_a_prefix_deletes_exactly_its_keys(
    cluster: EtcdCluster, api: EtcdWriter, tmp_path: Path, prefix: bytes
) -> None:
    similar = {b"/a/x", b"/a /x", "/a\ufffd/x".encode(), b"/a\\xff/x", b"/ab"} - {prefix + b"x"}
    for key in (prefix + b"x", b"  /x", *similar):
        api.put(key, b"1", 20)
    async with browser(cluster, tmp_path, keys=8 + len(similar)) as (app, pilot):
        app.screen.query_one(Grid).move_to(to_text(prefix))
        await pilot.press("D")
        if prefix in (b"/a/", b" /"):
            await shows(app, pilot, "Enter: review")
            await pilot.press("enter")
        await shows(app, pilot, "purge 1 key", "y: run")
        await pilot.press("y")
        await until(pilot, lambda: not app.busy)
        assert api.get(prefix + b"x", 20) is None
        if prefix == b"/a/":
            # The summary's second suggestion lists the saved keys.
            await shows(app, pilot, "restore the keys")
            await pilot.press("2")
            await shows(app, pilot, "1 deleted", "/a/x")
            await pilot.press("enter")
            await shows(app, pilot, "bring back 1 key", "y: run")
        await escape_until(pilot, lambda: isinstance(app.screen, KeysScreen))
        await shows(app, pilot, f"all  {7 + len(similar)} keys")


async def test_empty_store_names_the_key_that_fills_it(tmp_path: Path) -> None:
    with running(tmp_path / "empty", 1) as empty:
        session = Session(EndpointsProvider("keys", empty.urls), profile="keys")
        app = EtcdtuiApp(session)
        try:
            async with app.run_test(size=(80, 24)) as pilot:
                await pilot.press("b")
                await shows(app, pilot, "No keys. n creates one")
        finally:
            session.close()
