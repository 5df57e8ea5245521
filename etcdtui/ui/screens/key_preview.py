"""The pane of the key browser that follows the selected key or prefix."""

from collections.abc import Callable, Iterator, Sequence
from itertools import islice
from typing import Any

from textual.timer import Timer

from etcdtui.errors import EtcdtuiError
from etcdtui.model.text import sanitize, visible
from etcdtui.model.views.key_tree import Entry, Size
from etcdtui.model.views.stored_values import is_secret
from etcdtui.runtime.keys.browser import KeyReader
from etcdtui.runtime.keys.locks import lock_prefix
from etcdtui.runtime.keys.preview import KeyPreview, PrefixPreview, Preview, Previewer
from etcdtui.ui.rendering.key_preview import lease_text, prefix_lines
from etcdtui.ui.rendering.spans import Line, Span, fitted, rule, width_of
from etcdtui.ui.screens.key_value import DecodedKey, about_lines
from etcdtui.ui.screens.text import Sheet, chopped
from etcdtui.ui.widgets.feed import Feed
from etcdtui.ui.widgets.tables import Lines

KEY_DELAY, PREFIX_DELAY = 0.15, 0.3
"""Seconds for which an entry must stay selected before it is read, so that scrolling sends no requests."""


class PreviewPane(Lines):
    """Previews an entry. A key of a lock is previewed as the whole lock.

    Args:
        changed: called with each new preview.
    """

    def __init__(self, sheet: Sheet[Any], changed: Callable[[Preview], object], *, is_live: bool) -> None:
        super().__init__("preview")
        self._sheet = sheet
        self._changed = changed
        self._is_live = is_live
        self.entry: Entry | None = None
        self.preview: Preview | None = None
        self.listed_size: Size | None = None
        """The size of the entry in the list."""
        self.keys: Sequence[tuple[str, str]] = ()
        """The keys that apply to the entry, with their labels."""
        self.searched = ""
        """Text to find and highlight in a value."""
        self._problem = self._stale_warning = ""
        self._timer: Timer | None = None
        self._previewer: Previewer | None = None
        self._feed: Feed[Preview | EtcdtuiError] | None = None

    def follow(self, reader: KeyReader, entry: Entry | None) -> None:
        """Preview another entry. None stops all reading."""
        if (entry and entry.key) == (self.entry and self.entry.key):
            return
        self.on_unmount()
        self.entry = entry
        self.preview = None
        self._previewer = None
        self._problem = self._stale_warning = ""
        if entry is not None:
            delay = PREFIX_DELAY if _prefix_of(entry) else KEY_DELAY
            self._timer = self.set_timer(delay, lambda: self._start(reader, entry))

    def _start(self, reader: KeyReader, entry: Entry) -> None:
        if entry is not self.entry:
            return
        previewer = self._previewer = Previewer(reader, is_live=self._is_live)

        def read(feed: Feed[Preview | EtcdtuiError]) -> Iterator[Preview | EtcdtuiError]:
            feed.on_stop(previewer.stop)
            return previewer.prefix(prefix) if (prefix := _prefix_of(entry)) else previewer.key(entry.key)

        def ended(error: EtcdtuiError | None) -> None:
            self._arrived([error] if error else [])

        self._feed = Feed(self._sheet, read, self._arrived, ended, name="preview")

    def _arrived(self, results: list[Preview | EtcdtuiError]) -> None:
        for result in results:
            if isinstance(result, EtcdtuiError):
                self._problem = result.message
            else:
                self.preview = result
                self._problem = ""
                self._changed(result)
        self.check_member()
        self.draw()

    def check_member(self) -> None:
        """Move to another member if ours has failed, and warn while the preview may be stale."""
        if self._previewer is not None and self._feed is not None and self._feed.running:
            self._previewer.check_member()
            if (warning := self._previewer.reader.stale_warning()) != self._stale_warning:
                self._stale_warning = warning
                self.draw()

    def on_unmount(self) -> None:
        for task in (self._timer, self._feed):
            if task is not None:
                task.stop()

    def on_resize(self) -> None:
        self.draw()

    @property
    def lease(self) -> int:
        """Return the lease of the key, or of the holder of the prefix's only lock; otherwise 0."""
        if self.entry is None or not self.entry.is_prefix:
            kv = self.preview.kv if isinstance(self.preview, KeyPreview) else self.entry
            return kv.lease if kv else 0
        locks = self.preview.locks if isinstance(self.preview, PrefixPreview) else []
        return holder.lease if len(locks) == 1 and (holder := locks[0].holder) else 0

    def draw(self) -> None:
        width = self.size.width
        height = self.size.height
        if height < 2:
            return
        hints = [Span(f" {key}: {label} ", "dim") for key, label in self.keys]
        while width_of(hints) > width - 2:
            hints.pop()
        lines = [rule(hints, width), *islice(self._lines(width), height)]
        if len(lines) > height:
            lines[height - 1 :] = [(Span("… Enter: open", "dim"),)]
        self.show([fitted(line, width) for line in lines])

    def _lines(self, width: int) -> Iterator[Line]:
        entry = self.entry
        preview = self.preview
        if problem := self._problem or self._stale_warning:
            yield (Span(f"{'Not current' if preview else 'Not read'}: {sanitize(problem)}", "warn"),)
        if isinstance(preview, KeyPreview):
            yield from self._key_lines(preview, width)
        elif preview is not None and entry is not None and (prefix := _prefix_of(entry)):
            yield from prefix_lines(prefix, self.listed_size if entry.is_prefix else None, preview, entry.key)

    def _key_lines(self, preview: KeyPreview, width: int) -> Iterator[Line]:
        if (kv := preview.kv) is None:
            yield (Span("This key has been deleted", "warn"),)
            return
        yield from about_lines(DecodedKey(kv, preview.value, None))
        if kv.lease:
            yield (Span(lease_text(kv.lease, preview.ttls), "learner"),)
        if is_secret(kv.key, kv.value):
            yield (Span("This Secret is hidden. Enter, then x: show it", "dim"),)
            return
        lines = preview.value.lines
        wanted = self.searched.lower()
        first = next((at for at, line in enumerate(lines) if wanted in line.lower()), 0)
        for at in range(start := max(0, first - 1), len(lines)):
            line = lines[at]
            room = width * self.size.height
            # Keep the match in view, also behind or within a very long line.
            skipped = (
                max(0, line.lower().find(wanted) - width // 2) if at == first and len(line) > width else 0
            )
            is_cut = skipped > 0 or (at == start and start > 0)
            text = ("…" if is_cut else "") + line[skipped : skipped + room].expandtabs(4)
            pieces = [text] if preview.value.is_dump or at < first else chopped(visible(text), width)
            yield from (_highlighted(visible(piece), wanted) for piece in pieces)


def _highlighted(text: str, wanted: str) -> Line:
    if not wanted or (at := text.lower().find(wanted)) < 0:
        return (Span(text),)
    return Span(text[:at]), Span(text[at : at + len(wanted)], "caution"), Span(text[at + len(wanted) :])


def _prefix_of(entry: Entry) -> Entry | None:
    """Return the prefix to preview for an entry; None for an ordinary key."""
    if entry.is_prefix:
        return entry
    return Entry(prefix, 0, is_prefix=True) if (prefix := lock_prefix(entry.key, entry.lease)) else None
