"""Finds interrupted plans and creates the plans that resume or undo them.

These are ordinary plans with a review, checks and audit log lines. `Plan.origin` names the interrupted plan.
A step that was running when its console exited is repeated, unless the cluster shows its effect.
That is safe because every executor checks the cluster before it acts.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from etcdtui.errors import StoreError, UsageError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.identity import was_recreated
from etcdtui.model.notes import Note, NoteKind, Topic, effect
from etcdtui.model.state.membership import member_by_urls
from etcdtui.model.state.quorum import is_healthy_voter, quorum_status
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.arguments.backups import SaveStoppedNode
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.cluster import ResetDependents, Wait
from etcdtui.ops.arguments.members import (
    AddMember,
    ArchiveOldData,
    DecommissionNode,
    MemberGone,
    PrepareNode,
    RemoveMember,
)
from etcdtui.ops.arguments.nodes import StartNode, StopNode
from etcdtui.ops.arguments.purposes import Purpose
from etcdtui.ops.arguments.recovery import (
    ArchiveData,
    CopyData,
    ForceNewCluster,
    NewClusterHealthy,
    SaveV2Keys,
    ServesAlone,
    UnarchiveData,
)
from etcdtui.ops.arguments.rolling import CheckV2Store, VersionChange
from etcdtui.ops.engine import executors
from etcdtui.ops.engine.action import member_ids
from etcdtui.ops.engine.effects import has_taken_effect, undo_steps
from etcdtui.ops.engine.node_names import with_current_node_names
from etcdtui.ops.engine.plan import WAIT_CALL, Mode, Plan, Step, all_args, bind_member, wait_step
from etcdtui.ops.engine.records.lookup import belongs_to, is_same_place, moved_to
from etcdtui.ops.engine.records.store import PlanStore, StepStatus, StoredPlan
from etcdtui.ops.engine.safety.expectations import expect_members, replacement
from etcdtui.ops.engine.safety.identity import is_same_cluster, removed_by
from etcdtui.ops.engine.verifications import run_check
from etcdtui.suggestions import Command


@dataclass(frozen=True, slots=True)
class InterruptedPlan:
    """A stored plan that stopped before all of its steps were done."""

    entry: StoredPlan
    why: str
    """One sentence that names the step at which the plan was interrupted, and the cause."""
    reverted: StoredPlan | None = None
    """For an undo: the plan that it reverts, if that is still stored."""

    @property
    def forward(self) -> InterruptedPlan:
        """The plan that carried out the action: this plan, or the plan that it reverts."""
        return self if self.reverted is None else InterruptedPlan(self.reverted, "")

    @property
    def is_mid_rebuild(self) -> bool:
        """See `Plan.is_mid_rebuild`."""
        plan = self.entry.plan
        steps = (*self.entry.before, *plan.steps) if plan.undoes else self.executed
        has_moved = any(
            isinstance(s.args, (ArchiveData, SaveStoppedNode)) or s.has(Trait.REPLACES_DATA) for s in steps
        )
        return has_moved and (Purpose.REBUILDS in plan.purpose or bool(plan.clusters))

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
    def all_steps(self) -> tuple[Step, ...]:
        """The steps of this plan, after the completed steps of the plans that it resumed."""
        return (*self.entry.before, *self.entry.plan.steps)

    @property
    def executed(self) -> tuple[Step, ...]:
        """The completed steps, followed by the steps that may have taken effect."""
        return (*self.done, *(step for step, mark in self.open if mark is not StepStatus.PENDING))

    @property
    def notes(self) -> tuple[Note, ...]:
        """The tasks and archives that the completed steps have left."""
        return tuple(note for state in self.entry.states for note in state.notes)

    @property
    def archives(self) -> tuple[Note, ...]:
        """The archives of data that the plan has created and that only this plan can move back."""
        notes = (
            (*self.entry.plan.notes, *self.notes)
            if any(isinstance(step.args, ArchiveData) for step in self.done)
            else ()
        )
        return tuple(note for note in notes if note.topic is Topic.ARCHIVE)

    def command(self, name: str) -> Command:
        """Return ``resume``, ``undo`` or ``forget`` for this plan."""
        return Command(name, (self.id,))

    @property
    def _marked(self) -> tuple[tuple[Step, StepStatus], ...]:
        pairs = zip(self.entry.plan.steps, self.entry.states, strict=True)
        return tuple((step, state.mark) for step, state in pairs)


def done_before(store: PlanStore, plan: Plan, state: ClusterState) -> tuple[Step, ...]:
    """Return the steps that have taken effect in the plan that `plan` resumes. Raises StoreError."""
    entry = None if plan.starts_over else store.resumed_by(plan)
    if entry is None:
        return ()
    as_resumed = with_member_id(InterruptedPlan(_updated(entry, state), ""), state)
    return (*InterruptedPlan(entry, "").done, *_only_verified(as_resumed, plan))


def _only_verified(interrupted: InterruptedPlan, plan: Plan) -> list[Step]:
    """Return the steps that `_verify_only` has replaced, which a later resume must still know."""
    awaited = [step.verify for step in plan.steps if plan.mode.continues and isinstance(step.args, Wait)]
    repeated = [step.args for step in plan.steps]
    begun = (step for step, mark in interrupted.open if mark is not StepStatus.PENDING)
    return [step for step in begun if step.verify in awaited and step.args not in repeated]


def interrupted_plans(store: PlanStore, state: ClusterState) -> tuple[InterruptedPlan, ...]:
    """Return a cluster's interrupted plans, oldest first. `store.problems` lists damaged files.

    A plan is marked as finished instead if a later restore or recovery has superseded it, or if all its steps
    completed but its console exited before recording that.
    """
    plans = []
    for entry in store.entries():
        is_ours = belongs_to(entry, state)
        if entry.running or not (is_ours or entry.plan.cluster_name == state.name):
            continue

        if (found := as_interrupted(entry, store)) is None:
            try:
                store.retire(entry.id)
            except StoreError as error:
                store.problems.append(str(error))
        elif is_ours:
            reverted = found.reverted and _updated(found.reverted, state)
            plans.append(InterruptedPlan(_updated(entry, state), found.why, reverted))
    return tuple(plans)


def as_interrupted(entry: StoredPlan, store: PlanStore) -> InterruptedPlan | None:
    """Return a plan that is not running, or None if it is complete or superseded."""
    if all(step.mark is StepStatus.DONE for step in entry.states) or _is_superseded(entry, store):
        return None
    reverted = store.undone_by(entry.plan) if entry.plan.undoes else None
    return InterruptedPlan(entry, _describe_interruption(entry), reverted)


def _is_superseded(entry: StoredPlan, store: PlanStore) -> bool:
    """Return whether a later plan has rebuilt the cluster that an interrupted plan was working on.

    Such a plan would offer to replace the current data in the next outage.
    """
    plan = entry.plan
    finished = store.finished()
    continued = {other.plan.origin for other in finished + PlanStore(store.directory).entries()}
    for other in finished:
        later = other.plan
        if other.saved <= entry.saved or not is_same_place(plan, later.cluster_name, later.location):
            continue
        if not plan.location and was_recreated(plan.location.uid, later.location):
            continue
        # If a clock was set back, the "later" plan may in fact have created this plan's cluster.
        if later.new_cluster_id is not None and later.new_cluster_id in (plan.cluster_id, *plan.clusters):
            continue
        # A recovery that keeps the cluster ID leaves other kinds of plans valid.
        replaces = later.rebuilds and (Purpose.REBUILDS in plan.purpose or later.new_cluster_id is not None)
        if replaces and other.id not in continued and _has_rebuilt(other):
            return True
    return False


def _has_rebuilt(entry: StoredPlan) -> bool:
    """Return whether a restore or recovery got its cluster running, even if a final check failed."""
    if all(state.mark is StepStatus.DONE for state in entry.states):
        return True
    done = InterruptedPlan(entry, "").done
    return any(step.awaits(NewClusterHealthy) for step in done)


def _updated(entry: StoredPlan, state: ClusterState) -> StoredPlan:
    """Return the plan with today's names, and with each step tied to the plan's members."""
    steps = expect_members((*entry.before, *entry.plan.steps), entry.plan.members)
    plan = with_current_node_names(replace(moved_to(entry.plan, state), steps=steps), state)
    count = len(entry.before)
    return replace(entry, plan=replace(plan, steps=plan.steps[count:]), before=plan.steps[:count])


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
        add = step.args
        if not isinstance(add, AddMember) or mark is StepStatus.PENDING or add.member is not None:
            continue
        member = member_by_urls(state.members, add.peer_urls)
        if member is not None and not member.started:
            steps = bind_member(entry.plan.steps, add.peer_urls, member.id)
            entry = replace(entry, plan=replace(entry.plan, steps=steps))
    return replace(interrupted, entry=entry)


def _is_gone(step: Step, state: ClusterState) -> bool:
    """Return whether a step would remove a member that is no longer in the member list."""
    listed = {member.id for member in state.members}
    known = state.members_known and not state.members_error
    return isinstance(step.args, RemoveMember) and known and step.member not in (None, *listed)


def serves_again(interrupted: InterruptedPlan, state: ClusterState) -> bool:
    """Return whether the cluster that a plan was replacing has quorum again, so clients may be writing."""
    plan = interrupted.entry.plan
    if not state.members_known or state.cluster_id == plan.new_cluster_id:
        return False
    is_recovery = any(
        isinstance(step.args, (CopyData, ForceNewCluster)) for step in (*interrupted.done, *plan.steps)
    )
    # A recovery adds members only after it has archived the data of the old cluster.
    has_grown = any(isinstance(step.args, AddMember) for step in interrupted.executed)
    recovered = is_recovery and (len(state.members) == 1 or has_grown)
    old = state.cluster_id in plan.clusters and not recovered
    return old and state.leader_id is not None and quorum_status(state).has_quorum


def _skip_to_new_cluster(interrupted: InterruptedPlan, state: ClusterState) -> InterruptedPlan:
    """If the new cluster is already serving, mark all steps that create it as done."""
    steps = interrupted.entry.plan.steps
    states = interrupted.entry.states
    for number, step in enumerate(steps):
        if isinstance(step.verify, NewClusterHealthy):
            if not run_check(step.verify, state).done:
                break
            # Whoever started the nodes may not have restarted their dependents.
            done = (
                old if isinstance(earlier.args, ResetDependents) else replace(old, mark=StepStatus.DONE)
                for earlier, old in zip(steps, states[:number], strict=False)
            )
            return replace(interrupted, entry=replace(interrupted.entry, states=(*done, *states[number:])))
    return interrupted


def finish_plan(interrupted: InterruptedPlan, state: ClusterState, plan_id: str) -> Plan:
    """Return a plan of the remaining steps.

    The cluster must be in the state that the plan has left. Raises UsageError if no steps remain.
    """
    interrupted = _skip_to_new_cluster(with_member_id(interrupted, state), state)
    plan = interrupted.entry.plan
    steps = []
    happened: list[Step] = []
    for step, mark in interrupted.open:
        if executors.other_member(step, state):
            continue
        if mark is StepStatus.PENDING:
            steps += [*_archive_again(interrupted, step), step]
        elif has_taken_effect(step, state):
            happened.append(step)
            steps.append(_verify_only(step))
        else:
            steps += [*_archive_again(interrupted, step), _repeat(step)]
    if not steps:
        raise UsageError(
            f"no steps remain of {sanitize(plan.title)!r}",
            "dismiss it",
            command=interrupted.command("forget"),
        )
    steps = [
        *_start_again(interrupted, state),
        *_stop_again(interrupted, state),
        *_scale_down_again(interrupted, state),
        *_save_v2_again(interrupted),
        *_check_v2_again(interrupted),
        *steps,
    ]
    absent = (step for step in interrupted.executed if _is_gone(step, state))
    gone = removed_by((*interrupted.done, *happened, *absent))
    return replace(
        plan,
        id=plan_id,
        title=f"finish: {'undo: ' if plan.undoes else ''}{plan.subject}",
        steps=tuple(steps),
        notes=(_progress_note(interrupted), *_lasting_notes(plan), *interrupted.notes),
        member_ids=tuple(mid for mid in plan.member_ids if mid not in gone),
        members=member_ids(state),
        origin=interrupted.id,
        mode=Mode.RESUMED_UNDO if plan.undoes else Mode.RESUMED,
        is_mid_rebuild=interrupted.is_mid_rebuild,
        refusals=(),
        changed_since=(),
        starts_over=False,
        # Steps that were completed earlier are not part of this plan.
        undone_before=max(0, plan.undone_before - len(plan.steps) + len(steps)),
    )


def _lasting_notes(plan: Plan) -> Iterator[Note]:
    """Yield the notes that a resumed plan keeps. The planner's figures are outdated, so they are left out."""
    for note in plan.notes:
        is_statement = note.kind in (NoteKind.EFFECT, NoteKind.WARNING)
        if note.lines or not is_statement or note.topic not in (Topic.NONE, Topic.LOSS):
            yield note
        elif note.kind is NoteKind.WARNING:
            topic = Topic.EARLIER_LOSS if note.topic is Topic.LOSS else Topic.EARLIER
            yield replace(note, text=f"from an earlier review: {note.text}", topic=topic, risk=None)


