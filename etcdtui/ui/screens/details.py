"""The panel with all details of a member."""

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.state.availability import reason_of
from etcdtui.model.state.space import space_of
from etcdtui.model.text import sanitize
from etcdtui.model.views.row_hint import row_hint
from etcdtui.model.views.tables import STATUS_COLUMNS
from etcdtui.ui.console import AboutMember
from etcdtui.ui.rendering.headline import shown_verdict
from etcdtui.ui.screens.values import ValuesScreen


def details(state: ClusterState, row: EndpointRow) -> list[tuple[str, str]]:
    """Return all known details of a member as (title, sanitized value) pairs."""
    member = row.member
    node = row.node
    status = row.reading.status
    out = [(c.title, c.text(state, row)) for c in STATUS_COLUMNS]
    out.append(("reason", sanitize(reason_of(state, row))))
    if status is not None and row.reading.answered:
        out += [("revision", str(status.revision)), ("leader", f"{status.leader:x}")]
        out.append(("cluster ID", f"{status.cluster_id:x}" if status.cluster_id else ""))
        out.append(("database", space_of(status).sentence()))
    raised = [alarm.kind for alarm in state.alarms or () if alarm.member_id == row.member_id]
    out.append(("alarms", sanitize(", ".join(raised))))
    if member is not None:
        out += [("member status", member.status), ("peer addrs", sanitize(", ".join(member.peer_urls)))]
        out.append(("client addrs", sanitize(", ".join(member.client_urls))))
    if node is not None:
        out += [("node", sanitize(node.name)), ("run state", node.run_state.value)]
        out += [("pid", str(node.pid or "")), ("node detail", sanitize(node.detail))]
        out += [(sanitize(title), sanitize(value)) for title, value in node.details]
        out += [("data dir", sanitize(node.data_dir)), ("installed etcd", sanitize(node.etcd_version))]
    out.append(("impact of failure", sanitize(row_hint(state, shown_verdict(state), row))))
    return [(title, value) for title, value in out if value not in ("", "-")]


class DetailsScreen(ValuesScreen, AboutMember):
    """Shows all details of a member, and updates them while the panel is open."""

    def __init__(self, state: ClusterState, row: EndpointRow) -> None:
        super().__init__(sanitize(row.name, 40), details(state, row))
        self.row_key = row.key

    def update_state(self, state: ClusterState) -> None:
        row = state.row_by_key(self.row_key)
        if row is None:
            self.hint("Member removed; showing last known values · y: copy this value · Esc: close")
        else:
            self.show_pairs(details(state, row))
