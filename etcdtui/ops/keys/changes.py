"""Plans that write or delete a key only if it has not changed since it was read.

The key browser creates these plans directly, without an action. Values may be secret, so they are kept only
in memory and never written to the stored plan or the audit log.
"""

from __future__ import annotations

import contextlib
from collections.abc import Iterator

from etcdtui.errors import EtcdError, OutcomeUnknown, PlanStale, UsageError
from etcdtui.etcd.errors import may_have_happened
from etcdtui.etcd.values import KeyValue
from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.quorum import quorum_status
from etcdtui.model.text import sanitize, si_bytes
from etcdtui.ops.arguments.keys import ChangeKey, DeleteKey, PutKey, WritesAccepted
from etcdtui.ops.engine.action import Request, make_plan
from etcdtui.ops.engine.executors import CALL_TIMEOUT, Context, executor, get_secret, put_secret
from etcdtui.ops.engine.guards import Answer, guard
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.maintenance.executors import voter


def to_text(key: bytes) -> str:
    """Encode a key as text for a stored plan. `to_bytes` is the inverse."""
    return key.decode("utf-8", "surrogateescape")


def to_bytes(text: str) -> bytes:
    """Decode a key that was encoded by `to_text`."""
    return text.encode("utf-8", "surrogateescape")


def plan_put(request: Request, key: bytes, value: bytes, was: KeyValue | None, kubernetes: str = "") -> Plan:
    """Return a plan that writes a key.

    Args:
        was: the key as it was last read. None to create a new key.
        kubernetes: the result of `kubernetes_warning`, if Kubernetes uses this cluster.
    """
    if not key:
        raise UsageError("a key name is required")
    if was is not None and was.value == value:
        raise UsageError(f"{sanitize(to_text(key))}: the value is unchanged")
    name, revision = sanitize(to_text(key)), was.mod_revision if was is not None else 0
    kept = f" with lease {was.lease:x}" if was is not None and was.lease else ""
    step = Step.of(
        PutKey(to_text(key), revision, put_secret(to_text(value)), lease=was.lease if was is not None else 0),
        f"{'write' if was else 'create'} {name}",
        f"Txn(if mod_revision({name}) = {revision}: Put({name}, {si_bytes(len(value))}{kept}))",
        guards=(WritesAccepted(grows=True),),
    )
    consequences = [kubernetes] if kubernetes else []
    if was is not None:
        sizes = f"{si_bytes(len(was.value))} -> {si_bytes(len(value))}"
        consequences.append(f"replaces the value of {name}: {sizes}")
        consequences.append(_history(revision))
    else:
        consequences.append(f"{name} is created with {si_bytes(len(value))}")
    closing = f"{'Wrote' if was else 'Created'} {name}"
    return make_plan(request, "key-put", step.title, (step,), consequences, (), closing=closing)


def plan_delete(request: Request, key: bytes, mod_revision: int, kubernetes: str = "") -> Plan:
    """Return a plan that deletes a key, unless it has changed since that revision."""
    name = sanitize(to_text(key))
    step = Step.of(
        DeleteKey(to_text(key), mod_revision),
        f"delete {name}",
        f"Txn(if mod_revision({name}) = {mod_revision}: DeleteRange({name}))",
        guards=(WritesAccepted(grows=False),),
    )
    consequences = (*filter(None, (kubernetes,)), f"{name} is deleted", _history(mod_revision))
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


@guard(WritesAccepted)
def _writes_accepted(args: WritesAccepted, state: ClusterState) -> Answer:
    figures = quorum_status(state)
    if not figures.has_quorum:
        return Answer(False, f"keys cannot be changed without a quorum: {figures.sentence()}")
    if args.grows and any(alarm.kind == "NOSPACE" for alarm in state.alarms or ()):
        return Answer(False, "the alarm NOSPACE is raised: etcd rejects new values")
    return Answer(True, figures.sentence())


@executor(PutKey)
def _put(args: PutKey, context: Context) -> str:
    api, key, value = voter(context), to_bytes(args.key), to_bytes(get_secret(args.kept))
    with _in_doubt("the key may have been written"):
        written = api.put_if(key, value, args.mod_revision, CALL_TIMEOUT, lease=args.lease)
    if not written:
        current = api.get(key, CALL_TIMEOUT)
        if current is None or current.value != value:
            raise _changed(current, args)
        return f"{sanitize(args.key)} already has this value"
    return f"{sanitize(args.key)} written"


@executor(DeleteKey)
def _delete(args: DeleteKey, context: Context) -> str:
    api, key = voter(context), to_bytes(args.key)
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
        return PlanStale(f"{name} was deleted since it was read", "create it again")
    if not args.mod_revision:
        return PlanStale(f"{name} already exists", "open and edit it")
    text = f"{name} was changed since it was read, at revision {current.mod_revision}"
    return PlanStale(text, "open it again")
