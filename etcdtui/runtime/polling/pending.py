"""Lists the results that a cluster state is still waiting for. A failed attempt counts as finished."""

import math
from dataclasses import replace

from etcdtui.model.cluster import ClusterState, Route, State
from etcdtui.model.state.quorum import quorum_status, voters_agree
from etcdtui.model.text import sanitize
from etcdtui.providers.parts.reading import NodeSearch
from etcdtui.runtime.polling.cross_checks import needs_comparison, quorum_in_doubt
from etcdtui.runtime.polling.readings import before_3_4, lacks_member_list, outnumbered_clusters
from etcdtui.runtime.polling.state import NEVER, Observed, Pending, PollerState, PollTopic, Source

DISCOVERY_TIMEOUT = 30.0
"""Seconds after which etcdtui stops waiting. A login and a probe of a host can both time out before that."""
ELECTION_TIMEOUT = 5.0
"""Seconds without a leader that count as a normal election, which may need a second round."""
FOLLOW_TIMEOUT = 3.0
"""Seconds in which the remaining voters normally learn about a new leader."""


def mark_pending(poller: PollerState, state: ClusterState, not_before: float) -> tuple[Pending, ClusterState]:
    """Return the unfinished work, and the cluster state with its `pending` and `timed_out`."""
    work = _unfinished(state, poller, not_before)
    known = poller.known
    now = state.taken_at
    discovery_since = min(poller.pending.discovery_since, now) if work else math.inf
    if known.search is NodeSearch.ASKING:
        discovery_since = now
    election_since = math.inf if voters_agree(state) else min(poller.pending.election_since, now)
    limit = FOLLOW_TIMEOUT if quorum_status(state).has_quorum else ELECTION_TIMEOUT
    is_electing = 0 <= now - election_since < limit
    if now - discovery_since >= state.scaled(DISCOVERY_TIMEOUT):
        state = replace(state, timed_out=tuple(work), nodes_timed_out=_are_nodes_late(state, known))
    elif work or is_electing:
        state = replace(state, pending=(*work, *(["the leader election"] if is_electing else [])))
    sources = (*work.values(), *(known.readings if is_electing else ()))
    return Pending(sources, discovery_since, election_since), state


def _are_nodes_late(state: ClusterState, known: Observed) -> bool:
    """The poller reports an overdue list of nodes as an error that the provider has not raised."""
    return bool(state.provider_error) and not known.provider_error


def _may_lack_nodes(known: Observed) -> bool:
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


def _unfinished(state: ClusterState, poller: PollerState, not_before: float) -> dict[str, Source]:
    """Return the missing results in the order of discovery, each with its source."""
    known = poller.known
    work = dict[str, Source]()
    began = {source: reads.started_at for source, reads in poller.reads.items()}
    if PollTopic.NODES in began and (_are_nodes_late(state, known) or _may_lack_nodes(known)):
        work["the list of nodes"] = PollTopic.NODES
    is_due = known.search is NodeSearch.IF_SILENT and lacks_member_list(known)
    if is_due or known.search in (NodeSearch.RUNNING, NodeSearch.ASKING):
        work["the search for stopped members"] = PollTopic.NODES
    if not state.provider_error:
        work |= {
            f"the probe of {sanitize(node.name)}": PollTopic.NODES for node in state.nodes if node.pending
        }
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
    is_doubtful = began.get(PollTopic.MEMBERS, 0) < last_joined and outnumbered_clusters(
        known.readings.values()
    )
    if can_ask and (is_unread or is_doubtful or known.members_pending):
        work["the member list"] = PollTopic.MEMBERS
    # Without a quorum, listing the alarms would only time out.
    are_alarms_unread = began.get(PollTopic.ALARMS) == NEVER and before_3_4(known.readings.values())
    if are_alarms_unread and quorum_status(state).has_quorum:
        work["the alarms"] = PollTopic.ALARMS
    if known.cross.quorum_read_at < max(last_joined, not_before) and quorum_in_doubt(known):
        work["a linearizable read"] = PollTopic.CROSS_CHECKS
    if began.get(PollTopic.CROSS_CHECKS, 0) < last_joined and needs_comparison(known):
        work["the comparison of the members"] = PollTopic.CROSS_CHECKS
    return work
