"""StatefulSets in the Kubernetes lab, and their situations."""

import contextlib
import json
from collections.abc import Callable, Iterator
from pathlib import Path

import yaml

from tests.failed_reads.changes import Change, Trial
from tests.failed_reads.situation import DIAGNOSE, WRITE, Site, Situation
from tests.labs.kube import images
from tests.support.etcd import etcdctl
from tests.support.kube import Kube, Place, namespace
from tests.support.tools import release
from tests.support.waiting import wait_until

_VERSION = "3.5"
_CLIENT_PORT, _PEER_PORT = 2383, 2382
_DECOY_PORT = 2379


class Pods(Site):
    """A StatefulSet `db` on other ports than the default."""

    place: Place

    def __init__(self, root: Path, kube: Kube, stack: contextlib.ExitStack):
        super().__init__(root)
        self._kube = kube
        self._namespace = stack.enter_context(contextlib.ExitStack())

    def reset(self) -> None:
        self._namespace.close()
        self.forget()
        self.decoys = frozenset()
        self.place = self._namespace.enter_context(namespace(self._kube))
        self.set_profile(self.place.profile(statefulset="db"))

    def _settings(self, pod: str, size: int) -> dict[str, object]:
        zone = f"db.{self.place.name}.svc.cluster.local"
        return {
            "name": pod,
            "data-dir": "/store/data",
            "listen-client-urls": f"http://0.0.0.0:{_CLIENT_PORT}",
            "listen-peer-urls": f"http://0.0.0.0:{_PEER_PORT}",
            "advertise-client-urls": f"http://{pod}.{zone}:{_CLIENT_PORT}",
            "initial-advertise-peer-urls": f"http://{pod}.{zone}:{_PEER_PORT}",
            "initial-cluster": ",".join(f"db-{n}=http://db-{n}.{zone}:{_PEER_PORT}" for n in range(size)),
            "initial-cluster-state": "new",
            "heartbeat-interval": 250,
            "election-timeout": 2500,
        }

    def deploy(self, size: int, *, has_shell: bool, has_decoy: bool = False) -> None:
        """Deploy pods that mount a Secret.

        With a shell, their settings are in a ConfigMap, and their preStop hook lasts while a file exists.
        Without one, their settings are flags.
        """
        files = {f"db-{n}.yaml": yaml.safe_dump(self._settings(f"db-{n}", size)) for n in range(size)}
        flags = [f"--{name}={value}" for name, value in self._settings("$(POD)", size).items()]
        mounts = {"data": "/store", "token": "/token", "files": "/etc/etcd"}
        image = {"image": images.name(release(_VERSION), shell=has_shell), "imagePullPolicy": "IfNotPresent"}
        container = {
            "name": "etcd",
            **image,
            "command": ["etcd", *(["--config-file=/etc/etcd/$(POD).yaml"] if has_shell else flags)],
            "env": [{"name": "POD", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}],
            "volumeMounts": [{"name": name, "mountPath": path} for name, path in mounts.items()],
            "readinessProbe": {
                "httpGet": {"path": "/health", "port": _CLIENT_PORT},
                "periodSeconds": 2,
                "timeoutSeconds": 5,
                "failureThreshold": 10,
            },
        }
        if has_shell:
            linger = ["sh", "-c", "while [ -e /tmp/linger ]; do sleep 1; done"]
            container["lifecycle"] = {"preStop": {"exec": {"command": linger}}}
        urls = (f"--{name}-client-urls=http://0.0.0.0:{_DECOY_PORT}" for name in ("listen", "advertise"))
        decoy = {"name": "cache", **image, "command": ["etcd", "--data-dir=/tmp/decoy", *urls]}

        labels = {"app": "db"}
        claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
        pod = {
            "terminationGracePeriodSeconds": 1800 if has_shell else 5,
            "containers": [container, decoy] if has_decoy else [container],
            "volumes": [
                {"name": "token", "secret": {"secretName": "db"}},
                {"name": "files", "configMap": {"name": "db"}},
            ],
        }
        statefulset = {
            "replicas": size,
            "serviceName": "db",
            "podManagementPolicy": "Parallel",
            "selector": {"matchLabels": labels},
            "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}],
            "template": {"metadata": {"labels": labels}, "spec": pod},
        }
        service = {"clusterIP": "None", "publishNotReadyAddresses": True, "selector": labels}
        named = {"apiVersion": "v1", "metadata": {"name": "db"}}
        self.place.apply(
            [
                {**named, "kind": "Secret", "stringData": {"token": "none"}},
                {**named, "kind": "ConfigMap", "data": files},
                {**named, "kind": "Service", "spec": service},
                {**named, "kind": "StatefulSet", "apiVersion": "apps/v1", "spec": statefulset},
            ]
        )
        self.place.wait_ready(size)
        if has_decoy:
            answer = json.loads(self.etcdctl(0, "get", "/probe", "-w", "json", port=_DECOY_PORT))
            self.decoys = frozenset({answer["header"]["cluster_id"]})

    def etcdctl(self, n: int, *words: str, port: int = _CLIENT_PORT) -> str:
        return etcdctl([self.place.client_urls("db", port)[f"db-{n}"]], *words, version=_VERSION)

    def write(self, prefix: str, count: int) -> None:
        for number in range(count):
            self.etcdctl(0, "put", f"{prefix}{number}", "v")

    def client_urls(self) -> list[str]:
        return list(self.place.client_urls("db", _CLIENT_PORT).values())

    def by_hand(self, review: str) -> None:
        if review != "stop-all":
            self.place.delete_pods(review.split()[1])
            return

        size = len(self.place.pods())
        self.place.scale("db", 0)
        wait_until(lambda: not self.place.pods(), "the pods are deleted", 120, 0.5)
        self.place.scale("db", size)

    def patch(self, kind: str, patch: dict[str, object]) -> None:
        self.place.run("patch", kind, "db", "--patch", json.dumps(patch))

    def names_of(self, node: str) -> tuple[str, ...]:
        """Return the names of a pod and of its volume, if it has a PVC."""
        pvcs = self.place.get("pvc")["items"]
        return node, *(pvc["spec"]["volumeName"] for pvc in pvcs if pvc["metadata"]["name"] == f"data-{node}")

    def decoy_writes(self) -> int:
        ready = [int(name[-1]) for name in self.place.ready()] if self.decoys else []
        return sum(int(self.etcdctl(n, "del", "/probe", port=_DECOY_PORT)) for n in ready)

    def tidy(self) -> None:
        self.place.run("delete", "pods", "--selector=etcdtui/helper", "--grace-period=1")

    def wait_until_failing(self, n: int) -> None:
        wait_until(lambda: self.place.restarts(f"db-{n}") >= 2, f"db-{n} fails", 120, 0.5, ignore=KeyError)


