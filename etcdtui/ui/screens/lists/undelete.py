"""Lists the keys that differ from a point in time or a snapshot, and restores the marked ones."""

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, closing
from dataclasses import replace
from itertools import cycle
from pathlib import Path
from typing import NamedTuple

from textual.binding import Binding

from etcdtui.errors import EtcdtuiError, UsageError
from etcdtui.etcd.storage.snapshot_file import SnapshotFile
from etcdtui.model.text import plural, sanitize, si_bytes
from etcdtui.model.views.stored_values import is_secret
from etcdtui.ops.actions.undelete.deletions import Deletion, format_time
from etcdtui.ops.actions.undelete.plan import discard, prepare
from etcdtui.ops.actions.undelete.scope import UndeleteFilter, UndeleteScope
from etcdtui.ops.engine.plan import Outcome, Plan, Result
from etcdtui.ops.shared.keys.compare import OldValueSource, differences
from etcdtui.ops.shared.keys.deleted_keys import DeletedKeysFile, is_deleted_keys_file
from etcdtui.ops.shared.keys.names import to_bytes, to_text
from etcdtui.runtime.keys.browser import was_compacted
from etcdtui.runtime.keys.revisions import (
    LAST,
    ClusterMoment,
    dated_by_cluster,
    history_name,
    open_source,
    saved_deletion,
    suggestions,
)
from etcdtui.runtime.session import Session
from etcdtui.ui.rendering.spans import Line, Span
from etcdtui.ui.rendering.value_diff import diff_lines
from etcdtui.ui.screens.key_value import HIDDEN
from etcdtui.ui.screens.lists.base import ListAction, ListColumn, ListScreen
from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.suggested import UndeleteOptions
from etcdtui.ui.widgets.feed import Feed
from etcdtui.user_files import user_path

MAX_ROWS = 100_000
_DIFF_KEYS = "/: filter · Esc: close"


class SecretDiff(Panel[None]):
    """The diff of a Kubernetes Secret, hidden until the operator asks for it."""

    BINDINGS = [Binding("x", "reveal", "show or hide", show=False)]  # noqa: RUF012

    def __init__(self, title: str, lines: list[Line]) -> None:
        notice: list[Line] = [(Span(HIDDEN, "dim"),)]
        super().__init__(title, f"x: show or hide · {_DIFF_KEYS}", notice)
        self._texts = cycle((lines, notice))

    def action_reveal(self) -> None:
        self.show(next(self._texts))


class _Opened(NamedTuple):
    """The point in time that the cluster is compared with."""

    source: OldValueSource
    suggestions: tuple[tuple[str, int], ...]
    """Other points in time: how long ago, and the revision."""


class _Row(NamedTuple):
    """A key that differs from what it was."""

    key: bytes
    change: str
    size_before: int | None
    """None if the key is newer than the snapshot, so that it has no old value."""
    size: int | None
    revision: int
    """Its current mod revision; 0 if it is missing."""
    deletion: Deletion
    cause: str


def _size_column(key: str, size: Callable[[_Row], int | None], rank: int) -> ListColumn[_Row]:
    def text(row: _Row) -> str:
        return "" if size(row) is None else si_bytes(size(row))

    return ListColumn(key, key, 7, text, order=lambda row: size(row) or 0, right=True, rank=rank)


_CHANGES = ("deleted", "recreated", "changed", "created")
_TONES = {"deleted": "bad", "created": "ok"}
_COLUMNS: tuple[ListColumn[_Row], ...] = (
    ListColumn(
        "change", "change", 9, lambda row: row.change, tone=lambda row: _TONES.get(row.change, "warn")
    ),
    ListColumn("key", "key", 32, lambda row: to_text(row.key)),
    ListColumn("revision", "revision", 10, lambda row: str(row.deletion.revision or ""), right=True),
    ListColumn("time", "time", 8, lambda row: format_time(row.deletion.time, "%H:%M:%S"), rank=1),
    ListColumn("cause", "deleted with", 20, lambda row: row.cause, rank=3),
    _size_column("before", lambda row: row.size_before, 2),
    _size_column("now", lambda row: row.size, 4),
)


