"""Summarizes a plan that has ended: what changed, the cluster's state, and what to do next.

The summary uses only the stored plan and the results of its steps, so resumed plans get one too.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator

from etcdtui.model.cluster import ClusterState
from etcdtui.model.quorum import is_responding, is_unknown, quorum_status
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.engine.plan import UNDO_FAILED, Outcome, Plan, Result, Summary
from etcdtui.ops.engine.resume import archive_task
from etcdtui.ops.recovery.actions import WATCHER_NOTES
from etcdtui.ops.recovery.executors import REVISION_BUMP

_WARNING = "warning: "
_PAST = {
    "add": "added", "bootstrap": "bootstrapped", "change": "changed", "compact": "compacted",
    "create": "created", "decommission": "decommissioned", "defragment": "defragmented", "delete": "deleted",
    "disable": "disabled", "disarm": "disarmed", "downgrade": "downgraded", "drop": "dropped",
    "enable": "enabled", "free": "freed", "grow": "grew", "harden": "hardened", "kill -9": "killed",
    "move": "moved", "promote": "promoted", "remove": "removed", "renew": "renewed", "replace": "replaced",
    "restart": "restarted", "restore": "restored", "salvage": "salvaged", "save": "saved", "set": "set",
    "shrink": "shrank", "start": "started", "stay": "stayed", "stop": "stopped", "tear": "tore",
    "trust": "trusted", "unharden": "unhardened", "unset": "unset", "upgrade": "upgraded", "write": "wrote",
    "give": "gave",
}  # fmt: skip
"""The past tense of the verbs that start the titles of plans."""
_VERB = rf"({'|'.join(_PAST)})(?= )"
_REPORTED = frozenset({
    "backup.save", "certs.local", "data.salvage", "hash.compare", "keys.count",
    "member.defrag", "node.retire", "node.set-aside", "profile.update", "snapshot.save", "v2.save",
})  # fmt: skip
"""Steps whose results have paths or figures that the operator needs later."""
_TASK = re.compile(
    r"(?:then |afterwards, |^)((?:scale back to|start etcd on the new host|its data directory must be empty"
    r"|give all clients|restart all clients with watches|the alarm will return).*)"
)
"""Matches the lines of a review that leave a task to the operator, but lack the prefix `AFTERWARDS`."""
_COMMAND = re.compile(r"`(etcdtui [^`]*?)(?: PROFILE)?( --[^`]*)?`")
_STOPPING = ("stop-node", "kill-node", "stop-all")


def summarize(result: Result, before: ClusterState, after: ClusterState) -> Summary:
    """Return the summary of a plan, given the cluster's state before and after it."""
    plan, is_done = result.plan, result.outcome is Outcome.DONE
    is_gone = is_done and plan.action == ("bootstrap" if plan.undoes else "destroy")
    warnings = [text.removeprefix(_WARNING) for text in result.next_steps if text.startswith(_WARNING)]
    warnings += [
        text for line in result.step_results for text in re.split(f"(?:^|[;:,] ){_WARNING}", line)[1:]
    ]
    tasks = [text for text in result.next_steps if not text.startswith(_WARNING)]
    if is_done and not plan.undoes:
        named = _commands(tasks)
        tasks[:0] = [task for task in _planned_tasks(result, before, after) if not named & _commands([task])]
    warnings += [condition.problem for condition in result.remaining]
    fixes = [condition.fix for condition in (*result.broken, *result.remaining)]
    tasks = [*way_back(result), *fixes, *tasks] if result.broken else [*way_back(result), *tasks, *fixes]
    if result.broken and result.can_resume:
        tasks.append(f"once it is fixed, run `etcdtui resume {plan.id}` to check again")
    elif result.can_resume:
        tasks.insert(0, f"to finish, run `etcdtui resume {plan.id}`")
    elif result.rollback == UNDO_FAILED:
        tasks.insert(0, "fix the cause, then continue the interrupted plan: `etcdtui plans`")
    if not tasks and not is_gone and result.outcome is not Outcome.REFUSED:
        tasks.append(_suggestion(result, after))
    return Summary(
        sanitize(f"{_change(result, before) if is_done else _interruption(result)}."),
        "" if is_gone else sanitize(" ".join(f"{part}." for part in _describe_cluster(after))),
        _clean(_details(result) if is_done else ()),
        _clean(warnings),
        _clean(_COMMAND.sub(r"`\1 PROFILE\2`", task) for task in tasks),
    )


def way_back(result: Result) -> tuple[str, ...]:
    """Return the task that undoes a plan that has broken the cluster's service, if it can be undone."""
    return (f"to go back, run `etcdtui undo {result.plan.id} PROFILE`",) if result.offers_undo else ()


def _clean(lines: Iterable[str]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(sanitize(line) for line in lines if line))


def _commands(tasks: Iterable[str]) -> set[str]:
    return {name for task in tasks for name in re.findall(r"`etcdtui ([\w-]+)", task)}


def _title(plan: Plan) -> str:
    return plan.title.removeprefix("finish: ")


