"""Compares a copy with the data that the operator has agreed to give up in a restore or recovery."""

import math
from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import datetime

from etcdtui.model.cluster import EndpointStatus
from etcdtui.model.copies import OwnWrites
from etcdtui.model.state.quorum import quorum_of
from etcdtui.model.unknown import Unknown, split
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.nodes import StopAll, StopNode
from etcdtui.ops.arguments.recovery import ArchiveData
from etcdtui.ops.engine.data_seen import LOCK_REVISIONS, DataSeen
from etcdtui.ops.engine.plan import Plan, Step, all_args
from etcdtui.ops.engine.records.store import StepStatus
from etcdtui.ops.engine.resume import InterruptedPlan
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.providers.base import STOP_TIMEOUT
from etcdtui.providers.offline.raft_log import LogEntry, sender_of, sender_start
from etcdtui.providers.offline.recent_writes import DataCopy


def old_data_steps(steps: Iterable[Step]) -> list[ArchiveData]:
    """Return the steps that archive the data of the cluster that a rebuild replaces."""
    return [archive for archive in all_args(steps, ArchiveData) if not archive.makes_way_for]


def with_data_seen(plan: Plan, reader: CopyReader) -> Plan:
    """Record the data that a rebuild gives up."""
    if plan.undoes or not old_data_steps(plan.steps):
        return plan

    state = reader.state
    names = [archive.node for archive in old_data_steps(plan.steps)]
    if reader.provider.inspector.needs_helper_pod:
        # A pod that runs would need a second pod, and its status is enough.
        responding = {row.node.name for row, _ in state.answering if row.node}
        names = [name for name in names if name not in responding]
    copies, unread = split(reader.read(names))
    held = [copy for copy in copies.values() if not copy.data.empty]

    seen = DataSeen(
        state.wall_time,
        fingerprints=tuple(copy.fingerprint for copy in held),
        logs=tuple(copy.data.start.founded for copy in held),
        unread=tuple(node.host for node in state.nodes if node.name in unread),
        revision=max((copy.data.revision for copy in held), default=0),
    )
    return replace(plan, data_seen=seen.with_poll(state))


@dataclass(frozen=True, slots=True)
class ReviewedData:
    """The writes whose loss a plan's review has named."""

    seen: DataSeen
    clusters: tuple[int, ...]
    margin: float = 0
    """The number of further entries that the members may have committed while the plan stopped them."""

    @classmethod
    def of(cls, interrupted: InterruptedPlan) -> ReviewedData:
        plan = interrupted.entry.plan
        seen = plan.data_seen or _from_earlier_release(interrupted)
        begun = [step for step, mark in interrupted.open if mark is not StepStatus.PENDING]
        if seen.is_stopped:
            return cls(seen, plan.clusters, math.inf)
        if seen.has_quorum and any(step.has(Trait.STOPS) for step in begun) and _ends_quorum(interrupted):
            return cls(seen, plan.clusters, seen.rate * STOP_TIMEOUT)
        return cls(seen, plan.clusters)

    def has_log_of(self, copy: DataCopy) -> bool:
        """Return whether a copy is from the reviewed cluster, and not from a new one with the same ID."""
        founded = copy.data.start.founded
        if founded and founded in self.seen.logs:
            return True
        if self.clusters and copy.data.cluster_id not in self.clusters:
            return False

        # Without the start of both logs, only the node's clock can tell.
        is_earlier = copy.has_started_before(copy.data.start.founder, founded, self.seen.time)
        return not founded or (not any(self.seen.logs) and is_earlier)

    def later_writes(self, copy: DataCopy) -> OwnWrites | None:
        """Return the writes of a copy that the review has not covered."""
        if copy.is_blank or (copy.fingerprint and copy.fingerprint in self.seen.fingerprints):
            return None

        if not self.has_log_of(copy):
            if not copy.is_whole_log:
                return OwnWrites()
            if copy.logged:
                return OwnWrites(len(copy.logged))
            return self._beyond(copy.stored_revision, 0)

        later = 0
        for write in copy.logged:
            if self._covers(copy, write):
                break
            later += 1
        if later:
            is_exact = later < len(copy.logged) or copy.is_whole_log
            return OwnWrites(later if is_exact else None)
        if copy.logged and self.seen.raft_index is not None:
            return None

        # The raft indexes cannot be compared, so the revisions decide.
        applied = copy.data.raft_index - copy.data.replayed
        unapplied = sum(write.raft_index > applied for write in copy.logged)
        revision = copy.data.revision + unapplied if unapplied else copy.stored_revision
        return self._beyond(revision, self.margin)

    def later_revisions(self, status: EndpointStatus) -> OwnWrites | Unknown | None:
        """Like `later_writes`, for a member that responds but whose files cannot be read."""
        if status.cluster_id not in self.clusters or status.raft_index < (self.seen.raft_index or 0):
            return Unknown("it runs another cluster now")
        return self._beyond(status.revision, LOCK_REVISIONS)

    def _beyond(self, revision: int, margin: float) -> OwnWrites | None:
        """The difference is no count, because it may include etcdtui's lock and a revision bump."""
        return OwnWrites() if revision - self.seen.revision > margin else None

    def _covers(self, copy: DataCopy, write: LogEntry) -> bool:
        seen = self.seen
        if str(write.request) in seen.fingerprints:
            return True

        founded = copy.data.start.founded
        is_proven_log = bool(founded) and founded in seen.logs
        is_earlier = copy.has_started_before(sender_of(write.request), sender_start(write.request), seen.time)
        if not is_proven_log and not is_earlier:
            return False

        # Pods stop at the same time, and their leader hands over to a pod that is a little slower.
        is_handover = self.margin and is_earlier
        if write.raft_term > seen.raft_term and not is_handover:
            return False
        if seen.raft_index is None or write.raft_index <= seen.raft_index + self.margin:
            return True

        # A leader still logs requests for a moment after it has lost its quorum.
        return not seen.has_quorum and write.raft_index > copy.data.committed


def _ends_quorum(interrupted: InterruptedPlan) -> bool:
    """Return whether the stops that the plan has begun leave too few members for a quorum."""
    steps = (*interrupted.entry.before, *interrupted.entry.plan.steps)
    nodes = {archive.node for archive in old_data_steps(steps)}
    waiting = [step for step, mark in interrupted.open if mark is StepStatus.PENDING]
    if any(isinstance(step.args, StopAll) for step in waiting):
        return False
    return len(all_args(waiting, StopNode)) < quorum_of(len(nodes))


def _from_earlier_release(interrupted: InterruptedPlan) -> DataSeen:
    """Return the record of a plan that has stored at most the term and the revision at its start."""
    entry = interrupted.entry
    raft_term, revision = entry.began_at or (0, 0)
    try:
        started = datetime.fromisoformat(entry.saved).timestamp()
    except ValueError:
        started = 0.0
    is_stopped = _ends_quorum(interrupted)
    return DataSeen(started, revision=revision, raft_term=raft_term, raft_index=None, is_stopped=is_stopped)
