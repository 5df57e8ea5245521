"""The devices that a killed plan leaves in a StatefulSet."""

import pytest

from etcdtui.ops.shared.cleanup.survey import survey
from etcdtui.providers.kube.statefulset.observe.spec import HOLD
from tests.chaos.kube import kube_staging
from tests.chaos.operations import OPERATIONS
from tests.chaos.sequences.console import Kill, run
from tests.labs.kube.scenes import carried_out
from tests.labs.kube.support import console_on, provider_on
from tests.leftovers.sites import StatefulSet
from tests.leftovers.trial import Account, play
from tests.support.kube import image
from tests.support.tools import CURRENT
from tests.support.waiting import wait_until

pytestmark = [
    pytest.mark.kube,
    pytest.mark.long,
    pytest.mark.timeout(900),
    pytest.mark.usefixtures("in_the_lab"),
]
RESTORE = next(operation for operation in OPERATIONS if operation.name == "restore a snapshot")


PODS = {"etcd-0", "etcd-1", "etcd-2"}
"""A restore that is killed after the stop also leaves its helper pods."""


def uids(place):
    return {name: pod["metadata"]["uid"] for name, pod in place.pods().items()}


def test_bypassed_gate_is_explained_reported_and_removed_without_a_rollout(kube, tmp_path):
    with kube_staging(kube, tmp_path, CURRENT, has_owner=True) as stage:
        place = stage.place
        operator = Account(stage, "operator", [])
        RESTORE.prepare(stage)
        operator.run(*RESTORE.argv(stage), "--yes", kill=Kill(0, verb="nodes.stop"))
        stage.sync_owner()
        wait_until(lambda: PODS.issubset(place.pods()), "the pods wait", 120, 1)
        for subject in ("statefulset/etcd", "pod/etcd-0"):
            text = place.run("describe", subject)
            assert "stopped the pods with etcdtui" in text and "etcd-2:/var/lib/etcd/data.shelf-" in text
            assert "and delete the waiting pods." in text
        assert "is needed" in operator.run("cleanup", "--remove", "gate", "--yes").stderr

        for name in ("etcd-0", "etcd-1", "etcd-2"):
            place.run("patch", "pod", name, "--type=merge", "-p", '{"spec":{"schedulingGates":null}}')
        wait_until(lambda: PODS.issubset(place.ready()), "the pods are ready", 180, 0.5)
        assert f"stays: gate statefulset/etcd {HOLD}" in operator.run("forget").stdout
        assert "fix: etcdtui cleanup lab --remove=gate" in operator.run("diagnose").stdout

        running = {name: uid for name, uid in uids(place).items() if name in PODS}
        operator.do("cleanup")
        assert {item["kind"] for item in operator.leftovers()} == {"bookkeeping"}
        assert uids(place) == running
        StatefulSet(stage).use()


def test_restart_of_one_pod_keeps_the_gate_of_an_unfinished_restore(kube, tmp_path):
    with kube_staging(kube, tmp_path, CURRENT, has_owner=True) as stage:
        place = stage.place
        operator = Account(stage, "operator", [])
        RESTORE.prepare(stage)
        operator.run(*RESTORE.argv(stage), "--yes", kill=Kill(0, verb="data.shelve"))
        stage.sync_owner()
        wait_until(lambda: "etcd-1" in place.pods(), "the pod waits", 120, 1)
        place.run("patch", "pod", "etcd-1", "--type=merge", "-p", '{"spec":{"schedulingGates":null}}')
        wait_until(lambda: place.pods()["etcd-1"]["status"]["phase"] == "Running", "it runs", 120, 1)

        refused = operator.run("restart", "etcd-1", "--yes", "--override", stage.profile)
        assert refused.code == 3 and "may be in its archives" in refused.stderr
        assert place.get("statefulset", "etcd")["spec"]["template"]["spec"]["schedulingGates"]

        operator.do("undo", "--override", stage.profile)
        place.wait_ready(3)


