"""Ends an unfinished operation without its plan, which only the account that started it has.

The record on the nodes only names the operation. Every step follows from the data and the archives.
"""

from collections.abc import Iterable, Mapping, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass, replace

from etcdtui.debug_log import suppress
from etcdtui.errors import AlreadyDone, CannotPlan, PlanStale, ProviderError
from etcdtui.model.cluster import ClusterState, Node, RunState
from etcdtui.model.notes import Notes, StepResult, Topic, effect, task, warning
from etcdtui.model.state.quorum import quorum_of
from etcdtui.model.state.unfinished import OperationRecord
from etcdtui.model.text import name_list, sanitize
from etcdtui.model.unknown import Unknown, attempt, split
from etcdtui.model.waivers import WAIVE_OUTAGE
from etcdtui.ops.actions.recovery.actions import scale_back_tasks
from etcdtui.ops.arguments.cluster import ClusterHealthy, HasQuorum
from etcdtui.ops.arguments.recovery import ConfirmCopies, EndOperation, NoQuorum
from etcdtui.ops.engine.action import Action, Kind, Options, Reach, Request, Scope, make_plan, option
from etcdtui.ops.engine.executors import Context, executor
from etcdtui.ops.engine.lock import node_lock_refusal
from etcdtui.ops.engine.plan import Plan, Step, wait_step, with_guard
from etcdtui.ops.engine.safety import node_records
from etcdtui.ops.shared.checks.archived_data import unread_operations
from etcdtui.ops.shared.copies.logs import began_empty
from etcdtui.ops.shared.copies.reading import NO_DATA, CopyReader, Damaged
from etcdtui.ops.shared.nodes import steps as nodes
from etcdtui.ops.shared.nodes.data_checks import unmounted
from etcdtui.ops.shared.planners.choice import planner_for
from etcdtui.ops.shared.recovery import steps as recovery_steps
from etcdtui.ops.shared.recovery.alarms import CLEAR_ALARMS
from etcdtui.ops.shared.recovery.steps import RESTART_WATCHERS
from etcdtui.providers.base import Provider, is_managed
from etcdtui.providers.capabilities import data_of
from etcdtui.providers.offline.archive import UNDOABLE_ARCHIVE
from etcdtui.providers.offline.conflicts import KEEP_ONE, conflict_with_serving, rival_clusters
from etcdtui.providers.offline.data_dir import (
    DataDamaged,
    DataFiles,
    ShellFiles,
    StoredData,
    find_gap,
    inspect,
    largest,
)
from etcdtui.providers.orchestrated import orchestrated
from etcdtui.suggestions import Command
from etcdtui.tasks import parallel

_DIAGNOSE = task("see what is left to repair", Command("diagnose"))
_DISMISS = Command.action("take-over").with_option("dismiss")


@dataclass(frozen=True, slots=True)
class _Copies:
    """The data of one node. Damaged data counts as empty here, because no member can start with it."""

    node: Node
    current: StoredData
    archive: StoredData
    is_archived: bool
    """Whether the operation has moved any files, even damaged ones."""
    is_new: bool
    """Whether `current` has taken the place of the old data."""
    last_write: str
    """`DataCopy.fingerprint` of `current`."""

    @property
    def began_empty(self) -> bool:
        return began_empty(self.current, self.archive)

    @property
    def old(self) -> StoredData:
        return self.archive if self.is_archived or self.is_new else self.current

    @property
    def fingerprint(self) -> str:
        """Changes if the data is moved or takes a write."""
        return f"{self.is_archived} {self.current.cluster_id:x} {self.last_write}"


@dataclass(frozen=True, slots=True)
class _Way:
    """One way to end the operation."""

    title: str
    closing: str
    steps: Sequence[Step]
    notes: Notes
    size: int = 0
    drops_empty_cluster: bool = False


