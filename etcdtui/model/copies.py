"""The result of comparing one copy of the data with the data that is kept.

docs/decisions/0022-comparing-copies.md has the argument behind each `Proof`.
"""

from __future__ import annotations

from dataclasses import dataclass
from enum import Enum, auto
from typing import Literal

from etcdtui.model.text import plural
from etcdtui.model.unknown import Unknown


class Proof(Enum):
    """The reason why a copy has no write of its own. The values are stored with archives."""

    NO_WRITES = "no-writes"
    """No client has written to the copy."""
    RAFT = "raft"
    """The copy is a member's, and raft gives the leader every committed entry."""
    SAME_ENTRY = "same-entry"
    """The copy's last write is in both raft logs."""
    ALL_KEYS = "all-keys"
    """Every record of the copy's database was compared."""
    ONLY_SNAPSHOT = "only-snapshot"
    """The copy has only the data that our own plan gave it."""


@dataclass(frozen=True, slots=True)
class OwnWrites:
    """Proves that one side has writes which the other lacks."""

    count: int | None = None
    """Their exact number; None if they could not all be counted."""
    unit: Literal["write", "revision"] = "write"
    """A raft log has requests, and a database has revisions."""

    def __str__(self) -> str:
        return "writes" if self.count is None else plural(self.count, self.unit)


Side = Proof | OwnWrites | Unknown
"""What one side has that the other lacks: provably nothing, some writes, or unknown."""
NOT_COMPARED = Unknown("it was not compared")


class Outcome(Enum):
    NOTHING_LOST = auto()
    OWN_WRITES = auto()
    BOTH = auto()
    UNKNOWN = auto()


@dataclass(frozen=True, slots=True)
class Comparison:
    copy: Side
    """What is lost with the copy."""
    kept: Side = NOT_COMPARED
    """What is lost by going back to the copy. It is examined only if the copy has writes of its own."""

    @property
    def outcome(self) -> Outcome:
        if isinstance(self.copy, Proof):
            return Outcome.NOTHING_LOST
        if isinstance(self.copy, Unknown):
            return Outcome.UNKNOWN
        return Outcome.BOTH if isinstance(self.kept, OwnWrites) else Outcome.OWN_WRITES

    @property
    def can_go_back(self) -> bool:
        """Whether the copy has writes of its own, and provably all of the other side's too."""
        return isinstance(self.copy, OwnWrites) and isinstance(self.kept, Proof)
