"""Creates the plan for the action given on the command line."""

from __future__ import annotations

import argparse
import math
import time
from functools import partial
from typing import Any

from etcdtui.cli.session import wait_for_snapshot
from etcdtui.errors import MembersUnknown, UsageError
from etcdtui.model.cluster import ClusterState, EndpointRow, RunState
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.engine.retry import retry_if_temporary
from etcdtui.runtime.session import Session

DISCOVERY_POLLS = 4
"""The maximum number of extra polls for host discovery. It needs one, or more after a timeout."""
DISCOVERY_WAIT = 5.0
"""Seconds after which no extra poll starts, because the host of a member may never be discovered."""


def prepared(session: Session, timeout: float, args: argparse.Namespace, given: dict[str, Any]) -> Plan:
    """Return the plan of the command's action, once the cluster has been polled."""
    if (span := given.get("last")) is not None:
        from etcdtui.runtime.keys.revisions import revision_at

        # This command has only just started polling, so use the history recorded by consoles and `record`.
        keep = "use --keep or --revision; `etcdtui record` keeps the history"
        revision, _ = revision_at(session.profile, time.time() - span, keep)
        given = {**{name: value for name, value in given.items() if name != "last"}, "revision": revision}
    poll = partial(_poll_with_hosts, session, timeout)
    row = retry_if_temporary(lambda state: _find_row(state, args.node) if "node" in args else None, poll)
    plan = session.prepare(args.action, row, given)
    if not args.dry_run and any(step.verb in ("member.add", "member.remove") for step in plan.steps):
        # One scrape shows the uptimes, so the plan need not watch the members for 5 s first.
        session.read_metrics(math.inf)
    return plan


def _poll_with_hosts(session: Session, timeout: float) -> ClusterState:
    """Poll the cluster, and again while the hosts of its members may still be discovered."""
    state = wait_for_snapshot(session, timeout)
    deadline = time.monotonic() + DISCOVERY_WAIT
    for _ in range(DISCOVERY_POLLS):
        if not state.nodes or not any(map(_awaits_host, state.rows)) or time.monotonic() > deadline:
            break
        state = wait_for_snapshot(session, timeout)
    return state


def _awaits_host(row: EndpointRow) -> bool:
    """Return whether a member has no host yet, or a discovered host whose state is not known yet."""
    if (node := row.node) is None:
        return row.member is not None
    return node.run_state is RunState.UNKNOWN and not node.unreachable and "address" in dict(node.details)


def _find_row(state: ClusterState, word: str) -> EndpointRow:
    """Return the row with this name, ID, endpoint or discovered address. Raises UsageError."""
    row = state.find(word) or next(
        (row for row in state.rows if row.node is not None and ("address", word) in row.node.details), None
    )
    if row is not None:
        return row
    if state.answers and not state.members_known:
        problem = f"{sanitize(state.name)}: cannot look up {sanitize(word)!r} without the member list"
        raise MembersUnknown(problem, sanitize(state.members_error) or "give its endpoint")
    names = ", ".join(sanitize(row.name) for row in state.rows)
    raise UsageError(
        f"{sanitize(state.name)}: node {sanitize(word)!r} not found",
        f"available: {names}" if names else "no nodes known",
    )
