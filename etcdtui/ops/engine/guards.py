"""The `@guard` decorator of the released recipes, as an adapter to `Precondition`."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any, TypeVar

from etcdtui.model.cluster import ClusterState
from etcdtui.ops.arguments.base import CheckArgs
from etcdtui.ops.engine.answers import Answer as Answer
from etcdtui.ops.engine.preconditions import Answers, Facts, Precondition, Repeat, listed_in

F = TypeVar("F", bound=Callable[[Any, ClusterState], Answer])

GUARDS: dict[str, Precondition] = {}
"""By name. They are asked together with the table of preconditions."""


def guard(name: type[CheckArgs] | str) -> Callable[[F], F]:
    """Register a live precondition by the class of its arguments. With a name, it gets the mapping."""

    def register(function: F) -> F:
        precondition = as_precondition(name, function)
        GUARDS[precondition.name] = precondition
        return function

    return register


def as_precondition(
    kind: type[CheckArgs] | str, judge: Callable[[Any, ClusterState], Answer]
) -> Precondition:
    name = kind if isinstance(kind, str) else kind.check

    def check(facts: Facts) -> Answers:
        for listed in listed_in(facts.steps):
            if listed.name == name:
                args = listed.args if isinstance(kind, str) else kind.read(listed.args)
                yield replace(judge(args, facts.state), check=listed)

    return Precondition(name, (), check, Repeat.ONLY_BEFORE_STEP, is_live=True)
