"""Compares archives at the end of the plan that made them, because compactions destroy the evidence."""

import contextlib
import os
import posixpath
from collections.abc import Iterator, Sequence
from concurrent.futures import Future
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import IO

from etcdtui.debug_log import suppress
from etcdtui.errors import EtcdtuiError, ProviderError
from etcdtui.model.cluster import ClusterState
from etcdtui.model.copies import Proof, Side
from etcdtui.model.leftovers import Leftover, by_node, everything, merge_surveys
from etcdtui.model.notes import Note, NoteKind, StepResult, Topic
from etcdtui.model.unknown import Unknown, attempt, split
from etcdtui.ops.arguments.base import Trait
from etcdtui.ops.arguments.members import ArchiveOldData, DecommissionNode, RemoveMember
from etcdtui.ops.arguments.recovery import (
    ArchiveData,
    ArchiveFormerNode,
    CheckSnapshot,
    ConfirmSalvage,
    CopyData,
    RestoreNode,
)
from etcdtui.ops.engine.answers import WRITES_KEPT
from etcdtui.ops.engine.plan import Plan, Step, all_args
from etcdtui.ops.shared.copies.comparison import Effort, writes_since_restore
from etcdtui.ops.shared.copies.given_up import (
    PastRecovery,
    compare_former_member,
    is_given_up,
    record_accepted,
    record_recovery,
)
from etcdtui.ops.shared.copies.logs import have_other_starts
from etcdtui.ops.shared.copies.lost_writes import GivenUp
from etcdtui.ops.shared.copies.mark import ClusterMark
from etcdtui.ops.shared.copies.notes import ArchiveNote, Operation, read_note
from etcdtui.ops.shared.copies.reading import CopyReader, Damaged
from etcdtui.ops.shared.copies.retirement import source_node
from etcdtui.ops.shared.copies.reviewed import old_data_steps
from etcdtui.ops.shared.copies.stores import Directory, Serving, Snapshot
from etcdtui.providers.base import UNATTENDED, Provider
from etcdtui.providers.capabilities import has_pods
from etcdtui.providers.leftovers.directory_search import or_unread
from etcdtui.providers.offline.raft_log import Effect
from etcdtui.providers.offline.recent_writes import DataCopy
from etcdtui.providers.parts.leftovers import Leftovers
from etcdtui.providers.progress import progress_of
from etcdtui.tasks import Tasks, parallel

_ARCHIVING = (ArchiveData, ArchiveFormerNode, ArchiveOldData, DecommissionNode)


def record_consent(plan: Plan, reader: CopyReader) -> None:
    """Record the loss that the operator has accepted for the former members that a plan archives."""
    nodes = [step.node for step in plan.steps if isinstance(step.args, (ArchiveOldData, DecommissionNode))]
    if nodes and _was_refused(plan) and reader.state.cluster_id is not None:
        copies, _ = split(reader.read(nodes))
        record_accepted(copies.values(), reader.state.cluster_id)


def _warns_of_loss(note: Note) -> bool:
    return note.kind is NoteKind.WARNING and note.topic in (Topic.LOSS, Topic.EARLIER_LOSS)


def _was_refused(plan: Plan) -> bool:
    return any(refusal.check == WRITES_KEPT for refusal in plan.refusals)


@contextlib.contextmanager
def _without_prompts() -> Iterator[None]:
    """The plan has done its work, and the operator may have left."""
    token = UNATTENDED.set(True)
    try:
        yield
    finally:
        UNATTENDED.reset(token)