def _change(result: Result, before: ClusterState) -> str:
    """Describe the change of a successful plan."""
    plan, title = result.plan, _title(result.plan)
    if not result.steps_done:
        return f"Nothing was changed: {result.message}"
    if title.startswith("undo: "):
        lasting = [line for line in plan.consequences if line.startswith("cannot be undone: ")]
        return "; ".join((f'Undid "{title.removeprefix("undo: ")}"', *lasting))
    if plan.action in ("purge", "undelete"):
        # The title has the planned number of keys, which includes keys that were skipped.
        return result.message.partition(". To ")[0]
    if survivor := re.fullmatch(r"recover .* from (.*) \(force new cluster\)", title):
        # An earlier attempt may already have bumped the revision.
        row = None if plan.origin else before.row_of_node(survivor[1])
        status = row.reading.answer if row else None
        revision = f" at revision {status.revision}" if status and status.revision else ""
        return f"Quorum recovered from {survivor[1]}{revision}"
    title = title.replace("rotate the CA, round", "CA rotation, round")
    has_clauses = plan.action in ("scale", "certs-rotate-ca")
    start = "(^|: | and )" if has_clauses else "(^)"
    text, count = re.subn(start + _VERB, lambda match: match[1] + _PAST[match[2]], title)
    return text[0].upper() + text[1:] if count else f'Finished "{title}": {result.message}'


def _details(result: Result) -> Iterator[str]:
    for step, text in zip(result.plan.steps, result.step_results, strict=False):
        # The runner appends the result of the verification, which repeats the cluster's state.
        effect = text.rsplit("; ", 1)[0] if step.verify else text
        if step.verb in _REPORTED:
            yield effect
        elif step.verb == "data.shelve" and archive_task(text) not in result.next_steps:
            yield archive_task(text).rpartition("; ")[0]


def _interruption(result: Result) -> str:
    """Describe how far a plan got. `Result.message` has the cause."""
    title, total = f'"{_title(result.plan)}"', len(result.plan.steps)
    step = f"step {result.steps_done + 1} of {total}"
    if result.broken:
        return f"Failed: after {title}, {result.message}"
    if result.outcome is Outcome.REFUSED:
        return f"Refused {title}: nothing was changed"
    if result.outcome is Outcome.CANCELLED:
        return f"Cancelled {title} after {result.steps_done} of {plural(total, 'step')}"
    text = f"The result of {title} is unknown" if result.outcome is Outcome.UNKNOWN else f"Failed {title}"
    return f"{text} at {step}" + (f"; {result.rollback}" if result.rollback else "")


def _describe_cluster(state: ClusterState) -> Iterator[str]:
    quorum, leader = quorum_status(state), state.leader_row
    if not state.answers:
        is_stopped = state.nodes and all(node.run_state.has_ended for node in state.nodes)
        yield "All nodes are stopped" if is_stopped else "No member responds"
        return
    if quorum.confirmed or quorum.is_uncertain or not quorum.known:
        yield quorum.sentence().capitalize()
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


def _planned_tasks(result: Result, before: ClusterState, after: ClusterState) -> Iterator[str]:
    """Yield the tasks that are named in a plan's review or result, but not in `Result.next_steps`."""
    may_bump, restart_watchers = WATCHER_NOTES
    old, new = (max((status.revision for status in state.answers), default=0) for state in (before, after))
    for line in result.plan.consequences:
        if line.startswith(may_bump) and new < (old or REVISION_BUMP):
            yield restart_watchers
        if match := _TASK.match(line.removeprefix(_WARNING)):
            yield match[1]
    if result.plan.action == "purge":
        for sentence in result.message.split(". To ", 2)[1:]:
            purpose, _, command = sentence.partition(", run ")
            yield f"to {purpose}, run `etcdtui {command}`"


def _suggestion(result: Result, state: ClusterState) -> str:
    """Return a next step for a plan that names none. Empty if nothing is left to do."""
    plan, quorum = result.plan, quorum_status(state)
    if result.outcome is Outcome.DONE and not plan.undoes:
        if plan.action in _STOPPING and (stopped := [n.name for n in state.nodes if n.run_state.has_ended]):
            # A node's name is untrusted, and the operator may paste the command into a shell.
            is_one = re.fullmatch(r"\w[\w.-]*", " ".join(stopped), re.ASCII)
            return f"to start again, run `etcdtui {f'start {stopped[0]}' if is_one else 'start-all'}`"
        if plan.action == "bootstrap":
            return "save a first snapshot: `etcdtui snapshot save`"
        if plan.action == "compact":
            return "to shrink the database files, run `etcdtui defrag`"
        if plan.action == "salvage" and plan.founds is None:
            return "review the second plan of the salvage, which lists the recoverable data"
    is_healthy = quorum.has_quorum and quorum.healthy + quorum.unknown == quorum.voters and not state.alarms
    is_settled = result.outcome in (Outcome.DONE, Outcome.CANCELLED)
    return "" if is_healthy and is_settled else "check the cluster: `etcdtui diagnose`"
