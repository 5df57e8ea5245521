"""A shared wal-dir, with the files of real etcds. The provider is a fake, so no host is involved."""

import shutil
import subprocess
from pathlib import Path

import pytest

from etcdtui.model.cluster import ClusterState
from etcdtui.ops.arguments.members import ArchiveOldData
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.shared.checks.foreign_wal import check_wal_of_member
from etcdtui.providers.offline.data_dir import LocalFiles, ShellFiles, stored_cluster_id
from etcdtui.providers.parts.hosts import HostAccess
from tests.model.build import down, node, snapshot, up
from tests.ops.reviews import reviewed
from tests.ops.worlds import ManagingProvider, stubs
from tests.support.etcd import running


@pytest.fixture(scope="module")
def disk(tmp_path_factory: pytest.TempPathFactory):
    """The data directories of two stopped clusters."""
    root = tmp_path_factory.mktemp("disk")
    for name in ("ours", "theirs"):
        with running(root / f"cluster-{name}", 1, extra=["--backend-batch-limit=1"]) as cluster:
            cluster.etcdctl("put", "key", name)
        (root / f"cluster-{name}/m1").rename(root / name)
    yield root
    shutil.rmtree(root)


def review(disk: Path, data: str, wal: str, state: ClusterState | None = None) -> Plan:
    wal_dir = f"{disk}/{wal}/member/wal"

    class Hosts(ManagingProvider, stubs(HostAccess)):
        def separate_wal_dir(self, node):
            return wal_dir

        def data_files(self, node):
            return ShellFiles(f"{disk}/{data}", subprocess.check_output, wal_dir)

    ours = stored_cluster_id(LocalFiles(disk / "ours"))
    readings = [up(1, cluster_id=ours), up(2, cluster_id=ours), down()]
    state = state or snapshot(readings, nodes=[node(1), node(2), node(3)])
    plan = Plan("p", "test", "test", "lab", None, (Step.of(ArchiveOldData("n3", ""), "archive", ""),))
    return reviewed(plan, Request(state, Hosts()), check_wal_of_member)


@pytest.mark.slow
@pytest.mark.parametrize("data", ["ours", "missing"])
def test_wal_of_a_stopped_etcd_of_another_cluster_is_not_archived(disk, data):
    (refusal,) = review(disk, data, "theirs").refusals
    assert "belongs to another cluster" in refusal.reason and refusal.overridable


@pytest.mark.parametrize(
    ("data", "wal"),
    [("ours", "ours"), ("missing", "ours"), ("ours", "missing"), ("theirs", "theirs")],
    ids=["intact", "database lost", "WAL lost", "founded by mistake"],
)
def test_wal_of_the_member_is_archived(disk, data, wal):
    plan = review(disk, data, wal)
    assert not plan.refusals and not plan.notes


def test_wal_that_does_not_fit_the_database_is_not_archived_while_the_cluster_is_down(disk):
    silent = snapshot([down()] * 3, nodes=[node(1), node(2), node(3)])
    assert not review(disk, "ours", "ours", silent).refusals

    (refusal,) = review(disk, "ours", "theirs", silent).refusals
    assert "belongs to this cluster" in refusal.reason and refusal.overridable
