"""The manual's examples on Kubernetes, and the kubectl commands that etcdtui suggests, in a terminal."""

import os
import re
import shutil
from pathlib import Path

import pytest
import yaml

from etcdtui.exit_codes import NO_QUORUM, WARNINGS
from tests.examples.shell import shell
from tests.labs.kube.support import names
from tests.support.kube import _kubectl
from tests.support.waiting import wait_until

__all__ = ["shell"]
pytestmark = [pytest.mark.kube, pytest.mark.timeout(1200), pytest.mark.usefixtures("in_the_lab")]


@pytest.fixture(autouse=True)
def operator(shell, kube):
    shutil.copy(kube.kubeconfig, shell.home / "prod.conf")
    shell.cli.env["KUBECONFIG"] = kube.kubeconfig
    shell.cli.env["PATH"] = f"{Path(_kubectl(kube.lab)).parent}{os.pathsep}{os.environ['PATH']}"
    shell.replacements["--context prod"] = f"--context {kube.context}"
    shell.configure()


@pytest.mark.long
def test_suggested_kubectl_ignores_the_current_context(shell, place):
    """The current context, and a context of the same name in the usual kubeconfig, lead nowhere."""
    config = yaml.safe_load(Path(place.kube.kubeconfig).read_text())
    config["clusters"].append({"name": "nowhere", "cluster": {"server": "http://127.0.0.1:1"}})
    config["contexts"].append({"name": "other", "context": {"cluster": "nowhere"}})
    config["current-context"] = "other"
    (shell.home / "my prod.conf").write_text(yaml.safe_dump(config))
    config["contexts"][0]["context"] = {"cluster": "nowhere"}
    (shell.home / "usual.conf").write_text(yaml.safe_dump(config))
    shell.cli.env["KUBECONFIG"] = str(shell.home / "usual.conf")

    where = {"context": place.kube.context, "namespace": place.name}
    shell.configure(prod={"kind": "kube", "kubeconfig": str(shell.home / "my prod.conf"), **where})
    place.config_files(1, resources={"requests": {"cpu": "999"}})
    wait_until(lambda: "Insufficient cpu" in str(place.pods()), "the scheduler rejects the pod")

    output = shell.run("etcdtui diagnose prod", NO_QUORUM)
    (edit,) = set(re.findall(r"`(kubectl [^`]* edit [^`]*)`", output))
    shell.run(f"KUBE_EDITOR='sed -i /cpu:/s/999/10m/' {edit}")
    assert place.run("get", "sts", "etcd", "-o", "jsonpath={..containers[0].resources.requests.cpu}") == "10m"


@pytest.mark.long
def test_statefulset(shell, place):
    shell.replacements["-n etcd"] = f"-n {place.name}"
    place.config_files(3)
    place.wait_ready(3)
    place.etcdctl("put", "/kept", "yes")

    for line in (
        "etcdtui launch --context prod -n etcd",
        "etcdtui launch --context prod -n etcd --read-only",
        "etcdtui launch --kubeconfig prod.conf -n etcd",
    ):
        shell.console(line)
    for line in ("etcdtui status --context prod -n etcd", "kubectl etcdtui -n etcd status"):
        assert f"{place.members()[0]['ID']:x}" in shell.table(line)
    assert "serves clients" in shell.table("etcdtui diagnose --context prod -n etcd", (0, WARNINGS))

    shell.run("etcdtui adopt k8s --context prod -n etcd")
    assert "ok: " in shell.table("etcdtui doctor k8s")
    assert place.members()[0]["peerURLs"][0] in shell.table("etcdtui members k8s")
    before = {pod["metadata"]["uid"] for pod in place.pods().values()}
    shell.run("etcdtui rolling-restart k8s")
    assert before.isdisjoint(pod["metadata"]["uid"] for pod in place.pods().values())
    shell.run("etcdtui scale 5 k8s")
    assert len(names(place)) == 5 and "yes" in place.etcdctl("get", "/kept", pod="etcd-4")

    where = {"context": place.kube.context, "namespace": place.name}
    shell.configure(prod={"kind": "kube", **where, "snapshots": {"to": "s3://bucket/prod/"}})
    shell.run("etcdtui render cronjob prod --image registry.example/etcdtui:1 | kubectl apply -f -")
    assert place.run("get", "cronjobs", "-o", "jsonpath={..image}") == "registry.example/etcdtui:1"


@pytest.mark.long
def test_helm_release(shell, helm):
    shell.replacements["milvus"] = helm.place.name
    helm.install("staying")
    shell.configure()
    shell.console("etcdtui launch --context prod -n milvus")


@pytest.mark.long
def test_password_of_a_helm_release_is_used_after_a_yes(shell, helm):
    shell.replacements["-n etcd"] = f"-n {helm.place.name}"
    helm.install("probing", 1)
    output = shell.run("etcdtui user list --context prod -n etcd")
    assert "Log in as root with the password in Secret" in output and output.endswith("\nroot")


@pytest.mark.long
def test_wizard_saves_a_profile_and_opens_its_review(shell, place):
    shell.replacements["-n etcd"] = f"-n {place.name}"
    with shell.started("etcdtui bootstrap --context prod -n etcd") as terminal:
        terminal.wait_for("Cluster name")
        terminal.press(*["PageDown"] * 5)
        terminal.wait_for("y: save the profile", 60)
        terminal.press("y")
        terminal.wait_for("y: run", 60)
    assert f"namespace: {place.name}" in shell.cli("render", "etcd").stdout
    assert not place.get("statefulsets")["items"]
