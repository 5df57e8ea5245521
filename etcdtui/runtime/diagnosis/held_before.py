"""Stores how much data the cluster of a profile has held, so that a later session notices a loss.

The file belongs to the profile and not to the cluster ID, which unrelated clusters can share.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace

from etcdtui import paths
from etcdtui.config.record_names import record_name, unreadable_owners
from etcdtui.config.state_file import IfUnreadable, StateFile
from etcdtui.debug_log import suppress
from etcdtui.model.cluster import ClusterState
from etcdtui.model.unknown import Unknown
from etcdtui.ops.engine.records import last_seen


@dataclass(frozen=True, slots=True)
class HeldBefore:
    """The data of a cluster when it was last seen intact."""

    cluster_id: int
    revisions: Mapping[int, int]
    """By member ID."""
    first_write: int
    """A checksum of the key of revision 2; 0 if unknown."""
    lost_at: float
    """Unix time at which a loss was noticed; 0 if there is none."""
    leadership: tuple[int, ...]
    """The raft term and the leader under which the loss was last proven."""
    keepers: Mapping[str, int]
    """After a loss, the nodes that may still have the data, with its revision."""
    place: str = field(compare=False)
    """`Location.uid`, which identifies the cluster while its ID is unknown."""

    def revision(self, state: ClusterState) -> int:
        """Return the highest revision of a current member. A recovery gives up the writes of the others."""
        listed = [self.revisions[member.id] for member in state.members if member.id in self.revisions]
        return max(listed or self.revisions.values(), default=0)


NOTHING_HELD = HeldBefore(0, {}, 0, 0.0, (), {}, "")


def load(state: ClusterState) -> HeldBefore:
    """Return the stored record. It is `NOTHING_HELD` if it describes another cluster, or is `unreadable`."""
    record = _file(state).load() or NOTHING_HELD
    if state.cluster_id is None:
        is_same = record.place == state.location.uid
    else:
        is_same = record.cluster_id == state.cluster_id
    return record if is_same else NOTHING_HELD


def unreadable(state: ClusterState) -> list[str]:
    """Return a message for each record of the cluster's earlier data that cannot be read."""
    records = [
        _file(state).read(),
        unreadable_owners(state.name),
        unreadable_owners(f"{state.cluster_id or 0:x}"),
    ]
    if paths.may_contain(paths.state_dir() / "members"):
        records += last_seen.unreadable(state.cluster_id or load(state).cluster_id, state)
    return [f"the cluster's earlier data is unknown: {r.reason}" for r in records if isinstance(r, Unknown)]


def save(state: ClusterState, record: HeldBefore) -> None:
    """Store a record if it has changed. An unreadable file is kept, and disk errors are ignored."""
    cluster_id = state.cluster_id or record.cluster_id
    _file(state).save(replace(record, cluster_id=cluster_id, place=state.location.uid))


def advance(state: ClusterState, record: HeldBefore) -> None:
    """Store a record with the members' current revisions. They never go down, and a loss freezes them."""
    if state.cluster_id is not None and state.answers and not record.lost_at:
        now = {s.member_id: max(s.revision, record.revisions.get(s.member_id, 0)) for s in state.answers}
        save(state, replace(record, revisions={**record.revisions, **now}))


def forget(state: ClusterState) -> None:
    """Delete the record, after the data was replaced or given up on purpose."""
    with suppress(OSError):
        _file(state).path.unlink()


def with_more_data(older: HeldBefore, newer: HeldBefore) -> HeldBefore:
    """Choose between the records under two names of a cluster. Having two may have hidden a loss."""
    if older.cluster_id and newer.cluster_id and older.cluster_id != newer.cluster_id:
        return newer
    return max(newer, older, key=lambda held: max(held.revisions.values(), default=0))


def held_file(name: str) -> StateFile[HeldBefore]:
    return StateFile(paths.of_profile("held", name, ".json"), HeldBefore, IfUnreadable.KEPT)


def _file(state: ClusterState) -> StateFile[HeldBefore]:
    return held_file(record_name(state.name, state))
