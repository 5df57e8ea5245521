"""Actions that compact, defragment, disarm alarms and recover from NOSPACE."""

from dataclasses import replace

from etcdtui.errors import AlreadyDone, CannotPlan, UsageError
from etcdtui.model.cluster import ClusterState, EndpointRow, revision_at
from etcdtui.model.notes import Note, Topic, effect, suggestion, task
from etcdtui.model.settings.values import QUOTA
from etcdtui.model.state.space import (
    MIN_FREE,
    MIN_FREE_PERCENT,
    DefragRule,
    defrag_order,
    describe_unusable_quota,
    is_unusable_quota,
    space_of,
    spaces,
    summary,
)
from etcdtui.model.text import duration, name_list, plural, sanitize, si_bytes
from etcdtui.ops.actions.backups import plan_save
from etcdtui.ops.actions.maintenance.history import DiscardedHistory, measure
from etcdtui.ops.arguments.maintenance import AlarmGone, Compact
from etcdtui.ops.engine.action import (
    Action,
    Kind,
    Options,
    Request,
    Scope,
    make_plan,
    option,
    require_member_list,
)
from etcdtui.ops.engine.executors import CALL_TIMEOUT
from etcdtui.ops.engine.plan import Plan, Step, all_args, guarded_like, wait_step
from etcdtui.ops.shared.backups.save_snapshot import status_of
from etcdtui.ops.shared.maintenance import steps as maintenance_steps
from etcdtui.ops.shared.maintenance.auto_compaction import TURN_ON, nodes_without_compaction
from etcdtui.ops.shared.maintenance.compare import compare_step
from etcdtui.ops.shared.maintenance.executors import running_quota
from etcdtui.ops.shared.rolling.options import pause_option
from etcdtui.ops.shortcuts import shortcut
from etcdtui.suggestions import Command, Option

KEEP = 1000
"""Number of revisions that a compaction keeps by default."""


def plan_compact(request: Request) -> Plan:
    """Plan to compact to a revision, or to keep a time span or a number of revisions."""
    state = request.state
    options = CompactOptions.of(request)
    now = maintenance_steps.current_revision(state)
    revision, kept = _target(request, now)
    if revision < 1:
        raise AlreadyDone(
            f"{sanitize(state.name)} has {plural(now, 'revision')}, so there is nothing to compact",
            "keep fewer revisions",
        )
    history = _discarded_history(request, revision)
    if history.compacted_revision > 1 and revision <= history.compacted_revision:
        raise AlreadyDone(
            f"{sanitize(state.name)} is already compacted to revision {history.compacted_revision}"
        )
    size = f" (about {si_bytes(history.size)})" if history.size else ""
    consequences = (
        effect(
            f"the history before revision {revision} is deleted, {kept}; every key keeps its value",
            topic=Topic.LOSS,
        ),
        *_effect_on_undelete(request, history),
        _COMPACTED_READS,
        f"the database files do not shrink: defragment the members to reclaim the space{size}",
        suggestion("shrink the database files", Command("defrag")),
    )
    compact = maintenance_steps.compact_step(request.state, revision, physical=options.physical)
    steps = _after_snapshot(request, compact)
    what = f"{sanitize(state.name)} to revision {revision}"
    return make_plan(
        request, COMPACT.id, f"compact {what}", steps, consequences, (), closing=f"Compacted {what}"
    )


_COMPACTED_READS = (
    "reads and watches of older revisions will fail (mvcc: required revision has been compacted)"
)


class PauseOption(Options):
    pause = pause_option("for the whole cluster")


class QuotaOption(Options):
    quota = option(
        "Quota in bytes",
        Kind.INT,
        "--quota-backend-bytes of the members, which etcd before 3.6 does not report",
        flag_help="assume that --quota-backend-bytes is N bytes, because etcd before 3.6 does not report "
        "it (default: detected)",
    )


class SnapshotOption(Options):
    snapshot = option(
        "Save a snapshot first",
        Kind.BOOL,
        "it contains the history, so deleted keys stay restorable",
        flag_help="save a snapshot first. It contains the history, so deleted keys can still be restored",
    )


def _discarded_history(request: Request, revision: int) -> DiscardedHistory:
    """Measure the history that compaction would discard, preferably on a follower."""
    rows = [row for row in defrag_order(request.state) if row.reading.status is not None]
    # A member that has not reached the revision does not have the full history before it.
    row = max(rows, key=lambda row: status_of(row).revision >= revision, default=None)
    if request.reader is None or row is None:
        return DiscardedHistory(problem="the history was not read")
    return measure(request.reader(row.endpoint), status_of(row), revision)


