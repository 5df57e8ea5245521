"""The list of what etcdtui has left on the nodes."""

from collections.abc import Sequence

from etcdtui.model.leftovers import BOOKKEEPING, NOT_COMPARED, Leftover
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.ops.shared.cleanup.survey import survey
from etcdtui.runtime.session import Session
from etcdtui.ui.rendering.spans import Line, Span
from etcdtui.ui.screens.lists.base import ListAction, ListColumn, ListScreen


def _tone(leftover: Leftover) -> str:
    if leftover.kind.blocks:
        return "warn"
    return "dim" if leftover.needed else ""


def _origin(leftover: Leftover) -> str:
    return leftover.kind.origin if leftover.is_ours else "unknown: only its name matches"


def _writes(leftover: Leftover) -> str:
    return (leftover.writes or NOT_COMPARED) if leftover.data_dir else ""


def _own_writes(leftover: Leftover) -> str:
    if not leftover.data_dir:
        return ""
    return {True: "none", False: "yes", None: "unknown"}[leftover.is_harmless]


class LeftoversScreen(ListScreen[Leftover, None]):
    TITLE_TEXT = "Leftovers"
    EMPTY_TEXT = "No leftovers were found"

    def __init__(self, session: Session) -> None:
        super().__init__(session)
        self._marked: set[str] = set()

    def read(self) -> Sequence[Leftover]:
        found = survey(self.session.provider, self.session.check_data(self.session.settled()))
        self.notes = [(Span(sanitize(f"Not searched: {reason}"), "warn"),) for reason in found.unread]
        return [leftover for leftover in found.leftovers if leftover.kind is not BOOKKEEPING]

    def key_of(self, item: Leftover) -> str:
        return item.id

    def columns(self) -> Sequence[ListColumn[Leftover]]:
        return (
            ListColumn("marked", "", 1, lambda item: "✔" if item.id in self._marked else ""),
            ListColumn("kind", "kind", 8, lambda item: item.kind.name, tone=_tone),
            ListColumn("node", "node", 6, lambda item: item.node or "-"),
            ListColumn("age", "age", 6, lambda item: item.age_text, order=lambda i: i.age or 0, right=True),
            ListColumn(
                "size", "size", 7, lambda i: si_bytes(i.size), order=lambda i: i.size or 0, right=True
            ),
            ListColumn("status", "status", 8, lambda item: item.status),
            ListColumn("writes", "own writes", 10, _own_writes),
            ListColumn("name", "name", 20, lambda item: item.name),
            ListColumn("origin", "origin", 40, _origin, rank=1),
        )

    def counts(self) -> Line:
        size = sum(item.size or 0 for item in self.shown)
        return (*super().counts(), Span(f" · {si_bytes(size)}" if size else "", "dim"))

    def details(self, item: Leftover) -> Sequence[tuple[str, str]]:
        return [
            ("place", item.path),
            ("origin", item.origin if item.is_ours else _origin(item)),
            ("data", _writes(item)),
            ("needed", item.needed or item.kind.needed),
            ("blocks", item.kind.blocks),
            ("ID", item.id),
        ]

    def actions(self) -> Sequence[ListAction[Leftover]]:
        return (
            ListAction("space", "mark", self._toggle, applies=lambda item: not item.needed, changes=True),
            self.starting("d", "remove", "cleanup", self._selection),
            self.starting("D", "remove unneeded", "cleanup", applies=self._has_unneeded),
        )

    def _toggle(self, item: Leftover) -> None:
        self._marked ^= {item.id}
        self.show_items(self.items)

    def _selection(self, current: Leftover) -> dict[str, str]:
        marked = [item.id for item in self.items if item.id in self._marked]
        return {"remove": ",".join(marked or [current.id])}

    def _has_unneeded(self, _current: Leftover) -> bool:
        return any(item.is_unneeded for item in self.items)
