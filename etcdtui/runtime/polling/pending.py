"""Lists the results that a cluster state is still waiting for. A failed attempt counts as finished."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace

from etcdtui.model.cluster import ClusterState, Route, State
from etcdtui.model.state.quorum import quorum_status, voters_agree
from etcdtui.model.text import sanitize
from etcdtui.runtime.polling.cross_checks import needs_comparison, quorum_in_doubt
from etcdtui.runtime.polling.readings import PollerState, outnumbered_clusters

DISCOVERY_TIMEOUT = 30.0
"""Seconds after which etcdtui stops waiting. A login and a probe of a host can both time out before that."""
ELECTION_TIMEOUT = 5.0
"""Seconds without a leader that count as a normal election, which may need a second round."""
FOLLOW_TIMEOUT = 3.0
"""Seconds in which the remaining voters normally learn about a new leader."""


class Pending:
    """Tracks the unfinished work of a poller, and limits the wait for it. Guarded by the poller's lock."""

    def __init__(self) -> None:
        self.workers: Collection[str] = ()
        """The workers that have to poll again before the last state can settle."""
        self._since: dict[str, float] = {}

    def mark(self, state: ClusterState, known: PollerState, began: Mapping[str, float]) -> ClusterState:
        """Return the state with its `pending` and `timed_out`.

        Args:
            began: by worker, the start time of its last completed poll.
        """
        work = _unfinished(state, known, began)
        limit = FOLLOW_TIMEOUT if quorum_status(state).has_quorum else ELECTION_TIMEOUT
        is_electing = self._is_recent("election", not voters_agree(state), state.taken_at, limit)
        in_time = self._is_recent("discovery", bool(work), state.taken_at, state.scaled(DISCOVERY_TIMEOUT))
        self.workers = [*work.values(), *(known.readings if is_electing else ())]
        if work and not in_time:
            return replace(state, timed_out=tuple(work), nodes_timed_out=_are_nodes_late(state, known))
        pending = (*work, *(["the leader election"] if is_electing else []))
        return replace(state, pending=pending) if pending else state

    def _is_recent(self, condition: str, holds: bool, now: float, seconds: float) -> bool:
        """Return whether a condition holds, and began less than `seconds` ago."""
        if not holds:
            self._since.pop(condition, None)
        return holds and now - self._since.setdefault(condition, now) < seconds


def _are_nodes_late(state: ClusterState, known: PollerState) -> bool:
    """The poller reports an overdue list of nodes as an error that the provider has not raised."""
    return bool(state.provider_error) and not known.provider_error


def _may_lack_nodes(known: PollerState) -> bool:
    """Return whether the nodes must be listed again for the current members.

    The first member list needs no second probe of the hosts if each member's node is already known.
    """
    if known.listed_for == ():
        peer_urls = {url for node in known.nodes for url in node.peer_urls}
        # Without the members, a provider can take the volume of a removed member for a stopped node.
        has_extra = 0 < len(known.members) < len(known.nodes) and any(
            n.run_state.has_ended for n in known.nodes
        )
        return has_extra or any(peer_urls.isdisjoint(member.peer_urls) for member in known.members)
    return known.listed_for != known.members


def _unfinished(state: ClusterState, known: PollerState, began: Mapping[str, float]) -> dict[str, str]:
    """Return the missing results in the order of discovery, each with the worker that produces it."""
    work = {}
    if "nodes" in began and (_are_nodes_late(state, known) or _may_lack_nodes(known)):
        work["the list of nodes"] = "nodes"
    if not state.provider_error:
        work |= {f"the probe of {sanitize(node.name)}": "nodes" for node in state.nodes if node.pending}
    for row in state.rows:
        # A poll before the node's first probe may have used the wrong route or no TLS files.
        probed_at = known.probed_at.get(row.node.name, 0) if row.node else 0
        was_early = not row.reading.answered and began.get(row.endpoint, probed_at) < probed_at
        if row.is_pending or was_early:
            work[f"the status of {sanitize(row.name)}"] = row.endpoint
    for url, reading in known.readings.items():
        if url not in work.values() and (reading.pending or reading.read_at is None):
            work[f"the status of {sanitize(url)}"] = url
    direct = [row.reading for row in state.rows if row.reading.route is Route.DIRECT]
    can_ask = any(reading.answered or reading.state is State.NOT_PERMITTED for reading in direct)
    is_unread = known.members_unasked or not (state.members_known or state.members_error)
    last_joined = max((reading.answering_since or 0 for reading in known.readings.values()), default=0)
    # The first endpoint that answered may belong to another cluster than the majority.
    is_doubtful = began.get("members", 0) < last_joined and outnumbered_clusters(known.readings.values())
    if can_ask and (is_unread or is_doubtful or known.members_pending):
        work["the member list"] = "members"
    if known.cross.quorum_read_at < last_joined and quorum_in_doubt(known):
        work["a linearizable read"] = "cross"
    if began.get("cross", 0) < last_joined and needs_comparison(known):
        work["the comparison of the members"] = "cross"
    return work
