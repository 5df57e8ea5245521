"""Finds interrupted plans and creates the plans that resume or undo them.

These are ordinary plans with a review, guards and audit log lines. `Plan.origin` names the interrupted plan.
If a step was running when its console exited, its verification shows whether it took effect. If not, the step
is repeated. That is safe because every executor checks the cluster before it acts.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace

from etcdtui.errors import StoreError, UsageError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.membership import member_by_urls
from etcdtui.model.quorum import quorum_status
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.engine import executors, guards
from etcdtui.ops.engine.action import member_ids
from etcdtui.ops.engine.node_names import with_current_node_names
from etcdtui.ops.engine.plan import (
    AFTERWARDS,
    CLOSING_CHECK,
    WAIT_CALL,
    Args,
    Check,
    Plan,
    Step,
    bind_member,
    wait_step,
)
from etcdtui.ops.engine.plan_migration import notes_of
from etcdtui.ops.engine.store import PlanStore, StepStatus, StoredPlan
from etcdtui.ops.engine.verifications import run_check

_REBUILDS = ("restore", "recover-quorum", "salvage")
_SAVES = {"snapshot.save", "backup.save"}
_NOTHING_TO_UNDO = {
    "restore.rehearse", "node.require-data", "v2.save", "dependents.wait", "dependents.reset", "alarm.clear",
    CLOSING_CHECK,
}  # fmt: skip
"""Steps that need a lock but leave nothing to undo."""
_NEED_STOPPED_NODE = ("data.shelve", "node.set-aside", "node.restore", "release.switch")
"""Steps that need a stopped node. ``node.prepare`` is absent because `_archive_again` stops its node."""
_SKIPPED_ON_REPEAT = ("node-running", "node-stopped", "no-member")
"""Guards that fail once their step has taken effect, so they are dropped when the step is repeated."""
_FINAL_FAILURE = re.compile(
    r"make a new plan|plan again:|run change-address again|; rolled back:| differs?\b"
)
"""Matches the failures that repeating the step does not solve."""


@dataclass(frozen=True, slots=True)
class InterruptedPlan:
    """A stored plan that stopped before all of its steps were done."""

    entry: StoredPlan
    why: str
    """One sentence that names the step at which the plan was interrupted, and the cause."""

    @property
    def id(self) -> str:
        return self.entry.id

    @property
    def title(self) -> str:
        return self.entry.plan.title

    @property
    def started(self) -> str:
        """The start time, in RFC 3339 format and UTC."""
        return self.entry.saved

    @property
    def progress(self) -> tuple[tuple[str, str], ...]:
        """The title and status of each step."""
        return tuple((step.title, str(mark)) for step, mark in self._marked)

    @property
    def done(self) -> tuple[Step, ...]:
        """The completed steps, including the steps of earlier plans that this plan resumed."""
        return (*self.entry.before, *(step for step, mark in self._marked if mark is StepStatus.DONE))

    @property
    def open(self) -> tuple[tuple[Step, StepStatus], ...]:
        """The remaining steps, with the status of each."""
        return tuple((step, mark) for step, mark in self._marked if mark is not StepStatus.DONE)

    @property
    def executed(self) -> tuple[Step, ...]:
        """The completed steps, followed by the steps that may have taken effect."""
        return (*self.done, *(step for step, mark in self.open if mark is not StepStatus.PENDING))

    @property
    def archived(self) -> tuple[str, ...]:
        """Descriptions of the data archives that the plan created and that only this plan can move back."""
        pairs = zip(self.entry.plan.steps, self.entry.states, strict=True)
        moved = (state for step, state in pairs if step.verb == "data.shelve")
        return tuple(state.result for state in moved if state.mark is StepStatus.DONE)

    @property
    def _marked(self) -> tuple[tuple[Step, StepStatus], ...]:
        pairs = zip(self.entry.plan.steps, self.entry.states, strict=True)
        return tuple((step, state.mark) for step, state in pairs)


def archive_task(result: str) -> str:
    """Return the line of `Result.next_steps` for the result of ``data.shelve``; empty without data."""
    node, _, path = result.partition(": its data is in ")
    return (
        f"the old data of {node} is archived in {path}; delete it once you no longer need it" if path else ""
    )


def done_before(store: PlanStore, plan: Plan) -> tuple[Step, ...]:
    """Return the completed steps of the plan that `plan` resumes. Raises StoreError."""
    if not plan.origin or plan.undoes:
        return ()
    entry = store.get(plan.origin)
    return InterruptedPlan(entry, "").done if entry is not None else ()


def interrupted_plans(store: PlanStore, state: ClusterState) -> tuple[InterruptedPlan, ...]:
    """Return a cluster's interrupted plans, oldest first. `store.problems` lists damaged files.

    A plan is marked as finished instead if a later restore or recovery has superseded it, or if all its steps
    completed but its console exited before recording that.
    """
    plans = []
    for entry in store.entries():
        is_ours = _same_cluster(entry.plan, state)
        if entry.running or not (is_ours or entry.plan.cluster_name == state.name):
            continue
        if all(step.mark is StepStatus.DONE for step in entry.states) or _is_superseded(entry, store):
            try:
                store.retire(entry.id)
            except StoreError as error:
                store.problems.append(str(error))
        elif is_ours:
            plans.append(
                InterruptedPlan(_with_current_node_names(entry, state), _describe_interruption(entry))
            )
    return tuple(plans)


def _is_superseded(entry: StoredPlan, store: PlanStore) -> bool:
    """Return whether a later plan has rebuilt the cluster that an interrupted plan was working on.

    Such a plan has an old cluster ID, so it is hidden while the cluster answers. In the next outage no ID is
    known, and it would come back and offer to replace the current data.
    """
    plan, finished = entry.plan, store.finished()
    continued = {other.plan.origin for other in finished + PlanStore(store.directory).entries()}
    for other in finished:
        later = other.plan
        is_elsewhere = bool(plan.place and later.place) and plan.place != later.place
        if later.cluster_name != plan.cluster_name or is_elsewhere or other.saved <= entry.saved:
            continue
        # If a clock was set back, the "later" plan may in fact have created this plan's cluster.
        if later.founds is not None and later.founds in (plan.cluster_id, *plan.clusters):
            continue
        # A recovery that keeps the cluster ID leaves other kinds of plans valid.
        replaces = later.action in _REBUILDS and (plan.action in _REBUILDS or later.founds is not None)
        if replaces and not later.undoes and other.id not in continued and _has_rebuilt(other):
            return True
    return False


def _has_rebuilt(entry: StoredPlan) -> bool:
    """Return whether a restore or recovery got its cluster running, even if a final check failed."""
    if all(state.mark is StepStatus.DONE for state in entry.states):
        return True
    done = InterruptedPlan(entry, "").done
    return any(step.verify is not None and step.verify.name == "cluster-founded" for step in done)


def _with_current_node_names(entry: StoredPlan, state: ClusterState) -> StoredPlan:
    before = with_current_node_names(replace(entry.plan, steps=entry.before), state).steps
    return replace(entry, plan=with_current_node_names(entry.plan, state), before=before)


def _same_cluster(plan: Plan, state: ClusterState) -> bool:
    if guards.is_elsewhere(plan.place, state):
        return False
    if plan.cluster_id is None or state.cluster_id is None:
        return plan.cluster_name == state.name
    return state.cluster_id in (plan.cluster_id, plan.founds)


def _describe_interruption(entry: StoredPlan) -> str:
    steps = entry.plan.steps
    number, mark = next((i, s.mark) for i, s in enumerate(entry.states) if s.mark is not StepStatus.DONE)
    position = f"step {number + 1} of {len(steps)} ({sanitize(steps[number].title)})"
    if entry.outcome is not None:
        return f"{entry.outcome} at {position}: {sanitize(entry.message, 300)}"
    when = "during" if mark is StepStatus.RUNNING else "before"
    return f"its console exited {when} {position}"


def with_member_id(interrupted: InterruptedPlan, state: ClusterState) -> InterruptedPlan:
    """Return the plan with the ID of the member that it was adding when it was interrupted.

    A plan stores the ID before it starts the member's node. So if the plan has only the peer URLs and the
    member with these URLs has started, another client added that member later.
    """
    entry = interrupted.entry
    for step, mark in interrupted.open:
        if step.verb != "member.add" or mark is StepStatus.PENDING or step.args.get("member") is not None:
            continue
        member = member_by_urls(state.members, step.args["peer_urls"])
        if member is not None and not member.started:
            steps = bind_member(entry.plan.steps, step.args["peer_urls"], member.id)
            entry = replace(entry, plan=replace(entry.plan, steps=steps))
    return replace(interrupted, entry=entry)


def _is_gone(step: Step, state: ClusterState) -> bool:
    """Return whether a step would remove a member that is no longer in the member list."""
    listed = {member.id for member in state.members}
    known = state.members_known and not state.members_error
    return step.verb == "member.remove" and known and step.args.get("member") not in (None, *listed)


def _check_additions(interrupted: InterruptedPlan, state: ClusterState) -> None:
    """Raise UsageError if another client has removed an added member or taken over its node."""
    if not state.members_known or state.members_error:
        return
    hint = f"etcdtui forget {interrupted.id}, and start over"
    listed = {member.id for member in state.members}
    joined = [s for s in (*interrupted.done, *(s for s, _ in interrupted.open)) if s.verb == "member.add"]
    waiting = [step.args for step, _ in interrupted.open]
    for step in joined:
        node, member = step.args["node"], step.args.get("member")
        name = sanitize(node or ", ".join(step.args["peer_urls"]))
        if member is not None and member not in listed and any(a.get("member") == member for a in waiting):
            raise UsageError(f"member {member:x}, which was added as {name}, has been removed since", hint)
        row = state.row_of_node(node) if node else None
        if member is None and row is not None and row.member is not None:
            raise UsageError(f"{name} has since been added as member {row.member.hex_id}", hint)


def serves_again(interrupted: InterruptedPlan, state: ClusterState) -> bool:
    """Return whether the cluster that a plan was replacing has quorum again, so clients may be writing."""
    plan = interrupted.entry.plan
    if not state.members_known or state.cluster_id == plan.founds:
        return False
    alone = ("data.copy", "node.force-new")
    is_recovery = any(step.verb in alone for step in (*interrupted.done, *plan.steps))
    # A recovery adds members only after it has archived the data of the old cluster.
    has_grown = any(step.verb == "member.add" for step in interrupted.executed)
    recovered = is_recovery and (len(state.members) == 1 or has_grown)
    old = state.cluster_id in plan.clusters and not recovered
    return old and state.leader_id is not None and quorum_status(state).has_quorum


def _skip_to_new_cluster(interrupted: InterruptedPlan, state: ClusterState) -> InterruptedPlan:
    """If the new cluster is already serving, mark all steps that create it as done."""
    steps, states = interrupted.entry.plan.steps, interrupted.entry.states
    for number, step in enumerate(steps):
        if step.verify is not None and step.verify.name == "cluster-founded":
            if not run_check(step.verify, state).done:
                break
            # Whoever started the nodes may not have restarted their dependents.
            done = (
                old if earlier.verb == "dependents.reset" else replace(old, mark=StepStatus.DONE)
                for earlier, old in zip(steps, states[:number], strict=False)
            )
            return replace(interrupted, entry=replace(interrupted.entry, states=(*done, *states[number:])))
    return interrupted


def finish_plan(interrupted: InterruptedPlan, state: ClusterState, plan_id: str) -> Plan:
    """Return a plan of the remaining steps.

    Raises UsageError if no steps remain or another client has interfered.
    """
    interrupted = _skip_to_new_cluster(with_member_id(interrupted, state), state)
    _check_additions(interrupted, state)
    plan, steps = interrupted.entry.plan, []
    happened: list[Step] = []
    for step, mark in interrupted.open:
        if executors.other_member(step, state):
            continue
        if mark is StepStatus.PENDING:
            steps += [*_archive_again(interrupted, step), step]
        elif step.verify is not None and not step.again and run_check(step.verify, state).done:
            happened.append(step)
            steps.append(_verify_only(step))
        else:
            steps += [*_archive_again(interrupted, step), _repeat(step)]
    if not steps:
        raise UsageError(f"no steps remain of {sanitize(plan.title)!r}", f"etcdtui forget {interrupted.id}")
    steps = [
        *_start_again(interrupted, state),
        *_stop_again(interrupted, state),
        *_save_v2_again(interrupted),
        *steps,
    ]
    gone = guards.removed_by((*interrupted.done, *happened))
    has_tasks = any(line.startswith(AFTERWARDS) for line in plan.consequences)
    archives = [AFTERWARDS + task for task in map(archive_task, interrupted.archived) if task and has_tasks]
    return replace(
        plan,
        id=plan_id,
        title=f"finish: {plan.title.removeprefix('finish: ')}",
        steps=tuple(steps),
        notes=notes_of((*_progress_summary(interrupted), *plan.consequences, *archives)),
        member_ids=tuple(mid for mid in plan.member_ids if mid not in gone),
        members=member_ids(state),
        origin=interrupted.id,
        undoes=False,
        # Steps that were completed earlier are not part of this plan.
        undone_before=max(0, plan.undone_before - len(plan.steps) + len(steps)),
    )


def can_finish(interrupted: InterruptedPlan, state: ClusterState) -> bool:
    """Return whether resuming can finish a plan, once the cause of its failure is gone."""
    try:
        rest = finish_plan(interrupted, state, interrupted.id)
    except UsageError:
        return False
    is_same_cluster = all(guards.evaluate(check, state).ok for check in guards.cluster_checks(rest))
    return is_same_cluster and not _FINAL_FAILURE.search(interrupted.entry.message)


def can_undo(interrupted: InterruptedPlan, state: ClusterState) -> bool:
    try:
        undo_plan(interrupted, state, interrupted.id)
    except UsageError:
        return False
    return True


def _start_again(interrupted: InterruptedPlan, state: ClusterState) -> list[Step]:
    """Return steps to restart the nodes that the plan had started and that have stopped since."""
    last: dict[str, Step] = {}
    for step in interrupted.done:
        if step.verb.startswith("node."):
            last[step.args["node"]] = step
    ended = {n.name for n in state.nodes if n.run_state.has_ended}
    return [_repeat(step) for name, step in last.items() if step.verb == "node.start" and name in ended]


def _stop_again(interrupted: InterruptedPlan, state: ClusterState) -> list[Step]:
    """Return steps to stop nodes that are running again but must be stopped for the remaining steps."""
    last = {step.args["node"]: step for step in interrupted.done if step.verb in ("node.stop", "node.start")}
    needed = {step.args["node"] for step, _ in interrupted.open if step.verb in _NEED_STOPPED_NODE}
    running = {n.name for n in state.nodes if n.run_state.has_process}
    return [_repeat(s) for name, s in last.items() if s.verb == "node.stop" and name in needed & running]


def _save_v2_again(interrupted: InterruptedPlan) -> list[Step]:
    """Return the step that saves the v2 keys, if a node still has its old data and so may have run since."""
    pending = (step for step, mark in interrupted.open if mark is StepStatus.PENDING)
    nodes = {step.args["node"] for step in pending if step.verb == "data.shelve"}
    saves = [s for s in interrupted.done if s.verb == "v2.save" and nodes.intersection(s.args["nodes"])]
    return [replace(step, guards=()) for step in saves[:1]]


def _archive_again(interrupted: InterruptedPlan, step: Step) -> list[Step]:
    """Return steps to archive a node's data again before it is prepared, because it may have run since."""
    if step.verb != "node.prepare":
        return []
    own = [done for done in interrupted.done if done.args.get("node") == step.args["node"]]
    archived = any(done.verb == "node.set-aside" for done in own)
    again = [_repeat(done) for done in own if archived and done.verb in ("node.stop", "node.set-aside")]
    # By now the node belongs to the new member.
    ref = {key: step.args.get(key) for key in ("member", "peer_urls")}
    return [replace(done, args={**done.args, **ref}) for done in again]


