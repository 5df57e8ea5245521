"""A real Kubernetes cluster for tests: the lab in `tests.labs.kube`, or the one named by ``--kube-context``.

The helpers use kubectl or the lab's own client, so that expected values do not come from the code under test.
"""

import contextlib
import fcntl
import json
import os
import re
import secrets
import shutil
import subprocess
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import psutil
import pytest
import yaml

from tests.labs.kube import images, settings
from tests.labs.kube.api import Api
from tests.support.tools import missing, release
from tests.support.waiting import wait_until

MANIFESTS = Path(settings.__file__).with_name("manifests")
CHECKOUT = Path(__file__).resolve().parents[2]


def image(version: str = "") -> str:
    """Return the lab's etcd image with a shell for `version` (default: the version under test)."""
    return images.name(version or release())


@dataclass(frozen=True)
class Kube:
    """A Kubernetes cluster accessed through kubectl."""

    kubeconfig: str
    """Path of the kubeconfig; empty for kubectl's default."""
    context: str
    lab: bool

    def run(self, *words: str, stdin: str = "", timeout: float = 180) -> str:
        """Run kubectl and return its stdout. Raises RuntimeError with its stderr if it fails."""
        flags = ["--context", self.context] if self.context else []
        done = subprocess.run(
            [_kubectl(self.lab), *flags, *words],
            input=stdin,
            capture_output=True,
            text=True,
            timeout=timeout,
            check=False,
            env=self.environ(),
        )
        if done.returncode:
            raise RuntimeError(f"kubectl {' '.join(words)}: {done.stderr.strip()}")
        return done.stdout

    def environ(self) -> dict[str, str]:
        return {**os.environ, **({"KUBECONFIG": self.kubeconfig} if self.kubeconfig else {})}

    def image(self) -> str:
        """Return a shell-less image of the etcd under test. The lab has no registry and uses its own."""
        own = images.name(release(), shell=False)
        return own if self.lab else f"gcr.io/etcd-development/etcd:v{release()}"


