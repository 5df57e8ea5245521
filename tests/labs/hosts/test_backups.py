"""Tests restoring a cluster from object storage onto hosts with empty disks."""

from pathlib import Path

import pytest

from etcdtui.ops.engine.plan import Outcome
from etcdtui.ops.shared.backups.store import SnapshotStore
from tests.labs.hosts.clusters import DATA, LabCluster
from tests.labs.hosts.lab import Lab
from tests.labs.hosts.opened import opened
from tests.labs.hosts.scenes import KINDS, NODES, colors, put
from tests.ops.shared.backups.conftest import server, storage
from tests.support.object_storage import BUCKET, ObjectStorage

__all__ = ["server", "storage"]
pytestmark = pytest.mark.timeout(600)


def test_empty_hosts_are_restored_from_object_storage(
    storage: ObjectStorage, hosts: Lab, tmp_path: Path
) -> None:
    LabCluster(hosts, KINDS).up()
    place = f"s3://{BUCKET}/{tmp_path.name}/"
    with opened(hosts, tmp_path) as seen:
        seen.settled()
        old = seen.session.state().cluster_id
        put(seen, b"blue")
        seen.done("snapshot-save", directory=place)
        (saved,) = SnapshotStore.at(place).listing().saved
        for name, kind in zip(NODES, KINDS, strict=True):
            result = seen.act("stop-node", name, override="lab")
            assert result.outcome is Outcome.DONE, result.message
            hosts[name].run("sh", "-c", f"rm -rf {DATA[kind]}/*")
        seen.done("restore", override="lab", snapshot=f"{place}{saved.path.name}")
        seen.settled()
        assert seen.session.state().cluster_id != old
        assert colors(seen) == {"blue"}
