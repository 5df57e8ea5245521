"""Saves the scheduled snapshots of a profile, and tracks the age of the last snapshot."""

import math
import time
from collections.abc import Callable
from concurrent.futures import wait

from msgspec import Struct

from etcdtui import paths
from etcdtui.config.profiles import Snapshots
from etcdtui.config.record_names import record_name
from etcdtui.config.state_file import IfUnreadable, StateFile
from etcdtui.debug_log import log_error, suppress
from etcdtui.errors import EtcdtuiError, GuardRefused
from etcdtui.model.cluster import BackupState, ClusterState
from etcdtui.model.identity import Identity
from etcdtui.model.state.events import Severity
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown
from etcdtui.ops.shared.backups import save_snapshot
from etcdtui.ops.shared.backups.claims import SaveClaim
from etcdtui.ops.shared.backups.save_snapshot import Destination
from etcdtui.ops.shared.backups.snapshots import directory_for
from etcdtui.ops.shared.backups.store import SnapshotStore
from etcdtui.ops.shared.saving.backup import back_up
from etcdtui.runtime.diagnosis import held_before
from etcdtui.runtime.open_cluster import OpenCluster
from etcdtui.suggestions import Command

_LIST_INTERVAL = 600.0
"""Seconds between two listings of the store, which show what other machines have saved."""
_STARTUP_INTERVAL = 1.0
"""Seconds between two checks until the store is open."""
_CHECK_INTERVAL = 30.0
_RETRY_INTERVALS = (5.0, 30.0, 120.0, 300.0)
"""Seconds until a failed snapshot is retried; the last one repeats. Often a member was just restarting."""


class _Record(Struct, frozen=True):
    saved_at: float | None
    trouble: str
    missing_since: float | None = None


def state_file(profile: str) -> StateFile[_Record]:
    """Return the file in which the recorder stores the time of the last snapshot and the last error."""
    path = paths.of_profile("snapshots", profile, ".json")
    return StateFile(path, _Record, IfUnreadable.REPLACED, is_durable=True)


def last_state(profile: str, every: float) -> BackupState | None:
    """Return the state for `ClusterState.backups`, where None means unknown."""
    stored = state_file(profile).load()
    if stored is None:
        return None

    saved_at = stored.saved_at
    if saved_at is not None and saved_at > time.time() + 60:
        # The clock was ahead when the file was written.
        saved_at = None
    return BackupState(every, saved_at, sanitize(stored.trouble, 300), stored.missing_since)


class _Stopped(EtcdtuiError):
    """The recorder was stopped during a save."""


