"""Retries planning while a refusal has a temporary cause, such as a leader election."""

import time
from collections.abc import Callable

from etcdtui.errors import GuardRefused, MembersUnknown
from etcdtui.model.cluster import ClusterState
from etcdtui.ops.engine.executors import Context
from etcdtui.ops.engine.running.gate import GUARD_WAIT
from etcdtui.ops.engine.safety.transition import is_in_transition
from etcdtui.ops.engine.waiting import CHECK_INTERVAL


def retry_during_transition[T](attempt: Callable[[ClusterState], T], context: Context) -> T:
    """Run `attempt` on the settled state. A temporary refusal is retried for up to `GUARD_WAIT`."""
    deadline = None
    state = context.settled()
    while True:
        try:
            return attempt(state)
        except GuardRefused, MembersUnknown:
            # Count from the first refusal, because planning itself can be slow.
            deadline = deadline or time.monotonic() + GUARD_WAIT
            if not is_in_transition(state) or time.monotonic() >= deadline:
                raise
        time.sleep(CHECK_INTERVAL)
        state = context.settled(fresh=True)
