"""The key browser, which shows key prefixes as a tree."""

from collections.abc import Iterator
from itertools import islice

from textual.app import ComposeResult
from textual.binding import Binding
from textual.containers import Container

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, NotPermitted, Unreachable
from etcdtui.etcd.values import prefix_end, prefix_range
from etcdtui.model.cluster import ClusterState
from etcdtui.model.key_names import key_name
from etcdtui.model.text import duration, plural, sanitize, si_bytes
from etcdtui.model.views.key_tree import Entry, Size, child_of, ordered, parent_of
from etcdtui.model.views.tables import Cell
from etcdtui.model.views.tables import Sheet as Table
from etcdtui.ops.actions.keys import kubernetes_warning, plan_delete
from etcdtui.ops.shared.keys.names import to_bytes, to_text
from etcdtui.runtime.keys.browser import ROWS, Found, KeyReader, size_of, was_compacted
from etcdtui.runtime.keys.preview import KeyPreview, Preview
from etcdtui.runtime.session import Session
from etcdtui.ui.rendering.columns import Slot
from etcdtui.ui.rendering.key_preview import clock
from etcdtui.ui.rendering.spans import Span
from etcdtui.ui.screens.key_preview import PreviewPane
from etcdtui.ui.screens.key_reports import SpaceScreen, WatchScreen, WritersScreen, purge_prefix
from etcdtui.ui.screens.key_value import ValueScreen, edit_key, new_key
from etcdtui.ui.screens.lists.access import KeyAccessScreen
from etcdtui.ui.screens.lists.leases import LeaseKeysScreen
from etcdtui.ui.screens.lists.undelete import UndeleteScreen
from etcdtui.ui.screens.text import ListSheet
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
"""Minimum screen width for showing the preview next to the list, instead of below it."""
LARGE_PREFIX_KEYS = 10_000
"""A larger prefix keeps its revision until the operator reloads, because counting its keys delays writes."""
_IS_PREFIX = Found((), 0, -1)
"""Sentinel search result: the search text is itself a prefix of existing keys."""


