"""The columns of the endpoint and member tables, and the detection of changed cells.

Source: ``etcdctl/ctlv3/command/printer.go``, makeEndpointStatusTable and makeMemberListTable, of etcd 3.5
(ten columns) and 3.6 (sixteen).
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState, EndpointRow, EndpointStatus, Member
from etcdtui.model.releases.versions import minor_version
from etcdtui.model.state.availability import reason_of
from etcdtui.model.text import coarse_rtt, duration, has_words, sanitize, si_bytes

Json = str | int | float | bool | None | list[str]


@dataclass(frozen=True, slots=True)
class ColumnLayout:
    """The title, width and priority of a column."""

    key: str
    title: str
    width: int
    """The typical width of the values, in terminal cells."""
    rank: float = field(default=0, kw_only=True)
    """0 is always shown; higher ranks are hidden first when the terminal is narrow."""
    right: bool = field(default=False, kw_only=True)


@dataclass(frozen=True, slots=True)
class Column(ColumnLayout):
    """A column of the endpoint table. Its key is also used in JSON output."""

    text: Callable[[ClusterState, EndpointRow], str]
    value: Callable[[ClusterState, EndpointRow], Json]
    newer: bool = False
    """Shown only when a member is 3.6 or newer."""


def _of(
    get: Callable[[EndpointStatus], Json], show: Callable[[Json], str] | None = None
) -> tuple[Callable[[ClusterState, EndpointRow], str], Callable[[ClusterState, EndpointRow], Json]]:
    """Return the text and value functions for a column that is read from the endpoint's status."""

    def value(_: ClusterState, row: EndpointRow) -> Json:
        return get(status) if (status := row.reading.answer) is not None else None

    def text(state: ClusterState, row: EndpointRow) -> str:
        got = value(state, row)
        if got is None:
            return "-"
        return show(got) if show else sanitize(str(got))

    return text, value


def _bool(value: Json) -> str:
    return "true" if value else "false"


def _size(value: Json) -> str:
    return si_bytes(value) if isinstance(value, int) else "-"


def not_in_use(status: EndpointStatus) -> int | None:
    """Return the percentage of the database that defragmentation would free, rounded like etcdctl's."""
    if status.db_size_in_use is None or status.db_size <= 0:
        return None
    return 100 - status.db_size_in_use * 100 // status.db_size


def quota_used(status: EndpointStatus) -> int | None:
    return status.db_size * 100 // status.db_size_quota if status.db_size_quota else None


def age(state: ClusterState, row: EndpointRow) -> float | None:
    """Return the seconds since the endpoint last responded; None if it never did."""
    answered = row.reading.answered_at
    return None if answered is None else max(0.0, state.taken_at - answered)


def _age_text(state: ClusterState, row: EndpointRow) -> str:
    seconds = age(state, row)
    # Show the age only after two refresh intervals, so that a healthy row does not keep changing.
    if seconds is None:
        return "-"
    return "" if seconds <= 2 * state.refresh else duration(seconds)


def short_address(endpoint: str) -> str:
    """Return host and port, without the domain that all names in a Kubernetes cluster share."""
    return sanitize(endpoint.split("://")[-1]).replace(".svc.cluster.local:", ":")


def _id(_: ClusterState, row: EndpointRow) -> str:
    return f"{row.member_id:x}" if row.member_id is not None else "-"


def errors_text(state: ClusterState, row: EndpointRow) -> str:
    """Return an endpoint's etcd errors, or the reason it does not respond; sanitized."""
    status = row.reading.answer
    return sanitize(reason_of(state, row) if status is None else ", ".join(status.errors))