def can_finish(interrupted: InterruptedPlan, state: ClusterState) -> bool:
    """Return whether resuming can finish a plan, once the cause of its failure is gone."""
    try:
        rest = finish_plan(interrupted, state, interrupted.id)
    except UsageError:
        return False
    return is_same_cluster(rest, state) and not interrupted.entry.final


def can_undo(interrupted: InterruptedPlan, state: ClusterState) -> bool:
    try:
        undo_plan(interrupted, state, interrupted.id)
    except UsageError:
        return False
    return True


def way_back(interrupted: InterruptedPlan, state: ClusterState) -> tuple[str, Command]:
    """Return the hint and the command for a plan that cannot be finished. A refused undo advises `resume`."""
    if can_undo(interrupted, state):
        return f"revert the plan with {interrupted.command('undo')}, or dismiss it", interrupted.command(
            "forget"
        )
    return "dismiss the plan", interrupted.command("forget")


def _start_again(interrupted: InterruptedPlan, state: ClusterState) -> list[Step]:
    """Return steps to restart the nodes that the plan had started and that have stopped since."""
    last = {step.node: step for step in interrupted.done if step.has(Trait.ON_OWN_NODE)}
    ended = {n.name for n in state.nodes if n.run_state.has_ended}
    starts = [
        _repeat(step) for name, step in last.items() if isinstance(step.args, StartNode) and name in ended
    ]
    if not starts or any(isinstance(step.args, AddMember) for step in interrupted.executed):
        return starts
    # The starts of a rebuild do not wait for a leader, which the remaining steps need.
    waits = [step for step in interrupted.done if step.awaits(ServesAlone) or step.awaits(NewClusterHealthy)]
    return [*starts, *(replace(step, guards=()) for step in waits[-1:] if isinstance(step.args, Wait))]


