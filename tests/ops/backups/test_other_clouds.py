"""Snapshots in the storage of Azure and, as far as a stand-in can show it, of Google.

Google's credentials are not proven, nor that only one recorder of several saves there.
"""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from etcdtui.ops.backups.snapshots import SnapshotError
from etcdtui.ops.backups.store import SnapshotStore
from tests.cli.command import Cli
from tests.cli.conftest import cli, demo
from tests.ops.backups.conftest import SavedMember, save
from tests.ops.maintenance.conftest import saved
from tests.support.other_clouds import Azure, Google

__all__ = ["cli", "demo", "saved"]


@pytest.fixture(params=[Azure, Google])
def cloud(
    request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> Iterator[Azure | Google]:
    pytest.importorskip("obstore")
    found = request.param(tmp_path / "objects")
    for name, value in found.environ.items():
        monkeypatch.setenv(name, value)
    try:
        found.prepare()
        yield found
    finally:
        found.kill()


@pytest.mark.long
def test_every_command_takes_its_addresses(cloud: Azure | Google, demo: Cli) -> None:
    place = f"{cloud.address}/prod/"
    first, second, third = (
        demo.json("snapshot", "save", "demo", "--to", place, "--keep", "2", "-o", "json")["file"]
        for _ in range(3)
    )
    assert [each["file"] for each in demo.json("snapshot", "list", place, "-o", "json")] == [second, third]
    assert "SHA-256 verified" in demo("snapshot", "verify", third).stdout
    assert "there is no such object" in demo("snapshot", "verify", first).stderr
    done = demo("restore", third, "demo", "--yes", "--override", "demo")
    assert done.returncode == 0, done.stderr
    assert demo("snapshot", "delete", second, third, "--yes").returncode == 0
    assert demo.json("snapshot", "list", place, "-o", "json") == []


def test_what_is_larger_than_a_part(cloud: Azure | Google, saved: Path) -> None:
    """It is there whole, or not at all."""
    kept = SnapshotStore.at(f"{cloud.address}/large")
    size = 20 << 20
    with kept.place.upload("large", size) as write:
        for _ in range(size >> 20):
            write(bytes(1 << 20))
    assert kept.place.sizes() == {"large": size}
    assert sum(map(len, kept.place.blocks("large"))) == size
    whole = saved.read_bytes()
    with pytest.raises(SnapshotError, match=r"checksum of the .* received is wrong"):
        save(kept, SavedMember(whole + bytes(size) + b"1"))
    assert kept.place.sizes() == {"large": size}