def undo_plan(interrupted: InterruptedPlan, state: ClusterState, plan_id: str) -> Plan:
    """Return a plan that undoes the steps that were or may have been executed, in reverse order.

    Raises UsageError if none of them can be undone.
    """
    interrupted = with_member_id(interrupted, state)
    executed = _without_repeats(interrupted.executed)
    if final := next((step for step in executed if step.final), None):
        raise UsageError(
            f"cannot undo: {sanitize(final.title)!r} is irreversible", f"etcdtui resume {interrupted.id}"
        )
    steps: tuple[Step, ...] = ()
    unadded = [
        s.args["peer_urls"] for s in executed if s.verb == "member.add" and s.args.get("member", 0) is None
    ]
    undone = [step.own_undo for step in reversed(executed) if step.own_undo is not None]
    # If the old cluster is serving again, a member that runs on a copy has newer data than the archive.
    in_use = serves_again(interrupted, state) and any(step.verb == "data.copy" for step in executed)
    for step in undone:
        if executors.other_member(step, state) or _is_gone(step, state):
            continue
        if in_use and step.verb.startswith("data."):
            continue
        if "member" in step.args and step.args.get("peer_urls") in unadded:
            continue
        # Several steps can share an undo step, such as removing a member. Run it only the first time.
        if all(_call(step) != _call(other) for other in steps):
            steps += (_repeat(step),)
    if not steps and (gone := next((s for s in undone if s.verb == "member.remove"), None)):
        # The member was never added or is already gone, so the plan only verifies that.
        check = Check("member-gone", {**gone.args, "member": gone.args["member"] or 0})
        steps = (wait_step(f"check: {gone.title}", check, 30.0),)
    changes = [
        step
        for step in executed
        if step.verb in _SAVES or not (step.verb in _NOTHING_TO_UNDO or executors.only_reads([step]))
    ]
    lasting = [step for step in changes if step.own_undo is None]
    plan = interrupted.entry.plan
    if not steps:
        if not changes:
            raise UsageError("nothing was changed yet", f"etcdtui forget {interrupted.id}, or resume it")
        raise UsageError(
            f"nothing of {sanitize(plan.title)!r} can be undone",
            f"etcdtui resume {interrupted.id}, or etcdtui forget {interrupted.id}",
        )
    consequences = [f"undoes: {', '.join(sanitize(s.title) for s in steps)}"]
    if lasting:
        consequences.append(f"cannot be undone: {', '.join(sanitize(step.title) for step in lasting)}")
    return replace(
        plan,
        id=plan_id,
        title=f"undo: {plan.title.removeprefix('finish: ').removeprefix('undo: ')}",
        steps=steps,
        notes=notes_of((*_progress_summary(interrupted), *consequences)),
        cluster_id=plan.cluster_id if plan.cluster_id is not None else state.cluster_id,
        member_ids=(),
        members=member_ids(state),
        origin=interrupted.id,
        undoes=True,
        undone_before=0,
    )


def _without_repeats(steps: Sequence[Step]) -> list[Step]:
    """Remove the steps that a resumed plan repeated, keeping the first occurrence of each."""
    out: list[Step] = []
    for step in steps:
        same = (_call(step), step.undo and _call(step.undo))
        if all(same != (_call(other), other.undo and _call(other.undo)) for other in out):
            out.append(step)
    return out


def _call(step: Step) -> tuple[str, Args]:
    return step.verb, step.args


def _progress_summary(interrupted: InterruptedPlan) -> tuple[str, ...]:
    done = len(interrupted.done)
    return (f"{plural(done, 'step')} {'was' if done == 1 else 'were'} done before; {interrupted.why}",)


def _verify_only(step: Step) -> Step:
    """Return a step that only waits for the verification of a step that has already taken effect."""
    return replace(step, verb="wait", args={}, title=f"check: {step.title}", call=WAIT_CALL, guards=())


def _repeat(step: Step) -> Step:
    """Return a step for repeating, without the guards that would refuse if it already took effect."""
    return replace(step, guards=tuple(g for g in step.guards if g.name not in _SKIPPED_ON_REPEAT))