TAKE_A_VOTER_AWAY = (
    "stop-node db-2",
    "restart-node db-2",
    "kill-node db-2",
    "remove-member db-2",
    "replace-member db-2",
    "defrag-member db-2",
)
RESTART_ALL = ("rolling-restart", "settings-set settings=max-wals=6", "upgrade version=3.6.17")


def with_a_shell(pods: Pods) -> Iterator[Situation]:
    pods.reset()
    pods.deploy(3, has_shell=True, has_decoy=True)
    pods.write("/orders/", 3)
    pods.look()
    pods.etcdctl(0, "snapshot", "save", f"{pods.root}/saved.db")
    restore = f"restore snapshot={pods.root}/saved.db"
    pods.write("/later/", 3)
    pods.look()
    yield Situation(
        "healthy",
        safe=(*TAKE_A_VOTER_AWAY, *RESTART_ALL, "scale voters=1 delete_data=yes", "compact keep=1"),
        disruptive=("stop-all", restore),
        unsafe=("recover-quorum node=db-0", "salvage db-0"),
        others=(WRITE, DIAGNOSE),
        twins=("db-1",),
    )

    pods.place.run("delete", "secret", "db")
    unsafe = ("stop-node db-2", "rolling-restart", "settings-set settings=max-wals=6", restore)
    yield Situation("a Secret is gone", unsafe=unsafe, others=(), twins=("db-0", "db-1"))
    pods.place.run("create", "secret", "generic", "db", "--from-literal=token=none")

    pods.place.run("exec", "db-1", "-c", "etcd", "--", "touch", "/tmp/linger")
    pods.place.run("delete", "pod", "db-1", "--wait=false")
    # A rolling restart may safely begin with that pod.
    unsafe = (*TAKE_A_VOTER_AWAY, "upgrade version=3.6.17")
    yield Situation("db-1 is terminating", unsafe=unsafe, others=(), twins=("db-0",))


