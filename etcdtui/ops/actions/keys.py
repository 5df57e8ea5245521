"""Plans that write or delete a key only if it has not changed since it was read.

The key browser creates these plans directly, without an action. Values may be secret, so they are kept only
in memory and never written to the stored plan or the audit log.
"""

import contextlib
from collections.abc import Iterator, Sequence
from dataclasses import fields, replace
from typing import Any

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdError, OutcomeUnknown, PlanStale, UsageError
from etcdtui.etcd.errors import is_request_too_large, is_response_too_large, may_have_happened
from etcdtui.etcd.values import KeyValue
from etcdtui.model.durations import parse_duration, spell_duration
from etcdtui.model.notes import Note, Topic, effect, warning
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.ops.arguments.keys import ChangeKey, DeleteKey, PutKey, WritesAccepted
from etcdtui.ops.engine.action import Request, make_plan
from etcdtui.ops.engine.answers import Pass, Refusal
from etcdtui.ops.engine.executors import CALL_TIMEOUT, Context, executor, get_secret, put_secret
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.shared.keys.names import to_bytes, to_text
from etcdtui.ops.shared.maintenance.executors import voter

MAX_TTL = 9_000_000_000
"""etcd's limit for a lease, in seconds."""
DEFAULT_MAX_REQUEST_BYTES = 1536 << 10


class _PlanWithValues(Plan):
    """A plan whose notes quote values in their `lines`. Those lines are displayed, but never stored."""

    def to_json(self) -> dict[str, Any]:
        return Plan.to_json(replace(self, notes=tuple(replace(note, lines=()) for note in self.notes)))


def parse_ttl(text: str) -> int:
    """Return the seconds of a TTL that an operator has typed; 0 for an empty text. Raises UsageError."""
    if not text.strip():
        return 0
    seconds = parse_duration(text.strip())
    if seconds is None:
        raise UsageError(f"the TTL {sanitize(text, 30)!r} is not a duration", "write it like 90s, 10m or 7d")
    if not 1 <= seconds <= MAX_TTL or seconds % 1:
        raise UsageError("a TTL has whole seconds, from 1 second to 285 years", "leave it empty for no TTL")
    return int(seconds)


def plan_put(
    request: Request,
    key: bytes,
    value: bytes,
    was: KeyValue | None,
    kubernetes: str = "",
    *,
    ttl: int = 0,
    warnings: Sequence[Note] = (),
    diff: Sequence[str] = (),
) -> Plan:
    """Return a plan that writes a key.

    Args:
        was: the key as it was last read. None to create a new key.
        kubernetes: the result of `kubernetes_warning`, if Kubernetes uses this cluster.
        ttl: the seconds of a new lease for the key. With 0, an existing key keeps its lease.
        warnings: shown first in the review. Only their `lines` may quote the value.
        diff: the change, for the review.
    """
    if not key:
        raise UsageError("a key name is required")
    if was is not None and was.value == value:
        raise UsageError(f"{sanitize(to_text(key))}: the value is unchanged")
    name = sanitize(to_text(key))
    size = si_bytes(len(value))
    revision, lease = (was.mod_revision, was.lease) if was is not None else (0, 0)
    leased = " with that lease" if ttl else f" with lease {lease:x}" if lease else ""
    call = f"Txn(if mod_revision({name}) = {revision}: Put({name}, {size}{leased}))"
    step = Step.of(
        PutKey(to_text(key), revision, put_secret(to_text(value)), lease, ttl),
        f"{'write' if was else 'create'} {name}",
        f"LeaseGrant({ttl} s), {call}" if ttl else call,
        guards=(WritesAccepted(grows=True),),
    )
    notes = [*warnings, *([warning(kubernetes)] if kubernetes else [])]
    if len(key) + len(value) > DEFAULT_MAX_REQUEST_BYTES:
        notes.append(
            warning(f"etcd rejects {size}, unless --max-request-bytes is above its default, 1.5 MiB")
        )
    if was is not None:
        change = f"replaces the value of {name}: {si_bytes(len(was.value))} -> {size}"
    else:
        change = f"{name} is created with {size}"
    expiry = f", and expires {spell_duration(ttl)} after the write" if ttl else ""
    notes.append(effect(change + expiry, lines=diff))
    if was is not None:
        notes += [effect("the old value", topic=Topic.LOSS), effect(_history(revision), topic=Topic.UNDO)]
    closing = f"{'Wrote' if was else 'Created'} {name}"
    plan = make_plan(request, "key-put", step.title, (step,), notes, (), closing=closing)
    return _PlanWithValues(**{field.name: getattr(plan, field.name) for field in fields(plan) if field.init})


