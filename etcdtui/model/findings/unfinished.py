"""Reports an unfinished operation, whose traces look like faults."""

from collections.abc import Iterator

from etcdtui.model.cluster import ClusterState, EndpointRow
from etcdtui.model.findings.base import critical, observing, problem, run, warning
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import Finding, Remedy
from etcdtui.model.next_step import to_end_operation
from etcdtui.model.state.events import Severity
from etcdtui.model.state.repair import half_changed, has_url
from etcdtui.model.state.unfinished import OperationRecord
from etcdtui.model.text import sanitize
from etcdtui.model.verdict import judge
from etcdtui.suggestions import Command

CHECK = Code.OPERATION_UNFINISHED.check
TRACES = frozenset({
    "lost data", "removed member", "cluster ID", "startup", "members", "quorum", "replicas", "nodes",
    "leader agreement", "learners", "number of voters", "errors", "drift", "unknown cause",
})  # fmt: skip


@observing
def unfinished(state: ClusterState) -> Iterator[Finding]:
    """Report the latest operation. It has built on the earlier ones, so it must end first."""
    for outdated in state.outdated_records:
        yield _advice(outdated)

    if not state.unfinished:
        return
    record = state.unfinished[-1]
    report = critical if _explains_outage(state) else warning
    note = "The membership may be half changed." if record.joining or record.leaving else ""
    if record.changes_version:
        note = "Not all members run the new version yet."
    if record.replaces_data:
        places = sanitize(", ".join(record.archives), 900)
        note = f"It deletes nothing: the old data is still in place, or archived in {places}."
    if record.is_own:
        yield report(
            Code.OPERATION_UNFINISHED, record.sentence(), note=note, manual=to_end_operation(record).manual
        )
        return
    note += " Its operator can resume or undo it. While it is still running, its lock refuses other changes."
    repairs = (remedy for row in _half_changed(state, record) for remedy in _repairs(row, record))
    yield report(
        Code.OPERATION_UNFINISHED,
        record.sentence(),
        *repairs,
        Remedy("take-over", override=True),
        note=note.strip(),
    )


def _advice(record: OperationRecord) -> Finding:
    note = "It blocks nothing."
    if record.is_repaired:
        note = "The cluster has served since, so this blocks nothing."

    if record.is_own:
        steps = [
            run("review what is left with", Command("resume", (record.plan,))),
            run("or dismiss it with", Command("forget", (record.plan,))),
        ]
    else:
        steps = [run("unless it is still running, remove its record with", Command.action("take-over"))]
    return problem(Severity.ADVICE, Code.OPERATION_OUTDATED, record.sentence(), note=note, manual=steps)


def reaches(state: ClusterState, _cause: Finding, finding: Finding) -> bool:
    """Return whether a problem is about the members that the operation has left half changed."""
    if not state.unfinished or finding.follows not in ("", CHECK, *TRACES):
        return False
    rows = _half_changed(state, state.unfinished[-1]) if judge(state).serves else ()
    subjects = {subject for row in rows for subject in (row.key, row.name)}
    is_size = bool(rows) and finding.code in (Code.EVEN_VOTERS, Code.NO_FAILURE_TOLERANCE)
    return _explains_outage(state) or is_size or not subjects.isdisjoint((finding.row, *finding.members))


def _explains_outage(state: ClusterState) -> bool:
    return state.unfinished[-1].replaces_data and judge(state).service.is_outage


def _half_changed(state: ClusterState, record: OperationRecord) -> list[EndpointRow]:
    return [] if record.replaces_data else half_changed(state, record)


def _repairs(row: EndpointRow, record: OperationRecord) -> Iterator[Remedy]:
    if has_url(row, record.joining):
        if row.member is not None and row.reading.answered:
            yield Remedy("promote", row.key)
            return
        # A start is not enough: the node may still have the settings of its former member.
        yield Remedy("replace-member", row.key)
    yield Remedy("remove-member", row.key)
