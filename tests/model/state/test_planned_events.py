"""A state that a running plan has caused is no warning in the timeline."""

from dataclasses import replace

import pytest

from etcdtui.model.cluster import ClusterState
from etcdtui.model.state.events import ReplacementDetector, Severity, initial_event
from tests.ops.worlds import simple

EXPECTED = [(True, Severity.OK), (False, Severity.WARNING)]


def with_cluster_id(state: ClusterState, cluster_id: int) -> ClusterState:
    readings = (
        replace(row.reading, status=replace(row.reading.status, cluster_id=cluster_id)) for row in state.rows
    )
    return replace(
        state, rows=tuple(replace(row, reading=new) for row, new in zip(state.rows, readings, strict=True))
    )


@pytest.mark.parametrize(("as_planned", "severity"), EXPECTED)
def test_new_cluster_id(as_planned: bool, severity: Severity) -> None:
    detector = ReplacementDetector()
    detector.check(with_cluster_id(simple(3), 1))

    event = detector.check(replace(with_cluster_id(simple(3), 2), as_planned=as_planned))
    assert event.severity is severity


@pytest.mark.parametrize(("as_planned", "severity"), EXPECTED)
def test_member_that_is_missing_at_the_start(as_planned: bool, severity: Severity) -> None:
    assert initial_event(replace(simple(3, down=(3,)), as_planned=as_planned)).severity is severity
