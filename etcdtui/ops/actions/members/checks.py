"""Preconditions and verifications for membership changes."""

from collections.abc import Collection, Iterable
from dataclasses import replace

from etcdtui.model.cluster import ClusterState, EndpointRow, Member, RunState
from etcdtui.model.findings.consistency import MEMBER_LAG_WARNING
from etcdtui.model.state import membership
from etcdtui.model.state.membership import Prediction
from etcdtui.model.state.quorum import (
    QuorumStatus,
    after_losing,
    describe_stopping,
    is_healthy_voter,
    is_staying_voter,
    quorum_status,
)
from etcdtui.model.text import plural, sanitize
from etcdtui.ops.arguments.members import (
    EtcdAllows,
    HasPeerUrls,
    HoldsNoVote,
    Joined,
    LearnerInSync,
    MemberGone,
    MemberListed,
    MembershipChange,
    NodeDecommissioned,
    OfMember,
    QuorumAfterChange,
    QuorumIfCutOff,
    VotersAsPlanned,
)
from etcdtui.ops.engine.answers import Answer, Lift, Pass, Refusal
from etcdtui.ops.engine.node_text import describe_node
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.engine.verifications import CheckResult, verification
from etcdtui.ops.shared.checks.quorum import quorum_unknown
from etcdtui.ops.shared.rolling.checks import is_healthy, unhealthy_members

RESTART_GRACE = 3.0
"""Seconds that a process must stay down or frozen before a check gives up, because it may be restarted."""
MIN_VOTER_PERIOD = 1.0
"""Seconds that a new member is watched after its promotion, even if it was a learner for a long time."""
MAX_NODE_RESTARTS = 4
"""A check gives up after the service manager has restarted a node this many times."""


def find(args: OfMember, members: Iterable[Member]) -> Member | None:
    """Return the member that the arguments identify, or None if it is not in the list."""
    if args.member is not None:
        return next((m for m in members if m.id == args.member), None)
    return membership.member_by_urls(members, args.peer_urls)


def member_name_in(args: OfMember, state: ClusterState) -> str:
    """Return the member's name, falling back to its node name, ID or peer URLs."""
    member = find(args, state.members)
    if member is not None and member.name:
        return sanitize(member.name)
    if args.node:
        return sanitize(args.node)
    return f"{args.member:x}" if args.member is not None else sanitize(", ".join(args.peer_urls))


# -- etcd's own checks ---------------------------------------------------------------------


def predict(args: MembershipChange, state: ClusterState) -> Prediction:
    """Predict whether etcd would allow a change. A change that is already applied counts as allowed."""
    member = find(args, state.members)
    change = args.change
    if change == "add":
        if member is not None and (args.member is not None or not member.started):
            return membership.ALLOWED
        return membership.predict_add(
            state, learner=args.learner, peer_urls=args.peer_urls, max_learners=args.max_learners
        )
    if change == "remove":
        return membership.ALLOWED if member is None else membership.predict_remove(state, member.id)
    if change == "promote":
        if member is not None and not member.is_learner:
            return membership.ALLOWED
        return membership.predict_promote(state, member.id if member is not None else 0)
    return membership.predict_update(state, args.member or 0, args.peer_urls)


def refusal(prediction: Prediction) -> str:
    """Format a predicted refusal as one line with etcd's message, an explanation and the remedy."""
    remedy = f" ({prediction.remedy})" if prediction.remedy else ""
    return f'etcd says "{prediction.message}": {prediction.explanation}{remedy}'


def check_etcd_allows(facts: Facts) -> Answers:
    yield etcd_allows(facts.arguments(EtcdAllows), facts.state)


def etcd_allows(args: EtcdAllows, state: ClusterState) -> Answer:
    """Check that etcd would allow a change, now or after a wait."""
    if not state.members_known:
        return Refusal(f"the member list is not known: {sanitize(state.members_error) or 'no answer'}")
    prediction = predict(args, state)
    if not prediction.refused:
        return Pass(f"etcd will {args.change} {member_name_in(args, state)}")
    if prediction.wait > 0 or (args.change == "promote" and _is_catching_up(args, state)):
        return Pass(f"{prediction.explanation}: the plan will wait")
    # A member that etcdtui cannot reach may still be connected to its peers.
    return Refusal(refusal(prediction), Lift.WAIVER if prediction.too_few_connected else Lift.REPAIR)


def _is_catching_up(args: OfMember, state: ClusterState) -> bool:
    """Return whether the learner is healthy and can therefore be expected to catch up."""
    member = find(args, state.members)
    row = state.row_of_member(member.id) if member is not None else None
    return row is not None and is_healthy(state, row)


@verification(EtcdAllows)
def _allows(args: EtcdAllows, state: ClusterState) -> CheckResult:
    """Check that etcd allows the change now: it requires all members to have been connected for 5 s."""
    prediction = predict(args, state)
    if not prediction.refused:
        return CheckResult(done=True, text=f"all members are connected: {quorum_status(state).sentence()}")
    if prediction.wait > 0:
        return CheckResult(done=False, text=prediction.explanation, changes_in=prediction.wait)
    return CheckResult(done=False, text=refusal(prediction), lost=True, stable_for=RESTART_GRACE)


