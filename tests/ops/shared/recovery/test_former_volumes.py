"""The end of a rebuild that cannot archive a former pod's volume. The cluster and the volume are scripted."""

from dataclasses import replace
from unittest.mock import Mock

import pytest

from etcdtui.errors import NodeError
from etcdtui.model.notes import StepResult
from etcdtui.ops.arguments.recovery import ArchiveFormerNode
from etcdtui.ops.engine.plan import Outcome, Step
from etcdtui.ops.shared.recovery import pods
from tests.ops.engine.timing import planned
from tests.ops.reviews import run
from tests.ops.scripted import clock, cluster

__all__ = ["clock", "cluster"]


@pytest.mark.parametrize(
    ("outcome", "is_incomplete"), [(StepResult("archived"), False), (NodeError("it cannot be mounted"), True)]
)
def test_volume_that_keeps_the_old_cluster_needs_attention(cluster, monkeypatch, outcome, is_incomplete):
    parts = Mock()
    parts.volumes.plan_archive_former().run.side_effect = [outcome]
    monkeypatch.setattr(pods, "orchestrated", lambda _provider: parts)

    step = Step.of(ArchiveFormerNode("n4", "p1"), "archive n4", "")
    result = run(replace(planned(cluster), steps=(step,)), cluster)
    assert (result.outcome, result.needs_attention) == (Outcome.DONE, is_incomplete)
