"""The review of a proposed command. The host is a stand-in, and proves nothing about the search."""

from types import SimpleNamespace

import pytest

from etcdtui.ops.arguments.nodes import StartNode
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.preconditions import Facts, Precondition, review
from etcdtui.ops.shared.nodes.proposed import show_proposals
from etcdtui.providers.parts.hosts import Proposal
from tests.model.state.states import seen


@pytest.mark.parametrize(
    ("unsearched", "down", "is_refused"),
    [("it took too long", (1, 2, 3), True), ("it took too long", (3,), False), ("", (1, 2, 3), False)],
)
def test_search_that_was_cut_refuses_a_start_without_a_leader(unsearched, down, is_refused):
    proposal = Proposal(("/opt/etcd",), "its log", (), "", "", unsearched, {})
    provider = SimpleNamespace(host_access=SimpleNamespace(proposal=lambda _node: proposal))
    plan = Plan("p", "start-node", "", "lab", 1, (Step.of(StartNode("n3"), "", ""),))
    facts = Facts(plan, plan.steps, SimpleNamespace(state=seen(3, down=down), provider=provider))

    refusals = review([Precondition("proposed-command", (), show_proposals)], facts).refusals
    assert [refusal.loses_data for refusal in refusals] == [True] * is_refused
