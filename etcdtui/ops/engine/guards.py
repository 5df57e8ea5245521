"""Guards: named conditions that a planner attaches to a step, as pure functions of the cluster state.

A step lists its guards with their arguments. They are evaluated for the review, and again on a fresh state
right before the step. To add a guard, write a function and decorate it with `@guard`.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from functools import partial, wraps
from typing import Any, TypeVar, overload

from etcdtui.model.cluster import ClusterState, EndpointRow, Node, RunState, State
from etcdtui.model.identity import was_recreated
from etcdtui.model.notes import warning
from etcdtui.model.state.quorum import QuorumStatus, after_losing, is_responding, quorum_status
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.backups import SaveStoppedNode
from etcdtui.ops.arguments.base import CheckArgs, Trait
from etcdtui.ops.arguments.cluster import (
    MembersPresent,
    OnlyCopy,
    RecordsReadable,
    SameCluster,
    SameMembers,
    Settled,
)
from etcdtui.ops.arguments.members import RemoveMember, UpdatePeerUrls
from etcdtui.ops.arguments.nodes import Loss, NodeNotBack, NodeRunning, NodeStopped, QuorumAfterLoss
from etcdtui.ops.arguments.recovery import ArchiveData, CopyData
from etcdtui.ops.engine.plan import AnyCheck, Args, Check, Plan, Refusal, Step, checks, with_guard

MAX_STATUS_AGE = 5.0
"""A status older than this many seconds (or two refreshes, if longer) no longer proves a member healthy."""


@dataclass(frozen=True, slots=True)
class GuardResult:
    """The result of one guard, for the review and the runner."""

    check: Check
    ok: bool
    reason: str
    """One sentence: the reason for a refusal, or the condition that was confirmed."""
    overridable: bool = False
    """Whether the operator may override a refusal by typing the cluster's name."""
    warning: bool = False
    """Whether the guard passes with a warning."""
    loses_data: bool = False
    """Whether the refusal protects the only copy of data. It yields only to ``--accept-data-loss``."""
    final: bool = False
    """Whether the guard would refuse the same plan again, so that it is not offered for resuming."""

    @classmethod
    def of(cls, refusal: Refusal) -> GuardResult:
        return cls(
            Check(refusal.check),
            False,
            refusal.reason,
            refusal.overridable,
            loses_data=refusal.loses_data,
            final=refusal.final,
        )

    def yields(self, *, override: bool, accept_data_loss: bool) -> bool:
        """Return whether the plan may run with these decisions of the operator."""
        return self.ok or (self.overridable and override) or (self.loses_data and accept_data_loss)


@dataclass(frozen=True, slots=True)
class Answer:
    """The return value of a guard function. See `GuardResult` for the fields."""

    ok: bool
    reason: str
    overridable: bool = False
    loses_data: bool = False
    final: bool = False


C = TypeVar("C", bound=CheckArgs)
Guard = Callable[[Args, ClusterState], Answer]

GUARDS: dict[str, Guard] = {}


@overload
def guard(
    name: type[C],
) -> Callable[[Callable[[C, ClusterState], Answer]], Callable[[C, ClusterState], Answer]]: ...
@overload
def guard(name: str) -> Callable[[Guard], Guard]: ...
def guard(name: type[CheckArgs] | str) -> Callable[[Any], Any]:
    """Register a guard by the class of its arguments. With a name instead, it gets the stored mapping."""
    return partial(register, GUARDS, name)


def register(table: dict[str, Any], name: type[CheckArgs] | str, function: Any) -> Any:
    if isinstance(name, str):
        table[name] = function
    else:
        table[name.check] = wraps(function)(lambda args, state: function(name.read(args), state))
    return function


def evaluate(check: AnyCheck, state: ClusterState) -> GuardResult:
    """Evaluate a guard on the cluster state. An unknown guard always refuses."""
    check = Check.of(check)
    function = GUARDS.get(check.name)
    if function is None:
        return GuardResult(
            check,
            False,
            f"unknown safety check {sanitize(check.name)!r}: the plan is from another etcdtui version",
        )
    answer = function(check.args, state)
    return GuardResult(
        check, answer.ok, answer.reason, answer.overridable, loses_data=answer.loses_data, final=answer.final
    )


