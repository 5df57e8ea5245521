"""After a plan, the StatefulSet's owner can apply it again, and the printed values keep the change."""

import contextlib
import json
import re
import shlex
import shutil
import subprocess
import sys

import pytest
import yaml

from tests.labs.kube.helm.client import FAILURES
from tests.labs.kube.helm.release import NAME, PASSWORD, variants
from tests.labs.kube.support import as_printed, console_on
from tests.support.releases import BUILT
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.kube, pytest.mark.timeout(1800)]
PODS = [f"{NAME}-{ordinal}" for ordinal in range(3)]


def printed_flags(output):
    return shlex.split(re.search(r"^next: to keep the change, add to .*?: `(.*)`$", output, re.MULTILINE)[1])


def container(helm):
    return helm.statefulset()["spec"]["template"]["spec"]["containers"][0]


def variables(entries):
    return sorted((e["name"], e.get("value")) for e in entries if "INITIAL_CLUSTER" not in e["name"])


def rendered_variables(helm):
    objects = filter(None, yaml.safe_load_all(helm.helm("get", "manifest", "db")))
    (data,) = (data for data in objects if data["kind"] == "StatefulSet")
    return variables(data["spec"]["template"]["spec"]["containers"][0]["env"])


def assert_handed_over(helm, strategy="RollingUpdate"):
    data = helm.statefulset()
    assert data["spec"]["updateStrategy"]["type"] == strategy
    assert "etcdtui" not in [entry["manager"] for entry in data["metadata"]["managedFields"]]
    if strategy == "RollingUpdate":
        assert (
            data["status"]["updatedReplicas"] == data["status"]["readyReplicas"] == data["spec"]["replicas"]
        )


def patch_like_earlier_versions(helm, **fields):
    template = {"spec": {"containers": [{"name": "etcd", **fields}]}}
    spec = {"updateStrategy": {"type": "OnDelete", "rollingUpdate": None}, "template": template}
    helm.place.run("patch", "sts", NAME, "--field-manager=etcdtui", "-p", json.dumps({"spec": spec}))


@pytest.mark.parametrize("variant", variants())
def test_settings_keep_the_service_ready_and_survive_an_upgrade(helm, variant):
    helm.install(variant, 3, "--set-json", 'extraEnvVars=[{"name":"OWN","value":"a, b"}]')
    compaction = ("auto-compaction-mode=periodic", "auto-compaction-retention=7h")
    output = helm.do("settings", "set", "quota-backend-bytes=3GiB", "log-level=warn", *compaction)
    assert min(helm.client.ready_counts) == 2
    assert_handed_over(helm)
    changed = variables(container(helm)["env"])
    helm.assert_manageable(3, *printed_flags(output))
    assert rendered_variables(helm) == variables(container(helm)["env"]) == changed


@pytest.mark.long
@pytest.mark.parametrize("variant", ["staying", "probing"])
def test_scaling_restarts_no_pod_and_warns_about_the_next_upgrade(helm, variant):
    before = helm.install(variant, 1).client.ready()
    warning = "the next `helm upgrade` would remove 2 of 3 members"
    assert warning in helm.cli("scale", "3", "db", "--dry-run").stdout
    output = helm.do("scale", "3")
    assert warning in output
    assert_handed_over(helm)
    assert before.items() < helm.client.ready().items()
    helm.upgrade(*printed_flags(output))
    helm.assert_intact(3)


@pytest.mark.long
def test_values_of_a_subchart_have_its_prefix(helm):
    helm.install("staying", 1)
    values, parent = yaml.safe_load(helm.helm("get", "values", "db", "-o", "yaml")), helm.root / "parent"
    shutil.copytree(helm.chart, parent / "charts" / "etcd")
    values["extraEnvVars"] = [{"name": "OF_PARENT", "value": "1"}]
    (parent / "Chart.yaml").write_text(
        "{apiVersion: v2, name: parent, version: 1.0.0, dependencies: [{name: etcd, version: '*'}]}"
    )
    (parent / "values.yaml").write_text(yaml.safe_dump({"etcd": values}))
    helm.chart = parent
    helm.upgrade("--reset-values")
    output = helm.repair("settings", "set", "quota-backend-bytes=3GiB", "log-level=warn", "--override", "db")
    assert "etcd.logLevel=warn" in printed_flags(output)
    helm.upgrade()
    warning = f"would downgrade etcd from {BUILT['3.6']} to {BUILT['3.5']}"
    assert warning in helm.cli("upgrade", BUILT["3.6"], "db", "--dry-run").stdout
    output = helm.repair("upgrade", BUILT["3.6"], "--override", "db")
    assert warning in output
    changed = container(helm)
    helm.upgrade(*printed_flags(output))
    assert (container(helm)["image"], rendered_variables(helm)) == (
        changed["image"],
        variables(changed["env"]),
    )
    helm.assert_intact(1)


