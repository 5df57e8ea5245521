"""Summarizes a plan that has ended: what changed, the cluster's state, and what to do next.

The summary uses only the stored plan and the results of its steps, so resumed plans get one too.
"""

from collections.abc import Iterable, Iterator

from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Note, NoteKind, Topic, task, warning
from etcdtui.model.state.availability import Service, service_of
from etcdtui.model.state.quorum import is_responding, is_unknown, quorum_status
from etcdtui.model.text import name_list, plural, sanitize, upper_first
from etcdtui.ops.arguments.backups import SaveFirst
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.recovery import REVISION_BUMP
from etcdtui.ops.engine.cancelling import stopped_nodes
from etcdtui.ops.engine.plan import Outcome, Result, Rollback, Summary
from etcdtui.ops.shared.recovery.steps import RESTART_WATCHERS
from etcdtui.suggestions import Command


def summarize(result: Result, before: ClusterState, after: ClusterState) -> Summary:
    """Return the summary of a plan, given the cluster's state before and after it."""
    plan = result.plan
    is_done = result.outcome is Outcome.DONE
    is_gone = is_done and plan.removes_cluster
    tasks = [
        note for note in next_steps(result) if note.kind is NoteKind.TASK and note.topic is not Topic.ARCHIVE
    ]
    if is_done and _watchers_may_be_stale(result, before, after):
        tasks.insert(0, RESTART_WATCHERS)
    if not tasks and not is_gone and result.outcome is not Outcome.REFUSED:
        tasks = _suggestions(result, after)
    warnings = [note for note in result.notes if note.kind is NoteKind.WARNING]
    return Summary(
        sanitize(f"{_change(result) if is_done else _interruption(result)}."),
        "" if is_gone else sanitize(" ".join(f"{part}." for part in _describe_cluster(after))),
        tuple(dict.fromkeys(map(sanitize, _details(result) if is_done else _first_snapshot(result)))),
        _unique((*warnings, *(warning(condition.problem) for condition in result.remaining))),
        _unique(tasks),
    )


def next_steps(result: Result) -> tuple[Note, ...]:
    """Return everything that a plan has left to the operator, most urgent first."""
    resume, undo = (Command(name, (result.plan.id,)) for name in ("resume", "undo"))
    back = [task("undo the plan", undo)] if result.offers_undo else []
    fixes = [condition.fix for condition in (*result.broken, *result.remaining) if condition.fix]
    if result.broken:
        again = [task("once it is fixed, check again", resume)] if result.can_resume else []
        return _unique((*back, *fixes, *result.notes, *again))
    if result.can_resume:
        back.insert(0, task("finish the plan", resume))
    elif result.rollback is Rollback.FAILED:
        back.insert(0, task("fix the cause, then continue the interrupted plan", Command("plans")))
    return _unique((*back, *result.notes, *fixes))


def _unique(notes: Iterable[Note]) -> tuple[Note, ...]:
    return tuple(dict.fromkeys(notes))


def _change(result: Result) -> str:
    """Describe the change of a successful plan."""
    if not result.steps_done:
        return f"Nothing was changed: {result.message}"
    closings = (*(step.closing for step in reversed(result.step_results)), result.plan.closing)
    return next(filter(None, closings), f'Finished "{result.plan.subject}": {result.message}')


def _details(result: Result) -> Iterator[str]:
    """Begin with the details that were found out after the last step."""
    yield from result.summary.details
    yield from (note.sentence() for note in result.notes if note.topic is Topic.ARCHIVE)
    for step, step_result in zip(result.plan.steps, result.step_results, strict=False):
        if step.has(Trait.REPORTED) and step_result.text and not step_result.archive:
            yield step_result.text


def _first_snapshot(result: Result) -> Iterator[str]:
    """A plan that has gone wrong is the one whose snapshot may be needed."""
    for step, step_result in zip(result.plan.steps, result.step_results, strict=False):
        if isinstance(step.args, SaveFirst):
            yield step_result.text


