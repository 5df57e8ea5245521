"""Stores how much data the cluster of a profile has held, so that a later session notices a loss.

The file belongs to the profile and not to the cluster ID, which unrelated clusters can share.
"""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any, NamedTuple

from etcdtui import paths
from etcdtui.config.record_names import record_name, unreadable_owners
from etcdtui.config.state_file import read_record
from etcdtui.debug_log import suppress
from etcdtui.model.cluster import ClusterState
from etcdtui.model.unknown import Unknown
from etcdtui.ops.engine.records import last_seen

FORMAT = 1


class HeldBefore(NamedTuple):
    """The data of a cluster when it was last seen intact."""

    cluster_id: int = 0
    revisions: Mapping[int, int] = {}
    """By member ID."""
    first_write: int = 0
    """A checksum of the key of revision 2; 0 if unknown."""
    lost_at: float = 0.0
    """Unix time at which a loss was noticed; 0 if there is none."""
    leadership: tuple[int, ...] = ()
    """The raft term and the leader under which the loss was last proven."""
    keepers: Mapping[str, int] = {}
    """After a loss, the nodes that may still have the data, with its revision."""

    def revision(self, state: ClusterState) -> int:
        """Return the highest revision of a current member. A recovery gives up the writes of the others."""
        listed = [self.revisions[member.id] for member in state.members if member.id in self.revisions]
        return max(listed or self.revisions.values(), default=0)


def _read(state: ClusterState) -> HeldBefore | Unknown:
    def parse(data: Any) -> HeldBefore:
        record = HeldBefore(
            int(data["cluster_id"]),
            {int(member): int(revision) for member, revision in data["revisions"].items()},
            int(data["first_write"]),
            float(data["lost_at"]),
            tuple(map(int, data["leadership"])),
            {name: int(revision) for name, revision in data["keepers"].items()},
        )
        if state.cluster_id is None:
            is_same = data["place"] == state.location.uid
        else:
            is_same = state.cluster_id == record.cluster_id
        return record if is_same else HeldBefore()

    return read_record(_file(state), parse, HeldBefore())


def load(state: ClusterState) -> HeldBefore:
    """Return the stored record. It is empty if it describes another cluster, or is `unreadable`."""
    record = _read(state)
    return HeldBefore() if isinstance(record, Unknown) else record


def unreadable(state: ClusterState) -> list[str]:
    """Return a message for each record of the cluster's earlier data that cannot be read."""
    records = [_read(state), unreadable_owners(state.name), unreadable_owners(f"{state.cluster_id or 0:x}")]
    if paths.may_contain(paths.state_dir() / "members"):
        records += last_seen.unreadable(state.cluster_id or load(state).cluster_id, state)
    return [f"the cluster's earlier data is unknown: {r.reason}" for r in records if isinstance(r, Unknown)]


def save(state: ClusterState, record: HeldBefore) -> None:
    """Store a record if it has changed. An unreadable file is kept, and disk errors are ignored."""
    record = record._replace(cluster_id=state.cluster_id or record.cluster_id)
    if not isinstance(stored := _read(state), Unknown) and record != stored:
        text = json.dumps({"format": FORMAT, "place": state.location.uid, **record._asdict()})
        paths.save_record(_file(state), text)


def advance(state: ClusterState, record: HeldBefore) -> None:
    """Store a record with the members' current revisions. They never go down, and a loss freezes them."""
    if state.cluster_id is not None and state.answers and not record.lost_at:
        now = {s.member_id: max(s.revision, record.revisions.get(s.member_id, 0)) for s in state.answers}
        save(state, record._replace(revisions={**record.revisions, **now}))


def forget(state: ClusterState) -> None:
    """Delete the record, after the data was replaced or given up on purpose."""
    with suppress(OSError):
        _file(state).unlink()


def _file(state: ClusterState) -> Path:
    return paths.of_profile("held", record_name(state.name, state), ".json")
