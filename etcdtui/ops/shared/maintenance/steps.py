"""Steps that compact, defragment, disarm alarms and verify writes."""

from collections.abc import Sequence

from etcdtui.errors import UsageError
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.notes import Note, warning
from etcdtui.model.releases.versions import has_defrag_defect, parse_version
from etcdtui.model.state.quorum import after_losing, transferee
from etcdtui.model.state.space import Space, space_of
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.ops.arguments.maintenance import (
    PROBE,
    AlarmCauseResolved,
    AlarmGone,
    CanDefragment,
    Compact,
    Defragment,
    Defragmented,
    DisarmAlarm,
    RevisionExists,
    SpaceReclaimed,
    VerifyWrites,
)
from etcdtui.ops.arguments.rolling import OthersHealthy
from etcdtui.ops.engine.executors import CALL_TIMEOUT
from etcdtui.ops.engine.plan import Step, guarded_like, wait_step
from etcdtui.ops.shared.maintenance.checks import about
from etcdtui.ops.shared.maintenance.compare import compare_step
from etcdtui.ops.shared.maintenance.executors import compact_timeout, defrag_timeout
from etcdtui.ops.shared.rolling import steps
from etcdtui.ops.shared.rolling.options import MIN_HEALTHY_PERIOD

SETTLE_TIMEOUT = 60.0
"""Timeout in seconds for the cluster to become healthy after a member is defragmented."""


def current_revision(state: ClusterState) -> int:
    """Return the highest revision of all members. Raises UsageError if no member responds."""
    if not state.answers:
        raise UsageError(f"{sanitize(state.name)}: no member answers, so the revision is unknown")
    return max(status.revision for status in state.answers)


def compact_step(state: ClusterState, revision: int, *, physical: bool) -> Step:
    """Return the step that compacts the history up to a revision; see `Compact`."""
    how = f"physical={str(physical).lower()})" + (" on every voter" if physical else "")
    return Step.of(
        Compact(revision, physical),
        f"compact to revision {revision}",
        f"KV.Compact(revision={revision}, {how}, {compact_timeout(state):g} s",
        guards=(RevisionExists(revision),),
    )


def defrag_steps(state: ClusterState, rows: Sequence[EndpointRow], pause: float | None) -> tuple[Step, ...]:
    """Return the steps that defragment the members in order. The leader transfers leadership first.

    Args:
        rows: rows of responding members.
        pause: seconds that the cluster must stay healthy between members, or None for the default.
    """
    stable_for = MIN_HEALTHY_PERIOD if pause is None else float(pause)
    plan_steps: list[Step] = []
    defragmented: list[int] = []
    for row in rows:
        member = row.member_id or 0
        defragment = _defrag_step(row, member, stable_for)
        target = transferee(state, prefer=defragmented)
        if member == state.leader_id and target is not None:
            plan_steps.append(guarded_like(steps.move_step(row, target), defragment))
        plan_steps.append(defragment)
        defragmented.append(member)
    if _versions_to_verify(state, rows):
        plan_steps.append(compare_step(joined=True))
    before = {f"{row.member_id or 0:x}": _space(row).size for row in rows}
    total = SpaceReclaimed(before)
    return (*plan_steps, wait_step("report the total reclaimed space", total, CALL_TIMEOUT))


def _versions_to_verify(state: ClusterState, rows: Sequence[EndpointRow]) -> str:
    """Name the versions among these members whose data can differ from the others' afterwards."""
    versions = {parse_version(row.reading.status.version) for row in rows if row.reading.status}
    defective = sorted(version for version in versions if version and has_defrag_defect(version))
    return ", ".join(map(str, defective)) if len(state.voters) > 1 else ""


def _defrag_step(row: EndpointRow, member: int, stable_for: float) -> Step:
    size = _space(row).size
    node = row.node.name if row.node is not None else ""
    return Step.of(
        Defragment(member),
        f"defragment {sanitize(row.name)}",
        f"Maintenance.Defragment of {sanitize(row.endpoint)}, {defrag_timeout(size):g} s at most",
        guards=(CanDefragment(member), OthersHealthy(apart=(member,))),
        verify=Defragmented(member, node, hold=stable_for, size=size),
        verify_timeout=SETTLE_TIMEOUT + stable_for,
        # Always repeat this step on resume. After a compaction, members report no free space until the next
        # write, so the verification could pass without a defragmentation.
        again=True,
    )


def disarm_step(kind: str, quota: int | None) -> Step:
    return Step.of(
        DisarmAlarm(kind),
        f"disarm the alarm {sanitize(kind)}",
        f"Maintenance.Alarm(GET), then Alarm(DEACTIVATE, {sanitize(kind)}) of each member that has it",
        guards=(AlarmCauseResolved(kind, quota),),
        verify=AlarmGone(kind, hold=0.0),
        verify_timeout=CALL_TIMEOUT,
    )


def verify_writes_step(value: str) -> Step:
    """Return the step that writes, reads and deletes a test key."""
    call = f"KV.Put({PROBE}), KV.Range of it, KV.DeleteRange"
    return Step.of(VerifyWrites(value), "verify that writes succeed", call)


def _space(row: EndpointRow) -> Space:
    if row.reading.status is None:
        raise UsageError(f"{sanitize(row.name)} does not answer")
    return space_of(row.reading.status)


def defrag_consequences(
    state: ClusterState, rows: Sequence[EndpointRow], history_size: int | None = 0
) -> tuple[Note | str, ...]:
    """Return the consequences of defragmenting these members, for the review.

    Args:
        history_size: bytes that a preceding compaction will free, or None if unknown.
    """
    estimates = ", ".join(
        f"{sanitize(row.name)} {_reclaimable(_space(row), history_size)} ({about(_space(row))})"
        for row in rows
    )
    others_serve = not state.server and all(after_losing(state, [row]).has_quorum for row in rows)
    consequences: list[Note | str] = [
        "a member does not respond while it is defragmented"
        + ("; the others keep serving" if others_serve else ""),
        f"space to reclaim: {estimates}",
    ]
    leader = next((row for row in rows if row.member_id == state.leader_id), None)
    if leader is not None and len(state.voters) == 1:
        consequences[0] = warning(
            "no reads or writes during the defragmentation, as the cluster has a single voter"
        )
    elif leader is not None:
        consequences.append(
            f"{sanitize(leader.name)} is the leader: leadership is transferred to another voter first"
        )
    if versions := _versions_to_verify(state, rows):
        consequences.append(
            f"a defragmentation can damage a member of etcd {versions} that lags or crashes: "
            "the plan waits until it has caught up, and compares the data afterwards"
        )
    if learners := [sanitize(row.name) for row in state.rows if row.member and row.member.is_learner]:
        consequences.append(f"learners are skipped: {', '.join(learners)}")
    silent = [row for row in state.voters if not row.reading.answered]
    if silent:
        consequences.append(f"not responding, skipped: {', '.join(sanitize(row.name) for row in silent)}")
    return tuple(consequences)


def _reclaimable(space: Space, history_size: int | None) -> str:
    if space.free is None:
        return "an unknown amount"
    if history_size is None:
        return f"the compacted history, up to {si_bytes(space.size)}"
    return f"about {si_bytes(min(space.size, space.free + history_size))}"