def plan_take_over(request: Request) -> Plan:
    """Plan to end the latest unfinished operation, in the direction that loses no write."""
    record = _latest_record(request.state)
    may_have_lost_record = request.reader is not None and _was_recreated(request.state)

    # A running plan has a record too, and reading the volumes would disturb its helper pods.
    if request.reader is not None and (record or may_have_lost_record):
        lock = node_lock_refusal(request.provider)
        if lock and not lock.overridable:
            raise lock

    if record is None and may_have_lost_record and request.state.leader_id is None:
        record = _record_from_archives(request)
    if record is None:
        unread = unread_operations(request.provider, request.state)
        if unread is not None and unread.has_failed:
            text = f"the records of operations could not be read: {unread.reason}"
            raise ProviderError(sanitize(text, 400))
        raise AlreadyDone(f"{sanitize(request.state.name)}: the nodes record no unfinished operation")

    way = _choose_way(request, record)
    title = f"take over {sanitize(record.action, 40)}: {way.title}"
    notes = (record.sentence(), *way.notes)
    if not record.started and record.replaces_data:
        text = "the StatefulSet was recreated, so only archives show this operation: check their dates"
        notes = (warning(text), *way.notes)

    only_dismisses = all(isinstance(step.args, EndOperation) for step in way.steps)
    if only_dismisses and request.state.leader_id is None and not TakeOverOptions.of(request).dismiss:
        notes += (
            warning("the cluster has no leader, and this does not change that", topic=Topic.INCOMPLETE),
        )

    plan = make_plan(
        request, TAKE_OVER.id, title, tuple(way.steps), notes, (), size=way.size, closing=way.closing
    )
    if way.drops_empty_cluster:
        # The old data may have another cluster ID than the members that respond now.
        return replace(plan, cluster_id=None, is_mid_rebuild=True)
    return plan


def _latest_record(state: ClusterState) -> OperationRecord | None:
    """Prefer an unfinished operation. An upgrade leaves nothing that a take-over could end."""
    on_nodes = {record.id for node in state.nodes for record in node.operations}
    records = [record for record in state.outdated_records if record.id in on_nodes]
    records += [record for record in state.unfinished if not record.changes_version]
    return records[-1] if records else None


def _was_recreated(state: ClusterState) -> bool:
    return any(node.inherited_volume for node in state.nodes)


def _record_from_archives(request: Request) -> OperationRecord | None:
    """Replace the record that was deleted with the StatefulSet, if a volume has an archive but no data.

    Raises ProviderError if a volume cannot be read.
    """
    volumes = orchestrated(request.provider).volumes

    def read(node: Node) -> StoredData:
        with suppress(DataDamaged), volumes.open_files(node.name) as files:
            if isinstance(files, ShellFiles):
                return files.describe(node.name)
        return NO_DATA.data

    holders = request.state.nodes
    archives = [data.archive for data in parallel("archives", read, holders) if data.archive]
    if not archives:
        return None

    newest = max(archives, key=lambda archive: archive.modified)
    archive_id = newest.path.rpartition(f"{UNDOABLE_ARCHIVE}-")[2]
    if not archive_id.isalnum():
        return None
    return OperationRecord(archive_id, archive_id, "the restore or recovery", "", "", voters=len(holders))


def _choose_way(request: Request, record: OperationRecord) -> _Way:
    serves = request.state.leader_id is not None
    has_pods = request.provider.inspector.needs_helper_pod
    # A diagnosis, which has no reader, creates no helper pod.
    is_unreadable = has_pods and request.reader is None
    if TakeOverOptions.of(request).dismiss or not record.replaces_data or is_unreadable:
        return _dismiss(record)
    if record.is_repaired and not serves:
        # This outage has another cause, and the archives are older than the data.
        return _dismiss(record)

    copies, unread = _read_copies(request.provider, request.state, request.state.nodes, record)
    emptied = _empty_cluster(copies)
    leader = request.state.leader_row
    is_leader_emptied = leader and leader.node and leader.node.name in emptied
    if serves and not is_leader_emptied:
        # Single pods cannot be given other data. The step's precondition compares the archives.
        return _dismiss(record) if has_pods else _rejoin(request, record, copies)

    not_emptied = {name: copy for name, copy in copies.items() if name not in emptied}
    new = {name: copy.current for name, copy in not_emptied.items() if copy.is_new}
    # A restored log is in term 1 until the first election.
    has_served = any(data.raft_term > 1 for data in new.values())
    needed = quorum_of(record.voters) if has_served else record.voters
    if len(new) >= needed:
        way = _go_forward(request, record, not_emptied)
    elif has_served and not record.is_undo:
        text = f"the new cluster has run, and only {name_list(new)} has its data"
        raise CannotPlan(text, "bring its other nodes back, or recover its quorum after", command=_DISMISS)
    else:
        _require_enough_read(request, record, copies, unread)
        copies |= {name: replace(copies[name], is_new=True) for name in emptied}
        way = _go_back(request, record, copies, emptied)

    warnings = (
        warning(sanitize(f"{name} is left as it is: {why.reason}", 300)) for name, why in unread.items()
    )
    size = largest(data for copy in copies.values() for data in (copy.current, copy.archive))
    steps = _confirmed(record, copies.values(), way.steps)
    return replace(way, steps=steps, notes=(*way.notes, *warnings), size=size)


