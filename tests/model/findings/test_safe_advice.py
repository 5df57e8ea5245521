"""No advice deletes or replaces data unless its preconditions hold."""

import ast
import re
from dataclasses import replace
from pathlib import Path
from random import Random

import pytest

import etcdtui
from etcdtui.config.profiles import Snapshots
from etcdtui.model.cluster import DataLoss, RunState
from etcdtui.model.findings import findings
from etcdtui.model.findings.base import critical
from etcdtui.model.findings.hosts import HostFacts, drift
from etcdtui.model.findings.rules import manual_of, ranked
from etcdtui.model.findings.safe_advice import RISKY_FIXES, withhold_unsafe
from etcdtui.model.health import Remedy
from etcdtui.model.observed.facts import ClusterFacts
from etcdtui.model.observed.mounts import MissingMount, NodeStorage
from etcdtui.model.unknown import ABSENT
from etcdtui.ops.engine.answers import Lift, Refusal
from etcdtui.ops.registry import ACTIONS
from etcdtui.runtime.diagnosis import remedies
from etcdtui.runtime.diagnosis.remedies import RemedyPlanner
from tests.model.build import down, node, snapshot, up
from tests.model.findings.evidence import failed
from tests.ops.random_worlds import GrowingProvider
from tests.ops.remedy_states import draw_state

KEEP_THE_KEYS = {
    "start-node", "stop-node", "restart-node", "kill-node", "start-all", "stop-all", "bootstrap",
    "auth-enable", "auth-disable", "move-leader", "add-member", "promote", "update-peer-urls",
    "change-address", "reboot", "certs-enable",
    "rolling-restart", "settings-set", "settings-unset", "upgrade", "downgrade", "snapshot-save", "compact",
    "defrag", "defrag-member", "free-space", "disarm-alarm", "harden", "certs-renew", "certs-renew-kubeadm",
    "certs-rotate-ca", "allow-api-servers",
}  # fmt: skip
DELETING_COMMAND = re.compile(
    r"-uninstall\.sh|(k0s|kubeadm) reset|delete (pvc|node)\b|etcdctl member remove|data director(y|ies) away"
)
REVIEWED = {
    "ops/shared/distributions/review.py",
    "etcd/errors.py", "model/findings/availability.py", "model/findings/consistency.py",
    "model/findings/causes/pods/advice.py", "model/findings/causes/pods/services.py",
    "model/findings/causes/pods/starting.py",
    "model/findings/statefulset.py", "providers/kube/bootstrap/preflight.py",
    "providers/kube/bootstrap/steps.py", "providers/kube/statefulset/pods/scaling.py",
    "providers/ssh/host/kubeadm/control_plane.py", "providers/ssh/host/detect/supervision.py",
}  # fmt: skip
"""The files whose hints have such a command, together with its precondition. See docs/diagnosis.md."""
UNMOUNTED = NodeStorage((MissingMount("/disk", "/etc/fstab", "mount /disk"),), has_data=False)


def advice(results):
    return " ".join(f"{finding.remedy} {manual_of(finding)}" for finding in results)


def test_every_action_either_keeps_the_keys_or_has_preconditions():
    assert {action.id for action in ACTIONS} - KEEP_THE_KEYS == RISKY_FIXES.keys()


@pytest.mark.slow
def test_deleting_commands_appear_only_in_reviewed_hints():
    package, found = Path(etcdtui.__file__).parent, set()
    for file in package.rglob("*.py"):
        nodes = list(ast.walk(ast.parse(text))) if DELETING_COMMAND.search(text := file.read_text()) else []
        docstrings = [own.value for own in nodes if isinstance(own, ast.Expr)]
        texts = [str(own.value) for own in nodes if isinstance(own, ast.Constant) and own not in docstrings]
        found |= {str(file.relative_to(package))} if any(map(DELETING_COMMAND.search, texts)) else set()
    assert found <= REVIEWED


@pytest.mark.parametrize("action", sorted(RISKY_FIXES.keys() - {"scale"}))
@pytest.mark.parametrize("storage", [UNMOUNTED, NodeStorage(unchecked="n3: timeout")])
def test_planner_withholds_the_fix_and_its_manual_unless_the_disk_is_known(action, storage):
    state = failed("", storage)
    proposed = critical("new check", "", Remedy(action, "n3", override=True), manual="wipe it")
    (finding,) = RemedyPlanner(state, GrowingProvider(), Snapshots()).choose_all([proposed])
    assert not finding.remedy and "wipe" not in manual_of(finding)


@pytest.mark.slow
def test_no_random_cluster_with_unmounted_disks_gets_destructive_advice():
    for seed in range(300):
        state = draw_state(Random(seed))
        state = replace(state, facts=ClusterFacts(storage={own.name: UNMOUNTED for own in state.nodes}))
        for finding in findings(state):
            row = state.row_by_key(finding.row)
            has_data = row is None or (row.node and (row.member is None or row.member.started))
            assert not (state.nodes and has_data and finding.remedy in RISKY_FIXES), (seed, finding)


@pytest.mark.parametrize("error", ["has already been bootstrapped", "tocommit(9) is out of range"])
def test_missing_mount_comes_first_and_explains_the_error(error):
    assert ranked(findings(failed(error)))[0].remedy == "replace-member"
    first, *others = results = ranked(findings(failed(error, UNMOUNTED)))
    assert manual_of(first, ["prod"]) == "on n3, run `mount /disk`; then run `etcdtui start-all prod`"
    assert [other.follows for other in others if other.row] == ["mounts"] * 2
    assert "member" not in advice(results)


def test_host_whose_etcd_is_on_the_missing_disk_keeps_its_member():
    host = HostFacts("n3", "n3", ABSENT, (), False, False, "/disk/etcd.yaml", UNMOUNTED.mounts)
    (finding,) = drift([host], snapshot([up(1), up(2), down()]))
    assert (finding.check, finding.remedy) == ("mounts", "")


def test_old_log_line_about_lost_data_is_ignored_once_the_data_is_back():
    results = findings(failed("has already been bootstrapped", NodeStorage(has_data=True)))
    assert {finding.remedy for finding in results if finding.row} == {"start-node"}


@pytest.mark.parametrize(
    "error", ["cluster ID mismatch", "walpb: crc mismatch", "permanently removed from the cluster"]
)
def test_member_that_may_have_the_only_copy_is_kept(error):
    results = findings(failed(error, readings=[up(1, leader=0), down(), down()]))
    text = " ".join(f"{finding.remedies} {finding.manual}" for finding in results)
    assert "keep the data directory of n3" in text
    assert "replace-member" not in text and "directory away" not in text


def test_restore_is_withheld_while_a_host_was_not_reached():
    state = replace(snapshot([up(1), up(2), down()], nodes=[node(1), node(2), node(3, RunState.UNKNOWN)]))
    state = replace(state, data_loss=DataLoss(1, 50, 1, 0.0))
    (finding,) = withhold_unsafe(state, [critical("data loss", "", Remedy("restore"))])
    assert not finding.remedy and "bring back the host and the data disk of n3" in manual_of(finding)


def test_manual_fix_does_not_bypass_a_guard_that_protects_data(monkeypatch):
    refusal = Refusal("n3 has newer data", Lift.WAIVER, check="writes-kept")
    monkeypatch.setattr(remedies, "current_answers", lambda *_: (refusal,))
    state = failed("walpb: crc mismatch")
    first = ranked(RemedyPlanner(state, GrowingProvider(), Snapshots()).choose_all(findings(state)))[0]
    assert manual_of(first) == "replace-member is not possible: n3 has newer data"
