"""Stores how much data the cluster of a profile has held, so that a later session notices a loss.

The file belongs to the profile and not to the cluster ID, which unrelated clusters can share.
"""

from __future__ import annotations

import contextlib
import json
from collections.abc import Mapping
from pathlib import Path
from typing import NamedTuple

from etcdtui import paths
from etcdtui.model.cluster import ClusterState
from etcdtui.model.untrusted import read_json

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


def load(state: ClusterState) -> HeldBefore:
    """Return the stored record. It is empty if the file is invalid or describes another cluster."""
    with contextlib.suppress(OSError, ValueError, KeyError, TypeError, AttributeError, OverflowError):
        data = read_json(_file(state).read_bytes())
        is_same = data["place"] == state.place and state.cluster_id in (None, data["cluster_id"])
        if data["format"] == FORMAT and is_same:
            return HeldBefore(
                int(data["cluster_id"]),
                {int(member): int(revision) for member, revision in data["revisions"].items()},
                int(data["first_write"]),
                float(data["lost_at"]),
                tuple(map(int, data["leadership"])),
                {name: int(revision) for name, revision in data["keepers"].items()},
            )
    return HeldBefore()


def save(state: ClusterState, record: HeldBefore) -> None:
    """Store a record if it has changed. Disk errors are ignored."""
    record = record._replace(cluster_id=state.cluster_id or record.cluster_id)
    if record != load(state):
        text = json.dumps({"format": FORMAT, "place": state.place, **record._asdict()})
        paths.save_record(_file(state), text)


def advance(state: ClusterState, record: HeldBefore) -> None:
    """Store a record with the members' current revisions. They never go down, and a loss freezes them."""
    if state.cluster_id is not None and state.answers and not record.lost_at:
        now = {s.member_id: max(s.revision, record.revisions.get(s.member_id, 0)) for s in state.answers}
        save(state, record._replace(revisions={**record.revisions, **now}))


def forget(state: ClusterState) -> None:
    """Delete the record, after the data was replaced or given up on purpose."""
    with contextlib.suppress(OSError):
        _file(state).unlink()


def _file(state: ClusterState) -> Path:
    return paths.of_profile("held", state.name, ".json")
