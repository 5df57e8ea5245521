"""Saves the keys of a purge to a file, and deletes the keys of that file in batches."""

import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import closing
from itertools import groupby
from pathlib import Path

from etcdtui.errors import DeadlineExceeded, EtcdError, NotOffered, PlanStale, StoreError, Unreachable
from etcdtui.etcd.api import Verbatim
from etcdtui.etcd.errors import blocking_alarm, is_overloaded, is_request_too_large, is_transient
from etcdtui.etcd.values import KeyValue
from etcdtui.model.notes import Note, StepResult, task
from etcdtui.ops.actions.purge.filters import PurgeOptions
from etcdtui.ops.actions.purge.selection import RISKS, Selection, Tally
from etcdtui.ops.arguments.keys import DeletePurged, SavePurged
from etcdtui.ops.engine.executors import CALL_TIMEOUT, Context, executor, raise_if_cancelled
from etcdtui.ops.shared.keys import deleted_keys
from etcdtui.ops.shared.keys.names import count_keys
from etcdtui.ops.shared.keys.saved_by_plans import finish_file
from etcdtui.ops.shared.maintenance.executors import voter
from etcdtui.providers.progress import report_progress
from etcdtui.suggestions import Command

BATCH_KEYS, _BATCH_BYTES = 100, 1_000_000
"""By default etcd accepts 128 operations. The size matters because watchers receive the deleted values."""
_BUSY_BATCH_KEYS = 20
"""The batch size while other clients write. etcd applies requests in turn, so they wait for each batch."""
_PAUSE_FACTOR, _BUSY_PAUSE_FACTOR = 0.25, 4.0
"""The pause after a batch as a multiple of its duration, without and with other writers."""
_MIN_WORK, _MAX_PAUSE = 0.003, 5.0
"""Seconds of a batch that always count as load for etcd, and the longest pause after a batch."""
_BUSY_DURATION = 2.0
"""Seconds for which another client counts as writing after its last write."""
_RETRY_INTERVAL = 1.0
_RETRY_TIMEOUT = 60.0
_MAX_RANGE_KEYS = 2000
_MOD = 2
"""``Compare.MOD`` of etcd's API."""
_just_saved = set[str]()
"""The files whose keys this process has checked and not begun to delete. Other files belong to a resume."""


def describe_risks(risks: Mapping[str, Tally]) -> list[str]:
    """Return a sentence for each risk of a selection."""
    return [f"{RISKS[name]}: {t.keys:,}, such as {', '.join(t.samples)}" for name, t in risks.items()]


def _report(verb: str, done: int, total: int) -> None:
    text = f"{done:,} of {count_keys(total)} {verb}"
    raise_if_cancelled(text)
    report_progress(text, done, total)


def _refuse_new_risks(selection: Selection, reviewed: Mapping[str, int]) -> None:
    if new := {name: tally for name, tally in selection.risks.items() if tally.keys > reviewed.get(name, 0)}:
        raise PlanStale(f"new since the review: {'; '.join(describe_risks(new))}", "run purge again")


@executor(SavePurged)
def _save(args: SavePurged, context: Context) -> str:
    """Select the reviewed keys again and save them."""
    selection = Selection(voter(context), context.scan, args.options, args.revision)

    def keys() -> Iterator[KeyValue]:
        for number, kv in enumerate(selection.read()):
            if not number % BATCH_KEYS:
                _report("saved", number, args.keys)
            yield kv
        _refuse_new_risks(selection, args.risks)
        if not selection.total.keys:
            raise PlanStale("all keys were changed or deleted since the review", "stop their writer first")

    path = Path(args.file)
    cluster_id = f"{context.state().cluster_id or 0:x}"
    origin = deleted_keys.DeletionOrigin(
        cluster_id, args.revision, time.time(), f"purge {PurgeOptions(args.options).prefix}"
    )
    try:
        count = deleted_keys.save(path, origin, keys())
    except OSError as error:
        hint = "nothing was deleted; free space there, or set XDG_STATE_HOME"
        raise PlanStale(f"cannot save the keys in {path.parent}: {error.strerror}", hint) from None
    _just_saved.add(args.file)
    changed = f"; {args.keys - count:,} changed since the review" if count < args.keys else ""
    return f"{count_keys(count)} saved to {path}{changed}"


@executor(DeletePurged)
def _delete(args: DeletePurged, context: Context) -> StepResult:
    """Delete the keys of a file, except those that have changed. Safe to repeat."""
    path = Path(args.file)
    if not path.is_file() and (encrypted := deleted_keys.encrypted_path(path)).is_file():
        return _result(args, context, "the keys were already deleted", encrypted, [])
    if not path.is_file():
        raise StoreError(f"{path}: the saved keys are gone, so nothing more is deleted", "run purge again")
    if args.file not in _just_saved:
        selection = Selection(voter(context), context.scan, args.options, args.revision)
        for number, _ in enumerate(selection.read()):
            if not number % BATCH_KEYS:
                _report("checked", number, args.keys)
        _refuse_new_risks(selection, args.risks)
    _just_saved.discard(args.file)
    deleter = _Deleter(context)
    done = 0
    with closing(deleted_keys.DeletedKeysFile(path)) as file:
        total = file.count()
        for batch in deleter.batches(file.keys(b"")):
            _report("deleted", done, total)
            deleter.delete_paced(batch)
            done += len(batch)
    changed = f", {deleter.changed:,} kept because they have changed" if deleter.changed else ""
    text = f"{count_keys(total - deleter.changed)} deleted{changed}"
    return _result(args, context, text, *finish_file(path, args.recipient))


