"""Keeps a console from offering remedies that the planner would refuse."""

import time
from collections.abc import Callable, Hashable, Iterator, Mapping

from etcdtui.errors import OptionNeeded
from etcdtui.model.cluster import ClusterState, Damage
from etcdtui.model.findings import findings as polled_findings
from etcdtui.model.health import Remedy
from etcdtui.runtime.diagnosis.remedies import RemedyPlanner, start_obstacles
from etcdtui.runtime.worker import Worker
from etcdtui.tasks import Tasks

RETRY_INTERVAL = 10.0
"""Seconds until a console plans a refused remedy again although the cluster looks the same."""


class RemedyWatcher:
    """Plans the remedies of an open console in the background, whenever its problems change.

    Args:
        planner: returns the planner for a state.
        publish: receives `refused_remedies`, `damaged_data` and `start_obstacles` of `ClusterState`.
    """

    def __init__(
        self,
        tasks: Tasks,
        planner: Callable[[ClusterState], RemedyPlanner],
        publish: Callable[[frozenset[str], tuple[Damage, ...], Mapping[str, str]], None],
    ) -> None:
        self._planner = planner
        self._publish = publish
        self._planned_for: Hashable = None
        self._planned_at = 0.0
        self._state = ClusterState("")
        self._worker = Worker(tasks, "remedies", self._plan)

    def update(self, state: ClusterState) -> None:
        """Take note of a new state; does not block. A healthy cluster causes no planning."""
        candidates = tuple(_candidates(state))
        if not candidates and not state.refused_remedies:
            self._planned_for = None
            return
        rows = tuple((row.key, row.state, row.node and row.node.run_state) for row in state.rows)
        retry = state.refused_remedies and time.monotonic() - self._planned_at > RETRY_INTERVAL
        if (candidates, rows) != self._planned_for or retry:
            self._planned_for, self._state, self._planned_at = (candidates, rows), state, time.monotonic()
            self._worker.wake(again=True)

    def plan_again(self, state: ClusterState) -> None:
        """Like `update`, also if the problems look the same. Files can change without a sign in a poll."""
        self._planned_for = None
        self.update(state)

    def _plan(self) -> None:
        state = self._state
        reasons = dict[Remedy, Exception]()
        planner = self._planner(state)
        for candidates in _candidates(state):
            planner.first_possible(candidates, reasons)
        damage = tuple(planner.find_damage(reasons))

        # The console asks for a missing option.
        refused = {remedy.key for remedy, error in reasons.items() if not isinstance(error, OptionNeeded)}
        answers = frozenset(refused), damage, start_obstacles(reasons)
        known = state.refused_remedies, state.damaged_data, state.start_obstacles
        if answers != known or state is not self._state:
            self._publish(*answers)


def _candidates(state: ClusterState) -> Iterator[tuple[Remedy, ...]]:
    return (finding.remedies for finding in polled_findings(state) if finding.remedies)
