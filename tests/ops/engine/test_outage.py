"""Only an outage that belongs to the action is confirmed. Every other refusal stays one."""

from dataclasses import replace

import pytest

from etcdtui.ops.actions.nodes.start_stop import KILL_NODE, RESTART_NODE, STOP_ALL, STOP_NODE
from etcdtui.ops.arguments.nodes import QuorumAfterLoss
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.engine.assurances import Assurance, Stake
from etcdtui.ops.engine.consent import Consent
from etcdtui.ops.engine.outage import intended_outages
from etcdtui.ops.engine.review import summary
from etcdtui.ops.shared.checks.quorum import quorum_after_loss
from tests.ops.worlds import PlanningProvider, simple


def planned(action, state):
    plan = action.plan(Request(state, PlanningProvider(), state.rows[0]))
    (loss,) = (check for check in plan.steps[0].guards if isinstance(check, QuorumAfterLoss))
    return plan, quorum_after_loss(loss, state)


@pytest.mark.parametrize(
    ("action", "voters", "is_intended"),
    [
        (RESTART_NODE, 1, True),
        (RESTART_NODE, 2, False),
        (STOP_NODE, 1, False),
        (KILL_NODE, 1, False),
        (STOP_ALL, 3, False),
    ],
)
def test_outage_is_intended_if_it_is_unavoidable_and_ends(action, voters, is_intended):
    state = simple(voters)
    plan, verdict = planned(action, state)

    assert not verdict.ok
    assert bool(intended_outages(plan, [verdict], state)) == is_intended


def test_doubt_about_the_quorum_is_a_refusal_also_in_a_restore():
    state = replace(simple(3), members_error="timed out")
    plan, verdict = planned(STOP_ALL, state)

    assert not verdict.ok and verdict.overridable
    assert not intended_outages(replace(plan, action="restore"), [verdict], state)


def test_review_states_the_outage_beside_another_refusal():
    state = simple(3)
    plan, outage = planned(STOP_ALL, state)
    verdicts = [outage, Refusal("another cluster", Lift.WAIVER)]

    assured = tuple(Assurance(Stake.STOP, node.name, "the data stays on disk") for node in state.nodes)
    remarks = summary(replace(plan, action="restore", assurances=assured), verdicts, (), state)

    assert [remark.text for remark in remarks if remark.kind == "refused"] == ["another cluster"]
    assert [remark.label.strip() for remark in remarks if remark.kind == "warning"] == ["Writes:"]


@pytest.mark.parametrize(
    ("later", "is_covered"),
    [
        (simple(1), True),
        (simple(2), False),
        (simple(2, down=(2,)), False),
        (replace(simple(1), members_error="timed out"), False),
    ],
)
def test_confirmed_outage_covers_only_the_voters_of_its_review(later, is_covered):
    _, shown = planned(RESTART_NODE, simple(1))
    _, refusal = planned(RESTART_NODE, later)
    assert not refusal.ok
    assert Consent.to_review([shown]).allows(refusal) is is_covered
