"""The observed availability of a cluster and of each member. `etcdtui.model.verdict` builds on it."""

from collections.abc import Callable, Sequence
from enum import Enum, auto

from etcdtui.model.cluster import ClusterState, EndpointRow, Route, RunState, State
from etcdtui.model.state.quorum import (
    is_healthy_voter,
    is_responding,
    quorum_of,
    quorum_status,
    runs,
)

WAITS_FOR_PEERS = "waits for its peers"


class Service(Enum):
    """Whether a cluster has the quorum that it needs to serve its clients."""

    SERVING = auto()
    PENDING = auto()
    """The deciding results have not arrived yet."""
    UNKNOWN = auto()
    """Members respond, but too few of them, or they deny the requests that would decide it."""
    NO_ACCESS = auto()
    """No voter could be asked, for example because a login or a certificate is refused."""
    NO_ANSWER = auto()
    """No voter answers. Those that are out of reach may still have a quorum."""
    NO_LEADER = auto()
    """The voters that respond have no leader. Those that are out of reach may still have a quorum."""
    NO_QUORUM = auto()

    @property
    def is_outage(self) -> bool:
        """Whether a client that connects from here fails too."""
        return self in (Service.NO_ANSWER, Service.NO_LEADER, Service.NO_QUORUM)

    @property
    def is_critical(self) -> bool:
        return self.is_outage or self is Service.NO_ACCESS


class Absence(Enum):
    """The reason that a member does not serve."""

    LEADERLESS = auto()
    """It responds, but does not follow the leader of a quorum."""
    WAITING = auto()
    """It runs, but cannot respond yet: a restarted etcd first needs a leader."""
    STOPPED = auto()
    FROZEN = auto()
    BLOCKED = auto()
    """It has its data, and a finding says why it cannot run."""
    NO_DATA = auto()
    NEVER_STARTED = auto()
    UNREACHABLE = auto()
    """Its machine is off, or cut off from here."""
    SILENT = auto()
    """It does not respond, and the reason is unknown."""
    UNREAD = auto()
    """It could not be asked, or its answer is still to come."""


def presumed_voters(state: ClusterState) -> Sequence[EndpointRow]:
    """Return the voters. Without a member list, all nodes count, or else all endpoints."""
    if state.members_known:
        return state.voters

    with_node = [row for row in state.rows if row.node]
    return with_node or state.rows


def is_unreachable(row: EndpointRow) -> bool:
    """Return whether neither a row's machine nor its member responds."""
    return row.node is not None and row.node.unreachable and not row.reading.answered


def is_spare(state: ClusterState, row: EndpointRow) -> bool:
    """Return whether a row's node certainly has no member. A silent member without a node may be its own."""
    if not state.members_known or row.node is None or row.member is not None:
        return False
    return all(other.node or other.reading.answered for other in state.rows if other.member)


def service_of(state: ClusterState) -> Service:
    quorum = quorum_status(state)
    if quorum.confirmed or (quorum.known and quorum.has_quorum):
        return Service.SERVING
    if _is_quorum_lost(state):
        return Service.NO_QUORUM

    has_polled = state.rows or state.provider_error or state.seq
    if state.pending or not has_polled:
        return Service.PENDING

    answers = [status for status in state.answers if not status.is_learner]
    if not answers:
        return _service_without_answers(state)

    if state.behind_proxy and not state.timed_out:
        # With a quorum, the linearizable read through the proxy would have confirmed it.
        return Service.NO_QUORUM

    knows_leader = any(status.leader for status in answers)
    return Service.UNKNOWN if knows_leader else Service.NO_LEADER


def _is_quorum_lost(state: ClusterState) -> bool:
    """Return whether a cluster that is not seen to have a quorum certainly has none."""
    quorum = quorum_status(state)
    if quorum.known:
        return not quorum.is_uncertain
    return not state.answers and _costs_quorum(state, _cannot_answer) and not has_unseen_quorum(state)


