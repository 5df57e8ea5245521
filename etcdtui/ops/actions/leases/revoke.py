"""The plan that revokes a lease, its guard and its executor.

etcd cannot revoke a lease on the condition that its keys are unchanged. So the executor compares the keys
with the review, saves them, compares them again, and revokes at once. Afterwards it adds to the file whatever
etcd's history shows was written with the lease in between.
"""

import contextlib
import hashlib
import re
import time
from collections.abc import Iterable, Iterator, Mapping
from itertools import chain
from pathlib import Path

from etcdtui.debug_log import suppress
from etcdtui.errors import AlreadyDone, CannotPlan, EtcdError, EtcdtuiError, PlanStale
from etcdtui.etcd.api import EtcdReader, EtcdWriter
from etcdtui.etcd.errors import is_lease_missing
from etcdtui.etcd.lease_uses import KeyPurpose, Use, UseFinder
from etcdtui.etcd.values import KeyValue, Lease
from etcdtui.model.key_names import key_name
from etcdtui.model.kubernetes.keys import ROOTS
from etcdtui.model.kubernetes.objects import is_binary_object
from etcdtui.model.notes import Note, StepResult, Topic, effect, task, warning
from etcdtui.model.text import duration, sanitize
from etcdtui.ops.actions.leases.attached import current_revision, later_writes, read_lease, read_values
from etcdtui.ops.arguments.keys import WritesAccepted
from etcdtui.ops.arguments.leases import RevokeIsSafe, RevokeLease
from etcdtui.ops.engine.action import Request, make_plan
from etcdtui.ops.engine.answers import Lift, Pass, Refusal
from etcdtui.ops.engine.executors import CALL_TIMEOUT, Context, executor, raise_if_cancelled
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.preconditions import Answers, Facts
from etcdtui.ops.shared.keys import deleted_keys, undelete_flags
from etcdtui.ops.shared.keys.names import count_keys, join_names
from etcdtui.ops.shared.keys.saved_by_plans import finish_file
from etcdtui.ops.shared.maintenance.executors import voter
from etcdtui.providers.progress import report_progress
from etcdtui.suggestions import Command

MAX_NAMED_KEYS = 50
_MAX_GROUPS = 8
_RISKS = {
    KeyPurpose.PATRONI_LEADER: "{} is Patroni's leader key, so PostgreSQL may fail over",
    KeyPurpose.API_SERVER: "{} registers a Kubernetes API server, which drops out of the Service kubernetes",
}
_WARNINGS = {
    KeyPurpose.LOCK_HOLDER: "{} holds a lock: another client can take it while this client is still working",
    KeyPurpose.LOCK_WAITER: "{} waits for a lock: its client loses its place, and the lock stays held",
}
_REVIEW_AGAIN = "nothing was revoked; review it again, or stop its client first"


def _name(key: bytes) -> str:
    return sanitize(key_name(key), 200)


def _digest(lease: Lease) -> str:
    digest = hashlib.sha256()
    for key in lease.keys:
        digest.update(len(key).to_bytes(4) + key)
    return digest.hexdigest()


def _sentences(uses: Mapping[bytes, Use], texts: Mapping[KeyPurpose, str]) -> list[str]:
    """Return a sentence for each purpose that has a text. It names one of the keys."""
    keys = {use.purpose: key for key, use in uses.items()}
    return [text.format(_name(keys[purpose])) for purpose, text in texts.items() if purpose in keys]


def plan_revoke(request: Request, api: EtcdReader, lease_id: int, lock_key: str) -> Plan:
    """Return a plan that saves the keys of a lease and revokes it. Raises AlreadyDone or CannotPlan.

    Args:
        lock_key: the key of the profile's change lock.
    """
    revision = current_revision(api)
    name = f"lease {lease_id:016x}"
    if (lease := read_lease(api, lease_id)) is None:
        raise AlreadyDone(f"{name} has expired or was revoked")
    uses = UseFinder(lock_key, CALL_TIMEOUT).find(api, lease)
    purposes = tuple(sorted({use.purpose for use in uses.values()}))
    if KeyPurpose.CHANGE_LOCK in purposes:
        hint = f"it expires within {duration(lease.granted_ttl)} after that plan or its console has ended"
        raise CannotPlan(f"{name} holds etcdtui's change lock, which protects a running plan", hint)
    recipient = request.snapshot_settings.recipient
    deleted_keys.check_recipient(recipient)
    file = str(deleted_keys.new_path(request.state.name))
    keys = count_keys(len(lease.keys))
    step = Step.of(
        RevokeLease(lease_id, file, revision, _digest(lease), purposes, lock_key, recipient),
        f"save {keys} for undelete, then revoke the lease",
        f"Range of each key, written to {file}; LeaseRevoke({lease_id:016x})",
        guards=(WritesAccepted(grows=False), RevokeIsSafe(tuple(_sentences(uses, _RISKS)))),
    )
    notes = (*map(warning, _sentences(uses, _WARNINGS)), *_effects(lease))
    return make_plan(
        request,
        "lease-revoke",
        f"revoke {name}",
        (step,),
        notes,
        (),
        dangerous=True,
        closing=f"Revoked {name}",
    )


