"""The snapshots that a profile asks for: when the last one was saved, and the next one at its time."""

from __future__ import annotations

import contextlib
import json
import math
import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Protocol

from etcdtui import paths
from etcdtui.errors import EtcdtuiError, GuardRefused
from etcdtui.model.cluster import BackupState, ClusterSnapshot
from etcdtui.model.events import Severity
from etcdtui.model.quorum import quorum_status
from etcdtui.model.text import sanitize
from etcdtui.model.untrusted import read_json
from etcdtui.runtime.worker import spawn

if TYPE_CHECKING:
    from etcdtui.config.profiles import Snapshots
    from etcdtui.etcd.api import EtcdReader
    from etcdtui.ops.backups.claims import Claim
    from etcdtui.ops.backups.store import SnapshotStore

_LOOK = 600.0
"""Seconds between two looks at what others have saved."""
_PAUSE = 1.0
"""Seconds until a cluster that is not known yet is looked at again."""
_AGAIN = 300.0
"""Seconds until a snapshot that failed is tried again."""
_FORMAT = 1
"""Of the file that says how the last one went."""


def state_file(profile: str) -> Path:
    """Return the path of what is known of a profile's last snapshot."""
    return paths.of_profile("snapshots", profile, ".json")


def last_state(profile: str, every: float) -> BackupState | None:
    """Return what this machine knows of the last snapshot; None if that is nothing."""
    try:
        data = read_json(state_file(profile).read_bytes())
        saved_at, trouble = data["saved_at"], str(data["trouble"])
        if data["format"] != _FORMAT or not isinstance(saved_at, float | int | None):
            return None
        if saved_at is not None and saved_at > time.time() + 60:
            # Written while the clock was ahead.
            saved_at = None
        return BackupState(every, saved_at, sanitize(trouble, 300))
    except (OSError, ValueError, KeyError, TypeError):
        return None


class _Ended(EtcdtuiError):
    """The recorder ends while a snapshot is saved."""


class SavedCluster(Protocol):
    """What the snapshots need of a session."""

    @property
    def profile(self) -> str:
        """Name of the profile."""

    def snapshot(self) -> ClusterSnapshot:
        """Return the latest snapshot, of whatever age."""

    def fresh(self, timeout: float) -> ClusterSnapshot:
        """Return a snapshot whose readings all started after this call."""

    def reader(self, url: str) -> EtcdReader:
        """Return read access to an endpoint."""

    def note(self, severity: Severity, text: str) -> None:
        """Add an event to the timeline."""

    def know_backups(self, state: BackupState) -> None:
        """Have the next snapshots of the cluster say when its data was last saved."""


