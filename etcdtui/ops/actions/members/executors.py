"""Executors for membership changes. Each executor first checks whether its change is already applied."""

import time
from collections.abc import Callable
from dataclasses import replace

from etcdtui.errors import (
    DeadlineExceeded,
    EtcdtuiError,
    GuardRefused,
    OutcomeUnknown,
    Refused,
    Unreachable,
)
from etcdtui.etcd.api import EtcdWriter
from etcdtui.etcd.errors import is_member_missing, is_transient, is_unhealthy_cluster
from etcdtui.model.cluster import ClusterState, EndpointRow, Member
from etcdtui.model.notes import Note, StepResult, unchecked
from etcdtui.model.state.membership import MIN_CONNECTED, initial_cluster, member_by_urls
from etcdtui.model.state.quorum import is_healthy_voter, transferee
from etcdtui.model.text import sanitize
from etcdtui.ops.actions.members.checks import find, member_name_in, predict, quorum_after_change
from etcdtui.ops.actions.members.pods import halt
from etcdtui.ops.arguments.members import (
    AddMember,
    ArchiveOldData,
    DecommissionNode,
    HaltNode,
    MembershipChange,
    OfMember,
    PrepareNode,
    PromoteMember,
    QuorumAfterChange,
    RemoveMember,
    RequireData,
    StartDependencies,
    UpdatePeerUrls,
)
from etcdtui.ops.engine.executors import CALL_TIMEOUT, Context, Done, executor, report_member
from etcdtui.ops.engine.running.polls import checked_state
from etcdtui.ops.shared.planners.choice import planner_for
from etcdtui.polling import wait_until
from etcdtui.providers.capabilities import on_hosts, provisioning_of
from etcdtui.providers.operation import Operation
from etcdtui.providers.orchestrated import orchestrated
from etcdtui.providers.parts.nodes import NewNode
from etcdtui.providers.progress import report_progress
from etcdtui.tasks import parallel

PERSIST_ATTEMPTS = 3
LIST_TIMEOUT = 2.0
"""Timeout in seconds for a MemberList request."""
CONFIRM_TIMEOUT = 10.0
"""Timeout in seconds for all responding members to apply a removal."""
POLL_INTERVAL = 0.1
RETRY_INTERVAL = 0.5
"""Seconds to wait before retrying a change that etcd refused because its members were not connected yet."""
PEER_CONNECT_TIMEOUT = 60.0
"""Timeout in seconds for members to connect.

Kubernetes DNS can return a pod's old address for 30 s. etcd counts a new connection only after 5 s.
"""


# -- the membership ------------------------------------------------------------------------


@executor(AddMember)
def _add(args: AddMember, context: Context) -> str:
    change = MembershipChange(**args.ref, change="add", learner=args.learner)
    state = _stable_state(change, checked_state(context), context)
    before = {member.id for member in state.members}
    if args.member is not None and args.member not in before:
        raise Refused(
            f"{member_name_in(args, state)} has been removed since it was added", "create a new plan"
        )
    if (existing := find(args, state.members)) is not None and (args.member or not existing.started):
        report_member(args.peer_urls, existing.id)
        return f"{sanitize(existing.label)} is already a member"
    if args.node and (row := state.row_of_node(args.node)) is not None and row.member is not None:
        text = f"another console has added {sanitize(args.node)} as member {row.member.hex_id}"
        raise Refused(text, "create a new plan")

    def added(shot: ClusterState) -> Member | None:
        member = find(args, shot.members)
        return member if member is not None and member.id not in before else None

    _send(
        context,
        _request_target(state),
        lambda api: report_member(
            args.peer_urls, api.member_add(args.peer_urls, CALL_TIMEOUT, learner=args.learner).id
        ),
        lambda shot: added(shot) is not None,
        # etcd derives the ID from the URLs and the time in seconds, so it can equal the ID of a member that
        # was removed in the same second. etcd then reports "member not found".
        is_retryable=lambda error: is_unhealthy_cluster(error) or is_member_missing(error),
    )
    if (member := added(context.state())) is not None:
        # If the response was lost, take the ID from the member list.
        report_member(args.peer_urls, member.id)
    name = member_name_in(args, state)
    return f"added {name} as a {'learner' if args.learner else 'voter'}"


