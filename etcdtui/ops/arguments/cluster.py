"""Steps and checks for every plan: waiting, the cluster's identity and its dependents."""

from msgspec import Struct, field

from etcdtui.ops.arguments.base import CheckArgs, Lock, StepArgs, Trait


class Wait(StepArgs, frozen=True):
    """Only wait for the step's verification."""

    verb = "wait"
    lock = Lock.NONE
    traits = Trait.SHOWS_EFFECT


class RepeatClosingCheck(StepArgs, frozen=True):
    """The step that is added to a stored plan if its closing check has failed."""

    verb = "closing.check"
    lock = Lock.CLUSTER
    traits = Trait.NOTHING_TO_UNDO
    required: tuple[tuple[str, str], ...]
    """The name and node of each `Subject` that must work."""


class AwaitedDependent(Struct, frozen=True):
    name: str
    node: str
    unknown: bool
    """Whether the check was already impossible at planning time."""
    required: bool
    """Whether the plan fails unless it becomes ready."""


class WaitForDependents(StepArgs, frozen=True):
    verb = "dependents.wait"
    lock = Lock.CLUSTER
    traits = Trait.NOTHING_TO_UNDO | Trait.AUXILIARY
    dependents: tuple[AwaitedDependent, ...]


class RestartDependents(StepArgs, frozen=True):
    verb = "dependents.restart"
    traits = Trait.AUXILIARY
    node: str


class ResetDependents(StepArgs, frozen=True):
    """Restart everything on these nodes that has cached the old data."""

    verb = "dependents.reset"
    traits = Trait.NOTHING_TO_UNDO | Trait.AUXILIARY
    nodes: tuple[str, ...]


# -- preconditions -------------------------------------------------------------------------


class SameCluster(CheckArgs, frozen=True):
    """See `Plan` for the fields."""

    name = "same-cluster"
    cluster_id: int | None
    new_cluster_id: int | None = field(default=None, name="founds")
    place: str = ""


class MembersPresent(CheckArgs, frozen=True):
    name = "member-present"
    members: tuple[int, ...]


class SameMembers(CheckArgs, frozen=True):
    name = "same-members"
    members: tuple[int, ...]


class Settled(CheckArgs, frozen=True):
    name = "settled"
    timeout: str = ""
    """Describes the results that were missing at planning time."""


class OnlyCopy(CheckArgs, frozen=True):
    name = "only-copy"


class OnlyControlPlane(CheckArgs, frozen=True):
    name = "only-control-plane"
    endpoint: str
    """The address of the Kubernetes API."""


# -- verifications -------------------------------------------------------------------------


class Serving(CheckArgs, frozen=True, omit_defaults=True):
    started: tuple[str, ...] = ()
    """The nodes that the plan has started. None of them may run a cluster of its own."""


class HasQuorum(Serving, frozen=True):
    name = "quorum"


class ClusterHealthy(Serving, frozen=True):
    name = "cluster-healthy"
