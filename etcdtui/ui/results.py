"""Builds the message shown after a plan finishes, with the database sizes if they have shrunk."""

from __future__ import annotations

from etcdtui.model.cluster import ClusterState
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.ops.engine.plan import Result

_SHRINKING_ACTIONS = ("defrag", "defrag-member", "free-space")
"""IDs of the actions that shrink databases."""


def result_message(result: Result, before: ClusterState, after: ClusterState) -> str:
    """Return the result message of a successfully finished plan."""
    if result.plan.action in _SHRINKING_ACTIONS and (sizes := describe_shrinkage(before, after)):
        return sizes
    return sanitize(result.message)


def describe_shrinkage(before: ClusterState, after: ClusterState) -> str:
    """Describe the size change of each database that has shrunk. Empty if none has."""
    old = {row.member_id: status.db_size for row, status in before.answering}
    members: dict[str, list[str]] = {}
    for row, status in after.answering:
        if status.db_size < old.get(row.member_id, 0):
            change = f"{si_bytes(old[row.member_id])} -> {si_bytes(status.db_size)}"
            members.setdefault(change, []).append(sanitize(row.name, 24))
    if len(members) == 1:
        (change, names), *_ = members.items()
        subject = f"each of {len(names)} members" if len(names) > 1 else names[0]
        return f"{change} on {subject}"
    return ", ".join(f"{change} on {' and '.join(names)}" for change, names in members.items())