@executor(PromoteMember)
def _promote(args: PromoteMember, context: Context) -> str:
    state = checked_state(context)
    member = find(args, state.members)
    name = member_name_in(args, state)
    if member is None:
        raise Refused(f"{name} is not a member", "add it again")
    if not member.is_learner:
        return f"{name} is already a voter"

    def promoted(shot: ClusterState) -> bool:
        current = find(args, shot.members)
        return current is not None and not current.is_learner

    _send(context, _request_target(state), lambda api: api.member_promote(member.id, CALL_TIMEOUT), promoted)
    return f"promoted {name}"


@executor(RemoveMember)
def _remove(args: RemoveMember, context: Context) -> StepResult:
    """Call Cluster.MemberRemove on another member and confirm the removal with all responding members.

    If the member is the leader, leadership is transferred first. The leader may have changed since planning.
    """
    if not (args.halt and args.node):
        return _remove_member(args, context)
    row = context.state().row_of_member(args.member) if args.member is not None else None
    # A voter that responds may be needed for the quorum of its own removal, so it is halted afterwards.
    if row is not None and not row.reading.answered:
        halt(HaltNode(args.node), context)
    result = _remove_member(args, context)
    # A start script keeps running during the pod's grace period.
    if row is not None and (again := member_by_urls(context.fresh().members, args.peer_urls)):
        successor = RemoveMember(again.id, args.peer_urls, args.node, halt=True)
        _require_quorum(QuorumAfterChange(**successor.ref, change="remove"), context)
        result = result.then("its script added it again").then(_remove_member(successor, context))
    return result


def _remove_member(args: RemoveMember, context: Context) -> StepResult:
    change = QuorumAfterChange(**args.ref, change="remove")
    state = _stable_state(change, context.fresh() if args.halt else checked_state(context), context)
    member = find(args, state.members)
    name = member_name_in(args, state)
    if member is None:
        if args.halt and args.node:
            halt(HaltNode(args.node), context)
        _confirm_removal(args, context)
        return StepResult(f"{name} is no longer a member")
    moved = ""
    leader = state.leader_row
    # A leader on a lost machine cannot be asked to hand over. It steps down when it is removed.
    is_out_of_reach = leader and leader.node and leader.node.unreachable and not leader.reading.answered
    if state.leader_id == member.id and not is_out_of_reach:
        moved = f"leadership moved to {_transfer_leadership(state, member.id, context)}; "
        state = context.fresh()
    _send(
        context,
        _request_target(state, member.id),
        lambda api: api.member_remove(member.id, CALL_TIMEOUT),
        lambda shot: not shot.members_error and find(args, shot.members) is None,
        before_retry=lambda: _require_quorum(change, context),
        exclude=member.id,
    )
    if args.halt and args.node:
        halt(HaltNode(args.node), context)
    if args.node and context.provider.orchestration is not None:
        context.provider.orchestration.pods.expect_exit(args.node)

    notes: tuple[Note, ...] = ()
    if not member.is_learner:
        notes = _persist_removal(name, _request_target(state, member.id), context)
    confirmed_by = _confirm_removal(OfMember(member.id), context)
    if state.leader_id == member.id:
        # The others name the removed leader until their election, and the next change would go to it.
        wait_until(lambda: context.fresh().leader_id not in (None, member.id), CONFIRM_TIMEOUT, POLL_INTERVAL)
    result = StepResult(f"{moved}removed {name}, confirmed by {confirmed_by}", notes)
    return result.with_args(had_started=bool(member.client_urls))


def _persist_removal(name: str, remaining: int, context: Context) -> tuple[Note, ...]:
    """Add a raft entry that changes nothing, because etcd syncs its commit index only with the next entry.

    After a crash before that, the last member would wait forever for the vote of the removed member.
    Returns a warning if it fails, because the removal itself has happened.
    """
    reason = ""
    for _ in range(PERSIST_ATTEMPTS):
        try:
            context.writer(remaining).alarms(LIST_TIMEOUT)
        except EtcdtuiError as error:
            reason = error.message
            time.sleep(POLL_INTERVAL)
        else:
            return ()
    return (unchecked(f"whether the removal of {name} survives a crash before the next write", reason),)


