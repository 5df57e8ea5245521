"""The cells of the endpoint table and of the member list, with their tones."""

from etcdtui.model.cluster import ClusterState, EndpointRow, State
from etcdtui.model.views.tables import (
    MEMBER_TITLES,
    NODE_COLUMN,
    Cell,
    Column,
    ColumnLayout,
    Sheet,
    member_cells,
    status_columns,
)

STATE_STYLES = {
    State.LEADER: "leader",
    State.FOLLOWER: "ok",
    State.LEARNER: "learner",
    State.NO_LEADER: "warn",
    State.DOWN: "bad",
    State.UNKNOWN: "warn",
    State.NOT_PERMITTED: "warn",
}
MEMBER_COLUMNS: tuple[ColumnLayout, ...] = tuple(
    ColumnLayout(title.lower().replace(" ", "_"), title, 9, rank=rank)
    for title, rank in zip(MEMBER_TITLES, (0, 0, 0, 0, 0, 1, 2), strict=True)
)


def state_style(row: EndpointRow) -> str:
    if row.activity is not None:
        return "learner"
    return "warn" if row.routine_text else STATE_STYLES[row.state]


def _is_expected(row: EndpointRow) -> bool:
    """Return whether the errors of a row's polls are no news."""
    return bool(row.activity or row.routine_text)


def _status_tone(state: ClusterState, row: EndpointRow, key: str, text: str) -> str:
    if key == "state":
        return state_style(row)
    if _is_expected(row) and key != "name":
        return "dim"
    if key == "errors":
        return "bad" if row.state is State.DOWN or row.reading.answered else "warn"
    if key == "age":
        return "warn"
    if key == "name":
        return "strong"
    if key == NODE_COLUMN.key and row.node is not None and row.node.run_state.cannot_answer:
        return "warn"
    if not row.reading.answered or key in ("id", "endpoint") or text in ("false", "-"):
        return "dim"
    status = row.reading.status
    if key == "raft_term" and status is not None and status.raft_term != state.raft_term:
        return "warn"
    return ""


def status_sheet(state: ClusterState) -> tuple[tuple[Column, ...], Sheet]:
    columns = status_columns(state)
    rows = []
    for row in state.rows:
        blank = "errors" if _is_expected(row) else ""
        texts = [(c.key, "" if c.key == blank else c.text(state, row)) for c in columns]
        rows.append((row.key, tuple(Cell(t, _status_tone(state, row, k, t)) for k, t in texts)))
    return columns, Sheet(tuple(c.key for c in columns), tuple(rows))


def member_sheet(state: ClusterState) -> Sheet:
    styles = ("dim", "", "strong", "", "", "dim", "")
    rows = []
    # The endpoint table has a row for every member. Use its order.
    for row, member in ((row, row.member) for row in state.rows if row.member is not None):
        cells = [Cell(t, style) for t, style in zip(member_cells(state, member), styles, strict=True)]
        if not member.started:
            cells[1] = Cell(cells[1].text, "" if state.as_planned else "warn")
        elif row.activity is not None or (row.state in (State.DOWN, State.UNKNOWN) and not row.is_pending):
            # For etcd, a member is "started" for ever once it has joined.
            cells[1] = Cell(row.state_text, state_style(row))
        if member.is_learner:
            cells[5] = Cell(cells[5].text, "learner")
        rows.append((member.hex_id, tuple(cells)))
    return Sheet(tuple(c.key for c in MEMBER_COLUMNS), tuple(rows))
