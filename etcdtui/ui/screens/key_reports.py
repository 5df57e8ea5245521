"""Key space reports: space used by prefix, write rates by prefix, and a live watch."""

import textwrap
import time
from collections.abc import Callable, Iterator, Sequence
from typing import Any, cast

from textual.app import ComposeResult

from etcdtui.errors import EtcdtuiError
from etcdtui.etcd.values import KeyEvent
from etcdtui.model.cluster import ClusterState
from etcdtui.model.key_names import key_name
from etcdtui.model.text import plural, sanitize, si_bytes, visible
from etcdtui.model.views.key_tree import Usage, Writes
from etcdtui.model.views.stored_values import describe, is_secret
from etcdtui.ops.actions.purge.actions import PURGE
from etcdtui.ops.shared.keys.names import to_text
from etcdtui.runtime.keys.browser import KeyReader, count_writes
from etcdtui.runtime.keys.change_log import ChangeLog, KeyChange
from etcdtui.runtime.keys.space import PrefixSpace, SpaceReport, measure_space
from etcdtui.runtime.session import Session
from etcdtui.ui.console import Console
from etcdtui.ui.rendering.key_preview import clock
from etcdtui.ui.rendering.spans import Line, Span, fitted, rule
from etcdtui.ui.rendering.value_diff import MAX_LINES, diff_lines
from etcdtui.ui.screens.lists.base import ListAction, ListColumn, ListScreen
from etcdtui.ui.screens.panel import Panel
from etcdtui.ui.widgets.feed import Feed
from etcdtui.ui.widgets.tables import Grid, Lines

WRITE_COUNT_WINDOW = 10.0
"""Length of the period in which writes are counted, in seconds."""
_REDRAW_INTERVAL = 0.5


def purge_prefix(console: Console, session: Session, prefix: bytes) -> None:
    """Open the form of `purge` for exactly this prefix, or its review if the form cannot hold the prefix."""
    text = to_text(prefix)
    if text == sanitize(text):
        console.begin(PURGE, {"prefix": text})
    else:
        console.change(PURGE.title, lambda: session.prepare(PURGE.id, None, {"prefix": text}), lambda _: None)


class ReportList[T](ListScreen[T, None]):
    """A list about a key or prefix, whose items are streamed by a `Feed`."""

    IS_ENDLESS = True

    def __init__(self, reader: KeyReader, key: bytes) -> None:
        super().__init__(cast("Session", reader.session))
        self._reader = reader
        self._key = key
        self._feed: Feed[Any] | None = None

    def list_title(self) -> str:
        return f"{self.TITLE_TEXT}  {sanitize(key_name(self._key), 80) or 'all keys'}"

    def _stream[U](
        self, status: str, read: Callable[[Feed[U]], Iterator[U]], show: Callable[[U], object]
    ) -> None:
        """Empty the list and start reading. `show` gets the latest result."""
        self.on_unmount()
        self._reader = self._reader.renew()
        self.status = status
        self.notes = ()
        self._feed = Feed(
            self,
            read,
            lambda batch: show(batch[-1]),
            self._ended,
            interval=_REDRAW_INTERVAL,
            subject="" if self.IS_ENDLESS else status,
        )
        self.show_items(())

    def _ended(self, error: EtcdtuiError | None) -> None:
        self.status = ""
        if error is None:
            self.redraw()
        else:
            self.show_error(error)

    def on_unmount(self) -> None:
        if self._feed is not None:
            self._feed.stop()


class SpaceScreen(ReportList[PrefixSpace]):
    """Shows which sub-prefixes of a prefix use the most space or contain the most keys."""

    TITLE_TEXT = "Space used"
    IS_ENDLESS = False
    EMPTY_TEXT = "There are no prefixes below this one"

    def __init__(self, reader: KeyReader, prefix: bytes) -> None:
        super().__init__(reader, prefix)
        self.order = "bytes"
        self.descending = True
        self._report = SpaceReport(Usage(0, 0), 0, [], [])

    def columns(self) -> Sequence[ListColumn[PrefixSpace]]:
        def share(row: PrefixSpace) -> float:
            report = self._report
            return row.live.keys / max(1, report.read.keys) if self.order == "keys" else report.share(row)

        def history(row: PrefixSpace) -> str:
            return "?" if row.history is None else si_bytes(row.history)

        return (
            ListColumn("bytes", "bytes", 7, lambda r: si_bytes(r.bytes), order=share, right=True),
            ListColumn("history", "history", 8, history, order=lambda r: r.history or 0, right=True),
            ListColumn("share", "share", 6, lambda r: f"{share(r):.1%}", order=share, right=True),
            ListColumn("keys", "keys", 9, lambda r: f"{r.live.keys:,}", order=share, right=True),
            ListColumn("prefix", "prefix", 20, lambda r: key_name(r.prefix)),
        )

    def key_of(self, item: PrefixSpace) -> str:
        return to_text(item.prefix)

    def actions(self) -> Sequence[ListAction[PrefixSpace]]:
        return (ListAction("D", "purge", on_list=self._purge, changes=True),)

    def _purge(self) -> None:
        """Purge the selected prefix, or the report's own if it has none below it."""
        if (row := self.selected) is not None:
            purge_prefix(self.console, self.session, row.prefix)
        elif self._report.read.keys and not (self.items or self.status):
            purge_prefix(self.console, self.session, self._key)

    def action_reload(self) -> None:
        self._stream("reading", lambda _: measure_space(self._reader, self._key), self._show)

    def _show(self, report: SpaceReport) -> None:
        self._report = report
        read = report.read
        of = f" of {report.total:,}" if read.keys < report.total else ""
        noun = "key" if report.total == 1 else "keys"
        texts = (f"{si_bytes(read.bytes)} in {read.keys:,}{of} {noun}", *(n.sentence() for n in report.notes))
        width = max(20, self.app.size.width - 4)
        self.notes = [(Span(line, "dim"),) for text in texts for line in textwrap.wrap(text, width)]
        self.show_items(list(dict.fromkeys((*report.by_bytes, *report.by_keys))))

    def action_next_order(self) -> None:
        """Toggle between sorting by size and by key count."""
        self.sort_by("keys" if self.order == "bytes" else "bytes", descending=True)


