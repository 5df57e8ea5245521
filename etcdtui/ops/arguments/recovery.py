"""Steps and checks for restores, quorum recoveries, salvage and changes of addresses."""

from msgspec import field

from etcdtui.ops.arguments.base import CheckArgs, Lock, StepArgs, Trait

REVISION_BUMP = 1_000_000_000
"""Default revision bump of a restore, so that watchers never see the revision go back. From the etcd docs."""


class CheckSnapshot(StepArgs, frozen=True, omit_defaults=True):
    """Verify a snapshot file of `size` bytes again, before it is sent to `nodes`."""

    verb = "snapshot.check"
    lock = Lock.NONE
    path: str
    sha256: str
    copy_of: str = ""
    """A file without a checksum, which is copied to `path` with one."""
    nodes: tuple[str, ...] = ()
    size: int = 0


class DryRunRestore(StepArgs, frozen=True):
    """Check that a restore is possible, without stopping or changing any node."""

    verb = "restore.rehearse"
    traits = Trait.NOTHING_TO_UNDO | Trait.AUXILIARY


class ReleasePod(StepArgs, frozen=True):
    """Force-delete a pod whose machine the operator has confirmed to be off."""

    verb = "node.release"
    traits = Trait.NOTHING_TO_UNDO
    node: str


class AbandonVolume(StepArgs, frozen=True):
    """Delete the volumes with these UIDs, which are on a lost machine."""

    verb = "data.abandon"
    traits = Trait.NOTHING_TO_UNDO
    node: str
    uids: dict[str, str]


class _Archive(StepArgs, frozen=True):
    node: str
    archive_id: str = field(name="shelf")


class _Move(_Archive, frozen=True, omit_defaults=True):
    optional: bool = False
    """Whether a failure is only a warning. The broken disk of a lost member must not prevent a recovery."""


class ArchiveData(_Move, frozen=True):
    verb = "data.shelve"
    traits = Trait.NEEDS_STOPPED_NODE | Trait.NEEDS_CLUSTER_DATA
    makes_way_for: str = ""
    """The archive that an undo moves back next. Without it, only data of `new_cluster_id` is moved."""
    new_cluster_id: int = field(default=0, name="founds")
    earlier: tuple[str, ...] = ()
    """The nodes of the optional steps before this one."""
    tolerated: int | None = None
    """The number of nodes, among `earlier` and this node, that may keep their data; None if all may."""


class ConfirmCopies(StepArgs, frozen=True):
    """Refuse if the data of an unfinished operation has changed since the review."""

    verb = "operation.confirm"
    lock = Lock.NONE
    operation: str
    fingerprints: dict[str, str]
    """By node."""


class EndOperation(StepArgs, frozen=True):
    """Remove the record of an unfinished operation from the nodes."""

    verb = "operation.end"
    traits = Trait.NOTHING_TO_UNDO
    operation: str
    adopts: bool = False
    """Whether the cluster continues on the operation's new data. That also ends all earlier operations."""

    def own_traits(self) -> Trait:
        return self.traits | Trait.REPLACES_DATA if self.adopts else self.traits


class ArchiveFormerNode(_Archive, frozen=True):
    """Archive the data on a volume that has no node. It may be from any earlier cluster."""

    verb = "data.shelve-former"
    traits = Trait.NOTHING_TO_UNDO


class UnarchiveData(_Move, frozen=True):
    verb = "data.unshelve"
    traits = Trait.REPLACES_DATA


class RevertStartSettings(_Archive, frozen=True):
    """Do the rest of `UnarchiveData` on a running node whose data someone else has moved back."""

    verb = "data.revert-settings"
    traits = Trait.NOTHING_TO_UNDO


class CopyData(_Archive, frozen=True):
    """Copy archived data back as the data of a single-member cluster."""

    verb = "data.copy"
    traits = Trait.FOUNDS | Trait.REPLACES_DATA | Trait.NEEDS_CLUSTER_DATA
    keep: bool = True
    """Whether to leave the archive intact."""
    bump: int = REVISION_BUMP
    v2: str = ""
    """The file with the saved v2 keys, if any."""
    revision: int | None = None
    """The new cluster's initial revision. The executor records it for the precondition of the undo."""


class _Restore(StepArgs, frozen=True, omit_defaults=True):
    node: str
    snapshot: str
    initial_cluster: dict[str, str]
    token: str
    bump: int


class StageRestore(_Restore, frozen=True):
    """Restore a snapshot into a temporary directory, while the node may still run.

    If `node` is empty, it runs on all members of `initial_cluster` at the same time.
    """

    verb = "restore.stage"
    traits = Trait.AUXILIARY