class ArchiveJudge(contextlib.AbstractContextManager["ArchiveJudge"]):
    """Stores a note with each archive of one plan. It runs after the outage, and never fails the plan.

    Args:
        earlier: the steps that an interrupted run of the plan has executed.
    """

    def __init__(self, plan: Plan, earlier: Sequence[Step], provider: Provider) -> None:
        self._plan = plan
        self._earlier = earlier
        self._provider = provider
        self._snapshot: IO[bytes] | None = None
        self.given_up: dict[str, GivenUp] = {}
        """By node, the old data of a rebuild."""
        # The plan's last step deletes a snapshot that was downloaded or decrypted.
        self._open_snapshot()

    def __exit__(self, *_error: object) -> None:
        if self._snapshot is not None:
            self._snapshot.close()

    @property
    def _steps(self) -> tuple[Step, ...]:
        return (*self._earlier, *self._plan.steps)

    def __call__(self, plan: Plan, results: Sequence[StepResult], state: ClusterState) -> None:
        self._plan = plan
        with suppress(EtcdtuiError):
            self._note_volumes(state)

        part = self._provider.leftovers
        if part is None or plan.removes_cluster or not any(map(self._archives, self._steps)):
            return

        self._open_snapshot()
        reader = CopyReader(self._provider, state)
        purpose = progress_of("done; now comparing the archived data")
        with (
            _without_prompts(),
            purpose,
            suppress(EtcdtuiError),
            reader.serving() as cluster,
            Tasks("") as tasks,
        ):
            if isinstance(cluster, Unknown):
                return
            # The leader's files take as many round trips as an archive.
            mark = tasks.submit("leader", partial(self._mark, cluster))

            made = {result.archive for result in results}
            case = _Case(plan, self._steps, made, reader, cluster, self._restored(reader))
            archives = case.select(part, is_continued=bool(self._earlier))
            notes = case.notes_for(archives, mark)
            self.given_up = case.given_up

            def store(on_one_node: Sequence[Leftover]) -> None:
                for archive in on_one_node:
                    note = notes[archive]
                    if isinstance(note, ArchiveNote):
                        attempt(partial(part.write_note, archive.node, archive.data_dir, note.encode()))
                    elif case.is_outdated(archive):
                        # An outdated proof is erased even without a new answer.
                        attempt(partial(part.write_note, archive.node, archive.data_dir, ""))

            parallel("archives", store, by_node(archives).values())

    def _note_volumes(self, state: ClusterState) -> None:
        """Note on the PVCs of the members that the plan has removed that the leader has all their writes."""
        parts = self._provider.orchestration
        removed = {args.node for args in all_args(self._steps, RemoveMember) if args.had_started is True}
        leader = state.leader_row.reading.answer if state.leader_row else None
        may_lose = any(map(_warns_of_loss, self._plan.notes))
        if parts is None or not removed or leader is None or state.data_loss or may_lose:
            return

        note = ArchiveNote.of("", ClusterMark.at(leader), Proof.RAFT).encode()
        for pod in parts.volumes.former_nodes():
            if pod in removed:
                parts.volumes.save_note(pod, note)

    def _archives(self, step: Step) -> bool:
        """A decommissioned pod leaves its data where it is."""
        if isinstance(step.args, DecommissionNode):
            return not has_pods(self._provider)
        return isinstance(step.args, _ARCHIVING)

    def _mark(self, cluster: Serving) -> ClusterMark:
        """Return the cluster's position, and record it if the plan was a recovery."""
        mark = ClusterMark.of(cluster)
        copies = all_args(self._steps, CopyData)
        if self._plan.undoes or not copies:
            return mark

        members = cluster.copy.data.removed if isinstance(cluster.copy, DataCopy) else ()
        logs = self._plan.data_seen.logs if self._plan.data_seen else ()
        record_recovery(PastRecovery(copies[-1].node, copies[-1].archive_id, mark, members, logs))
        return mark

    def _open_snapshot(self) -> None:
        if self._snapshot is not None or self._plan.undoes:
            return

        checks = all_args(self._steps, CheckSnapshot)
        if checks:
            with suppress(OSError):
                self._snapshot = Path(checks[-1].path).open("rb")  # noqa: SIM115

    def _restored(self, reader: CopyReader) -> Snapshot | None:
        """Return the snapshot that the plan has restored, if the file still ends with its checksum."""
        if self._snapshot is None:
            return None

        checksum = bytes.fromhex(all_args(self._steps, CheckSnapshot)[-1].sha256)
        with suppress(OSError):
            self._snapshot.seek(-len(checksum), os.SEEK_END)
            if self._snapshot.read() == checksum:
                return Snapshot(self._snapshot, reader.own_keys)
        return None