class WritersScreen(ReportList[Writes]):
    """Counts the writes to each prefix during a short period."""

    TITLE_TEXT = "Who writes"
    EMPTY_TEXT = f"No writes in {WRITE_COUNT_WINDOW:g} seconds"
    _began = 0.0
    _seconds = 1.0

    def columns(self) -> Sequence[ListColumn[Writes]]:
        def rate(writes: Writes) -> float:
            return (writes.puts + writes.deletes) / self._seconds

        def size(writes: Writes) -> int:
            return int(writes.bytes / self._seconds)

        return (
            ListColumn("writes", "writes/s", 9, lambda w: f"{rate(w):.1f}", order=rate, right=True),
            ListColumn("deletes", "deletes", 8, lambda w: str(w.deletes), right=True),
            ListColumn("bytes", "bytes/s", 8, lambda w: si_bytes(size(w)), order=size, right=True),
            ListColumn("prefix", "prefix", 20, lambda w: key_name(w.prefix) or "(keys without a slash)"),
            ListColumn("by", "by", 10, lambda w: ", ".join(w.managers)),
        )

    def key_of(self, item: Writes) -> str:
        return to_text(item.prefix)

    def actions(self) -> Sequence[ListAction[Writes]]:
        return (ListAction("r", "again", on_list=self.action_reload),)

    def on_mount(self) -> None:
        self.set_interval(0.5, self._count_down)

    def action_reload(self) -> None:
        self._began = time.monotonic()
        self._stream(self._time_left(), self._count, self._show)

    def _time_left(self) -> str:
        return f"watching, {max(1, round(self._began + WRITE_COUNT_WINDOW - time.monotonic()))}s left"

    def _count_down(self) -> None:
        if self.status not in ("", left := self._time_left()):
            self.status = left
            self.redraw()

    def _count(self, feed: Feed[tuple[int, list[Writes]]]) -> Iterator[tuple[int, list[Writes]]]:
        watch = self._reader.watch(self._key)
        feed.on_stop(watch.close)
        return count_writes(watch, WRITE_COUNT_WINDOW)

    def _show(self, result: tuple[int, list[Writes]]) -> None:
        self._seconds = max(1.0, min(WRITE_COUNT_WINDOW, time.monotonic() - self._began))
        self.notes = [(Span(f"{plural(result[0], 'write')} in {self._seconds:.0f}s", "dim"),)]
        self.show_items(result[1])


def change_lines(event: KeyEvent) -> list[Line]:
    """Return a change as a diff against the previous value, or else the new or deleted value."""
    new = event.key
    old = event.previous
    if is_secret(new.key, new.value) or (old and is_secret(old.key, old.value)):
        return [(Span("The value of a Secret is hidden", "dim"),)]
    if old is not None and not event.deleted:
        return diff_lines(old.value, new.value) or [(Span("The same value was written again", "dim"),)]
    sign, tone = ("-", "bad") if event.deleted else ("+", "ok")
    values = describe((old or new).value).lines[:MAX_LINES]
    lines: list[Line] = [(Span(f"{sign} {sanitize(visible(line), 2000)}", tone),) for line in values]
    if old is None and new.version != 1:
        lines.insert(0, (Span("The previous value has been compacted", "warn"),))
    return lines or [(Span("The value is empty", "dim"),)]


