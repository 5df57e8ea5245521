"""Steps and checks for compaction, defragmentation, alarms and comparisons."""

from etcdtui.ops.arguments.base import CheckArgs, Lock, StepArgs, Trait

PROBE = "/etcdtui/probe"
"""The key of test writes."""


class Compact(StepArgs, frozen=True):
    verb = "store.compact"
    lock = Lock.CLUSTER
    traits = Trait.DELETES_DATA
    revision: int
    physical: bool
    """Whether to wait until the history is removed from the backend databases."""


class Defragment(StepArgs, frozen=True):
    verb = "member.defrag"
    lock = Lock.CLUSTER
    traits = Trait.REPORTED
    member: int


class DisarmAlarm(StepArgs, frozen=True):
    verb = "alarm.disarm"
    lock = Lock.CLUSTER
    traits = Trait.SHOWS_EFFECT
    kind: str


class VerifyWrites(StepArgs, frozen=True):
    """Write the probe key, read it back and delete it."""

    verb = "write.prove"
    lock = Lock.CLUSTER
    value: str


class CompareHashes(StepArgs, frozen=True):
    verb = "hash.compare"
    lock = Lock.NONE
    traits = Trait.REPORTED
    joined: bool = False
    """Whether a member has just joined. If so, voters that do not respond are skipped."""
    without: int | None = None
    """The ID of a member to skip."""


class CountKeys(StepArgs, frozen=True):
    """Check that all voters belong to the cluster and have the same number of keys."""

    verb = "keys.count"
    lock = Lock.NONE
    traits = Trait.REPORTED
    cluster_id: int
    keys: int | None
    """The expected number, if it is known."""
    revisions: tuple[int, ...]
    """The keys are counted at the first of these that exists."""
    file: str = ""
    """The snapshot that was restored."""


# -- preconditions -------------------------------------------------------------------------


class RevisionExists(CheckArgs, frozen=True):
    name = "revision-exists"
    revision: int


class CanDefragment(CheckArgs, frozen=True):
    name = "defrag-target"
    member: int


class AlarmCauseResolved(CheckArgs, frozen=True):
    name = "alarm-cause"
    kind: str
    quota: int | None = None


# -- verifications -------------------------------------------------------------------------


class Defragmented(CheckArgs, frozen=True):
    name = "defragmented"
    member: int
    node: str
    hold: float
    """Seconds for which all members must be healthy."""
    size: int
    """The bytes of the database at planning time."""


class SpaceReclaimed(CheckArgs, frozen=True):
    name = "space-given-back"
    before: dict[str, int]
    """The previous database sizes by hex member ID."""


class AlarmGone(CheckArgs, frozen=True):
    name = "alarm-gone"
    kind: str
    hold: float
    """Seconds for which no member may raise it again."""
