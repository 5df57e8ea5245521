"""Scheduled snapshots: one of several recorders saves them, and every console knows the age of the last."""

import json
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, cast

import pytest

from etcdtui.config.profiles import Snapshots
from etcdtui.model.cluster import BackupState, ClusterState, DataLoss
from etcdtui.model.findings import findings
from etcdtui.model.state.events import Severity
from etcdtui.ops.shared.backups import claims
from etcdtui.ops.shared.backups.claims import SaveClaim
from etcdtui.ops.shared.backups.store import SnapshotStore
from etcdtui.providers.endpoints import EndpointsProvider
from etcdtui.runtime.monitoring import backups
from etcdtui.runtime.monitoring.backups import Backups, last_state
from etcdtui.runtime.session import Session
from etcdtui.tasks import Tasks
from tests.model.build import down, snapshot, up
from tests.ops.actions.maintenance.conftest import saved
from tests.ops.shared.backups.conftest import SavedMember, fake_s3, names
from tests.support.fake_s3 import error
from tests.support.timeouts import scaled_timeout
from tests.support.waiting import wait_until

__all__ = ["fake_s3", "saved"]
HOUR = 3600.0


class FakeSession:
    """A fake session. It does not prove polling."""

    profile = "prod"
    whole_provider = EndpointsProvider("prod", ["http://127.0.0.1:1"])

    def __init__(self, whole: bytes, cluster: ClusterState | None = None) -> None:
        self.member, self.backup_states = SavedMember(whole), list[BackupState]()
        self.cluster = cluster or snapshot([up(1)], wall_time=time.time())
        self.tasks = Tasks("test")
        self.known = threading.Event()

    def state(self) -> ClusterState:
        return self.cluster

    def settled(self, *, fresh: bool) -> ClusterState:
        return self.cluster

    def check_data(self, state: ClusterState) -> ClusterState:
        return state

    def reader(self, _url: str) -> SavedMember:
        return self.member

    def note(self, _severity: Severity, _text: str) -> None: ...

    def know_backups(self, state: BackupState) -> None:
        self.backup_states.append(state)
        self.known.set()


@pytest.fixture
def start(monkeypatch: pytest.MonkeyPatch) -> Iterator[Callable[..., tuple[FakeSession, list[str]]]]:
    monkeypatch.setattr(claims, "_SETTLE_DELAY", 0.1)
    monkeypatch.setattr(backups, "_STARTUP_INTERVAL", 0.01)
    running: list[Backups] = []

    def begin(session: FakeSession, to: Path | str, *, saves: bool = True, every: float = HOUR) -> Any:
        lines: list[str] = []
        settings = Snapshots(str(to), keep=2, every=every)
        running.append(Backups(cast("Session", session), settings, lines.append if saves else None))
        return lines

    yield begin
    for item in running:
        item._session.tasks.close()
        item.join()


def snapshot_findings(state: BackupState, after: float = 0) -> list[tuple[str, str]]:
    shot = snapshot([up(1)], backups=state, wall_time=time.time() + after)
    return [(f.severity.value, f.message) for f in findings(shot) if f.check == "snapshots"]


def test_one_of_two_recorders_saves_and_a_console_knows(start: Any, saved: Path, tmp_path: Path) -> None:
    whole = saved.read_bytes()
    recorders, console = [FakeSession(whole), FakeSession(whole)], FakeSession(whole)
    lines = [start(item, tmp_path / "kept") for item in recorders]
    assert all(item.known.wait(scaled_timeout(20)) for item in recorders)
    start(console, tmp_path / "kept", saves=False)
    assert console.known.wait(scaled_timeout(20))
    assert len(SnapshotStore.at(str(tmp_path / "kept")).listing().saved) == 1
    assert sum(line.startswith("snapshot saved: ") for line in (*lines[0], *lines[1])) == 1
    state = console.backup_states[0]
    assert snapshot_findings(state) == [("ok", "the last one was saved 0s ago")]
    assert snapshot_findings(state, 1.2 * HOUR) == [("warning", "no good snapshot for 1h12m")]
    # A console on the same machine reads the recorder's state file.
    known = last_state("prod", HOUR)
    assert known is not None and snapshot_findings(known) == snapshot_findings(state)
    assert snapshot_findings(state, 3 * HOUR) == [("critical", "no good snapshot for 3h00m")]