@dataclass(frozen=True)
class Place:
    """A namespace that belongs to one test."""

    kube: Kube
    name: str

    def run(self, *words: str, stdin: str = "", timeout: float = 180) -> str:
        return self.kube.run("-n", self.name, *words, stdin=stdin, timeout=timeout)

    def profile(self, **more: Any) -> dict[str, Any]:
        """Return the keys of a profile for this namespace."""
        access = {"kubeconfig": self.kube.kubeconfig, "context": self.kube.context}
        return {"kind": "kube", **access, "namespace": self.name, **more}

    def apply(self, objects: list[dict[str, Any]]) -> None:
        text = "---\n".join(yaml.safe_dump(o) for o in objects)
        self.run("apply", "-f", "-", stdin=text)

    def get(self, *words: str) -> dict[str, Any]:
        parsed: dict[str, Any] = json.loads(self.run("get", *words, "-o", "json"))
        return parsed

    def scale(self, statefulset: str, replicas: int) -> None:
        self.run("scale", "statefulset", statefulset, f"--replicas={replicas}")

    def delete_pods(self, *words: str) -> None:
        """Delete pods and wait until they are gone. kubectl's own wait can hang if a pod is recreated."""

        def uids() -> set[str]:
            pods = self.get("pods")["items"]
            return {pod["metadata"]["uid"] for pod in pods if pod["metadata"]["name"] in words}

        old = uids()
        self.run("delete", "pod", *words, "--wait=false")
        wait_until(lambda: not old & uids(), f"{words} are deleted", 180, 0.5)

    def evict(self, pod: str) -> None:
        """Evict a pod as `kubectl drain` does. Raises RuntimeError if the disruption budget forbids it."""
        resources = json.loads(self.kube.run("get", "--raw", "/api/v1"))["resources"]
        version = next(r for r in resources if r["name"] == "pods/eviction")["version"]
        meta = {"name": pod, "namespace": self.name}
        body = {"apiVersion": f"policy/{version}", "kind": "Eviction", "metadata": meta}
        path = f"/api/v1/namespaces/{self.name}/pods/{pod}/eviction"
        self.run("create", "--raw", path, "-f", "-", stdin=json.dumps(body))

    def manifests(self, folder: str) -> list[dict[str, Any]]:
        """Load the objects from a directory of manifests."""
        files = sorted((MANIFESTS / folder).glob("*.yaml"))
        return [o for file in files for o in yaml.safe_load_all(file.read_text()) if o]

    def self_managed(self, replicas: int = 3) -> None:
        """Deploy etcd 3.4 with scripts that make each pod add and remove its own member."""
        objects = self.manifests("self-managed")
        next(o for o in objects if o["kind"] == "StatefulSet")["spec"]["replicas"] = replicas
        self.apply(objects)

    def config_files(self, replicas: int = 3, tls: bool = False, **changes: Any) -> None:
        """Deploy a shell-less etcd that reads one configuration file per pod from a ConfigMap.

        Args:
            tls: serve clients with TLS; requires the Secret ``etcd-tls``.
            changes: fields to override in the StatefulSet's container, for example ``image``.
        """
        objects = self.manifests("config-files")
        names = [f"etcd-{n}" for n in range(replicas)]
        by_kind = {o["kind"]: o for o in objects}
        by_kind["ConfigMap"]["data"] = {f"{n}.yaml": self.etcd_file(n, names, tls) for n in names}
        by_kind["StatefulSet"]["spec"]["replicas"] = replicas
        pod = by_kind["StatefulSet"]["spec"]["template"]["spec"]
        container = pod["containers"][0]
        container.update({"image": self.kube.image(), **changes})
        if tls:
            pod["volumes"].append({"name": "tls", "secret": {"secretName": "etcd-tls"}})
            container["volumeMounts"].append({"name": "tls", "mountPath": "/etc/etcd-tls"})
        self.apply(objects)

    def host(self, name: str) -> str:
        return f"{name}.etcd.{self.name}.svc.cluster.local"

    def etcd_file(self, name: str, names: list[str], tls: bool = False) -> str:
        scheme = "https" if tls else "http"
        settings: dict[str, Any] = {
            "name": name,
            "data-dir": "/var/lib/etcd/data",
            "listen-peer-urls": "http://0.0.0.0:2380",
            "listen-client-urls": f"{scheme}://0.0.0.0:2379",
            "advertise-client-urls": f"{scheme}://{self.host(name)}:2379",
            "initial-advertise-peer-urls": f"http://{self.host(name)}:2380",
            "initial-cluster": ",".join(f"{n}=http://{self.host(n)}:2380" for n in names),
            "initial-cluster-state": "new",
            "initial-cluster-token": self.name,
            "heartbeat-interval": 100,
            "election-timeout": 1000,
        }
        if tls:
            settings["client-transport-security"] = {
                "cert-file": "/etc/etcd-tls/server.pem",
                "key-file": "/etc/etcd-tls/server-key.pem",
                "trusted-ca-file": "/etc/etcd-tls/ca.pem",
                "client-cert-auth": True,
            }
        return yaml.safe_dump(settings)

    def pods(self) -> dict[str, dict[str, Any]]:
        # Most waits poll this, and each run of kubectl costs 0.1 s of CPU.
        listed = _api().get(f"/api/v1/namespaces/{self.name}/pods") if self.kube.lab else self.get("pods")
        return {p["metadata"]["name"]: p for p in listed["items"]}

    def client_urls(self, statefulset: str = "etcd", port: int = 2379) -> dict[str, str]:
        """Return the direct URL of each pod of the StatefulSet that has an address."""
        return {
            name: f"http://{pod['status']['podIP']}:{port}"
            for name, pod in sorted(self.pods().items())
            if re.fullmatch(rf"{statefulset}-\d+", name) and pod["status"].get("podIP")
        }

    def restarts(self, pod: str) -> int:
        """Return how often a pod's first container has restarted. Raises KeyError before its first start."""
        return self.pods()[pod]["status"]["containerStatuses"][0]["restartCount"]

    def volume(self, claim: str) -> Path:
        """Return the directory on this machine that has the files of a PVC."""
        name = self.get("pvc", claim)["spec"]["volumeName"]
        path = self.get("pv", name)["spec"]["hostPath"]["path"]
        return settings.from_environment().state_dir / "volumes" / Path(path).name

    def ready(self) -> list[str]:
        """Return the names of the ready pods."""
        return [
            name
            for name, pod in self.pods().items()
            if "deletionTimestamp" not in pod["metadata"]
            and any(
                c["type"] == "Ready" and c["status"] == "True" for c in pod["status"].get("conditions", [])
            )
        ]

    def wait_ready(self, count: int, timeout: float = 180) -> None:
        wait_until(lambda: len(self.ready()) == count, f"{count} pods ready", timeout, 0.5)

    def pid_of(self, pod: str) -> int:
        """Return the PID of a pod's etcd. Exec probes run in the same cgroup, so the name must match too."""
        uid = self.pods()[pod]["metadata"]["uid"]
        for process in psutil.process_iter(["name"]):
            with contextlib.suppress(OSError):
                if process.info["name"] == "etcd" and uid in Path(f"/proc/{process.pid}/cgroup").read_text():
                    return process.pid
        raise LookupError(pod)

    def signal_etcd(self, pod: str, number: int) -> bool:
        """Send a signal to a pod's etcd, and return whether it was running.

        It comes from this machine, because PID 1 of a container cannot be killed from inside.
        """
        with contextlib.suppress(LookupError, ProcessLookupError, RuntimeError):
            os.kill(self.pid_of(pod), number)
            return True
        return False

    def wait_quota(self, name: str) -> None:
        """Wait until the quota reports its usage. Until then, requests fail with a different error."""

        def counted() -> bool:
            return "used" in (self.get("quota", name).get("status") or {})

        wait_until(counted, f"quota {name} is counted", 30, 0.2)

    def end_container(self, pod: str, *before: str) -> None:
        """Stop a pod's container with ``kill 1``, ignoring errors because the exec session may die with it.

        Args:
            before: shell commands to run first.
        """
        with contextlib.suppress(RuntimeError):
            self.run("exec", pod, "--", "sh", "-c", " && ".join((*before, "kill 1")))

    def members(self, pod: str = "etcd-0") -> list[dict[str, Any]]:
        """Return the member list from etcdctl in a pod."""
        parsed: list[dict[str, Any]] = json.loads(self.etcdctl("member", "list", "-w", "json", pod=pod))[
            "members"
        ]
        return parsed

    def etcdctl(self, *words: str, pod: str = "etcd-0") -> str:
        """Run etcdctl in a pod and return its stdout. Long timeouts allow for elections and high load."""
        patient = ("--dial-timeout=20s", "--command-timeout=40s")
        return self.run("exec", pod, "--", "etcdctl", *patient, *words)