@dataclass
class _Case:
    """Compares the archives of one plan with the data that the plan has kept."""

    plan: Plan
    steps: tuple[Step, ...]
    made: set[str]
    """The archives that the steps of this run have reported."""
    reader: CopyReader
    cluster: Serving
    snapshot: Snapshot | None
    harmless: Directory | None = None
    """An archive whose keys were all compared. Its raft log saves the other members' that download."""
    recovered: Directory | None = None
    given_up: dict[str, GivenUp] = field(default_factory=dict)

    @property
    def source(self) -> str:
        """The node whose whole log a recovery has kept. A salvage may have lost some of it."""
        is_recovery = not self.plan.undoes and not all_args(self.steps, ConfirmSalvage)
        return source_node(self.steps) if is_recovery else ""

    def select(self, part: Leftovers, *, is_continued: bool) -> list[Leftover]:
        """Return the archives that need an answer. The source of a recovery is first, as the reference."""
        nodes: list[str | None] = [step.node for step in self.steps if isinstance(step.args, _ARCHIVING)]
        if self._keeps_id:
            # Older archives can be on any node, also on a removed one.
            nodes = [None]

        is_wanted = everything if is_continued or self._keeps_id else self._may_be_made
        find = partial(part.find, only_archives=is_wanted)
        surveys = parallel("archives", lambda node: or_unread("", partial(find, node)), dict.fromkeys(nodes))
        archives = [leftover for leftover in merge_surveys(surveys).leftovers if leftover.stamp]

        # Only this run's results are known, so a resumed plan takes all archives without a note.
        new = [item for item in archives if not read_note(item) and (is_continued or self._was_made(item))]
        outdated = [item for item in archives if self.is_outdated(item)]
        return sorted(new, key=lambda archive: archive.node != self.source) + outdated

    def notes_for(
        self, archives: Sequence[Leftover], mark: Future[ClusterMark]
    ) -> dict[Leftover, ArchiveNote | Unknown]:
        """Compare the archives in order, because the first ones are the references of the others."""
        old_data = {archive.node: archive for archive in archives if self._is_old_data(archive)}
        notes = {}
        # A helper pod that cannot be deleted afterwards must not cost the notes.
        with suppress(ProviderError), self.reader.holding(list(old_data.values())):
            for archive in archives:
                notes[archive] = attempt(partial(self._note_for, archive, mark.result()))
        return notes

    def _note_for(self, archive: Leftover, mark: ClusterMark) -> ArchiveNote | Unknown:
        """Raises EtcdtuiError."""
        operation: Operation = ""
        is_old_data = self._is_old_data(archive) and not self.is_outdated(archive)
        keeps_v2 = any(isinstance(step.args, (CopyData, RestoreNode)) and step.args.v2 for step in self.steps)
        copy = self.reader.archive(archive, is_v2_kept=is_old_data and keeps_v2)

        if self.is_outdated(archive):
            writes = self.reader.own_writes(copy, self.recovered or self.cluster)
        elif is_old_data:
            operation = "recovery" if source_node(self.steps) else "restore"
            writes = self._of_old_cluster(copy)
            self.given_up[archive.node] = GivenUp.of(writes, copy.copy)
        else:
            writes = self._of_member(archive, copy)

        if isinstance(writes, Unknown):
            return writes
        return ArchiveNote.of(archive.stamp, mark, writes, operation).with_removal(copy, self.cluster)

    @property
    def _keeps_id(self) -> bool:
        """Whether the plan has rebuilt the cluster under its old ID, which older notes would still fit."""
        has_survivor = bool(all_args(self.steps, CopyData))
        return has_survivor and not self.plan.undoes and self.plan.new_cluster_id is None

    def is_outdated(self, archive: Leftover) -> bool:
        note = read_note(archive)
        return self._keeps_id and note is not None and note.proof is not None

    def _was_made(self, archive: Leftover) -> bool:
        stamps = [args.stamp for args in all_args(self.steps, ArchiveOldData) if args.node == archive.node]
        is_named = any(stamp and archive.path.endswith(stamp) for stamp in stamps)
        is_reported = archive.path in self.made or archive.data_dir in self.made
        return is_named or is_reported

    def _may_be_made(self, leftover: Leftover) -> bool:
        """Like `_was_made`, before the data directory in an archive is known."""
        return self._was_made(leftover) or leftover.path in map(posixpath.dirname, self.made)

    def _is_old_data(self, archive: Leftover) -> bool:
        is_rebuild = not self.plan.undoes and any(step.has(Trait.FOUNDS) for step in self.steps)
        archive_ids = {step.archive_id for step in old_data_steps(self.steps)}
        return is_rebuild and any(archive.path.endswith(archive_id) for archive_id in archive_ids)

    def _of_old_cluster(self, copy: Directory) -> Side:
        if isinstance(copy.copy, Unknown):
            return copy.copy
        if copy.node == self.source and _is_wholly_recovered(copy.copy, copy):
            self.recovered = copy
            return Proof.RECOVERED

        if self.harmless is not None:
            writes = self.reader.own_writes(copy, self.harmless, Effort.QUICK)
            if isinstance(writes, Proof):
                return writes

        kept = self.recovered or self.snapshot or self.cluster
        writes = self.reader.own_writes(copy, kept, Effort.THOROUGH)
        if writes is Proof.ALL_KEYS:
            self.harmless = copy
        return writes

    def _of_member(self, archive: Leftover, copy: Directory) -> Side:
        was_member = self._was_member(archive, copy.copy)
        effort = Effort.QUICK if was_member else Effort.NORMAL
        writes = compare_former_member(self.reader, copy, effort).copy
        if not isinstance(writes, Unknown):
            return writes

        if was_member:
            return Proof.RAFT
        if self.plan.undoes and isinstance(copy.copy, DataCopy):
            is_of_new_cluster = copy.copy.data.cluster_id == self.plan.new_cluster_id
            if is_of_new_cluster:
                return writes_since_restore(copy.copy)
        return writes

    def _was_member(self, archive: Leftover, copy: DataCopy | Unknown) -> bool:
        """Return whether raft's guarantee covers a copy: the plan has just removed its member."""
        # A member that has never started may have the data of an earlier cluster with the same IDs.
        removals = [args for args in all_args(self.steps, RemoveMember) if args.had_started is True]
        removed = {removal.member for removal in removals if removal.node == archive.node}
        state = self.reader.state
        if not removed or _was_refused(self.plan) or state.data_loss or is_given_up(copy, state.cluster_id):
            return False
        if isinstance(copy, Unknown):
            return isinstance(copy, Damaged) and self._was_made(archive)

        leader = self.cluster.copy
        if isinstance(leader, DataCopy) and have_other_starts(copy.data, leader.data):
            return False

        status = self.cluster.status()
        is_that_member = copy.data.cluster_id == status.cluster_id and copy.data.member_id in removed
        return is_that_member and copy.data.committed <= status.raft_index


def _is_wholly_recovered(copy: DataCopy, directory: Directory) -> bool:
    dropped = copy.data.raft_index - copy.data.recovered_index
    changes = (entry for entry in copy.log if entry.effect in (Effect.WRITE, Effect.ACCESS))
    is_dropped = any(entry.raft_index > copy.data.recovered_index for entry in changes)
    return dropped <= len(copy.log) and not is_dropped and not directory.has_v2_keys()
