"""Determines how a cancelled plan ends.

A rebuild goes back until its new data starts. Any other plan stops at the next step that leaves no previously
running node down.
"""

from collections.abc import Collection, Sequence
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.cluster import Wait
from etcdtui.ops.arguments.members import ReplaceVolume
from etcdtui.ops.arguments.recovery import AbandonVolume
from etcdtui.ops.engine.plan import Plan, Step

ALL_NODES = ""
"""Placeholder node name for steps that apply to all nodes."""


class End(NamedTuple):
    """The point at which a cancelled plan stops."""

    steps: int
    """Number of steps completed at that point."""
    down: str = ""
    """The nodes that would stay down if the plan stopped earlier. Empty if it can stop right away."""
    goes_back: bool = False
    """Whether the completed steps are undone then."""
    is_too_late: bool = False
    """Whether the plan is a rebuild that can no longer go back."""

    def announcement(self, plan: Plan) -> str:
        """Describe what happens after a cancel."""
        if self.goes_back:
            return "going back after this step; the old data is kept"
        if self.is_too_late:
            return f"too late to go back, the data is replaced; stopping {self.sentence(plan, why=False)}"
        return f"stopping {self.sentence(plan)}"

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
    down = ", ".join(sanitize(name) or "all nodes" for name in down_after(plan, begun, idle))
    count = begun
    is_too_late = False

    if begun and plan.rebuilds and plan.has(Trait.FOUNDS):
        if any(map(_commits, plan.steps[:begun])):
            is_too_late = True
            count = max(begun, _steps_until_started(plan))
        elif down or not plan.is_mid_rebuild:
            # A resume that has stopped no node only pauses again.
            return End(begun, down, goes_back=True)

    while down_after(plan, count, idle):
        count += 1
    return End(count, down, is_too_late=is_too_late)


def _commits(step: Step) -> bool:
    """Return whether a step of a rebuild gives up old data, or lets clients write to the new data."""
    return step.final or step.has(Trait.STARTS) or isinstance(step.args, AbandonVolume)


def _steps_until_started(plan: Plan) -> int:
    """Return the number of steps after which a rebuild has started each of its nodes once."""
    counts: dict[str, int] = {}
    for count, step in enumerate(plan.steps, 1):
        if step.has(Trait.STARTS):
            counts.setdefault(_node_of(step), count)
    return max(counts.values(), default=0)


def can_end_wait(plan: Plan, index: int) -> bool:
    """Return whether a step is a wait that can be cancelled, because no earlier step has stopped a node."""
    return isinstance(plan.steps[index].args, Wait) and not any(
        s.has(Trait.STOPS) for s in plan.steps[:index]
    )


def _node_of(step: Step) -> str:
    return ALL_NODES if step.has(Trait.ALL_NODES) else step.node or "?"


def _starts(step: Step) -> bool:
    return step.has(Trait.STARTS) or isinstance(step.args, ReplaceVolume)
