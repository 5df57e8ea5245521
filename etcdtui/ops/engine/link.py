"""Waits for a lost SSH connection or API server, so that a plan does not leave members stopped."""

import time
from typing import Protocol

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError
from etcdtui.model.cluster import ClusterState, RunState
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.executors import Context
from etcdtui.ops.engine.plan import Plan, Step

LINK_TIMEOUT = 300.0
"""Seconds for which a plan waits each time that its connection is lost."""
MAX_LOSSES = 3
"""A phase of a step is tried again after at most this many losses."""
_PROBE_TIMEOUT = 30.0
"""Seconds to wait for the state of the nodes after the connection has returned."""
_INTERVAL = 1.0


class LinkTimeout(Exception):
    """The connection has not returned. It is no EtcdtuiError, which a verification would retry."""


class LinkReporter(Protocol):
    def __call__(self, text: str, *, is_notice: bool) -> None:
        """Show the text. A notice must stay visible."""


class Link:
    """The connections to the nodes of one plan, except for nodes that were out of reach at its start."""

    def __init__(self, plan: Plan, context: Context, report: LinkReporter) -> None:
        self._context = context
        self._report = report
        self._waits = 0
        self._waited = 0.0

        unreachable = {node.name for node in context.state().nodes if node.unreachable}
        self._nodes = {step.node for step in plan.steps if step.node} - unreachable

    @property
    def losses(self) -> int:
        """A number that grows with each loss, even if the connection has returned at once."""
        return self._waits + self._context.provider.observer.link_failures()

    def clock(self) -> float:
        """Return a monotonic time that omits the waits, so that they do not use up the timeouts of a step."""
        return time.monotonic() - self._waited

    def is_in_doubt(self, step: Step, state: ClusterState) -> bool:
        """Return whether a poll could not read the step's nodes."""
        unknown = {node.name for node in state.nodes if node.run_state is RunState.UNKNOWN}
        return bool(state.provider_error or unknown & self._nodes_of(step))

    def wait(self, step: Step) -> bool:
        """Block while a connection of the step is lost, and return whether it was. Raises LinkTimeout."""
        began = time.monotonic()
        observer = self._context.provider.observer
        reason = observer.lost_link(self._nodes_of(step))
        if not reason:
            return False

        limit = f"{LINK_TIMEOUT / 60:g} minutes"
        self._report(f"connection lost; waiting up to {limit} for it: {sanitize(reason)}", is_notice=True)
        deadline = time.monotonic() + LINK_TIMEOUT
        while reason:
            left = deadline - time.monotonic()
            if left <= 0:
                raise LinkTimeout(f"the connection has not returned within {limit}: {sanitize(reason)}")
            self._report(f"waiting for the connection, {left:.0f} s left", is_notice=False)
            time.sleep(_INTERVAL)
            reason = observer.lost_link(self._nodes_of(step))

        self._waits += 1
        self._wait_for_probes(step)
        self._waited += time.monotonic() - began
        return True

    def _wait_for_probes(self, step: Step) -> None:
        deadline = time.monotonic() + _PROBE_TIMEOUT
        while time.monotonic() < deadline:
            with suppress(EtcdtuiError):
                if not self.is_in_doubt(step, self._context.settled(fresh=True)):
                    self._report("the connection is back", is_notice=True)
                    return
            time.sleep(_INTERVAL)

    def _nodes_of(self, step: Step) -> set[str]:
        return self._nodes & {step.node} if step.node else self._nodes
