"""The precondition of every step that takes data out of service: no write is discarded unannounced."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import NamedTuple

from etcdtui.model.cluster import ClusterState, EndpointRow, EndpointStatus
from etcdtui.model.copies import (
    Comparison,
    OwnWrites,
    Proof,
    Side,
    describe_fetching,
    describe_going_back,
    describe_writes,
    going_back_commands,
)
from etcdtui.model.leftovers import ARCHIVE, Leftover
from etcdtui.model.notes import Note, Topic, effect, warning
from etcdtui.model.state.quorum import TRANSFER_LAG, quorum_of
from etcdtui.model.state.unfinished import OperationRecord
from etcdtui.model.text import plural
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.backups import SaveStoppedNode
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.maintenance import CountKeys
from etcdtui.ops.arguments.members import (
    ArchiveOldData,
    DecommissionNode,
    DiscardData,
    HaltNode,
    NodeDecommissioned,
    PrepareNode,
    RemoveMember,
    ReplaceVolume,
    SetSize,
)
from etcdtui.ops.arguments.recovery import (
    ArchiveData,
    ArchiveFormerNode,
    ConfirmSalvage,
    CopyData,
    EndOperation,
    UnarchiveData,
)
from etcdtui.ops.engine.answers import Answer, Lift, Refusal
from etcdtui.ops.engine.assurances import LEADER_HAS_ALL, Assurance, Stake
from etcdtui.ops.engine.node_data import stored_data
from etcdtui.ops.engine.plan import Mode, Step, all_args
from etcdtui.ops.engine.preconditions import Answers, Facts, Moment
from etcdtui.ops.engine.records.last_seen import LastSeen, last_seen
from etcdtui.ops.engine.resume import InterruptedPlan, can_undo, serves_again
from etcdtui.ops.engine.stakes import nodes_at_stake
from etcdtui.ops.shared.copies.comparison import writes_since_restore
from etcdtui.ops.shared.copies.given_up import compare_former_member, is_given_up
from etcdtui.ops.shared.copies.logs import began_empty, has_same_log
from etcdtui.ops.shared.copies.pod_log import doubt_about_member, last_start
from etcdtui.ops.shared.copies.reading import CopyReader, Damaged
from etcdtui.ops.shared.copies.reviewed import ReviewedData, old_data_steps
from etcdtui.ops.shared.copies.stores import Directory
from etcdtui.providers.capabilities import has_pods
from etcdtui.providers.offline.data_dir import StoredData
from etcdtui.providers.offline.recent_writes import DataCopy
from etcdtui.suggestions import Command, Option


class Discarded(NamedTuple):
    """The writes that exist only in a copy which a plan takes out of service."""

    node: str
    writes: Side | None
    """None if the operator has already agreed to lose them all."""
    context: str
    """Completes "has 3 writes ...", such as ``that the cluster lacks``."""
    way_out: str = ""
    """The way to keep the writes. Empty if giving them up is the stated purpose of the plan."""
    must_be_known: bool = False
    """Whether the copy may well be the only one, so that a failed comparison needs consent too."""
    is_suspect: bool = False
    """Whether a weaker sign of newer data calls at least for a waiver if the comparison fails."""
    other_loss: str = ""
    """The clause about the writes that going back to the copy would lose."""
    remark: str = ""
    """A further note for the review."""


def check_writes_kept(facts: Facts) -> Answers:
    """Compare each copy that the steps take out of service with the data that remains."""
    if facts.moment is Moment.REVIEW and facts.plan.mode is Mode.RESUMED:
        yield from _since_snapshot(facts)

    copies = list(_discarded(facts))
    yield from judge_discarded(copies)
    if facts.moment is Moment.REVIEW:
        yield from map(assure, copies)
        yield from _assure_members(facts, {*(copy.node for copy in copies), *pods_losing_volumes(facts)})


def judge_discarded(copies: Iterable[Discarded]) -> Answers:
    """Name each loss, and refuse if it needs consent."""
    nodes: dict[Discarded, list[str]] = {}
    for discarded in dict.fromkeys(copies):
        nodes.setdefault(discarded._replace(node=""), []).append(discarded.node)

    # One refusal for each piece of advice is enough, because the notes list all copies.
    refusals: dict[str, Answer] = {}
    for discarded, names in nodes.items():
        if discarded.writes is None or isinstance(discarded.writes, Proof):
            continue

        text = describe_writes(names, discarded.writes, discarded.context)
        if isinstance(discarded.writes, Unknown):
            needs_consent = discarded.must_be_known
            yield warning(f"unknown: {text}", topic=Topic.LOSS)
        else:
            needs_consent = bool(discarded.way_out)
            yield warning(text + discarded.other_loss, topic=Topic.LOSS)
        if discarded.remark:
            yield effect(discarded.remark)

        if needs_consent:
            reason = f"{text}, which would be lost: {discarded.way_out}"
            refusals.setdefault(discarded.way_out, Refusal(reason, Lift.DATA_LOSS))
        elif discarded.is_suspect:
            yield Refusal(f"{text}: {discarded.way_out}", Lift.WAIVER)

    yield from refusals.values()


def assure(discarded: Discarded) -> Assurance:
    """Return the result of a comparison, for the review's line about data loss."""
    basis: str | Unknown
    if discarded.writes is None:
        basis = "only writes that you have given up before are left out"
    elif isinstance(discarded.writes, Proof):
        basis = "the old data has no writes of its own"
    else:
        basis = Unknown("the old data may have writes of its own")
    return Assurance(Stake.REMOVAL, discarded.node, basis)


