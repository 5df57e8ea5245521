"""StatefulSets on three kubelets, one of which is powered off, cut off from the API server, or drained."""

import json
import re

import pytest

from tests.labs.kube.support import as_somebody, documented_rules
from tests.labs.kubeadm.statefulset import OURS, SELF_MANAGED
from tests.labs.kubeadm.workers import OLD_IMAGE
from tests.support.releases import BUILT
from tests.support.waiting import wait_until

long = pytest.mark.long
both = pytest.mark.parametrize("manifests", [OURS, SELF_MANAGED])
NEED_THE_POD = (
    ("start", "etcd-1"), ("stop", "etcd-1"), ("restart", "etcd-1"), ("kill", "etcd-1"), ("start-all",),
    ("stop-all",), ("rolling-restart",), ("upgrade", BUILT["3.6"]), ("scale", "5"),
    ("remove-member", "etcd-1"),
    ("settings", "set", "snapshot-count=5000"), ("salvage", "etcd-0"), ("recover-quorum",),
)  # fmt: skip
NEED_OTHER_PODS = (
    ("compact",), ("defrag",), ("free-space", "--before-alarm"), ("restart", "etcd-2"), ("add-member",),
    ("move-leader", "etcd-0"),
)  # fmt: skip


def save_snapshot(etcd):
    path = str(etcd.folder / "saved.db")
    etcd.cli.done("snapshot", "save", path)
    return path


def try_every_action(etcd):
    """etcd-1 is out of reach."""
    for words in NEED_THE_POD:
        etcd.refused(*words)
    for words in NEED_OTHER_PODS:
        etcd.finishes_or_is_refused(*words)


@long
@both
def test_every_action_works_across_three_nodes(etcd, manifests):
    etcd.install(manifests)
    # The scripts of the self-managed pods remove their members when they stop.
    restart = etcd.do if manifests == OURS else etcd.finishes_or_is_refused
    with etcd.client.writing():
        restart("kill", "etcd-1")
        wait_until(
            lambda: "3 of 3 voters healthy" in etcd.cli("status").stdout, "all members are healthy", 180, 1
        )
        assert "not checked: trial start" not in etcd.cli("rolling-restart", "--dry-run").stdout
        restart("upgrade", BUILT["3.6"])
        etcd.do("scale", "5")
        etcd.assert_intact(5)
        review = etcd.cli.done("scale", "3", "--dry-run")
        assert "would start" not in review, "the applied manifest has three replicas"
        assert "image" not in etcd.do("scale", "3").rpartition("summary:")[2]
        etcd.do("replace-member", "etcd-1")
    etcd.assert_intact()
    etcd.do("restore", save_snapshot(etcd), "--override=prod")
    etcd.assert_intact()


def test_member_of_a_dead_node_is_replaced_with_a_namespaced_role(etcd, workers):
    etcd.install(OURS)
    snapshot = save_snapshot(etcd)
    rules = [rule for role in documented_rules() for rule in role]
    etcd.use(as_somebody(etcd.place, etcd.folder / "kubeconfig", rules))
    with workers.powered_off("n2"), etcd.client.writing():
        assert "Kubernetes node n2" in etcd.refused("restore", snapshot)
        etcd.wait_until_lost("etcd-1")
        assert "--lost etcd-1" in etcd.refused("restore", snapshot)
        etcd.do("replace-member", "etcd-1")
    assert etcd.machines()["etcd-1"] != "n2"
    etcd.assert_intact()


@long
def test_any_member_is_stopped_and_started_unless_admission_refuses(etcd, workers):
    etcd.install(SELF_MANAGED)
    with etcd.client.writing():
        etcd.do("stop", "etcd-1")
        wait_until(lambda: sorted(etcd.place.ready()) == ["etcd-0", "etcd-2"], "etcd-1 is stopped")
        assert "etcdtui start" in etcd.cli("diagnose").stdout
        etcd.do("start", "etcd-1")
        etcd.do("stop", "etcd-0")
        etcd.do("start-all")
    etcd.assert_intact()
    with workers.policy(
        etcd.place, "pods", "UPDATE", "object.spec.containers.all(c, !c.image.contains('::'))"
    ):
        assert "denied" in etcd.refused("stop", "etcd-1")
    with workers.policy(etcd.place, "persistentvolumeclaims", "DELETE", "false"):
        assert "denied" in etcd.refused("replace-member", "etcd-1")
    etcd.assert_intact()


