"""The list of a cluster's snapshots, from which one is verified, browsed, compared or restored."""

import contextlib
import time
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from pathlib import Path
from typing import Any

from textual.screen import Screen

from etcdtui.errors import EtcdtuiError, UsageError
from etcdtui.etcd.storage.snapshot_file import SnapshotFile
from etcdtui.model.health import Remedy
from etcdtui.model.identity import Identity, Relation
from etcdtui.model.text import duration, sanitize, si_bytes
from etcdtui.ops.shared.backups.address import is_address
from etcdtui.ops.shared.backups.boot import BootProof, verify_by_boot
from etcdtui.ops.shared.backups.catalog import Backup, backups_in
from etcdtui.ops.shared.backups.local_copies import readable, verified_keys
from etcdtui.ops.shared.backups.snapshots import SnapshotStatus, directory_for
from etcdtui.providers.offline.snapshot_provider import SnapshotProvider
from etcdtui.runtime.session import Session
from etcdtui.ui.rendering.spans import Span
from etcdtui.ui.screens.keys import KeysScreen
from etcdtui.ui.screens.lists.base import ListAction, ListColumn, ListScreen
from etcdtui.ui.screens.lists.undelete import UndeleteScreen
from etcdtui.ui.threads import run
from etcdtui.ui.widgets.feed import Feed

Opener = Callable[[SnapshotFile, contextlib.ExitStack], Screen[Any]]
"""Returns a screen for an open snapshot. The stack is closed with the screen."""


def _saved_at(backup: Backup) -> str:
    return time.strftime("%F %H:%M", time.localtime(backup.time)) if backup.time else "-"


def _age(backup: Backup) -> str:
    if not backup.time:
        return "-"
    seconds = time.time() - backup.time
    return f"{max(0, int(seconds // 60))}m" if seconds < 3600 else duration(seconds)


