"""Decides which of several members has the newest raft log."""

from collections.abc import Sequence
from typing import NamedTuple


class LogPosition(NamedTuple):
    """The end of a member's raft log. Unknown numbers are 0."""

    cluster_id: int
    member_id: int
    term: int
    last: int
    """The index of the last entry."""
    committed: int
    removed: frozenset[int]
    """The IDs of former members."""

    def rank(self, everyone: Sequence[LogPosition]) -> tuple[int, ...]:
        """Return a sort key. Within one history, it is raft's rule: the last term, then the last index."""
        # A quorum recovery keeps the cluster ID, but starts a new log and removes the other members.
        members = [one for one in everyone if not any(one.member_id in other.removed for other in everyone)]
        # A database of etcd 3.4 has no term. Its entries are committed, so no shorter log can be newer.
        term = self.term or max((other.term for other in members if other.last <= self.last), default=0)
        # A member that started again on an empty disk can have a later term without the committed entries.
        was_emptied = any(self.last < other.committed and term > other.term > 0 for other in members)
        return self in members, not was_emptied, term, self.last

    def may_precede(self, other: LogPosition) -> bool:
        """Return whether the committed entries of this log can be the beginning of another log."""
        is_member = bool(self.member_id) and self.member_id not in other.removed
        return is_member and self.term <= other.term and self.committed <= other.last
