"""Snapshots at their times: one recorder of several saves them, and every console knows of the last one."""

from __future__ import annotations

import json
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, cast

import pytest

from etcdtui.config.profiles import Snapshots
from etcdtui.model.cluster import BackupState, ClusterSnapshot
from etcdtui.model.events import Severity
from etcdtui.model.findings import findings
from etcdtui.ops.backups import claims
from etcdtui.ops.backups.claims import Claim
from etcdtui.ops.backups.store import SnapshotStore
from etcdtui.runtime import backups
from etcdtui.runtime.backups import Backups, last_state
from etcdtui.runtime.session import Session
from tests.model.build import down, snapshot, up
from tests.ops.backups.conftest import SavedMember
from tests.ops.maintenance.conftest import saved
from tests.support.patience import patience

__all__ = ["saved"]
HOUR = 3600.0


class Watched:
    """What the thread needs of a session."""

    profile = "prod"

    def __init__(self, whole: bytes, cluster: ClusterSnapshot | None = None) -> None:
        self.member, self.state = SavedMember(whole), list[BackupState]()
        self.cluster = cluster or snapshot([up(1)], wall_time=time.time())
        self.known = threading.Event()

    def snapshot(self) -> ClusterSnapshot:
        return self.cluster

    def fresh(self, _timeout: float) -> ClusterSnapshot:
        return self.cluster

    def reader(self, _url: str) -> SavedMember:
        return self.member

    def note(self, _severity: Severity, _text: str) -> None: ...

    def know_backups(self, state: BackupState) -> None:
        self.state.append(state)
        self.known.set()


@pytest.fixture
def start(monkeypatch: pytest.MonkeyPatch) -> Iterator[Callable[..., tuple[Watched, list[str]]]]:
    monkeypatch.setattr(claims, "_SETTLE", 0.1)
    monkeypatch.setattr(backups, "_PAUSE", 0.01)
    running: list[Backups] = []

    def begin(watched: Watched, to: Path | str, *, saves: bool = True, every: float = HOUR) -> Any:
        lines: list[str] = []
        settings = Snapshots(str(to), keep=2, every=every)
        running.append(Backups(cast("Session", watched), settings, lines.append if saves else None))
        return lines

    yield begin
    for each in running:
        each.close()


def said(state: BackupState, after: float = 0) -> list[tuple[str, str]]:
    shot = snapshot([up(1)], backups=state, wall_time=time.time() + after)
    return [(f.severity.value, f.message) for f in findings(shot) if f.check == "snapshots"]


def test_one_of_two_recorders_saves_and_a_console_knows(start: Any, saved: Path, tmp_path: Path) -> None:
    whole = saved.read_bytes()
    recorders, console = [Watched(whole), Watched(whole)], Watched(whole)
    lines = [start(each, tmp_path / "kept") for each in recorders]
    assert all(each.known.wait(patience(20)) for each in recorders)
    start(console, tmp_path / "kept", saves=False)
    assert console.known.wait(patience(20))
    assert len(SnapshotStore.at(str(tmp_path / "kept")).listed().saved) == 1
    assert [line.startswith("snapshot saved: ") for line in (*lines[0], *lines[1])] == [True]
    state = console.state[0]
    assert said(state) == [("ok", "the last one was saved 0s ago")]
    assert said(state, 1.2 * HOUR) == [("warning", "no good snapshot for 1h12m")]
    # What the recorder of this machine says, a console has at once.
    known = last_state("prod", HOUR)
    assert known is not None and said(known) == said(state)
    assert said(state, 3 * HOUR) == [("critical", "no good snapshot for 3h00m")]


def test_what_was_missed_is_caught_up_whatever_the_clock_says(
    start: Any, saved: Path, tmp_path: Path
) -> None:
    def saved_after(*ages: float) -> int:
        """Return how many there are after a new recorder has looked, where those there are so old."""
        records = (
            tmp_path / f"{each.path.name}.json" for each in SnapshotStore.at(str(tmp_path)).listed().saved
        )
        for record, age in zip(records, ages, strict=True):
            record.write_text(json.dumps({**json.loads(record.read_text()), "time": time.time() - age}))
        watched = Watched(saved.read_bytes())
        start(watched, tmp_path)
        assert watched.known.wait(patience(20))
        return len(SnapshotStore.at(str(tmp_path)).listed().saved)

    assert saved_after() == 1
    assert saved_after(HOUR / 2) == 1
    assert saved_after(2 * HOUR) == 2
    # Saved by a machine whose clock is ahead: nobody knows when.
    assert saved_after(3 * HOUR, -9 * HOUR) == 2


def test_how_the_last_one_went_is_known(start: Any, saved: Path, tmp_path: Path) -> None:
    (tmp_path / "file").write_text("in the way")
    watched = Watched(saved.read_bytes())
    lines = start(watched, tmp_path / "file")
    assert watched.known.wait(patience(20))
    assert lines[0].startswith(f"no snapshot was saved: {tmp_path}/file: ")
    state = last_state("prod", HOUR)
    assert state is not None and state.saved_at is None
    ((severity, text),) = said(state)
    assert severity == "warning" and f"no snapshot has been saved yet: {tmp_path}/file" in text


def test_without_a_quorum_nothing_replaces_a_good_one(start: Any, saved: Path, tmp_path: Path) -> None:
    watched = Watched(saved.read_bytes(), snapshot([up(1), down(2), down(3)]))
    lines = start(watched, tmp_path / "kept")
    assert watched.known.wait(patience(20))
    assert "quorum lost" in lines[0]
    assert not SnapshotStore.at(str(tmp_path / "kept")).listed().saved


def test_the_claim_of_a_dead_recorder_is_free_again(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(claims, "_SETTLE", 0.05)
    place = SnapshotStore.at(str(tmp_path)).place
    first, second = (Claim(place, "c1.saving", beat=0.1) for _ in range(2))
    with first.held() as ours:
        deadline = time.monotonic() + 1
        while time.monotonic() < deadline:
            with second.held() as theirs:
                assert ours and not theirs
    assert not place.sizes()
    place.create("c1.saving", b"of a machine that lost its power")
    deadline = time.monotonic() + patience(20)
    while True:
        with second.held() as theirs:
            if theirs:
                break
        assert time.monotonic() < deadline
    assert not place.sizes()
