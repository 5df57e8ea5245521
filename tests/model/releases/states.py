"""Cluster states with given versions."""

from dataclasses import replace

from etcdtui.model.cluster import ClusterState
from tests.ops.worlds import simple


def running(*texts: str, db_size: int = 20480, quota: int | None = None) -> ClusterState:
    """Return a cluster whose members run these versions. An empty version means that the member is down."""
    down = tuple(n for n, text in enumerate(texts, 1) if not text)
    state = simple(len(texts), down)
    rows = []
    for row, text in zip(state.rows, texts, strict=True):
        status = row.reading.status
        if status is not None:
            status = replace(status, version=text, db_size=db_size, db_size_quota=quota)
        rows.append(replace(row, reading=replace(row.reading, status=status)))
    return replace(state, rows=tuple(rows))
