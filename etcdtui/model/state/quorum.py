"""Quorum arithmetic: how many voters are healthy, how many more may fail, and the effect of a failure."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, field
from functools import lru_cache

from etcdtui.model.cluster import ClusterState, EndpointRow, Route, State
from etcdtui.model.state.advertised import advertises_loopback
from etcdtui.model.text import sanitize


def quorum_of(voters: int) -> int:
    """Return the number of voters that must agree: ``n // 2 + 1``; 0 without voters."""
    return voters // 2 + 1 if voters > 0 else 0


@dataclass(frozen=True, slots=True)
class QuorumStatus:
    """The quorum arithmetic of one cluster state."""

    voters: int
    healthy: int
    known: bool = True
    """False when the member list was never read, so that `voters` may be too few."""
    unknown: int = field(default=0, compare=False)
    """The number of voters in an unknown state, because of a missing route or permission."""
    confirmed: bool = False
    """Whether a linearizable read proves a quorum although too few healthy voters can be reached."""
    responding: int = field(default=0, compare=False)
    """Voters that respond, whether or not they have a leader."""

    @property
    def quorum(self) -> int:
        """The number of healthy voters that the cluster needs."""
        return quorum_of(self.voters)

    @property
    def has_quorum(self) -> bool:
        return self.confirmed or (self.voters > 0 and self.healthy >= self.quorum)

    @property
    def is_uncertain(self) -> bool:
        """Whether there may be a quorum although too few voters are reachable."""
        return not self.has_quorum and self.unknown > 0 and self.healthy + self.unknown >= self.quorum

    @property
    def failure_tolerance(self) -> int:
        """The number of additional voters that can fail without losing quorum; never negative."""
        return max(0, self.healthy - self.quorum)

    def count_text(self) -> str:
        """Return the number of healthy voters. Without a leader, return the number that respond."""
        if self.healthy or not self.responding or self.confirmed:
            return f"{self.healthy} of {self.voters} voters healthy"
        return f"{self.responding} of {self.voters} voters responding, no leader"

    def sentence(self) -> str:
        if self.confirmed:
            reachable = (
                f"{self.healthy} of {self.voters} voters reachable" if self.known else "voters unknown"
            )
            return f"quorum confirmed by a linearizable read, {reachable}"
        if self.voters == 0 or not self.known:
            return "voters unknown"

        text = f"{self.count_text()}, quorum {self.quorum}"
        if self.is_uncertain:
            return f"{text}, status of {self.unknown} unknown"
        if not self.has_quorum:
            return f"{self._shortfall()}: quorum lost"
        return f"{text}, failure tolerance {self.failure_tolerance}"

    def _shortfall(self) -> str:
        if self.healthy or not self.responding:
            return f"{self.healthy} of {self.voters} voters healthy, {self.quorum} needed"
        if self.responding < self.quorum:
            return f"{self.responding} of {self.voters} voters responding, {self.quorum} needed"
        return f"{self.responding} of {self.voters} voters responding, but no leader"


def is_healthy_voter(state: ClusterState, row: EndpointRow) -> bool:
    """Return whether a row is a responding voter that reports the cluster's current leader and term.

    A partitioned member still responds, but reports no leader or an older term. A response from another
    member, for example behind a shared URL, is ignored.
    """
    status = row.reading.status
    if not row.is_voter or status is None or not is_responding(row):
        return False
    claimed = (status.raft_term, status.leader)
    return claimed == state.leadership and state.is_ours(status)


def is_stopping(row: EndpointRow) -> bool:
    return row.node is not None and row.node.is_stopping


def is_staying_voter(state: ClusterState, row: EndpointRow) -> bool:
    """Return whether a change may count on a voter: it is healthy, and is not stopping."""
    return is_healthy_voter(state, row) and not is_stopping(row)


def describe_stopping(state: ClusterState, apart: Collection[str] = ()) -> str:
    """Return a suffix that names the healthy voters that do not count. `apart` has keys of rows."""
    rows = (row for row in state.voters if row.key not in apart and is_healthy_voter(state, row))
    return "".join(f"; {sanitize(row.name)} is stopping" for row in rows if is_stopping(row))


def is_responding(row: EndpointRow) -> bool:
    """Return whether the row's own member responded, and not another member behind its URL."""
    status = row.reading.answer
    return status is not None and status.member_id == row.member_id


def may_return(row: EndpointRow) -> bool:
    """Return whether a member may vote again. Being out of reach does not prove that it is lost."""
    return row.node is not None or row.member is None or row.member.started