class Backups:
    """Saves or watches the scheduled snapshots of one cluster, until its session closes.

    Args:
        log: the recorder's output, called with one line per event. None in a console, which never saves.
    """

    def __init__(
        self, session: OpenCluster, settings: Snapshots, log: Callable[[str], None] | None = None
    ) -> None:
        self._session = session
        self._settings = settings
        self._log = log
        self._stop = session.tasks.closed
        self._store: SnapshotStore | None = None
        self._claim: SaveClaim | None = None
        self._error = self._waiting_for = self._omission = ""
        self._failures = 0
        self._awaits_quorum = False
        self._has_reported_doubt = False
        self._started_at = time.time()
        # These times are monotonic.
        self._first_seen: dict[str, float] = {}
        self._saved_at = self._complete_at = self._listed_at = self._retry_at = -math.inf
        self._task = session.tasks.spawn("snapshots", self._run)

    def join(self) -> None:
        """Wait until a closing session has discarded a save in progress, and released its claim."""
        wait([self._task], 5)

    def _run(self) -> None:
        if isinstance(stored := state_file(self._session.profile).read(), Unknown):
            self._report(Severity.WARNING, f"the result of the last backup is unknown: {stored.reason}")
        while not self._stop.wait(self._interval()):
            try:
                state = self._session.state()
                self._retry_after_outage(state)
                if state.cluster_id is not None and state.answers:
                    self._check(Identity.of(state)._replace(name=self._session.profile))
            except _Stopped:
                return
            except EtcdtuiError as error:
                self._record_failure(str(error))
            except BaseException as error:  # noqa: BLE001  # a Rust panic in obstore is not an Exception
                # If this thread exited, the recorder would keep running without saving anything.
                log_error("scheduled snapshot", error)
                self._record_failure(f"unexpected error: {type(error).__name__}: {sanitize(str(error), 200)}")

    def _retry_after_outage(self, state: ClusterState) -> None:
        if self._awaits_quorum and quorum_status(state).has_quorum:
            self._awaits_quorum = False
            self._retry_at = -math.inf

    def _interval(self) -> float:
        if self._store is None:
            return _STARTUP_INTERVAL
        longest = self._claim.ttl / 4 if self._claim is not None and self._waiting_for else _CHECK_INTERVAL
        return min(longest, self._settings.every / 20)

    def _is_overdue(self) -> bool:
        return time.monotonic() - self._saved_at >= self._settings.every

    def _check(self, cluster: Identity) -> None:
        """List the store if necessary, and save a snapshot if one is due. Raises EtcdtuiError."""
        now = time.monotonic()
        may_save = self._log is not None and now >= self._retry_at
        if (may_save and self._is_overdue()) or now - self._listed_at >= _LIST_INTERVAL:
            store = self._list(cluster)
            if not self._is_overdue():
                # Another recorder has saved one, or the storage works again.
                self._error = self._omission
                self._waiting_for = ""
                self._failures = 0
            elif may_save:
                self._save_if_claimed(store, cluster)
            self._publish()
        elif self._log is None:
            self._publish()

    def _list(self, cluster: Identity) -> SnapshotStore:
        """Update the time of the last snapshot from a listing; return the store. Raises EtcdtuiError."""
        self._listed_at = time.monotonic()
        if self._store is None:
            self._store = SnapshotStore.at(self._settings.to or directory_for(self._session.profile))
        latest = complete = -math.inf
        listed = {}
        # A recorder must keep saving in a directory that also has snapshots of other users.
        for saved in self._store.listing(skip_denied=self._log is not None and self._store.is_local).saved:
            if saved.origin.is_of(cluster):
                now = time.monotonic()
                age = time.time() - saved.origin.time
                first_seen = listed[saved.path.name] = self._first_seen.get(saved.path.name, now)
                # A time in the future comes from a different clock, so use the time when it was first listed.
                saved_at = now - age if age >= 0 else first_seen
                latest = max(latest, saved_at)
                if saved.origin.v2 is None or saved.origin.v2.is_complete:
                    complete = max(complete, saved_at)
        self._first_seen = listed
        self._saved_at = latest
        self._complete_at = complete
        return self._store

    def _save_if_claimed(self, store: SnapshotStore, cluster: Identity) -> None:
        """Save a snapshot, unless another recorder is saving one. Raises EtcdtuiError."""
        name = f"{cluster.cluster_id}.saving"
        if self._claim is None or self._claim.name != name:
            self._claim = SaveClaim(store.storage, name)
        with self._claim.held() as acquired:
            if not acquired:
                holder = self._claim.holder or "another host"
                if holder != self._waiting_for:
                    takeover = f"taking over if its heartbeat stops for {self._claim.ttl:g} s"
                    self._report(
                        Severity.OK, f"waiting for the snapshot of the recorder on {holder}; {takeover}"
                    )
                self._waiting_for = holder
                return
            self._waiting_for = ""
            # Another recorder may have finished since the last listing.
            self._list(cluster)
            if self._is_overdue():
                self._save(store)
                self._list(cluster)

    def _save(self, store: SnapshotStore) -> None:
        state = self._session.settled(fresh=True)
        if not (quorum := quorum_status(state)).has_quorum:
            self._awaits_quorum = True
            raise GuardRefused(f"{quorum.sentence()}; recent writes may be missing")
        if loss := self._session.check_data(state).data_loss:
            raise GuardRefused(loss.sentence(), f"see {Command('diagnose')}")
        session = self._session
        to = Destination(store, session.profile, recipient=self._settings.recipient, keep=self._settings.keep)
        row, saved = back_up(
            session.reader, session.whole_provider, state, save_snapshot.source(state), to,
            self._raise_if_stopped, is_scheduled=True,
        )  # fmt: skip
        self._error = self._omission = saved.omission
        self._failures = 0
        self._saved_at = time.monotonic()
        if not saved.omission:
            self._complete_at = self._saved_at

        needs = save_snapshot.restore_needs(self._session.reader(row.endpoint), state)
        self._report(Severity.OK, "; ".join(filter(None, (f"snapshot saved: {saved.sentence()}", needs))))
        for warning in filter(None, (saved.omission, *held_before.unreadable(state))):
            self._report(Severity.WARNING, warning)
        try:
            pruned = saved.prune(self._settings.keep)
        except EtcdtuiError as error:
            self._report(Severity.WARNING, f"older snapshots were not deleted: {error}")
            return

        if pruned.deleted:
            self._report(Severity.OK, pruned.deletions(self._settings.keep))
        if pruned.doubtful and not self._has_reported_doubt:
            self._has_reported_doubt = True
            self._report(Severity.WARNING, pruned.doubt())

    def _raise_if_stopped(self, _size: int) -> None:
        if self._stop.is_set():
            raise _Stopped("the recorder is stopping")

    def _record_failure(self, error: str) -> None:
        """Report a new error. A console stays silent, because it may just lack the storage credentials."""
        self._store = None
        self._claim = None
        delay = _RETRY_INTERVALS[min(self._failures, len(_RETRY_INTERVALS) - 1)]
        self._retry_at = time.monotonic() + min(delay, self._settings.every / 4)
        self._failures += 1

        if self._log is None or self._stop.is_set():
            return
        if error != self._error:
            self._report(Severity.WARNING, f"no snapshot was saved: {error}")
        self._error = error
        self._publish()

    def _report(self, severity: Severity, text: str) -> None:
        self._session.note(severity, text)
        if self._log is not None:
            # A closed or full output must not stop the backups.
            with suppress(OSError):
                self._log(sanitize(text))

    def _publish(self) -> None:
        """Pass the backup state to the session, and through `state_file` to other local consoles."""
        # A snapshot that may lack v2 keys does not silence the alert.
        age = time.monotonic() - self._complete_at
        profile = record_name(self._session.profile, self._session.state())
        saved_at = time.time() - age if math.isfinite(age) else None
        # Another recorder on this machine may have saved a newer snapshot.
        stored = last_state(profile, self._settings.every)
        if stored is not None and stored.saved_at is not None:
            saved_at = max(stored.saved_at, saved_at or 0.0)

        missing_since = None
        if saved_at is None:
            missing_since = self._started_at
            if stored is not None and stored.missing_since is not None:
                missing_since = min(missing_since, stored.missing_since)

        if self._log is None:
            # Only the recorder knows whether the last attempt failed.
            self._error = stored.trouble if stored is not None else ""
        else:
            state_file(profile).save(_Record(saved_at, self._error, missing_since))
        self._session.know_backups(
            BackupState(self._settings.every, saved_at, sanitize(self._error, 300), missing_since)
        )
