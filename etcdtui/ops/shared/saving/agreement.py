"""Finds out whether a member's data is the cluster's, by comparing HashKV with other voters."""

import time
from collections.abc import Callable, Sequence
from functools import partial
from typing import NamedTuple

from etcdtui.errors import EtcdError, EtcdtuiError
from etcdtui.etcd.api import EtcdReader
from etcdtui.etcd.errors import is_compacted
from etcdtui.model.cluster import ClusterState, EndpointRow, State
from etcdtui.model.state.quorum import is_healthy_voter
from etcdtui.model.state.space import largest_database, time_for
from etcdtui.model.text import name_list, sanitize
from etcdtui.ops.shared.backups.save_snapshot import Trust, known_fault, status_of
from etcdtui.tasks import parallel

Reader = Callable[[str], EtcdReader]
Groups = list[list[EndpointRow]]
"""The members that have been hashed, grouped by their data. The largest group comes first."""

_HASH_TIMEOUT = 30.0
_ROUNDS = 6
_ROUND_PAUSE = 0.1


class Verdict(NamedTuple):
    row: EndpointRow
    """The member to save."""
    trust: Trust


def judge(reader: Reader, state: ClusterState, row: EndpointRow, *, may_switch: bool) -> Verdict:
    """Compare a member with one other voter, and only if that does not confirm it, with all of them.

    Args:
        may_switch: whether to choose a member of the majority in place of one that differs.
    """
    others = _witnesses(state, row)
    fault = known_fault(state, row)
    has_alarm = any(alarm.kind == "CORRUPT" for alarm in state.alarms or ())
    if fault:
        return Verdict(row, Trust(suspicion=fault))

    groups: Groups = []
    if others and not has_alarm:
        groups = _group(reader, state, [row, others[0]])
    is_confirmed = len(groups) == 1 and len(groups[0]) == 2
    if not is_confirmed and len(others) > (0 if has_alarm else 1):
        everyone = _group(reader, state, [row, *others])
        groups = max(everyone, groups, key=lambda found: sum(map(len, found)))

    largest = groups[0] if groups else []
    if len(groups) > 1:
        is_majority = 2 * len(largest) > sum(map(len, groups))
        sound = [member for member in largest if not known_fault(state, member)]
        if not is_majority or not sound or not (may_switch or row in largest):
            listed = " from ".join(name_list(member.name for member in group) for group in groups[:2])
            return Verdict(row, Trust(suspicion=sanitize(f"the members' data differs: that of {listed}")))
        row = row if row in largest else sound[0]

    confirmed_by = tuple(member.name for member in largest if member is not row) if row in largest else ()
    if has_alarm and not confirmed_by:
        text = f"a CORRUPT alarm is active, and no other voter confirms the data of {sanitize(row.name)}"
        return Verdict(row, Trust(suspicion=text))
    return Verdict(row, Trust(confirmed_by))


def _witnesses(state: ClusterState, row: EndpointRow) -> list[EndpointRow]:
    """Return the voters to compare with, followers first. One that is cut off may lag too far."""
    others = [other for other in state.voters if other.reading.answered and other.member_id != row.member_id]
    if is_healthy_voter(state, row):
        others = [other for other in others if is_healthy_voter(state, other)]

    behind = {gap.behind for gap in state.revision_gaps}
    others = [other for other in others if other.member_id not in behind]
    return sorted(others, key=lambda other: (other.activity is not None, other.state is State.LEADER))


def _group(reader: Reader, state: ClusterState, rows: Sequence[EndpointRow]) -> Groups:
    """Hash these members up to one revision. Those that cannot be hashed are left out."""
    timeout = state.scaled(_HASH_TIMEOUT) + time_for(largest_database(state))
    revision = min(status_of(row).revision for row in rows)

    previous: Groups = []
    for attempt in range(_ROUNDS):
        # For the revision of a compaction, etcd returns an error or a cached hash. 0 hashes everything again.
        wanted = 0 if attempt % 2 else revision
        hashes = parallel("hash", partial(_hash, reader, wanted, timeout), rows)
        answers = [(row, answer) for row, answer in zip(rows, hashes, strict=True) if answer is not None]
        if len(answers) < 2:
            return previous

        rows = [row for row, _ in answers]
        scopes = {(answer.revision, answer.compacted) for _, answer in answers}
        if len(scopes) == 1 and all(answer.value is not None for _, answer in answers):
            values = dict.fromkeys(answer.value for _, answer in answers)
            groups = [[row for row, answer in answers if answer.value == value] for value in values]
            groups.sort(key=len, reverse=True)
            # A running compaction can distort a hash, so a difference must be seen twice.
            if len(groups) == 1 or groups == previous:
                return groups
            previous = groups
        elif not wanted:
            revision = min(answer.revision for _, answer in answers)
        time.sleep(_ROUND_PAUSE * attempt)
    return previous


class _Hash(NamedTuple):
    value: int | None
    """None if the revision has been compacted."""
    revision: int
    compacted: int = 0


def _hash(reader: Reader, revision: int, timeout: float, row: EndpointRow) -> _Hash | None:
    try:
        answer = reader(row.endpoint).hash_kv(timeout, revision=revision)
    except EtcdtuiError as error:
        return _Hash(None, revision) if isinstance(error, EtcdError) and is_compacted(error) else None
    return _Hash(answer.hash, revision or answer.revision, answer.compact_revision)