def _empty_cluster(copies: Mapping[str, _Copies]) -> list[str]:
    """Return the nodes on which etcd has bootstrapped a new cluster after the data was archived."""
    logs = {copy.current.start.founded for copy in copies.values() if copy.began_empty} - {0}
    return [name for name, copy in copies.items() if copy.began_empty or copy.current.start.founded in logs]


def _read_copies(
    provider: Provider, state: ClusterState, holders: Sequence[Node], record: OperationRecord
) -> tuple[dict[str, _Copies], dict[str, Unknown]]:
    reader = CopyReader(provider, state)

    def read(node: Node) -> _Copies | Unknown:
        if node.unreachable:
            return Unknown("it is unreachable")
        for refusal in unmounted(provider, [node.name]).values():
            return Unknown(refusal.reason)

        is_archived = False
        archive = NO_DATA.data
        with _open_archive(provider, node, record) as files, suppress(DataDamaged):
            if files is not None:
                is_archived = bool(files.list())
                archive = inspect(node.name, files)

        copy = reader.read([node.name])[node.name]
        if isinstance(copy, Damaged) and not is_archived:
            copy = NO_DATA
        if isinstance(copy, Unknown):
            return copy

        current = copy.data
        # A recovery without space for a copy has used up the archive.
        is_survivor = not record.new_cluster_id and current.members == 1 and bool(current.removed)
        has_new_id = current.cluster_id == record.new_cluster_id
        is_new = not current.empty and (is_archived or is_survivor or has_new_id)
        return _Copies(node, current, archive, is_archived, is_new, copy.fingerprint)

    results = parallel("data", lambda node: (node.name, attempt(lambda: read(node))), holders)
    return split(dict(results))


def _open_archive(
    provider: Provider, node: Node, record: OperationRecord
) -> AbstractContextManager[DataFiles | None]:
    if provider.orchestration is not None:
        return provider.orchestration.volumes.open_files(node.name, record.id)
    return nullcontext(data_of(provider).archive_files(node.name, record.id))


def _require_enough_read(
    request: Request, record: OperationRecord, copies: Mapping[str, _Copies], unread: Mapping[str, Unknown]
) -> None:
    """Raise CannotPlan if the new cluster could be on the nodes that were not read."""
    reasons = sanitize("; ".join(f"{name}: {why.reason}" for name, why in unread.items()), 400)
    if unread and request.provider.inspector.needs_helper_pod:
        stop = Command("stop-all", (WAIVE_OUTAGE,), options=())
        raise CannotPlan(f"not all volumes can be read: {reasons}", "stop the pods first", command=stop)

    involved = 0
    for copy in copies.values():
        has_record = any(operation.id == record.id for operation in copy.node.operations)
        if copy.is_archived or has_record:
            involved += 1
    if len(record.archives) - involved >= quorum_of(record.voters):
        text = f"the new cluster may be on nodes that were not read: {reasons or 'the profile lacks them'}"
        raise CannotPlan(text, "bring them back; if they are lost for good, use", command=_DISMISS)


def _dismiss(record: OperationRecord) -> _Way:
    clients = []
    if record.replaces_data:
        clients.append(task("if the cluster has the new data, restart all clients with watches"))
    notes: Notes = ("no data and no member is changed, and all archives are kept", *clients, _DIAGNOSE)
    return _Way("remove its record", "Removed the record of the operation", (_end_step(record),), notes)


