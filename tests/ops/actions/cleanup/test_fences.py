"""The rule for removing a fence. The states are scripted, and prove nothing about the providers."""

from dataclasses import replace

from etcdtui.model.leftovers import FENCE, Leftover
from etcdtui.ops.shared.cleanup.survey import reason_to_keep
from tests.ui.scripted import healthy


def test_fence_stays_unless_its_node_is_known_to_be_no_member():
    state = healthy()
    former = Leftover(FENCE, "n9", "/data/member")
    assert reason_to_keep(former, state) == ""
    assert "would vote without its data" in reason_to_keep(replace(former, node="n2"), state)
    for unread in (replace(state, members_known=False), replace(state, members_error="timeout")):
        assert "could not be read" in reason_to_keep(former, unread)
