"""Finds the changes that are no outage, and that none of our plans has made."""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import name_list, si_bytes
from etcdtui.model.timeline.outages import MAX_ELECTION, Outage, When, was_watched
from etcdtui.model.timeline.past import PRECISION, Stored, Work


class Change(NamedTuple):
    when: When
    text: str
    """Untrusted text."""


def changes(states: Sequence[Stored], works: Sequence[Work], outages: Sequence[Outage]) -> Iterator[Change]:
    yield from _unwatched_starts(states, works)

    serving = [stored for stored in states if quorum_status(stored.state).has_quorum]
    for (old, _), (new, watched_since) in pairwise(serving):
        at = new.wall_time
        earliest = at if watched_since <= old.wall_time else old.wall_time
        when = When(earliest, at)
        meanwhile = [work for work in works if work.began <= at and work.ended + PRECISION >= earliest]

        if text := _replaced_data(old, new):
            if not any(work.rebuilds for work in works if old.wall_time <= work.ended and work.began <= at):
                yield Change(when, text)
        elif not meanwhile:
            yield from (Change(when, text) for text in (*_membership(old, new), *_maintenance(old, new)))
            follows_outage = any(o.start.latest <= at <= o.until + MAX_ELECTION for o in outages)
            if old.leader_id and new.leader_id not in (None, old.leader_id) and not follows_outage:
                yield Change(when, f"{new.label(new.leader_id)} became the leader")


def _replaced_data(old: ClusterState, new: ClusterState) -> str:
    if old.cluster_id and new.cluster_id and old.cluster_id != new.cluster_id:
        return f"the cluster was restored: its ID changed from {old.cluster_id:x} to {new.cluster_id:x}"

    before = min((status.revision for status in old.answers), default=0)
    after = max((status.revision for status in new.answers), default=before)
    # A leader's term never falls, but a member's revision can lag.
    has_new_log = old.leadership and new.leadership and new.leadership[0] < old.leadership[0]
    if has_new_log or before > after == 1:
        return f"the cluster was created anew, restored or emptied: it went from revision {before} to {after}"
    return ""


def _membership(old: ClusterState, new: ClusterState) -> Iterator[str]:
    if not (old.members_known and new.members_known):
        return
    before = {member.id: member for member in old.members}
    after = {member.id: member for member in new.members}
    yield from (f"member {before[key].label} was removed" for key in before if key not in after)
    for key, member in after.items():
        if key not in before:
            yield f"member {member.label} was added"
        elif before[key].is_learner and not member.is_learner:
            yield f"member {member.label} was promoted to voter"


def _maintenance(old: ClusterState, new: ClusterState) -> Iterator[str]:
    before = {status.member_id: status for status in old.answers}
    for row, status in new.answering:
        if (earlier := before.get(status.member_id)) is None:
            continue
        if status.db_size < earlier.db_size:
            sizes = f"from {si_bytes(earlier.db_size)} to {si_bytes(status.db_size)}"
            yield f"the database of {row.name} shrank {sizes}, as after a defragmentation"
        if status.version != earlier.version:
            yield f"{row.name} changed from etcd {earlier.version} to {status.version}"


def _unwatched_starts(states: Sequence[Stored], works: Sequence[Work]) -> Iterator[Change]:
    """A process knows when it started, which may be the only trace of an outage."""
    starts = {
        (measures.started, row.name)
        for state, _ in states
        for row in state.rows
        if (measures := state.measures.get(row.endpoint)) and measures.started and measures.member == row.key
    }

    groups: list[tuple[float, set[str]]] = []
    for at, name in sorted(starts):
        # The start time is only exact to a second or two.
        if was_watched(states, at) or any(work.covers(at) or work.covers(at + PRECISION) for work in works):
            continue
        if not groups or at - groups[-1][0] > PRECISION:
            groups.append((at, set()))
        groups[-1][1].add(name)

    for at, names in groups:
        yield Change(When(at, at), f"etcd started on {name_list(names)} while nobody watched")
