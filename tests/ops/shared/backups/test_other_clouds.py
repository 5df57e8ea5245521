"""Snapshots in Azure storage, and in a stand-in for Google Cloud Storage.

For Google, these tests cover neither the credentials nor the claim that prevents duplicate snapshots.
"""

from collections.abc import Iterator
from pathlib import Path

import pytest

from etcdtui.ops.shared.backups.snapshots import SnapshotError
from etcdtui.ops.shared.backups.store import SnapshotStore
from tests.cli.command import Cli
from tests.cli.conftest import cli, demo
from tests.ops.actions.maintenance.conftest import saved
from tests.ops.shared.backups.conftest import SavedMember, save
from tests.support.other_clouds import Azure, Google

__all__ = ["cli", "demo", "saved"]


@pytest.fixture(params=[Azure, Google])
def cloud(
    request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> Iterator[Azure | Google]:
    pytest.importorskip("obstore")
    server = request.param(tmp_path / "objects")
    for name, value in server.environ.items():
        monkeypatch.setenv(name, value)
    try:
        server.prepare()
        yield server
    finally:
        server.kill()


@pytest.mark.long
def test_every_command_accepts_the_addresses_of_this_cloud(cloud: Azure | Google, demo: Cli) -> None:
    place = f"{cloud.address}/prod/"
    first, second, third = (
        demo.json("snapshot", "save", "demo", "--to", place, "--keep", "2", "-o", "json")["file"]
        for _ in range(3)
    )
    assert [item["file"] for item in demo.json("snapshot", "list", place, "-o", "json")] == [second, third]
    assert "SHA-256 verified" in demo("snapshot", "verify", third).stdout
    assert "there is no such object" in demo("snapshot", "verify", first).stderr
    done = demo("restore", third, "demo", "--yes", "--override", "demo")
    assert done.returncode == 0, done.stderr
    assert demo("snapshot", "delete", second, third, "--yes").returncode == 0
    assert demo.json("snapshot", "list", place, "-o", "json") == []


def test_multipart_upload_is_atomic(cloud: Azure | Google, saved: Path) -> None:
    store = SnapshotStore.at(f"{cloud.address}/large")
    size = 20 << 20
    with store.storage.upload("large", size) as write:
        for _ in range(size >> 20):
            write(bytes(1 << 20))
    assert store.storage.sizes() == {"large": size}
    assert sum(map(len, store.storage.blocks("large"))) == size
    whole = saved.read_bytes()
    with pytest.raises(SnapshotError, match=r"checksum of the .* received is wrong"):
        save(store, SavedMember(whole + bytes(size) + b"1"))
    assert store.storage.sizes() == {"large": size}
