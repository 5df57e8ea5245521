"""From the list of snapshots, a real cluster's backups are verified, browsed, compared and restored."""

import os
import threading
import time
from contextlib import asynccontextmanager
from pathlib import Path
from unittest.mock import Mock

import pytest

from etcdtui import paths
from etcdtui.config.profiles import Snapshots
from etcdtui.ops.shared.backups.snapshots import directory_for
from etcdtui.ops.shared.backups.store import SnapshotStore
from etcdtui.ui.app import EtcdtuiApp
from tests.ops.shared.backups.conftest import fake_s3, save
from tests.support import consoles
from tests.support.object_storage import BUCKET
from tests.support.timeouts import scaled_timeout
from tests.ui.pilot import click, console, escape_until, focused, screen_text, shows, until
from tests.ui.scripted import ScriptedSession, healthy

__all__ = ["fake_s3"]


@pytest.fixture(autouse=True)
def own_data(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "data"))


@asynccontextmanager
async def opened(tmp_path):
    with consoles.cluster(tmp_path / "c", 1) as provider, consoles.console(provider, tmp_path) as session:
        consoles.ready(session, 1)
        api, app = provider.dial(provider.seeds()[0]), EtcdtuiApp(session)
        api.put(b"/app/config", b'{"mode": "old"}', 20)
        api.put(b"/app/gone", b"kept", 20)
        async with app.run_test(size=(80, 24), notifications=True) as pilot:
            await shows(app, pilot, "1 of 1 voters healthy")
            yield app, pilot, api
        api.close()


@pytest.mark.slow
async def test_snapshot_is_browsed_compared_and_restored_without_a_path(tmp_path):
    async with opened(tmp_path) as (app, pilot, api):
        save(SnapshotStore.at(directory_for("lab")), api, cluster_id=app.session.state().cluster_id)
        api.put(b"/app/config", b'{"mode": "new"}', 20)
        api.put(b"/app/later", b"1", 20)
        api.delete(b"/app/gone", 20)
        await pilot.press("colon", *"snapshots", "enter")
        await shows(app, pilot, "when saved", "same", "local")
        snapshots = app.screen
        await pilot.press("v")
        await shows(app, pilot, "✔ just now", "SHA-256 verified")
        await pilot.press("b")
        await shows(app, pilot, "✔ restores", "restored into a temporary etcd")

        await pilot.press("enter")
        await shows(app, pilot, "/app/", "2 keys")
        await escape_until(pilot, lambda: app.screen is snapshots)

        await pilot.press("c")
        await shows(app, pilot, "1 deleted · 1 changed · 1 created")
        await pilot.press("slash", *"config", "enter", "v")
        await shows(app, pilot, '"old"', '"new"')
        await pilot.press("escape", "escape", "a")
        # A key that is newer than the snapshot has no value to bring back.
        await shows(app, pilot, "2 marked")
        await pilot.press("a", "slash", *"gone", "enter", "enter")
        await shows(app, pilot, "bring back 1 key", "y: run")
        await pilot.press("y")
        await until(pilot, lambda: api.get(b"/app/gone", 20) and not app.busy)
        assert api.get(b"/app/config", 20).value == b'{"mode": "new"}'
        await escape_until(pilot, lambda: app.screen is snapshots)

        await pilot.press("R")
        await focused(app, pilot, "field-0")
        assert app.focused.value == snapshots.selected.location


@pytest.mark.slow
async def test_remote_encrypted_foreign_and_damaged_snapshots_are_told_apart(tmp_path, fake_s3, monkeypatch):
    key = pytest.importorskip("pyrage").x25519.Identity.generate()
    (identity := tmp_path / "key.txt").write_text(f"{key}\n")
    async with opened(tmp_path) as (app, pilot, api):
        local, remote = directory_for("lab"), f"s3://{BUCKET}/lab/"
        cut, flipped = (local / save(SnapshotStore.at(local), api)[0] for _ in range(2))
        whole = flipped.read_bytes()
        cut.write_bytes(whole[:5000])
        flipped.write_bytes(whole[:9000] + bytes([whole[9000] ^ 1]) + whole[9001:])
        (foreign := local / "cron[b]\x1b[2J.db").write_bytes(whole)
        os.utime(foreign, (0, time.time() - 90_000))
        name, _ = save(SnapshotStore.at(remote), api, recipient=str(key.to_public()))
        monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
        app.session.snapshots = Snapshots(to=remote)
        await pilot.press("colon", *"snapshots", "enter")
        text = await shows(app, pilot, "Snapshots  4", "remote", "✖ incomplete", "1d01h", "other")
        assert "\x1b" not in text
        assert [Path(backup.location) for backup in app.screen.shown[1:]] == [flipped, cut, foreign]

        await pilot.press("g", "v", *"/missing", "enter")
        await shows(app, pilot, "/missing: No such file")
        assert "✖ failed" not in screen_text(app)
        await pilot.press("enter")
        app.focused.value = str(identity)
        await pilot.press("enter")
        await shows(app, pilot, "/app/", "2 keys")
        copy = paths.cache_dir() / "snapshots" / name.removesuffix(".age")
        assert copy.exists()
        await pilot.press("escape")
        # The decrypted copy is deleted with its screen.
        await until(pilot, lambda: not copy.exists())

        await pilot.press("j", "v", "G", "v")
        await shows(app, pilot, "✖ failed", "✔ just now", "cron[b]")


@pytest.mark.slow
async def test_added_directory_is_listed_and_opening_can_be_cancelled(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("zq").mkdir()
    for name, saved_at in (("old.db", 1000), ("new.db", 2000)):
        Path("zq", name).touch()
        os.utime(Path("zq", name), (0, saved_at))
    verified, file = threading.Event(), Mock()

    def verify_slowly(*_):
        verified.wait(scaled_timeout(60))
        return file

    monkeypatch.setattr("etcdtui.ui.screens.lists.snapshots.verified_keys", verify_slowly)
    session = ScriptedSession(healthy())
    session.snapshots = Snapshots()
    async with console(session) as (app, pilot):
        app.action_list("snapshots")
        await shows(app, pilot, "No snapshots")
        await pilot.press("a", *"zq", "enter", "a", *"zz", "enter")
        await shows(app, pilot, "Snapshots  2", "No snapshots in zz")
        await click(app, pilot, "saved at")
        await shows(app, pilot, "saved at▲")
        assert [backup.name for backup in app.screen.shown] == ["old.db", "new.db"]
        await pilot.press("slash", *"zq/n", "enter", "enter")
        await shows(app, pilot, "1 of 2", "opening; Esc cancels")

        await pilot.press("escape")
        verified.set()
        await until(pilot, lambda: file.close.called)
        assert "opening" not in await shows(app, pilot, "Snapshots  1 of 2")
        await escape_until(pilot, lambda: app.screen is app.main)
