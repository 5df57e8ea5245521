"""Finds copies of the data with writes that the serving cluster lacks."""

from collections.abc import Iterator, Sequence

from etcdtui.model.cluster import ClusterState
from etcdtui.model.copies import CopyOutcome
from etcdtui.model.findings.base import not_checked
from etcdtui.model.findings.data_loss import newer_data
from etcdtui.model.health import Finding
from etcdtui.model.text import about
from etcdtui.model.unknown import Unknown, split
from etcdtui.ops.shared.copies.given_up import is_given_up
from etcdtui.ops.shared.copies.reading import CopyReader
from etcdtui.ops.shared.copies.retirement import has_begun_empty, is_restored
from etcdtui.runtime.open_cluster import OpenCluster


def find_newer_data(session: OpenCluster, state: ClusterState) -> Iterator[Finding]:
    """Compare former members and the archives of unfinished operations. A diagnosis creates no helper pod."""
    provider = session.whole_provider
    if state.leader_id is None or not state.members_known or provider.data is None:
        return
    if provider.inspector.needs_helper_pod:
        return
    reader = CopyReader(provider, state)

    former = [
        row.node.name
        for row in state.rows
        if row.node and row.node.run_state.has_ended and row.member is None
    ]
    yield from _compare(reader, former)

    for record in state.unfinished:
        if record.replaces_data and state.cluster_id != record.new_cluster_id and not is_restored(reader):
            yield from _compare(reader, [node.name for node in state.nodes], record.id)


def _compare(reader: CopyReader, nodes: Sequence[str], archive_id: str = "") -> Iterator[Finding]:
    copies, unknown = split(reader.read(nodes, archive_id))
    newer = {}
    for name, copy in sorted(copies.items(), key=lambda item: item[1].data.progress, reverse=True):
        if is_given_up(copy, reader.state.cluster_id):
            continue
        comparison = reader.compare_with_cluster(reader.directory(name, archive_id))
        if isinstance(comparison.copy, Unknown):
            unknown[name] = comparison.copy
        elif comparison.outcome is not CopyOutcome.NOTHING_LOST:
            newer[name] = comparison

    if newer:
        newest = copies[next(iter(newer))].data
        is_emptied = bool(archive_id) and has_begun_empty(reader, newest)
        yield from newer_data(
            newer,
            newest.path,
            is_archived=bool(archive_id),
            is_emptied=is_emptied,
            is_remote=reader.provider.observer.is_remote,
        )
    for name, why in unknown.items():
        yield not_checked("newer data", about(name, why.reason))
