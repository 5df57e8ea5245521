"""The result of comparing one copy of the data with the data that is kept.

docs/decisions/0022-comparing-copies.md has the argument behind each `Proof`.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum, auto
from typing import Literal

from etcdtui.model.text import name_list, plural
from etcdtui.model.unknown import Unknown
from etcdtui.model.waivers import WAIVE_ABSENT_MEMBERS, WAIVE_OUTAGE
from etcdtui.suggestions import Command


class Proof(Enum):
    """The reason why a copy has no write of its own. The values are stored with archives."""

    NO_WRITES = "no-writes"
    """No client has written to the copy."""
    RAFT = "raft"
    """The copy is a member's, and raft gives the leader every committed entry."""
    SAME_ENTRY = "same-entry"
    """The copy's last write is in both raft logs."""
    ALL_KEYS = "all-keys"
    """Every key, user and role in the copy's database was compared."""
    RECOVERED = "recovered"
    """The cluster was recovered from the copy, with all of its entries."""
    ONLY_SNAPSHOT = "only-snapshot"
    """The copy's whole raft log shows no write since it was restored."""


Unit = Literal["write", "revision", "access"]
"""A raft log has requests, and a database has revisions. Changes of users and roles are not counted."""


@dataclass(frozen=True, slots=True)
class OwnWrites:
    """Proof of writes that only this side has."""

    count: int | None = None
    """Their exact number; None if they could not all be counted."""
    unit: Unit = "write"
    with_access: bool = False
    """Whether it also has changes of users or roles."""

    def __str__(self) -> str:
        access = "changes of users or roles"
        if self.unit == "access":
            return access
        writes = "writes" if self.count is None else plural(self.count, self.unit)
        return f"{writes} and {access}" if self.with_access else writes


OWN_ACCESS = OwnWrites(unit="access")


@dataclass(frozen=True, slots=True)
class Conflict(Unknown):
    """The kept raft log has other entries in place of a copy's writes. A restore may have kept their keys."""


Side = Proof | OwnWrites | Unknown
"""The writes that only one side has: provably none, some, or unknown."""
NOT_COMPARED = Unknown("it was not compared")


class CopyOutcome(Enum):
    NOTHING_LOST = auto()
    OWN_WRITES = auto()
    BOTH = auto()
    UNKNOWN = auto()


@dataclass(frozen=True, slots=True)
class Comparison:
    copy: Side
    """The writes that are lost with the copy."""
    kept: Side = NOT_COMPARED
    """The writes that going back to the copy would lose. Examined only if the copy has writes of its own."""

    @property
    def outcome(self) -> CopyOutcome:
        if isinstance(self.copy, Proof):
            return CopyOutcome.NOTHING_LOST
        if isinstance(self.copy, Unknown):
            return CopyOutcome.UNKNOWN
        return CopyOutcome.BOTH if isinstance(self.kept, OwnWrites) else CopyOutcome.OWN_WRITES

    @property
    def can_go_back(self) -> bool:
        """Whether the copy has writes of its own, and provably all of the other side's too."""
        return isinstance(self.copy, OwnWrites) and isinstance(self.kept, Proof)


def fetch_commands(directory: str = "DIR") -> tuple[Command, Command]:
    """Return the commands that list and restore the keys of a copy on this machine."""
    flags = ("--from", directory)
    return Command("diff", ("PREFIX",), flags), Command("undelete", ("PREFIX",), flags)


def describe_fetching(node: str, path: str, writes: Side = NOT_COMPARED, *, is_remote: bool) -> str:
    """Explain how to get the writes of a copy. `path` is empty if it is unknown."""
    place = f"the data of {node}"
    if path:
        place = f"{node}:{path}" if is_remote else path
    if writes == OWN_ACCESS:
        return f"add them again if needed; an etcd restored from {place}/member/snap/db lists them"

    if path and not is_remote:
        diff, undelete = fetch_commands(path)
        return f"to fetch their keys, use {diff} and {undelete}"
    diff, undelete = fetch_commands()
    return f"to fetch their keys, copy {place} to DIR on this machine, and use {diff} and {undelete}"


def going_back_commands(node: str) -> tuple[Command, Command]:
    """Return the commands that replace the serving cluster with a node's data."""
    return (
        Command("stop-all", flags=(WAIVE_OUTAGE,), options=()),
        Command("recover-quorum", flags=(f"--node={node}", WAIVE_ABSENT_MEMBERS), options=()),
    )


def state_writes(writes: OwnWrites | Unknown, context: str, verb: str = "has") -> str:
    """Return a text such as ``has 3 writes that the cluster lacks``."""
    if isinstance(writes, Unknown):
        return f"may have writes {context} ({writes.reason})"
    uncounted = " (how many is unknown)" if writes.count is None and writes != OWN_ACCESS else ""
    return f"{verb} {writes} {context}{uncounted}"


def describe_writes(holders: Sequence[str], writes: OwnWrites | Unknown, context: str) -> str:
    return f"{name_list(holders)} {state_writes(writes, context, 'has' if len(holders) == 1 else 'have')}"


def describe_going_back(kept: Side, node: str) -> str:
    """Return the clause that adds the cluster's own writes to a copy's; empty if it has none."""
    if isinstance(kept, Proof):
        return ""
    if isinstance(kept, Unknown):
        return f", and the cluster may have writes that {node} lacks"
    return f", and {describe_writes(['the cluster'], kept, f'that {node} lacks')}"