def _stop_again(interrupted: InterruptedPlan, state: ClusterState) -> list[Step]:
    """Return steps to stop nodes that are running again but must be stopped for the remaining steps."""
    last = {step.node: step for step in interrupted.done if isinstance(step.args, (StopNode, StartNode))}
    needed = {step.node for step, _ in interrupted.open if step.has(Trait.NEEDS_STOPPED_NODE)}
    running = {n.name for n in state.nodes if n.run_state.has_process}
    return [
        _repeat(step)
        for name, step in last.items()
        if isinstance(step.args, StopNode) and name in needed & running
    ]


def _scale_down_again(interrupted: InterruptedPlan, state: ClusterState) -> list[Step]:
    """Return the steps that begin the unfinished decommissionings of listed nodes. Their pods may be back."""
    unfinished = {step.node for step, _ in interrupted.open if isinstance(step.args, DecommissionNode)}
    begun = {step.node: step for step in interrupted.done if isinstance(step.args, DecommissionNode)}
    return [_repeat(step) for name, step in begun.items() if name in unfinished and state.node(name)]


def _save_v2_again(interrupted: InterruptedPlan) -> list[Step]:
    """Return the step that saves the v2 keys, if a node still has its old data and so may have run since."""
    pending = (step for step, mark in interrupted.open if mark is StepStatus.PENDING)
    nodes = {archive.node for archive in all_args(pending, ArchiveData)}
    for step in interrupted.done:
        if isinstance(step.args, SaveV2Keys) and nodes.intersection(step.args.nodes):
            return [replace(step, guards=())]
    return []


