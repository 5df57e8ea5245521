"""The list of etcd's alarms. It follows the cluster's state."""

from collections.abc import Sequence
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState, EndpointStatus
from etcdtui.model.text import natural_order, si_bytes
from etcdtui.ui.rendering.spans import Span
from etcdtui.ui.screens.lists.base import ListAction, ListColumn, ListScreen

_EFFECTS = {
    "NOSPACE": "the cluster refuses writes, except deletions",
    "CORRUPT": "the cluster refuses reads and writes",
}
_CAUSES = {
    "NOSPACE": "this member's database reached its quota",
    "CORRUPT": "this member's data differs from that of the others",
}


class MemberAlarm(NamedTuple):
    kind: str
    member_id: int
    name: str
    status: EndpointStatus | None


def member_alarms(state: ClusterState) -> list[MemberAlarm]:
    rows = {row.member_id: row for row in state.rows}
    alarms = [
        MemberAlarm(alarm.kind, alarm.member_id, row.name, row.reading.answer)
        if (row := rows.get(alarm.member_id))
        else MemberAlarm(alarm.kind, alarm.member_id, "(removed)", None)
        for alarm in state.alarms or ()
    ]
    return sorted(alarms, key=lambda alarm: (alarm.kind, natural_order(alarm.name)))


def _size_column(field: str, title: str, rank: int) -> ListColumn[MemberAlarm]:
    def size(alarm: MemberAlarm) -> int | None:
        return getattr(alarm.status, field, None) or None

    return ListColumn(
        field, title, 7, lambda a: si_bytes(size(a)), order=lambda a: size(a) or 0, right=True, rank=rank
    )


_COLUMNS: tuple[ListColumn[MemberAlarm], ...] = (
    ListColumn("alarm", "alarm", 7, lambda alarm: alarm.kind, tone=lambda _: "bad"),
    ListColumn("member", "member", 10, lambda alarm: alarm.name),
    ListColumn("id", "ID", 16, lambda alarm: f"{alarm.member_id:x}", rank=2),
    _size_column("db_size", "db size", 1),
    _size_column("db_size_in_use", "in use", 1),
    _size_column("db_size_quota", "quota", 3),
)


class AlarmsScreen(ListScreen[MemberAlarm, None]):
    TITLE_TEXT = "Alarms"
    EMPTY_TEXT = "No alarms"

    def columns(self) -> Sequence[ListColumn[MemberAlarm]]:
        return _COLUMNS

    def action_reload(self) -> None:
        self.session.refresh_now()
        self._show(self.session.state())

    def update_state(self, state: ClusterState) -> None:
        if self.query("#sheet-hint"):
            self._show(state)

    def _show(self, state: ClusterState) -> None:
        is_known = state.alarms is not None
        self.status = "" if is_known else "not known"
        self.notes = [] if is_known else [(Span("No member has reported the alarms yet", "warn"),)]
        self.show_items(member_alarms(state))

    def key_of(self, item: MemberAlarm) -> str:
        return f"{item.kind} {item.member_id}"

    def details(self, item: MemberAlarm) -> Sequence[tuple[str, str]]:
        explained = [("effect", _EFFECTS.get(item.kind, "")), ("cause", _CAUSES.get(item.kind, ""))]
        return [*explained, *super().details(item)]

    def actions(self) -> Sequence[ListAction[MemberAlarm]]:
        return (
            self.starting("N", "free space", "free-space", applies=lambda alarm: alarm.kind == "NOSPACE"),
            self.starting("M", "disarm", "disarm-alarm", lambda alarm: {"alarm": alarm.kind}),
        )