def runs(row: EndpointRow) -> bool:
    """Return whether a row's member responds or its process is running."""
    return is_responding(row) or (row.node is not None and row.node.run_state.may_serve)


def unhealthy_reason(state: ClusterState, row: EndpointRow) -> str:
    """Return the reason that a voter is unhealthy, such as ``is down``, or "" if it is healthy."""
    status = row.reading.status
    if is_healthy_voter(state, row):
        return ""
    if not row.reading.answered or status is None:
        return f"is {row.state}"
    if not is_responding(row):
        return f"is not reachable: member {status.member_id:x} responds at its URL"
    if not state.is_ours(status):
        return f"answers for cluster {status.cluster_id:x}"
    if not status.leader:
        return "knows no leader"
    return f"follows {status.leader:x} in term {status.raft_term}, unlike the others"


def voters_agree(state: ClusterState) -> bool:
    """Return whether the responding voters agree on a leader, or are too few to elect one."""
    answering = [row for row in state.voters if is_responding(row)]
    enough = len(answering) >= quorum_of(len(state.voters))
    return not enough or all(is_healthy_voter(state, row) for row in answering)


def cut_off(state: ClusterState) -> tuple[EndpointRow, ...]:
    """Return the responding voters that do not follow the quorum's leader."""
    if not quorum_status(state).has_quorum:
        return ()
    return tuple(r for r in state.voters if is_responding(r) and not is_healthy_voter(state, r))


def views(state: ClusterState) -> str:
    """Describe the leader that each voter follows, such as ``n1, n2 follow n1; n3 knows no leader``."""
    groups: dict[tuple[int, int], list[str]] = {}
    for row in state.voters:
        if (status := row.reading.answer) is not None and state.is_ours(status):
            groups.setdefault((status.leader and status.raft_term, status.leader), []).append(row.name)
    parts = []
    for (term, leader), names in sorted(groups.items(), reverse=True):
        stale = f" of term {term}" if leader and (term, leader) != state.leadership else ""
        verb, whom = ("follow", f"{state.label(leader)}{stale}") if leader else ("know", "no leader")
        parts.append(f"{', '.join(names)} {verb}{'s' if len(names) == 1 else ''} {whom}")
    return "; ".join(parts)


TRANSFER_LAG = 1000
"""Maximum raft entries that a new leader may be behind. With more, the transfer would time out."""


def raft_lag(row: EndpointRow, leader: EndpointRow | None) -> int:
    """Return the number of raft entries that a member is behind the leader; 0 unless both have responded."""
    status = row.reading.status
    leading = leader.reading.status if leader is not None else None
    return max(0, leading.raft_index - status.raft_index) if status is not None and leading is not None else 0


def transferee(state: ClusterState, prefer: Collection[int | None] = ()) -> EndpointRow | None:
    """Return the best healthy voter to become the next leader, or None if there is none.

    Members that lag too far come last. Otherwise the order is: members in `prefer` (IDs), the smallest raft
    lag, the name.
    """
    leader = state.leader_row

    def rank(row: EndpointRow) -> tuple[bool, bool, int, str, str]:
        lag = raft_lag(row, leader)
        return lag > TRANSFER_LAG, row.member_id not in prefer, lag, row.name, row.key

    candidates = (r for r in state.voters if r.member_id != state.leader_id and is_staying_voter(state, r))
    return min(candidates, key=rank, default=None)


@lru_cache(4)
def quorum_status(state: ClusterState) -> QuorumStatus:
    voters = state.voters
    healthy = sum(1 for row in voters if is_healthy_voter(state, row))
    unknown = sum(is_unknown(row) for row in voters)
    known = state.members_known
    responding = sum(map(is_responding, voters))
    return QuorumStatus(len(voters), healthy, known, unknown, state.quorum_confirmed, responding)


def is_unknown(row: EndpointRow) -> bool:
    """Return whether the state of a row's member is unknown: not read yet, or not readable from here."""
    if row.state is State.UNKNOWN:
        # A member without an endpoint has never started, unless its URL leads to another member.
        return bool(row.endpoint) or row.reading.route is Route.HIDDEN or advertises_loopback(row.member)
    return row.state is State.NOT_PERMITTED


def after_losing(state: ClusterState, rows: Iterable[EndpointRow]) -> QuorumStatus:
    """Return the quorum status if these members, and the stopping members, go down but remain voters."""
    lost = {row.key for row in rows}
    voters = state.voters
    healthy = sum(1 for row in voters if row.key not in lost and is_staying_voter(state, row))
    return QuorumStatus(len(voters), healthy, state.members_known)