def test_snapshot_without_its_v2_keys_does_not_silence_the_alert(start, saved, tmp_path):
    session = FakeSession(saved.read_bytes(), snapshot([up(1, version="3.5.21")], wall_time=time.time()))
    session.member.v2_store = session.member.read_range
    start(session, tmp_path / "kept")
    assert session.known.wait(scaled_timeout(20))
    assert len(names(SnapshotStore.at(tmp_path / "kept"))) == 1
    ((severity, message),) = snapshot_findings(session.backup_states[0], HOUR)
    assert severity == "critical" and "v2 keys may be missing" in message


def test_overdue_snapshot_is_saved_at_startup(start: Any, saved: Path, tmp_path: Path) -> None:
    def saved_after(*ages: float) -> int:
        """Set the ages of the existing snapshots, start a recorder, and return the number of snapshots."""
        records = (
            tmp_path / f"{item.path.name}.json" for item in SnapshotStore.at(str(tmp_path)).listing().saved
        )
        for record, age in zip(records, ages, strict=True):
            record.write_text(json.dumps({**json.loads(record.read_text()), "time": time.time() - age}))
        session = FakeSession(saved.read_bytes())
        start(session, tmp_path)
        assert session.known.wait(scaled_timeout(20))
        return len(SnapshotStore.at(str(tmp_path)).listing().saved)

    assert saved_after() == 1
    assert saved_after(HOUR / 2) == 1
    assert saved_after(2 * HOUR) == 2
    # Saved by a machine whose clock is ahead: its age is unknown.
    assert saved_after(3 * HOUR, -9 * HOUR) == 2


def test_every_deletion_is_logged(start: Any, saved: Path, tmp_path: Path) -> None:
    lines = start(FakeSession(saved.read_bytes()), tmp_path, every=0.01)
    deletion = wait_until(lambda: next((line for line in lines if "deleted" in line), ""), "a deletion", 30)

    name = deletion.removeprefix("deleted, beyond the last 2: ")
    assert name in lines[0] and not (tmp_path / name).exists()


def test_failed_save_is_logged_and_becomes_a_finding(start: Any, saved: Path, tmp_path: Path) -> None:
    (tmp_path / "file").write_text("in the way")
    session = FakeSession(saved.read_bytes())
    lines = start(session, tmp_path / "file")
    assert session.known.wait(scaled_timeout(20))
    assert lines[0].startswith(f"no snapshot was saved: {tmp_path}/file: ")
    state = last_state("prod", HOUR)
    assert state is not None and state.saved_at is None
    ((severity, text),) = snapshot_findings(state)
    assert severity == "warning" and f"no snapshot has been saved yet: {tmp_path}/file" in text


def test_time_without_any_snapshot_outlasts_a_restart(start: Any, saved: Path, tmp_path: Path) -> None:
    (tmp_path / "file").write_text("in the way")
    times = []
    for location in ("file", "file", "folder"):
        session = FakeSession(saved.read_bytes())
        start(session, tmp_path / location)
        assert session.known.wait(scaled_timeout(20))
        session.tasks.close(None)
        times.append(session.backup_states[0].missing_since)
    assert times[0] and times == [times[0], times[0], None]


def test_nothing_is_saved_without_quorum(start: Any, saved: Path, tmp_path: Path) -> None:
    session = FakeSession(saved.read_bytes(), snapshot([up(1), down(2), down(3)]))
    lines = start(session, tmp_path / "kept")
    assert session.known.wait(scaled_timeout(20))
    assert "quorum lost" in lines[0]
    assert not SnapshotStore.at(str(tmp_path / "kept")).listing().saved


def test_retries_slow_down_until_the_quorum_returns(start, saved, tmp_path, monkeypatch) -> None:
    monkeypatch.setattr(backups, "_RETRY_INTERVALS", (0.01, HOUR))
    session = FakeSession(saved.read_bytes(), snapshot([up(1), down(2), down(3)]))
    lines = start(session, tmp_path / "kept")
    wait_until(lambda: len(session.backup_states) >= 2, "a second attempt")

    checks = []
    monkeypatch.setattr(session, "state", lambda: checks.append(1) or session.cluster)
    wait_until(lambda: len(checks) > 10, "further checks")
    assert len(session.backup_states) == 2

    session.cluster = snapshot([up(1)], wall_time=time.time())
    wait_for_line(lines, "snapshot saved")


