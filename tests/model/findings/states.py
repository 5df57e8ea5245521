"""Cluster states for the checks."""

import dataclasses
from typing import Any

from etcdtui.model.cluster import ClusterState, EndpointStatus, Member, Reading, State
from etcdtui.model.state.topology import join_rows


def status(n: int, **changes: Any) -> EndpointStatus:
    base = EndpointStatus(
        cluster_id=7, member_id=n, revision=9, raft_term=3, version="3.5.36", db_size=20_480, leader=1,
        raft_index=100, raft_applied_index=100, db_size_in_use=16_384,
    )  # fmt: skip
    return dataclasses.replace(base, **changes)


def snapshot(
    size: int = 3, changes: dict[int, dict[str, Any]] | None = None, down: tuple[int, ...] = (), **kw: Any
) -> ClusterState:
    """Return a cluster of `size` voters with n1 as leader. `changes` overrides statuses by member number."""
    members = [Member(n, f"n{n}", (f"http://h{n}:2380",), (f"http://h{n}:2379",)) for n in range(1, size + 1)]
    members += kw.pop("also", [])
    readings = {}
    for n in range(1, size + 1):
        answer = status(n, **(changes or {}).get(n, {}))
        reading = Reading(State.DOWN, answer, "refused") if n in down else Reading(None, answer, "")
        readings[f"http://h{n}:2379"] = reading
    kw.setdefault("alarms", ())
    return ClusterState(
        "test", join_rows(members, (), readings), tuple(members), kw.pop("members_known", True), **kw
    )