STATUS_COLUMNS: tuple[Column, ...] = (
    Column("state", "state", 15, lambda _, r: r.state_text, lambda _, r: r.state.value),
    Column("name", "name", 10, lambda _, r: sanitize(r.name), lambda _, r: r.name),
    Column(
        "endpoint",
        "endpoint",
        21,
        lambda _, r: short_address(r.endpoint) or "-",
        lambda _, r: r.endpoint or None,
    ),
    Column("id", "ID", 16, _id, lambda s, r: _id(s, r) if r.member_id is not None else None, rank=1),
    Column("version", "version", 7, *_of(lambda s: s.version)),
    Column("storage_version", "storage version", 7, *_of(lambda s: s.storage_version), rank=4, newer=True),
    Column("db_size", "db size", 7, *_of(lambda s: s.db_size, _size), rank=0, right=True),
    Column(
        "db_size_in_use", "in use", 7, *_of(lambda s: s.db_size_in_use, _size), rank=3, right=True, newer=True
    ),
    Column(
        "percentage_not_in_use",
        "percentage not in use",
        10,
        *_of(not_in_use, lambda v: f"{v}%"),
        rank=4,
        right=True,
        newer=True,
    ),
    Column(
        "db_size_quota", "quota", 7, *_of(lambda s: s.db_size_quota, _size), rank=4, right=True, newer=True
    ),
    Column(
        "percentage_of_quota",
        "% of quota",
        5,
        *_of(quota_used, lambda v: f"{v}%"),
        rank=2,
        right=True,
        newer=True,
    ),
    Column("is_leader", "is leader", 6, *_of(lambda s: s.is_leader, _bool), rank=3),
    Column("is_learner", "is learner", 7, *_of(lambda s: s.is_learner, _bool), rank=3),
    Column("raft_term", "raft term", 5, *_of(lambda s: s.raft_term or None), rank=0.45, right=True),
    Column("raft_index", "raft index", 9, *_of(lambda s: s.raft_index), rank=1, right=True),
    Column(
        "raft_applied_index",
        "raft applied index",
        9,
        *_of(lambda s: s.raft_applied_index),
        rank=2,
        right=True,
    ),
    Column(
        "errors",
        "errors",
        20,
        errors_text,
        lambda _, r: list(r.reading.answer.errors) if r.reading.answer is not None else None,
        rank=2,
    ),
    Column(
        "downgrade_target_version",
        "downgrade target version",
        9,
        *_of(lambda s: s.downgrade_target_version),
        rank=5,
        newer=True,
    ),
    Column(
        "downgrade_enabled",
        "downgrade enabled",
        9,
        *_of(lambda s: s.downgrade_enabled, _bool),
        rank=5,
        newer=True,
    ),
    Column(
        "rtt",
        "RTT",
        6,
        lambda _, r: coarse_rtt(r.reading.shown_rtt),
        lambda _, r: r.reading.rtt if r.reading.answered else None,
        rank=2,
        right=True,
    ),
    Column("age", "age", 6, _age_text, age, rank=2, right=True),
)
"""All possible columns of the endpoint table. `errors` also shows the reason a member is down."""
SHORT_TITLES = {
    "storage_version": "storage",
    "percentage_not_in_use": "%unused",
    "percentage_of_quota": "%quota",
    "is_leader": "leader",
    "is_learner": "learner",
    "raft_term": "term",
    "raft_index": "index",
    "raft_applied_index": "applied",
    "downgrade_target_version": "downgrade to",
    "downgrade_enabled": "downgrade",
}
"""With these, the endpoint table's titles fit on one line. The wide view has etcdctl's titles."""
_RANKS = {"node_says": 0.4, "raft_index": 0.5, "errors": 1.5, "raft_applied_index": 2.2}
"""Rank overrides that fine-tune the order in which columns are added. Lower ranks come first."""

NODE_COLUMN_PREFIX = "node_"
"""The prefix of the keys of provider-specific node columns."""
NODE_COLUMN = Column(
    f"{NODE_COLUMN_PREFIX}says",
    "node",
    9,
    lambda _, r: sanitize(r.node.brief) if r.node is not None and r.node.brief else "-",
    lambda _, r: r.node.brief if r.node is not None else None,
    rank=2,
)
"""The service manager's status, if it reports more than that etcd is running."""
MAX_NODE_CELL_LENGTH = 24
"""Node cells are cut after this many characters, because fully qualified host names are long."""


def rank_of(column: ColumnLayout) -> float:
    return _RANKS.get(column.key, column.rank)


def _node_column(title: str) -> Column:
    """Return a column for the node attribute that a provider reports under this title."""

    def value(_: ClusterState, row: EndpointRow) -> Json:
        return dict(row.node.cells).get(title) if row.node is not None else None

    def text(state: ClusterState, row: EndpointRow) -> str:
        return sanitize(str(value(state, row) or "-"), MAX_NODE_CELL_LENGTH)

    return Column(f"{NODE_COLUMN_PREFIX}{title}", sanitize(title), 9, text, value, rank=2.5)


def status_columns(state: ClusterState) -> tuple[Column, ...]:
    """Return etcdctl's 10 columns, or 16 if any member runs 3.6 or newer, plus etcdtui's own.

    If any service manager reports a status, the node column and the provider's node attributes are added.
    """
    newer = any(minor_version(s.version) >= (3, 6) for s in state.answers)
    columns = tuple(c for c in STATUS_COLUMNS if newer or not c.newer)
    if not any(node.brief for node in state.nodes):
        return columns
    titles = dict.fromkeys(title for node in state.nodes for title, _ in node.cells)
    return (*columns[:2], NODE_COLUMN, *columns[2:], *map(_node_column, titles))


