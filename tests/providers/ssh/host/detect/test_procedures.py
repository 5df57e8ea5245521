"""The hint of a refusal fits the action that was asked for, whichever of its steps the host refuses."""

import re
from dataclasses import replace

import pytest

from etcdtui.config.profiles import Snapshots
from etcdtui.errors import GuardRefused
from etcdtui.model.findings import findings
from etcdtui.model.findings.rules import manual_of, ranked
from etcdtui.ops.engine.action import Request
from etcdtui.ops.reach import plan_within_reach
from etcdtui.ops.registry import ACTIONS
from etcdtui.providers.ssh.host.detect.detection import DetectedService
from etcdtui.providers.ssh.host.detect.supervision import SUPERVISORS, HostAction, supervisor_named
from etcdtui.providers.ssh.host.host import Host
from etcdtui.runtime.diagnosis.remedies import RemedyPlanner
from tests.model.findings.evidence import failed
from tests.ops.random_worlds import GrowingProvider

DELETES = re.compile(r"uninstall|k0s reset|kubectl .*delete|\brm\b|member remove|[Dd]elete|etcd leave")


def host_of(name):
    host = Host("n1", None, None, None)
    host.forget(DetectedService(supervisor=supervisor_named(name), unit="some.service", others=("other",)))
    return host


def hint(name, action_id, step=HostAction.CONFIGURE):
    action = next(action for action in ACTIONS if action.id == action_id)
    with pytest.raises(GuardRefused) as caught:
        request = Request(failed(""), GrowingProvider(), None, {}, "plan")
        plan_within_reach(replace(action, plan=lambda _: host_of(name).require(step)), request)
    return caught.value.hint


@pytest.mark.slow
@pytest.mark.parametrize("name", [row.name for row in SUPERVISORS])
def test_only_a_removal_advises_deleting_and_it_says_what_comes_first(name):
    for action in ACTIONS:
        for step in HostAction:
            if deletion := DELETES.search(text := hint(name, action.id, step)):
                assert action.id in ("remove-member", "replace-member", "scale"), text
                assert "uninstall" not in text and "check" in text[: deletion.start()], text


@pytest.mark.parametrize("step", [HostAction.STOP, HostAction.CONFIGURE])
@pytest.mark.parametrize(
    ("name", "action", "words"),
    [
        ("k3s", "restore", "`k3s server --cluster-reset --cluster-reset-restore-path=FILE`"),
        ("k3s", "recover-quorum", "`k3s server --cluster-reset`"),
        ("k3s", "remove-member", "copy /var/lib/rancher/k3s/server/token and the snapshots"),
        ("RKE2", "restore", "`rke2 server --cluster-reset --cluster-reset-restore-path=FILE`"),
        ("RKE2", "recover-quorum", "`rke2 server --cluster-reset`"),
        ("k0s", "restore", "`k0s restore ARCHIVE`"),
        ("k0s", "recover-quorum", "force-new-cluster"),
        ("k0s", "remove-member", "`k0s reset`, which deletes /var/lib/k0s"),
    ],
)
def test_refusal_names_the_procedure_of_the_distribution(name, action, words, step):
    assert words in hint(name, action, step)


def test_diagnosis_advises_the_procedure_of_the_distribution_and_not_etcdctl():
    class K3s(GrowingProvider):
        def plan_archive_old_data(self, node, stamp=""):
            host_of("k3s").require(HostAction.CONFIGURE)

    state = failed("walpb: crc mismatch")
    first = ranked(RemedyPlanner(state, K3s(), Snapshots()).choose_all(findings(state)))[0]
    assert manual_of(first) == hint("k3s", "replace-member")