def _effect_on_undelete(request: Request, history: DiscardedHistory) -> tuple[Note | str, ...]:
    if SnapshotOption.of(request).snapshot:
        undelete = Command("undelete", ("PREFIX",), ("--from", "FILE", "--at", "last"))
        advice = f"a snapshot is saved first; restore from it with {undelete}"
    elif history.may_lose_keys:
        advice = f"to keep them restorable, add {Option('snapshot')}"
    else:
        return (history.describe_loss(),)
    return history.describe_loss(), advice


def _after_snapshot(request: Request, compact: Step) -> tuple[Step, ...]:
    """Return the compaction step, preceded by a snapshot step if the operator requested one."""
    if not SnapshotOption.of(request).snapshot:
        return (compact,)
    # Use the profile's snapshot location and encryption, but not its retention, so no old snapshot is
    # deleted.
    (save,) = plan_save(replace(request, options={"keep": 0})).steps
    return replace(save, guards=(*save.guards, *compact.guards)), compact


def _reviewed_revision(request: Request) -> int | None:
    """Return the revision of the stored plan that is planned again. Later history was not reviewed."""
    return next((compact.revision for compact in all_args(request.reviewed, Compact)), None)


def _target(request: Request, now: int) -> tuple[int, str]:
    """Return the revision to compact to, and a description of the history that is kept."""
    options = CompactOptions.of(request)
    if (revision := _reviewed_revision(request) or options.revision) is not None:
        return revision, f"{now - revision} later ones are kept"
    if (span := options.last) is not None:
        kept = f"writes of the last {duration(span)} are kept"
        return _revision_before(request.state, span), kept
    keep = options.keep
    if keep < 0:
        raise UsageError(f"{Option('keep', keep)}: expected 0 or more")
    return now - keep, f"the last {keep} revisions are kept"


def _revision_before(state: ClusterState, span: float) -> int:
    """Return the revision that was current `span` seconds ago. Raises UsageError if it is unknown."""
    revision = revision_at(state.history, state.taken_at - span)
    if revision is None:
        observed = state.taken_at - state.history[0][0] if state.history else 0.0
        text = f"the revision of {duration(span)} ago is unknown"
        raise UsageError(
            f"{text}: etcd does not store times, and this console has been running for {duration(observed)}",
            "keep a number of revisions, or let etcd compact automatically: --auto-compaction-mode=periodic",
        )
    return revision


class CompactOptions(SnapshotOption):
    keep = option(
        "Keep the last revisions",
        Kind.INT,
        "number of revisions, unless one of the next two options is given",
        default=KEEP,
        flag_help="keep the last N revisions, unless you give --last or --revision",
    )
    last = option(
        "Or keep writes of the last",
        Kind.DURATION,
        "such as 2h; limited to the time that this console has been running",
        flag_help="keep the writes of the last TIME, such as 2h. A console or `record` must have watched "
        "the cluster for that long",
    )
    revision = option("Or compact to revision", Kind.INT, flag_help="delete the history before revision N")
    physical = option(
        "Wait for the physical compaction",
        Kind.BOOL,
        "so that defragmenting right afterwards reclaims all of the space",
        flag_help="wait until the old revisions are removed from the database, so that a defragmentation "
        "right afterwards frees all of their space",
    )


COMPACT = Action(
    **shortcut("compact"),
    help="Delete the history before a revision; keys keep their values",
    examples=("compact prod --keep 1000",),
    scope=Scope.CLUSTER,
    plan=plan_compact,
    fields=CompactOptions.fields,
    group="maintenance",
)


def plan_defrag(request: Request) -> Plan:
    """Plan to defragment the followers, then transfer leadership and defragment the former leader."""
    state = request.state
    require_member_list(state)
    rule = _defrag_rule(request)
    rows = [
        row
        for row in defrag_order(state)
        if row.reading.status is not None and space_of(row.reading.status).worth(rule)
    ]
    if not rows:
        raise AlreadyDone(
            f"{sanitize(state.name)}: no member needs defragmenting "
            f"({rule.sentence()}): {sanitize(summary(state))}",
            f"lower {Option('min_free_percent')} and {Option('min_free_bytes')}",
        )
    consequences = (*maintenance_steps.defrag_consequences(state, rows), f"condition: {rule.sentence()}")
    return _defrag_plan(request, DEFRAG.id, rows, consequences)


def _defrag_plan(
    request: Request, action: str, rows: list[EndpointRow], consequences: tuple[Note | str, ...]
) -> Plan:
    names = name_list(row.name for row in rows)
    alone = len(request.state.voters) == 1
    steps = maintenance_steps.defrag_steps(request.state, rows, PauseOption.of(request).pause)
    title = f"defragment {names}"
    closing = f"Defragmented {names}"
    return make_plan(
        request, action, title, steps, consequences, tuple(rows), dangerous=alone, closing=closing
    )


