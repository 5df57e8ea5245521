"""Retries planning while a refusal has a temporary cause, such as a leader election."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import TypeVar

from etcdtui.errors import GuardRefused, MembersUnknown
from etcdtui.model.cluster import ClusterState
from etcdtui.ops.engine.guards import is_temporary
from etcdtui.ops.engine.runner import CHECK_INTERVAL, GUARD_WAIT

T = TypeVar("T")


def retry_if_temporary(
    attempt: Callable[[ClusterState], T], poll: Callable[[], ClusterState], first: ClusterState | None = None
) -> T:
    """Return the result of `attempt`. A temporary refusal is retried with a new state, up to `GUARD_WAIT`.

    Args:
        poll: returns a new cluster state.
        first: the state for the first attempt; None to poll for it.
    """
    deadline = None
    state = first or poll()
    while True:
        try:
            return attempt(state)
        except (GuardRefused, MembersUnknown):
            # Count from the first refusal, because planning itself can be slow.
            deadline = deadline or time.monotonic() + GUARD_WAIT
            if not is_temporary(state) or time.monotonic() >= deadline:
                raise
        time.sleep(CHECK_INTERVAL)
        state = poll()
