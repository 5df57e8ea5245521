"""The `@guard` decorator of the released recipes, as an adapter to `Precondition`."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, TypeVar

from etcdtui.model.cluster import ClusterState
from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.engine.answers import Answer as Answer
from etcdtui.ops.engine.preconditions import Precondition, listed

F = TypeVar("F", bound=Callable[[Any, ClusterState], Answer])

GUARDS: dict[str, Precondition] = {}
"""By name. They are asked together with the table of preconditions."""


def guard(name: type[CheckArgs] | str) -> Callable[[F], F]:
    """Register a live precondition by the class of its arguments. With a name, it gets the mapping."""

    def register(function: F) -> F:
        precondition = listed(name, function)
        GUARDS[precondition.name] = precondition
        return function

    return register