def _assure_members(facts: Facts, compared: Collection[str]) -> Iterator[Assurance]:
    """Raft vouches for the members that needed no comparison, if they have the leader's raft log."""
    if facts.state.leader_id is None or not facts.may_read_data:
        return

    for node in nodes_at_stake(facts.steps, Stake.REMOVAL, facts.state):
        if node not in compared and (basis := _follows_leader(facts, node)) is not None:
            yield Assurance(Stake.REMOVAL, node, basis)


def _follows_leader(facts: Facts, node: str) -> str | Unknown | None:
    row = facts.state.row_of_node(node) or facts.state.find(node)
    if row is not None and row.member is not None and not row.member.client_urls:
        return "the member has never started"
    # `_of_members` has asked about the last start of a pod.
    is_judged = was_removed_by_plan(facts, node) or facts.plan.undoes or has_pods(facts.provider)
    if is_judged or (row is not None and row.reading.answered):
        return LEADER_HAS_ALL
    if row is None or row.node is None or facts.provider.data is None:
        return None

    reader = facts.reader(CopyReader)
    if not (row.node.run_state.has_ended or row.node.may_restart):
        return Unknown("it does not respond, and is not known to be stopped")
    copy = reader.directory(node).copy
    if isinstance(copy, Damaged) or (isinstance(copy, DataCopy) and copy.is_blank):
        return LEADER_HAS_ALL
    if isinstance(copy, Unknown):
        return copy.about("whether its data has writes of its own")
    leader = _leader_data(reader)
    return LEADER_HAS_ALL if leader is not None and has_same_log(copy.data, leader) else None


def _discarded(facts: Facts) -> Iterator[Discarded]:
    yield from _of_members(facts)
    if not facts.may_read_data:
        return

    yield from _of_unused_copies(facts)
    yield from _of_former_members(facts)
    yield from _of_new_cluster(facts)
    # Between its stops and its starts, a rebuild only checks the cluster ID, to keep the outage short.
    if facts.moment is not Moment.STEP:
        yield from _of_old_cluster(facts)
        yield from _of_archives(facts)


# -- the cluster that serves remains ---------------------------------------------------------


def _recover_from(node: str) -> str:
    stop, recover = going_back_commands(node)
    return f"to keep them, run {stop}, then {recover}"


def _fetch_from(facts: Facts, copy: Directory) -> str:
    path = "" if isinstance(copy.copy, Unknown) else copy.copy.data.path
    return describe_fetching(copy.node, path, is_remote=facts.provider.observer.is_remote)


