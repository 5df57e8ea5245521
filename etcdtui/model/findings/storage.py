"""Checks of storage: disk space, alarms, database size and scheduled snapshots."""

from collections.abc import Callable, Iterator
from functools import partial

from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.base import (
    critical,
    names,
    not_checked,
    observing,
    ok,
    problem,
    run,
    warning,
)
from etcdtui.model.findings.codes import Code
from etcdtui.model.findings.consistency import replace_diverged, replace_manually
from etcdtui.model.findings.leftovers import LIST_ARCHIVES
from etcdtui.model.findings.steps import step_for
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.settings.values import DEFAULT_QUOTA, QUOTA
from etcdtui.model.state.space import (
    describe_unusable_quota,
    is_unusable_quota,
    low_disks,
    measured_quota,
    spaces,
    summary,
    unusable_quotas,
)
from etcdtui.model.text import duration, sanitize, si_bytes
from etcdtui.suggestions import Command

QUOTA_WARNING, QUOTA_CRITICAL = 80, 95
"""Thresholds in percent of the quota. 95 is the threshold of etcd's own alert."""
IN_USE_PERCENT, IN_USE_BYTES = 50, 100 * 1024 * 1024
"""etcd's own defragmentation alert fires if less than this share, but more than these bytes, is in use."""

SNAPSHOT_LATE, SNAPSHOT_MISSED = 13 / 12, 2
"""Multiples of the snapshot interval. For daily snapshots: a warning after 26 hours, critical after 48."""
FIRST_SNAPSHOT_TIMEOUT = 900.0
"""Seconds for which a schedule that has never worked may fail. That allows for a few retries."""
_FREE_SPACE = (
    "etcdctl compact with the current revision, etcdctl defrag on each member, then etcdctl alarm disarm. "
    "If live keys fill the quota, delete some, or raise the quota"
)
_ALARM_CODES = {"NOSPACE": Code.ALARM_NOSPACE, "CORRUPT": Code.ALARM_CORRUPT}


@observing
def disks(state: ClusterState) -> Iterator[Finding]:
    """Report data disks that are almost full."""
    # A node without a member needs no disk space.
    nodes = [row.node for row in state.rows if row.node is not None and row.member is not None]
    low = [(node, severity, text) for node in nodes for severity, text in low_disks(node.disks)]
    for node, severity, text in low:
        message = f"{sanitize(node.name)}: {text}; etcd exits when it is full"
        step = step_for(Code.DISK_SPACE_LOW, [node.name])
        yield problem(severity, Code.DISK_SPACE_LOW, message, about=[node.name], manual=(step, LIST_ARCHIVES))
    if not low and any(node.disks for node in nodes):
        yield ok("disk space", "the data disks have enough free space")


@observing
def alarms(state: ClusterState) -> Iterator[Finding]:
    """Report active alarms, one finding for each kind."""
    if state.alarms is None:
        if state.answers:
            yield not_checked("alarms", state.alarms_error or "not read yet")
        return
    if not state.alarms:
        yield ok("alarms", "no alarm is active")
    for kind in dict.fromkeys(alarm.kind for alarm in state.alarms):
        member_ids = [alarm.member_id for alarm in state.alarms if alarm.kind == kind]
        labels = list(map(state.label, member_ids))
        text = f"{sanitize(kind, 20)} on {sanitize(', '.join(labels), 200)}"
        report = partial(critical, _ALARM_CODES.get(kind, Code.ALARM_UNKNOWN), text, about=labels)
        if kind == "NOSPACE" and (quotas := unusable_quotas(state)):
            yield _raise_quota(state, report, *min(quotas.items()))
        elif kind == "NOSPACE" and _were_removed(state, member_ids):
            cause = "The member was removed, but its alarm remains."
            candidates = Remedy("disarm-alarm", options=(("alarm", kind),)), Remedy("free-space")
            yield report(*candidates, cause=cause, manual="etcdctl alarm disarm")
        elif kind == "NOSPACE":
            yield _no_space(state, report)
        elif kind == "CORRUPT":
            yield _corrupt(state, report, member_ids)
        else:
            yield report(Remedy("disarm-alarm"))


def _no_space(state: ClusterState, report: Callable[..., Finding]) -> Finding:
    """Report the alarm with the size of the fullest database. The alarm outlasts the lack of space."""
    # Defragmenting the only member blocks the cluster, which rejects writes anyway.
    free_space = Remedy("free-space", override=len(state.members) == 1)
    sizes = [(space.size / space.quota, row.name, space.size, space.quota)
             for row, space in spaces(state) if space.quota]  # fmt: skip

    cause = ""
    if sizes:
        share, name, size, quota = max(sizes)
        cause = f"The database of {sanitize(name, 60)} has {si_bytes(size)} of {si_bytes(quota)}."
        if share * 100 <= QUOTA_WARNING and len(sizes) == len(state.members):
            disarm = Remedy("disarm-alarm", options=(("alarm", "NOSPACE"),))
            cause += " No member is near its quota, but etcd keeps the alarm."
            return report(disarm, free_space, cause=cause, manual="etcdctl alarm disarm")

    return report(
        free_space,
        cause=cause,
        note="etcd rejects writes until the alarm is disarmed.",
        manual=run(
            f"{_FREE_SPACE} with",
            Command.action("settings set", settings="quota-backend-bytes=SIZE"),
            otherwise=f"{_FREE_SPACE} (quota-backend-bytes)",
        ),
    )


