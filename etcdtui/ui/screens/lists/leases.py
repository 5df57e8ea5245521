"""The list of leases, and the list of one lease's keys."""

import re
import time
from collections.abc import Callable, Sequence
from functools import partial

from textual.timer import Timer

from etcdtui.debug_log import suppress
from etcdtui.errors import NotPermitted
from etcdtui.etcd.lease_uses import KeyPurpose, Use, UseFinder
from etcdtui.model.key_names import key_name
from etcdtui.model.text import duration, sanitize
from etcdtui.ops.actions.leases.attached import read_lease
from etcdtui.ops.actions.leases.revoke import plan_revoke
from etcdtui.runtime.keys.browser import KeyReader
from etcdtui.runtime.lookups.leader import TIMEOUT, leader_api
from etcdtui.runtime.lookups.leases import LeaseReader, LeaseStatus
from etcdtui.runtime.session import Session
from etcdtui.ui.rendering.spans import Line, Span
from etcdtui.ui.screens.key_value import ValueScreen
from etcdtui.ui.screens.lists.base import MAX_ROWS_IN_UI_THREAD, ListAction, ListColumn, ListScreen
from etcdtui.ui.threads import post, run

_UNREAD = "…"
_ARRANGED_PER_SECOND = 10_000
"""While all leases are read, a longer list is sorted and filtered less often than once per second."""
_TYPING_PAUSE = 0.4
_ID_FILTER = re.compile(r"[0-9a-f]{6,16}", re.IGNORECASE)
"""A filter for an ID, which needs no requests."""


def _hex(lease: int) -> str:
    return f"{lease:016x}"


def _remaining(status: LeaseStatus) -> str:
    return duration(status.remaining) if status.exists and status.ttl >= 0 else "expired"


def _key_count(status: LeaseStatus) -> str:
    return "?" if status.key_count is None else f"{status.key_count:,}"


def _use_pairs(use: Use | None) -> list[tuple[str, str]]:
    is_waiter = use is not None and use.purpose is KeyPurpose.LOCK_WAITER
    return [("use", f"{use.label}, held by {_hex(use.holder)}" if is_waiter else use.label)] if use else []


class _CountdownScreen[T](ListScreen[T, None]):
    """A list that keeps the TTLs of its visible leases up to date."""

    def __init__(self, session: Session) -> None:
        super().__init__(session)
        self.reader = LeaseReader(session)
        self._drawn: object = None

    def visible_leases(self) -> Sequence[int]:
        raise NotImplementedError

    def describe(self) -> list[Line]:
        """Return the lines above the table."""
        raise NotImplementedError

    def on_mount(self) -> None:
        app = self.app
        refresh = self.while_open(lambda _: self.update_leases())

        def work() -> None:
            self.reader.run(self.session.changes.lock_key, lambda: post(app, lambda: refresh(None)))

        run(app, self.session.tasks, work, lambda _: None, self.while_open(self.show_error), "leases")
        self.set_interval(1.0, self.update_leases)

    def on_unmount(self) -> None:
        self.reader.close()

    def on_screen_suspend(self) -> None:
        self.reader.follow(())

    def on_screen_resume(self) -> None:
        self.while_open(lambda _: self.update_leases())(None)

    def _follow(self) -> None:
        self.reader.follow(self.visible_leases() if self.app.screen is self else ())

    def redraw(self) -> None:
        super().redraw()
        self._follow()

    def scrolled(self) -> None:
        super().scrolled()
        self._follow()

    def update_leases(self) -> None:
        """Draw the list again if a text has changed."""
        if self.app.screen is not self:
            return
        self._follow()
        notes = self.describe()
        if self.reader.problem:
            notes = [(Span(sanitize(self.reader.problem), "bad"),), *notes]
        texts = [column.text(item) for column in self.columns() for item in self.on_screen]
        if self._drawn != (notes, texts):
            self._drawn = (notes, texts)
            self.notes = notes
            self.redraw()

    def revoke(self, lease: int) -> None:
        """Revoke a lease after a review."""
        session = self.session
        self.console.change(
            f"Revoke lease {_hex(lease)}",
            lambda: plan_revoke(
                session.changes.request(), leader_api(session), lease, session.changes.lock_key
            ),
            lambda _result: None,
        )


