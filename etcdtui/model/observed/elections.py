"""The leaders that members have logged, and the periods in which etcdtui itself has caused restarts."""

from typing import NamedTuple


class LeaderSeen(NamedTuple):
    """A member has learned of a leader. The IDs are hexadecimal, and the time is on the node's clock."""

    at: float
    term: int
    leader: str
    replaced: str = ""
    """Empty unless the line proves an election. A member that starts or reconnects only finds its leader."""


class OwnWork(NamedTuple):
    """A step of etcdtui that can start a member or cause an election. Times are Unix seconds."""

    began: float
    ended: float
    members: frozenset[str]
    """`EndpointRow.name` of the members that it may start."""
    may_elect: bool = True