def _against_cluster(facts: Facts, copy: Directory) -> Discarded:
    return advised(facts, copy.node, compare_former_member(facts.reader(CopyReader), copy))


def advised(facts: Facts, node: str, comparison: Comparison, *, must_be_known: bool = False) -> Discarded:
    """Advise going back to a copy only if that loses nothing, or if the cluster has lost all its data."""
    discarded = Discarded(node, comparison.copy, "that the cluster lacks", must_be_known=must_be_known)
    if isinstance(comparison.copy, Unknown) and must_be_known:
        return discarded._replace(way_out="first copy the data that you need from its volume")
    if not isinstance(comparison.copy, OwnWrites):
        return discarded

    goes_back = comparison.can_go_back or _has_only_copy(facts.state, node)
    if goes_back:
        way_out = _recover_from(node)
    else:
        way_out = _fetch_from(facts, facts.reader(CopyReader).directory(node))
    return discarded._replace(way_out=way_out, other_loss=describe_going_back(comparison.kept, node))


def _has_only_copy(state: ClusterState, node: str) -> bool:
    return state.data_loss is not None and state.data_loss.keeper == node


def _of_members(facts: Facts) -> Iterator[Discarded]:
    """Raft gives the leader every committed write of a member, if that has the leader's raft log."""
    state = facts.state
    leader = state.leader_row.reading.answer if state.leader_row else None
    if leader is None:
        return

    for removal in all_args(facts.steps, RemoveMember):
        row = state.row_of_member(removal.member or 0)
        copy = _with_other_log(facts, row) if row is not None else None
        if copy is not None:
            discarded = _against_cluster(facts, copy)
            yield _unless_given_up(facts, copy, discarded)
            if not isinstance(discarded.writes, Unknown):
                continue

        # A removal without this warning leaves a note on the PVC that it is harmless.
        pod = removal.node or ""
        may_ask = has_pods(facts.provider) and facts.may_read_data and pod not in pods_losing_volumes(facts)
        if may_ask and (doubt := doubt_about_member(last_start(facts, pod), facts)):
            yield Discarded(pod, doubt, "that the cluster lacks")

        # A quorum may have lost its disks.
        last = last_seen(leader.cluster_id, state).get(removal.member or 0)
        if row is None or last is None:
            continue
        # The members are not polled at the same moment.
        tolerance = TRANSFER_LAG if row.reading.answered else 0
        if last.raft_index > leader.raft_index + tolerance:
            yield _of_member_ahead(facts, row, last, leader)


def _of_unused_copies(facts: Facts) -> Iterator[Discarded]:
    """A replaced member's other directories stay as they are, but one may have served as its own cluster."""
    hosts = facts.provider.host_access
    if hosts is None or not any(isinstance(step.args, RemoveMember) for step in facts.steps):
        return

    reader = facts.reader(CopyReader)
    for node in (step.node for step in facts.steps if isinstance(step.args, PrepareNode)):
        for path in hosts.unused_copies(node):
            copy = reader.archive(Leftover(ARCHIVE, node, path, data_dir=path))
            if isinstance(copy.copy, Damaged):
                continue

            leader = _leader_data(reader)
            if isinstance(copy.copy, DataCopy) and leader and has_same_log(copy.copy.data, leader):
                continue

            writes = reader.compare_with_cluster(copy).copy
            way_out = describe_fetching(node, path, is_remote=facts.provider.observer.is_remote)
            yield Discarded(node, writes, f"in {path} that the cluster lacks", way_out)


def _of_member_ahead(facts: Facts, row: EndpointRow, last: LastSeen, leader: EndpointStatus) -> Discarded:
    """Judge a member that was last seen ahead of the leader: by its files, or else by that sighting."""
    if row.node is not None and facts.may_read_data:
        copy = facts.reader(CopyReader).directory(row.node.name)
        discarded = _against_cluster(facts, copy)
        if not isinstance(discarded.writes, Unknown):
            return _unless_given_up(facts, copy, discarded)

    # A revision above the raft index means that the cluster was restored on purpose.
    is_lost = leader.revision < min(last.revision, leader.raft_index) and not row.reading.answered
    seen = f"at {last.when} it was at revision {last.revision}, and the cluster is at {leader.revision}"
    return Discarded(
        row.name,
        Unknown(seen),
        "that the cluster lacks",
        _recover_from(row.name),
        must_be_known=is_lost,
        is_suspect=True,
    )


