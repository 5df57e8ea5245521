"""Creates the plan for the action given on the command line."""

from __future__ import annotations

import argparse
import math
import time
from typing import Any

from etcdtui.cli.session import wait_for_snapshot
from etcdtui.errors import GuardRefused, MembersUnknown, UsageError
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.text import sanitize
from etcdtui.ops.engine.guards import is_temporary
from etcdtui.ops.engine.plan import Plan
from etcdtui.ops.engine.runner import CHECK_INTERVAL, GUARD_WAIT
from etcdtui.runtime.session import Session


def prepared(session: Session, timeout: float, args: argparse.Namespace, given: dict[str, Any]) -> Plan:
    """Return the plan, retrying for a while if a check fails for a temporary reason."""
    if (span := given.get("last")) is not None:
        from etcdtui.runtime.keys.revisions import revision_at

        # This command has only just started polling, so use the history recorded by consoles and `record`.
        keep = "use --keep or --revision; `etcdtui record` keeps the history"
        revision, _ = revision_at(session.profile, time.time() - span, keep)
        given = {**{name: value for name, value in given.items() if name != "last"}, "revision": revision}
    deadline = time.monotonic() + GUARD_WAIT
    while True:
        snapshot = wait_for_snapshot(session, timeout)
        if snapshot.nodes and any(row.member is not None and row.node is None for row in snapshot.rows):
            # Hosts are discovered from the member list, so they appear one poll after their members.
            snapshot = wait_for_snapshot(session, timeout)
        try:
            row = _find_row(snapshot, args.node) if hasattr(args, "node") else None
            plan = session.prepare(args.action, row, given)
            if not args.dry_run and any(step.verb in ("member.add", "member.remove") for step in plan.steps):
                # One scrape shows the uptimes, so the plan need not watch the members for 5 s first.
                session.read_metrics(math.inf)
            return plan
        except (GuardRefused, MembersUnknown):
            if not is_temporary(snapshot) or time.monotonic() >= deadline:
                raise
        time.sleep(CHECK_INTERVAL)


def _find_row(snapshot: ClusterState, word: str) -> EndpointRow:
    """Return the row with this name, ID, endpoint or discovered address. Raises UsageError."""
    row = snapshot.find(word) or next(
        (row for row in snapshot.rows if row.node is not None and ("address", word) in row.node.details), None
    )
    if row is not None:
        return row
    if snapshot.answers and not snapshot.members_known:
        problem = f"{sanitize(snapshot.name)}: cannot look up {sanitize(word)!r} without the member list"
        raise MembersUnknown(problem, sanitize(snapshot.members_error) or "give its endpoint")
    names = ", ".join(sanitize(row.name) for row in snapshot.rows)
    raise UsageError(
        f"{sanitize(snapshot.name)}: node {sanitize(word)!r} not found",
        f"available: {names}" if names else "no nodes known",
    )