@executor(UpdatePeerUrls)
def _update(args: UpdatePeerUrls, context: Context) -> str:
    state = context.fresh()
    new_urls = sorted(args.peer_urls)

    def updated(shot: ClusterState) -> bool:
        return any(m.id == args.member and sorted(m.peer_urls) == new_urls for m in shot.members)

    # The verification adds the member's name and its URLs to the result.
    if updated(state):
        return "the peer URLs were already updated"
    _send(
        context,
        _request_target(state),
        lambda api: api.member_update(args.member, args.peer_urls, CALL_TIMEOUT),
        updated,
    )
    return "updated the peer URLs"


def _stable_state(args: MembershipChange, state: ClusterState, context: Context) -> ClusterState:
    """Wait until all members have been connected for 5 s, as etcd requires, and return the cluster state.

    On timeout, the latest state is returned anyway.
    """
    deadline = time.monotonic() + MIN_CONNECTED + 2
    while (wait := min(predict(args, state).wait, deadline - time.monotonic())) > 0:
        time.sleep(max(wait, POLL_INTERVAL))
        state = context.fresh()
    return state


def _request_target(state: ClusterState, exclude: int | None = None) -> int:
    """Return the ID of the member to send a change to: the leader, or another voter if it is excluded."""
    leader = state.leader_id
    if leader is None:
        raise Refused("no leader: the membership cannot change", "wait for an election")
    if leader != exclude:
        return leader
    other = transferee(state)
    if other is None or other.member_id is None:
        raise Refused("no other healthy voter")
    return other.member_id


def _send(
    context: Context,
    member: int,
    call: Callable[[EtcdWriter], object],
    happened: Callable[[ClusterState], bool],
    is_retryable: Callable[[Refused], bool] = is_unhealthy_cluster,
    before_retry: Callable[[], None] = lambda: None,
    exclude: int | None = None,
) -> None:
    """Send a change once. If the response is lost, check whether the change took effect.

    Members that have just started can respond to etcdtui before they are connected to each other. etcd then
    refuses the change without applying it, so the request is retried until PEER_CONNECT_TIMEOUT.

    The retries go to each healthy voter in turn. After a pod has restarted with a new address, a late timeout
    for its old address can make the leader count it as disconnected until its next restart.

    Args:
        happened: returns whether the cluster state shows the change.
        is_retryable: returns whether the request is retried after an error.
        before_retry: raises GuardRefused if a retry is no longer safe.
        exclude: the ID of a member that must not receive the request.

    Raises OutcomeUnknown if the response was lost and the change has not taken effect yet.
    """
    deadline = time.monotonic() + PEER_CONNECT_TIMEOUT
    try:
        while True:
            try:
                call(context.writer(member))
                return
            except Refused as error:
                if not is_retryable(error) or time.monotonic() >= deadline:
                    raise
                report_progress(f"etcd refused the change, retrying: {error.message}")
            time.sleep(RETRY_INTERVAL)
            before_retry()
            member = _next_voter(context.state(), member, exclude)
    except (DeadlineExceeded, Unreachable, Refused) as error:
        if happened(context.fresh()):
            return
        if isinstance(error, Refused) and not is_transient(error):
            raise
        raise OutcomeUnknown(error.message, error.hint) from error


def _next_voter(state: ClusterState, previous: int, exclude: int | None) -> int:
    """Return the ID of the healthy voter that follows `previous`, in a cycle; `previous` if there is none."""
    healthy = (row.member_id for row in state.voters if is_healthy_voter(state, row))
    ids = sorted(member for member in healthy if member is not None and member != exclude)
    return next((member for member in ids if member > previous), ids[0] if ids else previous)


def _require_quorum(change: QuorumAfterChange, context: Context) -> None:
    """Raise GuardRefused if the change would now lose quorum, because other members have failed."""
    verdict = quorum_after_change(change, context.fresh())
    if not verdict.ok:
        raise GuardRefused(verdict.reason)


