"""Clears the alarms that come with restored or recovered data. etcd stores its alarms in the database."""

from collections.abc import Collection, Iterator, Mapping

from etcdtui.errors import NotPermitted
from etcdtui.model.cluster import ClusterState
from etcdtui.model.notes import Note, StepResult, Topic, effect, harm, warning
from etcdtui.model.settings.values import DEFAULT_QUOTA
from etcdtui.model.state.space import is_unusable_quota
from etcdtui.model.text import name_list, sanitize, si_bytes
from etcdtui.model.waivers import Risk
from etcdtui.ops.arguments.maintenance import Compact, Defragment
from etcdtui.ops.arguments.recovery import ClearAlarms
from etcdtui.ops.engine.executors import CALL_TIMEOUT, Context, execute, executor
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.shared.backups.snapshots import Origin
from etcdtui.ops.shared.maintenance.checks import QUOTA_FULL_PERCENT
from etcdtui.ops.shared.maintenance.executors import running_quota, voter
from etcdtui.ops.shared.maintenance.steps import current_revision
from etcdtui.providers.offline.data_dir import StoredData

CLEAR_ALARMS = Step.of(
    ClearAlarms(),
    "clear any alarms that came with the data",
    "Maintenance.Alarm(GET), then Alarm(DEACTIVATE) of each; "
    "if a database fills its quota, KV.Compact and Maintenance.Defragment of every voter",
)


def alarm_notes(kinds: Collection[str], origin: Origin | None = None) -> Iterator[Note]:
    """Yield the review's notes for the alarms in a snapshot with this record."""
    if "NOSPACE" in kinds:
        yield effect(
            "the snapshot has a NOSPACE alarm, which is disarmed; "
            "if its data fills the quota, the new cluster is compacted and defragmented"
        )
    if "CORRUPT" in kinds and origin is not None and origin.confirmed_by:
        others = sanitize(name_list(origin.confirmed_by), 200)
        yield effect(f"the snapshot has a CORRUPT alarm, which is disarmed: {others} confirmed its data")
    elif "CORRUPT" in kinds:
        text = "the snapshot has a CORRUPT alarm, and may be of the corrupt member: use an earlier snapshot"
        yield harm(Risk.UNVERIFIED_SNAPSHOT, text)


def survivor_notes(state: ClusterState, held: Mapping[str, StoredData], node: str) -> Iterator[Note]:
    """Refuse to recover from a member that a CORRUPT alarm names."""
    corrupt = {alarm.member_id for alarm in state.alarms or () if alarm.kind == "CORRUPT"}
    corrupt.update(member for data in held.values() for member in data.corrupt)

    row = state.row_of_node(node)
    member = held[node].member_id if node in held else row and row.member_id
    if member in corrupt:
        text = f"a CORRUPT alarm names {sanitize(node)}, so its data may be wrong"
        yield harm(Risk.CORRUPT_SOURCE, f"{text}: recover from another node, or restore a snapshot")


@executor(ClearAlarms)
def _clear(_args: ClearAlarms, context: Context) -> StepResult:
    problems = []
    try:
        kinds = _disarm_all(context)
        results = [f"disarmed {', '.join(sorted(kinds))}" if kinds else "no alarm came with the data"]

        # If the quota is unknown, the alarm is the only sign of a full database.
        assumed_quota = 0 if "NOSPACE" in kinds else DEFAULT_QUOTA
        if _full_members(context, assumed_quota):
            results += _free_space(context)
            _disarm_all(context)
            problems = _full_members(context, DEFAULT_QUOTA)
    except NotPermitted as error:
        problem = f"the alarms were not cleared: {error.message}"
        return StepResult(problem, (warning(problem, topic=Topic.INCOMPLETE),))

    if "CORRUPT" in kinds:
        problems.append("the old cluster had a CORRUPT alarm: its members' data differed at that time")
    return StepResult("; ".join(results), tuple(map(warning, problems)))


def _disarm_all(context: Context) -> set[str]:
    api = voter(context)
    alarms = api.alarms(CALL_TIMEOUT)
    # etcdctl disarms all alarms at once, so its wrapper takes CORRUPT only first.
    for alarm in sorted(alarms, key=lambda alarm: alarm.kind != "CORRUPT"):
        api.alarm_disarm(alarm, CALL_TIMEOUT)
    return {alarm.kind for alarm in alarms}


def _full_members(context: Context, assumed_quota: int) -> list[str]:
    """Describe each member whose database is close to its quota."""
    full = []
    for row, status in context.fresh().answering:
        size = status.db_size
        quota = running_quota(row, context.reader) or assumed_quota
        if size * 100 >= quota * QUOTA_FULL_PERCENT:
            full.append(f"{sanitize(row.name)} uses {si_bytes(size)} of its quota of {si_bytes(quota)}")
    return full


def _free_space(context: Context) -> Iterator[str]:
    state = context.state()
    if any(is_unusable_quota(running_quota(row, context.reader)) for row, _ in state.answering):
        yield "the history is kept, because no compaction makes room below this quota"
        return

    execute(Step.of(Compact(current_revision(state), physical=True), "", ""), context)
    leader_last = sorted(state.voters, key=lambda row: row.member_id == state.leader_id)
    for row in leader_last:
        yield execute(Step.of(Defragment(row.member_id or 0), "", ""), context).text