class LeasesScreen(_CountdownScreen[int]):
    """Lists the IDs of all leases. The other columns are read for the visible rows."""

    TITLE_TEXT = "Leases"
    EMPTY_TEXT = "No leases. Clients create them, for example for locks"

    def __init__(self, session: Session) -> None:
        super().__init__(session)
        self._is_scanning = False
        self._left_unread = 0
        """The number of leases that were not read because the operator stopped the scan."""
        self._arranged_at = 0.0
        self._typing: Timer | None = None

    def read(self) -> Sequence[int]:
        return sorted(leader_api(self.session, needs_leader=False).lease_ids(TIMEOUT))

    def action_reload(self) -> None:
        self.reader.forget(self.items)
        super().action_reload()

    def plan_ended(self) -> None:
        """List the leases again, but keep what a scan has read."""
        super().action_reload()

    def show_items(self, items: Sequence[int]) -> None:
        self._arrange_again(items)
        self._scan_if_needed()

    def _arrange_again(self, items: Sequence[int]) -> None:
        if self.order and self.shown and self.selected == self.shown[0]:
            # The cursor stays in the first row, instead of following its lease down the list.
            self.items = items
            self.problem = ""
            self._arrange(to_top=True)
        else:
            super().show_items(items)

    def key_of(self, item: int) -> str:
        return _hex(item)

    def visible_leases(self) -> Sequence[int]:
        return self.on_screen

    def _text(self, text: Callable[[LeaseStatus], str], lease: int) -> str:
        status = self.reader.known.get(lease)
        if status is None:
            return _UNREAD if text is _remaining else ""
        return text(status) if status.exists or text is _remaining else ""

    def _order(self, value: Callable[[LeaseStatus], int | bytes | str], lease: int) -> tuple[object, ...]:
        """Sort the unread and the expired leases last, in both directions."""
        status = self.reader.known.get(lease)
        return (self.descending, value(status)) if status and status.exists else (not self.descending,)

    def columns(self) -> Sequence[ListColumn[int]]:
        def column(
            title: str,
            width: int,
            text: Callable[[LeaseStatus], str],
            order: Callable[[LeaseStatus], int | bytes | str],
            *,
            right: bool = True,
        ) -> ListColumn[int]:
            texts = partial(self._text, text)
            orders = partial(self._order, order)
            return ListColumn(title, title, width, texts, order=orders, right=right)

        def use(status: LeaseStatus) -> str:
            return status.use.label if status.use else ""

        def first_key(status: LeaseStatus) -> str:
            return key_name(status.keys[0]) if status.keys else ""

        return (
            ListColumn("id", "ID", 17, _hex, order=int),
            column("TTL", 7, _remaining, lambda status: status.remaining),
            column("granted", 7, lambda status: duration(status.granted_ttl), lambda s: s.granted_ttl),
            column("keys", 7, _key_count, lambda s: 1 << 62 if s.key_count is None else s.key_count),
            column("use", 14, use, lambda status: use(status) or "~", right=False),
            column("first key", 12, first_key, lambda s: s.keys[0] if s.keys else b"\xff", right=False),
        )

    def searched_text(self, item: int) -> str:
        if (status := self.reader.known.get(item)) is None:
            return _hex(item)
        return " ".join((_hex(item), status.use.label if status.use else "", *map(key_name, status.keys)))

    def details(self, item: int) -> Sequence[tuple[str, str]]:
        if (status := self.reader.known.get(item)) is None:
            return [("ID", _hex(item))]
        ttl = f"{_remaining(status)} of {duration(status.granted_ttl)}" if status.exists else "expired"
        unknown = [("keys", "too many to list, or not permitted")] if status.key_count is None else []
        keys = (("key", key_name(key)) for key in status.keys)
        return [("ID", _hex(item)), ("TTL", ttl), *_use_pairs(status.use), *unknown, *keys]

    def actions(self) -> Sequence[ListAction[int]]:
        return (
            ListAction(
                "enter", "keys", lambda lease: self.app.push_screen(LeaseKeysScreen(self.session, lease))
            ),
            ListAction("D", "revoke", self.revoke, changes=True),
        )

    # -- reading all leases ----------------------------------------------------------------

    def apply_filter(self, words: str) -> None:
        """Filter a long list only when the typing pauses, because each pass takes a while."""
        if self._typing is not None:
            self._typing.stop()
        if words and len(self.items) > MAX_ROWS_IN_UI_THREAD:
            self._typing = self.set_timer(_TYPING_PAUSE, partial(self._filter_now, words))
        else:
            self._filter_now(words)

    def _filter_now(self, words: str) -> None:
        super().apply_filter(words)
        self._scan_if_needed()

    def sort_by(self, key: str, *, descending: bool = False) -> None:
        super().sort_by(key, descending=descending)
        self._scan_if_needed()

    def _scan_if_needed(self) -> None:
        needs_all = self.order not in ("", "id") or (self.words and not _ID_FILTER.fullmatch(self.words))
        self.reader.scan(self.items if needs_all else ())
        self._is_scanning = self.reader.unread > 0
        self._left_unread = 0
        self._arranged_at = time.monotonic()
        self.update_leases()

    def action_back(self) -> None:
        """Stop reading all leases. Otherwise clear the filter, or close the list."""
        if not self.reader.unread:
            super().action_back()
            return
        self._left_unread = self.reader.unread
        self.reader.scan(())
        self.update_leases()

    def describe(self) -> list[Line]:
        unread = self.reader.unread
        total = len(self.items)
        if unread:
            return [(Span(f"Reading all leases: {total - unread:,} of {total:,} · Esc: stop", "warn"),)]
        text = (
            f"Stopped: the order and the filter cover only {total - self._left_unread:,} of {total:,} leases"
        )
        return [(Span(text, "warn"),)] if self._left_unread else []

    def update_leases(self) -> None:
        """Sort and filter again as a scan advances."""
        interval = max(1.0, len(self.items) / _ARRANGED_PER_SECOND)
        is_due = not self.reader.unread or time.monotonic() - self._arranged_at > interval
        if self._is_scanning and is_due and self.app.screen is self:
            self._is_scanning, self._arranged_at = self.reader.unread > 0, time.monotonic()
            self._arrange_again(self.items)
        super().update_leases()


