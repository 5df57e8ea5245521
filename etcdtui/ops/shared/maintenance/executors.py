"""Executors for compaction, defragmentation, alarms and test writes."""

import time
from collections.abc import Callable

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdError, EtcdtuiError, NotPermitted, Refused, Unreachable
from etcdtui.etcd.api import EtcdReader, EtcdWriter
from etcdtui.etcd.errors import blocking_alarm, is_compacted
from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.monitoring import metrics
from etcdtui.model.releases.versions import parse_version, safe_defrag
from etcdtui.model.state.quorum import transferee
from etcdtui.model.state.space import largest_database, space_of, spaces, time_for
from etcdtui.model.text import name_list, sanitize, si_bytes
from etcdtui.ops.arguments.maintenance import PROBE, Compact, Defragment, DisarmAlarm, VerifyWrites
from etcdtui.ops.arguments.rolling import MoveLeader
from etcdtui.ops.engine.executors import CALL_TIMEOUT, EXECUTORS, Context, executor
from etcdtui.ops.engine.lock import candidates
from etcdtui.ops.shared.maintenance.checks import (
    NEGLIGIBLE_FREE_BYTES,
    NEGLIGIBLE_FREE_PERCENT,
    describe_reclaimed,
)
from etcdtui.providers.progress import report_progress
from etcdtui.suggestions import Command

COMPACT_TIMEOUT = 600.0
"""Timeout in seconds for a physical compaction of a small database."""
DEFRAG_TIMEOUT = 900.0
"""Timeout in seconds for defragmenting a small database. etcd continues to defragment after the timeout."""
COMPACTION_IDLE_TIMEOUT = 10.0
"""Stop waiting for a member's compaction after this many seconds without progress."""
CATCH_UP_TIMEOUT = 60.0
"""Timeout in seconds for a lagging member to catch up with the leader."""
POLL_INTERVAL = 0.5
"""Interval in seconds between checks while waiting."""


def compact_timeout(state: ClusterState) -> float:
    return COMPACT_TIMEOUT + time_for(largest_database(state))


def defrag_timeout(size: int) -> float:
    """Return the timeout in seconds for reading and rewriting a database of `size` bytes."""
    return DEFRAG_TIMEOUT + time_for(2 * size)


def voter(context: Context) -> EtcdWriter:
    """Return a client for a responding voter, preferably the leader. Raises Unreachable."""
    member = next(candidates(context.state()), None)
    if member is None:
        raise Unreachable("no voter answers", "wait for an election, or start the members that are down")
    return context.writer(member)


def running_quota(row: EndpointRow, reader: Callable[[str], EtcdReader] | None) -> int | None:
    """Return the quota that a member enforces now, from its status or its metrics."""
    status = row.reading.status if row.reading.answered else None
    if status is None or status.db_size_quota or reader is None:
        return status.db_size_quota if status else None
    with suppress(EtcdtuiError, ValueError):
        scrape = metrics.parse(reader(row.endpoint).metrics(CALL_TIMEOUT).metrics, 0.0)
        return round(scrape.value("etcd_server_quota_backend_bytes") or 0) or None
    return None


# -- compacting ------------------------------------------------------------------------------


@executor(Compact)
def _compact(args: Compact, context: Context) -> str:
    revision = args.revision
    api = voter(context)
    try:
        # This read fails only if the store is compacted past this revision, not exactly to it.
        api.read_range(PROBE.encode(), b"", CALL_TIMEOUT, revision=revision, count_only=True)
    except NotPermitted:
        pass
    except EtcdError as error:
        if is_compacted(error):
            return f"the history before revision {revision} was already deleted"
        # Drop the details, or the runner would conclude that a write may have been sent.
        raise Refused(error.message, error.hint) from None
    late = _compact_others(revision, context) if args.physical else ""
    try:
        api.compact(revision, compact_timeout(context.state()), physical=args.physical)
    except Refused as error:
        if not is_compacted(error):
            raise
        return f"was already compacted to revision {revision}{late}"
    return f"compacted: the history before revision {revision} is deleted, so undelete cannot use it{late}"


def _compact_others(revision: int, context: Context) -> str:
    """Physically compact each member except the leader, to just before `revision`.

    etcd waits for the physical compaction only on the member that receives the request, and rejects a second
    compaction to the same revision. So each member gets a different revision. A member that does not respond
    compacts later.

    Returns a message suffix with the members that we could not wait for, and the reasons.
    """
    others = list(candidates(context.state()))[1:]
    late = ""
    timeout = compact_timeout(context.state())
    for number, member in enumerate(others):
        name = sanitize(context.state().label(member))
        report_progress(f"{name} is compacting")
        try:
            context.writer(member).compact(revision - len(others) + number, timeout, physical=True)
        except EtcdtuiError as error:
            if not (isinstance(error, Refused) and is_compacted(error)):
                late += f"; {name} may finish compacting later: {sanitize(error.message)}"
    return late


# -- defragmenting ---------------------------------------------------------------------------