def _rejoin(request: Request, record: OperationRecord, copies: Mapping[str, _Copies]) -> _Way:
    """Keep the cluster that serves, and bring back the members that have its data or an archive of it."""
    state = request.state
    listed = {member.id for member in state.members}

    def fits(name: str, data: StoredData) -> bool:
        has_same_members = dict(data.peers).keys() == listed
        return has_same_members and not conflict_with_serving(request.provider, name, data, state)

    down = {name: copy for name, copy in copies.items() if copy.node.run_state.has_ended}
    ready = [copy for name, copy in down.items() if fits(name, copy.current)]
    archived = []
    for name, copy in down.items():
        is_replaceable = copy.current.empty or copy.current.is_unused
        if copy not in ready and fits(name, copy.archive) and is_replaceable:
            archived.append(copy)
    if not ready and not archived:
        return _dismiss(record)

    starting = [copy.node for copy in (*ready, *archived)]
    names = name_list(node.name for node in starting)
    steps = [*_move_back_steps(request, record, archived), _end_step(record)]
    for node in starting:
        row = state.row_of_node(node.name)
        steps.append(nodes.start_step(request.provider, row, node, guard=False))

    notes = (effect("the cluster that serves is kept"), _DIAGNOSE)
    return _Way(f"let {names} rejoin", f"Started {names}", _confirmed(record, archived, steps), notes)


def _go_forward(request: Request, record: OperationRecord, copies: Mapping[str, _Copies]) -> _Way:
    """Start the new cluster."""
    _require_one_cluster({name: copy.current for name, copy in copies.items()})

    new = [copy for copy in copies.values() if copy.is_new]
    stopped = [copy.node for copy in new if not copy.node.run_state.has_process]
    steps = (_end_step(record, adopts=True), *_start_steps(request, stopped), CLEAR_ALARMS)

    former_members = max(copy.archive.members for copy in copies.values())
    notes: Notes = (
        effect("the writes that its operator has given up stay in the archives", topic=Topic.LOSS),
        *(f"{sanitize(copy.node.name)} has the new data: {copy.current.sentence()}" for copy in new),
        RESTART_WATCHERS,
        *(scale_back_tasks(request.state, former_members) if record.voters == 1 else (_DIAGNOSE,)),
    )
    return _Way("start the new cluster", "Started the new cluster", steps, notes)


def _go_back(
    request: Request, record: OperationRecord, copies: Mapping[str, _Copies], emptied: Sequence[str]
) -> _Way:
    """Put the old data back, and start the old cluster if it can elect a leader that has all writes."""
    old = {name: copy.old for name, copy in copies.items() if not copy.old.empty}
    _require_one_cluster(old)

    moved = [copy for copy in copies.values() if copy.is_new or copy.current.empty]
    steps = [*_move_back_steps(request, record, moved), _end_step(record)]
    if record.new_cluster_id:
        steps.append(recovery_steps.unstage_step(request.provider, tuple(copies)))

    quorum = quorum_of(max((data.members for data in old.values()), default=1))
    has_earlier = any(earlier.replaces_data for earlier in request.state.unfinished[:-1])
    if len(old) >= quorum and find_gap(old, quorum) is None and not has_earlier:
        usable = (copies[name] for name in old)
        starting = [copy.node for copy in usable if copy in moved or not copy.node.run_state.has_process]
        steps += _start_steps(request, starting)
        outcome = task(f"if it is still needed, run {sanitize(record.action, 40)} again")
    else:
        outcome = task(
            "the old data cannot form a quorum as it is", Command("diagnose"), topic=Topic.INCOMPLETE
        )

    if request.state.leader_id is None:
        steps = list(with_guard(steps, NoQuorum()))

    cause = "the new cluster is incomplete"
    if emptied:
        cause = f"etcd has started without data on {name_list(emptied)}"
    notes: Notes = (
        effect(
            f"no write of the old cluster is lost: {cause}, and the old data comes back", topic=Topic.LOSS
        ),
        *(f"the old data of {sanitize(name)}: {data.sentence()}" for name, data in old.items()),
        outcome,
    )
    return _Way(
        "go back to the old data",
        "Went back to the old data",
        steps,
        notes,
        drops_empty_cluster=bool(emptied),
    )


def _require_one_cluster(held: Mapping[str, StoredData]) -> None:
    if rivals := rival_clusters(held):
        raise CannotPlan(rivals, KEEP_ONE)