# -- quorum --------------------------------------------------------------------------------


def after_change(args: MembershipChange, state: ClusterState) -> QuorumStatus:
    """Return the quorum status after a change.

    An added voter counts as unhealthy because it is not running yet. A promoted learner keeps its current
    health.
    """
    now = after_losing(state, ())
    member = find(args, state.members)
    row = state.row_of_member(member.id) if member is not None else None
    voters = now.voters
    healthy = now.healthy
    if args.change == "add" and member is None and not args.learner:
        voters += 1
    if args.change == "promote" and member is not None and row is not None and member.is_learner:
        voters = voters + 1
        healthy = healthy + is_healthy(state, row)
    if args.change == "remove" and member is not None and row is not None and not member.is_learner:
        voters = voters - 1
        healthy = healthy - is_staying_voter(state, row)
    return QuorumStatus(voters, healthy, now.known)


def check_quorum_after_change(facts: Facts) -> Answers:
    yield quorum_after_change(facts.arguments(QuorumAfterChange), facts.state)


def quorum_after_change(args: QuorumAfterChange, state: ClusterState) -> Answer:
    if problem := quorum_unknown(state):
        return problem
    after = after_change(args, state)
    name = member_name_in(args, state)
    if not after.voters:
        return Refusal(f"{name} is the last voter and cannot be removed")
    if after.has_quorum:
        return Pass(f"afterwards: {after.sentence()}")
    until = f": the cluster rejects writes until {name} has started" if args.change == "add" else ""
    descriptions = {
        "add": f"adding {name} as a voter",
        "promote": f"promoting {name}",
        "remove": f"removing {name}",
    }
    text = f"{after.healthy} of {after.voters} voters healthy, quorum is {after.quorum}{until}"
    text += describe_stopping(state)
    return Refusal(f"{descriptions[args.change]} would leave {text}", Lift.WAIVER)


def check_voters_as_planned(facts: Facts) -> Answers:
    args = facts.arguments(VotersAsPlanned)
    state = facts.state
    now = len(state.voters)

    if problem := quorum_unknown(state):
        yield problem
    elif args.change == "remove" and find(args, state.members) is None:
        yield Pass(f"{member_name_in(args, state)} has already been removed")
    elif now == args.voters:
        yield Pass(f"{plural(now, 'voter')}, as planned")
    else:
        count = f"{plural(now, 'voter')} instead of {args.voters}"
        text = f"{count}: the membership changed after this plan was created"
        yield Refusal(f"{text}; dismiss it and scale again", Lift.NEW_PLAN)


def check_quorum_if_cut_off(facts: Facts) -> Answers:
    """Check that the other voters keep quorum if they cannot reach this member."""
    state = facts.state
    row = state.row_of_member(facts.arguments(QuorumIfCutOff).member)
    now = quorum_status(state)

    if problem := quorum_unknown(state):
        yield problem
    elif now.voters <= 1 or row is None or not row.is_voter:
        yield Pass(f"quorum does not depend on this member: {now.sentence()}")
    else:
        after = after_losing(state, [row])
        text = f"if its peers cannot reach {sanitize(row.name)} at these URLs: {after.sentence()}"
        yield Pass(text) if after.has_quorum else Refusal(text, Lift.WAIVER)


def check_holds_no_vote(facts: Facts) -> Answers:
    """Check that a node's member is removed, a learner or unstarted, so it does not vote."""
    args = facts.arguments(HoldsNoVote)
    state = facts.state
    member = find(args, state.members)
    name = member_name_in(args, state)

    if member is None and state.members_error and state.answers:
        yield Refusal(f"the member list is outdated: {sanitize(state.members_error)}", Lift.WAIVER)
    elif member is None:
        yield Pass(f"{name} is no longer a member")
    elif member.is_learner or not member.started:
        yield Pass(f"{name} does not count for quorum")
    else:
        yield Refusal(f"{name} is a voter: remove it before its node is decommissioned")


# -- verifications -------------------------------------------------------------------------


@verification(MemberListed)
def _listed(args: MemberListed, state: ClusterState) -> CheckResult:
    member = find(args, state.members)
    name = member_name_in(args, state)
    if member is None:
        return CheckResult(done=False, text=f"{name} is not in the member list yet")
    if member.is_learner and args.voter:
        return CheckResult(done=False, text=f"{name} is still a learner")
    role = "learner" if member.is_learner else "voter"
    return CheckResult(done=True, text=f"{name} is {role} {member.hex_id}: {quorum_status(state).sentence()}")


@verification(MemberGone)
def _gone(args: MemberGone, state: ClusterState) -> CheckResult:
    name = member_name_in(args, state)
    if state.members_error or find(args, state.members) is not None:
        return CheckResult(done=False, text=f"{name} is still in the member list")
    return CheckResult(done=True, text=f"{name} is no longer a member: {quorum_status(state).sentence()}")


