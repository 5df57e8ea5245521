"""The base classes for the arguments of steps and checks, and the traits of verbs."""

import json
from collections.abc import Mapping
from enum import Flag, IntEnum, auto
from typing import Any, ClassVar, Self

import msgspec

Args = Mapping[str, Any]
"""Arguments as they are stored: JSON values only."""


class Lock(IntEnum):
    """The lock that a step needs. A plan takes the strongest lock of its steps."""

    NONE = 0
    """The step does not modify the cluster."""
    CLUSTER = 1
    """The change lock, a key in etcd. Enough for a step that leaves the nodes alone."""
    NODES = 2
    """The change lock and the lock on the nodes, which holds even if etcd goes down."""


class Trait(Flag):
    """Properties of a verb or a check, for the code that handles any plan."""

    NONE = 0

    # -- the effect of a step on nodes and members
    STOPS = auto()
    """Leaves its node stopped. The etcd of a removed member exits on its own."""
    STARTS = auto()
    """Starts a stopped node."""
    RESTARTS = auto()
    """Stops its node and starts it again."""
    MAY_RESTART = auto()
    """The step or a service manager may start etcd again on the node's data."""
    ALL_NODES = auto()
    """Applies to all nodes at once."""
    JOINS = auto()
    """Its node becomes a new member."""
    CHANGES_MEMBERS = auto()
    """Only safe if the membership has not changed since planning."""

    # -- the effect on data
    FOUNDS = auto()
    """Writes the data of a new cluster."""
    REPLACES_DATA = auto()
    """Gives its node other data, so that the caches of clients are stale."""
    DELETES_DATA = auto()
    """Deletes keys, their history or a copy of the data, which no undo brings back."""
    EDITS_KEYS = auto()
    """Changes keys that the operator has selected. The review hides none of the notes that describe them."""
    SAVES_SNAPSHOT = auto()

    # -- requirements
    ON_OWN_NODE = auto()
    """Acts on a node, which must still belong to the step's member if the step has one."""
    NEEDS_STOPPED_NODE = auto()
    """A resumed plan first stops the node again."""
    NEEDS_CLUSTER_DATA = auto()
    """The node's data must belong to one of the plan's clusters."""
    NEEDS_MEMBER_DATA = auto()
    """Takes the data of a former member out of service. The data must belong to that member."""

    # -- resuming, undoing and reporting
    SHOWS_EFFECT = auto()
    """Its verification passes only if its work is done. Any other interrupted step is repeated."""
    NOTHING_TO_UNDO = auto()
    """Needs a lock, but leaves nothing to undo."""
    AUXILIARY = auto()
    """It only supports other steps, so a saved plan may lack it."""
    REPORTED = auto()
    """Its result has paths or figures that the operator needs later, so the summary shows it."""

    # -- checks
    FAILS_WHEN_DONE = auto()
    """Refuses once its step has taken effect, so it is dropped when the step is repeated."""
    NEEDS_OTHER_VOTERS = auto()
    """Its step takes a voter away, so the others are polled just before it."""
    AWAITS_JOIN = auto()
    """Waits for a node that was started as a new member."""


class Arguments(msgspec.Struct, frozen=True):
    """The field names are stored in plans, so they never change. A new field needs a default."""

    traits: ClassVar[Trait] = Trait.NONE

    def own_traits(self) -> Trait:
        """A verb overrides this if its traits depend on its arguments."""
        return self.traits

    def has(self, traits: Trait) -> bool:
        """Return whether it has any of these traits."""
        return bool(self.own_traits() & traits)

    def stored(self) -> dict[str, Any]:
        """Return the arguments as JSON values. A field that is `msgspec.UNSET` is omitted."""
        # msgspec's encoder rejects the surrogates of a key that is not UTF-8.
        stored: dict[str, Any] = json.loads(json.dumps(msgspec.to_builtins(self)))
        return stored

    @classmethod
    def read(cls, args: Args) -> Self:
        """Convert stored arguments, ignoring unknown keys. Raises `msgspec.ValidationError`."""
        return msgspec.convert(args, cls)


VERBS: dict[str, type[StepArgs]] = {}
CHECKS: dict[str, list[type[CheckArgs]]] = {}
"""A precondition and a verification can have the same name, but different arguments."""


class StepArgs(Arguments, frozen=True):
    """The arguments of one verb."""

    verb: ClassVar[str]
    lock: ClassVar[Lock] = Lock.NODES

    def __init_subclass__(cls) -> None:
        if isinstance(vars(cls).get("verb"), str):
            VERBS[cls.verb] = cls


class UnknownStep(StepArgs, frozen=True):
    """A stored step of another etcdtui version. Its plan can be listed and dismissed, but not run."""

    verb: str  # type: ignore[misc]
    values: Args = {}

    def stored(self) -> dict[str, Any]:
        return dict(self.values)


class CheckArgs(Arguments, frozen=True):
    """A precondition, a verification, or both, with its arguments."""

    name: ClassVar[str]

    def __init_subclass__(cls) -> None:
        if isinstance(vars(cls).get("name"), str):
            CHECKS.setdefault(cls.name, []).append(cls)


class UnknownCheck(CheckArgs, frozen=True):
    """A stored check of another etcdtui version. It never passes."""

    name: str  # type: ignore[misc]
    values: Args = {}

    def stored(self) -> dict[str, Any]:
        return dict(self.values)