def _with_other_log(facts: Facts, row: EndpointRow) -> Directory | None:
    """Return the data of a stopped member if it was restored or recovered apart from the leader's."""
    is_stopped = row.node is not None and row.node.run_state.has_ended
    if row.node is None or not is_stopped or facts.provider.inspector.needs_helper_pod:
        return None
    if facts.plan.undoes or facts.provider.data is None:
        return None

    copy = facts.reader(CopyReader).directory(row.node.name)
    if isinstance(copy.copy, Unknown) or copy.copy.data.cluster_id != facts.state.cluster_id:
        return None

    leader = _leader_data(facts.reader(CopyReader))
    if leader is None or has_same_log(copy.copy.data, leader):
        return None
    return copy


def pods_losing_volumes(facts: Facts) -> list[str]:
    """Return the pods whose PVCs the steps delete. `check_deletions` judges those."""
    parts = facts.provider.orchestration
    if parts is None or _needs_no_comparison(facts):
        return []

    def deletes(step: Step) -> bool:
        if isinstance(step.args, DecommissionNode) or (
            isinstance(step.args, SetSize) and step.awaits(NodeDecommissioned)
        ):
            return parts.replicas.deletes_volumes(step.node)
        return isinstance(step.args, (DiscardData, ReplaceVolume))

    return list(dict.fromkeys(step.node for step in facts.steps if deletes(step)))


def _needs_no_comparison(facts: Facts) -> bool:
    """An undo removes only the data that its plan has created, and `destroy` has its own confirmation."""
    return facts.plan.undoes or facts.plan.may_lack_nodes


def _of_former_members(facts: Facts) -> Iterator[Discarded]:
    if _needs_no_comparison(facts):
        return

    deleted = pods_losing_volumes(facts)
    archived = (
        step.node for step in facts.steps if isinstance(step.args, (ArchiveOldData, DecommissionNode))
    )
    nodes = [node for node in archived if node not in deleted and not was_member(facts, node)]

    reader = facts.reader(CopyReader)
    for node in reader.read(nodes):
        copy = reader.directory(node)
        if facts.state.leader_id is None:
            writes = _against_other_nodes(copy, reader)
            discarded = Discarded(node, writes, "that the cluster lacks", _recover_from(node))
        else:
            discarded = _against_cluster(facts, copy)
        yield _unless_given_up(facts, copy, discarded)


def _against_other_nodes(copy: Directory, reader: CopyReader) -> Side:
    """Without a leader, the writes are safe if any other node has them."""
    if isinstance(copy.copy, Unknown):
        return copy.copy
    if copy.copy.is_blank:
        return Proof.NO_WRITES

    proofs: list[OwnWrites] = []
    for other in reader.read(node.name for node in reader.state.nodes if node.name != copy.node):
        writes = reader.own_writes(copy, reader.directory(other))
        if isinstance(writes, Proof):
            return writes
        if isinstance(writes, OwnWrites):
            proofs.append(writes)

    if not proofs:
        return Unknown("the cluster has no leader")
    return proofs[0] if len(set(proofs)) == 1 else OwnWrites()


def _unless_given_up(facts: Facts, copy: Directory, discarded: Discarded) -> Discarded:
    """An earlier review has named the loss. Only deleting the data needs another consent."""
    is_deleted = any(step.node == copy.node and step.has(Trait.DELETES_DATA) for step in facts.plan.steps)
    if not is_deleted and is_given_up(copy.copy, facts.state.cluster_id):
        remark = f"you have given up these writes before, and they stay archived; {_fetch_from(facts, copy)}"
        return discarded._replace(way_out="", remark=remark)
    return discarded


