"""The cluster state that a running plan decides on, and its age."""

import time
from dataclasses import replace

from etcdtui.model.cluster import ClusterState, EndpointRow, RunState, State
from etcdtui.ops.engine.executors import (
    Context,
)
from etcdtui.ops.engine.recent_poll import is_reusable

MAX_STEP_GAP = 0.05
"""Preconditions reuse the poll that has ended the last phase only if they follow it within these seconds."""


class Polls:
    """Polls the cluster for one plan, and knows when the last poll is as good as a new one."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self.state = context.state()
        self._requested_at = 0.0
        self._answered_at: float | None = None
        """None if the last poll belongs to an earlier step."""
        self._handed_on_at: float | None = None
        """When `state` was left for the next preconditions; None once they have run."""

    def refresh(self, *, settled: bool = False, not_before: float | None = None) -> None:
        """Get a fresh state. Members without a poll since this call, or `not_before`, are unknown."""
        self._requested_at = time.monotonic() if not_before is None else not_before
        if settled:
            state = self._context.settled(fresh=True)
        else:
            state = self._context.fresh(not_before=self._requested_at)
        self._answered_at = time.monotonic()

        rows = tuple(_unknown_if_older(row, self._requested_at) for row in state.rows)
        self.state = _without_old_stops(replace(state, rows=rows))

    @property
    def is_reusable(self) -> bool:
        return is_reusable(self._context, self.state, self._requested_at)

    @property
    def was_last_read(self) -> bool:
        """Whether the current step has polled, and has had no time to read anything else since."""
        return self._answered_at is not None and time.monotonic() - self._answered_at <= MAX_STEP_GAP

    def end_step(self) -> None:
        self._answered_at = None

    def hand_on(self) -> None:
        """Offer the last poll to the preconditions that follow at once."""
        self._handed_on_at = time.monotonic()

    def take_handed(self) -> bool:
        """Return whether the poll that has just ended is as good as a new one, only once."""
        handed_on_at, self._handed_on_at = self._handed_on_at, None
        has_just_ended = handed_on_at is not None and time.monotonic() - handed_on_at < MAX_STEP_GAP
        return has_just_ended and self.is_reusable


def _unknown_if_older(row: EndpointRow, not_before: float) -> EndpointRow:
    reading = row.reading
    if not reading.answered or reading.read_at is None or reading.read_at >= not_before:
        return row

    unknown = replace(reading, outcome=State.UNKNOWN, reason="timed out waiting for a fresh status")
    return replace(row, reading=unknown)


def _without_old_stops(state: ClusterState) -> ClusterState:
    """If the nodes were not listed, the state has their last list. A stopped one may be running by now."""
    if not state.provider_error:
        return state
    unknown = {
        node.name: replace(node, run_state=RunState.UNKNOWN, detail=state.provider_error)
        for node in state.nodes
        if node.run_state.has_ended
    }
    rows = (
        replace(row, node=unknown.get(row.node.name, row.node)) if row.node else row for row in state.rows
    )
    return replace(state, nodes=tuple(unknown.get(node.name, node) for node in state.nodes), rows=tuple(rows))
