"""Stages one reason of the kubelet for each kind of remedy, and carries the advice out."""

import pytest

from tests.labs.kube.incidents import Scene
from tests.support.kube import image
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.kube, pytest.mark.long, pytest.mark.timeout(900)]


@pytest.fixture
def scene(in_the_lab, place, tmp_path):
    scene = Scene(place, tmp_path)
    scene.name_members(1)
    scene.pod["terminationGracePeriodSeconds"] = 2
    return scene


def wait_for(scene, text, kind="pods", count=1):
    wait_until(lambda: scene.place.run("get", kind, "-o", "json").count(text) >= count, text, 120, 1)


def diagnose_after(scene, text, kind="pods", count=1):
    scene.apply()
    wait_for(scene, text, kind, count)
    return scene.diagnose()


def repair(scene):
    """Apply the edited template, and run the printed commands."""
    scene.apply()
    scene.run_commands("delete", "restart")
    scene.assert_whole(scene.spec["replicas"])


def shell(name, script, **fields):
    return {"name": name, "image": image(), "command": ["sh", "-c", script], **fields}


def test_pods_may_not_pull_their_image(scene):
    scene.name_members(3)
    scene.etcd |= {"image": "localhost/etcd:absent", "imagePullPolicy": "Never"}
    first = diagnose_after(scene, "ErrImageNeverPull", count=3)
    assert (
        "`imagePullPolicy`" in first
        and "likewise etcd-1, etcd-2" in first
        and scene.report.count(": pods: ") == 1
    )
    scene.etcd["image"] = image()
    repair(scene)


def test_pod_lacks_a_key_of_its_secret(scene, place):
    place.run("create", "secret", "generic", "backup", "--from-literal=user=a")
    variable = {"name": "TOKEN", "valueFrom": {"secretKeyRef": {"name": "backup", "key": "token"}}}
    scene.pod["initContainers"] = [shell("fetch", "true", env=[variable])]
    assert "add the key token to Secret backup" in diagnose_after(scene, "CreateContainerConfigError")
    place.run("patch", "secret", "backup", "-p", '{"stringData": {"token": "b"}}')
    scene.assert_whole(1)


def test_pod_has_a_command_that_its_image_lacks(scene):
    scene.etcd["command"] = ["/opt/bin/etcd"]
    assert "set the `command` of container etcd" in diagnose_after(scene, "StartError")
    scene.etcd["command"] = ["etcd"]
    repair(scene)


def test_pod_runs_a_file_that_is_not_executable(scene):
    """The shell's "Permission denied" is not about etcd's data."""
    scene.etcd["command"] = ["sh", "-c", "/etc/hosts; exit $?"]
    assert "exit code 126 (a command is not executable" in diagnose_after(scene, "BackOff", "events")
    scene.etcd["command"] = ["etcd"]
    repair(scene)


def test_pod_has_an_init_container_without_enough_memory(scene):
    limits = {"memory": "24Mi"}
    script = "sleep 1; exec dd if=/dev/zero of=/dev/null bs=60M count=1"
    scene.pod["initContainers"] = [shell("unpack", script, resources={"limits": limits})]
    assert "`resources.limits.memory` of init container unpack" in diagnose_after(scene, "OOMKilled")
    limits["memory"] = "128Mi"
    repair(scene)


def test_pod_has_a_failing_hook(scene):
    scene.etcd["lifecycle"] = {"postStart": {"exec": {"command": ["sh", "-c", "sleep 2; exit 3"]}}}
    assert "`lifecycle.postStart`" in diagnose_after(scene, "BackOff", "events")
    del scene.etcd["lifecycle"]
    repair(scene)


def test_pod_is_rejected_by_the_kubelet(scene):
    scene.pod["securityContext"] = {"sysctls": [{"name": "net.core.somaxconn", "value": "1024"}]}
    assert "`securityContext.sysctls`" in diagnose_after(scene, "SysctlForbidden", "events")
    scene.pod["securityContext"] = {}
    repair(scene)


def test_pod_is_killed_by_a_signal(scene):
    scene.etcd["command"] = ["sh", "-c", "etcd & sleep 3; kill -9 $!; wait $!"]
    first = diagnose_after(scene, "BackOff", "events")
    assert "exit code 137 (SIGKILL" in first and "`command`" not in first
    scene.run_commands("describe")


def test_pod_has_a_native_sidecar_with_a_wrong_probe(scene):
    probe = {"tcpSocket": {"port": 9}, "periodSeconds": 2, "failureThreshold": 2}
    sidecar = shell("proxy", "sleep 999", restartPolicy="Always", livenessProbe=probe)
    scene.pod["initContainers"] = [sidecar]
    assert "`livenessProbe` of sidecar proxy" in diagnose_after(scene, "BackOff", "events")
    del sidecar["livenessProbe"]
    repair(scene)


def test_pod_was_preempted(scene, place, request):
    place.kube.run("create", "priorityclass", place.name, "--value=1000")
    request.addfinalizer(lambda: place.kube.run("delete", "priorityclass", place.name))
    port = {"containerPort": 9, "hostPort": 23799}
    scene.etcd.setdefault("ports", []).append(port)
    scene.start()
    spec = {"priorityClassName": place.name, "containers": [shell("job", "true", ports=[port])]}
    job = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "job"}}
    place.apply([job | {"spec": spec | {"restartPolicy": "Never"}}])
    wait_for(scene, '"Succeeded"')
    wait_for(scene, "Created container: job", "events")
    place.run("delete", "pod", "job")
    place.wait_ready(1)
    assert "`priorityClassName`" in scene.diagnose()
    scene.pod["priorityClassName"] = place.name
    repair(scene)


def test_pod_has_no_container_runtime(scene, place, request):
    runtime = {"apiVersion": "node.k8s.io/v1", "kind": "RuntimeClass", "metadata": {"name": place.name}}
    place.apply([runtime | {"handler": "absent"}])
    request.addfinalizer(lambda: place.kube.run("delete", "runtimeclass", place.name))
    scene.pod["runtimeClassName"] = place.name
    assert "the container runtime of its node" in diagnose_after(scene, "FailedCreatePodSandBox", "events")
    place.kube.run("delete", "runtimeclass", place.name)
    place.apply([runtime | {"handler": "runc"}])
    scene.assert_whole(1)


def test_pod_that_is_initializing_has_no_fault(scene):
    scene.pod["initContainers"] = [shell("wait", "sleep 999")]
    diagnose_after(scene, "startedAt")
    assert scene.report and ": pods: " not in scene.report
