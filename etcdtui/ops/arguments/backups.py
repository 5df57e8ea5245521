"""Steps and checks for snapshots, backups and undeleting keys."""

from etcdtui.ops.arguments.base import CheckArgs, Lock, StepArgs, Trait


class _Save(StepArgs, frozen=True):
    lock = Lock.NONE
    member: int
    cluster: str
    """The cluster's name."""
    keep: int
    days: int


class SaveSnapshot(_Save, frozen=True):
    """Save a snapshot of a member to a file, and apply the retention."""

    verb = "snapshot.save"
    traits = Trait.SAVES_SNAPSHOT | Trait.REPORTED
    path: str
    spares_named: bool = False
    """Whether retention leaves the files alone that an operator has named."""


class SaveToStore(_Save, frozen=True):
    """Save a snapshot of a member to object storage or in encrypted form, and apply the retention."""

    verb = "backup.save"
    traits = Trait.SAVES_SNAPSHOT | Trait.REPORTED
    place: str
    """An address or a directory."""
    recipient: str = ""
    spares_named: bool = False


class SaveFirst(StepArgs, frozen=True):
    """Save a snapshot before a risky change, of the member that is best suited at that time.

    It lacks `Trait.SAVES_SNAPSHOT`, since the checks for a backup must not refuse the change itself.
    """

    verb = "backup.save-first"
    lock = Lock.NONE
    traits = Trait.REPORTED
    cluster: str
    """The cluster's name."""
    place: str
    """An address or a directory."""
    recipient: str


class SaveStoppedNode(StepArgs, frozen=True):
    """Save the database of a stopped node as a snapshot."""

    verb = "data.salvage"
    traits = Trait.REPORTED
    node: str
    path: str
    cluster: str
    """The cluster's name."""
    cluster_id: str
    """In hex; empty if unknown."""


class DeleteCachedSnapshot(StepArgs, frozen=True):
    verb = "backup.forget"
    lock = Lock.CLUSTER
    name: str


class UndeleteKeys(StepArgs, frozen=True):
    """Write deleted keys back."""

    verb = "keys.undelete"
    lock = Lock.CLUSTER
    traits = Trait.EDITS_KEYS
    chosen: str
    """The name of the file with the keys."""
    keys: int
    bytes: int = 0


class SnapshotOfCluster(CheckArgs, frozen=True):
    """Refuses a snapshot of another cluster, unless the operator overrides it."""

    name = "snapshot-of-cluster"
    reason: str


class UndeleteFits(CheckArgs, frozen=True):
    """The keys do not raise the alarm NOSPACE."""

    name = "undelete-fits"
    bytes: int