class KeysScreen(ListSheet[None]):
    """Lists the prefixes and keys below a prefix. Enter opens an entry and Esc goes up one level.

    Args:
        is_file: True when browsing a snapshot file, which is never written to.
    """

    DEFAULT_CSS = """
    KeysScreen #panes { height: 1fr; }
    KeysScreen #preview { width: 1fr; height: 45%; padding: 0 1; }
    KeysScreen #panes.-wide { layout: horizontal; }
    KeysScreen #panes.-wide #preview { height: 1fr; border-left: solid $tone-dim; }
    """
    BINDINGS = [  # noqa: RUF012
        Binding("enter,l,right", "open", show=False),
        Binding("backspace,h,left", "up", show=False),
        Binding("slash", "search(False)", show=False),
        Binding("f", "search(True)", show=False),
        Binding("o", "order", show=False),
        Binding("s", "space", show=False),
        Binding("W", "writers", show=False),
        Binding("w", "watch", show=False),
        Binding("n", "new", show=False),
        Binding("e", "edit", show=False),
        Binding("L", "lease", show=False),
        Binding("a", "access", show=False),
        Binding("D", "delete", show=False),
        Binding("u", "undelete", show=False),
        Binding("ctrl+r,r", "renew", show=False),
    ]

    def __init__(self, session: Session, *, is_file: bool = False) -> None:
        super().__init__()
        self._is_file = is_file
        self._session = session
        self._reader = KeyReader(session)
        self._large: dict[bytes, KeyReader] = {}
        """The reader that has counted each large prefix."""
        self._prefix = b""
        self._entries: dict[bytes, Entry] = {}
        self._sizes: dict[bytes, Size] = {}
        self._order = ORDERS[0]
        self._more = False
        """Whether there may be entries after the last one that was read."""
        self._is_complete = False
        """Whether the last read has ended without an error."""
        self._searched: Found | None = None
        """Progress of the search."""
        self._search = ""
        """The search text, or empty while the tree is shown."""
        self._in_values = self._asks_for_values = False
        """Whether the search, and the one that is being typed, look in values instead of names."""
        self._feed: Feed[Entry] | Feed[Found] | None = None
        self._size_feed: Feed[tuple[bytes, Size]] | None = None
        self._ttls: dict[int, int] = {}
        """Remaining seconds by lease ID, at the time when the list was read."""
        self._ttl_feed: Feed[tuple[int, int]] | None = None
        self._stale_warning = ""
        self._came_from = b""
        """The entry to select once it has been loaded."""
        self._note = ""
        self._kubernetes = False
        """Whether Kubernetes keeps its objects in this cluster."""
        self._unread = ""
        """The connection error that has prevented reading any keys so far, or empty."""
        self._stale = False
        """Whether a plan has run since the entries were read."""
        self._preview = PreviewPane(self, self._update_entry, is_live=not is_file)

    def content(self) -> ComposeResult:
        with Container(id="panes"):
            yield Grid("keys")
            yield self._preview
        yield self.field()

    def on_mount(self) -> None:
        self.query_one(Grid).focus()
        self.about(())
        self._show_keys()
        self._open(b"")
        self.set_interval(0.5, self._read_once_answered)
        self._find_kubernetes()

    def _find_kubernetes(self) -> None:
        self.load(self._reader.renew().has_kubernetes, self._set_kubernetes, lambda _: None)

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
        self._reader = self._large.get(prefix) or self._reader.renew()
        self._prefix = prefix
        self._came_from = came_from
        self._search = ""
        self._searched = None
        self._entries = {}
        self._sizes = {}
        self._ttls = {}
        self._read()

    def _read(self, start: bytes = b"") -> None:
        """Read the next entries, starting at a key."""
        reader = self._reader
        prefix = self._prefix
        before = len(self._entries)

        def ended(error: EtcdtuiError | None) -> None:
            self._more = len(self._entries) - before >= ROWS and len(self._entries) < MAX_ROWS
            self._ended(error)

        self._more = self._is_complete = False
        self._feed = Feed(
            self,
            lambda _: islice(reader.entries(prefix, start), ROWS),
            self._add,
            ended,
            subject="reading keys",
        )
        self._draw()

    def _add(self, entries: list[Entry]) -> None:
        self._entries.update((entry.key, entry) for entry in entries)
        counts = {key: entry.keys for key, entry in self._entries.items() if entry.is_prefix}
        counts[self._prefix] = sum(entry.keys for entry in self._entries.values())
        self._large.update((key, self._reader) for key, count in counts.items() if count > LARGE_PREFIX_KEYS)
        self._draw()

    def _update_entry(self, preview: Preview) -> None:
        """Give the row of the previewed key the same revision as its preview."""
        if isinstance(preview, KeyPreview) and (entry := self._entries.get(preview.key)):
            kv = preview.kv
            revision, lease = (kv.mod_revision, kv.lease) if kv else (0, 0)
            self._entries[entry.key] = entry._replace(keys=int(bool(kv)), mod_revision=revision, lease=lease)
            self._sizes[entry.key] = Size(size_of(kv) if kv else 0)
            self._ttls.update((read.id, read.ttl) for read in preview.ttls.leases.values() if read)
        self._draw()

    def _ended(self, error: EtcdtuiError | None) -> None:
        if error is not None and was_compacted(error) and self._reader.revision:
            self._reload(f"revision {self._reader.revision} has been compacted: showing the latest")
            return
        self._is_complete = error is None
        self._came_from = self._came_from if error else b""
        self._unread = str(error) if isinstance(error, Unreachable) and not self._entries else ""
        if error is not None and not self._unread:
            hint = "; press / to open a prefix that you may read" if isinstance(error, NotPermitted) else ""
            self.notify(sanitize(f"{error}{hint}"), severity="error", markup=False)
        reader = self._reader
        unknown = [entry for key, entry in self._entries.items() if key not in self._sizes]

        def arrived(sizes: list[tuple[bytes, Size]]) -> None:
            for key, size in sizes:
                if size.lease and key not in self._sizes and (entry := self._entries.get(key)):
                    self._entries[key] = entry._replace(lease=size.lease)
            self._sizes = {**dict(sizes), **self._sizes}
            self._draw()

        if error is None and not self._search:
            self._size_feed = Feed(
                self, lambda _: reader.sizes(unknown), arrived, lambda _: self._read_ttls()
            )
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
            if self._ttl_feed is not None:
                self._ttl_feed.stop()
            ttls = ((lease, reader.lease_ttl(lease)) for lease in unknown)
            self._ttl_feed = Feed(self, lambda _: ttls, arrived, lambda _: None)

    def _ttl_text(self, entry: Entry) -> str:
        ttl = self._ttls.get(entry.lease)
        return "" if not entry.lease else "leased" if ttl is None else "expired" if ttl < 0 else duration(ttl)

    def update_state(self, _: ClusterState) -> None:
        """Warn if the member that served the data has failed."""
        if self.query("#sheet-hint"):
            self._preview.check_member()
            if self._reader.stale_warning() != self._stale_warning:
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
        live = () if self._is_file else (("r", "latest"), ("W", "who writes"), ("u", "deleted keys"))
        changes = (("e", "edit"), ("D", "delete a key, or purge a prefix"))
        others = (("w", "watch"), ("L", "lease and its keys"), ("a", "who may access"))
        self.hint(
            ("Enter", "open"),
            ("/", "find key"),
            ("f", "find value"),
            *(() if self._session.read_only else (("n", "new"),)),
            *live,
            ("o", "order"),
            ("s", "space used"),
            *(() if self._session.read_only else changes),
            *(() if self._is_file else others),
            ("Esc", "up"),
        )

    def _entry_keys(self, entry: Entry) -> Iterator[tuple[str, str]]:
        """Yield the keys that act on an entry."""
        if self._preview.lease:
            yield "L", "holder's lease" if entry.is_prefix else "lease"
        if not self._session.read_only:
            yield from (("D", "purge"),) if entry.is_prefix else (("e", "edit"), ("D", "delete"))
        if not self._is_file:
            yield from (("w", "watch"), ("u", "deleted keys") if entry.is_prefix else ("a", "access"))
        if entry.is_prefix:
            yield "s", "space used"

    def _draw_preview(self) -> None:
        pane = self._preview
        entry = self._entry
        pane.follow(self._reader, entry if self.app.screen is self else None)
        pane.keys = tuple(self._entry_keys(entry)) if entry else ()
        pane.listed_size = self._sizes.get(self._selected)
        pane.searched = self._search if self._in_values else ""
        pane.draw()

    def _draw(self) -> None:
        grid = self.query_one(Grid)
        wide = self.size.width >= PREVIEW_WIDTH
        self.query_one("#panes").set_class(wide, "-wide")
        width = (self.size.width // 2 if wide else self.size.width) - 3
        leased = any(entry.lease for entry in self._entries.values())
        lease_width = 8 if leased else 0
        slots = (
            Slot("name", "name", max(10, width - 33 - lease_width)),
            Slot("keys", "keys", 11, right=True),
            Slot("size", "size", 8, right=True),
            Slot("revision", "revision", 10, right=True),
            *([Slot("ttl", "TTL", 7, right=True)] if leased else []),
        )
        prefix = self._prefix if self._search else parent_of(self._prefix + b"x") or self._prefix
        rows = []
        for entry in ordered(self._entries.values(), self._order, self._sizes):
            size = self._sizes.get(entry.key)
            text = (
                "" if size is None or not entry.keys else f"{'' if size.exact else '~'}{si_bytes(size.bytes)}"
            )
            cells = (
                Cell(key_name(entry.key[len(prefix) :]), "key" if entry.is_prefix else ""),
                Cell(f"{entry.keys:,}" if entry.is_prefix else ""),
                Cell(text, "" if size is None or size.exact else "dim"),
                Cell(str(entry.mod_revision or "") if entry.keys else "deleted", "dim"),
                *([Cell(self._ttl_text(entry))] if leased else []),
            )
            rows.append((to_text(entry.key), cells))
        grid.show(slots, Table(tuple(slot.key for slot in slots), tuple(rows)))
        if self._came_from in self._entries:
            grid.move_to(to_text(self._came_from))
            self._came_from = b""
        self._draw_title()
        self._draw_preview()

    def _draw_title(self) -> None:
        reading = self._feed is not None and self._feed.running
        if self._search:
            matches = plural(len(self._entries), "value" if self._in_values else "key")
            first = "first " if len(self._entries) >= MAX_FOUND else ""
            parts = [f"{first}{matches} with {sanitize(self._search, 30)!r}"]
            if (search := self._searched) is not None:
                stopped = "" if reading or search.searched == search.total else ", stopped"
                parts.append(f"{search.searched:,} of {search.total:,} searched{stopped}")
        else:
            keys = sum(entry.keys for entry in self._entries.values())
            parts = [f"{keys:,}{'+' if self._more or reading else ''} {'key' if keys == 1 else 'keys'}"]
            if not keys and (reading or self._unread):
                parts = ["not read yet"]
        warning = self._stale_warning = self._reader.stale_warning()
        notes = [(Span(warning, "warn"),)] if warning else []
        if self._is_complete and not reading and not self._entries and not self._search:
            hint = "" if self._session.read_only else ". n creates one, and u lists deleted keys"
            notes.append((Span(f"No keys{hint}", "dim"),))
        self.about(notes)
        if (revision := self._reader.revision) and not self._search:
            at = "" if self._is_file else f" at {clock(self._reader.created_at)}"
            parts.append(f"revision {revision}{at}")
        parts += [f"by {self._order}"] if self._order != ORDERS[0] else []
        where = key_name(self._prefix) or "all"
        spans = [Span("Keys  ", "title"), Span(f"{where}  ", "strong")]
        spans += (
            [Span("Esc: stop  " if self._search else "reading, Esc: stop  ", "leader")] if reading else []
        )
        spans.append(Span(" · ".join(filter(None, parts)), "dim"))
        if note := self._note or self._unread:
            spans.append(Span(f"  {sanitize(note)}", "warn"))
        self.heading(*spans)

    # -- moving ----------------------------------------------------------------------------

    def on_grid_highlighted(self) -> None:
        """Preview the selected entry; read more entries when the last one is selected."""
        self._draw_preview()
        grid = self.query_one(Grid)
        at_end = bool(grid.keys) and grid.selected_key == grid.keys[-1]
        if self._more and at_end and not (self._feed and self._feed.running):
            last = next(reversed(self._entries))
            self._read(prefix_end(last) if self._entries[last].is_prefix else last + b"\0")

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
        self.app.push_screen(ValueScreen(self._session, self._reader, entry.key, self._kubernetes))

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
        self._reload()

    def _reload(self, note: str = "") -> None:
        """Read the latest revision."""
        self._large = {}
        self._note = note
        self._stale = False
        if self._search:
            self._came_from = self._selected
            self._find(self._search)
        else:
            self._open(self._prefix, self._came_from or self._selected)

    def action_order(self) -> None:
        """Cycle the sort order: name, key count, size."""
        self._order = ORDERS[(ORDERS.index(self._order) + 1) % len(ORDERS)]
        self._draw()

    # -- searching -------------------------------------------------------------------------

    def action_search(self, in_values: bool) -> None:
        self._asks_for_values = in_values
        where = key_name(self._prefix) or "all keys"
        self.ask(f"text to find in the values of {where}" if in_values else "a prefix, or a part of a key")

    def answered(self, text: str) -> None:
        self._in_values = self._asks_for_values
        self._came_from = b""
        self._find(text)

    def _find(self, text: str) -> None:
        """Search the names or the values below the current prefix. A name that is a prefix is opened."""
        wanted = to_bytes(text)
        prefix = self._prefix
        in_values = self._in_values
        # Unlike the tree, a search must find keys that were created since the list was read.
        reader = self._reader = self._reader.renew()

        def read(_feed: Feed[Found]) -> Iterator[Found]:
            if in_values:
                yield from reader.search_values(prefix, wanted)
                return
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
        self._search = text
        self._searched = None
        self._entries = {}
        self._sizes = {}
        self._more = False
        self._feed = Feed(self, read, arrived, self._ended, subject="searching the keys")
        self._draw()

    # -- reports and changes ---------------------------------------------------------------

    def action_space(self) -> None:
        """Show the space used below the selected prefix, or below the current prefix."""
        self.app.push_screen(SpaceScreen(self._reader, self._selected_prefix))

    def action_undelete(self) -> None:
        """Open the undelete screen for the selected prefix, or for the current prefix."""
        self.app.push_screen(UndeleteScreen(self._session, self._selected_prefix))

    def action_writers(self) -> None:
        self.app.push_screen(WritersScreen(self._reader, self._prefix))

    def action_watch(self) -> None:
        entry = self._entry
        one = entry is not None and not entry.is_prefix
        self.app.push_screen(WatchScreen(self._reader, entry.key if entry else self._prefix, one=one))

    def action_lease(self) -> None:
        if lease := self._preview.lease:
            self.app.push_screen(LeaseKeysScreen(self._session, lease))
        else:
            self.console.say("Select a key with a lease, or the prefix of one lock", "warning")

    def action_access(self) -> None:
        if (entry := self._entry) is None or entry.is_prefix or self._is_file:
            self.console.say("Select a key of a running cluster", "warning")
        else:
            self.app.push_screen(KeyAccessScreen(self._session, entry.key))

    def _may_change(self) -> bool:
        """Return whether changes are enabled, and notify the operator if not."""
        if self._session.read_only:
            self.console.say("Read-only mode", "warning")
        return not self._session.read_only

    def action_new(self) -> None:
        if self._may_change():
            new_key(self.console, self._session, self._prefix, self._written)

    def action_edit(self) -> None:
        if (entry := self._entry) is not None and not entry.is_prefix and self._may_change():
            edit_key(self.console, self._session, entry.key, self._written)

    def _written(self, key: bytes) -> None:
        """Select a key that the operator has written, or the prefix that contains it."""
        if key.startswith(self._prefix) and not self._search:
            self._came_from = child_of(key, self._prefix) or key
            self._draw()

    def action_delete(self) -> None:
        """Delete the selected key, or purge the selected prefix, after a review."""
        entry = self._entry
        session = self._session
        if entry is None or not self._may_change():
            return
        if entry.is_prefix:
            purge_prefix(self.console, session, entry.key)
        elif not entry.keys:
            self.console.say("This key has already been deleted", "warning")
        else:
            warning = kubernetes_warning(entry.key) if self._kubernetes else ""
            self.console.change(
                f"Delete {key_name(entry.key)}",
                lambda: plan_delete(session.changes.request(), entry.key, entry.mod_revision, warning),
                lambda _: None,
            )

    def plan_ended(self) -> None:
        """Reload the tree. A search is too expensive to repeat, and its preview is live."""
        self._large, self._stale = {}, not self._search
        if self._stale and self.app.screen is self:
            self._reload()

    def on_screen_suspend(self) -> None:
        """Stop the preview while another screen covers it."""
        self._preview.follow(self._reader, None)

    def on_screen_resume(self) -> None:
        if self._stale:
            self._reload()
        else:
            self._draw_preview()