class SnapshotsScreen(ListScreen[Backup, None]):
    """Lists the snapshots in the profile's location and in the default directory, newest first."""

    TITLE_TEXT = "Snapshots"
    EMPTY_TEXT = "No snapshots. T saves one, and a adds a directory or bucket that has some"

    def __init__(self, session: Session, *, boots_newest: bool = False) -> None:
        super().__init__(session)
        self._boots_newest = boots_newest
        default = [str(directory_for(name)) for name in (session.profile, *session.state().names)]
        self._places = list(dict.fromkeys(filter(None, (*default, session.snapshots.to))))
        self._last_added = ""
        """The location that the operator has typed last. It is reported if it has no snapshots."""
        self._feed: Feed[Backup | EtcdtuiError] | None = None
        self._verified: dict[str, SnapshotStatus | EtcdtuiError | None] = {}
        """By location: the result of a verification; None while it runs."""
        self._booted: dict[str, BootProof] = {}
        self._identity = ""
        """The path of the secret key for encrypted snapshots."""
        self._opening: object = None
        """A token for the snapshot that is being opened."""

    # -- content ---------------------------------------------------------------------------

    def action_reload(self) -> None:
        """Read the directories before the buckets, so that a slow bucket does not hide local snapshots."""
        found: dict[str, Backup] = {}
        places = sorted(self._places, key=is_address)

        def read(_feed: object) -> Iterator[Backup | EtcdtuiError]:
            for place in places:
                try:
                    is_empty = True
                    for backup in backups_in(place):
                        is_empty = False
                        yield backup
                    if is_empty and place == self._last_added:
                        yield UsageError(f"No snapshots in {place}")
                except EtcdtuiError as error:
                    yield error

        def arrived(items: list[Backup | EtcdtuiError]) -> None:
            found.update({item.location: item for item in items if isinstance(item, Backup)})
            errors = [item for item in items if isinstance(item, EtcdtuiError)]
            self.notes = [*self.notes, *((Span(sanitize(str(error)), "bad"),) for error in errors)]
            self.show_items(sorted(found.values(), key=lambda backup: -(backup.time or 0)))

        def ended(error: EtcdtuiError | None) -> None:
            self.status = ""
            if not found:
                self.notes = [*self.notes, (Span(sanitize(f"Searched: {', '.join(places)}"), "dim"),)]
            arrived([error] if error else [])
            if self._boots_newest and self.items:
                self._with_secret_key(self._boot, self.items[0])
            self._boots_newest = False

        self.on_unmount()
        self.status = "reading"
        self.notes = []
        self._feed = Feed(self, read, arrived, ended, subject="listing the snapshots")
        self.redraw()

    def on_unmount(self) -> None:
        self._opening = None
        if self._feed is not None:
            self._feed.stop()

    def key_of(self, item: Backup) -> str:
        return item.location

    def columns(self) -> Sequence[ListColumn[Backup]]:
        def saved(backup: Backup) -> float:
            return backup.time or 0

        check = self._check
        return (
            ListColumn("age", "age", 6, _age, order=lambda backup: -saved(backup), right=True),
            ListColumn("saved", "saved at", 16, _saved_at, order=saved),
            ListColumn("revision", "revision", 12, lambda b: str(self._revision(b) or "-"), right=True),
            ListColumn("size", "size", 7, lambda b: si_bytes(b.size), order=lambda b: b.size, right=True),
            ListColumn("verified", "verified", 12, lambda b: check(b)[0], tone=lambda b: check(b)[1]),
            ListColumn("cluster", "cluster ID", 10, self._cluster, tone=self._cluster_tone, rank=1),
            ListColumn("where", "where", 6, lambda b: "local" if b.store.is_local else "remote", rank=2),
            ListColumn("name", "name", 12, lambda backup: backup.name, tone=lambda _: "dim", rank=3),
        )

    def searched_text(self, item: Backup) -> str:
        return f"{super().searched_text(item)} {item.location}"

    def _revision(self, backup: Backup) -> int | None:
        """Return the revision in the file if it has been read, because old records can be wrong."""
        status = self._verified.get(backup.location)
        read = status.revision if isinstance(status, SnapshotStatus) else None
        return read or (backup.origin.revision if backup.origin else None)

    def _check(self, backup: Backup) -> tuple[str, str]:
        """Return the state of a snapshot's verification, and its tone."""
        if backup.is_incomplete:
            return "✖ incomplete", "bad"
        if backup.location not in self._verified:
            return ("when saved", "") if backup.origin else ("no", "warn")
        if (result := self._verified[backup.location]) is None:
            return "verifying", "warn"
        if not isinstance(result, SnapshotStatus):
            return "✖ failed", "bad"
        if (proof := self._booted.get(backup.location)) is None:
            return "✔ just now", "ok"
        return ("▲ restores", "warn") if proof.warning else ("✔ restores", "ok")

    def _relation(self, backup: Backup) -> Relation | None:
        cluster = Identity.of(self.session.state())
        return backup.origin.relation_to(cluster) if backup.origin and cluster.cluster_id else None

    def _cluster(self, backup: Backup) -> str:
        if (relation := self._relation(backup)) is None:
            return "-"
        return relation.name.lower()

    def _cluster_tone(self, backup: Backup) -> str:
        return "warn" if self._relation(backup) in (Relation.UNSURE, Relation.OTHER) else ""

    def details(self, item: Backup) -> Sequence[tuple[str, str]]:
        result = self._verified.get(item.location)
        origin = item.origin
        verdict = result.sentence() if isinstance(result, SnapshotStatus) else str(result or "")
        if isinstance(result, SnapshotStatus) and (proof := self._booted.get(item.location)):
            verdict = "; ".join(filter(None, (proof.warning, proof.sentence(), verdict)))
        pairs = [("verification", verdict), ("name", item.name), ("in", str(item.store.storage))]
        if origin is None:
            writer = (
                f"unknown: {item.record_problem}"
                if item.record_problem
                else "another tool: there is no record"
            )
            return [*pairs, ("saved by", writer), ("location", item.location)]
        source = (
            f"{origin.member} (etcd {origin.version}) of {origin.cluster}, cluster ID {origin.cluster_id}"
        )
        return [
            *pairs,
            ("saved from", source),
            ("keys", "" if origin.keys is None else f"{origin.keys:,}"),
            ("encrypted", "yes" if item.is_encrypted else ""),
            ("SHA-256", origin.sha256),
            ("location", item.location),
        ]

    # -- keys ------------------------------------------------------------------------------

    def actions(self) -> Sequence[ListAction[Backup]]:
        def restore_options(backup: Backup) -> dict[str, str]:
            return {"snapshot": backup.location, "identity": self._identity if backup.is_encrypted else ""}

        def with_key(work: Callable[[Backup], None]) -> Callable[[Backup], None]:
            return partial(self._with_secret_key, work)

        return (
            ListAction("enter", "browse", with_key(partial(self._open, self._browser))),
            ListAction("v", "verify", with_key(self._verify)),
            ListAction("b", "boot", with_key(self._boot)),
            ListAction("c", "compare", with_key(partial(self._open, self._comparison))),
            self.starting("R", "restore", "restore", restore_options),
            ListAction("T", "save", on_list=lambda: self.console.start(Remedy("snapshot-save"))),
            ListAction("a", "add a location", on_list=self._ask_for_place),
        )

    def _ask_for_place(self) -> None:
        def add(place: str) -> None:
            self._last_added = place
            self._places = list(dict.fromkeys((*self._places, place)))
            self.action_reload()

        self.ask_then("directory, or an address such as s3://bucket/prod/", add)

    def _with_secret_key(self, work: Callable[[Backup], None], backup: Backup) -> None:
        """Run `work`, after asking for the secret key if the snapshot needs one."""

        def answered(path: str) -> None:
            self._identity = path
            work(backup)

        if backup.is_encrypted and not self._identity:
            self.ask_then("file with the secret key of this snapshot", answered)
        else:
            work(backup)

    def _identity_file(self) -> Path | None:
        return Path(self._identity) if self._identity else None

    def _boot(self, backup: Backup) -> None:
        def verify(identity: Path | None) -> SnapshotStatus:
            status = backup.verify(identity)
            self._booted[backup.location] = verify_by_boot(
                backup.store,
                backup.name,
                identity,
                backup.origin,
                lambda: contextlib.nullcontext(self.session.lend_nodes()),
            )
            return status

        self._verify(backup, verify)

    def _verify(self, backup: Backup, check: Callable[[Path | None], SnapshotStatus] | None = None) -> None:
        def ended(result: SnapshotStatus | EtcdtuiError) -> None:
            self._verified[backup.location] = result
            if isinstance(result, UsageError):
                # A wrong secret key, missing credentials or a missing etcd say nothing about the snapshot.
                del self._verified[backup.location]
                self._failed(result)
            elif isinstance(result, EtcdtuiError):
                self.console.say(str(result), "error")
            self.redraw()

        if self._verified.get(backup.location, False) is not None:
            self._verified[backup.location] = None
            self.redraw()
            verify = partial(check or backup.verify, self._identity_file())
            self.load(verify, ended, ended, subject="verifying the snapshot")

    def _failed(self, error: EtcdtuiError) -> None:
        self._identity = ""
        self.console.say(str(error), "error")

    def _open(self, screen_for: Opener, backup: Backup) -> None:
        """Download and verify a snapshot in the background, then show a screen for it. Esc cancels."""
        token = self._opening = object()
        identity = self._identity_file()
        app = self.app

        def work() -> tuple[SnapshotFile, contextlib.ExitStack]:
            with contextlib.ExitStack() as stack:
                path = stack.enter_context(readable(backup.location, identity))
                return stack.enter_context(contextlib.closing(verified_keys(path, b""))), stack.pop_all()

        def is_wanted() -> bool:
            """End the wait, and return whether the operator has not moved on."""
            if self._opening is not token:
                return False
            self._stop_opening()
            return app.screen is self

        def done(opened: tuple[SnapshotFile, contextlib.ExitStack]) -> None:
            file, stack = opened
            if is_wanted():
                app.push_screen(screen_for(file, stack), lambda _: stack.close())
            else:
                stack.close()

        self.status = "opening; Esc cancels"
        self.redraw()
        run(app, self.session.tasks, work, done, lambda error: self._failed(error) if is_wanted() else None)

    def _stop_opening(self) -> None:
        self._opening = None
        self.status = ""
        self.redraw()

    def _browser(self, file: SnapshotFile, stack: contextlib.ExitStack) -> Screen[Any]:
        provider = SnapshotProvider(file)
        session = Session(provider, profile=provider.name, read_only=True)
        stack.callback(session.close)
        session.start()
        return KeysScreen(session, is_file=True)

    def _comparison(self, file: SnapshotFile, _stack: contextlib.ExitStack) -> Screen[Any]:
        return UndeleteScreen(self.session, b"", file)

    def action_back(self) -> None:
        if self._opening is None:
            super().action_back()
        else:
            self._stop_opening()
