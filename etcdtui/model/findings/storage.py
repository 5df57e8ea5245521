"""Checks of storage: disk space, alarms, database size and scheduled snapshots."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from etcdtui.model.cluster import ClusterSnapshot
from etcdtui.model.findings.base import critical, ok, warning
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.space import low_disks, summary
from etcdtui.model.text import duration, sanitize, si_bytes

QUOTA_WARNING, QUOTA_CRITICAL = 80, 95
"""Percent of the quota in use; 95 is the limit of etcd's own alert."""
IN_USE_PERCENT, IN_USE_BYTES = 50, 100 * 1024 * 1024
"""Less than this share in use, with more than these bytes in use: etcd's own alert for defragmentation."""

SNAPSHOT_LATE, SNAPSHOT_MISSED = 13 / 12, 2
"""Times the span between two snapshots: 26 hours for those of every day, then two days."""

_REMEDIES = {"NOSPACE": "free-space"}
"""The action for an alarm, by its kind; all others are disarmed once their cause is gone."""


def disks(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    """Report data disks that are almost full."""
    # A node without a member needs no room.
    nodes = [row.node for row in snapshot.rows if row.node is not None and row.member is not None]
    low = [(node, severity, text) for node in nodes for severity, text in low_disks(node.disks)]
    for node, severity, text in low:
        yield Finding("disk space", severity, f"{sanitize(node.name)}: {text}; etcd ends when it is full")
    if not low and any(node.disks for node in nodes):
        yield ok("disk space", "the disks of the data have room")


def alarms(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    """Report active alarms."""
    if snapshot.alarms is None:
        why = sanitize(snapshot.alarms_error, 200) or "not read yet"
        found = warning("alarms", f"the alarms could not be read: {why}")
        yield found if snapshot.answers else replace(found, follows="members")
    elif snapshot.alarms:
        for alarm in snapshot.alarms:
            text = f"{sanitize(alarm.kind, 20)} on {sanitize(snapshot.label(alarm.member_id), 60)}"
            yield critical("alarms", text, Remedy(_REMEDIES.get(alarm.kind, "disarm-alarm")))
    else:
        yield ok("alarms", "no alarm is active")


def database(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    """Report databases that are near their quota or fragmented."""
    name, bad = "database size", False
    for row, status in snapshot.answering:
        who, size = sanitize(row.name, 60), status.db_size
        if status.db_size_quota:
            percent = size * 100 / status.db_size_quota
            if percent > QUOTA_WARNING:
                bad = True
                make = critical if percent > QUOTA_CRITICAL else warning
                quota = f"{si_bytes(size)} of {si_bytes(status.db_size_quota)}"
                yield make(name, f"{who} has used {percent:.0f} % of its quota: {quota}", Remedy("compact"))
        used = status.db_size_in_use
        if used is not None and used > IN_USE_BYTES and used * 100 < size * IN_USE_PERCENT:
            bad = True
            text = f"uses {si_bytes(used)} of {si_bytes(size)}; defragment it to reclaim the rest"
            yield warning("fragmentation", f"{who} {text}", Remedy("defrag"))
    if not bad and snapshot.answers:
        yield ok(name, f"{sanitize(summary(snapshot), 200)}; nothing worth defragmenting")


def snapshots(snapshot: ClusterSnapshot) -> Iterator[Finding]:
    """Find out whether the snapshots are saved at their times."""
    name, state = "snapshots", snapshot.backups
    if state is None:
        return
    why = f": {sanitize(state.trouble, 200)}" if state.trouble else ""
    if state.saved_at is None:
        yield warning(name, f"no snapshot has been saved yet{why}")
        return
    age = max(0.0, snapshot.wall_time - state.saved_at)
    if age > state.every * SNAPSHOT_LATE:
        make = critical if age > state.every * SNAPSHOT_MISSED else warning
        yield make(name, f"no good snapshot for {duration(age)}{why}")
    else:
        yield ok(name, f"the last one was saved {duration(age)} ago")