def _check_v2_again(interrupted: InterruptedPlan) -> list[Step]:
    """Return the checks for v2 keys on the nodes that still run the old version, and so may have new keys."""
    pending = [step for step, mark in interrupted.open if mark is StepStatus.PENDING]
    nodes = {step.node for step in pending if isinstance(step.args, VersionChange)}
    done = {step.node: step for step in interrupted.done if isinstance(step.args, CheckV2Store)}
    return [replace(step, guards=()) for node, step in done.items() if node in nodes]


def _archive_again(interrupted: InterruptedPlan, step: Step) -> list[Step]:
    """Return steps to stop a node and archive its data again before it is prepared: it may have run since."""
    prepare = step.args
    if not isinstance(prepare, PrepareNode):
        return []
    node_steps = [done for done in interrupted.done if done.node == prepare.node]
    archived = any(isinstance(done.args, ArchiveOldData) for done in node_steps)
    again = [
        _repeat(done) for done in node_steps if archived and isinstance(done.args, (StopNode, ArchiveOldData))
    ]
    # By now the node belongs to the new member.
    return [done.with_fields(member=prepare.member, peer_urls=prepare.peer_urls) for done in again]


def undo_plan(interrupted: InterruptedPlan, state: ClusterState, plan_id: str) -> Plan:
    """Return a plan that undoes the steps that were or may have been executed, in reverse order.

    Raises UsageError if none of them can be undone.
    """
    interrupted = with_member_id(interrupted, state)
    executed = _without_repeats(interrupted.executed)
    if final := next((step for step in executed if step.final), None):
        text = f"cannot undo: {sanitize(final.title)!r} is irreversible"
        raise UsageError(text, "finish it", command=interrupted.command("resume"))
    steps: tuple[Step, ...] = ()
    unadded = [add.peer_urls for add in all_args(executed, AddMember) if add.member is None]
    undone = undo_steps(executed, [step for step, mark in interrupted.open if mark is StepStatus.PENDING])
    in_use = _copies_in_use(interrupted, state)
    for step in undone:
        if executors.other_member(step, state) or replacement(step, state) or _is_gone(step, state):
            continue
        if step.node in in_use and isinstance(step.args, (ArchiveData, UnarchiveData)):
            continue
        if step.peer_urls and step.peer_urls in unadded:
            continue
        # Several steps can share an undo step, such as removing a member. Run it only the first time.
        if all(step.args != other.args for other in steps):
            steps += (_repeat(step),)
    if not steps and (gone := next((s for s in undone if isinstance(s.args, RemoveMember)), None)):
        # The member was never added or is already gone, so the plan only verifies that.
        check = MemberGone(gone.member or 0, gone.peer_urls, gone.node or None)
        steps = (wait_step(f"check: {gone.title}", check, 30.0),)
    changes = [
        step
        for step in executed
        if step.has(Trait.SAVES_SNAPSHOT)
        or not (step.has(Trait.NOTHING_TO_UNDO) or executors.only_reads([step]))
    ]
    lasting = [step for step in changes if step.own_undo is None]
    plan = interrupted.entry.plan
    if not steps:
        text = f"nothing of {sanitize(plan.title)!r} can be undone" if changes else "nothing was changed yet"
        hint = f"finish it with {interrupted.command('resume')}, or dismiss it"
        if plan.rebuilds:
            # Finishing it would replace the data that the operator wants to keep.
            hint = "dismiss it"
        raise UsageError(text, hint, command=interrupted.command("forget"))
    limits = [f"cannot be undone: {', '.join(sanitize(step.title) for step in lasting)}"] if lasting else []
    return replace(
        plan,
        id=plan_id,
        title=f"undo: {plan.subject}",
        steps=steps,
        notes=(_progress_note(interrupted), undoes_note(steps), *map(effect, limits)),
        closing="; ".join((f'Undid "{plan.subject}"', *limits)),
        cluster_id=plan.cluster_id if plan.cluster_id is not None else state.cluster_id,
        member_ids=(),
        members=member_ids(state),
        origin=interrupted.id,
        mode=Mode.UNDO,
        is_mid_rebuild=interrupted.is_mid_rebuild,
        refusals=(),
        changed_since=(),
        starts_over=False,
        undone_before=0,
    )


