"""The precondition that enough voters stay healthy when a step takes some down."""

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.state.quorum import QuorumStatus, after_losing, describe_stopping, quorum_status
from etcdtui.model.text import sanitize
from etcdtui.ops.arguments.nodes import QuorumAfterLoss
from etcdtui.ops.engine.answers import Answer, Lift, Pass, Refusal
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.engine.safety.transition import is_down

MAX_STATUS_AGE = 5.0
"""A status older than this many seconds (or two refreshes, if longer) no longer proves a member healthy."""


def check_quorum_after_loss(facts: Facts) -> Answers:
    yield quorum_after_loss(facts.arguments(QuorumAfterLoss), facts.state)


def quorum_after_loss(args: QuorumAfterLoss, state: ClusterState) -> Answer:
    """Check that enough voters stay healthy when some go down."""
    if problem := quorum_unknown(state):
        return problem
    lost = lost_rows(args, state)
    if problem := _may_be_voter(state, lost):
        return problem
    voting = [row for row in state.voters if row.key in {r.key for r in lost}]
    after = after_losing(state, lost)
    if not voting:
        return Pass(f"no voter is affected: {quorum_status(state).sentence()}")
    names = _join_with_and([sanitize(row.name) for row in voting])
    if after.has_quorum:
        text = f"without {names}, {after.healthy} of {after.voters} voters are healthy"
        return Pass(f"{text}, failure tolerance {after.failure_tolerance}")
    if all(is_down(state, row) for row in voting):
        return Pass(f"{names} {'is' if len(voting) == 1 else 'are'} already down: no vote is lost")
    reason = _describe_quorum_loss(args.doing, names, voting, after, state)
    # The outage hits all voters, and each of them decides whether the quorum returns.
    voters = tuple(member.hex_id for member in state.members if not member.is_learner)
    return Refusal(reason, Lift.CONFIRMATION, subjects=voters)


def lost_rows(args: QuorumAfterLoss, state: ClusterState) -> tuple[EndpointRow, ...]:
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


def quorum_unknown(state: ClusterState) -> Answer | None:
    """Return a refusal if the cluster state is too old or incomplete to judge quorum."""
    limit = max(MAX_STATUS_AGE, 2 * state.refresh)
    for row in state.rows:
        read_at = row.reading.read_at
        if row.reading.answered and read_at is not None and state.taken_at - read_at > limit:
            age = f"{state.taken_at - read_at:.0f} s old"
            reason = "updates are paused" if state.paused else "no endpoint was polled since"
            return Refusal(f"quorum unknown: the last status is {age}, {reason}")
    if not state.members_known:
        reason = sanitize(state.members_error) or "no endpoint returned it"
        return Refusal(f"quorum unknown: the member list could not be read: {reason}", Lift.WAIVER)
    if state.members_error and state.answers:
        reason = sanitize(state.members_error)
        return Refusal(f"quorum unknown: the member list is outdated: {reason}", Lift.WAIVER)
    if state.provider_error and state.nodes and state.answers:
        reason = sanitize(state.provider_error)
        return Refusal(f"quorum unknown: a voter may be stopping unseen: {reason}", Lift.WAIVER)
    return None


def _may_be_voter(state: ClusterState, lost: tuple[EndpointRow, ...]) -> Answer | None:
    """Refuse to stop a running node with an unknown member if any voter's node is unknown."""
    strangers = [r for r in lost if r.member is None and r.node is not None and r.node.run_state.has_process]
    if not strangers or all(v.node is not None for v in state.voters):
        return None
    text = f"{sanitize(strangers[0].name)} runs, but its member is unknown"
    return Refusal(f"{text}: it may be a voter", Lift.WAIVER)


def _describe_quorum_loss(
    doing: str, names: str, voting: list[EndpointRow], after: QuorumStatus, state: ClusterState
) -> str:
    """Explain, with the voter counts, why losing these voters is refused."""
    text = f"{doing} {names} would leave {after.healthy} of {after.voters} voters healthy"
    text += f", quorum is {after.quorum}{describe_stopping(state, [row.key for row in voting])}"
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