def unseen_members(state: ClusterState) -> tuple[str, ...]:
    """Return the addresses of the voters that the nodes' files name, and that have no node."""
    return max((node.unseen_members or () for node in state.nodes), key=len, default=())


def has_unseen_quorum(state: ClusterState) -> bool:
    """Return whether members without a node could form a quorum, for all that is known without their list."""
    if state.members_known:
        return False
    if any(node.unseen_members is None for node in state.nodes):
        return True
    if not (unseen := len(unseen_members(state))):
        return False

    voters = presumed_voters(state)
    return unseen + sum(not _cannot_answer(row) for row in voters) >= quorum_of(unseen + len(voters))


def _service_without_answers(state: ClusterState) -> Service:
    voters = presumed_voters(state)
    if any(_is_denied_or_slow(row) for row in voters):
        return Service.UNKNOWN

    if all(map(_cannot_answer, state.rows)) and has_unseen_quorum(state):
        return Service.NO_ACCESS

    asked = [row for row in voters if row.endpoint or is_unreachable(row)]
    if asked and all(row.state is State.DOWN or is_unreachable(row) for row in asked):
        return Service.NO_ANSWER

    if any(row.is_pending for row in voters) and not state.timed_out:
        return Service.PENDING
    return Service.NO_ACCESS


def is_out_of_sight(state: ClusterState) -> bool:
    """Return whether a break of our own link would explain why no member responds."""
    if state.answers or any(_is_denied_or_slow(row) for row in state.rows):
        return False
    return not _costs_quorum(state, _is_seen_down)


def _costs_quorum(state: ClusterState, is_away: Callable[[EndpointRow], bool]) -> bool:
    voters = presumed_voters(state)
    remaining = [row for row in voters if not is_away(row)]
    return len(remaining) < quorum_of(len(voters))


def _is_denied_or_slow(row: EndpointRow) -> bool:
    """Such a member runs, although it has returned no status."""
    return row.state is State.NOT_PERMITTED or row.reading.is_slow


def _is_seen_down(row: EndpointRow) -> bool:
    return row.reading.was_refused or _cannot_answer(row)


def _cannot_answer(row: EndpointRow) -> bool:
    return row.node is not None and row.node.run_state.cannot_answer


def waits_for_peers(state: ClusterState, row: EndpointRow) -> bool:
    """Return whether a running member is silent while too few others are seen to run for an election."""
    if row.state is not State.DOWN or not runs(row):
        return False
    return _costs_quorum(state, lambda voter: _cannot_answer(voter) or is_unreachable(voter))


def reason_of(state: ClusterState, row: EndpointRow) -> str:
    """Return the cause of a row's silence. The error of a waiting member only misleads. Untrusted text."""
    return WAITS_FOR_PEERS if waits_for_peers(state, row) else row.reading.reason


def absence_of(state: ClusterState, row: EndpointRow) -> Absence | None:
    """Return a row's absence. None if it serves, or if it is not expected to respond from here."""
    if is_responding(row):
        is_leaderless = row.is_voter and not is_healthy_voter(state, row)
        return Absence.LEADERLESS if is_leaderless else None

    if row.reading.route is Route.HIDDEN or row.reading.answered:
        return None

    return _absence_from_node(state, row) or _absence_from_poll(state, row)


def _absence_from_node(state: ClusterState, row: EndpointRow) -> Absence | None:
    if row.node is None:
        return None
    if is_unreachable(row):
        return Absence.UNREACHABLE

    if row.node.run_state.has_ended:
        is_emptied = row.node.name in (state.emptied_nodes or ())
        return Absence.NO_DATA if is_emptied else Absence.STOPPED

    if row.node.run_state is RunState.FROZEN:
        return Absence.FROZEN
    return None


def _absence_from_poll(state: ClusterState, row: EndpointRow) -> Absence:
    if row.member is not None and not row.member.started and row.node is None:
        return Absence.NEVER_STARTED
    if waits_for_peers(state, row):
        return Absence.WAITING
    if row.state is State.DOWN:
        return Absence.SILENT
    return Absence.UNREAD
