"""Lists the problems of an unhealthy cluster and chooses the exit code."""

from __future__ import annotations

from etcdtui import exit_codes
from etcdtui.model.cluster import ClusterState, Route, State
from etcdtui.model.quorum import cut_off, quorum_status, views
from etcdtui.model.text import sanitize

_BAD = (State.DOWN, State.UNKNOWN, State.NOT_PERMITTED)


def problems(snapshot: ClusterState) -> list[str]:
    """Return the cluster's problems, most important first."""
    messages = [snapshot.data_loss.sentence()] if snapshot.data_loss else []
    quorum = quorum_status(snapshot)
    if not snapshot.rows:
        messages.append("no endpoints")
    elif snapshot.behind_proxy:
        messages += [] if quorum.confirmed else ["a linearizable read through the gRPC proxy failed"]
    elif not snapshot.members_known:
        reason = sanitize(snapshot.members_error)
        messages.append("cannot read the member list" + (f": {reason}" if reason else ""))
    if quorum.known and quorum.voters and not quorum.has_quorum:
        messages.append(quorum.sentence())
    if lost := [sanitize(row.name) for row in cut_off(snapshot)]:
        messages.append(f"{', '.join(lost)} cut off from the leader: {sanitize(views(snapshot))}")
    messages += [
        f"{sanitize(row.name)} is {row.state.value} ({sanitize(row.reading.reason)})"
        for row in snapshot.rows
        if row.state in _BAD and (row.member or row.endpoint) and row.reading.route is not Route.HIDDEN
    ]
    messages += _inconsistencies(snapshot)
    messages += [
        f"alarm {sanitize(a.kind)} on {sanitize(snapshot.label(a.member_id))}" for a in snapshot.alarms or ()
    ]
    if snapshot.provider_error:
        messages.append(sanitize(snapshot.provider_error))
    return messages


def _inconsistencies(snapshot: ClusterState) -> list[str]:
    listed = {member.id for member in snapshot.members}
    answers = filter(None, (row.reading.answer for row in snapshot.rows))
    are_members = all(snapshot.is_ours(status) and status.member_id in listed for status in answers)
    has_clone = any(row.reading.route is Route.CLONE for row in snapshot.rows)
    if are_members and not has_clone and not snapshot.revision_gaps:
        return []
    # Importing the health checks takes longer than polling a cluster.
    from etcdtui.model.findings.consistency import identity, revisions

    return [f.message for check in (identity, revisions) for f in check(snapshot) if f.is_problem]


def is_out_of_service(snapshot: ClusterState) -> bool:
    """Return whether quorum is lost or, if the voters are unknown, whether every endpoint is down."""
    quorum = quorum_status(snapshot)
    if snapshot.behind_proxy and snapshot.answers:
        return not quorum.confirmed
    if quorum.known and quorum.voters:
        return not quorum.has_quorum and not quorum.is_uncertain
    asked = [row.state for row in snapshot.rows if row.endpoint]
    return bool(asked) and set(asked) == {State.DOWN}


def exit_code(messages: list[str], snapshot: ClusterState) -> int:
    if not messages:
        return 0
    return exit_codes.NO_QUORUM if is_out_of_service(snapshot) else exit_codes.FAILED
