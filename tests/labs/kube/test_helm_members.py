"""Scaling a Helm release and replacing its members, whatever the pods' start scripts would do."""

import json
import re
import shlex
import shutil
import threading

import pytest

from tests.labs.kube.helm.build import VARIANTS
from tests.labs.kube.helm.release import variants
from tests.labs.kube.support import console_on
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.kube, pytest.mark.timeout(1500)]
SCRIPTS = "/opt/bitnami/scripts/etcd"


def assert_template_lists(helm, count):
    (container,) = helm.statefulset()["spec"]["template"]["spec"]["containers"]
    (listed,) = (entry["value"] for entry in container["env"] if entry["name"] == "ETCD_INITIAL_CLUSTER")
    assert re.findall(r"db-etcd-(\d)=", listed) == list(map(str, range(count)))
    assert "command" not in container


def member_ids(helm):
    address = next(iter(helm.client.ready().values()))
    return {m.get("name"): int(m["ID"]) for m in helm.client.read(address, "cluster/member/list")["members"]}


def volume_uid(helm, pod):
    return helm.place.get("pvc", f"data-{pod}")["metadata"]["uid"]


def container_status(helm, pod):
    return helm.place.pods().get(pod, {}).get("status", {}).get("containerStatuses", [{}])[0]


def follow_diagnosis(helm, pod):
    """Wait until a pod crash-loops, and run the only membership change that `diagnose` may recommend."""
    wait_until(lambda: container_status(helm, pod).get("restartCount", 0) > 1, f"{pod} crash-loops", 200, 1)
    report = helm.cli("diagnose", "db").stdout
    print(report)
    assert f"etcdtui replace-member {pod}" in report and "etcdtui scale" not in report
    helm.do("replace-member", pod)


def failure_of(helm, *words):
    result = helm.cli(*words, "db", "--yes")
    print(result.stdout + result.stderr)
    assert result.returncode != 0
    return " ".join((result.stdout + result.stderr).split())


@pytest.mark.parametrize("variant", variants(in_ci="probing"))
def test_one_replica_grows_to_three_and_is_replaced(helm, variant):
    helm.install(variant, 1)
    helm.do("scale", "3")
    helm.assert_intact(3)
    helm.do("replace-member", "db-etcd-0")
    assert_template_lists(helm, 3)
    helm.assert_manageable(3)


@pytest.mark.long
@pytest.mark.parametrize("variant", VARIANTS)
def test_release_grows_and_shrinks(helm, variant):
    helm.install(variant, 3, etcd="3.6")
    for command, count in (
        ("scale 5", 5),
        ("remove-member db-etcd-4", 4),
        ("scale 1", 1),
        ("add-member", 2),
        ("scale 3", 3),
    ):
        helm.do(*command.split())
        assert_template_lists(helm, count)
        helm.assert_intact(count)
    helm.assert_manageable(3)


@pytest.mark.long
@pytest.mark.parametrize("variant", ["staying", "leaving"])
def test_healthy_member_and_lost_volume_are_replaced(helm, variant):
    """The scripts of the third variant replace a lost volume's member themselves."""
    helm.install(variant, 3)
    before = member_ids(helm)
    helm.do("replace-member", "db-etcd-1")
    helm.assert_intact(3)
    shutil.rmtree(helm.volume("db-etcd-0") / "data")
    helm.place.delete_pods("db-etcd-0")
    follow_diagnosis(helm, "db-etcd-0")
    assert [name for name, _ in before.items() & member_ids(helm).items()] == ["db-etcd-2"]
    assert_template_lists(helm, 3)
    helm.assert_manageable(3)


@pytest.mark.long
@pytest.mark.parametrize("variant", ["staying", "leaving"])
def test_removed_and_corrupt_members_are_replaced(helm, variant):
    """The scripts of the third variant repair both cases themselves."""
    helm.install(variant, 3)
    login = [f"--user=root:{helm.password}"] if helm.password else []
    removed = f"{member_ids(helm)['db-etcd-1']:x}"
    helm.place.run("exec", "db-etcd-2", "--", "etcdctl", *login, "member", "remove", removed)
    follow_diagnosis(helm, "db-etcd-1")
    helm.assert_intact(3)
    database = helm.volume("db-etcd-0") / "data/member/snap/db"
    with database.open("r+b") as file:
        helm.place.run("exec", "db-etcd-0", "--", "sh", "-c", "kill 1")
        file.write(b"\xff" * database.stat().st_size)
    follow_diagnosis(helm, "db-etcd-0")
    helm.assert_manageable(3)


def test_new_pod_that_bootstraps_a_cluster_is_stopped_and_keeps_its_volume(helm):
    command = ["sh", "-c", f"exec {SCRIPTS}/entrypoint.sh {SCRIPTS}/run.sh"]
    helm.install("staying", 1, "--set-json", f"command={json.dumps(command)}")
    assert "db-etcd-1 may bootstrap a second cluster" in failure_of(helm, "scale", "3")
    assert helm.statefulset()["metadata"]["generation"] == 1
    assert "db-etcd-1 reports cluster ID" in failure_of(helm, "scale", "3", "--override", "db")
    assert list(helm.place.pods()) == ["db-etcd-0"]
    helm.do("scale", "1")
    assert "holds the data of another cluster" in failure_of(helm, "scale", "3", "--override", "db")
    assert (helm.volume("db-etcd-1") / "data/member").is_dir()
    helm.assert_intact(1)


@pytest.mark.long
def test_middle_pod_that_restarts_as_another_cluster_is_halted(helm):
    helm.install("staying", 3)
    pod = "db-etcd-1"
    volume = volume_uid(helm, pod)
    restore = "etcdctl snapshot save copy && etcdutl snapshot restore copy --data-dir other"
    swap = f"cd /bitnami/etcd && {restore} && mv data old && mv other data"
    helm.place.run("exec", pod, "--", "sh", "-c", swap)
    assert f"{pod} reports cluster ID" in failure_of(helm, "restart", pod)
    assert "running" not in container_status(helm, pod)["state"]
    helm.wait_ready(2)
    report = " ".join(helm.cli("diagnose", "db").stdout.split())
    print(report)
    assert "holds the data of another cluster" in failure_of(helm, "replace-member", pod)
    assert volume_uid(helm, pod) == volume
    helm.do(*shlex.split(re.search(r"`etcdtui (replace-member [^`]*) db`", report)[1]))
    helm.assert_intact(3)


@pytest.mark.long
def test_interrupted_join_is_undone_and_resumed(helm, tmp_path):
    def interrupt(console):
        plan, cancel = console.prepare("add-member"), threading.Event()

        def progress(report):
            if plan.steps[report.step_index].verb == "node.prepare" and report.phase == "done":
                cancel.set()

        assert console.session.execute(plan, progress=progress, cancel=cancel).outcome == "cancelled"
        return plan.id

    helm.install("staying", 1)
    original = helm.statefulset()["spec"]
    with console_on(helm.place, tmp_path / "state" / "etcdtui", name="db") as console:
        console.ready(1)
        helm.do("undo", interrupt(console))
        assert helm.statefulset()["spec"] == original
        plan_id = interrupt(console)
    helm.restart("db-etcd-0")
    helm.do("resume", plan_id)
    assert_template_lists(helm, 2)
    helm.assert_intact(2)