class LeaseKeysScreen(_CountdownScreen[bytes]):
    """Shows the TTL of a lease, and lists its keys."""

    EMPTY_TEXT = "No keys"

    def __init__(self, session: Session, lease_id: int) -> None:
        super().__init__(session)
        self._lease = lease_id
        self._uses: dict[bytes, Use] = {}
        self._keys_reader = KeyReader(session)
        self._has_kubernetes = False

    def list_title(self) -> str:
        return f"Keys of lease {_hex(self._lease)}"

    def read(self) -> Sequence[bytes]:
        api = leader_api(self.session)
        lease = read_lease(api, self._lease)
        self.reader.forget((self._lease,))
        self._uses = UseFinder(self.session.changes.lock_key, TIMEOUT).find(api, lease) if lease else {}
        with suppress(NotPermitted):
            if lease and lease.keys:
                # The first read chooses the member that `ValueScreen` asks.
                self._keys_reader = self._keys_reader.renew()
                self._keys_reader.read(lease.keys[0], keys_only=True)
                self._has_kubernetes = self._keys_reader.has_kubernetes()
        return lease.keys if lease else ()

    def key_of(self, item: bytes) -> str:
        return item.decode("latin-1")

    def visible_leases(self) -> Sequence[int]:
        return (self._lease,)

    def describe(self) -> list[Line]:
        if (status := self.reader.known.get(self._lease)) is None:
            return []
        if not status.exists:
            return [(Span("The lease has expired or was revoked, and its keys are deleted", "warn"),)]
        return [(Span(f"TTL {_remaining(status)}, granted {duration(status.granted_ttl)}", "dim"),)]

    def columns(self) -> Sequence[ListColumn[bytes]]:
        use: ListColumn[bytes] = ListColumn(
            "use", "use", 14, lambda key: self._uses[key].label if key in self._uses else ""
        )
        return (ListColumn("key", "key", 30, key_name, order=bytes), *([use] if self._uses else []))

    def details(self, item: bytes) -> Sequence[tuple[str, str]]:
        return [("key", key_name(item)), *_use_pairs(self._uses.get(item)), ("lease", _hex(self._lease))]

    def actions(self) -> Sequence[ListAction[bytes]]:
        return (
            ListAction("enter", "value", self._open),
            ListAction("D", "revoke the lease", on_list=lambda: self.revoke(self._lease), changes=True),
        )

    def _open(self, key: bytes) -> None:
        self.app.push_screen(ValueScreen(self.session, self._keys_reader, key, self._has_kubernetes))