def _effects(lease: Lease) -> Iterator[Note | str]:
    if any(key.startswith(ROOTS) for key in lease.keys):
        yield warning("this deletes keys of Kubernetes, and bypasses its API server")
    lines = [_name(key) for key in lease.keys[:MAX_NAMED_KEYS]]
    if len(lease.keys) > MAX_NAMED_KEYS:
        groups = deleted_keys.count_by_kind(lease.keys, _MAX_GROUPS)
        lines = [*(f"{group}: {count_keys(count)}" for group, count in groups.items()), "such as:", *lines]
    yield effect(
        f"deletes {count_keys(len(lease.keys))}" if lines else "the lease has no keys",
        lines=lines,
        topic=Topic.LOSS,
    )
    yield "its client can no longer renew the lease or write with it"
    if lines:
        yield effect("the keys are saved first; undelete restores them without a lease", topic=Topic.UNDO)


def check_revoke_is_safe(facts: Facts) -> Answers:
    if risks := facts.arguments(RevokeIsSafe).risks:
        yield Refusal("; ".join(risks), Lift.WAIVER)
    else:
        yield Pass("no leader key of Patroni, and no API server of Kubernetes")


@executor(RevokeLease)
def _revoke(args: RevokeLease, context: Context) -> StepResult:
    """Save the keys and revoke the lease. If an interrupted run has revoked it, only complete the file."""
    api = voter(context)
    path = Path(args.file)
    is_resumed = path.is_file()
    if not is_resumed and (encrypted := deleted_keys.encrypted_path(path)).is_file():
        return StepResult(f"the lease was already revoked; its keys are saved to {encrypted}")
    try:
        exists = _prepare(api, args, f"{context.state().cluster_id or 0:x}")
        if not exists and not is_resumed:
            raise PlanStale(
                f"lease {args.lease:016x} has expired or was revoked since the review",
                "its keys were not saved; restore them from etcd's history",
                command=_from_history(args.revision),
            )
    except EtcdtuiError as error:
        if is_resumed:
            raise
        with suppress(OSError):
            path.unlink()
        if isinstance(error, EtcdError):
            raise PlanStale(f"cannot read the lease's keys: {error.message}", "nothing was revoked") from None
        raise
    was_revoked = exists and _send(api, args.lease)
    return _result(args, _complete_file(api, args), was_revoked=was_revoked)


def _from_history(revision: int) -> Command:
    return Command("undelete", ("",), ("--since", str(revision + 1), "--leased"))


def _prepare(api: EtcdReader, args: RevokeLease, cluster_id: str) -> bool:
    """Save the keys, and return whether the lease exists. Raises PlanStale if the review is outdated."""
    origin = deleted_keys.DeletionOrigin(
        cluster_id, current_revision(api), time.time(), f"lease revoke {args.lease:x}"
    )
    if (lease := _reviewed_lease(api, args)) is None:
        return False
    path = Path(args.file)
    try:
        deleted_keys.save(path, origin, _values(api, lease, args.revision))
    except OSError as error:
        hint = "nothing was revoked; free space there, or set XDG_STATE_HOME"
        raise PlanStale(f"cannot save the keys in {path.parent}: {error.strerror}", hint) from None
    uses = UseFinder(args.lock_key, CALL_TIMEOUT).find(api, lease)
    new_uses = {key: use for key, use in uses.items() if use.purpose not in args.purposes}
    if sentences := _sentences(new_uses, _RISKS | _WARNINGS):
        raise PlanStale(f"new since the review: {'; '.join(sentences)}", _REVIEW_AGAIN)
    return _reviewed_lease(api, args) is not None


def _reviewed_lease(api: EtcdReader, args: RevokeLease) -> Lease | None:
    """Return the lease if it exists. Raises PlanStale if it has other keys than the review named."""
    lease = read_lease(api, args.lease)
    if lease is not None and _digest(lease) != args.digest:
        text = f"the keys of the lease have changed since the review: it has {count_keys(len(lease.keys))}"
        raise PlanStale(text, _REVIEW_AGAIN)
    return lease


