"""Creates the plan for the action given on the command line."""

import argparse
import math
import time
from typing import Any

from etcdtui.config.record_names import record_name
from etcdtui.errors import MembersUnknown, UsageError
from etcdtui.model.cluster import EndpointRow
from etcdtui.model.text import name_list, sanitize
from etcdtui.ops.arguments.members import AddMember, RemoveMember
from etcdtui.ops.engine.plan import Plan
from etcdtui.runtime.keys.revisions import revision_at
from etcdtui.runtime.session import Session


def prepared(session: Session, args: argparse.Namespace, given: dict[str, Any]) -> Plan:
    """Return the plan of the command's action, once the cluster has been polled."""
    if (span := given.get("last")) is not None:
        # This command has only just started polling, so use the history recorded by consoles and `record`.
        keep = "use --keep or --revision; `etcdtui record` keeps the history"
        revision, _ = revision_at(record_name(session.profile, session.settled()), time.time() - span, keep)
        given = {**{name: value for name, value in given.items() if name != "last"}, "revision": revision}
    row = _find_row(session, args.node) if "node" in args else None
    plan = session.prepare(args.action, row, given)
    if not args.dry_run and any(isinstance(step.args, (AddMember, RemoveMember)) for step in plan.steps):
        # One scrape shows the uptimes, so the plan need not watch the members for 5 s first.
        session.read_metrics(math.inf)
    return plan


def _find_row(session: Session, word: str) -> EndpointRow:
    """Return the row with this name, ID, endpoint or address. Raises UsageError."""
    state = session.settled()
    if row := state.find(word):
        return row
    if state.answers and not state.members_known:
        problem = f"{sanitize(state.name)}: cannot look up {sanitize(word)!r} without the member list"
        raise MembersUnknown(problem, sanitize(state.members_error) or "give its endpoint")
    if not state.rows and (access := session.provider.host_access) is not None:
        raise UsageError(
            f"{sanitize(state.name)}: no etcd or data was found on {name_list(access.hosts())}",
            "name the host of another member too, in --ssh or in the profile's `hosts`",
        )
    names = ", ".join(sanitize(row.name) for row in state.rows)
    raise UsageError(
        f"{sanitize(state.name)}: node {sanitize(word)!r} not found",
        f"available: {names}" if names else "no nodes known",
    )
