"""The keys that stop, start and scale a StatefulSet, with a round trip of 50 ms to the API server.

The times are taken as in `bench.mission`. The peer takes the same steps with kubectl over the same link, and
runs etcdctl in a pod. The stopped pod is the last one, and a follower. Both sides wait until new pods are
ready, and until removed pods are gone.
"""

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
from bench.measure import Row, command, etcdctl, medians
from bench.mission import PAUSE, ROUNDS, TIMEOUT, Operator, Samples, member_id, timed
from bench.scale import RETRY_INTERVAL, SETTLE_TIME
from bench.slow_link import slow_link
from bench.ssh import ROUND_TRIP
from tests.support.kube import Kube, Place, lab_up, namespace

CLEAR_FIELD = "\x05\x15"
"""Ctrl+E and Ctrl+U."""
SCALINGS = 3
KUBELET_PERIOD = 1.0
"""Seconds between the kubelet's lists of its containers."""
WRITES_FOR_SNAPSHOT = 200
"""After 100 raft entries, etcd 3.6 sends a new member a snapshot instead of the log.

If that snapshot has the entry in which the member publishes itself, the member waits 7 s for the entry.
So each comparison gets new clusters: earlier rounds would bring only the console's cluster over the limit.
"""


def run(root: Path, quick: bool) -> Iterator[Row]:
    require_lab()
    rounds = 1 if quick else ROUNDS
    with lab_up() as lab:
        with _distant_cluster(lab, root) as place:
            ours = _stop_with_console(place, root, rounds)
        with _distant_cluster(lab, root) as place:
            peer = _stop_with_kubectl(place, rounds)

    for work, name in (("`x`: stop a pod", "stop"), ("`s`: start a pod", "start")):
        yield Row(work, "kubectl and etcdctl", "s", 1.2, *medians(ours[name], peer[name]))


def run_scaling(root: Path, quick: bool) -> Iterator[Row]:
    require_lab()
    rounds = 1 if quick else SCALINGS
    with lab_up() as lab:
        for work, writes in (
            ("`S`: scale from 3 to 5 to 3 pods", 0),
            ("the same if new members need a raft snapshot", WRITES_FOR_SNAPSHOT),
        ):
            with _distant_cluster(lab, root, writes) as place:
                with_console = _there_and_back(_scale_with_console(place, root, rounds))
            with _distant_cluster(lab, root, writes) as place:
                with_kubectl = _there_and_back(_scale_with_kubectl(place, rounds))
            yield Row(work, "kubectl and etcdctl", "s", 1.2, *medians(with_console, with_kubectl))


def _there_and_back(samples: list[float]) -> list[float]:
    return [up + down for up, down in zip(samples[::2], samples[1::2], strict=True)]


@contextlib.contextmanager
def _distant_cluster(lab: Kube, root: Path, writes: int = 0) -> Iterator[Place]:
    """Yield three pods behind the slow link. The first one leads."""
    with namespace(lab) as place:
        place.config_files(3)
        place.wait_ready(3)
        _etcdctl(place, "endpoint", "health", "--cluster")
        leader = member_id(_etcdctl(place, "endpoint", "status", "-w", "json"))
        urls = ",".join(f"http://{place.host(pod)}:2379" for pod in place.ready())
        _etcdctl(place, f"--endpoints={urls}", "move-leader", leader)
        address = place.pods()["etcd-0"]["status"]["podIP"]
        for number in range(writes):
            command(*etcdctl(f"http://{address}:2379"), "put", "key", number)

        config = yaml.safe_load(lab.run("config", "view", "--minify", "--flatten"))
        cluster = config["clusters"][0]["cluster"]
        with slow_link(urlsplit(cluster["server"]).port, ROUND_TRIP) as port:
            cluster["server"] = f"https://127.0.0.1:{port}"
            (root / "kubeconfig").write_text(yaml.safe_dump(config))
            distant = replace(place, kube=replace(lab, kubeconfig=str(root / "kubeconfig")))
            # This fills kubectl's cache of the API's resources.
            distant.run("get", "statefulset,pods")
            yield distant


def _open_console(place: Place, root: Path) -> contextlib.closing[Operator]:
    profile = place.profile(statefulset="etcd")
    (root / "config.yaml").write_text(yaml.safe_dump({"profiles": {"pods": profile}}))
    return contextlib.closing(Operator(["pods", "--config", str(root / "config.yaml")]))


def _delays(rounds: int) -> list[float]:
    """Spread the rounds evenly over the kubelet's period.

    Each action ends when the kubelet has listed its containers. After a fixed pause, the next one would
    always begin at the same point of that period, which differs between the two sides.
    """
    return [KUBELET_PERIOD * number / rounds for number in range(rounds)]


def _stop_with_console(place: Place, root: Path, rounds: int) -> Samples:
    with _open_console(place, root) as operator:
        operator.select(2)
        for delay in _delays(rounds):
            for name, key in (("stop", "x"), ("start", "s")):
                time.sleep(delay)
                operator.perform(name, key)
    return operator.samples


def _scale_with_console(place: Place, root: Path, rounds: int) -> list[float]:
    with _open_console(place, root) as operator:
        operator.select(0)
        for _ in range(rounds):
            for voters in (5, 3):
                time.sleep(SETTLE_TIME - PAUSE)
                operator.wait("Enter: review", operator.console.press("S"))
                operator.perform("scale", f"{CLEAR_FIELD}{voters}\r")
            _delete_old_volumes(place)
    return operator.samples["scale"]


def _stop_with_kubectl(place: Place, rounds: int) -> Samples:
    samples: Samples = defaultdict(list)
    for delay in _delays(rounds):
        for name, change in (("stop", _stop_pod), ("start", _start_pod)):
            time.sleep(delay)
            timed(samples[name], change, place, 2)
    return samples


def _scale_with_kubectl(place: Place, rounds: int) -> list[float]:
    samples: list[float] = []
    members: dict[int, str] = {}
    time.sleep(PAUSE)
    for _ in range(rounds):
        for change in (_grow, _shrink):
            time.sleep(SETTLE_TIME - PAUSE)
            timed(samples, change, place, members)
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