def undoes_note(steps: Sequence[Step]) -> Note:
    return effect(f"undoes: {', '.join(sanitize(step.title) for step in steps)}")


def _copies_in_use(interrupted: InterruptedPlan, state: ClusterState) -> set[str]:
    """Return the nodes that have rejoined the old cluster on a copy, which is newer than their archive.

    Only earlier releases left a copy unchanged, until their step `ForceNewCluster`. Any other copy has a
    single member, and would evict the others.
    """
    if not serves_again(interrupted, state):
        return set()
    copied = {step.node for step in interrupted.executed if isinstance(step.args, CopyData)}
    if any(
        isinstance(step.args, ForceNewCluster) and mark is StepStatus.PENDING
        for step, mark in interrupted.open
    ):
        return copied
    return copied & {row.node.name for row in state.voters if row.node and is_healthy_voter(state, row)}


def _without_repeats(steps: Sequence[Step]) -> list[Step]:
    """Remove the steps that a resumed plan repeated, keeping the first occurrence of each."""
    out: list[Step] = []
    for step in steps:
        same = (step.args, step.undo and step.undo.args)
        if all(same != (other.args, other.undo and other.undo.args) for other in out):
            out.append(step)
    return out


def _progress_note(interrupted: InterruptedPlan) -> Note:
    done = len(interrupted.done)
    return effect(f"{plural(done, 'step')} {'was' if done == 1 else 'were'} done before; {interrupted.why}")


def _verify_only(step: Step) -> Step:
    """Return a step that only waits for the verification of a step that has already taken effect."""
    return replace(step, args=Wait(), title=f"check: {step.title}", call=WAIT_CALL, commands=(), guards=())


def _repeat(step: Step) -> Step:
    """Return a step for repeating, without the preconditions that would refuse if it already took effect."""
    return replace(step, guards=tuple(check for check in step.guards if not check.has(Trait.FAILS_WHEN_DONE)))
