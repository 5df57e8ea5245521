"""A fake member that only sends a snapshot, and the stores to save it to."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from etcdtui.errors import Refused
from etcdtui.ops.shared.backups import save_snapshot
from etcdtui.ops.shared.backups.snapshots import Origin
from etcdtui.ops.shared.backups.store import SnapshotStore
from tests.model.build import snapshot, up
from tests.ops.actions.maintenance.conftest import saved
from tests.support.fake_s3 import FakeS3
from tests.support.object_storage import BUCKET, ObjectStorage, find_minio

__all__ = ["saved"]


class SavedMember:
    """Sends a snapshot as etcd does."""

    def __init__(self, whole: bytes) -> None:
        self.whole = whole

    def v2_keys(self, _timeout):
        return ()

    def v2_store(self, _timeout):
        return None

    def snapshot(self, _timeout: float) -> Iterator[bytes]:
        yield from (self.whole[at : at + 32768] for at in range(0, len(self.whole), 32768))

    def read_range(self, *_: object, **__: object) -> Any:
        raise Refused("not for a snapshot")

    metrics = hash_kv = read_range


def save(
    store: SnapshotStore,
    api: Any,
    *,
    cluster_id: int = 0xC1,
    recipient: str = "",
    name: str = "",
    v2: Any = None,
) -> tuple[str, Origin]:
    """Save a snapshot; return its name and record."""
    cluster = snapshot([up(1, cluster_id=cluster_id, revision=40)])
    to = save_snapshot.Destination(store, "prod", name, recipient)
    result = save_snapshot.save(api, cluster, cluster.rows[0], to, lambda _size: None, v2=v2)
    return result.name, result.origin


def names(store: SnapshotStore) -> list[str]:
    return [item.path.name for item in store.listing().saved]


@pytest.fixture
def member(saved: Path) -> SavedMember:
    return SavedMember(saved.read_bytes())


@pytest.fixture(scope="session")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ObjectStorage]:
    """MinIO, shared by all tests. A test that kills it must restart it."""
    minio = ObjectStorage(tmp_path_factory.mktemp("objects") / "data")
    yield minio
    minio.kill()


@pytest.fixture
def storage(server: ObjectStorage, monkeypatch: pytest.MonkeyPatch) -> ObjectStorage:
    """Point this process at MinIO."""
    pytest.importorskip("obstore")
    for name, value in server.environ.items():
        monkeypatch.setenv(name, value)
    return server


@pytest.fixture
def fake_s3(monkeypatch: pytest.MonkeyPatch) -> Iterator[FakeS3]:
    """Point this process at a stand-in for S3."""
    pytest.importorskip("obstore")
    server = FakeS3()
    for name, value in server.environ.items():
        monkeypatch.setenv(name, value)
    yield server
    server.close()


@pytest.fixture
def any_s3(request: pytest.FixtureRequest) -> None:
    """Point this process at MinIO, or at the stand-in if MinIO is not installed."""
    request.getfixturevalue("storage" if find_minio() else "fake_s3")


@pytest.fixture(params=["directory", "bucket"])
def store(request: pytest.FixtureRequest, tmp_path: Path) -> SnapshotStore:
    """An empty store of each kind."""
    if request.param == "directory":
        return SnapshotStore.at(tmp_path / "store")
    request.getfixturevalue("any_s3")
    return SnapshotStore.at(f"s3://{BUCKET}/{tmp_path.name}")
