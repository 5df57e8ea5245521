"""The records that a timeline is made of."""

from dataclasses import dataclass
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState, State

PRECISION = 3.0
"""Seconds. A change between two sightings that are this close has a known time."""


class Stored(NamedTuple):
    """A state of the history."""

    state: ClusterState
    watched_since: float
    """Unix time since which somebody had watched the cluster without a break."""


class AuditedMember(NamedTuple):
    id: int
    name: str
    is_learner: bool
    state: State


class Roll(NamedTuple):
    """The members that a plan has seen before or after a step."""

    at: float
    members: tuple[AuditedMember, ...] | None
    """None if no member answered."""


@dataclass(frozen=True, slots=True)
class Work:
    """A plan of which at least one step has begun. The texts are untrusted."""

    title: str
    who: str
    began: float
    ended: float
    outcome: str = "done"
    result: str = ""
    """The error, if it has not succeeded."""
    is_done: bool = True
    cluster_id: int | None = None
    """The ID before the plan; None if no member answered."""
    rolls: tuple[Roll, ...] = ()
    creates_cluster: bool = False
    removes_cluster: bool = False
    rebuilds: bool = False
    """Whether it is a restore or a recovery, which may give the cluster a new ID."""

    @property
    def member_ids(self) -> set[int]:
        return {member.id for roll in self.rolls for member in roll.members or ()}

    def covers(self, at: float) -> bool:
        """Return whether the plan ran at that time. A poll may show the last step's effect a little later."""
        return self.began <= at <= self.ended + PRECISION
