"""Decides when a running plan uses its last poll again. On a remote cluster, each poll costs a round trip."""

import time

from etcdtui.model.cluster import ClusterState, RunState
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.members import RemoveMember
from etcdtui.ops.engine.executors import Context
from etcdtui.ops.engine.plan import Step

MAX_POLL_AGE = 0.5
"""Seconds from the start of a poll after which no check or step uses it any more."""


def is_reusable(context: Context, state: ClusterState, polled_at: float) -> bool:
    """Return whether a poll is remote and recent, and shows each voter as responding or as stopped."""
    if not context.provider.observer.is_remote or time.monotonic() - polled_at >= MAX_POLL_AGE:
        return False
    if state.pending or state.timed_out or state.provider_error:
        return False
    if not state.members_known or (state.members_error and state.answers):
        return False

    silent = [row.node for row in state.voters if not row.reading.answered]
    return all(node is not None and node.run_state is RunState.STOPPED for node in silent)


def takes_voter_away(step: Step) -> bool:
    """Return whether a step relies on the other voters, so that their poll must be its last read."""
    relies_on_others = any(guard.has(Trait.NEEDS_OTHER_VOTERS) for guard in step.guards)
    return relies_on_others or isinstance(step.args, RemoveMember)


def reusable_state(context: Context) -> ClusterState | None:
    """Return the latest state if it is reusable. The plan must not have changed etcd since its last poll."""
    state = context.state()
    polled_at = min((row.reading.read_at or 0.0 for row in state.voters), default=0.0)
    return state if is_reusable(context, state, polled_at) else None


def recent_state(context: Context) -> ClusterState:
    """Return the state for an executor: the poll for its preconditions if that is reusable, or a new one."""
    return reusable_state(context) or context.fresh()


def wait_for_next_poll(context: Context, seconds: float) -> float | None:
    """Pause a verification, and return the `not_before` of its next poll. None asks for a new one.

    A pause ends early because a poll has shown a change, so that poll is the one to judge.
    """
    began = time.monotonic()
    context.wait_for_change(seconds)
    ended = time.monotonic()
    if ended - began >= seconds or not context.provider.observer.is_remote:
        return None
    # The poll must still be reusable when the next step begins.
    return max(began, ended - MAX_POLL_AGE / 2)
