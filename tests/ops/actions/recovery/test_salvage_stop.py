"""The first plan of a salvage, which only stops the nodes."""

from dataclasses import replace
from unittest import mock

import pytest

from etcdtui.errors import CannotPlan
from etcdtui.model.notes import Topic
from etcdtui.ops.actions.recovery.salvage import plan_salvage
from etcdtui.ops.engine.action import Request
from etcdtui.ops.engine.assurances import Assurance, Stake
from etcdtui.ops.engine.impact import impact, promises_no_loss
from tests.ops.actions.recovery.together import TogetherProvider
from tests.ops.worlds import answer, picture, silent, simple, url


def reviewed(state, name):
    """Return the plan, with the assurances that its stops get."""
    request = Request(state, TogetherProvider(), state.find(name), plan_id="p1", reader=mock.Mock())
    stays = tuple(Assurance(Stake.STOP, node.name, "the data stays on disk") for node in state.nodes)
    return replace(plan_salvage(request), assurances=stays)


@pytest.mark.parametrize("unread", [1, 3])
def test_failed_status_adds_no_promise(unread):
    healthy = simple(leader=3)
    with pytest.raises(CannotPlan, match="the other members have quorum"):
        reviewed(healthy, "n2")

    readings = {url(n): silent() if n == unread else answer(n, 3) for n in (1, 2, 3)}
    state = picture(healthy.members, healthy.nodes, readings)
    assert not promises_no_loss(reviewed(state, "n2"), (), state)


def test_only_member_is_stopped_and_its_loss_is_left_to_the_second_review():
    state = simple(1)
    plan = reviewed(state, "n1")

    assert plan.title == "stop all nodes to read the data of n1"
    (note,) = impact(plan, (), state)[Topic.LOSS]
    assert note.text.startswith("not checked: a second review follows")