def _defrag_rule(request: Request) -> DefragRule:
    share = DefragOptions.of(request).min_free_percent
    if not 0 <= share <= 100:
        raise UsageError(f"{Option('min_free_percent', share)}: expected 0 to 100")
    free = DefragOptions.of(request).min_free_bytes
    if free < 0:
        raise UsageError(f"{Option('min_free_bytes', free)}: expected 0 or more")
    return DefragRule(share, free)


class DefragOptions(PauseOption):
    min_free_percent = option(
        "Minimum free space (%)",
        Kind.INT,
        "members with less free space are skipped",
        default=MIN_FREE_PERCENT,
        flag_help="skip members whose database has less than N percent of free space",
    )
    min_free_bytes = option(
        "Minimum free space (bytes)",
        Kind.INT,
        "both conditions must be met",
        default=MIN_FREE,
        flag_help="skip members whose database has less than N bytes of free space",
    )


DEFRAG = Action(
    **shortcut("defrag"),
    help="Defragment the members' databases, one at a time, the leader last",
    examples=("defrag prod",),
    scope=Scope.CLUSTER,
    plan=plan_defrag,
    fields=DefragOptions.fields,
    group="maintenance",
    on_several_clusters=True,
)


def plan_defrag_member(request: Request) -> Plan:
    """Plan to defragment one member. If it is the leader, leadership is transferred first."""
    row = request.row
    state = request.state
    if row is None or row.member_id is None:
        raise UsageError("defragmenting needs a member", "select or name one")
    name = sanitize(row.name)
    if not row.reading.answered:
        raise UsageError(f"{name} does not answer: {sanitize(row.reading.reason)}", "start it first")
    if not row.is_voter:
        raise UsageError(f"{name} is a learner, which etcd cannot defragment", "promote it first")
    return _defrag_plan(request, DEFRAG_MEMBER.id, [row], maintenance_steps.defrag_consequences(state, [row]))


DEFRAG_MEMBER = Action(
    **shortcut("defrag-member"),
    help="Defragment the database of one member; it is unavailable during that time",
    examples=("defrag-member n2 prod",),
    scope=Scope.NODE,
    plan=plan_defrag_member,
    fields=PauseOption.fields,
    group="maintenance",
)


ALL = "all"


def _raised(request: Request) -> tuple[str, ...]:
    """Return the types of the active alarms."""
    return tuple(sorted({alarm.kind for alarm in request.state.alarms or ()}))


def plan_disarm_alarm(request: Request) -> Plan:
    """Plan one step per alarm type. Before CORRUPT is disarmed, the members' data is compared."""
    state = request.state
    requested = DisarmOptions.of(request).alarm
    kinds = [kind for kind in _raised(request) if requested == ALL or kind == requested.upper()]
    if not kinds:
        name = sanitize(state.name)
        if state.alarms is None:
            raise UsageError(f"{name}: the alarms are not known")
        raise AlreadyDone(
            f"{name}: no alarm {'' if requested == ALL else f'{sanitize(requested)} '}is raised"
        )
    quota = DisarmOptions.of(request).quota
    steps: list[Step] = []
    consequences: list[str] = []
    for kind in kinds:
        if kind == "CORRUPT":
            steps.append(compare_step())
            consequences += _CORRUPT
        if kind == "NOSPACE":
            consequences += _NOSPACE
        steps.append(maintenance_steps.disarm_step(kind, quota))
    names = ", ".join(sanitize(kind) for kind in kinds)
    title = f"disarm {names}"
    closing = f"Disarmed {names}"
    return make_plan(request, DISARM_ALARM.id, title, tuple(steps), consequences, (), closing=closing)


_CORRUPT = (
    "CORRUPT: one member's data differs from the other members' data, so etcd has stopped serving it",
    "the data of all members is compared first; a member that differs must be replaced",
)
_NOSPACE = (
    "NOSPACE: a member has reached its quota; writes are accepted again once the alarm is disarmed",
    "a member that is still at its quota raises the alarm again with the next write: "
    "the action free-space compacts and defragments first",
)


class DisarmOptions(QuotaOption):
    alarm = option(
        "Alarm",
        Kind.CHOICE,
        "one kind, or all",
        default=ALL,
        choices=lambda request: (ALL, *_raised(request)),
        flag_help="disarm only this kind of alarm, NOSPACE or CORRUPT",
    )


DISARM_ALARM = Action(
    **shortcut("disarm-alarm"),
    help="Disarm alarms whose cause is resolved",
    examples=("disarm-alarm prod",),
    scope=Scope.CLUSTER,
    plan=plan_disarm_alarm,
    fields=DisarmOptions.fields,
    group="maintenance",
)


