"""Preconditions and verifications for compaction, defragmentation and alarms."""

from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.quorum import transferee
from etcdtui.model.state.space import Space, space_of, spaces
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.ops.arguments.maintenance import (
    AlarmCauseResolved,
    AlarmGone,
    CanDefragment,
    Defragmented,
    RevisionExists,
    SpaceReclaimed,
)
from etcdtui.ops.arguments.rolling import HealthyAgain
from etcdtui.ops.engine.answers import Lift, Pass, Refusal
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.engine.verifications import CheckResult, run_check, verification

NEGLIGIBLE_FREE_BYTES = 1_000_000
"""Free space below this many bytes is negligible."""
NEGLIGIBLE_FREE_PERCENT = 20
"""Percentage of free space that even a freshly defragmented database may have."""
QUOTA_FULL_PERCENT = 95
"""A database counts as full at this percentage of its quota, because etcd adds the size of the next write."""
FUTURE_REVISION_ERROR = "mvcc: required revision is a future revision"


# -- compacting ------------------------------------------------------------------------------


def check_revision_exists(facts: Facts) -> Answers:
    revision = facts.arguments(RevisionExists).revision
    now = max((status.revision for status in facts.state.answers), default=None)

    if now is None:
        yield Refusal("no member answers, so the revision is unknown")
    elif revision > now:
        text = f"revision {revision} does not exist yet, the current one is {now}"
        yield Refusal(f"{text}: etcd refuses it ({FUTURE_REVISION_ERROR})")
    else:
        yield Pass(f"revision {now} is the current one")


# -- defragmenting ---------------------------------------------------------------------------


def describe_reclaimed(name: str, before: int, after: int) -> str:
    """Describe a member's database size before and after defragmentation."""
    given = si_bytes(before - after) if before > after else "nothing"
    return f"{name}: {si_bytes(before)} -> {si_bytes(after)}, {given} reclaimed"


def check_can_defragment(facts: Facts) -> Answers:
    """Check that a member can be defragmented, and that it does not lead meanwhile."""
    member = facts.arguments(CanDefragment).member
    state = facts.state
    row = state.row_of_member(member)
    name = sanitize(state.label(member))

    if row is None or not row.reading.answered or row.reading.status is None:
        yield Refusal(f"{name} does not answer: it cannot be defragmented")
    elif not row.is_voter:
        yield Refusal(f"{name} is a learner, which etcd cannot defragment")
    elif len(state.voters) == 1:
        text = f"{name} is the only voter: no reads or writes while its database is rewritten"
        yield Refusal(f"{text}, {about(space_of(row.reading.status))}", Lift.WAIVER)
    elif state.leader_id != member:
        yield Pass(f"{name} is not the leader")
    elif (target := transferee(state)) is None:
        yield Refusal(f"{name} is the leader and no other voter can take over", Lift.WAIVER)
    else:
        yield Pass(f"{name} is the leader: leadership is transferred to {sanitize(target.name)} first")


def about(space: Space) -> str:
    """Return a rough estimate of the defragmentation time, based on the bytes in use."""
    copied = space.max_in_use
    return f"about {max(1, round(copied / 100e6))} s at 100 MB/s"


@verification(Defragmented)
def _defragmented(args: Defragmented, state: ClusterState) -> CheckResult:
    """Check that the database has shrunk or has little free space, and that the cluster is healthy."""
    row = state.row_of_member(args.member)
    if row is not None and (status := row.reading.answer) is not None:
        space = space_of(status)
        little = (
            space.free is None
            or space.free_percent is None
            or space.free < NEGLIGIBLE_FREE_BYTES
            or space.free_percent <= NEGLIGIBLE_FREE_PERCENT
        )
        if not little and space.size >= args.size:
            return CheckResult(done=False, text=f"{sanitize(row.name)} still has {si_bytes(space.free)} free")
    return run_check(HealthyAgain(node=args.node, member=args.member, apart=(), hold=args.hold), state)


@verification(SpaceReclaimed)
def _space_reclaimed(args: SpaceReclaimed, state: ClusterState) -> CheckResult:
    now = {f"{row.member_id or 0:x}": (sanitize(row.name), space.size) for row, space in spaces(state)}
    sizes = [(*now[member], size) for member, size in args.before.items() if member in now]
    total = sum(max(0, before - after) for _, after, before in sizes)
    per_member = "; ".join(describe_reclaimed(name, before, after) for name, after, before in sizes)
    return CheckResult(len(sizes) == len(args.before), f"{si_bytes(total)} reclaimed in total: {per_member}")


# -- alarms ----------------------------------------------------------------------------------


def check_alarm_cause_resolved(facts: Facts) -> Answers:
    """Check that an alarm's cause is resolved. Only NOSPACE can be checked."""
    args = facts.arguments(AlarmCauseResolved)
    if args.kind != "NOSPACE":
        yield Pass()
        return

    usage = spaces(facts.state, args.quota)
    for row, space in usage:
        if space.quota and space.size * 100 >= space.quota * QUOTA_FULL_PERCENT:
            text = f"{sanitize(row.name)} uses {si_bytes(space.size)} of its quota of {si_bytes(space.quota)}"
            yield Refusal(f"{text}: etcd raises the alarm again with the next write", Lift.WAIVER)
            return

    if any(not space.quota for _, space in usage):
        yield Pass("the quota is unknown: etcd before 3.6 does not report it")
    else:
        yield Pass("every database is below its quota")


@verification(AlarmGone)
def _alarm_gone(args: AlarmGone, state: ClusterState) -> CheckResult:
    if state.alarms is None:
        return CheckResult(done=False, text="alarms unknown: no member answers")
    left = [sanitize(state.label(a.member_id)) for a in state.alarms if a.kind == args.kind]
    if left:
        return CheckResult(done=False, text=f"alarm {args.kind} is still raised on {', '.join(left)}")
    return CheckResult(done=True, text=f"no alarm {args.kind} is raised", stable_for=args.hold)