def was_member(facts: Facts, node: str) -> bool:
    """Return whether a node has taken part in the serving cluster until this plan has removed it."""
    row = facts.state.row_of_node(node)
    is_listed = row is not None and row.member is not None and bool(row.member.client_urls)
    return was_removed_by_plan(facts, node) or (is_listed and not _may_be_recovered(facts))


def was_removed_by_plan(facts: Facts, node: str) -> bool:
    """The review before that step has judged the node's data."""
    removals = (step for step in facts.executed if isinstance(step.args, (RemoveMember, HaltNode)))
    return any(step.node == node for step in removals) and not _may_be_recovered(facts)


def _may_be_recovered(facts: Facts) -> bool:
    """No member list shows whether the cluster has been recovered from a node since the interruption."""
    return facts.plan.mode.continues and facts.state.leader_id is None


def _of_archives(facts: Facts) -> Iterator[Discarded]:
    """Without the record of its operation, nothing points to an archive anymore."""
    state = facts.state
    ended = {end.operation for end in all_args(facts.steps, EndOperation)}
    is_kept_serving = state.leader_id is not None and not facts.plan.is_mid_rebuild
    for record in state.unfinished:
        if is_kept_serving and record.id in ended and record.replaces_data:
            yield from _of_operation(facts, record)


def _of_operation(facts: Facts, record: OperationRecord) -> Iterator[Discarded]:
    reader = facts.reader(CopyReader)
    nodes = reader.read((node.name for node in facts.state.nodes), record.id)
    archives = [reader.directory(node, record.id) for node in nodes]
    comparisons = {archive: reader.compare_with_cluster(archive) for archive in archives if has_data(archive)}
    is_intended = facts.state.cluster_id == record.new_cluster_id or is_restored(reader)

    # One compared archive shows whether the cluster has the old data. Lost hosts then block nothing.
    unknown = [comparison.copy for comparison in comparisons.values() if isinstance(comparison.copy, Unknown)]
    unread = [why for why in unknown if not isinstance(why, Damaged)]
    must_be_known = len(unknown) == len(comparisons) and len(unread) >= quorum_of(record.voters)

    for archive, comparison in comparisons.items():
        discarded = Discarded(archive.node, comparison.copy, "in an archive that the cluster lacks")
        if isinstance(comparison.copy, OwnWrites):
            discarded = discarded._replace(other_loss=describe_going_back(comparison.kept, "the archive"))
        if is_intended:
            yield discarded
            continue

        way_out = _fetch_from(facts, archive)
        if isinstance(archive.copy, DataCopy) and has_begun_empty(reader, archive.copy.data):
            way_out = (
                f"to keep them, run {Command('take-over')} without {Option('dismiss', command='take-over')}"
            )
        yield discarded._replace(way_out=way_out, must_be_known=must_be_known)


def has_data(copy: Directory) -> bool:
    return isinstance(copy.copy, Unknown) or not copy.copy.is_blank


def is_restored(reader: CopyReader) -> bool:
    """Return whether the serving cluster is known to have begun with a snapshot."""
    leader = _leader_data(reader)
    return leader is not None and leader.start.is_restored


def has_begun_empty(reader: CopyReader, earlier: StoredData) -> bool:
    """Return whether the serving cluster is known to have been bootstrapped without a copy's data."""
    leader = _leader_data(reader)
    return leader is not None and began_empty(leader, earlier)


def _leader_data(reader: CopyReader) -> StoredData | None:
    leader = reader.state.leader_row
    if leader is None or leader.node is None:
        return None
    copy = reader.read([leader.node.name])[leader.node.name]
    return copy.data if isinstance(copy, DataCopy) else None


# -- the archives come back ------------------------------------------------------------------


