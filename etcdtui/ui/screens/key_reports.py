"""Key space reports: space used by prefix, write rates by prefix, and a live watch."""

from __future__ import annotations

import time
from collections.abc import Iterator
from typing import Any

from textual.binding import Binding

from etcdtui.errors import EtcdtuiError
from etcdtui.etcd.values import KeyEvent, KeyEvents
from etcdtui.model.kubernetes.objects import last_write
from etcdtui.model.text import plural, sanitize, si_bytes
from etcdtui.model.views.key_tree import Writes
from etcdtui.ops.keys.changes import to_text
from etcdtui.ops.purge.actions import PURGE
from etcdtui.runtime.keys.browser import KeyReader, Space, count_writes
from etcdtui.ui.rendering.spans import Span
from etcdtui.ui.screens.text import Sheet, TextView
from etcdtui.ui.widgets.feed import Feed

WRITE_COUNT_WINDOW = 10.0
"""Length of the period in which writes are counted, in seconds."""
MAX_CHANGES = 5000
"""Maximum number of changes kept on the watch screen."""


def _text(key: bytes) -> str:
    return key.decode("utf-8", "backslashreplace") or "all keys"


class ReportScreen(Sheet[None]):
    """Base class for screens that show data streamed by a `Feed` for a key or prefix."""

    def __init__(self, reader: KeyReader, key: bytes) -> None:
        super().__init__()
        self._reader = reader
        self._key = key
        self._feed: Feed[Any] | None = None
        self._error = ""

    def on_mount(self) -> None:
        """Focus the text. Textual calls this after the subclass's `on_mount`."""
        self.query_one(TextView).focus()
        self.about(())

    def on_unmount(self) -> None:
        if self._feed is not None:
            self._feed.stop()

    @property
    def _reading(self) -> bool:
        return self._feed is not None and self._feed.running

    def _ended(self, error: EtcdtuiError | None) -> None:
        self._error = "" if error is None else str(error)
        self._draw()

    def _draw(self) -> None:
        raise NotImplementedError

    def _title(self, title: str, *spans: Span) -> None:
        """Draw the heading: title, key, extra spans, and the feed's error if it failed."""
        key = Span(f"{sanitize(_text(self._key), 80)}  ", "strong")
        error = Span(f"  {sanitize(self._error)}" if self._error else "", "bad")
        self.heading(Span(f"{title}  ", "title"), key, *spans, error)


class SpaceScreen(ReportScreen):
    """Shows which sub-prefixes of a prefix use the most space or contain the most keys."""

    BINDINGS = [Binding("o", "order", show=False), Binding("D", "purge", show=False)]  # noqa: RUF012

    def __init__(self, reader: KeyReader, prefix: bytes, *, can_purge: bool = False) -> None:
        super().__init__(reader, prefix)
        self._can_purge = can_purge
        self._by_keys = self._is_stale = False
        self._latest: Space | None = None

    def on_mount(self) -> None:
        self.hint(
            ("o", "by keys or by bytes"),
            *[("D", "purge")] * self._can_purge,
            ("/", "filter"),
            ("Esc", "stop and close"),
        )
        self._read()

    def _read(self) -> None:
        self._feed = Feed(self, lambda _: self._reader.space(self._key), self._arrived, self._ended)
        self._draw()

    def on_screen_resume(self) -> None:
        """Read again after a purge. The flow learns later than this screen that its panel has closed."""
        self.call_after_refresh(self._read_after_purge)

    def _read_after_purge(self) -> None:
        if self._is_stale and self._feed is not None and not self.console.busy:
            self._feed.stop()
            self._reader, self._latest, self._is_stale = self._reader.renew(), None, False
            self.query_one(TextView).show([], top=True)
            self._read()

    def _arrived(self, results: list[Space]) -> None:
        self._latest = results[-1]
        self._draw()

    def action_purge(self) -> None:
        """Open the form of `purge` with the first prefix of the list."""
        if not self._can_purge or (space := self._latest) is None:
            return
        rows = space.by_keys if self._by_keys else space.by_bytes
        prefix = rows[0][0] if rows else self._key
        self._is_stale = True
        self.console.begin(PURGE, {"prefix": sanitize(to_text(prefix))})

    def action_order(self) -> None:
        """Toggle between sorting by size and by key count."""
        self._by_keys = not self._by_keys
        self._draw()

    def _draw(self) -> None:
        space = self._latest
        spans = []
        if space is not None:
            of = f" of {space.total:,}" if space.read.keys < space.total else ""
            spans.append(Span(f"{si_bytes(space.read.bytes)} in {space.read.keys:,}{of} keys", "dim"))
        self._title("Space used", *spans, Span("  reading" if self._reading else "", "leader"))
        if space is None:
            return
        lines = [f"{'bytes':>8} {'share':>6} {'keys':>11}  prefix"]
        for prefix, usage in space.by_keys if self._by_keys else space.by_bytes:
            whole, part = (space.read.keys, usage.keys) if self._by_keys else (space.read.bytes, usage.bytes)
            share = f"{100 * part / max(1, whole):.1f}%"
            lines.append(f"{si_bytes(usage.bytes):>8} {share:>6} {usage.keys:>11,}  {_text(prefix)}")
        self.query_one(TextView).show(lines, top=False)


