"""Helpers that wait for snapshots from a poller or session without sleeping."""

import threading
import time
from collections.abc import Callable

from etcdtui.model.cluster import ClusterState, State
from tests.support.timeouts import scaled_timeout


class Watch:
    """Collects snapshots and lets a test wait for the first one that satisfies a condition."""

    def __init__(self) -> None:
        self.seen: list[tuple[float, ClusterState]] = []
        self._cv = threading.Condition()

    def __call__(self, state: ClusterState) -> None:
        with self._cv:
            self.seen.append((time.monotonic(), state))
            self._cv.notify_all()

    def until(
        self, test: Callable[[ClusterState], bool], timeout: float = 25, since: float = 0
    ) -> tuple[float, ClusterState]:
        """Wait for the first matching snapshot published after `since`. Returns its time and the snapshot."""
        deadline = time.monotonic() + scaled_timeout(timeout)
        with self._cv:
            while True:
                for at, state in self.seen:
                    if at >= since and test(state):
                        return at, state
                left = deadline - time.monotonic()
                if left <= 0:
                    last = self.seen[-1][1] if self.seen else None
                    states = (
                        [(r.name, r.state.value, r.reading.reason) for r in last.rows] if last else "nothing"
                    )
                    raise AssertionError(f"not seen within {timeout} s; last: {states}")
                self._cv.wait(left)


def settled(count: int) -> Callable[[ClusterState], bool]:
    """Return a condition that is true when all `count` members respond and agree on a leader."""

    def test(state: ClusterState) -> bool:
        leaders = {s.leader for s in state.answers}
        return (
            state.members_known
            and len(state.members) == count
            and len(state.answers) == count
            and len(leaders) == 1
            and 0 not in leaders
        )

    return test


def state_of(name: str, state: State) -> Callable[[ClusterState], bool]:
    """Return a condition that is true when the named row is in this state."""
    return lambda s: any(r.name == name and r.state is state for r in s.rows)
