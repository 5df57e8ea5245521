"""Presents the verdict for one row: the step that it needs, or the effect of its failure."""

from etcdtui.model.cluster import ClusterState, EndpointRow, State
from etcdtui.model.state.availability import Absence
from etcdtui.model.state.quorum import after_losing, quorum_status, runs, views
from etcdtui.model.text import plural
from etcdtui.model.verdict import Verdict

_WORDS = {
    Absence.FROZEN: ("is frozen", "resume it{}"),
    Absence.BLOCKED: ("cannot run", "repair it{}"),
    Absence.UNREACHABLE: ("cannot be reached", "bring it{} back"),
    Absence.NO_DATA: ("has no usable data and must not start", ""),
}
"""A member's condition and its repair, unless it is just down."""


def row_hint(state: ClusterState, verdict: Verdict, row: EndpointRow) -> str:
    """Return one sentence about a row. Untrusted text."""
    if row.member is None and state.members_known:
        return f"{row.name} is not a member: quorum does not depend on it"
    if not (state.members_known or verdict.service.is_outage):
        return f"If {row.name} fails, the effect is unknown: the member list could not be read"
    if row.member is not None and row.member.is_learner:
        return f"If {row.name} fails, quorum is not affected: it is a learner"
    absence = verdict.absence(row)
    if absence is Absence.UNREAD or (absence is None and not row.reading.answered):
        return f"Status of {row.name} unknown"
    if absence is None:
        return _effect_of_failure(state, verdict, row)
    return f"{row.name} {_condition(state, verdict, row, absence)}"


def _condition(state: ClusterState, verdict: Verdict, row: EndpointRow, absence: Absence) -> str:
    needed = verdict.next_step.needed
    if absence is Absence.LEADERLESS:
        if verdict.serves:
            return f"is cut off from its peers: {views(state)}"
        electing = "is up and knows no leader: in an election, or cut off from its peers"
        return f"is up; {_step_for_others(verdict)}" if needed else electing
    condition, repair = _WORDS.get(absence, (f"is {row.routine_text or 'down'}", "start it{}"))
    if verdict.serves:
        quorum = quorum_status(state)
        others = "the others" if quorum.confirmed else f"{quorum.healthy} of {quorum.voters} voters"
        return f"{condition}; {others} maintain quorum"
    if absence is Absence.WAITING and needed:
        return f"is running and waits for its peers; {_step_for_others(verdict)}"
    if runs(row) and absence not in _WORDS:
        return condition if row.routine_text else "is running and does not respond"
    if needed and repair and _can_return(verdict):
        more = f" and {needed - 1} more" if needed > 1 else ""
        return f"{condition}; {repair.format(more)} to restore quorum"
    if absence is Absence.NO_DATA and _needs_recovery(verdict):
        return f"{condition}: recover the quorum"
    return f"{condition}; {_step_for_others(verdict)}" if needed else condition


def _needs_recovery(verdict: Verdict) -> bool:
    return any(remedy.action == "recover-quorum" for remedy in verdict.next_step.remedies)


def _can_return(verdict: Verdict) -> bool:
    """Return whether enough of the missing voters may still have their data."""
    others = (Absence.LEADERLESS, Absence.WAITING, Absence.NO_DATA)
    return sum(absence not in others for _, absence in verdict.missing) >= verdict.next_step.needed


def _step_for_others(verdict: Verdict) -> str:
    needed = verdict.next_step.needed
    if _needs_recovery(verdict):
        return "too few voters still have data: recover the quorum"
    if not _can_return(verdict):
        return "too few voters have data for a quorum"
    if len(verdict.rows(Absence.STOPPED, Absence.SILENT)) >= needed:
        return f"start {plural(needed, 'more voter')} to restore quorum"
    return f"bring back {plural(needed, 'more voter')} to restore quorum"


def _effect_of_failure(state: ClusterState, verdict: Verdict, row: EndpointRow) -> str:
    after = after_losing(state, [row])
    left = f"{after.healthy} of {after.voters} voters healthy"
    if state.quorum_confirmed:
        return f"If {row.name} fails, the effect is unknown: the other voters cannot be reached from here"
    if verdict.service.is_outage:
        return f"No quorum; if {row.name} also fails: {left}"
    if not verdict.serves:
        return f"Quorum unknown: cannot predict the effect if {row.name} fails"
    if not after.has_quorum:
        return f"If {row.name} fails, the cluster loses quorum: {left}, {after.quorum} required"
    election = "a new leader is elected and " if row.state is State.LEADER else ""
    return f"If {row.name} fails, {election}quorum holds with {after.healthy} of {after.voters} voters"
