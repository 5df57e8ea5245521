"""Clears the alarms that come with restored or recovered data. etcd stores its alarms in the database."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from etcdtui.errors import NotPermitted
from etcdtui.model.notes import StepResult
from etcdtui.model.settings.values import DEFAULT_QUOTA
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.ops.engine.executors import CALL_TIMEOUT, EXECUTORS, Context, Lock, executor
from etcdtui.ops.engine.plan import Args, Step
from etcdtui.ops.maintenance.checks import QUOTA_FULL_PERCENT
from etcdtui.ops.maintenance.executors import running_quota, voter
from etcdtui.ops.maintenance.steps import current_revision

CLEAR_ALARMS = Step(
    verb="alarm.clear",
    args={},
    title="clear any alarms that came with the data",
    call="Maintenance.Alarm(GET), then Alarm(DEACTIVATE) of each; "
    "if a database fills its quota, KV.Compact and Maintenance.Defragment of every voter",
)
_CORRUPT = "its members' data differed at that time, and this copy may be the wrong one"


def alarm_notes(kinds: Collection[str]) -> Iterator[str]:
    """Yield the review's lines for the alarms in a snapshot."""
    if "NOSPACE" in kinds:
        yield (
            "the snapshot has a NOSPACE alarm, which is disarmed; "
            "if its data fills the quota, the new cluster is compacted and defragmented"
        )
    if "CORRUPT" in kinds:
        yield f"warning: the snapshot has a CORRUPT alarm, which is disarmed: {_CORRUPT}"


@executor(CLEAR_ALARMS.verb, Lock.CLUSTER)
def _clear(_args: Args, context: Context) -> str:
    """Make a new cluster accept writes. Its members have one copy of the data, so no old alarm applies."""
    try:
        kinds = _disarm_all(context)
        results = [f"disarmed {', '.join(sorted(kinds))}" if kinds else "no alarm came with the data"]
        # If the quota is unknown, the alarm is the only sign of a full database.
        if _full_members(context, 0 if "NOSPACE" in kinds else DEFAULT_QUOTA):
            results += _free_space(context)
            _disarm_all(context)
            results += (f"warning: {text}" for text in _full_members(context, DEFAULT_QUOTA))
    except NotPermitted as error:
        return f"warning: the alarms were not cleared: {error.message}"
    if "CORRUPT" in kinds:
        results.append(f"warning: the old cluster had a CORRUPT alarm: {_CORRUPT}")
    return "; ".join(results)


def _disarm_all(context: Context) -> set[str]:
    api = voter(context)
    alarms = api.alarms(CALL_TIMEOUT)
    # etcdctl disarms all alarms at once, so its wrapper takes CORRUPT only first.
    for alarm in sorted(alarms, key=lambda alarm: alarm.kind != "CORRUPT"):
        api.alarm_disarm(alarm, CALL_TIMEOUT)
    return {alarm.kind for alarm in alarms}


def _full_members(context: Context, assumed_quota: int) -> list[str]:
    """Describe each member whose database is close to its quota."""
    sizes = (
        (row.name, status.db_size, running_quota(row, context.reader) or assumed_quota)
        for row, status in context.fresh().answering
    )
    return [
        f"{sanitize(name)} uses {si_bytes(size)} of its quota of {si_bytes(quota)}"
        for name, size, quota in sizes
        if size * 100 >= quota * QUOTA_FULL_PERCENT
    ]


def _free_space(context: Context) -> Iterator[str]:
    state = context.state()
    EXECUTORS["store.compact"]({"revision": current_revision(state), "physical": True}, context)
    for row in sorted(state.voters, key=lambda row: row.member_id == state.leader_id):
        yield StepResult.of(EXECUTORS["member.defrag"]({"member": row.member_id}, context)).text
