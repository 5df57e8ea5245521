"""A plan of the scripted cluster keeps its records on a real file system that fills up."""

import contextlib
import subprocess

import pytest

from etcdtui.errors import StoreError
from etcdtui.ops.engine.plan import Outcome
from etcdtui.ops.engine.records.audit import AuditLog
from etcdtui.ops.engine.records.store import PlanStore
from tests.ops.engine.timing import START, STOP, planned
from tests.ops.reviews import run
from tests.ops.scripted import clock, cluster

__all__ = ["clock", "cluster"]


@pytest.fixture
def disk(tmp_path, cluster):
    path = tmp_path / "disk"
    path.mkdir()
    if subprocess.run(["mount", "-t", "tmpfs", "-o", "size=2m", "state", path], check=False).returncode:
        pytest.skip("needs root to mount a small file system")
    cluster.audit = AuditLog(path / "audit.jsonl")
    yield path
    subprocess.run(["umount", path], check=True)


def fill(disk, size=4 << 20):
    with contextlib.suppress(OSError), (disk / "filler").open("ab") as file:
        file.write(bytes(size))


def test_plan_is_recorded_completely_although_the_disk_fills_up(cluster, disk):
    store = PlanStore(disk / "plans")
    cluster.on("node.stop", lambda: fill(disk)).on("node.start", lambda: fill(disk))
    result = run(planned(cluster), cluster, store=store)
    assert (result.exit_code, cluster.sent) == (0, [STOP, START])
    assert [line["step"] for line in cluster.audit.read() if line["phase"] == "end"] == [1, 2]
    assert [entry.outcome for entry in store.finished()] == [Outcome.DONE]


def test_member_is_not_stopped_without_the_reserve(cluster, disk):
    fill(disk, (2 << 20) - 100_000)
    with pytest.raises(StoreError, match=r"cannot reserve .* No space left"):
        run(planned(cluster), cluster, store=PlanStore(disk / "plans"))
    assert not cluster.sent


def test_stopped_member_can_be_started_on_a_full_disk(cluster, disk):
    store = PlanStore(disk / "plans")
    run(planned(cluster, "stop-node"), cluster, store=store)
    fill(disk)
    assert run(planned(cluster, "start-node"), cluster, store=store).exit_code == 0