def _api() -> Api:
    return Api(settings.from_environment())


def _kubectl(lab: bool) -> str:
    """Return the lab's kubectl, or the one on PATH for any other cluster."""
    return str(settings.from_environment().bin_dir / "kubectl") if lab else "kubectl"


def _lab(*words: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [sys.executable, "-m", "tests.labs.kube", *words],
        capture_output=True,
        text=True,
        check=False,
        timeout=200,
        cwd=CHECKOUT,
    )


@pytest.fixture(scope="session")
def kube(request: pytest.FixtureRequest) -> Iterator[Kube]:
    """Yield the test cluster. Starts the lab if it is not running, and then stops it afterwards."""
    context = request.config.getoption("--kube-context")
    if context:
        if not shutil.which("kubectl"):
            missing("kubectl", "install it (https://kubernetes.io/docs/tasks/tools)")
        yield Kube("", context, lab=False)
        return
    lab = settings.from_environment()
    how = "as root on Debian: python3 -m tests.labs.kube build; or give --kube-context"
    if os.geteuid() != 0:
        missing("root for the Kubernetes lab", how)
    if not (lab.bin_dir / "kubelet").exists():
        missing(f"the Kubernetes lab in {lab.cache_dir}", how)
    with lab_up() as running:
        yield running


@contextlib.contextmanager
def lab_up() -> Iterator[Kube]:
    """Keep the lab running for the duration of the context. It must already be built."""
    lab = settings.from_environment()
    with _running(lab.state_dir):
        yield Kube(str(lab.kubeconfig), "kube-lab", lab=True)


@contextlib.contextmanager
def _running(state: Path) -> Iterator[None]:
    """Keep the lab running. The last test process to leave stops it, if the tests started it."""
    state.mkdir(parents=True, exist_ok=True)
    ours = state / "started-by-tests"
    with (state.parent / f"{state.name}.users").open("w") as users:
        with _start_stop_lock(state):
            if _lab("status").returncode:
                ours.touch()
                if (done := _lab("up")).returncode:
                    raise RuntimeError(f"the lab did not come up: {done.stdout}{done.stderr}")
            fcntl.flock(users, fcntl.LOCK_SH)
        try:
            yield
        finally:
            with _start_stop_lock(state), contextlib.suppress(BlockingIOError):
                fcntl.flock(users, fcntl.LOCK_EX | fcntl.LOCK_NB)
                if ours.exists():
                    ours.unlink()
                    _lab("down")


@contextlib.contextmanager
def _start_stop_lock(state: Path) -> Iterator[None]:
    """Hold the lock for starting and stopping the lab."""
    with (state.parent / f"{state.name}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


@contextlib.contextmanager
def namespace(kube: Kube, name: str = "") -> Iterator[Place]:
    """Yield a new namespace. Afterwards, force-delete its pods and delete it without waiting."""
    name = name or f"etcdtui-{secrets.token_hex(3)}"
    kube.run("create", "namespace", name)
    try:
        yield Place(kube, name)
    finally:
        kube.run(
            "-n", name, "delete", "statefulset,pods", "--all", "--grace-period=0", "--force", "--wait=false"
        )
        kube.run("delete", "namespace", name, "--wait=false")


@pytest.fixture
def place(kube: Kube) -> Iterator[Place]:
    """Yield a new namespace for one test."""
    with namespace(kube) as made:
        yield made
