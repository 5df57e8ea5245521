"""Steps and checks for changes of settings and addresses."""

from enum import StrEnum
from typing import Any

from msgspec import UNSET, UnsetType, field

from etcdtui.model.settings.setting import Changes
from etcdtui.ops.arguments.base import Args, Arguments, CheckArgs, Lock, StepArgs, Trait


class Restart(StrEnum):
    """Whether and how nodes are restarted for a change."""

    NONE = "none"
    ROLLING = "rolling"
    """In the rolling order, with a healthy cluster before and after each node."""
    OFFLINE = "offline"
    """In the given order and without etcd's API. The process only has to keep running."""
    STOPPED = "stopped"
    """Earlier steps have stopped the node, and later steps start it."""


class Reconfigure(StepArgs, frozen=True):
    """Change the files and settings of one node, or restore them. See `NodeChange` for the other fields."""

    verb = "node.reconfigure"
    traits = Trait.MAY_RESTART | Trait.ON_OWN_NODE
    node: str
    restart: Restart
    backup: str
    """The ID in the names of the backups."""
    paths: tuple[str, ...]
    settings_paths: tuple[str, ...]
    undo: bool = False
    settings: Changes = field(default_factory=dict)
    producer: str = ""
    verifier: str = ""
    args: Args = field(default_factory=dict)
    """The arguments of both the producer and the verifier."""
    timeout: float = 30.0
    # For `HealthyAgain`, in a rolling restart.
    member: int | UnsetType | None = UNSET
    apart: tuple[int, ...] = ()
    hold: float = 0.0

    @property
    def restarts(self) -> bool:
        return self.restart in (Restart.ROLLING, Restart.OFFLINE)

    def own_traits(self) -> Trait:
        return self.traits | Trait.RESTARTS if self.restarts else self.traits


class ExpectedSettings(Arguments, frozen=True):
    """The `Reconfigure.args` for the verifier of a running process."""

    changes: Changes


class EndpointsStay(CheckArgs, frozen=True):
    name = "endpoints-stay"
    nodes: tuple[str, ...]
    """The nodes whose dependents must keep an endpoint."""
    closed: dict[str, str]
    """The new address for each one on which etcd stops listening."""


class UpdateProfile(StepArgs, frozen=True):
    verb = "profile.update"
    lock = Lock.CLUSTER
    traits = Trait.REPORTED
    values: dict[str, Any]
    """By dotted key below ``bootstrap``. None removes a key."""