@executor(Defragment)
def _defrag(args: Defragment, context: Context) -> str:
    """Defragment a member, transferring leadership first if it is the leader."""
    state = context.fresh()
    name = sanitize(state.label(args.member))
    target = transferee(state) if state.leader_id == args.member else None
    if target is not None:
        report_progress(f"{name} is now the leader: moving leadership to {sanitize(target.name)}")
        EXECUTORS[MoveLeader.verb](MoveLeader(args.member, target.member_id or 0), context)
    _wait_for_compaction(args.member, context)
    _wait_until_caught_up(args.member, context)
    api = context.writer(args.member)
    before = space_of(api.status(CALL_TIMEOUT))
    report_progress(f"{name} is rewriting its database of {si_bytes(before.size)}")
    began = time.monotonic()
    api.defragment(defrag_timeout(before.size))
    took = time.monotonic() - began
    return f"{describe_reclaimed(name, before.size, api.status(CALL_TIMEOUT).db_size)} in {took:.1f} s"


def still_compacts(state: ClusterState, member: int) -> tuple[int, int] | None:
    """If a member is still compacting, return its bytes in use and the lowest value of any member.

    All members have the same keys, so a much larger value means that compaction is still running. The Compact
    request returns when one member has finished, and with a large database the others may take minutes
    longer.
    """
    used = {row.member_id: space.in_use for row, space in spaces(state) if space.in_use is not None}
    mine = used.get(member)
    least = min(used.values(), default=0)
    limit = least * (1 + NEGLIGIBLE_FREE_PERCENT / 100) + NEGLIGIBLE_FREE_BYTES
    return (mine, least) if mine is not None and mine > limit else None


def _wait_for_compaction(member: int, context: Context) -> None:
    """Wait until a member has finished a compaction, so that defragmenting reclaims all of the space."""
    seen = None
    since = time.monotonic()
    while (now := still_compacts(state := context.fresh(), member)) is not None:
        if now != seen:
            seen = now
            since = time.monotonic()
            name = sanitize(state.label(member))
            report_progress(
                f"{name} is still compacting: {si_bytes(now[0])} in use, {si_bytes(now[1])} elsewhere"
            )
        elif time.monotonic() - since >= COMPACTION_IDLE_TIMEOUT:
            return
        time.sleep(POLL_INTERVAL)


def _wait_until_caught_up(member: int, context: Context) -> None:
    """Wait until a member has caught up, on etcd versions where defragmenting a lagging member is unsafe.

    The leader may send it a snapshot during defragmentation, which can corrupt its database. Raises Refused
    if the member does not catch up in time.
    """
    api = context.writer(member)
    state = context.state()
    version = parse_version(api.status(CALL_TIMEOUT).version)
    fixed = safe_defrag(version) if version is not None else None
    if fixed is None or state.leader_id in (None, member):
        return
    committed = context.writer(state.leader_id or 0).status(CALL_TIMEOUT).raft_index
    began = time.monotonic()
    name = sanitize(state.label(member))
    while (applied := _applied(api)) < committed:
        text = f"{name} is catching up, {committed - applied} raft entries behind"
        if time.monotonic() - began >= CATCH_UP_TIMEOUT:
            raise Refused(
                f"{text}: with etcd {version}, "
                f"defragmenting it now can corrupt its database (fixed in {fixed})",
                "try again once it is up to date",
            )
        report_progress(text)
        time.sleep(POLL_INTERVAL)


def _applied(api: EtcdWriter) -> int:
    """Return a member's applied raft index. etcd before 3.4 does not report it, so use the raft index."""
    status = api.status(CALL_TIMEOUT)
    return status.raft_index if status.raft_applied_index is None else status.raft_applied_index


# -- alarms and test writes ------------------------------------------------------------------


@executor(DisarmAlarm)
def _disarm(args: DisarmAlarm, context: Context) -> str:
    api = voter(context)
    kind = args.kind
    raised = [alarm for alarm in api.alarms(CALL_TIMEOUT) if alarm.kind == kind]
    for alarm in raised:
        api.alarm_disarm(alarm, CALL_TIMEOUT)
    names = name_list(context.state().label(alarm.member_id) for alarm in raised)
    return f"alarm {kind} disarmed on {names}" if raised else "nothing to disarm"


@executor(VerifyWrites)
def _verify_writes(args: VerifyWrites, context: Context) -> str:
    api = voter(context)
    key = PROBE.encode()
    value = args.value.encode()
    try:
        revision = api.put(key, value, CALL_TIMEOUT)
    except Refused as error:
        if blocking_alarm(error) != "NOSPACE":
            raise
        text = "writes are still refused: the keys and the remaining history fill the quota"
        hint = "run free-space, delete keys, or raise the quota"
        command = Command.action("settings set", settings="quota-backend-bytes=8GiB")
        raise Refused(f"{text} (etcd: {error.message})", f"{hint}: {command}") from None
    stored = api.get(key, CALL_TIMEOUT)
    with suppress(EtcdError):
        api.delete(key, CALL_TIMEOUT)
    if stored is None or stored.value != value:
        raise Refused(f"{PROBE} was written at revision {revision} and could not be read back")
    return f"a write was acknowledged at revision {revision} and read back"