def _of_new_cluster(facts: Facts) -> Iterator[Discarded]:
    moves = [move for move in all_args(facts.steps, ArchiveData) if move.makes_way_for or facts.plan.undoes]
    copies = facts.reader(CopyReader).read(move.node for move in moves)
    for move in moves:
        copy = copies[move.node]
        writes = copy if isinstance(copy, Unknown) else _against_archive(facts, move, copy)
        way_out = _way_to_keep(facts, copy)
        must_be_known = not isinstance(copy, Damaged)
        yield Discarded(move.node, writes, "that the old data lacks", way_out, must_be_known)


def _way_to_keep(facts: Facts, copy: DataCopy | Unknown) -> str:
    """Return the advice for writes that came after the interruption of a rebuild."""
    no_way = "they cannot be merged with the archived data, and would be archived in turn"
    if facts.interrupted is None:
        return f"{no_way} by {Command('take-over', flags=('--accept-data-loss',), options=())}"

    forward = facts.interrupted.forward
    is_foreign = False
    if isinstance(copy, DataCopy) and not all_args(forward.executed, CopyData):
        is_new = copy.data.cluster_id == forward.entry.plan.new_cluster_id
        is_foreign = not is_new and not ReviewedData.of(forward).has_log_of(copy)
        if is_foreign and forward.is_mid_rebuild and not copy.data.start.is_restored:
            # Keeping that cluster would give up all earlier data.
            return f"etcd has started without data, so {no_way}"

    if is_foreign or not _can_turn_around(facts, facts.interrupted, copy):
        return f"to keep them, use {Command('forget')}, then {Command('start-all')} if members are stopped"
    return f"to keep them, use {Command('resume' if facts.plan.undoes else 'undo')}"


def _can_turn_around(facts: Facts, interrupted: InterruptedPlan, copy: DataCopy | Unknown) -> bool:
    """Return whether the opposite of `resume` or `undo` would keep a copy, and not refuse in turn."""
    if facts.plan.mode is Mode.RESUMED_UNDO:
        return False
    if not facts.plan.undoes:
        return can_undo(interrupted, facts.state)

    forward = interrupted.forward
    is_new = isinstance(copy, DataCopy) and copy.data.cluster_id == forward.entry.plan.new_cluster_id
    is_made_by_plan = is_new or bool(all_args(forward.executed, CopyData))
    return is_made_by_plan and not serves_again(forward, facts.state)


def _against_archive(facts: Facts, move: ArchiveData, copy: DataCopy) -> Side | None:
    if copy.is_blank:
        return Proof.NO_WRITES

    # A recovery restores the survivor's database too, and may keep the cluster ID.
    executed = facts.interrupted.forward.executed if facts.interrupted else ()
    is_survivor = any(survivor.node == move.node for survivor in all_args(executed, CopyData))
    is_restored_by_plan = is_survivor or copy.data.cluster_id == facts.plan.new_cluster_id
    since_restore = writes_since_restore(copy)
    if isinstance(since_restore, Proof) or (is_restored_by_plan and isinstance(since_restore, OwnWrites)):
        return since_restore

    # Earlier releases named the archive only in the step that moves it back.
    moves_back = [back for back in all_args(facts.plan.steps, UnarchiveData) if back.node == move.node]
    archive_id = move.makes_way_for
    if not archive_id and moves_back:
        archive_id = moves_back[0].archive_id
    if not archive_id:
        return OwnWrites()

    reader = facts.reader(CopyReader)
    archive = reader.directory(move.node, archive_id)
    is_back = isinstance(archive.copy, DataCopy) and archive.copy.data.empty
    if move.makes_way_for and is_back and copy.data.cluster_id != move.new_cluster_id:
        # The step leaves the old data in place.
        return None
    return reader.own_writes(reader.directory(move.node), archive)


# -- a snapshot or one survivor remains ------------------------------------------------------


