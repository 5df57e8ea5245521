"""The time without writes while a small snapshot is restored on three pods, whose image has BusyBox's tools.

The peer is a kubectl script. It restores the snapshot beside the data of the running pods. Then it scales the
StatefulSet to zero, swaps the directories in three helper pods, and scales back. It checks nothing.
"""

import base64
import contextlib
import http.client
import os
import shlex
import tempfile
import threading
import time
import urllib.request
from collections.abc import Callable, Iterator
from functools import partial
from itertools import pairwise
from pathlib import Path
from unittest import mock

from bench.kube import connect, require_lab
from bench.measure import ETCDTUI, Row, command, interleave
from bench.snapshot import save_from
from etcdtui.ops.arguments.recovery import REVISION_BUMP
from etcdtui.tasks import Tasks, parallel
from tests.support.kube import Place, image, lab_up, namespace
from tests.support.waiting import wait_until

PODS = ("etcd-0", "etcd-1", "etcd-2")
VOLUME = "/var/lib/etcd"
ROUNDS = 7
"""On both sides, the leader may or may not wait 7 s for a successor that is stopping too."""
WRITE_INTERVAL = 0.1
TIMEOUT = 120
_PUT = b'{"key": "YmVuY2g="}'
_WITHOUT_PROXY = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def run(root: Path, quick: bool) -> Iterator[Row]:
    require_lab()
    file = root / "snapshot.db"
    with lab_up() as lab, namespace(lab) as place, contextlib.ExitStack() as stack:
        place.config_files(3, image=image())
        place.wait_ready(3)
        place.etcdctl("put", "color", "blue")
        reader = stack.enter_context(contextlib.closing(connect(place))).reader()

        def urls() -> list[str]:
            addresses = (pod["status"].get("podIP") for pod in reader.pods().values())
            return [f"http://{address}:2379" for address in addresses if address]

        save_from(urls()[0], file)

        def outage(restore: Callable[[Place, Path], None]) -> float:
            place.wait_ready(3)
            return _longest_gap(urls, partial(restore, place, file))

        figures = interleave(
            partial(outage, _with_etcdtui), partial(outage, _with_kubectl), 1 if quick else ROUNDS
        )
    yield Row("time without writes in a restore on 3 pods", "a kubectl script", "s", 1.2, *figures)


def _longest_gap(urls: Callable[[], list[str]], work: Callable[[], None]) -> float:
    """Return the longest time between two acknowledged writes. Each new pod has a new address."""
    written: list[float] = []
    stop = threading.Event()

    def write() -> None:
        while not stop.wait(WRITE_INTERVAL):
            if any(map(_put, urls())):
                written.append(time.monotonic())

    with Tasks("") as tasks:
        tasks.spawn("writer", write)
        try:
            wait_until(lambda: written, "the first write", TIMEOUT)
            work()
            ended = time.monotonic()
            wait_until(lambda: written[-1] > ended, "a write after the restore", TIMEOUT)
        finally:
            stop.set()
    return max(later - earlier for earlier, later in pairwise(written))


def _put(url: str) -> bool:
    try:
        with _WITHOUT_PROXY.open(f"{url}/v3/kv/put", _PUT, timeout=0.3):
            return True
    except OSError, http.client.HTTPException:
        return False


def _with_etcdtui(place: Place, file: Path) -> None:
    """It has no memory of the peer's runs, which replace the data."""
    context = place.kube.context
    target = ("--kubeconfig", place.kube.kubeconfig, "--context", context, "-n", place.name)
    with mock.patch.dict(os.environ, XDG_STATE_HOME=tempfile.mkdtemp(dir=file.parent)):
        command(*ETCDTUI, "restore", file, *target, "--yes", "--override", f"{context}/{place.name}")


def _with_kubectl(place: Place, file: Path) -> None:
    token = f"script-{time.time_ns()}"
    urls = {pod: f"http://{place.host(pod)}:2380" for pod in PODS}
    members = ",".join(f"{pod}={url}" for pod, url in urls.items())
    content = base64.b64encode(file.read_bytes()).decode()

    def prepare(pod: str) -> None:
        restore = shlex.join([
            "etcdutl", "snapshot", "restore", f"{VOLUME}/upload.db", f"--data-dir={VOLUME}/new",
            f"--name={pod}", f"--initial-cluster={members}", f"--initial-cluster-token={token}",
            f"--initial-advertise-peer-urls={urls[pod]}",
            f"--bump-revision={REVISION_BUMP}", "--mark-compacted",
        ])  # fmt: skip
        place.run(
            "exec", "-i", pod, "--", "sh", "-ec", f"base64 -d >{VOLUME}/upload.db; {restore}", stdin=content
        )

    parallel("prepare", prepare, PODS)
    place.run("scale", "statefulset/etcd", "--replicas=0")
    place.run("wait", "--for=delete", "pod", "-l", "app=etcd", f"--timeout={TIMEOUT}s")

    place.apply([_swapping_pod(pod, token) for pod in PODS])
    succeeded = "--for=jsonpath={.status.phase}=Succeeded"
    place.run("wait", succeeded, "pod", "-l", "app=swap", f"--timeout={TIMEOUT}s")
    place.run("scale", "statefulset/etcd", "--replicas=3")
    place.run("delete", "pod", "-l", "app=swap")


def _swapping_pod(pod: str, token: str) -> dict[str, object]:
    container = {
        "name": "swap",
        "image": image(),
        "command": ["sh", "-ec", f"cd {VOLUME}; mv data {token}; mv new data"],
        "volumeMounts": [{"name": "data", "mountPath": VOLUME}],
    }
    volume = {"name": "data", "persistentVolumeClaim": {"claimName": f"data-{pod}"}}
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": f"swap-{pod}", "labels": {"app": "swap"}},
        "spec": {"restartPolicy": "Never", "containers": [container], "volumes": [volume]},
    }