_CHANGE_COLUMNS: tuple[ListColumn[KeyChange], ...] = (
    ListColumn("time", "time", 8, lambda change: clock(change.at)),
    ListColumn(
        "type",
        "type",
        6,
        lambda change: "DELETE" if change.event.deleted else "PUT",
        tone=lambda change: "bad" if change.event.deleted else "",
    ),
    ListColumn("revision", "revision", 8, lambda change: str(change.event.key.mod_revision), right=True),
    ListColumn(
        "size",
        "size",
        6,
        lambda change: "" if change.event.deleted else si_bytes(len(change.event.key.value)),
        order=lambda change: len(change.event.key.value),
        right=True,
        rank=1,
    ),
    ListColumn("key", "key", 24, lambda change: key_name(change.event.key.key)),
    ListColumn("value", "value", 16, lambda change: change.summary),
)


class WatchScreen(ReportList[KeyChange]):
    """Lists the changes to a key or prefix as they happen, with the diff of the selected one.

    The list stands still while the cursor is not on its last row.

    Args:
        one: True if `key` is a single key, False if it is a prefix.
    """

    DEFAULT_CSS = """
    WatchScreen #list-details { display: none; }
    WatchScreen #change { height: 40%; padding: 0 1; }
    """
    TITLE_TEXT = "Changes"
    EMPTY_TEXT = "No changes"

    def __init__(self, reader: KeyReader, key: bytes, *, one: bool) -> None:
        super().__init__(reader, key)
        self._one = one
        self._log = ChangeLog()
        self._pane = Lines("change")
        self._compared: tuple[KeyChange | None, list[Line]] = (None, [])
        """The change whose diff is displayed, and that diff."""
        self._is_comparing = False
        self._is_behind = False
        """Whether changes have arrived while the list stood still."""

    def content(self) -> ComposeResult:
        yield from super().content()
        yield self._pane

    def columns(self) -> Sequence[ListColumn[KeyChange]]:
        return _CHANGE_COLUMNS

    def key_of(self, item: KeyChange) -> str:
        return str(item.number)

    def actions(self) -> Sequence[ListAction[KeyChange]]:
        return (ListAction("enter", "whole diff", self._open_diff),)

    def update_state(self, _: ClusterState) -> None:
        """Warn if the member has failed, because its watch just stays silent."""
        warning = self._reader.stale_warning()
        notes = [(Span(f"{warning}. ^r: watch again", "warn"),)] if warning else []
        if self.status and notes != list(self.notes) and self.query("#sheet-hint"):
            self.notes = notes
            self.redraw()

    def plan_ended(self) -> None:
        """Keep the recorded changes."""

    def action_reload(self) -> None:
        log = self._log = ChangeLog()

        def record(feed: Feed[None]) -> Iterator[None]:
            watch = self._reader.watch(self._key, key=self._one, previous=True)
            feed.on_stop(watch.close)
            return log.record(watch)

        self._stream("connecting", record, lambda _: self._show())

    def _ended(self, error: EtcdtuiError | None) -> None:
        self._is_behind = False
        self.show_items(self._log.latest())
        self.notes = [(Span("The watch has ended. ^r: start a new one", "warn"),)]
        super()._ended(error)

    @property
    def _is_following(self) -> bool:
        return not self.shown or self.selected is self.shown[-1]

    def _show(self) -> None:
        self._is_behind = not self._is_following
        if self._is_behind:
            self.status = f"{self._log.total - self.items[-1].number:,} newer, G: follow"
            self.redraw()
            return
        changes = self._log.latest()
        dropped = changes[0].number - 1 if changes else 0
        self.status = "watching" + (f", {dropped:,} older ones dropped" if dropped else "")
        self.show_items(changes)
        if self.shown:
            self.select(self.key_of(self.shown[-1]))

    def on_grid_highlighted(self, _: Grid.Highlighted) -> None:
        if self._is_behind and self._is_following:
            self._show()
        self._compare()

    def redraw(self) -> None:
        super().redraw()
        self._compare()

    def _compare(self) -> None:
        """Show the diff of the selected change. Only one diff is computed at a time."""
        change = self.selected

        def done(lines: list[Line]) -> None:
            self._compared = (change, lines)
            self._is_comparing = False
            self._compare()

        if change is not None and change is not self._compared[0] and not self._is_comparing:
            self._is_comparing = True
            self.load(lambda: change_lines(change.event), done, lambda e: done([(Span(str(e), "bad"),)]))
        compared, lines = self._compared
        if change is None or compared is None:
            self._pane.show(())
            return
        width = self.app.size.width - 2
        title = rule((Span(f" {_title_of(compared)} ", "dim"),), width)
        self._pane.show([fitted(line, width) for line in (title, *lines[: self.app.size.height])])

    def _open_diff(self, change: KeyChange) -> None:
        def show(lines: list[Line]) -> None:
            self.app.push_screen(Panel[None](_title_of(change), "/: filter · Esc: close", lines))

        self.load(lambda: change_lines(change.event), show, self.show_error)


def _title_of(change: KeyChange) -> str:
    return f"revision {change.event.key.mod_revision}: {sanitize(key_name(change.event.key.key), 200)}"
