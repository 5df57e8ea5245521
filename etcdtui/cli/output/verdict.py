"""Lists the problems of an unhealthy cluster and chooses the exit code."""

from __future__ import annotations

from etcdtui import exit_codes
from etcdtui.model.cluster import ClusterState, Route, State
from etcdtui.model.state.quorum import cut_off, quorum_status, views
from etcdtui.model.text import sanitize

_BAD = (State.DOWN, State.UNKNOWN, State.NOT_PERMITTED)


def problems(state: ClusterState) -> list[str]:
    """Return the cluster's problems, most important first. Our own timeout is the last entry."""
    messages = [state.data_loss.sentence()] if state.data_loss else []
    quorum = quorum_status(state)
    if state.timed_out and not state.members_known:
        pass
    elif not state.rows:
        messages.append("no endpoints")
    elif state.behind_proxy:
        messages += [] if quorum.confirmed else ["a linearizable read through the gRPC proxy failed"]
    elif not state.members_known:
        reason = sanitize(state.members_error)
        messages.append("cannot read the member list" + (f": {reason}" if reason else ""))
    if (
        quorum.known
        and quorum.voters
        and not quorum.has_quorum
        and not (state.timed_out and quorum.is_uncertain)
    ):
        messages.append(quorum.sentence())
    if lost := [sanitize(row.name) for row in cut_off(state)]:
        messages.append(f"{', '.join(lost)} cut off from the leader: {sanitize(views(state))}")
    messages += [
        f"{sanitize(row.name)} is {row.state.value} ({sanitize(row.reading.reason)})"
        for row in state.rows
        if row.state in _BAD and (row.member or row.endpoint) and row.reading.route is not Route.HIDDEN
        if not (row.is_pending and state.timed_out)
    ]
    messages += _inconsistencies(state)
    messages += [
        f"alarm {sanitize(a.kind)} on {sanitize(state.label(a.member_id))}" for a in state.alarms or ()
    ]
    if state.provider_error and not state.nodes_timed_out:
        messages.append(sanitize(state.provider_error))
    if state.timed_out:
        messages.append(sanitize(state.timeout_sentence()))
    return messages


def _inconsistencies(state: ClusterState) -> list[str]:
    listed = {member.id for member in state.members}
    answers = filter(None, (row.reading.answer for row in state.rows))
    are_members = all(state.is_ours(status) and status.member_id in listed for status in answers)
    has_clone = any(row.reading.route is Route.CLONE for row in state.rows)
    if are_members and not has_clone and not state.revision_gaps:
        return []
    # Importing the health checks takes longer than polling a cluster.
    from etcdtui.model.findings.consistency import identity, revisions

    return [f.message for check in (identity, revisions) for f in check(state) if f.is_problem]


def is_out_of_service(state: ClusterState) -> bool:
    """Return whether quorum is lost or, if the voters are unknown, whether every endpoint is down."""
    quorum = quorum_status(state)
    if state.behind_proxy and state.answers:
        return not quorum.confirmed
    if quorum.known and quorum.voters:
        return not quorum.has_quorum and not quorum.is_uncertain
    asked = [row.state for row in state.rows if row.endpoint]
    return bool(asked) and set(asked) == {State.DOWN}


def exit_code(messages: list[str], state: ClusterState) -> int:
    if not messages:
        return 0
    return exit_codes.NO_QUORUM if is_out_of_service(state) else exit_codes.FAILED