def _transfer_leadership(state: ClusterState, member: int, context: Context) -> str:
    """Move leadership away from a member; return the name of the new leader."""
    leader = state.leader_row
    target = transferee(state)
    if leader is None or target is None:
        raise Refused(
            f"{sanitize(state.label(member))} is the leader and no other voter can take over",
            "start another voter first",
        )

    def moved(shot: ClusterState) -> bool:
        return shot.leader_id not in (None, member)

    lost: OutcomeUnknown | None = None
    if leader.reading.answered:
        try:
            _send(context, member, lambda api: api.move_leader(target.member_id or 0, CALL_TIMEOUT), moved)
        except OutcomeUnknown as error:
            lost = error
    # If the leader has just stopped, the other members still report it as leader until the next election.
    deadline = time.monotonic() + CALL_TIMEOUT
    while not moved(now := context.fresh()):
        if time.monotonic() >= deadline:
            raise lost or Refused(f"{sanitize(state.label(member))} is still the leader", "try again")
        time.sleep(POLL_INTERVAL)
    return sanitize(now.label(now.leader_id))


def _confirm_removal(args: OfMember, context: Context) -> str:
    """Wait until no responding member lists the removed member, and describe how many confirmed it.

    Raises Refused if a member still lists it or no member responds.
    """
    deadline = time.monotonic() + CONFIRM_TIMEOUT
    state = context.state()
    while True:
        answered, listing = _poll_member_lists(args, state, context)
        if answered and not listing:
            return f"all {answered} responding members" if answered > 1 else "the only responding member"
        if time.monotonic() >= deadline:
            reason = f"{', '.join(listing)} still lists the member" if listing else "no member confirms it"
            raise Refused(f"the removal was sent, but {reason}", "check the cluster again")
        time.sleep(POLL_INTERVAL)
        state = context.fresh()


def _poll_member_lists(args: OfMember, state: ClusterState, context: Context) -> tuple[int, list[str]]:
    """Return the number of responding members and the names of the members that still list the member."""
    listed = {m.id for m in state.members}
    # The removed member can still respond briefly, with an outdated member list.
    rows = [row for row in state.rows if row.reading.answered and row.member_id in listed - {args.member}]

    def still_lists(row: EndpointRow) -> bool | None:
        try:
            members = context.writer(row.member_id or 0).member_list(state.scaled(LIST_TIMEOUT))
        except EtcdtuiError:
            return None
        return find(args, members) is not None

    answers = parallel("member lists", still_lists, rows)
    listing = [sanitize(row.name) for row, answer in zip(rows, answers, strict=True) if answer]
    return sum(answer is not None for answer in answers), listing


# -- the nodes -----------------------------------------------------------------------------


@executor(PrepareNode)
def _prepare(args: PrepareNode, context: Context) -> Operation:
    state = checked_state(context)
    new_node = NewNode(args.node, args.peer_url, args.client_url, args.member_name)
    if (member := member_by_urls(state.members, [new_node.peer_url])) is None:
        raise Refused(
            f"{sanitize(new_node.name)}: no member has the peer URL {sanitize(new_node.peer_url)}",
            "add it first",
        )
    return provisioning_of(context.provider).plan_prepare(
        replace(new_node, member_id=member.id),
        initial_cluster(state.members, new_node.name, (new_node.peer_url,)),
    )


@executor(RequireData)
def _require_data(args: RequireData, context: Context) -> Done:
    return provisioning_of(context.provider).plan_require_data(args.node) or "its settings need no change"


@executor(StartDependencies)
def _start_dependencies(args: StartDependencies, context: Context) -> Done:
    return on_hosts(context.provider).plan_start_dependencies(args.node) or "none of them has failed"


@executor(DecommissionNode)
def _decommission(args: DecommissionNode, context: Context) -> Done:
    if args.part == "begin":
        return orchestrated(context.provider).replicas.plan_begin_decommission(args.node)
    if args.part == "finish":
        return orchestrated(context.provider).replicas.plan_finish_decommission(args.node)

    provisioning = provisioning_of(context.provider)
    if not planner_for(context.provider).prepare_decommission(context, args.node):
        return f"{sanitize(args.node)} is no longer in the node list"
    return provisioning.plan_decommission(args.node)


@executor(ArchiveOldData)
def _archive_old_data(args: ArchiveOldData, context: Context) -> Operation:
    return provisioning_of(context.provider).plan_archive_old_data(args.node, args.stamp)