@pytest.mark.slow
def test_claim_expires_without_a_heartbeat(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(claims, "_SETTLE_DELAY", 0.05)
    storage = SnapshotStore.at(str(tmp_path)).storage
    interval = scaled_timeout(0.1)
    first, second = (SaveClaim(storage, "c1.saving", interval=interval) for _ in range(2))
    with first.held() as ours:
        deadline = time.monotonic() + 10 * interval
        while time.monotonic() < deadline:
            with second.held() as theirs:
                assert ours and not theirs
            time.sleep(interval / 10)
    assert not storage.sizes()
    storage.create("c1.saving", b"of a machine that lost its power")
    deadline = time.monotonic() + scaled_timeout(20)
    while True:
        with second.held() as theirs:
            if theirs:
                break
        assert time.monotonic() < deadline
        time.sleep(interval / 10)
    assert not storage.sizes()


def wait_for_line(lines: list[str], text: str, count: int = 1) -> None:
    wait_until(lambda: sum(text in line for line in lines) >= count, lambda: f"{text!r} in {lines}")


@pytest.mark.slow
@pytest.mark.parametrize(
    "limit", ["no delete", "no conditional writes", "neither", "no delete and no overwrite"]
)
def test_recorder_keeps_saving_on_limited_storage(start, saved, fake_s3, limit) -> None:
    def refuse(request):
        overwrites = request.method == "PUT" and request.key in fake_s3.objects
        if (request.deletes and limit != "no conditional writes") or (overwrites and "overwrite" in limit):
            return error(403, "AccessDenied")
        if request.headers["If-None-Match"] and limit in ("no conditional writes", "neither"):
            return error(501, "NotImplemented")
        return None

    fake_s3.fault = refuse
    lines = start(FakeSession(saved.read_bytes()), "s3://bucket/prod/", every=0.2)
    wait_for_line(lines, "snapshot saved: ", 3)
    assert not [line for line in lines if "waiting" in line or "no snapshot was saved" in line]


def test_claim_that_cannot_be_deleted_is_free_for_others(fake_s3, monkeypatch) -> None:
    monkeypatch.setattr(claims, "_SETTLE_DELAY", 0)
    fake_s3.fault = lambda request: error(403, "AccessDenied") if request.deletes else None
    storage = SnapshotStore.at("s3://bucket/prod/").storage
    with SaveClaim(storage, "c1.saving").held() as first, SaveClaim(storage, "c1.saving").held() as second:
        assert first and not second
    with SaveClaim(storage, "c1.saving").held() as third:
        assert third


def test_emptied_cluster_is_not_saved(start, saved, tmp_path) -> None:
    emptied = snapshot([up(1)], data_loss=DataLoss(1, revision=50, current=1, since=0))
    lines = start(FakeSession(saved.read_bytes(), emptied), tmp_path / "store")
    wait_for_line(lines, "no snapshot was saved: the cluster has lost its data")
    assert not list(tmp_path.glob("store/*.db"))


def test_unexpected_error_is_reported_and_retried(start, saved, tmp_path) -> None:
    class Panic(BaseException):
        """Like the exception for a panic in obstore's Rust code."""

    session = FakeSession(saved.read_bytes())
    errors, reader = [Panic("boom")], session.reader

    def fail_once(url):
        if errors:
            raise errors.pop()
        return reader(url)

    session.reader = fail_once
    lines = start(session, tmp_path / "store", every=0.2)
    wait_for_line(lines, "snapshot saved: ")
    assert lines[0] == "no snapshot was saved: unexpected error: Panic: boom"
    assert "Panic" in session.backup_states[0].trouble


_DIE_WHILE_SAVING = """
import os, sys
from etcdtui.ops.shared.backups import claims, storage
claims._SETTLE_DELAY = 0
with claims.SaveClaim(storage.open_storage(sys.argv[1]), sys.argv[2]).held():
    os._exit(0)
"""


def test_claim_of_a_killed_local_recorder_is_taken_over_at_once(start, saved, tmp_path) -> None:
    session = FakeSession(saved.read_bytes())
    claim = tmp_path / f"{session.cluster.cluster_id:x}.saving"
    subprocess.run([sys.executable, "-c", _DIE_WHILE_SAVING, tmp_path, claim.name], check=True)
    assert claim.exists()
    lines = start(session, tmp_path)
    assert session.known.wait(scaled_timeout(20))
    assert lines[0].startswith("snapshot saved: ")


def test_waiting_for_another_host_is_reported(start, saved, tmp_path) -> None:
    session = FakeSession(saved.read_bytes())
    (tmp_path / f"{session.cluster.cluster_id:x}.saving").write_text("backup-2 0123456789abcdef 1")
    lines = start(session, tmp_path)
    assert session.known.wait(scaled_timeout(20))
    assert lines[0].startswith("waiting for the snapshot of the recorder on backup-2; taking over if")
    assert not names(SnapshotStore.at(tmp_path))