def cluster_checks(plan: Plan, done: int = 0) -> tuple[Check, ...]:
    """Return the checks that tie a plan to its cluster.

    They run before every step and cannot be overridden.

    Args:
        done: the number of completed steps. Members that those steps removed need not exist.
    """
    gone = removed_by(plan.steps[:done])
    present = MembersPresent(tuple(mid for mid in plan.member_ids if mid not in gone))
    always = checks(SameCluster(plan.cluster_id, plan.founds, plan.location.uid), present)
    if done or plan.members is None or not plan.has(Trait.CHANGES_MEMBERS):
        return always
    return checks(*always, SameMembers(plan.members))


def removed_by(steps: tuple[Step, ...]) -> frozenset[int]:
    """Return the IDs of the members that these steps remove, as far as the steps know them."""
    return frozenset(step.member for step in steps if step.is_a(RemoveMember) and step.member is not None)


def step_checks(plan: Plan, index: int) -> tuple[Check, ...]:
    """Return the guards of a step. The first step also gets the upfront guards of later steps."""
    if index or not plan.steps:
        return plan.steps[index].guards if plan.steps else ()
    later = (check for step in plan.steps[1:] for check in step.guards if check.has(Trait.UPFRONT))
    unique = list(plan.steps[0].guards)
    for check in later:
        if check not in unique:
            unique.append(check)
    return tuple(unique)


def initial_checks(plan: Plan) -> tuple[Check, ...]:
    """Return all checks that run before the first step: the cluster checks and the step's guards."""
    return (*cluster_checks(plan), *step_checks(plan, 0))


def review(plan: Plan, state: ClusterState) -> tuple[GuardResult, ...]:
    """Return the verdicts to show with a plan, refusals first. Verdicts without a reason are omitted."""
    verdicts = [evaluate(check, state) for check in (*state_checks(plan, state), *initial_checks(plan))]
    verdicts += map(GuardResult.of, plan.refusals)
    return tuple(sorted((v for v in verdicts if v.reason), key=lambda v: (v.ok, not v.warning)))


def state_checks(plan: Plan, state: ClusterState) -> tuple[Check, ...]:
    """Return the checks before the first step that the state calls for: it is incomplete, or data is lost."""
    return (
        *([Check.of(Settled())] if _needs_settled_guard(plan, state) else []),
        *data_loss_checks(plan, state),
    )


def _needs_settled_guard(plan: Plan, state: ClusterState) -> bool:
    if not state.timed_out or all(step.has(Trait.SAVES_SNAPSHOT) for step in plan.steps):
        return False
    return not any(check.is_a(Settled) for check in plan.steps[0].guards)


def record_timeout(plan: Plan, state: ClusterState) -> Plan:
    """Guard a plan that was made from an incomplete state. Results that arrive later do not correct it."""
    if not _needs_settled_guard(plan, state):
        return plan
    return replace(plan, steps=with_guard(plan.steps, Settled(state.timeout_sentence())))


@guard(Settled)
def _settled(args: Settled, state: ClusterState) -> Answer:
    """Refuse a plan that may be based on a part of the cluster."""
    if timeout := args.timeout:
        return Answer(False, f"the plan may be incomplete: {sanitize(timeout)}", True)
    return Answer(not state.timed_out, state.timeout_sentence(), True)


# -- lost data -----------------------------------------------------------------------------

_ENDANGERS_DATA = Trait.SAVES_SNAPSHOT | Trait.STARTS | Trait.MAY_RESTART | Trait.CHANGES_MEMBERS
"""Once a node starts, the leader can overwrite its data, and the start script of a pod can delete it."""


def depends_on_data(plan: Plan) -> bool:
    """Return whether a plan can do harm if the cluster has lost its data."""
    # In the middle of a rebuild, `check_writes_kept` protects the data instead.
    is_own = plan.action == "bootstrap" or plan.is_mid_rebuild
    return not is_own and any(
        s.has(_ENDANGERS_DATA) or s.is_a(UpdatePeerUrls, ArchiveData) for s in plan.steps
    )


def restarts_with_data(plan: Plan, step: Step) -> bool:
    """Return whether a step in the middle of a plan needs `data_loss_checks` again."""
    return not plan.rebuilds and step.has(Trait.MAY_RESTART)