def test_suspended_rollout_is_reported_and_restored(kube, tmp_path):
    with kube_staging(kube, tmp_path, CURRENT) as stage:
        operator = Account(stage, "operator", [])
        client = stage.provider.provider

        def leave_patched(name, value):
            client.patch_template(client.template_patch({"env": [{"name": name, "value": value}]}))
            wait_until(lambda: client.reader().read_set().revision, "the controller has seen it", 60)

        leave_patched("ETCD_INITIAL_CLUSTER_STATE", "existing")
        assert "fix: etcdtui cleanup lab --remove=strategy" in operator.run("diagnose").stdout
        running = uids(stage.place)
        operator.do("cleanup", "--remove=strategy")
        assert stage.place.get("statefulset", "etcd")["spec"]["updateStrategy"]["type"] == "RollingUpdate"

        leave_patched("GOGC", "50")
        refused = operator.run("cleanup", "--remove=strategy", "--yes")
        assert refused.code == 3 and "Kubernetes would restart" in refused.stderr
        assert uids(stage.place) == running


def test_kubectl_scales_a_self_managed_statefulset_after_a_restore(place, tmp_path):
    place.self_managed(3)
    place.wait_ready(3)
    with console_on(place, tmp_path) as console:
        console.ready(3)
        console.do("scale", voters=4)
        console.do("scale", voters=3)
        console.do("snapshot-save", directory=str(tmp_path / "saved"))
        (snapshot,) = (tmp_path / "saved").glob("*.db")
        carried_out(console.session, console.prepare("restore", snapshot=str(snapshot)))
        assert place.get("pvc", "datadir-etcd-3")
        found = survey(console.session.provider, console.session.fresh(5)).leftovers
        harmless = {leftover.node for leftover in found if leftover.is_harmless}
        assert harmless >= {"etcd-0", "etcd-1", "etcd-2"}

        place.run("scale", "statefulset/etcd", "--replicas=4")
        console.ready(4)


def test_helm_upgrades_after_the_cleanup_of_a_killed_start(helm):
    helm.install("leaving", 3, "--set", "disasterRecovery.enabled=true")
    helm.repair("stop-all", "--override", "db")
    start = ["start-all", "db", "--yes"]
    run(start, helm.cli.environ(), helm.root, Kill(0, "at the end of", verb="nodes.start"))
    helm.wait_ready(3)
    assert "stays: scripts" in helm.cli("forget", "db").stdout

    wait_until(lambda: not helm.cli("cleanup", "db", "--dry-run").returncode, "the locks expire", 180, 5)
    helm.do("cleanup")
    listed = helm.cli.json("cleanup", "db", "-o", "json")["leftovers"]
    assert {item["kind"] for item in listed} == {"bookkeeping"}
    container = helm.statefulset()["spec"]["template"]["spec"]["containers"][0]
    assert {"name": "ETCD_DISASTER_RECOVERY", "value": "yes"} in container["env"]
    helm.assert_manageable(3)


def test_dry_run_leaves_no_helper_pod_unless_a_plan_may_use_it(place):
    def helpers():
        return {name for name, pod in place.pods().items() if "deletionTimestamp" not in pod["metadata"]}

    place.config_files(1, image=image())
    place.wait_ready(1)
    place.run("scale", "statefulset/etcd", "--replicas=0")
    with provider_on(place) as provider:
        provider.inspector.inspect_data("etcd-0")
        assert helpers() == {"etcd-0-etcdtui"}
    assert not helpers()

    with provider_on(place) as colleague:
        with provider_on(place) as provider:
            provider.inspector.inspect_data("etcd-0")
            colleague.locking.lock_nodes("a colleague")
        assert helpers() == {"etcd-0-etcdtui"}


def test_resume_of_only_checks_hands_the_statefulset_back(kube, tmp_path):
    removal = next(operation for operation in OPERATIONS if operation.name == "remove a follower")
    with kube_staging(kube, tmp_path, CURRENT) as stage:
        play(stage, removal, "resume", Kill(0, "at the end of", verb="node.retire"), [])


def test_harmless_archives_are_removed_through_helper_pods(place, tmp_path):
    place.config_files(1)
    place.wait_ready(1)
    place.etcdctl("put", "color", "blue")
    with console_on(place, tmp_path, helper_image="localhost/busybox:latest") as console:
        console.ready(1)
        console.do("snapshot-save", directory=str(tmp_path / "saved"))
        (snapshot,) = (tmp_path / "saved").glob("*.db")
        carried_out(console.session, console.prepare("restore", snapshot=str(snapshot)))
        place.etcdctl("put", "color", "red")

        assert "removed 1 leftover" in console.do("cleanup", remove="archive")