@verification(NodeDecommissioned)
def _retired(args: NodeDecommissioned, state: ClusterState) -> CheckResult:
    if state.provider_error or state.node(args.node) is not None:
        return CheckResult(done=False, text=f"{sanitize(args.node)} is still in the node list")
    return CheckResult(done=True, text=f"{sanitize(args.node)} is no longer in the node list")


def _find_member(
    args: OfMember, state: ClusterState
) -> tuple[Member | None, EndpointRow | None, CheckResult | None]:
    """Return a new member, its row, and a failed result if the member was removed or its node is down."""
    member = find(args, state.members)
    row = state.row_of_member(member.id) if member is not None else None
    if member is None:
        text = f"{member_name_in(args, state)} is not a member"
        return (
            None,
            None,
            CheckResult(done=False, text=text, lost=not state.members_error, stable_for=RESTART_GRACE),
        )
    node = state.node(args.node or "") or (row.node if row else None)
    if node is None or not node.run_state.cannot_answer:
        return member, row, None
    # With TLS, peers reject a joining pod until DNS resolves its address, so expect a few restarts.
    give_up = (
        node.run_state is not RunState.FAILED or node.restarts is None or node.restarts >= MAX_NODE_RESTARTS
    )
    down = CheckResult(
        done=False, text=describe_node(node), lost=give_up, stable_for=RESTART_GRACE, counts_as_crash=True
    )
    return member, row, down


@verification(LearnerInSync)
def _in_sync(args: LearnerInSync, state: ClusterState) -> CheckResult:
    """Check that the learner is in sync with the leader.

    This is stricter than etcd's own check, because the learner is about to vote.
    """
    member, row, problem = _find_member(args, state)
    name = member_name_in(args, state)
    if member is not None and not member.is_learner:
        return CheckResult(done=True, text=f"{name} is already a voter")
    if problem or member is None:
        return problem or CheckResult(done=False, text=f"{name} is not a member")
    learner_index, leader_index = membership.learner_progress(state, member.id)
    if leader_index is None:
        return CheckResult(
            done=False, text="the leader is not responding, so the learner's progress is unknown"
        )
    if learner_index is None:
        return CheckResult(
            done=False,
            text=f"{name} is not responding yet: {sanitize(row.reading.reason) if row else 'no endpoint'}",
        )
    text = f"{name} is at raft index {learner_index} of {leader_index}"
    if (
        membership.predict_promote(state, member.id).refused
        or leader_index - learner_index > MEMBER_LAG_WARNING
    ):
        return CheckResult(done=False, text=f"{text} ({learner_index * 100 // max(1, leader_index)} %)")
    if row is None or not is_healthy(state, row):
        return CheckResult(done=False, text=f"{text} and does not know the leader yet")
    return CheckResult(
        done=True, text=f"{name} is in sync with the leader (raft index {learner_index} of {leader_index})"
    )


@verification(Joined)
def _joined(args: Joined, state: ClusterState) -> CheckResult:
    """Check that the member is a healthy voter and the other members are healthy, for ``hold`` seconds."""
    member, row, problem = _find_member(args, state)
    name = member_name_in(args, state)
    if problem or member is None or row is None:
        return problem or CheckResult(done=False, text=f"{name} has not joined yet")
    if member.is_learner:
        return CheckResult(done=False, text=f"{name} is still a learner")
    result = check_voter(state, row, name, {*args.apart, member.id}, args.hold)
    if not args.is_new:
        return result

    remaining = args.hold - _responding_for(state, args.apart)
    if remaining > 0:
        return replace(result, changes_in=remaining)
    return replace(result, stable_for=min(result.stable_for, MIN_VOTER_PERIOD))


def _responding_for(state: ClusterState, exclude: Collection[int]) -> float:
    """Return the seconds for which all voters have responded without a break."""
    times = (row.reading.answering_since for row in state.voters if row.member_id not in exclude)
    return min((0.0 if since is None else state.taken_at - since for since in times), default=0.0)


def check_voter(
    state: ClusterState, row: EndpointRow, name: str, exclude: set[int], stable_for: float
) -> CheckResult:
    """Check that a member is a healthy voter and that all members not in `exclude` are healthy."""
    if not is_healthy_voter(state, row):
        reason = sanitize(row.reading.reason) or "it does not know the current leader yet"
        return CheckResult(done=False, text=f"{name} is not healthy yet: {reason}")
    if others := unhealthy_members(state, exclude):
        return CheckResult(done=False, text=f"{name} is healthy; {', '.join(others)}")
    period = f" for {stable_for:g} s" if stable_for else ""
    text = f"{name} is a healthy voter{period}: {quorum_status(state).sentence()}"
    return CheckResult(done=True, text=text, stable_for=float(stable_for))


@verification(HasPeerUrls)
def _urls_set(args: HasPeerUrls, state: ClusterState) -> CheckResult:
    member = next((m for m in state.members if m.id == args.member), None)
    if member is None:
        return CheckResult(
            done=False, text=f"{args.member:x} is not a member", lost=True, stable_for=RESTART_GRACE
        )
    text = f"{sanitize(member.label)} has {sanitize(', '.join(member.peer_urls))}"
    return CheckResult(sorted(member.peer_urls) == sorted(args.peer_urls), text)