def data_loss_checks(plan: Plan, state: ClusterState) -> tuple[Check, ...]:
    """Return the check that refuses a plan because of `ClusterState.data_loss`, if it applies."""
    if (loss := state.data_loss) is None or not depends_on_data(plan):
        return ()
    if loss.keeper:
        sources = {step.node for step in plan.steps if step.is_a(CopyData, SaveStoppedNode)}
        is_harmful = sources != {loss.keeper}
    else:
        founds_empty = loss.current is None and plan.has(Trait.STARTS)
        is_harmful = not plan.rebuilds and (founds_empty or plan.has(Trait.SAVES_SNAPSHOT))
    return checks(OnlyCopy()) if is_harmful else ()


@guard(OnlyCopy)
def _only_copy(_args: OnlyCopy, state: ClusterState) -> Answer:
    """Refuse while the cluster has lost its data."""
    if (loss := state.data_loss) is None:
        return Answer(True, "")
    way = f"recover the quorum from {sanitize(loss.keeper)}" if loss.keeper else "restore a snapshot"
    return Answer(False, f"{loss.sentence()}; {way}", loses_data=True)


def with_unreadable_records(plan: Plan, state: ClusterState, problems: Sequence[str]) -> Plan:
    """Guard a plan whose data checks had to do without the records of the cluster's earlier data.

    A warning is enough for a snapshot, and while all voters respond and can be compared with each other.
    """
    if not problems or not depends_on_data(plan):
        return plan
    text = sanitize("; ".join(problems))
    all_respond = bool(state.voters) and all(row.reading.answered for row in state.voters)
    if all_respond or all(step.has(Trait.SAVES_SNAPSHOT) for step in plan.steps):
        return replace(plan, notes=(*plan.notes, warning(text)))
    return replace(plan, steps=with_guard(plan.steps, RecordsReadable(text)))


@guard(RecordsReadable)
def _records_readable(args: RecordsReadable, _state: ClusterState) -> Answer:
    """Always refuse."""
    return Answer(False, sanitize(args.reason), overridable=True)


# -- the cluster ---------------------------------------------------------------------------


@guard(SameCluster)
def _same_cluster(args: SameCluster, state: ClusterState) -> Answer:
    """Check the cluster's identity."""
    planned = args.cluster_id
    seen = state.cluster_id
    if was_recreated(args.place, state.location):
        return Answer(False, f"the plan is for another cluster named {sanitize(state.name)}")
    if seen is not None and seen == args.founds:
        return Answer(True, f"cluster {seen:x} is the one that the plan creates")
    if planned is None or seen is None:
        return Answer(True, "cluster ID unknown: no endpoint is responding" if seen is None else "")
    if planned != seen:
        return Answer(
            False, f"cluster ID mismatch: the plan is for {planned:x}, the endpoints belong to {seen:x}"
        )
    return Answer(True, f"cluster ID matches the plan: {seen:x}")


@guard(MembersPresent)
def _member_present(args: MembersPresent, state: ClusterState) -> Answer:
    """Check that the members still exist."""
    if not args.members or not state.members_known:
        return Answer(True, "" if not args.members else "the member list is not known")
    listed = {m.id for m in state.members}
    gone = [f"{mid:x}" for mid in args.members if mid not in listed]
    if gone:
        return Answer(False, f"member {', '.join(gone)} is no longer in the member list")
    return Answer(True, "all affected members are in the member list")


@guard(SameMembers)
def _same_members(args: SameMembers, state: ClusterState) -> Answer:
    """Check that the membership has not changed since planning."""
    if not state.members_known or state.members_error:
        return Answer(True, "")
    before = set(args.members)
    now = {m.id for m in state.members}
    changed = [f"{sanitize(state.label(mid))} is new" for mid in sorted(now - before)]
    changed += [f"{mid:x} is gone" for mid in sorted(before - now)]
    text = f"the membership has changed since the plan was made: {', '.join(changed)}"
    return Answer(not changed, text if changed else "")


# -- nodes ---------------------------------------------------------------------------------


