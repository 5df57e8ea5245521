"""Lists the keys that were deleted or changed since a point in time, and restores the marked ones."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from typing import NamedTuple

from textual.app import ComposeResult
from textual.binding import Binding

from etcdtui.errors import EtcdtuiError
from etcdtui.model.text import has_words, plural, sanitize, si_bytes
from etcdtui.model.views.tables import Cell
from etcdtui.model.views.tables import Sheet as Table
from etcdtui.ops.engine.plan import Outcome, Plan, Result
from etcdtui.ops.keys.changes import to_text
from etcdtui.ops.undelete.compare import Source, differences
from etcdtui.ops.undelete.deletions import Deletion, format_time
from etcdtui.ops.undelete.plan import discard, prepare
from etcdtui.ops.undelete.scope import Scope, UndeleteFilter
from etcdtui.runtime.keys.browser import was_compacted
from etcdtui.runtime.keys.revisions import LAST, ClusterMoment, open_source, suggestions
from etcdtui.runtime.session import Session
from etcdtui.ui.rendering.columns import Slot
from etcdtui.ui.rendering.spans import Span
from etcdtui.ui.screens.text import ListSheet
from etcdtui.ui.widgets.feed import Feed
from etcdtui.ui.widgets.tables import Grid

MAX_ROWS = 10_000
_WIDE = 120
"""Terminal columns from which the cause of a deletion and the current size are shown."""


class _Opened(NamedTuple):
    """The point in time that the cluster is compared with."""

    source: Source
    suggestions: tuple[tuple[str, int], ...]
    """Other points in time: how long ago, and the revision."""


class _Row(NamedTuple):
    """A key that can get its old value back."""

    key: bytes
    change: str
    size_before: int
    size: int | None
    revision: int
    """Its current mod revision; 0 if it is missing."""
    deletion: Deletion
    cause: str


class UndeleteScreen(ListSheet[bool]):
    """Lists the deleted and changed keys below a prefix. Its result is whether any key was restored."""

    BINDINGS = [  # noqa: RUF012
        Binding("space", "mark", show=False),
        Binding("a", "mark_all", show=False),
        Binding("d", "mark_deletion", show=False),
        Binding("t", "ask", show=False),
        Binding("enter", "review", show=False),
        Binding("ctrl+r,r", "read", show=False),
    ]
    FILTERED = "Grid"

    def __init__(self, session: Session, prefix: bytes) -> None:
        super().__init__()
        self._session = session
        self._options = UndeleteFilter(prefix, lock_key=session.changes.lock_key.encode())
        self._moment = LAST
        """The point in time as it was typed."""
        self._opened: _Opened | None = None
        self._rows: dict[str, _Row] = {}
        self._marked: set[str] = set()
        self._words = ""
        """The text of the filter."""
        self._left_out = Counter[str]()
        """The number of Kubernetes objects that are not listed, by reason."""
        self._feed: Feed[_Opened | _Row | str] | None = None
        self._problem = ""
        self._plan_id = ""
        """The last plan; its values are deleted unless it can be resumed."""
        self._has_restored = False

    def content(self) -> ComposeResult:
        yield Grid("deleted")
        yield self.field()

    def on_mount(self) -> None:
        self.query_one(Grid).focus()
        marking = (("Space", "mark"), ("d", "mark this deletion"), ("Enter", "review"), ("a", "mark all"))
        others = (("t", "another time"), ("r", "reload"), ("Esc", "close"))
        self.hint(("/", "filter"), *(() if self._session.read_only else marking), *others)
        self.action_read()

    def on_unmount(self) -> None:
        """Stop reading, and delete the values of a plan that was not run."""
        if self._feed is not None:
            self._feed.stop()
        self._discard()

    # -- reading ---------------------------------------------------------------------------

    def action_read(self) -> None:
        """Compare the cluster with the point in time again."""
        if self._feed is not None:
            self._feed.stop()
        self._rows, self._marked, self._left_out, self._opened, self._problem = {}, set(), Counter(), None, ""
        moment = self._moment
        self._feed = Feed(self, lambda _feed: self._read(moment), self._arrived, self._ended)
        self._draw()

    def _read(self, moment: str) -> Iterator[_Opened | _Row | str]:
        """Yield the source, then a row for each key or the reason why it is not listed. Runs in a thread."""
        session, prefix = self._session, self._options.prefix
        source, now = open_source(session, moment, prefix), ClusterMoment(session)
        yield _Opened(source, tuple(suggestions(session.profile, source.log.first if source.log else 1)))
        scope = Scope(self._options, source, now)
        for difference in differences(source.then, now, prefix):
            key, old, current = difference
            if old is None or not scope.includes(old):
                continue
            if scope.is_short_lived(old):
                yield "short-lived"
            elif difference.is_status_alone:
                yield "changed only in status"
            else:
                change = "recreated" if difference.is_recreated else difference.kind
                deletion = Deletion() if change == "changed" else scope.deletions.of(key)
                size, revision = (len(current.value), current.mod_revision) if current else (None, 0)
                cause = scope.catalog.describe(deletion.cause)
                yield _Row(key, change, len(old.value), size, revision, deletion, cause)

    def _arrived(self, items: list[_Opened | _Row | str]) -> None:
        for item in items:
            if isinstance(item, _Opened):
                self._opened = item
            elif isinstance(item, str):
                self._left_out[item] += 1
            elif len(self._rows) < MAX_ROWS:
                self._rows[to_text(item.key)] = item
        if len(self._rows) >= MAX_ROWS and self._feed is not None:
            self._feed.stop()
            self._problem = f"the first {MAX_ROWS:,} keys; open a longer prefix for the others"
        self._draw()

    def _ended(self, error: EtcdtuiError | None) -> None:
        if error is not None:
            compacted = "that revision has been compacted; `etcdtui undelete --from` reads snapshots"
            self._problem = compacted if was_compacted(error) else str(error)
        self._draw()

    # -- drawing ---------------------------------------------------------------------------

    def _visible(self) -> list[str]:
        """Return the keys that match the filter, the newest deletion first."""
        names = [
            name
            for name, row in self._rows.items()
            if has_words(f"{name} {row.change} {row.deletion.revision or ''} {row.cause}", self._words)
        ]
        return sorted(names, key=lambda name: -self._rows[name].deletion.group)

    def _draw(self) -> None:
        is_wide, has_times = self.size.width >= _WIDE, any(row.deletion.time for row in self._rows.values())
        before = [Slot("mark", "", 1), Slot("change", "change", 9)]
        after = [
            Slot("revision", "revision", 10, right=True),
            *[Slot("time", "time", 8)] * has_times,
            *[Slot("cause", "deleted with", 28)] * is_wide,
            Slot("before", "before", 8, right=True),
            *[Slot("now", "now", 8, right=True)] * is_wide,
        ]
        used = sum(slot.width + 1 for slot in (*before, *after))
        slots = (*before, Slot("key", "key", max(10, self.size.width - 4 - used)), *after)
        columns, visible = tuple(slot.key for slot in slots), self._visible()
        rows = tuple((name, self._cells(name, columns)) for name in visible)
        self.query_one(Grid).show(slots, Table(columns, rows))
        self._draw_heading(len(visible))
        self.about([(Span(text, "dim"),) for text in self._about()])

    def _cells(self, name: str, columns: tuple[str, ...]) -> tuple[Cell, ...]:
        row = self._rows[name]
        cells = {
            "mark": Cell("✔" if name in self._marked else "", "ok"),
            "change": Cell(row.change, "bad" if row.size is None else "warn"),
            "key": Cell(sanitize(name)),
            "revision": Cell(str(row.deletion.revision or "")),
            "time": Cell(format_time(row.deletion.time, "%H:%M:%S")),
            "cause": Cell(row.cause),
            "before": Cell(si_bytes(row.size_before)),
            "now": Cell("" if row.size is None else si_bytes(row.size)),
        }
        return tuple(cells[column] for column in columns)

    def _draw_heading(self, visible: int) -> None:
        is_reading = self._feed is not None and self._feed.running
        counts = Counter(row.change for row in self._rows.values())
        parts = [f"{counts[name]:,} {name}" for name in ("deleted", "recreated", "changed") if counts[name]]
        if not parts and not is_reading and not self._problem:
            parts = ["nothing is missing"]
        if self._words.strip():
            parts.append(f"{visible:,} shown")
        if self._marked:
            parts.append(f"{len(self._marked):,} marked")
        self.heading(
            Span("Deleted keys  ", "title"),
            Span(f"{sanitize(to_text(self._options.prefix), 80) or 'all'}  ", "strong"),
            *[Span("reading  ", "leader")] * is_reading,
            Span(" · ".join(parts), "dim"),
            Span(f"  {sanitize(self._problem)}", "warn"),
        )

    def _about(self) -> Iterator[str]:
        """Yield the point in time, the number of deletions and what is not listed."""
        if self._opened is None:
            return
        source, text = self._opened.source, f"as of {self._opened.source.name}"
        if source.log is not None and not source.then.is_whole:
            text += f", from revision {source.log.first} on"
        others = ", ".join(f"{ago} ago (revision {revision})" for ago, revision in self._opened.suggestions)
        yield text + (f" · t: {others}" if others else "")
        if (count := len({row.deletion.group for row in self._rows.values()} - {0})) > 1:
            yield f"{plural(count, 'separate deletion')}, the newest first"
        if self._left_out:
            yield f"not listed: {', '.join(f'{count} {reason}' for reason, count in self._left_out.items())}"

    def on_resize(self) -> None:
        super().on_resize()
        self._draw()

    # -- marking and filtering -------------------------------------------------------------

    def action_mark(self) -> None:
        """Toggle the mark of the selected key, and select the next one."""
        if (name := self.query_one(Grid).selected_key) is not None and not self._session.read_only:
            self._toggle({name})
            self.action_go("down")

    def action_mark_all(self) -> None:
        """Toggle the marks of all keys that match the filter."""
        self._toggle(set(self._visible()))

    def action_mark_deletion(self) -> None:
        """Toggle the marks of the visible keys that were deleted together with the selected one."""
        if (row := self._rows.get(self.query_one(Grid).selected_key or "")) is not None:
            group = row.deletion.group
            self._toggle({name for name in self._visible() if self._rows[name].deletion.group == group})

    def _toggle(self, names: set[str]) -> None:
        if not self._session.read_only:
            self._marked = self._marked - names if names <= self._marked else self._marked | names
            self._draw()

    def apply_filter(self, words: str) -> None:
        self._words = words
        self._draw()

    def action_ask(self) -> None:
        """Ask for another point in time."""
        self.ask("revision, 14:05, 2026-12-24 14:05, 10m, or last")

    def answered(self, text: str) -> None:
        """Compare with that point in time."""
        if text.strip():
            self._moment = text.strip()
            self.action_read()

    def action_back(self) -> None:
        """Close the input field, the filter or the screen, in that order."""
        if self.asking:
            self.close_field()
        else:
            super().action_back()

    def action_close(self) -> None:
        self.dismiss(self._has_restored)

    # -- restoring -------------------------------------------------------------------------

    def action_review(self) -> None:
        """Open the review for the marked keys, or else for the selected one."""
        session, opened = self._session, self._opened
        names = self._marked or {self.query_one(Grid).selected_key or ""} & set(self._rows)
        if session.read_only or opened is None or not names:
            return
        marked = {self._rows[name].key: self._rows[name].revision for name in names}
        options = replace(self._options, marked=marked, changed=True, short_lived=True)

        def make() -> Plan:
            request, store = session.changes.request(), session.changes.store
            self._discard()
            self._plan_id = request.plan_id
            return prepare(request, store, opened.source, ClusterMoment(session), options)[0]

        self.console.change("Bring back keys", make, self._finished)

    def _finished(self, result: Result) -> None:
        self._has_restored = self._has_restored or result.outcome is Outcome.DONE

    def _discard(self) -> None:
        if self._plan_id:
            discard(self._plan_id, self._session.changes.store)
            self._plan_id = ""

    def on_screen_resume(self) -> None:
        """After a review, delete its values. After a change, reload the list."""
        if not self.console.busy and self._plan_id:
            self._discard()
            if self._has_restored:
                self.action_read()
