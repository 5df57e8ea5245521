"""A voter that its platform is stopping still responds, but no change may count on it."""

from dataclasses import replace

import pytest

from etcdtui.model.state.quorum import transferee
from etcdtui.ops.arguments.members import QuorumAfterChange, QuorumIfCutOff
from etcdtui.ops.arguments.nodes import QuorumAfterLoss
from etcdtui.ops.arguments.rolling import OthersHealthy
from etcdtui.providers.ssh.host.detect.detection import DetectedService, ServiceManager
from etcdtui.providers.ssh.host.detect.probe import ProbeResult
from etcdtui.providers.ssh.host.detect.status import is_stopping
from tests.ops.actions.members.planning import with_node, world
from tests.ops.reviews import evaluate

WITHOUT_N3 = [QuorumAfterLoss(members=(3,)), QuorumAfterChange(3, change="remove"), QuorumIfCutOff(3)]


@pytest.mark.parametrize("check", [*WITHOUT_N3, OthersHealthy(apart=(3,))])
def test_voter_is_not_taken_away_while_another_one_is_stopping(check):
    assert not evaluate(check, with_node(world(3), 2, is_stopping=True)).ok
    assert evaluate(check, with_node(world(3), 3, is_stopping=True)).ok


@pytest.mark.parametrize("check", WITHOUT_N3)
def test_five_voters_can_spare_a_second_one(check):
    assert evaluate(check, with_node(world(5), 2, is_stopping=True)).ok


@pytest.mark.parametrize("check", WITHOUT_N3)
def test_outdated_list_of_nodes_needs_a_waiver(check):
    answer = evaluate(check, replace(world(3), provider_error="the pods cannot be listed"))
    assert (answer.ok, answer.overridable) == (False, True)


def test_leadership_does_not_move_to_a_voter_that_is_stopping():
    assert transferee(world(3)).name == "n2"
    assert transferee(with_node(world(3), 2, is_stopping=True)).name == "n3"


UNIT = DetectedService(ServiceManager.SYSTEMD, unit="etcd.service")
POD = DetectedService(ServiceManager.STATIC_POD, manifest="/etc/kubernetes/manifests/etcd.yaml")


@pytest.mark.parametrize(
    ("service", "probe", "expected"),
    [
        (UNIT, ProbeResult(unit={"ActiveState": "active", "Job": ""}), False),
        (UNIT, ProbeResult(unit={"ActiveState": "activating", "Job": "7"}), False),
        (UNIT, ProbeResult(unit={"ActiveState": "active", "Job": "7"}), True),
        (UNIT, ProbeResult(unit={"ActiveState": "deactivating"}), True),
        (POD, ProbeResult(manifest="present"), False),
        (POD, ProbeResult(manifest="hidden"), False),
        (POD, ProbeResult(manifest="aside"), True),
    ],
)
def test_host_shows_that_etcd_is_stopping(service, probe, expected):
    assert is_stopping(probe, service) is expected
