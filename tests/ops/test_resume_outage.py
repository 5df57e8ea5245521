"""The last step of a plan is no success without a quorum. The provider is a fake, which proves nothing."""

import pytest

from etcdtui.model.notes import Topic
from etcdtui.ops.arguments.members import PromoteMember
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.shared.maintenance.compare import compare_step
from tests.ops.actions.members.planning import world
from tests.ops.random_worlds import GrowingProvider
from tests.ops.resuming import Interrupted


@pytest.mark.parametrize(
    ("state", "problems"),
    [
        (world(3), []),
        (world(3, 3), []),
        (world(3, leader=0), []),
        (world(3, 2, 3), ["too few voters respond for a quorum"]),
        (world(3, 1, 2, 3, leader=0), ["no member responds"]),
    ],
)
def test_rest_of_a_plan_that_starts_no_node_reports_an_outage(tmp_path, state, problems):
    steps = (Step.of(PromoteMember(3, (), None), "", ""), compare_step(joined=True))
    stored = Interrupted(tmp_path, Plan("p", "add-member", "", state.name, state.cluster_id, steps), done=1)
    notes = stored.resume(GrowingProvider(), state).notes
    assert [note.text.partition(",")[0] for note in notes if note.topic is Topic.INCOMPLETE] == problems