def _values(api: EtcdReader, lease: Lease, reviewed: int) -> Iterator[KeyValue]:
    for number, kv in enumerate(read_values(api, lease)):
        text = f"{number:,} of {count_keys(len(lease.keys))} saved"
        raise_if_cancelled(text)
        report_progress(text, number, len(lease.keys))
        if kv.create_revision > reviewed:
            raise PlanStale(f"{_name(kv.key)} was created again since the review", _REVIEW_AGAIN)
        yield kv


def _send(api: EtcdWriter, lease_id: int) -> bool:
    """Revoke a lease; return False if it has just expired."""
    try:
        api.lease_revoke(lease_id, CALL_TIMEOUT)
    except EtcdError as error:
        if not is_lease_missing(error):
            raise
        return False
    return True


def _complete_file(api: EtcdReader, args: RevokeLease) -> list[Note]:
    """Add the keys that were written between the save and the revoke. Return warnings for the summary."""
    with contextlib.closing(deleted_keys.DeletedKeysFile(Path(args.file))) as file:
        saved_at = file.origin.revision
        try:
            now = current_revision(api)
            # The revoke itself takes one revision.
            late = later_writes(api, args.lease, saved_at, now) if now > saved_at + 1 else {}
        except EtcdtuiError as error:
            text = "a key that was written just before the revoke would be missing from the saved keys"
            return [
                warning(
                    f"{text}, because the history cannot be read: {error.message}", topic=Topic.INCOMPLETE
                )
            ]
        unseen = [key for key in sorted(late) if file.get(key) is None]
        names = join_names([_name(key) for key in unseen[:MAX_NAMED_KEYS]], MAX_NAMED_KEYS, len(unseen))
        notes = [warning(f"attached at the last moment, and deleted too: {names}")] if unseen else []
        if late:
            origin = file.origin._replace(revision=max(kv.mod_revision for kv in late.values()))
            try:
                # The first version of a key wins.
                deleted_keys.save(file.path, origin, chain(late.values(), file.keys(b"")))
            except OSError as error:
                text = f"the last writes to {count_keys(len(late))} cannot be saved: {error.strerror}"
                notes.append(
                    warning(
                        f"{text}; restore them before the next compaction",
                        _from_history(saved_at),
                        topic=Topic.INCOMPLETE,
                    )
                )
        return notes


def _result(args: RevokeLease, notes: list[Note], *, was_revoked: bool) -> StepResult:
    name = f"lease {args.lease:016x}"
    path = Path(args.file)
    closing_text = f"Revoked {name}" if was_revoked else f"The {name} had already expired or been revoked"
    with contextlib.closing(deleted_keys.DeletedKeysFile(path)) as file:
        count = file.count()
        changed = sum(kv.mod_revision > args.revision for kv in file.keys(b""))
        prefix, flags = _selection_of(file.keys(b""))
    if not count:
        path.unlink(missing_ok=True)
        return StepResult(f"{name} had no keys", tuple(notes), closing=closing_text)
    path, warnings = finish_file(path, args.recipient)
    notes += warnings
    if changed:
        notes.append(warning(f"{count_keys(changed)} changed after the review; the new values are saved"))
    if args.purposes:
        notes.append(
            warning(f"a restored lock or leader key never expires: leave it out with {undelete_flags.EXCEPT}")
        )
    restore = Command("undelete", (prefix,), (*deleted_keys.source_flags(path), *flags))
    notes.append(task("restore the keys, without a lease", restore))
    text = f"{count_keys(count)} saved to {path}"
    return StepResult(text, tuple(notes), closing=f"{closing_text}; {count_keys(count)} deleted")


def _selection_of(keys: Iterable[KeyValue]) -> tuple[str, tuple[str, ...]]:
    """Return the prefix and the flags with which `undelete` selects all of the saved keys."""
    first = last = b""
    has_objects = False
    for kv in keys:
        first, last = first or kv.key, kv.key
        has_objects = has_objects or kv.key.startswith(ROOTS) or is_binary_object(kv.value)
    shared = 0
    while shared < min(len(first), len(last)) and first[shared] == last[shared]:
        shared += 1
    # Keep only the start of the prefix that a terminal and the argument parser leave as it is.
    plain = re.match(rb"(?!-)[ -~]{0,100}", first[:shared])
    return plain[0].decode() if plain else "", ("--leased", *(["--short-lived"] if has_objects else []))
