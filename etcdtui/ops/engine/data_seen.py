"""The record of the data that a restore or recovery was allowed to give up."""

from dataclasses import dataclass, replace

from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.quorum import quorum_of

LOCK_REVISIONS = 2
"""The revisions that the change lock causes: an old one expires, and a new one is taken."""


@dataclass(frozen=True, slots=True)
class DataSeen:
    """The old data as the review has read it, and as far as the running plan has seen it grow."""

    time: float
    """The Unix time of the last observation."""
    fingerprints: tuple[str, ...] = ()
    """`DataCopy.fingerprint` of each copy that the review has read."""
    logs: tuple[int, ...] = ()
    """`LogStart.founded` of these copies."""
    unread: tuple[str, ...] = ()
    """`Node.host` of the nodes whose data the review could not read."""
    revision: int = 0
    raft_term: int = 0
    raft_index: int | None = 0
    """The commit index of the members that responded. Earlier releases did not record it."""
    has_quorum: bool = False
    """Whether the cluster could still accept writes."""
    rate: float = 0.0
    """The highest number of revisions per second between two steps."""
    is_stopped: bool = False
    """Whether the plan has stopped all serving members in one step, so that no poll saw their last writes."""

    def with_poll(self, state: ClusterState) -> DataSeen:
        """Return the record with the position of the members that respond."""
        answers = [status for status in state.answers if state.is_ours(status) and status.raft_term]
        if not answers:
            return self
        return replace(
            self,
            time=state.wall_time,
            revision=max(self.revision, *(status.revision for status in answers)),
            raft_term=max(self.raft_term, *(status.raft_term for status in answers)),
            raft_index=max(self.raft_index or 0, *(status.raft_index for status in answers)),
            has_quorum=state.leader_id is not None and len(answers) >= quorum_of(len(state.voters)),
        )

    def during_plan(self, state: ClusterState, *, has_locked: bool, has_stopped: bool) -> DataSeen:
        """Like `with_poll`, given whether the plan has just taken its lock or stopped a member."""
        later = self.with_poll(state)
        if later is self:
            return replace(self, is_stopped=self.is_stopped or (has_stopped and self.has_quorum))

        writes = later.revision - self.revision - (LOCK_REVISIONS if has_locked else 0)
        seconds = max(later.time - self.time, 1.0)
        return replace(later, rate=max(self.rate, writes / seconds))
