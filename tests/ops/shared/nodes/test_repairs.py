"""Which plans may stop a node despite an obstacle, and which may add a member. The provider is a mock."""

from unittest import mock

from etcdtui.model.settings.member import MemberSettings
from etcdtui.model.settings.setting import Setting
from etcdtui.model.state.comeback import Lack, Obstacle
from etcdtui.model.state.host_comeback import BINARY
from etcdtui.ops.arguments.members import AddMember, PrepareNode
from etcdtui.ops.arguments.nodes import StopNode
from etcdtui.ops.arguments.recovery import ArchiveData, CopyData
from etcdtui.ops.arguments.settings import Reconfigure, Restart
from etcdtui.ops.engine.plan import Plan, Step
from etcdtui.ops.engine.preconditions import Facts
from etcdtui.ops.shared.nodes.growth import check_growth
from etcdtui.ops.shared.nodes.repairs import is_changed, is_repaired
from etcdtui.providers.parts.reading import Inspector
from tests.model.state.states import seen

GONE = Obstacle(Lack.DATA, "deleted", "", ends_with_data=True)
WIPED = Obstacle(Lack.DATA, "removed at each stop", "")


def facts_of(action, *arguments, request=None):
    steps = tuple(Step.of(args, "", "") for args in arguments)
    return Facts(
        Plan(id="1", action=action, title="", cluster_name="c", cluster_id=1, steps=steps),
        steps,
        request or mock.Mock(),
    )


def test_recovery_replaces_the_data_of_the_others_but_needs_that_of_its_source():
    archives = (ArchiveData(node=node, archive_id="a") for node in ("n1", "n2"))
    facts = facts_of("recover-quorum", *archives, CopyData(node="n1", archive_id="a"))
    assert is_repaired(GONE, "n2", facts)
    assert not is_repaired(GONE, "n1", facts)
    assert not is_repaired(WIPED, "n2", facts)
    assert not is_repaired(GONE, "n2", facts_of("stop-node", StopNode("n2", 1)))


def test_new_value_repairs_only_its_own_setting():
    edit = Reconfigure("n1", Restart.ROLLING, "b", (), (), settings={"election-timeout": "1000"})
    facts = facts_of("settings-set", edit)
    assert is_repaired(Obstacle(Lack.START, "", "", terms="election-timeout 1"), "n1", facts)
    assert not is_repaired(Obstacle(Lack.START, "", "", terms="max-wals x"), "n1", facts)
    assert not is_repaired(GONE, "n1", facts)


def test_other_version_repairs_a_missing_binary():
    assert is_changed(BINARY, (), has_other_version=True)
    assert not is_changed(BINARY, (), has_other_version=False)


def refusals_of_growth(value):
    settings = MemberSettings({"force-new-cluster": Setting("force-new-cluster", value, "/etc/etcd.yaml")})
    request = mock.Mock(state=seen(1))
    request.provider.inspector = Inspector(node_config=mock.Mock(), next_settings=lambda _: settings)
    return list(check_growth(facts_of("add-member", AddMember(node="new", learner=True), request=request)))


def test_cluster_of_one_does_not_grow_while_each_start_forces_a_new_cluster():
    (refusal,) = refusals_of_growth("true")
    assert "remove the setting from /etc/etcd.yaml" in refusal.reason
    assert not refusals_of_growth("false")


def test_host_does_not_join_again_with_the_setting():
    forced = MemberSettings({"force-new-cluster": Setting("force-new-cluster", "true", "/etc/etcd.yaml")})
    request = mock.Mock(state=seen(3, down=(3,)))
    name = request.state.rows[2].node.name
    request.provider.inspector = Inspector(
        node_config=mock.Mock(), next_settings=lambda node: forced if node == name else MemberSettings({})
    )
    join = AddMember(node=name, learner=True), PrepareNode(node=name, peer_url="", client_url="")
    facts = facts_of("replace-member", *join, request=request)
    assert not list(check_growth(facts)), "a static pod loses the setting when it is prepared"

    request.provider.lifecycle.plan_restart.return_value = None
    assert [refusal.subjects for refusal in check_growth(facts)] == [(name,)]
