"""The key browser, which shows key prefixes as a tree."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from itertools import islice

from textual.app import ComposeResult
from textual.binding import Binding
from textual.containers import Horizontal
from textual.timer import Timer

from etcdtui.errors import EtcdtuiError, NotPermitted, Unreachable
from etcdtui.etcd.values import prefix_end, prefix_range
from etcdtui.model.cluster import ClusterState
from etcdtui.model.text import duration, plural, sanitize, si_bytes
from etcdtui.model.views.key_tree import Entry, Size, ordered, parent_of
from etcdtui.model.views.tables import Cell
from etcdtui.model.views.tables import Sheet as Table
from etcdtui.ops.engine.plan import Outcome, Result
from etcdtui.ops.keys.changes import kubernetes_warning, plan_delete, to_bytes, to_text
from etcdtui.runtime.keys.browser import ROWS, Found, KeyReader, was_compacted
from etcdtui.runtime.session import Session
from etcdtui.ui.rendering.columns import Slot
from etcdtui.ui.rendering.spans import Span
from etcdtui.ui.screens.key_reports import SpaceScreen, WatchScreen, WritersScreen
from etcdtui.ui.screens.key_value import HIDDEN, EditScreen, ValueScreen, decode_key
from etcdtui.ui.screens.lists.undelete import UndeleteScreen
from etcdtui.ui.screens.text import ListSheet, TextView
from etcdtui.ui.threads import run
from etcdtui.ui.widgets.feed import Feed
from etcdtui.ui.widgets.tables import Grid

ORDERS = ("name", "keys", "size")
MAX_ROWS = 5000
"""Maximum number of listed entries. Others can be found by searching."""
MAX_FOUND = 1000
"""Maximum number of search results."""
MAX_LEASES = 200
"""Maximum number of leases whose TTL is queried for one list. Each takes a request."""
PREVIEW_WIDTH = 120
"""Minimum screen width for showing the selected value next to the list."""
PREVIEW_DELAY = 0.15
"""Delay in seconds between selecting a key and reading its value for the preview."""
_IS_PREFIX = Found((), 0, -1)
"""Sentinel search result: the search text is itself a prefix of existing keys."""


def name_of(key: bytes, prefix: bytes) -> str:
    """Return a key without its prefix as sanitized text."""
    return sanitize(key[len(prefix) :].decode("utf-8", "backslashreplace"))


class KeysScreen(ListSheet[None]):
    """Lists the prefixes and keys below a prefix. Enter opens an entry and Esc goes up one level.

    Args:
        is_file: True when browsing a snapshot file, which is never written to.
    """

    BINDINGS = [  # noqa: RUF012
        Binding("enter,l,right", "open", show=False),
        Binding("backspace,h,left", "up", show=False),
        Binding("slash", "ask('search')", show=False),
        Binding("o", "order", show=False),
        Binding("s", "space", show=False),
        Binding("W", "writers", show=False),
        Binding("w", "watch", show=False),
        Binding("n", "ask('new')", show=False),
        Binding("D", "delete", show=False),
        Binding("u", "undelete", show=False),
        Binding("ctrl+r,r", "renew", show=False),
    ]

    def __init__(self, session: Session, *, is_file: bool = False) -> None:
        super().__init__()
        self._is_file = is_file
        self._session = session
        self._reader = KeyReader(session)
        self._prefix = b""
        self._entries: dict[bytes, Entry] = {}
        self._sizes: dict[bytes, Size] = {}
        self._order = ORDERS[0]
        self._more = False
        """Whether there may be entries after the last one that was read."""
        self._searched: Found | None = None
        """Progress of the search."""
        self._search = ""
        """The search text, or empty while the tree is shown."""
        self._feed: Feed[Entry] | Feed[Found] | None = None
        self._size_feed: Feed[tuple[bytes, Size]] | None = None
        self._ttls: dict[int, int] = {}
        """Remaining seconds by lease ID, at the time when the list was read."""
        self._ttl_feed: Feed[tuple[int, int]] | None = None
        self._freshness = ("", False)
        """The displayed warning about stale data, and whether the cluster has a newer revision."""
        self._came_from = b""
        """The entry to select once it has been loaded."""
        self._asking = ""
        """Purpose of the input field: ``search`` or ``new``."""
        self._note = ""
        self._kubernetes = False
        """Whether Kubernetes keeps its objects in this cluster."""
        self._unread = ""
        """The connection error that has prevented reading any keys so far, or empty."""
        self._stale = False
        """Whether a key was deleted since the entries were read."""
        self._previewed = b""
        self._preview_timer: Timer | None = None

    def content(self) -> ComposeResult:
        with Horizontal():
            yield Grid("keys")
            yield TextView("preview")
        yield self.field()

    def on_mount(self) -> None:
        self.query_one(Grid).focus()
        self.query_one(TextView).can_focus = False
        self.about(())
        self._show_keys()
        self._open(b"")
        self.set_interval(0.5, self._read_once_answered)
        self._find_kubernetes()

    def _find_kubernetes(self) -> None:
        run(self.app, self._reader.renew().has_kubernetes, self._set_kubernetes, lambda _: None)

    def _read_once_answered(self) -> None:
        """Retry the read as soon as a member responds, because the console may still be connecting."""
        if self._unread and self._reader.can_read and not (self._feed and self._feed.running):
            self._find_kubernetes()
            self.action_renew()

    def _set_kubernetes(self, detected: bool) -> None:
        self._kubernetes = detected

    def on_unmount(self) -> None:
        self._stop()

    def _stop(self) -> None:
        for feed in (self._feed, self._size_feed, self._ttl_feed):
            if feed is not None:
                feed.stop()

    # -- reading ---------------------------------------------------------------------------

    def _open(self, prefix: bytes, came_from: bytes = b"") -> None:
        """Show the entries below a prefix and select the entry `came_from`."""
        self._stop()
        self._prefix, self._came_from, self._search, self._searched = prefix, came_from, "", None
        self._entries, self._sizes, self._ttls = {}, {}, {}
        self._read()

    def _read(self, start: bytes = b"") -> None:
        """Read the next entries, starting at a key."""
        reader, prefix, before = self._reader, self._prefix, len(self._entries)

        def ended(error: EtcdtuiError | None) -> None:
            self._more = len(self._entries) - before >= ROWS and len(self._entries) < MAX_ROWS
            self._ended(error)

        self._more = False
        self._feed = Feed(self, lambda _: islice(reader.entries(prefix, start), ROWS), self._add, ended)
        self._draw()

    def _add(self, entries: list[Entry]) -> None:
        self._entries.update((entry.key, entry) for entry in entries)
        self._draw()

    def _ended(self, error: EtcdtuiError | None) -> None:
        if error is not None and was_compacted(error) and self._reader.revision:
            self._note = f"revision {self._reader.revision} has been compacted: showing the latest"
            self._reader = self._reader.renew()
            self._open(self._prefix, self._selected)
            return
        self._unread = str(error) if isinstance(error, Unreachable) and not self._entries else ""
        if error is not None and not self._unread:
            hint = "; press / to open a prefix that you may read" if isinstance(error, NotPermitted) else ""
            self.notify(sanitize(f"{error}{hint}"), severity="error", markup=False)
        reader = self._reader
        unknown = [entry for key, entry in self._entries.items() if key not in self._sizes]

        def arrived(sizes: list[tuple[bytes, Size]]) -> None:
            self._sizes.update(sizes)
            self._draw()

        if error is None and not self._search:
            self._size_feed = Feed(self, lambda _: reader.sizes(unknown), arrived, lambda _: None)
        if error is None:
            self._read_ttls()
        self._draw()

    def _read_ttls(self) -> None:
        def arrived(ttls: list[tuple[int, int]]) -> None:
            self._ttls.update(ttls)
            self._draw()

        reader = self._reader
        leases = dict.fromkeys(entry.lease for entry in self._entries.values() if entry.lease)
        if unknown := [lease for lease in leases if lease not in self._ttls][:MAX_LEASES]:
            ttls = ((lease, reader.lease_ttl(lease)) for lease in unknown)
            self._ttl_feed = Feed(self, lambda _: ttls, arrived, lambda _: None)

    def _ttl_text(self, entry: Entry) -> str:
        ttl = self._ttls.get(entry.lease)
        return "" if not entry.lease else "leased" if ttl is None else "expired" if ttl < 0 else duration(ttl)

    def _current_freshness(self) -> tuple[str, bool]:
        latest = max((status.revision for status in self._session.state().answers), default=0)
        return self._reader.stale_warning(), 0 < self._reader.revision < latest

    def update_state(self, _: ClusterState) -> None:
        """Show when the list has become outdated."""
        if self._current_freshness() != self._freshness and self.query("#sheet-hint"):
            self._draw_title()

    # -- drawing ---------------------------------------------------------------------------

    @property
    def _selected(self) -> bytes:
        """Return the selected key or prefix; empty if there is none."""
        return to_bytes(self.query_one(Grid).selected_key or "")

    @property
    def _entry(self) -> Entry | None:
        return self._entries.get(self._selected)

    @property
    def _selected_prefix(self) -> bytes:
        """Return the selected prefix, or the current prefix if a key is selected."""
        entry = self._entry
        return entry.key if entry is not None and entry.is_prefix else self._prefix

    def on_resize(self) -> None:
        self._draw()

    def _show_keys(self) -> None:
        changes = () if self._session.read_only else (("n", "new"), ("D", "delete"))
        live = (
            ()
            if self._is_file
            else (("u", "deleted keys"), ("W", "who writes"), ("w", "watch"), *changes, ("r", "latest"))
        )
        self.hint(
            ("Enter", "open"), ("/", "search"), ("o", "order"), ("s", "space used"), *live, ("Esc", "up")
        )

    def _draw(self) -> None:
        grid, wide = self.query_one(Grid), self.size.width >= PREVIEW_WIDTH
        # Prefixes have no value, so show the preview only if the list contains keys.
        preview = wide and any(not entry.is_prefix for entry in self._entries.values())
        self.query_one(TextView).display = preview
        width = (self.size.width // 2 if preview else self.size.width) - 3
        leased = any(entry.lease for entry in self._entries.values())
        slots = (
            Slot("name", "name", max(10, width - 33 - 8 * leased)),
            Slot("keys", "keys", 11, right=True),
            Slot("size", "size", 8, right=True),
            Slot("revision", "revision", 10, right=True),
            *([Slot("ttl", "TTL", 7, right=True)] if leased else []),
        )
        prefix = self._prefix if self._search else parent_of(self._prefix + b"x") or self._prefix
        rows = []
        for entry in ordered(self._entries.values(), self._order, self._sizes):
            size = self._sizes.get(entry.key)
            text = "" if size is None else f"{'' if size.exact else '~'}{si_bytes(size.bytes)}"
            cells = (
                Cell(name_of(entry.key, prefix), "key" if entry.is_prefix else ""),
                Cell(f"{entry.keys:,}" if entry.is_prefix else ""),
                Cell(text, "" if size is None or size.exact else "dim"),
                Cell(str(entry.mod_revision) if entry.mod_revision else "", "dim"),
                *([Cell(self._ttl_text(entry))] if leased else []),
            )
            rows.append((to_text(entry.key), cells))
        grid.show(slots, Table(tuple(slot.key for slot in slots), tuple(rows)))
        if self._came_from in self._entries:
            grid.move_to(to_text(self._came_from))
            self._came_from = b""
        self._draw_title()
        if preview and self._selected != self._previewed:
            self._preview_soon()

    def _draw_title(self) -> None:
        reading = self._feed is not None and self._feed.running
        if self._search:
            match_count = plural(len(self._entries), "key")
            search = self._searched
            progress = f"{search.searched:,} of {search.total:,} searched" if search is not None else ""
            parts = [f"{match_count} with {sanitize(self._search, 30)!r}", progress]
        else:
            keys = sum(entry.keys for entry in self._entries.values())
            parts = [f"{keys:,}{'+' if self._more or reading else ''} {'key' if keys == 1 else 'keys'}"]
            if not keys and (reading or self._unread):
                parts = ["not read yet"]
        warning, outdated = self._freshness = self._current_freshness()
        self.about([(Span(warning, "warn"),)] if warning else [])
        if revision := self._reader.revision:
            parts.append(f"revision {revision}" + (" (outdated, r: reload)" if outdated else ""))
        parts += [f"by {self._order}"] if self._order != ORDERS[0] else []
        where = name_of(self._prefix, b"") or "all"
        spans = [Span("Keys  ", "title"), Span(f"{where}  ", "strong")]
        spans += [Span("reading, Esc: stop  ", "leader")] if reading else []
        spans.append(Span(" · ".join(filter(None, parts)), "dim"))
        if note := self._note or self._unread:
            spans.append(Span(f"  {sanitize(note)}", "warn"))
        self.heading(*spans)

    # -- moving ----------------------------------------------------------------------------

    def on_grid_highlighted(self) -> None:
        """Show the value of the selected key; read more entries when the last one is selected."""
        self._preview_soon()
        grid = self.query_one(Grid)
        at_end = bool(grid.keys) and grid.selected_key == grid.keys[-1]
        if self._more and at_end and not (self._feed and self._feed.running):
            last = next(reversed(self._entries))
            self._read(prefix_end(last) if self._entries[last].is_prefix else last + b"\0")

    def _preview_soon(self) -> None:
        """Schedule the preview after a short delay, so that scrolling does not read every value."""
        if self._preview_timer is not None:
            self._preview_timer.stop()
        self._preview_timer = self.set_timer(PREVIEW_DELAY, self._preview)

    def _preview(self) -> None:
        entry, view, reader = self._entry, self.query_one(TextView), self._reader
        if not view.display or entry is None or entry.key == self._previewed:
            return
        self._previewed = entry.key
        view.show(())
        if entry.is_prefix:
            return

        def read() -> tuple[list[str], bool]:
            kv = reader.get(entry.key)
            decoded = decode_key(reader, kv) if kv is not None else None
            if decoded is None:
                return [], False
            return ([HIDDEN], True) if decoded.is_secret else (decoded.value.lines, not decoded.value.is_dump)

        def show(preview: tuple[list[str], bool]) -> None:
            if self._previewed == entry.key and self.is_attached:
                lines, view.wrap = preview
                view.show(lines)

        run(self.app, read, self.while_open(show), lambda _: None)

    def on_grid_selected(self) -> None:
        self.action_open()

    def action_open(self) -> None:
        entry = self._entry
        self._note = ""
        if entry is None:
            return
        if entry.is_prefix:
            self._open(entry.key)
            return
        screen = ValueScreen(self._session, self._reader, entry.key, self._kubernetes)
        self.app.push_screen(screen, self._changed)

    def _changed(self, changed: bool | None) -> None:
        """Reload the list if a key was changed."""
        if changed:
            self.action_renew()

    def action_up(self) -> None:
        """Leave the search results, or go to the parent prefix."""
        if self._search:
            self._open(self._prefix)
        elif self._prefix:
            self._open(parent_of(self._prefix), self._prefix)

    def action_back(self) -> None:
        """Close the input field, stop reading, go up, or close the browser, whichever applies first."""
        if self.asking:
            self.close_field()
        elif self._feed is not None and self._feed.running:
            self._stop()
            self._more = not self._search
            self._draw()
        elif self._search or self._prefix:
            self.action_up()
        else:
            self.dismiss(None)

    def action_renew(self) -> None:
        """Read the latest revision."""
        self._reader, self._note = self._reader.renew(), ""
        if self._search:
            self._find(self._search)
        else:
            self._open(self._prefix, self._selected)

    def action_order(self) -> None:
        """Cycle the sort order: name, key count, size."""
        self._order = ORDERS[(ORDERS.index(self._order) + 1) % len(ORDERS)]
        self._draw()

    # -- searching -------------------------------------------------------------------------

    def action_ask(self, what: str) -> None:
        """Open the input field for a search or the name of a new key."""
        if what == "new" and self._session.read_only:
            self.notify("Read-only mode", severity="warning")
            return
        self._asking = what
        if what == "search":
            self.ask("a prefix, or a part of a key")
        else:
            # Prefill the new key with the current prefix.
            here = to_text(self._prefix)
            self.ask("name of the new key", here if here.isprintable() else "")

    def answered(self, text: str) -> None:
        """Run the search, or open the editor for the new key."""
        if self._asking == "search":
            self._find(text)
            return
        screen = EditScreen(self._session, to_bytes(text), None, self._kubernetes)
        self.app.push_screen(screen, self._changed)

    def _find(self, text: str) -> None:
        """Open `text` if it is an existing prefix.

        Otherwise search the current prefix for keys containing it.
        """
        wanted, reader, prefix = to_bytes(text), self._reader, self._prefix

        def read(_feed: Feed[Found]) -> Iterator[Found]:
            # If the user may not read that prefix, searching below the current prefix can still work.
            with suppress(NotPermitted):
                if reader.read(*prefix_range(wanted), keys_only=True).keys:
                    yield _IS_PREFIX
                    return
            yield from reader.search(prefix, wanted)

        def arrived(results: list[Found]) -> None:
            if results[0] is _IS_PREFIX:
                self._open(wanted)
                return
            self._searched = results[-1]
            keys = [entry for result in results for entry in result.entries]
            self._entries.update((entry.key, entry) for entry in keys[: MAX_FOUND - len(self._entries)])
            if len(self._entries) >= MAX_FOUND:
                self._stop()
            self._draw()

        self._stop()
        self._search, self._searched, self._entries, self._sizes, self._more = text, None, {}, {}, False
        self._feed = Feed(self, read, arrived, self._ended)
        self._draw()

    # -- reports and changes ---------------------------------------------------------------

    def action_space(self) -> None:
        """Show the space used below the selected prefix, or below the current prefix."""
        can_purge = not self._session.read_only
        self.app.push_screen(SpaceScreen(self._reader.renew(), self._selected_prefix, can_purge=can_purge))

    def action_undelete(self) -> None:
        """Open the undelete screen for the selected prefix, or for the current prefix."""
        self.app.push_screen(UndeleteScreen(self._session, self._selected_prefix), self._changed)

    def action_writers(self) -> None:
        self.app.push_screen(WritersScreen(self._reader, self._prefix))

    def action_watch(self) -> None:
        entry = self._entry
        one = entry is not None and not entry.is_prefix
        self.app.push_screen(WatchScreen(self._reader, entry.key if entry else self._prefix, one=one))

    def action_delete(self) -> None:
        """Delete the selected key after a review."""
        entry = self._entry
        if self._session.read_only or entry is None:
            return
        if entry.is_prefix:
            self.notify(
                "Select a key. To delete a prefix, use `etcdtui del --prefix`",
                severity="warning",
                markup=False,
            )
            return
        warning = kubernetes_warning(entry.key) if self._kubernetes else ""
        session = self._session
        self.console.change(
            f"Delete {name_of(entry.key, b'')}",
            lambda: plan_delete(session.changes.request(), entry.key, entry.mod_revision, warning),
            self._deleted,
        )

    def _deleted(self, result: Result) -> None:
        self._stale = result.outcome is Outcome.DONE

    def on_screen_resume(self) -> None:
        """Reload the list if a key was deleted."""
        if self._stale:
            self._stale = False
            self.action_renew()
