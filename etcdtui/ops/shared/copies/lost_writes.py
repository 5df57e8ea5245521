"""The final count of the writes that a restore has given up. Clients go on writing after its review."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from etcdtui.model.copies import OWN_ACCESS, OwnWrites, Side
from etcdtui.model.text import name_list, plural
from etcdtui.model.unknown import Unknown
from etcdtui.ops.arguments.backups import SnapshotOfCluster
from etcdtui.ops.arguments.maintenance import CountKeys
from etcdtui.ops.arguments.purposes import Purpose
from etcdtui.ops.arguments.recovery import ArchiveData
from etcdtui.ops.engine.plan import Outcome, Result, Step, all_args
from etcdtui.providers.offline.recent_writes import DataCopy


class GivenUp(NamedTuple):
    """The archived data of one node."""

    writes: Side
    """The writes that the snapshot lacks."""
    revision: int = 0
    """Including the writes that are only in its WAL; 0 if it could not be read."""
    raft_index: int = 0

    @classmethod
    def of(cls, writes: Side, copy: DataCopy | Unknown) -> GivenUp:
        if isinstance(copy, Unknown):
            return cls(writes)
        return cls(writes, copy.data.latest_revision, copy.data.raft_index)

    @property
    def is_counted(self) -> bool:
        if isinstance(self.writes, OwnWrites):
            return self.writes.count is not None or self.writes == OWN_ACCESS
        return not isinstance(self.writes, Unknown)


_NOT_COMPARED = GivenUp(Unknown("the archived data was not compared"))


def final_loss(result: Result, earlier: Sequence[Step], given_up: Mapping[str, GivenUp]) -> tuple[str, ...]:
    """Return the line for the summary of a finished restore; none for another plan.

    Args:
        earlier: the steps that an interrupted run of the plan has executed.
    """
    if result.outcome is not Outcome.DONE or not result.plan.pursues(Purpose.FROM_SNAPSHOT):
        return ()

    # A node without data has no archive.
    ran = zip(result.plan.steps, result.step_results, strict=True)
    archiving = (*earlier, *(step for step, step_result in ran if step_result.archive))
    expected = {step.node: _NOT_COMPARED for step in archiving if isinstance(step.args, ArchiveData)}
    saved = _saved_revision((*earlier, *result.plan.steps))
    return (f"lost writes: {describe_loss({**expected, **given_up}, saved)}",)


def _saved_revision(steps: Sequence[Step]) -> int | None:
    """Return the snapshot's revision, unless it may count the writes of another cluster."""
    counts = all_args(steps, CountKeys)
    is_foreign = any(isinstance(check, SnapshotOfCluster) for step in steps for check in step.guards)
    return counts[0].revisions[-1] if counts and not is_foreign else None


def describe_loss(archives: Mapping[str, GivenUp], saved_revision: int | None) -> str:
    """The members have stopped one after the other, so the archive with the last revision counts."""
    if not archives:
        return "not counted, because the nodes had no data to compare"

    losing = {node: old for node, old in archives.items() if isinstance(old.writes, OwnWrites)}
    unknown = {node: old.writes for node, old in archives.items() if isinstance(old.writes, Unknown)}
    if not losing and not unknown:
        return "none; the snapshot has all writes of the old data"
    if not losing:
        return f"not counted for {name_list(unknown)}: {next(iter(unknown.values())).reason}"

    node = max(losing, key=lambda name: (losing[name].revision, losing[name].is_counted))
    newest = losing[node]
    text = f"{_amount(newest, saved_revision)}; the archive of {node} has them"
    gaps = [name for name in unknown if not 0 < archives[name].revision <= newest.revision]
    return f"{text}, and {name_list(gaps)} may have more" if gaps else text


def _amount(old: GivenUp, saved_revision: int | None) -> str:
    """After a compaction or a crash, only the revisions are left. They also count etcdtui's lock."""
    if old.is_counted:
        return f"{old.writes} until the members stopped"

    later = 0 if saved_revision is None else old.revision - saved_revision
    # Each revision has its own raft entry, unless a bump has skipped it.
    if not 0 < later <= old.raft_index:
        return "some, which could not be counted"
    return f"about {plural(later, 'revision')} until the members stopped at revision {old.revision}"
