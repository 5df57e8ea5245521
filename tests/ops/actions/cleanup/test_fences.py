"""The rule for removing a fence. The states are scripted, and prove nothing about the providers."""

from dataclasses import replace

from etcdtui.model.leftovers import FENCE, VOLUME, Leftover
from etcdtui.model.waivers import Risk
from etcdtui.ops.actions.cleanup.action import fence_notes
from etcdtui.ops.shared.cleanup.survey import reason_to_keep
from tests.ui.scripted import healthy


def test_fence_goes_without_consent_only_with_its_volume_or_from_a_joining_member():
    former = Leftover(FENCE, "n9", "/data/member")
    assert [note.risk for note in fence_notes([former], healthy())] == [Risk.SPLIT_BY_START]
    assert not list(fence_notes([former, Leftover(VOLUME, "n9", "pvc/data-n9")], healthy()))
    assert not list(fence_notes([replace(former, node="n2")], healthy()))


def test_fence_stays_unless_its_node_is_known_to_be_no_member():
    state = healthy()
    former = Leftover(FENCE, "n9", "/data/member")
    assert reason_to_keep(former, state) == ""
    assert "would vote without its data" in reason_to_keep(replace(former, node="n2"), state)
    for unread in (replace(state, members_known=False), replace(state, members_error="timeout")):
        assert "could not be read" in reason_to_keep(former, unread)
