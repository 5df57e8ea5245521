"""The `@guard` decorator of the released recipes, as an adapter to `Precondition`."""

from collections.abc import Callable
from typing import Any

from etcdtui.model.cluster import ClusterState
from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.engine.answers import Answer as Answer
from etcdtui.ops.engine.preconditions import Precondition, listed

GUARDS: dict[str, Precondition] = {}
"""By name. They are asked together with the table of preconditions."""


def guard[F: Callable[[Any, ClusterState], Answer]](name: type[CheckArgs] | str) -> Callable[[F], F]:
    """Register a live precondition by the class of its arguments. With a name, it gets the mapping."""

    def register(function: F) -> F:
        precondition = listed(name, function)
        GUARDS[precondition.name] = precondition
        return function

    return register