class WritersScreen(ReportScreen):
    """Counts the writes to each prefix during a short period."""

    BINDINGS = [Binding("r", "again", show=False)]  # noqa: RUF012

    def __init__(self, reader: KeyReader, prefix: bytes) -> None:
        super().__init__(reader, prefix)
        self._began = 0.0
        self._total = 0

    def on_mount(self) -> None:
        self.hint(("r", "again"), ("/", "filter"), ("Esc", "stop and close"))
        self.set_interval(0.5, self._draw)
        self.action_again()

    def action_again(self) -> None:
        """Restart the count."""
        if not self._reading:
            self._began, self._total, self._error = time.monotonic(), 0, ""
            self.query_one(TextView).show(())
            self._feed = Feed(self, self._count, self._arrived, self._ended)
            self._draw()

    def _count(self, feed: Feed[tuple[int, list[Writes]]]) -> Iterator[tuple[int, list[Writes]]]:
        watch = self._reader.watch(self._key)
        feed.on_stop(watch.close)
        return count_writes(watch, WRITE_COUNT_WINDOW)

    def _arrived(self, results: list[tuple[int, list[Writes]]]) -> None:
        self._total, busiest = results[-1]
        seconds = max(1.0, min(WRITE_COUNT_WINDOW, time.monotonic() - self._began))
        lines = [f"{'writes/s':>9} {'deletes':>8} {'bytes/s':>8}  prefix"]
        for writes in busiest:
            rate = (writes.puts + writes.deletes) / seconds
            who = f"  by {', '.join(writes.managers)}" if writes.managers else ""
            size = si_bytes(int(writes.bytes / seconds))
            lines.append(f"{rate:>9.1f} {writes.deletes:>8,} {size:>8}  {_text(writes.prefix)}{who}")
        self.query_one(TextView).show(lines, top=False)

    def _draw(self) -> None:
        left = int(self._began + WRITE_COUNT_WINDOW - time.monotonic()) + 1
        state = Span(f"in {WRITE_COUNT_WINDOW:g} seconds", "dim")
        if self._reading:
            state = Span(f"watching, {max(1, left)}s left", "leader")
        self._title("Who writes", Span(f"{plural(self._total, 'write')}  ", "dim"), state)


class WatchScreen(ReportScreen):
    """Lists the changes to a key or prefix as they happen.

    Args:
        one: True if `key` is a single key, False if it is a prefix.
    """

    def __init__(self, reader: KeyReader, key: bytes, *, one: bool) -> None:
        super().__init__(reader, key)
        self._one = one
        self._changes: list[str] = []
        self._state = Span("connecting", "dim")

    def on_mount(self) -> None:
        self.hint(("/", "filter"), ("Esc", "stop and close"))
        self._draw()
        self._feed = Feed(self, self._watch, self._arrived, self._ended)

    def _watch(self, feed: Feed[KeyEvents]) -> Iterator[KeyEvents]:
        watch = self._reader.watch(self._key, key=self._one)
        feed.on_stop(watch.close)
        return iter(watch)

    def _arrived(self, reports: list[KeyEvents]) -> None:
        view = self.query_one(TextView)
        at_end = view.scroll_offset.y >= view.max_scroll_y
        clock = time.strftime("%H:%M:%S")
        self._changes += [change_line(clock, event) for report in reports for event in report.events]
        del self._changes[:-MAX_CHANGES]
        view.show(self._changes, top=False)
        if at_end:
            view.action_go(MAX_CHANGES)
        self._state = Span("watching", "leader")
        self._draw()

    def _ended(self, error: EtcdtuiError | None) -> None:
        self._state = Span("ended" if error is None else sanitize(str(error)), "bad")
        self._draw()

    def _draw(self) -> None:
        self._title("Changes", Span(f"{len(self._changes):,}  ", "dim"), self._state)


def change_line(clock: str, event: KeyEvent) -> str:
    """Return a change as a line: time, type, revision, size, key, writer."""
    if event.deleted:
        return f"{clock}  DELETE  {event.key.mod_revision:>10}  {'':>8}  {_text(event.key.key)}"
    write = last_write(event.key.value)
    who = f"  by {write.manager}" if write is not None else ""
    size = si_bytes(len(event.key.value))
    return f"{clock}  PUT     {event.key.mod_revision:>10}  {size:>8}  {_text(event.key.key)}{who}"
