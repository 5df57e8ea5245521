"""The base classes for the arguments of steps and checks, and the traits of verbs."""

from __future__ import annotations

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
    PLACEHOLDER = auto()


class Arguments(msgspec.Struct, frozen=True):
    """The field names are stored in plans, so they never change. A new field needs a default."""

    traits: ClassVar[Trait] = Trait.NONE

    def stored(self) -> dict[str, Any]:
        """Return the arguments as JSON values. A field that is `msgspec.UNSET` is omitted."""
        stored: dict[str, Any] = msgspec.json.decode(msgspec.json.encode(self))
        return stored

    @classmethod
    def read(cls, args: Args) -> Self:
        """Convert stored arguments, ignoring unknown keys. Raises `msgspec.ValidationError`."""
        return msgspec.convert(args, cls)


VERBS: dict[str, type[StepArgs]] = {}
CHECKS: dict[str, type[CheckArgs]] = {}


class StepArgs(Arguments, frozen=True):
    """The arguments of one verb."""

    verb: ClassVar[str]
    lock: ClassVar[Lock] = Lock.NODES

    def __init_subclass__(cls) -> None:
        if "verb" in vars(cls):
            VERBS[cls.verb] = cls


class CheckArgs(Arguments, frozen=True):
    """The arguments of a guard, of a verification, or of both if they have the same name."""

    check: ClassVar[str]

    def __init_subclass__(cls) -> None:
        if "check" in vars(cls):
            CHECKS[cls.check] = cls