def _raise_quota(state: ClusterState, report: Callable[..., Finding], name: str, quota: int) -> Finding:
    """Report a quota under which a compaction would delete the history for nothing."""
    # The other members may need more than the default.
    setting = f"{QUOTA}={max(DEFAULT_QUOTA, *(space.quota or 0 for _, space in spaces(state)))}"
    return report(
        Remedy("settings-set", options=(("settings", setting),), override=len(state.members) == 1),
        cause=f"{describe_unusable_quota(name, quota)}, so freeing space does not help.",
        manual=f"set {setting}, restart the member, then etcdctl alarm disarm",
    )


def _were_removed(state: ClusterState, member_ids: list[int]) -> bool:
    """Return whether none of these members is listed. etcd reports 0 if it cannot name the member."""
    return state.members_known and {0, *(member.id for member in state.members)}.isdisjoint(member_ids)


def _corrupt(state: ClusterState, report: Callable[..., Finding], member_ids: list[int]) -> Finding:
    cause = "A member's data differs from the other members."
    disarm = "etcdctl alarm disarm"
    compare = Command("diagnose", ("--data",))
    rows = [row for row in state.rows if row.member is not None and row.member.id in member_ids]
    if state.revision_gaps:
        return report(follows="data")
    if len(rows) == 1:
        manual = run(f"{replace_manually(rows[0])}, as shown by", compare), f"then {disarm}"
        return report(replace_diverged(rows[0]), cause=cause, manual=manual)
    if not _were_removed(state, member_ids):
        manual = run("find the member with", compare), f"replace it, then {disarm}"
        return report(cause=cause, manual=manual)
    cause = "The member was removed, but its alarm remains."
    return report(Remedy("disarm-alarm"), cause=cause, manual=disarm)


@observing
def database(state: ClusterState) -> Iterator[Finding]:
    """Report databases that are near their quota or fragmented."""
    check = "database size"
    results = []
    without_quota = []
    # Defragmenting the only member blocks the cluster, and its safety check always says so.
    alone = len(state.members) == 1
    for row, status in state.answering:
        size = status.db_size
        used = status.db_size_in_use
        quota = status.db_size_quota or measured_quota(state, row)
        if not quota and row.endpoint in state.metrics_errors:
            without_quota.append(row)
        if quota and (percent := size * 100 / quota) > QUOTA_WARNING:
            report = partial(critical if percent > QUOTA_CRITICAL else warning, Code.QUOTA_ALMOST_FULL)
            sizes = f"{si_bytes(size)} of {si_bytes(quota)}"
            text = f"{names([row])} has used {percent:.0f} % of its quota: {sizes}"
            if state.has_nospace_alarm:
                results.append(report(text, about=[row], follows="alarms"))
                continue
            if is_unusable_quota(quota):
                results.append(_raise_quota(state, partial(report, text, about=[row]), row.name, quota))
                continue
            if used is not None and used * 100 < quota * IN_USE_PERCENT:
                remedy = Remedy("defrag", options=(("min_free_bytes", "0"), ("min_free_percent", "25")))
            else:
                remedy = Remedy("free-space", options=(("before_alarm", "yes"),))
            note = "At the quota etcd rejects writes. If live keys fill it, delete keys or raise the quota."
            results.append(report(text, remedy._replace(override=alone), about=[row], note=note))
        elif used is not None and used > IN_USE_BYTES and used * 100 < size * IN_USE_PERCENT:
            text = (
                f"{names([row])} uses {si_bytes(used)} of {si_bytes(size)}; defragment it to reclaim the rest"
            )
            remedy = Remedy("defrag", override=alone)
            results.append(warning(Code.DATABASE_FRAGMENTED, text, remedy, about=[row]))
    yield from results
    if without_quota:
        yield not_checked(check, f"the quota of {names(without_quota)} is unknown without metrics")
    elif not results and state.answers:
        fragmentation = "nothing worth defragmenting"
        if any(status.db_size_in_use is None for status in state.answers):
            fragmentation = "the size in use is unknown before etcd 3.4"
        yield ok(check, f"{sanitize(summary(state), 200)}; {fragmentation}")


@observing
def snapshots(state: ClusterState) -> Iterator[Finding]:
    """Check that scheduled snapshots are saved on time."""
    name = "snapshots"
    backups = state.backups
    if backups is None:
        return
    why = f": {sanitize(backups.trouble, 200)}" if backups.trouble else ""
    if backups.saved_at is None:
        limit = backups.every * SNAPSHOT_MISSED
        if backups.trouble:
            limit = min(backups.every, FIRST_SNAPSHOT_TIMEOUT)
        is_missed = backups.missing_since is not None and state.wall_time - backups.missing_since > limit
        make = critical if is_missed else warning
        yield make(Code.NO_SNAPSHOT, f"no snapshot has been saved yet{why}")
        return
    age = max(0.0, state.wall_time - backups.saved_at)
    if age > backups.every * SNAPSHOT_LATE:
        make = critical if age > backups.every * SNAPSHOT_MISSED else warning
        yield make(Code.SNAPSHOT_OVERDUE, f"no good snapshot for {duration(age)}{why}")
    else:
        yield ok(name, f"the last one was saved {duration(age)} ago")