def _node(name: str, state: ClusterState) -> Node | Answer:
    """Return the node that a check refers to, or a refusal if it does not exist or its state is outdated."""
    node = state.node(name)
    if state.provider_error:
        reason = f"the nodes could not be listed: {sanitize(state.provider_error)}"
        return Answer(False, reason, overridable=node is not None)
    return node or Answer(False, f"node {sanitize(name)} no longer exists")


def node_detail(node: Node) -> str:
    """Return the service manager's details for a node in parentheses; empty if there are none."""
    return f" ({sanitize(node.detail)})" if node.detail else ""


def describe_node(node: Node) -> str:
    """Describe a node's state, for example ``n1 is failed (exited with 1)``."""
    return f"{sanitize(node.name)} is {node.run_state}{node_detail(node)}"


@guard(NodeRunning)
def _node_running(args: NodeRunning, state: ClusterState) -> Answer:
    """Refuse if the node's process has exited."""
    node = _node(args.node, state)
    if isinstance(node, Answer):
        return node
    if node.run_state.has_ended:
        return Answer(False, f"{sanitize(node.name)} is not running{node_detail(node)}")
    return Answer(True, describe_node(node))


@guard(NodeStopped)
def _node_stopped(args: NodeStopped, state: ClusterState) -> Answer:
    """Refuse if the node has a process, even a frozen one."""
    node = _node(args.node, state)
    if isinstance(node, Answer):
        return node
    if node.run_state.has_process:
        return Answer(False, f"{sanitize(node.name)} is already {node.run_state}{node_detail(node)}")
    return Answer(True, describe_node(node))


@guard(NodeNotBack)
def _node_not_back(args: NodeNotBack, state: ClusterState) -> Answer:
    """Refuse if the node's member responds and has a leader again."""
    node = _node(args.node, state)
    if isinstance(node, Answer):
        return node

    row = state.row_of_node(node.name)
    status = row.reading.answer if row is not None else None
    if node.run_state.has_process and status is not None and status.leader:
        return Answer(False, f"{sanitize(node.name)} is already running{node_detail(node)}")
    return Answer(True, describe_node(node))


# -- quorum --------------------------------------------------------------------------------


def lost_rows(args: Loss, state: ClusterState) -> tuple[EndpointRow, ...]:
    """Return the rows that go down with a check's ``members`` (IDs) and ``nodes`` (names).

    Both are matched, because a different member may have started on the node since planning.
    """
    members = set(args.members)
    nodes = set(args.nodes)
    return tuple(
        row
        for row in state.rows
        if row.member_id in members or (row.node is not None and any(map(row.node.is_named, nodes)))
    )


def _has_ended(state: ClusterState, row: EndpointRow) -> bool:
    """Return whether the provider currently reports that the process has exited or is frozen."""
    return not state.provider_error and row.node is not None and row.node.run_state.cannot_answer


def is_down(state: ClusterState, row: EndpointRow) -> bool:
    """Return whether a voter certainly cannot vote now, so that stopping it loses no vote.

    Looking unhealthy is not enough. Members can still form a quorum during an election, or when only this
    console cannot reach them or lacks a permission. A voter is down if it does not respond and either:

    - its process has exited or is frozen, or
    - too few processes are left for a quorum anyway.

    That the other members have no leader proves nothing: they may be about to elect one with its vote.
    """
    if is_responding(row) or row.state is State.NOT_PERMITTED:
        return False
    if _has_ended(state, row):
        return True
    if row.state is not State.DOWN:
        return False
    may_vote = sum(v.reading.answered or not _has_ended(state, v) for v in state.voters)
    return may_vote < quorum_status(state).quorum


def is_in_transition(state: ClusterState) -> bool:
    """Return whether the cause of a refusal may clear within seconds, so that a recheck is worthwhile.

    This is true if a node is running but not responding, the nodes or members could not be listed, or an
    election is in progress. Members are polled one after another, so they can then report different leaders.
    """
    if state.provider_error or (state.answers and state.members_error and not state.members_denied):
        return True
    silent = any(
        row.node is not None and row.node.run_state is RunState.RUNNING and not row.reading.answered
        for row in state.rows
        if row.state is not State.NOT_PERMITTED
    )
    if silent or state.leader_id is not None:
        return silent or any(_follows_another(state, row) for row in state.rows)
    # With too few voters no leader can be elected, so waiting would not help.
    may_vote = sum(v.reading.answered or _may_run(state, v) for v in state.voters)
    return bool(state.answers) and may_vote >= quorum_status(state).quorum