@long
@both
def test_dead_node_refuses_actions_and_is_restored_without(etcd, workers, manifests):
    etcd.install(manifests)
    snapshot = save_snapshot(etcd)
    with workers.powered_off("n2"):
        etcd.wait_until_lost("etcd-1")
        try_every_action(etcd)
        etcd.do("restore", snapshot, "--lost=etcd-1", "--override=prod")
        etcd.assert_intact()
    etcd.assert_intact()


@long
def test_quorum_is_recovered_without_two_dead_nodes(etcd, workers):
    etcd.install(OURS)
    with workers.powered_off("n2", "n3"):
        etcd.wait_until_lost("etcd-1", "etcd-2")
        assert "--lost etcd-1,etcd-2" in etcd.refused("recover-quorum")
        words = ("recover-quorum", "--lost=etcd-1,etcd-2", "--override=prod")
        assert "only copy of the newest writes" in etcd.refused(*words)
        etcd.do(*words, "--accept-data-loss")
    etcd.assert_intact()


@long
@both
def test_leader_that_is_cut_off_from_the_api_server_is_replaced(etcd, workers, manifests):
    etcd.install(manifests)
    snapshot = save_snapshot(etcd)
    if etcd.leader() != "etcd-1":
        etcd.do("move-leader", "etcd-1")
    with etcd.client.writing(), workers.cut_off("n2"):
        etcd.wait_until_lost("etcd-1")
        assert etcd.leader() == "etcd-1"
        for words in (("restore", snapshot), ("stop-all",), ("kill", "etcd-1")):
            assert "n2 is not Ready" in etcd.refused(*words)
        try_every_action(etcd)
        if etcd.leader() != "etcd-1":
            etcd.do("move-leader", "etcd-1")
        etcd.do("replace-member", "etcd-1")
    etcd.assert_intact()


@long
def test_member_of_a_drained_node_moves_only_if_another_node_can_run_it(etcd, workers):
    etcd.install(OURS, pod_anti_affinity="required")
    snapshot = save_snapshot(etcd)
    with etcd.client.writing(), workers.cordoned("n2"):
        for words in (("restart", "etcd-1"), ("rolling-restart",), ("restore", snapshot)):
            assert "n2 (cordoned)" in etcd.refused(*words)
        workers.kube.run("drain", "n2", "--force")
        assert "--lost etcd-1" in etcd.refused("restore", snapshot)
        assert re.search("no other Kubernetes node.*anti-affinity", etcd.refused("replace-member", "etcd-1"))
    etcd.assert_intact()


@long
def test_pod_that_is_starting_on_a_cordoned_node_needs_no_start(etcd, workers):
    etcd.install(OURS)
    endless = {"name": "endless", "image": OLD_IMAGE, "command": ["etcd", "--data-dir=/tmp/endless"]}
    patch = {"spec": {"template": {"spec": {"initContainers": [endless]}}}}
    etcd.place.run("patch", "statefulset", "etcd", "--patch", json.dumps(patch))
    etcd.place.delete_pods("etcd-2")
    wait_until(
        lambda: etcd.place.pods().get("etcd-2", {}).get("status", {}).get("initContainerStatuses"), "init"
    )
    with workers.cordoned(etcd.machines()["etcd-2"]):
        result = etcd.cli("start", "etcd-2", "--yes")
    assert (result.returncode, "already running" in result.stdout + result.stderr) == (0, True)


@long
@both
def test_member_of_a_drained_node_is_replaced(etcd, workers, manifests):
    etcd.install(manifests)
    with etcd.client.writing(), workers.cordoned("n2"):
        workers.kube.run("drain", "n2", "--force")
        # A pending pod can be stopped, so that comes last.
        for words in sorted((*NEED_THE_POD, *NEED_OTHER_PODS), key=lambda words: words[0] == "stop"):
            etcd.finishes_or_is_refused(*words)
        etcd.do("replace-member", "etcd-1")
    etcd.assert_intact()