def _of_old_cluster(facts: Facts) -> Iterator[Discarded]:
    plan = facts.plan
    nodes = [archive.node for archive in old_data_steps(facts.steps)]
    if plan.undoes or not nodes:
        return

    reviewed = _reviewed(facts)
    source = source_node(facts.steps)
    if reviewed is None and not source:
        # The planner has named the loss: all writes since the snapshot.
        return

    former = [archive.node for archive in all_args(facts.steps, ArchiveFormerNode) if source]
    reader = facts.reader(CopyReader)
    copies = reader.read((*nodes, *former))
    survivor = copies.get(source)

    for node, copy in copies.items():
        if node == source:
            continue

        is_newer = survivor is not None and _is_passed_over(facts, node, source)
        if is_newer and isinstance(copy, Unknown):
            yield _passed_over(node, source, _unread(node, copy))
        if survivor is not None and isinstance(copy, DataCopy):
            if copy.data.empty and node in nodes and not plan.mode.continues:
                yield from _of_earlier_archive(facts, node, source, survivor)
            writes = reader.own_writes(reader.directory(node), reader.directory(source))
            if isinstance(writes, Proof):
                continue
            discarded = _against_source(facts, node, copy, source, writes)
            yield _passed_over(node, source, writes) if is_newer and not discarded.way_out else discarded

        if reviewed is not None and node in nodes:
            yield _since_review(facts, reviewed, node, copy)


def _is_passed_over(facts: Facts, node: str, source: str) -> bool:
    """Return whether a node has a later raft log than the source, so that it is the one to recover from."""
    if facts.interrupted or _has_only_copy(facts.state, source):
        return False

    copies = facts.reader(CopyReader).read([node, source])
    other = _position_of(facts.state, node, copies[node])
    kept = _position_of(facts.state, source, copies[source])
    if isinstance(other, Unknown) or isinstance(kept, Unknown) or other.cluster_id != kept.cluster_id:
        return False
    return other.progress > kept.progress and not is_given_up(copies[node], kept.cluster_id)


def _passed_over(node: str, source: str, writes: Side) -> Discarded:
    way_out = f"to keep them, recover from {node}"
    return Discarded(node, writes, f"that {source} lacks", way_out, must_be_known=True)


def _against_source(facts: Facts, node: str, copy: DataCopy, source: str, writes: Side) -> Discarded:
    """An election would drop the end of an older raft log too, but not the writes of another cluster."""
    discarded = Discarded(node, writes, f"that {source} lacks")
    survivor = facts.reader(CopyReader).read([source])[source]
    if isinstance(survivor, Unknown) or has_same_log(copy.data, survivor.data):
        return discarded

    if _has_only_copy(facts.state, source) or facts.interrupted:
        return discarded
    if is_given_up(copy, survivor.data.cluster_id):
        return discarded

    start = Command.action("start", node)
    way_out = f"{node} has gone on without {source}; to keep its cluster, run {start}"
    return discarded._replace(way_out=way_out)


def _unread(node: str, why: Unknown) -> Unknown:
    return Unknown(f"the data of {node} could not be read: {why.reason}")


def _since_snapshot(facts: Facts) -> Iterator[Note]:
    """Name the loss of a resumed restore, whose old data may be in its archives by now."""
    counts = all_args(facts.steps, CountKeys)
    archives = old_data_steps((*facts.executed, *facts.steps))
    if not (counts and archives and facts.plan.has(Trait.FOUNDS)):
        return

    reader = facts.reader(CopyReader)
    in_place = reader.read(archive.node for archive in old_data_steps(facts.steps))
    moved_nodes = [archive.node for archive in old_data_steps(facts.executed)]
    moved = reader.read(moved_nodes, archives[-1].archive_id)
    copies = (*in_place.values(), *moved.values())
    old = [copy.data for copy in copies if isinstance(copy, DataCopy) and not copy.data.empty]

    saved = counts[0].revisions[-1]
    text = f"writes after revision {saved} will be lost: {_describe_amount(old, saved)}"
    yield effect(text, topic=Topic.LOSS)


def _describe_amount(old: Sequence[StoredData], saved_revision: int) -> str:
    """Describe the revisions that the old data has beyond a snapshot."""
    if not old:
        return "how many is unknown, because the old data could not be read"

    newest = max(old, key=lambda data: data.latest_revision)
    position = f"the old data is at revision {newest.latest_revision}"
    later = max(0, newest.latest_revision - saved_revision)
    # Each revision has its own raft entry, unless a bump has skipped it.
    if later > newest.raft_index:
        return f"{position}, after a bump, so how many is unknown"
    return f"{position}, {plural(later, 'revision')} later"


