"""Actions on a node that runs a member of another cluster. The cluster state is built by hand."""

from etcdtui.errors import GuardRefused
from etcdtui.ops.registry import find_action
from etcdtui.ops.shared.copies.successors import record_successor, was_replaced_by
from etcdtui.runtime.plans.planning import _refuse_other_cluster
from tests.ops.worlds import CLUSTER, answer, member, node, picture, url

OLD, BETWEEN = 0xA1, 0xA2


def refusal(action):
    readings = {url(1): answer(1), url(2): answer(2), url(3): answer(33, leader=0, cluster=OLD)}
    state = picture((member(1), member(2)), tuple(map(node, (1, 2, 3))), readings)
    try:
        _refuse_other_cluster(find_action(action), state, state.find("n3"))
    except GuardRefused as error:
        return error.message
    return ""


def test_member_of_an_unrelated_cluster_is_left_alone():
    record_successor([OLD], BETWEEN)
    assert "runs the etcd of another cluster" in refusal("replace-member")


def test_member_from_before_two_restores_can_be_replaced_but_not_restarted():
    record_successor([OLD], BETWEEN)
    record_successor([BETWEEN], CLUSTER)
    assert refusal("replace-member") == refusal("stop-node") == ""
    assert "from before a restore" in refusal("restart-node")


def test_cycle_of_successors_ends():
    record_successor([OLD], BETWEEN)
    record_successor([BETWEEN], OLD)
    assert not was_replaced_by(OLD, CLUSTER)
