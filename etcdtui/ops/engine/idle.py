"""Keeps a member that starts in an idle cluster from waiting forever.

A member serves clients once it has applied its own announcement. If that entry arrives inside the leader's
snapshot, the member announces itself again. But etcd updates its applied index only with the next entry, and
refuses every proposal ("too many requests") while that index is 5000 entries behind.
"""

import time

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import ClusterState
from etcdtui.ops.engine.executors import Context

IDLE_LIMIT = 5.0
"""Seconds without a new raft entry. etcd repeats its announcement after about seven."""


class IdleBreaker:
    """Adds a raft entry that changes nothing, if a running member is silent and the cluster is idle."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._index = 0
        self._since = time.monotonic()

    def observe(self, state: ClusterState) -> None:
        leader = state.leader_row
        now = time.monotonic()
        if leader is None or (status := leader.reading.answer) is None:
            return
        is_awaited = any(
            row.member and row.node and row.node.run_state.has_process and not row.reading.answered
            for row in state.rows
        )
        if status.raft_index != self._index or not is_awaited:
            self._index = status.raft_index
            self._since = now
        elif now - self._since >= IDLE_LIMIT:
            self._since = now
            # Listing the alarms goes through raft, also with a full database.
            with suppress(EtcdtuiError):
                self._context.reader(leader.endpoint).alarms(state.timeout)
