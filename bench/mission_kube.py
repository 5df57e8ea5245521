"""The keys that stop, start and scale a StatefulSet, with a round trip of 50 ms to the API server.

The times are taken as in `bench.mission`. The peer takes the same steps with kubectl over the same link, and
runs etcdctl in a pod. The stopped pod is the last one, and a follower. Both sides wait until new pods are
ready, and until removed pods are gone.
"""

from __future__ import annotations

import contextlib
import json
import time
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from urllib.parse import urlsplit

import yaml

from bench.kube import require_lab
from bench.measure import Row, medians
from bench.mission import PAUSE, ROUNDS, TIMEOUT, Operator, Samples, member_id, timed
from bench.scale import RETRY_INTERVAL, SETTLE_TIME
from bench.slow_link import slow_link
from bench.ssh import ROUND_TRIP
from tests.support.kube import Place, lab_up, namespace

CLEAR_FIELD = "\x05\x15"
"""Ctrl+E and Ctrl+U."""


def run(root: Path, quick: bool) -> Iterator[Row]:
    require_lab()
    rounds = 1 if quick else ROUNDS
    scalings = 1 if quick else 3
    with _distant_cluster(root) as place:
        ours = _with_console(place, root, rounds, scalings)
    with _distant_cluster(root) as place:
        peer = _with_kubectl(place, rounds, scalings)

    for work, name in (("`x`: stop a pod", "stop"), ("`s`: start a pod", "start")):
        yield Row(work, "kubectl and etcdctl", "s", 1.2, *medians(ours[name], peer[name]))
    figures = medians(_there_and_back(ours["scale"]), _there_and_back(peer["scale"]))
    yield Row("`S`: scale from 3 to 5 to 3 pods", "kubectl and etcdctl", "s", 1.2, *figures)


def _there_and_back(samples: list[float]) -> list[float]:
    return [up + down for up, down in zip(samples[::2], samples[1::2], strict=True)]


@contextlib.contextmanager
def _distant_cluster(root: Path) -> Iterator[Place]:
    """Yield three pods behind the slow link. The first one leads."""
    with lab_up() as lab, namespace(lab) as place:
        place.config_files(3)
        place.wait_ready(3)
        _etcdctl(place, "endpoint", "health", "--cluster")
        leader = member_id(_etcdctl(place, "endpoint", "status", "-w", "json"))
        urls = ",".join(f"http://{place.host(pod)}:2379" for pod in place.ready())
        _etcdctl(place, f"--endpoints={urls}", "move-leader", leader)

        config = yaml.safe_load(lab.run("config", "view", "--minify", "--flatten"))
        cluster = config["clusters"][0]["cluster"]
        with slow_link(urlsplit(cluster["server"]).port, ROUND_TRIP) as port:
            cluster["server"] = f"https://127.0.0.1:{port}"
            (root / "kubeconfig").write_text(yaml.safe_dump(config))
            yield replace(place, kube=replace(lab, kubeconfig=str(root / "kubeconfig")))


def _with_console(place: Place, root: Path, rounds: int, scalings: int) -> Samples:
    profile = {
        "kind": "kube",
        "kubeconfig": place.kube.kubeconfig,
        "context": place.kube.context,
        "namespace": place.name,
        "statefulset": "etcd",
    }
    (root / "config.yaml").write_text(yaml.safe_dump({"profiles": {"pods": profile}}))

    with contextlib.closing(Operator(["pods", "--config", str(root / "config.yaml")])) as operator:
        operator.select(2)
        for _ in range(rounds):
            operator.perform("stop", "x")
            operator.perform("start", "s")

        for _ in range(scalings):
            for voters in (5, 3):
                time.sleep(SETTLE_TIME - PAUSE)
                operator.wait("Enter: review", operator.console.press("S"))
                operator.perform("scale", f"{CLEAR_FIELD}{voters}\r")
            _delete_old_volumes(place)
    return operator.samples


def _with_kubectl(place: Place, rounds: int, scalings: int) -> Samples:
    samples: Samples = defaultdict(list)
    # This fills kubectl's cache of the API's resources.
    place.run("get", "statefulset,pods")
    for _ in range(rounds):
        timed(samples["stop"], _stop_pod, place, 2)
        timed(samples["start"], _start_pod, place, 2)

    members: dict[int, str] = {}
    for _ in range(scalings):
        for change in (_grow, _shrink):
            time.sleep(SETTLE_TIME - PAUSE)
            timed(samples["scale"], change, place, members)
        _delete_old_volumes(place)
    return samples


def _delete_old_volumes(place: Place) -> None:
    """Let every round start like the first one."""
    place.run("delete", "pvc", "data-etcd-3", "data-etcd-4")


def _stop_pod(place: Place, ordinal: int) -> None:
    place.run("scale", "statefulset/etcd", f"--replicas={ordinal}")
    place.run("wait", "--for=delete", f"pod/etcd-{ordinal}", f"--timeout={TIMEOUT}s")
    _etcdctl(place, "endpoint", "health")


def _start_pod(place: Place, ordinal: int, learner: str = "") -> None:
    place.run("scale", "statefulset/etcd", f"--replicas={ordinal + 1}")
    _retry(place, "wait", "--for=condition=Ready", f"pod/etcd-{ordinal}")
    if learner:
        _etcdctl(place, "member", "promote", learner)
    _etcdctl(place, "endpoint", "health", "--cluster")


def _grow(place: Place, members: dict[int, str]) -> None:
    for ordinal in (3, 4):
        pods = [f"etcd-{number}" for number in range(ordinal + 1)]
        pod = pods[-1]
        url = f"http://{place.host(pod)}:2380"
        added = _etcdctl(place, "member", "add", pod, "--learner", "--peer-urls", url, "-w", "json")
        members[ordinal] = f"{json.loads(added)['member']['ID']:x}"

        settings = yaml.safe_load(place.etcd_file(pod, pods)) | {"initial-cluster-state": "existing"}
        patch = {"data": {f"{pod}.yaml": yaml.safe_dump(settings)}}
        place.run("patch", "configmap/etcd-config", "--patch", json.dumps(patch))
        _start_pod(place, ordinal, members[ordinal])


def _shrink(place: Place, members: dict[int, str]) -> None:
    for ordinal in (4, 3):
        _etcdctl(place, "member", "remove", members[ordinal])
        _stop_pod(place, ordinal)


def _etcdctl(place: Place, *words: str) -> str:
    return _retry(place, "exec", "etcd-0", "--", "etcdctl", *words)


def _retry(place: Place, *words: str) -> str:
    deadline = time.monotonic() + TIMEOUT
    while True:
        try:
            return place.run(*words)
        except RuntimeError:
            if time.monotonic() > deadline:
                raise
            time.sleep(RETRY_INTERVAL)
