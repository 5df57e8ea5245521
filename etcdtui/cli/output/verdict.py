"""Presents the verdict as a list of problems, a next step and an exit code."""

from collections.abc import Sequence

from etcdtui import exit_codes
from etcdtui.model.cluster import ClusterState, EndpointRow, Route
from etcdtui.model.health import sentence_of
from etcdtui.model.state.availability import Absence, is_spare, reason_of
from etcdtui.model.state.quorum import cut_off, views
from etcdtui.model.text import sanitize
from etcdtui.model.verdict import judge
from etcdtui.suggestions import Command
lazy from etcdtui.model.findings import explained_verdict
lazy from etcdtui.model.findings.consistency import identity, revisions


def problems(state: ClusterState) -> list[str]:
    """Return the cluster's problems, most important first. Our own timeout is the last entry."""
    messages = [record.sentence() for record in reversed(state.unfinished)]
    messages += [state.data_loss.sentence()] if state.data_loss else []
    verdict = judge(state)
    if verdict.service.is_outage or (state.members_known and not verdict.serves and not state.timed_out):
        messages.append(verdict.seen)
    if not (state.members_known or verdict.serves or state.timed_out):
        unread = ": ".join(filter(None, ("cannot read the member list", sanitize(state.members_error))))
        messages.append(unread if state.rows else "no endpoints")
    if lost := [sanitize(row.name) for row in cut_off(state)]:
        messages.append(f"{', '.join(lost)} cut off from the leader: {sanitize(views(state))}")
    messages += [
        _describe_missing(state, row)
        for row, absence in verdict.missing
        if absence is not Absence.LEADERLESS and not (row.is_pending and state.timed_out)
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


def _describe_missing(state: ClusterState, row: EndpointRow) -> str:
    condition = "not a member" if is_spare(state, row) else row.state.value
    return f"{sanitize(row.name)} is {condition} ({sanitize(reason_of(state, row))})"


def _inconsistencies(state: ClusterState) -> list[str]:
    listed = {member.id for member in state.members}
    answers = filter(None, (row.reading.answer for row in state.rows))
    are_members = all(state.is_ours(status) and status.member_id in listed for status in answers)
    has_clone = any(row.reading.route is Route.CLONE for row in state.rows)
    if are_members and not has_clone and not state.revision_gaps:
        return []
    return [f.message for check in (identity, revisions) for f in check(state) if f.is_problem]


def next_step(state: ClusterState, target: Sequence[str]) -> str:
    """Return the verdict's manual steps. `target` has the cluster's arguments."""
    return sentence_of(explained_verdict(state).next_step.manual, target)


def interrupted_plans(state: ClusterState, target: Sequence[str]) -> list[str]:
    """Return a line for each interrupted plan of this account, with its next command.

    The `next_step` of an outage covers the plan that has caused it.
    """
    is_outage = judge(state).service.is_outage
    lines = []
    for record in (*state.unfinished, *state.outdated_records):
        is_next_step = record in state.unfinished[-1:] and record.replaces_data and is_outage
        if not record.is_own or is_next_step:
            continue

        resume, forget = (Command(name, (record.plan,)).shown(target) for name in ("resume", "forget"))
        dismissal = "" if record in state.unfinished else f", or dismiss it with {forget}"
        lines.append(f"{record.sentence()}: review what is left with {resume}{dismissal}")
    return lines


def exit_code(messages: list[str], state: ClusterState) -> int:
    if not messages:
        return 0
    return exit_codes.NO_QUORUM if judge(state).service.is_outage else exit_codes.FAILED