class Backups:
    """Looks after the snapshots of one cluster, in a thread of its own.

    Args:
        tell: where they are saved, called with one line for each; None where they are only looked at.
    """

    def __init__(
        self, session: SavedCluster, settings: Snapshots, tell: Callable[[str], None] | None = None
    ) -> None:
        self._session, self._settings, self._tell = session, settings, tell
        self._ended = threading.Event()
        self._seen: dict[str, float] = {}
        """When a snapshot was first seen here, monotonic; its own time is that of another clock."""
        self._last = -math.inf
        """When the last one was saved, monotonic, as far as this machine can tell."""
        self._kept: SnapshotStore | None = None
        self._claim: Claim | None = None
        self._trouble = ""
        self._looked = self._failed = -math.inf
        self._thread = spawn(self._run, "snapshots")

    def close(self) -> None:
        """End; a snapshot that is being saved is given up."""
        self._ended.set()
        self._thread.join(5)

    def _run(self) -> None:
        while not self._ended.wait(_PAUSE if self._kept is None else min(30.0, self._settings.every / 20)):
            snapshot = self._session.snapshot()
            if snapshot.cluster_id is None or not snapshot.answers:
                continue
            try:
                self._turn(f"{snapshot.cluster_id:x}")
            except _Ended:
                return
            except EtcdtuiError as error:
                self._note(str(error))

    def _turn(self, cluster_id: str) -> None:
        now = time.monotonic()
        due = self._tell is not None and now - self._failed >= min(_AGAIN, self._settings.every)
        due = due and now - self._last >= self._settings.every
        if due or now - self._looked >= _LOOK:
            self._look(cluster_id)
            if due and now - self._last >= self._settings.every:
                self._save(cluster_id)
            self._publish()
        elif self._tell is None:
            self._publish()

    def _look(self, cluster_id: str) -> None:
        """Find out what has been saved of the cluster, by whomever. Raises EtcdtuiError."""
        from etcdtui.ops.backups.claims import Claim
        from etcdtui.ops.backups.snapshots import directory_for
        from etcdtui.ops.backups.store import SnapshotStore

        self._looked = time.monotonic()
        if self._kept is None:
            self._kept = SnapshotStore.at(self._settings.to or str(directory_for(self._session.profile)))
        name = f"{cluster_id}.saving"
        if self._claim is None or self._claim.name != name:
            self._claim = Claim(self._kept.place, name)
        last = -math.inf
        for each in self._kept.listed().saved:
            if each.origin.cluster_id == cluster_id:
                now, age = time.monotonic(), time.time() - each.origin.time
                first = self._seen.setdefault(each.path.name, now)
                # One from the future was saved by another clock, or this one was set back since.
                last = max(last, now - age if age >= 0 else first)
        self._last = last

    def _save(self, cluster_id: str) -> None:
        """Save one, unless another recorder does. Raises EtcdtuiError."""
        from etcdtui.ops.backups import save_snapshot

        assert self._kept is not None and self._claim is not None  # noqa: S101  # after a look
        with self._claim.held() as ours:
            if not ours:
                return
            # Another one may have finished in between.
            self._look(cluster_id)
            if time.monotonic() - self._last < self._settings.every:
                return
            snapshot = self._session.fresh(10)
            if not (quorum := quorum_status(snapshot)).has_quorum:
                raise GuardRefused(f"{quorum.sentence()}; recent writes may be missing")
            row = save_snapshot.source(snapshot)
            name, found, origin = self._kept.save(
                self._session.reader(row.endpoint), snapshot, row, self._go_on,
                cluster=self._session.profile, recipient=self._settings.recipient,
            )  # fmt: skip
            self._trouble = ""
            text = save_snapshot.sentence(f"{self._kept.place}{name}", found, origin)
            self._told(Severity.OK, f"snapshot saved: {text}")
            try:
                self._kept.prune(name, cluster_id, self._settings.keep, 0, 0)
            except EtcdtuiError as error:
                self._told(Severity.WARNING, f"older snapshots were not deleted: {error}")
            self._look(cluster_id)

    def _go_on(self, _size: int) -> None:
        """Give up if the recorder ends."""
        if self._ended.is_set():
            raise _Ended("the recorder ends")

    def _note(self, trouble: str) -> None:
        """Remember what failed. A console that only looks may just lack the permissions."""
        self._kept, self._failed = None, time.monotonic()
        if self._tell is None:
            return
        if trouble != self._trouble:
            self._told(Severity.WARNING, f"no snapshot was saved: {trouble}")
        self._trouble = trouble
        self._publish()

    def _told(self, severity: Severity, text: str) -> None:
        self._session.note(severity, text)
        if self._tell is not None:
            self._tell(sanitize(text))

    def _publish(self) -> None:
        """Have snapshots of the cluster, and other consoles of this machine, know of the last one."""
        age, profile = time.monotonic() - self._last, self._session.profile
        saved_at = time.time() - age if math.isfinite(age) else None
        # Another recorder of this machine may have saved one since.
        known = last_state(profile, self._settings.every)
        if known is not None and known.saved_at is not None:
            saved_at = max(known.saved_at, saved_at or 0.0)
        if self._tell is None:
            # How the last one went, only the recorder knows.
            self._trouble = known.trouble if known is not None else ""
        else:
            file = state_file(profile)
            state = {"format": _FORMAT, "saved_at": saved_at, "trouble": self._trouble}
            with contextlib.suppress(OSError):
                file.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
                paths.replace_file(file, json.dumps(state))
        self._session.know_backups(BackupState(self._settings.every, saved_at, sanitize(self._trouble, 300)))
