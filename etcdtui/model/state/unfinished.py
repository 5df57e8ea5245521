"""The record that a plan leaves on the nodes while it moves data or changes the membership.

Any account on a host may have written it. It only describes the operation: no path in it is ever opened.
"""

import json
from collections.abc import Iterable, Sequence
from dataclasses import asdict, dataclass

from etcdtui.model.text import sanitize

RECORD_NAME = "etcdtui-operations"
MAX_RECORD_BYTES = 32 << 10
MAX_RECORDS = 8


@dataclass(frozen=True, slots=True)
class OperationRecord:
    """One operation that has begun and has not ended."""

    id: str
    """The ID of its first plan, after which the archives are named."""
    plan: str
    """The ID of the latest plan, which may resume or undo the first."""
    action: str
    operator: str
    started: str
    """The time by the operator's clock, in RFC 3339 format and UTC. Only for display."""
    archives: tuple[str, ...] = ()
    """For each node of a restore or recovery, where its old data goes. Only for display."""
    voters: int = 0
    """The size of the cluster that replaces the old one; 0 if only the membership changes."""
    founds: int = 0
    """The stored name of `new_cluster_id`."""
    joining: tuple[str, ...] = ()
    """The peer URLs of the members to add."""
    leaving: tuple[str, ...] = ()
    """The peer URLs of the members to remove."""
    is_undo: bool = False
    is_own: bool = False
    """Whether this account has the interrupted plan. It is never read from a node."""
    is_repaired: bool = False
    """Whether the cluster has been seen whole since. It is never read from a node."""
    revision: int = 0
    """The revision of the data that a restore or recovery replaces; 0 if it is unknown."""
    raft_term: int = 0
    processes: tuple[str, ...] = ()
    """The etcd processes that ran when the latest plan began."""
    continued: str = ""
    """The start of the latest plan, in the format of `started`, if that is not the first plan."""

    @property
    def new_cluster_id(self) -> int:
        """The ID of the cluster that a restore creates; 0 if there is none. It is stored as `founds`."""
        return self.founds

    @property
    def replaces_data(self) -> bool:
        return self.voters > 0

    @property
    def changes_version(self) -> bool:
        return self.action in ("upgrade", "downgrade")

    def sentence(self) -> str:
        if self == UNREADABLE:
            return "the record of an unfinished operation is damaged, or was written by a newer etcdtui"
        when = f"{sanitize(self.started[:16].replace('T', ' '))} UTC"
        action = sanitize(self.action, 40)
        what = f"the undo of {action}" if self.is_undo else action
        end = "was interrupted" if self.is_own else "has not finished"
        return f"{what} {end} (started by {sanitize(self.operator, 60)}, {when})"


UNREADABLE = OperationRecord("unreadable", "unreadable", "an unknown operation", "", "")
"""Stands for a record that exists, but cannot be parsed."""


def encode_records(records: Sequence[OperationRecord]) -> str:
    """Return the text to store; empty if there is no record."""
    entries = [asdict(record) for record in records[-MAX_RECORDS:]]
    for entry in entries:
        del entry["is_own"], entry["is_repaired"]
    return json.dumps({"format": 1, "operations": entries}) if entries else ""


def merge_records(copies: Iterable[OperationRecord]) -> tuple[OperationRecord, ...]:
    """Return one record for each operation, in the order in which the nodes list them."""
    records: dict[str, OperationRecord] = {}
    for record in copies:
        if record.id not in records or record.is_own:
            records[record.id] = record
    return tuple(records.values())
