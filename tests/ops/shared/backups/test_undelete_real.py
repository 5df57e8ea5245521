"""Undelete restores keys from a snapshot in object storage."""

from pathlib import Path

import pytest

from etcdtui.etcd.rpc import dial
from etcdtui.ops.shared.backups.store import SnapshotStore
from etcdtui.providers.endpoints import target
from tests.cli.commands.runs import run
from tests.ops.shared.backups.conftest import save
from tests.support.etcd import running
from tests.support.object_storage import BUCKET


def test_undelete_reads_object_storage(
    any_s3: None, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with running(tmp_path / "cluster", 1) as cluster:
        api = dial(target(cluster.urls[0]))
        api.put(b"/app/a", b"1", 20)
        name, _ = save(SnapshotStore.at(f"s3://{BUCKET}/undelete/"), api)
        api.delete(b"/app/a", 20)
        place = f"s3://{BUCKET}/undelete/{name}"
        assert run("diff", place, "--endpoints", cluster.urls[0]) == 0
        assert "1 deleted, 0 changed, 0 created" in capsys.readouterr().out
        assert run("undelete", "/app/", "--from", place, "--endpoints", cluster.urls[0], "--yes") == 0
        restored = api.get(b"/app/a", 20)
        api.close()
    assert restored is not None
    assert restored.value == b"1"
