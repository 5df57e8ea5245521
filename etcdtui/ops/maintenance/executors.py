"""Executors of compactions, defragmentations, alarms and test writes."""

from __future__ import annotations

import contextlib
import time

from etcdtui.errors import EtcdError, EtcdtuiError, NotPermitted, Refused, Unreachable
from etcdtui.etcd.api import EtcdWriter
from etcdtui.model.cluster import ClusterSnapshot
from etcdtui.model.quorum import transferee
from etcdtui.model.space import space_of, spaces
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.model.versions import parse_version, safe_defrag
from etcdtui.ops.engine.executors import CALL_TIMEOUT, EXECUTORS, FRESH, Context, executor, report_progress
from etcdtui.ops.engine.lock import candidates
from etcdtui.ops.engine.plan import Args
from etcdtui.ops.maintenance.checks import FEW, LITTLE, shrunk

COMPACT_TIMEOUT = 600.0
"""Seconds a physical compaction may take."""
DEFRAG_TIMEOUT = 900.0
"""Seconds to wait for a defragmentation; etcd does not stop it after that."""
PROBE = "/etcdtui/probe"
"""Key of the test write; deleted at once."""
STILL = 10.0
"""Seconds without progress after which the compaction of a member is not waited for."""
CATCH_UP = 60.0
"""Seconds to wait for a member that is behind the leader."""
PAUSE = 0.5
"""Seconds between two checks while waiting."""
COMPACTED = "mvcc: required revision has been compacted"


def voter(context: Context) -> EtcdWriter:
    """Return the API of a voter that answers, if possible the leader. Raises Unreachable."""
    member = next(candidates(context.snapshot()), None)
    if member is None:
        raise Unreachable("no voter answers", "wait for an election, or start what is down")
    return context.writer(member)


# -- compacting ------------------------------------------------------------------------------


@executor("store.compact")
def _compact(args: Args, context: Context) -> str:
    """Compact the history. Args: as for `compact_step`."""
    revision, api = args["revision"], voter(context)
    try:
        # Only a later compaction makes this read fail, not an earlier one to the same revision.
        api.read_range(PROBE.encode(), b"", CALL_TIMEOUT, revision=revision, count_only=True)
    except NotPermitted:
        pass
    except EtcdError as error:
        if COMPACTED in error.details:
            return f"the history before revision {revision} was already deleted"
        # Without details, by which the runner would conclude that a change may have been sent.
        raise Refused(error.message, error.hint) from None
    late = _compact_others(revision, context) if args["physical"] else ""
    try:
        api.compact(revision, COMPACT_TIMEOUT, physical=args["physical"])
    except Refused as error:
        if COMPACTED not in error.details:
            raise
        return f"was already compacted to revision {revision}{late}"
    return f"compacted: the history before revision {revision} is deleted, so undelete cannot use it{late}"


def _compact_others(revision: int, context: Context) -> str:
    """Wait until all members but the leader have deleted their history, up to a few revisions.

    etcd only waits for the physical compaction of the member that is called, and refuses a second compaction
    to the same revision. So each member gets a revision of its own. One that does not answer compacts later.

    Returns:
        The members that were not waited for, and why, to follow the result of the step; empty for none.
    """
    others, late = list(candidates(context.snapshot()))[1:], ""
    for number, member in enumerate(others):
        name = sanitize(context.snapshot().label(member))
        report_progress(f"{name} is compacting")
        try:
            context.writer(member).compact(revision - len(others) + number, COMPACT_TIMEOUT, physical=True)
        except EtcdtuiError as error:
            if not (isinstance(error, Refused) and COMPACTED in error.details):
                late += f"; {name} was not waited for: {sanitize(error.message)}"
    return late


# -- defragmenting ---------------------------------------------------------------------------


@executor("member.defrag")
def _defrag(args: Args, context: Context) -> str:
    """Defragment a member, after moving leadership away from it. Args: ``member`` (ID)."""
    snapshot = context.fresh(FRESH)
    name = sanitize(snapshot.label(args["member"]))
    target = transferee(snapshot) if snapshot.leader_id == args["member"] else None
    if target is not None:
        report_progress(f"{name} leads now: moving leadership to {sanitize(target.name)}")
        EXECUTORS["leader.move"]({"from": args["member"], "target": target.member_id}, context)
    _wait_for_compaction(args["member"], context)
    _wait_until_caught_up(args["member"], context)
    api = context.writer(args["member"])
    before = space_of(api.status(CALL_TIMEOUT))
    report_progress(f"{name} is rewriting its database of {si_bytes(before.size)}")
    began = time.monotonic()
    api.defragment(DEFRAG_TIMEOUT)
    took = time.monotonic() - began
    return f"{shrunk(name, before.size, api.status(CALL_TIMEOUT).db_size)} in {took:.1f} s"


