"""Incidents from public reports. The first finding names the cause, and its advice repairs the cluster."""

import os
import re
import signal

import pytest

from tests.labs.kube.incidents import Scene
from tests.support.kube import image
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.kube, pytest.mark.long, pytest.mark.timeout(900)]
PODS = ("etcd-0", "etcd-1", "etcd-2")


@pytest.fixture
def scene(in_the_lab, place, tmp_path):
    return Scene(place, tmp_path)


def test_ordered_pods_wait_for_each_other_after_a_restart(scene, place):
    """etcd-io/etcd-operator#130"""
    scene.start()
    place.run("delete", "sts", "etcd")
    wait_until(lambda: not place.pods(), "the pods are gone", 120, 1)
    scene.spec["podManagementPolicy"] = "OrderedReady"
    scene.apply()
    scene.wait_logged("etcd-0", "election")
    assert "set `podManagementPolicy: Parallel`" in scene.diagnose()
    scene.run_commands()
    scene.spec["podManagementPolicy"] = "Parallel"
    scene.apply()
    scene.assert_whole(3)


def test_members_are_listed_with_the_addresses_of_earlier_pods(scene, place):
    """etcd-io/etcd#8870"""
    script = f"""
        address() {{
            until ping -c1 -W1 $1.{scene.zone} | grep -m1 -oE '[0-9]+(\\.[0-9]+){{3}}'; do sleep 1; done
        }}
        for pod in {" ".join(PODS)}; do all=$all,$pod=http://`address $pod`:2380; done
        export ETCD_INITIAL_CLUSTER=${{all#,}}
        export ETCD_INITIAL_ADVERTISE_PEER_URLS=http://`address $POD_NAME`:2380
        exec etcd
    """
    del scene.settings["initial-cluster"], scene.settings["initial-advertise-peer-urls"]
    scene.etcd["command"] = ["sh", "-c", script]
    scene.start()
    place.delete_pods(*PODS)
    for pod in PODS:
        scene.wait_logged(pod, "election")
    scene.zone = f"etcd.{place.name}.svc"
    assert f"`POD.{scene.zone}` into etcd's initial-advertise-peer-urls" in scene.diagnose()
    scene.name_members(3)
    scene.etcd["command"] = ["etcd"]
    scene.apply()
    scene.run_commands()
    scene.assert_whole(3)


def test_start_script_has_a_syntax_error(scene):
    """kubernetes/kubernetes#108005"""
    scene.etcd["command"] = ["sh", "-ec", "ID=${HOSTNAME^^}; exec etcd"]
    scene.apply()
    scene.wait_restarts("etcd-2")
    first = scene.diagnose()
    assert "bad substitution" in first and "correct the `command`" in first
    scene.etcd["command"] = ["sh", "-ec", "exec etcd"]
    scene.apply()
    scene.run_commands("delete")
    scene.assert_whole(3)


def test_corrected_image_does_not_reach_the_broken_pod(scene):
    """kubernetes/kubernetes#92701"""
    scene.name_members(1)
    scene.spec["podManagementPolicy"] = "OrderedReady"
    scene.start()
    scene.etcd["image"] = "localhost/etcd:v3.5.999"
    scene.etcd["imagePullPolicy"] = "Never"
    scene.apply()
    wait_until(lambda: "ErrImage" in str(scene.status("etcd-0")), "the image is missing", 120, 1)
    scene.etcd["image"] = image()
    scene.apply()
    first = scene.diagnose()
    assert "v3.5.999" in first and "has not replaced the pod" in first
    scene.run_commands()
    scene.assert_whole(1)


def test_replicas_are_raised_without_adding_a_member(scene):
    """bitnami/charts#4393"""
    scene.name_members(1)
    scene.start()
    scene.name_members(2)
    scene.settings["initial-cluster-state"] = "existing"
    scene.apply()
    scene.wait_restarts("etcd-1")
    assert "etcd-1 is not a member of this cluster" in scene.diagnose()
    scene.run_commands()
    scene.assert_whole(2)


