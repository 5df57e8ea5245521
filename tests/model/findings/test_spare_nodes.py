"""A node that is no member, as after a removal or a recovery."""

from dataclasses import replace

import pytest

from etcdtui.cli.output.verdict import problems
from etcdtui.model.cluster import RunState
from etcdtui.model.findings import findings
from etcdtui.model.findings.codes import Code
from etcdtui.model.health import sentence_of
from etcdtui.model.next_step import to_use_nodes
from tests.model.build import down, member, node, snapshot, up

OFF = node(4, RunState.UNKNOWN, unreachable=True)


def with_host_off(members, readings=None):
    readings = readings or [up(1), up(2), up(3), down()]
    return snapshot(readings, members, [node(1), node(2), node(3), OFF])


def finding_of_n4(state):
    (finding,) = (finding for finding in findings(state) if finding.is_problem and "n4" in finding.members)
    return finding


def test_host_of_a_removed_member_is_not_to_be_brought_back():
    state = with_host_off([member(1), member(2), member(3)])
    finding = finding_of_n4(state)
    advice = sentence_of(finding.manual, ())
    assert finding.code is Code.NODE_WITHOUT_MEMBER
    assert "replace-member n4" in advice and "out of the profile" in advice and "bring" not in advice
    assert problems(state)[0].startswith("n4 is not a member (")


def test_host_of_a_member_is_to_be_brought_back():
    state = with_host_off([member(1), member(2), member(3), member(4)])
    assert "bring n4 back" in sentence_of(finding_of_n4(state).manual, ())


def test_host_may_belong_to_a_silent_member_without_a_node():
    unmatched = member(5, name="etcd-d")
    state = with_host_off([member(1), member(2), member(3), unmatched])
    assert finding_of_n4(state).code is not Code.NODE_WITHOUT_MEMBER


@pytest.mark.parametrize(("nodes", "voters"), [(2, "2"), (3, "3"), (4, "3"), (5, "5")])
def test_sole_member_is_not_scaled_onto_a_spare_node(nodes, voters):
    stopped = [replace(node(number), run_state=RunState.STOPPED) for number in range(2, nodes + 1)]
    state = snapshot([up(1)], nodes=[node(1), *stopped])
    assert to_use_nodes(state, state.rows[1]).remedies[0].options == (("voters", voters),)