def still_compacts(snapshot: ClusterSnapshot, member: int) -> tuple[int, int] | None:
    """Return the bytes in use of a member and of the smallest one, if the member is still compacting.

    All members have the same keys. A physical compaction is over when the called member has finished; the
    others may take minutes longer with a large database.
    """
    used = {row.member_id: space.in_use for row, space in spaces(snapshot) if space.in_use is not None}
    mine, least = used.get(member), min(used.values(), default=0)
    return (mine, least) if mine is not None and mine > least * (1 + FEW / 100) + LITTLE else None


def _wait_for_compaction(member: int, context: Context) -> None:
    """Wait until a member has finished a compaction, so that defragmenting reclaims all of the space."""
    seen, since = None, time.monotonic()
    while (now := still_compacts(snapshot := context.fresh(FRESH), member)) is not None:
        if now != seen:
            seen, since = now, time.monotonic()
            name = sanitize(snapshot.label(member))
            report_progress(
                f"{name} is still compacting: {si_bytes(now[0])} in use, {si_bytes(now[1])} elsewhere"
            )
        elif time.monotonic() - since >= STILL:
            return
        time.sleep(PAUSE)


def _wait_until_caught_up(member: int, context: Context) -> None:
    """Wait until a member is in sync, on releases that can corrupt its database otherwise.

    The leader may send a snapshot to a member that is behind. Raises Refused if it does not catch up.
    """
    api, snapshot = context.writer(member), context.snapshot()
    version = parse_version(api.status(CALL_TIMEOUT).version)
    fixed = safe_defrag(version) if version is not None else None
    if fixed is None or snapshot.leader_id in (None, member):
        return
    committed = context.writer(snapshot.leader_id or 0).status(CALL_TIMEOUT).raft_index
    began, name = time.monotonic(), sanitize(snapshot.label(member))
    while (applied := _applied(api)) < committed:
        text = f"{name} is catching up, {committed - applied} raft entries behind"
        if time.monotonic() - began >= CATCH_UP:
            raise Refused(
                f"{text}: defragmented now, etcd {version} can corrupt its database (fixed in {fixed})",
                "try again once it is up to date",
            )
        report_progress(text)
        time.sleep(PAUSE)


def _applied(api: EtcdWriter) -> int:
    """Return the applied raft index of a member; before 3.4 the index of its log."""
    status = api.status(CALL_TIMEOUT)
    return status.raft_index if status.raft_applied_index is None else status.raft_applied_index


# -- alarms and test writes ------------------------------------------------------------------


@executor("alarm.disarm")
def _disarm(args: Args, context: Context) -> str:
    """Disarm all current alarms of a kind. Args: ``kind``."""
    api, kind = voter(context), args["kind"]
    raised = [alarm for alarm in api.alarms(CALL_TIMEOUT) if alarm.kind == kind]
    for alarm in raised:
        api.alarm_disarm(alarm, CALL_TIMEOUT)
    names = ", ".join(sanitize(context.snapshot().label(alarm.member_id)) for alarm in raised)
    return f"alarm {kind} disarmed on {names}" if raised else f"the alarm {kind} was already disarmed"


@executor("write.prove")
def _verify_writes(args: Args, context: Context) -> str:
    """Write a key of etcdtui's own, read it and delete it. Args: ``value``."""
    api, key, value = voter(context), PROBE.encode(), str(args["value"]).encode()
    try:
        revision = api.put(key, value, CALL_TIMEOUT)
    except Refused as error:
        if "database space exceeded" not in error.details:
            raise
        text = "writes are still refused: the keys themselves fill the quota"
        raise Refused(
            f"{text} (etcd: {error.message})", "raise --quota-backend-bytes, or delete keys"
        ) from None
    found = api.get(key, CALL_TIMEOUT)
    with contextlib.suppress(EtcdError):
        api.delete(key, CALL_TIMEOUT)
    if found is None or found.value != value:
        raise Refused(f"{PROBE} was written at revision {revision} and could not be read back")
    return f"a write was acknowledged at revision {revision} and read back"
