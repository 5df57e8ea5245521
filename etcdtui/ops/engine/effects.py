"""Decides whether an interrupted step has taken effect, and which steps revert it.

A verification is no such proof by itself: a node is stopped both before and after its data is archived.
"""

from collections.abc import Sequence
from itertools import takewhile

from etcdtui.model.cluster import ClusterState, RunState
from etcdtui.model.state.membership import member_by_urls
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.cluster import Wait
from etcdtui.ops.arguments.members import ReplaceVolume
from etcdtui.ops.arguments.nodes import StopNode
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.engine.verifications import run_check


def has_taken_effect(step: Step, state: ClusterState) -> bool:
    """Return whether the cluster shows the step's own effect. If it does not, the step is repeated."""
    if step.verify is None or step.again:
        return False
    if isinstance(step.args, ReplaceVolume):
        # An earlier step has removed the old member, and a new one cannot start on the old volume.
        member = member_by_urls(state.members, step.args.peer_urls)
        return member is not None and member.started
    if isinstance(step.args, StopNode):
        # A unit that has failed is down too, but systemd may start it again.
        node = state.node(step.node)
        return node is not None and node.run_state is RunState.STOPPED and run_check(step.verify, state).done
    return step.has(Trait.SHOWS_EFFECT) and run_check(step.verify, state).done


def undo_steps(executed: Sequence[Step], pending: Sequence[Step]) -> list[Step]:
    """Return the steps that revert the executed ones, in the order to run them.

    A wait changes nothing, so its undo belongs to the step before it.
    """
    waits = takewhile(lambda step: isinstance(step.args, Wait), pending) if executed else ()
    return [undo for step in reversed((*executed, *waits)) if (undo := step.own_undo) is not None]
