"""Three pods in the Kubernetes lab: one poll, and how soon a deleted pod is noticed."""

import os
import queue
import time
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

from bench.measure import Row, interleave, medians
from bench.status import BarePoll, OurPoll
from bench.terminal import Terminal
from etcdtui.config.remote import KubeProfile
from etcdtui.model.cluster import ClusterState, RunState
from etcdtui.providers.kube.provider import KubeProvider
from etcdtui.runtime.session import Session
from tests.labs.kube import settings
from tests.support.kube import Place, lab_up, namespace
from tests.support.tools import missing
from tests.support.waiting import wait_until

POD = "etcd-2"


def require_lab() -> Path:
    """Return the lab's kubectl, or skip the part."""
    if os.geteuid() != 0:
        missing("root for the Kubernetes lab", "run it as root on Debian")
    kubectl = settings.from_environment().bin_dir / "kubectl"
    if not kubectl.with_name("kubelet").exists():
        missing("the Kubernetes lab", "make lab-kube")
    return kubectl


def run(_root: Path, quick: bool) -> Iterator[Row]:
    kubectl = require_lab()
    with lab_up() as lab, namespace(lab) as place:
        place.config_files(3)
        place.wait_ready(3)
        with closing(connect(place)) as provider, closing(OurPoll(provider, 3)) as ours:
            ours.poll()
            with closing(BarePoll([provider.dial(url).target.address for url in provider.seeds()])) as bare:
                figures = interleave(ours.poll, bare.poll, 5 if quick else 41, warm_up=True)
        yield Row("one poll of 3 pods", "etcd3 through the same port-forwards", "ms", 1.3, *figures)
        samples = [_delete_pod(place, kubectl) for _ in range(1 if quick else 5)]
        figures = medians(*map(list, zip(*samples, strict=True)))
        yield Row("a deleted pod is noticed", "`kubectl get pods --watch`", "ms", 1.3, *figures)


def connect(place: Place) -> KubeProvider:
    profile = KubeProfile(
        name="bench",
        context=place.kube.context,
        namespace=place.name,
        statefulset="etcd",
        kubeconfig=Path(place.kube.kubeconfig),
    )
    provider = KubeProvider(profile)
    provider.connect()
    return provider


def _delete_pod(place: Place, kubectl: Path) -> tuple[float, float]:
    """Return the milliseconds until each side reports the deletion. Both clocks start before kubectl does."""
    noticed: queue.SimpleQueue[float] = queue.SimpleQueue()

    def receive(state: ClusterState) -> None:
        # kubectl reports the change of the pod, so that counts here, too. etcd stops later.
        node = state.node(POD)
        if node is None or node.brief == "terminating" or node.run_state is not RunState.RUNNING:
            noticed.put(time.monotonic())

    place.wait_ready(3)
    argv = [str(kubectl), f"--kubeconfig={place.kube.kubeconfig}", f"--context={place.kube.context}",
            "-n", place.name, "get", "pods", POD, "--watch"]  # fmt: skip
    with (
        closing(Session(connect(place), profile="bench", timeout=3.0)) as session,
        closing(Terminal(argv)) as watch,
    ):
        session.start()
        wait_until(lambda: len(session.fresh(5).answers) == 3, "three responses")
        watch.wait_for("Running")
        session.subscribe(receive)
        began = time.monotonic()
        place.run("delete", "pod", POD, "--grace-period=0", "--force", "--wait=false")
        ours, peer = noticed.get(timeout=30), watch.wait_for("Terminating", since=began)
    assert ours > began, "the pod was not running before it was deleted"
    return (ours - began) * 1000, (peer - began) * 1000