def printed_columns(state: ClusterState) -> list[Column]:
    """Return the columns for printing. Newer columns come last, because scripts rely on positions."""
    return sorted(status_columns(state), key=lambda column: column.key == "percentage_of_quota")


def status_objects(state: ClusterState) -> list[dict[str, Json]]:
    """Return the endpoint table as JSON, one object per row. Sizes are in bytes, times in seconds.

    In addition to the columns, each object has ``reason`` (for a missing response), ``node``, ``host``,
    ``run_state``, ``pid`` and, if the provider reports node details, ``node_facts``.
    """
    out = []
    for row in state.rows:
        item: dict[str, Json] = {c.key: c.value(state, row) for c in STATUS_COLUMNS}
        status = row.reading.answer
        item["leader"] = f"{status.leader:x}" if status is not None else None
        item["revision"] = status.revision if status is not None else None
        item["reason"] = row.reading.reason or None
        item["node"] = row.node.name if row.node else None
        item["host"] = row.node.host if row.node else None
        item["run_state"] = row.node.run_state.value if row.node else None
        item["pid"] = row.node.pid if row.node else None
        if row.node is not None and row.node.details:
            item["node_facts"] = [f"{title}: {value}" for title, value in row.node.details]
        out.append(item)
    return out


MEMBER_TITLES: tuple[str, ...] = ("ID", "status", "name", "peer addrs", "client addrs", "is learner", "node")
"""The column titles of the member list: the same as etcdctl's, plus the node."""


def member_cells(state: ClusterState, member: Member) -> tuple[str, ...]:
    row = state.row_of_member(member.id)
    node = row.node if row else None
    return (
        member.hex_id,
        member.status,
        sanitize(member.name),
        sanitize(",".join(member.peer_urls)),
        sanitize(",".join(member.client_urls)),
        _bool(member.is_learner),
        sanitize(f"{node.name} ({node.run_state.value})") if node else "-",
    )


def member_objects(state: ClusterState) -> list[dict[str, Json]]:
    """Return the member list as JSON, one object per member, with snake_case keys."""
    out = []
    for member in state.members:
        row = state.row_of_member(member.id)
        node = row.node if row else None
        item: dict[str, Json] = {
            "id": member.hex_id,
            "status": member.status,
            "name": member.name,
            "peer_addrs": list(member.peer_urls),
            "client_addrs": list(member.client_urls),
            "is_learner": member.is_learner,
            "node": node.name if node else None,
            "host": node.host if node else None,
            "run_state": node.run_state.value if node else None,
            "pid": node.pid if node else None,
        }
        out.append(item)
    return out


class Cell(NamedTuple):
    """One cell as it is drawn."""

    text: str
    """Sanitized text; see `etcdtui.model.text.sanitize`."""
    tone: str = ""
    """The semantic style (``ok``, ``bad``, ``dim``, ...), which the theme maps to a color."""


class Sheet(NamedTuple):
    """A whole table as it is drawn: column keys, and rows by key in their order."""

    columns: tuple[str, ...] = ()
    rows: tuple[tuple[str, tuple[Cell, ...]], ...] = ()
    """Pairs of a row key and one cell per column."""

    @property
    def keys(self) -> tuple[str, ...]:
        return tuple(key for key, _ in self.rows)

    def texts(self) -> dict[str, list[str]]:
        return {key: [cells[at].text for _, cells in self.rows] for at, key in enumerate(self.columns)}

    def only(self, columns: Sequence[str]) -> Sheet:
        """Return the table with these columns, in their order."""
        index = [self.columns.index(key) for key in columns]
        rows = tuple((key, tuple(cells[at] for at in index)) for key, cells in self.rows)
        return Sheet(tuple(columns), rows)

    def matching(self, words: str) -> Sheet:
        """Return the rows that contain all words."""
        if not words.split():
            return self
        rows = (row for row in self.rows if has_words(" ".join(cell.text for cell in row[1]), words))
        return self._replace(rows=tuple(rows))


class CellChange(NamedTuple):
    key: str
    column: str
    cell: Cell


def changed_cells(old: Sheet, new: Sheet) -> tuple[CellChange, ...] | None:
    """Return the changed cells in reading order; None if rows or columns were added, removed or moved."""
    if old.columns != new.columns or old.keys != new.keys:
        return None
    return tuple(
        CellChange(key, column, cell)
        for (_, before), (key, after) in zip(old.rows, new.rows, strict=True)
        if before != after
        for column, was, cell in zip(new.columns, before, after, strict=True)
        if was != cell
    )