def _move_back_steps(request: Request, record: OperationRecord, copies: Sequence[_Copies]) -> list[Step]:
    """All new data goes before any old data returns, so that a reboot cannot start both clusters."""
    provider = request.provider
    pairs = [(request.state.row_of_node(copy.node.name), copy.node) for copy in copies]
    planner = planner_for(provider)
    stops: Sequence[Step] = ()
    if not provider.inspector.needs_helper_pod:
        stops = planner.stop_for_rebuild(pairs)
    elif copies and any(node.run_state is not RunState.STOPPED for node in request.state.nodes):
        stops = planner.bare_stops(pairs)

    steps = [replace(stop, undo=None) for stop in stops]
    for copy in copies:
        if copy.is_new:
            new_id = _new_id(copy, record)
            steps.append(
                recovery_steps.make_way_step(provider, copy.node, record.id, request.plan_id, new_id)
            )
    steps += [recovery_steps.unarchive_step(provider, copy.node, record.id) for copy in copies]
    return steps


def _new_id(copy: _Copies, record: OperationRecord) -> int:
    """Return `ArchiveData.new_cluster_id`. A survivor without an archive has the only copy, and stays."""
    if record.new_cluster_id and not copy.is_archived:
        return copy.current.cluster_id
    return record.new_cluster_id


def _start_steps(request: Request, starting: Sequence[Node]) -> list[Step]:
    provider = request.provider
    starts = planner_for(provider).bare_starts(starting)
    timeout = provider.timeouts.new_cluster
    if len(starting) == len(request.state.nodes):
        return [*starts, wait_step("wait until all members are healthy", ClusterHealthy(), timeout)]
    return [*starts, wait_step("wait until the cluster has a quorum", HasQuorum(), timeout)]


def _confirmed(record: OperationRecord, copies: Iterable[_Copies], steps: Sequence[Step]) -> Sequence[Step]:
    """Read the data again under the lock, because the operator of the plan may have continued it."""
    fingerprints = {copy.node.name: copy.fingerprint for copy in copies}
    if not fingerprints:
        return steps

    confirm = Step.of(
        ConfirmCopies(record.id, fingerprints),
        "check that the data is still as reviewed",
        f"read the data and the archives of {name_list(fingerprints)}",
        guards=steps[0].guards,
    )
    return (confirm, *steps)


@executor(ConfirmCopies)
def _confirm(args: ConfirmCopies, context: Context) -> str:
    state = context.state()
    records = (*state.unfinished, *(record for node in state.nodes for record in node.operations))
    if all(record.id != args.operation for record in records) and not _was_recreated(state):
        raise PlanStale("the operation has ended since the review", "diagnose again")

    # The fingerprints depend only on the ID of the archives.
    record = OperationRecord(args.operation, args.operation, "", "", "")
    holders = [node for node in state.nodes if node.name in args.fingerprints]
    copies, _ = _read_copies(context.provider, state, holders, record)
    current = {name: copy.fingerprint for name, copy in copies.items()}
    changed = [name for name, reviewed in args.fingerprints.items() if current.get(name) != reviewed]
    if changed:
        text = f"the data of {name_list(changed)} has changed since the review, or cannot be read"
        raise PlanStale(text, "make a new plan", final=True)
    return "the data has not changed"


def _end_step(record: OperationRecord, *, adopts: bool = False) -> Step:
    args = EndOperation(record.id, adopts)
    return Step.of(args, "mark the operation as ended", "delete its record on the nodes")


@executor(EndOperation)
def _end(args: EndOperation, context: Context) -> StepResult:
    warnings = node_records.remove(lambda record: args.adopts or record.id == args.operation, context)
    return StepResult("some nodes keep the record" if warnings else "its record is removed", tuple(warnings))


class TakeOverOptions(Options):
    dismiss = option(
        "Only remove the record",
        Kind.BOOL,
        "move no data, and start no member",
        in_form=False,
        flag_help="only remove the operation's record from the nodes: move no data, and start no member",
    )


TAKE_OVER = Action(
    id="take-over",
    title="Take over an unfinished operation",
    help="End a restore or recovery that another operator has left half done",
    examples=("take-over prod --dry-run",),
    scope=Scope.CLUSTER,
    offered=is_managed,
    plan=plan_take_over,
    fields=TakeOverOptions.fields,
    group="recovery",
    reach=Reach.ALL_RECORDS,
)