@pytest.mark.long
def test_leftovers_are_healed_unless_that_would_restart_pods(helm):
    before = helm.install("staying").client.ready()
    patch_like_earlier_versions(helm, env=[{"name": "ETCD_INITIAL_CLUSTER_STATE", "value": "existing"}])
    profile = {"kind": "kube", "namespace": helm.place.name, "timeout": 4}
    profile["kubeconfig"] = str(as_printed(helm.place, helm.root, "-n", helm.place.name))
    helm.cli.config(yaml.safe_dump({"profiles": {"db": profile}}))
    helm.do("compact", "--keep", "0")
    assert_handed_over(helm)
    assert helm.client.ready() == before
    patch_like_earlier_versions(helm, env=[{"name": "ETCD_LOG_LEVEL", "value": "warn"}])
    assert f"OnDelete: Kubernetes would restart {PODS[0]}, {PODS[1]} to" in helm.do("restart", PODS[2])
    assert_handed_over(helm, "OnDelete")
    helm.do("rolling-restart")
    assert_handed_over(helm)
    helm.assert_manageable(3)


@pytest.mark.long
@pytest.mark.parametrize("variant", ["leaving", "probing"])
def test_denied_request_names_the_flag_for_the_root_password(helm, variant):
    helm.install(variant, 1)
    profile = {"kind": "kube", "kubeconfig": helm.place.kube.kubeconfig, "namespace": helm.place.name}
    helm.cli.config(yaml.safe_dump({"profiles": {"db": {**profile, "timeout": 8}}}))
    denied = helm.cli("defrag", "db", "--yes")
    print(denied)
    assert denied.returncode
    flag = re.search(r"--password-secret [^\s,]+", denied.stderr)[0].split()
    assert PASSWORD not in helm.do("compact", "--keep", "0", *flag)
    assert "has no password in typo" in helm.cli("status", "db", flag[0], f"{NAME}/typo").stderr


@pytest.mark.long
def test_cancelled_and_killed_upgrade_is_handed_over_once_it_is_resumed(helm):
    def interrupt(how, *words):
        command = [sys.executable, "-m", "etcdtui", *words, "db", "--yes"]
        before = set(helm.client.ready().values())
        with subprocess.Popen(command, env=helm.cli.environ(), stderr=subprocess.PIPE, text=True) as process:
            wait_until(lambda: before - set(helm.client.ready().values()), "a pod is replaced", 300, 0.2)
            how(process)
            return process.communicate()[1]

    helm.install("staying")
    errors = interrupt(subprocess.Popen.terminate, "upgrade", BUILT["3.6"])
    assert "keeps updateStrategy OnDelete" in errors
    assert_handed_over(helm, "OnDelete")
    helm.wait_ready(3)
    interrupt(subprocess.Popen.kill, "resume", re.search(r"resume (\w{12})", errors)[1])
    helm.wait_ready(3)
    (plan,) = helm.cli.json("plans", "db", "-o", "json")
    wait_until(
        lambda: not helm.cli("resume", plan["id"], "db", "--dry-run").returncode, "the locks expire", 180, 5
    )
    output = helm.do("resume", plan["id"])
    assert_handed_over(helm)
    helm.assert_manageable(3, *printed_flags(output))
    assert BUILT["3.6"] in container(helm)["image"]


@pytest.mark.long
def test_unready_pods_do_not_block_raising_the_quota(helm):
    helm.install(
        "staying", 3, "--set-json", 'extraEnvVars=[{"name":"ETCD_QUOTA_BACKEND_BYTES","value":"2000000"}]'
    )

    def is_full():
        for address in (pods := helm.client.ready()).values():
            with contextlib.suppress(*FAILURES):
                helm.client.call(address, "kv/put", key="AAAA", value="A" * 500_000)
        return not pods

    wait_until(is_full, "NOSPACE makes all pods unready", 300, 1)
    assert "an alarm is active" in helm.repair("settings", "set", "quota-backend-bytes=1GiB")
    assert_handed_over(helm)
    helm.assert_intact(3)


@pytest.mark.long
def test_server_side_apply_of_the_old_manifests_succeeds(place, tmp_path, monkeypatch):
    applied = []

    def apply(_, objects):
        applied.extend(objects)
        place.run("apply", "--server-side", "-f", "-", stdin=yaml.safe_dump_all(objects))

    monkeypatch.setattr(type(place), "apply", apply)
    place.config_files(1)
    place.wait_ready(1)
    with console_on(place, tmp_path) as console:
        console.ready(1)
        console.do("scale", voters=3)
        console.do("settings-set", settings="log-level=warn")
    place.apply(list(applied))
    assert place.get("sts", "etcd")["spec"]["replicas"] == 1