def plan_delete(request: Request, key: bytes, mod_revision: int, kubernetes: str = "") -> Plan:
    """Return a plan that deletes a key, unless it has changed since that revision."""
    name = sanitize(to_text(key))
    step = Step.of(
        DeleteKey(to_text(key), mod_revision),
        f"delete {name}",
        f"Txn(if mod_revision({name}) = {mod_revision}: DeleteRange({name}))",
        guards=(WritesAccepted(grows=False),),
    )
    consequences: tuple[Note | str, ...] = (
        *filter(None, (kubernetes,)),
        effect(f"{name} is deleted", topic=Topic.LOSS),
        effect(_history(mod_revision), topic=Topic.UNDO),
    )
    return make_plan(
        request,
        "key-delete",
        step.title,
        (step,),
        consequences,
        (),
        dangerous=True,
        closing=f"Deleted {name}",
    )


def _history(revision: int) -> str:
    return f"the old value can be read at revision {revision} until that revision is compacted"


def kubernetes_warning(key: bytes) -> str:
    """Return the warning to show before changing a key in a cluster that Kubernetes uses."""
    if key.startswith((b"/registry/", b"/kubernetes.io/")):
        return (
            "this key belongs to Kubernetes, whose API server does not validate direct writes and may "
            "fail on them; use kubectl if it still works"
        )
    return "Kubernetes stores its objects in this cluster: other data uses up its space"


def check_writes_accepted(facts: Facts) -> Answers:
    figures = quorum_status(facts.state)
    is_full = facts.state.has_nospace_alarm

    if not figures.has_quorum:
        yield Refusal(f"keys cannot be changed without a quorum: {figures.sentence()}")
    elif is_full and facts.arguments(WritesAccepted).grows:
        yield Refusal("the alarm NOSPACE is raised: etcd rejects new values")
    else:
        yield Pass(figures.sentence())


@executor(PutKey)
def _put(args: PutKey, context: Context) -> str:
    api = voter(context)
    key = to_bytes(args.key)
    value = to_bytes(get_secret(args.secret_id))
    # A lease whose grant times out has no keys, and expires.
    lease = api.lease_grant(args.ttl, CALL_TIMEOUT) if args.ttl else args.lease
    is_lease_unused = False
    try:
        with _in_doubt("the key may have been written"):
            written = api.put_if(key, value, args.mod_revision, CALL_TIMEOUT, lease=lease)
        is_lease_unused = not written
    except EtcdError as error:
        is_lease_unused = not may_have_happened(error)
        if is_request_too_large(error) or is_response_too_large(error):
            text = f"the value has {si_bytes(len(value))}, which is above etcd's --max-request-bytes"
            raise PlanStale(text, "shorten it, or raise that setting") from None
        raise
    finally:
        if args.ttl and is_lease_unused:
            with suppress(EtcdError):
                api.lease_revoke(lease, CALL_TIMEOUT)
    if not written:
        current = api.get(key, CALL_TIMEOUT)
        if current is None or current.value != value or (args.ttl and not current.lease):
            raise _changed(current, args)
        return f"{sanitize(args.key)} already has this value"
    return f"{sanitize(args.key)} written"


@executor(DeleteKey)
def _delete(args: DeleteKey, context: Context) -> str:
    api = voter(context)
    key = to_bytes(args.key)
    with _in_doubt("the key may be gone"):
        deleted = api.delete_if(key, args.mod_revision, CALL_TIMEOUT)
    if not deleted:
        current = api.get(key, CALL_TIMEOUT)
        if current is not None:
            raise _changed(current, args)
        return f"{sanitize(args.key)} was already deleted"
    return f"{sanitize(args.key)} deleted"


@contextlib.contextmanager
def _in_doubt(what: str) -> Iterator[None]:
    """Raise OutcomeUnknown, prefixed with `what`, if a write got no response but may have been applied."""
    try:
        yield
    except EtcdError as error:
        if not may_have_happened(error):
            raise
        raise OutcomeUnknown(f"{what}: {error.message}", error.hint) from None


def _changed(current: KeyValue | None, args: ChangeKey) -> PlanStale:
    name = sanitize(args.key)
    if current is None:
        return PlanStale(f"{name} was deleted since it was read", "nothing was changed")
    if not args.mod_revision:
        return PlanStale(f"{name} already exists", "nothing was changed")
    text = f"{name} was changed since it was read, at revision {current.mod_revision}"
    return PlanStale(text, "nothing was changed")