def _result(args: DeletePurged, context: Context, text: str, file: Path, warnings: list[Note]) -> StepResult:
    has_alarm = context.state().has_nospace_alarm
    shrink = Command("free-space")
    restore = Command("undelete", (PurgeOptions(args.options).prefix,), deleted_keys.source_flags(file))
    tasks = (
        task("shrink the database", shrink if has_alarm else shrink.with_option("before_alarm")),
        task("restore the keys", restore),
    )
    return StepResult(text, (*warnings, *tasks), closing=text)


def _is_temporary(error: EtcdError) -> bool:
    return is_overloaded(error) or is_transient(error) or isinstance(error, Unreachable | DeadlineExceeded)


class _Deleter:
    """Deletes keys that still have their saved mod revision."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._api = voter(context)
        self._revision = 0
        self._busy_until = 0.0
        self.changed = 0
        """The number of keys that were kept."""

    @property
    def _others_write(self) -> bool:
        return time.monotonic() < self._busy_until

    def batches(self, keys: Iterator[KeyValue]) -> Iterator[list[KeyValue]]:
        """Group keys into batches, which are smaller while other clients write."""
        batch = list[KeyValue]()
        size = 0
        for kv in keys:
            batch.append(kv)
            size += len(kv.key) + len(kv.value)
            if len(batch) >= (_BUSY_BATCH_KEYS if self._others_write else BATCH_KEYS) or size >= _BATCH_BYTES:
                yield batch
                batch = []
                size = 0
        if batch:
            yield batch

    def delete_paced(self, batch: Sequence[KeyValue]) -> None:
        """Delete a batch, then pause. The slower etcd responds, the longer the pause.

        An election or an overloaded member is waited out. A batch may be sent twice, because each attempt
        compares the revisions.
        """
        began = time.monotonic()
        changed = self.changed
        is_retry = False
        while True:
            try:
                self._api = voter(self._context) if is_retry else self._api
                self._delete(batch)
                break
            except EtcdError as error:
                if not _is_temporary(error) or time.monotonic() > began + _RETRY_TIMEOUT:
                    raise
                self.changed = changed
                is_retry = True
                report_progress(f"waiting for etcd: {error.message}")
                time.sleep(_RETRY_INTERVAL)
                raise_if_cancelled(f"etcd not answering: {error.message}")
        # The time on the network is no load for etcd.
        network = min((row.reading.rtt or 0.0 for row, _ in self._context.state().answering), default=0.0)
        taken = time.monotonic() - began
        factor = _BUSY_PAUSE_FACTOR if self._others_write else _PAUSE_FACTOR
        time.sleep(min(max(min(taken, _MIN_WORK), taken - network) * factor, _MAX_PAUSE))

    def _delete(self, batch: Sequence[KeyValue]) -> None:
        try:
            while batch:
                batch = self._transaction(batch)
        except EtcdError as error:
            is_full = blocking_alarm(error) == "NOSPACE"
            can_split = len(batch) > 1 and is_request_too_large(error)
            if not is_full and not can_split:
                raise
            if not is_full or not self._delete_ranges(batch):
                self._delete(batch[: len(batch) // 2])
                self._delete(batch[len(batch) // 2 :])

    def _transaction(self, batch: Sequence[KeyValue]) -> list[KeyValue]:
        """Delete all keys or none. Return the unchanged keys that are left."""
        if not isinstance(self._api, Verbatim):
            raise NotOffered("this endpoint does not support transactions")
        response = self._api.change(
            "Txn",
            CALL_TIMEOUT,
            compare=[{"key": kv.key, "target": _MOD, "mod_revision": kv.mod_revision} for kv in batch],
            success=[{"request_delete_range": {"key": kv.key}} for kv in batch],
            failure=[{"request_range": {"key": kv.key, "keys_only": True}} for kv in batch],
        )
        if 0 < self._revision < response.header.revision - response.succeeded:
            self._busy_until = time.monotonic() + _BUSY_DURATION
        self._revision = response.header.revision
        if response.succeeded:
            return []
        current = {kv.key: kv.mod_revision for part in response.responses for kv in part.response_range.kvs}
        return self._unchanged(batch, current)

    def _unchanged(self, batch: Sequence[KeyValue], current: Mapping[bytes, int]) -> list[KeyValue]:
        self.changed += sum(current.get(kv.key, kv.mod_revision) != kv.mod_revision for kv in batch)
        return [kv for kv in batch if current.get(kv.key) == kv.mod_revision]

    def _delete_ranges(self, batch: Sequence[KeyValue]) -> bool:
        """Delete runs of adjacent keys without a transaction. False if the keys are too far apart.

        Above its quota, an old etcd such as 3.5.1 rejects even a transaction that only deletes. It also
        rejects every write, so no key can change between the read and the deletion.
        """
        start = batch[0].key
        end = batch[-1].key + b"\0"
        page = self._api.read_range(start, end, CALL_TIMEOUT, limit=_MAX_RANGE_KEYS, keys_only=True)
        if page.more:
            return False
        current = {kv.key: kv.mod_revision for kv in page.keys}
        unchanged = {kv.key for kv in self._unchanged(batch, current)}
        for is_selected, run in groupby(current, unchanged.__contains__):
            if is_selected:
                keys = list(run)
                self._api.delete(keys[0], CALL_TIMEOUT, end=keys[-1] + b"\0")
        return True
