"""The expectations of a month. Each raises AssertionError or TimeoutError."""

import contextlib
import sqlite3
import subprocess
from pathlib import Path

from etcdtui.ops.shared.backups.retention import Kept
from etcdtui.runtime.monitoring.history import UNCHANGED_RECORD_INTERVAL
from tests.routine.month import KEEP, Month
from tests.support.etcd import make_cluster
from tests.support.tools import etcd
from tests.support.waiting import wait_until

MAX_DOUBTS = 4
"""A month has a save by a colleague, with a doubt before and after it, and two new tunnels."""


def backups_are_bounded(month: Month) -> None:
    """Each doubt costs one extra snapshot, and the snapshots from before a restore stay."""
    doubts = sum(row["kept"] == Kept.DOUBT for row in month.snapshots())
    assert doubts <= MAX_DOUBTS, f"{doubts} snapshots are in doubt"
    limit = (KEEP + 1) * (month.restores + 1) + doubts + MAX_DOUBTS * month.restores

    def names() -> list[str]:
        files = filter(Path.is_file, month.backups.iterdir())
        return sorted(file.name for file in files if file.suffix != ".saving")

    # Each snapshot has a record. The recorder may be between a save and its retention.
    wait_until(lambda: len(names()) <= 2 * limit, lambda: f"at most {limit} snapshots in {names()}", 5)


def extra_snapshots_have_reasons(month: Month) -> None:
    rows = month.snapshots()
    unmarked = [row for row in rows if not row["kept"]]
    assert rows[-1] in unmarked, f"the newest snapshot is marked as extra: {rows}"
    assert len(unmarked) <= KEEP, f"{len(unmarked)} snapshots stay without a reason"

    cluster_ids = {row["cluster_id"] for row in rows}
    assert len(cluster_ids) == month.restores + 1, "the snapshots from before a restore were deleted"


def history_is_one(month: Month) -> None:
    state = month.operator.root / "state/etcdtui"
    split = [str(file.relative_to(state)) for file in state.rglob("[0-9]~*")]
    assert not split, f"the state was split: {split}"

    files = list(state.glob("history/*.sqlite"))
    assert len(files) == 1, f"the histories are {files}"
    with contextlib.closing(sqlite3.connect(files[0])) as history:
        times = [at for (at,) in history.execute("SELECT at FROM snapshots")]

    for day, (began, ended) in enumerate(month.days, 1):
        earliest = began - 2 * UNCHANGED_RECORD_INTERVAL
        assert any(earliest <= at <= ended for at in times), f"the history lacks day {day}"


def recorder_has_not_crashed(month: Month) -> None:
    output = month.recorder.log.read_text()
    assert "Traceback" not in output and "unexpected error" not in output, output


def no_write_is_lost(month: Month) -> None:
    _verify_writes(month, month.world.member_urls())


def last_snapshot_restores(month: Month) -> None:
    """etcdutl restores it, and the etcd that starts on it has every write of the month."""
    with contextlib.closing(make_cluster(month.root / "restored", 1)) as cluster:
        (member,) = cluster.procs
        argv = [
            etcd(tool="etcdutl"), "snapshot", "restore", month.snapshots()[-1]["file"],
            f"--data-dir={member.data_dir}", f"--name={member.name}",
            f"--initial-cluster={member.name}={member.peer_url}",
            f"--initial-advertise-peer-urls={member.peer_url}",
        ]  # fmt: skip
        done = subprocess.run(argv, capture_output=True, text=True, check=False)
        assert done.returncode == 0, done.stderr

        cluster.start()
        _verify_writes(month, cluster.urls)


def _verify_writes(month: Month, urls: list[str]) -> None:
    for writer in month.writers:
        tally = writer.verify(urls)
        assert not tally.lost, f"{len(tally.lost)} of {tally.acknowledged} writes are lost"


AT_THE_END = (
    backups_are_bounded,
    extra_snapshots_have_reasons,
    history_is_one,
    recorder_has_not_crashed,
    no_write_is_lost,
    last_snapshot_restores,
)
