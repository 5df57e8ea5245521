"""Determines where a cancelled plan stops: at the next step that leaves no previously running node down."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.cluster import Wait
from etcdtui.ops.arguments.members import ReplaceVolume
from etcdtui.ops.engine.plan import Plan, Step

ALL_NODES = ""
"""Placeholder node name for steps that apply to all nodes."""


class End(NamedTuple):
    """The point at which a cancelled plan stops."""

    steps: int
    """Number of steps completed at that point."""
    down: str = ""
    """The nodes that would stay down if the plan stopped earlier. Empty if it can stop right away."""

    def sentence(self, plan: Plan, *, why: bool = True) -> str:
        """Describe when the plan stops and why it cannot stop earlier."""
        reason = f", as {self.down} would stay stopped" if self.down and why else ""
        return (
            f"after step {self.steps} of {len(plan.steps)}{reason}" if self.steps else "before the first step"
        )


FIRST = End(0)
"""The stopping point of a plan that has not started any step."""


def stopped_nodes(state: ClusterState) -> frozenset[str]:
    """Return the nodes that are not running. A plan need not restart nodes that were already stopped."""
    return frozenset(n.name for n in state.nodes if n.run_state.has_ended)


def left_down(steps: Sequence[Step], idle: Collection[str] = ()) -> list[str]:
    """Return the nodes that steps stop and do not start again, except for the nodes in `idle`."""
    down: list[str] = []
    for step in steps:
        node = _node_of(step)
        if _starts(step):
            down = [name for name in down if node not in (name, ALL_NODES)]
        elif step.has(Trait.STOPS) and node not in idle and node not in down:
            down.append(node)
    return down


def down_after(plan: Plan, count: int, idle: Collection[str]) -> tuple[str, ...]:
    """Return the nodes that are down after the first `count` steps and that later steps start again.

    Args:
        idle: nodes that were already stopped before the plan.
    """
    down = left_down(plan.steps[:count], idle)
    started = {_node_of(step) for step in plan.steps[count:] if _starts(step)}
    return tuple(name for name in down if started & {name, ALL_NODES} or (started and name == ALL_NODES))


def end_if_cancelled(plan: Plan, begun: int, idle: Collection[str]) -> End:
    """Return the stopping point of a plan that is cancelled after `begun` steps have started."""
    count = next(n for n in range(begun, len(plan.steps) + 1) if not down_after(plan, n, idle))
    return End(count, ", ".join(sanitize(name) or "all nodes" for name in down_after(plan, begun, idle)))


def can_end_wait(plan: Plan, index: int) -> bool:
    """Return whether a step is a wait that can be cancelled, because no earlier step has stopped a node."""
    return plan.steps[index].is_a(Wait) and not any(s.has(Trait.STOPS) for s in plan.steps[:index])


def _node_of(step: Step) -> str:
    return ALL_NODES if step.has(Trait.ALL_NODES) else step.node or "?"


def _starts(step: Step) -> bool:
    return step.has(Trait.STARTS) or step.is_a(ReplaceVolume)
