"""A resumed removal leaves its proof on the PVC, unless a review has warned of a loss. The PVC is a fake."""

import pytest

from etcdtui.model.notes import Topic, warning
from etcdtui.ops.arguments.members import RemoveMember
from etcdtui.ops.engine.plan import Step
from etcdtui.ops.engine.resume import finish_plan
from etcdtui.ops.shared.copies.archiving import ArchiveJudge
from tests.ops.engine.interrupted import left, node
from tests.ops.worlds import OrchestratedProvider, simple


class Claims(OrchestratedProvider):
    def __init__(self):
        self.noted = []

    def former_nodes(self):
        return ("n3",)

    def save_note(self, node, text):
        self.noted.append(node)


@pytest.mark.parametrize(("topic", "noted"), [(Topic.NONE, ["n3"]), (Topic.LOSS, [])])
def test_only_an_earlier_warning_of_loss_costs_the_proof(topic, noted):
    removal = Step.of(RemoveMember(3, (), "n3", had_started=True), "remove n3", "MemberRemove")
    state = simple(2)
    interrupted = left("d-", removal, node("stop"), notes=(warning("mind this", topic=topic),))
    plan = finish_plan(interrupted, state, "p2")
    provider = Claims()

    with ArchiveJudge(plan, interrupted.executed, provider) as judge:
        judge(plan, (), state)
    assert provider.noted == noted
