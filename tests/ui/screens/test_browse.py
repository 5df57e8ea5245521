"""The key browser can open a snapshot or a stopped member's data directory like a live cluster."""

from pathlib import Path

import pytest

from etcdtui.etcd.rpc import dial
from etcdtui.etcd.storage.snapshot_file import SnapshotFile
from etcdtui.providers.endpoints import target
from etcdtui.providers.offline.snapshot_provider import SnapshotProvider
from etcdtui.runtime.session import Session
from etcdtui.ui.app import BrowserApp
from tests.support.etcd import running
from tests.support.timeouts import scaled_timeout
from tests.ui.pilot import escape_until, screen_text, shows


@pytest.mark.slow
@pytest.mark.parametrize("name", ["backup.db", "data directory"])
async def test_file_is_browsed_without_etcd(tmp_path: Path, name: str) -> None:
    file = tmp_path / name
    with running(tmp_path / "cluster", 1) as cluster:
        api = dial(target(cluster.urls[0]))
        for number in range(50):
            api.put(
                b"/app/%02d" % number,
                b"value %d" % number,
                5,
                lease=api.lease_grant(60, 20) if number == 7 else 0,
            )
        api.put(b"/app/07", b"newer", 20)
        api.delete(b"/app/08", 20)
        if file.suffix:
            file.write_bytes(b"".join(api.snapshot(30)))
        api.close()
        if not file.suffix:
            member = cluster.procs[0]
            member.signal(15)
            assert member.process is not None
            member.process.wait(scaled_timeout(30))
            member.data_dir.rename(file)
    session = Session(SnapshotProvider(SnapshotFile(file)), profile=name, read_only=True)
    app = BrowserApp(session)
    async with app.run_test(size=(100, 30)) as pilot:
        shown = await shows(app, pilot, "Keys", "/app/", "49 keys")
        assert "healthy" not in shown
        assert "delete" not in shown
        await pilot.press("enter")
        await shows(app, pilot, "00", "10", "49 keys", "value 0")
        assert "08" not in screen_text(app)
        await pilot.press("slash", "0", "7", "enter")
        await shows(app, pilot, "49 of 49 searched")
        await pilot.press("enter")
        await shows(app, pilot, "newer", "version 2")
        await pilot.press("left_square_bracket")
        await shows(app, pilot, "value 7", "an earlier revision")
        await escape_until(pilot, lambda: app.return_code is not None or not app.is_running)
    session.close()
