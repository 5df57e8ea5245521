"""Finds copies of the data with writes that the serving cluster lacks."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from etcdtui.model.cluster import ClusterState
from etcdtui.model.findings.base import not_checked
from etcdtui.model.findings.data_loss import newer_data
from etcdtui.model.health import Finding
from etcdtui.model.unknown import Unknown, split
from etcdtui.ops.copies.comparison import missing_from_cluster
from etcdtui.ops.copies.reading import CopyReader
from etcdtui.ops.copies.retirement import is_restored, is_superseded
from etcdtui.providers.offline.recent_writes import DataCopy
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
    yield from _compare(reader, reader.read(former), is_archived=False)

    for record in state.unfinished:
        if record.replaces_data and state.cluster_id != record.founds and not is_restored(reader):
            archives = reader.read((node.name for node in state.nodes), record.id)
            yield from _compare(reader, archives, is_archived=True)


def _compare(
    reader: CopyReader, read: Mapping[str, DataCopy | Unknown], *, is_archived: bool
) -> Iterator[Finding]:
    copies, unknown = split(read)
    writes = {}
    for name, copy in sorted(copies.items(), key=lambda item: item[1].data.progress, reverse=True):
        if is_superseded(copy, reader.state):
            continue
        count = missing_from_cluster(copy, reader)
        if isinstance(count, Unknown):
            unknown[name] = count
        elif count:
            writes[name] = count

    if writes:
        yield newer_data(writes, is_archived=is_archived)
    for name, why in unknown.items():
        yield not_checked("newer data", f"{name}: {why.reason}")