class UndeleteScreen(ListScreen[_Row, bool]):
    """Lists the deleted and changed keys below a prefix. Its result is whether any key was restored.

    Args:
        snapshot: the file to compare with, in place of the cluster's history. Newer keys are then listed too.
    """

    BINDINGS = [Binding("r", "reload", show=False)]  # noqa: RUF012
    EMPTY_TEXT = ""

    def __init__(self, session: Session, prefix: bytes, snapshot: SnapshotFile | None = None) -> None:
        super().__init__(session)
        self._snapshot = snapshot
        self._options = UndeleteFilter(prefix, lock_key=session.changes.lock_key.encode())
        self._moment = LAST
        """The point in time as it was typed."""
        self._opened: _Opened | None = None
        self._rows: list[_Row] = []
        self._marked: set[bytes] = set()
        self._has_marked_all = False
        """Whether the marks were set for all deletions at once."""
        self._left_out = Counter[str]()
        """The number of Kubernetes objects that are not listed, by reason."""
        self._changes = Counter[str]()
        self._feed: Feed[_Opened | _Row | str] | None = None
        self._plan_id = ""
        """The last plan; its values are deleted unless it can be resumed."""
        self._has_restored = False
        self._saved: Path | None = None
        """The file in which a deletion has saved its keys, in place of the cluster's history."""
        self._files = ExitStack()

    @classmethod
    def with_options(cls, session: Session, options: UndeleteOptions) -> UndeleteScreen:
        screen = cls(session, to_bytes(options.prefix))
        screen._options = replace(
            screen._options, since=options.since, leased=options.leased, short_lived=options.short_lived
        )
        if options.file:
            screen._saved = user_path(options.file)
        return screen

    def on_unmount(self) -> None:
        """Stop reading, and delete the values of a plan that was not run."""
        if self._feed is not None:
            self._feed.stop()
        self._discard()
        self._files.close()

    # -- reading ---------------------------------------------------------------------------

    def action_reload(self) -> None:
        """Compare the cluster with the point in time again."""
        if self._feed is not None:
            self._feed.stop()
        self._rows, self._marked, self._left_out, self._opened = [], set(), Counter(), None
        moment = self._moment
        self.status = "reading"
        subject = "searching for deleted keys"
        self._feed = Feed(self, lambda _feed: self._read(moment), self._arrived, self._ended, subject=subject)
        self._show()

    def plan_ended(self) -> None:
        """Do nothing: `on_screen_resume` reloads the list if keys were restored."""

    def _source(self, moment: str) -> _Opened:
        session = self.session
        prefix = self._options.prefix
        file = self._snapshot
        if file is not None:
            source = OldValueSource(
                file, f"{sanitize(file.path.name)} (revision {file.at})", is_damaged=bool(file.warnings)
            )
            return _Opened(dated_by_cluster(source, session, prefix), ())
        if self._saved is not None:
            if not is_deleted_keys_file(self._saved):
                raise UsageError(
                    f"{self._saved}: not a file of deleted keys", "open a snapshot from :snapshots"
                )
            return _Opened(
                saved_deletion(self._files.enter_context(closing(DeletedKeysFile(self._saved)))), ()
            )
        source = open_source(session, moment, prefix)
        return _Opened(
            source, tuple(suggestions(history_name(session), source.log.first if source.log else 1))
        )

    def _read(self, moment: str) -> Iterator[_Opened | _Row | str]:
        """Yield the source, then a row for each key or the reason why it is not listed. Runs in a thread."""
        yield (opened := self._source(moment))
        now = ClusterMoment(self.session)
        scope = UndeleteScope(self._options, opened.source, now)
        for difference in differences(opened.source.then, now, self._options.prefix):
            key, old, current = difference
            known = old or (current if self._snapshot else None)
            if known is None or not scope.includes(known):
                continue
            if scope.is_short_lived(known):
                yield "short-lived"
            elif self._options.since and (current is not None or scope.other_deletion(known)):
                continue
            elif difference.is_status_alone:
                yield "changed only in status"
            else:
                change = "recreated" if difference.is_recreated else difference.kind
                was_deleted = current is None or difference.is_recreated
                deletion = scope.deletions.of(key) if was_deleted else Deletion()
                size, revision = (len(current.value), current.mod_revision) if current else (None, 0)
                cause = scope.catalog.describe(deletion.cause)
                yield _Row(key, change, len(old.value) if old else None, size, revision, deletion, cause)

    def _arrived(self, items: list[_Opened | _Row | str]) -> None:
        for item in items:
            if isinstance(item, _Opened):
                self._opened = item
            elif isinstance(item, str):
                self._left_out[item] += 1
            elif len(self._rows) < MAX_ROWS:
                self._rows.append(item)
        if len(self._rows) >= MAX_ROWS and self._feed is not None:
            self._feed.stop()
            self.status = f"the first {MAX_ROWS:,} keys"
        self._show()

    def _ended(self, error: EtcdtuiError | None) -> None:
        self.status = ""
        self._show()
        if error is not None and was_compacted(error):
            self.show_error(
                EtcdtuiError("that revision has been compacted", "compare with one of :snapshots")
            )
        elif error is not None:
            self.show_error(error)

    # -- drawing ---------------------------------------------------------------------------

    def _show(self) -> None:
        """List the keys, the newest deletion first."""
        self._changes = Counter(row.change for row in self._rows)
        self.notes = [(Span(text, "dim"),) for text in self._about()]
        self.show_items(sorted(self._rows, key=lambda row: -row.deletion.group))

    def columns(self) -> Sequence[ListColumn[_Row]]:
        def mark(row: _Row) -> str:
            return "✔" if row.key in self._marked else " "

        return (ListColumn("mark", "", 1, mark, tone=lambda _: "ok"), *_COLUMNS)

    def key_of(self, item: _Row) -> str:
        return to_text(item.key)

    def details(self, item: _Row) -> Sequence[tuple[str, str]]:
        pairs = dict(super().details(item))
        return [(name, pairs.pop(name)) for name in ("key", "deleted with", "before", "now")] + [
            *pairs.items()
        ]

    def list_title(self) -> str:
        prefix = sanitize(to_text(self._options.prefix), 80) or "all"
        return "Changes since the snapshot" if self._snapshot else f"Deleted keys  {prefix}"

    def counts(self) -> Line:
        changes = self._changes
        parts = [f"{changes[name]:,} {name}" for name in _CHANGES if changes[name]]
        if not parts and not self.status and not self.problem:
            parts = ["no key differs" if self._snapshot else "nothing is missing"]
        if self.words:
            parts.append(f"{len(self.shown):,} shown")
        if self._marked:
            parts.append(f"{len(self._marked):,} marked")
        return (Span(" · ".join(parts), "dim"),)

    def _about(self) -> Iterator[str]:
        """Yield the point in time, the number of deletions and what is not listed."""
        if self._opened is None:
            return
        source = self._opened.source
        text = f"as of {self._opened.source.name}"
        if source.log is not None and not source.then.is_whole:
            text += f", from revision {source.log.first} on"
        others = ", ".join(f"{ago} ago (revision {revision})" for ago, revision in self._opened.suggestions)
        yield text + (f" · t: {others}" if others else "")
        if (count := len({row.deletion.group for row in self._rows} - {0})) > 1:
            yield f"{plural(count, 'separate deletion')}, the newest first"
        if self._left_out:
            yield f"not listed: {', '.join(f'{count} {reason}' for reason, count in self._left_out.items())}"

    # -- keys ------------------------------------------------------------------------------

    def actions(self) -> Sequence[ListAction[_Row]]:
        def is_old(row: _Row) -> bool:
            return row.size_before is not None

        marking: tuple[ListAction[_Row], ...] = (
            ListAction("space", "mark", self._mark, applies=is_old, changes=True),
            ListAction(
                "enter",
                "bring back",
                self._review,
                applies=lambda row: is_old(row) or bool(self._marked),
                changes=True,
            ),
            ListAction("a", "mark all", self._mark_all, changes=True),
            ListAction("v", "diff", self._show_diff),
            ListAction("d", "mark this deletion", self._mark_deletion, applies=is_old, changes=True),
        )
        return (
            marking
            if self._snapshot or self._saved
            else (*marking[:3], ListAction("t", "time", on_list=self._ask_for_time), *marking[3:])
        )

    def _mark(self, row: _Row) -> None:
        self._toggle([row])
        self.action_go("down")

    def _mark_all(self, _row: _Row) -> None:
        self._toggle(self.shown)
        self._has_marked_all = bool(self._marked)

    def _mark_deletion(self, row: _Row) -> None:
        """Toggle the marks of the listed keys that were deleted together with this one."""
        self._toggle([other for other in self.shown if other.deletion.group == row.deletion.group])

    def _toggle(self, rows: Sequence[_Row]) -> None:
        keys = {row.key for row in rows if row.size_before is not None}
        self._has_marked_all = False
        self._marked = self._marked - keys if keys <= self._marked else self._marked | keys
        self.redraw()

    def _ask_for_time(self) -> None:
        def compare(moment: str) -> None:
            self._moment = moment
            self.action_reload()

        self.ask_then("revision, 14:05, 2026-12-24 14:05, 10m, or last", compare)

    def _show_diff(self, row: _Row) -> None:
        """Show how the value has changed."""
        session = self.session
        opened = self._opened

        def read() -> tuple[list[Line], bool]:
            versions = (
                opened.source.then.get(row.key) if opened else None,
                ClusterMoment(session).get(row.key),
            )
            old, new = (version.value if version else b"" for version in versions)
            return diff_lines(old, new), is_secret(row.key, old) or is_secret(row.key, new)

        def show(diff: tuple[list[Line], bool]) -> None:
            lines, is_hidden = diff
            if self.app.screen is self:
                title = f"{sanitize(to_text(row.key), 200)}: - before, + now"
                panel = SecretDiff(title, lines) if is_hidden else Panel[None](title, _DIFF_KEYS, lines)
                self.app.push_screen(panel)

        self.load(read, show, lambda error: self.console.say(str(error), "error"))

    def action_close(self) -> None:
        self.dismiss(self._has_restored)

    # -- restoring -------------------------------------------------------------------------

    def _review(self, selected: _Row) -> None:
        """Open the review for the marked keys, or else for the selected one."""
        session = self.session
        opened = self._opened
        keys = self._marked or {selected.key}
        if opened is None:
            return
        marked = {row.key: row.revision for row in self._rows if row.key in keys}
        is_chosen = not (self._has_marked_all and self._marked) or self._moment != LAST
        options = replace(self._options, marked=marked, changed=True, short_lived=True, is_chosen=is_chosen)

        def make() -> Plan:
            request = session.changes.request()
            store = session.changes.store
            self._discard()
            self._plan_id = request.plan_id
            return prepare(request, store, opened.source, ClusterMoment(session), options)[0]

        self.console.change("Bring back keys", make, self._finished)

    def _finished(self, result: Result) -> None:
        self._has_restored = self._has_restored or result.outcome is Outcome.DONE

    def _discard(self) -> None:
        if self._plan_id:
            discard(self._plan_id, self.session.changes.store)
            self._plan_id = ""

    def on_screen_resume(self) -> None:
        """After a review, delete its values. After a change, reload the list."""
        if not self.console.busy and self._plan_id:
            self._discard()
            if self._has_restored:
                self.action_reload()