ALARM_WATCH_PERIOD = 1.0
"""Seconds to watch for a new alarm after the test write. Each member checks its own database size."""


def plan_free_space(request: Request) -> Plan:
    """Plan to compact, defragment all members, disarm the alarm and verify writes."""
    state = request.state
    options = FreeSpaceOptions.of(request)
    name = sanitize(state.name)
    has_alarm = state.has_nospace_alarm
    if not has_alarm and not options.before_alarm:
        hint = f"use {Option('before_alarm')} to compact and defragment anyway"
        if state.alarms is None:
            raise UsageError(f"{name}: the alarms are not known", hint)
        raise AlreadyDone(f"{name}: no NOSPACE alarm is raised", hint)
    _require_usable_quota(request, options.quota)

    rows = defrag_order(state)
    now = maintenance_steps.current_revision(state)
    keep = options.keep
    if now - keep < 1 or not rows:
        raise UsageError(f"{name}: at revision {now} there is no history to delete before the last {keep}")
    quota = options.quota
    revision = _reviewed_revision(request) or now - keep
    compact = maintenance_steps.compact_step(state, revision, physical=True)
    history = _discarded_history(request, revision)
    defrags = maintenance_steps.defrag_steps(state, rows, options.pause)
    disarm = maintenance_steps.disarm_step("NOSPACE", quota)
    if not has_alarm:
        # Clients can still fill the quota while the plan runs. If they do not, a full database is no error.
        disarm = replace(disarm, title=f"{disarm.title} if it has been raised", guards=())
    stays_off = AlarmGone("NOSPACE", ALARM_WATCH_PERIOD)
    steps = (
        *_after_snapshot(request, guarded_like(compact, defrags[0])),
        *defrags,
        disarm,
        maintenance_steps.verify_writes_step(request.plan_id),
        wait_step("check that no member raises NOSPACE again", stays_off, CALL_TIMEOUT),
    )
    consequences = (
        effect(
            f"the history before revision {revision} is deleted; every key keeps its value",
            topic=Topic.LOSS,
        ),
        *_effect_on_undelete(request, history),
        _COMPACTED_READS,
        *maintenance_steps.defrag_consequences(state, rows, history.size),
        f"{sanitize(summary(state, quota))}; if the keys themselves fill the quota, the last step reports it",
        *_recurrence_warning(request, rows[0]),
    )
    title = f"free space on {name}"
    closing = f"Freed space on {name}"
    is_single = len(rows) == 1
    return make_plan(
        request, FREE_SPACE.id, title, steps, consequences, rows, dangerous=is_single, closing=closing
    )


def _require_usable_quota(request: Request, assumed_quota: int | None) -> None:
    """Raise CannotPlan if the plan would delete the history, and then fail to end the alarm."""
    for row, space in spaces(request.state):
        quota = space.quota or running_quota(row, request.reader) or assumed_quota or 0
        if is_unusable_quota(quota):
            raise CannotPlan(
                f"{describe_unusable_quota(row.name, quota)}, so deleting the history does not help",
                f"raise the quota: {Command.action('settings set', settings=f'{QUOTA}=2GiB')}",
            )


def _recurrence_warning(request: Request, row: EndpointRow) -> tuple[Note, ...]:
    """Warn that the alarm will return, unless etcd or Kubernetes is known to compact the store."""
    reader = request.reader
    off = reader and nodes_without_compaction(request.provider, request.state, lambda: reader(row.endpoint))
    if off == []:
        return ()
    cause = f"because auto-compaction is off on {name_list(off)}" if off else "if nothing compacts the store"
    has_alarm = request.state.has_nospace_alarm
    outlook = "the alarm will return" if has_alarm else "the history will grow again"
    return (task(f"{outlook} {cause}", TURN_ON),)


class FreeSpaceOptions(PauseOption, QuotaOption, SnapshotOption):
    keep = option(
        "Keep the last revisions",
        Kind.INT,
        "0 frees most space",
        default=0,
        flag_help="keep the last N revisions; 0 frees the most space",
    )
    before_alarm = option(
        "Without an alarm",
        Kind.BOOL,
        "compact and defragment before the database reaches its quota",
        in_form=False,
        flag_help="compact and defragment although there is no NOSPACE alarm yet",
    )


FREE_SPACE = Action(
    **shortcut("free-space"),
    help="Resolve a NOSPACE alarm: compact, defragment all members, disarm the alarm, verify writes",
    examples=("free-space prod",),
    scope=Scope.CLUSTER,
    plan=plan_free_space,
    replanned=True,
    fields=FreeSpaceOptions.fields,
    group="maintenance",
)
