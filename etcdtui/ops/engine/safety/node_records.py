"""Keeps the record of a running plan on the nodes, so that other operators learn of an interruption.

A record that cannot be written is only a warning: a full or broken disk must not prevent the repair.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime

from etcdtui.model.notes import Note, warning
from etcdtui.model.state.repair import running_processes
from etcdtui.model.state.unfinished import UNREADABLE, OperationRecord, encode_records, merge_records
from etcdtui.model.text import sanitize
from etcdtui.model.unknown import Unknown, attempt
from etcdtui.ops.arguments.base import Lock, Trait
from etcdtui.ops.arguments.members import RemoveMember
from etcdtui.ops.arguments.recovery import ArchiveData, RestoreNode, UnarchiveData
from etcdtui.ops.engine.data_seen import DataSeen
from etcdtui.ops.engine.executors import Context, only_reads, required_lock
from etcdtui.ops.engine.plan import Plan, all_args
from etcdtui.ops.engine.records.audit import who
from etcdtui.providers.capabilities import data_of
from etcdtui.tasks import parallel


def before_step(plan: Plan, index: int, context: Context) -> list[Note]:
    """Keep the record up to date: it exists from the plan's first change until the data is back.

    Returns warnings.
    """
    if context.provider.data is None or plan.may_lack_nodes or not (plan.origin or _is_recorded(plan)):
        return []
    records = list(_on_nodes(context))
    archives = all_args(plan.steps, ArchiveData)
    earlier = next((record for record in records if record.plan in (plan.origin, plan.id)), None)
    if plan.undoes and _has_moved_all_back(plan, index):
        # A member that fails to start now has a problem of its own.
        return forget(plan, context)
    # A restore that was planned again has new archives, and so a record of its own.
    if earlier is not None and not any(archive.archive_id == plan.id for archive in archives):
        if index:
            return []
        records[records.index(earlier)] = replace(
            earlier,
            plan=plan.id,
            is_undo=plan.undoes,
            continued=_now(),
            processes=running_processes(context.state()),
        )
    elif _is_recorded(plan) and index == _first_change(plan) and _is_whole(plan):
        records.append(_new_record(plan, context))
    else:
        return []
    return _save(records, context, "other operators may not see that this operation is unfinished")


def _first_change(plan: Plan) -> int:
    steps = enumerate(plan.steps)
    return next((at for at, step in steps if not (only_reads([step]) or step.has(Trait.AUXILIARY))), 0)


def _has_moved_all_back(plan: Plan, index: int) -> bool:
    return index == max(
        (at + 1 for at, step in enumerate(plan.steps) if isinstance(step.args, UnarchiveData)), default=-1
    )


def _is_whole(plan: Plan) -> bool:
    """The rest of a rebuild that an earlier release has begun does not show all of its nodes."""
    archived = {archive.node for archive in all_args(plan.steps, ArchiveData)}
    return all(step.node in archived for step in plan.steps if step.has(Trait.FOUNDS))


def finish(plan: Plan, context: Context) -> list[Note]:
    """Remove the record of a completed plan, and the records that the plan has made obsolete."""
    if context.provider.data is None or plan.may_lack_nodes or not (plan.origin or _is_recorded(plan)):
        return []
    plan_record = next((record for record in _on_nodes(context) if record.plan == plan.id), None)
    if plan.undoes:
        return forget(plan, context)
    if plan.has(Trait.FOUNDS) or (plan_record is not None and plan_record.replaces_data):
        return remove(lambda _: True, context)
    if plan_record is not None or plan.has(Trait.CHANGES_MEMBERS):
        return remove(lambda record: not record.replaces_data, context)
    return []


def forget(plan: Plan, context: Context) -> list[Note]:
    """Remove the record of one plan."""
    if plan.may_lack_nodes:
        return []
    return remove(lambda record: record.plan in (plan.id, plan.origin), context)


def remove(has_ended: Callable[[OperationRecord], bool], context: Context) -> list[Note]:
    """Remove some of the records. Returns warnings."""
    records = _on_nodes(context)
    if not any(map(has_ended, records)):
        return []
    kept = [record for record in records if not has_ended(record)]
    return _save(kept, context, "other operators may still see this operation as unfinished")


def _is_recorded(plan: Plan) -> bool:
    """A change of the member list alone is one request, and cannot be left half done."""
    touches_nodes = required_lock(plan.steps) is Lock.NODES
    return touches_nodes and not plan.undoes and plan.has(Trait.FOUNDS | Trait.CHANGES_MEMBERS)


def _on_nodes(context: Context) -> tuple[OperationRecord, ...]:
    data = context.provider.data
    return merge_records(data.known_records()) if data is not None else ()


def _now() -> str:
    return datetime.now(UTC).isoformat(timespec="seconds")


def _new_record(plan: Plan, context: Context) -> OperationRecord:
    def locate(archive: ArchiveData) -> str:
        path = attempt(lambda: data_of(context.provider).archive_path(archive.node, archive.archive_id))
        return sanitize(f"{archive.node}:{'?' if isinstance(path, Unknown) else path}", 300)

    return replace(
        describe(plan, who(), _now()),
        archives=tuple(parallel("archives", locate, all_args(plan.steps, ArchiveData))),
        processes=running_processes(context.state()),
    )


def describe(plan: Plan, operator: Mapping[str, str | None], started: str) -> OperationRecord:
    """Return as much of a plan's record as is known without the nodes."""
    accounts = filter(None, (operator.get("sudo_user"), operator.get("user")))
    record = OperationRecord(plan.id, plan.id, plan.action, sanitize(" as ".join(accounts), 100), started)
    if plan.may_lack_nodes or not _is_recorded(plan):
        return record

    archives = all_args(plan.steps, ArchiveData)
    restored = len({restore.node for restore in all_args(plan.steps, RestoreNode)})
    joins = (step for step in plan.steps if step.has(Trait.JOINS))
    seen = plan.data_seen or DataSeen(0)
    return replace(
        record,
        id=archives[0].archive_id if archives else plan.id,
        archives=tuple(
            dict.fromkeys(f"the directory *{archive.archive_id} of {archive.node}" for archive in archives)
        ),
        voters=restored or int(plan.has(Trait.FOUNDS)),
        founds=(plan.new_cluster_id or 0) if restored else 0,
        joining=tuple(dict.fromkeys(url for step in joins for url in step.peer_urls)),
        leaving=tuple(url for removal in all_args(plan.steps, RemoveMember) for url in removal.peer_urls),
        revision=seen.revision,
        raft_term=seen.raft_term,
    )


def _save(records: Sequence[OperationRecord], context: Context, consequence: str) -> list[Note]:
    text = encode_records([record for record in records if record != UNREADABLE])
    result = attempt(lambda: data_of(context.provider).save_records(text))
    return [warning(f"{consequence}: {sanitize(result.reason, 200)}")] if isinstance(result, Unknown) else []