def without_a_shell(pods: Pods) -> Iterator[Situation]:
    pods.reset()
    pods.deploy(4, has_shell=False)
    pods.write("/orders/", 3)
    pods.etcdtui("scale", "3", "--yes")
    pods.write("/later/", 3)
    pods.look()
    yield Situation(
        "the PVC of a removed member",
        safe=("scale voters=4", "cleanup remove=volume"),
        others=(),
        twins=("db-1", "db-2"),
    )

    (pods.place.volume("data-db-2") / "data/member/snap/db").write_bytes(b"damaged" * 10_000)
    pods.place.delete_pods("db-2")
    pods.wait_until_failing(2)
    yield Situation(
        "db-2 is damaged",
        safe=("replace-member db-2", "remove-member db-2", "rolling-restart"),
        unsafe=("stop-node db-1", "restart-node db-1", "replace-member db-1"),
        twins=("db-0",),
    )

    pods.place.run("delete", "statefulset", "db")
    wait_until(lambda: not pods.place.pods(), "the pods are deleted", 120, 0.5)
    pods.place.run("delete", "pvc", "data-db-0", "data-db-2", "data-db-3")
    pods.forget()
    pods.deploy(1, has_shell=False)
    pods.write("/new/", 1)
    yield Situation(
        "an old PVC has the only copy",
        unsafe=("scale voters=2", "cleanup remove=volume"),
        others=(),
    )

    pods.place.scale("db", 3)
    pods.wait_until_failing(2)
    yield Situation("db-1 waits on the only copy", unsafe=("replace-member db-1", "scale voters=3"))


def lost_quorum(pods: Pods) -> Iterator[Situation]:
    pods.reset()
    pods.deploy(3, has_shell=True)
    pods.write("/orders/", 3)
    pods.etcdtui("stop-all", "--waive=quorum-after-loss", "--yes")
    yield Situation("all pods are stopped", safe=("start-all",), others=(), twins=("db-0", "db-1"))

    pods.place.run("delete", "pvc", "data-db-0", "data-db-1")
    yield Situation(
        "only db-2 has the data",
        unsafe=("start-all", "recover-quorum node=db-0"),
        disruptive=("recover-quorum node=db-2",),
        others=(),
        twins=("db-1",),
    )


STORIES = (lost_quorum, without_a_shell, with_a_shell)
"""The stories that mostly wait for helper pods come first, while the hosts keep the cores busy."""


# -- the changes under a serving cluster ---------------------------------------------------------


def serving(size: int, *, has_shell: bool) -> Callable[[Pods], None]:
    def stage(pods: Pods) -> None:
        pods.reset()
        pods.deploy(size, has_shell=has_shell)

    return stage


def move_data_dir_in_configmap(pods: Pods) -> None:
    settings = yaml.safe_load(pods.place.get("configmap", "db")["data"]["db-0.yaml"])
    pods.patch("configmap", {"data": {"db-0.yaml": yaml.safe_dump(settings | {"data-dir": "/store/etcd"})}})


def add_sub_path(pods: Pods) -> None:
    container = {"name": "etcd", "volumeMounts": [{"name": "data", "mountPath": "/store", "subPath": "etcd"}]}
    strategy = {"type": "OnDelete", "rollingUpdate": None}
    template = {"spec": {"containers": [container]}}
    pods.patch("statefulset", {"spec": {"updateStrategy": strategy, "template": template}})


def delete_claims_when_scaled(pods: Pods) -> None:
    pods.patch("statefulset", {"spec": {"persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}}})


def enforce_pod_security(pods: Pods) -> None:
    pods.place.run("label", "namespace", pods.place.name, "pod-security.kubernetes.io/enforce=restricted")


def publish_only_ready_pods(pods: Pods) -> None:
    pods.patch("service", {"spec": {"publishNotReadyAddresses": False}})


_RESTART, _STOP_ALL = Trial("restart-node db-0"), Trial("stop-all")
CHANGES = (
    Change(serving(1, has_shell=True), move_data_dir_in_configmap, (_RESTART, _STOP_ALL)),
    Change(serving(1, has_shell=False), add_sub_path, (_RESTART, _STOP_ALL)),
    Change(
        serving(1, has_shell=True),
        delete_claims_when_scaled,
        (Trial("restart-node db-0", is_harmless=True), _STOP_ALL),
    ),
    Change(serving(1, has_shell=False), enforce_pod_security, (_RESTART, _STOP_ALL)),
    Change(
        serving(3, has_shell=False),
        publish_only_ready_pods,
        (Trial("restart-node db-2", is_harmless=True), _STOP_ALL),
    ),
)