class UnstageRestore(StepArgs, frozen=True):
    """Delete the temporary directory on `node`, or else on `nodes`."""

    verb = "restore.unstage"
    node: str
    nodes: tuple[str, ...] = ()


class StageBesidePods(_Restore, frozen=True):
    """Do the work of a later `StageRestore` while the pods still run, where a helper pod can start."""

    verb = "restore.stage-beside"
    traits = Trait.AUXILIARY


class UnstageBesidePods(StepArgs, frozen=True):
    """Delete the temporary directories and the helper pods of `StageBesidePods`."""

    verb = "restore.unstage-beside"
    nodes: tuple[str, ...]


class RestoreNode(_Restore, frozen=True):
    """Restore a snapshot on a node. `v2` and `revision` are as in `CopyData`."""

    verb = "node.restore"
    traits = Trait.FOUNDS | Trait.REPLACES_DATA | Trait.ON_OWN_NODE | Trait.NEEDS_STOPPED_NODE
    staged: bool = False
    v2: str = ""
    revision: int | None = None


class ForceNewCluster(StepArgs, frozen=True):
    """Start a node as the only member. Only plans from older etcdtui versions have this step."""

    verb = "node.force-new"
    traits = Trait.STARTS | Trait.FOUNDS | Trait.REPLACES_DATA | Trait.ON_OWN_NODE | Trait.NEEDS_CLUSTER_DATA
    node: str


class UpdateSoleMember(StepArgs, frozen=True):
    """Set the peer URLs of the only member."""

    verb = "member.update-sole"
    lock = Lock.CLUSTER
    node: str
    peer_urls: tuple[str, ...]


class ClearAlarms(StepArgs, frozen=True):
    """Make a new cluster accept writes. Its members have one copy of the data, so no old alarm applies."""

    verb = "alarm.clear"
    lock = Lock.CLUSTER
    traits = Trait.NOTHING_TO_UNDO | Trait.AUXILIARY


class SaveV2Keys(StepArgs, frozen=True, omit_defaults=True):
    """Write the v2 store of stopped nodes to a file."""

    verb = "v2.save"
    traits = Trait.NOTHING_TO_UNDO | Trait.REPORTED
    nodes: tuple[str, ...]
    path: str
    recovery: str
    """The archive ID if the cluster is recovered from the only node, otherwise empty."""
    accept_damage: bool = False
    """Whether the review has warned of damage."""
    snapshot: str = ""
    """The snapshot whose saved v2 keys are added to those of the nodes; empty if it has none."""
    sha256: str = ""
    """The checksum of that snapshot."""


class ConfirmSalvage(StepArgs, frozen=True):
    """Fail if a node has accepted writes since the review."""

    verb = "salvage.confirm"
    node: str
    revision: int
    keys: int
    directory: str
    """For temporary files."""
    fingerprint: str = ""
    """The state of the files that were reviewed. Only other files have to be salvaged again."""


class CheckNewestData(StepArgs, frozen=True):
    """Check that none of the stopped `nodes` has committed more than `node`."""

    verb = "data.check-newest"
    node: str
    nodes: tuple[str, ...]


class NodesStopped(CheckArgs, frozen=True):
    """All nodes are stopped (not just failed and restarting), and no endpoint responds."""

    name = "nodes-stopped"


class NodesRunning(CheckArgs, frozen=True):
    """The nodes are running and stay up briefly."""

    name = "nodes-run"
    nodes: tuple[str, ...]


class NewClusterHealthy(CheckArgs, frozen=True):
    name = "cluster-founded"
    cluster_id: int
    members: int
    """The expected number of members."""


class ServesAlone(CheckArgs, frozen=True):
    """The node's member is the only member and is the leader."""

    name = "alone"
    node: str


class QuorumLost(CheckArgs, frozen=True, omit_defaults=True):
    """The quorum is lost, and starting nodes cannot restore it."""

    name = "quorum-gone"
    old: tuple[str, ...] = ()
    """Nodes that must not be started, because they are empty or lack writes."""


class NoQuorum(CheckArgs, frozen=True):
    """The cluster has not regained its quorum since the plan was made."""

    name = "no-quorum"


class SalvageNeeded(CheckArgs, frozen=True):
    """The cluster has no quorum, and cannot have one without a salvage."""

    name = "salvage-needed"
    node: str
    intact: tuple[str, ...] = ()
    """The other nodes in whose data no damage was found."""
