"""Steps and checks for starting and stopping nodes."""

from msgspec import UNSET, UnsetType

from etcdtui.ops.arguments.base import CheckArgs, Lock, StepArgs, Trait


class StartNode(StepArgs, frozen=True):
    verb = "node.start"
    traits = Trait.STARTS | Trait.ON_OWN_NODE | Trait.SHOWS_EFFECT
    node: str
    member: int | UnsetType | None = UNSET
    """The member that the node must belong to. None until the member with `peer_urls` has been added."""
    peer_urls: tuple[str, ...] | UnsetType = UNSET
    raft_index: int | UnsetType = UNSET
    """The raft index of outdated data that the operator has accepted."""


class SaveCommand(StepArgs, frozen=True):
    """Write the command of a node into the profile."""

    verb = "profile.command"
    lock = Lock.NONE
    traits = Trait.REPORTED
    node: str


class StopNode(StepArgs, frozen=True):
    verb = "node.stop"
    traits = Trait.STOPS | Trait.ON_OWN_NODE
    node: str
    timeout: float
    member: int | UnsetType | None = UNSET
    """As in `StartNode`."""
    peer_urls: tuple[str, ...] | UnsetType = UNSET


class RestartNode(StepArgs, frozen=True):
    """Restart a node in one step, unless it has restarted since planning."""

    verb = "node.restart"
    traits = Trait.RESTARTS | Trait.MAY_RESTART | Trait.ON_OWN_NODE | Trait.SHOWS_EFFECT
    node: str
    run: str
    """`Node.run` at planning time."""
    member: int | UnsetType | None = UNSET
    """The member that the node must belong to."""


class KillNode(StepArgs, frozen=True):
    verb = "node.kill"
    traits = Trait.STOPS | Trait.MAY_RESTART | Trait.ON_OWN_NODE | Trait.SHOWS_EFFECT
    node: str


class StopAll(StepArgs, frozen=True):
    """Stop all nodes with a single provider call."""

    verb = "nodes.stop"
    traits = Trait.STOPS | Trait.ALL_NODES
    hold: bool = False
    """Whether the nodes must stay stopped, because their data is moved."""
    fence: tuple[str, ...] = ()
    """The nodes that may have lost their data, and could bootstrap a cluster once the others are down."""


class StartAll(StepArgs, frozen=True):
    """Start all nodes with a single provider call."""

    verb = "nodes.start"
    traits = Trait.STARTS | Trait.ALL_NODES


# -- preconditions -------------------------------------------------------------------------


class NodeRunning(CheckArgs, frozen=True):
    name = "node-running"
    traits = Trait.FAILS_WHEN_DONE
    node: str


class NodeStopped(CheckArgs, frozen=True):
    name = "node-stopped"
    traits = Trait.FAILS_WHEN_DONE
    node: str


class NodeNotBack(CheckArgs, frozen=True):
    """Like `NodeStopped`, for a node that its supervisor restarts: a process alone does not count."""

    name = "node-not-back"
    traits = Trait.FAILS_WHEN_DONE
    node: str


class QuorumAfterLoss(CheckArgs, frozen=True):
    """The cluster keeps its quorum if these members and nodes go down together."""

    name = "quorum-after-loss"
    traits = Trait.NEEDS_OTHER_VOTERS
    members: tuple[int, ...] = ()
    nodes: tuple[str, ...] = ()
    doing: str = "losing"
    """The verb for the message, for example ``stopping``."""


class DataIsOlder(CheckArgs, frozen=True):
    """A problem with a node's data that was found at planning time."""

    name = "data-is-older"
    node: str
    reason: str
    loses_data: bool = False


# -- verifications -------------------------------------------------------------------------


class OfNode(CheckArgs, frozen=True):
    node: str
    member: int | None = None


class MemberHealthy(OfNode, frozen=True):
    name = "member-healthy"


class MemberDown(OfNode, frozen=True):
    name = "member-down"
    pid: int | None = None
    """The old process, if it is known."""
    run: str | UnsetType = UNSET
    """`Node.run` before a kill, after which the service manager may restart etcd."""


class NodeRunState(OfNode, frozen=True, kw_only=True):
    name = "node-run-state"
    states: tuple[str, ...]
    """The accepted values of `RunState`."""


class NodesDown(CheckArgs, frozen=True):
    name = "nodes-down"
