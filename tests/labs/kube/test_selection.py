"""Selecting an etcd cluster from several candidates in the console, including static pods."""

import json
import os
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from etcdtui.config.profiles import UiSettings
from etcdtui.config.remote import KubeProfile
from etcdtui.model.cluster import State
from etcdtui.providers.discovery import in_context
from etcdtui.providers.kube.statefulset.selection import SYSTEM
from etcdtui.providers.kube.static_pods import StaticPods
from etcdtui.runtime.fleet import Fleet
from etcdtui.ui.input import CURSOR_QUERY_TIMEOUT
from tests.cli.command import Cli
from tests.labs.kube import settings
from tests.labs.kube.support import as_printed, on_a_terminal, read_until, where
from tests.support.kube import Kube, Place, image
from tests.support.leaks import close_at_random_moments
from tests.support.pki import make_pki
from tests.support.static_pod import as_kubeadm_names, start, static_etcd
from tests.support.waiting import wait_until

pytestmark = [pytest.mark.kube, pytest.mark.timeout(240)]

CLIENT = 22379
"""Client port of the first static pod. Its peer port is one higher."""


@pytest.fixture(scope="module")
def static_pod(kube: Kube, tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Yield the name of an etcd static pod.

    The lab also starts an events etcd; other clusters use kubeadm's.
    """
    if not kube.lab:
        found = json.loads(kube.run("-n", "kube-system", "get", "pods", "-l", "component=etcd", "-o", "json"))
        if not found["items"]:
            pytest.skip("this cluster has no static pod of kubeadm's")
        yield found["items"][0]["metadata"]["name"]
        return
    lab = settings.from_environment()
    made = make_pki(tmp_path_factory.mktemp("pki"), dns=("kubelab",), ips=(lab.node_ip, "127.0.0.1"))
    pki = as_kubeadm_names(made)
    files = []
    for port, called in ((CLIENT, "etcd"), (CLIENT + 10, "etcd-events")):
        files.append(start(static_etcd(called, port, lab.node_ip, pki, image())))
    name = f"etcd-{lab.node}"

    def ready() -> bool:
        pods = json.loads(kube.run("-n", "kube-system", "get", "pods", "-o", "json"))["items"]
        states = [
            p["status"].get("containerStatuses") or [{}]
            for p in pods
            if p["metadata"]["name"].startswith("etcd-")
        ]
        return len(states) == len(files) and all(s[0].get("ready") for s in states)

    try:
        wait_until(ready, "the static pod runs and is healthy", 120, 0.3)
        yield name
    finally:
        for file in files:
            file.unlink()


@pytest.fixture
def rights(kube: Kube, tmp_path: Path) -> Iterator[Path]:
    """A kubeconfig with only the permissions that `etcdtui rights --static-pods` prints."""
    yield as_printed(Place(kube, SYSTEM), tmp_path, "--static-pods")
    kube.run("-n", SYSTEM, "delete", "role,rolebinding,serviceaccount", "etcdtui-read-only")


@pytest.mark.long
def test_static_pods_support_status_and_maintenance_but_not_restart(
    kube: Kube, static_pod: str, rights: Path, tmp_path: Path
) -> None:
    cli = Cli(tmp_path, {"KUBECONFIG": str(rights)})
    name = ("--context", kube.context, "--static-pods")
    (row,) = cli.json("status", *name, "-o", "json", "--timeout", "10s")
    # kubeadm names the member after its host, and the pod is `etcd-<host>`.
    assert static_pod.endswith(row["name"]) and row["state"] == str(State.LEADER)

    def healthy() -> bool:
        """Run a health check. The only tolerated failure is the 5 s timeout on a busy machine."""
        health = cli("health", *name)
        assert "can neither start, stop nor restart them" in health.stdout
        assert health.returncode == 0 or "deadline exceeded" in health.stderr, health.stderr
        return health.returncode == 0

    wait_until(healthy, "it is healthy", 60)
    done = cli("defrag-member", row["name"], *name, "--yes", "--override", kube.context)
    assert done.returncode == 0, done.stderr
    refused = cli("restart", row["name"], *name, "--yes")
    assert refused.returncode == 2 and "kube" in refused.stderr
    adopted = cli("adopt", "plane", *name)
    assert adopted.returncode == 0 and "static_pods: true" in adopted.stdout, adopted.stderr
    (again,) = cli.json("status", "plane", "-o", "json", "--timeout", "10s")
    assert again["name"] == row["name"]


@pytest.mark.long
@pytest.mark.usefixtures("static_pod")
def test_closed_sessions_on_static_pods_leave_nothing_behind(kube: Kube) -> None:
    close_at_random_moments(lambda: StaticPods(where(Place(kube, SYSTEM), static_pods=True)))


@pytest.mark.long
def test_console_prompts_for_a_cluster_and_opens_the_choice(place: Place, tmp_path: Path) -> None:
    objects = [o for o in place.manifests("config-files") if o["kind"] == "StatefulSet"]
    for name in ("one", "two"):
        objects[0]["metadata"]["name"] = name
        objects[0]["spec"]["replicas"] = 0
        place.apply(objects)
    profiles, _ = in_context(place.kube.context, place.kube.environ())
    matches = {p.statefulset for p in profiles if isinstance(p, KubeProfile) and p.namespace == place.name}
    assert matches == {"one", "two"}
    file = Path(place.kube.kubeconfig) if place.kube.kubeconfig else None
    profile = KubeProfile(name="both", context=place.kube.context, namespace=place.name, kubeconfig=file)
    fleet = Fleet([profile], lambda _: UiSettings())
    fleet.start()
    names = {f"both/{place.name}/{name}" for name in ("one", "two")}
    wait_until(lambda: {summary.name for summary in fleet.summaries()} == names, "each has a line", 30)
    fleet.close()
    cli = Cli(tmp_path, {"KUBECONFIG": place.kube.kubeconfig} if place.kube.kubeconfig else {})
    with on_a_terminal(cli, "launch", "--context", place.kube.context, "-n", place.name) as master:
        read_until(master, b"Select an etcd cluster")
        # This pty never confirms that the panel is drawn, so keys are only accepted after a timeout.
        time.sleep(3 * CURSOR_QUERY_TIMEOUT)
        os.write(master, b"j\r")
        read_until(master, f"StatefulSet {place.name}/two: 0 wanted".encode())
