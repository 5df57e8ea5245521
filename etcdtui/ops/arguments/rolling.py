"""Steps and checks for rolling restarts and version changes."""

from msgspec import UNSET, UnsetType, field

from etcdtui.ops.arguments.base import Arguments, CheckArgs, Lock, StepArgs, Trait


class Transfer(Arguments, frozen=True):
    """A transfer of leadership between two member IDs."""

    source: int | None = field(name="from")
    """If it is set, the transfer is complete as soon as any other member leads."""
    target: int


class MoveLeader(Transfer, StepArgs, frozen=True):
    verb = "leader.move"
    lock = Lock.CLUSTER
    traits = Trait.SHOWS_EFFECT


class CanLead(Transfer, CheckArgs, frozen=True):
    name = "leader-target"


class LeaderMoved(Transfer, CheckArgs, frozen=True):
    name = "leader-moved"


# -- health --------------------------------------------------------------------------------


class OthersHealthy(CheckArgs, frozen=True):
    name = "others-well"
    traits = Trait.NEEDS_OTHER_VOTERS
    apart: tuple[int, ...] = ()
    """IDs of the members to ignore."""


class HealthyAgain(CheckArgs, frozen=True):
    """A member and all others have been healthy for some seconds. A verification only."""

    name = "settled"
    node: str
    member: int | None
    apart: tuple[int, ...]
    """IDs of the members to ignore."""
    hold: float
    """The seconds."""
    version: str | None = None
    """The version that the member must run."""
    run: str | None = None
    """The `Node.run` that must have exited."""


class Restarted(CheckArgs, frozen=True):
    name = "renewed"
    node: str
    member: int | None
    run: str
    """The `Node.run` that must have exited."""


# -- version changes -----------------------------------------------------------------------


class InstallVersion(StepArgs, frozen=True):
    """Install an etcd version on the nodes that lack it."""

    verb = "release.install"
    version: str
    source: str = ""
    """The path or URL of the tarball; empty if the version must be installed already."""
    sha256: str = ""


class PullImage(StepArgs, frozen=True):
    verb = "image.pull"
    lock = Lock.NONE
    beside: str
    """Any node of the StatefulSet."""
    image: str
    version: str


class CheckV2Store(StepArgs, frozen=True):
    verb = "data.check-v2"
    lock = Lock.NONE
    node: str


class VersionChange(StepArgs, frozen=True, omit_defaults=True):
    node: str
    version: str
    member: int | UnsetType | None = UNSET
    """The member that the node must belong to."""
    image: str = ""


class SwitchVersion(VersionChange, frozen=True):
    """Set the version for the next start of a stopped node."""

    verb = "release.switch"
    traits = Trait.ON_OWN_NODE | Trait.NEEDS_STOPPED_NODE
    start: bool = False
    """Whether to start the node with its old version if the switch fails."""


class RestartWithVersion(VersionChange, frozen=True):
    verb = "node.renew"
    traits = Trait.RESTARTS | Trait.MAY_RESTART | Trait.ON_OWN_NODE | Trait.SHOWS_EFFECT
    command: str = ""
    """The operator's command that installs the version on a host."""


class CanUpgrade(CheckArgs, frozen=True, omit_defaults=True):
    name = "upgrade-gates"
    version: str
    stopped: bool = False
    """Whether all nodes are stopped, so that their health is not checked."""


class CanDowngrade(CheckArgs, frozen=True):
    name = "downgrade-gates"
    version: str


class CanSwitchBack(CheckArgs, frozen=True):
    name = "way-back"
    version: str


class VersionSwitched(CheckArgs, frozen=True):
    name = "release-switched"
    node: str
    version: str


class AllRunVersion(CheckArgs, frozen=True):
    name = "all-run"
    version: str
    apart: tuple[int, ...]
    """IDs of the members to ignore."""


# -- the downgrade API of 3.6 and newer, whose versions are major.minor ---------------------


class ValidateDowngrade(StepArgs, frozen=True):
    verb = "downgrade.validate"
    lock = Lock.CLUSTER
    version: str


class EnableDowngrade(StepArgs, frozen=True):
    verb = "downgrade.enable"
    lock = Lock.CLUSTER
    traits = Trait.SHOWS_EFFECT
    version: str


class CancelDowngrade(StepArgs, frozen=True):
    verb = "downgrade.cancel"
    lock = Lock.CLUSTER
    traits = Trait.SHOWS_EFFECT


class DowngradeReady(CheckArgs, frozen=True, omit_defaults=True):
    name = "downgrade-ready"
    version: str
    enabled: bool
    """False to wait until a cancellation has taken effect."""
    apart: tuple[int, ...] = ()
    """IDs of the members to ignore."""
