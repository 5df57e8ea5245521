"""The early check of the change lock. The session is a mock, which proves nothing about etcd."""

from unittest import mock

import pytest

from etcdtui.ops.engine import lock
from etcdtui.ops.engine.answers import Pass, Refusal
from etcdtui.runtime.plans.planning import Planning
from etcdtui.tasks import Tasks
from tests.ops.engine.timing import LOCK, planned
from tests.ops.scripted import clock, cluster

__all__ = ["clock", "cluster"]

FREE, TAKEN, LATER = Pass("free"), Refusal("taken"), Pass("read later")
UNWRITABLE = Pass("no quorum", warning=True)


@pytest.mark.parametrize(("early", "shown"), [(FREE, FREE), (TAKEN, LATER), (UNWRITABLE, LATER)])
def test_early_check_counts_only_if_it_has_found_no_obstacle(cluster, early, shown):
    plan = planned(cluster)

    with Tasks("test") as tasks, mock.patch.object(lock, "check_lock", side_effect=[early, LATER]):
        service = Planning(mock.Mock(tasks=tasks), LOCK, mock.Mock())
        service._check_lock_early(plan.id)

        assert service._check_lock(plan, LOCK) == shown
