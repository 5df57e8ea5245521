"""A member that is only a snapshot, and the places where snapshots are kept."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any, cast

import pytest

from etcdtui.errors import Refused
from etcdtui.etcd.api import EtcdReader
from etcdtui.ops.backups.snapshots import Origin
from etcdtui.ops.backups.store import SnapshotStore
from tests.model.build import snapshot, up
from tests.ops.maintenance.conftest import saved
from tests.support.object_storage import BUCKET, ObjectStorage

__all__ = ["saved"]


class SavedMember:
    """Sends a snapshot as etcd does."""

    def __init__(self, whole: bytes) -> None:
        self.whole = whole

    def snapshot(self, _timeout: float) -> Iterator[bytes]:
        yield from (self.whole[at : at + 32768] for at in range(0, len(self.whole), 32768))

    def read_range(self, *_: object, **__: object) -> Any:
        raise Refused("not for a snapshot")


def save(
    kept: SnapshotStore, api: object, *, cluster_id: int = 0xC1, recipient: str = ""
) -> tuple[str, Origin]:
    """Save a snapshot; return its name and record."""
    cluster = snapshot([up(1, cluster_id=cluster_id, revision=40)])
    name, _, origin = kept.save(
        cast("EtcdReader", api),
        cluster,
        cluster.rows[0],
        lambda _size: None,
        cluster="prod",
        recipient=recipient,
    )
    return name, origin


@pytest.fixture(scope="session")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ObjectStorage]:
    """Object storage that stays for all tests; those that kill it start it again."""
    found = ObjectStorage(tmp_path_factory.mktemp("objects") / "data")
    yield found
    found.kill()


@pytest.fixture
def storage(server: ObjectStorage, monkeypatch: pytest.MonkeyPatch) -> ObjectStorage:
    """Have this process know the storage."""
    pytest.importorskip("obstore")
    for name, value in server.environ.items():
        monkeypatch.setenv(name, value)
    return server


@pytest.fixture(params=["directory", "bucket"])
def kept(request: pytest.FixtureRequest, tmp_path: Path) -> SnapshotStore:
    """An empty place of each kind."""
    if request.param == "directory":
        return SnapshotStore.at(str(tmp_path / "kept"))
    request.getfixturevalue("storage")
    return SnapshotStore.at(f"s3://{BUCKET}/{tmp_path.name}")