def test_pod_without_persistence_is_deleted(scene, place):
    """bitnami/charts#901"""
    del scene.spec["volumeClaimTemplates"]
    scene.pod["volumes"] = [{"name": "data", "emptyDir": {}}]
    scene.start()
    place.delete_pods("etcd-0")
    scene.wait_restarts("etcd-0")
    first = scene.diagnose()
    assert "{type: OnDelete}" in first and "initial-cluster-state to `existing`" in first
    scene.spec["updateStrategy"] = {"type": "OnDelete", "rollingUpdate": None}
    scene.settings["initial-cluster-state"] = "existing"
    scene.apply()
    for command in re.findall(r"`etcdctl (.*?)`", first):
        place.etcdctl(*command.split(), pod="etcd-1")
    scene.run_commands()
    scene.assert_whole(3)


def test_pre_stop_hook_has_removed_the_member(scene, place):
    """bitnami/charts#14594"""
    leave = 'etcdctl member remove `etcdctl member list | grep ", $POD_NAME," | cut -d, -f1`'
    scene.etcd["lifecycle"] = {
        "preStop": {"exec": {"command": ["sh", "-c", f"until {leave}; do sleep 1; done"]}}
    }
    scene.start()
    place.delete_pods("etcd-1")
    scene.wait_restarts("etcd-1")
    assert "fix: etcdtui replace-member etcd-1" in scene.diagnose()
    scene.run_commands()
    scene.assert_whole(3)


def test_data_has_outgrown_the_memory_limit(scene, place):
    """SAP-archive/helm-broker#129"""
    scene.name_members(1)
    scene.start()
    fill = "for n in `seq 40`; do head -c 1000000 /dev/zero | tr '\\0' x | etcdctl put big$n; done"
    place.run("exec", "etcd-0", "--", "sh", "-c", fill)
    scene.etcd["resources"] = {"limits": {"memory": "30Mi"}}
    scene.apply()
    scene.wait_restarts("etcd-0")
    assert "raise `resources.limits.memory`" in scene.diagnose()
    scene.etcd["resources"] = {"limits": {"memory": "500Mi"}}
    scene.apply()
    scene.run_commands()
    scene.assert_whole(1)


def test_listen_url_has_a_host_name(scene):
    """kubernetes/kubernetes#72128"""
    scene.settings["listen-peer-urls"] = "http://$(POD_NAME).etcd:2380"
    scene.apply()
    scene.wait_restarts("etcd-2")
    first = scene.diagnose()
    assert "listen-peer-urls" in first and "0.0.0.0" in first
    scene.settings["listen-peer-urls"] = "http://0.0.0.0:2380"
    scene.apply()
    scene.run_commands()
    scene.assert_whole(3)


@pytest.mark.parametrize("name", ["etcd", "etcd-distroless"])
def test_frozen_pod_is_not_taken_for_a_firewall(scene, name):
    scene.etcd["image"] = image().replace("/etcd:", f"/{name}:")
    scene.start()
    pid = scene.place.pid_of("etcd-2")
    os.kill(pid, signal.SIGSTOP)
    try:
        first = scene.diagnose()
    finally:
        os.kill(pid, signal.SIGCONT)
    assert "etcd-2 is frozen" in first and "firewall" not in scene.report
    scene.assert_whole(3)


def test_headless_service_is_missing(scene):
    """etcd-io/etcd#11654"""
    service, scene.service, scene.zone = scene.service, None, "etcd"
    scene.name_members(3)
    scene.settings["initial-advertise-peer-urls"] = "http://$(POD_NAME):2380"
    scene.apply()
    scene.wait_logged("etcd-2", "no such host")
    assert "create Service etcd" in scene.diagnose() and "delete pvc" not in scene.report
    scene.service = service
    scene.apply()
    scene.run_commands()
    scene.assert_whole(3)