def _follows_another(state: ClusterState, row: EndpointRow) -> bool:
    """Return whether a member reports no leader, or a different leader or term than the cluster state."""
    status = row.reading.status
    if row.member is None or status is None or not is_responding(row):
        return False
    claimed = (status.raft_term, status.leader)
    return state.is_ours(status) and claimed != state.leadership


def _may_run(state: ClusterState, row: EndpointRow) -> bool:
    """Return whether an unresponsive voter may be running: it has started and is not known to be stopped."""
    started = row.member is None or row.member.started
    return started and not _has_ended(state, row)


def quorum_unknown(state: ClusterState) -> Answer | None:
    """Return a refusal if the cluster state is too old or incomplete to judge quorum."""
    limit = max(MAX_STATUS_AGE, 2 * state.refresh)
    for row in state.rows:
        read_at = row.reading.read_at
        if row.reading.answered and read_at is not None and state.taken_at - read_at > limit:
            age = f"{state.taken_at - read_at:.0f} s old"
            reason = "updates are paused" if state.paused else "no endpoint was polled since"
            return Answer(False, f"quorum unknown: the last status is {age}, {reason}")
    if not state.members_known:
        reason = sanitize(state.members_error) or "no endpoint returned it"
        return Answer(False, f"quorum unknown: the member list could not be read: {reason}", True)
    if state.members_error and state.answers:
        reason = sanitize(state.members_error)
        return Answer(False, f"quorum unknown: the member list is outdated: {reason}", True)
    return None


def _may_be_voter(state: ClusterState, lost: tuple[EndpointRow, ...]) -> Answer | None:
    """Refuse to stop a running node with an unknown member if any voter's node is unknown."""
    strangers = [r for r in lost if r.member is None and r.node is not None and r.node.run_state.has_process]
    if not strangers or all(v.node is not None for v in state.voters):
        return None
    text = f"{sanitize(strangers[0].name)} runs, but its member is unknown"
    return Answer(False, f"{text}: it may be a voter", True)


@guard(QuorumAfterLoss)
def _quorum_after_loss(args: QuorumAfterLoss, state: ClusterState) -> Answer:
    """Check that enough voters stay healthy when some go down."""
    if problem := quorum_unknown(state):
        return problem
    lost = lost_rows(args, state)
    if problem := _may_be_voter(state, lost):
        return problem
    voting = [row for row in state.voters if row.key in {r.key for r in lost}]
    after = after_losing(state, lost)
    if not voting:
        return Answer(True, f"no voter is affected: {quorum_status(state).sentence()}")
    names = _join_with_and([sanitize(row.name) for row in voting])
    if after.has_quorum:
        text = f"without {names}, {after.healthy} of {after.voters} voters are healthy"
        return Answer(True, f"{text}, failure tolerance {after.failure_tolerance}")
    if all(is_down(state, row) for row in voting):
        return Answer(True, f"{names} {'is' if len(voting) == 1 else 'are'} already down: no vote is lost")
    return Answer(False, _describe_quorum_loss(args.doing, names, voting, after, state), True)


def _describe_quorum_loss(
    doing: str, names: str, voting: list[EndpointRow], after: QuorumStatus, state: ClusterState
) -> str:
    """Explain, with the voter counts, why losing these voters is refused."""
    text = f"{doing} {names} would leave {after.healthy} of {after.voters} voters healthy"
    text += f", quorum is {after.quorum}"
    before = quorum_status(state)
    if not before.has_quorum:
        text += f" (already lost: {before.healthy} of {before.voters} are healthy now)"
    doubtful = [r for r in voting if not r.reading.answered and not is_down(state, r)]
    if doubtful:
        who = _join_with_and([sanitize(r.name) for r in doubtful])
        text += f"; {who} {'is' if len(doubtful) == 1 else 'are'} {doubtful[0].state} but may still vote"
    return text


def _join_with_and(items: list[str]) -> str:
    return items[0] if len(items) == 1 else f"{', '.join(items[:-1])} and {items[-1]}"