def source_node(steps: Iterable[Step]) -> str:
    """Return the node whose data a recovery keeps; empty for a restore."""
    sources = (
        step.node for step in steps if isinstance(step.args, (CopyData, SaveStoppedNode, ConfirmSalvage))
    )
    return next(sources, "")


def _reviewed(facts: Facts) -> ReviewedData | None:
    """Return the limit of the operator's consent. None if it covers all writes until the members stop."""
    if facts.interrupted is not None:
        return ReviewedData.of(facts.interrupted)
    seen = facts.plan.data_seen
    if seen is None or seen.has_quorum or facts.moment is Moment.REVIEW:
        return None
    return ReviewedData(seen, facts.plan.clusters)


def _since_review(facts: Facts, reviewed: ReviewedData, node: str, copy: DataCopy | Unknown) -> Discarded:
    row = facts.state.row_of_node(node)
    status = row.reading.answer if row else None
    writes: Side | None
    if isinstance(copy, DataCopy):
        writes = reviewed.later_writes(copy)
    elif status is not None:
        writes = reviewed.later_revisions(status)
    else:
        writes = copy

    way_out = _way_to_keep(facts, copy) if facts.interrupted else "review the plan again"
    must_be_known = is_newly_unread(reviewed, facts.state, node, copy)
    return Discarded(node, writes, "from after the first review", way_out, must_be_known)


def is_newly_unread(reviewed: ReviewedData, state: ClusterState, name: str, copy: DataCopy | Unknown) -> bool:
    """Return whether a copy cannot be read, although it may be intact and the review could judge it."""
    node = state.node(name)
    was_unread = node is not None and node.host in reviewed.seen.unread
    return isinstance(copy, Unknown) and not isinstance(copy, Damaged) and not was_unread


def _of_earlier_archive(
    facts: Facts, node: str, source: str, survivor: DataCopy | Unknown
) -> Iterator[Discarded]:
    """A node can be empty because an earlier plan has archived the newest data."""
    reader = facts.reader(CopyReader)
    data = reader.empty_volumes.get(node)
    if data is None:
        data = stored_data(facts.provider, node)
    if isinstance(data, Unknown):
        yield Discarded(node, data, f"in an archive that {source} lacks")
        return
    if not data.archived:
        return

    context = f"in the archive {data.archived} that {source} lacks"
    archive = data.archive
    if archive is None:
        yield Discarded(node, Unknown("the archive could not be read"), context)
        return

    kept = _position_of(facts.state, source, survivor)
    if isinstance(kept, Unknown):
        yield Discarded(node, kept, context)
        return
    if archive.cluster_id != kept.cluster_id:
        # The archives of a replaced cluster were given up by the plan that made them.
        return

    archived = reader.archive(Leftover(ARCHIVE, node, data.archived, data_dir=archive.path))
    writes = reader.own_writes(archived, reader.directory(source))
    is_ahead = archive.raft_index > kept.raft_index and archive.latest_revision > kept.latest_revision
    if not is_ahead:
        yield Discarded(node, writes, context)
        return

    way_out = f"resume or undo the plan that archived it, or move {archive.path}/member to {data.path}/"
    way_out += " (and the files in member/wal to its wal-dir, if that is set)"
    yield Discarded(node, writes, context, way_out, must_be_known=True)


def _position_of(state: ClusterState, node: str, copy: DataCopy | Unknown) -> StoredData | Unknown:
    """Return a node's cluster ID, raft index and revision from its files, or else from its status."""
    if isinstance(copy, DataCopy):
        return copy.data

    row = state.row_of_node(node)
    status = row.reading.answer if row else None
    if status is None:
        return _unread(node, copy)
    return StoredData(
        "",
        status.cluster_id,
        raft_term=status.raft_term,
        raft_index=status.raft_index,
        revision=status.revision,
    )