def _interruption(result: Result) -> str:
    """Describe how far a plan got. `Result.message` has the cause."""
    title = f'"{"undo: " if result.plan.undoes else ""}{result.plan.subject}"'
    total = len(result.plan.steps)
    step = f"step {result.steps_done + 1} of {total}"
    if result.broken:
        return f"Failed: after {title}, {result.message}"
    if result.outcome is Outcome.REFUSED:
        return f"Refused {title}: nothing was changed"
    if result.outcome is Outcome.CANCELLED:
        progress = f"after {result.steps_done} of {plural(total, 'step')}"
        if result.is_too_late:
            return f"Too late to cancel {title}: the data is replaced. Stopped {progress}"
        return f"Cancelled {title} {progress}" + (f"; {result.rollback.value}" if result.rollback else "")
    if result.goes_back:
        return f"Cancelled {title}, but could not go back"
    text = f"The result of {title} is unknown" if result.outcome is Outcome.UNKNOWN else f"Failed {title}"
    return f"{text} at {step}" + (f"; {result.rollback.value}" if result.rollback else "")


def _describe_cluster(state: ClusterState) -> Iterator[str]:
    quorum = quorum_status(state)
    leader = state.leader_row
    running = [node.name for node in state.nodes if node.run_state.has_process]
    has_figures = quorum.known and bool(state.answers)
    if running and not has_figures and stopped_nodes(state) and service_of(state) is Service.NO_QUORUM:
        yield f"No quorum: only {name_list(running)} {'is' if len(running) == 1 else 'are'} running"
        return
    if not state.answers:
        is_stopped = state.nodes and all(node.run_state.has_ended for node in state.nodes)
        yield "All nodes are stopped" if is_stopped else "No member responds"
        return
    if not (quorum.known or quorum.confirmed):
        yield "The member list has not been read yet"
    elif quorum.confirmed or quorum.is_uncertain:
        yield upper_first(quorum.sentence())
    elif quorum.responding < quorum.quorum:
        yield f"No quorum: {quorum.responding} of {quorum.voters} voters responding"
    elif not quorum.has_quorum or leader is None or not (is_responding(leader) or is_unknown(leader)):
        # Followers report a dead leader until their election timeout.
        yield f"{quorum.responding} of {quorum.voters} voters responding, no leader yet"
    else:
        voters = "1 voter" if quorum.voters == 1 else f"{quorum.count_text()}, leader {leader.name}"
        yield f"{voters}, failure tolerance {quorum.failure_tolerance}"
    if learners := [member.label for member in state.members if member.is_learner]:
        yield f"{plural(len(learners), 'learner')}: {', '.join(learners)}"
    if state.alarms:
        yield f"Alarm {', '.join(sorted({alarm.kind for alarm in state.alarms}))} is active"


def _watchers_may_be_stale(result: Result, before: ClusterState, after: ClusterState) -> bool:
    """Return whether a restore that might not bump the revision has left it below the old one."""
    old, new = (max((status.revision for status in state.answers), default=0) for state in (before, after))
    return new < (old or REVISION_BUMP) and any(n.topic is Topic.UNCERTAIN_BUMP for n in result.plan.notes)


def _suggestions(result: Result, state: ClusterState) -> list[Note]:
    """Return the next steps for a plan that leaves no tasks."""
    suggestions = [note for note in result.plan.notes if note.kind is NoteKind.SUGGESTION]
    if not stopped_nodes(state):
        suggestions = [note for note in suggestions if note.topic is not Topic.START_AGAIN]
    if suggestions and result.outcome is Outcome.DONE:
        return suggestions
    quorum = quorum_status(state)
    is_healthy = quorum.has_quorum and quorum.healthy + quorum.unknown == quorum.voters and not state.alarms
    is_settled = result.outcome in (Outcome.DONE, Outcome.CANCELLED)
    return [] if is_healthy and is_settled else [task("check the cluster", Command("diagnose"))]
